//! What happened to a hold, and why it ended.

use usher_events::event::Event;
use usher_events::ids::ActedBy;

use super::{Narrator, Statement, sentences, statement};
use crate::history::{End, Hold, HoldChange, HoldRecord, Moment};
use crate::messages::say;

impl Narrator<'_> {
    /// A hold with its payments.
    pub(super) fn hold(&self, at: u32) -> Vec<Statement> {
        let hold = self.history.sales.hold_of(at);
        let changes = self.history.hold_records(hold).filter_map(|record| self.hold_change(hold, record));
        changes.chain(self.hold_end(hold)).chain(self.payments(at)).collect()
    }

    pub(super) fn hold_change(&self, hold: &Hold, record: &HoldRecord) -> Option<Statement> {
        let mut seats = String::new();
        let (event, id) = match (&record.change, record.deadline) {
            (HoldChange::Chosen(hall, chosen), _) => {
                seats = self.seats_in(hall, hold.showing, chosen);
                match (record.when == hold.began(), hold.visitor) {
                    (true, Some(_)) => ("SeatsHeld", "why-held"),
                    (true, None) => ("SeatsHeld", "why-held-by-staff"),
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
        let until = record.deadline.map(|until| self.time(until, record.when.at)).unwrap_or_default();
        let says = say!(self.language, id, seats = seats, until = until, actor = self.actor(&record.actor));
        Some(statement(record.when, event, self.with_reason(says, &record.actor)))
    }

    /// The actor who released a hold; empty if that was its visitor, or nobody.
    pub(super) fn releaser(&self, hold: &Hold) -> &str {
        let released = self.history.hold_records(hold).find(|it| matches!(it.change, HoldChange::Released));
        released.map_or("", |record| &record.actor)
    }

    /// Whether the hold ended because the venue cancelled its showing. The log records that as an expiry.
    pub(super) fn ended_with_showing(&self, hold: &Hold) -> bool {
        matches!(hold.ended, Some((when, End::Expired)) if self.history.was_cancelled_between(hold.showing, hold.began(), when))
    }

    /// Why a hold ended without a booking.
    pub(super) fn hold_end(&self, hold: &Hold) -> Option<Statement> {
        let (when, end) = hold.ended?;
        let says = match end {
            End::Booked => return None,
            End::Expired if self.ended_with_showing(hold) => {
                say!(self.language, "why-hold-showing-cancelled")
            }
            End::Expired => {
                let last = self.history.last_deadline(hold)?;
                let id = match last.change {
                    HoldChange::PaymentStarted => "why-hold-slow-payment-overdue",
                    HoldChange::PaymentFailed if last.deadline == Some(last.when.at) => {
                        "why-hold-payment-failed"
                    }
                    _ => "why-hold-expired",
                };
                say!(self.language, id, until = self.time(hold.expires_at, when.at))
            }
            End::Released if hold.ended_by == "TicketsRemoved" => {
                sentences([self.removal(when), Some(say!(self.language, "why-hold-ended"))])
            }
            End::Released => {
                let actor = self.releaser(hold);
                let id = match (hold.ended_by, ActedBy::read(actor).kind) {
                    ("HoldReleased", _) => "why-hold-released",
                    ("VisitorLeft", _) => "why-left",
                    (_, "timer") => "why-visit-over",
                    _ => "why-left-window",
                };
                let cause = self.with_reason(say!(self.language, id, actor = self.actor(actor)), actor);
                sentences([
                    Some(cause),
                    (hold.ended_by != "HoldReleased").then(|| say!(self.language, "why-hold-ended")),
                ])
            }
        };
        Some(statement(when, hold.ended_by, says))
    }

    /// Who removed queue tickets at a moment, and why.
    pub(super) fn removal(&self, when: Moment) -> Option<String> {
        let act = self.act_at(when)?;
        let Event::TicketsRemoved(event) = &*act.event else { return None };
        let source = event.source.map(|source| {
            say!(
                self.language,
                "why-removed-source",
                tickets = event.visits.len(),
                source = source.to_string()
            )
        });
        Some(sentences([
            Some(say!(self.language, "why-removed", actor = self.actor(&act.actor))),
            Some(say!(self.language, "why-reason", reason = event.reason.as_str())),
            source,
        ]))
    }
}
