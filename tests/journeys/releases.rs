//! Data and binaries of earlier releases, and the checks before a new one.

pub(crate) mod released;
pub(crate) mod trials;
pub(crate) mod upgrade;
