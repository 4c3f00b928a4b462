//! Questions across openings, answered from the directory view.

pub(crate) mod overlaps;
mod search;
mod timetable;
mod venues;

use std::collections::BTreeMap;
use std::sync::Arc;

use parking_lot::Mutex;
use serde::Deserialize;
use tokio::time::{Instant, sleep};
use usher_events::halls::ShownNames;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_events::venues::name_key;
use usher_http::as_of::AsOf;
use usher_http::problem::{Problem, ProblemType};
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::directory::{DirectoryEntries, DirectoryProgress, OpeningSelection};
use utoipa_axum::router::OpenApiRouter;

use crate::state::{QueryState, view_unavailable};
use crate::views::after::{AfterParam, POLL_INTERVAL, RequiredViews, view_behind_error};
use crate::views::cache::{CacheSlot, Cached, Freshness};

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    venues::routes().merge(timetable::routes()).merge(overlaps::routes()).merge(search::routes())
}

/// A venue's name in a query, normalised.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(from = "String")]
pub(crate) struct VenueKey(pub(crate) String);

impl From<String> for VenueKey {
    fn from(name: String) -> Self {
        Self(name_key(&name))
    }
}

/// Comma-separated beginnings of opening ids. The empty text matches all.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize)]
pub(crate) struct Prefixes(String);

impl Prefixes {
    pub(crate) fn matches(&self, opening: &OpeningId) -> bool {
        self.0.split(',').any(|prefix| opening.as_str().starts_with(prefix))
    }
}

#[derive(Debug)]
pub(crate) struct CurrentOpenings {
    pub(crate) entries: DirectoryEntries,
    pub(crate) names: ShownNames,
    pub(crate) as_of: AsOf,
}

/// Returns the current name of each venue and hall that was renamed in any opening of `entries`, except in a rehearsal.
pub(crate) fn latest_names(entries: &DirectoryEntries) -> ShownNames {
    let mut names = ShownNames::default();
    entries.values().filter(|entry| !entry.is_rehearsal).for_each(|entry| names.merge(&entry.names));
    names
}

type Progress = BTreeMap<Partition, DirectoryProgress>;

#[derive(Debug, Default)]
pub(crate) struct DirectoryCache {
    /// The progress, and when its read began.
    progress: tokio::sync::Mutex<Option<(Progress, Instant)>>,
    /// Its position is the sum of the partitions' positions.
    current: CacheSlot<CurrentOpenings>,
    /// A position that the directory did not reach in time. Until it does, requests fail without waiting.
    missed: Mutex<Option<(Partition, Offset)>>,
}

fn filling_error() -> Problem {
    Problem::of(ProblemType::ViewFilling)
        .detail("the directory of openings is behind the log; it needs a running projector of this release")
}

impl QueryState {
    pub(crate) async fn directory_entries(
        &self,
        selection: OpeningSelection<'_>,
    ) -> Result<DirectoryEntries, Problem> {
        let read = async { self.directory.entries(selection).await.map_err(view_unavailable) };
        self.booking_view_breaker.guard(read).await
    }

    /// Adds the names of the current openings to `names`, because a rename does not reach the openings that are over.
    /// While the directory is unavailable, a report is served with the names that it has.
    pub(crate) async fn with_current_names(&self, mut names: ShownNames) -> ShownNames {
        if let Ok(entries) = self.directory_entries(OpeningSelection::CurrentAt(Timestamp::now())).await {
            names.merge(&latest_names(&entries));
        }
        names
    }

    /// Returns the progress as of `since` or later. One read serves all requests that wait for it.
    async fn directory_progress(&self, since: Instant) -> Result<Progress, Problem> {
        let read = async {
            let mut known = self.directory_cache.progress.lock().await;
            if let Some((progress, _)) = known.as_ref().filter(|(_, read_at)| *read_at > since) {
                return Ok(progress.clone());
            }

            let read_at = Instant::now();
            let progress = self.directory.progress().await.map_err(view_unavailable)?;
            *known = Some((progress.clone(), read_at));
            Ok(progress)
        };
        self.booking_view_breaker.guard(read).await
    }

    /// Waits until the directory has reached `after` and the booking view, so that it lacks nothing that staff can see.
    pub(crate) async fn wait_for_directory(&self, after: &AfterParam) -> Result<AsOf, Problem> {
        for partition in 0..self.config.partitions {
            self.rebuild_tracker.ensure_not_rebuilding(partition, &["directory"])?;
            self.require_filled(partition, RequiredViews::Booking).await?;
            self.wait_for_position(partition, after.position(partition), RequiredViews::Booking).await?;
        }

        let started_at = Instant::now();
        let mut progress = self.directory_progress(started_at).await?;
        let targets = Vec::from_iter(progress.iter().map(|(partition, it)| (*partition, it.booking)));
        loop {
            let is_behind = |(partition, target): &(Partition, Offset)| {
                progress.get(partition).is_some_and(|it| it.directory < it.booking.min(*target))
            };
            let Some((partition, target)) = targets.iter().copied().find(is_behind) else {
                return Ok(AsOf::several(targets));
            };
            if self.directory_cache.missed.lock().as_ref().is_some_and(is_behind) {
                return Err(filling_error());
            }
            if started_at.elapsed() >= self.config.after_timeout {
                *self.directory_cache.missed.lock() = Some((partition, target));
                return Err(view_behind_error(partition, target));
            }

            let since = Instant::now();
            sleep(POLL_INTERVAL).await;
            progress = self.directory_progress(since).await?;
        }
    }

    /// Returns the current openings, with every change that the booking view has.
    pub(crate) async fn current_openings(
        &self,
        after: &AfterParam,
    ) -> Result<Arc<Cached<CurrentOpenings>>, Problem> {
        let as_of = self.wait_for_directory(after).await?;
        let position = as_of.positions().iter().map(|(_, position)| position).sum();

        let read = |_| async {
            let entries = self.directory_entries(OpeningSelection::CurrentAt(Timestamp::now())).await?;
            Ok((CurrentOpenings { names: latest_names(&entries), entries, as_of }, position))
        };
        self.directory_cache.current.get(Freshness::latest(position), read).await
    }

    /// Like [`Self::current_openings`], but up to a second old, for the routes that anybody may call.
    pub(crate) async fn recent_openings(
        &self,
        after: &AfterParam,
    ) -> Result<Arc<Cached<CurrentOpenings>>, Problem> {
        let has_reached =
            |as_of: &AsOf| (0..self.config.partitions).all(|it| as_of.covers(it, after.position(it)));
        match self.directory_cache.current.fresh_entry(Freshness::latest(0)) {
            Some(cached) if has_reached(&cached.value.as_of) => Ok(cached),
            _ => self.current_openings(after).await,
        }
    }
}
