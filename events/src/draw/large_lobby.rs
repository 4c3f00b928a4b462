//! Helpers for CPU-heavy work on a large lobby that runs alongside request threads.
//!
//! The work never yields its thread: on a busy core, each yield gives a whole time slice away.

use parking_lot::Mutex;

/// Slices up to this length are sorted without buckets.
const MAX_UNBUCKETED_LEN: usize = 4_096;

/// Runs `work` under a process-wide lock. A job may use all cores, so a second one would only slow both, and
/// take more time from the request threads.
pub fn run_exclusively<T>(work: impl FnOnce() -> T) -> T {
    static EXCLUSIVE_WORK_LOCK: Mutex<()> = Mutex::new(());
    let _turn = EXCLUSIVE_WORK_LOCK.lock();
    work()
}

/// Sorts in place. Items are first bucketed by `head`, which must agree with their order and should be evenly
/// distributed. Each bucket is then sorted, which is faster because it fits into the processor's cache.
///
/// The first pass is an American flag sort (McIlroy, Bostic, McIlroy 1993).
pub fn sort_in_buckets<T: Ord>(items: &mut [T], head: impl Fn(&T) -> u8) {
    if items.len() <= MAX_UNBUCKETED_LEN {
        return items.sort_unstable();
    }

    let mut counts = [0; 256];
    items.iter().for_each(|item| counts[usize::from(head(item))] += 1);
    let mut end = 0;
    let ends = counts.map(|count| {
        end += count;
        end
    });

    let mut next = std::array::from_fn::<_, 256, _>(|bucket| ends[bucket] - counts[bucket]);
    let mut bucket = 0;
    // Each iteration moves one item into its bucket.
    for _ in 0..items.len() {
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
        (rest, begin) = (after, end);
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn bucket_sort_matches_the_standard_sort(
            spread in prop::collection::vec(any::<u32>(), 0..20_000),
            heads in 1u32..=256,
        ) {
            // Covers skewed input too: all items may fall into one bucket.
            let mut items: Vec<u32> = spread.iter().map(|item| ((item % heads) << 24) | (item >> 8)).collect();
            let mut expected = items.clone();
            expected.sort_unstable();
            sort_in_buckets(&mut items, |item| (item >> 24) as u8);
            prop_assert_eq!(items, expected);
        }
    }
}
