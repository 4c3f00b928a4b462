//! Who sends a command. Known before its body is read, so that a stranger's
//! body costs nothing.

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use serde::Deserialize;
use usher_events::ids::{Actor, MAX_REASON_CHARS, OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_http::auth::{self, Caller};
use usher_http::body::{Path, Query};
use usher_http::pass;
use usher_http::problem::Problem;

use super::{CommandState, SharedState};

#[derive(Deserialize)]
struct OpeningPath {
    opening: OpeningId,
}

async fn caller_and_opening(parts: &mut Parts, state: &CommandState) -> Result<(Caller, OpeningId), Problem> {
    let Path(OpeningPath { opening }) = Path::from_request_parts(parts, state).await?;
    Ok((state.keys.caller(&parts.headers)?, opening))
}

/// What staff and shops may say of any act, in the URL: `?reason=`.
#[derive(Deserialize)]
struct ReasonParams {
    reason: Option<String>,
}

/// The same actor, with the reason that the request gives.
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

/// The operator who may manage the opening in the path.
pub(super) struct Operator(pub(super) Actor);

impl FromRequestParts<SharedState> for Operator {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        Ok(Self(with_reason(parts, caller.operator(&opening)?).await?))
    }
}

/// Staff who may read the figures of the opening in the path.
pub(super) struct ReadOnlyStaff(pub(super) Actor);

impl FromRequestParts<SharedState> for ReadOnlyStaff {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        Ok(Self(Actor::Operator(caller.authorize_staff_read(Some(&opening))?.clone())))
    }
}

/// Who sells for the house in the opening in the path: its box office, or an operator.
pub(super) struct BoxOffice(pub(super) Actor);

impl FromRequestParts<SharedState> for BoxOffice {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        Ok(Self(with_reason(parts, caller.box_office(&opening)?).await?))
    }
}

/// Who lets guests of the opening in the path in: a door, or an operator.
pub(super) struct Door(pub(super) Actor);

impl FromRequestParts<SharedState> for Door {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        Ok(Self(with_reason(parts, caller.door(&opening)?).await?))
    }
}

/// Who pays: the merchant of the opening in the path, or a visitor, or the
/// [`BoxOffice`]; whether these may is the opening's to say.
pub(super) struct Payer(pub(super) Actor);

impl FromRequestParts<SharedState> for Payer {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        match caller {
            Caller::Visitor(_) => Ok(Self(caller.visitor()?.1)),
            Caller::Operator(_) | Caller::Staff(_) => {
                Ok(Self(with_reason(parts, caller.box_office(&opening)?).await?))
            }
            _ => Ok(Self(with_reason(parts, caller.merchant(&opening)?).await?)),
        }
    }
}

/// Who begins to pay for a hold: as [`Payer`], or whoever shows the visitor's
/// pass.
pub(super) struct PaymentStarter(pub(super) Actor);

impl FromRequestParts<SharedState> for PaymentStarter {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let Path(OpeningPath { opening }) = Path::from_request_parts(parts, state).await?;
        match visitor_by_pass(parts, state, &opening)? {
            Some(ticket) => Ok(Self(Actor::Visitor(ticket))),
            None => Payer::from_request_parts(parts, state).await.map(|Payer(actor)| Self(actor)),
        }
    }
}

/// The visitor whose pass is shown; none when something else is.
fn visitor_by_pass(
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

/// Who takes bookings back: the merchant or the [`BoxOffice`] of the opening in
/// the path.
pub(super) struct Seller(pub(super) Actor);

impl FromRequestParts<SharedState> for Seller {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let (caller, opening) = caller_and_opening(parts, state).await?;
        match caller {
            Caller::Operator(_) | Caller::Staff(_) => {
                Ok(Self(with_reason(parts, caller.box_office(&opening)?).await?))
            }
            _ => Ok(Self(with_reason(parts, caller.merchant(&opening)?).await?)),
        }
    }
}

/// Who has to do with a booking: its visitor, or as [`Seller`].
pub(super) struct Customer(pub(super) Actor);

impl FromRequestParts<SharedState> for Customer {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        match state.keys.caller(&parts.headers)? {
            caller @ Caller::Visitor(_) => Ok(Self(caller.visitor()?.1)),
            _ => Seller::from_request_parts(parts, state).await.map(|Seller(actor)| Self(actor)),
        }
    }
}

/// Who holds seats in the opening in the path: the visitor by their secret, or
/// by the pass that they got at its entry; the [`BoxOffice`] for the house.
pub(super) struct Holder {
    pub(super) ticket: Ticket,
    pub(super) actor: Actor,
}

impl FromRequestParts<SharedState> for Holder {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let Path(OpeningPath { opening }) = Path::from_request_parts(parts, state).await?;
        if let Some(ticket) = visitor_by_pass(parts, state, &opening)? {
            return Ok(Self { ticket, actor: Actor::Visitor(ticket) });
        }
        let caller = state.keys.caller(&parts.headers)?;
        if let Caller::Operator(_) | Caller::Staff(_) = caller {
            return Ok(Self {
                ticket: Ticket::HOUSE,
                actor: with_reason(parts, caller.box_office(&opening)?).await?,
            });
        }
        let (ticket, actor) = caller.visitor()?;
        Ok(Self { ticket, actor })
    }
}

/// Who extends or releases a hold: whoever holds, or the merchant for a customer.
pub(super) struct HoldManager(pub(super) Holder);

impl FromRequestParts<SharedState> for HoldManager {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let Path(OpeningPath { opening }) = Path::from_request_parts(parts, state).await?;
        if visitor_by_pass(parts, state, &opening)?.is_none()
            && let caller @ Caller::Merchant(_) = state.keys.caller(&parts.headers)?
        {
            // Whose hold it is, the opening knows.
            return Ok(Self(Holder {
                ticket: Ticket::HOUSE,
                actor: with_reason(parts, caller.merchant(&opening)?).await?,
            }));
        }
        Holder::from_request_parts(parts, state).await.map(Self)
    }
}

#[derive(Deserialize)]
struct TicketPath {
    ticket: Ticket,
}

/// The visitor to whom the ticket in the path belongs.
pub(super) struct TicketOwner(pub(super) Actor);

impl FromRequestParts<SharedState> for TicketOwner {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let Path(TicketPath { ticket }) = Path::from_request_parts(parts, state).await?;
        Ok(Self(state.keys.caller(&parts.headers)?.visitor_of(&ticket)?))
    }
}

/// Who keeps or ends the visit of the ticket in the path: its visitor, by secret or pass, or the merchant.
pub(super) struct VisitManager(pub(super) Actor);

impl FromRequestParts<SharedState> for VisitManager {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let Path(OpeningPath { opening }) = Path::from_request_parts(parts, state).await?;
        let Path(TicketPath { ticket }) = Path::from_request_parts(parts, state).await?;
        match visitor_by_pass(parts, state, &opening)? {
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

/// The [`Owner`], or an [`Operator`].
pub(super) struct OwnerOrOperator(pub(super) Actor);

impl FromRequestParts<SharedState> for OwnerOrOperator {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        match state.keys.caller(&parts.headers)? {
            Caller::Operator(_) | Caller::Staff(_) => {
                Operator::from_request_parts(parts, state).await.map(|Operator(actor)| Self(actor))
            }
            _ => TicketOwner::from_request_parts(parts, state).await.map(|TicketOwner(actor)| Self(actor)),
        }
    }
}
