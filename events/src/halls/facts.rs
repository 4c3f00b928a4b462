//! What staff state about halls and venues. Nothing else changes these facts.

use serde::{Deserialize, Deserializer, Serialize};

use crate::calendar::BusinessDay;
use crate::ids::{PlanName, SeatId};
use crate::prices::Prices;

/// Facts about an opening's halls and venues. Each adds to those that were stated before.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(example = json!({
    "out_of_service": [{"plan": "gangnam-1", "seats": ["G9"], "reason": "broken"}]
})))]
pub struct HallFacts {
    /// Where halls are that have no showing yet.
    #[serde(deserialize_with = "null_as_empty", skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schema(nullable))]
    pub places: Vec<HallPlace>,
    /// Seats that are blocked in every showing of their hall that has not ended, as soon as they are free.
    #[serde(deserialize_with = "null_as_empty", skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schema(nullable))]
    pub out_of_service: Vec<SeatsOutOfService>,
    /// Seats that go on sale again.
    #[serde(deserialize_with = "null_as_empty", skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schema(nullable))]
    pub in_service: Vec<SeatsInService>,
    /// What new showings without prices cost. Existing showings keep their prices.
    #[serde(deserialize_with = "null_as_empty", skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schema(nullable))]
    pub standard_prices: Vec<StandardPrices>,
    /// New names of venues and halls. Later openings inherit them.
    #[serde(deserialize_with = "null_as_empty", skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schema(nullable))]
    pub names: Vec<ShownName>,
}

/// Generated clients send null for a list that is not set.
fn null_as_empty<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    deserializer: D,
) -> Result<Vec<T>, D::Error> {
    Option::deserialize(deserializer).map(Option::unwrap_or_default)
}

impl HallFacts {
    /// Whether nothing is stated.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// The venue of each fact.
    pub fn venues(&self) -> impl Iterator<Item = Option<&str>> {
        let Self { places, out_of_service, in_service, standard_prices, names } = self;
        let venues = places.iter().map(|it| &it.venue);
        let venues = venues.chain(out_of_service.iter().map(|it| &it.venue));
        let venues = venues.chain(in_service.iter().map(|it| &it.venue));
        let venues = venues.chain(standard_prices.iter().map(|it| &it.venue));
        venues.chain(names.iter().map(|it| &it.venue)).map(Option::as_deref)
    }
}

/// Where a hall is.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct HallPlace {
    /// The hall's plan.
    #[cfg_attr(feature = "schema", schema(value_type = String, example = "gangnam-1"))]
    pub plan: PlanName,
    /// The cinema or theatre.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(example = "Lumen Gangnam"))]
    pub venue: Option<String>,
    /// The venue's city or region.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(example = "Seoul"))]
    pub region: Option<String>,
    /// The venue's IANA time zone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(example = "Asia/Seoul"))]
    pub time_zone: Option<String>,
}

/// Seats of a hall that cannot be used.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct SeatsOutOfService {
    /// One of the opening's plans of the hall.
    #[cfg_attr(feature = "schema", schema(value_type = String, example = "gangnam-1"))]
    pub plan: PlanName,
    /// The hall's venue. A request can omit it, unless the plan is used at several.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(example = "Lumen Gangnam"))]
    pub venue: Option<String>,
    /// Seat ids of `plan`. The hall's other plans are matched by label, and else by id.
    #[cfg_attr(feature = "schema", schema(value_type = Vec<String>, example = json!(["G7"])))]
    pub seats: Vec<SeatId>,
    /// The reason for their blocks. It is stored permanently in the log: omit personal data.
    #[cfg_attr(feature = "schema", schema(example = "broken"))]
    pub reason: String,
}

/// Seats of a hall that can be used again. Their blocks end if they have the reason for which the seats were out of
/// service.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct SeatsInService {
    /// One of the opening's plans of the hall.
    #[cfg_attr(feature = "schema", schema(value_type = String, example = "gangnam-1"))]
    pub plan: PlanName,
    /// The hall's venue. A request can omit it, unless the plan is used at several.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(example = "Lumen Gangnam"))]
    pub venue: Option<String>,
    /// Seat ids of `plan`. The hall's other plans are matched by label, and else by id.
    #[cfg_attr(feature = "schema", schema(value_type = Vec<String>, example = json!(["G7"])))]
    pub seats: Vec<SeatId>,
    /// True also ends the blocks that `plan` itself has for these seats, in its showings that do not share the hall.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "schema", schema(example = false))]
    pub unblock_plan: bool,
}

/// A hall's standard prices. They also apply to its other plans that have the same prices as `plan`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(example = json!({
    "plan": "gangnam-1", "prices": {"category_prices": {"Prime": {"amount": 28_000, "currency": "KRW"}}}, "from": "2036-03-10"
})))]
pub struct StandardPrices {
    /// One of the opening's plans of the hall.
    #[cfg_attr(feature = "schema", schema(value_type = String, example = "gangnam-1"))]
    pub plan: PlanName,
    /// The hall's venue. A request can omit it, unless the plan is used at several.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(example = "Lumen Gangnam"))]
    pub venue: Option<String>,
    /// Prices that override the plan's.
    pub prices: Prices,
    /// The first business day on which they apply. By default that is today, or for a new opening, any day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(value_type = Option<String>, example = "2036-03-10", format = Date))]
    pub from: Option<BusinessDay>,
}

impl StandardPrices {
    /// Of one hall's statements, in the order in which they were made, returns the one that applies on `day`.
    pub fn on<'a>(stated: impl IntoIterator<Item = &'a Self>, day: BusinessDay) -> Option<&'a Self> {
        stated.into_iter().filter(|it| it.from <= Some(day)).max_by_key(|it| it.from)
    }
}

/// The name that people see for a venue or a hall. Its first name stays its id, which showings and keys go on using.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct ShownName {
    /// The venue's id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(example = "Lumen Gangnam"))]
    pub venue: Option<String>,
    /// The hall's id, which is the name in its plan. Without it, the venue is renamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(example = json!(null)))]
    pub hall: Option<String>,
    /// The new name.
    #[cfg_attr(feature = "schema", schema(example = "Lumen Gangnam Station"))]
    pub name: String,
}
