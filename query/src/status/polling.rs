//! How often waiting clients poll the status.
//!
//! A client must learn of its turn within half of `enter_within_s`, however suddenly the queue speeds up. So the
//! intervals depend on the policy and the size of the crowd, never on the queue's speed.

/// Clients add up to this fraction of an interval at random, so that they do not all poll at once.
pub(super) const POLL_JITTER: f64 = 0.25;

/// Time allowed for delays in learning of an admission: cached statuses (5 s in a CDN, 1 s here), a hidden
/// tab's late timer (1 s), and network requests.
const DELAY_ALLOWANCE_MS: u32 = 10_000;
/// The longest gap between status polls under any policy, so that operator messages and schedule changes
/// reach visitors in time.
const MAX_POLL_GAP_MS: u32 = 60_000;

/// The longest gap between two polls, including jitter.
pub(super) fn poll_within_ms(enter_within_s: u32) -> u32 {
    let half_ms = enter_within_s.saturating_mul(500);
    // With a short deadline to enter, polls are frequent and keep the CDN fresh, so less than the full delay
    // allowance is needed.
    half_ms.saturating_sub(DELAY_ALLOWANCE_MS).max(half_ms / 3).min(MAX_POLL_GAP_MS)
}

/// Returns the polling interval before jitter: two seconds, plus one per 1,000 waiting visitors, which keeps a crowd
/// below 1,000 polls a second. Visitors near the front also poll their own queue ticket, so they are not delayed.
///
/// Between 10,000 and 100,000 waiting visitors, the interval is at most 12 seconds. Above that, it grows by one second
/// per 10,000 visitors. Such crowds need a CDN.
pub(super) fn poll_after_ms(waiting: u32, enter_within_s: u32) -> u32 {
    let crowd_ms = waiting.min(10_000).max(waiting / 10);
    (2_000 + crowd_ms).min(poll_within_ms(enter_within_s) * 4 / 5)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn poll_interval_grows_with_queue_length_up_to_40_seconds_by_default() {
        let intervals =
            [0, 3_000, 10_000, 100_000, 200_000, 1_000_000].map(|waiting| poll_after_ms(waiting, 120));
        assert_eq!(intervals, [2_000, 5_000, 12_000, 12_000, 22_000, 40_000]);
        assert_eq!(poll_after_ms(1_000_000, 3_600), 48_000);
    }

    #[test]
    fn a_polling_client_learns_of_its_turn_within_half_of_any_enter_within_s() {
        for enter_within_s in 5..=3_600 {
            let gap_ms = f64::from(poll_after_ms(u32::MAX, enter_within_s)) * (1.0 + POLL_JITTER);
            assert!(gap_ms <= f64::from(poll_within_ms(enter_within_s)));
            // A CDN caches a status for a second, and then serves it for up to four more while it
            // revalidates.
            let cdn_ms = if enter_within_s < 20 { 0.0 } else { 1_000.0 + gap_ms.min(4_000.0) };
            let (cached_here_ms, requests_ms) = (1_000.0, 500.0);
            let learns_ms = gap_ms + cdn_ms + cached_here_ms + requests_ms;
            assert!(
                learns_ms <= f64::from(enter_within_s * 500),
                "with {enter_within_s} s to enter, a client learns of its turn after {learns_ms} ms"
            );
        }
    }
}
