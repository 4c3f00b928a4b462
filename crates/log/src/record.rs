//! One record of the log: an event with where it belongs and who caused it.

use std::ops::Deref;
use std::sync::Arc;

use bytes::Bytes;
use serde::Deserialize;
use usher_events::event::Event;
use usher_events::ids::{CommandId, Hash, OpeningId};
use usher_events::time::Timestamp;
use uuid::Uuid;

use crate::tenure::FencingToken;

/// A place in a partition, from 0.
pub type Offset = u64;

/// The largest value of a record, in bytes.
pub const MAX_RECORD_BYTES: usize = 16 * 1024 * 1024;

/// What a record says beside its value. Binary and short on the wire.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Headers {
    /// The tenure in which it was written; of a takeover, what it drew: random,
    /// new for each attempt. See [`crate::tenure::named`].
    pub tenure: u64,
    /// Its rank since the takeover, from 1; a takeover has 0.
    pub n: u64,
    /// Its rank among the opening's valid records, from 1.
    pub seq: u64,
    /// The command that caused it.
    pub command_id: CommandId,
    /// BLAKE3 of the command's canonical request.
    pub digest: Hash,
    /// Who sent the command: `kind:name`.
    pub actor: Box<str>,
    /// BLAKE3 over the opening's previous chain value and this record; see [`chain`].
    pub chain: Hash,
}

/// An event as JSON, and as itself where it was made in this process: who reads
/// along with its writer need not read the JSON. Two are the same when their
/// JSON is.
#[derive(Debug, Clone)]
pub struct Value {
    json: Bytes,
    event: Option<Arc<Event>>,
}

impl Value {
    /// The value of a record about to be appended.
    pub fn from_event(event: Arc<Event>) -> Result<Self, serde_json::Error> {
        Ok(Self { json: encode(&event)?, event: Some(event) })
    }

    /// As whoever has nothing but the log reads it.
    pub fn without_cached_event(&self) -> Self {
        self.json.clone().into()
    }

    fn event(&self) -> Result<Arc<Event>, DecodeError> {
        if let Some(event) = &self.event {
            return Ok(Arc::clone(event));
        }
        serde_json::from_slice(&self.json).map(Arc::new).map_err(|error| {
            // Only a fault is looked at twice.
            self.newer_event_error().unwrap_or_else(|| error.into())
        })
    }

    /// Which event it is, if it is one that this build is too old for.
    fn newer_event_error(&self) -> Option<DecodeError> {
        let EventTag { kind, version } = serde_json::from_slice(&self.json).ok()?;
        (!Event::is_known(&kind, version)).then_some(DecodeError::NewerEvent { kind, version })
    }
}

/// What every event begins with, whatever else it says.
#[derive(Deserialize)]
struct EventTag {
    #[serde(rename = "type")]
    kind: String,
    #[serde(rename = "v")]
    version: u32,
}

impl<T: Into<Bytes>> From<T> for Value {
    fn from(json: T) -> Self {
        Self { json: json.into(), event: None }
    }
}

impl Deref for Value {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        &self.json
    }
}

impl PartialEq for Value {
    fn eq(&self, other: &Self) -> bool {
        self.json == other.json
    }
}

impl Eq for Value {}

/// A record as it is appended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Record {
    /// The opening; takeovers and alive records have none.
    pub key: Option<OpeningId>,
    /// The event.
    pub value: Value,
    /// The rest.
    pub headers: Headers,
}

/// A record as it is read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredRecord {
    /// Where it stands.
    pub offset: Offset,
    /// When the log took it, by the log's clock.
    pub appended_at: Timestamp,
    /// The record.
    pub record: Record,
}

/// Why a record cannot be understood.
#[derive(Debug, thiserror::Error)]
pub enum DecodeError {
    /// The value is not what an event of its type and version looks like.
    #[error("the value is not a valid event: {0}")]
    Value(#[from] serde_json::Error),
    /// A newer usher wrote this event. It counts, so nobody may pass over it.
    #[error("a newer usher wrote this record, {kind} of version {version}: upgrade this instance")]
    NewerEvent {
        /// Its type.
        kind: String,
        /// Its version.
        version: u32,
    },
    /// A header is missing or has the wrong form.
    #[error("header `{0}` is missing or malformed")]
    Header(&'static str),
    /// A newer usher wrote this. It counts, so nobody may pass over it.
    #[error("a newer usher wrote this record, in format {0}: upgrade this instance")]
    Newer(u8),
    /// The key is no opening id.
    #[error("the key is not an opening id")]
    Key,
    /// An event of an opening without a key, or a writer's with one.
    #[error("{0} has an unexpected or missing record key")]
    Misplaced(&'static str),
}

impl DecodeError {
    /// Whether a newer build understands the record.
    pub fn is_newer(&self) -> bool {
        matches!(self, Self::Newer(_) | Self::NewerEvent { .. })
    }
}

impl Record {
    /// A record of the writer itself: a takeover or a sign of life.
    pub fn for_writer(stamp: FencingToken, event: &Event) -> Result<Self, serde_json::Error> {
        Ok(Self {
            key: None,
            value: encode(event)?.into(),
            headers: Headers {
                tenure: stamp.tenure,
                n: stamp.n,
                seq: 0,
                command_id: CommandId(Uuid::nil()),
                digest: Hash::default(),
                actor: "timer:writer".into(),
                chain: Hash::default(),
            },
        })
    }

    /// Which reign wrote it, and where in it.
    ///
    /// Whether it is a takeover is decided without decoding the value: a takeover is
    /// the only record with `n` = 0.
    pub fn stamp(&self) -> FencingToken {
        FencingToken { tenure: self.headers.tenure, n: self.headers.n }
    }

    /// The event it holds.
    pub fn event(&self) -> Result<Arc<Event>, DecodeError> {
        let event = self.value.event()?;
        let is_writer_event =
            matches!(*event, Event::WriterClaimed(_) | Event::KeysChanged(_) | Event::WriterAlive(_));
        if is_writer_event == self.key.is_some() {
            return Err(DecodeError::Misplaced(event.kind()));
        }
        Ok(event)
    }
}

/// An event as a record's value.
pub fn encode(event: &Event) -> Result<Bytes, serde_json::Error> {
    let mut value = Vec::with_capacity(256);
    serde_json::to_writer(&mut value, event)?;
    Ok(value.into())
}

/// The chain value of a record: BLAKE3 over, each preceded by its length as
/// 8 bytes little-endian: the opening's previous chain value, key, value,
/// seq, command id, digest, actor. Numbers are 8 bytes little-endian.
pub fn chain(previous: &Hash, key: &OpeningId, value: &[u8], headers: &Headers) -> Hash {
    // Put together first: the hash is fast over one text, not over many parts.
    let mut text = Vec::with_capacity(512 + value.len());
    let mut part = |bytes: &[u8]| {
        text.extend_from_slice(&(bytes.len() as u64).to_le_bytes());
        text.extend_from_slice(bytes);
    };
    part(&previous.0);
    part(key.as_str().as_bytes());
    part(value);
    part(&headers.seq.to_le_bytes());
    part(headers.command_id.0.as_bytes());
    part(&headers.digest.0);
    part(headers.actor.as_bytes());
    Hash(blake3::hash(&text).into())
}
