//! Configures the tokio runtime: its scheduling order, idle threads and core pinning.
//!
//! Work in progress is finished before new requests are started. With tokio's defaults, a burst of new
//! requests runs first and the writer's replies to earlier ones wait behind it: with 2,000 connections, the
//! p99 of a join doubles.

#[cfg(target_os = "linux")]
mod pinning;

use std::io;
use std::time::Duration;

use tokio::runtime::{Builder, Runtime};

#[cfg(target_os = "linux")]
pub(crate) use self::pinning::pinned_runtime;
#[cfg(not(target_os = "linux"))]
pub(crate) use self::unpinned_runtime as pinned_runtime;

/// The maximum number of I/O events handled per poll.
const MAX_IO_EVENTS_PER_TICK: usize = 64;
/// The number of tasks that a busy worker polls between I/O polls.
const EVENT_INTERVAL: u32 = 200;
/// Makes workers check tokio's global task queue before every task, because writers' replies arrive there
/// (never more than the requests in progress).
///
/// The cost is that tasks overflowing from workers get priority too: with 9,000 subscribers, they delay new
/// requests by about 0.2 s.
const GLOBAL_QUEUE_INTERVAL: u32 = 1;
/// How long a thread for blocking tasks may be idle before it ends.
///
/// Idle threads are woken in turn, so after a burst, as many remain as there are tasks in this period. With tokio's ten
/// seconds, the regular offset lookups keep dozens of threads alive after one slow response from Kafka.
const IDLE_THREAD_TIMEOUT: Duration = Duration::from_secs(1);

/// Returns a runtime builder with usher's scheduling settings.
fn runtime_builder() -> Builder {
    let mut builder = Builder::new_multi_thread();
    builder.max_io_events_per_tick(MAX_IO_EVENTS_PER_TICK).event_interval(EVENT_INTERVAL);
    builder.global_queue_interval(GLOBAL_QUEUE_INTERVAL).enable_all();
    builder.thread_keep_alive(IDLE_THREAD_TIMEOUT);
    builder
}

/// Builds a runtime whose workers may run on any core.
pub(crate) fn unpinned_runtime() -> io::Result<Runtime> {
    runtime_builder().build()
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};
    use std::sync::{Arc, Barrier};

    use usher_testing::Wait;

    use super::*;

    #[test]
    fn most_threads_of_a_burst_end_although_blocking_tasks_keep_arriving() {
        const BURST: usize = 40;
        static ENDED: AtomicUsize = AtomicUsize::new(0);
        let count_ended = || {
            ENDED.fetch_add(1, Ordering::Relaxed);
        };
        let runtime = runtime_builder().on_thread_stop(count_ended).build().unwrap();

        let all_started = Arc::new(Barrier::new(BURST));
        for barrier in std::iter::repeat_n(all_started, BURST) {
            runtime.spawn_blocking(move || barrier.wait());
        }

        Wait::DEFAULT.every_ms(100).until_blocking("most threads to end", || {
            runtime.spawn_blocking(|| ());
            ENDED.load(Ordering::Relaxed) > BURST / 2
        });
    }
}
