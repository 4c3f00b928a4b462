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
use super::receiver::Subscription;
use crate::store::PositionedEvent;

/// Ends the stored body of a message that is withheld if its opening is a rehearsal. Releases before 0.10.0 queued
/// messages without it, and had promised their delivery. It is JSON whitespace, so every outbox and backup format keeps it,
/// and 0.9.0 can send the body as it is.
const WITHHOLDABLE_MARK: char = '\n';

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

    /// Whether the message is withheld if its opening is a rehearsal.
    pub(super) fn is_withholdable(&self) -> bool {
        self.body.ends_with(WITHHOLDABLE_MARK)
    }

    /// The stored body, as it is sent if the views add nothing to it.
    pub(super) fn unmarked_body(&self) -> String {
        self.body.trim_end_matches(WITHHOLDABLE_MARK).to_owned()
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

/// Returns the messages that `events` produce for `subscriptions`, in order.
pub(crate) fn messages_for_receivers(
    subscriptions: &[Subscription],
    events: &[PositionedEvent],
) -> Vec<AddressedMessage> {
    let mut all = Vec::new();
    for located in events {
        for (part, payload) in webhook_payloads(located) {
            let kind = payload.kind();
            let interested = subscriptions
                .iter()
                .filter(|it| it.filters.matches(&located.opening, kind) && located.event.at() >= it.since);
            let mut message = None;
            for subscription in interested {
                let build = || cloud_event(located, part, &payload);
                let message = message.get_or_insert_with(build).clone();
                let receiver = subscription.receiver.clone();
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
    let mut body = Body { attributes: &attributes, data: &payload.stored }.to_json();
    body.push(WITHHOLDABLE_MARK);
    Message { order, id: attributes.id, kind, body, since: at, attempts: 0, refusals: 0, fault: None }
}
