//! Plans, each kept once: most openings have the halls that others have.

use std::collections::HashMap;
use std::sync::{Arc, Weak};

use parking_lot::{Mutex, MutexGuard};
use sha2::{Digest, Sha256};
use usher_events::ids::Hash;
use usher_events::plan::Plan;
use usher_shelf::{Extent, Fault, Shelf, Shelved};

use super::super::hall::Hall;

/// A plan with its seats by id.
#[derive(Debug)]
pub(super) struct House {
    /// The same for plans that are equal, and for no others.
    pub(super) key: Hash,
    pub(super) plan: Plan,
    pub(super) hall: Hall,
}

impl House {
    fn new(key: Hash, plan: Plan) -> Arc<Self> {
        Arc::new(Self { key, hall: Hall::of(&plan), plan })
    }
}

fn key(plan: &Plan) -> Hash {
    // A plan was JSON, so it can be that again.
    let text = serde_json::to_vec(plan).unwrap_or_else(|_| format!("{plan:?}").into_bytes());
    Hash(Sha256::digest(text).into())
}

/// All plans of the views. One is in memory as long as an opening there needs it.
#[derive(Debug, Default)]
pub(crate) struct Houses(Mutex<HashMap<Hash, Known>>);

#[derive(Debug, Default)]
struct Known {
    house: Weak<House>,
    /// Where it is read from for openings that rested.
    shelved: Option<Shelved>,
}

impl Houses {
    fn known(&self) -> MutexGuard<'_, HashMap<Hash, Known>> {
        self.0.lock()
    }

    /// The house of `plan`; the same for all plans that are equal.
    pub(super) fn of(&self, plan: Plan) -> Arc<House> {
        let key = key(&plan);
        let mut all = self.known();
        let known = all.entry(key).or_default();
        known.house.upgrade().unwrap_or_else(|| {
            let house = House::new(key, plan);
            known.house = Arc::downgrade(&house);
            house
        })
    }

    /// The house that was put on a shelf under `key`.
    pub(super) fn get(&self, key: &Hash) -> Result<Arc<House>, Fault> {
        let shelved = match self.known().get(key) {
            Some(known) => match known.house.upgrade() {
                Some(house) => return Ok(house),
                None => known.shelved.clone(),
            },
            None => None,
        };
        let plan: Plan = shelved.ok_or(Fault::Damaged)?.get()?;
        Ok(self.of(plan))
    }

    /// Puts a house on `shelf`, if it is on none.
    pub(super) fn put(&self, house: &House, shelf: &Shelf) -> Result<(), Fault> {
        let is_there = |known: &Known| known.shelved.is_some();
        if self.known().get(&house.key).is_some_and(is_there) {
            return Ok(());
        }
        let shelved = shelf.put(&house.plan)?;
        self.known().entry(house.key).or_default().shelved = Some(shelved);
        Ok(())
    }

    /// Puts the house under `key` on another shelf, too.
    pub(super) fn copy(&self, key: &Hash, shelf: &Shelf) -> Result<Extent, Fault> {
        let shelved = self.known().get(key).and_then(|known| known.shelved.clone());
        let copy = match shelved {
            Some(shelved) => shelf.copy(&shelved)?,
            None => shelf.put(&self.get(key)?.plan)?,
        };
        Ok(copy.extent())
    }

    /// Notes where the house under `key` is.
    pub(super) fn know(&self, key: Hash, shelved: Shelved) {
        self.known().entry(key).or_default().shelved.get_or_insert(shelved);
    }
}
