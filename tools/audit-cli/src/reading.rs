//! A log, read once from its beginning, with who waits told how far it is.

use std::collections::BTreeMap;
use std::io::IsTerminal;

use indicatif::{ProgressBar, ProgressStyle};
use tracing::warn;
use usher_audit::history::History;
use usher_audit::judge::{Judge, Seen};
use usher_audit::published_heads::Head;
use usher_backup::extract::{Extract, Header, Trailer};
use usher_backup::logs::{Location, Origin, Reading};
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;
use usher_log::Partition;
use usher_log::embedded::Appended;
use usher_log::partition::partition_of;
use usher_log::record::{Offset, StoredRecord};

use super::{Failure, OfOpening, Source};

/// After so many records whoever waits is told.
const TELL_EVERY: u64 = 4_096;

/// How much is read before it is checked, and roughly what a record takes besides its event.
const BATCH_BYTES: usize = 8 * 1024 * 1024;
const RECORD_BYTES: usize = 256;

/// What was read.
pub(super) struct Read {
    pub(super) judge: Judge,
    /// Where it was read.
    pub(super) place: String,
    /// Up to where, for each partition.
    pub(super) positions: Vec<(Partition, Offset)>,
    /// Whether the file ends within a record.
    pub(super) is_cut: bool,
}

pub(super) fn place_of(config: &Config, source: &Source) -> Location {
    match &source.log {
        Some(place) => place.clone(),
        None if !config.kafka.brokers.is_empty() => Location::Kafka(None),
        None => Location::Directory(config.data.dir.clone()),
    }
}

/// The extract that `--log` names, if it names one.
pub(super) fn extract_at(config: &Config, source: &Source) -> Result<Option<Extract>, Failure> {
    Origin::of(config, &place_of(config, source)).and_then(|origin| origin.extract()).map_err(Failure::log)
}

/// A log that is read, with who judges it.
pub(super) struct Opened {
    pub(super) judge: Judge,
    pub(super) place: String,
    pub(super) positions: Vec<(Partition, Offset)>,
    /// The log's partition count.
    pub(super) partitions: u32,
    pub(super) pass_over: Vec<(Partition, Offset)>,
    only: Option<OpeningId>,
    /// Where the log ends, if it is an extract.
    extracted: Option<Trailer>,
    reading: Reading,
    /// The end of the log, or the error, that came after the last batch.
    interruption: Option<Result<(), Failure>>,
}

impl Opened {
    /// The whole log, or the partition of one opening. An extract is read for its own opening.
    pub(super) fn new(config: &Config, source: &Source, only: Option<&OpeningId>) -> Result<Self, Failure> {
        Self::within(config, source, only, None)
    }

    /// The same, limited to one partition if that is given.
    pub(super) fn within(
        config: &Config,
        source: &Source,
        only: Option<&OpeningId>,
        within: Option<Partition>,
    ) -> Result<Self, Failure> {
        let place = place_of(config, source);
        let origin = Origin::of(config, &place).map_err(Failure::log)?;
        let extract = origin.extract().map_err(Failure::log)?;
        let extracted = extract.as_ref().map(|extract| (extract.header.clone(), extract.trailer.clone()));
        let mut pass_over: Vec<_> =
            config.writer.pass_over.iter().map(|place| (place.partition, place.offset)).collect();
        let (partitions, only) = match &extracted {
            None => (origin.partitions(config).map_err(Failure::log)?, only),
            Some((Header { opening, .. }, _)) if only.is_some_and(|only| only != opening) => {
                let others = "and has no records of other openings";
                return Err(Failure::Asked(format!(
                    "{place} is an extract of opening `{opening}`, {others}"
                )));
            }
            Some((header, trailer)) => {
                for &offset in &trailer.pass_over {
                    let position = format!("{}@{offset}", header.partition());
                    warn!(position, "the organiser excluded this record (writer.pass_over): ask them why");
                    pass_over.push((header.partition(), offset));
                }
                // This also makes the judge ignore what was published of other openings.
                (header.partitions, Some(&header.opening))
            }
        };
        let within = only.map(|only| partition_of(only, partitions)).or(within);
        let is_meant = |partition: &Partition| within.is_none_or(|within| within == *partition);
        let positions: Vec<_> = (0..partitions).filter(is_meant).map(|partition| (partition, 0)).collect();
        let mut reading = match extract {
            Some(extract) => Reading::Extract(Box::new(extract.into_source())),
            None => Reading::of(&origin, positions.clone()).map_err(Failure::log)?,
        };
        let mut judge = Judge::new(only.cloned(), pass_over.clone());
        judge.has_gaps = reading.source().has_gaps();
        let (only, extracted) = (only.cloned(), extracted.map(|(_, trailer)| trailer));
        Ok(Self {
            judge,
            place: place.to_string(),
            positions,
            partitions,
            pass_over,
            only,
            extracted,
            reading,
            interruption: None,
        })
    }

    /// The records themselves, for a caller that does not judge them.
    pub(super) fn source(&mut self) -> &mut dyn usher_log::copy::Source {
        self.reading.source()
    }

    /// A receipt issued after an extract was made has a later position, if only because of other
    /// openings. The extract still proves it as long as it has every record that the receipt covers.
    pub(super) fn told(&mut self, mut head: Head) {
        if let Some(trailer) = self.extracted.as_ref().filter(|trailer| head.seq <= trailer.seq) {
            head.position = head.position.min(trailer.end);
        }
        self.judge.told(head);
    }

    /// Judges the next records, up to `as_of`; false when there are no more now.
    pub(super) async fn more(
        &mut self,
        as_of: Option<&AsOf>,
        each: &mut impl FnMut(&Seen<'_>),
    ) -> Result<bool, Failure> {
        if let Some(interruption) = self.interruption.take() {
            return interruption.map(|()| false);
        }
        let batches = self.read_ahead(as_of).await;
        if batches.is_empty()
            && let Some(interruption) = self.interruption.take()
        {
            return interruption.map(|()| false);
        }
        for (partition, records) in batches {
            let is_checked = |opening: &OpeningId| self.only.as_ref().is_none_or(|only| only == opening);
            let excluded = records.iter().filter(|stored| {
                self.pass_over.contains(&(partition, stored.offset))
                    && stored.record.key.as_ref().is_some_and(is_checked)
            });
            self.judge
                .evidence
                .excluded
                .extend(excluded.map(|stored| format!("{partition}.{}", stored.offset)));
            self.judge.see_all(partition, &records, &mut *each).map_err(Failure::log)?;
        }
        Ok(true)
    }

    /// Enough records for other threads to decode them ahead of the rules. A file's appends are mostly small.
    async fn read_ahead(&mut self, as_of: Option<&AsOf>) -> BTreeMap<Partition, Vec<StoredRecord>> {
        let (mut batches, mut size) = (BTreeMap::<_, Vec<_>>::new(), 0);
        while size < BATCH_BYTES {
            let Appended { partition, mut records } = match self.reading.source().more().await {
                Ok(Some(appended)) => appended,
                other => {
                    self.interruption = Some(other.map(drop).map_err(Failure::log));
                    break;
                }
            };
            size += RECORD_BYTES
                + records.iter().map(|stored| RECORD_BYTES + stored.record.value.len()).sum::<usize>();
            records.retain(|stored| as_of.is_none_or(|as_of| stored.offset < as_of.position(partition)));
            let meant = self.positions.iter_mut().find(|(meant, _)| *meant == partition);
            if let Some(((_, position), last)) = meant.zip(records.last()) {
                *position = last.offset + 1;
                batches.entry(partition).or_default().append(&mut records);
            }
        }
        batches
    }

    /// Whether everything before `position` was read.
    pub(super) fn has(&self, partition: Partition, position: Offset) -> bool {
        self.positions.iter().any(|(of, end)| *of == partition && reaches(*end, position))
    }

    /// What was read, when no more is wanted.
    pub(super) fn ended(self) -> Result<Read, Failure> {
        let Self { judge, place, positions, mut reading, .. } = self;
        let is_cut = match &mut reading {
            Reading::File(source) => source.is_cut().map_err(Failure::log)?,
            Reading::Log(_) | Reading::Extract(_) => false,
        };
        Ok(Read { judge, place, positions, is_cut })
    }

    /// Whether the log may be there again after a fault: Kafka, and no file.
    pub(super) fn may_come_back(&self) -> bool {
        matches!(self.reading, Reading::Log(_))
    }

    /// How much was read, of how much.
    pub(super) fn so_far(&mut self) -> (u64, u64) {
        self.reading.source().so_far()
    }
}

/// Reads and checks a log to its end, or to `--as-of`.
pub(super) async fn read(
    mut opened: Opened,
    source: &Source,
    mut each: impl FnMut(&Seen<'_>),
) -> Result<Read, Failure> {
    let (waiting, mut told) = (Waiting::new(), 0);
    while opened.more(source.as_of.as_ref(), &mut each).await? {
        if opened.judge.records > told + TELL_EVERY {
            told = opened.judge.records;
            waiting.tell(opened.so_far());
        }
    }
    waiting.end();
    if let Some(as_of) = &source.as_of {
        let ends = &opened.positions;
        let behind = ends.iter().find(|(partition, end)| !reaches(*end, as_of.position(*partition)));
        if let Some((partition, end)) = behind {
            return Err(Failure::Log(format!("the log ends at {partition}.{end}, before --as-of {as_of}")));
        }
    }
    opened.ended()
}

/// A position may be behind the last record, where Kafka made one of its own.
fn reaches(end: Offset, position: Offset) -> bool {
    end + 1 >= position
}

/// Notes what a record says.
pub(super) fn note(history: &mut History, seen: &Seen<'_>) {
    match seen {
        Seen::Counted(counted) => history.see(counted),
        Seen::Takeover => history.taken_over(),
        Seen::Void | Seen::Nothing => {}
    }
}

/// What happened in one opening.
pub(super) async fn history(config: &Config, of: &OfOpening) -> Result<(History, Read), Failure> {
    let (mut history, opened) = (History::default(), Opened::new(config, &of.source, Some(&of.opening))?);
    let read = read(opened, &of.source, |seen| note(&mut history, seen)).await?;
    if history.records == 0 {
        return Err(no_records(&read.place, &of.opening));
    }
    Ok((history, read))
}

pub(super) fn no_records(place: &str, opening: &OpeningId) -> Failure {
    Failure::Asked(format!("{place} has no records of opening `{opening}`"))
}

/// A bar for who waits at a terminal.
struct Waiting(Option<ProgressBar>);

impl Waiting {
    fn new() -> Self {
        Self(std::io::stderr().is_terminal().then(|| {
            let style = ProgressStyle::with_template("{elapsed_precise} {wide_bar} {percent} % {eta}");
            ProgressBar::new(0).with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()))
        }))
    }

    fn tell(&self, (read, all): (u64, u64)) {
        if let Some(bar) = &self.0 {
            bar.set_length(all);
            bar.set_position(read);
        }
    }

    fn end(&self) {
        if let Some(bar) = &self.0 {
            bar.finish_and_clear();
        }
    }
}
