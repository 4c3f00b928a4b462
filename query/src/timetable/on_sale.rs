//! Decides which of the index's showings are on sale. Only an opening's status knows when its sales end, and all lists of
//! the timetable use this one test, so that no film or day is listed without a showing.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::Arc;

use usher_events::ids::OpeningId;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_http::problem::Problem;
use usher_projector::queue::OpeningStatus;

use super::Positions;
use super::index::{Run, Screening};
use crate::state::QueryState;
use crate::views::after::AfterParam;
use crate::views::cache::{CACHE_TTL, Freshness};

/// A run with at least one showing that is on sale, or will be when its opening opens.
pub(super) struct RunOnSale<'a> {
    pub(super) run: &'a Run,
    status: Arc<OpeningStatus>,
    now: Timestamp,
}

impl<'a> RunOnSale<'a> {
    pub(super) fn new(run: &'a Run, status: &Arc<OpeningStatus>, now: Timestamp) -> Option<Self> {
        let found = Self { run, status: Arc::clone(status), now };

        (status.state != OpeningState::Closed && found.screenings().next().is_some()).then_some(found)
    }

    /// The showings that are on sale, by start.
    pub(super) fn screenings(&self) -> impl Iterator<Item = &'a Screening> + Clone {
        self.run
            .upcoming(self.now)
            .filter(|it| self.now < self.status.policy.sold_until(it.starts_at, Some(it.ends_at)))
    }
}

impl QueryState {
    /// Returns those of `runs` that are on sale, and lowers `positions` to those of the statuses that it has read.
    pub(super) async fn runs_on_sale<'a>(
        &self,
        runs: Vec<&'a Run>,
        after: &AfterParam,
        positions: &mut Positions,
    ) -> Result<Vec<RunOnSale<'a>>, Problem> {
        let now = Timestamp::now();
        let mut statuses = BTreeMap::<&OpeningId, _>::new();
        let mut on_sale = Vec::new();

        for run in runs {
            if let Entry::Vacant(entry) = statuses.entry(&run.opening) {
                let partition = self.partition_of(&run.opening);
                let freshness = Freshness { at_least: after.position(partition), max_staleness: CACHE_TTL };
                let cached = self.queue_status(&run.opening, partition, freshness).await?;

                positions.include(partition, cached.position);
                entry.insert(cached.value.status.clone());
            }

            let status = statuses[&run.opening].as_ref();
            on_sale.extend(status.and_then(|status| RunOnSale::new(run, status, now)));
        }
        Ok(on_sale)
    }
}
