//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `ApplyError`")]
pub type Misfit = crate::ApplyError;
