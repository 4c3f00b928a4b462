//! Looks up in the log whether an opening has closed, for commands that run without a server.

use usher_audit::validation::RecordClass;
use usher_config::Config;
use usher_events::event::Event;
use usher_events::ids::OpeningId;

use super::reading::LogReader;
use super::{AuditError, LogOptions};

/// Returns whether the configured log records the close of `opening`.
pub async fn has_closed(config: &Config, opening: &OpeningId) -> Result<bool, AuditError> {
    let mut reader = LogReader::new(config, &LogOptions { log: None, as_of: None }, Some(opening))?;
    let mut is_closed = false;
    let mut has_more = true;

    while has_more && !is_closed {
        let mut note_close = |class: &RecordClass<'_>| {
            if let RecordClass::Counted(record) = class {
                is_closed |= matches!(*record.event, Event::OpeningClosed(_));
            }
        };
        has_more = reader.validate_next_batch(None, &mut note_close).await?;
        // Reading a file may never yield, which would defeat a caller's timeout.
        tokio::task::yield_now().await;
    }
    Ok(is_closed)
}
