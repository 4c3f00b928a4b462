//! `usher audit report`: one page to hand over.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Args, ValueEnum};
use usher_audit::report::Report;
use usher_audit::words::Language;
use usher_config::Config;

use super::{BROKEN, Failure, OfOpening, reading};

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Lang {
    En,
    Ko,
}

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    of: OfOpening,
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

pub(super) async fn run(config: &Config, options: Options) -> Result<ExitCode, Failure> {
    let (history, read) = reading::history(config, &options.of).await?;
    let report = Report {
        history: &history,
        judge: &read.judge,
        clock: &options.of.time_zone,
        language: match options.lang {
            Lang::En => Language::English,
            Lang::Ko => Language::Korean,
        },
        version: env!("CARGO_PKG_VERSION"),
    };
    let redacted = options.omit_reasons.then(|| report.without_reasons());
    let figures = redacted.map_or_else(|| report.figures(), |report| report.figures());
    super::write_json(&figures, options.json.as_deref())?;
    if let Some(file) = &options.html {
        super::write(file, &redacted.map_or_else(|| report.html(), |report| report.html()))?;
    }
    Ok(if figures.held { ExitCode::SUCCESS } else { BROKEN.into() })
}
