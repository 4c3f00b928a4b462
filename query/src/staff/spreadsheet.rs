//! CSV that spreadsheet programs open correctly in any locale: UTF-16 with tabs between cells. Some programs
//! misread UTF-8, and locales disagree on commas versus semicolons.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use usher_events::plan::Money;
use usher_events::time::Timestamp;

/// The UTF-16LE byte order mark with which a file starts.
pub(crate) const UTF16_BOM: [u8; 2] = [0xff, 0xfe];

/// Encodes one row. Text that would be evaluated as a formula is prefixed with an apostrophe.
pub(crate) fn encode_row(cells: impl IntoIterator<Item = impl AsRef<str>>) -> Vec<u8> {
    let cell = |text: &str| {
        let is_formula = text.starts_with(['=', '+', '-', '@', '\t', '\r']);
        let text = if is_formula { format!("'{text}") } else { text.to_owned() };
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
        let bytes = encode_row(["=1+1", "좌석 \"A\"", "G7\nG8", "x"]);
        let units: Vec<u16> = bytes.chunks(2).map(|pair| u16::from_le_bytes([pair[0], pair[1]])).collect();
        let text = String::from_utf16(&units).unwrap();
        assert_eq!(text, "'=1+1\t\"좌석 \"\"A\"\"\"\t\"G7\nG8\"\tx\r\n");
    }
}
