//! Writes analytics changes to Postgres within the batch's transaction.

use std::collections::BTreeMap;
use std::mem::discriminant;

use sqlx::{PgConnection, Row};
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_log::Partition;

use super::changes::{AnalyticsChanges, RefusalCount, SetupChange, StageTimes, saturating_i32};
use crate::checkpoints::to_bigint;
use crate::store::Batch;
use crate::tables::clear_before_replay;

/// The analytics tables that are cleared when a partition is replayed.
const ANALYTICS_TABLES: [&str; 9] = [
    "analytics.openings",
    "analytics.plans",
    "analytics.showings",
    "analytics.visitors",
    "analytics.holds",
    "analytics.sales",
    "analytics.refusals",
    "analytics.conflicts",
    "analytics.watermarks",
];

type WriteResult = Result<(), sqlx::Error>;

/// How to write the rows of visitors who joined in this batch.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum JoinWriteMode {
    /// A plain insert, which fails if a visitor already has a row.
    Insert,
    Upsert,
}

/// SQL conflict clause that retains the earliest time at which a visitor reached each stage.
const MERGE_VISITOR_SQL: &str = "
    ON CONFLICT (opening, ticket) DO UPDATE
    SET joined_at = LEAST(known.joined_at, excluded.joined_at),
        admitted_at = LEAST(known.admitted_at, excluded.admitted_at),
        entered_at = LEAST(known.entered_at, excluded.entered_at),
        held_at = LEAST(known.held_at, excluded.held_at),
        booked_at = LEAST(known.booked_at, excluded.booked_at)";

pub(super) async fn write_changes(
    connection: &mut PgConnection,
    batch: &Batch,
    mut changes: AnalyticsChanges,
    joins: JoinWriteMode,
) -> WriteResult {
    let partition = batch.partition;
    clear_before_replay(connection, batch, &ANALYTICS_TABLES).await?;

    // Write sales first, because a hall change computes its row from the earlier sales rows.
    insert_sales(connection, partition, &changes).await?;
    let is_same_kind =
        |one: &(_, SetupChange), next: &(_, SetupChange)| discriminant(&one.1) == discriminant(&next.1);
    for setups in changes.setup_changes.chunk_by(is_same_kind) {
        match setups {
            [(_, SetupChange::ShowingAdded { .. }), ..] => {
                add_showings(connection, partition, setups).await?
            }
            [(_, SetupChange::ShowingChanged { .. }), ..] => change_showings(connection, setups).await?,
            _ => {
                for (opening, setup) in setups {
                    apply_setup_change(connection, partition, opening, setup).await?;
                }
            }
        }
    }

    transfer_stage_times(connection, &mut changes).await?;
    let (new, others): (Vec<_>, Vec<_>) = changes
        .visitors
        .iter()
        .partition(|(_, reached)| joins == JoinWriteMode::Insert && reached.joined_at.is_some());
    insert_visitors(connection, partition, &new, "").await?;
    insert_visitors(connection, partition, &others, MERGE_VISITOR_SQL).await?;

    insert_holds(connection, partition, &changes).await?;
    update_holds(connection, &changes).await?;
    insert_refusals(connection, partition, &changes.refusals_by_reason).await?;
    insert_seat_conflicts(connection, partition, &changes).await?;

    update_watermark(connection, batch).await
}

fn partition_column(partition: Partition) -> i32 {
    partition.cast_signed()
}

/// Inserts all showings in one statement, because thousands of round trips would exceed the batch timeout.
async fn add_showings(
    connection: &mut PgConnection,
    partition: Partition,
    setups: &[(OpeningId, SetupChange)],
) -> WriteResult {
    let added = Vec::from_iter(setups.iter().filter_map(|(opening, setup)| {
        let SetupChange::ShowingAdded { showing, offset, at } = setup else { return None };
        Some((opening, showing, *offset, *at))
    }));
    let showings = || added.iter().map(|(_, showing, ..)| *showing);

    let insert = sqlx::query(
        "WITH added AS (
             SELECT given.*, seats, blocked
             FROM UNNEST($2::text[], $3::text[], $4::text[], $5::text[], $6::bigint[], $7::bigint[], $8::bigint[])
                 AS given (opening, showing, title, plan, starts_at, at_offset, at)
             JOIN analytics.plans USING (opening, plan)
         ), shown AS (
             INSERT INTO analytics.showings (opening, partition, showing, title, starts_at, seats, plan)
             SELECT opening, $1, showing, title, starts_at, seats, plan FROM added ON CONFLICT DO NOTHING
         )
         INSERT INTO analytics.sales (opening, partition, at_offset, showing, at, booked, cancelled, blocked)
         SELECT opening, $1, at_offset, showing, at, 0, 0, blocked FROM added ON CONFLICT DO NOTHING",
    );
    insert
        .bind(partition_column(partition))
        .bind(Vec::from_iter(added.iter().map(|(opening, ..)| opening.as_str())))
        .bind(Vec::from_iter(showings().map(|showing| showing.showing.as_str())))
        .bind(Vec::from_iter(showings().map(|showing| showing.title.as_str())))
        .bind(Vec::from_iter(showings().map(|showing| showing.plan.as_str())))
        .bind(Vec::from_iter(showings().map(|showing| showing.starts_at.0)))
        .bind(Vec::from_iter(added.iter().map(|(.., offset, _)| to_bigint(*offset))))
        .bind(Vec::from_iter(added.iter().map(|(.., at)| at.0)))
        .execute(connection)
        .await
        .map(drop)
}

/// Stores the last change of each showing.
async fn change_showings(connection: &mut PgConnection, setups: &[(OpeningId, SetupChange)]) -> WriteResult {
    let mut latest = BTreeMap::new();
    for (opening, setup) in setups {
        if let SetupChange::ShowingChanged { showing } = setup {
            latest.insert((opening.as_str(), showing.showing.as_str()), showing);
        }
    }

    let update = sqlx::query(
        "UPDATE analytics.showings shown SET title = given.title, starts_at = given.starts_at
         FROM UNNEST($1::text[], $2::text[], $3::text[], $4::bigint[]) AS given (opening, showing, title, starts_at)
         WHERE (shown.opening, shown.showing) = (given.opening, given.showing)",
    );
    update
        .bind(Vec::from_iter(latest.keys().map(|(opening, _)| *opening)))
        .bind(Vec::from_iter(latest.keys().map(|(_, showing)| *showing)))
        .bind(Vec::from_iter(latest.values().map(|showing| showing.title.as_str())))
        .bind(Vec::from_iter(latest.values().map(|showing| showing.starts_at.0)))
        .persistent(false)
        .execute(connection)
        .await
        .map(drop)
}

async fn apply_setup_change(
    connection: &mut PgConnection,
    partition: Partition,
    opening: &OpeningId,
    setup: &SetupChange,
) -> WriteResult {
    let query = match setup {
        SetupChange::OpeningSet { title, opens_at } => sqlx::query(
            "INSERT INTO analytics.openings (opening, partition, title, opens_at) VALUES ($1, $2, $3, $4)
             ON CONFLICT (opening) DO UPDATE SET title = excluded.title, opens_at = excluded.opens_at",
        )
        .bind(opening.as_str())
        .bind(partition_column(partition))
        .bind(title)
        .bind(opens_at.0),
        SetupChange::PlanAdded { name, hall_name, seats, on_sale } => sqlx::query(
            "INSERT INTO analytics.plans (opening, partition, plan, seats, blocked, seat_ids, on_sale, hall_name)
             VALUES ($1, $2, $3, cardinality($4), cardinality($4) - cardinality($5), $4, $5, $6)
             ON CONFLICT DO NOTHING",
        )
        .bind(opening.as_str())
        .bind(partition_column(partition))
        .bind(name.as_str())
        .bind(seats)
        .bind(on_sale)
        .bind(hall_name),
        // These are written in bulk.
        SetupChange::ShowingAdded { .. } | SetupChange::ShowingChanged { .. } => return Ok(()),
        // A showing retains its original seat count. Seats that a new hall adds or removes count as unblocked
        // or blocked, so that figures for earlier minutes do not change. `LIMIT 1` keeps the lookups by index.
        SetupChange::HallsChanged { changes, offset, at } => sqlx::query(
            "WITH given AS (
                 SELECT * FROM UNNEST($5::text[], $6::text[], $7::text[], $8::bigint[], $9::text[], $10::boolean[])
                     AS given (opening, showing, title, starts_at, plan, fresh)
             ), moved AS (
                 UPDATE analytics.showings shown SET title = given.title, starts_at = given.starts_at, plan = given.plan
                 FROM given WHERE (shown.opening, shown.showing) = (given.opening, given.showing)
             )
             INSERT INTO analytics.sales (opening, partition, at_offset, showing, at, booked, cancelled, blocked)
             SELECT $1, $2, $3, given.showing, $4, 0, 0,
                    CASE WHEN fresh OR was.seat_ids IS NULL OR hall.on_sale IS NULL
                         THEN shown.seats - hall.seats + hall.blocked - (
                             SELECT sum(blocked) FROM analytics.sales
                             WHERE opening = $1 AND showing = given.showing AND at_offset < $3)
                         ELSE -(SELECT count(*) FROM (SELECT UNNEST(hall.on_sale) EXCEPT SELECT UNNEST(was.seat_ids)) more)
                    END
             FROM given
             CROSS JOIN LATERAL (SELECT * FROM analytics.showings WHERE opening = $1 AND showing = given.showing LIMIT 1) shown
             CROSS JOIN LATERAL (SELECT * FROM analytics.plans WHERE opening = $1 AND plan = given.plan LIMIT 1) hall
             LEFT JOIN LATERAL (SELECT * FROM analytics.plans WHERE opening = $1 AND plan = shown.plan LIMIT 1) was ON true
             ON CONFLICT DO NOTHING",
        )
        .bind(opening.as_str())
        .bind(partition_column(partition))
        .bind(to_bigint(*offset))
        .bind(at.0)
        .bind(vec![opening.as_str(); changes.len()])
        .bind(Vec::from_iter(changes.iter().map(|it| it.showing.showing.as_str())))
        .bind(Vec::from_iter(changes.iter().map(|it| it.showing.title.as_str())))
        .bind(Vec::from_iter(changes.iter().map(|it| it.showing.starts_at.0)))
        .bind(Vec::from_iter(changes.iter().map(|it| it.showing.plan.as_str())))
        .bind(Vec::from_iter(changes.iter().map(|it| it.fresh)))
        .persistent(false),
    };

    query.execute(connection).await.map(drop)
}

/// Deletes the rows of transferred queue tickets, and merges their stage times into the new tickets' pending
/// changes.
async fn transfer_stage_times(connection: &mut PgConnection, changes: &mut AnalyticsChanges) -> WriteResult {
    if changes.transferred_tickets.is_empty() {
        return Ok(());
    }

    let moved: Vec<_> = changes
        .transferred_tickets
        .iter()
        .map(|((opening, from), to)| (opening.clone(), *from, *to))
        .collect();
    let openings: Vec<&str> = moved.iter().map(|(opening, ..)| opening.as_str()).collect();
    let tickets: Vec<Vec<u8>> = moved.iter().map(|(_, from, _)| from.0.to_vec()).collect();

    let query = sqlx::query(
        "DELETE FROM analytics.visitors AS known
         USING UNNEST($1::text[], $2::bytea[]) WITH ORDINALITY AS gone (opening, ticket, nth)
         WHERE known.opening = gone.opening AND known.ticket = gone.ticket
         RETURNING gone.nth, joined_at, admitted_at, entered_at, held_at, booked_at",
    );
    let deleted = query.bind(&openings[..]).bind(&tickets[..]).fetch_all(connection).await?;

    for row in deleted {
        let time = |column| row.try_get(column).map(|at: Option<i64>| at.map(Timestamp));
        let reached = StageTimes {
            joined_at: time("joined_at")?,
            admitted_at: time("admitted_at")?,
            entered_at: time("entered_at")?,
            held_at: time("held_at")?,
            booked_at: time("booked_at")?,
        };
        // `WITH ORDINALITY` counts from 1.
        let nth = usize::try_from(row.try_get::<i64, _>("nth")? - 1).unwrap_or(usize::MAX);
        if let Some((opening, _, to)) = moved.get(nth) {
            changes.record_stage_times(opening, *to, reached);
        }
    }
    Ok(())
}

async fn insert_visitors(
    connection: &mut PgConnection,
    partition: Partition,
    visitors: &[(&(OpeningId, Ticket), &StageTimes)],
    on_conflict: &'static str,
) -> WriteResult {
    if visitors.is_empty() {
        return Ok(());
    }

    let mut openings = Vec::new();
    let mut tickets = Vec::new();
    let mut times: [Vec<Option<i64>>; 5] = Default::default();
    for ((opening, ticket), reached) in visitors {
        openings.push(opening.as_str());
        tickets.push(ticket.0.to_vec());
        let steps =
            [reached.joined_at, reached.admitted_at, reached.entered_at, reached.held_at, reached.booked_at];
        for (column, step) in times.iter_mut().zip(steps) {
            column.push(step.map(|at| at.0));
        }
    }

    let query = sqlx::query(sqlx::AssertSqlSafe(format!(
        "INSERT INTO analytics.visitors AS known
             (opening, partition, ticket, joined_at, admitted_at, entered_at, held_at, booked_at)
         SELECT opening, $8, ticket, joined, admitted, entered, held, booked
         FROM UNNEST($1::text[], $2::bytea[], $3::bigint[], $4::bigint[], $5::bigint[], $6::bigint[], $7::bigint[])
             AS new (opening, ticket, joined, admitted, entered, held, booked)
         {on_conflict}"
    )));
    let [joined, admitted, entered, held, booked] = &times;
    let query = query.bind(&openings[..]).bind(&tickets[..]);
    let query = query.bind(&joined[..]).bind(&admitted[..]).bind(&entered[..]).bind(&held[..]);
    query.bind(&booked[..]).bind(partition_column(partition)).execute(connection).await.map(drop)
}

async fn insert_holds(
    connection: &mut PgConnection,
    partition: Partition,
    changes: &AnalyticsChanges,
) -> WriteResult {
    let mut openings = Vec::new();
    let mut holds = Vec::new();
    let mut tickets = Vec::new();
    let mut showings = Vec::new();
    let mut times = Vec::new();
    for ((opening, hold), marks) in &changes.holds {
        if let Some(begun) = &marks.start {
            openings.push(opening.as_str());
            holds.push(hold.0);
            tickets.push(begun.ticket.0.to_vec());
            showings.push(begun.showing.as_str());
            times.push(begun.at.0);
        }
    }
    if holds.is_empty() {
        return Ok(());
    }

    let query = sqlx::query(
        "INSERT INTO analytics.holds (opening, partition, hold, ticket, showing, seats, held_at)
         SELECT opening, $6, hold, ticket, showing, 0, held_at
         FROM UNNEST($1::text[], $2::uuid[], $3::bytea[], $4::text[], $5::bigint[])
             AS new (opening, hold, ticket, showing, held_at)
         ON CONFLICT DO NOTHING",
    );
    let query = query.bind(&openings[..]).bind(&holds[..]).bind(&tickets[..]).bind(&showings[..]);
    query.bind(&times[..]).bind(partition_column(partition)).execute(connection).await.map(drop)
}

async fn update_holds(connection: &mut PgConnection, changes: &AnalyticsChanges) -> WriteResult {
    if changes.holds.is_empty() {
        return Ok(());
    }

    let mut openings = Vec::new();
    let mut holds = Vec::new();
    let mut seats = Vec::new();
    let mut swaps = Vec::new();
    let mut extensions = Vec::new();
    let mut outcomes = Vec::new();
    let mut ends = Vec::new();
    for ((opening, hold), marks) in &changes.holds {
        openings.push(opening.as_str());
        holds.push(hold.0);
        seats.push(marks.seat_count.map(saturating_i32));
        swaps.push(marks.swap_count);
        extensions.push(marks.extension_count);
        outcomes.push(marks.outcome.map(|(outcome, _)| outcome as i16));
        ends.push(marks.outcome.map(|(_, at)| at.0));
    }

    let query = sqlx::query(
        "UPDATE analytics.holds AS known
         SET seats = COALESCE(new.seats, known.seats), swaps = known.swaps + new.swaps,
             extensions = known.extensions + new.extensions,
             outcome = COALESCE(new.outcome, known.outcome), ended_at = COALESCE(new.ended_at, known.ended_at)
         FROM UNNEST($1::text[], $2::uuid[], $3::int[], $4::int[], $5::int[], $6::smallint[], $7::bigint[])
             AS new (opening, hold, seats, swaps, extensions, outcome, ended_at)
         WHERE known.opening = new.opening AND known.hold = new.hold",
    );
    let query = query.bind(&openings[..]).bind(&holds[..]).bind(&seats[..]).bind(&swaps[..]);
    let query = query.bind(&extensions[..]).bind(&outcomes[..]).bind(&ends[..]);
    query.execute(connection).await.map(drop)
}

async fn insert_sales(
    connection: &mut PgConnection,
    partition: Partition,
    changes: &AnalyticsChanges,
) -> WriteResult {
    if changes.sales.is_empty() {
        return Ok(());
    }

    let openings: Vec<&str> = changes.sales.iter().map(|sale| sale.opening.as_str()).collect();
    let offsets: Vec<i64> = changes.sales.iter().map(|sale| to_bigint(sale.offset)).collect();
    let showings: Vec<&str> = changes.sales.iter().map(|sale| sale.showing.as_str()).collect();
    let times: Vec<i64> = changes.sales.iter().map(|sale| sale.at.0).collect();
    let booked: Vec<i32> = changes.sales.iter().map(|sale| sale.booked_seats).collect();
    let cancelled: Vec<i32> = changes.sales.iter().map(|sale| sale.cancelled_seats).collect();
    let blocked: Vec<i32> = changes.sales.iter().map(|sale| sale.blocked_seats).collect();

    let query = sqlx::query(
        "INSERT INTO analytics.sales (opening, partition, at_offset, showing, at, booked, cancelled, blocked)
         SELECT opening, $8, at_offset, showing, at, booked, cancelled, blocked
         FROM UNNEST($1::text[], $2::bigint[], $3::text[], $4::bigint[], $5::int[], $6::int[], $7::int[])
             AS new (opening, at_offset, showing, at, booked, cancelled, blocked)
         ON CONFLICT DO NOTHING",
    );
    let query = query.bind(&openings[..]).bind(&offsets[..]).bind(&showings[..]).bind(&times[..]);
    let query = query.bind(&booked[..]).bind(&cancelled[..]).bind(&blocked[..]);
    query.bind(partition_column(partition)).execute(connection).await.map(drop)
}

/// The column arrays shared by the `refusals` and `conflicts` tables.
struct RefusalColumns<'a> {
    openings: Vec<&'a str>,
    offsets: Vec<i64>,
    period_starts: Vec<i64>,
    period_ends: Vec<i64>,
    counts: Vec<i64>,
}

fn refusal_columns<T>(refused: &[RefusalCount<T>]) -> RefusalColumns<'_> {
    RefusalColumns {
        openings: refused.iter().map(|refused| refused.opening.as_str()).collect(),
        offsets: refused.iter().map(|refused| to_bigint(refused.offset)).collect(),
        period_starts: refused.iter().map(|refused| refused.since.0).collect(),
        period_ends: refused.iter().map(|refused| refused.until.0).collect(),
        counts: refused.iter().map(|refused| to_bigint(refused.count)).collect(),
    }
}

async fn insert_refusals(
    connection: &mut PgConnection,
    partition: Partition,
    refused: &[RefusalCount<String>],
) -> WriteResult {
    if refused.is_empty() {
        return Ok(());
    }
    let columns = refusal_columns(refused);
    let reason_codes: Vec<&str> = refused.iter().map(|refused| refused.reason_or_seat.as_str()).collect();
    let query = sqlx::query(
        "INSERT INTO analytics.refusals (opening, partition, at_offset, since, until, reason, count)
         SELECT opening, $7, at_offset, since, until, reason, count
         FROM UNNEST($1::text[], $2::bigint[], $3::bigint[], $4::bigint[], $5::text[], $6::bigint[])
             AS new (opening, at_offset, since, until, reason, count)
         ON CONFLICT DO NOTHING",
    );
    let query = query.bind(&columns.openings[..]).bind(&columns.offsets[..]).bind(&columns.period_starts[..]);
    let query = query.bind(&columns.period_ends[..]).bind(&reason_codes[..]).bind(&columns.counts[..]);
    query.bind(partition_column(partition)).execute(connection).await.map(drop)
}

async fn insert_seat_conflicts(
    connection: &mut PgConnection,
    partition: Partition,
    changes: &AnalyticsChanges,
) -> WriteResult {
    if changes.refusals_by_seat.is_empty() {
        return Ok(());
    }

    let columns = refusal_columns(&changes.refusals_by_seat);
    let showings: Vec<&str> =
        changes.refusals_by_seat.iter().map(|refused| refused.reason_or_seat.0.as_str()).collect();
    let seats: Vec<&str> =
        changes.refusals_by_seat.iter().map(|refused| refused.reason_or_seat.1.as_str()).collect();

    let query = sqlx::query(
        "INSERT INTO analytics.conflicts
             (opening, partition, at_offset, since, until, showing, seat, count)
         SELECT opening, $8, at_offset, since, until, showing, seat, count
         FROM UNNEST($1::text[], $2::bigint[], $3::bigint[], $4::bigint[], $5::text[], $6::text[], $7::bigint[])
             AS new (opening, at_offset, since, until, showing, seat, count)
         ON CONFLICT DO NOTHING",
    );
    let query = query.bind(&columns.openings[..]).bind(&columns.offsets[..]).bind(&columns.period_starts[..]);
    let query = query.bind(&columns.period_ends[..]).bind(&showings[..]).bind(&seats[..]);
    query.bind(&columns.counts[..]).bind(partition_column(partition)).execute(connection).await.map(drop)
}

async fn update_watermark(connection: &mut PgConnection, batch: &Batch) -> WriteResult {
    // Count a writer's takeover among the event times, so that the stored newest time does not depend on how
    // the log is split into batches.
    let takeover = batch.to.takeover.map(|takeover| takeover.at.0);
    let newest = batch.events.iter().map(|located| located.event.at().0).chain(takeover).max();
    let query = sqlx::query(
        "INSERT INTO analytics.watermarks AS known (partition, position, newest_at) VALUES ($1, $2, $3)
         ON CONFLICT (partition) DO UPDATE
         SET position = excluded.position, newest_at = GREATEST(known.newest_at, excluded.newest_at)",
    );
    let query = query
        .bind(partition_column(batch.partition))
        .bind(to_bigint(batch.to.position))
        .bind(newest.unwrap_or_default());
    query.execute(connection).await.map(drop)
}
