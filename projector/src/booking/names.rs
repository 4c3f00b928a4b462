//! Looks up human-readable seat labels for API responses and webhooks.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;
use usher_events::halls::ShownNames;
use usher_events::ids::{HoldId, OpeningId, PlanName, RefundId, SeatId, ShowingId};
use usher_events::plan::{Money, Names, Plan, SeatDetails, SeatLabel, Showing};
use usher_events::prices::Fares;
use usher_log::Partition;
use usher_log::partition::partition_of;
use usher_log::record::Offset;

use super::{BookingReader, BookingView, HoldView, RefundFilter, RefundView};
use crate::page::Paging;
use crate::store::{AsOf, ViewError};

/// The maximum total number of seats in the cached halls.
const MAX_CACHED_SEATS: usize = 1_000_000;

/// A plan's seat labels and prices, indexed by seat id.
#[derive(Debug, Serialize, Deserialize)]
pub struct NamedHall {
    /// The hall's display name, which may be blank.
    pub name: String,
    names: Names,
    index_by_seat: HashMap<SeatId, usize>,
    /// How many seats each category has.
    pub categories: BTreeMap<String, u64>,
    /// The plan's seat details, such as seat kinds and initially blocked seats.
    pub details: SeatDetails,
}

impl NamedHall {
    /// Indexes the seats of `plan`.
    pub fn from_plan(plan: &Plan) -> Self {
        let seats = plan.seating.seats().enumerate();
        let index = seats.map(|(nth, seat)| (seat.seat_guid.clone(), nth)).collect();
        let mut categories = BTreeMap::new();
        plan.seating.seats().for_each(|seat| *categories.entry(seat.category.clone()).or_default() += 1);
        Self {
            name: plan.seating.name.clone(),
            names: Names::from_plan(plan),
            index_by_seat: index,
            categories,
            details: plan.details.clone(),
        }
    }

    /// Returns the hall's id: its first name, or else the name of its `plan`.
    pub fn id<'a>(&'a self, plan: &'a PlanName) -> &'a str {
        Some(self.name.trim()).filter(|name| !name.is_empty()).unwrap_or(plan.as_str())
    }

    /// Returns all seat ids, in arbitrary order.
    pub fn seats(&self) -> impl Iterator<Item = &SeatId> {
        self.index_by_seat.keys()
    }

    /// Returns a seat's label, if the hall has that seat.
    pub fn label(&self, seat: &SeatId) -> Option<SeatLabel> {
        self.names.label(*self.index_by_seat.get(seat)?, seat.clone())
    }

    /// Returns the labels of `seats` in the given order, omitting unknown seats.
    pub fn labels(&self, seats: &[SeatId]) -> Vec<SeatLabel> {
        seats.iter().filter_map(|seat| self.label(seat)).collect()
    }

    /// Returns the seat label with the standard price that currently applies in `showing`.
    pub fn with_current_price(&self, showing: &Showing, place: SeatLabel) -> SeatLabel {
        showing.prices.with_standard_price(&self.details.prices(), place)
    }

    /// Returns the total price of `seats` under `fares`; `None` if it cannot be determined.
    pub fn total(&self, seats: &[SeatId], fares: &Fares) -> Option<Money> {
        fares.total(seats, |seat| self.label(seat)?.price)
    }
}

/// Halls cached by plan. A plan's seats are immutable and safe to cache, but a showing can change its plan.
#[derive(Debug, Default)]
struct NamedHallCache {
    halls: HashMap<(OpeningId, PlanName), Arc<NamedHall>>,
    seat_count: usize,
}

/// Looks up seat labels in the booking views, and caches them per plan.
pub struct SeatNames {
    bookings: Arc<dyn BookingReader>,
    partition_count: u32,
    cache: Mutex<NamedHallCache>,
}

impl SeatNames {
    /// Reads from `bookings`, the views of a log with `partitions` partitions.
    pub fn new(bookings: Arc<dyn BookingReader>, partitions: u32) -> Self {
        Self { bookings, partition_count: partitions, cache: Mutex::default() }
    }

    pub(crate) fn partition_of(&self, opening: &OpeningId) -> Partition {
        partition_of(opening, self.partition_count)
    }

    /// Drops the cached halls, because in a restored log a plan's name may refer to a different hall.
    pub async fn clear_cache(&self) {
        *self.cache.lock().await = NamedHallCache::default();
    }

    /// Returns the labels of a showing's `seats` in the given order; `None` if the views do not have the
    /// showing yet.
    ///
    /// # Errors
    /// The views are unavailable.
    pub async fn labels(
        &self,
        opening: &OpeningId,
        showing: &ShowingId,
        seats: &[SeatId],
    ) -> Result<AsOf<Option<Vec<SeatLabel>>>, ViewError> {
        Ok(self.hall_of(opening, showing).await?.map(|hall| hall.map(|hall| hall.labels(seats))))
    }

    /// Returns the names that the opening's venues and halls had at the event with this `offset`.
    pub(crate) async fn shown_names(
        &self,
        opening: &OpeningId,
        offset: Offset,
    ) -> Result<AsOf<ShownNames>, ViewError> {
        self.bookings.shown_names(opening, self.partition_of(opening), offset).await
    }

    /// Returns a refund; `None` if the views do not have it yet.
    pub(crate) async fn refund(
        &self,
        opening: &OpeningId,
        refund: RefundId,
    ) -> Result<Option<RefundView>, ViewError> {
        let filter = RefundFilter { refund: Some(refund), ..RefundFilter::default() };
        let partition = self.partition_of(opening);
        Ok(self.bookings.refunds(opening, partition, &filter, Paging::first(1)).await?.value.rows.pop())
    }

    /// Returns a hold; `None` if the views do not have it yet.
    pub(crate) async fn hold(
        &self,
        opening: &OpeningId,
        hold: HoldId,
    ) -> Result<AsOf<Option<HoldView>>, ViewError> {
        self.bookings.hold(opening, self.partition_of(opening), hold).await
    }

    /// Returns the hall that a hold's seats belong to, even if its showing has moved to another one since; `None` if
    /// the views do not have the showing.
    ///
    /// # Errors
    /// The views are unavailable.
    pub async fn hall_of_hold(
        &self,
        opening: &OpeningId,
        hold: &HoldView,
    ) -> Result<Option<Arc<NamedHall>>, ViewError> {
        let plan = plan_of_hold(&*self.bookings, opening, self.partition_of(opening), hold).await?;
        match plan {
            Some(plan) => self.hall(opening, &plan).await.map(Some),
            None => Ok(None),
        }
    }

    /// Returns a showing's current hall; `None` if the views do not have the showing yet.
    pub(crate) async fn hall_of(
        &self,
        opening: &OpeningId,
        showing: &ShowingId,
    ) -> Result<AsOf<Option<Arc<NamedHall>>>, ViewError> {
        let plan = self.bookings.plan_of(opening, self.partition_of(opening), showing).await?;
        let hall = match &plan.value {
            Some(plan) => Some(self.hall(opening, plan).await?),
            None => None,
        };
        Ok(plan.map(|_| hall))
    }

    /// Returns the seat labels and prices of `plan`, which must be a name read from the booking view.
    ///
    /// # Errors
    /// The views are unavailable, or no longer contain the plan.
    pub async fn hall(&self, opening: &OpeningId, plan: &PlanName) -> Result<Arc<NamedHall>, ViewError> {
        let missing_plan =
            || ViewError { view: "booking view", reason: format!("there is no plan `{plan}`") };
        self.find_hall(opening, plan).await?.ok_or_else(missing_plan)
    }

    /// Like [`Self::hall`], for a plan that the view may lack.
    pub(crate) async fn find_hall(
        &self,
        opening: &OpeningId,
        plan: &PlanName,
    ) -> Result<Option<Arc<NamedHall>>, ViewError> {
        let key = (opening.clone(), plan.clone());
        // Hold the lock while loading, so that concurrent callers share one read of the plan.
        let mut cache = self.cache.lock().await;
        if let Some(hall) = cache.halls.get(&key) {
            return Ok(Some(Arc::clone(hall)));
        }
        let body = self.bookings.plan(opening, self.partition_of(opening), plan).await?.value;
        let Some(hall) = body.map(|body| Arc::new(NamedHall::from_plan(&body))) else { return Ok(None) };
        if cache.seat_count + hall.index_by_seat.len() > MAX_CACHED_SEATS {
            *cache = NamedHallCache::default();
        }
        cache.seat_count += hall.index_by_seat.len();
        cache.halls.insert(key, Arc::clone(&hall));
        Ok(Some(hall))
    }
}

/// Returns the plan that the seats of `hold` belong to.
async fn plan_of_hold(
    bookings: &dyn BookingReader,
    opening: &OpeningId,
    partition: Partition,
    hold: &HoldView,
) -> Result<Option<PlanName>, ViewError> {
    if let Some(plan) = &hold.former_plan {
        return Ok(Some(plan.clone()));
    }

    let current = bookings.plan_of(opening, partition, &hold.showing).await?.value;
    // The showing may have moved after `hold` was read. If so, the hold now names its former plan.
    let reread = bookings.hold(opening, partition, hold.hold).await?.value;
    Ok(reread.and_then(|hold| hold.former_plan.or(current)))
}

/// Adds its showing's plan to a booking. A later plan is as good, because it keeps the seats of every booking.
pub async fn with_plan_of_booking(
    bookings: &dyn BookingReader,
    opening: &OpeningId,
    partition: Partition,
    found: AsOf<Option<BookingView>>,
) -> Result<AsOf<Option<(BookingView, Option<PlanName>)>>, ViewError> {
    let plan = match &found.value {
        Some(booking) => bookings.plan_of(opening, partition, &booking.showing).await?.value,
        None => None,
    };
    Ok(found.map(|booking| booking.map(|booking| (booking, plan))))
}
