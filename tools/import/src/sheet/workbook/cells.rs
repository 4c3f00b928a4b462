//! Converts a worksheet's cells to a table of text, as a spreadsheet application would display them.

use std::collections::{BTreeMap, HashMap};
use std::iter::repeat_n;
use std::sync::Arc;

use calamine::{Color, DataRef, FillPattern, Style};

use super::number_format::DisplayFormat;
use super::structure::{MAX_SHEET_COLUMNS, Position, SheetStructure};
use super::{HiddenCells, Workbook, broken_workbook_error, workbook_too_large_error};
use crate::cause::Cause;
use crate::files::ImportError;
use crate::sheet::{CellFormat, MAX_CELLS, MAX_FILE_BYTES, RowFormat, Sheet};

/// Reads a sheet cell by cell, because calamine's `Range` would allocate the whole rectangle around two
/// distant cells.
pub(super) fn read(
    workbook: &mut Workbook<'_>,
    name: &str,
    mut structure: SheetStructure,
    hidden: HiddenCells,
) -> Result<Sheet, ImportError> {
    if hidden == HiddenCells::Read {
        structure.hidden_rows.clear();
        structure.hidden_columns.clear();
    }

    let is_1904 = workbook.has_1904_epoch();
    let mut cells = workbook.worksheet_cells_reader(name).map_err(broken_workbook_error)?;
    let styles = CellStyle::from_palette(cells.styles());
    let plain = CellStyle::default();

    let mut table = TableWriter::new(&structure);
    let mut last = None;
    while let Some((cell, style)) = cells.next_cell_with_style_id().map_err(broken_workbook_error)? {
        let at = (cell.get_position().0 as usize, cell.get_position().1 as usize);
        let value = cell.get_value();
        let style = styles.get(style).unwrap_or(&plain);
        let is_uncalculated = structure.uncalculated.contains(&at);

        if *value == DataRef::Empty && style.fill_id == 0 && !is_uncalculated {
            continue;
        }
        if last.replace(at) >= Some(at) || at.1 >= MAX_SHEET_COLUMNS {
            return Err(broken_workbook_error(format!("cell {} is out of order", cell_address(at))));
        }
        if structure.hidden_rows.contains(&at.0) || structure.hidden_columns.contains(&at.1) {
            if hidden == HiddenCells::Ask && !matches!(value, DataRef::Empty | DataRef::SharedString("")) {
                return Err(ImportError::new(Cause::HiddenCells, &[&cell_address(at)]));
            }
            continue;
        }

        let text = match value {
            _ if is_uncalculated => return Err(ImportError::new(Cause::Uncalculated, &[&cell_address(at)])),
            DataRef::Error(error) => {
                return Err(ImportError::new(Cause::CellError, &[&cell_address(at), error]));
            }
            DataRef::Empty => String::new(),
            DataRef::String(text) | DataRef::DurationIso(text) => style.format.text(text),
            DataRef::SharedString(text) => style.format.text(text),
            DataRef::DateTimeIso(text) => style.format.iso_date(text),
            DataRef::Int(number) => style.format.number(*number as f64, is_1904),
            DataRef::Float(number) => style.format.number(*number, is_1904),
            DataRef::DateTime(date) => style.format.number(date.as_f64(), is_1904),
            DataRef::Bool(value) => value.to_string(),
        };
        if !text.trim().is_empty() && (style.is_struck || structure.partly_struck.contains(&at)) {
            return Err(ImportError::new(Cause::StruckThrough, &[&cell_address(at), &text]));
        }

        let color = if text.is_empty() { style.fill_id } else { style.color_id };
        table.add_cell(at, text, color)?;
    }

    table.finish()
}

#[derive(Default)]
struct CellStyle {
    format: DisplayFormat,
    is_struck: bool,
    /// Identifies the fill, the diagonal border and the font colour together. 0 is plain black on white.
    color_id: u32,
    /// Like `color_id`, but ignoring the font colour, which is invisible in an empty cell.
    fill_id: u32,
}

impl CellStyle {
    fn from_palette(styles: &[Style]) -> Vec<Self> {
        let rgb = |color: Color| (color.red, color.green, color.blue);
        let mut ids = HashMap::from([((None, false, None), 0)]);
        let mut id_of = |look| {
            let next = ids.len() as u32;
            *ids.entry(look).or_insert(next)
        };
        let convert = |style: &Style| {
            let fill = style.fill.as_ref().filter(|fill| fill.is_visible());
            let fill = fill.map(|fill| (fill.pattern == FillPattern::Solid, fill.get_color().map(rgb)));
            let fill = fill.filter(|fill| *fill != (true, Some((255, 255, 255))));
            let is_crossed = style.borders.as_ref().is_some_and(|borders| {
                borders.diagonal_up.is_visible() || borders.diagonal_down.is_visible()
            });
            let font = style.font.as_ref().and_then(|font| font.color).filter(|color| !color.is_black());
            Self {
                format: style.number_format.as_ref().map(DisplayFormat::new).unwrap_or_default(),
                is_struck: style.font.as_ref().is_some_and(|font| font.strikethrough),
                color_id: id_of((fill, is_crossed, font.map(rgb))),
                fill_id: id_of((fill, is_crossed, None)),
            }
        };
        styles.iter().map(convert).collect()
    }
}

#[derive(Clone)]
struct Cell {
    text: String,
    color: u32,
    /// The position of the bottom right cell of this cell's merged range. An unmerged cell has its own position.
    end: Position,
    is_merged_from_above: bool,
}

/// Writes rows as tab-separated text, without the hidden columns.
struct TableWriter<'a> {
    structure: &'a SheetStructure,
    /// The number of visible columns before each column of the sheet.
    visible_before: Vec<usize>,
    text: String,
    formats: HashMap<usize, Arc<RowFormat>>,
    /// The index of the last row that was written to `text`.
    written_row: usize,
    first_unwritten_row: usize,
    cell_count: usize,
    /// The row that is being collected, and its cells by column.
    row: usize,
    cells: BTreeMap<usize, Cell>,
    pending_bytes: usize,
    /// The cells of earlier rows that are merged downwards, by column.
    merged: BTreeMap<usize, Cell>,
}

impl<'a> TableWriter<'a> {
    fn new(structure: &'a SheetStructure) -> Self {
        let visible_before = (0..=MAX_SHEET_COLUMNS).scan(0, |count, column| {
            let before = *count;
            *count += usize::from(!structure.hidden_columns.contains(&column));
            Some(before)
        });
        Self {
            structure,
            visible_before: visible_before.collect(),
            text: String::new(),
            formats: HashMap::new(),
            written_row: 0,
            first_unwritten_row: 0,
            cell_count: 0,
            row: 0,
            cells: BTreeMap::new(),
            pending_bytes: 0,
            merged: BTreeMap::new(),
        }
    }

    fn add_cell(&mut self, at: Position, text: String, color: u32) -> Result<(), ImportError> {
        if at.0 != self.row {
            self.write_row()?;
            (self.row, self.pending_bytes) = (at.0, 0);
        }
        self.pending_bytes += text.len();
        self.check_size(self.pending_bytes)?;
        let end = self.structure.merges.get(&at).copied().filter(|_| !text.is_empty()).unwrap_or(at);
        self.cells.insert(at.1, Cell { text, color, end, is_merged_from_above: false });
        Ok(())
    }

    fn check_size(&self, more_bytes: usize) -> Result<(), ImportError> {
        let fits = self.cell_count <= MAX_CELLS && self.text.len() + more_bytes <= MAX_FILE_BYTES;
        if fits { Ok(()) } else { Err(workbook_too_large_error()) }
    }

    fn write_row(&mut self) -> Result<(), ImportError> {
        let row = self.row;
        let mut cells = std::mem::take(&mut self.cells);
        // Skip a row that has no text of its own. Merged cells that extend into it were written with the row above.
        if cells.values().all(|cell| cell.text.is_empty()) {
            return Ok(());
        }

        self.merged.retain(|_, cell| cell.end.0 >= row);
        cells.extend(self.merged.clone());
        self.check_size(row - self.written_row)?;
        self.text.extend(repeat_n('\n', row - self.written_row));
        let stray_comments = self.stray_comments(row);
        (self.written_row, self.first_unwritten_row) = (row, row + 1);

        let comments = self.structure.comments.range((row, 0)..(row, MAX_SHEET_COLUMNS));
        let comments =
            comments.map(|(at, text)| (self.visible_before[at.1], without_author(text).to_owned())).collect();
        let mut format = RowFormat { cells: Vec::new(), comments, stray_comments };

        let mut written_column = 0;
        let mut first_uncovered = 0;
        for (sheet_column, cell) in cells {
            // Skip cells covered by a merged cell, because some spreadsheet applications keep their hidden values.
            if sheet_column < first_uncovered {
                continue;
            }
            first_uncovered = (cell.end.1 + 1).min(MAX_SHEET_COLUMNS);
            let column = self.visible_before[sheet_column];
            let width = self.visible_before[first_uncovered] - column;
            let Cell { color, is_merged_from_above, .. } = cell;
            if color != 0 || width > 1 || is_merged_from_above {
                format.cells.push(CellFormat { column, color, width, is_merged_from_above });
                self.cell_count += usize::from(cell.text.is_empty());
            }
            if !cell.text.is_empty() {
                self.write_cell(column - written_column, &cell.text)?;
                written_column = column;
            }
            if cell.end.0 > row && !is_merged_from_above {
                self.merged.insert(sheet_column, Cell { is_merged_from_above: true, ..cell });
            }
        }

        if !format.cells.is_empty() || !format.comments.is_empty() || !format.stray_comments.is_empty() {
            self.formats.insert(row + 1, Arc::new(format));
        }
        Ok(())
    }

    /// Returns the comments in the empty rows between the last written row and `end`.
    fn stray_comments(&self, end: usize) -> Vec<String> {
        let comments = self.structure.comments.range((self.first_unwritten_row.min(end), 0)..(end, 0));
        let visible = comments.filter(|(at, _)| !self.structure.hidden_rows.contains(&at.0));
        visible.map(|(_, text)| without_author(text).to_owned()).collect()
    }

    fn write_cell(&mut self, tabs: usize, text: &str) -> Result<(), ImportError> {
        self.cell_count += tabs;
        self.check_size(text.len())?;
        self.text.extend(repeat_n('\t', tabs));
        let text = text.replace(['\t', '\n', '\r'], " ");
        self.text.push_str(&if text.contains('"') {
            format!("\"{}\"", text.replace('"', "\"\""))
        } else {
            text
        });
        Ok(())
    }

    fn finish(mut self) -> Result<Sheet, ImportError> {
        self.write_row()?;
        let below = self.stray_comments(usize::MAX);
        Arc::make_mut(self.formats.entry(self.written_row + 1).or_default()).stray_comments.extend(below);
        Ok(Sheet { text: self.text, separators: b"\t", formats: self.formats, encoding: None })
    }
}

/// Removes the line with the author's name that Excel puts at the start of a comment.
fn without_author(comment: &str) -> &str {
    comment
        .trim()
        .split_once('\n')
        .filter(|(first, _)| first.trim_end().ends_with(':'))
        .map_or(comment, |(_, rest)| rest)
        .trim()
}

/// Returns a cell's spreadsheet address, such as `B3`.
fn cell_address((row, column): Position) -> String {
    let columns = std::iter::successors(Some(column), |column| (column / 26).checked_sub(1));
    let letters: Vec<char> = columns.filter_map(|column| ('A'..='Z').nth(column % 26)).collect();
    format!("{}{}", String::from_iter(letters.into_iter().rev()), row + 1)
}
