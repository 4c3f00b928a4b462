//! `usher schedule`: publishes a chain's schedule, imports one into an opening's JSON file or into a published opening,
//! writes templates for it, and changes standard prices.

mod api;
mod halls_from;
mod later_weeks;
mod parts;
mod publish;
mod reprice;

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use axum::http::StatusCode;
use clap::builder::NonEmptyStringValueParser;
use clap::{ArgGroup, Args, Subcommand};
use secrecy::SecretString;
use serde::Deserialize;
use serde_json::{Map, Value, json};
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_events::json;
use usher_events::time::Timestamp;
use usher_events::venues::name_key;
use usher_import::schedule::blocks::BlockChoice;
use usher_import::schedule::later_weeks::check_left_behind;
use usher_import::schedule::opening::{ImportContext, PlannedImport};
use usher_import::schedule::template::limits::{TemplateError, check_time_zone};
use usher_import::schedule::{ImportFiles, ImportTarget, OpeningContent, ScheduleError, TemplateLanguage};
use usher_outbound::fetch::FetchError;
use usher_text::bounded_file::{MAX_FILE_BYTES, read_bounded};
use usher_text::terminal::{fail, print};
use usher_text::text_file;
use usher_text::user_text::escape_line;

use self::api::{Api, ListedVenue, PublishedOpening};
use self::later_weeks::LaterWeekArgs;
use self::publish::PublishArgs;
use self::reprice::RepriceArgs;
use crate::default_policy::{PROGRAMME_MAX_SEATS, add_default_rules};

/// A larger draft is written without indentation, because a request to publish it may have at most 16 MiB.
const MAX_INDENTED_DRAFT_BYTES: usize = 15 * 1024 * 1024;
/// Far more than a policy or a time needs. It bounds their memory as a `Value`.
const MAX_DRAFT_FIELD_BYTES: usize = 256 * 1024;

#[derive(Debug, Subcommand)]
pub(crate) enum ScheduleCommand {
    /// Preview a chain's schedule, and publish an opening for each of its venues with --apply (see docs/run/chain.md).
    ///
    /// Each opening takes its halls, rules, standard prices and broken seats from its venue's latest earlier week.
    /// Running the command again finishes the week, and applies corrected rows as an import does. The operator key
    /// comes from the settings, e.g. USHER_AUTH__OPERATOR_KEY.
    Publish(Box<PublishArgs>),
    /// Preview the showings that a schedule adds or changes, and import them with --apply (see docs/run/import.md).
    ///
    /// Importing the same file again changes nothing. A showing is cancelled only with --remove-omitted, and only if
    /// nothing is sold. The operator key comes from the settings, e.g. USHER_AUTH__OPERATOR_KEY.
    Import(Box<ImportArgs>),
    /// Preview new standard prices for halls of published openings, and set them with --apply (see docs/run/prices.md).
    ///
    /// Only the upcoming showings that have the old standard prices change, and only their prices. Running the same
    /// command again changes nothing, or finishes an interrupted run.
    Reprice(Box<RepriceArgs>),
    /// Write an opening's halls, showings and prices as CSV files, to edit and import.
    Template(TemplateArgs),
}

#[derive(Debug, Args)]
struct OpeningArgs {
    /// A draft, as a JSON file: the body of `PUT /v1/openings/{opening}`.
    #[arg(long, value_name = "FILE", required_unless_present = "opening", conflicts_with = "opening")]
    draft: Option<PathBuf>,
    /// A published opening.
    #[arg(long, value_name = "ID", requires = "url")]
    opening: Option<OpeningId>,
    /// URL of the usher server that hosts the opening. An import into a draft uses it to check the other openings,
    /// and gives a draft without a `policy` the server's way of payment.
    #[arg(long)]
    url: Option<String>,
}

#[derive(Debug, Args)]
pub(crate) struct TemplateArgs {
    /// Directory for schedule.csv and the price tables. Existing files are never replaced.
    directory: PathBuf,
    #[command(flatten)]
    opening: OpeningArgs,
    /// Language of the headings.
    #[arg(long, default_value = "en")]
    language: TemplateLanguage,
    /// IANA time zone for showings that have none. Defaults to UTC.
    #[arg(long, value_name = "ZONE")]
    time_zone: Option<String>,
}

#[derive(Debug, Args)]
#[command(group(ArgGroup::new("hall_sources").args(["from", "halls_from"]).multiple(true)))]
pub(crate) struct ImportArgs {
    #[command(flatten)]
    opening: OpeningArgs,
    /// Make the changes, instead of only listing them.
    #[arg(long)]
    apply: bool,
    /// Fail, and change nothing, if there is a warning.
    #[arg(long)]
    strict: bool,
    /// Give the draft the halls, standard prices and rules of this opening. Halls that the draft has already only get
    /// its blocked seats.
    #[arg(long, value_name = "ID", requires = "url", conflicts_with = "opening")]
    from: Option<OpeningId>,
    /// Give the draft the halls that the schedule names, from the current openings whose ids match. `*` matches any
    /// text. A hall comes with its venue, region, time zone and blocked seats, but without prices. Repeatable.
    #[arg(long, value_name = "PATTERN", requires = "url", conflicts_with = "opening")]
    halls_from: Vec<String>,
    /// What to do with the seats that a plan blocks in the openings of --from and --halls-from. Seats that are out of
    /// service stay so.
    #[arg(long, requires = "hall_sources", default_value = "keep")]
    blocked_seats: BlockChoice,
    /// The region of a draft's showings that have none. With --url, it defaults to their venue's in other openings.
    /// With --from and a file that has one venue, it also replaces that venue's region.
    #[arg(long, value_name = "NAME", conflicts_with = "opening", value_parser = NonEmptyStringValueParser::new())]
    region: Option<String>,
    #[command(flatten)]
    later: LaterWeekArgs,
    #[command(flatten)]
    files: ImportFiles,
}

#[derive(Debug, thiserror::Error)]
enum CommandError {
    #[error(transparent)]
    Schedule(#[from] ScheduleError),
    #[error("{0}: {1}")]
    File(PathBuf, String),
    #[error("give --draft, or --opening with --url")]
    NoTarget,
    #[error("set USHER_AUTH__OPERATOR_KEY to an operator key")]
    NoKey,
    #[error("TLS: {0}")]
    Tls(#[from] rustls::Error),
    #[error("the URL or the operator key is not valid: {0}")]
    Request(#[from] axum::http::Error),
    #[error("{0}: {1}")]
    Fetch(String, FetchError),
    #[error("{0}: {1}: {2}")]
    Refused(String, StatusCode, String),
    #[error("the response is not usher's; check --url: {0}")]
    Response(#[from] serde_json::Error),
    #[error("--time-zone: {0}")]
    TimeZone(#[from] TemplateError),
    #[error("nothing was changed, because --strict allows no warnings\n  {}", .0.replace('\n', "\n  "))]
    Strict(String),
    #[error("--halls-from: no current opening's id matches `{0}`; check the pattern, and put it in quotes")]
    NoMatchingOpening(String),
    #[error("--halls-from: the key does not cover `{0}`; narrow the pattern, or use the head office's key")]
    UncoveredOpening(OpeningId),
    #[error("a hall would have two showings at once:{0}")]
    HallInUse(String),
    #[error("{0}\nA seat has just been held or booked. Run the command again to decide about its showing.")]
    JustSold(String),
    #[error("{0}\nNo showing was changed.")]
    NotApplied(Box<Self>),
    #[error("{0}\nRun the same command again to finish it.")]
    Interrupted(Box<Self>),
    #[error("`{0}`: {1}")]
    InOpening(OpeningId, ScheduleError),
    #[error("`{0}` has closed, so its standard prices cannot change; name the openings that are on sale")]
    Closed(OpeningId),
    #[error("{0}\nThe openings before it have the new prices: {1}.")]
    RepricedInPart(Box<Self>, String),
    #[error(transparent)]
    Publish(#[from] publish::PublishError),
}

impl CommandError {
    /// Whether usher refused one request, and may well accept those for other openings.
    fn is_refusal(&self) -> bool {
        match self {
            Self::HallInUse(_) | Self::JustSold(_) => true,
            Self::Refused(_, status, _) => status.is_client_error(),
            Self::NotApplied(cause) | Self::Interrupted(cause) => cause.is_refusal(),
            _ => false,
        }
    }
}

impl ScheduleCommand {
    pub(crate) async fn run(self, config: Config) -> ExitCode {
        let key = config.auth.operator_key;
        let result = match self {
            Self::Publish(args) => publish::run(key, &args).await,
            Self::Import(args) => match &args.opening.draft {
                Some(draft) => import_into_draft(key, draft, &args).await,
                None => import_into_published(key, &args).await,
            },
            Self::Reprice(args) => reprice::run(key, &args).await,
            Self::Template(args) => write_templates(key, &args).await,
        };
        result.map_or_else(|error| fail(&error.to_string()), |output| print(&output))
    }
}

fn warning_lines(warnings: &[String]) -> String {
    warnings.iter().map(|text| format!("warning: {text}\n")).collect()
}

fn check_strict(planned: &PlannedImport, args: &ImportArgs) -> Result<(), CommandError> {
    if args.strict && !planned.warnings.is_empty() {
        let warnings = warning_lines(&planned.warnings);
        return Err(CommandError::Strict(format!("{}{}", planned.import.preview, warnings.trim_end())));
    }
    Ok(())
}

fn output(planned: &PlannedImport, args: &ImportArgs) -> String {
    let preview = &planned.import.preview;
    let outcome = match (planned.is_empty(), args.apply) {
        (true, _) => "Nothing to import.",
        (false, true) => "Imported.",
        (false, false) => "Nothing was changed. Add --apply to import.",
    };
    // Scripts read the totals and the outcome from the last two lines.
    let (lines, totals) = preview.split_at(preview.trim_end().rfind('\n').map_or(0, |at| at + 1));
    format!("{lines}{}{totals}{outcome}\n", warning_lines(&planned.warnings))
}

fn timestamp(value: &Value) -> Option<Timestamp> {
    usher_events::time::rfc3339::deserialize(value.clone()).ok()
}

impl OpeningArgs {
    fn published(&self, key: SecretString) -> Result<(Api, &OpeningId), CommandError> {
        let (url, opening) = self.url.as_ref().zip(self.opening.as_ref()).ok_or(CommandError::NoTarget)?;
        Ok((Api::new(url, key)?, opening))
    }
}

fn file_error(file: &Path, cause: impl std::fmt::Display) -> CommandError {
    CommandError::File(file.to_owned(), cause.to_string())
}

fn read_draft(file: &Path) -> Result<(String, OpeningContent), CommandError> {
    let bytes = read_bounded(file, MAX_FILE_BYTES).map_err(|cause| file_error(file, cause))?;
    let text = text_file::decode(&bytes).map_err(|cause| file_error(file, cause))?;
    let content = OpeningContent::from_draft(&text).map_err(|cause| file_error(file, cause))?;
    Ok((text, content))
}

async fn write_templates(key: SecretString, args: &TemplateArgs) -> Result<String, CommandError> {
    check_time_zone(args.time_zone.as_deref())?;
    let zone = args.time_zone.as_deref();
    let templates = match &args.opening.draft {
        Some(draft) => read_draft(draft)?.1.templates(args.language, zone, Timestamp::now()),
        None => {
            let (api, opening) = args.opening.published(key)?;
            let PublishedOpening { content, stated, .. } = api.opening(opening).await?;
            let context = ImportContext { stated, ..ImportContext::default() };
            context.templates(content, args.language, zone, Timestamp::now())
        }
    };

    let files = [("schedule.csv".to_owned(), templates.schedule)].into_iter().chain(templates.prices);
    let files = Vec::from_iter(files.map(|(name, text)| (args.directory.join(name), text)));
    if let Some((file, _)) = files.iter().find(|(file, _)| file.exists()) {
        return Err(file_error(file, "the file exists: choose another directory"));
    }
    std::fs::create_dir_all(&args.directory).map_err(|cause| file_error(&args.directory, cause))?;
    let mut output = String::new();
    for (file, text) in files {
        std::fs::write(&file, text).map_err(|cause| file_error(&file, cause))?;
        output += &format!("Wrote {}\n", escape_line(file.display()));
    }
    Ok(output)
}

async fn import_into_draft(
    key: SecretString,
    file: &Path,
    args: &ImportArgs,
) -> Result<String, CommandError> {
    if args.apply && file.metadata().is_ok_and(|found| !found.is_file()) {
        return Err(file_error(file, "--apply rewrites the draft: give a regular file"));
    }

    // The whole draft takes many times its size as a `Value`, so it becomes one only to be rewritten.
    let (text, content) = read_draft(file)?;
    let field = |name| match json::member(&text, name).unwrap_or("null") {
        value if value.len() > MAX_DRAFT_FIELD_BYTES => {
            Err(file_error(file, format!("{name}: expected at most {MAX_DRAFT_FIELD_BYTES} bytes")))
        }
        value => serde_json::from_str::<Value>(value).map_err(|cause| file_error(file, cause)),
    };
    let mut policy = field("policy")?;
    let mut context =
        ImportContext { closes_at: timestamp(&field("closes_at")?), ..ImportContext::default() };
    let api = args.opening.url.as_ref().map(|url| Api::new(url, key)).transpose()?;
    let venues = match &api {
        Some(api) => api.venues().await,
        None => Vec::new(),
    };
    context.venue_names = venue_names(&venues);
    if let Some(api) = &api {
        context.films = api.films().await?;
    }

    if let Some((api, earlier)) = api.as_ref().zip(args.from.as_ref()) {
        context.earlier =
            Some(api.earlier_opening(earlier, api.halls(earlier).await?, args.blocked_seats).await?);
        context.region.clone_from(&args.region);
        policy = inherited_policy(api, earlier, &policy).await?;
    }
    if let Some(api) = api.as_ref().filter(|_| policy.is_null()) {
        policy = json!({"payment": api.default_policy().await?["payment"]});
    }

    let mut prepared = context.prepare(content, ImportTarget::Draft, &args.files, Timestamp::now())?;
    if let Some(api) = api.as_ref().filter(|_| !args.halls_from.is_empty()) {
        let scheduled = prepared.scheduled_halls();
        let openings =
            halls_from::read_openings(api, &args.halls_from, &scheduled, args.blocked_seats).await?;
        prepared.add_halls(&scheduled, openings)?;
    }

    let mut unchecked = Vec::new();
    let other_openings = match &api {
        Some(api) => api.other_openings(None, prepared.venues(), &mut unchecked).await,
        None => Vec::new(),
    };

    let mut planned = prepared.plan(other_openings)?;
    planned.warnings.splice(..0, unchecked);
    if let Some(api) = &api {
        check_left_behind(&args.later.left_behind(api, planned.later_weeks.iter().collect()).await?)?;
    }
    check_strict(&planned, args)?;

    let output = output(&planned, args);
    if args.apply && (!planned.is_empty() || args.region.is_some()) {
        let mut draft: Value = serde_json::from_str(&text).map_err(|cause| file_error(file, cause))?;
        draft["policy"] = if policy.is_null() { json!({}) } else { policy };
        planned.import.apply_to_draft(&mut draft)?;
        if args.from.is_none() {
            complete_policy(&mut draft, !args.halls_from.is_empty());
        }
        fill_regions(&mut draft, args.region.as_ref(), &venues);
        replace_file(file, &draft_text(&draft)).map_err(|cause| file_error(file, cause))?;
    }
    Ok(output)
}

/// A national onsale keeps the low seat limit, even if its showings have several titles.
fn complete_policy(draft: &mut Value, is_national: bool) {
    let showings = draft["showings"].as_array().into_iter().flatten();
    let film_count = BTreeSet::from_iter(showings.map(|showing| showing["title"].as_str())).len();

    let Some(policy) = draft["policy"].as_object_mut() else { return };
    add_default_rules(policy);
    if film_count > 1 && !is_national {
        policy.entry("max_seats").or_insert_with(|| PROGRAMME_MAX_SEATS.into());
    }
}

fn draft_text(draft: &Value) -> String {
    let indented = format!("{draft:#}\n");
    if indented.len() > MAX_INDENTED_DRAFT_BYTES { format!("{draft}\n") } else { indented }
}

fn venue_names(venues: &[ListedVenue]) -> BTreeMap<String, String> {
    venues.iter().filter_map(|it| Some((it.venue.clone(), it.venue_name.clone()?))).collect()
}

fn fill_regions(draft: &mut Value, stated: Option<&String>, venues: &[ListedVenue]) {
    let by_venue =
        BTreeMap::from_iter(venues.iter().filter_map(|it| Some((name_key(&it.venue), it.region.clone()?))));

    let showings = draft["showings"].as_array_mut().into_iter().flatten();
    for showing in showings.filter(|showing| showing["region"].is_null()) {
        if let Some(region) = stated.or_else(|| by_venue.get(&name_key(showing["venue"].as_str()?))) {
            showing["region"] = region.as_str().into();
        }
    }
}

/// Returns the earlier opening's rules, overridden by the draft's `own`. Phases are left out, because they have dates.
async fn inherited_policy(api: &Api, earlier: &OpeningId, own: &Value) -> Result<Value, CommandError> {
    let mut policy = Map::deserialize(&api.read(earlier, "/policy").await?["policy"])?;
    policy.remove("phases");
    policy.extend(own.as_object().cloned().unwrap_or_default());
    Ok(policy.into())
}

/// Replaces `file` atomically, so that a full disk cannot destroy the draft.
fn replace_file(file: &Path, text: &str) -> std::io::Result<()> {
    let file = file.canonicalize()?;
    let mut replacement = tempfile::NamedTempFile::new_in(file.parent().unwrap_or(&file))?;
    replacement.write_all(text.as_bytes())?;
    replacement.as_file().set_permissions(file.metadata()?.permissions())?;
    replacement.persist(&file)?;
    Ok(())
}

async fn import_into_published(key: SecretString, args: &ImportArgs) -> Result<String, CommandError> {
    let (api, opening) = args.opening.published(key)?;
    let status = api.read(opening, "?compact=true").await?;
    let PublishedOpening { mut content, bookings, stated } = api.opening(opening).await?;
    content.rehearsal = status["rehearsal"] == true;

    let closes_at = timestamp(&status["closes_at"]);
    let context = ImportContext {
        closes_at,
        stated,
        venue_names: venue_names(&api.venues().await),
        films: api.films().await?,
        ..ImportContext::default()
    };
    let target = ImportTarget::Published(bookings);
    let prepared = context.prepare(content, target, &args.files, Timestamp::now())?;
    let mut unchecked = Vec::new();
    let other_openings = api.other_openings(Some(opening), prepared.venues(), &mut unchecked).await;

    let mut planned = prepared.plan(other_openings)?;
    planned.warnings.splice(..0, unchecked);
    check_left_behind(&args.later.left_behind(&api, planned.later_weeks.iter().collect()).await?)?;
    check_strict(&planned, args)?;

    if args.apply {
        api.apply(opening, &planned.requests).await?;
    }
    Ok(output(&planned, args))
}
