//! Decodes a hall record, which is a plan that no showing uses. `docs/reference/formats.md` specifies the encoding.

use serde::Deserialize;
use usher_events::plan::Plan;
use usher_events::prices::Prices;

use crate::names::place_name;

const NAME_PREFIX: &str = "usher-hall-";

/// Where a hall is.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub struct RecordedPlace {
    pub plan: String,
    pub hall: String,
    pub venue: Option<String>,
    pub region: Option<String>,
    pub time_zone: Option<String>,
}

/// States a hall's place and, unless `prices` is empty, its standard prices.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HallRecord {
    pub place: RecordedPlace,
    /// Of a hall's records, the one with the highest revision applies.
    pub revision: u32,
    pub prices: Prices,
}

impl HallRecord {
    pub fn hall_name(&self) -> String {
        place_name(self.place.venue.as_ref(), &self.place.hall)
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
