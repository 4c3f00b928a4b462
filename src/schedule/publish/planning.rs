//! Works out each opening with an import: into a new draft, or into the opening that is published already.

use axum::http::StatusCode;
use futures::{StreamExt, TryStreamExt, stream};
use serde_json::{Value, json};
use usher_events::calendar::{business_day_at, business_day_end};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_import::schedule::blocks::BlockChoice;
use usher_import::schedule::chain::weeks::NATIONAL_PREFIX;
use usher_import::schedule::chain::{Answers, ChainSchedule, HallFiles};
use usher_import::schedule::later_weeks::{LaterWeek, check_left_behind};
use usher_import::schedule::next_opening::EarlierOpening;
use usher_import::schedule::opening::{ImportContext, PlannedImport};
use usher_import::schedule::requests::PlannedRequest;
use usher_import::schedule::{
    ImportTarget, KnownFilm, OpeningContent, ReplacedStandard, ScheduleError, check_replaced_standards,
};
use usher_text::user_text::isolate;

use super::venues::Venue;
use super::{PublishArgs, PublishError, report};
use crate::default_policy::PROGRAMME_MAX_SEATS;
use crate::schedule::api::{Api, ListedVenue, MAX_CONCURRENT_REQUESTS, PublishedOpening};
use crate::schedule::{CommandError, fill_regions, inherited_policy, timestamp, venue_names};

pub(super) enum Change {
    /// The body that schedules the opening.
    New(Value),
    Import(Vec<PlannedRequest>),
    None,
}

/// What the command does to one opening.
pub(super) struct Publication {
    pub(super) id: OpeningId,
    /// The venue's name, or the number of venues.
    pub(super) place: String,
    /// The opening from which a new week takes its halls.
    pub(super) earlier: Option<OpeningId>,
    pub(super) change: Change,
    pub(super) preview: String,
    pub(super) notes: Vec<String>,
    pub(super) warnings: Vec<String>,
    replaced_standards: Vec<ReplacedStandard>,
    later_weeks: Vec<LaterWeek>,
}

impl Publication {
    pub(super) fn label(&self) -> String {
        label(self.id.as_str(), &self.place)
    }
}

fn label(id: &str, place: &str) -> String {
    format!("`{id}` ({place})")
}

/// An opening to publish, with its venues.
struct Target<'a> {
    id: OpeningId,
    venues: &'a [Venue<'a>],
    /// Its status and content, if it is published.
    published: Option<(Value, PublishedOpening)>,
    answers: Answers,
}

impl Target<'_> {
    fn place(&self) -> String {
        match self.venues {
            [only] => isolate(&only.scheduled.name),
            several => format!("{} venues", several.len()),
        }
    }

    fn has_showing(&self, id: &str) -> bool {
        self.published.as_ref().is_some_and(|(_, it)| it.content.has_showing(id))
    }
}

pub(super) struct Planner<'a> {
    pub(super) api: &'a Api,
    pub(super) args: &'a PublishArgs,
    pub(super) schedule: &'a ChainSchedule<'a>,
    pub(super) listed: &'a [ListedVenue],
    pub(super) films: &'a [KnownFilm],
}

impl Planner<'_> {
    /// Changes nothing, and reports the errors of all openings together.
    pub(super) async fn plan(&self, venues: &[Venue<'_>]) -> Result<Vec<Publication>, CommandError> {
        let groups = venues.chunks(if self.args.national { venues.len().max(1) } else { 1 });
        let reads = Vec::from_iter(groups.map(|group| self.read_target(group)));
        let mut targets: Vec<_> = stream::iter(reads).buffered(MAX_CONCURRENT_REQUESTS).try_collect().await?;
        assign_answers(self.schedule.answers(), &mut targets)?;

        let is_first_week = venues.iter().all(|venue| venue.earlier.is_none());
        let labels = Vec::from_iter(targets.iter().map(|it| label(it.id.as_str(), &it.place())));
        let plans =
            Vec::from_iter(targets.into_iter().map(|target| self.plan_opening(target, is_first_week)));
        let results: Vec<_> = stream::iter(plans).buffered(MAX_CONCURRENT_REQUESTS).collect().await;

        let mut publications = report::all_or_errors(labels.into_iter().zip(results))?;
        self.schedule.check_priced_venues()?;
        check_replaced_standards(publications.iter().flat_map(|it| &it.replaced_standards))?;
        let later_weeks = publications.iter().flat_map(|it| &it.later_weeks).collect();
        check_left_behind(&self.args.later.left_behind(self.api, later_weeks).await?)?;
        self.set_sale_period(&mut publications)?;
        Ok(publications)
    }

    async fn read_target<'v>(&self, venues: &'v [Venue<'v>]) -> Result<Target<'v>, CommandError> {
        let name = self.args.name.as_str();
        let (id, may_exist) = match venues {
            [venue] if !self.args.national => (venue.week_id.clone(), venue.is_published),
            _ => (format!("{NATIONAL_PREFIX}{}", name.trim_start_matches(NATIONAL_PREFIX)), true),
        };
        let id = OpeningId::new(&id).map_err(|_| PublishError::InvalidId(id))?;

        let mut target = Target { id, venues, published: None, answers: Answers::default() };
        if may_exist {
            target.published = match self.api.read(&target.id, "?compact=true").await {
                Err(CommandError::Refused(_, StatusCode::NOT_FOUND, _)) => None,
                status => Some((status?, self.api.opening(&target.id).await?)),
            };
        }
        Ok(target)
    }

    async fn plan_opening(
        &self,
        target: Target<'_>,
        is_first_week: bool,
    ) -> Result<Publication, CommandError> {
        let place = target.place();
        let week = target.venues.first().filter(|_| !self.args.national);
        let earlier = week.and_then(|it| it.earlier.as_ref()).map(|(id, _)| id.clone());
        let status = target.published.as_ref().map(|(status, _)| status.clone());
        let id = target.id.clone();
        if let Some(status) = &status {
            self.check_sale_times(status)?;
        }

        let PlannedImport { import, summary, warnings, mut notes, requests, replaced_standards, later_weeks } =
            self.import(target, is_first_week).await.map_err(|error| match error {
                CommandError::Schedule(ScheduleError::Invalid(text)) => {
                    ScheduleError::Invalid(self.with_opening(&id, text)).into()
                }
                other => other,
            })?;
        let (change, preview) = match &status {
            Some(_) => {
                // This preview has the notes already.
                notes.clear();
                (
                    if requests.is_empty() { Change::None } else { Change::Import(requests) },
                    self.with_opening(&id, import.preview),
                )
            }
            None => {
                let totals = format!("{}\n", import.preview.lines().last().unwrap_or_default());
                let mut draft =
                    json!({"title": self.title(week), "policy": self.policy(earlier.as_ref()).await?});
                import.apply_to_draft(&mut draft)?;
                fill_regions(&mut draft, None, self.listed);

                let is_empty = draft["showings"].as_array().is_none_or(Vec::is_empty);
                (if is_empty { Change::None } else { Change::New(draft) }, summary + &totals)
            }
        };

        Ok(Publication {
            id,
            place,
            earlier,
            change,
            preview,
            notes,
            warnings,
            replaced_standards,
            later_weeks,
        })
    }

    async fn import(&self, target: Target<'_>, is_first_week: bool) -> Result<PlannedImport, CommandError> {
        let Target { id, venues, published, answers } = target;
        let own_halls = Vec::from_iter(published.iter().flat_map(|(_, it)| &it.stated));

        let mut hall_files = HallFiles::default();
        let mut sources = Vec::new();
        let mut found = Vec::new();
        for Venue { scheduled, earlier, .. } in venues {
            let mut source = earlier.clone();
            if let Some((_, listed)) = source.as_mut().filter(|_| published.is_some()) {
                listed.halls.retain(|hall| scheduled.lacks(hall, &own_halls));
            }
            source.take_if(|(_, listed)| listed.halls.is_empty());

            let known = own_halls.iter().copied().chain(source.iter().flat_map(|(_, listed)| &listed.halls));
            let result =
                self.schedule.find_halls(scheduled, &Vec::from_iter(known), is_first_week, &mut hall_files);
            found.push((isolate(&scheduled.name), result.map_err(CommandError::from)));
            sources.extend(source);
        }
        match found.pop_if(|_| !self.args.national) {
            Some((_, result)) => result?,
            None => drop(report::all_or_errors(found)?),
        }

        let reads =
            sources.iter().map(|(id, it)| self.api.earlier_opening(id, it.clone(), BlockChoice::Keep));
        let mut earlier: Vec<EarlierOpening> =
            stream::iter(Vec::from_iter(reads)).buffered(MAX_CONCURRENT_REQUESTS).try_collect().await?;
        let mut context = ImportContext {
            closes_at: self.args.closes_at,
            earlier: earlier.pop_if(|_| !self.args.national),
            venue_names: venue_names(self.listed),
            films: self.films.to_vec(),
            ..ImportContext::default()
        };
        let (content, kind) = match published {
            Some((status, PublishedOpening { content, bookings, stated })) => {
                context.closes_at = timestamp(&status["closes_at"]);
                context.stated = stated;
                (content, ImportTarget::Published(bookings))
            }
            None => (OpeningContent::default(), ImportTarget::Draft),
        };

        let files = self.schedule.files_for(
            &Vec::from_iter(venues.iter().map(|it| it.scheduled)),
            hall_files,
            answers,
        );
        let mut prepared = context.prepare(content, kind, &files, Timestamp::now())?;
        if !earlier.is_empty() {
            prepared.add_halls(&prepared.scheduled_halls(), earlier)?;
        }

        let others = venues.iter().flat_map(|venue| &venue.openings).filter(|other| other.opening != id);
        Ok(prepared.plan(others.cloned().collect())?)
    }

    /// Writes the answers that an import offers as this command takes them, because venues can have showings of one id.
    fn with_opening(&self, opening: &OpeningId, text: String) -> String {
        if self.args.national {
            return text;
        }
        ["--keep ", "--change "]
            .iter()
            .fold(text, |text, flag| text.replace(flag, &format!("{flag}{opening}/")))
    }

    fn title(&self, week: Option<&Venue<'_>>) -> String {
        let title = self.args.title.as_deref();
        match week {
            Some(venue) => format!("{} · {}", venue.scheduled.name, title.unwrap_or(self.args.name.as_str())),
            None => title.or(self.schedule.only_title()).unwrap_or(self.args.name.as_str()).to_owned(),
        }
    }

    async fn policy(&self, earlier: Option<&OpeningId>) -> Result<Value, CommandError> {
        if let Some(earlier) = earlier {
            return inherited_policy(self.api, earlier, &Value::Null).await;
        }

        let mut policy = self.api.default_policy().await?;
        if !self.args.national {
            policy["max_seats"] = PROGRAMME_MAX_SEATS.into();
        }
        Ok(policy)
    }

    /// Refuses times that differ from a published opening's. Either the flag is a correction, or staff have moved the sale.
    fn check_sale_times(&self, status: &Value) -> Result<(), PublishError> {
        let times = [
            ("--opens-at", self.args.opens_at, timestamp(&status["opens_at"])),
            ("--closes-at", self.args.closes_at, timestamp(&status["closes_at"])),
        ];
        let differing = times.into_iter().find(|(_, given, published)| given.is_some() && given != published);
        differing.map_or(Ok(()), |(flag, ..)| Err(PublishError::OtherSaleTime(flag)))
    }

    /// All new openings close together, so that a venue that is dark on the last day can still get a showing on it.
    fn set_sale_period(&self, publications: &mut [Publication]) -> Result<(), PublishError> {
        let mut drafts = Vec::from_iter(publications.iter_mut().filter_map(|it| match &mut it.change {
            Change::New(draft) => Some(draft),
            Change::Import(_) | Change::None => None,
        }));
        let Some(last_end) = drafts.iter().filter_map(|draft| end_of_last_day(draft)).max() else {
            return Ok(());
        };

        let opens_at = self.args.opens_at.ok_or(PublishError::NoStart)?;
        let closes_at = self.args.closes_at.unwrap_or(last_end);
        if closes_at <= opens_at {
            return Err(PublishError::EndsBeforeStart(closes_at));
        }
        for draft in &mut drafts {
            draft["opens_at"] = opens_at.to_string().into();
            draft["closes_at"] = closes_at.to_string().into();
        }
        Ok(())
    }
}

fn end_of_last_day(draft: &Value) -> Option<Timestamp> {
    let starts =
        draft["showings"].as_array()?.iter().filter_map(|it| Some((timestamp(&it["starts_at"])?, it)));
    let (start, showing) = starts.max_by_key(|(start, _)| *start)?;
    let zone = showing["time_zone"].as_str();
    business_day_end(business_day_at(start, zone), zone)
}

/// Gives each answer to the opening that it names, or else to the only one that has such a showing.
fn assign_answers(answers: Answers, targets: &mut [Target<'_>]) -> Result<(), PublishError> {
    let is_single = targets.len() == 1;
    for (is_kept, answer) in [(true, answers.keep), (false, answers.change)]
        .into_iter()
        .flat_map(|(kind, ids)| ids.into_iter().map(move |id| (kind, id)))
    {
        let (opening, showing) =
            answer.split_once('/').map_or((None, answer.as_str()), |(it, id)| (Some(it), id));
        let mut meant = targets.iter_mut().filter(|target| match opening {
            Some(opening) => target.id.as_str() == opening,
            None => is_single || target.has_showing(showing),
        });
        let (Some(Target { answers, .. }), None) = (meant.next(), meant.next()) else {
            return Err(PublishError::UnclearAnswer(isolate(&answer)));
        };
        if is_kept { &mut answers.keep } else { &mut answers.change }.push(showing.to_owned());
    }
    Ok(())
}
