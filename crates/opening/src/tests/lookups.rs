//! What visitors' requests look up about the programme follows its changes, and the passing of time.

use serde_json::json;
use usher_events::event::{Event, PolicyChanged, ShowingAdded, ShowingChanged};
use usher_events::plan::Showing;
use usher_events::policy::Policy;

use super::fixtures::*;
use super::programmes::{film, state};
use super::{Scenario, at, given};
use crate::{CommandResult, Schedule};

fn at_venue(name: &str, hour: i64, venue: &str) -> Showing {
    Showing { venue: Some(venue.to_owned()), ..film(name, hour) }
}

/// Ann is admitted. A showing is on sale until it ends.
fn sale(showings: impl IntoIterator<Item = Showing>) -> Scenario {
    let policy = Policy { sold_until_s: 86_400, only_while_seats_last: true, ..policy() };
    let mut events = open_events_with_schedule(Schedule {
        policy,
        showings: showings.into_iter().collect(),
        ..schedule()
    });
    events.extend([joined_event(ANN, 1), admitted_event(at(1), &[(ANN, 1)])]);
    given(events).at(at(2))
}

fn changed(showing: Showing) -> Event {
    ShowingChanged { at: at(2), showing }.into()
}

fn listed(sale: &Scenario, now_s: i64) -> Vec<String> {
    let id = |showing: CommandResult| json!(showing)["showing"].as_str().unwrap().to_owned();
    sale.opening.showings_for(&ANN, None, at(now_s)).unwrap().into_iter().map(id).collect()
}

#[test]
fn a_venue_is_found_under_its_own_spelling_or_else_the_first() {
    let sale = sale([at_venue("first", 0, "JE-JU"), at_venue("second", 3, "Jeju"), showing("nowhere")]);
    for (name, found) in [("Jeju", Some("Jeju")), ("je ju", Some("JE-JU")), ("Seoul", None), ("", None)] {
        assert_eq!(sale.opening.venue_named(name), found, "{name}");
    }
}

#[test]
fn venues_are_found_as_showings_come_move_and_are_renamed() {
    let mut sale = sale([at_venue("first", 0, "Jeju")]);
    assert_eq!(sale.opening.venue_named("seoul"), None);

    sale.apply_event(ShowingAdded { at: at(2), showing: at_venue("second", 3, "Seoul") }.into());
    assert_eq!(sale.opening.venue_named("seoul"), Some("Seoul"));
    assert_eq!(sale.opening.over_at(), film("second", 3).starts_at);

    sale.apply_event(changed(at_venue("second", 3, "Jeju")));
    assert_eq!(sale.opening.venue_named("Seoul"), None);

    sale.staff(state(json!({"names": [{"venue": "Jeju", "name": "Star"}]})));
    assert_eq!(sale.opening.lookups().venue_renamed_to("star"), Some("Jeju"));
}

#[test]
fn the_longest_sales_are_at_two_venues_and_leave_out_cancelled_showings() {
    let busan = at_venue("busan", 3, "Busan");
    let mut sale = sale([
        at_venue("seoul", 0, "Seoul"),
        busan.clone(),
        at_venue("a", 6, "Jeju"),
        at_venue("b", 9, "JEJU"),
    ]);
    let longest = |sale: &Scenario| {
        Vec::from_iter(sale.opening.lookups().longest_sales().map(|at| sale.opening.inventory.showing_id(at)))
    };
    assert_eq!(longest(&sale), ["b", "busan"].map(showing_id));

    sale.apply_event(changed(Showing { cancelled: true, ..busan }));
    assert_eq!(longest(&sale), ["b", "seoul"].map(showing_id));
}

#[test]
fn the_writer_lists_the_hundred_showings_whose_sale_ends_first_in_the_order_of_the_programme() {
    let sale = sale((0..120).rev().map(|nth| film(&format!("s{nth}"), 3 * nth)));
    let after_the_first_ten = 86_400 + 30 * 3_600;
    assert_eq!(
        listed(&sale, after_the_first_ten),
        Vec::from_iter((10..110).rev().map(|nth| format!("s{nth}")))
    );
}

#[test]
fn a_showing_that_was_over_is_on_sale_again_once_staff_allow_it() {
    let short = Showing { starts_at: at(0), ends_at: Some(at(10)), ..showing("short") };
    let mut sale = sale([short.clone()]);
    assert_eq!(listed(&sale, 2), ["short"]);

    sale.apply_event(left_event(at(20), ANN));
    let on_sale =
        |sale: &Scenario| sale.opening.inventory.count_available_up_to(1, at(20), sale.opening.policy()) == 1;
    assert!(!on_sale(&sale));

    sale.apply_event(ShowingChanged { at: at(20), showing: Showing { ends_at: None, ..short } }.into());
    assert!(on_sale(&sale));

    for (sold_until_s, is_on_sale) in [(10, false), (30, true)] {
        let policy = Policy { sold_until_s, ..sale.opening.policy().clone() };
        sale.apply_event(PolicyChanged { at: at(20), policy, changed: vec![] }.into());
        assert_eq!(on_sale(&sale), is_on_sale);
    }
}
