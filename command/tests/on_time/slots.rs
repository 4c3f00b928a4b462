//! Tests that the next visitor is admitted promptly when the seat window has room again.

use usher_events::event::{Event, TicketState};
use usher_events::ids::{AdmissionId, BookingId, HoldId, PaymentReference, Ticket};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_opening::{Command, Refusal};
use uuid::Uuid;

use crate::on_time::writer::{TestWriter, at, at_ms, default_policy, seat, showing_id, visitor_ticket};

/// The maximum delay between the seat window having room and the next admission, in milliseconds.
const MAX_ADMISSION_DELAY_MS: i64 = 200;

fn enter(n: u8) -> Command {
    Command::Enter { ticket: visitor_ticket(n) }
}

fn leave(n: u8) -> Command {
    Command::Leave { ticket: visitor_ticket(n) }
}

fn hold(seats: &[&str]) -> Command {
    let seats = seats.iter().map(|name| seat(name)).collect();
    Command::Hold {
        hold: HoldId(Uuid::from_u128(1)),
        ticket: visitor_ticket(1),
        showing: showing_id(),
        seats,
        wheelchair: false,
        ticket_types: Default::default(),
    }
}

fn confirm_hold_command() -> Command {
    let payment_reference = PaymentReference::new("none").unwrap();
    let (booking, hold) = (BookingId(Uuid::from_u128(2)), HoldId(Uuid::from_u128(1)));
    Command::Confirm { booking, hold, payment_reference, seats: None, paid: Default::default() }
}

fn change_policy(patch: serde_json::Value) -> Command {
    Command::ChangePolicy { patch }
}

/// Creates an opening with capacity 1, in which the first visitor has been inside for a second and two more
/// are waiting.
fn opening_with_one_inside() -> TestWriter {
    let mut writer = TestWriter::with_open_queue(default_policy(), 3);
    writer.submit_ok(enter(1));
    writer.advance_to(at(1));
    assert_eq!(writer.admissions(), [(visitor_ticket(1), at(0))]);
    writer
}

/// Asserts that the second visitor was admitted soon after `freed`, when the seat window had room again.
#[track_caller]
fn assert_second_admitted_promptly(writer: &mut TestWriter, freed: Timestamp) {
    writer.advance_to(Timestamp(freed.0 + 1_000));
    let (next, admitted_at) = writer.admissions()[1];
    let waited = admitted_at.ms_since(freed);
    assert_eq!(next, visitor_ticket(2));
    assert!((0..=MAX_ADMISSION_DELAY_MS).contains(&waited), "the second visitor waited {waited} ms");
}

#[test]
fn leaving_the_seat_window_promptly_admits_the_next_visitor() {
    let mut writer = opening_with_one_inside();
    writer.submit_ok(Command::LeaveWindow { ticket: visitor_ticket(1) });
    assert_second_admitted_promptly(&mut writer, at(1));
}

#[test]
fn leaving_the_queue_after_admission_promptly_admits_the_next_visitor() {
    let mut writer = opening_with_one_inside();
    writer.submit_ok(leave(1));
    assert_second_admitted_promptly(&mut writer, at(1));
    let mut not_entered = TestWriter::with_open_queue(default_policy(), 3);
    not_entered.advance_to(at(1));
    not_entered.submit_ok(leave(1));
    assert_second_admitted_promptly(&mut not_entered, at(1));
}

#[test]
fn booking_promptly_admits_the_next_visitor() {
    let mut writer = opening_with_one_inside();
    writer.submit_ok(hold(&["G7"]));
    writer.advance_to(at(2));
    writer.submit_ok(confirm_hold_command());
    assert_eq!(writer.ticket_state(visitor_ticket(1)), TicketState::Done);
    assert_second_admitted_promptly(&mut writer, at(2));
}

#[test]
fn an_expired_admission_promptly_admits_the_next_visitor() {
    let mut writer = TestWriter::with_open_queue(Policy { enter_within_s: 20, ..default_policy() }, 3);
    writer.advance_to(at(30));
    assert_eq!(writer.event_times("AdmissionsExpired"), [at(20)]);
    assert_second_admitted_promptly(&mut writer, at(20));
}

#[test]
fn an_expired_visit_promptly_admits_the_next_visitor() {
    let mut writer = TestWriter::with_open_queue(Policy { stay_for_s: 60, ..default_policy() }, 3);
    writer.submit_ok(enter(1));
    writer.advance_to(at(70));
    assert_eq!(writer.event_times("VisitsEnded"), [at(60)]);
    assert_second_admitted_promptly(&mut writer, at(60));
}

#[test]
fn a_live_hold_extends_the_visit_and_its_expiry_admits_the_next_visitor() {
    let rules = Policy { stay_for_s: 60, hold_for_s: 300, ..default_policy() };
    let mut writer = TestWriter::with_open_queue(rules, 3);
    writer.submit_ok(enter(1));
    writer.advance_to(at(50));
    writer.submit_ok(hold(&["G7"]));
    writer.advance_to(at(349));
    assert_eq!(writer.ticket_state(visitor_ticket(1)), TicketState::Inside);
    writer.advance_to(at(400));
    assert_eq!(
        (writer.event_times("HoldsExpired"), writer.event_times("VisitsEnded")),
        (vec![at(350)], vec![at(350)])
    );
    assert_second_admitted_promptly(&mut writer, at(350));
}

#[test]
fn visitors_who_leave_in_quick_succession_are_each_replaced_promptly() {
    let mut writer = TestWriter::with_open_queue(Policy { capacity: 2, ..default_policy() }, 9);
    let mut freed = Vec::new();
    for n in 1..=7 {
        // Visitors leave 30 ms apart, faster than admission events are written.
        writer.advance_to(Timestamp(at_ms(1_000 + i64::from(n) * 30).0.max(writer.now.0)));
        while writer.submit(enter(n)).is_err() {
            writer.advance_to(Timestamp(writer.now.0 + 10));
        }
        writer.submit_ok(leave(n));
        freed.push(writer.now);
    }
    writer.advance_to(at(10));
    let admitted: Vec<Timestamp> = writer.admissions().iter().skip(2).map(|(_, at)| *at).collect();
    assert_eq!(admitted.len(), 7);
    for (freed, admitted) in freed.iter().zip(&admitted) {
        let waited = admitted.ms_since(*freed);
        assert!(
            (0..=MAX_ADMISSION_DELAY_MS).contains(&waited),
            "waited {waited} ms: slot freed at {freed:?}, visitor admitted at {admitted:?}"
        );
    }
}

#[test]
fn the_admission_rate_spaces_admissions_without_bursts_or_extra_delay() {
    let slow = Policy { capacity: 2, admissions_per_minute: Some(6), ..default_policy() };
    let mut writer = TestWriter::with_open_queue(slow, 4);
    writer.advance_to(at(60));
    let times = |writer: &TestWriter| -> Vec<Timestamp> {
        writer.admissions().into_iter().map(|(_, at)| at).collect()
    };
    assert_eq!(times(&writer), [at(0), at(10)], "admissions must follow the rate and stop at the capacity");
    writer.submit_ok(leave(1));
    writer.submit_ok(leave(2));
    writer.advance_to(at(65));
    assert_eq!(times(&writer)[2..], [at(60)], "freed capacity must not cause a burst of admissions");
    writer.advance_to(at(80));
    // The admission rate limiter may admit up to 100 ms early, to make up for earlier delays.
    let fourth = times(&writer)[3];
    assert!((at_ms(69_900)..=at(70)).contains(&fourth), "{fourth}");
}

// Tests of away visitors.

fn go_away_command(index: u32) -> Command {
    Command::GoAway { indexes: vec![index] }
}

fn return_command(index: u32) -> Command {
    Command::Return { indexes: vec![index] }
}

fn admitted_tickets(writer: &TestWriter) -> Vec<Ticket> {
    writer.admissions().into_iter().map(|(ticket, _)| ticket).collect()
}

#[test]
fn an_away_visitor_is_skipped_and_admitted_first_after_returning() {
    let mut writer = opening_with_one_inside();
    writer.report_presence(go_away_command(1));
    writer.submit_ok(leave(1));
    writer.advance_to(at(2));
    assert_eq!(admitted_tickets(&writer), [visitor_ticket(1), visitor_ticket(3)]);
    writer.submit_ok(Command::join(visitor_ticket(4)));
    writer.report_presence(return_command(1));
    writer.submit_ok(leave(3));
    writer.advance_to(at(3));
    assert_eq!(admitted_tickets(&writer), [visitor_ticket(1), visitor_ticket(3), visitor_ticket(2)]);
}

#[test]
fn a_returning_visitor_is_admitted_promptly_if_the_seat_window_has_room() {
    let mut writer = opening_with_one_inside();
    writer.report_presence(go_away_command(1));
    writer.report_presence(go_away_command(2));
    writer.submit_ok(leave(1));
    writer.advance_to(at(5));
    assert_eq!(admitted_tickets(&writer), [visitor_ticket(1)]);
    writer.report_presence(return_command(1));
    assert_second_admitted_promptly(&mut writer, at(5));
}

#[test]
fn away_and_return_events_are_logged_once_with_a_timer_as_their_actor() {
    let mut writer = opening_with_one_inside();
    for command in [go_away_command(1), go_away_command(1), return_command(1), return_command(1)] {
        writer.report_presence(command);
    }
    let noticed: Vec<(String, &str)> = writer
        .events()
        .into_iter()
        .filter(|(_, event)| matches!(event, Event::VisitorsWentAway(_) | Event::VisitorsReturned(_)))
        .map(|(actor, event)| (actor, event.kind()))
        .collect();
    let expected = [("timer:go-away", "VisitorsWentAway"), ("timer:return", "VisitorsReturned")];
    assert_eq!(noticed, expected.map(|(actor, kind)| (actor.to_owned(), kind)));
}

// Tests of operator commands.

#[test]
fn raising_the_capacity_admits_at_once_and_logs_the_operator() {
    let mut writer = opening_with_one_inside();
    writer.submit_ok(change_policy(serde_json::json!({"capacity": 2})));
    assert_second_admitted_promptly(&mut writer, at(1));
    let (actor, event) =
        writer.events().into_iter().find(|(_, event)| event.kind() == "PolicyChanged").unwrap();
    assert_eq!((actor.as_str(), event.at()), ("operator:desk", at(1)));
}

#[test]
fn lowering_the_capacity_ends_no_visits_and_admits_nobody_until_there_is_room() {
    let mut writer = TestWriter::with_open_queue(Policy { capacity: 3, ..default_policy() }, 5);
    for n in 1..=3 {
        writer.advance_to(at_ms(i64::from(n) * 100));
        writer.submit_ok(enter(n));
    }
    writer.submit_ok(change_policy(serde_json::json!({"capacity": 1})));
    writer.advance_to(at(10));
    for n in 1..=3 {
        assert_eq!(writer.ticket_state(visitor_ticket(n)), TicketState::Inside);
    }
    writer.submit_ok(leave(1));
    writer.submit_ok(leave(2));
    writer.advance_to(at(20));
    assert_eq!(writer.admissions().len(), 3);
    writer.submit_ok(leave(3));
    writer.advance_to(at(21));
    assert_eq!(admitted_tickets(&writer)[3..], [visitor_ticket(4)]);
}

#[test]
fn pausing_stops_only_automatic_admissions_and_is_idempotent() {
    let mut writer = opening_with_one_inside();
    writer.submit_ok(Command::Pause);
    writer.submit_ok(Command::Pause);
    writer.submit_ok(leave(1));
    writer.submit_ok(Command::join(visitor_ticket(4)));
    writer.advance_to(at(30));
    assert_eq!(admitted_tickets(&writer), [visitor_ticket(1)]);
    writer.submit_ok(Command::AdmitByHand { admission: AdmissionId(Uuid::from_u128(9)), count: 1 });
    writer.submit_ok(leave(2));
    writer.submit_ok(Command::Resume);
    writer.submit_ok(Command::Resume);
    writer.advance_to(at(31));
    assert_eq!(admitted_tickets(&writer), [visitor_ticket(1), visitor_ticket(2), visitor_ticket(3)]);
    for kind in ["OpeningPaused", "OpeningResumed"] {
        assert_eq!(writer.event_times(kind).len(), 1, "{kind}");
    }
}

#[test]
fn draining_refuses_joins_serves_the_queue_and_closes_when_it_is_empty() {
    let mut writer = opening_with_one_inside();
    writer.submit_ok(Command::Drain);
    writer.submit_ok(Command::Drain);
    let refused = writer.submit(Command::join(visitor_ticket(4)));
    assert!(matches!(refused, Err(Refusal::WrongState { .. })), "{refused:?}");
    for n in 1..=3 {
        writer.submit_ok(leave(n));
        writer.advance_to(Timestamp(writer.now.0 + 200));
    }
    assert_eq!(admitted_tickets(&writer), [visitor_ticket(1), visitor_ticket(2), visitor_ticket(3)]);
    assert_eq!(
        (writer.event_times("OpeningDrained").len(), writer.event_times("OpeningClosed").len()),
        (1, 1)
    );
    writer.submit_ok(Command::Close);
    assert_eq!(writer.event_times("OpeningClosed").len(), 1);
}
