//! Tests of when silence counts as an outage, and for how long.

use std::ops::Range;

use usher_events::event::TicketState;
use usher_opening::presence::PresenceRules;

use super::{DEFAULT_RULES, QueueFixture, opening_id, ticket, ticket_indexes};
use crate::presence::VisitTimeouts;
use crate::writer::PartitionState;
use crate::writer::Signal::{self, GraceExhausted, VisitorsBack, VisitorsCutOff};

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

    fn sell_out(&self) {
        self.0.tables().for_each(|(_, table)| table.set_sold_out(true));
    }

    fn silence(&self, seconds: u32) -> Period {
        self.run(seconds, 1, |_| {})
    }

    /// Lets `seconds` pass, and calls `send` with a counter every `interval_s`.
    fn run(&self, seconds: u32, interval_s: u32, send: impl Fn(u32)) -> Period {
        let mut period = Period::default();
        for second in 1..=seconds {
            if (second - 1).is_multiple_of(interval_s) {
                send((second - 1) / interval_s);
            }

            self.0.advance_tick();
            self.0.sample_attendance();
            period.signals.extend(self.0.check_contact().map(|signal| (second, signal)));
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
    queue.heartbeats(0..6);
    (0..6).for_each(|visitor| queue.set_ticket(visitor, visitor + 1, TicketState::Left));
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
fn a_buyer_in_another_partition_shows_that_locked_phones_are_no_outage() {
    let queue = QueueFixture::with_crowd(20, DEFAULT_RULES);
    let buyer = |_| drop(queue.0.heartbeat(1, &opening_id(), &ticket(FAN)));

    assert_eq!(queue.run(120, 1, buyer), UNPROTECTED);
    assert_eq!(queue.0.mass_absences(0), []);
}

#[test]
fn what_a_nearly_dead_proxy_lets_through_ends_no_outage() {
    for interval_s in [1, 5, 14, 45] {
        let queue = QueueFixture::with_crowd(50, DEFAULT_RULES);
        queue.silence(45);

        assert_eq!(
            queue.run(300, interval_s, |nth| queue.heartbeats(nth % 50..nth % 50 + 1)),
            protected(&[])
        );
        assert!(queue.0.are_visitors_cut_off(0));
        assert_eq!(queue.run(60, 10, |_| queue.heartbeats(0..50)), protected(&[(1, VisitorsBack)]));
    }
}

#[test]
fn a_late_heartbeat_only_delays_the_detection() {
    let queue = QueueFixture::with_crowd(50, DEFAULT_RULES);
    queue.silence(14);
    queue.heartbeats(0..1);
    assert_eq!(queue.silence(100), protected(&[(16, VisitorsCutOff)]));
}

#[test]
fn steady_requests_end_an_outage_whose_visitors_have_left() {
    for (interval_s, end) in [(1, Some(10)), (10, Some(91)), (20, None)] {
        let queue = QueueFixture::with_crowd(50, DEFAULT_RULES);
        queue.silence(45);

        let signals = queue.run(300, interval_s, |_| queue.0.record_request()).signals;
        assert_eq!(signals, end.map(|second| (second, VisitorsBack)).as_slice());
    }
}

#[test]
fn those_who_leave_a_sold_out_sale_keep_their_grace_but_alert_nobody() {
    let queue = QueueFixture::with_crowd(60, DEFAULT_RULES);
    queue.sell_out();

    assert_eq!(queue.silence(100), protected(&[(16, VisitorsCutOff)]));
    assert!(!queue.0.are_visitors_cut_off(0));

    queue.run(20, 1, |_| queue.0.record_request());
    assert_eq!(queue.0.mass_absences(0), []);
}

#[test]
fn a_silent_majority_alerts_for_five_minutes_and_gets_no_grace() {
    for (remaining, alerts) in [(20, vec![(opening_id(), 180)]), (100, vec![])] {
        let queue = QueueFixture::with_crowd(200, DEFAULT_RULES);

        assert_eq!(queue.run(40, 10, |_| queue.heartbeats(0..remaining)), UNPROTECTED);
        assert_eq!(queue.0.mass_absences(0), alerts);

        queue.run(280, 10, |_| queue.heartbeats(0..remaining));
        assert_eq!(queue.0.mass_absences(0), []);
    }
}

#[test]
fn those_who_gave_up_are_no_majority_of_a_queue_that_has_been_served() {
    let queue = QueueFixture::with_crowd(200, DEFAULT_RULES);
    queue.run(60, 10, |_| queue.heartbeats(0..150));
    (0..150).for_each(|visitor| queue.set_ticket(visitor, visitor + 1, TicketState::Done));

    for _ in 0..80 {
        queue.silence(5);
        assert_eq!(queue.0.mass_absences(0), []);
    }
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

#[test]
fn the_silence_of_visitors_who_wait_for_a_venue_and_are_called_is_no_outage() {
    for is_anyone_else_there in [false, true] {
        let queue = QueueFixture::with_crowd(50, DEFAULT_RULES);
        queue.set_ticket(FAN, FAN, TicketState::Inside);
        for state in [TicketState::Admitted, TicketState::Waiting, TicketState::Admitted] {
            for index in 0..50 {
                let waitlisted = state == TicketState::Waiting;
                let status = super::TicketSnapshot {
                    index,
                    ticket: super::ticket(index),
                    number: index + 1,
                    state,
                    waitlisted,
                };
                queue.apply_change(super::PresenceChangeKind::Ticket(status));
            }
        }

        let period = queue.run(60, 5, |_| queue.heartbeats(FAN..FAN + u32::from(is_anyone_else_there)));
        assert_eq!(period, protected(&[]));
        assert_eq!(queue.0.mass_absences(0), []);
        assert_eq!(queue.take_returned(), super::NO_VISITORS);
    }
}
