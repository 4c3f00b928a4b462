//! Webhook receivers: their configuration, filters and message signatures.

use std::fmt;

use axum::http::Uri;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use parking_lot::RwLock;
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use standardwebhooks::Webhook;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;

use super::kind::WebhookKind;
use super::message::Message;

/// The maximum number of secrets per receiver. It normally has one, and more during a rotation.
const MAX_SECRETS: usize = 4;
/// The length of a secret in bytes, as the Standard Webhooks specification requires.
const SECRET_BYTES: std::ops::RangeInclusive<usize> = 24..=64;
const SECRET_PREFIX: &str = "whsec_";

/// The configuration of a webhook receiver.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReceiverConfig {
    /// The receiver's name, under which its pending messages are stored.
    pub name: String,
    /// The delivery URL: `https`, or `http` to a loopback address.
    pub url: String,
    /// The signing secrets, each like `whsec_...`. Messages are signed with all of them, so that secrets can
    /// be rotated.
    pub secrets: Vec<SecretString>,
    /// Only openings whose id starts with one of these prefixes are reported; empty means all.
    #[serde(default)]
    pub prefixes: Vec<String>,
    /// Only these webhook types are sent; empty means all.
    #[serde(default)]
    pub types: Vec<WebhookKind>,
    /// Whether the receiver also gets the webhooks of rehearsals.
    #[serde(default)]
    pub rehearsals: bool,
}

/// Why a receiver's configuration is invalid.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ReceiverConfigError {
    /// The name is empty, too long or contains invalid characters.
    #[error("a receiver's name must be 1 to 64 characters of A-Z, a-z, 0-9, `.`, `_` and `-`, not `{0}`")]
    Name(String),
    /// Two receivers have the same name.
    #[error("duplicate receiver `{0}`")]
    Twice(String),
    /// The URL is invalid, or would send unencrypted data to another machine.
    #[error("the receiver `{0}` needs a url with https (or http to 127.0.0.1, [::1] or localhost)")]
    Url(String),
    /// There are no secrets, too many, or a malformed one.
    #[error(
        "the receiver `{0}` needs 1 to 4 secrets like whsec_..., of 24 to 64 bytes (`usher key webhook` makes one)"
    )]
    Secrets(String),
}

/// Which webhooks a receiver gets. An empty list means all.
#[derive(Debug, Clone)]
pub(crate) struct Filters {
    pub(crate) prefixes: Vec<String>,
    /// The types' names, because a projector of a newer release may have stored a type that this one does not know.
    pub(crate) types: Vec<String>,
}

impl Filters {
    pub(crate) fn matches(&self, opening: &OpeningId, kind: WebhookKind) -> bool {
        let within = |prefix: &String| opening.as_str().starts_with(prefix.as_str());
        (self.prefixes.is_empty() || self.prefixes.iter().any(within))
            && (self.types.is_empty() || self.types.iter().any(|name| name == kind.name()))
    }
}

/// A registered receiver, for which messages are queued.
pub(crate) struct Subscription {
    pub(crate) receiver: String,
    /// When the receiver was first registered. It gets no earlier events.
    pub(crate) since: Timestamp,
    pub(crate) filters: Filters,
}

/// A validated webhook receiver. Share it by reference, since it cannot be cloned.
pub struct Receiver {
    pub(crate) name: String,
    pub(crate) url: Uri,
    pub(crate) filters: Filters,
    pub(crate) wants_rehearsals: bool,
    signers: RwLock<Vec<Webhook>>,
}

impl fmt::Debug for Receiver {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Receiver").field("name", &self.name).finish_non_exhaustive()
    }
}

/// Whether `url` uses HTTPS, or HTTP to a loopback address.
fn is_secure_url(url: &Uri) -> bool {
    let is_loopback = matches!(url.host(), Some("127.0.0.1" | "[::1]" | "localhost"));
    url.host().is_some_and(|host| !host.is_empty())
        && matches!((url.scheme_str(), is_loopback), (Some("https"), _) | (Some("http"), true))
}

/// Generates a random signing secret.
pub fn generate_secret() -> SecretString {
    let bytes: [u8; 32] = rand::random();
    SecretString::from(format!("{SECRET_PREFIX}{}", STANDARD.encode(bytes)))
}

fn signer_from_secret(secret: &SecretString) -> Option<Webhook> {
    let bytes = STANDARD.decode(secret.expose_secret().strip_prefix(SECRET_PREFIX)?).ok()?;
    if SECRET_BYTES.contains(&bytes.len()) { Webhook::from_bytes(bytes).ok() } else { None }
}

impl Receiver {
    /// Validates the configurations and creates their receivers.
    pub fn from_configs(configs: Vec<ReceiverConfig>) -> Result<Vec<Self>, ReceiverConfigError> {
        let mut all: Vec<Self> = Vec::with_capacity(configs.len());
        for config in configs {
            let receiver = Self::new(config)?;
            if all.iter().any(|other| other.name == receiver.name) {
                return Err(ReceiverConfigError::Twice(receiver.name));
            }
            all.push(receiver);
        }
        Ok(all)
    }

    fn new(config: ReceiverConfig) -> Result<Self, ReceiverConfigError> {
        let ReceiverConfig { name, url, secrets, prefixes, types, rehearsals } = config;
        let plain = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'.' | b'_' | b'-');
        if !(1..=64).contains(&name.len()) || !name.bytes().all(plain) {
            return Err(ReceiverConfigError::Name(name));
        }
        let Some(url) = url.parse().ok().filter(is_secure_url) else {
            return Err(ReceiverConfigError::Url(name));
        };
        let signers: Option<Vec<_>> = secrets.iter().map(signer_from_secret).collect();
        match signers {
            Some(signers) if (1..=MAX_SECRETS).contains(&signers.len()) => Ok(Self {
                name,
                url,
                filters: Filters {
                    prefixes,
                    types: types.iter().map(|kind| kind.name().to_owned()).collect(),
                },
                wants_rehearsals: rehearsals,
                signers: RwLock::new(signers),
            }),
            _ => Err(ReceiverConfigError::Secrets(name)),
        }
    }

    /// Replaces this receiver's signing secrets with those of `other`.
    pub fn replace_secrets(&self, other: Self) {
        let signers = other.signers.into_inner();
        *self.signers.write() = signers;
    }

    /// Returns the receiver's configured name.
    pub fn name(&self) -> &str {
        &self.name
    }

    pub(crate) fn subscription(&self, since: Timestamp) -> Subscription {
        Subscription { receiver: self.name.clone(), since, filters: self.filters.clone() }
    }

    /// Signs a message with each secret, and returns the signatures separated by spaces.
    pub(crate) fn sign(
        &self,
        message: &Message,
        now: Timestamp,
    ) -> Result<String, standardwebhooks::WebhookError> {
        let signers = self.signers.read();
        let signatures = signers
            .iter()
            .map(|signer| signer.sign(&message.id, now.0.div_euclid(1_000), message.body.as_bytes()));
        let signatures: Result<Vec<_>, _> = signatures.collect();
        signatures.map(|all| all.join(" "))
    }
}

#[cfg(test)]
mod tests {
    use super::super::message::MessageOrder;
    use super::*;

    const SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

    fn valid_config() -> ReceiverConfig {
        ReceiverConfig {
            name: "shop".into(),
            url: "https://shop.example/hooks".into(),
            secrets: vec![SECRET.into()],
            prefixes: Vec::new(),
            types: Vec::new(),
            rehearsals: false,
        }
    }

    /// Returns the message from the Standard Webhooks libraries' test vector.
    fn test_vector_message() -> Message {
        Message {
            order: MessageOrder { offset: 0, part: 0 },
            id: "msg_p5jXN8AQM9LWM0D4loKWxJek".into(),
            kind: WebhookKind::SeatsHeld,
            body: r#"{"test": 2432232314}"#.into(),
            since: Timestamp(0),
            attempts: 0,
            refusals: 0,
            fault: None,
        }
    }

    #[test]
    fn signature_matches_the_standard_webhooks_test_vector() {
        let receiver = Receiver::new(valid_config()).unwrap();
        let signature = receiver.sign(&test_vector_message(), Timestamp(1_614_265_330_999)).unwrap();
        assert_eq!(signature, "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
    }

    #[test]
    fn both_secrets_sign_during_a_rotation() {
        let other = format!("whsec_{}", "A".repeat(32));
        let receiver =
            Receiver::new(ReceiverConfig { secrets: vec![other.into(), SECRET.into()], ..valid_config() })
                .unwrap();
        let signatures = receiver.sign(&test_vector_message(), Timestamp(1_614_265_330_000)).unwrap();
        let (new, old) = signatures.split_once(' ').unwrap();
        assert_eq!(old, "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
        assert!(new.starts_with("v1,") && new != old);
    }

    #[test]
    fn plain_http_is_accepted_only_for_loopback_urls() {
        let with = |url: &str| Receiver::new(ReceiverConfig { url: url.into(), ..valid_config() });
        for url in ["https://shop.example/hooks", "http://127.0.0.1:9000/", "http://[::1]:9000/x"] {
            assert!(with(url).is_ok(), "{url}");
        }
        for url in
            ["http://shop.example/", "http://127.0.0.1.shop.example/", "ftp://localhost/", "/hooks", ""]
        {
            assert_eq!(with(url).unwrap_err(), ReceiverConfigError::Url("shop".into()), "{url}");
        }
    }

    #[test]
    fn invalid_or_duplicate_names_and_malformed_secrets_are_rejected() {
        let with = |secrets: &[&str]| {
            let secrets = secrets.iter().map(|secret| SecretString::from(*secret)).collect();
            Receiver::new(ReceiverConfig { secrets, ..valid_config() }).map(drop)
        };
        let wrong = Err(ReceiverConfigError::Secrets("shop".into()));
        for secrets in
            [&[][..], &["MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"], &["whsec_c2hvcnQ="], &["whsec_?"], &[SECRET; 5]]
        {
            assert_eq!(with(secrets), wrong, "{secrets:?}");
        }
        assert_eq!(with(&[generate_secret().expose_secret()]), Ok(()));
        let unnamed =
            Receiver::from_configs(vec![ReceiverConfig { name: "a shop".into(), ..valid_config() }]);
        assert_eq!(unnamed.unwrap_err(), ReceiverConfigError::Name("a shop".into()));
        let twice = Receiver::from_configs(vec![valid_config(), valid_config()]);
        assert_eq!(twice.unwrap_err(), ReceiverConfigError::Twice("shop".into()));
    }

    #[test]
    fn receiver_is_subscribed_only_to_its_prefixes_and_types() {
        let receiver = Receiver::new(ReceiverConfig {
            prefixes: vec!["film-".into()],
            types: vec![WebhookKind::RefundDue],
            ..valid_config()
        });
        let receiver = receiver.unwrap();
        let opening = |id: &str| OpeningId::new(id).unwrap();
        assert!(receiver.filters.matches(&opening("film-a"), WebhookKind::RefundDue));
        assert!(!receiver.filters.matches(&opening("film-a"), WebhookKind::SeatsHeld));
        assert!(!receiver.filters.matches(&opening("concert"), WebhookKind::RefundDue));
        let all = Receiver::new(valid_config()).unwrap();
        assert!(all.filters.matches(&opening("concert"), WebhookKind::SeatsHeld));
    }

    #[test]
    fn debug_output_does_not_contain_secrets() {
        let shown = format!("{:?} {:?}", valid_config(), Receiver::new(valid_config()).unwrap());
        assert!(!shown.contains("MfKQ"), "{shown}");
    }
}
