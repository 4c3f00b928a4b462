//! Submits the commands that a key for one venue may send, and keeps them to its venues.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use axum::response::Response;
use usher_events::ids::{Actor, CommandId, OpeningId};
use usher_events::metadata::Metadata;
use usher_http::auth::venues::VenueAccess;
use usher_http::problem::Problem;
use usher_opening::internal::affected_showings;
use usher_opening::{Command, Decision, Opening, Refusal, Request};

use super::stated::Stated;
use super::{CommandState, response};
use crate::writer::{CustomDecision, Overloaded, Reply};

type Rules = fn(&Opening, &Request) -> Result<Decision, Refusal>;

/// A caller who may act on showings, holds, bookings and refunds, though perhaps only at some venues.
pub(super) struct Sender {
    actor: Actor,
    venues: VenueAccess,
    stated: Metadata,
    rules: Option<Rules>,
}

impl Sender {
    pub(super) fn at(venues: VenueAccess, actor: Actor) -> Self {
        Self { actor, venues, stated: Metadata::default(), rules: None }
    }

    /// A visitor, a shop or a sales channel. None of them is ever restricted to venues.
    pub(super) fn anywhere(actor: Actor) -> Self {
        Self::at(VenueAccess::All, actor)
    }

    pub(super) fn is_visitor(&self) -> bool {
        matches!(self.actor, Actor::Visitor(_))
    }

    pub(super) fn is_merchant(&self) -> bool {
        matches!(self.actor, Actor::Merchant(_))
    }

    pub(super) fn is_staff(&self) -> bool {
        matches!(self.actor, Actor::Operator(_))
    }

    /// The caller as the log records it.
    pub(super) fn actor_header(&self) -> String {
        self.actor.header().into()
    }

    pub(super) fn stating(self, Stated(stated): Stated) -> Self {
        Self { stated, ..self }
    }

    /// Has `rules` decide the command, in place of [`Opening::decide`].
    pub(super) fn under_rules(self, rules: Rules) -> Self {
        Self { rules: Some(rules), ..self }
    }

    /// Like [`CommandState::decide`].
    pub(super) fn decide(
        self,
        state: &CommandState,
        opening: OpeningId,
        id: Option<CommandId>,
        command: Command,
    ) -> impl Future<Output = Result<Response, Problem>> + Send + use<> {
        let partition = state.writers.partition_of(&opening);
        let reply = self.submit(state, &opening, id, command);

        async move { response::respond(&opening, partition, reply.await?) }
    }

    /// Like [`CommandState::submit`]. The writer compares the venues, so that no change of a showing can come between
    /// the comparison and the decision.
    pub(super) fn submit(
        self,
        state: &CommandState,
        opening: &OpeningId,
        id: Option<CommandId>,
        command: Command,
    ) -> impl Future<Output = Result<Result<Reply, Overloaded>, Problem>> + Send + use<> {
        let Self { actor, venues, stated, rules } = self;
        let decide = rules.unwrap_or(Opening::decide);

        // `Refusal` is exhaustive and cannot express the denial, so the writer reports it through this flag.
        let is_denied = (!venues.is_all()).then(Arc::<AtomicBool>::default);
        let decision = match is_denied.clone() {
            Some(is_denied) => Some(CustomDecision::new(move |opening, request| {
                let decision = decide_at(&venues, decide, opening, request);
                is_denied.store(decision.is_none(), Ordering::Relaxed);
                decision.unwrap_or(Ok(Decision::Already))
            })),
            None => (rules.is_some() || !stated.is_empty()).then(|| CustomDecision::new(decide)),
        };
        let reply = state.submit_with(opening, id, actor, command, decision.map(|it| it.stating(stated)));

        async move {
            let reply = reply?.await;
            let is_denied = is_denied.is_some_and(|it| it.load(Ordering::Relaxed));

            match reply {
                Ok(Reply::Done { .. }) if is_denied => Err(VenueAccess::denial()),
                reply => Ok(reply),
            }
        }
    }
}

/// Decides `request`, or returns `None` if it concerns anything outside `venues`. That check comes first, because a
/// retry has no event but still returns its booking, and a refusal may describe one.
fn decide_at(
    venues: &VenueAccess,
    decide: Rules,
    opening: &Opening,
    request: &Request,
) -> Option<Result<Decision, Refusal>> {
    let showings = affected_showings(opening, &request.command);
    if !showings.iter().all(|showing| venues.includes(showing.venue.as_deref())) {
        return None;
    }

    // A command without a showing may be refused for its unknown id, but must never succeed.
    Some(decide(opening, request)).filter(|decision| decision.is_err() || !showings.is_empty())
}
