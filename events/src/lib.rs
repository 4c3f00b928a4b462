//! The events of usher's log, and the ids, plans and policies that they contain.
//!
//! This crate does no I/O and depends on no other usher crate. Start with [`event`], which lists every event
//! type. [`formats`] decides which version of an event is written, and [`ledger`] maps events to changes of
//! seats and money.

#![warn(missing_docs)]
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

pub mod about;
mod booking;
mod calendar;
mod demand;
mod film;
mod groups;
mod keys;
mod limits;
mod log_throttle;
mod merkle;
mod opening;
mod state_codes;
mod takings;
mod tenure_records;
mod till;
mod venues;
mod waiting;

pub mod background;
mod channel;
pub mod draw;
pub mod event;
pub mod formats;
pub mod ids;
pub mod ledger;
pub mod metadata;
pub mod plan;
pub mod policy;
pub mod prices;
pub mod ranks;
pub mod reference;
pub mod rehearsal;
pub mod states;
pub mod text;
pub mod time;

/// Items for the workspace's other crates. Any release may change them.
#[doc(hidden)]
pub mod internal {
    pub use crate::calendar::{BusinessDay, business_day, business_day_at, local_time, showing_end};
    pub use crate::demand::{
        Demand, DemandRecord, Fan, FanOutcome, FanStep, PlanStock, ShowingStock, Stock, VenueDemand,
        VenueKey, WaitingFans, changed_showings, fan_steps,
    };
    pub use crate::film::{FilmNames, film_key, film_spelling};
    pub use crate::limits::{MAX_SHOWINGS, MAX_TEXT_CHARS};
    pub use crate::log_throttle::LogThrottle;
    pub use crate::merkle::{leaf_hash, parent_level};
    pub use crate::state_codes::TICKET_STATES_BY_CODE;
    pub use crate::takings::{BookingPayment, PaymentPlace, TakingsPart};
    pub use crate::till::{
        KeyTill, KeyTillLine, SaleFacts, ShowingPayment, Till, TillByMethod, TillLine, TillPart, Venue,
    };
    pub use crate::time::steady::SteadyClock;
    pub use crate::venues::{is_reserved_seat, is_wide_sale, name_key, showings_in};
}
