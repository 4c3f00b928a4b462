//! Changes to bookings after they are confirmed.

pub(crate) mod cancelling;
pub(crate) mod check_ins;
pub(crate) mod moving;
