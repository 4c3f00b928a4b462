//! Keeps the crowd's requests from delaying all others.
//!
//! The runtime serves connections in the order in which they became readable, so a hold or a health check would wait
//! behind thousands of joins before it is even parsed. Instead, the crowd's requests wait here once they are parsed,
//! and continue in small rounds. A round begins when the runtime has read everything that arrived during the last one.

use std::convert::Infallible;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use axum::Router;
use axum::extract::Request;
use axum::http::{Method, Version};
use axum::response::Response;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::UnixStream;
use tokio::sync::{Mutex, Semaphore};
use tokio::time::Instant;
use tower::Service;

/// The turns in one round. Another request waits for about this many.
const TURNS_PER_ROUND: usize = 64;
/// A request takes one turn to start, and one to send its response.
const TURNS_PER_REQUEST: usize = 2;
/// Beyond this many waiting requests, each arrival lets the oldest continue.
const MAX_WAITING: usize = 16_384;
/// With at most this many connections, a request waits for no more than two rounds anyway, so turns would only cost time.
const MAX_UNPACED_CONNECTIONS: usize = 2 * TURNS_PER_ROUND;

/// Whether a request is one that every waiting visitor sends: high in volume, and safe to delay.
fn is_from_crowd(method: &Method, path: &str) -> bool {
    let Some(rest) = path.strip_prefix("/v1/openings/") else { return false };
    let mut segments = rest.split('/').skip(1);
    let resource = segments.next();
    let action = segments.nth(1);
    matches!(
        (method, resource, action),
        (&Method::PUT, Some("tickets"), None)
            | (&Method::POST, Some("tickets"), Some("presence" | "receipt" | "details"))
            | (&Method::POST, Some("member-tickets"), None)
    )
}

/// Marks a request that has waited for a turn. The middleware takes its response's turn, and measures both waits.
#[derive(Clone)]
pub(crate) struct PacedRequest {
    pub(crate) arrived_at: Instant,
    pub(crate) pacer: Arc<Pacer>,
}

/// Serves one of the crowd's requests. It waits before any middleware runs, because that work would delay all others.
pub(super) fn respond_in_turn(
    pacer: Arc<Pacer>,
    router: &mut Router,
    mut request: Request,
) -> impl Future<Output = Result<Response, Infallible>> + use<> {
    request.extensions_mut().insert(PacedRequest { arrived_at: Instant::now(), pacer: Arc::clone(&pacer) });
    let handler = router.call(request);
    async move {
        pacer.take_turn().await;
        handler.await
    }
}

/// Hands out turns to the crowd's requests, in their order of arrival.
#[derive(Debug)]
pub(crate) struct Pacer {
    turns: Semaphore,
    connection_count: AtomicUsize,
    waiting_count: AtomicUsize,
    /// The requests since the last round that are not the crowd's.
    other_count: AtomicUsize,
    is_running_rounds: AtomicBool,
    /// The sockets that mark the end of a round. They are kept, because under a moderate load the rounds start anew
    /// every few dozen requests.
    marker: Mutex<Option<(UnixStream, UnixStream)>>,
}

/// Counts a request as waiting, also if it is cancelled.
struct Waiting<'a>(&'a AtomicUsize);

impl Drop for Waiting<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::SeqCst);
    }
}

/// Counts a connection as open until it is dropped.
pub(super) struct OpenConnection(Arc<Pacer>);

impl OpenConnection {
    pub(super) fn new(pacer: &Arc<Pacer>) -> Self {
        pacer.connection_count.fetch_add(1, Ordering::Relaxed);
        Self(Arc::clone(pacer))
    }

    /// Returns the pacer if `request` must take turns.
    pub(super) fn pacer_for(&self, request: &Request) -> Option<Arc<Pacer>> {
        let pacer = &self.0;
        if !is_from_crowd(request.method(), request.uri().path()) {
            pacer.count_other_request();
            return None;
        }
        // A few HTTP/2 connections can carry a whole crowd.
        let is_crowded = request.version() >= Version::HTTP_2
            || pacer.connection_count.load(Ordering::Relaxed) > MAX_UNPACED_CONNECTIONS;
        is_crowded.then(|| Arc::clone(pacer))
    }
}

impl Drop for OpenConnection {
    fn drop(&mut self) {
        self.0.connection_count.fetch_sub(1, Ordering::Relaxed);
    }
}

impl Pacer {
    pub(super) fn new() -> Arc<Self> {
        Arc::new(Self {
            turns: Semaphore::new(TURNS_PER_ROUND),
            connection_count: AtomicUsize::new(0),
            waiting_count: AtomicUsize::new(0),
            other_count: AtomicUsize::new(0),
            is_running_rounds: AtomicBool::new(false),
            marker: Mutex::default(),
        })
    }

    /// Counts a request that takes no turn. It earns the crowd one request, so that a flood of others cannot starve it.
    fn count_other_request(&self) {
        self.other_count.fetch_add(1, Ordering::Relaxed);
    }

    pub(crate) async fn take_turn(self: &Arc<Self>) {
        if let Ok(turn) = self.turns.try_acquire() {
            return turn.forget();
        }
        self.waiting_count.fetch_add(1, Ordering::SeqCst);
        let _waiting = Waiting(&self.waiting_count);
        if !self.is_running_rounds.swap(true, Ordering::SeqCst) {
            tokio::spawn(Arc::clone(self).run_rounds());
        }
        // The semaphore is never closed.
        if let Ok(turn) = self.turns.acquire().await {
            turn.forget();
        }
    }

    fn start_round(&self) {
        let earned = TURNS_PER_REQUEST * self.other_count.swap(0, Ordering::Relaxed);
        let excess = self.waiting_count.load(Ordering::SeqCst).saturating_sub(MAX_WAITING);
        let turns = (TURNS_PER_ROUND + earned).max(excess);
        self.turns.add_permits(turns.saturating_sub(self.turns.available_permits()));
    }

    /// Runs rounds until no request waits.
    async fn run_rounds(self: Arc<Self>) {
        let mut marker = self.marker.lock().await;
        if marker.is_none() {
            *marker = UnixStream::pair().ok();
        }
        self.other_count.store(0, Ordering::Relaxed);
        loop {
            wait_behind_readable_connections(marker.as_mut()).await;
            self.start_round();
            self.is_running_rounds.store(false, Ordering::SeqCst);
            let is_needed = self.waiting_count.load(Ordering::SeqCst) > 0;
            if !is_needed || self.is_running_rounds.swap(true, Ordering::SeqCst) {
                return;
            }
        }
    }
}

/// Makes one end of `marker` readable, and waits until the runtime gets to it. Without sockets, which happens at the
/// open file limit, it only lets other tasks run.
async fn wait_behind_readable_connections(marker: Option<&mut (UnixStream, UnixStream)>) {
    let is_read = match marker {
        // Read into a larger buffer, so that tokio sees that the socket is drained and waits for the next event.
        Some((sender, receiver)) => {
            sender.write_u8(0).await.is_ok() && receiver.read(&mut [0; 2]).await.is_ok()
        }
        None => false,
    };
    if !is_read {
        tokio::task::yield_now().await;
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write;
    use std::time::Duration;

    use axum::body::Body;
    use axum::routing::{MethodRouter, any};
    use metrics_exporter_prometheus::PrometheusBuilder;
    use tokio::sync::mpsc;

    use super::*;
    use crate::cors::Cors;
    use crate::server::{ApiGate, serve, with_middleware};

    fn router_with(handler: MethodRouter) -> Router {
        let router = Router::new().route("/{*path}", handler);
        with_middleware(router, Duration::from_secs(30), ApiGate::new(true), &Cors::default())
    }

    #[tokio::test(start_paused = true)]
    async fn the_latency_metric_includes_the_waits_for_both_turns() {
        let recorder = PrometheusBuilder::new().build_recorder();
        let _recording = metrics::set_default_local_recorder(&recorder);
        // The test hands out the turns, in place of the rounds.
        let pacer = Pacer::new();
        pacer.turns.forget_permits(usize::MAX);
        pacer.is_running_rounds.store(true, Ordering::SeqCst);
        let join = Request::put("/join").body(Body::empty()).unwrap();
        let mut router = router_with(any(async || {}));
        let mut response = std::pin::pin!(respond_in_turn(Arc::clone(&pacer), &mut router, join));
        for wait_s in [3, 4] {
            assert!(futures::poll!(&mut response).is_pending());
            tokio::time::advance(Duration::from_secs(wait_s)).await;
            pacer.turns.add_permits(1);
        }
        response.await.unwrap();
        let metrics = recorder.handle().render();
        let sum = metrics.lines().find(|line| line.starts_with("usher_http_request_seconds_sum")).unwrap();
        assert!(sum.ends_with(" 7"), "{sum}");
    }

    #[test]
    fn only_the_requests_of_waiting_visitors_are_the_crowds() {
        for (method, path, expected) in [
            (Method::PUT, "tickets/t", true),
            (Method::POST, "tickets/t/presence", true),
            (Method::POST, "tickets/t/receipt", true),
            (Method::POST, "tickets/t/details", true),
            (Method::POST, "member-tickets", true),
            (Method::PUT, "tickets/t/entry", false),
            (Method::DELETE, "tickets/t", false),
            (Method::PUT, "holds/h", false),
            (Method::POST, "pause", false),
        ] {
            assert_eq!(
                is_from_crowd(&method, &format!("/v1/openings/tickets/{path}")),
                expected,
                "{method} {path}"
            );
        }
    }

    #[test]
    fn joins_take_turns_only_with_many_open_connections_or_over_http2() {
        let pacer = Pacer::new();
        let connection = OpenConnection::new(&pacer);
        let is_paced = |version| {
            let join = Request::put("/v1/openings/a/tickets/t").version(version);
            connection.pacer_for(&join.body(Body::empty()).unwrap()).is_some()
        };
        let mut others: Vec<_> = (0..MAX_UNPACED_CONNECTIONS).map(|_| OpenConnection::new(&pacer)).collect();
        assert!(is_paced(Version::HTTP_11));
        others.pop();
        assert!(!is_paced(Version::HTTP_11));
        assert!(is_paced(Version::HTTP_2));
    }

    #[tokio::test]
    async fn a_hold_overtakes_the_joins_that_arrived_before_it() {
        const JOIN_COUNT: usize = 300;
        let (started, mut starts) = mpsc::unbounded_channel();
        let record = move |request: Request| async move { started.send(request.uri().to_string()).unwrap() };
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        tokio::spawn(serve(listener, router_with(any(record)), std::future::pending()));
        let mut connections = Vec::new();
        for _ in 0..=JOIN_COUNT {
            let mut connection = std::net::TcpStream::connect(address).unwrap();
            connection.set_nodelay(true).unwrap();
            connection.write_all(b"GET /page HTTP/1.1\r\nhost: a\r\n\r\n").unwrap();
            starts.recv().await.unwrap();
            connections.push(connection);
        }
        // The server shares this thread, so all requests have arrived before it reads the first.
        let joins: Vec<_> =
            (0..JOIN_COUNT).map(|ticket| format!("/v1/openings/a/tickets/{ticket}")).collect();
        let hold = "/v1/openings/a/holds/h".to_owned();
        for (connection, path) in connections.iter_mut().zip(joins.iter().chain([&hold])) {
            connection.write_all(format!("PUT {path} HTTP/1.1\r\nhost: a\r\n\r\n").as_bytes()).unwrap();
        }
        let mut order = Vec::new();
        while order.len() <= JOIN_COUNT {
            order.push(starts.recv().await.unwrap());
        }
        let joins_before_hold = order.iter().position(|path| *path == hold).unwrap();
        assert!(joins_before_hold <= 2 * TURNS_PER_ROUND, "the hold waited for {joins_before_hold} joins");
    }

    /// Returns how many of `waiting_count` requests get their turn in a round during which `other_count` others arrive.
    fn turns_in_one_round(waiting_count: usize, other_count: usize) -> usize {
        let pacer = Pacer::new();
        pacer.turns.forget_permits(usize::MAX);
        pacer.waiting_count.store(waiting_count, Ordering::SeqCst);
        (0..other_count).for_each(|_| pacer.count_other_request());
        pacer.start_round();
        pacer.turns.available_permits()
    }

    #[test]
    fn neither_other_requests_nor_ever_more_arrivals_can_starve_the_crowd() {
        assert_eq!(turns_in_one_round(5_000, 0), TURNS_PER_ROUND);
        assert_eq!(turns_in_one_round(5_000, 1_000), TURNS_PER_ROUND + 2_000);
        assert_eq!(turns_in_one_round(MAX_WAITING + 900, 0), 900);
    }
}
