//! Loads and validates usher's settings: the commented defaults, overridden by a file and then by the
//! environment.
//!
//! Start with [`Config::load`]. `usher.default.toml` documents every setting.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod environment;
mod errors;
mod file;
mod gate;
mod pages;
pub mod secrets;
mod servers;
#[cfg(test)]
mod tests;

use std::path::{Path, PathBuf};
use std::time::Duration;

use figment::Figment;
use figment::providers::{Format, Serialized, Toml};
use figment::value::{Dict, Value};
use garde::Validate;
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use usher_text::bounded_file::read_bounded_utf8;

pub use self::gate::Gate;
pub use self::pages::Pages;
use self::secrets::{
    ResolvedSecrets, Rotation, SecretContents, SecretFetcher, SecretReferenceError, SecretRefresher,
    SecretSource,
};
pub use self::servers::{Kafka, Mechanism, Postgres, Redis, Security};

/// The text of `usher.default.toml`: the default settings, with their documentation.
pub const DEFAULTS: &str = include_str!("../../../usher.default.toml");

/// An error loading or validating the settings.
#[derive(Debug, thiserror::Error)]
pub enum ConfigError {
    /// The settings file cannot be read.
    #[error("{0}")]
    File(String),
    /// A key is unknown, or a value has the wrong type.
    #[error("{}", errors::format_errors(.0))]
    Form(Box<figment::Error>),
    /// A reference to a secret is malformed, or points to a value that does not exist.
    #[error("{0}")]
    Reference(#[from] SecretReferenceError),
    /// A referenced secret cannot be fetched.
    #[error("a secret cannot be fetched: {0}")]
    Fetch(String),
    /// A value fails validation, e.g. because it is out of range.
    #[error("{}", format_validation_report(.0))]
    Bounds(#[from] garde::Report),
    /// Kafka's delivery timeout is not below the command timeout, so a caller would give up before its
    /// record's outcome is known.
    #[error(
        "kafka.message_timeout_ms: {0} is not below writer.patience_ms ({1}); \
         where the brokers take longer to replace a leader, raise both"
    )]
    Outlived(u32, u64),
    /// A setting that the role needs is empty.
    #[error("`{0}` is required for this role (environment: USHER_{1})")]
    Missing(&'static str, &'static str),
}

fn format_validation_report(report: &garde::Report) -> String {
    report.iter().map(|(path, fault)| format!("{path}: {fault}")).collect::<Vec<_>>().join("; ")
}

/// All settings. `usher.default.toml` documents each of them.
#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Config {
    #[garde(dive)]
    pub http: Http,
    #[garde(skip)]
    pub data: Data,
    #[garde(dive)]
    pub log: Log,
    #[garde(dive)]
    pub trace: Trace,
    #[garde(dive)]
    pub pages: Pages,
    #[garde(dive)]
    pub gate: Gate,
    #[garde(dive)]
    pub auth: Auth,
    #[garde(dive)]
    pub draw: Draw,
    #[garde(dive)]
    pub pass: Pass,
    #[garde(dive)]
    pub receipt: Receipt,
    #[garde(dive)]
    pub claims: Claims,
    #[garde(dive)]
    pub limits: Limits,
    #[garde(dive)]
    pub writer: Writer,
    #[garde(dive)]
    pub kafka: Kafka,
    #[garde(dive)]
    pub redis: Redis,
    #[garde(dive)]
    pub postgres: Postgres,
    #[garde(dive)]
    pub query: Query,
    #[garde(dive)]
    pub webhooks: Webhooks,
    #[garde(dive)]
    pub export: Export,
    #[garde(dive)]
    pub secrets: servers::Secrets,
    /// Notifies subscribers when a referenced secret is rotated.
    #[garde(skip)]
    #[serde(skip)]
    pub rotation: Rotation,
}

#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Http {
    #[garde(skip)]
    pub listen: String,
    #[garde(skip)]
    pub advertise: String,
    #[garde(range(min = 1, max = 600))]
    pub timeout_s: u64,
    #[garde(range(max = 600))]
    pub shutdown_delay_s: u64,
    #[garde(length(max = 100))]
    pub allowed_origins: Vec<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Data {
    pub dir: PathBuf,
}

#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Log {
    #[garde(range(min = 1, max = 1_024))]
    pub partitions: u32,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum TraceFormat {
    Text,
    Json,
}

#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Trace {
    #[garde(skip)]
    pub format: TraceFormat,
    #[garde(skip)]
    pub filter: String,
    #[garde(skip)]
    pub otlp_endpoint: String,
    #[garde(range(min = 0.0, max = 1.0))]
    pub sample_ratio: f64,
}

#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Auth {
    #[garde(skip)]
    pub operator_key: SecretString,
    #[garde(skip)]
    pub print_generated_key: bool,
    #[garde(skip)]
    pub merchant_key: SecretString,
    #[garde(custom(errors::validate_api_keys))]
    pub keys: Vec<usher_http::auth::KeyConfig>,
}

#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Draw {
    #[garde(custom(errors::validate_draw_keys))]
    pub keys: Vec<DrawKey>,
    #[garde(skip)]
    pub beacon_url: String,
}

#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Pass {
    #[garde(length(min = 1, max = 200))]
    pub issuer: String,
    #[garde(custom(errors::validate_signing_keys))]
    pub keys: Vec<SigningKey>,
}

#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Export {
    #[garde(skip)]
    pub dir: String,
    #[garde(range(min = 1, max = 8_760))]
    pub every_h: u64,
    #[garde(skip)]
    pub format: ExportFormat,
}

/// The file format of an export.
#[derive(Debug, Clone, Copy, clap::ValueEnum, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ExportFormat {
    Parquet,
    /// Excel workbook, with times in `--time-zone`.
    Xlsx,
    /// Comma-separated text. Spreadsheets misread a seat such as 12-22 as a date.
    Csv,
    /// One JSON object per line.
    Jsonl,
}

#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Receipt {
    #[garde(custom(errors::validate_signing_keys))]
    pub keys: Vec<SigningKey>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SigningKey {
    pub id: String,
    pub secret: SecretString,
}

#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Claims {
    #[garde(range(min = 1, max = 3_650))]
    pub keep_days: u32,
    #[garde(length(max = 100), custom(validate_issuers))]
    pub issuers: Vec<usher_command::claims::IssuerConfig>,
    #[garde(skip)]
    pub member_tickets: bool,
}

#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Limits {
    /// The maximum joins per minute from one address. If it is unset, rather than 0, the default limits
    /// described in `usher.default.toml` apply.
    #[garde(range(max = 1_000_000))]
    pub joins_per_address_per_minute: Option<u32>,
    #[garde(range(max = 1_000_000))]
    pub joins_per_opening_per_second: u32,
    #[garde(length(max = 1_000))]
    pub trusted_proxies: Vec<String>,
    #[garde(length(max = 1_000))]
    pub exempt_networks: Vec<String>,
}

fn validate_issuers(issuers: &[usher_command::claims::IssuerConfig], (): &()) -> garde::Result {
    for (at, one) in issuers.iter().enumerate() {
        if one.issuer.is_empty() || one.jwks.is_empty() {
            return Err(garde::Error::new("an issuer needs a name and a `jwks`"));
        }
        if issuers[..at].iter().any(|earlier| earlier.issuer == one.issuer) {
            return Err(garde::Error::new(format!("duplicate issuer `{}`", one.issuer)));
        }
    }
    Ok(())
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DrawKey {
    pub id: String,
    pub secret: SecretString,
}

#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Writer {
    #[garde(range(min = 1, max = 100_000))]
    pub max_in_flight: usize,
    #[garde(range(min = 1, max = 1_000_000))]
    pub mailbox: usize,
    #[garde(range(min = 100, max = 60_000))]
    pub patience_ms: u64,
    #[garde(skip)]
    pub pass_over: Vec<usher_command::writer::LogLocation>,
}

#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Query {
    #[garde(range(min = 1, max = 60_000))]
    pub after_timeout_ms: u64,
    #[garde(range(min = 1, max = 1_000_000))]
    pub after_waiters: usize,
    #[garde(range(min = 1, max = 1_000_000))]
    pub updates_connections: usize,
}

#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Webhooks {
    #[garde(length(max = 100), custom(errors::validate_receivers))]
    pub receivers: Vec<usher_projector::webhooks::ReceiverConfig>,
    #[garde(range(min = 1, max = 60))]
    pub timeout_s: u64,
    #[garde(range(min = 1, max = 1_000))]
    pub refusals: u32,
    #[garde(range(min = 1, max = 8_760))]
    pub give_up_after_h: u64,
    #[garde(skip)]
    pub stop_when_gone: bool,
}

/// Returns the default value of every setting.
fn defaults() -> Value {
    Figment::from(Toml::string(DEFAULTS)).find_value("").unwrap_or_else(|_| Dict::new().into())
}

/// Returns the defaults, overridden by `file` if there is one.
fn defaults_and_file(file: Option<&Path>) -> Result<Figment, ConfigError> {
    let defaults = Figment::from(Toml::string(DEFAULTS));
    let Some(file) = file else { return Ok(defaults) };
    Ok(defaults.merge(file::SettingsFile::read(file)?))
}

impl Config {
    /// Reads the defaults, then `file` if there is one, then the environment.
    pub fn load(file: Option<&Path>) -> Result<Self, ConfigError> {
        Self::from_layers(environment::merge_environment(defaults_and_file(file)?, &defaults()))
    }

    /// Like `load`, with another default for `data.dir`.
    pub fn load_with_default_data_dir(file: &Path, data_dir: &Path) -> Result<Self, ConfigError> {
        let layers = defaults_and_file(None)?
            .merge(Serialized::default("data.dir", data_dir))
            .merge(file::SettingsFile::read(file)?);
        Self::from_layers(environment::merge_environment(layers, &defaults()))
    }

    /// Reads the defaults and then `file`, ignoring the environment.
    pub fn load_without_environment(file: &Path) -> Result<Self, ConfigError> {
        Self::from_layers(defaults_and_file(Some(file))?)
    }

    /// Builds the settings, fetches their referenced secrets, and starts refreshing those in the background.
    fn from_layers(figment: Figment) -> Result<Self, ConfigError> {
        let to_config_error = |error| ConfigError::Form(Box::new(error));
        let sources = secrets::find_sources(&figment.find_value("").map_err(to_config_error)?)?;
        let contents = if sources.is_empty() {
            SecretContents::new()
        } else {
            SecretFetcher::fetch_all_blocking(&sources).map_err(ConfigError::Fetch)?
        };
        let mut config = Self::with_secrets(&figment, &contents)?;
        let watched = config.tls_file_contents().into_iter().chain(contents);
        let watched: SecretContents = watched.collect();
        if !watched.is_empty() {
            let interval = Duration::from_secs(config.secrets.renew_every_s);
            let refresher = SecretRefresher { layers: figment, contents: watched, every: interval };
            config.rotation = refresher.start().map_err(|error| ConfigError::Fetch(error.to_string()))?;
        }
        Ok(config)
    }

    /// Builds and validates the settings from `layers`, with secret references resolved from `contents`.
    pub(crate) fn with_secrets(layers: &Figment, contents: &SecretContents) -> Result<Self, ConfigError> {
        let to_config_error = |error| ConfigError::Form(Box::new(error));
        let fetched =
            ResolvedSecrets::new(&layers.find_value("").map_err(to_config_error)?, &defaults(), contents)?;
        let mut config: Self = layers.clone().merge(fetched).extract().map_err(to_config_error)?;
        config.validate()?;
        config.pages.gate_sites = config.gate.site_origins();
        Ok(config)
    }

    /// Reads the configured TLS certificate and key files, which are refreshed like secrets.
    fn tls_file_contents(&self) -> SecretContents {
        let kafka = &self.kafka;
        let redis = &self.redis;
        let files = [
            &*kafka.ca_file,
            &kafka.certificate_file,
            kafka.key_file.expose_secret(),
            &redis.certificate_file,
            redis.key_file.expose_secret(),
        ];
        let files = files.into_iter().filter(|file| !file.is_empty());
        // Ignore read errors here. They are reported where the file is used.
        let read = |file: &str| {
            Some((SecretSource::File(file.into()), read_bounded_utf8(file.as_ref()).ok()?.into()))
        };
        files.filter_map(read).collect()
    }

    /// Checks that Kafka's message timeout is below the command timeout, so that a command whose append
    /// failed can still be decided again.
    pub fn check_timeouts(&self) -> Result<(), ConfigError> {
        let timeout_ms = self.kafka.message_timeout_ms;
        let patience_ms = self.writer.patience_ms;
        let in_time = u64::from(timeout_ms) < patience_ms;
        if in_time { Ok(()) } else { Err(ConfigError::Outlived(timeout_ms, patience_ms)) }
    }
}
