//! Tests of the webhook outbox and of webhook delivery.

pub(crate) mod dispatchers;
pub(crate) mod outbox;
pub(crate) mod restored_outbox;
