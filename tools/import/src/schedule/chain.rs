//! Splits a chain's schedule by venue, for `usher schedule publish`. Each part is then imported like any other file.

mod hall_folder;
mod moved_rows;
pub mod weeks;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use usher_events::calendar::BusinessDay;
use usher_events::time::Timestamp;
use usher_halls::{StatedHall, short_list};
use usher_text::user_text::{escape_line, isolate};

use self::hall_folder::HallFolder;
pub(super) use self::moved_rows::moved_rows;
use super::changes::Comparison;
use super::halls::Room;
use super::inputs::{EncodingNotes, HallFile, read_file};
use super::names::{hall_key, name_key, stated_name_keys};
use super::rows::Entry;
use super::times::{LocalTimes, local_times, wall_clock};
use super::{
    FileEntries, ImportFiles, KnownFilm, OpeningContent, Programme, ScheduleCheck, ScheduleError,
    ScheduleOptions,
};
use crate::files::{InputFile, MAX_ERRORS, MappingField};
use crate::sheet;

/// Twice a week of the largest chains.
const MAX_CHAIN_SHOWINGS: usize = 100_000;

/// The rows of a chain's schedule that go into one opening.
#[derive(Default)]
pub(super) struct VenueRows {
    pub(super) entries: Vec<Entry>,
    times: Vec<LocalTimes>,
    /// The halls in the whole schedule. The price table may name any of them.
    pub(super) chain_halls: Arc<BTreeSet<Room>>,
    /// The normalised names of the server's venues that the schedule lacks. The table may name those too.
    pub(super) other_venues: Arc<BTreeSet<String>>,
}

impl std::fmt::Debug for VenueRows {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} rows", self.entries.len())
    }
}

impl VenueRows {
    pub(super) fn check(
        &self,
        options: &ScheduleOptions,
        programme: &Programme,
        now: Timestamp,
    ) -> ScheduleCheck {
        let mut entries = self.entries.clone();
        let mut check = match super::films::identify(&mut entries, programme) {
            Ok(()) => Comparison::new(programme, options, &entries).run(&entries, &self.times, now),
            Err(faults) => ScheduleCheck { faults, ..ScheduleCheck::default() },
        };

        check.faults.truncate(MAX_ERRORS);
        check.faults.iter_mut().for_each(|error| error.file = InputFile::Schedule);
        check
    }
}

/// What the server knows that affects how a chain's schedule is read.
#[derive(Debug, Default)]
pub struct ChainContext {
    /// The ids of the current venues.
    pub venues: Vec<String>,
    /// The new names of venues, by id.
    pub venue_names: BTreeMap<String, String>,
    pub films: Vec<KnownFilm>,
    /// A venue's time zone, which says what country the file may come from.
    pub time_zone: Option<String>,
}

/// A venue that the schedule names.
#[derive(Debug)]
pub struct ChainVenue {
    pub id: String,
    /// The name that people see.
    pub name: String,
    pub first_day: BusinessDay,
    /// The indexes of its rows.
    rows: Vec<usize>,
    /// The names of its halls, by key.
    halls: BTreeMap<String, String>,
}

impl ChainVenue {
    /// Returns the scheduled halls that are not among the `known` ones.
    fn halls_besides<'a>(&'a self, known: &[&StatedHall]) -> impl Iterator<Item = &'a String> {
        let here = known.iter().filter(|it| it.venue.as_deref().map(name_key) == Some(name_key(&self.id)));
        let keys = BTreeSet::from_iter(here.flat_map(|it| stated_name_keys(it).chain([hall_key(&it.plan)])));
        self.halls.iter().filter(move |(key, _)| !keys.contains(*key)).map(|(_, name)| name)
    }

    /// Returns whether the schedule needs `hall`, and it is not among the `known` ones.
    pub fn lacks(&self, hall: &StatedHall, known: &[&StatedHall]) -> bool {
        self.halls_besides(known).any(|name| stated_name_keys(hall).any(|key| key == hall_key(name)))
    }
}

impl OpeningContent {
    pub fn has_showing(&self, id: &str) -> bool {
        self.showings.iter().any(|it| it.showing == id)
    }
}

/// The answers of `--keep` and `--change`, which name showings.
#[derive(Debug, Clone, Default)]
pub struct Answers {
    pub keep: Vec<String>,
    pub change: Vec<String>,
}

/// A plan file for each hall that an opening lacks.
#[derive(Debug, Default)]
pub struct HallFiles(Vec<HallFile>);

/// One schedule for many venues.
pub struct ChainSchedule<'a> {
    files: &'a ImportFiles,
    folder: HallFolder,
    rows: VenueRows,
    /// The number of venues that have a hall of each name.
    venues_by_hall: HashMap<String, usize>,
    /// In the order of the file.
    pub venues: Vec<ChainVenue>,
    /// What was ignored in the file, and how it was decoded.
    pub notes: Vec<String>,
}

impl<'a> ChainSchedule<'a> {
    /// Reads the schedule once, because the order of day and month is a property of the whole file.
    pub fn read(
        files: &'a ImportFiles,
        hall_folder: Option<&Path>,
        ChainContext { venues: current, venue_names, films, time_zone }: ChainContext,
        now: Timestamp,
    ) -> Result<Self, ScheduleError> {
        let options = &files.options;
        let programme = Programme { is_file: true, venue_names, films, ..Programme::default() };
        let decoding =
            files.mapping.decoding.in_zones(options.time_zones(&programme).chain(time_zone.as_deref()));
        let mut encodings = EncodingNotes::default();

        let bytes = read_file(&files.file)?;
        let sheet =
            sheet::open(&bytes, options.schedule_sheet.as_deref(), MappingField::ScheduleSheet, decoding);
        encodings.add(&files.file, sheet.as_ref().ok().and_then(|sheet| sheet.encoding.as_ref()));
        let read = sheet.map_err(|error| vec![error]).and_then(|sheet| {
            let listed = FileEntries::read(&sheet, options, &programme, MAX_CHAIN_SHOWINGS)?;
            let year = wall_clock(now, options.time_zone.as_deref()).year();
            Ok((local_times(&listed.entries, options, year)?, listed))
        });
        let (times, FileEntries { entries, ignored_lines, ignored_columns }) =
            read.map_err(|mut faults| {
                faults.truncate(MAX_ERRORS);
                faults.iter_mut().for_each(|error| error.file = InputFile::Schedule);
                encodings.error(&files.file, faults)
            })?;

        let venues = venues_of(&files.file, &entries, &times, &programme.venue_names)?;
        let mut chain_halls = BTreeSet::new();
        let mut venues_by_hall = HashMap::new();
        let mut other_venues =
            BTreeSet::from_iter(current.iter().chain(programme.venue_names.values()).map(|it| name_key(it)));
        for venue in &venues {
            venue.halls.keys().for_each(|hall| *venues_by_hall.entry(hall.clone()).or_default() += 1);
            for key in [&venue.id, &venue.name].map(|it| name_key(it)) {
                other_venues.remove(&key);
                chain_halls.extend(venue.halls.keys().map(|hall| (key.clone(), hall.clone())));
            }
        }

        let mut notes = Vec::from_iter(encodings.into_notes());
        notes.extend(
            ignored_lines.iter().map(|it| format!("line {it}: ignored as a title, total or footnote")),
        );
        notes.extend(ignored_columns.iter().map(|it| format!("column `{}`: ignored", isolate(it))));

        let folder = hall_folder.map(HallFolder::read).transpose()?.unwrap_or_default();
        Ok(Self {
            files,
            folder,
            rows: VenueRows {
                entries,
                times,
                chain_halls: chain_halls.into(),
                other_venues: other_venues.into(),
            },
            venues_by_hall,
            venues,
            notes,
        })
    }

    pub fn answers(&self) -> Answers {
        let ScheduleOptions { keep_showings, change_showings, .. } = &self.files.options;
        Answers { keep: keep_showings.clone(), change: change_showings.clone() }
    }

    /// Refuses a price table that names an unknown venue, because the one that it means would get the general rows. Call
    /// it after an import has read the table.
    pub fn check_priced_venues(&self) -> Result<(), ScheduleError> {
        let VenueRows { chain_halls, other_venues, .. } = &self.rows;
        let known =
            BTreeSet::from_iter(chain_halls.iter().map(|(venue, _)| venue).chain(other_venues.iter()));
        let table = self.files.price_file.get().filter(|_| !self.files.options.ignore_unused_rows);
        let unknown =
            table.into_iter().flat_map(|it| it.groups()).filter(|((venue, _), _)| !known.contains(venue));
        let names = BTreeSet::from_iter(
            unknown.filter_map(|(_, group)| Some(format!("`{}`", group.venue.as_ref()?))),
        );

        ScheduleError::unless_empty((!names.is_empty()).then(|| {
            format!(
                "the price table has rows for {}, and there is no such venue\n  correct the spelling, or confirm them with \
                 --ignore-unused-rows",
                isolate(short_list(names.into_iter()))
            )
        }))
    }

    /// Returns the title of the file's only film.
    pub fn only_title(&self) -> Option<&str> {
        let (first, others) = self.rows.entries.split_first()?;
        others.iter().all(|it| it.title == first.title).then_some(&first.title)
    }

    /// Adds to `found` the files for the halls of `venue` that are not `known`, and those that `--hall` gives it.
    ///
    /// A file that names no venue serves all of them only in the chain's first week. Later, it would make a new cinema of
    /// every mistyped name.
    pub fn find_halls(
        &self,
        venue: &ChainVenue,
        known: &[&StatedHall],
        is_first_week: bool,
        found: &mut HallFiles,
    ) -> Result<(), ScheduleError> {
        let given = Vec::from_iter(self.files.halls.iter().filter_map(|file| given_to(venue, file)));
        let is_given =
            |hall: &&String| given.iter().any(|it| it.name.as_deref().map(hall_key) == Some(hall_key(hall)));

        let mut missing = Vec::new();
        for hall in venue.halls_besides(known).filter(|hall| !is_given(hall)) {
            let may_share = is_first_week || self.venues_by_hall.get(&hall_key(hall)) == Some(&1);
            let prefixes = [venue.name.as_str(), &venue.id].into_iter().chain(may_share.then_some(""));
            match prefixes.map(|prefix| self.folder.find(prefix, hall)).find(|paths| !paths.is_empty()) {
                Some([path]) => {
                    let (venue, name) = (Some(venue.id.clone()), Some(hall.clone()));
                    found.0.push(HallFile { venue, name, path: path.clone() });
                }
                Some(paths) => return Err(several_files(hall, paths)),
                None => missing.push(hall.clone()),
            }
        }

        found.0.extend(given);
        if missing.is_empty() { Ok(()) } else { Err(unknown_halls(venue, &missing, known)) }
    }

    /// Returns the files of the import that publishes the rows of `venues`.
    pub fn files_for(&self, venues: &[&ChainVenue], halls: HallFiles, answers: Answers) -> ImportFiles {
        let indexes = || venues.iter().flat_map(|venue| &venue.rows);
        let rows = VenueRows {
            entries: indexes().map(|at| self.rows.entries[*at].clone()).collect(),
            times: indexes().map(|at| self.rows.times[*at]).collect(),
            chain_halls: Arc::clone(&self.rows.chain_halls),
            other_venues: Arc::clone(&self.rows.other_venues),
        };

        let mut files = ImportFiles { rows: Some(Arc::new(rows)), halls: halls.0, ..self.files.clone() };
        files.options.keep_showings = answers.keep;
        files.options.change_showings = answers.change;
        files
    }
}

/// Returns a `--hall` as one of `venue`, if it names that venue, or else one of the venue's scheduled halls.
fn given_to(venue: &ChainVenue, file: &HallFile) -> Option<HallFile> {
    let name = file.name.clone().or_else(|| Some(file.path.file_stem()?.to_string_lossy().into_owned()))?;
    let is_here = match &file.venue {
        Some(named) => [&venue.id, &venue.name].into_iter().any(|it| name_key(it) == name_key(named)),
        None => venue.halls.contains_key(&hall_key(&name)),
    };
    is_here.then(|| HallFile { venue: Some(venue.id.clone()), name: Some(name), path: file.path.clone() })
}

fn venues_of(
    file: &Path,
    entries: &[Entry],
    times: &[LocalTimes],
    venue_names: &BTreeMap<String, String>,
) -> Result<Vec<ChainVenue>, ScheduleError> {
    let names = HashMap::<_, _>::from_iter(venue_names.iter().map(|(id, name)| (name_key(id), name)));
    let mut indexes = HashMap::new();
    let mut venues = Vec::new();

    for (at, (entry, times)) in entries.iter().zip(times).enumerate() {
        let Some(id) = entry.venue.as_ref().filter(|id| !name_key(id).is_empty()) else {
            return Err(ScheduleError::Invalid(format!(
                "{}: line {} has no venue: give the schedule a `Venue` column, and fill it in every row",
                file.display(),
                entry.line
            )));
        };
        let index = *indexes.entry(name_key(id)).or_insert_with_key(|key| {
            let name = names.get(key).copied().unwrap_or(id).clone();
            let halls = BTreeMap::new();
            venues.push(ChainVenue { id: id.clone(), name, first_day: times.date, rows: Vec::new(), halls });
            venues.len() - 1
        });

        let venue = &mut venues[index];
        venue.first_day = venue.first_day.min(times.date);
        venue.rows.push(at);
        venue.halls.entry(hall_key(&entry.hall)).or_insert_with(|| entry.hall.clone());
    }
    Ok(venues)
}

fn several_files(hall: &str, paths: &[PathBuf]) -> ScheduleError {
    let paths = short_list(paths.iter().map(|path| path.display().to_string()));
    ScheduleError::Invalid(escape_line(format!("--halls has several files for `{hall}`; keep one: {paths}")))
}

fn unknown_halls(venue: &ChainVenue, missing: &[String], known: &[&StatedHall]) -> ScheduleError {
    let here = known.iter().filter(|it| it.venue.as_deref().map(name_key) == Some(name_key(&venue.id)));
    let names = BTreeSet::from_iter(here.map(|it| it.hall_name.as_ref().unwrap_or(&it.name).clone()));
    let example = escape_line(format!("{}/{}.csv", venue.name, missing[0]));
    let missing = isolate(short_list(missing.iter().map(|name| format!("`{name}`"))));

    ScheduleError::Invalid(if names.is_empty() {
        format!(
            "usher knows no week at this venue, and has no layout for {missing}\n  check the venue's spelling. If it has \
             a new name, rename it in the console first. If it is new, add --halls FOLDER, with files such as `{example}`"
        )
    } else {
        format!(
            "the venue has no hall {missing}; it has {}\n  check the spelling. If a hall has a new name, rename it in the \
             console first. If it is new, add --halls FOLDER, with a file such as `{example}`",
            isolate(short_list(names.into_iter()))
        )
    })
}
