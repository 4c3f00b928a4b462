//! Tests of the rule that a hall with prices prices every seat on sale.

use serde_json::{Value, from_value, json};
use usher_events::event::Event;
use usher_events::plan::{OpensAt, Plan, SeatKind, Showing};
use usher_events::prices::Prices;

use super::fixtures::*;
use super::showings::change_showing_command;
use super::{Command, Refusal, Scenario, at, given};
use crate::{BestSeatsRequest, Relaxation, Schedule, ShowingPatch};

fn prices(amounts: &[(&str, u64)]) -> Prices {
    let priced = amounts
        .iter()
        .map(|(name, amount)| ((*name).to_owned(), json!({"amount": amount, "currency": "KRW"})));
    from_value(json!({"category_prices": Value::from_iter(priced)})).unwrap()
}

/// Row A is Prime, B1 to B3 are Standard, and B4, which a pillar blocks, is a Box.
fn plan_with(amounts: &[(&str, u64)]) -> Plan {
    let mut plan = hall_plan();
    plan.seating.categories =
        from_value(json!([{"name": "Prime"}, {"name": "Standard"}, {"name": "Box"}])).unwrap();
    let categories = ["Prime"; 4].into_iter().chain(["Standard"; 3]).chain(["Box"]);
    for (seat, category) in
        plan.seating.zones[0].rows.iter_mut().flat_map(|row| &mut row.seats).zip(categories)
    {
        seat.category = category.to_owned();
    }
    plan.details.category_prices = prices(amounts).category_prices;
    plan
}

fn schedule_with(plan: Plan, prices: Prices) -> Schedule {
    let showings = vec![Showing { prices, ..showing(EVENING_SHOWING) }];
    Schedule { plans: [(plan_name("hall"), plan)].into(), showings, ..schedule() }
}

/// A sale with Ann inside, as any release may have stored it.
fn stored_sale(plan: Plan, prices: Prices) -> Scenario {
    let mut events = ann_inside();
    events[0] = scheduled_event_from(schedule_with(plan, prices));
    given(events)
}

fn reprice(amounts: &[(&str, u64)]) -> Command {
    change_showing_command(ShowingPatch { prices: Some(prices(amounts)), ..ShowingPatch::default() })
}

fn unpriced(field: &str, category: &str) -> Refusal {
    let problem =
        format!("the category `{category}` has no price: add one to `category_prices`, or 0 if it is free");
    Refusal::invalid(field, problem)
}

#[test]
fn an_opening_is_scheduled_only_if_each_showing_prices_every_seat_or_none() {
    let scheduling = |in_plan, own| {
        given([]).when(Command::Schedule(Box::new(schedule_with(plan_with(in_plan), prices(own)))))
    };

    scheduling(&[("Prime", 9_000)], &[]).then_refused(unpriced("showings[0].prices", "Standard"));
    scheduling(&[], &[("Standard", 9_000)]).then_refused(unpriced("showings[0].prices", "Prime"));

    scheduling(&[("Prime", 9_000), ("Standard", 0)], &[]).then_accepted();
    scheduling(&[("Prime", 9_000)], &[("Standard", 7_000)]).then_accepted();
    scheduling(&[], &[]).then_accepted();
}

#[test]
fn house_seats_and_seats_that_go_on_sale_later_need_a_price() {
    let box_seat = || seats(&["B4"]).remove(0);
    let mut later = plan_with(&[("Prime", 9_000), ("Standard", 7_000)]);
    let mut house = later.clone();
    later.details.opens_at.insert(box_seat(), OpensAt(at(60)));
    house.details.kinds.insert(box_seat(), SeatKind::House);
    for plan in [&mut later, &mut house] {
        plan.details.blocked.clear();
    }

    for plan in [later, house] {
        let command = Command::Schedule(Box::new(schedule_with(plan, Prices::default())));
        given([]).when(command).then_refused(unpriced("showings[0].prices", "Box"));
    }
}

#[test]
fn a_blocked_seat_goes_on_sale_only_with_a_price_and_then_cannot_lose_it() {
    let plan = plan_with(&[("Prime", 9_000), ("Standard", 7_000)]);
    let mut sale = stored_sale(plan.clone(), Prices::default());
    let unblock = || Command::UnblockSeats { showing: showing_id(EVENING_SHOWING), seats: seats(&["B4"]) };
    sale.when(unblock()).then_refused(unpriced("free", "Box"));

    sale.execute_with_fresh_id(reprice(&[("Box", 5_000)]));
    sale.execute_with_fresh_id(unblock());
    sale.when(reprice(&[])).then_refused(unpriced("prices", "Box"));

    sale.execute(hold(1, ANN, &["A1"]));
    sale.execute_with_fresh_id(Command::AddPlan { name: plan_name("twin"), plan: plan.into() });
    let patch =
        ShowingPatch { plan: Some(plan_name("twin")), prices: Some(prices(&[])), ..ShowingPatch::default() };
    sale.when(change_showing_command(patch)).then_refused(unpriced("prices", "Box"));
}

#[test]
fn a_new_showing_new_prices_or_another_hall_cannot_leave_seats_without_a_price() {
    let mut sale = stored_sale(plan_with(&[("Prime", 9_000)]), prices(&[("Standard", 7_000)]));
    let add = |own| Command::AddShowing {
        showing: Showing { prices: prices(own), ..showing("late") },
        start_offset_s: 0,
    };

    sale.when(add(&[])).then_refused(unpriced("prices", "Standard"));
    sale.when(add(&[("Standard", 0)])).then_accepted();
    sale.when(reprice(&[("Prime", 8_000)])).then_refused(unpriced("prices", "Standard"));

    let to_bare_hall = sale.prepare_hall_change("bare", |plan| *plan = plan_with(&[]));
    sale.when(to_bare_hall).then_refused(unpriced("prices", "Prime"));
}

#[test]
fn a_seat_without_a_category_is_named_in_the_refusal() {
    let own = from_value(json!({"seat_prices": {"A1": {"amount": 1, "currency": "KRW"}}})).unwrap();
    let command = change_showing_command(ShowingPatch { prices: Some(own), ..ShowingPatch::default() });

    let problem = "the seat `A2` has no price: add one to `seat_prices`, or 0 if it is free";
    given(open_events()).when(command).then_refused(Refusal::invalid("prices", problem));
}

#[test]
fn a_stored_showing_sells_only_its_priced_seats_until_staff_repair_it() {
    let mut sale = stored_sale(plan_with(&[("Prime", 9_000)]), Prices::default());
    sale.when(hold(1, ANN, &["A1", "B1"])).then_refused(unpriced("seats", "Standard"));
    sale.execute(hold(1, ANN, &["A1"]));
    sale.when(swap(1, ANN, &["B1"])).then_refused(unpriced("seats", "Standard"));

    let postponed = ShowingPatch { starts_at: Some(at(90_000)), ..ShowingPatch::default() };
    let cancelled = ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() };
    for patch in [postponed, cancelled] {
        sale.when(change_showing_command(patch)).then_accepted();
    }

    sale.execute_with_fresh_id(reprice(&[("Standard", 7_000)]));
    sale.when(swap(1, ANN, &["B1"])).then_accepted();
}

#[test]
fn the_best_seats_of_a_stored_showing_are_among_those_with_a_price() {
    for (category, row) in [("Prime", "A"), ("Standard", "B")] {
        let command = Command::HoldBest {
            hold: hold_id(1),
            ticket: ANN,
            showing: showing_id(EVENING_SHOWING),
            best: BestSeatsRequest { count: 1, category: None, relax: Relaxation::Single, wheelchair: false },
            ticket_types: Vec::new(),
        };

        let event =
            stored_sale(plan_with(&[(category, 9_000)]), Prices::default()).when(command).then_accepted();
        assert!(
            matches!(&event, Event::SeatsHeld(held) if held.seats[0].as_str().starts_with(row)),
            "{event:?}"
        );
    }
}
