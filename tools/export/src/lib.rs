//! `usher export`: writes openings from any log as CSV, JSON Lines, Parquet or xlsx tables.
//!
//! The tables are built by `usher_audit::tables`. Start with [`run`]; each file format has its own module,
//! and [`schedule`] runs exports periodically.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod csv;
mod files;
mod json_lines;
#[cfg(feature = "parquet-xlsx")]
mod parquet;
pub mod schedule;
mod selection;
#[cfg(feature = "parquet-xlsx")]
mod xlsx;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use usher_audit_cli::AuditError;
use usher_audit_cli::several::MultiOpeningOptions;
use usher_config::{Config, ExportFormat as Format};
use usher_text::terminal;

use self::files::ExportFiles;
use self::selection::Selection;

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    of: MultiOpeningOptions,
    #[command(flatten)]
    selection: Selection,
    #[arg(long, value_enum, default_value = "parquet")]
    format: Format,
    /// Output directory, with one file per table. Existing files of the same names are overwritten. It must have no
    /// other tables in this format.
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
}

/// Writes the selected tables, and prints a summary of the files.
pub async fn run(config: &Config, options: Options) -> Result<ExitCode, AuditError> {
    files::check_no_other_tables(&options)?;
    write_tables(config, &options).await.map(|summary| terminal::print(&summary))
}

async fn write_tables(config: &Config, options: &Options) -> Result<String, AuditError> {
    if cfg!(not(feature = "parquet-xlsx")) && matches!(options.format, Format::Parquet | Format::Xlsx) {
        return Err(AuditError::bad_request(NO_PARQUET_XLSX));
    }
    options.selection.check()?;

    let mut files = ExportFiles::new(options);
    options.of.read(config, |opening| files.append(opening)).await?;
    files.finish()
}

const NO_PARQUET_XLSX: &str = "this build cannot write Parquet or xlsx: pass `--format csv` or `--format jsonl`, \
                               or use the full build, `cargo build --release`";
