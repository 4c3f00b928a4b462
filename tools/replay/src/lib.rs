//! Replays usher's log into a `cqrs-es` `Query` or `View`. `docs/audit/rust.md` is the guide.
//!
//! [`LogRepository`] is a read-only `PersistedEventRepository` over any log location.

mod error;
mod reader;
mod replay;
mod repository;
mod spool;

pub use error::ReplayError;
pub use repository::LogRepository;
pub use usher_backup::logs::Location;
pub use usher_config::Config;
pub use usher_opening::Opening;
