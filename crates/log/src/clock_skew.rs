//! Compares this instance's clock with the log's.

use usher_events::time::Timestamp;

/// Returns a lower bound on the skew between this instance's clock and the log's, in milliseconds. `sent_at`
/// and `seen_at` are a record's times by this clock, and `appended_at` is its time by the log's.
pub fn clock_skew_ms(sent_at: Timestamp, appended_at: Timestamp, seen_at: Timestamp) -> i64 {
    sent_at.ms_since(appended_at).max(appended_at.ms_since(seen_at)).max(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clock_skew_is_zero_if_the_append_time_is_between_sending_and_acknowledgement() {
        let skew =
            |sent, appended, seen| clock_skew_ms(Timestamp(sent), Timestamp(appended), Timestamp(seen));
        assert_eq!(skew(1_000, 1_500, 9_000), 0, "a slow append must not count as clock skew");
        assert_eq!(skew(1_000, 400, 1_200), 600, "the log's clock is 600 ms behind");
        assert_eq!(skew(1_000, 4_200, 1_200), 3_000, "the log's clock is 3 s ahead");
    }
}
