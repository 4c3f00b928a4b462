//! The list of showings with the seats left in each. Counts change with every hold, so
//! they are not part of the plain list, which every waiting page reloads when it changes.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use axum::http::HeaderMap;
use axum::response::Response;
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::plan::{SeatKind, Showing};
use usher_events::states::SeatState;
use usher_http::as_of::AsOf;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;

use crate::answer::{Ready, once};
use crate::openings::ShowingsDocument;
use crate::seats::only::Only;
use crate::state::QueryState;
use crate::status::halls::Showings;
use crate::views::breaker;
use crate::views::cache::{Cached, LIFETIME, Wanted};

/// The response, and what the next one can reuse.
#[derive(Debug)]
pub(crate) struct Availability {
    showings: Arc<Showings>,
    /// In the order of the showings.
    left: Vec<u64>,
    as_of: AsOf,
    whole: OnceLock<Ready>,
    /// The counts that took a seat map to find.
    counted: BTreeMap<ShowingId, Counted>,
}

#[derive(Debug, Clone, Copy)]
struct Counted {
    left: u64,
    position: Offset,
}

impl Availability {
    pub(crate) fn answer(&self, only: &Only, headers: &HeaderMap) -> Result<Option<Response>, Problem> {
        let ready = || {
            let left =
                self.showings.all.iter().map(|showing| &showing.showing).zip(self.left.iter().copied());
            let left = left.filter(|(showing, _)| only.has(showing)).collect();
            ShowingsDocument::ready(&self.showings, only, Some(&left), self.as_of.clone())
        };
        Ok(if only.is_all() { once(&self.whole, ready)?.answer(headers) } else { ready()?.answer(headers) })
    }
}

impl QueryState {
    /// Computed at most once a second, however many seats change.
    pub(crate) async fn availability(
        &self,
        opening: &OpeningId,
        partition: Partition,
        at_least: Offset,
    ) -> Result<Arc<Cached<Availability>>, Problem> {
        let read = |previous: Option<Arc<Cached<Availability>>>| async move {
            let previous = previous.as_ref().map(|previous| &previous.value);
            self.read_availability(opening, partition, at_least, previous).await
        };
        self.availability.get(opening, (), Wanted { at_least, settle: LIFETIME }, read).await
    }

    async fn read_availability(
        &self,
        opening: &OpeningId,
        partition: Partition,
        at_least: Offset,
        previous: Option<&Availability>,
    ) -> Result<(Availability, Offset), Problem> {
        let cached = self.status(opening, partition, Wanted::at(at_least)).await?;
        let position = cached.position;
        let status = cached.value.as_ref().ok_or_else(|| self.missing("opening", partition, position))?;
        let halls = status.current_halls().ok_or_else(breaker::unavailable)?;
        let notes = self.notes(opening, partition, Wanted::at(position)).await?;
        let showings = Arc::clone(&halls.showings.value);
        let (mut left, mut counted) = (Vec::new(), BTreeMap::new());
        for showing in &showings.all {
            let id = &showing.showing;
            let free = if showing.cancelled { 0 } else { halls.free_in(id) };
            let known = previous.and_then(|previous| previous.counted.get(id)).copied();
            let count = match known.filter(|known| notes.value.seats_as_at(id, known.position)) {
                _ if free == 0 => None,
                Some(known) => Some(known),
                None => self.count_without_house_seats(opening, partition, showing, position).await?,
            };
            left.push(count.map_or(free, |count| count.left));
            counted.extend(count.map(|count| (id.clone(), count)));
        }
        let as_of = AsOf::one(partition, position);
        Ok((Availability { showings, left, as_of, whole: OnceLock::new(), counted }, position))
    }

    /// The booking view counts unreleased house seats as free. None if the showing has none.
    async fn count_without_house_seats(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &Showing,
        position: Offset,
    ) -> Result<Option<Counted>, Problem> {
        let reserved = self.breaker.guard(self.reserved(opening, partition, &showing.plan)).await?;
        let is_house =
            |seat: &SeatId| reserved.get(seat) == Some(&SeatKind::House) && !showing.released.contains(seat);
        if !reserved.keys().any(is_house) {
            return Ok(None);
        }
        let shown = self.seats(opening, partition, &showing.showing, Wanted::at(position)).await?;
        let seats = shown.value.iter().flat_map(|shown| &shown.map.seats);
        let left = seats.filter(|seat| seat.state == SeatState::Free && !is_house(&seat.seat)).count() as u64;
        // The map may be newer than `showing.released`.
        Ok(Some(Counted { left, position: shown.position.min(position) }))
    }
}
