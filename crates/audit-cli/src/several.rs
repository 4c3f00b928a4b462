//! Several openings of a log, read one partition at a time so that the whole log is never in memory.

use std::collections::{BTreeMap, BTreeSet};

use clap::Args;
use usher_audit::judge::{Judge, Seen};
use usher_audit::tables::Recorded;
use usher_audit::words::Clock;
use usher_backup::logs::{Origin, Reading};
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_log::Partition;
use usher_log::partition::partition_of;
use usher_log::record::Offset;

use super::{Failure, OfOpening, Source, reading};

/// The openings to read, and the time zone of the output.
#[derive(Debug, Args)]
pub struct OfOpenings {
    #[command(flatten)]
    source: Source,
    /// Opening id. Repeat the flag for several openings.
    #[arg(long = "opening", value_name = "ID", required_unless_present = "all")]
    openings: Vec<OpeningId>,
    /// All openings in the log.
    #[arg(long, conflicts_with = "openings")]
    all: bool,
    /// Time zone for displayed times, e.g. `Asia/Seoul`.
    #[arg(long, value_name = "ZONE", default_value = "UTC", value_parser = Clock::new)]
    pub time_zone: Clock,
}

impl From<OfOpening> for OfOpenings {
    fn from(OfOpening { source, opening, time_zone }: OfOpening) -> Self {
        Self { source, openings: vec![opening], all: false, time_zone }
    }
}

impl OfOpenings {
    /// Passes each opening to `each`, ordered by partition and id. Fails if a named opening is missing, or if
    /// there is none at all.
    pub async fn read(
        &self,
        config: &Config,
        mut each: impl FnMut(&Recorded) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        let place = reading::place_of(config, &self.source);
        let origin = Origin::of(config, &place).map_err(Failure::log)?;
        let partitions = origin.partitions(config).map_err(Failure::log)?;
        let mut is_empty = true;
        for partition in 0..partitions {
            let named: BTreeSet<&OpeningId> =
                self.openings.iter().filter(|id| partition_of(id, partitions) == partition).collect();
            let mut found = BTreeMap::<OpeningId, Recorded>::new();
            let note = |seen: &Seen<'_>| {
                if let Seen::Counted(counted) = seen
                    && (self.all || named.contains(counted.opening))
                {
                    found.entry(counted.opening.clone()).or_default().see(counted);
                }
            };
            match named.len() {
                0 if !self.all => continue,
                // The records of other openings need not be decoded.
                1 => drop(reading::read(config, &self.source, named.first().copied(), note).await?),
                _ => self.read_partition(config, &origin, partition, note).await?,
            }
            if let Some(missing) = named.into_iter().find(|id| !found.contains_key(id)) {
                return Err(Failure::Asked(format!("{place} has no records of opening `{missing}`")));
            }
            is_empty &= found.is_empty();
            found.into_values().try_for_each(|opening| each(&opening))?;
        }
        if is_empty { Err(Failure::Asked(format!("{place} has no openings"))) } else { Ok(()) }
    }

    async fn read_partition(
        &self,
        config: &Config,
        origin: &Origin,
        partition: Partition,
        mut note: impl FnMut(&Seen<'_>),
    ) -> Result<(), Failure> {
        let as_of = self.source.as_of.as_ref();
        let until = as_of.map_or(Offset::MAX, |as_of| as_of.position(partition));
        let mut reading = Reading::of(origin, [(partition, 0)]).map_err(Failure::log)?;
        let pass_over = config.writer.pass_over.iter().map(|place| (place.partition, place.offset)).collect();
        let (mut judge, mut end) = (Judge::new(None, pass_over), 0);
        judge.has_gaps = reading.source().has_gaps();
        while end < until
            && let Some(appended) = reading.source().more().await.map_err(Failure::log)?
        {
            // A file has the records of all partitions.
            let records = appended.records.iter().filter(|_| appended.partition == partition);
            for stored in records.filter(|stored| stored.offset < until) {
                end = stored.offset + 1;
                note(&judge.see(partition, stored).map_err(Failure::log)?);
            }
        }
        // Kafka may have a record of its own after the last one.
        as_of.filter(|_| end + 1 < until).map_or(Ok(()), |as_of| {
            Err(Failure::Log(format!("the log ends at {partition}.{end}, before --as-of {as_of}")))
        })
    }
}
