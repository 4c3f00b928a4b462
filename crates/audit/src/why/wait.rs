//! Explains the length of a visitor's wait.

use std::collections::HashSet;

use usher_events::event::{Event, TicketState};
use usher_events::time::Timestamp;

use super::{LocalizedExplainer, join_sentences};
use crate::history::{EventTime, TicketTransition, TransitionCause};
use crate::messages::say;

/// Waits and delays shorter than this are not explained.
const MIN_EXPLAINED_DELAY_MS: i64 = 1_000;

/// Returns the ticket transitions during a visitor's last wait, which starts when they get their number,
/// return after a missed admission, or wait for a venue.
fn last_wait_transitions(steps: &[TicketTransition]) -> &[TicketTransition] {
    let admitted = steps.iter().rposition(TicketTransition::starts_turn).map_or(0, |at| at + 1);
    let steps = &steps[admitted..];
    let begins = |step: &TicketTransition| {
        step.became == TicketState::Waiting
            || matches!(
                step.how,
                TransitionCause::Drawn | TransitionCause::WaitStarted | TransitionCause::WaitResumed
            )
    };
    steps.iter().position(begins).map_or(&[], |at| &steps[at..])
}

impl LocalizedExplainer<'_> {
    /// Explains a wait that ended with an admission.
    pub(super) fn explain_finished_wait(
        &self,
        steps: &[TicketTransition],
        number: u32,
        admitted: EventTime,
    ) -> Option<String> {
        let wait = last_wait_transitions(steps);
        let since = wait.first()?.when;
        let waited = admitted.at.ms_since(since.at.max(self.history.opened_at()));
        (waited >= MIN_EXPLAINED_DELAY_MS).then(|| {
            let says = say!(self.language, "why-waited", duration = self.format_duration(waited));
            join_sentences([Some(says), Some(self.explain_delays(wait, number, since, admitted))])
        })
    }

    /// Explains a wait that did not end with an admission.
    pub(super) fn explain_unfinished_wait(&self, steps: &[TicketTransition], number: u32) -> Option<String> {
        let wait = last_wait_transitions(steps);
        let since = wait.first()?.when;
        let gone = wait.iter().find(|step| step.became.is_final());
        let gone = gone.map(|step| match step.how {
            TransitionCause::Removed | TransitionCause::Abandoned => (step.when, "why-end-removed"),
            _ => (step.when, "why-end-left"),
        });
        let closed = self.history.closed_at().map(|when| (when, "why-end-closed"));
        let ended = gone.into_iter().chain(closed).min();

        let (end, id) = ended.unwrap_or((self.history.last.0, "why-end-of-log"));
        let ending = say!(self.language, id, time = self.format_time(end.at, since.at));

        // The close withdraws open calls in later records.
        let is_in_time =
            |step: &TicketTransition| step.when <= end || step.how == TransitionCause::WaitResumed;
        let while_queued =
            &steps[..steps.partition_point(|step| is_in_time(step) && !step.became.is_final())];
        if let Some(venue_wait) = self.running_venue_wait(while_queued) {
            return Some(join_sentences([
                Some(ending),
                Some(self.explain_still_waiting(&venue_wait)),
                match venue_wait.is_kept_by_writer() {
                    true => self.summarize_open_wait(&self.history.visitors[wait[0].visitor as usize], end),
                    false => self.explain_seats_meanwhile(&venue_wait, end),
                },
            ]));
        }

        let was_admitted = steps.iter().any(|step| step.how == TransitionCause::Admitted);
        let has_returned = wait.iter().any(|step| step.how == TransitionCause::CameBack);
        let outcome = match (was_admitted, has_returned, ended.is_some()) {
            (false, _, true) => "why-never-admitted",
            (false, _, false) => "why-not-admitted-yet",
            (true, true, true) => "why-never-readmitted",
            (true, true, false) => "why-not-readmitted-yet",
            (true, false, true) => "why-no-other-turn",
            (true, false, false) => "why-no-other-turn-yet",
        };

        let sold_out = self.history.sold_out_at().filter(|sold_out| *sold_out <= end);
        Some(join_sentences([
            Some(say!(self.language, outcome)),
            Some(ending),
            Some(say!(self.language, "why-still-ahead", ahead = self.count_ahead(number, end))),
            Some(self.explain_delays(wait, number, since, end)),
            sold_out.map(|it| say!(self.language, "why-sold-out", time = self.format_time(it.at, since.at))),
        ]))
    }

    /// Explains what delayed a visitor between `since` and `until`.
    fn explain_delays(
        &self,
        wait: &[TicketTransition],
        number: u32,
        since: EventTime,
        until: EventTime,
    ) -> String {
        let language = self.language;
        let from = since.at.max(self.history.opened_at());

        let first = self.count_admitted_ahead(number, since, until);
        let policy = self.history.policy_in_force(until);
        let limits = policy.filter(|_| first > 0).map(|policy| match policy.admissions_per_minute {
            Some(rate) => say!(language, "why-capacity-and-rate", capacity = policy.capacity, rate = rate),
            None => say!(language, "why-capacity", capacity = policy.capacity),
        });

        let pauses = self.history.acts.iter().filter_map(|act| {
            let pauses = matches!(*act.event, Event::OpeningPaused(_));
            let ends = matches!(
                *act.event,
                Event::OpeningResumed(_) | Event::OpeningDrained(_) | Event::OpeningClosed(_)
            );
            (pauses || ends).then_some((act.when.at, pauses))
        });
        let away = |by_choice: bool| {
            wait.iter().map(move |step| {
                let is_away = step.became == TicketState::Away;
                (step.when.at, is_away && self.history.waits_for_venue_after(step) == by_choice)
            })
        };

        let lasting = |id, ms| {
            (ms >= MIN_EXPLAINED_DELAY_MS).then(|| say!(language, id, duration = self.format_duration(ms)))
        };
        join_sentences([
            (first > 0).then(|| say!(language, "why-admitted-ahead", visitors = first)),
            limits,
            policy
                .filter(|policy| policy.only_while_seats_last)
                .map(|_| say!(language, "why-while-seats-last")),
            lasting("why-paused", flag_true_duration_ms(pauses, from, until.at)),
            lasting("why-waited-for-venue", flag_true_duration_ms(away(true), from, until.at)),
            lasting("why-was-away", flag_true_duration_ms(away(false), from, until.at)),
        ])
    }

    /// Counts the visitors with lower numbers who were present and waiting right after `when`.
    pub(super) fn count_ahead(&self, number: u32, when: EventTime) -> usize {
        let mut waits = vec![false; self.history.visitors.len()];
        for step in self.history.steps.iter().take_while(|step| step.when <= when) {
            // While the draw is pending, everybody in the lobby is ahead of later joiners.
            waits[step.visitor as usize] = matches!(step.became, TicketState::Waiting | TicketState::Lobby);
        }
        let visitors = waits.iter().zip(&self.history.visitors);
        visitors.filter(|(waits, visitor)| **waits && visitor.number < number).count()
    }

    /// Counts the visitors with lower numbers who were admitted between `from` and `until`.
    fn count_admitted_ahead(&self, number: u32, from: EventTime, until: EventTime) -> usize {
        let admitted = self.history.steps.iter().filter(|step| {
            step.how == TransitionCause::Admitted
                && (from..=until).contains(&step.when)
                && self.history.visitors[step.visitor as usize].number < number
        });
        admitted.map(|step| step.visitor).collect::<HashSet<_>>().len()
    }
}

/// Returns how many milliseconds between `from` and `until` a flag was true, given the times at which it
/// changed.
fn flag_true_duration_ms(
    changes: impl Iterator<Item = (Timestamp, bool)>,
    from: Timestamp,
    until: Timestamp,
) -> i64 {
    let mut total = 0;
    let mut since = None;
    for (at, is_on) in changes.chain([(until, false)]) {
        let at = at.max(from).min(until);
        total += since.map_or(0, |since| at.ms_since(since));
        since = is_on.then_some(at);
    }
    total
}
