//! Selects pages of the lists of bookings, holds and refunds in memory. `all` is `None` for an unknown opening.

use std::cmp::Reverse;

use usher_events::ids::{BookingId, HoldId, RefundId};

use super::super::{
    BookingFilter, BookingOrder, BookingView, HoldFilter, HoldView, RefundFilter, RefundView,
};
use super::bookings::Bookings;
use crate::page::{Page, Paging};

pub(super) fn bookings(
    all: Option<&Bookings>,
    filter: &BookingFilter,
    paging: Paging<BookingId>,
) -> Page<BookingView> {
    let from = paging.changed_from.unwrap_or(0);
    let candidates = all.into_iter().flat_map(|all| all.candidates(&filter.about, from));
    let rows = candidates.filter(|booking| filter.matches(booking));

    match (filter.order, paging.changed_from) {
        (BookingOrder::Newest, None) => select_newest(all, rows, paging).cloned(),
        _ => paging.select_changing(rows, |it| (it.changed, it.booking)).cloned(),
    }
}

pub(super) fn holds(all: Option<&Bookings>, filter: &HoldFilter, paging: Paging<HoldId>) -> Page<HoldView> {
    let holds = all.into_iter().flat_map(|all| all.holds.iter()).map(|(_, hold)| hold);
    let rows = holds.filter(|hold| filter.matches(hold));

    paging.select_changing(rows, |it| (it.changed, it.hold)).cloned()
}

pub(super) fn refunds(
    all: Option<&Bookings>,
    filter: &RefundFilter,
    paging: Paging<RefundId>,
) -> Page<RefundView> {
    let refunds = all.into_iter().flat_map(|all| all.refund_views(filter.refund));
    let rows = refunds.filter(|refund| filter.matches(refund));

    paging.select_changing(rows, |it| (it.changed, it.refund))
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
