//! A JSON object a line.

use std::io::Write;

use serde_json::{Map, Value};
use usher_audit::tables::{Cell, Table};

fn value(cell: Cell) -> Value {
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

pub(super) fn write(table: Table<'_>, mut out: impl Write) -> Result<usize, std::io::Error> {
    let mut rows = 0;
    for row in table.rows {
        let names = table.columns.iter().map(|(name, _)| (*name).to_owned());
        let object: Map<String, Value> = names.zip(row.into_iter().map(value)).collect();
        serde_json::to_writer(&mut out, &object)?;
        out.write_all(b"\n")?;
        rows += 1;
    }
    out.flush()?;
    Ok(rows)
}
