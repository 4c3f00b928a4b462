//! One opening's bookings in memory.

use std::collections::{BTreeMap, BTreeSet, HashMap, VecDeque};
use std::sync::{Arc, OnceLock};

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use usher_events::demand::{Fan, WaitingFans};
use usher_events::event::HallChanged;
use usher_events::halls::{HallFacts, ShownName, hall_name};
use usher_events::ids::{
    BookingId, Hash, HoldId, PaymentReference, PlanName, RefundId, SeatId, ShowingId, Ticket,
};
use usher_events::plan::Showing;
use usher_events::reference::BookingReference;
use usher_events::till::{KeyTill, Till};
use usher_events::time::Timestamp;
use usher_halls::HallHistory;
use usher_halls::legacy::{HallStep, LegacyHistory, LegacyShowing, Upgrade};
use usher_log::record::Offset;
use usher_spill::{Extent, SpillError, SpillFile, SpillHandle};

use super::super::counts::SeatStateCounts;
use super::super::hall::Hall;
use super::super::seat_history::{BlockReasonReader, ends_inference, typed_reasons_in};
use super::super::{
    BookingEdit, BookingView, Change, HoldView, MAX_STAFF_ACTIONS, Refund, SeatCounts, SeatHistoryEntry,
    SettlementView, StaffAction,
};
use super::by_showing::ShowingIndex;
use super::directory::DirectoryPart;
use super::seats::ShowingSeats;
use super::shared_plans::{PlanCache, SharedPlan};
use crate::memory_store::cow_map::CowMap;
use crate::memory_store::{MemoryView, OpeningView};
use crate::store::{Batch, PositionedEvent, StoreError, ViewError};

/// An opening's showings, seat counts and till, which stay in memory when its bookings are evicted.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct BookingSummary {
    pub(super) showings: Vec<ShowingSummary>,
    pub(super) till: Till,
    pub(super) key_till: KeyTill,
    pub(super) directory: DirectoryPart,
    pub(super) waiting_fans: WaitingFans,
    /// Every name that a venue or a hall was given, oldest first.
    pub(super) shown_names: Vec<(Offset, Timestamp, ShownName)>,
    /// The reasons that staff gave for blocking seats.
    typed_reasons: Arc<BTreeSet<String>>,
    /// The content hash of each of the opening's plans, by name.
    plans: BTreeMap<PlanName, Hash>,
    /// Each showing's index in `showings`. Built on first use.
    #[serde(skip)]
    index: OnceLock<HashMap<ShowingId, usize>>,
}

impl BookingSummary {
    fn index_of(&self, showing: &ShowingId) -> Option<usize> {
        let index = || self.showings.iter().map(|shown| shown.showing.showing.clone()).zip(0..).collect();
        self.index.get_or_init(index).get(showing).copied()
    }

    pub(super) fn showing_summary(&self, showing: &ShowingId) -> Option<&ShowingSummary> {
        self.showings.get(self.index_of(showing)?)
    }

    pub(super) fn plan_of(&self, showing: &ShowingId) -> Option<PlanName> {
        Some(self.showing_summary(showing)?.showing.plan.clone())
    }
}

/// A showing and its seat counts.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct ShowingSummary {
    pub(super) showing: Showing,
    counts: SeatStateCounts,
    pub(super) set_aside: u64,
}

impl ShowingSummary {
    pub(super) fn seat_counts(&self) -> SeatCounts {
        self.counts.with_set_aside(self.set_aside)
    }
}

/// One opening's bookings.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Bookings {
    pub(super) brief: BookingSummary,
    /// The opening's plans by name. They are shared with other openings, so they are serialised separately.
    #[serde(skip)]
    pub(super) houses: HashMap<PlanName, Arc<SharedPlan>>,
    /// The seats of each showing, in the order of the summary's showings.
    seats: Vec<Arc<ShowingSeats>>,
    pub(super) holds: CowMap<HoldId, HoldView>,
    pub(super) bookings: CowMap<BookingId, BookingView>,
    /// Built on first use, so that snapshots need not store it.
    #[serde(skip)]
    by_showing: OnceLock<ShowingIndex>,
    pub(super) references: CowMap<String, BookingId>,
    pub(super) settlements: CowMap<(HoldId, PaymentReference), SettlementView>,
    /// In lower case, for searches.
    pub(super) payment_references: CowMap<String, ()>,
    pub(super) refunds: CowMap<RefundId, Refund>,
    /// The most recent operator actions, newest first.
    pub(super) operated: VecDeque<StaffAction>,
    hall_facts: CowMap<Offset, (Timestamp, HallFacts)>,
    hall_steps: CowMap<Offset, HallStep>,
    upgrade: Option<Arc<Upgrade>>,
    /// The visitors who have had a turn, and may still ask to wait for a venue.
    pub(super) fans: CowMap<Ticket, Fan>,
}

#[async_trait]
impl OpeningView for Bookings {
    const DISPLAY_NAME: &'static str = "booking view";
    const PROJECTION_NAME: &'static str = "booking";
    type Summary = BookingSummary;
    type Shared = PlanCache;

    fn summary(&self) -> &BookingSummary {
        &self.brief
    }

    async fn apply_batch(view: &MemoryView<Self>, batch: &Batch) -> Result<(), StoreError> {
        view.apply_batch(batch).await
    }

    fn spill(&self, spill_file: &SpillFile, houses: &PlanCache) -> Result<SpillHandle, SpillError> {
        self.houses.values().try_for_each(|house| houses.spill(house, spill_file))?;
        spill_file.put(self)
    }

    fn reload(handle: &SpillHandle, houses: &PlanCache) -> Result<Self, SpillError> {
        let mut bookings: Self = handle.get()?;
        for (name, key) in &bookings.brief.plans {
            bookings.houses.insert(name.clone(), houses.get(key)?);
        }
        Ok(bookings)
    }

    fn write_shared<'a>(
        summaries: impl Iterator<Item = &'a BookingSummary>,
        houses: &PlanCache,
        spill_file: &SpillFile,
    ) -> Result<Vec<(Hash, Extent)>, SpillError> {
        let keys: BTreeSet<&Hash> = summaries.flat_map(|brief| brief.plans.values()).collect();
        keys.into_iter().map(|key| Ok((*key, houses.copy_to_spill_file(key, spill_file)?))).collect()
    }

    fn register_shared(houses: &PlanCache, places: Vec<(Hash, Extent)>, spill_file: &SpillFile) {
        places.into_iter().for_each(|(key, place)| houses.set_spill_handle(key, spill_file.at(place)));
    }
}

#[async_trait]
impl BlockReasonReader for MemoryView<Bookings> {
    async fn typed_reasons(&self, texts: &BTreeSet<&str>) -> Result<BTreeSet<String>, ViewError> {
        let mut typed = BTreeSet::new();
        self.for_each_summary(None, |_, summary| {
            typed.extend(summary.typed_reasons.iter().filter(|it| texts.contains(it.as_str())).cloned());
        })?;
        Ok(typed)
    }
}

/// Why a change cannot be applied to the booking view.
#[derive(Debug, thiserror::Error)]
pub(super) enum ChangeError {
    #[error("{0} already exists")]
    AlreadyExists(String),
    #[error("{0} is missing")]
    Missing(String),
}

impl Bookings {
    /// Validates all `changes` before any is applied, and describes the first that is invalid.
    pub(super) fn validate_changes(&self, changes: &[Change]) -> Result<(), ChangeError> {
        let require_absent = |exists: bool, what: &dyn std::fmt::Display| {
            if exists { Err(ChangeError::AlreadyExists(what.to_string())) } else { Ok(()) }
        };
        let require_present = |exists: bool, what: &dyn std::fmt::Display| {
            if exists { Ok(()) } else { Err(ChangeError::Missing(what.to_string())) }
        };
        let is_added = |name: &PlanName| {
            changes
                .iter()
                .any(|change| matches!(change, Change::Plan(require_absent, _) if require_absent == name))
        };
        let is_held = |hold: &HoldId| {
            changes.iter().any(|change| matches!(change, Change::Hold(new) if new.hold == *hold))
        };

        for change in changes {
            match change {
                Change::Plan(name, _) => require_absent(self.houses.contains_key(name), name)?,
                Change::Showing(showing) => {
                    require_absent(self.seats_and_hall(&showing.showing).is_some(), &showing.showing)?;
                    require_present(
                        self.houses.contains_key(&showing.plan) || is_added(&showing.plan),
                        &showing.plan,
                    )?;
                }
                Change::ShowingIs(showing) => {
                    require_present(self.seats_and_hall(&showing.showing).is_some(), &showing.showing)?;
                }
                Change::Halls(changes) => {
                    for HallChanged { showing, .. } in changes {
                        require_present(self.seats_and_hall(&showing.showing).is_some(), &showing.showing)?;
                        require_present(self.houses.contains_key(&showing.plan), &showing.plan)?;
                    }
                }
                Change::Seats { showing, seats, .. } => {
                    let shown = self.seats_and_hall(showing);
                    require_present(shown.is_some(), showing)?;
                    let missing =
                        |seat: &&SeatId| shown.is_some_and(|(_, hall)| hall.index_of(seat).is_none());
                    seats.iter().find(missing).map_or(Ok(()), |seat| require_present(false, seat))?;
                }
                Change::SetAside(showing, _) => {
                    require_present(self.seats_and_hall(showing).is_some(), showing)?
                }
                Change::Hold(hold) => require_absent(self.holds.contains_key(&hold.hold), &hold.hold)?,
                Change::HoldEdit(hold, _) => {
                    require_present(self.holds.contains_key(hold) || is_held(hold), hold)?;
                }
                Change::Booking(booking) => {
                    require_absent(self.bookings.contains_key(&booking.booking), &booking.booking)?;
                }
                Change::BookingEdit(booking, _) => {
                    require_present(self.bookings.contains_key(booking), booking)?
                }
                Change::Settlement(hold, payment, _) => {
                    require_absent(self.settlements.contains_key(&(*hold, payment.clone())), payment)?;
                }
                Change::Refund(_) | Change::RefundPaid(..) | Change::Operated(_) | Change::Name(..) => {}
            }
        }
        Ok(())
    }

    /// Marks a booking's refunds as changed at `offset`. Needed when the booking gets a new reference, because each
    /// refund shows that reference.
    fn mark_refunds_changed(&mut self, booking: BookingId, offset: Offset) {
        let refunds: Vec<_> =
            self.refunds.iter().map(|(id, _)| *id).filter(|id| id.booking == booking).collect();
        for id in refunds {
            if let Some(refund) = self.refunds.get_mut(&id) {
                refund.changed = offset;
            }
        }
    }

    /// Applies one validated change from the event at `offset`. `bumped` lists the showings whose version this event
    /// has already incremented.
    pub(super) fn apply(
        &mut self,
        change: Change,
        offset: Offset,
        houses: &PlanCache,
        bumped: &mut Vec<ShowingId>,
    ) {
        match change {
            Change::Plan(name, plan) => {
                self.brief.directory.hall_names.insert(name.clone(), hall_name(&name, &plan).to_owned());
                let house = houses.intern(*plan);
                self.brief.plans.insert(name.clone(), house.content_hash);
                self.houses.insert(name, house);
            }
            Change::Showing(showing) => self.add_showing(showing),
            Change::ShowingIs(showing) => {
                if let Some(at) = self.brief.index_of(&showing.showing) {
                    self.brief.showings[at].showing = showing;
                }
            }
            Change::Halls(changes) => self.change_halls(changes),
            Change::Name(stated, at) => self.brief.shown_names.push((offset, at, stated)),
            Change::Seats { showing, seats, step } => self.set_seats(&showing, seats, step, bumped),
            Change::SetAside(showing, change) => self.change_set_aside(&showing, change),
            Change::Hold(hold) => self.holds.insert(hold.hold, hold),
            Change::HoldEdit(hold, edit) => self.change_hold(hold, |existing| edit.apply(existing)),
            Change::Booking(booking) => {
                self.change_hold(booking.hold, |existing| existing.booking = Some(booking.booking));
                if let Some(reference) = &booking.reference {
                    self.references.insert(reference.clone(), booking.booking);
                }
                if let Some(index) = self.by_showing.get_mut() {
                    index.add(&booking);
                }
                self.bookings.insert(booking.booking, booking);
            }
            Change::BookingEdit(booking, edit) => {
                if let BookingEdit::Reference(reference) = &edit {
                    self.references.insert(reference.clone(), booking);
                    self.mark_refunds_changed(booking, offset);
                }
                if let Some(existing) = self.bookings.get_mut(&booking) {
                    existing.edit(edit);
                    existing.changed = offset;
                    if let Some(index) = self.by_showing.get_mut() {
                        index.record_change(existing);
                    }
                }
            }
            Change::Refund(due) => {
                if !self.refunds.contains_key(&due.refund) {
                    let summary =
                        self.refunded_hold(&due).and_then(|it| self.brief.showing_summary(&it.showing));
                    let was_showing_cancelled = summary.is_some_and(|summary| summary.showing.cancelled);
                    self.refunds.insert(due.refund, Refund { was_showing_cancelled, ..due });
                }
            }
            Change::RefundPaid(refund, repayment) => {
                if let Some(existing) = self.refunds.get_mut(&refund) {
                    existing.repayment = repayment;
                    existing.has_failed |= repayment.is_none();
                    existing.changed = offset;
                }
            }
            Change::Settlement(hold, payment, settlement) => {
                self.payment_references.insert(payment.as_str().to_ascii_lowercase(), ());
                self.settlements.insert((hold, payment), settlement);
            }
            Change::Operated(action) => {
                self.operated.push_front(action);
                self.operated.truncate(MAX_STAFF_ACTIONS);
            }
        }
    }

    fn add_showing(&mut self, showing: Showing) {
        let Some(house) = self.houses.get(&showing.plan) else { return };
        if let Some(index) = self.brief.index.get_mut() {
            index.insert(showing.showing.clone(), self.seats.len());
        }
        self.brief.showings.push(ShowingSummary { showing, counts: house.hall.counts(), set_aside: 0 });
        self.seats.push(Arc::default());
    }

    fn change_halls(&mut self, changes: Vec<HallChanged>) {
        let mut reset_from = HashMap::new();
        for HallChanged { showing, fresh, .. } in changes {
            let Some(at) = self.brief.index_of(&showing.showing) else { continue };
            let shown = &mut self.brief.showings[at];
            let Some(new) = self.houses.get(&showing.plan) else { continue };
            let former = std::mem::replace(&mut shown.showing, showing);
            let old = self.houses.get(&former.plan).filter(|_| !fresh);
            shown.counts =
                Arc::make_mut(&mut self.seats[at]).change_hall(&new.hall, old.map(|old| &old.hall));
            reset_from.extend(fresh.then_some((former.showing, former.plan)));
        }
        if reset_from.is_empty() {
            return;
        }

        let holds = self.holds.iter().map(|(_, hold)| hold).filter(|hold| hold.former_plan.is_none());
        let ended = holds.filter_map(|hold| Some((hold.hold, reset_from.get(&hold.showing)?)));
        for (hold, plan) in Vec::from_iter(ended) {
            self.change_hold(hold, |existing| existing.former_plan = Some(plan.clone()));
        }
    }

    fn set_seats(
        &mut self,
        showing: &ShowingId,
        seats: Vec<SeatId>,
        step: SeatHistoryEntry,
        bumped: &mut Vec<ShowingId>,
    ) {
        let Some(at) = self.brief.index_of(showing) else { return };
        let shown = &mut self.brief.showings[at];
        let existing = &mut self.seats[at];
        let Some(house) = self.houses.get(&shown.showing.plan) else { return };
        let existing = Arc::make_mut(existing);
        if !bumped.contains(showing) {
            existing.version += 1;
            bumped.push(showing.clone());
        }
        existing.set_states(&house.hall, seats, step, &mut shown.counts);
    }

    fn change_set_aside(&mut self, showing: &ShowingId, change: i64) {
        let Some(at) = self.brief.index_of(showing) else { return };
        let shown = &mut self.brief.showings[at];

        shown.set_aside = shown.set_aside.saturating_add_signed(change);
        Arc::make_mut(&mut self.seats[at]).version += 1;
    }

    fn change_hold(&mut self, hold: HoldId, change: impl FnOnce(&mut HoldView)) {
        if let Some(existing) = self.holds.get_mut(&hold) {
            change(existing);
        }
    }

    /// Call this before the event's changes are applied.
    pub(super) fn add_to_hall_history(&mut self, located: &PositionedEvent) {
        let PositionedEvent { offset, event, before, .. } = located;
        if let Some(facts) = event.hall_facts() {
            self.hall_facts.insert(*offset, (event.at(), facts.clone()));
        }
        for reason in typed_reasons_in(located) {
            Arc::make_mut(&mut self.brief.typed_reasons).insert(reason.to_owned());
        }
        if self.upgrade.is_some() {
            return;
        }

        let former = |id: &ShowingId| {
            self.brief.showing_summary(id).map(|it| (&it.showing.prices, it.showing.cancelled))
        };
        if ends_inference(located) {
            let mut showings =
                Vec::from_iter(self.brief.showings.iter().map(|it| LegacyShowing::from(&it.showing)));
            showings.sort_by(|one, other| one.showing.cmp(&other.showing));
            self.upgrade = Some(Arc::new(Upgrade { at: event.at(), showings }));
        } else if !before.is_since_0_10
            && let Some(step) = HallStep::from_event(event, former)
        {
            self.hall_steps.insert(*offset, step);
        }
    }

    pub(super) fn hall_history(&self) -> HallHistory {
        let has_legacy = self.upgrade.as_ref().is_none_or(|upgrade| !upgrade.showings.is_empty());
        let ids = self.brief.showings.iter().map(|it| &it.showing.showing).filter(|_| has_legacy);
        let statements =
            BTreeMap::from_iter(ids.zip(&self.seats)).into_iter().flat_map(|(showing, seats)| {
                seats.history().filter_map(|(seats, entry)| entry.statement(showing, seats))
            });
        HallHistory {
            plans: self.brief.plans.keys().cloned().collect(),
            facts: BTreeMap::from_iter(self.hall_facts.iter()).into_values().cloned().collect(),
            legacy: LegacyHistory {
                steps: BTreeMap::from_iter(self.hall_steps.iter()).into_values().cloned().collect(),
                statements: statements.collect(),
                upgrade: self.upgrade.as_deref().cloned(),
            },
        }
    }

    pub(super) fn by_showing(&self) -> &ShowingIndex {
        self.by_showing.get_or_init(|| self.bookings.iter().map(|(_, booking)| booking).collect())
    }

    /// The booking whose current or former reference is `reference`.
    pub(super) fn booking_called(&self, reference: &BookingReference) -> Option<&BookingView> {
        self.bookings.get(self.references.get(&reference.to_string())?)
    }

    /// A showing's seats, and the hall that they are in.
    pub(super) fn seats_and_hall(&self, showing: &ShowingId) -> Option<(&ShowingSeats, &Hall)> {
        let at = self.brief.index_of(showing)?;
        Some((&self.seats[at], &self.houses.get(&self.brief.showings[at].showing.plan)?.hall))
    }
}
