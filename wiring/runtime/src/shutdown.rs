//! Graceful shutdown on SIGINT or SIGTERM.

use std::time::Duration;

use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};

use crate::log_queue::finish_logging;

/// Two SIGTERMs within this time count as one, because `timeout` and anything else that signals a whole
/// process group delivers it twice.
const DUPLICATE_SIGTERM_WINDOW: Duration = Duration::from_secs(1);

/// The two phases of a role's shutdown. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub struct Shutdown {
    /// Cancelled in the first shutdown phase: the role reports unready so that load balancers stop sending
    /// requests, but still serves any that arrive.
    pub leaving: CancellationToken,
    /// Cancelled in the second shutdown phase: the role drains its requests and stops.
    pub stop: CancellationToken,
}

impl Shutdown {
    /// Starts the shutdown at the first SIGINT or SIGTERM, and exits immediately at a second one. After
    /// SIGTERM the two phases are `delay` apart; after Ctrl-C there is no delay.
    pub fn on_signal(delay: Duration) -> std::io::Result<Self> {
        let mut signals = Signals {
            interrupt: signal(SignalKind::interrupt())?,
            terminate: signal(SignalKind::terminate())?,
        };
        let shutdown = Self::default();

        let handle = shutdown.clone();
        tokio::spawn(async move {
            let first = signals.next().await;
            let received_at = Instant::now();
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

            finish_logging(move || {
                warn!(signal = signal_name(again), "stopping immediately: received a second signal");
            });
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

    /// Waits for the next signal that is not a duplicate of the `first`, which arrived at `received_at`.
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
