//! Line charts and scatter plots as inline SVG.

use maud::{Markup, html};

/// The chart's width, in SVG units.
const WIDTH: f64 = 480.0;
const HEIGHT: f64 = 240.0;
/// The margins leave room for axis labels.
const MARGIN_LEFT: f64 = 58.0;
const MARGIN_RIGHT: f64 = 10.0;
const MARGIN_TOP: f64 = 10.0;
const MARGIN_BOTTOM: f64 = 28.0;

/// A named series of points. Its index in the chart determines its colour.
pub(super) struct Series {
    pub(super) name: &'static str,
    pub(super) points: Vec<(f64, f64)>,
}

/// A line chart or scatter plot.
pub(super) struct Chart {
    pub(super) title: &'static str,
    /// The unit of the vertical axis.
    pub(super) y_unit: &'static str,
    /// The unit of the horizontal axis.
    pub(super) x_unit: &'static str,
    pub(super) series: Vec<Series>,
    /// The name and value of a horizontal reference line, such as the capacity.
    pub(super) reference_line: Option<(&'static str, f64)>,
    /// Whether to draw dots instead of lines, with a diagonal where x equals y.
    pub(super) is_scatter: bool,
}

impl Chart {
    /// Renders the chart with its title and legend.
    pub(super) fn draw(&self) -> Markup {
        let all = || self.series.iter().flat_map(|series| &series.points);
        let max_x = all().map(|point| point.0).fold(0.0, f64::max);
        let high =
            all().map(|point| point.1).chain(self.reference_line.map(|level| level.1)).fold(0.0, f64::max);
        let (max_x, high) = if self.is_scatter { (max_x.max(high), max_x.max(high)) } else { (max_x, high) };
        let (x, y) = (
            Axis::new(max_x, MARGIN_LEFT, WIDTH - MARGIN_RIGHT),
            Axis::new(high, HEIGHT - MARGIN_BOTTOM, MARGIN_TOP),
        );
        let point =
            |(across, up): (f64, f64)| format!("{:.1} {:.1}", x.position_of(across), y.position_of(up));

        html! {
            figure {
                figcaption {
                    h3 { (self.title) }
                    p.legend {
                        @for (at, series) in self.series.iter().enumerate() {
                            span { i class={ "c" (at) } {} (series.name) } " "
                        }
                        @if let Some((name, _)) = self.reference_line { span { i.level {} (name) } }
                    }
                }
                svg viewBox=(format!("0 0 {WIDTH} {HEIGHT}")) role="img" aria-label=(self.title) {
                    (self.axes(&x, &y))
                    @if self.is_scatter {
                        path.level d={ "M" (point((0.0, 0.0))) "L" (point((x.max_value, x.max_value))) } {}
                    }
                    @if let Some((_, level)) = self.reference_line {
                        path.level d={ "M" (point((0.0, level))) "L" (point((x.max_value, level))) } {}
                    }
                    @for (at, series) in self.series.iter().enumerate() {
                        @let points = series.points.iter().copied().map(point);
                        @if self.is_scatter {
                            path class={ "dots c" (at) } d={ @for dot in points { "M" (dot) "h0" } } {}
                        } @else {
                            path class={ "line c" (at) }
                                d={ @for (nth, to) in points.enumerate() { (if nth == 0 { "M" } else { "L" }) (to) } } {}
                        }
                    }
                }
            }
        }
    }

    fn axes(&self, x: &Axis, y: &Axis) -> Markup {
        html! {
            @for value in y.ticks() {
                @let at = y.position_of(value);
                path.grid d=(format!("M{MARGIN_LEFT} {at:.1}H{}", WIDTH - MARGIN_RIGHT)) {}
                text.y x=(MARGIN_LEFT - 6.0) y=(format!("{:.1}", at + 4.0)) {
                    (format_tick(value)) @if value >= y.max_value { (self.y_unit) }
                }
            }
            @for value in x.ticks() {
                @let is_last = value >= x.max_value;
                text.x.last[is_last] x=(format!("{:.1}", x.position_of(value))) y=(HEIGHT - 8.0) {
                    (format_tick(value)) @if is_last { (self.x_unit) }
                }
            }
        }
    }
}

/// A chart axis that runs from 0 to a round number.
struct Axis {
    max_value: f64,
    tick_step: f64,
    start_coordinate: f64,
    end_coordinate: f64,
}

impl Axis {
    /// Creates an axis for values up to `high`, drawn between the coordinates `from` and `to`.
    fn new(high: f64, from: f64, to: f64) -> Self {
        let rough = (high / 4.0).max(0.25);
        let unit = 10f64.powf(rough.log10().floor());
        let step =
            [1.0, 2.0, 2.5, 5.0, 10.0].into_iter().map(|times| times * unit).find(|step| *step >= rough);
        let step = step.unwrap_or(rough);
        Self {
            max_value: (high / step).ceil().max(1.0) * step,
            tick_step: step,
            start_coordinate: from,
            end_coordinate: to,
        }
    }

    fn position_of(&self, value: f64) -> f64 {
        self.start_coordinate
            + (self.end_coordinate - self.start_coordinate) * (value / self.max_value).clamp(0.0, 1.0)
    }

    fn ticks(&self) -> impl Iterator<Item = f64> {
        let step = self.tick_step;
        let end = self.max_value;
        (0..=10u32).map(move |nth| f64::from(nth) * step).take_while(move |value| *value <= end * 1.000_1)
    }
}

/// Formats an axis label compactly, such as `25k` or `1.5M`.
fn format_tick(value: f64) -> String {
    let trimmed = |value: f64, suffix: &str| {
        let text = format!("{value:.2}");
        format!("{}{suffix}", text.trim_end_matches('0').trim_end_matches('.'))
    };
    match value {
        value if value >= 1_000_000.0 => trimmed(value / 1_000_000.0, "M"),
        value if value >= 10_000.0 => trimmed(value / 1_000.0, "k"),
        value => trimmed(value, ""),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ticks(high: f64) -> Vec<String> {
        Axis::new(high, 0.0, 100.0).ticks().map(format_tick).collect()
    }

    #[test]
    fn axis_ticks_are_round_numbers_that_cover_the_maximum() {
        assert_eq!(ticks(0.0), ["0", "0.25"]);
        assert_eq!(ticks(7.0), ["0", "2", "4", "6", "8"]);
        assert_eq!(ticks(100_000.0), ["0", "25k", "50k", "75k", "100k"]);
        assert_eq!(ticks(1_230_000.0), ["0", "500k", "1M", "1.5M"]);
    }

    #[test]
    fn chart_points_are_scaled_into_the_plot_area() {
        let points = vec![(0.0, 3.0), (10.0, 700.0), (20.0, 0.0)];
        let series = vec![Series { name: "waiting", points }];
        let level = Some(("capacity", 900.0));
        let chart = Chart {
            title: "The line",
            y_unit: "",
            x_unit: " s",
            series,
            reference_line: level,
            is_scatter: false,
        };
        let drawn = chart.draw().into_string();
        assert!(
            drawn.contains("<path class=\"line c0\" d=\"M58.0 211.4L264.0 70.6L470.0 212.0\">"),
            "{drawn}"
        );
    }
}
