//! Sending records, applying them once they are confirmed, and releasing the replies that waited for them.

mod pipeline;
mod replies;

use tracing::{error, warn};
use usher_events::event::{Event, WriterAlive};
use usher_events::time::Timestamp;
use usher_log::Report;
use usher_log::record::{Offset, Record};
use usher_log::tenure::{Cursor, Progress, Stamp};
use usher_opening::Refusal;

pub(super) use self::pipeline::{Effect, Pipeline};
pub(super) use self::replies::{CommandOutcome, Replies};
use super::log_target::PARTITION;
use super::{Output, Partition};
use crate::presence::{self, Change, What};
use crate::writer::Reply;

impl<T> Partition<T> {
    /// How many of this writer's records are unconfirmed.
    pub fn in_flight(&self) -> usize {
        self.pipeline.len()
    }

    /// Sends the records decided so far as one batch. Adds a heartbeat if a reply waits for a record that does not
    /// exist yet.
    pub(super) fn flush(&mut self) {
        if self.serving() && self.replies.last_n() > self.reign.sent() {
            self.append_heartbeat();
        }
        if let Some(records) = self.pipeline.take_unsent() {
            self.outputs.push(Output::Append(records));
        }
    }

    fn append_heartbeat(&mut self) {
        let Some(stamp) = self.reign.next_stamp() else { return };
        match Record::of_writer(stamp, &Event::WriterAlive(WriterAlive { at: self.now })) {
            Ok(record) => self.pipeline.push(record, Effect::Heartbeat, self.now),
            Err(fault) => {
                error!(target: PARTITION, partition = self.id, %fault, "cannot encode a writer heartbeat");
            }
        }
    }

    /// Handles the delivery reports of appended records.
    pub fn reported(&mut self, reports: Vec<Report>, now: Timestamp, random: u64) {
        let was_over = !self.reign.active();
        // Read first: if a report ends the tenure, the records confirmed before it still count.
        let epoch = self.reign.epoch();
        let mut confirmed = self.reign.confirmed();
        for report in reports {
            let outcome = report.outcome.as_ref().map(|offset| *offset).map_err(|_| ());
            match self.reign.reported(report.tenure, report.n, outcome) {
                Progress::Ignored => {}
                Progress::TakenOver { offset } => self.takeover_landed(offset, now),
                Progress::Confirmed { through } => confirmed = through,
                Progress::Over if !was_over => {
                    self.confirm(epoch, confirmed);
                    let reason = match &report.outcome {
                        Ok(offset) => {
                            format!("record {} was written at unexpected offset {offset}", report.n)
                        }
                        Err(error) => error.to_string(),
                    };
                    warn!(
                        target: PARTITION, partition = self.id, tenure = report.tenure, n = report.n, %reason,
                        "this instance has lost the partition"
                    );
                    self.end_tenure(now);
                }
                Progress::Over => {}
            }
        }
        if self.serving() {
            self.confirm(epoch, confirmed);
        }
        self.decide_waiting(now);
        self.advance(now, random);
    }

    /// Applies the tenure's records up to `through`, which are durable and valid, and releases their replies.
    fn confirm(&mut self, epoch: Option<Offset>, through: u64) {
        let Some(epoch) = epoch.filter(|_| self.confirmed.cursor.n < through) else { return };
        let mut changes: Vec<Change> = Vec::new();
        while self.confirmed.cursor.n < through {
            let Some((effect, sent_at)) = self.pipeline.confirm_next() else { break };
            let at = if let Effect::Opening { fact, .. } = &effect { fact.event.at() } else { sent_at };
            for opening in self.confirmed.archive(at) {
                self.working.remove(&opening);
                changes.push(Change { opening, what: vec![What::Archived] });
            }
            match effect {
                Effect::Heartbeat => {}
                Effect::Keys(keys) => self.confirmed.keys.apply(&keys.0, &keys.1),
                Effect::Opening { opening, fact, seq, chain } => {
                    match self.confirmed.happened(&opening, &fact, seq, chain) {
                        Ok(Some(after)) => presence::note(&fact, after, Change::of(opening, &mut changes)),
                        Ok(None) => {}
                        // Unexpected: the working copy, which is built from the same events, accepted it.
                        Err(fault) => {
                            error!(
                                target: PARTITION, partition = self.id, %opening, %fault,
                                "failed to apply this writer's own event; replaying the log"
                            );
                            self.end_tenure(self.now);
                            return self.replay_from_start();
                        }
                    }
                }
            }
            self.confirmed.cursor.n += 1;
        }
        let Cursor { tenure, n, .. } = self.confirmed.cursor;
        (self.confirmed.position, self.confirmed.last) = (epoch + n + 1, Some(Stamp { tenure, n }));
        if !changes.is_empty() {
            self.outputs.push(Output::Changed(changes, self.confirmed.position));
        }
        self.release_through(epoch, through);
    }

    /// Sends the replies whose records are confirmed.
    pub(super) fn release_replies(&mut self) {
        let Some(epoch) = self.reign.epoch() else { return };
        self.release_through(epoch, self.reign.confirmed());
    }

    fn release_through(&mut self, epoch: Offset, through: u64) {
        let through = if self.config.rules.reply_when_durable { through } else { u64::MAX };
        while let Some((submitted, reply)) = self.replies.release(through, epoch) {
            if let Reply::Refused { refusal, .. } = &reply
                && self.confirmed.openings.contains_key(&submitted.opening)
                && !matches!(**refusal, Refusal::Archived { .. })
            {
                self.refusals.add(&submitted.opening, refusal, submitted.request.now);
            }
            self.outputs.push(Output::Reply(submitted.reply_to, reply));
        }
    }
}
