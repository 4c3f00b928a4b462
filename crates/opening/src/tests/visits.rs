//! Tests of entering and leaving the seat window.

use usher_events::event::*;
use usher_events::ids::Ticket;
use usher_events::policy::Policy;
use usher_events::states::OpeningState;

use super::fixtures::*;
use super::{CommandResult, Refusal, at, given, just_before};
use crate::Command;

fn enter_command(ticket: Ticket) -> Command {
    Command::Enter { ticket }
}

fn leave_window_command(ticket: Ticket) -> Command {
    Command::LeaveWindow { ticket }
}

fn anns_ended_visit(state: TicketState, holds: Vec<ReleasedHold>) -> EndedVisit {
    EndedVisit { ticket: ANN, state, released: holds }
}

#[test]
fn entering_starts_a_visit_of_the_policys_length() {
    let admitted = given(four_queued()).and(admitted_event(at(1), &[(ANN, 1)])).at(at(2));
    admitted.when(enter_command(ANN)).then(VisitorEntered { at: at(2), ticket: ANN, leave_by: at(602) });
}

#[test]
fn entering_again_while_inside_returns_the_current_visit() {
    let inside = given(ann_inside());
    inside.when(enter_command(ANN)).then_already_applied();
    let entry = CommandResult::Entry {
        ticket: ANN,
        state: TicketState::Inside,
        leave_by: Some(at(601)),
        max_seats: 4,
    };
    assert_eq!(inside.command_result(&enter_command(ANN)), entry);
}

#[test]
fn entering_too_early_is_refused_with_the_queue_position() {
    let queue =
        given(four_queued()).and(went_away_event(at(1), &[BEN])).and(admitted_event(at(2), &[(ANN, 1)]));
    queue.when(enter_command(DAN)).then_refused(Refusal::NotYourTurn {
        state: TicketState::Waiting,
        number: Some(4),
        position: Some(2),
        serving_number: 1,
    });
    queue.when(enter_command(BEN)).then_refused(Refusal::NotYourTurn {
        state: TicketState::Away,
        number: Some(2),
        position: Some(1),
        serving_number: 1,
    });
}

#[test]
fn entering_before_the_draw_is_refused_without_a_queue_position() {
    let no_turn = |state, number| {
        let (position, serving_number) = (None, 0);
        Refusal::NotYourTurn { state, number, position, serving_number }
    };
    let lobby = given([scheduled_event(), joined_lobby_event(ANN)]);
    lobby.when(enter_command(ANN)).then_refused(no_turn(TicketState::Lobby, None));
    let drawing = lobby.and(lobby_closed_event(&[ANN])).and(joined_event(BEN, 2));
    drawing.when(enter_command(BEN)).then_refused(no_turn(TicketState::Waiting, Some(2)));
}

#[test]
fn an_admitted_visitor_can_enter_during_a_pause() {
    let paused = given(four_queued()).and(admitted_event(at(1), &[(ANN, 1)])).and(paused_event(at(2)));
    paused.when(enter_command(ANN)).then_accepted();
}

#[test]
fn closing_stops_entries_but_not_visits_in_progress() {
    let refusal = Refusal::WrongState { state: OpeningState::Closed };
    let over = given(four_queued()).and(admitted_event(at(1), &[(ANN, 1)])).and(closed_event(at(2)));
    over.when(enter_command(ANN)).then_refused(refusal);
    given(ann_inside()).and(closed_event(at(2))).when(enter_command(ANN)).then_already_applied();
}

#[test]
fn a_visitor_cannot_enter_or_hold_after_the_visit_ended() {
    for state in [TicketState::Done, TicketState::Left, TicketState::Spent] {
        let over = given(ann_inside()).and(visit_ended_event(at(5), ANN, state));
        over.when(enter_command(ANN)).then_refused(Refusal::Gone { state });
        over.when(hold(1, ANN, &["A1"])).then_refused(Refusal::Gone { state });
        over.when(leave_window_command(ANN)).then_repeated();
    }
}

#[test]
fn leaving_the_seat_window_releases_the_holds_in_the_same_event() {
    let inside = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1", "A2"])).and(held_event(
        at(3),
        2,
        ANN,
        &["B1"],
    ));
    let holds = vec![released_hold(1, &["A1", "A2"]), released_hold(2, &["B1"])];
    let event = VisitsEnded { at: at(3), visits: vec![anns_ended_visit(TicketState::Left, holds)] };
    inside.when(leave_window_command(ANN)).then(event.clone());
    let empty =
        inside.and(event.into()).and(admitted_event(at(4), &[(BEN, 2)])).and(entered_event(BEN, at(4)));
    empty.when(hold(3, BEN, &["A1", "A2", "B1"])).then_accepted();
}

#[test]
fn leaving_after_a_booking_marks_the_ticket_done() {
    let booking = BookingConfirmed { visit_ended: false, ..booked_event(at(3), 1, ANN, &["A1"]) };
    let inside = given(ann_inside())
        .and(held_event(at(2), 1, ANN, &["A1"]))
        .and(held_event(at(2), 2, ANN, &["A2"]))
        .and(booking.into());
    let visits = vec![anns_ended_visit(TicketState::Done, vec![released_hold(2, &["A2"])])];
    inside.when(leave_window_command(ANN)).then(VisitsEnded { at: at(3), visits });
}

#[test]
fn a_booking_that_was_cancelled_does_not_make_the_ticket_done() {
    let booking = BookingConfirmed { visit_ended: false, ..booked_event(at(3), 1, ANN, &["A1"]) };
    let cancelled = cancelled_event(at(4), 1, ANN, &["A1"]);
    let inside = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"])).and(booking.into());
    let visits = vec![anns_ended_visit(TicketState::Left, vec![])];
    inside.and(cancelled.into()).when(leave_window_command(ANN)).then(VisitsEnded { at: at(4), visits });
}

#[test]
fn leaving_the_seat_window_is_refused_unless_inside() {
    let queue = given(four_queued());
    queue.when(leave_window_command(ANN)).then_refused(Refusal::NotInside { state: TicketState::Waiting });
}

#[test]
fn leaving_the_queue_while_inside_releases_the_holds_and_frees_capacity() {
    let inside = given(ann_and_ben_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    let released = vec![released_hold(1, &["A1"])];
    let event = VisitorLeft { at: at(2), ticket: ANN, state: TicketState::Left, released };
    inside.when(Command::Leave { ticket: ANN }).then(event.clone());
    let after = inside.and(event.into());
    after.when(hold(2, BEN, &["A1"])).then_accepted();
    after.when(Command::AdmitNext).then(admitted_event(at(2), &[(CAT, 3)]));
}

#[test]
fn a_visit_without_a_booking_ends_on_time_and_the_ticket_is_spent() {
    let mut inside = given(ann_inside()).at(just_before(at(601)));
    inside.when(Command::EndVisits).then_refused(Refusal::NotDue);
    inside.now = at(601);
    let visits = vec![anns_ended_visit(TicketState::Spent, vec![])];
    inside.when(Command::EndVisits).then(VisitsEnded { at: at(601), visits });
}

#[test]
fn a_visit_with_a_booking_ends_on_time_and_the_ticket_is_done() {
    let booking = BookingConfirmed { visit_ended: false, ..booked_event(at(3), 1, ANN, &["A1"]) };
    let inside = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"])).and(booking.into()).at(at(601));
    let visits = vec![anns_ended_visit(TicketState::Done, vec![])];
    inside.when(Command::EndVisits).then(VisitsEnded { at: at(601), visits });
}

#[test]
fn a_late_hold_prolongs_the_visit_until_it_expires() {
    let mut inside = given(ann_inside()).and(held_event(at(600), 1, ANN, &["A1"])).at(at(899));
    assert_eq!(inside.run_due_timers().iter().filter(|event| event.kind() == "VisitsEnded").count(), 0);
    inside.now = at(900);
    let events = inside.run_due_timers();
    let visits = vec![anns_ended_visit(TicketState::Spent, vec![])];
    let ended = VisitsEnded { at: at(900), visits }.into();
    let order: Vec<&Event> =
        events.iter().filter(|event| ["HoldsExpired", "VisitsEnded"].contains(&event.kind())).collect();
    assert_eq!(
        order,
        [&hold_expired_event(at(900), 1, ANN, &["A1"]), &ended],
        "the hold must expire before the visit ends"
    );
}

#[test]
fn a_visit_prolonged_by_a_hold_cannot_start_new_holds() {
    let late = || given(ann_inside()).and(held_event(at(600), 1, ANN, &["A1"]));
    late().at(just_before(at(601))).when(hold(2, ANN, &["A2"])).then_accepted();
    let refusal = Refusal::TooLateToHold { until: at(601) };
    let over = late().at(at(601));
    over.when(hold(2, ANN, &["A2"])).then_refused(refusal.clone());
    over.when(swap(1, ANN, &["A2"])).then_accepted();
    over.when(extend(1, ANN, 1)).then_accepted();
    over.when(confirm(1, 1, "p-1")).then_accepted();
    let extended = HoldExtended {
        at: at(800),
        hold: hold_id(1),
        ticket: ANN,
        extension: extension_id(1),
        expires_at: at(1_200),
        leave_by: at(1_200),
    };
    over.and(extended.into()).when(hold(2, ANN, &["A2"])).then_refused(refusal);
}

#[test]
fn a_takeover_postpones_the_deadline_for_new_holds() {
    let mut back = given(ann_inside()).and(held_event(at(600), 1, ANN, &["A1"])).at(at(650)).after_takeover();
    back.now = just_before(at(680));
    back.when(hold(2, ANN, &["A2"])).then_accepted();
    back.now = at(680);
    back.when(hold(2, ANN, &["A2"])).then_refused(Refusal::TooLateToHold { until: at(680) });
}

#[test]
fn a_visit_is_limited_to_200_seat_selections_but_can_still_book() {
    let mut restless = given(ann_inside());
    for id in 1..=99 {
        restless.apply_event(held_event(at(2), id, ANN, &["A1"]));
        restless.apply_event(released_event(at(2), id, ANN, &["A1"]));
    }
    restless.apply_event(held_event(at(2), 100, ANN, &["A1"]));
    for key in 0..100 {
        let (freed, now) = if key % 2 == 0 { ("A1", "A2") } else { ("A2", "A1") };
        restless.when_with_id(key, swap(100, ANN, &[now])).then_accepted();
        restless.apply_event(swapped_event(at(2), 100, ANN, &[freed], &[now]));
    }
    let refusal = Refusal::TooManyChoices { max_choices: 200 };
    restless.when(hold(101, ANN, &["A3"])).then_refused(refusal.clone());
    restless.when(swap(100, ANN, &["A3"])).then_refused(refusal);
    restless.when(confirm(1, 100, "p-1")).then_accepted();
}

#[test]
fn a_policy_change_does_not_move_visit_deadlines() {
    let policy = Policy { stay_for_s: 20, ..policy() };
    let mut inside =
        given(ann_inside()).and(PolicyChanged { at: at(2), policy, changed: Vec::new() }.into()).at(at(600));
    inside.run_due_timers();
    assert_eq!(inside.state_and_number(ANN).0, TicketState::Inside);
}

#[test]
fn ending_more_than_4096_visits_takes_several_events() {
    let mut crowd = given(open_events_with_policy(Policy { capacity: 5_000, ..policy() }));
    for number in 1..=5_000 {
        crowd.apply_event(joined_event(visitor_ticket(number), number));
        crowd.apply_event(admitted_event(at(0), &[(visitor_ticket(number), number)]));
        crowd.apply_event(entered_event(visitor_ticket(number), at(0)));
    }
    crowd.now = at(600);
    let sizes: Vec<usize> = crowd.run_due_timers().iter().map(ended_visit_count).collect();
    assert_eq!(sizes, [4_096, 904]);
}

fn ended_visit_count(event: &Event) -> usize {
    match event {
        Event::VisitsEnded(event) => event.visits.len(),
        other => panic!("expected `VisitsEnded`, got {other:?}"),
    }
}
