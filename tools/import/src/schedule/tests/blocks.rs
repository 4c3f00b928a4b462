//! Tests of the blocked seats that imported showings get.

use super::corrections::answered;
use super::season::{PLAN_PRICE, kinds};
use super::standards::stated;
use super::*;
use crate::schedule::warnings::WarningKind::SingleBlock;

fn with_block(scope: &str) -> Value {
    let mut opening = stated(PLAN_PRICE, &[(1, PLAN_PRICE), (2, PLAN_PRICE)]);
    let seats = json!([{"seat": "A2", "label": "A2"}]);
    opening["halls"][0]["stated"]["blocks"] =
        json!([{"scope": scope, "reason": "broken", "missing_in": ["day-2"], "seats": seats}]);
    opening
}

#[test]
fn a_new_showing_gets_a_lasting_block_and_that_of_a_single_showing_only_on_request() {
    let block = || Some(json!({"block": ["A2"], "reason": "broken"}));
    for (scope, answer, request, notes) in [
        ("lasting", None, block(), vec![]),
        ("lasting", Some("release"), block(), vec![]),
        ("layout", None, None, vec![]),
        ("released", None, Some(json!({"free": ["A2"]})), vec![]),
        ("one-showing", None, None, vec![]),
        ("one-showing", Some("keep"), block(), vec![]),
        ("last-showing", None, None, vec![SingleBlock]),
        ("last-showing", Some("release"), None, vec![]),
    ] {
        let check = answered("B,1,2027-03-20,19:00", json!({"single_blocks": answer}), &with_block(scope));
        assert_eq!(check.requests.get(1).map(|it| it.body.clone()), request, "{scope} {answer:?}");
        assert_eq!((kinds(&check.warnings), kinds(&check.notes)), (vec![], notes), "{scope} {answer:?}");
    }
}

#[test]
fn repeating_an_interrupted_import_blocks_the_seat_where_it_was_missed() {
    let check = answered("A,1,2027-03-01,19:00\nA,1,2027-03-02,19:00", json!({}), &with_block("lasting"));
    assert_eq!(Vec::from_iter(check.requests.iter().map(|it| &it.path)), ["/showings/day-2/seats"]);
}
