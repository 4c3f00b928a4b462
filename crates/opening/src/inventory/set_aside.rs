//! The seats that are set aside for called visitors. They are a count per showing, and stay free.

use std::sync::Arc;

use usher_events::event::Party;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use super::Inventory;
use crate::choosing::{SeatDemand, SeatRules, SeatSupply, Vacancy};
use crate::indexes::{SeatIndex, ShowingIndex};

impl Inventory {
    pub(crate) fn set_aside(&self, at: ShowingIndex) -> SeatDemand {
        self.showing_seats(at).set_aside
    }

    /// A showing's free seats under the seating rules at `time`, including those that are set aside.
    pub(crate) fn supply(&self, at: ShowingIndex, time: Timestamp, policy: &Policy) -> SeatSupply {
        self.supply_after(at, &[], &[], time, policy)
    }

    /// Like [`Self::supply`], after a visitor has given up `freed` and then held `taken`.
    pub(crate) fn supply_after(
        &self,
        at: ShowingIndex,
        freed: &[SeatIndex],
        taken: &[SeatIndex],
        time: Timestamp,
        policy: &Policy,
    ) -> SeatSupply {
        let Some(hall) = self.hall_of(at) else { return SeatSupply::default() };
        let mut vacancy = Arc::clone(&self.showing_seats(at).vacancy);
        Vacancy::set_free(&mut vacancy, &hall.floor, freed, true);
        Vacancy::set_free(&mut vacancy, &hall.floor, taken, false);

        SeatSupply::count(&hall.floor, &vacancy, SeatRules::from_policy_at(policy, self.showing(at), time))
    }

    // --- applying events ---

    pub(crate) fn add_set_aside(&mut self, at: ShowingIndex, party: Party, policy: &Policy) {
        self.showings[at.position()].set_aside = self.set_aside(at).with(party);
        self.update_availability(at, policy);
    }

    /// Returns a party's seats to general sale. Skipped visitors could not have them, so they are new to them.
    pub(crate) fn remove_set_aside(&mut self, at: ShowingIndex, party: Party, policy: &Policy) {
        self.showings[at.position()].set_aside = self.set_aside(at).without(party);
        self.freed.set_free((at, None), true);
        self.update_availability(at, policy);
    }
}
