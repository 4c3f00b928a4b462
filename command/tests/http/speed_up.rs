//! Tests that nothing delays admissions when the queue speeds up.

use futures::future::join_all;
use serde_json::json;

use crate::http::fixtures::{CONCERT_PATH, admit, enter, heartbeat_request, join, join_requests};
use crate::http::forwarding::start_owner_and_non_owner;
use crate::http::requests::{OPERATOR_KEY, TestRequest, patch, post, visitor};

#[tokio::test]
async fn the_deprecated_quiet_parameter_is_ignored_and_does_not_delay_admission() {
    let (owner, other) = start_owner_and_non_owner().await;
    owner.open().await;
    let crowd: Vec<TestRequest> = join_requests(600);
    for response in join_all(crowd.iter().map(|call| owner.send(call))).await {
        response.expect_status(201);
    }
    let last = visitor('a');
    owner.send(&join(&last)).await.expect_status(201);
    let heartbeat = post(format!("{}?quiet=true", heartbeat_request(&last).path)).bearer(&last.secret);
    for instance in [&owner, &other] {
        let body = instance.send(&heartbeat).await.expect_status(200);
        assert!(body.get("quiet").is_none() && body["next_in_s"].as_u64() <= Some(11), "{body}");
    }

    let capacity = patch(format!("{CONCERT_PATH}/policy"))
        .bearer(OPERATOR_KEY)
        .idempotency_key(1)
        .json(&json!({"capacity": 5_000}));
    owner.send(&capacity).await.expect_status(200);
    assert_eq!(owner.send(&admit(2, 601)).await.expect_status(201)["count"], 601);
    owner.send(&enter(&last)).await.expect_status(201);
}
