//! Bookings as their guests see them.

use usher_events::ids::{BookingId, SeatId, ShowingId, Ticket};
use usher_events::plan::Money;
use usher_events::time::Timestamp;

use super::{Bookings, CheckIn};
use crate::Refusal;
use crate::holds::Holds;
use crate::inventory::{Inventory, NamedSeats};

/// What anyone who has a booking's door code may know. It names no queue ticket, hold or payment.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs, reason = "fields are named as in the HTTP responses and the events")]
pub struct AdmissionTicket {
    pub booking: BookingId,
    pub reference: Option<String>,
    pub showing: ShowingId,
    pub starts_at: Timestamp,
    pub seats: Vec<SeatId>,
    pub places: NamedSeats,
    pub due: Option<Money>,
    pub check_ins: Vec<CheckIn>,
}

impl Bookings {
    pub(crate) fn is_empty(&self) -> bool {
        self.by_id.is_empty()
    }

    /// The bookings that were made with a queue ticket, including cancelled ones.
    pub(crate) fn made_with(&self, ticket: Ticket) -> &[BookingId] {
        self.by_ticket.get(&ticket).map_or(&[], Vec::as_slice)
    }

    /// Refuses a cancelled booking, which admits nobody.
    pub(crate) fn admission_ticket(
        &self,
        booking: BookingId,
        inventory: &Inventory,
        holds: &Holds,
    ) -> Result<AdmissionTicket, Refusal> {
        let found = self.require_active(booking)?;
        Ok(AdmissionTicket {
            booking,
            reference: found.reference.clone(),
            showing: inventory.showing_id(found.showing),
            starts_at: inventory.showing(found.showing).starts_at,
            seats: inventory.seat_ids(found.showing, &found.seats),
            places: inventory.named_seats(found.showing, &found.seats, &found.fares),
            due: found.amount_due(inventory, holds),
            check_ins: found.check_ins.clone(),
        })
    }
}
