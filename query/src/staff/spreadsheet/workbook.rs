//! Writes a table as an xlsx workbook, which preserves text: a long payment reference is not rounded, and seat `3-7`
//! does not become a date.

use std::io;
use std::sync::Arc;

use parking_lot::Mutex;
use rust_xlsxwriter::{Format, Workbook, XlsxError};

use super::Table;

/// Excel's limit on the length of a cell's text.
const MAX_CELL_CHARS: usize = 32_767;

/// The workbook owns its writer and never returns it, so the bytes are shared.
#[derive(Clone, Default)]
struct SharedBuffer(Arc<Mutex<Vec<u8>>>);

impl io::Write for SharedBuffer {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.lock().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

pub(super) fn write(
    Table { name, columns, numeric_columns, rows }: Table,
    more_rows: impl Iterator<Item = Vec<String>>,
) -> Result<Vec<u8>, XlsxError> {
    let file = SharedBuffer::default();
    let mut book = Workbook::new();
    book.save_to_writer_start(file.clone())?;

    // This mode compresses each row at once. The library's other modes keep all cells, or need a writable directory.
    let sheet = book.add_worksheet_with_low_memory_streaming()?.set_name(name)?.set_freeze_panes(1, 0)?;
    for (column, _) in (0_u16..).zip(&columns) {
        sheet.set_column_width(column, 22)?;
    }
    sheet.write_row_with_format(0, 0, columns.iter().copied(), &Format::new().set_bold())?;

    for (at, row) in (1_u32..).zip(rows.into_iter().chain(more_rows)) {
        for ((column, name), text) in (0_u16..).zip(&columns).zip(row) {
            match text.parse::<f64>().ok().filter(|_| numeric_columns.contains(name)) {
                Some(number) => sheet.write_number(at, column, number)?,
                None => {
                    sheet.write_string(at, column, text.chars().take(MAX_CELL_CHARS).collect::<String>())?
                }
            };
        }
    }

    book.save_to_writer_finish()?;
    Ok(std::mem::take(&mut *file.0.lock()))
}
