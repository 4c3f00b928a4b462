//! TLS, authentication, ACLs and secret rotation.

pub(crate) mod key_rings;
pub(crate) mod managed_kafka;
pub(crate) mod operator_key;
pub(crate) mod secrets;
pub(crate) mod tls;
