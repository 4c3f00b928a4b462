//! Periodically exports the tables of every opening that has new records.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::time::{Instant, MissedTickBehavior, interval_at};
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};
use usher_audit::tables::TableSource;
use usher_audit_cli::{AuditError, OpeningOptions};
use usher_backup::logs::{Location, LogStorage, RecordReader};
use usher_config::{Config, ExportFormat};
use usher_events::event::Event;
use usher_events::ids::{Hash, OpeningId};
use usher_http::as_of::AsOf;

use super::Options;
use super::files::file_name;
use super::selection::Selection;

/// The file in the export directory that records the log position up to which each opening was exported.
const POSITIONS_FILE: &str = "exported.json";
/// The file that records each opening's hash chain value at that position. After a restore, the same position can
/// follow other records.
const CHAINS_FILE: &str = "exported-chains.json";

/// Exports at the configured interval until `stop` is cancelled. A failed export is retried on the next run,
/// and never delays the views.
pub async fn run_periodically(config: Arc<Config>, stop: CancellationToken) {
    let every = Duration::from_secs(config.export.every_h * 3_600);
    let file = Path::new(&config.export.dir).join(POSITIONS_FILE);
    // Resume the schedule instead of exporting at once, because a projector that restarts during a sale has
    // more urgent work.
    let since_last =
        std::fs::metadata(&file).and_then(|file| file.modified()).ok().and_then(|at| at.elapsed().ok());
    let first = since_last.map_or(Duration::ZERO, |since_last| every.saturating_sub(since_last));
    let mut ticks = interval_at(Instant::now() + first, every);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    while stop.run_until_cancelled(ticks.tick()).await.is_some() {
        let exported = stop.run_until_cancelled(export_changed_openings(&config)).await;
        match exported {
            Some(Ok(openings)) => info!(openings, folder = config.export.dir, "exported"),
            Some(Err(AuditError::Asked(why) | AuditError::Log(why))) => {
                warn!(why, folder = config.export.dir, "export incomplete; retrying on the next run");
            }
            None => {}
        }
    }
}

/// Exports each opening that has changed since the last run, and returns how many there were.
async fn export_changed_openings(config: &Config) -> Result<usize, AuditError> {
    let folder = Path::new(&config.export.dir);
    std::fs::create_dir_all(folder).map_err(AuditError::bad_request)?;
    let file = folder.join(POSITIONS_FILE);
    let chains_file = folder.join(CHAINS_FILE);
    let mut exported = load::<AsOf>(&file);
    let mut chains = load::<Hash>(&chains_file);

    let mut count = 0;
    for (opening, (ends, chain)) in opening_end_positions(config).await? {
        let format = config.export.format;
        let out = folder.join(opening.as_str());
        // Releases up to 0.4.0 recorded no chain.
        let is_same_log = *chains.entry(opening.clone()).or_insert(chain) == chain;
        if is_same_log && exported.get(&opening) == Some(&ends) && !lacks_tables(&out, format) {
            continue;
        }

        let of = OpeningOptions::before(Location::Kafka(None), ends.clone(), opening.clone()).into();
        super::write_tables(config, &Options { of, selection: Selection::default(), format, out }).await?;

        chains.insert(opening.clone(), chain);
        exported.insert(opening, ends);
        save(&chains_file, &chains)?;
        save(&file, &exported)?;
        count += 1;
    }

    // Save even if nothing changed, because the file's modification time records the last run.
    save(&file, &exported)?;
    save(&chains_file, &chains)?;
    Ok(count)
}

/// Returns whether an export folder has some tables but not all, as after an upgrade that adds a table. An
/// emptied folder does not count, so it is not exported again.
fn lacks_tables(folder: &Path, format: ExportFormat) -> bool {
    let exist: Vec<bool> = TableSource::default()
        .tables()
        .map(|table| folder.join(file_name(table.name, format)).exists())
        .collect();
    exist.contains(&true) && exist.contains(&false)
}

/// Reads what the last export recorded for each opening. A missing or unreadable file counts as empty, so those
/// openings are exported again.
fn load<T: DeserializeOwned>(file: &Path) -> BTreeMap<OpeningId, T> {
    std::fs::read(file).ok().and_then(|known| serde_json::from_slice(&known).ok()).unwrap_or_default()
}

fn save(file: &Path, exported: &BTreeMap<OpeningId, impl Serialize>) -> Result<(), AuditError> {
    let json = serde_json::to_vec_pretty(exported).map_err(AuditError::bad_request)?;
    std::fs::write(file, json).map_err(AuditError::bad_request)
}

/// Returns the log position after each opening's last record, and that record's hash chain value. Leaves out
/// rehearsals, whose simulated money would end up in every total over the export directory.
async fn opening_end_positions(config: &Config) -> Result<BTreeMap<OpeningId, (AsOf, Hash)>, AuditError> {
    let origin = LogStorage::from_location(config, &Location::Kafka(None)).map_err(AuditError::log)?;
    let partitions = origin.partitions(config).map_err(AuditError::log)?;
    let from = (0..partitions).map(|partition| (partition, 0));
    let mut reading = RecordReader::new(&origin, from).map_err(AuditError::log)?;
    let mut ends = BTreeMap::new();
    while let Some(appended) = reading.source().more().await.map_err(AuditError::log)? {
        for stored in appended.records {
            let Some(opening) = &stored.record.key else { continue };
            // An export of the opening reports a record that cannot be decoded.
            let is_exported = ends.contains_key(opening)
                || stored.record.event().ok().is_none_or(|event| starts_real_sale(&event, opening));
            if is_exported {
                ends.insert(
                    opening.clone(),
                    (AsOf::one(appended.partition, stored.offset + 1), stored.record.headers.chain),
                );
            }
        }
    }
    Ok(ends)
}

fn starts_real_sale(event: &Event, opening: &OpeningId) -> bool {
    matches!(event, Event::OpeningScheduled(scheduled) if !scheduled.is_rehearsal(opening))
}

#[cfg(test)]
mod tests {
    use usher_audit::tables::Table;

    use super::*;

    #[test]
    fn only_a_folder_with_some_but_not_all_tables_needs_a_new_export() {
        let (folder, format) = (tempfile::tempdir().unwrap(), ExportFormat::Csv);
        let create =
            |table: Table<'_>| std::fs::write(folder.path().join(file_name(table.name, format)), "").unwrap();
        assert!(!lacks_tables(folder.path(), format));
        TableSource::default().tables().take(1).for_each(create);
        assert!(lacks_tables(folder.path(), format));
        TableSource::default().tables().for_each(create);
        assert!(!lacks_tables(folder.path(), format));
    }
}
