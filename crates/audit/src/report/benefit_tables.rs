//! Who benefited from staff actions: the summary on the first page, and the section with the cases.

use maud::{Markup, html};

use super::benefits::{Benefit, BenefitKind, Case, find_seats};
use super::{Page, ROWS};
use crate::words::name;

/// The summary cuts its examples to this many characters, so that every kind fits on the first printed page.
const EXAMPLE_CHARS: usize = 150;

pub(super) fn shortened(text: String, most: usize) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

impl Page<'_> {
    pub(super) fn benefit_summary(&self) -> Markup {
        let benefits = &self.figures.benefits;
        let row = |benefit: &Benefit| {
            html! {
                th scope="row" { a href={ "#" (name(&benefit.kind)) } { (self.benefit_title(benefit)) } }
                td { (self.benefit_total(benefit)) }
                @if let Some(case) = benefit.cases.first() {
                    td { (shortened(self.case(benefit.kind, case), EXAMPLE_CHARS)) }
                }
            }
        };
        html! {
            div.summary {
                h2 { (t!(self, "benefits-question")) }
                @if benefits.is_empty() { p { (t!(self, "benefits-none")) } }
                (self.table("rows", &["kind", "total", "example"], ROWS, benefits.iter(), row))
            }
        }
    }

    pub(super) fn benefits(&self) -> Markup {
        let benefits = &self.figures.benefits;
        if benefits.is_empty() {
            return html! {};
        }
        let cases = self.n("cases", benefits.iter().map(|benefit| benefit.count).sum::<usize>());
        self.section(
            "benefits",
            &t!(self, "benefits-answer", cases = cases),
            html! {
                p { (t!(self, "benefits-text")) }
                @for benefit in benefits {
                    h3 id=(name(&benefit.kind)) {
                        (self.benefit_title(benefit)) ": " (self.benefit_total(benefit))
                    }
                    p.note { (t!(self, &format!("benefit-{}-note", name(&benefit.kind)))) }
                    @let cases = benefit.cases.iter();
                    (self.table("rows cases", &["when", "who", "result"], ROWS, cases, |case| html! {
                        th scope="row" { (self.time(case.at)) }
                        td { (self.actor(&case.actor)) (self.quote(case.reason.as_deref())) }
                        td { (self.case(benefit.kind, case)) }
                    }))
                    (self.not_listed(benefit.count - benefit.cases.len()))
                }
            },
        )
    }

    fn benefit_title(&self, benefit: &Benefit) -> String {
        t!(self, &format!("benefit-{}", name(&benefit.kind)))
    }

    fn benefit_total(&self, benefit: &Benefit) -> String {
        let cases = self.n("cases", benefit.count);
        match (benefit.seats, benefit.tickets) {
            (0, 0) => cases,
            (0, tickets) => format!("{cases}, {}", self.n("tickets", tickets)),
            (seats, _) => format!("{cases}, {}", self.n("seats", seats)),
        }
    }

    /// What came of a case, in a sentence without free text.
    fn case(&self, kind: BenefitKind, case: &Case) -> String {
        let labels = |seats| {
            let found = case.showing.as_ref().and_then(|showing| find_seats(self.history, showing, seats));
            let Some((showing, seats)) = found else { return Default::default() };
            let rest = case.seat_count.saturating_sub(seats.len());
            (self.and_more(self.history.halls.called(showing, &seats), rest), self.showing(showing))
        };
        let ((seats, showing), (former, _)) = (labels(&case.seats), labels(&case.former_seats));
        let numbers = case.numbers.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
        let who = match case.tickets {
            0 => t!(self, "staff"),
            all if case.numbers.is_empty() => self.n("tickets", all),
            all => self.and_more(t!(self, "queue-number", list = numbers), all - case.numbers.len()),
        };
        let id = match kind {
            BenefitKind::StaffBooking if case.tickets > 0 => "case-confirmed".to_owned(),
            BenefitKind::Release | BenefitKind::Reassignment => match (case.taken_after_ms, case.booked) {
                (None, _) => "case-not-taken".to_owned(),
                (_, true) => "case-taken-and-booked".to_owned(),
                (_, false) => "case-taken".to_owned(),
            },
            _ => format!("case-{}", name(&kind)),
        };
        let rule = case.rule.as_ref();
        t!(
            self,
            &id,
            who = who,
            seats = seats,
            count = self.n("seats", case.seat_count),
            showing = showing,
            former = former,
            time = self.duration(case.taken_after_ms.or(rule.map(|rule| rule.lasted_ms)).unwrap_or_default()),
            setting = rule.map_or("", |rule| &rule.setting),
            value = rule.map(|rule| self.value(&rule.value)).unwrap_or_default(),
            source = case.source.map(|source| source.to_string()).unwrap_or_default(),
        )
    }
}
