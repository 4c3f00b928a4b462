//! Reads the till a few days at a time, so that a chain's year never has to fit in memory.
//!
//! It first finds the openings and venues whose money the caller may read, and then asks the views only for those venues.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::sync::Arc;

use futures::stream::{self, BoxStream};
use futures::{StreamExt, TryStreamExt};
use jiff::ToSpan;
use usher_events::calendar::BusinessDay;
use usher_events::halls::ShownNames;
use usher_events::ids::OpeningId;
use usher_events::till::{KeyTill, KeyTillLine, TillLine};
use usher_http::as_of::AsOf;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::directory::{KeyTillFilter, OpeningSelection};
use usher_projector::store::{self, ViewError};
use usher_projector::till::TillSource;

use super::{KeyLineDocument, NamedTillLine};
use crate::callers::DeploymentStaff;
use crate::directory::{VenueKey, latest_names};
use crate::state::{QueryState, view_unavailable};
use crate::views::after::{AfterParam, RequiredViews, view_behind_error};
use crate::views::cache::Freshness;

/// A page's days times its venues. On one day, a venue has a few lines in each opening that is on sale.
const VENUE_DAYS_PER_PAGE: usize = 500;

pub(super) type Pages<Line> = BoxStream<'static, Result<Vec<Line>, Problem>>;

/// The lines of the till that one request selects.
pub(super) struct TillPages {
    state: QueryState,
    days: RangeInclusive<BusinessDay>,
    /// What the caller may read, without rehearsals.
    sources: BTreeSet<TillSource>,
    /// The spellings of the requested venues.
    venues: BTreeSet<String>,
    names: ShownNames,
    /// `None` while the directory is unavailable.
    by_key: Option<KeyLines>,
    /// Every page includes at least the records before these positions.
    pub(super) as_of: AsOf,
}

#[derive(Clone)]
struct KeyLines {
    filter: KeyTillFilter,
    directory_as_of: AsOf,
}

impl TillPages {
    pub(super) async fn find(
        state: QueryState,
        staff: &DeploymentStaff,
        days: RangeInclusive<BusinessDay>,
        venue: Option<VenueKey>,
        after: &AfterParam,
    ) -> Result<Arc<Self>, Problem> {
        let as_of = state.wait_for_till(after).await?;
        let directory_as_of = state.wait_for_directory(after).await.ok();
        let venue_key = venue.as_ref().map(|VenueKey(key)| key.as_str());
        let found = state.till.till_sources(&days, venue_key).await.map_err(view_unavailable)?;

        let mut till = Self {
            state,
            days,
            sources: BTreeSet::new(),
            venues: BTreeSet::new(),
            names: ShownNames::default(),
            by_key: None,
            as_of,
        };
        till.add_sources(staff, found).await?;
        till.venues = till.sources.iter().map(|source| source.venue.clone()).collect();

        if let Some(directory_as_of) = directory_as_of {
            let mut filter = KeyTillFilter::Venues(till.venues.clone());
            if venue.is_some() {
                filter = till.follow_keys(staff, &filter).await?;
            }
            till.by_key = Some(KeyLines { filter, directory_as_of });
        }

        till.names = till.state.with_current_names(std::mem::take(&mut till.names)).await;
        Ok(Arc::new(till))
    }

    /// Adds those of `found` that `staff` may read and that are no rehearsals, with their openings' names for venues.
    async fn add_sources(
        &mut self,
        staff: &DeploymentStaff,
        mut found: BTreeSet<TillSource>,
    ) -> Result<(), Problem> {
        found.retain(|it| !self.sources.contains(it) && staff.covers(&it.opening, Some(&it.venue)));
        let mut openings = Vec::from_iter(found.iter().map(|source| source.opening.clone()));
        openings.dedup();

        let entries = self.state.directory_entries(OpeningSelection::Named(&openings)).await?;
        self.names.merge(&latest_names(&entries));

        let mut rehearsals = BTreeSet::new();
        for opening in openings {
            let is_rehearsal = match entries.get(&opening) {
                Some(entry) => entry.is_rehearsal,
                None => self.state.is_rehearsal_in_queue_view(&opening).await?,
            };
            rehearsals.extend(is_rehearsal.then_some(opening));
        }

        self.sources.extend(found.into_iter().filter(|source| !rehearsals.contains(&source.opening)));
        Ok(())
    }

    /// Selects all lines of the caller and of the keys that moved money `at_venue`, because a drawer also holds what its key
    /// took for other venues.
    async fn follow_keys(
        &mut self,
        staff: &DeploymentStaff,
        at_venue: &KeyTillFilter,
    ) -> Result<KeyTillFilter, Problem> {
        let directory = &self.state.directory;
        let found = directory.key_till_sources(&self.days, at_venue).await.map_err(view_unavailable)?;
        let keys = found.into_iter().filter(|(source, _)| self.sources.contains(source)).map(|(_, key)| key);
        let filter = KeyTillFilter::Keys(keys.chain([staff.key_name.clone()]).collect());

        let found = directory.key_till_sources(&self.days, &filter).await.map_err(view_unavailable)?;
        self.add_sources(staff, found.into_iter().map(|(source, _)| source).collect()).await?;
        Ok(filter)
    }

    /// Returns the lines of `till`, earliest day first.
    pub(super) fn lines(self: &Arc<Self>) -> Pages<NamedTillLine> {
        let till = Arc::clone(self);
        let read = move |days| Arc::clone(&till).read_lines(days);
        self.periods(self.venues.len()).and_then(read).boxed()
    }

    /// Returns the lines of `by_key`, earliest day first, unless they are unavailable.
    pub(super) fn key_lines(self: &Arc<Self>) -> Option<Pages<KeyLineDocument>> {
        let wanted = self.by_key.clone()?;
        let venue_count = BTreeSet::from_iter(self.sources.iter().map(|source| &source.venue)).len();

        let till = Arc::clone(self);
        let read = move |days| Arc::clone(&till).read_key_lines(days, wanted.clone());
        Some(self.periods(venue_count).and_then(read).boxed())
    }

    /// Splits the days into pages.
    fn periods(
        &self,
        venue_count: usize,
    ) -> BoxStream<'static, Result<RangeInclusive<BusinessDay>, Problem>> {
        let all = self.days.start().series(1.day()).take_while(|day| day <= self.days.end());
        let all = Vec::from_iter(all);

        let pages = all.chunks((VENUE_DAYS_PER_PAGE / venue_count.max(1)).max(1));
        let periods = Vec::from_iter(pages.filter_map(|days| Some(*days.first()?..=*days.last()?)));
        stream::iter(periods).map(Ok).boxed()
    }

    async fn read_lines(
        self: Arc<Self>,
        days: RangeInclusive<BusinessDay>,
    ) -> Result<Vec<NamedTillLine>, Problem> {
        let view = &self.state.till;
        let found = view.till_lines(&days, &self.venues).await.map_err(view_unavailable)?;

        let positions = view.till_positions(self.state.config.partitions).await.map_err(view_unavailable)?;
        self.check_still_complete("till", &self.as_of, |partition| {
            positions.get(partition as usize).copied()
        })?;

        let readable = found.into_iter().filter(|(opening, line)| self.includes(opening, line));
        Ok(NamedTillLine::all(readable.map(|(_, line)| line), &self.names))
    }

    async fn read_key_lines(
        self: Arc<Self>,
        days: RangeInclusive<BusinessDay>,
        wanted: KeyLines,
    ) -> Result<Vec<KeyLineDocument>, Problem> {
        let view = &self.state.directory;
        let found = view.key_till(&days, &wanted.filter).await.map_err(view_unavailable)?;

        let progress = view.progress().await.map_err(view_unavailable)?;
        let position_of = |partition| progress.get(&partition).map(|it| it.directory);
        self.check_still_complete("directory", &wanted.directory_as_of, position_of)?;

        let readable = found.into_iter().filter(|(opening, it)| self.includes(opening, &it.line));
        let document = |KeyTillLine { key, line }: &KeyTillLine| KeyLineDocument {
            key: key.clone(),
            named: NamedTillLine::new(line, &self.names),
        };
        Ok(KeyTill::from_iter(readable.map(|(_, it)| it)).lines().iter().map(document).collect())
    }

    fn includes(&self, opening: &OpeningId, line: &TillLine) -> bool {
        self.sources.contains(&TillSource::of(opening, line))
    }

    /// Fails if `view` has been cleared or has gone back since `as_of`, because a page would then lack money.
    fn check_still_complete(
        &self,
        view: &'static str,
        as_of: &AsOf,
        position_of: impl Fn(Partition) -> Option<Offset>,
    ) -> Result<(), Problem> {
        for &(partition, expected) in as_of.positions() {
            self.state.rebuild_tracker.ensure_not_rebuilding(partition, &[view])?;
            if position_of(partition).unwrap_or(0) < expected {
                return Err(view_behind_error(partition, expected));
            }
        }
        Ok(())
    }
}

impl QueryState {
    /// Waits until the till has reached `after` and the booking view, so that it lacks no sale that staff can see.
    async fn wait_for_till(&self, after: &AfterParam) -> Result<AsOf, Problem> {
        let partitions = self.config.partitions;
        for partition in 0..partitions {
            self.require_filled(partition, RequiredViews::Both).await?;
            self.wait_for_position(partition, after.position(partition), RequiredViews::Both).await?;
        }

        let mut positions = Vec::new();
        for partition in 0..partitions {
            let booked = self.bookings.reached(partition).await.map_err(view_unavailable)?;
            let read = || async {
                let all = self.till.till_positions(partitions).await?;
                let position = all.get(partition as usize).copied().unwrap_or(0);
                Ok::<_, ViewError>(store::AsOf { position, takeover: None, value: () })
            };
            let reached = self.poll_until_position("till", partition, booked.position, read).await?;
            positions.push((partition, reached.position));
        }
        Ok(AsOf::several(positions))
    }

    /// For an opening that is not in the directory yet.
    async fn is_rehearsal_in_queue_view(&self, opening: &OpeningId) -> Result<bool, Problem> {
        let queue = self.queue_status(opening, self.partition_of(opening), Freshness::at_least(0)).await?;
        Ok(queue.value.status.as_ref().is_some_and(|status| status.is_rehearsal))
    }
}
