//! The halls of an opening, for whoever keeps those once that many openings have.

use std::collections::BTreeMap;
use std::sync::Arc;

use usher_events::ids::{Hash, PlanName};

use crate::Opening;
use crate::inventory::Hall;

impl Hall {
    /// The digest of its plan: equal plans are equal halls.
    pub fn plan(&self) -> Hash {
        self.plan
    }
}

impl Opening {
    /// Its halls.
    pub fn halls(&self) -> &BTreeMap<PlanName, Arc<Hall>> {
        &self.halls
    }

    /// The hall of one plan, to exchange it for an equal one before a showing uses it.
    pub fn hall_mut(&mut self, plan: &PlanName) -> Option<&mut Arc<Hall>> {
        self.halls.get_mut(plan)
    }

    /// Gives it these halls, of the same plans, for its own, which come back.
    /// Without any it decides nothing.
    pub fn exchange_halls(&mut self, halls: BTreeMap<PlanName, Arc<Hall>>) -> BTreeMap<PlanName, Arc<Hall>> {
        for shown in &mut self.showings {
            // A showing to which nothing happened has its hall's.
            if let Some(hall) = halls.get(&shown.showing.plan)
                && !Arc::ptr_eq(&shown.vacancy, &hall.vacancy)
                && shown.vacancy == hall.vacancy
            {
                shown.vacancy = Arc::clone(&hall.vacancy);
            }
        }
        std::mem::replace(&mut self.halls, halls)
    }
}
