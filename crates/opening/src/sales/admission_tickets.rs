//! Reads the admission tickets of bookings, for their owners and for doors.

use usher_events::halls::ASSUMED_LENGTH_MS;
use usher_events::ids::{Actor, BookingId, Hash};
use usher_events::time::Timestamp;
use usher_events::venues::VenueAccess;

use crate::command::Resource;
use crate::{AdmissionTicket, Opening, Refusal};

impl Opening {
    /// The admission ticket of a booking that is not cancelled.
    pub fn admission_ticket(&self, booking: BookingId) -> Result<AdmissionTicket, Refusal> {
        self.bookings.admission_ticket(booking, &self.inventory, &self.holds)
    }

    /// Like [`Self::admission_ticket`], but only if `actor` may manage the booking, and may act at its venue.
    pub fn admission_ticket_for(
        &self,
        actor: &Actor,
        venues: &VenueAccess,
        booking: BookingId,
    ) -> Result<AdmissionTicket, Refusal> {
        self.within_venues(venues, Resource::Booking(booking), || {
            self.check_booking_access(actor, booking)?;
            self.admission_ticket(booking)
        })
    }

    /// Finds the booking that a door code stands for. If the code names its `booking`, no other one counts: after a
    /// restore, the code's reference may have gone to another booking.
    pub fn booking_with_code(
        &self,
        reference: &str,
        booking: Option<BookingId>,
    ) -> Result<BookingId, Refusal> {
        match (self.bookings.find_by_reference(reference), booking) {
            (Ok(found), Some(own)) if found != own => Err(Refusal::UnknownBooking),
            (Err(Refusal::CodeReplaced), Some(own)) if self.bookings.showing_of(own).is_none() => {
                Err(Refusal::UnknownBooking)
            }
            (found, _) => found,
        }
    }

    /// Whether the opening has bookings, and a showing that has not ended. Their references may then admit guests.
    pub fn has_valid_references(&self, now: Timestamp) -> bool {
        let mut ends = self.inventory.all_showings().map(|showing| {
            showing.ends_at.unwrap_or(Timestamp(showing.starts_at.0.saturating_add(ASSUMED_LENGTH_MS)))
        });

        !self.bookings.is_empty() && ends.any(|end| now < end)
    }

    /// The admission tickets from all visits of `subject`, earliest showing first.
    pub fn member_tickets(&self, subject: &Hash) -> Vec<AdmissionTicket> {
        let mut tickets: Vec<AdmissionTicket> = self
            .subjects
            .tickets_of(subject)
            .flat_map(|at| self.bookings.made_with(self.queue.ticket_at(at)))
            .filter_map(|booking| self.admission_ticket(*booking).ok())
            .collect();

        tickets.sort_by_key(|ticket| (ticket.starts_at, ticket.booking));
        tickets
    }
}
