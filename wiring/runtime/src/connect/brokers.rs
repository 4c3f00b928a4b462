//! Builds the connection settings for the Kafka brokers.

use std::sync::Arc;
use std::time::Duration;

use secrecy::ExposeSecret;
use tokio::sync::Notify;
use usher_config as config;
use usher_config::{Config, ConfigError, Kafka, Mechanism};
use usher_log::kafka::{Access, HAS_TLS, KafkaConfig, Login, Security, Tls};
use usher_outbound::fetch::Fetcher;
use usher_outbound::rotation::Rotating;
use usher_outbound::token::ClientCredentials;
use usher_outbound::trust;

use super::client_identity;
use super::tokens::{self, TokenSource};
use crate::RoleError;

/// Builds the Kafka configuration from the settings.
pub fn kafka(config: &Config) -> Result<KafkaConfig, RoleError> {
    let kafka = &config.kafka;
    if kafka.brokers.is_empty() {
        return Err(ConfigError::Missing("kafka.brokers", "KAFKA__BROKERS").into());
    }
    Ok(KafkaConfig {
        topic: kafka.topic.clone(),
        dead_letter_topic: kafka.dead_letter_topic.clone(),
        partitions: config.log.partitions,
        replicas: u32::try_from(kafka.replication).ok().filter(|replicas| *replicas > 0),
        message_timeout: Duration::from_millis(kafka.message_timeout_ms.into()),
        owners_group: kafka.group.clone(),
        owners_session: Duration::from_millis(kafka.session_timeout_ms.into()),
        security: rotating_security(config)?,
        options: kafka.options.0.clone(),
        ..KafkaConfig::new(&kafka.brokers)
    })
}

fn setting_error(what: impl Into<String>) -> RoleError {
    RoleError::Setting(what.into())
}

/// Builds the brokers' TLS and login settings, and keeps them current when secrets or tokens are rotated.
fn rotating_security(config: &Config) -> Result<Security, RoleError> {
    let trigger = config.rotation.trigger();
    let refused = Arc::new(Notify::new());
    let notify_refused = Arc::clone(&refused);
    let security = Security::new(broker_access(&config.kafka)?, move || {
        trigger.request_refresh();
        notify_refused.notify_one();
    });
    let handle = security.clone();
    config.rotation.subscribe(|config| broker_access(&config.kafka), move |access| handle.replace(access));
    if let Some(source) = token_source(config)? {
        tokio::spawn(tokens::refresh_forever(source, security.clone(), refused));
    }
    Ok(security)
}

fn broker_access(kafka: &Kafka) -> Result<Access, RoleError> {
    let access = Access { tls: tls_settings(kafka)?, login: sasl_login(kafka)? };
    if !HAS_TLS && (access.tls.is_some() || access.login.is_some()) {
        return Err(setting_error(
            "kafka.security and kafka.mechanism: this build supports neither TLS nor SASL for Kafka; use a \
             shipped build, or build with `--features kafka-tls`",
        ));
    }
    Ok(access)
}

fn tls_settings(kafka: &Kafka) -> Result<Option<Tls>, RoleError> {
    let identity = client_identity("kafka", &kafka.certificate_file, &kafka.key_file)?;
    if kafka.security == config::Security::Plaintext {
        if identity.is_some() || !kafka.ca_file.is_empty() {
            return Err(setting_error("kafka.security: certificates require \"tls\""));
        }
        return Ok(None);
    }
    let authorities = match &*kafka.ca_file {
        "" => trust::authorities_in_pem().to_owned(),
        file => trust::read_pem(file).map_err(|error| setting_error(format!("kafka.ca_file: {error}")))?,
    };
    Ok(Some(Tls { authorities, identity }))
}

fn sasl_login(kafka: &Kafka) -> Result<Option<Login>, RoleError> {
    let mechanism = match kafka.mechanism {
        Mechanism::None => {
            let is_empty =
                kafka.username.expose_secret().is_empty() && kafka.password.expose_secret().is_empty();
            let why = "kafka.mechanism: required for authentication, e.g. \"SCRAM-SHA-512\"";
            return if is_empty { Ok(None) } else { Err(setting_error(why)) };
        }
        Mechanism::OAuthBearer | Mechanism::AwsMskIam => return Ok(Some(Login::Token)),
        Mechanism::Plain => "PLAIN",
        Mechanism::ScramSha256 => "SCRAM-SHA-256",
        Mechanism::ScramSha512 => "SCRAM-SHA-512",
    };
    let username = kafka.username.clone();
    let password = kafka.password.clone();
    if username.expose_secret().is_empty() || password.expose_secret().is_empty() {
        return Err(setting_error(format!("kafka.username and kafka.password are needed for {mechanism}")));
    }
    Ok(Some(Login::Password { mechanism, username, password }))
}

/// Returns the source of login tokens, if the SASL mechanism uses them.
fn token_source(config: &Config) -> Result<Option<TokenSource>, RoleError> {
    match config.kafka.mechanism {
        Mechanism::AwsMskIam => Ok(Some(TokenSource::Aws(config.kafka.region.clone()))),
        Mechanism::OAuthBearer => {
            let fetcher = Fetcher::new().map_err(|error| RoleError::Other(error.to_string()))?;
            let client = Rotating::from(client_credentials(&config.kafka)?);
            let handle = client.clone();
            let rebuild = |config: &Config| self::client_credentials(&config.kafka);
            config.rotation.subscribe(rebuild, move |client| handle.replace(client));
            Ok(Some(TokenSource::Provider(Box::new(fetcher), client)))
        }
        _ => Ok(None),
    }
}

/// Returns the OAuth client credentials for the identity provider.
fn client_credentials(kafka: &Kafka) -> Result<ClientCredentials, RoleError> {
    let Kafka { token_endpoint, client_id, client_secret, scope, .. } = kafka;
    if token_endpoint.is_empty() || client_id.is_empty() || client_secret.expose_secret().is_empty() {
        return Err(setting_error(
            "kafka.token_endpoint, client_id and client_secret are needed for OAUTHBEARER",
        ));
    }
    Ok(ClientCredentials {
        endpoint: token_endpoint.clone(),
        id: client_id.clone(),
        secret: client_secret.clone(),
        scope: scope.clone(),
    })
}
