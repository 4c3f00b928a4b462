//! `usher audit check`: every rule, from the log alone.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use clap::Args;
use serde::Serialize;
use usher_audit::history::History;
use usher_audit::judge::Judge;
use usher_audit::referee::{DoubleBooking, Duplicate, Rule, Totals};
use usher_audit::words::{count, some};
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;
use usher_text::terminal;

use super::checkpoints::Published;
use super::reading::{self, Read};
use super::screens::{Compared, Screens};
use super::{BROKEN, Failure, Source};

/// So much of what broke is told for each rule.
const EXAMPLES: usize = 5;
/// How long the log may take to have what is shown.
const CATCHES_UP_WITHIN: Duration = Duration::from_secs(10);

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    source: Source,
    /// Check only this opening.
    #[arg(long, value_name = "ID")]
    opening: Option<OpeningId>,
    /// Also fetch the opening's queue and all its seats from the usher at this URL, and compare them with the log
    /// at the same position.
    #[arg(long, value_name = "URL", requires = "opening")]
    views: Option<String>,
    /// Also compare the log with the heads and checkpoints published in this directory, and with any saved copies
    /// placed next to them.
    #[arg(long, value_name = "DIR", conflicts_with = "views")]
    published: Option<PathBuf>,
    /// Also write the findings as JSON; `-` for standard output instead of text.
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
}

/// What was found.
#[derive(Debug, Serialize)]
struct Findings {
    held: bool,
    log: String,
    as_of: String,
    openings: usize,
    records: u64,
    void: u64,
    totals: Totals,
    rules: Vec<Finding>,
    /// Showings that share an external id. Only a double booking fails the check.
    duplicates: Vec<Duplicate>,
    /// What people are shown, if that was asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    screens: Option<Compared>,
    /// What was published of the log, if that was asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    published: Option<Checkpoints>,
}

/// Checkpoints that others may have kept.
#[derive(Debug, Serialize)]
struct Checkpoints {
    heads: usize,
    checkpoints: usize,
    /// Those that are not of these heads, or not signed.
    differences: Vec<String>,
}

impl Checkpoints {
    fn of(folder: &Path, published: &Published) -> Result<Self, Failure> {
        let keys = Published::keys(folder).map_err(Failure::asked)?;
        let files = Published::checkpoints(folder).map_err(Failure::asked)?;
        let differs = |file: &PathBuf| published.verify(file, &keys).err().map(|why| why.to_string());
        let differences = files.iter().filter_map(differs).collect();
        Ok(Self { heads: published.heads.len(), checkpoints: files.len(), differences })
    }
}

#[derive(Debug, Serialize)]
struct Finding {
    rule: Rule,
    says: &'static str,
    broken: u64,
    examples: Vec<String>,
}

fn findings(judge: &Judge) -> Vec<Finding> {
    let mut examples: BTreeMap<Rule, Vec<String>> = BTreeMap::new();
    for violation in judge.referee.violations() {
        let examples = examples.entry(violation.broken.rule()).or_default();
        if examples.len() < EXAMPLES {
            examples.push(violation.to_string());
        }
    }
    let finding = |rule: Rule| Finding {
        rule,
        says: rule.says(),
        broken: judge.referee.broken_of(rule),
        examples: examples.remove(&rule).unwrap_or_default(),
    };
    Rule::ALL.into_iter().map(finding).collect()
}

/// Reads the log, which must say what was published of it.
async fn judged(config: &Config, options: &Options, published: Option<&Published>) -> Result<Read, Failure> {
    let told = published.into_iter().flat_map(|published| published.heads.iter().cloned());
    let (source, only) = (&options.source, options.opening.as_ref());
    let mut read = reading::read_with(config, source, only, told, |_| {}).await?;
    // What was published later is behind the position that was asked for.
    if source.as_of.is_some() {
        read.judge.compare_told()
    } else {
        read.judge.end()
    }
    Ok(read)
}

pub(super) async fn run(config: &Config, options: Options) -> Result<ExitCode, Failure> {
    let published = options.published.as_deref().map(Published::read).transpose().map_err(Failure::asked)?;
    let (read, screens) = match (&options.views, &options.opening) {
        (Some(url), Some(opening)) => compared(config, &options.source, url, opening).await?,
        _ => (judged(config, &options, published.as_ref()).await?, None),
    };
    let published = match (&options.published, &published) {
        (Some(folder), Some(published)) => Some(Checkpoints::of(folder, published)?),
        _ => None,
    };
    let openings = read.judge.openings().count();
    if let Some(opening) = options.opening.as_ref().filter(|_| openings == 0) {
        return Err(Failure::Asked(format!("{} has no records of opening `{opening}`", read.place)));
    }
    let duplicates = read.judge.referee.duplicates();
    let found = Findings {
        held: read.judge.referee.broken() == 0
            && duplicates.iter().all(|duplicate| duplicate.double_bookings.is_empty())
            && screens.as_ref().is_none_or(|screens| screens.differences.is_empty())
            && published.as_ref().is_none_or(|published| published.differences.is_empty()),
        log: read.place.clone(),
        as_of: as_of(&read),
        openings,
        records: read.judge.records,
        void: read.judge.void,
        totals: read.judge.referee.totals(),
        rules: findings(&read.judge),
        duplicates,
        screens,
        published,
    };
    if !super::write_json(&found, options.json.as_deref())? {
        terminal::say(&text(&found, read.is_cut));
    }
    Ok(if found.held { ExitCode::SUCCESS } else { BROKEN.into() })
}

/// Reads the log, and what is shown of it; then what the log got meanwhile.
async fn compared(
    config: &Config,
    source: &Source,
    url: &str,
    opening: &OpeningId,
) -> Result<(Read, Option<Compared>), Failure> {
    let mut opened = reading::Opened::new(config, source, Some(opening))?;
    let mut history = History::default();
    while opened.more(None, &mut |seen| reading::note(&mut history, seen)).await? {}
    let screens = Screens::ask(url, opening.as_str(), &history).await?;
    let until = Instant::now() + CATCHES_UP_WITHIN;
    while !opened.has(history.partition, screens.newest(history.partition)) {
        if !opened.more(None, &mut |seen| reading::note(&mut history, seen)).await? {
            if Instant::now() > until {
                return Err(Failure::Asked(format!(
                    "{url} shows data that is not in this log: check that it is the right log"
                )));
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }
    Ok((opened.ended()?, Some(screens.compare(&history))))
}

fn as_of(read: &Read) -> String {
    let written = read.positions.iter().filter(|(_, position)| *position > 0);
    AsOf::several(written.copied().collect()).to_string()
}

fn duplicate(Duplicate { external_id, showings, double_bookings }: &Duplicate) -> String {
    let showings: Vec<String> = showings.iter().map(ToString::to_string).collect();
    let shared = format!("showings share the external id `{external_id}`: {}", showings.join(", "));
    if double_bookings.is_empty() {
        return format!("  WARNING {shared}; each of them can sell the same seat\n");
    }
    let seats = some(double_bookings.len(), "seat was", "seats were");
    let mut text = format!("  BROKEN  {shared}; {seats} booked twice\n");
    for DoubleBooking { seat, since, showings: [first, second] } in double_bookings.iter().take(EXAMPLES) {
        text +=
            &format!("            seat {seat} was booked in {second} at {since}, while booked in {first}\n");
    }
    text
}

fn text(found: &Findings, is_cut: bool) -> String {
    let mut text = match found.held {
        true => "Every rule held\n".to_owned(),
        false => "A RULE WAS BROKEN\n".to_owned(),
    };
    for finding in &found.rules {
        text += &match finding.broken {
            0 => format!("  held    {}\n", finding.says),
            times => format!("  BROKEN  {} ({})\n", finding.says, some(times, "time", "times")),
        };
        for example in &finding.examples {
            text += &format!("            {example}\n");
        }
    }
    text.extend(found.duplicates.iter().map(duplicate));
    if let Some(screens) = &found.screens {
        let (seats, tickets) =
            (some(screens.seats, "seat", "seats"), some(screens.tickets, "ticket", "tickets"));
        text += &match screens.differences.len() {
            0 => format!("  held    the screens show what the log says ({seats}, {tickets}, and the line)\n"),
            times => {
                format!("  BROKEN  the screens show what the log says ({})\n", some(times, "time", "times"))
            }
        };
        for difference in screens.differences.iter().take(EXAMPLES) {
            text += &format!("            {difference}\n");
        }
    }
    if let Some(published) = &found.published {
        let heads = some(published.heads, "position", "positions");
        let (kept, broken) = (published.checkpoints, published.differences.len());
        let says = "the checkpoints are of what was published";
        text += &match broken {
            0 => format!("  held    {says} ({} of {heads})\n", some(kept, "checkpoint", "checkpoints")),
            times => format!("  BROKEN  {says} ({})\n", some(times, "time", "times")),
        };
        for difference in &published.differences {
            text += &format!("            {difference}\n");
        }
    }
    let Totals { joined, admitted, entered, held, bookings, refunds, .. } = found.totals;
    text += &format!(
        "  {} and {} that count for nobody, of {} in {}\n",
        some(found.records - found.void, "record", "records"),
        count(found.void),
        some(found.openings, "opening", "openings"),
        found.log
    );
    text += &format!(
        "  {} joined, {} were called, {} came in; {} held, {} booked, {} must go back\n",
        count(joined),
        count(admitted),
        count(entered),
        some(held, "seat was", "seats were"),
        some(bookings, "payment", "payments"),
        count(refunds)
    );
    text += &format!("  checked as of {}\n", found.as_of);
    if is_cut {
        text += "  the file ends within a record: it was cut off there, or is being written\n";
    }
    text
}
