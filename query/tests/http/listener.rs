//! One who listens to server-sent events.

use std::time::Duration;

use axum::body::Body;
use http_body_util::BodyExt;
use serde_json::Value;

/// An event as it came.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ReceivedEvent {
    pub(crate) name: String,
    pub(crate) id: String,
    pub(crate) data: Value,
}

/// A connection that is read as its owner likes.
pub(crate) struct SseClient {
    body: Body,
    /// How long to wait before coming back.
    pub(crate) retry_ms: Option<u64>,
    /// Signs of life that came.
    pub(crate) keepalives: usize,
}

impl SseClient {
    pub(crate) fn new(body: Body) -> Self {
        Self { body, retry_ms: None, keepalives: 0 }
    }

    /// What is told next; none: the connection ended.
    pub(crate) async fn next(&mut self) -> Option<ReceivedEvent> {
        // Longer than a silent stream is: with a paused clock it costs nothing.
        let event = tokio::time::timeout(Duration::from_secs(100), self.read_event()).await;
        event.expect("nothing is told")
    }

    async fn read_event(&mut self) -> Option<ReceivedEvent> {
        loop {
            let frame = self.body.frame().await?.unwrap().into_data().unwrap();
            let text = std::str::from_utf8(&frame).unwrap();
            assert!(text.ends_with("\n\n"), "an event is sent as a whole: {text}");
            let field = |name: &str| {
                let lines = text.lines().filter_map(|line| line.split_once(": "));
                lines.into_iter().find(|(field, _)| *field == name).map(|(_, value)| value.to_owned())
            };
            if let Some(wait_ms) = field("retry") {
                self.retry_ms = wait_ms.parse().ok();
            } else if field("event").as_deref() == Some("beat") {
                self.keepalives += 1;
            } else {
                let data = serde_json::from_str(&field("data").unwrap()).unwrap();
                return Some(ReceivedEvent { name: field("event").unwrap(), id: field("id").unwrap(), data });
            }
        }
    }

    /// The next event, which has this name.
    #[track_caller]
    pub(crate) fn expect(&mut self, name: &str) -> impl Future<Output = ReceivedEvent> {
        let from = std::panic::Location::caller();
        async move {
            let event = self.next().await.unwrap_or_else(|| panic!("{from}: the connection ended"));
            assert_eq!(event.name, name, "{from}: {event:?}");
            event
        }
    }
}
