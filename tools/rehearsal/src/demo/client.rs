//! Sends the demo's requests to the routes of this process, without a network.

use std::net::{IpAddr, Ipv4Addr};

use axum::Router;
use axum::body::Body;
use axum::extract::ConnectInfo;
use hyper::Method;
use tower::ServiceExt;
use usher_events::ids::OpeningId;
use usher_http::peer::Peer;

use super::Status;
use crate::ask::{Ask, Kind, Lost, Outcome};
use crate::lines::{LARGEST, TIMEOUT, request, understand};
use crate::script::plain;

/// 198.18.0.0/15 is reserved for benchmarks (RFC 2544), so no real visitor comes from it.
const NETWORK: Ipv4Addr = Ipv4Addr::new(198, 18, 0, 0);
const NETWORK_SIZE: u32 = 1 << 17;

/// The API as simulated visitors reach it. It has no API key.
#[derive(Debug, Clone)]
pub struct Client(Router);

impl Client {
    /// `routes` must have the commands and the queries.
    pub fn new(routes: Router) -> Self {
        Self(routes)
    }

    /// An opening's status; none if it cannot be read.
    pub async fn status(&self, opening: &OpeningId) -> Option<Status> {
        let ask = Ask { whole: true, ..plain(Kind::Status, Method::GET, format!("/v1/openings/{opening}")) };
        let Outcome::Told { status: 200, said } = self.send(0, ask).await else { return None };
        Status::parse(said.body.as_deref()?)
    }

    /// Sends a request from the visitor's own address.
    pub(super) async fn send(&self, visitor: u32, ask: Ask) -> Outcome {
        let answering = tokio::time::timeout(TIMEOUT, self.exchange(visitor, ask));
        answering.await.unwrap_or(Err(Lost::TimedOut)).unwrap_or_else(Outcome::Lost)
    }

    async fn exchange(&self, visitor: u32, ask: Ask) -> Result<Outcome, Lost> {
        let Ask { choice, rank_of, whole, .. } = ask;
        let mut request = request(ask)?.map(Body::new);
        let address = Ipv4Addr::from_bits(NETWORK.to_bits() + visitor % NETWORK_SIZE);
        request.extensions_mut().insert(ConnectInfo(Peer(IpAddr::V4(address))));
        let Ok(response) = self.0.clone().oneshot(request).await;
        let (head, body) = response.into_parts();
        let body = axum::body::to_bytes(body, LARGEST).await.map_err(|_| Lost::Broken)?;
        Ok(understand(&head, body, choice, rank_of, whole))
    }
}
