//! Writes tables as JSON Lines, with one object per row.

use std::io::Write;

use serde_json::{Map, Value};
use usher_audit::tables::{Cell, Row, Table};

use crate::files::{TableWriter, WriteResult};

fn cell_json(cell: Cell) -> Value {
    match cell {
        Cell::None => Value::Null,
        Cell::Yes(yes) => yes.into(),
        Cell::Whole(number) => number.into(),
        Cell::Decimal(number) => number.into(),
        Cell::Text(text) => text.into(),
        Cell::Time(at) => at.to_rfc3339().into(),
        Cell::List(all) => all.into(),
    }
}

pub(super) struct JsonLinesWriter<W> {
    column_names: Vec<&'static str>,
    out: W,
}

impl<W> JsonLinesWriter<W> {
    pub(super) fn new(table: &Table<'_>, out: W) -> Self {
        Self { column_names: table.columns.iter().map(|(name, _)| *name).collect(), out }
    }
}

impl<W: Write + Send> TableWriter for JsonLinesWriter<W> {
    fn append(&mut self, rows: &mut dyn Iterator<Item = Row>) -> WriteResult {
        for row in rows {
            let names = self.column_names.iter().map(|name| (*name).to_owned());
            let object: Map<String, Value> = names.zip(row.into_iter().map(cell_json)).collect();
            serde_json::to_writer(&mut self.out, &object)?;
            self.out.write_all(b"\n")?;
        }
        Ok(())
    }

    fn finish(mut self: Box<Self>, _: &str) -> WriteResult {
        Ok(self.out.flush()?)
    }
}
