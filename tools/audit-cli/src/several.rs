//! Reads several openings of a log, one partition at a time, so that the whole log is never in memory.

use std::collections::{BTreeMap, BTreeSet};

use clap::Args;
use usher_audit::formatting::TimeFormatter;
use usher_audit::tables::TableSource;
use usher_audit::validation::{NameSearch, RecordClass};
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_log::partition::partition_of;

use super::reading::{self, LogReader};
use super::{AuditError, LogOptions, OpeningOptions};

/// The openings to read, and the time zone of the output.
#[derive(Debug, Args)]
pub struct MultiOpeningOptions {
    #[command(flatten)]
    source: LogOptions,
    /// Opening id. Repeat the flag for several openings.
    #[arg(long = "opening", value_name = "ID", required_unless_present = "all")]
    openings: Vec<OpeningId>,
    /// All openings in the log, except rehearsals.
    #[arg(long, conflicts_with = "openings")]
    all: bool,
    /// Time zone for displayed times, e.g. `Asia/Seoul`. Defaults to that of the opening's showings.
    #[arg(long, value_name = "ZONE", value_parser = TimeFormatter::new)]
    pub time_zone: Option<TimeFormatter>,
}

impl From<OpeningOptions> for MultiOpeningOptions {
    fn from(OpeningOptions { source, opening, time_zone }: OpeningOptions) -> Self {
        Self { source, openings: vec![opening], all: false, time_zone }
    }
}

impl MultiOpeningOptions {
    /// Passes each opening to `each`, ordered by partition and id. Fails if a named opening is missing, or if
    /// there is none at all.
    pub async fn read(
        &self,
        config: &Config,
        mut each: impl FnMut(&TableSource) -> Result<(), AuditError>,
    ) -> Result<(), AuditError> {
        let first = LogReader::new(config, &self.source, None)?;
        let place = first.location.clone();
        let partitions = first.partition_count;
        // Determine the available partitions, because an extract has only one.
        let available = Vec::from_iter(first.positions.iter().map(|(partition, _)| *partition));
        let mut names = NameSearch::new(first.excluded_records.clone());
        drop(first);

        reading::for_each_batch(config, &self.source, |partition, records| names.read(partition, records))
            .await?;
        let names = names.finish();

        let mut is_empty = true;
        for partition in 0..partitions {
            let named: BTreeSet<&OpeningId> =
                self.openings.iter().filter(|id| partition_of(id, partitions) == partition).collect();
            let mut found = BTreeMap::<OpeningId, TableSource>::new();
            let note = |seen: &RecordClass<'_>| {
                if let RecordClass::Counted(valid_record) = seen
                    && (self.all || named.contains(valid_record.opening))
                {
                    found.entry(valid_record.opening.clone()).or_default().apply(valid_record);
                }
            };
            if !named.is_empty() || self.all && available.contains(&partition) {
                // With one opening, the records of others need not be decoded.
                let only = named.first().copied().filter(|_| named.len() == 1);
                let reader = LogReader::for_partition(config, &self.source, only, Some(partition))?;
                reading::read(reader, &self.source, note).await?;
            }

            if let Some(missing) = named.into_iter().find(|id| !found.contains_key(id)) {
                return Err(reading::no_records_error(&place, missing));
            }
            // A rehearsal's simulated money would end up in every total.
            found.retain(|_, opening| !self.all || !opening.history().is_rehearsal());
            is_empty &= found.is_empty();
            for mut opening in found.into_values() {
                opening.add_names(&names);
                each(&opening)?;
            }
        }

        if is_empty {
            return Err(AuditError::Asked(format!(
                "{place} has no openings; name a rehearsal with --opening"
            )));
        }
        Ok(())
    }
}
