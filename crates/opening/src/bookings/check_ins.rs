//! Check-in at the venue. Each booked seat admits one guest, across all doors.

use serde::{Deserialize, Serialize};
use usher_events::event::{CheckInUndone, CheckedIn};
use usher_events::ids::{BookingId, CheckInId, SeatId, ShowingId};
use usher_events::plan::Showing;
use usher_events::time::{Timestamp, rfc3339};

use super::{Booking, Bookings};
use crate::holds::{Holds, MAX_SEATS_PER_HOLD, check_seat_count};
use crate::inventory::Inventory;
use crate::schedule::checks::{check_text, check_time};
use crate::{ApplyError, CommandResult, Decision, Refusal};

/// The limit on check-ins stored for a one-seat booking; each further seat allows one more. Further
/// duplicates would add no evidence of a copied admission ticket.
const MAX_CHECK_INS: usize = 16;
const MAX_DOOR_NAME_CHARS: usize = 60;
/// How long before its start a showing's guests may enter, and for how long after it if its end is not known.
const ENTRY_MARGIN_MS: i64 = 3_600_000;

/// A request to check guests in at a door.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Arrival {
    /// The booking's reference, or its id if it has none.
    pub reference: String,
    /// The showing that the door is for, or `None` for any whose guests may enter now.
    pub showing: Option<ShowingId>,
    /// The door's name.
    pub door: String,
    /// The seats to check in. Empty means all that are not checked in yet.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub seats: Vec<SeatId>,
    /// When an offline scanner let the guests in. It is left out of the command's digest, because a scanner
    /// whose request timed out resends it later with this field and the same id.
    #[serde(skip)]
    pub entered_at: Option<Timestamp>,
    /// Whether to refuse the guests while a payment is due. Like `entered_at`, it is left out of the command's digest.
    #[serde(skip)]
    pub refuses_unpaid: bool,
}

/// The time and door of a check-in.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = CheckInAnswer))]
pub struct CheckIn {
    /// When the guests entered.
    #[serde(with = "rfc3339")]
    #[cfg_attr(
        feature = "schema",
        schema(value_type = String, format = DateTime, example = "2026-03-02T09:41:00Z")
    )]
    pub at: Timestamp,
    /// The door's name.
    #[cfg_attr(feature = "schema", schema(example = "North"))]
    pub door: String,
    /// The check-in's id, which is needed to undo it.
    #[cfg_attr(feature = "schema", schema(value_type = uuid::Uuid))]
    pub check_in: CheckInId,
    /// The seats that were checked in; empty for the whole booking.
    #[cfg_attr(feature = "schema", schema(value_type = Vec<String>, example = json!(["G7"])))]
    pub seats: Vec<SeatId>,
}

impl CheckIn {
    fn covers(&self, seat: &SeatId) -> bool {
        self.seats.is_empty() || self.seats.contains(seat)
    }
}

impl Booking {
    /// Translates the `seats` that a door scanned to the booking's current seats, in case it was moved.
    fn current_seats(&self, seats: &[SeatId], booked: &[SeatId]) -> Vec<SeatId> {
        let mut current = Vec::with_capacity(seats.len());
        for seat in seats {
            let seat = self.moved.get(seat).filter(|_| !booked.contains(seat)).unwrap_or(seat);
            if !current.contains(seat) {
                current.push(seat.clone());
            }
        }
        current
    }

    /// Refuses if any of `seats` is checked in.
    pub(super) fn check_not_checked_in(&self, id: BookingId, seats: &[SeatId]) -> Result<(), Refusal> {
        let earlier = self.check_ins.iter().filter(|known| seats.iter().any(|seat| known.covers(seat)));
        earlier.min_by_key(|known| known.at).map_or(Ok(()), |first| {
            let reference = self.reference.clone().unwrap_or_else(|| id.to_string());
            Err(Refusal::AlreadyIn { reference, first: first.clone() })
        })
    }
}

/// Refuses a ticket for another day or hour, which a check-in would use up.
fn check_entry_time(now: Timestamp, showing: &Showing) -> Result<(), Refusal> {
    let starts_at = showing.starts_at;
    let from = Timestamp(starts_at.0 - ENTRY_MARGIN_MS);
    let until = showing.ends_at.unwrap_or(Timestamp(starts_at.0 + ENTRY_MARGIN_MS));
    if (from..=until).contains(&now) {
        return Ok(());
    }
    Err(Refusal::WrongTime { showing: showing.showing.clone(), starts_at, from, until })
}

impl Bookings {
    /// Checks guests in, unless they are already in. An offline check-in has already happened, so it is recorded
    /// even then, and even if the booking was cancelled or its code replaced meanwhile.
    pub(crate) fn check_in(
        &self,
        now: Timestamp,
        check_in: CheckInId,
        arrival: &Arrival,
        inventory: &Inventory,
        holds: &Holds,
    ) -> Result<Decision, Refusal> {
        let Arrival { reference, showing: expected, door, seats, entered_at, refuses_unpaid } = arrival;
        if door.chars().count() > MAX_DOOR_NAME_CHARS {
            return Err(Refusal::invalid("door", format!("longer than {MAX_DOOR_NAME_CHARS} characters")));
        }
        check_text("door", door)?;
        entered_at.map_or(Ok(()), |at| check_time("at", at.min(now)))?;

        let booking = *self.by_reference.get(reference).ok_or(Refusal::UnknownBooking)?;
        let found = match entered_at {
            Some(_) => self.require(booking)?,
            None => self.require_changeable(self.find_by_reference(reference)?)?,
        };
        let showing = inventory.showing_id(found.showing);
        if expected.as_ref().is_some_and(|expected| *expected != showing) {
            return Err(Refusal::OtherShowing { showing });
        }

        let booked = inventory.seat_ids(found.showing, &found.seats);
        if !seats.is_empty() {
            check_seat_count("seats", seats.len(), MAX_SEATS_PER_HOLD)?;
            inventory.require_seats(&showing, seats)?;
        }

        let mut seats = seats.clone();
        if entered_at.is_some() {
            seats = found.current_seats(&seats, &booked);
        }

        if entered_at.is_none() {
            let others: Vec<SeatId> = seats.iter().filter(|seat| !booked.contains(seat)).cloned().collect();
            if !others.is_empty() {
                return Err(Refusal::UnknownSeats { showing, seats: others });
            }
            if seats.is_empty() {
                seats.extend(
                    booked
                        .iter()
                        .filter(|seat| !found.check_ins.iter().any(|known| known.covers(seat)))
                        .cloned(),
                );
            }
            found.check_not_checked_in(booking, if seats.is_empty() { &booked } else { &seats })?;
            if expected.is_none() {
                check_entry_time(now, inventory.showing(found.showing))?;
            }
            if let Some(due) = found.amount_due(inventory, holds).filter(|_| *refuses_unpaid) {
                return Err(found.payment_due_refusal(booking, due, inventory));
            }
        } else if let Some(first) = found.check_ins.iter().min_by_key(|known| known.at)
            && found.check_ins.len()
                >= MAX_CHECK_INS + booked.len().saturating_sub(1) * usize::from(!seats.is_empty())
        {
            return Err(Refusal::AlreadyIn { reference: reference.clone(), first: first.clone() });
        }

        if seats.len() == booked.len() && seats.iter().all(|seat| booked.contains(seat)) {
            seats.clear();
        }

        // Clamp the entry time, because the scanning phone's clock may be ahead.
        let entered_at = entered_at.map_or(now, |at| at.min(now));
        let ticket = found.ticket;
        let door = door.clone();
        Ok(Decision::Accepted(
            CheckedIn { at: now, check_in, booking, ticket, showing, door, entered_at, seats }.into(),
        ))
    }

    /// Undoes a check-in, so that its guests can come in again.
    pub(crate) fn undo_check_in(
        &self,
        now: Timestamp,
        check_in: CheckInId,
        inventory: &Inventory,
    ) -> Result<Decision, Refusal> {
        let booking = *self.by_check_in.get(&check_in).ok_or(Refusal::UnknownCheckIn)?;
        let found = self.require(booking)?;
        let Some(known) = found.check_ins.iter().find(|known| known.check_in == check_in) else {
            return Ok(Decision::Repeated);
        };
        let ticket = found.ticket;
        let showing = inventory.showing_id(found.showing);
        let door = known.door.clone();
        let entered_at = known.at;
        Ok(Decision::Accepted(
            CheckInUndone { at: now, check_in, booking, ticket, showing, door, entered_at }.into(),
        ))
    }

    pub(crate) fn check_in_result(
        &self,
        check_in: CheckInId,
        inventory: &Inventory,
        holds: &Holds,
    ) -> Option<CommandResult> {
        let booking = *self.by_check_in.get(&check_in)?;
        let found = self.by_id.get(&booking)?;
        Some(CommandResult::Guests {
            booking,
            reference: found.reference.clone(),
            showing: inventory.showing_id(found.showing),
            seats: inventory.hall_of(found.showing)?.seat_ids(&found.seats),
            places: inventory.named_seats(found.showing, &found.seats, &found.fares),
            check_ins: found.check_ins.clone(),
            due: found.amount_due(inventory, holds),
        })
    }

    // --- applying events ---

    pub(crate) fn apply_checked_in(&mut self, event: &CheckedIn) -> Result<(), ApplyError> {
        let booking = self.require_mut(event.booking)?;
        let door = event.door.clone();
        let seats = event.seats.clone();
        booking.check_ins.push(CheckIn { at: event.entered_at, door, check_in: event.check_in, seats });
        self.by_check_in.insert(event.check_in, event.booking);
        Ok(())
    }

    pub(crate) fn check_in_undone(&mut self, event: &CheckInUndone) -> Result<(), ApplyError> {
        let booking = self.require_mut(event.booking)?;
        booking.check_ins.retain(|known| known.check_in != event.check_in);
        Ok(())
    }
}
