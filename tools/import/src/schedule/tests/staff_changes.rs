//! Tests of importing a week again after staff have changed some of its showings.

use super::corrections::{showing, templates};
use super::season::PLAN_PRICE;
use super::standards::stated;
use super::*;

const MONDAY: &str = "plan-1-0301-1900";
const WEEK: &str = "A,1,2027-03-01,19:00,21:00,\nB,1,2027-03-02,19:00,21:00,Morning";

/// A published opening, which applies an import's requests as the writer would.
pub(super) struct Opening(pub(super) Value);

impl Opening {
    pub(super) fn with_week(rows: &str) -> Self {
        let mut opening = Self(stated(PLAN_PRICE, &[]));
        opening.set_table(PLAN_PRICE, 9_000);
        opening.import(rows, json!({}));
        opening
    }

    pub(super) fn set_table(&mut self, standard: u64, morning: u64) {
        self.0["halls"][0]["bands"] = json!({"": won(standard), "Morning": won(morning)});
    }

    pub(super) fn check(&self, rows: &str, options: Value) -> ScheduleCheck {
        check_bytes(format!("Film,Hall,Date,Start,End,Band\n{rows}").as_bytes(), &options, &self.0)
    }

    pub(super) fn import(&mut self, rows: &str, options: Value) -> Vec<String> {
        let check = self.check(rows, options);
        self.apply(&check.requests);
        changes(&check)
    }

    pub(super) fn apply(&mut self, requests: &[PlannedRequest]) {
        for mut fields in sent(requests) {
            let id = fields["showing"].as_str().unwrap().to_owned();
            if let Some(mark) = fields.as_object_mut().unwrap().remove("import_mark") {
                self.0["halls"][0]["stated"]["import_marks"][&id] = mark;
            }
            self.patch(&id, fields);
        }
    }

    pub(super) fn patch(&mut self, id: &str, fields: Value) {
        let showings = self.0["showings"].as_array_mut().unwrap();
        match showings.iter_mut().find(|it| it["showing"] == id) {
            Some(old) => old.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone()),
            None => showings.push(fields),
        }
    }

    pub(super) fn prices(&self) -> Vec<u64> {
        let price = |it: &Value| it["prices"]["category_prices"]["Standard"]["amount"].as_u64();
        self.0["showings"].as_array().unwrap().iter().map(|it| price(it).unwrap_or(PLAN_PRICE)).collect()
    }
}

pub(super) fn gala(amount: u64) -> Value {
    json!({"prices": won(amount), "price_basis": "own"})
}

fn moved_to(start: &str) -> Value {
    let moved = showing("", "", 1, start);
    json!({"starts_at": moved["starts_at"], "ends_at": moved["ends_at"]})
}

fn staff_changes() -> [Value; 4] {
    [gala(40_000), json!({"title": "Other"}), moved_to("03 14:00"), json!({"plan": "plan-2"})]
}

fn changed_week(change: &Value) -> Opening {
    let mut opening = Opening::with_week(WEEK);
    opening.patch(MONDAY, change.clone());
    // The server lists a mark under the hall that its showing has now.
    opening.0["halls"][1]["stated"] = opening.0["halls"][0]["stated"].clone();
    opening
}

#[test]
fn correcting_one_row_leaves_what_staff_have_changed_in_another_showing() {
    let corrected = WEEK.replace("02,19:00,21:00", "02,19:10,21:10");
    for change in staff_changes() {
        let mut opening = changed_week(&change);
        let before = opening.0["showings"][0].clone();

        assert_eq!(
            opening.import(&corrected, json!({})),
            ["Edited", "Changed starts_at ends_at"],
            "{change}"
        );
        assert_eq!(opening.0["showings"][0], before);
        assert!(opening.check(&corrected, json!({})).requests.is_empty(), "{change}");
    }
}

#[test]
fn a_differently_formatted_file_has_the_same_rows() {
    let file = "상영관;영화;요금대;날짜;시작;러닝타임\n1관;A;일반;2027년 3월 1일;오후 7시;120\nHall 1;B;morning;2 Mar 2027;1900;120";
    assert_eq!(changes(&check(file, &changed_week(&gala(40_000)).0)), ["Edited", "Unchanged"]);
}

#[test]
fn a_changed_row_for_a_showing_that_staff_have_changed_is_a_question() {
    let corrected = WEEK.replace("01,19:00,21:00", "01,19:10,21:10");
    for change in staff_changes() {
        let asked = changed_week(&change).check(&corrected, json!({}));
        assert_eq!(outcome(&asked), ["2 StaffChanged"], "{change}");
        assert_eq!(offered(&asked), [format!("--keep {MONDAY}"), format!("--change {MONDAY}")]);
    }
}

#[test]
fn keeping_a_change_by_staff_is_remembered_until_the_row_changes_again() {
    let corrected = WEEK.replace("01,19:00,21:00", "01,19:10,21:10");
    for answer in [json!({"keep_showings": [MONDAY]}), json!({"staff_changes": "keep"})] {
        let mut opening = changed_week(&gala(40_000));
        assert_eq!(opening.import(&corrected, answer), ["Edited", "Unchanged"]);
        assert_eq!(opening.prices(), [40_000, 9_000]);

        let again = opening.check(&corrected, json!({}));
        assert!(again.faults.is_empty() && again.requests.is_empty());
        assert_eq!(outcome(&opening.check(WEEK, json!({}))), ["2 StaffChanged"]);
    }
}

#[test]
fn a_file_restores_its_showings_on_request_although_its_rows_are_unchanged() {
    for answer in [json!({"change_showings": [MONDAY]}), json!({"staff_changes": "overwrite"})] {
        for change in staff_changes() {
            let mut opening = changed_week(&change);
            assert!(opening.import(WEEK, answer.clone())[0].starts_with("Changed"), "{change}");
            assert_eq!(opening.import(WEEK, json!({})), ["Unchanged"; 2], "{change}");
            assert_eq!(opening.0["showings"][0]["price_basis"], "standard");
        }
    }
}

#[test]
fn rows_can_be_corrected_and_changed_back_without_a_question() {
    let mut opening = Opening::with_week(WEEK);
    let corrected = "Other,1,2027-03-01,19:00,21:00,Morning\nB,1,2027-03-02,19:30,21:30,";

    opening.import(corrected, json!({}));
    assert_eq!(opening.prices(), [9_000, PLAN_PRICE]);
    opening.import(WEEK, json!({}));
    assert_eq!(opening.prices(), [PLAN_PRICE, 9_000]);
}

#[test]
fn a_cancelled_showing_is_not_added_again_but_another_film_takes_its_slot() {
    let mut opening = changed_week(&moved_to("03 14:00"));
    opening.patch(MONDAY, json!({"cancelled": true}));

    for (row, change) in [
        ("A,1,2027-03-01,19:00", "Cancelled"),
        ("A,1,2027-03-01,19:10", "Cancelled"),
        ("C,1,2027-03-01,19:00", "New"),
    ] {
        assert_eq!(changes(&opening.check(row, json!({"staff_changes": "overwrite"}))), [change], "{row}");
    }
}

#[test]
fn a_showing_that_an_import_removed_does_not_keep_its_film_from_returning_at_another_time() {
    let mut opening = Opening::with_week(WEEK);
    opening.import("C,1,2027-03-01,10:00,12:00,", json!({"remove_omitted": true}));
    assert_eq!(opening.import("A,1,2027-03-01,19:30,21:30,", json!({})), ["New"]);
}

#[test]
fn after_staff_have_moved_showings_into_each_others_slots_both_the_file_and_a_template_change_nothing() {
    for second_film in ["A", "B"] {
        let week = format!("A,1,2027-03-01,19:00,21:00,\n{second_film},1,2027-03-02,19:00,21:00,");
        for second_start in ["01 19:00", "03 19:00"] {
            let mut opening = Opening::with_week(&week);
            opening.patch(MONDAY, moved_to("02 19:00"));
            opening.patch("plan-1-0302-1900", moved_to(second_start));

            let template = check(&templates(&opening.0, TemplateLanguage::En).schedule, &opening.0);
            for check in [opening.check(&week, json!({})), template] {
                assert!(check.faults.is_empty() && check.requests.is_empty(), "{second_film} {second_start}");
            }
        }
    }
}

#[test]
fn a_template_leaves_a_gala_that_costs_as_much_as_a_band() {
    let opening = changed_week(&gala(9_000));
    let template = check(&templates(&opening.0, TemplateLanguage::En).schedule, &opening.0);
    assert_eq!(changes(&template), ["Unchanged"; 2]);
}

#[test]
fn the_weeks_file_asks_before_it_undoes_one_off_prices_from_another_file() {
    let mut opening = Opening::with_week(WEEK);
    let event = |opening: &mut Opening, price| {
        opening.set_table(price, 9_000);
        opening.import("A,1,2027-03-01,19:00,21:00,", json!({"one_off_prices": true}));
        opening.set_table(PLAN_PRICE, 9_000);
    };

    event(&mut opening, 40_000);
    event(&mut opening, 45_000);
    assert_eq!(opening.prices(), [45_000, 9_000]);
    assert_eq!(outcome(&opening.check(WEEK, json!({}))), ["2 StaffChanged"]);
}

#[test]
fn without_a_mark_only_another_film_or_other_prices_of_its_own_are_a_question() {
    let opening = Opening(stated(PLAN_PRICE, &[(1, PLAN_PRICE), (2, 40_000)]));
    for (row, causes) in [
        ("A,1,2027-03-01,19:10,21:10,", &[][..]),
        ("A,1,2027-03-02,19:10,21:10,current", &[]),
        ("Other,1,2027-03-01,19:00,21:00,", &[Cause::StaffChanged]),
        ("A,1,2027-03-02,19:00,21:00,", &[Cause::StaffChanged]),
    ] {
        let faults = opening.check(row, json!({})).faults;
        assert_eq!(Vec::from_iter(faults.iter().map(|it| it.cause)), causes, "{row}");
    }
}

#[test]
fn the_marks_of_the_consoles_draft_hold_after_its_publication() {
    let draft = Opening(json!({"draft": true})).check(WEEK, json!({}));
    let mut opening = Opening::with_week(WEEK);
    for (line, id) in draft.showings.iter().zip([MONDAY, "plan-1-0302-1900"]) {
        opening.0["halls"][0]["stated"]["import_marks"][id] =
            json!(line.showing.import_mark.as_ref().unwrap());
    }

    opening.patch(MONDAY, gala(40_000));
    assert_eq!(opening.import(&WEEK.replace("B,", "C,"), json!({})), ["Edited", "Changed title"]);
}

#[test]
fn removing_omitted_showings_spares_a_gala_unless_it_is_named() {
    let opening = changed_week(&gala(40_000));
    for (named, removed) in [(json!([]), 0), (json!([MONDAY]), 1)] {
        let options = json!({"remove_omitted": true, "change_showings": named});
        assert_eq!(opening.check("C,1,2027-03-01,10:00,12:00,", options).removed.len(), removed);
    }
}
