//! The visitors' history beside a log that can be read anywhere: the views in
//! memory know where the log tells of whom, and the log has the rest.

use std::sync::Arc;

use async_trait::async_trait;
use usher_events::ids::{OpeningId, Ticket};
use usher_log::record::{Offset, StoredRecord};
use usher_log::{Log, Partition, ReadError};

use super::{Details, Happened, HistoryReader, OpeningFunnel, Stage, details};
use crate::page::{Page, Paging};
use crate::queue::memory::MemoryQueues;
use crate::store::{AsOf, ViewError};

/// The visitors' history, by a log and the queue views of it.
pub struct LoggedHistory {
    /// Where it is told of whom.
    pub queues: MemoryQueues,
    /// What is told.
    pub log: Arc<dyn Log>,
}

fn unreadable(reason: impl ToString) -> ViewError {
    ViewError { view: "visitors' history", reason: reason.to_string() }
}

impl LoggedHistory {
    /// The record at `offset`, which is there.
    async fn record(&self, partition: Partition, offset: Offset) -> Result<StoredRecord, ReadError> {
        let records = self.log.read(partition, offset).next().await?;
        let found = records.into_iter().find(|stored| stored.offset == offset);
        found.ok_or_else(|| ReadError::Terminal(format!("record {offset} is missing")))
    }
}

#[async_trait]
impl HistoryReader for LoggedHistory {
    async fn of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ticket: &Ticket,
    ) -> Result<AsOf<Vec<Happened>>, ViewError> {
        let AsOf { position, takeover, value: offsets } =
            self.queues.told_of(opening, partition, ticket).await?;
        let mut told = Vec::with_capacity(offsets.len());
        for offset in offsets {
            let stored = self.record(partition, offset).await.map_err(unreadable)?;
            let event = stored.record.event().map_err(unreadable)?;
            let mut own = Details::default();
            details(&event, |of, details| {
                if of == ticket {
                    own = details;
                }
            });
            told.push(Happened { offset, at: event.at(), what: event.kind().to_owned(), details: own });
        }
        Ok(AsOf { position, takeover, value: told })
    }

    async fn visitors(
        &self,
        opening: &OpeningId,
        partition: Partition,
        reached: Option<Stage>,
        paging: Paging<Ticket>,
    ) -> Result<AsOf<Page<(Ticket, Stage)>>, ViewError> {
        self.queues.visitors(opening, partition, reached, paging).await
    }

    async fn course(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<OpeningFunnel>, ViewError> {
        self.queues.course(opening, partition).await
    }
}
