//! The query role: the HTTP API for reads, served from the projector's views through short-lived caches. This
//! crate never writes.
//!
//! Start with [`router`] for the routes and [`QueryState`] for what they share. `status.rs` builds the
//! document that waiting visitors poll, and `views/` handles caching and read-your-writes.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod callers;
mod directory;
mod openapi;
mod openings;
mod queue;
mod response;
mod seats;
mod staff;
mod state;
mod status;
mod timetable;
mod updates;
pub mod views;

use axum::Router;
use axum::middleware::from_fn_with_state;
use utoipa_axum::router::OpenApiRouter;

pub use state::{QueryConfig, QueryState, Readers};

/// Returns the query routes and their OpenAPI document.
pub fn router(state: QueryState) -> (Router, utoipa::openapi::OpenApi) {
    let (router, mut openapi) = OpenApiRouter::new()
        .merge(queue::tickets::routes())
        .merge(queue::history::routes())
        .merge(queue::draw::routes())
        .merge(seats::routes())
        .merge(seats::holds::routes())
        .merge(staff::lists::routes())
        .merge(staff::seat::routes())
        .merge(staff::halls::routes())
        .merge(staff::sales::routes())
        .merge(staff::report::routes())
        .merge(staff::till::routes())
        .merge(staff::console::routes())
        .merge(staff::flow::routes())
        .route_layer(from_fn_with_state(state.clone(), openings::unknown::name_unknown_opening))
        // The routes below report an unknown opening themselves, so they do not need the layer above.
        .merge(openings::routes())
        .merge(openings::policy::routes())
        .merge(status::availability::venues::routes())
        .merge(directory::routes())
        .merge(timetable::routes())
        .merge(updates::routes())
        .with_state(state)
        .split_for_parts();

    openapi::add_common_responses(&mut openapi);
    (router, openapi)
}
