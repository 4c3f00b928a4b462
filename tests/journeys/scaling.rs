//! Tests in which instances start, stop and share the work during a sale.

pub(crate) mod connections;
pub(crate) mod handover;
pub(crate) mod projectors;
pub(crate) mod rolling;
pub(crate) mod snapshots;
pub(crate) mod stopping;
