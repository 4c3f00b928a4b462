//! The output files of one export. They have temporary names until all of them are complete.

use std::collections::BTreeMap;
use std::error::Error;
use std::fs::File;
use std::io::BufWriter;
use std::path::{Path, PathBuf};

use usher_audit::formatting::{TimeFormatter, format_count};
use usher_audit::tables::{Row, Table, TableSource};
use usher_audit_cli::AuditError;
use usher_config::ExportFormat as Format;
use usher_http::as_of::AsOf;
use usher_text::user_text::escape_line;

use super::{Options, csv, json_lines};

/// Tables that only earlier releases wrote.
const RETIRED_TABLES: [&str; 5] =
    ["booked_seats_v1", "evenings_v1", "sales_v1", "sell_through_v2", "showings_v1"];

pub(super) type WriteResult<T = ()> = Result<T, Box<dyn Error + Send + Sync>>;

/// Writes one table in one format.
pub(super) trait TableWriter: Send {
    /// Sets the time zone of the following rows, in a format whose times have none.
    fn set_clock(&mut self, _clock: &TimeFormatter) {}

    /// Adds the rows of one opening.
    fn append(&mut self, rows: &mut dyn Iterator<Item = Row>) -> WriteResult;

    /// Completes the file. `as_of` is the log position up to which its data is complete.
    fn finish(self: Box<Self>, as_of: &str) -> WriteResult;
}

pub(super) fn file_name(table: &str, format: Format) -> String {
    let extension = match format {
        Format::Parquet => "parquet",
        Format::Xlsx => "xlsx",
        Format::Csv => "csv",
        Format::Jsonl => "jsonl",
    };
    format!("{table}.{extension}")
}

/// Refuses a directory with tables that the export would not overwrite. They would look like a part of it, but can be
/// of another period or opening.
pub(super) fn check_no_other_tables(options: &Options) -> Result<(), AuditError> {
    let source = TableSource::default();
    let unselected = source.tables().map(|table| table.name).filter(|name| !options.selection.includes(name));
    let files = unselected.chain(RETIRED_TABLES).map(|table| file_name(table, options.format));
    let mut others = Vec::from_iter(files.filter(|file| options.out.join(file).exists()));
    if others.is_empty() {
        return Ok(());
    }

    others.sort_unstable();
    let cause = format!(
        "has tables of an earlier export that this one would not overwrite ({}): delete them, or pass another --out",
        others.join(", ")
    );
    Err(file_error(&options.out, cause))
}

fn file_error(path: &Path, error: impl std::fmt::Display) -> AuditError {
    AuditError::bad_request(format!("{}: {error}", path.display()))
}

struct PartialFile {
    temporary_path: PathBuf,
    path: PathBuf,
    row_count: u64,
}

pub(super) struct ExportFiles<'a> {
    options: &'a Options,
    partial_files: Vec<PartialFile>,
    writers: Vec<Box<dyn TableWriter>>,
    /// The log position that the export has reached in each partition.
    positions: BTreeMap<u32, u64>,
}

impl<'a> ExportFiles<'a> {
    pub(super) fn new(options: &'a Options) -> Self {
        Self { options, partial_files: Vec::new(), writers: Vec::new(), positions: BTreeMap::new() }
    }

    /// Adds an opening's rows to each table.
    pub(super) fn append(&mut self, opening: &TableSource) -> Result<(), AuditError> {
        let history = opening.history();
        let position = self.positions.entry(history.partition).or_default();
        *position = (history.last.0.offset + 1).max(*position);

        let clock = self.options.of.time_zone.clone().unwrap_or_else(|| history.clock());
        for (nth, table) in self.options.selection.tables(opening).enumerate() {
            if nth == self.partial_files.len() {
                self.create_table_file(&table)?;
            }
            let PartialFile { temporary_path, row_count, .. } = &mut self.partial_files[nth];
            self.writers[nth].set_clock(&clock);
            let appended = self.writers[nth].append(&mut table.rows.inspect(|_| *row_count += 1));
            appended.map_err(|error| file_error(temporary_path, error))?;
        }
        Ok(())
    }

    fn create_table_file(&mut self, table: &Table<'_>) -> Result<(), AuditError> {
        let out = &self.options.out;
        let name = file_name(table.name, self.options.format);
        std::fs::create_dir_all(out).map_err(|error| file_error(out, error))?;
        let temporary_path = out.join(format!(".{name}.part"));
        self.partial_files.push(PartialFile {
            temporary_path: temporary_path.clone(),
            path: out.join(name),
            row_count: 0,
        });
        self.writers.push(
            self.open_table_writer(table, &temporary_path)
                .map_err(|error| file_error(&temporary_path, error))?,
        );
        Ok(())
    }

    fn open_table_writer(&self, table: &Table<'_>, path: &Path) -> WriteResult<Box<dyn TableWriter>> {
        let out = BufWriter::new(File::create(path)?);
        Ok(match self.options.format {
            #[cfg(feature = "parquet-xlsx")]
            Format::Parquet => Box::new(super::parquet::ParquetWriter::new(table, out)?),
            #[cfg(feature = "parquet-xlsx")]
            Format::Xlsx => Box::new(super::xlsx::XlsxWriter::new(table, out)?),
            #[cfg(not(feature = "parquet-xlsx"))]
            Format::Parquet | Format::Xlsx => return Err(super::NO_PARQUET_XLSX.into()),
            Format::Csv => Box::new(csv::CsvWriter::new(table, out)?),
            Format::Jsonl => Box::new(json_lines::JsonLinesWriter::new(table, out)),
        })
    }

    /// Completes the files and gives them their final names. Returns a printable list of the files and their
    /// row counts.
    pub(super) fn finish(mut self) -> Result<String, AuditError> {
        let as_of = AsOf::several(std::mem::take(&mut self.positions).into_iter().collect()).to_string();
        for (writer, part) in self.writers.drain(..).zip(&self.partial_files) {
            writer.finish(&as_of).map_err(|error| file_error(&part.temporary_path, error))?;
        }
        let mut listed = String::new();
        for PartialFile { temporary_path: temporary, path, row_count: rows } in &self.partial_files {
            std::fs::rename(temporary, path).map_err(|error| file_error(path, error))?;
            listed += &format!("{:>10} rows  {}\n", format_count(*rows), escape_line(path.display()));
        }
        self.partial_files.clear();
        Ok(listed)
    }
}

impl Drop for ExportFiles<'_> {
    fn drop(&mut self) {
        for part in &self.partial_files {
            // Ignore cleanup errors, so that the original failure is the one reported.
            drop(std::fs::remove_file(&part.temporary_path));
        }
    }
}
