//! Tests of the webhook outbox and of webhook delivery.

pub(crate) mod descriptions;
pub(crate) mod dispatchers;
mod mock_receiver;
pub(crate) mod outbox;
pub(crate) mod restored_outbox;
mod shared_receivers;
mod withheld;
