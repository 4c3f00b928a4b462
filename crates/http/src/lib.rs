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
mod request_id;
mod request_log;
mod request_metrics;
pub mod server;

/// Items for the other crates of this workspace. They are unsupported, and may change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::auth::venues::{PrefixError, VenueAccess, authorize_at_venues, check_prefix};
    pub use crate::compressed::static_body::StaticBody;
    pub use crate::compressed::streamed::StreamEncoder;
    pub use crate::request_id::BatchRequestIds;
    pub use crate::request_log::{FailureThrottle, ForwardedTo, ProblemKind, RequestLog};
}
