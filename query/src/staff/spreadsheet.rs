//! Rows that spreadsheet programs open by a double click, in whatever language they are:
//! UTF-16 with tabs between the cells. Of UTF-8 some take the letters wrong, and between
//! commas and semicolons each country has its own opinion.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use usher_events::plan::Money;
use usher_events::time::Timestamp;

/// What such a file begins with.
pub(crate) const UTF16_BOM: [u8; 2] = [0xff, 0xfe];

/// One row. Users' text stays text: what would be computed gets an apostrophe in front.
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

/// What stands before the cents. A German Excel takes `19.50` for text, and `1.10` for a date.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum DecimalSeparator {
    Point,
    Comma,
}

/// An amount as a number to compute with: euros, not cents.
pub(crate) fn format_amount(money: &Money, decimal: DecimalSeparator) -> String {
    let text = money.to_string();
    let number = text.split(' ').next().unwrap_or_default();
    match decimal {
        DecimalSeparator::Point => number.to_owned(),
        DecimalSeparator::Comma => number.replace('.', ","),
    }
}

/// A value as JSON calls it; null is an empty cell.
pub(crate) fn cell(value: &impl Serialize) -> String {
    match serde_json::to_value(value).unwrap_or_default() {
        Value::Null => String::new(),
        Value::String(text) => text,
        other => other.to_string(),
    }
}

pub(crate) fn time_cell(at: Option<Timestamp>) -> String {
    cell(&at.map(Timestamp::to_rfc3339))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn users_text_is_no_formula_and_stays_in_its_cell() {
        let bytes = encode_row(["=1+1", "좌석 \"A\"", "G7\nG8", "x"]);
        let units: Vec<u16> = bytes.chunks(2).map(|pair| u16::from_le_bytes([pair[0], pair[1]])).collect();
        let text = String::from_utf16(&units).unwrap();
        assert_eq!(text, "'=1+1\t\"좌석 \"\"A\"\"\"\t\"G7\nG8\"\tx\r\n");
    }
}
