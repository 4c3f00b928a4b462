//! Detects that the queue stands still because admitted visitors do not enter.

use usher_events::event::TicketState;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_projector::queue::{BUCKET_MS, OpeningStatus};

/// A visitor who is at their device enters within this time.
const ENTRY_MS: i64 = 30_000;

/// Whether visitors wait while the seat window is full, mostly of visitors who were admitted a while ago and have not
/// entered. Earlier admissions then say nothing about when the next one comes.
pub(crate) fn is_held_up(status: &OpeningStatus, now: Timestamp) -> bool {
    // Called visitors take no room until they enter.
    let admitted = status.count(TicketState::Admitted).saturating_sub(status.called);
    let occupied = admitted + status.count(TicketState::Inside);

    let recent_since = (now.0 - ENTRY_MS).div_euclid(BUCKET_MS) * BUCKET_MS;
    let recently_admitted = status.outflow.range(recent_since..).map(|(_, count)| count).sum();
    let overdue = admitted.saturating_sub(recently_admitted);

    matches!(status.state, OpeningState::Open | OpeningState::Draining)
        && status.count(TicketState::Waiting) > 0
        && occupied >= status.policy.capacity
        && overdue > occupied / 2
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp(3_600_000);

    /// A seat window of 200, whose visitors were all admitted `seconds_ago`.
    fn status(admitted: u32, inside: u32, waiting: u32, seconds_ago: i64) -> OpeningStatus {
        let mut status = OpeningStatus { state: OpeningState::Open, ..OpeningStatus::default() };
        status.policy.capacity = 200;
        status.outflow.insert(NOW.0 - seconds_ago * 1_000, admitted + inside);
        status.counts.extend([
            (TicketState::Admitted, admitted),
            (TicketState::Inside, inside),
            (TicketState::Waiting, waiting),
        ]);
        status
    }

    #[test]
    fn a_queue_is_held_up_only_by_a_full_window_in_which_most_are_late_to_enter() {
        let paused = OpeningStatus { state: OpeningState::Paused, ..status(200, 0, 1, 40) };

        for (status, expected, case) in [
            (status(200, 0, 1, 40), true, "nobody has entered"),
            (status(101, 99, 1, 40), true, "most have not entered"),
            (status(100, 100, 1, 40), false, "half have entered"),
            (status(200, 0, 1, 30), false, "the sale has just opened"),
            (status(199, 0, 1, 40), false, "a slot is free"),
            (status(200, 0, 0, 40), false, "nobody waits"),
            (paused, false, "the sale is paused"),
        ] {
            assert_eq!(is_held_up(&status, NOW), expected, "{case}");
        }
    }
}
