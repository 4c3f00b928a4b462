//! Tests of what a price table does to a hall's standard prices, and when usher asks instead.

use super::corrections::answered;
use super::season::{PLAN_PRICE, kinds};
use super::standards::{recorded, stated};
use super::*;
use crate::schedule::warnings::WarningKind::{MistypedBand, MixedStandards, OutdatedTable};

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
fn a_table_with_other_standard_prices_and_no_purpose_is_a_question_with_both_amounts() {
    for listed in [&[8][..], &[8, 9, 10, 11, 12, 13, 14]] {
        let check = import(listed, json!({}), &with_table(&[1, 2, 3], 15_000));
        assert_eq!(outcome(&check), ["0 WhichPurpose"]);
        assert_eq!(*check.faults[0].values, ["1관", "Standard 14000 KRW -> 15000 KRW"]);
        assert_eq!(offered(&check), ["--new-standard true", "--one-off-prices true", "--bands-only true"]);
        assert!(check.requests.is_empty() && check.table_differences.len() == 1);
    }
    assert_eq!(changes(&import(&[8], json!({}), &with_table(&[1], PLAN_PRICE))), ["New"]);
}

#[test]
fn a_table_is_compared_with_the_standard_of_the_files_days() {
    let with_rise = |price| {
        let mut opening = with_table(&[], price);
        opening["halls"][0]["stated"]["standard"]["later"] =
            json!([{"from": "2027-03-10", "prices": won(15_000)}]);
        opening
    };
    let asks = |days: &[u8], price| !import(days, json!({}), &with_rise(price)).faults.is_empty();
    assert_eq!([asks(&[9, 10], PLAN_PRICE), asks(&[9, 10], 15_000), asks(&[9], 15_000)], [false; 3]);
    assert!(asks(&[10], PLAN_PRICE), "the table is out of date on all of the file's days");

    let replaced = import(&[11], json!({"new_standard": true}), &with_rise(16_000));
    assert_eq!(replaced.requests[1].body["standard_prices"][0]["from"], "2027-03-10");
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
        assert!(check.table_differences.is_empty() && check.warnings.is_empty());
    }
}

/// Both halls have read one table, and the second also has `category` at `price`.
fn two_halls(table: u64, category: &str, price: u64) -> Value {
    let mut opening = with_table(&[], table);
    opening["halls"][0]["bands"]["Morning"] = won(9_000);
    let second = &mut opening["halls"][1];
    second["categories"] = json!(["Standard", "Prime"]);
    second["prices"]["category_prices"][category] = json!({"amount": price, "currency": "KRW"});
    second["bands"][""] = won(table);
    opening
}

#[test]
fn a_band_applies_only_to_halls_that_have_the_standard_of_its_table() {
    let import = |rows: &str, opening| {
        let file = format!("Film,Hall,Date,Start,Band\n{rows}");
        check_bytes(file.as_bytes(), &json!({"bands_only": true}), &opening)
    };
    let both = "A,1,2027-03-02,09:00,Morning\nA,2,2027-03-02,09:00,Morning";
    let premium = || two_halls(PLAN_PRICE, "Standard", 20_000);

    assert_eq!(changes(&import(both, two_halls(PLAN_PRICE, "Prime", 20_000))), ["New"; 2]);
    assert_eq!(outcome(&import(both, premium())), ["3 BandForOtherStandard"]);
    assert_eq!(outcome(&import("A,2,2027-03-02,09:00,Morning", premium())), ["2 BandForOtherStandard"]);

    let unbanded = import("A,2,2027-03-02,09:00,", premium());
    assert!(unbanded.warnings.is_empty() && sent(&unbanded.requests)[0]["prices"].is_null());
}

#[test]
fn a_new_standard_does_not_give_a_premium_hall_the_ordinary_halls_prices_unless_the_table_names_it() {
    let warnings =
        |rows, opening: &Value| kinds(&answered(rows, json!({"new_standard": true}), opening).warnings);
    let both = "A,1,2027-03-02,14:00\nA,2,2027-03-02,14:00";
    let only_premium = "A,2,2027-03-02,14:00";

    let mut premium = two_halls(15_000, "Standard", 20_000);
    assert_eq!(warnings(both, &premium), [MixedStandards]);
    assert_eq!(warnings(only_premium, &two_halls(PLAN_PRICE, "Standard", 20_000)), [MixedStandards]);
    assert_eq!(warnings(only_premium, &two_halls(22_000, "Standard", 20_000)), []);
    assert_eq!(warnings(both, &two_halls(15_000, "Prime", 20_000)), []);

    premium["halls"][1]["price_group"] = json!({"hall": "2관"});
    assert_eq!(warnings(both, &premium), []);

    let mut raised_first = stated(15_000, &[]);
    for hall in 0..2 {
        raised_first["halls"][hall]["bands"][""] = won(15_000);
    }
    assert_eq!(warnings(both, &raised_first), [], "the first hall had the second's prices before");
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
