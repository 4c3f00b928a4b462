//! Tests of a rise from a day, which goes by each showing's recorded basis, and of imports and copies after it.

use super::corrections::templates;
use super::season::{PLAN_PRICE, kinds};
use super::staff_changes::{Opening, gala};
use super::standards::check_changes;
use super::*;
use crate::schedule::warnings::WarningKind::OutdatedBand;

/// A standard and a banded showing before 10 March, and two more from that day.
const WEEK: &str = "A,1,2027-03-09,19:00,21:00,\nA,1,2027-03-09,09:00,11:00,Morning\n\
    A,1,2027-03-10,19:00,21:00,\nA,1,2027-03-10,09:00,11:00,Morning";

impl Opening {
    fn change_prices(&mut self, mut change: Value) -> Vec<PlannedRequest> {
        change["plan"] = "plan-1".into();
        let price_changes = vec![serde_json::from_value(change).unwrap()];
        let requests =
            check_changes(&self.0, ProgrammeChanges { price_changes, ..Default::default() }).requests;
        self.apply(&requests);
        requests
    }

    /// Changes the prices from 10 March.
    fn rise(&mut self, standard: u64, bands: Value) {
        let change =
            json!({"prices": won(standard), "bands": bands, "from_now_on": true, "from": "2027-03-10"});
        let requests = self.change_prices(change);
        assert_eq!(requests.last().unwrap().body["standard_prices"][0]["from"], "2027-03-10");
        self.0["halls"][0]["stated"]["standard"]["later"] =
            json!([{"from": "2027-03-10", "prices": won(standard)}]);
    }
}

#[test]
fn a_rise_starts_on_its_day_and_raises_only_the_bands_that_it_names() {
    for (bands, morning) in [(json!({}), 9_000), (json!({"morning": won(10_000)}), 10_000)] {
        let mut opening = Opening::with_week(WEEK);
        opening.rise(15_000, bands);
        assert_eq!(opening.prices(), [PLAN_PRICE, 9_000, 15_000, morning]);
        assert_eq!(opening.0["showings"][3]["price_basis"], json!({"band": "Morning"}));
    }
}

#[test]
fn a_change_and_its_undoing_leave_a_band_and_a_gala_that_have_the_same_amounts() {
    let mut opening = Opening::with_week(&format!("{WEEK}\nA,1,2027-03-11,19:00,21:00,"));
    opening.patch("plan-1-0311-1900", gala(PLAN_PRICE));

    opening.rise(9_000, json!({}));
    assert_eq!(opening.prices()[2..], [9_000, 9_000, PLAN_PRICE]);
    opening.rise(PLAN_PRICE, json!({}));
    assert_eq!(opening.prices()[2..], [PLAN_PRICE, 9_000, PLAN_PRICE]);
}

#[test]
fn after_a_rise_the_week_imports_with_the_old_and_the_new_table_and_is_no_change_by_staff() {
    for (standard, morning) in [(PLAN_PRICE, 9_000), (15_000, 10_000)] {
        for options in [json!({}), json!({"bands_only": true}), json!({"new_standard": true})] {
            let mut opening = Opening::with_week(WEEK);
            opening.rise(15_000, json!({"Morning": won(10_000)}));
            opening.set_table(standard, morning);

            assert_eq!(opening.import(&WEEK.replace("A,", "B,"), options.clone()), ["Changed title"; 4]);
            assert_eq!(opening.prices(), [PLAN_PRICE, 9_000, 15_000, 10_000], "{standard} {options}");
        }
    }
}

#[test]
fn a_new_showing_before_a_rise_gets_its_band_as_the_hall_has_it_then_and_never_from_the_new_table() {
    let mut opening = Opening::with_week(WEEK);
    opening.rise(15_000, json!({"Morning": won(10_000)}));
    opening.set_table(15_000, 10_000);
    opening.0["halls"][0]["bands"]["Late"] = won(12_000);

    opening.import("A,1,2027-03-08,09:00,11:00,Morning", json!({}));
    assert_eq!(opening.prices()[4], 9_000);
    assert_eq!(
        outcome(&opening.check("A,1,2027-03-08,22:00,23:00,Late", json!({}))),
        ["2 BandForOtherStandard"]
    );
}

#[test]
fn after_a_rise_of_only_a_band_from_a_day_neither_table_moves_that_day() {
    for morning in [9_000, 10_000] {
        let mut opening = Opening::with_week(WEEK);
        let bands = json!({"Morning": won(10_000)});
        opening
            .change_prices(json!({"prices": {}, "bands": bands, "from_now_on": true, "from": "2027-03-10"}));

        opening.set_table(PLAN_PRICE, morning);
        opening.import(WEEK, json!({}));
        assert_eq!(opening.prices(), [PLAN_PRICE, 9_000, PLAN_PRICE, 10_000], "{morning}");
    }
}

#[test]
fn a_cancelled_showing_that_a_file_restores_after_a_rise_has_the_new_standard() {
    let mut opening = Opening::with_week(WEEK);
    opening.patch("plan-1-0310-1900", json!({"cancelled": true}));
    opening.rise(15_000, json!({}));

    opening.import(WEEK, json!({"change_showings": ["plan-1-0310-1900"]}));
    assert_eq!(opening.prices()[2], 15_000);
}

#[test]
fn a_template_has_the_standard_of_the_next_showing_and_not_todays() {
    let mut opening = Opening::with_week("A,1,2027-03-10,19:00,21:00,");
    opening.rise(15_000, json!({}));
    opening.0["halls"][0]["bands"] = json!({});

    let tables = String::from_iter(templates(&opening.0, TemplateLanguage::En).prices.into_values());
    assert!(tables.contains("15000"), "{tables}");
}

#[test]
fn new_amounts_for_a_band_reach_a_replaced_film_but_not_a_gala_and_ask_nothing() {
    let mut opening = Opening::with_week(WEEK);
    opening.patch("plan-1-0309-0900", json!({"title": "Other"}));
    opening.patch("plan-1-0310-0900", gala(40_000));

    opening.set_table(PLAN_PRICE, 9_500);
    opening.import(WEEK, json!({}));
    assert_eq!(opening.prices(), [PLAN_PRICE, 9_500, PLAN_PRICE, 40_000]);
    assert_eq!(opening.0["showings"][1]["title"], "Other");
}

#[test]
fn an_unchanged_table_does_not_undo_a_rise_of_only_a_band() {
    let mut opening = Opening::with_week(WEEK);
    opening.change_prices(json!({"prices": {}, "bands": {"Morning": won(10_000)}, "from_now_on": true}));
    assert_eq!(opening.import(WEEK, json!({})), ["Unchanged"; 4]);
    assert_eq!(opening.prices(), [PLAN_PRICE, 10_000, PLAN_PRICE, 10_000]);
}

#[test]
fn named_showings_get_prices_of_their_own_or_the_standard_of_their_day() {
    let mut opening = Opening::with_week(WEEK);
    opening.rise(15_000, json!({}));
    let mornings = ["plan-1-0309-0900", "plan-1-0310-0900"];

    opening.change_prices(json!({"prices": won(5_000), "showings": mornings}));
    assert_eq!(opening.0["showings"][1]["price_basis"], "own");
    opening.change_prices(json!({"prices": {}, "showings": mornings, "price_basis": "standard"}));
    assert_eq!(opening.prices(), [PLAN_PRICE, PLAN_PRICE, 15_000, 15_000]);
}

#[test]
fn a_copy_across_a_rise_follows_its_basis_and_has_no_mark() {
    let mut opening = Opening::with_week(WEEK);
    opening.rise(15_000, json!({"Morning": won(10_000)}));
    opening.patch("plan-1-0310-1900", gala(PLAN_PRICE));

    let copy = |opening: &Opening, nth: usize| {
        let mut copy = opening.0["showings"][nth].clone();
        copy.as_object_mut().unwrap().extend([
            ("showing".to_owned(), json!("copy")),
            ("starts_at".to_owned(), json!("2027-03-17T10:00:00Z")),
            ("ends_at".to_owned(), Value::Null),
            ("import_mark".to_owned(), json!("of the original")),
        ]);
        let showings = vec![serde_json::from_value(copy).unwrap()];
        let check = check_changes(&opening.0, ProgrammeChanges { showings, ..Default::default() });

        let added = sent(&check.requests).remove(0);
        assert!(added["import_mark"].is_null());
        (added["prices"].clone(), kinds(&check.warnings))
    };
    assert_eq!(copy(&opening, 0), (won(15_000), vec![]));
    assert_eq!(copy(&opening, 1), (won(10_000), vec![]));
    assert_eq!(copy(&opening, 2), (won(PLAN_PRICE), vec![]));
    assert_eq!(copy(&opening, 3), (won(10_000), vec![]));

    // No showing says any more what the band costs after the rise.
    opening.patch("plan-1-0310-0900", gala(PLAN_PRICE));
    assert_eq!(copy(&opening, 1), (won(9_000), vec![OutdatedBand]));
}

/// A week from the console's draft, whose marks have no amounts, after its band has risen to 10,000.
fn drafted_week_with_raised_band() -> Opening {
    let mut opening = Opening::with_week(WEEK);
    for mark in opening.0["halls"][0]["stated"]["import_marks"].as_object_mut().unwrap().values_mut() {
        let mut parts = Vec::from_iter(mark.as_str().unwrap().split('.'));
        parts[6] = "0";
        *mark = parts.join(".").into();
    }
    opening.change_prices(json!({"prices": {}, "bands": {"Morning": won(10_000)}, "from_now_on": true}));
    opening
}

#[test]
fn a_table_with_other_amounts_for_a_band_of_a_drafted_week_is_asked_about_once() {
    for (answer, morning) in [("keep", 10_000), ("overwrite", 9_000)] {
        let mut opening = drafted_week_with_raised_band();
        assert_eq!(outcome(&opening.check(WEEK, json!({}))), ["3 StaffChanged", "5 StaffChanged"]);

        opening.import(WEEK, json!({"staff_changes": answer}));
        assert_eq!(opening.import(WEEK, json!({})), ["Unchanged"; 4]);
        assert_eq!(opening.prices(), [PLAN_PRICE, morning, PLAN_PRICE, morning]);
    }
}

#[test]
fn a_band_that_only_the_browser_remembers_reprices_no_showing_that_has_it() {
    let mut opening = drafted_week_with_raised_band();
    opening.0["halls"][0]["bands"] = json!({"Morning": won(9_000)});
    opening.0["halls"][0]["remembered_bands"] = json!(["Morning"]);
    assert_eq!(opening.import(WEEK, json!({})), ["Unchanged"; 4]);
}

#[test]
fn a_remembered_raised_band_does_not_reach_the_days_before_the_rise() {
    let mut opening = Opening::with_week(WEEK);
    opening.rise(15_000, json!({"Morning": won(10_000)}));
    let hall = &mut opening.0["halls"][0];
    hall["bands"] = json!({"Morning": won(10_000)});
    hall["remembered_bands"] = json!(["Morning"]);
    hall["remembered_standard"] = won(15_000);

    let rows = format!("{WEEK}\nA,1,2027-03-08,09:00,11:00,Morning\nA,1,2027-03-11,09:00,11:00,Morning");
    assert_eq!(kinds(&opening.check(&rows, json!({})).warnings), []);
    opening.import(&rows, json!({}));
    assert_eq!(opening.prices(), [PLAN_PRICE, 9_000, 15_000, 10_000, 9_000, 10_000]);
}
