//! Writes and reads the member `metadata` of a record's value.

use std::sync::Arc;

use memchr::memmem;
use serde::Deserialize;
use usher_events::event::Event;
use usher_events::metadata::Metadata;

use super::Value;

/// What follows an event's last field if the record has metadata.
const METADATA_MEMBER: &[u8] = br#","metadata":"#;

/// Encodes `event` for appending, with `metadata` as its last member. Without any, the bytes are those of the
/// event alone.
pub fn described_value(event: Arc<Event>, metadata: &Metadata) -> Result<Value, serde_json::Error> {
    if metadata.is_empty() {
        return Value::from_event(event);
    }

    let mut json = serde_json::to_vec(&*event)?;
    let closing_brace = json.pop();
    json.extend_from_slice(METADATA_MEMBER);
    serde_json::to_writer(&mut json, metadata)?;
    json.extend(closing_brace);

    Ok(Value { json_bytes: json.into(), event: Some(event) })
}

/// A record's value without its event.
#[derive(Deserialize)]
struct MetadataMember {
    metadata: Metadata,
}

pub(super) fn metadata_in(json: &[u8]) -> Metadata {
    // Most records have none, and are not parsed a second time.
    if !json.ends_with(b"}}") || memmem::rfind(json, METADATA_MEMBER).is_none() {
        return Metadata::default();
    }
    serde_json::from_slice::<MetadataMember>(json).map(|value| value.metadata).unwrap_or_default()
}
