//! A map whose copies share what is the same in them: one is taken at once,
//! and what changes afterwards is copied in small pieces.

use std::fmt::{self, Debug};
use std::hash::{BuildHasher, Hash};
use std::marker::PhantomData;
use std::sync::Arc;

use hashbrown::{DefaultHashBuilder, HashMap};
use serde::de::{SeqAccess, Visitor};
use serde::ser::SerializeSeq;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// So few are in one piece.
const FEW: usize = 1_024;
/// And more in so many: a million tickets are some thousand in each, copied in
/// some microseconds.
const SHARDS: usize = 256;

/// A map in pieces.
#[derive(Clone)]
pub(crate) struct CowMap<K, V> {
    shards: Vec<Arc<HashMap<K, V>>>,
    /// Chooses the piece. Names come from strangers, who do not know it.
    hasher: DefaultHashBuilder,
}

impl<K, V> Default for CowMap<K, V> {
    fn default() -> Self {
        Self { shards: vec![Arc::default()], hasher: DefaultHashBuilder::default() }
    }
}

impl<K: Debug, V: Debug> Debug for CowMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

impl<K, V> CowMap<K, V> {
    pub(crate) fn len(&self) -> usize {
        self.shards.iter().map(|shard| shard.len()).sum()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&K, &V)> {
        self.shards.iter().flat_map(|shard| shard.iter())
    }
}

impl<K: Clone + Eq + Hash, V: Clone> CowMap<K, V> {
    /// With room for so many.
    pub(crate) fn with_capacity(capacity: usize) -> Self {
        let mut map = Self::default();
        if capacity > FEW {
            // Some pieces get more than others.
            let each = capacity / SHARDS + capacity / SHARDS / 8;
            map.shards = (0..SHARDS).map(|_| Arc::new(HashMap::with_capacity(each))).collect();
        }
        map
    }

    fn shard(&self, key: &K) -> usize {
        if self.shards.len() == 1 { 0 } else { (self.hasher.hash_one(key) >> 32) as usize % SHARDS }
    }

    pub(crate) fn get(&self, key: &K) -> Option<&V> {
        self.shards[self.shard(key)].get(key)
    }

    pub(crate) fn contains_key(&self, key: &K) -> bool {
        self.get(key).is_some()
    }

    pub(crate) fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let shard = self.shard(key);
        Arc::make_mut(&mut self.shards[shard]).get_mut(key)
    }

    pub(crate) fn insert(&mut self, key: K, value: V) {
        if self.shards.len() == 1 && self.shards[0].len() == FEW {
            let few = std::mem::replace(self, Self::with_capacity(FEW + 1));
            few.iter().for_each(|(key, value)| self.insert(key.clone(), value.clone()));
        }
        let shard = self.shard(&key);
        Arc::make_mut(&mut self.shards[shard]).insert(key, value);
    }

    pub(crate) fn remove(&mut self, key: &K) {
        let shard = self.shard(key);
        Arc::make_mut(&mut self.shards[shard]).remove(key);
    }
}

impl<K: Serialize, V: Serialize> Serialize for CowMap<K, V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut pairs = serializer.serialize_seq(Some(self.len()))?;
        self.iter().try_for_each(|pair| pairs.serialize_element(&pair))?;
        pairs.end()
    }
}

impl<'de, K, V> Deserialize<'de> for CowMap<K, V>
where
    K: Clone + Eq + Hash + Deserialize<'de>,
    V: Clone + Deserialize<'de>,
{
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Pairs<K, V>(PhantomData<(K, V)>);
        impl<'de, K, V> Visitor<'de> for Pairs<K, V>
        where
            K: Clone + Eq + Hash + Deserialize<'de>,
            V: Clone + Deserialize<'de>,
        {
            type Value = CowMap<K, V>;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("pairs of keys and values")
            }
            fn visit_seq<A: SeqAccess<'de>>(self, mut pairs: A) -> Result<Self::Value, A::Error> {
                let mut map = CowMap::with_capacity(pairs.size_hint().unwrap_or(0));
                while let Some((key, value)) = pairs.next_element()? {
                    map.insert(key, value);
                }
                Ok(map)
            }
        }
        deserializer.deserialize_seq(Pairs(PhantomData))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::prelude::*;

    use super::*;

    fn sorted(map: &CowMap<u16, u8>) -> BTreeMap<u16, u8> {
        map.iter().map(|(key, value)| (*key, *value)).collect()
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 64, failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn a_copy_stays_as_it_was_whatever_happens_to_the_map(
            before in prop::collection::vec((0u16..4_000, any::<u8>()), 0..3_000),
            after in prop::collection::vec((0u16..4_000, any::<Option<u8>>()), 0..500),
        ) {
            let (mut map, mut expected) = (CowMap::default(), BTreeMap::new());
            for (key, value) in before {
                map.insert(key, value);
                expected.insert(key, value);
            }
            let (copy, as_it_was) = (map.clone(), expected.clone());
            for (key, change) in after {
                match change {
                    Some(value) => {
                        map.insert(key, value);
                        expected.insert(key, value);
                    }
                    None => {
                        map.remove(&key);
                        expected.remove(&key);
                    }
                }
                prop_assert_eq!(map.get(&key), expected.get(&key));
                if let Some(value) = map.get_mut(&key) {
                    *value = 7;
                    expected.insert(key, 7);
                }
            }
            prop_assert_eq!(map.len(), expected.len());
            prop_assert_eq!(sorted(&map), expected);
            prop_assert_eq!(sorted(&copy), as_it_was);
        }
    }
}
