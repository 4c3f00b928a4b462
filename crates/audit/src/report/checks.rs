//! Renders the report's sections on each rule, its violations, and what the log cannot prove.

use std::collections::BTreeSet;

use maud::{Markup, html};
use usher_events::event::Event;
use usher_text::user_text::isolate;

use super::policy::{self, SettingChange};
use super::{ReportPage, Unprovable, UnprovableKind, figures::RuleFinding};
use crate::formatting::{api_name, format_count};
use crate::rule_checker::{Rule, Violation};

/// Maximum number of violations that the report lists.
const MAX_LISTED_VIOLATIONS: usize = 20;
/// Maximum number of policy changes listed beside a rule.
const MAX_LISTED_CHANGES: usize = 4;

/// Returns the violations that get a row. The first page counts broken rules, so a shortened list begins with the first
/// violation of each.
fn listed_violations(violations: &[Violation]) -> Vec<&Violation> {
    if violations.len() <= MAX_LISTED_VIOLATIONS {
        return Vec::from_iter(violations);
    }

    let mut rules = BTreeSet::new();
    let (first, repeated): (Vec<_>, Vec<_>) =
        violations.iter().partition(|it| rules.insert(it.broken.rule()));
    first.into_iter().chain(repeated).take(MAX_LISTED_VIOLATIONS).collect()
}

impl ReportPage<'_> {
    pub(super) fn violations_section(&self) -> Markup {
        let referee = &self.report.judge.referee;
        let listed = listed_violations(referee.violations());
        if listed.is_empty() {
            return html! {};
        }
        let row = |violation: &Violation| {
            html! {
                th scope="row" { b.alarm { (format_count(violation.offset)) } }
                td { (self.rule_text(violation.broken.rule())) }
                @if self.figures.reasons_omitted && violation.broken.may_quote_staff() { td { (t!(self, "omitted")) } }
                @else { td lang="en" { (isolate(&violation.broken)) } }
            }
        };
        let all = usize::try_from(referee.violation_count()).unwrap_or(usize::MAX);
        self.section(
            "broken",
            &t!(self, "broken-answer", n = all),
            html! {
                (self.table("rows", &["position", "promise", "shown"], MAX_LISTED_VIOLATIONS, listed.iter().copied(), row))
                (self.omitted_rows_note(all.saturating_sub(listed.len())))
            },
        )
    }

    fn rule_text(&self, rule: Rule) -> String {
        let policy = policy::policy_at_opening(self.history);
        let visitors = self.count_with_unit("visitors", policy.capacity);
        let seats = self.count_with_unit("seats", policy.max_seats);
        let promise = t!(self, &format!("promise-{}", api_name(&rule)), visitors = visitors, seats = seats);

        match rule {
            Rule::Order | Rule::Capacity if !self.figures.waits.is_empty() => {
                format!("{promise} {}", t!(self, "promise-except-calls"))
            }
            _ => promise,
        }
    }

    /// Summarises what the log shows about a rule that was not violated.
    fn rule_evidence(&self, rule: Rule) -> String {
        let totals = &self.figures.totals;
        let acts = &self.history.acts;
        let withheld = acts.iter().filter_map(|act| {
            let Event::SeatsBlocked(event) = &*act.event else { return None };
            event.until.map(|_| event.seats.len() as u64)
        });
        let phases =
            acts.iter().filter(|act| matches!(*act.event, Event::PolicyChanged(_)) && !act.is_by_staff());

        let cases = match rule {
            Rule::Draw if self.history.drawn.is_none() => return t!(self, "shown-no-draw"),
            Rule::Draw if totals.drawn == 0 => return t!(self, "shown-no-lobby"),
            Rule::Draw => totals.drawn,
            Rule::Numbers => totals.numbered,
            Rule::Order => totals.admitted,
            Rule::Deadlines => totals.admitted + totals.held,
            Rule::Capacity => totals.most_in_window.into(),
            Rule::Entry => totals.entered,
            Rule::Seats => totals.held,
            Rule::Shares => totals.bookings,
            Rule::Payments => totals.bookings + totals.refunds,
            Rule::Joins => totals.joined,
            Rule::Removals => self.figures.removals.iter().map(|it| it.tickets as u64).sum(),
            Rule::Returns => withheld.sum(),
            Rule::Phases => phases.count() as u64,
            Rule::Events | Rule::Unchanged => self.history.records,
        };

        match cases {
            0 => t!(self, "shown-nothing"),
            _ => t!(
                self,
                &format!("shown-{}", api_name(&rule)),
                n = cases,
                bookings = totals.bookings,
                refunds = totals.refunds
            ),
        }
    }

    fn rule_row(&self, finding: &RuleFinding, changes: &[&SettingChange<'_>]) -> Markup {
        let changes: Vec<_> =
            changes.iter().filter(|it| it.difference.setting.rule == Some(finding.rule)).collect();
        let (class, result) = match finding.broken {
            0 if changes.iter().any(|change| change.event.is_by_staff()) => ("held", "finding-changed"),
            0 => ("held", "finding-held"),
            _ => ("broken", "finding-broken"),
        };

        html! {
            "\n" tr class=(class) {
                th scope="row" {
                    (self.rule_text(finding.rule))
                    @for change in changes.iter().take(MAX_LISTED_CHANGES) {
                        " " small {
                            (self.time(change.event.when.at)) ", " (self.actor(&change.event.actor)) ": "
                            (self.setting_text().differences([&change.difference]))
                        }
                    }
                    @if changes.len() > MAX_LISTED_CHANGES {
                        " " small { (t!(self, "not-listed", n = changes.len() - MAX_LISTED_CHANGES)) }
                    }
                }
                td {
                    @if finding.broken == 0 {
                        (self.rule_evidence(finding.rule))
                    } @else {
                        a href="#broken" { (t!(self, "broken-answer", n = finding.broken)) }
                    }
                }
                td { (t!(self, result)) }
            }
        }
    }

    /// The JSON's count for the tail trusts the organiser's own signatures, which the page must not.
    fn unprovable_count(&self, limit: &Unprovable) -> u64 {
        if limit.question == UnprovableKind::Tail {
            self.history.records.saturating_sub(self.figures.witnessed_records)
        } else {
            limit.count.unwrap_or_default()
        }
    }

    pub(super) fn checks_section(&self) -> Markup {
        let opening = policy::opening_time_offset(self.history);
        let mut changes = Vec::from_iter(&self.policy_changes);
        // Ignore a timer's change to `phases`: starting a phase removes it from the list, which changes no
        // announced rule.
        changes.retain(|it| {
            it.event.when.offset > opening
                && (it.difference.setting.rule != Some(Rule::Phases) || it.event.is_by_staff())
        });

        let mut findings: Vec<&RuleFinding> = self.figures.rules.iter().collect();
        findings.sort_by_key(|finding| finding.broken == 0);
        let answer =
            t!(self, "checks-answer", rules = findings.len(), questions = self.figures.unprovable.len());

        self.section(
            "checks",
            &answer,
            html! {
                p.note { (t!(self, "checks-note")) }
                table.rows.checks {
                    (self.table_header(&["promise", "shown", "finding"]))
                    tbody {
                        @for finding in findings { (self.rule_row(finding, &changes)) }
                        @for limit in &self.figures.unprovable {
                            @let id = format!("limit-{}", api_name(&limit.question));
                            "\n" tr.unknown {
                                th scope="row" { (t!(self, &id)) }
                                td { (t!(self, &format!("{id}-why"), n = self.unprovable_count(limit))) }
                                td { (t!(self, "finding-unknown")) }
                            }
                        }
                    }
                }
            },
        )
    }
}
