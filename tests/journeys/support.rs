//! Fixtures: processes, servers, clients and fault injection.

pub(crate) mod authority;
pub(crate) mod crowd;
pub(crate) mod log;
pub(crate) mod machine;
#[path = "../../projector/tests/views/support/own_pooler.rs"]
pub(crate) mod own_pooler;
#[path = "../../projector/tests/views/support/own_redis.rs"]
pub(crate) mod own_redis;
pub(crate) mod process;
pub(crate) mod proxy;
pub(crate) mod raw_topic;
pub(crate) mod roles;
pub(crate) mod sale;
pub(crate) mod servers;
pub(crate) mod shop;
#[path = "../../projector/tests/views/support/way.rs"]
#[allow(dead_code, reason = "some of it is for the views' tests")]
pub(crate) mod way;
