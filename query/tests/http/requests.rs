//! The credentials of test requests.

use usher_events::ids::Ticket;
use usher_http::auth::decode_secret;
pub(crate) use usher_testing::router::{TestRequest, TestResponse, get};

pub(crate) const OPERATOR_KEY: &str = "an-operator-key-of-at-least-32-characters";
pub(crate) const MERCHANT_KEY: &str = "a-merchant-key-of-at-least-32-characters";
pub(crate) const DOOR_KEY: &str = "a-key-for-a-door-of-at-least-32-characters";
/// An operator key restricted to openings whose ids begin with `play-`.
pub(crate) const PLAYS_OPERATOR_KEY: &str = "an-operator-key-that-is-for-plays-only";
/// An operator key for the venue Jeju.
pub(crate) const JEJU_OPERATOR_KEY: &str = "an-operator-key-that-is-for-jeju-only";
/// An operator key that can send commands, but can read only public data.
pub(crate) const WRITE_ONLY_KEY: &str = "an-operator-key-that-only-gives-commands";

/// Returns a visitor secret made of `letter`, and its ticket.
pub(crate) fn visitor_secret_and_ticket(letter: char) -> (String, Ticket) {
    let text = format!("{}A", letter.to_string().repeat(42));
    let ticket = Ticket::from_secret(&decode_secret(&text).unwrap());
    (text, ticket)
}
