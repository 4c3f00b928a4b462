//! API key changes recorded in the log, where they survive the loss of any other store.

use serde::{Deserialize, Serialize};
use usher_events::event::{Event, KeyChange};

/// The actor name on the record that marks the import of the API key store into the log as complete. From
/// then on, the log contains every revocation.
pub(super) const IMPORT_COMPLETE_ACTOR: &str = "timer:keys";

/// The API key changes in the log.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LoggedKeys {
    /// The changes, in log order.
    pub changes: Vec<KeyChange>,
    /// Whether the API key store, where earlier releases kept revocations, has been imported into the log.
    pub is_complete: bool,
}

impl LoggedKeys {
    /// Applies an event that belongs to no opening, collecting any key changes in it.
    pub(super) fn apply(&mut self, event: &Event, actor: &str) {
        if let Event::KeysChanged(event) = event {
            self.changes.extend_from_slice(&event.changes);
        }
        self.is_complete |= actor == IMPORT_COMPLETE_ACTOR;
    }
}
