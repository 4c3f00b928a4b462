//! The report as a self-contained page without scripts.

use maud::{DOCTYPE, Markup, PreEscaped, html};

use super::chart::{Chart, Series};
use super::text::display_name;
use super::{EstimateAccuracy, GroupResults, Report, RequestStats, ResourceUsage, Verdict};
use crate::tally::{Quantiles, SecondStats};

/// Maximum number of points in a chart line.
const MAX_LINE_POINTS: usize = 240;

/// Renders the report as an HTML page.
pub(crate) fn render_html(report: &Report) -> String {
    let title = format!("Rehearsal of {}", report.rehearsed.opening);
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'";
                title { (title) }
                style { (PreEscaped(include_str!("page.css"))) }
            }
            body {
                main {
                    h1 { (title) }
                    (parameters_section(report))
                    (verdict_section(&report.verdict))
                    @if !report.warnings.is_empty() {
                        section.verdict.none { p { "Requests failed" } @for warning in &report.warnings { p { (warning) } } }
                    }
                    (key_figures(report))
                    @if let Some(got) = &report.shares { (group_results_section(got)) }
                    h2 { "Timeline" }
                    div.charts { @for chart in charts(report) { (chart.draw()) } }
                    (latency_section(report))
                    @if let Some(pages) = &report.pages { p.soft { (pages.summary()) } }
                    @if let Some(accuracy) = &report.estimates { (estimates_section(accuracy)) }
                    div.columns { (outcomes_section(report)) (refusals_section(&report.requests)) (resource_section(&report.load)) }
                }
            }
        }
    };
    page.into_string()
}

fn parameters_section(report: &Report) -> Markup {
    let parameters = &report.rehearsed;
    html! {
        p.soft {
            (format_count(parameters.visitors.into())) " visitors, seed " (parameters.seed) ", "
            (parameters.at.as_deref().unwrap_or("on a temporary server"))
            "; started " (parameters.began) " and took " (format!("{:.0}", parameters.took_s)) " s. "
            "Arrivals over " (parameters.over_s) " s, capacity " (format_count(parameters.capacity.into())) ", "
            (format_count(parameters.per_minute.into())) " admissions a minute, " (format_count(parameters.seats.into())) " seats, "
            "bookings confirmed by " (if parameters.merchant_confirms { "merchants" } else { "visitors" })
            ". usher " (report.usher) "."
        }
        @for note in &parameters.notes { p { b { "Note:" } " " (note) } }
    }
}

fn verdict_section(verdict: &Verdict) -> Markup {
    let Some(held) = verdict.held else {
        return html! { section.verdict.none { p { "No verdict" } p { "The rules were not checked, " (verdict.source) } } };
    };

    html! {
        section.verdict.held[held].broken[!held] {
            p { @if held { "Every rule held" } @else { "A rule was broken" } }
            ul.rules {
                @for rule in &verdict.rules {
                    @let times = rule.finding.broken;
                    li class=(if times == 0 { "held" } else { "broken" }) {
                        @match times {
                            0 => { b { "✓" } (rule.says) }
                            1 => { b { "✗" } (rule.says) ": broken once" }
                            _ => { b { "✗" } (rule.says) ": broken " (times) " times" }
                        }
                        @for example in &rule.finding.examples { code { (example) } }
                    }
                }
            }
            p.soft {
                "Checked against " (verdict.source) " by code that is independent of the writer: "
                (format_count(verdict.records)) " records (" (format_count(verdict.void)) " void), "
                (format_count(verdict.acknowledged)) " acknowledgements, at most "
                (format_count(verdict.totals.most_in_window.into())) " visitors admitted or inside at once."
            }
        }
    }
}

fn key_figures(report: &Report) -> Markup {
    let requests = &report.requests;
    let totals = &report.verdict.totals;
    let figure = |what: &str, value: String| html! { div { dt { (what) } dd { (value) } } };
    html! {
        dl.figures {
            (figure("responses", format_count(requests.answers)))
            (figure("peak responses per second", format_count(requests.most_per_s.into())))
            @if report.verdict.held.is_some() {
                (figure("entered the seat window", format_count(totals.entered)))
                (figure("seats booked", format_count(totals.booked)))
            }
            @if let Some(times) = report.admitted_to_entered {
                (figure("admission to entry, median", format_duration(times.p50_ms)))
            }
            @if let Some(estimates) = &report.estimates {
                (figure("waits within their estimate", format!("{:.0} %", estimates.all.within_percent)))
            }
            (figure("failed requests", format_count(requests.unanswered)))
        }
    }
}

fn heading_row(names: &[&str]) -> Markup {
    html! { tr { @for name in names { th { (name) } } } }
}

fn table_row(label: &str, cells: impl IntoIterator<Item = String>) -> Markup {
    html! { tr { td { (label) } @for cell in cells { td { (cell) } } } }
}

fn group_results_section(shares: &GroupResults) -> Markup {
    html! {
        h2 { "Who got what" }
        div.wide {
            table {
                tr { th { "group" } @for heading in shares.headings() { th { (heading) } } }
                @for (group, share) in &shares.groups { (table_row(&display_name(group), share.figures().map(format_count))) }
            }
        }
    }
}

fn charts(report: &Report) -> Vec<Chart> {
    let points = downsample(&report.seconds);
    let series = |name, of: fn(&SecondStats) -> f64| Series {
        name,
        points: points.iter().map(|second| (f64::from(second.at_s), of(second))).collect(),
    };
    let chart = |title, unit, series| Chart {
        title,
        y_unit: unit,
        x_unit: " s",
        series,
        reference_line: None,
        is_scatter: false,
    };

    let capacity = f64::from(report.rehearsed.capacity);
    let mut charts = vec![
        chart(
            "Queue",
            "",
            vec![
                series("in the lobby", |second| second.gauges.lobby.into()),
                series("waiting", |second| second.gauges.waiting.into()),
                series("away", |second| second.gauges.away.into()),
            ],
        ),
        Chart {
            reference_line: Some(("capacity", capacity)),
            ..chart(
                "Seat window",
                "",
                vec![
                    series("admitted or inside", |second| {
                        (second.gauges.admitted + second.gauges.inside).into()
                    }),
                    series("inside", |second| second.gauges.inside.into()),
                ],
            )
        },
        chart(
            "Responses per second",
            "",
            vec![
                series("all", |second| second.answers.into()),
                series("commands", |second| second.commands.into()),
                series("failures", |second| second.failures.into()),
            ],
        ),
        chart(
            "Latency",
            " ms",
            vec![series("p99", |second| second.p99_ms), series("median", |second| second.p50_ms)],
        ),
        chart(
            "Seats",
            "",
            vec![
                series("booked", |second| to_f64(second.gauges.seats.booked)),
                series("held", |second| to_f64(second.gauges.seats.held)),
            ],
        ),
    ];

    if let Some(estimates) = &report.estimates {
        let points = vec![Series { name: "one estimate", points: estimates.points.clone() }];
        let level = None;
        let title = "Estimated wait (x) and actual wait (y)";
        let along = " s";
        charts.push(Chart {
            title,
            y_unit: " s",
            x_unit: along,
            series: points,
            reference_line: level,
            is_scatter: true,
        });
    }

    if report.seconds.iter().any(|second| second.memory_mib.is_some()) {
        let memory = series("usher", |second| second.memory_mib.unwrap_or(0.0));
        charts.push(chart("Memory", " MiB", vec![memory]));
    }
    charts
}

#[allow(clippy::cast_precision_loss, reason = "seat counts are far below 2^52")]
fn to_f64(count: u64) -> f64 {
    count as f64
}

/// Reduces the per-second statistics to at most `MAX_LINE_POINTS` buckets, each with its last queue and seat
/// counts, mean rates and worst latencies.
fn downsample(seconds: &[SecondStats]) -> Vec<SecondStats> {
    let every = seconds.len().div_ceil(MAX_LINE_POINTS).max(1);
    let one = |bucket: &[SecondStats]| {
        let length = u32::try_from(bucket.len()).unwrap_or(1).max(1);
        let mean = |of: fn(&SecondStats) -> u32| bucket.iter().map(of).sum::<u32>() / length;
        let worst = |of: fn(&SecondStats) -> f64| bucket.iter().map(of).fold(0.0, f64::max);
        SecondStats {
            answers: mean(|second| second.answers),
            commands: mean(|second| second.commands),
            failures: mean(|second| second.failures),
            p50_ms: worst(|second| second.p50_ms),
            p99_ms: worst(|second| second.p99_ms),
            ..bucket.last().copied().unwrap_or_default()
        }
    };
    seconds.chunks(every).map(one).collect()
}

fn quantiles_row(what: &str, times: &Quantiles, per_s: Option<f64>) -> Markup {
    let decimal = |value: f64| format!("{value:.1}");
    let counts = [format_count(times.count), per_s.map(decimal).unwrap_or_default()];
    table_row(
        what,
        counts.into_iter().chain([times.p50_ms, times.p95_ms, times.p99_ms, times.max_ms].map(decimal)),
    )
}

fn latency_section(report: &Report) -> Markup {
    let delays = [
        ("page load", report.pages.as_ref().map(|pages| pages.loads)),
        ("admission to notice", report.admitted_to_known),
        ("admission to entry", report.admitted_to_entered),
    ];
    html! {
        h2 { "Latency as seen by visitors" }
        div.wide {
            table {
                (heading_row(&["request", "count", "per second", "p50 ms", "p95 ms", "p99 ms", "max ms"]))
                @for kind in &report.requests.by_kind { (quantiles_row(kind.name, &kind.times, Some(kind.per_s))) }
                @for (what, times) in delays {
                    @if let Some(times) = times { (quantiles_row(what, &times, None)) }
                }
            }
        }
    }
}

fn estimates_section(estimates: &EstimateAccuracy) -> Markup {
    let waits = estimates.by_wait.iter().chain([&estimates.all]).map(|accuracy| {
        let what = match accuracy.to_s {
            Some(to) => format!("{:.0} to {to:.0} s", accuracy.from_s),
            None if accuracy.from_s > 0.0 => format!("over {:.0} s", accuracy.from_s),
            None => "all".to_owned(),
        };
        let [median, p90] =
            [accuracy.median_error_s, accuracy.p90_error_s].map(|error| format!("{error:.1} s"));
        table_row(
            &what,
            [format_count(accuracy.count as u64), format!("{:.0} %", accuracy.within_percent), median, p90],
        )
    });

    let chances = estimates.chances.iter().map(|chance| {
        let cells = [format_count(chance.count as u64), format!("{:.0} %", chance.found_percent)];
        table_row(&format!("{} in 10", chance.in_ten), cells)
    });

    html! {
        h2 { "Accuracy of estimates" }
        div.wide {
            table {
                (heading_row(&["actual wait", "estimates", "within bounds", "median error", "p90 error"]))
                @for wait in waits { (wait) }
            }
            table {
                (heading_row(&["estimated chance of a seat", "visitors", "found a free seat"]))
                @for chance in chances { (chance) }
            }
        }
    }
}

fn outcomes_section(report: &Report) -> Markup {
    html! {
        section {
            h2 { "Outcomes" }
            table {
                @for (end, count) in &report.ends { (table_row(&display_name(end), [format_count(*count)])) }
                @if report.unfinished > 0 { (table_row("not finished", [format_count(report.unfinished)])) }
            }
        }
    }
}

fn refusals_section(requests: &RequestStats) -> Markup {
    html! {
        section {
            h2 { "Refusals" }
            table {
                @for refusal in &requests.refusals {
                    (table_row(&refusal.reason, [refusal.status.to_string(), format_count(refusal.count)]))
                }
                @for (why, count) in &requests.lost { (table_row(why, [String::new(), format_count(*count)])) }
            }
        }
    }
}

fn resource_section(load: &ResourceUsage) -> Markup {
    let rows = [
        ("usher: peak memory", load.usher_memory_mib, "MiB"),
        ("usher: CPU time", load.usher_processor_s, "s"),
        ("rehearsal: peak memory", load.own_memory_mib, "MiB"),
        ("rehearsal: CPU time", load.own_processor_s, "s"),
        ("rehearsal: wait for a connection, p99", Some(load.waited_for_connection.p99_ms), "ms"),
        ("rehearsal: scheduling delay, p99", Some(load.late.p99_ms), "ms"),
    ];
    html! {
        section {
            h2 { "Resource usage" }
            table {
                @for (what, value, unit) in rows {
                    @if let Some(value) = value { (table_row(what, [format!("{value:.0} {unit}")])) }
                }
            }
        }
    }
}

fn format_duration(ms: f64) -> String {
    if ms < 1_000.0 { format!("{ms:.0} ms") } else { format!("{:.1} s", ms / 1_000.0) }
}

/// Formats a number with thin spaces between thousands.
fn format_count(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push('\u{202f}');
        }
        text.push(digit);
    }
    text
}
