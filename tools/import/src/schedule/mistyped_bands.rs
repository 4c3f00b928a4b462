//! Finds a price table's row whose band is mistyped. Such a row starts a band of its own, and the intended band silently
//! gets the standard price for that row's category.

use std::collections::{BTreeMap, BTreeSet};

use usher_events::prices::Prices;
use usher_halls::changed_amounts;

use super::ScheduledShowing;
use super::standard_changes::StandardChange;
use super::standards::{HallStandard, Standards};
use super::warnings::{Concern, Warnings};
use crate::band_names::is_misspelling;
use crate::prices::MAX_BANDS;

/// Warns if the `band` of a `priced` showing lacks amounts which a band of nearly the same name has, unless that one is
/// `used` too.
pub(super) fn warn_of_mistyped_bands<'s>(
    used: impl Iterator<Item = &'s String>,
    priced: &[&ScheduledShowing],
    standards: &Standards<'_>,
    warnings: &mut Warnings<'_>,
) {
    let used = BTreeSet::from_iter(used.filter(|band| !band.is_empty()));
    let in_table = BTreeSet::from_iter(standards.all().flat_map(|it| it.hall.bands.keys()));
    let unused = Vec::from_iter(in_table.into_iter().filter(|band| !used.contains(band)).take(MAX_BANDS));

    for &band in used.iter().take(MAX_BANDS) {
        for &similar in unused.iter().filter(|other| is_misspelling(band, other)) {
            let mut differences = Vec::new();
            let mut affected = Vec::new();
            let showings = priced.iter().copied().filter(|it| it.band.as_ref() == Some(band));
            for (standard, showings) in standards.group(showings) {
                if let Some(difference) = lacking_amounts(standard, band, similar) {
                    differences.push(difference);
                    affected.extend(showings);
                }
            }

            let concern = Concern::MistypedBand { band: band.clone(), similar: similar.clone(), differences };
            warnings.add_all(concern, &affected);
        }
    }
}

/// Compares `band` as it is with what it would be with the rows of `similar`. Returns `None` if both bands have an amount
/// of their own for the same thing, because they are then two price lists, and not the parts of one.
fn lacking_amounts(standard: &HallStandard<'_>, band: &str, similar: &str) -> Option<StandardChange> {
    let hall = standard.hall;
    let fallback =
        hall.table_standard().map_or_else(|| standard.complete_standard(), |it| standard.complete(it));
    let before = standard.complete(hall.bands.get(band)?);
    let other = standard.complete(hall.bands.get(similar)?);

    let present = changed_amounts(&fallback, &before);
    let lacking = changed_amounts(&fallback, &other);
    if lacking.is_empty() || lacking.keys().any(|name| present.contains_key(name)) {
        return None;
    }

    let mut after = before.clone();
    add_differences(&mut after.category_prices, &other.category_prices, Some(&fallback.category_prices));
    add_differences(&mut after.seat_prices, &other.seat_prices, Some(&fallback.seat_prices));
    for kind in &mut after.ticket_types {
        let of_type =
            |prices: &'_ Prices| prices.ticket_types.iter().find(|it| it.name == kind.name).cloned();
        if let Some(theirs) = of_type(&other) {
            let usual = of_type(&fallback).map(|it| it.category_prices);
            add_differences(&mut kind.category_prices, &theirs.category_prices, usual.as_ref());
        }
    }
    Some(hall.difference(before, after))
}

fn add_differences<K: Ord + Clone, V: PartialEq + Clone>(
    list: &mut BTreeMap<K, V>,
    other: &BTreeMap<K, V>,
    usual: Option<&BTreeMap<K, V>>,
) {
    let own = other.iter().filter(|(name, price)| usual.and_then(|usual| usual.get(name)) != Some(price));
    list.extend(own.map(|(name, price)| (name.clone(), price.clone())));
}
