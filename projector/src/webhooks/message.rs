//! Builds webhook messages from events, as CloudEvents in structured JSON form.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use usher_events::ids::OpeningId;
use usher_events::prices::Fares;
use usher_events::time::Timestamp;
use usher_log::record::Offset;

use super::attributes::Attributes;
use super::kind::WebhookKind;
use super::payloads::{Payload, webhook_payloads};
use super::receiver::Receiver;
use crate::store::PositionedEvent;

/// A message's position among the messages of its opening.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct MessageOrder {
    /// The event's offset in the opening's partition.
    pub offset: Offset,
    /// The message's index among the public events of the same record, from 0.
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
    /// When the message became pending: the event's time, the last redrive, or the end of a long wait for the views.
    pub since: Timestamp,
    /// The number of failed delivery attempts.
    pub attempts: u32,
    /// The number of attempts that the receiver rejected with a client error.
    pub refusals: u32,
    /// Why the last attempt failed.
    pub fault: Option<String>,
}

impl Message {
    /// Whether the message has been pending for at least `duration`.
    pub(super) fn is_older_than(&self, duration: Duration) -> bool {
        self.since + duration <= Timestamp::now()
    }
}

/// A message with its receiver and opening.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct AddressedMessage {
    pub(crate) receiver: String,
    pub(crate) opening: OpeningId,
    pub(crate) message: Message,
}

/// A CloudEvent in structured JSON form.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Body<A, D> {
    #[serde(flatten)]
    pub(super) attributes: A,
    pub(super) data: D,
}

impl<A: Serialize, D: Serialize> Body<A, D> {
    #[allow(clippy::expect_used, reason = "every map in a webhook has string keys")]
    pub(super) fn to_json(&self) -> String {
        serde_json::to_string(self).expect("a webhook is valid JSON")
    }
}

/// A webhook's `data` as the outbox stores it.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct StoredData<D> {
    #[serde(flatten)]
    pub(super) data: D,
    /// On delivery, the fares move into `places`.
    #[serde(default, skip_serializing_if = "Fares::is_empty")]
    pub(super) fares: Fares,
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
        for (part, payload) in webhook_payloads(located) {
            let kind = payload.kind();
            let interested = receivers.iter().filter(|receiver| {
                receiver.is_subscribed(&located.opening, kind) && was_registered(&receiver.name, located)
            });
            let mut message = None;
            for receiver in interested {
                let build = || cloud_event(located, part, &payload);
                let message = message.get_or_insert_with(build).clone();
                let receiver = receiver.name.clone();
                let opening = located.opening.clone();
                all.push(AddressedMessage { receiver, opening, message });
            }
        }
    }
    all
}

fn cloud_event(located: &PositionedEvent, part: u32, payload: &Payload) -> Message {
    let at = located.event.at();
    let kind = payload.kind();
    let order = MessageOrder { offset: located.offset, part };

    let attributes = Attributes::new(&located.opening, order, at, kind.name(), payload.subject.clone());
    let body = Body { attributes: &attributes, data: &payload.stored }.to_json();
    Message { order, id: attributes.id, kind, body, since: at, attempts: 0, refusals: 0, fault: None }
}
