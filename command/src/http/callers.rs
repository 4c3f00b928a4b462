//! Extractors that authenticate and authorise a command's caller. They run before the body is read, so that
//! an unauthorised request's body costs nothing.
//!
//! Staff get a [`Sender`], which carries their key's venues to the writer.

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use serde::Deserialize;
use usher_events::ids::{Actor, MAX_REASON_CHARS, OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_events::venues::VenueAccess;
use usher_http::auth::venues::authorize_at_venues;
use usher_http::auth::{self, Caller, Right, Scope};
use usher_http::body::{Path, Query};
use usher_http::pass;
use usher_http::problem::Problem;

use super::sender::Sender;
use super::{CommandState, SharedState};

#[derive(Deserialize)]
struct OpeningPath {
    opening: OpeningId,
}

async fn caller_and_opening(parts: &mut Parts, state: &CommandState) -> Result<(Caller, OpeningId), Problem> {
    let Path(OpeningPath { opening }) = Path::from_request_parts(parts, state).await?;
    Ok((state.keys.caller(&parts.headers)?, opening))
}

/// The optional `?reason=` query parameter, with which staff and shops explain an action.
#[derive(Deserialize)]
struct ReasonParams {
    reason: Option<String>,
}

/// Attaches the request's `?reason=` to `actor`.
async fn with_reason(parts: &mut Parts, actor: Actor) -> Result<Actor, Problem> {
    let Query(ReasonParams { reason }) = Query::from_request_parts(parts, &()).await?;
    let Some(reason) = reason.as_deref().map(str::trim).filter(|reason| !reason.is_empty()) else {
        return Ok(actor);
    };
    if reason.chars().count() > MAX_REASON_CHARS || reason.chars().any(char::is_control) {
        let expected = format!("expected at most {MAX_REASON_CHARS} characters in one line");
        return Err(Problem::invalid("reason", expected));
    }
    Ok(actor.with_reason(reason))
}

/// Checks that the caller is staff with `right` in `opening`, or at some of its venues.
async fn authorize_staff(
    parts: &mut Parts,
    caller: &Caller,
    right: Right,
    opening: &OpeningId,
) -> Result<Sender, Problem> {
    let (name, venues) = authorize_at_venues(caller, right, opening)?;
    Ok(Sender::at(venues, with_reason(parts, Actor::Operator(name.clone())).await?))
}

/// Authorises an operator of the opening in the path. The writer refuses a venue's key unless it manages the opening.
pub(super) struct Operator(pub(super) Sender);

impl FromRequestParts<SharedState> for Operator {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        authorize_staff(parts, &caller, Right::Manage, &opening).await.map(Self)
    }
}

/// Authorises staff with read access to the opening in the path. The read must keep to their venues.
pub(super) struct ReadOnlyStaff(pub(super) VenueAccess);

impl FromRequestParts<SharedState> for ReadOnlyStaff {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        Ok(Self(authorize_at_venues(&caller, Right::See, &opening)?.1))
    }
}

/// Authorises the box office or an operator of the opening in the path, who sell on the organiser's behalf.
pub(super) struct BoxOffice(pub(super) Sender);

impl FromRequestParts<SharedState> for BoxOffice {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        authorize_staff(parts, &caller, Right::Sell, &opening).await.map(Self)
    }
}

/// Authorises a door key or an operator to check guests in for the opening in the path.
pub(super) struct DoorStaff(pub(super) Sender);

impl FromRequestParts<SharedState> for DoorStaff {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        authorize_staff(parts, &caller, Right::CheckIn, &opening).await.map(Self)
    }
}

/// Authorises staff who collect payments at the venue: [`DoorStaff`] and the [`BoxOffice`].
pub(super) struct Cashier(pub(super) Sender);

impl FromRequestParts<SharedState> for Cashier {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        let right = if caller.authorize(Right::CheckIn, None).is_ok() { Right::CheckIn } else { Right::Sell };
        authorize_staff(parts, &caller, right, &opening).await.map(Self)
    }
}

/// Authenticates the caller who confirms a payment: a [`Seller`] or a visitor. The opening's rules then decide whether
/// that caller is authorised.
pub(super) struct Payer(pub(super) Sender);

impl FromRequestParts<SharedState> for Payer {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        match caller {
            Caller::Visitor(_) => Ok(Self(Sender::from(caller.visitor()?.1))),
            _ => authorize_seller(parts, &caller, &opening).await.map(Self),
        }
    }
}

/// Authenticates the caller who starts a payment for a hold: any [`Payer`], or the bearer of the visitor's
/// pass.
pub(super) struct PaymentStarter(pub(super) Sender);

impl FromRequestParts<SharedState> for PaymentStarter {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let Path(OpeningPath { opening }) = Path::from_request_parts(parts, state).await?;
        match ticket_from_pass(parts, state, &opening)? {
            Some(ticket) => Ok(Self(Sender::from(Actor::Visitor(ticket)))),
            None => Payer::from_request_parts(parts, state).await.map(|Payer(sender)| Self(sender)),
        }
    }
}

/// Returns the ticket of the pass in the request, or `None` if the credential is not a pass.
fn ticket_from_pass(
    parts: &Parts,
    state: &CommandState,
    opening: &OpeningId,
) -> Result<Option<Ticket>, Problem> {
    let credential = auth::credential(&parts.headers)?.filter(|credential| pass::looks_like_pass(credential));
    Ok(match credential {
        Some(pass) => Some(state.passes.verify(pass, opening, Timestamp::now())?.sub),
        None => None,
    })
}

/// Authorises a caller to cancel or refund bookings of the opening in the path: the merchant, a sales channel or the
/// [`BoxOffice`]. The opening's rules restrict a channel to its own bookings.
pub(super) struct Seller(pub(super) Sender);

impl FromRequestParts<SharedState> for Seller {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        authorize_seller(parts, &caller, &opening).await.map(Self)
    }
}

async fn authorize_seller(
    parts: &mut Parts,
    caller: &Caller,
    opening: &OpeningId,
) -> Result<Sender, Problem> {
    if let Some(ticket) = caller.channel_ticket(Scope::Write, opening)? {
        return Ok(Sender::from(Actor::Channel(ticket)));
    }
    match caller {
        Caller::Operator(_) | Caller::Staff(_) => authorize_staff(parts, caller, Right::Sell, opening).await,
        _ => with_reason(parts, caller.merchant(opening)?).await.map(Sender::from),
    }
}

/// Authorises a caller who takes payments online: the merchant or a sales channel.
pub(super) struct OnlineSeller(pub(super) Sender);

impl FromRequestParts<SharedState> for OnlineSeller {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        let actor = match caller.channel_ticket(Scope::Write, &opening)? {
            Some(ticket) => Actor::Channel(ticket),
            None => with_reason(parts, caller.merchant(&opening)?).await?,
        };
        Ok(Self(actor.into()))
    }
}

/// Authenticates a caller who may act on a booking: its visitor or a [`Seller`].
pub(super) struct BookingManager(pub(super) Sender);

impl FromRequestParts<SharedState> for BookingManager {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        match state.keys.caller(&parts.headers)? {
            caller @ Caller::Visitor(_) => Ok(Self(Sender::from(caller.visitor()?.1))),
            _ => Seller::from_request_parts(parts, state).await.map(|Seller(sender)| Self(sender)),
        }
    }
}

/// Authenticates the caller who holds seats: a visitor, by secret or by pass, a sales channel, or the [`BoxOffice`],
/// which holds for the house.
pub(super) struct Holder {
    pub(super) ticket: Ticket,
    pub(super) sender: Sender,
}

impl Holder {
    pub(super) fn visitor(ticket: Ticket) -> Self {
        Self { ticket, sender: Sender::from(Actor::Visitor(ticket)) }
    }
}

impl FromRequestParts<SharedState> for Holder {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let Path(OpeningPath { opening }) = Path::from_request_parts(parts, state).await?;
        if let Some(ticket) = ticket_from_pass(parts, state, &opening)? {
            return Ok(Self::visitor(ticket));
        }
        let caller = state.keys.caller(&parts.headers)?;
        if let Some(ticket) = caller.channel_ticket(Scope::Write, &opening)? {
            return Ok(Self { ticket, sender: Sender::from(Actor::Channel(ticket)) });
        }
        if let Caller::Operator(_) | Caller::Staff(_) = caller {
            return Ok(Self {
                ticket: Ticket::HOUSE,
                sender: authorize_staff(parts, &caller, Right::Sell, &opening).await?,
            });
        }
        Ok(Self::visitor(caller.visitor()?.0))
    }
}

/// Authenticates the caller who extends or releases a hold: its holder, or the merchant on a customer's
/// behalf.
pub(super) struct HoldManager(pub(super) Holder);

impl FromRequestParts<SharedState> for HoldManager {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let Path(OpeningPath { opening }) = Path::from_request_parts(parts, state).await?;
        if ticket_from_pass(parts, state, &opening)?.is_none()
            && let caller @ Caller::Merchant(_) = state.keys.caller(&parts.headers)?
        {
            // The house ticket is a placeholder: the opening looks up the hold's real ticket.
            return Ok(Self(Holder {
                ticket: Ticket::HOUSE,
                sender: Sender::from(with_reason(parts, caller.merchant(&opening)?).await?),
            }));
        }
        Holder::from_request_parts(parts, state).await.map(Self)
    }
}

#[derive(Deserialize)]
struct TicketPath {
    ticket: Ticket,
}

/// Authorises the visitor who owns the ticket in the path.
pub(super) struct TicketOwner(pub(super) Actor);

impl FromRequestParts<SharedState> for TicketOwner {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let Path(TicketPath { ticket }) = Path::from_request_parts(parts, state).await?;
        Ok(Self(state.keys.caller(&parts.headers)?.visitor_of(&ticket)?))
    }
}

/// Authorises the caller who extends or ends the visit of the ticket in the path: its visitor, by secret or
/// pass, or the merchant.
pub(super) struct VisitManager(pub(super) Actor);

impl FromRequestParts<SharedState> for VisitManager {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let Path(OpeningPath { opening }) = Path::from_request_parts(parts, state).await?;
        let Path(TicketPath { ticket }) = Path::from_request_parts(parts, state).await?;
        match ticket_from_pass(parts, state, &opening)? {
            Some(own) if own == ticket => Ok(Self(Actor::Visitor(ticket))),
            Some(_) => Err(Problem::forbidden("this pass belongs to another ticket")),
            None => match state.keys.caller(&parts.headers)? {
                caller @ Caller::Merchant(_) => {
                    Ok(Self(with_reason(parts, caller.merchant(&opening)?).await?))
                }
                caller => Ok(Self(caller.visitor_of(&ticket)?)),
            },
        }
    }
}

/// Authorises the [`TicketOwner`] or an [`Operator`].
pub(super) struct OwnerOrOperator(pub(super) Sender);

impl FromRequestParts<SharedState> for OwnerOrOperator {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        match state.keys.caller(&parts.headers)? {
            Caller::Operator(_) | Caller::Staff(_) => {
                Operator::from_request_parts(parts, state).await.map(|Operator(sender)| Self(sender))
            }
            _ => TicketOwner::from_request_parts(parts, state)
                .await
                .map(|TicketOwner(actor)| Self(actor.into())),
        }
    }
}
