//! Writes tables as xlsx workbooks. Cells are typed, so that a seat such as `12-22` is not read as a date.

use std::io::Write;

use rust_xlsxwriter::{ExcelDateTime, Format, Workbook};
use usher_audit::formatting::TimeFormatter;
use usher_audit::tables::{Cell, ColumnType, Row, Table};

use crate::files::{TableWriter, WriteResult};

/// Maximum number of rows in a sheet, including its header.
const MAX_SHEET_ROWS: u32 = 1_048_576;

pub(super) struct XlsxWriter<W> {
    table_name: &'static str,
    columns: Vec<(&'static str, ColumnType)>,
    time_formatter: TimeFormatter,
    workbook: Workbook,
    sheet_count: usize,
    /// The index of the next row in the last sheet.
    next_row: u32,
    out: W,
}

impl<W> XlsxWriter<W> {
    pub(super) fn new(table: &Table<'_>, out: W) -> WriteResult<Self> {
        let name = table.name;
        let columns = table.columns.clone();
        let mut writer = Self {
            table_name: name,
            columns,
            time_formatter: TimeFormatter::default(),
            workbook: Workbook::new(),
            sheet_count: 0,
            next_row: 0,
            out,
        };
        writer.add_sheet()?;
        Ok(writer)
    }

    fn add_sheet(&mut self) -> WriteResult {
        (self.sheet_count, self.next_row) = (self.sheet_count + 1, 1);
        let suffix = if self.sheet_count == 1 { String::new() } else { format!(" ({})", self.sheet_count) };
        // In constant memory mode, rows are streamed to a temporary file.
        let sheet = self.workbook.add_worksheet_with_constant_memory()?;
        sheet.set_name(format!("{}{suffix}", self.table_name))?.set_freeze_panes(1, 0)?;
        let bold = Format::new().set_bold();
        for (column, (name, kind)) in (0_u16..).zip(&self.columns) {
            sheet.set_column_width(column, if *kind == ColumnType::Time { 23 } else { 13 })?;
            sheet.write_string_with_format(0, column, *name, &bold)?;
        }
        Ok(())
    }
}

impl<W: Write + Send> TableWriter for XlsxWriter<W> {
    fn set_clock(&mut self, clock: &TimeFormatter) {
        self.time_formatter = clock.clone();
    }

    #[allow(clippy::cast_precision_loss, reason = "spreadsheets store numbers as f64")]
    fn append(&mut self, rows: &mut dyn Iterator<Item = Row>) -> WriteResult {
        let time = Format::new().set_num_format("yyyy-mm-dd hh:mm:ss.000");
        for row in rows {
            if self.next_row == MAX_SHEET_ROWS {
                self.add_sheet()?;
            }

            let sheet = self.workbook.worksheet_from_index(self.sheet_count - 1)?;
            let at = self.next_row;
            for (column, cell) in (0_u16..).zip(row) {
                match cell {
                    Cell::None => continue,
                    Cell::Yes(yes) => sheet.write_boolean(at, column, yes)?,
                    Cell::Whole(number) => sheet.write_number(at, column, number as f64)?,
                    Cell::Decimal(number) => sheet.write_number(at, column, number)?,
                    Cell::Text(text) => sheet.write_string(at, column, text)?,
                    Cell::List(all) => sheet.write_string(at, column, all.join(" "))?,
                    Cell::Time(when) => {
                        let when = format!(
                            "{}T{}",
                            self.time_formatter.day(when),
                            self.time_formatter.time_with_millis(when)
                        );
                        match ExcelDateTime::parse_from_str(&when) {
                            Ok(when) => sheet.write_datetime_with_format(at, column, when, &time)?,
                            // Spreadsheets have no dates before 1900.
                            Err(_) => sheet.write_string(at, column, when)?,
                        }
                    }
                };
            }

            self.next_row += 1;
        }
        Ok(())
    }

    fn finish(self: Box<Self>, _: &str) -> WriteResult {
        let Self { mut workbook, mut out, .. } = *self;
        workbook.save_to_writer(&mut out)?;
        Ok(out.flush()?)
    }
}

#[cfg(test)]
mod tests {
    use usher_events::time::Timestamp;

    use super::*;

    #[test]
    fn rows_overflow_to_a_new_sheet_and_dates_before_1900_do_not_fail() {
        let mut rows = [0, -3_000_000_000_000].map(|at| vec![Cell::Time(Timestamp(at))]).into_iter();
        let table = Table {
            name: "some",
            columns: vec![("at", ColumnType::Time)],
            rows: Box::new(std::iter::empty()),
        };
        let mut writer = XlsxWriter::new(&table, Vec::<u8>::new()).unwrap();
        writer.next_row = MAX_SHEET_ROWS - 1;
        writer.append(&mut rows).unwrap();
        let names: Vec<String> = writer.workbook.worksheets().iter().map(|sheet| sheet.name()).collect();
        assert_eq!((names, writer.next_row), (vec!["some".to_owned(), "some (2)".to_owned()], 2));
    }
}
