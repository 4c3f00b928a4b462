//! The runtime's workers: in which order they work, and on which core.
//!
//! What is begun is finished before more is taken up. As tokio has it by
//! itself, a crowd's new requests are all begun first, and the answers that a
//! writer's thread has for the earlier ones wait behind them: with 2,000
//! connections the p99 of a join is twice as long.
//!
//! Each worker has a core of its own. Left to itself, Linux keeps two busy
//! workers on one core for milliseconds while the writer's waits leave the
//! other one idle, too shortly each time for it to move anyone there. Kept
//! apart, joins at 512 connections have half the p99.

use std::io;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;

use rustix::thread::{CpuSet, sched_getaffinity, sched_setaffinity};
use tokio::runtime::{Builder, Runtime};

/// How many connections with something new are taken up at once.
const MAX_IO_EVENTS_PER_TICK: usize = 64;
/// How many tasks a worker goes on with before it looks for more of those,
/// unless it has nothing to do.
const EVENT_INTERVAL: u32 = 200;
/// Every so many tasks it looks first for one that was woken from outside of
/// the runtime: each time. A writer's answers come from there, and are never
/// more than the requests that were begun. What a worker has too much of is
/// there, too: with 9,000 listeners, new requests wait some 0.2 s for them.
const GLOBAL_QUEUE_INTERVAL: u32 = 1;

/// What all runtimes begin with.
fn builder() -> Builder {
    let mut builder = Builder::new_multi_thread();
    builder.max_io_events_per_tick(MAX_IO_EVENTS_PER_TICK).event_interval(EVENT_INTERVAL);
    builder.global_queue_interval(GLOBAL_QUEUE_INTERVAL).enable_all();
    builder
}

/// A runtime whose workers may be on any core.
pub(crate) fn unpinned_runtime() -> io::Result<Runtime> {
    builder().build()
}

/// A runtime with each worker on a core of its own, where the process has
/// whole cores.
///
/// Threads that workers start are kept there, too: this is for a process whose
/// other threads begin elsewhere.
pub(crate) fn pinned_runtime() -> io::Result<Runtime> {
    let mut builder = builder();
    let Some(cores) = exclusive_cores() else { return builder.build() };
    let workers = cores.len();
    let (next, (started_tx, started)) = (AtomicUsize::new(0), mpsc::channel());
    builder.worker_threads(workers).on_thread_start(move || {
        // The workers start first; what comes after them may go anywhere.
        let worker_index = next.fetch_add(1, Ordering::Relaxed);
        let allowed_cores = cores.get(worker_index).map_or(&cores[..], std::slice::from_ref);
        let mut set = CpuSet::new();
        allowed_cores.iter().for_each(|core| set.set(*core));
        // Where it may not be, some speed is lost and nothing else.
        sched_setaffinity(None, &set).ok();
        started_tx.send(()).ok();
    });
    let runtime = builder.build()?;
    started.iter().take(workers).for_each(drop);
    Ok(runtime)
}

/// The cores that this process may use, unless it has a share of them only:
/// then others are there as well, and its threads must be free to move.
fn exclusive_cores() -> Option<Vec<usize>> {
    let allowed = sched_getaffinity(None).ok()?;
    let cores: Vec<usize> = (0..CpuSet::MAX_CPU).filter(|core| allowed.is_set(*core)).collect();
    let parallel = std::thread::available_parallelism().ok()?.get();
    (cores.len() == parallel).then_some(cores)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn allowed_core_count() -> u32 {
        sched_getaffinity(None).unwrap().count()
    }

    #[test]
    fn workers_are_kept_apart_and_nobody_else_is_kept() {
        let all = allowed_core_count();
        let worker_cores = if exclusive_cores().is_some() { 1 } else { all };
        pinned_runtime().unwrap().block_on(async {
            assert_eq!(allowed_core_count(), all, "the thread that waits for all");
            assert_eq!(tokio::spawn(async { allowed_core_count() }).await.unwrap(), worker_cores);
            let blocking =
                tokio::spawn(async { tokio::task::spawn_blocking(allowed_core_count).await.unwrap() });
            assert_eq!(blocking.await.unwrap(), all, "a thread that a worker starts for what blocks");
        });
    }
}
