//! Writes facts about halls, as the body of `PATCH .../halls` or as a draft's `halls`.

use jiff::civil::Date;
use serde_json::{Map, Value, json};
use usher_events::prices::Prices;
use usher_halls::{Block, BlockScope};

use super::Hall;

/// The most seats that one fact may list.
const MAX_SEATS_PER_FACT: usize = 4_096;

/// Not `usher_events::halls::HallFacts`, because a check does not validate the names of plans.
#[derive(Debug, Default)]
pub(super) struct Facts(Vec<(&'static str, Value)>);

impl Facts {
    fn add(&mut self, list: &'static str, hall: &Hall, mut fact: Value) {
        fact["plan"] = json!(hall.plan);
        fact["venue"] = json!(hall.venue);
        if let Some(fields) = fact.as_object_mut() {
            fields.retain(|_, value| !value.is_null());
        }
        self.0.push((list, fact));
    }

    /// Keeps the place of a hall without showings, if it is known.
    pub(super) fn add_place(&mut self, hall: &Hall) {
        if hall.venue.as_ref().or(hall.region()).or(hall.time_zone()).is_some() {
            self.add("places", hall, json!({"region": hall.region(), "time_zone": hall.time_zone()}));
        }
    }

    /// Without a day, `overrides` apply from today.
    pub(super) fn add_standard(&mut self, hall: &Hall, overrides: &Prices, from: Option<Date>) {
        let from = from.map(|day| day.to_string());
        self.add("standard_prices", hall, json!({"prices": overrides, "from": from}));
    }

    pub(super) fn add_block(&mut self, hall: &Hall, block: &Block) {
        for seats in block.seats.chunks(MAX_SEATS_PER_FACT) {
            let seats = Vec::from_iter(seats.iter().map(|it| &it.seat));
            match block.scope {
                BlockScope::Lasting => {
                    self.add("out_of_service", hall, json!({"seats": seats, "reason": block.reason}));
                }
                BlockScope::Released => {
                    self.add("in_service", hall, json!({"seats": seats, "unblock_plan": true}))
                }
                BlockScope::Layout => {}
            }
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds these facts to `stated`. New standard prices replace the hall's earlier ones from the same day.
    pub(super) fn append_to(self, mut stated: Map<String, Value>) -> Value {
        for (name, fact) in self.0 {
            let Some(list) = stated.entry(name).or_insert(json!([])).as_array_mut() else { continue };
            if name == "standard_prices" {
                list.retain(|old| ["plan", "venue", "from"].iter().any(|field| old[field] != fact[field]));
            }
            list.push(fact);
        }
        stated.into()
    }
}
