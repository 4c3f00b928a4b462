//! `usher audit report`: writes an opening's audit report as a single HTML page or as JSON.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use usher_audit::history::History;
use usher_audit::report::Report;
use usher_audit::rule_checker::Rule;
use usher_audit::validation::RecordClass;
use usher_config::Config;
use usher_text::terminal;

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
    /// Leave out free text typed by staff, such as reasons and messages, which can contain names.
    #[arg(long)]
    omit_reasons: bool,
}

pub(super) async fn run(config: &Config, options: Options) -> Result<ExitCode, AuditError> {
    let (OpeningOptions { source, opening, .. }, mut history) = (&options.of, History::default());
    let note = |seen: &RecordClass<'_>| reading::apply_to_history(&mut history, seen);
    let (read, compared) = evidence::read(config, source, Some(opening), &options.evidence, note).await?;
    if history.records == 0 {
        return Err(reading::no_records_error(&read.location, opening));
    }
    // A log that differs from the evidence still gets a report, but evidence that is itself invalid prevents
    // one.
    let is_changed = read.validator.referee.violations_of_rule(Rule::Unchanged) > 0;
    let checkpoints = compared.published.iter().flat_map(|it| &it.differences);
    let receipts = compared.receipts.iter().filter(|_| !is_changed).flat_map(|it| &it.differences);
    if let Some(difference) = checkpoints.chain(receipts).next() {
        terminal::fail(&format!(
            "no report was written: {difference}. `usher audit check` lists all differences"
        ));
        return Ok(EXIT_VIOLATION.into());
    }
    let report = Report {
        history: &history,
        judge: &read.validator,
        clock: &options.of.time_zone,
        language: options.lang.into(),
        version: env!("CARGO_PKG_VERSION"),
    };
    let redacted = options.omit_reasons.then(|| report.without_reasons());
    let figures = redacted.map_or_else(|| report.figures(), |report| report.figures());
    super::write_json(&figures, options.json.as_deref())?;
    if let Some(file) = &options.html {
        super::write_file(file, &redacted.map_or_else(|| report.html(), |report| report.html()))?;
    }
    Ok(if figures.held { ExitCode::SUCCESS } else { EXIT_VIOLATION.into() })
}
