//! A webhook's seat labels and amounts are those of its event, whenever it is delivered.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;
use usher_events::event::*;
use usher_events::ids::PlanName;
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::booking::{BookingReader, SeatNames};
use usher_projector::directory::DirectoryReader;
use usher_projector::store::Store;
use usher_projector::webhooks::{
    DeliveryFailure, Dispatcher, Message, MessageEnricher, Outbox, Receiver, RetryPolicy,
};

use crate::contents::every_event::every_event;
use crate::contents::many_showings::showings_changed;
use crate::contents::shown_names::renamed;
use crate::contents::venue_waits::{ann_waits_and, called};
use crate::support::fixtures::*;
use crate::support::harness::WAIT;
use crate::support::history::{LogEntry, PARTITION};
use crate::support::random_history::showing;
use crate::support::servers::PostgresFixture;
use crate::webhooks::mock_receiver::{MockReceiver, MockResponse};
use crate::webhooks::outbox::{OutboxFixture, receivers};

const LONG_WAIT: Duration = Duration::from_mins(10);

/// Moves the showing to a new hall whose `seats` are in row `row` and cost `price`. Its webhook is overdue.
fn hall_changed(row: &str, seats: &[&str], price: u32) -> Vec<Event> {
    let seats: Vec<_> = seats.iter().map(|seat| json!({"seat_guid": seat, "category": "All"})).collect();
    let plan = json!({
        "seating": {"name": row, "categories": [{"name": "All"}], "zones": [{"rows": [{"row_number": row, "seats": seats}]}]},
        "details": {"category_prices": {"All": {"amount": price, "currency": "KRW"}}},
    });
    let (name, plan) = (PlanName::new(row).unwrap(), serde_json::from_value(plan).unwrap());
    vec![
        PlanAdded { at: at(80), name, plan }.into(),
        HallChanged { at: Timestamp(1_000), showing: showing("evening", row), fresh: true }.into(),
    ]
}

/// Ann holds and releases A1. The hold dates from long ago, so its webhook is overdue.
fn hold_and_release(hold: u128) -> Vec<Event> {
    let Event::SeatsHeld(event) = held(ANN, hold_id(hold), &["A1"]) else { unreachable!() };
    let released = ReleasedHold { hold: hold_id(hold), showing: evening(), seats: seats(&["A1"]) };
    let long_ago = Timestamp(1_000);
    vec![
        SeatsHeld { at: long_ago, ..event }.into(),
        HoldReleased { at: long_ago, ticket: ANN, released }.into(),
    ]
}

/// A shop, and an outbox with webhooks for it.
struct Delivery {
    shop: Arc<MockReceiver>,
    outbox: Arc<dyn Outbox>,
    receivers: Arc<Vec<Receiver>>,
    _fixture: OutboxFixture,
}

impl Delivery {
    /// Fills the outbox from `history`. The shop answers its first `failures` requests with 503.
    async fn new(history: &[LogEntry], failures: usize) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let receivers = receivers(&format!("http://{}/hook", listener.local_addr().unwrap()));
        let shop =
            MockReceiver::new(move |nth, _| MockResponse::Status(if nth < failures { 503 } else { 200 }));
        shop.listen(listener);
        let fixture = OutboxFixture::File(tempfile::tempdir().unwrap());
        let outbox = fixture.open(&receivers).await;
        apply_history(&*outbox, history, 100).await;
        Self { shop, outbox, receivers, _fixture: fixture }
    }

    /// Delivers until the test ends.
    fn start(self, view: Arc<MemoryBookings>) -> Self {
        self.start_with(view.clone(), view)
    }

    fn start_with(self, view: Arc<dyn BookingReader>, directory: Arc<dyn DirectoryReader>) -> Self {
        let dispatcher =
            Dispatcher::for_all(&self.outbox, &self.receivers, RetryPolicy::default()).unwrap().remove(0);
        let enricher = Arc::new(MessageEnricher::new(view, directory, 1));
        tokio::spawn(dispatcher.with_enricher(&enricher).run(CancellationToken::new()));
        self
    }

    /// Waits for `count` webhooks about holds, and returns the type of each with its first seat's row and price.
    async fn holds(&self, count: usize) -> Value {
        let describe = |body: &Value| {
            let place = &body["data"]["places"][0];
            json!([body["type"], place["row"], place["price"]["amount"]])
        };
        let arrived = async || {
            let bodies = self.shop.request_bodies.lock().unwrap();
            let holds: Vec<_> =
                bodies.iter().filter(|body| body["data"]["hold"].is_string()).map(describe).collect();
            if holds.len() >= count { Ok(json!(holds)) } else { Err(holds) }
        };
        WAIT.until("the webhooks", arrived).await
    }
}

fn history_of<const N: usize>(parts: [Vec<Event>; N]) -> Vec<LogEntry> {
    to_history(open_queue_with(parts.concat()))
}

#[tokio::test]
async fn an_import_reports_each_changed_showing_with_the_names_of_that_time() {
    let in_gangnam = |name| Showing { venue: Some("Gangnam".into()), ..showing(name, "hall") };
    let import = showings_changed(
        81,
        [
            (in_gangnam("late"), Some(NewSeats::Added)),
            (Showing { sale_ended: true, ..in_gangnam("evening") }, None),
            (showing("matinee", "hall"), Some(NewSeats::Fresh)),
        ],
    );
    let history = history_of([vec![
        renamed(80, Some("Gangnam"), None, "Station"),
        renamed(80, Some("Gangnam"), Some("Hall"), "IMAX"),
        import,
        renamed(82, Some("Gangnam"), None, "Central"),
    ]]);
    let view = Arc::new(views_after_history(&history).await.bookings);
    let delivery = Delivery::new(&history, 0).await.start(view);

    let describe = |body: &Value| {
        let data = &body["data"];
        let part = body["sequence"].as_str().unwrap().split_once('.').unwrap().1;
        json!([
            part,
            data["showing"],
            data["venue"],
            data["venue_name"],
            data["hall_name"],
            data["sale_ended"]
        ])
    };
    let arrived = async || {
        let bodies = delivery.shop.request_bodies.lock().unwrap();
        let changes =
            Vec::from_iter(bodies.iter().filter(|body| body["type"] == "showing.changed").map(describe));
        if changes.len() >= 2 { Ok(changes) } else { Err(changes) }
    };
    // The added showing has only a public event, whose index is 0.
    assert_eq!(
        WAIT.until("the webhooks", arrived).await,
        [
            json!(["0001", "evening", "Gangnam", "Station", "IMAX", true]),
            json!(["0002", "matinee", null, null, null, null])
        ]
    );
}

#[tokio::test]
async fn a_call_tells_the_shop_the_venue_with_its_name_the_showing_and_the_seats() {
    let history = ann_waits_and([renamed(69, Some("Gangnam"), None, "Station"), called(ANN, 1)]);
    let view = Arc::new(views_after_history(&history).await.bookings);
    let delivery = Delivery::new(&history, 0).await.start(view);

    let first = async || delivery.shop.request_bodies.lock().unwrap().first().cloned().ok_or("none");
    let body = WAIT.until("the webhook", first).await;
    assert_eq!(body["type"], "visitor.admitted");
    assert_eq!(
        body["data"],
        json!({
            "opening": "premiere", "ticket": ANN, "number": 1, "enter_by": at(369).to_rfc3339(),
            "venue": "Gangnam", "venue_name": "Station", "showing": "evening", "seats": 2,
        })
    );
}

#[tokio::test]
async fn late_webhooks_have_the_labels_and_prices_from_before_later_hall_changes() {
    let history = history_of([
        hall_changed("first", &["A1"], 10_000),
        hold_and_release(1),
        hall_changed("dearer", &["A1"], 50_000),
        hold_and_release(2),
        hall_changed("without", &["Z9"], 10_000),
    ]);
    let database = PostgresFixture::new().await;
    let (memory, postgres) =
        (Arc::new(MemoryBookings::new(1)), Arc::new(PostgresBookings::new(database.pool.clone())));
    let directory: Arc<dyn DirectoryReader> = memory.clone();
    let views: [(Arc<dyn Store>, Arc<dyn BookingReader>); 2] =
        [(memory.clone(), memory), (postgres.clone(), postgres)];
    for (store, view) in views {
        apply_history(&*store, &history, 100).await;
        let expected = json!([
            ["seats.held", "first", 10_000],
            ["hold.released", "first", 10_000],
            ["seats.held", "dearer", 50_000],
            ["hold.released", "dearer", 50_000],
        ]);
        assert_eq!(
            Delivery::new(&history, 0).await.start_with(view, Arc::clone(&directory)).holds(4).await,
            expected
        );
    }
    database.remove().await;
}

#[tokio::test]
async fn a_hold_keeps_its_hall_if_the_showing_moves_just_after_the_hold_was_read() {
    let first = [hall_changed("first", &["A1"], 10_000), hold_and_release(1)];
    let moved = history_of([first.concat(), hall_changed("without", &["Z9"], 10_000)]);
    let view = Arc::new(MemoryBookings::new(1));
    apply_history(&*view, &history_of(first), 100).await;
    let hold = view.hold(&opening(), PARTITION, hold_id(1)).await.unwrap().value.unwrap();
    apply_remaining(&*view, &moved).await;
    let hall = SeatNames::new(view, 1).hall_of_hold(&opening(), &hold).await.unwrap().unwrap();
    assert_eq!(hall.name, "first");
}

#[tokio::test]
async fn an_overdue_webhook_waits_for_a_view_that_is_being_rebuilt() {
    let first = [
        hall_changed("first", &["A1"], 10_000),
        hold_and_release(1),
        hall_changed("dearer", &["A1"], 50_000),
    ];
    let history = history_of([first.concat(), hold_and_release(2)]);
    let view = Arc::new(MemoryBookings::new(1));
    apply_history(&*view, &history_of(first), 100).await;
    let delivery = Delivery::new(&history, 0).await.start(view.clone());
    // The second hold, which the view lacks, is the next message after the second hall change.
    WAIT.until("the second hall change", async || delivery.shop.accepted().len() >= 4).await;
    apply_remaining(&*view, &history).await;
    assert_eq!(delivery.holds(4).await[2], json!(["seats.held", "dearer", 50_000]));
}

#[tokio::test]
async fn the_webhook_of_a_hall_that_a_restore_has_lost_does_not_wait_for_it() {
    let rename = vec![renamed(80, Some("Gangnam"), None, "Station")];
    let restored = history_of([rename.clone(), hall_changed("kept", &["A1"], 10_000)]);
    let view = Arc::new(views_after_history(&restored).await.bookings);

    let delivery =
        Delivery::new(&history_of([rename, hall_changed("lost", &["A1"], 10_000)]), 0).await.start(view);
    WAIT.until("the webhook", async || delivery.shop.accepted().len() == 1).await;
}

#[tokio::test]
async fn the_webhook_of_a_hold_that_a_restore_has_lost_does_not_wait_for_it() {
    let first = hall_changed("first", &["A1"], 10_000);
    let view = Arc::new(MemoryBookings::new(1));
    apply_history(&*view, &history_of([first.clone(), hold_and_release(2)]), 100).await;
    let delivery = Delivery::new(&history_of([first, hold_and_release(1)]), 0).await.start(view);
    assert_eq!(delivery.holds(2).await[0], json!(["seats.held", "first", 10_000]));
}

/// Ann holds A1 at a fare that the plan does not have. Also returns the booking view.
async fn hold_for_a_youth() -> (Vec<LogEntry>, Arc<MemoryBookings>) {
    let Event::SeatsHeld(event) = held(ANN, hold_id(1), &["A1"]) else { unreachable!() };
    let fares = json!({"A1": {"ticket_type": "Youth", "price": {"amount": 7_000, "currency": "KRW"}}});
    let youth = SeatsHeld { at: Timestamp::now(), fares: serde_json::from_value(fares).unwrap(), ..event };
    let history = to_history(open_queue_with([youth.into()]));
    let view = Arc::new(MemoryBookings::new(1));
    apply_history(&*view, &history, 100).await;
    (history, view)
}

#[tokio::test]
async fn a_retry_has_the_same_fares_as_the_first_attempt() {
    let (history, view) = hold_for_a_youth().await;
    let delivery = Delivery::new(&history, 1).await.start(view);
    assert_eq!(delivery.holds(2).await, json!([["seats.held", "A", 7_000], ["seats.held", "A", 7_000]]));
}

#[tokio::test]
async fn a_body_that_release_0_4_0_stored_after_a_failed_attempt_keeps_its_prices() {
    let (history, view) = hold_for_a_youth().await;
    let delivery = Delivery::new(&history, 0).await;
    let queue = delivery.outbox.take("shop", 1, LONG_WAIT).await.unwrap().remove(0);
    let message = delivery.outbox.next(&queue, 1).await.unwrap().remove(0);
    let mut body: Value = serde_json::from_str(&message.body).unwrap();
    body["data"].as_object_mut().unwrap().remove("fares");
    body["data"]["places"] =
        json!([{"seat": "A1", "row": "A", "price": {"amount": 7_000, "currency": "KRW"}}]);
    let sent = Message { body: body.to_string(), ..message };
    let failure = DeliveryFailure { fault: "answered 503".to_owned(), refused: false };
    delivery.outbox.failed(&queue, &sent, &failure, Duration::ZERO).await.unwrap();
    assert_eq!(delivery.start(view).holds(1).await, json!([["seats.held", "A", 7_000]]));
}

/// Delivers the webhooks of every event, as if they had been stored without `fields`. Returns their bodies.
async fn deliver_every_event_without(fields: &[&str]) -> Vec<Value> {
    let (history, _) = every_event();
    let view = Arc::new(MemoryBookings::new(1));
    apply_history(&*view, &history, 100).await;

    let delivery = Delivery::new(&history, 0).await;
    let lease = async || delivery.outbox.take("shop", 1, LONG_WAIT).await.unwrap().remove(0);
    let queue = lease().await;
    let messages = delivery.outbox.next(&queue, 1_000).await.unwrap();
    delivery.outbox.give_back(&queue, Duration::ZERO).await.unwrap();

    let failure = DeliveryFailure { fault: "answered 503".to_owned(), refused: false };
    for message in &messages {
        let mut body: Value = serde_json::from_str(&message.body).unwrap();
        body["data"].as_object_mut().unwrap().retain(|name, _| !fields.contains(&name.as_str()));
        let stored = Message { body: body.to_string(), ..message.clone() };
        delivery.outbox.failed(&lease().await, &stored, &failure, Duration::ZERO).await.unwrap();
    }

    let delivery = delivery.start(view);
    WAIT.until("all webhooks", async || delivery.shop.accepted().len() == messages.len()).await;
    delivery.shop.request_bodies.lock().unwrap().clone()
}

fn first_data<'a>(bodies: &'a [Value], kind: &str) -> &'a Value {
    &bodies.iter().find(|body| body["type"] == kind).unwrap()["data"]
}

#[tokio::test]
async fn messages_that_release_0_1_0_stored_get_labels_but_no_fields_that_it_did_not_know() {
    let bodies = deliver_every_event_without(&["refund", "pay_at_venue", "fares"]).await;

    for kind in ["booking.confirmed", "booking.cancelled", "refund.due"] {
        let data = first_data(&bodies, kind);
        assert!(data["places"][0]["row"].is_string() && data.get("amount").is_some(), "{data}");
        // A null `refund` would tell the shop that nothing was paid.
        for field in ["refund", "cause", "pay_at_venue", "paid_online"] {
            assert_eq!(data.get(field), None, "{data}");
        }
    }
}

#[tokio::test]
async fn a_message_that_cannot_be_read_is_delivered_as_it_was_stored() {
    let bodies = deliver_every_event_without(&["late"]).await;

    let data = first_data(&bodies, "booking.confirmed");
    assert_eq!((&data["seats"], data.get("places")), (&json!(["A2", "A3"]), None));
}
