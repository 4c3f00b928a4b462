//! Fixtures: logs, histories, servers and fault injection.

pub(crate) mod fixtures;
pub(crate) mod harness;
pub(crate) mod history;
pub(crate) mod queries;
pub(crate) mod random_history;
pub(crate) mod servers;
