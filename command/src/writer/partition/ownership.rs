//! Partition ownership: taking over, starting to serve, and ending a tenure.

mod candidacy;
mod rivals;

use tracing::field::{DisplayValue, display};
use tracing::{debug, error, info, warn};
use usher_events::event::{Event, WriterClaimed};
use usher_events::time::Timestamp;
use usher_log::record::{Offset, Record};
use usher_log::tenure;

pub(super) use self::candidacy::TakeoverState;
pub(super) use self::rivals::Rivals;
use super::{Output, Partition, Recovery};
use crate::writer::{Owner, Reply, Takeover, start};

impl<T> Partition<T> {
    /// Whether this instance owns the partition and decides its commands.
    pub fn is_serving(&self) -> bool {
        self.tenure.is_serving()
    }

    /// The tenure for log lines: this writer's own, or else the newest that it has read from the log. It is text,
    /// because JavaScript rounds 64-bit numbers in JSON.
    pub(super) fn tenure_id(&self) -> Option<DisplayValue<u64>> {
        let id = match self.tenure.epoch() {
            Some(epoch) => Some(tenure::tenure_id(self.tenure.nonce(), epoch)),
            None => self.confirmed_state.takeover.as_ref().map(|it| tenure::tenure_id(it.drew, it.offset)),
        };
        id.map(display)
    }

    /// Takes the partition over if `wanted`. Otherwise stops deciding at once, whether or not a successor exists.
    pub fn set_wanted(&mut self, wanted: bool, now: Timestamp, random: u64) {
        if !wanted && self.is_deciding() {
            self.now = now;
            self.record_refusals(now, now);
        }
        self.takeover_state.set_wanted(wanted);
        self.announce_owner();
        self.advance_ownership(now, random);
        self.decide_backlog(now);
    }

    /// Begins a handover: this instance starts no further takeover, but keeps deciding commands until another
    /// takes the partition over, so that none has to wait.
    pub fn retire(&mut self) {
        self.takeover_state.set_retiring(true);
        self.announce_owner();
    }

    /// Follows the consumer group's assignment: takes the partition over if it is `assigned` to this instance, and
    /// otherwise [retires](Self::retire) from it.
    pub fn assign(&mut self, assigned: bool, now: Timestamp, random: u64) {
        if assigned {
            self.takeover_state.set_retiring(false);
            self.set_wanted(true, now, random);
        } else {
            self.retire();
        }
    }

    /// Tells this writer that another instance may take the partition over within seconds, without a handover.
    pub fn expect_competition(&mut self, now: Timestamp) {
        self.takeover_state.expect_competition(now);
    }

    /// Checks the log's end offset. Records beyond those that this writer sent mean that another writer has taken over.
    pub fn on_end_offset(&mut self, end: Offset, now: Timestamp, random: u64) {
        let expected = self.tenure.epoch().map(|epoch| epoch + self.tenure.sent() + 1);
        if self.is_serving() && expected.is_some_and(|expected| end > expected) {
            if self.takeover_state.is_retiring() {
                self.log_handover(self.tenure_id());
            } else {
                warn!(
                    partition = self.id,
                    tenure = self.tenure_id(),
                    end,
                    "another writer has taken the partition over"
                );
            }
            self.rivals.record_foreign_records(end, now);
            self.end_tenure(now);
        }
        self.rivals.record_end(end, now);
        let unreachable_since = self.log_silence.record_reachable();
        self.end_silence(unreachable_since, now);
        self.advance_ownership(now, random);
    }

    pub(super) fn log_handover(&self, tenure: Option<DisplayValue<u64>>) {
        info!(partition = self.id, tenure, "handed the partition over as planned");
    }

    /// Reports that the log seems to end before a record that this writer has confirmed. The writer follows the log
    /// again, which shows whether that record is lost, and holds its takeover back so as not to write over the gap.
    pub(in crate::writer) fn on_log_shortened(&mut self, now: Timestamp, random: u64) {
        if self.is_serving() {
            warn!(
                partition = self.id,
                tenure = self.tenure_id(),
                "the log ends before a confirmed record; checking it"
            );
            self.end_tenure(now);
            self.takeover_state.defer(now, random);
        }
    }

    /// Whether this writer decides new commands. A writer that is releasing the partition, or must take it over again
    /// for an outage, only finishes those in flight, because it would otherwise never become idle.
    pub(super) fn is_deciding(&self) -> bool {
        self.takeover_state.is_wanted()
            && self.is_serving()
            && !self.recovery.is_under_way()
            && !self.is_renewal_due()
    }

    /// Whether the partition is this instance's to take. Without contact with the consumer group, another instance's
    /// takeover overrules the last assignment.
    pub(super) fn may_take_over(&self) -> bool {
        let is_replaced =
            || self.foreign_takeover().is_some_and(|it| it.event.address != self.config.address);
        self.takeover_state.next_attempt().is_some() && !(self.rivals.is_assignment_stale() && is_replaced())
    }

    /// Delays the next takeover of an instance that has not been running, so that it first hears from the log and the
    /// consumer group.
    pub(super) fn look_for_successor(&mut self, now: Timestamp, random: u64) {
        if self.rivals.are_possible() {
            self.takeover_state.defer(now, random);
        }
    }

    /// When to append the record that makes this instance the partition's writer. `None` if it is the writer already, or
    /// may not try yet.
    pub(super) fn next_takeover_at(&self) -> Option<Timestamp> {
        if self.tenure.is_active() || !self.is_caught_up() || !self.may_take_over() {
            return None;
        }
        let earliest = self.rivals.earliest_takeover(self.confirmed_state.position, self.now)?;
        Some(self.takeover_state.next_attempt()?.max(earliest))
    }

    /// Ends a tenure that decides no more commands once nothing is in flight, and starts a takeover that is due.
    pub(super) fn advance_ownership(&mut self, now: Timestamp, random: u64) {
        self.now = now;
        if self.is_serving() && !self.is_deciding() && self.pipeline.is_empty() {
            debug!(partition = self.id, tenure = self.tenure_id(), "ending the tenure");
            self.renewal.set_seamless(self.is_renewal_due() && !self.recovery.is_under_way());
            self.close_tenure(now);
        }
        if self.next_takeover_at().is_some_and(|at| now >= at) {
            self.take_over(now, random);
        }
    }

    fn take_over(&mut self, now: Timestamp, random: u64) {
        if let Err(fault) = start::check_draw_keys(&self.confirmed_state, &self.config.draw_keys) {
            if self.outputs.set_error(Some(fault.to_string())) {
                error!(
                    partition = self.id, tenure = self.tenure_id(), %fault,
                    "the partition accepts no commands: restore the original draw key, in draw.keys or as `draw.key`"
                );
            }
            self.interrupt_renewal();
            return self.takeover_state.back_off(now, random);
        }

        self.recovery.begin(now);
        self.renewal.record_takeover(now);
        let stamp = self.tenure.take_over(self.takeover_state.start_attempt(now, random));

        let takeover = WriterClaimed {
            at: self.takeover_time(now),
            address: self.config.address.clone(),
            version: env!("CARGO_PKG_VERSION").to_owned(),
            partitions: self.config.partitions,
            sales_paused: self.is_next_tenure_paused(),
        };
        match Record::for_writer(stamp, &Event::WriterClaimed(takeover)) {
            Ok(record) => self.outputs.push(Output::Append(vec![record])),
            Err(fault) => {
                error!(
                    partition = self.id, tenure = self.tenure_id(), %fault,
                    "cannot encode a takeover record"
                );
            }
        }
    }

    /// Handles the delivery report of this instance's takeover.
    pub(super) fn on_takeover_appended(&mut self, offset: Offset, now: Timestamp) {
        let tenure = tenure::tenure_id(self.tenure.nonce(), offset);
        debug!(partition = self.id, %tenure, offset, "took the partition over");
        self.serve_if_ready(now);
    }

    /// Handles a takeover record that was read from the log.
    pub(super) fn on_takeover_folded(&mut self, appended_at: Timestamp, now: Timestamp, random: u64) {
        if self.foreign_takeover().is_some() {
            self.interrupt_renewal();
            if !self.tenure.is_active() {
                self.recovery = Recovery::default();
            }
            self.takeover_state.defer_to_recent_takeover(appended_at, now, random);
        }
    }

    /// The newest takeover in the log, unless it is this instance's latest attempt.
    fn foreign_takeover(&self) -> Option<&Takeover> {
        self.confirmed_state.takeover.as_ref().filter(|takeover| takeover.drew != self.tenure.nonce())
    }

    /// Starts serving if this instance's takeover is the last folded record, still has its grace period ahead, and
    /// shows that this clock is close enough to the log's.
    pub(super) fn serve_if_ready(&mut self, now: Timestamp) {
        if !self.tenure.on_folded(self.confirmed_state.position, &self.confirmed_state.cursor) {
            return;
        }

        let Some(takeover) = &self.confirmed_state.takeover else { return self.end_tenure(now) };
        let logged_at = takeover.event.at;
        if !self.check_clock_against_takeover(takeover.appended_at, now) {
            self.takeover_state.defer(now, 0);
            return self.end_tenure(now);
        }

        self.outputs.set_error(None);
        let sent_at = self.takeover_state.record_success();
        if logged_at != sent_at {
            // This takeover has only checked the clock. The next one carries the time, and extends the deadlines.
            self.takeover_state.skip_backoff();
            return self.end_tenure(now);
        }

        if !self.recovery.try_finish(sent_at, now) {
            let seconds = now.ms_since(sent_at) / 1_000;
            warn!(
                partition = self.id,
                tenure = self.tenure_id(),
                seconds,
                "the takeover was slow; repeating it to extend deadlines"
            );
            return self.end_tenure(now);
        }

        self.pipeline.start(sent_at);
        // Another instance may have sent its takeover before it saw this one.
        self.expect_competition(now);
        self.outputs.unfollow();

        let openings = &self.confirmed_state.openings;
        for (opening, chained) in openings {
            self.working_set.set_timer(opening, chained.opening.next_due(now.max(chained.last_at)));
        }
        let beacons = openings.iter().filter_map(|(opening, chained)| {
            chained.opening.awaited_beacon().map(|beacon| (opening.clone(), beacon.clone()))
        });
        self.outputs.replace_beacons(beacons.collect());
        self.eviction_queue.request_scan();

        self.log_tenure_start();
        self.announce_owner();
        self.decide_backlog(now);
    }

    /// Logs at `INFO` only if the owner can have changed. Renewals repeat throughout an outage, and a lone writer
    /// takes every partition at each start.
    fn log_tenure_start(&self) {
        let tenure = self.tenure_id();
        let openings = self.confirmed_state.openings.len();
        if self.rivals.are_possible() && !self.renewal.is_seamless() {
            info!(partition = self.id, tenure, openings, "serving the partition");
        } else {
            debug!(partition = self.id, tenure, openings, "serving the partition");
        }
    }

    /// Discards everything that is not durable. Commands whose callers are still waiting are decided again, in a later
    /// tenure or by another instance.
    pub(super) fn end_tenure(&mut self, now: Timestamp) {
        self.renewal.set_seamless(false);
        self.close_tenure(now);
    }

    /// Stops acting as the owner between two tenures.
    fn interrupt_renewal(&mut self) {
        if self.renewal.is_seamless() {
            self.renewal.set_seamless(false);
            self.announce_owner();
        }
    }

    fn close_tenure(&mut self, now: Timestamp) {
        self.tenure.end();
        if !self.config.rules.latch {
            return;
        }
        if let Some(since) = std::mem::take(&mut self.log_silence).since() {
            self.recovery.begin(since);
        }
        self.working_set.clear();
        self.reservations.clear();
        self.pipeline.clear();
        self.backlog.requeue(self.replies.abandon());
        self.outputs.clear_beacons();
        self.outputs.follow(self.confirmed_state.position);
        self.announce_owner();
        self.time_out_commands(now);
    }

    /// Publishes the owner. If it is another instance, redirects the waiting commands to it.
    pub(super) fn announce_owner(&mut self) {
        if self.is_serving() || !self.may_take_over() {
            self.renewal.set_seamless(false);
        }
        let owner = match self.foreign_takeover() {
            _ if self.is_serving() || self.renewal.is_seamless() => Owner::Me,
            Some(takeover) if !self.may_take_over() => Owner::Other(takeover.event.address.as_str().into()),
            _ => Owner::Nobody,
        };
        self.outputs.set_owner(&owner);
        if matches!(owner, Owner::Other(_)) {
            while let Some(submitted) = self.backlog.pop_front() {
                self.outputs.push(Output::Reply(submitted.into_reply_to(), Reply::Elsewhere(owner.clone())));
            }
        }
    }
}
