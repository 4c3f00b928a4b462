//! One visitor's evening.

use usher_events::event::{Event, TicketState};
use usher_events::ids::{ActedBy, Ticket};
use usher_events::time::Timestamp;

use super::{Explainer, Statement, Story, Unknown};
use crate::history::{How, Moment, Step};
use crate::words::{Language, count, some};

impl Explainer<'_> {
    /// What happened to a ticket, and why not sooner.
    pub fn ticket(&self, ticket: &Ticket) -> Result<Story, Unknown> {
        let at = self.history.find(ticket).ok_or(Unknown::Ticket(*ticket))?;
        let visitor = &self.history.visitors[at as usize];
        let mut told: Vec<Statement> = Vec::new();
        let (mut since, mut misses) = (None, 0);
        for step in self.history.steps.iter().filter(|step| step.visitor == at) {
            if step.became == TicketState::Waiting && since.is_none() {
                since = Some(step.when);
            }
            misses += u32::from(step.how == How::Missed);
            // What became of held seats says more.
            if step.how != How::Booked {
                told.push(self.step(step, visitor.number, since, misses));
            }
            if step.how == How::Admitted {
                since = None;
            }
        }
        for (hold, index) in self.history.sales.holds.iter().zip(0..) {
            if hold.visitor == Some(at) {
                told.extend(self.hold(index));
            }
        }
        told.sort_by_key(|told| told.when);
        let ends = since.filter(|_| !visitor.state.is_final() || visitor.state == TicketState::Left);
        let ends = ends.map(|since| self.never_called(visitor.number, visitor.state, since));
        let title = match visitor.number {
            0 => format!("Ticket {ticket} has no number in `{}`.", self.opening()),
            number => format!("Ticket {ticket} is number {} in `{}`.", count(number), self.opening()),
        };
        Ok(Story { title, told, ends: ends.into_iter().collect() })
    }

    pub(super) fn opening(&self) -> &str {
        self.history.opening.as_ref().map_or("", |opening| opening.as_str())
    }

    fn step(&self, step: &Step, number: u32, since: Option<Moment>, misses: u32) -> Statement {
        let until = step.until.map(|until| self.time(until)).unwrap_or_default();
        let ahead = || match self.ahead(number, step.when) {
            0 => "nobody was".to_owned(),
            ahead => some(ahead, "person was", "people were"),
        };
        let (event, says) = match step.how {
            How::Joined if step.became == TicketState::Lobby => {
                ("VisitorJoined", "Came to the lobby, where coming early gains nothing.".to_owned())
            }
            How::Joined => {
                ("VisitorJoined", format!("Got in line as number {}; {} ahead.", count(number), ahead()))
            }
            How::Drawn => (
                "DrawHeld",
                format!(
                    "Was drawn as number {} of {}; {} ahead.",
                    count(number),
                    count(self.drawn()),
                    ahead()
                ),
            ),
            How::Moved => ("TicketMoved", "Went on with another ticket, in the same place.".to_owned()),
            How::FellSilent => (
                "VisitorsWentAway",
                "Had not been heard for too long, and was skipped from then on. The place was kept."
                    .to_owned(),
            ),
            How::CameBack => ("VisitorsReturned", format!("Was back in the old place; {} ahead.", ahead())),
            How::Admitted => (
                "VisitorsAdmitted",
                format!(
                    "Was called, with time to come in until {until}.{}",
                    since.map(|since| self.why_not_sooner(number, since, step.when)).unwrap_or_default()
                ),
            ),
            How::Missed if step.became == TicketState::Spent => (
                "AdmissionsExpired",
                format!("Did not come in time, for the {}. The turn was used up.", times(misses)),
            ),
            How::Missed => (
                "AdmissionsExpired",
                "Did not come in time. The place was kept for when they are back.".to_owned(),
            ),
            How::Entered => ("VisitorEntered", format!("Came in to choose seats, until {until}.")),
            How::Left => ("VisitorLeft", "Gave the place up.".to_owned()),
            How::Waitlisted => (
                "VisitorWaitlisted",
                "Joined the waitlist, and kept the place without keeping the page open.".to_owned(),
            ),
            How::Removed => ("TicketsRemoved", self.removal(step.when)),
            How::WentOut => ("VisitsEnded", "Left the seat window.".to_owned()),
            How::TimeUp => ("VisitsEnded", "The time to choose was over.".to_owned()),
            How::Booked => ("BookingConfirmed", "Was done.".to_owned()),
        };
        self.told(step.when, event, says)
    }

    fn removal(&self, when: Moment) -> String {
        let says = self.history.acts.iter().filter(|act| act.when == when).find_map(|act| {
            let Event::TicketsRemoved(event) = &*act.event else { return None };
            let (name, reason) = (ActedBy::read(&act.actor).name, &event.reason);
            let how = event.source.map_or_else(String::new, |source| {
                format!(
                    " This removed {} from source {source}.",
                    some(event.visits.len(), "ticket", "tickets")
                )
            });
            Some(format!("Was removed from the queue by operator `{name}`: “{reason}”.{how}"))
        });
        says.unwrap_or_default()
    }

    fn drawn(&self) -> usize {
        self.history.steps.iter().filter(|step| step.how == How::Drawn).count()
    }

    /// How many with smaller numbers waited and were there, right after `when`.
    pub(super) fn ahead(&self, number: u32, when: Moment) -> usize {
        let mut waits = vec![false; self.history.visitors.len()];
        for step in self.history.steps.iter().take_while(|step| step.when <= when) {
            waits[step.visitor as usize] = step.became == TicketState::Waiting;
        }
        let ahead = |(waits, visitor): &(&bool, &crate::history::Visitor)| **waits && visitor.number < number;
        waits.iter().zip(&self.history.visitors).filter(ahead).count()
    }

    /// How many with smaller numbers were called between two moments.
    fn called_before(&self, number: u32, from: Moment, until: Moment) -> usize {
        let between = |step: &&Step| step.how == How::Admitted && from <= step.when && step.when <= until;
        let smaller = |step: &&Step| self.history.visitors[step.visitor as usize].number < number;
        self.history.steps.iter().filter(between).filter(smaller).count()
    }

    fn why_not_sooner(&self, number: u32, since: Moment, called: Moment) -> String {
        let from = since.at.max(self.history.opened_at());
        let waited = called.at.ms_since(from);
        if waited < 1_000 {
            return String::new();
        }
        let waited = Language::English.lasting(waited);
        let before = self.called_before(number, since, called);
        let mut says = format!(" That was after {waited}");
        if before > 0 {
            says += &format!(": {} with smaller numbers came first", some(before, "person", "people"));
            if let Some(policy) = self.history.policy_at(called.at) {
                says += &format!(", and at most {} may choose at once", count(policy.capacity));
                if let Some(rate) = policy.admissions_per_minute {
                    says += &format!(", {} more a minute", count(rate));
                }
            }
        }
        let paused = self.paused(from, called.at);
        if paused > 0 {
            says += &format!(
                ". For {} nobody was called, as staff had paused it",
                Language::English.lasting(paused)
            );
        }
        says + "."
    }

    /// For how many milliseconds between two times the opening was paused.
    pub(crate) fn paused(&self, from: Timestamp, until: Timestamp) -> i64 {
        let (mut total, mut since) = (0, None);
        for act in &self.history.acts {
            let at = act.when.at.max(from).min(until);
            match (&*act.event, since) {
                (Event::OpeningPaused(_), None) => since = Some(at),
                (
                    Event::OpeningResumed(_) | Event::OpeningDrained(_) | Event::OpeningClosed(_),
                    Some(began),
                ) => {
                    total += at.ms_since(began);
                    since = None;
                }
                _ => {}
            }
        }
        total + since.map_or(0, |began| until.ms_since(began))
    }

    /// Why somebody who waited to the end was not called.
    fn never_called(&self, number: u32, state: TicketState, since: Moment) -> String {
        let closed = self.history.acts.iter().rev().find_map(|act| {
            matches!(*act.event, Event::OpeningClosed(_)).then_some((act.when, "the sale was closed"))
        });
        let left = self.history.steps.iter().rev().find(|step| {
            step.how == How::Left && self.history.visitors[step.visitor as usize].number == number
        });
        let (end, what) = match (left, closed) {
            (Some(left), _) if state == TicketState::Left => (left.when, "they left"),
            (_, Some(closed)) => closed,
            _ => (self.history.last.0, "the log ends"),
        };
        let called = self.called_before(number, since, end);
        let (ahead, sold_out) = (self.ahead(number, end), self.history.sold_out_at());
        let mut says = format!(
            "Was never called. Of those with smaller numbers {} called since {}, and {} still waiting when {what} at {}.",
            some(called, "was", "were"),
            self.time(since.at.max(self.history.opened_at())),
            if ahead == 0 { "nobody was".to_owned() } else { some(ahead, "was", "were") },
            self.time(end.at)
        );
        if let Some(sold_out) = sold_out.filter(|sold_out| sold_out.at <= end.at) {
            says += &format!(" The last seat had been sold at {}.", self.time(sold_out.at));
        }
        says
    }
}

fn times(misses: u32) -> String {
    match misses {
        1 => "first time".to_owned(),
        2 => "second time".to_owned(),
        3 => "third time".to_owned(),
        _ => format!("{misses}th time"),
    }
}
