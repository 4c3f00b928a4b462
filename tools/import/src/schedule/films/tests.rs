use serde_json::{Value, json};

use super::*;
use crate::schedule::ScheduleCheck;
use crate::schedule::rows::tests::{check, check_with};

/// Returns a schedule in which each of `rows` is on a day of its own, from 1 March.
fn file(headings: &str, rows: &[&str]) -> String {
    let rows = (1..).zip(rows).map(|(day, row)| format!("\n1,2036-03-{day:02} 19:00,{row}"));
    format!("Hall,Start,{headings}{}", String::from_iter(rows))
}

/// Returns each showing's titles, code, rating and distributor, or else the causes of the errors.
fn films(check: &ScheduleCheck) -> Vec<String> {
    if !check.faults.is_empty() {
        return check.faults.iter().map(|error| format!("{:?}", error.cause)).collect();
    }
    let describe = |Film { title, titles, film_code, age_rating, distributor }| {
        let titles = titles.into_iter().map(|(language, title)| format!("{language}: {title}"));
        let details = [film_code, age_rating, distributor].into_iter().flatten();
        Vec::from_iter([title].into_iter().chain(titles).chain(details)).join(" | ")
    };
    check.showings.iter().map(|line| describe(Film::of(&line.showing))).collect()
}

fn read(headings: &str, rows: &[&str], known: Value) -> Vec<String> {
    films(&check(&file(headings, rows), json!({"draft": true, "films": known})))
}

/// Imports a row that may replace the film of a showing that was entered by hand.
fn overwrite(headings: &str, row: &str, opening: Value) -> Vec<String> {
    let options = json!({"time_zone": "Asia/Seoul", "staff_changes": "overwrite"});
    films(&check_with(&file(headings, &[row]), options, opening))
}

fn paper_moons() -> Value {
    json!({
        "title": "Paper Moons", "titles": {"ko": "종이 달"}, "film_code": "M1", "age_rating": "12",
        "distributor": "Lumen",
    })
}

const PAPER_MOONS: &str = "Paper Moons | ko: 종이 달 | M1 | 12 | Lumen";

/// An opening whose showings of `films` are where [`file`] has its rows.
fn opening_with(films: impl IntoIterator<Item = Value>) -> Value {
    let showings = (1..).zip(films).map(|(day, mut showing)| {
        showing["showing"] = json!(format!("day-{day}"));
        showing["plan"] = json!("one");
        showing["starts_at"] = json!(format!("2036-03-{day:02}T10:00:00Z"));
        showing
    });
    json!({"halls": [{"plan": "one", "name": "Hall 1"}], "showings": Vec::from_iter(showings)})
}

#[test]
fn a_row_keeps_its_films_code_rating_and_distributor() {
    for headings in [
        "Film,Film code,Age rating,Distributor",
        "영화명,영화코드,관람등급,배급사",
        "Title,movie_id,Rating,배급",
    ] {
        let rows = ["A,00123,15세이상관람가,(주)루멘", "B,20361234.0,PG-13,", "C,NULL,N/A,-"];
        let expected = ["A | 00123 | 15세이상관람가 | (주)루멘", "B | 20361234 | PG-13", "C"];
        assert_eq!(read(headings, &rows, json!([])), expected, "{headings}");
    }
}

#[test]
fn a_reviewers_score_is_not_an_age_rating() {
    for score in ["7.8", "4/5", "★★★"] {
        assert_eq!(read("Film,Rating,Certificate", &[&format!("A,{score},12A")], json!([])), ["A | 12A"]);
    }
}

#[test]
fn a_column_headed_only_code_is_asked_about() {
    let file = file("Film,Code", &["A,77"]);
    let asked = check(&file, json!({"draft": true}));
    assert!(asked.faults[0].candidates.iter().any(|answer| answer.value == "film-code=4"));

    let options = json!({"time_zone": "Asia/Seoul", "schedule_columns": ["film-code=4"]});
    assert_eq!(films(&check_with(&file, options, json!({"draft": true}))), ["A | 77"]);
}

#[test]
fn only_a_title_in_hangul_beside_an_english_one_is_korean() {
    let rows = [
        "종이 달,Paper Moons",
        "冬の列車,Winter Train",
        "Wüste,Desert",
        "1987,1987: The Day",
        "Up,Up",
        ",Heat",
    ];
    let expected = [
        "Paper Moons | ko: 종이 달",
        "冬の列車 | en: Winter Train",
        "Wüste | en: Desert",
        "1987 | en: 1987: The Day",
        "Up",
        "Heat",
    ];
    assert_eq!(read("Film,English title", &rows, json!([])), expected);

    let rows = ["紙の月,Paper Moons,종이 달", "Up,Up,업", "기생충,Parasite,기생충"];
    let expected = ["紙の月 | en: Paper Moons | ko: 종이 달", "Up | ko: 업", "Parasite | ko: 기생충"];
    assert_eq!(read("Film,English title,Korean title", &rows, json!([])), expected);
}

#[test]
fn importing_again_corrects_a_title_that_was_stored_as_korean() {
    let opening = opening_with([json!({"title": "Paper Moons", "titles": {"ko": "紙の月"}})]);
    let check = check(&file("Film,English title", &["紙の月,Paper Moons"; 2]), opening);
    assert_eq!(films(&check), ["紙の月 | en: Paper Moons"; 2]);
}

#[test]
fn a_row_gets_the_known_film_with_its_code_or_one_of_its_titles() {
    let rows = ["Paper Moons,", "종이달,", "종이 달,M1", ",M1"];
    for row in rows {
        assert_eq!(read("Film,Film code", &[row], json!([paper_moons()])), [PAPER_MOONS], "{row}");

        let mut opening = opening_with([paper_moons()]);
        opening["showings"][0]["starts_at"] = json!("2036-02-01T10:00:00Z");
        assert_eq!(films(&check(&file("Film,Film code", &[row]), opening)), [PAPER_MOONS], "{row}");
    }

    let headings = "Film,Korean title,Film code,Rating,Distributor";
    let in_file = [",,M1,,", "종이 달,,,,", "Paper Moons,종이 달,,12,", "Paper Moons,,M1,,Lumen"];
    assert_eq!(read(headings, &in_file, json!([])), [PAPER_MOONS; 4]);
}

#[test]
fn a_code_alone_must_be_that_of_a_known_film() {
    assert_eq!(read("Film code", &["M1", "M1"], json!([paper_moons()])), [PAPER_MOONS; 2]);
    assert_eq!(read("Film code", &["M1", "M2"], json!([paper_moons()])), ["UnknownFilmCode"]);
}

#[test]
fn what_a_file_states_comes_before_what_is_known() {
    let read = read("Film,Film code,Rating", &["Paper Moon,M1,15", "Paper Moon,,"], json!([paper_moons()]));
    assert_eq!(read, ["Paper Moon | ko: 종이 달 | M1 | 15 | Lumen"; 2]);
}

#[test]
fn a_known_films_titles_get_the_rows_format() {
    let mut known = paper_moons();
    known["title"] = json!("Paper Moons (IMAX)");
    known["titles"]["ko"] = json!("종이 달 (IMAX)");

    let rows = ["종이 달,,", "종이 달 (3D),,", "종이 달,3D,", ",3D,M1"];
    let in_3d = "Paper Moons (3D) | ko: 종이 달 (3D) | M1 | 12 | Lumen";
    assert_eq!(read("Film,Format,Film code", &rows, json!([known])), [PAPER_MOONS, in_3d, in_3d, in_3d]);
}

#[test]
fn a_new_showing_needs_its_code_if_two_films_share_its_title() {
    let known = json!([
        {"title": "Dune", "titles": {"ko": "사구"}, "film_code": "D84", "age_rating": "15"},
        {"title": "Dune", "titles": {"ko": "듄"}, "film_code": "D21", "age_rating": "12"},
    ]);
    let rows = ["Dune,D84", "Dune,D21", "Dune,D99"];
    let expected = ["Dune | ko: 사구 | D84 | 15", "Dune | ko: 듄 | D21 | 12", "Dune | D99"];
    assert_eq!(read("Film,Film code", &rows, known.clone()), expected);
    assert_eq!(read("Film", &["듄"], known.clone()), [expected[1]]);
    assert_eq!(read("Film", &["Dune"], known.clone()), ["AmbiguousFilm"]);

    let mut opening = opening_with([json!({"title": "Dune"})]);
    opening["films"] = known;
    assert_eq!(films(&check(&file("Film", &["Dune"]), opening)), ["Dune"]);
}

#[test]
fn two_films_with_one_title_keep_their_own_running_times() {
    let rows = ["Dune,D84,137", "Dune,D21,155", "Dune,D21,"];
    let check = check(&file("Film,Film code,Runtime", &rows), json!({"draft": true}));
    let last = &check.showings[2].showing;
    assert_eq!(last.ends_at, Some(last.starts_at.plus_s(155 * 60)));
}

#[test]
fn films_without_a_code_yet_stay_apart() {
    assert_eq!(read("Film,Film code", &["A,TBC", "가,TBC"], json!([])), ["A", "가"]);
}

#[test]
fn an_existing_showing_gets_only_what_the_file_states() {
    let import = |headings, row| {
        let mut opening = opening_with([json!({"title": "Paper Moons", "age_rating": "15"})]);
        opening["films"] = json!([paper_moons()]);
        films(&check(&file(headings, &[row]), opening))
    };

    assert_eq!(import("Film", "Paper Moons"), ["Paper Moons | 15"]);
    assert_eq!(import("Film", "종이 달"), ["Paper Moons | 15"]);
    assert_eq!(import("Film,Rating", "Paper Moons,18"), ["Paper Moons | 18"]);
    assert_eq!(import("Film,Film code", "Paper Moons,M1"), ["Paper Moons | ko: 종이 달 | M1 | 15 | Lumen"]);
}

#[test]
fn a_showing_keeps_its_details_in_another_format_but_not_for_another_film() {
    let import = |row| overwrite("Film", row, opening_with([paper_moons()]));
    assert_eq!(import("Paper Moons (3D)"), ["Paper Moons (3D) | ko: 종이 달 (3D) | M1 | 12 | Lumen"]);
    assert_eq!(import("Winter Train"), ["LostFilmDetails"]);
}

#[test]
fn a_new_title_that_would_remove_a_films_detail_is_asked_about() {
    for (field, heading) in
        [("film_code", "Film code"), ("age_rating", "Rating"), ("distributor", "Distributor")]
    {
        let import = |row: &str, mut options: Value, known: Value| {
            options["time_zone"] = json!("Asia/Seoul");
            options["staff_changes"] = json!("overwrite");
            let mut opening = opening_with([json!({"title": "Night Trian", field: "18"})]);
            opening["films"] = known;
            films(&check_with(&file(&format!("Film,{heading}"), &[row]), options, opening))
        };
        let answered = |options| import("Night Train,", options, json!([]));

        assert_eq!(answered(json!({})), ["LostFilmDetails"], "{field}");
        assert_eq!(answered(json!({"change_showings": ["day-1"]})), ["Night Train"], "{field}");
        assert_eq!(answered(json!({"keep_showings": ["day-1"]})), ["Night Trian | 18"], "{field}");
        assert_eq!(import("Night Train,18", json!({}), json!([])), ["Night Train | 18"], "{field}");

        let known = json!([{"title": "Night Train", field: "15"}]);
        assert_eq!(import("Night Train,", json!({}), known), ["Night Train | 15"], "{field}");
    }
}

#[test]
fn a_sold_showing_is_asked_about_if_its_row_has_another_code_or_another_title() {
    let import = |row| {
        let mut opening = opening_with([paper_moons()]);
        opening["sold"] = json!({"day-1": 2});
        overwrite("Film,Film code", row, opening)
    };

    assert_eq!(import("Paper Moons,M2"), ["SoldShowing", "LostFilmDetails"]);
    for row in ["Winter Train,M1", "겨울 기차,M1"] {
        assert_eq!(import(row), ["SoldShowing"], "{row}");
    }
    for row in ["Paper Moons,", "종이 달,M1", ",M1"] {
        assert_eq!(import(row), [PAPER_MOONS], "{row}");
    }
}

#[test]
fn merged_cells_repeat_a_films_details_with_its_title() {
    let file = file("Film,Film code,Rating", &["A,M1,12", ",,", "B,,", "〃,〃,〃"]);
    let options = json!({"time_zone": "Asia/Seoul", "empty_cells": "repeat"});
    let read = films(&check_with(&file, options, json!({"draft": true})));
    assert_eq!(read, ["A | M1 | 12", "A | M1 | 12", "B", "B"]);
}

#[test]
fn a_film_may_be_called_like_its_column() {
    assert_eq!(read("Film", &["Film"], json!([])), ["Film"]);
}

#[test]
fn a_showing_inherits_no_more_translations_than_it_can_have() {
    let film = |language: &str| {
        let titles = Titles::from_iter(
            (0..1_000).map(|nth| (format!("{language}-{nth}"), format!("{language} {nth}"))),
        );
        json!({"title": "Dune", "titles": titles})
    };
    let showings = read("Film", &["Dune"], json!([film("de"), film("fr")]));
    assert_eq!(showings[0].split(" | ").count(), 1 + MAX_LANGUAGES, "{showings:?}");
}
