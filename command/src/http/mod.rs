//! The HTTP of commands.

mod alternatives;
mod beacon;
mod bookings;
mod callers;
mod check_ins;
mod door_codes;
mod forward;
pub mod gate;
mod heartbeats;
mod holds;
mod joining;
mod openapi;
mod opening_control;
mod openings;
mod passes;
mod payments;
mod problems;
mod rate_limit;
mod receipts;
mod response;
mod seating;
mod showings;
mod sources;
mod tickets;

use std::ops::Deref;
use std::sync::Arc;

use axum::Router;
use axum::middleware::from_fn_with_state;
use axum::response::Response;
use usher_events::ids::{Actor, CommandId, OpeningId};
use usher_events::time::Timestamp;
use usher_http::auth::Keys;
use usher_http::pass::PassKeys;
use usher_http::problem::Problem;
use usher_http::receipt::ReceiptKeys;
use utoipa::openapi::OpenApi;
use utoipa_axum::router::OpenApiRouter;

#[allow(deprecated)]
pub use crate::deprecated::JoinRates;
pub use beacon::{Round, submit_beacon_as};
pub use forward::Forwarder;
pub use openings::schedule_as;
pub use rate_limit::JoinRateLimits;

use alternatives::AlternativeSeatFinder;
use forward::{ForwardingState, HeartbeatRelay};
use usher_opening::{Command, Request};
use usher_trace::Step;

use crate::claims::Claims;
pub use crate::deprecated::http::*;
use crate::draw_keys::DrawKeys;
use crate::writer::{Overloaded, Owner, Reply, Writers};

/// What the routes of commands need.
#[derive(Debug, Clone)]
pub struct CommandState {
    /// The way to the writers.
    pub writers: Writers,
    /// Who may do what.
    pub keys: Keys,
    /// What new openings commit to.
    pub draw_keys: Arc<DrawKeys>,
    /// What passes are signed with.
    pub passes: Arc<PassKeys>,
    /// What receipts are signed with, where some are given.
    pub receipts: Option<Arc<ReceiptKeys>>,
    /// What entry claims are checked with.
    pub claims: Arc<Claims>,
    /// How many joins are taken.
    pub join_rates: Arc<JoinRateLimits>,
}

/// What each request is given: one handle, instead of one for each part.
type SharedState = Arc<RouteState>;

/// The caller's state, and what the routes add to it. As layers, these would cost allocations on every request.
#[derive(Debug)]
struct RouteState {
    command: CommandState,
    alternatives: AlternativeSeatFinder,
    /// None if there are no other instances.
    relay: Option<HeartbeatRelay>,
}

impl RouteState {
    /// Whether the forwarding layer is in front of the routes.
    fn has_forwarding(&self) -> bool {
        self.relay.is_some()
    }

    /// The address to which the commands of `opening` are forwarded; none if they are decided here.
    fn other_owner(&self, opening: &OpeningId) -> Option<Arc<str>> {
        match self.has_forwarding().then(|| self.writers.owner(opening))? {
            Owner::Other(address) => Some(address),
            Owner::Me | Owner::Nobody => None,
        }
    }
}

impl Deref for RouteState {
    type Target = CommandState;

    fn deref(&self) -> &CommandState {
        &self.command
    }
}

impl CommandState {
    /// Has the opening's writer decide, and answers when it is durable. `id`
    /// is for commands whose resource does not name them. What waits is small:
    /// it keeps nothing of the command.
    fn decide(
        &self,
        opening: OpeningId,
        id: Option<CommandId>,
        actor: Actor,
        command: Command,
    ) -> impl Future<Output = Result<Response, Problem>> + Send + use<> {
        let partition = self.writers.partition_of(&opening);
        let reply = self.submit(&opening, id, actor, command);
        async move { response::respond(&opening, partition, reply?.await) }
    }

    fn submit(
        &self,
        opening: &OpeningId,
        id: Option<CommandId>,
        actor: Actor,
        command: Command,
    ) -> Result<impl Future<Output = Result<Reply, Overloaded>> + Send + use<>, Problem> {
        let digest = command.digest(opening);
        let id = id.or_else(|| command.own_id(&digest));
        let Some(id) = id else { return Err(Problem::malformed("an `Idempotency-Key` is required")) };
        // Anyone may join with any ticket; every other command shows a secret.
        let joins = matches!(command, Command::Join { .. } | Command::JoinWith { .. });
        if let (Actor::Visitor(ticket), false) = (&actor, joins) {
            self.writers.record_activity(opening, ticket);
        }
        let step = Step::request(id, command.name(), !matches!(actor, Actor::Visitor(_)));
        let request = Request { id, digest, actor, now: Timestamp::default(), command };
        let deciding = self.writers.decide(opening.clone(), request);
        Ok(async move {
            let reply = deciding.await;
            if let Some(step) = step {
                let outcome = reply.as_ref().map_or("overloaded", Reply::outcome);
                step.end(outcome, matches!(reply, Ok(Reply::Unknown) | Err(Overloaded)));
            }
            reply
        })
    }
}

async fn in_callers_trace(request: axum::extract::Request, next: axum::middleware::Next) -> Response {
    match usher_trace::Caller::from_headers(request.headers()) {
        Some(caller) => caller.scope(next.run(request)).await,
        None => next.run(request).await,
    }
}

fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new()
        .merge(openings::routes())
        .merge(showings::routes())
        .merge(opening_control::routes())
        .merge(passes::routes())
        .merge(receipts::routes())
        .merge(beacon::routes())
        .merge(tickets::routes())
        .merge(sources::routes())
        .merge(heartbeats::routes())
        .merge(holds::routes())
        .merge(payments::routes())
        .merge(bookings::routes())
        .merge(door_codes::routes())
        .merge(check_ins::routes())
}

/// What the routes of commands say of themselves, for whoever does not have them.
pub fn openapi_document() -> OpenApi {
    let mut openapi = routes().into_openapi();
    openapi::complete(&mut openapi);
    openapi
}

/// The routes of commands. With a `forwarder`, requests for partitions of
/// other instances are passed on to them.
pub fn router(state: CommandState, forwarder: Option<Forwarder>) -> (Router, OpenApi) {
    let relay = forwarder.clone().map(HeartbeatRelay::new);
    let shared =
        Arc::new(RouteState { command: state.clone(), alternatives: AlternativeSeatFinder::new(), relay });
    let (router, mut openapi) = routes().with_state(Arc::clone(&shared)).split_for_parts();
    openapi::complete(&mut openapi);
    // A layer costs something on each request: there are those that do something.
    let router = match usher_trace::is_enabled() {
        true => router.layer(axum::middleware::from_fn(in_callers_trace)),
        false => router,
    };
    let router = match forwarder {
        Some(forwarder) => {
            let forwarding = Arc::new(ForwardingState::new(state, forwarder));
            let router = router.layer(from_fn_with_state(forwarding, forward::forward_to_owner));
            router.merge(forward::routes().with_state(shared))
        }
        None => router,
    };
    (router, openapi)
}
