//! `usher schedule`: imports a schedule file into an opening's JSON file, or into a published opening through the API,
//! and writes templates for it.

use std::collections::BTreeMap;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use axum::http::{Method, Request, StatusCode, header};
use clap::{Args, Subcommand};
use futures::{StreamExt, TryStreamExt, stream};
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use serde_json::{Map, Value, json};
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_import::schedule::{
    ImportFiles, ImportTarget, OpeningContent, ScheduleAnswers, ScheduleError, ScheduleImport,
    TemplateLanguage,
};
use usher_reach::fetch::{FetchError, Fetcher};
use usher_text::terminal::{fail, print};
use usher_text::text_file;
use uuid::Uuid;

const MAX_RESPONSE_BYTES: usize = 128 * 1024 * 1024;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);
const MAX_CONCURRENT_REQUESTS: usize = 8;

#[derive(Debug, Subcommand)]
pub(crate) enum ScheduleCommand {
    /// Preview the showings that a schedule adds or changes, and import them with --apply (see docs/run/import.md).
    ///
    /// Importing the same file again changes nothing. A showing is cancelled only with --remove-omitted, and only if
    /// nothing is sold. The operator key comes from the settings, e.g. USHER_AUTH__OPERATOR_KEY.
    Import(Box<ImportArgs>),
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
    /// URL of the usher server that hosts the opening.
    #[arg(long, requires = "opening")]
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
pub(crate) struct ImportArgs {
    #[command(flatten)]
    opening: OpeningArgs,
    /// Make the changes, instead of only listing them.
    #[arg(long)]
    apply: bool,
    #[command(flatten)]
    answers: ScheduleAnswers,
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
    #[error("{0}\nThe schedule may be imported in part. Run the same command again to import the rest.")]
    Interrupted(Box<Self>),
}

impl ScheduleCommand {
    pub(crate) async fn run(self, config: Config) -> ExitCode {
        let key = config.auth.operator_key;
        let result = match self {
            Self::Import(args) => match &args.opening.draft {
                Some(draft) => import_into_draft(draft, &args),
                None => import_into_published(key, &args).await,
            },
            Self::Template(args) => write_templates(key, &args).await,
        };
        result.map_or_else(|error| fail(&error.to_string()), |output| print(&output))
    }
}

fn output(import: &ScheduleImport, args: &ImportArgs) -> String {
    let outcome = match (import.is_empty(), args.apply) {
        (true, _) => "Nothing to import.",
        (false, true) => "Imported.",
        (false, false) => "Nothing was changed. Add --apply to import.",
    };
    format!("{}{outcome}\n", import.preview)
}

fn file_error(file: &Path, cause: impl std::fmt::Display) -> CommandError {
    CommandError::File(file.to_owned(), cause.to_string())
}

fn read_draft(file: &Path) -> Result<(Value, OpeningContent), CommandError> {
    let bytes = std::fs::read(file).map_err(|cause| file_error(file, cause))?;
    let text = text_file::decode(bytes).map_err(|cause| file_error(file, cause))?;
    let draft: Value = serde_json::from_str(&text).map_err(|cause| file_error(file, cause))?;
    let content = OpeningContent::from_draft(&draft).map_err(|cause| file_error(file, cause))?;
    Ok((draft, content))
}

async fn write_templates(key: SecretString, args: &TemplateArgs) -> Result<String, CommandError> {
    let content = match &args.opening.draft {
        Some(draft) => read_draft(draft)?.1,
        None => OpeningApi::new(&args.opening, key)?.content().await?.0,
    };
    let templates = content.templates(args.language, args.time_zone.as_deref(), Timestamp::now());
    let files = [("schedule.csv".to_owned(), templates.schedule)].into_iter().chain(templates.prices);
    let files = Vec::from_iter(files.map(|(name, text)| (args.directory.join(name), text)));
    if let Some((file, _)) = files.iter().find(|(file, _)| file.exists()) {
        return Err(file_error(file, "the file exists: choose another directory"));
    }
    std::fs::create_dir_all(&args.directory).map_err(|cause| file_error(&args.directory, cause))?;
    let mut output = String::new();
    for (file, text) in files {
        std::fs::write(&file, text).map_err(|cause| file_error(&file, cause))?;
        output += &format!("Wrote {}\n", file.display());
    }
    Ok(output)
}

fn import_into_draft(file: &Path, args: &ImportArgs) -> Result<String, CommandError> {
    let (mut draft, content) = read_draft(file)?;
    let import = content.import_into(ImportTarget::Draft, &args.files, &args.answers, Timestamp::now())?;
    let output = output(&import, args);
    if args.apply && !import.is_empty() {
        import.apply_to_draft(&mut draft)?;
        replace_file(file, &format!("{draft:#}\n")).map_err(|cause| file_error(file, cause))?;
    }
    Ok(output)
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
    let api = OpeningApi::new(&args.opening, key)?;
    let (content, bookings) = api.content().await?;
    let import = content.import_into(
        ImportTarget::Published(bookings),
        &args.files,
        &args.answers,
        Timestamp::now(),
    )?;
    let output = output(&import, args);
    if args.apply {
        api.apply(import).await.map_err(|error| CommandError::Interrupted(error.into()))?;
    }
    Ok(output)
}

#[derive(Deserialize)]
struct Sales {
    showings: Vec<ShowingSales>,
}

#[derive(Deserialize)]
struct ShowingSales {
    showing: String,
    bookings: u64,
    booked: u64,
    held: u64,
}

struct OpeningApi {
    fetcher: Fetcher,
    url: String,
    key: SecretString,
}

impl OpeningApi {
    fn new(args: &OpeningArgs, key: SecretString) -> Result<Self, CommandError> {
        let (url, opening) = args.url.as_ref().zip(args.opening.as_ref()).ok_or(CommandError::NoTarget)?;
        if key.expose_secret().is_empty() {
            return Err(CommandError::NoKey);
        }
        Ok(Self {
            fetcher: Fetcher::new()?,
            url: format!("{}/v1/openings/{opening}", url.trim_end_matches('/')),
            key,
        })
    }

    async fn send(&self, method: Method, path: &str, body: Option<Value>) -> Result<Value, CommandError> {
        let url = format!("{}{path}", self.url);
        let authorization = format!("Bearer {}", self.key.expose_secret());
        let mut request =
            Request::builder().method(method).uri(&url).header(header::AUTHORIZATION, authorization);
        if body.is_some() {
            request = request
                .header(header::CONTENT_TYPE, "application/json")
                .header("idempotency-key", Uuid::new_v4().to_string());
        }
        let request = request.body(body.map(|body| body.to_string()).unwrap_or_default().into())?;
        match self.fetcher.send(request, MAX_RESPONSE_BYTES, REQUEST_TIMEOUT).await {
            Ok((status, body)) if status.is_success() => Ok(serde_json::from_slice(&body)?),
            Ok((status, body)) => {
                let problem: Value = serde_json::from_slice(&body).unwrap_or_default();
                let cause = problem["detail"].as_str().or(problem["title"].as_str()).unwrap_or_default();
                Err(CommandError::Refused(url, status, cause.to_owned()))
            }
            Err(error) => Err(CommandError::Fetch(url, error)),
        }
    }

    /// Returns the opening, and the number of bookings of each showing.
    async fn content(&self) -> Result<(OpeningContent, BTreeMap<String, u64>), CommandError> {
        let mut listing = self.send(Method::GET, "/showings", None).await?;
        let showings =
            serde_json::from_value(listing.get_mut("showings").map(Value::take).unwrap_or_default())?;
        let mut content = OpeningContent { showings, ..OpeningContent::default() };
        for name in content.plans_in_use() {
            let plan = self.send(Method::GET, &format!("/plans/{name}"), None).await?;
            let plan = json!({"seating": plan["seating"], "details": plan["details"]});
            content.plans.insert(name, serde_json::from_value(plan)?);
        }
        let sales: Sales = serde_json::from_value(self.send(Method::GET, "/sales", None).await?)?;
        let bookings = sales.showings.iter().map(|it| (it.showing.clone(), it.bookings)).collect();
        let sold = sales.showings.into_iter().map(|it| (it.showing, it.booked + it.held));
        content.sold = sold.filter(|(_, seats)| *seats > 0).collect();
        Ok((content, bookings))
    }

    /// Applies the import. Existing showings are cancelled and changed before new ones are added, so that a new showing
    /// never overlaps one that has yet to move.
    async fn apply(&self, import: ScheduleImport) -> Result<(), CommandError> {
        let cancel = |id: &str| (id.to_owned(), Map::from_iter([("cancelled".to_owned(), true.into())]));
        let cancelled = import.removed_showings().map(cancel).collect();
        for (name, plan) in import.new_plans {
            self.send(Method::PUT, &format!("/plans/{name}"), Some(serde_json::to_value(plan)?)).await?;
        }
        for (method, showings) in [
            (Method::PATCH, cancelled),
            (Method::PATCH, import.changed_showings),
            (Method::PUT, import.new_showings),
        ] {
            let requests = stream::iter(showings).map(async |(id, body)| {
                self.send(method.clone(), &format!("/showings/{id}"), Some(body.into())).await
            });
            let responses: Vec<Value> = requests.buffered(MAX_CONCURRENT_REQUESTS).try_collect().await?;
            // Wait for the view, so that an immediately following import finds these showings. All `as_of` tokens are
            // from one partition and differ only in the trailing offset, so the latest one sorts last by length and
            // then by text.
            let tokens = responses.iter().filter_map(|response| response["as_of"].as_str());
            if let Some(as_of) = tokens.max_by_key(|token| (token.len(), *token)) {
                self.send(Method::GET, &format!("/showings?after={as_of}"), None).await?;
            }
        }
        Ok(())
    }
}
