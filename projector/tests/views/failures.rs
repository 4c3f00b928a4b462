//! Crashes, failovers, lost writes, restored logs and records that cannot be applied.

pub(crate) mod crashes;
pub(crate) mod failover;
pub(crate) mod lost_writes;
pub(crate) mod poison;
pub(crate) mod progress;
pub(crate) mod restored;
