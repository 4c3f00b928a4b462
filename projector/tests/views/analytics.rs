//! Tests of the history and analytics projections.

pub(crate) mod analysts;
pub(crate) mod booked_seats;
pub(crate) mod deferred;
pub(crate) mod demand;
pub(crate) mod duplicates;
pub(crate) mod numbers;
pub(crate) mod outcomes;
pub(crate) mod rehearsals;
mod retired;
pub(crate) mod rows_read;
pub(crate) mod rule_cases;
pub(crate) mod takings;
pub(crate) mod till;
pub(crate) mod upgrades;
