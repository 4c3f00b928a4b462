//! A sale from the draw to the audit, as visitors, staff and shops see it.

pub(crate) mod audit;
pub(crate) mod demand;
pub(crate) mod draw;
pub(crate) mod embedded;
pub(crate) mod exports;
pub(crate) mod halls;
pub(crate) mod ledger;
pub(crate) mod rehearsal;
pub(crate) mod roles;
pub(crate) mod schedules;
pub(crate) mod shift;
pub(crate) mod speed_up;
pub(crate) mod staff;
pub(crate) mod turns;
pub(crate) mod updates;
pub(crate) mod venue_keys;
pub(crate) mod venue_waits;
pub(crate) mod webhooks;
