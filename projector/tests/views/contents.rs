//! What the queue and booking views contain after each event, in every store.

pub(crate) mod directory;
pub(crate) mod every_event;
mod exchanges;
mod extreme_values;
pub(crate) mod hall_history;
pub(crate) mod ignored;
pub(crate) mod many_showings;
pub(crate) mod queue_events;
pub(crate) mod recomputed;
pub(crate) mod seat_counts;
pub(crate) mod seat_events;
pub(crate) mod shown_names;
pub(crate) mod staff;
pub(crate) mod store_equivalence;
pub(crate) mod venue_payments;
pub(crate) mod venue_waits;
