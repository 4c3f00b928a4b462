//! Who falls silent, who is back, and who is asked how often.

use usher_events::event::TicketState;
use usher_events::ids::{OpeningId, Ticket};
use usher_opening::presence::{PresenceRules, TicketSnapshot};
use usher_opening::{MAX_MEMBERS, Refusal};

use super::{
    OverdueCause, Presence, PresenceChange, PresenceChangeKind, PresenceNotice, PresentVisitor, VisitTimeouts,
};
use crate::writer::PartitionState;

const ANN: u32 = 1;
const BEN: u32 = 2;
const RULES: PresenceRules = PresenceRules { away_after_s: 600, serving_number: 0, over: false };

const NOBODY: [u32; 0] = [];

/// The longest that may pass between a deadline and the notice of it, in seconds.
const MAX_SWEEP_DELAY_S: u32 = 4;

fn concert() -> OpeningId {
    OpeningId::new("concert").unwrap()
}

fn ticket(visitor: u32) -> Ticket {
    let mut bytes = [0; 32];
    bytes[..4].copy_from_slice(&visitor.to_be_bytes());
    Ticket(bytes)
}

/// One partition with one opening, owned since this very second.
struct QueueFixture(Presence);

impl QueueFixture {
    fn empty(rules: PresenceRules) -> Self {
        let queue = Self(Presence::new(1));
        queue.0.start_tracking(0, &PartitionState::default());
        queue.apply_change(PresenceChangeKind::Rules(rules));
        queue
    }

    /// Ann and Ben wait, with the numbers 1 and 2.
    fn ann_and_ben() -> Self {
        let queue = Self::empty(RULES);
        queue.set_ticket(ANN, 1, TicketState::Waiting);
        queue.set_ticket(BEN, 2, TicketState::Waiting);
        queue
    }

    fn apply_change(&self, change: PresenceChangeKind) {
        self.0.apply(0, vec![PresenceChange { opening: concert(), what: vec![change] }], 1);
    }

    fn set_ticket(&self, visitor: u32, number: u32, state: TicketState) {
        let now =
            TicketSnapshot { index: visitor, ticket: ticket(visitor), number, state, waitlisted: false };
        self.apply_change(PresenceChangeKind::Ticket(now));
    }

    fn heartbeat(&self, visitor: u32) -> Result<PresentVisitor, Refusal> {
        let (_, outcome) = self.0.heartbeat(0, &concert(), &ticket(visitor)).unwrap();
        outcome.map(|visitor_status| visitor_status.expect("it is not at rest"))
    }

    /// When to come again.
    fn heartbeat_interval(&self, visitor: u32) -> u32 {
        self.heartbeat(visitor).unwrap().next_in_s
    }

    fn send_command(&self, visitor: u32) {
        self.0.record_activity(0, &concert(), &ticket(visitor));
    }

    /// Who fell silent in the next `seconds`.
    fn silent_within(&self, seconds: u32) -> Vec<u32> {
        let second = |_| {
            self.0.advance_tick();
            indexes(self.0.take_silent(0, 100))
        };
        (0..seconds).flat_map(second).collect()
    }

    /// The visitor falls silent, and the log says so.
    fn make_away(&self, visitor: u32) {
        self.heartbeat_interval(visitor);
        assert!(self.silent_within(36).contains(&visitor));
        self.set_ticket(visitor, visitor, TicketState::Away);
    }

    fn returned(&self) -> Vec<u32> {
        indexes(self.0.take_returned(0, 100))
    }
}

fn indexes(notices: Vec<PresenceNotice>) -> Vec<u32> {
    notices.into_iter().flat_map(|notice| notice.indexes).collect()
}

// --- silence --------------------------------------------------------------------

#[test]
fn who_was_told_when_to_come_again_is_away_after_three_times_that() {
    let queue = QueueFixture::ann_and_ben();
    assert!((9..=10).contains(&queue.heartbeat_interval(ANN)));
    queue.heartbeat_interval(BEN);
    assert_eq!(queue.silent_within(20), NOBODY);
    queue.heartbeat_interval(BEN);
    assert_eq!(queue.silent_within(10), NOBODY, "not before the time");
    assert_eq!(queue.silent_within(1 + MAX_SWEEP_DELAY_S), [ANN]);
}

#[test]
fn who_joined_and_was_told_nothing_yet_has_the_longest_time() {
    let queue = QueueFixture::ann_and_ben();
    assert_eq!(queue.silent_within(600), NOBODY);
    let mut silent = queue.silent_within(1 + MAX_SWEEP_DELAY_S);
    silent.sort_unstable();
    assert_eq!(silent, [ANN, BEN]);
}

#[test]
fn nobody_is_silent_longer_than_the_policy_lets_them() {
    let queue = QueueFixture::empty(PresenceRules { away_after_s: 10, ..RULES });
    queue.set_ticket(ANN, 900_000, TicketState::Waiting);
    assert_eq!(queue.heartbeat_interval(ANN), 3);
    assert_eq!(queue.silent_within(9), NOBODY);
    assert_eq!(queue.silent_within(1 + MAX_SWEEP_DELAY_S), [ANN]);
}

#[test]
fn a_command_shows_that_its_sender_is_there() {
    let queue = QueueFixture::ann_and_ben();
    queue.heartbeat_interval(ANN);
    queue.heartbeat_interval(BEN);
    assert_eq!(queue.silent_within(25), NOBODY);
    queue.send_command(ANN);
    assert_eq!(queue.silent_within(10), [BEN]);
}

#[test]
fn what_another_page_of_the_visitor_was_told_is_kept() {
    let queue = QueueFixture::empty(RULES);
    queue.set_ticket(ANN, 100_000, TicketState::Waiting);
    assert!(queue.heartbeat_interval(ANN) >= 175, "one page");
    queue.apply_change(PresenceChangeKind::Rules(PresenceRules { serving_number: 99_999, ..RULES }));
    assert!(queue.heartbeat_interval(ANN) <= 10, "another one, which is closed at once");
    assert_eq!(queue.silent_within(590), NOBODY, "the first one comes in time");
}

#[test]
fn silence_is_told_again_until_the_log_says_it() {
    let queue = QueueFixture::ann_and_ben();
    queue.heartbeat_interval(ANN);
    assert_eq!(queue.silent_within(36), [ANN]);
    assert_eq!(queue.silent_within(5 + MAX_SWEEP_DELAY_S), [ANN]);
    queue.set_ticket(ANN, 1, TicketState::Away);
    assert_eq!(queue.silent_within(60), NOBODY);
    assert_eq!(queue.returned(), NOBODY);
}

#[test]
fn who_is_admitted_or_inside_or_gone_may_be_silent() {
    for state in [TicketState::Admitted, TicketState::Inside, TicketState::Left, TicketState::Away] {
        let queue = QueueFixture::ann_and_ben();
        queue.heartbeat_interval(ANN);
        queue.set_ticket(ANN, 1, state);
        assert_eq!(queue.silent_within(100), NOBODY, "{state:?}");
    }
}

#[test]
fn nobody_falls_silent_in_an_opening_that_is_over() {
    let queue = QueueFixture::ann_and_ben();
    queue.apply_change(PresenceChangeKind::Rules(PresenceRules { over: true, ..RULES }));
    assert_eq!(queue.silent_within(1_000), NOBODY);
    queue.set_ticket(ANN, 1, TicketState::Away);
    queue.heartbeat(ANN).unwrap();
    assert_eq!(queue.returned(), NOBODY);
}

#[test]
fn nobody_falls_silent_while_this_process_stands_still() {
    let queue = QueueFixture::ann_and_ben();
    queue.heartbeat_interval(ANN);
    // No second passes here, however long it takes outside.
    assert_eq!(indexes(queue.0.take_silent(0, 100)), NOBODY);
}

#[test]
fn a_notice_names_at_most_as_many_as_an_event_and_the_rest_comes_later() {
    let queue = QueueFixture::empty(PresenceRules { away_after_s: 10, ..RULES });
    let crowd = 3 * MAX_MEMBERS as u32;
    for visitor in 0..crowd {
        queue.set_ticket(visitor, visitor + 1, TicketState::Waiting);
    }
    let mut silent = Vec::new();
    for _ in 0..30 {
        queue.0.advance_tick();
        let notices = queue.0.take_silent(0, 1);
        assert!(notices.len() <= 1 && notices.iter().all(|notice| notice.indexes.len() <= MAX_MEMBERS));
        for visitor in indexes(notices) {
            queue.set_ticket(visitor, visitor + 1, TicketState::Away);
            silent.push(visitor);
        }
    }
    silent.sort_unstable();
    assert_eq!(silent, (0..crowd).collect::<Vec<_>>());
}

// --- return ---------------------------------------------------------------------

#[test]
fn who_is_away_and_heard_of_is_back_and_stays_when_they_come_again() {
    let queue = QueueFixture::ann_and_ben();
    queue.make_away(ANN);
    let visitor_status = PresentVisitor::new(TicketState::Away, 2);
    assert_eq!(queue.heartbeat(ANN), Ok(visitor_status), "by the log they are not back yet");
    assert_eq!(queue.returned(), [ANN]);
    queue.set_ticket(ANN, 1, TicketState::Waiting);
    assert_eq!(queue.heartbeat(ANN).unwrap().state, TicketState::Waiting);
    assert_eq!(queue.silent_within(30), NOBODY);
    assert_eq!(queue.silent_within(1 + MAX_SWEEP_DELAY_S), [ANN]);
}

#[test]
fn who_comes_back_only_for_a_moment_is_away_again_soon() {
    let queue = QueueFixture::ann_and_ben();
    queue.make_away(ANN);
    queue.heartbeat(ANN).unwrap();
    queue.set_ticket(ANN, 1, TicketState::Waiting);
    assert_eq!(queue.silent_within(31 + MAX_SWEEP_DELAY_S), [ANN]);
}

#[test]
fn a_command_of_who_was_away_brings_them_back_too() {
    let queue = QueueFixture::ann_and_ben();
    queue.make_away(ANN);
    queue.send_command(ANN);
    assert_eq!(queue.returned(), [ANN]);
}

#[test]
fn a_return_is_told_once_and_again_when_nothing_came_of_it() {
    let queue = QueueFixture::ann_and_ben();
    queue.make_away(ANN);
    queue.heartbeat(ANN).unwrap();
    queue.heartbeat(ANN).unwrap();
    assert_eq!(queue.returned(), [ANN]);
    assert_eq!(queue.silent_within(2), NOBODY);
    queue.heartbeat(ANN).unwrap();
    assert_eq!(queue.returned(), [ANN]);
}

#[test]
fn who_is_heard_of_after_their_silence_was_told_is_back_at_once() {
    let queue = QueueFixture::ann_and_ben();
    queue.heartbeat_interval(ANN);
    assert_eq!(queue.silent_within(36), [ANN]);
    queue.heartbeat_interval(ANN);
    queue.set_ticket(ANN, 1, TicketState::Away);
    assert_eq!(queue.returned(), [ANN]);
}

#[test]
fn who_missed_their_admission_is_back_only_when_they_are_heard_of_after_it() {
    let queue = QueueFixture::ann_and_ben();
    queue.set_ticket(ANN, 1, TicketState::Admitted);
    queue.heartbeat(ANN).unwrap();
    queue.set_ticket(ANN, 1, TicketState::Away);
    assert_eq!(queue.returned(), NOBODY);
    queue.heartbeat(ANN).unwrap();
    assert_eq!(queue.returned(), [ANN]);
}

// --- how often ------------------------------------------------------------------

#[test]
fn who_is_next_is_asked_most_often() {
    let queue = QueueFixture::empty(RULES);
    queue.set_ticket(ANN, 50_001, TicketState::Waiting);
    assert!((97..=110).contains(&queue.heartbeat_interval(ANN)));
    queue.apply_change(PresenceChangeKind::Rules(PresenceRules { serving_number: 50_000, ..RULES }));
    assert!((9..=10).contains(&queue.heartbeat_interval(ANN)));
}

#[test]
fn the_lobby_is_asked_as_often_as_it_is_large_and_after_the_draw_by_number() {
    let queue = QueueFixture::empty(RULES);
    queue.set_ticket(49_999, 0, TicketState::Lobby);
    queue.set_ticket(ANN, 0, TicketState::Lobby);
    let lobby = queue.heartbeat(ANN).unwrap();
    assert_eq!(lobby.state, TicketState::Lobby);
    assert!((97..=110).contains(&lobby.next_in_s), "{lobby:?}");
    let mut numbers = vec![0; 50_000];
    numbers[ANN as usize] = 1;
    queue.apply_change(PresenceChangeKind::Numbers(numbers.into()));
    let drawn = queue.heartbeat(ANN).unwrap();
    assert_eq!(drawn.state, TicketState::Waiting);
    assert!((9..=10).contains(&drawn.next_in_s), "{drawn:?}");
}

#[test]
fn a_crowd_that_came_together_does_not_go_on_coming_together() {
    let queue = QueueFixture::empty(RULES);
    let intervals: std::collections::BTreeSet<u32> = (0..200)
        .map(|visitor| {
            queue.set_ticket(visitor, 1_000_000 + visitor, TicketState::Waiting);
            queue.heartbeat_interval(visitor)
        })
        .collect();
    assert!(
        intervals.len() > 10 && intervals.first() >= Some(&175) && intervals.last() <= Some(&200),
        "{intervals:?}"
    );
}

// --- who is known ---------------------------------------------------------------

#[test]
fn who_is_unknown_or_gone_is_told_so() {
    let queue = QueueFixture::ann_and_ben();
    assert_eq!(queue.heartbeat(99), Err(Refusal::UnknownTicket));
    let other = OpeningId::new("other").unwrap();
    let unknown = queue.0.heartbeat(0, &other, &ticket(ANN)).unwrap();
    assert_eq!(unknown, (1, Err(Refusal::UnknownOpening)));
    for state in [TicketState::Done, TicketState::Left, TicketState::Spent] {
        queue.set_ticket(ANN, 1, state);
        assert_eq!(queue.heartbeat(ANN), Err(Refusal::Gone { state }));
    }
}

#[test]
fn every_state_is_answered_as_it_is() {
    use TicketState::*;
    let queue = QueueFixture::ann_and_ben();
    for state in [Waiting, Away, Admitted, Inside, Lobby] {
        let number = u32::from(state != Lobby);
        queue.set_ticket(7, number, state);
        assert_eq!(queue.heartbeat(7).unwrap().state, if number == 0 { Lobby } else { state });
    }
}

#[test]
fn what_is_not_owned_is_not_answered() {
    let queue = QueueFixture::ann_and_ben();
    queue.0.stop_tracking(0);
    assert_eq!(queue.0.heartbeat(0, &concert(), &ticket(ANN)), None);
    queue.send_command(ANN);
    assert_eq!(queue.silent_within(1_000), NOBODY);
}

#[test]
fn of_an_opening_at_rest_the_writer_is_to_be_asked_also_when_something_happens_to_it() {
    let queue = QueueFixture::ann_and_ben();
    queue.apply_change(PresenceChangeKind::Rests);
    let ann = || queue.0.heartbeat(0, &concert(), &ticket(ANN)).unwrap().1;
    assert_eq!(ann(), Ok(None));
    queue.set_ticket(ANN, 1, TicketState::Done);
    queue.apply_change(PresenceChangeKind::Rules(PresenceRules { over: true, ..RULES }));
    assert_eq!(ann(), Ok(None));
    assert_eq!(queue.silent_within(2_000), NOBODY);
    queue.apply_change(PresenceChangeKind::Archived);
    assert_eq!(ann(), Err(Refusal::UnknownOpening));
}

#[test]
fn a_visit_is_overdue_after_the_idle_timeout_or_the_grace_after_a_done_path() {
    let queue = QueueFixture::ann_and_ben();
    let touch = |visitor, is_done| queue.0.touch(0, &concert(), &ticket(visitor), is_done);
    let after = |seconds: u32| {
        (0..seconds).for_each(|_| queue.0.advance_tick());
        queue.0.overdue(0, &concert(), VisitTimeouts { idle_s: 60, done_s: 10 }, 10)
    };
    assert_eq!(touch(ANN, false), Some(false));
    queue.set_ticket(ANN, 1, TicketState::Inside);
    assert_eq!((after(60), touch(ANN, false)), (vec![], Some(true)));
    assert_eq!(after(60), []);
    queue.send_command(ANN);
    assert_eq!(after(60), []);
    queue.heartbeat_interval(ANN);
    assert_eq!(after(1), [(ticket(ANN), OverdueCause::Idle)], "a heartbeat is not activity");
    queue.set_ticket(ANN, 1, TicketState::Left);
    assert_eq!(touch(ANN, false), Some(false));

    queue.set_ticket(BEN, 2, TicketState::Inside);
    touch(BEN, true);
    assert_eq!(after(10), []);
    touch(BEN, true);
    assert_eq!(after(1), [(ticket(BEN), OverdueCause::Done)], "later requests do not extend the grace");
    queue.0.stop_tracking(0);
    assert_eq!(touch(BEN, false), None);
}
