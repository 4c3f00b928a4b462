//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `memory_store`")]
pub mod lanes {
    pub use crate::memory_store::{VERSION, run_maintenance, take_final_snapshots};
}

#[deprecated(note = "renamed to `StaffAction`")]
pub type Operated = crate::booking::StaffAction;

#[deprecated(note = "renamed to `MAX_STAFF_ACTIONS`")]
pub const OPERATED_SHOWN: usize = crate::booking::MAX_STAFF_ACTIONS;

#[deprecated(note = "renamed to `OpeningFunnel`")]
pub type Course = crate::history::OpeningFunnel;

#[cfg(feature = "servers")]
#[deprecated(note = "renamed to `StoredProgress`")]
pub type Kept = crate::progress::StoredProgress;

#[deprecated(note = "renamed to `Dispatcher`")]
pub type Courier = crate::webhooks::Dispatcher;

#[deprecated(note = "renamed to `RetryPolicy`")]
pub type Manner = crate::webhooks::RetryPolicy;

impl crate::queue::memory::MemoryQueues {
    #[deprecated(note = "renamed to `evict`")]
    pub fn rest(&self, shelf: &usher_shelf::SpillFile) -> Result<(), usher_shelf::SpillError> {
        self.evict(shelf)
    }
}

impl crate::booking::memory::MemoryBookings {
    #[deprecated(note = "renamed to `evict`")]
    pub fn rest(&self, shelf: &usher_shelf::SpillFile) -> Result<(), usher_shelf::SpillError> {
        self.evict(shelf)
    }
}

pub(crate) mod root {
    #[deprecated(note = "renamed to `validation`")]
    pub mod judge {
        pub use crate::validation::*;
    }
}

pub(crate) mod admin {
    #[deprecated(note = "renamed to `ProjectionStatus`")]
    pub type Inspected = crate::admin::ProjectionStatus;
}

#[cfg(feature = "servers")]
pub(crate) mod analytics {
    #[deprecated(note = "renamed to `AnalystWriteAccess`")]
    pub use crate::analytics::AnalystWriteAccess as Writes;
    #[deprecated(note = "renamed to `grant_analyst_access`")]
    pub async fn let_analyst_in(
        pool: &sqlx::postgres::PgPool,
        name: &str,
    ) -> Result<crate::analytics::AnalystWriteAccess, crate::analytics::AnalystError> {
        crate::analytics::grant_analyst_access(pool, name).await
    }
}

pub(crate) mod booking {
    #[deprecated(note = "renamed to `CommonFilter`")]
    pub type About = crate::booking::CommonFilter;
    #[deprecated(note = "renamed to `BookingFilter`")]
    pub type BookingsAsked = crate::booking::BookingFilter;
    #[deprecated(note = "renamed to `CheckInFilter`")]
    pub use crate::booking::CheckInFilter as CameIn;
    #[deprecated(note = "renamed to `GuestCounts`")]
    pub type Guests = crate::booking::GuestCounts;
    #[deprecated(note = "renamed to `HoldFilter`")]
    pub type HoldsAsked = crate::booking::HoldFilter;
    #[deprecated(note = "renamed to `RefundFilter`")]
    pub type RefundsAsked = crate::booking::RefundFilter;
    #[deprecated(note = "renamed to `MAX_SEAT_HISTORY_ENTRIES`")]
    pub const SEAT_STEPS_TOLD: usize = crate::booking::MAX_SEAT_HISTORY_ENTRIES;
    #[deprecated(note = "renamed to `MAX_STAFF_ACTIONS`")]
    pub const STAFF_ACTIONS_SHOWN: usize = crate::booking::MAX_STAFF_ACTIONS;
    #[deprecated(note = "renamed to `SeatHistoryEntry`")]
    pub type SeatStep = crate::booking::SeatHistoryEntry;
}

pub(crate) mod dead_letter {
    #[deprecated(note = "renamed to `LoggingDeadLetters`")]
    pub use crate::dead_letter::LoggingDeadLetters as Logged;
}

pub(crate) mod history {
    #[deprecated(note = "renamed to `HistoryDetails`")]
    pub type Details = crate::history::HistoryDetails;
    #[deprecated(note = "renamed to `HistoryEntry`")]
    pub type Happened = crate::history::HistoryEntry;
    #[deprecated(note = "renamed to `FunnelStage`")]
    pub use crate::history::FunnelStage as Stage;
    #[deprecated(note = "renamed to `MAX_HISTORY_ENTRIES`")]
    pub const TOLD: usize = crate::history::MAX_HISTORY_ENTRIES;
}

pub(crate) mod history_memory {
    #[deprecated(note = "renamed to `LogBackedHistory`")]
    pub type LoggedHistory = crate::history::memory::LogBackedHistory;
}

pub(crate) mod memory_store {
    #[deprecated(note = "renamed to `take_final_snapshots`")]
    pub async fn end(
        queues: &crate::queue::memory::MemoryQueues,
        bookings: &crate::booking::memory::MemoryBookings,
    ) {
        crate::memory_store::take_final_snapshots(queues, bookings).await
    }
    #[deprecated(note = "renamed to `run_maintenance`")]
    pub async fn look_after(
        queues: crate::queue::memory::MemoryQueues,
        bookings: crate::booking::memory::MemoryBookings,
        directory: std::path::PathBuf,
        stop: tokio_util::sync::CancellationToken,
    ) {
        crate::memory_store::run_maintenance(queues, bookings, directory, stop).await
    }
}

pub(crate) mod progress {
    #[deprecated(note = "renamed to `InProcessProgress`")]
    pub type Beside = crate::progress::InProcessProgress;
    #[deprecated(note = "renamed to `EndOffset`")]
    pub type End = crate::progress::EndOffset;
    #[deprecated(note = "renamed to `EndOffsets`")]
    pub type Ends = crate::progress::EndOffsets;
    #[deprecated(note = "renamed to `record_end_offsets`")]
    pub async fn keep_ends(
        log: std::sync::Arc<dyn usher_log::Log>,
        partitions: u32,
        stores: Vec<std::sync::Arc<dyn crate::store::Store>>,
        stop: tokio_util::sync::CancellationToken,
    ) {
        crate::progress::record_end_offsets(log, partitions, stores, stop).await
    }
}

pub(crate) mod projection {
    #[deprecated(note = "renamed to `ProjectionStatus`")]
    pub type Inspected = crate::projection::ProjectionStatus;
}

pub(crate) mod queue {
    #[deprecated(note = "renamed to `QueueChange`")]
    pub use crate::queue::QueueChange as QueueStep;
    #[deprecated(note = "renamed to `TicketChange`")]
    pub type TicketStep = crate::queue::TicketChange;
    #[deprecated(note = "renamed to `VisitorTotals`")]
    pub type Totals = crate::queue::VisitorTotals;
    #[deprecated(note = "renamed to `HallChangeScope`")]
    pub use crate::queue::HallChangeScope as Touched;
}

#[cfg(feature = "servers")]
pub(crate) mod queue_redis {
    #[deprecated(note = "renamed to `RedisCredentials`")]
    pub type Login<'a> = crate::queue::redis::RedisCredentials<'a>;
}

pub(crate) mod store {
    #[deprecated(note = "renamed to `MAX_LISTED_OPERATOR_ACTIONS`")]
    pub const ACTS_LISTED: usize = crate::store::MAX_LISTED_OPERATOR_ACTIONS;
    #[deprecated(note = "renamed to `OperatorAction`")]
    pub type Act = crate::store::OperatorAction;
    #[deprecated(note = "renamed to `ViewChange`")]
    pub type Changed = crate::store::ViewChange;
    #[deprecated(note = "renamed to `PositionedEvent`")]
    pub type Located = crate::store::PositionedEvent;
    #[deprecated(note = "renamed to `Halt`")]
    pub type Stop = crate::store::Halt;
}

pub(crate) mod validation {
    #[deprecated(note = "renamed to `ValidatedBatch`")]
    pub type Judged = crate::validation::ValidatedBatch;
    #[deprecated(note = "renamed to `validate_records`")]
    pub fn judge(
        partition: usher_log::Partition,
        follows: crate::store::Checkpoint,
        records: &[usher_log::record::StoredRecord],
    ) -> crate::validation::ValidatedBatch {
        crate::validation::validate_records(partition, follows, records)
    }
}

pub(crate) mod webhooks {
    #[deprecated(note = "renamed to `OutboxContents`")]
    pub type Contents = crate::webhooks::OutboxContents;
    #[deprecated(note = "renamed to `DeliveryFailure`")]
    pub type Failure = crate::webhooks::DeliveryFailure;
    #[deprecated(note = "renamed to `WebhookKind`")]
    pub use crate::webhooks::WebhookKind as Kind;
    #[deprecated(note = "renamed to `DeliveryQueue`")]
    pub type Line = crate::webhooks::DeliveryQueue;
    #[deprecated(note = "renamed to `DeliveryQueueStatus`")]
    pub type LineState = crate::webhooks::DeliveryQueueStatus;
    #[deprecated(note = "renamed to `MessageOrder`")]
    pub type Order = crate::webhooks::MessageOrder;
    #[deprecated(note = "renamed to `ReceiverConfigError`")]
    pub use crate::webhooks::ReceiverConfigError as ReceiverFault;
    #[deprecated(note = "renamed to `UndeliveredMessage`")]
    pub type Undelivered = crate::webhooks::UndeliveredMessage;
    #[deprecated(note = "renamed to `with_outbox_timeout`")]
    pub async fn in_time<T>(
        operation: impl Future<Output = Result<T, crate::webhooks::OutboxError>>,
    ) -> Result<T, crate::webhooks::OutboxError> {
        crate::webhooks::with_outbox_timeout(operation).await
    }
    #[deprecated(note = "renamed to `generate_secret`")]
    pub fn mint() -> secrecy::SecretString {
        crate::webhooks::generate_secret()
    }
}

#[cfg(feature = "servers")]
impl crate::queue::redis::RedisQueues {
    #[deprecated(note = "renamed to `unsafe_eviction_policy`")]
    pub async fn evicts(&self) -> Result<Option<String>, crate::store::StoreError> {
        self.unsafe_eviction_policy().await
    }
    #[deprecated(note = "renamed to `shard_count`")]
    pub async fn shards(&self) -> Result<u32, crate::store::StoreError> {
        self.shard_count().await
    }
    #[deprecated(note = "renamed to `set_partition_count`")]
    pub async fn note_partitions(&self, partitions: u32) -> Result<(), crate::store::StoreError> {
        self.set_partition_count(partitions).await
    }
}

impl crate::booking::BookingView {
    #[deprecated(note = "renamed to `checked_in_seats`")]
    pub fn seats_in(&self) -> usize {
        self.checked_in_seats()
    }
    #[deprecated(note = "renamed to `max_check_ins`")]
    pub fn scans(&self) -> usize {
        self.max_check_ins()
    }
}

impl crate::booking::Change {
    #[deprecated(note = "renamed to `from_event`")]
    pub fn of(located: &crate::store::PositionedEvent) -> Vec<Self> {
        Self::from_event(located)
    }
}

impl crate::booking::NamedHall {
    #[deprecated(note = "renamed to `label`")]
    pub fn place(&self, seat: &usher_events::ids::SeatId) -> Option<usher_events::plan::SeatLabel> {
        self.label(seat)
    }
    #[deprecated(note = "renamed to `labels`")]
    pub fn places(&self, seats: &[usher_events::ids::SeatId]) -> Vec<usher_events::plan::SeatLabel> {
        self.labels(seats)
    }
    #[deprecated(note = "renamed to `with_current_price`")]
    pub fn offered(
        &self,
        showing: &usher_events::plan::Showing,
        place: usher_events::plan::SeatLabel,
    ) -> usher_events::plan::SeatLabel {
        self.with_current_price(showing, place)
    }
}

impl crate::booking::SeatNames {
    #[deprecated(note = "renamed to `clear_cache`")]
    pub async fn forget(&self) {
        self.clear_cache().await
    }
    #[deprecated(note = "renamed to `labels`")]
    pub async fn places(
        &self,
        opening: &usher_events::ids::OpeningId,
        showing: &usher_events::ids::ShowingId,
        seats: &[usher_events::ids::SeatId],
    ) -> Result<crate::store::AsOf<Option<Vec<usher_events::plan::SeatLabel>>>, crate::store::ViewError> {
        self.labels(opening, showing, seats).await
    }
}

impl crate::booking::memory::MemoryBookings {
    #[deprecated(note = "renamed to `take_due_snapshots`")]
    pub async fn look(&self) -> Result<(), usher_shelf::SpillError> {
        self.take_due_snapshots().await
    }
    #[deprecated(note = "renamed to `take_final_snapshots`")]
    pub async fn end(&self) -> Result<(), usher_shelf::SpillError> {
        self.take_final_snapshots().await
    }
    #[deprecated(note = "renamed to `resident_count`")]
    pub fn awake(&self) -> usize {
        self.resident_count()
    }
}

impl crate::projection::Projections {
    #[deprecated(note = "renamed to `max_lag`")]
    pub fn most_behind(&self) -> u64 {
        self.max_lag()
    }
    #[deprecated(note = "renamed to `stalled`")]
    pub fn standing_still(&self) -> Vec<String> {
        self.stalled()
    }
}

impl crate::queue::QueueChange {
    #[deprecated(note = "renamed to `from_event`")]
    pub fn of(located: &crate::store::PositionedEvent) -> Option<Self> {
        Self::from_event(located)
    }
}

impl crate::queue::memory::MemoryQueues {
    #[deprecated(note = "renamed to `take_due_snapshots`")]
    pub async fn look(&self) -> Result<(), usher_shelf::SpillError> {
        self.take_due_snapshots().await
    }
    #[deprecated(note = "renamed to `take_final_snapshots`")]
    pub async fn end(&self) -> Result<(), usher_shelf::SpillError> {
        self.take_final_snapshots().await
    }
    #[deprecated(note = "renamed to `resident_count`")]
    pub fn awake(&self) -> usize {
        self.resident_count()
    }
}

impl crate::store::Batch {
    #[deprecated(note = "renamed to `split_per_event`")]
    pub fn singles(&self) -> Vec<Self> {
        self.split_per_event()
    }
}

impl crate::store::Deadline {
    #[deprecated(note = "renamed to `effective_at`")]
    pub fn falls(self, takeover: Option<crate::store::Takeover>) -> usher_events::time::Timestamp {
        self.effective_at(takeover)
    }
}

impl crate::store::PositionedEvent {
    #[deprecated(note = "renamed to `checkpoint_after`")]
    pub fn after(&self) -> crate::store::Checkpoint {
        self.checkpoint_after()
    }
}

impl crate::validation::ValidatedBatch {
    #[deprecated(note = "renamed to `can_continue`")]
    pub fn goes_on(&self) -> bool {
        self.can_continue()
    }
}

impl crate::webhooks::DeliveryQueueStatus {
    #[deprecated(note = "renamed to `MAX_LISTED_DEAD_LETTERS`")]
    pub const DEAD_LISTED: usize = Self::MAX_LISTED_DEAD_LETTERS;
}

impl crate::webhooks::Dispatcher {
    #[deprecated(note = "renamed to `with_seat_names`")]
    pub fn naming(self, names: &std::sync::Arc<crate::booking::SeatNames>) -> Self {
        self.with_seat_names(names)
    }
}

impl crate::webhooks::OutboxContents {
    #[deprecated(note = "renamed to `remap_offsets`")]
    pub fn follow(
        &mut self,
        partition_of: impl Fn(&usher_events::ids::OpeningId) -> usher_log::Partition,
        moved: impl Fn(usher_log::Partition, usher_log::record::Offset) -> usher_log::record::Offset,
    ) {
        self.remap_offsets(partition_of, moved)
    }
}

impl crate::webhooks::Receiver {
    #[deprecated(note = "renamed to `from_configs`")]
    pub fn all(
        configs: Vec<crate::webhooks::ReceiverConfig>,
    ) -> Result<Vec<Self>, crate::webhooks::ReceiverConfigError> {
        Self::from_configs(configs)
    }
    #[deprecated(note = "renamed to `replace_secrets`")]
    pub fn sign_as(&self, other: Self) {
        self.replace_secrets(other)
    }
}
