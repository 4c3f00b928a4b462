//! Reads pages of the lists of bookings, holds and refunds from memory.

use std::cmp::Reverse;

use async_trait::async_trait;
use usher_events::ids::{BookingId, HoldId, OpeningId, RefundId, ShowingId};
use usher_log::Partition;

use super::super::scoped_lists::{BookingOrder, ListedShowings, ScopedListReader};
use super::super::{BookingFilter, BookingView, HoldFilter, HoldView, RefundFilter, RefundView};
use super::MemoryBookings;
use super::bookings::Bookings;
use crate::page::{Page, Paging};
use crate::store::{AsOf, ViewError};

fn is_listed(showings: ListedShowings<'_>, showing: &ShowingId) -> bool {
    showings.is_none_or(|showings| showings.contains(showing))
}

/// Selects a page of `rows`, newest first. It is empty if its cursor is none of the bookings in `all`.
fn select_newest<'a>(
    all: Option<&'a Bookings>,
    rows: impl Iterator<Item = &'a BookingView>,
    paging: Paging<BookingId>,
) -> Page<&'a BookingView> {
    let key = |booking: &&BookingView| (Reverse(booking.booked_at), booking.booking);

    let behind = paging.behind.and_then(|id| all?.bookings.get(&id));
    if paging.behind.is_some() && behind.is_none() {
        return Page { rows: Vec::new(), total: None };
    }

    Paging { behind: behind.as_ref().map(key), ..Paging::first(paging.limit) }.select_page(rows, key)
}

#[async_trait]
impl ScopedListReader for MemoryBookings {
    async fn booking_page(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: ListedShowings<'_>,
        filter: &BookingFilter,
        order: BookingOrder,
        paging: Paging<BookingId>,
    ) -> Result<AsOf<Page<BookingView>>, ViewError> {
        let read = |all: Option<&Bookings>| {
            let from = paging.changed_from.unwrap_or(0);
            let rows = all
                .into_iter()
                .flat_map(|all| all.candidates(filter.about.showing.as_ref(), showings, from))
                .filter(|booking| is_listed(showings, &booking.showing) && filter.matches(booking));

            match (order, paging.changed_from) {
                (BookingOrder::Newest, None) => select_newest(all, rows, paging).cloned(),
                _ => paging.select_changing(rows, |it| (it.changed, it.booking)).cloned(),
            }
        };
        self.store.read_opening(opening, partition, read).await
    }

    async fn hold_page(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: ListedShowings<'_>,
        filter: &HoldFilter,
        paging: Paging<HoldId>,
    ) -> Result<AsOf<Page<HoldView>>, ViewError> {
        let read = |all: Option<&Bookings>| {
            let all = all.into_iter().flat_map(|all| all.holds.iter()).map(|(_, hold)| hold);
            let rows = all.filter(|hold| is_listed(showings, &hold.showing) && filter.matches(hold));

            paging.select_changing(rows, |it| (it.changed, it.hold)).cloned()
        };
        self.store.read_opening(opening, partition, read).await
    }

    async fn refund_page(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: ListedShowings<'_>,
        filter: &RefundFilter,
        paging: Paging<RefundId>,
    ) -> Result<AsOf<Page<RefundView>>, ViewError> {
        let read = |all: Option<&Bookings>| {
            let all = all.into_iter().flat_map(|all| all.refund_views(filter.refund));
            let rows = all.filter(|refund| is_listed(showings, &refund.showing) && filter.matches(refund));

            paging.select_changing(rows, |it| (it.changed, it.refund))
        };
        self.store.read_opening(opening, partition, read).await
    }
}
