//! Events that change many showings at once, or state facts about halls.

use std::borrow::Cow;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::event::{Event, HallChanged, ShowingAdded, ShowingChanged};
use crate::halls::HallFacts;
use crate::ids::ShowingId;
use crate::plan::Showing;
use crate::time::Timestamp;

/// Several showings were added or changed together. Read it through [`Event::parts`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowingsChanged {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The new and the updated showings, each once.
    pub showings: Vec<Showing>,
    /// The showings that got seats from a plan. The others changed as in [`ShowingChanged`].
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub seats: BTreeMap<ShowingId, NewSeats>,
}

/// How a showing of a [`ShowingsChanged`] got seats from its plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NewSeats {
    /// The showing is new, as in [`ShowingAdded`].
    Added,
    /// All of its seats were reset, as in a [`HallChanged`] that is `fresh`.
    Fresh,
    /// Its seats kept their state, as in any other [`HallChanged`].
    Kept,
}

impl ShowingsChanged {
    fn part(&self, showing: &Showing) -> Event {
        let at = self.at;
        let showing = showing.clone();
        match self.seats.get(&showing.showing) {
            None => ShowingChanged { at, showing }.into(),
            Some(NewSeats::Added) => ShowingAdded { at, showing }.into(),
            Some(seats) => HallChanged { at, showing, fresh: *seats == NewSeats::Fresh }.into(),
        }
    }
}

/// Staff stated facts about halls or venues, or the opening inherited names from others.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HallFactsStated {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// What is new. An omitted venue means that the hall has none.
    pub facts: HallFacts,
}

impl Event {
    /// For a [`ShowingsChanged`], the event for each of its showings, in order. Any other event is its own only part.
    pub fn parts(&self) -> impl Iterator<Item = Cow<'_, Self>> {
        let many = if let Self::ShowingsChanged(many) = self { Some(many) } else { None };
        let parts = many.into_iter().flat_map(|many| many.showings.iter().map(|showing| many.part(showing)));
        parts.map(Cow::Owned).chain(many.is_none().then_some(Cow::Borrowed(self)))
    }

    /// The facts that this event states, if any.
    pub fn hall_facts(&self) -> Option<&HallFacts> {
        if let Self::OpeningScheduled(event) = self {
            Some(&*event.halls).filter(|facts| !facts.is_empty())
        } else if let Self::HallFactsStated(event) = self {
            Some(&event.facts)
        } else {
            None
        }
    }
}
