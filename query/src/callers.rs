//! Extractors that authenticate and authorise a query's caller. Only this module can read the API keys.
//!
//! A route keeps a venue's key to its [`VenueAccess`]. Caches hold whole openings, so it narrows each response after it
//! has read from them. A route that cannot be narrowed uses [`OpeningStaff`].

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use serde::Deserialize;
use usher_events::ids::{OpeningId, ShowingId, Ticket};
use usher_events::venues::VenueAccess;
use usher_http::as_of::AsOf;
use usher_http::auth::venues::{authorize_at_venues, other_venue, reaches_all};
use usher_http::auth::{Caller, KeyConfig, Keys, Right, Scope};
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;

use crate::state::{QueryState, view_unavailable};
use crate::views::after::{AfterParam, RequiredViews};
use crate::views::cache::Freshness;

/// The valid API keys.
pub(crate) struct ApiKeys(Keys);

impl From<Keys> for ApiKeys {
    fn from(keys: Keys) -> Self {
        Self(keys)
    }
}

fn caller(parts: &Parts, state: &QueryState) -> Result<Caller, Problem> {
    state.api_keys.0.caller(&parts.headers)
}

#[derive(Deserialize)]
struct OpeningPath {
    opening: OpeningId,
}

async fn caller_and_opening(parts: &mut Parts, state: &QueryState) -> Result<(Caller, OpeningId), Problem> {
    let Path(OpeningPath { opening }) = Path::from_request_parts(parts, state).await?;
    Ok((caller(parts, state)?, opening))
}

/// Authenticates any staff key, whatever its permissions.
pub(crate) struct StaffKey(pub(crate) KeyConfig);

impl FromRequestParts<QueryState> for StaffKey {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &QueryState) -> Result<Self, Problem> {
        Ok(Self(caller(parts, state)?.staff()?.config().clone()))
    }
}

/// Authorises staff who may read all of the opening in the path. A venue's key must reach all of its showings.
pub(crate) struct OpeningStaff {
    opening: OpeningId,
    venues: VenueAccess,
}

/// Reads the `after` query parameter, and ignores all other parameters.
#[derive(Deserialize)]
struct AfterQuery {
    after: Option<AsOf>,
}

impl FromRequestParts<QueryState> for OpeningStaff {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &QueryState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        let (_, venues) = authorize_at_venues(&caller, Right::See, &opening)?;

        if !venues.is_all() {
            let Query(AfterQuery { after }) = Query::from_request_parts(parts, state).await?;
            AfterParam::new(after).wait_for_views(state, &opening, RequiredViews::Both).await?;
            state.check_whole_opening(&opening, &venues).await?;
        }
        Ok(Self { opening, venues })
    }
}

impl OpeningStaff {
    /// Checks again after a read of sales or staff actions, because another venue's showing may have been added since.
    pub(crate) async fn check_again(&self, state: &QueryState) -> Result<(), Problem> {
        state.check_whole_opening(&self.opening, &self.venues).await
    }
}

impl QueryState {
    /// Refuses unless `venues` has all showings of `opening`.
    ///
    /// # Errors
    /// 403 `forbidden` if it has not, 404 for an unknown opening, and 503 if the views cannot tell.
    pub async fn check_whole_opening(
        &self,
        opening: &OpeningId,
        venues: &VenueAccess,
    ) -> Result<(), Problem> {
        if self.is_whole_opening(opening, venues).await? {
            return Ok(());
        }
        self.reject_unknown_opening(opening, 0).await?;
        Err(other_venue())
    }

    /// Whether `venues` has all showings that the queue view or the booking view knows in `opening`. The showings are
    /// never cached, because a stale list would let a key read another venue's data.
    pub(crate) async fn is_whole_opening(
        &self,
        opening: &OpeningId,
        venues: &VenueAccess,
    ) -> Result<bool, Problem> {
        if venues.is_all() {
            return Ok(true);
        }
        let partition = self.partition_of(opening);
        let changes = self.hall_change_log(opening, partition, Freshness::latest(0)).await?;

        let read = || self.bookings.showings(opening, partition);
        let mut showings = AfterParam::new(None).read_booking_view(self, partition, read).await?;
        if showings.position < changes.position && !changes.value.is_list_unchanged_since(showings.position) {
            let after = AfterParam::new(Some(AsOf::one(partition, changes.position)));
            showings = after.read_booking_view(self, partition, read).await?;
        }
        Ok(reaches_all(venues, showings.value.iter().map(|showing| showing.venue.as_deref())))
    }
}

/// Authorises staff who may read the opening in the path, or some of its venues.
pub(crate) struct VenueStaff(pub(crate) VenueAccess);

impl FromRequestParts<QueryState> for VenueStaff {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &QueryState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        Ok(Self(authorize_at_venues(&caller, Right::See, &opening)?.1))
    }
}

/// Authorises staff for a question across openings. The route asks for the key's venues in each of them.
pub(crate) struct DeploymentStaff {
    caller: Caller,
    right: Right,
    pub(crate) key_name: String,
}

impl DeploymentStaff {
    fn authorize(caller: Caller, right: Right) -> Result<Self, Problem> {
        let key_name = caller.authorize(right, None)?.to_string();
        Ok(Self { caller, right, key_name })
    }

    pub(crate) fn venues_in(&self, opening: &OpeningId) -> Result<VenueAccess, Problem> {
        Ok(authorize_at_venues(&self.caller, self.right, opening)?.1)
    }

    /// Whether the key may read what belongs to `venue` in `opening`.
    pub(crate) fn covers(&self, opening: &OpeningId, venue: Option<&str>) -> bool {
        self.venues_in(opening).is_ok_and(|venues| venues.includes(venue))
    }

    /// Whether the key may read more than guest lists, which a door's may not.
    pub(crate) fn reads_more_than_guests(&self) -> bool {
        self.caller.authorize_staff_read(None).is_ok()
    }
}

impl FromRequestParts<QueryState> for DeploymentStaff {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &QueryState) -> Result<Self, Problem> {
        Self::authorize(caller(parts, state)?, Right::See)
    }
}

/// Like [`DeploymentStaff`], but also authorises door keys.
pub(crate) struct GuestListStaff(pub(crate) DeploymentStaff);

impl FromRequestParts<QueryState> for GuestListStaff {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &QueryState) -> Result<Self, Problem> {
        DeploymentStaff::authorize(caller(parts, state)?, Right::Guests).map(Self)
    }
}

#[derive(Deserialize)]
struct TicketPath {
    opening: OpeningId,
    ticket: Ticket,
}

/// Authorises the owner of the queue ticket in the path, the merchant, or staff who may read all of its opening.
pub(crate) enum TicketReader {
    Visitor,
    /// The merchant, or a sales channel.
    Seller,
    Staff(OpeningStaff),
}

impl FromRequestParts<QueryState> for TicketReader {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &QueryState) -> Result<Self, Problem> {
        let Path(TicketPath { opening, ticket }) = Path::from_request_parts(parts, state).await?;
        let caller = caller(parts, state)?;

        if caller.staff().is_ok() {
            return Ok(Self::Staff(OpeningStaff::from_request_parts(parts, state).await?));
        }
        caller.authorize_ticket_read(&opening, &ticket)?;
        Ok(if matches!(caller, Caller::Visitor(_)) { Self::Visitor } else { Self::Seller })
    }
}

impl TicketReader {
    /// Whether the caller may read why staff removed the queue ticket. The merchant may not.
    pub(crate) fn may_read_reasons(&self) -> bool {
        !matches!(self, Self::Seller)
    }

    /// See [`OpeningStaff::check_again`].
    pub(crate) async fn check_again(&self, state: &QueryState) -> Result<(), Problem> {
        let Self::Staff(staff) = self else { return Ok(()) };
        staff.check_again(state).await
    }
}

/// Authenticates a caller who asks for holds, bookings or refunds. Whether they may read one depends on its owner and its
/// venue.
pub(crate) struct SaleReader {
    caller: Caller,
    opening: OpeningId,
}

impl FromRequestParts<QueryState> for SaleReader {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &QueryState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        Ok(Self { caller, opening })
    }
}

impl SaleReader {
    /// Checks that the caller is the merchant or staff with `right`, and returns the venues whose sales they may read.
    pub(crate) fn venues(&self, right: Right) -> Result<VenueAccess, Problem> {
        match &self.caller {
            Caller::Merchant(_) => {
                self.caller.authorize_opening_read(&self.opening).map(|()| VenueAccess::All)
            }
            caller => Ok(authorize_at_venues(caller, right, &self.opening)?.1),
        }
    }

    pub(crate) fn is_staff(&self) -> bool {
        self.caller.staff().is_ok()
    }

    /// The caller's own ticket, if the caller is a sales channel.
    pub(crate) fn channel_ticket(&self) -> Result<Option<Ticket>, Problem> {
        self.caller.channel_ticket(Scope::Read, &self.opening)
    }

    /// Checks that the caller may read all sales of `owner`.
    pub(crate) fn authorize_owner(&self, owner: &Ticket) -> Result<(), Problem> {
        self.caller.authorize_ticket_read(&self.opening, owner)
    }

    /// Whether the caller may read a sale of `owner` in `showing`. Staff need `right`.
    pub(crate) async fn may_read(
        &self,
        state: &QueryState,
        right: Right,
        owner: &Ticket,
        showing: &ShowingId,
    ) -> Result<bool, Problem> {
        if self.caller.can_read(&self.opening, owner) {
            return Ok(true);
        }
        let Ok(venues) = self.venues(right) else { return Ok(false) };

        let visible =
            state.showings_at(&self.opening, &venues, Some(showing)).await.map_err(view_unavailable)?;
        Ok(visible.is_none_or(|visible| visible.value.contains(showing)))
    }
}
