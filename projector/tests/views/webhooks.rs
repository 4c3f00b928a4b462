//! The webhook outbox and its delivery.

pub(crate) mod dispatchers;
pub(crate) mod outbox;
pub(crate) mod restored_outbox;
