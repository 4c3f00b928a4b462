//! Former names of public items, kept so that dependent code still compiles.

#![allow(missing_docs, reason = "each note names the documented item")]

#[deprecated(note = "renamed to `SeatLabel`")]
pub type Place = crate::plan::SeatLabel;
