//! The credentials of test requests.

use usher_events::ids::Ticket;
use usher_http::auth::decode_secret;
pub(crate) use usher_testing::router::{TestRequest, TestResponse, delete, get, patch, post, put, test_id};

pub(crate) const OPERATOR_KEY: &str = "an-operator-key-of-at-least-32-characters";
pub(crate) const MERCHANT_KEY: &str = "a-merchant-key-of-at-least-32-characters";
/// An operator key that manages only openings whose ids begin with `play-`.
pub(crate) const RESTRICTED_OPERATOR_KEY: &str = "an-operator-key-that-is-for-plays-only";

/// A test visitor's secret and queue ticket.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Visitor {
    pub(crate) secret: String,
    pub(crate) ticket: String,
}

/// Returns the visitor whose secret is `letter` repeated.
pub(crate) fn visitor(letter: char) -> Visitor {
    let text = format!("{}A", letter.to_string().repeat(42));
    let ticket = Ticket::from_secret(&decode_secret(&text).unwrap()).to_string();
    Visitor { secret: text, ticket }
}
