//! A webhook receiver with scripted responses.

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use serde_json::Value;
use standardwebhooks::Webhook;
use tokio::net::TcpListener;
use tokio::task::JoinHandle;

use crate::webhooks::outbox::SIGNING_SECRET;

/// Chooses a receiver's response from the request's index and webhook id.
type ResponseScript = Box<dyn Fn(usize, &str) -> MockResponse + Send + Sync>;

#[derive(Clone, Copy)]
pub(super) enum MockResponse {
    Status(u16),
    /// Never responds, so that the dispatcher times out.
    Hang,
    /// Responds with 503 and `Retry-After` in seconds.
    RetryAfterSeconds(u16),
    /// Responds with 503 and a `Retry-After` date this many seconds ahead.
    RetryAfterDate(u64),
}

/// A mock webhook receiver that records its requests.
pub(super) struct MockReceiver {
    script: ResponseScript,
    /// The webhook ids in order of arrival, with their arrival times.
    pub(super) received: Mutex<Vec<(String, Instant)>>,
    /// The ids of the webhooks that got a success response.
    accepted: Mutex<Vec<String>>,
    /// The bodies of all requests.
    pub(super) request_bodies: Mutex<Vec<Value>>,
}

async fn handle_webhook(State(shop): State<Arc<MockReceiver>>, headers: HeaderMap, body: Bytes) -> Response {
    Webhook::new(SIGNING_SECRET).unwrap().verify(&body, &headers).unwrap();
    assert_eq!(headers["content-type"], "application/cloudevents+json; charset=utf-8");
    let event: Value = serde_json::from_slice(&body).unwrap();
    shop.request_bodies.lock().unwrap().push(event.clone());
    let id = headers["webhook-id"].to_str().unwrap().to_owned();
    assert_eq!(event["id"], id);
    let nth = {
        let mut received = shop.received.lock().unwrap();
        received.push((id.clone(), Instant::now()));
        received.len() - 1
    };
    match (shop.script)(nth, &id) {
        MockResponse::Status(status) => {
            let status = StatusCode::from_u16(status).unwrap();
            if status.is_success() {
                shop.accepted.lock().unwrap().push(id);
            }
            (status, "an answer").into_response()
        }
        MockResponse::Hang => std::future::pending().await,
        MockResponse::RetryAfterSeconds(seconds) => {
            (StatusCode::SERVICE_UNAVAILABLE, [("retry-after", seconds.to_string())]).into_response()
        }
        MockResponse::RetryAfterDate(seconds) => {
            let at = httpdate::fmt_http_date(std::time::SystemTime::now() + Duration::from_secs(seconds));
            (StatusCode::SERVICE_UNAVAILABLE, [("retry-after", at)]).into_response()
        }
    }
}

impl MockReceiver {
    pub(super) fn new(responses: impl Fn(usize, &str) -> MockResponse + Send + Sync + 'static) -> Arc<Self> {
        let (received, accepted, request_bodies) = Default::default();
        Arc::new(Self { script: Box::new(responses), received, accepted, request_bodies })
    }

    pub(super) fn listen(self: &Arc<Self>, listener: TcpListener) -> JoinHandle<()> {
        let router = Router::new().fallback(handle_webhook).with_state(Arc::clone(self));
        tokio::spawn(async move { axum::serve(listener, router).await.unwrap() })
    }

    pub(super) fn received(&self) -> Vec<String> {
        self.received.lock().unwrap().iter().map(|(id, _)| id.clone()).collect()
    }

    pub(super) fn accepted(&self) -> Vec<String> {
        self.accepted.lock().unwrap().clone()
    }
}
