//! Imports schedule files into an opening's plans and showings, for `usher schedule import`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use serde::Deserialize;
use serde_json::{Map, Value};
use usher_events::halls::HallFacts;
use usher_events::json::{self, Strict};
use usher_events::plan::{Plan, SeatDetails, Seating};
use usher_events::text::shorten_quotes;
use usher_events::time::Timestamp;
use usher_halls::StatedHall;
use usher_halls::legacy::HallRecord;

use super::chain::moved_rows;
use super::draft_facts::keep_prices;
use super::facts::Facts;
use super::halls::VenuesInFile;
use super::inputs::{ImportFiles, read_file};
use super::later_weeks::LaterWeek;
use super::next_opening::EarlierOpening;
use super::other_openings::OtherOpening;
use super::prepared_halls::{PreparedHalls, ScheduledHalls};
use super::requests::{PlannedRequest, new_showing_body, patch_body};
use super::rows::Entry;
use super::{
    Change, FileEntries, KnownFilm, MAX_SHOWINGS, ReplacedStandard, ScheduleCheck, ScheduledShowing,
    TemplateLanguage, Templates, open_table, preview,
};
use crate::prices::TableMapping;

/// Why a schedule cannot be imported.
#[derive(Debug, thiserror::Error)]
pub enum ScheduleError {
    #[error("{0}: {1}")]
    File(PathBuf, std::io::Error),
    /// The errors in an input file, one per line.
    #[error("{0}")]
    Invalid(String),
    #[error("expected an opening's JSON with `plans`, `details` and `showings`: {0}")]
    Draft(String),
}

impl From<serde_json::Error> for ScheduleError {
    fn from(error: serde_json::Error) -> Self {
        Self::Draft(error.to_string())
    }
}

impl ScheduleError {
    /// Fails if there are any `problems` with prices, each of which has its answer.
    pub(super) fn unless_empty(problems: impl IntoIterator<Item = String>) -> Result<(), Self> {
        let lines = String::from_iter(problems.into_iter().map(|problem| format!("\nwarning: {problem}")));
        if lines.is_empty() {
            return Ok(());
        }
        let indented = lines.replace('\n', "\n  ");
        Err(Self::Invalid(format!("nothing was changed, because a price may be wrong{indented}")))
    }
}

/// An opening's plans, by name, and its showings.
#[derive(Debug, Default)]
pub struct OpeningContent {
    pub plans: BTreeMap<String, Plan>,
    pub showings: Vec<ScheduledShowing>,
    /// The number of booked and held seats of each showing that has any.
    pub sold: BTreeMap<String, u64>,
    /// Whether the opening is a load test.
    pub rehearsal: bool,
    /// What a draft states about its halls.
    pub facts: HallFacts,
}

/// The kind of opening that a schedule is imported into.
#[derive(Debug)]
pub enum ImportTarget {
    Draft,
    /// A published opening, with the number of bookings of each showing.
    Published(BTreeMap<String, u64>),
}

/// The requests that import a schedule, with a description for the user.
#[derive(Debug, Default)]
pub struct ScheduleImport {
    pub preview: String,
    new_plans: BTreeMap<String, Plan>,
    new_facts: Facts,
    new_showings: Vec<Map<String, Value>>,
    /// The `PATCH` body of each changed showing, by id.
    changed_showings: Vec<(String, Map<String, Value>)>,
    removed_showings: BTreeSet<String>,
}

/// What an import needs to know besides its opening's content.
#[derive(Debug, Default)]
pub struct ImportContext {
    pub closes_at: Option<Timestamp>,
    /// The halls of a published opening, as the server lists them.
    pub stated: Vec<StatedHall>,
    pub earlier: Option<EarlierOpening>,
    /// The region of the file's showings in a draft, in place of their halls', if they are all at one venue.
    pub region: Option<String>,
    /// The new names of the server's venues, by id.
    pub venue_names: BTreeMap<String, String>,
    /// The films that are on at any venue.
    pub films: Vec<KnownFilm>,
}

/// An import with its warnings and, for a published opening, its requests.
#[derive(Debug)]
pub struct PlannedImport {
    pub import: ScheduleImport,
    /// The preview without its list of showings, its notes and its totals.
    pub summary: String,
    /// Each warning with its remedy, for a terminal. None is about prices, because those are errors.
    pub warnings: Vec<String>,
    /// The notes, which the preview has too.
    pub notes: Vec<String>,
    pub requests: Vec<PlannedRequest>,
    /// For [`super::check_replaced_standards`].
    pub replaced_standards: Vec<ReplacedStandard>,
    /// The openings that follow a change of the standard prices.
    pub later_weeks: Vec<LaterWeek>,
}

impl PlannedImport {
    pub fn is_empty(&self) -> bool {
        self.import.is_empty() && self.requests.is_empty()
    }
}

impl ImportContext {
    /// Reads the schedule, and collects the halls of `content`, of `files` and of the earlier opening.
    pub fn prepare<'a>(
        self,
        content: OpeningContent,
        target: ImportTarget,
        files: &'a ImportFiles,
        now: Timestamp,
    ) -> Result<PreparedImport<'a>, ScheduleError> {
        let schedule = if files.rows.is_some() { Vec::new() } else { read_file(&files.file)? };
        let (mut halls, bookings) = match target {
            ImportTarget::Draft => (PreparedHalls::draft(content, now), BTreeMap::new()),
            ImportTarget::Published(bookings) => (PreparedHalls::published(content, self.stated), bookings),
        };
        halls.programme.bookings = bookings;
        halls.programme.closes_at = self.closes_at;
        halls.programme.films = self.films;
        halls.programme.is_in_chain = files.rows.is_some();

        // The server's names are newer than those of an earlier opening.
        let earlier_halls = self.earlier.iter().flat_map(|earlier| &earlier.stated);
        let renamed =
            earlier_halls.clone().filter_map(|hall| hall.venue.clone().zip(hall.venue_name.clone()));
        halls.programme.venue_names = renamed.chain(self.venue_names).collect();

        // All files get the same hint, so it cannot wait for the halls that the schedule names.
        let earlier_zones = earlier_halls.filter_map(|hall| hall.time_zone.as_deref());
        let zones = files.options.time_zones(&halls.programme).chain(earlier_zones);
        let mapping = files.mapping.in_zones(zones);

        halls.add_files(&files.halls, &mapping)?;

        let mut prepared = PreparedImport { schedule, files, mapping, now, halls, region: self.region };
        if let Some(earlier) = self.earlier {
            let venues = VenuesInFile::new(&prepared.entries());
            prepared.halls.add_earlier(earlier, &venues);
        }
        Ok(prepared)
    }

    /// Like [`OpeningContent::templates`], for a published opening.
    pub fn templates(
        self,
        content: OpeningContent,
        language: TemplateLanguage,
        zone: Option<&str>,
        now: Timestamp,
    ) -> Templates {
        let mut programme = PreparedHalls::published(content, self.stated).programme;
        programme.halls.retain(|hall| !hall.is_spare());
        Templates::new(&programme, language, zone, now)
    }
}

/// An import that has not been checked yet, and can still get halls from other openings.
pub struct PreparedImport<'a> {
    schedule: Vec<u8>,
    files: &'a ImportFiles,
    /// That of `files`, with the import's time zone as the hint for encodings.
    mapping: TableMapping,
    now: Timestamp,
    halls: PreparedHalls,
    region: Option<String>,
}

impl<'a> PreparedImport<'a> {
    /// Returns the schedule's rows, or none if it has errors, which [`Self::check`] reports.
    fn entries(&self) -> Vec<Entry> {
        if let Some(rows) = &self.files.rows {
            return rows.entries.clone();
        }
        let options = &self.files.options;
        let sheet = open_table(&self.schedule, self.mapping.decoding, options).ok();
        let listed = sheet
            .and_then(|sheet| FileEntries::read(&sheet, options, &self.halls.programme, MAX_SHOWINGS).ok());
        listed.map(|it| it.entries).unwrap_or_default()
    }

    pub fn scheduled_halls(&self) -> ScheduledHalls {
        ScheduledHalls::new(&self.halls.programme, &self.entries())
    }

    /// Takes the `scheduled` halls from `openings`, with their blocks but without their prices.
    pub fn add_halls(
        &mut self,
        scheduled: &ScheduledHalls,
        openings: Vec<EarlierOpening>,
    ) -> Result<(), ScheduleError> {
        self.halls.add_from_venues(scheduled, openings)
    }

    /// Returns the venues at which the schedule may have showings.
    pub fn venues(&self) -> BTreeSet<Option<String>> {
        let halls = &self.halls.programme.halls;
        let mut venues = BTreeSet::from_iter(self.entries().into_iter().map(|entry| entry.venue));
        if venues.remove(&None) {
            venues.extend(halls.iter().filter(|hall| !hall.is_spare()).map(|hall| hall.venue.clone()));
        }
        venues
    }

    /// Checks the files and works out the import, given the other openings' showings at its venues. Changes nothing.
    pub fn plan(self, other_openings: Vec<OtherOpening>) -> Result<PlannedImport, ScheduleError> {
        let Self { schedule, files, mapping, now, mut halls, region } = self;
        halls.add_other_openings(other_openings);
        halls.programme.name_venues();
        halls.read_table(files, &mapping)?;

        let mut check = match &files.rows {
            Some(rows) => rows.check(&files.options, &halls.programme, now),
            None => ScheduleCheck::new(&schedule, mapping.decoding, &files.options, &halls.programme, now),
        };
        halls.encodings.add(&files.file, check.schedule_encoding.as_ref());
        halls.check_table(&check)?;
        if !check.faults.is_empty() {
            return Err(halls.encodings.error(&files.file, check.faults));
        }

        if let Some(region) = &region {
            halls.set_region(region, &mut check);
        }
        let of_check = check.warnings.iter().filter(|it| it.is_about_prices).map(preview::warning);
        let mut problems = halls.price_problems(&check, files);
        if files.rows.is_some() {
            problems.extend(moved_rows(&check, &halls.programme, &files.options));
        }
        ScheduleError::unless_empty(problems.into_iter().chain(of_check))?;

        halls.notes.extend(std::mem::take(&mut halls.encodings).into_notes());
        halls.notes.extend(halls.unused_files(&check));
        halls.notes.extend(preview::left_out_of_new_standard(&check, &halls.programme, now));

        let later_weeks = LaterWeek::after_import(&check, &halls.programme, now);
        let summary = preview::summary(&check, &halls, &files.options);
        let new_halls = halls.describe_files(&check);
        let full_summary = format!("{summary}{new_halls}{}", preview::close_start_warnings(&check).concat());
        let preview = new_halls + &preview::describe(&check, &halls.programme, &halls.notes);
        let mut warnings = std::mem::take(&mut halls.warnings);
        warnings.extend(check.warnings.iter().map(preview::warning));

        let (plans, mut facts) = halls.take_plans(&mut check, now);
        let is_draft = halls.programme.is_file;
        let kept_prices =
            if is_draft { keep_prices(&halls.programme, &plans, &mut check) } else { Vec::new() };
        let mut requests = std::mem::take(&mut check.requests);
        for request in &mut requests {
            if let Some(plan) = &request.plan {
                request.body = serde_json::to_value(plans.get(plan))?;
            }
        }

        if !is_draft {
            requests.extend(PlannedRequest::state_inherited(std::mem::take(&mut facts)));
            requests.sort_by_key(|request| request.stage);
        }

        let replaced_standards = std::mem::take(&mut check.replaced_standards);
        let mut import = ScheduleImport::new(preview, check, plans, facts);
        import.changed_showings.extend(kept_prices);
        let mut planned = PlannedImport {
            import,
            summary: full_summary,
            warnings,
            notes: halls.notes,
            requests,
            replaced_standards,
            later_weeks,
        };
        if !planned.is_empty() {
            planned.import.preview.insert_str(0, &summary);
        }
        Ok(planned)
    }
}

/// The parts of a draft that an import reads. The server checks the rest.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Draft {
    plans: BTreeMap<String, Strict<Seating>>,
    details: BTreeMap<String, SeatDetails>,
    showings: Vec<ScheduledShowing>,
    rehearsal: bool,
    halls: HallFacts,
}

impl OpeningContent {
    /// Reads the body of `PUT /v1/openings/{opening}`.
    pub fn from_draft(draft: &str) -> Result<Self, ScheduleError> {
        json::check_syntax(draft).map_err(|error| ScheduleError::Invalid(error.to_string()))?;
        // Serde would also read a struct from an array.
        if !draft.trim_start().starts_with('{') {
            return Err(ScheduleError::Draft("this is not an object".to_owned()));
        }

        let Draft { plans, mut details, showings, rehearsal, halls } =
            json::read(draft.as_bytes()).map_err(|error| ScheduleError::Draft(error.to_string()))?;
        let with_details = |(name, Strict(seating)): (String, _)| {
            let details = details.remove(&name).unwrap_or_default();
            (name, Plan { seating, details })
        };
        let plans = BTreeMap::from_iter(plans.into_iter().map(with_details));

        for (name, plan) in plans.iter().filter(|(name, plan)| HallRecord::decode(name, plan).is_none()) {
            plan.check().map_err(|error| {
                ScheduleError::Invalid(shorten_quotes(format_args!("plan `{name}`: {error}")))
            })?;
        }
        Ok(Self { plans, showings, sold: BTreeMap::new(), rehearsal, facts: halls })
    }

    /// Returns the names of the plans that the showings use.
    pub fn plans_in_use(&self) -> BTreeSet<String> {
        self.showings.iter().map(|showing| showing.plan.clone()).collect()
    }

    /// Writes the opening as tables to edit and import. `zone` is for showings without a time zone.
    pub fn templates(self, language: TemplateLanguage, zone: Option<&str>, now: Timestamp) -> Templates {
        Templates::new(&PreparedHalls::draft(self, now).programme, language, zone, now)
    }
}

impl ScheduleImport {
    fn new(
        preview: String,
        check: ScheduleCheck,
        new_plans: BTreeMap<String, Plan>,
        new_facts: Facts,
    ) -> Self {
        let removed_showings = check.removed.into_iter().map(|showing| showing.showing).collect();
        let mut import = Self { preview, new_plans, new_facts, removed_showings, ..Self::default() };
        for line in check.showings {
            if line.change == Change::New {
                import.new_showings.push(new_showing_body(&line.showing));
            } else if line.needs_patch() {
                import.changed_showings.push((line.showing.showing.clone(), patch_body(&line)));
            }
        }
        import
    }

    fn is_empty(&self) -> bool {
        self.new_plans.is_empty()
            && self.new_facts.is_empty()
            && self.new_showings.is_empty()
            && self.changed_showings.is_empty()
            && self.removed_showings.is_empty()
    }

    /// Applies the import to the `draft` that [`OpeningContent::from_draft`] has read.
    pub fn apply_to_draft(self, draft: &mut Value) -> Result<(), ScheduleError> {
        for (name, plan) in self.new_plans {
            // An existing layout may have fields that usher does not read.
            if draft["plans"][&name].is_null() {
                draft["plans"][&name] = serde_json::to_value(plan.seating)?;
            }
            draft["details"][&name] = serde_json::to_value(plan.details)?;
        }
        if !self.new_facts.is_empty() {
            let stated = draft["halls"].as_object().cloned().unwrap_or_default();
            draft["halls"] = self.new_facts.append_to(stated);
        }

        let mut showings: Vec<Map<String, Value>> =
            serde_json::from_value::<Option<_>>(draft["showings"].take())?.unwrap_or_default();
        let mut changes = BTreeMap::<_, Map<_, _>>::new();
        for (id, fields) in self.changed_showings {
            changes.entry(id).or_default().extend(fields);
        }
        showings.retain_mut(|showing| {
            let id = showing.get("showing").and_then(Value::as_str).unwrap_or_default().to_owned();
            showing.extend(changes.remove(&id).unwrap_or_default());
            showing.retain(|_, value| !value.is_null());
            !self.removed_showings.contains(&id)
        });
        showings.extend(self.new_showings);
        draft["showings"] = showings.into();
        Ok(())
    }
}
