//! Tests of heartbeat timeouts, returns and intervals.

mod contact;

use usher_events::event::TicketState;
use usher_events::ids::{OpeningId, Ticket};
use usher_opening::presence::{PresenceRules, TicketSnapshot};
use usher_opening::{MAX_MEMBERS, Refusal};

use super::table::TICKETS_PER_LOAD_STEP;
use super::{
    OverdueCause, Presence, PresenceChange, PresenceChangeKind, PresenceNotice, PresentVisitor, VisitTimeouts,
};
use crate::test_opening::opening_with_queue;
use crate::writer::{OpeningWithChainHead, PartitionState};

const ANN_INDEX: u32 = 1;
const BEN_INDEX: u32 = 2;
const DEFAULT_RULES: PresenceRules = PresenceRules { away_after_s: 600, serving_number: 0, over: false };

const NO_VISITORS: [u32; 0] = [];

/// The maximum delay between a heartbeat deadline and its notice, in seconds.
const MAX_SWEEP_DELAY_S: u32 = 4;

fn opening_id() -> OpeningId {
    OpeningId::new("concert").unwrap()
}

fn ticket(visitor: u32) -> Ticket {
    let mut bytes = [0; 32];
    bytes[..4].copy_from_slice(&visitor.to_be_bytes());
    Ticket(bytes)
}

/// A presence tracker that has just taken over one partition with one opening.
struct QueueFixture(Presence);

impl QueueFixture {
    fn empty(rules: PresenceRules) -> Self {
        let queue = Self(Presence::new(2));
        queue.0.start_tracking(0, &PartitionState::default());
        queue.apply_change(PresenceChangeKind::Rules(rules));
        queue
    }

    /// Creates a queue in which Ann and Ben wait with the numbers 1 and 2.
    fn with_two_waiting_visitors() -> Self {
        let queue = Self::empty(DEFAULT_RULES);
        queue.set_ticket(ANN_INDEX, 1, TicketState::Waiting);
        queue.set_ticket(BEN_INDEX, 2, TicketState::Waiting);
        queue
    }

    fn apply_change(&self, change: PresenceChangeKind) {
        self.0.apply(0, vec![PresenceChange { opening: opening_id(), what: vec![change] }], 1);
    }

    fn set_ticket(&self, visitor: u32, number: u32, state: TicketState) {
        let now =
            TicketSnapshot { index: visitor, ticket: ticket(visitor), number, state, waitlisted: false };
        self.apply_change(PresenceChangeKind::Ticket(now));
    }

    fn heartbeat(&self, visitor: u32) -> Result<PresentVisitor, Refusal> {
        let (_, outcome) = self.0.heartbeat(0, &opening_id(), &ticket(visitor)).unwrap();
        outcome.map(|visitor_status| visitor_status.expect("the opening must not be evicted"))
    }

    /// Sends a heartbeat and returns the seconds until the next one is due.
    fn heartbeat_interval(&self, visitor: u32) -> u32 {
        self.heartbeat(visitor).unwrap().next_in_s
    }

    fn send_command(&self, visitor: u32) {
        self.0.record_activity(0, &opening_id(), &ticket(visitor));
    }

    /// Advances the clock by `seconds` and returns the visitors who timed out.
    fn timed_out_within(&self, seconds: u32) -> Vec<u32> {
        let second = |_| {
            self.0.advance_tick();
            ticket_indexes(self.0.take_timed_out(0, 100))
        };
        (0..seconds).flat_map(second).collect()
    }

    /// Lets the visitor time out, and marks them away as the log would.
    fn make_away(&self, visitor: u32) {
        self.heartbeat_interval(visitor);
        assert!(self.timed_out_within(36).contains(&visitor));
        self.set_ticket(visitor, visitor, TicketState::Away);
    }

    fn take_returned(&self) -> Vec<u32> {
        ticket_indexes(self.0.take_returned(0, 100))
    }
}

fn ticket_indexes(notices: Vec<PresenceNotice>) -> Vec<u32> {
    notices.into_iter().flat_map(|notice| notice.indexes).collect()
}

// Tests of heartbeat timeouts.

#[test]
fn a_visitor_times_out_after_three_heartbeat_intervals() {
    let queue = QueueFixture::with_two_waiting_visitors();
    assert!((9..=10).contains(&queue.heartbeat_interval(ANN_INDEX)));
    queue.heartbeat_interval(BEN_INDEX);
    assert_eq!(queue.timed_out_within(20), NO_VISITORS);
    queue.heartbeat_interval(BEN_INDEX);
    assert_eq!(queue.timed_out_within(10), NO_VISITORS, "no visitor may time out before the deadline");
    assert_eq!(queue.timed_out_within(1 + MAX_SWEEP_DELAY_S), [ANN_INDEX]);
}

#[test]
fn a_visitor_without_a_first_heartbeat_gets_the_full_grace_period() {
    let queue = QueueFixture::with_two_waiting_visitors();
    assert_eq!(queue.timed_out_within(600), NO_VISITORS);
    let mut silent = queue.timed_out_within(1 + MAX_SWEEP_DELAY_S);
    silent.sort_unstable();
    assert_eq!(silent, [ANN_INDEX, BEN_INDEX]);
}

#[test]
fn the_heartbeat_timeout_is_capped_by_the_policys_away_timeout() {
    let queue = QueueFixture::empty(PresenceRules { away_after_s: 10, ..DEFAULT_RULES });
    queue.set_ticket(ANN_INDEX, 900_000, TicketState::Waiting);
    assert_eq!(queue.heartbeat_interval(ANN_INDEX), 3);
    assert_eq!(queue.timed_out_within(9), NO_VISITORS);
    assert_eq!(queue.timed_out_within(1 + MAX_SWEEP_DELAY_S), [ANN_INDEX]);
}

#[test]
fn a_command_counts_as_a_heartbeat() {
    let queue = QueueFixture::with_two_waiting_visitors();
    queue.heartbeat_interval(ANN_INDEX);
    queue.heartbeat_interval(BEN_INDEX);
    assert_eq!(queue.timed_out_within(25), NO_VISITORS);
    queue.send_command(ANN_INDEX);
    assert_eq!(queue.timed_out_within(10), [BEN_INDEX]);
}

#[test]
fn a_heartbeat_from_a_second_tab_does_not_shorten_the_deadline() {
    let queue = QueueFixture::empty(DEFAULT_RULES);
    queue.set_ticket(ANN_INDEX, 100_000, TicketState::Waiting);
    assert!(queue.heartbeat_interval(ANN_INDEX) >= 175, "the first tab must get a long interval");
    queue.apply_change(PresenceChangeKind::Rules(PresenceRules { serving_number: 99_999, ..DEFAULT_RULES }));
    assert!(queue.heartbeat_interval(ANN_INDEX) <= 10, "the second tab must get a short interval");
    assert_eq!(queue.timed_out_within(590), NO_VISITORS, "the first tab's deadline must still apply");
}

#[test]
fn a_timeout_is_reported_repeatedly_until_the_ticket_is_away() {
    let queue = QueueFixture::with_two_waiting_visitors();
    queue.heartbeat_interval(ANN_INDEX);
    assert_eq!(queue.timed_out_within(36), [ANN_INDEX]);
    assert_eq!(queue.timed_out_within(5 + MAX_SWEEP_DELAY_S), [ANN_INDEX]);
    queue.set_ticket(ANN_INDEX, 1, TicketState::Away);
    assert_eq!(queue.timed_out_within(60), NO_VISITORS);
    assert_eq!(queue.take_returned(), NO_VISITORS);
}

#[test]
fn only_waiting_visitors_time_out() {
    for state in [TicketState::Admitted, TicketState::Inside, TicketState::Left, TicketState::Away] {
        let queue = QueueFixture::with_two_waiting_visitors();
        queue.heartbeat_interval(ANN_INDEX);
        queue.set_ticket(ANN_INDEX, 1, state);
        assert_eq!(queue.timed_out_within(100), NO_VISITORS, "{state:?}");
    }
}

#[test]
fn nobody_times_out_after_the_opening_has_ended() {
    let queue = QueueFixture::with_two_waiting_visitors();
    queue.apply_change(PresenceChangeKind::Rules(PresenceRules { over: true, ..DEFAULT_RULES }));
    assert_eq!(queue.timed_out_within(1_000), NO_VISITORS);
    queue.set_ticket(ANN_INDEX, 1, TicketState::Away);
    queue.heartbeat(ANN_INDEX).unwrap();
    assert_eq!(queue.take_returned(), NO_VISITORS);
}

#[test]
fn nobody_times_out_while_the_process_is_suspended() {
    let queue = QueueFixture::with_two_waiting_visitors();
    queue.heartbeat_interval(ANN_INDEX);
    // The presence clock does not tick here, however much wall-clock time passes.
    assert_eq!(ticket_indexes(queue.0.take_timed_out(0, 100)), NO_VISITORS);
}

#[test]
fn mass_timeouts_are_split_into_notices_that_fit_one_event() {
    let queue = QueueFixture::empty(PresenceRules { away_after_s: 10, ..DEFAULT_RULES });
    let crowd = 3 * MAX_MEMBERS as u32;
    for visitor in 0..crowd {
        queue.set_ticket(visitor, visitor + 1, TicketState::Waiting);
    }
    let mut silent = Vec::new();
    for _ in 0..30 {
        queue.0.advance_tick();
        let notices = queue.0.take_timed_out(0, 1);
        assert!(notices.len() <= 1 && notices.iter().all(|notice| notice.indexes.len() <= MAX_MEMBERS));
        for visitor in ticket_indexes(notices) {
            queue.set_ticket(visitor, visitor + 1, TicketState::Away);
            silent.push(visitor);
        }
    }
    silent.sort_unstable();
    assert_eq!(silent, (0..crowd).collect::<Vec<_>>());
}

// Tests of away visitors who return to the queue.

#[test]
fn an_away_visitor_returns_after_a_heartbeat() {
    let queue = QueueFixture::with_two_waiting_visitors();
    queue.make_away(ANN_INDEX);
    let visitor_status = PresentVisitor { state: TicketState::Away, next_in_s: 2 };
    assert_eq!(
        queue.heartbeat(ANN_INDEX),
        Ok(visitor_status),
        "the state must stay away until the return is logged"
    );
    assert_eq!(queue.take_returned(), [ANN_INDEX]);
    queue.set_ticket(ANN_INDEX, 1, TicketState::Waiting);
    assert_eq!(queue.heartbeat(ANN_INDEX).unwrap().state, TicketState::Waiting);
    assert_eq!(queue.timed_out_within(30), NO_VISITORS);
    assert_eq!(queue.timed_out_within(1 + MAX_SWEEP_DELAY_S), [ANN_INDEX]);
}

#[test]
fn a_visitor_who_returns_with_one_heartbeat_times_out_again_soon() {
    let queue = QueueFixture::with_two_waiting_visitors();
    queue.make_away(ANN_INDEX);
    queue.heartbeat(ANN_INDEX).unwrap();
    queue.set_ticket(ANN_INDEX, 1, TicketState::Waiting);
    assert_eq!(queue.timed_out_within(31 + MAX_SWEEP_DELAY_S), [ANN_INDEX]);
}

#[test]
fn an_away_visitor_returns_after_a_command() {
    let queue = QueueFixture::with_two_waiting_visitors();
    queue.make_away(ANN_INDEX);
    queue.send_command(ANN_INDEX);
    assert_eq!(queue.take_returned(), [ANN_INDEX]);
}

#[test]
fn an_away_visitors_return_is_reported_once_and_again_if_the_ticket_stays_away() {
    let queue = QueueFixture::with_two_waiting_visitors();
    queue.make_away(ANN_INDEX);
    queue.heartbeat(ANN_INDEX).unwrap();
    queue.heartbeat(ANN_INDEX).unwrap();
    assert_eq!(queue.take_returned(), [ANN_INDEX]);
    assert_eq!(queue.timed_out_within(2), NO_VISITORS);
    queue.heartbeat(ANN_INDEX).unwrap();
    assert_eq!(queue.take_returned(), [ANN_INDEX]);
}

#[test]
fn a_visitor_whose_heartbeat_arrives_while_being_marked_away_returns_immediately() {
    let queue = QueueFixture::with_two_waiting_visitors();
    queue.heartbeat_interval(ANN_INDEX);
    assert_eq!(queue.timed_out_within(36), [ANN_INDEX]);
    queue.heartbeat_interval(ANN_INDEX);
    queue.set_ticket(ANN_INDEX, 1, TicketState::Away);
    assert_eq!(queue.take_returned(), [ANN_INDEX]);
}

#[test]
fn returning_after_a_missed_admission_requires_a_new_heartbeat() {
    let queue = QueueFixture::with_two_waiting_visitors();
    queue.set_ticket(ANN_INDEX, 1, TicketState::Admitted);
    queue.heartbeat(ANN_INDEX).unwrap();
    queue.set_ticket(ANN_INDEX, 1, TicketState::Away);
    assert_eq!(queue.take_returned(), NO_VISITORS);
    queue.heartbeat(ANN_INDEX).unwrap();
    assert_eq!(queue.take_returned(), [ANN_INDEX]);
}

// Tests of heartbeat intervals.

#[test]
fn the_heartbeat_interval_is_shortest_at_the_front() {
    let queue = QueueFixture::empty(DEFAULT_RULES);
    queue.set_ticket(ANN_INDEX, 50_001, TicketState::Waiting);
    assert!((97..=110).contains(&queue.heartbeat_interval(ANN_INDEX)));
    queue.apply_change(PresenceChangeKind::Rules(PresenceRules { serving_number: 50_000, ..DEFAULT_RULES }));
    assert!((9..=10).contains(&queue.heartbeat_interval(ANN_INDEX)));
}

#[test]
fn the_heartbeat_interval_follows_lobby_size_before_the_draw_and_the_number_after() {
    let queue = QueueFixture::empty(DEFAULT_RULES);
    queue.set_ticket(49_999, 0, TicketState::Lobby);
    queue.set_ticket(ANN_INDEX, 0, TicketState::Lobby);
    let lobby = queue.heartbeat(ANN_INDEX).unwrap();
    assert_eq!(lobby.state, TicketState::Lobby);
    assert!((97..=110).contains(&lobby.next_in_s), "{lobby:?}");
    let mut numbers = vec![0; 50_000];
    numbers[ANN_INDEX as usize] = 1;
    queue.apply_change(PresenceChangeKind::Numbers(numbers.into()));
    let drawn = queue.heartbeat(ANN_INDEX).unwrap();
    assert_eq!(drawn.state, TicketState::Waiting);
    assert!((9..=10).contains(&drawn.next_in_s), "{drawn:?}");
}

#[test]
fn visitors_who_joined_together_get_different_heartbeat_intervals() {
    let queue = QueueFixture::empty(DEFAULT_RULES);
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

// Tests of how a heartbeat's ticket and opening are looked up.

#[test]
fn heartbeats_for_unknown_or_finished_tickets_are_refused() {
    let queue = QueueFixture::with_two_waiting_visitors();
    assert_eq!(queue.heartbeat(99), Err(Refusal::UnknownTicket));
    let other = OpeningId::new("other").unwrap();
    let unknown = queue.0.heartbeat(0, &other, &ticket(ANN_INDEX)).unwrap();
    assert_eq!(unknown, (1, Err(Refusal::UnknownOpening)));
    for state in [TicketState::Done, TicketState::Left, TicketState::Spent] {
        queue.set_ticket(ANN_INDEX, 1, state);
        assert_eq!(queue.heartbeat(ANN_INDEX), Err(Refusal::Gone { state }));
    }
}

#[test]
fn a_heartbeat_returns_the_tickets_current_state() {
    use TicketState::*;
    let queue = QueueFixture::with_two_waiting_visitors();
    for state in [Waiting, Away, Admitted, Inside, Lobby] {
        let number = u32::from(state != Lobby);
        queue.set_ticket(7, number, state);
        assert_eq!(queue.heartbeat(7).unwrap().state, if number == 0 { Lobby } else { state });
    }
}

/// Takes over a queue that needs three load steps, and runs the first step. The last visitor is in the seat window.
fn partly_loaded_queue() -> (QueueFixture, PartitionState, u32) {
    let last = 2 * TICKETS_PER_LOAD_STEP + 1;
    let opening = opening_with_queue(&(0..=last).map(ticket).collect::<Vec<_>>());
    let (queue, mut state) = (QueueFixture(Presence::new(1)), PartitionState::default());
    state.openings.insert(opening_id(), OpeningWithChainHead { opening, ..Default::default() });
    queue.0.start_tracking(0, &state);
    assert!(queue.0.load_step(0, &state));
    (queue, state, last)
}

#[test]
fn no_ticket_is_reported_as_unknown_until_the_new_owner_has_loaded_all() {
    let (queue, state, last) = partly_loaded_queue();
    let (unloaded, stranger) = (last - 1, last + 1);
    assert_eq!(queue.heartbeat(ANN_INDEX).unwrap().state, TicketState::Waiting);
    for visitor in [unloaded, stranger] {
        assert_eq!(queue.0.heartbeat(0, &opening_id(), &ticket(visitor)), None);
    }
    assert_eq!([(); 2].map(|()| queue.0.load_step(0, &state)), [true, false]);
    assert!((0..last).all(|visitor| queue.heartbeat(visitor).unwrap().state == TicketState::Waiting));
    assert_eq!(queue.heartbeat(stranger), Err(Refusal::UnknownTicket));
}

#[test]
fn a_new_owner_answers_the_heartbeat_of_a_ticket_that_it_has_not_loaded_yet() {
    let (queue, state, last) = partly_loaded_queue();
    let heartbeat =
        |visitor| queue.0.load_and_heartbeat(0, &state, &opening_id(), &ticket(visitor)).unwrap().1;
    assert_eq!(heartbeat(last - 1).unwrap().unwrap().state, TicketState::Waiting);
    assert_eq!(heartbeat(last + 1), Err(Refusal::UnknownTicket));
    assert_eq!(queue.heartbeat(last - 1).unwrap().state, TicketState::Waiting, "the ticket must stay loaded");
}

#[test]
fn visitors_inside_pass_the_gate_while_the_new_owner_loads_the_queue() {
    let (queue, _, inside) = partly_loaded_queue();
    assert_eq!(queue.0.record_site_request(0, &opening_id(), &ticket(inside), false), Some(true));
}

#[test]
fn heartbeats_for_an_unowned_partition_are_not_handled() {
    let queue = QueueFixture::with_two_waiting_visitors();
    queue.0.stop_tracking(0);
    assert_eq!(queue.0.heartbeat(0, &opening_id(), &ticket(ANN_INDEX)), None);
    queue.send_command(ANN_INDEX);
    assert_eq!(queue.timed_out_within(1_000), NO_VISITORS);
}

#[test]
fn heartbeats_for_an_evicted_opening_go_to_the_writer_even_after_new_events() {
    let queue = QueueFixture::with_two_waiting_visitors();
    queue.apply_change(PresenceChangeKind::Rests);
    let ann = || queue.0.heartbeat(0, &opening_id(), &ticket(ANN_INDEX)).unwrap().1;
    assert_eq!(ann(), Ok(None));
    queue.set_ticket(ANN_INDEX, 1, TicketState::Done);
    queue.apply_change(PresenceChangeKind::Rules(PresenceRules { over: true, ..DEFAULT_RULES }));
    assert_eq!(ann(), Ok(None));
    assert_eq!(queue.timed_out_within(2_000), NO_VISITORS);
    queue.apply_change(PresenceChangeKind::Archived);
    assert_eq!(ann(), Err(Refusal::UnknownOpening));
}

#[test]
fn a_visit_times_out_when_idle_or_shortly_after_reaching_a_completion_page() {
    let queue = QueueFixture::with_two_waiting_visitors();
    let touch = |visitor, is_done| queue.0.record_site_request(0, &opening_id(), &ticket(visitor), is_done);
    let after = |seconds: u32| {
        (0..seconds).for_each(|_| queue.0.advance_tick());
        queue.0.overdue_visits(0, &opening_id(), VisitTimeouts { idle_timeout_s: 60, done_grace_s: 10 }, 10)
    };
    assert_eq!(touch(ANN_INDEX, false), Some(false));
    queue.set_ticket(ANN_INDEX, 1, TicketState::Inside);
    assert_eq!((after(60), touch(ANN_INDEX, false)), (vec![], Some(true)));
    assert_eq!(after(60), []);
    queue.send_command(ANN_INDEX);
    assert_eq!(after(60), []);
    queue.heartbeat_interval(ANN_INDEX);
    assert_eq!(after(1), [(ticket(ANN_INDEX), OverdueCause::Idle)], "a heartbeat must not count as activity");
    queue.set_ticket(ANN_INDEX, 1, TicketState::Left);
    assert_eq!(touch(ANN_INDEX, false), Some(false));

    queue.set_ticket(BEN_INDEX, 2, TicketState::Inside);
    touch(BEN_INDEX, true);
    assert_eq!(after(10), []);
    touch(BEN_INDEX, true);
    assert_eq!(
        after(1),
        [(ticket(BEN_INDEX), OverdueCause::ReachedDonePath)],
        "later requests must not extend the grace period"
    );
    queue.0.stop_tracking(0);
    assert_eq!(touch(BEN_INDEX, false), None);
}
