//! Connections to Kafka, Redis and Postgres, with secrets that may rotate.

mod brokers;
mod tokens;

use std::net::IpAddr;
use std::sync::Arc;

use secrecy::{ExposeSecret, SecretString};
use usher_command::claims::{PostgresKeys, SubjectKeyStore};
use usher_config::{Config, ConfigError};
use usher_keys::KeyStore;
use usher_log::Log;
use usher_log::kafka::KafkaLog;
use usher_outbound::database::{self, Database};
use usher_outbound::rotation::Rotating;
use usher_outbound::trust;
use usher_projector::checkpoints;
use usher_projector::queue::redis::{self, RedisQueues};

pub use self::brokers::kafka;
use crate::{RoleError, other_error};

/// Opens the log in the configured Kafka topic.
pub fn kafka_log(config: &Config) -> Result<Arc<dyn Log>, RoleError> {
    Ok(Arc::new(KafkaLog::new(kafka(config)?).map_err(other_error)?))
}

/// Opens the key register's store in the configured database.
pub fn key_store(config: &Config) -> Result<KeyStore, RoleError> {
    postgres(config).map(KeyStore::Database)
}

/// Opens the subject key store in the configured database.
pub fn subject_keys(config: &Config) -> Result<Arc<dyn SubjectKeyStore>, RoleError> {
    Ok(Arc::new(PostgresKeys::new(postgres(config)?)))
}

/// Builds a value from the settings, and rebuilds it whenever a secret in them is rotated.
fn rotating_from_config<T: Send + Sync + 'static>(
    config: &Config,
    build: impl Fn(&Config) -> Result<T, RoleError> + Send + 'static,
) -> Result<Rotating<T>, RoleError> {
    let value = Rotating::new(build(config)?, config.rotation.trigger());
    let handle = value.clone();
    config.rotation.subscribe(build, move |value| handle.replace(value));
    Ok(value)
}

/// Builds the Redis client, which is replaced when its secrets are rotated.
pub fn redis_client(config: &Config) -> Result<Rotating<::redis::Client>, RoleError> {
    rotating_from_config(config, |config| {
        let redis = &config.redis;
        if redis.url.expose_secret().is_empty() {
            return Err(ConfigError::Missing("redis.url", "REDIS__URL").into());
        }
        let identity = client_identity("redis", &redis.certificate_file, &redis.key_file)?;
        let login = redis::RedisCredentials {
            username: redis.username.expose_secret(),
            password: redis.password.expose_secret(),
            identity: identity.as_ref().map(|(certificate, key)| (&**certificate, key.expose_secret())),
        };
        redis::client_with(redis.url.expose_secret(), &login)
            .map_err(|error| RoleError::Setting(format!("redis.url: {error}")))
    })
}

/// Reads the client certificate and its key, if they are configured.
fn client_identity(
    section: &str,
    certificate: &str,
    key: &SecretString,
) -> Result<Option<(String, SecretString)>, RoleError> {
    let read = |name: &str, pem_or_path: &str| {
        let setting_error = |error| RoleError::Setting(format!("{section}.{name}: {error}"));
        trust::read_pem(pem_or_path).map_err(setting_error)
    };
    match (certificate, key.expose_secret()) {
        ("", "") => Ok(None),
        ("", _) | (_, "") => Err(RoleError::Setting(format!(
            "{section}.certificate_file and {section}.key_file must be set together"
        ))),
        (certificate, key) => {
            Ok(Some((read("certificate_file", certificate)?, read("key_file", key)?.into())))
        }
    }
}

/// Opens the queue views in Redis.
pub fn redis_queues(config: &Config) -> Result<RedisQueues, RoleError> {
    RedisQueues::new(redis_client(config)?, &config.redis.prefix)
        .map_err(|error| RoleError::Setting(format!("redis.url: {error}")))
}

/// Creates the Postgres connection pool.
pub fn postgres(config: &Config) -> Result<Database, RoleError> {
    let server = rotating_from_config(config, |config| {
        let postgres = &config.postgres;
        if postgres.url.expose_secret().is_empty() {
            return Err(ConfigError::Missing("postgres.url", "POSTGRES__URL").into());
        }
        let username = postgres.username.expose_secret();
        let password = postgres.password.expose_secret();
        let url = postgres.url.expose_secret();
        let options = database::connect_options(url, username, password)
            .map_err(|error| RoleError::Setting(format!("postgres.url: {error}")))?;

        // Without a mode, the connection works even if the server requires TLS, so nobody notices that it is unverified.
        if options.get_socket().is_none() && !is_local_host(options.get_host()) && !has_ssl_mode(url) {
            return Err(RoleError::Setting(
                "postgres.url: a server on another machine needs `sslmode`: add `?sslmode=verify-full`, or \
                 `?sslmode=prefer` to trust the network without verifying the server"
                    .to_owned(),
            ));
        }
        Ok(options)
    })?;
    Ok(checkpoints::database(server, config.postgres.max_connections))
}

/// Whether a Postgres host is a loopback address, or the directory of a Unix socket.
fn is_local_host(host: &str) -> bool {
    let address = host.trim_matches(['[', ']']).parse::<IpAddr>();
    host.starts_with('/')
        || host.eq_ignore_ascii_case("localhost")
        || address.is_ok_and(|it| it.is_loopback())
}

fn has_ssl_mode(url: &str) -> bool {
    let (_, parameters) = url.split_once('?').unwrap_or_default();
    parameters.split('&').any(|it| it.starts_with("sslmode=") || it.starts_with("ssl-mode="))
        || std::env::var_os("PGSSLMODE").is_some_and(|mode| !mode.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_postgres_server_on_this_machine_needs_no_ssl_mode() {
        for host in ["localhost", "127.0.0.1", "[::1]", "::1", "/var/run/postgresql"] {
            assert!(is_local_host(host), "{host}");
        }
        for host in ["postgres", "192.0.2.1", "localhost.example"] {
            assert!(!is_local_host(host), "{host}");
        }
    }

    #[test]
    fn a_root_certificate_does_not_count_as_an_ssl_mode() {
        assert!(has_ssl_mode("postgres://db/usher?sslmode=disable"));
        assert!(has_ssl_mode("postgres://db/usher?sslrootcert=ca.pem&sslmode=verify-full"));
        assert!(!has_ssl_mode("postgres://db/usher?sslrootcert=ca.pem"));
    }
}
