//! Where and when the showings of one opening are.

use std::collections::{BTreeMap, BTreeSet};

use usher_events::event::Event;
use usher_events::halls::{HallKey, Period, hall_name, occupied_periods};
use usher_events::ids::{OpeningId, PlanName, ShowingId};
use usher_events::plan::{Plan, Showing};
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;

/// The name of the hall in each of an opening's plans.
#[derive(Debug, Default)]
pub(crate) struct HallNames {
    is_rehearsal: bool,
    by_plan: BTreeMap<PlanName, String>,
}

impl HallNames {
    pub(crate) fn apply(&mut self, opening: &OpeningId, event: &Event) {
        if let Event::OpeningScheduled(event) = event {
            self.is_rehearsal = event.is_rehearsal(opening);
            event.plans.iter().for_each(|(name, plan)| self.add(name, plan));
        } else if let Event::PlanAdded(event) = event {
            self.add(&event.name, &event.plan);
        }
    }

    fn add(&mut self, name: &PlanName, plan: &Plan) {
        self.by_plan.insert(name.clone(), hall_name(name, plan).to_owned());
    }

    /// The hall that `showing` occupies. A cancelled showing occupies none, and neither does one of a rehearsal.
    pub(crate) fn occupied_by(&self, showing: &Showing) -> Option<&str> {
        self.by_plan
            .get(&showing.plan)
            .filter(|_| !showing.cancelled && !self.is_rehearsal)
            .map(String::as_str)
    }
}

/// Where and when a showing is.
#[derive(Debug)]
pub(super) struct Slot {
    pub(super) key: HallKey,
    pub(super) venue: Option<String>,
    pub(super) hall: String,
    pub(super) plan: PlanName,
    /// Ends at the assumed time if `ends_at` is `None`.
    pub(super) period: Period,
    pub(super) ends_at: Option<Timestamp>,
    pub(super) external_id: Option<String>,
    /// Whether another showing may use the seats that this one does not sell.
    pub(super) is_shared: bool,
}

/// The slots of the showings that occupy a hall.
#[derive(Debug, Default)]
pub(super) struct Timetable {
    names: HallNames,
    pub(super) slots: BTreeMap<ShowingId, Slot>,
}

impl Timetable {
    /// Returns the showings whose slot may have changed. Those without an end depend on their neighbours.
    pub(super) fn apply(&mut self, opening: &OpeningId, event: &Event) -> Vec<ShowingId> {
        self.names.apply(opening, event);

        let mut changed = Vec::new();
        let mut halls = BTreeSet::new();
        for showing in showings_in(event) {
            changed.push(showing.showing.clone());
            halls.extend(self.slots.remove(&showing.showing).map(|left| left.key));
            if let Some(slot) = self.slot_of(showing) {
                halls.insert(slot.key.clone());
                self.slots.insert(showing.showing.clone(), slot);
            }
        }
        if halls.is_empty() {
            return changed;
        }

        let neighbours = Vec::from_iter(self.slots.iter_mut().filter(|(_, slot)| halls.contains(&slot.key)));
        let periods =
            occupied_periods(neighbours.iter().map(|(_, it)| (&it.key, it.period.start, it.ends_at)));
        for ((showing, slot), period) in neighbours.into_iter().zip(periods) {
            if slot.period != period {
                slot.period = period;
                changed.push(showing.clone());
            }
        }
        changed
    }

    fn slot_of(&self, showing: &Showing) -> Option<Slot> {
        let hall = self.names.occupied_by(showing)?;
        Some(Slot {
            key: HallKey::new(showing.venue.as_deref(), hall),
            venue: showing.venue.clone(),
            hall: hall.to_owned(),
            plan: showing.plan.clone(),
            period: showing.starts_at..showing.ends_at.unwrap_or(showing.starts_at),
            ends_at: showing.ends_at,
            external_id: showing.external_id.clone(),
            is_shared: showing.shares_hall || showing.sale_ended,
        })
    }
}
