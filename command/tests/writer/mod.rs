//! The writer of a partition: when it takes over, serves, answers, counts and
//! hands over; by hand on the simulated log, and in threads on real ones.

mod apply_errors;
mod archiving;
mod cluster;
mod commands;
mod eviction;
mod formats;
mod handover;
mod keys;
mod priority;
mod refusal_counts;
mod replies;
mod shared_snapshots;
mod snapshots;
mod takeover;
mod threads;
mod timers;
