//! A compact list whose items are found by a 16-byte key.

use std::hash::BuildHasher;
use std::ops::{Index, IndexMut};

use hashbrown::{DefaultHashBuilder, HashTable};

use super::check::narrow;

pub(super) trait Keyed {
    fn key(&self) -> &[u8; 16];
}

/// Items keep their index for good. The table stores only indexes, so its spare room costs little.
#[derive(Debug)]
pub(super) struct List<T> {
    pub(super) items: Vec<T>,
    table: HashTable<u32>,
    hasher: DefaultHashBuilder,
}

impl<T> Default for List<T> {
    fn default() -> Self {
        Self { items: Vec::new(), table: HashTable::new(), hasher: DefaultHashBuilder::default() }
    }
}

impl<T: Keyed> List<T> {
    pub(super) fn find(&self, key: &[u8; 16]) -> Option<u32> {
        self.table.find(self.hasher.hash_one(key), |at| self.items[*at as usize].key() == key).copied()
    }

    /// Adds an item whose key is new.
    pub(super) fn push(&mut self, item: T) -> u32 {
        let Self { items, table, hasher } = self;
        let (at, hash) = (narrow(items.len()), hasher.hash_one(item.key()));
        items.push(item);
        table.insert_unique(hash, at, |at| hasher.hash_one(items[*at as usize].key()));
        at
    }

    pub(super) fn shrink(&mut self) {
        self.items.shrink_to_fit();
    }
}

impl<T> Index<u32> for List<T> {
    type Output = T;

    fn index(&self, at: u32) -> &T {
        &self.items[at as usize]
    }
}

impl<T> IndexMut<u32> for List<T> {
    fn index_mut(&mut self, at: u32) -> &mut T {
        &mut self.items[at as usize]
    }
}
