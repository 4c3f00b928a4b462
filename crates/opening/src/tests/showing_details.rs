//! A showing's film details and the basis of its prices.

use std::collections::BTreeMap;

use serde_json::json;
use usher_events::calendar::business_day_at;
use usher_events::plan::Showing;
use usher_events::prices::{PriceBasis, Prices};
use usher_events::venues::showings_in;

use super::fixtures::*;
use super::programmes::*;
use super::{Command, Scenario};
use crate::ShowingPatch;

fn priced(amount: u64) -> Prices {
    serde_json::from_value(json!({"category_prices": {"Standard": {"amount": amount, "currency": "KRW"}}}))
        .unwrap()
}

fn sale_of(showing: Showing) -> Scenario {
    let mut plan = usher_testing::halls::one_row_plan(&["A1".to_owned()]);
    plan.seating.categories = serde_json::from_value(json!([{"name": "Standard"}])).unwrap();
    plan.seating.zones[0].rows[0].seats[0].category = "Standard".to_owned();
    plan.details.category_prices = priced(14_000).category_prices;

    let mut schedule = week([showing]);
    schedule.plans.insert(plan_name("hall"), plan);
    published(schedule)
}

fn outcome(sale: &Scenario, command: Command) -> Showing {
    showings_in(&sale.when(command).then_accepted())[0].clone()
}

#[test]
fn a_new_title_must_state_the_code_rating_and_distributor_that_the_showing_has() {
    let text = |text: &str| Some(text.to_owned());
    let sale = sale_of(Showing {
        title: "Paper Moons".to_owned(),
        film_code: text("2036"),
        age_rating: text("All"),
        distributor: text("Lumen"),
        ..film("a", 0)
    });
    let titled = |title: &str| ShowingPatch { title: text(title), ..ShowingPatch::default() };
    let details = |patch| {
        let after = outcome(&sale, change("a", patch));
        [after.film_code, after.age_rating, after.distributor]
    };

    let rated =
        ShowingPatch { film_code: Some(None), age_rating: Some(text("19")), ..titled("Winter Train") };

    sale.when(change("a", titled("Winter Train"))).then_invalid("film_code");
    sale.when(change("a", rated.clone())).then_invalid("distributor");
    assert_eq!(details(ShowingPatch { distributor: Some(None), ..rated }), [None, text("19"), None]);
    assert_eq!(details(titled("PAPER MOONS")), [text("2036"), text("All"), text("Lumen")]);
}

#[test]
fn new_prices_are_the_showings_own_unless_they_state_a_basis_or_are_only_for_single_seats() {
    let weekend = Some(PriceBasis::Band("Weekend".to_owned()));
    let sale = sale_of(Showing { prices: priced(15_000), price_basis: weekend.clone(), ..film("a", 0) });
    let basis = |prices, price_basis| {
        let patch = ShowingPatch { prices: Some(prices), price_basis, ..ShowingPatch::default() };
        outcome(&sale, change("a", patch)).price_basis
    };
    let seat_prices = [(seats(&["A1"]).remove(0), priced(5_000).category_prices["Standard"].clone())].into();

    assert_eq!(basis(priced(40_000), None), Some(PriceBasis::Own));
    assert_eq!(basis(priced(16_000), weekend.clone()), weekend);
    assert_eq!(basis(Prices { seat_prices, ..priced(15_000) }, None), weekend);
    assert_eq!(basis(Prices::default(), None), None);
}

#[test]
fn a_client_that_states_no_basis_writes_nothing_that_the_previous_release_cannot_read() {
    let sale = sale_of(film("a", 0));
    let patch = ShowingPatch { prices: Some(priced(40_000)), ..ShowingPatch::default() };
    assert_eq!(outcome(&sale, change("a", patch)).price_basis, None);
}

#[test]
fn a_new_showing_gets_a_raised_standard_unless_it_states_that_it_has_other_prices() {
    let mut sale = sale_of(film("a", 0));
    sale.staff(state(json!({"standard_prices": [{"plan": "hall", "prices": priced(15_000)}]})));

    let ordinary = outcome(&sale, add(film("b", 4)));
    assert_eq!((ordinary.prices, ordinary.price_basis), (priced(15_000), Some(PriceBasis::Standard)));
    let own = outcome(&sale, add(Showing { price_basis: Some(PriceBasis::Own), ..film("b", 4) }));
    assert_eq!((own.prices, own.price_basis), (Prices::default(), Some(PriceBasis::Own)));
}

#[test]
fn a_showing_at_the_standard_gets_that_of_its_new_day_or_hall_and_one_with_its_own_prices_does_not() {
    let rise_day = business_day_at(film("any", 48).starts_at, None).to_string();
    for (basis, on_rise_day) in [(PriceBasis::Standard, priced(15_000)), (PriceBasis::Own, Prices::default())]
    {
        let mut sale = sale_of(Showing { price_basis: Some(basis), ..film("a", 0) });
        sale.staff(state(
            json!({"standard_prices": [{"plan": "hall", "prices": priced(15_000), "from": rise_day}]}),
        ));
        assert_eq!(outcome(&sale, change("a", to_hour(2))).prices, Prices::default());

        assert_eq!(showings_in(&sale.staff(change("a", to_hour(48))))[0].prices, on_rise_day);
        assert_eq!(outcome(&sale, change("a", to_hour(0))).prices, Prices::default());
        let to_annex = ShowingPatch { plan: Some(plan_name("annex")), ..ShowingPatch::default() };
        assert_eq!(outcome(&sale, change("a", to_annex)).prices, Prices::default());
    }
}

#[test]
fn a_showing_that_was_cancelled_during_a_rise_returns_at_the_new_standard_with_its_own_seat_prices() {
    let seat_prices =
        BTreeMap::from([(seats(&["A1"]).remove(0), priced(5_000).category_prices["Standard"].clone())]);
    let prices = Prices { seat_prices: seat_prices.clone(), ..Prices::default() };
    let mut sale = sale_of(Showing { prices, price_basis: Some(PriceBasis::Standard), ..film("a", 0) });
    let cancelled =
        |cancelled| change("a", ShowingPatch { cancelled: Some(cancelled), ..ShowingPatch::default() });

    sale.staff(cancelled(true));
    sale.staff(state(json!({"standard_prices": [{"plan": "hall", "prices": priced(15_000)}]})));
    assert_eq!(outcome(&sale, cancelled(false)).prices, Prices { seat_prices, ..priced(15_000) });
}
