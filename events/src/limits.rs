//! Limits that the opening enforces, and that imports check in advance.

/// The maximum showings per opening, enough for a blockbuster's first week in a cinema chain.
pub const MAX_SHOWINGS: usize = 5_000;
/// The longest title, message or region, in characters.
pub const MAX_TEXT_CHARS: usize = 2_000;
/// The longest venue, in characters. Visitors name it in URLs, where a character takes up to 12 bytes. Releases before
/// 0.10.0 allowed [`MAX_TEXT_CHARS`].
pub const MAX_VENUE_CHARS: usize = 300;
/// The maximum number of translations of a title.
pub const MAX_LANGUAGES: usize = 20;
