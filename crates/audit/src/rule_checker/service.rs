//! Checks the timer that blocks the seats that are out of service, and frees those that are back.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use usher_events::event::{Event, SeatsBlocked};
use usher_events::halls::{HallFacts, HallKey};
use usher_events::ids::{PlanName, SeatId};
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;

use super::ViolationKind;
use super::check::{EventCheck, MAX_ITEMS_PER_EVENT};
use super::hall::Hall;
use super::sale::SaleState;
use super::seats::{BLOCKED, FREE, ShowingSeats};
use crate::deadlines::showing_end;

/// Why a seat is blocked, unless it is by its plan.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum BlockReason {
    Stated(Arc<str>),
    /// The seat is back in service, so the timer has to free it.
    Repaired,
}

/// A seat that is out of service, as the plan in which it was stated describes it.
#[derive(Debug)]
struct Defect {
    seat: SeatId,
    label: String,
    reason: Arc<str>,
}

/// Returns the seat of `hall` for each of `defects` that it has, with the position in `defects`.
fn locate(hall: &Hall, defects: &[Defect]) -> Vec<(u32, usize)> {
    if defects.is_empty() {
        return Vec::new();
    }
    let labels = hall.labels();
    let find = |defect: &Defect| hall.find(labels.find(&defect.seat, &defect.label)?);
    defects.iter().enumerate().filter_map(|(nth, defect)| Some((find(defect)?, nth))).collect()
}

/// What the timer has yet to do in one showing.
#[derive(Debug)]
struct DueService {
    to_block: Vec<u32>,
    to_free: Vec<u32>,
}

#[derive(Debug, Default)]
pub(super) struct SeatService {
    defects: BTreeMap<HallKey, Vec<Defect>>,
    /// The seats whose block in a plan staff have ended.
    unblocked: BTreeMap<(HallKey, PlanName), BTreeSet<u32>>,
    /// By showing index.
    due: BTreeMap<u32, DueService>,
}

impl SeatService {
    /// The seats of `plan` that are out of service in `hall`, with the reasons.
    pub(super) fn out_of_service(&self, hall: &HallKey, plan: &Hall) -> BTreeMap<u32, Arc<str>> {
        let defects = self.defects.get(hall).map_or(&[][..], Vec::as_slice);
        locate(plan, defects)
            .into_iter()
            .map(|(seat, nth)| (seat, Arc::clone(&defects[nth].reason)))
            .collect()
    }

    pub(super) fn is_unblocked(&self, hall: &HallKey, plan: &PlanName, seat: u32) -> bool {
        self.unblocked.get(&(hall.clone(), plan.clone())).is_some_and(|seats| seats.contains(&seat))
    }

    /// The type of the event that the timer has to write next, if any.
    pub(super) fn due_event(&self) -> Option<&'static str> {
        let (_, due) = self.due.first_key_value()?;
        Some(if due.to_block.is_empty() { "SeatsUnblocked" } else { "SeatsBlocked" })
    }

    fn next_in(&self, showing: u32) -> Option<&DueService> {
        self.due.first_key_value().filter(|(first, _)| **first == showing).map(|(_, due)| due)
    }

    /// Whether `seats` are exactly those that the timer has to free next.
    pub(super) fn frees_next(&self, showing: u32, seats: &[u32]) -> bool {
        self.next_in(showing).is_some_and(|DueService { to_block, to_free }| {
            to_block.is_empty() && seats == &to_free[..to_free.len().min(MAX_ITEMS_PER_EVENT)]
        })
    }

    fn due_in(&self, shown: &ShowingSeats) -> Option<DueService> {
        let has_holder = |seat: &u32, holder| shown.all_have_holder(&[*seat], holder);
        let to_block =
            Vec::from_iter(shown.out_of_service.keys().copied().filter(|seat| has_holder(seat, FREE)));

        let repaired = shown.block_reasons.iter().filter(|(_, reason)| **reason == BlockReason::Repaired);
        let unblocked =
            self.unblocked.get(&(shown.key.clone(), shown.showing.plan.clone())).into_iter().flatten();
        let by_plan =
            unblocked.filter(|seat| has_holder(seat, BLOCKED) && !shown.block_reasons.contains_key(*seat));
        let can_be_sold = |seat: &u32| {
            !shown.leaves_to_others(*seat) && !shown.hall.is_unpriced(*seat, &shown.showing.prices)
        };
        let to_free =
            Vec::from_iter(repaired.map(|(seat, _)| seat).chain(by_plan).copied().filter(can_be_sold));

        (!to_block.is_empty() || !to_free.is_empty()).then_some(DueService { to_block, to_free })
    }
}

impl ShowingSeats {
    /// Records the reason for those of `seats` that are blocked.
    pub(super) fn set_block_reason(&mut self, seats: &[u32], reason: &str) {
        let reason = BlockReason::Stated(reason.into());
        let blocked = seats.iter().filter(|seat| self.holders[**seat as usize] == BLOCKED);
        self.block_reasons.extend(blocked.map(|seat| (*seat, reason.clone())));
    }

    fn is_blocked_for(&self, seat: u32, reason: &Arc<str>) -> bool {
        matches!(self.block_reasons.get(&seat), Some(BlockReason::Stated(stated)) if stated == reason)
    }

    /// Whether `seat` is blocked because it is out of service, which is not `reason`.
    pub(super) fn is_serviced_for_other_reason(&self, seat: u32, reason: &str) -> bool {
        self.out_of_service
            .get(&seat)
            .is_some_and(|stated| **stated != *reason && self.is_blocked_for(seat, stated))
    }
}

impl SaleState {
    pub(super) fn apply_seat_facts(&mut self, facts: &HallFacts) {
        let mut repaired = BTreeMap::<HallKey, Vec<Defect>>::new();
        for fact in &facts.out_of_service {
            let Some(hall) = self.seats.halls.get(&fact.plan) else { continue };
            let key = hall.key(fact.venue.as_deref());
            let known = self.service.out_of_service(&key, hall);
            let reason = Arc::<str>::from(fact.reason.as_str());

            let new =
                fact.seats.iter().filter_map(|seat| hall.find(seat)).filter(|seat| !known.contains_key(seat));
            let defects = new.filter_map(|seat| hall.label(seat)).map(|label| Defect {
                label: label.text(),
                seat: label.seat,
                reason: Arc::clone(&reason),
            });
            self.service.defects.entry(key.clone()).or_default().extend(defects);
            repaired.entry(key).or_default();
        }

        for fact in &facts.in_service {
            let Some(hall) = self.seats.halls.get(&fact.plan) else { continue };
            let key = hall.key(fact.venue.as_deref());
            let seats = BTreeSet::from_iter(fact.seats.iter().filter_map(|seat| hall.find(seat)));

            let defects = self.service.defects.entry(key.clone()).or_default();
            let ended = locate(hall, defects).into_iter().rev().filter(|(seat, _)| seats.contains(seat));
            repaired.entry(key.clone()).or_default().extend(ended.map(|(_, nth)| defects.remove(nth)));
            if fact.unblock_plan {
                let blocked = seats.into_iter().filter(|seat| hall.blocks_for_good(*seat));
                self.service.unblocked.entry((key, fact.plan.clone())).or_default().extend(blocked);
            }
        }

        let showings = (0..).zip(&self.seats.showings);
        let changed =
            Vec::from_iter(showings.filter_map(|(index, it)| Some((index, repaired.get(&it.key)?))));
        for (index, repaired) in changed {
            let shown = self.seats.showing_mut(index);
            shown.out_of_service = self.service.out_of_service(&shown.key, &shown.hall);
            for (seat, nth) in locate(&shown.hall, repaired) {
                if shown.is_blocked_for(seat, &repaired[nth].reason) {
                    shown.block_reasons.insert(seat, BlockReason::Repaired);
                }
            }
        }
    }

    /// After each event, finds what the timer has to do in the showings that the event changed.
    pub(super) fn update_seat_service(&mut self, event: &Event) {
        if self.service.defects.is_empty() {
            return self.seats.changed.clear();
        }

        for showing in showings_in(event) {
            let Some(index) = self.seats.showing_indexes.get(&showing.showing).copied() else { continue };
            let shown = self.seats.showing_mut(index);
            shown.out_of_service = self.service.out_of_service(&shown.key, &shown.hall);
        }

        if matches!(event, Event::PolicyChanged(_)) {
            self.seats.changed.extend(self.seats.showing_indexes.values().copied());
        }

        for index in self.seats.changed.drain(..) {
            let shown = &self.seats.showings[index as usize];
            let is_upcoming =
                !shown.showing.cancelled && event.at() < showing_end(&self.policy, &shown.showing);
            match self.service.due_in(shown).filter(|_| is_upcoming) {
                Some(due) => self.service.due.insert(index, due),
                None => self.service.due.remove(&index),
            };
        }
    }

    /// Whether `plan` blocks or lacks each seat that staff have blocked in the showing, unless it is out of service.
    pub(super) fn keeps_blocks(&self, showing: u32, plan: &Hall) -> bool {
        let shown = self.seats.showing(showing);
        let later = self.returns.due_seats(showing, Timestamp::MAX);
        let lasting = shown.block_reasons.iter().filter(|(_, reason)| **reason != BlockReason::Repaired);
        let seats = lasting.map(|(seat, _)| *seat);
        let by_staff = seats.filter(|seat| !later.contains(seat) && !shown.out_of_service.contains_key(seat));

        let labels = plan.labels();
        by_staff
            .filter_map(|seat| shown.hall.label(seat))
            .filter_map(|label| plan.find(labels.find(&label.seat, &label.text())?))
            .all(|seat| plan.blocks_for_good(seat))
    }

    /// Checks a timer's block that is not a withholding.
    pub(super) fn check_service_block(&self, check: &mut EventCheck<'_>, event: &SeatsBlocked, showing: u32) {
        let shown = self.seats.showing(showing);
        let due = self.service.next_in(showing).map_or(&[][..], |due| &due.to_block);
        let reason_for = |seat: &u32| shown.out_of_service.get(seat).map(|reason| &**reason);
        let requires = "the next seats that are out of service, if a timer blocks them";
        let Some(reason) = check.require_some(due.first().and_then(reason_for), requires) else { return };

        let seats =
            due.iter().copied().filter(|seat| reason_for(seat) == Some(reason)).take(MAX_ITEMS_PER_EVENT);
        check.expect_field("seats", &event.seats, &shown.hall.seat_ids(&Vec::from_iter(seats)));
        check.expect_field("reason", event.reason.as_str(), reason);
        check.expect_field("kept", event.kept.as_slice(), &[]);
    }

    /// Checks that none of `seats` is one that the timer should have blocked first.
    pub(super) fn check_in_service(&self, check: &mut EventCheck<'_>, showing: u32, seats: &[u32]) {
        let Some(due) = self.service.due.get(&showing) else { return };
        let shown = self.seats.showing(showing);
        for seat in seats.iter().filter(|seat| due.to_block.contains(seat)) {
            check.report(ViolationKind::OutOfService {
                showing: shown.id().clone(),
                seat: shown.hall.seat_id(*seat).clone(),
            });
        }
    }
}
