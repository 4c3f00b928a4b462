//! Quiet intervals: visitors who are far back make one request at long intervals, and still get their turn.

use std::time::{Duration, Instant};

use futures::future::join_all;
use serde_json::{Value, json};

use crate::http::calls::{Call, OPERATOR, Visitor, patch, post, put, visitor};
use crate::http::forwarding::owner_and_other;
use crate::http::instance::Instance;
use crate::http::scenes::{CONCERT, admit, enter, in_s, join, present};

const AHEAD: u32 = 600;

fn quietly(visitor: &Visitor) -> Call {
    post(format!("{}?quiet=true", present(visitor).path)).by(&visitor.secret)
}

/// Repeats `call` until the response is as `wanted`.
async fn repeat(instance: &Instance, call: &Call, wanted: impl Fn(&Value) -> bool) -> Value {
    let repeating = async {
        loop {
            let told = instance.send(call).await.expect(200);
            if wanted(&told) {
                return told;
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(60), repeating).await.expect("it never becomes so")
}

async fn crowd_joins(instance: &Instance, count: u32) {
    let crowd: Vec<Call> = (1..=count).map(|n| put(format!("{CONCERT}/tickets/{n:064x}"))).collect();
    for calls in crowd.chunks(50) {
        for answer in join_all(calls.iter().map(|call| instance.send(call))).await {
            answer.expect(201);
        }
    }
}

/// A visitor behind a crowd in a paused opening, and the response that told them to be quiet.
async fn quiet_visitor(instance: &Instance) -> (Visitor, Value) {
    instance.open().await;
    crowd_joins(instance, AHEAD).await;
    let last = visitor('a');
    instance.send(&join(&last)).await.expect(201);
    let told = repeat(instance, &quietly(&last), |told| told["quiet"]["ahead"] == AHEAD).await;
    (last, told)
}

#[tokio::test]
async fn only_a_client_that_asks_gets_a_quiet_interval_and_through_any_instance() {
    let (_owner, other) = owner_and_other().await;
    let (last, quiet) = quiet_visitor(&other).await;
    assert!(quiet["next_in_s"].as_u64() > Some(400), "{quiet}");
    let regular = other.send(&present(&last)).await.expect(200);
    assert!(regular.get("quiet").is_none() && regular["next_in_s"].as_u64() <= Some(11), "{regular}");

    other
        .send(&put(format!("{CONCERT}/message")).by(OPERATOR).json(&json!({"message": "Soon"})))
        .await
        .expect(200);
    let later = other.send(&quietly(&last)).await.expect(200);
    assert!(later["quiet"]["news_at"].as_str() > quiet["quiet"]["news_at"].as_str(), "{later}");
}

#[tokio::test]
async fn a_sudden_rise_in_capacity_admits_those_ahead_of_a_quiet_visitor_and_skips_nobody() {
    let instance = Instance::new().await;
    let (last, _) = quiet_visitor(&instance).await;
    let behind = visitor('b');
    instance.send(&join(&behind)).await.expect(201);
    let capacity = patch(format!("{CONCERT}/policy")).by(OPERATOR).key(1).json(&json!({"capacity": 5_000}));
    instance.send(&capacity).await.expect(200);
    instance.send(&post(format!("{CONCERT}/resume")).by(OPERATOR).key(2)).await.expect(200);
    let ahead = put(format!("{CONCERT}/tickets/{AHEAD:064x}"));
    repeat(&instance, &ahead, |told| told["state"] == "admitted").await;
    let refused = instance.send(&admit(3, 1)).await.problem(409, "nothing-to-admit");
    assert_eq!(refused["present"], 2);
    assert!(refused["detail"].as_str().unwrap().contains("quiet interval"), "{refused}");
    for visitor in [last, behind] {
        assert_eq!(instance.send(&enter(&visitor)).await.problem(403, "not-your-turn")["state"], "waiting");
    }
}

#[tokio::test]
async fn a_turn_that_comes_early_is_given_when_the_quiet_interval_ends() {
    let instance = Instance::new().await;
    instance.lobby().await;
    crowd_joins(&instance, 499).await;
    let policy = json!({"capacity": 5_000, "away_after_s": 10});
    instance.send(&patch(format!("{CONCERT}/policy")).by(OPERATOR).key(1).json(&policy)).await.expect(200);
    let (last, since) = (visitor('a'), Instant::now());
    instance.send(&join(&last)).await.expect(201);
    let told = repeat(&instance, &quietly(&last), |told| told.get("quiet").is_some()).await;
    instance.send(&patch(CONCERT).by(OPERATOR).key(2).json(&json!({"opens_at": in_s(0)}))).await.expect(200);
    repeat(&instance, &present(&last), |told| told["state"] == "admitted").await;
    assert!(Some(since.elapsed().as_secs()) >= told["next_in_s"].as_u64(), "{told}");
}
