//! Renders a rehearsal's report as plain text.

use std::fmt::{self, Write};

use super::{
    EstimateAccuracy, EstimateErrorStats, GroupResults, Report, RequestStats, ResourceUsage, Verdict,
};
use crate::tally::Quantiles;

/// Returns the report formatted for a terminal.
pub(crate) fn render_text(report: &Report) -> Result<String, fmt::Error> {
    let mut text = String::new();
    write_report(&mut text, report)?;
    Ok(text)
}

fn write_report(out: &mut String, report: &Report) -> fmt::Result {
    let parameters = &report.rehearsed;
    writeln!(
        out,
        "\nRehearsal of `{}`: {} visitors in {:.0} s (seed {}), {}",
        parameters.opening,
        parameters.visitors,
        parameters.took_s,
        parameters.seed,
        parameters.at.as_deref().unwrap_or("on an usher that was started for it"),
    )?;
    writeln!(
        out,
        "  capacity {}, {} admissions a minute, {} seats, arrivals over {} s, {} confirm\n",
        parameters.capacity,
        parameters.per_minute,
        parameters.seats,
        parameters.over_s,
        if parameters.merchant_confirms { "merchants" } else { "visitors" },
    )?;
    for note in &parameters.notes {
        writeln!(out, "Note: {note}\n")?;
    }

    write_verdict(out, &report.verdict)?;
    for warning in &report.warnings {
        writeln!(out, "\nWarning: {warning}")?;
    }
    if let Some(got) = &report.shares {
        write_group_results(out, got)?;
    }

    writeln!(out, "\nHow it ended")?;
    for (end, count) in &report.ends {
        writeln!(out, "  {:<22}{count:>9}", display_name(end))?;
    }
    if report.unfinished > 0 {
        writeln!(out, "  {:<22}{:>9}", "not finished", report.unfinished)?;
    }

    if let Some(pages) = &report.pages {
        writeln!(
            out,
            "\nWhole visitors               count      p50 ms      p95 ms      p99 ms      max ms"
        )?;
        write_row(out, "page load", "", &pages.loads)?;
        writeln!(out, "  {}", pages.summary())?;
    }

    write_requests(out, &report.requests)?;

    if report.admitted_to_known.is_some() {
        writeln!(
            out,
            "\nThe turn                     count      p50 ms      p95 ms      p99 ms      max ms"
        )?;
    }
    for (what, times) in [
        ("admitted until known", report.admitted_to_known),
        ("admitted until entered", report.admitted_to_entered),
    ] {
        if let Some(times) = times {
            write_row(out, what, "", &times)?;
        }
    }

    match &report.estimates {
        Some(accuracy) => write_estimates(out, accuracy)?,
        None => writeln!(out, "\nNo estimate could be compared with the truth")?,
    }
    write_resource_usage(out, &report.load)
}

/// Returns an enum value's JSON name, with spaces instead of hyphens.
pub(super) fn display_name(value: &impl serde::Serialize) -> String {
    let json = serde_json::to_value(value).unwrap_or_default();
    json.as_str().unwrap_or_default().replace('-', " ")
}

fn write_verdict(out: &mut String, verdict: &Verdict) -> fmt::Result {
    match verdict.held {
        Some(true) => writeln!(out, "Verdict: every rule held")?,
        Some(false) => writeln!(out, "Verdict: A RULE WAS BROKEN")?,
        None => return writeln!(out, "Verdict: NOT GIVEN, {}", verdict.source),
    }

    for rule in &verdict.rules {
        match rule.finding.broken {
            0 => writeln!(out, "  held    {}", rule.says)?,
            times => writeln!(out, "  BROKEN  {} ({times} times)", rule.says)?,
        }
        for example in &rule.finding.examples {
            writeln!(out, "            {example}")?;
        }
    }

    let totals = &verdict.totals;
    writeln!(out, "  from {}: {} records, {} of them void", verdict.source, verdict.records, verdict.void)?;
    writeln!(
        out,
        "  {} joined, {} admissions, {} entered, {} missed, {} went away, {} came back, {} seats held, {} booked;",
        totals.joined,
        totals.admitted,
        totals.entered,
        totals.missed,
        totals.went_away,
        totals.returned,
        totals.held,
        totals.booked
    )?;
    writeln!(
        out,
        "  at most {} admitted or inside; {} acknowledgements looked up",
        totals.most_in_window, verdict.acknowledged
    )
}

fn write_group_results(out: &mut String, shares: &GroupResults) -> fmt::Result {
    let columns = |cells: [String; 6]| cells.map(|cell| format!("{cell:>14}")).concat();
    writeln!(out, "\n{:<16}{}", "Who got what", columns(shares.headings()))?;
    for (group, share) in &shares.groups {
        writeln!(
            out,
            "  {:<14}{}",
            display_name(group),
            columns(share.figures().map(|figure| figure.to_string()))
        )?;
    }
    Ok(())
}

fn write_row(out: &mut String, what: &str, per_s: &str, times: &Quantiles) -> fmt::Result {
    writeln!(
        out,
        "  {what:<22}{:>10}{:>12.1}{:>12.1}{:>12.1}{:>12.1}{per_s:>10}",
        times.count, times.p50_ms, times.p95_ms, times.p99_ms, times.max_ms
    )
}

fn write_requests(out: &mut String, requests: &RequestStats) -> fmt::Result {
    writeln!(
        out,
        "\nRequests                     count      p50 ms      p95 ms      p99 ms      max ms     per s"
    )?;
    for kind in &requests.by_kind {
        write_row(out, kind.name, &format!("{:.1}", kind.per_s), &kind.times)?;
    }
    writeln!(
        out,
        "  {} answers, {:.0}/s on average and {}/s at most, {} of them to commands",
        requests.answers, requests.per_s, requests.most_per_s, requests.commands
    )?;
    if requests.events > 0 {
        let events = requests.events;
        let listeners = requests.most_listeners;
        writeln!(out, "  {events} status events heard, by {listeners} listeners at most")?;
    }

    writeln!(out, "\nRefusals")?;
    for refusal in &requests.refusals {
        writeln!(out, "  {:<34}{:>5}{:>10}", refusal.reason, refusal.status, refusal.count)?;
    }
    for (why, count) in &requests.lost {
        writeln!(out, "  {why:<34}{:>5}{count:>10}", "-")?;
    }
    Ok(())
}

fn write_estimates(out: &mut String, estimates: &EstimateAccuracy) -> fmt::Result {
    writeln!(out, "\nEstimates of the turn      count   within bounds   off by: half    nine of ten")?;
    let line = |out: &mut String, what: &str, accuracy: &EstimateErrorStats| {
        writeln!(
            out,
            "  {what:<22}{:>8}{:>14.0} %{:>13.1} s{:>13.1} s",
            accuracy.count, accuracy.within_percent, accuracy.median_error_s, accuracy.p90_error_s
        )
    };

    for accuracy in &estimates.by_wait {
        let what = match accuracy.to_s {
            Some(to) => format!("{:.0} to {to:.0} s ahead", accuracy.from_s),
            None => format!("over {:.0} s ahead", accuracy.from_s),
        };
        line(out, &what, accuracy)?;
    }
    line(out, "all", &estimates.all)?;

    if !estimates.chances.is_empty() {
        writeln!(out, "\nTold chance of a seat      count  found one free")?;
    }
    for chance in &estimates.chances {
        let label = format!("{} in 10", chance.in_ten);
        writeln!(out, "  {label:<22}{:>8}{:>14.0} %", chance.count, chance.found_percent)?;
    }
    Ok(())
}

fn write_resource_usage(out: &mut String, load: &ResourceUsage) -> fmt::Result {
    writeln!(out, "\nWhat it took")?;
    let took = |out: &mut String, who: &str, memory: Option<f64>, processor: Option<f64>| match (
        memory, processor,
    ) {
        (Some(memory), Some(processor)) => {
            writeln!(out, "  {who}: {memory:.0} MiB at most, {processor:.0} s of processor time")
        }
        _ => Ok(()),
    };
    took(out, "usher", load.usher_memory_mib, load.usher_processor_s)?;
    took(out, "the rehearsal", load.own_memory_mib, load.own_processor_s)?;
    writeln!(
        out,
        "  in the times above: p99 {:.1} ms of waiting for one of our own connections; we were late by p99 {:.1} ms",
        load.waited_for_connection.p99_ms, load.late.p99_ms
    )
}
