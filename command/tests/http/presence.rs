//! HTTP tests of heartbeats, and of visitors who go away and return.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use axum::extract::Request;
use axum::middleware::{Next, from_fn};
use futures::future::join_all;
use serde_json::{Value, json};
use tokio::net::TcpListener;
use usher_log::simulated::SimulatedLog;

use crate::http::fixtures::{CONCERT_PATH, admit, enter, heartbeat_request, join, leave, opening};
use crate::http::forwarding::{FORWARD_TIMEOUT, instance_at, refusing_address, start_owner_and_non_owner};
use crate::http::instance::{Instance, PARTITION_COUNT, POLLING_WAIT, stop_presence_clock};
use crate::http::requests::{OPERATOR_KEY, TestRequest, Visitor, post, visitor};

pub(crate) const AWAY_AFTER_S: u32 = 10;
/// Enough silence to be marked away, because all queue tickets are scanned once in four seconds.
pub(crate) const LONG_SILENCE_S: u32 = AWAY_AFTER_S + 5;

async fn stopped_clock_instance() -> Instance {
    let instance = Instance::with_config(stop_presence_clock).await;
    let mut body = opening(-1);
    body["policy"]["away_after_s"] = json!(AWAY_AFTER_S);
    instance.open_with(body).await;
    instance
}

/// Reads a visitor's state by repeating their join, which does not count as a heartbeat.
async fn state_of(instance: &Instance, visitor: &Visitor) -> Value {
    instance.send(&join(visitor)).await.expect_status(200)["state"].take()
}

#[tokio::test]
async fn a_running_clock_marks_a_silent_visitor_away_and_reports_their_return() {
    let instance = Instance::with_config(|config| config.presence_second = Duration::from_millis(10)).await;
    instance.open().await;
    let a = visitor('a');
    instance.send(&join(&a)).await.expect_status(201);
    POLLING_WAIT.until("the visitor to be away", async || state_of(&instance, &a).await == "away").await;

    // The visitor is soon away again, but the event of the return stays.
    let events = instance.event_count().await;
    instance.send(&heartbeat_request(&a)).await.expect_status(200);
    POLLING_WAIT.until("the return to be logged", async || instance.event_count().await > events).await;
}

#[tokio::test]
async fn an_away_visitor_is_skipped_and_regains_their_place_after_a_heartbeat() {
    let instance = stopped_clock_instance().await;
    let [a, b] = ['a', 'b'].map(visitor);
    instance.send(&join(&a)).await.expect_status(201);
    instance.pass_seconds(LONG_SILENCE_S);

    // A new visitor queues behind the away visitor.
    instance.send(&join(&b)).await.expect_status(201);
    instance.send(&admit(1, 1)).await.expect_status(201);
    instance.send(&enter(&b)).await.expect_status(201);
    assert_eq!(state_of(&instance, &a).await, "away");

    assert_eq!(instance.send(&enter(&a)).await.expect_problem(403, "not-your-turn")["number"], 1);
    instance.send(&heartbeat_request(&a)).await.expect_status(200);
    instance.pass_seconds(1);
    assert_eq!(state_of(&instance, &a).await, "waiting");
    assert_eq!(instance.send(&heartbeat_request(&a)).await.expect_status(200)["state"], "waiting");

    instance.send(&admit(2, 1)).await.expect_status(201);
    instance.send(&enter(&a)).await.expect_status(201);
}

#[tokio::test]
async fn admitted_and_inside_visitors_need_no_heartbeats() {
    let instance = stopped_clock_instance().await;
    let [a] = instance.join_and_enter(['a']).await;
    let b = visitor('b');
    instance.send(&join(&b)).await.expect_status(201);
    instance.send(&admit(1, 1)).await.expect_status(201);
    // Only the waiting visitor times out.
    instance.send(&join(&visitor('c'))).await.expect_status(201);
    instance.pass_seconds(LONG_SILENCE_S);
    assert_eq!(state_of(&instance, &visitor('c')).await, "away");
    assert_eq!(instance.send(&heartbeat_request(&a)).await.expect_status(200)["state"], "inside");
    assert_eq!(instance.send(&heartbeat_request(&b)).await.expect_status(200)["state"], "admitted");
}

#[tokio::test]
async fn a_heartbeat_with_another_visitors_secret_is_refused() {
    let instance = stopped_clock_instance().await;
    let [a, b] = ['a', 'b'].map(visitor);
    instance.send(&join(&a)).await.expect_status(201);
    let of_a = format!("{CONCERT_PATH}/tickets/{}/presence", a.ticket);
    instance.send(&post(of_a.clone()).bearer(&b.secret)).await.expect_problem(403, "forbidden");
    instance.send(&post(of_a.clone()).bearer(OPERATOR_KEY)).await.expect_problem(403, "forbidden");
    instance.send(&post(of_a)).await.expect_problem(401, "unauthorized");
}

#[tokio::test]
async fn a_heartbeat_in_a_closed_opening_succeeds_and_changes_nothing() {
    let instance = stopped_clock_instance().await;
    let a = visitor('a');
    instance.send(&join(&a)).await.expect_status(201);
    instance.pass_seconds(LONG_SILENCE_S);

    instance
        .send(&post(format!("{CONCERT_PATH}/close")).bearer(OPERATOR_KEY).idempotency_key(1))
        .await
        .expect_status(200);
    let events = instance.event_count().await;

    assert_eq!(instance.send(&heartbeat_request(&a)).await.expect_status(200)["state"], "away");
    instance.pass_seconds(1);

    // The writer decides this join after any notice of a return.
    instance.send_expecting_refusal(join(&visitor('b'))).await;
    assert_eq!(instance.event_count().await, events);
    assert_eq!(instance.send(&heartbeat_request(&a)).await.expect_status(200)["state"], "away");
}

// Tests of heartbeats that are forwarded to the owner.

#[tokio::test]
async fn a_heartbeat_gets_the_same_response_through_any_instance() {
    let (owner, other) = start_owner_and_non_owner().await;
    other.open().await;
    let [a, b, c] = ['a', 'b', 'c'].map(visitor);
    other.send(&join(&a)).await.expect_status(201);
    other.send(&join(&b)).await.expect_status(201);
    other.send(&leave(&b)).await.expect_status(200);
    let elsewhere = heartbeat_request(&a).path.replace("concert", "matinee");
    let calls = [
        heartbeat_request(&a),
        heartbeat_request(&b),
        heartbeat_request(&c),
        heartbeat_request(&a).bearer(&b.secret),
        post(elsewhere).bearer(&a.secret),
        heartbeat_request(&a).raw_json("{"),
    ];
    for call in calls {
        let (mut direct, mut forwarded) = (owner.send(&call).await, other.send(&call).await);
        for response in [&mut direct, &mut forwarded] {
            response.headers.clear();
            response.raw_body.clear();
            response.body.as_object_mut().unwrap().remove("instance");
        }
        assert_eq!(direct, forwarded, "{call:?}");
    }
}

/// Starts an owner that counts heartbeat batch requests, and an instance that owns nothing.
async fn start_batch_counting_owner_and_non_owner() -> (Instance, Instance, Arc<AtomicUsize>) {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let owner = instance_at(&log, 0, &format!("http://{}", listener.local_addr().unwrap()), FORWARD_TIMEOUT);
    let requests = Arc::new(AtomicUsize::new(0));
    let counted = Arc::clone(&requests);
    let counting = from_fn(move |request: Request, next: Next| {
        counted.fetch_add(usize::from(request.uri().path() == "/v1/heartbeats"), Ordering::SeqCst);
        next.run(request)
    });
    let router = owner.router.clone().layer(counting);
    tokio::spawn(usher_http::server::serve(listener, router, std::future::pending()));
    let other = instance_at(&log, 1, "http://127.0.0.1:1", FORWARD_TIMEOUT);
    owner.own_all_partitions().await;
    other.wait_for_other_owner().await;
    (owner, other, requests)
}

#[tokio::test]
async fn concurrent_heartbeats_are_forwarded_to_the_owner_in_batches() {
    let (_owner, other, requests) = start_batch_counting_owner_and_non_owner().await;
    other.open().await;
    let letters: Vec<char> = ('a'..='z').chain('A'..='Z').collect();
    let visitors: Vec<Visitor> = letters.into_iter().map(visitor).collect();
    for visitor in &visitors {
        other.send(&join(visitor)).await.expect_status(201);
    }
    let calls: Vec<TestRequest> = visitors.iter().map(heartbeat_request).collect();
    // Send enough concurrent heartbeats to fill two batches.
    let responses = join_all(calls.iter().cycle().take(520).map(|call| other.send(call))).await;
    for (response, visitor) in responses.into_iter().zip(visitors.iter().cycle()) {
        let body = response.expect_status(200);
        assert_eq!((&body["ticket"], &body["state"]), (&json!(visitor.ticket), &json!("waiting")));
    }
    // Expect two full batches and a few partial ones.
    assert!((3..=6).contains(&requests.load(Ordering::SeqCst)), "{requests:?}");
}

#[tokio::test]
async fn a_heartbeat_gets_503_with_retry_after_if_the_owner_is_unreachable() {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let (_reserved, gone) = refusing_address();
    for address in [gone, "nowhere at all".to_owned()] {
        let owner = instance_at(&log, 0, &address, FORWARD_TIMEOUT);
        let other = instance_at(&log, 1, "http://127.0.0.1:1", FORWARD_TIMEOUT);
        owner.own_all_partitions().await;
        other.wait_for_other_owner().await;
        let response = other.send(&heartbeat_request(&visitor('a'))).await;
        assert!(response.headers.contains_key("retry-after"), "{address}");
        response.expect_problem(503, "owner-unreachable");
    }
}

#[tokio::test]
async fn a_heartbeat_gets_503_with_retry_after_if_the_partition_has_no_owner() {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let nobody = instance_at(&log, 0, "http://127.0.0.1:1", FORWARD_TIMEOUT);
    let response = nobody.send(&heartbeat_request(&visitor('a'))).await;
    assert!(response.headers.contains_key("retry-after"));
    response.expect_problem(503, "owner-changed");
}

#[tokio::test]
async fn a_new_owner_knows_who_is_present_and_who_is_away() {
    let (first, second) = start_owner_and_non_owner().await;
    first.open().await;
    let [a, b] = ['a', 'b'].map(visitor);
    first.send(&join(&a)).await.expect_status(201);
    first.send(&join(&b)).await.expect_status(201);
    first.send(&leave(&b)).await.expect_status(200);
    first.release_partitions();
    second.own_all_partitions().await;
    first.wait_for_other_owner().await;
    for instance in [&first, &second] {
        assert_eq!(instance.send(&heartbeat_request(&a)).await.expect_status(200)["state"], "waiting");
        instance.send(&heartbeat_request(&b)).await.expect_problem(410, "gone");
    }
}

// Tests of the heartbeat batch route.

fn heartbeat_batch(secrets: &[&str]) -> TestRequest {
    let heartbeat = |secret: &&str| json!({"opening": "concert", "secret": secret});
    let heartbeats: Vec<Value> = secrets.iter().map(heartbeat).collect();
    post("/v1/heartbeats").json(&json!({"heartbeats": heartbeats}))
}

#[tokio::test]
async fn each_heartbeat_in_a_batch_is_authenticated_by_its_own_secret() {
    let instance = stopped_clock_instance().await;
    let [a, b, c] = ['a', 'b', 'c'].map(visitor);
    instance.send(&join(&a)).await.expect_status(201);
    instance.send(&join(&b)).await.expect_status(201);
    instance.send(&leave(&b)).await.expect_status(200);
    let body =
        instance.send(&heartbeat_batch(&[&a.secret, &b.secret, &c.secret, "no secret", &a.ticket])).await;
    let body = body.expect_status(200);
    let outcomes: Vec<&Value> =
        body["answers"].as_array().unwrap().iter().map(|response| &response["heard"]).collect();
    assert_eq!(outcomes, ["here", "gone", "unknown-ticket", "no-secret", "no-secret"]);
    assert_eq!(body["answers"][0]["state"], "waiting");
}

#[tokio::test]
async fn a_non_owner_does_not_forward_a_heartbeat_batch() {
    let (_owner, other) = start_owner_and_non_owner().await;
    other.open().await;
    let a = visitor('a');
    other.send(&join(&a)).await.expect_status(201);
    let body = other.send(&heartbeat_batch(&[&a.secret])).await.expect_status(200);
    assert_eq!(body["answers"], json!([{"heard": "elsewhere"}]));
}

#[tokio::test]
async fn a_batch_of_more_than_256_heartbeats_is_refused() {
    let instance = stopped_clock_instance().await;
    let secret = visitor('a').secret;
    instance.send(&heartbeat_batch(&vec![secret.as_str(); 256])).await.expect_status(200);
    instance.send(&heartbeat_batch(&vec![secret.as_str(); 257])).await.expect_problem(422, "invalid");
    instance.send(&post("/v1/heartbeats").json(&json!({}))).await.expect_status(422);
}

#[tokio::test]
async fn after_nobody_could_reach_the_owner_the_lowest_number_goes_first() {
    let instance = Instance::with_config(stop_presence_clock).await;
    instance.open_with(opening(-1)).await;
    let fans: Vec<_> = ('a'..='l').map(visitor).collect();
    for fan in &fans {
        instance.send(&join(fan)).await.expect_status(201);
        assert_eq!(instance.send(&heartbeat_request(fan)).await.expect_status(200)["state"], "waiting");
    }

    // The outage lasts twice the time after which a silent visitor is away.
    instance.pass_seconds(60);
    assert_eq!(state_of(&instance, &fans[11]).await, "waiting");
    assert_eq!(instance.send(&heartbeat_request(&fans[11])).await.expect_status(200)["state"], "waiting");
    instance.send(&admit(1, 1)).await.expect_status(201);
    instance.send(&enter(&fans[0])).await.expect_status(201);
}
