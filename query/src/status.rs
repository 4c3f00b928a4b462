//! An opening's status: the one document that all polling visitors share.

pub(crate) mod availability;
pub(crate) mod counts;
mod document;
pub(crate) mod halls;
mod inventory;
pub(crate) mod plans;
mod polling;
pub(crate) mod showings;
mod sold_out;

use std::hash::{DefaultHasher, Hasher};
use std::sync::{Arc, OnceLock};

use tokio::sync::watch;
use usher_events::event::{SalesPause, TicketState};
use usher_events::ids::OpeningId;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_http::as_of::AsOf;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::queue::OpeningStatus;

use self::document::{SeatCountsDocument, is_admitting, status_document};
pub(crate) use self::document::{StatusDocument, is_presale};
use self::inventory::Inventory;
use crate::queue::admission_rate::AdmissionRate;
use crate::queue::chance;
use crate::response::{PreparedResponse, get_or_try_init};
use crate::state::QueryState;
use crate::status::halls::{HallSummary, Versioned};
use crate::status::showings::ShowingList;
use crate::views::after::RequiredViews;
use crate::views::cache::{Cached, Freshness};

/// The maximum number of showings that a status lists. With more, the compact status is always sent.
const MAX_LISTED_SHOWINGS: usize = 500;

/// An opening's status from the queue view, with its admission rate.
#[derive(Debug)]
pub(crate) struct QueueStatus {
    /// The opening's status; `None` if there is no such opening.
    pub(crate) status: Option<Arc<OpeningStatus>>,
    /// The estimated admission rate, if visitors are being admitted.
    pub(crate) admission_rate: Option<AdmissionRate>,
}

/// The data of the status document. Its full and compact forms are each serialised on first use.
#[derive(Debug)]
pub(crate) struct CachedStatus {
    opening: OpeningId,
    queue_status: Arc<OpeningStatus>,
    admission_rate: Option<AdmissionRate>,
    inventory: Inventory,
    /// Seat counts summed over all showings, computed once rather than for each ticket request.
    seat_totals: SeatCountsDocument,
    as_of: AsOf,
    created_at: Timestamp,
    /// A hash of the document without its time and position, so that it changes only with the content.
    pub(crate) content_hash: u64,
    full_response: OnceLock<PreparedResponse>,
    compact_response: OnceLock<PreparedResponse>,
}

impl CachedStatus {
    fn new(
        opening: &OpeningId,
        queue_status: Arc<OpeningStatus>,
        admission_rate: Option<AdmissionRate>,
        inventory: Inventory,
        as_of: AsOf,
    ) -> Result<Self, Problem> {
        let seats =
            inventory.halls.as_ref().map(|halls| SeatCountsDocument::from_halls(halls, &queue_status.policy));
        let seats = seats.unwrap_or_default();

        let created_at = Timestamp::now();
        let serialised = serde_json::to_vec(&status_document(
            opening,
            &queue_status,
            admission_rate.as_ref(),
            &inventory,
            seats,
            created_at,
        ));
        let mut hasher = DefaultHasher::new();
        hasher.write(&serialised.map_err(Problem::internal)?);
        let content = hasher.finish();

        let whole = OnceLock::new();
        let compact = OnceLock::new();
        let opening = opening.clone();
        Ok(Self {
            opening,
            queue_status,
            admission_rate,
            inventory,
            seat_totals: seats,
            as_of,
            created_at,
            content_hash: content,
            full_response: whole,
            compact_response: compact,
        })
    }

    fn status_document(&self) -> StatusDocument<'_> {
        let document = status_document(
            &self.opening,
            &self.queue_status,
            self.admission_rate.as_ref(),
            &self.inventory,
            self.seat_totals,
            self.created_at,
        );
        document.with_time_and_position(self.created_at, self.as_of.clone())
    }

    /// Returns the serialised status, either compact or with the list of showings.
    pub(crate) fn prepared_response(&self, compact: bool) -> Result<&PreparedResponse, Problem> {
        if compact
            || self.showings().is_some_and(|showings| showings.value.showings.len() > MAX_LISTED_SHOWINGS)
        {
            return get_or_try_init(&self.compact_response, || {
                PreparedResponse::with_weak_etag(&self.status_document(), &(self.content_hash, "compact"))
            });
        }
        get_or_try_init(&self.full_response, || {
            let list = self.showings().map(|showings| &*showings.value.json);
            let document = self.status_document().with_showings(list);
            PreparedResponse::with_weak_etag(&document, &self.content_hash)
        })
    }

    /// Whether visitors are still admitted, given the seats that are left and a pause of sales.
    pub(crate) fn is_admitting(&self) -> bool {
        is_admitting(&self.queue_status, &self.inventory)
    }

    /// Estimates how many more visitors will sell out the seats. `None` if that is unknown, or if admissions
    /// stop once sold out.
    pub(crate) fn visitors_until_sold_out(&self) -> Option<f64> {
        let SeatCountsDocument { free, held, booked, .. } = self.seat_totals;
        let admits_when_sold_out = !self.queue_status.policy.only_while_seats_last;
        chance::visitors_until_sold_out(free, held + booked, self.queue_status.totals.entered)
            .filter(|_| admits_when_sold_out && !self.inventory.is_stale())
    }

    /// Estimates the probability that a seat is left for a visitor with `ahead` others ahead.
    pub(crate) fn seat_probability(&self, ahead: u32) -> Option<f64> {
        let SeatCountsDocument { free, held, booked, set_aside } = self.seat_totals;
        let entered = self.queue_status.totals.entered;
        let max_seats = self.queue_status.policy.max_seats;
        // Demand per visitor is only known once enough visits have finished.
        let finished = entered.saturating_sub(self.queue_status.count(TicketState::Inside));
        if finished < chance::MIN_SAMPLE_VISITORS || self.inventory.is_stale() {
            return None;
        }
        chance::seat_probability(ahead, free - set_aside, held + booked, entered, max_seats)
    }

    pub(crate) fn queue(&self) -> &OpeningStatus {
        &self.queue_status
    }

    pub(crate) fn is_closed(&self) -> bool {
        self.queue_status.state == OpeningState::Closed
    }

    pub(crate) fn is_rehearsal(&self) -> bool {
        self.inventory.is_rehearsal(&self.queue_status)
    }

    /// Returns the seat counts and showings, unless they are stale.
    pub(crate) fn current_halls(&self) -> Option<&HallSummary> {
        self.inventory.halls.as_ref().filter(|_| !self.inventory.is_stale())
    }

    /// Whether the booking view stalled before it got the opening's showings.
    pub(crate) fn is_missing_from_booking_view(&self) -> bool {
        self.inventory.is_missing
    }

    /// Returns the opening's showings, if they are known.
    pub(crate) fn showings(&self) -> Option<&Versioned<Arc<ShowingList>>> {
        self.inventory.halls.as_ref().map(|halls| &halls.showings)
    }
}

impl QueryState {
    /// Makes each status tell whether sales are paused after a restore. Only the first call has an effect.
    pub fn follow_sales_pause(&self, pause: watch::Receiver<SalesPause>) {
        drop(self.sales_pause.set(pause));
    }

    /// Returns an opening's queue status with the requested freshness.
    pub(crate) async fn queue_status(
        &self,
        opening: &OpeningId,
        partition: Partition,
        freshness: Freshness,
    ) -> Result<Arc<Cached<QueueStatus>>, Problem> {
        let read = |_| async {
            let read = self.queues.status(opening, partition);
            let found = self.rebuild_guard.checked_read(partition, RequiredViews::Queue, read).await?;
            let admission_rate =
                found.value.as_ref().and_then(|status| AdmissionRate::from_status(status, Timestamp::now()));
            Ok((QueueStatus { status: found.value.map(Arc::new), admission_rate }, found.position))
        };
        self.queue_statuses.get(opening, (), freshness, read).await
    }

    pub(crate) async fn read_status(
        &self,
        opening: &OpeningId,
        partition: Partition,
        at_least: Offset,
        previous_status: Option<&CachedStatus>,
    ) -> Result<(Option<CachedStatus>, Offset), Problem> {
        let line = self.queue_status(opening, partition, Freshness::latest(at_least)).await?;
        let Some(status) = &line.value.status else { return Ok((None, line.position)) };
        let previous =
            previous_status.map(|previous_status| previous_status.inventory.clone()).unwrap_or_default();
        let mut inventory = self.inventory(opening, partition, line.position, &status.policy, previous).await;
        inventory.are_sales_paused = self.sales_pause.get().is_some_and(|pause| pause.borrow().is_active())
            && inventory.halls.as_ref().is_none_or(|halls| !halls.showings.value.showings.is_empty());
        let position = inventory.status_position(line.position);
        let as_of = AsOf::one(partition, position);
        let (line, pace) = (Arc::clone(status), line.value.admission_rate);
        Ok((Some(CachedStatus::new(opening, line, pace, inventory, as_of)?), position))
    }

    /// Returns an opening's status with the requested freshness; `None` if there is no such opening.
    pub(crate) async fn status(
        &self,
        opening: &OpeningId,
        partition: Partition,
        freshness: Freshness,
    ) -> Result<Arc<Cached<Option<CachedStatus>>>, Problem> {
        let read = |cached: Option<Arc<Cached<Option<CachedStatus>>>>| async move {
            let previous_status = cached.as_ref().and_then(|cached| cached.value.as_ref());
            self.read_status(opening, partition, freshness.at_least, previous_status).await
        };
        self.statuses.get(opening, (), freshness, read).await
    }
}
