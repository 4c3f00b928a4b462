//! Adding and changing many showings at once, all or none. Swapping two showings needs this, because either change
//! alone would be an overlap.

use std::collections::{BTreeMap, HashSet};

use serde::Serialize;
use usher_events::event::{Event, NewSeats, ShowingsChanged};
use usher_events::ids::ShowingId;
use usher_events::limits::MAX_SHOWINGS;
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;

use super::ShowingPatch;
use super::time_zones::with_time_zones;
use crate::{Decision, Opening, Refusal};

/// Showings to add and to change together.
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
pub struct ShowingBatch {
    /// The new showings.
    pub add: Vec<Showing>,
    /// The offset from UTC that each new showing's start was written with. The request digest excludes it.
    #[serde(skip)]
    pub start_offsets_s: BTreeMap<ShowingId, i32>,
    /// The changes to existing showings.
    pub change: Vec<ShowingChange>,
}

/// A change to one showing.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct ShowingChange {
    /// The showing's id.
    pub showing: ShowingId,
    /// What changes.
    pub patch: ShowingPatch,
    /// Whether to refuse the change if any of the showing's seats is held or booked.
    pub only_if_unsold: bool,
}

/// Says in which member of the request an invalid field is.
fn within(list: &str, nth: usize, refusal: Refusal) -> Refusal {
    let invalid = |field: &str, problem: String| Refusal::invalid(format!("{list}[{nth}].{field}"), problem);
    match refusal {
        Refusal::Invalid { field, problem } => invalid(&field, problem),
        Refusal::UnknownPlan => invalid("plan", "there is no such plan".to_owned()),
        Refusal::IdReused => invalid("showing", "the showing exists already; list it in `change`".to_owned()),
        other => other,
    }
}

impl Opening {
    pub(crate) fn change_showings(&self, now: Timestamp, batch: &ShowingBatch) -> Result<Decision, Refusal> {
        if batch.add.len() + batch.change.len() > MAX_SHOWINGS {
            return Err(Refusal::invalid("change", format!("expected at most {MAX_SHOWINGS} showings")));
        }
        let mut listed = HashSet::new();
        let mut ids = batch.add.iter().map(|it| &it.showing).chain(batch.change.iter().map(|it| &it.showing));
        if let Some(id) = ids.find(|id| !listed.insert(*id)) {
            return Err(Refusal::invalid("change", format!("the showing `{id}` is listed twice")));
        }

        let mut decisions = Vec::new();
        for (nth, ShowingChange { showing, patch, only_if_unsold }) in batch.change.iter().enumerate() {
            let decision = self.change_showing(now, showing, patch, *only_if_unsold);
            decisions.push(decision.map_err(|refusal| within("change", nth, refusal))?);
        }
        let added =
            with_time_zones("add", self.inventory.all_showings(), &batch.add, &batch.start_offsets_s)?;
        for (nth, showing) in added.iter().enumerate() {
            decisions.push(self.add_showing(now, showing, 0).map_err(|refusal| within("add", nth, refusal))?);
        }

        let accepted = |decision| if let Decision::Accepted(event) = decision { Some(event) } else { None };
        let mut events = Vec::from_iter(decisions.into_iter().filter_map(accepted));
        // Earlier releases can read a single change.
        if events.len() <= 1 {
            return Ok(events.pop().map_or(Decision::Already, Decision::Accepted));
        }

        let changed = combine(now, &events);
        self.inventory.check_limits_with(&changed.showings)?;
        Ok(Decision::Accepted(changed.into()))
    }
}

fn combine(now: Timestamp, events: &[Event]) -> ShowingsChanged {
    let mut changed = ShowingsChanged { at: now, showings: Vec::new(), seats: BTreeMap::new() };
    for event in events {
        if let Event::ShowingAdded(added) = event {
            changed.seats.insert(added.showing.showing.clone(), NewSeats::Added);
        } else if let Event::HallChanged(moved) = event {
            let seats = if moved.fresh { NewSeats::Fresh } else { NewSeats::Kept };
            changed.seats.insert(moved.showing.showing.clone(), seats);
        }
        changed.showings.extend_from_slice(showings_in(event));
    }
    changed
}
