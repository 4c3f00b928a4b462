//! One opening's bookings in memory.

use std::collections::{BTreeMap, BTreeSet, HashMap, VecDeque};
use std::sync::{Arc, OnceLock};

use serde::{Deserialize, Serialize};
use usher_events::event::HallChanged;
use usher_events::ids::{BookingId, Hash, HoldId, PaymentReference, PlanName, RefundId, SeatId, ShowingId};
use usher_events::plan::Showing;
use usher_shelf::{Extent, Fault, Shelf, Shelved};

use super::super::counts::Counts;
use super::super::hall::Hall;
use super::super::{
    BookingEdit, BookingView, Change, HoldView, Refund, STAFF_ACTIONS_SHOWN, SeatStep, SettlementView,
    StaffAction,
};
use super::houses::{House, Houses};
use super::seats::Seats;
use crate::memory_store::Part;
use crate::memory_store::cow_map::CowMap;

/// An opening as lists show it.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Brief {
    pub(super) showings: Vec<Shown>,
    /// Its plans, each by the key of its house.
    plans: BTreeMap<PlanName, Hash>,
    /// Where each showing is in the list. Built on first use.
    #[serde(skip)]
    index: OnceLock<HashMap<ShowingId, usize>>,
}

impl Brief {
    fn find(&self, showing: &ShowingId) -> Option<usize> {
        let index = || self.showings.iter().map(|shown| shown.showing.showing.clone()).zip(0..).collect();
        self.index.get_or_init(index).get(showing).copied()
    }

    pub(super) fn shown(&self, showing: &ShowingId) -> Option<&Shown> {
        self.showings.get(self.find(showing)?)
    }

    pub(super) fn plan_of(&self, showing: &ShowingId) -> Option<PlanName> {
        Some(self.shown(showing)?.showing.plan.clone())
    }
}

/// A showing with how many of its seats are what.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Shown {
    pub(super) showing: Showing,
    pub(super) counts: Counts,
}

/// One opening's bookings.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Bookings {
    pub(super) brief: Brief,
    /// By the names of its plans. Other openings have the same, so they are not
    /// written with this one.
    #[serde(skip)]
    pub(super) houses: HashMap<PlanName, Arc<House>>,
    /// Of each showing, in their order.
    seats: Vec<Arc<Seats>>,
    pub(super) holds: CowMap<HoldId, HoldView>,
    pub(super) bookings: CowMap<BookingId, BookingView>,
    pub(super) references: CowMap<String, BookingId>,
    pub(super) settlements: CowMap<(HoldId, PaymentReference), SettlementView>,
    pub(super) refunds: CowMap<RefundId, Refund>,
    /// The newest acts of operators, newest first.
    pub(super) operated: VecDeque<StaffAction>,
}

impl Part for Bookings {
    const VIEW: &'static str = "booking view";
    const NAME: &'static str = "booking";
    type Brief = Brief;
    type Common = Houses;

    fn brief(&self) -> &Brief {
        &self.brief
    }

    fn put(&self, shelf: &Shelf, houses: &Houses) -> Result<Shelved, Fault> {
        self.houses.values().try_for_each(|house| houses.put(house, shelf))?;
        shelf.put(self)
    }

    fn get(shelved: &Shelved, houses: &Houses) -> Result<Self, Fault> {
        let mut bookings: Self = shelved.get()?;
        for (name, key) in &bookings.brief.plans {
            bookings.houses.insert(name.clone(), houses.get(key)?);
        }
        Ok(bookings)
    }

    fn put_common<'a>(
        briefs: impl Iterator<Item = &'a Brief>,
        houses: &Houses,
        shelf: &Shelf,
    ) -> Result<Vec<(Hash, Extent)>, Fault> {
        let keys: BTreeSet<&Hash> = briefs.flat_map(|brief| brief.plans.values()).collect();
        keys.into_iter().map(|key| Ok((*key, houses.copy(key, shelf)?))).collect()
    }

    fn know_common(houses: &Houses, places: Vec<(Hash, Extent)>, shelf: &Shelf) {
        places.into_iter().for_each(|(key, place)| houses.know(key, shelf.at(place)));
    }
}

/// Why a change does not fit the view.
#[derive(Debug, thiserror::Error)]
pub(super) enum ChangeError {
    #[error("{0} already exists")]
    Exists(String),
    #[error("{0} is missing")]
    Missing(String),
}

impl Bookings {
    /// Says which of `changes` cannot be applied, before any is.
    pub(super) fn check(&self, changes: &[Change]) -> Result<(), ChangeError> {
        let new = |there: bool, what: &dyn std::fmt::Display| {
            if there { Err(ChangeError::Exists(what.to_string())) } else { Ok(()) }
        };
        let old = |there: bool, what: &dyn std::fmt::Display| {
            if there { Ok(()) } else { Err(ChangeError::Missing(what.to_string())) }
        };
        let comes = |name: &PlanName| {
            changes.iter().any(|change| matches!(change, Change::Plan(new, _) if new == name))
        };
        for change in changes {
            match change {
                Change::Plan(name, _) => new(self.houses.contains_key(name), name)?,
                Change::Showing(showing) => {
                    new(self.showing(&showing.showing).is_some(), &showing.showing)?;
                    old(self.houses.contains_key(&showing.plan) || comes(&showing.plan), &showing.plan)?;
                }
                Change::ShowingIs(showing) => {
                    old(self.showing(&showing.showing).is_some(), &showing.showing)?;
                }
                Change::Hall(HallChanged { showing, .. }) => {
                    old(self.showing(&showing.showing).is_some(), &showing.showing)?;
                    old(self.houses.contains_key(&showing.plan), &showing.plan)?;
                }
                Change::Seats { showing, seats, .. } => {
                    let shown = self.showing(showing);
                    old(shown.is_some(), showing)?;
                    let missing = |seat: &&SeatId| shown.is_some_and(|(_, hall)| hall.find(seat).is_none());
                    seats.iter().find(missing).map_or(Ok(()), |seat| old(false, seat))?;
                }
                Change::Hold(hold) => new(self.holds.contains_key(&hold.hold), &hold.hold)?,
                Change::HoldEdit(hold, _) => {
                    old(self.holds.contains_key(hold), hold)?;
                }
                Change::Booking(booking) => {
                    new(self.bookings.contains_key(&booking.booking), &booking.booking)?;
                }
                Change::BookingEdit(booking, _) => old(self.bookings.contains_key(booking), booking)?,
                Change::Settlement(hold, payment, _) => {
                    new(self.settlements.contains_key(&(*hold, payment.clone())), payment)?;
                }
                Change::Refund(_) | Change::RefundPaid(..) | Change::Operated(_) => {}
            }
        }
        Ok(())
    }

    /// Applies one change that was checked; `bumped` lists the showings whose
    /// version this event has raised already.
    pub(super) fn apply(&mut self, change: Change, houses: &Houses, bumped: &mut Vec<ShowingId>) {
        match change {
            Change::Plan(name, plan) => {
                let house = houses.of(*plan);
                self.brief.plans.insert(name.clone(), house.key);
                self.houses.insert(name, house);
            }
            Change::Showing(showing) => self.add_showing(showing),
            Change::ShowingIs(showing) => {
                if let Some(at) = self.brief.find(&showing.showing) {
                    self.brief.showings[at].showing = showing;
                }
            }
            Change::Hall(changed) => self.change_hall(changed),
            Change::Seats { showing, seats, step } => self.set_seats(&showing, seats, step, bumped),
            Change::Hold(hold) => self.holds.insert(hold.hold, hold),
            Change::HoldEdit(hold, edit) => self.change_hold(hold, |known| edit.apply(known)),
            Change::Booking(booking) => {
                self.change_hold(booking.hold, |known| known.booking = Some(booking.booking));
                if let Some(reference) = &booking.reference {
                    self.references.insert(reference.clone(), booking.booking);
                }
                self.bookings.insert(booking.booking, booking);
            }
            Change::BookingEdit(booking, edit) => {
                if let BookingEdit::Reference(reference) = &edit {
                    self.references.insert(reference.clone(), booking);
                }
                if let Some(known) = self.bookings.get_mut(&booking) {
                    known.edit(edit);
                }
            }
            Change::Refund(due) => {
                if !self.refunds.contains_key(&due.refund) {
                    self.refunds.insert(due.refund, due);
                }
            }
            Change::RefundPaid(refund, at) => {
                if let Some(known) = self.refunds.get_mut(&refund) {
                    known.paid_at = Some(at);
                }
            }
            Change::Settlement(hold, payment, settlement) => {
                self.settlements.insert((hold, payment), settlement);
            }
            Change::Operated(act) => {
                self.operated.push_front(act);
                self.operated.truncate(STAFF_ACTIONS_SHOWN);
            }
        }
    }

    fn add_showing(&mut self, showing: Showing) {
        let Some(house) = self.houses.get(&showing.plan) else { return };
        if let Some(index) = self.brief.index.get_mut() {
            index.insert(showing.showing.clone(), self.seats.len());
        }
        self.brief.showings.push(Shown { showing, counts: house.hall.counts() });
        self.seats.push(Arc::default());
    }

    fn change_hall(&mut self, HallChanged { showing, fresh, .. }: HallChanged) {
        let Some(at) = self.brief.find(&showing.showing) else { return };
        let (shown, seats) = (&mut self.brief.showings[at], &mut self.seats[at]);
        let Some(new) = self.houses.get(&showing.plan) else { return };
        let former = std::mem::replace(&mut shown.showing, showing);
        let old = self.houses.get(&former.plan).filter(|_| !fresh);
        shown.counts = Arc::make_mut(seats).go_to(&new.hall, old.map(|old| &old.hall));
        if fresh {
            let holds = self.holds.iter().map(|(_, hold)| hold);
            let ended = holds.filter(|hold| hold.showing == former.showing && hold.former_plan.is_none());
            for hold in ended.map(|hold| hold.hold).collect::<Vec<_>>() {
                self.change_hold(hold, |known| known.former_plan = Some(former.plan.clone()));
            }
        }
    }

    fn set_seats(
        &mut self,
        showing: &ShowingId,
        seats: Vec<SeatId>,
        step: SeatStep,
        bumped: &mut Vec<ShowingId>,
    ) {
        let Some(at) = self.brief.find(showing) else { return };
        let (shown, known) = (&mut self.brief.showings[at], &mut self.seats[at]);
        let Some(house) = self.houses.get(&shown.showing.plan) else { return };
        let known = Arc::make_mut(known);
        if !bumped.contains(showing) {
            known.version += 1;
            bumped.push(showing.clone());
        }
        known.set(&house.hall, seats, step, &mut shown.counts);
    }

    fn change_hold(&mut self, hold: HoldId, change: impl FnOnce(&mut HoldView)) {
        if let Some(known) = self.holds.get_mut(&hold) {
            change(known);
        }
    }

    /// A showing's seats, and the hall that they are in.
    pub(super) fn showing(&self, showing: &ShowingId) -> Option<(&Seats, &Hall)> {
        let at = self.brief.find(showing)?;
        Some((&self.seats[at], &self.houses.get(&self.brief.showings[at].showing.plan)?.hall))
    }
}
