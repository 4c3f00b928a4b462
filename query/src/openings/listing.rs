//! The list of openings, optionally filtered and paginated.

mod streamed;

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use axum::http::HeaderMap;
use axum::response::Response;
use bytes::Bytes;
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
use usher_projector::directory::{DirectoryEntries, OpeningSelection};
use utoipa::ToSchema;

use crate::directory::{Prefixes, VenueKey};
use crate::response::PreparedResponse;
use crate::state::{QueryState, view_unavailable};
use crate::status::{CachedStatus, StatusDocument};
use crate::views::after::AfterParam;
use crate::views::cache::{CACHE_TTL, CacheSlot, Cached, Freshness};

const MAX_PAGE_SIZE: usize = 100;
/// A compact status is small, so an unpaginated list of this many is still built in memory.
const MAX_COMPACT_LIST_SIZE: usize = 1_000;
/// The maximum number of cached lists of openings, limited because anonymous callers choose the queries.
const MAX_CACHED_LISTS: usize = 16;
/// Maximum number of openings' statuses that are read concurrently.
const MAX_CONCURRENT_READS: usize = 16;
/// A list is rebuilt at most once a second, however often its openings change.
const LIST_FRESHNESS: Freshness = Freshness { at_least: 0, max_staleness: CACHE_TTL };

/// Query parameters of the list of openings.
#[derive(Debug, Clone, PartialEq, Eq, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ListQuery {
    closed: Option<bool>,
    #[serde(default)]
    compact: bool,
    #[serde(default)]
    rehearsals: bool,
    #[serde(default)]
    current: bool,
    venue: Option<VenueKey>,
    #[serde(default)]
    prefix: Prefixes,
    limit: Option<usize>,
    cursor: Option<OpeningId>,
    after: Option<AsOf>,
}

/// The openings that match a list request.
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

/// A serialised list of openings, and the log positions that it reflects.
#[derive(Debug)]
pub(crate) struct PreparedList {
    body: ListBody,
    as_of: AsOf,
}

#[derive(Debug)]
enum ListBody {
    Prepared(PreparedResponse),
    /// The ids of a list that is too long to build in memory.
    Streamed(Arc<[OpeningId]>),
}

impl PreparedList {
    fn has_reached(&self, (partition, position): (Partition, Offset)) -> bool {
        self.as_of.covers(partition, position)
    }
}

/// A sorted list of opening ids.
#[derive(Debug)]
pub(crate) struct OpeningIds {
    openings: Vec<OpeningId>,
    /// The view's position in each partition when the ids were read, where known.
    positions: BTreeMap<Partition, Offset>,
}

/// Caches recently requested lists of openings, and the ids that they are built from.
#[derive(Debug, Default)]
pub(crate) struct OpeningListCache {
    recent_lists: Mutex<Vec<(ListQuery, Arc<CacheSlot<PreparedList>>)>>,
    all_ids: CacheSlot<OpeningIds>,
    unclosed_ids: CacheSlot<OpeningIds>,
    stream_turns: streamed::Turns,
}

impl OpeningListCache {
    /// Returns the cache entry for a query, evicting the least recently used one if necessary.
    fn entry_for_query(&self, query: &ListQuery) -> Arc<CacheSlot<PreparedList>> {
        let mut cached = self.recent_lists.lock();
        let existing = cached.iter().position(|(existing, _)| existing == query).map(|at| cached.remove(at));
        let newest = existing.unwrap_or_else(|| (query.clone(), Arc::default()));
        let slot = Arc::clone(&newest.1);
        cached.truncate(MAX_CACHED_LISTS - 1);
        cached.insert(0, newest);
        slot
    }
}

impl ListQuery {
    /// Returns the serialised status if it belongs in the list. The ids may lag for an opening that was just scheduled
    /// or closed, so the filters apply to its status as well.
    fn listed_body<'a>(&self, status: &'a CachedStatus) -> Result<Option<&'a Bytes>, Problem> {
        let is_wanted = self.closed.is_none_or(|closed| closed == status.is_closed())
            && (self.rehearsals || !status.is_rehearsal());
        Ok(if is_wanted { status.prepared_response(self.compact)?.body.as_ref() } else { None })
    }

    fn matching_ids(&self, entries: &DirectoryEntries) -> Vec<OpeningId> {
        let matching = entries.iter().filter(|(_, entry)| {
            self.closed.is_none_or(|closed| closed == entry.is_closed)
                && (self.rehearsals || !entry.is_rehearsal)
                && self.venue.as_ref().is_none_or(|venue| entry.is_listed_at(&venue.0))
        });
        matching.map(|(opening, _)| opening.clone()).collect()
    }

    /// Validates the query and separates `after` from the rest, which is the cache key.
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
    /// Returns the ids of all openings, including closed ones.
    async fn all_opening_ids(&self, freshness: Freshness) -> Result<Arc<Cached<OpeningIds>>, Problem> {
        let read = |_| async {
            let openings = self.queues.openings().await.map_err(view_unavailable)?;
            Ok((OpeningIds { openings, positions: BTreeMap::new() }, 0))
        };
        self.opening_lists.all_ids.get(freshness, read).await
    }

    /// Returns the ids of the openings that have not closed.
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
        self.opening_lists.unclosed_ids.get(freshness, read).await
    }

    /// Returns the opening ids that match the `closed` filter, and the known positions of their partitions.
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

    /// Like [`Self::opening_ids`], with the filters that need the directory.
    async fn filtered_ids(
        &self,
        query: &ListQuery,
        after: &AfterParam,
        freshness: Freshness,
    ) -> Result<(Vec<OpeningId>, BTreeMap<Partition, Offset>), Problem> {
        if query.venue.is_none() && !query.current {
            return self.opening_ids(query.closed, freshness).await;
        }

        let recent = self.recent_openings(after).await?;
        let ids = match query.venue.as_ref().filter(|_| !query.current && query.closed != Some(false)) {
            Some(venue) => {
                query.matching_ids(&self.directory_entries(OpeningSelection::AtVenue(&venue.0)).await?)
            }
            None => query.matching_ids(&recent.value.entries),
        };
        Ok((ids, recent.value.as_of.positions().iter().copied().collect()))
    }

    /// Drops the openings of `usher rehearse`, so that they take no room on a page. Any other rehearsal is left out by
    /// its status, as these are while the directory is unavailable.
    async fn drop_generated_rehearsals(&self, ids: &mut Vec<OpeningId>) {
        let likely = Vec::from_iter(ids.iter().filter(|id| id.as_str().starts_with("rehearsal-")).cloned());
        if !likely.is_empty()
            && let Ok(entries) = self.directory_entries(OpeningSelection::Named(&likely)).await
        {
            ids.retain(|id| entries.get(id).is_none_or(|entry| !entry.is_rehearsal));
        }
    }

    async fn build_list(
        &self,
        query: &ListQuery,
        after: &AfterParam,
        freshness: Freshness,
    ) -> Result<PreparedList, Problem> {
        for partition in 0..self.config.partitions {
            self.rebuild_tracker.ensure_not_rebuilding(partition, &["queue"])?;
        }

        let (mut ids, mut positions) = self.filtered_ids(query, after, freshness).await?;
        ids.retain(|name| query.prefix.matches(name));
        if !query.rehearsals {
            self.drop_generated_rehearsals(&mut ids).await;
        }
        if let Some(cursor) = &query.cursor {
            ids.drain(..ids.partition_point(|name| name <= cursor));
        }
        let limit = query.limit.unwrap_or(usize::MAX);
        let next = query.limit.map(|limit| ids.get(limit).and_then(|_| ids.get(limit - 1)).cloned());
        ids.truncate(limit);

        if ids.len() > if query.compact { MAX_COMPACT_LIST_SIZE } else { MAX_PAGE_SIZE } {
            return Ok(PreparedList {
                body: ListBody::Streamed(ids.into()),
                as_of: AsOf::several(positions.into_iter().collect()),
            });
        }

        let status = |opening: OpeningId| async move {
            let partition = self.partition_of(&opening);
            let freshness = Freshness::latest(after.position(partition));
            Ok::<_, Problem>((partition, self.status(&opening, partition, freshness).await?))
        };
        let statuses: Vec<_> =
            stream::iter(ids).map(status).buffered(MAX_CONCURRENT_READS).try_collect().await?;

        let mut openings = Vec::new();
        let mut contents = Vec::new();
        for (partition, cached) in &statuses {
            let position = positions.entry(*partition).or_insert(cached.position);
            *position = cached.position.min(*position);
            let Some(status) = &cached.value else { continue };
            let Some(body) = query.listed_body(status)? else { continue };
            openings.push(serde_json::from_slice(body).map_err(Problem::internal)?);
            contents.push(status.content_hash);
        }

        let as_of = AsOf::several(positions.into_iter().collect());
        let document = OpeningsDocument { openings, next: next.as_ref().map(Option::as_ref), as_of };
        let ready = PreparedResponse::with_weak_etag(&document, &(&contents, &next, query.compact))?;
        Ok(PreparedList { body: ListBody::Prepared(ready), as_of: document.as_of })
    }

    pub(crate) async fn list_response(
        &self,
        query: ListQuery,
        headers: &HeaderMap,
    ) -> Result<Response, Problem> {
        let (query, after) = query.split_off_after()?;
        let listed = self.cached_list(&query, &after).await?;

        match &listed.value.body {
            ListBody::Prepared(prepared) => {
                prepared.to_response(headers).ok_or_else(|| Problem::internal("there is no list of openings"))
            }
            ListBody::Streamed(ids) => {
                Ok(streamed::response(self, query, after, ids, &listed.value.as_of, headers))
            }
        }
    }

    /// Returns the list for a query, from a cache shared by all callers.
    async fn cached_list(
        &self,
        query: &ListQuery,
        after: &AfterParam,
    ) -> Result<Arc<Cached<PreparedList>>, Problem> {
        for partition in 0..self.config.partitions {
            self.wait_for_status(partition, 0).await?;
        }

        let slot = self.opening_lists.entry_for_query(query);
        let read = |freshness| {
            move |_| async move { Ok::<_, Problem>((self.build_list(query, after, freshness).await?, 0)) }
        };
        let listed = slot.get(LIST_FRESHNESS, read(LIST_FRESHNESS)).await?;

        let is_valid = |(partition, _): &(Partition, Offset)| *partition < self.config.partitions;
        let requested_positions = || after.positions().iter().copied().filter(is_valid);
        if requested_positions().all(|position| listed.value.has_reached(position)) {
            return Ok(listed);
        }

        for (partition, position) in requested_positions() {
            self.wait_for_status(partition, position).await?;
        }
        [&self.opening_lists.all_ids, &self.opening_lists.unclosed_ids]
            .into_iter()
            .for_each(CacheSlot::invalidate);
        slot.invalidate();
        let newest = Freshness::latest(0);
        slot.get(newest, read(newest)).await
    }
}
