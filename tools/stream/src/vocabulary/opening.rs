//! The fields of events about openings and showings.

use std::collections::BTreeMap;

use serde::Serialize;
use usher_events::ids::{PlanName, ShowingId};
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::prices::Prices;
use utoipa::ToSchema;

use super::Time;

/// An opening's title and times.
#[derive(Debug, Serialize, ToSchema)]
pub struct Schedule {
    pub title: String,
    /// Translations of the title, by BCP 47 language tag.
    pub titles: BTreeMap<String, String>,
    pub opens_at: Time,
    pub drains_at: Option<Time>,
    pub closes_at: Time,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct NewOpening {
    #[serde(flatten)]
    pub schedule: Schedule,
    pub policy: Box<Policy>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct PolicyChange {
    /// The whole new policy.
    pub policy: Box<Policy>,
    /// The names of the changed policy fields. Empty for events from releases that did not record them.
    pub changed: Vec<String>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct GateChange {
    /// Whether the gate lets everybody through.
    pub bypass: bool,
    /// Whether this opening is taking over from its predecessor at the gate (a rollover).
    pub rollover: bool,
}

/// No further fields: the event's type says what happened.
#[derive(Debug, Serialize, ToSchema)]
pub struct StateChange {}

/// A showing's details after the change that this event reports.
#[derive(Debug, Serialize, ToSchema)]
pub struct ShowingDetails {
    #[schema(value_type = String)]
    pub showing: ShowingId,
    pub title: String,
    /// Translations of the title, by BCP 47 language tag.
    pub titles: BTreeMap<String, String>,
    pub starts_at: Time,
    pub ends_at: Option<Time>,
    pub time_zone: Option<String>,
    pub cancelled: bool,
    /// The name of the hall's seating plan.
    #[schema(value_type = String)]
    pub plan: PlanName,
    /// The venue's id, which is its first name.
    pub venue: Option<String>,
    /// The venue's name at the time. Omitted unless it has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub venue_name: Option<String>,
    /// The hall's name at the time. Omitted unless it has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hall_name: Option<String>,
    pub region: Option<String>,
    /// The showing's id in the operator's own system.
    pub external_id: Option<String>,
    /// Prices that override the plan's.
    pub prices: Prices,
    /// Whether another showing may sell the seats that this one's plan blocks. Omitted if false.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub shares_hall: bool,
    /// Whether staff ended the sale for good. Bookings stay valid. Omitted if false.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub sale_ended: bool,
    /// The film's code. Omitted if unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub film_code: Option<String>,
    /// The film's age rating. Omitted if unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub age_rating: Option<String>,
    /// The film's distributor. Omitted if unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub distributor: Option<String>,
}

impl ShowingDetails {
    pub(crate) fn new(showing: &Showing, venue_name: Option<String>, hall_name: Option<String>) -> Self {
        let showing = showing.clone();
        Self {
            showing: showing.showing,
            title: showing.title,
            titles: showing.titles,
            starts_at: Time(showing.starts_at),
            ends_at: showing.ends_at.map(Time),
            time_zone: showing.time_zone,
            cancelled: showing.cancelled,
            plan: showing.plan,
            venue: showing.venue,
            venue_name,
            hall_name,
            region: showing.region,
            external_id: showing.external_id,
            prices: showing.prices,
            shares_hall: showing.shares_hall,
            sale_ended: showing.sale_ended,
            film_code: showing.film_code,
            age_rating: showing.age_rating,
            distributor: showing.distributor,
        }
    }
}
