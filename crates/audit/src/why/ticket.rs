//! Explains the history of one queue ticket.

use usher_events::event::TicketState;
use usher_events::ids::Ticket;

use super::{
    ExplainError, Explanation, LocalizedExplainer, Statement, join_sentences, seller_name, statement,
};
use crate::history::{FreeSeats, Hold, TicketTransition, TransitionCause};
use crate::messages::say;

impl LocalizedExplainer<'_> {
    /// Explains what happened to a ticket, and why it was not admitted sooner.
    pub fn ticket(&self, ticket: &Ticket) -> Result<Explanation, ExplainError> {
        if ticket.is_reserved() {
            return self.explain_reserved_ticket(ticket);
        }

        let at = self.history.find(ticket).ok_or(ExplainError::Ticket(*ticket))?;
        let number = self.history.visitors[at as usize].number;
        let steps: Vec<TicketTransition> =
            self.history.steps.iter().filter(|step| step.visitor == at).copied().collect();

        let mut told: Vec<Statement> = steps
            .iter()
            .enumerate()
            .filter_map(|(nth, step)| self.explain_transition(step, &steps[..nth], number))
            .collect();
        for (hold, index) in self.history.sales.holds.iter().zip(0..) {
            if hold.visitor == Some(at) {
                told.extend(self.explain_hold(index));
            }
        }

        let waits = self.history.waits_of(&self.history.visitors[at as usize]);
        told.extend(waits.into_iter().flat_map(|waits| self.explain_waits_and_calls(waits, number)));

        told.sort_by_key(|told| told.when);
        // When a visit's end also ends a hold, the hold's statement repeats the visit's, so keep only the
        // longer one.
        told.dedup_by(|later, earlier| {
            let repeats = later.when == earlier.when && later.says.starts_with(&earlier.says);
            if repeats {
                std::mem::swap(later, earlier);
            }
            repeats
        });
        if let Some(waits) = waits {
            self.add_wait_summaries(&mut told, waits, number);
        }

        let id = if number == 0 { "why-ticket-title-unnumbered" } else { "why-ticket-title" };
        let title = say!(
            self.language,
            id,
            ticket = ticket.to_string(),
            number = number,
            opening = self.opening_id()
        );
        Ok(Explanation {
            title,
            told,
            ends: self.explain_unfinished_wait(&steps, number).into_iter().collect(),
        })
    }

    /// Explains the holds and bookings of a sales channel or the box office, which have no place in the queue.
    fn explain_reserved_ticket(&self, ticket: &Ticket) -> Result<Explanation, ExplainError> {
        let owns = |hold: &Hold| {
            hold.channel
                .as_deref()
                .map_or(hold.is_house() && *ticket == Ticket::HOUSE, |owner| owner == ticket)
        };
        let holds = self.history.sales.holds.iter().zip(0..).filter(|(hold, _)| owns(hold));
        let mut told: Vec<Statement> = holds.flat_map(|(_, index)| self.explain_hold(index)).collect();
        if told.is_empty() {
            return Err(ExplainError::Ticket(*ticket));
        }
        told.sort_by_key(|told| told.when);
        let title = say!(
            self.language,
            "why-ticket-title-reserved",
            ticket = ticket.to_string(),
            who = seller_name(self.language, ticket),
            opening = self.opening_id()
        );
        Ok(Explanation { title, told, ends: Vec::new() })
    }

    /// Explains one change of a ticket. `before` holds the same visitor's earlier changes.
    fn explain_transition(
        &self,
        step: &TicketTransition,
        before: &[TicketTransition],
        number: u32,
    ) -> Option<Statement> {
        let language = self.language;
        let until = step.until.map(|until| self.format_time(until, step.when.at)).unwrap_or_default();
        let with_ahead = |says| {
            join_sentences([
                Some(says),
                Some(say!(language, "why-ahead", ahead = self.count_ahead(number, step.when))),
            ])
        };
        let is_in_lobby = step.became == TicketState::Lobby;
        let is_choice_to_wait = self.history.is_choice_to_wait(step);
        let venue_wait = self.running_venue_wait(before);

        let (event, says) = match step.how {
            TransitionCause::Joined if is_in_lobby => ("VisitorJoined", say!(language, "why-joined-lobby")),
            TransitionCause::Joined => {
                ("VisitorJoined", with_ahead(say!(language, "why-joined", number = number)))
            }
            TransitionCause::Drawn => {
                let drawn =
                    self.history.steps.iter().filter(|step| step.how == TransitionCause::Drawn).count();
                ("DrawHeld", with_ahead(say!(language, "why-drawn", number = number, drawn = drawn)))
            }
            TransitionCause::Moved => ("TicketMoved", say!(language, "why-ticket-moved")),
            TransitionCause::FellSilent if is_choice_to_wait => {
                ("VisitorsWentAway", say!(language, "why-wait-began"))
            }
            TransitionCause::FellSilent => ("VisitorsWentAway", say!(language, "why-away")),
            TransitionCause::CameBack if venue_wait.is_some() => {
                ("VisitorsReturned", with_ahead(say!(language, "why-wait-ended")))
            }
            TransitionCause::CameBack if is_in_lobby => ("VisitorsReturned", say!(language, "why-returned")),
            TransitionCause::CameBack => ("VisitorsReturned", with_ahead(say!(language, "why-returned"))),
            TransitionCause::Admitted => {
                let says = match self.event_at(step.when) {
                    Some(act) => {
                        let says = say!(
                            language,
                            "why-admitted-by-staff",
                            until = until,
                            actor = self.actor_name(&act.actor)
                        );
                        self.with_reason(says, &act.actor)
                    }
                    None => say!(language, "why-admitted", until = until),
                };
                (
                    "VisitorsAdmitted",
                    join_sentences([Some(says), self.explain_finished_wait(before, number, step.when)]),
                )
            }
            TransitionCause::Missed => ("AdmissionsExpired", self.explain_missed_admission(step, before)),
            TransitionCause::Entered => {
                let entered = say!(language, "why-entered", until = until);
                ("VisitorEntered", join_sentences([Some(entered), self.explain_stated_venue(step)]))
            }
            TransitionCause::Left => ("VisitorLeft", say!(language, "why-left")),
            TransitionCause::Waitlisted => ("VisitorWaitlisted", say!(language, "why-waitlisted")),
            TransitionCause::Requeued { .. } if is_choice_to_wait => {
                ("VisitorsRequeued", self.explain_choice_to_wait(step, before))
            }
            TransitionCause::Requeued { declined, waitlisted } => {
                let ended = if declined {
                    self.explain_ended_turn(step, before)
                } else {
                    say!(language, "why-requeued")
                };
                let listed = waitlisted.then(|| say!(language, "why-requeued-waitlisted"));
                ("VisitorsRequeued", join_sentences([Some(ended), listed]))
            }
            TransitionCause::Abandoned if venue_wait.is_some() => {
                ("TicketsAbandoned", say!(language, "why-abandoned-while-waiting"))
            }
            TransitionCause::Abandoned => ("TicketsAbandoned", say!(language, "why-abandoned")),
            TransitionCause::Removed => ("TicketsRemoved", self.explain_removal(step.when)?),
            TransitionCause::WentOut => {
                let actor = self.history.visits_ended_by.get(&step.when.offset).map_or("", |actor| actor);
                (
                    "VisitsEnded",
                    self.with_reason(
                        say!(language, "why-left-window", actor = self.actor_name(actor)),
                        actor,
                    ),
                )
            }
            TransitionCause::TimeUp => ("VisitsEnded", say!(language, "why-visit-over")),
            TransitionCause::WaitStopped => {
                ("VenueWaitStopped", with_ahead(say!(language, "why-wait-stopped")))
            }
            // These need no statement here, because the booking, the wait or the call has its own.
            TransitionCause::Booked
            | TransitionCause::WaitStarted
            | TransitionCause::Called
            | TransitionCause::WaitResumed => return None,
        };

        // If this step ends the queue ticket too, the conclusion says which seats came back.
        let is_back = step.became != TicketState::Away && !step.became.is_final();
        let finished_wait = venue_wait.filter(|wait| is_back && !wait.is_kept_by_writer());
        let meanwhile = finished_wait.and_then(|wait| self.explain_seats_meanwhile(&wait, step.when));

        Some(statement(step.when, event, join_sentences([Some(says), meanwhile])))
    }

    /// Explains a turn that the visitor ended. Declining, leaving a sold-out sale and joining its waitlist all write
    /// the same event, so the explanation states how many seats were free and gives no motive.
    fn explain_ended_turn(&self, step: &TicketTransition, before: &[TicketTransition]) -> String {
        let FreeSeats { all, wheelchair_spaces } = self.history.free_seats_at(step.when);
        join_sentences([
            Some(say!(self.language, "why-turn-ended", free = all)),
            (wheelchair_spaces > 0)
                .then(|| say!(self.language, "why-turn-ended-wheelchair", spaces = wheelchair_spaces)),
            self.explain_seats_after_turn(step, before).filter(|_| all > 0),
            Some(say!(self.language, "why-turn-ended-kept")),
        ])
    }

    fn explain_missed_admission(&self, step: &TicketTransition, before: &[TicketTransition]) -> String {
        let deadline = before.iter().rfind(|step| step.starts_turn()).and_then(|step| step.until);
        if self.history.closed_at().is_some_and(|closed| closed < step.when && Some(closed.at) < deadline) {
            return say!(self.language, "why-missed-closed");
        }
        let misses = 1 + before.iter().filter(|step| step.how == TransitionCause::Missed).count();
        let id = if step.became == TicketState::Spent { "why-missed-last" } else { "why-missed" };
        say!(self.language, id, misses = misses)
    }
}
