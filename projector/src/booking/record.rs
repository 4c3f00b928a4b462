//! The booking view's record of a booking, and the edits that every store applies to it.

use serde::{Deserialize, Serialize};
use usher_events::event::ExchangeLink;
use usher_events::ids::{BookingId, CheckInId, HoldId, PaymentReference, SeatId, ShowingId, Ticket};
use usher_events::metadata::PaymentMethod;
use usher_events::plan::{Money, SeatLabel};
use usher_events::prices::Fares;
use usher_events::reference::BookingReference;
use usher_events::states::BookingState;
use usher_events::time::Timestamp;
use usher_log::record::Offset;

/// A booking, as stored in the booking view.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingView {
    /// The booking's id.
    pub booking: BookingId,
    /// The queue ticket of the visitor who booked.
    pub ticket: Ticket,
    /// The hold from which the booking was confirmed.
    pub hold: HoldId,
    /// The showing that the seats belong to.
    pub showing: ShowingId,
    /// The seats that are still booked.
    pub seats: Vec<SeatId>,
    /// Whether the booking is active or cancelled.
    pub state: BookingState,
    /// The merchant's reference for the payment.
    pub payment_reference: PaymentReference,
    /// The human-readable booking reference; `None` for bookings made before references existed.
    pub reference: Option<String>,
    /// Whether the payment arrived after the hold had ended.
    pub late: bool,
    /// When the booking was confirmed; `None` in rows written before this field existed.
    pub booked_at: Option<Timestamp>,
    /// Whether the visitor confirmed the booking and no payment has been recorded. The view has no prices, so this
    /// is also true for free seats; see [`Self::amount_due`].
    pub unpaid: bool,
    /// When staff took the payment at the venue.
    pub paid_at: Option<Timestamp>,
    /// How staff took the payment, or settled the difference of the exchange that made the booking.
    pub method: Option<PaymentMethod>,
    /// The booking that this one replaces.
    pub exchanged_from: Option<Box<ExchangeLink>>,
    /// The booking that replaces this one.
    pub exchanged_for: Option<Box<ExchangeLink>>,
    /// The exchange that staff have started, and have neither finished nor undone.
    pub unfinished_exchange: Option<Box<UnfinishedExchange>>,
    /// The booking's check-ins, in the order in which they were reported.
    pub check_ins: Vec<CheckIn>,
    /// The booked seats' ticket types, and any prices that differ from the plan's.
    pub fares: Fares,
    /// The references that the booking had before its door code was replaced.
    pub former_references: Vec<String>,
    /// The log offset of the last change; 0 in rows written before this field existed.
    pub changed: Offset,
}

/// An exchange for a booking in another opening, which may not exist yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnfinishedExchange {
    /// The booking that is to be made.
    pub new: ExchangeLink,
    /// The box office's hold of the new seats.
    pub hold: HoldId,
    /// The new seats.
    pub seats: Vec<SeatId>,
    /// How the difference changed hands.
    pub method: Option<PaymentMethod>,
    /// The name of the staff key that started the exchange.
    pub key: Option<String>,
}

/// A check-in of a booking's guests at a door.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckIn {
    /// When the guests were checked in.
    pub at: Timestamp,
    /// The name of the door.
    pub door: String,
    /// The check-in's id; `None` in rows written before this field existed.
    #[serde(default)]
    pub check_in: Option<CheckInId>,
    /// The seats that were checked in; empty means the whole booking.
    #[serde(default)]
    pub seats: Vec<SeatId>,
}

/// A change of an existing booking.
#[derive(Debug, Clone, PartialEq)]
pub enum BookingEdit {
    /// Replaces the booking's seats and fares. An empty seat list cancels the booking.
    Seats(Vec<SeatId>, Fares),
    /// Transfers check-ins from each pair's old seat to its new seat.
    Moved(Vec<(SeatId, SeatId)>),
    /// Adds a check-in.
    CheckIn(CheckIn),
    /// Removes a check-in that staff undid.
    UndoCheckIn(CheckIn),
    /// Replaces the booking's reference.
    Reference(String),
    /// Records the payment at the venue.
    Paid(Timestamp, Option<PaymentMethod>),
    /// Starts an exchange, or undoes it.
    UnfinishedExchange(Option<Box<UnfinishedExchange>>),
    /// Names the booking that replaces this one.
    ExchangedFor(Box<ExchangeLink>),
}

impl BookingView {
    /// How the whole booking was paid. `None` if it used credit from an exchanged booking, which may have had another method.
    pub(super) fn method_of_whole_payment(&self) -> Option<PaymentMethod> {
        self.method.filter(|_| self.exchanged_from.as_ref().is_none_or(|old| old.credit.is_none()))
    }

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
            BookingEdit::Paid(at, method) => {
                self.unpaid = false;
                self.paid_at = Some(at);
                self.method = method;
            }
            BookingEdit::UnfinishedExchange(exchange) => self.unfinished_exchange = exchange,
            BookingEdit::ExchangedFor(new) => {
                self.unfinished_exchange = None;
                self.exchanged_for = Some(new);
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

    /// Whether `reference` is the booking's current one.
    pub fn has_reference(&self, reference: &BookingReference) -> bool {
        self.reference == Some(reference.to_string())
    }

    /// Returns the amount to pay at the venue, if any. `places` has the labels of the booking's seats.
    pub fn amount_due(&self, places: &[SeatLabel]) -> Option<Money> {
        if !self.unpaid {
            return None;
        }
        let listed_price = |seat: &SeatId| places.iter().find(|place| place.seat == *seat)?.price.clone();
        self.fares.total(&self.seats, listed_price).filter(|total| total.amount > 0)
    }

    fn check_in_count(&self, seat: &SeatId) -> usize {
        self.check_ins
            .iter()
            .filter(|existing| existing.seats.is_empty() || existing.seats.contains(seat))
            .count()
    }

    /// Returns the number of the booking's seats that are checked in.
    pub(crate) fn checked_in_seats(&self) -> usize {
        self.seats.iter().filter(|seat| self.check_in_count(seat) > 0).count()
    }

    /// Returns the highest number of check-ins of any one seat. For a cancelled booking, its former seats
    /// count.
    pub(crate) fn max_check_ins(&self) -> usize {
        let whole = self.check_ins.iter().filter(|existing| existing.seats.is_empty()).count();
        let listed = self.check_ins.iter().flat_map(|existing| &existing.seats);
        let counted = listed.filter(|seat| self.seats.is_empty() || self.seats.contains(seat));
        counted.map(|seat| self.check_in_count(seat)).max().unwrap_or(whole)
    }
}
