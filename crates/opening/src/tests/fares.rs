//! Tests of ticket types, price changes and reported amounts.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use usher_events::event::Event;
use usher_events::ids::{Actor, PaymentId, SeatId};
use usher_events::plan::{Money, Plan};
use usher_events::prices::MAX_AMOUNT;
use usher_events::time::Timestamp;

use super::fixtures::*;
use super::showings::change_showing_command;
use super::staff::move_booking_command;
use super::{Command, CommandResult, Refusal, Scenario, given};
use crate::{BestSeatsRequest, Relaxation, ShowingPatch};

fn korean_won(amount: u64) -> Money {
    Money { amount, currency: "KRW".to_owned() }
}

fn map_by_seat_id<T>(pairs: impl IntoIterator<Item = (&'static str, T)>) -> BTreeMap<SeatId, T> {
    pairs.into_iter().map(|(seat, value)| (SeatId::new(seat).unwrap(), value)).collect()
}

/// Row A is Prime and row B Standard; only Standard has a youth price.
pub(super) fn add_prices(plan: &mut Plan) {
    plan.seating.categories =
        serde_json::from_value(json!([{"name": "Prime"}, {"name": "Standard"}])).unwrap();
    for (row, category) in plan.seating.zones[0].rows.iter_mut().zip(["Prime", "Standard"]) {
        row.seats.iter_mut().for_each(|seat| seat.category = category.to_owned());
    }
    let types =
        json!([{"name": "Adult"}, {"name": "Youth", "category_prices": {"Standard": korean_won(8_000)}}]);
    let prices = json!({"Prime": korean_won(20_000), "Standard": korean_won(10_000)});
    plan.details = serde_json::from_value(json!({"category_prices": prices, "ticket_types": types})).unwrap();
}

fn priced_sale_scenario() -> Scenario {
    let mut sale = given(ann_and_ben_inside());
    let change = sale.prepare_hall_change("priced", add_prices);
    sale.execute_with_fresh_id(change);
    sale
}

fn with_ticket_types(mut command: Command, types: &[(&'static str, &str)]) -> Command {
    if let Command::Hold { ticket_types, .. } | Command::Swap { ticket_types, .. } = &mut command {
        *ticket_types = map_by_seat_id(types.iter().map(|(seat, name)| (*seat, (*name).to_owned())));
    }
    command
}

fn confirm_with_amounts(booking: u8, amounts: impl IntoIterator<Item = (&'static str, Money)>) -> Command {
    let mut command = confirm(booking, 1, &format!("pay-{booking}"));
    if let Command::Confirm { paid, .. } = &mut command {
        *paid = map_by_seat_id(amounts);
    }
    command
}

fn reprice_command(prices: Value) -> Command {
    change_showing_command(ShowingPatch {
        prices: Some(serde_json::from_value(prices).unwrap()),
        ..ShowingPatch::default()
    })
}

impl Scenario {
    /// Formats the seat, ticket type and price of each seat in a command's hold or booking.
    fn describe_fares(&self, command: &Command) -> String {
        let (CommandResult::Hold { places, .. } | CommandResult::Booking { places, .. }) =
            self.command_result(command)
        else {
            panic!()
        };
        let places = places.places().into_iter();
        let lines =
            places.map(|it| format!("{} {} {}", it.seat, it.ticket_type.unwrap(), it.price.unwrap().amount));
        lines.collect::<Vec<_>>().join(", ")
    }

    /// Executes a payment that must end in a refund, and returns the refund's amount.
    #[track_caller]
    fn execute_and_get_refund(&mut self, command: Command) -> Option<u64> {
        self.execute(command.clone());
        let CommandResult::Refund { amount, .. } = self.command_result(&command) else {
            panic!("expected `CommandResult::Refund`")
        };
        amount.map(|amount| amount.amount)
    }
}

#[test]
fn ticket_type_defaults_to_the_first_and_must_be_sold_in_the_category() {
    let mut sale = priced_sale_scenario();
    for (seat, name) in [("B1", "Martian"), ("A1", "Youth"), ("B3", "Youth")] {
        sale.when(with_ticket_types(hold(1, ANN, &["A1", "B1"]), &[(seat, name)]))
            .then_invalid(&format!("ticket_types.{seat}"));
    }
    sale.execute(with_ticket_types(hold(1, ANN, &["A1", "B1"]), &[("B1", "Youth")]));
    assert_eq!(sale.describe_fares(&release(1, ANN)), "A1 Adult 20000, B1 Youth 8000");
    sale.execute_with_fresh_id(with_ticket_types(swap(1, ANN, &["A1", "B1"]), &[("B1", "Adult")]));
    assert_eq!(sale.describe_fares(&release(1, ANN)), "A1 Adult 20000, B1 Adult 10000");
}

#[test]
fn holds_and_bookings_keep_their_prices_after_repricing() {
    let mut sale = priced_sale_scenario();
    sale.execute(hold(1, ANN, &["B1"]));
    sale.execute_with_fresh_id(reprice_command(json!({"category_prices": {"Standard": korean_won(12_000)}})));
    sale.execute_with_fresh_id(swap(1, ANN, &["B1", "B2"]));
    sale.execute(confirm_with_seats(1, 1, "card", &["B1", "B2"]));
    sale.execute_with_fresh_id(reprice_command(json!({})));
    assert_eq!(sale.describe_fares(&cancel(1)), "B1 Adult 10000, B2 Adult 12000");
    sale.execute(hold(2, BEN, &["B3"]));
    assert_eq!(sale.describe_fares(&release(2, BEN)), "B3 Adult 10000");
}

#[test]
fn paid_amounts_survive_a_move_and_zero_amounts_are_not_refunded() {
    let mut sale = priced_sale_scenario();
    sale.execute(with_ticket_types(hold(1, ANN, &["A1", "B1"]), &[("B1", "Youth")]));
    sale.execute(confirm_with_amounts(1, [("A1", korean_won(18_000)), ("B1", korean_won(0))]));
    sale.execute_with_fresh_id(move_booking_command(&["B2", "A2"], None));
    assert_eq!(sale.describe_fares(&cancel(1)), "B2 Youth 0, A2 Adult 18000");
    assert_eq!(sale.execute(cancel_seat(1, "B2")).refund(), None);
    assert!(sale.execute(cancel(1)).refund().is_some());
}

#[test]
fn cancelling_refunds_shop_confirmed_bookings_but_not_visitor_confirmed_ones() {
    let mut sale = priced_sale_scenario();
    sale.execute_with_fresh_id(change_policy(json!({"payment": "none"})));
    sale.execute(hold(1, ANN, &["A1"]));
    sale.execute(hold(2, BEN, &["A2"]));
    sale.when_by(Actor::Visitor(ANN), confirm_with_amounts(1, [("A1", korean_won(1))])).then_invalid("paid");
    sale.execute_as(Actor::Visitor(ANN), confirm(1, 1, "typed"));
    sale.execute(confirm(2, 2, "card"));
    assert_eq!([1, 2].map(|booking| sale.execute(cancel(booking)).refund().is_some()), [false, true]);
}

#[test]
fn a_refund_amount_is_either_what_was_paid_or_unknown() {
    let mut sale = priced_sale_scenario();
    sale.execute(hold(1, ANN, &["B1"]));
    let payment = usher_events::ids::PaymentId(uuid::Uuid::from_u128(0x6000));
    sale.execute(Command::StartPayment { hold: hold_id(1), payment, pay_by: None });
    sale.execute(Command::EndPayment { hold: hold_id(1), payment });
    sale.execute_with_fresh_id(swap(1, ANN, &["A1", "A2"]));
    sale.execute(release(1, ANN));
    let dearer = sale.prepare_hall_change("dearer", |plan| {
        add_prices(plan);
        plan.details.category_prices.insert("Prime".to_owned(), korean_won(50_000));
    });
    sale.execute_with_fresh_id(dearer);
    assert_eq!(sale.execute_and_get_refund(confirm(1, 1, "for the old seat or the new ones")), None);
    assert_eq!(sale.execute_and_get_refund(confirm_with_seats(2, 1, "old", &["B1"])), None);
    assert_eq!(sale.execute_and_get_refund(confirm_with_seats(3, 1, "new", &["A2", "A1"])), Some(40_000));
    assert_eq!(
        sale.execute_and_get_refund(confirm_with_amounts(4, [("B1", korean_won(9_000))])),
        Some(9_000)
    );
    assert!(matches!(
        sale.when(confirm_with_amounts(5, [("B1", korean_won(0))])).decision,
        Err(Refusal::HoldOver { .. })
    ));
}

#[test]
fn a_refund_amount_is_unknown_if_a_swap_changed_the_total() {
    let by_swap = [
        (with_ticket_types(swap(1, ANN, &["B2"]), &[("B2", "Youth")]), [Some(8_000), Some(8_000)], "B2"),
        (swap(1, ANN, &["A1"]), [None, Some(20_000)], "A1"),
        (with_ticket_types(swap(1, ANN, &["B1"]), &[("B1", "Adult")]), [None, None], "B1"),
    ];
    for (swap, expected, seat) in by_swap {
        let mut sale = priced_sale_scenario();
        sale.execute(with_ticket_types(hold(1, ANN, &["B1"]), &[("B1", "Youth")]));
        sale.execute_with_fresh_id(swap);
        sale.execute(release(1, ANN));
        let payments = [confirm(1, 1, "unnamed"), confirm_with_seats(2, 1, "named", &[seat])];
        assert_eq!(payments.map(|payment| sale.execute_and_get_refund(payment)), expected, "{seat}");
    }
}

#[test]
fn mixing_two_currencies_in_one_hold_is_refused() {
    let mut sale = given(ann_and_ben_inside());
    let in_currency = |currency| {
        let price = json!({"amount": 2_000, "currency": currency});
        let plan = hall_plan();
        let seat_prices = BTreeMap::from_iter(plan.seating.seats().map(|seat| (&seat.seat_guid, &price)));
        reprice_command(json!({"seat_prices": seat_prices}))
    };
    sale.execute_with_fresh_id(in_currency("EUR"));
    sale.execute(hold(1, ANN, &["B1"]));
    sale.when(confirm_with_amounts(1, [("B1", korean_won(1))])).then_invalid("paid.B1.currency");
    sale.execute_with_fresh_id(swap(1, ANN, &["A1"]));
    sale.execute_with_fresh_id(in_currency("KRW"));
    sale.when(swap(1, ANN, &["A1", "A2"])).then_invalid("seats");
}

#[test]
fn invalid_amounts_currencies_types_and_dates_are_refused_with_the_field() {
    let mut sale = priced_sale_scenario();
    sale.execute(hold(1, ANN, &["A1"]));
    let money = |currency: &str| Money { amount: 1, currency: currency.to_owned() };
    for (amount, field) in
        [(korean_won(MAX_AMOUNT + 1), "amount"), (money("EUR"), "currency"), (money("WON"), "currency")]
    {
        sale.when(confirm_with_amounts(1, [("A1", amount.clone())]))
            .then_invalid(&format!("paid.A1.{field}"));
        sale.when(reprice_command(json!({"category_prices": {"Prime": amount}})))
            .then_invalid(&format!("prices.category_prices.Prime.{field}"));
    }
    sale.when(reprice_command(json!({"category_prices": {"Gold": korean_won(1)}})))
        .then_invalid("prices.category_prices");
    sale.when(reprice_command(json!({"ticket_types": [{"name": "A"}, {"name": "A"}]})))
        .then_invalid("prices.ticket_types[1].name");
    let starts_at = Some(Timestamp::parse_rfc3339("-009000-01-01T00:00:00Z").unwrap());
    sale.when(change_showing_command(ShowingPatch { starts_at, ..ShowingPatch::default() }))
        .then_invalid("starts_at");
    let mut plan = hall_plan();
    plan.details.seat_prices = map_by_seat_id([("A1", money("WON"))]);
    sale.when(Command::AddPlan { name: plan_name("won"), plan: plan.into() })
        .then_invalid("details.seat_prices.A1.currency");
}

#[test]
fn a_sale_at_plan_prices_is_written_in_log_format_1() {
    let mut sale = given(ann_inside());
    let events = [hold(1, ANN, &["A1"]), confirm(1, 1, "card"), cancel(1), confirm(2, 1, "again")]
        .map(|it| sale.execute(it));
    assert_eq!(events.each_ref().map(Event::format), [1; 4]);
}

#[test]
fn best_seats_are_chosen_among_those_on_which_the_ticket_types_are_sold() {
    let best = |types: &[&str]| Command::HoldBest {
        hold: hold_id(1),
        ticket: ANN,
        showing: showing_id(EVENING_SHOWING),
        best: BestSeatsRequest { count: 2, category: None, relax: Relaxation::Single, wheelchair: false },
        ticket_types: types.iter().map(|name| (*name).to_owned()).collect(),
    };
    let row_for = |sale: &Scenario, types| match sale.when(best(types)).then_accepted() {
        Event::SeatsHeld(held) => held.seats[0].as_str()[..1].to_owned(),
        other => panic!("{other:?}"),
    };
    let mut sale = priced_sale_scenario();
    sale.when(best(&["Adult", "Senior"])).then_invalid("best.ticket_types");

    sale.execute(hold(2, BEN, &["B1"]));
    // Taking two of row B's three free seats would leave a single seat, so two adults get row A. A party with a youth
    // ticket still gets row B, because that ticket is not sold in row A.
    assert_eq!([row_for(&sale, &["Adult", "Adult"]), row_for(&sale, &["Adult", "Youth"])], ["A", "B"]);
    sale.execute(hold(3, BEN, &["B2", "B3"]));
    let refused = sale.when(best(&["Adult", "Youth"])).decision;
    assert!(matches!(refused, Err(Refusal::NoSuchChoice { free: 1, .. })), "{refused:?}");
}

/// Ann held B1 for 10,000 won, and has swapped it for `names`.
fn swapped_to(names: &[&str]) -> Scenario {
    let mut sale = priced_sale_scenario();
    sale.execute(hold(1, ANN, &["B1"]));
    sale.execute_with_fresh_id(swap(1, ANN, names));
    sale
}

fn is_booked_by(sale: &Scenario, confirmation: Command) -> bool {
    matches!(sale.when(confirmation).then_accepted(), Event::BookingConfirmed(_))
}

fn start_payment() -> Command {
    Command::StartPayment { hold: hold_id(1), payment: PaymentId(uuid::Uuid::from_u128(7)), pay_by: None }
}

#[test]
fn a_bare_confirmation_after_a_swap_to_dearer_seats_is_refunded_even_if_the_fan_locked_the_hold() {
    let mut sale = swapped_to(&["A1", "A2"]);
    assert!(!is_booked_by(&sale, confirm(1, 1, "card")));

    sale.execute_as(Actor::Visitor(ANN), start_payment());
    sale.execute(confirm(1, 1, "card"));
    let result = sale.command_result(&confirm(1, 1, "card"));
    assert!(matches!(result, CommandResult::Refund { cause: "other-seats", amount: None, .. }), "{result:?}");
}

#[test]
fn dearer_seats_are_booked_if_the_shop_names_them_or_locked_the_hold_after_the_swap() {
    let mut sale = swapped_to(&["A1"]);
    assert!(is_booked_by(&sale, confirm_with_seats(1, 1, "card", &["A1"])));
    assert!(is_booked_by(&sale, confirm_with_amounts(1, [("A1", korean_won(20_000))])));

    sale.execute_as(Actor::Merchant("shop".into()), start_payment());
    assert!(is_booked_by(&sale, confirm(1, 1, "card")));
}

#[test]
fn a_bare_confirmation_is_booked_if_swaps_have_left_the_price_no_higher() {
    assert!(is_booked_by(&swapped_to(&["B2"]), confirm(1, 1, "card")));

    let mut back_again = swapped_to(&["A1"]);
    back_again.execute_with_fresh_id(swap(1, ANN, &["B3"]));
    assert!(is_booked_by(&back_again, confirm(1, 1, "card")));
}
