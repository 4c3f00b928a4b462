//! The till as a table. It has no total rows, so a spreadsheet can sum or filter any column.

use std::sync::LazyLock;

use serde::Deserialize;
use usher_events::till::TillByMethod;
use usher_http::problem::{Problem, ProblemType};

use super::{NamedTillLine, TillDocument};
use crate::staff::spreadsheet::{DecimalSeparator, Table, format_amount, format_cell};

const LINE_COLUMNS: [&str; 4] = ["day", "venue", "payment_place", "currency"];
static AMOUNT_COLUMNS: LazyLock<Vec<&str>> =
    LazyLock::new(|| ["taken", "paid_out"].into_iter().chain(TillByMethod::COLUMNS).collect());

/// Which lines the table has.
#[derive(Debug, Clone, Copy, Default, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Grouping {
    #[default]
    Venue,
    Key,
}

pub(super) fn table(
    till: &TillDocument,
    grouping: Grouping,
    decimal: DecimalSeparator,
) -> Result<Table, Problem> {
    let (name, key_column, rows) = match grouping {
        Grouping::Venue => ("till", None, till.till.iter().map(|line| row(None, line, decimal)).collect()),
        Grouping::Key => {
            let behind = || Problem::of(ProblemType::ViewFilling).detail("the till by key is behind the log");
            let lines = till.by_key.as_ref().ok_or_else(behind)?;
            (
                "till-by-key",
                Some("key"),
                lines.iter().map(|it| row(Some(&it.key), &it.named, decimal)).collect(),
            )
        }
    };

    // The venue's name comes last, because scripts rely on the positions of the other columns.
    let columns = key_column.into_iter().chain(LINE_COLUMNS).chain(AMOUNT_COLUMNS.iter().copied());
    let columns = columns.chain(["venue_name"]).collect();
    Ok(Table { name, columns, numeric_columns: AMOUNT_COLUMNS.as_slice(), rows })
}

fn row(key: Option<&str>, named: &NamedTillLine, decimal: DecimalSeparator) -> Vec<String> {
    let NamedTillLine { line, venue_name } = named;
    let mut cells = Vec::from_iter(key.map(str::to_owned));
    cells.extend([
        line.day.to_string(),
        format_cell(&line.venue),
        format_cell(&line.payment_place),
        line.taken.currency.clone(),
    ]);

    let amounts = [Some(&line.taken), Some(&line.paid_out)].into_iter().chain(line.method_amounts());
    cells.extend(amounts.map(|money| money.map(|money| format_amount(money, decimal)).unwrap_or_default()));
    cells.push(format_cell(&venue_name.as_ref().or(line.venue.as_ref())));
    cells
}
