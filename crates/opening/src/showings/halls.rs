//! Lets the writer share equal halls between openings.

use std::collections::BTreeMap;
use std::sync::Arc;

use usher_events::ids::PlanName;

use crate::{Hall, Opening};

impl Opening {
    /// The halls, by plan name.
    pub fn halls(&self) -> &BTreeMap<PlanName, Arc<Hall>> {
        self.inventory.halls()
    }

    /// Mutable access to a plan's hall, so that an equal shared hall can replace it before a showing uses it.
    pub fn hall_mut(&mut self, plan: &PlanName) -> Option<&mut Arc<Hall>> {
        self.inventory.hall_mut(plan)
    }

    /// Replaces the halls with others built from the same plans, and returns the previous ones. The opening
    /// must not decide commands while its halls are removed.
    pub fn exchange_halls(&mut self, halls: BTreeMap<PlanName, Arc<Hall>>) -> BTreeMap<PlanName, Arc<Hall>> {
        self.inventory.exchange_halls(halls)
    }
}
