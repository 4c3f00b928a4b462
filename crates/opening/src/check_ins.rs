//! The door: each booking comes in once, whichever door it comes to.

use serde::{Deserialize, Serialize};
use usher_events::event::CheckedIn;
use usher_events::ids::{CheckInId, ShowingId};
use usher_events::time::{Timestamp, rfc3339};

use super::schedule::check_text;
use super::{ApplyError, Decision, Opening, Refusal, Resource};

/// The most that are kept of one booking: beyond, a copied ticket is no news.
const MAX_CHECK_INS: usize = 16;
/// The longest name of a door, in characters.
const MAX_DOOR: usize = 60;

/// Guests at a door.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Arrival {
    /// Their booking's reference, or its id where it has none.
    pub reference: String,
    /// The showing that the door is for; none: any.
    pub showing: Option<ShowingId>,
    /// What the door is called.
    pub door: String,
    /// When a door without a network let them in. No part of what makes two commands the
    /// same: a door that got no answer lets them in, and tells that under the same id.
    #[serde(skip)]
    pub entered_at: Option<Timestamp>,
}

/// When and where a booking's guests came in.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct CheckIn {
    /// When.
    #[serde(with = "rfc3339")]
    pub at: Timestamp,
    /// At which door.
    pub door: String,
}

impl Opening {
    /// Lets a booking's guests in, unless they are in. What a door did without a network has
    /// happened, and is written down even so.
    pub(super) fn check_in(
        &self,
        now: Timestamp,
        check_in: CheckInId,
        arrival: &Arrival,
    ) -> Result<Decision, Refusal> {
        let Arrival { reference, showing: expected, door, entered_at } = arrival;
        if door.chars().count() > MAX_DOOR {
            return Err(Refusal::invalid("door", format!("longer than {MAX_DOOR} characters")));
        }
        check_text("door", door)?;
        let booking = self.booking_called(reference).ok_or(Refusal::UnknownBooking)?;
        let found = self.standing_booking(booking)?;
        let showing = self.showings[found.showing as usize].showing.showing.clone();
        if expected.as_ref().is_some_and(|expected| *expected != showing) {
            return Err(Refusal::OtherShowing { showing });
        }
        if let Some(first) = found.check_ins.iter().min_by_key(|known| known.at)
            && (entered_at.is_none() || found.check_ins.len() >= MAX_CHECK_INS)
        {
            return Err(Refusal::AlreadyIn { reference: reference.clone(), first: first.clone() });
        }
        // A phone's clock may be ahead.
        let entered_at = entered_at.map_or(now, |at| at.min(now));
        let (ticket, door) = (found.ticket, door.clone());
        Ok(Decision::Accepted(
            CheckedIn { at: now, check_in, booking, ticket, showing, door, entered_at }.into(),
        ))
    }

    pub(super) fn guests_resource(&self, reference: &str) -> Option<Resource> {
        let booking = self.booking_called(reference)?;
        let found = self.bookings.get(&booking)?;
        Some(Resource::Guests {
            booking,
            reference: found.reference.clone(),
            showing: self.showings.get(found.showing as usize)?.showing.showing.clone(),
            seats: self.hall_of(found.showing as usize)?.ids(&found.seats),
            places: self.places_of(found.showing, &found.seats),
            check_ins: found.check_ins.clone(),
        })
    }

    // --- fold -------------------------------------------------------------

    pub(super) fn checked_in(&mut self, event: &CheckedIn) -> Result<(), ApplyError> {
        let booking = self.bookings.get_mut(&event.booking).ok_or(ApplyError::Booking(event.booking))?;
        booking.check_ins.push(CheckIn { at: event.entered_at, door: event.door.clone() });
        Ok(())
    }
}
