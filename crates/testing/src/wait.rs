//! Polling for a condition, with a deadline.

use std::fmt::Debug;
use std::panic::Location;
use std::time::Duration;

/// The result of checking a condition once: a `bool`, an `Option`, or a `Result` whose error is the observed state.
pub trait Check {
    /// The value that a wait returns once the condition holds.
    type Value;

    /// Returns the value if the condition holds, and otherwise the observed state for the failure message.
    fn into_result(self) -> Result<Self::Value, String>;
}

impl Check for bool {
    type Value = ();

    fn into_result(self) -> Result<(), String> {
        self.then_some(()).ok_or_else(|| "false".to_owned())
    }
}

impl<T> Check for Option<T> {
    type Value = T;

    fn into_result(self) -> Result<T, String> {
        self.ok_or_else(|| "None".to_owned())
    }
}

impl<T, E: Debug> Check for Result<T, E> {
    type Value = T;

    fn into_result(self) -> Result<T, String> {
        self.map_err(|state| format!("{state:?}"))
    }
}

/// How long and how often to check a condition. A timeout panics with the caller's location and the last result.
#[derive(Debug, Clone, Copy)]
pub struct Wait {
    timeout: Duration,
    interval: Duration,
}

impl Wait {
    /// The default wait: two minutes, which is enough even on a heavily loaded machine.
    pub const DEFAULT: Self = Self::up_to(Duration::from_secs(120));

    /// Creates a wait that checks every 50 ms until `timeout` has passed.
    pub const fn up_to(timeout: Duration) -> Self {
        Self { timeout, interval: Duration::from_millis(50) }
    }

    pub const fn every_ms(self, interval_ms: u64) -> Self {
        Self { interval: Duration::from_millis(interval_ms), ..self }
    }

    /// Polls until `check` succeeds. A single check that hangs for the whole timeout also fails the wait.
    #[track_caller]
    pub fn until<C: Check>(
        self,
        what: &str,
        mut check: impl AsyncFnMut() -> C,
    ) -> impl Future<Output = C::Value> {
        let caller = Location::caller();
        async move {
            let started = tokio::time::Instant::now();
            loop {
                let result = tokio::time::timeout(self.timeout, check()).await;
                match result.map_or_else(|_| Err("the check hung".to_owned()), C::into_result) {
                    Ok(value) => return value,
                    Err(state) => self.assert_time_left(started.elapsed(), what, &state, caller),
                }
                tokio::time::sleep(self.interval).await;
            }
        }
    }

    /// Like [`Self::until`], but blocks the thread.
    #[track_caller]
    pub fn until_blocking<C: Check>(self, what: &str, mut check: impl FnMut() -> C) -> C::Value {
        let started = std::time::Instant::now();
        loop {
            match check().into_result() {
                Ok(value) => return value,
                Err(state) => self.assert_time_left(started.elapsed(), what, &state, Location::caller()),
            }
            std::thread::sleep(self.interval);
        }
    }

    fn assert_time_left(self, elapsed: Duration, what: &str, state: &str, caller: &Location<'_>) {
        assert!(
            elapsed < self.timeout,
            "{caller}: timed out after {elapsed:.1?} waiting for {what}; last: {state}"
        );
    }
}

/// Shorthand for [`Wait::until`] with [`Wait::DEFAULT`].
#[track_caller]
pub fn until<C: Check>(what: &str, check: impl AsyncFnMut() -> C) -> impl Future<Output = C::Value> {
    Wait::DEFAULT.until(what, check)
}
