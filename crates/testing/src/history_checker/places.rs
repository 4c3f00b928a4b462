//! The seating rules that the audit does not check: who may hold a wheelchair space, and `no_single_seat`.

use std::collections::HashMap;

use usher_events::ids::SeatId;
use usher_events::plan::{Plan, SeatDetails, SeatKind, Showing};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

/// A hall's rows of seats and their kinds. Aisles are ignored.
#[derive(Debug, Clone)]
pub(super) struct Hall {
    rows: Vec<Vec<SeatId>>,
    categories: HashMap<SeatId, String>,
    details: SeatDetails,
}

impl Hall {
    pub(super) fn new(plan: &Plan) -> Self {
        let rows = plan.seating.zones.iter().flat_map(|zone| &zone.rows);
        let rows = rows.map(|row| row.seats.iter().map(|seat| seat.seat_guid.clone()).collect());
        let categories = plan.seating.seats().map(|seat| (seat.seat_guid.clone(), seat.category.clone()));
        Self { rows: rows.collect(), categories: categories.collect(), details: plan.details.clone() }
    }

    fn kind(&self, seat: &SeatId) -> Option<SeatKind> {
        self.details.kinds.get(seat).copied()
    }

    fn is_ordinary_seat(&self, seat: &SeatId) -> bool {
        matches!(self.kind(seat), None | Some(SeatKind::RestrictedView))
    }

    /// Checks that a visitor's hold of `seats`, all of which were `free`, obeys the seating rules.
    pub(super) fn check_hold_allowed(
        &self,
        seats: &[SeatId],
        free: impl Fn(&SeatId) -> bool,
        by: &Policy,
        (showing, at, wheelchair): (&Showing, Timestamp, bool),
    ) -> Result<(), String> {
        let has = |kind| seats.iter().any(|seat| self.kind(seat) == Some(kind));
        let left_ms = showing.starts_at.0 - at.0;
        let kept = by.wheelchair_until_s.map(|until_s| left_ms > i64::from(until_s) * 1_000);
        let is_kept = kept == Some(true) && !wheelchair;
        rule!(
            !is_kept || !has(SeatKind::Wheelchair),
            "a visitor holds a reserved wheelchair space without asking for one"
        );
        let usual = seats.iter().all(|seat| self.is_ordinary_seat(seat));
        let single = by.no_single_seat && usual && self.leaves_single_seat(seats, &free);
        rule!(
            !single || !self.can_avoid_single_seat(seats, &free),
            "a hold leaves a single seat although it could be avoided"
        );
        Ok(())
    }

    /// Returns the runs of adjacent free seats that anybody may hold.
    fn free_seat_runs(&self, free: &impl Fn(&SeatId) -> bool) -> Vec<&[SeatId]> {
        let is_free = |seat: &SeatId| self.is_ordinary_seat(seat) && free(seat);
        let runs = self.rows.iter().flat_map(|row| row.split(move |seat| !is_free(seat)));
        runs.filter(|run| !run.is_empty()).collect()
    }

    fn leaves_single_seat(&self, seats: &[SeatId], free: &impl Fn(&SeatId) -> bool) -> bool {
        let left = |run: &&[SeatId]| {
            let touched = run.iter().any(|seat| seats.contains(seat));
            touched && run.split(|seat| seats.contains(seat)).any(|rest| rest.len() == 1)
        };
        self.free_seat_runs(free).iter().any(left)
    }

    /// Whether the same number of adjacent free seats could be chosen without leaving a single free seat next to them.
    /// If `seats` are all in one category, the alternative must be in that category too.
    fn can_avoid_single_seat(&self, seats: &[SeatId], free: &impl Fn(&SeatId) -> bool) -> bool {
        let count = seats.len();
        let is_like_first = |seat: &SeatId| self.categories.get(seat) == self.categories.get(&seats[0]);
        let is_comparable =
            |others: &[SeatId]| !seats.iter().all(is_like_first) || others.iter().all(is_like_first);
        let fits = |run: &&[SeatId]| {
            let mut blocks = run.windows(count).enumerate();
            blocks
                .any(|(before, block)| before != 1 && run.len() - count - before != 1 && is_comparable(block))
        };
        self.free_seat_runs(free).iter().any(fits)
    }
}
