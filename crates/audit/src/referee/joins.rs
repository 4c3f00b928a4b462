//! Who may join: one place per person, the limit per source, and removals.

use hashbrown::{HashMap, HashSet};
use usher_events::event::{SourceRule, SourceRuled, TicketMoved, TicketState, TicketsRemoved, VisitorJoined};
use usher_events::ids::{Hash, Source, Ticket};
use usher_events::policy::Join;
use usher_events::states::OpeningState;

use super::Broken;
use super::check::{By, Check, narrow, one_batch, prefix};
use super::sale::Sale;

/// The most tickets of one person in one opening.
const MAX_TICKETS_OF_PERSON: u8 = 16;

/// People with a claim.
#[derive(Debug, Default)]
pub(super) struct People {
    /// The newest ticket of each, and how many they have had. Half of a keyed hash tells them apart.
    newest: HashMap<[u8; 16], (Ticket, u8)>,
    /// Each ticket of a person after the first: the first one's index, and the actor's name for this one.
    pub(super) later_tickets: HashSet<(u32, u64)>,
}

fn half(subject: &Hash) -> [u8; 16] {
    subject.0.first_chunk().copied().unwrap_or_default()
}

impl People {
    pub(super) fn forget_subjects(&mut self) {
        self.newest = HashMap::new();
    }
}

#[derive(Debug, Default)]
struct SourceEntry {
    /// Live tickets without a claim.
    tickets: u32,
    rule: SourceRule,
}

#[derive(Debug, Clone, Copy)]
struct Origin {
    source: Source,
    has_claim: bool,
}

/// Takes no memory unless the policy limits sources.
#[derive(Debug, Default)]
pub(super) struct Sources {
    known: HashMap<Source, SourceEntry>,
    /// By the ticket's index.
    origins: Vec<Option<Origin>>,
}

impl Sources {
    fn origin(&self, at: u32) -> Option<Origin> {
        self.origins.get(at as usize).copied().flatten()
    }

    /// Notes the origin of the newest ticket.
    fn begin(&mut self, at: u32, origin: Origin) -> &SourceEntry {
        self.origins.resize(at as usize, None);
        self.origins.push(Some(origin));
        let entry = self.known.entry(origin.source).or_default();
        entry.tickets += u32::from(!origin.has_claim);
        entry
    }

    pub(super) fn ended(&mut self, at: u32) {
        if let Some(Origin { source, has_claim: false }) = self.origin(at)
            && let Some(entry) = self.known.get_mut(&source)
        {
            entry.tickets = entry.tickets.saturating_sub(1);
        }
    }
}

impl Sale {
    pub(super) fn joined(&mut self, check: &mut Check<'_>, event: &VisitorJoined) -> Option<()> {
        let ticket = event.ticket;
        check.totals.joined += 1;
        let at = self.add_ticket(check, &ticket)?;
        let is_over = matches!(self.state, OpeningState::Draining | OpeningState::Closed);
        check.require(!is_over, "an opening that is not draining or closed");
        check.require(self.tickets.live <= self.policy.max_tickets, "room under `max_tickets`");
        let expected = self.tickets.last_number.saturating_add(1);
        check.field("number", &event.number, &(self.state != OpeningState::Scheduled).then_some(expected));
        if let Some(number) = event.number {
            check.totals.numbered += 1;
            if number != expected {
                check.broke(Broken::Numbering { ticket, number, expected });
            }
            self.tickets.last_number = self.tickets.last_number.max(number);
            self.tickets.give_number(at, number);
        }
        match &event.subject {
            Some(subject) => {
                self.check_person(check, ticket, subject);
                self.belongs_to(check, at, ticket, subject);
            }
            None if self.policy.join == Join::Claim => check.broke(Broken::NoClaim { ticket }),
            None => {}
        }
        if let Some(source) = event.source {
            self.check_source(check, event, at, source);
        }
        Some(())
    }

    fn add_ticket(&mut self, check: &mut Check<'_>, ticket: &Ticket) -> Option<u32> {
        check.actor(&[By::visitor(ticket)]);
        check
            .need(self.tickets.owner(ticket).is_none().then_some(()), "a ticket that was not used before")?;
        if self.state == OpeningState::Scheduled {
            self.lobby.tickets.push(*ticket);
        }
        Some(self.tickets.add(ticket))
    }

    fn check_person(&self, check: &mut Check<'_>, ticket: Ticket, subject: &Hash) {
        let policy = &self.policy;
        let knows_people = policy.uses_claims()
            || policy.rejoin
            || policy.max_per_source.is_some()
            || !self.people.newest.is_empty();
        check.require(knows_people, "a policy that identifies people, if it has a subject");
        let Some((earlier, _)) = self.people.newest.get(&half(subject)).copied() else { return };
        let Some(at) = self.tickets.find(&earlier) else { return };
        let (entry, booked) = (&self.tickets.list[at], self.tickets.booked(at));
        let may_rejoin = self.tickets.person(at).lost_showing || policy.rejoin && booked < policy.max_seats;
        let may_join = match entry.state {
            TicketState::Left if booked == 0 || check.is_legacy => true,
            state => state.is_final() && may_rejoin && !entry.is_removed,
        };
        if !may_join {
            check.broke(Broken::JoinedAgain { ticket, earlier, state: Some(entry.state) });
        }
    }

    fn belongs_to(&mut self, check: &mut Check<'_>, at: u32, ticket: Ticket, subject: &Hash) {
        let (newest, count) = self.people.newest.entry(half(subject)).or_insert((ticket, 0));
        check.require(*count < MAX_TICKETS_OF_PERSON, "a person with fewer than 16 tickets");
        let earlier = std::mem::replace(newest, ticket);
        *count = count.saturating_add(1);
        if let Some(earlier) = self.tickets.find(&earlier).filter(|earlier| *earlier != at) {
            let person = self.tickets.list[earlier].person;
            self.tickets.list[at].person = person;
            self.people.later_tickets.insert((person, prefix(&ticket)));
        }
    }

    fn check_source(&mut self, check: &mut Check<'_>, event: &VisitorJoined, at: u32, from: Source) {
        let (ticket, has_claim, policy) = (event.ticket, event.subject.is_some(), &self.policy);
        check.require(policy.max_per_source.is_some(), "a limit per source, if it has a source");
        let SourceEntry { tickets, rule } = *self.sources.begin(at, Origin { source: from, has_claim });
        let after_draw = policy.max_per_source_after_draw.filter(|_| event.number.is_some());
        let Some(max_tickets) = after_draw.or(policy.max_per_source).filter(|_| !has_claim) else { return };
        match rule {
            SourceRule::Blocked => check.broke(Broken::SourceBlocked { ticket, from }),
            SourceRule::Limited if tickets > max_tickets => {
                check.broke(Broken::SourceLimit { from, tickets, max_tickets });
            }
            SourceRule::Limited | SourceRule::Exempt => {}
        }
    }

    pub(super) fn ticket_moved(&mut self, check: &mut Check<'_>, event: &TicketMoved) -> Option<()> {
        self.require_not_closed(check);
        let newest = self.people.newest.get(&half(&event.subject)).map(|(ticket, _)| *ticket);
        check.field("from", &Some(event.from), &newest);
        let is_queueing = |at: &u32| {
            let state = self.tickets.list[*at].state;
            !state.is_final() && state != TicketState::Inside
        };
        let from = self.tickets.find(&event.from).filter(is_queueing);
        let from = check.need(from, "a ticket that is queueing or admitted")?;
        let to = self.add_ticket(check, &event.to)?;
        let entry = &self.tickets.list[from];
        let (number, misses) = (entry.number, entry.misses);
        let deadline = self.tickets.slots.get(&from).map(|slot| slot.deadline);
        let state = if deadline.is_some() { TicketState::Admitted } else { entry.when_present() };
        check.field("state", &event.state, &state);
        check.field("number", &event.number, &(number > 0).then_some(number));
        if let Some(told) = event.number.filter(|told| *told != number) {
            check.broke(Broken::WrongNumber { ticket: event.to, told, number });
        }
        self.belongs_to(check, to, event.to, &event.subject);
        if let Some(origin) = self.sources.origin(from) {
            self.sources.begin(to, origin);
        }
        self.set_state(check, from, TicketState::Left);
        if number == 0 {
            self.lobby.moved.insert(from, to);
        }
        self.tickets.list[to].misses = misses;
        self.tickets.give_number(to, number);
        if let Some(deadline) = deadline {
            self.set_state(check, to, TicketState::Admitted);
            self.give_slot(to, event.to, deadline);
        }
        Some(())
    }

    pub(super) fn source_ruled(&mut self, check: &mut Check<'_>, event: &SourceRuled) -> Option<()> {
        if check.by != By::Operator {
            check.broke(Broken::SourceRuledBy { from: event.source, actor: check.fact.actor.to_owned() });
        }
        let entry =
            check.need(self.sources.known.get_mut(&event.source), "a source that somebody joined from")?;
        check.require(entry.rule != event.rule, "a change");
        entry.rule = event.rule;
        Some(())
    }

    pub(super) fn tickets_removed(&mut self, check: &mut Check<'_>, event: &TicketsRemoved) {
        if check.by != By::Operator {
            check.broke(Broken::RemovedBy { actor: check.fact.actor.to_owned() });
        }
        if event.reason.trim().is_empty() {
            check.broke(Broken::RemovedWithoutReason);
        }
        check.text(Some(&event.reason));
        let listed: Vec<_> = event.visits.iter().map(|visit| self.tickets.find(&visit.ticket)).collect();
        let is_complete = match event.source {
            Some(source) => [false, true].into_iter().any(|claims| self.removable(source, claims) == listed),
            None => listed.len() == 1,
        };
        check.require(is_complete && !listed.is_empty(), "one ticket, or all live tickets of its source");
        for (visit, at) in event.visits.iter().zip(listed) {
            let ticket = visit.ticket;
            let origin = at.and_then(|at| self.sources.origin(at)).map(|origin| origin.source);
            if let Some(from) = event.source.filter(|from| origin != Some(*from)) {
                check.broke(Broken::RemovedFromOtherSource { ticket, from });
            }
            if !matches!(visit.state, TicketState::Spent | TicketState::Done) {
                check.broke(Broken::RemovedAs { ticket, state: visit.state });
            }
            let Some(at) = check.need(at, "a ticket that joined") else { continue };
            let holds = self.holds_of_removed(at);
            for hold in holds.iter().map(|hold| self.holds.list[*hold].id) {
                if !visit.released.iter().any(|released| released.hold == hold) {
                    check.broke(Broken::RemovedWithHold { ticket, hold });
                }
            }
            self.end_visit(check, at, visit, TicketState::Spent, &holds);
            self.tickets.list[at].is_removed = true;
        }
    }

    /// The tickets that one removal of a source lists.
    fn removable(&self, source: Source, with_claims: bool) -> Vec<Option<u32>> {
        let is_meant = |origin: Origin| origin.source == source && (with_claims || !origin.has_claim);
        let live = (0..narrow(self.sources.origins.len())).filter(|at| {
            self.sources.origin(*at).is_some_and(is_meant) && !self.tickets.list[*at].state.is_final()
        });
        one_batch(live, |at| self.members(&self.holds_of_removed(*at))).into_iter().map(Some).collect()
    }

    /// A removal also releases the ticket's holds that wait for a slow payment.
    fn holds_of_removed(&self, at: u32) -> Vec<u32> {
        let held = self.held_by(at);
        let slow = held.slow.iter().filter(|hold| self.holds.list[**hold].owner == at);
        held.in_visit.iter().chain(slow).copied().collect()
    }
}
