//! Tracks the time of the newest record while a copy follows its source.

use async_trait::async_trait;
use usher_events::time::Timestamp;
use usher_log::copy::{CopyError, Source};
use usher_log::embedded::Appended;

/// Passes on the records of `source`, and advances `newest` to when the last of them was first written.
pub(super) struct TimedSource<'a> {
    pub(super) source: &'a mut dyn Source,
    pub(super) newest: &'a mut Option<Timestamp>,
}

#[async_trait]
impl Source for TimedSource<'_> {
    async fn more(&mut self) -> Result<Option<Appended>, CopyError> {
        let appended = self.source.more().await?;
        if let Some(last) = appended.as_ref().and_then(|appended| appended.records.last()) {
            // The source may be a copy in Kafka, where only the event still has the original time.
            let written_at =
                last.record.event().map_or(last.appended_at, |event| event.at().min(last.appended_at));
            *self.newest = (*self.newest).max(Some(written_at));
        }
        Ok(appended)
    }

    fn has_gaps(&self) -> bool {
        self.source.has_gaps()
    }

    fn so_far(&self) -> (u64, u64) {
        self.source.so_far()
    }

    fn has_diverged(&self) -> bool {
        self.source.has_diverged()
    }
}
