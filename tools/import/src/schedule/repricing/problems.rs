//! The reasons to stop a price change before it begins. Some need all of its openings to be seen.

use std::collections::BTreeSet;

use usher_events::ids::OpeningId;
use usher_events::prices::PriceBasis;
use usher_text::user_text::escape_line;

use super::{PlannedRepricing, RepricingOptions, list_with_remedy};
use crate::band_names::{band_key, is_misspelling};
use crate::prices::{PlaceNames, PriceGroup};
use crate::schedule::later_weeks::{LaterWeek, left_behind_problem};
use crate::schedule::shared_prices::UnusedGroups;
use crate::schedule::standard_changes::{
    ReplacedStandard, StandardChange, mixed_standards_problem, withdrawal_problem,
};
use crate::schedule::standards::HallStandard;
use crate::schedule::{Hall, Programme, ScheduleError, ScheduledShowing};

/// What one opening contributes to [`check_prices`].
#[derive(Debug, Default)]
pub(super) struct Findings {
    /// Each with its answer.
    pub(super) problems: Vec<String>,
    pub(super) later_weeks: Vec<LaterWeek>,
    /// The bands that showings record and the table lacks.
    pub(super) unchanged_bands: BTreeSet<String>,
    standards: Vec<ReplacedStandard>,
    /// All of the opening's halls.
    places: Vec<PlaceNames>,
    /// The halls that get new standard prices, with the rows that they take.
    changed: Vec<(PlaceNames, PriceGroup)>,
}

impl Findings {
    pub(super) fn new(programme: &Programme) -> Self {
        Self { places: programme.halls.iter().map(Hall::place_names).collect(), ..Self::default() }
    }

    pub(super) fn add_hall(&mut self, standard: &HallStandard<'_>, change: Option<&StandardChange>) {
        self.standards.push(change.map_or_else(|| standard.kept(), |change| standard.replaced_by(change)));
        self.changed.extend(change.map(|_| (standard.hall.place_names(), standard.hall.price_group.clone())));
    }

    pub(super) fn check_bands<'a>(
        &mut self,
        standard: &HallStandard<'_>,
        showings: impl Iterator<Item = &'a ScheduledShowing>,
    ) {
        let recorded = BTreeSet::from_iter(showings.filter_map(|showing| match &showing.price_basis {
            Some(PriceBasis::Band(band)) => Some(band),
            _ => None,
        }));
        let is_recorded = |name: &str| recorded.iter().any(|band| band_key(band) == band_key(name));
        let in_table = || standard.hall.bands.keys();

        for &band in recorded.iter().filter(|band| in_table().all(|name| band_key(name) != band_key(band))) {
            let is_new = self.unchanged_bands.insert(band.clone());
            if let Some(similar) =
                in_table().find(|name| is_new && !is_recorded(name) && is_misspelling(band, name))
            {
                let cause = escape_line(format!(
                    "showings have the band `{band}`, but the price table has `{similar}`"
                ));
                self.problems
                    .push(format!("{cause}\n  correct the spelling, or give the table rows for both bands"));
            }
        }
    }

    /// Reports a table that changes more than amounts, because it is probably another venue's or another event's.
    pub(super) fn check_structure(
        &mut self,
        changed: &[(&HallStandard<'_>, StandardChange)],
        options: &RepricingOptions,
    ) {
        let changes = || changed.iter().map(|(_, change)| change);
        let currencies = changes().filter_map(|change| {
            let (before, after) = change.before.currency().zip(change.after.currency())?;
            (before != after).then(|| format!("{before} -> {after}"))
        });

        self.problems.extend(list_with_remedy(
            "the table changes the currency",
            currencies,
            "give a table in the halls' currency, and check its --currency",
        ));
        self.problems.extend(withdrawal_problem(changes()).filter(|_| !options.withdraw_tickets));
    }
}

impl PlannedRepricing {
    /// Returns the other openings that use the changed halls later.
    pub fn later_weeks(&self) -> &[LaterWeek] {
        &self.findings.later_weeks
    }
}

/// Fails if a price may be wrong afterwards. `left_behind` are the later openings that would keep the old prices.
pub fn check_prices(
    plans: &[(OpeningId, PlannedRepricing)],
    left_behind: &BTreeSet<OpeningId>,
    options: &RepricingOptions,
) -> Result<(), ScheduleError> {
    let all = || plans.iter().map(|(_, planned)| &planned.findings);
    let mut problems = Vec::from_iter(plans.iter().flat_map(|(opening, planned)| {
        planned.findings.problems.iter().map(move |problem| format!("`{opening}`: {problem}"))
    }));

    // `--hall` says which halls are meant, whatever they cost.
    if options.all_halls {
        problems.extend(mixed_standards_problem(all().flat_map(|it| &it.standards)));
    }
    if let Some(file) = options.price_file.get().filter(|_| options.all_halls && !options.ignore_unused_rows)
    {
        let changed = all().flat_map(|it| &it.changed).map(|(place, group)| (place, group));
        problems.extend(
            UnusedGroups::new(file, all().flat_map(|it| &it.places), |_| false).problem(changed, false),
        );
    }

    problems.extend(left_behind_problem(left_behind, "add them with --opening"));
    ScheduleError::unless_empty(problems)
}
