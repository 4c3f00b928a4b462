//! Keeps a server running while the reader of its standard error stalls.
//!
//! Log lines wait in a bounded queue, and are dropped when it is full. The cause of a panic or an exit must not be, so
//! it bypasses the queue, on a thread that may be left waiting.

use std::backtrace::{Backtrace, BacktraceStatus};
use std::cell::Cell;
use std::fs::File;
use std::io::{self, Write};
use std::os::fd::AsFd;
use std::panic::PanicHookInfo;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, OnceLock, mpsc};
use std::time::Duration;

use tokio::sync::Semaphore;
use tracing::warn;
use tracing_appender::non_blocking::{NonBlocking, NonBlockingBuilder, WorkerGuard};

const MAX_QUEUED_LINES: usize = 4_096;
const MAX_WAITING_PANICS: usize = 16;
/// Short, because the thread that panicked may have other requests to serve.
const PANIC_TIMEOUT: Duration = Duration::from_millis(200);
/// `tracing-appender` gives up sooner, but then prints to standard output, which may be the same pipe.
const FLUSH_TIMEOUT: Duration = Duration::from_millis(1_500);
const EXIT_TIMEOUT: Duration = Duration::from_secs(5);

/// Global, like standard error itself.
static QUEUE: OnceLock<LogQueue> = OnceLock::new();
static FAILED_WRITES: AtomicUsize = AtomicUsize::new(0);
static PANIC_SLOTS: Semaphore = Semaphore::const_new(MAX_WAITING_PANICS);

thread_local! {
    static BYPASSES_QUEUE: Cell<bool> = const { Cell::new(false) };
}

struct LogQueue {
    sender: NonBlocking,
    worker: Mutex<Option<WorkerGuard>>,
    reported_drops: AtomicUsize,
}

impl LogQueue {
    /// Counts the lines that did not fit into the queue, and those that could not be written.
    fn dropped_lines(&self) -> usize {
        self.sender.error_counter().dropped_lines() + FAILED_WRITES.load(Ordering::Relaxed)
    }
}

/// Counts failed writes, as on a full disk, because `tracing-appender` discards their errors.
struct CountedOutput(File);

impl Write for CountedOutput {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        // Writing the whole line here counts it once, however much of it fitted.
        self.0.write_all(line).map(|()| line.len()).inspect_err(|_| {
            FAILED_WRITES.fetch_add(1, Ordering::Relaxed);
        })
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

/// Makes [`log_writer`] and panics stop waiting for standard error. Call [`finish_logging`] before the process exits.
pub fn start_log_queue() -> io::Result<()> {
    // With a handle of its own, the queue's thread never holds the lock of `io::stderr`.
    let output = File::from(io::stderr().as_fd().try_clone_to_owned()?);
    let builder = NonBlockingBuilder::default().buffered_lines_limit(MAX_QUEUED_LINES).lossy(true);
    let (sender, worker) = builder.thread_name("usher-logging").finish(CountedOutput(output));

    QUEUE.get_or_init(|| LogQueue { sender, worker: Mutex::new(Some(worker)), reported_drops: 0.into() });
    std::panic::set_hook(Box::new(report_panic));
    Ok(())
}

/// Where to write one log line.
pub fn log_writer() -> Box<dyn Write> {
    match QUEUE.get().filter(|_| !BYPASSES_QUEUE.get()) {
        Some(queue) => Box::new(queue.sender.clone()),
        None => Box::new(io::stderr()),
    }
}

/// Writes the queued lines, and then runs `report_exit`, whose lines cannot be dropped. Gives up after some seconds.
pub fn finish_logging(report_exit: impl FnOnce() + Send + 'static) {
    let Some(queue) = QUEUE.get() else { return report_exit() };

    run_with_timeout(FLUSH_TIMEOUT, || drop(queue.worker.lock().map(|mut worker| worker.take())));
    run_with_timeout(EXIT_TIMEOUT, || {
        BYPASSES_QUEUE.set(true);
        report_exit();

        // Each panic's report holds a slot until it is written.
        while PANIC_SLOTS.available_permits() < MAX_WAITING_PANICS {
            std::thread::sleep(PANIC_TIMEOUT);
        }
    });
}

/// Publishes the number of dropped lines. If its warning is dropped too, the next call repeats it.
pub(crate) fn report_dropped_lines() {
    let Some(queue) = QUEUE.get() else { return };
    let total = queue.dropped_lines();

    metrics::counter!("usher_log_lines_dropped_total").absolute(total as u64);
    if queue.reported_drops.swap(total, Ordering::Relaxed) != total {
        warn!(total, "log lines were dropped: check the program that reads standard error, and its disk");
    }
}

fn report_panic(panic: &PanicHookInfo<'_>) {
    let mut report = format!("thread '{}' {panic}\n", std::thread::current().name().unwrap_or("<unnamed>"));
    let backtrace = Backtrace::capture();
    if backtrace.status() == BacktraceStatus::Captured {
        report += &backtrace.to_string();
    }

    let Ok(slot) = PANIC_SLOTS.try_acquire() else { return drop(log_writer().write_all(report.as_bytes())) };
    run_with_timeout(PANIC_TIMEOUT, move || {
        drop(io::stderr().write_all(report.as_bytes()));
        drop(slot);
    });
}

/// Waits up to `timeout` for `write`, which then continues in the background.
fn run_with_timeout<Task: FnOnce() + Send + 'static>(timeout: Duration, write: Task) {
    let (task_sender, task) = mpsc::channel::<Task>();
    let (done_sender, done) = mpsc::channel();
    let spawned =
        std::thread::Builder::new().spawn(move || done_sender.send(task.recv().map(|write| write())));

    // A lack of threads may be the very cause that must be reported.
    if spawned.is_err() {
        return write();
    }
    task_sender.send(write).ok();
    done.recv_timeout(timeout).ok();
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead, BufReader};
    use std::process::{Command, Stdio};
    use std::time::Instant;

    use super::*;

    const IS_CHILD: &str = "LOG_QUEUE_TEST_CHILD";

    fn fill_the_queue_then_panic_and_exit() {
        start_log_queue().unwrap();
        while QUEUE.get().unwrap().sender.error_counter().dropped_lines() < 100_000 {
            log_writer().write_all(&[b'.'; 1_000]).unwrap();
        }

        std::thread::spawn(|| panic!("a bug")).join().unwrap_err();
        finish_logging(|| {
            io::stdout().write_all(b"exiting\n").unwrap();
            log_writer().write_all(b"the disk is full\n").unwrap();
        });
    }

    #[test]
    fn the_causes_of_a_panic_and_an_exit_reach_a_reader_that_let_the_queue_overflow() {
        if std::env::var_os(IS_CHILD).is_some() {
            return fill_the_queue_then_panic_and_exit();
        }
        let mut command = Command::new(std::env::current_exe().unwrap());
        command.arg("the_causes_of_a_panic").env(IS_CHILD, "1").stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().unwrap();

        let mut progress = BufReader::new(child.stdout.take().unwrap()).lines();
        assert!(progress.any(|line| line.unwrap().ends_with("exiting")));

        let log = String::from_utf8(child.wait_with_output().unwrap().stderr).unwrap().replace('.', "");
        assert!(log.contains("a bug") && log.contains("the disk is full"), "{log}");
    }

    fn log_three_lines_and_expect_them_dropped() {
        start_log_queue().unwrap();
        (0..3).for_each(|_| log_writer().write_all(b"a line\n").unwrap());

        let queue = QUEUE.get().unwrap();
        let started_at = Instant::now();
        while queue.dropped_lines() < 3 && started_at.elapsed() < Duration::from_mins(1) {
            std::thread::sleep(Duration::from_millis(10));
        }
        writeln!(std::io::stdout(), "dropped lines: {}.", queue.dropped_lines()).unwrap();
    }

    #[test]
    fn lines_whose_write_fails_are_counted_as_dropped() {
        if std::env::var_os(IS_CHILD).is_some() {
            return log_three_lines_and_expect_them_dropped();
        }
        let read_only = File::open("/dev/null").unwrap();
        let mut command = Command::new(std::env::current_exe().unwrap());
        command.args(["lines_whose_write_fails", "--nocapture"]).env(IS_CHILD, "1").stderr(read_only);

        let output = String::from_utf8(command.output().unwrap().stdout).unwrap();
        assert!(output.contains("dropped lines: 3."), "{output}");
    }
}
