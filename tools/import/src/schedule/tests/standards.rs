//! Tests of a hall's standard prices in imports, copies and price changes.

use super::corrections::{answered, templates};
use super::season::{PLAN_PRICE, kinds, priced};
use super::*;
use crate::schedule::warnings::WarningKind::{self, LowerPrices, OutdatedBand, UncertainPrices};

/// Like `priced`, with the standard price that the server lists for the hall.
pub(super) fn stated(standard: u64, days: &[(u8, u64)]) -> Value {
    let former = Vec::from_iter((standard != PLAN_PRICE).then(|| won(PLAN_PRICE)));
    let source = if former.is_empty() { "plan" } else { "change" };
    let mut opening = priced(days);
    opening["halls"][0]["stated"] = json!({
        "plan": "plan-1", "name": "1관", "is_spare": false, "blocks": [],
        "standard": {"prices": won(standard), "source": source, "former": former, "later": []},
    });
    opening
}

fn price_and_warnings(requests: &[PlannedRequest], warnings: &[Warning]) -> (u64, Vec<WarningKind>) {
    let price = sent(requests)[0]["prices"]["category_prices"]["Standard"]["amount"].as_u64();
    (price.unwrap_or(PLAN_PRICE), kinds(warnings))
}

/// Imports a showing on 20 March.
fn import_with_band(band: &str, opening: &Value) -> (u64, Vec<WarningKind>) {
    let check = check(&format!("Film,Hall,Date,Start,Band\nB,1,2027-03-20,19:00,{band}"), opening);
    price_and_warnings(&check.requests, &check.warnings)
}

/// Returns the standard prices that `requests` state, as overrides of the plan's.
pub(super) fn recorded(requests: &[PlannedRequest]) -> Vec<Value> {
    let facts = requests.iter().filter_map(|request| request.body["standard_prices"].as_array());
    facts.flatten().map(|fact| fact["prices"].clone()).collect()
}

pub(super) fn check_changes(opening: &Value, changes: ProgrammeChanges) -> ProgrammeCheck {
    ProgrammeCheck::new(&serde_json::from_value(opening.clone()).unwrap(), changes, now()).unwrap()
}

#[test]
fn a_new_showing_gets_the_standard_however_many_showings_have_other_prices() {
    for standard in [PLAN_PRICE, 15_000] {
        let opening = stated(standard, &[(1, standard), (5, 40_000), (6, 40_000), (7, 0)]);
        assert_eq!(import_with_band("", &opening), (standard, vec![]));
        assert_eq!(import_with_band("standard", &opening), (standard, vec![]));
    }
}

#[test]
fn an_unused_standard_gets_a_warning_with_both_amounts_unless_a_table_is_given() {
    let unused = stated(PLAN_PRICE, &[(1, PLAN_PRICE), (9, 15_000), (10, 15_000)]);
    let without_stated = priced(&[(9, 15_000), (10, 15_000)]);

    for mut opening in [unused, without_stated] {
        assert_eq!(import_with_band("", &opening), (PLAN_PRICE, vec![UncertainPrices]));
        let message = &answered("B,1,2027-03-20,19:00", json!({}), &opening).warnings[0].message;
        assert!(message.contains("14000 KRW") && message.contains("15000 KRW"), "{message}");

        opening["halls"][0]["bands"][""] = won(PLAN_PRICE);
        assert_eq!(import_with_band("", &opening), (PLAN_PRICE, vec![]));
    }
}

#[test]
fn a_last_week_of_bands_or_of_one_gala_is_no_reason_to_doubt_the_standard() {
    let warnings = |bases: &[Value]| {
        let mut opening = stated(PLAN_PRICE, &[(9, 15_000), (10, 15_000)][..bases.len()]);
        for (at, basis) in bases.iter().enumerate() {
            opening["showings"][at]["price_basis"] = basis.clone();
        }
        import_with_band("", &opening).1
    };
    assert_eq!(warnings(&[json!("own")]), []);
    assert_eq!(warnings(&[json!("own"), json!({"band": "Weekend"})]), []);
    assert_eq!(warnings(&[json!("own"), json!("own")]), [UncertainPrices]);
}

#[test]
fn a_table_with_other_standard_prices_is_recorded_only_for_the_halls_in_the_file() {
    let records = |mut opening: Value, price, options| {
        opening["halls"][0]["bands"][""] = won(price);
        opening["halls"][1]["bands"][""] = won(price);
        opening["halls"][1]["price_group"] = json!({"hall": "2관"});
        recorded(&answered("B,1,2027-03-20,19:00", options, &opening).requests)
    };
    let opening = || stated(15_000, &[(1, 15_000)]);
    let new_standard = || json!({"new_standard": true});

    assert_eq!(records(opening(), 16_000, new_standard()), [won(16_000)]);
    assert_eq!(records(opening(), PLAN_PRICE, new_standard()), [json!(Prices::default())]);
    assert!(records(opening(), 15_000, json!({})).is_empty());
    assert!(records(opening(), 16_000, json!({"one_off_prices": true})).is_empty());
    assert!(
        records(priced(&[]), 16_000, new_standard()).is_empty(),
        "a hall without `stated` must keep its standard"
    );
}

#[test]
fn a_new_showing_at_the_plans_prices_spells_them_out_if_the_writer_would_give_it_another_standard() {
    let mut opening = stated(15_000, &[(1, 15_000)]);
    opening["halls"][0]["bands"]["Classic"] = won(PLAN_PRICE);
    let check = check("Film,Hall,Date,Start,Band\nB,1,2027-03-20,19:00,Classic", &opening);
    assert_eq!(sent(&check.requests)[0]["prices"], won(PLAN_PRICE));
}

#[test]
fn a_standard_for_later_applies_from_its_day_and_outlasts_a_change_from_now_on() {
    let mut opening = stated(PLAN_PRICE, &[(8, PLAN_PRICE), (21, PLAN_PRICE)]);
    opening["halls"][0]["stated"]["standard"]["later"] =
        json!([{"from": "2027-03-20", "prices": won(16_000)}]);

    let added = sent(&answered("B,1,2027-03-19,19:00\nB,1,2027-03-20,19:00", json!({}), &opening).requests);
    assert_eq!([&added[0]["prices"], &added[1]["prices"]], [&Value::Null, &won(16_000)]);

    let change = json!([{"plan": "plan-1", "prices": won(15_000), "from_now_on": true}]);
    let changes =
        ProgrammeChanges { price_changes: serde_json::from_value(change).unwrap(), ..Default::default() };
    let repriced = sent(&check_changes(&opening, changes).requests);
    assert_eq!(repriced, [json!({"showing": "day-8", "prices": won(15_000), "price_basis": "standard"})]);
}

#[test]
fn a_file_without_bands_keeps_a_one_off_price_that_equals_an_earlier_standard() {
    let mut opening = stated(15_000, &[(2, 15_000)]);
    opening["showings"][0]["prices"] = won(PLAN_PRICE);
    opening["halls"][0]["bands"][""] = won(15_000);
    assert_eq!(changes(&answered("A,1,2027-03-02,19:00", json!({}), &opening)), ["Unchanged"]);
}

#[test]
fn a_one_off_price_for_all_upcoming_showings_leaves_the_standard() {
    let records = |showings: &[&str]| {
        let change = json!([{"plan": "plan-1", "prices": won(0), "showings": showings}]);
        let changes =
            ProgrammeChanges { price_changes: serde_json::from_value(change).unwrap(), ..Default::default() };
        recorded(&check_changes(&stated(PLAN_PRICE, &[(1, PLAN_PRICE), (2, PLAN_PRICE)]), changes).requests)
    };
    assert!(records(&["day-1"]).is_empty());
    assert!(records(&["day-1", "day-2"]).is_empty());
}

#[test]
fn prices_from_now_on_leave_bands_and_started_showings_alone() {
    let mut opening =
        stated(15_000, &[(1, PLAN_PRICE), (2, PLAN_PRICE), (3, 9_000), (4, 15_000), (5, PLAN_PRICE)]);
    opening["showings"][0]["starts_at"] = "2026-12-31T10:00:00Z".into();
    let change = json!([{"plan": "plan-1", "prices": won(16_000), "from_now_on": true}]);
    let changes =
        ProgrammeChanges { price_changes: serde_json::from_value(change).unwrap(), ..Default::default() };

    let requests = check_changes(&opening, changes).requests;
    assert_eq!(Vec::from_iter(requests.iter().map(|it| &it.path)), ["/showings", "/halls"]);
    assert_eq!(Vec::from_iter(sent(&requests).iter().map(|it| &it["showing"])), ["day-2", "day-4"]);
    assert_eq!(recorded(&requests), [won(16_000)]);
}

#[test]
fn a_replacement_film_with_an_empty_band_gets_the_standard_and_without_the_column_says_what_it_keeps() {
    let mut opening = stated(15_000, &[(19, 15_000), (20, 33_000)]);
    opening["showings"][1]["prices"]["seat_prices"] = json!({"A1": {"amount": 50_000, "currency": "KRW"}});

    let overwrite = json!({"staff_changes": "overwrite"});
    let file = "Film,Hall,Date,Start,Band\nCartoon,1,2027-03-20,19:00,";
    let with_column = check_bytes(file.as_bytes(), &overwrite, &opening);
    assert_eq!(sent(&with_column.requests)[0]["prices"], won(15_000));
    assert!(answered("Cartoon,1,2027-03-20,19:00", overwrite, &opening).showings[0].keeps_own_prices);
}

#[test]
fn a_bands_symbols_count_only_if_they_tell_the_tables_bands_apart() {
    let mut opening = stated(PLAN_PRICE, &[]);
    let bands = ["3D", "Tier 1", "Kids Club!", "주말 2D", "$$", "A", "A-"];
    opening["halls"][0]["bands"] = bands.into_iter().zip((1..).map(won)).collect();

    let spellings = ["3-D", "Tier-1", "kids club", "주말-2D", "$$", "A", "A-"];
    assert_eq!(spellings.map(|band| import_with_band(band, &opening).0), [1, 2, 3, 4, 5, 6, 7]);
    assert_eq!(import_with_band("Standard*", &opening).0, PLAN_PRICE);
    for unclear in ["$", "A*"] {
        let check = check(&format!("Film,Hall,Date,Start,Band\nB,1,2027-03-20,19:00,{unclear}"), &opening);
        assert_eq!(outcome(&check), ["2 UnpricedBand"]);
    }
}

#[test]
fn a_band_that_a_browser_saved_before_a_rise_gets_a_warning() {
    for (standard, warnings) in [(PLAN_PRICE, vec![]), (15_000, vec![OutdatedBand])] {
        let mut opening = stated(standard, &[(1, standard)]);
        let hall = &mut opening["halls"][0];
        hall["bands"] = json!({"Morning": won(9_000)});
        hall["remembered_bands"] = json!(["Morning"]);
        hall["remembered_standard"] = won(PLAN_PRICE);

        assert_eq!(import_with_band("standard", &opening), (standard, vec![]));
        assert_eq!(import_with_band("Morning", &opening), (9_000, warnings));
    }
}

#[test]
fn a_copy_from_before_a_rise_gets_the_standard_or_a_warning() {
    let opening = stated(15_000, &[(1, 14_000), (2, 9_000), (10, 10_000), (11, 15_000)]);
    let copy = |price| {
        let showings = serde_json::from_value(priced(&[(20, price)])["showings"].take()).unwrap();
        let check = check_changes(&opening, ProgrammeChanges { showings, ..Default::default() });
        price_and_warnings(&check.requests, &check.warnings)
    };
    assert_eq!(copy(14_000), (15_000, vec![]));
    assert_eq!(copy(10_000), (10_000, vec![]));
    assert_eq!(copy(9_000), (9_000, vec![LowerPrices]));
}

#[test]
fn after_a_rise_the_templates_have_the_new_standard_and_import_unchanged() {
    let mut opening = stated(15_000, &[(8, 14_000), (9, 14_000), (10, 15_000), (16, 15_000)]);
    let Templates { schedule, prices } = templates(&opening, TemplateLanguage::En);
    assert_eq!(prices["prices-plan-1.csv"], "\u{feff}Category,Price (KRW)\r\nStandard,15000\r\n");
    assert_eq!(changes(&check(&schedule, &opening)), ["Unchanged"; 4]);

    opening["halls"][0]["bands"][""] = won(15_000);
    assert_eq!(changes(&check(&schedule, &opening)), ["Unchanged"; 4]);
    assert!(check(&schedule, &opening).requests.is_empty());
}
