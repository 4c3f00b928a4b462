//! Tests of the command HTTP API, with real writers and a real log.
//!
//! Every response is validated against the OpenAPI document of its route.

mod authorization;
mod bad_input;
mod batches;
mod beacons;
mod bookings;
mod broken_plans;
mod claims;
mod default_policy;
mod exchanges;
pub(crate) mod fixtures;
mod forwarding;
mod gate;
mod halls;
mod handover;
mod holds;
pub(crate) mod instance;
mod members;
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
mod venue_payments;
mod wide_sale;
