//! The till as a table. It has no total rows, so a spreadsheet can sum or filter any column.

use std::sync::{Arc, LazyLock};

use axum::response::Response;
use futures::{StreamExt, TryStreamExt};
use serde::Deserialize;
use usher_events::till::TillByMethod;
use usher_http::problem::{Problem, ProblemType};

use super::pages::{Pages, TillPages};
use super::{NamedTillLine, streamed};
use crate::staff::spreadsheet::{
    DecimalSeparator, Table, UTF16_BOM, csv_attachment, encode_row, format_amount, format_cell,
};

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

pub(super) async fn csv(
    till: &Arc<TillPages>,
    grouping: Grouping,
    decimal: DecimalSeparator,
) -> Result<Response, Problem> {
    let Table { name, columns, .. } = empty_table(grouping);
    let header = streamed::fixed([UTF16_BOM.to_vec(), encode_row(columns)].concat());
    let rows = rows(till, grouping, decimal)?.map_ok(|rows| rows.into_iter().flat_map(encode_row).collect());

    let parts = vec![header, rows.boxed()];
    Ok(csv_attachment(name, streamed::body(parts).await?))
}

pub(super) async fn xlsx(till: &Arc<TillPages>, grouping: Grouping) -> Result<Response, Problem> {
    empty_table(grouping).into_xlsx_with(rows(till, grouping, DecimalSeparator::Point)?).await
}

fn rows(
    till: &Arc<TillPages>,
    grouping: Grouping,
    decimal: DecimalSeparator,
) -> Result<Pages<Vec<String>>, Problem> {
    Ok(match grouping {
        Grouping::Venue => {
            till.lines().map_ok(move |lines| lines.iter().map(|it| row(None, it, decimal)).collect()).boxed()
        }
        Grouping::Key => {
            let behind = || Problem::of(ProblemType::ViewFilling).detail("the till by key is behind the log");
            let pages = till.key_lines().ok_or_else(behind)?;
            pages
                .map_ok(move |lines| lines.iter().map(|it| row(Some(&it.key), &it.named, decimal)).collect())
                .boxed()
        }
    })
}

fn empty_table(grouping: Grouping) -> Table {
    let (name, key_column) = match grouping {
        Grouping::Venue => ("till", None),
        Grouping::Key => ("till-by-key", Some("key")),
    };

    // The venue's name comes last, because scripts rely on the positions of the other columns.
    let columns = key_column.into_iter().chain(LINE_COLUMNS).chain(AMOUNT_COLUMNS.iter().copied());
    let columns = columns.chain(["venue_name"]).collect();
    Table { name, columns, numeric_columns: AMOUNT_COLUMNS.as_slice(), rows: Vec::new() }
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
