//! `usher audit extract`: writes one opening to a file that can be given to an auditor.

use std::collections::HashMap;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use tempfile::NamedTempFile;
use usher_audit::formatting::count_with_noun;
use usher_audit::validation::RecordClass;
use usher_backup::extract::{self, ExtractWriter, Header, Trailer, WriteError};
use usher_config::Config;
use usher_events::event::Event;
use usher_events::halls::ASSUMED_LENGTH_MS;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;
use usher_log::record::Offset;
use usher_text::terminal;
use usher_text::user_text::escape_line;

use super::reading::LogReader;
use super::{AuditError, LogOptions, receipt};

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    source: LogOptions,
    /// Opening id.
    #[arg(long, value_name = "ID")]
    opening: OpeningId,
    /// The file to write, such as `concert.usher`. Only an earlier extract is overwritten.
    #[arg(long, value_name = "FILE")]
    to: PathBuf,
    /// Write the extract although its booking references still admit guests, as they do until the opening's last
    /// showing ends.
    #[arg(long)]
    include_valid_references: bool,
}

pub(super) async fn run(config: &Config, options: Options) -> Result<ExitCode, AuditError> {
    let Options { source, opening, to, include_valid_references } = options;
    // Overwrite only an earlier extract, never a log or a backup, which have the same file extension.
    if to.exists() && !extract::is_extract(&to) {
        let file = to.display();
        return Err(AuditError::Asked(format!("{file} exists and is not an extract: choose another --to")));
    }
    let mut reader = LogReader::new(config, &source, Some(&opening))?;
    let header =
        Header::new(opening.clone(), reader.partition_count, receipt::public_keys(config, &source).await?);
    let partition = header.partition();
    let keys = header.receipt_keys().count();
    let until = source.as_of.as_ref().map(|as_of| as_of.position(partition));
    let extraction =
        ExtractWriter::new(header, until, reader.excluded_records.clone()).map_err(AuditError::log)?;
    let (file, trailer) = write_extract(extraction, &mut reader, &to).await?;
    if !include_valid_references {
        reject_valid_references(config, &source, &opening, trailer.end).await?;
    }
    file.persist(&to).map_err(|refused| AuditError::Asked(format!("{}: {}", to.display(), refused.error)))?;

    let mut text = format!(
        "Wrote {}: {} of `{opening}` as of {partition}.{}, and {}\n",
        escape_line(to.display()),
        count_with_noun(trailer.seq, "event", "events"),
        trailer.end,
        count_with_noun(keys, "public receipt key", "public receipt keys"),
    );
    text += "  it contains booking and payment references, and any text that staff typed, such as reasons\n";
    if keys == 0 {
        text += "  no receipt key was found, so `usher audit receipt` will need --keys\n";
    }
    if until.is_none() && reader.finish()?.is_truncated {
        text += "  the log ends within a record: it was cut off there, or is being written\n";
    }
    Ok(terminal::print(&text))
}

/// Refuses if the opening has a booking before the offset `end`, and a showing that has not ended. It reads beyond `end`,
/// because a showing may have been postponed since.
async fn reject_valid_references(
    config: &Config,
    source: &LogOptions,
    opening: &OpeningId,
    end: Offset,
) -> Result<(), AuditError> {
    let mut has_bookings = false;
    let mut showing_ends = HashMap::new();
    let mut note = |class: &RecordClass<'_>| {
        let RecordClass::Counted(record) = class else { return };
        has_bookings |= record.stored.offset < end && matches!(*record.event, Event::BookingConfirmed(_));
        for showing in showings_in(&record.event) {
            let assumed_end = Timestamp(showing.starts_at.0.saturating_add(ASSUMED_LENGTH_MS));
            showing_ends.insert(showing.showing.clone(), showing.ends_at.unwrap_or(assumed_end));
        }
    };
    let mut reader = LogReader::new(config, source, Some(opening))?;
    while reader.validate_next_batch(None, &mut note).await? {}

    match showing_ends.into_values().max() {
        Some(last_end) if has_bookings && Timestamp::now() < last_end => Err(AuditError::Asked(format!(
            "the extract's booking references admit guests until {}: wait until then, or add \
             --include-valid-references if its reader may have them",
            last_end.to_rfc3339()
        ))),
        _ => Ok(()),
    }
}

/// Writes the extract to a temporary file in the directory of `to`.
async fn write_extract(
    mut extraction: ExtractWriter,
    reader: &mut LogReader,
    to: &Path,
) -> Result<(NamedTempFile, Trailer), AuditError> {
    let failed = |error: std::io::Error| AuditError::Asked(format!("{}: {error}", to.display()));
    let directory = std::path::absolute(to).map_err(failed)?.with_file_name("");
    let mut file = NamedTempFile::new_in(directory).map_err(failed)?;
    loop {
        let chunk = extraction.next_chunk(reader.source()).await.map_err(|error| match error {
            WriteError::UnknownOpening(_) => AuditError::bad_request(error),
            error => AuditError::log(error),
        })?;
        file.write_all(&chunk.bytes).map_err(failed)?;
        if let Some(trailer) = chunk.trailer {
            file.as_file().sync_all().map_err(failed)?;
            return Ok((file, trailer));
        }
    }
}
