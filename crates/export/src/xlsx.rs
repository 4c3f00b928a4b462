//! A workbook, in which text is text: a seat `12-22` is no day in December.

use std::io::Write;

use rust_xlsxwriter::{ExcelDateTime, Format, Workbook, XlsxError};
use usher_audit::tables::{Cell, Kind, Table};
use usher_audit::words::Clock;

#[allow(clippy::cast_precision_loss, reason = "a spreadsheet's numbers are such")]
pub(super) fn write(table: Table<'_>, clock: &Clock, out: impl Write + Send) -> Result<usize, XlsxError> {
    let mut book = Workbook::new();
    // Rows go to a file of the system's as they come.
    let sheet = book.add_worksheet_with_constant_memory()?;
    sheet.set_name(table.name)?.set_freeze_panes(1, 0)?;
    let (bold, time) = (Format::new().set_bold(), Format::new().set_num_format("yyyy-mm-dd hh:mm:ss.000"));
    for (column, (name, kind)) in (0_u16..).zip(&table.columns) {
        sheet.set_column_width(column, if *kind == Kind::Time { 23 } else { 13 })?;
        sheet.write_string_with_format(0, column, *name, &bold)?;
    }
    let mut rows = 0;
    for (at, row) in (1_u32..).zip(table.rows) {
        for (column, cell) in (0_u16..).zip(row) {
            match cell {
                Cell::None => continue,
                Cell::Yes(yes) => sheet.write_boolean(at, column, yes)?,
                Cell::Whole(number) => sheet.write_number(at, column, number as f64)?,
                Cell::Decimal(number) => sheet.write_number(at, column, number)?,
                Cell::Text(text) => sheet.write_string(at, column, text)?,
                Cell::List(all) => sheet.write_string(at, column, all.join(" "))?,
                Cell::Time(when) => {
                    let when = format!("{}T{}", clock.day(when), clock.exactly(when));
                    sheet.write_datetime_with_format(
                        at,
                        column,
                        ExcelDateTime::parse_from_str(&when)?,
                        &time,
                    )?
                }
            };
        }
        rows += 1;
    }
    book.save_to_writer(out)?;
    Ok(rows)
}
