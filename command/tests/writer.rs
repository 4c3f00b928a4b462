//! Tests of a partition's writer: takeovers, replies, refusal counts and handovers. Some drive it by hand on
//! the simulated log, and others run its threads on real logs.

mod apply_errors;
mod archiving;
mod batching;
mod cluster;
pub(crate) mod commands;
mod eviction;
mod formats;
mod halls;
mod handover;
mod keys;
mod lost_records;
mod outages;
mod priority;
mod refusal_counts;
mod replies;
mod sales_pause;
mod shared_snapshots;
mod snapshots;
mod takeover;
mod threads;
mod timers;
