//! Exports on a schedule: the tables of all openings in which something happened.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use tokio::time::{Instant, MissedTickBehavior, interval_at};
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};
use usher_audit::tables::Recorded;
use usher_audit_cli::{Failure, OfOpening};
use usher_backup::logs::{Location, Origin, Reading};
use usher_config::{Config, ExportFormat};
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;

use super::Options;
use super::files::file_name;

/// Up to where each opening was exported, beside their folders.
const EXPORTED: &str = "exported.json";

#[derive(Debug, Default, Serialize, Deserialize)]
struct Exported(BTreeMap<OpeningId, AsOf>);

/// Exports at the configured pace, until told to stop. What fails is tried again the
/// next time; the views wait for nothing of it.
pub async fn keep(config: Arc<Config>, stop: CancellationToken) {
    let every = Duration::from_secs(config.export.every_h * 3_600);
    let file = Path::new(&config.export.dir).join(EXPORTED);
    // A projector that starts again in the middle of an evening has other work.
    let ago = std::fs::metadata(&file).and_then(|file| file.modified()).ok().and_then(|at| at.elapsed().ok());
    let first = ago.map_or(Duration::ZERO, |ago| every.saturating_sub(ago));
    let mut turns = interval_at(Instant::now() + first, every);
    turns.set_missed_tick_behavior(MissedTickBehavior::Delay);
    while stop.run_until_cancelled(turns.tick()).await.is_some() {
        let exported = stop.run_until_cancelled(export(&config)).await;
        match exported {
            Some(Ok(openings)) => info!(openings, folder = config.export.dir, "exported"),
            Some(Err(Failure::Asked(why) | Failure::Log(why))) => {
                warn!(why, folder = config.export.dir, "export incomplete; retrying on the next run");
            }
            None => {}
        }
    }
}

/// Writes the tables of each opening that went on since the last time; how many did.
async fn export(config: &Config) -> Result<usize, Failure> {
    let folder = Path::new(&config.export.dir);
    std::fs::create_dir_all(folder).map_err(Failure::asked)?;
    let file = folder.join(EXPORTED);
    let known = std::fs::read(&file).ok().and_then(|known| serde_json::from_slice(&known).ok());
    let mut exported: Exported = known.unwrap_or_default();
    let mut count = 0;
    for (opening, ends) in ends(config).await? {
        let (format, out) = (config.export.format, folder.join(opening.as_str()));
        if exported.0.get(&opening) == Some(&ends) && !lacks_tables(&out, format) {
            continue;
        }
        let of = OfOpening::before(Location::Kafka(None), ends.clone(), opening.clone()).into();
        super::write(config, &Options { of, format, out }).await?;
        exported.0.insert(opening, ends);
        note(&file, &exported)?;
        count += 1;
    }
    // That it was looked, too.
    note(&file, &exported)?;
    Ok(count)
}

/// Whether a folder has some tables but not all, as after an upgrade. One that was emptied stays empty.
fn lacks_tables(folder: &Path, format: ExportFormat) -> bool {
    let exist: Vec<bool> = Recorded::default()
        .tables()
        .map(|table| folder.join(file_name(table.name, format)).exists())
        .collect();
    exist.contains(&true) && exist.contains(&false)
}

fn note(file: &Path, exported: &Exported) -> Result<(), Failure> {
    let said = serde_json::to_vec_pretty(exported).map_err(Failure::asked)?;
    std::fs::write(file, said).map_err(Failure::asked)
}

/// Where the last record of each opening ends.
async fn ends(config: &Config) -> Result<BTreeMap<OpeningId, AsOf>, Failure> {
    let origin = Origin::of(config, &Location::Kafka(None)).map_err(Failure::log)?;
    let partitions = origin.partitions(config).map_err(Failure::log)?;
    let from = (0..partitions).map(|partition| (partition, 0));
    let mut reading = Reading::of(&origin, from).map_err(Failure::log)?;
    let mut ends = BTreeMap::new();
    while let Some(appended) = reading.source().more().await.map_err(Failure::log)? {
        for stored in appended.records {
            if let Some(opening) = stored.record.key {
                ends.insert(opening, AsOf::one(appended.partition, stored.offset + 1));
            }
        }
    }
    Ok(ends)
}

#[cfg(test)]
mod tests {
    use usher_audit::history::History;
    use usher_audit::tables::{self, Table};

    use super::*;

    #[test]
    fn only_a_folder_from_before_an_upgrade_lacks_tables() {
        let (folder, format) = (tempfile::tempdir().unwrap(), ExportFormat::Csv);
        let create =
            |table: Table<'_>| std::fs::write(folder.path().join(file_name(table.name, format)), "").unwrap();
        assert!(!lacks_tables(folder.path(), format));
        tables::all(&History::default()).into_iter().for_each(create);
        assert!(lacks_tables(folder.path(), format));
        Recorded::default().tables().for_each(create);
        assert!(!lacks_tables(folder.path(), format));
    }
}
