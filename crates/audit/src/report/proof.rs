//! Renders the instructions for reproducing the report, for readers who trust neither the organiser nor the
//! page.

use maud::{Markup, html};
use usher_events::time::Timestamp;
use usher_log::record::Offset;

use super::{Report, ReportFigures, ReportPage, hash_markup};
use crate::rule_checker::ViolationKind;

impl Report<'_> {
    /// Returns the takeover after the opening's last record, if the report lists it as an outage.
    pub(super) fn final_takeover(&self) -> Option<(Offset, Timestamp)> {
        self.judge.last_takeover(self.history.partition).filter(|_| self.history.ends_in_outage())
    }

    /// Returns the earliest log position that covers everything the report uses. The end of the log would not do,
    /// because other openings move it.
    pub(super) fn position(&self) -> Offset {
        let last = self.final_takeover().map_or(self.history.last.0.offset, |(offset, _)| offset);
        self.evidence_position().min(self.judge.end_position(self.history.partition)).max(last + 1)
    }

    fn evidence_position(&self) -> Offset {
        self.history.opening.as_ref().map_or(0, |opening| self.judge.evidence_position(opening))
    }
}

impl ReportPage<'_> {
    fn concerns_other_openings(&self) -> bool {
        self.report.judge.referee.violations().iter().any(|violation| match &violation.broken {
            ViolationKind::SeatSoldTwice { first, second, .. }
            | ViolationKind::PerformanceSoldTwice { first, second, .. } => first.opening != second.opening,
            broken => matches!(broken, ViolationKind::Exchange { .. }),
        })
    }

    pub(super) fn proof_section(&self) -> Markup {
        let ReportFigures { opening, as_of, evidence, reasons_omitted, records, .. } = &self.figures;
        let first = self.history.first;
        let last = self.history.last;
        // `--as-of` would skip the evidence that shows the log to be truncated.
        let is_truncated = self.report.evidence_position() > self.report.position();
        let log = t!(
            self,
            "proof-positions",
            partition = self.history.partition,
            from = first.0.offset,
            to = last.0.offset,
            records = *records
        );

        self.section("proof", &t!(self, "proof-answer"), html! {
            p { (t!(self, "proof-ask")) }
            pre { code { "usher audit extract --opening " (opening) " --to " (opening) ".usher" } }
            p {
                (t!(self, "proof-run"))
                @if evidence.checkpoints + evidence.receipts > 0 { " " (t!(self, "proof-evidence")) }
            }
            @if self.concerns_other_openings() { p { (t!(self, "proof-whole-log")) } }
            pre { code {
                "usher audit report --log " (opening) ".usher --opening " (opening)
                @if !is_truncated { " --as-of " (as_of) }
                " --lang " (t!(self, "language")) " --time-zone " (self.clock.zone_name())
                @if evidence.checkpoints > 0 { " --published DIR" }
                @for _ in &evidence.witnesses { " --witness-key KEY" }
                @if evidence.receipts > 0 { " --receipts FILE" }
                @if self.figures.takings.at > last.0.at { " --at " (self.figures.takings.at) }
                @if !*reasons_omitted { " --include-reasons" }
                " --html audit.html"
            } }
            table.rows { tbody {
                tr { th scope="row" { (t!(self, "proof-log")) } td { (log) } }
                @for (id, (when, chain)) in [("proof-first", first), ("proof-last", last)] {
                    tr { th scope="row" { (t!(self, id)) } td { (self.time(when.at)) " " (hash_markup(&chain)) } }
                }
                @for (id, list) in [("proof-witnesses", &evidence.witnesses), ("proof-excluded", &evidence.excluded)] {
                    @if !list.is_empty() { tr { th scope="row" { (t!(self, id)) } td { (list.join(", ")) } } }
                }
                tr { th scope="row" { (t!(self, "proof-version")) } td { "usher " (self.report.version) } }
            } }
        })
    }
}
