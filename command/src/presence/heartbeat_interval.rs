//! Computes heartbeat intervals, which grow with a visitor's distance from the front.
//!
//! `next_in_s = min(10 + ahead / 500, away_after_s / 3)`, minus a per-ticket jitter of up to an eighth, so
//! that visitors who joined together do not stay synchronised. For a ticket without a number, all tickets
//! count as ahead.
//!
//! A queue of `n` then sends about `500 ln(1 + m / 5,000) + (n - m) * 3 / away_after_s` heartbeats a second,
//! plus a sixteenth, where `m` is the position at which the longest interval begins. A million visitors send
//! 6,400 with the default of 600 s, and 27,000 with 120 s.

use usher_opening::presence::{MAX_MISSED_HEARTBEATS, max_heartbeat_interval_s};

/// The heartbeat interval at the front of the queue, in seconds.
pub(super) const FRONT_INTERVAL_S: u32 = 10;
/// How many visitors ahead in the queue add one second to the heartbeat interval.
const VISITORS_PER_EXTRA_SECOND: u32 = 500;
/// Returns the heartbeat interval for a visitor with `ahead` visitors in front.
pub(super) fn interval_s(ahead: u32, away_after_s: u32) -> u32 {
    (FRONT_INTERVAL_S + ahead / VISITORS_PER_EXTRA_SECOND).min(max_heartbeat_interval_s(away_after_s))
}

/// Returns how long a visitor with this heartbeat interval may be silent before being marked away.
pub(super) fn timeout_s(interval_s: u32, away_after_s: u32) -> u32 {
    (MAX_MISSED_HEARTBEATS * interval_s).min(away_after_s)
}

/// Shortens an interval by up to an eighth, using the per-ticket value `random`.
pub(super) fn jittered_interval_s(interval_s: u32, random: u64) -> u32 {
    let jitter_range = u64::from(interval_s / 8 + 1);
    interval_s - u32::try_from(random % jitter_range).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_heartbeat_interval_grows_with_position_up_to_a_third_of_the_away_timeout() {
        assert_eq!(interval_s(0, 600), 10);
        assert_eq!(interval_s(10_000, 600), 30);
        assert_eq!(interval_s(1_000_000, 600), 200);
        assert_eq!(interval_s(0, 10), 3);
        assert_eq!(interval_s(1_000_000, 10), 3);
        for (ahead, away_after_s) in [(0, 10), (0, 600), (70_000, 600), (2_000_000, 86_400)] {
            let interval = interval_s(ahead, away_after_s);
            assert_eq!(timeout_s(interval, away_after_s), 3 * interval);
        }
    }

    #[test]
    fn jitter_shortens_an_interval_by_at_most_an_eighth_and_never_to_zero() {
        for interval in 1..300 {
            for random in [0, 1, 7, 1 << 40, u64::MAX] {
                let spread = jittered_interval_s(interval, random);
                assert!(spread <= interval && spread >= interval - interval / 8 && spread > 0);
            }
        }
    }

    #[test]
    fn a_million_visitors_send_the_documented_heartbeat_rate() {
        let per_second = |away_after_s| -> f64 {
            let rate_at = |ahead: u32| {
                let random = u64::from(ahead).wrapping_mul(0x9e37_79b9_7f4a_7c15);
                1.0 / f64::from(jittered_interval_s(interval_s(ahead, away_after_s), random >> 8))
            };
            (0..1_000_000).map(rate_at).sum()
        };
        assert!((6_300.0..6_500.0).contains(&per_second(600)), "{}", per_second(600));
        assert!((26_500.0..27_200.0).contains(&per_second(120)), "{}", per_second(120));
    }
}
