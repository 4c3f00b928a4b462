//! The time by which openings are archived and subject keys are destroyed.
//!
//! Neither can be undone, and a clock that is far ahead looks like a long shutdown. So after a takeover that is more
//! than a day past the previous record, both wait for a day. That follows from the log alone, so it holds on every
//! instance and across restarts.

use serde::{Deserialize, Serialize};
use usher_events::time::Timestamp;

pub(super) const DAY_MS: i64 = 24 * 3_600 * 1_000;

/// Finds the jumps in a partition's times.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettledTime {
    /// The last reading of a writer's clock.
    latest: Option<Timestamp>,
    /// The highest time of any record. After a correction, the openings that have reached it keep repeating it.
    highest: Timestamp,
    jump: Option<Jump>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct Jump {
    from: Timestamp,
    to: Timestamp,
    /// The time that counts during the wait: that before the previous jump. It lets a machine that runs only once a
    /// week make progress, and is still right if a wrong clock jumps twice.
    fallback: Timestamp,
}

impl SettledTime {
    /// Returns `now`, or an earlier time during the day after a jump.
    pub fn at(&self, now: Timestamp) -> Timestamp {
        match self.jump {
            Some(jump) if now.ms_since(jump.to) < DAY_MS => now.min(jump.fallback),
            _ => now,
        }
    }

    /// When the day after the latest jump ends.
    pub(super) fn settles_at(&self) -> Option<Timestamp> {
        self.jump.map(|jump| Timestamp(jump.to.0 + DAY_MS))
    }

    pub(super) fn apply_record(&mut self, at: Timestamp) {
        if at > self.highest {
            (self.latest, self.highest) = (Some(at), at);
        }
    }

    /// A writer takes its partition over at each start, and after each step of its clock.
    pub(super) fn apply_takeover(&mut self, at: Timestamp) {
        if let Some(from) = self.latest.filter(|latest| at.ms_since(*latest) > DAY_MS) {
            let fallback = self.jump.map_or(Timestamp::default(), |previous| previous.from.min(from));
            self.jump = Some(Jump { from, to: at, fallback });
        } else if let Some(jump) = &mut self.jump {
            // A clock that was set back may still be ahead, so the day begins again.
            jump.to = jump.to.min(at);
        }
        (self.latest, self.highest) = (Some(at), self.highest.max(at));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAY: i64 = 24;
    const YEAR: i64 = 365 * DAY;

    fn hour(hours: i64) -> Timestamp {
        Timestamp(1_800_000_000_000 + hours * 3_600_000)
    }

    fn after_starts_at(hours: impl IntoIterator<Item = i64>) -> SettledTime {
        let mut time = SettledTime::default();
        hours.into_iter().for_each(|hours| time.apply_takeover(hour(hours)));
        time
    }

    #[test]
    fn a_jump_does_not_count_for_a_day_even_after_a_restart() {
        let time = after_starts_at([0, YEAR, YEAR + 1]);
        assert!(time.at(hour(YEAR + DAY - 1)) <= hour(0));
        assert_eq!(time.at(hour(YEAR + DAY)), hour(YEAR + DAY));
    }

    #[test]
    fn a_start_within_a_day_of_the_last_record_is_no_jump() {
        let mut time = after_starts_at([0]);
        time.apply_record(hour(YEAR));
        time.apply_takeover(hour(YEAR + DAY));
        assert_eq!(time.at(hour(YEAR + DAY)), hour(YEAR + DAY));
    }

    #[test]
    fn a_second_wrong_time_does_not_confirm_the_first() {
        for second in [2 * YEAR, YEAR / 2] {
            assert!(after_starts_at([0, YEAR, second]).at(hour(second + 1)) <= hour(0));
        }
    }

    #[test]
    fn a_corrected_clock_counts_after_a_day_and_its_next_jump_does_not() {
        let mut time = after_starts_at([0, YEAR, 1]);
        time.apply_record(hour(YEAR));
        assert_eq!(time.at(hour(1 + DAY)), hour(1 + DAY));

        time.apply_takeover(hour(YEAR / 2));
        assert!(time.at(hour(YEAR / 2)) <= hour(1));
    }

    #[test]
    fn a_machine_that_runs_once_a_week_is_two_weeks_behind() {
        let time = after_starts_at((0..=10).map(|week| week * 7 * DAY));
        assert_eq!(time.at(hour(70 * DAY)), hour(56 * DAY));
    }
}
