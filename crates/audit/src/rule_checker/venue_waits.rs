//! Checks the start and the end of a visitor's wait for a venue, and tracks who waits where.

use std::collections::BTreeMap;
use std::ops::RangeBounds;
use std::sync::Arc;

use hashbrown::HashMap;
use usher_events::event::{CallOutcome, Party, TicketState, VenueWaitStarted, VenueWaitStopped};
use usher_events::ids::Ticket;
use usher_events::time::Timestamp;
use usher_events::venues::name_key;

use super::ViolationKind;
use super::check::{ActorKind, EventCheck};
use super::sale::SaleState;
use super::set_aside::Promises;

const MAX_PARTY_SEATS: u32 = 100;
/// How often a visitor may change their venue or party between two turns.
const MAX_CHANGES_IN_A_ROW: u32 = 16;

/// What a visitor can be called for.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Wish {
    pub(super) party: Party,
    /// The showings that had room for the party when the wait began, by index, each with its count of `shortages` then.
    passed_up: BTreeMap<u32, u32>,
    /// How many gains of seats the opening had had when the visitor last declined a call. Only later ones call them.
    pub(super) declined_gains: u64,
}

/// The seats that are set aside for a visitor.
#[derive(Debug, Clone, Copy)]
pub(super) struct Call {
    pub(super) showing: u32,
    pub(super) party: Party,
}

/// A visitor's wait. Their ticket is away, or has a turn if they are called.
#[derive(Debug)]
pub(super) struct Wait {
    pub(super) number: u32,
    pub(super) venue: String,
    pub(super) venue_key: String,
    pub(super) wish: Arc<Wish>,
    pub(super) change_count: u32,
    pub(super) call: Option<Call>,
}

/// The numbers that wait for one venue, each with its ticket index. They are grouped by wish, so that finding the next to
/// call does not scan the thousands who do not fit.
type VenueQueue = BTreeMap<Arc<Wish>, BTreeMap<u32, u32>>;

/// How often a showing has run short of free seats for a party. After that, the party has not passed up its seats.
#[derive(Debug, Default)]
struct Shortages {
    count: u32,
    is_short: bool,
}

#[derive(Debug, Default)]
pub(super) struct VenueWaits {
    /// By ticket index.
    by_ticket: HashMap<u32, Wait>,
    /// By venue key. An empty queue stays.
    queues: HashMap<String, VenueQueue>,
    /// The ticket index of each open call, by showing index and queue number.
    open_calls: BTreeMap<(u32, u32), u32>,
    /// How many called visitors are inside the seat window.
    pub(super) entered_count: usize,
    /// By showing index, for each party that has passed the showing up.
    shortages: BTreeMap<u32, BTreeMap<Party, Shortages>>,
    /// The showing indexes by venue key. It is cleared when a showing changes, and rebuilt when it is needed.
    showings_by_venue: HashMap<String, Vec<u32>>,
}

impl VenueWaits {
    /// Whether anybody has ever waited for a venue.
    pub(super) fn has_had_wait(&self) -> bool {
        !self.queues.is_empty()
    }

    pub(super) fn get(&self, ticket: u32) -> Option<&Wait> {
        self.by_ticket.get(&ticket)
    }

    pub(super) fn call_of(&self, ticket: u32) -> Option<Call> {
        self.get(ticket)?.call
    }

    pub(super) fn open_call_count(&self) -> usize {
        self.open_calls.len()
    }

    /// The ticket index and the wait of each visitor who has an open call for `showing`, by number.
    pub(super) fn called_for(&self, showing: u32) -> impl Iterator<Item = (u32, &Wait)> {
        let tickets = self.open_calls.range((showing, 0)..=(showing, u32::MAX));
        tickets.filter_map(|(_, ticket)| Some((*ticket, self.get(*ticket)?)))
    }

    /// The parties at a venue that `showing` may call for the opening's `nth_gain`, each with its numbers.
    pub(super) fn eligible(
        &self,
        venue_key: &str,
        showing: u32,
        nth_gain: u64,
    ) -> impl Iterator<Item = (Party, &BTreeMap<u32, u32>)> {
        let groups = self.queues.get(venue_key).into_iter().flatten();
        groups
            .filter(move |(wish, _)| {
                let is_unchanged = |then: &u32| self.shortages[&showing][&wish.party].count == *then;
                wish.declined_gains < nth_gain && !wish.passed_up.get(&showing).is_some_and(is_unchanged)
            })
            .map(|(wish, numbers)| (wish.party, numbers))
    }

    /// Returns the count of shortages so far.
    fn pass_up(&mut self, showing: u32, party: Party) -> u32 {
        let shortages = self.shortages.entry(showing).or_default().entry(party).or_default();
        shortages.is_short = false;
        shortages.count
    }

    pub(super) fn forget_venues_of_showings(&mut self) {
        self.showings_by_venue.clear();
    }
}

impl SaleState {
    /// Gives `wait` to a ticket that is already in the matching state, and sets the seats of its call aside.
    pub(super) fn insert_wait(&mut self, ticket: u32, wait: Wait) {
        let waits = &mut self.waits;
        match wait.call {
            Some(Call { showing, party }) => {
                waits.open_calls.insert((showing, wait.number), ticket);
                waits.entered_count += usize::from(self.tickets.list[ticket].state == TicketState::Inside);
                let shown = self.seats.showing_mut(showing);
                shown.set_aside = shown.set_aside.plus(party);
            }
            None => {
                let queue = waits.queues.entry_ref(&wait.venue_key).or_default();
                queue.entry(Arc::clone(&wait.wish)).or_default().insert(wait.number, ticket);
            }
        }
        waits.by_ticket.insert(ticket, wait);
    }

    /// The inverse of [`Self::insert_wait`]. Call it before the ticket's state changes.
    pub(super) fn take_wait(&mut self, ticket: u32) -> Option<Wait> {
        let waits = &mut self.waits;
        waits.get(ticket)?;
        let wait = waits.by_ticket.remove(&ticket)?;

        if let Some(Call { showing, party }) = wait.call {
            waits.open_calls.remove(&(showing, wait.number));
            waits.entered_count -= usize::from(self.tickets.list[ticket].state == TicketState::Inside);
            let shown = self.seats.showing_mut(showing);
            shown.set_aside = shown.set_aside.minus(party);
        } else if let Some(queue) = waits.queues.get_mut(&wait.venue_key)
            && let Some(numbers) = queue.get_mut(&wait.wish)
        {
            numbers.remove(&wait.number);
            if numbers.is_empty() {
                queue.remove(&wait.wish);
            }
        }
        Some(wait)
    }

    /// Ends a ticket's turn if it has one, and puts its visitor into their venue's queue.
    pub(super) fn start_waiting(&mut self, check: &mut EventCheck<'_>, ticket: u32, wait: Wait) {
        self.set_state(check, ticket, TicketState::Away);
        self.offers.end_skip(ticket);
        self.insert_wait(ticket, wait);
    }

    /// The indexes of the showings at a venue, in ascending order.
    pub(super) fn showings_at(&mut self, venue_key: &str) -> Vec<u32> {
        let by_venue = &mut self.waits.showings_by_venue;
        if by_venue.is_empty() {
            for (index, shown) in (0..).zip(&self.seats.showings) {
                by_venue.entry_ref(&shown.key.venue).or_default().push(index);
            }
        }
        by_venue.get(venue_key).cloned().unwrap_or_default()
    }

    /// Returns the index of `ticket`, and checks that it has the number that the event states.
    pub(super) fn find_numbered(&self, check: &mut EventCheck<'_>, ticket: Ticket, told: u32) -> Option<u32> {
        let index = check.require_some(self.tickets.find(&ticket), "a ticket that joined")?;
        let number = self.tickets.list[index].number;
        if number != told {
            check.report(ViolationKind::WrongNumber { ticket, told, number });
        }
        Some(index)
    }

    pub(super) fn on_venue_wait_started(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &VenueWaitStarted,
    ) -> Option<()> {
        check.require_actor(&[ActorKind::visitor(&event.ticket)]);
        self.require_not_closed(check);
        check.require(self.is_limited_by_seats(), "an opening with seats, under `only_while_seats_last`");
        let index = self.find_numbered(check, event.ticket, event.number)?;
        self.require_may_wait(check, index, event.party);
        self.end_expired_skips(check.at);

        let party = event.party;
        let venue_key = name_key(&event.venue);
        let mut showings = self.showings_at(&venue_key);
        let is_spelled =
            |index: &u32| self.seats.showing(*index).showing.venue.as_ref() == Some(&event.venue);
        check.require(showings.iter().any(is_spelled), "a venue as one of the showings spells it");
        showings.retain(|showing| self.has_room_for(*showing, party, check.at));

        let (change_count, declined_gains) = match self.waits.get(index) {
            None => (0, 0),
            Some(before) => {
                check.require(before.venue_key != venue_key || before.wish.party != party, "a change");
                check.require(before.change_count < MAX_CHANGES_IN_A_ROW, "at most 16 changes in a row");
                match before.call {
                    Some(_) => (0, self.calls.gain_count),
                    None => (before.change_count + 1, before.wish.declined_gains),
                }
            }
        };

        self.end_wait(index, CallOutcome::Changed);
        let passed_up =
            showings.into_iter().map(|showing| (showing, self.waits.pass_up(showing, party))).collect();
        let wait = Wait {
            number: self.tickets.list[index].number,
            venue: event.venue.clone(),
            venue_key,
            wish: Arc::new(Wish { party, passed_up, declined_gains }),
            change_count,
            call: None,
        };
        self.start_waiting(check, index, wait);
        Some(())
    }

    /// After an event, counts the shortages that began with it in the showings with these indexes.
    pub(super) fn count_shortages(&mut self, showings: impl RangeBounds<u32>, at: Timestamp) {
        for (showing, parties) in self.waits.shortages.range_mut(showings) {
            let room = self.seats.showing(*showing).room(&self.policy, at);
            for (party, shortages) in parties {
                if !shortages.is_short && !room.fits(Promises::default().plus(*party)) {
                    *shortages = Shortages { count: shortages.count + 1, is_short: true };
                }
            }
        }
    }

    fn require_may_wait(&self, check: &mut EventCheck<'_>, index: u32, party: Party) {
        check.require(
            self.has_turn_without_hold(index)
                || self.offers.has_declined(index)
                || self.waits.get(index).is_some(),
            "a visitor who has had a turn, and held no seats during it",
        );
        check.require((1..=MAX_PARTY_SEATS).contains(&party.seats), "a party of 1 to 100");
        self.require_within_max_seats(check, index, party.seats as usize, None);
    }

    fn has_room_for(&self, showing: u32, party: Party, at: Timestamp) -> bool {
        let shown = self.seats.showing(showing);
        shown.is_on_sale(&self.policy, at, self.seats.ended)
            && shown.room(&self.policy, at).fits(self.promises(showing, at).plus(party))
    }

    pub(super) fn on_venue_wait_stopped(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &VenueWaitStopped,
    ) -> Option<()> {
        check.require_actor(&[ActorKind::visitor(&event.ticket)]);
        self.require_not_closed(check);
        let index = self.find_numbered(check, event.ticket, event.number)?;

        let wait = self.waits.get(index).filter(|wait| wait.call.is_none());
        let wait = check.require_some(wait, "a visitor who waits for a venue, and is not called")?;
        check.expect_field("venue", &event.venue, &wait.venue);

        self.set_state(check, index, TicketState::Waiting);
        Some(())
    }
}
