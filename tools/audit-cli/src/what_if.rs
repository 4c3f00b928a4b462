//! `usher audit what-if`: simulates an opening under different rules, to help choose those of the next sale.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use serde::Serialize;
use usher_audit::formatting::{Language, format_count};
use usher_audit::what_if::{RuleOverrides, SaleOutcome};
use usher_config::Config;
use usher_text::terminal;

use super::{AuditError, OpeningOptions, reading};

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    of: OpeningOptions,
    /// Maximum number of visitors admitted or inside at once.
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    capacity: Option<u32>,
    /// Admissions per minute.
    #[arg(long, value_name = "PER_MINUTE", value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    rate: Option<u32>,
    /// Length of a hold. Visitors who needed longer to pay lose their seats.
    #[arg(long, value_name = "SECONDS", value_parser = clap::value_parser!(u32).range(5..=86_400))]
    hold_for: Option<u32>,
    /// Maximum seats per person. Raising it does not make visitors request more seats.
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..=100))]
    max_seats: Option<u32>,
    /// Also write the result as JSON; `-` for standard output instead of text.
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
}

/// The actual outcome, the simulated outcome under the same rules, and the simulated outcome under the new
/// rules.
#[derive(Debug, Serialize)]
struct OutcomeComparison {
    was: SaleOutcome,
    played_again: SaleOutcome,
    rules: RuleOverrides,
    would_be: SaleOutcome,
}

pub(super) async fn run(config: &Config, options: Options) -> Result<ExitCode, AuditError> {
    let (history, _) = reading::read_opening_history(config, &options.of).await?;
    let rules = RuleOverrides {
        capacity: options.capacity,
        admissions_per_minute: options.rate,
        hold_for_s: options.hold_for,
        max_seats: options.max_seats,
    };
    let compared = OutcomeComparison {
        was: SaleOutcome::actual(&history),
        played_again: SaleOutcome::simulate(&history, &RuleOverrides::default()),
        rules,
        would_be: SaleOutcome::simulate(&history, &rules),
    };
    if !super::write_json(&compared, options.json.as_deref())? {
        terminal::show(&comparison_table(&compared));
    }
    Ok(ExitCode::SUCCESS)
}

/// A row of the comparison table: its label, and a function that formats its value.
type TableRow<'a> = (&'a str, &'a dyn Fn(&SaleOutcome) -> String);

fn comparison_table(compared: &OutcomeComparison) -> String {
    let lasting = |ms: i64| Language::English.format_duration(ms / 1_000 * 1_000);
    let after = |ms: Option<i64>| ms.map_or("never".to_owned(), lasting);
    let number = |format_value: fn(&SaleOutcome) -> usize| {
        move |outcome: &SaleOutcome| format_count(format_value(outcome) as u64)
    };

    let rows: [TableRow<'_>; 8] = [
        ("95% sold after", &|outcome| after(outcome.mostly_sold_after_ms)),
        ("sold out after", &|outcome| after(outcome.sold_out_after_ms)),
        ("seats sold", &|outcome| format_count(outcome.seats_sold.unsigned_abs())),
        ("admitted", &number(|outcome| outcome.called)),
        ("never admitted", &number(|outcome| outcome.never_called)),
        ("buyers", &number(|outcome| outcome.buyers)),
        ("median wait", &|outcome| lasting(outcome.half_waited_ms)),
        ("p95 wait", &|outcome| lasting(outcome.most_waited_ms)),
    ];

    let mut text = format!("{:<28}{:>14}{:>14}{:>14}\n", "", "actual", "replayed", "predicted");
    for (what, format_value) in rows {
        let [was, again, would_be] =
            [&compared.was, &compared.played_again, &compared.would_be].map(format_value);
        text += &format!("{what:<28}{was:>14}{again:>14}{would_be:>14}\n");
    }

    text + "\n`replayed` simulates the original rules: its difference from `actual` indicates the margin of error.\n\
            Visitors arrive, choose and pay as they did, but accept any free seats. Those who were never admitted\n\
            copy another visitor.\n"
}
