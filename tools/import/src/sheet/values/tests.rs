//! Tests that halls and price tables give the same result however a program has exported their values.

use serde_json::{Value, json};

use super::*;
use crate::files::ImportResult;
use crate::prices::{HallMapping, PriceHints, TableMapping};

/// Returns the priced plan and the ignored columns, or else the causes of the errors.
fn import_with(hall: &str, prices: Option<&str>, columns: &[&str]) -> Value {
    let plan_columns = columns.iter().map(|&choice| choice.to_owned()).collect();
    let mapping = TableMapping {
        hall: HallMapping { plan_columns, ..HallMapping::default() },
        ..TableMapping::default()
    };
    let hints = PriceHints { currency: Some("JPY".to_owned()), decimal: None };
    let result = ImportResult::read(hall.as_bytes(), prices.map(str::as_bytes), &hints, &mapping);
    if result.faults.is_empty() {
        json!({"plan": result.plan, "ignored": result.ignored_in_hall.columns})
    } else {
        json!(Vec::from_iter(result.faults.iter().map(|error| error.cause)))
    }
}

fn import(hall: &str, prices: Option<&str>) -> Value {
    import_with(hall, prices, &[])
}

#[test]
fn only_numbers_lose_their_decimal_and_their_full_width_signs() {
    for (cell, expected) in [("7.0", "7"), ("007,0", "007"), ("１４，０００円", "14,000円"), ("Ｓ席", "S席")]
    {
        assert_eq!(plain(cell), expected);
    }
    for cell in ["19.00", "7.000", "7.5", "v2.0", ".0", "1.2.0", "紙の月：序（吹替）"] {
        assert_eq!(plain(cell), cell);
    }
}

#[test]
fn a_seat_list_is_the_same_with_an_optional_column_that_is_empty_throughout() {
    let clean = import("Row,Seat\nA,1\nA,2", None);
    assert!(clean["plan"].is_object());

    for heading in ["Section", "Floor", "Category", "Id", "Kind", "Available", "X", "Price", "Notes"] {
        for empty in ["", "-", "NULL"] {
            let hall = format!("{heading},Row,Seat\n{empty},A,1\n{empty},A,2\nTotal,,2");
            assert_eq!(import(&hall, None), clean, "{hall}");
        }
    }
    assert_eq!(import("Row,Seat\n,A1\n,A2", None), clean);
    assert_eq!(import_with("Part,Row,Seat\n,A,1\n,A,2", None, &["section=Part"]), clean);
}

#[test]
fn a_seat_list_is_refused_if_only_some_seats_lack_a_value_or_all_lack_a_number() {
    assert_eq!(import("Section,Row,Seat\nStalls,A,1\n,A,2", None), json!(["empty-cell"]));
    assert_eq!(import("No,Row,Seat\n1,A,\n2,A,", None), json!(["empty-cell", "empty-cell"]));
}

#[test]
fn a_hall_and_its_prices_are_the_same_with_zero_decimals_or_in_full_width() {
    let hall = |row: &str| format!("Floor;Section;Row;Seat;Id;Category;Wheelchair\n{row}");
    let prices = |row: &str| format!("Category;Price\n{row}");
    let clean = import(&hall("2;101;3;4;9001;1;1"), Some(&prices("1;1500")));
    assert!(clean["plan"].is_object(), "{clean}");

    for (seat, price) in [
        ("2.0;101.0;3.0;4.0;9001.0;1.0;1.0", "1.0;1500.0"),
        ("２;１０１;３;４;９００１;１;１", "１;１５００"),
        ("2;101;3;4;9001;1;1", "1;￥１，５００"),
    ] {
        assert_eq!(import(&hall(seat), Some(&prices(price))), clean, "{seat} {price}");
    }
}

#[test]
fn a_full_width_category_is_priced_whichever_file_its_hall_comes_from() {
    let seats = [json!({"seat_guid": "A1", "category": "Ｓ席"})];
    let plan =
        json!({"name": "Hall", "categories": [{"name": "Ｓ席"}], "zones": [{"rows": [{"seats": seats}]}]});

    for (hall, category) in [(plan.to_string().as_str(), "Ｓ席"), ("Seat,Category\nA1,Ｓ席", "S席")] {
        let read = import(hall, Some("Category,Price\nＳ席,１５００"));
        assert_eq!(read["plan"]["details"]["category_prices"][category]["amount"], 1500, "{read}");
    }
}

#[test]
fn a_price_list_is_the_same_with_a_column_that_is_empty_throughout() {
    let hall = "Row,Seat\nA,1";
    let clean = import(hall, Some("Type,Price\nAdult,1500\nYouth,900"));
    assert!(clean["plan"].is_object(), "{clean}");

    for heading in ["Category", "Seat", "Band", "Currency", "Venue", "Hall", "Notes"] {
        let prices = format!("{heading},Type,Price\n,Adult,1500\n,Youth,900");
        assert_eq!(import(hall, Some(&prices)), clean, "{heading}");
    }
}
