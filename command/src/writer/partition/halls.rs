//! The writer's side of [reserve, ask, write](crate::writer::ReservedCommand).

mod reservations;
mod seat_statements;

use std::sync::Arc;
use std::sync::atomic::Ordering;

use usher_events::event::Event;
use usher_events::formats;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_opening::{HallClaim, HallFindings, HallSummary, Refusal};

pub(super) use self::reservations::Reservations;
use super::confirm::CommandOutcome;
use super::{Output, Partition, Submission, SubmittedCommand, SubmittedQuestion};
use crate::writer::{HallAnswer, HallClearance, HallQuestion, Reply, ReservationId, ReservedCommand};

/// Whether a decided event may be appended.
pub(super) enum HallCheck {
    /// It takes no hall time.
    Unneeded,
    Passed(HallFindings),
    Refused(Refusal),
    /// The other partitions must be asked first.
    Unasked(HallClaim),
    /// The tenure has ended.
    Failed,
}

impl<T> Partition<T> {
    /// Accepts another partition's question. Its [`Output::Reply`] follows now or later.
    pub fn submit_question(&mut self, submitted: Box<SubmittedQuestion<T>>, now: Timestamp) {
        self.enqueue(Submission::Question(submitted), now);
    }

    /// Ends a reservation whose command is not going to be written.
    pub fn release_halls(&mut self, reservation: ReservationId) {
        self.reservations.take(reservation);
    }

    /// Checks `event` against this partition's other openings, and against what the other partitions have answered.
    /// A clearance counts once, and only while its reservation stands.
    pub(super) fn check_halls(
        &mut self,
        opening: &OpeningId,
        event: &Event,
        clearance: Option<Box<HallClearance>>,
        now: Timestamp,
    ) -> HallCheck {
        let Some(claim) = self.working_copy(opening).opening.hall_claim(event) else {
            return HallCheck::Unneeded;
        };
        // An older instance would put showings into halls without asking.
        if self.config.format.load(Ordering::Relaxed) < formats::HALL_CHECKS {
            return HallCheck::Refused(Refusal::OlderInstances);
        }

        let clearance = clearance.filter(|clearance| {
            let reserved = self.reservations.take(clearance.reservation);
            reserved.is_some_and(|reserved| reserved.covers(&claim))
                || !self.config.rules.write_while_reserved
        });
        if clearance.is_none() && self.config.partitions > 1 {
            return HallCheck::Unasked(claim);
        }

        let Some(mut found) = self.find_hall_uses(opening, &claim, now) else { return HallCheck::Failed };
        clearance.iter().for_each(|clearance| found.merge(&clearance.found));
        match self.working_copy(opening).opening.check_other_openings(event, &found) {
            Ok(()) => HallCheck::Passed(found),
            Err(refusal) => HallCheck::Refused(refusal),
        }
    }

    /// Reserves `claim`, and returns the command to its caller. That changes nothing, so it waits for no record.
    pub(super) fn reserve_halls(&mut self, submitted: SubmittedCommand<T>, claim: HallClaim, now: Timestamp) {
        let SubmittedCommand { opening, request, reply_to, .. } = submitted;
        let question = HallQuestion { opening, claim: Arc::new(claim), stated_by: None };
        let reservation = self.reservations.add(self.tenure.epoch(), &question, now);

        let reserved =
            ReservedCommand { request, reservation, question, position: self.confirmed_state.position };
        self.outputs.push(Output::Reply(reply_to, Reply::Reserved(Box::new(reserved))));
    }

    pub(super) fn answer(&mut self, submitted: Box<SubmittedQuestion<T>>, now: Timestamp) {
        let question = &submitted.question;
        if self.config.rules.honour_reservations && !self.reservations.yield_to(question, now) {
            let contested = Reply::Answered(Box::new(HallAnswer::Contested));
            return self.outputs.push(Output::Reply(submitted.reply_to, contested));
        }
        let found = match &question.stated_by {
            Some(staff) => self.state_seats(question, staff, now).then(HallFindings::default),
            None => self.find_hall_uses(&question.opening, &question.claim, now),
        };
        let Some(found) = found else {
            return self.outputs.push(Output::Reply(submitted.reply_to, Reply::Unknown));
        };

        // A successor may have showings or reservations that this writer does not know, so one more record must prove
        // that it has none.
        let sent = self.tenure.sent();
        let awaited = sent + u64::from(self.config.rules.prove_answers);
        self.replies.push(
            awaited,
            sent,
            Submission::Question(submitted),
            CommandOutcome::Found(Box::new(found)),
        );
    }

    /// What the openings other than `asker` have for `claim`, including unconfirmed events. `None` if an evicted opening
    /// cannot be reloaded, which ends the tenure.
    fn find_hall_uses(
        &mut self,
        asker: &OpeningId,
        claim: &HallClaim,
        now: Timestamp,
    ) -> Option<HallFindings> {
        let mut found = HallFindings::default();
        let mut concerned = Vec::new();
        for (opening, summary) in self.hall_summaries().filter(|(opening, _)| *opening != asker) {
            found.add_summary(summary, claim);
            concerned.extend(summary.may_overlap(claim).then(|| opening.clone()));
        }

        concerned.sort();
        for opening in concerned {
            if !self.reload_if_evicted(&opening, now) {
                return None;
            }
            let chained = self.working_set.copy(&opening).or(self.confirmed_state.openings.get(&opening));
            let uses = chained.into_iter().flat_map(|chained| chained.opening.hall_uses(claim));
            found.uses.extend(uses.map(|hall_use| (opening.clone(), hall_use)));
        }
        Some(found)
    }

    fn hall_summaries(&self) -> impl Iterator<Item = (&OpeningId, &HallSummary)> {
        let confirmed = self.confirmed_state.openings.iter().filter(|(id, _)| !self.working_set.has_copy(id));
        let in_memory = self.working_set.copies().chain(confirmed);
        let evicted = self.confirmed_state.evicted.iter().map(|(id, evicted)| (id, &evicted.hall_summary));
        in_memory.map(|(id, chained)| (id, chained.opening.hall_summary())).chain(evicted)
    }
}
