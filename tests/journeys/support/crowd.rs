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
pub(crate) enum Acknowledged {
    Joined(Ticket),
    Held { hold: Uuid, seat: String },
    Booked { booking: Uuid, seat: String },
}

/// Visitors that come and come, until they are told to stop.
pub(crate) struct Load {
    stop: Arc<AtomicBool>,
    acknowledged: Arc<Mutex<Vec<Acknowledged>>>,
    pub(crate) count: Arc<AtomicU64>,
    workers: Vec<tokio::task::JoinHandle<()>>,
}

impl Load {
    /// Starts `workers` that each play one visitor after the other over
    /// `seats` seats.
    pub(crate) fn start(doors: &ApiClient, workers: usize, seats: usize) -> Self {
        let stop = Arc::new(AtomicBool::new(false));
        let (acknowledged, count) = (Arc::new(Mutex::new(Vec::new())), Arc::new(AtomicU64::new(0)));
        let worker = |_| {
            let (doors, stop, acknowledged) = (doors.clone(), Arc::clone(&stop), Arc::clone(&acknowledged));
            let count = Arc::clone(&count);
            tokio::spawn(async move {
                let note = |what| {
                    acknowledged.lock().unwrap().push(what);
                    count.fetch_add(1, Ordering::Relaxed);
                };
                while !stop.load(Ordering::Relaxed) {
                    play(&doors, seats, &note).await;
                }
            })
        };
        let workers = (0..workers).map(worker).collect();
        Self { stop, acknowledged, count, workers }
    }

    /// Waits until `more` further things were acknowledged; how long it took.
    pub(crate) async fn go_on(&self, more: u64, within: Duration) -> Duration {
        let (begun, from) = (Instant::now(), self.count.load(Ordering::Relaxed));
        let done = async || self.count.load(Ordering::Relaxed) >= from + more;
        Wait::up_to(within).every_ms(20).until("acknowledgements", done).await;
        begun.elapsed()
    }

    /// Nobody answers these visitors any more; all that was acknowledged.
    pub(crate) async fn cut_off(self) -> Vec<Acknowledged> {
        for worker in self.workers {
            worker.abort();
            drop(worker.await);
        }
        Arc::try_unwrap(self.acknowledged).unwrap().into_inner().unwrap()
    }

    /// Ends the visits under way; all that was acknowledged.
    pub(crate) async fn stop(self) -> Vec<Acknowledged> {
        self.stop.store(true, Ordering::Relaxed);
        for worker in self.workers {
            worker.await.expect("a visitor got definite answers");
        }
        Arc::try_unwrap(self.acknowledged).unwrap().into_inner().unwrap()
    }
}

/// One visitor, from the queue to the booking.
async fn play(doors: &ApiClient, seats: usize, note: &impl Fn(Acknowledged)) {
    let visitor = Visitor::new();
    let joined = visitor.join(doors).await;
    assert!(matches!(joined.status, 200 | 201), "{joined:?}");
    note(Acknowledged::Joined(visitor.ticket));
    let entered = visitor.enter(doors).await;
    assert!(matches!(entered.status, 200 | 201), "{entered:?}");
    let (hold, booking) = (Uuid::new_v4(), Uuid::new_v4());
    for _ in 0..3 {
        let seat = format!("S{}", Uuid::new_v4().as_u128() % seats as u128);
        let held = visitor.hold(doors, hold, &[&seat]).await;
        match held.status {
            200 | 201 => {
                note(Acknowledged::Held { hold, seat: seat.clone() });
                let booked = visitor.book(doors, booking, hold).await;
                assert!(matches!(booked.status, 200 | 201), "{booked:?}");
                note(Acknowledged::Booked { booking, seat });
                return;
            }
            409 => {}
            _ => panic!("{held:?}"),
        }
    }
    let left = doors
        .command(Method::DELETE, &format!("/tickets/{}/entry", visitor.ticket), &visitor.secret, None)
        .await;
    assert_eq!(left.status, 200, "{left:?}");
}
