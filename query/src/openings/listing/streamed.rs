//! Sends a long list of openings a few at a time. Anybody may ask for it, so it must neither fill the memory nor crowd out
//! other queries.

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::Response;
use futures::stream;
use serde_json::json;
use tokio::time::{Instant, sleep_until};
use tokio_util::task::AbortOnDropHandle;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;
use usher_http::compressed::streamed::StreamEncoder;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;

use super::ListQuery;
use crate::response::SHORT_CACHE_CONTROL;
use crate::state::QueryState;
use crate::views::after::AfterParam;

const OPENINGS_PER_PAGE: usize = 4;
/// A page is followed by a pause of its own duration, up to this. All long lists together thus take half a core.
const MAX_PAUSE: Duration = Duration::from_secs(1);

/// When the next page of any long list may be read.
#[derive(Debug, Default)]
pub(super) struct Turns(tokio::sync::Mutex<Option<Instant>>);

impl Turns {
    async fn run<T>(&self, read: impl Future<Output = T>) -> T {
        let mut next_at = self.0.lock().await;
        sleep_until(next_at.unwrap_or_else(Instant::now)).await;

        let started_at = Instant::now();
        let result = read.await;
        *next_at = Some(Instant::now() + MAX_PAUSE.min(started_at.elapsed()));
        result
    }
}

struct ListStream {
    state: QueryState,
    query: ListQuery,
    after: AfterParam,
    ids: Arc<[OpeningId]>,
    read_count: usize,
    /// What precedes the next status.
    separator: &'static [u8],
    positions: BTreeMap<Partition, Offset>,
    encoder: StreamEncoder,
}

impl ListStream {
    /// Reads past the cache of statuses, which would otherwise keep every opening's showings.
    async fn append_status(&mut self, opening: &OpeningId, page: &mut Vec<u8>) -> Result<(), Problem> {
        let partition = self.state.partition_of(opening);
        let cached = self.state.statuses.peek(opening, &());
        let previous = cached.as_ref().and_then(|cached| cached.value.as_ref());
        let (status, position) =
            self.state.read_status(opening, partition, self.after.position(partition), previous).await?;

        let lowest = self.positions.entry(partition).or_insert(position);
        *lowest = position.min(*lowest);

        if let Some(status) = &status
            && let Some(body) = self.query.listed_body(status)?
        {
            page.extend_from_slice(std::mem::replace(&mut self.separator, b","));
            page.extend_from_slice(body);
        }
        Ok(())
    }

    /// An error aborts the response, so that no client takes a part of the list for the whole.
    async fn read_page(&mut self) -> io::Result<Vec<u8>> {
        let mut page = if self.read_count == 0 { br#"{"openings":["#.to_vec() } else { Vec::new() };
        for opening in Arc::clone(&self.ids)[self.read_count..].iter().take(OPENINGS_PER_PAGE) {
            self.append_status(opening, &mut page)
                .await
                .map_err(|problem| io::Error::other(problem.kind()))?;
            self.read_count += 1;
        }

        let is_last = self.read_count == self.ids.len();
        if is_last {
            let as_of = AsOf::several(std::mem::take(&mut self.positions).into_iter().collect());
            page.extend(format!(r#"],"as_of":{}}}"#, json!(as_of)).bytes());
        }
        self.encoder.encode(page, is_last)
    }

    async fn next(mut self) -> io::Result<Option<(Vec<u8>, Self)>> {
        if self.read_count == self.ids.len() {
            return Ok(None);
        }

        // A task of its own ends the turn, even if a stalled client keeps the body from being polled.
        let reading = tokio::spawn(async move {
            let state = self.state.clone();
            let page = state.opening_lists.stream_turns.run(self.read_page()).await?;
            Ok(Some((page, self)))
        });
        AbortOnDropHandle::new(reading).await?
    }
}

pub(super) fn response(
    state: &QueryState,
    query: ListQuery,
    after: AfterParam,
    ids: &Arc<[OpeningId]>,
    as_of: &AsOf,
    request_headers: &HeaderMap,
) -> Response {
    let mut response = Response::new(Body::empty());
    let headers = response.headers_mut();
    headers.insert(header::CACHE_CONTROL, SHORT_CACHE_CONTROL);
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));

    let list = ListStream {
        state: state.clone(),
        query,
        after,
        ids: Arc::clone(ids),
        read_count: 0,
        separator: b"",
        positions: as_of.positions().iter().copied().collect(),
        encoder: StreamEncoder::negotiate(request_headers, headers),
    };
    *response.body_mut() = Body::from_stream(stream::try_unfold(list, ListStream::next));
    response
}
