//! Renders the report's first page: the audit's verdict, its caveats and the totals of actions.
//!
//! The page must fit on one sheet, so every text from the log has a maximum length here.

use maud::{Markup, html};
use usher_text::user_text::isolate;

use super::ReportPage;
use super::print_size::print_size;
use crate::formatting::truncate_chars;
use crate::history::Hold;

const MAX_TITLE_CHARS: usize = 60;
/// The section on verifying the report has the lists in full.
const MAX_LIST_CHARS: usize = 50;

fn short_list(items: &[String]) -> String {
    truncate_chars(items.join(", "), MAX_LIST_CHARS)
}

/// A caveat below the verdict. Either part may be empty.
struct Notice {
    bold: String,
    plain: String,
}

impl Notice {
    fn plain(plain: String) -> Self {
        Self { bold: String::new(), plain }
    }
}

impl ReportPage<'_> {
    pub(super) fn verdict_header(&self) -> Markup {
        let rules = self.figures.rules.len();
        let broken = self.figures.rules.iter().filter(|finding| finding.broken > 0).count();
        let last = self.history.last.0.at;

        let lead = self.summary_sentences().join(" ");
        let notices = self.notices();
        let mut paragraphs = vec![lead.clone(), t!(self, "summary-note")];
        paragraphs.extend(notices.iter().map(|Notice { bold, plain }| format!("{bold} {plain}")));

        html! {
            header class=(print_size(&paragraphs, &self.summary_texts())) {
                p {
                    b { (t!(self, "report")) } " " span { (isolate(truncate_chars(self.history.title().to_owned(), MAX_TITLE_CHARS))) } " "
                    small { (t!(self, "as-of", time = self.date_time(last), zone = self.clock.zone_name())) }
                }
                h1 {
                    @if broken > 0 {
                        b { (t!(self, "verdict-broken", broken = broken, rules = rules)) }
                    } @else {
                        (t!(self, "verdict-held", rules = rules)) " "
                        span { (t!(self, "verdict-unprovable", n = self.figures.unprovable.len())) }
                    }
                }
                p.lead { (lead) }
                @for notice in &notices { p.notice { b { (notice.bold) } " " (notice.plain) } }
                (self.action_summary())
            }
        }
    }

    fn notices(&self) -> Vec<Notice> {
        let evidence = &self.figures.evidence;
        let mut notices = Vec::new();
        if let Some(warning) = self.draw_warning() {
            notices.push(Notice { bold: t!(self, "notice-draw"), plain: t!(self, warning) });
        }
        notices.push(Notice { bold: t!(self, "notice-evidence"), plain: self.evidence_summary() });
        if !evidence.excluded.is_empty() {
            let bold = t!(self, "notice-excluded", positions = short_list(&evidence.excluded));
            notices.push(Notice { bold, plain: String::new() });
        }

        let counts = [
            ("notice-sources", self.figures.joins_without_source),
            ("notice-legacy", evidence.legacy_records),
            ("notice-quiet", self.report.judge.referee.short_admissions()),
        ];
        for (id, count) in counts {
            notices.extend((count > 0).then(|| Notice::plain(t!(self, id, n = count))));
        }
        notices.extend(self.figures.reasons_omitted.then(|| Notice::plain(t!(self, "notice-omitted"))));
        notices
    }

    fn summary_sentences(&self) -> Vec<String> {
        let figures = &self.figures;
        let date = self.clock.date(self.opened_at, self.report.language);
        let time = self.clock.minute(self.opened_at);
        let is_open = self.first_event_of_kind("OpeningOpened").is_some();
        let is_closed = self.first_event_of_kind("OpeningClosed").is_some();

        let mut lead = vec![
            t!(self, if is_open { "lead-opened" } else { "lead-scheduled" }, date = date, time = time),
            t!(self, "lead-joined", visitors = self.count_with_unit("visitors", figures.came)),
        ];
        lead.extend(self.draw_delay_sentence());
        if !self.has_seats() {
            lead.push(t!(self, "lead-no-showings"));
        }
        lead.extend(self.sales_sentence(is_open));

        let by_staff = self.history.seats_held_by_staff();
        lead.extend(
            (by_staff > 0).then(|| t!(self, "lead-staff", seats = self.count_with_unit("seats", by_staff))),
        );
        lead.extend(figures.sold_out_at.map(|at| t!(self, "lead-sold-out", time = self.date_time(at))));
        lead.extend(self.venues_summary());

        let cancelled = self.history.halls.showings.iter().filter(|shown| shown.showing.cancelled).count();
        lead.extend((cancelled > 0).then(|| t!(self, "lead-cancelled", n = cancelled)));
        lead.extend((is_open && !is_closed).then(|| t!(self, "lead-not-closed")));
        lead
    }

    /// States who sold how many seats. Before opening time, there is something to say only if the box office sold some.
    fn sales_sentence(&self, is_open: bool) -> Option<String> {
        let by_channels = self.history.seats_booked_from(|hold| hold.channel.is_some());
        let by_staff = self.history.seats_booked_from(Hold::is_house);
        // The JSON's figures leave out the seats of the box office.
        let sold = self.figures.sold + by_staff;
        let seats = self.figures.seats + by_staff + self.history.seats_held_by_staff();

        (sold > 0 || is_open && seats > 0).then(|| {
            t!(
                self,
                "lead-sold",
                sold = sold,
                seats = self.count_with_unit("seats", seats),
                by_visitors = self.figures.sold - by_channels,
                by_staff = by_staff,
                by_channels = by_channels
            )
        })
    }

    /// If the organiser could have influenced the draw, returns the translation key of the report's warning.
    pub(super) fn draw_warning(&self) -> Option<&'static str> {
        match (self.history.initial_schedule()?.beacon.as_ref(), self.lobby_closed_event()) {
            (_, Some(lobby)) if lobby.count == 0 => None,
            (None, _) => Some("notice-no-beacon"),
            (Some(beacon), Some(lobby)) if lobby.at >= beacon.round_at => Some("notice-late-lobby"),
            (Some(_), _) => None,
        }
    }

    /// Describes the checkpoints and receipts that the log was compared with.
    fn evidence_summary(&self) -> String {
        let evidence = &self.figures.evidence;
        if evidence.checkpoints + evidence.receipts == 0 {
            return t!(self, "evidence-none");
        }

        let compared = t!(
            self,
            "evidence",
            checkpoints = self.count_with_unit("checkpoints", evidence.checkpoints),
            receipts = self.count_with_unit("receipts", evidence.receipts),
            covered = evidence.records,
            records = self.history.records,
        );
        let caveat = match self.figures.witnessed_records {
            0 => t!(self, "evidence-unwitnessed"),
            records => {
                t!(self, "evidence-witnessed", witnessed = records, names = short_list(&evidence.witnesses))
            }
        };
        format!("{compared} {caveat}")
    }
}
