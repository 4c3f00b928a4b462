//! A bounded pool of keep-alive connections to usher. Requests wait for a free connection, and that wait
//! counts towards their latency.

use std::collections::VecDeque;
use std::time::{Duration, Instant};

use bytes::Bytes;
use http_body_util::{BodyExt, Full};
use hyper::body::Incoming;
use hyper::client::conn::http1::{SendRequest, handshake};
use hyper::{Method, Request, Response, header};
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::sync::mpsc;
use usher_events::ids::Ticket;
use usher_http::peer::Peer;

use super::address::Address;
use super::dial::{connect_tcp, start_tls, tls_config};
use super::rank::lowest_rank;
use super::request::{ApiRequest, NoResponse, RequestOutcome, ResponseData, choose_seats};

/// How long to wait for a response. usher's own web page uses the same timeout.
pub(super) const RESPONSE_TIMEOUT: Duration = Duration::from_secs(15);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// How long after sending a request its connection is dropped, when simulating a network failure.
pub(super) const DROP_CONNECTION_AFTER: Duration = Duration::from_millis(2);
pub(super) const MAX_RESPONSE_BYTES: usize = 32 * 1024 * 1024;

/// A request waiting to be sent. `visitor` is `None` for the rehearsal's own status poll.
#[derive(Debug)]
pub(super) struct PendingRequest {
    pub(super) visitor: Option<u32>,
    pub(super) request: ApiRequest,
    /// When the visitor wanted to send the request.
    pub(super) due_at: Instant,
}

/// The outcome and timing of a request.
#[derive(Debug)]
pub(super) struct CompletedRequest {
    pub(super) visitor: Option<u32>,
    pub(super) kind: super::request::RequestKind,
    pub(super) outcome: RequestOutcome,
    /// Time from when the request was due until its response was complete.
    pub(super) latency: Duration,
    /// The part of the latency that was spent waiting for a connection.
    pub(super) connection_wait: Duration,
    /// The pool's connection that carried the request; `None` for a visitor's own.
    pub(super) connection_index: Option<usize>,
}

/// The idle connections and waiting requests for one server address.
#[derive(Debug)]
struct AddressPool {
    address: Address,
    idle_connections: Vec<usize>,
    waiting_requests: VecDeque<PendingRequest>,
}

/// The connections to all `command` and `query` instances.
#[derive(Debug)]
pub(super) struct ConnectionPool {
    pools: Vec<AddressPool>,
    /// The indexes in `pools` of the instances that accept commands.
    command_pool_indexes: Vec<usize>,
    query_pool_indexes: Vec<usize>,
    connection_tasks: Vec<(usize, mpsc::Sender<PendingRequest>)>,
    response_sender: mpsc::Sender<CompletedRequest>,
}

impl ConnectionPool {
    /// Creates `count` connections in total, with at least one per address. The returned receiver yields the
    /// completed requests.
    pub(super) fn open(
        commands: &[Address],
        queries: &[Address],
        count: usize,
    ) -> (Self, mpsc::Receiver<CompletedRequest>) {
        let mut pools: Vec<AddressPool> = Vec::new();
        let mut pool_of = |address: &Address| {
            let known = pools.iter().position(|pool| pool.address == *address);
            known.unwrap_or_else(|| {
                pools.push(AddressPool {
                    address: address.clone(),
                    idle_connections: Vec::new(),
                    waiting_requests: VecDeque::new(),
                });
                pools.len() - 1
            })
        };
        let commands: Vec<usize> = commands.iter().map(&mut pool_of).collect();
        let queries: Vec<usize> = queries.iter().map(&mut pool_of).collect();

        let count = count.max(pools.len());
        let (done, completed) = mpsc::channel(count.max(1));
        let mut connection_tasks = Vec::with_capacity(count);
        for line in 0..count {
            let at = line % pools.len().max(1);
            let (jobs, job_receiver) = mpsc::channel(1);
            tokio::spawn(run_connection(line, pools[at].address.clone(), job_receiver, done.clone()));
            pools[at].idle_connections.push(line);
            connection_tasks.push((at, jobs));
        }

        (
            Self {
                pools,
                command_pool_indexes: commands,
                query_pool_indexes: queries,
                connection_tasks,
                response_sender: done,
            },
            completed,
        )
    }

    /// Returns a sender to the receiver of completed requests, for requests that bypass the pool.
    pub(super) fn response_sender(&self) -> mpsc::Sender<CompletedRequest> {
        self.response_sender.clone()
    }

    /// Sends a request as soon as a connection is free. `turn` selects one of several instances.
    pub(super) fn send(&mut self, job: PendingRequest, turn: usize) {
        let pools =
            if job.request.kind.is_query() { &self.query_pool_indexes } else { &self.command_pool_indexes };
        let Some(&at) = pools.get(turn % pools.len().max(1)) else { return };
        self.pools[at].waiting_requests.push_back(job);
        self.dispatch_waiting(at);
    }

    /// Marks a completed request's connection as free, and sends the next waiting request.
    pub(super) fn release(&mut self, done: &CompletedRequest) {
        let Some(index) = done.connection_index else { return };
        let (at, _) = self.connection_tasks[index];
        self.pools[at].idle_connections.push(index);
        self.dispatch_waiting(at);
    }

    fn dispatch_waiting(&mut self, at: usize) {
        let pool = &mut self.pools[at];
        while let Some(line) = pool.idle_connections.pop() {
            let Some(job) = pool.waiting_requests.pop_front() else {
                pool.idle_connections.push(line);
                return;
            };
            // The send cannot block: a connection handles one request at a time, and this one is idle.
            if self.connection_tasks[line].1.try_send(job).is_err() {
                tracing::error!(line, "a connection task has exited");
            }
        }
    }

    /// Returns the address of a `query` instance, selected round-robin by `turn`.
    pub(super) fn query_address(&self, turn: usize) -> Option<&Address> {
        let at = self.query_pool_indexes.get(turn % self.query_pool_indexes.len().max(1))?;
        Some(&self.pools[*at].address)
    }
}

pub(super) type Connection = SendRequest<Full<Bytes>>;

async fn run_connection(
    connection_index: usize,
    address: Address,
    mut jobs: mpsc::Receiver<PendingRequest>,
    done: mpsc::Sender<CompletedRequest>,
) {
    let mut connection = None;
    while let Some(PendingRequest { visitor, request: api_request, due_at }) = jobs.recv().await {
        let kind = api_request.kind;
        let connection_wait = due_at.elapsed();
        let outcome = match send_and_receive(&mut connection, &address, api_request).await {
            Ok(outcome) => outcome,
            Err(cause) => {
                connection = None;
                RequestOutcome::NoResponse(cause)
            }
        };

        if done
            .send(CompletedRequest {
                visitor,
                kind,
                outcome,
                latency: due_at.elapsed(),
                connection_wait,
                connection_index: Some(connection_index),
            })
            .await
            .is_err()
        {
            return;
        }
    }
}

pub(super) async fn connect(address: &Address) -> Result<Connection, NoResponse> {
    let connecting = async {
        let stream = connect_tcp(address, None).await?;
        match &address.tls_name {
            Some(name) => start_http(start_tls(tls_config()?, name, stream).await?).await,
            None => start_http(stream).await,
        }
    };
    tokio::time::timeout(CONNECT_TIMEOUT, connecting).await.unwrap_or(Err(NoResponse::NoConnection))
}

pub(super) async fn start_http(
    stream: impl AsyncRead + AsyncWrite + Unpin + Send + 'static,
) -> Result<Connection, NoResponse> {
    let (sender, connection) = handshake(TokioIo::new(stream)).await.map_err(|_| NoResponse::NoConnection)?;
    tokio::spawn(connection);
    Ok(sender)
}

/// Sends one request on a new connection.
pub(super) async fn send_once(
    address: &Address,
    api_request: ApiRequest,
) -> Result<RequestOutcome, NoResponse> {
    send_and_receive(&mut None, address, api_request).await
}

async fn send_and_receive(
    open: &mut Option<Connection>,
    address: &Address,
    api_request: ApiRequest,
) -> Result<RequestOutcome, NoResponse> {
    // Reconnect without reporting an error if the server closed the connection while it was idle.
    if let Some(connection) = open
        && connection.ready().await.is_err()
    {
        *open = None;
    }
    let is_reused = open.is_some();
    let connection = match open {
        Some(connection) => connection,
        None => open.insert(connect(address).await?),
    };

    let ApiRequest { drop_connection, seat_choice, ticket_to_rank, keep_body, .. } = api_request;
    let mut request = build_http_request(api_request)?;
    request.headers_mut().insert(header::HOST, address.host_header.clone());
    // A proxy at its limit closes idle connections, even as they are reused. HTTP clients then repeat a GET.
    let retry = (is_reused && request.method() == Method::GET).then(|| request.clone());

    let response_future = connection.send_request(request);
    if drop_connection {
        drop(tokio::time::timeout(DROP_CONNECTION_AFTER, response_future).await);
        return Err(NoResponse::DroppedOnPurpose);
    }

    let full_response = async {
        let response = match (response_future.await, retry) {
            (Err(_), Some(request)) => open.insert(connect(address).await?).send_request(request).await,
            (response, _) => response,
        };
        read_response(response.map_err(|_| NoResponse::ConnectionBroken)?).await
    };
    let (head, body) =
        tokio::time::timeout(RESPONSE_TIMEOUT, full_response).await.map_err(|_| NoResponse::TimedOut)??;
    Ok(parse_response(&head, body, seat_choice, ticket_to_rank, keep_body))
}

pub(super) fn build_http_request(api_request: ApiRequest) -> Result<Request<Full<Bytes>>, NoResponse> {
    let ApiRequest { method, path, authorization, idempotency_key, forwarded_for, body, .. } = api_request;
    let mut request = Request::new(Full::new(Bytes::from(body.unwrap_or_default())));
    *request.method_mut() = method;
    *request.uri_mut() = path.parse().map_err(|_| NoResponse::ConnectionBroken)?;
    if !hyper::body::Body::is_end_stream(request.body()) {
        request
            .headers_mut()
            .insert(header::CONTENT_TYPE, header::HeaderValue::from_static("application/json"));
    }
    if let Some(authorization) = authorization {
        request.headers_mut().insert(header::AUTHORIZATION, authorization);
    }
    if let Some(id) = idempotency_key.and_then(|id| header::HeaderValue::from_str(&id.to_string()).ok()) {
        request.headers_mut().insert("idempotency-key", id);
    }
    if let Some(forwarded_for) = forwarded_for {
        Peer(forwarded_for.into()).append_forwarded_for(request.headers_mut());
    }
    Ok(request)
}

pub(super) async fn read_response(
    response: Response<Incoming>,
) -> Result<(hyper::http::response::Parts, Bytes), NoResponse> {
    let (head, body) = response.into_parts();
    let body = http_body_util::Limited::new(body, MAX_RESPONSE_BYTES)
        .collect()
        .await
        .map_err(|_| NoResponse::ConnectionBroken)?;
    Ok((head, body.to_bytes()))
}

pub(super) fn parse_response(
    head: &hyper::http::response::Parts,
    body: Bytes,
    choice: Option<super::request::SeatChoice>,
    rank_of: Option<Ticket>,
    keep_body: bool,
) -> RequestOutcome {
    let status = head.status.as_u16();
    let mut data = match choice.filter(|_| status == 200) {
        Some(choice) => {
            let seats_version = super::request::seats_version(&body).unwrap_or(0);
            choose_seats(&body, choice).map(|chosen| ResponseData {
                chosen,
                seats_version,
                ..ResponseData::default()
            })
        }
        None => serde_json::from_slice::<ResponseData>(&body),
    }
    .unwrap_or_default();
    // A gateway may send problem documents of its own, which must not pass for usher's.
    data.problem.take_if(|problem| !problem.starts_with(usher_http::problem::TYPE_PREFIX));

    if status == 429 || status >= 500 {
        let seconds =
            head.headers.get(header::RETRY_AFTER).and_then(|value| value.to_str().ok()?.parse::<u64>().ok());
        let retry_after_ms = seconds.unwrap_or(1).min(60) * 1_000;
        return RequestOutcome::RetryLater { status, problem: data.reason().into(), retry_after_ms };
    }

    data.lowest_rank = rank_of.and_then(|ticket| lowest_rank(&body, &ticket));
    data.body = keep_body.then_some(body);
    RequestOutcome::Response { status, response: data }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
    use tokio::net::TcpListener;

    use super::*;
    use crate::request::RequestKind;
    use crate::request_factory::basic_request;

    /// Responds to the first request of each connection, and closes it when the second arrives.
    async fn close_on_reuse(listener: TcpListener) {
        while let Ok((stream, _)) = listener.accept().await {
            let mut lines = BufReader::new(stream).lines();
            while lines.next_line().await.unwrap().is_some_and(|line| !line.is_empty()) {}
            lines.get_mut().write_all(b"HTTP/1.1 204 No Content\r\n\r\n").await.unwrap();
            lines.next_line().await.unwrap();
        }
    }

    #[tokio::test]
    async fn only_a_get_is_repeated_when_its_connection_closes_on_reuse() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = Address::parse(&format!("http://{}", listener.local_addr().unwrap())).unwrap();
        tokio::spawn(close_on_reuse(listener));
        let mut connection = None;
        for (method, succeeds) in [(Method::GET, true), (Method::GET, true), (Method::PUT, false)] {
            let request = basic_request(RequestKind::Status, method, "/".to_owned());
            assert_eq!(send_and_receive(&mut connection, &address, request).await.is_ok(), succeeds);
        }
    }
}
