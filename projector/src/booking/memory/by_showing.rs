//! An index of one opening's in-memory bookings by showing, so that a door's request reads only its own.

use std::sync::Arc;

use usher_events::ids::{BookingId, ShowingId};
use usher_log::record::Offset;

use super::super::BookingView;
use crate::memory_store::cow_map::CowMap;

#[derive(Debug, Clone, Default)]
pub(super) struct ShowingIndex(CowMap<ShowingId, IndexedShowing>);

#[derive(Debug, Clone, Default)]
struct IndexedShowing {
    /// Shared, so that a snapshot does not copy the lists.
    bookings: Arc<Vec<BookingId>>,
    /// The log offset of the latest change to one of them.
    changed: Offset,
}

impl ShowingIndex {
    pub(super) fn add(&mut self, booking: &BookingView) {
        if !self.0.contains_key(&booking.showing) {
            self.0.insert(booking.showing.clone(), IndexedShowing::default());
        }
        if let Some(showing) = self.0.get_mut(&booking.showing) {
            Arc::make_mut(&mut showing.bookings).push(booking.booking);
        }
        self.record_change(booking);
    }

    pub(super) fn record_change(&mut self, booking: &BookingView) {
        if let Some(showing) = self.0.get_mut(&booking.showing) {
            showing.changed = showing.changed.max(booking.changed);
        }
    }

    /// Returns all of a showing's bookings, or none unless one of them changed at `from` or later.
    pub(super) fn bookings_if_changed(&self, showing: &ShowingId, from: Offset) -> &[BookingId] {
        self.0.get(showing).filter(|it| it.changed >= from).map_or(&[], |it| it.bookings.as_slice())
    }

    /// Returns the showings in which a booking changed at `from` or later.
    pub(super) fn changed_showings(&self, from: Offset) -> impl Iterator<Item = &ShowingId> {
        self.0.iter().filter(move |(_, it)| it.changed >= from).map(|(showing, _)| showing)
    }
}

impl<'a> FromIterator<&'a BookingView> for ShowingIndex {
    fn from_iter<Bookings: IntoIterator<Item = &'a BookingView>>(bookings: Bookings) -> Self {
        let mut index = Self::default();
        bookings.into_iter().for_each(|booking| index.add(booking));
        index
    }
}
