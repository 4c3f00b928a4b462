//! Deduplicates halls between openings. A venue has many openings, each of which stays available for half a
//! year after its last showing, so duplicate halls would take most of the memory.

use std::collections::{BTreeMap, HashSet};
use std::sync::{Arc, Weak};

use hashbrown::HashMap;
use usher_events::ids::{Hash, PlanName};
use usher_opening::{Hall, Opening};
use usher_spill::{SpillError, SpillFile, SpillHandle};

/// The halls of a partition's openings, by plan digest.
#[derive(Debug, Clone, Default)]
pub(super) struct SharedHalls {
    /// The halls of openings that are in memory.
    in_memory: HashMap<Hash, Weak<Hall>>,
    /// The halls of evicted openings, in the spill file.
    spilled: HashMap<Hash, SpillHandle>,
}

/// The plan digests of an opening's halls, by plan name.
pub(super) type HallDigests = BTreeMap<PlanName, Hash>;

impl SharedHalls {
    /// Replaces each hall of `opening` with the shared instance for the same plan.
    pub(super) fn deduplicate_halls(&mut self, opening: &mut Opening) {
        let halls = opening.halls().iter().map(|(name, hall)| (name.clone(), self.intern(hall))).collect();
        opening.exchange_halls(halls);
    }

    /// Replaces the hall of a newly added plan with the shared instance.
    pub(super) fn deduplicate_new_hall(&mut self, opening: &mut Opening, plan: &PlanName) {
        if let Some(hall) = opening.hall_mut(plan) {
            *hall = self.intern(hall);
        }
    }

    /// Keeps one copy of each plan in memory: returns the hall that already has this plan, or else remembers `hall`.
    fn intern(&mut self, hall: &Arc<Hall>) -> Arc<Hall> {
        if let Some(known) = self.in_memory.get(&hall.plan()).and_then(Weak::upgrade) {
            return known;
        }
        self.in_memory.insert(hall.plan(), Arc::downgrade(hall));
        Arc::clone(hall)
    }

    /// Writes `opening` to the spill file. Its halls are stored separately, each only once.
    pub(super) fn spill_opening(
        &mut self,
        opening: &mut Opening,
        spill_file: &SpillFile,
    ) -> Result<(SpillHandle, HallDigests), SpillError> {
        for hall in opening.halls().values() {
            if !self.spilled.contains_key(&hall.plan()) {
                self.spilled.insert(hall.plan(), spill_file.put(&**hall)?);
            }
        }
        let halls = opening.exchange_halls(BTreeMap::new());
        let spilled = spill_file.put(opening);
        let digests = halls.iter().map(|(name, hall)| (name.clone(), hall.plan())).collect();
        opening.exchange_halls(halls);
        Ok((spilled?, digests))
    }

    /// Loads an opening from the spill file and reattaches its halls.
    pub(super) fn load_opening(
        &mut self,
        spilled: &SpillHandle,
        digests: &HallDigests,
    ) -> Result<Opening, SpillError> {
        let mut opening: Opening = spilled.get()?;
        let halls = digests.iter().map(|(name, plan)| Ok((name.clone(), self.load_hall(plan)?)));
        let halls = halls.collect::<Result<_, SpillError>>()?;
        opening.exchange_halls(halls);
        Ok(opening)
    }

    fn load_hall(&mut self, plan: &Hash) -> Result<Arc<Hall>, SpillError> {
        if let Some(hall) = self.in_memory.get(plan).and_then(Weak::upgrade) {
            return Ok(hall);
        }
        let hall = Arc::new(self.spilled.get(plan).ok_or(SpillError::Damaged)?.get()?);
        self.in_memory.insert(*plan, Arc::downgrade(&hall));
        Ok(hall)
    }

    /// The halls in the spill file, by plan digest.
    pub(super) fn spilled(&self) -> impl Iterator<Item = (&Hash, &SpillHandle)> {
        self.spilled.iter()
    }

    /// Registers halls that are already in a spill file.
    pub(super) fn add_spilled(&mut self, spilled: impl IntoIterator<Item = (Hash, SpillHandle)>) {
        self.spilled.extend(spilled);
    }

    /// Drops the halls that no opening uses. `spilled` lists the halls of the evicted openings.
    pub(super) fn drop_unused<'a>(&mut self, spilled: impl Iterator<Item = &'a HallDigests>) {
        self.in_memory.retain(|_, hall| hall.strong_count() > 0);
        let in_use: HashSet<&Hash> = spilled.flat_map(BTreeMap::values).collect();
        self.spilled.retain(|plan, _| in_use.contains(plan));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_opening;

    fn hall(opening: &Opening) -> &Arc<Hall> {
        opening.halls().values().next().unwrap()
    }

    #[test]
    fn only_openings_with_equal_plans_share_a_hall() {
        let mut halls = SharedHalls::default();
        let openings = [6, 6, 7].map(|seats| {
            let mut opening = test_opening::opening_with_seats(seats);
            let before = serde_json::to_value(&opening).unwrap();
            halls.deduplicate_halls(&mut opening);
            assert_eq!(
                serde_json::to_value(&opening).unwrap(),
                before,
                "sharing must not change the opening"
            );
            opening
        });
        assert!(Arc::ptr_eq(hall(&openings[0]), hall(&openings[1])));
        assert!(!Arc::ptr_eq(hall(&openings[0]), hall(&openings[2])));
        let [first, second, _last] = openings;
        drop((first, second));
        halls.drop_unused([].into_iter());
        assert_eq!(halls.in_memory.len(), 1, "an unused hall must be dropped");
    }

    #[test]
    fn spilled_openings_load_unchanged_and_store_a_shared_hall_once() {
        let spill_file = SpillFile::temporary(&std::env::temp_dir()).unwrap();
        let mut halls = SharedHalls::default();
        let spilled = [6, 6].map(|seats| {
            let mut opening = test_opening::opening_with_seats(seats);
            let before = serde_json::to_value(&opening).unwrap();
            let spilled = halls.spill_opening(&mut opening, &spill_file).unwrap();
            assert_eq!(
                serde_json::to_value(&opening).unwrap(),
                before,
                "spilling must not change the opening"
            );
            (before, spilled)
        });
        assert_eq!(halls.spilled().count(), 1);
        let restored = spilled.map(|(before, (spilled, digests))| {
            let opening = halls.load_opening(&spilled, &digests).unwrap();
            assert_eq!(serde_json::to_value(&opening).unwrap(), before);
            opening
        });
        assert!(Arc::ptr_eq(hall(&restored[0]), hall(&restored[1])));
        halls.drop_unused([].into_iter());
        assert_eq!(halls.spilled().count(), 0, "a hall that no spilled opening uses must be dropped");
    }
}
