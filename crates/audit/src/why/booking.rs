//! What happened to held seats and their payments.

use usher_events::event::RefundReason;
use usher_events::ids::{ActedBy, BookingId};
use usher_events::reference::BookingReference;

use super::{Explainer, Statement, Story, Unknown};
use crate::history::{Booking, End, Later, Refund, Stay};

impl Explainer<'_> {
    /// The payment that `name` means: by the reference that people read out, by
    /// the booking's id, or by the shop's own reference.
    pub fn booking(&self, name: &str) -> Result<Story, Unknown> {
        let sales = &self.history.sales;
        let reference = name.parse::<BookingReference>().map(|reference| reference.to_string()).ok();
        let is_it = |booking: &&Booking| {
            booking.reference.is_some() && booking.reference == reference
                || sales.later.get(&booking.id).into_iter().flatten().any(|(.., later)| {
                    matches!(later, Later::CodeReplaced(new) if reference.as_deref() == Some(new))
                })
                || booking.id.to_string() == name.to_lowercase()
                || booking.payment.as_str() == name
        };
        let refunded = |refund: &&Refund| {
            refund.payment.as_str() == name || refund.booking.to_string() == name.to_lowercase()
        };
        let hold = sales.bookings.iter().find(is_it).map(|booking| booking.hold);
        let hold = hold.or_else(|| sales.refunds.iter().find(refunded).map(|refund| refund.hold));
        let hold = hold.ok_or_else(|| Unknown::Booking(name.to_owned()))?;
        let mut told = self.hold(hold);
        told.sort_by_key(|told| told.when);
        let visitor = sales.hold_of(hold).visitor;
        let ends = visitor.and_then(|at| self.history.visitors.get(at as usize)).map(|visitor| {
            format!(
                "All about who it is:\n  usher audit why --opening {} --ticket {}",
                self.opening(),
                visitor.ticket
            )
        });
        let title = format!("`{name}` in `{}` is of {}.", self.opening(), self.visitor(visitor));
        Ok(Story { title, told, ends: ends.into_iter().collect() })
    }

    /// All about one hold.
    pub(super) fn hold(&self, at: u32) -> Vec<Statement> {
        let hold = self.history.sales.hold_of(at);
        let until = self.time(hold.expires_at);
        let mut told = Vec::new();
        for (nth, span) in hold.spans.iter().enumerate() {
            let seats = self.seats(hold.showing, &span.seats);
            told.push(match nth {
                0 => self.told(span.from, "SeatsHeld", format!("Held {seats}.")),
                _ => self.told(span.from, "HoldSwapped", format!("Took {seats} instead.")),
            });
        }
        if let Some(since) = hold.paid_since {
            told.push(self.told(since, "PaymentStarted", "Began to pay.".to_owned()));
        }
        match hold.ended {
            Some((when, End::Expired)) => {
                let says = format!("The seats were free again: nobody had paid for them until {until}.");
                told.push(self.told(when, hold.ended_by, says));
            }
            Some((when, End::Released)) if hold.ended_by == "TicketsRemoved" => {
                told.push(self.told(when, hold.ended_by, "The removal released the held seats.".to_owned()));
            }
            Some((when, End::Released)) => {
                told.push(self.told(
                    when,
                    hold.ended_by,
                    "The seats were free again: they were given back.".to_owned(),
                ));
            }
            Some((_, End::Booked)) | None => {}
        }
        for booking in self.history.sales.bookings.iter().filter(|booking| booking.hold == at) {
            let seats = self.seats(hold.showing, &booking.seats);
            let reference = booking.reference.as_ref().map(|it| format!(" as {it}")).unwrap_or_default();
            let late = if booking.late { ", late, but the seats were still free" } else { "" };
            let says = format!("Booked {seats}{reference}{late}. Payment {}.", booking.payment);
            told.push(self.told(booking.when, "BookingConfirmed", says));
            told.extend(self.later(booking.id, hold.showing, &booking.stays));
            for cancelled in &booking.cancelled {
                let seats = self.seats(hold.showing, &cancelled.seats);
                let says = format!("{seats} was cancelled by {}.", actor(&cancelled.actor));
                told.push(self.told(cancelled.when, "BookingCancelled", says));
            }
        }
        for refund in self.history.sales.refunds.iter().filter(|refund| refund.hold == at) {
            let says = format!("Payment {} must go back: {}.", refund.payment, why(refund.reason));
            told.push(self.told(refund.when, "RefundDue", says));
            told.extend(self.later(refund.booking, hold.showing, &[]));
        }
        told
    }

    /// What happened to a payment after it was settled.
    fn later(&self, booking: BookingId, showing: u32, stays: &[Stay]) -> Vec<Statement> {
        let later = self.history.sales.later.get(&booking).into_iter().flatten();
        let told = later.map(|(when, by, what)| {
            let (event, says) = match what {
                Later::Moved => {
                    let taken: Vec<u32> =
                        stays.iter().filter(|stay| stay.from == *when).map(|stay| stay.seat).collect();
                    ("BookingMoved", format!("Moved to {} by {}.", self.seats(showing, &taken), actor(by)))
                }
                Later::CameIn(door, at) => {
                    ("CheckedIn", format!("Came in by door `{door}` at {}.", self.time(*at)))
                }
                Later::CheckInUndone(door) => {
                    ("CheckInUndone", format!("The check-in at door `{door}` was undone by {}.", actor(by)))
                }
                Later::CodeReplaced(new) => {
                    ("CodeReplaced", format!("Got a new code and the reference {new} from {}.", actor(by)))
                }
                Later::PaidBack => ("RefundPaid", format!("The money has gone back, says {}.", actor(by))),
            };
            self.told(*when, event, says)
        });
        told.collect()
    }
}

/// Who did something, as people say it.
fn actor(actor: &str) -> String {
    let ActedBy { kind, name, reason } = ActedBy::read(actor);
    let why = reason.map(|why| format!(" (“{why}”)")).unwrap_or_default();
    match kind {
        "merchant" => format!("the shop's `{name}`{why}"),
        "operator" => format!("`{name}` of the staff{why}"),
        _ => "the visitor".to_owned(),
    }
}

fn why(reason: RefundReason) -> &'static str {
    match reason {
        RefundReason::SeatsTaken => "it came after the time was up, and somebody else had a seat by then",
        RefundReason::TooLate => "it came too long after the time was up",
        RefundReason::HoldReleased => "the seats had been given back",
        RefundReason::AlreadyBooked => "the seats were paid for already, with another payment",
        RefundReason::OtherSeats => "it was for other seats than were held",
        RefundReason::TooManySeats => "it would have been more seats than one person may have",
    }
}
