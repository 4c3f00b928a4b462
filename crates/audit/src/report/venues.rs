//! Renders what the report says about a sale at several venues: which sold out, and what became of their fans.

use std::cmp::Reverse;

use maud::{Markup, html};
use serde::Serialize;
use usher_events::demand::FanOutcome;
use usher_events::time::{Timestamp, rfc3339};
use usher_text::user_text::isolate;

use super::ReportPage;
use crate::formatting::format_count;
use crate::history::{History, VenueTotals};

/// The `column-*` messages of the table's counts, in the order of [`VenueFigures::counts`].
const COUNT_COLUMNS: [&str; 9] = [
    "seats",
    "seats-booked",
    "fans",
    "booked-there",
    "booked-elsewhere",
    "asked-to-wait",
    "queuing",
    "left-queue",
    "seats-wanted",
];

/// A venue's seats, and the visitors who stated it. The fields are those of the table `venue_demand_v1`.
#[derive(Debug, Clone, Serialize)]
pub(super) struct VenueFigures {
    /// `None` for the visitors who stated no venue, and the showings that name none.
    venue: Option<String>,
    /// The name that people see, if the venue has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    venue_name: Option<String>,
    region: Option<String>,
    seats: u64,
    seats_booked: u64,
    #[serde(with = "rfc3339::option")]
    sold_out_at: Option<Timestamp>,
    fans: u64,
    booked_there: u64,
    booked_elsewhere: u64,
    asked_to_wait: u64,
    queuing: u64,
    left_queue: u64,
    seats_wanted: u64,
    #[serde(skip)]
    has_showings: bool,
}

impl VenueFigures {
    /// Returns the part for no venue, and then each venue's figures, beginning with the most awaited. The list
    /// is empty if the sale had only one venue, and nobody chose to wait.
    pub(super) fn all(history: &History) -> Vec<Self> {
        let mut venues = Vec::from_iter(history.venue_totals().iter().filter_map(|it| Self::of(history, it)));
        let named = venues.iter().filter(|it| it.venue.is_some()).count();
        if named < 2 && history.waits().next().is_none() {
            return Vec::new();
        }

        venues.sort_by_key(|it| {
            (it.venue.is_some(), Reverse((it.asked_to_wait, it.sold_out_at.is_some(), it.fans)))
        });
        venues
    }

    /// Returns `None` for a venue of which nothing is left to say, such as one whose showings have all moved.
    fn of(history: &History, totals: &VenueTotals<'_>) -> Option<Self> {
        let demand = totals.demand;
        let fans = |outcome| u64::try_from(demand.fans(outcome)).unwrap_or_default();
        let figures = Self {
            venue: demand.name.clone(),
            venue_name: history.halls.names.venue(demand.name.as_deref()).map(str::to_owned),
            region: demand.region.clone(),
            seats: totals.seats as u64,
            seats_booked: totals.seats_booked as u64,
            sold_out_at: demand.sold_out_at,
            fans: FanOutcome::ALL.into_iter().map(fans).sum(),
            booked_there: fans(FanOutcome::BookedThere),
            booked_elsewhere: fans(FanOutcome::BookedElsewhere),
            asked_to_wait: fans(FanOutcome::AskedToWait),
            queuing: fans(FanOutcome::Queuing),
            left_queue: fans(FanOutcome::Left),
            seats_wanted: u64::try_from(demand.seats_wanted).unwrap_or_default(),
            has_showings: totals.has_showings,
        };

        (totals.has_showings || figures.fans > 0 || figures.sold_out_at.is_some()).then_some(figures)
    }

    fn counts(&self) -> [u64; COUNT_COLUMNS.len()] {
        [
            self.seats,
            self.seats_booked,
            self.fans,
            self.booked_there,
            self.booked_elsewhere,
            self.asked_to_wait,
            self.queuing,
            self.left_queue,
            self.seats_wanted,
        ]
    }
}

impl ReportPage<'_> {
    /// States how many venues sold out, and how many visitors still waited for one.
    pub(super) fn venues_summary(&self) -> Option<String> {
        // A venue whose showings have all moved keeps a row, but does not count.
        let current = || self.figures.venues.iter().filter(|it| it.venue.is_some() && it.has_showings);
        let sold_out = current().filter(|it| it.sold_out_at.is_some()).count();

        (!self.figures.venues.is_empty()).then(|| {
            let venues = t!(self, "lead-venues", sold_out = sold_out, venues = current().count());
            format!("{venues} {}", t!(self, "lead-still-waiting", n = self.still_waiting_count()))
        })
    }

    /// Counts the visitors who had asked to wait for a venue, and were still without seats at the last record.
    pub(super) fn still_waiting_count(&self) -> u64 {
        self.figures.venues.iter().map(|it| it.asked_to_wait).sum()
    }

    pub(super) fn venues_section(&self) -> Markup {
        let Some(answer) = self.venues_summary() else { return html! {} };
        let labels = COUNT_COLUMNS.map(|column| t!(self, &format!("column-{column}")));
        let totals = std::array::from_fn(|nth| self.figures.venues.iter().map(|it| it.counts()[nth]).sum());

        let cells = |counts: [u64; COUNT_COLUMNS.len()]| {
            html! {
                @for (count, label) in counts.into_iter().zip(&labels) {
                    td.n.zero[count == 0] data-label=(label) { (format_count(count)) }
                }
            }
        };

        self.section(
            "venues",
            &answer,
            html! {
                p { (t!(self, "venues-text")) }
                p.note { (t!(self, "venues-note")) }
                table.venues {
                    thead { tr {
                        th scope="col" { (t!(self, "column-venue")) }
                        th scope="col" { (t!(self, "column-sold-out")) }
                        @for label in &labels { th.n scope="col" { (label) } }
                    } }
                    tbody {
                        tr {
                            th.total scope="row" { (t!(self, "venues-all")) }
                            td.zero {}
                            (cells(totals))
                        }
                        @for venue in &self.figures.venues {
                            "\n" tr { (self.venue_heading(venue)) (self.sell_out_cell(venue)) (cells(venue.counts())) }
                        }
                    }
                }
            },
        )
    }

    fn venue_heading(&self, figures: &VenueFigures) -> Markup {
        html! {
            th scope="row" {
                @if let Some(name) = figures.venue_name.as_ref().or(figures.venue.as_ref()) { (isolate(name)) } @else { i { (t!(self, "venues-not-stated")) } }
                @if let Some(region) = &figures.region { " " small { (isolate(region)) } }
            }
        }
    }

    /// Renders when a venue first sold out. The date is left out on the day on which the sale opened.
    fn sell_out_cell(&self, figures: &VenueFigures) -> Markup {
        let Some(at) = figures.sold_out_at else { return html! { td.zero {} } };
        let day = self.clock.day(at);

        html! {
            td data-label=(t!(self, "column-sold-out")) {
                @if day != self.clock.day(self.opened_at) { time { (day) } " " }
                time { (self.clock.time(at)) }
            }
        }
    }
}
