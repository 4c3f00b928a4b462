//! The till: the money that moved on each business day.

#[cfg(feature = "servers")]
pub(crate) mod postgres;

use std::ops::RangeInclusive;

use async_trait::async_trait;
use usher_events::calendar::BusinessDay;
use usher_events::ids::OpeningId;
use usher_events::till::TillLine;
use usher_log::Partition;

use crate::store::{AsOf, ViewError};

#[cfg(feature = "servers")]
pub use postgres::PostgresTill;

/// Read access to the till. In Postgres it is a projection of its own, which may be behind the booking view.
#[async_trait]
pub trait TillReader: Send + Sync + 'static {
    /// Returns the till of each of `openings` on `days`, in arbitrary order.
    async fn till(
        &self,
        openings: &[OpeningId],
        partition: Partition,
        days: &RangeInclusive<BusinessDay>,
    ) -> Result<AsOf<Vec<(OpeningId, TillLine)>>, ViewError>;

    /// Returns the openings of `partition` whose till has a line on `days`.
    async fn till_openings(
        &self,
        partition: Partition,
        days: &RangeInclusive<BusinessDay>,
    ) -> Result<AsOf<Vec<OpeningId>>, ViewError>;
}
