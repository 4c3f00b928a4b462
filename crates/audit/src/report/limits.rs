//! What no log can prove, because the server only records what it saw or was told.

use serde::Serialize;
use usher_events::policy::{Join, Policy};

use super::ReportFigures;
use crate::history::{History, TransitionCause};
use crate::rule_checker::RuleChecker;

/// A question that the log cannot answer, and what is counted for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum UnprovableKind {
    /// Times that a visitor was marked away or missed an admission.
    Away,
    /// Times that a visitor is recorded as leaving the queue or ending the visit.
    Left,
    /// Whether one person had several places, because joins needed no claim.
    Anonymous,
    /// Whether the claims were real, and had the required groups.
    Claims,
    /// Whether the sources were real. Counts the joins without one.
    Sources,
    /// Staff actions, whose actor is only the name of a key.
    Actors,
    /// Payments that the shop reported.
    Payments,
    /// Refunds that were reported as paid.
    Refunds,
    /// Who never reached the server.
    Unreached,
    /// Whether the server's clock was right.
    Clock,
    /// Whether the log was rewritten or cut off. Counts the records that no evidence covers.
    Tail,
    /// Admissions of a release before 0.4.0 that stopped early, which was right only at a quiet visitor.
    Quiet,
}

/// A question that applies to this opening.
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
    let steps =
        |kinds: [TransitionCause; 2]| history.steps.iter().filter(|step| kinds.contains(&step.how)).count();
    let ever = |has: fn(&Policy) -> bool| history.policies().any(|(_, policy)| has(policy));
    let counted = |count: usize| (count > 0, Some(count as u64));
    let all = [
        (UnprovableKind::Away, counted(steps([TransitionCause::FellSilent, TransitionCause::Missed]))),
        (UnprovableKind::Quiet, (checker.short_admissions() > 0, Some(checker.short_admissions()))),
        (UnprovableKind::Left, counted(steps([TransitionCause::Left, TransitionCause::WentOut]))),
        (UnprovableKind::Anonymous, (ever(|policy| policy.join != Join::Claim), None)),
        (UnprovableKind::Claims, (ever(|policy| policy.join == Join::Claim), None)),
        (
            UnprovableKind::Sources,
            (ever(|policy| policy.max_per_source.is_some()), Some(history.joins_without_source)),
        ),
        (UnprovableKind::Actors, counted(super::staff_actions::staff_events(history).count())),
        (UnprovableKind::Payments, counted(figures.payments.count)),
        (UnprovableKind::Refunds, counted(figures.refunded.count)),
        (UnprovableKind::Unreached, (true, None)),
        (UnprovableKind::Clock, (true, None)),
        (UnprovableKind::Tail, (true, Some(history.records.saturating_sub(figures.evidence.records)))),
    ];
    let applies = all.into_iter().filter(|(_, (applies, _))| *applies);
    applies.map(|(question, (_, count))| Unprovable { question, count }).collect()
}
