//! Values that can be replaced while the process runs: passwords, and anything derived from them.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use tokio::sync::{Notify, watch};

/// How long a caller whose secret was rejected waits for a new one. A rotation changes the server's password
/// slightly before the stored secret.
const ROTATION_WAIT: Duration = Duration::from_secs(5);

/// A handle that requests an immediate refresh of the secrets. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub struct RotationTrigger(Option<Arc<RotationSignal>>);

#[derive(Debug, Default)]
struct RotationSignal {
    refresh_requested: Notify,
    /// Whether the last requested refresh found no new secret.
    last_fetch_unchanged: AtomicBool,
}

/// The receiving end of refresh requests, held by the task that fetches secrets.
#[derive(Debug, Default)]
pub struct RotationListener(Arc<RotationSignal>);

impl RotationListener {
    /// Returns a handle that can request a refresh.
    pub fn trigger(&self) -> RotationTrigger {
        RotationTrigger(Some(Arc::clone(&self.0)))
    }

    /// Waits until a refresh is requested.
    pub async fn wait_for_request(&self) {
        self.0.refresh_requested.notified().await;
    }

    /// Reports whether the requested refresh found a new secret. If not, later callers do not wait for one.
    pub fn report_result(&self, rotated: bool) {
        self.0.last_fetch_unchanged.store(!rotated, Ordering::Relaxed);
    }
}

impl RotationTrigger {
    /// Requests an immediate refresh of the secrets. Returns whether waiting for the result may help.
    pub fn request_refresh(&self) -> bool {
        let Some(signal) = &self.0 else { return false };
        signal.refresh_requested.notify_one();
        !signal.last_fetch_unchanged.load(Ordering::Relaxed)
    }
}

/// A value that can be replaced at runtime. All clones share it.
pub struct Rotating<T> {
    value_sender: Arc<watch::Sender<Arc<T>>>,
    trigger: RotationTrigger,
}

impl<T> Clone for Rotating<T> {
    fn clone(&self) -> Self {
        Self { value_sender: Arc::clone(&self.value_sender), trigger: self.trigger.clone() }
    }
}

impl<T> fmt::Debug for Rotating<T> {
    /// Omits the value, because it is or contains a secret.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Rotating").finish_non_exhaustive()
    }
}

impl<T> From<T> for Rotating<T> {
    /// Wraps a value that is never rotated.
    fn from(value: T) -> Self {
        Self::new(value, RotationTrigger::default())
    }
}

impl<T> Rotating<T> {
    /// Creates a rotating value that starts as `value`. `trigger` requests a refresh when a server rejects
    /// it.
    pub fn new(value: T, trigger: RotationTrigger) -> Self {
        Self { value_sender: Arc::new(watch::Sender::new(Arc::new(value))), trigger }
    }

    /// Returns the current value. Each replacement is a new pointer, even if the values are equal.
    pub fn get(&self) -> Arc<T> {
        Arc::clone(&self.value_sender.borrow())
    }

    /// Whether `value` has been replaced.
    pub fn is_stale(&self, value: &Arc<T>) -> bool {
        !Arc::ptr_eq(&self.value_sender.borrow(), value)
    }

    /// Replaces the value for all clones.
    pub fn replace(&self, value: T) {
        self.value_sender.send_replace(Arc::new(value));
    }

    /// Requests a refresh and waits for a replacement of the value that a server `refused`. Returns false if
    /// none arrives or none is expected.
    pub async fn wait_for_replacement(&self, refused: &Arc<T>) -> bool {
        let mut values = self.value_sender.subscribe();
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
    async fn a_rejected_secret_triggers_a_refresh_and_the_new_value_is_used() {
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
        assert!(
            password.wait_for_replacement(&refused).await,
            "an already replaced secret must be reported as replaced"
        );
    }

    #[tokio::test(start_paused = true)]
    async fn callers_do_not_wait_if_the_secret_is_fixed_or_the_last_refresh_changed_nothing() {
        let fixed = Rotating::from("fixed");
        assert!(!fixed.wait_for_replacement(&fixed.get()).await);
        let listener = RotationListener::default();
        let password = Rotating::new("wrong", listener.trigger());
        let started = tokio::time::Instant::now();
        assert!(!password.wait_for_replacement(&password.get()).await);
        assert_eq!(started.elapsed(), ROTATION_WAIT);
        listener.report_result(false);
        assert!(!password.wait_for_replacement(&password.get()).await);
        assert_eq!(started.elapsed(), ROTATION_WAIT, "the second call must not wait");
        listener.report_result(true);
        assert!(!password.wait_for_replacement(&password.get()).await);
        assert_eq!(started.elapsed(), 2 * ROTATION_WAIT);
    }
}
