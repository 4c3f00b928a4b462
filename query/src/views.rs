//! Reading the views: caching, waiting for a log position, and refusing views that are down or being rebuilt.

pub(crate) mod after;
pub(crate) mod breaker;
pub(crate) mod cache;
pub(crate) mod positions;
pub(crate) mod rebuild_guard;
pub mod rebuilds;
