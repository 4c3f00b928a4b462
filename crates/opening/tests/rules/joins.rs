//! Joins: claims, the limit and block per source, second turns, and who may be removed.

use std::collections::{HashMap, HashSet};

use usher_events::event::{Event, SourceRule, TicketState, TicketsRemoved, VisitorJoined};
use usher_events::ids::{Hash, Source, Ticket};
use usher_events::policy::Join;

use super::seats::Seats;
use super::shares::Shares;
use super::waiting_room::WaitingRoom;

/// A place in the queue, with its newest ticket.
#[derive(Debug, Clone)]
struct Place {
    ticket: Ticket,
    subject: Option<Hash>,
    source: Option<Source>,
    is_removed: bool,
}

/// All joins, in order.
#[derive(Debug, Clone, Default)]
pub(super) struct Joins {
    places: Vec<Place>,
    rules: HashMap<Source, SourceRule>,
    /// People whose showing was cancelled since they last booked.
    lost_showing: HashSet<Hash>,
}

impl Joins {
    /// The others are as they were before the event.
    pub(super) fn apply(
        &mut self,
        event: &Event,
        room: &WaitingRoom,
        seats: &Seats,
        shares: &Shares,
    ) -> Result<(), String> {
        match event {
            Event::VisitorJoined(event) => {
                match event.subject {
                    Some(subject) => self.joined_as(subject, room, shares)?,
                    None => self.joined_anonymously(event, room)?,
                }
                let is_limited = room.policy().max_per_source.is_some();
                rule!(is_limited || event.source.is_none(), "a source was recorded without a limit");
                let VisitorJoined { ticket, subject, source, .. } = *event;
                self.places.push(Place { ticket, subject, source, is_removed: false });
            }
            Event::TicketMoved(event) => self.place(event.from)?.ticket = event.to,
            Event::SourceRuled(event) => {
                let was = self.rules.insert(event.source, event.rule).unwrap_or_default();
                rule!(was != event.rule, "a source got the rule that it had");
            }
            Event::TicketsRemoved(event) => self.removed(event, room)?,
            Event::ShowingChanged(event) if event.showing.cancelled => {
                let customers = seats.customers(&event.showing.showing);
                self.lost_showing.extend(customers.iter().filter_map(|ticket| shares.subject(ticket)));
            }
            Event::BookingConfirmed(event) => {
                self.lost_showing.retain(|subject| shares.subject(&event.ticket) != Some(*subject));
            }
            _ => {}
        }
        Ok(())
    }

    fn place(&mut self, ticket: Ticket) -> Result<&mut Place, String> {
        let place = self.places.iter_mut().find(|place| place.ticket == ticket);
        place.ok_or_else(|| format!("{ticket} has no place"))
    }

    fn live_from(&self, source: Source, room: &WaitingRoom) -> impl Iterator<Item = &Place> {
        let is_live = |place: &Place| room.ticket(&place.ticket).is_some_and(|state| !state.is_final());
        self.places.iter().filter(move |place| place.source == Some(source) && is_live(place))
    }

    fn joined_as(&self, subject: Hash, room: &WaitingRoom, shares: &Shares) -> Result<(), String> {
        let Some(last) = self.places.iter().rfind(|place| place.subject == Some(subject)) else {
            return Ok(());
        };
        let (state, booked) = (room.ticket(&last.ticket), shares.booked_by(last.ticket));
        rule!(state.is_some_and(TicketState::is_final), "a person has two places");
        rule!(!last.is_removed, "a person who was removed joined again");
        let had_no_turn = state == Some(TicketState::Left) && booked == 0;
        let has_room = room.policy().rejoin && booked < room.policy().max_seats as usize;
        rule!(
            had_no_turn || has_room || self.lost_showing.contains(&subject),
            "a person who was {state:?} with {booked} seats joined again"
        );
        Ok(())
    }

    fn joined_anonymously(&self, event: &VisitorJoined, room: &WaitingRoom) -> Result<(), String> {
        let policy = room.policy();
        rule!(policy.join == Join::Anyone, "somebody joined without a claim");
        let (Some(source), Some(in_draw)) = (event.source, policy.max_per_source) else { return Ok(()) };
        let most = event.number.and(policy.max_per_source_after_draw).unwrap_or(in_draw) as usize;
        let has = self.live_from(source, room).filter(|place| place.subject.is_none()).count();
        let rule = self.rules.get(&source).copied().unwrap_or_default();
        rule!(rule != SourceRule::Blocked, "somebody joined from a blocked source");
        rule!(has < most || rule == SourceRule::Exempt, "a source with {has} of {most} tickets got another");
        Ok(())
    }

    fn removed(&mut self, event: &TicketsRemoved, room: &WaitingRoom) -> Result<(), String> {
        rule!(!event.visits.is_empty(), "nobody was removed");
        rule!(!event.reason.trim().is_empty(), "a removal has no reason");
        for visit in &event.visits {
            let place = self.place(visit.ticket)?;
            rule!(event.source.is_none() || event.source == place.source, "another source lost a ticket");
            place.is_removed = true;
        }
        let mut left = event.source.into_iter().flat_map(|source| self.live_from(source, room));
        rule!(
            left.all(|place| place.is_removed || place.subject.is_some()),
            "a removed source kept a ticket"
        );
        Ok(())
    }
}
