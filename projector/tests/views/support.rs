//! Fixtures: logs, histories, servers and fault injection.

pub(crate) mod answers;
pub(crate) mod history;
pub(crate) mod play;
pub(crate) mod servers;
pub(crate) mod stage;
pub(crate) mod told;
