//! An index of the upcoming showings by venue and film. It reads an opening from the directory again only when that
//! opening's showings have changed.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use usher_events::calendar::{BusinessDay, business_day_at};
use usher_events::film::film_spelling;
use usher_events::halls::{ASSUMED_LENGTH_MS, hall_key};
use usher_events::ids::{OpeningId, ShowingId};
use usher_events::limits::MAX_SHOWINGS;
use usher_events::time::Timestamp;
use usher_events::venues::venue_key;
use usher_http::problem::Problem;
use usher_log::record::Offset;
use usher_projector::directory::{DirectoryEntries, NamedVenue, SlotFilter, TimetableSlot};

use super::film_ids::{FilmIds, coded_id};
use super::films::FilmList;
use super::titles::{TitleKey, film_title, is_named_after_hall};
use crate::directory::CurrentOpenings;
use crate::state::{QueryState, view_unavailable};
use crate::views::after::AfterParam;
use crate::views::cache::{CacheSlot, Cached};

/// Keeps each query short when a new process reads a whole chain's programme.
const OPENINGS_PER_READ: usize = 16;

#[derive(Debug)]
pub(super) struct Screening {
    pub(super) showing: ShowingId,
    pub(super) day: BusinessDay,
    pub(super) starts_at: Timestamp,
    pub(super) ends_at: Timestamp,
}

impl From<&TimetableSlot> for Screening {
    fn from(slot: &TimetableSlot) -> Self {
        Self {
            showing: slot.showing.clone(),
            day: business_day_at(slot.starts_at, slot.time_zone.as_deref()),
            starts_at: slot.starts_at,
            ends_at: slot.ends_at.unwrap_or(Timestamp(slot.starts_at.0.saturating_add(ASSUMED_LENGTH_MS))),
        }
    }
}

/// One opening's showings at one venue that state the same about their film.
#[derive(Debug)]
pub(super) struct Run {
    pub(super) opening: OpeningId,
    /// A position at which the views have these showings.
    pub(super) position: Offset,
    /// Empty if the showings name no venue.
    pub(super) venue_key: String,
    pub(super) title_key: TitleKey,
    /// The film's id, if the showings have a code.
    pub(super) coded_id: Option<String>,
    pub(super) age_rating: Option<String>,
    pub(super) distributor: Option<String>,
    /// `None` if the opening is one event, whose showings are named after their halls.
    pub(super) title: Option<String>,
    screenings: Vec<Screening>,
    hall_keys: BTreeSet<String>,
}

impl Run {
    /// The showings that have not ended, by start.
    pub(super) fn upcoming(&self, now: Timestamp) -> impl Iterator<Item = &Screening> + Clone {
        self.screenings.iter().filter(move |screening| screening.ends_at > now)
    }

    pub(super) fn ends_at(&self) -> Timestamp {
        self.screenings.iter().map(|screening| screening.ends_at).max().unwrap_or_default()
    }
}

/// Groups those of an opening's showings whose sale has not ended for good.
fn runs_of(opening: &OpeningId, position: Offset, mut slots: Vec<TimetableSlot>) -> Vec<Arc<Run>> {
    slots.sort_by(|one, other| (one.starts_at, &one.showing).cmp(&(other.starts_at, &other.showing)));
    let is_one_event = slots.iter().all(|slot| is_named_after_hall(&slot.title, &slot.hall));

    let mut runs = BTreeMap::new();
    for slot in slots.iter().filter(|slot| !slot.sale_ended) {
        let title = (!is_one_event).then(|| film_spelling(film_title(&slot.title)));
        let title_key = TitleKey::from(title.clone().unwrap_or_else(|| format!("opening:{opening}")));
        let venue_key = venue_key(slot.venue.as_deref());

        let details = [&slot.film_code, &slot.age_rating, &slot.distributor];
        let run = runs.entry((venue_key.clone(), title_key.clone(), details)).or_insert_with(|| Run {
            opening: opening.clone(),
            position,
            venue_key,
            title_key,
            coded_id: slot.film_code.as_deref().map(coded_id),
            age_rating: slot.age_rating.clone(),
            distributor: slot.distributor.clone(),
            title,
            screenings: Vec::new(),
            hall_keys: BTreeSet::new(),
        });
        run.screenings.push(slot.into());
        run.hall_keys.insert(hall_key(&slot.hall));
    }
    runs.into_values().map(Arc::new).collect()
}

#[derive(Debug, Default)]
pub(super) struct IndexedVenue {
    pub(super) region: Option<String>,
    pub(super) region_key: String,
    pub(super) has_several_halls: bool,
    pub(super) runs: Vec<Arc<Run>>,
}

#[derive(Debug, Clone)]
pub(super) struct IndexedOpening {
    showings_changed: Offset,
    pub(super) runs: Arc<[Arc<Run>]>,
}

/// The showings of the openings that have not closed, without rehearsals.
#[derive(Debug, Default)]
pub(super) struct Index {
    pub(super) openings: BTreeMap<OpeningId, IndexedOpening>,
    /// By normalised name.
    pub(super) venues: BTreeMap<String, IndexedVenue>,
    pub(super) film_ids: FilmIds,
    pub(super) films: CacheSlot<FilmList>,
}

impl Index {
    fn new(openings: BTreeMap<OpeningId, IndexedOpening>, entries: &DirectoryEntries) -> Self {
        let mut venues = BTreeMap::<_, IndexedVenue>::new();
        let mut film_ids = FilmIds::default();
        for run in openings.values().flat_map(|opening| opening.runs.iter()) {
            venues.entry(run.venue_key.clone()).or_default().runs.push(Arc::clone(run));
            film_ids.add(run);
        }

        for venue in venues.values_mut() {
            let mut halls = venue.runs.iter().flat_map(|run| &run.hall_keys);
            let first = halls.next();
            venue.has_several_halls = halls.any(|hall| Some(hall) != first);
        }

        // The first opening that names a venue's region decides, as in the list of venues.
        let named = entries.iter().filter(|(id, _)| openings.contains_key(id)).flat_map(|(_, it)| &it.venues);
        for (key, NamedVenue { region, .. }) in named {
            if let Some(venue) = venues.get_mut(key).filter(|venue| venue.region.is_none()) {
                venue.region_key = venue_key(region.as_deref());
                venue.region.clone_from(region);
            }
        }

        Self { openings, venues, film_ids, films: CacheSlot::default() }
    }
}

#[derive(Default)]
struct IndexState {
    index: Arc<Index>,
    /// The openings from which the next index is built. A read that fails or is cancelled keeps what it has added.
    openings: BTreeMap<OpeningId, IndexedOpening>,
    has_changed: bool,
    /// The list of openings that `index` is up to date with.
    source: Option<Arc<Cached<CurrentOpenings>>>,
    generation_changes: u64,
}

impl IndexState {
    /// Removes the openings that have closed or changed, and returns those that must be read.
    fn remove_outdated(&mut self, entries: &DirectoryEntries) -> Vec<OpeningId> {
        let is_public = |id: &OpeningId| entries.get(id).filter(|it| !it.is_closed && !it.is_rehearsal);
        let known_count = self.openings.len();
        self.openings.retain(|id, known| {
            is_public(id).is_some_and(|it| it.showings_changed == known.showings_changed)
        });

        let missing = entries.keys().filter(|id| is_public(id).is_some() && !self.openings.contains_key(id));
        let missing = Vec::from_iter(missing.cloned());
        self.has_changed |= self.openings.len() < known_count || !missing.is_empty();
        missing
    }
}

/// Its lock also lets only one request at a time read the directory.
#[derive(Default)]
pub(super) struct IndexCache(tokio::sync::Mutex<IndexState>);

impl QueryState {
    /// Returns the index, which is at most a second old, and the list of openings that it reflects.
    pub(super) async fn timetable_index(
        &self,
        after: &AfterParam,
    ) -> Result<(Arc<Index>, Arc<Cached<CurrentOpenings>>), Problem> {
        self.wait_for_statuses(after).await?;
        let current = self.recent_openings(after).await?;

        let update = async {
            let mut state = self.timetable.index.0.lock().await;
            let generation_changes = self.rebuild_tracker.generation_changes();
            if state.generation_changes != generation_changes {
                *state = IndexState { generation_changes, ..IndexState::default() };
            }

            if !state.source.as_ref().is_some_and(|source| Arc::ptr_eq(source, &current)) {
                state.source = None;
                self.update_index(&mut state, &current.value.entries).await?;
                state.source = Some(Arc::clone(&current));
            }
            Ok(Arc::clone(&state.index))
        };
        Ok((self.booking_view_breaker.guard(update).await?, current))
    }

    async fn update_index(&self, state: &mut IndexState, entries: &DirectoryEntries) -> Result<(), Problem> {
        for ids in state.remove_outdated(entries).chunks(OPENINGS_PER_READ) {
            let mut slots = self.upcoming_slots(ids).await?;

            for id in ids {
                let showings_changed = entries[id].showings_changed;
                let runs = runs_of(id, showings_changed + 1, slots.remove(id).unwrap_or_default());
                state.openings.insert(id.clone(), IndexedOpening { showings_changed, runs: runs.into() });
            }
        }

        if std::mem::take(&mut state.has_changed) {
            state.index = Arc::new(Index::new(state.openings.clone(), entries));
        }
        Ok(())
    }

    async fn upcoming_slots(
        &self,
        openings: &[OpeningId],
    ) -> Result<BTreeMap<OpeningId, Vec<TimetableSlot>>, Problem> {
        let filter = SlotFilter {
            openings: openings.to_vec(),
            venue_keys: None,
            hall_key: None,
            external_ids: None,
            period: Timestamp(Timestamp::now().0 - ASSUMED_LENGTH_MS)..=Timestamp(i64::MAX),
            limit: openings.len() * MAX_SHOWINGS,
        };

        let mut slots = BTreeMap::<_, Vec<_>>::new();
        for slot in self.directory.slots(&filter).await.map_err(view_unavailable)? {
            slots.entry(slot.opening.clone()).or_default().push(slot);
        }
        Ok(slots)
    }
}
