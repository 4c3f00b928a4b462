//! Explains when a seat was taken off sale or put on sale, by whom and why.

use usher_events::event::{Event, HallChanged};
use usher_events::ids::{SeatId, ShowingId};
use usher_events::ledger::{self, Cause};
use usher_events::plan::{SeatKind, Showing};

use super::{LocalizedExplainer, Statement, join_sentences, statement};
use crate::deadlines;
use crate::history::{EventTime, OpeningEvent};
use crate::messages::say;

#[derive(Default)]
pub(super) struct AvailabilityHistory {
    pub(super) statements: Vec<Statement>,
    /// The times at which the seat was taken off sale.
    pub(super) blocked_at: Vec<EventTime>,
}

impl AvailabilityHistory {
    fn add_statement(&mut self, act: &OpeningEvent, text: String) {
        self.statements.push(statement(act.when, act.event.kind(), text));
    }

    fn add_block(&mut self, act: &OpeningEvent, text: String) {
        self.blocked_at.push(act.when);
        self.add_statement(act, text);
    }
}

fn is_seat_service(act: &OpeningEvent) -> bool {
    &*act.actor == "timer:service-seats"
}

/// Returns the reason with which `event` blocks `seat`. A cancellation or a move can block seats that it vacates.
fn block_reason<'a>(event: &'a Event, showing: &ShowingId, seat: &SeatId) -> Option<&'a str> {
    let entries = ledger::entries(event, None).into_iter();
    let mut of_seat = entries.filter(|entry| entry.showing == Some(showing) && entry.seats.contains(seat));

    of_seat.find_map(|entry| match entry.cause {
        Cause::Blocked(reason) | Cause::MovedFrom { blocked: Some(reason) } => Some(reason),
        _ => None,
    })
}

impl LocalizedExplainer<'_> {
    pub(super) fn explain_availability(&self, showing: u32, seat: u32, found: &mut AvailabilityHistory) {
        let Some(shown) = self.history.halls.showing_at(showing) else { return };
        let seat = &shown.hall.seats[seat as usize];
        let mut before = None;
        for (act, version) in self.history.showing_versions(showing) {
            self.explain_showing_change(act, before.replace(version), version, seat, found);
        }

        let is_listed = |showing, seats: &[SeatId]| showing == &shown.showing.showing && seats.contains(seat);
        for act in &self.history.acts {
            let blocked = |reason: &str| {
                let id = if is_seat_service(act) { "why-out-of-service" } else { "why-blocked" };
                let text = say!(self.language, id, actor = self.actor_name(&act.actor));
                join_sentences([Some(text), Some(self.state_reason(reason))])
            };

            if let Event::SeatsBlocked(event) = &*act.event
                && (is_listed(&event.showing, &event.seats) || is_listed(&event.showing, &event.kept))
            {
                // Do not state when a withheld seat goes back on sale: that time is secret until it has
                // passed.
                let withheld = event.until.map(|_| say!(self.language, "why-withheld"));
                found.add_block(act, withheld.unwrap_or_else(|| blocked(&event.reason)));
            } else if let Some(reason) = block_reason(&act.event, &shown.showing.showing, seat) {
                found.add_block(act, blocked(reason));
            } else if let Event::SeatsUnblocked(event) = &*act.event
                && is_listed(&event.showing, &event.seats)
            {
                self.explain_release(act, found);
            }
        }
    }

    fn explain_release(&self, act: &OpeningEvent, found: &mut AvailabilityHistory) {
        let by_timer = if is_seat_service(act) { "why-in-service" } else { "why-released-on-time" };
        let id = if act.is_by_staff() { "why-released" } else { by_timer };
        found.add_statement(
            act,
            self.with_reason(say!(self.language, id, actor = self.actor_name(&act.actor)), &act.actor),
        );
    }

    /// Explains how a new version of the showing affected the seat.
    fn explain_showing_change(
        &self,
        act: &OpeningEvent,
        before: Option<&Showing>,
        after: &Showing,
        seat: &SeatId,
        found: &mut AvailabilityHistory,
    ) {
        let by_actor =
            |id| self.with_reason(say!(self.language, id, actor = self.actor_name(&act.actor)), &act.actor);
        match (before.is_some_and(|before| before.cancelled), after.cancelled) {
            (false, true) => found.add_block(act, by_actor("why-showing-cancelled")),
            (true, false) => found.add_statement(act, by_actor("why-showing-reinstated")),
            _ => {}
        }

        if after.sale_ended && before.is_some_and(|before| !before.sale_ended) {
            found.add_block(act, by_actor("why-sale-ended"));
        }
        if before.is_some_and(|before| before.plan != after.plan) {
            found.add_statement(act, by_actor("why-hall-changed"));
        }

        let had_seat = before.is_some_and(|before| self.has_seat(before, seat));
        if !had_seat || matches!(*act.event, Event::HallChanged(HallChanged { fresh: true, .. })) {
            if let Some(text) = self.plan_restriction(after, seat, act.when) {
                found.add_block(act, text);
            }
        } else if let Event::HouseSeatsReleased(event) = &*act.event {
            let was_released = before.is_some_and(|before| before.released.contains(seat));
            if event.unblocked.contains(seat) || after.released.contains(seat) && !was_released {
                self.explain_release(act, found);
            }
        }
    }

    fn has_seat(&self, showing: &Showing, seat: &SeatId) -> bool {
        self.history.halls.hall(&showing.plan).is_some_and(|hall| hall.find(seat).is_some())
    }

    /// Explains why the seating plan initially keeps a seat off sale, if it does.
    fn plan_restriction(&self, showing: &Showing, seat: &SeatId, when: EventTime) -> Option<String> {
        let details = &self.history.halls.hall(&showing.plan)?.plan.as_ref()?.details;
        if let Some(reason) = details.blocked.get(seat) {
            let reason = self.state_reason(reason);
            Some(join_sentences([Some(say!(self.language, "why-plan-blocked")), Some(reason)]))
        } else if let Some(opens_at) = details.opens_at.get(seat) {
            Some(say!(self.language, "why-plan-later", time = self.format_time(opens_at.0, when.at)))
        } else {
            let is_house_only =
                details.kinds.get(seat) == Some(&SeatKind::House) && !showing.released.contains(seat);
            is_house_only.then(|| say!(self.language, "why-plan-house"))
        }
    }

    /// Returns the id of the message that describes a seat that nobody held at `when`.
    pub(super) fn unheld_message_id(&self, showing: u32, seat: u32, when: EventTime) -> &'static str {
        let history = self.history;
        let Some((version, id)) = history.showing_at(showing, when).zip(history.halls.seat(showing, seat))
        else {
            return "why-at-off-sale";
        };
        let is_house_only = history
            .halls
            .hall(&version.plan)
            .is_some_and(|hall| hall.house_seats(version).any(|it| Some(it) == hall.find(id)));
        let is_over = version.sale_ended
            || history.closed_at().is_some_and(|closed| closed <= when)
            || history
                .policy_in_force(when)
                .is_some_and(|policy| !deadlines::allows_sale(policy, version.starts_at, when.at));
        if version.cancelled {
            "why-at-cancelled"
        } else if is_house_only || !history.is_for_sale(showing, seat, when) {
            "why-at-off-sale"
        } else if is_over || when.at < history.began_at() {
            "why-at-no-sale"
        } else {
            "why-at-free"
        }
    }
}
