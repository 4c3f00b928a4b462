//! Visitors over HTTP: they join, enter, hold and book, and repeat what got
//! no definite answer with the same id.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use reqwest::Method;
use usher_events::ids::Ticket;
use usher_testing::{ApiClient, Visitor, Wait};
use uuid::Uuid;

/// Something that was acknowledged.
#[derive(Debug, Clone)]
pub(crate) enum AcknowledgedCommand {
    Joined(Ticket),
    Held { hold: Uuid, seat: String },
    Booked { booking: Uuid, seat: String },
}

/// Visitors that come and come, until they are told to stop.
pub(crate) struct VisitorLoad {
    stop: Arc<AtomicBool>,
    acknowledged: Arc<Mutex<Vec<AcknowledgedCommand>>>,
    pub(crate) count: Arc<AtomicU64>,
    workers: Vec<tokio::task::JoinHandle<()>>,
}

impl VisitorLoad {
    /// Starts `workers` that each play one visitor after the other over
    /// `seats` seats.
    pub(crate) fn start(api: &ApiClient, workers: usize, seats: usize) -> Self {
        let stop = Arc::new(AtomicBool::new(false));
        let (acknowledged, count) = (Arc::new(Mutex::new(Vec::new())), Arc::new(AtomicU64::new(0)));
        let worker = |_| {
            let (api, stop, acknowledged) = (api.clone(), Arc::clone(&stop), Arc::clone(&acknowledged));
            let count = Arc::clone(&count);
            tokio::spawn(async move {
                let record = |command| {
                    acknowledged.lock().unwrap().push(command);
                    count.fetch_add(1, Ordering::Relaxed);
                };
                while !stop.load(Ordering::Relaxed) {
                    run_visitor(&api, seats, &record).await;
                }
            })
        };
        let workers = (0..workers).map(worker).collect();
        Self { stop, acknowledged, count, workers }
    }

    /// Waits until `more` further things were acknowledged; how long it took.
    pub(crate) async fn wait_for_progress(&self, more: u64, timeout: Duration) -> Duration {
        let (started, from) = (Instant::now(), self.count.load(Ordering::Relaxed));
        let done = async || self.count.load(Ordering::Relaxed) >= from + more;
        Wait::up_to(timeout).every_ms(20).until("acknowledgements", done).await;
        started.elapsed()
    }

    /// Nobody answers these visitors any more; all that was acknowledged.
    pub(crate) async fn abort(self) -> Vec<AcknowledgedCommand> {
        for worker in self.workers {
            worker.abort();
            drop(worker.await);
        }
        Arc::try_unwrap(self.acknowledged).unwrap().into_inner().unwrap()
    }

    /// Ends the visits under way; all that was acknowledged.
    pub(crate) async fn stop(self) -> Vec<AcknowledgedCommand> {
        self.stop.store(true, Ordering::Relaxed);
        for worker in self.workers {
            worker.await.expect("a visitor got definite answers");
        }
        Arc::try_unwrap(self.acknowledged).unwrap().into_inner().unwrap()
    }
}

/// One visitor, from the queue to the booking.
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
