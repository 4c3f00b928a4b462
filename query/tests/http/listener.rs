//! A test client for server-sent events.

use std::time::Duration;

use axum::body::Body;
use http_body_util::BodyExt;
use serde_json::Value;

/// A parsed server-sent event.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ReceivedEvent {
    pub(crate) name: String,
    pub(crate) id: String,
    pub(crate) data: Value,
}

/// An event stream that the test reads at its own pace.
pub(crate) struct SseClient {
    body: Body,
    /// The reconnection delay from the latest `retry` frame.
    pub(crate) retry_ms: Option<u64>,
    /// The number of keep-alive events received.
    pub(crate) keepalive_count: usize,
}

impl SseClient {
    pub(crate) fn new(body: Body) -> Self {
        Self { body, retry_ms: None, keepalive_count: 0 }
    }

    /// Returns the next event, or `None` if the connection has ended.
    pub(crate) async fn next_event(&mut self) -> Option<ReceivedEvent> {
        // The timeout exceeds any idle period of a stream, and costs nothing with a paused clock.
        let event = tokio::time::timeout(Duration::from_secs(100), self.read_event()).await;
        event.expect("timed out waiting for an event")
    }

    async fn read_event(&mut self) -> Option<ReceivedEvent> {
        loop {
            let frame = self.body.frame().await?.unwrap().into_data().unwrap();
            let text = std::str::from_utf8(&frame).unwrap();
            assert!(text.ends_with("\n\n"), "a frame must contain a whole event: {text}");
            let field = |name: &str| {
                let lines = text.lines().filter_map(|line| line.split_once(": "));
                lines.into_iter().find(|(field, _)| *field == name).map(|(_, value)| value.to_owned())
            };
            if let Some(wait_ms) = field("retry") {
                self.retry_ms = wait_ms.parse().ok();
            } else if field("event").as_deref() == Some("beat") {
                self.keepalive_count += 1;
            } else {
                let data = serde_json::from_str(&field("data").unwrap()).unwrap();
                return Some(ReceivedEvent { name: field("event").unwrap(), id: field("id").unwrap(), data });
            }
        }
    }

    /// Returns the next event, asserting that it has this name.
    #[track_caller]
    pub(crate) fn expect_event(&mut self, name: &str) -> impl Future<Output = ReceivedEvent> {
        let from = std::panic::Location::caller();
        async move {
            let event = self.next_event().await.unwrap_or_else(|| panic!("{from}: the connection ended"));
            assert_eq!(event.name, name, "{from}: {event:?}");
            event
        }
    }
}
