//! Verifies a draw using only its published data. See `docs/reference/draw-algorithm.md`.

mod checks;
mod log;
mod published;
mod quicknet;
#[cfg(test)]
mod tests;
mod tree;

pub use checks::{CheckResult, PublishedDraw, check_unchanged, run_checks};
pub(crate) use log::{compute_drawn_order, matches_commitment, merkle_root_of, verify_beacon};
pub use published::{Draw, Proof};
pub(crate) use quicknet::BeaconError;
