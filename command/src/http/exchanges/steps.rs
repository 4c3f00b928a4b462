//! The steps of an exchange in the new booking's opening, which another instance may own.

use axum::Router;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::http::StatusCode;
use axum::response::{ErrorResponse, IntoResponse, Response};
use axum::routing::post;
use bytes::Bytes;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use usher_events::event::ExchangeLink;
use usher_events::ids::{Actor, BookingId, HoldId, OpeningId, Ticket};
use usher_events::metadata::Metadata;
use usher_events::venues::VenueAccess;
use usher_http::body;
use usher_http::problem::{Problem, ProblemType};
use usher_opening::{Command, ExchangeRequest, UnfinishedExchange};

use crate::http::forward::{self, ForwardToOwner};
use crate::http::sender::Sender;
use crate::http::{SharedState, response};
use crate::writer::{Priority, Read};

const STEPS_PATH: &str = "/v1/exchange-steps";

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Step {
    Quote(Box<ExchangeRequest>),
    Book { exchange: Box<UnfinishedExchange>, old: Box<ExchangeLink> },
    Release { hold: HoldId },
    Read { booking: BookingId },
}

/// A step with its sender. Only instances can sign it, because it states a credit and a key without proof.
#[derive(Serialize, Deserialize)]
struct AuthorizedStep {
    opening: OpeningId,
    /// The staff key's name, with the reason that it gave.
    key: String,
    venues: VenueAccess,
    step: Step,
}

/// The problem response to a step.
pub(super) struct StepFailure(Box<Response<Bytes>>);

impl StepFailure {
    pub(super) fn is(&self, problem: ProblemType) -> bool {
        forward::problem_type(&self.0) == Some(problem)
    }
}

impl IntoResponse for StepFailure {
    fn into_response(mut self) -> Response {
        // That would send the whole request to the new booking's owner.
        self.0.extensions_mut().remove::<ForwardToOwner>();
        self.0.map(Body::from)
    }
}

/// The route that receives steps from other instances. It is internal, so it has no OpenAPI description.
pub(in crate::http) fn internal_routes() -> Router<SharedState> {
    Router::new().route(STEPS_PATH, post(receive_step))
}

async fn receive_step(State(state): State<SharedState>, request: Request) -> Result<Response, ErrorResponse> {
    forward::read_signed::<AuthorizedStep>(&state, request).await?.run_here(&state).await
}

impl Step {
    /// Runs the step on the owner of `opening`, and returns its JSON response.
    pub(super) async fn run(
        self,
        state: &SharedState,
        opening: &OpeningId,
        actor: &Actor,
        venues: VenueAccess,
    ) -> Result<Result<Map<String, Value>, StepFailure>, Problem> {
        let Actor::Operator(key) = actor else {
            return Err(Problem::forbidden("only staff can exchange bookings"));
        };
        let step = AuthorizedStep { opening: opening.clone(), key: key.to_string(), venues, step: self };

        let response = match forward::ask_owner(state, opening, STEPS_PATH, &step).await? {
            Some(response) => response,
            None => {
                let (head, body) = step.run_here(state).await.into_response().into_parts();
                Response::from_parts(head, body::read(body, body::LARGE_LIMIT_BYTES).await?)
            }
        };

        if !response.status().is_success() {
            return Ok(Err(StepFailure(Box::new(response))));
        }
        serde_json::from_slice(response.body()).map(Ok).map_err(Problem::internal)
    }
}

impl AuthorizedStep {
    async fn run_here(self, state: &SharedState) -> Result<Response, ErrorResponse> {
        let Self { opening, key, venues, step } = self;
        match step {
            Step::Quote(exchange) => {
                let read =
                    Read::new(Priority::High, move |opening| opening.quote_exchange(&venues, &exchange));
                let (quote, _) = state.read(&opening, read).await?;
                Ok(response::json_response(StatusCode::OK, &quote)?)
            }
            // The difference is in the drawer of the till that started the exchange, whichever one finishes it.
            Step::Book { exchange, old } => {
                let UnfinishedExchange { new, order, key } = *exchange;
                let stated = Metadata { method: order.method, ..Metadata::default() };
                let sender = Sender { actor: Actor::Operator(key.into()), venues, stated };
                let command = Command::BookExchange { booking: new.booking, old, order: Box::new(order) };
                Ok(state.decide(opening, None, sender, command).await?)
            }
            Step::Release { hold } => {
                let sender = Sender::at(venues, Actor::Operator(key.into()));
                Ok(state
                    .decide(opening, None, sender, Command::Release { hold, ticket: Ticket::HOUSE })
                    .await?)
            }
            Step::Read { booking } => {
                let read = Read::new(Priority::High, move |opening| opening.booking(&venues, booking));
                let (booking, as_of) = state.read(&opening, read.proving_ownership()).await?;
                Ok(response::respond_with_resource(&booking, as_of)?)
            }
        }
    }
}
