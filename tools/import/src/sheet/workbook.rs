//! Reads a sheet of an xlsx workbook as tab-separated text with a line for each row.

use std::fmt::Display;
use std::io::{Cursor, Read};

use calamine::{DataRef, Reader, SheetType, SheetVisible, Xlsx};
use zip::ZipArchive;

use super::{BYTES_PER_MB, MAX_CELLS, MAX_FILE_BYTES};
use crate::cause::Cause;
use crate::files::{ImportError, MappingCandidate, MappingField};

const MAX_UNPACKED_BYTES: u64 = 64 * BYTES_PER_MB as u64;
/// Maximum size of each archive part that calamine loads into memory. It streams only worksheets.
const MAX_LOADED_PART_BYTES: u64 = 8 * BYTES_PER_MB as u64;
const MAX_STYLE_COPY_BYTES: usize = 512 * BYTES_PER_MB;
const MAX_PATH_COPY_BYTES: u64 = 128 * BYTES_PER_MB as u64;
const MAX_ARCHIVE_PARTS: usize = 2_000;
const MAX_SHEETS: usize = 100;

type Workbook<'a> = Xlsx<Cursor<&'a [u8]>>;

fn broken_workbook_error(error: impl Display) -> ImportError {
    ImportError::new(Cause::BrokenWorkbook, &[&error])
}

fn workbook_too_large_error() -> ImportError {
    ImportError::new(Cause::WorkbookTooLarge, &[])
}

pub(super) fn read(bytes: &[u8], chosen: Option<&str>, field: MappingField) -> Result<String, ImportError> {
    check_archive(bytes)?;
    let mut workbook = Xlsx::new(Cursor::new(bytes)).map_err(broken_workbook_error)?;
    let sheets = workbook.sheets_metadata().iter();
    let shown = sheets.filter(|one| one.typ == SheetType::WorkSheet && one.visible == SheetVisible::Visible);
    let names: Vec<String> = shown.map(|sheet| sheet.name.clone()).collect();
    if names.len() > MAX_SHEETS {
        return Err(workbook_too_large_error());
    }
    if let Some(name) = names.iter().find(|name| Some(name.as_str()) == chosen) {
        return sheet_text(&mut workbook, name);
    }
    let mut filled = Vec::new();
    for name in names {
        if has_values(&mut workbook, &name)? {
            filled.push(name);
        }
    }
    match (&filled[..], chosen) {
        ([], _) => Ok(String::new()),
        ([only], None) => sheet_text(&mut workbook, only),
        _ => {
            let candidate = |name: String| MappingCandidate { field, value: name.clone(), label: name };
            Err(ImportError::new(Cause::WhichSheet, &[])
                .with_candidates(filled.into_iter().map(candidate).collect()))
        }
    }
}

/// Checks the archive's size limits and format. It unpacks one part at a time, because the declared sizes may
/// be false.
fn check_archive(bytes: &[u8]) -> Result<(), ImportError> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(broken_workbook_error)?;
    if archive.len() > MAX_ARCHIVE_PARTS {
        return Err(workbook_too_large_error());
    }
    let (mut remaining, mut is_xlsx, mut format) = (MAX_UNPACKED_BYTES, false, "ZIP");
    let (mut sheets, mut links) = (0, 0);
    for index in 0..archive.len() {
        let part = archive.by_index(index).map_err(broken_workbook_error)?;
        let (name, size) = (String::from_utf8_lossy(part.name_raw()).to_lowercase(), part.size());
        let is_loaded = ["sharedstrings.xml", "styles.xml", "workbook.xml", ".rels"];
        if size > remaining
            || (size > MAX_LOADED_PART_BYTES && is_loaded.iter().any(|end| name.ends_with(end)))
        {
            return Err(workbook_too_large_error());
        }
        remaining -= size;
        let mut content = Vec::new();
        if part.take(size + 1).read_to_end(&mut content).map_err(broken_workbook_error)? as u64 > size
            || (name.ends_with("styles.xml") && style_copy_bytes(&content) > MAX_STYLE_COPY_BYTES)
        {
            return Err(workbook_too_large_error());
        }
        // Limit the memory that the xlsx reader calamine needs to copy a relationship path for each sheet.
        // The archive part that lists the sheets can have any name, so check every part.
        sheets = sheets.max(count_sheet_elements(&content));
        links = links.max(if name.ends_with(".rels") { size } else { 0 });
        if sheets * links > MAX_PATH_COPY_BYTES {
            return Err(workbook_too_large_error());
        }
        match name.as_str() {
            "xl/workbook.bin" => format = "xlsb",
            "content.xml" => format = "OpenDocument",
            "word/document.xml" => format = "docx",
            "index/document.iwa" => format = "Apple Numbers",
            name => is_xlsx |= name.starts_with("xl") && name.ends_with(".xml"),
        }
    }
    if is_xlsx && format == "ZIP" { Ok(()) } else { Err(ImportError::new(Cause::Unsupported, &[&format])) }
}

/// Returns an upper bound on the memory for styles: calamine copies a font and a number format for each cell
/// format.
fn style_copy_bytes(styles: &[u8]) -> usize {
    let text = String::from_utf8_lossy(styles);
    let formats = text.split_once("cellXfs").map_or("", |(_, formats)| formats);
    (formats.matches("<xf").count() + formats.matches(":xf").count()).saturating_mul(styles.len())
}

/// Returns an upper bound on the number of `sheet` elements, with any namespace prefix.
fn count_sheet_elements(xml: &[u8]) -> u64 {
    let is_entry = |[start, name @ .., end]: &&[u8; 7]| {
        matches!(start, b'<' | b':') && name == b"sheet" && !end.is_ascii_alphabetic()
    };
    xml.array_windows().filter(is_entry).count() as u64
}

fn has_values(workbook: &mut Workbook<'_>, name: &str) -> Result<bool, ImportError> {
    let mut cells = workbook.worksheet_cells_reader(name).map_err(broken_workbook_error)?;
    while let Some(cell) = cells.next_cell().map_err(broken_workbook_error)? {
        if *cell.get_value() != DataRef::Empty {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Reads a sheet cell by cell, because calamine's `Range` would allocate the whole rectangle around two
/// distant cells.
fn sheet_text(workbook: &mut Workbook<'_>, name: &str) -> Result<String, ImportError> {
    let mut cells = workbook.worksheet_cells_reader(name).map_err(broken_workbook_error)?;
    let (mut text, mut last, mut count) = (String::new(), None, 0);
    while let Some(cell) = cells.next_cell_with_formula_metadata().map_err(broken_workbook_error)? {
        let (row, column) = (cell.pos.0 as usize, cell.pos.1 as usize);
        let value = match &cell.value {
            DataRef::Empty if cell.formula.is_none() => continue,
            DataRef::Empty => {
                return Err(ImportError::new(Cause::Uncalculated, &[&cell_address(row, column)]));
            }
            DataRef::Error(error) => {
                return Err(ImportError::new(Cause::CellError, &[&cell_address(row, column), error]));
            }
            DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => text.clone(),
            DataRef::SharedString(text) => (*text).to_owned(),
            DataRef::Int(number) => number.to_string(),
            DataRef::Float(number) => format_number(*number),
            DataRef::Bool(value) => value.to_string(),
            DataRef::DateTime(date) => {
                let (year, month, day, ..) = date.to_ymd_hms_milli();
                format!("{year}-{month:02}-{day:02}")
            }
        };
        if last >= Some((row, column)) {
            return Err(broken_workbook_error(format!("cell {} is out of order", cell_address(row, column))));
        }
        let (last_row, last_column) = last.replace((row, column)).unwrap_or((0, 0));
        let tabs = if row == last_row { column - last_column } else { column };
        count += tabs;
        if count > MAX_CELLS || text.len() + value.len() + (row - last_row) > MAX_FILE_BYTES {
            return Err(workbook_too_large_error());
        }
        text.extend(std::iter::repeat_n('\n', row - last_row).chain(std::iter::repeat_n('\t', tabs)));
        let value = value.replace(['\t', '\n', '\r'], " ");
        text.push_str(&if value.contains('"') {
            format!("\"{}\"", value.replace('"', "\"\""))
        } else {
            value
        });
    }
    Ok(text)
}

/// Formats a number without the rounding noise of formulas, and never with three decimals, which could be
/// read as thousands.
fn format_number(number: f64) -> String {
    let text = format!("{number:.8}");
    let text = text.trim_end_matches('0').trim_end_matches('.');
    let is_doubtful = text.split_once('.').is_some_and(|(_, decimals)| decimals.len() == 3);
    format!("{text}{}", if is_doubtful { "0" } else { "" })
}

/// Returns a cell's spreadsheet address, such as `B3`.
fn cell_address(row: usize, column: usize) -> String {
    let columns = std::iter::successors(Some(column), |column| (column / 26).checked_sub(1));
    let letters: Vec<char> = columns.filter_map(|column| ('A'..='Z').nth(column % 26)).collect();
    format!("{}{}", String::from_iter(letters.into_iter().rev()), row + 1)
}

#[cfg(test)]
mod tests;
