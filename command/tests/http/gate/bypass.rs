//! Tests of the gate's bypass, with which an operator lets everybody through.

use serde_json::json;

use super::site::{PAGE_LOAD, POLLING_WAIT, TestGate, operate};
use crate::http::requests::{MERCHANT_KEY, OPERATOR_KEY, RESTRICTED_OPERATOR_KEY, TestRequest, delete, put};

pub(super) fn request(opening: &str, is_on: bool) -> TestRequest {
    let path = format!("/v1/openings/{opening}/gate/bypass");
    if is_on { put(path) } else { delete(path) }.bearer(OPERATOR_KEY)
}

#[tokio::test]
async fn a_bypass_lets_requests_through_a_closed_opening_and_survives_a_takeover() {
    let (instance, gate) = TestGate::with_room(json!({"capacity": 1}), json!({})).await;
    operate(&instance, "concert", "close").await;
    assert_eq!(gate.check("", PAGE_LOAD).await.status, 302);

    assert_eq!(instance.send(&request("concert", true)).await.expect_status(200)["bypass"], true);
    let events = instance.event_count().await;
    instance.send(&request("concert", true)).await.expect_status(200);
    assert_eq!(instance.event_count().await, events);
    assert_eq!(gate.check("", PAGE_LOAD).await.status, 204);
    assert_eq!(gate.start("", &[]).await.header("location"), "https://shop.example/films");

    // Start a new gate, which has nothing cached. It can only see the bypass if the new owner restores it from the log.
    instance.release_partitions();
    POLLING_WAIT
        .until("the instance to give up its partitions", async || instance.writers().owned_count() == 0)
        .await;
    let restarted = TestGate::new(&instance, &json!({}));
    assert_eq!(restarted.check("", &[]).await.status, 503);
    instance.own_all_partitions().await;
    POLLING_WAIT
        .until("the bypass", async || {
            restarted.check("the gate to apply the bypass", &[]).await.status == 204
        })
        .await;

    assert_eq!(instance.send(&request("concert", false)).await.expect_status(200)["bypass"], false);
    assert_eq!(restarted.check("", PAGE_LOAD).await.status, 302);
}

#[tokio::test]
async fn changing_the_bypass_needs_an_operator_key_and_the_id_of_the_sites_first_opening() {
    let (instance, _gate) = TestGate::with_room(json!({"capacity": 1}), json!({})).await;
    for is_on in [true, false] {
        for key in [MERCHANT_KEY, RESTRICTED_OPERATOR_KEY] {
            instance.send(&request("concert", is_on).bearer(key)).await.expect_problem(403, "forbidden");
        }
        instance.send(&request("matinee", is_on)).await.expect_problem(404, "unknown-opening");
        instance.send(&request("concert--7", is_on)).await.expect_problem(422, "invalid");
    }
}
