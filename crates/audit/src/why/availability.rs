//! When a seat was taken off sale or put on sale, by whom and why.

use usher_events::event::{BookingCancelled, BookingMoved, Event, HallChanged};
use usher_events::ids::{ActedBy, SeatId};
use usher_events::plan::{SeatKind, Showing};

use super::{Narrator, Statement, sentences, statement};
use crate::deadlines;
use crate::history::{Act, Moment};
use crate::messages::say;

#[derive(Default)]
pub(super) struct Availability<'a> {
    pub(super) told: Vec<Statement>,
    /// When staff or a shop freed the seat, with the actor.
    pub(super) freed: Vec<(Moment, &'a str)>,
    /// When it was taken off sale.
    pub(super) blocked: Vec<Moment>,
}

impl<'a> Availability<'a> {
    pub(super) fn freed_by(&mut self, when: Moment, actor: &'a str) {
        if matches!(ActedBy::read(actor).kind, "operator" | "merchant") {
            self.freed.push((when, actor));
        }
    }

    fn tell(&mut self, act: &Act, says: String) {
        self.told.push(statement(act.when, act.event.kind(), says));
    }

    fn block(&mut self, act: &Act, says: String) {
        self.blocked.push(act.when);
        self.tell(act, says);
    }
}

impl<'a> Narrator<'a> {
    pub(super) fn availability(&self, showing: u32, seat: u32, found: &mut Availability<'a>) {
        let Some(shown) = self.history.halls.shown(showing) else { return };
        let seat = &shown.hall.seats[seat as usize];
        let mut before = None;
        for (act, version) in self.history.showing_versions(showing) {
            self.showing_change(act, before.replace(version), version, seat, found);
        }
        let is_listed = |showing, seats: &[SeatId]| showing == &shown.showing.showing && seats.contains(seat);
        for act in &self.history.acts {
            let blocked = |reason: &str| {
                let says = say!(self.language, "why-blocked", actor = self.actor(&act.actor));
                sentences([Some(says), Some(say!(self.language, "why-reason", reason = reason))])
            };
            if let Event::SeatsBlocked(event) = &*act.event
                && (is_listed(&event.showing, &event.seats) || is_listed(&event.showing, &event.kept))
            {
                // The end of the delay is secret until it has passed.
                let withheld = event.until.map(|_| say!(self.language, "why-withheld"));
                found.block(act, withheld.unwrap_or_else(|| blocked(&event.reason)));
            } else if let Event::BookingCancelled(BookingCancelled {
                showing,
                freed: seats,
                blocked: Some(reason),
                ..
            })
            | Event::BookingMoved(BookingMoved {
                showing,
                left: seats,
                blocked: Some(reason),
                ..
            }) = &*act.event
                && is_listed(showing, seats)
            {
                found.block(act, blocked(reason));
            } else if let Event::SeatsUnblocked(event) = &*act.event
                && is_listed(&event.showing, &event.seats)
            {
                self.released(act, found);
            }
        }
    }

    fn released(&self, act: &'a Act, found: &mut Availability<'a>) {
        let id = if act.is_by_hand() { "why-released" } else { "why-released-on-time" };
        found
            .tell(act, self.with_reason(say!(self.language, id, actor = self.actor(&act.actor)), &act.actor));
        found.freed_by(act.when, &act.actor);
    }

    /// What a new version of the showing meant for the seat.
    fn showing_change(
        &self,
        act: &'a Act,
        before: Option<&Showing>,
        after: &Showing,
        seat: &SeatId,
        found: &mut Availability<'a>,
    ) {
        let by_actor =
            |id| self.with_reason(say!(self.language, id, actor = self.actor(&act.actor)), &act.actor);
        match (before.is_some_and(|before| before.cancelled), after.cancelled) {
            (false, true) => found.block(act, by_actor("why-showing-cancelled")),
            (true, false) => found.tell(act, by_actor("why-showing-reinstated")),
            _ => {}
        }
        if before.is_some_and(|before| before.plan != after.plan) {
            found.tell(act, by_actor("why-hall-changed"));
        }
        let had_seat = before.is_some_and(|before| self.has_seat(before, seat));
        if !had_seat || matches!(*act.event, Event::HallChanged(HallChanged { fresh: true, .. })) {
            if let Some(says) = self.kept_by_plan(after, seat, act.when) {
                found.block(act, says);
            }
        } else if let Event::HouseSeatsReleased(event) = &*act.event {
            let was_released = before.is_some_and(|before| before.released.contains(seat));
            if event.unblocked.contains(seat) || after.released.contains(seat) && !was_released {
                self.released(act, found);
            }
        }
    }

    fn has_seat(&self, showing: &Showing, seat: &SeatId) -> bool {
        self.history.halls.hall(&showing.plan).is_some_and(|hall| hall.find(seat).is_some())
    }

    /// Why the seating plan keeps a seat off sale at first.
    fn kept_by_plan(&self, showing: &Showing, seat: &SeatId, when: Moment) -> Option<String> {
        let details = &self.history.halls.hall(&showing.plan)?.plan.as_ref()?.details;
        if let Some(reason) = details.blocked.get(seat) {
            let reason = say!(self.language, "why-reason", reason = reason.as_str());
            Some(sentences([Some(say!(self.language, "why-plan-blocked")), Some(reason)]))
        } else if let Some(opens_at) = details.opens_at.get(seat) {
            Some(say!(self.language, "why-plan-later", time = self.time(opens_at.0, when.at)))
        } else {
            let is_kept =
                details.kinds.get(seat) == Some(&SeatKind::House) && !showing.released.contains(seat);
            is_kept.then(|| say!(self.language, "why-plan-house"))
        }
    }

    /// The message for a seat that nobody had at a moment.
    pub(super) fn unheld_state(&self, showing: u32, seat: u32, when: Moment) -> &'static str {
        let history = self.history;
        let Some((version, id)) = history.showing_at(showing, when).zip(history.halls.seat(showing, seat))
        else {
            return "why-at-off-sale";
        };
        let is_kept = history
            .halls
            .hall(&version.plan)
            .is_some_and(|hall| hall.kept(version).any(|it| Some(it) == hall.find(id)));
        let is_over = history.closed().is_some_and(|closed| closed <= when)
            || history
                .policy_in_force(when)
                .is_some_and(|policy| !deadlines::allows_sale(policy, version.starts_at, when.at));
        if version.cancelled {
            "why-at-cancelled"
        } else if is_kept || !history.is_for_sale(showing, seat, when) {
            "why-at-off-sale"
        } else if is_over || when.at < history.began_at() {
            "why-at-no-sale"
        } else {
            "why-at-free"
        }
    }
}
