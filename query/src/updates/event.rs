//! The wire format of server-sent events, and the ids by which a stream is resumed.

use std::fmt;
use std::str::FromStr;

use bytes::Bytes;
use usher_log::record::Offset;

/// A client's progress: the log position of its status and, if it watches a showing, its seat map version.
/// Both derive from the log, so any instance can resume another's stream.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct EventId {
    pub(super) position: Offset,
    pub(super) version: Option<u64>,
}

impl fmt::Display for EventId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.version {
            Some(version) => write!(f, "{}-{version}", self.position),
            None => write!(f, "{}", self.position),
        }
    }
}

/// The error for text that is not a valid event id.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct InvalidEventId;

impl FromStr for EventId {
    type Err = InvalidEventId;

    fn from_str(text: &str) -> Result<Self, InvalidEventId> {
        let number = |text: &str| text.parse().map_err(|_| InvalidEventId);
        match text.split_once('-') {
            Some((position, version)) => {
                Ok(Self { position: number(position)?, version: Some(number(version)?) })
            }
            None => Ok(Self { position: number(text)?, version: None }),
        }
    }
}

/// Encodes one event frame. `data` must be JSON without line breaks.
pub(super) fn encode_event(id: EventId, name: &str, data: &[u8]) -> Bytes {
    let mut frame = format!("id: {id}\nevent: {name}\ndata: ").into_bytes();
    frame.extend_from_slice(data);
    frame.extend_from_slice(b"\n\n");
    frame.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn event_ids_round_trip_and_malformed_ones_are_rejected() {
        for id in [EventId { position: 1_042, version: None }, EventId { position: 7, version: Some(0) }] {
            assert_eq!(id.to_string().parse(), Ok(id));
        }
        for text in ["", "-", "1-", "-1", "1-2-3", "x", "1 "] {
            assert_eq!(text.parse::<EventId>(), Err(InvalidEventId), "{text}");
        }
    }
}
