//! How much of the machine a journey needs: most of them wait most of the
//! time, and run beside each other.

use std::sync::{Mutex, MutexGuard, PoisonError};

use tokio::sync::Notify;

/// So many journeys that mostly wait have room at once.
const MAX_LIGHT_TESTS: usize = 6;
/// And so many beside them that load the machine: two at once starve each other on two cores.
const MAX_HEAVY_TESTS: usize = 1;

#[derive(Clone, Copy, PartialEq)]
enum CpuDemand {
    Light,
    Heavy,
    Exclusive,
}

/// What those need who are in the room.
static RUNNING_TESTS: Mutex<Vec<CpuDemand>> = Mutex::new(Vec::new());
static PERMIT_RELEASED: Notify = Notify::const_new();

fn running_tests() -> MutexGuard<'static, Vec<CpuDemand>> {
    RUNNING_TESTS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A journey's room, until it ends.
pub(crate) struct Permit(CpuDemand);

impl Drop for Permit {
    fn drop(&mut self) {
        let mut running = running_tests();
        if let Some(index) = running.iter().position(|demand| *demand == self.0) {
            running.swap_remove(index);
        }
        PERMIT_RELEASED.notify_waiters();
    }
}

fn can_start(running: &[CpuDemand], demand: CpuDemand) -> bool {
    let count = |other| running.iter().filter(|demand| **demand == other).count();
    match demand {
        CpuDemand::Exclusive => running.is_empty(),
        CpuDemand::Light => count(CpuDemand::Exclusive) == 0 && count(CpuDemand::Light) < MAX_LIGHT_TESTS,
        CpuDemand::Heavy => count(CpuDemand::Exclusive) == 0 && count(CpuDemand::Heavy) < MAX_HEAVY_TESTS,
    }
}

/// Nobody waits behind somebody who needs more: who fits goes in.
async fn acquire(demand: CpuDemand) -> Permit {
    loop {
        let released = PERMIT_RELEASED.notified();
        {
            let mut running = running_tests();
            if can_start(&running, demand) {
                running.push(demand);
                return Permit(demand);
            }
        }
        released.await;
    }
}

/// For a journey that mostly waits.
pub(crate) async fn light_permit() -> Permit {
    acquire(CpuDemand::Light).await
}

/// For one that keeps the processors busy for much of its time.
pub(crate) async fn heavy_permit() -> Permit {
    acquire(CpuDemand::Heavy).await
}

/// For one that needs all that there is. Only trials may use it: it serialises the run.
pub(crate) async fn exclusive_permit() -> Permit {
    acquire(CpuDemand::Exclusive).await
}
