//! The random sale's commands that change many showings at once, or state facts about the hall.

use rand::RngExt;
use rand::seq::{IndexedRandom, SliceRandom};
use serde_json::{Value, json};
use usher_events::time::Timestamp;

use super::{RandomSale, SHOWING_IDS, krw};

/// The showing that is added during the sale. It states no prices, so it gets the hall's standard prices.
pub(super) const ADDED_SHOWING: &str = "added";

/// The start of one of the hall's slots, which do not overlap.
pub(super) fn slot_start(slot: usize) -> String {
    Timestamp::now().plus_s(86_400 + 14_400 * u32::try_from(slot).unwrap()).to_rfc3339()
}

impl RandomSale {
    pub(super) async fn add_showing(&mut self) -> Option<Value> {
        let starts_at = slot_start(SHOWING_IDS.len());
        let added =
            json!({"showing": ADDED_SHOWING, "title": "Added", "starts_at": starts_at, "plan": "hall"});
        let body = json!({"add": [added], "change": [{"showing": "late", "title": "Not the last"}]});

        let response = self.send_as_operator("PATCH /showings", body).await?;
        self.showings.push(ADDED_SHOWING);
        Some(response)
    }

    /// Lets the first showings swap their times, and also changes the plan or the prices of one.
    pub(super) async fn change_showings(&mut self) -> Option<Value> {
        let mut order = SHOWING_IDS;
        order.shuffle(&mut self.rng);
        let moved = |(slot, showing)| json!({"showing": showing, "starts_at": slot_start(slot)});
        let mut changes = Vec::from_iter(order.into_iter().enumerate().map(moved));

        if self.has_fares && self.rng.random_bool(0.5) {
            changes[0]["prices"] = json!({"category_prices": {"Standard": krw(11_000)}});
        } else {
            changes[0]["plan"] = json!("larger");
        }
        self.send_as_operator("PATCH /showings", json!({"change": changes})).await
    }

    pub(super) async fn state_hall_fact(&mut self) -> Option<Value> {
        let seat = ["A3", "B4", "C2", "C7"].choose(&mut self.rng)?;
        let prices = json!({"category_prices": {"Standard": krw(13_000)}});
        let name = format!("{} {}", self.api.opening, self.rng.random_range(0..1_000));

        let facts = [
            (json!({"out_of_service": [{"plan": "hall", "seats": [seat], "reason": "torn"}]}), 4),
            (json!({"in_service": [{"plan": "hall", "seats": [seat, "A8"], "unblock_plan": true}]}), 2),
            (json!({"standard_prices": [{"plan": "hall", "prices": prices}]}), 2),
            (json!({"names": [{"hall": self.api.opening, "name": name}]}), 1),
        ];
        let (facts, _) = facts.choose_weighted(&mut self.rng, |(_, weight)| *weight).ok()?;
        self.send_as_operator("PATCH /halls", facts.clone()).await
    }
}
