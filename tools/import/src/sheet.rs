//! Reads a CSV or xlsx file as rows of text.

pub(crate) mod values;
#[cfg(feature = "xlsx")]
mod workbook;

use std::collections::HashMap;
use std::sync::Arc;

use usher_events::plan::MAX_SEATS;
use usher_text::user_text::unguard_formula;

use crate::cause::Cause;
use crate::encoding::{Decoding, LegacyEncoding};
use crate::files::{ImportError, MappingField};

pub(crate) const BYTES_PER_MB: usize = 1024 * 1024;
const MAX_FILE_BYTES: usize = 16 * BYTES_PER_MB;
/// Maximum number of table rows: one for each seat, and as many again for categories.
const MAX_ROWS: usize = 2 * MAX_SEATS;
const MAX_CELLS: usize = 3_000_000;
const SEPARATORS: [u8; 4] = *b"|,;\t";
/// Number of leading rows used to detect a table's separator and heading.
pub(crate) const SAMPLE_ROWS: usize = 50;

const UNSUPPORTED_SIGNATURES: [(&[u8], &str); 8] = [
    (b"%PDF", "PDF"),
    (b"\x89PNG", "PNG"),
    (b"\xff\xd8\xff", "JPEG"),
    (b"GIF8", "GIF"),
    (b"AC10", "DWG"),
    (b"HWP Document", "HWP"),
    (b"{\\rtf", "RTF"),
    (b"\x1f\x8b", "gzip"),
];
const MARKUP_SIGNATURES: [(&str, &str); 4] =
    [("<svg", "SVG"), ("<html", "HTML"), ("<table", "HTML"), ("<?xml", "XML")];

/// A workbook cell's colour and merging.
#[derive(Clone, Copy, Default)]
pub(crate) struct CellFormat {
    pub(crate) column: usize,
    /// An id that is equal for cells with the same fill, font colour and diagonal border, and 0 for plain cells.
    pub(crate) color: u32,
    /// The number of columns that the cell is merged across. The text is in the first one only.
    pub(crate) width: usize,
    /// Whether the text is a copy, because the cell is merged with the one above.
    pub(crate) is_merged_from_above: bool,
}

/// A workbook row's cell formats and comments.
#[derive(Clone, Default)]
pub(crate) struct RowFormat {
    /// The cells that are coloured or merged, from left to right.
    pub(crate) cells: Vec<CellFormat>,
    /// The comments with their columns.
    pub(crate) comments: Vec<(usize, String)>,
    /// The comments in the empty rows next to this one.
    pub(crate) stray_comments: Vec<String>,
}

/// A non-empty table row with its line number.
pub(crate) struct Row {
    pub(crate) line: usize,
    /// The cells in their [plain](values::plain) form.
    pub(crate) cells: csv::StringRecord,
    /// The cells as the file has them, if any differs.
    written: Option<csv::StringRecord>,
    pub(crate) format: Arc<RowFormat>,
}

impl Row {
    pub(crate) fn new(line: usize, written: csv::StringRecord, format: Arc<RowFormat>) -> Self {
        if written.iter().all(|cell| values::plain(cell) == cell) {
            return Self { line, cells: written, written: None, format };
        }
        Self { line, cells: written.iter().map(values::plain).collect(), written: Some(written), format }
    }

    /// Returns a cell as the file has it, for text that may only look like a number, such as the title `2.0`.
    pub(crate) fn written_cell(&self, at: usize) -> &str {
        self.written.as_ref().unwrap_or(&self.cells).get(at).unwrap_or("")
    }

    /// Returns the format of the cell in column `at`, or of the merged cell that covers that column.
    pub(crate) fn spanning_format(&self, at: usize) -> CellFormat {
        let cells = &self.format.cells;
        let nearest = cells[..cells.partition_point(|cell| cell.column <= at)].last();
        let own = CellFormat { column: at, width: 1, ..CellFormat::default() };
        nearest.filter(|cell| at < cell.column + cell.width).copied().unwrap_or(own)
    }

    pub(crate) fn cell(&self, at: usize) -> &str {
        self.cells.get(at).unwrap_or("")
    }

    pub(crate) fn spanning_cell(&self, at: usize) -> &str {
        self.cell(self.spanning_format(at).column)
    }

    pub(crate) fn len(&self) -> usize {
        self.cells.len()
    }

    pub(crate) fn non_empty_cells(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().filter(|cell| !cell.is_empty())
    }

    /// Returns the row's cells as one text.
    pub(crate) fn text(&self) -> String {
        Vec::from_iter(self.non_empty_cells()).join(" ")
    }

    pub(crate) fn comments(&self) -> impl Iterator<Item = &str> {
        let own = self.format.comments.iter().map(|(_, text)| text);
        own.chain(&self.format.stray_comments).map(|text| text.trim()).filter(|text| !text.is_empty())
    }

    /// Returns the number of cells, excluding empty ones at the end.
    pub(crate) fn width(&self) -> usize {
        self.len() - self.cells.iter().rev().take_while(|cell| cell.is_empty()).count()
    }
}

/// Decodes a CSV or xlsx file. From a workbook it reads the sheet named `chosen`, or the only sheet. Errors
/// name `field` as the way to choose one.
pub(crate) fn open(
    bytes: &[u8],
    chosen: Option<&str>,
    field: MappingField,
    decoding: Decoding,
) -> Result<Sheet, ImportError> {
    if let Some((_, format)) = UNSUPPORTED_SIGNATURES.iter().find(|(mark, _)| bytes.starts_with(mark)) {
        return Err(ImportError::new(Cause::Unsupported, &[format]));
    }
    if bytes.starts_with(b"\xd0\xcf\x11\xe0") {
        return Err(ImportError::new(Cause::OldWorkbook, &[]));
    }
    if bytes.len() > MAX_FILE_BYTES {
        return Err(ImportError::new(Cause::FileTooLarge, &[&(MAX_FILE_BYTES / BYTES_PER_MB)]));
    }

    if bytes.starts_with(b"PK\x03\x04") {
        return workbook::read(bytes, chosen, field);
    }

    let (text, encoding) = decoding.decode(bytes)?;
    let sheet = Sheet { encoding, ..Sheet::from_text(&text) };

    let start = String::from_iter(sheet.text.trim_start().chars().take(1_000)).to_lowercase();
    match MARKUP_SIGNATURES.iter().find(|(tag, _)| start.starts_with('<') && start.contains(tag)) {
        Some((_, format)) => Err(ImportError::new(Cause::Unsupported, &[format])),
        None => Ok(sheet),
    }
}

#[cfg(not(feature = "xlsx"))]
mod workbook {
    use super::{Cause, ImportError, MappingField, Sheet};

    pub(super) fn read(_: &[u8], _: Option<&str>, _: MappingField) -> Result<Sheet, ImportError> {
        Err(ImportError::new(Cause::ReducedBuild, &[]))
    }
}

pub(crate) fn is_hangul(c: char) -> bool {
    ('가'..='힣').contains(&c)
}

fn table_too_large_error(max_columns: usize) -> ImportError {
    ImportError::new(Cause::TableTooLarge, &[&MAX_ROWS, &max_columns])
}

/// Returns the line of a cell whose opening quote is never closed, or only by a quote inside a later line's cell.
/// The CSV reader accepts both, and would read the following rows as part of that cell.
fn unclosed_quote_line(text: &str, separator: u8) -> Option<usize> {
    let ends_cell = |byte: &u8| *byte == separator || *byte == b'\n';
    let mut bytes = text.bytes().peekable();
    let mut line = 1;
    let mut is_cell_start = true;

    while let Some(byte) = bytes.next() {
        if is_cell_start && byte == b'"' {
            let first_line = line;
            loop {
                match bytes.next() {
                    None => return Some(first_line),
                    Some(b'\n') => line += 1,
                    // Two quotes stand for one in the text.
                    Some(b'"') if bytes.next_if_eq(&b'"').is_none() => break,
                    Some(_) => {}
                }
            }
            while bytes.next_if_eq(&b' ').is_some() {}
            if line > first_line && !bytes.peek().is_none_or(ends_cell) {
                return Some(first_line);
            }
        }

        line += usize::from(byte == b'\n');
        is_cell_start = ends_cell(&byte);
    }
    None
}

/// A table as delimited text.
pub(crate) struct Sheet {
    text: String,
    /// The separators that the text may use.
    separators: &'static [u8],
    /// The formats of a workbook's rows, by line number.
    formats: HashMap<usize, Arc<RowFormat>>,
    /// `None` for Unicode and for a workbook.
    pub(crate) encoding: Option<LegacyEncoding>,
}

impl Sheet {
    pub(crate) fn from_text(text: &str) -> Self {
        Self {
            text: text.replace("\r\n", "\n").replace('\r', "\n"),
            separators: &SEPARATORS,
            formats: HashMap::new(),
            encoding: None,
        }
    }

    pub(crate) fn contains(&self, is_match: impl Fn(char) -> bool) -> bool {
        self.text.contains(is_match)
    }

    /// Returns the size of the text, in bytes.
    pub(crate) fn len(&self) -> usize {
        self.text.len()
    }

    pub(crate) fn is_json_list(&self) -> bool {
        self.text.trim_start().starts_with('[')
            && serde_json::from_str::<serde::de::IgnoredAny>(&self.text).is_ok()
    }

    /// Detects the separator that gives the most rows satisfying `fit`, and returns it with the parsed rows.
    pub(crate) fn rows(
        &self,
        max_columns: usize,
        fit: impl Fn(&Row) -> bool,
    ) -> Result<(u8, Vec<Row>), ImportError> {
        // Check the cell count before parsing, because a parsed empty cell takes eight times its size in the
        // file.
        if self.text.bytes().filter(|byte| SEPARATORS.contains(byte)).nth(MAX_CELLS).is_some() {
            return Err(table_too_large_error(max_columns));
        }
        let score = |separator: &u8| {
            let split = || self.split_into_rows(*separator).take(SAMPLE_ROWS).filter(|row| row.len() > 1);
            (split().filter(&fit).count(), split().count())
        };
        let separator = self.separators.iter().copied().max_by_key(score).unwrap_or(b',');
        if let Some(line) = unclosed_quote_line(&self.text, separator) {
            return Err(ImportError::new(Cause::UnclosedQuote, &[]).at_line(line));
        }
        let rows: Vec<Row> = self.split_into_rows(separator).take(MAX_ROWS + 1).collect();
        if rows.len() > MAX_ROWS || rows.iter().any(|row| row.width() > max_columns) {
            return Err(table_too_large_error(max_columns));
        }
        Ok((separator, rows))
    }

    fn split_into_rows(&self, separator: u8) -> impl Iterator<Item = Row> {
        let bytes = self.text.as_bytes();
        let plain = Arc::default();
        let mut reader = csv::ReaderBuilder::new();
        reader.delimiter(separator).has_headers(false).flexible(true).trim(csv::Trim::All);
        // The reader cannot fail on in-memory text with flexible row lengths, so `flatten` drops nothing.
        let rows = reader.from_reader(bytes).into_records().flatten().map(move |cells| {
            // The reader's position for a record includes the empty lines before it, so skip those.
            let (line, byte) = cells.position().map_or((1, 0), |at| (at.line() as usize, at.byte() as usize));
            let empty = bytes.iter().skip(byte).take_while(|b| **b == b'\n').count();
            let line = line + empty;
            let cells = if cells.as_slice().contains('\'') {
                cells.iter().map(unguard_formula).collect()
            } else {
                cells
            };
            Row::new(line, cells, Arc::clone(self.formats.get(&line).unwrap_or(&plain)))
        });
        rows.filter(|row| row.non_empty_cells().next().is_some())
    }
}
