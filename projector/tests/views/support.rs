//! Fixtures: logs, histories, servers and fault injection.

pub(crate) mod answers;
pub(crate) mod history;
#[path = "../../../crates/audit/tests/judge/house.rs"]
#[allow(dead_code, reason = "some of it is for the audit's tests")]
pub(crate) mod house;
pub(crate) mod own_pooler;
pub(crate) mod own_redis;
pub(crate) mod play;
pub(crate) mod servers;
#[path = "../../../crates/audit/tests/judge/small.rs"]
#[allow(dead_code, reason = "some of it is for the audit's tests")]
pub(crate) mod small;
pub(crate) mod stage;
pub(crate) mod told;
#[allow(dead_code, reason = "some of it is for journeys")]
pub(crate) mod way;
