//! Entering and leaving the seat window.

use usher_events::event::*;
use usher_events::ids::Ticket;
use usher_events::policy::Policy;
use usher_events::states::OpeningState;

use super::fixtures::*;
use super::{CommandResult, Refusal, at, given, just_before};
use crate::Command;

fn enter(ticket: Ticket) -> Command {
    Command::Enter { ticket }
}

fn leave_window(ticket: Ticket) -> Command {
    Command::LeaveWindow { ticket }
}

fn ended(state: TicketState, holds: Vec<ReleasedHold>) -> EndedVisit {
    EndedVisit { ticket: ANN, state, released: holds }
}

#[test]
fn entering_starts_a_visit_of_the_policys_length() {
    let admitted = given(four_queued()).and(admitted(at(1), &[(ANN, 1)])).at(at(2));
    admitted.when(enter(ANN)).then(VisitorEntered { at: at(2), ticket: ANN, leave_by: at(602) });
}

#[test]
fn entering_again_while_inside_returns_the_current_visit() {
    let inside = given(ann_inside());
    inside.when(enter(ANN)).then_already_applied();
    let entry = CommandResult::Entry {
        ticket: ANN,
        state: TicketState::Inside,
        leave_by: Some(at(601)),
        max_seats: 4,
    };
    assert_eq!(inside.resource(&enter(ANN)), entry);
}

#[test]
fn entering_too_early_is_refused_with_the_queue_position() {
    let queue = given(four_queued()).and(went_away(at(1), &[BEN])).and(admitted(at(2), &[(ANN, 1)]));
    queue.when(enter(DAN)).then_refused(Refusal::NotYourTurn {
        state: TicketState::Waiting,
        number: Some(4),
        position: Some(2),
        serving_number: 1,
    });
    queue.when(enter(BEN)).then_refused(Refusal::NotYourTurn {
        state: TicketState::Away,
        number: Some(2),
        position: Some(1),
        serving_number: 1,
    });
}

#[test]
fn in_the_lobby_and_before_the_draw_there_is_no_position() {
    let no_turn = |state, number| {
        let (position, serving_number) = (None, 0);
        Refusal::NotYourTurn { state, number, position, serving_number }
    };
    let lobby = given([scheduled(), in_lobby(ANN)]);
    lobby.when(enter(ANN)).then_refused(no_turn(TicketState::Lobby, None));
    let drawing = lobby.and(lobby_closed(&[ANN])).and(joined(BEN, 2));
    drawing.when(enter(BEN)).then_refused(no_turn(TicketState::Waiting, Some(2)));
}

#[test]
fn an_admitted_visitor_can_enter_during_a_pause() {
    let paused = given(four_queued()).and(admitted(at(1), &[(ANN, 1)])).and(paused(at(2)));
    paused.when(enter(ANN)).event();
}

#[test]
fn closing_stops_entries_but_not_visits_in_progress() {
    let refusal = Refusal::WrongState { state: OpeningState::Closed };
    let over = given(four_queued()).and(admitted(at(1), &[(ANN, 1)])).and(closed(at(2)));
    over.when(enter(ANN)).then_refused(refusal);
    given(ann_inside()).and(closed(at(2))).when(enter(ANN)).then_already_applied();
}

#[test]
fn a_visitor_cannot_enter_or_hold_after_the_visit_ended() {
    for state in [TicketState::Done, TicketState::Left, TicketState::Spent] {
        let over = given(ann_inside()).and(visit_ended(at(5), ANN, state));
        over.when(enter(ANN)).then_refused(Refusal::Gone { state });
        over.when(hold(1, ANN, &["A1"])).then_refused(Refusal::Gone { state });
        over.when(leave_window(ANN)).then_repeated();
    }
}

#[test]
fn leaving_the_seat_window_releases_the_holds_in_the_same_event() {
    let inside =
        given(ann_inside()).and(held(at(2), 1, ANN, &["A1", "A2"])).and(held(at(3), 2, ANN, &["B1"]));
    let holds = vec![released_hold(1, &["A1", "A2"]), released_hold(2, &["B1"])];
    let event = VisitsEnded { at: at(3), visits: vec![ended(TicketState::Left, holds)] };
    inside.when(leave_window(ANN)).then(event.clone());
    let empty = inside.and(event.into()).and(admitted(at(4), &[(BEN, 2)])).and(entered(BEN, at(4)));
    empty.when(hold(3, BEN, &["A1", "A2", "B1"])).event();
}

#[test]
fn leaving_after_a_booking_marks_the_ticket_done() {
    let booking = BookingConfirmed { visit_ended: false, ..booked(at(3), 1, ANN, &["A1"]) };
    let inside = given(ann_inside())
        .and(held(at(2), 1, ANN, &["A1"]))
        .and(held(at(2), 2, ANN, &["A2"]))
        .and(booking.into());
    let visits = vec![ended(TicketState::Done, vec![released_hold(2, &["A2"])])];
    inside.when(leave_window(ANN)).then(VisitsEnded { at: at(3), visits });
}

#[test]
fn a_booking_that_was_cancelled_does_not_make_the_ticket_done() {
    let booking = BookingConfirmed { visit_ended: false, ..booked(at(3), 1, ANN, &["A1"]) };
    let cancelled = cancelled(at(4), 1, ANN, &["A1"]);
    let inside = given(ann_inside()).and(held(at(2), 1, ANN, &["A1"])).and(booking.into());
    let visits = vec![ended(TicketState::Left, vec![])];
    inside.and(cancelled.into()).when(leave_window(ANN)).then(VisitsEnded { at: at(4), visits });
}

#[test]
fn leaving_the_seat_window_is_refused_unless_inside() {
    let queue = given(four_queued());
    queue.when(leave_window(ANN)).then_refused(Refusal::NotInside { state: TicketState::Waiting });
}

#[test]
fn leaving_for_good_from_inside_releases_the_holds_and_frees_the_slot() {
    let inside = given(ann_and_ben_inside()).and(held(at(2), 1, ANN, &["A1"]));
    let released = vec![released_hold(1, &["A1"])];
    let event = VisitorLeft { at: at(2), ticket: ANN, state: TicketState::Left, released };
    inside.when(Command::Leave { ticket: ANN }).then(event.clone());
    let after = inside.and(event.into());
    after.when(hold(2, BEN, &["A1"])).event();
    after.when(Command::AdmitNext).then(admitted(at(2), &[(CAT, 3)]));
}

#[test]
fn a_visit_without_a_booking_ends_on_time_and_the_ticket_is_spent() {
    let mut inside = given(ann_inside()).at(just_before(at(601)));
    inside.when(Command::EndVisits).then_refused(Refusal::NotDue);
    inside.now = at(601);
    let visits = vec![ended(TicketState::Spent, vec![])];
    inside.when(Command::EndVisits).then(VisitsEnded { at: at(601), visits });
}

#[test]
fn a_visit_with_a_booking_ends_on_time_and_the_ticket_is_done() {
    let booking = BookingConfirmed { visit_ended: false, ..booked(at(3), 1, ANN, &["A1"]) };
    let inside = given(ann_inside()).and(held(at(2), 1, ANN, &["A1"])).and(booking.into()).at(at(601));
    let visits = vec![ended(TicketState::Done, vec![])];
    inside.when(Command::EndVisits).then(VisitsEnded { at: at(601), visits });
}

#[test]
fn a_late_hold_prolongs_the_visit_until_it_expires() {
    let mut inside = given(ann_inside()).and(held(at(600), 1, ANN, &["A1"])).at(at(899));
    assert_eq!(inside.run_due_timers().iter().filter(|event| event.kind() == "VisitsEnded").count(), 0);
    inside.now = at(900);
    let events = inside.run_due_timers();
    let visits = vec![ended(TicketState::Spent, vec![])];
    let ended = VisitsEnded { at: at(900), visits }.into();
    let order: Vec<&Event> =
        events.iter().filter(|event| ["HoldsExpired", "VisitsEnded"].contains(&event.kind())).collect();
    assert_eq!(order, [&expired(at(900), 1, ANN, &["A1"]), &ended], "the hold expires before the visit");
}

#[test]
fn a_visit_prolonged_by_a_hold_cannot_start_new_holds() {
    let late = || given(ann_inside()).and(held(at(600), 1, ANN, &["A1"]));
    late().at(just_before(at(601))).when(hold(2, ANN, &["A2"])).event();
    let refusal = Refusal::TooLateToHold { until: at(601) };
    let over = late().at(at(601));
    over.when(hold(2, ANN, &["A2"])).then_refused(refusal.clone());
    over.when(swap(1, ANN, &["A2"])).event();
    over.when(extend(1, ANN, 1)).event();
    over.when(confirm(1, 1, "p-1")).event();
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
    let mut back = given(ann_inside()).and(held(at(600), 1, ANN, &["A1"])).at(at(650)).after_takeover();
    back.now = just_before(at(680));
    back.when(hold(2, ANN, &["A2"])).event();
    back.now = at(680);
    back.when(hold(2, ANN, &["A2"])).then_refused(Refusal::TooLateToHold { until: at(680) });
}

#[test]
fn a_visit_is_limited_to_200_seat_selections_but_can_still_book() {
    let mut restless = given(ann_inside());
    for id in 1..=99 {
        restless.apply_event(held(at(2), id, ANN, &["A1"]));
        restless.apply_event(released(at(2), id, ANN, &["A1"]));
    }
    restless.apply_event(held(at(2), 100, ANN, &["A1"]));
    for key in 0..100 {
        let (freed, now) = if key % 2 == 0 { ("A1", "A2") } else { ("A2", "A1") };
        restless.when_with_id(key, swap(100, ANN, &[now])).event();
        restless.apply_event(swapped(at(2), 100, ANN, &[freed], &[now]));
    }
    let refusal = Refusal::TooManyChoices { max_choices: 200 };
    restless.when(hold(101, ANN, &["A3"])).then_refused(refusal.clone());
    restless.when(swap(100, ANN, &["A3"])).then_refused(refusal);
    restless.when(confirm(1, 100, "p-1")).event();
}

#[test]
fn a_policy_change_does_not_move_visit_deadlines() {
    let policy = Policy { stay_for_s: 20, ..policy() };
    let mut inside =
        given(ann_inside()).and(PolicyChanged { at: at(2), policy, changed: Vec::new() }.into()).at(at(600));
    inside.run_due_timers();
    assert_eq!(inside.ticket(ANN).0, TicketState::Inside);
}

#[test]
fn more_visits_than_fit_into_one_event_end_in_several() {
    let mut crowd = given(open_with(Policy { capacity: 5_000, ..policy() }));
    for number in 1..=5_000 {
        crowd.apply_event(joined(visitor(number), number));
        crowd.apply_event(admitted(at(0), &[(visitor(number), number)]));
        crowd.apply_event(entered(visitor(number), at(0)));
    }
    crowd.now = at(600);
    let sizes: Vec<usize> = crowd.run_due_timers().iter().map(ended_visits).collect();
    assert_eq!(sizes, [4_096, 904]);
}

fn ended_visits(event: &Event) -> usize {
    match event {
        Event::VisitsEnded(event) => event.visits.len(),
        other => panic!("no visit ended: {other:?}"),
    }
}
