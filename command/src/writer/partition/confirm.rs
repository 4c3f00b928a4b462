//! Sending records, applying them once they are confirmed, and releasing the replies that waited for them.

mod linger;
mod pipeline;
mod replies;

use tracing::field::display;
use tracing::{error, warn};
use usher_events::event::{Event, WriterAlive};
use usher_events::time::Timestamp;
use usher_log::AppendReport;
use usher_log::record::{Offset, Record};
use usher_log::tenure::{Cursor, FencingToken, Progress};
use usher_opening::Refusal;

pub(super) use self::linger::Linger;
pub(super) use self::pipeline::{RecordEffect, RecordPipeline};
pub(super) use self::replies::{CommandOutcome, PendingReplies};
use super::{Output, Partition};
use crate::presence::{self, PresenceChange, PresenceChangeKind};
use crate::writer::Reply;

impl<T> Partition<T> {
    /// How many of this writer's records are unconfirmed.
    pub fn in_flight(&self) -> usize {
        self.pipeline.len()
    }

    /// Sends the records decided so far to the log as one batch, unless it is waiting for more joins or the log is
    /// silent. Adds a writer heartbeat record if a reply needs a later record to prove ownership.
    pub(super) fn flush(&mut self) {
        if self.linger.holds_back(self.pipeline.unsent_count(), self.now) {
            return;
        }
        self.linger.end();
        if self.is_serving() && self.replies.last_awaited_record() > self.tenure.sent() {
            self.append_heartbeat();
        }
        if !self.log_silence.holds_back(self.now) {
            self.send_unsent_records();
        }
    }

    pub(super) fn send_unsent_records(&mut self) {
        if let Some(records) = self.pipeline.take_unsent() {
            self.log_silence.record_sent(self.now);
            self.outputs.push(Output::Append(records));
        }
    }

    pub(super) fn append_heartbeat(&mut self) {
        let Some(stamp) = self.tenure.next_token() else { return };
        match Record::for_writer(stamp, &Event::WriterAlive(WriterAlive { at: self.now })) {
            Ok(record) => self.pipeline.push(record, RecordEffect::Heartbeat, self.now),
            Err(fault) => {
                error!(
                    partition = self.id, tenure = self.tenure_id(), %fault,
                    "cannot encode a writer heartbeat"
                );
            }
        }
    }

    fn log_tenure_end(&self, report: &AppendReport) {
        let reason = match &report.outcome {
            Ok(_) if self.takeover_state.is_retiring() => {
                return self.log_handover(Some(display(report.tenure)));
            }
            Ok(offset) => format!("record {} was written at unexpected offset {offset}", report.n),
            Err(error) => error.to_string(),
        };
        warn!(
            partition = self.id, tenure = %report.tenure, n = report.n, %reason,
            "this instance has lost the partition"
        );
    }

    /// Handles the delivery reports of appended records.
    pub fn on_delivery_reports(&mut self, reports: Vec<AppendReport>, now: Timestamp, random: u64) {
        self.now = now;
        let was_over = !self.tenure.is_active();
        // Read the tenure's epoch first: if a delivery report ends the tenure, the records confirmed before
        // that report must still be applied.
        let epoch = self.tenure.epoch();
        let confirmed_before = self.tenure.confirmed();
        let mut confirmed = confirmed_before;

        for report in reports {
            let outcome = report.outcome.as_ref().map(|offset| *offset).map_err(|_| ());
            match self.tenure.on_report(report.tenure, report.n, outcome) {
                Progress::Ignored => {}
                Progress::TakenOver { offset } => self.on_takeover_appended(offset, now),
                Progress::Confirmed { through } => confirmed = through,
                Progress::Over if !was_over => {
                    self.apply_confirmed_records(epoch, confirmed);
                    self.log_tenure_end(&report);
                    if report.outcome.is_ok() {
                        self.rivals.record_foreign_records(self.confirmed_state.position + 1, now);
                    } else {
                        self.recovery.lift_limits();
                    }
                    self.end_tenure(now);
                }
                Progress::Over => {}
            }
        }

        if self.is_serving() && confirmed > confirmed_before {
            self.apply_confirmed_records(epoch, confirmed);
            let silent_since =
                self.log_silence.record_confirmation(now, self.pipeline.is_awaiting_confirmation());
            self.end_silence(silent_since, now);
        }

        self.decide_backlog(now);
        self.advance_ownership(now, random);
    }

    /// Applies the tenure's records up to `through`, which are durable and valid, and releases their replies.
    fn apply_confirmed_records(&mut self, epoch: Option<Offset>, through: u64) {
        let Some(epoch) = epoch.filter(|_| self.confirmed_state.cursor.n < through) else { return };

        let mut changes: Vec<PresenceChange> = Vec::new();
        while self.confirmed_state.cursor.n < through {
            let Some((effect, sent_at)) = self.pipeline.confirm_next() else { break };
            let at = if let RecordEffect::Opening { envelope, .. } = &effect {
                envelope.event.at()
            } else {
                sent_at
            };
            for opening in self.confirmed_state.archive_expired(at) {
                self.working_set.remove(&opening);
                changes.push(PresenceChange { opening, what: vec![PresenceChangeKind::Archived] });
            }

            match effect {
                RecordEffect::Heartbeat => {}
                RecordEffect::Keys(keys) => self.confirmed_state.keys.apply(&keys.0, &keys.1),
                RecordEffect::Opening { opening, envelope, seq, chain } => {
                    match self.confirmed_state.apply_event(&opening, &envelope, seq, chain) {
                        Ok(Some(after)) => presence::push_changes(
                            &envelope,
                            after,
                            PresenceChange::list_for(opening, &mut changes),
                        ),
                        Ok(None) => {}
                        // This should not happen, because the working copy, built from the same events,
                        // accepted the event.
                        Err(fault) => {
                            error!(
                                partition = self.id, tenure = self.tenure_id(), %opening, %fault,
                                "failed to apply this writer's own event; replaying the log"
                            );
                            self.end_tenure(self.now);
                            return self.replay_from_start();
                        }
                    }
                }
            }
            self.confirmed_state.cursor.n += 1;
        }

        let Cursor { tenure, n, .. } = self.confirmed_state.cursor;
        (self.confirmed_state.position, self.confirmed_state.last) =
            (epoch + n + 1, Some(FencingToken { tenure, n }));
        if !changes.is_empty() {
            self.outputs.push(Output::Changed(changes, self.confirmed_state.position));
        }
        self.release_replies_through(epoch, through);
    }

    /// Sends the replies whose records are confirmed.
    pub(super) fn release_replies(&mut self) {
        let Some(epoch) = self.tenure.epoch() else { return };
        self.release_replies_through(epoch, self.tenure.confirmed());
    }

    fn release_replies_through(&mut self, epoch: Offset, through: u64) {
        let through = if self.config.rules.reply_when_durable { through } else { u64::MAX };
        while let Some((submitted, reply)) = self.replies.release(through, epoch) {
            if let Reply::Refused { refusal, .. } = &reply
                && self.confirmed_state.openings.contains_key(submitted.opening())
                && !matches!(**refusal, Refusal::Archived { .. })
            {
                let at = submitted.request().map_or(self.now, |request| request.now);
                self.refusal_counts.add(submitted.opening(), refusal, at);
            }
            self.outputs.push(Output::Reply(submitted.into_reply_to(), reply));
        }
    }
}
