//! Each staff key's share of the till. The directory's projection writes it, because a 0.6.0 projector advances the
//! till's checkpoint without it.

use std::collections::BTreeMap;

use serde::Serialize;
use sqlx::PgConnection;
use usher_events::internal::{KeyTill, KeyTillLine};

use super::{FactTable, LineRow, movements};
use crate::json_rows::{TableRow, insert_rows};
use crate::store::Batch;
use crate::tables::TableWriteError;

const ADD_TO_SUMS: &str = "
    (opening, day, venue, payment_place, currency, key_name) DO UPDATE
    SET taken = least(key_till.taken::numeric + excluded.taken, 9223372036854775807),
        paid_out = least(key_till.paid_out::numeric + excluded.paid_out, 9223372036854775807)";

#[derive(Serialize)]
struct KeyLineRow<'a> {
    key_name: &'a str,
    #[serde(flatten)]
    line: LineRow<'a>,
}

impl TableRow for KeyLineRow<'_> {
    const TABLE: &'static str = "analytics.key_till";
}

pub(crate) async fn write(connection: &mut PgConnection, batch: &Batch) -> Result<(), TableWriteError> {
    let mut tills = BTreeMap::<_, KeyTill>::new();
    for (opening, entry, line) in movements(connection, batch, FactTable::Directory).await? {
        tills.entry(opening).or_default().extend(line.by_key(&entry));
    }

    let mut rows = Vec::new();
    for (opening, till) in &tills {
        for KeyTillLine { key, line } in till.lines() {
            rows.push(KeyLineRow { key_name: key, line: LineRow::new(opening, line) });
        }
    }
    Ok(insert_rows(connection, batch.partition.cast_signed(), &rows, ADD_TO_SUMS).await?)
}
