//! Answers: the HTTP of queries. This crate never writes.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod after;
mod answer;
mod availability;
mod breaker;
mod cache;
mod chance;
mod console;
mod counts;
mod draw;
mod flow;
mod halls;
mod history;
mod holds;
mod left;
mod listing;
mod lists;
mod only;
mod openapi;
mod openings;
mod pace;
mod policy;
mod positions;
mod rebuild_guard;
mod rebuilds;
mod report;
mod sales;
mod seat;
mod seats;
mod spreadsheet;
mod state;
mod status;
mod tickets;
mod updates;

use axum::Router;
use utoipa_axum::router::OpenApiRouter;

pub use state::{QueryConfig, QueryState, Readers};

/// The routes of queries.
pub fn router(state: QueryState) -> (Router, utoipa::openapi::OpenApi) {
    let (router, mut openapi) = OpenApiRouter::new()
        .merge(openings::routes())
        .merge(tickets::routes())
        .merge(history::routes())
        .merge(draw::routes())
        .merge(seats::routes())
        .merge(holds::routes())
        .merge(lists::routes())
        .merge(seat::routes())
        .merge(sales::routes())
        .merge(report::routes())
        .merge(console::routes())
        .merge(flow::routes())
        .merge(policy::routes())
        .merge(updates::routes())
        .with_state(state)
        .split_for_parts();
    openapi::complete(&mut openapi);
    (router, openapi)
}
