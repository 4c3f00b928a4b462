//! Former names of public items, kept so that dependent code still compiles.

#![allow(missing_docs, reason = "each deprecation note names the documented replacement")]

pub(crate) mod root {
    #[deprecated(note = "renamed to `AppendReport`")]
    pub type Report = crate::AppendReport;
}

pub(crate) mod embedded {
    #[deprecated(note = "renamed to `AUXILIARY_PARTITION`")]
    pub const BESIDE: crate::Partition = crate::embedded::AUXILIARY_PARTITION;
    #[deprecated(note = "renamed to `BLOCK_BYTES`")]
    pub const BLOCK: usize = crate::embedded::BLOCK_BYTES;
    #[deprecated(note = "renamed to `RecordRange`")]
    pub type Stretch = crate::embedded::RecordRange;
}

#[cfg(feature = "kafka")]
pub(crate) mod kafka {
    #[deprecated(note = "renamed to `TopicAdminError`")]
    pub use crate::kafka::TopicAdminError as AdminFault;
    #[deprecated(note = "renamed to `KafkaConfigError`")]
    pub type ConfigFault = crate::kafka::KafkaConfigError;
    #[deprecated(note = "renamed to `DeadLetterError`")]
    pub type DeadLetterFault = crate::kafka::DeadLetterError;
    #[deprecated(note = "renamed to `JoinGroupError`")]
    pub type SuggestFault = crate::kafka::JoinGroupError;
    #[deprecated(note = "renamed to `OwnerGroup`")]
    pub type Suggestions = crate::kafka::OwnerGroup;
    #[deprecated(note = "renamed to `TopicInfo`")]
    pub type TopicFacts = crate::kafka::TopicInfo;
    #[deprecated(note = "renamed to `TopicProblem`")]
    pub type TopicFault = crate::kafka::TopicProblem;
    #[deprecated(note = "renamed to `wait_for_closed_clients`")]
    pub fn wait_for_ended(timeout: std::time::Duration) -> bool {
        crate::kafka::wait_for_closed_clients(timeout)
    }
}

pub(crate) mod simulated {
    #[deprecated(note = "renamed to `FaultRates`")]
    pub type Faults = crate::simulated::FaultRates;
}

pub(crate) mod tally {
    #[deprecated(note = "renamed to `ChainHead`")]
    pub type Head = crate::tally::ChainHead;
    #[deprecated(note = "renamed to `PartitionTip`")]
    pub type Tip = crate::tally::PartitionTip;
    #[deprecated(note = "renamed to `PendingDraw`")]
    pub type Undrawn = crate::tally::PendingDraw;
}

pub(crate) mod tenure {
    #[deprecated(note = "renamed to `TenureState`")]
    pub type Reign = crate::tenure::TenureState;
    #[deprecated(note = "renamed to `WriterRules`")]
    pub type Rules = crate::tenure::WriterRules;
    #[deprecated(note = "renamed to `FencingToken`")]
    pub type Stamp = crate::tenure::FencingToken;
    #[deprecated(note = "renamed to `tenure_id`")]
    pub fn named(nonce: u64, offset: crate::record::Offset) -> u64 {
        crate::tenure::tenure_id(nonce, offset)
    }
}

#[cfg(feature = "kafka")]
impl crate::kafka::Security {
    #[deprecated(note = "renamed to `set_token`")]
    pub fn show(&self, token: Result<crate::kafka::Token, String>) {
        self.set_token(token)
    }
}

#[cfg(feature = "kafka")]
impl crate::kafka::Setting {
    #[deprecated(note = "renamed to `can_delete_records`")]
    pub fn deletes(self) -> bool {
        self.can_delete_records()
    }
}

impl crate::copy::Copier {
    #[deprecated(note = "renamed to `source_offsets`")]
    pub fn from(&self) -> Vec<crate::record::Offset> {
        self.source_offsets()
    }
}

impl crate::copy::FileSource {
    #[deprecated(note = "renamed to `scan_after_tear`")]
    pub fn behind(
        &mut self,
        later: u64,
    ) -> Result<Vec<crate::embedded::RecordRange>, crate::embedded::FramesError> {
        self.scan_after_tear(later)
    }
    #[deprecated(note = "renamed to `is_truncated`")]
    pub fn is_cut(&mut self) -> Result<bool, crate::embedded::FramesError> {
        self.is_truncated()
    }
}

impl crate::embedded::EmbeddedLog {
    #[deprecated(note = "renamed to `open_partial`")]
    pub fn open_part(path: &std::path::Path, partitions: u32) -> Result<Self, crate::embedded::OpenError> {
        Self::open_partial(path, partitions)
    }
}

impl crate::embedded::Frames {
    #[deprecated(note = "renamed to `is_truncated`")]
    pub fn is_cut(&mut self) -> Result<bool, crate::embedded::FramesError> {
        self.is_truncated()
    }
    #[deprecated(note = "renamed to `progress`")]
    pub fn so_far(&self) -> (u64, u64) {
        self.progress()
    }
    #[deprecated(note = "renamed to `scan_after_tear`")]
    pub fn behind(
        &mut self,
        later: u64,
    ) -> Result<Vec<crate::embedded::RecordRange>, crate::embedded::FramesError> {
        self.scan_after_tear(later)
    }
    #[deprecated(note = "renamed to `from_storage`")]
    pub fn over(
        storage: std::sync::Arc<dyn crate::embedded::Storage>,
    ) -> Result<Self, crate::embedded::FramesError> {
        Self::from_storage(storage)
    }
}

impl crate::record::Record {
    #[deprecated(note = "renamed to `for_writer`")]
    pub fn of_writer(
        stamp: crate::tenure::FencingToken,
        event: &usher_events::event::Event,
    ) -> Result<Self, serde_json::Error> {
        Self::for_writer(stamp, event)
    }
}

impl crate::record::Value {
    #[deprecated(note = "renamed to `from_event`")]
    pub fn of(event: std::sync::Arc<usher_events::event::Event>) -> Result<Self, serde_json::Error> {
        Self::from_event(event)
    }
    #[deprecated(note = "renamed to `without_cached_event`")]
    pub fn as_read(&self) -> Self {
        self.without_cached_event()
    }
}

impl crate::tally::Tally {
    #[deprecated(note = "renamed to `check_continuous_with`")]
    pub fn reaches(
        &self,
        base: &std::collections::BTreeMap<crate::Partition, crate::tally::PartitionTip>,
    ) -> Result<(), crate::copy::CopyError> {
        self.check_continuous_with(base)
    }
}

impl crate::tenure::Cursor {
    #[deprecated(note = "renamed to `advance`")]
    pub fn judge(
        &mut self,
        offset: crate::record::Offset,
        stamp: crate::tenure::FencingToken,
    ) -> crate::tenure::Verdict {
        self.advance(offset, stamp)
    }
}

impl crate::tenure::TenureState {
    #[deprecated(note = "renamed to `nonce`")]
    pub fn drawn(&self) -> u64 {
        self.nonce()
    }
    #[deprecated(note = "renamed to `on_report`")]
    pub fn reported(
        &mut self,
        tenure: u64,
        n: u64,
        outcome: Result<crate::record::Offset, ()>,
    ) -> crate::tenure::Progress {
        self.on_report(tenure, n, outcome)
    }
    #[deprecated(note = "renamed to `on_folded`")]
    pub fn folded(&mut self, position: crate::record::Offset, cursor: &crate::tenure::Cursor) -> bool {
        self.on_folded(position, cursor)
    }
    #[deprecated(note = "renamed to `next_token`")]
    pub fn next_stamp(&mut self) -> Option<crate::tenure::FencingToken> {
        self.next_token()
    }
    #[deprecated(note = "renamed to `is_serving`")]
    pub fn serving(&self) -> bool {
        self.is_serving()
    }
    #[deprecated(note = "renamed to `is_active`")]
    pub fn active(&self) -> bool {
        self.is_active()
    }
}
