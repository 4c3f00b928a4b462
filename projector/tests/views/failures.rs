//! Tests of views under crashes, failovers, lost writes, restored logs and invalid records.

pub(crate) mod crashes;
pub(crate) mod failover;
pub(crate) mod lost_writes;
pub(crate) mod poison;
pub(crate) mod progress;
pub(crate) mod rebuilds;
pub(crate) mod restored;
