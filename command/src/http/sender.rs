//! Who sends a command, at which venues they may act, and what they state about it.

use usher_events::ids::Actor;
use usher_events::metadata::Metadata;
use usher_events::venues::VenueAccess;

use super::stated::Stated;

/// A caller who may act on showings, holds, bookings and refunds, though perhaps only at some venues. The writer
/// compares the venues, so that no change of a showing can come between the comparison and the decision.
#[derive(Clone)]
pub(super) struct Sender {
    pub(super) actor: Actor,
    pub(super) venues: VenueAccess,
    pub(super) stated: Metadata,
}

impl Sender {
    pub(super) fn at(venues: VenueAccess, actor: Actor) -> Self {
        Self { actor, venues, stated: Metadata::default() }
    }

    pub(super) fn is_visitor(&self) -> bool {
        matches!(self.actor, Actor::Visitor(_))
    }

    pub(super) fn is_staff(&self) -> bool {
        matches!(self.actor, Actor::Operator(_))
    }

    pub(super) fn stating(self, Stated(stated): Stated) -> Self {
        Self { stated, ..self }
    }
}

/// A caller who is not restricted to venues: a visitor, a shop, a sales channel, or staff of the whole opening.
impl From<Actor> for Sender {
    fn from(actor: Actor) -> Self {
        Self::at(VenueAccess::All, actor)
    }
}
