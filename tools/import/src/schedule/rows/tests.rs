//! Tests of schedules as programs export them.

use serde_json::{Value, json};
use usher_events::time::Timestamp;

use crate::encoding::Decoding;
use crate::schedule::{ScheduleCheck, ScheduleLine, times};

pub(in crate::schedule) fn check_with(file: &str, options: Value, programme: Value) -> ScheduleCheck {
    let options = serde_json::from_value(options).unwrap();
    let programme = serde_json::from_value(programme).unwrap();
    let now = Timestamp::parse_rfc3339("2036-01-01T00:00:00Z").unwrap();
    ScheduleCheck::new(file.as_bytes(), Decoding::default(), &options, &programme, now)
}

pub(in crate::schedule) fn check(file: &str, programme: Value) -> ScheduleCheck {
    check_with(file, json!({"time_zone": "Asia/Seoul"}), programme)
}

/// Returns each showing's hall, its start in `zone` and its length, or else the causes of the errors.
fn read_in(zone: &str, file: &str) -> String {
    let check = check_with(file, json!({"time_zone": zone}), json!({"draft": true}));
    if !check.faults.is_empty() {
        return Vec::from_iter(check.faults.iter().map(|error| format!("{:?}", error.cause))).join(", ");
    }
    let describe = |ScheduleLine { showing, .. }: &ScheduleLine| {
        let start = times::wall_clock(showing.starts_at, Some(zone)).strftime("%m-%d %R");
        let length = showing.ends_at.map(|end| format!(" +{}", end.ms_since(showing.starts_at) / 60_000));
        format!("{} {start}{}", showing.plan, length.unwrap_or_default())
    };
    Vec::from_iter(check.showings.iter().map(describe)).join(", ")
}

fn read_row(headings: &str, cells: &str) -> String {
    read_in("Asia/Seoul", &format!("Film;Hall;{headings}\nA;1;{cells}"))
}

#[test]
fn a_start_with_an_offset_is_that_instant_at_the_venue() {
    for start in [
        "2036-03-14T19:00:00+09:00",
        "2036-03-14T19:00+0900",
        "2036-03-14 19:00:00+09",
        "2036-03-14 19:00:00.000 +0900",
        "2036-03-14T19:00+09:00[Asia/Seoul]",
        "2036-03-14 19:00 GMT+9",
        "3/14/2036 7:00:00 PM +09:00",
        "Fri, 14 Mar 2036 10:00:00 GMT",
        "2036-03-14T10:00:00.000Z",
        "2036-03-14 10:00:00 UTC",
        "20360314T100000Z",
        "2036-03-14T15:30+05:30",
        "2036-03-14T05:00-05:00",
        "2036-03-14 05:00:00-05:00",
        "2036-03-13T23:00:00-11:00",
    ] {
        for heading in ["Start", "Date"] {
            assert_eq!(read_row(heading, start), "hall-1 03-14 19:00", "{heading}: {start}");
        }
    }
}

#[test]
fn a_range_of_times_is_not_taken_for_an_offset() {
    for start in ["2036-03-14 23:00-01:00", "2036-03-14 23:00:00-01:00:00", "2036-03-14 23:00-0100"] {
        assert_eq!(read_row("Start", start), "hall-1 03-14 23:00 +120", "{start}");
    }
    assert_eq!(read_row("Date;Start;End", "2036-03-14;23:00;01:00+1"), "BadTime");
}

#[test]
fn an_offset_answers_the_questions_about_the_night_and_the_clocks() {
    let night = "Film,Hall,Start\nA,1,2036-03-14T22:00+09:00\nA,1,2036-03-14T01:00+09:00";
    assert_eq!(read_in("Asia/Seoul", night), "hall-1 03-14 22:00, hall-1 03-14 01:00");

    let repeated_hour = "Film,Hall,Start,End\nA,1,2036-10-26T02:30+02:00,2036-10-26T02:10+01:00";
    assert_eq!(read_in("Europe/Berlin", repeated_hour), "hall-1 10-26 02:30 +40");
}

#[test]
fn an_end_without_an_offset_is_refused_beside_a_start_with_a_foreign_one() {
    for (cells, expected) in [
        ("2036-03-14T10:00Z;2036-03-14T11:50Z", "hall-1 03-14 19:00 +110"),
        ("2036-03-14T19:00+09:00;2036-03-14T11:50Z", "hall-1 03-14 19:00 +110"),
        ("2036-03-14T23:00Z;00:50Z", "hall-1 03-15 08:00 +110"),
        ("2036-03-14T19:00+09:00;20:50", "hall-1 03-14 19:00 +110"),
        ("2036-03-14T10:00Z;11:50", "Contradiction"),
        ("2036-03-14T10:00Z;2036-03-14T18:00+09:00", "EndBeforeStart"),
    ] {
        assert_eq!(read_row("Start;End", cells), expected, "{cells}");
    }
}

#[test]
fn the_date_beside_a_start_in_utc_may_be_the_venues() {
    for (cells, expected) in [
        ("2036-03-15;Sat;2036-03-14T23:30Z", "hall-1 03-15 08:30"),
        ("2036-03-14;Fri;2036-03-14T15:30Z", "hall-1 03-15 00:30"),
        ("2036-03-14;Fri;10:00Z", "hall-1 03-14 19:00"),
        ("2036-03-16;Sun;2036-03-14T23:30Z", "Contradiction"),
        ("2036-03-15;Sun;2036-03-14T23:30Z", "WrongWeekday"),
        // The date can be that in UTC or that in Seoul.
        ("2036-03-14;Fri;23:30Z", "Contradiction"),
    ] {
        assert_eq!(read_row("Date;Weekday;Start", cells), expected, "{cells}");
    }
}

#[test]
fn a_start_in_utc_covers_its_day_at_the_venue() {
    let showing = |id: &str, start: &str| json!({"showing": id, "title": "B", "plan": "one", "starts_at": start, "time_zone": "Asia/Seoul"});
    let showings = [showing("friday", "2036-03-14T10:00:00Z"), showing("saturday", "2036-03-15T10:00:00Z")];
    let programme = json!({"halls": [{"plan": "one", "name": "Hall 1"}], "showings": showings});

    let check = check("Film,Hall,Start\nA,1,2036-03-14T23:30Z", programme);

    assert_eq!(Vec::from_iter(check.not_in_file.iter().map(|it| &it.showing)), ["saturday"]);
}

#[test]
fn a_whole_number_keeps_its_value_with_zero_decimals_and_in_full_width() {
    for row in [
        "A;1.0;20360314.0;1900.0;110.0",
        "A;1,00;2036-03-14;19.00;110,00",
        "A;Hall 1;2036-03-14;19:00;110.0 min",
        "A;１;２０３６／０３／１４;１９：００;１１０．０",
    ] {
        let file = format!("Film;Hall;Date;Start;Runtime\n{row}");
        assert_eq!(read_in("Asia/Seoul", &file), "hall-1 03-14 19:00 +110", "{row}");
    }
    for minutes in ["110.5", "110.000", "2.0"] {
        assert_eq!(read_row("Start;Runtime", &format!("2036-03-14 19:00;{minutes}")), "BadRunningTime");
    }
}

#[test]
fn a_title_that_looks_like_a_number_stays_as_it_is() {
    let check = check("Film,Hall,Start\n2.0,1,2036-03-14 19:00", json!({"draft": true}));
    assert_eq!(check.showings[0].showing.title, "2.0");
}

#[test]
fn a_column_that_is_empty_throughout_changes_nothing() {
    for heading in ["End", "Runtime", "Venue", "Region", "Format", "Film code", "English title", "Remarks"] {
        for empty in ["", "－", "NULL"] {
            let read = read_row(
                &format!("Date;Show 1;Show 2;{heading}"),
                &format!("2036-03-14;10:00;19:00;{empty}"),
            );
            assert_eq!(read, "hall-1 03-14 10:00, hall-1 03-14 19:00", "{heading}: `{empty}`");
        }
    }
    assert_eq!(read_row("Date;14 Mar 2036", ";19:00"), "hall-1 03-14 19:00");
}

#[test]
fn a_region_applies_to_the_rows_that_its_venue_is_merged_across() {
    let file = "지역,극장,상영관,영화,일시\n서울,강남,1관,A,2036-03-14 19:00\n,,2관,A,2036-03-14 19:00\n\
        ,해운대,1관,A,2036-03-14 19:00";
    let options = json!({"time_zone": "Asia/Seoul", "empty_cells": "repeat"});
    let check = check_with(file, options, json!({"draft": true}));

    let regions = Vec::from_iter(check.showings.iter().map(|line| line.showing.region.as_deref()));
    assert_eq!(regions, [Some("서울"), Some("서울"), None]);
}
