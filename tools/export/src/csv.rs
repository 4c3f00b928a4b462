//! Writes CSV for spreadsheets: UTF-8 with a byte order mark, which Excel needs to detect the encoding, and
//! with text escaped so that it is never run as a formula.

use std::io::Write;

use usher_audit::tables::{Cell, Row, Table};
use usher_text::user_text::guard_formula;

use crate::files::{TableWriter, WriteResult};

const UTF8_BOM: &[u8] = b"\xef\xbb\xbf";

fn cell_text(cell: Cell) -> String {
    let text = match cell {
        Cell::None => return String::new(),
        Cell::Yes(yes) => return yes.to_string(),
        Cell::Whole(number) => return number.to_string(),
        Cell::Decimal(number) => return number.to_string(),
        Cell::Time(at) => return at.to_rfc3339(),
        Cell::Text(text) => text,
        Cell::List(all) => all.join(" "),
    };
    guard_formula(&text)
}

pub(super) struct CsvWriter<W: Write>(csv::Writer<W>);

impl<W: Write> CsvWriter<W> {
    pub(super) fn new(table: &Table<'_>, mut out: W) -> WriteResult<Self> {
        out.write_all(UTF8_BOM)?;
        let mut writer = csv::WriterBuilder::new().terminator(csv::Terminator::CRLF).from_writer(out);
        writer.write_record(table.columns.iter().map(|(name, _)| name))?;
        Ok(Self(writer))
    }
}

impl<W: Write + Send> TableWriter for CsvWriter<W> {
    fn append(&mut self, rows: &mut dyn Iterator<Item = Row>) -> WriteResult {
        for row in rows {
            self.0.write_record(row.into_iter().map(cell_text))?;
        }
        Ok(())
    }

    fn finish(mut self: Box<Self>, _: &str) -> WriteResult {
        Ok(self.0.flush()?)
    }
}

#[cfg(test)]
mod tests {
    use usher_audit::tables::ColumnType;

    use super::*;

    #[test]
    fn csv_quotes_user_text_and_neutralises_formulas() {
        let row = |text: &str, number: i64| vec![Cell::from(text), Cell::from(number)];
        let rows = [row("=1+1", -5), row("좌석 \"A\", 1\n", 7), row(" -3", 0)];
        let columns = vec![("seat", ColumnType::Text), ("count", ColumnType::Whole)];
        let mut table = Table { name: "some", columns, rows: Box::new(rows.into_iter()) };
        let mut out = Vec::new();
        let mut writer = Box::new(CsvWriter::new(&table, &mut out).unwrap());
        writer.append(&mut table.rows).unwrap();
        writer.finish("0.1").unwrap();
        let expected = "\u{feff}seat,count\r\n'=1+1,-5\r\n\"좌석 \"\"A\"\", 1\n\",7\r\n' -3,0\r\n";
        assert_eq!(String::from_utf8(out).unwrap(), expected);
    }
}
