//! The writer: one per partition, decides commands and appends their events.
//!
//! [`Partition`] is all of it without I/O, threads or clocks; the threads of
//! [`Writers`] drive it in production and a simulator drives the same code in
//! tests. A command goes mailbox -> decide -> apply -> append -> reply when
//! durable, and later commands are decided while earlier appends are in
//! flight.

mod backlog;
mod config;
mod decide;
mod due;
mod evicted;
mod eviction;
mod follow;
mod halls;
mod hashing;
mod inbox;
mod keys;
mod mailbox;
mod notices;
mod ownership;
mod partition;
mod priority;
mod receipts;
mod replies;
mod resume;
mod snapshots;
mod start;
mod state;
mod threads;

#[allow(deprecated)]
pub use crate::deprecated::Place;
pub use config::{LogLocation, WriterConfig, WriterRules};
pub use hashing::{HashOrder, HashesFor};
pub use keys::LoggedKeys;
pub use mailbox::{Overloaded, Owner, Reply, Writers};
pub use partition::{Output, Partition};
pub(crate) use priority::{ByPriority, Priority};
pub use replies::Submitted;
#[cfg(feature = "servers")]
pub use snapshots::shared::{SharedSnapshotError, SharedSnapshots};
pub use snapshots::{Deferral, Snapshots};
pub use start::{StartError, check_partition_count};
pub use state::{Archived, Chained, Decoded, PartitionState, Takeover, Unfoldable};
pub use threads::WriterThreads;
