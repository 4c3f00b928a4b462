//! The figures of a report, as programs read them and as the page tells them.

use serde::Serialize;
use usher_events::event::TicketState;
use usher_events::time::{Timestamp, rfc3339};

use super::Report;
use crate::history::{How, Sums, add};
use crate::referee::{Rule, Totals};

/// So many examples are told of each rule that broke.
const EXAMPLES: usize = 10;

/// What was found about a rule.
#[derive(Debug, Clone, Serialize)]
pub struct Finding {
    pub rule: Rule,
    pub broken: u64,
    pub examples: Vec<String>,
}

/// Payments, and what the seats cost that they were for.
#[derive(Debug, Clone, Default, Serialize)]
pub struct Payments {
    pub count: usize,
    pub amounts: Sums,
}

impl Payments {
    fn more(&mut self, amounts: &Sums) {
        self.count += 1;
        add(&mut self.amounts, amounts);
    }
}

/// A time in which a writer was replaced.
#[derive(Debug, Clone, Copy, Serialize)]
pub struct Outage {
    #[serde(with = "rfc3339")]
    pub from: Timestamp,
    #[serde(with = "rfc3339")]
    pub to: Timestamp,
}

/// All of them.
#[derive(Debug, Clone, Serialize)]
pub struct Figures {
    pub opening: String,
    pub title: String,
    /// Everything before this position was read.
    pub as_of: String,
    pub records: u64,
    pub chain: String,
    pub held: bool,
    pub rules: Vec<Finding>,
    pub totals: Totals,
    #[serde(with = "rfc3339")]
    pub opened_at: Timestamp,
    /// Places in line.
    pub came: usize,
    /// Of these, who was called at least once.
    pub called: usize,
    pub entered: usize,
    pub buyers: usize,
    /// Who came in after the last seat was sold.
    pub in_vain: usize,
    pub seats: i64,
    pub sold: i64,
    #[serde(with = "rfc3339::option")]
    pub sold_out_at: Option<Timestamp>,
    pub payments: Payments,
    pub kept: Payments,
    pub back: Payments,
    pub outages: Vec<Outage>,
}

impl Figures {
    pub(super) fn of(report: &Report<'_>) -> Self {
        let (history, judge) = (report.history, report.judge);
        let finding = |rule: Rule| Finding {
            rule,
            broken: judge.referee.broken_of(rule),
            examples: {
                let of =
                    judge.referee.violations().iter().filter(|violation| violation.broken.rule() == rule);
                of.take(EXAMPLES).map(ToString::to_string).collect()
            },
        };
        let sold_out_at = history.sold_out_at();
        let (mut called, mut entered) =
            (vec![false; history.visitors.len()], vec![false; history.visitors.len()]);
        let mut in_vain = 0;
        for step in &history.steps {
            match step.how {
                How::Admitted => called[step.visitor as usize] = true,
                How::Entered => {
                    entered[step.visitor as usize] = true;
                    in_vain += usize::from(sold_out_at.is_some_and(|at| step.when > at));
                }
                _ => {}
            }
        }
        let buyers = history.visitors.iter().filter(|visitor| visitor.state == TicketState::Done).count();
        let count = |these: &[bool]| these.iter().filter(|is| **is).count();
        let stock = history.stock(None).last().copied().unwrap_or_default();
        let (payments, kept, back) = payments(report);
        let (last, chain) = history.last;
        Self {
            opening: history.opening.as_ref().map(ToString::to_string).unwrap_or_default(),
            title: history.title().to_owned(),
            as_of: format!("{}.{}", history.partition, last.offset + 1),
            records: history.records,
            chain: chain.to_string(),
            held: judge.referee.broken() == 0,
            rules: Rule::ALL.into_iter().map(finding).collect(),
            totals: judge.referee.totals(),
            opened_at: history.began_at(),
            came: history.visitors.len(),
            called: count(&called),
            entered: count(&entered),
            buyers,
            in_vain,
            seats: stock.for_sale,
            sold: stock.sold,
            sold_out_at: sold_out_at.map(|moment| moment.at),
            payments,
            kept,
            back,
            outages: history.outages.iter().map(|(from, to)| Outage { from: *from, to: *to }).collect(),
        }
    }
}

/// All payments, what of them is still booked, and what must go back.
fn payments(report: &Report<'_>) -> (Payments, Payments, Payments) {
    let history = report.history;
    let (mut all, mut kept, mut back) = (Payments::default(), Payments::default(), Payments::default());
    for booking in &history.sales.bookings {
        let hold = history.sales.hold_of(booking.hold);
        if hold.visitor.is_none() {
            continue;
        }
        let cost = |seats: Vec<u32>| history.cost(hold.showing, seats);
        all.more(&cost(booking.seats.clone()));
        let stays: Vec<u32> = booking.kept().collect();
        if stays.is_empty() {
            back.more(&cost(booking.seats.clone()));
            continue;
        }
        let gone = booking.cancelled.iter().flat_map(|cancelled| cancelled.seats.clone()).collect();
        kept.more(&cost(stays));
        add(&mut back.amounts, &cost(gone));
    }
    for refund in &history.sales.refunds {
        let hold = history.sales.hold_of(refund.hold);
        let cost = history.cost(hold.showing, hold.seats().iter().copied());
        all.more(&cost);
        back.more(&cost);
    }
    (all, kept, back)
}
