//! The route that finds a booking or a visitor in all current openings.

use axum::extract::State;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use usher_events::ids::{OpeningId, Ticket};
use usher_events::plan::Titles;
use usher_events::venues::VenueAccess;
use usher_http::as_of::AsOf;
use usher_http::body::Query;
use usher_http::problem::Problem;
use usher_projector::booking::PaymentFilter;
use usher_projector::directory::BookingSearch;
use usher_projector::page::Paging;
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::VenueKey;
use crate::callers::GuestListStaff;
use crate::response::private_json;
use crate::staff::lists::bookings::{BookingList, ListedBooking};
use crate::staff::lists::refunds::{ListedRefund, RefundList};
use crate::staff::lists::{ListedShowings, StaffList};
use crate::state::{QueryState, view_unavailable};
use crate::views::after::{AfterParam, RequiredViews};
use crate::views::cache::Freshness;

const MAX_OPENINGS: usize = 20;
const MAX_ROWS_PER_LIST: usize = 20;

pub(super) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(search))
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
struct SearchParams {
    /// A booking's id, its current or former reference, a payment reference in any case, or a queue ticket
    #[serde(default)]
    #[param(required = false)]
    q: String,
    /// An opening to search first, even if it is not current
    #[param(value_type = Option<String>)]
    opening: Option<OpeningId>,
    /// A venue whose openings come next
    #[param(value_type = Option<String>)]
    venue: Option<VenueKey>,
    /// An `as_of` token: wait until the view reaches it
    #[param(value_type = Option<String>)]
    after: Option<AsOf>,
}

/// What a search found in one opening.
#[derive(Serialize, ToSchema)]
struct OpeningMatches {
    #[schema(value_type = String, example = "concert-2026")]
    opening: OpeningId,
    #[schema(example = "Northern Lights: the concert film")]
    title: String,
    #[schema(value_type = std::collections::BTreeMap<String, String>, example = json!({"ko": "노던 라이츠"}))]
    titles: Titles,
    /// The booking with this reference or id.
    #[schema(required = true)]
    booking: Option<ListedBooking>,
    /// The reference that was searched for, if `booking` had it before its ticket was reissued. It no longer admits.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "C4R-7TWE")]
    former_reference: Option<String>,
    /// The first 20 bookings with this payment reference.
    paid_bookings: Vec<ListedBooking>,
    /// The first 20 refunds with this payment reference.
    refunds: Vec<ListedRefund>,
    /// Whether this queue ticket has joined.
    has_visitor: bool,
}

impl OpeningMatches {
    fn has_sales(&self) -> bool {
        self.booking.is_some() || !self.paid_bookings.is_empty() || !self.refunds.is_empty()
    }
}

/// The openings in which a search found something.
#[derive(Serialize, ToSchema)]
struct SearchDocument {
    /// The first 20.
    openings: Vec<OpeningMatches>,
    #[schema(value_type = String, example = "3.1042_7.12")]
    as_of: AsOf,
}

/// Find a booking or a visitor in all current openings, for staff.
///
/// It covers those that the key may read, except rehearsals. A door key finds only bookings. A venue's key
/// finds its bookings and refunds, and visitors only in openings whose showings it all reaches.
#[utoipa::path(
    get, path = "/v1/search", operation_id = "search", tag = "console",
    security(("operator" = [])),
    params(SearchParams),
    responses(
        (status = 200, description = "The current state", body = SearchDocument),
        (status = 403, description = "Problem `forbidden`")
    )
)]
async fn search(
    State(state): State<QueryState>,
    Query(SearchParams { q, opening: first, venue, after }): Query<SearchParams>,
    GuestListStaff(staff): GuestListStaff,
) -> Result<Response, Problem> {
    if let Some(first) = &first {
        staff.venues_in(first)?;
    }
    let sees_all = staff.reads_more_than_guests();
    let current = state.current_openings(&AfterParam::new(after)).await?;

    let mut others = Vec::from_iter(current.value.entries.iter().filter(|(opening, entry)| {
        !entry.is_rehearsal && first.as_ref() != Some(opening) && staff.venues_in(opening).is_ok()
    }));
    others.sort_by_key(|(_, entry)| venue.as_ref().is_some_and(|venue| !entry.is_listed_at(&venue.0)));
    let mut ids =
        Vec::from_iter(first.into_iter().chain(others.into_iter().map(|(opening, _)| opening.clone())));

    let search = BookingSearch::new(q.trim());
    let booked = state.directory.openings_with(&ids, &search).await.map_err(view_unavailable)?;
    let joined = if sees_all { state.openings_joined(&ids, q.trim()).await? } else { Vec::new() };
    ids.retain(|opening| booked.contains(opening) || joined.contains(opening));

    let mut openings = Vec::new();
    for opening in ids {
        let venues = staff.venues_in(&opening)?;
        let has_visitor = joined.contains(&opening) && state.is_whole_opening(&opening, &venues).await?;
        let matches = state.matches_in(opening, &venues, &search, sees_all).await?;

        // The directory knows no venues, so all that it found may be at others.
        if venues.is_all() || has_visitor || matches.has_sales() {
            openings.push(OpeningMatches { has_visitor, ..matches });
        }
        if openings.len() == MAX_OPENINGS {
            break;
        }
    }
    if openings.is_empty() {
        for partition in 0..state.config.partitions {
            state.rebuild_guard.check_not_stalled(partition, RequiredViews::Booking)?;
        }
    }
    private_json(&SearchDocument { openings, as_of: current.value.as_of.clone() })
}

impl QueryState {
    async fn openings_joined(&self, openings: &[OpeningId], text: &str) -> Result<Vec<OpeningId>, Problem> {
        let ticket = String::from_iter(text.split_whitespace()).to_lowercase().parse::<Ticket>();
        let Some(ticket) = ticket.ok().filter(|ticket| !ticket.is_reserved()) else { return Ok(Vec::new()) };
        for opening in openings {
            self.rebuild_tracker.ensure_not_rebuilding(self.partition_of(opening), &["history"])?;
        }

        self.histories.openings_of(openings, self.config.partitions, &ticket).await.map_err(view_unavailable)
    }

    async fn first_rows<L: StaffList>(
        &self,
        opening: &OpeningId,
        showings: ListedShowings<'_>,
        list: Option<L>,
    ) -> Result<Vec<L::Row>, Problem> {
        let Some(list) = list else { return Ok(Vec::new()) };
        let page = list.read_page(self, opening, showings, Paging::first(MAX_ROWS_PER_LIST)).await;
        Ok(page.map_err(view_unavailable)?.value.rows)
    }

    async fn matches_in(
        &self,
        opening: OpeningId,
        venues: &VenueAccess,
        search: &BookingSearch,
        with_refunds: bool,
    ) -> Result<OpeningMatches, Problem> {
        let queue = self.queue_status(&opening, self.partition_of(&opening), Freshness::at_least(0)).await?;
        let status = queue.value.status.clone().unwrap_or_default();
        let payment = search.payment.clone().map(PaymentFilter::in_any_case);

        let showings = self.showings_at(&opening, venues, None).await.map_err(view_unavailable)?;
        let showings = showings.as_ref().map(|it| &it.value);
        let booking =
            ListedBooking::find(self, &opening, showings, search).await.map_err(view_unavailable)?;

        Ok(OpeningMatches {
            title: status.title.clone(),
            titles: status.titles.clone(),
            former_reference: search
                .reference
                .and_then(|reference| booking.as_ref()?.former_reference(&reference)),
            booking,
            paid_bookings: self
                .first_rows(&opening, showings, payment.clone().map(BookingList::for_payment))
                .await?,
            refunds: self
                .first_rows(&opening, showings, payment.filter(|_| with_refunds).map(RefundList::for_payment))
                .await?,
            has_visitor: false,
            opening,
        })
    }
}
