//! `usher export`: an opening as tables, from any log.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod csv;
mod json_lines;
#[cfg(feature = "parquet-xlsx")]
mod parquet;
pub mod schedule;
#[cfg(feature = "parquet-xlsx")]
mod xlsx;

use std::fs::File;
use std::io::{BufWriter, Write};
use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use usher_audit::tables::{self, Table};
use usher_audit_cli as audit;
use usher_audit_cli::{Failure, OfOpening};
use usher_config::{Config, ExportFormat as Format};
use usher_text::terminal;

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    of: OfOpening,
    #[arg(long, value_enum, default_value = "parquet")]
    format: Format,
    /// Output directory, with one file per table. Existing files of the same names are overwritten.
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
}

/// Writes all tables, and says which.
pub async fn run(config: &Config, options: Options) -> Result<ExitCode, Failure> {
    write(config, &options).await.map(|said| terminal::say(&said))
}

async fn write(config: &Config, options: &Options) -> Result<String, Failure> {
    if cfg!(not(feature = "parquet-xlsx")) && matches!(options.format, Format::Parquet | Format::Xlsx) {
        return Err(Failure::asked(NO_PARQUET_XLSX));
    }
    let history = audit::history(config, &options.of).await?;
    let refused = |path: &PathBuf, error: String| Failure::asked(format!("{}: {error}", path.display()));
    std::fs::create_dir_all(&options.out).map_err(|error| refused(&options.out, error.to_string()))?;
    let mut said = String::new();
    for table in tables::all(&history) {
        let (name, end) = (table.name, extension(options.format));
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

fn extension(format: Format) -> &'static str {
    match format {
        Format::Parquet => "parquet",
        Format::Xlsx => "xlsx",
        Format::Csv => "csv",
        Format::Jsonl => "jsonl",
    }
}

const NO_PARQUET_XLSX: &str = "this build cannot write Parquet or xlsx: pass `--format csv` or `--format jsonl`, \
                               or use the full build, `cargo build --release`";

impl Options {
    /// Writes a table, and says how many rows it has.
    #[cfg_attr(not(feature = "parquet-xlsx"), expect(unused_variables))]
    fn write(&self, table: Table<'_>, as_of: &str, out: impl Write + Send) -> Result<usize, String> {
        match self.format {
            #[cfg(feature = "parquet-xlsx")]
            Format::Parquet => parquet::write(table, as_of, out).map_err(|error| error.to_string()),
            #[cfg(feature = "parquet-xlsx")]
            Format::Xlsx => xlsx::write(table, &self.of.time_zone, out).map_err(|error| error.to_string()),
            #[cfg(not(feature = "parquet-xlsx"))]
            Format::Parquet | Format::Xlsx => Err(NO_PARQUET_XLSX.to_owned()),
            Format::Csv => csv::write(table, out).map_err(|error| error.to_string()),
            Format::Jsonl => json_lines::write(table, out).map_err(|error| error.to_string()),
        }
    }
}
