//! Tests of exchanging a booking, in one opening and across two.

use serde_json::json;
use usher_events::event::{BookingExchanged, Difference, Event, ExchangeLink};
use usher_events::ids::{Actor, CheckInId, OpeningId, Ticket};
use usher_events::plan::{Money, Showing};
use usher_events::policy::{Payment, Policy};
use usher_events::venues::{VenueAccess, name_key};
use uuid::Uuid;

use super::fixtures::*;
use super::showings::change_showing_command;
use super::staff::move_booking_command;
use super::{Command, CommandResult, Refusal, Request, Scenario, at, given, opening_id};
use crate::{Arrival, ExchangeRequest, Schedule, ShowingPatch, UnfinishedExchange};

const OLD: u8 = 1;
const NEW: u8 = 9;

fn won(amount: u64) -> Money {
    Money { amount, currency: "KRW".to_owned() }
}

fn difference(amount: i64) -> Option<Difference> {
    Some(Difference { amount, currency: "KRW".to_owned() })
}

fn desk() -> Actor {
    Actor::Operator("desk".into())
}

/// Row A costs 20,000 won. Row B costs 10,000, or 8,000 for a youth. Ann is inside, and the matinee is at another venue.
fn cinema() -> Scenario {
    let mut plan = hall_plan();
    super::fares::add_prices(&mut plan);
    let at_venue = |name, venue: &str| Showing { venue: Some(venue.to_owned()), ..showing(name) };
    let mut sale = given(open_events_with_schedule(Schedule {
        plans: [(plan_name("hall"), plan)].into(),
        showings: vec![at_venue(EVENING_SHOWING, "Jeju"), at_venue("matinee", "Seoul")],
        policy: Policy { payment: Payment::None, ..policy() },
        ..schedule()
    }));

    sale.execute(Command::join(ANN));
    sale.run_due_timers();
    sale.execute(Command::Enter { ticket: ANN });
    sale
}

/// The old booking has B1 and B2 for 20,000 won. `owner` held them, and `seller` confirmed them.
fn booked(owner: Ticket, seller: Actor) -> Scenario {
    let mut sale = cinema();
    sale.execute(hold(OLD, owner, &["B1", "B2"]));
    sale.execute_as(seller, confirm(OLD, OLD, "first"));
    sale
}

fn sold_at_the_counter() -> Scenario {
    booked(Ticket::HOUSE, desk())
}

pub(super) fn request() -> ExchangeRequest {
    ExchangeRequest {
        new_booking: booking_id(NEW),
        hold: Some(hold_id(NEW)),
        keep: Vec::new(),
        ticket_types: Default::default(),
        paid: Default::default(),
        difference: None,
        payment_reference: payment("exchange"),
    }
}

fn exchange(request: ExchangeRequest) -> Command {
    Command::Exchange { opening: opening_id(), booking: booking_id(OLD), exchange: Box::new(request) }
}

fn check_in(offline_s: Option<i64>) -> Command {
    let arrival = Arrival {
        reference: nth_reference(0),
        showing: Some(showing_id(EVENING_SHOWING)),
        door: "North".to_owned(),
        seats: Vec::new(),
        entered_at: offline_s.map(at),
        refuses_unpaid: true,
    };
    Command::CheckIn { check_in: CheckInId(Uuid::from_u128(0x5000)), arrival }
}

impl Scenario {
    fn holding(mut self, names: &[&str]) -> Self {
        self.execute(hold(NEW, Ticket::HOUSE, names));
        self
    }

    #[track_caller]
    fn exchanged(&mut self, request: ExchangeRequest) -> BookingExchanged {
        let Event::BookingExchanged(event) = self.execute(exchange(request)) else {
            panic!("not an exchange")
        };
        event
    }

    fn free_seats(&self, names: &[&'static str]) -> Vec<&'static str> {
        let is_free = |name: &&str| self.when(hold(7, Ticket::HOUSE, &[name])).decision.is_ok();
        names.iter().copied().filter(is_free).collect()
    }

    #[track_caller]
    fn refusal_of(&self, command: Command) -> &'static str {
        self.when(command).decision.unwrap_err().kind()
    }
}

/// The credit, the difference, and whether a refund is due for the old booking.
fn money(event: &BookingExchanged) -> (Option<Money>, Option<Difference>, bool) {
    let link = event.new.exchanged_from.clone().unwrap();
    (link.credit, link.difference, event.old.refund().is_some())
}

#[test]
fn a_payment_at_the_venue_counts_towards_the_new_price_and_is_not_refunded() {
    let dearer = sold_at_the_counter().holding(&["A1", "A2"]).exchanged(request());
    assert_eq!(money(&dearer), (Some(won(20_000)), difference(20_000), false));

    let cheaper = sold_at_the_counter().holding(&["B3"]).exchanged(request());
    assert_eq!(money(&cheaper), (Some(won(20_000)), difference(-10_000), false));
}

#[test]
fn a_fans_booking_is_credited_only_once_it_is_paid() {
    let mut sale = booked(ANN, Actor::Visitor(ANN)).holding(&["A1"]);
    assert_eq!(money(&sale.clone().exchanged(request())), (None, difference(20_000), false));

    sale.execute(Command::RecordPayment { booking: booking_id(OLD), amount: won(20_000) });
    assert_eq!(money(&sale.exchanged(request())), (Some(won(20_000)), difference(0), false));
}

#[test]
fn an_online_payment_is_left_to_the_shop_to_refund() {
    let exchanged = booked(ANN, Actor::Merchant("shop".into())).holding(&["A1"]).exchanged(request());
    assert_eq!(money(&exchanged), (None, difference(20_000), true));
}

#[test]
fn an_exchange_frees_the_old_seats_and_the_old_ticket_names_the_new_booking() {
    let mut sale = sold_at_the_counter().holding(&["A1"]);
    let exchanged = sale.exchanged(request());

    assert_eq!(sale.free_seats(&["A1", "B1", "B2"]), ["B1", "B2"]);
    assert_eq!(exchanged.new.exchanged_from.unwrap().booking, booking_id(OLD));
    let new = exchanged.old.exchanged_for.unwrap();
    assert_eq!(new.booking, booking_id(NEW));
    sale.when(check_in(None)).then_refused(Refusal::BookingExchanged { new: new.clone() });
    sale.when_by(desk(), cancel(OLD)).then_refused(Refusal::BookingExchanged { new });
}

#[test]
fn cancelling_the_new_booking_refunds_the_credit_and_the_difference() {
    let mut sale = sold_at_the_counter().holding(&["A1", "A2"]);
    sale.exchanged(request());

    let Event::BookingCancelled(cancelled) = sale.execute_as(desk(), cancel(NEW)) else { panic!() };
    assert!(cancelled.refund().is_some());
    assert_eq!(cancelled.fares.total(&cancelled.freed, |_| None), Some(won(40_000)));
}

#[test]
fn an_adults_ticket_becomes_a_youths_on_the_same_seat() {
    let ticket_types = [(seats(&["B2"]).remove(0), "Youth".to_owned())].into();
    let mut sale = sold_at_the_counter();
    let exchanged =
        sale.exchanged(ExchangeRequest { hold: None, keep: seats(&["B1", "B2"]), ticket_types, ..request() });

    assert_eq!(money(&exchanged), (Some(won(20_000)), difference(-2_000), false));
    assert!(sale.free_seats(&["B1", "B2"]).is_empty());
    sale.execute_as(desk(), cancel(NEW));
    assert_eq!(sale.free_seats(&["B1", "B2"]), ["B1", "B2"]);
}

#[test]
fn a_kept_seat_keeps_its_price_after_a_rise() {
    let mut sale = sold_at_the_counter();
    let prices = serde_json::from_value(json!({"category_prices": {"Standard": won(15_000)}})).unwrap();
    sale.execute_with_fresh_id(change_showing_command(ShowingPatch {
        prices: Some(prices),
        ..Default::default()
    }));

    let mut sale = sale.holding(&["B3"]);
    let exchanged = sale.exchanged(ExchangeRequest { keep: seats(&["B2"]), ..request() });
    assert_eq!(money(&exchanged).1, difference(5_000));
    assert_eq!(sale.free_seats(&["B1", "B2", "B3"]), ["B1"]);
}

#[test]
fn only_the_old_bookings_seats_can_be_kept_and_only_in_its_showing() {
    let keeping = |names| exchange(ExchangeRequest { keep: seats(names), ..request() });
    sold_at_the_counter().holding(&["A1"]).when(keeping(&["B3"])).then_invalid("keep");

    let mut sale = sold_at_the_counter();
    sale.execute(matinee_hold());
    sale.when(keeping(&["B1"])).then_invalid("keep");
}

fn matinee_hold() -> Command {
    let mut command = hold(NEW, Ticket::HOUSE, &["A1"]);
    if let Command::Hold { showing, .. } = &mut command {
        *showing = showing_id("matinee");
    }
    command
}

#[test]
fn staff_can_correct_the_amount() {
    let paid = [(seats(&["A1"]).remove(0), won(15_000))].into();
    let exchanged = sold_at_the_counter().holding(&["A1"]).exchanged(ExchangeRequest { paid, ..request() });
    assert_eq!(money(&exchanged).1, difference(-5_000));
}

#[test]
fn an_exchange_is_refused_if_its_difference_has_changed_since_staff_settled_it() {
    let settled = exchange(ExchangeRequest { difference: difference(0), ..request() });
    let mut sale = sold_at_the_counter().holding(&["A1"]);
    sale.when(settled.clone()).then_accepted();

    sale.execute_as(desk(), cancel_seat(OLD, "B2"));
    sale.when(settled).then_refused(Refusal::OtherDifference { difference: difference(10_000) });
}

#[test]
fn a_booking_is_exchanged_once_and_the_request_can_be_repeated() {
    let mut sale = sold_at_the_counter().holding(&["A1"]);
    sale.execute(hold(8, Ticket::HOUSE, &["A2"]));
    sale.exchanged(request());

    sale.when(exchange(request())).then_repeated();
    let second = ExchangeRequest { new_booking: booking_id(8), hold: Some(hold_id(8)), ..request() };
    assert_eq!(sale.refusal_of(exchange(second)), "booking-cancelled");
}

#[test]
fn an_exchange_needs_a_live_staff_hold_and_a_ticket_that_is_not_checked_in() {
    let mut fans_hold = sold_at_the_counter();
    fans_hold.execute(hold(NEW, ANN, &["A1"]));
    assert_eq!(fans_hold.refusal_of(exchange(request())), "unknown-hold");

    let mut expired = sold_at_the_counter().holding(&["A1"]).at(at(400));
    expired.run_due_timers();
    assert_eq!(expired.refusal_of(exchange(request())), "hold-over");

    let mut inside = sold_at_the_counter().holding(&["A1"]);
    inside.execute(check_in(None));
    assert_eq!(inside.refusal_of(exchange(request())), "already-in");
}

#[test]
fn a_closed_opening_allows_exchanges() {
    sold_at_the_counter().and(closed_event(at(9))).holding(&["A1"]).exchanged(request());
}

#[test]
fn a_venues_key_must_cover_both_bookings() {
    let mut sale = sold_at_the_counter();
    sale.execute(matinee_hold());
    let at_venues = |names: &[&str]| {
        let venues = VenueAccess::Only(names.iter().copied().map(name_key).collect());
        sale.decide(Request { venues, ..sale.request(desk(), exchange(request())) })
    };

    at_venues(&["Jeju"]).then_refused(Refusal::OtherVenue);
    at_venues(&["Seoul"]).then_refused(Refusal::OtherVenue);
    at_venues(&["Jeju", "Seoul"]).then_accepted();
}

/// An exchange of the old booking in `old` for A1 and A2 in `new`, after its first step.
struct Started {
    old: Scenario,
    new: Scenario,
    start: Command,
}

fn end(is_made: bool) -> Command {
    Command::EndExchange { booking: booking_id(OLD), new_booking: booking_id(NEW), is_made }
}

impl Started {
    fn new() -> Self {
        let mut old = sold_at_the_counter();
        let new = cinema().holding(&["A1", "A2"]);
        let start = Command::StartExchange {
            booking: booking_id(OLD),
            new_opening: OpeningId::new("next-week").unwrap(),
            exchange: Box::new(request()),
            quote: Box::new(new.opening.quote_exchange(&VenueAccess::All, &request()).unwrap()),
        };

        old.execute_as(Actor::Operator("till-1 wrong day".into()), start.clone());
        Self { old, new, start }
    }

    fn unfinished(&self) -> Option<Box<UnfinishedExchange>> {
        let Ok(CommandResult::Booking { unfinished_exchange, .. }) =
            self.old.opening.booking(&VenueAccess::All, booking_id(OLD))
        else {
            panic!("the old booking must exist")
        };
        unfinished_exchange
    }

    fn book(&self) -> Command {
        let UnfinishedExchange { new, order, .. } = *self.unfinished().unwrap();
        let old = ExchangeLink { opening: opening_id(), booking: booking_id(OLD), ..new };
        Command::BookExchange { booking: booking_id(NEW), old: Box::new(old), order: Box::new(order) }
    }
}

/// One command of each kind, for `digests.rs`.
pub(super) fn sample_commands() -> Vec<Command> {
    let started = Started::new();
    vec![exchange(request()), started.start.clone(), started.book(), end(true)]
}

#[test]
fn across_openings_the_new_booking_has_the_money_and_the_old_one_ends_without_a_refund() {
    let mut exchange = Started::new();
    assert_eq!(&*exchange.unfinished().unwrap().key, "till-1");

    let Event::BookingConfirmed(new) = exchange.new.execute(exchange.book()) else { panic!() };
    let link = new.exchanged_from.unwrap();
    assert_eq!((link.credit, link.difference), (Some(won(20_000)), difference(20_000)));

    assert_eq!(exchange.old.execute(end(true)).refund(), None);
    assert_eq!(exchange.old.free_seats(&["B1", "B2"]), ["B1", "B2"]);
    assert_eq!(exchange.unfinished(), None);
}

#[test]
fn an_unfinished_exchange_keeps_the_old_booking_as_it_is_but_an_offline_check_in_is_recorded() {
    let old = Started::new().old.holding(&["A1"]);
    let another = exchange(ExchangeRequest { new_booking: booking_id(8), ..request() });
    let pay = Command::RecordPayment { booking: booking_id(OLD), amount: won(1) };
    let moved = move_booking_command(&["B2", "B3"], None);

    for command in [cancel(OLD), cancel_seat(OLD, "B1"), moved, check_in(None), pay, another] {
        assert_eq!(old.refusal_of(command), "exchange-unfinished");
    }
    old.when(check_in(Some(1))).then_accepted();
}

#[test]
fn an_opening_is_not_archived_before_its_unfinished_exchange_has_ended() {
    let mut old = Started::new().old;
    old.staff(Command::Close);
    old.now = old.opening.over_at().plus_s(200 * 86_400);
    old.run_due_timers();
    assert_eq!(old.opening.archived_from(), None);

    old.execute(end(true));
    assert!(old.opening.archived_from().is_some());
}

#[test]
fn an_undone_exchange_leaves_the_old_booking_valid_and_cannot_be_revived() {
    let mut exchange = Started::new();
    let book = exchange.book();
    exchange.new.execute_as(desk(), release(NEW, Ticket::HOUSE));
    exchange.old.execute(end(false));

    exchange.old.when(check_in(None)).then_accepted();
    assert_eq!(exchange.new.refusal_of(book), "hold-over");
    exchange.old.when(exchange.start).then_repeated();
    exchange.old.when(end(true)).then_already_applied();
}

#[test]
fn an_expired_hold_never_becomes_the_new_booking_although_a_payment_would_be_in_time() {
    let exchange = Started::new();
    let book = exchange.book();
    let mut new = exchange.new.at(at(400));
    new.run_due_timers();

    assert_eq!(new.refusal_of(book), "hold-over");
    new.when_by(desk(), confirm(8, NEW, "cash")).then_accepted();
}

#[test]
fn the_new_booking_is_not_made_in_a_showing_that_was_cancelled_a_moment_ago() {
    let mut exchange = Started::new();
    let cancel_showing = change_showing_command(ShowingPatch { cancelled: Some(true), ..Default::default() });
    exchange.new.execute_with_fresh_id(cancel_showing);

    exchange.new.when(exchange.book()).then_invalid("hold");
}

#[test]
fn cancelling_a_showing_waits_for_an_exchange_but_cancels_its_other_bookings() {
    let mut old = Started::new().old;
    old.execute(hold(2, Ticket::HOUSE, &["A1"]));
    old.execute_as(desk(), confirm(2, 2, "second"));
    old.execute_with_fresh_id(change_showing_command(ShowingPatch {
        cancelled: Some(true),
        ..Default::default()
    }));
    let refunded = |sale: &mut Scenario| -> Vec<_> {
        sale.run_due_timers().iter().filter_map(Event::refund).map(|refund| refund.booking).collect()
    };
    assert_eq!(refunded(&mut old), [booking_id(2)]);

    let mut finished = old.clone();
    finished.execute(end(true));
    assert_eq!(refunded(&mut finished), []);

    old.execute(end(false));
    assert_eq!(refunded(&mut old), [booking_id(OLD)]);
}
