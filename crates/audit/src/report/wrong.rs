//! Server changes during the sale, and visitors who entered a sold-out sale.

use maud::{Markup, html};
use usher_events::event::TAKEOVER_GRACE_S;

use super::figures::Outage;
use super::{Page, ROWS};

impl Page<'_> {
    pub(super) fn wrong(&self) -> Markup {
        let during = self.figures.outages.iter().filter(|outage| outage.from >= self.opened);
        let outages: Vec<&Outage> = during.collect();
        let in_vain = t!(self, "wrong-in-vain", visitors = self.n("visitors", self.figures.in_vain));
        let answer = match (outages.len(), self.figures.in_vain) {
            (0, 0) => t!(self, "wrong-nothing"),
            (0, _) => in_vain.clone(),
            (times, _) => t!(self, "wrong-outages", times = self.n("times", times)),
        };
        let row = |outage: &&Outage| {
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
                    p { (t!(self, "wrong-text", grace = TAKEOVER_GRACE_S)) }
                    (self.table("rows", &["before", "after", "gap"], ROWS, outages.iter(), row))
                    @if self.figures.in_vain > 0 { p { (in_vain) } }
                }
            },
        )
    }
}
