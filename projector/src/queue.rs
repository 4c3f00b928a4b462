//! Queue views: each opening's status and each ticket's state and position.

mod change;
mod draw_index;
mod halls;
pub mod memory;
#[cfg(feature = "servers")]
pub mod redis;

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use usher_events::event::{Beacon, BeaconValue, Event, TicketState};
use usher_events::ids::{Hash, OpeningId, Ticket};
use usher_events::plan::Titles;
use usher_events::policy::Policy;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::Offset;

use crate::store::{AsOf, Checkpoint, Deadline, ViewError};

pub use change::TicketChange;
pub(crate) use change::{QueueChange, StatusPatch};
pub use draw_index::{DrawBlock, DrawList, TICKETS_PER_BLOCK};
pub(crate) use halls::HallChangeScope;
pub use halls::HallChanges;

/// Length of the event-time buckets in which joins and admissions are counted, in milliseconds.
pub const BUCKET_MS: i64 = 10_000;
/// Number of 10-second buckets of join and admission counts that are retained: five minutes' worth.
pub const BUCKETS: usize = 30;

/// The published data of the draw. Fields are `None` until they are known.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct DrawView {
    /// The SHA-256 of the draw's seed, published in advance.
    pub seed_commitment: Hash,
    /// The id of the key from which the seed is derived.
    pub draw_key_id: String,
    /// The public randomness beacon that the draw uses, if any.
    pub beacon: Option<Beacon>,
    /// The hash that commits to the tickets that were in the lobby when it closed.
    pub cohort_root: Option<Hash>,
    /// The number of tickets in the draw.
    pub count: Option<u32>,
    /// The seed, revealed when the draw is held.
    pub seed: Option<Hash>,
    /// The beacon's value that the draw used.
    pub beacon_value: Option<BeaconValue>,
    /// The hash that commits to the order in which the tickets were drawn.
    pub order_root: Option<Hash>,
}

/// Cumulative visitor counts since an opening was scheduled.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct VisitorTotals {
    /// The number of joins. A place transferred to another ticket is not counted again.
    pub joined: u32,
    /// The number of admissions, including calls. A visitor who is admitted again after missing one counts twice.
    pub admitted: u32,
    /// The number of entries into the seat window.
    pub entered: u32,
    /// The number of admissions that expired unused.
    pub missed: u32,
}

/// An opening's public status.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct OpeningStatus {
    /// The opening's display title.
    pub title: String,
    /// Translations of the title.
    pub titles: Titles,
    /// The URL of the opening's poster.
    pub poster: Option<String>,
    /// Whether the opening is a load test. Releases before 0.10.0 stored that only in the directory.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_rehearsal: bool,
    /// The opening's lifecycle state.
    pub state: OpeningState,
    /// When the opening opens.
    pub opens_at: Timestamp,
    /// When the opening starts draining automatically.
    pub drains_at: Option<Timestamp>,
    /// When the opening closes.
    pub closes_at: Timestamp,
    /// When the opening closed, which is earlier if staff ended the sale. Early releases did not store it.
    pub closed_at: Option<Timestamp>,
    /// The opening's current policy.
    pub policy: Policy,
    /// The operator's message to all visitors.
    pub message: Option<String>,
    /// The greatest number admitted so far.
    pub serving_number: u32,
    /// When the opening was opened, or resumed after its last pause.
    pub admits_since: Timestamp,
    /// The published data of the draw.
    pub draw: DrawView,
    /// How many tickets are in each state; states without any are left out.
    pub counts: BTreeMap<TicketState, u32>,
    /// How many of the admitted visitors were called to a venue. They take no room until they enter.
    pub called: u32,
    /// Cumulative visitor counts.
    pub totals: VisitorTotals,
    /// Joins per 10-second interval, keyed by its start in Unix milliseconds, for the latest five minutes.
    pub inflow: BTreeMap<i64, u32>,
    /// Admissions per 10-second interval, keyed by its start in Unix milliseconds, for the latest five
    /// minutes. Calls are left out, because they do not move the queue.
    pub outflow: BTreeMap<i64, u32>,
}

impl OpeningStatus {
    /// Returns the number of tickets in `state`.
    pub fn count(&self, state: TicketState) -> u32 {
        self.counts.get(&state).copied().unwrap_or(0)
    }

    /// Returns the number of admissions in the five minutes before `now`. The sum of `outflow` may be higher, because
    /// its expired buckets are removed only by the next admission.
    pub fn recent_admissions(&self, now: Timestamp) -> u32 {
        self.outflow.range(now.0 - BUCKET_MS * BUCKETS as i64..).map(|(_, count)| count).sum()
    }
}

/// A queue ticket's public state.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TicketView {
    /// The ticket's current state.
    pub state: TicketState,
    /// Whether the visitor waits for a venue. The state is then `Away`.
    pub waits_for_venue: bool,
    /// The ticket's queue number; `None` in the lobby.
    pub number: Option<u32>,
    /// The number of present visitors ahead. Only set for a numbered ticket that is waiting or away.
    pub ahead: Option<u32>,
    /// The deadline to enter or to leave the seat window.
    pub deadline: Option<Deadline>,
    /// The ticket whose place was transferred to this one.
    pub moved_from: Option<Ticket>,
    /// The ticket to which this one's place was transferred.
    pub moved_to: Option<Ticket>,
}

/// Read access to the queue views.
#[async_trait]
pub trait QueueReader: Send + Sync + 'static {
    /// Returns the ids of all openings.
    async fn openings(&self) -> Result<Vec<OpeningId>, ViewError>;

    /// Returns the openings of `partition` that have not closed, ordered by id. The cost does not grow with
    /// closed openings.
    async fn current(&self, partition: Partition) -> Result<AsOf<Vec<OpeningId>>, ViewError>;

    /// Returns an opening's status; `None` if the view does not have the opening yet.
    async fn status(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Option<OpeningStatus>>, ViewError>;

    /// Returns the log positions after `since` at which an opening's showings and seats last changed.
    async fn hall_changes(
        &self,
        opening: &OpeningId,
        partition: Partition,
        since: Offset,
    ) -> Result<AsOf<HallChanges>, ViewError>;

    /// Returns a queue ticket's state and position.
    async fn ticket(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ticket: &Ticket,
    ) -> Result<AsOf<Option<TicketView>>, ViewError>;

    /// Returns the queue number of the present visitor who has `skip` others ahead; `None` if the queue is
    /// shorter.
    async fn nth_waiting(
        &self,
        opening: &OpeningId,
        partition: Partition,
        skip: u32,
    ) -> Result<Option<u32>, ViewError>;

    /// Returns the tickets in the draw, in ascending order; empty until the lobby closes.
    async fn cohort(&self, opening: &OpeningId) -> Result<Arc<[Ticket]>, ViewError>;

    /// Returns the tickets in drawn order; empty until the draw.
    async fn order(&self, opening: &OpeningId) -> Result<Arc<[Ticket]>, ViewError>;

    /// Returns the index of one of the draw's lists; empty until that list exists.
    async fn draw_index(&self, opening: &OpeningId, list: DrawList) -> Result<Vec<DrawBlock>, ViewError> {
        DrawBlock::index_in_background(whole_list(self, opening, list).await?).await
    }

    /// Returns the tickets at `range` in one of the draw's published lists, or fewer if the list ends earlier.
    async fn draw_slice(
        &self,
        opening: &OpeningId,
        list: DrawList,
        range: Range<usize>,
    ) -> Result<Vec<Ticket>, ViewError> {
        let tickets = whole_list(self, opening, list).await?;
        Ok(tickets.get(range.start..range.end.min(tickets.len())).unwrap_or_default().to_vec())
    }

    /// Returns the view's checkpoint for `partition`.
    async fn reached(&self, partition: Partition) -> Result<Checkpoint, ViewError>;
}

async fn whole_list(
    view: &(impl QueueReader + ?Sized),
    opening: &OpeningId,
    list: DrawList,
) -> Result<Arc<[Ticket]>, ViewError> {
    match list {
        DrawList::Cohort => view.cohort(opening).await,
        DrawList::Order => view.order(opening).await,
    }
}

/// Adds `count` to the time bucket that starts at `bucket`. A new bucket drops the expired ones.
fn add_to_bucket(buckets: &mut BTreeMap<i64, u32>, bucket: i64, count: u32) {
    if let Some(existing) = buckets.get_mut(&bucket) {
        *existing += count;
        return;
    }
    buckets.insert(bucket, count);
    let newest = buckets.last_key_value().map_or(bucket, |(start, _)| *start);
    buckets.retain(|start, _| *start > newest - BUCKET_MS * BUCKETS as i64);
}

/// Returns `Some(true)` if `event` schedules an opening, `Some(false)` if it closes one, and otherwise
/// `None`.
pub(crate) fn is_unclosed_after(event: &Event) -> Option<bool> {
    let begins = matches!(event, Event::OpeningScheduled(_));
    let ends = matches!(event, Event::OpeningClosed(_));
    (begins || ends).then_some(begins)
}

/// Maps `Waiting` without a queue number to `Lobby`, and `Lobby` with a number to `Waiting`.
fn normalise_state(state: TicketState, number: u32) -> TicketState {
    match (state, number) {
        (TicketState::Waiting, 0) => TicketState::Lobby,
        (TicketState::Lobby, 1..) => TicketState::Waiting,
        (state, _) => state,
    }
}

/// Returns the start of the 10-second counting interval that contains `at`, in Unix milliseconds.
fn bucket_start(at: Timestamp) -> i64 {
    at.0.div_euclid(BUCKET_MS) * BUCKET_MS
}
