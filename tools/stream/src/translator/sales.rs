//! The public events about holds, bookings and refunds, and the state that supplies their labels and amounts.

use std::collections::HashMap;

use serde::{Deserialize, Serialize};
use usher_events::event::{Event, RefundReason};
use usher_events::halls::ShownNames;
use usher_events::ids::{HoldId, PlanName, RefundId, SeatId, ShowingId};
use usher_events::ledger::{self, Cause, Entry, refund_cause};
use usher_events::plan::{Money, Showing};
use usher_events::prices::Fares;
use usher_events::time::Timestamp;
use usher_events::{queue_events, sale_events, setup_events, writer_events};
use usher_projector::booking::{NamedHall, SeatDescription};
use usher_projector::store::PositionedEvent;
use usher_projector::webhooks::vacated_seats;

use super::UnknownReference;
use super::payloads::Fact;
use super::payments::VenuePayments;
use crate::vocabulary::{
    BookedSeats, BookingContext, BookingDetails, Cancellation, Confirmation, FailedRefund, HeldSeats,
    HoldDeadline, Move, NewHold, PaidRefund, Payload, Refund, SaleContext, Time, UnbookedPayment,
    VenuePayment,
};

/// One opening's halls, holds, payments and refunds.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct Sales {
    halls: HashMap<PlanName, NamedHall>,
    names: ShownNames,
    showings: HashMap<ShowingId, ShowingState>,
    /// All holds, including those that have ended, because a late payment for one can arrive at any time.
    holds: HashMap<HoldId, Hold>,
    /// All refunds, because a paid one can still fail.
    refunds: HashMap<RefundId, DueRefund>,
    venue_payments: VenuePayments,
}

#[derive(Debug, Serialize, Deserialize)]
struct ShowingState {
    title: String,
    starts_at: Timestamp,
    ends_at: Option<Timestamp>,
    venue: Option<String>,
    plan: PlanName,
    /// The showing's earlier plans, oldest first: one for each time that its seats were reset.
    former_plans: Vec<PlanName>,
    is_cancelled: bool,
}

#[derive(Debug, Serialize, Deserialize)]
struct Hold {
    showing: ShowingId,
    /// The number of times that the showing's seats had been reset when the hold began. It selects the hold's plan
    /// from `former_plans`.
    resets: usize,
    seats: Vec<SeatId>,
    fares: Fares,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct DueRefund {
    showing: ShowingId,
    seats: Vec<SeatId>,
    cause: String,
    amount: Option<Money>,
}

type Found<T> = Result<T, UnknownReference>;

fn known<T>(value: Option<T>, kind: &'static str) -> Found<T> {
    value.ok_or(UnknownReference(kind))
}

impl Sales {
    /// Applies an event. Returns a public event for each resulting entry in the seat ledger that has a webhook type.
    pub(super) fn apply(&mut self, positioned: &PositionedEvent) -> Found<Vec<Fact>> {
        let event = &*positioned.event;
        event.parts().for_each(|part| self.apply_setup(&part));
        self.names.apply(event);
        let entries = ledger::entries(event, None);
        let vacated = vacated_seats(&entries);
        let mut facts = Vec::new();
        for entry in &entries {
            self.venue_payments.apply(entry, positioned);
            let Some(payload) = self.apply_entry(entry, vacated)? else { continue };
            let subject = match entry.booking {
                Some(booking) => format!("bookings/{booking}"),
                None => format!("holds/{}", known(entry.hold, "hold")?),
            };
            facts.push((subject, payload));
        }
        Ok(facts)
    }

    /// Returns a venue's name, if it has been renamed.
    pub(super) fn venue_name(&self, venue: Option<&str>) -> Option<String> {
        self.names.venue(venue).map(ToOwned::to_owned)
    }

    /// Returns the name of a plan's hall, if it has been renamed.
    pub(super) fn hall_name(&self, venue: Option<&str>, plan: &PlanName) -> Option<String> {
        self.names.hall(venue, self.halls.get(plan)?.id(plan)).map(ToOwned::to_owned)
    }

    fn apply_setup(&mut self, event: &Event) {
        match event {
            Event::OpeningScheduled(event) => {
                self.halls.extend(
                    event.plans.iter().map(|(name, plan)| (name.clone(), NamedHall::from_plan(plan))),
                );
                event.showings.iter().for_each(|showing| self.set_showing(showing, false));
            }
            Event::PlanAdded(event) => {
                self.halls.insert(event.name.clone(), NamedHall::from_plan(&event.plan));
            }
            Event::ShowingAdded(event) => self.set_showing(&event.showing, false),
            Event::ShowingChanged(event) => self.set_showing(&event.showing, false),
            Event::HallChanged(event) => self.set_showing(&event.showing, event.fresh),
            setup_events!() | queue_events!() | sale_events!() | writer_events!() => {}
        }
    }

    fn set_showing(&mut self, showing: &Showing, is_reset: bool) {
        let former_plans = self.showings.remove(&showing.showing).map_or_else(Vec::new, |mut former| {
            former.former_plans.extend(is_reset.then_some(former.plan));
            former.former_plans
        });
        let Showing { showing, title, starts_at, ends_at, venue, plan, cancelled, .. } = showing.clone();
        let state =
            ShowingState { title, starts_at, ends_at, venue, plan, former_plans, is_cancelled: cancelled };
        self.showings.insert(showing, state);
    }

    /// Applies one ledger entry, and returns its payload if it is published. `vacated` has the seats that a swap or
    /// move gave up.
    fn apply_entry(&mut self, entry: &Entry<'_>, vacated: &[SeatId]) -> Found<Option<Payload>> {
        Ok(Some(match entry.cause {
            Cause::Held => Payload::SeatsHeld(self.hold_seats(entry, None)?),
            Cause::Swapped => Payload::SeatsHeld(self.hold_seats(entry, Some(vacated))?),
            Cause::Extended | Cause::PaymentStarted | Cause::PaymentEnded => match entry.deadline {
                Some(at) => {
                    Payload::HoldExtended(HoldDeadline { held: self.held(entry, &[])?, expires_at: Time(at) })
                }
                None => return Ok(None),
            },
            Cause::Released => Payload::HoldReleased(self.held(entry, &[])?),
            Cause::Expired => Payload::HoldExpired(self.held(entry, &[])?),
            Cause::Booked { late } => {
                let (booked, amount) = self.booked(entry, entry.seats, &[])?;
                let hold = known(entry.hold, "hold")?;
                let exchanged_from = entry.exchange.cloned().map(Box::new);
                Payload::BookingConfirmed(Confirmation { amount, booked, hold, late, exchanged_from })
            }
            Cause::Paid(amount) => Payload::BookingPaid(VenuePayment {
                booking: self.booking_context(entry, known(entry.showing, "showing")?)?,
                amount: amount.clone(),
                payment: self.venue_payments.status(entry, Some(amount)),
            }),
            Cause::Cancelled => Payload::BookingCancelled(self.cancel(entry)?),
            Cause::MovedTo => Payload::BookingMoved(Move {
                booked: self.booked(entry, entry.remaining, vacated)?.0,
                left: vacated.to_vec(),
                taken: entry.seats.to_vec(),
            }),
            Cause::CodeReplaced => {
                Payload::CodeReplaced(self.booking_context(entry, known(entry.showing, "showing")?)?)
            }
            Cause::Unbooked(reason) => Payload::RefundDue(self.refuse_payment(entry, reason)?),
            Cause::Refunded => Payload::RefundPaid(PaidRefund {
                refund: self.known_refund(entry)?,
                taken_over: entry.is_taken_over,
            }),
            Cause::RefundFailed { was_paid } => {
                Payload::RefundFailed(FailedRefund { refund: self.known_refund(entry)?, was_paid })
            }
            // The old booking stays valid until an exchange across openings has finished.
            Cause::ExchangeStarted(_) | Cause::ExchangeUndone => return Ok(None),
            Cause::Blocked(_)
            | Cause::Unblocked
            | Cause::SwappedOut
            | Cause::MovedFrom { .. }
            | Cause::CheckedIn(_)
            | Cause::CheckInUndone(_) => return Ok(None),
        }))
    }

    fn hold_seats(&mut self, entry: &Entry<'_>, freed: Option<&[SeatId]>) -> Found<NewHold> {
        let showing = known(entry.showing, "showing")?.clone();
        let resets = self.showing(&showing)?.former_plans.len();
        let hold = Hold { showing, resets, seats: entry.seats.to_vec(), fares: entry.fares.clone() };
        self.holds.insert(known(entry.hold, "hold")?, hold);
        let held = self.held(entry, freed.unwrap_or_default())?;
        let hold = HoldDeadline { held, expires_at: Time(known(entry.deadline, "deadline")?) };
        Ok(NewHold { hold, freed: freed.map(<[SeatId]>::to_vec) })
    }

    fn cancel(&mut self, entry: &Entry<'_>) -> Found<Cancellation> {
        let (booked, freed_amount) = self.booked(entry, entry.seats, entry.remaining)?;
        let showing = &booked.booking.sale.showing;
        let mut cause = None;
        let mut amount = None;
        if let Some(refund) = entry.refund {
            let due = DueRefund {
                showing: showing.clone(),
                seats: entry.seats.to_vec(),
                cause: refund_cause(None, self.showing(showing)?.is_cancelled).to_owned(),
                amount: freed_amount,
            };
            (cause, amount) = (Some(due.cause.clone()), due.amount.clone());
            self.refunds.insert(refund, due);
        }
        let freed = entry.seats.to_vec();
        let remaining = entry.remaining.to_vec();
        let exchanged_for = entry.exchange.cloned().map(Box::new);
        Ok(Cancellation { booked, freed, remaining, refund: entry.refund, cause, amount, exchanged_for })
    }

    fn refuse_payment(&mut self, entry: &Entry<'_>, reason: RefundReason) -> Found<UnbookedPayment> {
        let (id, hold, hall) = self.hold(entry)?;
        let SeatDescription { seats, places, amount, .. } =
            hall.describe_unbooked(Some(reason), entry.seats, &hold.seats, entry.fares);
        let due = DueRefund {
            showing: hold.showing.clone(),
            cause: refund_cause(Some(reason), self.showing(&hold.showing)?.is_cancelled).to_owned(),
            amount,
            seats,
        };
        let refund = self.refund(entry, due.clone())?;
        self.refunds.insert(refund.refund, due);
        Ok(UnbookedPayment { refund, hold: id, reason, places })
    }

    /// Builds the payload for the entry's hold. Its `places` list the held seats and those in `freed`.
    fn held(&self, entry: &Entry<'_>, freed: &[SeatId]) -> Found<HeldSeats> {
        let (id, Hold { showing, seats, fares, .. }, hall) = self.hold(entry)?;
        let seats = if entry.seats.is_empty() { seats } else { entry.seats };
        let SeatDescription { seats, places, amount, .. } = hall.describe(seats, freed, fares);
        Ok(HeldSeats { sale: sale_context(entry, showing)?, hold: id, seats, places, amount })
    }

    /// Builds the payload for the entry's booking, whose `places` list `seats` and `others`. Also returns the price
    /// of `seats`.
    fn booked(
        &self,
        entry: &Entry<'_>,
        seats: &[SeatId],
        others: &[SeatId],
    ) -> Found<(BookedSeats, Option<Money>)> {
        let showing = known(entry.showing, "showing")?;
        let hall = self.current_hall(showing)?;
        let SeatDescription { places, amount, .. } = hall.describe(seats, others, entry.fares);
        let booking = self.booking_context(entry, showing)?;
        let total = hall.total(entry.remaining, entry.fares);
        let payment = self.venue_payments.status(entry, total.as_ref());
        Ok((BookedSeats { booking, seats: entry.remaining.to_vec(), places, total, payment }, amount))
    }

    fn known_refund(&self, entry: &Entry<'_>) -> Found<Refund> {
        let due = known(entry.refund.and_then(|refund| self.refunds.get(&refund)), "refund")?;
        self.refund(entry, due.clone())
    }

    fn refund(&self, entry: &Entry<'_>, due: DueRefund) -> Found<Refund> {
        let DueRefund { showing, seats, cause, amount } = due;
        let booking = self.booking_context(entry, &showing)?;
        let refund = known(entry.refund, "refund")?;
        Ok(Refund { booking, refund, cause, seats, amount })
    }

    fn booking_context(&self, entry: &Entry<'_>, id: &ShowingId) -> Found<BookingContext> {
        let showing = self.showing(id)?;
        let hall = self.current_hall(id)?;
        let details = BookingDetails {
            title: showing.title.clone(),
            starts_at: Time(showing.starts_at),
            ends_at: showing.ends_at.map(Time),
            venue: showing.venue.clone(),
            hall: if hall.name.trim().is_empty() { showing.plan.to_string() } else { hall.name.clone() },
            venue_name: self.venue_name(showing.venue.as_deref()),
            hall_name: self.hall_name(showing.venue.as_deref(), &showing.plan),
        };

        Ok(BookingContext {
            sale: sale_context(entry, id)?,
            booking: known(entry.booking, "booking")?,
            details,
        })
    }

    /// Returns the hold that a ledger entry refers to, with the hall that its seats belong to.
    fn hold(&self, entry: &Entry<'_>) -> Found<(HoldId, &Hold, &NamedHall)> {
        let id = known(entry.hold, "hold")?;
        let hold = known(self.holds.get(&id), "hold")?;
        let showing = self.showing(&hold.showing)?;
        let plan = showing.former_plans.get(hold.resets).unwrap_or(&showing.plan);
        Ok((id, hold, known(self.halls.get(plan), "plan")?))
    }

    fn showing(&self, showing: &ShowingId) -> Found<&ShowingState> {
        known(self.showings.get(showing), "showing")
    }

    fn current_hall(&self, showing: &ShowingId) -> Found<&NamedHall> {
        known(self.halls.get(&self.showing(showing)?.plan), "plan")
    }
}

fn sale_context(entry: &Entry<'_>, showing: &ShowingId) -> Found<SaleContext> {
    let ticket = known(entry.ticket, "ticket")?;
    Ok(SaleContext { showing: showing.clone(), ticket, channel: ticket.channel(), house: entry.is_house() })
}
