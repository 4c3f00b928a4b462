//! `usher audit report`: writes an opening's audit report as a single HTML page or as JSON.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use usher_audit::history::History;
use usher_audit::report::{Report, ReportOptions};
use usher_audit::rule_checker::Rule;
use usher_audit::validation::RecordClass;
use usher_config::Config;
use usher_events::time::Timestamp;
use usher_text::terminal;
use usher_text::user_text::escape_line;

use super::{AuditError, EXIT_VIOLATION, Lang, OpeningOptions, evidence, reading};

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    of: OpeningOptions,
    #[command(flatten)]
    evidence: evidence::Options,
    /// Write the HTML report to this file.
    #[arg(long, value_name = "FILE", required_unless_present = "json")]
    html: Option<PathBuf>,
    /// Write the report's figures as JSON; `-` for standard output.
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
    /// Report language.
    #[arg(long, value_enum, default_value = "en")]
    lang: Lang,
    /// Include free text typed by staff, such as reasons and messages, which can contain names.
    #[arg(long)]
    include_reasons: bool,
    /// Count unpaid bookings as never collected if their showing ended by this time, e.g. `2026-12-16T02:00:00+09:00`.
    /// Default: now, or the time of the last record with `--as-of` or an extract.
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    at: Option<Timestamp>,
}

fn parse_time(text: &str) -> Result<Timestamp, &'static str> {
    Timestamp::parse_rfc3339(text)
        .map_err(|_| "expected a time with its offset, such as 2026-12-16T02:00:00+09:00")
}

pub(super) async fn run(config: &Config, options: Options) -> Result<ExitCode, AuditError> {
    let OpeningOptions { source, opening, .. } = &options.of;
    let mut history = History::default();
    // Part of a log may lack later payments, so it says nothing about the present.
    let is_whole_log = source.as_of.is_none() && reading::open_if_extract(config, source)?.is_none();
    let now = options.at.or_else(|| is_whole_log.then(Timestamp::now));

    let note = |seen: &RecordClass<'_>| reading::apply_to_history(&mut history, seen);
    let (mut read, compared) = evidence::read(config, source, Some(opening), &options.evidence, note).await?;
    if history.records == 0 {
        return Err(reading::no_records_error(&read.location, opening));
    }
    reading::compare_with_other_openings(config, source, &mut read.validator).await?;
    read.validator.referee.check_duplicate_sales(opening);

    // A log that differs from the evidence still gets a report, but evidence that is itself invalid prevents
    // one.
    let is_changed = read.validator.referee.violations_of_rule(Rule::Unchanged) > 0;
    let checkpoints = compared.published.iter().flat_map(|it| &it.differences);
    let receipts = compared.receipts.iter().filter(|_| !is_changed).flat_map(|it| &it.differences);
    if let Some(difference) = checkpoints.chain(receipts).next() {
        terminal::note(&format!(
            "no report was written: {}. `usher audit check` lists all differences",
            escape_line(difference)
        ));
        return Ok(EXIT_VIOLATION.into());
    }

    let report = Report {
        history: &history,
        judge: &read.validator,
        clock: &options.of.clock(&history),
        language: options.lang.into(),
        version: env!("CARGO_PKG_VERSION"),
    };
    let figures = report.figures(ReportOptions { include_reasons: options.include_reasons, now });
    super::write_json(&figures, options.json.as_deref())?;
    if let Some(file) = &options.html {
        super::write_file(file, &report.render(&figures))?;
    }

    Ok(if figures.held { ExitCode::SUCCESS } else { EXIT_VIOLATION.into() })
}
