//! Reads showings' seats and bookings from the booking view, and counts them.

use std::collections::BTreeMap;
use std::sync::Arc;

use usher_events::ids::{OpeningId, ShowingId};
use usher_events::plan::Showing;
use usher_http::problem::Problem;
use usher_projector::booking::{BookedSeats, GuestCounts, NamedHall, ShowingStock};

use super::figures::{CategoryFigures, count_by_category};
use super::takings::Payment;
use super::tickets::ShowingTickets;
use crate::state::{QueryState, view_unavailable};
use crate::status::halls::count_booking_view_read;

/// Showings are read in batches of about this many seats, to limit memory use.
const BATCH_SEATS: u64 = 50_000;
/// An allowance for a showing's held, released and blocked seats, whose number is not known before it is read.
const UNBOOKED_SEATS: u64 = 100;

/// A showing's figures. All come from one read of its seats and bookings, so they agree with each other during a sale.
#[derive(Debug, Default)]
pub(super) struct ShowingCount {
    pub(super) categories: Vec<CategoryFigures>,
    pub(super) tickets: ShowingTickets,
    /// Whether the showing had ended when it was counted.
    pub(super) has_ended: bool,
    pub(super) is_cancelled: bool,
}

impl ShowingCount {
    fn new(showing: &Showing, has_ended: bool, hall: &NamedHall, stock: ShowingStock) -> Self {
        let ShowingStock { is_cancelled, unbooked_changes, bookings, .. } = stock;
        let with_payment = |booking: BookedSeats| {
            let payment = Payment::of(&booking, has_ended);
            (booking, payment)
        };
        let bookings: Vec<_> = bookings.into_iter().map(with_payment).collect();

        let mut categories = count_by_category(showing, hall, unbooked_changes.as_deref(), &bookings);
        if is_cancelled {
            categories.iter_mut().for_each(|category| category.figures.block_free_seats());
        }
        Self { categories, tickets: ShowingTickets::count(showing, hall, &bookings), has_ended, is_cancelled }
    }
}

impl QueryState {
    /// Computes the sales figures of each of `showings`, which come with whether they have ended. Their `guests` size the
    /// batches, and are then replaced by those of the same moment as the figures.
    pub(super) async fn count_showings(
        &self,
        opening: &OpeningId,
        showings: &[(&Showing, bool)],
        guests: &mut BTreeMap<ShowingId, GuestCounts>,
    ) -> Result<Vec<(ShowingId, Arc<ShowingCount>)>, Problem> {
        let partition = self.partition_of(opening);
        let booked_seats = |showing: &Showing| guests.get(&showing.showing).map_or(0, |guests| guests.seats);
        let batches = batches(showings, |(showing, _)| booked_seats(showing) + UNBOOKED_SEATS);

        let mut counts = Vec::with_capacity(showings.len());
        for batch in batches {
            let ids: Vec<_> = batch.iter().map(|(it, _)| it.showing.clone()).collect();
            count_booking_view_read("sales");
            let mut found =
                self.bookings.showing_stock(opening, partition, &ids).await.map_err(view_unavailable)?;

            for (&(showing, has_ended), id) in batch.iter().zip(ids) {
                let Some(mut stock) = found.value.remove(&id) else {
                    return Err(self.not_found_as_of("showing", partition, found.position));
                };
                let hall = self.seat_names.hall(opening, &stock.plan).await.map_err(view_unavailable)?;

                guests.insert(id.clone(), std::mem::take(&mut stock.guests));
                counts.push((id, Arc::new(ShowingCount::new(showing, has_ended, &hall, stock))));
                // In-memory views never yield, so let visitors' requests run between showings.
                tokio::task::yield_now().await;
            }
        }
        Ok(counts)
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
