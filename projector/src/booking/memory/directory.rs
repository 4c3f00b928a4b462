//! The directory in memory. Only a search needs more than the openings' summaries.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::{Arc, OnceLock};

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use usher_events::calendar::BusinessDay;
use usher_events::halls::hall_key;
use usher_events::ids::{OpeningId, PlanName};
use usher_events::plan::Showing;
use usher_events::till::KeyTillLine;
use usher_events::venues::venue_key;
use usher_log::Partition;

use super::MemoryBookings;
use super::bookings::{BookingSummary, Bookings};
use super::till::on_days;
use crate::directory::{
    BookingSearch, DirectoryEntries, DirectoryEntry, DirectoryProgress, DirectoryReader, KeyTillFilter,
    OpeningSelection, SlotFilter, TimetableSlot,
};
use crate::store::{PositionedEvent, ViewError};
use crate::till::TillSource;

/// One opening's part of the directory.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct DirectoryPart {
    pub(super) hall_names: BTreeMap<PlanName, String>,
    entry: DirectoryEntry,
    /// Built on first use, because an import adds thousands of showings one by one.
    #[serde(skip)]
    entry_with_venues: OnceLock<Arc<DirectoryEntry>>,
}

impl DirectoryPart {
    pub(super) fn apply(&mut self, located: &PositionedEvent) {
        if self.entry.apply(located) {
            self.entry_with_venues.take();
        }
    }
}

impl BookingSummary {
    fn directory_entry(&self) -> &Arc<DirectoryEntry> {
        self.directory.entry_with_venues.get_or_init(|| {
            let mut entry = self.directory.entry.clone();
            let showings = self.showings.iter().map(|it| &it.showing);
            entry.set_places(showings.map(|it| (it.venue.as_deref(), it.region.as_deref(), it.starts_at)));
            Arc::new(entry)
        })
    }

    fn matching_slot(
        &self,
        opening: &OpeningId,
        showing: &Showing,
        filter: &SlotFilter,
    ) -> Option<TimetableSlot> {
        let hall = self.directory.hall_names.get(&showing.plan)?;
        let has_id = |ids: &BTreeSet<_>| showing.external_id.as_ref().is_some_and(|id| ids.contains(id));
        let matches = !showing.cancelled
            && showing.ends_at.unwrap_or(showing.starts_at) >= *filter.period.start()
            && showing.starts_at <= *filter.period.end()
            && filter.external_ids.as_ref().is_none_or(has_id)
            && filter
                .venue_keys
                .as_ref()
                .is_none_or(|keys| keys.contains(&venue_key(showing.venue.as_deref())))
            && filter.hall_key.as_ref().is_none_or(|key| *key == hall_key(hall));

        matches.then(|| TimetableSlot {
            opening: opening.clone(),
            showing: showing.showing.clone(),
            title: showing.title.clone(),
            plan: showing.plan.clone(),
            hall: hall.clone(),
            venue: showing.venue.clone(),
            time_zone: showing.time_zone.clone(),
            starts_at: showing.starts_at,
            ends_at: showing.ends_at,
            external_id: showing.external_id.clone(),
            shares_hall: showing.shares_hall,
            sale_ended: showing.sale_ended,
            film_code: showing.film_code.clone(),
            age_rating: showing.age_rating.clone(),
            distributor: showing.distributor.clone(),
        })
    }
}

impl MemoryBookings {
    fn for_each_key_line(
        &self,
        days: &RangeInclusive<BusinessDay>,
        filter: &KeyTillFilter,
        mut visit: impl FnMut(&OpeningId, &KeyTillLine),
    ) -> Result<(), ViewError> {
        let matches = |it: &&KeyTillLine| match filter {
            KeyTillFilter::Venues(venues) => venues.contains(it.line.venue.as_deref().unwrap_or_default()),
            KeyTillFilter::Keys(keys) => keys.contains(&it.key),
        };
        self.for_each_summary(None, |opening, summary| {
            let lines = on_days(summary.key_till.lines(), days, |it| it.line.day);
            lines.iter().filter(matches).for_each(|it| visit(opening, it));
        })
    }
}

impl Bookings {
    fn has_match(&self, BookingSearch { booking, reference, payment }: &BookingSearch) -> bool {
        booking.is_some_and(|booking| self.bookings.contains_key(&booking))
            || reference.is_some_and(|reference| self.booking_called(&reference).is_some())
            || payment.as_ref().is_some_and(|payment| {
                self.payment_references.contains_key(&payment.as_str().to_ascii_lowercase())
            })
    }
}

#[async_trait]
impl DirectoryReader for MemoryBookings {
    async fn progress(&self) -> Result<BTreeMap<Partition, DirectoryProgress>, ViewError> {
        let positions = self.partition_positions();
        Ok(positions
            .map(|(partition, booking)| (partition, DirectoryProgress { directory: booking, booking }))
            .collect())
    }

    async fn entries(&self, selection: OpeningSelection<'_>) -> Result<DirectoryEntries, ViewError> {
        let only = if let OpeningSelection::Named(openings) = selection { Some(openings) } else { None };
        let mut entries = DirectoryEntries::new();
        self.for_each_summary(only, |opening, summary| {
            let entry = summary.directory_entry();
            let is_selected = match selection {
                OpeningSelection::CurrentAt(now) => entry.current_until() >= now,
                OpeningSelection::AtVenue(key) => entry.may_be_at(key),
                OpeningSelection::Named(_) => true,
            };
            entries.extend(is_selected.then(|| (opening.clone(), Arc::clone(entry))));
        })?;
        Ok(entries)
    }

    async fn slots(&self, filter: &SlotFilter) -> Result<Vec<TimetableSlot>, ViewError> {
        let mut slots = Vec::new();
        self.for_each_summary(Some(&filter.openings), |opening, summary| {
            let found =
                summary.showings.iter().filter_map(|it| summary.matching_slot(opening, &it.showing, filter));
            slots.extend(found.take(filter.limit - slots.len()));
        })?;
        Ok(slots)
    }

    async fn openings_with(
        &self,
        openings: &[OpeningId],
        search: &BookingSearch,
    ) -> Result<BTreeSet<OpeningId>, ViewError> {
        let mut found = BTreeSet::new();
        for opening in openings {
            let Some(partition) = self.find_partition(opening) else { continue };
            let has_match = |all: Option<&Bookings>| all.is_some_and(|all| all.has_match(search));
            if self.read_opening(opening, partition, has_match).await?.value {
                found.insert(opening.clone());
            }
        }
        Ok(found)
    }

    async fn key_till_sources(
        &self,
        days: &RangeInclusive<BusinessDay>,
        filter: &KeyTillFilter,
    ) -> Result<BTreeSet<(TillSource, String)>, ViewError> {
        let mut sources = BTreeSet::new();
        self.for_each_key_line(days, filter, |opening, it| {
            sources.insert((TillSource::of(opening, &it.line), it.key.clone()));
        })?;
        Ok(sources)
    }

    async fn key_till(
        &self,
        days: &RangeInclusive<BusinessDay>,
        filter: &KeyTillFilter,
    ) -> Result<Vec<(OpeningId, KeyTillLine)>, ViewError> {
        let mut lines = Vec::new();
        self.for_each_key_line(days, filter, |opening, it| lines.push((opening.clone(), it.clone())))?;
        Ok(lines)
    }
}
