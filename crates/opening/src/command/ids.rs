//! A command's id, and whether it is stored.

use usher_events::ids::{CommandId, ExtensionId, Hash, OpeningId};
use usher_events::time::Timestamp;
use uuid::Uuid;

use super::Command;
use super::declaration::IdSource;

impl Command {
    /// The command's id, if it comes from the client's resource id or from the request's digest. `None` if it
    /// needs an `Idempotency-Key`, or for `Schedule`.
    pub fn own_id(&self, digest: &Hash) -> Option<CommandId> {
        match self.declaration().id {
            IdSource::Chosen(id) => Some(CommandId(id)),
            IdSource::Digest => Some(derived_id(digest)),
            IdSource::Key | IdSource::OpeningId => None,
        }
    }

    /// Whether the sender chose the command's id. Only then is reuse with other content refused: derived ids
    /// are predictable, so an attacker could otherwise block a command by using its id first.
    pub(crate) fn has_chosen_id(&self) -> bool {
        matches!(self.declaration().id, IdSource::Chosen(_) | IdSource::Key)
    }

    /// A timer command's id, derived from the opening, the command's name and its due time.
    pub fn timer_id(&self, opening: &OpeningId, due: Timestamp) -> CommandId {
        let mut hasher = blake3::Hasher::new();
        hasher.update(opening.as_str().as_bytes()).update(b"\0").update(self.name().as_bytes());
        hasher.update(&due.0.to_le_bytes());
        // A cancelled showing's bookings are all cancelled at one time, so only the booking makes each id unique.
        if let Self::CallOff { booking } = self {
            hasher.update(booking.0.as_bytes());
        }
        if let Self::WithholdSeats { random } = self {
            hasher.update(&random.to_le_bytes());
        }
        if let Self::ServiceSeats { step } = self {
            hasher.update(&step.to_le_bytes());
        }
        // An opening can get two new halls in one millisecond.
        if matches!(self, Self::InheritSeats { .. }) {
            hasher.update(&self.digest(opening).0);
        }
        derived_id(&Hash(hasher.finalize().into()))
    }

    /// Whether the command behind `event` must be stored for deduplication. That is unnecessary for timer
    /// commands, and if the ticket's or hold's state already identifies a retry.
    pub(crate) fn needs_deduplication(event: &usher_events::event::Event) -> bool {
        use usher_events::event::Event::*;
        !matches!(
            event,
            VisitorJoined(_)
                | TicketMoved(_)
                | VisitorLeft(_)
                | VisitorsReturned(_)
                | VisitorsWentAway(_)
                | VisitorEntered(_)
                | VisitsEnded(_)
                | VisitorWaitlisted(_)
                | VisitorsRequeued(_)
                | VenueWaitStarted(_)
                | VenueWaitStopped(_)
                | VisitorsCalled(_)
                | CallsEnded(_)
                | TicketsAbandoned(_)
                | TicketsRemoved(_)
                | SourceRuled(_)
                | LobbyClosed(_)
                | DrawHeld(_)
                | OpeningOpened(_)
                | AdmissionsExpired(_)
                | HoldsExpired(_)
                | HoldReleased(_)
                | PaymentEnded(_)
                | RefundPaid(_)
                | RefundFailed(_)
                | RefusalsCounted(_)
        ) && !matches!(event, SeatsUnblocked(unblocked) if !unblocked.by_hand)
            && !matches!(event, SeatsBlocked(blocked) if blocked.until.is_some())
            && !matches!(event, VisitorsAdmitted(admitted) if admitted.admission.is_none())
            && !matches!(event, HoldExtended(extended) if extended.extension == ExtensionId::FOR_PAYMENT)
    }
}

/// The id of the command that schedules `opening`. Opening ids are never reused, so it is derived from the id
/// alone.
pub fn schedule_id(opening: &OpeningId) -> CommandId {
    derived_id(&Hash(blake3::hash(opening.as_str().as_bytes()).into()))
}

fn derived_id(digest: &Hash) -> CommandId {
    let mut bytes = [0; 16];
    bytes.copy_from_slice(&digest.0[..16]);
    CommandId(Uuid::new_v8(bytes))
}
