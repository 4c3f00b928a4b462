//! Fixtures: processes, servers, clients and fault injection.

pub(crate) mod authority;
pub(crate) mod crowd;
pub(crate) mod events;
pub(crate) mod log;
pub(crate) mod machine;
pub(crate) mod proxy;
pub(crate) mod raw_topic;
pub(crate) mod roles;
pub(crate) mod sale;
pub(crate) mod servers;
pub(crate) mod shop;
