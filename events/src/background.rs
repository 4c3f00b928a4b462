//! Work that takes long for a large lobby, beside threads that answer.
//!
//! A scheduler may put a thread that has to answer behind one that computes,
//! for milliseconds each time it wakes. So whoever computes gives way often.

use std::thread;

pub use crate::deprecated::background::*;
use parking_lot::Mutex;

/// After so many steps, of a hash or so each, others have their turn.
const STEPS_PER_YIELD: usize = 512;
/// So few are sorted without a pause.
const MAX_UNYIELDING_SORT_LEN: usize = 4_096;

/// Does `work` when no other such work of this process is under way: each
/// leaves one core to whoever has to answer meanwhile, and two at once would
/// take that one, too.
pub fn run_exclusively<T>(work: impl FnOnce() -> T) -> T {
    static TURN: Mutex<()> = Mutex::new(());
    let _turn = TURN.lock();
    work()
}

/// The same items, with other threads let first every now and then.
pub fn yield_periodically<T>(items: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    items.into_iter().enumerate().map(|(done, item)| {
        if done.is_multiple_of(STEPS_PER_YIELD) {
            thread::yield_now();
        }
        item
    })
}

/// Sorts in place, giving way: first by the `head` of each, by which they are
/// to be ordered and spread evenly, then the few of each head.
///
/// The first pass is an American flag sort (McIlroy, Bostic, McIlroy 1993).
pub fn sort_in_buckets<T: Ord>(items: &mut [T], head: impl Fn(&T) -> u8) {
    if items.len() <= MAX_UNYIELDING_SORT_LEN {
        return items.sort_unstable();
    }
    let mut counts = [0; 256];
    yield_periodically(&*items).for_each(|item| counts[usize::from(head(item))] += 1);
    let mut end = 0;
    let ends = counts.map(|count| {
        end += count;
        end
    });
    let mut next = std::array::from_fn::<_, 256, _>(|bucket| ends[bucket] - counts[bucket]);
    let mut bucket = 0;
    // Each step puts one item where it belongs.
    for _ in yield_periodically(0..items.len()) {
        while next[bucket] == ends[bucket] {
            bucket += 1;
        }
        let to = usize::from(head(&items[next[bucket]]));
        items.swap(next[bucket], next[to]);
        next[to] += 1;
    }
    let mut rest = items;
    let mut begin = 0;
    for end in ends {
        let (bucket, after) = rest.split_at_mut(end - begin);
        bucket.sort_unstable();
        thread::yield_now();
        (rest, begin) = (after, end);
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn what_is_sorted_in_parts_is_sorted(
            spread in prop::collection::vec(any::<u32>(), 0..20_000),
            heads in 1u32..=256,
        ) {
            // Uneven, too: all of them may begin alike.
            let mut items: Vec<u32> = spread.iter().map(|item| ((item % heads) << 24) | (item >> 8)).collect();
            let mut expected = items.clone();
            expected.sort_unstable();
            sort_in_buckets(&mut items, |item| (item >> 24) as u8);
            prop_assert_eq!(items, expected);
        }
    }
}
