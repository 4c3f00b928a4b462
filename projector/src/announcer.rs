//! Broadcasts view change notifications to listeners.

use std::sync::Arc;

use tokio::sync::broadcast;

use crate::store::ViewChange;

/// A listener that falls further behind than this many notifications loses some.
const CHANNEL_CAPACITY: usize = 4_096;

/// A broadcast channel for view changes. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Announcer(broadcast::Sender<Arc<ViewChange>>);

impl Default for Announcer {
    fn default() -> Self {
        Self(broadcast::Sender::new(CHANNEL_CAPACITY))
    }
}

impl Announcer {
    /// Sends a view change to all current listeners.
    pub fn announce(&self, changed: ViewChange) {
        // Sending fails only when there are no listeners, which is not an error.
        drop(self.0.send(Arc::new(changed)));
    }

    /// Returns the number of listeners.
    pub fn listeners(&self) -> usize {
        self.0.receiver_count()
    }

    /// Subscribes to future view changes.
    pub fn listen(&self) -> broadcast::Receiver<Arc<ViewChange>> {
        self.0.subscribe()
    }
}
