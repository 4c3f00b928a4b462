//! What happened to one queue ticket.

use usher_events::event::TicketState;
use usher_events::ids::Ticket;

use super::{Narrator, Statement, Story, Unknown, sentences, statement};
use crate::history::{How, Step};
use crate::messages::say;

impl Narrator<'_> {
    /// What happened to a ticket, and why it was not admitted sooner.
    pub fn ticket(&self, ticket: &Ticket) -> Result<Story, Unknown> {
        let at = self.history.find(ticket).ok_or(Unknown::Ticket(*ticket))?;
        let number = self.history.visitors[at as usize].number;
        let steps: Vec<Step> = self.history.steps.iter().filter(|step| step.visitor == at).copied().collect();
        let mut told: Vec<Statement> = steps
            .iter()
            .enumerate()
            .filter_map(|(nth, step)| self.step(step, &steps[..nth], number))
            .collect();
        for (hold, index) in self.history.sales.holds.iter().zip(0..) {
            if hold.visitor == Some(at) {
                told.extend(self.hold(index));
            }
        }
        told.sort_by_key(|told| told.when);
        // The end of a hold repeats the end of the visit that caused it.
        told.dedup_by(|later, earlier| {
            let repeats = later.when == earlier.when && later.says.starts_with(&earlier.says);
            if repeats {
                std::mem::swap(later, earlier);
            }
            repeats
        });
        let id = if number == 0 { "why-ticket-title-unnumbered" } else { "why-ticket-title" };
        let title =
            say!(self.language, id, ticket = ticket.to_string(), number = number, opening = self.opening());
        Ok(Story { title, told, ends: self.unfinished_wait(&steps, number).into_iter().collect() })
    }

    /// `before` are the same visitor's earlier steps.
    fn step(&self, step: &Step, before: &[Step], number: u32) -> Option<Statement> {
        let language = self.language;
        let until = step.until.map(|until| self.time(until, step.when.at)).unwrap_or_default();
        let with_ahead = |says| {
            sentences([Some(says), Some(say!(language, "why-ahead", ahead = self.ahead(number, step.when)))])
        };
        let is_in_lobby = step.became == TicketState::Lobby;
        let (event, says) = match step.how {
            How::Joined if is_in_lobby => ("VisitorJoined", say!(language, "why-joined-lobby")),
            How::Joined => ("VisitorJoined", with_ahead(say!(language, "why-joined", number = number))),
            How::Drawn => {
                let drawn = self.history.steps.iter().filter(|step| step.how == How::Drawn).count();
                ("DrawHeld", with_ahead(say!(language, "why-drawn", number = number, drawn = drawn)))
            }
            How::Moved => ("TicketMoved", say!(language, "why-ticket-moved")),
            How::FellSilent => ("VisitorsWentAway", say!(language, "why-away")),
            How::CameBack if is_in_lobby => ("VisitorsReturned", say!(language, "why-returned")),
            How::CameBack => ("VisitorsReturned", with_ahead(say!(language, "why-returned"))),
            How::Admitted => {
                let says = match self.act_at(step.when) {
                    Some(act) => {
                        let says = say!(
                            language,
                            "why-admitted-by-staff",
                            until = until,
                            actor = self.actor(&act.actor)
                        );
                        self.with_reason(says, &act.actor)
                    }
                    None => say!(language, "why-admitted", until = until),
                };
                ("VisitorsAdmitted", sentences([Some(says), self.finished_wait(before, number, step.when)]))
            }
            How::Missed => ("AdmissionsExpired", self.missed(step, before)),
            How::Entered => ("VisitorEntered", say!(language, "why-entered", until = until)),
            How::Left => ("VisitorLeft", say!(language, "why-left")),
            How::Waitlisted => ("VisitorWaitlisted", say!(language, "why-waitlisted")),
            How::Removed => ("TicketsRemoved", self.removal(step.when)?),
            How::WentOut => {
                let actor = self.history.visits_ended_by.get(&step.when.offset).map_or("", |actor| actor);
                (
                    "VisitsEnded",
                    self.with_reason(say!(language, "why-left-window", actor = self.actor(actor)), actor),
                )
            }
            How::TimeUp => ("VisitsEnded", say!(language, "why-visit-over")),
            // The booking has its own statement.
            How::Booked => return None,
        };
        Some(statement(step.when, event, says))
    }

    fn missed(&self, step: &Step, before: &[Step]) -> String {
        let deadline = before.iter().rfind(|step| step.how == How::Admitted).and_then(|step| step.until);
        if self.history.closed().is_some_and(|closed| closed < step.when && Some(closed.at) < deadline) {
            return say!(self.language, "why-missed-closed");
        }
        let misses = 1 + before.iter().filter(|step| step.how == How::Missed).count();
        let id = if step.became == TicketState::Spent { "why-missed-last" } else { "why-missed" };
        say!(self.language, id, misses = misses)
    }
}
