//! What people call seats, for whoever answers or tells of them.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use tokio::sync::Mutex;
use usher_events::ids::{HoldId, OpeningId, PlanName, SeatId, ShowingId};
use usher_events::plan::{Money, Names, Plan, SeatDetails, SeatLabel, Showing};
use usher_events::prices::Fares;
use usher_log::partition::partition_of;

use super::{BookingReader, HoldView};
use crate::store::{AsOf, ViewError};

/// How many seats the halls may have whose names are kept.
const MAX_CACHED_SEATS: usize = 1_000_000;

/// What a plan says of each of its seats.
#[derive(Debug)]
pub struct NamedHall {
    names: Names,
    index: HashMap<SeatId, usize>,
    /// How many seats each category has.
    pub categories: BTreeMap<String, u64>,
    /// Kinds, and seats that are not sold at first.
    pub details: SeatDetails,
}

impl NamedHall {
    fn from_plan(plan: Plan) -> Self {
        let seats = plan.seating.seats().enumerate();
        let index = seats.map(|(nth, seat)| (seat.seat_guid.clone(), nth)).collect();
        let mut categories = BTreeMap::new();
        plan.seating.seats().for_each(|seat| *categories.entry(seat.category.clone()).or_default() += 1);
        Self { names: Names::from_plan(&plan), index, categories, details: plan.details }
    }

    /// All seats, in no order.
    pub fn seats(&self) -> impl Iterator<Item = &SeatId> {
        self.index.keys()
    }

    /// What a seat is called, if it is here.
    pub fn label(&self, seat: &SeatId) -> Option<SeatLabel> {
        self.names.label(*self.index.get(seat)?, seat.clone())
    }

    /// The same of several, in their order.
    pub fn labels(&self, seats: &[SeatId]) -> Vec<SeatLabel> {
        seats.iter().filter_map(|seat| self.label(seat)).collect()
    }

    /// A seat with the standard price that `showing` has now.
    pub fn with_current_price(&self, showing: &Showing, place: SeatLabel) -> SeatLabel {
        showing.prices.with_standard_price(&self.details.prices(), place)
    }

    /// The amount of a hold, booking or refund.
    pub fn total(&self, seats: &[SeatId], fares: &Fares) -> Option<Money> {
        fares.total(seats, |seat| self.label(seat)?.price)
    }
}

/// A plan keeps its seats: what was read once stays true. Which plan a showing has does not.
#[derive(Debug, Default)]
struct NamedHallCache {
    halls: HashMap<(OpeningId, PlanName), Arc<NamedHall>>,
    seats: usize,
}

/// Tells what people call seats, by the booking views.
pub struct SeatNames {
    bookings: Arc<dyn BookingReader>,
    partitions: u32,
    cache: Mutex<NamedHallCache>,
}

impl SeatNames {
    /// By `bookings` of a log with so many partitions.
    pub fn new(bookings: Arc<dyn BookingReader>, partitions: u32) -> Self {
        Self { bookings, partitions, cache: Mutex::default() }
    }

    /// Drops the cached halls: in another log a plan's name may mean another hall.
    pub async fn clear_cache(&self) {
        *self.cache.lock().await = NamedHallCache::default();
    }

    /// What `seats` of a showing are called, in this order; none as long as the
    /// views do not know the showing.
    ///
    /// # Errors
    /// The views cannot be read now.
    pub async fn labels(
        &self,
        opening: &OpeningId,
        showing: &ShowingId,
        seats: &[SeatId],
    ) -> Result<AsOf<Option<Vec<SeatLabel>>>, ViewError> {
        Ok(self.hall_of(opening, showing).await?.map(|hall| hall.map(|hall| hall.labels(seats))))
    }

    /// A hold; none as long as the views do not know it.
    pub(crate) async fn hold(
        &self,
        opening: &OpeningId,
        hold: HoldId,
    ) -> Result<AsOf<Option<HoldView>>, ViewError> {
        self.bookings.hold(opening, partition_of(opening, self.partitions), hold).await
    }

    /// The hall that a showing has now; none as long as the views do not know the showing.
    pub(crate) async fn hall_of(
        &self,
        opening: &OpeningId,
        showing: &ShowingId,
    ) -> Result<AsOf<Option<Arc<NamedHall>>>, ViewError> {
        let plan = self.bookings.plan_of(opening, partition_of(opening, self.partitions), showing).await?;
        let hall = match &plan.value {
            Some(plan) => Some(self.hall(opening, plan).await?),
            None => None,
        };
        Ok(plan.map(|_| hall))
    }

    /// The hall of a plan that the views have named.
    ///
    /// # Errors
    /// The views cannot be read now, or have lost the plan since.
    pub async fn hall(&self, opening: &OpeningId, plan: &PlanName) -> Result<Arc<NamedHall>, ViewError> {
        let key = (opening.clone(), plan.clone());
        // One reads a hall for all who ask meanwhile.
        let mut cache = self.cache.lock().await;
        if let Some(hall) = cache.halls.get(&key) {
            return Ok(Arc::clone(hall));
        }
        let body = self.bookings.plan(opening, partition_of(opening, self.partitions), plan).await?.value;
        let missing_plan =
            || ViewError { view: "booking view", reason: format!("there is no plan `{plan}`") };
        let hall = Arc::new(NamedHall::from_plan(body.ok_or_else(missing_plan)?));
        if cache.seats + hall.index.len() > MAX_CACHED_SEATS {
            *cache = NamedHallCache::default();
        }
        cache.seats += hall.index.len();
        cache.halls.insert(key, Arc::clone(&hall));
        Ok(hall)
    }
}
