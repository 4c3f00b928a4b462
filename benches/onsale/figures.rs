//! Derives figures from the timings of a load.

use std::time::{Duration, Instant};

use usher_rehearsal::load::{LoadResult, RequestKind, Timing};

use crate::shared::{median, percentile};

pub(super) fn timings_of_kind(observed: &LoadResult, kind: RequestKind) -> impl Iterator<Item = &Timing> {
    observed.timings.iter().filter(move |timing| timing.kind == kind)
}

/// Returns the time at which the first join was due and the time at which the last was acknowledged.
pub(super) fn join_time_range(observed: &LoadResult) -> (Instant, Instant) {
    let first = timings_of_kind(observed, RequestKind::Join).map(|join| join.due).min();
    first.zip(timings_of_kind(observed, RequestKind::Join).map(|join| join.due + join.took).max()).unwrap()
}

/// Returns the longest time after `since` in which no join was acknowledged.
pub(super) fn longest_pause_of_joins(observed: &LoadResult, since: Instant) -> Duration {
    let acknowledged = timings_of_kind(observed, RequestKind::Join).map(|join| join.due + join.took);
    let mut acknowledged: Vec<Instant> = acknowledged.filter(|at| *at > since).chain([since]).collect();
    acknowledged.sort_unstable();
    acknowledged.windows(2).map(|pair| pair[1] - pair[0]).max().expect("no join followed the kill")
}

pub(super) fn p99_ms<'a>(timings: impl Iterator<Item = &'a Timing>) -> f64 {
    let all: Vec<f64> = timings.map(|timing| timing.took.as_secs_f64() * 1e3).collect();
    assert!(!all.is_empty(), "no matching request was sent during the measurement; choose larger sizes");
    println!("  median of {} requests: {:.1} ms", all.len(), median(all.iter().copied()));
    percentile(all, 0.99)
}
