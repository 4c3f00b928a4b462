//! Reads pages of the lists of bookings, holds and refunds from Postgres.

use std::cmp::Reverse;

use async_trait::async_trait;
use usher_events::ids::{BookingId, HoldId, OpeningId, RefundId};
use usher_log::Partition;

use super::super::scoped_lists::{BookingOrder, ListedShowings, ScopedListReader};
use super::super::{BookingFilter, BookingView, HoldFilter, HoldView, RefundFilter, RefundView};
use super::PostgresBookings;
use super::lists::{ListQueries, refund_from_row};
use super::read::{booking_from_row, hold_from_row};
use crate::page::{Page, Paging};
use crate::store::{AsOf, ViewError};
use crate::view_queries::{decode_page, fetch_rows};

#[async_trait]
impl ScopedListReader for PostgresBookings {
    async fn booking_page(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: ListedShowings<'_>,
        filter: &BookingFilter,
        order: BookingOrder,
        paging: Paging<BookingId>,
    ) -> Result<AsOf<Page<BookingView>>, ViewError> {
        let order = if paging.changed_from.is_some() { BookingOrder::Id } else { order };
        let query = ListQueries(opening, partition).bookings(showings, filter, order, paging);
        let rows = fetch_rows(&self.checkpoints.pool, query).await?;

        decode_page(rows, paging, booking_from_row, |it| {
            let booked_at = it.booked_at.filter(|_| order == BookingOrder::Newest);
            (paging.changed_from.map(|_| it.changed), Reverse(booked_at), it.booking)
        })
    }

    async fn hold_page(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: ListedShowings<'_>,
        filter: &HoldFilter,
        paging: Paging<HoldId>,
    ) -> Result<AsOf<Page<HoldView>>, ViewError> {
        let query = ListQueries(opening, partition).holds(showings, filter, paging);
        let rows = fetch_rows(&self.checkpoints.pool, query).await?;

        decode_page(rows, paging, hold_from_row, |it| (paging.changed_from.map(|_| it.changed), it.hold))
    }

    async fn refund_page(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: ListedShowings<'_>,
        filter: &RefundFilter,
        paging: Paging<RefundId>,
    ) -> Result<AsOf<Page<RefundView>>, ViewError> {
        let query = ListQueries(opening, partition).refunds(showings, filter, paging);
        let rows = fetch_rows(&self.checkpoints.pool, query).await?;

        decode_page(rows, paging, refund_from_row, |it| (paging.changed_from.map(|_| it.changed), it.refund))
    }
}
