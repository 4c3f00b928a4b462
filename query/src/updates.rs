//! Server-sent events, which push changes to many thousands of clients at once.
//!
//! Each event is serialised once, and all connections share its bytes. A client that lags too far is
//! disconnected, and resumes with the id of the last event that it received.

mod broadcaster;
mod event;
mod hub;
mod stream;

use std::collections::VecDeque;
use std::convert::Infallible;
use std::sync::Arc;

use axum::body::Body;
use axum::extract::State;
use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::Response;
use bytes::Bytes;
use futures::StreamExt;
use rand::RngExt;
use serde::Deserialize;
use tokio::sync::broadcast;
use usher_events::ids::{OpeningId, ShowingId};
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use usher_telemetry::LogContext;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::state::QueryState;

use broadcaster::Broadcaster;
pub(crate) use hub::StreamHub;
use hub::{ConnectionPermit, Topic};
use stream::{EventStream, LastEvent, Subscription};

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(stream_updates))
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct UpdatesQuery {
    showing: Option<ShowingId>,
    #[serde(default)]
    compact: bool,
}

/// Stream updates as server-sent events.
///
/// * `status`: the same body as `GET /v1/openings/{opening}`, sent on connection and on each change, at most once a
///   second. `compact` selects the compact form, which is a fortieth of the size with hundreds of showings.
/// * `seats` (with `showing`): the same body as `.../seats?since=`. The first event has no changes and gives the
///   base version. Apply an event whose `since` is at or before your version, ignore one whose `version` is not
///   after it, and fetch `?since=` if there is a gap.
/// * `reset`: the missed events are no longer available. Fetch the seats again.
/// * `beat`: a keep-alive without an id, sent after 15 seconds without another event.
///
/// All other events have an id, and `Last-Event-ID` resumes the stream on any instance.
///
/// A stream opened while the booking view is down has no `seats` events. It ends when the view is back: reconnect.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/updates", operation_id = "updates", tag = "openings",
    params(
        ("opening" = String, Path),
        ("showing" = Option<String>, Query, description = "Also stream this showing's seat changes"),
        ("compact" = Option<bool>, Query, description = "`true`: a status has `showings_version` instead of \
            `showings`"),
        ("Last-Event-ID" = Option<String>, Header, description = "Id of the last event received")
    ),
    responses(
        (
            status = 200, description = "Event stream, until the connection closes", body = String,
            content_type = "text/event-stream",
            example = json!("id: 1042-417\nevent: status\ndata: {\"opening\": \"concert-2026\", ...}\n\n")
        ),
        (status = 404, description = "Problem `not-found`: no such opening or showing at `as_of`"),
        (status = 503, description = "Problem `too-many-listeners`: fall back to polling")
    )
)]
async fn stream_updates(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(UpdatesQuery { showing, compact }): Query<UpdatesQuery>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let permit = state.update_streams.try_acquire_permit()?;
    let mut subscription =
        state.subscribe(&opening, Topic { showing, compact }, last_event_id(&headers)).await;
    let lacks_seats = subscription.is_err() && state.booking_view_breaker.is_open();
    if lacks_seats {
        subscription = state.subscribe(&opening, Topic { showing: None, compact }, LastEvent::Absent).await;
    }
    let Subscription { initial_frames, events } = subscription?;

    let connection =
        SseConnection { initial_frames: initial_frames.into(), events, has_ended: false, _permit: permit };
    let frames = futures::stream::unfold(connection, async |mut connection| {
        Some((Ok::<_, Infallible>(connection.next_frame().await?), connection))
    });
    let mut response = Response::new(match lacks_seats {
        true => Body::from_stream(
            frames.take_until(async move { state.booking_view_breaker.wait_until_closed().await }),
        ),
        false => Body::from_stream(frames),
    });

    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("text/event-stream"));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    // Stop proxies such as nginx from buffering the stream.
    headers.insert("x-accel-buffering", HeaderValue::from_static("no"));
    Ok(response)
}

/// Parses the client's `Last-Event-ID` header.
fn last_event_id(headers: &HeaderMap) -> LastEvent {
    match headers.get("last-event-id") {
        None => LastEvent::Absent,
        Some(id) if id.is_empty() => LastEvent::Absent,
        Some(id) => id.to_str().ok().and_then(|id| id.parse().ok()).map_or(LastEvent::Invalid, LastEvent::Id),
    }
}

impl QueryState {
    /// Subscribes to the stream of `topic`, creating the stream for its first subscriber.
    async fn subscribe(
        &self,
        opening: &OpeningId,
        topic: Topic,
        last_event: LastEvent,
    ) -> Result<Subscription, Problem> {
        if let Some(subscription) = self.update_streams.subscribe(opening, &topic, last_event) {
            return Ok(with_retry_hint(subscription));
        }
        let _creation_guard = self.update_streams.creation_lock.lock().await;
        if let Some(subscription) = self.update_streams.subscribe(opening, &topic, last_event) {
            return Ok(with_retry_hint(subscription));
        }
        let partition = self.partition_of(opening);
        let stream = Arc::new(EventStream::new(self.initial_state(opening, partition, &topic).await?));
        let subscription = stream.subscribe(last_event);
        if let Some(changed) = self.update_streams.add_stream(opening, topic, stream) {
            let broadcaster = Broadcaster { opening: opening.clone(), partition, change_signal: changed };
            tokio::spawn(LogContext::opening(opening).scope(broadcaster.run(Arc::downgrade(&self.0))));
        }
        Ok(with_retry_hint(subscription))
    }
}

/// Prepends a `retry` frame, which sets the client's reconnection delay.
fn with_retry_hint(mut subscription: Subscription) -> Subscription {
    subscription.initial_frames.insert(0, retry_frame());
    subscription
}

/// Builds a `retry` frame with a random delay, because many clients lose their connections at the same time.
fn retry_frame() -> Bytes {
    let wait_ms = rand::rng().random_range(1_000..5_000);
    format!("retry: {wait_ms}\n\n").into()
}

/// One client's event stream.
struct SseConnection {
    initial_frames: VecDeque<Bytes>,
    events: broadcast::Receiver<Bytes>,
    has_ended: bool,
    _permit: ConnectionPermit,
}

impl SseConnection {
    /// Returns the next frame to send; `None` ends the connection.
    async fn next_frame(&mut self) -> Option<Bytes> {
        if let Some(frame) = self.initial_frames.pop_front() {
            return Some(frame);
        }
        match self.events.recv().await {
            Ok(frame) => Some(frame),
            // The instance is shutting down, so send a final `retry` frame to spread out reconnections.
            Err(broadcast::error::RecvError::Closed) => {
                (!std::mem::replace(&mut self.has_ended, true)).then(retry_frame)
            }
            Err(broadcast::error::RecvError::Lagged(_)) => {
                metrics::counter!("usher_updates_dropped_total").increment(1);
                None
            }
        }
    }
}
