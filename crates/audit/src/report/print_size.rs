//! Chooses the largest type in which the first page fits on one A4 sheet.
//!
//! The report has no script that could measure it, so this estimates the layout of `page.css`. Lengths are in points.

/// The classes in `page.css` with their font sizes, largest first.
const SIZES: [(&str, f64); 3] = [("large", 11.0), ("medium", 10.0), ("small", 9.0)];
/// The class in which any first page fits, because no line of its table can wrap.
const FALLBACK: &str = "compact";

/// The sheet's height without margins, headings and the table's header.
const HEIGHT: f64 = 610.0;
const TEXT_WIDTH: f64 = 490.0;
const LABEL_WIDTH: f64 = 205.0;
const KEYS_WIDTH: f64 = 105.0;
const LINE_HEIGHT_EM: f64 = 1.25;
const PARAGRAPH_SPACING: f64 = 4.0;
const ROW_SPACING: f64 = 3.0;

/// The texts of a table row that can wrap.
pub(super) struct RowText {
    pub(super) label: String,
    pub(super) key_lines: Vec<String>,
}

fn wrapped_height(length_em: f64, size: f64, width: f64) -> f64 {
    (length_em * size / width).ceil() * size * LINE_HEIGHT_EM
}

fn text_height(text: &str, size: f64, width: f64) -> f64 {
    let length_em = text.chars().map(|letter| if letter.is_ascii() { 0.5 } else { 1.0 }).sum();
    wrapped_height(length_em, size, width)
}

/// Uses the letters of a wide font, not average ones. A chain's keys have similar names, so if one line wraps
/// unexpectedly, all of them do.
fn key_line_height(line: &str, size: f64) -> f64 {
    let length_em = line.chars().map(|letter| if matches!(letter, 'm' | 'w') { 0.95 } else { 0.63 }).sum();
    wrapped_height(length_em, size, KEYS_WIDTH)
}

fn row_height(row: &RowText, size: f64) -> f64 {
    let keys: f64 = row.key_lines.iter().map(|line| key_line_height(line, size)).sum();
    keys.max(text_height(&row.label, size, LABEL_WIDTH)) + ROW_SPACING
}

/// Returns the class of a first page with these paragraphs and table rows.
pub(super) fn print_size(paragraphs: &[String], rows: &[RowText]) -> &'static str {
    let height = |size: f64| {
        let above = paragraphs.iter().map(|text| text_height(text, size, TEXT_WIDTH) + PARAGRAPH_SPACING);
        above.chain(rows.iter().map(|row| row_height(row, size))).sum::<f64>()
    };
    SIZES.into_iter().find(|(_, size)| height(*size) <= HEIGHT).map_or(FALLBACK, |(class, _)| class)
}
