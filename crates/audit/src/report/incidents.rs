//! Renders the report's section on writer takeovers during the sale, and on visitors who entered after it
//! sold out. A takeover has no recorded cause, and an outage may leave none, so the section neither reports nor denies
//! an outage.

use maud::{Markup, html};
use usher_events::event::TAKEOVER_GRACE_S;

use super::figures::Outage;
use super::{MAX_TABLE_ROWS, ReportPage};

impl ReportPage<'_> {
    /// States for how long the draw was overdue around takeovers, if it was.
    pub(super) fn draw_delay_sentence(&self) -> Option<String> {
        let opened = self.first_event_of_kind("OpeningOpened").map(|act| act.when.at);
        let delays =
            self.figures.outages.iter().filter(|outage| opened.is_none_or(|opened| outage.from < opened));
        let ms = delays.map(|outage| outage.to.ms_since(outage.from)).reduce(i64::saturating_add)?;
        Some(t!(self, "wrong-draw-delayed", time = self.duration(ms)))
    }

    pub(super) fn incidents_section(&self) -> Markup {
        let outages = &self.figures.outages;
        let in_vain = t!(self, "wrong-in-vain", n = self.figures.in_vain);
        let answer = match (outages.len(), self.figures.in_vain) {
            (0, 0) => return html! {},
            (0, _) => in_vain.clone(),
            (periods, _) => t!(self, "wrong-outages", n = periods),
        };

        let row = |outage: &Outage| {
            html! {
                th scope="row" { (self.time(outage.from)) }
                td { (self.time(outage.to)) }
                td { (self.duration(outage.to.ms_since(outage.from))) }
            }
        };

        self.section(
            "wrong",
            &answer,
            html! {
                @if !outages.is_empty() {
                    @if let Some(delay) = self.draw_delay_sentence() { p { (delay) } }
                    p { (t!(self, "wrong-text", grace = TAKEOVER_GRACE_S)) }
                    (self.table("rows", &["from", "until", "gap"], MAX_TABLE_ROWS, outages.iter(), row))
                    @if self.figures.in_vain > 0 { p { (in_vain) } }
                }
            },
        )
    }
}
