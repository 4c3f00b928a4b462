//! How the brokers are reached securely: TLS, and who we say that we are.
//!
//! All clients of a log are made here, so all reach the brokers in one way, and
//! go on when a password, a token or a certificate is replaced.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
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

use super::{ConfigFault, KafkaConfig, contact};

/// Whether this build speaks TLS with brokers, and can log in there.
pub const HAS_TLS: bool = cfg!(feature = "kafka-tls");

/// What of it may be replaced while clients run.
#[derive(Clone, Default)]
pub struct Access {
    /// How TLS is spoken; none: it is not.
    pub tls: Option<Tls>,
    /// Who we are; none: nobody asks.
    pub login: Option<Login>,
}

/// What TLS needs, each in PEM.
#[derive(Clone)]
pub struct Tls {
    /// Whose signatures of the brokers' certificates are trusted.
    pub authorities: String,
    /// Our own certificate with its chain, and its key.
    pub identity: Option<(String, SecretString)>,
}

/// How we log in.
#[derive(Clone)]
pub enum Login {
    /// By a password.
    Password {
        /// `PLAIN`, `SCRAM-SHA-256` or `SCRAM-SHA-512`.
        mechanism: &'static str,
        /// Who we are.
        username: SecretString,
        /// What shows it.
        password: SecretString,
    },
    /// By a token, which comes by [`Security::show`].
    Token,
}

/// Shown to brokers, for a while.
#[derive(Clone)]
pub struct Token {
    /// What is shown.
    pub value: SecretString,
    /// Whose it is, for logs.
    pub principal: String,
    /// When it is no good any more.
    pub expires_at: SystemTime,
}

/// Gives a client another password or token; false when the client is gone.
type Follower = Box<dyn Fn(&State) -> bool + Send>;

/// How all clients of a log reach the brokers. Cheap to clone.
#[derive(Clone, Default)]
pub struct Security(Arc<Shared>);

#[derive(Default)]
struct Shared {
    state: Mutex<State>,
    followers: Mutex<Vec<Follower>>,
    /// Counts the certificates: a client keeps those that it began with.
    certificates: AtomicU64,
    /// Rings when a token was shown, or why there is none.
    shown: Notify,
    when_refused: Option<Box<dyn Fn() + Send + Sync>>,
}

/// What clients go on with.
#[derive(Default)]
pub(super) struct State {
    access: Access,
    token: Option<Token>,
    /// Why there is no token.
    no_token: Option<String>,
}

impl fmt::Debug for Security {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Security").finish_non_exhaustive()
    }
}

impl Security {
    /// Begins with `access`. `when_refused` is called when brokers do not take
    /// it, maybe often.
    pub fn new(access: Access, when_refused: impl Fn() + Send + Sync + 'static) -> Self {
        let state = Mutex::new(State { access, ..State::default() });
        Self(Arc::new(Shared { state, when_refused: Some(Box::new(when_refused)), ..Shared::default() }))
    }

    /// From now on the brokers are reached so. Connections that there are stay.
    pub fn replace(&self, access: Access) {
        let mut state = self.state();
        if Tls::parts(&state.access) != Tls::parts(&access) {
            self.0.certificates.fetch_add(1, Ordering::Relaxed);
        }
        state.access = access;
        drop(state);
        self.tell();
    }

    /// From now on this token is shown; or why there is no new one.
    pub fn show(&self, token: Result<Token, String>) {
        let mut state = self.state();
        match token {
            Ok(token) => (state.token, state.no_token) = (Some(token), None),
            Err(why) => state.no_token = Some(why),
        }
        drop(state);
        self.0.shown.notify_waiters();
        self.tell();
    }

    /// Waits until there is a token, if one is needed, or it is known why there
    /// is none.
    pub(super) async fn token_is_known(&self, within: Duration) {
        let waiting = async {
            loop {
                let shown = self.0.shown.notified();
                if self.state().knows_of_token() {
                    return;
                }
                shown.await;
            }
        };
        // Who makes a client then is told that there is none yet.
        drop(tokio::time::timeout(within, waiting).await);
    }

    /// How many times certificates were replaced.
    pub(super) fn certificates(&self) -> u64 {
        self.0.certificates.load(Ordering::Relaxed)
    }

    /// Brokers do not take what was shown.
    pub(super) fn refused(&self) {
        if let Some(when_refused) = &self.0.when_refused {
            when_refused();
        }
    }

    /// What a client of librdkafka shows that asks for a token.
    pub(super) fn token(&self) -> Result<OAuthToken, Box<dyn std::error::Error>> {
        Ok(self.state().good_token()?)
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.state.lock()
    }

    /// Has all clients go on with what is there now.
    fn tell(&self) {
        let mut followers = self.0.followers.lock();
        let state = self.state();
        followers.retain(|follower| follower(&state));
    }

    fn follow<T: Replaceable>(&self, client: &Arc<T>) {
        let client = Arc::downgrade(client);
        let follower: Follower = Box::new(move |state| match client.upgrade() {
            Some(client) => {
                client.take(state);
                true
            }
            None => false,
        });
        let mut followers = self.0.followers.lock();
        // Something may have been replaced since the client was made.
        follower(&self.state());
        followers.push(follower);
    }
}

impl Tls {
    /// To be compared: what a client has from its beginning.
    fn parts(access: &Access) -> Option<(&str, Option<(&str, &str)>)> {
        let Self { authorities, identity } = access.tls.as_ref()?;
        let identity =
            identity.as_ref().map(|(certificate, key)| (certificate.as_str(), key.expose_secret()));
        Some((authorities, identity))
    }
}

#[derive(Debug, thiserror::Error)]
#[error("no authentication token: {0}")]
struct NoTokenError(String);

impl State {
    fn knows_of_token(&self) -> bool {
        let is_needed = matches!(self.access.login, Some(Login::Token));
        !is_needed || self.token.is_some() || self.no_token.is_some()
    }

    fn good_token(&self) -> Result<OAuthToken, NoTokenError> {
        let why = || self.no_token.clone().unwrap_or_else(|| "none has been fetched yet".to_owned());
        let token = self.token.as_ref().filter(|token| token.expires_at > SystemTime::now());
        let token = token.ok_or_else(|| NoTokenError(why()))?;
        let lifetime = token.expires_at.duration_since(SystemTime::UNIX_EPOCH).unwrap_or(Duration::ZERO);
        Ok(OAuthToken {
            token: token.value.expose_secret().to_owned(),
            principal_name: token.principal.clone(),
            lifetime_ms: i64::try_from(lifetime.as_millis()).unwrap_or(i64::MAX),
        })
    }

    /// Sets how a new client reaches the brokers.
    fn set(&self, client: &mut ClientConfig) -> Result<(), NoTokenError> {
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
                // librdkafka waits for ten seconds after it got none.
                self.good_token()?;
                client.set("sasl.mechanism", "OAUTHBEARER");
            }
            None => {}
        }
        Ok(())
    }
}

/// A client whose login can be replaced.
pub(super) trait Replaceable: Send + Sync + 'static {
    fn take(&self, state: &State);
}

/// Clients ask for tokens by themselves.
fn take_password<C: ClientContext>(client: &Client<C>, state: &State) {
    if let Some(Login::Password { username, password, .. }) = &state.access.login
        && let Err(fault) = client.sasl_set_credentials(username.expose_secret(), password.expose_secret())
    {
        warn!(%fault, "failed to update a Kafka client's password");
    }
}

impl<C: ConsumerContext + 'static> Replaceable for BaseConsumer<C> {
    fn take(&self, state: &State) {
        take_password(self.client(), state);
    }
}

impl<C: ConsumerContext + 'static> Replaceable for StreamConsumer<C> {
    fn take(&self, state: &State) {
        take_password(self.client(), state);
    }
}

impl<C: ProducerContext + 'static> Replaceable for BaseProducer<C> {
    fn take(&self, state: &State) {
        take_password(self.client(), state);
    }
}

impl<C: ClientContext + 'static> Replaceable for FutureProducer<C> {
    fn take(&self, state: &State) {
        take_password(self.client(), state);
    }
}

impl<C: ClientContext + 'static> Replaceable for AdminClient<C> {
    fn take(&self, state: &State) {
        take_password(self.inner(), state);
        if let (Some(Login::Token), Ok(token)) = (&state.access.login, state.good_token())
            && let Err(fault) = usher_log_token::give(self.inner(), &token)
        {
            warn!(fault, "failed to update a Kafka client's token");
        }
    }
}

impl KafkaConfig {
    /// Makes a client with `settings`, which reaches the brokers as all others.
    pub(super) fn make<C, T>(&self, settings: &ClientConfig, context: C) -> Result<Arc<T>, ConfigFault>
    where
        C: ClientContext,
        T: FromClientConfigAndContext<C> + Replaceable,
    {
        let client = self.secured(settings)?.create_with_context(context);
        let client = Arc::new(client.map_err(|fault| ConfigFault::of(&fault))?);
        self.security.follow(&client);
        Ok(client)
    }

    /// Whether a client can be made with `settings`, some day.
    pub(super) fn check(&self, settings: &ClientConfig) -> Result<(), ConfigFault> {
        let mut settings = settings.clone();
        settings.extend(self.chosen());
        settings.create_native_config().map(drop).map_err(|fault| ConfigFault::of(&fault))
    }

    fn secured(&self, settings: &ClientConfig) -> Result<ClientConfig, ConfigFault> {
        let mut settings = settings.clone();
        self.security.state().set(&mut settings).map_err(|error| ConfigFault(error.to_string()))?;
        settings.extend(self.chosen());
        Ok(settings)
    }

    fn chosen(&self) -> impl Iterator<Item = (String, String)> {
        self.options.iter().map(|(name, value)| (name.clone(), value.expose_secret().to_owned()))
    }
}

/// A client that is used again and again, and made anew when the certificates
/// that it began with were replaced.
pub(super) struct CachedClient<T: Send + Sync + 'static>(Mutex<Option<(u64, Arc<T>)>>);

impl<T: Send + Sync + 'static> Default for CachedClient<T> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<T: Send + Sync + 'static> CachedClient<T> {
    /// The client; `make` makes it where there is none, or only an old one.
    pub(super) fn get(
        &self,
        security: &Security,
        make: impl FnOnce() -> Result<Arc<T>, ConfigFault>,
    ) -> Result<Arc<T>, ConfigFault> {
        let mut kept = self.0.lock();
        let certificates = security.certificates();
        if let Some((began_with, client)) = &*kept
            && *began_with == certificates
        {
            return Ok(Arc::clone(client));
        }
        let client = make()?;
        if let Some(old) = kept.replace((certificates, Arc::clone(&client))) {
            contact::drop_elsewhere(old);
        }
        Ok(client)
    }
}

impl<T: Send + Sync + 'static> Drop for CachedClient<T> {
    fn drop(&mut self) {
        let kept = self.0.get_mut();
        if let Some(client) = kept.take() {
            contact::drop_elsewhere(client);
        }
    }
}

impl ConfigFault {
    /// Without the value, which may be a secret.
    pub(super) fn of(fault: &KafkaError) -> Self {
        match fault {
            KafkaError::ClientConfig(_, why, name, _) => Self(format!("{name}: {why}")),
            fault => Self(fault.to_string()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn password(password: &str) -> Access {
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
    fn what_a_deployment_chooses_takes_the_place_of_our_choice() {
        let mut config = config(&Security::default());
        config.options = vec![("linger.ms".to_owned(), "5".into())];
        let mut client = ClientConfig::new();
        let client = config.secured(client.set("linger.ms", "0")).unwrap();
        assert_eq!(client.get("linger.ms"), Some("5"));
        config.options = vec![("linger.ms".to_owned(), "a-secret".into())];
        let fault = config.check(&ClientConfig::new()).unwrap_err().to_string();
        assert!(fault.contains("linger.ms") && !fault.contains("a-secret"), "{fault}");
    }

    #[test]
    fn clients_that_are_made_later_have_the_new_password() {
        let security = Security::new(password("old"), || {});
        security.replace(password("new"));
        let client = config(&security).secured(&ClientConfig::new()).unwrap();
        assert_eq!(client.get("sasl.password"), Some("new"));
        assert_eq!(client.get("security.protocol"), Some("sasl_plaintext"));
        assert_eq!(security.certificates(), 0, "no client has to be made anew for it");
    }

    #[test]
    fn a_client_is_made_anew_only_for_other_certificates() {
        let tls = |authorities: &str| Access {
            tls: Some(Tls { authorities: authorities.to_owned(), identity: None }),
            login: None,
        };
        let security = Security::new(tls("one"), || {});
        let kept = CachedClient::default();
        let client = |made: u32| kept.get(&security, || Ok(Arc::new(made))).unwrap();
        assert_eq!(*client(1), 1);
        security.replace(tls("one"));
        assert_eq!(*client(2), 1);
        security.replace(tls("other"));
        assert_eq!(*client(3), 3);
    }

    #[test]
    fn no_client_is_made_before_there_is_a_token_and_it_is_said_why() {
        let access = Access { tls: None, login: Some(Login::Token) };
        let security = Security::new(access, || {});
        let made =
            || config(&security).secured(&ClientConfig::new()).map(drop).map_err(|fault| fault.to_string());
        assert!(made().unwrap_err().contains("none has been fetched yet"));
        security.show(Err("the client is unknown".to_owned()));
        assert!(made().unwrap_err().contains("the client is unknown"));
        let token = |expires_at| Token { value: "a".into(), principal: "usher".to_owned(), expires_at };
        security.show(Ok(token(SystemTime::now() + Duration::from_secs(60))));
        assert!(made().is_ok());
        security.show(Err("the provider is away".to_owned()));
        assert!(made().is_ok(), "the old one is still good");
        security.show(Ok(token(SystemTime::now())));
        assert!(made().is_err());
    }
}
