//! Runs rules on the writer that [`Command`] has no variant for. That enum is exhaustive, so a new variant would break
//! other programs.

use std::fmt;

use usher_events::event::Event;
use usher_events::metadata::Metadata;
use usher_opening::{Command, Decision, Opening, Refusal, Request};

use super::metadata;
use super::reply_to::ReplyTo;

/// How a partition decides a request from the caller `T`.
pub(super) type Decider<T> = fn(&T, &Opening, &Request) -> Result<Decision, Refusal>;

/// How a partition finds the timer command that follows an accepted or repeated request from the caller `T`.
pub(super) type FollowUpFinder<T> = fn(&T, &Opening, &Request) -> Option<Command>;

/// How a partition finds the metadata for the event that a request from the caller `T` produced.
pub(super) type MetadataFinder<T> = fn(&T, &Opening, &Request, &Event) -> Metadata;

type FollowUp = fn(&Opening, &Request) -> Option<Command>;

type Decide = dyn Fn(&Opening, &Request) -> Result<Decision, Refusal> + Send + Sync;

/// Replaces [`Opening::decide`] for one request. It runs again if the tenure ends before the reply.
pub(crate) struct CustomDecision {
    decide: Box<Decide>,
    follow_up: Option<FollowUp>,
    stated: Metadata,
}

impl CustomDecision {
    pub(crate) fn new(
        decide: impl Fn(&Opening, &Request) -> Result<Decision, Refusal> + Send + Sync + 'static,
    ) -> Self {
        Self { decide: Box::new(decide), follow_up: None, stated: Metadata::default() }
    }

    /// Adds what the sender stated. It is not part of the command's digest, so a retry may state something else.
    pub(crate) fn stating(self, stated: Metadata) -> Self {
        Self { stated, ..self }
    }

    /// Adds a timer command that runs after the request, before any other. The reply reflects both. They are separate
    /// records, so `follow_up` also runs after a retry, in case only the first was stored.
    pub(crate) fn followed_by(self, follow_up: FollowUp) -> Self {
        Self { follow_up: Some(follow_up), ..self }
    }
}

impl fmt::Debug for CustomDecision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("CustomDecision")
    }
}

impl ReplyTo {
    pub(super) fn decide(&self, opening: &Opening, request: &Request) -> Result<Decision, Refusal> {
        match self.custom_decision() {
            Some(CustomDecision { decide, .. }) => decide(opening, request),
            None => opening.decide(request),
        }
    }

    pub(super) fn follow_up(&self, opening: &Opening, request: &Request) -> Option<Command> {
        self.custom_decision()?.follow_up?(opening, request)
    }

    pub(super) fn metadata(&self, opening: &Opening, request: &Request, event: &Event) -> Metadata {
        self.custom_decision()
            .map(|decision| metadata::to_record(&decision.stated, &request.actor, opening, event))
            .unwrap_or_default()
    }
}
