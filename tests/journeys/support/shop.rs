//! A mock merchant shop that receives webhooks.

use std::collections::HashSet;
use std::sync::atomic::{AtomicU16, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use serde_json::Value;
use standardwebhooks::Webhook;
use tokio::net::TcpListener;
use usher_events::event::Event;
use usher_testing::Wait;

const SIGNING_SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

/// Verifies and records webhooks, and responds with a configurable status.
pub(crate) struct WebhookReceiver {
    pub(crate) response_status: AtomicU16,
    received: Mutex<Vec<Value>>,
    url: String,
}

async fn receive_webhook(
    State(receiver): State<Arc<WebhookReceiver>>,
    headers: HeaderMap,
    body: Bytes,
) -> StatusCode {
    Webhook::new(SIGNING_SECRET)
        .unwrap()
        .verify(&body, &headers)
        .expect("the webhook's signature must be valid");
    let status = StatusCode::from_u16(receiver.response_status.load(Ordering::Relaxed)).unwrap();
    if status.is_success() {
        receiver.received.lock().unwrap().push(serde_json::from_slice(&body).unwrap());
    }
    status
}

impl WebhookReceiver {
    pub(crate) async fn start() -> Arc<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}/hook", listener.local_addr().unwrap());
        let receiver =
            Arc::new(Self { response_status: AtomicU16::new(200), received: Mutex::default(), url });
        let router = Router::new().fallback(receive_webhook).with_state(Arc::clone(&receiver));
        tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
        receiver
    }

    /// Makes the receiver respond to webhooks with 503.
    pub(crate) fn refuse(&self) {
        self.response_status.store(503, Ordering::Relaxed);
    }

    /// Makes the receiver accept webhooks with 200.
    pub(crate) fn accept(&self) {
        self.response_status.store(200, Ordering::Relaxed);
    }

    /// Returns the environment variable that makes usher send webhooks to this receiver.
    pub(crate) fn receiver_setting(&self) -> (String, String) {
        let receiver =
            format!("[{{name = \"shop\", url = \"{}\", secrets = [\"{SIGNING_SECRET}\"]}}]", self.url);
        ("USHER_WEBHOOKS__RECEIVERS".to_owned(), receiver)
    }

    /// Returns the type and subject of each accepted webhook for `opening`, without duplicates.
    pub(crate) fn received(&self, opening: &str) -> Vec<(String, String)> {
        let (mut seen, mut received) = (HashSet::new(), Vec::new());
        for event in &*self.received.lock().unwrap() {
            let text = |field: &str| event[field].as_str().unwrap().to_owned();
            if event["data"]["opening"] == opening && seen.insert(text("id")) {
                received.push((text("type"), text("subject")));
            }
        }
        received
    }

    /// Returns the number of accepted webhooks, including duplicates.
    pub(crate) fn delivery_count(&self) -> usize {
        self.received.lock().unwrap().len()
    }

    /// Returns the type and data of each accepted webhook for `opening`, without duplicates.
    pub(crate) fn received_payloads(&self, opening: &str) -> Vec<(String, Value)> {
        let (mut seen, received) = (HashSet::new(), self.received.lock().unwrap());
        let of_opening = received
            .iter()
            .filter(|event| event["data"]["opening"] == opening && seen.insert(event["id"].to_string()));
        of_opening.map(|event| (event["type"].as_str().unwrap().to_owned(), event["data"].clone())).collect()
    }

    /// Asserts that each accepted webhook for `opening` has a matching public event in `stream`. The event must lack
    /// the webhook's private fields and may have additional ones; all other fields must be equal.
    pub(crate) fn assert_all_are_in(&self, stream: &[Value], opening: &str) {
        for webhook in
            self.received.lock().unwrap().iter().filter(|event| event["data"]["opening"] == opening)
        {
            let public = stream.iter().find(|event| event["id"] == webhook["id"]);
            let public = public.unwrap_or_else(|| panic!("the public event stream lacks webhook {webhook}"));
            for (name, value) in webhook.as_object().unwrap().iter().filter(|(name, _)| *name != "data") {
                assert_eq!(public[name], *value, "`{name}` differs between the stream and webhook {webhook}");
            }
            for (name, value) in webhook["data"].as_object().unwrap() {
                let is_private = ["payment_reference", "reference"].contains(&name.as_str());
                assert_eq!(
                    public["data"].get(name),
                    (!is_private).then_some(value),
                    "`data.{name}` is wrong in the stream's copy of webhook {webhook}"
                );
            }
        }
    }

    /// Waits for the webhooks of `opening` and asserts that they equal `expected`, in order.
    pub(crate) async fn assert_receives(
        &self,
        opening: &str,
        expected: &[(String, String)],
        timeout: Duration,
    ) {
        let arrived = async || {
            let count = self.received(opening).len();
            if count >= expected.len() { Ok(()) } else { Err(count) }
        };
        Wait::up_to(timeout).until(&format!("{} webhooks", expected.len()), arrived).await;
        assert_eq!(self.received(opening), expected);
    }
}

/// Returns the type and subject of the webhooks that the holds and bookings in `events` should cause.
pub(crate) fn expected_webhooks(events: &[Event]) -> Vec<(String, String)> {
    let webhooks = events.iter().filter_map(|event| match event {
        Event::SeatsHeld(event) => Some(("seats.held", format!("holds/{}", event.hold))),
        Event::BookingConfirmed(event) => Some(("booking.confirmed", format!("bookings/{}", event.booking))),
        Event::HoldReleased(_) | Event::HoldsExpired(_) | Event::RefundDue(_) => {
            panic!("unexpected event in a load test: {event:?}")
        }
        _ => None,
    });
    webhooks.map(|(kind, subject)| (kind.to_owned(), subject)).collect()
}
