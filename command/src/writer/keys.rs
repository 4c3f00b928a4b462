//! Key changes in the log, where they survive the loss of any other store.

use serde::{Deserialize, Serialize};
use usher_events::event::{Event, KeyChange};

/// The actor of a record after which the log lacks no revocation.
pub(super) const IMPORT_COMPLETE_ACTOR: &str = "timer:keys";

/// The key changes in the log.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LoggedKeys {
    /// In log order.
    pub changes: Vec<KeyChange>,
    /// Whether the key store has been imported. Earlier releases kept revocations only there.
    pub is_complete: bool,
}

impl LoggedKeys {
    /// Applies a valid record that belongs to no opening.
    pub(super) fn apply(&mut self, event: &Event, actor: &str) {
        if let Event::KeysChanged(event) = event {
            self.changes.extend_from_slice(&event.changes);
        }
        self.is_complete |= actor == IMPORT_COMPLETE_ACTOR;
    }
}
