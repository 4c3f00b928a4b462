//! Limits that the opening enforces, and that imports check in advance.

/// The maximum showings per opening, enough for a blockbuster's first week in a cinema chain.
pub const MAX_SHOWINGS: usize = 5_000;
/// The longest title, message, venue or region, in characters.
pub const MAX_TEXT_CHARS: usize = 2_000;
/// The maximum number of translations of a title.
pub const MAX_LANGUAGES: usize = 20;
