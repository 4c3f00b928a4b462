//! Who may join: claims, the limit and block per source, and second turns.

use hashbrown::{HashMap, HashSet};
use usher_events::event::{Event, SourceRule, TicketState, TicketsRemoved, VisitorJoined};
use usher_events::ids::{Source, Ticket};
use usher_events::policy::{Join, Policy};
use usher_events::{queue_events, sale_events, setup_events, writer_events};

use super::line::Line;
use super::payments::{Payments, Person};
use super::seats::Seats;
use super::{Broken, Fact};

/// The opening before the event.
#[derive(Debug, Clone, Copy)]
pub(super) struct Before<'a> {
    pub(super) policy: &'a Policy,
    pub(super) line: &'a Line,
    pub(super) seats: &'a Seats,
    pub(super) payments: &'a Payments,
}

/// The joins of one opening.
#[derive(Debug, Default)]
pub(super) struct Joins {
    /// The source of each live ticket that has one, and whether the limit counts the ticket.
    origins: HashMap<Ticket, (Source, bool)>,
    counted: HashMap<Source, u32>,
    rules: HashMap<Source, SourceRule>,
    /// The newest ticket of each person with a claim.
    newest: HashMap<Person, Ticket>,
    /// People whose showing was cancelled since they last booked.
    lost_showing: HashSet<Person>,
    removed: HashSet<Ticket>,
}

impl Joins {
    pub(super) fn see(&mut self, fact: Fact<'_>, before: Before<'_>, broken: &mut Vec<Broken>) {
        match fact.event {
            Event::VisitorJoined(event) => {
                self.check_person(event, before, broken);
                self.check_source(event, before.policy, broken);
            }
            Event::TicketMoved(event) => {
                self.newest.insert(Person::of(&event.subject.0), event.to);
                let origin = self.origins.remove(&event.from);
                self.origins.extend(origin.map(|origin| (event.to, origin)));
            }
            Event::SourceRuled(event) => {
                if !fact.is_by_operator() {
                    broken.push(Broken::SourceRuledBy { from: event.source, actor: fact.actor.to_owned() });
                }
                self.rules.insert(event.source, event.rule);
            }
            Event::TicketsRemoved(event) => self.remove(fact, event, before.line, broken),
            Event::VisitorLeft(event) => self.end(&event.ticket),
            Event::VisitsEnded(event) => event.visits.iter().for_each(|visit| self.end(&visit.ticket)),
            Event::AdmissionsExpired(event) => event.spent.iter().for_each(|ticket| self.end(ticket)),
            Event::BookingConfirmed(event) => {
                if !self.lost_showing.is_empty() {
                    self.lost_showing.remove(&before.payments.person(&event.ticket));
                }
                if event.visit_ended {
                    self.end(&event.ticket);
                }
            }
            Event::ShowingChanged(event) if event.showing.cancelled => {
                let holders = before.seats.holders_in(&event.showing.showing);
                self.lost_showing.extend(holders.map(|ticket| before.payments.person(ticket)));
                self.lost_showing.extend(before.payments.buyers_in(&event.showing.showing, before.seats));
            }
            Event::OpeningClosed(_) => *self = Self::default(),
            setup_events!() | queue_events!() | sale_events!() | writer_events!() => {}
        }
    }

    fn check_person(&mut self, event: &VisitorJoined, before: Before<'_>, broken: &mut Vec<Broken>) {
        let (ticket, policy) = (event.ticket, before.policy);
        let Some(person) = event.subject.map(|subject| Person::of(&subject.0)) else {
            if policy.join == Join::Claim {
                broken.push(Broken::NoClaim { ticket });
            }
            return;
        };
        let Some(earlier) = self.newest.insert(person, ticket) else { return };
        let state = before.line.state(&earlier);
        let may_join = match state {
            _ if self.removed.contains(&earlier) => false,
            Some(TicketState::Left) => true,
            Some(TicketState::Done | TicketState::Spent) => {
                self.lost_showing.contains(&person)
                    || policy.rejoin && before.payments.booked_by(person) < policy.max_seats
            }
            _ => false,
        };
        if !may_join {
            broken.push(Broken::JoinedAgain { ticket, earlier, state });
        }
    }

    fn check_source(&mut self, event: &VisitorJoined, policy: &Policy, broken: &mut Vec<Broken>) {
        let (ticket, Some(from)) = (event.ticket, event.source) else { return };
        self.origins.insert(ticket, (from, event.subject.is_none()));
        if event.subject.is_some() {
            return;
        }
        let tickets = self.counted.entry(from).or_default();
        *tickets += 1;
        let after_draw = policy.max_per_source_after_draw.filter(|_| event.number.is_some());
        let Some(max_tickets) = after_draw.or(policy.max_per_source) else { return };
        match self.rules.get(&from).copied().unwrap_or_default() {
            SourceRule::Blocked => broken.push(Broken::SourceBlocked { ticket, from }),
            SourceRule::Limited if *tickets > max_tickets => {
                broken.push(Broken::SourceLimit { from, tickets: *tickets, max_tickets });
            }
            SourceRule::Limited | SourceRule::Exempt => {}
        }
    }

    fn remove(&mut self, fact: Fact<'_>, event: &TicketsRemoved, line: &Line, broken: &mut Vec<Broken>) {
        if !fact.is_by_operator() {
            broken.push(Broken::RemovedBy { actor: fact.actor.to_owned() });
        }
        if event.reason.trim().is_empty() {
            broken.push(Broken::RemovedWithoutReason);
        }
        for visit in &event.visits {
            let (ticket, origin) = (visit.ticket, self.origins.get(&visit.ticket).map(|(from, _)| *from));
            // Sources are forgotten at the close, when a removal no longer changes anybody's turn.
            if let Some(from) = event.source.filter(|from| origin != Some(*from) && !line.is_closed()) {
                broken.push(Broken::RemovedFromOtherSource { ticket, from });
            }
            self.removed.insert(ticket);
            self.end(&ticket);
        }
    }

    fn end(&mut self, ticket: &Ticket) {
        if !self.origins.is_empty()
            && let Some((from, true)) = self.origins.remove(ticket)
            && let Some(tickets) = self.counted.get_mut(&from)
        {
            *tickets = tickets.saturating_sub(1);
        }
    }
}
