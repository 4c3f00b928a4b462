//! When a showing occupies its hall. Every check for overlaps uses this rule.

use std::collections::HashMap;
use std::hash::Hash;
use std::ops::Range;

use crate::time::Timestamp;

/// The longest time for which a showing without an end occupies its hall.
pub const ASSUMED_LENGTH_MS: i64 = 3_600_000;

/// A showing without an end may really last this long. The console's `occupancy.js` has the same value.
pub const LONG_FILM_MS: i64 = 3 * 3_600_000;

/// The time for which a showing occupies its hall.
pub type Period = Range<Timestamp>;

/// Whether two periods share a moment. One may start when the other ends.
pub fn is_overlap(one: &Period, other: &Period) -> bool {
    one.start < other.end && other.start < one.end
}

/// Returns the period of each showing. `times` gives its series (its opening and hall), its start and its end.
///
/// A showing without an end lasts an hour, or as long as the gap to the nearest other start in its series. Time slots
/// therefore never overlap each other, nor those of the opening that continues them.
pub fn occupied_periods<Series: Eq + Hash>(
    times: impl IntoIterator<Item = (Series, Timestamp, Option<Timestamp>)>,
) -> Vec<Period> {
    let times = Vec::from_iter(times);
    let mut starts = HashMap::<_, Vec<_>>::new();
    for (series, start, _) in &times {
        starts.entry(series).or_default().push(*start);
    }
    starts.values_mut().for_each(|starts| starts.sort_unstable());

    let periods = times
        .iter()
        .map(|(series, start, end)| *start..end.unwrap_or_else(|| assumed_end(*start, &starts[series])));
    periods.collect()
}

fn assumed_end(start: Timestamp, sorted_starts: &[Timestamp]) -> Timestamp {
    let previous = sorted_starts[..sorted_starts.partition_point(|other| *other < start)].last();
    let next = sorted_starts.get(sorted_starts.partition_point(|other| *other <= start));

    let gaps = previous.into_iter().chain(next).map(|other| other.0.saturating_sub(start.0).saturating_abs());
    Timestamp(start.0.saturating_add(gaps.fold(ASSUMED_LENGTH_MS, i64::min)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ends(showings: &[(&str, i64, Option<i64>)]) -> Vec<i64> {
        let at = |minute| Timestamp(minute * 60_000);
        let periods =
            occupied_periods(showings.iter().map(|(series, start, end)| (series, at(*start), end.map(at))));
        periods.iter().map(|period| period.end.0 / 60_000).collect()
    }

    #[test]
    fn a_showing_without_an_end_lasts_an_hour_whatever_other_openings_do() {
        assert_eq!(ends(&[("week", 0, None), ("week", 180, None), ("concert", 30, None)]), [60, 240, 90]);
    }

    #[test]
    fn each_time_slot_ends_when_the_next_would_start() {
        assert_eq!(ends(&[("tours", 30, None), ("tours", 0, None), ("tours", 60, None)]), [60, 30, 90]);
    }

    #[test]
    fn a_stated_end_or_an_equal_start_still_overlaps() {
        assert_eq!(ends(&[("week", 0, Some(120)), ("week", 90, None), ("week", 90, None)]), [120, 150, 150]);
    }
}
