//! The writer, one per partition, which decides commands and appends their events.
//!
//! [`Partition`] holds the writer's logic, without I/O, threads or clocks. The threads of [`Writers`] drive
//! it in production, and a simulator drives the same code in tests. A command is queued, decided, applied and
//! appended, and gets its reply once its event is durable. Later commands are decided while earlier appends
//! are in flight.

mod config;
mod driver;
mod evicted;
mod follow;
mod give_way;
mod hall_checks;
mod halls;
mod hangs;
mod inbox;
mod keys;
mod mailbox;
mod metadata;
mod notices;
mod partition;
mod priority;
mod reads;
mod reply;
mod reply_to;
mod settled_time;
mod snapshots;
mod stalls;
mod start;
mod state;
mod threads;

pub use config::{LogLocation, WriterConfig, WriterRules};
pub use give_way::{GiveWay, Surroundings, Trouble};
pub(crate) use hall_checks::{AskFailure, RemoteAsker};
pub use hall_checks::{
    HallAnswer, HallClearance, HallQuestion, ReservationId, ReservedCommand, StatingStaff,
};
pub use keys::LoggedKeys;
pub use mailbox::{Overloaded, Owner, Writers};
pub use partition::{
    ClockCheck, HashPurpose, HashRequest, Output, Partition, PartitionHealth, Signal, SubmittedCommand,
    SubmittedQuestion, SubmittedRead,
};
pub(crate) use priority::ByPriority;
pub use priority::Priority;
pub use reads::{EndTime, QueueReceipt, Read, ReadValue};
pub use reply::Reply;
pub use settled_time::SettledTime;
#[cfg(feature = "servers")]
pub use snapshots::shared::{SharedSnapshotError, SharedSnapshots};
pub use snapshots::{SnapshotLoadGuard, Snapshots};
pub use stalls::{PartitionReport, StallMonitor, partition_health, partition_reports};
pub use start::{StartError, check_partition_count, last_record_before_jump, warn_of_clock_jump};
pub use state::{ArchivedOpening, DecodedRecord, FoldError, OpeningWithChainHead, PartitionState, Takeover};
pub use threads::{WriterThreads, set_group_contact, tick_presence_clock};
