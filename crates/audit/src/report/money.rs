//! Renders the report's section on payments and refunds.

use maud::{Markup, html};
use usher_events::event::{Event, RefundReason};
use usher_events::ids::RefundId;

use super::figures::PaymentTotals;
use super::{MAX_TABLE_ROWS, ReportPage};
use crate::formatting::format_count;
use crate::history::{Cancellation, CurrencyTotals, EventTime, Refund, currency_totals};
use crate::rule_checker::Rule;

/// Why a refund is due.
enum RefundCause<'a> {
    NotBooked(&'a Refund),
    Cancelled(u32, &'a Cancellation),
}

impl ReportPage<'_> {
    /// Formats amounts with one line per currency.
    pub(super) fn format_amounts(&self, sums: &CurrencyTotals) -> Markup {
        html! {
            @if sums.is_empty() { "–" }
            @for (currency, amount) in sums { div { (self.report.language.format_money(currency, *amount)) } }
        }
    }

    pub(super) fn money_section(&self) -> Markup {
        let figures = &self.figures;
        let exchanges = &figures.exchanges;
        if figures.payments.is_empty() && exchanges.is_empty() {
            return html! {};
        }

        let mut totals = vec![(t!(self, "money-all"), &figures.payments)];
        totals.extend(self.row_if_any("money-credit-in", &exchanges.credit_in));
        totals.push((t!(self, "money-kept"), &figures.kept));
        for (name, paid) in &figures.channels {
            totals.push((t!(self, "money-channel", name = name.as_str()), paid));
        }
        totals.extend(self.row_if_any("money-house", &figures.house));
        totals.push((t!(self, "money-due"), &figures.back));
        totals.push((t!(self, "money-refunded"), &figures.refunded));
        totals.extend(self.row_if_any("money-given-back", &exchanges.given_back));
        totals.extend(self.row_if_any("money-credit-out", &exchanges.credit_out));

        let row = |(label, payments): (String, &PaymentTotals)| {
            html! {
                th scope="row" { (label) } td.n { (format_count(payments.count)) }
                td.n { (self.format_amounts(&payments.amounts)) }
            }
        };

        self.section(
            "money",
            &self.rule_heading(Rule::Payments),
            html! {
                div.pair {
                    (self.table("sum", &["payments", "count", "amount"], MAX_TABLE_ROWS, totals.into_iter(), row))
                    div { (self.refunds_table()) }
                }
                p.note {
                    (t!(self, "money-note"))
                    @if !exchanges.is_empty() { " " (t!(self, "money-exchanges-note")) }
                }
                (self.incomplete_exchanges_table())
            },
        )
    }

    /// Returns a row's label and totals, unless it counts nothing.
    fn row_if_any<'a>(&self, id: &str, totals: &'a PaymentTotals) -> Option<(String, &'a PaymentTotals)> {
        (!totals.is_empty()).then(|| (t!(self, id), totals))
    }

    fn refunds_table(&self) -> Markup {
        let sales = &self.history.sales;
        let mut refunds = Vec::new();
        for refund in &sales.refunds {
            refunds.push((
                refund.when,
                RefundId { booking: refund.booking, seats_left: 0 },
                RefundCause::NotBooked(refund),
            ));
        }
        for booking in &sales.bookings {
            let showing = sales.hold_by_index(booking.hold).showing;
            let owed = booking
                .cancelled
                .iter()
                .filter_map(|it| Some((it.when, it.refund?, RefundCause::Cancelled(showing, it))));
            refunds.extend(owed);
        }
        refunds.sort_by_key(|(when, ..)| *when);

        let row = |(when, refund, cause): (EventTime, RefundId, RefundCause<'_>)| {
            let owed = sales.owed.get(&refund);
            let why = match cause {
                RefundCause::NotBooked(refund) => self.explain_not_booked(refund),
                RefundCause::Cancelled(showing, Cancellation { actor, seats, .. }) => {
                    // A timer cancels bookings only when their showing was cancelled.
                    let id = if actor.starts_with("timer:") {
                        "refund-showing-cancelled"
                    } else if self.history.exchanges.step_at(when).is_some() {
                        "refund-exchanged"
                    } else {
                        "refund-cancelled"
                    };
                    t!(self, id, seats = self.seats_with_showing(showing, seats), who = self.actor(actor))
                }
            };
            let paid = owed
                .filter(|owed| owed.is_paid)
                .map(|owed| t!(self, if owed.is_taken_over { "refund-taken-over" } else { "refund-paid" }));

            html! {
                th scope="row" { (self.time(when.at)) }
                td.n { (self.format_amounts(&currency_totals(owed.and_then(|owed| owed.amount.as_ref())))) }
                td { (why) @if let Some(paid) = paid { " " (paid) } }
            }
        };

        self.table("rows", &["due", "amount", "reason"], MAX_TABLE_ROWS, refunds.into_iter(), row)
    }

    /// Explains why a payment booked nothing. The recorded reason is too coarse: `too-late` also covers a
    /// cancelled showing or a replaced plan, and `hold-released` also covers holds that the buyer did not
    /// release.
    fn explain_not_booked(&self, refund: &Refund) -> String {
        let hold = self.history.sales.hold_by_index(refund.hold);
        let showing = self.history.halls.showing_at(hold.showing).map(|shown| &shown.showing.showing);

        let mut cancelled = false;
        let mut replaced = false;
        for act in self.history.acts.iter().filter(|act| (hold.created_at()..refund.when).contains(&act.when))
        {
            if let Event::ShowingChanged(event) = &*act.event {
                cancelled |= event.showing.cancelled && Some(&event.showing.showing) == showing;
            } else if let Event::HallChanged(event) = &*act.event {
                replaced |= event.fresh && Some(&event.showing.showing) == showing;
            }
        }

        let ended = hold.ended.map_or(hold.expires_at, |(ended, _)| ended.at);
        let closed = ended < hold.expires_at
            && self.first_event_of_kind("OpeningClosed").is_some_and(|act| act.when.at <= ended);

        let id = match refund.reason {
            RefundReason::AlreadyBooked => "refund-already-booked",
            RefundReason::OtherSeats => "refund-other-seats",
            RefundReason::TooManySeats => "refund-too-many",
            RefundReason::HoldReleased if hold.ended_by == "TicketsRemoved" => "refund-removed",
            _ if cancelled => "refund-showing-cancelled",
            RefundReason::TooLate if replaced => "refund-plan-replaced",
            RefundReason::TooLate if self.history.is_slow_payment_after_showing(hold, refund.when) => {
                "refund-showing-over"
            }
            _ if closed => "refund-closed",
            RefundReason::HoldReleased if hold.ended_by == "HoldReleased" => "refund-released",
            RefundReason::HoldReleased => "refund-visit-ended",
            RefundReason::SeatsTaken => "refund-seats-taken",
            RefundReason::TooLate => "refund-too-late",
        };

        t!(
            self,
            id,
            seats = self.seats_with_showing(hold.showing, hold.seats()),
            time = self.duration(refund.when.at.ms_since(ended))
        )
    }
}
