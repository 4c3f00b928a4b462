//! Former names of public items, kept so that dependent code still compiles.

pub(crate) mod root {
    #[deprecated(note = "renamed to `other_error`")]
    pub fn failed(error: impl std::fmt::Display) -> crate::RoleError {
        crate::other_error(error)
    }
}

#[cfg(feature = "servers")]
pub(crate) mod connect {
    #[deprecated(note = "renamed to `redis_queues`")]
    pub fn queues(
        config: &usher_config::Config,
    ) -> Result<usher_projector::queue::redis::RedisQueues, crate::RoleError> {
        crate::connect::redis_queues(config)
    }
}

pub(crate) mod key_rings {
    #[deprecated(note = "renamed to `build_draw_keys`")]
    pub fn draw_keys_of(
        config: &usher_config::Config,
        generated: Option<secrecy::SecretString>,
    ) -> Result<usher_command::draw_keys::DrawKeys, crate::RoleError> {
        crate::key_rings::build_draw_keys(config, generated)
    }
    #[deprecated(note = "renamed to `api_keys`")]
    pub fn keys(
        config: &usher_config::Config,
        extra: Vec<usher_http::auth::KeyConfig>,
    ) -> Result<usher_http::auth::Keys, crate::RoleError> {
        crate::key_rings::api_keys(config, extra)
    }
    #[deprecated(note = "renamed to `pass_keys`")]
    pub fn passes(
        config: &usher_config::Config,
        generated: Option<secrecy::SecretString>,
    ) -> Result<std::sync::Arc<usher_http::pass::PassKeys>, crate::RoleError> {
        crate::key_rings::pass_keys(config, generated)
    }
    #[deprecated(note = "renamed to `receipt_keys`")]
    pub fn receipts(
        config: &usher_config::Config,
        generated: Option<secrecy::SecretString>,
    ) -> Result<std::sync::Arc<usher_http::receipt::ReceiptKeys>, crate::RoleError> {
        crate::key_rings::receipt_keys(config, generated)
    }
    #[deprecated(note = "renamed to `signing_key_pairs`")]
    pub fn ring_of(
        configured: &[usher_config::SigningKey],
        generated: Option<secrecy::SecretString>,
    ) -> Result<Vec<(String, secrecy::SecretString)>, usher_http::key_ring::KeyRingError> {
        crate::key_rings::signing_key_pairs(configured, generated)
    }
}

pub(crate) mod listener {
    #[deprecated(note = "renamed to `ServerLayers`")]
    pub type Surroundings = crate::listener::ServerLayers;
}

pub(crate) mod metrics {
    #[deprecated(note = "renamed to `record_rule_violations`")]
    pub fn broken(rule: String, count: u64) {
        crate::metrics::record_rule_violations(rule, count)
    }
    #[deprecated(note = "renamed to `set_audit_lag`")]
    pub fn unchecked(records: u64) {
        crate::metrics::set_audit_lag(records)
    }
}

pub(crate) mod open_files {
    #[deprecated(note = "renamed to `max_subscribers`")]
    pub fn listeners(config: &usher_config::Config) -> usize {
        crate::open_files::max_subscribers(config)
    }
    #[deprecated(note = "renamed to `connection_limit`")]
    pub fn room(config: &usher_config::Config) -> usher_http::server::ConnectionLimit {
        crate::open_files::connection_limit(config)
    }
}
