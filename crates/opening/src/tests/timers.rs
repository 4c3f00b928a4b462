//! Tests of timers, their order, and the grace period after a writer takeover.

use usher_events::event::*;
use usher_events::policy::Policy;
use usher_events::states::OpeningState;

use super::fixtures::*;
use super::{DueTimer, Refusal, at, given, just_before};
use crate::{Command, Schedule};

fn event_kinds(events: &[Event]) -> Vec<&'static str> {
    events.iter().map(Event::kind).collect()
}

#[test]
fn an_opening_that_does_not_exist_has_no_timers() {
    assert_eq!(given([]).opening.next_due(at(0)), None);
    assert!(given([]).opening.due(at(0)).is_none());
}

#[test]
fn at_opening_time_timers_close_the_lobby_draw_and_admit() {
    let mut lobby =
        given([scheduled_event(), joined_lobby_event(ANN), joined_lobby_event(BEN), joined_lobby_event(CAT)])
            .at(at(0));
    let happened = lobby.run_due_timers();
    assert_eq!(event_kinds(&happened), ["LobbyClosed", "DrawHeld", "OpeningOpened", "VisitorsAdmitted"]);
}

#[test]
fn the_open_timer_is_refused_unless_the_draw_has_just_been_held() {
    given(open_events()).when(Command::Open).then_refused(Refusal::NotDue);
    given([scheduled_event()]).at(at(1)).when(Command::Open).then_refused(Refusal::NotDue);
}

#[test]
fn after_an_outage_overdue_holds_and_visits_end_before_anyone_is_admitted() {
    let mut late = given(four_queued())
        .and(admitted_event(at(1), &[(ANN, 1), (BEN, 2)]))
        .and(entered_event(ANN, at(1)))
        .and(held_event(at(2), 1, ANN, &["A1"]))
        .at(at(700));
    let happened = late.run_due_timers();
    assert_eq!(
        event_kinds(&happened),
        ["HoldsExpired", "AdmissionsExpired", "VisitsEnded", "VisitorsAdmitted"]
    );
}

#[test]
fn nobody_is_admitted_after_an_outage_past_closing_time() {
    let mut late = given(four_queued()).at(at(40_000));
    assert_eq!(event_kinds(&late.run_due_timers()), ["OpeningClosed"]);
    let mut slept_through = given([scheduled_event(), joined_lobby_event(ANN)]).at(at(40_000));
    let happened = slept_through.run_due_timers();
    assert_eq!(event_kinds(&happened), ["LobbyClosed", "DrawHeld", "OpeningOpened", "OpeningClosed"]);
}

#[test]
fn an_opening_drains_on_time_also_while_it_is_paused() {
    let requested = Schedule { drains_at: Some(at(100)), ..schedule() };
    let mut queue = given(open_events_with_schedule(requested.clone()))
        .and(joined_event(ANN, 1))
        .and(paused_event(at(5)));
    queue.now = just_before(at(100));
    queue.when(Command::DrainOnTime).then_refused(Refusal::NotDue);
    assert_eq!(queue.opening.next_due(queue.now), Some(at(100)));
    queue.now = at(100);
    assert_eq!(event_kinds(&queue.run_due_timers()), ["OpeningDrained", "VisitorsAdmitted"]);
    queue.when_with_id(2, Command::DrainOnTime).then_refused(Refusal::NotDue);
}

#[test]
fn an_opening_closes_on_time() {
    let mut open = given(open_events());
    assert_eq!(open.opening.next_due(open.now), Some(at(36_000)));
    open.now = just_before(at(36_000));
    open.when(Command::CloseOnTime).then_refused(Refusal::NotDue);
    open.now = at(36_000);
    assert_eq!(event_kinds(&open.run_due_timers()), ["OpeningClosed"]);
    open.when_with_id(2, Command::CloseOnTime).then_refused(Refusal::NotDue);
}

#[test]
fn a_drained_opening_closes_when_nobody_is_left() {
    let mut empty = given(open_events()).and(drained_event(at(5)));
    assert_eq!(event_kinds(&empty.run_due_timers()), ["OpeningClosed"]);
    for anybody in [
        vec![joined_event(ANN, 1), paused_event(at(1))],
        vec![joined_event(ANN, 1), went_away_event(at(1), &[ANN])],
        vec![joined_event(ANN, 1), admitted_event(at(1), &[(ANN, 1)])],
        vec![joined_event(ANN, 1), admitted_event(at(1), &[(ANN, 1)]), entered_event(ANN, at(1))],
    ] {
        let mut events = open_events();
        events.extend(anybody);
        let mut queue = given(events).and(drained_event(at(5)));
        assert!(!event_kinds(&queue.run_due_timers()).contains(&"OpeningClosed"));
        let mut gone = queue.and(left_event(at(6), ANN));
        assert_eq!(event_kinds(&gone.run_due_timers()), ["OpeningClosed"]);
    }
}

#[test]
fn live_holds_still_expire_after_the_opening_closes() {
    let mut over = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"])).and(closed_event(at(3)));
    assert_eq!(over.opening.next_due(over.now), Some(at(302)));
    over.now = at(601);
    assert_eq!(event_kinds(&over.run_due_timers()), ["HoldsExpired", "VisitsEnded"]);
    assert_eq!(over.opening.next_due(over.now), None, "no timer may remain");
}

#[test]
fn a_paused_opening_without_deadlines_has_only_its_close_timer() {
    let queue = given(four_queued()).and(paused_event(at(1)));
    assert_eq!(queue.opening.next_due(queue.now), Some(at(36_000)));
}

#[test]
fn due_at_returns_the_deadline_of_each_timer_command() {
    let inside = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    assert_eq!(inside.opening.due_at(&Command::ExpireHolds, inside.now), Some(at(302)));
    assert_eq!(inside.opening.due_at(&Command::EndVisits, inside.now), Some(at(601)));
    assert_eq!(inside.opening.due_at(&Command::CloseOnTime, inside.now), Some(at(36_000)));
    assert_eq!(inside.opening.due_at(&Command::Pause, inside.now), None);
    let admitted = given(four_queued()).and(admitted_event(at(1), &[(ANN, 1)]));
    assert_eq!(admitted.opening.due_at(&Command::ExpireAdmissions, admitted.now), Some(at(121)));
}

#[test]
fn the_refusal_count_event_carries_the_commands_counts_unchanged() {
    let by_reason = [("seats-taken".to_owned(), 3)].into();
    let by_seat =
        vec![SeatRefusals { showing: showing_id(EVENING_SHOWING), seat: seats(&["A1"]).remove(0), count: 3 }];
    let command = Command::CountRefusals { since: at(1), by_reason, by_seat };
    let Command::CountRefusals { since, by_reason, by_seat } = command.clone() else {
        panic!("expected `Command::CountRefusals`");
    };
    given(open_events()).at(at(61)).when(command).then(RefusalsCounted {
        at: at(61),
        since,
        by_reason,
        by_seat,
    });
}

// --- writer takeover ---

#[test]
fn a_takeover_postpones_deadlines_to_at_least_30_seconds_later() {
    let mut queue = given(four_queued_with(Policy { capacity: 3, ..policy() }))
        .and(admitted_event(at(1), &[(ANN, 1), (BEN, 2)]))
        .and(entered_event(BEN, at(1)))
        .and(held_event(at(301), 1, BEN, &["A1"]))
        .and(paused_event(at(302)));
    queue = queue.at(at(1_000)).after_takeover();
    assert_eq!(queue.run_due_timers(), []);
    assert_eq!(queue.opening.next_due(queue.now), Some(at(1_030)));
    queue.when(Command::Enter { ticket: ANN }).then_accepted();
    queue.now = at(1_030);
    let happened = queue.run_due_timers();
    assert_eq!(event_kinds(&happened), ["HoldsExpired", "AdmissionsExpired", "VisitsEnded"]);
}

#[test]
fn a_takeover_shortens_no_deadline() {
    let queue = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"])).at(at(3)).after_takeover();
    assert_eq!(queue.opening.due_at(&Command::ExpireHolds, queue.now), Some(at(302)));
    assert_eq!(queue.opening.due_at(&Command::EndVisits, queue.now), Some(at(601)));
}

#[test]
fn late_payment_grace_starts_at_the_deadline_postponed_by_a_takeover() {
    let inside = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"])).at(at(1_000)).after_takeover();
    let expired = inside.and(hold_expired_event(at(1_030), 1, ANN, &["A1"])).at(at(1_030 + 600));
    let booking = BookingConfirmed { late: true, ..booked_event(at(1_630), 1, ANN, &["A1"]) };
    expired.when(confirm(1, 1, "p-1")).then(booking);
}

#[test]
fn closing_the_lobby_needs_a_hash_job_but_opening_does_not() {
    let lobby = given([scheduled_event(), joined_lobby_event(ANN)]).at(at(0));
    assert!(matches!(lobby.opening.due(at(0)), Some(DueTimer::Hash(_))));
    let drawn = lobby.and(lobby_closed_event(&[ANN])).and(draw_event(&[ANN]));
    assert!(matches!(drawn.opening.due(at(0)), Some(DueTimer::Decide(Command::Open))));
    assert_eq!(drawn.opening.state(), OpeningState::Drawing);
}
