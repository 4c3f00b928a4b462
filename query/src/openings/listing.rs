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

use crate::answer::Ready;
use crate::state::{QueryState, away};
use crate::status::{Status, StatusDocument, is_rehearsal};
use crate::views::after::After;
use crate::views::cache::{Cached, LIFETIME, Slot, Wanted};

/// The most openings on a page.
const LARGEST_PAGE: usize = 100;
/// How many lists are kept: strangers choose what they ask for.
const MOST: usize = 16;
/// How many openings are read at once.
const AT_ONCE: usize = 16;
/// Lists are made once a second, however much happens in their openings.
const SHARED: Wanted = Wanted { at_least: 0, settle: LIFETIME };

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
pub(crate) struct Listed {
    pub(crate) ready: Ready,
    as_of: AsOf,
}

impl Listed {
    fn has(&self, (partition, position): (Partition, Offset)) -> bool {
        self.as_of.covers(partition, position)
    }
}

/// Openings by their names, in order.
#[derive(Debug)]
pub(crate) struct Names {
    openings: Vec<OpeningId>,
    /// By partition, how far the view was that told them, where it says so.
    positions: BTreeMap<Partition, Offset>,
}

/// The lists that were asked for lately, and the names that they are made of.
#[derive(Debug, Default)]
pub(crate) struct Lists {
    kept: Mutex<Vec<(ListQuery, Arc<Slot<Listed>>)>>,
    all: Slot<Names>,
    current: Slot<Names>,
}

impl Lists {
    /// The slot of what is asked for; the one that was not asked for the
    /// longest makes room.
    fn slot(&self, asked: &ListQuery) -> Arc<Slot<Listed>> {
        let mut kept = self.kept.lock();
        let known = kept.iter().position(|(known, _)| known == asked).map(|at| kept.remove(at));
        let newest = known.unwrap_or_else(|| (asked.clone(), Arc::default()));
        let slot = Arc::clone(&newest.1);
        kept.truncate(MOST - 1);
        kept.insert(0, newest);
        slot
    }
}

impl ListQuery {
    /// What is wanted, apart from when; and since when.
    fn split(mut self) -> Result<(Self, After), Problem> {
        let after = After::new(self.after.take());
        if self.limit.is_some_and(|limit| !(1..=LARGEST_PAGE).contains(&limit)) {
            let most = format!("a page has from 1 to {LARGEST_PAGE} openings");
            return Err(Problem::invalid("limit", most));
        }
        if self.cursor.is_some() {
            self.limit.get_or_insert(LARGEST_PAGE);
        }
        Ok((self, after))
    }
}

impl QueryState {
    /// All openings that there ever were.
    async fn all_names(&self, wanted: Wanted) -> Result<Arc<Cached<Names>>, Problem> {
        let read = |_| async {
            let openings = self.queues.openings().await.map_err(away)?;
            Ok((Names { openings, positions: BTreeMap::new() }, 0))
        };
        self.lists.all.get(wanted, read).await
    }

    /// The openings that are on or to come.
    async fn current_names(&self, wanted: Wanted) -> Result<Arc<Cached<Names>>, Problem> {
        let read = |_| async {
            let partitions = 0..self.config.partitions;
            let found = try_join_all(partitions.clone().map(|partition| self.queues.current(partition)));
            let found = found.await.map_err(away)?;
            let positions = partitions.zip(found.iter().map(|found| found.position));
            let positions = positions.filter(|(_, position)| *position > 0).collect();
            let mut openings: Vec<_> = found.into_iter().flat_map(|found| found.value).collect();
            openings.sort_unstable();
            Ok((Names { openings, positions }, 0))
        };
        self.lists.current.get(wanted, read).await
    }

    /// The openings of a list by their names, and what is known of how far
    /// their partitions are.
    async fn names(
        &self,
        closed: Option<bool>,
        wanted: Wanted,
    ) -> Result<(Vec<OpeningId>, BTreeMap<Partition, Offset>), Problem> {
        let Some(closed) = closed else {
            let all = self.all_names(wanted).await?;
            return Ok((all.value.openings.clone(), BTreeMap::new()));
        };
        let current = self.current_names(wanted).await?;
        let Names { openings, positions } = &current.value;
        if !closed {
            return Ok((openings.clone(), positions.clone()));
        }
        let all = self.all_names(wanted).await?;
        let current: HashSet<_> = openings.iter().collect();
        let closed = all.value.openings.iter().filter(|opening| !current.contains(opening));
        Ok((closed.cloned().collect(), positions.clone()))
    }

    async fn list(&self, asked: &ListQuery, after: &After, wanted: Wanted) -> Result<Listed, Problem> {
        let (mut names, mut positions) = self.names(asked.closed, wanted).await?;
        // Those that their ids give away take no room on a page.
        names.retain(|name| asked.rehearsals || !is_rehearsal(name, ""));
        if let Some(cursor) = &asked.cursor {
            names.drain(..names.partition_point(|name| name <= cursor));
        }
        let limit = asked.limit.unwrap_or(usize::MAX);
        let next = asked.limit.map(|limit| names.get(limit).and_then(|_| names.get(limit - 1)).cloned());
        names.truncate(limit);
        let status = |opening: OpeningId| async move {
            let partition = self.partition_of(&opening);
            let wanted = Wanted::newest(after.position(partition));
            Ok::<_, Problem>((partition, self.status(&opening, partition, wanted).await?))
        };
        let statuses: Vec<_> = stream::iter(names).map(status).buffered(AT_ONCE).try_collect().await?;
        let (mut openings, mut contents) = (Vec::new(), Vec::new());
        for (partition, kept) in &statuses {
            let position = positions.entry(*partition).or_insert(kept.position);
            *position = kept.position.min(*position);
            // What has just come or closed may be among the others' names.
            let is_wanted = |status: &&Status| asked.closed.is_none_or(|closed| closed == status.is_closed());
            let Some(status) = kept.value.as_ref().filter(is_wanted) else { continue };
            if status.is_rehearsal() && !asked.rehearsals {
                continue;
            }
            let Some(body) = &status.ready(asked.compact)?.body else { continue };
            openings.push(serde_json::from_slice(body).map_err(Problem::internal)?);
            contents.push(status.content);
        }
        let as_of = AsOf::several(positions.into_iter().collect());
        let document = OpeningsDocument { openings, next: next.as_ref().map(Option::as_ref), as_of };
        let ready = Ready::weakly(&document, &(&contents, &next, asked.compact))?;
        Ok(Listed { ready, as_of: document.as_of })
    }

    /// The list that is asked for, one for all who ask for the same.
    pub(crate) async fn listed(&self, asked: ListQuery) -> Result<Arc<Cached<Listed>>, Problem> {
        let (asked, after) = asked.split()?;
        for partition in 0..self.config.partitions {
            self.wait_for_status(partition, 0).await?;
        }
        let slot = self.lists.slot(&asked);
        let read = |wanted| {
            let (asked, after) = (&asked, &after);
            move |_| async move { Ok::<_, Problem>((self.list(asked, after, wanted).await?, 0)) }
        };
        let listed = slot.get(SHARED, read(SHARED)).await?;
        let there = |(partition, _): &(Partition, Offset)| *partition < self.config.partitions;
        let seen = || after.positions().iter().copied().filter(there);
        if seen().all(|position| listed.value.has(position)) {
            return Ok(listed);
        }
        for (partition, position) in seen() {
            self.wait_for_status(partition, position).await?;
        }
        [&self.lists.all, &self.lists.current].into_iter().for_each(Slot::changed);
        slot.changed();
        let newest = Wanted::newest(0);
        slot.get(newest, read(newest)).await
    }
}
