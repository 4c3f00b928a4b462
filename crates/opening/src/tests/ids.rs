//! Tests of retried commands and reused command ids.

use std::collections::HashSet;

use usher_events::event::*;
use usher_events::ids::{Actor, HoldId, OpeningId, SeatId};
use uuid::Uuid;

use super::fixtures::*;
use super::{Refusal, at, given, opening_id};
use crate::{Command, schedule_id};

#[test]
fn retrying_an_accepted_command_has_no_second_effect() {
    let mut inside = given(ann_and_ben_inside());
    inside.execute(hold(1, ANN, &["A1"]));
    inside.when(hold(1, ANN, &["A1"])).then_repeated();
    let over = inside.and(released_event(at(3), 1, ANN, &["A1"]));
    over.when(hold(1, ANN, &["A1"])).then_repeated();
}

#[test]
fn reusing_a_hold_id_for_different_seats_is_refused() {
    let inside = given(ann_and_ben_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    inside.when(hold(1, ANN, &["A2"])).then_refused(Refusal::IdReused);
}

#[test]
fn another_visitors_command_id_is_refused_as_in_use() {
    let mut inside = given(ann_and_ben_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    inside.execute(extend(1, ANN, 1));
    inside.apply_event(held_event(at(3), 2, BEN, &["A2"]));
    inside.when(hold(1, BEN, &["A3"])).then_refused(Refusal::IdInUse);
    inside.when(extend(2, BEN, 1)).then_refused(Refusal::IdInUse);
}

#[test]
fn an_operators_command_id_is_refused_as_in_use_for_visitors() {
    let mut inside = given(ann_inside());
    inside.execute(admit_manually_command(1, 1));
    let id = admission_id(1).0.as_u128();
    inside.when_with_id(id, hold(1, ANN, &["A1"])).then_refused(Refusal::IdInUse);
}

#[test]
fn a_booking_id_cannot_be_reused_for_another_hold_or_payment() {
    let inside = given(ann_inside())
        .and(held_event(at(2), 1, ANN, &["A1"]))
        .and(held_event(at(2), 2, ANN, &["A2"]))
        .and(BookingConfirmed { visit_ended: false, ..booked_event(at(3), 1, ANN, &["A1"]) }.into());
    inside.when(confirm(1, 2, "p-1")).then_refused(Refusal::IdReused);
    inside.when(confirm(1, 1, "p-2")).then_refused(Refusal::IdReused);
}

#[test]
fn an_idempotency_key_cannot_be_reused_for_another_change() {
    let mut open = given(open_events());
    let raise = change_policy(serde_json::json!({"capacity": 9}));
    open.execute(raise.clone());
    open.when(raise).then_repeated();
    open.when(change_policy(serde_json::json!({"capacity": 3}))).then_refused(Refusal::IdReused);
    open.when_with_id(2, change_policy(serde_json::json!({"capacity": 3}))).then_accepted();
}

#[test]
fn retrying_a_pause_after_a_resume_does_not_pause_again() {
    let mut open = given(open_events());
    open.execute(Command::Pause);
    let resumed = open.and(resumed_event(at(5)));
    resumed.when(Command::Pause).then_repeated();
    resumed.when_with_id(2, Command::Pause).then_accepted();
}

#[test]
fn scheduling_again_is_a_retry_unless_the_content_differs() {
    let lobby = given([scheduled_event()]);
    lobby.when(Command::Schedule(Box::new(schedule()))).then_repeated();
    let mut other = schedule();
    other.title = "Another night".to_owned();
    lobby.when(Command::Schedule(Box::new(other))).then_refused(Refusal::IdReused);
}

#[test]
fn a_schedule_retry_ignores_server_supplied_fields() {
    let mut again = schedule();
    again.draw_key_id = "key-2".to_owned();
    again.seed_commitment = Default::default();
    given([scheduled_event()]).when(Command::Schedule(Box::new(again))).then_repeated();
}

#[test]
fn a_command_digest_depends_on_the_opening_the_command_and_its_fields() {
    let other = OpeningId::new("second-night").unwrap();
    let mut digests = HashSet::new();
    for command in [
        Command::join(ANN),
        Command::join(BEN),
        Command::Leave { ticket: ANN },
        Command::Enter { ticket: ANN },
        Command::LeaveWindow { ticket: ANN },
        hold(1, ANN, &["A1"]),
        hold(1, ANN, &["A1", "A2"]),
        hold(2, ANN, &["A1"]),
        hold(1, BEN, &["A1"]),
        Command::Pause,
        Command::Resume,
        change_policy(serde_json::json!({"capacity": 1})),
        change_policy(serde_json::json!({"capacity": 2})),
    ] {
        assert!(digests.insert(command.digest(&opening_id())), "{command:?}");
        assert!(digests.insert(command.digest(&other)), "{command:?}");
    }
    let seats: Vec<SeatId> = seats(&["A1"]);
    assert_eq!(hold(1, ANN, &["A1"]).digest(&other), {
        let showing = showing_id(EVENING_SHOWING);
        Command::Hold {
            hold: hold_id(1),
            ticket: ANN,
            showing,
            seats,
            wheelchair: false,
            ticket_types: Default::default(),
        }
        .digest(&other)
    });
}

#[test]
fn creating_commands_use_the_resource_id_and_updates_need_an_idempotency_key() {
    let id = |command: &Command| command.own_id(&command.digest(&opening_id())).map(|id| id.0);
    assert_eq!(id(&hold(1, ANN, &["A1"])), Some(hold_id(1).0));
    assert_eq!(id(&extend(1, ANN, 2)), Some(extension_id(2).0));
    assert_eq!(id(&confirm(3, 1, "p-1")), Some(booking_id(3).0));
    assert_eq!(id(&admit_manually_command(4, 1)), Some(admission_id(4).0));
    for command in [
        Command::Pause,
        Command::Resume,
        Command::Drain,
        Command::Close,
        Command::SetMessage { message: None },
        change_policy(serde_json::json!({})),
    ] {
        assert_eq!(id(&command), None, "{command:?}");
    }
    let join: Vec<Option<Uuid>> = [ANN, ANN, BEN].iter().map(|ticket| id(&Command::join(*ticket))).collect();
    assert!(join[0].is_some() && join[0] == join[1] && join[0] != join[2]);
    assert_ne!(schedule_id(&opening_id()), schedule_id(&OpeningId::new("second-night").unwrap()));
}

#[test]
fn a_timer_id_depends_on_the_opening_the_command_and_the_due_time() {
    let id = |command: &Command, due| command.timer_id(&opening_id(), due);
    let expire = Command::ExpireHolds;
    assert_eq!(id(&expire, at(1)), id(&expire, at(1)));
    assert_ne!(id(&expire, at(1)), id(&expire, at(2)));
    assert_ne!(id(&expire, at(1)), id(&Command::EndVisits, at(1)));
    let other = OpeningId::new("second-night").unwrap();
    assert_ne!(id(&expire, at(1)), expire.timer_id(&other, at(1)));
}

#[test]
fn an_unknown_visitor_is_not_treated_as_the_owner_of_a_command_id() {
    let mut open = given(open_events());
    open.execute(Command::Pause);
    let stranger = Actor::Visitor(visitor_ticket(99));
    let command = change_policy(serde_json::json!({"capacity": 3}));
    open.when_by(stranger, command).then_refused(Refusal::IdInUse);
}

#[test]
fn using_a_timers_id_for_a_hold_does_not_block_the_timer() {
    let mut inside = given(ann_and_ben_inside()).and(held_event(at(2), 1, ANN, &["A1"])).at(at(3));
    for (timer, due) in
        [(Command::ExpireHolds, at(302)), (Command::EndVisits, at(601)), (Command::CloseOnTime, at(36_000))]
    {
        let hold = HoldId(timer.timer_id(&opening_id(), due).0);
        inside.execute(Command::Hold {
            hold,
            ticket: BEN,
            showing: showing_id(EVENING_SHOWING),
            seats: seats(&["B1"]),
            wheelchair: false,
            ticket_types: Default::default(),
        });
        inside.execute(Command::Release { hold, ticket: BEN });
    }
    for (timer, due) in
        [(Command::ExpireHolds, at(302)), (Command::EndVisits, at(601)), (Command::CloseOnTime, at(36_000))]
    {
        inside.now = due;
        let id = timer.timer_id(&opening_id(), due).0.as_u128();
        inside.when_with_id(id, timer.clone()).then_accepted();
        inside.execute(timer);
    }
}

#[test]
fn taking_another_visitors_predictable_command_id_does_not_block_them() {
    let mut queue = given(ann_and_ben_inside())
        .and(held_event(at(2), 1, ANN, &["A1"]))
        .and(booked_event(at(3), 1, ANN, &["A1"]).into())
        .and(admitted_event(at(4), &[(CAT, 3)]));
    for command in [
        Command::Enter { ticket: CAT },
        Command::LeaveWindow { ticket: CAT },
        Command::Leave { ticket: DAN },
        Command::join(visitor_ticket(5)),
        cancel(1),
    ] {
        let taken = command.own_id(&command.digest(&opening_id())).unwrap();
        let hold = HoldId(taken.0);
        let seats = seats(&["B1"]);
        queue.execute(Command::Hold {
            hold,
            ticket: BEN,
            showing: showing_id(EVENING_SHOWING),
            seats,
            wheelchair: false,
            ticket_types: Default::default(),
        });
        queue.execute(Command::Release { hold, ticket: BEN });
        queue.execute(command);
    }
    queue.when(cancel(1)).then_repeated();
}
