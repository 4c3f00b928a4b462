//! Settling payments. Each ends in a booking or in a refund that is due.

mod admission_tickets;
mod changes;
mod exchanges;
mod settlements;

use std::collections::BTreeMap;

use usher_events::event::{BookingConfirmed, RefundDue, RefundReason, TicketState};
use usher_events::ids::{Actor, BookingId, HoldId, PaymentReference, SeatId, Ticket};
use usher_events::plan::{Money, SeatLabel};
use usher_events::policy::Payment;
use usher_events::prices::Fares;
use usher_events::states::{HoldState, SeatState};
use usher_events::time::Timestamp;

pub use self::exchanges::{ExchangeQuote, ExchangeRequest};
pub(crate) use self::settlements::{Repayer, Settlements};
use crate::holds::{Hold, MAX_SEATS_PER_HOLD, check_seat_count, same_seats};
use crate::{ApplyError, Decision, Opening, Refusal, Request};

/// A payment, as the shop reports it.
pub(crate) struct PaymentReport<'a> {
    pub(crate) reference: &'a PaymentReference,
    pub(crate) seats: Option<&'a [SeatId]>,
    pub(crate) amounts: &'a BTreeMap<SeatId, Money>,
}

impl PaymentReport<'_> {
    /// The seats that the report lists, in `seats` or in `amounts`.
    fn listed_seats(&self) -> Result<Option<Vec<SeatId>>, Refusal> {
        let priced: Vec<SeatId> = self.amounts.keys().cloned().collect();
        let Some(seats) = self.seats else {
            if priced.is_empty() {
                return Ok(None);
            }
            return check_seat_count("paid", priced.len(), MAX_SEATS_PER_HOLD).map(|()| Some(priced));
        };
        check_seat_count("seats", seats.len(), MAX_SEATS_PER_HOLD)?;
        if !priced.is_empty() && !same_seats(seats, &priced) {
            return Err(Refusal::invalid("paid", "expected one amount for each of `seats`"));
        }
        Ok(Some(seats.to_vec()))
    }
}

/// Overrides the `fares` of the seats with `labels` by the `amounts` that were paid.
fn with_amounts(
    mut fares: Fares,
    labels: &[SeatLabel],
    showing_currency: Option<&str>,
    amounts: &BTreeMap<SeatId, Money>,
) -> Result<Fares, Refusal> {
    let listed = labels.iter().find_map(|label| fares.fare_for(label).price).map(|price| price.currency);
    let listed = listed.as_deref().or(showing_currency);
    let currency = listed.or(amounts.values().next().map(|price| price.currency.as_str()));
    for (seat, amount) in amounts {
        // Accept the currency of the stored prices, even if new input may no longer use it.
        let is_as_listed = listed == Some(amount.currency.as_str());
        if let Some(error) =
            amount.validation_error(currency).filter(|error| !is_as_listed || error.path != "currency")
        {
            return Err(Refusal::invalid(format!("paid.{seat}.{}", error.path), error.problem));
        }
        fares.0.entry(seat.clone()).or_default().price = Some(amount.clone());
    }
    Ok(fares)
}

impl Opening {
    /// Settles a payment for `hold`, exactly once. If the payment lists seats, they must match the hold's.
    pub(crate) fn confirm(
        &self,
        &Request { now, ref actor, random, .. }: &Request,
        booking: BookingId,
        hold: HoldId,
        payment: &PaymentReport<'_>,
    ) -> Result<Decision, Refusal> {
        let payment_reference = payment.reference;
        let named = payment.listed_seats()?;
        let seats = named.as_deref();
        let found = self.holds.visible_to(actor, hold)?;
        if self.settlements.is_settled(hold, payment_reference) {
            return Ok(Decision::Repeated);
        }

        match actor {
            Actor::Merchant(_) | Actor::Channel(_) => {}
            Actor::Visitor(_) if self.policy.payment == Payment::None => {}
            // Staff may confirm the house's holds, and holds with a slow payment, which can be paid at the box office.
            Actor::Operator(_) if found.ticket() == Ticket::HOUSE || found.has_slow_payment() => {}
            _ => return Err(Refusal::MerchantConfirms),
        }

        let by_visitor = matches!(actor, Actor::Visitor(_));
        let paid_for = found.ticket() != Ticket::HOUSE && !by_visitor;
        if self.policy.booking_names_seats && paid_for && seats.is_none() {
            return Err(Refusal::invalid(
                "seats",
                "this opening requires the list of seats that were paid for",
            ));
        }

        let fares = match payment.amounts.is_empty() {
            true => found.fares().clone(),
            false if by_visitor => {
                return Err(Refusal::invalid("paid", "only the shop or staff can state amounts"));
            }
            false => {
                let currency = self.inventory.currency(found.showing());
                with_amounts(
                    found.fares().clone(),
                    &found.labels(&self.inventory),
                    currency,
                    payment.amounts,
                )?
            }
        };

        // The shop may have charged the price that it saw before a swap.
        let may_be_underpaid = matches!(actor, Actor::Merchant(_))
            && seats.is_none()
            && found.has_risen_in_price(&self.inventory);
        let is_set_aside =
            || self.check_keeps_set_aside(now, &found.ticket(), found.showing(), &[], found.seats()).is_err();
        let settled = found
            .settle(now, seats, self.booked_seat_count(&found.ticket()), &self.inventory, &self.policy)
            .and_then(|late| if late && is_set_aside() { Err(RefundReason::SeatsTaken) } else { Ok(late) })
            .and_then(|late| if may_be_underpaid { Err(RefundReason::OtherSeats) } else { Ok(late) });
        if by_visitor {
            self.check_unpaid_confirmation(hold, found, settled)?;
        }
        let late = match settled {
            Ok(late) => late,
            Err(reason) => {
                let fares = (!may_be_underpaid).then_some(fares);
                let (seats, fares) =
                    found.refund_details(named, fares, !payment.amounts.is_empty(), &self.inventory);
                let ticket = found.ticket();
                let payment_reference = payment_reference.clone();
                let refund =
                    RefundDue { at: now, booking, hold, ticket, payment_reference, reason, seats, fares };
                if self.refund_amount(&refund).is_some_and(|amount| amount.amount == 0) {
                    self.check_unpaid_confirmation(hold, found, settled)?;
                }
                return Ok(Decision::Accepted(refund.into()));
            }
        };

        let others_live =
            self.customers.visit_holds(self.person_of(&found.ticket())).iter().any(|id| *id != hold);
        let visit_continues = others_live || self.may_book_again(now, found);
        let inside = self.queue.get(&found.ticket()).is_some_and(|entry| entry.state == TicketState::Inside);

        Ok(Decision::Accepted(
            BookingConfirmed {
                at: now,
                booking,
                hold,
                ticket: found.ticket(),
                showing: self.inventory.showing_id(found.showing()),
                seats: found.seat_ids(&self.inventory),
                payment_reference: payment_reference.clone(),
                late,
                visit_ended: inside && !visit_continues,
                reference: Some(self.bookings.unused_reference(random)),
                fares,
                exchanged_from: None,
            }
            .into(),
        ))
    }

    /// The amount to refund, if it is known.
    fn refund_amount(&self, refund: &RefundDue) -> Option<Money> {
        let hold = self.holds.get(refund.hold)?;
        match &refund.seats {
            Some(seats) => hold.total_price(seats, &refund.fares, &self.inventory),
            None if refund.reason == RefundReason::OtherSeats => None,
            None => hold.total_price(&hold.payable_seats(&self.inventory), &refund.fares, &self.inventory),
        }
    }

    /// Whether the visit continues once `hold` is booked, so that its visitor may book more.
    fn may_book_again(&self, now: Timestamp, hold: &Hold) -> bool {
        let booked = self.booked_seat_count(&hold.ticket()) as usize + hold.seats().len();
        let has_time = self.visits.has_time_left(now, &hold.ticket());
        self.policy.books_again && has_time && booked < self.policy.max_seats as usize
    }

    /// Refuses an unpaid confirmation that cannot be booked, since there is nothing to refund. A late booking
    /// counts against the seat limit like a new hold.
    fn check_unpaid_confirmation(
        &self,
        id: HoldId,
        hold: &Hold,
        settled: Result<bool, RefundReason>,
    ) -> Result<(), Refusal> {
        match settled {
            Ok(false) => Ok(()),
            Ok(true) => self.check_seat_limit(&hold.ticket(), hold.seats().len(), None),
            Err(RefundReason::AlreadyBooked) => Err(Refusal::HoldBooked { hold: id }),
            Err(RefundReason::OtherSeats) => Err(Refusal::invalid("seats", "the hold has different seats")),
            Err(RefundReason::TooManySeats) => Err(self.too_many_seats_refusal(&hold.ticket(), Some(id))),
            Err(RefundReason::HoldReleased | RefundReason::TooLate | RefundReason::SeatsTaken) => {
                Err(Refusal::HoldOver { hold: id, expired_at: Some(hold.expires_at()) })
            }
        }
    }

    // --- applying events ---

    pub(crate) fn apply_booking_confirmed(
        &mut self,
        event: &BookingConfirmed,
        by_visitor: bool,
    ) -> Result<(), ApplyError> {
        let hold = self.holds.end(event.hold, HoldState::Booked)?;
        let owner = hold.ticket();
        let seats = hold.seats().len();
        self.inventory.set_seat_states(hold.showing(), hold.seats(), SeatState::Booked, &self.policy);
        self.bookings.apply_confirmed(event, hold, by_visitor);
        self.customers.hold_ended(self.person_of(&owner), owner, event.hold);
        self.customers.seats_booked(self.person_of(&event.ticket), seats);
        self.settlements.apply_booking_confirmed(event);
        if event.visit_ended {
            self.apply_visit_ended(event.ticket, TicketState::Done, &[])?;
        }
        Ok(())
    }

    pub(crate) fn apply_refund_due(&mut self, event: &RefundDue) {
        let hold = self.holds.get(event.hold);
        let is_showing_cancelled = hold.is_some_and(|hold| self.inventory.showing(hold.showing()).cancelled);
        self.settlements.apply_refund_due(event, self.refund_amount(event), is_showing_cancelled);
    }
}
