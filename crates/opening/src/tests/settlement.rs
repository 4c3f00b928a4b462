//! Tests of payment settlement. Each payment ends permanently in a booking or a refund.

use usher_events::event::*;
use usher_events::ids::Actor;
use usher_events::policy::{Payment, Policy};
use usher_events::reference::BookingReference;
use usher_events::states::BookingState;

use super::fixtures::*;
use super::{Command, CommandResult, Refusal, Scenario, at, at_ms, given};
use crate::{SeatConflict, SeatProblem};

/// Ann is in the seat window, and holds A1 and A2 from second 2 until second 302.
fn ann_holding_two_seats() -> Scenario {
    given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1", "A2"]))
}

/// A scenario in which Ann's hold expired at second 302.
fn anns_hold_expired() -> Scenario {
    ann_holding_two_seats().and(hold_expired_event(at(302), 1, ANN, &["A1", "A2"]))
}

#[test]
fn a_paid_hold_becomes_a_booking_and_the_ticket_is_done() {
    let mut inside = ann_holding_two_seats().at(at(9));
    let booking = booked_event(at(9), 1, ANN, &["A1", "A2"]);
    inside.when(confirm(1, 1, "p-1")).then(booking.clone());
    inside.apply_event(booking.into());
    assert_eq!(inside.state_and_number(ANN).0, TicketState::Done);
    inside.now = at(10_000);
    assert!(inside.opening.due(at(10_000)).is_some_and(|due| !format!("{due:?}").contains("ExpireHolds")));
    let CommandResult::Booking { state, seats: booked, late, .. } =
        inside.command_result(&confirm(1, 1, "p-1"))
    else {
        panic!("expected `CommandResult::Booking`");
    };
    assert_eq!((state, booked, late), (BookingState::Booked, seats(&["A1", "A2"]), false));
}

#[test]
fn a_booking_with_another_live_hold_does_not_end_the_visit() {
    let two = ann_holding_two_seats().and(held_event(at(3), 2, ANN, &["A3"]));
    let booking = BookingConfirmed { visit_ended: false, ..booked_event(at(3), 1, ANN, &["A1", "A2"]) };
    two.when(confirm(1, 1, "p-1")).then(booking.clone());
    let one = two.and(booking.into());
    assert_eq!(one.state_and_number(ANN).0, TicketState::Inside);
    let reference = Some(nth_reference(1));
    let second = BookingConfirmed { visit_ended: true, reference, ..booked_event(at(3), 2, ANN, &["A3"]) };
    one.when(confirm(2, 2, "p-1")).then(second);
}

#[test]
fn a_repeated_payment_report_returns_the_first_result_under_any_booking_id() {
    let done = ann_holding_two_seats().and(booked_event(at(3), 1, ANN, &["A1", "A2"]).into());
    done.when(confirm(1, 1, "p-1")).then_repeated();
    done.when(confirm(9, 1, "p-1")).then_repeated();
    let first = done.command_result(&confirm(1, 1, "p-1"));
    assert_eq!(done.command_result(&confirm(9, 1, "p-1")), first);
}

#[test]
fn a_second_payment_for_a_booked_hold_is_refunded() {
    let done = ann_holding_two_seats().and(booked_event(at(3), 1, ANN, &["A1", "A2"]).into()).at(at(4));
    let refund = refund_due_event(at(4), 2, ANN, RefundReason::AlreadyBooked);
    let refund = RefundDue { hold: hold_id(1), payment_reference: payment("p-2"), ..refund };
    done.when(confirm(2, 1, "p-2")).then(refund.clone());
    let refunded = done.and(refund.into());
    refunded.when(confirm(2, 1, "p-2")).then_repeated();
    refunded.when(confirm(7, 1, "p-2")).then_repeated();
    let resource = CommandResult::Refund {
        booking: booking_id(2),
        hold: hold_id(1),
        payment_reference: payment("p-2"),
        reason: RefundReason::AlreadyBooked,
        cause: "already-booked",
        amount: None,
        refund: usher_events::ids::RefundId { booking: booking_id(2), seats_left: 0 },
    };
    assert_eq!(refunded.command_result(&confirm(7, 1, "p-2")), resource);
}

#[test]
fn a_payment_for_a_released_hold_is_refunded() {
    let released = ann_holding_two_seats().and(released_event(at(3), 1, ANN, &["A1", "A2"]));
    released.when(confirm(1, 1, "p-1")).then(refund_due_event(at(3), 1, ANN, RefundReason::HoldReleased));
}

#[test]
fn a_late_payment_books_while_every_seat_is_still_free() {
    let late = anns_hold_expired().at(at(302 + 600));
    let booking = BookingConfirmed { late: true, ..booked_event(at(902), 1, ANN, &["A1", "A2"]) };
    late.when(confirm(1, 1, "p-1")).then(booking.clone());
    let booked = late.and(booking.into());
    assert_eq!(booked.state_and_number(ANN).0, TicketState::Done);
    let free_again = SeatConflict { seat: seats(&["A1"]).remove(0), why: SeatProblem::Booked };
    let inside = booked.and(admitted_event(at(903), &[(BEN, 2)])).and(entered_event(BEN, at(903)));
    let (conflicts, alternative) = (vec![free_again], Some(seats(&["B1"])).into());
    let refusal = Refusal::SeatsTaken { showing: showing_id(EVENING_SHOWING), conflicts, alternative };
    inside.when(hold(2, BEN, &["A1"])).then_refused(refusal);
}

#[test]
fn a_late_payment_after_the_visit_books_and_leaves_the_ticket_spent() {
    let gone = anns_hold_expired().and(visit_ended_event(at(601), ANN, TicketState::Spent)).at(at(700));
    let booking =
        BookingConfirmed { late: true, visit_ended: false, ..booked_event(at(700), 1, ANN, &["A1", "A2"]) };
    gone.when(confirm(1, 1, "p-1")).then(booking.clone());
    assert_eq!(gone.and(booking.into()).state_and_number(ANN).0, TicketState::Spent);
}

#[test]
fn a_payment_after_the_grace_period_is_refunded_even_if_the_seats_are_free() {
    let late = anns_hold_expired().at(at_ms(902_001));
    late.when(confirm(1, 1, "p-1")).then(refund_due_event(at_ms(902_001), 1, ANN, RefundReason::TooLate));
}

#[test]
fn a_late_payment_is_refunded_if_any_seat_was_taken() {
    let queue =
        anns_hold_expired().and(admitted_event(at(303), &[(BEN, 2)])).and(entered_event(BEN, at(303)));
    let taken = queue.and(held_event(at(304), 2, BEN, &["A2"]));
    taken.when(confirm(1, 1, "p-1")).then(refund_due_event(at(304), 1, ANN, RefundReason::SeatsTaken));
}

#[test]
fn a_refund_is_final_though_the_seats_come_free_again() {
    let queue =
        anns_hold_expired().and(admitted_event(at(303), &[(BEN, 2)])).and(entered_event(BEN, at(303)));
    let refunded = queue
        .and(held_event(at(304), 2, BEN, &["A2"]))
        .and(refund_due_event(at(305), 1, ANN, RefundReason::SeatsTaken).into())
        .and(released_event(at(306), 2, BEN, &["A2"]));
    refunded.when(confirm(1, 1, "p-1")).then_repeated();
    refunded.when(confirm(9, 1, "p-1")).then_repeated();
    let other = BookingConfirmed {
        booking: booking_id(2),
        late: true,
        ..booked_event(at(306), 1, ANN, &["A1", "A2"])
    };
    let other = BookingConfirmed { payment_reference: payment("p-2"), ..other };
    refunded.when(confirm(2, 1, "p-2")).then(other);
}

#[test]
fn a_payment_for_an_unknown_hold_is_refused() {
    ann_holding_two_seats().when(confirm(1, 9, "p-1")).then_refused(Refusal::UnknownHold);
}

#[test]
fn payments_are_settled_after_pause_and_close_and_the_end_of_the_visit() {
    ann_holding_two_seats().and(paused_event(at(3))).when(confirm(1, 1, "p-1")).then_accepted();
    ann_holding_two_seats().and(closed_event(at(3))).when(confirm(1, 1, "p-1")).then_accepted();
    let gone = anns_hold_expired()
        .and(visit_ended_event(at(601), ANN, TicketState::Spent))
        .and(closed_event(at(602)));
    gone.when(confirm(1, 1, "p-1")).then_accepted();
    let done = ann_holding_two_seats()
        .and(booked_event(at(3), 1, ANN, &["A1", "A2"]).into())
        .and(closed_event(at(4)));
    done.when(cancel(1)).then_accepted();
}

// --- who may confirm a hold ---

#[test]
fn only_the_merchant_confirms_holds_in_a_paid_opening() {
    let confirmed_by = |actor| ann_holding_two_seats().when_by(actor, confirm(1, 1, "p-1"));
    confirmed_by(Actor::Visitor(ANN)).then_refused(Refusal::MerchantConfirms);
    confirmed_by(Actor::Operator("desk".into())).then_refused(Refusal::MerchantConfirms);
    confirmed_by(Actor::Merchant("shop".into())).then_accepted();
}

#[test]
fn visitors_confirm_their_own_holds_in_an_unpaid_opening() {
    let free = Policy { payment: Payment::None, ..policy() };
    let inside = given(ann_inside_with(free)).and(held_event(at(2), 1, ANN, &["A1"]));
    inside.when_by(Actor::Visitor(ANN), confirm(1, 1, "p-1")).then_accepted();
    inside.when_by(Actor::Merchant("shop".into()), confirm(1, 1, "p-1")).then_accepted();
    inside.when_by(Actor::Visitor(BEN), confirm(1, 1, "p-1")).then_refused(Refusal::UnknownHold);
}

#[test]
fn an_unpaid_confirmation_that_cannot_book_is_refused_without_a_refund() {
    let free = Policy { payment: Payment::None, ..policy() };
    let holds = || given(ann_inside_with(free.clone())).and(held_event(at(2), 1, ANN, &["A1"]));
    let again = |given: Scenario| given.when_by(Actor::Visitor(ANN), confirm(2, 1, "p-2"));
    let over = Refusal::HoldOver { hold: hold_id(1), expired_at: Some(at(302)) };
    again(holds().and(booked_event(at(3), 1, ANN, &["A1"]).into()))
        .then_refused(Refusal::HoldBooked { hold: hold_id(1) });
    again(holds().and(released_event(at(3), 1, ANN, &["A1"]))).then_refused(over.clone());
    let expired = || holds().and(hold_expired_event(at(302), 1, ANN, &["A1"]));
    again(expired().at(at_ms(902_001))).then_refused(over.clone());
    again(expired().and(held_event(at(303), 2, ANN, &["A1"]))).then_refused(over);
    again(expired()).then_accepted();
}

#[test]
fn a_late_unpaid_confirmation_is_subject_to_the_seat_limit() {
    let free = Policy { payment: Payment::None, ..policy() };
    let four = given(ann_inside_with(free)).and(held_event(at(2), 1, ANN, &["A1", "A2", "A3", "A4"]));
    let fifth = four.and(hold_expired_event(at(302), 1, ANN, &["A1", "A2", "A3", "A4"])).and(held_event(
        at(303),
        2,
        ANN,
        &["B1"],
    ));
    let refusal = Refusal::TooManySeats { max_seats: 4, held: 1, booked: 0 };
    fifth.when_by(Actor::Visitor(ANN), confirm(1, 1, "p-1")).then_refused(refusal);
    // The same hold is booked if the shop reports a payment.
    fifth.when(confirm(1, 1, "p-1")).then_accepted();
    let four = fifth.and(released_event(at(304), 2, ANN, &["B1"]));
    four.when_by(Actor::Visitor(ANN), confirm(1, 1, "p-1")).then_accepted();
}

// --- payments that list their seats ---

#[test]
fn a_payment_for_seats_that_differ_from_the_holds_is_refunded() {
    let mut swapped = ann_holding_two_seats().and(swapped_event(at(3), 1, ANN, &["A1"], &["A2", "A3"]));
    for paid in [&["A1", "A2"][..], &["A2"], &["Z9"]] {
        let mut refund = refund_due_for_seats(at(3), 1, ANN, RefundReason::OtherSeats, paid);
        refund.fares.0 = seats(paid).into_iter().map(|seat| (seat, Default::default())).collect();
        swapped.when(confirm_with_seats(1, 1, "p-1", paid)).then(refund);
    }
    swapped.when(confirm_with_seats(1, 1, "p-1", &["A3", "A2"])).then(booked_event(
        at(3),
        1,
        ANN,
        &["A2", "A3"],
    ));
    swapped.when(confirm_with_seats(1, 1, "p-1", &[])).then_invalid("seats");
    swapped.apply_event(refund_due_for_seats(at(3), 1, ANN, RefundReason::OtherSeats, &["A2"]).into());
    swapped.when(confirm_with_seats(1, 1, "p-1", &["A2", "A3"])).then_repeated();
    swapped.when(confirm_with_seats(2, 1, "p-2", &["A2", "A3"])).then_accepted();
}

#[test]
fn a_visitor_confirming_seats_that_they_do_not_hold_is_refused() {
    let free = Policy { payment: Payment::None, ..policy() };
    let inside = given(ann_inside_with(free)).and(held_event(at(2), 1, ANN, &["A1"]));
    inside.when_by(Actor::Visitor(ANN), confirm_with_seats(1, 1, "p-1", &["A2"])).then_invalid("seats");
}

#[test]
fn confirming_another_visitors_hold_does_not_reveal_its_settlement() {
    let done = ann_holding_two_seats().and(booked_event(at(3), 1, ANN, &["A1", "A2"]).into());
    done.when_by(Actor::Visitor(BEN), confirm(1, 1, "p-1")).then_refused(Refusal::UnknownHold);
    done.when_by(Actor::Visitor(ANN), confirm(1, 1, "p-1")).then_repeated();
}

// --- cancelling -------------------------------------------------------------

#[test]
fn a_cancelled_bookings_seats_are_free_again() {
    let mut done = ann_holding_two_seats().and(booked_event(at(3), 1, ANN, &["A1", "A2"]).into());
    let event = cancelled_event(at(3), 1, ANN, &["A1", "A2"]);
    done.when(cancel(1)).then(event.clone());
    done.apply_event(event.into());
    done.when(cancel(1)).then_repeated();
    let CommandResult::Booking { state, seats: booked, .. } = done.command_result(&cancel(1)) else {
        panic!("a cancelled booking must still have a result");
    };
    assert_eq!((state, booked), (BookingState::Cancelled, vec![]));
    let inside = done.and(admitted_event(at(4), &[(BEN, 2)])).and(entered_event(BEN, at(4)));
    inside.when(hold(2, BEN, &["A1", "A2"])).then_accepted();
}

#[test]
fn one_seat_of_a_booking_may_be_cancelled_and_the_others_stay_booked() {
    let mut done = ann_holding_two_seats().and(booked_event(at(3), 1, ANN, &["A1", "A2"]).into());
    let first = BookingCancelled { remaining: seats(&["A2"]), ..cancelled_event(at(3), 1, ANN, &["A1"]) };
    done.when(cancel_seat(1, "A1")).then(first.clone());
    done.apply_event(first.into());
    done.when(cancel_seat(1, "A1")).then_repeated();
    let CommandResult::Booking { state, seats: booked, .. } = done.command_result(&cancel_seat(1, "A1"))
    else {
        panic!("a partly cancelled booking must still have a result");
    };
    assert_eq!((state, booked), (BookingState::Booked, seats(&["A2"])));
    let last = cancelled_event(at(3), 1, ANN, &["A2"]);
    done.when(cancel(1)).then(last.clone());
    done.when(cancel_seat(1, "A2")).then(last.clone());
    done.apply_event(last.into());
    for again in [cancel_seat(1, "A1"), cancel_seat(1, "A2"), cancel(1)] {
        done.when(again).then_repeated();
    }
}

#[test]
fn cancelling_a_seat_outside_the_booking_is_refused() {
    let done = ann_holding_two_seats().and(booked_event(at(3), 1, ANN, &["A1", "A2"]).into());
    let unknown =
        |name| Refusal::UnknownSeats { showing: showing_id(EVENING_SHOWING), seats: seats(&[name]) };
    for name in ["A3", "Z9"] {
        done.when(cancel_seat(1, name)).then_refused(unknown(name));
    }
    done.when(cancel_seat(2, "A1")).then_refused(Refusal::UnknownBooking);
}

#[test]
fn a_cancelled_bookings_reference_is_not_reused() {
    let mut done = ann_holding_two_seats().and(booked_event(at(3), 1, ANN, &["A1", "A2"]).into());
    done.apply_event(cancelled_event(at(3), 1, ANN, &["A1", "A2"]).into());
    let inside = done.and(admitted_event(at(4), &[(BEN, 2)])).and(entered_event(BEN, at(4)));
    let holds = inside.and(held_event(at(4), 2, BEN, &["A1"]));
    let Event::BookingConfirmed(second) = holds.when(confirm(2, 2, "p-2")).then_accepted() else {
        panic!("expected `BookingConfirmed`");
    };
    assert_ne!(second.reference, Some(nth_reference(0)));
    second.reference.unwrap().parse::<BookingReference>().unwrap();
}

#[test]
fn repeating_a_payment_report_does_not_restore_a_cancelled_booking() {
    let event = cancelled_event(at(4), 1, ANN, &["A1", "A2"]);
    let cancelled =
        ann_holding_two_seats().and(booked_event(at(3), 1, ANN, &["A1", "A2"]).into()).and(event.into());
    cancelled.when(confirm(1, 1, "p-1")).then_repeated();
    cancelled.when(confirm(9, 1, "p-1")).then_repeated();
    cancelled.when(confirm(9, 1, "p-2")).then_accepted();
}

#[test]
fn cancelling_an_unknown_booking_is_refused() {
    ann_holding_two_seats().when(cancel(1)).then_refused(Refusal::UnknownBooking);
}

#[test]
fn if_policy_allows_a_visit_continues_after_booking_up_to_its_time_or_seat_limit() {
    let policy = Policy { books_again: true, ..policy() };
    let holding =
        |names: &[&str]| given(ann_inside_with(policy.clone())).and(held_event(at(2), 1, ANN, names));
    let first = BookingConfirmed { visit_ended: false, ..booked_event(at(3), 1, ANN, &["A1", "A2"]) };
    let two = holding(&["A1", "A2"]).at(at(3));
    two.when(confirm(1, 1, "p-1")).then(first.clone());
    let again = two.and(first.into()).and(held_event(at(4), 2, ANN, &["A3", "A4"]));
    let reference = Some(nth_reference(1));
    let second = BookingConfirmed { reference, ..booked_event(at(4), 2, ANN, &["A3", "A4"]) };
    again.when(confirm(2, 2, "p-1")).then(second);
    let late = given(ann_inside_with(policy)).and(held_event(at(590), 1, ANN, &["A1"])).at(at(601));
    late.when(confirm(1, 1, "p-1")).then(booked_event(at(601), 1, ANN, &["A1"]));
}

#[test]
fn visitors_can_cancel_their_own_bookings_only_until_the_policys_deadline() {
    let until = |cancel_until_s| {
        let events = ann_inside_with(Policy { cancel_until_s, ..policy() });
        let seats = ["A1", "A2"];
        given(events).and(held_event(at(2), 1, ANN, &seats)).and(booked_event(at(3), 1, ANN, &seats).into())
    };
    let by = |ticket| Actor::Visitor(ticket);
    let lets = until(Some(86_300));
    lets.when_by(by(ANN), cancel(1)).then(cancelled_event(at(3), 1, ANN, &["A1", "A2"]));
    lets.when_by(by(BEN), cancel(1)).then_refused(Refusal::UnknownBooking);
    let late = lets.at(at(100));
    late.when_by(by(ANN), cancel(1)).then_refused(Refusal::MerchantCancels { until: Some(at(100)) });
    late.when(cancel(1)).then_accepted();
    until(None).when_by(by(ANN), cancel(1)).then_refused(Refusal::MerchantCancels { until: None });
}

#[test]
fn a_shop_that_cancels_as_the_visitor_is_held_to_the_visitors_deadline() {
    let events = ann_inside_with(Policy { cancel_until_s: Some(86_300), ..policy() });
    let booked = given(events)
        .and(held_event(at(2), 1, ANN, &["A1"]))
        .and(booked_event(at(3), 1, ANN, &["A1"]).into());
    let cancel = Command::Cancel { booking: booking_id(1), seat: None, as_visitor: true };

    booked.when(cancel.clone()).then(cancelled_event(at(3), 1, ANN, &["A1"]));
    booked.at(at(100)).when(cancel).then_refused(Refusal::MerchantCancels { until: Some(at(100)) });
}
