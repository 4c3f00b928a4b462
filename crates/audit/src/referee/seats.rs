//! Who had which seat, and until when.

use hashbrown::{HashMap, HashSet};
use usher_events::event::{
    BookingMoved, Event, HallChanged, HoldExtended, PaymentEnded, PaymentStarted, ReleasedHold,
    TAKEOVER_GRACE_S, TicketsRemoved, VisitsEnded,
};
use usher_events::ids::{HoldId, SeatId, ShowingId, Ticket};
use usher_events::plan::Showing;
use usher_events::states::HoldState;
use usher_events::time::Timestamp;
use usher_events::{queue_events, sale_events, setup_events, writer_events};

use super::{Broken, Time, Totals};
use crate::halls::{Hall, Halls};

/// A hold as it is, or as it ended.
#[derive(Debug)]
pub(super) struct Hold {
    id: HoldId,
    pub(super) showing: u32,
    pub(super) seats: Box<[u32]>,
    pub(super) state: HoldState,
    pub(super) expires_at: Timestamp,
    /// The most seats of one person when these were chosen: a stricter rule
    /// that came later is not for them.
    pub(super) max_seats: u32,
}

/// Who has a seat: nobody, or the hold at this place of the list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Holder(u32);

impl Holder {
    const NOBODY: Self = Self(u32::MAX);
    const NOT_FOR_SALE: Self = Self(u32::MAX - 1);

    /// Of each seat, before anything happens.
    fn at_first(hall: &Hall) -> Vec<Self> {
        let mut holders = vec![Self::NOBODY; hall.seats.len()];
        hall.blocked.iter().for_each(|seat| holders[*seat as usize] = Self::NOT_FOR_SALE);
        holders
    }
}

/// The seats of one opening.
#[derive(Debug, Default)]
pub(super) struct Seats {
    halls: Halls,
    /// For each showing, who has each of its seats.
    holders: Vec<Vec<Holder>>,
    holds: Vec<Hold>,
    at: HashMap<HoldId, u32>,
    /// Those whose time runs, with their tickets.
    live: HashMap<u32, Ticket>,
    max_seats: u32,
}

impl Seats {
    pub(super) fn new() -> Self {
        Self { halls: Halls::seats_alone(), ..Self::default() }
    }

    /// A hold, and its place in the list.
    pub(super) fn find_hold(&self, hold: &HoldId) -> Option<(u32, &Hold)> {
        self.at.get(hold).map(|at| (*at, &self.holds[*at as usize]))
    }

    fn hold(&self, hold: &HoldId) -> Option<&Hold> {
        self.find_hold(hold).map(|(_, hold)| hold)
    }

    /// The id of the hold at a place of the list.
    pub(super) fn id_of(&self, at: u32) -> HoldId {
        self.holds[at as usize].id
    }

    /// Whether all seats of a hold are for whoever comes.
    pub(super) fn are_free(&self, hold: &Hold) -> bool {
        let holders = &self.holders[hold.showing as usize];
        hold.seats.iter().all(|seat| holders[*seat as usize] == Holder::NOBODY)
    }

    /// Whether a hold's showing was called off, or has left the hall of its seats.
    pub(super) fn is_called_off(&self, hold: &Hold) -> bool {
        hold.seats.is_empty() || self.halls.shown(hold.showing).is_some_and(|shown| shown.showing.cancelled)
    }

    /// Whether a hold has exactly these seats.
    pub(super) fn has(&self, hold: &Hold, seats: &[SeatId]) -> bool {
        let ids = self.halls.ids(hold.showing, &hold.seats);
        ids.len() == seats.len() && seats.iter().all(|seat| ids.contains(&seat))
    }

    pub(super) fn showing(&self, showing: &ShowingId) -> Option<&Showing> {
        Some(&self.halls.shown(self.halls.find(showing)?)?.showing)
    }

    /// Whether no seat of a showing is free.
    pub(super) fn is_full(&self, showing: &ShowingId) -> bool {
        // Halls fill from the front.
        let is_taken = |holder: &Holder| *holder != Holder::NOBODY;
        self.halls.find(showing).is_some_and(|at| self.holders[at as usize].iter().rev().all(is_taken))
    }

    /// Tells whether the hold at a place of the list is in `showing`.
    pub(super) fn is_hold_in(&self, showing: &ShowingId) -> impl Fn(u32) -> bool {
        let showing = self.halls.find(showing);
        move |at| Some(self.holds[at as usize].showing) == showing
    }

    /// The tickets with a live hold in a showing.
    pub(super) fn holders_in(&self, showing: &ShowingId) -> impl Iterator<Item = &Ticket> {
        let is_in = self.is_hold_in(showing);
        self.live.iter().filter(move |(at, _)| is_in(**at)).map(|(_, ticket)| ticket)
    }

    pub(super) fn booked_in(&self, showing: &ShowingId) -> impl Iterator<Item = &SeatId> {
        let shown = self.halls.find(showing).and_then(|at| Some((at, self.halls.shown(at)?)));
        let seats =
            shown.into_iter().flat_map(|(at, shown)| shown.hall.seats.iter().zip(&self.holders[at as usize]));
        seats.filter_map(|(seat, holder)| {
            (self.holds.get(holder.0 as usize)?.state == HoldState::Booked).then_some(seat)
        })
    }

    pub(super) fn block(&mut self, showing: &ShowingId, seats: &[SeatId]) {
        self.set(showing, seats, Holder::NOT_FOR_SALE);
    }

    /// A removal leaves its tickets without holds.
    fn check_released(&self, event: &TicketsRemoved, broken: &mut Vec<Broken>) {
        let removed: HashSet<Ticket> = event.visits.iter().map(|visit| visit.ticket).collect();
        let mut kept: Vec<_> = self.live.iter().filter(|(_, ticket)| removed.contains(*ticket)).collect();
        kept.sort_unstable();
        broken.extend(
            kept.into_iter()
                .map(|(at, ticket)| Broken::RemovedWithHold { ticket: *ticket, hold: self.id_of(*at) }),
        );
    }

    fn new_showings(&mut self, count: usize) {
        let begin = self.halls.showings.len() - count;
        self.holders.extend(self.halls.showings[begin..].iter().map(|shown| Holder::at_first(&shown.hall)));
    }

    /// Nobody loses a seat to another plan.
    fn change_hall(&mut self, event: &HallChanged, broken: &mut Vec<Broken>) {
        let Some((at, mut moved)) = self.halls.moved(&event.showing) else { return };
        let Some(mut holders) = self.halls.hall(&event.showing.plan).map(Holder::at_first) else { return };
        if event.fresh {
            moved.fill(None);
        }
        for ((seat, holder), to) in (0..).zip(&self.holders[at as usize]).zip(&moved) {
            if let Some(to) = to {
                holders[*to as usize] = *holder;
            } else if let Some((hold, (showing, seat))) =
                self.holds.get(holder.0 as usize).zip(self.named(at, seat))
            {
                broken.push(Broken::SeatLost { showing, seat, hold: hold.id });
            }
        }
        self.holders[at as usize] = holders;
        for hold in self.holds.iter_mut().filter(|hold| hold.showing == at) {
            hold.seats = hold.seats.iter().filter_map(|seat| moved[*seat as usize]).collect();
        }
    }

    /// The booking of the hold at a place of the list has other seats.
    pub(super) fn move_booking(&mut self, at: u32, event: &BookingMoved, broken: &mut Vec<Broken>) {
        self.give_back(self.id_of(at), &event.showing, &event.left, broken);
        if event.blocked.is_some() {
            self.block(&event.showing, &event.left);
        }
        if let Some((showing, seats)) = self.find(&event.showing, &event.seats) {
            self.take(at, showing, &seats, broken);
        }
    }

    /// The showing and its seats; seats that it has not are left out.
    fn find(&self, showing: &ShowingId, seats: &[SeatId]) -> Option<(u32, Vec<u32>)> {
        let at = self.halls.find(showing)?;
        let hall = &self.halls.shown(at)?.hall;
        Some((at, seats.iter().filter_map(|seat| hall.find(seat)).collect()))
    }

    fn set(&mut self, showing: &ShowingId, seats: &[SeatId], holder: Holder) {
        let Some((at, seats)) = self.find(showing, seats) else { return };
        for seat in seats {
            self.holders[at as usize][seat as usize] = holder;
        }
    }

    /// Seats are the hold's from now on.
    fn take(&mut self, at: u32, showing: u32, seats: &[u32], broken: &mut Vec<Broken>) {
        for seat in seats {
            let before = std::mem::replace(&mut self.holders[showing as usize][*seat as usize], Holder(at));
            if before == Holder::NOBODY || before == Holder(at) {
                continue;
            }
            let Some((showing, seat)) = self.named(showing, *seat) else { continue };
            let hold = self.holds[at as usize].id;
            broken.push(match self.holds.get(before.0 as usize) {
                Some(other) => Broken::SeatTwice { showing, seat, hold, other: other.id },
                None => Broken::NotForSale { showing, seat, hold },
            });
        }
    }

    fn named(&self, showing: u32, seat: u32) -> Option<(ShowingId, SeatId)> {
        let shown = self.halls.shown(showing)?;
        Some((shown.showing.showing.clone(), shown.hall.seats.get(seat as usize)?.clone()))
    }

    /// Seats are nobody's any more; they were the hold's.
    pub(super) fn give_back(
        &mut self,
        id: HoldId,
        showing: &ShowingId,
        seats: &[SeatId],
        broken: &mut Vec<Broken>,
    ) {
        let hold = self.at.get(&id).copied();
        for seat in seats {
            let place = self.halls.find(showing).and_then(|at| {
                let seat = self.halls.shown(at)?.hall.find(seat)?;
                self.holders.get_mut(at as usize)?.get_mut(seat as usize)
            });
            match place {
                Some(holder) if hold.is_some_and(|hold| *holder == Holder(hold)) => *holder = Holder::NOBODY,
                _ => {
                    let (showing, seat) = (showing.clone(), seat.clone());
                    broken.push(Broken::NotTheirs { showing, seat, hold: id });
                }
            }
        }
    }

    fn end(&mut self, released: &ReleasedHold, state: HoldState, broken: &mut Vec<Broken>) {
        self.give_back(released.hold, &released.showing, &released.seats, broken);
        self.ended(&released.hold, state);
    }

    fn ended(&mut self, hold: &HoldId, state: HoldState) {
        if let Some(at) = self.at.get(hold) {
            self.holds[*at as usize].state = state;
            self.live.remove(at);
        }
    }

    /// After a takeover no hold ends at once.
    pub(super) fn taken_over(&mut self, at: Timestamp) {
        let floor = at.plus_s(TAKEOVER_GRACE_S);
        for live in self.live.keys() {
            let hold = &mut self.holds[*live as usize];
            hold.expires_at = hold.expires_at.max(floor);
        }
    }

    pub(super) fn see(&mut self, event: &Event, totals: &mut Totals, broken: &mut Vec<Broken>) {
        if let Event::HallChanged(event) = event {
            self.change_hall(event, broken);
        }
        let new = self.halls.see(event);
        self.new_showings(new);
        match event {
            Event::OpeningScheduled(event) => self.max_seats = event.policy.max_seats,
            Event::PolicyChanged(event) => self.max_seats = event.policy.max_seats,
            // Nobody keeps seats of what does not take place.
            Event::ShowingChanged(event) if event.showing.cancelled => {
                let showing = self.halls.find(&event.showing.showing);
                for live in self.live.keys() {
                    let hold = &mut self.holds[*live as usize];
                    if Some(hold.showing) == showing {
                        hold.expires_at = event.at;
                    }
                }
            }
            Event::SeatsBlocked(event) => self.block(&event.showing, &event.seats),
            Event::SeatsUnblocked(event) => self.set(&event.showing, &event.seats, Holder::NOBODY),
            Event::HouseSeatsReleased(event) => {
                self.set(&event.showing.showing, &event.unblocked, Holder::NOBODY)
            }
            Event::SeatsHeld(event) => {
                totals.held += event.seats.len() as u64;
                let Some((showing, seats)) = self.find(&event.showing, &event.seats) else { return };
                let hold = Hold {
                    id: event.hold,
                    showing,
                    seats: seats.clone().into(),
                    state: HoldState::Live,
                    expires_at: event.expires_at,
                    max_seats: self.max_seats,
                };
                let at = *self.at.entry(event.hold).or_insert_with(|| self.holds.len() as u32);
                self.live.insert(at, event.ticket);
                match self.holds.get_mut(at as usize) {
                    // It comes again, which nothing else is told of.
                    Some(before) => *before = hold,
                    None => self.holds.push(hold),
                }
                self.take(at, showing, &seats, broken);
            }
            Event::HoldSwapped(event) => {
                self.give_back(event.hold, &event.showing, &event.freed, broken);
                let Some((showing, seats)) = self.find(&event.showing, &event.seats) else { return };
                let Some(at) = self.at.get(&event.hold).copied() else { return };
                self.take(at, showing, &seats, broken);
                let hold = &mut self.holds[at as usize];
                (hold.seats, hold.max_seats) = (seats.into(), self.max_seats);
            }
            Event::HoldExtended(HoldExtended { hold, expires_at, .. })
            | Event::PaymentStarted(PaymentStarted { hold, pay_by: Some(expires_at), .. })
            | Event::PaymentEnded(PaymentEnded { hold, expires_at: Some(expires_at), .. }) => {
                if let Some(at) = self.at.get(hold) {
                    self.holds[*at as usize].expires_at = *expires_at;
                }
            }
            Event::HoldReleased(event) => self.end(&event.released, HoldState::Released, broken),
            Event::HoldsExpired(event) => {
                for expired in &event.holds {
                    let until = self.hold(&expired.released.hold).map(|hold| hold.expires_at);
                    if let Some(until) = until.filter(|until| *until > event.at) {
                        let (ticket, time) = (expired.ticket, Time::Hold);
                        broken.push(Broken::TooEarly { ticket, time, until });
                    }
                    self.end(&expired.released, HoldState::Expired, broken);
                }
            }
            Event::VisitorLeft(event) => {
                event.released.iter().for_each(|released| self.end(released, HoldState::Released, broken));
            }
            Event::VisitsEnded(VisitsEnded { visits, .. })
            | Event::TicketsRemoved(TicketsRemoved { visits, .. }) => {
                let released = visits.iter().flat_map(|visit| &visit.released);
                released.for_each(|released| self.end(released, HoldState::Released, broken));
                if let Event::TicketsRemoved(event) = event {
                    self.check_released(event, broken);
                }
            }
            Event::BookingConfirmed(event) => {
                totals.booked += event.seats.len() as u64;
                let Some((showing, seats)) = self.find(&event.showing, &event.seats) else { return };
                let Some(at) = self.at.get(&event.hold).copied() else { return };
                self.take(at, showing, &seats, broken);
                self.ended(&event.hold, HoldState::Booked);
            }
            setup_events!() | queue_events!() | sale_events!() | writer_events!() => {}
        }
    }
}
