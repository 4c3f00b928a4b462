//! Tests the query HTTP API over in-memory views that are fed with events.
//!
//! Every response is also validated against its route in the OpenAPI document.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod after;
mod bad_input;
mod caching;
mod chain;
mod compact;
mod console;
mod counting;
mod draw;
mod exchanges;
mod fixtures;
mod histories;
mod holds;
mod listener;
mod listing;
mod openapi;
mod openings;
mod overlaps;
mod renames;
mod report;
mod requests;
mod sales;
mod seats;
mod staff;
mod stalls;
mod test_app;
mod tickets;
mod till;
mod timetable;
mod timetable_agreement;
mod updates;
mod venue_keys;
mod venue_payments;
mod venue_waits;
mod venues;
