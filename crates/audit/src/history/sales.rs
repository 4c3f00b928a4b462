//! Holds, bookings and payments of one opening.

use std::collections::HashMap;

use usher_events::event::{Event, RefundReason, ReleasedHold};
use usher_events::ids::{BookingId, HoldId, PaymentReference, SeatId, Ticket};
use usher_events::time::Timestamp;

use super::{Lost, Moment};
use crate::halls::Halls;

/// The seats that a hold had from a moment on.
#[derive(Debug, Clone)]
pub struct Span {
    pub from: Moment,
    pub seats: Box<[u32]>,
}

/// How a hold ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum End {
    /// Given back, or left behind with the visit.
    Released,
    Expired,
    Booked,
}

/// Seats kept for somebody.
#[derive(Debug, Clone)]
pub struct Hold {
    pub id: HoldId,
    /// None: the house.
    pub visitor: Option<u32>,
    pub showing: u32,
    /// Its seats, and those after each swap.
    pub spans: Vec<Span>,
    pub expires_at: Timestamp,
    pub extensions: u32,
    /// When somebody began to pay first.
    pub paid_since: Option<Moment>,
    pub ended: Option<(Moment, End)>,
    /// The event that ended it.
    pub ended_by: &'static str,
}

impl Hold {
    /// When it began.
    pub fn began(&self) -> Moment {
        self.spans.first().map(|span| span.from).unwrap_or_default()
    }

    /// Its seats, as they were last.
    pub fn seats(&self) -> &[u32] {
        self.spans.last().map_or(&[], |span| &span.seats)
    }

    /// Each span with its end; none while it lasts.
    pub fn stretches(&self) -> impl Iterator<Item = (&Span, Option<Moment>)> {
        let ends = self.spans.iter().skip(1).map(|next| Some(next.from));
        self.spans.iter().zip(ends.chain([self.ended.map(|(at, _)| at)]))
    }
}

/// Seats of a booking that are free again.
#[derive(Debug, Clone)]
pub struct Cancelled {
    pub when: Moment,
    pub actor: Box<str>,
    pub seats: Vec<u32>,
}

/// The time for which a booking had one seat.
#[derive(Debug, Clone, Copy)]
pub struct Stay {
    pub seat: u32,
    pub from: Moment,
    pub until: Option<(Moment, Lost)>,
}

/// What staff, a door or the shop did about a booking or a refund afterwards.
#[derive(Debug, Clone)]
pub enum Later {
    Moved,
    /// At which door, and when.
    CameIn(Box<str>, Timestamp),
    PaidBack,
}

/// A payment that became a booking.
#[derive(Debug, Clone)]
pub struct Booking {
    pub id: BookingId,
    pub when: Moment,
    /// The hold's place in the list.
    pub hold: u32,
    /// As they were booked.
    pub seats: Vec<u32>,
    /// These, and those that it was moved to.
    pub stays: Vec<Stay>,
    pub payment: PaymentReference,
    pub reference: Option<String>,
    pub late: bool,
    /// Who confirmed it.
    pub actor: Box<str>,
    pub cancelled: Vec<Cancelled>,
}

impl Booking {
    /// The seats that are still booked.
    pub fn kept(&self) -> impl Iterator<Item = u32> {
        self.stays.iter().filter(|stay| stay.until.is_none()).map(|stay| stay.seat)
    }

    fn leave(&mut self, seats: &[u32], when: Moment, how: Lost) {
        for stay in self.stays.iter_mut().filter(|stay| seats.contains(&stay.seat)) {
            stay.until.get_or_insert((when, how));
        }
    }
}

/// A payment that must go back.
#[derive(Debug, Clone)]
pub struct Refund {
    pub when: Moment,
    pub booking: BookingId,
    pub hold: u32,
    pub payment: PaymentReference,
    pub reason: RefundReason,
}

/// All of one opening, each list in order.
#[derive(Debug, Default)]
pub struct Sales {
    pub holds: Vec<Hold>,
    pub bookings: Vec<Booking>,
    pub refunds: Vec<Refund>,
    /// By booking: when, who and what.
    pub later: HashMap<BookingId, Vec<(Moment, Box<str>, Later)>>,
    hold_at: HashMap<HoldId, u32>,
    booking_at: HashMap<BookingId, u32>,
}

fn place(length: usize) -> u32 {
    u32::try_from(length).unwrap_or(u32::MAX)
}

fn found(halls: &Halls, showing: u32, seats: &[SeatId]) -> Vec<u32> {
    let Some(shown) = halls.shown(showing) else { return Vec::new() };
    seats.iter().filter_map(|seat| shown.hall.find(seat)).collect()
}

fn stays(seats: &[u32], from: Moment) -> Vec<Stay> {
    seats.iter().map(|seat| Stay { seat: *seat, from, until: None }).collect()
}

impl Sales {
    /// The hold of this id.
    pub fn hold(&self, id: &HoldId) -> Option<&Hold> {
        self.holds.get(*self.hold_at.get(id)? as usize)
    }

    fn hold_mut(&mut self, id: &HoldId) -> Option<&mut Hold> {
        self.holds.get_mut(*self.hold_at.get(id)? as usize)
    }

    /// The hold that became a booking, or whose payment must go back.
    pub fn hold_of(&self, at: u32) -> &Hold {
        &self.holds[at as usize]
    }

    fn end(&mut self, when: Moment, by: &Event, released: &ReleasedHold, end: End) {
        if let Some(hold) = self.hold_mut(&released.hold) {
            (hold.ended, hold.ended_by) = (Some((when, end)), by.kind());
        }
    }

    /// A showing's seats are elsewhere in its new hall. Those that it has not, which only
    /// holds that are over had, are forgotten.
    pub(super) fn reseat(&mut self, showing: u32, moved: &[Option<u32>]) {
        let now = |seats: &[u32]| seats.iter().filter_map(|seat| moved[*seat as usize]).collect::<Vec<_>>();
        for hold in self.holds.iter_mut().filter(|hold| hold.showing == showing) {
            hold.spans.iter_mut().for_each(|span| span.seats = now(&span.seats).into());
        }
        for booking in self.bookings.iter_mut().filter(|it| self.holds[it.hold as usize].showing == showing) {
            booking.seats = now(&booking.seats);
            booking.cancelled.iter_mut().for_each(|cancelled| cancelled.seats = now(&cancelled.seats));
            let stay = |stay: &Stay| Some(Stay { seat: moved[stay.seat as usize]?, ..*stay });
            booking.stays = booking.stays.iter().filter_map(stay).collect();
        }
    }

    fn note(&mut self, booking: BookingId, when: Moment, actor: &str, what: Later) {
        self.later.entry(booking).or_default().push((when, actor.into(), what));
    }

    pub(super) fn see(
        &mut self,
        when: Moment,
        event: &Event,
        actor: &str,
        halls: &Halls,
        visitor: impl Fn(&Ticket) -> Option<u32>,
    ) {
        let by = event;
        match event {
            Event::SeatsHeld(event) => {
                let Some(showing) = halls.find(&event.showing) else { return };
                self.hold_at.insert(event.hold, place(self.holds.len()));
                let seats = found(halls, showing, &event.seats).into();
                self.holds.push(Hold {
                    id: event.hold,
                    visitor: visitor(&event.ticket),
                    showing,
                    spans: vec![Span { from: when, seats }],
                    expires_at: event.expires_at,
                    extensions: 0,
                    paid_since: None,
                    ended: None,
                    ended_by: "",
                });
            }
            Event::HoldSwapped(event) => {
                if let Some(hold) = self.hold_mut(&event.hold) {
                    let seats = found(halls, hold.showing, &event.seats).into();
                    hold.spans.push(Span { from: when, seats });
                }
            }
            Event::HoldExtended(event) => {
                if let Some(hold) = self.hold_mut(&event.hold) {
                    (hold.expires_at, hold.extensions) = (event.expires_at, hold.extensions + 1);
                }
            }
            Event::PaymentStarted(event) => {
                if let Some(hold) = self.hold_mut(&event.hold) {
                    hold.paid_since.get_or_insert(when);
                }
            }
            Event::HoldReleased(event) => self.end(when, by, &event.released, End::Released),
            Event::HoldsExpired(event) => {
                event.holds.iter().for_each(|hold| self.end(when, by, &hold.released, End::Expired));
            }
            Event::VisitorLeft(event) => {
                event.released.iter().for_each(|released| self.end(when, by, released, End::Released));
            }
            Event::VisitsEnded(event) => {
                let released = event.visits.iter().flat_map(|visit| &visit.released);
                released.for_each(|released| self.end(when, by, released, End::Released));
            }
            Event::BookingConfirmed(event) => {
                let Some(at) = self.hold_at.get(&event.hold).copied() else { return };
                let hold = &mut self.holds[at as usize];
                // A late payment's seats were free meanwhile: the hold's end stays.
                if !event.late {
                    hold.ended = Some((when, End::Booked));
                }
                let seats = found(halls, hold.showing, &event.seats);
                self.booking_at.insert(event.booking, place(self.bookings.len()));
                self.bookings.push(Booking {
                    id: event.booking,
                    when,
                    hold: at,
                    stays: stays(&seats, when),
                    seats,
                    payment: event.payment_reference.clone(),
                    reference: event.reference.clone(),
                    late: event.late,
                    actor: actor.into(),
                    cancelled: Vec::new(),
                });
            }
            Event::BookingCancelled(event) => {
                let Some(at) = self.booking_at.get(&event.booking) else { return };
                let booking = &mut self.bookings[*at as usize];
                let seats = found(halls, self.holds[booking.hold as usize].showing, &event.freed);
                booking.leave(&seats, when, Lost::Cancelled);
                booking.cancelled.push(Cancelled { when, actor: actor.into(), seats });
            }
            Event::BookingMoved(event) => {
                let Some(at) = self.booking_at.get(&event.booking) else { return };
                let booking = &mut self.bookings[*at as usize];
                let showing = self.holds[booking.hold as usize].showing;
                booking.leave(&found(halls, showing, &event.left), when, Lost::Moved);
                booking.stays.extend(stays(&found(halls, showing, &event.taken), when));
                self.note(event.booking, when, actor, Later::Moved);
            }
            Event::CheckedIn(event) => {
                self.note(
                    event.booking,
                    when,
                    actor,
                    Later::CameIn(event.door.as_str().into(), event.entered_at),
                );
            }
            Event::RefundPaid(event) => self.note(event.refund.booking, when, actor, Later::PaidBack),
            Event::RefundDue(event) => {
                let Some(hold) = self.hold_at.get(&event.hold).copied() else { return };
                let (booking, payment) = (event.booking, event.payment_reference.clone());
                self.refunds.push(Refund { when, booking, hold, payment, reason: event.reason });
            }
            _ => {}
        }
    }
}
