//! How the views are stored: snapshots, eviction, archiving, migrations and server settings.

pub(crate) mod archived;
pub(crate) mod eviction;
pub(crate) mod indexes;
pub(crate) mod migrated;
pub(crate) mod modes;
pub(crate) mod passwords;
pub(crate) mod resumed;
pub(crate) mod upgrades;
