//! Queue views: who is where in line.

mod change;
mod halls;
pub mod memory;
#[cfg(feature = "servers")]
pub mod redis;

use std::collections::BTreeMap;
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

pub use crate::deprecated::queue::*;
pub use change::{QueueChange, StatusPatch, TicketChange};
pub use halls::{HallChangeScope, HallChanges};

/// Joins and admissions are counted in buckets of event time so long, in
/// milliseconds.
pub const BUCKET_MS: i64 = 10_000;
/// How many buckets are kept: five minutes.
pub const BUCKETS: usize = 30;

/// What is published of the draw; what does not exist yet is none.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct DrawView {
    /// SHA-256 of the seed.
    pub seed_commitment: Hash,
    /// Which draw key.
    pub draw_key_id: String,
    /// The beacon by name.
    pub beacon: Option<Beacon>,
    /// The root over the cohort.
    pub cohort_root: Option<Hash>,
    /// How many are in the cohort.
    pub count: Option<u32>,
    /// The seed.
    pub seed: Option<Hash>,
    /// The beacon's value.
    pub beacon_value: Option<BeaconValue>,
    /// The root over the drawn order.
    pub order_root: Option<Hash>,
}

/// What happened to an opening's visitors since it was scheduled.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct VisitorTotals {
    /// Who joined; taking a place over is no other join.
    pub joined: u32,
    /// Admissions: who missed one and is admitted again counts twice.
    pub admitted: u32,
    /// Who entered the seat window.
    pub entered: u32,
    /// Admissions that were missed.
    pub missed: u32,
}

/// An opening as everybody sees it.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct OpeningStatus {
    /// What people read.
    pub title: String,
    /// The same in other languages.
    pub titles: Titles,
    /// The URL of its poster.
    pub poster: Option<String>,
    /// Where it stands.
    pub state: OpeningState,
    /// When it opens.
    pub opens_at: Timestamp,
    /// When it drains by itself.
    pub drains_at: Option<Timestamp>,
    /// When it closes.
    pub closes_at: Timestamp,
    /// The rules.
    pub policy: Policy,
    /// The operator's word to everybody.
    pub message: Option<String>,
    /// The greatest number admitted so far.
    pub serving_number: u32,
    /// When it was opened, or resumed after its last pause.
    pub admits_since: Timestamp,
    /// The draw.
    pub draw: DrawView,
    /// How many tickets are in each state; states without any are left out.
    pub counts: BTreeMap<TicketState, u32>,
    /// What happened since it was scheduled.
    pub totals: VisitorTotals,
    /// Joins by the start of their bucket, of the five minutes before the
    /// newest one.
    pub inflow: BTreeMap<i64, u32>,
    /// Admissions by the start of their bucket, of the five minutes before
    /// the newest one.
    pub outflow: BTreeMap<i64, u32>,
}

impl OpeningStatus {
    /// How many tickets are in `state`.
    pub fn count(&self, state: TicketState) -> u32 {
        self.counts.get(&state).copied().unwrap_or(0)
    }
}

/// A ticket as everybody may see it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TicketView {
    /// Where it stands.
    pub state: TicketState,
    /// Its number; none in the lobby.
    pub number: Option<u32>,
    /// How many present visitors are ahead; only while waiting or away, with
    /// a number.
    pub ahead: Option<u32>,
    /// Until when to enter, or to leave.
    pub deadline: Option<Deadline>,
    /// Whose place it took over.
    pub moved_from: Option<Ticket>,
    /// Who took its place over.
    pub moved_to: Option<Ticket>,
}

/// Queue views, as queries read them.
#[async_trait]
pub trait QueueReader: Send + Sync + 'static {
    /// All openings.
    async fn openings(&self) -> Result<Vec<OpeningId>, ViewError>;

    /// The openings of `partition` that are on or to come, in order. Those that
    /// ever were cost nothing here.
    async fn current(&self, partition: Partition) -> Result<AsOf<Vec<OpeningId>>, ViewError>;

    /// An opening's status; none when there is no such opening by then.
    async fn status(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Option<OpeningStatus>>, ViewError>;

    /// What changed in an opening's halls after `since`.
    async fn hall_changes(
        &self,
        opening: &OpeningId,
        partition: Partition,
        since: Offset,
    ) -> Result<AsOf<HallChanges>, ViewError>;

    /// A ticket.
    async fn ticket(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ticket: &Ticket,
    ) -> Result<AsOf<Option<TicketView>>, ViewError>;

    /// The number of the present visitor whom `skip` others in line precede;
    /// none when there are not so many.
    async fn nth_waiting(
        &self,
        opening: &OpeningId,
        partition: Partition,
        skip: u32,
    ) -> Result<Option<u32>, ViewError>;

    /// The cohort in ascending order; empty before the lobby closed.
    async fn cohort(&self, opening: &OpeningId) -> Result<Arc<[Ticket]>, ViewError>;

    /// The cohort in drawn order; empty before the draw.
    async fn order(&self, opening: &OpeningId) -> Result<Arc<[Ticket]>, ViewError>;

    /// How far the view of `partition` is.
    async fn reached(&self, partition: Partition) -> Result<Checkpoint, ViewError>;
}

/// Counts into a bucket; a new one lets those be forgotten that are too old.
fn add_to_bucket(buckets: &mut BTreeMap<i64, u32>, bucket: i64, count: u32) {
    if let Some(existing) = buckets.get_mut(&bucket) {
        *existing += count;
        return;
    }
    buckets.insert(bucket, count);
    let newest = buckets.last_key_value().map_or(bucket, |(start, _)| *start);
    buckets.retain(|start, _| *start > newest - BUCKET_MS * BUCKETS as i64);
}

/// Whether an opening is on or to come after `event`; none where that is as it
/// was.
pub(crate) fn is_current_after(event: &Event) -> Option<bool> {
    let (begins, ends) =
        (matches!(event, Event::OpeningScheduled(_)), matches!(event, Event::OpeningClosed(_)));
    (begins || ends).then_some(begins)
}

/// Who waits without a number is in the lobby, and who gets one there waits.
fn normalise_state(state: TicketState, number: u32) -> TicketState {
    match (state, number) {
        (TicketState::Waiting, 0) => TicketState::Lobby,
        (TicketState::Lobby, 1..) => TicketState::Waiting,
        (state, _) => state,
    }
}

/// The start of the bucket that `at` falls into.
fn bucket_start(at: Timestamp) -> i64 {
    at.0.div_euclid(BUCKET_MS) * BUCKET_MS
}
