//! The demand for each venue.

#[cfg(feature = "servers")]
pub(crate) mod postgres;

use async_trait::async_trait;
use usher_events::demand::WaitingFans;
use usher_events::ids::OpeningId;
use usher_log::Partition;

use crate::store::{AsOf, ViewError};

#[cfg(feature = "servers")]
pub use postgres::PostgresDemand;

/// Read access to the demand. In Postgres it is a projection of its own, which may be behind the booking view.
#[async_trait]
pub trait DemandReader: Send + Sync + 'static {
    /// Returns the fans who wait for each venue, or `None` for an unknown opening.
    async fn waiting_fans(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Option<WaitingFans>>, ViewError>;
}
