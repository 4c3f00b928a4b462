//! The lobby's end and its draw, computed again from what was published.

use usher_events::event::{Beacon, DrawHeld, LobbyClosed, OpeningScheduled};
use usher_events::ids::{Hash, Ticket};

use super::Broken;
use crate::draw;

/// What the draw rests on.
#[derive(Debug, Default)]
pub(super) struct Lobby {
    commitment: Option<Hash>,
    beacon: Option<Beacon>,
    cohort: Vec<Ticket>,
    root: Hash,
}

impl Lobby {
    pub(super) fn scheduled(&mut self, event: &OpeningScheduled) {
        self.commitment = Some(event.seed_commitment);
        self.beacon.clone_from(&event.beacon);
    }

    /// The lobby closed with these in it; how many they were.
    pub(super) fn closed(
        &mut self,
        event: &LobbyClosed,
        mut cohort: Vec<Ticket>,
        broken: &mut Vec<Broken>,
    ) -> u32 {
        cohort.sort_unstable();
        let count = u32::try_from(cohort.len()).unwrap_or(u32::MAX);
        let root = draw::root_of(&cohort);
        if (event.cohort_root, event.count) != (root, count) {
            let (told, told_count) = (event.cohort_root, event.count);
            broken.push(Broken::Lobby { told, told_count, root, count });
        }
        (self.cohort, self.root) = (cohort, event.cohort_root);
        count
    }

    /// Draws again; who is in which place then.
    pub(super) fn drawn(&mut self, event: &DrawHeld, broken: &mut Vec<Broken>) -> Vec<Ticket> {
        if self.commitment.is_some_and(|commitment| !draw::opens(&event.seed, &commitment)) {
            broken.push(Broken::Seed);
        }
        if let Err(fault) = self.beacon_is_named(event) {
            broken.push(Broken::Beacon { fault });
        }
        let beacon = event.beacon.as_ref().map(|value| &value.randomness);
        let order = draw::order_of(&event.seed, &self.root, beacon, std::mem::take(&mut self.cohort));
        let root = draw::root_of(&order);
        if root != event.order_root {
            broken.push(Broken::DrawnOrder { told: event.order_root, root });
        }
        order
    }

    /// The random number is the signed one of the round that was named before.
    fn beacon_is_named(&self, event: &DrawHeld) -> Result<(), String> {
        match (&self.beacon, &event.beacon) {
            (None, None) => Ok(()),
            (Some(named), Some(value)) if (&named.source, named.round) == (&value.source, value.round) => {
                draw::is_signed(named, value)
            }
            (Some(named), Some(value)) => Err(format!(
                "round {} of {} was taken, and round {} of {} was named",
                value.round, value.source, named.round, named.source
            )),
            (Some(_), None) => Err("one was named, and none was taken".to_owned()),
            (None, Some(_)) => Err("none was named, and one was taken".to_owned()),
        }
    }
}
