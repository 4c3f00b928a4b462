//! Assembles and runs each role.

mod capabilities;
mod health;
pub(crate) mod key;
mod key_location;
pub(crate) mod serve;
mod service_health;
pub(crate) mod settings_check;
mod shared;
pub(crate) mod signing_keys;
mod staff;
pub(crate) mod subjects;
mod webhooks;

#[cfg(feature = "servers")]
pub(crate) mod command;
#[cfg(feature = "servers")]
mod lost_records;
#[cfg(feature = "servers")]
pub(crate) mod migrate;
#[cfg(feature = "servers")]
mod own_address;
#[cfg(feature = "servers")]
pub(crate) mod projector;
#[cfg(feature = "servers")]
pub(crate) mod query;
#[cfg(feature = "servers")]
mod servers;
#[cfg(feature = "servers")]
pub(crate) mod snapshots;
#[cfg(feature = "servers")]
mod topic;
#[cfg(feature = "servers")]
mod versions;
