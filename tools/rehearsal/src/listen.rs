//! The server-sent event stream of a simulated visitor.

use std::time::Duration;

use bytes::Bytes;
use http_body_util::{BodyExt, Full};
use hyper::body::Incoming;
use hyper::header::{self, HeaderValue};
use hyper::{Request, Response};
use tokio::sync::mpsc;

use super::address::Address;
use super::connections::connect;
use super::page_event::PageEvent;
use super::request::ResponseData;

/// Maximum size of a partly received event.
const MAX_EVENT_BYTES: usize = 4 * 1024 * 1024;
pub(super) const RECONNECT_DELAY: Duration = Duration::from_secs(2);

/// Listens until the task is aborted, reconnecting with `Last-Event-ID` after each disconnection.
pub(super) async fn listen(
    visitor: u32,
    address: Address,
    path: String,
    sender: mpsc::Sender<(u32, PageEvent)>,
) {
    let mut last_event_id = None;
    loop {
        if let Some(response) = open_stream(&address, &path, last_event_id.as_ref()).await {
            if sender.send((visitor, PageEvent::StreamConnected)).await.is_err() {
                return;
            }
            if forward_statuses(visitor, response, &mut last_event_id, &sender).await.is_none() {
                return;
            }
        }
        if sender.send((visitor, PageEvent::StreamDisconnected)).await.is_err() {
            return;
        }
        tokio::time::sleep(RECONNECT_DELAY).await;
    }
}

async fn open_stream(
    address: &Address,
    path: &str,
    last_event_id: Option<&HeaderValue>,
) -> Option<Response<Incoming>> {
    let mut connection = connect(address).await.ok()?;
    let mut request = stream_request(path, last_event_id)?;
    request.headers_mut().insert(header::HOST, address.host_header.clone());
    let response = connection.send_request(request).await.ok()?;
    response.status().is_success().then_some(response)
}

pub(super) fn stream_request(
    path: &str,
    last_event_id: Option<&HeaderValue>,
) -> Option<Request<Full<Bytes>>> {
    let mut request = Request::new(Full::new(Bytes::new()));
    *request.uri_mut() = path.parse().ok()?;
    let headers = request.headers_mut();
    headers.insert(header::ACCEPT, HeaderValue::from_static("text/event-stream"));
    if let Some(last_event_id) = last_event_id {
        headers.insert("last-event-id", last_event_id.clone());
    }
    Some(request)
}

/// Forwards each status event until the stream ends. Returns `None` if the receiver was dropped.
pub(super) async fn forward_statuses(
    visitor: u32,
    response: Response<Incoming>,
    last_event_id: &mut Option<HeaderValue>,
    sender: &mpsc::Sender<(u32, PageEvent)>,
) -> Option<()> {
    let mut body = response.into_body();
    let mut text = Vec::new();
    while let Some(Ok(frame)) = body.frame().await {
        let Some(data) = frame.data_ref() else { continue };
        text.extend_from_slice(data);
        if text.len() > MAX_EVENT_BYTES {
            return Some(());
        }

        while let Some(end) = text.windows(2).position(|pair| pair == b"\n\n") {
            let event: Vec<u8> = text.drain(..end + 2).collect();
            let ServerSentEvent { id, status } = ServerSentEvent::parse(&event);
            *last_event_id = id.or(last_event_id.take());
            if let Some(status) = status {
                sender.send((visitor, PageEvent::Status(Box::new(status)))).await.ok()?;
            }
        }
    }
    Some(())
}

#[derive(Debug, Default)]
struct ServerSentEvent {
    id: Option<HeaderValue>,
    status: Option<ResponseData>,
}

impl ServerSentEvent {
    fn parse(text: &[u8]) -> Self {
        let mut event = Self::default();
        let mut is_status = false;
        for line in text.split(|byte| *byte == b'\n') {
            if let Some(id) = line.strip_prefix(b"id: ") {
                event.id = HeaderValue::from_bytes(id).ok();
            } else if let Some(name) = line.strip_prefix(b"event: ") {
                is_status = name == b"status";
            } else if let Some(data) = line.strip_prefix(b"data: ").filter(|_| is_status) {
                event.status = serde_json::from_slice(data).ok();
            }
        }
        event
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_status_events_and_only_the_id_of_other_events() {
        let text = b"id: 12-3\nevent: status\ndata: {\"state\": \"open\", \"serving_number\": 7}\n\n";
        let event = ServerSentEvent::parse(text);
        assert_eq!(event.id.unwrap(), "12-3");
        assert_eq!(event.status.unwrap().serving_number, Some(7));
        let event = ServerSentEvent::parse(b"id: 13\nevent: seats\ndata: {}\n\n");
        assert!(event.status.is_none() && event.id.is_some());
        assert!(ServerSentEvent::parse(b"event: beat\ndata: {}\n\n").id.is_none());
    }
}
