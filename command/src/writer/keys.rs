//! API key changes recorded in the log, where they survive the loss of any other store.

use serde::{Deserialize, Serialize};
use usher_events::event::{Event, KeyChange};

/// The actor of the record that marks the key store's import as complete. After it, the log contains every
/// revocation.
pub(super) const IMPORT_COMPLETE_ACTOR: &str = "timer:keys";

/// The API key changes in the log.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LoggedKeys {
    /// The changes, in log order.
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
