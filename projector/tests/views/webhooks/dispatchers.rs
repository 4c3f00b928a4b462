//! Webhooks to receivers that fail, are slow, are away, or answer twice: each
//! message comes at least once, in order, under one id, with a valid signature.

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use serde_json::{Value, json};
use standardwebhooks::Webhook;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpListener;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use usher_events::ids::OpeningId;
use usher_projector::booking::SeatNames;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::webhooks::{Dispatcher, Outbox, Receiver, RetryPolicy};
use usher_testing::free_port;

use crate::support::history::Fact;
use crate::support::stage::WAIT;
use crate::support::told::*;
use crate::webhooks::outbox::{Corner, SECRET, receivers};

/// How a receiver answers its `nth` request, which has this id.
type Answers = Box<dyn Fn(usize, &str) -> Answer + Send + Sync>;

#[derive(Clone, Copy)]
enum Answer {
    Status(u16),
    /// Nothing, for longer than the courier waits.
    Nothing,
    /// Come again in so many seconds.
    Later(u16),
    /// Come again at a time that is so many seconds away.
    At(u64),
}

/// A shop as it listens to webhooks.
struct Shop {
    answers: Answers,
    /// The ids in the order in which they came, and when.
    came: Mutex<Vec<(String, Instant)>>,
    /// Those that it had taken.
    took: Mutex<Vec<String>>,
    /// What it was told.
    told: Mutex<Vec<Value>>,
}

async fn hook(State(shop): State<Arc<Shop>>, headers: HeaderMap, body: Bytes) -> Response {
    Webhook::new(SECRET).unwrap().verify(&body, &headers).unwrap();
    assert_eq!(headers["content-type"], "application/cloudevents+json; charset=utf-8");
    let event: Value = serde_json::from_slice(&body).unwrap();
    shop.told.lock().unwrap().push(event.clone());
    let id = headers["webhook-id"].to_str().unwrap().to_owned();
    assert_eq!(event["id"], id);
    let nth = {
        let mut came = shop.came.lock().unwrap();
        came.push((id.clone(), Instant::now()));
        came.len() - 1
    };
    match (shop.answers)(nth, &id) {
        Answer::Status(status) => {
            let status = StatusCode::from_u16(status).unwrap();
            if status.is_success() {
                shop.took.lock().unwrap().push(id);
            }
            (status, "an answer").into_response()
        }
        Answer::Nothing => std::future::pending().await,
        Answer::Later(seconds) => {
            (StatusCode::SERVICE_UNAVAILABLE, [("retry-after", seconds.to_string())]).into_response()
        }
        Answer::At(seconds) => {
            let at = httpdate::fmt_http_date(std::time::SystemTime::now() + Duration::from_secs(seconds));
            (StatusCode::SERVICE_UNAVAILABLE, [("retry-after", at)]).into_response()
        }
    }
}

impl Shop {
    fn new(answers: impl Fn(usize, &str) -> Answer + Send + Sync + 'static) -> Arc<Self> {
        let (came, took, told) = Default::default();
        Arc::new(Self { answers: Box::new(answers), came, took, told })
    }

    fn listen(self: &Arc<Self>, listener: TcpListener) -> JoinHandle<()> {
        let router = Router::new().fallback(hook).with_state(Arc::clone(self));
        tokio::spawn(async move { axum::serve(listener, router).await.unwrap() })
    }

    fn came(&self) -> Vec<String> {
        self.came.lock().unwrap().iter().map(|(id, _)| id.clone()).collect()
    }

    fn took(&self) -> Vec<String> {
        self.took.lock().unwrap().clone()
    }
}

fn policy() -> RetryPolicy {
    RetryPolicy {
        timeout: Duration::from_millis(300),
        back_off: (Duration::from_millis(10), Duration::from_secs(2)),
        refusals: 3,
        ..RetryPolicy::default()
    }
}

struct Dispatchers {
    stop: CancellationToken,
    running: Vec<JoinHandle<()>>,
}

impl Dispatchers {
    fn start(outbox: &Arc<dyn Outbox>, receivers: &Arc<Vec<Receiver>>, policy: RetryPolicy) -> Self {
        let stop = CancellationToken::new();
        let dispatchers = Dispatcher::for_all(outbox, receivers, policy).unwrap();
        let running =
            dispatchers.into_iter().map(|dispatcher| tokio::spawn(dispatcher.run(stop.clone()))).collect();
        Self { stop, running }
    }

    async fn stop(self) {
        self.stop.cancel();
        for running in self.running {
            running.await.unwrap();
        }
    }
}

/// Two openings in each of which Ann holds, swaps and extends.
fn two_openings() -> Vec<Fact> {
    let events = || ann_holds().into_iter().chain([swapped(&["A2", "A3"]), extended(at(150))]);
    let other = OpeningId::new("matinee").unwrap();
    let others = events().map(|event| Fact::Happened(other.clone(), event));
    facts(events()).into_iter().chain(others).collect()
}

/// Each message once, in order, by opening.
fn expected() -> [Vec<String>; 2] {
    let ids = |opening: &str, offsets: [u32; 3]| {
        offsets.iter().map(|offset| format!("{opening}-{offset}-0")).collect()
    };
    [ids("premiere", [8, 9, 10]), ids("matinee", [18, 19, 20])]
}

/// By opening, without repeats of a message right after itself. An id ends in
/// what tells it from that of another log.
fn by_opening(ids: &[String]) -> [Vec<String>; 2] {
    let place = |id: &String| id.rsplit_once('-').unwrap().0.to_owned();
    ["premiere", "matinee"].map(|opening| {
        let mut ids: Vec<_> = ids.iter().filter(|id| id.starts_with(opening)).collect();
        ids.dedup();
        ids.into_iter().map(place).collect()
    })
}

async fn waiting(outbox: &dyn Outbox) -> u64 {
    let mut waiting = 0;
    for id in ["premiere", "matinee"] {
        let lines = outbox.lines(&OpeningId::new(id).unwrap()).await.unwrap();
        waiting += lines.iter().map(|line| line.waiting).sum::<u64>();
    }
    waiting
}

async fn all_told(outbox: &dyn Outbox) {
    WAIT.until("the last webhook", async || waiting(outbox).await == 0).await;
}

/// What `shop` got of two openings, over each outbox.
async fn told(shop: impl Fn() -> Arc<Shop>, policy: RetryPolicy) -> Vec<Arc<Shop>> {
    let mut shops = Vec::new();
    for corner in Corner::all().await {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let receivers = receivers(&format!("http://{}/hook", listener.local_addr().unwrap()));
        let shop = shop();
        let listening = shop.listen(listener);
        let outbox = corner.open(&receivers).await;
        apply(&*outbox, &two_openings(), 4).await;
        let dispatchers = Dispatchers::start(&outbox, &receivers, policy);
        all_told(&*outbox).await;
        dispatchers.stop().await;
        listening.abort();
        corner.remove().await;
        shops.push(shop);
    }
    shops
}

#[tokio::test]
async fn a_receiver_that_is_well_gets_each_once_in_order() {
    for shop in told(|| Shop::new(|_, _| Answer::Status(204)), policy()).await {
        assert_eq!(by_opening(&shop.came()), expected());
        assert_eq!(shop.came().len(), 6);
    }
}

#[tokio::test]
async fn a_receiver_that_fails_gets_each_in_order_under_one_id() {
    let fails = |nth, _: &str| Answer::Status(if nth % 3 == 2 { 200 } else { 500 });
    for shop in told(|| Shop::new(fails), policy()).await {
        assert_eq!(by_opening(&shop.came()), expected());
        assert_eq!(by_opening(&shop.took()), expected());
        assert!(shop.came().len() >= 18);
    }
}

#[tokio::test]
async fn a_receiver_that_is_slow_gets_each_in_order() {
    let slow = |nth, _: &str| if nth % 2 == 0 { Answer::Nothing } else { Answer::Status(200) };
    for shop in told(|| Shop::new(slow), policy()).await {
        assert_eq!(by_opening(&shop.came()), expected());
        assert_eq!(by_opening(&shop.took()), expected());
    }
}

#[tokio::test]
async fn a_receiver_that_is_away_gets_each_in_order_when_it_is_back() {
    for corner in Corner::all().await {
        let address = format!("127.0.0.1:{}", free_port());
        let receivers = receivers(&format!("http://{address}/hook"));
        let outbox = corner.open(&receivers).await;
        apply(&*outbox, &two_openings(), 4).await;
        let dispatchers = Dispatchers::start(&outbox, &receivers, policy());
        let tried_twice = async || {
            let line = outbox.lines(&opening()).await.unwrap().pop().unwrap();
            line.next.is_some_and(|next| next.attempts >= 2 && next.fault.is_some())
        };
        WAIT.until("two attempts", tried_twice).await;

        let shop = Shop::new(|_, _| Answer::Status(200));
        let listening = shop.listen(TcpListener::bind(address).await.unwrap());
        all_told(&*outbox).await;
        dispatchers.stop().await;
        listening.abort();
        assert_eq!(by_opening(&shop.took()), expected());
        assert_eq!(shop.came().len(), 6);
        corner.remove().await;
    }
}

/// Reads a request, and says its webhook's id.
async fn read_request(stream: &mut tokio::net::TcpStream) -> Option<String> {
    let (mut bytes, mut part) = (Vec::new(), [0; 4_096]);
    loop {
        let count = stream.read(&mut part).await.ok().filter(|count| *count > 0)?;
        bytes.extend_from_slice(&part[..count]);
        let text = String::from_utf8_lossy(&bytes).to_ascii_lowercase();
        let Some((head, body)) = text.split_once("\r\n\r\n") else { continue };
        let header = |name: &str| head.lines().find_map(|line| line.strip_prefix(name)).unwrap().to_owned();
        if body.len() >= header("content-length: ").parse::<usize>().unwrap() {
            return Some(header("webhook-id: "));
        }
    }
}

#[tokio::test]
async fn a_receiver_that_answers_twice_gets_each_in_order() {
    for corner in Corner::all().await {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let receivers = receivers(&format!("http://{}/hook", listener.local_addr().unwrap()));
        let came = Arc::new(Mutex::new(Vec::new()));
        let noted = Arc::clone(&came);
        let listening = tokio::spawn(async move {
            loop {
                let (mut stream, _) = listener.accept().await.unwrap();
                let noted = Arc::clone(&noted);
                tokio::spawn(async move {
                    while let Some(id) = read_request(&mut stream).await {
                        noted.lock().unwrap().push(id);
                        let twice = "HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n".repeat(2);
                        drop(stream.write_all(twice.as_bytes()).await);
                    }
                });
            }
        });
        let outbox = corner.open(&receivers).await;
        apply(&*outbox, &two_openings(), 4).await;
        let dispatchers = Dispatchers::start(&outbox, &receivers, policy());
        all_told(&*outbox).await;
        dispatchers.stop().await;
        listening.abort();
        assert_eq!(by_opening(&came.lock().unwrap()), expected());
        corner.remove().await;
    }
}

#[tokio::test]
async fn a_message_that_is_refused_three_times_is_a_dead_letter_and_the_others_pass() {
    for corner in Corner::all().await {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let receivers = receivers(&format!("http://{}/hook", listener.local_addr().unwrap()));
        let answers = Arc::new(Mutex::new(400));
        let asked = Arc::clone(&answers);
        let shop = Shop::new(move |_, id| {
            Answer::Status(if id.starts_with("premiere-9-0-") { *asked.lock().unwrap() } else { 200 })
        });
        let listening = shop.listen(listener);
        let outbox = corner.open(&receivers).await;
        apply(&*outbox, &two_openings(), 4).await;
        let dispatchers = Dispatchers::start(&outbox, &receivers, policy());
        all_told(&*outbox).await;
        let [mut premiere, matinee] = expected();
        assert_eq!(by_opening(&shop.came()), [premiere.clone(), matinee.clone()]);
        assert_eq!(shop.came().iter().filter(|id| id.starts_with("premiere-9-0-")).count(), 3);
        let line = outbox.lines(&opening()).await.unwrap().pop().unwrap();
        assert_eq!((line.dead_count, line.dead[0].refusals), (1, 3));
        assert_eq!(line.dead[0].fault.as_deref(), Some("answered 400 Bad Request"));

        *answers.lock().unwrap() = 200;
        assert_eq!(outbox.redrive("shop", &opening()).await.unwrap(), 1);
        all_told(&*outbox).await;
        dispatchers.stop().await;
        listening.abort();
        let refused = premiere.remove(1);
        premiere.push(refused);
        assert_eq!(by_opening(&shop.took()), [premiere, matinee]);
        corner.remove().await;
    }
}

#[tokio::test]
async fn a_message_that_waited_too_long_is_a_dead_letter_however_it_fails() {
    let corner = Corner::File(tempfile::tempdir().unwrap());
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let receivers = receivers(&format!("http://{}/hook", listener.local_addr().unwrap()));
    let shop = Shop::new(|_, _| Answer::Status(503));
    let listening = shop.listen(listener);
    let outbox = corner.open(&receivers).await;
    apply(&*outbox, &two_openings(), 4).await;
    // Redriven, they wait since now.
    let give_up_after = Duration::from_millis(100);
    for line in outbox.take("shop", 9, Duration::ZERO).await.unwrap() {
        for message in outbox.next(&line, 9).await.unwrap() {
            let failure = usher_projector::webhooks::Failure { fault: "x".into(), refused: false };
            outbox.bury(&line, &message, &failure, Duration::ZERO).await.unwrap();
        }
        outbox.give_back(&line).await.unwrap();
        assert_eq!(outbox.redrive("shop", &line.opening).await.unwrap(), 3);
    }
    let dispatchers = Dispatchers::start(&outbox, &receivers, RetryPolicy { give_up_after, ..policy() });
    all_told(&*outbox).await;
    dispatchers.stop().await;
    listening.abort();
    let line = outbox.lines(&opening()).await.unwrap().pop().unwrap();
    assert_eq!((line.dead_count, line.dead[0].refusals), (3, 0));
    assert_eq!(by_opening(&shop.came()), expected());
}

#[tokio::test]
async fn a_receiver_that_says_when_to_come_again_is_left_alone_until_then() {
    // Dates have whole seconds: one of two is left at least.
    for wish in [Answer::Later(1), Answer::At(2)] {
        let later = move |nth, _: &str| if nth == 0 { wish } else { Answer::Status(200) };
        for shop in told(|| Shop::new(later), policy()).await {
            let came = shop.came.lock().unwrap().clone();
            let (first, at) = &came[0];
            let again = came[1..].iter().find(|(id, _)| id == first).unwrap();
            assert!(again.1 - *at >= Duration::from_millis(990), "{:?}", again.1 - *at);
            assert_eq!(by_opening(&shop.took()), expected());
        }
    }
}

#[tokio::test]
async fn who_is_gone_for_good_is_sent_nothing_more_where_that_is_wished_and_loses_nothing() {
    let corner = Corner::Database(crate::support::servers::PostgresDatabase::new().await);
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let receivers = receivers(&format!("http://{}/hook", listener.local_addr().unwrap()));
    let gone_once = || Shop::new(|nth, _| Answer::Status(if nth == 0 { 410 } else { 200 }));
    let shop = gone_once();
    let listening = shop.listen(listener);
    let outbox = corner.open(&receivers).await;
    apply(&*outbox, &two_openings(), 1).await;
    let policy = RetryPolicy { stop_when_gone: true, lines: 1, ..policy() };
    let dispatcher = Dispatchers::start(&outbox, &receivers, policy);
    WAIT.until("the first webhook", async || !shop.came().is_empty()).await;
    // Control: dispatchers without `stop_when_gone` start later, get the same 410, and deliver everything.
    for control in told(gone_once, RetryPolicy { stop_when_gone: false, ..policy }).await {
        assert_eq!(by_opening(&control.took()), expected());
    }
    dispatcher.stop().await;
    assert_eq!(shop.came().len(), 1);
    let dispatcher = Dispatchers::start(&outbox, &receivers, policy);
    all_told(&*outbox).await;
    dispatcher.stop().await;
    listening.abort();
    assert_eq!(by_opening(&shop.took()), expected());
    corner.remove().await;
}

#[tokio::test]
async fn a_webhook_says_what_people_call_its_seats_as_soon_as_the_views_know() {
    let corner = Corner::File(tempfile::tempdir().unwrap());
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let receivers = receivers(&format!("http://{}/hook", listener.local_addr().unwrap()));
    let shop = Shop::new(|_, _| Answer::Status(200));
    let listening = shop.listen(listener);
    let outbox = corner.open(&receivers).await;
    apply(&*outbox, &two_openings(), 100).await;
    let bookings = MemoryBookings::new(1);
    let names = Arc::new(SeatNames::new(Arc::new(bookings.clone()), 1));
    let stop = CancellationToken::new();
    let patient = RetryPolicy { names_within: Duration::from_hours(1_000_000), ..policy() };
    let dispatcher = Dispatcher::for_all(&outbox, &receivers, patient).unwrap().remove(0);
    let running = tokio::spawn(dispatcher.naming(&names).run(stop.clone()));
    // Control: the dispatcher leases both openings together, and the view learns only of the first.
    let facts = two_openings();
    apply(&bookings, &facts[..facts.len() / 2], 100).await;
    WAIT.until("the first opening's webhooks", async || by_opening(&shop.took())[0] == expected()[0]).await;
    assert_eq!(by_opening(&shop.came())[1], [""; 0], "nobody knows the hall yet");
    go_on(&bookings, &facts).await;
    all_told(&*outbox).await;
    stop.cancel();
    running.await.unwrap();
    listening.abort();
    let told = shop.told.lock().unwrap().clone();
    let swapped = told.iter().rfind(|told| told["data"]["freed"].is_array()).unwrap();
    let places = swapped["data"]["places"].as_array().unwrap();
    let called: Vec<_> = places.iter().map(|place| (&place["seat"], &place["row"])).collect();
    let place = |seat: &str| (json!(seat), json!("A"));
    let expected = ["A2", "A3", "A1"].map(place);
    assert_eq!(called, expected.each_ref().map(|(seat, row)| (seat, row)));
}

#[tokio::test]
async fn two_instances_tell_a_receiver_in_order_and_each_once() {
    let corner = Corner::Database(crate::support::servers::PostgresDatabase::new().await);
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let receivers = receivers(&format!("http://{}/hook", listener.local_addr().unwrap()));
    let shop = Shop::new(|_, _| Answer::Status(200));
    let listening = shop.listen(listener);
    let (one, two) = (corner.open(&receivers).await, corner.open(&receivers).await);
    let dispatchers = [&one, &two].map(|outbox| Dispatchers::start(outbox, &receivers, policy()));
    apply(&*one, &two_openings(), 1).await;
    all_told(&*one).await;
    for dispatcher in dispatchers {
        dispatcher.stop().await;
    }
    listening.abort();
    assert_eq!(by_opening(&shop.came()), expected());
    assert_eq!(shop.came().len(), 6);
    corner.remove().await;
}
