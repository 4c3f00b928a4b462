//! Projects one analytics row per seat event and per change to an opening. `migrations/0009_seat_events.sql`
//! defines the SQL views.

use std::time::Duration;

use async_trait::async_trait;
use serde_json::{Value, json};
use sqlx::{PgConnection, Postgres, QueryBuilder};
use usher_events::event::Event;
use usher_events::ids::Ticket;
use usher_events::ledger::{self, Cause, Entry};
use usher_events::plan::{Names, Plan, Showing};
use usher_events::prices::MAX_AMOUNT;
use usher_events::{queue_events, sale_events, writer_events};
use usher_outbound::database::Database;
use uuid::Uuid;

use crate::checkpoints::{Checkpoints, store_error, to_bigint};
use crate::progress::EndOffsets;
use crate::store::{Batch, PositionedEvent, StoreError};
use crate::tables::{
    BUSY_REPORTING_BATCH_INTERVAL, FREQUENT_QUEUE_EVENTS, REPORTING_BATCH_INTERVAL, TableWriteError, Tables,
    clear_before_replay,
};

/// The row limit of one insert: each value is a bind parameter, and Postgres allows 65,535.
const MAX_ROWS_PER_INSERT: usize = 4_000;
const SEAT_EVENT_TABLES: [&str; 3] = ["analytics.seat_events", "analytics.plan_seats", "analytics.changes"];

/// The seat event tables of the `analytics` schema. Cheap to clone.
#[derive(Debug, Clone)]
pub struct PostgresSeatEvents {
    checkpoints: Checkpoints,
}

impl PostgresSeatEvents {
    /// Uses the tables in the database of `pool`, which must already be migrated.
    pub fn new(pool: impl Into<Database>) -> Self {
        Self { checkpoints: Checkpoints::new(pool.into(), "seat_events") }
    }
}

/// A row of `analytics.seat_events`: one event that affected seats of one showing.
#[derive(Debug, Clone, Default)]
struct SeatEvent {
    kind: &'static str,
    hold: Option<Uuid>,
    booking: Option<Uuid>,
    ticket: Option<Ticket>,
    /// The showing's id; empty if it must be looked up from the hold.
    showing: String,
    seats: Value,
    fares: Option<Value>,
    reason: Option<String>,
    occurrence_count: i64,
}

impl SeatEvent {
    fn from_entry(entry: &Entry<'_>) -> Option<Self> {
        let (kind, reason) = match entry.cause {
            Cause::Blocked(_) => ("blocked", None),
            Cause::Unblocked => ("unblocked", None),
            Cause::Held => ("held", None),
            Cause::Swapped => ("swapped", None),
            Cause::PaymentStarted => ("paying", None),
            Cause::Released => ("released", None),
            Cause::Expired => ("expired", None),
            Cause::Booked { late } => (if late { "booked_late" } else { "booked" }, None),
            Cause::MovedFrom { .. } => ("moved_from", None),
            Cause::MovedTo => ("moved_to", None),
            Cause::Cancelled => ("cancelled", None),
            Cause::Unbooked(reason) => ("refund", json!(reason).as_str().map(ToOwned::to_owned)),
            Cause::SwappedOut
            | Cause::Extended
            | Cause::PaymentEnded
            | Cause::Paid(_)
            | Cause::Refunded
            | Cause::RefundFailed { .. }
            | Cause::CheckedIn(_)
            | Cause::CheckInUndone(_)
            | Cause::CodeReplaced
            | Cause::ExchangeStarted(_)
            | Cause::ExchangeUndone => return None,
        };

        let fares = entry.fares.restricted_to(entry.seats);
        Some(Self {
            kind,
            hold: entry.hold.map(|hold| hold.0),
            booking: entry.booking.map(|booking| booking.0),
            ticket: entry.ticket,
            showing: entry.showing.map(ToString::to_string).unwrap_or_default(),
            seats: json!(entry.seats),
            fares: (!fares.is_empty()).then(|| json!(fares)),
            reason,
            occurrence_count: 1,
        })
    }
}

fn seat_events(event: &Event) -> Vec<SeatEvent> {
    if let Event::RefusalsCounted(event) = event {
        let refused = event.by_seat.iter().map(|refused| SeatEvent {
            kind: "refused",
            showing: refused.showing.to_string(),
            seats: json!([refused.seat]),
            occurrence_count: to_bigint(refused.count),
            ..SeatEvent::default()
        });
        return refused.collect();
    }
    let entries = ledger::entries(event, None);
    let vacated = entries.iter().filter(|entry| matches!(entry.cause, Cause::MovedFrom { blocked: Some(_) }));
    let blocked =
        vacated.map(|entry| Entry { cause: Cause::Blocked(""), ticket: None, booking: None, ..*entry });
    entries.iter().copied().chain(blocked).filter_map(|entry| SeatEvent::from_entry(&entry)).collect()
}

/// Returns an event's changes to the opening itself, as pairs of type name and JSON body.
fn opening_changes(event: &Event) -> Vec<(&'static str, Value)> {
    let shown = |showing: &Showing| ("Showing", json!(showing));
    match event {
        Event::OpeningScheduled(scheduled) => {
            let mut body = json!({
                "title": scheduled.title, "opens_at": scheduled.opens_at, "drains_at": scheduled.drains_at,
                "closes_at": scheduled.closes_at, "policy": scheduled.policy,
            });
            if let Some(rehearsal) = scheduled.rehearsal {
                body["rehearsal"] = rehearsal.into();
            }
            [(event.kind(), body)].into_iter().chain(scheduled.showings.iter().map(shown)).collect()
        }
        Event::ShowingAdded(added) => vec![shown(&added.showing)],
        Event::ShowingChanged(event) => vec![("ShowingChanged", json!(event.showing))],
        Event::HallChanged(event) => vec![("HallChanged", json!(event.showing))],
        Event::ShowingsChanged(_) => event.parts().flat_map(|part| opening_changes(&part)).collect(),
        Event::OpeningRescheduled(event) => vec![("OpeningRescheduled", json!(event))],
        Event::PolicyChanged(event) => vec![("PolicyChanged", json!(event))],
        Event::GateChanged(event) => vec![("GateChanged", json!(event))],
        Event::OpeningOpened(_)
        | Event::OpeningPaused(_)
        | Event::OpeningResumed(_)
        | Event::OpeningDrained(_)
        | Event::OpeningClosed(_) => vec![(event.kind(), json!({}))],
        Event::PlanAdded(_)
        | Event::HallFactsStated(_)
        | Event::HouseSeatsReleased(_)
        | Event::MessageChanged(_)
        | queue_events!()
        | sale_events!()
        | writer_events!() => Vec::new(),
    }
}

/// Returns the plans that an event adds, with their names.
fn added_plans(event: &Event) -> Vec<(&str, &Plan)> {
    if let Event::OpeningScheduled(event) = event {
        return event.plans.iter().map(|(name, plan)| (name.as_str(), plan)).collect();
    }
    let Event::PlanAdded(event) = event else { return Vec::new() };
    vec![(event.name.as_str(), &event.plan)]
}

/// Returns the rows of each event in `batch`, with the event and the row's index within it.
fn rows_with_events<T>(batch: &Batch, rows: fn(&Event) -> Vec<T>) -> Vec<(&PositionedEvent, i32, T)> {
    let of = |located: &'_ PositionedEvent| (0..).zip(rows(&located.event)).collect::<Vec<(i32, T)>>();
    let ranked = batch.events.iter().map(|located| (located, of(located)));
    ranked.flat_map(|(located, rows)| rows.into_iter().map(move |(nth, row)| (located, nth, row))).collect()
}

#[async_trait]
impl Tables for PostgresSeatEvents {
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
        let partition = batch.partition.cast_signed();
        clear_before_replay(connection, batch, &SEAT_EVENT_TABLES).await?;

        for chunk in rows_with_events(batch, seat_events).chunks(MAX_ROWS_PER_INSERT) {
            insert_seat_events(connection, partition, chunk).await?;
        }

        for chunk in rows_with_events(batch, opening_changes).chunks(MAX_ROWS_PER_INSERT) {
            let mut insert = QueryBuilder::<Postgres>::new(
                "INSERT INTO analytics.changes (opening, partition, at_offset, nth, at, what, body) ",
            );
            insert.push_values(chunk, |mut row, (located, nth, (what, body))| {
                row.push_bind(located.opening.as_str()).push_bind(partition);
                row.push_bind(to_bigint(located.offset)).push_bind(nth).push_bind(located.event.at().0);
                row.push_bind(*what).push_bind(body);
            });
            insert.push(" ON CONFLICT DO NOTHING").build().execute(&mut *connection).await?;
        }

        for located in &batch.events {
            for (name, plan) in added_plans(&located.event) {
                insert_plan_seats(connection, located.opening.as_str(), partition, name, plan).await?;
            }
            change_halls(connection, located, partition).await?;
        }

        let mark = "INSERT INTO analytics.marks (partition, position) VALUES ($1, $2)
                    ON CONFLICT (partition) DO UPDATE SET position = excluded.position";
        sqlx::query(mark).bind(partition).bind(to_bigint(batch.to.position)).execute(connection).await?;
        Ok(())
    }

    async fn save_end_offsets(&self, ends: &EndOffsets) -> Result<(), StoreError> {
        let note = "INSERT INTO analytics.marks (partition, log_end)
                    SELECT nth - 1, log_end FROM UNNEST($1::bigint[]) WITH ORDINALITY AS ends (log_end, nth)
                    ON CONFLICT (partition) DO UPDATE SET log_end = excluded.log_end";
        let offsets: Vec<i64> = ends.offsets.iter().map(|offset| to_bigint(*offset)).collect();
        let noted = sqlx::query(note).bind(&offsets[..]).execute(&self.checkpoints.pool).await;
        noted.map(drop).map_err(store_error)
    }
}

/// Binds one array per column, so that Postgres parses and plans the statement once, instead of for each batch size.
async fn insert_seat_events(
    connection: &mut PgConnection,
    partition: i32,
    rows: &[(&PositionedEvent, i32, SeatEvent)],
) -> Result<(), sqlx::Error> {
    let insert = sqlx::query(
        "INSERT INTO analytics.seat_events
             (partition, opening, at_offset, nth, at, what, hold, booking, ticket, showing, seats, reason, times, fares)
         SELECT $1, * FROM UNNEST($2::text[], $3::bigint[], $4::integer[], $5::bigint[], $6::text[], $7::uuid[], $8::uuid[],
                                  $9::bytea[], $10::text[], $11::jsonb[], $12::text[], $13::bigint[], $14::jsonb[])
         ON CONFLICT DO NOTHING",
    );
    let records = || rows.iter().map(|(located, ..)| *located);
    let events = || rows.iter().map(|(.., event)| event);

    let insert = insert
        .bind(partition)
        .bind(Vec::from_iter(records().map(|it| it.opening.as_str())))
        .bind(Vec::from_iter(records().map(|it| to_bigint(it.offset))))
        .bind(Vec::from_iter(rows.iter().map(|(_, nth, _)| *nth)))
        .bind(Vec::from_iter(records().map(|it| it.event.at().0)))
        .bind(Vec::from_iter(events().map(|it| it.kind)))
        .bind(Vec::from_iter(events().map(|it| it.hold)))
        .bind(Vec::from_iter(events().map(|it| it.booking)))
        .bind(Vec::from_iter(events().map(|it| it.ticket.map(|ticket| ticket.0.to_vec()))))
        .bind(Vec::from_iter(events().map(|it| it.showing.as_str())))
        .bind(Vec::from_iter(events().map(|it| &it.seats)))
        .bind(Vec::from_iter(events().map(|it| it.reason.as_deref())))
        .bind(Vec::from_iter(events().map(|it| it.occurrence_count)))
        .bind(Vec::from_iter(events().map(|it| it.fares.as_ref())));
    insert.execute(connection).await.map(drop)
}

async fn insert_plan_seats(
    connection: &mut PgConnection,
    opening: &str,
    partition: i32,
    name: &str,
    plan: &Plan,
) -> Result<(), sqlx::Error> {
    let blocked = plan.details.initially_blocked();
    let mut seats = Vec::new();
    let mut categories = Vec::new();
    let mut blocked_flags = Vec::new();
    let mut amounts = Vec::new();
    let mut currencies = Vec::new();
    let mut has_own_price = Vec::new();
    let mut zones = Vec::new();
    let mut rows = Vec::new();
    let mut numbers = Vec::new();

    let names = Names::from_plan(plan);
    for (nth, seat) in plan.seating.seats().enumerate() {
        let Some(place) = names.label(nth, seat.seat_guid.clone()) else { continue };
        blocked_flags.push(blocked.contains(&seat.seat_guid));
        seats.push(seat.seat_guid.as_str());
        has_own_price.push(plan.details.seat_prices.contains_key(&seat.seat_guid));
        zones.push(place.zone);
        rows.push(place.row_label.unwrap_or(place.row));
        numbers.push(place.seat_label.unwrap_or(place.number));
        categories.push(place.category);
        // The first releases accepted any price. One that could overflow a view's sums counts as unknown.
        let price = place.price.filter(|price| price.amount <= MAX_AMOUNT);
        amounts.push(price.as_ref().map(|price| to_bigint(price.amount)));
        currencies.push(price.map(|price| price.currency));
    }

    let insert = sqlx::query(
        "INSERT INTO analytics.plan_seats
             (opening, partition, plan, seat, category, blocked, amount, currency, zone, \"row\", number, own_price)
         SELECT $1, $2, $3, * FROM UNNEST($4::text[], $5::text[], $6::boolean[], $7::bigint[], $8::text[],
                                          $9::text[], $10::text[], $11::text[], $12::boolean[])
         ON CONFLICT DO NOTHING",
    );
    let insert = insert.bind(opening).bind(partition).bind(name).bind(&seats[..]).bind(&categories[..]);
    let insert = insert.bind(&blocked_flags[..]).bind(&amounts[..]).bind(&currencies[..]);
    insert
        .bind(&zones[..])
        .bind(&rows[..])
        .bind(&numbers[..])
        .bind(&has_own_price[..])
        .execute(connection)
        .await
        .map(drop)
}

/// Assigns showings their new plans, if the event changes halls. The SQL views derive whether a seat is blocked from its
/// last event or else from the plan, so this adds a correcting event for each seat that they would get wrong.
async fn change_halls(
    connection: &mut PgConnection,
    located: &PositionedEvent,
    partition: i32,
) -> Result<(), sqlx::Error> {
    let mut changes = Vec::new();
    for part in located.event.parts() {
        if let Event::HallChanged(changed) = &*part {
            changes.push(changed.clone());
        }
    }
    if changes.is_empty() {
        return Ok(());
    }

    // Only a seat that has an event, or that one of the two plans blocks, can need a correction. So each plan's
    // blocked seats are collected once, instead of reading all of its seats for each showing.
    let insert = sqlx::query(
        "WITH given AS (
             SELECT given.*, shown.* FROM UNNEST($5::text[], $6::text[], $7::boolean[]) WITH ORDINALITY
                 AS given (showing, plan, fresh, ordinal),
             LATERAL (
                 SELECT opening, at_offset, nth, body ->> 'plan' AS old_plan FROM analytics.changes
                 WHERE opening = $1 AND what = 'Showing' AND body ->> 'showing' = given.showing ORDER BY at_offset LIMIT 1
             ) shown
         ), moved AS (
             UPDATE analytics.changes SET body = body || jsonb_build_object('plan', given.plan) FROM given
             WHERE (changes.opening, changes.at_offset, changes.nth) = (given.opening, given.at_offset, given.nth)
         ), plan_blocks AS MATERIALIZED (
             SELECT jsonb_object_agg(name, (
                 SELECT coalesce(jsonb_agg(seat), '[]') FROM analytics.plan_seats WHERE opening = $1 AND plan = name AND blocked
             )) AS by_plan
             FROM (SELECT plan FROM given UNION SELECT old_plan FROM given) AS plans (name)
         )
         INSERT INTO analytics.seat_events (opening, partition, at_offset, nth, at, what, showing, seats)
         SELECT $1, $2, $3, 2 * (ordinal - 1) + blocked::integer, $4, CASE WHEN blocked THEN 'blocked' ELSE 'unblocked' END,
                given.showing, seats
         FROM plan_blocks, given, LATERAL (
             SELECT blocked, jsonb_agg(said.seat ORDER BY said.seat) AS seats
             FROM (
                 SELECT seat, (array_agg(blocked ORDER BY at_offset DESC) FILTER (WHERE blocked IS NOT NULL))[1] AS by_event
                 FROM (
                     SELECT seat, what = 'blocked' AS blocked, at_offset
                     FROM analytics.seat_events, jsonb_array_elements_text(seats) AS seat
                     WHERE opening = $1 AND showing = given.showing AND at_offset < $3 AND what IN ('blocked', 'unblocked')
                     UNION ALL
                     SELECT jsonb_array_elements_text((by_plan -> given.plan) || (by_plan -> old_plan)), NULL, NULL
                 ) AS sources GROUP BY seat
             ) AS said, LATERAL (
                 SELECT (SELECT blocked FROM analytics.plan_seats
                         WHERE opening = $1 AND plan = old_plan AND seat = said.seat AND NOT fresh) AS by_old,
                        (SELECT blocked FROM analytics.plan_seats
                         WHERE opening = $1 AND plan = given.plan AND seat = said.seat) AS by_new
                 OFFSET 0
             ) AS planned, LATERAL (
                 SELECT CASE WHEN by_old IS NULL THEN by_new ELSE coalesce(by_event, by_old) END AS blocked
             ) AS truth
             WHERE blocked <> coalesce(by_event, by_new) GROUP BY blocked
         ) AS corrections
         ON CONFLICT DO NOTHING",
    );

    insert
        .bind(located.opening.as_str())
        .bind(partition)
        .bind(to_bigint(located.offset))
        .bind(located.event.at().0)
        .bind(Vec::from_iter(changes.iter().map(|it| it.showing.showing.as_str())))
        .bind(Vec::from_iter(changes.iter().map(|it| it.showing.plan.as_str())))
        .bind(Vec::from_iter(changes.iter().map(|it| it.fresh)))
        .persistent(false)
        .execute(connection)
        .await
        .map(drop)
}
