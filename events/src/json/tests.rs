use serde_json::{Value, json};

use super::*;
use crate::plan::{SeatDetails, Seating, Zone};
use crate::policy::Policy;

fn read_text<T: DeserializeOwned>(json: impl ToString) -> Result<T, JsonError> {
    read(json.to_string().as_bytes())
}

/// Pads a document, so that it is read with the guard from the start.
fn large(json: impl fmt::Display) -> String {
    format!("{json}{}", " ".repeat(MAX_UNGUARDED_BYTES))
}

#[test]
fn a_null_field_gets_its_default_unless_its_type_accepts_null() {
    let body = json!({"capacity": null, "payment": null, "admissions_per_minute": null, "max_seats": 3});
    let expected = Policy { admissions_per_minute: None, max_seats: 3, ..Policy::default() };
    assert_eq!(read_text(&body), Ok(expected));
    assert_eq!(read_text("{ \"c\\u0061pacity\"\r\n:\tnull }"), Ok(Policy::default()));
}

#[test]
fn null_is_treated_as_omitted_at_any_depth() {
    let types = json!([{"name": "Adult", "titles": null}, {"name": "Youth", "titles": {"ko": "청소년"}}]);
    let with_nulls = json!({"blocked": null, "kinds": {"G8": "companion"}, "ticket_types": types});
    let without = json!({"kinds": {"G8": "companion"}, "ticket_types": [{"name": "Adult"}, types[1]]});
    assert_eq!(read_text::<SeatDetails>(with_nulls).unwrap(), read_text(without).unwrap());
}

#[test]
fn errors_name_the_right_field_when_the_body_contains_nulls() {
    for (body, field) in [
        (json!({"blocked": null, "ticket_types": [{"name": null, "titles": null}]}), "ticket_types[0].name"),
        (json!({"blocked": null, "ticket_types": [{"titles": null}]}), "ticket_types[0]"),
        (json!({"blocked": null, "ticket_types": [null]}), "ticket_types[0]"),
        (json!({"blocked": null, "seat_prices": {"G7": null}}), "seat_prices.G7"),
        (json!({"blocked": null, "kinds": 7}), "kinds"),
        (json!({"blocked": null, "colour": null}), "colour"),
    ] {
        let error = read_text::<SeatDetails>(&body).unwrap_err();
        assert_eq!((&*error.path, error.is_malformed), (field, false), "{body}");
    }
}

#[test]
fn null_is_an_error_in_a_strict_value() {
    let zone = json!({"rows": [], "position": null});
    assert!(read_text::<Zone>(&zone).is_ok());
    assert_eq!(read_text::<Strict<Zone>>(&zone).unwrap_err().path, "position");
}

#[test]
fn an_error_has_its_line_and_column_also_after_a_null() {
    let error = read_text::<SeatDetails>("{\"blocked\": null,\n \"kinds\": 7}").unwrap_err();
    assert_eq!(error.to_string(), "kinds: invalid type: integer `7`, expected a map at line 2 column 11");
}

#[test]
fn malformed_text_is_told_apart_from_a_wrong_value() {
    for text in ["{\"blocked\": null, ", "{\"blocked\": null} x", "{\"blocked\": nullx}"] {
        assert!(read_text::<SeatDetails>(text).unwrap_err().is_malformed, "{text}");
    }
}

#[test]
fn an_error_quotes_only_the_start_of_a_long_value_and_still_says_what_was_expected() {
    let long = format!("start{}end", "가\"".repeat(50_000));
    for (body, expected) in [
        (json!({"kinds": long}), "expected a map"),
        (json!({"kinds": {"G8": long}}), "expected one of `wheelchair`"),
        (json!({&long: 1}), "expected one of `kinds`"),
        (json!({"category_prices": {&long: "start"}}), "expected struct Money"),
    ] {
        let message = read_text::<SeatDetails>(body).unwrap_err().to_string();
        assert!(message.chars().count() < 1_000, "{expected}");
        assert!([expected, "start", " at line 1 column "].iter().all(|it| message.contains(it)), "{message}");
        assert!(!message.contains("end"), "{message}");
    }
}

#[test]
fn a_large_document_is_read_like_a_small_one() {
    let area = json!({"shape": "polygon", "color": null, "polygon": {"points": [{"x": -1, "y": 0.5}]}});
    let row = json!({"row_label": "Table \"%s\"", "seats": [{"seat_guid": "A1", "radius": [true, null]}]});
    let plan = json!({"name": "홀", "zones": [{"rows": [row], "areas": [area, 7]}]});

    assert_eq!(read_text::<Seating>(large(&plan)).unwrap(), read_text(&plan).unwrap());
    assert_eq!(read_text::<Value>(large(&plan)).unwrap(), plan);
    assert_eq!(read_text::<Box<RawValue>>(large(&plan)).unwrap().get(), plan.to_string());
}

#[test]
fn items_that_would_take_many_times_their_text_in_memory_are_refused() {
    let zone = |area, count| format!("{{\"rows\": [], \"areas\": [{}]}}", vec![area; count].join(","));

    let error = read_text::<Zone>(large(zone("{}", 50_000))).unwrap_err();
    assert!(error.path.starts_with("areas") && error.problem.starts_with("too many items"), "{error}");

    let stage = r#"{"shape":"rectangle","position":{"x":10,"y":10},"rectangle":{"width":100,"height":20}}"#;
    assert_eq!(read_text::<Zone>(zone(stage, 20_000)).unwrap().areas.len(), 20_000);
}

#[test]
fn the_largest_plan_is_read_even_if_its_seats_have_only_ids() {
    let seats =
        Vec::from_iter((0..crate::plan::MAX_SEATS).map(|seat| format!("{{\"seat_guid\":\"{seat}\"}}")));
    let zone = read_text::<Zone>(format!("{{\"rows\":[{{\"seats\":[{}]}}]}}", seats.join(",")));
    assert_eq!(zone.unwrap().rows[0].seats.len(), seats.len());
}

#[test]
fn deep_nesting_is_skipped_in_an_ignored_field_and_refused_elsewhere() {
    let nested = format!("{}{}", "[".repeat(200_000), "]".repeat(200_000));
    assert!(read_text::<Zone>(format!("{{\"rows\": [], \"uuid\": {nested}}}")).is_ok());

    let error = read_text::<Zone>(format!("{{\"rows\": [], \"areas\": {nested}}}")).unwrap_err();
    assert_eq!(error.problem, "recursion limit exceeded");
}

#[test]
fn members_and_items_are_slices_of_the_text() {
    let object = " { \"a\" : [1 , \"],\", {\"b\": null}] ,\"\\u0062\":2}";
    assert_eq!(member(object, "b"), Some("2"));
    assert_eq!(Vec::from_iter(items(member(object, "a").unwrap())), ["1", "\"],\"", "{\"b\": null}"]);
    assert_eq!((items(object).count(), items("[]").count(), members("[1, 2]").count()), (0, 0, 0));
}
