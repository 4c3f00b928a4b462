//! Describes an import, or its errors, for a terminal.

mod repricing;
mod summary;

use std::collections::{BTreeSet, HashMap};
use std::fmt::Write as _;
use std::path::Path;

use usher_events::prices::{PriceBasis, Prices};
use usher_halls::{price_differences, price_list};
use usher_text::user_text::{escape_line, isolate};

pub(super) use self::repricing::describe_repricing;
pub(super) use self::summary::{left_out_of_new_standard, summary};
use super::names::ShownPlaces;
use super::standard_changes::MIXED_STANDARDS_REMEDY;
use super::times::wall_clock;
use super::warnings::{Warning, WarningKind};
use super::{Change, Hall, Programme, ScheduleCheck, ScheduleLine, ScheduledShowing};
use crate::cause::Cause;
use crate::files::ImportError;
use crate::{describe_error, errors_heading};

pub(super) const PRICES_REMEDY: &str = "state the standard prices with a table: --prices FILE --new-standard";
const CHANGES: [(Change, &str); 8] = [
    (Change::New, "new"),
    (Change::Changed, "changed"),
    (Change::Unchanged, "unchanged"),
    (Change::Sold, "kept for its buyers"),
    (Change::Edited, "kept as staff changed it"),
    (Change::Skipped, "skipped"),
    (Change::Cancelled, "left cancelled"),
    (Change::Past, "skipped as past"),
];

struct Preview<'a> {
    programme: &'a Programme,
    halls: HashMap<&'a String, &'a Hall>,
    places: ShownPlaces<'a>,
    before: HashMap<&'a String, &'a ScheduledShowing>,
}

impl<'a> Preview<'a> {
    fn new(programme: &'a Programme) -> Self {
        Self {
            programme,
            halls: programme.halls.iter().map(|hall| (&hall.plan, hall)).collect(),
            places: ShownPlaces::new(programme),
            before: programme.showings.iter().map(|showing| (&showing.showing, showing)).collect(),
        }
    }

    fn prices(&self, showing: &ScheduledShowing) -> Prices {
        let hall = self.halls.get(&showing.plan);
        hall.map_or_else(|| showing.prices.clone(), |hall| showing.prices.merged_over(&hall.prices))
    }

    fn price_list(&self, showing: &ScheduledShowing) -> String {
        price_list(&self.prices(showing))
    }

    fn summary(&self, showing: &ScheduledShowing) -> String {
        let at = |time| wall_clock(time, showing.time_zone.as_deref());
        let end = showing.ends_at.map(|end| at(end).strftime("-%R").to_string()).unwrap_or_default();
        let place =
            self.places.venue(showing).into_iter().chain(self.places.hall(showing).map(Hall::shown_name));
        let parts = showing.all_titles().map(String::as_str).chain(place).chain(showing.band.as_deref());
        let parts = Vec::from_iter(parts.filter(|it| !it.is_empty()).map(isolate));
        let sold = self.programme.sold.get(&showing.showing).map(|seats| {
            let bookings = self.programme.bookings.get(&showing.showing).copied().unwrap_or(0);
            format!(" [bookings: {bookings}, seats booked or held: {seats}]")
        });
        let start = at(showing.starts_at).strftime("%a %F %R");
        format!("{start}{end}  {}{}", parts.join(" · "), sold.unwrap_or_default())
    }

    /// Returns a line for each difference, with its old and its new value.
    fn differences(&self, old: &ScheduledShowing, new: &ScheduledShowing) -> Vec<String> {
        let values = |showing: &ScheduledShowing| {
            let at = |time| wall_clock(time, showing.time_zone.as_deref()).strftime("%F %R").to_string();
            [
                ("film", Some(showing.title.clone())),
                ("translated title", showing.titles.values().cloned().reduce(|all, one| all + ", " + &one)),
                ("film code", showing.film_code.clone()),
                ("age rating", showing.age_rating.clone()),
                ("distributor", showing.distributor.clone()),
                ("start", Some(at(showing.starts_at))),
                ("end", showing.ends_at.map(at)),
                ("venue", self.places.venue(showing).map(str::to_owned)),
                ("hall", self.places.hall(showing).map(|hall| hall.shown_name().to_owned())),
                ("region", showing.region.clone()),
                ("state", Some(if showing.cancelled { "cancelled" } else { "on sale" }.to_owned())),
            ]
        };
        let arrow = |old: Option<String>, new: Option<String>| {
            let shown = |value: Option<String>| value.map_or_else(|| "none".to_owned(), isolate);
            (old != new).then(|| format!("{} -> {}", shown(old), shown(new)))
        };

        let fields = values(old).into_iter().zip(values(new));
        let mut lines = Vec::from_iter(
            fields.filter_map(|((name, old), (_, new))| Some(format!("{name}: {}", arrow(old, new)?))),
        );

        let prices = price_differences(&self.prices(old), &self.prices(new));
        if !prices.is_empty() {
            let is_standard = |it: &ScheduledShowing| it.price_basis == Some(PriceBasis::Standard);
            let is_reset = is_standard(new) && !is_standard(old) && !old.prices.is_empty();
            lines.push(format!(
                "prices{}: {}",
                if is_reset { ", reset to the standard" } else { "" },
                prices
            ));
        } else if old.price_basis.is_some() && old.price_basis != new.price_basis {
            lines.push(format!("prices: the same amounts, as {}", basis_name(new.price_basis.as_ref())));
        }
        lines
    }

    fn details(&self, line: &ScheduleLine) -> Vec<String> {
        let showing = &line.showing;
        let mut details = match (self.before.get(&showing.showing), line.change) {
            (None, Change::New) => {
                let prices = Some(self.price_list(showing)).filter(|list| !list.is_empty());
                Vec::from_iter(prices.map(|list| format!("prices: {list}")))
            }
            (_, Change::Cancelled) => vec![format!("to put it on sale again: --change {}", showing.showing)],
            (Some(old), Change::Changed) => self.differences(old, showing),
            (Some(old), Change::Sold | Change::Edited) => {
                let refused = line.proposed.iter().flat_map(|proposed| self.differences(old, proposed));
                let remedy = (line.change == Change::Edited)
                    .then(|| format!("to restore it: --change {}", old.showing));
                refused.map(|difference| format!("not applied: {difference}")).chain(remedy).collect()
            }
            _ => Vec::new(),
        };
        if line.keeps_own_prices {
            details.push(format!(
                "keeps its own prices, as the file names no band: {}",
                self.price_list(showing)
            ));
            details.push("to replace them: add a Band column, and leave this row's cell empty".to_owned());
        }
        details
    }
}

fn basis_name(basis: Option<&PriceBasis>) -> String {
    match basis {
        Some(PriceBasis::Standard) => "the standard".to_owned(),
        Some(PriceBasis::Band(band)) => format!("the band `{band}`"),
        Some(PriceBasis::Own) | None => "its own".to_owned(),
    }
}

/// Returns a warning for each showing of the file that starts while the one before it is probably still running.
pub(super) fn close_start_warnings(check: &ScheduleCheck) -> Vec<String> {
    let mut lines = Vec::from_iter(check.showings.iter().filter(|line| line.is_imported()));
    lines.sort_by_key(|line| (&line.showing.venue, &line.showing.plan, line.showing.starts_at));
    let warning = |(first, second): (&&ScheduleLine, &&ScheduleLine)| {
        let earlier = &first.showing;
        let later = &second.showing;
        let is_close = (&earlier.venue, &earlier.plan) == (&later.venue, &later.plan)
            && earlier.is_probably_running_at(later.starts_at)
            && (first.change, second.change) != (Change::Unchanged, Change::Unchanged);
        let minutes = later.starts_at.ms_since(earlier.starts_at) / 60_000;
        is_close.then(|| {
            format!(
                "line {}: starts only {minutes} min after the showing in line {}, in the same hall\n",
                second.line, first.line
            )
        })
    };
    lines.iter().zip(lines.iter().skip(1)).filter_map(warning).collect()
}

/// Returns the bands of the price table whose prices no showing in the file has.
fn unused_bands<'a>(check: &ScheduleCheck, preview: &Preview<'a>) -> BTreeSet<&'a String> {
    let is_used = |band: &str| {
        check.showings.iter().any(|ScheduleLine { showing, .. }| {
            showing.records_band(band)
                || preview.halls.get(&showing.plan).is_some_and(|hall| hall.has_band(&showing.prices, band))
        })
    };
    let mut bands = BTreeSet::from_iter(preview.programme.halls.iter().flat_map(|hall| hall.bands.keys()));
    bands.retain(|band| !band.is_empty() && !is_used(band));
    bands
}

pub(super) fn describe(check: &ScheduleCheck, programme: &Programme, notes: &[String]) -> String {
    let preview = Preview::new(programme);
    let removed = if programme.is_published() { "cancelled" } else { "removed" };

    let mut entries = Vec::new();
    let mut totals = Vec::new();
    entries.extend(check.removed.iter().map(|showing| (removed, showing, Vec::new())));
    for (change, label) in CHANGES {
        let lines: Vec<_> = check.showings.iter().filter(|line| line.change == change).collect();
        if !lines.is_empty() || matches!(change, Change::New | Change::Changed | Change::Unchanged) {
            totals.push(format!("{} {label}", lines.len()));
        }
        let listed = lines.into_iter().filter(|line| change != Change::Unchanged || line.keeps_own_prices);
        entries.extend(listed.map(|line| (label, &line.showing, preview.details(line))));
    }
    entries.extend(check.not_in_file.iter().map(|showing| ("not in the file, kept", showing, Vec::new())));
    if !check.removed.is_empty() {
        totals.push(format!("{} {removed}", check.removed.len()));
    }

    // Buyers come first, and new showings last, so that hundreds of them cannot hide a change.
    entries
        .sort_by_key(|(_, it, _)| (programme.sold_seats(it) == 0, !preview.before.contains_key(&it.showing)));

    let mut text = String::new();
    for (label, showing, details) in entries {
        let _ = writeln!(text, "{label}: {}", preview.summary(showing));
        text.extend(details.iter().map(|detail| format!("  {}\n", escape_line(detail))));
    }

    text.extend(close_start_warnings(check));
    for band in unused_bands(check, &preview).into_iter().filter(|_| !programme.is_in_chain) {
        let band = isolate(band);
        let _ = writeln!(text, "band `{band}`: the file gives it to no showing; name it in a `Band` column");
    }

    for line in &check.ignored_lines {
        let _ = writeln!(text, "line {line}: ignored as a title, total or footnote");
    }
    for column in &check.ignored_columns {
        let _ = writeln!(text, "column `{}`: ignored", isolate(column));
    }

    text.extend(notes.iter().map(|note| format!("note: {note}\n")));
    format!("{text}{}\n", totals.join(", "))
}

pub(super) fn warning(warning: &Warning) -> String {
    let remedy = match warning.kind {
        WarningKind::UnknownEnd => "give the earlier showing an end",
        WarningKind::AfterSaleEnd => {
            "to sell until they start, move the opening's `closes_at` before it passes"
        }
        WarningKind::UncertainPrices | WarningKind::OutdatedBand => PRICES_REMEDY,
        WarningKind::OutdatedTable => "update the table, or give the halls its prices with --new-standard",
        WarningKind::MixedStandards => MIXED_STANDARDS_REMEDY,
        WarningKind::MistypedBand => {
            "spell the band the same way in all rows of the price table, or if they are two bands, rename one"
        }
        WarningKind::LowerPrices => "check that the price table is up to date",
        WarningKind::OmittedDay => {
            "cancel them yourself if they do not take place, or confirm them with --keep ID"
        }
    };
    format!("{}\n  {remedy}", escape_line(&warning.message))
}

/// Returns a hint about the command-line flag that resolves `error`, if there is one.
fn remedy(error: &ImportError) -> Option<&'static str> {
    match error.cause {
        Cause::UnknownHall => Some("add a hall with --hall NAME=FILE, or VENUE/NAME=FILE"),
        Cause::UnpricedBand => Some("check its spelling, and give a price table that has it with --prices"),
        Cause::UnpricedHall => Some(
            "give their standard prices, or 0 for free seats, with --prices, and --standard-band if needed",
        ),
        Cause::StaffChanged => {
            Some("for all such showings: --staff-changes keep, or --staff-changes overwrite")
        }
        Cause::NoTimeZone => Some("give it with --time-zone"),
        _ => None,
    }
}

pub(super) fn errors(file: &Path, mut errors: Vec<ImportError>) -> String {
    let mut text = errors_heading(file, errors.len());
    let suggests_template = errors.iter().any(ImportError::suggests_template);
    errors.sort_by_key(|error| error.cause != Cause::SoldShowing);
    for error in errors {
        let remedy = remedy(&error).map(|remedy| format!("\n    {remedy}"));
        text.extend([describe_error(error)].into_iter().chain(remedy));
    }
    if suggests_template {
        text.push_str("\n`usher schedule template` writes the opening as tables that usher can read.");
    }
    text
}
