//! Builds webhook messages from events, as CloudEvents in structured JSON form.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use usher_events::event::{Admitted, Event, HallChanged, ShowingChanged};
use usher_events::ids::{OpeningId, SeatId};
use usher_events::ledger::{self, Cause, Entry};
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_log::record::Offset;

use super::attributes::Attributes;
use super::enrichment;
use super::kind::WebhookKind;
use super::receiver::Receiver;
use crate::store::PositionedEvent;

/// A message's position among the messages of its opening.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct MessageOrder {
    /// The event's offset in the opening's partition.
    pub offset: Offset,
    /// The message's index among those of the same event, from 0.
    pub part: u32,
}

/// A webhook message for one receiver, with its delivery state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// The message's position among those of its opening.
    pub order: MessageOrder,
    /// The CloudEvent's `id` and the `webhook-id` header. It is the same for all receivers and all attempts.
    pub id: String,
    /// The webhook's type.
    pub kind: WebhookKind,
    /// The JSON request body.
    pub body: String,
    /// When the message became pending: the event's time, or the time of the last redrive.
    pub since: Timestamp,
    /// The number of failed delivery attempts.
    pub attempts: u32,
    /// The number of attempts that the receiver rejected with a client error.
    pub refusals: u32,
    /// Why the last attempt failed.
    pub fault: Option<String>,
}

/// A message with its receiver and opening.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct AddressedMessage {
    pub(crate) receiver: String,
    pub(crate) opening: OpeningId,
    pub(crate) message: Message,
}

/// Returns the messages that `events` produce for `receivers`, in order. `was_registered` tests whether a
/// receiver existed when an event happened.
pub(crate) fn messages_for_receivers(
    receivers: &[Receiver],
    events: &[PositionedEvent],
    was_registered: impl Fn(&str, &PositionedEvent) -> bool,
) -> Vec<AddressedMessage> {
    let mut all = Vec::new();
    for located in events {
        for (part, (kind, subject, data)) in (0..).zip(webhook_payloads(located)) {
            let interested = receivers.iter().filter(|receiver| {
                receiver.is_subscribed(&located.opening, kind) && was_registered(&receiver.name, located)
            });
            let mut message = None;
            for receiver in interested {
                let build = || cloud_event(located, part, kind, &subject, &data);
                let message = message.get_or_insert_with(build).clone();
                let receiver = receiver.name.clone();
                let opening = located.opening.clone();
                all.push(AddressedMessage { receiver, opening, message });
            }
        }
    }
    all
}

fn cloud_event(
    located: &PositionedEvent,
    part: u32,
    kind: WebhookKind,
    subject: &str,
    data: &Value,
) -> Message {
    let opening = &located.opening;
    let offset = located.offset;
    let at = located.event.at();
    let order = MessageOrder { offset, part };
    let attributes = Attributes::new(opening, order, at, kind.name(), subject.to_owned());
    let mut body = json!(attributes);
    body["data"] = data.clone();
    body["data"]["opening"] = json!(opening);
    let id = attributes.id;
    let body = body.to_string();
    Message { order, id, kind, body, since: at, attempts: 0, refusals: 0, fault: None }
}

/// Returns the type, subject and data of each webhook that an event produces.
fn webhook_payloads(located: &PositionedEvent) -> Vec<(WebhookKind, String, Value)> {
    let event = &*located.event;
    if let Event::ShowingChanged(ShowingChanged { showing, .. })
    | Event::HallChanged(HallChanged { showing, .. }) = event
    {
        let Showing {
            showing,
            title,
            titles,
            starts_at,
            time_zone,
            cancelled,
            plan,
            ends_at,
            venue,
            region,
            external_id,
            prices,
            ..
        } = showing;
        let data = json!({
            "showing": showing, "title": title, "titles": titles, "starts_at": starts_at.to_rfc3339(),
            "time_zone": time_zone, "cancelled": cancelled, "plan": plan,
            "ends_at": ends_at.map(Timestamp::to_rfc3339), "venue": venue, "region": region, "prices": prices,
            "external_id": external_id,
        });
        return vec![(WebhookKind::ShowingChanged, format!("showings/{showing}"), data)];
    }

    if let Event::VisitorsAdmitted(event) = event {
        let listed = event.admitted.iter().filter(|_| event.waitlist);
        let to_payload = |&Admitted { ticket, number }| {
            let data = json!({"ticket": ticket, "number": number, "enter_by": event.enter_by.to_rfc3339()});
            (WebhookKind::VisitorAdmitted, format!("tickets/{ticket}"), data)
        };
        return listed.map(to_payload).collect();
    }

    let entries = ledger::entries(event, None);
    let vacated = entries.first().map_or(&[][..], |first| first.seats);
    entries.iter().filter_map(|entry| entry_payload(entry, vacated, located.by_visitor)).collect()
}

/// Returns the webhook for a ledger entry, if any. `vacated` holds the seats that a swap or move gave up.
fn entry_payload(
    entry: &Entry<'_>,
    vacated: &[SeatId],
    by_visitor: bool,
) -> Option<(WebhookKind, String, Value)> {
    let Entry { seats, remaining, reference, refund, .. } = entry;
    let (kind, mut data) = match entry.cause {
        Cause::Held => (WebhookKind::SeatsHeld, json!({"seats": seats})),
        Cause::Swapped => (WebhookKind::SeatsHeld, json!({"seats": seats, "freed": vacated})),
        Cause::Extended => (WebhookKind::HoldExtended, json!({})),
        Cause::PaymentStarted | Cause::PaymentEnded => {
            entry.deadline.map(|_| (WebhookKind::HoldExtended, json!({})))?
        }
        Cause::Released => (WebhookKind::HoldReleased, json!({"seats": seats})),
        Cause::Expired => (WebhookKind::HoldExpired, json!({"seats": seats})),
        Cause::Booked { late } => (
            WebhookKind::BookingConfirmed,
            json!({"seats": seats, "reference": reference, "late": late, "pay_at_venue": by_visitor}),
        ),
        Cause::Paid(amount) => (WebhookKind::BookingPaid, json!({"amount": amount})),
        Cause::Cancelled => {
            (WebhookKind::BookingCancelled, json!({"freed": seats, "remaining": remaining, "refund": refund}))
        }
        Cause::MovedTo => {
            (WebhookKind::BookingMoved, json!({"seats": remaining, "left": vacated, "taken": seats}))
        }
        Cause::Unbooked(reason) if seats.is_empty() => {
            (WebhookKind::RefundDue, json!({"reason": reason, "refund": refund}))
        }
        Cause::Unbooked(reason) => {
            (WebhookKind::RefundDue, json!({"reason": reason, "refund": refund, "seats": seats}))
        }
        Cause::Refunded => (WebhookKind::RefundPaid, json!({"refund": refund})),
        Cause::CodeReplaced => (WebhookKind::CodeReplaced, json!({"reference": reference})),
        Cause::Blocked(_)
        | Cause::Unblocked
        | Cause::SwappedOut
        | Cause::MovedFrom { .. }
        | Cause::CheckedIn(_)
        | Cause::CheckInUndone(_) => return None,
    };

    let common = [
        ("showing", json!(entry.showing)),
        ("hold", json!(entry.hold)),
        ("booking", json!(entry.booking)),
        ("ticket", json!(entry.ticket)),
        ("channel", json!(entry.ticket.and_then(|ticket| ticket.channel()))),
        ("payment_reference", json!(entry.payment)),
        ("expires_at", json!(entry.deadline.map(Timestamp::to_rfc3339))),
        (enrichment::FARES_FIELD, json!(Some(entry.fares).filter(|fares| !fares.is_empty()))),
    ];
    common.into_iter().filter(|(_, value)| !value.is_null()).for_each(|(field, value)| data[field] = value);

    let subject = match entry.booking {
        Some(booking) => format!("bookings/{booking}"),
        None => format!("holds/{}", entry.hold?),
    };
    Some((kind, subject, data))
}
