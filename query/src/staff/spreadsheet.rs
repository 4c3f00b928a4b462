//! Downloads that spreadsheet programs open correctly in any locale. CSV is UTF-16 with tabs between cells, because
//! some programs misread UTF-8, and locales disagree on commas versus semicolons.

#[cfg(feature = "xlsx")]
mod workbook;

use std::iter;
use std::pin::pin;

use axum::body::Body;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use futures::{Stream, TryStreamExt, stream};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use tokio::sync::mpsc;
use usher_events::plan::Money;
use usher_events::time::Timestamp;
use usher_http::problem::Problem;
use usher_text::user_text::guard_formula;

/// The UTF-16LE byte order mark with which a file starts.
pub(crate) const UTF16_BOM: [u8; 2] = [0xff, 0xfe];
/// The maximum number of rows in a workbook, whose compressed file is kept in memory until it is complete.
const MAX_XLSX_ROWS: u64 = 200_000;
const XLSX_MEDIA_TYPE: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/// The `format` parameter of routes that offer a download.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum ResponseFormat {
    Json,
    Csv,
    Xlsx,
}

/// A table, to be downloaded as one file.
pub(crate) struct Table {
    /// The name of the sheet, and of the file without its extension.
    pub(crate) name: &'static str,
    pub(crate) columns: Vec<&'static str>,
    /// The columns that xlsx stores as numbers rather than text.
    #[cfg_attr(not(feature = "xlsx"), allow(dead_code, reason = "used only with `xlsx`"))]
    pub(crate) numeric_columns: &'static [&'static str],
    pub(crate) rows: Vec<Vec<String>>,
}

impl Table {
    pub(crate) fn into_csv(self) -> Response {
        let mut bytes = [UTF16_BOM.to_vec(), encode_row(self.columns)].concat();
        bytes.extend(self.rows.into_iter().flat_map(encode_row));
        csv_attachment(self.name, bytes.into())
    }

    pub(crate) async fn into_xlsx(self) -> Result<Response, Problem> {
        self.into_xlsx_with(stream::empty()).await
    }

    /// Appends `pages` of rows, which are compressed as they arrive.
    pub(crate) async fn into_xlsx_with(
        self,
        pages: impl Stream<Item = Result<Vec<Vec<String>>, Problem>>,
    ) -> Result<Response, Problem> {
        let mut row_count = self.rows.len() as u64;
        check_xlsx_size(row_count)?;
        let file_name = format!("{}.xlsx", self.name);

        let (sender, mut receiver) = mpsc::channel::<Vec<Vec<String>>>(1);
        let more_rows = iter::from_fn(move || receiver.blocking_recv()).flatten();
        let written = tokio::task::spawn_blocking(move || write_xlsx(self, more_rows));

        let mut pages = pin!(pages);
        while let Some(page) = pages.try_next().await? {
            row_count += page.len() as u64;
            check_xlsx_size(row_count)?;
            if sender.send(page).await.is_err() {
                break;
            }
        }
        drop(sender);

        Ok(attachment(XLSX_MEDIA_TYPE, &file_name, written.await.map_err(Problem::internal)??.into()))
    }
}

#[cfg(feature = "xlsx")]
fn write_xlsx(table: Table, more_rows: impl Iterator<Item = Vec<String>>) -> Result<Vec<u8>, Problem> {
    workbook::write(table, more_rows).map_err(Problem::internal)
}

#[cfg(not(feature = "xlsx"))]
fn write_xlsx(_: Table, _: impl Iterator<Item = Vec<String>>) -> Result<Vec<u8>, Problem> {
    Err(Problem::invalid("format", "this build has no xlsx; use `csv`, or `cargo build --release`"))
}

/// Refuses a table that is too long for a workbook.
pub(crate) fn check_xlsx_size(row_count: u64) -> Result<(), Problem> {
    if row_count > MAX_XLSX_ROWS {
        let remedy = format!("xlsx is limited to {MAX_XLSX_ROWS} rows; filter the list, or use `csv`");
        return Err(Problem::invalid("format", remedy));
    }
    Ok(())
}

/// Sends `body`, which starts with [`UTF16_BOM`], as the file `name.csv`.
pub(crate) fn csv_attachment(name: &str, body: Body) -> Response {
    attachment("text/csv; charset=utf-16le", &format!("{name}.csv"), body)
}

fn attachment(media_type: &str, file_name: &str, body: Body) -> Response {
    let disposition = format!("attachment; filename=\"{file_name}\"");
    let headers = [
        (header::CONTENT_TYPE, media_type),
        (header::CONTENT_DISPOSITION, &disposition),
        (header::CACHE_CONTROL, "no-store"),
    ];
    (headers, body).into_response()
}

/// Encodes one row. Text that would be evaluated as a formula is prefixed with an apostrophe.
pub(crate) fn encode_row(cells: impl IntoIterator<Item = impl AsRef<str>>) -> Vec<u8> {
    let cell = |text: &str| {
        let text = guard_formula(text);
        let is_plain = !text.contains(['\t', '"', '\r', '\n']);
        if is_plain { text } else { format!("\"{}\"", text.replace('"', "\"\"")) }
    };
    let text = cells.into_iter().map(|text| cell(text.as_ref())).collect::<Vec<_>>().join("\t") + "\r\n";
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

/// The decimal separator for amounts. A German Excel reads `19.50` as text and `1.10` as a date.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum DecimalSeparator {
    Point,
    Comma,
}

/// Formats an amount as a plain number in major units, e.g. euros rather than cents.
pub(crate) fn format_amount(money: &Money, decimal: DecimalSeparator) -> String {
    let text = money.to_string();
    let number = text.split(' ').next().unwrap_or_default();
    match decimal {
        DecimalSeparator::Point => number.to_owned(),
        DecimalSeparator::Comma => number.replace('.', ","),
    }
}

/// Formats a value as its JSON text without quotes; null is an empty cell.
pub(crate) fn format_cell(value: &impl Serialize) -> String {
    match serde_json::to_value(value).unwrap_or_default() {
        Value::Null => String::new(),
        Value::String(text) => text,
        other => other.to_string(),
    }
}

pub(crate) fn format_time_cell(at: Option<Timestamp>) -> String {
    format_cell(&at.map(Timestamp::to_rfc3339))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formulas_quotes_and_line_breaks_in_cells_are_escaped() {
        let bytes = encode_row(["=1+1", "좌석 \"A\"", "G7\nG8", "x", "  @A1"]);
        let units: Vec<u16> = bytes.chunks(2).map(|pair| u16::from_le_bytes([pair[0], pair[1]])).collect();
        let text = String::from_utf16(&units).unwrap();
        assert_eq!(text, "'=1+1\t\"좌석 \"\"A\"\"\"\t\"G7\nG8\"\tx\t'  @A1\r\n");
    }
}
