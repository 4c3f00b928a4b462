//! A booking in a view, and how it changes. Every store applies the same edits.

use serde::{Deserialize, Serialize};
use usher_events::ids::{BookingId, CheckInId, HoldId, PaymentReference, SeatId, ShowingId, Ticket};
use usher_events::prices::Fares;
use usher_events::states::BookingState;
use usher_events::time::Timestamp;

/// A booking.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingView {
    /// The booking.
    pub booking: BookingId,
    /// Whose.
    pub ticket: Ticket,
    /// The hold that became it.
    pub hold: HoldId,
    /// Of which showing.
    pub showing: ShowingId,
    /// The seats that are still booked.
    pub seats: Vec<SeatId>,
    /// What it is.
    pub state: BookingState,
    /// The merchant's payment.
    pub payment_reference: PaymentReference,
    /// What people read out; none for bookings older than references.
    pub reference: Option<String>,
    /// Whether the payment came after the hold's end.
    pub late: bool,
    /// When; none in tables that are older than this field.
    pub booked_at: Option<Timestamp>,
    /// When its guests came in, in the order in which the doors told it.
    pub check_ins: Vec<CheckIn>,
    /// Ticket types, and amounts that differ from the plan's prices.
    pub fares: Fares,
    /// What it was called before its code was replaced.
    pub former_references: Vec<String>,
}

/// Guests of a booking came in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckIn {
    /// When.
    pub at: Timestamp,
    /// Where.
    pub door: String,
    /// Its id; none in tables that are older than this field.
    #[serde(default)]
    pub check_in: Option<CheckInId>,
    /// Whose; empty for the whole booking.
    #[serde(default)]
    pub seats: Vec<SeatId>,
}

/// A change of an existing booking.
#[derive(Debug, Clone, PartialEq)]
pub enum BookingEdit {
    /// It has these seats now; with none it is cancelled.
    Seats(Vec<SeatId>, Fares),
    /// The guest of each first seat sits in the second now.
    Moved(Vec<(SeatId, SeatId)>),
    /// Guests came in.
    CheckIn(CheckIn),
    /// Staff undid that.
    UndoCheckIn(CheckIn),
    /// It has a new reference.
    Reference(String),
}

impl BookingView {
    pub(super) fn edit(&mut self, edit: BookingEdit) {
        match edit {
            BookingEdit::Seats(seats, fares) => {
                self.state = if seats.is_empty() { BookingState::Cancelled } else { BookingState::Booked };
                (self.seats, self.fares) = (seats, fares);
            }
            BookingEdit::Moved(pairs) => {
                for seat in self.check_ins.iter_mut().flat_map(|check_in| &mut check_in.seats) {
                    if let Some((_, new)) = pairs.iter().find(|(old, _)| old == seat) {
                        *seat = new.clone();
                    }
                }
            }
            BookingEdit::CheckIn(check_in) => self.check_ins.push(check_in),
            BookingEdit::UndoCheckIn(undone) => {
                let is_undone = |existing: &CheckIn| match existing.check_in {
                    Some(_) => existing.check_in == undone.check_in,
                    None => existing.at == undone.at && existing.door == undone.door,
                };
                if let Some(at) = self.check_ins.iter().position(is_undone) {
                    self.check_ins.remove(at);
                }
            }
            BookingEdit::Reference(reference) => {
                let former = self.reference.replace(reference);
                self.former_references.push(former.unwrap_or_else(|| self.booking.to_string()));
            }
        }
    }

    fn check_in_count(&self, seat: &SeatId) -> usize {
        self.check_ins
            .iter()
            .filter(|existing| existing.seats.is_empty() || existing.seats.contains(seat))
            .count()
    }

    /// How many of its seats are checked in.
    pub fn checked_in_seats(&self) -> usize {
        self.seats.iter().filter(|seat| self.check_in_count(seat) > 0).count()
    }

    /// How often the most used seat was checked in. For a cancelled booking, that includes its former seats.
    pub fn max_check_ins(&self) -> usize {
        let whole = self.check_ins.iter().filter(|existing| existing.seats.is_empty()).count();
        let listed = self.check_ins.iter().flat_map(|existing| &existing.seats);
        let counted = listed.filter(|seat| self.seats.is_empty() || self.seats.contains(seat));
        counted.map(|seat| self.check_in_count(seat)).max().unwrap_or(whole)
    }
}
