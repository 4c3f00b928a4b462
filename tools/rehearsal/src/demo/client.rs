//! Sends the demo's requests directly to this process's router, without a network.

use std::net::{IpAddr, Ipv4Addr};

use axum::Router;
use axum::body::Body;
use axum::extract::ConnectInfo;
use hyper::Method;
use tower::ServiceExt;
use usher_events::ids::OpeningId;
use usher_http::peer::Peer;

use super::Status;
use crate::connections::{MAX_RESPONSE_BYTES, RESPONSE_TIMEOUT, build_http_request, parse_response};
use crate::request::{ApiRequest, NoResponse, RequestKind, RequestOutcome};
use crate::request_factory::basic_request;

/// The simulated visitors' IP range, 198.18.0.0/15. It is reserved for benchmarks (RFC 2544), so no real
/// visitor comes from it.
const SIMULATED_IP_RANGE_START: Ipv4Addr = Ipv4Addr::new(198, 18, 0, 0);
const SIMULATED_IP_RANGE_SIZE: u32 = 1 << 17;

/// An in-process API client for simulated visitors. It has no API key.
#[derive(Debug, Clone)]
pub struct Client(Router);

impl Client {
    /// Creates a client. `routes` must include both the command and the query routes.
    pub fn new(routes: Router) -> Self {
        Self(routes)
    }

    /// Fetches an opening's status, or returns `None` if it cannot be read.
    pub async fn status(&self, opening: &OpeningId) -> Option<Status> {
        let api_request = ApiRequest {
            keep_body: true,
            ..basic_request(RequestKind::Status, Method::GET, format!("/v1/openings/{opening}"))
        };
        let RequestOutcome::Response { status: 200, response: data } = self.send(0, api_request).await else {
            return None;
        };
        Status::parse(data.body.as_deref()?)
    }

    /// Sends a request from the visitor's own address.
    pub(super) async fn send(&self, visitor: u32, api_request: ApiRequest) -> RequestOutcome {
        let response_future =
            tokio::time::timeout(RESPONSE_TIMEOUT, self.send_and_receive(visitor, api_request));
        response_future.await.unwrap_or(Err(NoResponse::TimedOut)).unwrap_or_else(RequestOutcome::NoResponse)
    }

    async fn send_and_receive(
        &self,
        visitor: u32,
        api_request: ApiRequest,
    ) -> Result<RequestOutcome, NoResponse> {
        let ApiRequest { seat_choice, ticket_to_rank, keep_body, .. } = api_request;
        let mut request = build_http_request(api_request)?.map(Body::new);
        let address =
            Ipv4Addr::from_bits(SIMULATED_IP_RANGE_START.to_bits() + visitor % SIMULATED_IP_RANGE_SIZE);
        request.extensions_mut().insert(ConnectInfo(Peer(IpAddr::V4(address))));
        let Ok(response) = self.0.clone().oneshot(request).await;
        let (head, body) = response.into_parts();
        let body =
            axum::body::to_bytes(body, MAX_RESPONSE_BYTES).await.map_err(|_| NoResponse::ConnectionBroken)?;
        Ok(parse_response(&head, body, seat_choice, ticket_to_rank, keep_body))
    }
}
