//! The HTTP of commands over real writers and a real log.
//!
//! Every answer is compared with what the OpenAPI document says of its route,
//! wherever it is asked for.

mod authorization;
mod bad_input;
mod batches;
mod beacons;
mod bookings;
mod broken_plans;
mod claims;
pub(crate) mod fixtures;
mod forwarding;
mod gate;
mod handover;
mod holds;
pub(crate) mod instance;
mod openapi;
mod openings;
mod overload;
mod passes;
mod payments;
mod presence;
mod problems;
mod queue;
mod rate_limit;
mod receipts;
pub(crate) mod requests;
mod showings;
mod speed_up;
mod staff;
