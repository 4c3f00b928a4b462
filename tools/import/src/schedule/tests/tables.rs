//! Tests of what a price table does to a hall's standard prices, with a stated purpose and without one.

use super::corrections::answered;
use super::season::{PLAN_PRICE, kinds};
use super::standards::{recorded, stated};
use super::*;
use crate::schedule::warnings::WarningKind::{
    MistypedBand, NewStandard, OneOffPrices, OutdatedTable, SharedBand,
};

/// An opening whose first hall plays at its standard prices on `days` of March, and has a table with `price`.
fn with_table(days: &[u8], price: u64) -> Value {
    let mut opening = stated(PLAN_PRICE, &Vec::from_iter(days.iter().map(|day| (*day, PLAN_PRICE))));
    opening["halls"][0]["bands"][""] = won(price);
    opening
}

fn import(days: &[u8], options: Value, opening: &Value) -> ScheduleCheck {
    let rows = days.iter().map(|day| format!("B,1,2027-03-{day:02},14:00\n"));
    answered(&String::from_iter(rows), options, opening)
}

#[test]
fn without_a_purpose_a_table_becomes_the_standard_only_with_the_halls_programme() {
    let week = [1, 2, 3, 4, 5, 6, 7];
    for (others, listed, price, outcome) in [
        (&week[..], &[8, 9, 10, 11][..], 15_000, NewStandard),
        (&week, &[5, 6, 7, 8], 15_000, NewStandard),
        (&week, &[4, 5, 6, 7], 15_000, OneOffPrices),
        (&week, &[8, 9, 10], 15_000, OneOffPrices),
        (&week, &[8, 15, 22, 29], 15_000, OneOffPrices),
        (&week, &[8, 9, 10, 11], 0, OneOffPrices),
        (&[1, 2, 30], &[8, 9, 10, 11], 15_000, OneOffPrices),
        (&[6, 7], &[13, 14], 15_000, NewStandard),
        (&[6, 7], &[13], 15_000, OneOffPrices),
        (&[], &[13], 15_000, NewStandard),
    ] {
        let check = import(listed, json!({}), &with_table(others, price));
        let records = Vec::from_iter((outcome == NewStandard).then(|| won(price)));
        assert_eq!(
            (kinds(&check.notes), recorded(&check.requests), kinds(&check.warnings)),
            (vec![outcome], records, vec![]),
            "{listed:?} at {price} beside {others:?}"
        );
    }
}

#[test]
fn showings_that_are_cancelled_removed_or_specially_priced_do_not_count_against_a_programme() {
    let mut opening = stated(PLAN_PRICE, &[(8, PLAN_PRICE), (20, PLAN_PRICE), (21, 40_000)]);
    opening["halls"][0]["bands"][""] = won(15_000);
    opening["showings"][1]["cancelled"] = true.into();

    assert_eq!(kinds(&import(&[8], json!({}), &opening).notes), [OneOffPrices]);
    assert_eq!(kinds(&import(&[8], json!({"remove_omitted": true}), &opening).notes), [NewStandard]);
}

#[test]
fn a_stated_purpose_decides_prices_and_standard_and_the_difference_is_listed_whatever_it_is() {
    for (purpose, prices, records, warnings) in [
        ("new_standard", won(15_000), vec![won(15_000)], vec![]),
        ("one_off_prices", won(15_000), vec![], vec![]),
        ("bands_only", Value::Null, vec![], vec![OutdatedTable]),
    ] {
        let check = import(&[2], json!({purpose: true}), &with_table(&[1, 2, 3], 15_000));
        assert_eq!(sent(&check.requests)[0]["prices"], prices, "{purpose}");
        assert_eq!((recorded(&check.requests), kinds(&check.warnings)), (records, warnings), "{purpose}");
        assert_eq!(kinds(&check.notes), [], "{purpose}");

        let difference = json!({"plan": "plan-1", "before": won(PLAN_PRICE), "after": won(15_000)});
        assert_eq!(json!(check.table_differences), json!([difference]), "{purpose}");
    }
}

#[test]
fn a_hall_without_prices_takes_the_table_without_a_question() {
    let mut opening = with_table(&[1, 2, 3], 15_000);
    opening["halls"][0]["prices"] = json!({});
    opening["halls"][0]["stated"]["standard"]["prices"] = json!({});

    for options in [json!({}), json!({"bands_only": true})] {
        let check = import(&[2], options, &opening);
        assert_eq!(sent(&check.requests)[0]["prices"], won(15_000));
        assert_eq!(recorded(&check.requests), [won(15_000)]);
        assert!(check.table_differences.is_empty() && check.notes.is_empty() && check.warnings.is_empty());
    }
}

#[test]
fn a_band_may_be_shared_by_halls_whose_common_categories_cost_the_same() {
    let warnings = |category: &str, price: u64| {
        let mut opening = with_table(&[], PLAN_PRICE);
        opening["halls"][0]["bands"]["Morning"] = won(9_000);
        let second = &mut opening["halls"][1];
        second["categories"] = json!(["Standard", "Prime"]);
        second["prices"]["category_prices"][category] = json!({"amount": price, "currency": "KRW"});

        let file = "Film,Hall,Date,Start,Band\nA,1,2027-03-02,09:00,Morning\nA,2,2027-03-02,09:00,Morning";
        kinds(&check_bytes(file.as_bytes(), &json!({"bands_only": true}), &opening).warnings)
    };
    assert_eq!(warnings("Prime", 20_000), []);
    assert_eq!(warnings("Standard", 20_000), [SharedBand]);
}

#[test]
fn an_unused_band_with_a_similar_name_is_a_warning_only_if_it_has_just_what_the_used_band_lacks() {
    let prices = |[standard, prime]: [u64; 2]| {
        let money = |amount| json!({"amount": amount, "currency": "KRW"});
        json!({"category_prices": {"Standard": money(standard), "Prime": money(prime)}})
    };
    let check = |used, unused, second_band: &str, categories: Value| {
        let mut opening = published(json!([]));
        opening["halls"][0]["categories"] = categories;
        opening["halls"][0]["prices"] = prices([14_000, 16_000]);
        opening["halls"][0]["bands"] = json!({"Gala": prices(used), "Galla": prices(unused)});

        let file = format!(
            "Film,Hall,Date,Start,Band\nA,1,2027-03-02,14:00,Gala\nA,1,2027-03-03,14:00,{second_band}"
        );
        kinds(&check(&file, &opening).warnings)
    };
    let both = || json!(["Standard", "Prime"]);

    assert_eq!(check([21_000, 16_000], [14_000, 23_000], "", both()), [MistypedBand]);
    assert_eq!(check([21_000, 16_000], [14_000, 23_000], "Galla", both()), [], "both bands are in use");
    assert_eq!(
        check([21_000, 16_000], [14_000, 23_000], "", json!(["Standard"])),
        [],
        "the hall has no Prime"
    );
    assert_eq!(check([21_000, 16_000], [22_000, 23_000], "", both()), [], "the unused band is a whole list");
    assert_eq!(check([21_000, 22_000], [14_000, 23_000], "", both()), [], "the used band lacks nothing");
}
