//! Tests that any instance accepts any command and forwards it to the owner.

use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use axum::extract::Request;
use axum::middleware::{Next, from_fn};
use futures::stream::{FuturesUnordered, StreamExt};
use serde_json::json;
use tokio::net::{TcpListener, TcpSocket};
use tokio::sync::oneshot;
use usher_command::http::Forwarder;
use usher_command::writer::Owner;
use usher_events::ids::OpeningId;
use usher_log::simulated::SimulatedLog;

use crate::http::fixtures::{
    CONCERT_PATH, admit, confirm_hold, enter, heartbeat_request, hold, join, opening, opening_in_hall,
    schedule,
};
use crate::http::instance::{Instance, PARTITION_COUNT, POLLING_WAIT, writer_config};
use crate::http::requests::{OPERATOR_KEY, TestRequest, post, visitor};

/// How long a forwarder waits in these tests.
pub(crate) const FORWARD_TIMEOUT: Duration = Duration::from_secs(60);
/// A forwarder timeout that outlasts any test.
const LONG_FORWARD_TIMEOUT: Duration = Duration::from_secs(3_600);
/// How long a test waits for a response before it fails.
const TEST_TIMEOUT: Duration = Duration::from_secs(120);

/// An instance that listens on a loopback port.
pub(crate) struct ListeningInstance {
    instance: Instance,
    _shutdown_sender: oneshot::Sender<()>,
}

impl Deref for ListeningInstance {
    type Target = Instance;

    fn deref(&self) -> &Instance {
        &self.instance
    }
}

/// An address that refuses connections. The socket keeps other tests from getting its port.
pub(crate) fn refusing_address() -> (TcpSocket, String) {
    let socket = TcpSocket::new_v4().unwrap();
    socket.bind(([127, 0, 0, 1], 0).into()).unwrap();
    let address = format!("http://{}", socket.local_addr().unwrap());
    (socket, address)
}

/// Starts instance number `node` on the shared `log`, listening on a loopback port.
pub(crate) async fn start_listening_instance(log: &SimulatedLog, node: usize) -> ListeningInstance {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    let instance = instance_at(log, node, &address, FORWARD_TIMEOUT);
    let (stop, stopped) = oneshot::channel::<()>();
    let until_stopped = async move { drop(stopped.await) };
    tokio::spawn(usher_http::server::serve(listener, instance.router.clone(), until_stopped));
    ListeningInstance { instance, _shutdown_sender: stop }
}

/// Creates instance number `node`, which advertises `address` in its takeovers.
pub(crate) fn instance_at(log: &SimulatedLog, node: usize, address: &str, timeout: Duration) -> Instance {
    Instance::on_log(
        Arc::new(log.node(node)),
        writer_config(address),
        Some(Forwarder::new(PARTITION_COUNT, timeout)),
    )
}

impl Instance {
    /// Waits until this instance knows that another one owns the test opening.
    pub(crate) async fn wait_for_other_owner(&self) {
        let (writers, concert) = (self.writers(), OpeningId::new("concert").unwrap());
        POLLING_WAIT
            .until("another instance to own the partition", async || {
                matches!(writers.owner(&concert), Owner::Other(_))
            })
            .await;
    }
}

/// Starts one instance that owns all partitions and one that owns none.
pub(crate) async fn start_owner_and_non_owner() -> (ListeningInstance, ListeningInstance) {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let owner = start_listening_instance(&log, 0).await;
    let other = start_listening_instance(&log, 1).await;
    owner.own_all_partitions().await;
    other.wait_for_other_owner().await;
    (owner, other)
}

#[tokio::test]
async fn every_command_may_be_sent_to_an_instance_that_owns_nothing() {
    let (_owner, other) = start_owner_and_non_owner().await;
    let [a, b] = other.open_and_enter(['a', 'b']).await;
    other.send(&hold(1, &a, &["G7", "G8"])).await.expect_status(201);
    let taken = other.send(&hold(2, &b, &["G7"])).await.expect_problem(409, "seats-taken");
    assert_eq!(taken["seats"], json!([{"seat": "G7", "why": "held"}]));
    assert_eq!(other.send(&confirm_hold(3, 1, "p-1")).await.expect_status(201)["state"], "booked");
    assert_eq!(other.writers().owned_count(), 0);
}

#[tokio::test]
async fn the_owners_response_is_forwarded_unchanged() {
    let (owner, other) = start_owner_and_non_owner().await;
    other.open().await;
    other.send(&join(&visitor('a'))).await.expect_status(201);
    let calls = [
        enter(&visitor('a')),
        enter(&visitor('b')),
        enter(&visitor('a')).bearer("short"),
        join(&visitor('a')).raw_json("{"),
        hold(1, &visitor('a'), &["G7"]),
        post(format!("{CONCERT_PATH}/pause")),
    ];
    for call in calls {
        let call = call.header("x-request-id", "one-and-the-same");
        let (mut direct, mut forwarded) = (owner.send(&call).await, other.send(&call).await);
        // A new owner appends one record to prove its ownership before a refusal, so the position may be one further.
        let position_after_direct = direct.body["as_of"].as_str().map(|as_of| {
            let (partition, offset) = as_of.split_once('.').unwrap();
            format!("{partition}.{}", offset.parse::<u64>().unwrap() + 1)
        });
        if position_after_direct.is_some_and(|next| forwarded.body["as_of"] == next) {
            forwarded.body["as_of"] = direct.body["as_of"].clone();
        }
        // Ignore the retry delay, which is randomised for each response.
        for response in [&mut direct, &mut forwarded] {
            response.headers.remove("retry-after").is_some().then(|| response.body["retry_after_s"].take());
            response.headers.remove("content-length");
            response.headers.remove("date");
            response.raw_body.clear();
        }
        assert_eq!(direct, forwarded, "{call:?}");
    }
}

#[tokio::test]
async fn a_pass_is_signed_by_the_owner_and_holds_seats_through_any_instance() {
    let (owner, other) = start_owner_and_non_owner().await;
    let [a] = other.open_and_enter(['a']).await;
    let entered = other.send(&enter(&a)).await.expect_status(200);
    let pass = entered["pass"].as_str().unwrap();
    other.send(&hold(1, &a, &["G7"]).bearer(pass)).await.expect_status(201);
    owner.send(&hold(1, &a, &["G7"]).bearer(pass)).await.expect_status(200);
}

#[tokio::test]
async fn a_command_is_deduplicated_whether_sent_directly_or_forwarded() {
    let (owner, other) = start_owner_and_non_owner().await;
    other.open().await;
    let resume = post(format!("{CONCERT_PATH}/resume")).bearer(OPERATOR_KEY).idempotency_key(1);
    other.send(&resume).await.expect_status(200);
    other
        .send(&post(format!("{CONCERT_PATH}/pause")).bearer(OPERATOR_KEY).idempotency_key(2))
        .await
        .expect_status(200);
    let repeated = owner.send(&resume).await.expect_status(200);
    assert_eq!(repeated["state"], "paused", "the repeated resume must have no effect");
    other.send(&join(&visitor('a'))).await.expect_status(201);
    other.send(&admit(3, 1)).await.expect_status(201);
    owner.send(&admit(3, 1)).await.expect_status(200);
}

#[tokio::test]
async fn a_command_is_forwarded_at_most_once() {
    let (_owner, other) = start_owner_and_non_owner().await;
    other.open().await;
    let response = other.send_expecting_refusal(join(&visitor('a')).header("usher-hop", "1")).await;
    assert!(response.headers.contains_key("retry-after"));
    response.expect_problem(503, "owner-changed");
}

#[tokio::test]
async fn a_takeover_with_a_wrong_address_causes_no_forwarding_loop() {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    let other = instance_at(&log, 1, &address, FORWARD_TIMEOUT);
    let served = usher_http::server::serve(listener, other.router.clone(), std::future::pending());
    tokio::spawn(served);
    // Misconfigure the owner to advertise the non-owning instance's address as its own.
    let owner = instance_at(&log, 0, &address, FORWARD_TIMEOUT);
    owner.own_all_partitions().await;
    other.wait_for_other_owner().await;
    other.send_expecting_refusal(join(&visitor('a'))).await.expect_problem(503, "owner-changed");
}

#[tokio::test]
async fn a_command_waiting_for_an_owner_is_forwarded_after_a_takeover() {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let owner = start_listening_instance(&log, 0).await;
    let other = start_listening_instance(&log, 1).await;
    let router = other.router.clone();
    let sent = tokio::spawn(async move {
        let request = schedule(&opening(3_600)).to_http_request();
        tower::ServiceExt::oneshot(router, request).await.unwrap()
    });
    tokio::task::yield_now().await;
    owner.own_all_partitions().await;
    let response = crate::http::instance::read_response(sent.await.unwrap()).await;
    assert_eq!(response.expect_status(201)["opening"], "concert");
}

#[tokio::test]
async fn after_a_handover_the_former_owner_forwards_commands() {
    let (first, second) = start_owner_and_non_owner().await;
    first.open().await;
    first.send(&join(&visitor('a'))).await.expect_status(201);
    first.release_partitions();
    second.own_all_partitions().await;
    first.wait_for_other_owner().await;
    let again = first.send(&join(&visitor('a'))).await.expect_status(200);
    assert_eq!((&again["state"], &again["number"]), (&json!("waiting"), &json!(1)));
    assert_eq!(second.send(&join(&visitor('b'))).await.expect_status(201)["number"], 2);
}

#[tokio::test]
async fn an_unreachable_owner_results_in_503_with_retry_after() {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let (_reserved, gone) = refusing_address();
    let owner = instance_at(&log, 0, &gone, FORWARD_TIMEOUT);
    let other = instance_at(&log, 1, "http://127.0.0.1:1", FORWARD_TIMEOUT);
    owner.own_all_partitions().await;
    other.wait_for_other_owner().await;
    let response = other.send_expecting_refusal(join(&visitor('a'))).await;
    assert!(response.headers.contains_key("retry-after"));
    response.expect_problem(503, "owner-unreachable");
}

#[tokio::test]
async fn an_invalid_owner_address_results_in_503() {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let owner = instance_at(&log, 0, "nowhere at all", FORWARD_TIMEOUT);
    let other = instance_at(&log, 1, "http://127.0.0.1:1", FORWARD_TIMEOUT);
    owner.own_all_partitions().await;
    other.wait_for_other_owner().await;
    other.send_expecting_refusal(join(&visitor('a'))).await.expect_problem(503, "owner-unreachable");
}

/// Starts a fake owner that accepts connections but never responds. It keeps them open, or with `closes`
/// drops them after the first read.
async fn unresponsive_owner(closes: bool) -> (String, Arc<AtomicUsize>) {
    use tokio::io::AsyncReadExt;

    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    let connections = Arc::new(AtomicUsize::new(0));
    let counted = Arc::clone(&connections);
    tokio::spawn(async move {
        let mut open = Vec::new();
        while let Ok((mut stream, _)) = listener.accept().await {
            counted.fetch_add(1, Ordering::SeqCst);
            if closes {
                drop(stream.read(&mut [0; 1_024]).await);
            } else {
                open.push(stream);
            }
        }
    });
    (address, connections)
}

/// Starts a fake owner that responds to HTTP/2 pings but to no request, so that keep-alive never ends the
/// wait. Also returns a request counter.
async fn hanging_owner() -> (String, Arc<AtomicUsize>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    let requests = Arc::new(AtomicUsize::new(0));
    let counted = Arc::clone(&requests);
    let router = axum::Router::new().fallback(move || {
        counted.fetch_add(1, Ordering::SeqCst);
        std::future::pending::<()>()
    });
    tokio::spawn(async move { axum::serve(listener, router).await });
    (address, requests)
}

async fn assert_outcome_unknown(address: &str, timeout: Duration) {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let owner = instance_at(&log, 0, address, FORWARD_TIMEOUT);
    let other = instance_at(&log, 1, "http://127.0.0.1:1", timeout);
    owner.own_all_partitions().await;
    other.wait_for_other_owner().await;
    let response =
        tokio::time::timeout(TEST_TIMEOUT, other.send_expecting_refusal(join(&visitor('a')))).await;
    let response = response.expect("forwarding must time out");
    assert!(response.headers.contains_key("retry-after"));
    response.expect_problem(503, "outcome-unknown");
}

#[tokio::test]
async fn an_unresponsive_owner_results_in_outcome_unknown() {
    let (address, connections) = unresponsive_owner(false).await;
    assert_outcome_unknown(&address, Duration::from_millis(300)).await;
    POLLING_WAIT.until("the forwarder to connect", async || connections.load(Ordering::SeqCst) > 0).await;
    assert_eq!(connections.load(Ordering::SeqCst), 1, "the command must not be resent");
}

#[tokio::test]
async fn forwarding_times_out_if_the_owner_stays_connected_but_never_responds() {
    let (address, requests) = hanging_owner().await;
    assert_outcome_unknown(&address, Duration::from_millis(300)).await;
    assert!(requests.load(Ordering::SeqCst) <= 1, "the command must not be resent");
}

#[tokio::test]
async fn a_forwarded_request_stops_waiting_once_its_owner_is_replaced() {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let (address, requests) = hanging_owner().await;
    let silent = instance_at(&log, 0, &address, FORWARD_TIMEOUT);
    let other = instance_at(&log, 1, "http://127.0.0.1:1", LONG_FORWARD_TIMEOUT);
    silent.own_all_partitions().await;
    other.wait_for_other_owner().await;
    let router = other.router.clone();
    let sent = tokio::spawn(tower::ServiceExt::oneshot(router, join(&visitor('a')).to_http_request()));
    POLLING_WAIT
        .until("the owner to receive the forwarded request", async || requests.load(Ordering::SeqCst) > 0)
        .await;
    other.own_all_partitions().await;
    let response = tokio::time::timeout(TEST_TIMEOUT, sent).await.expect("the takeover must end the wait");
    crate::http::instance::read_response(response.unwrap().unwrap())
        .await
        .expect_problem(503, "outcome-unknown");
}

#[tokio::test]
async fn a_dropped_connection_results_in_outcome_unknown_without_a_retry() {
    let (address, connections) = unresponsive_owner(true).await;
    assert_outcome_unknown(&address, LONG_FORWARD_TIMEOUT).await;
    assert_eq!(connections.load(Ordering::SeqCst), 1, "the command must not be resent");
}

/// Starts an owner that hangs on requests for openings named `stuck…`, and an instance that owns nothing.
async fn start_partly_stuck_owner_and_non_owner() -> (Instance, Instance) {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let owner = instance_at(&log, 0, &format!("http://{}", listener.local_addr().unwrap()), FORWARD_TIMEOUT);
    let sticking = from_fn(|request: Request, next: Next| async move {
        if request.uri().path().starts_with("/v1/openings/stuck") {
            std::future::pending::<()>().await;
        }
        next.run(request).await
    });
    let router = owner.router.clone().layer(sticking);
    tokio::spawn(usher_http::server::serve(listener, router, std::future::pending()));
    let other = instance_at(&log, 1, "http://127.0.0.1:1", FORWARD_TIMEOUT);
    owner.own_all_partitions().await;
    other.wait_for_other_owner().await;
    (owner, other)
}

#[tokio::test]
async fn a_stuck_partition_sheds_excess_commands_and_does_not_block_others() {
    let (_owner, other) = start_partly_stuck_owner_and_non_owner().await;
    other.open().await;
    let partition = |name: &str| other.writers().partition_of(&OpeningId::new(name).unwrap());
    let names = (0..).map(|n| format!("stuck-{n}"));
    let stuck = names.into_iter().find(|name| partition(name) != partition("concert")).unwrap();
    let call = post(format!("/v1/openings/{stuck}/pause")).bearer(OPERATOR_KEY).idempotency_key(1);
    let mut in_flight: FuturesUnordered<_> = (0..5_000).map(|_| other.send(&call)).collect();
    // The first response is the refusal of a command over the forwarding limit; the others still wait.
    let refused = in_flight.next().await.unwrap();
    assert!(refused.headers.contains_key("retry-after"));
    refused.expect_problem(503, "overloaded");
    other.send(&join(&visitor('a'))).await.expect_status(201);
    other.send(&heartbeat_request(&visitor('a'))).await.expect_status(200);
}

#[tokio::test]
async fn an_oversized_body_is_refused_before_it_is_forwarded() {
    let (_owner, other) = start_owner_and_non_owner().await;
    other.open().await;
    let large: TestRequest = join(&visitor('a')).raw_json(&format!("{{}}{}", " ".repeat(64 * 1024)));
    other.send_expecting_refusal(large).await.expect_problem(413, "too-large");
    // Operators may send larger bodies.
    let body = opening_in_hall("Hall 2", -1);
    let padded = format!("{body}{}", " ".repeat(64 * 1024));
    let plans = crate::http::requests::put("/v1/openings/other").bearer(OPERATOR_KEY).raw_json(&padded);
    other.send(&plans).await.expect_status(201);
}
