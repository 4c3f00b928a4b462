//! TLS and authentication for Kafka connections.
//!
//! All of a log's clients are created here, so they connect the same way and keep working when a password,
//! token or certificate is rotated.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, SystemTime};

use parking_lot::{Mutex, MutexGuard};
use rdkafka::admin::AdminClient;
use rdkafka::client::{Client, OAuthToken};
use rdkafka::config::FromClientConfigAndContext;
use rdkafka::consumer::{BaseConsumer, Consumer, ConsumerContext, StreamConsumer};
use rdkafka::error::KafkaError;
use rdkafka::producer::{BaseProducer, FutureProducer, Producer, ProducerContext};
use rdkafka::{ClientConfig, ClientContext};
use secrecy::{ExposeSecret, SecretString};
use tokio::sync::Notify;
use tracing::warn;

use super::{KafkaConfig, KafkaConfigError, health};

/// Whether this build supports TLS and SASL authentication with brokers.
pub const HAS_TLS: bool = cfg!(feature = "kafka-tls");

/// The TLS material and credentials, which can be replaced while clients run.
#[derive(Clone, Default)]
pub struct Access {
    /// The TLS material, or `None` for plaintext.
    pub tls: Option<Tls>,
    /// The SASL login, or `None` for no authentication.
    pub login: Option<Login>,
}

/// TLS certificates and keys, in PEM.
#[derive(Clone)]
pub struct Tls {
    /// The certificate authorities trusted to sign the brokers' certificates.
    pub authorities: String,
    /// The client certificate chain and its private key.
    pub identity: Option<(String, SecretString)>,
}

/// A SASL authentication method.
#[derive(Clone)]
pub enum Login {
    /// Username and password authentication.
    Password {
        /// `PLAIN`, `SCRAM-SHA-256` or `SCRAM-SHA-512`.
        mechanism: &'static str,
        /// The SASL username.
        username: SecretString,
        /// The SASL password.
        password: SecretString,
    },
    /// OAuth authentication, with tokens supplied through [`Security::set_token`].
    Token,
}

/// An expiring OAuth bearer token for the brokers.
#[derive(Clone)]
pub struct Token {
    /// The bearer token.
    pub value: SecretString,
    /// The token's principal, for logs.
    pub principal: String,
    /// When the token expires.
    pub expires_at: SystemTime,
}

/// Passes new credentials to one client. Returns false if the client has been dropped.
type CredentialUpdater = Box<dyn Fn(&CredentialState) -> bool + Send>;

/// The shared TLS and authentication state of a log's clients. Cheap to clone.
#[derive(Clone, Default)]
pub struct Security(Arc<SharedSecurityState>);

#[derive(Default)]
struct SharedSecurityState {
    state: Mutex<CredentialState>,
    credential_updaters: Mutex<Vec<CredentialUpdater>>,
    /// Incremented when the certificates change. A client keeps the certificates that it was created with.
    certificate_generation: AtomicU64,
    has_connected: AtomicBool,
    /// Notified when a token or a token error is set.
    token_changed: Notify,
    on_rejected: Option<Box<dyn Fn() + Send + Sync>>,
}

/// The current credentials.
#[derive(Default)]
pub(super) struct CredentialState {
    access: Access,
    token: Option<Token>,
    /// Why the last token fetch failed.
    token_error: Option<String>,
}

impl fmt::Debug for Security {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Security").finish_non_exhaustive()
    }
}

impl Security {
    /// Creates the security state with the initial credentials `access`. `when_refused` is called, possibly
    /// often, when brokers reject the credentials.
    pub fn new(access: Access, when_refused: impl Fn() + Send + Sync + 'static) -> Self {
        let state = Mutex::new(CredentialState { access, ..CredentialState::default() });
        Self(Arc::new(SharedSecurityState {
            state,
            on_rejected: Some(Box::new(when_refused)),
            ..SharedSecurityState::default()
        }))
    }

    /// Replaces the credentials for new connections. Existing connections stay open.
    pub fn replace(&self, access: Access) {
        let mut state = self.state();
        if Tls::comparable_parts(&state.access) != Tls::comparable_parts(&access) {
            self.0.certificate_generation.fetch_add(1, Ordering::Relaxed);
        }
        state.access = access;
        drop(state);
        self.update_clients();
    }

    /// Sets a new token, or records why none could be fetched.
    pub fn set_token(&self, token: Result<Token, String>) {
        let mut state = self.state();
        match token {
            Ok(token) => (state.token, state.token_error) = (Some(token), None),
            Err(why) => state.token_error = Some(why),
        }
        drop(state);
        self.0.token_changed.notify_waiters();
        self.update_clients();
    }

    /// If token login is used, waits up to `within` for a token or a token error.
    pub(super) async fn wait_for_token(&self, within: Duration) {
        let waiting = async {
            loop {
                let shown = self.0.token_changed.notified();
                if self.state().is_token_wait_over() {
                    return;
                }
                shown.await;
            }
        };
        // Ignore a timeout: creating a client then reports that there is no token yet.
        drop(tokio::time::timeout(within, waiting).await);
    }

    /// The number of times that the certificates were replaced.
    pub(super) fn certificate_generation(&self) -> u64 {
        self.0.certificate_generation.load(Ordering::Relaxed)
    }

    /// Whether a broker has ever served a client with these settings.
    pub(super) fn has_connected(&self) -> bool {
        self.0.has_connected.load(Ordering::Relaxed)
    }

    pub(super) fn record_connection(&self) {
        self.0.has_connected.store(true, Ordering::Relaxed);
    }

    /// Reports that the brokers rejected the credentials.
    pub(super) fn notify_rejected(&self) {
        if let Some(when_refused) = &self.0.on_rejected {
            when_refused();
        }
    }

    /// The token for librdkafka's refresh callback.
    pub(super) fn token(&self) -> Result<OAuthToken, Box<dyn std::error::Error>> {
        Ok(self.state().valid_token()?)
    }

    fn state(&self) -> MutexGuard<'_, CredentialState> {
        self.0.state.lock()
    }

    /// Passes the current credentials to all live clients.
    fn update_clients(&self) {
        let mut followers = self.0.credential_updaters.lock();
        let state = self.state();
        followers.retain(|follower| follower(&state));
    }

    fn register_client<T: UpdateCredentials>(&self, client: &Arc<T>) {
        let client = Arc::downgrade(client);
        let follower: CredentialUpdater = Box::new(move |state| match client.upgrade() {
            Some(client) => {
                client.update_credentials(state);
                true
            }
            None => false,
        });
        let mut followers = self.0.credential_updaters.lock();
        // The credentials may have changed since the client was created.
        follower(&self.state());
        followers.push(follower);
    }
}

impl Tls {
    /// The TLS material in comparable form, to detect changes that require new clients.
    fn comparable_parts(access: &Access) -> Option<(&str, Option<(&str, &str)>)> {
        let Self { authorities, identity } = access.tls.as_ref()?;
        let identity =
            identity.as_ref().map(|(certificate, key)| (certificate.as_str(), key.expose_secret()));
        Some((authorities, identity))
    }
}

#[derive(Debug, thiserror::Error)]
#[error("no authentication token: {0}")]
struct NoTokenError(String);

impl CredentialState {
    fn is_token_wait_over(&self) -> bool {
        let is_needed = matches!(self.access.login, Some(Login::Token));
        !is_needed || self.token.is_some() || self.token_error.is_some()
    }

    fn valid_token(&self) -> Result<OAuthToken, NoTokenError> {
        let why = || self.token_error.clone().unwrap_or_else(|| "none has been fetched yet".to_owned());
        let token = self.token.as_ref().filter(|token| token.expires_at > SystemTime::now());
        let token = token.ok_or_else(|| NoTokenError(why()))?;
        let lifetime = token.expires_at.duration_since(SystemTime::UNIX_EPOCH).unwrap_or(Duration::ZERO);
        Ok(OAuthToken {
            token: token.value.expose_secret().to_owned(),
            principal_name: token.principal.clone(),
            lifetime_ms: i64::try_from(lifetime.as_millis()).unwrap_or(i64::MAX),
        })
    }

    /// Adds the security settings to a new client's configuration.
    fn configure(&self, client: &mut ClientConfig) -> Result<(), NoTokenError> {
        let Access { tls, login } = &self.access;
        client.set(
            "security.protocol",
            match (tls, login) {
                (None, None) => "plaintext",
                (Some(_), None) => "ssl",
                (None, Some(_)) => "sasl_plaintext",
                (Some(_), Some(_)) => "sasl_ssl",
            },
        );

        if let Some(Tls { authorities, identity }) = tls {
            client.set("ssl.ca.pem", authorities);
            if let Some((certificate, key)) = identity {
                client.set("ssl.certificate.pem", certificate).set("ssl.key.pem", key.expose_secret());
            }
        }

        match login {
            Some(Login::Password { mechanism, username, password }) => {
                client
                    .set("sasl.mechanism", *mechanism)
                    .set("sasl.username", username.expose_secret())
                    .set("sasl.password", password.expose_secret());
            }
            Some(Login::Token) => {
                // Fail early, because librdkafka waits ten seconds after a failed token request.
                self.valid_token()?;
                client.set("sasl.mechanism", "OAUTHBEARER");
            }
            None => {}
        }
        Ok(())
    }
}

/// A client whose credentials can be replaced while it runs.
pub(super) trait UpdateCredentials: Send + Sync + 'static {
    fn update_credentials(&self, state: &CredentialState);
}

/// Updates a client's password. Tokens need no push, because clients request them.
fn update_password<C: ClientContext>(client: &Client<C>, state: &CredentialState) {
    if let Some(Login::Password { username, password, .. }) = &state.access.login
        && let Err(fault) = client.sasl_set_credentials(username.expose_secret(), password.expose_secret())
    {
        warn!(%fault, "failed to update a Kafka client's password");
    }
}

impl<C: ConsumerContext + 'static> UpdateCredentials for BaseConsumer<C> {
    fn update_credentials(&self, state: &CredentialState) {
        update_password(self.client(), state);
    }
}

impl<C: ConsumerContext + 'static> UpdateCredentials for StreamConsumer<C> {
    fn update_credentials(&self, state: &CredentialState) {
        update_password(self.client(), state);
    }
}

impl<C: ProducerContext + 'static> UpdateCredentials for BaseProducer<C> {
    fn update_credentials(&self, state: &CredentialState) {
        update_password(self.client(), state);
    }
}

impl<C: ClientContext + 'static> UpdateCredentials for FutureProducer<C> {
    fn update_credentials(&self, state: &CredentialState) {
        update_password(self.client(), state);
    }
}

impl<C: ClientContext + 'static> UpdateCredentials for AdminClient<C> {
    fn update_credentials(&self, state: &CredentialState) {
        update_password(self.inner(), state);
        if let (Some(Login::Token), Ok(token)) = (&state.access.login, state.valid_token())
            && let Err(fault) = usher_log_token::set_oauth_token(self.inner(), &token)
        {
            warn!(fault, "failed to update a Kafka client's token");
        }
    }
}

impl KafkaConfig {
    /// Creates a client with `settings` and the shared security configuration.
    pub(super) fn create_client<C, T>(
        &self,
        settings: &ClientConfig,
        context: C,
    ) -> Result<Arc<T>, KafkaConfigError>
    where
        C: ClientContext,
        T: FromClientConfigAndContext<C> + UpdateCredentials,
    {
        let client = self.with_security(settings)?.create_with_context(context);
        let client = Arc::new(client.map_err(|fault| KafkaConfigError::from_kafka(&fault))?);
        self.security.register_client(&client);
        Ok(client)
    }

    /// Validates `settings` and the user's options, without needing credentials.
    pub(super) fn validate_settings(&self, settings: &ClientConfig) -> Result<(), KafkaConfigError> {
        let mut settings = settings.clone();
        settings.extend(self.user_options());
        settings.create_native_config().map(drop).map_err(|fault| KafkaConfigError::from_kafka(&fault))
    }

    fn with_security(&self, settings: &ClientConfig) -> Result<ClientConfig, KafkaConfigError> {
        let mut settings = settings.clone();
        self.security
            .state()
            .configure(&mut settings)
            .map_err(|error| KafkaConfigError(error.to_string()))?;
        settings.extend(self.user_options());
        Ok(settings)
    }

    fn user_options(&self) -> impl Iterator<Item = (String, String)> {
        self.options.iter().map(|(name, value)| (name.clone(), value.expose_secret().to_owned()))
    }
}

/// A reusable client that is recreated when the certificates change.
pub(super) struct CachedClient<T: Send + Sync + 'static>(Mutex<Option<(u64, Arc<T>)>>);

impl<T: Send + Sync + 'static> Default for CachedClient<T> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<T: Send + Sync + 'static> CachedClient<T> {
    /// Returns the cached client. Calls `make` if there is none or its certificates are outdated.
    pub(super) fn get(
        &self,
        security: &Security,
        make: impl FnOnce() -> Result<Arc<T>, KafkaConfigError>,
    ) -> Result<Arc<T>, KafkaConfigError> {
        let mut cached = self.0.lock();
        let certificates = security.certificate_generation();
        if let Some((generation, client)) = &*cached
            && *generation == certificates
        {
            return Ok(Arc::clone(client));
        }
        let client = make()?;
        if let Some(old) = cached.replace((certificates, Arc::clone(&client))) {
            health::drop_in_background(old);
        }
        Ok(client)
    }
}

impl<T: Send + Sync + 'static> Drop for CachedClient<T> {
    fn drop(&mut self) {
        let cached = self.0.get_mut();
        if let Some(client) = cached.take() {
            health::drop_in_background(client);
        }
    }
}

impl KafkaConfigError {
    /// Converts a Kafka error, omitting any rejected option's value because it may be a secret.
    pub(super) fn from_kafka(fault: &KafkaError) -> Self {
        match fault {
            KafkaError::ClientConfig(_, why, name, _) => Self(format!("{name}: {why}")),
            fault => Self(fault.to_string()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn password_access(password: &str) -> Access {
        let login = Login::Password {
            mechanism: "SCRAM-SHA-512",
            username: "usher".into(),
            password: password.into(),
        };
        Access { tls: None, login: Some(login) }
    }

    fn config(security: &Security) -> KafkaConfig {
        KafkaConfig { security: security.clone(), ..KafkaConfig::new("127.0.0.1:1") }
    }

    #[test]
    fn user_options_override_defaults_and_errors_hide_their_values() {
        let mut config = config(&Security::default());
        config.options = vec![("linger.ms".to_owned(), "5".into())];
        let mut client = ClientConfig::new();
        let client = config.with_security(client.set("linger.ms", "0")).unwrap();
        assert_eq!(client.get("linger.ms"), Some("5"));
        config.options = vec![("linger.ms".to_owned(), "a-secret".into())];
        let fault = config.validate_settings(&ClientConfig::new()).unwrap_err().to_string();
        assert!(fault.contains("linger.ms") && !fault.contains("a-secret"), "{fault}");
    }

    #[test]
    fn clients_created_after_a_password_change_use_the_new_password() {
        let security = Security::new(password_access("old"), || {});
        security.replace(password_access("new"));
        let client = config(&security).with_security(&ClientConfig::new()).unwrap();
        assert_eq!(client.get("sasl.password"), Some("new"));
        assert_eq!(client.get("security.protocol"), Some("sasl_plaintext"));
        assert_eq!(security.certificate_generation(), 0, "a password change must not recreate clients");
    }

    #[test]
    fn a_cached_client_is_recreated_only_when_certificates_change() {
        let tls = |authorities: &str| Access {
            tls: Some(Tls { authorities: authorities.to_owned(), identity: None }),
            login: None,
        };
        let security = Security::new(tls("one"), || {});
        let cached = CachedClient::default();
        let client = |made: u32| cached.get(&security, || Ok(Arc::new(made))).unwrap();
        assert_eq!(*client(1), 1);
        security.replace(tls("one"));
        assert_eq!(*client(2), 1);
        security.replace(tls("other"));
        assert_eq!(*client(3), 3);
    }

    #[test]
    fn creating_a_client_without_a_valid_token_fails_with_the_reason() {
        let access = Access { tls: None, login: Some(Login::Token) };
        let security = Security::new(access, || {});
        let made = || {
            config(&security).with_security(&ClientConfig::new()).map(drop).map_err(|fault| fault.to_string())
        };
        assert!(made().unwrap_err().contains("none has been fetched yet"));
        security.set_token(Err("the client is unknown".to_owned()));
        assert!(made().unwrap_err().contains("the client is unknown"));
        let token = |expires_at| Token { value: "a".into(), principal: "usher".to_owned(), expires_at };
        security.set_token(Ok(token(SystemTime::now() + Duration::from_secs(60))));
        assert!(made().is_ok());
        security.set_token(Err("the provider is away".to_owned()));
        assert!(made().is_ok(), "a failed refresh must keep the unexpired token");
        security.set_token(Ok(token(SystemTime::now())));
        assert!(made().is_err());
    }
}
