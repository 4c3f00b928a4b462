//! Evicts closed, unused openings from memory.

use std::path::{Path, PathBuf};
use std::time::Duration;

use tokio::time::{Instant, MissedTickBehavior, interval_at};
use tokio_util::sync::CancellationToken;
use tracing::warn;
use usher_spill::{SpillError, SpillFile};

use super::{MemoryView, OpeningView};
use crate::booking::memory::MemoryBookings;
use crate::queue::memory::MemoryQueues;

/// How often unused openings are evicted.
const EVICTION_INTERVAL: Duration = Duration::from_secs(60);

impl<P: OpeningView> MemoryView<P> {
    /// Evicts to `spill_file` the closed openings that were not used since the previous pass. Blocks on disk
    /// I/O, but holds no lock during it.
    pub fn evict(&self, spill_file: &SpillFile) -> Result<(), SpillError> {
        for state in self.partitions.iter() {
            let found: Vec<_> = {
                let state = state.read();
                let closed =
                    state.openings.iter().filter(|(opening, _)| !state.unclosed_openings.contains(*opening));
                closed
                    .filter_map(|(opening, stored)| Some((opening.clone(), stored.eviction_candidate()?)))
                    .collect()
            };

            for (opening, (view, handle)) in found {
                let handle = match handle {
                    Some(handle) => handle,
                    None => view.spill(spill_file, &self.shared_data)?,
                };
                let mut state = state.write();
                if let Some(stored) = state.openings.get_mut(&opening) {
                    stored.evict(&view, handle);
                }
                // Release the lock first, so that freeing a large view blocks no reader.
                drop(state);
            }
        }
        Ok(())
    }
}

/// Maintains in-memory views until `stop` is cancelled: evicts closed openings to a file in `directory`, and
/// takes snapshots when due. If the disk cannot be written, everything stays in memory.
pub async fn run_maintenance(
    queues: MemoryQueues,
    bookings: MemoryBookings,
    directory: PathBuf,
    stop: CancellationToken,
) {
    let mut ticks = interval_at(Instant::now() + EVICTION_INTERVAL, EVICTION_INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut spill_file = None;
    let mut logged = false;

    while stop.run_until_cancelled(ticks.tick()).await.is_some() {
        let pass = async {
            spill_file = Some(evict(&queues, &bookings, spill_file.take(), &directory).await?);
            queues.take_due_snapshots().await?;
            bookings.take_due_snapshots().await
        };
        match pass.await {
            Ok(()) => logged = false,
            Err(fault) if !logged => {
                warn!(
                    directory = %directory.display(), %fault,
                    "cannot evict views to disk; keeping them in memory"
                );
                logged = true;
            }
            Err(_) => {}
        }
    }
}

async fn evict(
    queues: &MemoryQueues,
    bookings: &MemoryBookings,
    spill_file: Option<SpillFile>,
    directory: &Path,
) -> Result<SpillFile, SpillError> {
    let queues = queues.clone();
    let bookings = bookings.clone();
    let directory = directory.to_owned();
    let evicting = tokio::task::spawn_blocking(move || {
        let spill_file = match spill_file {
            Some(spill_file) => spill_file,
            None => {
                std::fs::create_dir_all(&directory)?;
                SpillFile::temporary(&directory)?
            }
        };
        queues.evict(&spill_file)?;
        bookings.evict(&spill_file)?;
        Ok(spill_file)
    });
    evicting.await.map_err(std::io::Error::other)?
}

/// Takes snapshots at shutdown, after the projections have stopped.
pub async fn take_final_snapshots(queues: &MemoryQueues, bookings: &MemoryBookings) {
    let (queues, bookings) = tokio::join!(queues.take_final_snapshots(), bookings.take_final_snapshots());
    if let Err(fault) = queues.and(bookings) {
        warn!(
            %fault,
            "failed to write a snapshot; the next start will replay more of the log"
        );
    }
}
