//! Each staff key's share of the till. The directory's projection writes it, because a 0.6.0 projector advances the
//! till's checkpoint without it.

use std::collections::BTreeMap;

use sqlx::PgConnection;
use usher_events::internal::{KeyTill, KeyTillLine};

use super::{FactTable, line_row, movements, write_rows};
use crate::store::Batch;
use crate::tables::TableWriteError;

const ADD_LINES_SQL: &str = "
    INSERT INTO analytics.key_till (opening, partition, key_name, day, venue, payment_place, currency, taken, paid_out)
    SELECT opening, $2, key_name, day, coalesce(venue, ''), payment_place, currency, taken, paid_out
    FROM jsonb_populate_recordset(NULL::analytics.key_till, $1)
    ON CONFLICT (opening, day, venue, payment_place, currency, key_name) DO UPDATE
    SET taken = least(key_till.taken::numeric + excluded.taken, 9223372036854775807),
        paid_out = least(key_till.paid_out::numeric + excluded.paid_out, 9223372036854775807)";

pub(crate) async fn write(connection: &mut PgConnection, batch: &Batch) -> Result<(), TableWriteError> {
    let mut tills = BTreeMap::<_, KeyTill>::new();
    for (opening, entry, line) in movements(connection, batch, FactTable::Directory).await? {
        tills.entry(opening).or_default().extend(line.by_key(&entry));
    }

    let mut rows = Vec::new();
    for (opening, till) in tills {
        for KeyTillLine { key, line } in till.lines() {
            let mut row = line_row(opening, line);
            row["key_name"] = key.as_str().into();
            rows.push(row);
        }
    }
    Ok(write_rows(connection, ADD_LINES_SQL, batch.partition.cast_signed(), &rows).await?)
}
