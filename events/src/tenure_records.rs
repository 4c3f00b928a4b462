//! Events about a writer's tenure. They belong to no opening.

use serde::{Deserialize, Serialize};

use crate::time::Timestamp;

/// The grace period after a new writer takes over, in seconds. Earlier deadlines are postponed to its end, so
/// that an outage does not cost visitors their turn or seats.
pub const TAKEOVER_GRACE_S: u32 = 30;

/// A writer's tenure over the partition begins here.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WriterClaimed {
    /// When the record was sent, by the writer's clock.
    pub at: Timestamp,
    /// The address at which the writer accepts commands, e.g. `http://10.0.0.7:8081`.
    pub address: String,
    /// The version of the writer's binary.
    pub version: String,
    /// The log's partition count, which never changes.
    pub partitions: u32,
    /// Whether sales are paused after a restore, so that this tenure makes no calls and only staff hold seats.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub sales_paused: bool,
}

/// A heartbeat that shows that the writer still owns the partition.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WriterAlive {
    /// When the record was sent, by the writer's clock.
    pub at: Timestamp,
}
