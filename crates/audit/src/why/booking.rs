//! Explains a payment: a booking and its later changes, or a refund.

use std::collections::BTreeMap;

use usher_events::event::{Event, HallChanged, RefundReason};
use usher_events::ids::BookingId;
use usher_events::policy::Policy;
use usher_events::reference::BookingReference;

use super::{ExplainError, Explanation, LocalizedExplainer, Statement, join_sentences, statement};
use crate::history::{
    BookedSeatPeriod, Booking, BookingFollowUp, Cancellation, ExchangeStage, Refund, RelaxedRule,
};
use crate::messages::say;
use crate::setting_text::SettingText;
use crate::settings::{self, Settings};

/// Maximum number of bookings listed in the error for an ambiguous name.
const MAX_LISTED_MATCHES: usize = 10;

impl LocalizedExplainer<'_> {
    /// Explains the payment that `name` identifies: a booking reference, a booking id, or the shop's payment
    /// reference.
    pub fn booking(&self, name: &str) -> Result<Explanation, ExplainError> {
        let sales = &self.history.sales;
        let reference = name.parse::<BookingReference>().map(|reference| reference.to_string()).ok();
        let is_match = |booking: &&Booking| {
            booking.reference.is_some() && booking.reference == reference
                || sales.later.get(&booking.id).into_iter().flatten().any(|(.., later)| {
                    matches!(later, BookingFollowUp::CodeReplaced(new) if reference.as_deref() == Some(new))
                })
                || booking.id.to_string() == name.to_lowercase()
                || booking.payment.as_str() == name
        };
        let refunded = |refund: &&Refund| {
            refund.payment.as_str() == name || refund.booking.to_string() == name.to_lowercase()
        };

        let booked = sales.bookings.iter().filter(is_match).map(|booking| (booking.hold, booking.id));
        let refunded = sales.refunds.iter().filter(refunded).map(|refund| (refund.hold, refund.booking));
        let holds: BTreeMap<u32, BookingId> = refunded.chain(booked).collect();
        if holds.len() > 1 {
            let ids =
                Vec::from_iter(holds.values().take(MAX_LISTED_MATCHES).map(ToString::to_string)).join(", ");
            return Err(ExplainError::Ambiguous(
                name.to_owned(),
                if holds.len() > MAX_LISTED_MATCHES { ids + ", ..." } else { ids },
            ));
        }
        let hold = *holds.keys().next().ok_or_else(|| ExplainError::Booking(name.to_owned()))?;

        let mut told = self.explain_hold(hold);
        told.sort_by_key(|told| told.when);

        let visitor = sales.hold_by_index(hold).visitor;
        let ends = visitor.and_then(|at| self.history.visitors.get(at as usize)).map(|visitor| {
            format!("{}\n  --ticket {}", say!(self.language, "why-booking-more"), visitor.ticket)
        });

        let title = say!(
            self.language,
            "why-booking-title",
            name = name,
            opening = self.opening_id(),
            who = self.holder_name(sales.hold_by_index(hold))
        );
        Ok(Explanation { title, told, ends: ends.into_iter().collect() })
    }

    /// Returns the statements about a hold's booking and refunds.
    pub(super) fn explain_payments(&self, hold: u32) -> Vec<Statement> {
        let sales = &self.history.sales;
        let exchanges = &self.history.exchanges;
        let showing = sales.hold_by_index(hold).showing;
        let mut told = Vec::new();
        for booking in sales.bookings.iter().filter(|booking| booking.hold == hold) {
            let booked = say!(
                self.language,
                "why-booked",
                seats = self.seat_labels(showing, &booking.seats),
                actor = self.actor_name(&booking.actor)
            );
            let reference =
                booking.reference.as_deref().map(|it| say!(self.language, "why-reference", reference = it));
            let payment = say!(self.language, "why-payment-reference", payment = booking.payment.as_str());
            let origin = exchanges.origin_of(booking.id);
            let says = join_sentences([
                Some(booked),
                reference,
                Some(payment),
                origin.map(|step| self.describe_exchange(step)),
                origin.and_then(|step| self.exchange_outcome(step)),
            ]);
            told.push(self.explain_confirmation(booking, says));

            told.extend(self.explain_follow_ups(booking.id, showing, &booking.stays));
            for step in exchanges.steps_of(booking.id) {
                if matches!(step.stage, ExchangeStage::Started | ExchangeStage::Undone) {
                    told.push(self.explain_exchange(step, None));
                }
            }
            for cancelled in &booking.cancelled {
                let refund = |id| cancelled.refund.map(|_| say!(self.language, id));
                told.push(match exchanges.step_at(cancelled.when) {
                    Some(step) => self.explain_exchange(step, refund("why-exchanged-refund")),
                    None => {
                        let cause = self.explain_cancellation(showing, cancelled);
                        let says = join_sentences([Some(cause), refund("why-cancelled-refund")]);
                        statement(cancelled.when, "BookingCancelled", says)
                    }
                });
            }
        }

        for refund in sales.refunds.iter().filter(|refund| refund.hold == hold) {
            let due = say!(self.language, "why-refund-due", payment = refund.payment.as_str());
            let says = join_sentences([Some(due), Some(say!(self.language, self.refund_cause(refund)))]);
            told.push(statement(refund.when, "RefundDue", says));
            told.extend(self.explain_follow_ups(refund.booking, showing, &[]));
        }
        told
    }

    /// Builds the statement that explains a booking: the text `says`, plus notes on any late payment, changed
    /// price or relaxed rule.
    pub(super) fn explain_confirmation(&self, booking: &Booking, says: String) -> Statement {
        let late = booking.late.then(|| say!(self.language, "why-booked-late"));
        let exceptions =
            self.history.relaxed_rules(booking).into_iter().map(|it| self.explain_relaxed_rule(&it));
        let says = join_sentences(
            [Some(self.with_reason(says, &booking.actor)), late, self.explain_changed_price(booking)]
                .into_iter()
                .chain(exceptions),
        );
        let origin = self.history.exchanges.origin_of(booking.id);
        statement(booking.when, origin.map_or("BookingConfirmed", |step| step.event), says)
    }

    fn explain_changed_price(&self, booking: &Booking) -> Option<String> {
        let hold = self.history.sales.hold_by_index(booking.hold);
        let chosen = hold.spans.last()?.from;
        let changes = self.history.price_changes(hold.showing);
        let (earlier, later) = changes.split_at(changes.partition_point(|(act, ..)| act.when < chosen));
        let (set, ..) = earlier.last().filter(|(.., is_announced)| !is_announced)?;
        let time = self.with_date_if_different(
            self.clock.time_with_millis(set.when.at),
            set.when.at,
            booking.when.at,
        );
        let says = say!(self.language, "why-changed-price", actor = self.actor_name(&set.actor), time = time);
        let undone = later.first().map(|(act, ..)| {
            say!(
                self.language,
                "why-exception-ended",
                duration = self.format_duration(act.when.at.ms_since(set.when.at))
            )
        });
        Some(join_sentences([Some(says), undone]))
    }

    fn explain_relaxed_rule(&self, &RelaxedRule { rule, when }: &RelaxedRule) -> Option<String> {
        let value = |policy: &Policy| policy.value_of(rule);
        let promised = value(&self.history.announced_policy(when)?);
        let used = value(self.history.policy_in_force(when)?);

        let policies = || self.history.policies();
        let other = policies().filter(|(from, policy)| *from <= when && value(policy) != used).last();
        let (set, _) = policies().find(|(from, _)| other.is_none_or(|(other, _)| *from > other))?;
        let undone =
            policies().find(|(from, policy)| *from > when && value(policy) != used).map(|(from, _)| {
                say!(
                    self.language,
                    "why-exception-ended",
                    duration = self.format_duration(from.at.ms_since(set.at))
                )
            });

        let setting = settings::find(rule)?;
        let text = SettingText { language: self.language, clock: self.clock };
        let says = say!(
            self.language,
            "why-exception",
            rule = text.label(setting),
            promised = text.value(setting.unit, &promised),
            used = text.value(setting.unit, &used),
            actor = self.actor_name(&self.history.policy_change_origin(self.event_at(set)?).actor),
            time = self.with_date_if_different(self.clock.time_with_millis(set.at), set.at, when.at),
        );
        Some(join_sentences([Some(says), undone]))
    }

    /// Explains a cancellation. A timer cancels bookings only when their showing was cancelled.
    pub(super) fn explain_cancellation(
        &self,
        showing: u32,
        Cancellation { actor, seats, .. }: &Cancellation,
    ) -> String {
        let id = if actor.starts_with("timer:") { "why-cancelled-with-showing" } else { "why-cancelled" };
        self.with_reason(
            say!(self.language, id, seats = self.seat_labels(showing, seats), actor = self.actor_name(actor)),
            actor,
        )
    }

    /// Returns the message id for a refund's cause. The recorded reason `too-late` is ambiguous: it also
    /// covers a cancelled or finished showing and a changed hall.
    fn refund_cause(&self, refund: &Refund) -> &'static str {
        let history = self.history;
        let hold = self.history.sales.hold_by_index(refund.hold);
        let is_cancelled = history.showing_at(hold.showing, refund.when).is_some_and(|it| it.cancelled);
        let has_new_hall = history.showing_versions(hold.showing).any(|(act, _)| {
            matches!(*act.event, Event::HallChanged(HallChanged { fresh: true, .. }))
                && (hold.created_at()..refund.when).contains(&act.when)
        });

        match refund.reason {
            RefundReason::TooLate if is_cancelled || self.ended_by_showing_cancellation(hold) => {
                "why-refund-showing-cancelled"
            }
            RefundReason::TooLate if has_new_hall => "why-refund-hall-changed",
            RefundReason::TooLate if history.is_slow_payment_after_showing(hold, refund.when) => {
                "why-refund-showing-over"
            }
            RefundReason::TooLate => "why-refund-too-late",
            RefundReason::SeatsTaken => "why-refund-seats-taken",
            RefundReason::HoldReleased if hold.ended_by == "TicketsRemoved" => "why-refund-removed",
            RefundReason::HoldReleased => "why-refund-hold-released",
            RefundReason::AlreadyBooked => "why-refund-already-booked",
            RefundReason::OtherSeats => "why-refund-other-seats",
            RefundReason::TooManySeats => "why-refund-too-many-seats",
        }
    }

    /// Explains what followed a booking: its payment at the venue, moves, check-ins, new codes and paid refunds.
    pub(super) fn explain_follow_ups(
        &self,
        booking: BookingId,
        showing: u32,
        stays: &[BookedSeatPeriod],
    ) -> Vec<Statement> {
        let later = self.history.sales.later.get(&booking).into_iter().flatten();
        let told = later.map(|(when, by, what)| {
            let language = self.language;
            let actor = self.actor_name(by);
            let (event, says) = match what {
                BookingFollowUp::Moved => {
                    let taken: Vec<u32> =
                        stays.iter().filter(|stay| stay.from == *when).map(|stay| stay.seat).collect();
                    (
                        "BookingMoved",
                        say!(language, "why-moved", actor = actor, seats = self.seat_labels(showing, &taken)),
                    )
                }
                BookingFollowUp::CameIn(door, at) => (
                    "CheckedIn",
                    say!(language, "why-checked-in", door = &**door, time = self.format_time(*at, when.at)),
                ),
                BookingFollowUp::CheckInUndone(door) => {
                    ("CheckInUndone", say!(language, "why-check-in-undone", actor = actor, door = &**door))
                }
                BookingFollowUp::CodeReplaced(new) => {
                    ("CodeReplaced", say!(language, "why-code-replaced", actor = actor, reference = &**new))
                }
                BookingFollowUp::Paid(paid) => {
                    let amount = language.format_money(&paid.currency, paid.amount);
                    let taken_at =
                        self.history.sales.booking(&booking).map(|it| self.history.sales.paid_at(it));
                    let says = match taken_at.filter(|at| *at != when.at) {
                        Some(at) => {
                            let time = self.format_time(at, when.at);
                            say!(language, "why-paid-offline", actor = actor, amount = amount, time = time)
                        }
                        None => say!(language, "why-paid", actor = actor, amount = amount),
                    };
                    ("BookingPaid", says)
                }
                BookingFollowUp::PaidBack => ("RefundPaid", say!(language, "why-refund-paid", actor = actor)),
                BookingFollowUp::RefundFailed => {
                    ("RefundFailed", say!(language, "why-refund-failed", actor = actor))
                }
                BookingFollowUp::RefundTakenOver => {
                    ("RefundPaid", say!(language, "why-refund-taken-over", actor = actor))
                }
            };

            statement(*when, event, self.with_reason(says, by))
        });
        told.collect()
    }
}
