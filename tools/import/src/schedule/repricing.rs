//! Gives halls of a published opening new standard prices, for `usher schedule reprice`. It reads no schedule, so it
//! cannot undo what staff have changed since the import.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use usher_events::prices::Prices;
use usher_events::time::Timestamp;
use usher_halls::{StatedHall, have_conflicting_amounts, price_list, short_list};

use super::halls::venue_key;
use super::inputs::{EncodingNotes, SharedPrices};
use super::names::{hall_key, name_key};
use super::other_openings::{Occupancy, OtherOpening};
use super::prepared_halls::PreparedHalls;
use super::requests::{Batch, PlannedRequest};
use super::standard_changes::StandardChange;
use super::standards::{HallStandard, Standards};
use super::{Hall, OpeningContent, Programme, ScheduleError, ScheduledShowing, preview};
use crate::prices::{HallMapping, PriceHints, TableMapping};
use crate::text::sanitize;

/// The halls and the price table of `usher schedule reprice`.
#[derive(Debug, clap::Args)]
#[command(mut_args(hide_if_for_plan_files))]
pub struct RepricingOptions {
    /// A hall that gets the new prices, by its name or its plan's. Repeatable.
    #[arg(long = "hall", value_name = "[VENUE/]NAME", required_unless_present = "all_halls")]
    halls: Vec<String>,
    /// Give all halls the new prices. Warns if their present standard prices differ.
    #[arg(long, conflicts_with = "halls")]
    all_halls: bool,
    /// Price table with the new standard prices. Its bands are not used.
    #[arg(long, value_name = "FILE")]
    prices: PathBuf,
    #[command(flatten, next_help_heading = "Reading the price table")]
    hints: PriceHints,
    #[command(flatten)]
    mapping: TableMapping,
}

/// `TableMapping` also has the flags for plan files, which this command does not read.
fn hide_if_for_plan_files(arg: clap::Arg) -> clap::Arg {
    let of_plans = <HallMapping as clap::Args>::augment_args(clap::Command::new("plan"));
    let is_for_plans = of_plans.get_arguments().any(|it| it.get_id() == arg.get_id());
    arg.hide(is_for_plans)
}

/// What new standard prices do to one opening.
#[derive(Debug, Default)]
pub struct PlannedRepricing {
    /// The new amounts, and a line for each upcoming showing in the halls that change.
    pub preview: String,
    /// The number of showings that get the new prices.
    pub repriced: usize,
    /// The number of upcoming showings in the same halls that keep their prices.
    pub kept: usize,
    pub notes: Vec<String>,
    pub warnings: Vec<String>,
    pub requests: Vec<PlannedRequest>,
}

/// An opening whose chosen halls have read the price table.
pub struct Repricing {
    programme: Programme,
    all_halls: bool,
    encoding_notes: Vec<String>,
    now: Timestamp,
}

impl Repricing {
    /// Fails if the opening lacks one of the halls, or the table does not fit one.
    pub fn new(
        content: OpeningContent,
        bookings: BTreeMap<String, u64>,
        stated: Vec<StatedHall>,
        options: &RepricingOptions,
        now: Timestamp,
    ) -> Result<Self, ScheduleError> {
        let prepared = PreparedHalls::published(content, stated);
        let plans = prepared.plans;
        let mut programme = Programme { bookings, ..prepared.programme };
        programme.halls.retain(|hall| !hall.is_spare());

        let standards = Standards::new(&programme);
        let mapping = options.mapping.in_zones(programme.time_zones());
        let table = SharedPrices::read(Some(&options.prices), &options.hints, &mapping, plans.values())?;
        let mut encodings = EncodingNotes::default();
        let mut priced = Vec::new();
        for standard in options.chosen_halls(&standards)? {
            let mut hall = standard.hall.clone();
            table.read_for(&mut hall, &plans[&standard.hall.plan], &standard.overrides(), &mut encodings)?;
            check_fully_priced(&hall)?;
            priced.push(hall);
        }

        for hall in priced {
            let own = programme.halls.iter_mut().find(|it| it.plan == hall.plan && it.venue == hall.venue);
            if let Some(own) = own {
                *own = hall;
            }
        }
        Ok(Self {
            programme,
            all_halls: options.all_halls,
            encoding_notes: encodings.into_notes().collect(),
            now,
        })
    }

    pub fn venues(&self) -> BTreeSet<Option<String>> {
        let chosen = self.programme.halls.iter().filter(|hall| hall.table_standard().is_some());
        chosen.map(|hall| hall.venue.clone()).collect()
    }

    /// Works out the change. `other_openings` are those at the same venues that this command does not change.
    pub fn plan(&self, other_openings: &[OtherOpening]) -> PlannedRepricing {
        let standards = Standards::new(&self.programme);
        let mut planned = PlannedRepricing::default();
        let mut batch = Batch::default();
        let mut changed = Vec::new();
        let mut repriced = Vec::new();
        let mut kept = Vec::new();

        for standard in standards.all() {
            let Some(table) = standard.hall.table_standard() else { continue };
            let Some(change) = standard.change_to(table) else { continue };
            for old in standard.upcoming(self.now) {
                match with_new_standard(old, standard, table) {
                    Some(showing) => repriced.push(showing),
                    None => kept.push(old),
                }
            }

            batch.change_standard(standard.hall, &change);
            changed.push((standard, change));
        }
        repriced.iter().for_each(|showing| batch.reprice(showing));
        planned.requests = batch.into_requests(&standards);

        let halls = Vec::from_iter(changed.iter().map(|(standard, _)| *standard));
        planned.preview = preview::describe_repricing(&self.programme, &changed, &repriced, &kept);
        planned.repriced = repriced.len();
        planned.kept = kept.len();
        planned.notes = self.notes(&halls, &standards, other_openings);
        planned.warnings.extend(self.warn_of_mixed_standards(&halls, &standards));
        planned.warnings.extend(structure_warnings(&changed));
        planned
    }

    fn notes(
        &self,
        changed: &[&HallStandard<'_>],
        standards: &Standards<'_>,
        other_openings: &[OtherOpening],
    ) -> Vec<String> {
        let halls = || changed.iter().map(|it| it.hall);
        let occupancy = Occupancy::new(other_openings);
        let openings = halls().flat_map(|hall| occupancy.openings_in(&hall.room(), self.now));
        let other_layouts = standards.all().filter(|other| {
            other.hall.table_standard().is_none()
                && other.upcoming(self.now).next().is_some()
                && halls().any(|hall| hall.room() == other.hall.room())
        });
        let bands = halls().flat_map(|hall| hall.bands.keys()).filter(|band| !band.is_empty());

        let later = changed.iter().filter_map(|it| it.standard.later.first());

        let notes = [
            list_with_remedy(
                "other standard prices are stated for later, and still apply",
                later.map(|it| format!("{} from {}", price_list(&it.prices), it.from)),
                "to change them, state that day's prices with PATCH /v1/openings/{opening}/halls",
            ),
            list_with_remedy(
                "the price table omits these amounts, so they stay",
                halls().map(|hall| price_list(&hall.inherited)).filter(|amounts| !amounts.is_empty()),
                "to change them, add them to the table",
            ),
            list_with_remedy(
                "the table's bands are not used",
                bands.map(|band| format!("`{band}`")),
                "to change a band in this opening, import its rows with --bands-only",
            ),
            list_with_remedy(
                "the halls' plans with other prices are not changed",
                other_layouts.map(|it| format!("`{}`", it.hall.plan)),
                "if one of them needs these prices, name it with --hall",
            ),
            list_with_remedy(
                "the other openings that use the halls are not changed",
                openings.map(|id| format!("`{id}`")),
                "if one of them needs these prices, name it with --opening",
            ),
        ];
        self.encoding_notes.iter().cloned().chain(notes.into_iter().flatten()).collect()
    }

    fn warn_of_mixed_standards(
        &self,
        changed: &[&HallStandard<'_>],
        standards: &Standards<'_>,
    ) -> Option<String> {
        let described = |it: &&HallStandard<'_>| {
            format!("{} ({})", it.hall.place_name(), price_list(&it.standard.prices))
        };
        let chosen = standards.all().filter(|it| it.hall.table_standard().is_some());
        let are_mixed = self.all_halls && have_conflicting_amounts(chosen.map(|it| &it.standard.prices));

        list_with_remedy(
            "the halls' standard prices differ, and these would all be replaced",
            changed.iter().filter(|_| are_mixed).map(described),
            "name the halls that you mean with --hall",
        )
    }
}

/// Warns of a table that changes more than amounts, because it is probably another venue's or another event's.
fn structure_warnings(changed: &[(&HallStandard<'_>, StandardChange)]) -> Vec<String> {
    let changes = || changed.iter().map(|(_, change)| change);
    let currencies = changes().filter_map(|change| {
        let before = currency(&change.before)?;
        let after = currency(&change.after)?;
        (before != after).then(|| format!("{before} -> {after}"))
    });

    let warnings = [
        list_with_remedy(
            "the table changes the currency",
            currencies,
            "check that it is the right table, and its --currency",
        ),
        list_with_remedy(
            "these tickets would no longer be sold",
            changes().flat_map(withdrawn_tickets),
            "add them to the table, or if that is intended, run the command without --strict",
        ),
    ];
    warnings.into_iter().flatten().collect()
}

fn currency(prices: &Prices) -> Option<&str> {
    let mut amounts = prices.category_prices.values().chain(prices.seat_prices.values());
    amounts.next().map(|money| money.currency.as_str())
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

/// Returns `None` if there are no `items`.
fn list_with_remedy(cause: &str, items: impl Iterator<Item = String>, remedy: &str) -> Option<String> {
    let items = short_list(BTreeSet::from_iter(items).into_iter());
    (!items.is_empty()).then(|| format!("{cause}: {}\n  {remedy}", sanitize(&items)))
}

/// Returns the showing with the `table`'s prices, if it has the hall's standard ones and they differ.
fn with_new_standard(
    old: &ScheduledShowing,
    standard: &HallStandard<'_>,
    table: &Prices,
) -> Option<ScheduledShowing> {
    if !standard.is_standard(&old.prices) || !standard.is_before_later_change(old) {
        return None;
    }

    let standard_seats = &standard.standard.prices.seat_prices;
    let mut own_seats = old.prices.seat_prices.clone();
    own_seats.retain(|seat, price| standard_seats.get(seat) != Some(price));

    let mut prices = standard.hall.overrides(table);
    prices.seat_prices.extend(own_seats);
    (prices != old.prices).then(|| ScheduledShowing { prices, ..old.clone() })
}

fn check_fully_priced(hall: &Hall) -> Result<(), ScheduleError> {
    match hall.table_standard() {
        Some(table) if !hall.is_priced_with(table) => {
            Err(ScheduleError::Invalid(sanitize(&hall.unpriced_seats_error(table).to_string())))
        }
        _ => Ok(()),
    }
}

impl Hall {
    /// Returns the price table's standard prices, if this hall has read one.
    fn table_standard(&self) -> Option<&Prices> {
        self.bands.get("")
    }

    /// Returns whether `text` is this hall's `NAME` or `VENUE/NAME`.
    fn is_called(&self, text: &str) -> bool {
        let has_name =
            |name: &str| [self.name_or_plan(), self.shown_name()].map(hall_key).contains(&hall_key(name));
        let is_at =
            |venue: &str| [self.venue.as_ref(), self.shown_venue()].map(venue_key).contains(&name_key(venue));
        has_name(text) || text.split_once('/').is_some_and(|(venue, name)| is_at(venue) && has_name(name))
    }
}

impl RepricingOptions {
    fn chosen_halls<'s, 'a>(
        &self,
        standards: &'s Standards<'a>,
    ) -> Result<Vec<&'s HallStandard<'a>>, ScheduleError> {
        if self.all_halls {
            return Ok(standards.all().filter(|it| is_usual_layout(it, standards)).collect());
        }

        let mut chosen = Vec::new();
        for name in &self.halls {
            chosen.extend(find_hall(name, standards)?);
        }
        Ok(chosen)
    }
}

/// Returns false for a plan such as a concert layout, whose prices differ from those of the plan that its hall uses most.
fn is_usual_layout(standard: &HallStandard<'_>, standards: &Standards<'_>) -> bool {
    standard.is_current || {
        let room = standard.hall.room();
        let current = standards.all().filter(|it| it.is_current && it.hall.room() == room);
        !have_conflicting_amounts(current.chain([standard]).map(|it| &it.standard.prices))
    }
}

/// Returns the plans of the one physical hall that `name` means.
fn find_hall<'s, 'a>(
    name: &str,
    standards: &'s Standards<'a>,
) -> Result<Vec<&'s HallStandard<'a>>, ScheduleError> {
    let found =
        Vec::from_iter(standards.all().filter(|it| {
            it.hall.plan == name || (it.hall.is_called(name) && is_usual_layout(it, standards))
        }));
    let arguments = |halls: &[&HallStandard<'_>]| {
        let argument = |it: &&HallStandard<'_>| match it.hall.shown_venue() {
            Some(venue) => format!("`{venue}/{}`", it.hall.shown_name()),
            None => format!("`{}`", it.hall.shown_name()),
        };
        short_list(BTreeSet::from_iter(halls.iter().map(argument)).into_iter())
    };

    let cause = match BTreeSet::from_iter(found.iter().map(|it| it.hall.room())).len() {
        1 => return Ok(found),
        0 => {
            format!("there is no hall `{name}`; choose from {}", arguments(&Vec::from_iter(standards.all())))
        }
        _ => format!("several venues have a hall `{name}`; choose from {}", arguments(&found)),
    };
    Err(ScheduleError::Invalid(format!("--hall: {}", sanitize(&cause))))
}
