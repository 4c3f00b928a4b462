//! Renamed and retired public items, kept so that dependent code still compiles.

#![allow(deprecated)]

use serde::{Deserialize, Serialize};
use usher_events::time::{Timestamp, rfc3339};

#[deprecated(note = "renamed to `JoinRateLimits`")]
pub type JoinRates = crate::http::JoinRateLimits;

#[deprecated(note = "renamed to `LogLocation`")]
pub type Place = crate::writer::LogLocation;

impl<T> crate::writer::Partition<T> {
    #[deprecated(note = "renamed to `evict`")]
    pub fn rest(&mut self, now: usher_events::time::Timestamp) {
        self.evict(now);
    }
}

impl crate::writer::PartitionState {
    #[deprecated(note = "renamed to `evicted`")]
    pub fn resting(&self) -> impl Iterator<Item = &usher_events::ids::OpeningId> {
        self.evicted()
    }
}

impl crate::draw_keys::DrawKeys {
    #[deprecated(note = "renamed to `rotate`")]
    pub fn renew(&self, keys: &Self) -> Result<(), crate::draw_keys::DrawKeyError> {
        self.rotate(keys)
    }
}

#[deprecated(note = "renamed to `StoredKey`")]
pub type Kept = crate::claims::StoredKey;

/// No longer sent: quiet intervals were removed in 0.4.0.
#[deprecated(note = "quiet intervals were removed")]
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
pub struct Quiet {
    /// Number of present visitors ahead. Null in the lobby.
    #[schema(required = true, example = 84_200)]
    pub ahead: Option<u32>,
    /// The highest number admitted so far.
    #[schema(example = 1250)]
    pub serving_number: u32,
    /// Number of visitors in the lobby.
    #[schema(example = 0)]
    pub lobby: u32,
    /// When the opening's status last changed.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:00:02.118Z")]
    pub news_at: Timestamp,
}

pub(crate) mod claims {
    #[deprecated(note = "renamed to `ClaimError`")]
    pub use crate::claims::ClaimError as ClaimRefused;
    #[deprecated(note = "renamed to `KeyStoreError`")]
    pub use crate::claims::KeyStoreError as StoreFault;
    #[deprecated(note = "renamed to `SubjectKeyError`")]
    pub use crate::claims::SubjectKeyError as NoSubject;
    #[deprecated(note = "renamed to `destroy_expired_keys`")]
    pub async fn destroy_due(
        store: &dyn crate::claims::SubjectKeyStore,
        writers: &crate::writer::Writers,
        keep_days: u32,
        now: usher_events::time::Timestamp,
    ) {
        crate::claims::destroy_expired_keys(store, writers, keep_days, now).await
    }
    #[deprecated(note = "renamed to `run_key_expiry`")]
    pub async fn destroy_when_over(
        store: std::sync::Arc<dyn crate::claims::SubjectKeyStore>,
        writers: crate::writer::Writers,
        keep_days: u32,
    ) {
        crate::claims::run_key_expiry(store, writers, keep_days).await
    }
}

pub(crate) mod http {
    #[deprecated(note = "renamed to `submit_beacon_as`")]
    pub async fn bring_beacon_as(
        name: &'static str,
        state: &crate::http::CommandState,
        opening: &usher_events::ids::OpeningId,
        round: &crate::http::Round,
    ) -> Result<(), usher_http::problem::Problem> {
        crate::http::submit_beacon_as(name, state, opening, round).await
    }
    #[deprecated(note = "renamed to `openapi_document`")]
    pub fn described() -> utoipa::openapi::OpenApi {
        crate::http::openapi_document()
    }
}

pub(crate) mod presence {
    #[deprecated(note = "renamed to `PresenceChange`")]
    pub type Change = crate::presence::PresenceChange;
    #[deprecated(note = "renamed to `PresentVisitor`")]
    pub type Here = crate::presence::PresentVisitor;
    #[deprecated(note = "renamed to `OpeningLoad`")]
    pub type Load = crate::presence::OpeningLoad;
    #[deprecated(note = "renamed to `PresenceChangeKind`")]
    pub use crate::presence::PresenceChangeKind as What;
}

pub(crate) mod quicknet {
    #[deprecated(note = "renamed to `InvalidRoundSignature`")]
    pub use crate::quicknet::InvalidRoundSignature as NotTheRounds;
}

pub(crate) mod writer {
    #[deprecated(note = "renamed to `ArchivedOpening`")]
    pub type Archived = crate::writer::ArchivedOpening;
    #[deprecated(note = "renamed to `OpeningWithChainHead`")]
    pub type Chained = crate::writer::OpeningWithChainHead;
    #[deprecated(note = "renamed to `DecodedRecord`")]
    pub type Decoded = crate::writer::DecodedRecord;
    #[deprecated(note = "renamed to `HashRequest`")]
    pub type HashOrder = crate::writer::HashRequest;
    #[deprecated(note = "renamed to `HashPurpose`")]
    pub use crate::writer::HashPurpose as HashesFor;
    #[deprecated(note = "renamed to `SubmittedCommand`")]
    pub type Submitted<T> = crate::writer::SubmittedCommand<T>;
    #[deprecated(note = "renamed to `FoldError`")]
    pub use crate::writer::FoldError as Unfoldable;
}

impl crate::claims::Claims {
    #[deprecated(note = "renamed to `has_issuers`")]
    pub fn are_taken(&self) -> bool {
        self.has_issuers()
    }
    #[deprecated(note = "renamed to `cached_subject`")]
    pub fn known_subject(
        &self,
        opening: &usher_events::ids::OpeningId,
        person: &crate::claims::Person,
    ) -> Option<usher_events::ids::Hash> {
        self.cached_subject(opening, person)
    }
}

impl crate::http::JoinRateLimits {
    #[deprecated(note = "renamed to `with_exempt_networks`")]
    pub fn exempting(self, networks: usher_http::peer::Proxies) -> Self {
        self.with_exempt_networks(networks)
    }
}

impl crate::writer::PartitionState {
    #[deprecated(note = "renamed to `restore_evicted`")]
    pub fn wake(&mut self, opening: &usher_events::ids::OpeningId) -> Result<bool, usher_shelf::SpillError> {
        self.restore_evicted(opening)
    }
}

impl crate::writer::Snapshots {
    #[deprecated(note = "renamed to `min_new_records`")]
    pub fn worth(self, records: u64) -> Self {
        self.min_new_records(records)
    }
    #[deprecated(note = "renamed to `create_spill_file`")]
    pub fn shelf(&self) -> std::io::Result<usher_shelf::SpillFile> {
        self.create_spill_file()
    }
    #[deprecated(note = "renamed to `load`")]
    pub fn find(&self, partition: usher_log::Partition) -> Option<crate::writer::PartitionState> {
        self.load(partition)
    }
    #[deprecated(note = "renamed to `save`")]
    pub fn keep(
        &self,
        partition: usher_log::Partition,
        state: crate::writer::PartitionState,
    ) -> Result<(), usher_shelf::SpillError> {
        self.save(partition, state)
    }
}

impl crate::writer::WriterThreads {
    #[deprecated(note = "renamed to `set_wanted_partitions`")]
    pub fn want(&self, wanted: &[usher_log::Partition]) {
        self.set_wanted_partitions(wanted)
    }
    #[deprecated(note = "renamed to `is_caught_up`")]
    pub fn caught_up(&self) -> bool {
        self.is_caught_up()
    }
}

impl crate::writer::Writers {
    #[deprecated(note = "renamed to `owned_count`")]
    pub fn owned(&self) -> usize {
        self.owned_count()
    }
    #[deprecated(note = "renamed to `ownerless_partitions`")]
    pub fn ownerless(&self) -> Vec<(usher_log::Partition, Option<String>)> {
        self.ownerless_partitions()
    }
    #[deprecated(note = "renamed to `awaited_beacons`")]
    pub fn beacons(&self) -> Vec<(usher_events::ids::OpeningId, usher_events::event::Beacon)> {
        self.awaited_beacons()
    }
    #[deprecated(note = "renamed to `query`")]
    pub async fn ask(
        &self,
        opening: &usher_events::ids::OpeningId,
        command: usher_opening::Command,
    ) -> crate::writer::Reply {
        self.query(opening, command).await
    }
    #[deprecated(note = "renamed to `record_activity`")]
    pub fn sign_of_life(&self, opening: &usher_events::ids::OpeningId, ticket: &usher_events::ids::Ticket) {
        self.record_activity(opening, ticket)
    }
}

impl<T> crate::writer::Partition<T> {
    #[deprecated(note = "renamed to `on_hash_result`")]
    pub fn hashed(
        &mut self,
        purpose: crate::writer::HashPurpose,
        opening: &usher_events::ids::OpeningId,
        result: usher_opening::Command,
        now: usher_events::time::Timestamp,
        random: u64,
    ) {
        self.on_hash_result(purpose, opening, result, now, random)
    }
    #[deprecated(note = "renamed to `on_delivery_reports`")]
    pub fn reported(
        &mut self,
        reports: Vec<usher_log::AppendReport>,
        now: usher_events::time::Timestamp,
        random: u64,
    ) {
        self.on_delivery_reports(reports, now, random)
    }
    #[deprecated(note = "renamed to `on_presence_notice`")]
    pub fn noticed(
        &mut self,
        opening: &usher_events::ids::OpeningId,
        command: usher_opening::Command,
        now: usher_events::time::Timestamp,
    ) {
        self.on_presence_notice(opening, command, now)
    }
    #[deprecated(note = "renamed to `is_following`")]
    pub fn following(&self) -> bool {
        self.is_following()
    }
    #[deprecated(note = "renamed to `is_caught_up`")]
    pub fn caught_up(&self) -> bool {
        self.is_caught_up()
    }
    #[deprecated(note = "renamed to `pending_draw_offset`")]
    pub fn held_up(&self) -> Option<usher_log::record::Offset> {
        self.pending_draw_offset()
    }
    #[deprecated(note = "renamed to `on_records_read`")]
    pub fn followed(
        &mut self,
        records: Vec<impl Into<crate::writer::DecodedRecord>>,
        now: usher_events::time::Timestamp,
        random: u64,
    ) {
        self.on_records_read(records, now, random)
    }
    #[deprecated(note = "renamed to `on_read_error`")]
    pub fn unreadable(&mut self, fault: String, now: usher_events::time::Timestamp) {
        self.on_read_error(fault, now)
    }
    #[deprecated(note = "renamed to `next_read_offset`")]
    pub fn next_read(&self) -> usher_log::record::Offset {
        self.next_read_offset()
    }
    #[deprecated(note = "renamed to `is_serving`")]
    pub fn serving(&self) -> bool {
        self.is_serving()
    }
    #[deprecated(note = "renamed to `set_wanted`")]
    pub fn want(&mut self, wanted: bool, now: usher_events::time::Timestamp, random: u64) {
        self.set_wanted(wanted, now, random)
    }
    #[deprecated(note = "renamed to `on_end_offset`")]
    pub fn end_seen(
        &mut self,
        end: usher_log::record::Offset,
        now: usher_events::time::Timestamp,
        random: u64,
    ) {
        self.on_end_offset(end, now, random)
    }
}
