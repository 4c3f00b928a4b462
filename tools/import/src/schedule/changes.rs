//! Compares a schedule with an opening's showings. A showing is identified by its hall and its start, so that one
//! entered by hand is recognised whatever its id.

mod decisions;
mod mistyped_bands;
mod omitted;
mod overlaps;
mod planning;
mod pricing;
mod table;

use std::collections::{HashMap, HashSet};

use jiff::civil::Date;
use usher_events::calendar::is_fixed_offset;
use usher_events::time::Timestamp;

use super::films::{apply_film, is_same_film, is_same_film_in_any_format};
use super::halls::{BandNames, Halls, Location, Room};
use super::names::{ShownPlaces, hall_key, name_key, shortened, unique_id};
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

/// A row that starts within this time of an existing showing of the same film in the same hall reschedules that
/// showing instead of adding one.
const MAX_MOVE_MS: i64 = 60 * MINUTE_MS;
const MINUTE_MS: i64 = 60_000;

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
        let mut regions = HashMap::new();
        for (at, showing) in programme.showings.iter().enumerate() {
            let room = halls.room_of(showing);
            if let Some(region) =
                showing.region.as_ref().filter(|_| programme.is_published() && !room.0.is_empty())
            {
                regions.insert(room.0.clone(), region);
            }
            by_room.entry(room).or_default().push(at);
        }

        Self {
            programme,
            options,
            halls,
            places: ShownPlaces::new(programme),
            bands: BandNames::new(programme),
            standards: Standards::new(programme),
            warnings: Warnings::new(programme),
            by_room,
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

        let mut matches: Vec<_> = rows.iter().map(|row| self.match_by_start(row)).collect();
        for is_match in [is_same_film, is_same_film_in_any_format] {
            for (row, found) in rows.iter().zip(&mut matches).filter(|(row, _)| row.starts_at > now) {
                *found = found.or_else(|| self.match_moved(row, now, is_match));
            }
        }

        let mut lines = Vec::new();
        let mut size = ResultSize::default();
        for (row, found) in rows.iter().zip(matches) {
            let line = self.line(row, found.map(|at| &self.programme.showings[at]), now);
            if size.add(&line).is_err() {
                return too_large();
            }
            if line.change == Change::New || line.fields.contains(&"prices") {
                self.check_priced(&line.showing, row);
            }
            lines.push(line);
        }

        let omitted = self.omitted(&rows, now);
        self.warn_of_omitted_days(&rows, &lines, &omitted, now);
        let (removed, kept): (Vec<_>, Vec<_>) = omitted
            .into_iter()
            .partition(|at| self.options.remove_omitted && self.is_removable(&self.programme.showings[*at]));

        self.warnings.name_halls(&self.halls.new);
        self.warnings.check_sale_end(lines.iter().filter(|it| it.is_imported()).map(|it| &it.showing));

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
        self.check_answered_ids();
        self.errors.sort_by_key(|error| error.line);
        if self.errors.is_empty() && self.plan_requests(&mut check).is_err() {
            return too_large();
        }

        let (warnings, notes) = self.warnings.finish();
        ScheduleCheck { new_halls: self.halls.new, faults: self.errors, warnings, notes, ..check }
    }

    fn find_usual_ends(&self, rows: &mut [Placed<'a>]) {
        let titles = |entry: &'a Entry| [&entry.title].into_iter().chain(entry.titles.values());
        let in_opening = RunningTimes::of(&self.programme.showings);
        let mut in_file = RunningTimes::default();
        for row in &*rows {
            in_file.add(titles(row.entry), row.starts_at, row.ends_at);
        }

        for row in rows.iter_mut().filter(|row| row.ends_at.is_none()) {
            let mut sources = [&in_file, &in_opening].into_iter();
            row.usual_end = sources.find_map(|times| times.end(titles(row.entry), row.starts_at));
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
                    let zone = zone.iana_name().unwrap_or(name).to_owned();
                    let date = times.date;
                    rows.push(Placed { entry, location, zone, date, starts_at, ends_at, usual_end: None });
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

    fn unmatched_in(&self, room: &Room) -> impl Iterator<Item = (usize, &'a ScheduledShowing)> {
        let indexes = self.by_room.get(room).into_iter().flatten().filter(|at| !self.matched.contains(at));
        indexes.map(|at| (*at, &self.programme.showings[*at]))
    }

    /// Finds the existing showing with the row's hall and start. A cancelled showing matches only a row with the same
    /// film, because another film may take its slot. Of showings that share the hall, the plan tells which is meant.
    fn match_by_start(&mut self, row: &Placed<'_>) -> Option<usize> {
        let indexes = self.by_room.get(&row.location.room)?.iter();
        let (at, _) = indexes
            .map(|at| (*at, &self.programme.showings[*at]))
            .filter(|(at, old)| is_same_minute(old.starts_at, row.starts_at) && !self.matched.contains(at))
            .filter(|(_, old)| !old.cancelled || is_same_film(old, row.entry))
            .min_by_key(|(_, old)| {
                (old.cancelled, !is_same_film(old, row.entry), old.plan != row.location.plan, old.sale_ended)
            })?;
        self.matched.insert(at);
        Some(at)
    }

    fn match_moved(
        &mut self,
        row: &Placed<'_>,
        now: Timestamp,
        is_match: fn(&ScheduledShowing, &Entry) -> bool,
    ) -> Option<usize> {
        let near = self.unmatched_in(&row.location.room).filter(|(_, old)| {
            old.starts_at.ms_since(row.starts_at).abs() <= MAX_MOVE_MS
                && old.starts_at > now
                && !old.cancelled
                && is_match(old, row.entry)
        });
        let [(at, _)] = near.collect::<Vec<_>>()[..] else { return None };
        self.matched.insert(at);
        Some(at)
    }

    fn line(&mut self, row: &Placed<'_>, old: Option<&ScheduledShowing>, now: Timestamp) -> ScheduleLine {
        let current = old.cloned().unwrap_or_else(|| self.new_showing(row));
        let proposed = old
            .filter(|old| row.starts_at > now && self.affects_buyers(old, row))
            .map(|old| Box::new(with_row(old.clone(), row)));
        let line = |change, fields, showing| ScheduleLine {
            line: row.entry.line,
            change,
            fields,
            showing,
            proposed: proposed.clone(),
            keeps_own_prices: false,
        };

        if let Some(change) = self.reason_to_skip(&current, proposed.as_deref(), row, now) {
            return line(change, Vec::new(), current);
        }

        let mut showing = with_row(current, row);
        let keeps_own_prices = self.apply_prices(&mut showing, old, row);
        let fields = old.map(|old| changed_fields(old, &showing, self.programme.draft)).unwrap_or_default();
        let change = match old {
            None => Change::New,
            Some(_) if fields.is_empty() => Change::Unchanged,
            Some(_) => Change::Changed,
        };
        ScheduleLine { keeps_own_prices, ..line(change, fields, showing) }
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

/// A schedule has no seconds, so they are not a difference.
fn is_same_minute(one: Timestamp, other: Timestamp) -> bool {
    one.0.div_euclid(MINUTE_MS) == other.0.div_euclid(MINUTE_MS)
}

/// Applies a row's film, times and venue. Fields that the file does not provide keep their values, except that
/// another film does not inherit the end.
fn with_row(mut showing: ScheduledShowing, row: &Placed<'_>) -> ScheduledShowing {
    let Placed { entry, location, starts_at, ends_at, .. } = row;
    if ends_at.is_none() && !is_same_film(&showing, entry) && !is_same_film_in_any_format(&showing, entry) {
        showing.ends_at = None;
    }
    apply_film(&mut showing, entry);

    if !is_same_minute(showing.starts_at, *starts_at) {
        showing.ends_at = showing.ends_at.map(|end| Timestamp(end.0 + starts_at.ms_since(showing.starts_at)));
        showing.starts_at = *starts_at;
    }
    if let Some(end) = ends_at.filter(|end| showing.ends_at.is_none_or(|old| !is_same_minute(old, *end))) {
        showing.ends_at = Some(end);
    }
    showing.ends_at = showing.ends_at.or(row.usual_end);

    showing.venue = showing.venue.or(location.hall.and_then(|it| it.venue.clone())).or(entry.venue.clone());
    showing.cancelled = false;
    showing
}

fn changed_fields(old: &ScheduledShowing, new: &ScheduledShowing, is_draft: bool) -> Vec<&'static str> {
    let fields = [
        ("title", old.title != new.title),
        ("titles", old.titles != new.titles),
        ("film_code", old.film_code != new.film_code),
        ("age_rating", old.age_rating != new.age_rating),
        ("distributor", old.distributor != new.distributor),
        ("starts_at", old.starts_at != new.starts_at),
        ("ends_at", old.ends_at != new.ends_at),
        ("venue", old.venue != new.venue),
        ("cancelled", old.cancelled != new.cancelled),
        ("prices", old.prices != new.prices),
        ("band", is_draft && old.band.as_deref().unwrap_or("") != new.band.as_deref().unwrap_or("")),
    ];
    fields.into_iter().filter_map(|(name, differs)| differs.then_some(name)).collect()
}
