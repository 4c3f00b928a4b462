//! Checks joins: one place per person, the limit per source, and removals.

use hashbrown::{HashMap, HashSet};
use usher_events::event::{
    SourceRule, SourceRuled, TicketMoved, TicketState, TicketsAbandoned, TicketsRemoved, VisitorJoined,
};
use usher_events::ids::{Hash, Source, Ticket};
use usher_events::policy::Join;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

use super::ViolationKind;
use super::check::{ActorKind, EventCheck, MAX_ITEMS_PER_EVENT, saturating_u32, take_batch, ticket_prefix};
use super::sale::SaleState;

/// Maximum number of tickets that one person may have in one opening.
const MAX_TICKETS_OF_PERSON: u8 = 16;

/// The people who joined with an identity claim.
#[derive(Debug, Default)]
pub(super) struct People {
    /// Each person's newest ticket and ticket count, keyed by the first half of their subject hash.
    newest_tickets: HashMap<[u8; 16], (Ticket, u8)>,
    /// The tickets of people who joined again, as pairs of the person's first ticket index and the later
    /// ticket's first eight bytes.
    pub(super) later_tickets: HashSet<(u32, u64)>,
}

fn subject_key(subject: &Hash) -> [u8; 16] {
    subject.0.first_chunk().copied().unwrap_or_default()
}

impl People {
    pub(super) fn forget_subjects(&mut self) {
        self.newest_tickets = HashMap::new();
    }
}

#[derive(Debug, Default)]
struct SourceEntry {
    /// Number of live tickets from this source that have no identity claim.
    anonymous_ticket_count: u32,
    /// The time since which each ticket has been away, by ticket index. Only this source's tickets without a claim are
    /// included.
    away_since: HashMap<u32, Timestamp>,
    rule: SourceRule,
}

#[derive(Debug, Clone, Copy)]
struct JoinOrigin {
    source: Source,
    has_claim: bool,
}

/// Tracks the source of each ticket. It uses no memory unless the policy limits sources.
#[derive(Debug, Default)]
pub(super) struct Sources {
    entries: HashMap<Source, SourceEntry>,
    /// The source of each ticket and whether it had an identity claim, by ticket index.
    origins: Vec<Option<JoinOrigin>>,
}

impl Sources {
    fn origin(&self, index: u32) -> Option<JoinOrigin> {
        self.origins.get(index as usize).copied().flatten()
    }

    /// Records the origin of the newest ticket, and returns its source's entry.
    fn add_ticket(&mut self, index: u32, origin: JoinOrigin) -> &SourceEntry {
        self.origins.resize(index as usize, None);
        self.origins.push(Some(origin));
        let entry = self.entries.entry(origin.source).or_default();
        entry.anonymous_ticket_count += u32::from(!origin.has_claim);
        entry
    }

    pub(super) fn set_away_since(&mut self, index: u32, since: Option<Timestamp>) {
        if let Some(JoinOrigin { source, has_claim: false }) = self.origin(index)
            && let Some(entry) = self.entries.get_mut(&source)
        {
            entry.away_since.remove(&index);
            entry.away_since.extend(since.map(|since| (index, since)));
        }
    }

    pub(super) fn remove_ticket(&mut self, index: u32) {
        if let Some(JoinOrigin { source, has_claim: false }) = self.origin(index)
            && let Some(entry) = self.entries.get_mut(&source)
        {
            entry.anonymous_ticket_count = entry.anonymous_ticket_count.saturating_sub(1);
        }
    }
}

impl SaleState {
    pub(super) fn on_visitor_joined(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &VisitorJoined,
    ) -> Option<()> {
        let ticket = event.ticket;
        check.totals.joined += 1;
        let index = self.add_ticket(check, &ticket)?;

        let is_over = matches!(self.state, OpeningState::Draining | OpeningState::Closed);
        check.require(!is_over, "an opening that is not draining or closed");
        check.require(self.tickets.live_count <= self.policy.max_tickets, "room under `max_tickets`");

        let expected = self.tickets.last_number.saturating_add(1);
        check.expect_field(
            "number",
            &event.number,
            &(self.state != OpeningState::Scheduled).then_some(expected),
        );
        if let Some(number) = event.number {
            check.totals.numbered += 1;
            if number != expected {
                check.report(ViolationKind::Numbering { ticket, number, expected });
            }
            self.tickets.last_number = self.tickets.last_number.max(number);
            self.tickets.assign_number(index, number);
        }

        match &event.subject {
            Some(subject) => {
                self.check_person(check, ticket, subject);
                self.link_to_person(check, index, ticket, subject);
            }
            None if self.policy.join == Join::Claim => check.report(ViolationKind::NoClaim { ticket }),
            None => {}
        }

        if let Some(source) = event.source {
            self.check_source(check, event, index, source);
        }
        Some(())
    }

    fn add_ticket(&mut self, check: &mut EventCheck<'_>, ticket: &Ticket) -> Option<u32> {
        check.require_actor(&[ActorKind::visitor(ticket)]);
        check.require_some(
            (self.tickets.find_owner(ticket).is_none() && (check.is_before_0_4 || !ticket.is_channel()))
                .then_some(()),
            "a ticket that was not used before",
        )?;
        if self.state == OpeningState::Scheduled {
            self.lobby.tickets.push(*ticket);
        }
        Some(self.tickets.add(ticket))
    }

    fn check_person(&self, check: &mut EventCheck<'_>, ticket: Ticket, subject: &Hash) {
        let policy = &self.policy;
        let knows_people = policy.uses_claims()
            || policy.rejoin
            || policy.max_per_source.is_some()
            || !self.people.newest_tickets.is_empty();
        check.require(knows_people, "a policy that identifies people, if it has a subject");
        let Some((earlier, _)) = self.people.newest_tickets.get(&subject_key(subject)).copied() else {
            return;
        };
        let Some(index) = self.tickets.find(&earlier) else { return };
        let entry = &self.tickets.list[index];
        let booked = self.tickets.booked_seats(index);
        let may_rejoin =
            self.tickets.person(index).had_showing_cancelled || policy.rejoin && booked < policy.max_seats;
        let may_join = match entry.state {
            TicketState::Left if booked == 0 || check.is_legacy_release => true,
            state => state.is_final() && may_rejoin && !entry.is_removed,
        };
        if !may_join {
            check.report(ViolationKind::JoinedAgain { ticket, earlier, state: Some(entry.state) });
        }
    }

    fn link_to_person(&mut self, check: &mut EventCheck<'_>, index: u32, ticket: Ticket, subject: &Hash) {
        let (newest, count) = self.people.newest_tickets.entry(subject_key(subject)).or_insert((ticket, 0));
        check.require(*count < MAX_TICKETS_OF_PERSON, "a person with fewer than 16 tickets");
        let earlier = std::mem::replace(newest, ticket);
        *count = count.saturating_add(1);
        if let Some(earlier) = self.tickets.find(&earlier).filter(|earlier| *earlier != index) {
            let person = self.tickets.list[earlier].first_ticket_index;
            self.tickets.list[index].first_ticket_index = person;
            self.people.later_tickets.insert((person, ticket_prefix(&ticket)));
        }
    }

    fn check_source(&mut self, check: &mut EventCheck<'_>, event: &VisitorJoined, index: u32, from: Source) {
        let ticket = event.ticket;
        let has_claim = event.subject.is_some();
        let policy = &self.policy;
        check.require(policy.max_per_source.is_some(), "a limit per source, if it has a source");
        let SourceEntry { anonymous_ticket_count, rule, .. } =
            *self.sources.add_ticket(index, JoinOrigin { source: from, has_claim });
        let after_draw = policy.max_per_source_after_draw.filter(|_| event.number.is_some());
        let Some(max_tickets) = after_draw.or(policy.max_per_source).filter(|_| !has_claim) else { return };
        match rule {
            SourceRule::Blocked => check.report(ViolationKind::SourceBlocked { ticket, from }),
            SourceRule::Limited if anonymous_ticket_count > max_tickets => {
                check.report(ViolationKind::SourceLimit {
                    from,
                    tickets: anonymous_ticket_count,
                    max_tickets,
                });
            }
            SourceRule::Limited | SourceRule::Exempt => {}
        }
    }

    pub(super) fn on_ticket_moved(&mut self, check: &mut EventCheck<'_>, event: &TicketMoved) -> Option<()> {
        self.require_not_closed(check);
        let newest = self.people.newest_tickets.get(&subject_key(&event.subject)).map(|(ticket, _)| *ticket);
        check.expect_field("from", &Some(event.from), &newest);

        let is_queueing = |index: &u32| {
            let state = self.tickets.list[*index].state;
            !state.is_final() && state != TicketState::Inside
        };
        let from = self.tickets.find(&event.from).filter(is_queueing);
        let from = check.require_some(from, "a ticket that is queueing or admitted")?;
        let to = self.add_ticket(check, &event.to)?;

        let entry = &self.tickets.list[from];
        let number = entry.number;
        let misses = entry.missed_admission_count;
        let deadline = self.tickets.window_places.get(&from).map(|slot| slot.deadline);
        let state = match deadline {
            Some(_) => TicketState::Admitted,
            None if self.waits.get(from).is_some() => TicketState::Away,
            None => entry.state_when_present(),
        };
        check.expect_field("state", &event.state, &state);
        check.expect_field("number", &event.number, &(number > 0).then_some(number));
        if let Some(claimed) = event.number.filter(|claimed| *claimed != number) {
            check.report(ViolationKind::WrongNumber { ticket: event.to, told: claimed, number });
        }

        self.link_to_person(check, to, event.to, &event.subject);
        if let Some(origin) = self.sources.origin(from) {
            self.sources.add_ticket(to, origin);
        }
        self.offers.on_ticket_moved(from, to);
        let wait = self.take_wait(from);
        self.set_state(check, from, TicketState::Left);

        if number == 0 {
            self.lobby.transfers.insert(from, to);
        }
        self.tickets.list[to].missed_admission_count = misses;
        self.tickets.assign_number(to, number);
        if let Some(deadline) = deadline {
            self.set_state(check, to, TicketState::Admitted);
            self.assign_window_place(to, event.to, deadline);
        }
        match wait {
            Some(wait) if wait.call.is_some() => self.insert_wait(to, wait),
            Some(wait) => self.start_waiting(check, to, wait),
            None => {}
        }
        Some(())
    }

    pub(super) fn on_source_ruled(&mut self, check: &mut EventCheck<'_>, event: &SourceRuled) -> Option<()> {
        if check.actor_kind != ActorKind::Operator {
            check.report(ViolationKind::SourceRuledBy {
                from: event.source,
                actor: check.recorded.actor.to_owned(),
            });
        }
        let entry = check.require_some(
            self.sources.entries.get_mut(&event.source),
            "a source that somebody joined from",
        )?;
        check.require(entry.rule != event.rule, "a change");
        entry.rule = event.rule;
        Some(())
    }

    pub(super) fn on_tickets_abandoned(&mut self, check: &mut EventCheck<'_>, event: &TicketsAbandoned) {
        check.require_actor(&[ActorKind::Timer]);
        self.require_not_closed(check);
        check.require(self.lobby.is_drawn, "an opening whose draw was held");
        let listed: Vec<_> = event.tickets.iter().map(|ticket| self.tickets.find(ticket)).collect();
        check.require(
            !listed.is_empty() && listed == self.abandoned_tickets(&event.source, check.at),
            "the tickets that keep their source at its limit, were away for `away_after_s`, and whose turn has come",
        );
        for index in listed.into_iter().flatten() {
            self.set_state(check, index, TicketState::Spent);
        }
    }

    /// Returns the abandoned tickets that must end before `source` may join again, longest away first.
    fn abandoned_tickets(&self, source: &Source, at: Timestamp) -> Vec<Option<u32>> {
        let entry = self.sources.entries.get(source).filter(|entry| entry.rule == SourceRule::Limited);
        let (Some(entry), Some(in_draw)) = (entry, self.policy.max_per_source) else { return Vec::new() };
        let limit = self.policy.max_per_source_after_draw.unwrap_or(in_draw);
        let first_present = self.tickets.present_by_number.keys().next().copied().unwrap_or(u32::MAX);
        let reached = first_present.max(self.admission_rate.serving_number);
        let mut abandoned: Vec<_> = entry
            .away_since
            .iter()
            .filter(|(index, since)| {
                since.plus_s(self.policy.away_after_s) <= at && self.tickets.list[**index].number <= reached
            })
            .map(|(index, since)| (*since, *index))
            .collect();
        abandoned.sort_unstable();
        let excess = (entry.anonymous_ticket_count + 1).saturating_sub(limit) as usize;
        abandoned.into_iter().take(excess.min(MAX_ITEMS_PER_EVENT)).map(|(_, index)| Some(index)).collect()
    }

    pub(super) fn on_tickets_removed(&mut self, check: &mut EventCheck<'_>, event: &TicketsRemoved) {
        if check.actor_kind != ActorKind::Operator {
            check.report(ViolationKind::RemovedBy { actor: check.recorded.actor.to_owned() });
        }
        if event.reason.trim().is_empty() {
            check.report(ViolationKind::RemovedWithoutReason);
        }
        check.validate_text(Some(&event.reason));

        let listed: Vec<_> = event.visits.iter().map(|visit| self.tickets.find(&visit.ticket)).collect();
        let is_complete = match event.source {
            Some(source) => {
                [false, true].into_iter().any(|claims| self.removable_tickets(source, claims) == listed)
            }
            None => listed.len() == 1,
        };
        check.require(is_complete && !listed.is_empty(), "one ticket, or all live tickets of its source");

        for (visit, index) in event.visits.iter().zip(listed) {
            let ticket = visit.ticket;
            let origin = index.and_then(|index| self.sources.origin(index)).map(|origin| origin.source);
            if let Some(from) = event.source.filter(|from| origin != Some(*from)) {
                check.report(ViolationKind::RemovedFromOtherSource { ticket, from });
            }
            if !matches!(visit.state, TicketState::Spent | TicketState::Done) {
                check.report(ViolationKind::RemovedAs { ticket, state: visit.state });
            }

            let Some(index) = check.require_some(index, "a ticket that joined") else { continue };
            let holds = self.holds_released_by_removal(index);
            for hold in holds.iter().map(|hold| self.holds.list[*hold].id) {
                if !visit.released.iter().any(|released| released.hold == hold) {
                    check.report(ViolationKind::RemovedWithHold { ticket, hold });
                }
            }

            self.end_visit(check, index, visit, TicketState::Spent, &holds);
            self.tickets.list[index].is_removed = true;
        }
    }

    /// Returns the tickets that one event removing `source` must list.
    fn removable_tickets(&self, source: Source, with_claims: bool) -> Vec<Option<u32>> {
        let is_affected = |origin: JoinOrigin| origin.source == source && (with_claims || !origin.has_claim);
        let live = (0..saturating_u32(self.sources.origins.len())).filter(|index| {
            self.sources.origin(*index).is_some_and(is_affected)
                && !self.tickets.list[*index].state.is_final()
        });
        take_batch(live, |index| self.visit_item_count(&self.holds_released_by_removal(*index)))
            .into_iter()
            .map(Some)
            .collect()
    }

    /// Returns the holds that removing a ticket releases, including those that wait for a slow payment.
    fn holds_released_by_removal(&self, index: u32) -> Vec<u32> {
        let held = self.holds_of_person(index);
        let slow = held.awaiting_slow_payment.iter().filter(|hold| self.holds.list[**hold].owner == index);
        held.in_visit.iter().chain(slow).copied().collect()
    }
}
