//! The price table of `--prices`, which serves all halls, and all openings of one command.

use std::collections::{BTreeMap, HashSet};
use std::path::Path;
use std::sync::{Arc, OnceLock};

use usher_events::plan::{Category, Plan};
use usher_events::prices::Prices;
use usher_halls::{is_same_list, short_list};
use usher_text::user_text::isolate;

use super::halls::Room;
use super::inputs::{EncodingNotes, read_file, set_prices};
use super::{Hall, ScheduleError};
use crate::band_names::is_misspelling;
use crate::cause::Cause;
use crate::files::ImportError;
use crate::prices::{
    ParsedPrices, PlaceNames, PriceFile, PriceGroup, PriceHints, TableMapping, apply_prices,
};

/// Keeps the table after its first use. Clones share it.
#[derive(Clone, Default)]
pub(super) struct PriceFileCache(Arc<OnceLock<Result<PriceFile, String>>>);

impl std::fmt::Debug for PriceFileCache {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("PriceFileCache")
    }
}

impl PriceFileCache {
    pub(super) fn open(&self, path: &Path, mapping: &TableMapping) -> Result<&PriceFile, ScheduleError> {
        let open = || {
            PriceFile::open(&read_file(path)?, mapping)
                .map_err(|error| EncodingNotes::default().error(path, vec![error]))
        };
        let opened = self.0.get_or_init(|| open().map_err(|error| error.to_string()));
        opened.as_ref().map_err(|message| ScheduleError::Invalid(message.clone()))
    }

    pub(super) fn get(&self) -> Option<&PriceFile> {
        self.0.get()?.as_ref().ok()
    }
}

/// The table, as one opening reads it.
pub(super) struct SharedPrices<'a> {
    pub(super) file: &'a PriceFile,
    pub(super) path: &'a Path,
    pub(super) hints: &'a PriceHints,
    pub(super) mapping: &'a TableMapping,
    /// The categories of all its halls, because the table may name a category that only some halls have.
    pub(super) categories: Vec<Category>,
    /// True if the command reads the table for other openings too.
    pub(super) is_for_chain: bool,
}

pub(super) fn all_categories<'a>(plans: impl Iterator<Item = &'a Plan>) -> Vec<Category> {
    let categories = plans.flat_map(|plan| &plan.seating.categories);
    BTreeMap::from_iter(categories.map(|it| (&it.name, it))).into_values().cloned().collect()
}

/// The rows that apply to one hall.
pub(super) struct HallRows {
    pub(super) group: PriceGroup,
    plan: Plan,
    parsed: ParsedPrices,
}

impl SharedPrices<'_> {
    /// Returns `None` if the table has no rows for `hall`, whose complete standard prices are `current`.
    pub(super) fn rows_for(
        &self,
        hall: &Hall,
        plan: &Plan,
        current: &Prices,
    ) -> Result<Option<HallRows>, Vec<ImportError>> {
        let Some(group) = self.file.group_for(&hall.place_names()) else { return Ok(None) };
        let mut plan = plan.clone();
        set_prices(&mut plan, current.clone());
        plan.seating.categories.clone_from(&self.categories);

        let parsed = self.file.read(&group, &plan, self.hints, self.mapping, self.is_for_chain);
        if parsed.errors.is_empty() { Ok(Some(HallRows { group, plan, parsed })) } else { Err(parsed.errors) }
    }

    pub(super) fn error(&self, faults: Vec<ImportError>) -> ScheduleError {
        let mut encodings = EncodingNotes::default();
        encodings.add(self.path, self.file.encoding());
        encodings.error(self.path, faults)
    }

    pub(super) fn no_rows_error(&self, hall: &Hall) -> ScheduleError {
        self.error(vec![ImportError::new(Cause::NoRowsForHall, &[&hall.place_name()])])
    }
}

impl HallRows {
    /// Returns the prices of each band, with the standard ones under the empty name. What the rows omit is as in `base`.
    pub(super) fn over(
        &mut self,
        hall: &Hall,
        base: &Prices,
    ) -> Result<BTreeMap<String, Prices>, Vec<ImportError>> {
        set_prices(&mut self.plan, base.clone());
        let (plan, mut bands) = apply_prices(&self.plan, &self.parsed).map_err(|error| vec![error])?;
        bands.insert(String::new(), hall.restricted(plan.details.prices()));
        Ok(bands)
    }

    /// Like [`Self::over`], for a hall whose standard will change. A table that fits one of the `later` standards is
    /// completed from that one.
    pub(super) fn over_any(
        &mut self,
        hall: &Hall,
        current: &Prices,
        later: &[Prices],
    ) -> Result<BTreeMap<String, Prices>, Vec<ImportError>> {
        for base in later.iter().rev() {
            let bands = self.over(hall, base)?;
            if bands.get("").is_some_and(|standard| is_same_list(standard, base)) {
                return Ok(bands);
            }
        }
        self.over(hall, current)
    }
}

impl Hall {
    pub(super) fn place_names(&self) -> PlaceNames {
        PlaceNames {
            venue: self.shown_venue().into_iter().chain(&self.venue).cloned().collect(),
            hall: [&self.plan, self.shown_name(), self.name_or_plan()].map(str::to_owned).into(),
        }
    }
}

/// The groups of a table that apply to no hall. One of them may be mistyped.
pub(super) struct UnusedGroups<'a>(Vec<(&'a Room, &'a PriceGroup)>);

impl<'a> UnusedGroups<'a> {
    /// `is_elsewhere` says whether a group names a hall outside of `places`.
    pub(super) fn new<'p>(
        file: &'a PriceFile,
        places: impl Iterator<Item = &'p PlaceNames>,
        is_elsewhere: impl Fn(&Room) -> bool,
    ) -> Self {
        let used = HashSet::<_>::from_iter(places.flat_map(PlaceNames::group_keys));
        Self(file.groups().filter(|(key, _)| !used.contains(*key) && !is_elsewhere(key)).collect())
    }

    /// Returns a problem if one of the groups may be meant for one of `halls`, which get their standard or one-off
    /// prices from other rows. Other venues' groups count only if the command `knows_all_venues`.
    pub(super) fn problem<'h>(
        &self,
        halls: impl Iterator<Item = (&'h PlaceNames, &'h PriceGroup)>,
        knows_all_venues: bool,
    ) -> Option<String> {
        let halls =
            Vec::from_iter(halls.filter(|_| !self.0.is_empty()).map(|(place, own)| (place, own.key())));
        let may_mean = |(venue, hall): &Room, group: &PriceGroup, place: &PlaceNames, own: &Room| {
            let is_near = |written: &String| place.venue.iter().any(|name| is_misspelling(name, written));
            let is_here = venue.is_empty() || place.group_keys().iter().any(|(at, _)| at == venue);
            let is_named = !own.1.is_empty() && (own.1 != *hall || !own.0.is_empty());
            !is_named && (knows_all_venues || is_here || group.venue.as_ref().is_some_and(is_near))
        };

        let suspects = self
            .0
            .iter()
            .filter(|(key, group)| halls.iter().any(|(place, own)| may_mean(key, group, place, own)));
        let names = short_list(suspects.map(|(_, group)| format!("`{group}`")));
        (!names.is_empty()).then(|| {
            format!(
                "the price table has rows for {}, which match no hall, while halls take their prices from other rows\n  \
                 correct the spelling in the table, or confirm that they are for other halls with --ignore-unused-rows",
                isolate(&names)
            )
        })
    }
}
