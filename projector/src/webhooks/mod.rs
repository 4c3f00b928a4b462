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
mod kind;
mod message;
mod naming;
mod orphans;
mod outbox;
#[cfg(feature = "servers")]
mod postgres;
mod receiver;

#[allow(deprecated)]
pub use crate::deprecated::{Courier, Manner};
pub use contents::{Contents, Undelivered};
pub use dispatcher::{Dispatcher, RetryPolicy};
pub use embedded::EmbeddedOutbox;
pub use kind::Kind;
pub use message::{Message, Order};
pub use outbox::{Failure, Line, LineState, Outbox, OutboxError, in_time};
#[cfg(feature = "servers")]
pub use postgres::PostgresOutbox;
pub use receiver::{Receiver, ReceiverConfig, ReceiverFault, mint};

/// The projection's name.
const PROJECTION: &str = "webhooks";
