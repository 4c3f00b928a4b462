//! Decides a command: runs the opening's due timers, validates the command, and queues its record.

mod backlog;
mod refusals;
mod working_set;

use std::sync::Arc;
use std::sync::atomic::Ordering;

use tracing::error;
use usher_events::event::{Event, VisitorsAdmitted, VisitorsCalled};
use usher_events::formats;
use usher_events::ids::OpeningId;
use usher_events::metadata::Metadata;
use usher_events::time::Timestamp;
use usher_log::record::described::described_value;
use usher_log::record::{self, Headers, Record};
use usher_opening::{Command, Decision, EventEnvelope, HallFindings, Opening, Refusal, Request};

pub(super) use self::backlog::Backlog;
pub(super) use self::refusals::RefusalCounts;
pub(super) use self::working_set::WorkingSet;
use super::confirm::{CommandOutcome, RecordEffect};
use super::halls::HallCheck;
use super::{Output, Partition, Submission, SubmittedCommand};
use crate::writer::{OpeningWithChainHead, Priority, Reply, metadata};

/// Why an event was not appended.
#[derive(Debug)]
pub(super) enum AppendFailure {
    /// The event's record would exceed the log's size limit.
    TooLarge { max_bytes: usize },
    /// A running instance cannot read the event's format.
    FormatTooNew,
    /// The tenure has ended, or the event cannot be encoded or applied.
    Failed,
}

impl<T> Partition<T> {
    /// Accepts a command. Its [`Output::Reply`] follows now or later.
    pub fn submit(&mut self, submitted: Box<SubmittedCommand<T>>, now: Timestamp) {
        self.enqueue(Submission::Command(submitted), now);
    }

    pub(super) fn enqueue(&mut self, submitted: Submission<T>, now: Timestamp) {
        self.now = now;
        self.backlog.push_back(submitted);
        if self.outputs.is_owned_elsewhere() {
            self.announce_owner();
        }
        self.decide_backlog(now);
    }

    /// Decides a command that reports that visitors of `opening` went away or returned. If no event results,
    /// the presence thread reports them again.
    pub fn on_presence_notice(&mut self, opening: &OpeningId, command: Command, now: Timestamp) {
        self.now = now;
        if !self.is_deciding()
            || !self.has_capacity()
            || !self.has_opening(opening)
            || !self.reload_if_evicted(opening, now)
            || self.awaits_settled_time(opening, now)
        {
            return;
        }
        self.run_due_timers(opening, now);
        if self.backlog.is_closing_lobby(opening) {
            return;
        }
        self.try_timer_command(opening, command, now);
    }

    /// Runs a timer command on demand, even if no timer is due. Returns whether it appended an event.
    fn try_timer_command(&mut self, opening: &OpeningId, command: Command, now: Timestamp) -> bool {
        let chained = self.working_copy(opening);
        let now = now.max(chained.last_at);
        let request = Request::for_timer(opening, command, now, now);
        match chained.opening.decide(&request) {
            Ok(Decision::Accepted(event)) => {
                self.append(opening, &request, event, &Metadata::default()).is_ok()
            }
            _ => false,
        }
    }

    /// Decides commands from the backlog while the in-flight limits allow.
    pub(super) fn decide_backlog(&mut self, now: Timestamp) {
        while self.is_deciding() && self.has_capacity() {
            let Some(submitted) = self.backlog.pop_front() else { break };
            (self.log_context_of)(submitted.reply_to()).sync_scope(|| self.process(submitted, now));
        }
        self.release_replies();
    }

    /// Brings the opening up to date, and then decides the command or runs the read.
    fn process(&mut self, submitted: Submission<T>, now: Timestamp) {
        if submitted.priority() == Priority::High {
            self.linger.end();
        }

        let submitted = match submitted {
            Submission::Question(question) => return self.answer(question, now),
            of_an_opening => of_an_opening,
        };
        let Some(submitted) = self.read_from_state(submitted) else { return };
        if let Some(refusal) = self.missing_opening_refusal(&submitted) {
            return self.refuse(submitted, refusal, now);
        }

        let Some(submitted) = self.reload_for(submitted, now) else { return };
        let runs_timers =
            submitted.command().is_some() || !self.awaits_settled_time(submitted.opening(), now);
        if runs_timers && !self.run_due_timers(submitted.opening(), now) {
            self.service_seats(submitted.opening(), now);
        }
        if self.backlog.is_closing_lobby(submitted.opening()) {
            return self.backlog.park(submitted);
        }

        match submitted {
            Submission::Command(command) => self.decide(command, now),
            Submission::Read(read) => self.read(read, now),
            Submission::Question(question) => self.answer(question, now),
        }
    }

    pub(super) fn refuse(&mut self, submitted: Submission<T>, refusal: Refusal, now: Timestamp) {
        self.replies.push(self.refusal_barrier(now), self.tenure.sent(), submitted, refused(refusal));
    }

    fn decide(&mut self, submitted: Box<SubmittedCommand<T>>, now: Timestamp) {
        let Some(mut submitted) = self.with_hashes(submitted) else { return };

        // Older instances cannot read a wait. The visitor still gives up their turn, and the response shows no wait.
        if let Command::WaitForVenue { ticket, .. } = submitted.request.command
            && self.config.format.load(Ordering::Relaxed) < formats::VENUE_WAITS
        {
            submitted.request.command = Command::Decline { ticket };
        }

        let opening = submitted.opening.clone();
        let chained = self.working_copy(&opening);
        submitted.request.now = now.max(chained.last_at);
        let mut decision = chained.opening.decide(&submitted.request);
        if let Err(refusal) = &decision
            && let Some(command) = Opening::command_to_make_room(&submitted.request, refusal)
            && self.try_timer_command(&opening, command, now)
        {
            decision = self.working_copy(&opening).opening.decide(&submitted.request);
        }

        if let Ok(Decision::Accepted(event)) = &decision
            && self.is_forbidden_by_pause(&opening, &submitted.request, event)
        {
            decision = Err(Refusal::SalesPaused);
        }

        let mut found = None;
        if let Ok(Decision::Accepted(event)) = &decision {
            match self.check_halls(&opening, event, submitted.clearance.take(), now) {
                HallCheck::Unneeded => {}
                HallCheck::Passed(findings) => found = Some(findings),
                HallCheck::Refused(refusal) => decision = Err(refusal),
                HallCheck::Unasked(claim) => {
                    self.drop_copy_if_unscheduled(&submitted);
                    return self.reserve_halls(*submitted, claim, now);
                }
                HallCheck::Failed => {
                    return self.outputs.push(Output::Reply(submitted.reply_to, Reply::Unknown));
                }
            }
        }

        let sent = self.tenure.sent();
        let (n, as_of, outcome) = match decision {
            Ok(Decision::Accepted(event)) => match self.append_submitted(&submitted, event) {
                Ok(()) => {
                    if Priority::for_command(&submitted.request.command) == Priority::Low {
                        self.linger.add_join(now, self.pipeline.len() > 1);
                    }
                    if let Some(found) = &found {
                        self.inherit_hall_facts(&opening, found, now);
                    }
                    self.service_seats(&opening, now);
                    let last = self.tenure.sent().max(sent + 1);
                    (last, last, self.success_outcome(&submitted, true))
                }
                Err(AppendFailure::TooLarge { max_bytes }) => {
                    (sent, sent, refused(Refusal::TooLarge { max_bytes }))
                }
                Err(AppendFailure::FormatTooNew) => (sent, sent, refused(Refusal::OlderInstances)),
                Err(AppendFailure::Failed) => {
                    return self.outputs.push(Output::Reply(submitted.reply_to, Reply::Unknown));
                }
            },
            // A retry: the original command's record is either confirmed or in flight.
            Ok(Decision::Repeated) => (sent, sent, self.success_outcome(&submitted, false)),
            // The state is current only if this writer still owns the partition, so wait for one more record
            // to prove it.
            Ok(Decision::Already) => (sent + 1, sent, self.success_outcome(&submitted, false)),
            Err(refusal) => (self.refusal_barrier(now), sent, refused(refusal)),
        };

        self.drop_copy_if_unscheduled(&submitted);
        self.replies.push(n, as_of, Submission::Command(submitted), outcome);
    }

    fn inherit_hall_facts(&mut self, opening: &OpeningId, found: &HallFindings, now: Timestamp) {
        let heir = &self.working_copy(opening).opening;
        for command in [heir.seats_to_inherit(found), heir.names_to_inherit(found)].into_iter().flatten() {
            self.try_timer_command(opening, command, now);
        }
    }

    /// Blocks the seats that are out of service, and frees those that are back, however many showings have them. That
    /// must precede any hold, and a view that has reached the command's position should show it.
    fn service_seats(&mut self, opening: &OpeningId, now: Timestamp) {
        while let Some(command) = self.working_copy(opening).opening.seat_service_command()
            && self.try_timer_command(opening, command, now)
        {}
    }

    fn drop_copy_if_unscheduled(&mut self, submitted: &SubmittedCommand<T>) {
        let schedules = matches!(submitted.request.command, Command::Schedule(_));
        if schedules && self.working_copy(&submitted.opening).seq == 0 {
            self.working_set.drop_copy(&submitted.opening);
        }
    }

    /// The refusal for a submission whose opening is archived or unknown.
    fn missing_opening_refusal(&self, submitted: &Submission<T>) -> Option<Refusal> {
        if let Some(archived) = self.confirmed_state.archived.get(submitted.opening()) {
            return Some(Refusal::Archived { over_at: archived.over_at });
        }
        let schedules = matches!(submitted.command(), Some(Command::Schedule(_)));
        (!schedules && !self.has_opening(submitted.opening())).then_some(Refusal::UnknownOpening)
    }

    pub(super) fn has_opening(&self, opening: &OpeningId) -> bool {
        self.working_set.has_copy(opening) || self.confirmed_state.has_opening(opening)
    }

    /// Returns the sequence number of the record that must be confirmed before a refusal is sent.
    ///
    /// That is the last record in flight, or the next one if ownership has not been proven recently.
    /// Otherwise a paused process could use stale state to refuse what another instance has granted since. An
    /// owner that expects a takeover at any moment always waits for the next record.
    fn refusal_barrier(&self, now: Timestamp) -> u64 {
        let sent = self.tenure.sent();
        if self.takeover_state.expects_takeover(now) || !self.pipeline.proves_ownership(now) {
            sent + 1
        } else {
            sent
        }
    }

    fn success_outcome(&mut self, submitted: &SubmittedCommand<T>, created: bool) -> CommandOutcome {
        let resource = self.working_copy(&submitted.opening).opening.resource(&submitted.request.command);
        CommandOutcome::Done { created, resource: Box::new(resource) }
    }

    /// Returns the state of `opening` after all events decided so far, including unconfirmed ones.
    pub(super) fn working_copy(&mut self, opening: &OpeningId) -> &mut OpeningWithChainHead {
        self.working_set.working_copy(opening, &self.confirmed_state)
    }

    /// Appends the event that `submitted` produced, with what its sender stated.
    fn append_submitted(
        &mut self,
        submitted: &SubmittedCommand<T>,
        event: Event,
    ) -> Result<(), AppendFailure> {
        let SubmittedCommand { opening, request, .. } = submitted;
        let metadata = metadata::to_record(request, &self.working_copy(opening).opening, &event);

        self.append(opening, request, event, &metadata)
    }

    /// Applies `event` to the working copy and queues its record.
    pub(super) fn append(
        &mut self,
        opening: &OpeningId,
        request: &Request,
        event: Event,
        metadata: &Metadata,
    ) -> Result<(), AppendFailure> {
        // Older instances cannot read this format and would stop.
        if event.format() > self.config.format.load(Ordering::Relaxed) {
            return Err(AppendFailure::FormatTooNew);
        }

        let event = Arc::new(event);
        let value = described_value(Arc::clone(&event), metadata).map_err(|fault| {
            error!(
                partition = self.id, tenure = self.tenure_id(), %opening, %fault,
                "an event cannot be encoded"
            );
            AppendFailure::Failed
        })?;
        // Refuse an oversized record here: the log would reject it, which ends the tenure, and each retry
        // would end another.
        let max_bytes = self.config.max_record_bytes.load(Ordering::Relaxed);
        if value.len() > max_bytes {
            return Err(AppendFailure::TooLarge { max_bytes });
        }

        let stamp = self.tenure.next_token().ok_or(AppendFailure::Failed)?;
        let chained = self.working_set.working_copy(opening, &self.confirmed_state);
        let mut headers = Headers {
            tenure: stamp.tenure,
            n: stamp.n,
            seq: chained.seq + 1,
            command_id: request.id,
            digest: request.digest,
            actor: request.actor.header(),
            chain: chained.chain,
        };
        headers.chain = record::chain(&chained.chain, opening, &value, &headers);

        let numbering = request.command.drawn().map(|drawn| Arc::clone(&drawn.numbering));
        let affects_beacon =
            matches!(*event, Event::LobbyClosed(_) | Event::DrawHeld(_) | Event::OpeningClosed(_));
        if let Event::VisitorsAdmitted(VisitorsAdmitted { enter_by, .. })
        | Event::VisitorsCalled(VisitorsCalled { enter_by, .. }) = &*event
        {
            self.renewal.record_admission(*enter_by);
        }

        let envelope = EventEnvelope {
            numbering,
            ..EventEnvelope::new(request.id, request.digest, event, &headers.actor)
        };
        let seq = headers.seq;
        let chain = headers.chain;
        // Clone the id before applying the event: the clone's atomic reference count update would otherwise
        // wait for all of the event's memory writes.
        let key = Some(opening.clone());
        let id = opening.clone();

        if let Err(fault) = chained.fold(&envelope, seq, chain) {
            let event = envelope.event.kind();
            error!(
                partition = self.id, tenure = self.tenure_id(), %opening, %fault, event,
                "cannot apply a decided event"
            );
            self.end_tenure(self.now);
            return Err(AppendFailure::Failed);
        }

        if affects_beacon {
            self.outputs.set_beacon(opening, chained.opening.awaited_beacon());
        }
        let due = chained.opening.next_due(self.now.max(chained.last_at));
        self.working_set.set_timer(opening, due);

        let effect = RecordEffect::Opening { opening: id, envelope, seq, chain };
        self.pipeline.push(Record { key, value, headers }, effect, self.now);
        Ok(())
    }
}

fn refused(refusal: Refusal) -> CommandOutcome {
    CommandOutcome::Refused(Box::new(refusal))
}
