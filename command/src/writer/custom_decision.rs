//! Runs reads and rules on the writer that [`Command`] has no variant for. That enum is exhaustive, so a new variant
//! would break other programs.

use std::fmt;
use std::sync::Arc;

use parking_lot::Mutex;
use usher_events::event::Event;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::metadata::Metadata;
use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_opening::{Command, Decision, Opening, Refusal, Request};

use super::mailbox::ReplyTo;
use super::{Overloaded, Priority, Reply, Writers, metadata};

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
        match &self.custom_decision {
            Some(CustomDecision { decide, .. }) => decide(opening, request),
            None => opening.decide(request),
        }
    }

    pub(super) fn follow_up(&self, opening: &Opening, request: &Request) -> Option<Command> {
        self.custom_decision.as_ref()?.follow_up?(opening, request)
    }

    pub(super) fn metadata(&self, opening: &Opening, request: &Request, event: &Event) -> Metadata {
        let decision = self.custom_decision.as_ref();
        decision
            .map(|decision| metadata::to_record(&decision.stated, &request.actor, opening, event))
            .unwrap_or_default()
    }
}

impl Writers {
    /// Runs `read` on the opening's writer, and returns its result once the state that it saw is durable. A failure
    /// is the reply that a command would have got.
    ///
    /// A read appends no record to prove ownership. Like a view's result, it holds at the returned position.
    pub(crate) async fn read<T: Send + 'static>(
        &self,
        opening: &OpeningId,
        priority: Priority,
        read: impl Fn(&Opening) -> Result<T, Refusal> + Send + Sync + 'static,
    ) -> Result<(T, Offset), Result<Reply, Overloaded>> {
        let result = Arc::new(Mutex::new(None));
        let writers_result = Arc::clone(&result);
        let decision = CustomDecision::new(move |opening, request| {
            if opening.is_archived(request.now) {
                return Err(Refusal::Archived { over_at: opening.over_at() });
            }
            *writers_result.lock() = Some(read(opening)?);
            Ok(Decision::Repeated)
        });

        // This command is never decided. It only selects the mailbox in which the read waits.
        let placeholder = match priority {
            Priority::High => Command::AskSubjects,
            Priority::Low => Command::AskReceipt { ticket: Ticket::HOUSE },
        };
        let request = Request::for_timer(opening, placeholder, Timestamp::default(), Timestamp::default());

        match self.decide_with(opening.clone(), request, Some(decision)).await {
            Ok(Reply::Done { position, .. }) => {
                Ok((result.lock().take().ok_or(Ok(Reply::Unknown))?, position))
            }
            failure => Err(failure),
        }
    }
}
