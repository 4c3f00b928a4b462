//! Explains the changes of a hold and why it ended.

use usher_events::event::Event;
use usher_events::ids::ActorHeader;

use super::{LocalizedExplainer, Statement, join_sentences, statement};
use crate::history::{EventTime, Hold, HoldChange, HoldEnd, HoldRecord};
use crate::messages::say;

impl LocalizedExplainer<'_> {
    /// Returns the statements about a hold and its payments.
    pub(super) fn explain_hold(&self, at: u32) -> Vec<Statement> {
        let hold = self.history.sales.hold_by_index(at);
        let changes =
            self.history.hold_records(hold).filter_map(|record| self.explain_hold_change(hold, record));
        changes.chain(self.explain_hold_end(hold)).chain(self.explain_payments(at)).collect()
    }

    pub(super) fn explain_hold_change(&self, hold: &Hold, record: &HoldRecord) -> Option<Statement> {
        let mut seats = String::new();
        let (event, id) = match (&record.change, record.deadline) {
            // Kept seats pass through a hold in the ledger, but nobody held them.
            _ if self.history.exchanges.step_at(record.when).is_some() => return None,
            (HoldChange::SeatsChosen(hall, chosen), _) => {
                seats = self.seat_labels_in_hall(hall, hold.showing, chosen);
                match (record.when == hold.created_at(), hold.is_house()) {
                    (true, false) => ("SeatsHeld", "why-held"),
                    (true, true) => ("SeatsHeld", "why-held-by-staff"),
                    (false, _) => ("HoldSwapped", "why-swapped"),
                }
            }
            (HoldChange::Extended, _) if record.actor.starts_with("timer:") => {
                ("HoldExtended", "why-extended-for-payment")
            }
            (HoldChange::Extended, _) => ("HoldExtended", "why-extended"),
            (HoldChange::PaymentStarted, None) => ("PaymentStarted", "why-payment-started"),
            (HoldChange::PaymentStarted, Some(_)) => ("PaymentStarted", "why-slow-payment-started"),
            (HoldChange::PaymentFailed, None) => ("PaymentEnded", "why-payment-failed"),
            (HoldChange::PaymentFailed, Some(_)) => ("PaymentEnded", "why-slow-payment-failed"),
            (HoldChange::Released, _) => return None,
        };

        let until = record.deadline.map(|until| self.format_time(until, record.when.at)).unwrap_or_default();
        let says =
            say!(self.language, id, seats = seats, until = until, actor = self.actor_name(&record.actor));
        Some(statement(record.when, event, self.with_reason(says, &record.actor)))
    }

    /// Returns the actor who released a hold, or an empty string if its visitor did or it was not released.
    fn released_by(&self, hold: &Hold) -> &str {
        let released = self.history.hold_records(hold).find(|it| matches!(it.change, HoldChange::Released));
        released.map_or("", |record| &record.actor)
    }

    /// Whether the hold ended because the venue cancelled its showing. The log records that as an expiry.
    pub(super) fn ended_by_showing_cancellation(&self, hold: &Hold) -> bool {
        matches!(hold.ended, Some((when, HoldEnd::Expired)) if self.history.was_cancelled_between(hold.showing, hold.created_at(), when))
    }

    /// Explains why a hold ended without a booking.
    pub(super) fn explain_hold_end(&self, hold: &Hold) -> Option<Statement> {
        let (when, end) = hold.ended?;
        let says = match end {
            HoldEnd::Booked => return None,
            HoldEnd::Expired if self.ended_by_showing_cancellation(hold) => {
                say!(self.language, "why-hold-showing-cancelled")
            }
            HoldEnd::Expired => {
                let last = self.history.last_deadline_record(hold)?;
                let id = match last.change {
                    HoldChange::PaymentStarted => "why-hold-slow-payment-overdue",
                    HoldChange::PaymentFailed if last.deadline == Some(last.when.at) => {
                        "why-hold-payment-failed"
                    }
                    _ => "why-hold-expired",
                };
                say!(self.language, id, until = self.format_time(hold.expires_at, when.at))
            }
            HoldEnd::Released if hold.ended_by == "TicketsRemoved" => {
                join_sentences([self.explain_removal(when), Some(say!(self.language, "why-hold-ended"))])
            }
            HoldEnd::Released => {
                let actor = self.released_by(hold);
                let id = match (hold.ended_by, ActorHeader::parse(actor).kind) {
                    ("HoldReleased", _) => "why-hold-released",
                    ("VisitorLeft", _) => "why-left",
                    (_, "timer") => "why-visit-over",
                    _ => "why-left-window",
                };
                let cause = self.with_reason(say!(self.language, id, actor = self.actor_name(actor)), actor);
                join_sentences([
                    Some(cause),
                    (hold.ended_by != "HoldReleased").then(|| say!(self.language, "why-hold-ended")),
                ])
            }
        };

        Some(statement(when, hold.ended_by, says))
    }

    /// Explains who removed queue tickets in the event at `when`, and why.
    pub(super) fn explain_removal(&self, when: EventTime) -> Option<String> {
        let act = self.event_at(when)?;
        let Event::TicketsRemoved(event) = &*act.event else { return None };
        let source = event.source.map(|source| {
            say!(
                self.language,
                "why-removed-source",
                tickets = event.visits.len(),
                source = source.to_string()
            )
        });
        Some(join_sentences([
            Some(say!(self.language, "why-removed", actor = self.actor_name(&act.actor))),
            Some(self.state_reason(&event.reason)),
            source,
        ]))
    }
}
