//! `usher events`: prints the public events of a log as JSON lines.

mod output;

use std::io::{self, ErrorKind};
use std::process::ExitCode;
use std::time::Duration;

use clap::Args;
use tracing::{info, warn};
use usher_backup::logs::Location;
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_log::copy::CopyError;
use usher_log::embedded::Appended;
use usher_log::record::{Offset, StoredRecord};
use usher_log::{Partition, ReadError};
use usher_stream::cursor::{EventCursor, ResumableEvent};
use usher_stream::translator::{Selection, Translator};

use self::output::Output;
use crate::reading::{LogReader, ReadResult, no_records_error};
use crate::{AuditError, LogOptions};

/// How often `--follow` looks for new records.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The options of `usher events`.
#[derive(Debug, Args)]
pub struct Options {
    /// Log location, as for `audit`: a data directory, a backup or an extract (`.usher`), `kafka` or `kafka:FILE`.
    /// Defaults to `kafka` if brokers are configured, otherwise to the configured data directory.
    #[arg(long, value_name = "LOCATION")]
    log: Option<Location>,
    /// Print only this opening's events.
    #[arg(long, value_name = "ID")]
    opening: Option<OpeningId>,
    /// Print only the events after this one's `cursor`, and fail if the log was restored since. Join the cursors of
    /// several partitions with `_` or `,`; other partitions are printed from their beginning. An event's `position` or
    /// a response's `as_of` works too, but cannot reveal a restore.
    #[arg(long, value_name = "CURSOR")]
    after: Option<EventCursor>,
    /// Keep printing new events until stopped.
    #[arg(long)]
    follow: bool,
}

/// Why printing ended early.
enum Interruption {
    Input(AuditError),
    Output(io::Error),
}

impl From<AuditError> for Interruption {
    fn from(error: AuditError) -> Self {
        Self::Input(error)
    }
}

/// Prints the events. If a record cannot be read, the events before it are still printed.
pub async fn run(config: &Config, options: Options) -> Result<ExitCode, AuditError> {
    let source = LogOptions { log: options.log.clone(), as_of: None };
    let mut reader = LogReader::new(config, &source, options.opening.as_ref())?;
    let selection = Selection {
        opening: options.opening.clone(),
        excluded_records: reader.excluded_records.clone(),
        has_gaps: reader.source().has_gaps(),
    };
    let translator = Translator::new(selection, &[&std::env::temp_dir()]);

    let after = options.after.clone().unwrap_or_default();
    if let Some(partition) = after.partitions().find(|partition| *partition >= reader.partition_count) {
        return Err(AuditError::Asked(format!("--after: {} has no partition {partition}", reader.location)));
    }
    if !after.is_checkable() {
        warn!(
            "--after is a plain position, so events are skipped if the log was restored; pass a `cursor` instead"
        );
    }

    let mut printer = Printer { reader, translator, after, output: Output::default() };
    let printed = if options.follow { printer.follow().await } else { printer.print_available().await };
    match printer.flush().await.and(printed) {
        Ok(()) => printer.finish(&options),
        // A closed pipe, as with `head`, counts as success.
        Err(Interruption::Output(error)) if error.kind() == ErrorKind::BrokenPipe => Ok(ExitCode::SUCCESS),
        Err(Interruption::Output(error)) => Err(AuditError::Asked(format!("standard output: {error}"))),
        Err(Interruption::Input(error)) => Err(error),
    }
}

struct Printer {
    reader: LogReader,
    translator: Translator,
    after: EventCursor,
    output: Output,
}

impl Printer {
    /// Prints up to the log's current end.
    async fn print_available(&mut self) -> Result<(), Interruption> {
        while let Some(appended) = self.reader.source().more().await.map_err(AuditError::log)? {
            self.print(&appended).await?;
        }
        Ok(self.check_after_was_reached()?)
    }

    async fn follow(&mut self) -> Result<(), Interruption> {
        let mut is_unreadable = false;
        loop {
            match self.reader.source().more().await {
                Ok(Some(appended)) => {
                    self.print(&appended).await?;
                    continue;
                }
                Ok(None) => {
                    is_unreadable = false;
                    self.check_after_was_reached()?;
                }
                Err(CopyError::Read(ReadError::Retryable(why))) => {
                    if !std::mem::replace(&mut is_unreadable, true) {
                        warn!(why, "failed to read the log; retrying");
                    }
                }
                Err(error) => return Err(AuditError::log(error).into()),
            }

            self.flush().await?;
            if tokio::time::timeout(POLL_INTERVAL, output::closed()).await.is_ok() {
                return Err(Interruption::Output(ErrorKind::BrokenPipe.into()));
            }
        }
    }

    async fn print(&mut self, Appended { partition, records }: &Appended) -> Result<(), Interruption> {
        // A log file returns the records of every partition, so skip the partitions that are not selected.
        if !self.reader.positions.iter().any(|(selected, _)| selected == partition) {
            return Ok(());
        }
        let from = self.after.position(*partition);
        let (earlier, later) = records.split_at(records.partition_point(|stored| stored.offset < from));
        self.translate(*partition, earlier, from)?;
        let reached = self.translator.checkpoint(*partition);
        let is_at_cursor = reached.position == from || reached.position < from && !later.is_empty();
        if is_at_cursor && self.after.contradicts(*partition, reached) {
            return Err(self
                .other_log_error(&format!("does not match --after at {partition}.{from}"))
                .into());
        }
        self.translate(*partition, later, from)?;
        self.output.write_if_full().await.map_err(Interruption::Output)
    }

    fn translate(
        &mut self,
        partition: Partition,
        records: &[StoredRecord],
        from: Offset,
    ) -> Result<(), AuditError> {
        let print = |events, after| self.output.add(ResumableEvent::for_record(partition, events, after));
        self.translator.translate(partition, records, from, print).map_err(AuditError::log)
    }

    async fn flush(&mut self) -> Result<(), Interruption> {
        self.output.flush().await.map_err(Interruption::Output)
    }

    /// The cursor reached in each selected partition.
    fn cursor(&self) -> EventCursor {
        EventCursor::at(self.reader.positions.iter().map(|(of, _)| (*of, self.translator.checkpoint(*of))))
    }

    /// Fails if `--after` is beyond the log's end. Without this check, events appended later would be skipped silently
    /// until the log reached that position.
    fn check_after_was_reached(&self) -> Result<(), AuditError> {
        let reached = self.cursor();
        match reached.partitions().find(|of| reached.position(*of) < self.after.position(*of)) {
            Some(of) => {
                Err(self.other_log_error(&format!("ends at {of}.{}, before --after", reached.position(of))))
            }
            None => Ok(()),
        }
    }

    fn other_log_error(&self, evidence: &str) -> AuditError {
        let location = &self.reader.location;
        AuditError::Asked(format!(
            "{location} {evidence}: it is another log, or was restored. Print it from the beginning"
        ))
    }

    fn finish(self, options: &Options) -> Result<ExitCode, AuditError> {
        if let Some(opening) =
            options.opening.as_ref().filter(|opening| !self.translator.has_opening(opening))
        {
            return Err(no_records_error(&self.reader.location, opening));
        }
        let position = self.cursor();
        let ReadResult { location, is_truncated, .. } = self.reader.finish()?;
        if is_truncated {
            // A partial last record is an error in a backup or extract. In a data directory, usher may still be
            // writing it.
            if matches!(options.log, Some(Location::File(_))) {
                return Err(AuditError::Log(format!(
                    "{location} ends in the middle of a record, so later events are missing. Copy it again or, \
                     if usher is writing to it, pass its data directory"
                )));
            }
            warn!("the file ends in the middle of a record: it is being written, or was cut off");
        }
        info!(%position, "reached the end of the log; to continue, pass this cursor to --after");
        Ok(ExitCode::SUCCESS)
    }
}
