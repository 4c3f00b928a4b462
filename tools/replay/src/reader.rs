//! Reads the valid events of a log: those that fencing accepts and that no operator excluded.

use std::collections::{BTreeMap, HashMap};

use cqrs_es::persist::SerializedEvent;
use cqrs_es::{Aggregate as _, DomainEvent as _};
use serde::{Deserialize, Serialize};
use tracing::warn;
use usher_backup::logs::{Location, LogStorage, RecordReader};
use usher_config::Config;
use usher_events::ids::{Hash, OpeningId};
use usher_events::metadata::Metadata;
use usher_log::Partition;
use usher_log::copy::CopyError;
use usher_log::partition::partition_of;
use usher_log::record::{Offset, StoredRecord, chain};
use usher_log::tenure::{Cursor, FencingToken, Verdict};
use usher_opening::{EventEnvelope, Opening};

use crate::ReplayError;

/// A valid event with its partition and offset in the log.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct LoggedEvent {
    opening: OpeningId,
    pub(crate) sequence: usize,
    partition: Partition,
    offset: Offset,
    actor: Box<str>,
    stated: Metadata,
    envelope: EventEnvelope,
}

impl TryFrom<LoggedEvent> for SerializedEvent {
    type Error = ReplayError;

    fn try_from(event: LoggedEvent) -> Result<Self, ReplayError> {
        // `cqrs-es` reads metadata as a map of strings.
        let mut metadata = event.stated.members();
        metadata.push(("actor".to_owned(), event.actor.into()));
        metadata.push(("position".to_owned(), format!("{}.{}", event.partition, event.offset)));

        Ok(Self {
            aggregate_id: event.opening.to_string(),
            sequence: event.sequence,
            aggregate_type: Opening::TYPE.to_owned(),
            event_type: event.envelope.event_type(),
            event_version: event.envelope.event_version(),
            payload: serde_json::to_value(&event.envelope)?,
            metadata: metadata.into_iter().collect(),
        })
    }
}

#[derive(Default)]
struct PartitionState {
    cursor: Cursor,
    next_offset: Offset,
}

/// Reads a log from its beginning to its current end.
pub(crate) struct EventReader {
    records: RecordReader,
    only_opening: Option<OpeningId>,
    /// The state of each selected partition. A log file also returns other partitions' records, which are skipped.
    partitions: BTreeMap<Partition, PartitionState>,
    excluded: Vec<(Partition, Offset)>,
    chain_heads: HashMap<OpeningId, Hash>,
    /// Whether a partial last record is expected, because usher may be writing it or may have crashed.
    is_live: bool,
}

impl EventReader {
    pub(crate) fn open(
        config: &Config,
        location: &Location,
        only_opening: Option<OpeningId>,
    ) -> Result<Self, ReplayError> {
        let storage = LogStorage::from_location(config, location)?;
        let count = storage.partitions(config)?;
        let selected = match &only_opening {
            Some(opening) => vec![partition_of(opening, count)],
            None => (0..count).collect(),
        };

        let mut excluded = Vec::from_iter(config.writer.pass_over.iter().map(|at| (at.partition, at.offset)));
        if let Some(extract) = storage.extract()? {
            excluded
                .extend(extract.trailer.pass_over.iter().map(|offset| (extract.header.partition(), *offset)));
        }

        Ok(Self {
            records: RecordReader::new(&storage, selected.iter().map(|partition| (*partition, 0)))?,
            only_opening,
            partitions: selected
                .into_iter()
                .map(|partition| (partition, PartitionState::default()))
                .collect(),
            excluded,
            chain_heads: HashMap::new(),
            is_live: matches!(location, Location::Directory(_)),
        })
    }

    /// Returns the valid events in the next batch of records, possibly an empty list. Returns `None` at the end of
    /// the log.
    pub(crate) async fn next_batch(&mut self) -> Result<Option<Vec<LoggedEvent>>, ReplayError> {
        let Some(batch) = self.records.source().more().await? else {
            if let RecordReader::File(file) = &mut self.records
                && !self.is_live
                && file.is_truncated().map_err(CopyError::from)?
            {
                return Err(ReplayError::Truncated);
            }
            return Ok(None);
        };
        let events =
            batch.records.into_iter().filter_map(|stored| self.validate(batch.partition, stored).transpose());
        events.collect::<Result<_, _>>().map(Some)
    }

    fn validate(
        &mut self,
        partition: Partition,
        stored: StoredRecord,
    ) -> Result<Option<LoggedEvent>, ReplayError> {
        let StoredRecord { offset, record, .. } = stored;
        let Some(state) = self.partitions.get_mut(&partition) else { return Ok(None) };
        if offset > state.next_offset && (state.next_offset == 0 || !self.records.source().has_gaps()) {
            return Err(ReplayError::Missing { partition, from: state.next_offset });
        }
        state.next_offset = offset + 1;

        let headers = &record.headers;
        let verdict = state.cursor.advance(offset, FencingToken { tenure: headers.tenure, n: headers.n });
        let is_wanted = |key: &&OpeningId| self.only_opening.as_ref().is_none_or(|only| only == *key);
        let (Verdict::Valid, Some(opening)) = (verdict, record.key.as_ref().filter(is_wanted)) else {
            return Ok(None);
        };

        let previous = self.chain_heads.insert(opening.clone(), headers.chain).unwrap_or_default();
        if self.excluded.contains(&(partition, offset)) {
            warn!(partition, offset, %opening, "skipping a record that `writer.pass_over` excludes");
            return Ok(None);
        }
        if chain(&previous, opening, &record.value, headers) != headers.chain {
            return Err(ReplayError::BrokenChain { partition, offset, opening: opening.clone() });
        }

        let event =
            record.event().map_err(|source| ReplayError::Undecodable { partition, offset, source })?;
        let envelope = EventEnvelope::new(headers.command_id, headers.digest, event, &headers.actor);
        let opening = opening.clone();
        let actor = headers.actor.clone();
        let sequence = usize::try_from(headers.seq).unwrap_or(usize::MAX);
        Ok(Some(LoggedEvent {
            opening,
            sequence,
            partition,
            offset,
            actor,
            stated: record.metadata(),
            envelope,
        }))
    }
}
