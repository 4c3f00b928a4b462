//! The public event stream, as `usher events` prints it and as `projector` publishes it.

pub(crate) mod printing;
pub(crate) mod publishing;
