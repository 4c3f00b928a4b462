//! Tests of going from one week or opening to the next: warnings and current prices.

use super::corrections::{answered, showing, templates};
use super::*;
use crate::schedule::programme_check::ProgrammeCheck;
use crate::schedule::warnings::WarningKind::{
    self, AfterSaleEnd, LowerPrices, OmittedDay, OutdatedBand, UncertainPrices,
};

const PLAN_PRICE: u64 = 14_000;

fn kinds(warnings: &[Warning]) -> Vec<WarningKind> {
    warnings.iter().map(|warning| warning.kind).collect()
}

/// An opening without known bands, whose first hall has a showing at each day of March and price.
fn priced(days: &[(u8, u64)]) -> Value {
    let showings = days.iter().map(|&(day, price)| {
        let mut showing = showing(&format!("day-{day}"), "A", 1, &format!("{day:02} 19:00"));
        showing["prices"] = if price == PLAN_PRICE { json!({}) } else { won(price) };
        showing
    });
    let mut opening = published(showings.collect());
    opening["halls"][0]["bands"] = json!({});
    opening
}

fn price_and_warnings(requests: &[PlannedRequest], warnings: &[Warning]) -> (u64, Vec<WarningKind>) {
    let price = requests[0].body["prices"]["category_prices"]["Standard"]["amount"].as_u64();
    (price.unwrap_or(PLAN_PRICE), kinds(warnings))
}

/// Imports a showing on 20 March.
fn import_with_band(band: &str, opening: &Value) -> (u64, Vec<WarningKind>) {
    let check = check(&format!("Film,Hall,Date,Start,Band\nB,1,2027-03-20,19:00,{band}"), opening);
    price_and_warnings(&check.requests, &check.warnings)
}

#[test]
fn a_showing_gets_a_warning_if_another_opening_uses_its_venue_and_hall_at_that_time() {
    let warned_of = |fields: Value| {
        let mut other = showing("other", "Another film", 9, "02 19:00");
        other["hall"] = "Screen 1".into();
        other["venue"] = "STAR".into();
        other.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
        let draft = json!({"draft": true, "other_openings": [{"opening": "spring", "showings": [other]}]});
        let check = check("Film,Venue,Hall,Date,Start,End\nA,Star,1관,2027-03-02,19:30,21:30", &draft);
        assert_eq!(changes(&check), ["New"], "a warning must not stop the import");
        Vec::from_iter(check.warnings.into_iter().filter_map(|warning| warning.opening))
    };
    for same in [json!({}), json!({"venue": null}), json!({"ends_at": null})] {
        assert_eq!(warned_of(same.clone()), ["spring"], "{same}");
    }
    let before = json!({"ends_at": "2027-03-02T10:30:00Z"});
    for other in [json!({"venue": "Moon"}), json!({"hall": "Screen 2"}), json!({"cancelled": true}), before] {
        assert!(warned_of(other.clone()).is_empty(), "{other}");
    }
}

#[test]
fn an_existing_overlap_is_reported_for_a_draft_but_not_once_it_is_published() {
    let mut opening = priced(&[(2, PLAN_PRICE)]);
    let other = json!({"plan": "hall-1", "starts_at": "2027-03-02T10:00:00Z"});
    opening["other_openings"] = json!([{"opening": "spring", "showings": [other]}]);
    assert_eq!(kinds(&answered("A,1,2027-03-02,19:00", json!({}), &opening).warnings), []);
    opening["draft"] = true.into();
    assert_eq!(answered("A,1,2027-03-09,19:00", json!({}), &opening).warnings[0].showings, ["day-2"]);
}

#[test]
fn only_showings_that_start_after_the_sale_has_ended_get_that_warning() {
    let mut opening = priced(&[]);
    opening["closes_at"] = "2027-03-02T10:00:00Z".into();
    let check = answered("A,1,2027-03-02,19:00\nA,2,2027-03-02,19:01", json!({}), &opening);
    assert_eq!(kinds(&check.warnings), [AfterSaleEnd]);
    assert_eq!(check.warnings[0].showings, ["plan-2-0302-1901"]);
}

#[test]
fn a_day_whose_only_row_is_deleted_is_mentioned_and_not_cancelled() {
    let days = [2, 9, 16];
    let opening = priced(&days.map(|day| (day, PLAN_PRICE)));
    for deleted in days {
        let rows =
            days.iter().filter(|day| **day != deleted).map(|day| format!("A,1,2027-03-{day:02},19:00\n"));
        let check = answered(&String::from_iter(rows), json!({"remove_omitted": true}), &opening);
        assert_eq!(kinds(&check.warnings), [OmittedDay]);
        assert_eq!(check.warnings[0].showings, [format!("day-{deleted}")]);
        assert!(check.requests.is_empty());
    }
    assert_eq!(kinds(&answered("A,1,2027-03-17,19:00", json!({}), &opening).warnings), []);
}

#[test]
fn a_new_showing_gets_the_halls_current_prices_with_a_warning_unless_they_are_certain() {
    for (case, days, price, is_certain) in [
        ("no change", &[(1, 14_000), (2, 14_000)][..], 14_000, true),
        ("a rise", &[(1, 14_000), (2, 14_000), (3, 14_000), (10, 15_000), (11, 15_000)], 15_000, true),
        ("a rise or a gala", &[(1, 14_000), (10, 15_000)], 15_000, false),
        ("a dearer weekend", &[(4, 14_000), (5, 16_000), (6, 16_000), (7, 16_000)], 14_000, false),
        ("a rise with a matinee", &[(4, 15_000), (5, 15_000), (6, 9_000)], 15_000, false),
        ("a cut or only matinees", &[(4, 9_000), (5, 9_000)], 9_000, false),
        ("a later change", &[(1, 14_000), (30, 30_000)], 14_000, false),
    ] {
        let warnings = Vec::from_iter((!is_certain).then_some(UncertainPrices));
        for band in ["", "standard"] {
            assert_eq!(import_with_band(band, &priced(days)), (price, warnings.clone()), "{case}");
        }
    }
}

#[test]
fn prices_that_a_browser_remembers_do_not_undo_a_later_rise_in_silence() {
    let remembering = |days: &[(u8, u64)]| {
        let mut opening = priced(days);
        let hall = &mut opening["halls"][0];
        hall["bands"] = json!({"Morning": won(9_000)});
        hall["remembered_bands"] = json!(["Morning"]);
        hall["remembered_standard"] = won(PLAN_PRICE);
        opening
    };
    let unchanged = remembering(&[(1, 14_000), (2, 9_000)]);
    assert_eq!(import_with_band("standard", &unchanged), (14_000, vec![]));
    assert_eq!(import_with_band("Morning", &unchanged), (9_000, vec![]));
    let raised = remembering(&[(1, 15_000), (2, 15_000)]);
    assert_eq!(import_with_band("standard", &raised), (15_000, vec![]));
    assert_eq!(import_with_band("Morning", &raised), (9_000, vec![OutdatedBand]));
}

#[test]
fn a_table_below_the_current_prices_applies_with_a_warning() {
    let mut opening = priced(&[(1, 15_000), (2, 15_000)]);
    opening["halls"][0]["bands"][""] = won(14_000);
    assert_eq!(import_with_band("", &opening), (14_000, vec![LowerPrices]));
    opening["halls"][0]["bands"][""] = won(16_000);
    assert_eq!(import_with_band("", &opening), (16_000, vec![]));
}

#[test]
fn a_table_that_lowers_only_a_band_gets_a_warning() {
    for (price, warnings) in [(15_000, vec![LowerPrices]), (16_000, vec![]), (17_000, vec![])] {
        let mut opening = priced(&[(11, 14_000), (13, 16_000), (14, 16_000)]);
        opening["halls"][0]["bands"] = json!({"": won(14_000), "Weekend": won(price)});
        assert_eq!(import_with_band("Weekend", &opening), (price, warnings));
    }
}

#[test]
fn a_copy_from_before_a_rise_gets_the_current_prices_or_a_warning() {
    let opening = priced(&[(1, 14_000), (2, 9_000), (10, 15_000), (11, 15_000)]);
    let programme = serde_json::from_value(opening).unwrap();
    let copy = |price| {
        let copies = serde_json::from_value(priced(&[(20, price)])["showings"].take()).unwrap();
        let check = ProgrammeCheck::new(&programme, copies).unwrap();
        price_and_warnings(&check.requests, &check.warnings)
    };
    assert_eq!(copy(14_000), (15_000, vec![]));
    assert_eq!(copy(9_000), (9_000, vec![LowerPrices]));
}

#[test]
fn after_a_rise_the_templates_have_the_current_prices_and_import_unchanged() {
    let mut opening = priced(&[(8, 14_000), (9, 14_000), (10, 15_000), (16, 15_000)]);
    let Templates { schedule, prices } = templates(&opening, TemplateLanguage::En);
    assert_eq!(prices["prices-plan-1.csv"], "\u{feff}Category,Price (KRW)\r\nStandard,15000\r\n");
    assert_eq!(changes(&check(&schedule, &opening)), ["Unchanged"; 4]);
    opening["halls"][0]["bands"][""] = won(15_000);
    assert_eq!(changes(&check(&schedule, &opening)), ["Unchanged"; 4]);
}
