//! Checks a draw from what was published of it, and from nothing else. See
//! `docs/draw.md`.

mod checks;
mod log;
mod published;
mod quicknet;
#[cfg(test)]
mod tests;
mod tree;

pub use checks::{Check, Published, all, kept};
pub(crate) use log::{is_signed, opens, order_of, root_of};
pub use published::{Draw, Proof};
pub(crate) use quicknet::BeaconError;
