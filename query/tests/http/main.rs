//! The HTTP of queries over the views in memory, fed by events.
//!
//! Every answer is compared with what the OpenAPI document says of its route,
//! wherever it is asked for.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod after;
mod bad_input;
mod caching;
mod compact;
mod console;
mod counting;
mod draw;
mod fixtures;
mod histories;
mod holds;
mod listener;
mod listing;
mod openapi;
mod openings;
mod requests;
mod seats;
mod staff;
mod test_app;
mod tickets;
mod updates;
