//! Builds the requests of simulated visitors, with their secrets, tickets, ids, paths and bodies.

use std::collections::BTreeMap;
use std::net::Ipv6Addr;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use form_urlencoded::byte_serialize;
use hyper::Method;
use hyper::header::HeaderValue;
use secrecy::{ExposeSecret, SecretString};
use serde_json::json;
use sha2::{Digest, Sha256};
use usher_events::ids::{OpeningId, Ticket};
use uuid::Uuid;

use super::identity::{ClaimIssuer, GroupAssignment, VisitorGroup};
use super::page_request::OwnRead;
use super::request::{ApiRequest, RequestKind};
use super::visitor::Visitor;

/// Builds the visitors' requests for one opening.
pub(super) struct RequestFactory {
    opening: OpeningId,
    /// A random salt for visitors' secrets, so that nobody who knows the seed can take a visitor's place in a
    /// public opening.
    salt: [u8; 32],
    pub(super) showings: Vec<String>,
    /// The venue of each showing that names one.
    pub(super) venues: BTreeMap<String, String>,
    /// The merchant's `Authorization` header for confirming bookings. With `None`, visitors confirm their
    /// own.
    merchant_authorization: Option<HeaderValue>,
    dropped_connection_percent: f64,
    /// The prefix of payment references.
    payment_prefix: &'static str,
    /// Assigns each visitor a simulated IP address. With `None`, joins have no `X-Forwarded-For` header.
    group_assignment: Option<GroupAssignment>,
    claim_issuer: Option<ClaimIssuer>,
}

impl RequestFactory {
    pub(super) fn new(
        opening: OpeningId,
        showings: Vec<String>,
        merchant: Option<&SecretString>,
        dropped_connection_percent: f64,
    ) -> Self {
        let merchant = merchant.and_then(|key| bearer(key.expose_secret()));
        Self {
            opening,
            salt: rand::random(),
            showings,
            venues: BTreeMap::new(),
            merchant_authorization: merchant,
            dropped_connection_percent,
            payment_prefix: "rehearsal",
            group_assignment: None,
            claim_issuer: None,
        }
    }

    /// Sets the prefix of payment references.
    pub(super) fn with_payment_prefix(self, payment_prefix: &'static str) -> Self {
        Self { payment_prefix, ..self }
    }

    /// Makes each entry state the venue of the visitor's showing.
    pub(super) fn with_venues(self, venues: BTreeMap<String, String>) -> Self {
        Self { venues, ..self }
    }

    /// Makes joins carry each visitor's address, and the identity claims of signed-in fans.
    pub(super) fn with_identities(
        self,
        groups: Option<GroupAssignment>,
        issuer: Option<ClaimIssuer>,
    ) -> Self {
        Self { group_assignment: groups, claim_issuer: issuer, ..self }
    }

    fn claim(&self, visitor: u32) -> Option<String> {
        let issuer = self.claim_issuer.as_ref()?;
        (self.group_assignment?.group_of(visitor) == VisitorGroup::SignedInFans)
            .then(|| issuer.claim(visitor))
    }

    fn derive_bytes(&self, visitor: u32, purpose: &str) -> [u8; 32] {
        let hash = Sha256::new().chain_update(self.salt).chain_update(visitor.to_be_bytes());
        hash.chain_update(purpose).finalize().into()
    }

    pub(super) fn ticket(&self, visitor: u32) -> Ticket {
        Ticket::from_secret(&self.derive_bytes(visitor, "secret"))
    }

    fn derive_id(&self, visitor: u32, purpose: &str) -> Uuid {
        let mut bytes = [0; 16];
        bytes.copy_from_slice(&self.derive_bytes(visitor, purpose)[..16]);
        uuid::Builder::from_random_bytes(bytes).into_uuid()
    }

    pub(super) fn hold_id(&self, visitor: u32) -> Uuid {
        self.derive_id(visitor, "hold")
    }

    pub(super) fn booking_id(&self, visitor: u32) -> Uuid {
        self.derive_id(visitor, "booking")
    }

    /// Builds the request for the opening's shared status, keeping the response body.
    pub(super) fn status_request(&self) -> ApiRequest {
        let path = format!("/v1/openings/{}", self.opening);
        ApiRequest { keep_body: true, ..basic_request(RequestKind::Status, Method::GET, path) }
    }

    /// Returns the path of the opening's server-sent event stream.
    pub(super) fn updates_path(&self) -> String {
        format!("/v1/openings/{}/updates", self.opening)
    }

    /// Builds a visitor's request of the given kind.
    pub(super) fn visitor_request(&self, visitor: &mut Visitor, kind: RequestKind) -> ApiRequest {
        let visitor_index = visitor.index;
        let ticket_path = |rest: &str| format!("/tickets/{}{rest}", self.ticket(visitor_index));
        let after = || after_query(visitor);

        let mut body = None;
        let (method, path) = match kind {
            RequestKind::Join => {
                body = Some(
                    self.claim(visitor_index).map_or_else(|| json!({}), |claim| json!({"claim": claim})),
                );
                (Method::PUT, ticket_path(""))
            }
            RequestKind::Status => (Method::GET, "?compact=true".to_owned()),
            RequestKind::Place => (Method::GET, ticket_path(&after())),
            RequestKind::Presence => (Method::POST, ticket_path("/presence")),
            RequestKind::Draw if visitor.needs_rank() => (Method::GET, format!("/draw{}", after())),
            RequestKind::Draw => (Method::GET, "/draw".to_owned()),
            RequestKind::Proof => (Method::GET, ticket_path(&format!("/proof{}", after()))),
            RequestKind::Receipt => {
                body = Some(json!({}));
                (Method::POST, ticket_path("/receipt"))
            }
            RequestKind::Entry => (Method::PUT, ticket_path(&self.entry_path(visitor))),
            RequestKind::LeaveWindow => (Method::DELETE, ticket_path("/entry")),
            RequestKind::Leave => (Method::DELETE, ticket_path("")),
            RequestKind::SeatMap => (Method::GET, format!("/showings/{}/seats", self.showing(visitor))),
            RequestKind::Hold => {
                body = Some(json!({"showing": self.showing(visitor), "seats": visitor.seats}));
                (Method::PUT, format!("/holds/{}", self.hold_id(visitor_index)))
            }
            RequestKind::Extension => {
                let extension = self.derive_id(visitor_index, "extension");
                (Method::PUT, format!("/holds/{}/extensions/{extension}", self.hold_id(visitor_index)))
            }
            RequestKind::Release => (Method::DELETE, format!("/holds/{}", self.hold_id(visitor_index))),
            RequestKind::Booking => {
                let paid = format!("{}-{visitor_index}", self.payment_prefix);
                body = Some(json!({"hold": self.hold_id(visitor_index), "payment_reference": paid}));
                (Method::PUT, format!("/bookings/{}", self.booking_id(visitor_index)))
            }
        };

        let path = format!("/v1/openings/{}{path}", self.opening);
        let body = body.map(|body| body.to_string());
        let authorization = match (kind, &self.merchant_authorization) {
            (RequestKind::Booking, Some(merchant)) => Some(merchant.clone()),
            (RequestKind::Join, _) => None,
            (kind, _) if kind.is_query() => None,
            _ => self.authorization(visitor_index),
        };

        let seat_choice = (kind == RequestKind::SeatMap).then(|| visitor.random_seat_choice());
        let ticket_to_rank =
            (kind == RequestKind::Draw && visitor.needs_rank()).then(|| self.ticket(visitor_index));
        let forwarded_for = self
            .group_assignment
            .filter(|_| kind == RequestKind::Join)
            .map(|groups| groups.address(visitor_index));
        let drop_connection =
            kind.is_command() && !visitor.is_script() && visitor.rng.chance(self.dropped_connection_percent);

        ApiRequest {
            authorization,
            forwarded_for,
            body,
            seat_choice,
            ticket_to_rank,
            drop_connection,
            ..basic_request(kind, method, path)
        }
    }

    /// Builds a read of the visitor's own queue ticket, hold or booking, as their page sends it.
    pub(super) fn own_read(&self, visitor: &Visitor, read: OwnRead) -> ApiRequest {
        let index = visitor.index;
        let after = after_query(visitor);
        let (method, path) = match read {
            OwnRead::TicketDetails => (Method::POST, format!("tickets/{}/details", self.ticket(index))),
            OwnRead::Hold => (Method::GET, format!("holds/{}{after}", self.hold_id(index))),
            OwnRead::Booking => (Method::GET, format!("bookings/{}{after}", self.booking_id(index))),
            OwnRead::DoorCode => (Method::POST, format!("bookings/{}/code", self.booking_id(index))),
        };

        ApiRequest {
            authorization: self.authorization(index),
            body: (method == Method::POST).then(|| "{}".to_owned()),
            ..basic_request(RequestKind::Status, method, format!("/v1/openings/{}/{path}", self.opening))
        }
    }

    /// Whether a shop confirms the bookings, so that a visitor's page must find out about them.
    pub(super) fn has_merchant(&self) -> bool {
        self.merchant_authorization.is_some()
    }

    fn entry_path(&self, visitor: &Visitor) -> String {
        match self.venues.get(self.showing(visitor)) {
            Some(venue) => format!("/entry?venue={}", String::from_iter(byte_serialize(venue.as_bytes()))),
            None => "/entry".to_owned(),
        }
    }

    /// A visitor's request to cancel their booking.
    pub(super) fn cancel_request(&self, visitor: u32) -> ApiRequest {
        let path = format!("/v1/openings/{}/bookings/{}", self.opening, self.booking_id(visitor));
        ApiRequest {
            authorization: self.authorization(visitor),
            ..basic_request(RequestKind::Release, Method::DELETE, path)
        }
    }

    /// Builds two requests for an extra ticket that belongs to no visitor: a join from the IP address `from`,
    /// and the matching leave.
    pub(super) fn probe_requests(&self, probe: u32, from: Ipv6Addr) -> (ApiRequest, ApiRequest) {
        let visitor_index = u32::MAX - probe;
        let path = format!("/v1/openings/{}/tickets/{}", self.opening, self.ticket(visitor_index));
        (
            ApiRequest {
                forwarded_for: Some(from),
                keep_body: true,
                ..basic_request(RequestKind::Join, Method::PUT, path.clone())
            },
            ApiRequest {
                authorization: self.authorization(visitor_index),
                keep_body: true,
                ..basic_request(RequestKind::Leave, Method::DELETE, path)
            },
        )
    }

    fn authorization(&self, visitor: u32) -> Option<HeaderValue> {
        bearer(&URL_SAFE_NO_PAD.encode(self.derive_bytes(visitor, "secret")))
    }

    /// The showing that the visitor is looking at.
    pub(super) fn showing(&self, visitor: &Visitor) -> &str {
        let count = u32::try_from(self.showings.len()).unwrap_or(u32::MAX);
        self.showings.get(visitor.showing(count) as usize).map_or("", String::as_str)
    }
}

fn after_query(visitor: &Visitor) -> String {
    visitor.min_log_position.as_deref().map(|after| format!("?after={after}")).unwrap_or_default()
}

pub(super) fn basic_request(kind: RequestKind, method: Method, path: String) -> ApiRequest {
    ApiRequest {
        kind,
        method,
        path,
        authorization: None,
        idempotency_key: None,
        forwarded_for: None,
        body: None,
        drop_connection: false,
        seat_choice: None,
        ticket_to_rank: None,
        keep_body: false,
    }
}

/// Builds an `Authorization` header that is marked sensitive, so that it is not printed.
pub(super) fn bearer(credential: &str) -> Option<HeaderValue> {
    let mut value = HeaderValue::from_str(&format!("Bearer {credential}")).ok()?;
    value.set_sensitive(true);
    Some(value)
}
