//! Tests of sales channels, which sell without a queue ticket but never ahead of a visitor.

use serde_json::json;
use usher_events::event::Event;
use usher_events::ids::{Actor, PaymentId, RefundId, Ticket};
use usher_events::plan::SeatKind;
use usher_events::venues::VenueAccess;
use uuid::Uuid;

use super::fixtures::*;
use super::{Refusal, Scenario, at, given};
use crate::{Command, Schedule, SeatRule};

fn kiosk() -> Ticket {
    Ticket::for_channel("kiosk-1").unwrap()
}

fn visitors_first(reason: &'static str) -> Refusal {
    Refusal::VisitorsFirst { reason }
}

/// An open sale without visitors. Its only showing has seven free seats, of which B3 is a house seat.
fn quiet_sale() -> Scenario {
    let mut plan = hall_plan();
    plan.details.kinds = [(seats(&["B3"]).remove(0), SeatKind::House)].into();
    let (plans, showings) = ([(plan_name("hall"), plan)].into(), vec![showing(EVENING_SHOWING)]);
    given(open_events_with_schedule(Schedule { plans, showings, ..schedule() }))
}

fn kiosk_holding_two_seats() -> Scenario {
    let mut sale = quiet_sale();
    sale.execute(hold(1, kiosk(), &["A1", "A2"]));
    sale
}

#[test]
fn max_seats_limits_each_hold_of_a_channel_but_not_its_total_sales() {
    let mut sale = quiet_sale();
    let too_many = Refusal::TooManySeats { max_seats: 4, held: 0, booked: 0 };
    sale.when(hold(1, kiosk(), &["A1", "A2", "A3", "A4", "B1"])).then_refused(too_many);
    sale.execute(hold(1, kiosk(), &["A1", "A2", "A3", "A4"]));
    sale.execute(hold(2, kiosk(), &["B1", "B2"]));
    for id in [1, 2] {
        let booked = sale.execute_as(Actor::Channel(kiosk()), confirm(id, id, "card"));
        assert!(matches!(booked, Event::BookingConfirmed(booked) if booked.ticket == kiosk()));
    }
}

#[test]
fn a_channel_cannot_take_house_seats() {
    let refused = quiet_sale().when(hold(1, kiosk(), &["B3"])).decision;
    assert!(matches!(refused, Err(Refusal::PlaceRule { rule: SeatRule::HouseKept, .. })), "{refused:?}");
}

#[test]
fn a_channel_is_refused_unless_the_sale_is_open_to_everyone() {
    let take = || hold(1, kiosk(), &["A1"]);
    given([scheduled_event()]).when(take()).then_refused(visitors_first("not-open"));
    for event in [paused_event(at(1)), drained_event(at(1))] {
        quiet_sale().and(event).when(take()).then_refused(visitors_first("not-open"));
    }
    let mut presale = quiet_sale();
    presale.execute_with_fresh_id(change_policy(json!({"join": "claim", "groups": ["fans"]})));
    presale.when(take()).then_refused(visitors_first("restricted"));
}

#[test]
fn a_channel_is_refused_while_a_visitor_is_waiting_but_not_for_one_who_is_away() {
    let sale = quiet_sale().and(joined_event(ANN, 1));
    sale.when(hold(1, kiosk(), &["A1"])).then_refused(visitors_first("visitors-waiting"));
    sale.and(went_away_event(at(2), &[ANN])).when(hold(1, kiosk(), &["A1"])).then_accepted();
}

#[test]
fn a_channel_leaves_a_seat_for_each_admitted_visitor_who_holds_none() {
    let mut sale = kiosk_holding_two_seats().and(joined_event(ANN, 1)).and(joined_event(BEN, 2));
    sale.apply_event(admitted_event(at(1), &[(ANN, 1), (BEN, 2)]));
    sale.when(hold(2, kiosk(), &["A3", "A4", "B1"])).then_refused(visitors_first("visitors-choosing"));
    sale.execute(hold(2, kiosk(), &["A3", "A4"]));
    let sale = sale.and(entered_event(ANN, at(1))).and(held_event(at(2), 3, ANN, &["B1"]));
    sale.when(hold(4, kiosk(), &["B2"])).then_refused(visitors_first("visitors-choosing"));
}

#[test]
fn while_visitors_wait_a_channel_can_complete_its_hold_but_take_no_other_seat() {
    let mut sale = kiosk_holding_two_seats().and(joined_event(ANN, 1));
    sale.when(swap(1, kiosk(), &["A1", "A3"])).then_refused(visitors_first("visitors-waiting"));
    sale.execute(swap(1, kiosk(), &["A1"]));
    let mut sale = sale.and(paused_event(at(2)));
    sale.execute(extend(1, kiosk(), 1));
    assert!(matches!(
        sale.execute_as(Actor::Channel(kiosk()), confirm(1, 1, "card")),
        Event::BookingConfirmed(_)
    ));
}

#[test]
fn max_extensions_applies_to_each_hold_of_a_channel_separately() {
    let mut sale = kiosk_holding_two_seats();
    sale.execute(extend(1, kiosk(), 1));
    sale.when(extend(1, kiosk(), 2)).then_refused(Refusal::NoMoreExtensions { max_extensions: 1 });
    sale.execute(hold(2, kiosk(), &["A3"]));
    sale.when(extend(2, kiosk(), 2)).then_accepted();
}

#[test]
fn a_channel_is_refused_another_channels_holds_bookings_and_refunds_as_unknown() {
    let (mut sale, other) = (kiosk_holding_two_seats(), Ticket::for_channel("kiosk-2").unwrap());
    let (id, payment) = (hold_id(1), PaymentId(Uuid::max()));
    for command in [
        release(1, other),
        confirm(1, 1, "card"),
        Command::StartPayment { hold: id, payment, pay_by: None },
        Command::EndPayment { hold: id, payment },
    ] {
        sale.when_by(Actor::Channel(other), command).then_refused(Refusal::UnknownHold);
    }
    sale.execute_as(Actor::Channel(kiosk()), confirm(1, 1, "card"));
    let booking = booking_id(1);
    for command in [cancel(1), Command::ReplaceCode { booking }] {
        sale.when_by(Actor::Channel(other), command).then_refused(Refusal::UnknownBooking);
    }
    let ticket = sale.opening.admission_ticket_for(&Actor::Channel(other), &VenueAccess::All, booking);
    assert_eq!(ticket, Err(Refusal::UnknownBooking));
    sale.execute_as(Actor::Channel(kiosk()), cancel(1));
    let pay_back = Command::PayBack { refund: RefundId { booking, seats_left: 0 }, take_over: false };
    sale.when_by(Actor::Channel(other), pay_back.clone()).then_refused(Refusal::UnknownRefund);
    sale.when_by(Actor::Channel(kiosk()), pay_back).then_accepted();
}

#[test]
fn nobody_can_join_with_a_channels_ticket() {
    quiet_sale().when(Command::join(kiosk())).then_invalid("ticket");
}

#[test]
fn a_channels_hold_requires_event_format_4() {
    let held = quiet_sale().when(hold(1, kiosk(), &["A1"])).then_accepted();
    assert_eq!((held.format(), held.version()), (4, 3));
}
