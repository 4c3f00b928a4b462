//! The Kafka header that links each published message to its log record, or to the message that it withdraws. It is a
//! stored format (docs/reference/formats.md).

use bytes::Bytes;
use serde::{Deserialize, Serialize};
use usher_events::ids::OpeningId;
use usher_log::Partition;
use usher_log::kafka::OutgoingMessage;
use usher_log::record::Offset;
use usher_projector::store::Checkpoint;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Origin {
    /// The public event was derived from a log record. The checkpoint is the log position just after that record.
    Record(Checkpoint),
    /// The event withdraws the message at this offset of the topic. Withdrawals go from newest to oldest, so every
    /// event between that message and this one is withdrawn too.
    Withdraws(Offset),
}

impl Origin {
    /// Encodes `events`, each with its opening, as messages with this origin, and appends them to `batch`.
    pub(super) fn encode(
        self,
        partition: Partition,
        events: impl IntoIterator<Item = (OpeningId, impl Serialize)>,
        batch: &mut Vec<OutgoingMessage>,
    ) -> Result<(), serde_json::Error> {
        let origin = Bytes::from(serde_json::to_vec(&self)?);
        for (opening, event) in events {
            let value = serde_json::to_vec(&event)?;
            batch.push(OutgoingMessage { partition, opening, value, origin: origin.clone() });
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_origin_headers_round_trip_unchanged() {
        for stored in [
            r#"{"record":{"position":8,"cursor":{"tenure":77,"n":4,"open":true},"claim":{"offset":3,"at":1000}}}"#,
            r#"{"withdraws":12}"#,
        ] {
            let origin: Origin = serde_json::from_str(stored).unwrap();
            assert_eq!(serde_json::to_string(&origin).unwrap(), stored);
        }
    }
}
