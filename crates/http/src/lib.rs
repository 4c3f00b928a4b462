//! HTTP building blocks shared by all roles: problem documents, extractors, authentication, signed tokens,
//! log positions and the operational routes.
//!
//! Start with [`server`] for the listener and its middleware, [`problem`] for errors, and [`auth`] for
//! callers.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

pub mod as_of;
pub mod auth;
pub mod body;
pub mod compressed;
pub mod cors;
mod docs;
pub mod door_code;
pub mod etag;
mod idle_timeout;
pub mod key_ring;
mod middleware;
pub mod openapi;
mod operations;
pub mod pass;
pub mod peer;
pub mod problem;
pub mod receipt;
pub mod request_id;
pub mod request_log;
mod request_metrics;
pub mod server;
