//! Identifiers for openings, tickets, seats and client-created resources.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use serde::de::{self, Deserializer, Visitor};
use serde::{Deserialize, Serialize, Serializer};
use sha2::{Digest as _, Sha256};
use uuid::Uuid;

/// The error for an invalid name or id. Its message describes the expected format.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{expected}")]
pub struct InvalidId {
    /// A description of the valid format.
    pub expected: &'static str,
}

fn is_slug(text: &str) -> bool {
    let bytes = text.as_bytes();
    let plain = |b: &u8| b.is_ascii_lowercase() || b.is_ascii_digit();
    matches!(bytes.first(), Some(first) if plain(first))
        && bytes.len() <= 64
        && bytes.iter().all(|b| plain(b) || *b == b'-')
}

macro_rules! text_id {
    ($(#[$doc:meta])* $name:ident, $expected:literal, $valid:expr) => {
        $(#[$doc])*
        #[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord)]
        pub struct $name(Arc<str>);

        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(&self.0)
            }
        }

        impl $name {
            /// Validates `text` and wraps it as an id.
            pub fn new(text: &str) -> Result<Self, InvalidId> {
                let valid: fn(&str) -> bool = $valid;
                if valid(text) { Ok(Self(text.into())) } else { Err(InvalidId { expected: $expected }) }
            }

            /// The id as a string.
            pub fn as_str(&self) -> &str {
                &self.0
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(&self.0)
            }
        }

        impl FromStr for $name {
            type Err = InvalidId;
            fn from_str(text: &str) -> Result<Self, InvalidId> {
                Self::new(text)
            }
        }

        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                struct TextVisitor;
                impl Visitor<'_> for TextVisitor {
                    type Value = $name;
                    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                        f.write_str($expected.trim_start_matches("expected "))
                    }
                    fn visit_str<E: de::Error>(self, text: &str) -> Result<$name, E> {
                        $name::new(text).map_err(E::custom)
                    }
                }
                // Deserializing a borrowed string avoids a copy, and lets the URL path extractor report which
                // segment was invalid.
                deserializer.deserialize_str(TextVisitor)
            }
        }
    };
}

text_id!(
    /// An opening's id, `[a-z0-9][a-z0-9-]{0,63}`, never reused. It is the log record's key and determines
    /// the partition.
    OpeningId,
    "expected an id like `concert-2026`: [a-z0-9][a-z0-9-]{0,63}",
    is_slug
);
/// Lets a map's entry API clone the id only when the key is absent.
impl From<&OpeningId> for OpeningId {
    fn from(opening: &OpeningId) -> Self {
        opening.clone()
    }
}

text_id!(
    /// A showing's id, unique in its opening.
    ShowingId,
    "expected a showing id like `gangnam-1-1900`: [a-z0-9][a-z0-9-]{0,63}",
    is_slug
);
text_id!(
    /// A plan's name, unique in its opening.
    PlanName,
    "expected a plan name like `hall-1`: [a-z0-9][a-z0-9-]{0,63}",
    is_slug
);
text_id!(
    /// A seat's id: the `seat_guid` of its plan, 1 to 190 characters, none of
    /// them a control character.
    SeatId,
    "expected a seat_guid of 1 to 190 characters without control characters",
    |text| !text.is_empty() && text.chars().count() <= 190 && !text.chars().any(char::is_control)
);

impl SeatId {
    /// Whether builds that support only log format 1 can read this id.
    pub(crate) fn fits_format_1(&self) -> bool {
        self.0.len() <= 100 || self.0.chars().count() <= 100
    }
}

text_id!(
    /// The merchant's opaque reference of a payment, as its provider writes it.
    PaymentReference,
    "expected a payment reference of 1 to 255 printable characters",
    |text| !text.trim().is_empty() && text.chars().count() <= 255 && !text.chars().any(char::is_control)
);

impl PaymentReference {
    /// Whether builds that support only log format 1 can read this reference.
    pub(crate) fn fits_format_1(&self) -> bool {
        let known = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'.' | b'_' | b'-');
        self.0.len() <= 128 && self.0.bytes().all(known)
    }
}

macro_rules! uuid_id {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
        #[serde(transparent)]
        pub struct $name(pub Uuid);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.hyphenated().fmt(f)
            }
        }
    };
}

uuid_id!(
    /// A hold's id, made by the client.
    HoldId
);
uuid_id!(
    /// A booking's id, made by the client.
    BookingId
);
uuid_id!(
    /// The id of one extension of a hold, made by the client.
    ExtensionId
);

impl ExtensionId {
    /// The id of every automatic extension, which is granted when a hold reaches its deadline during a
    /// payment.
    pub const FOR_PAYMENT: Self = Self(Uuid::from_u128(0x7061_796d_656e_8000_8000_0000_0000_0001));
}

uuid_id!(
    /// The id of one attempt to pay for a hold, made by the client.
    PaymentId
);
uuid_id!(
    /// The id of one scan at a door, made by the client.
    CheckInId
);
uuid_id!(
    /// The id of a manual admission, made by the client.
    AdmissionId
);
uuid_id!(
    /// A command's id: the client's id for the created resource, the `Idempotency-Key` header, or, for a
    /// timer, a value derived from the opening's state.
    CommandId
);

/// A refund's id, written `{booking}.{seats_left}`. Each partial cancellation leaves fewer seats, so the id
/// is unique, and can also be derived for events that predate refund ids.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize)]
#[serde(into = "String")]
pub struct RefundId {
    /// The booking's id, or the id in the failed booking request.
    pub booking: BookingId,
    /// The number of seats that stayed booked after the refunded cancellation.
    pub seats_left: u32,
}

impl fmt::Display for RefundId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.booking, self.seats_left)
    }
}

impl From<RefundId> for String {
    fn from(refund: RefundId) -> Self {
        refund.to_string()
    }
}

impl TryFrom<String> for RefundId {
    type Error = InvalidId;

    fn try_from(text: String) -> Result<Self, InvalidId> {
        let read = text.split_once('.').and_then(|(booking, left)| {
            Some(Self { booking: BookingId(booking.parse().ok()?), seats_left: left.parse().ok()? })
        });
        read.ok_or(InvalidId { expected: "expected a refund id: a booking id, a full stop and a number" })
    }
}

impl<'de> Deserialize<'de> for RefundId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct RefundVisitor;
        impl Visitor<'_> for RefundVisitor {
            type Value = RefundId;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a refund id")
            }
            fn visit_str<E: de::Error>(self, text: &str) -> Result<RefundId, E> {
                text.to_owned().try_into().map_err(E::custom)
            }
        }
        // Unlike `serde(try_from)`, a serde `Visitor` lets the URL path extractor report which segment was invalid.
        deserializer.deserialize_str(RefundVisitor)
    }
}

macro_rules! hex_id {
    ($(#[$doc:meta])* $name:ident, $bytes:literal, $expected:literal) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Default)]
        pub struct $name(pub [u8; $bytes]);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(const_hex::Buffer::<$bytes>::new().format(&self.0))
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Display::fmt(self, f)
            }
        }

        impl FromStr for $name {
            type Err = InvalidId;
            /// Reads lower-case hexadecimal digits.
            fn from_str(text: &str) -> Result<Self, InvalidId> {
                let invalid = InvalidId { expected: $expected };
                if text.len() != 2 * $bytes || text.bytes().any(|b| b.is_ascii_uppercase()) {
                    return Err(invalid);
                }
                const_hex::decode_to_array(text).map(Self).map_err(|_| invalid)
            }
        }

        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(const_hex::Buffer::<$bytes>::new().format(&self.0))
            }
        }

        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                struct HexVisitor;
                impl Visitor<'_> for HexVisitor {
                    type Value = $name;
                    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                        f.write_str($expected.trim_start_matches("expected "))
                    }
                    fn visit_str<E: de::Error>(self, text: &str) -> Result<$name, E> {
                        text.parse().map_err(E::custom)
                    }
                }
                deserializer.deserialize_str(HexVisitor)
            }
        }
    };
}

hex_id!(
    /// A visitor's place in one opening's queue: the SHA-256 of their secret. A ticket is public and grants
    /// no access.
    Ticket,
    32,
    "expected a ticket: 64 lower-case hexadecimal digits"
);
hex_id!(
    /// A 32-byte hash, written as 64 lower-case hexadecimal digits.
    Hash,
    32,
    "expected a hash: 64 lower-case hexadecimal digits"
);
hex_id!(
    /// Where a join came from: a hash of its IPv4 address or IPv6 /64, keyed with a per-opening secret (the
    /// subject key).
    Source,
    8,
    "expected a source: 16 lower-case hexadecimal digits"
);

impl Ticket {
    /// The reserved ticket under which operators hold seats for the venue. No known secret hashes to it, so
    /// no visitor can join with it.
    pub const HOUSE: Self = Self([0; 32]);

    /// Derives a visitor's ticket from the 32 raw bytes of their secret.
    pub fn from_secret(secret: &[u8; 32]) -> Self {
        Self(Sha256::digest(secret).into())
    }
}

/// Who sent a command: `kind:name`, as the log's `actor` header holds it.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Actor {
    /// A visitor, identified by the first 8 bytes of their ticket in hexadecimal.
    Visitor(Ticket),
    /// An operator's API key, by its configured name.
    Operator(Arc<str>),
    /// A merchant's API key, by its configured name.
    Merchant(Arc<str>),
    /// A sales channel, by its [reserved ticket](Ticket::for_channel).
    Channel(Ticket),
    /// An expired timer, named after its action.
    Timer(&'static str),
}

/// The maximum length of the reason given for an action, in characters.
pub const MAX_REASON_CHARS: usize = 300;

/// The parsed `actor` header of a log record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ActorHeader<'a> {
    /// The kind of actor: `visitor`, `operator`, `merchant`, `channel` or `timer`.
    pub kind: &'a str,
    /// The API key's name, the timer's name or the visitor's ticket prefix.
    pub name: &'a str,
    /// The reason that staff or the shop gave, if any.
    pub reason: Option<&'a str>,
}

impl<'a> ActorHeader<'a> {
    /// Parses `kind:name`, optionally followed by a space and a reason.
    pub fn parse(actor: &'a str) -> Self {
        let (kind, named) = actor.split_once(':').unwrap_or((actor, ""));
        let (name, reason) = named.split_once(' ').map_or((named, None), |(name, why)| (name, Some(why)));
        Self { kind, name, reason }
    }

    /// The key's name, if the actor is staff.
    pub fn staff_key(self) -> Option<&'a str> {
        (self.kind == "operator").then_some(self.name)
    }
}

impl Actor {
    /// Appends a reason to an operator's or merchant's name. Key names contain no spaces, so a space is a
    /// safe separator.
    pub fn with_reason(self, reason: &str) -> Self {
        let named = |name: Arc<str>| format!("{name} {reason}").into();
        match self {
            Self::Operator(name) => Self::Operator(named(name)),
            Self::Merchant(name) => Self::Merchant(named(name)),
            Self::Visitor(_) | Self::Channel(_) | Self::Timer(_) => self,
        }
    }

    /// Formats the actor for the log record's header.
    pub fn header(&self) -> Box<str> {
        match self {
            Self::Visitor(ticket) => {
                ["visitor:", const_hex::Buffer::<8>::new().format(&ticket.prefix())].concat()
            }
            _ => self.to_string(),
        }
        .into()
    }
}

impl fmt::Display for Actor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Visitor(ticket) => {
                f.write_str("visitor:")?;
                f.write_str(const_hex::Buffer::<8>::new().format(&ticket.prefix()))
            }
            Self::Operator(name) => write!(f, "operator:{name}"),
            Self::Merchant(name) => write!(f, "merchant:{name}"),
            Self::Channel(ticket) => write!(f, "channel:{}", ticket.channel().unwrap_or_default()),
            Self::Timer(name) => write!(f, "timer:{name}"),
        }
    }
}

impl Ticket {
    fn prefix(&self) -> [u8; 8] {
        let mut prefix = [0; 8];
        prefix.copy_from_slice(&self.0[..8]);
        prefix
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn actor_header_round_trips_with_and_without_a_reason() {
        let operator = Actor::Operator("box-office".into());
        let read = |header: &str| {
            let ActorHeader { kind, name, reason } = ActorHeader::parse(header);
            (kind.to_owned(), name.to_owned(), reason.map(ToOwned::to_owned))
        };
        let of = |reason: Option<&str>| {
            ("operator".to_owned(), "box-office".to_owned(), reason.map(ToOwned::to_owned))
        };
        assert_eq!(read(&operator.header()), of(None));
        assert_eq!(read(&operator.with_reason("화재 경보: hall 2").header()), of(Some("화재 경보: hall 2")));
        assert_eq!(read("timer:admit"), ("timer".to_owned(), "admit".to_owned(), None));
    }

    #[test]
    fn a_ticket_is_the_hash_of_its_secret_in_lower_case_hex() {
        let ticket = Ticket::from_secret(&[7; 32]);
        let text = ticket.to_string();
        assert_eq!(text.parse::<Ticket>(), Ok(ticket));
        assert!(text.to_uppercase().parse::<Ticket>().is_err());
    }

    #[test]
    fn an_opening_id_is_a_short_slug() {
        for good in ["a", "concert-2026", &"x".repeat(64)] {
            assert!(OpeningId::new(good).is_ok(), "{good}");
        }
        for bad in ["", "-a", "A", "a_b", "a/b", &"x".repeat(65)] {
            assert!(OpeningId::new(bad).is_err(), "{bad}");
        }
    }
}
