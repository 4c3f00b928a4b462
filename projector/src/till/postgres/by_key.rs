//! Each staff key's share of the till. The directory's projection writes it, because it was added after the till,
//! whose stored checkpoints may be past events that it needs.

use std::collections::BTreeMap;

use serde::Serialize;
use sqlx::PgConnection;
use usher_events::till::{KeyTill, KeyTillLine};

use super::rows::{LineRow, add_to_sums};
use super::{FactTable, movements};
use crate::json_rows::{TableRow, insert_rows};
use crate::store::Batch;
use crate::tables::TableWriteError;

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
    Ok(insert_rows(connection, batch.partition.cast_signed(), &rows, &add_to_sums("key_till", ", key_name"))
        .await?)
}
