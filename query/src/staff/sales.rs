//! Sales per showing, category and ticket type. Consoles poll this throughout a sale, so it is computed at most once a
//! second for all of them, and only showings whose seats or payments changed are recounted.

mod counting;
mod figures;
pub(crate) mod takings;
pub(crate) mod tickets;
mod venues;

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use axum::extract::State;
use axum::response::Response;
use serde::Serialize;
use usher_events::calendar::showing_end;
use usher_events::ids::{OpeningId, ShowingId};
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_events::venues::VenueAccess;
use usher_http::as_of::AsOf;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::booking::GuestCounts;
use usher_projector::store;
use usher_telemetry::spawn_in_context;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use self::counting::ShowingCount;
use self::figures::{CategoryFigures, DoorFigures, Figures};
use self::tickets::{ShowingTickets, Subtotal, TicketTotals, TicketTypeSales};
use crate::callers::VenueStaff;
use crate::response::private_json;
use crate::seats::only::{ShowingFilter, ShowingFilterQuery};
use crate::state::{QueryState, view_unavailable};
use crate::views::after::{AfterParam, RequiredViews};
use crate::views::cache::{Cached, Freshness};

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(sales)).merge(venues::routes())
}

/// Seat and guest totals.
#[derive(Debug, Clone, Serialize, ToSchema)]
pub(crate) struct SalesTotal {
    #[serde(flatten)]
    figures: Figures,
    #[serde(flatten)]
    door: DoorFigures,
}

/// A showing's sales.
#[derive(Debug, Clone, Serialize, ToSchema)]
pub(crate) struct ShowingSales {
    #[schema(value_type = String, example = "gangnam-1-1900")]
    showing: ShowingId,
    /// Whether the showing is cancelled.
    cancelled: bool,
    #[serde(flatten)]
    total: SalesTotal,
    /// The showing's seat figures per price category, ordered by category name.
    categories: Vec<CategoryFigures>,
    /// The booked seats that staff and sales channels sold. `house_booked` and `house_value` are the staff's part.
    box_office: Subtotal,
    /// The booked seats that are unpaid: `due` and `never_collected` in `takings`.
    unpaid: Subtotal,
    /// The booked seats by ticket type, ordered by name.
    ticket_types: Vec<TicketTypeSales>,
    /// Changes whenever one of the showing's seats does, so a client need not reload a seat map before then.
    #[schema(required = false, example = 1040)]
    seats_changed: u64,
    #[serde(skip)]
    pub(crate) info: Arc<Showing>,
    #[serde(skip)]
    count: Arc<ShowingCount>,
    #[serde(skip)]
    guests: GuestCounts,
}

impl ShowingSales {
    fn new(info: Arc<Showing>, count: Arc<ShowingCount>, guests: GuestCounts, seats_changed: Offset) -> Self {
        let figures =
            count.categories.iter().fold(Figures::default(), |sum, one| sum.add_figures(&one.figures));
        let tickets = TicketTotals::of([&count.tickets]);
        Self {
            showing: info.showing.clone(),
            cancelled: count.is_cancelled,
            total: SalesTotal { figures, door: DoorFigures::default().add_guest_counts(&guests) },
            categories: count.categories.clone(),
            box_office: tickets.figures.box_office,
            unpaid: tickets.figures.unpaid,
            ticket_types: tickets.ticket_types,
            info,
            count,
            seats_changed,
            guests,
        }
    }

    pub(crate) fn tickets(&self) -> &ShowingTickets {
        &self.count.tickets
    }
}

/// An opening's sales.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct Sales {
    pub(crate) total: SalesTotal,
    /// The `free` seats of the showings that have not ended.
    #[schema(required = false, example = 58)]
    seats_left: u64,
    /// Each showing's sales, in the order in which the showings were added.
    pub(crate) showings: Vec<ShowingSales>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

impl Sales {
    fn new(showings: Vec<ShowingSales>, as_of: AsOf) -> Self {
        let total = SalesTotal {
            figures: showings.iter().fold(Figures::default(), |sum, one| sum.add_figures(&one.total.figures)),
            door: showings.iter().fold(DoorFigures::default(), |sum, one| sum.add_guest_counts(&one.guests)),
        };
        let remaining = showings.iter().filter(|sales| !sales.count.has_ended);
        let seats_left = remaining.map(|sales| sales.total.figures.free).sum();

        Self { total, seats_left, showings, as_of }
    }

    /// Returns the showings at `venues`, with totals of their own.
    fn at(&self, venues: &VenueAccess) -> Self {
        let showings = self.showings.iter().filter(|sales| venues.includes(sales.info.venue.as_deref()));
        Self::new(showings.cloned().collect(), self.as_of.clone())
    }

    /// Returns the same totals with only the selected showings.
    pub(crate) fn filtered(&self, only: &ShowingFilter) -> Self {
        let showings = self.showings.iter().filter(|sales| only.includes(&sales.showing)).cloned().collect();
        Self { total: self.total.clone(), seats_left: self.seats_left, showings, as_of: self.as_of.clone() }
    }
}

/// Get seats, revenue and guests by showing, category and ticket type, for staff.
///
/// The data can be up to a second old, unless `after` requires newer data. `takings` has the revenue of all sellers.
/// A key for one venue gets that venue's showings and their totals.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/sales", tag = "seats",
    security(("operator" = [])),
    params(
        ("opening" = String, Path),
        ("only" = Option<String>, Query, description = "Up to 100 showing ids, separated by commas: list only these in `showings`"),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "The current state", body = Sales),
        (status = 403, description = "Problem `forbidden`"),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`")
    )
)]
async fn sales(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(ShowingFilterQuery { only, after }): Query<ShowingFilterQuery>,
    VenueStaff(venues): VenueStaff,
) -> Result<Response, Problem> {
    let (partition, at_least) =
        AfterParam::new(after).wait_for_views(&state, &opening, RequiredViews::Both).await?;
    let sales = &state.sales(&opening, partition, at_least).await?.value;

    private_json(&if venues.is_all() { sales.filtered(&only) } else { sales.at(&venues).filtered(&only) })
}

impl QueryState {
    /// Returns an opening's sales, or 404 if it does not exist.
    pub(crate) async fn sales(
        &self,
        opening: &OpeningId,
        partition: Partition,
        at_least: Offset,
    ) -> Result<Arc<Cached<Sales>>, Problem> {
        let queue_status = self.queue_status(opening, partition, Freshness::at_least(at_least)).await?;
        let Some(policy) = queue_status.value.status.as_ref().map(|status| status.policy.clone()) else {
            return Err(self.not_found_as_of("opening", partition, queue_status.position));
        };
        // The first count of thousands of showings takes seconds. Run it in a task that outlives the request;
        // otherwise each retry would start over.
        let state = self.clone();
        let opening = opening.clone();
        let counting = spawn_in_context(async move {
            let read = |previous| state.read_sales(&opening, partition, &policy, previous);
            state.sales.get(&opening, (), Freshness::at_least(at_least), read).await
        });
        counting.await.map_err(Problem::internal)?
    }

    async fn read_sales(
        &self,
        opening: &OpeningId,
        partition: Partition,
        policy: &Policy,
        previous: Option<Arc<Cached<Sales>>>,
    ) -> Result<(Sales, Offset), Problem> {
        // Read the showings first, so that their log position is a lower bound for all later reads.
        let listed = self.read_showings(opening, partition, previous.as_deref()).await?;
        if listed.value.is_empty() {
            self.check_showings_known(opening, partition, listed.position).await?;
        }
        let mut guests = self.read_guests(opening, partition, previous.as_deref()).await?;
        let hall_changes =
            self.hall_change_log(opening, partition, Freshness::latest(listed.position)).await?;
        let now = Timestamp::now();

        let mut unchanged = HashMap::new();
        if let Some(previous) = previous.as_ref().filter(|_| hall_changes.position >= listed.position) {
            // Reuse the previous counts of unchanged showings. Compare their guests too: those were read at another
            // moment, and a payment at the venue changes the figures without changing a seat.
            let sold = |guests: &GuestCounts| (guests.bookings, guests.seats, guests.unpaid);
            let same = previous.value.showings.iter().filter(|old| {
                hall_changes.value.are_seats_unchanged_since(&old.showing, previous.position)
                    && guests.get(&old.showing).map(sold).unwrap_or_default() == sold(&old.guests)
            });
            unchanged.extend(same.map(|old| (&old.showing, old)));
        }

        // A count also depends on whether the showing has ended, and on the time zone of its business days.
        let is_current = |(showing, has_ended): &(&Showing, bool)| {
            unchanged.get(&showing.showing).is_some_and(|old: &&ShowingSales| {
                old.count.has_ended == *has_ended && old.info.time_zone == showing.time_zone
            })
        };
        let showings = listed.value.iter().map(|showing| (&**showing, showing_end(showing, policy) <= now));
        let stale: Vec<_> = showings.filter(|showing| !is_current(showing)).collect();

        let mut counts: HashMap<_, _> =
            unchanged.into_values().map(|old| (old.showing.clone(), Arc::clone(&old.count))).collect();
        counts.extend(self.count_showings(opening, &stale, &mut guests).await?);

        let showing_sales = |info: Arc<Showing>| {
            let count = counts.remove(&info.showing).unwrap_or_default();
            let guests = guests.remove(&info.showing).unwrap_or_default();
            // A change counts only once both views have it, or a client would reload the seat map too early.
            let seats_changed = Some(&hall_changes)
                .filter(|changes| changes.position >= listed.position)
                .and_then(|changes| changes.value.last_seat_change(&info.showing))
                .map_or(listed.position, |at| at.min(listed.position));
            ShowingSales::new(info, count, guests, seats_changed)
        };
        let showings: Vec<_> = listed.value.into_iter().map(showing_sales).collect();

        Ok((Sales::new(showings, AsOf::one(partition, listed.position)), listed.position))
    }

    /// Returns the opening's showings. They are read again only if one may have changed since `previous`.
    async fn read_showings(
        &self,
        opening: &OpeningId,
        partition: Partition,
        previous: Option<&Cached<Sales>>,
    ) -> Result<store::AsOf<Vec<Arc<Showing>>>, Problem> {
        if let Some(previous) = previous {
            let position = self.bookings.reached(partition).await.map_err(view_unavailable)?.position;
            let changes = self.hall_change_log(opening, partition, Freshness::latest(position)).await?;
            let covers_all_changes = (previous.position..=changes.position).contains(&position);
            if covers_all_changes && changes.value.is_list_unchanged_since(previous.position) {
                let value = previous.value.showings.iter().map(|old| Arc::clone(&old.info)).collect();
                return Ok(store::AsOf { position, takeover: None, value });
            }
        }

        let listed = self.bookings.showings(opening, partition).await.map_err(view_unavailable)?;
        Ok(listed.map(|showings| showings.into_iter().map(Arc::new).collect()))
    }

    /// Returns each showing's guests. Only those whose bookings have changed since `previous` are counted again.
    async fn read_guests(
        &self,
        opening: &OpeningId,
        partition: Partition,
        previous: Option<&Cached<Sales>>,
    ) -> Result<BTreeMap<ShowingId, GuestCounts>, Problem> {
        if let Some(previous) = previous {
            let changed = self.bookings.changed_guests(opening, partition, previous.position).await;
            let changed = changed.map_err(view_unavailable)?;
            // A view that has lost its latest writes does not list the changes that it lost.
            if changed.position >= previous.position {
                let known =
                    previous.value.showings.iter().map(|old| (old.showing.clone(), old.guests.clone()));
                return Ok(known.chain(changed.value).collect());
            }
        }
        Ok(self.bookings.guests(opening, partition).await.map_err(view_unavailable)?.value)
    }
}
