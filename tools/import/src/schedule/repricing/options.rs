//! The flags of `usher schedule reprice`, and the halls that they choose.

use std::collections::BTreeSet;
use std::path::PathBuf;

use jiff::civil::Date;
use usher_halls::{have_conflicting_amounts, short_list};
use usher_text::user_text::escape_line;

use crate::prices::{HallMapping, PriceHints, TableMapping};
use crate::schedule::halls::venue_key;
use crate::schedule::names::{hall_key, name_key};
use crate::schedule::shared_prices::PriceFileCache;
use crate::schedule::standards::{HallStandard, Standards};
use crate::schedule::{Hall, ScheduleError};

/// The halls and the price table of `usher schedule reprice`.
#[derive(Debug, clap::Args)]
#[command(mut_args(hide_if_for_plan_files))]
pub struct RepricingOptions {
    /// A hall that gets the new prices, by its name or its plan's. Repeatable.
    #[arg(long = "hall", value_name = "[VENUE/]NAME", required_unless_present = "all_halls")]
    halls: Vec<String>,
    /// Give all halls the new prices. Halls whose prices differ from the others' need rows of their own in the table.
    #[arg(long, conflicts_with = "halls")]
    pub(super) all_halls: bool,
    /// Price table with the new standard prices. Its bands reprice the showings that have those bands.
    #[arg(long, value_name = "FILE")]
    pub(super) prices: PathBuf,
    #[arg(skip)]
    pub(super) price_file: PriceFileCache,
    /// The first business day with the new prices, such as 2036-03-10. Defaults to today.
    #[arg(long, value_name = "DAY")]
    pub(super) from: Option<Date>,
    /// Stop selling the ticket types that the table leaves out.
    #[arg(long)]
    pub(super) withdraw_tickets: bool,
    /// Accept rows of the table whose venue or hall matches no hall.
    #[arg(long)]
    pub(super) ignore_unused_rows: bool,
    #[command(flatten, next_help_heading = "Reading the price table")]
    pub(super) hints: PriceHints,
    #[command(flatten)]
    pub(super) mapping: TableMapping,
}

/// `TableMapping` also has the flags for plan files, which this command does not read.
fn hide_if_for_plan_files(arg: clap::Arg) -> clap::Arg {
    let of_plans = <HallMapping as clap::Args>::augment_args(clap::Command::new("plan"));
    let is_for_plans = of_plans.get_arguments().any(|it| it.get_id() == arg.get_id());
    arg.hide(is_for_plans)
}

impl Hall {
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
    pub(super) fn chosen_halls<'s, 'a>(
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
    Err(ScheduleError::Invalid(format!("--hall: {}", escape_line(&cause))))
}
