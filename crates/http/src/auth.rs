//! Who calls: visitors by their secret, staff and merchants by API keys.
//!
//! All come as `Authorization: Bearer`, and never in a URL. Of an API key only
//! its SHA-256 is known, and keys are random, so a fast hash is enough.

mod roles;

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

pub use self::roles::{KeyKind, Right, Scope};
pub use crate::deprecated::auth::*;
use crate::problem::Problem;

/// The least length of an API key, in characters.
pub const MIN_KEY_CHARS: usize = 32;

/// An API key as it is configured: only its hash is known.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeyConfig {
    /// Who it belongs to, as the log names them: 1 to 40 of `[a-z0-9-]`.
    pub name: String,
    /// What it is for.
    pub kind: KeyKind,
    /// SHA-256 of the key, in lower-case hexadecimal.
    pub sha256: Hash,
    /// Only this part of it; empty: all.
    #[serde(default)]
    pub scopes: Vec<Scope>,
    /// Only openings whose ids begin with one of these; empty: all.
    #[serde(default)]
    pub prefixes: Vec<String>,
}

impl KeyConfig {
    fn has_scope(&self, scope: Scope) -> bool {
        self.scopes.is_empty() || self.scopes.contains(&scope)
    }

    /// What its holder may do, as staff.
    pub fn rights(&self) -> impl Iterator<Item = Right> {
        // Who could make keys could make one without their own limits.
        let is_unrestricted = self.prefixes.is_empty() && self.has_scope(Scope::Read);
        let rights = self.kind.rights().iter().copied();
        rights
            .filter(move |right| self.has_scope(right.scope()) && (*right != Right::Keys || is_unrestricted))
    }
}

/// Why a configured key cannot be used.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum KeyError {
    /// It could be guessed.
    #[error("the {0} key is shorter than {MIN_KEY_CHARS} characters")]
    TooShort(&'static str),
    /// A name is not one that the log can hold.
    #[error("key name `{0}`: expected 1 to 40 characters of [a-z0-9-]")]
    BadName(String),
    /// Nobody could say whose it is.
    #[error("keys `{0}` and `{1}` have the same hash")]
    Twice(String, String),
}

/// An API key, as far as it is known here.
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

    /// What it is for, and where.
    pub fn config(&self) -> &KeyConfig {
        &self.config
    }

    fn allows(&self, scope: Scope, opening: Option<&OpeningId>) -> Result<(), Problem> {
        let prefixes = &self.config.prefixes;
        if let Some(opening) = opening
            && !prefixes.is_empty()
            && !prefixes.iter().any(|prefix| opening.as_str().starts_with(prefix.as_str()))
        {
            return Err(Problem::forbidden("this key is restricted to other openings"));
        }
        if !self.config.has_scope(scope) {
            return Err(Problem::forbidden("this key lacks the required scope"));
        }
        Ok(())
    }
}

/// All API keys. Clones have the same ones.
#[derive(Debug, Clone, Default)]
pub struct Keys {
    keys: Arc<RwLock<KeyRegistry>>,
}

#[derive(Debug, Default)]
struct KeyRegistry {
    configured: Vec<Arc<Key>>,
    /// By operators, while usher runs.
    created: Vec<Arc<Key>>,
    /// Of either sort.
    revoked: Vec<Hash>,
    /// While the revocations are unknown.
    is_suspended: bool,
}

impl Keys {
    /// The configured keys.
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
            let name = config.name.as_str().into();
            keys.push(Arc::new(Key { config, name }));
        }
        Ok(Self { keys: Arc::new(RwLock::new(KeyRegistry { configured: keys, ..KeyRegistry::default() })) })
    }

    /// From now on these are the configured keys.
    pub fn replace(&self, keys: &Self) {
        let keys = keys.configured();
        self.keys.write().configured = keys;
    }

    /// From now on `made` are valid beside the configured keys, and of both none that is `withdrawn`.
    pub fn set_runtime_keys(&self, created: impl Iterator<Item = KeyConfig>, revoked: Vec<Hash>) {
        let created =
            created.map(|config| Arc::new(Key { name: config.name.as_str().into(), config })).collect();
        let mut known = self.keys.write();
        (known.created, known.revoked, known.is_suspended) = (created, revoked, false);
    }

    /// Responds to every API key with 503 until [`Keys::amend`] says which are revoked.
    pub fn suspend(&self) {
        self.keys.write().is_suspended = true;
    }

    /// Those of the settings.
    pub fn configured(&self) -> Vec<Arc<Key>> {
        self.read_registry().configured.clone()
    }

    fn read_registry(&self) -> RwLockReadGuard<'_, KeyRegistry> {
        self.keys.read()
    }

    /// A key that is given in clear, of which only the hash is kept.
    pub fn config_from_plaintext(
        name: &'static str,
        kind: KeyKind,
        key: &SecretString,
    ) -> Result<KeyConfig, KeyError> {
        if key.expose_secret().chars().count() < MIN_KEY_CHARS {
            return Err(KeyError::TooShort(name));
        }
        let sha256 = hash_of(key.expose_secret());
        Ok(KeyConfig { name: name.to_owned(), kind, sha256, scopes: Vec::new(), prefixes: Vec::new() })
    }

    /// Whether there is an operator's key that may give commands.
    pub fn has_operator(&self) -> bool {
        self.read_registry()
            .configured
            .iter()
            .any(|key| key.config.rights().any(|right| right == Right::Manage))
    }

    fn find(&self, credential: &str) -> Result<Option<Arc<Key>>, Problem> {
        let hash = hash_of(credential);
        // Every key is compared, in constant time: how long it takes tells nothing.
        let mut found = None;
        let all = self.read_registry();
        // Visitors' secrets, which come in crowds, are compared with none of the many that are made.
        let created = if credential.starts_with("usher_") { &all.created[..] } else { &[] };
        for key in created.iter().chain(&all.configured) {
            if bool::from(key.config.sha256.0.ct_eq(&hash.0)) {
                found = Some(Arc::clone(key));
            }
        }
        if all.is_suspended && (found.is_some() || credential.starts_with("usher_")) {
            return Err(Problem::unavailable(
                "keys-unavailable",
                "this instance has not loaded the key revocations yet",
            ));
        }
        Ok(found.filter(|_| !all.revoked.contains(&hash)))
    }

    /// Who calls, by the `Authorization` header. Nobody is anonymous; who
    /// cannot be told is a 401.
    pub fn caller(&self, headers: &HeaderMap) -> Result<Caller, Problem> {
        let Some(credential) = credential(headers)? else { return Ok(Caller::Anonymous) };
        if let Some(key) = self.find(credential)? {
            return Ok(match key.config.kind {
                KeyKind::Operator => Caller::Operator(key),
                KeyKind::Merchant => Caller::Merchant(key),
                KeyKind::BoxOffice | KeyKind::Door | KeyKind::Reader => Caller::Staff(key),
            });
        }
        match decode_secret(credential) {
            Some(secret) => Ok(Caller::Visitor(Ticket::from_secret(&secret))),
            None => Err(Problem::unauthorized("the token is neither a known API key nor a visitor's secret")),
        }
    }
}

fn hash_of(key: &str) -> Hash {
    Hash(Sha256::digest(key).into())
}

/// What the caller shows, if anything.
pub fn credential(headers: &HeaderMap) -> Result<Option<&str>, Problem> {
    let Some(value) = headers.get(header::AUTHORIZATION) else { return Ok(None) };
    match value.to_str().ok().and_then(bearer) {
        Some(credential) => Ok(Some(credential)),
        None => Err(Problem::unauthorized("expected `Authorization: Bearer ...`")),
    }
}

/// What follows the scheme, whose name may be in any case.
fn bearer(value: &str) -> Option<&str> {
    let (scheme, credential) = value.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| credential.trim_start_matches(' '))
}

/// A visitor's secret: 32 bytes as 43 characters of base64url.
pub fn decode_secret(text: &str) -> Option<[u8; 32]> {
    let mut bytes = [0; 32];
    // One spare byte: the decoder asks for room for whole groups of three.
    let mut buffer = [0; 33];
    if text.len() != 43 || URL_SAFE_NO_PAD.decode_slice(text, &mut buffer).ok()? != 32 {
        return None;
    }
    bytes.copy_from_slice(&buffer[..32]);
    Some(bytes)
}

/// Makes a random secret: 32 bytes as base64url.
pub fn generate_secret() -> String {
    URL_SAFE_NO_PAD.encode(rand::random::<[u8; 32]>())
}

/// Makes an API key with what to configure for it. Keys that are made here
/// begin with `usher_` and their kind, so that one that leaked can be found.
pub fn generate_key(name: &str, kind: KeyKind) -> (SecretString, KeyConfig) {
    let prefix = match kind {
        KeyKind::Operator => "usher_op_",
        KeyKind::Merchant => "usher_mr_",
        KeyKind::BoxOffice => "usher_bo_",
        KeyKind::Door => "usher_dr_",
        KeyKind::Reader => "usher_rd_",
    };
    let key = format!("{prefix}{}", generate_secret());
    let sha256 = hash_of(&key);
    let config = KeyConfig { name: name.to_owned(), kind, sha256, scopes: Vec::new(), prefixes: Vec::new() };
    (SecretString::from(key), config)
}

/// Who calls.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Caller {
    /// Nobody says who they are.
    Anonymous,
    /// Who holds the secret of this ticket.
    Visitor(Ticket),
    /// Who holds an operator's key.
    Operator(Arc<Key>),
    /// Who holds a key of the box office, of a door or of a reader.
    Staff(Arc<Key>),
    /// Who holds a merchant's key.
    Merchant(Arc<Key>),
}

impl Caller {
    /// The name of whoever of the staff has `right` in `opening`, or where no
    /// opening is concerned; or why not.
    pub fn authorize(&self, right: Right, opening: Option<&OpeningId>) -> Result<&Arc<str>, Problem> {
        let forbidden = || Problem::forbidden(right.denial_message());
        match self {
            Self::Operator(key) | Self::Staff(key) => {
                key.allows(right.scope(), opening)?;
                key.config.rights().any(|own| own == right).then_some(&key.name).ok_or_else(forbidden)
            }
            Self::Anonymous => Err(Problem::unauthorized(right.denial_message())),
            Self::Visitor(_) | Self::Merchant(_) => Err(forbidden()),
        }
    }

    /// The key of whoever of the staff calls, whatever they may.
    pub fn staff(&self) -> Result<&Key, Problem> {
        match self {
            Self::Operator(key) | Self::Staff(key) => Ok(key),
            Self::Anonymous => Err(Problem::unauthorized("a staff key is required")),
            Self::Visitor(_) | Self::Merchant(_) => Err(Problem::forbidden("a staff key is required")),
        }
    }

    /// To the log all staff are operators, told apart by their keys' names.
    fn actor_with(&self, right: Right, opening: &OpeningId) -> Result<Actor, Problem> {
        self.authorize(right, Some(opening)).map(|name| Actor::Operator(Arc::clone(name)))
    }

    /// The operator who may manage `opening`, or why not.
    pub fn operator(&self, opening: &OpeningId) -> Result<Actor, Problem> {
        self.actor_with(Right::Manage, opening)
    }

    /// Who may sell the seats of `opening` for the house, or why not.
    pub fn box_office(&self, opening: &OpeningId) -> Result<Actor, Problem> {
        self.actor_with(Right::Sell, opening)
    }

    /// Who may let the guests of `opening` in, or why not.
    pub fn door(&self, opening: &OpeningId) -> Result<Actor, Problem> {
        self.actor_with(Right::CheckIn, opening)
    }

    /// The name of whoever may read what operators see of `opening`, or of the
    /// deployment as a whole; or why not.
    pub fn authorize_staff_read(&self, opening: Option<&OpeningId>) -> Result<&Arc<str>, Problem> {
        self.authorize(Right::See, opening)
    }

    /// The merchant who may act on bookings of `opening`, or why not.
    pub fn merchant(&self, opening: &OpeningId) -> Result<Actor, Problem> {
        match self {
            Self::Merchant(key) => {
                key.allows(Scope::Write, Some(opening))?;
                Ok(Actor::Merchant(Arc::clone(&key.name)))
            }
            Self::Anonymous => Err(Problem::unauthorized("a merchant key is required")),
            _ => Err(Problem::forbidden("a merchant key is required")),
        }
    }

    /// The visitor whose ticket this is, or why not.
    pub fn visitor_of(&self, ticket: &Ticket) -> Result<Actor, Problem> {
        match self.visitor()? {
            (own, actor) if own == *ticket => Ok(actor),
            _ => Err(Problem::forbidden("this secret belongs to another ticket")),
        }
    }

    /// The visitor who calls, or why there is none.
    pub fn visitor(&self) -> Result<(Ticket, Actor), Problem> {
        match self {
            Self::Visitor(ticket) => Ok((*ticket, Actor::Visitor(*ticket))),
            Self::Anonymous => Err(Problem::unauthorized("the visitor's secret is required")),
            _ => Err(Problem::forbidden("the visitor's secret is required, not an API key")),
        }
    }

    /// Nothing, if this caller may read what belongs to `ticket` in `opening`; else why
    /// not.
    pub fn authorize_ticket_read(&self, opening: &OpeningId, ticket: &Ticket) -> Result<(), Problem> {
        match self {
            Self::Operator(_) | Self::Staff(_) | Self::Merchant(_) => self.authorize_opening_read(opening),
            Self::Anonymous | Self::Visitor(_) => self.visitor_of(ticket).map(drop),
        }
    }

    /// Nothing, if this is staff who may read all of `opening`, or its merchant; else why not.
    pub fn authorize_opening_read(&self, opening: &OpeningId) -> Result<(), Problem> {
        self.authorize_merchant_or_right(Right::See, opening)
    }

    /// Nothing, if this caller may know who has booked in `opening`, as doors may too; else why not.
    pub fn authorize_guest_list_read(&self, opening: &OpeningId) -> Result<(), Problem> {
        self.authorize_merchant_or_right(Right::Guests, opening)
    }

    fn authorize_merchant_or_right(&self, right: Right, opening: &OpeningId) -> Result<(), Problem> {
        match self {
            Self::Merchant(key) => key.allows(right.scope(), Some(opening)),
            _ => self.authorize(right, Some(opening)).map(drop),
        }
    }

    /// Whether this caller may read what belongs to `ticket` in `opening`.
    pub fn can_read(&self, opening: &OpeningId, ticket: &Ticket) -> bool {
        self.authorize_ticket_read(opening, ticket).is_ok()
    }
}

#[cfg(test)]
mod tests;
