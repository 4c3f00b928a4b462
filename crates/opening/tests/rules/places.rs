//! Whom a hall's seats are for, and from when on, by the plan's own words.

use std::collections::BTreeSet;

use usher_events::ids::SeatId;
use usher_events::plan::{OpensAt, Plan, SeatDetails, SeatKind, Showing};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

/// A hall without aisles.
#[derive(Debug, Clone)]
pub(super) struct Hall {
    rows: Vec<Vec<SeatId>>,
    details: SeatDetails,
}

impl Hall {
    pub(super) fn new(plan: &Plan) -> Self {
        let rows = plan.seating.zones.iter().flat_map(|zone| &zone.rows);
        let rows = rows.map(|row| row.seats.iter().map(|seat| seat.seat_guid.clone()).collect());
        Self { rows: rows.collect(), details: plan.details.clone() }
    }

    pub(super) fn has(&self, seat: &SeatId) -> bool {
        self.rows.iter().flatten().any(|known| known == seat)
    }

    /// Those that are not sold, or not yet.
    pub(super) fn blocked_at_first(&self) -> impl Iterator<Item = &SeatId> {
        self.details.blocked.keys().chain(self.details.opens_at.keys())
    }

    pub(super) fn is_sold(&self, seat: &SeatId, at: Timestamp) -> bool {
        self.details.opens_at.get(seat).is_some_and(|OpensAt(from)| *from <= at)
    }

    fn kind(&self, seat: &SeatId) -> Option<SeatKind> {
        self.details.kinds.get(seat).copied()
    }

    fn is_special(&self, seat: &SeatId) -> bool {
        matches!(self.kind(seat), Some(SeatKind::Wheelchair | SeatKind::Companion))
    }

    fn is_usual(&self, seat: &SeatId) -> bool {
        matches!(self.kind(seat), None | Some(SeatKind::RestrictedView))
    }

    /// A visitor holds `seats`, all of which were `free`.
    pub(super) fn may_be_held(
        &self,
        seats: &BTreeSet<SeatId>,
        free: impl Fn(&SeatId) -> bool,
        by: &Policy,
        (showing, at, wheelchair): (&Showing, Timestamp, bool),
    ) -> Result<(), String> {
        let has = |kind| seats.iter().any(|seat| self.kind(seat) == Some(kind));
        let is_the_houses =
            |seat| self.kind(seat) == Some(SeatKind::House) && !showing.released.contains(seat);
        rule!(!seats.iter().any(is_the_houses), "a visitor has a seat of the house");
        let left_ms = showing.starts_at.0 - at.0;
        let kept = by.wheelchair_until_s.map(|until_s| left_ms > i64::from(until_s) * 1_000);
        let is_kept = kept == Some(true) && !wheelchair;
        rule!(!is_kept || !has(SeatKind::Wheelchair), "a wheelchair place is held by who needs none");
        if by.companion_with_wheelchair && kept != Some(false) {
            let parties = self.rows.iter().flat_map(|row| row.split(|seat| !self.is_special(seat)));
            for party in parties {
                let place = |seat: &&SeatId| self.kind(seat) == Some(SeatKind::Wheelchair);
                let held = || party.iter().filter(|seat| seats.contains(*seat));
                let alone = held().count() > 0 && !held().any(|seat| place(&seat));
                rule!(!alone || !party.iter().any(|seat| place(&seat)), "a companion's place is held alone");
            }
        }
        let usual = seats.iter().all(|seat| self.is_usual(seat));
        let single = by.no_single_seat && usual && self.leaves_single(seats, &free);
        rule!(!single || !self.some_leave_none(seats.len(), &free), "a single seat is left without need");
        Ok(())
    }

    /// How many seats whoever comes may have, each by itself.
    pub(super) fn left(
        &self,
        free: impl Fn(&SeatId) -> bool,
        by: &Policy,
        (showing, at): (&Showing, Timestamp),
    ) -> usize {
        let by = Policy { no_single_seat: false, ..by.clone() };
        let may = |seat: &&SeatId| {
            self.may_be_held(&[(*seat).clone()].into(), &free, &by, (showing, at, false)).is_ok()
        };
        self.rows.iter().flatten().filter(|seat| free(seat)).filter(may).count()
    }

    /// Free seats for everybody, side by side.
    fn runs(&self, free: &impl Fn(&SeatId) -> bool) -> Vec<&[SeatId]> {
        let is_free = |seat: &SeatId| self.is_usual(seat) && free(seat);
        let runs = self.rows.iter().flat_map(|row| row.split(move |seat| !is_free(seat)));
        runs.filter(|run| !run.is_empty()).collect()
    }

    fn leaves_single(&self, seats: &BTreeSet<SeatId>, free: &impl Fn(&SeatId) -> bool) -> bool {
        let left = |run: &&[SeatId]| {
            let touched = run.iter().any(|seat| seats.contains(seat));
            touched && run.split(|seat| seats.contains(seat)).any(|rest| rest.len() == 1)
        };
        self.runs(free).iter().any(left)
    }

    fn some_leave_none(&self, count: usize, free: &impl Fn(&SeatId) -> bool) -> bool {
        let fits = |run: &&[SeatId]| {
            (0..=run.len().saturating_sub(count))
                .any(|before| run.len() >= count && before != 1 && run.len() - count - before != 1)
        };
        self.runs(free).iter().any(fits)
    }
}
