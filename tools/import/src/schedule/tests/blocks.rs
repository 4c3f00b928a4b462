//! Tests of the blocked seats that imported showings get.

use super::corrections::answered;
use super::season::PLAN_PRICE;
use super::standards::stated;
use super::*;

fn with_block(scope: &str, is_inferred: bool) -> Value {
    let mut opening = stated(PLAN_PRICE, &[(1, PLAN_PRICE), (2, PLAN_PRICE)]);
    opening["halls"][0]["stated"]["blocks"] = json!([{
        "scope": scope, "reason": "broken", "is_inferred": is_inferred, "missing_in": ["day-2"],
        "seats": [{"seat": "A2", "label": "A2"}],
    }]);
    opening
}

fn paths(rows: &str, opening: &Value) -> Vec<String> {
    answered(rows, json!({}), opening).requests.into_iter().map(|it| it.path).collect()
}

#[test]
fn a_stated_block_needs_no_request_because_the_writer_passes_it_on() {
    for scope in ["lasting", "layout", "released"] {
        assert_eq!(paths("B,1,2027-03-20,19:00", &with_block(scope, false)), ["/showings"], "{scope}");
    }
}

#[test]
fn a_block_from_an_earlier_release_is_stated_before_a_showing_is_added_to_its_hall() {
    for (scope, facts) in [
        ("lasting", json!({"out_of_service": [{"plan": "plan-1", "seats": ["A2"], "reason": "broken"}]})),
        ("released", json!({"in_service": [{"plan": "plan-1", "seats": ["A2"], "unblock_plan": true}]})),
    ] {
        let opening = with_block(scope, true);
        assert_eq!(paths("B,1,2027-03-20,19:00", &opening), ["/halls", "/showings"]);
        assert_eq!(answered("B,1,2027-03-20,19:00", json!({}), &opening).requests[0].body, facts);
        assert_eq!(paths("B,2,2027-03-20,19:00", &opening), ["/showings"]);
    }
}

#[test]
fn a_file_that_adds_nothing_states_an_inferred_block_only_if_a_listed_showing_lacks_it() {
    let opening = with_block("lasting", true);
    assert_eq!(paths("A,1,2027-03-01,19:00", &opening), [""; 0]);
    assert_eq!(paths("A,1,2027-03-01,19:00\nA,1,2027-03-02,19:00", &opening), ["/halls"]);
}
