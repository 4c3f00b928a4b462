//! The till: the money taken and paid out on each business day.

use maud::{Markup, html};
use usher_events::takings::PaymentPlace;
use usher_events::till::TillLine;
use usher_text::user_text::isolate;

use super::ReportPage;
use crate::history::{CurrencyTotals, add_totals, currency_totals};

/// Maximum number of lines that each table lists. The JSON has all of them.
const MAX_LISTED_LINES: usize = 400;

impl ReportPage<'_> {
    pub(super) fn till_section(&self) -> Markup {
        let lines = self.history.till.lines();
        if lines.is_empty() {
            return html! {};
        }
        let days = lines.chunk_by(|one, next| one.day == next.day).count();
        self.section(
            "till",
            &t!(self, "till-answer", n = days),
            html! {
                div.pair.even {
                    (self.till_table("till-venue", PaymentPlace::Venue))
                    (self.till_table("till-online", PaymentPlace::Online))
                }
                p.note { (t!(self, "till-note")) }
                (self.till_methods())
            },
        )
    }

    /// The money at the venue by payment method, if staff stated any.
    fn till_methods(&self) -> Markup {
        let mut totals: [[CurrencyTotals; 2]; 4] = Default::default();
        for by_method in self.history.till.lines().iter().filter_map(|line| line.by_method.as_ref()) {
            for ([taken, paid_out], part) in totals.iter_mut().zip(by_method.parts()) {
                add_totals(taken, &currency_totals(Some(&part.taken)));
                add_totals(paid_out, &currency_totals(Some(&part.paid_out)));
            }
        }

        let [stated @ .., _] = &totals;
        if stated.iter().flatten().flat_map(CurrencyTotals::values).all(|amount| *amount == 0) {
            return html! {};
        }

        let rows = ["till-cash", "till-card", "till-other", "till-not-stated"].into_iter().zip(&totals);
        let row = |(name, [taken, paid_out]): (&str, &[CurrencyTotals; 2])| {
            html! {
                th scope="row" { (t!(self, name)) }
                td.n { (self.format_amounts(taken)) }
                td.n { (self.format_amounts(paid_out)) }
            }
        };
        html! {
            (self.table("sum", &["till-method", "taken", "paid-out"], totals.len(), rows, row))
            p.note { (t!(self, "till-method-note")) }
        }
    }

    fn till_table(&self, heading: &str, place: PaymentPlace) -> Markup {
        let lines: Vec<_> =
            self.history.till.lines().iter().filter(|line| line.payment_place == place).collect();
        if lines.is_empty() {
            return html! {};
        }
        let row = |line: &TillLine| {
            html! {
                th scope="row" { time { (line.day.to_string()) } @if let Some(venue) = self.history.halls.venue_name(line.venue.as_deref()) { " " (isolate(venue)) } }
                td.n { (self.format_amounts(&currency_totals(Some(&line.taken)))) }
                td.n { (self.format_amounts(&currency_totals(Some(&line.paid_out)))) }
            }
        };
        html! { div { (self.table("sum", &[heading, "taken", "paid-out"], MAX_LISTED_LINES, lines.into_iter(), row)) } }
    }
}
