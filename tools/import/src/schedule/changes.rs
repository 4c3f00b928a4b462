//! Compares a schedule with an opening's showings. A showing is identified by the hall and start with which it was
//! imported, or else by those that it has, so that one entered by hand is recognised whatever its id.

mod decisions;
mod matching;
mod omitted;
mod overlaps;
mod planning;
mod pricing;
mod staff_changes;

use std::collections::{HashMap, HashSet};

use jiff::civil::Date;
use usher_events::calendar::{business_day_at, is_fixed_offset};
use usher_events::prices::PriceBasis;
use usher_events::time::Timestamp;

use super::films::{apply_film, is_same_film, is_same_film_in_any_format};
use super::halls::{BandNames, Halls, Location, Room};
use super::marks::{Digest, Mark, RowMark, minute};
use super::names::{ShownPlaces, hall_key, name_key, shortened, unique_id};
use super::options::TablePurpose;
use super::rows::Entry;
use super::running_times::RunningTimes;
use super::size::{MAX_SHOWINGS_MB, ResultSize};
use super::standards::Standards;
use super::times::{LocalTimes, named_zone, wall_clock};
use super::warnings::Warnings;
use super::{
    Change, Hall, MAX_SHOWINGS, Programme, ScheduleCheck, ScheduleLine, ScheduleOptions, ScheduledShowing,
};
use crate::cause::Cause;
use crate::files::ImportError;

/// A schedule row whose hall, time zone and timestamps have been resolved.
struct Placed<'a> {
    entry: &'a Entry,
    location: Location<'a>,
    zone: String,
    /// The date in the row.
    date: Date,
    starts_at: Timestamp,
    ends_at: Option<Timestamp>,
    /// The end by the film's other showings, in the file or else in the opening.
    usual_end: Option<Timestamp>,
    /// The band as the table spells it. `None` if the file has no band column, and empty for the standard prices.
    band: Option<String>,
    /// True if the band's cell says to leave an existing showing's prices as they are.
    keeps_prices: bool,
    mark: RowMark,
}

impl Placed<'_> {
    fn venue(&self) -> Option<String> {
        self.location.hall.and_then(|hall| hall.venue.clone()).or(self.entry.venue.clone())
    }
}

pub(super) struct Comparison<'a> {
    programme: &'a Programme,
    options: &'a ScheduleOptions,
    halls: Halls<'a>,
    places: ShownPlaces<'a>,
    bands: BandNames,
    standards: Standards<'a>,
    warnings: Warnings<'a>,
    /// The opening's showings in each physical hall, as indexes into `programme.showings`.
    by_room: HashMap<Room, Vec<usize>>,
    /// The showings that have a mark, by the hall that they were imported into.
    by_marked_room: HashMap<Digest, Vec<(usize, Mark)>>,
    /// True if the rows get the table's prices as an event's own.
    is_one_off: bool,
    /// The region of each venue of a published opening, by normalised name. A draft gets its regions later.
    regions: HashMap<String, &'a String>,
    matched: HashSet<usize>,
    ids: HashSet<String>,
    errors: Vec<ImportError>,
    /// The error messages reported so far, so that an error that affects many rows is reported only once.
    reported: HashSet<String>,
}

impl<'a> Comparison<'a> {
    pub(super) fn new(programme: &'a Programme, options: &'a ScheduleOptions, entries: &[Entry]) -> Self {
        let halls = Halls::new(programme, entries);
        let mut by_room = HashMap::<_, Vec<_>>::new();
        let places = ShownPlaces::new(programme);
        let mut by_marked_room = HashMap::<_, Vec<_>>::new();
        let mut regions = HashMap::new();
        for (at, showing) in programme.showings.iter().enumerate() {
            let room = halls.room_of(showing);
            if let Some(region) =
                showing.region.as_ref().filter(|_| programme.is_published() && !room.0.is_empty())
            {
                regions.insert(room.0.clone(), region);
            }
            by_room.entry(room).or_default().push(at);
            if let Some(mark) = Mark::of(showing, places.hall(showing)) {
                by_marked_room.entry(mark.row.room).or_default().push((at, mark));
            }
        }

        Self {
            programme,
            options,
            halls,
            places,
            bands: BandNames::new(programme),
            standards: Standards::new(programme),
            warnings: Warnings::new(programme),
            by_room,
            by_marked_room,
            is_one_off: options.table_purpose() == Some(TablePurpose::OneOff)
                && !programme.draft
                && programme.halls.iter().any(|hall| hall.table_standard().is_some()),
            regions,
            matched: HashSet::new(),
            ids: programme.showings.iter().map(|showing| showing.showing.clone()).collect(),
            errors: Vec::new(),
            reported: HashSet::new(),
        }
    }

    pub(super) fn run(mut self, entries: &'a [Entry], times: &[LocalTimes], now: Timestamp) -> ScheduleCheck {
        let mut rows = self.place(entries, times);
        self.find_usual_ends(&mut rows);

        let matches = self.match_rows(&rows, now);

        for row in rows.iter().filter(|row| row.starts_at > now) {
            let day = business_day_at(row.starts_at, Some(&row.zone));
            row.location.hall.into_iter().for_each(|hall| self.standards.add_day_in_file(hall, day));
        }

        let mut lines = Vec::new();
        let mut size = ResultSize::default();
        for (row, found) in rows.iter().zip(matches) {
            let line = self.line(row, found.map(|at| &self.programme.showings[at]), now);
            if size.add(&line).is_err() {
                return too_large();
            }
            self.check_film(row.entry, &line);
            lines.push(line);
        }

        let omitted = self.omitted(&rows, now);
        self.warn_of_omitted_days(&rows, &lines, &omitted, now);
        let (removed, kept): (Vec<_>, Vec<_>) = omitted
            .into_iter()
            .partition(|at| self.options.remove_omitted && self.is_removable(&self.programme.showings[*at]));

        self.warnings.name_halls(&self.halls.new);
        let changed = lines.iter().filter(|it| matches!(it.change, Change::New | Change::Changed));
        self.warnings.check_sale_end(changed.map(|it| &it.showing));

        let added = lines.iter().filter(|it| it.change == Change::New).count();
        // In a published opening, a removed showing is only cancelled, so it still counts towards the limit.
        let total = self.programme.showings.len() + added
            - if self.programme.is_published() { 0 } else { removed.len() };
        if total > MAX_SHOWINGS {
            self.errors.push(ImportError::new(Cause::TooManyShowings, &[&total, &MAX_SHOWINGS]));
        }

        let all = &self.programme.showings;
        let showings = |indexes: Vec<usize>| indexes.into_iter().map(|at| all[at].clone()).collect();
        let mut check = ScheduleCheck {
            not_in_file: showings(kept),
            removed: showings(removed),
            showings: lines,
            ..ScheduleCheck::default()
        };

        self.errors.extend(self.overlap_errors(&check, now));
        self.compare_table(&mut check);
        self.check_answered_ids();
        self.errors.sort_by_key(|error| error.line);
        if self.errors.is_empty() && self.plan_requests(&mut check).is_err() {
            return too_large();
        }

        let warnings = self.warnings.finish();
        ScheduleCheck { new_halls: self.halls.new, faults: self.errors, warnings, ..check }
    }

    fn find_usual_ends(&self, rows: &mut [Placed<'a>]) {
        let in_opening = RunningTimes::of(&self.programme.showings);
        let mut in_file = RunningTimes::default();
        for row in &*rows {
            in_file.add_row(row.entry, row.starts_at, row.ends_at);
        }

        for row in rows.iter_mut().filter(|row| row.ends_at.is_none()) {
            let mut sources = [&in_file, &in_opening].into_iter();
            row.usual_end = sources.find_map(|times| times.end_of_row(row.entry, row.starts_at));
        }
    }

    /// Refuses a new film whose title several films have. It would lack its age rating, and count for none of them.
    fn check_film(&mut self, entry: &Entry, line: &ScheduleLine) {
        let has_new_film = line.change == Change::New || line.fields.contains(&"title");
        if has_new_film && entry.film.is_unidentified && line.showing.film_code.is_none() {
            self.report_once(ImportError::new(Cause::AmbiguousFilm, &[&entry.title]), entry);
        }
    }

    fn report_once(&mut self, error: ImportError, entry: &Entry) {
        if self.reported.insert(error.problem.clone()) {
            self.errors.push(error.at_line(entry.line));
        }
    }

    fn place(&mut self, entries: &'a [Entry], times: &[LocalTimes]) -> Vec<Placed<'a>> {
        let options = self.options;
        let zones: HashSet<_> =
            self.programme.showings.iter().filter_map(|it| it.time_zone.as_ref()).collect();
        let only_zone = zones.iter().next().copied().filter(|_| zones.len() == 1);

        let mut locations = HashMap::new();
        let mut rows = Vec::new();
        for (entry, times) in entries.iter().zip(times) {
            let key = (entry.venue.as_deref().map(name_key), hall_key(&entry.hall));
            // Include the plan in the cache key. A row may name a plan to choose between halls of the same name, and
            // plan names may differ only in punctuation, which `hall_key` drops.
            let plan = self.halls.with_plan(&entry.hall).map(|hall| &hall.plan);
            let Some(location) = locations.entry((key, plan)).or_insert_with(|| self.locate(entry)).clone()
            else {
                continue;
            };

            let of_showing = location.neighbour.and_then(|showing| showing.time_zone.as_ref());
            let of_hall = location.hall.and_then(Hall::time_zone);
            let chosen = of_hall.filter(|_| self.programme.draft).or(options.time_zone.as_ref());
            // An offset that a showing was written with may not hold on the file's dates.
            let known =
                [of_showing, of_hall, only_zone].into_iter().flatten().find(|it| !is_fixed_offset(it));
            let name = chosen.or(known).map_or("", String::as_str);
            let Some(zone) = named_zone(name) else {
                self.report_once(ImportError::new(Cause::NoTimeZone, &[]), entry);
                continue;
            };

            match times.in_zone(entry, &zone, options.repeated_times) {
                Ok((starts_at, ends_at)) => {
                    let band = entry.band.as_deref().map(|written| self.bands.resolve(written));
                    rows.push(Placed {
                        entry,
                        date: times.date_in(&zone),
                        zone: zone.iana_name().unwrap_or(name).to_owned(),
                        starts_at,
                        ends_at,
                        usual_end: None,
                        keeps_prices: entry.band.as_deref().is_some_and(|it| self.bands.means_current(it)),
                        mark: self.row_mark(entry, &location, band.as_deref(), (starts_at, ends_at)),
                        band,
                        location,
                    });
                }
                Err(error) => self.errors.push(error.at_line(entry.line)),
            }
        }
        rows
    }

    fn locate(&mut self, entry: &Entry) -> Option<Location<'a>> {
        let location = self.halls.locate(entry).map_err(|error| self.report_once(error, entry)).ok()?;
        if location.hall.is_none() && !self.programme.draft {
            self.report_once(self.halls.unknown_hall_error(entry), entry);
        }
        Some(location)
    }

    fn new_showing(
        &mut self,
        Placed { entry, location, zone, starts_at, .. }: &Placed<'_>,
    ) -> ScheduledShowing {
        let id = format!(
            "{}-{}",
            shortened(&location.plan),
            wall_clock(*starts_at, Some(zone)).strftime("%m%d-%H%M")
        );
        let region = match location.neighbour {
            Some(neighbour) => neighbour.region.as_ref(),
            None => location.hall.and_then(Hall::region).or(self.regions.get(&location.room.0).copied()),
        };

        ScheduledShowing {
            showing: unique_id(&id, &mut self.ids),
            title: entry.title.clone(),
            titles: entry.titles.clone(),
            starts_at: *starts_at,
            ends_at: None,
            time_zone: Some(zone.clone()),
            plan: location.plan.clone(),
            venue: None,
            region: entry.region.as_ref().or(region).cloned(),
            prices: Default::default(),
            band: None,
            cancelled: false,
            shares_hall: false,
            sale_ended: false,
            film_code: entry.film_code.clone(),
            age_rating: entry.age_rating.clone(),
            distributor: entry.distributor.clone(),
            price_basis: None,
            import_mark: None,
        }
    }
}

fn too_large() -> ScheduleCheck {
    let error = ImportError::new(Cause::ShowingsTooLarge, &[&MAX_SHOWINGS_MB]);
    ScheduleCheck { faults: vec![error], ..ScheduleCheck::default() }
}

/// Applies a row's film, times and venue. Fields that the file does not provide keep their values, except that
/// another film does not inherit the end.
fn with_row(mut showing: ScheduledShowing, row: &Placed<'_>) -> ScheduledShowing {
    let Placed { entry, starts_at, ends_at, .. } = row;
    if ends_at.is_none() && !is_same_film(&showing, entry) && !is_same_film_in_any_format(&showing, entry) {
        showing.ends_at = None;
    }
    apply_film(&mut showing, entry);

    if minute(showing.starts_at) != minute(*starts_at) {
        showing.ends_at = showing.ends_at.map(|end| Timestamp(end.0 + starts_at.ms_since(showing.starts_at)));
        showing.starts_at = *starts_at;
    }
    if let Some(end) = ends_at.filter(|end| showing.ends_at.is_none_or(|old| minute(old) != minute(*end))) {
        showing.ends_at = Some(end);
    }
    showing.ends_at = showing.ends_at.or(row.usual_end);

    showing.venue = showing.venue.or_else(|| row.venue());
    showing.cancelled = false;
    showing
}

fn changed_fields(old: &ScheduledShowing, new: &ScheduledShowing, is_draft: bool) -> Vec<&'static str> {
    // Recording a basis is no reason to change a showing, unless a rise would otherwise mistake an event's prices.
    let needs_basis = old.price_basis.is_some() || new.price_basis == Some(PriceBasis::Own);
    let has_new_basis = needs_basis && !is_draft && old.price_basis != new.price_basis;

    let fields = [
        ("title", old.title != new.title),
        ("titles", old.titles != new.titles),
        ("film_code", old.film_code != new.film_code),
        ("age_rating", old.age_rating != new.age_rating),
        ("distributor", old.distributor != new.distributor),
        ("starts_at", old.starts_at != new.starts_at),
        ("ends_at", old.ends_at != new.ends_at),
        ("plan", old.plan != new.plan),
        ("venue", old.venue != new.venue),
        ("cancelled", old.cancelled != new.cancelled),
        ("prices", old.prices != new.prices),
        ("price_basis", has_new_basis && old.prices == new.prices),
        ("band", is_draft && old.band.as_deref().unwrap_or("") != new.band.as_deref().unwrap_or("")),
    ];
    fields.into_iter().filter_map(|(name, differs)| differs.then_some(name)).collect()
}
