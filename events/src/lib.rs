//! Facts and nothing else: what happened, to whom, when, and by which rules. This
//! crate knows nobody and does no I/O; everybody knows it.

#![warn(missing_docs)]
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

pub mod about;
mod booking;
mod deprecated;
mod groups;
mod keys;
mod opening;
mod tenure_records;
mod waiting;

pub mod background;
pub mod draw;
pub mod event;
pub mod formats;
pub mod ids;
pub mod ledger;
pub mod plan;
pub mod policy;
pub mod prices;
pub mod ranks;
pub mod reference;
pub mod states;
pub mod text;
pub mod time;
