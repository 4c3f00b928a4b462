//! Follows each visitor's queue ticket through the events.

use std::sync::Arc;

use usher_events::event::{DrawHeld, Event, TicketState, VisitorJoined};
use usher_events::ids::Ticket;
use usher_events::time::Timestamp;
use usher_events::{sale_events, setup_events, writer_events};

use super::{EventTime, History, TicketTransition, TransitionCause, Visitor};
use crate::draw;

impl History {
    pub(super) fn apply_queue_event(&mut self, when: EventTime, event: &Arc<Event>, actor: &str) {
        match &**event {
            Event::OpeningScheduled(_) => {
                self.scheduled = Some(Arc::clone(event));
                self.record_opening_event(when, actor, event);
            }
            Event::RefusalsCounted(refusals) => self.refusals.push((when, refusals.clone())),
            Event::VisitorJoined(joined) => self.add_visitor(when, joined),
            Event::TicketMoved(moved) => {
                if let Some(visitor) = self.visitor_indexes.get(&moved.from).copied() {
                    self.visitor_indexes.insert(moved.to, visitor);
                    self.visitors[visitor as usize].ticket = moved.to;
                }
                self.record_transition(when, &moved.to, TransitionCause::Moved, moved.state, None);
            }
            Event::LobbyClosed(closed) => {
                let lobby = self.visitors.iter().filter(|place| place.number == 0 && !place.state.is_final());
                self.draw_tickets = lobby.map(|place| place.ticket).collect();
                self.draw_tickets.sort_unstable();
                self.draw_tickets_root = closed.cohort_root;
                self.record_opening_event(when, actor, event);
            }
            Event::DrawHeld(drawn) => {
                self.assign_draw_numbers(when, drawn);
                self.drawn = Some(Arc::clone(event));
                self.record_opening_event(when, actor, event);
            }
            Event::VisitorsAdmitted(admitted) => {
                for admission in &admitted.admitted {
                    let until = Some(admitted.enter_by);
                    self.record_transition(
                        when,
                        &admission.ticket,
                        TransitionCause::Admitted,
                        TicketState::Admitted,
                        until,
                    );
                }
                if admitted.admission.is_some() {
                    self.record_opening_event(when, actor, event);
                }
            }
            Event::AdmissionsExpired(expired) => {
                expired.away.iter().for_each(|it| {
                    self.record_transition(when, it, TransitionCause::Missed, TicketState::Away, None)
                });
                expired.spent.iter().for_each(|it| {
                    self.record_transition(when, it, TransitionCause::Missed, TicketState::Spent, None)
                });
            }
            Event::VisitorsWentAway(away) => {
                away.tickets.iter().for_each(|it| {
                    self.record_transition(when, it, TransitionCause::FellSilent, TicketState::Away, None);
                });
            }
            Event::VisitorsReturned(returned) => {
                for ticket in &returned.tickets {
                    let visitor =
                        self.visitor_indexes.get(ticket).and_then(|at| self.visitors.get(*at as usize));
                    let numbered = visitor.is_some_and(|visitor| visitor.number > 0);
                    let became = if numbered { TicketState::Waiting } else { TicketState::Lobby };
                    self.record_transition(when, ticket, TransitionCause::CameBack, became, None);
                }
            }
            Event::VisitorEntered(entered) => {
                let until = Some(entered.leave_by);
                self.record_transition(
                    when,
                    &entered.ticket,
                    TransitionCause::Entered,
                    TicketState::Inside,
                    until,
                );
            }
            Event::VisitorLeft(left) => {
                self.record_transition(when, &left.ticket, TransitionCause::Left, left.state, None)
            }
            Event::VisitsEnded(ended) => {
                let cause = if actor.starts_with("timer:") {
                    TransitionCause::TimeUp
                } else {
                    TransitionCause::WentOut
                };
                if cause == TransitionCause::WentOut && !actor.starts_with("visitor:") {
                    self.visits_ended_by.insert(when.offset, actor.into());
                }
                ended
                    .visits
                    .iter()
                    .for_each(|visit| self.record_transition(when, &visit.ticket, cause, visit.state, None));
            }
            Event::BookingConfirmed(booked) if booked.visit_ended => {
                self.record_transition(
                    when,
                    &booked.ticket,
                    TransitionCause::Booked,
                    TicketState::Done,
                    None,
                );
            }
            Event::VisitorWaitlisted(listed) => {
                self.record_transition(
                    when,
                    &listed.ticket,
                    TransitionCause::Waitlisted,
                    TicketState::Waiting,
                    None,
                );
            }
            Event::VisitorsRequeued(requeued) => {
                for (tickets, waitlisted) in [(&requeued.waiting, false), (&requeued.waitlisted, true)] {
                    let cause =
                        TransitionCause::Requeued { declined: actor.starts_with("visitor:"), waitlisted };
                    tickets
                        .iter()
                        .for_each(|it| self.record_transition(when, it, cause, TicketState::Waiting, None));
                }
            }
            Event::VenueWaitStarted(wait) => {
                self.record_transition(
                    when,
                    &wait.ticket,
                    TransitionCause::WaitStarted,
                    TicketState::Away,
                    None,
                );
            }
            Event::VenueWaitStopped(wait) => {
                self.record_transition(
                    when,
                    &wait.ticket,
                    TransitionCause::WaitStopped,
                    TicketState::Waiting,
                    None,
                );
            }
            Event::VisitorsCalled(call) => call.called.iter().for_each(|it| {
                let until = Some(call.enter_by);
                self.record_transition(
                    when,
                    &it.ticket,
                    TransitionCause::Called,
                    TicketState::Admitted,
                    until,
                );
            }),
            Event::CallsEnded(ended) => {
                for call in ended.calls.iter().filter(|call| call.outcome.resumes_wait()) {
                    self.record_transition(
                        when,
                        &call.ticket,
                        TransitionCause::WaitResumed,
                        TicketState::Away,
                        None,
                    );
                }
            }
            Event::TicketsAbandoned(abandoned) => abandoned.tickets.iter().for_each(|it| {
                self.record_transition(when, it, TransitionCause::Abandoned, TicketState::Spent, None)
            }),
            Event::TicketsRemoved(removed) => {
                removed.visits.iter().for_each(|visit| {
                    self.record_transition(when, &visit.ticket, TransitionCause::Removed, visit.state, None)
                });
                self.record_opening_event(when, actor, event);
            }
            Event::SourceRuled(_) | setup_events!() => self.record_opening_event(when, actor, event),
            sale_events!() | writer_events!() => {}
        }
    }

    fn add_visitor(&mut self, when: EventTime, joined: &VisitorJoined) {
        let state = if joined.number.is_some() { TicketState::Waiting } else { TicketState::Lobby };
        let visitor = u32::try_from(self.visitors.len()).unwrap_or(u32::MAX);
        let ticket = joined.ticket;
        let number = joined.number.unwrap_or(0);

        let is_unknown = joined.source.is_none() && joined.subject.is_none();
        self.joins_without_source += u64::from(self.has_per_source_limit && is_unknown);

        self.visitor_indexes.insert(ticket, visitor);
        self.actions.record_join(visitor, joined.source);
        if let Some(subject) = joined.subject {
            self.first_visitor_of_person
                .insert(visitor, *self.first_visitor_by_subject.entry(subject).or_insert(visitor));
        }

        self.visitors.push(Visitor { ticket, number, joined: when, state });
        self.steps.push(TicketTransition {
            visitor,
            when,
            how: TransitionCause::Joined,
            became: state,
            until: None,
        });
    }

    fn record_transition(
        &mut self,
        when: EventTime,
        ticket: &Ticket,
        cause: TransitionCause,
        became: TicketState,
        until: Option<Timestamp>,
    ) {
        let Some(visitor) = self.visitor_indexes.get(ticket).copied() else { return };
        let former = std::mem::replace(&mut self.visitors[visitor as usize].state, became);
        let step = TicketTransition { visitor, when, how: cause, became, until };

        self.actions.record_transition(former, became);
        self.venue_wishes.record_transition(&step);
        self.steps.push(step);
    }

    fn assign_draw_numbers(&mut self, when: EventTime, drawn: &DrawHeld) {
        let beacon = drawn.beacon.as_ref().map(|value| &value.randomness);
        let cohort = std::mem::take(&mut self.draw_tickets);
        let order = draw::compute_drawn_order(&drawn.seed, &self.draw_tickets_root, beacon, cohort);
        for (number, ticket) in (1..).zip(order) {
            let Some(visitor) = self.visitor_indexes.get(&ticket).copied() else { continue };
            let place = &mut self.visitors[visitor as usize];
            place.number = number;
            if place.state == TicketState::Lobby {
                place.state = TicketState::Waiting;
            }
            let cause = TransitionCause::Drawn;
            let became = place.state;
            self.steps.push(TicketTransition { visitor, when, how: cause, became, until: None });
        }
    }
}
