//! A copy-on-write map. Cloning is cheap, and later changes copy only small chunks.

use std::fmt::{self, Debug};
use std::hash::{BuildHasher, Hash};
use std::marker::PhantomData;
use std::sync::Arc;

use hashbrown::{DefaultHashBuilder, HashTable};
use serde::de::{SeqAccess, Visitor};
use serde::ser::SerializeSeq;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A map with at most this many pairs has a single hash table as its index; larger ones shard it.
const MAX_UNSHARDED_LEN: usize = 1_024;
/// Number of index shards in a large map, so that copying or growing one takes only microseconds.
const INDEX_SHARD_COUNT: usize = 256;
const PAIRS_PER_CHUNK: usize = 256;

/// A copy-on-write map that stores its pairs in a chunked list, with a separate hash index.
///
/// The list is dense, whereas a hash table is up to half empty, and an insert after a clone copies only part
/// of the index and the last chunk.
#[derive(Clone)]
pub(crate) struct CowMap<K, V> {
    /// The key-value pairs. Every chunk but the last is full.
    chunks: Vec<Arc<Vec<(K, V)>>>,
    /// The hash index, which stores each pair's position in the chunks.
    index_shards: Vec<Arc<HashTable<u32>>>,
    /// The key hasher, randomly seeded because keys come from untrusted clients.
    hasher: DefaultHashBuilder,
}

impl<K, V> Default for CowMap<K, V> {
    fn default() -> Self {
        Self { chunks: Vec::new(), index_shards: vec![Arc::default()], hasher: DefaultHashBuilder::default() }
    }
}

fn pair_at<K, V>(chunks: &[Arc<Vec<(K, V)>>], position: u32) -> &(K, V) {
    &chunks[position as usize / PAIRS_PER_CHUNK][position as usize % PAIRS_PER_CHUNK]
}

impl<K: Debug, V: Debug> Debug for CowMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

impl<K, V> CowMap<K, V> {
    pub(crate) fn len(&self) -> usize {
        self.chunks.last().map_or(0, |last| (self.chunks.len() - 1) * PAIRS_PER_CHUNK + last.len())
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&K, &V)> {
        self.chunks().flatten().map(|(key, value)| (key, value))
    }

    /// Iterates over all pairs in slices of a few hundred.
    pub(crate) fn chunks(&self) -> impl ExactSizeIterator<Item = &[(K, V)]> {
        self.chunks.iter().map(|chunk| chunk.as_slice())
    }
}

impl<K: Clone + Eq + Hash, V: Clone> CowMap<K, V> {
    /// Creates a map whose index has room for `capacity` pairs.
    pub(crate) fn with_capacity(capacity: usize) -> Self {
        let mut map = Self::default();
        if capacity > MAX_UNSHARDED_LEN {
            // Add headroom, because keys are not spread evenly over the shards.
            let each = capacity / INDEX_SHARD_COUNT + capacity / INDEX_SHARD_COUNT / 8;
            map.index_shards =
                (0..INDEX_SHARD_COUNT).map(|_| Arc::new(HashTable::with_capacity(each))).collect();
        }
        map
    }

    /// The key's shard and hash.
    fn shard_and_hash(&self, key: &K) -> (usize, u64) {
        let hash = self.hasher.hash_one(key);
        (if self.index_shards.len() == 1 { 0 } else { (hash >> 32) as usize % INDEX_SHARD_COUNT }, hash)
    }

    fn position(&self, key: &K) -> Option<u32> {
        let (shard, hash) = self.shard_and_hash(key);
        self.index_shards[shard].find(hash, |position| pair_at(&self.chunks, *position).0 == *key).copied()
    }

    fn pair_mut(&mut self, position: u32) -> &mut (K, V) {
        &mut Arc::make_mut(&mut self.chunks[position as usize / PAIRS_PER_CHUNK])
            [position as usize % PAIRS_PER_CHUNK]
    }

    fn add_to_index(&mut self, position: u32) {
        let (shard, hash) = self.shard_and_hash(&pair_at(&self.chunks, position).0);
        let rehash = |position: &u32| self.hasher.hash_one(&pair_at(&self.chunks, *position).0);
        Arc::make_mut(&mut self.index_shards[shard]).insert_unique(hash, position, rehash);
    }

    fn remove_from_index(&mut self, position: u32) {
        let (shard, hash) = self.shard_and_hash(&pair_at(&self.chunks, position).0);
        if let Ok(entry) =
            Arc::make_mut(&mut self.index_shards[shard]).find_entry(hash, |other| *other == position)
        {
            entry.remove();
        }
    }

    pub(crate) fn get(&self, key: &K) -> Option<&V> {
        Some(&pair_at(&self.chunks, self.position(key)?).1)
    }

    pub(crate) fn contains_key(&self, key: &K) -> bool {
        self.position(key).is_some()
    }

    pub(crate) fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        Some(&mut self.pair_mut(self.position(key)?).1)
    }

    pub(crate) fn insert(&mut self, key: K, value: V) {
        if let Some(old) = self.get_mut(&key) {
            *old = value;
            return;
        }
        let len = self.len();
        if len == MAX_UNSHARDED_LEN && self.index_shards.len() == 1 {
            self.index_shards = Self::with_capacity(MAX_UNSHARDED_LEN + 1).index_shards;
            (0..MAX_UNSHARDED_LEN as u32).for_each(|position| self.add_to_index(position));
        }
        if len.is_multiple_of(PAIRS_PER_CHUNK) {
            self.chunks.push(Arc::new(Vec::with_capacity(len.min(PAIRS_PER_CHUNK))));
        }
        Arc::make_mut(&mut self.chunks[len / PAIRS_PER_CHUNK]).push((key, value));
        self.add_to_index(len as u32);
    }

    /// Removes `key`, and fills the gap in the list with the last pair.
    pub(crate) fn remove(&mut self, key: &K) {
        let Some(gap) = self.position(key) else { return };
        let last = self.len() as u32 - 1;
        self.remove_from_index(gap);
        self.remove_from_index(last);
        let moved = Arc::make_mut(&mut self.chunks[last as usize / PAIRS_PER_CHUNK]).pop();
        self.chunks.pop_if(|chunk| chunk.is_empty());
        if let Some(moved) = moved.filter(|_| gap != last) {
            *self.pair_mut(gap) = moved;
            self.add_to_index(gap);
        }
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
        struct PairsVisitor<K, V>(PhantomData<(K, V)>);
        impl<'de, K, V> Visitor<'de> for PairsVisitor<K, V>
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
        deserializer.deserialize_seq(PairsVisitor(PhantomData))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::prelude::*;

    use super::*;

    fn to_btree_map(map: &CowMap<u16, u8>) -> BTreeMap<u16, u8> {
        map.iter().map(|(key, value)| (*key, *value)).collect()
    }

    #[test]
    fn a_map_can_be_emptied_in_any_order_and_filled_again() {
        let mut map = CowMap::default();
        for newest_first in [false, true] {
            (0..2_000).for_each(|key| map.insert(key, 1));
            for left in (0..2_000).rev() {
                let key = if newest_first { left } else { 1_999 - left };
                assert_eq!(map.get(&key), Some(&1));
                map.remove(&key);
                assert_eq!((map.get(&key), map.len()), (None, usize::from(left)));
            }
            assert_eq!(to_btree_map(&map), BTreeMap::new());
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 64, failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn a_clone_is_unaffected_by_later_changes_to_the_map(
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
            prop_assert_eq!(to_btree_map(&map), expected);
            prop_assert_eq!(to_btree_map(&copy), as_it_was);
        }
    }
}
