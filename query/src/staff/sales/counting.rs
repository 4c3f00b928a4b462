//! Reads showings' seats and bookings from the booking view, and counts them.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use usher_events::ids::{OpeningId, ShowingId};
use usher_events::plan::Showing;
use usher_events::states::SeatState;
use usher_http::problem::Problem;
use usher_projector::booking::{BookedSeats, GuestCounts, SeatCounts};

use super::figures::{CategoryFigures, count_by_category};
use super::takings::Payment;
use super::tickets::ShowingTickets;
use crate::state::{QueryState, view_unavailable};
use crate::status::halls::count_booking_view_read;

/// Showings are read in batches of about this many booked seats, to limit memory use.
const BATCH_SEATS: u64 = 50_000;

/// A showing's figures. All come from one read of its bookings, so they agree with each other during a sale.
#[derive(Debug, Default)]
pub(super) struct ShowingCount {
    pub(super) categories: Vec<CategoryFigures>,
    pub(super) tickets: ShowingTickets,
    /// Whether the showing had ended when it was counted.
    pub(super) has_ended: bool,
}

impl QueryState {
    /// Computes the sales figures of each of `showings`, which come with whether they have ended. The seat counts in `guests` are used to size the batches.
    pub(super) async fn count_showings(
        &self,
        opening: &OpeningId,
        showings: &[(&Showing, bool)],
        guests: &BTreeMap<ShowingId, GuestCounts>,
    ) -> Result<Vec<(ShowingId, Arc<ShowingCount>)>, Problem> {
        let partition = self.partition_of(opening);
        let mut counts = Vec::with_capacity(showings.len());
        for batch in batches(showings, |(it, _)| guests.get(&it.showing).map_or(0, |guests| guests.seats)) {
            let ids: Vec<_> = batch.iter().map(|(it, _)| it.showing.clone()).collect();
            count_booking_view_read("sales");
            let booked =
                self.bookings.booked_seats(opening, partition, &ids).await.map_err(view_unavailable)?;
            let states = self.bookings.counts_of(opening, partition, &ids).await.map_err(view_unavailable)?;

            let mut by_showing = HashMap::<_, Vec<_>>::new();
            for booking in booked.value {
                by_showing.entry(booking.showing.clone()).or_default().push(booking);
            }

            for (&(showing, has_ended), id) in batch.iter().zip(ids) {
                let bookings = by_showing.remove(&id).unwrap_or_default();
                let count =
                    self.count_showing(opening, showing, has_ended, bookings, states.value.get(&id)).await?;
                counts.push((id, Arc::new(count)));
                // In-memory views never yield, so let visitors' requests run between showings.
                tokio::task::yield_now().await;
            }
        }
        Ok(counts)
    }

    async fn count_showing(
        &self,
        opening: &OpeningId,
        showing: &Showing,
        has_ended: bool,
        bookings: Vec<BookedSeats>,
        states: Option<&SeatCounts>,
    ) -> Result<ShowingCount, Problem> {
        let mut hall = self.seat_names.hall(opening, &showing.plan).await.map_err(view_unavailable)?;

        // Skip the query for seat states if no seat is held or blocked and the plan blocks none, because every seat is
        // then either in a booking or free. Most showings of a long programme are in that state.
        let is_free_or_booked = |state: &SeatState| matches!(state, SeatState::Free | SeatState::Booked);
        let do_bookings_suffice = states.is_some_and(|states| states.by_state.keys().all(is_free_or_booked))
            && hall.details.initially_blocked().is_empty();
        let mut changed = Vec::new();
        if !do_bookings_suffice {
            count_booking_view_read("sales");
            let partition = self.partition_of(opening);
            let found = self.bookings.changes(opening, partition, &showing.showing, 0).await;
            let found = found.map_err(view_unavailable)?;
            let changes =
                found.value.ok_or_else(|| self.not_found_as_of("showing", partition, found.position))?;
            hall = self.seat_names.hall(opening, &changes.plan).await.map_err(view_unavailable)?;
            changed = changes.seats;
        }

        let with_payment = |booking: BookedSeats| {
            let payment = Payment::of(&booking, has_ended);
            (booking, payment)
        };
        let bookings: Vec<_> = bookings.into_iter().map(with_payment).collect();
        Ok(ShowingCount {
            categories: count_by_category(showing, &hall, &changed, &bookings),
            tickets: ShowingTickets::count(showing, &hall, &bookings),
            has_ended,
        })
    }
}

/// Splits `items` into consecutive batches. A batch ends as soon as its seats add up to [`BATCH_SEATS`] or more.
fn batches<T>(items: &[T], seats_of: impl Fn(&T) -> u64) -> Vec<&[T]> {
    let mut seats = 0;
    let ends_batch = |item: &T| {
        seats += seats_of(item);
        let is_full = seats >= BATCH_SEATS;
        if is_full {
            seats = 0;
        }
        is_full
    };
    items.split_inclusive(ends_batch).collect()
}
