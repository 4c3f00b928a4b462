//! Deduplication of commands.

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::{
    BookingConfirmed, Event, HoldExtended, HoldSwapped, PaymentStarted, RefundDue, SeatsHeld,
};
use usher_events::ids::{Actor, CommandId, Hash, Ticket};

use crate::indexes::TicketIndex;
use crate::{Command, Decision, EventEnvelope, Queue, Refusal, Request};

/// The accepted commands whose retries cannot be recognised from other state. The first use of an id wins.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct AcceptedCommands(HashMap<CommandId, AcceptedCommand>);

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
struct AcceptedCommand {
    digest: Hash,
    /// The visitor whose resource the command created or changed.
    visitor: Option<TicketIndex>,
}

impl AcceptedCommands {
    /// The outcome of a retry, or of a client's id that is reused with other content. `None` for a new command.
    pub(crate) fn duplicate_outcome(
        &self,
        request: &Request,
        queue: &Queue,
    ) -> Option<Result<Decision, Refusal>> {
        let earlier = self.0.get(&request.id)?;
        if earlier.digest == request.digest {
            return Some(Ok(Decision::Repeated));
        }
        if !request.command.has_chosen_id() {
            return None;
        }
        let is_own = match &request.actor {
            Actor::Visitor(ticket) => earlier.visitor.is_some() && queue.find(ticket) == earlier.visitor,
            _ => true,
        };
        Some(Err(if is_own { Refusal::IdReused } else { Refusal::IdInUse }))
    }

    pub(crate) fn is_retry(&self, request: &Request) -> bool {
        self.0.get(&request.id).is_some_and(|earlier| earlier.digest == request.digest)
    }

    pub(crate) fn record(&mut self, fact: &EventEnvelope, queue: &Queue) {
        if Command::needs_deduplication(&fact.event) {
            let visitor = resource_owner(&fact.event).and_then(|ticket| queue.find(ticket));
            self.0.entry(fact.command_id).or_insert(AcceptedCommand { digest: fact.digest, visitor });
        }
    }
}

/// The ticket that owns the hold or booking in `event`. If the command's id is reused, this visitor gets
/// `IdReused` and others get `IdInUse`.
fn resource_owner(event: &Event) -> Option<&Ticket> {
    let (Event::SeatsHeld(SeatsHeld { ticket, .. })
    | Event::HoldSwapped(HoldSwapped { ticket, .. })
    | Event::HoldExtended(HoldExtended { ticket, .. })
    | Event::PaymentStarted(PaymentStarted { ticket, .. })
    | Event::BookingConfirmed(BookingConfirmed { ticket, .. })
    | Event::RefundDue(RefundDue { ticket, .. })) = event
    else {
        return None;
    };
    Some(ticket)
}
