//! Keeps a list to the venues and the fields that its caller may read.

use std::collections::BTreeSet;

use usher_events::halls::ShownNames;
use usher_events::ids::{OpeningId, ShowingId};
use usher_events::venues::VenueAccess;
use usher_projector::page::Paging;
use usher_projector::store::{AsOf, ViewError};

use super::{PageResult, StaffList};
use crate::state::QueryState;

/// A list, and the venues whose rows it may have.
pub(super) struct VisibleList<L> {
    pub(super) list: L,
    pub(super) venues: VenueAccess,
    pub(super) is_for_staff: bool,
    /// Read only for a download, which spares the doors' polls a query.
    pub(super) names: Option<ShownNames>,
}

impl<L: StaffList> VisibleList<L> {
    pub(super) async fn read_page(
        &self,
        state: &QueryState,
        opening: &OpeningId,
        paging: Paging<L::Id>,
    ) -> PageResult<L::Row> {
        let showings = match L::RIGHT_BY_VENUE {
            Some(_) => state.showings_at(opening, &self.venues, self.list.showing_filter()).await?,
            None => None,
        };
        let mut page =
            self.list.read_page(state, opening, showings.as_ref().map(|it| &it.value), paging).await?;
        if !self.is_for_staff {
            page.value.rows.iter_mut().for_each(L::hide_staff_details);
        }
        if let Some((add_names, names)) = L::ADD_NAMES.zip(self.names.as_ref()) {
            page.value.rows.iter_mut().for_each(|row| add_names(row, names));
        }

        // The page lacks the rows of a showing that was added between the two reads, so it is complete only up to the first.
        let position = showings.map_or(page.position, |showings| showings.position.min(page.position));
        Ok(AsOf { position, ..page })
    }
}

impl QueryState {
    /// Returns the showings at `venues`, or `None` if all showings are visible. With `only`, it reads just that one.
    pub(crate) async fn showings_at(
        &self,
        opening: &OpeningId,
        venues: &VenueAccess,
        only: Option<&ShowingId>,
    ) -> Result<Option<AsOf<BTreeSet<ShowingId>>>, ViewError> {
        if venues.is_all() {
            return Ok(None);
        }

        let partition = self.partition_of(opening);
        let found = match only {
            Some(id) => self.bookings.showings_of(opening, partition, std::slice::from_ref(id)).await?,
            None => self.bookings.showings(opening, partition).await?,
        };

        Ok(Some(found.map(|showings| {
            showings
                .into_iter()
                .filter(|it| venues.includes(it.venue.as_deref()))
                .map(|it| it.showing)
                .collect()
        })))
    }
}
