//! The HTTP API for commands.

mod alternatives;
mod beacon;
mod bookings;
mod callers;
mod check_ins;
mod declines;
mod door_codes;
mod exchanges;
pub mod forward;
pub mod gate;
mod halls;
mod heartbeats;
mod holds;
mod joining;
mod members;
mod openapi;
mod opening_control;
mod opening_lookup;
mod openings;
mod passes;
mod payments;
mod policy_schema;
mod problems;
mod rate_limit;
mod receipts;
mod response;
mod seating;
mod sender;
mod showing_changes;
mod showing_fields;
mod showings;
mod sources;
mod stated;
mod ticket_details;
mod tickets;

use std::ops::Deref;
use std::sync::Arc;

use axum::Router;
use axum::middleware::from_fn_with_state;
use axum::response::{ErrorResponse, Response};
use usher_events::ids::{Actor, CommandId, Hash, OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_http::as_of::AsOf;
use usher_http::auth::Keys;
use usher_http::pass::PassKeys;
use usher_http::problem::Problem;
use usher_http::receipt::ReceiptKeys;
use usher_http::request_log::FailureThrottle;
use utoipa::openapi::OpenApi;
use utoipa_axum::router::OpenApiRouter;

pub use beacon::{Round, submit_beacon_as};
pub use forward::Forwarder;
pub use opening_lookup::{WholeOpening, check_whole_opening, look_up_opening, reject_unknown_opening};
pub use openings::schedule_as;
pub use rate_limit::JoinRateLimits;

use alternatives::AlternativeSeatFinder;
use forward::{ForwardingState, HeartbeatRelay};
use sender::Sender;
use usher_opening::{Command, Refusal, Request};
use usher_telemetry::Step;

use crate::claims::Claims;
use crate::draw_keys::DrawKeys;
use crate::writer::{Overloaded, Owner, Read, Reply, Writers};

/// The dependencies of the command routes.
#[derive(Debug, Clone)]
pub struct CommandState {
    /// The handle for submitting commands to the partition writers.
    pub writers: Writers,
    /// The API keys that authorise callers.
    pub keys: Keys,
    /// The keys from which new openings' draw seeds are derived.
    pub draw_keys: Arc<DrawKeys>,
    /// The keys that sign passes.
    pub passes: Arc<PassKeys>,
    /// The keys that sign receipts and door codes.
    pub receipts: Arc<ReceiptKeys>,
    /// The verifier for entry claims.
    pub claims: Arc<Claims>,
    /// The rate limits on joins.
    pub join_rates: Arc<JoinRateLimits>,
}

/// The route state behind one `Arc`, so that a request clones a single handle.
type SharedState = Arc<RouteState>;

/// The state of the command routes. Passing its parts through middleware layers would allocate on every request.
#[derive(Debug)]
struct RouteState {
    command: CommandState,
    alternative_seat_finder: AlternativeSeatFinder,
    /// The connections to other instances, or `None` if there are none.
    forwarder: Option<Forwarder>,
    /// The relay that forwards heartbeats to other instances, or `None` if there are none.
    heartbeat_relay: Option<HeartbeatRelay>,
    /// Limits the log lines of failed commands that arrived in batches.
    batch_failure_throttle: FailureThrottle,
}

impl RouteState {
    /// Whether requests may be forwarded to other instances.
    fn has_forwarding(&self) -> bool {
        self.forwarder.is_some()
    }

    /// The address to which the commands of `opening` are forwarded; none if they are decided here.
    fn remote_owner_address(&self, opening: &OpeningId) -> Option<Arc<str>> {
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
    /// Submits a command to the opening's writer and responds once the decision is durable. `id` is needed
    /// for commands that have no id of their own. The returned future is small, because it does not retain
    /// the command.
    fn decide<S: Into<Sender>>(
        &self,
        opening: OpeningId,
        id: Option<CommandId>,
        sender: S,
        command: Command,
    ) -> impl Future<Output = Result<Response, Problem>> + Send + use<S> {
        let partition = self.writers.partition_of(&opening);
        let reply = self.submit(&opening, id, sender, command);
        async move { response::respond(&opening, partition, reply?.await) }
    }

    /// Reads from the opening on its writer.
    async fn read<T: Send + 'static>(
        &self,
        opening: &OpeningId,
        read: Read<T>,
    ) -> Result<(T, AsOf), ErrorResponse> {
        let partition = self.writers.partition_of(opening);
        match self.writers.read(opening, read).await {
            Ok((value, position)) => Ok((value, AsOf::one(partition, position))),
            Err(reply) => Err(response::respond(opening, partition, reply).into()),
        }
    }

    /// Counts a read that proves a visitor's secret as a heartbeat, like a command.
    fn record_read_by(&self, opening: &OpeningId, actor: &Actor) {
        if let Actor::Visitor(ticket) = actor {
            self.writers.presence().record_request();
            self.writers.record_activity(opening, ticket);
        }
    }

    /// Refuses an opening that this instance, as the partition's owner, knows not to exist. Routes without
    /// credentials call this first, because it puts no load on the writer.
    fn check_opening_known(&self, opening: &OpeningId) -> Result<(), Problem> {
        match self.writers.heartbeat(opening, &Ticket::HOUSE) {
            Some((position, Err(refusal @ Refusal::UnknownOpening))) => {
                let as_of = AsOf::one(self.writers.partition_of(opening), position);
                Err(problems::from_refusal(&refusal).with("as_of", as_of))
            }
            _ => Ok(()),
        }
    }

    fn submit<S: Into<Sender>>(
        &self,
        opening: &OpeningId,
        id: Option<CommandId>,
        sender: S,
        command: Command,
    ) -> Result<impl Future<Output = Result<Reply, Overloaded>> + Send + use<S>, Problem> {
        self.submit_with_digest(opening, id, command.digest(opening), sender, command)
    }

    /// Submits a command whose retries are recognised by `digest`.
    fn submit_with_digest<S: Into<Sender>>(
        &self,
        opening: &OpeningId,
        id: Option<CommandId>,
        digest: Hash,
        sender: S,
        command: Command,
    ) -> Result<impl Future<Output = Result<Reply, Overloaded>> + Send + use<S>, Problem> {
        let Sender { actor, venues, stated } = sender.into();

        // Anyone may join with any ticket. Every other visitor command proves the secret, so it counts as a heartbeat.
        if let Actor::Visitor(ticket) = &actor
            && !matches!(command, Command::Join { .. })
        {
            self.writers.record_activity(opening, ticket);
        }

        let id = id.or_else(|| command.own_id(&digest));
        let Some(id) = id else { return Err(Problem::malformed("an `Idempotency-Key` is required")) };

        let step = Step::request(id, command.name(), !matches!(actor, Actor::Visitor(_)));
        let request = Request {
            id,
            digest,
            actor,
            venues,
            stated,
            now: Timestamp::default(),
            random: rand::random(),
            command,
        };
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

async fn run_in_callers_trace(request: axum::extract::Request, next: axum::middleware::Next) -> Response {
    match usher_telemetry::Caller::from_headers(request.headers()) {
        Some(caller) => caller.scope(next.run(request)).await,
        None => next.run(request).await,
    }
}

fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new()
        .merge(openings::routes())
        .merge(showings::routes())
        .merge(halls::routes())
        .merge(opening_control::routes())
        .merge(gate::api_routes())
        .merge(passes::routes())
        .merge(receipts::routes())
        .merge(beacon::routes())
        .merge(tickets::routes())
        .merge(declines::routes())
        .merge(ticket_details::routes())
        .merge(members::routes())
        .merge(sources::routes())
        .merge(heartbeats::routes())
        .merge(holds::routes())
        .merge(payments::routes())
        .merge(bookings::routes())
        .merge(exchanges::routes())
        .merge(door_codes::routes())
        .merge(check_ins::routes())
}

/// Returns the OpenAPI document of the command routes, for processes that do not serve them.
pub fn openapi_document() -> OpenApi {
    let mut openapi = routes().into_openapi();
    openapi::add_common_documentation(&mut openapi);
    openapi
}

/// Builds the command routes. With a `forwarder`, requests for partitions of other instances are forwarded to
/// their owners.
pub fn router(state: CommandState, forwarder: Option<Forwarder>) -> (Router, OpenApi) {
    let relay = forwarder.clone().map(HeartbeatRelay::new);
    let shared = Arc::new(RouteState {
        command: state.clone(),
        alternative_seat_finder: AlternativeSeatFinder::new(),
        forwarder: forwarder.clone(),
        heartbeat_relay: relay,
        batch_failure_throttle: FailureThrottle::default(),
    });
    let (router, mut openapi) = routes().with_state(Arc::clone(&shared)).split_for_parts();
    openapi::add_common_documentation(&mut openapi);

    // Each layer adds a cost to every request, so add only those that are needed.
    let router = match usher_telemetry::is_enabled() {
        true => router.layer(axum::middleware::from_fn(run_in_callers_trace)),
        false => router,
    };
    let router = match forwarder {
        Some(forwarder) => {
            state.writers.set_remote_asker(halls::remote_asker(forwarder.clone(), Arc::clone(&state.passes)));
            let forwarding = Arc::new(ForwardingState::new(state, forwarder));
            let router = router.layer(from_fn_with_state(forwarding, forward::forward_to_owner));
            let internal =
                forward::routes().merge(exchanges::internal_routes()).merge(halls::internal_routes());
            router.merge(internal.with_state(shared))
        }
        None => router,
    };

    (router, openapi)
}
