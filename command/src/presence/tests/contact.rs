//! Tests of when silence counts as an outage, and for how long.

use std::ops::Range;

use usher_events::event::TicketState;
use usher_opening::presence::PresenceRules;

use super::{DEFAULT_RULES, QueueFixture, opening_id, ticket_indexes};
use crate::presence::VisitTimeouts;
use crate::writer::PartitionState;
use crate::writer::internal::Signal::{self, GraceExhausted, VisitorsBack, VisitorsCutOff};

const FAN: u32 = 100;

/// What happened during some seconds.
#[derive(Debug, Default, PartialEq)]
struct Period {
    /// Each signal with its second.
    signals: Vec<(u32, Signal)>,
    has_timeouts: bool,
}

fn protected(signals: &[(u32, Signal)]) -> Period {
    Period { signals: signals.to_vec(), has_timeouts: false }
}

const UNPROTECTED: Period = Period { signals: Vec::new(), has_timeouts: true };

impl QueueFixture {
    /// A queue whose visitors have all just sent a heartbeat.
    fn with_crowd(size: u32, rules: PresenceRules) -> Self {
        let queue = Self::empty(rules);
        (0..size).for_each(|visitor| queue.set_ticket(visitor, visitor + 1, TicketState::Waiting));
        queue.heartbeats(0..size);
        queue
    }

    fn heartbeats(&self, visitors: Range<u32>) {
        for visitor in visitors {
            self.heartbeat_interval(visitor);
        }
    }

    fn silence(&self, seconds: u32) -> Period {
        let mut period = Period::default();
        for second in 1..=seconds {
            self.0.advance_tick();
            period.signals.extend(self.0.check_contact(0).map(|signal| (second, signal)));
            period.has_timeouts |= !ticket_indexes(self.0.take_timed_out(0, 100)).is_empty();
        }
        period
    }
}

#[test]
fn ten_missing_visitors_are_an_outage_in_which_nobody_times_out_but_nine_are_not() {
    for away_after_s in [10, 600] {
        let rules = PresenceRules { away_after_s, ..DEFAULT_RULES };
        assert_eq!(QueueFixture::with_crowd(10, rules).silence(300), protected(&[(16, VisitorsCutOff)]));
        assert_eq!(QueueFixture::with_crowd(9, rules).silence(300), UNPROTECTED);
    }
}

#[test]
fn visitors_have_thirty_seconds_to_return_and_visits_do_not_become_idle() {
    let queue = QueueFixture::with_crowd(10, DEFAULT_RULES);
    queue.set_ticket(FAN, FAN, TicketState::Inside);
    let timeouts = VisitTimeouts { idle_timeout_s: 20, done_grace_s: 0 };
    queue.silence(300);
    assert_eq!(queue.0.overdue_visits(0, &opening_id(), timeouts, 1), []);
    queue.heartbeats(0..1);
    queue.set_ticket(0, 1, TicketState::Left);
    assert_eq!(queue.silence(30), protected(&[(1, VisitorsBack)]));
    assert_eq!(queue.0.overdue_visits(0, &opening_id(), timeouts, 1), []);
    assert_eq!(queue.silence(10), UNPROTECTED);
}

#[test]
fn a_queue_that_empties_is_no_outage_unless_its_visitors_were_only_admitted() {
    for state in [TicketState::Inside, TicketState::Done, TicketState::Left, TicketState::Admitted] {
        let queue = QueueFixture::with_crowd(50, DEFAULT_RULES);
        (0..50).for_each(|visitor| queue.set_ticket(visitor, visitor + 1, state));
        assert_eq!(queue.silence(300).signals.is_empty(), state != TicketState::Admitted, "{state:?}");
    }
}

#[test]
fn clients_that_send_no_heartbeats_cause_no_outage() {
    let queue = QueueFixture::empty(DEFAULT_RULES);
    for visitor in 0..50 {
        queue.set_ticket(visitor, visitor + 1, TicketState::Waiting);
        queue.send_command(visitor);
    }
    assert_eq!(queue.silence(700), UNPROTECTED);
}

#[test]
fn a_script_that_goes_silent_times_out_as_usual_while_one_fan_gets_through() {
    let queue = QueueFixture::with_crowd(50, DEFAULT_RULES);
    for expected in [protected(&[]), protected(&[]), UNPROTECTED] {
        assert_eq!(queue.silence(12), expected);
        queue.heartbeats(0..1);
    }
}

#[test]
fn a_second_outage_is_detected_even_if_only_one_visitor_got_through_in_between() {
    let queue = QueueFixture::with_crowd(50, DEFAULT_RULES);
    queue.silence(45);
    for visitor in 0..3 {
        queue.heartbeat_interval(visitor);
        assert_eq!(queue.silence(45), protected(&[(1, VisitorsBack), (16, VisitorsCutOff)]));
    }
}

#[test]
fn a_fan_whose_rare_heartbeats_arrive_on_time_does_not_renew_a_silent_scripts_outage() {
    let queue = QueueFixture::with_crowd(50, DEFAULT_RULES);
    queue.set_ticket(FAN, 10_000, TicketState::Waiting);
    queue.silence(queue.heartbeat_interval(FAN));
    assert_eq!(queue.silence(queue.heartbeat_interval(FAN)).signals, [(1, VisitorsBack)]);
    assert_eq!(queue.silence(queue.heartbeat_interval(FAN)), UNPROTECTED);
}

#[test]
fn grace_lasts_ten_minutes_at_a_time_and_twenty_in_an_hour() {
    let queue = QueueFixture::with_crowd(10, DEFAULT_RULES);
    let whole = Period { signals: vec![(16, VisitorsCutOff), (616, GraceExhausted)], has_timeouts: true };
    for _ in 0..2 {
        assert_eq!(queue.silence(700), whole);
        queue.heartbeats(0..10);
    }
    assert_eq!(queue.silence(100), Period { signals: vec![(16, GraceExhausted)], has_timeouts: true });
    assert!(queue.0.are_visitors_cut_off(0), "an outage without grace must still be reported");
    queue.silence(2_100);
    queue.heartbeats(0..10);
    assert_eq!(queue.silence(700), whole);
}

#[test]
fn silence_outlasts_a_lost_tenure_unless_another_instance_has_owned_the_partition() {
    for has_moved in [false, true] {
        let queue = QueueFixture::with_crowd(10, DEFAULT_RULES);
        queue.0.stop_tracking(0);
        if has_moved {
            queue.0.dismiss_silence(0);
        }
        assert_eq!(queue.silence(60), protected(&[]));
        queue.0.start_tracking(0, &PartitionState::default());
        assert_eq!(queue.silence(16).signals.is_empty(), has_moved);
    }
}
