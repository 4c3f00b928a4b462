//! Values that others take the place of while the process runs: a password,
//! and whatever is made of one.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use tokio::sync::{Notify, watch};

/// How long who was refused waits for another value: a rotation changes the
/// server's password a moment before the secret's.
const PATIENCE: Duration = Duration::from_secs(5);

/// Asks for secrets to be fetched again. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub struct RotationTrigger(Option<Arc<Asked>>);

#[derive(Debug, Default)]
struct Asked {
    wanted: Notify,
    /// The last ones who asked got nothing new.
    in_vain: AtomicBool,
}

/// Who fetches secrets, as those who ask see them.
#[derive(Debug, Default)]
pub struct Asking(Arc<Asked>);

impl Asking {
    /// For those who may ask.
    pub fn trigger(&self) -> RotationTrigger {
        RotationTrigger(Some(Arc::clone(&self.0)))
    }

    /// Waits until somebody asks.
    pub async fn asked(&self) {
        self.0.wanted.notified().await;
    }

    /// Says whether asking has led to something: nobody waits for what does
    /// not come.
    pub fn answered(&self, rotated: bool) {
        self.0.in_vain.store(!rotated, Ordering::Relaxed);
    }
}

impl RotationTrigger {
    /// Has the secrets fetched again at once. Whether that may help.
    pub fn ask(&self) -> bool {
        let Some(asked) = &self.0 else { return false };
        asked.wanted.notify_one();
        !asked.in_vain.load(Ordering::Relaxed)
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
        f.debug_struct("Renewed").finish_non_exhaustive()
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
    pub fn is_old(&self, value: &Arc<T>) -> bool {
        !Arc::ptr_eq(&self.values.borrow(), value)
    }

    /// From now on it is this.
    pub fn replace(&self, value: T) {
        self.values.send_replace(Arc::new(value));
    }

    /// Waits for another value than the one that a server `refused`. False:
    /// there is none, and no reason to think that there will be one.
    pub async fn after(&self, refused: &Arc<T>) -> bool {
        let mut values = self.values.subscribe();
        if self.is_old(refused) {
            return true;
        }
        if !self.trigger.ask() {
            return false;
        }
        let another = values.wait_for(|value| !Arc::ptr_eq(value, refused));
        tokio::time::timeout(PATIENCE, another).await.is_ok_and(|another| another.is_ok())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn who_is_refused_has_the_secret_fetched_and_goes_on_with_the_new_one() {
        let asking = Asking::default();
        let password = Rotating::new("old", asking.trigger());
        let (renewing, refused) = (password.clone(), password.get());
        tokio::spawn(async move {
            asking.asked().await;
            tokio::time::sleep(PATIENCE / 2).await;
            renewing.replace("new");
        });
        assert!(password.after(&refused).await);
        assert_eq!(*password.get(), "new");
        assert!(password.after(&refused).await, "it is there already");
    }

    #[tokio::test(start_paused = true)]
    async fn nobody_waits_for_a_secret_that_does_not_come() {
        let fixed = Rotating::from("fixed");
        assert!(!fixed.after(&fixed.get()).await);
        let asking = Asking::default();
        let password = Rotating::new("wrong", asking.trigger());
        let begun = tokio::time::Instant::now();
        assert!(!password.after(&password.get()).await);
        assert_eq!(begun.elapsed(), PATIENCE);
        asking.answered(false);
        assert!(!password.after(&password.get()).await);
        assert_eq!(begun.elapsed(), PATIENCE, "the second one does not wait");
        asking.answered(true);
        assert!(!password.after(&password.get()).await);
        assert_eq!(begun.elapsed(), 2 * PATIENCE);
    }
}
