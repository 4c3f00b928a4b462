//! Derives the webhooks' subjects and data from events.

use usher_events::event::{Admitted, Called, Event, HallChanged, RefundReason, ShowingChanged};
use usher_events::ids::{OpeningId, SeatId, Ticket};
use usher_events::ledger::{self, Cause, Entry};
use usher_events::plan::Showing;
use usher_events::prices::Fares;
use usher_events::time::Timestamp;

use super::data::{
    BookingCancelledData, BookingConfirmedData, BookingFields, BookingMovedData, BookingPaidData,
    CodeReplacedData, HoldEndedData, HoldExtendedData, HoldFields, RefundDueData, RefundFailedData,
    RefundPaidData, SeatFields, SeatsHeldData, ShowingChangedData, VisitorAdmittedData, WebhookData,
};
use super::kind::WebhookKind;
use super::message::StoredData;
use crate::store::PositionedEvent;

/// What one webhook says.
pub(super) struct Payload {
    /// The CloudEvent's `subject`.
    pub(super) subject: String,
    pub(super) stored: StoredData<WebhookData>,
}

impl Payload {
    fn without_fares(subject: String, data: WebhookData) -> Self {
        Self { subject, stored: StoredData { data, fares: Fares::default() } }
    }

    pub(super) fn kind(&self) -> WebhookKind {
        self.stored.data.kind()
    }
}

/// Returns the webhooks that an event produces, in order, each with its [`MessageOrder::part`](super::MessageOrder::part).
pub(super) fn webhook_payloads(located: &PositionedEvent) -> Vec<(u32, Payload)> {
    // An added showing has no webhook but takes an index, so that a message has the id of its public event.
    let changed = (0..).zip(located.event.parts()).filter_map(|(index, part)| {
        let (Event::ShowingChanged(ShowingChanged { showing, .. })
        | Event::HallChanged(HallChanged { showing, .. })) = &*part
        else {
            return None;
        };
        Some((index, showing_payload(&located.opening, showing)))
    });
    changed.chain((0..).zip(visitor_payloads(located))).collect()
}

/// Returns the webhooks about visitors, holds and bookings.
fn visitor_payloads(located: &PositionedEvent) -> Vec<Payload> {
    let event = &*located.event;
    if let Event::VisitorsAdmitted(event) = event {
        let listed = event.admitted.iter().filter(|_| event.waitlist);
        let data = |&Admitted { ticket, number }| admission(&located.opening, ticket, number, event.enter_by);
        return listed.map(data).map(admission_payload).collect();
    }
    if let Event::VisitorsCalled(event) = event {
        let data = |&Called { ticket, number, party }| VisitorAdmittedData {
            venue: Some(event.venue.clone()),
            showing: Some(event.showing.clone()),
            seats: Some(party.seats),
            ..admission(&located.opening, ticket, number, event.enter_by)
        };
        return event.called.iter().map(data).map(admission_payload).collect();
    }

    let entries = ledger::entries(event, None);
    let vacated = vacated_seats(&entries);
    entries.iter().filter_map(|entry| SaleChange { located, entry, vacated }.payload()).collect()
}

fn admission(opening: &OpeningId, ticket: Ticket, number: u32, enter_by: Timestamp) -> VisitorAdmittedData {
    VisitorAdmittedData {
        opening: opening.clone(),
        rehearsal: false,
        ticket,
        number,
        enter_by: enter_by.to_rfc3339(),
        venue: None,
        venue_name: None,
        showing: None,
        seats: None,
    }
}

fn admission_payload(data: VisitorAdmittedData) -> Payload {
    Payload::without_fares(format!("tickets/{}", data.ticket), WebhookData::VisitorAdmitted(data))
}

/// Returns the seats that the swap or move among one event's `entries` gave up.
pub fn vacated_seats<'a>(entries: &[Entry<'a>]) -> &'a [SeatId] {
    entries.iter().find(|entry| entry.is_first_half()).map_or(&[], |entry| entry.seats)
}

fn showing_payload(opening: &OpeningId, showing: &Showing) -> Payload {
    let data = ShowingChangedData {
        opening: opening.clone(),
        rehearsal: false,
        showing: showing.showing.clone(),
        title: showing.title.clone(),
        titles: showing.titles.clone(),
        starts_at: showing.starts_at.to_rfc3339(),
        ends_at: showing.ends_at.map(Timestamp::to_rfc3339),
        time_zone: showing.time_zone.clone(),
        cancelled: showing.cancelled,
        plan: showing.plan.clone(),
        venue: showing.venue.clone(),
        venue_name: None,
        hall_name: None,
        region: showing.region.clone(),
        external_id: showing.external_id.clone(),
        prices: Some(showing.prices.clone()),
        shares_hall: showing.shares_hall,
        sale_ended: showing.sale_ended,
        film_code: showing.film_code.clone(),
        age_rating: showing.age_rating.clone(),
        distributor: showing.distributor.clone(),
    };
    Payload::without_fares(format!("showings/{}", showing.showing), WebhookData::ShowingChanged(data))
}

/// A ledger entry with its event.
struct SaleChange<'a> {
    located: &'a PositionedEvent,
    entry: &'a Entry<'a>,
    /// The seats that a swap or move gave up.
    vacated: &'a [SeatId],
}

impl SaleChange<'_> {
    /// Returns the entry's webhook, if it has one.
    fn payload(&self) -> Option<Payload> {
        let data = self.data()?;
        let subject = match self.entry.booking {
            Some(booking) => format!("bookings/{booking}"),
            None => format!("holds/{}", self.entry.hold?),
        };
        Some(Payload { subject, stored: StoredData { data, fares: self.entry.fares.clone() } })
    }

    fn data(&self) -> Option<WebhookData> {
        let entry = self.entry;
        Some(match entry.cause {
            Cause::Held => WebhookData::SeatsHeld(self.held(None)?),
            Cause::Swapped => WebhookData::SeatsHeld(self.held(Some(self.vacated.to_vec()))?),
            // A payment that leaves the deadline as it is has no webhook.
            Cause::Extended | Cause::PaymentStarted | Cause::PaymentEnded => {
                let expires_at = entry.deadline?.to_rfc3339();
                WebhookData::HoldExtended(HoldExtendedData { hold: self.hold()?, expires_at })
            }
            Cause::Released => WebhookData::HoldReleased(self.hold_ended()?),
            Cause::Expired => WebhookData::HoldExpired(self.hold_ended()?),
            Cause::Booked { late } => WebhookData::BookingConfirmed(self.confirmed(late)?),
            Cause::Paid(amount) => WebhookData::BookingPaid(BookingPaidData {
                booking: self.booking()?,
                showing: entry.showing?.clone(),
                payment_reference: entry.payment?.clone(),
                amount: amount.clone(),
            }),
            Cause::Cancelled => WebhookData::BookingCancelled(self.cancelled()?),
            Cause::MovedTo => WebhookData::BookingMoved(self.moved()?),
            Cause::Unbooked(reason) => WebhookData::RefundDue(self.unbooked(reason)?),
            Cause::Refunded => WebhookData::RefundPaid(RefundPaidData {
                booking: self.booking()?,
                payment_reference: entry.payment?.clone(),
                refund: entry.refund?,
                taken_over: entry.is_taken_over,
            }),
            Cause::RefundFailed { was_paid } => WebhookData::RefundFailed(RefundFailedData {
                booking: self.booking()?,
                payment_reference: entry.payment?.clone(),
                refund: entry.refund?,
                was_paid,
            }),
            Cause::CodeReplaced => WebhookData::CodeReplaced(CodeReplacedData {
                booking: self.booking()?,
                showing: entry.showing?.clone(),
                reference: entry.reference?.to_owned(),
                payment_reference: entry.payment?.clone(),
            }),
            // The old booking stays valid until an exchange across openings has finished.
            Cause::ExchangeStarted(_) | Cause::ExchangeUndone => return None,
            Cause::Blocked(_)
            | Cause::Unblocked
            | Cause::SwappedOut
            | Cause::MovedFrom { .. }
            | Cause::CheckedIn(_)
            | Cause::CheckInUndone(_) => return None,
        })
    }

    fn held(&self, freed: Option<Vec<SeatId>>) -> Option<SeatsHeldData> {
        Some(SeatsHeldData {
            hold: self.hold()?,
            hall: self.hall()?,
            seats: self.entry.seats.to_vec(),
            freed,
            expires_at: self.entry.deadline?.to_rfc3339(),
        })
    }

    fn hold_ended(&self) -> Option<HoldEndedData> {
        Some(HoldEndedData { hold: self.hold()?, hall: self.hall()?, seats: self.entry.seats.to_vec() })
    }

    fn confirmed(&self, late: bool) -> Option<BookingConfirmedData> {
        Some(BookingConfirmedData {
            booking: self.booking()?,
            hall: self.hall()?,
            hold: self.entry.hold?,
            seats: self.entry.seats.to_vec(),
            reference: self.entry.reference.map(ToOwned::to_owned),
            payment_reference: self.entry.payment?.clone(),
            late,
            amount: None,
            pay_at_venue: Some(self.located.by_visitor),
            paid_online: None,
            collected: None,
            due: None,
            exchanged_from: self.entry.exchange.cloned().map(Box::new),
        })
    }

    fn cancelled(&self) -> Option<BookingCancelledData> {
        Some(BookingCancelledData {
            booking: self.booking()?,
            hall: self.hall()?,
            freed: self.entry.seats.to_vec(),
            remaining: self.entry.remaining.to_vec(),
            payment_reference: self.entry.payment?.clone(),
            refund: Some(self.entry.refund),
            cause: None,
            amount: None,
            exchanged_for: self.entry.exchange.cloned().map(Box::new),
        })
    }

    fn moved(&self) -> Option<BookingMovedData> {
        Some(BookingMovedData {
            booking: self.booking()?,
            hall: self.hall()?,
            seats: self.entry.remaining.to_vec(),
            left: self.vacated.to_vec(),
            taken: self.entry.seats.to_vec(),
            payment_reference: self.entry.payment?.clone(),
        })
    }

    fn unbooked(&self, reason: RefundReason) -> Option<RefundDueData> {
        Some(RefundDueData {
            booking: self.booking()?,
            hold: self.entry.hold?,
            payment_reference: self.entry.payment?.clone(),
            refund: self.entry.refund,
            reason,
            cause: None,
            amount: None,
            showing: None,
            seats: Some(self.entry.seats.to_vec()).filter(|seats| !seats.is_empty()),
            places: None,
        })
    }

    fn hold(&self) -> Option<HoldFields> {
        let ticket = self.entry.ticket?;
        let opening = self.located.opening.clone();
        Some(HoldFields {
            opening,
            rehearsal: false,
            ticket,
            channel: ticket.channel(),
            hold: self.entry.hold?,
        })
    }

    fn booking(&self) -> Option<BookingFields> {
        let ticket = self.entry.ticket?;
        let opening = self.located.opening.clone();
        Some(BookingFields {
            opening,
            rehearsal: false,
            ticket,
            channel: ticket.channel(),
            booking: self.entry.booking?,
        })
    }

    fn hall(&self) -> Option<SeatFields> {
        Some(SeatFields { showing: self.entry.showing?.clone(), places: None })
    }
}
