//! Openings that are over rest, when nobody needs them.

use std::path::{Path, PathBuf};
use std::time::Duration;

use tokio::time::{Instant, MissedTickBehavior, interval_at};
use tokio_util::sync::CancellationToken;
use tracing::warn;
use usher_shelf::{Fault, Shelf};

use super::{MemoryStore, Part};
use crate::booking::memory::MemoryBookings;
use crate::queue::memory::MemoryQueues;

/// Differs from the module path because operators' log filters match on it.
const LOG_TARGET: &str = "usher_projector::lanes::rest";

/// How often to look which openings were not needed.
const LOOK_EVERY: Duration = Duration::from_secs(60);

impl<P: Part> MemoryStore<P> {
    /// Puts those openings on `shelf` that are over and were not needed since
    /// the last look. Blocks; who asks or writes does not wait.
    pub(crate) fn evict(&self, shelf: &Shelf) -> Result<(), Fault> {
        for state in self.partitions.iter() {
            let found: Vec<_> = {
                let state = state.read();
                let over = state.openings.iter().filter(|(opening, _)| !state.current.contains(*opening));
                over.filter_map(|(opening, stored)| Some((opening.clone(), stored.look()?))).collect()
            };
            for (opening, (part, shelved)) in found {
                let shelved = match shelved {
                    Some(shelved) => shelved,
                    None => part.put(shelf, &self.common)?,
                };
                let mut state = state.write();
                if let Some(stored) = state.openings.get_mut(&opening) {
                    stored.evict(&part, shelved);
                }
                // What is large is let go of when nobody waits for it.
                drop(state);
            }
        }
        Ok(())
    }
}

/// Looks after views in memory until told to stop: openings that are over rest
/// in a file in `directory`, and snapshots are taken where much is new. Where
/// nothing can be written, all stays in memory.
pub async fn look_after(
    queues: MemoryQueues,
    bookings: MemoryBookings,
    directory: PathBuf,
    stop: CancellationToken,
) {
    let mut looks = interval_at(Instant::now() + LOOK_EVERY, LOOK_EVERY);
    looks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let (mut shelf, mut told) = (None, false);
    while stop.run_until_cancelled(looks.tick()).await.is_some() {
        let looked = async {
            shelf = Some(evict(&queues, &bookings, shelf.take(), &directory).await?);
            queues.look().await?;
            bookings.look().await
        };
        match looked.await {
            Ok(()) => told = false,
            Err(fault) if !told => {
                warn!(
                    target: LOG_TARGET, directory = %directory.display(), %fault,
                    "cannot evict views to disk; keeping them in memory"
                );
                told = true;
            }
            Err(_) => {}
        }
    }
}

async fn evict(
    queues: &MemoryQueues,
    bookings: &MemoryBookings,
    shelf: Option<Shelf>,
    directory: &Path,
) -> Result<Shelf, Fault> {
    let (queues, bookings, directory) = (queues.clone(), bookings.clone(), directory.to_owned());
    let evicting = tokio::task::spawn_blocking(move || {
        let shelf = match shelf {
            Some(shelf) => shelf,
            None => {
                std::fs::create_dir_all(&directory)?;
                Shelf::passing(&directory)?
            }
        };
        queues.evict(&shelf)?;
        bookings.evict(&shelf)?;
        Ok(shelf)
    });
    evicting.await.map_err(std::io::Error::other)?
}

/// Takes the last snapshots of views that nobody changes any more.
pub async fn end(queues: &MemoryQueues, bookings: &MemoryBookings) {
    let (queues, bookings) = tokio::join!(queues.end(), bookings.end());
    if let Err(fault) = queues.and(bookings) {
        warn!(
            target: LOG_TARGET, %fault,
            "failed to write a snapshot; the next start will replay more of the log"
        );
    }
}
