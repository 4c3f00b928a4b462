//! When a view has what came of commands that are followed.

use std::time::{Duration, UNIX_EPOCH};

use usher_events::ids::ActorHeader;
use usher_events::time::Timestamp;
use usher_log::record::StoredRecord;
use usher_trace::{Stage, Step};

/// What is older is read again, by a view that is rebuilt: that is no news.
const MAX_TRACED_AGE: Duration = Duration::from_secs(60);

/// Tells how long it took from the log to this view. Nobody asked for what
/// timers do.
pub(crate) fn record_view_spans(records: &[StoredRecord], view: &'static str) {
    if !usher_trace::is_enabled() {
        return;
    }
    let since = Timestamp::now() - MAX_TRACED_AGE;
    let mut last = None;
    for StoredRecord { record, appended_at, .. } in records {
        let command = record.headers.command_id;
        // What a command led to stands together: it is told once.
        if last == Some(command) || !usher_trace::is_traced(command) || *appended_at < since {
            continue;
        }
        last = Some(command);
        if ActorHeader::parse(&record.headers.actor).kind != "timer" {
            let appended_at = UNIX_EPOCH + Duration::from_millis(appended_at.0.unsigned_abs());
            Step::begin_at(command, Stage::View(view), appended_at).end("done", false);
        }
    }
}
