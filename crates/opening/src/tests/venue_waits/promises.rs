//! A call's seats are kept from everybody but the box office, until the call ends.

use usher_events::ids::Actor;

use super::*;
use crate::BestSeatsRequest;

const SET_ASIDE: Refusal = Refusal::VisitorsFirst { reason: "set-aside" };

/// Three seats are free in Gangnam, and two of them are set aside for Ann. Ben is inside.
fn ann_called_for_two_of_three() -> Scenario {
    let mut sale = sale_where_wait(&[(ANN, 2)]);
    sale.execute(Command::Enter { ticket: BEN });
    assert_eq!(sale.free(&["A1", "A2", "A3"]), [ANN]);
    sale
}

#[test]
fn another_visitor_or_a_kiosk_may_take_only_the_seats_beyond_the_promise() {
    for ticket in [BEN, Ticket::for_channel("kiosk").unwrap()] {
        let mut sale = ann_called_for_two_of_three();
        sale.when(hold(1, ticket, &["A1", "A2"])).then_refused(SET_ASIDE);

        let best =
            BestSeatsRequest { count: 3, category: None, wheelchair: false, relax: Default::default() };
        let showing = showing_id(EVENING_SHOWING);
        sale.when(Command::HoldBest { hold: hold_id(1), ticket, showing, best, ticket_types: vec![] })
            .then_refused(SET_ASIDE);

        sale.execute(hold(1, ticket, &["A1"]));
        sale.when(swap(1, ticket, &["A1", "A2"])).then_refused(SET_ASIDE);
        sale.execute(swap(1, ticket, &["A3"]));
    }
}

#[test]
fn a_refusal_does_not_suggest_seats_that_are_set_aside() {
    let sale = ann_called_for_two_of_three();
    sale.when(hold(1, BEN, &["B1", "B2"])).then_refused(SET_ASIDE);

    assert!(matches!(sale.when(hold(1, BEN, &["B1"])).decision, Err(Refusal::SeatsTaken { .. })));
}

#[test]
fn no_hold_slips_in_between_the_freeing_of_a_seat_and_the_call() {
    let mut sale = sale_where_wait(&[(ANN, 1)]);
    sale.execute(Command::Enter { ticket: BEN });
    sale.execute(unblock(&["A1"]));

    sale.when(hold(1, BEN, &["A1"])).then_refused(SET_ASIDE);
}

#[test]
fn a_late_payment_is_refunded_if_its_seats_are_set_aside() {
    let mut sale = sale();
    sale.free(&["A1"]);
    sale.execute(Command::Enter { ticket: BEN });
    sale.execute(hold(1, BEN, &["A1"]));
    sale.execute(wait(ANN, 1));

    let mut sale = sale.at(at(300));
    assert_eq!(sale.run_calls().called, [ANN]);
    sale.when(confirm(1, 1, "p-1")).then(refund_due_event(at(300), 1, BEN, RefundReason::SeatsTaken));
}

#[test]
fn the_first_hold_ends_the_promise_and_passes_on_what_is_left() {
    let mut sale = sale_where_wait(&[(ANN, 2), (BEN, 1)]);
    sale.free(&["A1", "A2"]);
    sale.execute(Command::Enter { ticket: ANN });

    let expected = CallActivity { ended: vec![(ANN, CallOutcome::Held)], called: vec![BEN] };
    assert_eq!(sale.calls_after(hold(1, ANN, &["A1"])), expected);
    sale.when(hold(2, ANN, &["A2"])).then_refused(SET_ASIDE);
}

#[test]
fn a_called_visitor_cannot_take_the_seats_of_another_call() {
    let mut sale = sale_where_wait(&[(ANN, 1), (BEN, 1)]);
    sale.free(&["A1", "A2"]);
    sale.execute(Command::Enter { ticket: ANN });

    sale.when(hold(1, ANN, &["A1", "A2"])).then_refused(SET_ASIDE);
}

#[test]
fn a_visitor_who_leaves_or_runs_out_of_time_passes_the_seats_on() {
    let mut sale = sale_where_wait(&[(ANN, 1), (BEN, 1)]);
    sale.free(&["A1"]);
    sale.execute(Command::Enter { ticket: ANN });

    let expected = CallActivity { ended: vec![(ANN, CallOutcome::Left)], called: vec![BEN] };
    assert_eq!(sale.clone().calls_after(Command::Leave { ticket: ANN }), expected);
    assert_eq!(sale.at(at(600)).run_calls(), expected);
}

#[test]
fn when_the_box_office_takes_promised_seats_the_highest_number_goes_on_waiting() {
    let mut sale = sale_where_wait(&[(ANN, 1), (BEN, 1)]);
    sale.free(&["A1", "A2"]);
    sale.execute_as(Actor::Operator("desk".into()), hold(1, Ticket::HOUSE, &["A1"]));

    assert_eq!(sale.run_calls().ended, [(BEN, CallOutcome::Withdrawn)]);
    assert_eq!((sale.state_of(BEN), sale.opening.missed_turns(&BEN)), (TicketState::Waiting, Ok(0)));
    assert_eq!(sale.calls_after(Command::Decline { ticket: ANN }).called, [BEN]);
}

#[test]
fn a_call_is_withdrawn_when_its_seats_go_off_sale_or_to_another_venue() {
    for change in [
        block(&["A1", "A2"]),
        change_evening(ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() }),
        change_evening(ShowingPatch { venue: Some(Some("Busan".to_owned())), ..ShowingPatch::default() }),
        Command::Close,
    ] {
        let mut sale = ann_called_for_two_of_three();
        let expected = CallActivity { ended: vec![(ANN, CallOutcome::Withdrawn)], called: vec![] };
        assert_eq!(sale.calls_after(change), expected);
    }
}

#[test]
fn a_call_is_withdrawn_when_the_showings_sale_ends() {
    let mut sale = ann_called_for_two_of_three();
    sale.calls_after(change_policy(json!({"sold_until_s": 0})));
    sale.calls_after(change_evening(ShowingPatch { starts_at: Some(at(60)), ..ShowingPatch::default() }));

    assert_eq!(sale.opening.next_due(sale.now), Some(at(60)));
    assert_eq!(sale.at(at(60)).run_calls().ended, [(ANN, CallOutcome::Withdrawn)]);
}

#[test]
fn a_visitor_whose_call_is_withdrawn_is_called_for_another_showing_with_seats() {
    let mut sale = ann_called_for_two_of_three();
    sale.calls_after(Command::AddShowing { showing: showing_at("late", "Gangnam"), start_offset_s: 0 });

    assert_eq!(sale.calls_after(block(&["A1", "A2"])).called, [ANN]);
    assert_eq!(sale.opening.open_call(&ANN).map(|call| call.showing), Some(showing_id("late")));
}

#[test]
fn a_called_visitor_takes_no_room_until_entering_and_may_enter_a_full_window() {
    let mut sale = ann_called_for_two_of_three().at(at(1));
    let [fifth, sixth] = [5, 6].map(visitor_ticket);
    sale.execute(Command::join(fifth));
    sale.calls_after(Command::join(sixth));
    assert_eq!([fifth, sixth].map(|it| sale.state_of(it)), [TicketState::Admitted, TicketState::Waiting]);

    sale.execute(Command::Enter { ticket: ANN });
    assert_eq!(sale.opening.queue().window_occupancy(), 5);
}

#[test]
fn nobody_is_admitted_for_seats_that_are_set_aside_until_they_go_on_general_sale() {
    let mut sale = sale_where_wait(&[(ANN, 1)]);
    sale.execute(Command::BlockSeats {
        showing: showing_id("matinee"),
        seats: seats(&GANGNAM_SEATS),
        reason: "sold".to_owned(),
    });
    sale.free(&["A1"]);
    for ticket in [BEN, CAT, DAN] {
        sale.execute(Command::Decline { ticket });
    }

    let mut sale = sale.at(at(1));
    sale.calls_after(Command::join(visitor_ticket(5)));
    assert_eq!(sale.opening.queue().window_occupancy(), 0);

    sale.calls_after(Command::Decline { ticket: ANN });
    assert_eq!(
        sale.state_of(BEN),
        TicketState::Admitted,
        "a skipped visitor has not been offered this seat yet"
    );
}
