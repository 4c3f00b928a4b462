//! Tests of the history and analytics projections.

pub(crate) mod analysts;
pub(crate) mod deferred;
pub(crate) mod duplicates;
pub(crate) mod numbers;
pub(crate) mod outcomes;
