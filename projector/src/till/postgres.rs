//! The till in Postgres. `migrations/0037_till.sql` defines its SQL views and explains why it is a separate projection.

pub(crate) mod by_key;
mod facts;
mod films;
pub(crate) mod rows;

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::time::Duration;

use async_trait::async_trait;
use sqlx::postgres::PgRow;
use sqlx::{PgConnection, Row};
use usher_events::calendar::BusinessDay;
use usher_events::event::Event;
use usher_events::ids::{OpeningId, PlanName};
use usher_events::ledger::Entry;
use usher_events::metadata::PaymentMethod;
use usher_events::plan::Plan;
use usher_events::till::{Till, TillLine};
use usher_log::Partition;
use usher_outbound::database::Database;

use self::facts::{FactStore, FactTable};
use self::rows::{LineRow, StoredLine, add_to_sums};
use super::TillReader;
use crate::checkpoints::Checkpoints;
use crate::json_rows::insert_rows;
use crate::store::{AsOf, Batch, ViewError};
use crate::tables::{
    BUSY_REPORTING_BATCH_INTERVAL, FREQUENT_QUEUE_EVENTS, REPORTING_BATCH_INTERVAL, TableWriteError, Tables,
    clear_before_replay,
};
use crate::view_queries::{decode_id, decode_json, decode_rows, fetch_rows, id_texts, with_checkpoint};

pub(crate) const TILL_TABLES: &[&str] = &["analytics.till", "analytics.till_facts", "analytics.films"];

/// The projection of each day's money, and of the films by which it is settled. Cheap to clone.
#[derive(Debug, Clone)]
pub struct PostgresTill {
    checkpoints: Checkpoints,
}

impl PostgresTill {
    /// Uses the tables in the database of `pool`, which must already be migrated.
    pub fn new(pool: impl Into<Database>) -> Self {
        Self { checkpoints: Checkpoints::new(pool.into(), "till") }
    }
}

#[async_trait]
impl Tables for PostgresTill {
    const STEP_INTERVAL: Duration = REPORTING_BATCH_INTERVAL;
    const BUSY_STEP_INTERVAL: Duration = BUSY_REPORTING_BATCH_INTERVAL;
    const IGNORED_EVENTS: &'static [&'static str] = FREQUENT_QUEUE_EVENTS;

    fn checkpoints(&self) -> &Checkpoints {
        &self.checkpoints
    }

    async fn write_in_transaction(
        &self,
        connection: &mut PgConnection,
        batch: &Batch,
    ) -> Result<(), TableWriteError> {
        clear_before_replay(connection, batch, TILL_TABLES).await?;

        let mut tills = BTreeMap::<_, Till>::new();
        for (opening, _, line) in movements(connection, batch, FactTable::Till).await? {
            tills.entry(opening).or_default().extend([line]);
        }

        let rows = tills
            .iter()
            .flat_map(|(opening, till)| till.lines().iter().map(|line| LineRow::new(opening, line)));
        let rows = Vec::from_iter(rows);
        insert_rows(connection, batch.partition.cast_signed(), &rows, &add_to_sums("till", "")).await?;
        Ok(films::write(connection, batch).await?)
    }
}

/// Money that moved, with its opening and its ledger entry.
type Movement<'a> = (&'a OpeningId, Entry<'a>, TillLine);

/// Returns the money that `batch` moves, and saves the facts that later batches need.
async fn movements<'a>(
    connection: &mut PgConnection,
    batch: &'a Batch,
    table: FactTable,
) -> Result<Vec<Movement<'a>>, TableWriteError> {
    let methods = Vec::from_iter(batch.events.iter().map(|located| located.metadata().method));

    // One fact leads to the next, as from a showing to its plan's prices. So fold the batch, load all the facts that
    // were missing in one query, and start again. That takes at most three queries.
    let mut facts = FactStore::new(table);
    let mut movements = fold(batch, &methods, &facts);
    while facts.load_missing(connection).await? {
        movements = fold(batch, &methods, &facts);
    }

    facts.save(connection, batch.partition.cast_signed()).await?;
    Ok(movements)
}

fn fold<'a>(batch: &'a Batch, methods: &[Option<PaymentMethod>], store: &FactStore) -> Vec<Movement<'a>> {
    let mut movements = Vec::new();
    for (located, method) in batch.events.iter().zip(methods) {
        let facts = store.of(&located.opening);
        facts.record_setup(&located.event);
        for entry in located.ledger() {
            facts.record_entry(&entry, located.by_visitor);
            let line = TillLine::of(&entry, located.event.at(), located.by_visitor, *method, &facts);
            movements.extend(line.map(|line| (&located.opening, entry, line)));
        }
    }
    movements
}

/// Returns the plans that `event` adds.
pub(crate) fn plans_in(event: &Event) -> Vec<(&PlanName, &Plan)> {
    if let Event::OpeningScheduled(event) = event {
        event.plans.iter().collect()
    } else if let Event::PlanAdded(event) = event {
        vec![(&event.name, &event.plan)]
    } else {
        Vec::new()
    }
}

#[async_trait]
impl TillReader for PostgresTill {
    async fn till(
        &self,
        openings: &[OpeningId],
        partition: Partition,
        days: &RangeInclusive<BusinessDay>,
    ) -> Result<AsOf<Vec<(OpeningId, TillLine)>>, ViewError> {
        // The days are compared as text, because Postgres cannot parse the earliest `BusinessDay`.
        let query = with_checkpoint!(
            "till",
            r#"SELECT true AS found, opening, to_json(till)::text AS line
               FROM analytics.till WHERE opening = ANY($2) AND to_char(day, 'YYYY-MM-DD') COLLATE "C" BETWEEN $3 AND $4"#
        );
        let query = query.bind(partition.cast_signed()).bind(id_texts(openings));
        let query = query.bind(days.start().to_string()).bind(days.end().to_string());
        decode_rows(fetch_rows(&self.checkpoints.pool, query).await?, |rows| {
            rows.iter().map(line_from_row).collect()
        })
    }

    async fn till_openings(
        &self,
        partition: Partition,
        days: &RangeInclusive<BusinessDay>,
    ) -> Result<AsOf<Vec<OpeningId>>, ViewError> {
        /// Postgres cannot parse an earlier day in this notation.
        const FIRST_DAY: BusinessDay = BusinessDay::constant(1, 1, 1);

        let query = with_checkpoint!(
            "till",
            "SELECT DISTINCT true AS found, opening FROM analytics.till
             WHERE partition = $1 AND day BETWEEN $2::date AND $3::date"
        );
        let [first, last] = [*days.start(), *days.end()].map(|day| day.max(FIRST_DAY).to_string());
        let rows =
            fetch_rows(&self.checkpoints.pool, query.bind(partition.cast_signed()).bind(first).bind(last))
                .await?;
        decode_rows(rows, |rows| {
            rows.iter().map(|row| decode_id(OpeningId::new(row.try_get("opening")?))).collect()
        })
    }
}

fn line_from_row(row: &PgRow) -> Result<(OpeningId, TillLine), sqlx::Error> {
    let line: StoredLine = decode_json(row.try_get("line")?)?;
    Ok((decode_id(OpeningId::new(row.try_get("opening")?))?, line.into()))
}
