//! Visitors' histories for a log with cheap random access: the in-memory queue view stores each visitor's
//! event offsets, and the events are read from the log.

use std::sync::Arc;

use async_trait::async_trait;
use usher_events::ids::{OpeningId, Ticket};
use usher_log::partition::partition_of;
use usher_log::record::{Offset, StoredRecord};
use usher_log::{Log, Partition, ReadError};

use super::{
    FunnelStage, HistoryDetails, HistoryEntry, HistoryReader, OpeningFunnel, for_each_ticket_detail,
};
use crate::page::{Page, Paging};
use crate::queue::memory::MemoryQueues;
use crate::store::{AsOf, ViewError};

/// Reads visitors' histories from a log, using its queue views as the index.
pub struct LogBackedHistory {
    /// The queue views, which record where in the log each visitor's events are.
    pub queues: MemoryQueues,
    /// The log that contains the events.
    pub log: Arc<dyn Log>,
}

fn view_error(reason: impl ToString) -> ViewError {
    ViewError { view: "visitors' history", reason: reason.to_string() }
}

impl LogBackedHistory {
    /// Reads the record at `offset`, which must exist.
    async fn read_record(&self, partition: Partition, offset: Offset) -> Result<StoredRecord, ReadError> {
        let records = self.log.read(partition, offset).next().await?;
        let found = records.into_iter().find(|stored| stored.offset == offset);
        found.ok_or_else(|| ReadError::Terminal(format!("record {offset} is missing")))
    }
}

#[async_trait]
impl HistoryReader for LogBackedHistory {
    async fn of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ticket: &Ticket,
    ) -> Result<AsOf<Vec<HistoryEntry>>, ViewError> {
        let AsOf { position, takeover, value: offsets } =
            self.queues.history_offsets(opening, partition, ticket).await?;

        let mut entries = Vec::with_capacity(offsets.len());
        for offset in offsets {
            let stored = self.read_record(partition, offset).await.map_err(view_error)?;
            let event = stored.record.event().map_err(view_error)?;
            let mut own = HistoryDetails::default();
            for_each_ticket_detail(&event, |of, details| {
                if of == ticket {
                    own = details;
                }
            });
            entries.push(HistoryEntry {
                offset,
                at: event.at(),
                what: event.kind().to_owned(),
                details: own,
            });
        }

        Ok(AsOf { position, takeover, value: entries })
    }

    async fn openings_of(
        &self,
        openings: &[OpeningId],
        partitions: u32,
        ticket: &Ticket,
    ) -> Result<Vec<OpeningId>, ViewError> {
        let mut joined = Vec::new();
        for opening in openings {
            if !self.of(opening, partition_of(opening, partitions), ticket).await?.value.is_empty() {
                joined.push(opening.clone());
            }
        }
        Ok(joined)
    }

    async fn visitors(
        &self,
        opening: &OpeningId,
        partition: Partition,
        reached: Option<FunnelStage>,
        paging: Paging<Ticket>,
    ) -> Result<AsOf<Page<(Ticket, FunnelStage)>>, ViewError> {
        self.queues.visitors(opening, partition, reached, paging).await
    }

    async fn course(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<OpeningFunnel>, ViewError> {
        self.queues.funnel(opening, partition).await
    }
}
