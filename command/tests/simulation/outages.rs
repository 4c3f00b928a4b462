//! Detects outages in the simulation: times when a process could not serve commands for more than ten seconds. It
//! watches the process's behaviour instead of relying on the writer's own outage detection.

use usher_events::time::Timestamp;
use usher_log::record::Record;

const OUTAGE_MS: i64 = 10_000;
/// The writer ignores a pause that begins this soon after it has started to serve.
const TENURE_START_MS: i64 = 1_000;

/// What the simulation has seen of one process's service.
#[derive(Debug, Default)]
pub(crate) struct ServiceObserver {
    serving_since: Option<Timestamp>,
    /// When each takeover since the last tenure was sent.
    takeovers_sent_at: Vec<Timestamp>,
    /// When the owner started to wait for the log to acknowledge its writes, or `None` if it is not waiting.
    unreported_since: Option<Timestamp>,
    /// When each outage ended.
    pub(crate) outage_ends: Vec<Timestamp>,
}

impl ServiceObserver {
    fn note_gap(&mut self, since: Timestamp, now: Timestamp) {
        self.outage_ends.extend((now.ms_since(since) > OUTAGE_MS).then_some(now));
    }

    pub(crate) fn on_serving(&mut self, is_serving: bool, now: Timestamp) {
        if !is_serving {
            (self.serving_since, self.unreported_since) = (None, None);
        } else if self.serving_since.is_none() {
            self.serving_since = Some(now);
            // A later takeover may be the one repetition that is allowed.
            if let [sent_at] = std::mem::take(&mut self.takeovers_sent_at)[..] {
                self.note_gap(sent_at, now);
            }
        }
    }

    pub(crate) fn on_sent(&mut self, records: &[Record], now: Timestamp) {
        if records[0].stamp().is_takeover() {
            self.takeovers_sent_at.push(now);
        } else if self.serving_since.is_some() {
            self.unreported_since.get_or_insert(now);
        }
    }

    pub(crate) fn on_reports(&mut self, now: Timestamp) {
        if let Some(since) = self.unreported_since.take() {
            self.note_gap(since, now);
        }
    }

    pub(crate) fn on_pause(&mut self, since: Timestamp, now: Timestamp) {
        self.unreported_since = None;
        if self.serving_since.is_some_and(|serving| since.ms_since(serving) >= TENURE_START_MS) {
            self.note_gap(since, now);
        }
    }
}
