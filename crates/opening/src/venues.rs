//! Keeps a key for one venue to that venue's showings.

use usher_events::event::Event;
use usher_events::ids::HoldId;
use usher_events::venues::{VenueAccess, showings_in};

use crate::command::Resource;
use crate::indexes::ShowingIndex;
use crate::{Opening, Refusal};

impl Opening {
    /// The opening's own spelling of the venue `name`. `None` if none of its showings is there.
    pub fn venue_named(&self, name: &str) -> Option<&str> {
        self.lookups().venue_named(name)
    }

    /// Refuses unless `venues` has all of the showings. An opening without showings is at no venue.
    pub fn check_manages(&self, venues: &VenueAccess) -> Result<(), Refusal> {
        let VenueAccess::Only(keys) = venues else { return Ok(()) };
        let manages = match self.inventory.is_empty() {
            true => venues.includes(None),
            false => self.calendar.halls().all(|hall| keys.contains(&hall.venue)),
        };
        if manages { Ok(()) } else { Err(Refusal::OtherVenue) }
    }

    /// Refuses an event that puts a showing, or states a fact, outside `venues`.
    pub(crate) fn check_stays_within(venues: &VenueAccess, event: &Event) -> Result<(), Refusal> {
        let is_nowhere = matches!(event, Event::OpeningScheduled(event) if event.showings.is_empty());
        let of_showings = showings_in(event).iter().map(|showing| showing.venue.as_deref());
        let of_facts = event.hall_facts().into_iter().flat_map(|facts| facts.venues());

        let mut named = of_showings.chain(of_facts).chain(is_nowhere.then_some(None));
        if venues.is_all() || named.all(|venue| venues.includes(venue)) {
            Ok(())
        } else {
            Err(Refusal::OtherVenue)
        }
    }

    /// Runs `act`, unless `resource` lies outside `venues`. That check comes first, because a retry has no event but
    /// still returns its booking, and a refusal may describe one.
    pub(crate) fn within_venues<T>(
        &self,
        venues: &VenueAccess,
        resource: Resource<'_>,
        act: impl FnOnce() -> Result<T, Refusal>,
    ) -> Result<T, Refusal> {
        if venues.is_all() {
            return act();
        }

        let Some(showings) = self.showings_of(resource) else {
            // Facts are checked one by one, and a new opening by its event.
            if self.exists() && !matches!(resource, Resource::Halls) {
                self.check_manages(venues)?;
            }
            return act();
        };
        let is_included = |at: &ShowingIndex| venues.includes(self.inventory.showing(*at).venue.as_deref());
        if !showings.iter().flatten().all(is_included) {
            return Err(Refusal::OtherVenue);
        }

        // A request without a showing may be refused for its unknown id, but must never succeed.
        let outcome = act()?;
        if showings.iter().any(Option::is_some) { Ok(outcome) } else { Err(Refusal::OtherVenue) }
    }

    /// The showing that `resource` belongs to and, if it is to be created, the showing in which its id is in use.
    /// `None` if it belongs to no showing.
    fn showings_of(&self, resource: Resource<'_>) -> Option<[Option<ShowingIndex>; 2]> {
        let Self { inventory, holds, bookings, settlements, .. } = self;
        let of_hold = |hold: HoldId| holds.get(hold).map(|hold| hold.showing());

        Some(match resource {
            Resource::Seats(showing) => [inventory.find(showing), None],
            Resource::NewHold(hold, showing) => [inventory.find(showing), of_hold(hold)],
            Resource::Hold(hold) | Resource::Extension(hold, _) => [of_hold(hold), None],
            Resource::Payment(hold, _, booking) => [of_hold(hold), bookings.showing_of(booking)],
            Resource::Booking(booking) => [bookings.showing_of(booking), None],
            Resource::Replacement { old, hold, new } => [
                old.and_then(|old| bookings.showing_of(old)),
                hold.and_then(of_hold).or(bookings.showing_of(new)),
            ],
            Resource::NewCheckIn(check_in, reference) => {
                [bookings.showing_of_reference(reference), bookings.showing_of_check_in(check_in)]
            }
            Resource::CheckIn(check_in) => [bookings.showing_of_check_in(check_in), None],
            Resource::Refund(refund) => {
                let unbooked = || of_hold(settlements.unbooked_hold(refund)?);
                [bookings.showing_of(refund.booking).or_else(unbooked), None]
            }
            Resource::Opening
            | Resource::Halls
            | Resource::Plan(_)
            | Resource::Showing(_)
            | Resource::Ticket(_)
            | Resource::Wait(_)
            | Resource::Visit(_)
            | Resource::Source(_)
            | Resource::Admission(_) => return None,
        })
    }
}
