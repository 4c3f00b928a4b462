//! A log record: an event with its fencing token, command id, actor and hash chain.

pub mod described;

use std::ops::Deref;
use std::sync::Arc;

use bytes::Bytes;
use serde::Deserialize;
use usher_events::event::Event;
use usher_events::ids::{CommandId, Hash, OpeningId};
use usher_events::metadata::Metadata;
use usher_events::time::Timestamp;
use uuid::Uuid;

use crate::tenure::FencingToken;

/// A zero-based position in a partition.
pub type Offset = u64;

/// The maximum size of a record's value, in bytes.
pub const MAX_RECORD_BYTES: usize = 16 * 1024 * 1024;

/// A record's headers, stored in a compact binary format.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Headers {
    /// The id of the tenure that wrote the record. A takeover instead carries a nonce that is random for each
    /// attempt. See [`crate::tenure::tenure_id`].
    pub tenure: u64,
    /// The record's sequence number within its tenure, from 1. A takeover has 0.
    pub n: u64,
    /// The record's sequence number among its opening's valid records, from 1.
    pub seq: u64,
    /// The id of the command that produced the event.
    pub command_id: CommandId,
    /// The BLAKE3 hash of the command's request in canonical form.
    pub digest: Hash,
    /// Who sent the command: `kind:name`.
    pub actor: Box<str>,
    /// The record's link in its opening's hash chain; see [`chain`].
    pub chain: Hash,
}

/// An event as JSON. If it was created in this process, the parsed event is cached too, so local readers need
/// not parse it. Equality compares only the JSON.
#[derive(Debug, Clone)]
pub struct Value {
    json_bytes: Bytes,
    event: Option<Arc<Event>>,
}

impl Value {
    /// Encodes `event` for appending, and caches it.
    pub fn from_event(event: Arc<Event>) -> Result<Self, serde_json::Error> {
        Ok(Self { json_bytes: encode(&event)?, event: Some(event) })
    }

    /// A copy without the cached event, as another process would read it from the log.
    pub fn without_cached_event(&self) -> Self {
        self.json_bytes.clone().into()
    }

    /// Decodes the metadata that follows the event; see [`Record::metadata`].
    pub fn metadata(&self) -> Metadata {
        described::metadata_in(self)
    }

    fn event(&self) -> Result<Arc<Event>, DecodeError> {
        if let Some(event) = &self.event {
            return Ok(Arc::clone(event));
        }
        serde_json::from_slice(&self.json_bytes).map(Arc::new).map_err(|error| {
            // Only after a parse error, check whether a newer release wrote the event.
            self.newer_event_error().unwrap_or_else(|| error.into())
        })
    }

    /// Returns an error that names the event if its type or version is unknown to this build.
    fn newer_event_error(&self) -> Option<DecodeError> {
        let EventTag { kind, version } = serde_json::from_slice(&self.json_bytes).ok()?;
        (!Event::is_known(&kind, version)).then_some(DecodeError::NewerEvent { kind, version })
    }
}

/// The type and version fields with which every event's JSON starts.
#[derive(Deserialize)]
struct EventTag {
    #[serde(rename = "type")]
    kind: String,
    #[serde(rename = "v")]
    version: u32,
}

impl<T: Into<Bytes>> From<T> for Value {
    fn from(json: T) -> Self {
        Self { json_bytes: json.into(), event: None }
    }
}

impl Deref for Value {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        &self.json_bytes
    }
}

impl PartialEq for Value {
    fn eq(&self, other: &Self) -> bool {
        self.json_bytes == other.json_bytes
    }
}

impl Eq for Value {}

/// A record as it is appended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Record {
    /// The opening's id. The writer's own records, such as takeovers, have none.
    pub key: Option<OpeningId>,
    /// The event, encoded as JSON.
    pub value: Value,
    /// The record's headers.
    pub headers: Headers,
}

/// A record as read from the log, with its offset and append time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredRecord {
    /// The record's offset in its partition.
    pub offset: Offset,
    /// When the record was appended, by the log's clock.
    pub appended_at: Timestamp,
    /// The record as it was appended.
    pub record: Record,
}

/// Why a record cannot be decoded.
#[derive(Debug, thiserror::Error)]
pub enum DecodeError {
    /// The value does not match the schema of its event type and version.
    #[error("the value is not a valid event: {0}")]
    Value(#[from] serde_json::Error),
    /// A newer usher wrote this event. It is valid, so readers must not skip it.
    #[error("a newer usher wrote this record, {kind} of version {version}: upgrade this instance")]
    NewerEvent {
        /// The event's type.
        kind: String,
        /// The event's version.
        version: u32,
    },
    /// A header is missing or has the wrong form.
    #[error("header `{0}` is missing or malformed")]
    Header(&'static str),
    /// A newer usher wrote this record's header format. The record is valid, so readers must not skip it.
    #[error("a newer usher wrote this record, in format {0}: upgrade this instance")]
    Newer(u8),
    /// The key is not a valid opening id.
    #[error("the key is not an opening id")]
    Key,
    /// An opening's event has no key, or a writer's event has one.
    #[error("{0} has an unexpected or missing record key")]
    Misplaced(&'static str),
}

impl DecodeError {
    /// Whether decoding failed because a newer release wrote the record.
    pub fn is_newer(&self) -> bool {
        matches!(self, Self::Newer(_) | Self::NewerEvent { .. })
    }
}

impl Record {
    /// Builds a record that belongs to no opening, such as a takeover or a writer heartbeat.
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

    /// The record's fencing token: its tenure and its sequence number within it.
    ///
    /// A takeover is the only record with `n` = 0, so it is recognised without decoding the value.
    pub fn stamp(&self) -> FencingToken {
        FencingToken { tenure: self.headers.tenure, n: self.headers.n }
    }

    /// Decodes the record's event.
    pub fn event(&self) -> Result<Arc<Event>, DecodeError> {
        let event = self.value.event()?;
        let is_writer_event =
            matches!(*event, Event::WriterClaimed(_) | Event::KeysChanged(_) | Event::WriterAlive(_));
        if is_writer_event == self.key.is_some() {
            return Err(DecodeError::Misplaced(event.kind()));
        }
        Ok(event)
    }

    /// What the command's sender stated about the event. Metadata that cannot be read counts as not stated, because it
    /// must never stop a reader.
    pub fn metadata(&self) -> Metadata {
        self.value.metadata()
    }
}

/// Encodes an event as a record's JSON value.
pub fn encode(event: &Event) -> Result<Bytes, serde_json::Error> {
    let mut value = Vec::with_capacity(256);
    serde_json::to_writer(&mut value, event)?;
    Ok(value.into())
}

/// Computes a record's chain value: BLAKE3 over the opening's previous chain value, the key, value, seq,
/// command id, digest and actor. Each part is preceded by its length. Lengths and numbers are 8 bytes
/// little-endian.
pub fn chain(previous: &Hash, key: &OpeningId, value: &[u8], headers: &Headers) -> Hash {
    // Build one buffer first: BLAKE3 is faster on one input than on many small ones.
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
