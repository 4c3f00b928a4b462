//! A set of integers with fast rank queries.

use serde::{Deserialize, Serialize};

const WORD_BITS: usize = 64;

/// A set of positive integers that answers rank and nth-smallest queries in O(log n). It is a bitset with a
/// binary indexed tree (Fenwick 1994) over its words.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ranks {
    present: Vec<u64>,
    /// The Fenwick tree: `tree[i - 1]` counts the set bits in words `i - i.isolate_lowest_one()..i`.
    tree: Vec<u32>,
    len: u32,
}

/// Returns the word index and bit mask for `number`, which must not be 0.
fn word_index_and_mask(number: u32) -> (usize, u64) {
    let at = (number - 1) as usize;
    (at / WORD_BITS, 1 << (at % WORD_BITS))
}

impl Ranks {
    /// The size of the set.
    pub fn len(&self) -> u32 {
        self.len
    }

    /// Whether the set is empty.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Whether the set contains `number`.
    pub fn contains(&self, number: u32) -> bool {
        if number == 0 {
            return false;
        }
        let (word, bit) = word_index_and_mask(number);
        self.present.get(word).is_some_and(|word| word & bit != 0)
    }

    /// Adds `number`. Returns false if it is 0 or was already in the set.
    pub fn insert(&mut self, number: u32) -> bool {
        if number == 0 || self.contains(number) {
            return false;
        }
        let (word, bit) = word_index_and_mask(number);
        while self.present.len() <= word {
            self.push_empty_word();
        }
        self.present[word] |= bit;
        self.update_tree_counts(word, u32::wrapping_add);
        self.len += 1;
        true
    }

    /// Adds all numbers from 1 through `last`, except those in `except`.
    pub fn extend_to(&mut self, last: u32, except: impl IntoIterator<Item = u32>) {
        let words = last as usize / WORD_BITS;
        let rest = last as usize % WORD_BITS;
        let size = (last as usize).div_ceil(WORD_BITS).max(self.present.len());
        self.present.resize(size, 0);
        self.present[..words].fill(u64::MAX);
        if rest > 0 {
            self.present[words] |= (1 << rest) - 1;
        }
        for number in except {
            let (word, bit) = word_index_and_mask(number);
            self.present[word] &= !bit;
        }
        self.rebuild_tree();
    }

    /// Rebuilds the Fenwick tree in linear time by adding each node to its parent.
    fn rebuild_tree(&mut self) {
        self.tree.clear();
        self.tree.extend(self.present.iter().map(|word| word.count_ones()));
        self.len = self.tree.iter().sum();
        for i in 1..=self.tree.len() {
            let above = i + i.isolate_lowest_one();
            if above <= self.tree.len() {
                self.tree[above - 1] += self.tree[i - 1];
            }
        }
    }

    /// Removes `number`. Returns false if it was not in the set.
    pub fn remove(&mut self, number: u32) -> bool {
        if !self.contains(number) {
            return false;
        }
        let (word, bit) = word_index_and_mask(number);
        self.present[word] &= !bit;
        self.update_tree_counts(word, u32::wrapping_sub);
        self.len -= 1;
        true
    }

    /// Counts the members that are smaller than `number`.
    pub fn below(&self, number: u32) -> u32 {
        let (word, bit) = word_index_and_mask(number.max(1));
        match self.present.get(word) {
            Some(bits) => self.count_before_word(word) + (bits & (bit - 1)).count_ones(),
            None => self.len,
        }
    }

    /// Counts the set bits in the words before `word`.
    fn count_before_word(&self, word: usize) -> u32 {
        let nodes = std::iter::successors(Some(word), |i| Some(i - i.isolate_lowest_one()));
        nodes.take_while(|i| *i > 0).map(|i| self.tree[i - 1]).sum()
    }

    /// The member at zero-based position `skip`, in ascending order.
    pub fn nth(&self, skip: u32) -> Option<u32> {
        if skip >= self.len {
            return None;
        }
        let mut left = skip;
        let mut word = 0;
        let mut step = (self.tree.len() + 1).next_power_of_two() / 2;
        while step > 0 {
            let next = word + step;
            if next <= self.tree.len() && self.tree[next - 1] <= left {
                left -= self.tree[next - 1];
                word = next;
            }
            step /= 2;
        }
        let bits = (0..left).fold(*self.present.get(word)?, |bits, _| bits & bits.wrapping_sub(1));
        u32::try_from(word * WORD_BITS + bits.trailing_zeros() as usize + 1).ok()
    }

    fn update_tree_counts(&mut self, word: usize, change: fn(u32, u32) -> u32) {
        let mut i = word + 1;
        while i <= self.tree.len() {
            self.tree[i - 1] = change(self.tree[i - 1], 1);
            i += i.isolate_lowest_one();
        }
    }

    /// Appends an empty word to the bitset, with a Fenwick tree node that counts the earlier words in its
    /// range.
    fn push_empty_word(&mut self) {
        let word = self.present.len();
        let covered =
            self.count_before_word(word) - self.count_before_word(word + 1 - (word + 1).isolate_lowest_one());
        self.present.push(0);
        self.tree.push(covered);
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use proptest::prelude::*;

    use super::Ranks;

    proptest! {
        #[test]
        fn extend_to_matches_inserting_numbers_one_by_one(
            last in 0u32..300,
            except in prop::collection::btree_set(1u32..300, 0..50),
            after in prop::collection::btree_set(300u32..500, 0..50),
        ) {
            let (mut one_by_one, mut at_once) = (Ranks::default(), Ranks::default());
            for number in &after {
                one_by_one.insert(*number);
                at_once.insert(*number);
            }
            let except: Vec<u32> = except.into_iter().filter(|number| *number <= last).collect();
            for number in (1..=last).filter(|number| !except.contains(number)) {
                one_by_one.insert(number);
            }
            at_once.extend_to(last, except);
            for number in 1..600 {
                prop_assert_eq!(at_once.contains(number), one_by_one.contains(number));
                prop_assert_eq!(at_once.below(number), one_by_one.below(number));
                prop_assert_eq!(at_once.nth(number), one_by_one.nth(number));
            }
            prop_assert_eq!(at_once.len(), one_by_one.len());
        }

        #[test]
        fn ranks_agree_with_a_sorted_set(changes in prop::collection::vec((any::<bool>(), 1u32..300), 0..400)) {
            let mut ranks = Ranks::default();
            let mut set = BTreeSet::new();
            for (add, number) in changes {
                if add {
                    prop_assert_eq!(ranks.insert(number), set.insert(number));
                } else {
                    prop_assert_eq!(ranks.remove(number), set.remove(&number));
                }
                prop_assert_eq!(ranks.len() as usize, set.len());
                prop_assert_eq!(ranks.below(number) as usize, set.range(..number).count());
                prop_assert_eq!(ranks.nth(0), set.first().copied());
                prop_assert_eq!(ranks.nth(7), set.iter().nth(7).copied());
            }
        }
    }
}
