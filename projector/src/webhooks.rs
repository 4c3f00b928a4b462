//! Webhooks that notify merchants of changes to holds and bookings, driven by the log. docs/integrate/webhooks.md
//! states the guarantees to receivers.
//!
//! A projection writes messages to an [`Outbox`], atomically with its checkpoint. One [`Dispatcher`] per
//! receiver delivers them in order per opening, until the receiver accepts them or they become dead letters.
//! An outbox cannot be rebuilt like a view, because deliveries are not recorded in the log.

mod attributes;
mod contents;
pub mod data;
mod dispatcher;
mod embedded;
mod enrichment;
mod kind;
mod message;
mod orphans;
mod outbox;
mod payloads;
#[cfg(feature = "servers")]
mod postgres;
mod receiver;

pub use attributes::Attributes;
pub use contents::{OutboxContents, UndeliveredMessage};
pub use dispatcher::{Dispatcher, RetryPolicy};
pub use embedded::EmbeddedOutbox;
pub use enrichment::MessageEnricher;
pub use kind::WebhookKind;
pub use message::{Message, MessageOrder};
pub use outbox::{
    DeliveryFailure, DeliveryQueue, DeliveryQueueStatus, Outbox, OutboxError, with_outbox_timeout,
};
pub use payloads::vacated_seats;
#[cfg(feature = "servers")]
pub use postgres::PostgresOutbox;
pub use receiver::{Receiver, ReceiverConfig, ReceiverConfigError, generate_secret};

const PROJECTION_NAME: &str = "webhooks";
