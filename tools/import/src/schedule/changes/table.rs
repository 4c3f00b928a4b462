//! Decides what a price table does to each hall's standard prices, and checks a table that is only for its bands.

use std::collections::{BTreeMap, HashMap, HashSet};

use jiff::civil::Date;
use usher_events::prices::Prices;
use usher_halls::{Room, have_conflicting_amounts, price_differences, price_list};

use crate::schedule::options::TablePurpose;
use crate::schedule::standard_changes::StandardChange;
use crate::schedule::standards::{HallStandard, ShowingsByHall, Standards};
use crate::schedule::warnings::{Concern, Warnings};
use crate::schedule::{ScheduleCheck, ScheduledShowing};

/// A file that covers this many days of the week counts as a hall's programme.
const MIN_PROGRAMME_WEEKDAYS: usize = 4;
const MAX_NAMED_HALLS: usize = 10;

/// The days on which a physical hall has showings.
#[derive(Default)]
struct HallDays<'a> {
    in_file: Vec<Date>,
    /// The days of the other showings at the standard prices, with their plan's prices.
    others: Vec<(&'a Prices, Date)>,
}

fn count_weekdays<'a>(days: impl Iterator<Item = &'a Date>) -> usize {
    HashSet::<_>::from_iter(days.map(|day| day.weekday())).len()
}

/// Guesses the purpose of a table for scripts that were written before it could be stated.
///
/// Do not refine this guess. The same file can mean either, so the answer to a wrong guess is a flag.
pub(super) struct PurposeGuess<'a>(HashMap<Room, HallDays<'a>>);

impl<'a> PurposeGuess<'a> {
    pub(super) fn new(check: &ScheduleCheck, standards: &'a Standards<'_>) -> Self {
        let listed = || check.showings.iter().map(|line| &line.showing);
        let mut rooms = HashMap::<_, HallDays<'_>>::new();
        for (standard, showings) in standards.group(listed()) {
            rooms.entry(standard.hall.room()).or_default().in_file.extend(showings.iter().map(|it| it.day()));
        }

        let replaced = HashSet::<_>::from_iter(listed().chain(&check.removed).map(|it| &it.showing));
        for standard in standards.all() {
            let Some(days) = rooms.get_mut(&standard.hall.room()) else { continue };
            let is_other =
                |it: &&&ScheduledShowing| !replaced.contains(&it.showing) && standard.has_standard(it);
            let others = standard.showings.iter().filter(is_other);
            days.others.extend(others.map(|it| (&standard.hall.prices, it.day())));
        }
        Self(rooms)
    }

    /// A table is the new standard if it comes with the hall's programme, and is not free of charge.
    pub(super) fn purpose(&self, standard: &HallStandard<'_>, change: &StandardChange) -> TablePurpose {
        let Some(HallDays { in_file, others }) = self.0.get(&standard.hall.room()) else {
            return TablePurpose::OneOff;
        };
        // A hall's plans share their standard only if they have the same prices.
        let others =
            || others.iter().filter(|(prices, _)| **prices == standard.hall.prices).map(|(_, day)| day);

        let is_last = others().max() < in_file.iter().max();
        let covers_week =
            count_weekdays(in_file.iter()) >= count_weekdays(others()).min(MIN_PROGRAMME_WEEKDAYS);
        let Prices { category_prices, seat_prices, .. } = &change.after;
        let is_free = category_prices.values().chain(seat_prices.values()).all(|price| price.amount == 0);

        if is_last && covers_week && !is_free { TablePurpose::NewStandard } else { TablePurpose::OneOff }
    }
}

/// Joins one text for each hall, as in `Hall 1: Prime 15.00 EUR; IMAX: Prime 20.00 EUR`.
fn amounts_by_hall<'a>(halls: impl Iterator<Item = (&'a HallStandard<'a>, String)>) -> String {
    let named = halls.map(|(standard, amounts)| format!("{}: {amounts}", standard.hall.place_name()));
    let mut named = Vec::from_iter(named.take(MAX_NAMED_HALLS + 1));
    if let Some(last) = named.get_mut(MAX_NAMED_HALLS) {
        "…".clone_into(last);
    }
    named.join("; ")
}

/// Warns if the table's standard prices are those of none of the file's halls. Its bands are then probably wrong too.
pub(super) fn warn_of_outdated_table(used: &ShowingsByHall<'_>, warnings: &mut Warnings<'_>) {
    let compared = Vec::from_iter(used.iter().filter(|(it, _)| it.is_comparable_with_table()));
    let differences = compared.iter().map(|(standard, _)| {
        let change = standard.table_difference()?;
        Some((*standard, price_differences(&change.before, &change.after)))
    });
    let Some(differences) = Option::<Vec<_>>::from_iter(differences) else { return };

    let concern = Concern::OutdatedTable(amounts_by_hall(differences.into_iter()));
    warnings.add_all(concern, compared.iter().flat_map(|(_, showings)| showings));
}

/// Warns of each band that is used in halls with different standard prices, because a premium hall would lose its
/// surcharge.
pub(super) fn warn_of_shared_bands(used: &ShowingsByHall<'_>, warnings: &mut Warnings<'_>) {
    let mut bands = BTreeMap::<_, BTreeMap<_, Vec<_>>>::new();
    for (at, (_, showings)) in used.iter().enumerate() {
        for showing in showings {
            if let Some(band) = showing.band.as_ref().filter(|band| !band.is_empty()) {
                bands.entry(band).or_default().entry(at).or_default().push(*showing);
            }
        }
    }

    for (band, by_hall) in bands {
        let halls = Vec::from_iter(by_hall.keys().map(|at| (used[*at].0, used[*at].0.complete_standard())));
        if !have_conflicting_amounts(halls.iter().map(|(_, prices)| prices)) {
            continue;
        }

        // One hall stands for all that have its prices, so that a long list cannot hide the one that differs.
        let mut seen = HashSet::new();
        let lists = halls.iter().map(|(standard, prices)| (*standard, price_list(prices)));
        let amounts = amounts_by_hall(lists.filter(|(_, list)| seen.insert(list.clone())));
        warnings.add_all(Concern::SharedBand { band: band.clone(), amounts }, by_hall.values().flatten());
    }
}
