//! The results of a rehearsal, as written to its text, JSON and HTML reports.

mod chart;
mod html;
mod shares;
mod text;
mod warnings;

use std::collections::BTreeMap;

pub(super) use html::render_html;
use serde::Serialize;
pub(super) use shares::GroupResults;
pub(super) use text::render_text;
use usher_audit::rule_checker::AuditTotals;
pub(super) use warnings::failure_warnings;

use super::crowd::CrowdResult;
use super::draft::DraftOpening;
use super::error::RehearsalError;
use super::ledger::{ResponseLedger, WaitEstimate};
use super::options::{BehaviourMix, Options};
use super::request::RequestKind;
use super::tally::{LatencyHistogram, Quantiles, SecondStats};
use super::verdict::{LogVerifier, Rule, RuleFinding};
use super::visitor::VisitorOutcome;

/// Maximum number of estimate samples in a report.
const MAX_ESTIMATE_POINTS: usize = 2_000;

/// The complete report of a rehearsal.
#[derive(Debug, Serialize)]
pub(super) struct Report {
    pub(super) usher: &'static str,
    pub(super) rehearsed: RunParameters,
    pub(super) verdict: Verdict,
    pub(super) ends: BTreeMap<VisitorOutcome, u64>,
    /// Number of visitors still waiting or inside when the time limit was reached.
    pub(super) unfinished: u64,
    /// The tickets and seats that each visitor group got. Present only if the rehearsal had a bot or
    /// signed-in visitors.
    pub(super) shares: Option<GroupResults>,
    pub(super) requests: RequestStats,
    /// Present only with `--whole-visitors`.
    pub(super) pages: Option<PageStats>,
    /// Who caused the failed requests, and what to check.
    pub(super) warnings: Vec<String>,
    /// Times from admission until the visitor's page learned of it.
    pub(super) admitted_to_known: Option<Quantiles>,
    /// Times from admission until the visitor entered.
    pub(super) admitted_to_entered: Option<Quantiles>,
    pub(super) estimates: Option<EstimateAccuracy>,
    pub(super) load: ResourceUsage,
    pub(super) seconds: Vec<SecondStats>,
}

/// The parameters of a rehearsal.
#[derive(Debug, Serialize)]
pub(super) struct RunParameters {
    pub(super) opening: String,
    /// The address of the tested deployment, or `None` if the rehearsal started its own instance.
    pub(super) at: Option<String>,
    pub(super) began: String,
    pub(super) took_s: f64,
    pub(super) visitors: u32,
    pub(super) seed: u64,
    pub(super) over_s: u32,
    pub(super) per_minute: u32,
    pub(super) capacity: u32,
    pub(super) seats: u32,
    pub(super) merchant_confirms: bool,
    pub(super) mix: BehaviourMix,
    /// The limit of tickets per source that was in force.
    pub(super) max_per_source: Option<u32>,
    /// Notes on requested rules that the rehearsal did not apply.
    pub(super) notes: Vec<String>,
}

/// The result of auditing the rehearsal's log, or why it could not be audited.
#[derive(Debug, Serialize)]
pub(super) struct Verdict {
    /// Whether all rules held, or `None` if the log could not be read.
    pub(super) held: Option<bool>,
    /// Where the log was read from, or why it could not be read.
    pub(super) source: String,
    pub(super) records: u64,
    /// Number of records that fencing voided.
    pub(super) void: u64,
    /// Number of tickets in the opening that belong to no simulated visitor.
    pub(super) strangers: u64,
    pub(super) acknowledged: u64,
    pub(super) totals: AuditTotals,
    pub(super) rules: Vec<RuleVerdict>,
}

/// The audit's result for one rule.
#[derive(Debug, Serialize)]
pub(super) struct RuleVerdict {
    pub(super) rule: Rule,
    pub(super) says: &'static str,
    #[serde(flatten)]
    pub(super) finding: RuleFinding,
}

/// Statistics of all requests in a rehearsal.
#[derive(Debug, Serialize)]
pub(super) struct RequestStats {
    pub(super) answers: u64,
    pub(super) commands: u64,
    pub(super) per_s: f64,
    pub(super) most_per_s: u32,
    /// The number of status events received over all event streams.
    pub(super) events: u64,
    pub(super) most_listeners: usize,
    /// Number of requests that got 429, 5xx or no response, excluding connections dropped on purpose.
    pub(super) unanswered: u64,
    pub(super) by_kind: Vec<RequestKindStats>,
    pub(super) refusals: Vec<RefusalCount>,
    /// Number of requests without a response, by cause.
    pub(super) lost: BTreeMap<&'static str, u64>,
}

/// Statistics on page loads and event streams, in a run with `--whole-visitors`.
#[derive(Debug, Serialize)]
pub(super) struct PageStats {
    /// Times from arrival until the page had its files and its hall.
    pub(super) loads: Quantiles,
    /// The mean size of a page load, with TLS and headers.
    pub(super) bytes_per_load: u64,
    /// Number of pages that got no event stream, and polled.
    pub(super) streams_refused: u64,
}

impl PageStats {
    pub(super) fn from_result(CrowdResult { stats, .. }: &CrowdResult) -> Self {
        Self {
            loads: stats.page_loads.summary(),
            bytes_per_load: stats.mean_page_bytes(),
            streams_refused: stats.refused_stream_count,
        }
    }

    fn summary(&self) -> String {
        format!(
            "A page load took {} kB. Pages that polled because they got no event stream, which is not a failure: {}.",
            self.bytes_per_load.div_ceil(1_000),
            self.streams_refused
        )
    }
}

/// The rate and latency of one kind of request.
#[derive(Debug, Serialize)]
pub(super) struct RequestKindStats {
    pub(super) kind: RequestKind,
    pub(super) name: &'static str,
    pub(super) per_s: f64,
    #[serde(flatten)]
    pub(super) times: Quantiles,
}

/// How often requests were refused with one reason and status.
#[derive(Debug, Serialize)]
pub(super) struct RefusalCount {
    pub(super) reason: String,
    pub(super) status: u16,
    pub(super) count: u64,
}

/// How the admission times predicted to visitors compare with the actual ones.
#[derive(Debug, Serialize)]
pub(super) struct EstimateAccuracy {
    pub(super) all: EstimateErrorStats,
    pub(super) by_wait: Vec<EstimateErrorStats>,
    pub(super) chances: Vec<ChanceAccuracy>,
    /// A sample of estimated and actual waits, in seconds.
    pub(super) points: Vec<(f64, f64)>,
}

/// The accuracy of one predicted chance of a seat: how many visitors were given it, and what percentage of
/// them found a free seat on admission.
#[derive(Debug, Serialize)]
pub(super) struct ChanceAccuracy {
    pub(super) in_ten: usize,
    pub(super) count: usize,
    pub(super) found_percent: f64,
}

/// The accuracy of the wait estimates whose actual wait was between `from_s` and `to_s`.
#[derive(Debug, Serialize)]
pub(super) struct EstimateErrorStats {
    pub(super) from_s: f64,
    pub(super) to_s: Option<f64>,
    pub(super) count: usize,
    /// Percentage of admissions that came between the estimate's early and late bounds.
    pub(super) within_percent: f64,
    /// Median absolute error of the estimates.
    pub(super) median_error_s: f64,
    /// 90th percentile of the estimates' absolute error.
    pub(super) p90_error_s: f64,
    /// Median time by which the admission came later than estimated. Negative means earlier.
    pub(super) median_late_s: f64,
}

/// The load generator's own delays, and the memory and CPU used by it and by usher.
#[derive(Debug, Default, Serialize)]
pub(super) struct ResourceUsage {
    /// Time spent waiting for a free connection in the load generator. It is included in all latencies.
    pub(super) waited_for_connection: Quantiles,
    /// How late the load generator woke its simulated visitors, compared with their schedule.
    pub(super) late: Quantiles,
    pub(super) own_memory_mib: Option<f64>,
    pub(super) own_processor_s: Option<f64>,
    pub(super) usher_memory_mib: Option<f64>,
    pub(super) usher_processor_s: Option<f64>,
}

impl Verdict {
    pub(super) fn from_findings(
        source: String,
        verifier: &LogVerifier,
        findings: BTreeMap<Rule, RuleFinding>,
        ledger: &ResponseLedger,
    ) -> Self {
        let rule =
            |(rule, finding): (Rule, RuleFinding)| RuleVerdict { rule, says: rule.description(), finding };
        Self {
            held: Some(findings.values().all(|finding| finding.broken == 0)),
            source,
            records: verifier.validator.records,
            void: verifier.validator.void,
            strangers: verifier.foreign_ticket_count,
            acknowledged: ledger.acknowledgements.len() as u64,
            totals: verifier.totals(),
            rules: findings.into_iter().map(rule).collect(),
        }
    }

    pub(super) fn unavailable(why: String, ledger: &ResponseLedger) -> Self {
        Self {
            held: None,
            source: why,
            records: 0,
            void: 0,
            strangers: 0,
            acknowledged: ledger.acknowledgements.len() as u64,
            totals: AuditTotals::default(),
            rules: Vec::new(),
        }
    }
}

impl RequestStats {
    pub(super) fn from_result(result: &CrowdResult) -> Self {
        let tally = &result.stats;
        let seconds = result.duration.as_secs_f64().max(0.001);
        #[allow(clippy::cast_precision_loss, reason = "counts are far below 2^52")]
        let per_s = |count: u64| count as f64 / seconds;
        let by_kind = |kind: RequestKind| {
            let times = tally.latencies_of(kind)?;
            Some(RequestKindStats { kind, name: kind.name(), per_s: per_s(times.count), times })
        };

        let refusal = |((reason, status), count): (&(String, u16), &u64)| RefusalCount {
            reason: reason.clone(),
            status: *status,
            count: *count,
        };
        let mut refusals: Vec<RefusalCount> = tally.refusals.iter().map(refusal).collect();
        refusals.sort_by_key(|refusal| std::cmp::Reverse(refusal.count));

        Self {
            answers: tally.response_count,
            commands: tally.command_count,
            per_s: per_s(tally.response_count),
            most_per_s: tally.stats_per_second.iter().map(|second| second.answers).max().unwrap_or(0),
            events: tally.stream_event_count,
            unanswered: tally.failure_count,
            most_listeners: tally.peak_listeners,
            by_kind: RequestKind::ALL.into_iter().filter_map(by_kind).collect(),
            refusals,
            lost: tally.unanswered_by_cause.clone(),
        }
    }
}

impl RunParameters {
    pub(super) fn from_options(
        options: &Options,
        opening: String,
        at: Option<String>,
        merchant_confirms: bool,
    ) -> Self {
        Self {
            opening,
            at,
            began: usher_events::time::Timestamp::now().to_rfc3339(),
            took_s: 0.0,
            visitors: options.visitors,
            seed: options.seed,
            over_s: options.over,
            per_minute: options.rate(),
            capacity: options.capacity(),
            seats: options.seats(),
            merchant_confirms,
            mix: options.mix,
            max_per_source: options.max_per_source(),
            notes: options.draft.as_ref().map(DraftOpening::notes).unwrap_or_default(),
        }
    }
}

/// Returns the times from admission until the visitor learned of it, and until they entered. `began_ms` is
/// the start of the rehearsal in Unix milliseconds.
pub(super) fn admission_delays(
    verifier: &LogVerifier,
    ledger: &ResponseLedger,
    began_ms: i64,
) -> Result<(Quantiles, Quantiles), RehearsalError> {
    let mut known = LatencyHistogram::new(3)?;
    let mut entered = LatencyHistogram::new(3)?;
    let took = |ms: i64| std::time::Duration::from_millis(u64::try_from(ms).unwrap_or(0));

    for (visitor, at) in &ledger.admissions_seen {
        let at = began_ms + i64::try_from(*at).unwrap_or(i64::MAX);
        let before = verifier.logged_visitors[*visitor as usize]
            .admission_times
            .iter()
            .rfind(|admitted| admitted.0 <= at);
        if let Some(admitted) = before {
            known.record(took(at - admitted.0));
        }
    }

    for seen in &verifier.logged_visitors {
        let Some(at) = seen.entered_at else { continue };
        if let Some(admitted) = seen.admission_times.iter().rfind(|admitted| **admitted <= at) {
            entered.record(took(at.ms_since(*admitted)));
        }
    }

    Ok((known.summary(), entered.summary()))
}

impl EstimateAccuracy {
    /// Compares the wait estimates with the logged admissions, for visitors who were never marked away.
    pub(super) fn from_log(verifier: &LogVerifier, ledger: &ResponseLedger, began_ms: i64) -> Option<Self> {
        let turn = |estimate: &WaitEstimate| {
            let seen = &verifier.logged_visitors[estimate.visitor as usize];
            let received_at = began_ms + i64::try_from(estimate.received_ms).ok()?;
            let turn =
                seen.admission_times.iter().find(|at| at.0 >= received_at).filter(|_| !seen.was_away)?;
            Some((received_at, *turn))
        };
        let turns: Vec<_> = ledger.estimates.iter().filter_map(|one| Some((one, turn(one)?))).collect();
        let compared: Vec<_> = turns
            .iter()
            .map(|(one, (received_at, turn))| EstimateOutcome::new(one, *received_at, turn.0))
            .collect();
        if compared.is_empty() {
            return None;
        }

        let bounds =
            [(0.0, Some(15.0)), (15.0, Some(60.0)), (60.0, Some(180.0)), (180.0, Some(600.0)), (600.0, None)];
        let by_wait = bounds
            .into_iter()
            .filter_map(|(from, to)| EstimateErrorStats::for_range(&compared, from, to))
            .collect();
        let every = compared.len().div_ceil(MAX_ESTIMATE_POINTS).max(1);
        let points = compared.iter().step_by(every).map(|one| (one.estimated_s, one.actual_s)).collect();

        let chances = (0..=10).filter_map(|in_ten| {
            #[allow(clippy::cast_precision_loss, reason = "the value is at most 10")]
            let is_in_bucket = |chance: f64| (chance * 10.0 - in_ten as f64).abs() < 0.5;
            let found = turns.iter().filter(|(one, _)| one.seat_probability.is_some_and(is_in_bucket));
            let found: Vec<bool> =
                found.map(|(_, (_, turn))| verifier.free_seat_history.free_at(*turn) > 0).collect();
            ChanceAccuracy::from_outcomes(in_ten, &found)
        });
        let chances = chances.collect();

        Some(Self { all: EstimateErrorStats::for_range(&compared, 0.0, None)?, by_wait, chances, points })
    }
}

impl ChanceAccuracy {
    fn from_outcomes(in_ten: usize, found: &[bool]) -> Option<Self> {
        let some = found.iter().filter(|found| **found).count();
        #[allow(clippy::cast_precision_loss, reason = "counts are far below 2^52")]
        let found_percent = some as f64 * 100.0 / found.len() as f64;
        (!found.is_empty()).then_some(Self { in_ten, count: found.len(), found_percent })
    }
}

/// A wait estimate and the actual wait.
#[derive(Debug, Clone, Copy)]
struct EstimateOutcome {
    estimated_s: f64,
    actual_s: f64,
    is_within_bounds: bool,
}

impl EstimateOutcome {
    fn new(estimate: &WaitEstimate, received_at: i64, turn: i64) -> Self {
        #[allow(clippy::cast_precision_loss, reason = "durations are far below 2^52 ms")]
        let seconds = |ms: i64| ms as f64 / 1_000.0;
        // Allow 500 ms of tolerance, because the log has whole milliseconds and a batch is admitted at once.
        let within = (estimate.earliest_at.0 - 500..=estimate.latest_at.0 + 500).contains(&turn);
        Self {
            estimated_s: seconds(estimate.expected_at.0 - received_at),
            actual_s: seconds(turn - received_at),
            is_within_bounds: within,
        }
    }
}

impl EstimateErrorStats {
    fn for_range(all: &[EstimateOutcome], from_s: f64, to_s: Option<f64>) -> Option<Self> {
        let is_in_range =
            |one: &&EstimateOutcome| one.actual_s >= from_s && to_s.is_none_or(|to| one.actual_s < to);
        let in_range: Vec<&EstimateOutcome> = all.iter().filter(is_in_range).collect();
        if in_range.is_empty() {
            return None;
        }
        let mut late: Vec<f64> = in_range.iter().map(|one| one.actual_s - one.estimated_s).collect();
        let mut error: Vec<f64> = late.iter().map(|late| late.abs()).collect();
        late.sort_by(f64::total_cmp);
        error.sort_by(f64::total_cmp);
        let at = |sorted: &[f64], part: usize| sorted[(sorted.len() * part / 100).min(sorted.len() - 1)];
        let within = in_range.iter().filter(|one| one.is_within_bounds).count();
        #[allow(clippy::cast_precision_loss, reason = "counts are far below 2^52")]
        Some(Self {
            from_s,
            to_s,
            count: in_range.len(),
            within_percent: within as f64 * 100.0 / in_range.len() as f64,
            median_error_s: at(&error, 50),
            p90_error_s: at(&error, 90),
            median_late_s: at(&late, 50),
        })
    }
}
