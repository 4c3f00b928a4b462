//! Seats to take instead of those that were refused.
//!
//! A search through a hall is nothing for a writer, for which everybody waits:
//! it keeps what is needed for one, as it is at the decision, and whoever
//! answers looks.

use std::sync::Arc;

use serde::{Serialize, Serializer};
use usher_events::ids::SeatId;
use usher_events::plan::SeatLabel;
use usher_events::prices::Prices;

use crate::choosing::{FreeSeats, PlaceRules, Vacancy};
use crate::inventory::Hall;

/// The nearest seats that might have been held instead, as many as were asked
/// for.
#[derive(Debug, Clone)]
pub enum Alternative {
    /// Nobody has looked for any.
    Unsought(Arc<Search>),
    /// These, or none; and where, if anybody looked.
    Sought(Option<Arc<Search>>, Option<Vec<SeatId>>),
}

/// What is needed to look for seats: what was free when it was decided.
#[derive(Debug)]
pub struct Search {
    pub(crate) hall: Arc<Hall>,
    pub(crate) vacancy: Arc<Vacancy>,
    pub(crate) prices: Prices,
    /// Those of who asks, which are free for them.
    pub(crate) own: Vec<u32>,
    pub(crate) rules: PlaceRules,
    pub(crate) wheelchair: bool,
    /// Those that were refused.
    pub(crate) seats: Vec<u32>,
}

impl Alternative {
    /// The seats, for which a whole hall may be searched.
    pub fn seek(&self) -> Option<Vec<SeatId>> {
        match self {
            Self::Unsought(search) => search.run(),
            Self::Sought(_, found) => found.clone(),
        }
    }

    /// The same with what was found.
    pub fn with(&self, found: Option<Vec<SeatId>>) -> Self {
        Self::Sought(self.search().cloned(), found)
    }

    /// What people call `refused` seats, and these if somebody has looked for them.
    pub fn places<'a>(&'a self, refused: impl IntoIterator<Item = &'a SeatId>) -> Vec<SeatLabel> {
        let Some(Search { hall, prices, .. }) = self.search().map(Arc::as_ref) else { return Vec::new() };
        let found = if let Self::Sought(_, Some(found)) = self { found.as_slice() } else { &[] };
        hall.offered(refused.into_iter().chain(found).filter_map(|seat| hall.find(seat)), prices)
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

/// Two are the same if they are the same seats.
impl PartialEq for Alternative {
    fn eq(&self, other: &Self) -> bool {
        self.seek() == other.seek()
    }
}

/// What nobody has looked for is not told.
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
        let Self { hall, rules, wheelchair, .. } = self;
        let mut vacancy = Arc::clone(&self.vacancy);
        Vacancy::set(&mut vacancy, &hall.floor, &self.own, true);
        let free =
            FreeSeats { floor: &hall.floor, rules: *rules, vacancy: &vacancy, wheelchair: *wheelchair };
        free.nearest(&self.seats).map(|seats| hall.ids(&seats))
    }
}
