//! Encodes a hall record as a plan that no showing uses. `docs/reference/formats.md` specifies the encoding.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use usher_events::ids::SeatId;
use usher_events::plan::Plan;
use usher_events::prices::Prices;

use crate::names::{place_name, venue_key};

const NAME_PREFIX: &str = "usher-hall-";
const DIGEST_BYTES: usize = 8;
/// A plan needs at least one seat.
const PLACEHOLDER_SEAT: &str = "-";

/// Where a hall is. Plans do not say that, so it comes from the hall's showings or its record.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HallPlace {
    pub plan: String,
    pub hall: String,
    pub venue: Option<String>,
    pub region: Option<String>,
    pub time_zone: Option<String>,
}

/// States a hall's place and, unless `prices` is empty, its standard prices.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HallRecord {
    pub place: HallPlace,
    /// Of a hall's records, the one with the highest revision applies.
    pub revision: u32,
    pub prices: Prices,
}

impl HallRecord {
    /// Two changes of one hall that start from the same revision get the same name, so the second is refused.
    pub fn plan_name(&self) -> String {
        let hall = format!("{}/{}", venue_key(self.place.venue.as_ref()), self.place.plan);
        let digest = Sha256::digest(hall);
        let digits = String::from_iter(digest.iter().take(DIGEST_BYTES).map(|byte| format!("{byte:02x}")));
        format!("{NAME_PREFIX}{digits}-{}", self.revision)
    }

    pub fn hall_name(&self) -> String {
        place_name(self.place.venue.as_ref(), &self.place.hall)
    }

    /// Returns the body of `PUT .../plans/{plan}`. It has only the categories and seats that the prices name.
    pub fn encode(&self) -> Value {
        let Prices { category_prices, seat_prices, ticket_types } = &self.prices;
        let of_types = ticket_types.iter().flat_map(|kind| kind.category_prices.keys());
        let categories = BTreeSet::from_iter(category_prices.keys().chain(of_types));
        let seats = BTreeSet::from_iter(seat_prices.keys().map(SeatId::as_str).chain([PLACEHOLDER_SEAT]));

        json!({
            "seating": {
                "name": format!("Record of {}", self.hall_name()),
                "categories": Vec::from_iter(categories.iter().map(|name| json!({"name": name}))),
                "zones": [{
                    "name": json!(self.place).to_string(),
                    "rows": [{"seats": Vec::from_iter(seats.iter().map(|seat| json!({"seat_guid": seat})))}],
                }],
            },
            "details": self.prices,
        })
    }

    /// Returns `None` for an ordinary plan.
    pub fn decode(name: &str, plan: &Plan) -> Option<Self> {
        let (_, revision) = name.strip_prefix(NAME_PREFIX)?.split_once('-')?;
        Some(Self {
            place: serde_json::from_str(&plan.seating.zones.first()?.name).ok()?,
            revision: revision.parse().ok()?,
            prices: plan.details.prices(),
        })
    }

    /// Like [`Self::decode`], but only for a record that states prices.
    pub fn decode_price_change(name: &str, plan: &Plan) -> Option<Self> {
        Self::decode(name, plan).filter(|record| !record.prices.is_empty())
    }
}
