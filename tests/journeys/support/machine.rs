//! Limits how many end-to-end tests run at once, according to their CPU use. Most of them mainly wait and can
//! run concurrently.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use tokio::sync::Notify;

/// Maximum number of concurrent tests that mainly wait.
const MAX_LIGHT_TESTS: usize = 4;
/// Maximum number of concurrent CPU-heavy tests, in addition to the light ones. Two would starve each other
/// on two cores.
const MAX_HEAVY_TESTS: usize = 1;

#[derive(Clone, Copy, PartialEq)]
enum CpuDemand {
    Light,
    Heavy,
    Exclusive,
}

/// The CPU demand of each test that holds a permit.
static RUNNING_TESTS: Mutex<Vec<CpuDemand>> = Mutex::new(Vec::new());
static PERMIT_RELEASED: Notify = Notify::const_new();

fn running_tests() -> MutexGuard<'static, Vec<CpuDemand>> {
    RUNNING_TESTS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Permission for a test to run, released on drop.
pub(crate) struct TestPermit {
    demand: CpuDemand,
    acquired_at: Instant,
}

impl Drop for TestPermit {
    fn drop(&mut self) {
        // The test harness's own figure includes the wait for the permit. `--show-output` prints this one.
        println!("ran for {:.1} s", self.acquired_at.elapsed().as_secs_f64());

        let mut running = running_tests();
        if let Some(index) = running.iter().position(|demand| *demand == self.demand) {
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

/// Waits for a permit. The order is not FIFO: a test that fits starts even if a more demanding one is
/// waiting.
async fn acquire_permit(demand: CpuDemand) -> TestPermit {
    loop {
        let released = PERMIT_RELEASED.notified();
        {
            let mut running = running_tests();
            if can_start(&running, demand) {
                running.push(demand);
                return TestPermit { demand, acquired_at: Instant::now() };
            }
        }
        released.await;
    }
}

/// Acquires a permit for a test that mainly waits.
pub(crate) async fn light_permit() -> TestPermit {
    acquire_permit(CpuDemand::Light).await
}

/// Acquires a permit for a test that keeps the CPUs busy for much of its run.
pub(crate) async fn heavy_permit() -> TestPermit {
    acquire_permit(CpuDemand::Heavy).await
}

/// Acquires a permit to run with no other test. This stalls the test run, so a test that is not ignored by
/// default must be short.
pub(crate) async fn exclusive_permit() -> TestPermit {
    acquire_permit(CpuDemand::Exclusive).await
}
