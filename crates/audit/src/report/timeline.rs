//! The course of the sale: arrivals, admissions, seats sold and staff actions over time.

use std::collections::BTreeSet;

use maud::{Markup, html};
use usher_events::event::TicketState;
use usher_events::time::Timestamp;

use super::drawing::Drawing;
use super::plot::{Axis, area, label, line, percent, plot, shape};
use super::staff_actions::by_staff;
use super::{Page, figure};
use crate::history::{Act, Booking, How, Moment, Stock};

/// Staff actions share one badge for each of this many equal parts of the axis. A badge fits its part even on
/// a phone, and the words are in a legend, so labels cannot overlap.
const SLOTS: u32 = 8;
/// The most vertical lines for staff actions.
const LINES: f64 = 200.0;
/// As many points as a line has at most.
const POINTS: usize = 240;
/// So many pictures of one hall.
const FRAMES: i64 = 6;
/// A hall with more seats is too large for a small picture.
const SMALL: usize = 3_000;

/// How many people were what, from a moment on.
#[derive(Debug, Clone, Copy, Default)]
struct People {
    came: u32,
    /// Gave up, or had their turn without coming in.
    went: u32,
    /// Were called at least once.
    called: u32,
    /// Are called or inside.
    choosing: u32,
}

#[allow(clippy::cast_precision_loss, reason = "millions")]
fn float(count: i64) -> f64 {
    count as f64
}

/// Some of many points, with the first and the last one.
fn some<T: Copy>(all: &[T]) -> Vec<T> {
    let every = all.len().div_ceil(POINTS).max(1);
    let mut some: Vec<T> = all.iter().copied().step_by(every).collect();
    some.extend(all.last().copied().filter(|_| !(all.len() - 1).is_multiple_of(every)));
    some
}

impl Page<'_> {
    /// When nearly everything happened: a few who came days before are not drawn.
    pub(super) fn axis(&self) -> Axis {
        let steps = &self.history.steps;
        let at = |part: usize| steps.get((steps.len() * part / 1_000).min(steps.len().saturating_sub(1)));
        let (Some(first), Some(last)) = (at(3), at(997)) else {
            return Axis::new(self.opened, self.opened, self.history.last.0.at);
        };
        let from = first.when.at.min(self.opened);
        let last = last.when.at.max(self.figures.sold_out_at.unwrap_or_default());
        let margin = last.ms_since(from) / 30;
        Axis::new(self.opened, from, Timestamp(last.0 + margin))
    }

    fn people(&self) -> Vec<(Timestamp, People)> {
        let mut states = vec![(TicketState::Lobby, false); self.history.visitors.len()];
        let (mut now, mut series): (People, Vec<(Timestamp, People)>) = (People::default(), Vec::new());
        for step in &self.history.steps {
            let (before, called) = &mut states[step.visitor as usize];
            let chooses = |state: TicketState| matches!(state, TicketState::Admitted | TicketState::Inside);
            now.came += u32::from(step.how == How::Joined);
            if step.how == How::Admitted && !std::mem::replace(called, true) {
                now.called += 1;
            }
            now.went += u32::from(step.became.is_final() && !before.is_final() && !*called);
            now.choosing = now.choosing + u32::from(chooses(step.became)) - u32::from(chooses(*before));
            *before = step.became;
            match series.last_mut().filter(|(at, _)| *at == step.when.at) {
                Some((_, last)) => *last = now,
                None => series.push((step.when.at, now)),
            }
        }
        series
    }

    pub(super) fn timeline(&self) -> Markup {
        if self.history.visitors.is_empty() {
            return html! {};
        }
        let axis = self.axis();
        let mut people: Vec<(Timestamp, People)> =
            self.people().into_iter().filter(|(at, _)| axis.has(*at)).collect();
        people.extend(people.last().map(|(_, last)| (axis.end(), *last)));
        let all = f64::from(people.last().map_or(0, |(_, now)| now.came));
        let line_of = |of: &dyn Fn(&People) -> u32| -> Vec<(f64, f64)> {
            some(&people).iter().map(|(at, now)| (axis.at(*at), all - f64::from(of(now)))).collect()
        };
        let bottom = if self.has_seats() { 498 } else { 348 };
        let (marks, legend) = self.marks(&axis, bottom);
        let (came, called) = (self.figures.came, self.figures.called);
        let chart = html! {
            (axis.inner(62, 190, all, html! {
                (shape("went", &area(&line_of(&|now| now.came), all)))
                (shape("wait", &area(&line_of(&|now| now.came.saturating_sub(now.went)), all)))
                (shape("in", &area(&line_of(&|now| now.called), all)))
                (shape("line", &line(line_of(&|now| now.came))))
            }))
            (self.inside(&axis, &people))
            @if self.has_seats() { (self.sold(&axis)) }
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
            (axis.times(bottom, self.clock))
        };
        let answer = t!(self, "evening-answer", came = self.n("visitors", came), called = called);
        self.section(
            "evening",
            &answer,
            html! {
                (plot(bottom + 24, &t!(self, "evening-chart"), chart))
                (legend)
                p.note { (t!(self, "evening-note")) }
                (self.film())
            },
        )
    }

    /// The marks of staff actions, and their legend.
    fn marks(&self, axis: &Axis, bottom: u32) -> (Markup, Markup) {
        let acts: Vec<(usize, &Act)> =
            (1..).zip(by_staff(self.history)).filter(|(_, act)| axis.has(act.when.at)).collect();
        let slots = f64::from(SLOTS);
        let slot = |act: &Act| (axis.share(act.when.at) * slots).floor().min(slots - 1.0);
        let (mut marks, mut legend) = (Vec::new(), Vec::new());
        for group in acts.chunk_by(|one, next| slot(one.1) == slot(next.1)) {
            let (first, last) = (group[0].0, group[group.len() - 1].0);
            let x = percent((slot(group[0].1) + 0.5) / slots);
            let mut lines: Vec<_> = group
                .iter()
                .map(|(_, act)| percent((axis.share(act.when.at) * LINES).round() / LINES))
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
            let kinds: BTreeSet<_> =
                group.iter().map(|(_, act)| t!(self, "act-kind", kind = act.event.kind())).collect();
            legend.push(html! {
                li { b.badge { (first) @if last > first { "–" (last) } }
                    " " (Vec::from_iter(kinds).join(", ")) }
            });
        }
        let legend = html! { @if !legend.is_empty() { ul.legend { @for item in legend { (item) } } } };
        (html! { @for mark in marks { (mark) } }, legend)
    }

    /// How many were admitted or inside, under the capacity.
    fn inside(&self, axis: &Axis, people: &[(Timestamp, People)]) -> Markup {
        let limits: Vec<(Timestamp, u32)> =
            self.history.policies().map(|(from, policy)| (from.at, policy.capacity)).collect();
        let most = people.iter().map(|(_, now)| now.choosing).max().unwrap_or(0);
        // A capacity far above the actual numbers would flatten the chart.
        let near = limits.iter().map(|(_, limit)| *limit).filter(|limit| *limit <= most * 4).max();
        let high = f64::from(near.unwrap_or(0).max(most).max(1));
        let inside: Vec<(f64, f64)> =
            some(people).iter().map(|(at, now)| (axis.at(*at), high - f64::from(now.choosing))).collect();
        let mut limit = String::new();
        for (at, (from, capacity)) in limits.iter().enumerate() {
            let until = limits.get(at + 1).map_or(axis.to, |(next, _)| axis.at(*next)).min(axis.to);
            let (from, y) = (axis.at(*from).max(axis.from), high - f64::from(*capacity));
            if from < until && y >= 0.0 {
                limit += &line([(from, y), (until, y)]);
            }
        }
        axis.inner(288, 60, high, html! { (shape("wait", &area(&inside, high))) (shape("limit", &limit)) })
    }

    /// Seats that were held and sold.
    fn sold(&self, axis: &Axis) -> Markup {
        let mut stock: Vec<Stock> =
            self.history.stock(None).into_iter().filter(|stock| axis.has(stock.when.at)).collect();
        let end = Moment { at: axis.end(), offset: 0 };
        stock.extend(stock.last().map(|last| Stock { when: end, ..*last }));
        let high = float(stock.iter().map(|stock| stock.for_sale).max().unwrap_or(1).max(1));
        let points = |of: &dyn Fn(&Stock) -> i64| -> Vec<(f64, f64)> {
            some(&stock).iter().map(|now| (axis.at(now.when.at), high - float(of(now)))).collect()
        };
        axis.inner(
            388,
            110,
            high,
            html! {
                (shape("wait", &area(&points(&|now| now.sold + now.held), high)))
                (shape("in", &area(&points(&|now| now.sold), high)))
            },
        )
    }

    /// How the largest hall that fits a small picture filled.
    fn film(&self) -> Markup {
        let sales = &self.history.sales;
        let small =
            (0_u32..).zip(&self.history.halls.showings).filter(|(_, shown)| shown.hall.seats.len() <= SMALL);
        let Some((at, shown)) =
            small.max_by_key(|(at, shown)| (shown.hall.seats.len(), std::cmp::Reverse(*at)))
        else {
            return html! {};
        };
        let stands = |it: &&Booking| sales.hold_of(it.hold).showing == at && it.kept().next().is_some();
        let bookings: Vec<&Booking> = sales.bookings.iter().filter(stands).collect();
        let [first, .., last] = bookings[..] else { return html! {} };
        let drawing = Drawing::of(&shown.hall);
        let mut free = String::new();
        (0..).take(shown.hall.seats.len()).for_each(|seat| drawing.bars(&[seat], &mut free));
        let (mut booked, mut next) = (0, bookings.iter().peekable());
        let frames = (1..=FRAMES).map(|frame| {
            let until = Timestamp(first.when.at.0 + last.when.at.ms_since(first.when.at) * frame / FRAMES);
            let mut path = String::new();
            while let Some(booking) = next.next_if(|booking| booking.when.at <= until) {
                booked += booking.kept().count();
                booking.kept().for_each(|seat| drawing.bars(&[seat], &mut path));
            }
            let says = self.n("seats", booked);
            // Later frames reuse the shapes of earlier ones.
            let shapes = html! {
                @if frame == 1 { path id="free" class="free" d=(free) {} } @else { use href="#free" {} }
                @for nth in 1..frame { use href={ "#sold-" (nth) } {} }
                path id={ "sold-" (frame) } class="sold" d=(path) {}
            };
            html! { li { (drawing.svg(&says, shapes)) b { (self.clock.time(until)) } " " small { (says) } } }
        });
        let title = t!(self, "film-title", showing = self.showing(at));
        figure(&title, &t!(self, "film-caption"), html! { ol.film { @for frame in frames { (frame) } } })
    }
}
