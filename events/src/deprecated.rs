//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `SeatLabel`")]
pub type Place = crate::plan::SeatLabel;
