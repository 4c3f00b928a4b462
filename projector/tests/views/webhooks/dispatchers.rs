//! Webhook delivery to receivers that fail, are slow, are down or respond twice. Each message arrives at
//! least once, in order, with one id and a valid signature.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpListener;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use usher_events::ids::OpeningId;
use usher_projector::webhooks::{Dispatcher, Outbox, Receiver, RetryPolicy};
use usher_testing::free_port;

use crate::support::fixtures::*;
use crate::support::harness::WAIT;
use crate::support::history::LogEntry;
use crate::webhooks::mock_receiver::{MockReceiver, MockResponse};
use crate::webhooks::outbox::{OutboxFixture, receivers};

fn fast_retry_policy() -> RetryPolicy {
    RetryPolicy {
        // A timeout repeats the delivery, and most of these tests count deliveries.
        timeout: Duration::from_mins(2),
        back_off: (Duration::from_millis(10), Duration::from_secs(2)),
        refusals: 3,
        // The fixtures' events have fixed times, which must not count as too old.
        give_up_after: Duration::from_hours(1_000_000),
        ..RetryPolicy::default()
    }
}

struct Dispatchers {
    stop: CancellationToken,
    tasks: Vec<JoinHandle<()>>,
}

impl Dispatchers {
    fn start(outbox: &Arc<dyn Outbox>, receivers: &Arc<Vec<Receiver>>, policy: RetryPolicy) -> Self {
        let stop = CancellationToken::new();
        let dispatchers = Dispatcher::for_all(outbox, receivers, policy).unwrap();
        let tasks =
            dispatchers.into_iter().map(|dispatcher| tokio::spawn(dispatcher.run(stop.clone()))).collect();
        Self { stop, tasks }
    }

    async fn stop(self) {
        self.stop.cancel();
        for running in self.tasks {
            running.await.unwrap();
        }
    }
}

/// Two openings, in each of which Ann holds seats, swaps them and extends the hold.
fn history_with_two_openings() -> Vec<LogEntry> {
    let events =
        || events_until_ann_holds().into_iter().chain([hold_swapped(&["A2", "A3"]), hold_extended(at(150))]);
    let other = OpeningId::new("matinee").unwrap();
    let others = events().map(|event| LogEntry::Event(other.clone(), event));
    to_history(events()).into_iter().chain(others).collect()
}

/// Returns the expected webhook ids in order, for each opening.
fn expected_ids() -> [Vec<String>; 2] {
    let ids = |opening: &str, offsets: [u32; 3]| {
        offsets.iter().map(|offset| format!("{opening}-{offset}-0")).collect()
    };
    [ids("premiere", [8, 9, 10]), ids("matinee", [18, 19, 20])]
}

/// Groups webhook ids by opening, dropping consecutive repeats and each id's hash suffix.
fn group_ids_by_opening(ids: &[String]) -> [Vec<String>; 2] {
    let place = |id: &String| id.rsplit_once('-').unwrap().0.to_owned();
    ["premiere", "matinee"].map(|opening| {
        let mut ids: Vec<_> = ids.iter().filter(|id| id.starts_with(opening)).collect();
        ids.dedup();
        ids.into_iter().map(place).collect()
    })
}

async fn pending_count(outbox: &dyn Outbox) -> u64 {
    let mut waiting = 0;
    for id in ["premiere", "matinee"] {
        let queues = outbox.lines(&OpeningId::new(id).unwrap()).await.unwrap();
        waiting += queues.iter().map(|queue| queue.waiting).sum::<u64>();
    }
    waiting
}

async fn wait_until_drained(outbox: &dyn Outbox) {
    WAIT.until("the outbox to empty", async || pending_count(outbox).await == 0).await;
}

/// Delivers two openings' webhooks through each outbox implementation, and returns the receivers.
async fn deliver_via_each_outbox(
    shop: impl Fn() -> Arc<MockReceiver>,
    policy: RetryPolicy,
) -> Vec<Arc<MockReceiver>> {
    let mut shops = Vec::new();
    for fixture in OutboxFixture::all_backends().await {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let receivers = receivers(&format!("http://{}/hook", listener.local_addr().unwrap()));
        let shop = shop();
        let listening = shop.listen(listener);
        let outbox = fixture.open(&receivers).await;
        apply_history(&*outbox, &history_with_two_openings(), 4).await;
        let dispatchers = Dispatchers::start(&outbox, &receivers, policy);
        wait_until_drained(&*outbox).await;
        dispatchers.stop().await;
        listening.abort();
        fixture.remove().await;
        shops.push(shop);
    }
    shops
}

#[tokio::test]
async fn healthy_receiver_gets_each_webhook_once_in_order() {
    for shop in
        deliver_via_each_outbox(|| MockReceiver::new(|_, _| MockResponse::Status(204)), fast_retry_policy())
            .await
    {
        assert_eq!(group_ids_by_opening(&shop.received()), expected_ids());
        assert_eq!(shop.received().len(), 6);
    }
}

#[tokio::test]
async fn failed_webhooks_are_retried_in_order_with_the_same_id() {
    let fails = |nth, _: &str| MockResponse::Status(if nth % 3 == 2 { 200 } else { 500 });
    for shop in deliver_via_each_outbox(|| MockReceiver::new(fails), fast_retry_policy()).await {
        assert_eq!(group_ids_by_opening(&shop.received()), expected_ids());
        assert_eq!(group_ids_by_opening(&shop.accepted()), expected_ids());
        assert!(shop.received().len() >= 18);
    }
}

#[tokio::test]
async fn timed_out_webhooks_are_retried_in_order() {
    let slow = |nth, _: &str| if nth % 2 == 0 { MockResponse::Hang } else { MockResponse::Status(200) };
    let policy = RetryPolicy { timeout: Duration::from_millis(300), ..fast_retry_policy() };
    for shop in deliver_via_each_outbox(|| MockReceiver::new(slow), policy).await {
        assert_eq!(group_ids_by_opening(&shop.received()), expected_ids());
        assert_eq!(group_ids_by_opening(&shop.accepted()), expected_ids());
    }
}

#[tokio::test]
async fn unreachable_receiver_gets_all_webhooks_in_order_after_recovering() {
    for fixture in OutboxFixture::all_backends().await {
        let address = format!("127.0.0.1:{}", free_port());
        let receivers = receivers(&format!("http://{address}/hook"));
        let outbox = fixture.open(&receivers).await;
        apply_history(&*outbox, &history_with_two_openings(), 4).await;
        let dispatchers = Dispatchers::start(&outbox, &receivers, fast_retry_policy());
        let tried_twice = async || {
            let queue = outbox.lines(&opening()).await.unwrap().pop().unwrap();
            queue.next.is_some_and(|next| next.attempts >= 2 && next.fault.is_some())
        };
        WAIT.until("two attempts", tried_twice).await;

        let shop = MockReceiver::new(|_, _| MockResponse::Status(200));
        let listening = shop.listen(TcpListener::bind(address).await.unwrap());
        wait_until_drained(&*outbox).await;
        dispatchers.stop().await;
        listening.abort();
        assert_eq!(group_ids_by_opening(&shop.accepted()), expected_ids());
        assert_eq!(shop.received().len(), 6);
        fixture.remove().await;
    }
}

/// Reads one HTTP request and returns its webhook id.
async fn read_webhook_id(stream: &mut tokio::net::TcpStream) -> Option<String> {
    let (mut bytes, mut part) = (Vec::new(), [0; 4_096]);
    loop {
        let count = stream.read(&mut part).await.ok().filter(|count| *count > 0)?;
        bytes.extend_from_slice(&part[..count]);
        let text = String::from_utf8_lossy(&bytes).to_ascii_lowercase();
        let Some((head, body)) = text.split_once("\r\n\r\n") else { continue };
        let header = |name: &str| head.lines().find_map(|queue| queue.strip_prefix(name)).unwrap().to_owned();
        if body.len() >= header("content-length: ").parse::<usize>().unwrap() {
            return Some(header("webhook-id: "));
        }
    }
}

#[tokio::test]
async fn duplicate_http_responses_do_not_skip_or_reorder_webhooks() {
    for fixture in OutboxFixture::all_backends().await {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let receivers = receivers(&format!("http://{}/hook", listener.local_addr().unwrap()));
        let received = Arc::new(Mutex::new(Vec::new()));
        let recorded = Arc::clone(&received);
        let listening = tokio::spawn(async move {
            loop {
                let (mut stream, _) = listener.accept().await.unwrap();
                let recorded = Arc::clone(&recorded);
                tokio::spawn(async move {
                    while let Some(id) = read_webhook_id(&mut stream).await {
                        recorded.lock().unwrap().push(id);
                        let twice = "HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n".repeat(2);
                        drop(stream.write_all(twice.as_bytes()).await);
                    }
                });
            }
        });
        let outbox = fixture.open(&receivers).await;
        apply_history(&*outbox, &history_with_two_openings(), 4).await;
        let dispatchers = Dispatchers::start(&outbox, &receivers, fast_retry_policy());
        wait_until_drained(&*outbox).await;
        dispatchers.stop().await;
        listening.abort();
        assert_eq!(group_ids_by_opening(&received.lock().unwrap()), expected_ids());
        fixture.remove().await;
    }
}

#[tokio::test]
async fn webhook_rejected_three_times_is_dead_lettered_and_later_ones_are_sent() {
    for fixture in OutboxFixture::all_backends().await {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let receivers = receivers(&format!("http://{}/hook", listener.local_addr().unwrap()));
        let responses = Arc::new(Mutex::new(400));
        let current_status = Arc::clone(&responses);
        let shop = MockReceiver::new(move |_, id| {
            MockResponse::Status(if id.starts_with("premiere-9-0-") {
                *current_status.lock().unwrap()
            } else {
                200
            })
        });
        let listening = shop.listen(listener);
        let outbox = fixture.open(&receivers).await;
        apply_history(&*outbox, &history_with_two_openings(), 4).await;
        let dispatchers = Dispatchers::start(&outbox, &receivers, fast_retry_policy());
        wait_until_drained(&*outbox).await;
        let [mut premiere, matinee] = expected_ids();
        assert_eq!(group_ids_by_opening(&shop.received()), [premiere.clone(), matinee.clone()]);
        assert_eq!(shop.received().iter().filter(|id| id.starts_with("premiere-9-0-")).count(), 3);
        let queue = outbox.lines(&opening()).await.unwrap().pop().unwrap();
        assert_eq!((queue.dead_count, queue.dead[0].refusals), (1, 3));
        assert_eq!(queue.dead[0].fault.as_deref(), Some("answered 400 Bad Request"));

        *responses.lock().unwrap() = 200;
        assert_eq!(outbox.redrive("shop", &opening()).await.unwrap(), 1);
        wait_until_drained(&*outbox).await;
        dispatchers.stop().await;
        listening.abort();
        let refused = premiere.remove(1);
        premiere.push(refused);
        assert_eq!(group_ids_by_opening(&shop.accepted()), [premiere, matinee]);
        fixture.remove().await;
    }
}

#[tokio::test]
async fn webhook_pending_too_long_is_dead_lettered_even_on_server_errors() {
    let fixture = OutboxFixture::File(tempfile::tempdir().unwrap());
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let receivers = receivers(&format!("http://{}/hook", listener.local_addr().unwrap()));
    let shop = MockReceiver::new(|_, _| MockResponse::Status(503));
    let listening = shop.listen(listener);
    let outbox = fixture.open(&receivers).await;
    apply_history(&*outbox, &history_with_two_openings(), 4).await;
    // Redrive the messages first, which resets their pending time to now.
    let give_up_after = Duration::from_millis(100);
    for queue in outbox.take("shop", 9, Duration::ZERO).await.unwrap() {
        for message in outbox.next(&queue, 9).await.unwrap() {
            let failure = usher_projector::webhooks::DeliveryFailure { fault: "x".into(), refused: false };
            outbox.bury(&queue, &message, &failure, Duration::ZERO).await.unwrap();
        }
        outbox.give_back(&queue, Duration::ZERO).await.unwrap();
        assert_eq!(outbox.redrive("shop", &queue.opening).await.unwrap(), 3);
    }
    let dispatchers =
        Dispatchers::start(&outbox, &receivers, RetryPolicy { give_up_after, ..fast_retry_policy() });
    wait_until_drained(&*outbox).await;
    dispatchers.stop().await;
    listening.abort();
    let queue = outbox.lines(&opening()).await.unwrap().pop().unwrap();
    assert_eq!((queue.dead_count, queue.dead[0].refusals), (3, 0));
    assert_eq!(group_ids_by_opening(&shop.received()), expected_ids());
}

#[tokio::test]
async fn retry_waits_for_the_receivers_retry_after_header() {
    // An HTTP date is rounded down to a whole second, so one that is two seconds ahead means a wait of at least one.
    for retry_after in [MockResponse::RetryAfterSeconds(1), MockResponse::RetryAfterDate(2)] {
        let later = move |nth, _: &str| if nth == 0 { retry_after } else { MockResponse::Status(200) };
        for shop in deliver_via_each_outbox(|| MockReceiver::new(later), fast_retry_policy()).await {
            let received = shop.received.lock().unwrap().clone();
            let (first, at) = &received[0];
            let again = received[1..].iter().find(|(id, _)| id == first).unwrap();
            assert!(again.1 - *at >= Duration::from_millis(990), "{:?}", again.1 - *at);
            assert_eq!(group_ids_by_opening(&shop.accepted()), expected_ids());
        }
    }
}

#[tokio::test]
async fn status_410_suspends_delivery_without_loss_when_stop_when_gone_is_set() {
    let fixture = OutboxFixture::Database(crate::support::servers::PostgresDatabase::new().await);
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let receivers = receivers(&format!("http://{}/hook", listener.local_addr().unwrap()));
    let gone_once = || MockReceiver::new(|nth, _| MockResponse::Status(if nth == 0 { 410 } else { 200 }));
    let shop = gone_once();
    let listening = shop.listen(listener);
    let outbox = fixture.open(&receivers).await;
    apply_history(&*outbox, &history_with_two_openings(), 1).await;
    let policy = RetryPolicy { stop_when_gone: true, lines: 1, ..fast_retry_policy() };
    let dispatcher = Dispatchers::start(&outbox, &receivers, policy);
    WAIT.until("the first webhook", async || !shop.received().is_empty()).await;
    // For comparison, dispatchers without `stop_when_gone` get the same 410 and deliver everything.
    for control in deliver_via_each_outbox(gone_once, RetryPolicy { stop_when_gone: false, ..policy }).await {
        assert_eq!(group_ids_by_opening(&control.accepted()), expected_ids());
    }
    dispatcher.stop().await;
    assert_eq!(shop.received().len(), 1);
    let dispatcher = Dispatchers::start(&outbox, &receivers, policy);
    wait_until_drained(&*outbox).await;
    dispatcher.stop().await;
    listening.abort();
    assert_eq!(group_ids_by_opening(&shop.accepted()), expected_ids());
    fixture.remove().await;
}

#[tokio::test]
async fn two_instances_deliver_each_webhook_once_in_order() {
    let fixture = OutboxFixture::Database(crate::support::servers::PostgresDatabase::new().await);
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let receivers = receivers(&format!("http://{}/hook", listener.local_addr().unwrap()));
    let shop = MockReceiver::new(|_, _| MockResponse::Status(200));
    let listening = shop.listen(listener);
    let (one, two) = (fixture.open(&receivers).await, fixture.open(&receivers).await);
    let dispatchers = [&one, &two].map(|outbox| Dispatchers::start(outbox, &receivers, fast_retry_policy()));
    apply_history(&*one, &history_with_two_openings(), 1).await;
    wait_until_drained(&*one).await;
    for dispatcher in dispatchers {
        dispatcher.stop().await;
    }
    listening.abort();
    assert_eq!(group_ids_by_opening(&shop.received()), expected_ids());
    assert_eq!(shop.received().len(), 6);
    fixture.remove().await;
}
