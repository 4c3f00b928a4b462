//! Deduplicates seating plans in memory, since most openings use the same halls as others.

use std::collections::HashMap;
use std::sync::{Arc, OnceLock, Weak};

use parking_lot::{Mutex, MutexGuard};
use sha2::{Digest, Sha256};
use usher_events::ids::Hash;
use usher_events::plan::Plan;
use usher_spill::{Extent, SpillError, SpillFile, SpillHandle};

use super::super::NamedHall;
use super::super::hall::Hall;

/// A plan shared between openings, with its seats indexed by id.
#[derive(Debug)]
pub(super) struct SharedPlan {
    /// The hash of the plan's content.
    pub(super) content_hash: Hash,
    pub(super) plan: Plan,
    pub(super) hall: Hall,
    named_hall: OnceLock<NamedHall>,
}

impl SharedPlan {
    fn new(key: Hash, plan: Plan) -> Arc<Self> {
        Arc::new(Self { content_hash: key, hall: Hall::from_plan(&plan), plan, named_hall: OnceLock::new() })
    }

    /// The seats' labels and prices, which are indexed at the first sale.
    pub(super) fn named_hall(&self) -> &NamedHall {
        self.named_hall.get_or_init(|| NamedHall::from_plan(&self.plan))
    }
}

fn content_hash(plan: &Plan) -> Hash {
    // Serialisation should not fail, because the plan was parsed from JSON.
    let text = serde_json::to_vec(plan).unwrap_or_else(|_| format!("{plan:?}").into_bytes());
    Hash(Sha256::digest(text).into())
}

/// The plans of all booking views, by content hash. A plan stays in memory while an opening that is not
/// evicted uses it.
#[derive(Debug, Default)]
pub struct PlanCache(Mutex<HashMap<Hash, PlanCacheEntry>>);

#[derive(Debug, Default)]
struct PlanCacheEntry {
    plan: Weak<SharedPlan>,
    /// The plan's location in the spill file, for reloading evicted openings.
    spill_handle: Option<SpillHandle>,
}

impl PlanCache {
    fn entries(&self) -> MutexGuard<'_, HashMap<Hash, PlanCacheEntry>> {
        self.0.lock()
    }

    /// Returns the shared copy of `plan`, creating it if no equal plan is in memory.
    pub(super) fn intern(&self, plan: Plan) -> Arc<SharedPlan> {
        let key = content_hash(&plan);
        let mut all = self.entries();
        let entry = all.entry(key).or_default();
        entry.plan.upgrade().unwrap_or_else(|| {
            let shared_plan = SharedPlan::new(key, plan);
            entry.plan = Arc::downgrade(&shared_plan);
            shared_plan
        })
    }

    /// Returns the plan with hash `key`, loading it from the spill file if necessary.
    pub(super) fn get(&self, key: &Hash) -> Result<Arc<SharedPlan>, SpillError> {
        let handle = match self.entries().get(key) {
            Some(entry) => match entry.plan.upgrade() {
                Some(shared_plan) => return Ok(shared_plan),
                None => entry.spill_handle.clone(),
            },
            None => None,
        };
        let plan: Plan = handle.ok_or(SpillError::Damaged)?.get()?;
        Ok(self.intern(plan))
    }

    /// Writes a plan to `spill_file` on disk, unless it was written before.
    pub(super) fn spill(&self, shared_plan: &SharedPlan, spill_file: &SpillFile) -> Result<(), SpillError> {
        let is_spilled = |entry: &PlanCacheEntry| entry.spill_handle.is_some();
        if self.entries().get(&shared_plan.content_hash).is_some_and(is_spilled) {
            return Ok(());
        }
        let handle = spill_file.put(&shared_plan.plan)?;
        self.entries().entry(shared_plan.content_hash).or_default().spill_handle = Some(handle);
        Ok(())
    }

    /// Copies the plan with hash `key` to another spill file.
    pub(super) fn copy_to_spill_file(
        &self,
        key: &Hash,
        spill_file: &SpillFile,
    ) -> Result<Extent, SpillError> {
        let handle = self.entries().get(key).and_then(|entry| entry.spill_handle.clone());
        let copy = match handle {
            Some(handle) => spill_file.copy(&handle)?,
            None => spill_file.put(&self.get(key)?.plan)?,
        };
        Ok(copy.extent())
    }

    /// Records where on disk the plan with hash `key` is stored, unless a location is already known.
    pub(super) fn set_spill_handle(&self, key: Hash, handle: SpillHandle) {
        self.entries().entry(key).or_default().spill_handle.get_or_insert(handle);
    }
}
