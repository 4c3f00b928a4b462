//! A hall's standard prices and blocked seats, as staff stated them. This crate does no I/O.
//!
//! Start with `stated.rs`, which groups an opening's plans, showings and facts into halls. Only [`legacy`] infers anything.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod amounts;
mod blocks;
mod history;
pub mod legacy;
mod names;
mod standard;
mod stated;
#[cfg(test)]
mod tests;
mod titles;

pub use crate::amounts::{
    changed_amounts, have_conflicting_amounts, levels_amounts, named_amounts, price_differences, price_list,
    short_list,
};
pub use crate::blocks::{Block, BlockScope, BlockedSeat};
pub use crate::history::HallHistory;
pub use crate::legacy::HallRecord;
pub use crate::names::{Room, place_name, tidy};
pub use crate::standard::{LaterStandard, Standard, StandardSource, is_same_list};
pub use crate::stated::{StatedHall, stated_halls, stated_halls_with_sales};
pub use crate::titles::{FORMAT_WORDS, names_hall, without_format};
