//! `usher audit check`: checks every rule, using only the log.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use clap::Args;
use serde::Serialize;
use usher_audit::evidence::Evidence;
use usher_audit::formatting::{count_with_noun, format_count};
use usher_audit::history::History;
use usher_audit::rule_checker::overlaps::{OverlappingShowings, overlapping_showings};
use usher_audit::rule_checker::{AuditTotals, DoubleBooking, DuplicateShowings, Rule};
use usher_audit::validation::LogValidator;
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;
use usher_text::terminal;
use usher_text::user_text::{escape_line, isolate};

use super::reading::{self, ReadResult};
use super::views::{ViewComparison, ViewSnapshot};
use super::{AuditError, EXIT_VIOLATION, LogOptions, evidence};

/// Maximum number of example violations printed per rule.
const MAX_EXAMPLES_PER_RULE: usize = 5;
/// How long to wait for the log to reach the position that the views report.
const LOG_CATCH_UP_TIMEOUT: Duration = Duration::from_secs(10);

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    source: LogOptions,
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
    /// Also fail on a warning, except an overlap within one opening.
    #[arg(long)]
    strict: bool,
}

/// Something that breaks no rule, but is probably a mistake. Later releases may add kinds.
#[derive(Debug, Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
enum Warning {
    OverlappingShowings(OverlappingShowings),
}

/// The results of `usher audit check`, which are also its JSON output.
#[derive(Debug, Serialize)]
struct CheckFindings {
    held: bool,
    /// Whether the check fails only because a required witness has cosigned nothing.
    #[serde(skip)]
    is_only_unwitnessed: bool,
    log: String,
    as_of: String,
    openings: usize,
    records: u64,
    void: u64,
    /// Number of records that belong to the checked openings.
    events: u64,
    totals: AuditTotals,
    rules: Vec<RuleFinding>,
    /// Showings that share an external id. They fail the check only if a seat is booked in two of them.
    duplicates: Vec<DuplicateShowings>,
    warnings: Vec<Warning>,
    /// The comparison of the views with the log, if `--views` was given.
    #[serde(skip_serializing_if = "Option::is_none")]
    screens: Option<ViewComparison>,
    #[serde(flatten)]
    compared: evidence::EvidenceResults,
    evidence: Evidence,
    /// Number of admissions that stopped before the seat window was full, which only releases before 0.4.0
    /// were allowed to do.
    short_admissions: u64,
}

#[derive(Debug, Serialize)]
struct RuleFinding {
    rule: Rule,
    says: &'static str,
    broken: u64,
    examples: Vec<String>,
}

fn rule_findings(validator: &LogValidator) -> Vec<RuleFinding> {
    let mut examples: BTreeMap<Rule, Vec<String>> = BTreeMap::new();
    for violation in validator.referee.violations() {
        let examples = examples.entry(violation.broken.rule()).or_default();
        if examples.len() < MAX_EXAMPLES_PER_RULE {
            examples.push(violation.to_string());
        }
    }
    let finding = |rule: Rule| RuleFinding {
        rule,
        says: rule.description(),
        broken: validator.referee.violations_of_rule(rule),
        examples: examples.remove(&rule).unwrap_or_default(),
    };
    Rule::ALL.into_iter().map(finding).collect()
}

pub(super) async fn run(config: &Config, options: Options) -> Result<ExitCode, AuditError> {
    let source = &options.source;
    let only = options.opening.as_ref();
    let (mut read, screens, compared) = if let (Some(url), Some(opening)) = (&options.views, only) {
        let (read, screens) = compare_views_with_log(config, source, url, opening).await?;
        (read, screens, evidence::EvidenceResults::default())
    } else {
        let (read, compared) = evidence::read(config, source, only, &options.evidence, |_| {}).await?;
        (read, None, compared)
    };

    let openings = read.validator.openings().count();
    if let Some(opening) =
        options.opening.as_ref().filter(|_| openings == 0 && read.validator.referee.violation_count() == 0)
    {
        return Err(reading::no_records_error(&read.location, opening));
    }
    if let Some(as_of) = source.as_of.as_ref().filter(|_| openings == 0) {
        return Err(AuditError::Asked(format!("{} has no opening before --as-of {as_of}", read.location)));
    }

    if only.is_some() {
        reading::compare_with_other_openings(config, source, &mut read.validator).await?;
    }

    let duplicates = read.validator.referee.duplicates();
    let overlaps = overlapping_showings(&read.validator.referee);
    // Released scripts expect `--strict` to pass an overlap within one opening.
    let fails_strict = !duplicates.is_empty() || overlaps.iter().any(OverlappingShowings::spans_openings);

    let is_log_valid = read.validator.referee.violation_count() == 0
        && duplicates.iter().all(|duplicate| duplicate.double_bookings.is_empty())
        && screens.as_ref().is_none_or(|screens| screens.differences.is_empty())
        && compared.receipts.as_ref().is_none_or(|receipts| receipts.differences.is_empty());

    let found = CheckFindings {
        held: is_log_valid && compared.differences().next().is_none(),
        is_only_unwitnessed: is_log_valid
            && compared.published.as_ref().is_some_and(evidence::CheckedCheckpoints::only_lacks_cosignatures),
        log: read.location.clone(),
        as_of: format_position_reached(&read),
        openings,
        records: read.validator.records,
        void: read.validator.void,
        events: read.validator.heads().map(|head| head.seq).sum(),
        totals: read.validator.referee.totals(),
        rules: rule_findings(&read.validator),
        duplicates,
        warnings: overlaps.into_iter().map(Warning::OverlappingShowings).collect(),
        screens,
        compared,
        evidence: read.validator.evidence.clone(),
        short_admissions: read.validator.referee.short_admissions(),
    };

    if !super::write_json(&found, options.json.as_deref())? {
        terminal::show(&findings_text(&found, read.is_truncated));
    }

    Ok(if found.held && !(options.strict && fails_strict) {
        ExitCode::SUCCESS
    } else {
        EXIT_VIOLATION.into()
    })
}

/// Reads the log, fetches the views, reads on until the log reaches the views' position, and compares the
/// views with the log.
async fn compare_views_with_log(
    config: &Config,
    source: &LogOptions,
    url: &str,
    opening: &OpeningId,
) -> Result<(ReadResult, Option<ViewComparison>), AuditError> {
    let mut opened = reading::LogReader::new(config, source, Some(opening))?;
    let mut history = History::default();
    while opened.validate_next_batch(None, &mut |seen| reading::apply_to_history(&mut history, seen)).await? {
    }

    let screens = ViewSnapshot::fetch(url, opening.as_str(), &history).await?;
    let until = Instant::now() + LOG_CATCH_UP_TIMEOUT;
    while !opened.has_reached(history.partition, screens.newest_position(history.partition)) {
        if !opened
            .validate_next_batch(None, &mut |seen| reading::apply_to_history(&mut history, seen))
            .await?
        {
            if Instant::now() > until {
                return Err(AuditError::Asked(format!(
                    "{url} shows data that is not in this log: check that it is the right log"
                )));
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    Ok((opened.finish()?, Some(screens.compare(&history))))
}

fn format_position_reached(read: &ReadResult) -> String {
    let written = read.positions.iter().filter(|(_, position)| *position > 0);
    AsOf::several(written.copied().collect()).to_string()
}

fn duplicate_showings_text(
    DuplicateShowings { external_id, showings, double_bookings }: &DuplicateShowings,
) -> String {
    let showings: Vec<String> = showings.iter().map(ToString::to_string).collect();
    let shared =
        format!("showings share the external id `{}`: {}", isolate(external_id), showings.join(", "));
    if double_bookings.is_empty() {
        return format!("  WARNING {shared}; each of them can sell the same seat\n");
    }
    let seats = count_with_noun(double_bookings.len(), "seat was", "seats were");
    let mut text = format!("  BROKEN  {shared}; {seats} booked twice\n");
    for DoubleBooking { seat, since, showings: [first, second], .. } in
        double_bookings.iter().take(MAX_EXAMPLES_PER_RULE)
    {
        let seat = isolate(seat);
        text +=
            &format!("            seat {seat} was booked in {second} at {since}, while booked in {first}\n");
    }
    text
}

fn warning_text(Warning::OverlappingShowings(overlap): &Warning) -> String {
    let OverlappingShowings { venue, hall, starts_at, showings, seats_booked_twice } = overlap;
    let venue = venue.as_ref().map(|venue| format!(" of `{}`", isolate(venue))).unwrap_or_default();
    let hall = isolate(hall);
    let showings: Vec<_> = showings.iter().map(ToString::to_string).collect();
    let examples: Vec<_> = seats_booked_twice.iter().take(MAX_EXAMPLES_PER_RULE).map(isolate).collect();
    let consequence = match seats_booked_twice.len() {
        0 => "each of them can sell the same seat".to_owned(),
        count => {
            let more = if count > examples.len() { ", ..." } else { "" };
            format!(
                "{} booked twice: {}{more}",
                count_with_noun(count, "seat is", "seats are"),
                examples.join(", ")
            )
        }
    };
    format!(
        "  WARNING showings overlap in `{hall}`{venue} at {starts_at}: {}; {consequence}\n",
        showings.join(", ")
    )
}

/// Formats the result of one check, with its first few failures.
fn result_line(says: &str, failures: u64, examples: &[String]) -> String {
    let mut text = match failures {
        0 => format!("  held    {says}\n"),
        times => format!("  BROKEN  {says} ({})\n", count_with_noun(times, "violation", "violations")),
    };
    text.extend(
        examples
            .iter()
            .take(MAX_EXAMPLES_PER_RULE)
            .map(|example| format!("            {}\n", escape_line(example))),
    );
    text
}

fn comparison_line(says: &str, differences: &[String]) -> String {
    result_line(says, differences.len() as u64, differences)
}

fn join_names(names: &BTreeSet<String>) -> String {
    Vec::from_iter(names.iter().map(isolate)).join(", ")
}

fn evidence_text(found: &CheckFindings) -> String {
    let mut text = String::new();
    for position in &found.evidence.excluded {
        text += &format!(
            "  WARNING the record at {position} was not checked: the organiser excluded it (writer.pass_over)\n"
        );
    }
    if found.evidence.legacy_records > 0 {
        let events = count_with_noun(found.evidence.legacy_records, "event", "events");
        text +=
            &format!("  note    {events} came from usher 0.2 or older, so only that release's rules apply\n");
    }
    if found.short_admissions > 0 {
        let admissions = count_with_noun(found.short_admissions, "admission", "admissions");
        text += &format!(
            "  note    {admissions} of usher 0.3 or older left slots free while visitors waited, as was allowed then\n"
        );
    }

    if let Some(published) = &found.compared.published {
        let checkpoints = count_with_noun(published.checkpoints, "checkpoint", "checkpoints");
        let mut says = format!("the published heads are signed: {checkpoints}");
        if !published.origins.is_empty() {
            says += &format!(" of the log `{}`", join_names(&published.origins));
        }
        if !published.witnesses.is_empty() {
            says += &format!(", cosigned by {}", join_names(&published.witnesses));
        }
        if published.only_lacks_cosignatures() {
            text += &comparison_line(&says, &[]);
            text.extend(published.differences.iter().map(|absence| {
                format!(
                    "  MISSING {}: check the key, and that `usher audit watch` reaches the witness\n",
                    escape_line(absence)
                )
            }));
        } else {
            text += &comparison_line(&says, &published.differences);
        }
        if !published.unverified.is_empty() {
            let names = join_names(&published.unverified);
            text += &format!("  note    cosignatures of {names} were not verified: pass --witness-key\n");
        }
    }

    if let Some(checked) = &found.compared.receipts {
        let says = format!("the log matches the receipts: {} checked", format_count(checked.receipts));
        text += &comparison_line(&says, &checked.differences);
        if checked.skipped > 0 {
            let skipped = count_with_noun(checked.skipped, "receipt is", "receipts are");
            text += &format!("  note    {skipped} of another opening or after --as-of\n");
        }
    }

    if found.evidence.records > 0 && found.evidence.witnesses.is_empty() {
        text +=
            "  note    no verified witness cosigned: a log that was rewritten and signed anew would pass\n";
    }
    text + &match found.evidence.records {
        0 => "  note    without --published or --receipts, a rewritten or truncated log cannot be detected\n"
            .to_owned(),
        records => format!(
            "  note    the evidence covers {} of {}; later ones could have been changed or removed\n",
            format_count(records),
            count_with_noun(found.events, "event", "events")
        ),
    }
}

fn findings_text(found: &CheckFindings, is_truncated: bool) -> String {
    let verdict = if found.held {
        "Every rule held"
    } else if found.is_only_unwitnessed {
        "NOT WITNESSED: no violation was found, but a required cosignature is missing"
    } else {
        "A RULE WAS BROKEN"
    };

    let mut text = format!("{verdict}\n");
    text.extend(
        found.rules.iter().map(|finding| result_line(finding.says, finding.broken, &finding.examples)),
    );
    text.extend(found.duplicates.iter().map(duplicate_showings_text));
    text.extend(found.warnings.iter().map(warning_text));

    if let Some(screens) = &found.screens {
        let seats = count_with_noun(screens.seats, "seat", "seats");
        let tickets = count_with_noun(screens.tickets, "ticket", "tickets");
        let says = format!("the screens show what the log says ({seats}, {tickets}, and the queue)");
        text += &comparison_line(&says, &screens.differences);
    }
    text += &evidence_text(found);

    let AuditTotals { joined, admitted, entered, held, bookings, refunds, .. } = found.totals;
    text += &format!(
        "  {} of {}, among {} ({} void) in {}\n",
        count_with_noun(found.events, "event", "events"),
        count_with_noun(found.openings, "opening", "openings"),
        count_with_noun(found.records, "record", "records"),
        format_count(found.void),
        found.log
    );
    text += &format!(
        "  {} joined, {} admitted, {} entered; {} held, {}, {} without a booking\n",
        format_count(joined),
        format_count(admitted),
        format_count(entered),
        count_with_noun(held, "seat", "seats"),
        count_with_noun(bookings, "booking", "bookings"),
        count_with_noun(refunds, "payment", "payments")
    );

    text += &format!("  checked as of {}\n", found.as_of);
    if is_truncated {
        text += "  the file ends within a record: it was truncated, or is being written\n";
    }
    text
}
