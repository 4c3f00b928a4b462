//! One visitor's page: it loads its files and the hall, keeps an event stream, and sends what its visitor asks for.

use std::io::Read;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use bytes::Bytes;
use flate2::read::GzDecoder;
use futures::future::join_all;
use hyper::Method;
use hyper::header::{self, HeaderValue};
use hyper::http::response::Parts;
use tokio::sync::{Notify, Semaphore, SemaphorePermit, mpsc, watch};
use tokio::time::{sleep, timeout};
use usher_outbound::backoff::Backoff;

use super::client::BrowserClient;
use super::urls::PageUrls;
use crate::connections::{
    DROP_CONNECTION_AFTER, MAX_RESPONSE_BYTES, RESPONSE_TIMEOUT, build_http_request, parse_response,
    read_response,
};
use crate::listen::{RECONNECT_DELAY, forward_statuses, stream_request};
use crate::page_event::{PageEvent, PageLoad};
use crate::request::{ApiRequest, NoResponse, RequestKind, RequestOutcome, ResponseData, seats_version};
use crate::request_factory::basic_request;

/// What browsers accept. Bodies in these encodings are downloaded, but not read.
const BROWSER_ENCODINGS: &str = "gzip, deflate, br, zstd";
/// How long a visitor waits before reloading a page that failed to load.
const RELOAD_BACKOFF: Backoff = Backoff::new(Duration::from_secs(3), Duration::from_secs(30));
/// The page polls for good once its event stream has failed to connect this many times in a row.
const MAX_STREAM_FAILURES: u32 = 3;

/// What all pages of a run share.
pub(super) struct Site {
    pub(super) urls: Arc<PageUrls>,
    pub(super) loading_permits: Semaphore,
    /// Whether visitors skip their pauses. A page then keeps its permit, or they would all be inside at once.
    pub(super) skips_pauses: bool,
    pub(super) events: mpsc::Sender<(u32, PageEvent)>,
}

/// A `PageRequest` with its URLs.
pub(super) enum Fetch {
    Paths(Vec<String>),
    Seats(String),
    Stream(String),
    Own(Box<ApiRequest>),
}

pub(super) struct Page {
    visitor: u32,
    site: Arc<Site>,
    client: BrowserClient,
    stream_path: watch::Sender<Option<String>>,
    /// Notified after each attempt to open the event stream.
    stream_attempted: Notify,
    was_refused: AtomicBool,
}

impl Page {
    pub(super) fn new(visitor: u32, site: Arc<Site>) -> Self {
        Self {
            visitor,
            client: BrowserClient::new(site.urls.address.clone(), visitor),
            site,
            stream_path: watch::Sender::new(None),
            stream_attempted: Notify::new(),
            was_refused: AtomicBool::new(false),
        }
    }

    /// Loads the page, and follows its event stream until the task is aborted.
    pub(super) async fn run(self: Arc<Self>, due_at: Instant) {
        let mut paths = self.stream_path.subscribe();
        let _permit = self.load(due_at).await.filter(|_| self.site.skips_pauses);

        loop {
            let path = paths.borrow_and_update().clone();
            let listen = async {
                if let Some(path) = path {
                    self.listen(&path).await;
                }
                std::future::pending::<()>().await;
            };
            tokio::select! {
                () = listen => {}
                _ = paths.changed() => {}
            }
        }
    }

    /// Reloads the page until all of its requests succeed.
    async fn load(&self, due_at: Instant) -> Option<SemaphorePermit<'_>> {
        let mut queue_wait = Duration::ZERO;
        let mut failures = 0;
        loop {
            let queued_at = Instant::now();
            let permit = self.site.loading_permits.acquire().await;
            queue_wait += queued_at.elapsed();
            let bytes_before = self.client.received_bytes();
            if let Some(seats_version) = self.try_load().await {
                let received_bytes = self.client.received_bytes() - bytes_before;
                let load = PageLoad { latency: due_at.elapsed(), queue_wait, received_bytes, seats_version };
                self.report(PageEvent::Loaded(load)).await;
                return permit.ok();
            }
            drop(permit);
            sleep(jittered(RELOAD_BACKOFF.delay(failures))).await;
            failures += 1;
        }
    }

    /// Returns the seat map's version.
    async fn try_load(&self) -> Option<u64> {
        let urls = &self.site.urls;
        for step in &urls.load_steps {
            if !self.fetch_all(step).await {
                return None;
            }
        }

        let Some(showing) = urls.default_showing() else { return Some(0) };
        let plan = urls.plan(showing);
        let seats = urls.seats(showing);
        let (has_plan, seats_version) = tokio::join!(self.fetch(&plan), self.fetch_seats(&seats));
        seats_version.filter(|_| has_plan)
    }

    pub(super) async fn complete(self: Arc<Self>, fetch: Fetch) {
        let mut seats_version = None;
        match fetch {
            Fetch::Paths(paths) => {
                self.fetch_all(&paths).await;
            }
            Fetch::Seats(path) => seats_version = self.fetch_seats(&path).await,
            Fetch::Stream(path) => {
                let attempted = self.stream_attempted.notified();
                self.stream_path.send_replace(Some(path));
                timeout(RESPONSE_TIMEOUT, attempted).await.ok();
            }
            Fetch::Own(request) => {
                self.report_fetch(self.exchange(*request, BROWSER_ENCODINGS).await).await;
            }
        }

        self.report(PageEvent::Completed { seats_version }).await;
    }

    async fn listen(&self, path: &str) -> Option<()> {
        let mut last_event_id = None;
        let mut failures = 0;
        while failures < MAX_STREAM_FAILURES {
            let request = stream_request(path, last_event_id.as_ref())?;
            match timeout(RESPONSE_TIMEOUT, self.client.send(request)).await {
                Ok(Ok(response)) if response.status().is_success() => {
                    failures = 0;
                    self.report(PageEvent::StreamConnected).await;
                    self.stream_attempted.notify_waiters();
                    forward_statuses(self.visitor, response, &mut last_event_id, &self.site.events).await?;
                }
                Ok(Ok(_)) => break,
                Ok(Err(_)) | Err(_) => failures += 1,
            }
            self.report(PageEvent::StreamDisconnected).await;
            self.stream_attempted.notify_waiters();
            sleep(jittered(RECONNECT_DELAY)).await;
        }

        self.report(PageEvent::StreamDisconnected).await;
        if !self.was_refused.swap(true, Ordering::Relaxed) {
            self.report(PageEvent::StreamRefused).await;
        }
        self.stream_attempted.notify_waiters();
        Some(())
    }

    async fn fetch_all(&self, paths: &[String]) -> bool {
        !join_all(paths.iter().map(|path| self.fetch(path))).await.contains(&false)
    }

    /// Downloads `path` without reading it, and returns whether that succeeded.
    pub(super) async fn fetch(&self, path: &str) -> bool {
        let response = self.exchange(get_request(path), BROWSER_ENCODINGS).await;
        self.report_fetch(response).await.is_some()
    }

    /// Downloads a seat map or its changes, and returns its version.
    async fn fetch_seats(&self, path: &str) -> Option<u64> {
        let body = self.report_fetch(self.exchange_decoded(get_request(path)).await).await?;
        seats_version(&body)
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
