//! SVG chart helpers. Shapes are drawn in a nested SVG in data units (hundredths of a second, and counts),
//! which is stretched to fit. Text is placed outside it by percentage, so that it is not stretched.

use maud::{Markup, html};
use usher_events::time::Timestamp;

use crate::formatting::TimeFormatter;

/// Formats an SVG coordinate with at most one decimal.
pub(super) fn format_coordinate(value: f64) -> String {
    let text = format!("{value:.1}");
    text.strip_suffix(".0").map(ToOwned::to_owned).unwrap_or(text)
}

/// A chart's horizontal time axis, in hundredths of a second since the opening.
#[derive(Debug, Clone, Copy)]
pub(super) struct TimeAxis {
    pub(super) from: f64,
    pub(super) to: f64,
    opened_at: Timestamp,
}

/// The candidate intervals between time axis labels, in seconds.
const TICK_STEPS_S: [i64; 17] =
    [1, 2, 5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 7_200, 21_600, 43_200, 86_400, 604_800, 2_592_000];
const SECONDS_PER_DAY: i64 = 86_400;
/// The minimum axis width: ten seconds, in hundredths of a second.
const MIN_AXIS_WIDTH: f64 = 1_000.0;

impl TimeAxis {
    pub(super) fn new(opened: Timestamp, from: Timestamp, to: Timestamp) -> Self {
        let from = ms_to_centiseconds(from.ms_since(opened));
        let to = ms_to_centiseconds(to.ms_since(opened));
        Self { from, to: to.max(from + MIN_AXIS_WIDTH), opened_at: opened }
    }

    /// Shortens the axis to end shortly after the 99th percentile of `times`.
    pub(super) fn trimmed_to(self, times: impl Iterator<Item = Timestamp>) -> Self {
        let mut times: Vec<Timestamp> = times.collect();
        times.sort_unstable();
        let last = times.get(times.len() * 99 / 100).map_or(self.to, |last| self.x_of(*last));
        let to = (last + (last - self.from) / 20.0)
            .clamp(self.from + MIN_AXIS_WIDTH, self.to.max(self.from + MIN_AXIS_WIDTH));
        Self { to, ..self }
    }

    pub(super) fn width(&self) -> f64 {
        self.to - self.from
    }

    /// Returns the x coordinate of a time.
    pub(super) fn x_of(&self, time: Timestamp) -> f64 {
        ms_to_centiseconds(time.ms_since(self.opened_at))
    }

    /// Returns the time at the right end of the axis.
    pub(super) fn end(&self) -> Timestamp {
        Timestamp(self.opened_at.0 + centiseconds_to_ms(self.to))
    }

    pub(super) fn contains(&self, time: Timestamp) -> bool {
        (self.from..=self.to).contains(&self.x_of(time))
    }

    /// The position of a time, from 0 at the left edge to 1 at the right edge.
    pub(super) fn width_fraction_of(&self, time: Timestamp) -> f64 {
        (self.x_of(time) - self.from) / self.width()
    }

    /// Renders the nested SVG for a chart's shapes. `top` is its y position, and `high` is the top of its
    /// value axis.
    pub(super) fn plot_area(&self, top: u32, height: u32, high: f64, shapes: Markup) -> Markup {
        stretched_svg(top, height, [self.from, self.width(), high.max(1.0)], shapes)
    }

    /// Renders the time axis and its labels below a chart.
    pub(super) fn tick_labels(&self, y: u32, clock: &TimeFormatter) -> Markup {
        let width = centiseconds_to_ms(self.width()) / 1_000;
        // The number of labels that fit depends on their format: `20:27:26`, `20:27` or `2026-12-15`.
        let max_ticks = |step: i64| match step {
            ..60 => 7,
            60..SECONDS_PER_DAY => 9,
            _ => 4,
        };
        let step = TICK_STEPS_S.into_iter().find(|step| width / step <= max_ticks(*step));
        let step = step.unwrap_or((width / SECONDS_PER_DAY / 4 + 1) * SECONDS_PER_DAY);

        let begin = self.opened_at.0 + centiseconds_to_ms(self.from);
        let zone = clock.offset_s(self.opened_at) * 1_000;
        let first = (begin + zone).div_euclid(step * 1_000) * step * 1_000 - zone;
        let ticks = (0..=max_ticks(step) + 1).map(|nth| Timestamp(first + nth * step * 1_000));

        let tick = |nth: usize, at: Timestamp| {
            let text = match step {
                ..60 => clock.time(at),
                60..SECONDS_PER_DAY => clock.minute(at),
                _ => clock.day(at),
            };
            let anchor = match self.width_fraction_of(at) {
                ..0.05 => "start",
                0.95.. => "end",
                _ => "middle",
            };
            // Narrow screens show only every third label.
            let class = if nth.is_multiple_of(3) { "soft" } else { "soft wide" };
            label(self.width_fraction_of(at), y + 20, class, anchor, &text)
        };

        html! {
            line.base x1="0" x2="100%" y1=(y) y2=(y) {}
            @for (nth, at) in ticks.filter(|at| self.contains(*at)).enumerate() { (tick(nth, at)) }
        }
    }
}

#[allow(clippy::cast_precision_loss, reason = "durations are far below 2^52 ms")]
fn ms_to_centiseconds(ms: i64) -> f64 {
    (ms / 10) as f64
}

#[allow(clippy::cast_possible_truncation, reason = "durations fit in an i64 of milliseconds")]
fn centiseconds_to_ms(hundredths: f64) -> i64 {
    hundredths as i64 * 10
}

pub(super) fn format_percent(share: f64) -> String {
    format!("{:.2}%", share * 100.0)
}

/// Renders shapes in their own units, stretched to the chart's width.
pub(super) fn stretched_svg(top: u32, height: u32, [left, width, high]: [f64; 3], shapes: Markup) -> Markup {
    html! {
        svg y=(top) width="100%" height=(height) preserveAspectRatio="none"
            viewBox={ (format_coordinate(left)) " 0 " (format_coordinate(width)) " " (format_coordinate(high)) } { (shapes) }
    }
}

/// Renders a chart's outer SVG element, with a description for screen readers.
pub(super) fn plot(height: u32, label: &str, inside: Markup) -> Markup {
    html! { svg.plot height=(height) role="img" aria-label=(label) { (inside) } }
}

/// Renders text in a chart, at the fraction `share` of its width.
pub(super) fn label(share: f64, y: u32, class: &str, anchor: &str, says: &str) -> Markup {
    html! { text x=(format_percent(share)) y=(y) class=(class) text-anchor=(anchor) { (says) } }
}

/// Returns the SVG path of a step line, in which a count keeps its value until the next point.
pub(super) fn step_line_path(points: impl IntoIterator<Item = (f64, f64)>) -> String {
    let mut path = String::new();
    for (x, y) in points {
        let (across, down) = if path.is_empty() { ('M', ' ') } else { ('H', 'V') };
        path.push_str(&format!("{across}{}{down}{}", format_coordinate(x), format_coordinate(y)));
    }
    path
}

/// Returns the SVG path of the area between a step line and `floor`.
pub(super) fn area_path(points: &[(f64, f64)], floor: f64) -> String {
    let (Some(first), Some(last)) = (points.first(), points.last()) else { return String::new() };
    let around = [(first.0, floor)].into_iter().chain(points.iter().copied()).chain([(last.0, floor)]);
    step_line_path(around) + "z"
}

/// Returns an SVG path with a dot at each point.
pub(super) fn dots_path(points: impl IntoIterator<Item = (f64, f64)>) -> String {
    let mut path = String::new();
    for (x, y) in points {
        path.push_str(&format!("M{} {}h.1", format_coordinate(x), format_coordinate(y)));
    }
    path
}

/// Renders a `path` element with a CSS class, or nothing if the path is empty.
pub(super) fn path_element(class: &str, path: &str) -> Markup {
    html! { @if !path.is_empty() { path class=(class) d=(path) {} } }
}

/// Returns up to four round values below `max_value` at which to draw grid lines.
pub(super) fn grid_line_values(max_value: f64) -> Vec<f64> {
    let magnitude = 10_f64.powf((max_value.max(1.0) / 4.0).log10().floor());
    let step =
        [1.0, 2.0, 5.0, 10.0].into_iter().map(|by| by * magnitude).find(|step| max_value / step <= 4.5);
    let step = step.unwrap_or(max_value).max(1.0);
    (1..5).map(|nth| f64::from(nth) * step).filter(|at| *at < max_value).collect()
}
