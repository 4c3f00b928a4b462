//! Whether the order was kept, and whether the draw was fair.

use maud::{Markup, html};
use usher_events::event::{DrawHeld, Event, OpeningScheduled};
use usher_events::ids::Hash;
use usher_events::time::Timestamp;

use super::plot::{Axis, dots, label, number, plot, rules, shape};
use super::{Page, ROWS, code};
use crate::history::How;
use crate::referee::Rule;
use crate::words::count;

/// More dots than these are one grey cloud.
const DOTS: usize = 2_000;

/// Every so many are drawn.
fn every(all: usize) -> usize {
    all.div_ceil(DOTS).max(1)
}

/// Somebody who was let in, and when their turn was.
struct Call {
    number: u32,
    at: Timestamp,
    turn: Timestamp,
    missed: bool,
}

#[allow(clippy::cast_precision_loss, reason = "millions")]
fn average(numbers: &[u32]) -> f64 {
    numbers.iter().map(|number| f64::from(*number)).sum::<f64>() / numbers.len().max(1) as f64
}

impl Page<'_> {
    /// Queue numbers up to `most` against time, with grid lines.
    #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "pixels and queue numbers")]
    fn scatter(&self, about: &str, axis: &Axis, (most, height): (f64, u32), shapes: Markup) -> Markup {
        let rules = rules(most);
        let across =
            |rule: &f64| format!("M{} {}H{}", number(axis.from), number(most - rule), number(axis.to));
        let grid: String = rules.iter().map(across).collect();
        plot(
            height + 34,
            &t!(self, about),
            html! {
                (axis.inner(10, height, most, html! { (shape("rule", &grid)) (shapes) }))
                @for rule in &rules {
                    @let y = 6 + ((most - rule) / most * f64::from(height)) as u32;
                    (label(0.0, y, "soft halo", "start",
                        &t!(self, "queue-number", list = count(*rule as u64))))
                }
                (axis.times(height + 10, self.clock))
            },
        )
    }

    fn calls(&self) -> Vec<Call> {
        let mut missed = vec![false; self.history.visitors.len()];
        // When each number could be called first: once a greater one, or it, was.
        let (mut calls, mut reached): (Vec<Call>, Vec<(u32, Timestamp)>) = (Vec::new(), Vec::new());
        for step in &self.history.steps {
            let visitor = step.visitor as usize;
            missed[visitor] |= step.how == How::Missed;
            if step.how != How::Admitted {
                continue;
            }
            let (number, at) = (self.history.visitors[visitor].number, step.when.at);
            if reached.last().is_none_or(|(last, _)| *last < number) {
                reached.push((number, at));
            }
            let turn = reached.partition_point(|(last, _)| *last < number);
            let turn = reached.get(turn).map_or(at, |(_, turn)| *turn);
            calls.push(Call { number, at, turn, missed: missed[visitor] });
        }
        calls
    }

    pub(super) fn order(&self) -> Markup {
        let calls = self.calls();
        let (Some(first), Some(last)) = (calls.first(), calls.last()) else { return html! {} };
        let axis = Axis::new(self.opened, first.at.min(self.opened), last.at);
        let most = f64::from(calls.iter().map(|call| call.number).max().unwrap_or(1).max(1));
        let late = |call: &&Call| call.at > call.turn;
        let point = |call: &Call| (axis.at(call.at), most - f64::from(call.number));
        let drawn = every(calls.len());
        let some = || calls.iter().step_by(drawn);
        let tail = |call: &Call| {
            let y = number(most - f64::from(call.number));
            format!("M{} {y}H{}", number(axis.at(call.turn)), number(axis.at(call.at)))
        };
        let tails =
            |missed: bool| some().filter(late).filter(|it| it.missed == missed).map(tail).collect::<String>();
        let shapes = html! {
            (shape("tail", &tails(false))) (shape("tail missed", &tails(true)))
            (shape("dot", &dots(some().map(point))))
        };
        let later = calls.iter().filter(late).count();
        let missed = calls.iter().filter(late).filter(|call| call.missed).count();
        self.section(
            "order",
            &self.answer(Rule::Order),
            html! {
                p {
                    (t!(self, "order-text", all = calls.len(), in_turn = calls.len() - later))
                    // If the order was broken, absence does not explain every delay.
                    @if later > 0 && self.held(Rule::Order) {
                        " " (t!(self, "order-late", away = later - missed, missed = missed))
                    }
                }
                (self.scatter("order-chart", &axis, (most, 470), shapes))
                (self.sampled(drawn))
            },
        )
    }

    fn sampled(&self, every: usize) -> Markup {
        html! { @if every > 1 { p.note { (t!(self, "chart-sampled", n = every)) } } }
    }

    pub(super) fn draw(&self) -> Markup {
        let (Some(Event::DrawHeld(draw)), Some(announced)) =
            (self.history.drawn.as_deref(), self.history.announced())
        else {
            return html! {};
        };
        let answer = match self.held(Rule::Draw) {
            true if self.figures.totals.drawn == 0 => return html! {},
            true if !self.figures.beacon => t!(self, "draw-without-beacon"),
            _ => self.answer(Rule::Draw),
        };
        let visitors: Vec<_> = self.history.visitors.iter().filter(|visitor| visitor.number > 0).collect();
        let axis = self.axis().until(visitors.iter().map(|visitor| visitor.joined.at));
        let most = f64::from(visitors.iter().map(|visitor| visitor.number).max().unwrap_or(1));
        let drawn = every(visitors.len());
        let some = visitors.iter().step_by(drawn).filter(|visitor| axis.has(visitor.joined.at));
        let points = some.map(|visitor| (axis.at(visitor.joined.at), most - f64::from(visitor.number)));
        self.section(
            "draw",
            &answer,
            html! {
                p { (t!(self, "draw-text")) @if let Some(chance) = self.by_chance() { " " (chance) } }
                (self.scatter("draw-chart", &axis, (most, 330), shape("dot fine", &dots(points))))
                (self.sampled(drawn))
                (self.published(draw, announced))
                p { (t!(self, "draw-verify")) }
                pre { code { "usher verify-draw https://.../v1/openings/" (self.figures.opening) } }
            },
        )
    }

    /// The numbers of the first and the last to join the lobby, compared with pure chance.
    fn by_chance(&self) -> Option<String> {
        let lobby = self.history.steps.iter().filter(|step| step.how == How::Drawn);
        let mut lobby: Vec<_> = lobby.map(|step| &self.history.visitors[step.visitor as usize]).collect();
        lobby.sort_by_key(|visitor| visitor.joined);
        let numbers: Vec<u32> = lobby.iter().map(|visitor| visitor.number).collect();
        let part = Some(numbers.len() / 6).filter(|part| *part >= 10)?;
        let (early, late) = (average(&numbers[..part]), average(&numbers[numbers.len() - part..]));
        #[allow(clippy::cast_precision_loss, reason = "millions")]
        let (all, some) = (numbers.len() as f64, part as f64);
        // Two standard deviations of the mean of a sample without replacement.
        let spread = ((all + 1.0) * (all - some) / (12.0 * some)).sqrt() * 2.0;
        let [early, late, mean, spread] = [early, late, (all + 1.0) / 2.0, spread].map(f64::round);
        Some(t!(self, "draw-chance", part = part, early = early, late = late, mean = mean, spread = spread))
    }

    /// The values that decide the draw.
    fn published(&self, draw: &DrawHeld, announced: &OpeningScheduled) -> Markup {
        let mut rows = vec![(announced.at, t!(self, "draw-commitment"), announced.seed_commitment)];
        if let Some(lobby) = self.lobby() {
            rows.push((
                lobby.at,
                t!(self, "draw-lobby", tickets = self.n("tickets", lobby.count)),
                lobby.cohort_root,
            ));
        }
        if let (Some(named), Some(value)) = (&announced.beacon, &draw.beacon) {
            let says = t!(self, "draw-beacon", round = value.round, source = value.source.as_str());
            rows.push((named.round_at, says, value.randomness));
        }
        rows.push((draw.at, t!(self, "draw-seed"), draw.seed));
        let row = |(at, what, value): &(Timestamp, String, Hash)| {
            html! {
                th scope="row" { (self.time(*at)) } td { (what) } td { (code(value)) }
            }
        };
        self.table("rows", &["when", "event", "value"], ROWS, rows.iter(), row)
    }
}
