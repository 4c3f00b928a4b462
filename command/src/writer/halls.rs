//! Halls that openings have in common, each kept once. A house has many
//! openings, and each of them answers for half a year after its last showing:
//! its halls would be most of what it takes.

use std::collections::{BTreeMap, HashSet};
use std::sync::{Arc, Weak};

use hashbrown::HashMap;
use usher_events::ids::{Hash, PlanName};
use usher_opening::{Hall, Opening};
use usher_shelf::{Fault, Shelf, Shelved};

/// The halls that openings have, by their plans' digests.
#[derive(Debug, Clone, Default)]
pub(super) struct Halls {
    /// Those of openings in memory.
    here: HashMap<Hash, Weak<Hall>>,
    /// Those of openings that are on the shelf.
    shelved: HashMap<Hash, Shelved>,
}

/// An opening's halls: the digests of their plans.
pub(super) type HallsOf = BTreeMap<PlanName, Hash>;

impl Halls {
    /// Gives `opening` the halls that others have of the same plans.
    pub(super) fn share(&mut self, opening: &mut Opening) {
        let halls = opening.halls().iter().map(|(name, hall)| (name.clone(), self.known(hall))).collect();
        opening.exchange_halls(halls);
    }

    /// The same for a plan that has just been added.
    pub(super) fn share_new(&mut self, opening: &mut Opening, plan: &PlanName) {
        if let Some(hall) = opening.hall_mut(plan) {
            *hall = self.known(hall);
        }
    }

    /// The hall that is known of the same plan; this one, if none is.
    fn known(&mut self, hall: &Arc<Hall>) -> Arc<Hall> {
        if let Some(known) = self.here.get(&hall.plan()).and_then(Weak::upgrade) {
            return known;
        }
        self.here.insert(hall.plan(), Arc::downgrade(hall));
        Arc::clone(hall)
    }

    /// Puts `opening` on the shelf; its halls beside it, each of them once.
    pub(super) fn shelve(
        &mut self,
        opening: &mut Opening,
        shelf: &Shelf,
    ) -> Result<(Shelved, HallsOf), Fault> {
        for hall in opening.halls().values() {
            if !self.shelved.contains_key(&hall.plan()) {
                self.shelved.insert(hall.plan(), shelf.put(&**hall)?);
            }
        }
        let halls = opening.exchange_halls(BTreeMap::new());
        let shelved = shelf.put(opening);
        let of = halls.iter().map(|(name, hall)| (name.clone(), hall.plan())).collect();
        opening.exchange_halls(halls);
        Ok((shelved?, of))
    }

    /// Takes an opening from the shelf, as it was.
    pub(super) fn take(&mut self, shelved: &Shelved, of: &HallsOf) -> Result<Opening, Fault> {
        let mut opening: Opening = shelved.get()?;
        let halls = of.iter().map(|(name, plan)| Ok((name.clone(), self.find(plan)?)));
        let halls = halls.collect::<Result<_, Fault>>()?;
        opening.exchange_halls(halls);
        Ok(opening)
    }

    fn find(&mut self, plan: &Hash) -> Result<Arc<Hall>, Fault> {
        if let Some(hall) = self.here.get(plan).and_then(Weak::upgrade) {
            return Ok(hall);
        }
        let hall = Arc::new(self.shelved.get(plan).ok_or(Fault::Damaged)?.get()?);
        self.here.insert(*plan, Arc::downgrade(&hall));
        Ok(hall)
    }

    /// Those that are on the shelf.
    pub(super) fn shelved(&self) -> impl Iterator<Item = (&Hash, &Shelved)> {
        self.shelved.iter()
    }

    /// These are on a shelf, too.
    pub(super) fn know(&mut self, shelved: impl IntoIterator<Item = (Hash, Shelved)>) {
        self.shelved.extend(shelved);
    }

    /// Forgets those that no opening has any more; `shelved` are those of
    /// openings on the shelf.
    pub(super) fn forget<'a>(&mut self, shelved: impl Iterator<Item = &'a HallsOf>) {
        self.here.retain(|_, hall| hall.strong_count() > 0);
        let had: HashSet<&Hash> = shelved.flat_map(BTreeMap::values).collect();
        self.shelved.retain(|plan, _| had.contains(plan));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene;

    fn hall(opening: &Opening) -> &Arc<Hall> {
        opening.halls().values().next().unwrap()
    }

    #[test]
    fn equal_plans_are_one_hall_and_others_are_not() {
        let mut halls = Halls::default();
        let openings = [6, 6, 7].map(|seats| {
            let mut opening = scene::opening(seats);
            let before = serde_json::to_value(&opening).unwrap();
            halls.share(&mut opening);
            assert_eq!(serde_json::to_value(&opening).unwrap(), before, "it is what it was");
            opening
        });
        assert!(Arc::ptr_eq(hall(&openings[0]), hall(&openings[1])));
        assert!(!Arc::ptr_eq(hall(&openings[0]), hall(&openings[2])));
        let [first, second, _last] = openings;
        drop((first, second));
        halls.forget([].into_iter());
        assert_eq!(halls.here.len(), 1, "a hall that nobody has is forgotten");
    }

    #[test]
    fn openings_on_a_shelf_come_back_as_they_were_and_have_their_hall_there_once() {
        let shelf = Shelf::passing(&std::env::temp_dir()).unwrap();
        let mut halls = Halls::default();
        let shelved = [6, 6].map(|seats| {
            let mut opening = scene::opening(seats);
            let before = serde_json::to_value(&opening).unwrap();
            let shelved = halls.shelve(&mut opening, &shelf).unwrap();
            assert_eq!(serde_json::to_value(&opening).unwrap(), before, "it is there still");
            (before, shelved)
        });
        assert_eq!(halls.shelved().count(), 1);
        let back = shelved.map(|(before, (shelved, of))| {
            let opening = halls.take(&shelved, &of).unwrap();
            assert_eq!(serde_json::to_value(&opening).unwrap(), before);
            opening
        });
        assert!(Arc::ptr_eq(hall(&back[0]), hall(&back[1])));
        halls.forget([].into_iter());
        assert_eq!(halls.shelved().count(), 0, "nobody on the shelf has it any more");
    }
}
