//! Tests of submitting a beacon round. They use real past quicknet rounds, so the openings' start times are
//! long past and their lobbies are empty.

use serde_json::{Value, json};

use crate::http::fixtures::{CONCERT_PATH, join, opening, opening_in_hall, schedule, timestamp_from_now};
use crate::http::instance::Instance;
use crate::http::requests::{OPERATOR_KEY, TestRequest, put, visitor};

const ROUND_1000_SIGNATURE: &str =
    "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39";
const ROUND_1001_SIGNATURE: &str =
    "b33bf3667cbd5a82de3a24b4e0e9fe5513cc1a0e840368c6e31f5fcfa79bea03f73896b25883abf2853d10337fb8fa41";
const ROUND_1000_RANDOMNESS: &str = "fe290beca10872ef2fb164d2aa4442de4566183ec51c56ff3cd603d930e54fdd";

/// Builds an opening whose draw uses beacon round 1,000, published a minute after the opening time.
fn opening_with_beacon() -> Value {
    let mut body = opening(-1);
    body["opens_at"] = json!("2023-08-23T15:58:24Z");
    body["closes_at"] = json!(timestamp_from_now(3_600));
    body["beacon"] = json!({"source": "drand-quicknet", "round": 1_000, "round_at": "2023-08-23T15:59:24Z"});
    body
}

fn submit_round(body: &Value) -> TestRequest {
    put(format!("{CONCERT_PATH}/beacon")).bearer(OPERATOR_KEY).json(body)
}

fn valid_round_body() -> Value {
    json!({"round": 1_000, "signature": ROUND_1000_SIGNATURE, "randomness": ROUND_1000_RANDOMNESS})
}

#[tokio::test]
async fn the_scheduled_beacon_round_is_accepted_and_the_opening_opens() {
    let instance = Instance::new().await;
    instance.send(&schedule(&opening_with_beacon())).await.expect_status(201);
    let before = instance.send(&join(&visitor('a'))).await.expect_status(201);
    assert_eq!(
        (&before["state"], &before["number"]),
        (&json!("waiting"), &json!(1)),
        "a join must be numbered while the draw is pending"
    );
    let response = instance.send(&submit_round(&valid_round_body())).await.expect_status(200);
    assert_eq!(response["opening"], "concert");
    let again = instance
        .send(&submit_round(&json!({"round": 1_000, "signature": ROUND_1000_SIGNATURE})))
        .await
        .expect_status(200);
    assert_eq!(again["state"], "open");
    let before = instance.event_count().await;
    instance.send(&submit_round(&valid_round_body())).await.expect_status(200);
    assert!(
        instance.event_count().await <= before + 1,
        "a repeated round may append only a writer heartbeat"
    );
}

#[tokio::test]
async fn a_wrong_round_or_signature_is_refused_naming_the_field() {
    let instance = Instance::new().await;
    instance.send(&schedule(&opening_with_beacon())).await.expect_status(201);
    instance.send(&join(&visitor('a'))).await.expect_status(201);
    let flipped = format!("a{}", &ROUND_1000_SIGNATURE[1..]);
    for (body, field) in [
        (json!({"round": 1_001, "signature": ROUND_1001_SIGNATURE}), "round"),
        (json!({"round": 1_000, "signature": ROUND_1001_SIGNATURE}), "signature"),
        (json!({"round": 999, "signature": ROUND_1000_SIGNATURE}), "signature"),
        (json!({"round": 0, "signature": ROUND_1000_SIGNATURE}), "signature"),
        (json!({"round": 1_000, "signature": flipped}), "signature"),
        (json!({"round": 1_000, "signature": &ROUND_1000_SIGNATURE[2..]}), "signature"),
        (json!({"round": 1_000, "signature": "g".repeat(96)}), "signature"),
        (json!({"round": 1_000, "signature": ""}), "signature"),
        (
            json!({"round": 1_000, "signature": ROUND_1000_SIGNATURE, "randomness": "0".repeat(64)}),
            "randomness",
        ),
        (json!({"round": 1_000, "signature": ROUND_1000_SIGNATURE, "randomness": "x"}), "randomness"),
        (json!({"round": -1, "signature": ROUND_1000_SIGNATURE}), "round"),
    ] {
        let problem =
            instance.send_expecting_refusal(submit_round(&body)).await.expect_problem(422, "invalid");
        assert_eq!(problem["field"], field, "{body}: {problem}");
    }
    instance.send(&submit_round(&valid_round_body())).await.expect_status(200);
}

#[tokio::test]
async fn a_beacon_round_is_refused_unless_the_opening_is_waiting_for_it() {
    let instance = Instance::new().await;
    instance.open_lobby().await;
    instance.send_expecting_refusal(submit_round(&valid_round_body())).await.expect_problem(409, "no-beacon");
    let mut body = opening_in_hall("Hall 2", 30);
    let (round, round_at) = first_round_after(60);
    body["beacon"] = json!({"source": "drand-quicknet", "round": round, "round_at": round_at});
    instance.send(&put("/v1/openings/later").bearer(OPERATOR_KEY).json(&body)).await.expect_status(201);
    let other = put("/v1/openings/later/beacon").bearer(OPERATOR_KEY).json(&valid_round_body());
    assert_eq!(instance.send_expecting_refusal(other).await.expect_problem(422, "invalid")["field"], "round");
    let nowhere = put("/v1/openings/nowhere/beacon").bearer(OPERATOR_KEY).json(&valid_round_body());
    instance.send_expecting_refusal(nowhere).await.expect_problem(404, "unknown-opening");
}

/// Returns the first drand quicknet beacon round published at least `seconds` from now, and its time.
fn first_round_after(seconds: i64) -> (i64, String) {
    let then = usher_events::time::Timestamp::now().0 / 1_000 + seconds;
    let round = (then - 1_692_803_367).div_euclid(3) + 2;
    let at = 1_692_803_367 + (round - 1) * 3;
    (round, usher_events::time::Timestamp(at * 1_000).to_rfc3339())
}

#[tokio::test]
async fn scheduling_accepts_only_quicknet_rounds_with_their_correct_time() {
    let instance = Instance::new().await;
    let refused = async |field: &str, beacon: Value| {
        let mut body = opening(30);
        body["beacon"] = beacon;
        let problem = instance.send_expecting_refusal(schedule(&body)).await.expect_problem(422, "invalid");
        assert_eq!(problem["field"], field, "{problem}");
    };
    let (round, round_at) = first_round_after(60);
    let beacon_spec =
        |source: &str, round: i64, at: &str| json!({"source": source, "round": round, "round_at": at});
    refused("beacon.source", beacon_spec("nist", round, &round_at)).await;
    refused("beacon.round_at", beacon_spec("drand-quicknet", round + 1, &round_at)).await;
    refused("beacon.round_at", beacon_spec("drand-quicknet", 1_000, "2023-08-23T15:59:24Z")).await;
    refused("beacon.round_at", beacon_spec("drand-quicknet", round, "soon")).await;
    refused("beacon.round", beacon_spec("drand-quicknet", 0, &round_at)).await;
    let mut body = opening(30);
    body["beacon"] = beacon_spec("drand-quicknet", round, &round_at);
    instance.send(&schedule(&body)).await.expect_status(201);
    instance.send(&schedule(&body)).await.expect_status(200);
}
