//! Webhooks that are not sent at once: those of rehearsals, and those that the views cannot describe yet.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use usher_events::event::*;
use usher_events::time::Timestamp;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::webhooks::*;

use crate::support::fixtures::*;
use crate::support::harness::WAIT;
use crate::support::history::LogEntry;
use crate::webhooks::mock_receiver::{MockReceiver, MockResponse};
use crate::webhooks::outbox::{OutboxFixture, receiver_config};
use crate::webhooks::restored_outbox::{back_up, restore};

/// A shop, the outbox with its webhooks, and views that are empty at first.
struct Sale {
    shop: Arc<MockReceiver>,
    outbox: Arc<dyn Outbox>,
    receivers: Arc<Vec<Receiver>>,
    views: Arc<MemoryBookings>,
}

impl Sale {
    /// The shop refuses the first attempt of every message with 503.
    async fn new(fixture: &OutboxFixture, history: &[LogEntry], wants_rehearsals: bool) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let config = receiver_config(&format!("http://{}/hook", listener.local_addr().unwrap()));
        let receivers =
            Receiver::from_configs(vec![ReceiverConfig { rehearsals: wants_rehearsals, ..config }]);
        let receivers = Arc::new(receivers.unwrap());
        let shop = MockReceiver::new(|nth, _| MockResponse::Status(if nth % 2 == 0 { 503 } else { 200 }));
        shop.listen(listener);

        let outbox = fixture.open(&receivers).await;
        apply_remaining(&*outbox, history).await;
        Self { shop, outbox, receivers, views: Arc::new(MemoryBookings::new(1)) }
    }

    fn dispatch(&self, stop: &CancellationToken) -> JoinHandle<()> {
        let policy = RetryPolicy {
            back_off: (Duration::from_millis(1), Duration::from_millis(1)),
            ..RetryPolicy::default()
        };
        let dispatcher = Dispatcher::for_all(&self.outbox, &self.receivers, policy).unwrap().remove(0);
        let enricher = Arc::new(MessageEnricher::new(self.views.clone(), self.views.clone(), 1));
        tokio::spawn(dispatcher.with_enricher(&enricher).run(stop.clone()))
    }

    async fn queue(&self) -> DeliveryQueueStatus {
        self.outbox.lines(&opening()).await.unwrap().remove(0)
    }

    /// Dispatches until the next message is known to wait for the views.
    async fn dispatch_until_waiting(&self) {
        let stop = CancellationToken::new();
        let dispatcher = self.dispatch(&stop);
        let is_waiting = async || {
            self.queue().await.next.and_then(|next| next.fault).as_deref() == Some("waiting for the views")
        };
        WAIT.until("the wait", is_waiting).await;

        stop.cancel();
        dispatcher.await.unwrap();
    }

    /// Dispatches until no message is pending, and returns the bodies of all attempts.
    async fn dispatch_all(&self) -> Vec<Value> {
        let stop = CancellationToken::new();
        let dispatcher = self.dispatch(&stop);
        WAIT.until("an empty queue", async || self.queue().await.waiting == 0).await;

        stop.cancel();
        dispatcher.await.unwrap();
        assert_eq!(self.queue().await.dead_count, 0);
        self.shop.request_bodies.lock().unwrap().clone()
    }
}

/// Ann holds and books A1 at the time `at`.
fn sale_in(title: &str, rehearsal: Option<bool>, at: Timestamp) -> Vec<LogEntry> {
    let (Event::OpeningScheduled(mut scheduled), Event::SeatsHeld(hold), Event::BookingConfirmed(booking)) = (
        opening_scheduled(),
        held(ANN, hold_id(1), &["A1"]),
        booking_confirmed(ANN, hold_id(1), &["A1"], false),
    ) else {
        unreachable!()
    };
    scheduled.title = title.to_owned();
    scheduled.rehearsal = rehearsal;

    let mut events =
        open_queue_with([SeatsHeld { at, ..hold }.into(), BookingConfirmed { at, ..booking }.into()]);
    events[0] = Event::OpeningScheduled(scheduled);
    to_history(events)
}

/// Returns the `rehearsal` field of each attempt that the shop gets, or null where it is omitted.
async fn marks_received(title: &str, rehearsal: Option<bool>, wants_rehearsals: bool) -> Value {
    let fixture = OutboxFixture::File(tempfile::tempdir().unwrap());
    let history = sale_in(title, rehearsal, Timestamp::now());
    let sale = Sale::new(&fixture, &history, wants_rehearsals).await;
    apply_history(&*sale.views, &history, 100).await;

    sale.dispatch_all().await.iter().map(|body| body["data"]["rehearsal"].clone()).collect()
}

#[tokio::test]
async fn a_rehearsal_s_webhooks_go_only_to_a_receiver_that_asks_and_are_marked() {
    // Earlier releases marked a rehearsal by its title.
    for (title, field) in [("Week 1", Some(true)), ("A rehearsal", None)] {
        assert_eq!(marks_received(title, field, false).await, json!([]));
        assert_eq!(marks_received(title, field, true).await, json!([true, true, true, true]));
    }
}

#[tokio::test]
async fn a_restored_outbox_delivers_what_an_earlier_release_queued_for_a_rehearsal_and_withholds_the_rest() {
    let history = sale_in("A rehearsal", None, Timestamp::now());
    for fixture in OutboxFixture::all_backends().await {
        drop(Sale::new(&fixture, &history, false).await);
        let mut backup = back_up(&fixture).await;
        // Earlier releases stored compact JSON, and nothing else.
        let hold = backup.messages.iter_mut().find(|it| it.message.kind == WebhookKind::SeatsHeld).unwrap();
        hold.message.body = serde_json::from_str::<Value>(&hold.message.body).unwrap().to_string();
        restore(&fixture, &backup).await;

        let sale = Sale::new(&fixture, &history, false).await;
        assert_eq!(sale.queue().await.waiting, 2);
        apply_history(&*sale.views, &history, 100).await;
        let attempts = sale.dispatch_all().await;
        let sent =
            Vec::from_iter(attempts.iter().map(|body| json!([body["type"], body["data"]["rehearsal"]])));
        assert_eq!(sent, [json!(["seats.held", true]), json!(["seats.held", true])]);

        fixture.remove().await;
    }
}

#[tokio::test]
async fn a_real_sale_s_webhooks_go_to_every_receiver_unmarked_whatever_its_title() {
    for wants_rehearsals in [false, true] {
        assert_eq!(
            marks_received("A rehearsal", Some(false), wants_rehearsals).await,
            json!([null, null, null, null])
        );
    }
}

#[tokio::test]
async fn a_rehearsal_that_the_views_do_not_know_yet_is_not_taken_for_a_real_sale() {
    let fixture = OutboxFixture::File(tempfile::tempdir().unwrap());
    let history = sale_in("Week 1", Some(true), Timestamp(1_000));
    let sale = Sale::new(&fixture, &history, false).await;
    sale.dispatch_until_waiting().await;

    apply_history(&*sale.views, &history, 100).await;
    assert_eq!(sale.dispatch_all().await, [] as [Value; 0]);
}

#[tokio::test]
async fn webhooks_wait_for_their_amounts_without_using_up_their_retries() {
    let history = sale_in("Week 1", None, Timestamp::now() - Duration::from_hours(100));
    for fixture in OutboxFixture::all_backends().await {
        let sale = Sale::new(&fixture, &history, false).await;
        apply_history(&*sale.views, &history[..1], 100).await;
        sale.dispatch_until_waiting().await;
        assert_eq!(sale.shop.received(), [] as [String; 0]);

        // Another dispatcher continues, as after a restart.
        apply_remaining(&*sale.views, &history).await;
        let attempts = sale.dispatch_all().await;
        let types = Vec::from_iter(attempts.iter().map(|body| &body["type"]));
        assert_eq!(types, ["seats.held", "seats.held", "booking.confirmed", "booking.confirmed"]);
        assert!(attempts.iter().all(|body| body["data"]["places"][0]["row"] == "A"), "{attempts:?}");
        assert!(attempts[3]["data"].get("amount").is_some(), "{attempts:?}");

        fixture.remove().await;
    }
}
