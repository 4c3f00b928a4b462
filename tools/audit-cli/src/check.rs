//! `usher audit check`: every rule, from the log alone.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use clap::Args;
use serde::Serialize;
use usher_audit::evidence::Evidence;
use usher_audit::history::History;
use usher_audit::judge::Judge;
use usher_audit::referee::{DoubleBooking, Duplicate, Rule, Totals};
use usher_audit::words::{count, some};
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;
use usher_text::terminal;

use super::reading::{self, Read};
use super::screens::{Compared, Screens};
use super::{BROKEN, Failure, Source, evidence};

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
    #[arg(long, value_name = "URL", requires = "opening", conflicts_with = "evidence")]
    views: Option<String>,
    #[command(flatten)]
    evidence: evidence::Options,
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
    /// Records that belong to the checked openings.
    events: u64,
    totals: Totals,
    rules: Vec<Finding>,
    /// Showings that share an external id. Only a double booking fails the check.
    duplicates: Vec<Duplicate>,
    /// What people are shown, if that was asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    screens: Option<Compared>,
    #[serde(flatten)]
    compared: evidence::Compared,
    evidence: Evidence,
    /// Admissions that stopped early, as only releases before 0.4.0 may.
    short_admissions: u64,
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

pub(super) async fn run(config: &Config, options: Options) -> Result<ExitCode, Failure> {
    let (source, only) = (&options.source, options.opening.as_ref());
    let (read, screens, compared) = if let (Some(url), Some(opening)) = (&options.views, only) {
        let (read, screens) = compared(config, source, url, opening).await?;
        (read, screens, evidence::Compared::default())
    } else {
        let (read, compared) = evidence::read(config, source, only, &options.evidence, |_| {}).await?;
        (read, None, compared)
    };
    let openings = read.judge.openings().count();
    if let Some(opening) =
        options.opening.as_ref().filter(|_| openings == 0 && read.judge.referee.broken() == 0)
    {
        return Err(reading::no_records(&read.place, opening));
    }
    if let Some(as_of) = source.as_of.as_ref().filter(|_| openings == 0) {
        return Err(Failure::Asked(format!("{} has no opening before --as-of {as_of}", read.place)));
    }
    let duplicates = read.judge.referee.duplicates();
    let found = Findings {
        held: read.judge.referee.broken() == 0
            && duplicates.iter().all(|duplicate| duplicate.double_bookings.is_empty())
            && screens.as_ref().is_none_or(|screens| screens.differences.is_empty())
            && compared.differences().next().is_none(),
        log: read.place.clone(),
        as_of: as_of(&read),
        openings,
        records: read.judge.records,
        void: read.judge.void,
        events: read.judge.heads().map(|head| head.seq).sum(),
        totals: read.judge.referee.totals(),
        rules: findings(&read.judge),
        duplicates,
        screens,
        compared,
        evidence: read.judge.evidence.clone(),
        short_admissions: read.judge.referee.short_admissions(),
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

/// One check's line, with the first few of its failures.
fn line(says: &str, failures: u64, examples: &[String]) -> String {
    let mut text = match failures {
        0 => format!("  held    {says}\n"),
        times => format!("  BROKEN  {says} ({})\n", some(times, "violation", "violations")),
    };
    text.extend(examples.iter().take(EXAMPLES).map(|example| format!("            {example}\n")));
    text
}

fn comparison(says: &str, differences: &[String]) -> String {
    line(says, differences.len() as u64, differences)
}

fn list(names: &BTreeSet<String>) -> String {
    Vec::from_iter(names.iter().map(String::as_str)).join(", ")
}

fn evidence_text(found: &Findings) -> String {
    let mut text = String::new();
    for position in &found.evidence.excluded {
        text += &format!(
            "  WARNING the record at {position} was not checked: the organiser excluded it (writer.pass_over)\n"
        );
    }
    if found.evidence.legacy_records > 0 {
        let events = some(found.evidence.legacy_records, "event", "events");
        text +=
            &format!("  note    {events} came from usher 0.2 or older, so only that release's rules apply\n");
    }
    if found.short_admissions > 0 {
        let admissions = some(found.short_admissions, "admission", "admissions");
        text += &format!(
            "  note    {admissions} of usher 0.3 or older left slots free while visitors waited, as was allowed then\n"
        );
    }
    if let Some(published) = &found.compared.published {
        let checkpoints = some(published.checkpoints, "checkpoint", "checkpoints");
        let mut says = format!("the published heads are signed: {checkpoints}");
        if !published.origins.is_empty() {
            says += &format!(" of the log `{}`", list(&published.origins));
        }
        if !published.witnesses.is_empty() {
            says += &format!(", cosigned by {}", list(&published.witnesses));
        }
        text += &comparison(&says, &published.differences);
        if !published.unverified.is_empty() {
            let names = list(&published.unverified);
            text += &format!("  note    cosignatures of {names} were not verified: pass --witness-key\n");
        } else if published.witnesses.is_empty() {
            text += "  note    no witness cosigned: only copies that others saved show that nothing was signed anew\n";
        }
    }
    if let Some(checked) = &found.compared.receipts {
        let says = format!("the log matches the receipts: {} checked", count(checked.receipts));
        text += &comparison(&says, &checked.differences);
        if checked.skipped > 0 {
            let skipped = some(checked.skipped, "receipt is", "receipts are");
            text += &format!("  note    {skipped} of another opening or after --as-of\n");
        }
    }
    text + &match found.evidence.records {
        0 => "  note    without --published or --receipts, a rewritten or truncated log cannot be detected\n"
            .to_owned(),
        records => format!(
            "  note    the evidence covers {} of {}; later ones could have been changed or removed\n",
            count(records),
            some(found.events, "event", "events")
        ),
    }
}

fn text(found: &Findings, is_cut: bool) -> String {
    let mut text = if found.held { "Every rule held\n" } else { "A RULE WAS BROKEN\n" }.to_owned();
    text.extend(found.rules.iter().map(|finding| line(finding.says, finding.broken, &finding.examples)));
    text.extend(found.duplicates.iter().map(duplicate));
    if let Some(screens) = &found.screens {
        let (seats, tickets) =
            (some(screens.seats, "seat", "seats"), some(screens.tickets, "ticket", "tickets"));
        let says = format!("the screens show what the log says ({seats}, {tickets}, and the queue)");
        text += &comparison(&says, &screens.differences);
    }
    text += &evidence_text(found);
    let Totals { joined, admitted, entered, held, bookings, refunds, .. } = found.totals;
    text += &format!(
        "  {} ({} void) of {} in {}\n",
        some(found.records, "record", "records"),
        count(found.void),
        some(found.openings, "opening", "openings"),
        found.log
    );
    text += &format!(
        "  {} joined, {} admitted, {} entered; {} held, {}, {} without a booking\n",
        count(joined),
        count(admitted),
        count(entered),
        some(held, "seat", "seats"),
        some(bookings, "booking", "bookings"),
        some(refunds, "payment", "payments")
    );
    text += &format!("  checked as of {}\n", found.as_of);
    if is_cut {
        text += "  the file ends within a record: it was truncated, or is being written\n";
    }
    text
}
