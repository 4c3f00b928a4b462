//! Reads the logs of releases before 0.10.0, which had no events for facts about halls and inferred them instead.
//!
//! The inference sees an opening as those releases left it, so nothing that staff do later changes its result. A stated
//! fact overrides it.

mod blocks;
mod record;
mod sales;
mod standard;
#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::collections::{BTreeMap, HashMap};

use serde::{Deserialize, Serialize};
use usher_events::event::Event;
use usher_events::halls::{HallKey, hall_name};
use usher_events::ids::{PlanName, SeatId, ShowingId};
use usher_events::plan::Showing;
use usher_events::prices::Prices;
use usher_events::time::Timestamp;
use usher_events::venues::venue_key;

pub use self::record::{HallRecord, RecordedPlace};
pub(crate) use self::sales::ReadSeatStates;
pub use self::sales::SeatStates;
use crate::standard::Standard;
use crate::stated::{PlacedPlan, Places, Plans};

/// What staff did to an opening's showings and seats under releases before 0.10.0.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LegacyHistory {
    /// Up to the upgrade, in the order of the log.
    pub steps: Vec<HallStep>,
    /// By showing, and then in the order of the log. Those since the upgrade only show where a block is missing.
    pub statements: Vec<SeatStatement>,
    /// `None` while no later release has changed the showings, and staff have not blocked or released a seat under one.
    pub upgrade: Option<Upgrade>,
}

/// An opening as releases before 0.10.0 left it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Upgrade {
    /// The time of the first change under a later release.
    pub at: Timestamp,
    /// Ordered by id. Empty if a later release published the opening.
    pub showings: Vec<LegacyShowing>,
}

/// What the inference reads of a showing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LegacyShowing {
    pub showing: ShowingId,
    pub plan: PlanName,
    pub venue: Option<String>,
    pub starts_at: Timestamp,
    pub cancelled: bool,
    pub prices: Prices,
}

impl From<&Showing> for LegacyShowing {
    fn from(showing: &Showing) -> Self {
        Self {
            showing: showing.showing.clone(),
            plan: showing.plan.clone(),
            venue: showing.venue.clone(),
            starts_at: showing.starts_at,
            cancelled: showing.cancelled,
            prices: showing.prices.clone(),
        }
    }
}

impl LegacyHistory {
    /// The showings before the upgrade.
    pub(crate) fn showings(&self, current: &[Showing]) -> Cow<'_, [LegacyShowing]> {
        match &self.upgrade {
            Some(upgrade) => Cow::Borrowed(&upgrade.showings),
            None => current.iter().map(LegacyShowing::from).collect(),
        }
    }

    fn is_legacy(&self, statement: &SeatStatement) -> bool {
        self.upgrade.as_ref().is_none_or(|upgrade| statement.at < upgrade.at)
    }
}

/// A change that the showings' current state does not reveal. `migrations/0039_hall_steps.sql` also writes these.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum HallStep {
    Recorded {
        plan: PlanName,
    },
    /// The showing is new, is on sale again, or has another plan.
    Added {
        showing: ShowingId,
        at: Timestamp,
    },
    Cancelled {
        showing: ShowingId,
    },
    Repriced {
        showing: ShowingId,
        at: Timestamp,
        before: Box<Prices>,
        after: Box<Prices>,
    },
}

impl HallStep {
    /// `former` returns a showing's prices before the event, and whether it was cancelled.
    pub fn from_event<'a>(
        event: &Event,
        former: impl FnOnce(&ShowingId) -> Option<(&'a Prices, bool)>,
    ) -> Option<Self> {
        let at = event.at();
        if let Event::PlanAdded(added) = event {
            let record = HallRecord::decode_price_change(added.name.as_str(), &added.plan);
            return record.map(|_| Self::Recorded { plan: added.name.clone() });
        }
        if let Event::ShowingAdded(added) = event {
            return Some(Self::Added { showing: added.showing.showing.clone(), at });
        }
        if let Event::HallChanged(changed) = event {
            return Some(Self::Added { showing: changed.showing.showing.clone(), at });
        }

        let Event::ShowingChanged(changed) = event else { return None };
        let showing = changed.showing.showing.clone();
        let after = &changed.showing.prices;
        let (before, was_cancelled) = former(&showing)?;
        match (was_cancelled, changed.showing.cancelled) {
            (true, false) => Some(Self::Added { showing, at }),
            (false, true) => Some(Self::Cancelled { showing }),
            _ => (before != after).then(|| Self::Repriced {
                showing,
                at,
                before: before.clone().into(),
                after: after.clone().into(),
            }),
        }
    }

    fn showing(&self) -> Option<&ShowingId> {
        match self {
            Self::Recorded { .. } => None,
            Self::Added { showing, .. } | Self::Cancelled { showing } | Self::Repriced { showing, .. } => {
                Some(showing)
            }
        }
    }
}

/// Staff blocked seats of a showing, or released them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeatStatement {
    pub showing: ShowingId,
    pub seats: Vec<SeatId>,
    pub at: Timestamp,
    /// The reason for a block, or `None` for a release.
    pub reason: Option<String>,
}

/// A history, indexed by hall and showing.
pub(crate) struct Inference<'a> {
    history: &'a LegacyHistory,
    showings: HashMap<HallKey, Vec<&'a LegacyShowing>>,
    /// The records that state prices, with their plan names, by revision.
    records: HashMap<HallKey, Vec<(&'a str, &'a HallRecord)>>,
    /// Each step with its position. Records are under `None`.
    steps: HashMap<Option<&'a ShowingId>, Vec<(usize, &'a HallStep)>>,
    added_at: HashMap<&'a ShowingId, Timestamp>,
    statements: HashMap<&'a ShowingId, Vec<&'a SeatStatement>>,
}

impl<'a> Inference<'a> {
    pub(crate) fn new(
        history: &'a LegacyHistory,
        records: &'a [(&'a str, HallRecord)],
        showings: &'a [LegacyShowing],
        plans: &Plans<'_>,
        places: &Places<'_>,
    ) -> Self {
        let mut inference = Self {
            history,
            showings: HashMap::new(),
            records: HashMap::new(),
            steps: HashMap::new(),
            added_at: HashMap::new(),
            statements: HashMap::new(),
        };

        for showing in showings {
            let Some(plan) = plans.get(showing.plan.as_str()) else { continue };
            let hall = HallKey::new(showing.venue.as_deref(), hall_name(&showing.plan, plan));
            inference.showings.entry(hall).or_default().push(showing);
        }
        for (name, record) in records.iter().filter(|(_, record)| !record.prices.is_empty()) {
            for hall in halls_of(record, places) {
                inference.records.entry(hall).or_default().push((name, record));
            }
        }
        for (nth, step) in history.steps.iter().enumerate() {
            inference.steps.entry(step.showing()).or_default().push((nth, step));
            if let HallStep::Added { showing, at } = step {
                inference.added_at.insert(showing, *at);
            }
        }
        for statement in &history.statements {
            inference.statements.entry(&statement.showing).or_default().push(statement);
        }
        inference
    }

    /// Returns the standard prices of `hall` before any were stated. In a new opening they are its plan's.
    pub(crate) fn standard(&self, hall: &PlacedPlan<'_>, plans: &Plans<'_>) -> Standard {
        let mut records = self.records.get(&hall.key()).cloned().unwrap_or_default();
        records.retain(|(_, record)| hall.shares_standard_with(&record.place.plan, plans));
        let mut showings = self.showings.get(&hall.key()).cloned().unwrap_or_default();
        showings.retain(|showing| hall.shares_standard_with(showing.plan.as_str(), plans));

        let keys = showings.iter().map(|it| Some(&it.showing)).chain([None]);
        let steps = BTreeMap::from_iter(keys.filter_map(|key| self.steps.get(&key)).flatten().copied());
        standard::replay(
            &hall.plan.details.prices(),
            &records,
            &showings,
            &Vec::from_iter(steps.into_values()),
        )
    }

    fn is_added_since(&self, showing: &ShowingId, at: Timestamp) -> bool {
        self.added_at.get(showing).is_some_and(|added_at| *added_at >= at)
    }

    fn statements_in(&self, showing: &ShowingId) -> impl Iterator<Item = &'a SeatStatement> {
        self.statements.get(showing).into_iter().flatten().copied()
    }
}

/// Returns the physical halls that a record is about. It follows its plan's showings if their venue was changed.
fn halls_of(record: &HallRecord, places: &Places<'_>) -> Vec<HallKey> {
    let venue = record.place.venue.as_deref();
    match places.get(record.place.plan.as_str()) {
        Some(venues) if venues.len() == 1 || venue_key(venue).is_empty() => {
            venues.values().map(PlacedPlan::key).collect()
        }
        _ => vec![HallKey::new(venue, &record.place.hall)],
    }
}
