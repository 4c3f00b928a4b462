mod blocks;
mod corrections;
mod drafts;
mod encodings;
mod halls_in_tables;
mod layouts;
mod names;
mod overlaps;
mod regions;
mod rises;
mod season;
mod size;
mod staff_changes;
mod standards;
mod tables;

use serde_json::{Value, json};

use super::programme_check::{ProgrammeChanges, ProgrammeCheck};
use super::*;
use crate::encoding::tests::SavedTable;

const SAMPLE: &str = include_str!("../../../../docs/samples/schedule.csv");
const HEADINGS: &str = "Film,Hall,Date,Start,End\n";

fn now() -> Timestamp {
    Timestamp::parse_rfc3339("2027-01-01T00:00:00Z").unwrap()
}

fn check_bytes(file: impl Into<SavedTable>, options: &Value, programme: &Value) -> ScheduleCheck {
    let mut options: ScheduleOptions = serde_json::from_value(options.clone()).unwrap();
    options.time_zone.get_or_insert("Asia/Seoul".to_owned());

    let file = file.into();
    let programme = serde_json::from_value(programme.clone()).unwrap();
    ScheduleCheck::new(&file.bytes, file.decoding(), &options, &programme, now())
}

fn check(file: &str, programme: &Value) -> ScheduleCheck {
    check_bytes(file.as_bytes(), &json!({}), programme)
}

/// Returns each error as its line number and cause. If there are none, returns the showings with their times in UTC.
fn outcome(check: &ScheduleCheck) -> Vec<String> {
    if !check.faults.is_empty() {
        return check.faults.iter().map(|it| format!("{} {:?}", it.line.unwrap_or(0), it.cause)).collect();
    }
    let utc = |at| times::wall_clock(at, None).strftime("%F %R").to_string();
    let describe = |ScheduleLine { showing, .. }: &ScheduleLine| {
        let end = showing.ends_at.map(|end| format!(" +{}", end.ms_since(showing.starts_at) / 60_000));
        format!("{} {} {}{}", showing.title, showing.plan, utc(showing.starts_at), end.unwrap_or_default())
    };
    check.showings.iter().map(describe).collect()
}

/// Returns the answers to the first question, as flags.
fn offered(check: &ScheduleCheck) -> Vec<String> {
    check.faults[0].candidates.iter().map(|one| format!("{} {}", one.field.flag(), one.value)).collect()
}

fn read_with(file: &str, options: Value) -> Vec<String> {
    outcome(&check_bytes(file.as_bytes(), &options, &json!({"draft": true})))
}

fn read(file: &str) -> Vec<String> {
    read_with(file, json!({}))
}

fn rows(rows: &str) -> String {
    format!("{HEADINGS}{rows}")
}

fn changes(check: &ScheduleCheck) -> Vec<String> {
    assert!(check.faults.is_empty(), "{:?}", check.faults);
    check
        .showings
        .iter()
        .map(|it| format!("{:?} {}", it.change, it.fields.join(" ")).trim().to_owned())
        .collect()
}

/// Returns the showings that `requests` change, and then those that they add.
fn sent(requests: &[PlannedRequest]) -> Vec<Value> {
    let batches = requests.iter().filter(|request| request.path == "/showings");
    let lists = batches.flat_map(|request| [&request.body["change"], &request.body["add"]]);
    lists.flat_map(|list| list.as_array().unwrap().clone()).collect()
}

fn won(amount: u64) -> Value {
    json!({"category_prices": {"Standard": {"amount": amount, "currency": "KRW"}}})
}

/// An opening with two priced halls, two bands and `showings`.
fn published(showings: Value) -> Value {
    let hall = |number: u8| {
        json!({
            "plan": format!("plan-{number}"), "name": format!("{number}관"), "categories": ["Standard"],
            "prices": won(14_000), "bands": {"Morning": won(9_000), "weekend": won(15_000)},
        })
    };
    json!({"halls": [hall(1), hall(2)], "showings": showings})
}

/// A showing of 2 March 2027, 19:00 to 21:00 in Seoul.
fn by_hand() -> Value {
    json!({
        "showing": "premiere", "title": "Dune", "titles": {"ko": "듄"}, "plan": "plan-1",
        "starts_at": "2027-03-02T10:00:00Z", "ends_at": "2027-03-02T12:00:00Z",
    })
}

#[test]
fn every_spelling_of_a_date_and_a_time_gives_the_same_showing() {
    let dates = "2027-03-14|2027/3/14|2027. 3. 14.|20270314|2027년 3월 14일|2027년3월14일(일)|27년 3월 14일 일요일|\
        14/03/2027|3/14/2027|14.03.2027|14 March 2027|Sun, Mar 14th, 2027|14-Mar-27|2027-03-14 00:00:00|２０２７-03-14";
    let starts = "19:30|19.30|1930|19:30:00|7:30 PM|7:30p.m.|오후 7:30|오후 7시 30분|저녁 7시 반|밤 7:30|19시30분|19h30|\
        2027-03-14 19:30|2027-03-14T19:30";
    let cases =
        dates.split('|').map(|date| (date, "19:30")).chain(starts.split('|').map(|it| ("2027-03-14", it)));
    for (date, start) in cases {
        assert_eq!(
            read(&rows(&format!("A,1,\"{date}\",{start}"))),
            ["A hall-1 2027-03-14 10:30"],
            "{date} {start}"
        );
    }
}

#[test]
fn an_unknown_option_is_refused() {
    assert!(serde_json::from_value::<ScheduleOptions>(json!({"keep_showing": ["a"]})).is_err());
}

#[test]
fn every_layout_of_a_table_gives_the_same_showing() {
    for file in [
        "영화명,상영관,상영일,시작 시간,종료 시간\nA,1관,2027-03-14,19:30,21:30",
        "회차;상영일;요일;상영시간;상영관;제목\n1;2027-03-14;일;19:30~21:30;제1관;A",
        "영화,관,날짜,상영시간,시작\nA,1,2027-03-14,120분,19:30",
        "Star Cinema\n\nWeek 11,,\nStart\tMovie\tScreen\tRuntime\n14 Mar 2027 7:30 pm\tA\t1\t2:00\nTotal\t1",
        "Film,Hall,Day,Time (HH:MM),End (optional),Notes\nA,Hall 1,2027-03-14,19:30,21:30,\nFilm,Hall,Day",
    ] {
        assert_eq!(read(file).concat().replace("hall-1", ""), "A  2027-03-14 10:30 +120", "{file}");
    }
}

#[test]
fn a_file_in_the_korean_code_page_keeps_its_titles() {
    let file =
        SavedTable::new(encoding_rs::EUC_KR, "영화,영문 제목,상영관,날짜,시작\n듄,Dune,1관,2027-03-14,19:30");
    let check = check_bytes(file, &json!({}), &json!({"draft": true}));
    let showing = &check.showings[0].showing;
    assert_eq!((showing.title.as_str(), showing.titles["ko"].as_str()), ("Dune", "듄"));
}

#[test]
fn titles_keep_their_signs_and_hanja_in_every_encoding() {
    for title in ["8½", "« Amélie »", "¡Átame!", "LEGO® Movie", "„Rosebud“", "영웅 (英雄)", "★ 명량 ②"]
    {
        let table = format!("Film|Hall|Date|Start\n{title}|1|2027-03-14|19:30");
        for file in crate::prices::tests::csv_variants(&table) {
            let check = check_bytes(file.clone(), &json!({}), &json!({"draft": true}));
            assert_eq!(
                outcome(&check),
                [format!("{title} hall-1 2027-03-14 10:30")],
                "{}",
                file.bytes.escape_ascii()
            );
        }
    }
}

#[test]
fn times_after_midnight_are_on_the_next_day() {
    assert_eq!(read(&rows("A,1,2027-03-14,25:10,27:00")), ["A hall-1 2027-03-14 16:10 +110"]);
    assert_eq!(read(&rows("A,1,2027-03-14,25:10,03:00")), ["A hall-1 2027-03-14 16:10 +110"]);
    assert_eq!(read(&rows("A,1,2027-03-14,23:00,01:00")), ["A hall-1 2027-03-14 14:00 +120"]);
    let late = rows("A,1,2027-03-14,22:00\nA,1,2027-03-14,01:10");
    assert_eq!(read(&late), ["3 WhichNight"]);
    assert_eq!(read_with(&late, json!({"night_times": "next-day"}))[1], "A hall-1 2027-03-14 16:10");
    assert_eq!(read_with(&late, json!({"night_times": "same-day"}))[1], "A hall-1 2027-03-13 16:10");
}

#[test]
fn a_wrong_or_doubtful_row_is_refused_with_its_line_and_cause() {
    for (text, expected) in [
        ("A,1,2027-02-30,19:30", "2 BadDate"),
        ("A,1,46460,19:30", "2 BadDate"),
        ("A,1,2027-03-14~2027-03-20,19:30", "2 BadDate"),
        ("A,1,2027-03-14 (Mon),19:30", "2 WrongWeekday"),
        ("A,1,2027-03-14,0.8125", "2 BadTime"),
        ("A,1,2027-03-14,0.25", "2 BadTime"),
        ("A,1,2027-03-14,19:75", "2 BadTime"),
        ("A,1,2027-03-14,\nA,1,2027-03-14,19:30", "2 BadTime"),
        ("A,1,2027-03-14,2027-03-14T19:30+25:00", "2 BadTime"),
        ("A,1,2027-03-14,2027-03-15 19:30", "2 Contradiction"),
        ("A,1,2027-03-14,7:30", "2 MorningOrEvening"),
        ("A,1,2027-03-14,10:30-11:50 PM", "2 MorningOrEvening"),
        ("A,1,2027-03-14,밤 12시", "2 BadTime"),
        ("A,1,2027-03-14,19:30,18:00", "2 EndBeforeStart"),
        ("A,1,2027-03-14,19:30\nB,Hall 1,2027-03-14,19:30", "3 ShowingTwice"),
        ("A,1,2027-03-14,19:30,21:30\nB,1,2027-03-14,21:00", "3 Overlap"),
        ("A\u{7},1,2027-03-14,19:30", "2 BadName"),
        ("A,1,2027-03-14,19:30,21:30,cancelled", "1 UnknownScheduleColumn"),
        ("", "0 NotASchedule"),
    ] {
        assert_eq!(read(&rows(text)), [expected], "{text}");
    }
}

#[test]
fn the_order_of_day_and_month_is_asked_unless_the_file_shows_it() {
    let file = rows("A,1,03/04/2027,19:30");
    assert_eq!(read(&file), ["2 WhichDateOrder"]);
    assert_eq!(read_with(&file, json!({"date_order": "mdy"})), ["A hall-1 2027-03-04 10:30"]);
    assert_eq!(read(&format!("{file}\nA,1,13/04/2027,19:30"))[0], "A hall-1 2027-04-03 10:30");
    assert_eq!(read(&rows("A,1,03/04/2027 Sat,19:30")), ["A hall-1 2027-04-03 10:30"]);
}

#[test]
fn dates_without_a_year_raise_one_question_and_january_follows_december_in_the_next_year() {
    let file = rows("A,1,12월 31일,19:30\nA,1,1월 1일,19:30");
    assert_eq!(read(&file), ["2 WhichYear"]);
    assert_eq!(
        read_with(&file, json!({"year": "2027"})),
        ["A hall-1 2027-12-31 10:30", "A hall-1 2028-01-01 10:30"]
    );
}

#[test]
fn a_time_skipped_by_daylight_saving_is_refused_and_a_repeated_one_raises_a_question() {
    let berlin = |text: &str, repeated: Option<&str>| {
        read_with(
            &rows(text),
            json!({"time_zone": "Europe/Berlin", "repeated_times": repeated, "night_times": "same-day"}),
        )
    };
    assert_eq!(berlin("A,1,2027-03-27,26:30", None), ["2 SkippedTime"]);
    assert_eq!(berlin("A,1,2027-03-27,25:00,28:00", None), ["A hall-1 2027-03-28 00:00 +120"]);
    assert_eq!(berlin("A,1,2027-10-31,02:30", None), ["2 RepeatedTime"]);
    assert_eq!(berlin("A,1,2027-10-31,02:30", Some("first")), ["A hall-1 2027-10-31 00:30"]);
    assert_eq!(berlin("A,1,2027-10-31,02:30", Some("second")), ["A hall-1 2027-10-31 01:30"]);
}

#[test]
fn empty_cells_repeat_the_row_above_only_when_confirmed() {
    let file = "Film,Hall,Date,Start,Band\nA,1,2027-03-14,10:00,morning\n,,,19:00,";
    assert_eq!(read(file), ["3 EmptyScheduleCell"]);
    for (answer, band) in [("repeat", ""), ("repeat-with-band", "morning")] {
        let check = check_bytes(file.as_bytes(), &json!({"empty_cells": answer}), &json!({"draft": true}));
        assert_eq!(outcome(&check)[1], "A hall-1 2027-03-14 10:00");
        assert_eq!(check.showings[1].showing.band.as_deref(), Some(band));
    }
    let under_heading = rows("A,1,2027-03-14,10:00\nHall 2\n,,,19:00");
    assert_eq!(read_with(&under_heading, json!({"empty_cells": "repeat"})), ["4 HeadingBetweenRows"]);
}

#[test]
fn an_unknown_column_is_asked_about_and_then_used_or_listed_as_ignored() {
    let file = "Picture,Hall,Date,Start,비고\nA,1,2027-03-14,19:30,단체 대관";
    assert_eq!(read(file), ["1 MissingScheduleColumn"]);
    assert_eq!(read_with(file, json!({"schedule_columns": ["film=1"]})), ["1 UnknownScheduleColumn"]);
    let options = json!({"schedule_columns": ["film=1", "ignore=비고"]});
    let check = check_bytes(file.as_bytes(), &options, &json!({"draft": true}));
    assert_eq!((changes(&check), check.ignored_columns), (vec!["New".to_owned()], vec!["비고".to_owned()]));
}

#[test]
fn a_band_sets_the_showings_price_overrides_and_a_second_import_changes_nothing() {
    let first = check(SAMPLE, &published(json!([])));
    assert_eq!(changes(&first), ["New"; 5]);
    let showings = json!(Vec::from_iter(first.showings.iter().map(|line| &line.showing)));
    assert_eq!(showings[0]["showing"], "plan-1-0314-0930");
    let prices = [0, 1, 4].map(|at| showings[at]["prices"].clone());
    assert_eq!(prices, [won(9_000), Value::Null, won(15_000)]);
    let opening = published(showings);
    assert_eq!(changes(&check(SAMPLE, &opening)), ["Unchanged"; 5]);
    assert_eq!(changes(&check(&SAMPLE.replace("morning", ""), &opening))[0], "Changed prices");
}

#[test]
fn a_row_that_matches_a_showing_entered_by_hand_keeps_its_id_and_omitted_fields() {
    let opening = published(json!([by_hand()]));
    for (text, expected) in [
        ("듄,Hall 1,2027-03-02,19:00", "Unchanged"),
        ("Dune,plan-1,2027-03-02,19:00,21:10", "Changed ends_at"),
        ("Dune,1,2027-03-02,19:20", "Changed starts_at ends_at"),
        ("DUNE,1,2027-03-02,19:00", "Changed title"),
        ("Other,1,2027-03-02,19:00", "Changed title titles ends_at"),
    ] {
        let check = check_bytes(rows(text).as_bytes(), &json!({"staff_changes": "overwrite"}), &opening);
        assert_eq!(
            (changes(&check).concat().as_str(), check.showings[0].showing.showing.as_str()),
            (expected, "premiere")
        );
    }
}

#[test]
fn an_import_neither_removes_nor_reinstates_a_showing_nor_adds_a_past_one() {
    let omitted =
        check(&rows("Dune,1,2027-03-02,13:00\nDune,1,2026-03-02,13:00"), &published(json!([by_hand()])));
    assert_eq!(changes(&omitted), ["New", "Past"]);
    assert_eq!(omitted.not_in_file[0].showing, "premiere");
    let mut cancelled = by_hand();
    cancelled["cancelled"] = true.into();
    let opening = published(json!([cancelled]));
    assert_eq!(changes(&check(&rows("Dune,1,2027-03-02,19:00"), &opening)), ["Cancelled"]);
    assert_eq!(changes(&check(&rows("Other,1,2027-03-02,19:00"), &opening)), ["New"]);
}

#[test]
fn the_film_and_the_start_of_a_showing_with_sold_seats_change_only_when_confirmed() {
    let mut opening = published(json!([by_hand()]));
    opening["sold"] = json!({"premiere": 2});
    assert_eq!(changes(&check(&rows("Dune,1,2027-03-02,19:00,21:10"), &opening)), ["Changed ends_at"]);
    for (text, changed) in [
        ("Dune,1,2027-03-02,19:20", "Changed starts_at ends_at"),
        ("Other,1,2027-03-02,19:00", "Changed title titles ends_at"),
    ] {
        let answered = |answer: Option<&str>| {
            let options = json!({"sold_showings": answer, "staff_changes": "overwrite"});
            check_bytes(rows(text).as_bytes(), &options, &opening)
        };
        assert_eq!(outcome(&answered(None)), ["2 SoldShowing"]);
        assert_eq!(changes(&answered(Some("keep"))), ["Sold"]);
        assert_eq!(changes(&answered(Some("change"))), [changed]);
    }
}

#[test]
fn remove_omitted_removes_showings_only_on_days_that_the_file_covers() {
    let (draft, options) = (published(json!([by_hand()])), json!({"remove_omitted": true}));
    let replaced = check_bytes(rows("Other,1,2027-03-02,20:00").as_bytes(), &options, &draft);
    assert_eq!(changes(&replaced), ["New"]);
    assert_eq!((replaced.removed[0].showing.as_str(), replaced.not_in_file.len()), ("premiere", 0));
    assert!(check_bytes(rows("Other,1,2027-03-03,20:00").as_bytes(), &options, &draft).removed.is_empty());
}

#[test]
fn a_published_opening_refuses_overlaps_unknown_halls_and_missing_prices() {
    let mut opening = published(json!([by_hand()]));
    opening["halls"][1] =
        json!({"plan": "plan-2", "name": "2관", "categories": ["Standard"], "unpriced": ["Standard"]});
    let file = "Film,Hall,Date,Start,Band\nA,1,2027-03-02,20:00,\nA,2,2027-03-02,20:00,\nA,3,2027-03-02,20:00,\n\
        A,3,2027-03-03,20:00,\nA,1,2027-03-03,20:00,late";
    let expected = ["2 OverlapWithExisting", "3 UnpricedHall", "4 UnknownHall", "6 UnpricedBand"];
    assert_eq!(outcome(&check(file, &opening)), expected);
}

#[test]
fn a_hall_without_prices_is_imported_only_if_the_shop_sets_them_all() {
    let file = rows("A,1,2027-03-02,20:00");
    let hall = json!({"plan": "plan-1", "name": "1관", "categories": ["Prime", "Standard"], "unpriced": ["Prime", "Standard"]});
    let mut opening = json!({"halls": [hall]});
    let by_shop =
        |opening: &Value| check_bytes(file.as_bytes(), &json!({"shop_sets_prices": "true"}), opening);

    let refused = check(&file, &opening);
    assert_eq!(outcome(&refused), ["2 UnpricedHall"]);
    assert_eq!(offered(&refused), ["--shop-sets-prices true"]);
    assert_eq!(changes(&by_shop(&opening)), ["New"]);

    opening["halls"][0]["prices"] = won(14_000);
    opening["halls"][0]["unpriced"] = json!(["Prime"]);
    assert_eq!(outcome(&by_shop(&opening)), ["2 UnpricedHall"]);
}

#[test]
fn the_offset_of_an_existing_showing_is_not_the_zone_of_a_files_times() {
    let outcome_with = |zone: &str| {
        let mut showing = by_hand();
        showing["time_zone"] = json!(zone);
        let programme = serde_json::from_value(published(json!([showing]))).unwrap();
        let file = rows("A,1,2027-07-02,20:00");
        outcome(&ScheduleCheck::new(
            file.as_bytes(),
            Decoding::default(),
            &ScheduleOptions::default(),
            &programme,
            now(),
        ))
    };

    assert_eq!(outcome_with("Europe/Berlin"), ["A plan-1 2027-07-02 18:00"]);
    assert_eq!(outcome_with("Etc/GMT-1"), ["2 NoTimeZone"]);
}

#[test]
fn halls_with_the_same_name_are_distinguished_by_their_venue() {
    let hall = |venue: &str| json!({"plan": venue.to_lowercase(), "name": "Hall 1", "venue": venue});
    let opening = json!({"halls": [hall("North"), hall("South")]});
    let file = "Film,Venue,Hall,Date,Start\nA,south,1,2027-03-02,20:00\nA,North,1,2027-03-02,20:00";
    assert_eq!(outcome(&check(file, &opening)), ["A south 2027-03-02 11:00", "A north 2027-03-02 11:00"]);
    assert_eq!(outcome(&check(&rows("A,1,2027-03-02,20:00"), &opening)), ["2 AmbiguousHall"]);
}

#[test]
fn a_hall_without_a_venue_joins_the_only_venue_of_a_published_opening() {
    let mut opening = published(json!([by_hand()]));
    opening["halls"][0]["venue"] = "North".into();
    opening["showings"][0]["venue"] = "North".into();
    let venue = |file: &str| sent(&check(file, &opening).requests)[0]["venue"].clone();

    assert_eq!(venue(&rows("A,2,2027-03-03,19:00,21:00")), "North");
    assert_eq!(venue("Film,Venue,Hall,Date,Start\nA,South,2,2027-03-03,19:00"), "South");
}

#[test]
fn five_thousand_showings_are_read_and_more_are_refused() {
    let file = |count: usize| {
        let row =
            |nth: usize| format!("A,{},2027-03-{:02},{}:00\n", nth / 100, 1 + nth / 5 % 20, 10 + nth % 5 * 3);
        rows(&String::from_iter((0..count).map(row)))
    };
    assert_eq!(read(&file(5_000)).len(), 5_000);
    assert_eq!(read(&file(5_001)), ["0 TooManyShowings"]);
    assert_eq!(read(&"x".repeat(6 * BYTES_PER_MB)), ["0 FileTooLarge"]);
}
