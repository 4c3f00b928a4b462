//! Queue routes: a ticket's position, estimates and history, and the published draw.

pub(crate) mod admission_rate;
pub(crate) mod chance;
pub(crate) mod draw;
pub(crate) mod history;
pub(crate) mod hold_up;
pub(crate) mod tickets;
