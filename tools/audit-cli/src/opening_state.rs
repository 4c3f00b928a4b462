//! Looks up in the log whether an opening has closed, for commands that run without a server.

use usher_audit::validation::RecordClass;
use usher_config::Config;
use usher_events::event::Event;
use usher_events::ids::OpeningId;

use super::reading::LogReader;
use super::{AuditError, LogOptions};

/// What the log records of an opening.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LoggedState {
    Absent,
    NotClosed,
    Closed,
}

/// Returns what the configured log records of `opening`.
pub async fn logged_state(config: &Config, opening: &OpeningId) -> Result<LoggedState, AuditError> {
    let mut reader = LogReader::new(config, &LogOptions { log: None, as_of: None }, Some(opening))?;
    let mut state = LoggedState::Absent;
    let mut has_more = true;

    while has_more && state != LoggedState::Closed {
        let mut note_state = |class: &RecordClass<'_>| {
            if let RecordClass::Counted(record) = class {
                if matches!(*record.event, Event::OpeningScheduled(_)) {
                    state = LoggedState::NotClosed;
                } else if matches!(*record.event, Event::OpeningClosed(_)) {
                    state = LoggedState::Closed;
                }
            }
        };
        has_more = reader.validate_next_batch(None, &mut note_state).await?;
        // Reading a file may never yield, which would defeat a caller's timeout.
        tokio::task::yield_now().await;
    }
    Ok(state)
}
