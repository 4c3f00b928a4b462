//! What a publisher has read from the log. It outlasts a session, so that an error of the public topic does not cost a
//! replay of the whole log.

use std::collections::{BTreeMap, VecDeque};

use parking_lot::Mutex;
use usher_log::Partition;
use usher_log::kafka::{KafkaLog, OutgoingMessage};
use usher_log::record::Offset;

use super::origin::Origin;
use crate::translator::Translator;

/// The publisher's place in the log, and the events before it that the topic may lack.
pub(super) struct Progress {
    /// A separate connection to the log, so that the publisher's replay does not compete with the views for Kafka
    /// consumers.
    pub(super) log: KafkaLog,
    pub(super) translator: Mutex<Translator>,
    pub(super) uncommitted: Uncommitted,
    /// Why a partition's next record cannot be translated.
    pub(super) untranslatable: Mutex<BTreeMap<Partition, String>>,
}

/// Copies of the batches that were translated, but are not known to be committed. The session's bounded queue limits
/// their number.
#[derive(Default)]
pub(super) struct Uncommitted(Mutex<BTreeMap<Partition, PartitionBatches>>);

#[derive(Default)]
struct PartitionBatches {
    /// The log offset before which the topic has had all events.
    committed_to: Offset,
    batches: VecDeque<Vec<OutgoingMessage>>,
}

/// The public topic has lost committed events. The publisher has no copies of them, so it must replay the log.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct TopicIsBehind;

/// The log position after the record that `message` came from. A withdrawal has none.
fn position_after(message: &OutgoingMessage) -> Option<Offset> {
    match serde_json::from_slice(&message.origin).ok()? {
        Origin::Record(checkpoint) => Some(checkpoint.position),
        Origin::Withdraws(_) => None,
    }
}

impl Uncommitted {
    pub(super) fn add(&self, batch: &[OutgoingMessage]) {
        if let Some(first) = batch.first() {
            self.0.lock().entry(first.partition).or_default().batches.push_back(batch.to_vec());
        }
    }

    /// The partition of `batch`, and the log position up to which it has the events. `None` for withdrawals.
    pub(super) fn end_of(batch: &[OutgoingMessage]) -> Option<(Partition, Offset)> {
        let last = batch.last()?;
        Some((last.partition, position_after(last)?))
    }

    /// Records that the topic has the partition's events up to `position`.
    pub(super) fn confirm(&self, partition: Partition, position: Offset) {
        let mut partitions = self.0.lock();
        let kept = partitions.entry(partition).or_default();
        kept.committed_to = position;
        while kept.batches.pop_front_if(|batch| Self::end_of(batch) <= Some((partition, position))).is_some()
        {
        }
    }

    /// Returns the batches that a topic lacks if it has the partition's events up to `position`. A transaction that
    /// failed may have been committed after all, and another publisher may have continued meanwhile.
    pub(super) fn missing_after(
        &self,
        partition: Partition,
        position: Offset,
    ) -> Result<Vec<Vec<OutgoingMessage>>, TopicIsBehind> {
        let mut partitions = self.0.lock();
        let kept = partitions.entry(partition).or_default();
        if position < kept.committed_to {
            return Err(TopicIsBehind);
        }
        kept.committed_to = position;
        kept.batches.retain_mut(|batch| {
            batch.retain(|message| position_after(message) > Some(position));
            !batch.is_empty()
        });
        Ok(kept.batches.iter().cloned().collect())
    }
}

#[cfg(test)]
mod tests {
    use usher_events::ids::OpeningId;
    use usher_projector::store::Checkpoint;

    use super::*;

    /// Keeps one batch for each list of log positions.
    fn uncommitted(batches: &[&[Offset]]) -> Uncommitted {
        let message = |&position: &Offset| OutgoingMessage {
            partition: 0,
            opening: OpeningId::new("gala").unwrap(),
            value: Vec::new(),
            origin: serde_json::to_vec(&Origin::Record(Checkpoint { position, ..Checkpoint::default() }))
                .unwrap()
                .into(),
        };
        let uncommitted = Uncommitted::default();
        batches.iter().for_each(|batch| uncommitted.add(&batch.iter().map(message).collect::<Vec<_>>()));
        uncommitted
    }

    fn resent(uncommitted: &Uncommitted, topic_position: Offset) -> Result<Vec<Offset>, TopicIsBehind> {
        Ok(uncommitted
            .missing_after(0, topic_position)?
            .iter()
            .flatten()
            .filter_map(position_after)
            .collect())
    }

    #[test]
    fn a_new_session_resends_exactly_the_events_that_the_topic_lacks() {
        for (topic_position, expected) in [(3, &[5, 5, 6, 9][..]), (5, &[6, 9]), (6, &[9]), (20, &[])] {
            let kept = uncommitted(&[&[2, 3], &[5, 5, 6], &[9]]);
            kept.confirm(0, 3);
            assert_eq!(resent(&kept, topic_position).unwrap(), expected, "after {topic_position}");
        }
    }

    #[test]
    fn a_topic_that_has_lost_committed_events_needs_a_replay() {
        let kept = uncommitted(&[&[2, 3], &[5]]);
        kept.confirm(0, 3);
        assert_eq!(resent(&kept, 2), Err(TopicIsBehind));
    }
}
