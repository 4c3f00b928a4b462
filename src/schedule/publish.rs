//! `usher schedule publish`: publishes one schedule as an opening for each venue, or as one national opening.

mod planning;
mod report;
mod venues;

use std::path::PathBuf;

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use futures::{StreamExt, stream};
use secrecy::SecretString;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_import::schedule::ImportFiles;
use usher_import::schedule::chain::{ChainContext, ChainSchedule};
use usher_text::terminal::show;

use self::planning::{Change, Publication};
use super::api::{Api, MAX_CONCURRENT_REQUESTS};
use super::later_weeks::LaterWeekArgs;
use super::{CommandError, venue_names};

#[derive(Debug, Args)]
pub(crate) struct PublishArgs {
    /// URL of the usher server.
    #[arg(long)]
    url: String,
    /// The week's name, such as w11. Each opening's id ends with it.
    #[arg(long, value_name = "NAME")]
    name: OpeningId,
    /// When the sale starts, such as 2036-03-10T10:00:00+09:00. Not needed to correct what is published.
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    opens_at: Option<Timestamp>,
    /// When the sale ends. Defaults to the end of the schedule's last day.
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    closes_at: Option<Timestamp>,
    /// The title that fans see, after the venue's name in a week. Defaults to NAME, or to a national opening's only film.
    #[arg(long, value_parser = NonEmptyStringValueParser::new())]
    title: Option<String>,
    /// Publish one opening for all venues, with one queue. Its id is national-NAME.
    #[arg(long)]
    national: bool,
    /// A folder with plan files for the halls that usher does not know yet, named like Jeju/IMAX.csv.
    #[arg(long = "halls", id = "hall_folder", value_name = "FOLDER")]
    hall_folder: Option<PathBuf>,
    /// The earlier week of the venues where its id does not tell. `*` matches any text. Repeatable.
    #[arg(long, value_name = "PATTERN")]
    from: Vec<String>,
    /// Publish, instead of only showing the preview.
    #[arg(long)]
    apply: bool,
    /// Fail, and change nothing, if there is a warning.
    #[arg(long)]
    strict: bool,
    #[command(flatten)]
    later: LaterWeekArgs,
    #[command(flatten)]
    files: ImportFiles,
}

#[derive(Debug, thiserror::Error)]
pub(super) enum PublishError {
    #[error("nothing was published:\n{0}")]
    Invalid(String),
    #[error(
        "which opening is the earlier week: {0}?\n  name it with --from ID, or all of them with a pattern: --from '*-w10'"
    )]
    UnclearWeek(String),
    #[error("--from: `{0}` matches no opening that is only at one of the schedule's venues")]
    UnusedPattern(String),
    #[error("`{0}` is not a valid id for the opening: use a shorter --name")]
    InvalidId(String),
    #[error("say when the sale starts, as in --opens-at 2036-03-10T10:00:00+09:00")]
    NoStart,
    #[error(
        "the sale would end at {0}, which is not after --opens-at: check that time, and the schedule's dates"
    )]
    EndsBeforeStart(Timestamp),
    #[error(
        "the published sale has another time than {0}, and this command does not move a sale\n  move it under Rules in the console, or leave out {0}"
    )]
    OtherSaleTime(&'static str),
    #[error("`{0}` is not exactly one showing of the published openings: write it as OPENING/SHOWING")]
    UnclearAnswer(String),
    #[error(
        "{unfinished} of {total} openings are not finished; the others are.\n{causes}\nRun the same command again to finish them."
    )]
    Unfinished { unfinished: usize, total: usize, causes: String },
}

fn parse_time(text: &str) -> Result<Timestamp, &'static str> {
    Timestamp::parse_rfc3339(text)
        .map_err(|_| "expected a time with its offset, like 2036-03-10T10:00:00+09:00")
}

/// Checks all openings before it publishes the first.
pub(super) async fn run(key: SecretString, args: &PublishArgs) -> Result<String, CommandError> {
    let api = Api::new(&args.url, key)?;
    let listed = api.venues().await;
    let films = api.films().await?;
    let at_any_venue = match listed.first() {
        Some(first) => api.all_showings_at(&first.venue).await?,
        None => Vec::new(),
    };
    let context = ChainContext {
        venues: listed.iter().map(|it| it.venue.clone()).collect(),
        venue_names: venue_names(&listed),
        films: films.clone(),
        time_zone: at_any_venue.iter().find_map(|opening| opening.time_zone().cloned()),
    };
    let schedule = ChainSchedule::read(&args.files, args.hall_folder.as_deref(), context, Timestamp::now())?;

    let venues = venues::read(&api, &schedule.venues, args).await?;
    let planner = planning::Planner { api: &api, args, schedule: &schedule, listed: &listed, films: &films };
    let publications = planner.plan(&venues).await?;

    let preview = report::preview(&publications, &schedule.notes);
    if args.strict && publications.iter().any(|it| !it.warnings.is_empty()) {
        return Err(CommandError::Strict(preview.trim_end().to_owned()));
    }

    let pending = Vec::from_iter(publications.iter().filter(|it| !matches!(it.change, Change::None)));
    match (pending.is_empty(), args.apply) {
        (true, _) => Ok(format!("{preview}Nothing to publish.\n")),
        (false, false) => Ok(format!("{preview}Nothing was changed. Add --apply to publish.\n")),
        (false, true) => {
            show(&preview);
            apply(&api, &pending).await?;
            Ok("Published.\n".to_owned())
        }
    }
}

/// Goes on after a refusal, which concerns one opening. Stops if usher fails, because each further request would wait too.
async fn apply(api: &Api, pending: &[&Publication]) -> Result<(), PublishError> {
    let total = pending.len();
    let sending = Vec::from_iter(pending.iter().map(|it| async move { (*it, send(api, it).await) }));
    let mut results = stream::iter(sending).buffered(MAX_CONCURRENT_REQUESTS).enumerate();

    let mut finished = 0;
    let mut failures = Vec::new();
    while let Some((at, (publication, result))) = results.next().await {
        let outcome = if result.is_ok() { "published" } else { "FAILED" };
        show(&format!("[{}/{total}] {}: {outcome}\n", at + 1, publication.id));

        let Err(error) = result else {
            finished += 1;
            continue;
        };
        failures.push((publication.label(), error.to_string()));
        if !error.is_refusal() {
            break;
        }
    }

    if failures.is_empty() {
        return Ok(());
    }
    Err(PublishError::Unfinished { unfinished: total - finished, total, causes: report::failures(&failures) })
}

async fn send(api: &Api, publication: &Publication) -> Result<(), CommandError> {
    match &publication.change {
        Change::New(draft) => api.publish(&publication.id, draft).await,
        Change::Import(requests) => api.apply(&publication.id, requests).await,
        Change::None => Ok(()),
    }
}
