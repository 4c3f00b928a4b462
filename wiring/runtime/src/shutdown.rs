//! When to stop: an interrupt or a request to terminate.

use std::time::Duration;

use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};

/// `timeout`, and whoever signals a whole process group, has a process told
/// twice to terminate. That is one request.
const DUPLICATE_SIGTERM_WINDOW: Duration = Duration::from_secs(1);

/// How a role is told to end, in two steps. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub struct Shutdown {
    /// It is not ready any more, so that load balancers send nobody here; who
    /// comes nevertheless is served.
    pub leaving: CancellationToken,
    /// It ends.
    pub stop: CancellationToken,
}

impl Shutdown {
    /// Follows the first SIGINT or SIGTERM, and ends the process at once at a
    /// second one. After a SIGTERM there are `delay` between the two steps; who
    /// presses Ctrl-C waits for nobody.
    pub fn on_signal(delay: Duration) -> std::io::Result<Self> {
        let mut signals = Signals {
            interrupt: signal(SignalKind::interrupt())?,
            terminate: signal(SignalKind::terminate())?,
        };
        let shutdown = Self::default();
        let handle = shutdown.clone();
        tokio::spawn(async move {
            let (first, received_at) = (signals.next().await, Instant::now());
            handle.leaving.cancel();
            let delay = if first == SignalKind::terminate() { delay } else { Duration::ZERO };
            info!(signal = signal_name(first), delay_s = delay.as_secs(), "stopping: reporting not ready");
            let ending = async {
                tokio::time::sleep(delay).await;
                info!("refusing new requests; draining requests in flight");
                handle.stop.cancel();
                std::future::pending().await
            };
            let again = tokio::select! {
                again = signals.next_distinct(first, received_at) => again,
                never = ending => never,
            };
            warn!(signal = signal_name(again), "stopping immediately: received a second signal");
            std::process::exit(128 + again.as_raw_value());
        });
        Ok(shutdown)
    }
}

struct Signals {
    interrupt: Signal,
    terminate: Signal,
}

impl Signals {
    async fn next(&mut self) -> SignalKind {
        tokio::select! {
            _ = self.interrupt.recv() => SignalKind::interrupt(),
            _ = self.terminate.recv() => SignalKind::terminate(),
        }
    }

    /// The next one that is not the `first` request, which `came` then, again.
    async fn next_distinct(&mut self, first: SignalKind, received_at: Instant) -> SignalKind {
        loop {
            let again = self.next().await;
            let is_the_same = [first, again] == [SignalKind::terminate(); 2]
                && received_at.elapsed() < DUPLICATE_SIGTERM_WINDOW;
            if !is_the_same {
                return again;
            }
        }
    }
}

fn signal_name(signal: SignalKind) -> &'static str {
    if signal == SignalKind::terminate() { "SIGTERM" } else { "SIGINT" }
}
