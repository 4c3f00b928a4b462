//! Simulates a sale with the same visitors under different rules. They arrive and leave at the same times,
//! wait in the same order, and choose and pay as they did.
//!
//! The log shows no buying behaviour for visitors who were never admitted, or who entered after all seats
//! were sold. Each of them copies another visitor, selected by their ticket. All free seats are treated as
//! interchangeable.

mod behaviour;
mod simulation;

use serde::Serialize;

use crate::history::{Booking, History};

/// Policy values to try in a simulation. `None` keeps the value that the opening had.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct RuleOverrides {
    pub capacity: Option<u32>,
    pub admissions_per_minute: Option<u32>,
    pub hold_for_s: Option<u32>,
    pub max_seats: Option<u32>,
}

/// The results of an actual or simulated sale. Times are in milliseconds.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SaleOutcome {
    /// Time from the opening until 95% of the seats were sold, or `None` if that never happened.
    pub mostly_sold_after_ms: Option<i64>,
    /// Time from the opening until all seats were sold, or `None` if seats were left.
    pub sold_out_after_ms: Option<i64>,
    pub seats_sold: i64,
    /// Number of visitors who were admitted at least once.
    pub called: usize,
    pub never_called: usize,
    /// Number of admitted visitors who have a booking.
    pub buyers: usize,
    /// Median wait for the first admission, measured from the opening or from the join if that was later.
    pub half_waited_ms: i64,
    /// 95th percentile of the wait for the first admission.
    pub most_waited_ms: i64,
}

/// Returns the nearest-rank percentile of `sorted`, or 0 if it is empty.
fn percentile(sorted: &[i64], percent: usize) -> i64 {
    let at = (sorted.len() * percent).div_ceil(100).saturating_sub(1);
    sorted.get(at).copied().unwrap_or(0)
}

/// Returns whether at least 95% of the seats are sold. The last few seats sell only when somebody wants
/// exactly those.
fn is_mostly_sold(sold: i64, for_sale: i64) -> bool {
    for_sale > 0 && sold * 20 >= for_sale * 19
}

impl SaleOutcome {
    fn with_wait_percentiles(mut self, mut waits: Vec<i64>) -> Self {
        waits.sort_unstable();
        (self.half_waited_ms, self.most_waited_ms) = (percentile(&waits, 50), percentile(&waits, 95));
        self
    }

    /// Returns the outcome of the real sale, with the same measures as a simulation.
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
        .with_wait_percentiles(waits.into_iter().flatten().collect())
    }

    /// Simulates the sale under `rules` and returns its outcome.
    pub fn simulate(history: &History, rules: &RuleOverrides) -> Self {
        simulation::run_simulation(history, rules)
    }
}
