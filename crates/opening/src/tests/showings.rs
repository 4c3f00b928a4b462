//! Tests of changing and cancelling showings, and of blocking seats.

use usher_events::event::{Event, RefundReason, SeatsBlocked, SeatsUnblocked, ShowingChanged};
use usher_events::plan::Showing;

use super::fixtures::*;
use super::{Command, Refusal, Scenario, at, given};
use crate::{Alternative, Decision, SeatConflict, SeatProblem, ShowingPatch};

pub(super) fn change_showing_command(patch: ShowingPatch) -> Command {
    Command::ChangeShowing { showing: showing_id(EVENING_SHOWING), patch, only_if_unsold: false }
}

fn cancel_showing() -> Command {
    change_showing_command(ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() })
}

fn block_seats_command(names: &[&str]) -> Command {
    Command::BlockSeats {
        showing: showing_id(EVENING_SHOWING),
        seats: seats(names),
        reason: "a camera".to_owned(),
    }
}

fn unblock_seats_command(names: &[&str]) -> Command {
    Command::UnblockSeats { showing: showing_id(EVENING_SHOWING), seats: seats(names) }
}

fn seats_blocked_event(names: &[&str]) -> Event {
    let reason = "a camera".to_owned();
    SeatsBlocked {
        at: at(2),
        showing: showing_id(EVENING_SHOWING),
        seats: seats(names),
        reason,
        until: None,
        kept: Vec::new(),
    }
    .into()
}

#[test]
fn a_change_only_if_unsold_is_refused_while_a_seat_is_held_or_booked() {
    let cancel_if_unsold = |scenario: &Scenario| {
        let patch = ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() };
        let showing = showing_id(EVENING_SHOWING);
        scenario.when(Command::ChangeShowing { showing, patch, only_if_unsold: true }).decision
    };
    let taken = |why| Refusal::SeatsTaken {
        showing: showing_id(EVENING_SHOWING),
        conflicts: vec![SeatConflict { seat: seats(&["A1"]).remove(0), why }],
        alternative: Alternative::from(None),
    };
    let held = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    assert_eq!(cancel_if_unsold(&held), Err(taken(SeatProblem::Held)));
    let mut booked = held;
    booked.execute(confirm(1, 1, "p-1"));
    assert_eq!(cancel_if_unsold(&booked), Err(taken(SeatProblem::Booked)));
    booked.execute(cancel(1));
    assert!(matches!(cancel_if_unsold(&booked), Ok(Decision::Accepted(_))));
}

#[test]
fn changing_a_showing_keeps_omitted_fields() {
    let patch = ShowingPatch { starts_at: Some(at(900_000)), ..ShowingPatch::default() };
    let postponed = Showing { starts_at: at(900_000), ..showing(EVENING_SHOWING) };
    let event = ShowingChanged { at: at(0), showing: postponed };
    given(open_events()).when(change_showing_command(patch.clone())).then(event.clone());
    given(open_events()).and(event.into()).when(change_showing_command(patch)).then_already_applied();
    let unknown = Command::ChangeShowing {
        showing: showing_id("dawn"),
        patch: ShowingPatch::default(),
        only_if_unsold: false,
    };
    given(open_events()).when(unknown).then_refused(Refusal::UnknownShowing { showing: showing_id("dawn") });
}

#[test]
fn changes_to_a_showings_titles_and_time_zone_are_validated() {
    let refused = |patch, field| given(open_events()).when(change_showing_command(patch)).then_invalid(field);
    refused(ShowingPatch { title: Some(" ".to_owned()), ..ShowingPatch::default() }, "title");
    let zone = Some(Some("Seoul".to_owned()));
    refused(ShowingPatch { time_zone: zone, ..ShowingPatch::default() }, "time_zone");
    for (tag, field) in [("ko", "titles.ko"), ("Korean", "titles"), ("k", "titles"), ("ko-", "titles")] {
        let titles = Some([(tag.to_owned(), String::new())].into());
        refused(ShowingPatch { titles, ..ShowingPatch::default() }, field);
    }
    let titles = Some([("zh-Hant".to_owned(), "首映".to_owned())].into());
    given(open_events())
        .when(change_showing_command(ShowingPatch { titles, ..ShowingPatch::default() }))
        .then_accepted();
}

/// The evening showing is cancelled while Ann has booked A1 and A2 and Ben holds A3.
fn after_showing_cancelled() -> (Scenario, Vec<Event>) {
    let both = given(ann_and_ben_inside()).and(held_event(at(2), 1, ANN, &["A1", "A2"]));
    let both =
        both.and(booked_event(at(3), 1, ANN, &["A1", "A2"]).into()).and(held_event(at(4), 2, BEN, &["A3"]));
    let mut off = both.at(at(5));
    off.execute(cancel_showing());
    let happened = off.run_due_timers();
    (off, happened)
}

#[test]
fn cancelling_a_showing_refunds_each_payment_once() {
    let (off, happened) = after_showing_cancelled();
    let [Event::HoldsExpired(_), Event::BookingCancelled(cancelled), ..] = &happened[..] else {
        panic!("{happened:?}");
    };
    assert_eq!((cancelled.booking, &cancelled.freed), (booking_id(1), &seats(&["A1", "A2"])));
    assert!(cancelled.remaining.is_empty());
    off.when(cancel(1)).then_repeated();
    let Event::RefundDue(refund) = off.when(confirm(2, 2, "late")).then_accepted() else { panic!() };
    assert_eq!(refund.reason, RefundReason::TooLate);
}

#[test]
fn a_cancelled_showing_refuses_holds_until_it_is_reinstated() {
    let (mut off, _) = after_showing_cancelled();
    let over = Refusal::SaleOver { showing: showing_id(EVENING_SHOWING), until: at(5) };
    off.when(hold(3, BEN, &["B1"])).then_refused(over);
    let on = ShowingPatch { cancelled: Some(false), ..ShowingPatch::default() };
    assert!(matches!(
        off.when_with_id(7, change_showing_command(on.clone())).then_accepted(),
        Event::ShowingChanged(_)
    ));
    let back = off.when_with_id(7, change_showing_command(on)).then_accepted();
    off = off.and(back);
    off.when(hold(3, BEN, &["B1"])).then_accepted();
    assert!(off.run_due_timers().is_empty());
}

#[test]
fn free_seats_can_be_blocked_and_unblocked_but_held_ones_cannot() {
    let ann = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    let conflicts = vec![SeatConflict { seat: seats(&["A1"]).remove(0), why: SeatProblem::Held }];
    let taken = Refusal::SeatsTaken {
        showing: showing_id(EVENING_SHOWING),
        conflicts,
        alternative: Alternative::from(None),
    };
    ann.when(block_seats_command(&["A2", "A1"])).then_refused(taken);
    ann.when(block_seats_command(&["A2"])).then(seats_blocked_event(&["A2"]));
    let off = ann.and(seats_blocked_event(&["A2", "A3"]));
    off.when(block_seats_command(&["A2"])).then_already_applied();
    assert!(matches!(off.when(hold(2, ANN, &["A2"])).decision, Err(Refusal::SeatsTaken { .. })));
    let on = SeatsUnblocked {
        at: at(2),
        showing: showing_id(EVENING_SHOWING),
        seats: seats(&["A2"]),
        by_hand: true,
    };
    off.when(unblock_seats_command(&["A2", "A1"])).then(on.clone());
    off.and(on.into()).when(hold(2, ANN, &["A2"])).then_accepted();
}
