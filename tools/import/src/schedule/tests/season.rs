//! Tests of the warnings about times, when going from one week or opening to the next.

use super::corrections::{answered, showing};
use super::*;
use crate::schedule::warnings::WarningKind::{self, AfterSaleEnd, OmittedDay};

pub(super) const PLAN_PRICE: u64 = 14_000;

pub(super) fn kinds(warnings: &[Warning]) -> Vec<WarningKind> {
    warnings.iter().map(|warning| warning.kind).collect()
}

/// An opening without known bands, whose first hall has a showing at each day of March and price.
pub(super) fn priced(days: &[(u8, u64)]) -> Value {
    let showings = days.iter().map(|&(day, price)| {
        let mut showing = showing(&format!("day-{day}"), "A", 1, &format!("{day:02} 19:00"));
        showing["prices"] = if price == PLAN_PRICE { json!({}) } else { won(price) };
        showing
    });
    let mut opening = published(showings.collect());
    opening["halls"][0]["bands"] = json!({});
    opening
}

#[test]
fn only_showings_that_start_after_the_sale_has_ended_get_that_warning() {
    let mut opening = priced(&[]);
    opening["closes_at"] = "2027-03-02T10:00:00Z".into();
    let check = answered("A,1,2027-03-02,19:00\nA,2,2027-03-02,19:01", json!({}), &opening);
    assert_eq!(kinds(&check.warnings), [AfterSaleEnd]);
    assert_eq!(check.warnings[0].showings, ["plan-2-0302-1901"]);
}

#[test]
fn a_day_whose_only_row_is_deleted_is_mentioned_and_not_cancelled() {
    let days = [2, 9, 16];
    let opening = priced(&days.map(|day| (day, PLAN_PRICE)));
    for deleted in days {
        let rows =
            days.iter().filter(|day| **day != deleted).map(|day| format!("A,1,2027-03-{day:02},19:00\n"));
        let check = answered(&String::from_iter(rows), json!({"remove_omitted": true}), &opening);
        assert_eq!(kinds(&check.warnings), [OmittedDay]);
        assert_eq!(check.warnings[0].showings, [format!("day-{deleted}")]);
        assert!(check.requests.is_empty());
    }
    assert_eq!(kinds(&answered("A,1,2027-03-17,19:00", json!({}), &opening).warnings), []);
}

#[test]
fn a_file_may_leave_out_a_whole_hall_but_not_a_day_of_its_own_halls() {
    let mut opening = priced(&[(2, PLAN_PRICE), (3, PLAN_PRICE)]);
    opening["showings"].as_array_mut().unwrap().push(showing("premium", "B", 2, "02 19:00"));
    let warnings = |rows, options| kinds(&answered(rows, options, &opening).warnings);
    let first_hall = "A,1,2027-03-02,19:00\nA,1,2027-03-03,19:00";

    assert_eq!(warnings(first_hall, json!({})), []);
    assert_eq!(warnings("A,1,2027-03-02,19:00", json!({})), [OmittedDay]);
}

#[test]
fn a_special_event_may_leave_out_the_ordinary_programme_but_not_its_own_days() {
    let mut opening = priced(&[(2, PLAN_PRICE), (3, 40_000), (4, 40_000), (5, PLAN_PRICE)]);
    opening["halls"][0]["bands"][""] = won(40_000);
    let omitted = |rows| {
        let check = answered(rows, json!({"one_off_prices": true}), &opening);
        Vec::from_iter(check.warnings.into_iter().flat_map(|warning| warning.showings))
    };

    assert_eq!(omitted("A,1,2027-03-03,19:00\nA,1,2027-03-04,19:10"), [""; 0]);
    assert_eq!(omitted("A,1,2027-03-03,19:00"), ["day-4"]);
}
