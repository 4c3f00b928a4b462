//! Records tracing spans for the time at which a view applied a traced command's events.

use std::time::{Duration, UNIX_EPOCH};

use usher_events::ids::ActorHeader;
use usher_events::time::Timestamp;
use usher_log::record::StoredRecord;
use usher_telemetry::{Stage, Step};

/// Records older than this are not traced, because they are being replayed for a rebuild.
const MAX_TRACED_AGE: Duration = Duration::from_secs(60);

/// Records a span from append to application in `view` for each traced command. Timer commands are skipped,
/// since no request caused them.
pub(crate) fn record_view_spans(records: &[StoredRecord], view: &'static str) {
    if !usher_telemetry::is_enabled() {
        return;
    }
    let since = Timestamp::now() - MAX_TRACED_AGE;
    let mut last = None;
    for StoredRecord { record, appended_at, .. } in records {
        let command = record.headers.command_id;
        // A command's records are adjacent, so record only one span for them.
        if last == Some(command) || !usher_telemetry::is_traced(command) || *appended_at < since {
            continue;
        }
        last = Some(command);
        if ActorHeader::parse(&record.headers.actor).kind != "timer" {
            let appended_at = UNIX_EPOCH + Duration::from_millis(appended_at.0.unsigned_abs());
            Step::begin_at(command, Stage::View(view), appended_at).end("done", false);
        }
    }
}
