//! The round schedule of drand's quicknet, the only supported randomness beacon.

use usher_events::time::Timestamp;

/// The beacon's name in an opening's schedule.
pub const SOURCE: &str = "drand-quicknet";

/// When the beacon published its first round.
const FIRST_ROUND_AT: Timestamp = Timestamp(1_692_803_367_000);
/// The interval between rounds.
const ROUND_INTERVAL_MS: u64 = 3_000;

/// When `round` is published. `None` for round 0 or if the time overflows.
pub fn time_of(round: u64) -> Option<Timestamp> {
    let since = round.checked_sub(1)?.checked_mul(ROUND_INTERVAL_MS)?;
    FIRST_ROUND_AT.0.checked_add_unsigned(since).map(Timestamp)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn beacon_rounds_are_three_seconds_apart_from_genesis() {
        let time = |text: &str| Timestamp::parse_rfc3339(text).unwrap();
        assert_eq!(time_of(1), Some(time("2023-08-23T15:09:27Z")));
        assert_eq!(time_of(2), Some(time("2023-08-23T15:09:30Z")));
        assert_eq!(time_of(1_000), Some(time("2023-08-23T15:59:24Z")));
        assert_eq!(time_of(0), None);
        assert_eq!(time_of(u64::MAX), None);
    }
}
