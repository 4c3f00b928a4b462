//! Snapshot tests of the problem documents that clients rely on.

use serde_json::{Value, json};

use crate::http::fixtures::{
    CONCERT_PATH, admit, confirm_hold, enter, extend_hold, heartbeat_request, hold, hold_best, join, leave,
    opening, release_hold, schedule,
};
use crate::http::instance::Instance;
use crate::http::requests::{OPERATOR_KEY, put, test_id, visitor};

/// Replaces the fields that differ between runs with placeholders.
fn redact_volatile_fields(mut problem: Value) -> Value {
    for name in ["as_of", "retry_after_s", "expired_at"] {
        if let Some(value) = problem.get_mut(name) {
            *value = json!(format!("[{name}]"));
        }
    }
    problem
}

macro_rules! shows {
    ($instance:expr, $call:expr) => {{
        let answer = $instance.send(&$call).await;
        assert!(answer.status >= 400, "{}", answer.body);
        let name = answer.body["type"].as_str().unwrap().trim_start_matches("urn:usher:problem:").to_owned();
        insta::with_settings!({ prepend_module_to_snapshot => false }, {
            insta::assert_json_snapshot!(format!("http__problems__{name}"), redact_volatile_fields(answer.body));
        });
    }};
}

#[tokio::test]
async fn queue_problems_match_their_snapshots() {
    let instance = Instance::new().await;
    shows!(instance, join(&visitor('a')));
    let mut body = opening(-1);
    body["policy"]["max_tickets"] = json!(3);
    instance.open_with(body.clone()).await;
    shows!(instance, admit(1, 1));
    shows!(instance, heartbeat_request(&visitor('a')));
    for letter in ['a', 'b', 'c'] {
        instance.send(&join(&visitor(letter))).await.expect_status(201);
    }
    shows!(instance, join(&visitor('d')));
    shows!(instance, enter(&visitor('b')));
    instance.send(&leave(&visitor('a'))).await.expect_status(200);
    shows!(instance, enter(&visitor('a')));
    body["title"] = json!("Southern Lights");
    shows!(instance, schedule(&body));
    shows!(instance, put(format!("{CONCERT_PATH}/pause")));
}

#[tokio::test]
async fn seat_and_payment_problems_match_their_snapshots() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7", "G8"])).await.expect_status(201);
    shows!(instance, hold(1, &b, &["G7"]));
    shows!(instance, hold(2, &b, &["G1", "G2", "G7"]));
    shows!(instance, hold(2, &b, &["G2", "Z9"]));
    shows!(instance, hold(2, &b, &["G2", "G2"]));
    shows!(instance, hold(2, &b, &["G2", "G3", "G4", "G5", "G6"]));
    shows!(instance, hold_best(2, &b, json!({"count": 4})));
    shows!(instance, confirm_hold(2, 1, "p-1").bearer(&a.secret));
    shows!(instance, confirm_hold(2, 9, "p-1"));
    instance.send(&extend_hold(1, 3, &a)).await.expect_status(201);
    shows!(instance, extend_hold(1, 4, &a));
    instance.send(&release_hold(1, &a)).await.expect_status(200);
    shows!(instance, extend_hold(1, 5, &a));
    shows!(instance, confirm_hold(6, 1, "p-1"));
}

#[tokio::test]
async fn credential_and_malformed_body_problems_match_their_snapshots() {
    let instance = Instance::new().await;
    shows!(instance, schedule(&json!({})).bearer("a-key-that-nobody-has-been-given-yet"));
    shows!(instance, schedule(&json!({})).bearer(&visitor('a').secret));
    shows!(
        instance,
        put(format!("{CONCERT_PATH}/admissions/{}", test_id(1))).bearer(OPERATOR_KEY).raw_json("{")
    );
}
