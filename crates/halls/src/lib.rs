//! A hall's standard prices and blocked seats, as staff stated them. This crate does no I/O.
//!
//! The log knows only plans and showings. Start with `stated.rs`, which groups them into halls.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod amounts;
mod blocks;
mod history;
mod names;
mod record;
mod sales;
mod standard;
mod stated;
#[cfg(test)]
mod tests;
mod titles;

pub use crate::amounts::{
    changed_amounts, has_lower_amount, have_conflicting_amounts, named_amounts, price_differences,
    price_list, short_list,
};
pub use crate::blocks::{Block, BlockScope, BlockedSeat, SeatLabels};
pub use crate::history::{HallHistory, HallStep, SeatStatement};
pub use crate::names::{Room, hall_key, hall_name, name_key, place_name, tidy, venue_key};
pub use crate::record::{HallPlace, HallRecord};
pub use crate::sales::SeatStates;
pub use crate::standard::{Standard, StandardSource, is_same_list};
pub use crate::stated::{StatedHall, stated_halls, stated_halls_with_sales};
pub use crate::titles::{FORMAT_WORDS, names_hall, without_format};
pub use usher_events::halls::{ASSUMED_LENGTH_MS, Period, is_overlap, occupied_periods};
