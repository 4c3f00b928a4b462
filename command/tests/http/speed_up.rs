//! Tests that nothing delays admissions when the queue speeds up.

use futures::future::join_all;
use serde_json::json;

use crate::http::fixtures::{CONCERT_PATH, admit, enter, heartbeat_request, join, join_requests};
use crate::http::forwarding::start_owner_and_non_owner;
use crate::http::requests::{OPERATOR_KEY, TestRequest, patch, visitor};

#[tokio::test]
async fn a_visitor_far_from_the_front_is_admitted_as_soon_as_the_capacity_allows() {
    let (owner, other) = start_owner_and_non_owner().await;
    owner.open().await;
    let crowd: Vec<TestRequest> = join_requests(600);
    for response in join_all(crowd.iter().map(|call| owner.send(call))).await {
        response.expect_status(201);
    }
    let last = visitor('a');
    owner.send(&join(&last)).await.expect_status(201);
    let heartbeat = heartbeat_request(&last);
    for instance in [&owner, &other] {
        let body = instance.send(&heartbeat).await.expect_status(200);
        assert!(body["next_in_s"].as_u64() <= Some(11), "{body}");
    }

    let capacity = patch(format!("{CONCERT_PATH}/policy"))
        .bearer(OPERATOR_KEY)
        .idempotency_key(1)
        .json(&json!({"capacity": 5_000}));
    owner.send(&capacity).await.expect_status(200);
    assert_eq!(owner.send(&admit(2, 601)).await.expect_status(201)["count"], 601);
    owner.send(&enter(&last)).await.expect_status(201);
}
