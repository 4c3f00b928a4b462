//! The till: the money that moved on each business day.

#[cfg(feature = "servers")]
pub(crate) mod postgres;

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use async_trait::async_trait;
use usher_events::calendar::BusinessDay;
use usher_events::ids::OpeningId;
use usher_events::till::TillLine;
use usher_log::Partition;
use usher_log::record::Offset;

use crate::store::{AsOf, ViewError};

#[cfg(feature = "servers")]
pub use postgres::PostgresTill;

/// An opening and a venue for which money moved.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct TillSource {
    pub opening: OpeningId,
    /// The venue as its lines spell it; empty if they have none.
    pub venue: String,
}

impl TillSource {
    pub fn of(opening: &OpeningId, line: &TillLine) -> Self {
        Self { opening: opening.clone(), venue: line.venue.clone().unwrap_or_default() }
    }
}

/// Read access to the till. In Postgres it is a projection of its own, which may be behind the booking view.
#[async_trait]
pub trait TillReader: Send + Sync + 'static {
    /// Returns the whole till of one opening, in arbitrary order.
    async fn till(&self, opening: &OpeningId, partition: Partition)
    -> Result<AsOf<Vec<TillLine>>, ViewError>;

    /// Returns how far the till has read each of the log's `partitions`, in order.
    async fn till_positions(&self, partitions: u32) -> Result<Vec<Offset>, ViewError>;

    /// Returns where money moved on `days`, optionally only in the spellings of the venue with `venue_key`.
    async fn till_sources(
        &self,
        days: &RangeInclusive<BusinessDay>,
        venue_key: Option<&str>,
    ) -> Result<BTreeSet<TillSource>, ViewError>;

    /// Returns every opening's lines on `days` that have one of the spellings `venues`, in arbitrary order.
    async fn till_lines(
        &self,
        days: &RangeInclusive<BusinessDay>,
        venues: &BTreeSet<String>,
    ) -> Result<Vec<(OpeningId, TillLine)>, ViewError>;
}
