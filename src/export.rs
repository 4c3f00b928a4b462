//! `usher export`: an opening as tables, from any log.

mod csv;
mod json_lines;
mod parquet;
pub(crate) mod schedule;
mod xlsx;

use std::fs::File;
use std::io::{BufWriter, Write};
use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Args, ValueEnum};
use serde::Deserialize;
use usher_audit::tables::{self, Table};

use crate::audit::{self, Failure, OfOpening};
use crate::cli;
use crate::config::Config;

/// Output format.
#[derive(Debug, Clone, Copy, ValueEnum, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Format {
    Parquet,
    /// Excel workbook, with times in `--time-zone`.
    Xlsx,
    /// Comma-separated text. Spreadsheets misread a seat such as 12-22 as a date.
    Csv,
    /// One JSON object per line.
    Jsonl,
}

#[derive(Debug, Args)]
pub(crate) struct Options {
    #[command(flatten)]
    of: OfOpening,
    #[arg(long, value_enum, default_value = "parquet")]
    format: Format,
    /// Output directory, with one file per table. Existing files of the same names are overwritten.
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
}

/// Writes all tables, and says which.
pub(crate) async fn run(config: &Config, options: Options) -> Result<ExitCode, Failure> {
    write(config, &options).await.map(|said| cli::say(&said))
}

async fn write(config: &Config, options: &Options) -> Result<String, Failure> {
    let history = audit::history(config, &options.of).await?;
    let refused = |path: &PathBuf, error: String| Failure::asked(format!("{}: {error}", path.display()));
    std::fs::create_dir_all(&options.out).map_err(|error| refused(&options.out, error.to_string()))?;
    let mut said = String::new();
    for table in tables::all(&history) {
        let (name, end) = (table.name, options.format.end());
        let path = options.out.join(format!("{name}.{end}"));
        // Whoever reads it meanwhile has the whole one.
        let part = options.out.join(format!(".{name}.{end}.part"));
        let rows = File::create(&part)
            .map_err(|error| error.to_string())
            .and_then(|file| options.write(table, &history.as_of(), BufWriter::new(file)))
            .map_err(|error| refused(&part, error))?;
        std::fs::rename(&part, &path).map_err(|error| refused(&path, error.to_string()))?;
        said += &format!("{:>10} rows  {}\n", usher_audit::words::count(rows as u64), path.display());
    }
    Ok(said)
}

impl Format {
    fn end(self) -> &'static str {
        match self {
            Self::Parquet => "parquet",
            Self::Xlsx => "xlsx",
            Self::Csv => "csv",
            Self::Jsonl => "jsonl",
        }
    }
}

impl Options {
    /// Writes a table, and says how many rows it has.
    fn write(&self, table: Table<'_>, as_of: &str, out: impl Write + Send) -> Result<usize, String> {
        match self.format {
            Format::Parquet => parquet::write(table, as_of, out).map_err(|error| error.to_string()),
            Format::Xlsx => xlsx::write(table, &self.of.time_zone, out).map_err(|error| error.to_string()),
            Format::Csv => csv::write(table, out).map_err(|error| error.to_string()),
            Format::Jsonl => json_lines::write(table, out).map_err(|error| error.to_string()),
        }
    }
}
