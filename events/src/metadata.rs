//! What a command's sender stated about its event.
//!
//! Metadata describes, and never decides: a reader that ignores it reaches the same seats, places and totals. It
//! therefore needs no new event version, and older releases read past it.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize};

use crate::time::{Timestamp, WrittenTime, rfc3339};

/// The optional member `metadata` of a record's value. The log cannot prove that a statement is true.
///
/// Every member is an optional string, and `None` means "not stated". Members and values that this release does not
/// know are ignored. No member is free text, so that personal data cannot enter the log.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Metadata {
    /// The venue that a visitor came for (`VisitorEntered`), as one of the opening's showings spells it. In logs before
    /// 0.10.0, also the venue that they wait for (`VisitorsRequeued`).
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "if_known")]
    pub venue: Option<String>,
    /// How staff took a payment (`BookingConfirmed`, `BookingPaid`, `RefundDue`), settled an exchange's difference
    /// (`BookingExchanged`, `BookingConfirmed`) or paid a refund (`RefundPaid`).
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "if_known")]
    pub method: Option<PaymentMethod>,
    /// When an offline door took a payment that it uploaded later (`BookingPaid`).
    #[serde(
        skip_serializing_if = "Option::is_none",
        serialize_with = "rfc3339::option::serialize",
        deserialize_with = "if_time"
    )]
    pub taken_at: Option<Timestamp>,
}

/// How money changed hands at the venue.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub enum PaymentMethod {
    /// Notes and coins.
    Cash,
    /// A card terminal.
    Card,
    /// Anything else, such as a voucher.
    Other,
}

impl Metadata {
    /// Whether nothing is stated.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// When the money of an event that was recorded at `recorded_at` changed hands.
    pub fn money_moved_at(&self, recorded_at: Timestamp) -> Timestamp {
        self.taken_at.unwrap_or(recorded_at)
    }

    /// The stated members, as pairs of name and value.
    pub fn members(&self) -> Vec<(String, String)> {
        let Ok(serde_json::Value::Object(members)) = serde_json::to_value(self) else { return Vec::new() };

        members.into_iter().filter_map(|(name, value)| Some((name, value.as_str()?.to_owned()))).collect()
    }

    /// The inverse of [`Self::members`]. If a name is repeated, its last value counts.
    pub fn from_members<S: Into<String>>(members: impl IntoIterator<Item = (S, S)>) -> Self {
        let members = members.into_iter().map(|(name, value)| (name.into(), value.into()));

        serde_json::from_value(members.collect()).unwrap_or_default()
    }
}

/// Reads a member, or `None` if its value is one that only a later release knows.
fn if_known<'de, D: Deserializer<'de>, T: DeserializeOwned>(deserializer: D) -> Result<Option<T>, D::Error> {
    serde_json::Value::deserialize(deserializer).map(|value| serde_json::from_value(value).ok())
}

fn if_time<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Timestamp>, D::Error> {
    Ok(if_known::<_, WrittenTime>(deserializer)?.map(|written| written.at))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn members_and_values_of_a_later_release_are_ignored() {
        let read = |json| serde_json::from_str::<Metadata>(json).unwrap();

        assert_eq!(read(r#"{"colour":"red","venue":"Jeju"}"#).venue.as_deref(), Some("Jeju"));
        assert!(read(r#"{"venue":{"id":7},"method":"barter","taken_at":"at dusk"}"#).is_empty());
    }

    #[test]
    fn metadata_round_trips_through_its_members() {
        let stated = Metadata::from_members([("venue", "제주"), ("after", "3.1042")]);

        assert_eq!(stated.members(), [("venue".to_owned(), "제주".to_owned())]);
        assert_eq!(Metadata::from_members(stated.members()), stated);
    }
}
