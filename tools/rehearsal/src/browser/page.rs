//! The requests that a waiting room page makes by itself: its files, the hall and the event stream.

use std::io::Read;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use bytes::Bytes;
use flate2::read::GzDecoder;
use futures::future::join_all;
use hyper::Method;
use hyper::header::{self, HeaderValue};
use hyper::http::response::Parts;
use serde::Deserialize;
use tokio::sync::{Semaphore, mpsc};
use tokio::time::{sleep, timeout};
use usher_reach::backoff::Backoff;

use super::client::BrowserClient;
use super::urls::PageUrls;
use crate::connections::{
    DROP_CONNECTION_AFTER, MAX_RESPONSE_BYTES, RESPONSE_TIMEOUT, build_http_request, parse_response,
    read_response,
};
use crate::listen::{RECONNECT_DELAY, forward_statuses, stream_request};
use crate::page_event::{PageEvent, PageLoad};
use crate::request::{ApiRequest, NoResponse, RequestKind, RequestOutcome, ResponseData};
use crate::request_factory::basic_request;

/// What browsers accept. Bodies in these encodings are downloaded, but not read.
const BROWSER_ENCODINGS: &str = "gzip, deflate, br, zstd";
/// How long a visitor waits before reloading a page that failed to load.
const RELOAD_BACKOFF: Backoff = Backoff::new(Duration::from_secs(3), Duration::from_secs(30));
/// The page polls for good once its event stream has failed to connect this many times in a row.
const MAX_STREAM_FAILURES: u32 = 3;
/// A waiting page polls the hall and the programme once in this many status intervals.
const STATUS_INTERVALS_PER_POLL: u64 = 4;
const MIN_POLL_INTERVAL: Duration = Duration::from_secs(5);
const MIN_SEAT_POLL_INTERVAL_WITH_STREAM: Duration = Duration::from_secs(30);

/// What all pages of a run share.
pub(super) struct Site {
    pub(super) urls: PageUrls,
    pub(super) loading_permits: Semaphore,
    pub(super) poll_after_ms: AtomicU64,
    pub(super) events: mpsc::Sender<(u32, PageEvent)>,
}

pub(super) struct Page {
    visitor: u32,
    site: Arc<Site>,
    client: BrowserClient,
    has_stream: AtomicBool,
}

#[derive(Deserialize)]
struct SeatMap {
    version: u64,
}

impl Page {
    pub(super) fn new(visitor: u32, site: Arc<Site>) -> Self {
        let client = BrowserClient::new(site.urls.address.clone(), visitor);
        Self { visitor, site, client, has_stream: AtomicBool::new(false) }
    }

    /// Loads the page, and keeps it up to date until the task is aborted.
    pub(super) async fn run(self: Arc<Self>, due_at: Instant) {
        let seats_version = self.load(due_at).await;
        tokio::join!(
            self.listen(),
            self.poll_seats(seats_version),
            self.poll_seats_left(),
            self.load_seat_window()
        );
    }

    /// Reloads the page until all of its requests succeed. Returns the seat map's version.
    async fn load(&self, due_at: Instant) -> u64 {
        let mut queue_wait = Duration::ZERO;
        let mut failures = 0;
        loop {
            let queued_at = Instant::now();
            let permit = self.site.loading_permits.acquire().await;
            queue_wait += queued_at.elapsed();
            let bytes_before = self.client.received_bytes();
            if let Some(seats_version) = self.try_load().await {
                let received_bytes = self.client.received_bytes() - bytes_before;
                let load = PageLoad { latency: due_at.elapsed(), queue_wait, received_bytes };
                self.report(PageEvent::Loaded(load)).await;
                return seats_version;
            }
            drop(permit);
            sleep(jittered(RELOAD_BACKOFF.delay(failures))).await;
            failures += 1;
        }
    }

    async fn try_load(&self) -> Option<u64> {
        let urls = &self.site.urls;
        for step in &urls.load_steps {
            if join_all(step.iter().map(|path| self.fetch(path))).await.contains(&false) {
                return None;
            }
        }
        let (has_plan, seats_version) = tokio::join!(self.fetch(&urls.plan), self.fetch_seats(&urls.seats));
        seats_version.filter(|_| has_plan)
    }

    /// The page waits for one status interval after the join.
    async fn load_seat_window(&self) {
        sleep(jittered(Duration::from_millis(self.site.poll_after_ms.load(Ordering::Relaxed)))).await;
        join_all(self.site.urls.seat_window.iter().map(|path| self.fetch(path))).await;
    }

    async fn listen(&self) -> Option<()> {
        let mut last_event_id = None;
        let mut failures = 0;
        while failures < MAX_STREAM_FAILURES {
            let request = stream_request(&self.site.urls.updates, last_event_id.as_ref())?;
            match timeout(RESPONSE_TIMEOUT, self.client.send(request)).await {
                Ok(Ok(response)) if response.status().is_success() => {
                    failures = 0;
                    self.has_stream.store(true, Ordering::Relaxed);
                    self.report(PageEvent::StreamConnected).await;
                    forward_statuses(self.visitor, response, &mut last_event_id, &self.site.events).await?;
                    self.has_stream.store(false, Ordering::Relaxed);
                    self.report(PageEvent::StreamDisconnected).await;
                }
                Ok(Ok(_)) => break,
                Ok(Err(_)) | Err(_) => failures += 1,
            }
            sleep(jittered(RECONNECT_DELAY)).await;
        }
        self.report(PageEvent::StreamRefused).await;
        Some(())
    }

    async fn poll_seats(&self, mut version: u64) {
        loop {
            let has_stream = self.has_stream.load(Ordering::Relaxed);
            let minimum = if has_stream { MIN_SEAT_POLL_INTERVAL_WITH_STREAM } else { MIN_POLL_INTERVAL };
            self.wait_for_next_poll(minimum).await;
            let changes = format!("{}?since={version}", self.site.urls.seats);
            version = self.fetch_seats(&changes).await.unwrap_or(version);
        }
    }

    async fn poll_seats_left(&self) {
        while let Some(path) = &self.site.urls.seats_left {
            self.fetch(path).await;
            self.wait_for_next_poll(MIN_POLL_INTERVAL).await;
        }
    }

    async fn wait_for_next_poll(&self, minimum: Duration) {
        let status_interval_ms = self.site.poll_after_ms.load(Ordering::Relaxed);
        let interval = Duration::from_millis(status_interval_ms.saturating_mul(STATUS_INTERVALS_PER_POLL));
        sleep(jittered(interval.max(minimum))).await;
    }

    /// Downloads `path` without reading it, and returns whether that succeeded.
    pub(super) async fn fetch(&self, path: &str) -> bool {
        let response = self.exchange(get_request(path), BROWSER_ENCODINGS).await;
        self.report_fetch(response).await.is_some()
    }

    /// Downloads a seat map or its changes, and returns its version.
    async fn fetch_seats(&self, path: &str) -> Option<u64> {
        let body = self.report_fetch(self.exchange_decoded(get_request(path)).await).await?;
        serde_json::from_slice(&body).ok().map(|SeatMap { version }| version)
    }

    /// Reports how one of the page's own requests ended, and returns the body of a success.
    async fn report_fetch(&self, response: Result<(Parts, Bytes), NoResponse>) -> Option<Bytes> {
        let (outcome, body) = match response {
            Ok((head, body)) if head.status.is_success() => {
                let status = head.status.as_u16();
                (RequestOutcome::Response { status, response: ResponseData::default() }, Some(body))
            }
            Ok((head, body)) => (parse_response(&head, body, None, None, false), None),
            Err(cause) => (RequestOutcome::NoResponse(cause), None),
        };
        self.report(PageEvent::Fetched(Box::new(outcome))).await;
        body
    }

    /// Sends one of the visitor's requests.
    pub(super) async fn call_api(&self, request: ApiRequest) -> RequestOutcome {
        let ApiRequest { drop_connection, seat_choice, ticket_to_rank, keep_body, .. } = request;
        let exchange = self.exchange_decoded(request);
        if drop_connection {
            drop(timeout(DROP_CONNECTION_AFTER, exchange).await);
            return RequestOutcome::NoResponse(NoResponse::DroppedOnPurpose);
        }
        match exchange.await {
            Ok((head, body)) => parse_response(&head, body, seat_choice, ticket_to_rank, keep_body),
            Err(cause) => RequestOutcome::NoResponse(cause),
        }
    }

    /// Accepts only gzip, the one encoding that usher uses for API responses.
    async fn exchange_decoded(&self, request: ApiRequest) -> Result<(Parts, Bytes), NoResponse> {
        let (head, body) = self.exchange(request, "gzip").await?;
        if !head.headers.contains_key(header::CONTENT_ENCODING) {
            return Ok((head, body));
        }
        let mut decoded = Vec::new();
        let mut decoder = GzDecoder::new(&body[..]).take(MAX_RESPONSE_BYTES as u64);
        decoder.read_to_end(&mut decoded).map_err(|_| NoResponse::ConnectionBroken)?;
        Ok((head, decoded.into()))
    }

    async fn exchange(
        &self,
        request: ApiRequest,
        encodings: &'static str,
    ) -> Result<(Parts, Bytes), NoResponse> {
        let mut request = build_http_request(request)?;
        request.headers_mut().insert(header::ACCEPT_ENCODING, HeaderValue::from_static(encodings));
        // Boxed, so that an idle page does not hold memory for requests.
        let exchange = Box::pin(async { read_response(self.client.send(request).await?).await });
        timeout(RESPONSE_TIMEOUT, exchange).await.unwrap_or(Err(NoResponse::TimedOut))
    }

    async fn report(&self, event: PageEvent) {
        // The receiver is gone only once the run has ended.
        self.site.events.send((self.visitor, event)).await.ok();
    }
}

fn get_request(path: &str) -> ApiRequest {
    basic_request(RequestKind::Status, Method::GET, path.to_owned())
}

fn jittered(duration: Duration) -> Duration {
    duration.mul_f64(rand::random_range(0.9..1.1))
}
