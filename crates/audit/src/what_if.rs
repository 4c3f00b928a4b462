//! The same visitors under other rules: they come and go when they did, wait in
//! the same order, and choose and pay as they did.
//!
//! Who was never called, or came in when all was sold, has shown nothing of
//! themselves: they do what somebody else did, who is chosen by their ticket.
//! Any free seats will do for anybody.

mod behaviour;
mod simulation;

use serde::Serialize;

pub use crate::deprecated::what_if::*;
use crate::history::{Booking, History};

/// Rules that are to be tried; none are as they were.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct RuleOverrides {
    pub capacity: Option<u32>,
    pub admissions_per_minute: Option<u32>,
    pub hold_for_s: Option<u32>,
    pub max_seats: Option<u32>,
}

/// How an evening went. Times are in milliseconds.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SaleOutcome {
    /// From the opening until nineteen of twenty seats were sold, if they were.
    pub mostly_sold_after_ms: Option<i64>,
    /// From the opening on; none if seats were left.
    pub sold_out_after_ms: Option<i64>,
    pub seats_sold: i64,
    /// Visitors who were called at least once.
    pub called: usize,
    pub never_called: usize,
    /// Of those who were called, who has a booking.
    pub buyers: usize,
    /// From the opening, or from coming if that was later, to the first call:
    /// half of those who were called waited no longer.
    pub half_waited_ms: i64,
    /// Nineteen of twenty waited no longer.
    pub most_waited_ms: i64,
}

/// The value below which `part` of a hundred are.
fn percentile(sorted: &[i64], percent: usize) -> i64 {
    let at = (sorted.len() * percent).div_ceil(100).saturating_sub(1);
    sorted.get(at).copied().unwrap_or(0)
}

/// The last few seats are sold when somebody wants just those.
fn is_mostly_sold(sold: i64, for_sale: i64) -> bool {
    for_sale > 0 && sold * 20 >= for_sale * 19
}

impl SaleOutcome {
    fn with_waits(mut self, mut waits: Vec<i64>) -> Self {
        waits.sort_unstable();
        (self.half_waited_ms, self.most_waited_ms) = (percentile(&waits, 50), percentile(&waits, 95));
        self
    }

    /// How it was, by the same measures.
    pub fn actual(history: &History) -> Self {
        let opened = history.began_at();
        let waits = history.admission_waits_ms();
        let called = waits.iter().flatten().count();
        let buyer_of = |booking: &Booking| history.sales.hold_by_index(booking.hold).visitor;
        let mut buyers: Vec<u32> = history.sales.bookings.iter().filter_map(buyer_of).collect();
        buyers.sort_unstable();
        buyers.dedup();
        let stock = history.seat_counts(None);
        let mostly = stock.iter().find(|stock| is_mostly_sold(stock.sold, stock.for_sale));
        Self {
            mostly_sold_after_ms: mostly.map(|stock| stock.when.at.ms_since(opened)),
            sold_out_after_ms: history.sold_out_at().map(|at| at.at.ms_since(opened)),
            seats_sold: stock.last().map_or(0, |stock| stock.sold),
            called,
            never_called: waits.len() - called,
            buyers: buyers.len(),
            ..Self::default()
        }
        .with_waits(waits.into_iter().flatten().collect())
    }

    /// How it would have been under these rules.
    pub fn simulate(history: &History, rules: &RuleOverrides) -> Self {
        simulation::run_simulation(history, rules)
    }
}
