//! A hall has one showing at a time.
//!
//! An opening checks its own showings when it decides. Other openings have other writers, so it also describes the hall
//! time that an event would take as a [`HallClaim`], answers their claims, and judges what they have found.

mod calendar;
mod claim;
mod names;
mod programme;
mod seat_reports;
mod unknown_ends;

use std::collections::{BTreeMap, BTreeSet};

use usher_events::event::Event;
use usher_events::halls::{HallKey, LONG_FILM_MS, is_overlap};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;

pub(crate) use self::calendar::HallCalendar;
pub use self::calendar::HallSummary;
use self::claim::ClaimedPeriod;
pub use self::claim::{HallClaim, HallConflict, HallFindings, HallUse};
use self::programme::{Programme, Slot};
use self::seat_reports::{check_repairs, unusable_in_draft};
use self::unknown_ends::possibly_running_since;
use crate::{Opening, Refusal};

/// The most conflicts that a refusal lists.
const MAX_CONFLICTS: usize = 100;

/// A hall's showings before and after an event.
struct HallChange<'a> {
    before: BTreeMap<&'a str, Slot<'a>>,
    after: Vec<Slot<'a>>,
}

impl<'a> HallChange<'a> {
    fn former(&self, slot: &Slot<'_>) -> Option<&Slot<'a>> {
        self.before.get(slot.showing.showing.as_str())
    }

    /// The showings that take time or seats which they did not have. That may be a changed showing's neighbour.
    fn growing(&self) -> impl Iterator<Item = &Slot<'a>> {
        self.after.iter().filter(|slot| !self.former(slot).is_some_and(|former| former.contains(slot)))
    }

    /// An overlap from before the event is no reason to refuse it: releases up to 0.9.0 accepted overlaps.
    fn is_new_conflict(&self, slot: &Slot<'_>, other: &Slot<'_>) -> bool {
        let conflicted = || self.former(slot).zip(self.former(other)).is_some_and(|(a, b)| a.conflicts(b));
        slot.conflicts(other) && !conflicted()
    }
}

impl Opening {
    /// What is needed to tell whether a claim concerns this opening, and the names that it knows.
    pub fn hall_summary(&self) -> &HallSummary {
        self.calendar.summary()
    }

    /// The hall time and the names that `event`, which this opening has decided, would take. `None` if it takes none.
    pub fn hall_claim(&self, event: &Event) -> Option<HallClaim> {
        if showings_in(event).is_empty() && event.hall_facts().is_none() || self.is_rehearsal_after(event) {
            return None;
        }

        let moves = self.moves(event);
        let mut periods = Vec::new();
        let mut new_halls = BTreeSet::from_iter(unusable_in_draft(event).into_iter().map(|(hall, ..)| hall));
        for (hall, change) in self.hall_changes(event) {
            // The opening has heard nothing about the seats that none of its plans in the hall has.
            let plans = BTreeSet::from_iter(
                self.calendar.showings_in(&hall).map(|at| &self.inventory.showing(at).plan),
            );
            if change.growing().any(|slot| !plans.contains(&slot.showing.plan)) {
                new_halls.insert(hall.clone());
            }

            let claimed = change.growing().map(|slot| ClaimedPeriod {
                period: slot.period.clone(),
                needs_seats: slot.is_shared() || change.former(slot).is_some_and(Slot::is_shared),
            });
            let around_moves = moves.get(&hall).into_iter().flatten().map(|(_, start)| ClaimedPeriod {
                period: Timestamp(start.0 - LONG_FILM_MS)..Timestamp(start.0 + LONG_FILM_MS),
                needs_seats: false,
            });
            let claimed = Vec::from_iter(claimed.chain(around_moves));
            periods.extend((!claimed.is_empty()).then_some((hall, claimed)));
        }

        let names = event.hall_facts().into_iter().flat_map(|facts| &facts.names);
        HallClaim::new(event.at(), periods, new_halls, names.map(|stated| stated.name_key()).collect())
    }

    /// This opening's showings in the halls and periods of another's `claim`.
    pub fn hall_uses(&self, claim: &HallClaim) -> Vec<HallUse> {
        let programme = Programme::new(self, None, possibly_running_since(claim.at()));
        let mut uses = Vec::new();
        for (hall, claimed) in self.hall_summary().halls_in(claim) {
            for slot in programme.slots(hall) {
                let mut overlapping =
                    claimed.iter().filter(|it| is_overlap(&it.period, &slot.period)).peekable();
                if overlapping.peek().is_some() {
                    uses.push(slot.to_use(hall, slot.is_shared() || overlapping.any(|it| it.needs_seats)));
                }
            }
        }
        uses
    }

    /// Refuses `event` if it conflicts with what the other openings have `found` for its claim, or if it moves a showing
    /// too close to one of any opening while the earlier one has no end.
    pub fn check_other_openings(&self, event: &Event, found: &HallFindings) -> Result<(), Refusal> {
        self.check_shown_names(event, found)?;
        check_repairs(event, found)?;

        let changes = if found.uses.is_empty() { BTreeMap::new() } else { self.hall_changes(event) };
        let conflicts = found.uses.iter().flat_map(|(opening, other)| {
            changes.get(&other.key).into_iter().flat_map(move |change| {
                let is_new = move |slot: &&Slot<'_>| {
                    slot.conflicts_with_use(other)
                        && !change.former(slot).is_some_and(|former| former.conflicts_with_use(other))
                };
                change.growing().filter(is_new).map(move |slot| conflict(slot, Some(opening), other.clone()))
            })
        });
        refuse_conflicts(conflicts)?;
        refuse_conflicts(self.possible_conflicts(event, found).into_iter())
    }

    /// Refuses `event` if two of this opening's showings would newly be in one hall at one time.
    pub(crate) fn check_own_halls(&self, event: &Event) -> Result<(), Refusal> {
        if showings_in(event).is_empty() || self.is_rehearsal_after(event) {
            return Ok(());
        }

        let changes = self.hall_changes(event);
        let conflicts = changes.iter().flat_map(|(hall, change)| {
            // Each pair is listed once.
            let mut listed = BTreeSet::new();
            change.growing().flat_map(move |slot| {
                listed.insert(&slot.showing.showing);
                let is_new = |other: &&Slot<'_>| {
                    is_overlap(&slot.period, &other.period)
                        && !listed.contains(&other.showing.showing)
                        && change.is_new_conflict(slot, other)
                };
                let others = change.after.iter().filter(is_new).take(MAX_CONFLICTS);
                Vec::from_iter(others.map(|other| conflict(slot, None, other.to_use(hall, false))))
            })
        });
        refuse_conflicts(conflicts)
    }

    fn is_rehearsal_after(&self, event: &Event) -> bool {
        self.calendar.is_rehearsal()
            || matches!(event, Event::OpeningScheduled(event) if event.is_marked_as_rehearsal())
    }

    /// The halls that the showings of `event` enter or leave.
    fn hall_changes<'a>(&'a self, event: &'a Event) -> BTreeMap<HallKey, HallChange<'a>> {
        let before = Programme::new(self, None, event.at());
        let after = Programme::new(self, Some(event), event.at());

        let change = |hall: &HallKey| {
            let former = before.slots(hall).into_iter().map(|slot| (slot.showing.showing.as_str(), slot));
            (hall.clone(), HallChange { before: former.collect(), after: after.slots(hall) })
        };
        after.changed_halls().map(change).collect()
    }
}

fn conflict(slot: &Slot<'_>, opening: Option<&OpeningId>, other: HallUse) -> HallConflict {
    HallConflict {
        showing: slot.showing.showing.clone(),
        other_opening: opening.cloned(),
        other,
        is_end_unknown: false,
    }
}

fn refuse_conflicts(conflicts: impl Iterator<Item = HallConflict>) -> Result<(), Refusal> {
    let conflicts = Vec::from_iter(conflicts.take(MAX_CONFLICTS));
    if conflicts.is_empty() { Ok(()) } else { Err(Refusal::Overlap { conflicts }) }
}
