//! Tests of compatibility with earlier releases, and slow tests that run before a release.

pub(crate) mod released;
pub(crate) mod trials;
pub(crate) mod upgrade;
