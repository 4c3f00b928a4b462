//! Questions that the log cannot answer, because the server records only what it observed or was told.

use serde::Serialize;
use usher_events::policy::{Join, Policy};

use super::ReportFigures;
use crate::history::{History, TransitionCause};
use crate::rule_checker::RuleChecker;

/// A question that the log cannot answer. Each variant says what its count means, if it has one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum UnprovableKind {
    /// Whether visitors were really absent. Counts the times that one was marked away or missed an admission.
    /// A choice to wait for a venue is no absence.
    Away,
    /// Whether visitors really left. Counts the times that one is recorded as leaving the queue or ending the
    /// visit. A choice to wait for a venue is neither.
    Left,
    /// Whether one person had several places, because joins needed no identity claim.
    Anonymous,
    /// Whether the identity claims were real, and had the required groups.
    Claims,
    /// Whether the addresses that joins came from were real. Counts the joins that have no source.
    Sources,
    /// Who performed staff actions, since an actor is only the name of a key. Counts the staff actions.
    Actors,
    /// Whether the payments that the shop reported were made. Counts the payments.
    Payments,
    /// Whether the refunds reported as paid were paid. Counts those refunds.
    Refunds,
    /// Whether some visitors' requests never reached the server.
    Unreached,
    /// Whether the server's clock was right.
    Clock,
    /// Whether the log was rewritten or truncated. Counts the records that no checkpoint or receipt covers.
    Tail,
    /// Whether a release before 0.4.0 was right to admit fewer visitors than fit, which it could do only on
    /// reaching a visitor whose heartbeats it had paused. Counts those admissions.
    Quiet,
    /// Whether the times and release versions in takeover records are true. No hash chain covers these records.
    Takeovers,
}

/// A question about this opening that the log cannot answer, with the number of affected cases.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Unprovable {
    pub question: UnprovableKind,
    pub count: Option<u64>,
}

pub(super) fn find_unprovable(
    history: &History,
    checker: &RuleChecker,
    figures: &ReportFigures,
) -> Vec<Unprovable> {
    let steps = |kinds: [TransitionCause; 2]| {
        history
            .steps
            .iter()
            .filter(|step| kinds.contains(&step.how) && !history.is_choice_to_wait(step))
            .count()
    };
    let declines =
        steps([false, true].map(|waitlisted| TransitionCause::Requeued { declined: true, waitlisted }));
    let ever = |has: fn(&Policy) -> bool| history.policies().any(|(_, policy)| has(policy));
    let counted = |count: usize| (count > 0, Some(count as u64));

    let all = [
        (UnprovableKind::Away, counted(steps([TransitionCause::FellSilent, TransitionCause::Missed]))),
        (UnprovableKind::Quiet, (checker.short_admissions() > 0, Some(checker.short_admissions()))),
        (UnprovableKind::Left, counted(steps([TransitionCause::Left, TransitionCause::WentOut]) + declines)),
        (UnprovableKind::Anonymous, (ever(|policy| policy.join != Join::Claim), None)),
        (UnprovableKind::Claims, (ever(|policy| policy.join == Join::Claim), None)),
        (
            UnprovableKind::Sources,
            (ever(|policy| policy.max_per_source.is_some()), Some(history.joins_without_source)),
        ),
        (UnprovableKind::Actors, counted(history.action_count())),
        (UnprovableKind::Payments, counted(figures.payments.count)),
        (UnprovableKind::Refunds, counted(figures.refunded.count)),
        (UnprovableKind::Unreached, (true, None)),
        (UnprovableKind::Clock, (true, None)),
        (UnprovableKind::Takeovers, (true, None)),
        (UnprovableKind::Tail, (true, Some(history.records.saturating_sub(figures.evidence.records)))),
    ];

    let applies = all.into_iter().filter(|(_, (applies, _))| *applies);
    applies.map(|(question, (_, count))| Unprovable { question, count }).collect()
}
