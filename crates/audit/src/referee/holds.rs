//! Holds: who may have one, of which seats, and until when.

use std::collections::{BTreeMap, BTreeSet};

use hashbrown::HashMap;
use usher_events::event::{
    HoldExtended, HoldReleased, HoldSwapped, HoldsExpired, ReleasedHold, SeatsHeld, TicketState,
};
use usher_events::ids::{ExtensionId, HoldId, PaymentId, Ticket};
use usher_events::plan::SeatLabel;
use usher_events::prices::Fares;
use usher_events::states::HoldState;
use usher_events::time::Timestamp;

use super::check::{By, Check, one_batch};
use super::fares::Repriced;
use super::list::{Keyed, List};
use super::sale::Sale;
use super::seats::FREE;
use super::tickets::HOUSE;
use super::{Broken, Time};

/// How often one visit may hold, swap or start a payment.
const MAX_CHOICES: u32 = 200;

/// A hold as it is, or as it ended.
#[derive(Debug)]
pub(super) struct Hold {
    pub(super) id: HoldId,
    /// The index of its ticket.
    pub(super) owner: u32,
    pub(super) showing: u32,
    pub(super) seats: Box<[u32]>,
    pub(super) state: HoldState,
    pub(super) expires_at: Timestamp,
    /// The limit when the seats were chosen. A stricter one does not apply to them.
    pub(super) max_seats: u32,
    /// The hash of the payment reference, once it is booked.
    pub(super) payment: u64,
    details: Option<Box<Details>>,
}

/// What most finished holds lack.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Details {
    pub(super) fares: Fares,
    pub(super) repriced: Repriced,
    pub(super) was_paying: bool,
    /// The payments under way.
    pub(super) payments: Vec<PaymentId>,
    pub(super) slow: Option<Slow>,
    /// Its seats, if the showing has left their hall.
    pub(super) former_seats: Vec<SeatLabel>,
}

/// The slow payments of a hold.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Slow {
    /// When the first began, and the hold's deadline before that.
    pub(super) since: Timestamp,
    pub(super) ordinary_deadline: Timestamp,
    pub(super) payments: Vec<PaymentId>,
}

static NO_DETAILS: Details = Details {
    fares: Fares(BTreeMap::new()),
    repriced: Repriced::No,
    was_paying: false,
    payments: Vec::new(),
    slow: None,
    former_seats: Vec::new(),
};

impl Hold {
    pub(super) fn details(&self) -> &Details {
        self.details.as_deref().unwrap_or(&NO_DETAILS)
    }

    pub(super) fn details_mut(&mut self) -> &mut Details {
        self.details.get_or_insert_with(|| Box::new(NO_DETAILS.clone()))
    }
}

impl Keyed for Hold {
    fn key(&self) -> &[u8; 16] {
        self.id.0.as_bytes()
    }
}

/// The live holds of one person.
#[derive(Debug, Default)]
pub(super) struct Held {
    /// Those that end with the visit.
    pub(super) in_visit: Vec<u32>,
    /// Those that wait for a slow payment.
    pub(super) slow: Vec<u32>,
}

static NOTHING_HELD: Held = Held { in_visit: Vec::new(), slow: Vec::new() };

#[derive(Debug, Default)]
pub(super) struct Holds {
    pub(super) list: List<Hold>,
    /// The live ones, in the order in which they expire.
    pub(super) ending: BTreeSet<(Timestamp, HoldId, u32)>,
    by_person: HashMap<u32, Held>,
    /// How many visitors have a hold that ends with their visit.
    pub(super) holding: usize,
}

impl Holds {
    pub(super) fn live_in(&self, showing: u32) -> impl Iterator<Item = u32> {
        self.ending.iter().map(|(.., at)| *at).filter(move |at| self.list[*at].showing == showing)
    }

    /// Moves the deadline of a live hold.
    pub(super) fn set_deadline(&mut self, at: u32, expires_at: Timestamp) {
        let hold = &mut self.list[at];
        self.ending.remove(&(hold.expires_at, hold.id, at));
        self.ending.insert((expires_at, hold.id, at));
        hold.expires_at = expires_at;
    }

    pub(super) fn raise_deadlines(&mut self, floor: Timestamp) {
        while let Some((.., at)) = self.ending.first().copied().filter(|(deadline, ..)| *deadline < floor) {
            self.set_deadline(at, floor);
        }
    }
}

impl Sale {
    pub(super) fn held_by(&self, ticket: u32) -> &Held {
        self.holds.by_person.get(&self.tickets.list[ticket].person).unwrap_or(&NOTHING_HELD)
    }

    /// Puts a hold at the end of the list of its person that it now belongs to, if any.
    pub(super) fn relist(&mut self, at: u32) {
        let hold = &self.holds.list[at];
        let person = self.tickets.list[hold.owner].person;
        let held = self.holds.by_person.entry(person).or_default();
        let is_holding = |held: &Held| usize::from(person != HOUSE && !held.in_visit.is_empty());
        self.holds.holding -= is_holding(held);
        held.in_visit.retain(|other| *other != at);
        held.slow.retain(|other| *other != at);
        if hold.state == HoldState::Live {
            if hold.details().slow.is_some() { &mut held.slow } else { &mut held.in_visit }.push(at);
        }
        self.holds.holding += is_holding(held);
        if held.in_visit.is_empty() && held.slow.is_empty() {
            self.holds.by_person.remove(&person);
        }
    }

    /// The live hold that an event names, with its owner's ticket.
    pub(super) fn live_hold(&self, check: &mut Check<'_>, hold: HoldId, ticket: &Ticket) -> Option<u32> {
        let at = self.holds.list.find(hold.0.as_bytes());
        let at = check.need(at.filter(|at| self.holds.list[*at].state == HoldState::Live), "a live hold")?;
        self.tickets.require_owner(check, self.holds.list[at].owner, ticket);
        Some(at)
    }

    /// Visitors choose seats while inside and until the close. The box office may at any time.
    fn chooses(&mut self, check: &mut Check<'_>, ticket: Ticket) -> Option<u32> {
        check.actor(&[By::holder(&ticket)]);
        let owner = self.tickets.owner(&ticket);
        match owner.map(|at| self.tickets.list[at].state) {
            _ if owner == Some(HOUSE) => {}
            Some(TicketState::Inside) if self.is_closed() => check.broke(Broken::HeldAfterClose { ticket }),
            Some(TicketState::Inside) => {}
            state => check.broke(Broken::HeldOutside { ticket, state }),
        }
        self.count_choice(check, owner?);
        owner
    }

    pub(super) fn count_choice(&mut self, check: &mut Check<'_>, owner: u32) {
        let has_choices = self.tickets.visit(owner).is_none_or(|visit| visit.choices < MAX_CHOICES);
        check.require(has_choices, "a visit with fewer than 200 choices");
        self.tickets.count_choice(owner);
    }

    fn require_visit_time(&self, check: &mut Check<'_>, owner: u32) {
        let has_time = self.tickets.visit(owner).is_none_or(|visit| check.at < visit.ends_at);
        check.require(has_time, "a visit whose own time has not ended");
    }

    /// All that a person holds and has booked counts together, except the hold that is `swapped`.
    pub(super) fn require_room(&self, check: &mut Check<'_>, owner: u32, more: usize, swapped: Option<u32>) {
        if owner == HOUSE {
            return;
        }
        let held = self.held_by(owner);
        let others = held.in_visit.iter().chain(&held.slow).filter(|at| Some(**at) != swapped);
        let held: usize = others.map(|at| self.holds.list[*at].seats.len()).sum();
        let booked = if self.counts_by_ticket(check, owner) { 0 } else { self.tickets.booked(owner) };
        check.require(
            held + booked as usize + more <= self.policy.max_seats as usize,
            "room under `max_seats`",
        );
    }

    fn require_on_sale(&self, check: &mut Check<'_>, owner: u32, showing: u32) {
        let shown = self.seats.shown(showing);
        // Release 0.1.0 sold seats however long ago the showing had started.
        let is_sold = owner == HOUSE || check.is_legacy || shown.is_on_sale(&self.policy, check.at);
        check.require(is_sold && !shown.showing.cancelled, "a showing that is on sale");
    }

    /// Whether a visitor claimed a wheelchair is not recorded, so it is assumed.
    fn require_allowed(&self, check: &mut Check<'_>, owner: u32, showing: u32, seats: &[u32]) {
        let shown = self.seats.shown(showing);
        let is_allowed = |seat: &u32| shown.allows(&self.policy, check.at, *seat, seats, true);
        let are_allowed = owner == HOUSE || seats.iter().all(is_allowed);
        check.require(
            are_allowed,
            "seats that are not reserved for the house or for a wheelchair user's companion",
        );
    }

    pub(super) fn seats_held(&mut self, check: &mut Check<'_>, event: &SeatsHeld) -> Option<()> {
        check.totals.held += event.seats.len() as u64;
        let owner = self.chooses(check, event.ticket)?;
        let showing = self.seats.find(check, &event.showing)?;
        self.require_new(check, event.hold.0.as_bytes()).then_some(())?;
        let seats = self.seats.shown(showing).indexes(check, &event.seats);
        check.require(!seats.is_empty(), "at least one seat");
        self.require_visit_time(check, owner);
        self.require_room(check, owner, seats.len(), None);
        self.require_on_sale(check, owner, showing);
        self.require_allowed(check, owner, showing, &seats);
        check.time("expires_at", event.expires_at, check.at.plus_s(self.policy.hold_for_s));
        check.time("leave_by", event.leave_by, self.tickets.leave_by(owner, event.expires_at));
        check.field("fares", &event.fares, &self.seats.shown(showing).fares(&seats, &event.fares, None));
        let at = self.holds.list.push(Hold {
            id: event.hold,
            owner,
            showing,
            seats: seats.as_slice().into(),
            state: HoldState::Live,
            expires_at: event.expires_at,
            max_seats: self.policy.max_seats,
            payment: 0,
            details: None,
        });
        if !event.fares.is_empty() {
            self.holds.list[at].details_mut().fares = event.fares.clone();
        }
        self.holds.ending.insert((event.expires_at, event.hold, at));
        self.relist(at);
        self.take(check, at, &seats);
        self.tickets.set_deadline(owner, event.leave_by);
        Some(())
    }

    pub(super) fn hold_swapped(&mut self, check: &mut Check<'_>, event: &HoldSwapped) -> Option<()> {
        self.chooses(check, event.ticket);
        self.check_theirs(check, event.hold, &event.showing, &event.freed);
        let at = self.live_hold(check, event.hold, &event.ticket)?;
        let hold = &self.holds.list[at];
        let (owner, showing, shown) = (hold.owner, hold.showing, self.seats.shown(hold.showing));
        check.field("showing", &event.showing, shown.id());
        check.require(hold.details().payments.is_empty(), "that no payment is under way");
        check.time("expires_at", event.expires_at, hold.expires_at);
        let seats = shown.indexes(check, &event.seats);
        check.require(!seats.is_empty(), "at least one seat");
        self.require_room(check, owner, seats.len(), Some(at));
        let freed: Vec<u32> = hold.seats.iter().copied().filter(|seat| !seats.contains(seat)).collect();
        check.field("freed", &event.freed, &shown.hall.ids(&freed));
        check.field("fares", &event.fares, &shown.fares(&seats, &event.fares, Some(hold)));
        let takes_more = seats.iter().any(|seat| !hold.seats.contains(seat));
        if takes_more {
            self.require_on_sale(check, owner, showing);
            if self.policy.return_within_s.is_some() {
                self.require_visit_time(check, owner);
            }
        }
        if takes_more || !freed.is_empty() {
            self.require_allowed(check, owner, showing, &seats);
        } else {
            check.require(event.fares != hold.details().fares, "a change");
        }
        let (repriced, fares) = (shown.repriced_by(hold, event), event.fares.only(&event.seats));
        self.vacate(at, &freed, FREE);
        self.note_freed(showing, &freed, owner == HOUSE);
        self.take(check, at, &seats);
        let hold = &mut self.holds.list[at];
        (hold.seats, hold.max_seats) = (seats.into(), self.policy.max_seats);
        let details = hold.details_mut();
        (details.repriced, details.fares) = (details.repriced.max(repriced), fares);
        Some(())
    }

    fn has_extension(&self, owner: u32) -> bool {
        self.tickets.visit(owner).is_some_and(|visit| visit.extensions < self.policy.max_extensions)
    }

    /// Whether a timer extends the hold instead of ending it, because it is being paid for.
    fn outlasts_deadline(&self, at: u32) -> bool {
        let hold = &self.holds.list[at];
        !hold.details().payments.is_empty()
            && hold.details().slow.is_none()
            && !self.seats.shown(hold.showing).showing.cancelled
            && self.has_extension(hold.owner)
    }

    fn holds_due(&self, now: Timestamp) -> impl Iterator<Item = u32> {
        self.holds.ending.iter().take_while(move |(deadline, ..)| *deadline <= now).map(|(.., at)| *at)
    }

    pub(super) fn hold_extended(&mut self, check: &mut Check<'_>, event: &HoldExtended) -> Option<()> {
        let at = self.live_hold(check, event.hold, &event.ticket)?;
        if check.by == By::Timer {
            check.field("extension", &event.extension, &ExtensionId::FOR_PAYMENT);
            let due = self.holds_due(check.at).find(|at| self.outlasts_deadline(*at));
            check.require(due == Some(at), "a hold whose time ended during a payment");
        } else {
            check.actor(&[By::holder(&event.ticket), By::Merchant]);
        }
        if event.extension != ExtensionId::FOR_PAYMENT {
            self.use_id(check, event.extension.0.as_bytes());
        }
        let hold = &self.holds.list[at];
        let owner = hold.owner;
        check.require(hold.details().slow.is_none(), "a hold without a slow payment");
        check.require(owner == HOUSE || self.has_extension(owner), "room under `max_extensions`");
        check.time("expires_at", event.expires_at, hold.expires_at.plus_s(self.policy.hold_for_s));
        check.time("leave_by", event.leave_by, self.tickets.leave_by(owner, event.expires_at));
        self.holds.set_deadline(at, event.expires_at);
        self.tickets.set_deadline(owner, event.leave_by);
        if let Some(visit) = self.tickets.slots.get_mut(&owner) {
            visit.extensions += 1;
        }
        Some(())
    }

    pub(super) fn hold_released(&mut self, check: &mut Check<'_>, event: &HoldReleased) -> Option<()> {
        if let Some(at) = self.live_hold(check, event.released.hold, &event.ticket) {
            let holder = By::holder(&event.ticket);
            match self.holds.list[at].details().slow {
                Some(_) => check.actor(&[holder, By::Merchant, By::Operator]),
                None => check.actor(&[holder]),
            }
        }
        self.give_back(check, &event.released, HoldState::Released)
    }

    pub(super) fn holds_expired(&mut self, check: &mut Check<'_>, event: &HoldsExpired) {
        check.actor(&[By::Timer]);
        let due = self.holds_due(check.at).filter(|at| !self.outlasts_deadline(*at));
        let due = one_batch(due.map(|at| &self.holds.list[at]), |hold| 1 + hold.seats.len());
        check.require(!due.is_empty(), "a hold whose time is over");
        let listed: Vec<HoldId> = event.holds.iter().map(|expired| expired.released.hold).collect();
        check.field("holds", &listed, &due.iter().map(|hold| hold.id).collect());
        for expired in &event.holds {
            let at = self.live_hold(check, expired.released.hold, &expired.ticket);
            if let Some(until) = at.map(|at| self.holds.list[at].expires_at).filter(|until| *until > check.at)
            {
                check.broke(Broken::TooEarly { ticket: expired.ticket, time: Time::Hold, until });
            }
            self.give_back(check, &expired.released, HoldState::Expired);
        }
    }

    /// A live hold ends without a booking.
    pub(super) fn give_back(
        &mut self,
        check: &mut Check<'_>,
        released: &ReleasedHold,
        state: HoldState,
    ) -> Option<()> {
        self.check_theirs(check, released.hold, &released.showing, &released.seats);
        let at = self.holds.list.find(released.hold.0.as_bytes());
        let at = at.filter(|at| self.holds.list[*at].state == HoldState::Live)?;
        let hold = &self.holds.list[at];
        let (owner, showing, seats) = (hold.owner, hold.showing, hold.seats.clone());
        check.field("seats", &released.seats, &self.seats.shown(showing).hall.ids(&seats));
        self.vacate(at, &seats, FREE);
        self.note_freed(showing, &seats, owner == HOUSE);
        self.end_hold(at, state);
        Some(())
    }

    pub(super) fn end_hold(&mut self, at: u32, state: HoldState) {
        let hold = &mut self.holds.list[at];
        hold.state = state;
        self.holds.ending.remove(&(hold.expires_at, hold.id, at));
        if let Some(details) = &mut hold.details {
            (details.payments, details.slow, details.was_paying) = (Vec::new(), None, false);
        }
        hold.details.take_if(|details| **details == NO_DETAILS);
        self.relist(at);
    }
}
