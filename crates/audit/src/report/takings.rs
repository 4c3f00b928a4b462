//! The takings: what the bookings that stand are worth, and how much of that has been paid.

use std::collections::BTreeMap;

use maud::{Markup, html};
use serde::Serialize;
use usher_events::calendar::{BusinessDay, showing_end};
use usher_events::ids::ShowingId;
use usher_events::takings::TakingsPart;
use usher_events::time::{Timestamp, rfc3339};

use super::figures::{PaymentTotals, total_still_booked};
use super::{Report, ReportPage};
use crate::formatting::format_count;
use crate::history::{Booking, CurrencyTotals, History, add_totals};

/// The bookings that stand, from every seller, by how they were paid. Amounts are the prices of the seats that are
/// still booked.
#[derive(Debug, Clone, Default, Serialize)]
pub struct Takings {
    /// The time that divides `due` from `never_collected`: that of the last record, or the later end of a showing with
    /// unpaid bookings.
    #[serde(with = "rfc3339")]
    pub at: Timestamp,
    /// The number of bookings that stand: those in `revenue` and `never_collected`.
    pub bookings: usize,
    /// The sum of `paid_online`, `collected`, `due` and `free`.
    pub revenue: PaymentTotals,
    /// Bookings that the shop or a sales channel reported as paid.
    pub paid_online: PaymentTotals,
    /// Box office sales, and visitors' bookings whose payment staff recorded at the venue.
    pub collected: PaymentTotals,
    /// `collected` without `collected_elsewhere`, by the till's business day of the payment. An exchange's credit
    /// stays on the day when the old booking was paid for, so one booking can count on several days.
    pub collected_by_day: BTreeMap<String, PaymentTotals>,
    /// The part of `collected` that other openings took, and that came here as the credit of exchanges.
    #[serde(skip_serializing_if = "PaymentTotals::is_empty")]
    pub collected_elsewhere: PaymentTotals,
    /// Unpaid bookings for showings that have not ended.
    pub due: PaymentTotals,
    /// Bookings that visitors confirmed, and that cost nothing or have no price.
    pub free: PaymentTotals,
    /// Unpaid bookings for showings that have ended.
    pub never_collected: PaymentTotals,
}

impl Takings {
    /// Adds up the takings. A showing counts as ended if it ended by `now`, or by the last record if that is later.
    pub(super) fn of(report: &Report<'_>, now: Option<Timestamp>) -> Self {
        let history = report.history;
        let mut takings = Self { at: history.last.0.at, ..Self::default() };
        let now = now.map_or(takings.at, |now| now.max(takings.at));
        let policy = history.policies().last().map(|(_, policy)| policy.clone()).unwrap_or_default();
        let business_day = history.business_days();

        for booking in &history.sales.bookings {
            let shown = history.halls.showing_at(history.sales.hold_by_index(booking.hold).showing);
            let Some((shown, total)) = shown.zip(total_still_booked(history, booking)) else { continue };
            let end = showing_end(&shown.showing, &policy);
            let part = history.sales.payment(booking).part(end <= now);
            let is_free = total.values().all(|amount| *amount == 0);

            let totals = match part {
                TakingsPart::PaidOnline => &mut takings.paid_online,
                TakingsPart::Collected => {
                    takings.add_collection(history, booking, &total, &business_day);
                    &mut takings.collected
                }
                TakingsPart::Due | TakingsPart::NeverCollected if is_free => &mut takings.free,
                TakingsPart::Due => &mut takings.due,
                TakingsPart::NeverCollected => {
                    // Storing `now` instead would make every run of the report differ.
                    takings.at = takings.at.max(end);
                    &mut takings.never_collected
                }
            };

            totals.add_payment(&total);
            takings.bookings += 1;
            if is_free || part.is_revenue() {
                takings.revenue.add_payment(&total);
            }
        }
        takings
    }

    /// Attributes what `booking` is worth to the days on which the money changed hands.
    fn add_collection(
        &mut self,
        history: &History,
        booking: &Booking,
        total: &CurrencyTotals,
        business_day: impl Fn(&ShowingId, Timestamp) -> BusinessDay,
    ) {
        let mut days = BTreeMap::<_, CurrencyTotals>::new();
        for (paid_for, amounts) in history.trace_payments(booking, total) {
            let day = paid_for.and_then(|paid_for| {
                let shown = history.halls.showing_at(history.sales.hold_by_index(paid_for.hold).showing)?;
                Some(business_day(&shown.showing.showing, history.sales.paid_at(paid_for)))
            });
            match day {
                Some(day) => add_totals(days.entry(day).or_default(), &amounts),
                None => self.collected_elsewhere.add_payment(&amounts),
            }
        }

        for (day, amounts) in days {
            self.collected_by_day.entry(day.to_string()).or_default().add_payment(&amounts);
        }
    }
}

impl ReportPage<'_> {
    pub(super) fn takings_section(&self) -> Markup {
        let takings = &self.figures.takings;
        if takings.bookings == 0 {
            return html! {};
        }

        let elsewhere = &takings.collected_elsewhere;
        let mut parts =
            vec![("takings-online", &takings.paid_online), ("takings-collected", &takings.collected)];
        parts.extend((!elsewhere.is_empty()).then_some(("takings-elsewhere", elsewhere)));
        parts.push(("takings-due", &takings.due));
        parts.extend((!takings.free.is_empty()).then_some(("takings-free", &takings.free)));
        parts.extend([("takings-revenue", &takings.revenue), ("takings-never", &takings.never_collected)]);

        let cells = |totals: &PaymentTotals| {
            html! { td.n { (format_count(totals.count)) } td.n { (self.format_amounts(&totals.amounts)) } }
        };
        let part_row = |(id, totals): (&str, &PaymentTotals)| {
            html! { th.total[id == "takings-revenue"] scope="row" { (t!(self, id)) } (cells(totals)) }
        };

        self.section(
            "takings",
            &t!(self, "takings-answer", n = takings.bookings),
            html! {
                (self.table("sum", &["bookings", "count", "amount"], parts.len(), parts.into_iter(), part_row))
                p.note { (t!(self, "takings-note", time = self.date_time(takings.at))) }
            },
        )
    }
}
