//! The reasons to stop a price change before it begins. Some need all of its openings to be seen.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use jiff::civil::Date;
use usher_events::ids::OpeningId;
use usher_events::prices::{PriceBasis, Prices};
use usher_halls::{Standard, StatedHall, have_conflicting_amounts};
use usher_text::user_text::escape_line;

use super::{PlannedRepricing, RepricingOptions, list_with_remedy};
use crate::band_names::{band_key, is_misspelling};
use crate::prices::{PlaceNames, PriceGroup};
use crate::schedule::halls::{Room, venue_key};
use crate::schedule::names::hall_key;
use crate::schedule::shared_prices::UnusedGroups;
use crate::schedule::standard_changes::{ReplacedStandard, StandardChange, mixed_standards_problem};
use crate::schedule::standards::HallStandard;
use crate::schedule::{Hall, Programme, ScheduleError, ScheduledShowing};

/// Another opening that uses a hall from `day` on, after the one that changes.
#[derive(Debug)]
pub(super) struct LaterWeek {
    pub(super) opening: OpeningId,
    pub(super) room: Room,
    pub(super) day: Date,
    pub(super) change: StandardChange,
}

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
        self.problems.extend(list_with_remedy(
            "these tickets would no longer be sold",
            changes().filter(|_| !options.withdraw_tickets).flat_map(withdrawn_tickets),
            "add them to the table, or confirm that with --withdraw-tickets",
        ));
    }
}

/// Lists each ticket type with the categories in which it was sold and is not any more, as in `Prime Youth`.
fn withdrawn_tickets(StandardChange { before, after, .. }: &StandardChange) -> Vec<String> {
    let no_plan = Prices::default();
    let tickets = before.ticket_types.iter().flat_map(|kind| {
        let categories = before.category_prices.keys().chain(kind.category_prices.keys());
        categories.map(move |category| (category, &kind.name))
    });

    tickets
        .filter(|(category, kind)| {
            before.sells(&no_plan, category, kind) && !after.sells(&no_plan, category, kind)
        })
        .map(|(category, kind)| format!("{category} {kind}"))
        .collect()
}

impl PlannedRepricing {
    /// Returns the other openings that use the changed halls later.
    pub fn later_openings(&self) -> impl Iterator<Item = &OpeningId> {
        self.findings.later_weeks.iter().map(|week| &week.opening)
    }
}

/// Fails if a price may be wrong afterwards. `later` has the halls of the later openings that must not be left behind.
pub fn check_prices(
    plans: &[(OpeningId, PlannedRepricing)],
    later: &BTreeMap<OpeningId, Vec<StatedHall>>,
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

    problems.extend(list_with_remedy(
        "these later openings would keep the old standard prices",
        left_behind(all().flat_map(|it| &it.later_weeks), later).into_iter().map(|id| format!("`{id}`")),
        "add them with --opening, or confirm that with --leave-opening",
    ));
    ScheduleError::unless_empty(problems)
}

/// An opening with other prices for the hall, such as a national onsale, is not one of its weeks.
fn left_behind<'a>(
    weeks: impl Iterator<Item = &'a LaterWeek>,
    later: &BTreeMap<OpeningId, Vec<StatedHall>>,
) -> Vec<&'a OpeningId> {
    let mut standards = HashMap::<_, Vec<&Standard>>::new();
    for (opening, halls) in later {
        for hall in halls {
            let room = (venue_key(hall.venue.as_ref()), hall_key(&hall.name));
            standards.entry((opening, room)).or_default().push(&hall.standard);
        }
    }

    let is_left = |week: &&LaterWeek| {
        standards.get(&(&week.opening, week.room.clone())).into_iter().flatten().any(|standard| {
            let differs = |prices| have_conflicting_amounts([standard.on(week.day), prices].into_iter());
            !differs(&week.change.before) && differs(&week.change.after)
        })
    };
    weeks.filter(is_left).map(|week| &week.opening).collect()
}
