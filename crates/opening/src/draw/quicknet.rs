//! When the rounds of the one beacon come out that a draw may name.

use usher_events::time::Timestamp;

/// What an opening calls this beacon: drand's quicknet.
pub const SOURCE: &str = "drand-quicknet";

/// When round 1 came out.
const GENESIS: Timestamp = Timestamp(1_692_803_367_000);
/// From one round to the next, in milliseconds.
const PERIOD_MS: u64 = 3_000;

/// When `round` comes out; none for rounds that never do.
pub fn time_of(round: u64) -> Option<Timestamp> {
    let since = round.checked_sub(1)?.checked_mul(PERIOD_MS)?;
    GENESIS.0.checked_add_unsigned(since).map(Timestamp)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_round_comes_out_every_three_seconds_from_the_first_on() {
        let time = |text: &str| Timestamp::parse_rfc3339(text).unwrap();
        assert_eq!(time_of(1), Some(time("2023-08-23T15:09:27Z")));
        assert_eq!(time_of(2), Some(time("2023-08-23T15:09:30Z")));
        assert_eq!(time_of(1_000), Some(time("2023-08-23T15:59:24Z")));
        assert_eq!(time_of(0), None);
        assert_eq!(time_of(u64::MAX), None);
    }
}
