//! How much of the machine a journey needs: most of them wait most of the
//! time, and run beside each other.

use std::sync::{Mutex, MutexGuard, PoisonError};

use tokio::sync::Notify;

/// So many journeys that mostly wait have room at once.
const WAITING: usize = 6;
/// And so many beside them that load the machine: two at once starve each other on two cores.
const LOADING: usize = 1;

#[derive(Clone, Copy, PartialEq)]
enum Need {
    Waits,
    Loads,
    All,
}

/// What those need who are in the room.
static INSIDE: Mutex<Vec<Need>> = Mutex::new(Vec::new());
static LEFT: Notify = Notify::const_new();

fn inside() -> MutexGuard<'static, Vec<Need>> {
    INSIDE.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A journey's room, until it ends.
pub(crate) struct Permit(Need);

impl Drop for Permit {
    fn drop(&mut self) {
        let mut inside = inside();
        if let Some(at) = inside.iter().position(|need| *need == self.0) {
            inside.swap_remove(at);
        }
        LEFT.notify_waiters();
    }
}

fn fits(inside: &[Need], need: Need) -> bool {
    let count = |other| inside.iter().filter(|need| **need == other).count();
    match need {
        Need::All => inside.is_empty(),
        Need::Waits => count(Need::All) == 0 && count(Need::Waits) < WAITING,
        Need::Loads => count(Need::All) == 0 && count(Need::Loads) < LOADING,
    }
}

/// Nobody waits behind somebody who needs more: who fits goes in.
async fn take(need: Need) -> Permit {
    loop {
        let left = LEFT.notified();
        {
            let mut inside = inside();
            if fits(&inside, need) {
                inside.push(need);
                return Permit(need);
            }
        }
        left.await;
    }
}

/// For a journey that mostly waits.
pub(crate) async fn beside_others() -> Permit {
    take(Need::Waits).await
}

/// For one that keeps the processors busy for much of its time.
pub(crate) async fn loading() -> Permit {
    take(Need::Loads).await
}

/// For one that needs all that there is. Only trials may use it: it serialises the run.
pub(crate) async fn alone() -> Permit {
    take(Need::All).await
}
