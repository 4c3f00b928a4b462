//! Writes and reads what staff stated about an opening's halls, and what they did under releases before 0.10.0.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use async_trait::async_trait;
use sqlx::postgres::PgRow;
use sqlx::{PgConnection, Row};
use usher_events::event::Event;
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;
use usher_halls::HallHistory;
use usher_halls::legacy::{HallStep, LegacyHistory, LegacyShowing};
use usher_log::Partition;

use super::super::seat_history::{BlockReasonReader, RELEASE_EVENTS, ends_inference};
use super::super::{HallHistoryReader, SeatHistoryEntry};
use super::PostgresBookings;
use super::read::{json_or_default, plan_from_row};
use super::write::{column_values, json_column};
use crate::checkpoints::{to_bigint, view_error};
use crate::store::{AsOf, PositionedEvent, ViewError};
use crate::tables::TableWriteError;
use crate::view_queries::{decode_id, decode_rows, fetch_rows, with_checkpoint};

/// Showings by opening and id.
type Showings = HashMap<String, BTreeMap<ShowingId, LegacyShowing>>;

/// Stores the hall history of `events`. Call this before their showings are written.
pub(super) async fn write(
    connection: &mut PgConnection,
    events: &[PositionedEvent],
) -> Result<(), TableWriteError> {
    write_facts(connection, events).await?;

    let mut upgrading = openings_to_upgrade(connection, events).await?;
    let mut showings = stored_showings(connection, events, &upgrading).await?;
    let mut steps = Vec::new();
    let mut upgrades = Vec::new();
    for located in events {
        let opening = located.opening.as_str();
        if located.before.is_since_0_10 {
            if upgrading.contains(opening) && ends_inference(located) {
                upgrading.remove(opening);
                let before = showings.get(opening).into_iter().flat_map(BTreeMap::values);
                upgrades.push((located, Vec::from_iter(before.cloned())));
            }
            continue;
        }

        let former = |id: &ShowingId| showings.get(opening)?.get(id).map(|it| (&it.prices, it.cancelled));
        steps.extend(HallStep::from_event(&located.event, former).map(|step| (located, step)));
        for showing in showings_in(&located.event) {
            showings.entry(opening.to_owned()).or_default().insert(showing.showing.clone(), showing.into());
        }
    }

    write_steps(connection, &steps).await?;
    write_upgrades(connection, &upgrades).await
}

/// Returns the openings whose upgrade is one of `events`.
async fn openings_to_upgrade<'a>(
    connection: &mut PgConnection,
    events: &'a [PositionedEvent],
) -> Result<HashSet<&'a str>, sqlx::Error> {
    let changed = events.iter().filter(|located| ends_inference(located));
    let mut openings = HashSet::from_iter(changed.map(|located| located.opening.as_str()));
    if openings.is_empty() {
        return Ok(openings);
    }

    let query = sqlx::query_scalar::<_, String>("SELECT opening FROM hall_upgrades WHERE opening = ANY($1)");
    for upgraded in query.bind(Vec::from_iter(openings.iter().copied())).fetch_all(connection).await? {
        openings.remove(upgraded.as_str());
    }
    Ok(openings)
}

/// Reads all showings of the openings that are `upgrading`, and those that an earlier release changes in `events`.
async fn stored_showings(
    connection: &mut PgConnection,
    events: &[PositionedEvent],
    upgrading: &HashSet<&str>,
) -> Result<Showings, sqlx::Error> {
    let changed = events.iter().filter(|located| !located.before.is_since_0_10).filter_map(|located| {
        let Event::ShowingChanged(event) = &*located.event else { return None };
        Some((located.opening.as_str(), event.showing.showing.as_str()))
    });
    let (openings, ids): (Vec<_>, Vec<_>) = changed.unzip();
    let mut showings = Showings::new();
    if ids.is_empty() && upgrading.is_empty() {
        return Ok(showings);
    }

    let query = sqlx::query(
        "SELECT opening, showing, plan, venue, starts_at, cancelled, prices::text AS prices
         FROM UNNEST($1::text[], $2::text[]) AS changed (opening, showing) JOIN showings USING (opening, showing)
         UNION ALL
         SELECT opening, showing, plan, venue, starts_at, cancelled, prices::text FROM showings WHERE opening = ANY($3)",
    );
    let query = query.bind(openings).bind(ids).bind(Vec::from_iter(upgrading.iter().copied()));
    for row in query.fetch_all(connection).await? {
        let showing = showing_from_row(&row)?;
        showings.entry(row.try_get("opening")?).or_default().insert(showing.showing.clone(), showing);
    }
    Ok(showings)
}

fn showing_from_row(row: &PgRow) -> Result<LegacyShowing, sqlx::Error> {
    Ok(LegacyShowing {
        showing: decode_id(ShowingId::new(row.try_get("showing")?))?,
        plan: plan_from_row(row)?,
        venue: row.try_get("venue")?,
        starts_at: Timestamp(row.try_get("starts_at")?),
        cancelled: row.try_get("cancelled")?,
        prices: json_or_default(row, "prices")?,
    })
}

async fn write_facts(
    connection: &mut PgConnection,
    events: &[PositionedEvent],
) -> Result<(), TableWriteError> {
    let facts =
        Vec::from_iter(events.iter().filter_map(|located| Some((located, located.event.hall_facts()?))));
    if facts.is_empty() {
        return Ok(());
    }

    // Releases before 0.10.0 do not clear this table in a rebuild.
    let insert = sqlx::query(
        "INSERT INTO hall_facts (opening, at_offset, at, facts)
         SELECT opening, at_offset, at, facts::jsonb
         FROM UNNEST($1::text[], $2::bigint[], $3::bigint[], $4::text[]) AS new (opening, at_offset, at, facts)
         ON CONFLICT (opening, at_offset) DO UPDATE SET at = excluded.at, facts = excluded.facts",
    );
    let insert = insert
        .bind(column_values(&facts, |(located, _)| located.opening.to_string()))
        .bind(column_values(&facts, |(located, _)| to_bigint(located.offset)))
        .bind(column_values(&facts, |(located, _)| located.event.at().0))
        .bind(json_column(&facts, |(_, facts)| facts)?);
    insert.execute(connection).await?;
    Ok(())
}

async fn write_steps(
    connection: &mut PgConnection,
    steps: &[(&PositionedEvent, HallStep)],
) -> Result<(), TableWriteError> {
    if steps.is_empty() {
        return Ok(());
    }

    // The migration may have written a step already, and releases before 0.7.0 do not clear this table in a rebuild.
    let insert = sqlx::query(
        "INSERT INTO hall_steps (opening, at_offset, step)
         SELECT opening, at_offset, step::jsonb
         FROM UNNEST($1::text[], $2::bigint[], $3::text[]) AS new (opening, at_offset, step)
         ON CONFLICT (opening, at_offset) DO UPDATE SET step = excluded.step",
    );
    let insert = insert
        .bind(column_values(steps, |(located, _)| located.opening.to_string()))
        .bind(column_values(steps, |(located, _)| to_bigint(located.offset)))
        .bind(json_column(steps, |(_, step)| step)?);
    insert.execute(connection).await?;
    Ok(())
}

async fn write_upgrades(
    connection: &mut PgConnection,
    upgrades: &[(&PositionedEvent, Vec<LegacyShowing>)],
) -> Result<(), TableWriteError> {
    if upgrades.is_empty() {
        return Ok(());
    }

    let insert = sqlx::query(
        "INSERT INTO hall_upgrades (opening, at_offset, at, showings)
         SELECT opening, at_offset, at, showings::jsonb
         FROM UNNEST($1::text[], $2::bigint[], $3::bigint[], $4::text[]) AS new (opening, at_offset, at, showings)",
    );
    let insert = insert
        .bind(column_values(upgrades, |(located, _)| located.opening.to_string()))
        .bind(column_values(upgrades, |(located, _)| to_bigint(located.offset)))
        .bind(column_values(upgrades, |(located, _)| located.event.at().0))
        .bind(json_column(upgrades, |(_, showings)| showings)?);
    insert.execute(connection).await?;
    Ok(())
}

#[async_trait]
impl HallHistoryReader for PostgresBookings {
    async fn hall_history(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<HallHistory>, ViewError> {
        // Only a step by staff can be a statement. The patterns skip their sales without parsing them.
        let patterns =
            Vec::from_iter(RELEASE_EVENTS.iter().chain(&["blocked"]).map(|word| format!("%\"{word}\"%")));
        // After a rollback, an earlier release adds steps that follow the upgrade.
        let query = with_checkpoint!(
            r#"SELECT true AS found,
                 (SELECT json_agg(plan ORDER BY plan COLLATE "C")::text FROM plans WHERE opening = $2) AS plans,
                 (SELECT json_agg(json_build_array(at, facts) ORDER BY at_offset)::text
                  FROM hall_facts WHERE opening = $2) AS facts,
                 (SELECT json_build_object('at', at, 'showings', showings)::text
                  FROM hall_upgrades WHERE opening = $2) AS upgrade,
                 (SELECT json_agg(step ORDER BY at_offset)::text FROM hall_steps
                  WHERE opening = $2 AND at_offset < ALL (SELECT at_offset FROM hall_upgrades WHERE opening = $2)) AS steps,
                 (SELECT json_agg(json_build_array(showing, seats, step::json) ORDER BY showing COLLATE "C", at_offset, nth)::text
                  FROM seat_steps WHERE opening = $2 AND step LIKE '%"by":%' AND step LIKE ANY($3)
                    AND NOT EXISTS (SELECT FROM hall_upgrades WHERE opening = $2 AND showings = '[]')) AS entries"#
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(patterns);

        decode_rows(fetch_rows(&self.checkpoints.pool, query).await?, |rows| {
            let row = rows.first().ok_or(sqlx::Error::RowNotFound)?;
            let entries: Vec<(ShowingId, Vec<SeatId>, SeatHistoryEntry)> = json_or_default(row, "entries")?;
            let statements =
                entries.iter().filter_map(|(showing, seats, entry)| entry.statement(showing, seats));
            Ok(HallHistory {
                plans: json_or_default(row, "plans")?,
                facts: json_or_default(row, "facts")?,
                legacy: LegacyHistory {
                    steps: json_or_default(row, "steps")?,
                    statements: statements.collect(),
                    upgrade: json_or_default(row, "upgrade")?,
                },
            })
        })
    }
}

#[async_trait]
impl BlockReasonReader for PostgresBookings {
    async fn typed_reasons(&self, texts: &BTreeSet<&str>) -> Result<BTreeSet<String>, ViewError> {
        // Every release has stored the reasons in the staff's actions, whereas a seat's history is deleted when its
        // showing gets another plan. The conditions are those of migration 0068's indexes. `MATERIALIZED` keeps the planner
        // from scanning a table in the hope of an early match.
        let query = sqlx::query_scalar::<_, String>(
            r"SELECT wanted FROM UNNEST($1::text[]) AS texts (wanted) WHERE EXISTS (
                 WITH actions AS MATERIALIZED (
                     SELECT detail FROM operated WHERE what IN ('SeatsBlocked', 'BookingCancelled', 'BookingMoved')
                       AND regexp_split_to_array(regexp_replace(detail, '([^()]{40})[^()]+', '\1', 'g'), '[()]')
                        @> array_remove(regexp_split_to_array(regexp_replace(wanted, '([^()]{40})[^()]+', '\1', 'g'), '[()]'), '')
                 ), statements AS MATERIALIZED (
                     SELECT FROM hall_facts
                     WHERE facts -> 'out_of_service' @> jsonb_build_array(jsonb_build_object('reason', wanted))
                 )
                 SELECT FROM statements UNION ALL SELECT FROM actions WHERE strpos(detail, ' (' || wanted || ')') > 0
             )",
        );

        let query = query.bind(Vec::from_iter(texts.iter().copied()));
        Ok(BTreeSet::from_iter(query.fetch_all(&self.checkpoints.pool).await.map_err(view_error)?))
    }
}
