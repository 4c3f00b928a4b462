//! Tests of correcting a published programme, and of the template to start from.

use super::*;

/// A two-hour showing in March 2027. `start` is the day and the time in Seoul, as in `02 19:00`.
pub(super) fn showing(id: &str, title: &str, hall: u8, start: &str) -> Value {
    let at = Timestamp::parse_rfc3339(&format!("2027-03-{}:00+09:00", start.replace(' ', "T"))).unwrap();
    json!({
        "showing": id, "title": title, "plan": format!("plan-{hall}"), "time_zone": "Asia/Seoul",
        "starts_at": at.to_string(), "ends_at": at.plus_s(7_200).to_string(),
    })
}

fn with_bookings(showings: Value, ids: &[&str]) -> Value {
    let mut opening = published(showings);
    for id in ids {
        (opening["sold"][id], opening["bookings"][id]) = (3.into(), 2.into());
    }
    opening
}

pub(super) fn answered(text: &str, options: Value, opening: &Value) -> ScheduleCheck {
    check_bytes(rows(text).as_bytes(), &options, opening)
}

fn ids(showings: &[ScheduledShowing]) -> Vec<&str> {
    showings.iter().map(|it| it.showing.as_str()).collect()
}

pub(super) fn described(check: &ScheduleCheck, opening: &Value) -> String {
    preview::describe(check, &serde_json::from_value(opening.clone()).unwrap(), &[])
}

#[test]
fn each_booked_showing_needs_its_own_answer_and_comes_first_in_the_preview() {
    let showings = json!([showing("late", "A", 1, "02 19:00"), showing("swapped", "B", 2, "02 19:00")]);
    let opening = with_bookings(showings, &["late", "swapped"]);
    let file = "C,1,2027-03-02,10:00\nA,1,2027-03-02,19:20\nA,2,2027-03-02,19:00";
    let open = answered(file, json!({"change_showings": ["late"], "staff_changes": "overwrite"}), &opening);
    assert_eq!(offered(&open), ["--keep swapped", "--change swapped"]);
    assert_eq!(*open.faults[0].values, ["B · 2", "2027-03-02 19:00", "3", "A", "2027-03-02 19:00", "2"]);
    let decided = answered(file, json!({"change_showings": ["late"], "sold_showings": "keep"}), &opening);
    assert_eq!(changes(&decided), ["New", "Changed starts_at ends_at", "Sold"]);
    let expected = "\
changed: Tue 2027-03-02 19:20-21:20  A · 1관 [bookings: 2, seats booked or held: 3]
  start: 2027-03-02 19:00 -> 2027-03-02 19:20
  end: 2027-03-02 21:00 -> 2027-03-02 21:20
kept for its buyers: Tue 2027-03-02 19:00-21:00  B · 2관 [bookings: 2, seats booked or held: 3]
  not applied: film: B -> A
new: Tue 2027-03-02 10:00  C · 1관
  prices: Standard 14000 KRW
band `Morning`: the file gives it to no showing; name it in a `Band` column
band `weekend`: the file gives it to no showing; name it in a `Band` column
1 new, 1 changed, 0 unchanged, 1 kept for its buyers
";
    assert_eq!(described(&decided, &opening), expected);
    let mistyped = answered(file, json!({"sold_showings": "keep", "keep_showings": ["swaped"]}), &opening);
    assert_eq!(outcome(&mistyped), ["0 UnknownShowing"]);
}

#[test]
fn a_pulled_film_is_removed_only_where_the_file_covers_the_hall_and_the_day_and_nothing_is_sold() {
    let showings = json!([
        showing("unsold", "Old", 1, "02 12:20"),
        showing("after-midnight", "Old", 1, "03 00:30"),
        showing("booked", "Old", 1, "02 19:00"),
        showing("day-between", "Old", 1, "03 12:20"),
        showing("other-hall", "Old", 2, "02 12:20"),
    ]);
    let opening = with_bookings(showings, &["booked"]);
    let file = "New,1,2027-03-02,12:00,13:40\nNew,1,2027-03-04,12:00,13:40\nNew,2,2027-03-04,12:00,13:40";
    assert_eq!(
        offered(&answered(file, json!({}), &opening)),
        ["--remove-omitted true", "--keep plan-1-0302-1200"]
    );
    let replaced = answered(file, json!({"remove_omitted": "true"}), &opening);
    assert_eq!(changes(&replaced), ["New"; 3]);
    assert_eq!(
        (ids(&replaced.removed), ids(&replaced.not_in_file)),
        (vec!["unsold", "after-midnight"], vec!["booked"])
    );

    let options = json!({"remove_omitted": true, "night_times": "same-day"});
    assert!(answered("New,2,2027-03-03,00:30", options, &opening).removed.is_empty());
}

#[test]
fn requests_that_rely_on_a_showing_being_unsold_make_the_writer_check_it() {
    let showings = json!([
        showing("pulled", "Old", 1, "02 10:00"),
        showing("moved", "A", 1, "02 15:00"),
        showing("booked", "B", 1, "02 19:00"),
    ]);
    let mut opening = with_bookings(showings, &["booked"]);
    opening["halls"][1]["is_new"] = true.into();
    let file = "C,2,2027-03-02,10:00\nA,1,2027-03-02,15:10\nB,1,2027-03-02,19:10";
    let check = answered(file, json!({"remove_omitted": true, "change_showings": ["booked"]}), &opening);
    assert_eq!(Vec::from_iter(check.requests.iter().map(|it| &it.path)), ["/plans/plan-2", "/showings"]);

    let showings = sent(&check.requests).into_iter().map(|it| json!([it["showing"], it["only_if_unsold"]]));
    assert_eq!(
        Value::from_iter(showings),
        json!([["booked", null], ["moved", true], ["pulled", true], ["plan-2-0302-1000", null]])
    );
}

#[test]
fn a_replacement_film_does_not_inherit_the_end_but_another_format_does() {
    let opening = published(json!([showing("old", "A", 1, "02 19:00")]));
    let replaced = answered("B,1,2027-03-02,19:00", json!({"staff_changes": "overwrite"}), &opening);
    let change = &sent(&replaced.requests)[0];
    assert_eq!(json!([change["title"], change["only_if_unsold"]]), json!(["B", true]));
    assert_eq!(change.get("ends_at"), Some(&Value::Null));
    assert_eq!(
        changes(&check("Film,Format,Hall,Date,Start\nA,3D,1,2027-03-02,19:00", &opening)),
        ["Changed title"]
    );
}

#[test]
fn an_unknown_band_is_reported_with_the_known_ones() {
    let check = check("Film,Hall,Date,Start,Band\nA,1,2027-03-02,09:00,Mornig", &published(json!([])));
    assert_eq!(*check.faults[0].values, ["Mornig", "Morning, weekend"]);
}

#[test]
fn templates_refuse_an_unknown_time_zone_long_names_and_huge_tables() {
    use crate::schedule::template::limits::{TemplateError, checked_templates};
    let error = |hall: Value, zone| {
        let programme = serde_json::from_value(json!({"halls": [hall]})).unwrap();
        checked_templates(&programme, TemplateLanguage::En, Some(zone), Timestamp(0)).err()
    };
    let hall = |categories: Value, bands: Value| json!({"plan": "a", "name": "A", "categories": categories, "bands": bands});
    assert_eq!(error(hall(json!(["Prime"]), json!({})), "Asia/Seoul"), None);
    assert_eq!(error(hall(json!(["Prime"]), json!({})), "Asia/Seol"), Some(TemplateError::UnknownTimeZone));
    let long = "x".repeat(201);
    assert_eq!(error(hall(json!([long]), json!({})), "UTC"), Some(TemplateError::LongName(long)));
    let names = || (0..1_000).map(|number| number.to_string());
    let huge = hall(names().collect(), names().map(|name| (name, json!({}))).collect());
    assert_eq!(error(huge, "UTC"), Some(TemplateError::TooLarge));
}

#[test]
fn a_showing_that_has_started_is_never_removed() {
    let mut started = showing("started", "Old", 1, "02 19:00");
    (started["starts_at"], started["ends_at"]) = ("2026-12-31T23:00:00Z".into(), Value::Null);
    let check =
        answered("New,1,2027-01-01,19:00", json!({"remove_omitted": true}), &published(json!([started])));
    assert_eq!((changes(&check).len(), check.removed.len()), (1, 0));
}

#[test]
fn a_row_that_overlaps_a_showing_kept_for_its_buyers_can_be_skipped() {
    let opening = with_bookings(json!([showing("booked", "A", 1, "02 19:00")]), &["booked"]);
    let file = "A,1,2027-03-02,18:00,20:00\nB,1,2027-03-02,20:10,22:00";
    let kept = answered(file, json!({"keep_showings": ["booked"]}), &opening);
    assert_eq!(offered(&kept), ["--keep plan-1-0302-2010"]);
    let skipped = answered(file, json!({"keep_showings": ["booked", "plan-1-0302-2010"]}), &opening);
    assert_eq!(changes(&skipped), ["Sold", "Skipped"]);
}

/// An opening whose only showing is booked, starts on 2 March at 19:00 and has no end.
fn with_endless_showing() -> Value {
    let mut booked = showing("booked", "A", 1, "02 19:00");
    booked["ends_at"] = Value::Null;
    with_bookings(json!([booked]), &["booked"])
}

#[test]
fn a_start_within_three_hours_of_a_showing_that_the_file_omits_needs_the_earlier_ones_end() {
    let mut opening = with_endless_showing();
    let errors = |times: &str, opening: &Value| {
        let check = answered(&format!("B,1,2027-03-02,{times}"), json!({}), opening);
        Vec::from_iter(check.faults.iter().map(|error| error.cause))
    };
    for times in ["22:00", "16:00", "18:30,18:55"] {
        assert_eq!(errors(times, &opening), [], "{times}");
    }
    for times in ["19:10", "19:10,21:00", "21:59,23:00", "18:30", "16:01"] {
        assert_eq!(errors(times, &opening), [Cause::UnknownEnd], "{times}");
    }
    opening["sold"] = json!({});
    let asked = answered("B,1,2027-03-02,19:10", json!({}), &opening);
    assert_eq!(offered(&asked), ["--remove-omitted true", "--keep plan-1-0302-1910"]);
    assert_eq!(
        changes(&answered("B,1,2027-03-02,19:10", json!({"remove_omitted": true}), &opening)),
        ["New"]
    );
}

#[test]
fn close_starts_that_one_file_lists_are_imported_with_a_warning() {
    let opening = with_endless_showing();
    let check = answered("A,1,2027-03-02,19:00\nB,1,2027-03-02,19:10", json!({}), &opening);
    assert_eq!(changes(&check), ["Unchanged", "New"]);
    assert!(described(&check, &opening).contains("line 3: starts only 10 min after the showing in line 2"));
}

#[test]
fn a_delayed_showing_that_gains_a_format_is_the_same_showing() {
    let check = check("Film,Format,Hall,Date,Start\nA,2D,1,2027-03-02,19:15", &with_endless_showing());
    assert_eq!(offered(&check), ["--keep booked", "--change booked"]);
}

#[test]
fn the_preview_names_only_the_bands_that_no_row_uses() {
    let opening = published(json!([]));
    let check = check("Film,Hall,Date,Start,Band\nA,1,2027-03-02,08:00,morning", &opening);
    let preview = described(&check, &opening);
    assert!(preview.contains("band `weekend`") && !preview.contains("band `Morning`"), "{preview}");
}

#[test]
fn a_cancelled_showing_goes_on_sale_again_only_when_named() {
    let mut cancelled = showing("pulled", "A", 1, "02 19:00");
    cancelled["cancelled"] = true.into();
    let check = answered(
        "A,1,2027-03-02,19:00",
        json!({"change_showings": ["pulled"]}),
        &published(json!([cancelled])),
    );
    assert_eq!(changes(&check), ["Changed cancelled"]);
}

#[test]
fn own_prices_are_reset_only_by_a_band_column_and_the_preview_has_both_amounts() {
    let mut special = showing("special", "A", 1, "02 19:00");
    special["prices"] = won(7_000);
    let mut opening = published(json!([special]));
    opening["halls"][0]["bands"][""] = won(14_000);
    let without_bands = answered("A,1,2027-03-02,19:00", json!({}), &opening);
    assert_eq!(changes(&without_bands), ["Unchanged"]);
    assert!(
        described(&without_bands, &opening)
            .contains("keeps its own prices, as the file names no band: Standard 7000")
    );
    let banded = |band| {
        let file = format!("Film,Hall,Date,Start,Band\nA,1,2027-03-02,19:00,{band}");
        check_bytes(file.as_bytes(), &json!({"staff_changes": "overwrite"}), &opening)
    };
    assert_eq!(changes(&banded("current")), ["Unchanged"]);
    let reset = described(&banded("standard"), &opening);
    assert!(reset.contains("prices, reset to the standard: Standard 7000 KRW -> 14000 KRW"), "{reset}");
}

pub(super) fn templates(opening: &Value, language: TemplateLanguage) -> Templates {
    Templates::new(&serde_json::from_value(opening.clone()).unwrap(), language, Some("Asia/Seoul"), now())
}

#[test]
fn the_schedule_template_imports_unchanged() {
    let mut showings = json!([
        by_hand(),
        showing("formula", "=1+1, \"two\"", 1, "03 10:00"),
        showing("night", "Total", 1, "04 04:30"),
        showing("morning", "A", 1, "04 09:00"),
        showing("special", "A  B", 1, "04 19:00"),
    ]);
    showings[1]["starts_at"] = "2027-03-03T01:00:17.250Z".into();
    (showings[3]["prices"], showings[4]["prices"]) = (won(9_000), won(7_000));
    let opening = published(showings);
    for language in [TemplateLanguage::En, TemplateLanguage::Ko] {
        let schedule = templates(&opening, language).schedule;
        assert!(
            schedule.contains("\"'=1+1") && schedule.contains("Morning") && schedule.contains("2관"),
            "{schedule}"
        );
        let check = check_bytes(schedule.as_bytes(), &json!({"remove_omitted": true}), &opening);
        assert_eq!(
            (changes(&check), check.removed.len()),
            (vec!["Unchanged".to_owned(); 5], 0),
            "{schedule}"
        );
        let empty = published(json!([]));
        assert!(changes(&super::check(&templates(&empty, language).schedule, &empty)).is_empty());
    }
}

#[test]
fn the_price_template_has_the_showings_own_prices_and_ticket_types_and_imports_unchanged() {
    let mut showings = json!([showing("plain", "A", 1, "02 10:00"), showing("typed", "A", 1, "02 19:00")]);
    showings[1]["prices"] = won(16_000);
    showings[1]["prices"]["ticket_types"] = json!([
        {"name": "Adult"}, {"name": "Youth", "category_prices": won(9_000)["category_prices"]},
    ]);
    let hall = json!({"plan": "plan-1", "name": "1", "categories": ["Standard"], "prices": won(14_000)});
    let mut opening = json!({"halls": [hall], "showings": showings});
    let Templates { schedule, prices } = templates(&opening, TemplateLanguage::En);
    let table = &prices["prices.csv"];
    assert!(
        table.contains(",Standard,Adult,14000\r\nSet 1,Standard,Adult,16000\r\nSet 1,Standard,Youth,9000"),
        "{table}"
    );

    let read = crate::files::ImportResult::from_files("A,1,2", Some(table.as_bytes()), &Default::default());
    assert!(read.faults.is_empty(), "{:?}", read.faults);
    opening["halls"][0]["bands"] = json!(read.bands);
    opening["halls"][0]["bands"][""] = json!(read.plan.unwrap().details.prices());
    assert_eq!(changes(&check(&schedule, &opening)), ["Unchanged"; 2]);
}

#[test]
fn the_price_template_imports_unchanged_and_halls_with_other_prices_get_their_own() {
    let read = |table: &str| {
        let hall = "A,Prime:1,2";
        let result =
            crate::files::ImportResult::from_files(hall, Some(table.as_bytes()), &Default::default());
        assert!(result.faults.is_empty(), "{table}: {:?}", result.faults);
        (result.plan.unwrap().details.prices(), result.bands)
    };
    let (prices, bands) = read(
        "Band,Category,Type,Price (EUR)\n,Prime,Guest,19.50\n,Standard,Guest,12\n,Standard,Crew,9\nGala,Prime,Guest,30\n\
         Gala,Standard,Crew,-",
    );
    let hall = json!({"plan": "a", "name": "A", "categories": ["Prime", "Standard"], "prices": prices, "bands": bands});
    for language in [TemplateLanguage::En, TemplateLanguage::Ko] {
        let tables = templates(&json!({"halls": [hall, hall]}), language).prices;
        assert_eq!(read(&tables["prices.csv"]), (prices.clone(), bands.clone()));
    }
    let other = json!({"plan": "b", "name": "B", "categories": ["Standard"], "prices": won(1)});
    let tables = templates(&json!({"halls": [hall, other]}), TemplateLanguage::En).prices;
    assert_eq!(Vec::from_iter(tables.keys()), ["prices-a.csv", "prices-b.csv"]);
}
