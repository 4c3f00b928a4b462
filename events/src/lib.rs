//! The events of usher's log, and the ids, plans and policies that they contain.
//!
//! This crate does no I/O and depends on no other usher crate. Start with [`event`], which lists every event
//! type. [`formats`] decides which version of an event is written, and [`ledger`] maps events to changes of
//! seats and money.

#![warn(missing_docs)]
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

// First, because this crate cannot import the groups' macros by path: another macro defines them.
#[macro_use]
pub mod event;

mod about;
mod booking;
pub mod calendar;
pub mod demand;
mod exchange;
pub mod film;
mod keys;
pub mod limits;
pub mod merkle;
mod opening;
mod programme;
pub mod state_codes;
pub mod takings;
mod tenure_records;
pub mod till;
mod venue_waits;
pub mod venues;
mod waiting;

mod channel;
pub mod draw;
pub mod formats;
pub mod halls;
pub mod ids;
pub mod json;
pub mod ledger;
pub mod metadata;
pub mod plan;
pub mod policy;
pub mod prices;
pub mod ranks;
pub mod reference;
pub mod rehearsal;
pub mod states;
pub mod text;
pub mod time;
