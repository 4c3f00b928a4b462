//! Reads a sheet of an xlsx workbook as tab-separated text with a line for each row.

mod cells;
mod number_format;
mod structure;

use std::fmt::Display;
use std::io::{Cursor, Read};

use calamine::{DataRef, Reader, SheetType, SheetVisible, Xlsx};
use zip::ZipArchive;

use self::structure::SheetStructure;
use super::{BYTES_PER_MB, Sheet};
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

/// What to do about hidden rows and columns that have values.
#[derive(Clone, Copy, PartialEq, Eq)]
enum HiddenCells {
    /// Ask the user, because rows hidden by a forgotten filter look the same as rows hidden on purpose.
    Ask,
    Skip,
    Read,
}

/// The suffixes that the user appends to a sheet's name to skip or read its hidden cells. They are unambiguous,
/// because Excel forbids square brackets in sheet names.
const HIDDEN_CELL_CHOICES: [(HiddenCells, &str, &str); 2] = [
    (HiddenCells::Skip, "[visible]", "only the visible cells"),
    (HiddenCells::Read, "[all]", "hidden cells too"),
];

fn broken_workbook_error(error: impl Display) -> ImportError {
    ImportError::new(Cause::BrokenWorkbook, &[&error])
}

fn workbook_too_large_error() -> ImportError {
    ImportError::new(Cause::WorkbookTooLarge, &[])
}

pub(super) fn read(bytes: &[u8], chosen: Option<&str>, field: MappingField) -> Result<Sheet, ImportError> {
    check_archive(bytes)?;
    let mut workbook = Xlsx::new(Cursor::new(bytes)).map_err(broken_workbook_error)?;
    let sheets = workbook.sheets_metadata().iter();
    let shown = sheets.filter(|one| one.typ == SheetType::WorkSheet && one.visible == SheetVisible::Visible);
    let names: Vec<String> = shown.map(|sheet| sheet.name.clone()).collect();
    if names.len() > MAX_SHEETS {
        return Err(workbook_too_large_error());
    }

    let (chosen, hidden) = HIDDEN_CELL_CHOICES
        .iter()
        .find_map(|(hidden, suffix, _)| Some((Some(chosen?.strip_suffix(suffix)?), *hidden)))
        .unwrap_or((chosen, HiddenCells::Ask));
    let read_sheet = |workbook: &mut Workbook<'_>, name: &str| {
        cells::read(workbook, name, SheetStructure::read(bytes, name)?, hidden).map_err(|error| {
            let choices = HIDDEN_CELL_CHOICES.iter().filter(|_| error.cause == Cause::HiddenCells);
            let candidates = choices.map(|(_, suffix, label)| MappingCandidate {
                field,
                value: format!("{name}{suffix}"),
                label: (*label).to_owned(),
            });
            let candidates = candidates.collect();
            error.with_candidates(candidates)
        })
    };

    if let Some(name) = names.iter().find(|name| Some(name.as_str()) == chosen) {
        return read_sheet(&mut workbook, name);
    }

    let mut filled = Vec::new();
    for name in names {
        if has_values(&mut workbook, &name)? {
            filled.push(name);
        }
    }
    match (&filled[..], chosen) {
        ([], _) => Ok(Sheet::from_text("")),
        ([only], None) => read_sheet(&mut workbook, only),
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

    let mut remaining = MAX_UNPACKED_BYTES;
    let mut is_xlsx = false;
    let mut format = "ZIP";
    let mut sheets = 0;
    let mut links = 0;
    for index in 0..archive.len() {
        let part = archive.by_index(index).map_err(broken_workbook_error)?;
        let name = String::from_utf8_lossy(part.name_raw()).to_lowercase();
        let size = part.size();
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

#[cfg(test)]
mod tests;
