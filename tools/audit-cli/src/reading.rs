//! Reads and validates a log from its beginning, with a progress bar.

use std::collections::BTreeMap;
use std::io::IsTerminal;

use indicatif::{ProgressBar, ProgressStyle};
use tracing::warn;
use usher_audit::history::History;
use usher_audit::published_heads::ChainHead;
use usher_audit::validation::{ExchangeComparison, LogValidator, RecordClass, RivalSearch};
use usher_backup::extract::{Extract, Header, Trailer};
use usher_backup::logs::{Location, LogStorage, RecordReader};
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;
use usher_log::Partition;
use usher_log::embedded::Appended;
use usher_log::partition::partition_of;
use usher_log::record::{Offset, StoredRecord};

use super::{AuditError, LogOptions, OpeningOptions};

/// Number of records between updates of the progress bar.
const PROGRESS_INTERVAL_RECORDS: u64 = 4_096;

/// How many bytes of records are read before they are validated as a batch.
const BATCH_BYTES: usize = 8 * 1024 * 1024;
const RECORD_OVERHEAD_BYTES: usize = 256;

/// The result of reading and validating a log.
pub(super) struct ReadResult {
    pub(super) validator: LogValidator,
    /// The log's location, for messages.
    pub(super) location: String,
    /// The offset reached in each partition.
    pub(super) positions: Vec<(Partition, Offset)>,
    /// Whether the file ends in the middle of a record.
    pub(super) is_truncated: bool,
}

pub(super) fn log_location(config: &Config, source: &LogOptions) -> Location {
    match &source.log {
        Some(place) => place.clone(),
        None if !config.kafka.brokers.is_empty() => Location::Kafka(None),
        None => Location::Directory(config.data.dir.clone()),
    }
}

/// Opens the file given as `--log` if it is an auditor's extract, and otherwise returns `None`.
pub(super) fn open_if_extract(config: &Config, source: &LogOptions) -> Result<Option<Extract>, AuditError> {
    let origin = LogStorage::from_location(config, &log_location(config, source));
    origin.map_err(AuditError::bad_request)?.extract().map_err(AuditError::log)
}

/// Returns the position at which the log must match `head`. A receipt issued after an extract was made can have a
/// position beyond the extract's end, merely because other openings wrote records. Such a position is lowered if the
/// extract has every record that the receipt covers.
pub(super) fn head_position(head: &ChainHead, extract: Option<&Trailer>) -> Offset {
    extract
        .filter(|trailer| head.seq <= trailer.seq)
        .map_or(head.position, |trailer| head.position.min(trailer.end))
}

/// Reads a log in batches and passes them to a validator.
pub(super) struct LogReader {
    pub(super) validator: LogValidator,
    pub(super) location: String,
    pub(super) positions: Vec<(Partition, Offset)>,
    /// The log's partition count.
    pub(super) partition_count: u32,
    pub(super) excluded_records: Vec<(Partition, Offset)>,
    only_opening: Option<OpeningId>,
    /// The trailer that says where an extract ends. `None` if the log is not an extract.
    extract_trailer: Option<Trailer>,
    record_reader: RecordReader,
    /// The end of the log (`Ok`) or a read error that followed the last batch, to be returned by the next
    /// call.
    pending_end_or_error: Option<Result<(), AuditError>>,
}

impl LogReader {
    /// Opens the whole log, or only the partition of the opening `only`. If the log is an extract, `only`
    /// defaults to the extract's opening.
    pub(super) fn new(
        config: &Config,
        source: &LogOptions,
        only: Option<&OpeningId>,
    ) -> Result<Self, AuditError> {
        Self::for_partition(config, source, only, None)
    }

    /// Like `new`, but reads only the partition `within` if that is given.
    pub(super) fn for_partition(
        config: &Config,
        source: &LogOptions,
        only_opening: Option<&OpeningId>,
        within: Option<Partition>,
    ) -> Result<Self, AuditError> {
        let place = log_location(config, source);
        let origin = LogStorage::from_location(config, &place).map_err(AuditError::bad_request)?;
        let extract = origin.extract().map_err(AuditError::log)?;
        let extracted = extract.as_ref().map(|extract| (extract.header.clone(), extract.trailer.clone()));

        let mut excluded_records: Vec<_> =
            config.writer.pass_over.iter().map(|place| (place.partition, place.offset)).collect();
        let (partitions, only_opening) = match &extracted {
            None => (origin.partitions(config).map_err(AuditError::log)?, only_opening),
            Some((Header { opening, .. }, _)) if only_opening.is_some_and(|only| only != opening) => {
                let others = "and has no records of other openings";
                return Err(AuditError::Asked(format!(
                    "{place} is an extract of opening `{opening}`, {others}"
                )));
            }
            Some((header, trailer)) => {
                for &offset in &trailer.pass_over {
                    let position = format!("{}@{offset}", header.partition());
                    warn!(position, "the organiser excluded this record (writer.pass_over): ask them why");
                    excluded_records.push((header.partition(), offset));
                }
                // Restricting to the extract's opening also makes the validator ignore published heads of
                // other openings.
                (header.partitions, Some(&header.opening))
            }
        };

        let within = only_opening.map(|only| partition_of(only, partitions)).or(within);
        let is_selected = |partition: &Partition| within.is_none_or(|within| within == *partition);
        let positions: Vec<_> = (0..partitions).filter(is_selected).map(|partition| (partition, 0)).collect();
        let mut record_reader = match extract {
            Some(extract) => RecordReader::Extract(Box::new(extract.into_source())),
            None => RecordReader::new(&origin, positions.clone()).map_err(AuditError::log)?,
        };

        let mut validator = LogValidator::new(only_opening.cloned(), excluded_records.clone());
        validator.has_gaps = record_reader.source().has_gaps();
        let only_opening = only_opening.cloned();
        let extracted = extracted.map(|(_, trailer)| trailer);
        Ok(Self {
            validator,
            location: place.to_string(),
            positions,
            partition_count: partitions,
            excluded_records,
            only_opening,
            extract_trailer: extracted,
            record_reader,
            pending_end_or_error: None,
        })
    }

    /// Returns the raw record source, for a caller that does not validate the records.
    pub(super) fn source(&mut self) -> &mut dyn usher_log::copy::Source {
        self.record_reader.source()
    }

    /// Adds a published hash chain head that the log must match.
    pub(super) fn add_published_head(&mut self, mut head: ChainHead) {
        head.position = head_position(&head, self.extract_trailer.as_ref());
        self.validator.add_published_head(head);
    }

    /// Validates the next batch of records, up to `as_of`. Returns false if there are currently no more.
    pub(super) async fn validate_next_batch(
        &mut self,
        as_of: Option<&AsOf>,
        each: &mut impl FnMut(&RecordClass<'_>),
    ) -> Result<bool, AuditError> {
        if let Some(interruption) = self.pending_end_or_error.take() {
            return interruption.map(|()| false);
        }

        let batches = self.read_ahead(as_of).await;
        if batches.is_empty()
            && let Some(interruption) = self.pending_end_or_error.take()
        {
            return interruption.map(|()| false);
        }

        for (partition, records) in batches {
            let is_checked =
                |opening: &OpeningId| self.only_opening.as_ref().is_none_or(|only| only == opening);
            let excluded = records.iter().filter(|stored| {
                self.excluded_records.contains(&(partition, stored.offset))
                    && stored.record.key.as_ref().is_some_and(is_checked)
            });
            self.validator
                .evidence
                .excluded
                .extend(excluded.map(|stored| format!("{partition}.{}", stored.offset)));
            self.validator.validate_batch(partition, &records, &mut *each).map_err(AuditError::log)?;
        }
        Ok(true)
    }

    /// Reads enough records for worker threads to decode them in parallel. A file's individual appends are
    /// mostly too small.
    async fn read_ahead(&mut self, as_of: Option<&AsOf>) -> BTreeMap<Partition, Vec<StoredRecord>> {
        let mut batches = BTreeMap::<_, Vec<_>>::new();
        let mut size = 0;
        while size < BATCH_BYTES {
            let Appended { partition, mut records } = match self.record_reader.source().more().await {
                Ok(Some(appended)) => appended,
                other => {
                    self.pending_end_or_error = Some(other.map(drop).map_err(AuditError::log));
                    break;
                }
            };

            size += RECORD_OVERHEAD_BYTES
                + records
                    .iter()
                    .map(|stored| RECORD_OVERHEAD_BYTES + stored.record.value.len())
                    .sum::<usize>();

            records.retain(|stored| as_of.is_none_or(|as_of| stored.offset < as_of.position(partition)));
            let meant = self.positions.iter_mut().find(|(meant, _)| *meant == partition);
            if let Some(((_, position), last)) = meant.zip(records.last()) {
                *position = last.offset + 1;
                batches.entry(partition).or_default().append(&mut records);
            }
        }
        batches
    }

    /// Returns whether every record of `partition` before `position` has been read.
    pub(super) fn has_reached(&self, partition: Partition, position: Offset) -> bool {
        self.positions.iter().any(|(of, end)| *of == partition && covers_position(*end, position))
    }

    /// Stops reading and returns the result.
    pub(super) fn finish(self) -> Result<ReadResult, AuditError> {
        let Self { validator, location, positions, mut record_reader, .. } = self;
        let is_truncated = match &mut record_reader {
            RecordReader::File(source) => source.is_truncated().map_err(AuditError::log)?,
            RecordReader::Log(_) | RecordReader::Extract(_) => false,
        };
        Ok(ReadResult { validator, location, positions, is_truncated })
    }

    /// Returns whether a read error may be temporary, which is so for Kafka but not for files.
    pub(super) fn is_retryable(&self) -> bool {
        matches!(self.record_reader, RecordReader::Log(_))
    }

    /// Returns the amount read so far and the total.
    pub(super) fn progress(&mut self) -> (u64, u64) {
        self.record_reader.source().so_far()
    }
}

/// Reads and checks a log to its end, or to `--as-of`.
pub(super) async fn read(
    mut reader: LogReader,
    source: &LogOptions,
    mut each: impl FnMut(&RecordClass<'_>),
) -> Result<ReadResult, AuditError> {
    let progress_bar = ProgressDisplay::new();
    let mut reported = 0;
    while reader.validate_next_batch(source.as_of.as_ref(), &mut each).await? {
        if reader.validator.records > reported + PROGRESS_INTERVAL_RECORDS {
            reported = reader.validator.records;
            progress_bar.update(reader.progress());
        }
    }
    progress_bar.finish();

    if let Some(as_of) = &source.as_of {
        let ends = &reader.positions;
        let behind = ends.iter().find(|(partition, end)| !covers_position(*end, as_of.position(*partition)));
        if let Some((partition, end)) = behind {
            return Err(AuditError::Log(format!(
                "the log ends at {partition}.{end}, before --as-of {as_of}"
            )));
        }
    }

    reader.finish()
}

/// Completes the audit of a single opening: finds its seats that another opening has sold as well, and its exchanges
/// that another opening contradicts.
pub(super) async fn compare_with_other_openings(
    config: &Config,
    source: &LogOptions,
    audit: &mut LogValidator,
) -> Result<(), AuditError> {
    if open_if_extract(config, source)?.is_none() {
        let mut search = RivalSearch::new(audit);
        let mut exchanges = ExchangeComparison::new(audit);
        for_each_batch(config, source, |partition, records| {
            search.read(audit, partition, records);
            exchanges.read(audit, partition, records);
        })
        .await?;
        exchanges.finish(audit);

        if let Some(mut sales) = search.finish() {
            for_each_batch(config, source, |partition, records| sales.read(audit, partition, records))
                .await?;
            sales.finish(audit);
        }
    }

    audit.finish();
    Ok(())
}

/// Reads every partition to its end, or to `--as-of`, without validating it.
pub(super) async fn for_each_batch(
    config: &Config,
    source: &LogOptions,
    mut each: impl FnMut(Partition, &[StoredRecord]),
) -> Result<(), AuditError> {
    let mut reader = LogReader::new(config, source, None)?;
    let progress_bar = ProgressDisplay::new();
    loop {
        let batches = reader.read_ahead(source.as_of.as_ref()).await;
        batches.iter().for_each(|(partition, records)| each(*partition, records));
        progress_bar.update(reader.progress());

        if let Some(end) = reader.pending_end_or_error.take() {
            progress_bar.finish();
            return end;
        }
    }
}

/// Returns whether reading up to the offset `end` covers `position`. `position` may exceed `end` by one,
/// because a Kafka control record can take the last offset.
fn covers_position(end: Offset, position: Offset) -> bool {
    end + 1 >= position
}

/// Applies a validated record to `history`.
pub(super) fn apply_to_history(history: &mut History, class: &RecordClass<'_>) {
    match class {
        RecordClass::Counted(valid_record) => history.apply(valid_record),
        RecordClass::Takeover => history.record_takeover(),
        RecordClass::Void | RecordClass::Nothing => {}
    }
}

/// Reads the log and builds the history of one opening.
pub(super) async fn read_opening_history(
    config: &Config,
    of: &OpeningOptions,
) -> Result<(History, ReadResult), AuditError> {
    let mut history = History::default();
    let reader = LogReader::new(config, &of.source, Some(&of.opening))?;
    let read = read(reader, &of.source, |class| apply_to_history(&mut history, class)).await?;
    if history.records == 0 {
        return Err(no_records_error(&read.location, &of.opening));
    }
    Ok((history, read))
}

pub(super) fn no_records_error(place: &str, opening: &OpeningId) -> AuditError {
    AuditError::Asked(format!("{place} has no records of opening `{opening}`"))
}

/// A progress bar that is shown only if standard error is a terminal.
struct ProgressDisplay(Option<ProgressBar>);

impl ProgressDisplay {
    fn new() -> Self {
        Self(std::io::stderr().is_terminal().then(|| {
            let style = ProgressStyle::with_template("{elapsed_precise} {wide_bar} {percent} % {eta}");
            ProgressBar::new(0).with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()))
        }))
    }

    fn update(&self, (read, all): (u64, u64)) {
        if let Some(bar) = &self.0 {
            bar.set_length(all);
            bar.set_position(read);
        }
    }

    fn finish(&self) {
        if let Some(bar) = &self.0 {
            bar.finish_and_clear();
        }
    }
}
