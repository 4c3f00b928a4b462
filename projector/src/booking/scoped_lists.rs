//! Lists that are limited to some showings, or in another order. The public filters are exhaustive, so they cannot get
//! fields for that.

use std::collections::BTreeSet;

use async_trait::async_trait;
use usher_events::ids::{BookingId, HoldId, OpeningId, RefundId, ShowingId};
use usher_log::Partition;

use super::{BookingFilter, BookingView, HoldFilter, HoldView, RefundFilter, RefundView};
use crate::page::{Page, Paging};
use crate::store::{AsOf, ViewError};

/// The showings whose rows a list may have. `None` means all.
pub type ListedShowings<'a> = Option<&'a BTreeSet<ShowingId>>;

/// The order of a list of bookings. It does not apply to a page with [`Paging::changed_from`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum BookingOrder {
    /// By id, as in [`BookingReader::bookings`](super::BookingReader::bookings).
    #[default]
    Id,
    /// By `booked_at`, latest first, and then by id. That time never changes, so a booking's id still works as a cursor.
    Newest,
}

/// Like the lists of [`BookingReader`](super::BookingReader), with only the rows of `showings`.
#[async_trait]
pub trait ScopedListReader: Send + Sync {
    async fn booking_page(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: ListedShowings<'_>,
        filter: &BookingFilter,
        order: BookingOrder,
        paging: Paging<BookingId>,
    ) -> Result<AsOf<Page<BookingView>>, ViewError>;

    async fn hold_page(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: ListedShowings<'_>,
        filter: &HoldFilter,
        paging: Paging<HoldId>,
    ) -> Result<AsOf<Page<HoldView>>, ViewError>;

    async fn refund_page(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: ListedShowings<'_>,
        filter: &RefundFilter,
        paging: Paging<RefundId>,
    ) -> Result<AsOf<Page<RefundView>>, ViewError>;
}
