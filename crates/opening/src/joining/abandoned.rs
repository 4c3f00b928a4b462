//! Ends abandoned tickets, so that they do not keep their source at its ticket limit permanently.
//!
//! They must end, and not just stop counting towards the limit: otherwise a script could collect places by letting its
//! tickets go away, joining again, and then returning with all of them.

use usher_events::event::TicketsAbandoned;
use usher_events::ids::{Source, Ticket};
use usher_events::time::Timestamp;

use crate::{Command, Decision, MAX_MEMBERS, Opening, Refusal, Request};

impl Opening {
    /// If `request` is a join that was refused by the limit per source, returns the timer command that may make room
    /// for it. The caller decides that command, and then retries the request.
    pub fn command_to_make_room(request: &Request, refusal: &Refusal) -> Option<Command> {
        match (&request.command, refusal) {
            (Command::Join { joiner, .. }, Refusal::SourceLimit { .. }) => {
                Some(Command::EndAbandoned { source: joiner.pseudonyms?.source? })
            }
            _ => None,
        }
    }

    /// Ends just enough of the abandoned tickets of `source` to allow one more join under its limit. A ticket is
    /// abandoned if it has been away for `away_after_s`, and the queue has reached its number.
    pub(crate) fn end_abandoned(&self, now: Timestamp, source: Source) -> Result<Decision, Refusal> {
        if !self.draw.is_held() || self.lifecycle.is_closed() {
            return Err(Refusal::NotDue);
        }
        let sources = self.queue.sources();
        let is_reached =
            |number| number <= self.admissions.serving_number() || self.queue.position(number) == 1;
        let tickets: Vec<Ticket> = sources
            .away_tickets(&source)
            .take_while(|(since, _)| since.plus_s(self.policy.away_after_s) <= now)
            .filter(|(_, at)| is_reached(self.queue.entry(*at).number))
            .take(sources.tickets_in_the_way(&source, &self.policy).min(MAX_MEMBERS))
            .map(|(_, at)| self.queue.ticket_at(at))
            .collect();
        if tickets.is_empty() {
            return Err(Refusal::NotDue);
        }
        Ok(Decision::Accepted(TicketsAbandoned { at: now, source, tickets }.into()))
    }
}
