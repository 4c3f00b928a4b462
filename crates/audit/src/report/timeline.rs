//! Renders the sale's timeline: arrivals, admissions, seats sold and staff actions.

use std::collections::BTreeSet;

use maud::{Markup, html};
use usher_events::event::TicketState;
use usher_events::time::Timestamp;

use super::action_totals::kind_id;
use super::drawing::HallDrawing;
use super::plot::{TimeAxis, area_path, format_percent, label, path_element, plot, step_line_path};
use super::{ReportPage, figure};
use crate::history::{Action, Booking, EventTime, SeatCounts, TransitionCause};

/// The number of segments into which the time axis is split. Staff actions in one segment share a badge that
/// fits it even on a phone, and their text goes in a legend, so labels cannot overlap.
const BADGE_SEGMENT_COUNT: u32 = 8;
/// Maximum number of vertical lines that mark staff actions.
const MAX_MARKER_LINES: f64 = 200.0;
/// Maximum number of points in a chart line.
const MAX_LINE_POINTS: usize = 240;
/// Number of small pictures that show a hall filling up.
const HALL_PICTURE_COUNT: i64 = 6;
/// Maximum number of seats in a hall for the small pictures that show it filling up.
const MAX_HALL_PICTURE_SEATS: usize = 3_000;

/// The numbers of visitors in each stage at one point in time.
#[derive(Debug, Clone, Copy, Default)]
struct VisitorCounts {
    joined: u32,
    /// Number of visitors whose ticket ended before they were ever admitted.
    dropped_out: u32,
    /// Number of visitors who were admitted at least once.
    admitted: u32,
    /// Number of visitors who are admitted or inside.
    in_seat_window: u32,
}

#[allow(clippy::cast_precision_loss, reason = "counts are far below 2^52")]
fn to_f64(count: i64) -> f64 {
    count as f64
}

/// Samples about `MAX_LINE_POINTS` evenly spaced points, including the first and the last.
fn downsample<T: Copy>(all: &[T]) -> Vec<T> {
    let every = all.len().div_ceil(MAX_LINE_POINTS).max(1);
    let mut some: Vec<T> = all.iter().copied().step_by(every).collect();
    some.extend(all.last().copied().filter(|_| !(all.len() - 1).is_multiple_of(every)));
    some
}

impl ReportPage<'_> {
    /// Returns a time axis that covers nearly all activity. It leaves out outliers, such as visitors who
    /// joined days early.
    pub(super) fn time_axis(&self) -> TimeAxis {
        let steps = &self.history.steps;
        let at = |part: usize| steps.get((steps.len() * part / 1_000).min(steps.len().saturating_sub(1)));
        let (Some(first), Some(last)) = (at(3), at(997)) else {
            return TimeAxis::new(self.opened_at, self.opened_at, self.history.last.0.at);
        };
        let from = first.when.at.min(self.opened_at);
        let last = last.when.at.max(self.figures.sold_out_at.unwrap_or_default());
        let margin = last.ms_since(from) / 30;
        TimeAxis::new(self.opened_at, from, Timestamp(last.0 + margin))
    }

    fn visitor_counts(&self) -> Vec<(Timestamp, VisitorCounts)> {
        let mut states = vec![(TicketState::Lobby, false, false); self.history.visitors.len()];
        let mut now: VisitorCounts = VisitorCounts::default();
        let mut series: Vec<(Timestamp, VisitorCounts)> = Vec::new();
        for step in &self.history.steps {
            let (before, called, took_room) = &mut states[step.visitor as usize];
            let takes_room = match step.became {
                // A visitor who is called for their venue takes no room until they enter.
                TicketState::Admitted => step.how == TransitionCause::Admitted || *took_room,
                state => state == TicketState::Inside,
            };
            now.joined += u32::from(step.how == TransitionCause::Joined);
            if step.how == TransitionCause::Admitted && !std::mem::replace(called, true) {
                now.admitted += 1;
            }
            now.dropped_out += u32::from(step.became.is_final() && !before.is_final() && !*called);
            now.in_seat_window = now.in_seat_window + u32::from(takes_room) - u32::from(*took_room);
            *before = step.became;
            *took_room = takes_room;
            match series.last_mut().filter(|(at, _)| *at == step.when.at) {
                Some((_, last)) => *last = now,
                None => series.push((step.when.at, now)),
            }
        }
        series
    }

    pub(super) fn timeline_section(&self) -> Markup {
        if self.history.visitors.is_empty() {
            return html! {};
        }

        let axis = self.time_axis();
        let mut people: Vec<(Timestamp, VisitorCounts)> =
            self.visitor_counts().into_iter().filter(|(at, _)| axis.contains(*at)).collect();
        people.extend(people.last().map(|(_, last)| (axis.end(), *last)));
        let all = f64::from(people.last().map_or(0, |(_, now)| now.joined));
        let line_of = |of: &dyn Fn(&VisitorCounts) -> u32| -> Vec<(f64, f64)> {
            downsample(&people).iter().map(|(at, now)| (axis.x_of(*at), all - f64::from(of(now)))).collect()
        };

        let bottom = if self.has_seats() { 498 } else { 348 };
        let (marks, legend) = self.staff_markers(&axis, bottom);
        let came = self.figures.came;
        let called = self.figures.called;

        let chart = html! {
            (axis.plot_area(62, 190, all, html! {
                (path_element("went", &area_path(&line_of(&|now| now.joined), all)))
                (path_element("wait", &area_path(&line_of(&|now| now.joined.saturating_sub(now.dropped_out)), all)))
                (path_element("in", &area_path(&line_of(&|now| now.admitted), all)))
                (path_element("line", &step_line_path(line_of(&|now| now.joined))))
            }))
            (self.occupancy_chart(&axis, &people))
            @if self.has_seats() { (self.sales_chart(&axis)) }
            (marks)
            (label(0.0, 56, "strong halo", "start", &t!(self, "chart-visitors")))
            (label(1.0, 56, "strong halo", "end", &t!(self, "chart-joined", came = came, called = called)))
            (label(0.0, 282, "strong halo", "start", &t!(self, "chart-inside")))
            (label(1.0, 282, "strong halo", "end",
                &t!(self, "chart-most", n = self.figures.totals.most_in_window)))
            @if self.has_seats() {
                (label(0.0, 382, "strong halo", "start", &t!(self, "chart-seats")))
                (label(1.0, 382, "strong halo", "end",
                    &t!(self, "chart-sold", sold = self.figures.sold, seats = self.figures.seats)))
            }
            (axis.tick_labels(bottom, self.clock))
        };

        self.section(
            "evening",
            &self.timeline_answer(),
            html! {
                (plot(bottom + 24, &t!(self, "evening-chart"), chart))
                (legend)
                p.note { (t!(self, "evening-note")) }
                (self.hall_snapshots())
            },
        )
    }

    /// States how far the visitors got. Where seats are sold, a turn alone does not mean that a visitor was served.
    fn timeline_answer(&self) -> String {
        let came = self.count_with_unit("visitors", self.figures.came);
        let id = if self.has_seats() { "evening-answer-seats" } else { "evening-answer" };
        let answer = t!(self, id, came = came, called = self.figures.called, buyers = self.figures.buyers);

        match self.still_waiting_count() {
            0 => answer,
            waiting => format!("{answer} {}", t!(self, "lead-still-waiting", n = waiting)),
        }
    }

    /// Renders the markers of staff actions, and their legend.
    fn staff_markers(&self, axis: &TimeAxis, bottom: u32) -> (Markup, Markup) {
        let is_marked = |act: &&Action| !act.effect.kind.is_purchase_step() && axis.contains(act.when.at);
        let acts = Vec::from_iter(self.history.actions().iter().filter(is_marked));
        let slots = f64::from(BADGE_SEGMENT_COUNT);
        let slot = |act: &Action| (axis.width_fraction_of(act.when.at) * slots).floor().min(slots - 1.0);

        let mut marks = Vec::new();
        let mut legend = Vec::new();
        for group in acts.chunk_by(|one, next| slot(one) == slot(next)) {
            let first = group[0].number;
            let last = group[group.len() - 1].number;
            let x = format_percent((slot(group[0]) + 0.5) / slots);
            let mut lines: Vec<_> = group
                .iter()
                .map(|act| {
                    format_percent(
                        (axis.width_fraction_of(act.when.at) * MAX_MARKER_LINES).round() / MAX_MARKER_LINES,
                    )
                })
                .collect();
            lines.dedup();

            marks.push(html! {
                g.hand {
                    @for at in &lines {
                        line x1=(x) y1="17" x2=(at) y2="38" {}
                        line x1=(at) y1="38" x2=(at) y2=(bottom) {}
                    }
                    svg x=(x) {
                        rect x="-19" y="1" width="38" height="16" rx="3" {}
                        text y="13" text-anchor="middle" { (first) @if last > first { "+" } }
                    }
                }
            });

            let kinds: BTreeSet<_> = group.iter().map(|act| act.effect.kind).collect();
            let labels = Vec::from_iter(kinds.into_iter().map(|kind| t!(self, &kind_id(kind))));
            legend.push(html! {
                li { b.badge { (first) @if last > first { "–" (last) } }
                    " " (labels.join(" · ")) }
            });
        }

        let legend = html! { @if !legend.is_empty() { ul.legend { @for item in legend { (item) } } } };
        (html! { @for mark in marks { (mark) } }, legend)
    }

    /// Draws the number of visitors admitted or inside, with the capacity as a line.
    fn occupancy_chart(&self, axis: &TimeAxis, people: &[(Timestamp, VisitorCounts)]) -> Markup {
        let limits: Vec<(Timestamp, u32)> =
            self.history.policies().map(|(from, policy)| (from.at, policy.capacity)).collect();
        let peak = people.iter().map(|(_, now)| now.in_seat_window).max().unwrap_or(0);
        // Scale to the capacity only if it is near the actual numbers, because a much higher one would
        // flatten the chart.
        let near = limits.iter().map(|(_, limit)| *limit).filter(|limit| *limit <= peak * 4).max();
        let high = f64::from(near.unwrap_or(0).max(peak).max(1));

        let inside: Vec<(f64, f64)> = downsample(people)
            .iter()
            .map(|(at, now)| (axis.x_of(*at), high - f64::from(now.in_seat_window)))
            .collect();

        let mut limit = String::new();
        for (at, (from, capacity)) in limits.iter().enumerate() {
            let until = limits.get(at + 1).map_or(axis.to, |(next, _)| axis.x_of(*next)).min(axis.to);
            let (from, y) = (axis.x_of(*from).max(axis.from), high - f64::from(*capacity));
            if from < until && y >= 0.0 {
                limit += &step_line_path([(from, y), (until, y)]);
            }
        }

        axis.plot_area(
            288,
            60,
            high,
            html! { (path_element("wait", &area_path(&inside, high))) (path_element("limit", &limit)) },
        )
    }

    /// Draws the numbers of held and sold seats over time.
    fn sales_chart(&self, axis: &TimeAxis) -> Markup {
        let mut stock: Vec<SeatCounts> =
            self.history.seat_counts(None).into_iter().filter(|stock| axis.contains(stock.when.at)).collect();
        let end = EventTime { at: axis.end(), offset: 0 };
        stock.extend(stock.last().map(|last| SeatCounts { when: end, ..*last }));
        let high = to_f64(stock.iter().map(|stock| stock.for_sale).max().unwrap_or(1).max(1));
        let points = |of: &dyn Fn(&SeatCounts) -> i64| -> Vec<(f64, f64)> {
            downsample(&stock).iter().map(|now| (axis.x_of(now.when.at), high - to_f64(of(now)))).collect()
        };
        axis.plot_area(
            388,
            110,
            high,
            html! {
                (path_element("wait", &area_path(&points(&|now| now.sold + now.held), high)))
                (path_element("in", &area_path(&points(&|now| now.sold), high)))
            },
        )
    }

    /// Draws a series of small pictures that show a hall filling up. It uses the largest hall that fits such
    /// a picture.
    fn hall_snapshots(&self) -> Markup {
        let sales = &self.history.sales;
        let small = (0_u32..)
            .zip(&self.history.halls.showings)
            .filter(|(_, shown)| shown.hall.seats.len() <= MAX_HALL_PICTURE_SEATS);
        let Some((at, shown)) =
            small.max_by_key(|(at, shown)| (shown.hall.seats.len(), std::cmp::Reverse(*at)))
        else {
            return html! {};
        };

        let is_active =
            |it: &&Booking| sales.hold_by_index(it.hold).showing == at && it.booked_seats().next().is_some();
        let bookings: Vec<&Booking> = sales.bookings.iter().filter(is_active).collect();
        let [first, .., last] = bookings[..] else { return html! {} };

        let drawing = HallDrawing::new(&shown.hall);
        let free = drawing.squares_path((0..).take(shown.hall.seats.len()));
        let mut booked = 0;
        let mut next = bookings.iter().peekable();
        let frames = (1..=HALL_PICTURE_COUNT).map(|frame| {
            let until = Timestamp(
                first.when.at.0 + last.when.at.ms_since(first.when.at) * frame / HALL_PICTURE_COUNT,
            );
            let mut path = String::new();
            while let Some(booking) = next.next_if(|booking| booking.when.at <= until) {
                booked += booking.booked_seats().count();
                booking.booked_seats().for_each(|seat| drawing.append_bars(&[seat], &mut path));
            }

            let says = self.count_with_unit("seats", booked);
            // Each picture of the hall reuses the SVG shapes of the earlier ones.
            let shapes = html! {
                @if frame == 1 { path id="free" class="free" d=(free) {} } @else { use href="#free" {} }
                @for nth in 1..frame { use href={ "#sold-" (nth) } {} }
                path id={ "sold-" (frame) } class="sold" d=(path) {}
            };
            html! { li { (drawing.svg(&says, shapes)) b { (self.clock.time(until)) } " " small { (says) } } }
        });

        let title = t!(self, "film-title", showing = self.showing_name(at));
        figure(&title, &t!(self, "film-caption"), html! { ol.film { @for frame in frames { (frame) } } })
    }
}
