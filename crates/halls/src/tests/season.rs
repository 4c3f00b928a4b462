//! An opening whose history the tests build step by step.

use std::collections::BTreeMap;

use serde_json::{Value, from_value, json};
use usher_events::event::{Event, PlanAdded, ShowingAdded, ShowingChanged};
use usher_events::ids::{SeatId, ShowingId};
use usher_events::plan::{Plan, Showing};
use usher_events::prices::Prices;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use crate::legacy::{HallStep, LegacyShowing, SeatStatement, Upgrade};
use crate::{BlockScope, HallHistory, StatedHall, stated_halls_with_sales};

const DAY_MS: i64 = 86_400_000;

pub(crate) fn euros(amount: u64) -> Prices {
    from_value(json!({"category_prices": {"All": {"amount": amount, "currency": "EUR"}}})).unwrap()
}

pub(crate) fn plan(hall: &str, seat: &str, price: u64) -> Plan {
    let row =
        json!({"row_number": "A", "seats": [{"seat_guid": seat, "seat_number": "1", "category": "All"}]});
    from_value(json!({"seating": {"name": hall, "zones": [{"rows": [row]}]}, "details": euros(price)}))
        .unwrap()
}

/// An opening with a showing on each day, in a hall whose plan says 15.
pub(crate) struct Season {
    pub(crate) plans: BTreeMap<String, Plan>,
    pub(crate) showings: Vec<Showing>,
    history: HallHistory,
    /// Each state of the only seat, with its showing and its start.
    sales: Vec<(String, Timestamp, SeatState)>,
    now: Timestamp,
}

impl Season {
    pub(crate) fn published(prices: &[u64]) -> Self {
        let plans = [("hall".to_owned(), plan("Hall 1", "A1", 15))].into();
        let mut season = Self {
            plans,
            showings: Vec::new(),
            history: HallHistory::default(),
            sales: Vec::new(),
            now: Timestamp(0),
        };
        prices.iter().for_each(|price| season.add(*price));
        season.history.legacy.steps.clear();
        season
    }

    fn apply(&mut self, event: impl Into<Event>) {
        let former =
            |id: &_| self.showings.iter().find(|it| it.showing == *id).map(|it| (&it.prices, it.cancelled));
        let step =
            HallStep::from_event(&event.into(), former).filter(|_| self.history.legacy.upgrade.is_none());
        self.history.legacy.steps.extend(step);
        self.now.0 += 1;
    }

    pub(crate) fn add(&mut self, price: u64) {
        let day = self.showings.len() as i64;
        let showing = json!({
            "showing": format!("day-{day}"), "title": "Dune", "starts_at": (day + 1) * DAY_MS, "plan": "hall",
            "venue": "Star", "prices": euros(price),
        });
        let showing: Showing = from_value(showing).unwrap();
        self.apply(ShowingAdded { at: self.now, showing: showing.clone() });
        self.showings.push(showing);
    }

    pub(crate) fn change(&mut self, day: usize, showing: Showing) {
        self.apply(ShowingChanged { at: self.now, showing: showing.clone() });
        self.showings[day] = showing;
    }

    pub(crate) fn reprice(&mut self, days: &[usize], price: u64) {
        for &day in days {
            self.change(day, Showing { prices: euros(price), ..self.showings[day].clone() });
        }
    }

    /// Adds a hall record as releases before 0.10.0 encoded it.
    pub(crate) fn record(&mut self, plan: &str, revision: u32, prices: Prices) {
        let place =
            json!({"plan": plan, "hall": "Hall 1", "venue": "Star", "time_zone": "America/Vancouver"});
        let zone = json!({"name": place.to_string(), "rows": [{"seats": [{"seat_guid": "-"}]}]});
        let plan: Plan =
            from_value(json!({"seating": {"name": "Hall record", "zones": [zone]}, "details": prices}))
                .unwrap();

        let name = format!("usher-hall-fe5f97663924bb3b-{revision}");
        self.apply(PlanAdded { at: self.now, name: name.parse().unwrap(), plan: plan.clone() });
        self.plans.insert(name, plan);
    }

    /// From now on, release 0.10.0 writes the log.
    pub(crate) fn upgrade(&mut self) {
        let showings = self.showings.iter().map(LegacyShowing::from).collect();
        self.history.legacy.upgrade = Some(Upgrade { at: self.now, showings });
    }

    pub(crate) fn state_facts(&mut self, facts: Value) {
        self.history.facts.push((self.now, from_value(facts).unwrap()));
    }

    /// Blocks the seat in single showings, or without a reason releases it.
    pub(crate) fn block(&mut self, days: &[usize], reason: Option<&str>) {
        for &day in days {
            let showing = self.showings[day].showing.clone();
            let seats = vec!["A1".parse().unwrap()];
            self.history.legacy.statements.push(SeatStatement {
                showing,
                seats,
                at: self.now,
                reason: reason.map(Into::into),
            });
            self.now.0 += 1;
        }
    }

    pub(crate) fn sell(&mut self, day: usize, state: SeatState) {
        self.sales.push((format!("day-{day}"), self.now, state));
        self.now.0 += 1;
    }

    pub(crate) fn wait_until_after(&mut self, day: usize) {
        self.now = self.showings[day].starts_at;
    }

    pub(crate) fn halls(&self) -> Vec<StatedHall> {
        let seat_states = |showing: &ShowingId, _: &SeatId| {
            let own = self.sales.iter().filter(|(id, ..)| id == showing.as_str());
            own.map(|(_, since, state)| (*since, *state)).collect()
        };
        stated_halls_with_sales(&self.plans, &self.showings, &self.history, &seat_states, self.now)
    }

    pub(crate) fn standards(&self) -> Vec<u64> {
        self.halls().iter().map(|hall| hall.standard.prices.category_prices["All"].amount).collect()
    }

    pub(crate) fn scope(&self) -> Option<BlockScope> {
        self.halls()[0].blocks.first().map(|block| block.scope)
    }
}
