//! Values that others take the place of while the process runs: a password,
//! and whatever is made of one.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

pub use crate::deprecated::rotation::*;
use tokio::sync::{Notify, watch};

/// How long who was refused waits for another value: a rotation changes the
/// server's password a moment before the secret's.
const ROTATION_WAIT: Duration = Duration::from_secs(5);

/// Asks for secrets to be fetched again. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub struct RotationTrigger(Option<Arc<RotationSignal>>);

#[derive(Debug, Default)]
struct RotationSignal {
    requested: Notify,
    /// The last ones who asked got nothing new.
    last_fetch_unchanged: AtomicBool,
}

/// Who fetches secrets, as those who ask see them.
#[derive(Debug, Default)]
pub struct RotationListener(Arc<RotationSignal>);

impl RotationListener {
    /// For those who may ask.
    pub fn trigger(&self) -> RotationTrigger {
        RotationTrigger(Some(Arc::clone(&self.0)))
    }

    /// Waits until somebody asks.
    pub async fn wait_for_request(&self) {
        self.0.requested.notified().await;
    }

    /// Says whether asking has led to something: nobody waits for what does
    /// not come.
    pub fn report_result(&self, rotated: bool) {
        self.0.last_fetch_unchanged.store(!rotated, Ordering::Relaxed);
    }
}

impl RotationTrigger {
    /// Has the secrets fetched again at once. Whether that may help.
    pub fn request_refresh(&self) -> bool {
        let Some(signal) = &self.0 else { return false };
        signal.requested.notify_one();
        !signal.last_fetch_unchanged.load(Ordering::Relaxed)
    }
}

/// A value that may be replaced. All clones have the same one.
pub struct Rotating<T> {
    values: Arc<watch::Sender<Arc<T>>>,
    trigger: RotationTrigger,
}

impl<T> Clone for Rotating<T> {
    fn clone(&self) -> Self {
        Self { values: Arc::clone(&self.values), trigger: self.trigger.clone() }
    }
}

impl<T> fmt::Debug for Rotating<T> {
    /// Values are secrets, or contain them.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Rotating").finish_non_exhaustive()
    }
}

impl<T> From<T> for Rotating<T> {
    /// A value that nobody replaces.
    fn from(value: T) -> Self {
        Self::new(value, RotationTrigger::default())
    }
}

impl<T> Rotating<T> {
    /// Begins with `value`. Who is refused with it asks `renewals`.
    pub fn new(value: T, trigger: RotationTrigger) -> Self {
        Self { values: Arc::new(watch::Sender::new(Arc::new(value))), trigger }
    }

    /// The value now. Another one is another pointer, even if it is equal.
    pub fn get(&self) -> Arc<T> {
        Arc::clone(&self.values.borrow())
    }

    /// Whether `value` was replaced.
    pub fn is_stale(&self, value: &Arc<T>) -> bool {
        !Arc::ptr_eq(&self.values.borrow(), value)
    }

    /// From now on it is this.
    pub fn replace(&self, value: T) {
        self.values.send_replace(Arc::new(value));
    }

    /// Waits for another value than the one that a server `refused`. False:
    /// there is none, and no reason to think that there will be one.
    pub async fn wait_for_replacement(&self, refused: &Arc<T>) -> bool {
        let mut values = self.values.subscribe();
        if self.is_stale(refused) {
            return true;
        }
        if !self.trigger.request_refresh() {
            return false;
        }
        let replacement = values.wait_for(|value| !Arc::ptr_eq(value, refused));
        tokio::time::timeout(ROTATION_WAIT, replacement).await.is_ok_and(|replacement| replacement.is_ok())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn who_is_refused_has_the_secret_fetched_and_goes_on_with_the_new_one() {
        let listener = RotationListener::default();
        let password = Rotating::new("old", listener.trigger());
        let (rotator, refused) = (password.clone(), password.get());
        tokio::spawn(async move {
            listener.wait_for_request().await;
            tokio::time::sleep(ROTATION_WAIT / 2).await;
            rotator.replace("new");
        });
        assert!(password.wait_for_replacement(&refused).await);
        assert_eq!(*password.get(), "new");
        assert!(password.wait_for_replacement(&refused).await, "it is there already");
    }

    #[tokio::test(start_paused = true)]
    async fn nobody_waits_for_a_secret_that_does_not_come() {
        let fixed = Rotating::from("fixed");
        assert!(!fixed.wait_for_replacement(&fixed.get()).await);
        let listener = RotationListener::default();
        let password = Rotating::new("wrong", listener.trigger());
        let started = tokio::time::Instant::now();
        assert!(!password.wait_for_replacement(&password.get()).await);
        assert_eq!(started.elapsed(), ROTATION_WAIT);
        listener.report_result(false);
        assert!(!password.wait_for_replacement(&password.get()).await);
        assert_eq!(started.elapsed(), ROTATION_WAIT, "the second one does not wait");
        listener.report_result(true);
        assert!(!password.wait_for_replacement(&password.get()).await);
        assert_eq!(started.elapsed(), 2 * ROTATION_WAIT);
    }
}
