//! Tests of the report of a chain: many venues with the same halls, and more records than its lists can show.

use serde_json::json;
use usher_audit::formatting::Language;
use usher_audit::report::ReportOptions;
use usher_events::ids::{Actor, BookingId, HoldId, PaymentReference, ShowingId, Ticket};
use usher_opening::Command;
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, rechain, seats, staff};
use usher_testing::small_sale::small_sale;

use crate::faults::tamper_event;
use crate::report_statements::{assert_contains_all, english_report, html, reports, with_report};
use crate::steps::Steps;
use crate::validate_log;

fn add_showing(sale: &mut ScriptedSale, id: &str, title: &str, venue: &str) -> ShowingId {
    let showing = json!({"showing": id, "title": title, "venue": venue, "plan": "hall-1",
                         "starts_at": OPENS_AT.plus_s(86_400).0});
    sale.submit(
        staff(),
        Command::AddShowing { showing: serde_json::from_value(showing).unwrap(), start_offset_s: 0 },
    );
    ShowingId::new(id).unwrap()
}

fn sell_at_counter(sale: &mut ScriptedSale, key: &str, showing: &ShowingId, names: &str) {
    let actor = Actor::Operator(key.into());
    let hold = HoldId(sale.id());
    let command = Command::Hold {
        hold,
        ticket: Ticket::HOUSE,
        showing: showing.clone(),
        seats: seats(names),
        wheelchair: false,
        ticket_types: Default::default(),
    };
    sale.submit(actor.clone(), command);

    let booking = BookingId(sale.id());
    let payment_reference = PaymentReference::new(&hold.to_string()).unwrap();
    sale.submit(
        actor,
        Command::Confirm { booking, hold, payment_reference, seats: None, paid: Default::default() },
    );
}

/// Returns the rows of the first table after the element with this id.
fn rows<'a>(page: &'a str, id: &str) -> Vec<&'a str> {
    let (_, list) = page.split_once(&format!("id=\"{id}\"")).unwrap();
    let (_, body) = list.split_once("</table>").unwrap().0.split_once("<tbody>").unwrap();
    body.split("<tr>").skip(1).collect()
}

#[test]
fn records_and_seat_maps_name_the_venue_whether_or_not_the_title_is_shared() {
    for (title, name) in [("Evening", "Haeundae · Hall 1, "), ("Matinee", "Matinee · Haeundae")] {
        let mut sale = ScriptedSale::open(json!({}));
        let showing = add_showing(&mut sale, "other", title, "Haeundae");
        sell_at_counter(&mut sale, "kim", &showing, "A1");

        for page in reports(&sale.log) {
            assert_contains_all(&page, &[&format!("A1 ({name}"), &format!("<h3>{name}")]);
            for kind in ["kind-new-showing", "kind-reserved"] {
                assert!(rows(&page, kind).last().unwrap().contains("Haeundae"), "{kind}: {page}");
            }
        }
    }
}

#[test]
fn a_shortened_list_begins_with_the_sale_before_the_draw_and_then_those_with_others_present() {
    let mut sale = ScriptedSale::new(json!({}));
    let showings = Vec::from_iter(
        (0..14).map(|nth| add_showing(&mut sale, &format!("s{nth}"), "Film", &format!("V{nth}"))),
    );
    sell_at_counter(&mut sale, "kim", &showings[0], "A1");
    sale.advance_to(1);
    for showing in &showings[2..] {
        sell_at_counter(&mut sale, "kim", showing, "A1 A2");
    }
    sale.arrive(1);
    sell_at_counter(&mut sale, "kim", &showings[1], "A1");

    let page = english_report(&sale.log);
    let listed = rows(&page, "kind-staff-sale");
    assert_contains_all(listed[0], &["Before the draw", "V0 ·"]);
    assert_contains_all(listed[1], &["Others present", "V1 ·"]);
    assert_contains_all(&page, &["2 more not listed."]);
}

#[test]
fn the_sale_before_the_draw_is_listed_among_the_larger_sales_of_190_keys() {
    let mut sale = ScriptedSale::new(json!({}));
    let first = add_showing(&mut sale, "first", "Film", "Jeju");
    sell_at_counter(&mut sale, "jeju", &first, "A1");
    sale.advance_to(1);
    for nth in 0..260 {
        let showing = add_showing(&mut sale, &format!("s{nth}"), "Film", &format!("V{nth}"));
        for names in ["A1 A2", "A3 A4"] {
            sell_at_counter(&mut sale, &format!("venue-{}", nth % 190), &showing, names);
        }
    }

    let page = english_report(&sale.log);
    let listed = rows(&page, "kind-staff-sale");
    assert_eq!(listed.len(), 500);
    assert_contains_all(listed[0], &["Before the draw", "Jeju"]);
}

#[test]
fn a_shortened_list_of_violations_has_every_broken_rule() {
    let mut sale = ScriptedSale::open(json!({}));
    for nth in 0..30 {
        let showing = add_showing(&mut sale, &format!("s{nth}"), "Film", &format!("Jeju {nth}"));
        sell_at_counter(&mut sale, "kim", &showing, "A1");
    }
    sale.arrive(1);
    let mut rewritten = sale.log.clone();
    for nth in 0..30 {
        tamper_event(&mut rewritten, "SeatsHeld", nth, |event| event["seats"] = json!(["A6"]));
    }
    tamper_event(&mut rewritten, "VisitorJoined", 0, |event| event["number"] = json!(7));
    rechain(&mut rewritten);

    let validator = validate_log(&rewritten).unwrap();
    let (page, figures) = with_report(&sale.log, &validator, Language::English, |it| {
        (html(it), it.figures(ReportOptions::default()))
    });
    let broken = figures.rules.iter().filter(|rule| rule.broken > 0).count();
    let listed = rows(&page, "broken");
    let rules = listed.iter().take(broken).map(|row| row.split("<td").nth(1).unwrap());
    assert!(broken > 1 && validator.referee.violation_count() > 30);
    assert_eq!(std::collections::BTreeSet::from_iter(rules).len(), broken);
}

#[test]
fn demand_is_drawn_only_for_showings_with_a_contested_seat() {
    let mut sale = ScriptedSale::open(json!({}));
    let visitor = sale.arrive(1);
    sale.buy(visitor, "A1 A2");

    assert!(!english_report(&sale.log).contains("Demand for each seat"));
    assert_contains_all(
        &english_report(&small_sale().log),
        &["Demand for each seat", "was requested at least"],
    );
}
