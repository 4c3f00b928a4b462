//! The till: the money taken and paid out on each business day.

use maud::{Markup, html};
use usher_events::internal::{PaymentPlace, TillLine};

use super::ReportPage;
use crate::history::currency_totals;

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
            },
        )
    }

    fn till_table(&self, heading: &str, place: PaymentPlace) -> Markup {
        let lines: Vec<_> =
            self.history.till.lines().iter().filter(|line| line.payment_place == place).collect();
        if lines.is_empty() {
            return html! {};
        }
        let row = |line: &TillLine| {
            html! {
                th scope="row" { time { (line.day.to_string()) } @if let Some(venue) = &line.venue { " " (venue) } }
                td.n { (self.format_amounts(&currency_totals(Some(&line.taken)))) }
                td.n { (self.format_amounts(&currency_totals(Some(&line.paid_out)))) }
            }
        };
        html! { div { (self.table("sum", &[heading, "taken", "paid-out"], MAX_LISTED_LINES, lines.into_iter(), row)) } }
    }
}
