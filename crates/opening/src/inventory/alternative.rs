//! Seats to suggest instead of refused ones.
//!
//! Searching a hall is too slow for the writer's thread. The refusal captures the state at the time of the
//! decision, and the request handler searches.

use std::sync::Arc;

use serde::{Serialize, Serializer};
use usher_events::ids::SeatId;
use usher_events::plan::SeatLabel;
use usher_events::prices::Prices;

use super::Hall;
use crate::choosing::{FreeSeats, SeatRules, Vacancy};
use crate::indexes::SeatIndex;

/// The nearest seats that could have been held instead, as many as were requested.
#[derive(Debug, Clone)]
pub enum Alternative {
    /// The search for alternative seats has not run yet.
    Unsought(Arc<Search>),
    /// A finished search for alternative seats: its inputs, if any, and the seats that it found.
    Sought(Option<Arc<Search>>, Option<Vec<SeatId>>),
}

/// The inputs of a search for alternative seats, captured when the command was refused.
#[derive(Debug)]
pub struct Search {
    pub(super) hall: Arc<Hall>,
    pub(super) vacancy: Arc<Vacancy>,
    pub(super) prices: Prices,
    /// The requester's own seats, which count as free.
    pub(super) own_seats: Vec<SeatIndex>,
    pub(super) rules: SeatRules,
    pub(super) needs_wheelchair_space: bool,
    /// The refused seats.
    pub(super) refused_seats: Vec<SeatIndex>,
}

impl Alternative {
    /// Returns the alternative seats, searching the whole hall if that has not been done yet.
    pub fn seek(&self) -> Option<Vec<SeatId>> {
        match self {
            Self::Unsought(search) => search.run(),
            Self::Sought(_, found) => found.clone(),
        }
    }

    /// Returns a copy that stores the search's result.
    pub fn with_result(&self, found: Option<Vec<SeatId>>) -> Self {
        Self::Sought(self.search().cloned(), found)
    }

    /// The labels of the `refused` seats, and of the alternative if the search has run.
    pub fn places<'a>(&'a self, refused: impl IntoIterator<Item = &'a SeatId>) -> Vec<SeatLabel> {
        let Some(Search { hall, prices, .. }) = self.search().map(Arc::as_ref) else { return Vec::new() };
        let found = if let Self::Sought(_, Some(found)) = self { found.as_slice() } else { &[] };
        hall.labels_with_prices(
            refused.into_iter().chain(found).filter_map(|seat| hall.find_seat(seat)),
            prices,
        )
    }

    fn search(&self) -> Option<&Arc<Search>> {
        match self {
            Self::Unsought(search) => Some(search),
            Self::Sought(search, _) => search.as_ref(),
        }
    }
}

impl From<Option<Vec<SeatId>>> for Alternative {
    fn from(found: Option<Vec<SeatId>>) -> Self {
        Self::Sought(None, found)
    }
}

/// Compares the alternative seats, running the search first if necessary.
impl PartialEq for Alternative {
    fn eq(&self, other: &Self) -> bool {
        self.seek() == other.seek()
    }
}

/// Serialises the alternative seats, or null if the search has not run.
impl Serialize for Alternative {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Unsought(_) => serializer.serialize_none(),
            Self::Sought(_, found) => found.serialize(serializer),
        }
    }
}

impl Search {
    fn run(&self) -> Option<Vec<SeatId>> {
        let Self { hall, rules, needs_wheelchair_space, .. } = self;
        let mut vacancy = Arc::clone(&self.vacancy);
        Vacancy::set_free(&mut vacancy, &hall.floor, &self.own_seats, true);
        let free = FreeSeats {
            geometry: &hall.floor,
            rules: *rules,
            vacancy: &vacancy,
            needs_wheelchair_space: *needs_wheelchair_space,
        };
        free.nearest_alternative(&self.refused_seats).map(|seats| hall.seat_ids(&seats))
    }
}
