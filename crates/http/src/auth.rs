//! Authenticates callers: visitors by their secret, and staff and merchants by API keys.
//!
//! All credentials are sent as `Authorization: Bearer`, never in a URL. Only an API key's SHA-256 is stored.
//! Keys are random, so a fast hash is enough.

mod roles;
pub mod venues;

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use axum::http::{HeaderMap, header};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use parking_lot::{RwLock, RwLockReadGuard};
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq;
use usher_events::ids::{Actor, Hash, OpeningId, Ticket};
use usher_events::venues::VenueAccess;

pub use self::roles::{KeyKind, Right, Scope};
use crate::problem::{Problem, ProblemType};

/// The minimum length of an API key, in characters.
pub(crate) const MIN_KEY_CHARS: usize = 32;

/// The settings of an API key. They contain only the key's hash.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeyConfig {
    /// The key holder's name, as recorded in the log: 1 to 40 of `[a-z0-9-]`.
    pub name: String,
    /// The key's role.
    pub kind: KeyKind,
    /// SHA-256 of the key, in lower-case hexadecimal.
    pub sha256: Hash,
    /// The scopes to which the key is restricted. If empty, it has all scopes.
    #[serde(default)]
    pub scopes: Vec<Scope>,
    /// Restricts the key to openings whose ids begin with one of these prefixes. If empty, it covers all
    /// openings. A staff key with an entry such as `@Jeju` reaches only the showings at that venue.
    #[serde(default)]
    pub prefixes: Vec<String>,
}

impl KeyConfig {
    fn has_scope(&self, scope: Scope) -> bool {
        self.scopes.is_empty() || self.scopes.contains(&scope)
    }

    /// The staff permissions that this key grants.
    pub fn rights(&self) -> impl Iterator<Item = Right> {
        // Only an unrestricted key may manage keys, or its holder could create one without those
        // restrictions.
        let is_unrestricted = self.prefixes.is_empty() && self.has_scope(Scope::Read);

        self.kind
            .rights()
            .iter()
            .copied()
            .filter(move |right| self.has_scope(right.scope()) && (*right != Right::Keys || is_unrestricted))
    }
}

/// The reason that a configured API key is invalid.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum KeyError {
    /// The key is short enough to be guessed.
    #[error("the {0} key is shorter than {MIN_KEY_CHARS} characters")]
    TooShort(&'static str),
    /// The key's name is empty, too long or has invalid characters.
    #[error("key name `{0}`: expected 1 to 40 characters of [a-z0-9-]")]
    BadName(String),
    /// Two keys have the same hash, so their holders could not be told apart.
    #[error("keys `{0}` and `{1}` have the same hash")]
    Twice(String, String),
}

/// A known API key.
#[derive(Debug, PartialEq, Eq)]
pub struct Key {
    config: KeyConfig,
    name: Arc<str>,
}

impl Key {
    /// The key's name.
    pub fn name(&self) -> &Arc<str> {
        &self.name
    }

    /// The key's role and restrictions.
    pub fn config(&self) -> &KeyConfig {
        &self.config
    }

    fn check_access(&self, scope: Scope, opening: Option<&OpeningId>) -> Result<(), Problem> {
        match opening.map_or(Some(VenueAccess::All), |opening| self.config.access_to(opening)) {
            Some(VenueAccess::All) => {}
            Some(VenueAccess::Only(_)) => return Err(venues::other_venue()),
            None => return Err(Problem::forbidden("this key is restricted to other openings")),
        }
        if !self.config.has_scope(scope) {
            return Err(Problem::forbidden("this key lacks the required scope"));
        }
        Ok(())
    }
}

/// The set of valid API keys. Clones share the same set.
#[derive(Debug, Clone, Default)]
pub struct Keys {
    registry: Arc<RwLock<KeyRegistry>>,
}

#[derive(Debug, Default)]
struct KeyRegistry {
    configured_keys: Vec<Arc<Key>>,
    /// Keys that operators created at runtime, by hash.
    runtime_keys: HashMap<Hash, Arc<Key>>,
    /// The hashes of revoked keys, whether configured or created at runtime.
    revoked_hashes: HashSet<Hash>,
    /// True until the revocations have been loaded.
    is_suspended: bool,
}

impl Keys {
    /// Validates the configured keys and builds the set.
    pub fn new(configs: Vec<KeyConfig>) -> Result<Self, KeyError> {
        let mut keys: Vec<Arc<Key>> = Vec::with_capacity(configs.len());
        for config in configs {
            let is_allowed_byte = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-';
            if config.name.is_empty() || config.name.len() > 40 || !config.name.bytes().all(is_allowed_byte) {
                return Err(KeyError::BadName(config.name));
            }
            if let Some(same) = keys.iter().find(|key| key.config.sha256 == config.sha256) {
                return Err(KeyError::Twice(same.config.name.clone(), config.name));
            }
            venues::warn_of_invalid_prefixes(&config);

            let name = config.name.as_str().into();
            keys.push(Arc::new(Key { config, name }));
        }
        Ok(Self {
            registry: Arc::new(RwLock::new(KeyRegistry { configured_keys: keys, ..KeyRegistry::default() })),
        })
    }

    /// Replaces the configured keys with those of `keys`.
    pub fn replace(&self, keys: &Self) {
        let keys = keys.configured();
        self.registry.write().configured_keys = keys;
    }

    /// Sets the keys that were created at runtime and the hashes of all revoked keys. After
    /// [`Keys::suspend`], this makes API keys usable again.
    pub fn set_runtime_keys(&self, created: impl Iterator<Item = KeyConfig>, revoked: Vec<Hash>) {
        let revoked = HashSet::from_iter(revoked);
        let active = created.filter(|config| !revoked.contains(&config.sha256));
        let active = active
            .map(|config| (config.sha256, Arc::new(Key { name: config.name.as_str().into(), config })))
            .collect();

        let mut known = self.registry.write();
        known.runtime_keys = active;
        known.revoked_hashes = revoked;
        known.is_suspended = false;
    }

    /// Responds to every API key with 503 until [`Keys::set_runtime_keys`] provides the revocations.
    pub fn suspend(&self) {
        self.registry.write().is_suspended = true;
    }

    /// Returns the keys from the settings.
    pub fn configured(&self) -> Vec<Arc<Key>> {
        self.read_registry().configured_keys.clone()
    }

    fn read_registry(&self) -> RwLockReadGuard<'_, KeyRegistry> {
        self.registry.read()
    }

    /// Builds the settings of a key given in plaintext. Only its hash is retained.
    pub fn config_from_plaintext(
        name: &'static str,
        kind: KeyKind,
        key: &SecretString,
    ) -> Result<KeyConfig, KeyError> {
        if key.expose_secret().chars().count() < MIN_KEY_CHARS {
            return Err(KeyError::TooShort(name));
        }
        let sha256 = hash_key(key.expose_secret());
        Ok(KeyConfig { name: name.to_owned(), kind, sha256, scopes: Vec::new(), prefixes: Vec::new() })
    }

    /// Whether any configured key may manage openings.
    pub fn has_operator(&self) -> bool {
        self.read_registry()
            .configured_keys
            .iter()
            .any(|key| key.config.rights().any(|right| right == Right::Manage))
    }

    fn find(&self, credential: &str) -> Result<Option<Arc<Key>>, Problem> {
        let hash = hash_key(credential);
        let all = self.read_registry();

        // Keys created at runtime are random, so the timing of a lookup by hash helps nobody to guess one. Checking
        // their prefix first keeps the many lookups of visitors' secrets cheap.
        let mut found =
            credential.starts_with("usher_").then(|| all.runtime_keys.get(&hash).cloned()).flatten();
        // People may have chosen the configured keys, so all of those are compared in constant time.
        for key in &all.configured_keys {
            if bool::from(key.config.sha256.0.ct_eq(&hash.0)) {
                found = Some(Arc::clone(key));
            }
        }
        if all.is_suspended && (found.is_some() || credential.starts_with("usher_")) {
            return Err(Problem::of(ProblemType::KeysUnavailable)
                .detail("this instance has not loaded the key revocations yet"));
        }
        Ok(found.filter(|_| !all.revoked_hashes.contains(&hash)))
    }

    /// Identifies the caller from the `Authorization` header. A request without one is anonymous, and an
    /// unknown credential is a 401.
    pub fn caller(&self, headers: &HeaderMap) -> Result<Caller, Problem> {
        let Some(credential) = credential(headers)? else { return Ok(Caller::Anonymous) };
        if let Some(key) = self.find(credential)? {
            return Ok(match key.config.kind {
                KeyKind::Operator => Caller::Operator(key),
                KeyKind::Merchant => Caller::Merchant(key),
                KeyKind::Channel => Caller::Channel(key),
                KeyKind::BoxOffice | KeyKind::Door | KeyKind::Reader => Caller::Staff(key),
            });
        }
        match decode_secret(credential)
            .map(|secret| Ticket::from_secret(&secret))
            .filter(|it| !it.is_reserved())
        {
            Some(ticket) => Ok(Caller::Visitor(ticket)),
            None => Err(Problem::unauthorized("the token is neither a known API key nor a visitor's secret")),
        }
    }
}

fn hash_key(key: &str) -> Hash {
    Hash(Sha256::digest(key).into())
}

/// Returns the bearer token in the `Authorization` header, if there is one.
pub fn credential(headers: &HeaderMap) -> Result<Option<&str>, Problem> {
    let Some(value) = headers.get(header::AUTHORIZATION) else { return Ok(None) };
    match value.to_str().ok().and_then(parse_bearer_token) {
        Some(credential) => Ok(Some(credential)),
        None => Err(Problem::unauthorized("expected `Authorization: Bearer ...`")),
    }
}

/// Returns the token after the `Bearer` scheme, whose name is case-insensitive.
fn parse_bearer_token(value: &str) -> Option<&str> {
    let (scheme, credential) = value.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| credential.trim_start_matches(' '))
}

/// Decodes a 32-byte secret from 43 characters of base64url.
pub fn decode_secret(text: &str) -> Option<[u8; 32]> {
    let mut bytes = [0; 32];
    // Base64 decodes in groups of three bytes, so a 32-byte value needs a buffer of 33.
    let mut buffer = [0; 33];
    if text.len() != 43 || URL_SAFE_NO_PAD.decode_slice(text, &mut buffer).ok()? != 32 {
        return None;
    }
    bytes.copy_from_slice(&buffer[..32]);
    Some(bytes)
}

/// Generates a random secret: 32 bytes as base64url.
pub fn generate_secret() -> String {
    URL_SAFE_NO_PAD.encode(rand::random::<[u8; 32]>())
}

/// Generates an API key and its settings. Generated keys begin with `usher_` and their role, so that scanners
/// can detect a leaked one.
pub fn generate_key(name: &str, kind: KeyKind) -> (SecretString, KeyConfig) {
    let prefix = match kind {
        KeyKind::Operator => "usher_op_",
        KeyKind::Merchant => "usher_mr_",
        KeyKind::BoxOffice => "usher_bo_",
        KeyKind::Door => "usher_dr_",
        KeyKind::Reader => "usher_rd_",
        KeyKind::Channel => "usher_ch_",
    };
    let key = format!("{prefix}{}", generate_secret());
    let sha256 = hash_key(&key);
    let config = KeyConfig { name: name.to_owned(), kind, sha256, scopes: Vec::new(), prefixes: Vec::new() };
    (SecretString::from(key), config)
}

/// The authenticated sender of a request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Caller {
    /// The request has no credentials.
    Anonymous,
    /// A visitor with the secret of this ticket.
    Visitor(Ticket),
    /// The holder of an operator key.
    Operator(Arc<Key>),
    /// The holder of a box office, door or reader key.
    Staff(Arc<Key>),
    /// The holder of a merchant key.
    Merchant(Arc<Key>),
    /// The holder of a sales channel's key.
    Channel(Arc<Key>),
}

impl Caller {
    /// Checks that the caller is staff with `right` for `opening`, or for the deployment if `opening` is
    /// `None`. Returns the key's name.
    pub fn authorize(&self, right: Right, opening: Option<&OpeningId>) -> Result<&Arc<str>, Problem> {
        let forbidden = || Problem::forbidden(right.denial_message());
        match self {
            Self::Operator(key) | Self::Staff(key) => {
                key.check_access(right.scope(), opening)?;
                key.config.rights().any(|own| own == right).then_some(&key.name).ok_or_else(forbidden)
            }
            Self::Anonymous => Err(Problem::unauthorized(right.denial_message())),
            Self::Visitor(_) | Self::Merchant(_) | Self::Channel(_) => Err(forbidden()),
        }
    }

    /// Returns the caller's staff key, regardless of its permissions.
    pub fn staff(&self) -> Result<&Key, Problem> {
        match self {
            Self::Operator(key) | Self::Staff(key) => Ok(key),
            Self::Anonymous => Err(Problem::unauthorized("a staff key is required")),
            Self::Visitor(_) | Self::Merchant(_) | Self::Channel(_) => {
                Err(Problem::forbidden("a staff key is required"))
            }
        }
    }

    /// Checks that the caller may read the staff views of `opening`, or of the whole deployment if that is
    /// `None`. Returns the key's name.
    pub fn authorize_staff_read(&self, opening: Option<&OpeningId>) -> Result<&Arc<str>, Problem> {
        self.authorize(Right::See, opening)
    }

    /// Checks that the caller is a merchant who may act on the bookings of `opening`, and returns the actor.
    pub fn merchant(&self, opening: &OpeningId) -> Result<Actor, Problem> {
        match self {
            Self::Merchant(key) => {
                key.check_access(Scope::Write, Some(opening))?;
                Ok(Actor::Merchant(Arc::clone(&key.name)))
            }
            Self::Anonymous => Err(Problem::unauthorized("a merchant key is required")),
            _ => Err(Problem::forbidden("a merchant key is required")),
        }
    }

    /// If the caller is a sales channel, checks that it has `scope` in `opening` and returns its ticket. Returns `None`
    /// for other callers.
    pub fn channel_ticket(&self, scope: Scope, opening: &OpeningId) -> Result<Option<Ticket>, Problem> {
        let Self::Channel(key) = self else { return Ok(None) };
        key.check_access(scope, Some(opening))?;
        let invalid = || Problem::forbidden("this key's name is not valid for a channel");
        Ticket::for_channel(&key.name).ok_or_else(invalid).map(Some)
    }

    /// Checks that the caller is the visitor who owns `ticket`, and returns the actor.
    pub fn visitor_of(&self, ticket: &Ticket) -> Result<Actor, Problem> {
        match self.visitor()? {
            (own, actor) if own == *ticket => Ok(actor),
            _ => Err(Problem::forbidden("this secret belongs to another ticket")),
        }
    }

    /// Checks that the caller is a visitor, and returns the ticket and the actor.
    pub fn visitor(&self) -> Result<(Ticket, Actor), Problem> {
        match self {
            Self::Visitor(ticket) => Ok((*ticket, Actor::Visitor(*ticket))),
            Self::Anonymous => Err(Problem::unauthorized("the visitor's secret is required")),
            _ => Err(Problem::forbidden("the visitor's secret is required, not an API key")),
        }
    }

    /// Checks that the caller may read the data of `ticket` in `opening`.
    pub fn authorize_ticket_read(&self, opening: &OpeningId, ticket: &Ticket) -> Result<(), Problem> {
        match self {
            Self::Operator(_) | Self::Staff(_) | Self::Merchant(_) => self.authorize_opening_read(opening),
            Self::Channel(_) if self.channel_ticket(Scope::Read, opening)? == Some(*ticket) => Ok(()),
            Self::Channel(_) => Err(Problem::forbidden("a channel can read only its own sales")),
            Self::Anonymous | Self::Visitor(_) => self.visitor_of(ticket).map(drop),
        }
    }

    /// Checks that the caller is the merchant of `opening`, or staff who may read all of it.
    pub fn authorize_opening_read(&self, opening: &OpeningId) -> Result<(), Problem> {
        match self {
            Self::Merchant(key) => key.check_access(Right::See.scope(), Some(opening)),
            _ => self.authorize(Right::See, Some(opening)).map(drop),
        }
    }

    /// Whether this caller may read the data of `ticket` in `opening`.
    pub fn can_read(&self, opening: &OpeningId, ticket: &Ticket) -> bool {
        self.authorize_ticket_read(opening, ticket).is_ok()
    }
}

#[cfg(test)]
mod tests;
