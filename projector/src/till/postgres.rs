//! The till in Postgres. `migrations/0037_till.sql` defines its SQL views and explains why it is a separate projection.

pub(crate) mod by_key;
mod facts;
mod films;
pub(crate) mod read;
pub(crate) mod rows;

use std::collections::BTreeMap;
use std::time::Duration;

use async_trait::async_trait;
use sqlx::PgConnection;
use usher_events::event::Event;
use usher_events::ids::{OpeningId, PlanName};
use usher_events::ledger::Entry;
use usher_events::metadata::Metadata;
use usher_events::plan::Plan;
use usher_events::till::{Till, TillLine};
use usher_outbound::database::Database;

use self::facts::{FactStore, FactTable};
use self::rows::{LineRow, add_to_sums};
use crate::checkpoints::Checkpoints;
use crate::json_rows::insert_rows;
use crate::store::{Batch, PositionedEvent};
use crate::tables::{
    BUSY_REPORTING_BATCH_INTERVAL, FREQUENT_QUEUE_EVENTS, REPORTING_BATCH_INTERVAL, TableWriteError, Tables,
    clear_before_replay,
};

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
    let metadata = Vec::from_iter(batch.events.iter().map(PositionedEvent::metadata));

    // One fact leads to the next, as from a showing to its plan's prices. So fold the batch, load all the facts that
    // were missing in one query, and start again. That takes at most three queries.
    let mut facts = FactStore::new(table);
    let mut movements = fold(batch, &metadata, &facts);
    while facts.load_missing(connection).await? {
        movements = fold(batch, &metadata, &facts);
    }

    facts.save(connection, batch.partition.cast_signed()).await?;
    Ok(movements)
}

fn fold<'a>(batch: &'a Batch, metadata: &[Metadata], store: &FactStore) -> Vec<Movement<'a>> {
    let mut movements = Vec::new();
    for (located, stated) in batch.events.iter().zip(metadata) {
        let facts = store.of(&located.opening);
        facts.record_setup(&located.event);
        for entry in located.ledger() {
            facts.record_entry(&entry, located.by_visitor);
            let line = TillLine::of(&entry, located.event.at(), located.by_visitor, stated, &facts);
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
