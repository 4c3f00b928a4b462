//! Finds a price table's row whose band is mistyped. Such a row starts a band of its own, and the intended band silently
//! gets the standard price for that row's category.

use std::collections::{BTreeMap, BTreeSet};

use usher_events::prices::Prices;
use usher_halls::{changed_amounts, short_list};

use crate::band_names::is_misspelling;
use crate::prices::MAX_BANDS;
use crate::schedule::standards::{HallStandard, Standards};
use crate::schedule::warnings::{Concern, Warnings};
use crate::schedule::{ScheduleCheck, ScheduleLine};

/// Warns of each band in use that lacks amounts which an unused band of nearly the same name has.
pub(super) fn warn_of_mistyped_bands(
    check: &ScheduleCheck,
    standards: &Standards<'_>,
    warnings: &mut Warnings<'_>,
) {
    let imported = || check.showings.iter().filter(|line| line.is_imported());
    let band_of = |line: &'_ ScheduleLine| line.showing.band.clone().filter(|band| !band.is_empty());
    let used = BTreeSet::from_iter(imported().filter_map(band_of));
    let priced = BTreeSet::from_iter(standards.all().flat_map(|it| it.hall.bands.keys()));
    let unused = Vec::from_iter(priced.into_iter().filter(|band| !used.contains(*band)).take(MAX_BANDS));

    for band in used.iter().take(MAX_BANDS) {
        for &similar in unused.iter().filter(|other| is_misspelling(band, other)) {
            let showings = imported().map(|line| &line.showing).filter(|it| it.band.as_ref() == Some(band));
            for (standard, showings) in standards.group(showings) {
                let Some(amounts) = lacking_amounts(standard, band, similar) else { continue };
                let concern = Concern::MistypedBand { band: band.clone(), similar: similar.clone(), amounts };
                warnings.add_all(concern, &showings);
            }
        }
    }
}

/// Lists the amounts that `band` would get from the rows of `similar`. Returns `None` if both bands have an amount of
/// their own for the same thing, because they are then two price lists, and not the parts of one.
fn lacking_amounts(standard: &HallStandard<'_>, band: &str, similar: &str) -> Option<String> {
    let hall = standard.hall;
    let complete = |prices: &Prices| standard.complete(prices);
    let fallback = hall.bands.get("").map_or_else(|| standard.complete_standard(), complete);
    let own_amounts = |name: &str| -> Option<BTreeMap<_, _>> {
        Some(changed_amounts(&fallback, &complete(hall.bands.get(name)?)))
    };

    let present = own_amounts(band)?;
    let lacking = own_amounts(similar)?;
    let is_complementary = !lacking.is_empty() && lacking.keys().all(|name| !present.contains_key(name));
    is_complementary.then(|| short_list(lacking.into_values()))
}
