//! Tests in which Kafka, Redis or Postgres is down, slow, unresponsive or misconfigured.

pub(crate) mod broken_host;
pub(crate) mod database_failover;
pub(crate) mod database_logins;
pub(crate) mod degraded;
pub(crate) mod lost_machine;
pub(crate) mod outages;
pub(crate) mod silence;
pub(crate) mod three_brokers;
pub(crate) mod topic;
