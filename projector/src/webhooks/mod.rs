//! Telling merchants what happened to holds and bookings: webhooks, driven by
//! the log. docs/webhooks.md says what receivers may rely on.
//!
//! A projection of its own writes what is to be told into an [`Outbox`], in
//! the same step as its checkpoint; a [`Dispatcher`] for each receiver takes it from
//! there, in order per opening, until the receiver has taken it or it is a
//! dead letter. An outbox is no view: what was told is not in the log.

mod contents;
mod dispatcher;
mod embedded;
mod enrichment;
mod kind;
mod message;
mod orphans;
mod outbox;
#[cfg(feature = "servers")]
mod postgres;
mod receiver;

pub use crate::deprecated::webhooks::*;
#[allow(deprecated)]
pub use crate::deprecated::{Courier, Manner};
pub use contents::{OutboxContents, UndeliveredMessage};
pub use dispatcher::{Dispatcher, RetryPolicy};
pub use embedded::EmbeddedOutbox;
pub use kind::WebhookKind;
pub use message::{Message, MessageOrder};
pub use outbox::{
    DeliveryFailure, DeliveryQueue, DeliveryQueueStatus, Outbox, OutboxError, with_outbox_timeout,
};
#[cfg(feature = "servers")]
pub use postgres::PostgresOutbox;
pub use receiver::{Receiver, ReceiverConfig, ReceiverConfigError, generate_secret};

/// The projection's name.
const PROJECTION_NAME: &str = "webhooks";
