//! Renders the report's section on every wait for a venue, and on the calls that set seats aside.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use maud::{Markup, html};
use serde::Serialize;
use usher_events::demand::VenueKey;
use usher_text::user_text::isolate;

use super::ReportPage;
use crate::formatting::format_count;
use crate::history::History;

/// Stands for the outcome of a wait or call that has not ended.
const OPEN: &str = "open";
/// The outcomes in the order of their columns, which have the `column-wait-*` and `column-call-*` messages.
const WAIT_OUTCOMES: [&str; 6] = ["held", "changed", "stopped", "missed", "left", OPEN];
const CALL_OUTCOMES: [&str; 8] =
    ["held", "held_other", "declined", "changed", "missed", "left", "withdrawn", OPEN];

/// Counts by outcome, without those that did not occur.
type Outcomes = BTreeMap<&'static str, u64>;

/// All waits for one venue and their calls. The outcomes are those of the tables `venue_waits_v1` and `venue_calls_v1`.
#[derive(Debug, Clone, Default, Serialize)]
pub(super) struct WaitFigures {
    /// `None` for the waits that stated no venue.
    venue: Option<String>,
    waits: Outcomes,
    calls: Outcomes,
}

impl WaitFigures {
    /// Returns the figures of each venue that anybody waited for, beginning with the one that had the most waits.
    pub(super) fn all(history: &History) -> Vec<Self> {
        let mut by_venue = BTreeMap::<&VenueKey, Self>::new();
        for (_, own) in history.waits() {
            for wait in &own.waits {
                let outcome = wait.end.map_or(OPEN, |(_, outcome)| outcome.name());
                *by_venue.entry(&wait.venue).or_default().waits.entry(outcome).or_default() += 1;
            }
            for call in &own.calls {
                let outcome = call.end.map_or(OPEN, |(_, outcome)| outcome.as_str());
                *by_venue.entry(&call.venue).or_default().calls.entry(outcome).or_default() += 1;
            }
        }

        let mut all = Vec::from_iter(by_venue.into_iter().map(|(key, figures)| Self {
            venue: key.as_ref().and_then(|key| history.venue_id(key)).map(str::to_owned),
            ..figures
        }));
        all.sort_by_key(|it| Reverse(total(&it.waits)));
        all
    }
}

fn total(outcomes: &Outcomes) -> u64 {
    outcomes.values().sum()
}

impl ReportPage<'_> {
    pub(super) fn waits_section(&self) -> Markup {
        let venues = &self.figures.waits;
        if venues.is_empty() {
            return html! {};
        }

        let waits: u64 = venues.iter().map(|it| total(&it.waits)).sum();
        let calls: u64 = venues.iter().map(|it| total(&it.calls)).sum();
        let old_waits = self.history.old_wait_counts().started;

        self.section(
            "waits",
            &t!(self, "waits-answer", visitors = self.history.waits().count(), waits = waits, calls = calls),
            html! {
                p { (t!(self, "waits-text")) @if old_waits > 0 { " " (t!(self, "waits-old", n = old_waits)) } }
                (self.outcome_table("wait", &WAIT_OUTCOMES, |it| &it.waits))
                @if calls > 0 {
                    p { (t!(self, "calls-text")) }
                    (self.outcome_table("call", &CALL_OUTCOMES, |it| &it.calls))
                }
            },
        )
    }

    /// Renders the totals and a row for each venue. `subject` is `wait` or `call`.
    fn outcome_table(&self, subject: &str, outcomes: &[&str], of: fn(&WaitFigures) -> &Outcomes) -> Markup {
        let venues = Vec::from_iter(self.figures.waits.iter().filter(|it| !of(it).is_empty()));
        let columns = std::iter::once(&"total").chain(outcomes);
        let labels = Vec::from_iter(columns.map(|column| t!(self, &format!("column-{subject}-{column}"))));

        let cells = |venues: &[&WaitFigures]| {
            let count = |outcome: &&str| venues.iter().filter_map(|it| of(it).get(*outcome)).sum::<u64>();
            let counts = std::iter::once(outcomes.iter().map(count).sum()).chain(outcomes.iter().map(count));
            html! {
                @for (count, label) in counts.zip(&labels) {
                    td.n.zero[count == 0] data-label=(label) { (format_count(count)) }
                }
            }
        };

        html! {
            table.venues {
                thead { tr {
                    th scope="col" { (t!(self, "column-venue")) }
                    @for label in &labels { th.n scope="col" { (label) } }
                } }
                tbody {
                    tr { th.total scope="row" { (t!(self, "venues-all")) } (cells(&venues)) }
                    @for figures in &venues {
                        "\n" tr {
                            th scope="row" {
                                @match self.history.halls.venue_name(figures.venue.as_deref()) {
                                    Some(name) => { (isolate(name)) }
                                    None => { i { (t!(self, "venues-not-stated")) } }
                                }
                            }
                            (cells(&[figures]))
                        }
                    }
                }
            }
        }
    }
}
