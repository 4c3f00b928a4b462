//! The report's figures. They are the JSON output, and the HTML page also uses them.

use std::collections::BTreeMap;

use serde::Serialize;
use usher_events::till::Till;
use usher_events::time::{Timestamp, rfc3339};

use super::action_totals::ActionTotals;
use super::exchanges::ExchangeFigures;
use super::limits::{Unprovable, find_unprovable};
use super::removals::{Removal, SourceRuling, removals, source_rules};
use super::takings::Takings;
use super::venues::VenueFigures;
use super::waits::WaitFigures;
use super::{Report, ReportOptions};
use crate::evidence::Evidence;
use crate::history::{
    Booking, CurrencyTotals, History, SeatCounts, TransitionCause, add_totals, currency_totals,
};
use crate::rule_checker::{AuditTotals, Rule, RuleChecker, Violation};

/// Maximum number of examples listed for a violated rule.
const MAX_VIOLATION_EXAMPLES: usize = 10;

/// The number of violations of one rule, with examples.
#[derive(Debug, Clone, Serialize)]
pub struct RuleFinding {
    pub rule: Rule,
    pub broken: u64,
    pub examples: Vec<String>,
}

/// The number and total amount of payments or refunds.
#[derive(Debug, Clone, Default, Serialize)]
pub struct PaymentTotals {
    pub count: usize,
    pub amounts: CurrencyTotals,
}

impl PaymentTotals {
    pub(super) fn is_empty(&self) -> bool {
        self.count == 0
    }

    pub(super) fn add_payment(&mut self, amounts: &CurrencyTotals) {
        self.count += 1;
        add_totals(&mut self.amounts, amounts);
    }
}

/// An interval during which the writer may have been down before another took over.
#[derive(Debug, Clone, Copy, Serialize)]
pub struct Outage {
    #[serde(with = "rfc3339")]
    pub from: Timestamp,
    #[serde(with = "rfc3339")]
    pub to: Timestamp,
}

/// The audit report's machine-readable figures for one opening.
#[derive(Debug, Clone, Serialize)]
pub struct ReportFigures {
    pub opening: String,
    pub title: String,
    /// The log position, as `partition.offset`, up to which the report is complete.
    pub as_of: String,
    pub records: u64,
    pub chain: String,
    pub held: bool,
    pub rules: Vec<RuleFinding>,
    /// The rule checker's totals. Waits for a venue count neither in `went_away` nor in `returned`.
    pub totals: AuditTotals,
    #[serde(with = "rfc3339")]
    pub opened_at: Timestamp,
    /// Number of visitors who joined the queue.
    pub came: usize,
    /// Number of visitors who were admitted at least once.
    pub called: usize,
    pub entered: usize,
    pub buyers: usize,
    /// Number of entries into the seat window while all seats were sold.
    pub in_vain: usize,
    pub seats: i64,
    pub sold: i64,
    #[serde(with = "rfc3339::option")]
    pub sold_out_at: Option<Timestamp>,
    /// All payments received, of an exchange only the difference. With the exchanges' `credit_in`, the amounts are the
    /// sum of `kept`, `house`, `back`, `refunded`, and the exchanges' `given_back` and `credit_out`.
    pub payments: PaymentTotals,
    /// Payments for visitors' and sales channels' bookings that have not been cancelled. Unpaid bookings and the box
    /// office are left out: `takings` has the revenue.
    pub kept: PaymentTotals,
    /// Payments for each sales channel's bookings that have not been cancelled, by channel name. They are included in
    /// `kept`.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub channels: BTreeMap<String, PaymentTotals>,
    /// Payments and credit for box office bookings that have not been cancelled.
    pub house: PaymentTotals,
    /// Refunds that are still due.
    pub back: PaymentTotals,
    /// Refunds that were paid.
    pub refunded: PaymentTotals,
    #[serde(skip_serializing_if = "ExchangeFigures::is_empty")]
    pub(super) exchanges: ExchangeFigures,
    pub outages: Vec<Outage>,
    pub removals: Vec<Removal>,
    pub source_rules: Vec<SourceRuling>,
    /// Number of joins that escaped the limit per source, because they had neither an identity claim nor a
    /// source.
    pub joins_without_source: u64,
    /// Whether the draw depends on a public random value. If not, the holder of the draw key can choose a
    /// winner.
    pub beacon: bool,
    pub evidence: Evidence,
    pub unprovable: Vec<Unprovable>,
    /// Whether the report leaves out free text that staff typed, such as their reasons for an action.
    pub reasons_omitted: bool,
    pub takings: Takings,
    pub(super) till: Till,
    pub(super) actions: Vec<ActionTotals>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) venues: Vec<VenueFigures>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) waits: Vec<WaitFigures>,
    /// How many of the opening's records, counted from its first, every verified witness cosigned.
    pub(super) witnessed_records: u64,
}

impl ReportFigures {
    pub(super) fn from_report(report: &Report<'_>, options: ReportOptions) -> Self {
        let reasons_omitted = !options.include_reasons;
        let history = report.history;
        let validator = report.judge;

        let sold_out_at = history.sold_out_at();
        let stock = history.seat_counts(None);
        let turns = count_turns(history, &stock);
        let buyers = history.buyer_count();
        let stock = stock.last().copied().unwrap_or_default();
        let exchanges = ExchangeFigures::of(history);
        let [payments, kept, house, back, refunded] = payment_totals(report, &exchanges);
        let (_, chain) = history.last;

        let mut figures = Self {
            opening: history.opening.as_ref().map(ToString::to_string).unwrap_or_default(),
            title: history.title().to_owned(),
            as_of: format!("{}.{}", history.partition, report.position()),
            records: history.records,
            chain: chain.to_string(),
            held: validator.referee.violation_count() == 0,
            rules: Rule::ALL
                .into_iter()
                .map(|rule| rule_finding(&validator.referee, rule, reasons_omitted))
                .collect(),
            totals: without_venue_waits(validator.referee.totals(), history),
            opened_at: history.began_at(),
            came: history.visitors.len(),
            called: turns.called,
            entered: turns.entered,
            buyers,
            in_vain: turns.in_vain,
            seats: stock.for_sale,
            sold: stock.sold,
            sold_out_at: sold_out_at.map(|moment| moment.at),
            payments,
            kept,
            house,
            channels: channel_totals(report),
            back,
            refunded,
            exchanges,
            outages: history
                .outages_until(report.final_takeover().map(|(_, at)| at))
                .into_iter()
                .map(|(from, to)| Outage { from, to })
                .collect(),
            removals: removals(history),
            source_rules: source_rules(history),
            joins_without_source: history.joins_without_source,
            beacon: history.initial_schedule().is_some_and(|announced| announced.beacon.is_some()),
            evidence: validator.evidence.clone(),
            unprovable: Vec::new(),
            reasons_omitted,
            takings: Takings::of(report, options.now),
            till: history.till.clone(),
            actions: ActionTotals::all(history),
            venues: VenueFigures::all(history),
            waits: WaitFigures::all(history),
            witnessed_records: validator.witnessed_records(),
        };

        figures.unprovable = find_unprovable(history, &validator.referee, &figures);
        if reasons_omitted {
            figures.removals.iter_mut().for_each(|removal| removal.reason.clear());
        }
        figures
    }
}

fn without_venue_waits(totals: AuditTotals, history: &History) -> AuditTotals {
    let waits = history.old_wait_counts();

    AuditTotals {
        went_away: totals.went_away.saturating_sub(waits.started),
        returned: totals.returned.saturating_sub(waits.returned),
        ..totals
    }
}

fn rule_finding(checker: &RuleChecker, rule: Rule, reasons_omitted: bool) -> RuleFinding {
    let broken = checker.violations_of_rule(rule);
    let violations = checker.violations().iter().filter(|violation| violation.broken.rule() == rule);
    let example = |violation: &Violation| match reasons_omitted && violation.broken.may_quote_staff() {
        true => format!("offset {}, opening {}", violation.offset, violation.opening),
        false => violation.to_string(),
    };
    RuleFinding { rule, broken, examples: violations.take(MAX_VIOLATION_EXAMPLES).map(example).collect() }
}

/// The fields of [`ReportFigures`] that count admissions and entries.
struct TurnCounts {
    called: usize,
    entered: usize,
    in_vain: usize,
}

fn count_turns(history: &History, stock: &[SeatCounts]) -> TurnCounts {
    let mut called = vec![false; history.visitors.len()];
    let mut entered = vec![false; history.visitors.len()];
    let mut in_vain = 0;
    for step in &history.steps {
        match step.how {
            TransitionCause::Admitted => called[step.visitor as usize] = true,
            TransitionCause::Entered => {
                entered[step.visitor as usize] = true;
                let before = &stock[..stock.partition_point(|stock| stock.when < step.when)];
                in_vain += usize::from(before.last().is_some_and(SeatCounts::is_sold_out));
            }
            _ => {}
        }
    }

    let count = |these: &[bool]| these.iter().filter(|is| **is).count();
    TurnCounts { called: count(&called), entered: count(&entered), in_vain }
}

fn channel_totals(report: &Report<'_>) -> BTreeMap<String, PaymentTotals> {
    let history = report.history;
    let mut all = BTreeMap::<_, PaymentTotals>::new();
    for booking in &history.sales.bookings {
        if let Some(name) = history.sales.hold_by_index(booking.hold).channel_name()
            && let Some(total) = total_still_booked(history, booking)
        {
            all.entry(name).or_default().add_payment(&total);
        }
    }
    all
}

/// Returns the price of the seats that are still booked, or `None` if the booking is cancelled.
pub(super) fn total_still_booked(history: &History, booking: &Booking) -> Option<CurrencyTotals> {
    let seats = history.paid_per_seat(booking);
    let mut total = CurrencyTotals::new();
    seats.iter().for_each(|(_, paid)| add_totals(&mut total, &currency_totals(paid.as_ref())));
    (!seats.is_empty()).then_some(total)
}

/// Returns the totals `payments`, `kept`, `house`, `back` and `refunded` of [`ReportFigures`], in that order.
fn payment_totals(report: &Report<'_>, exchanges: &ExchangeFigures) -> [PaymentTotals; 5] {
    let history = report.history;
    let sales = &report.history.sales;
    let [mut all, mut kept, mut house, mut back, mut refunded] = <[PaymentTotals; 5]>::default();
    for booking in &sales.bookings {
        if sales.is_unpaid(booking) {
            // Releases before 0.3.0 recorded a refund even when an unpaid booking was cancelled.
            all.count += usize::from(booking.cancelled.iter().any(|cancelled| cancelled.refund.is_some()));
            continue;
        }

        let difference = history.exchanges.origin_of(booking.id).and_then(|it| it.other.difference.as_ref());
        all.count += usize::from(difference.is_none_or(|difference| difference.amount > 0));
        if let Some(total) = total_still_booked(history, booking) {
            if sales.hold_by_index(booking.hold).is_house() { &mut house } else { &mut kept }
                .add_payment(&total);
        }
    }

    all.count += sales.refunds.len();
    for owed in sales.owed.values() {
        if owed.is_paid { &mut refunded } else { &mut back }
            .add_payment(&currency_totals(owed.amount.as_ref()));
    }

    for part in [&kept, &house, &back, &refunded, &exchanges.given_back, &exchanges.credit_out] {
        add_totals(&mut all.amounts, &part.amounts);
    }
    for (currency, credit) in &exchanges.credit_in.amounts {
        all.amounts.entry(currency.clone()).and_modify(|sum| *sum = sum.saturating_sub(*credit));
    }

    [all, kept, house, back, refunded]
}
