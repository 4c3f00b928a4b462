//! Charts: shapes stand in an inner drawing, in hundredths of a second and counts, and are
//! stretched. Letters stand outside of it, in per cents, and are not.

use usher_events::time::Timestamp;

use crate::words::Clock;

/// A number with as many digits as can be seen.
pub(super) fn number(value: f64) -> String {
    let text = format!("{value:.1}");
    text.strip_suffix(".0").map(ToOwned::to_owned).unwrap_or(text)
}

/// What is drawn from left to right: hundredths of a second from the opening.
#[derive(Debug, Clone, Copy)]
pub(super) struct Axis {
    pub(super) from: f64,
    pub(super) to: f64,
    opened: Timestamp,
}

/// The steps that people read times in, in seconds.
const STEPS: [i64; 17] =
    [1, 2, 5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 7_200, 21_600, 43_200, 86_400, 604_800, 2_592_000];
const DAY_S: i64 = 86_400;
/// Ten seconds.
const SHORTEST: f64 = 1_000.0;
/// As many labels as there is room for.
const LABELS: i64 = 12;

impl Axis {
    pub(super) fn new(opened: Timestamp, from: Timestamp, to: Timestamp) -> Self {
        let (from, to) = (hundredths(from.ms_since(opened)), hundredths(to.ms_since(opened)));
        Self { from, to: to.max(from + SHORTEST), opened }
    }

    /// The same, but no longer than nearly all of these times take.
    pub(super) fn until(self, times: impl Iterator<Item = Timestamp>) -> Self {
        let mut times: Vec<Timestamp> = times.collect();
        times.sort_unstable();
        let last = times.get(times.len() * 99 / 100).map_or(self.to, |last| self.at(*last));
        let to =
            (last + (last - self.from) / 20.0).clamp(self.from + SHORTEST, self.to.max(self.from + SHORTEST));
        Self { to, ..self }
    }

    pub(super) fn width(&self) -> f64 {
        self.to - self.from
    }

    /// Where a time is in the drawing.
    pub(super) fn at(&self, time: Timestamp) -> f64 {
        hundredths(time.ms_since(self.opened))
    }

    /// The time at the right end.
    pub(super) fn end(&self) -> Timestamp {
        Timestamp(self.opened.0 + milliseconds(self.to))
    }

    pub(super) fn has(&self, time: Timestamp) -> bool {
        (self.from..=self.to).contains(&self.at(time))
    }

    /// Where a time is on the page.
    pub(super) fn percent(&self, time: Timestamp) -> String {
        format!("{:.2}%", (self.at(time) - self.from) * 100.0 / self.width())
    }

    /// An inner drawing from `top` to `bottom` of the chart, in which `high` is
    /// the greatest count.
    pub(super) fn inner(&self, top: u32, height: u32, high: f64, shapes: &str) -> String {
        let (from, width, high) = (number(self.from), number(self.width()), number(high.max(1.0)));
        format!(
            "<svg y=\"{top}\" width=\"100%\" height=\"{height}\" viewBox=\"{from} 0 {width} {high}\" \
             preserveAspectRatio=\"none\">{shapes}</svg>\n"
        )
    }

    /// The line below a chart, with times as people read them.
    pub(super) fn times(&self, y: u32, clock: &Clock) -> String {
        #[allow(clippy::cast_possible_truncation, reason = "years in seconds")]
        let width = self.width() as i64 / 100;
        let step = STEPS.into_iter().find(|step| width / step <= LABELS).unwrap_or(STEPS[16]);
        let begin = self.opened.0 + milliseconds(self.from);
        let zone = clock.offset_s(self.opened) * 1_000;
        let first = (begin + zone).div_euclid(step * 1_000) * step * 1_000 - zone;
        let mut out = format!("<line class=\"base\" x1=\"0\" x2=\"100%\" y1=\"{y}\" y2=\"{y}\"/>\n");
        let ticks =
            (0..=LABELS + 1).map(|nth| Timestamp(first + nth * step * 1_000)).filter(|at| self.has(*at));
        for (nth, at) in ticks.enumerate() {
            let label = match step {
                ..60 => clock.time(at),
                60..DAY_S => clock.minute(at),
                _ => clock.day(at),
            };
            let place = (self.at(at) - self.from) / self.width();
            // Here it would cover the one before.
            if (0.95..0.995).contains(&place) {
                continue;
            }
            let anchor = if place < 0.02 {
                "start"
            } else if place > 0.98 {
                "end"
            } else {
                "middle"
            };
            let class = if nth % 3 == 0 { "soft" } else { "soft wide" };
            let x = self.percent(at);
            out += &self::label(&x, y + 20, class, anchor, &label);
        }
        out
    }
}

#[allow(clippy::cast_precision_loss, reason = "years in milliseconds")]
fn hundredths(ms: i64) -> f64 {
    (ms / 10) as f64
}

#[allow(clippy::cast_possible_truncation, reason = "years in milliseconds")]
fn milliseconds(hundredths: f64) -> i64 {
    hundredths as i64 * 10
}

/// A chart of its own.
pub(super) fn plot(height: u32, label: &str, inside: &str) -> String {
    format!("<svg class=\"plot\" height=\"{height}\" role=\"img\" aria-label=\"{label}\">\n{inside}</svg>\n")
}

/// Text in a chart.
pub(super) fn label(x: &str, y: u32, class: &str, anchor: &str, says: &str) -> String {
    format!("<text x=\"{x}\" y=\"{y}\" class=\"{class}\" text-anchor=\"{anchor}\">{says}</text>\n")
}

/// A line through points.
pub(super) fn line(points: impl IntoIterator<Item = (f64, f64)>) -> String {
    let mut path = String::new();
    for (x, y) in points {
        let command = if path.is_empty() { 'M' } else { 'L' };
        path.push_str(&format!("{command}{} {}", number(x), number(y)));
    }
    path
}

/// The area between a line and `floor`.
pub(super) fn area(points: &[(f64, f64)], floor: f64) -> String {
    let (Some(first), Some(last)) = (points.first(), points.last()) else { return String::new() };
    let around = [(first.0, floor)].into_iter().chain(points.iter().copied()).chain([(last.0, floor)]);
    line(around) + "z"
}

/// A dot for each point.
pub(super) fn dots(points: impl IntoIterator<Item = (f64, f64)>) -> String {
    let mut path = String::new();
    for (x, y) in points {
        path.push_str(&format!("M{} {}h.1", number(x), number(y)));
    }
    path
}

/// A shape of a class; none if there is nothing to draw.
pub(super) fn shape(class: &str, path: &str) -> String {
    if path.is_empty() { String::new() } else { format!("<path class=\"{class}\" d=\"{path}\"/>") }
}

/// The counts that a chart has lines for.
pub(super) fn rules(most: f64) -> Vec<f64> {
    let magnitude = 10_f64.powf((most.max(1.0) / 4.0).log10().floor());
    let step = [1.0, 2.0, 5.0, 10.0].into_iter().map(|by| by * magnitude).find(|step| most / step <= 4.5);
    let step = step.unwrap_or(most).max(1.0);
    (1..5).map(|nth| f64::from(nth) * step).filter(|at| *at < most).collect()
}
