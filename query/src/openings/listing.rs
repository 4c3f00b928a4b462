//! The list of openings: whole, only those that are on or to come, or by pages.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use futures::future::try_join_all;
use futures::{StreamExt, TryStreamExt, stream};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use utoipa::ToSchema;

use crate::response::PreparedResponse;
use crate::state::{QueryState, view_unavailable};
use crate::status::{CachedStatus, StatusDocument, is_rehearsal};
use crate::views::after::AfterParam;
use crate::views::cache::{CACHE_TTL, CacheSlot, Cached, Freshness};

/// The most openings on a page.
const MAX_PAGE_SIZE: usize = 100;
/// How many lists are kept: strangers choose what they ask for.
const MAX_CACHED_LISTS: usize = 16;
/// How many openings are read at once.
const MAX_CONCURRENT_READS: usize = 16;
/// Lists are made once a second, however much happens in their openings.
const LIST_FRESHNESS: Freshness = Freshness { at_least: 0, max_staleness: CACHE_TTL };

/// Which openings are asked for, and how.
#[derive(Debug, Clone, PartialEq, Eq, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ListQuery {
    closed: Option<bool>,
    #[serde(default)]
    compact: bool,
    #[serde(default)]
    rehearsals: bool,
    limit: Option<usize>,
    cursor: Option<OpeningId>,
    after: Option<AsOf>,
}

/// The matching openings.
#[derive(Serialize, ToSchema)]
pub(crate) struct OpeningsDocument<'a> {
    /// The status of each opening, ordered by id.
    #[schema(value_type = Vec<StatusDocument<'static>>)]
    openings: Vec<Box<RawValue>>,
    /// The `cursor` of the next page; null on the last page. Present only when paginating.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "concert-2026")]
    next: Option<Option<&'a OpeningId>>,
    #[schema(value_type = String, example = "3.1042_7.12")]
    as_of: AsOf,
}

/// A list with what it is true of.
#[derive(Debug)]
pub(crate) struct PreparedList {
    pub(crate) ready: PreparedResponse,
    as_of: AsOf,
}

impl PreparedList {
    fn covers(&self, (partition, position): (Partition, Offset)) -> bool {
        self.as_of.covers(partition, position)
    }
}

/// Openings by their names, in order.
#[derive(Debug)]
pub(crate) struct OpeningIds {
    openings: Vec<OpeningId>,
    /// By partition, how far the view was that told them, where it says so.
    positions: BTreeMap<Partition, Offset>,
}

/// The lists that were asked for lately, and the names that they are made of.
#[derive(Debug, Default)]
pub(crate) struct OpeningListCache {
    recent: Mutex<Vec<(ListQuery, Arc<CacheSlot<PreparedList>>)>>,
    all: CacheSlot<OpeningIds>,
    current: CacheSlot<OpeningIds>,
}

impl OpeningListCache {
    /// The slot of what is asked for; the one that was not asked for the
    /// longest makes room.
    fn slot(&self, query: &ListQuery) -> Arc<CacheSlot<PreparedList>> {
        let mut cached = self.recent.lock();
        let existing = cached.iter().position(|(existing, _)| existing == query).map(|at| cached.remove(at));
        let newest = existing.unwrap_or_else(|| (query.clone(), Arc::default()));
        let slot = Arc::clone(&newest.1);
        cached.truncate(MAX_CACHED_LISTS - 1);
        cached.insert(0, newest);
        slot
    }
}

impl ListQuery {
    /// What is wanted, apart from when; and since when.
    fn split_off_after(mut self) -> Result<(Self, AfterParam), Problem> {
        let after = AfterParam::new(self.after.take());
        if self.limit.is_some_and(|limit| !(1..=MAX_PAGE_SIZE).contains(&limit)) {
            let message = format!("a page has from 1 to {MAX_PAGE_SIZE} openings");
            return Err(Problem::invalid("limit", message));
        }
        if self.cursor.is_some() {
            self.limit.get_or_insert(MAX_PAGE_SIZE);
        }
        Ok((self, after))
    }
}

impl QueryState {
    /// All openings that there ever were.
    async fn all_opening_ids(&self, freshness: Freshness) -> Result<Arc<Cached<OpeningIds>>, Problem> {
        let read = |_| async {
            let openings = self.queues.openings().await.map_err(view_unavailable)?;
            Ok((OpeningIds { openings, positions: BTreeMap::new() }, 0))
        };
        self.lists.all.get(freshness, read).await
    }

    /// The openings that are on or to come.
    async fn current_opening_ids(&self, freshness: Freshness) -> Result<Arc<Cached<OpeningIds>>, Problem> {
        let read = |_| async {
            let partitions = 0..self.config.partitions;
            let found = try_join_all(partitions.clone().map(|partition| self.queues.current(partition)));
            let found = found.await.map_err(view_unavailable)?;
            let positions = partitions.zip(found.iter().map(|found| found.position));
            let positions = positions.filter(|(_, position)| *position > 0).collect();
            let mut openings: Vec<_> = found.into_iter().flat_map(|found| found.value).collect();
            openings.sort_unstable();
            Ok((OpeningIds { openings, positions }, 0))
        };
        self.lists.current.get(freshness, read).await
    }

    /// The openings of a list by their names, and what is known of how far
    /// their partitions are.
    async fn opening_ids(
        &self,
        closed: Option<bool>,
        freshness: Freshness,
    ) -> Result<(Vec<OpeningId>, BTreeMap<Partition, Offset>), Problem> {
        let Some(closed) = closed else {
            let all = self.all_opening_ids(freshness).await?;
            return Ok((all.value.openings.clone(), BTreeMap::new()));
        };
        let current = self.current_opening_ids(freshness).await?;
        let OpeningIds { openings, positions } = &current.value;
        if !closed {
            return Ok((openings.clone(), positions.clone()));
        }
        let all = self.all_opening_ids(freshness).await?;
        let current: HashSet<_> = openings.iter().collect();
        let closed = all.value.openings.iter().filter(|opening| !current.contains(opening));
        Ok((closed.cloned().collect(), positions.clone()))
    }

    async fn build_list(
        &self,
        query: &ListQuery,
        after: &AfterParam,
        freshness: Freshness,
    ) -> Result<PreparedList, Problem> {
        let (mut ids, mut positions) = self.opening_ids(query.closed, freshness).await?;
        // Those that their ids give away take no room on a page.
        ids.retain(|name| query.rehearsals || !is_rehearsal(name, ""));
        if let Some(cursor) = &query.cursor {
            ids.drain(..ids.partition_point(|name| name <= cursor));
        }
        let limit = query.limit.unwrap_or(usize::MAX);
        let next = query.limit.map(|limit| ids.get(limit).and_then(|_| ids.get(limit - 1)).cloned());
        ids.truncate(limit);
        let status = |opening: OpeningId| async move {
            let partition = self.partition_of(&opening);
            let freshness = Freshness::latest(after.position(partition));
            Ok::<_, Problem>((partition, self.status(&opening, partition, freshness).await?))
        };
        let statuses: Vec<_> =
            stream::iter(ids).map(status).buffered(MAX_CONCURRENT_READS).try_collect().await?;
        let (mut openings, mut contents) = (Vec::new(), Vec::new());
        for (partition, cached) in &statuses {
            let position = positions.entry(*partition).or_insert(cached.position);
            *position = cached.position.min(*position);
            // What has just come or closed may be among the others' names.
            let is_wanted =
                |status: &&CachedStatus| query.closed.is_none_or(|closed| closed == status.is_closed());
            let Some(status) = cached.value.as_ref().filter(is_wanted) else { continue };
            if status.is_rehearsal() && !query.rehearsals {
                continue;
            }
            let Some(body) = &status.prepared(query.compact)?.body else { continue };
            openings.push(serde_json::from_slice(body).map_err(Problem::internal)?);
            contents.push(status.content_hash);
        }
        let as_of = AsOf::several(positions.into_iter().collect());
        let document = OpeningsDocument { openings, next: next.as_ref().map(Option::as_ref), as_of };
        let ready = PreparedResponse::with_weak_etag(&document, &(&contents, &next, query.compact))?;
        Ok(PreparedList { ready, as_of: document.as_of })
    }

    /// The list that is asked for, one for all who ask for the same.
    pub(crate) async fn cached_list(&self, query: ListQuery) -> Result<Arc<Cached<PreparedList>>, Problem> {
        let (query, after) = query.split_off_after()?;
        for partition in 0..self.config.partitions {
            self.wait_for_status(partition, 0).await?;
        }
        let slot = self.lists.slot(&query);
        let read = |freshness| {
            let (query, after) = (&query, &after);
            move |_| async move { Ok::<_, Problem>((self.build_list(query, after, freshness).await?, 0)) }
        };
        let listed = slot.get(LIST_FRESHNESS, read(LIST_FRESHNESS)).await?;
        let is_valid = |(partition, _): &(Partition, Offset)| *partition < self.config.partitions;
        let requested_positions = || after.positions().iter().copied().filter(is_valid);
        if requested_positions().all(|position| listed.value.covers(position)) {
            return Ok(listed);
        }
        for (partition, position) in requested_positions() {
            self.wait_for_status(partition, position).await?;
        }
        [&self.lists.all, &self.lists.current].into_iter().for_each(CacheSlot::invalidate);
        slot.invalidate();
        let newest = Freshness::latest(0);
        slot.get(newest, read(newest)).await
    }
}
