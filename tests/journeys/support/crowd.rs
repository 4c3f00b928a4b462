//! Simulated visitors that join, enter, hold and book over HTTP. They retry a command with the same id until
//! its outcome is known.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use reqwest::Method;
use usher_events::ids::Ticket;
use usher_testing::{ApiClient, Visitor, Wait};
use uuid::Uuid;

/// A visitor command that usher acknowledged, and which therefore must not be lost.
#[derive(Debug, Clone)]
pub(crate) enum AcknowledgedCommand {
    Joined(Ticket),
    Held { hold: Uuid, seat: String },
    Booked { booking: Uuid, seat: String },
}

/// A continuous stream of simulated visitors that runs until it is stopped.
pub(crate) struct VisitorLoad {
    stop: Arc<AtomicBool>,
    acknowledged_commands: Arc<Mutex<Vec<AcknowledgedCommand>>>,
    pub(crate) acknowledged_count: Arc<AtomicU64>,
    workers: Vec<tokio::task::JoinHandle<()>>,
}

impl VisitorLoad {
    /// Starts `workers` tasks. Each runs one visitor after another, choosing randomly among `seats` seats.
    pub(crate) fn start(api: &ApiClient, workers: usize, seats: usize) -> Self {
        Self::paced(api, workers, seats, Duration::ZERO)
    }

    /// Like [`Self::start`], but each task pauses after a visitor, which leaves CPU time for other tests.
    pub(crate) fn paced(api: &ApiClient, workers: usize, seats: usize, pause: Duration) -> Self {
        let stop = Arc::new(AtomicBool::new(false));
        let (acknowledged_commands, acknowledged_count) =
            (Arc::new(Mutex::new(Vec::new())), Arc::new(AtomicU64::new(0)));
        let worker = |_| {
            let (api, stop, acknowledged_commands) =
                (api.clone(), Arc::clone(&stop), Arc::clone(&acknowledged_commands));
            let acknowledged_count = Arc::clone(&acknowledged_count);
            tokio::spawn(async move {
                let record = |command| {
                    acknowledged_commands.lock().unwrap().push(command);
                    acknowledged_count.fetch_add(1, Ordering::Relaxed);
                };
                while !stop.load(Ordering::Relaxed) {
                    run_visitor(&api, seats, &record).await;
                    tokio::time::sleep(pause).await;
                }
            })
        };
        let workers = (0..workers).map(worker).collect();
        Self { stop, acknowledged_commands, acknowledged_count, workers }
    }

    /// Waits until `more` further commands are acknowledged, and returns the time that took.
    pub(crate) async fn wait_for_progress(&self, more: u64, timeout: Duration) -> Duration {
        let (started, from) = (Instant::now(), self.acknowledged_count.load(Ordering::Relaxed));
        let done = async || self.acknowledged_count.load(Ordering::Relaxed) >= from + more;
        Wait::up_to(timeout).every_ms(20).until("more commands to be acknowledged", done).await;
        started.elapsed()
    }

    /// Aborts the visitors without waiting for responses, and returns all acknowledged commands.
    pub(crate) async fn abort(self) -> Vec<AcknowledgedCommand> {
        for worker in self.workers {
            worker.abort();
            drop(worker.await);
        }
        Arc::try_unwrap(self.acknowledged_commands).unwrap().into_inner().unwrap()
    }

    /// Lets the current visitors finish, and returns all acknowledged commands.
    pub(crate) async fn stop(self) -> Vec<AcknowledgedCommand> {
        self.stop.store(true, Ordering::Relaxed);
        for worker in self.workers {
            worker.await.expect("a simulated visitor failed");
        }
        Arc::try_unwrap(self.acknowledged_commands).unwrap().into_inner().unwrap()
    }
}

/// Runs one visitor from joining to booking. The visitor leaves after three attempts on unavailable seats.
async fn run_visitor(api: &ApiClient, seats: usize, record: &impl Fn(AcknowledgedCommand)) {
    let visitor = Visitor::new();
    let joined = visitor.join(api).await;
    assert!(matches!(joined.status, 200 | 201), "{joined:?}");
    record(AcknowledgedCommand::Joined(visitor.ticket));
    let entered = visitor.enter(api).await;
    assert!(matches!(entered.status, 200 | 201), "{entered:?}");
    let (hold, booking) = (Uuid::new_v4(), Uuid::new_v4());
    for _ in 0..3 {
        let seat = format!("S{}", Uuid::new_v4().as_u128() % seats as u128);
        let held = visitor.hold(api, hold, &[&seat]).await;
        match held.status {
            200 | 201 => {
                record(AcknowledgedCommand::Held { hold, seat: seat.clone() });
                let booked = visitor.book(api, booking, hold).await;
                assert!(matches!(booked.status, 200 | 201), "{booked:?}");
                record(AcknowledgedCommand::Booked { booking, seat });
                return;
            }
            409 => {}
            _ => panic!("{held:?}"),
        }
    }
    let left = api
        .command(Method::DELETE, &format!("/tickets/{}/entry", visitor.ticket), &visitor.secret, None)
        .await;
    assert_eq!(left.status, 200, "{left:?}");
}
