//! Reading booking views from Postgres.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use async_trait::async_trait;
use serde::de::DeserializeOwned;
use sqlx::Row;
use sqlx::postgres::PgRow;
use usher_events::halls::ShownNames;
use usher_events::ids::{
    BookingId, HoldId, OpeningId, PaymentReference, PlanName, RefundId, SeatId, ShowingId,
};
use usher_events::metadata::PaymentMethod;
use usher_events::plan::{Plan, Showing};
use usher_events::reference::BookingReference;
use usher_events::states::{HoldState, SeatState};
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::Offset;
use uuid::Uuid;

use super::super::counts::SeatStateCounts;
use super::super::{
    BookingFilter, BookingOrder, BookingReader, BookingView, GuestCounts, HoldFilter, HoldView,
    MAX_SEAT_HISTORY_ENTRIES, MAX_STAFF_ACTIONS, RefundFilter, RefundView, SeatChanges, SeatCounts,
    SeatHistoryEntry, SeatMap, SeatView, SettlementView, ShowingStock, StaffAction,
};
use super::bookings::{booking_columns, booking_from_row};
use super::halls::hall_from_row;
use super::lists::{ListQueries, guest_counts_from_row, refund_from_row};
use super::{PostgresBookings, purchases};
use crate::checkpoints::{from_bigint, to_bigint, view_error};
use crate::page::{Page, Paging};
use crate::store::{AsOf, Checkpoint, Deadline, ViewError};
use crate::view_queries::{
    Query, decode_id, decode_json, decode_page, decode_rows, decode_ticket, fetch_rows, sort_by_column,
    with_checkpoint,
};

impl PostgresBookings {
    async fn fetch(&self, query: Query<'_>) -> Result<AsOf<Vec<PgRow>>, ViewError> {
        fetch_rows(&self.checkpoints.pool, query).await
    }
}

pub(super) fn plan_from_row(row: &PgRow) -> Result<PlanName, sqlx::Error> {
    decode_id(PlanName::new(row.try_get("plan")?))
}

pub(super) fn former_plan_from_row(row: &PgRow) -> Result<Option<PlanName>, sqlx::Error> {
    decode_id(row.try_get::<Option<&str>, _>("former_plan")?.map(PlanName::new).transpose())
}

/// Decodes a JSON column in which null means the default value.
pub(super) fn json_or_default<T: DeserializeOwned + Default>(
    row: &PgRow,
    column: &str,
) -> Result<T, sqlx::Error> {
    row.try_get::<Option<&str>, _>(column)?.map_or_else(|| Ok(T::default()), decode_json)
}

pub(super) fn method_from_row(row: &PgRow, column: &str) -> Result<Option<PaymentMethod>, sqlx::Error> {
    let name = row.try_get::<Option<&str>, _>(column)?;
    serde_json::from_value(name.into()).map_err(|error| sqlx::Error::Decode(error.into()))
}

pub(super) fn hold_from_row(row: &PgRow) -> Result<HoldView, sqlx::Error> {
    Ok(HoldView {
        hold: HoldId(row.try_get("hold")?),
        ticket: decode_ticket(row)?,
        showing: decode_id(ShowingId::new(row.try_get("showing")?))?,
        seats: decode_json(row.try_get("seats")?)?,
        state: decode_hold_state(row.try_get("state")?)?,
        expires_at: Deadline {
            at: Timestamp(row.try_get("expires_at")?),
            given: from_bigint(row.try_get("given")?),
        },
        booking: row.try_get::<Option<Uuid>, _>("booking")?.map(BookingId),
        former_plan: former_plan_from_row(row)?,
        fares: json_or_default(row, "fares")?,
        slow: row.try_get("slow")?,
        changed: from_bigint(row.try_get("changed")?),
    })
}

pub(super) fn decode_seat_state(code: i16) -> Result<SeatState, sqlx::Error> {
    match code {
        0 => Ok(SeatState::Free),
        1 => Ok(SeatState::Held),
        2 => Ok(SeatState::Booked),
        3 => Ok(SeatState::Blocked),
        _ => Err(sqlx::Error::Decode("unknown state of a seat".into())),
    }
}

fn decode_hold_state(code: i16) -> Result<HoldState, sqlx::Error> {
    match code {
        0 => Ok(HoldState::Live),
        1 => Ok(HoldState::Released),
        2 => Ok(HoldState::Expired),
        3 => Ok(HoldState::Booked),
        _ => Err(sqlx::Error::Decode("unknown state of a hold".into())),
    }
}

/// Decodes the seats in a row's `changed` array, each with its state and version.
pub(super) fn changed_seats_from_row(row: &PgRow) -> Result<Vec<SeatView>, sqlx::Error> {
    // The aggregated arrays are null if no seat changed.
    let seats: Vec<String> = row.try_get::<Option<_>, _>("changed")?.unwrap_or_default();
    let states: Vec<i16> = row.try_get::<Option<_>, _>("states")?.unwrap_or_default();
    let versions: Vec<i64> = row.try_get::<Option<_>, _>("versions")?.unwrap_or_default();
    let view = |((seat, state), version): ((&String, i16), i64)| {
        let seat = decode_id(SeatId::new(seat))?;
        let state = decode_seat_state(state)?;
        Ok(SeatView { seat, state, version: from_bigint(version) })
    };
    seats.iter().zip(states).zip(versions).map(view).collect()
}

fn counts(row: &PgRow) -> Result<(ShowingId, SeatCounts), sqlx::Error> {
    let count = |column| row.try_get(column).map(from_bigint);
    let counts = SeatStateCounts([count("free")?, count("held")?, count("booked")?, count("blocked")?]);
    Ok((decode_id(ShowingId::new(row.try_get("showing")?))?, counts.with_set_aside(count("set_aside")?)))
}

#[async_trait]
impl BookingReader for PostgresBookings {
    async fn showings(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Vec<Showing>>, ViewError> {
        super::showings::read(&self.checkpoints.pool, opening, partition, None).await
    }

    async fn showings_of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ids: &[ShowingId],
    ) -> Result<AsOf<Vec<Showing>>, ViewError> {
        super::showings::read(&self.checkpoints.pool, opening, partition, Some(ids)).await
    }

    async fn plan(
        &self,
        opening: &OpeningId,
        partition: Partition,
        plan: &PlanName,
    ) -> Result<AsOf<Option<Plan>>, ViewError> {
        let query = with_checkpoint!(
            "SELECT true AS found, body::text AS body FROM plans WHERE opening = $2 AND plan = $3"
        );
        let rows = self
            .fetch(query.bind(partition.cast_signed()).bind(opening.as_str()).bind(plan.as_str()))
            .await?;
        decode_rows(rows, |rows| rows.first().map(|row| decode_json(row.try_get("body")?)).transpose())
    }

    async fn hall_names(
        &self,
        opening: &OpeningId,
        partition: Partition,
        plans: &[PlanName],
    ) -> Result<AsOf<BTreeMap<PlanName, String>>, ViewError> {
        let query = with_checkpoint!(
            "SELECT true AS found, plan, coalesce(body #>> '{seating,name}', '') AS hall
             FROM plans WHERE opening = $2 AND plan = ANY($3)"
        );
        let plans = Vec::from_iter(plans.iter().map(PlanName::as_str));
        let rows = self.fetch(query.bind(partition.cast_signed()).bind(opening.as_str()).bind(plans)).await?;
        decode_rows(rows, |rows| {
            rows.iter().map(|row| Ok((plan_from_row(row)?, row.try_get("hall")?))).collect()
        })
    }

    async fn seats(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
    ) -> Result<AsOf<Option<SeatMap>>, ViewError> {
        let query = with_checkpoint!(
            "SELECT true AS found, plan, showings.version, set_aside, hall_version, plans.seats, plans.first, changes.*
             FROM showings JOIN plans USING (opening, plan) CROSS JOIN (
                 SELECT array_agg(seat) AS changed, array_agg(state) AS states, array_agg(version) AS versions
                 FROM changed_seats WHERE opening = $2 AND showing = $3
             ) AS changes
             WHERE opening = $2 AND showing = $3"
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(showing.as_str());

        decode_rows(self.fetch(query).await?, |rows| {
            let Some(row) = rows.first() else { return Ok(None) };
            let hall = hall_from_row(row)?;
            let hall_version = from_bigint(row.try_get("hall_version")?);
            let mut seats = hall.initial_seat_views();
            seats.iter_mut().for_each(|seat| seat.version = hall_version);
            for change in changed_seats_from_row(row)? {
                if let Some(at) = hall.index_of(&change.seat) {
                    seats[at] = change;
                }
            }
            Ok(Some(SeatMap {
                plan: plan_from_row(row)?,
                version: from_bigint(row.try_get("version")?),
                set_aside: from_bigint(row.try_get("set_aside")?),
                seats,
            }))
        })
    }

    async fn changes(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
        since: u64,
    ) -> Result<AsOf<Option<SeatChanges>>, ViewError> {
        // The last condition of the subquery avoids scanning the seats when the showing has not changed.
        let query = with_checkpoint!(
            "SELECT true AS found, plan, showings.version, set_aside, hall_version > $4 AS is_new_hall, changes.*
             FROM showings CROSS JOIN LATERAL (
                 SELECT array_agg(seat) AS changed, array_agg(state) AS states, array_agg(version) AS versions
                 FROM changed_seats WHERE opening = $2 AND showing = $3 AND version > $4 AND showings.version > $4
             ) AS changes
             WHERE opening = $2 AND showing = $3 AND showings.version >= $4"
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(showing.as_str());
        let rows = self.fetch(query.bind(to_bigint(since))).await?;

        let is_new_hall = rows.value.first().map(|row| row.try_get("is_new_hall")).transpose();
        if is_new_hall.map_err(view_error)? == Some(true) {
            let whole =
                |SeatMap { plan, version, set_aside, seats }| SeatChanges { plan, version, set_aside, seats };
            return Ok(self.seats(opening, partition, showing).await?.map(|map| map.map(whole)));
        }

        decode_rows(rows, |rows| {
            let Some(row) = rows.first() else { return Ok(None) };
            let mut seats = changed_seats_from_row(row)?;
            seats.sort_unstable_by(|a, b| a.seat.cmp(&b.seat));
            Ok(Some(SeatChanges {
                plan: plan_from_row(row)?,
                version: from_bigint(row.try_get("version")?),
                set_aside: from_bigint(row.try_get("set_aside")?),
                seats,
            }))
        })
    }

    async fn counts(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<BTreeMap<ShowingId, SeatCounts>>, ViewError> {
        let query = with_checkpoint!(
            "SELECT true AS found, showing, free, held, booked, blocked, set_aside FROM showings WHERE opening = $2"
        );
        let rows = self.fetch(query.bind(partition.cast_signed()).bind(opening.as_str())).await?;
        decode_rows(rows, |rows| rows.iter().map(counts).collect())
    }

    async fn counts_of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: &[ShowingId],
    ) -> Result<AsOf<BTreeMap<ShowingId, SeatCounts>>, ViewError> {
        // `LIMIT 1` makes Postgres look up each showing by index, even without statistics for a new opening.
        let query = with_checkpoint!(
            "SELECT true AS found, counted.* FROM UNNEST($3::text[]) AS asked (id), LATERAL (
                 SELECT showing, free, held, booked, blocked, set_aside
                 FROM showings WHERE opening = $2 AND showing = id LIMIT 1
             ) AS counted"
        );
        let showings: Vec<&str> = showings.iter().map(ShowingId::as_str).collect();
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(showings);
        decode_rows(self.fetch(query).await?, |rows| rows.iter().map(counts).collect())
    }

    async fn hold_with_plan(
        &self,
        opening: &OpeningId,
        partition: Partition,
        hold: HoldId,
    ) -> Result<AsOf<Option<(HoldView, Option<PlanName>)>>, ViewError> {
        purchases::read_hold(&self.checkpoints.pool, opening, partition, hold).await
    }

    async fn booking_with_plan(
        &self,
        opening: &OpeningId,
        partition: Partition,
        booking: BookingId,
    ) -> Result<AsOf<Option<(BookingView, Option<PlanName>)>>, ViewError> {
        purchases::read_booking(&self.checkpoints.pool, opening, partition, booking).await
    }

    async fn booking_called(
        &self,
        opening: &OpeningId,
        partition: Partition,
        reference: &BookingReference,
    ) -> Result<AsOf<Option<BookingView>>, ViewError> {
        let query = with_checkpoint!(
            "booking",
            concat!(
                "SELECT true AS found, ",
                booking_columns!(),
                " FROM bookings WHERE opening = $2 AND (reference = $3 OR former_references ? $3)"
            )
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(reference.to_string());
        decode_rows(self.fetch(query).await?, |rows| rows.first().map(booking_from_row).transpose())
    }

    async fn bookings(
        &self,
        opening: &OpeningId,
        partition: Partition,
        filter: &BookingFilter,
        paging: Paging<BookingId>,
    ) -> Result<AsOf<Page<BookingView>>, ViewError> {
        let rows = self.fetch(ListQueries(opening, partition).bookings(filter, paging)).await?;
        decode_page(rows, paging, booking_from_row, |it| match (paging.changed_from, filter.order) {
            (Some(_), _) => (it.changed, Reverse(None), it.booking),
            (None, BookingOrder::Newest) => (0, Reverse(it.booked_at), it.booking),
            (None, BookingOrder::Id) => (0, Reverse(None), it.booking),
        })
    }

    async fn holds(
        &self,
        opening: &OpeningId,
        partition: Partition,
        filter: &HoldFilter,
        paging: Paging<HoldId>,
    ) -> Result<AsOf<Page<HoldView>>, ViewError> {
        let rows = self.fetch(ListQueries(opening, partition).holds(filter, paging)).await?;
        decode_page(rows, paging, hold_from_row, |it| (paging.changed_from.map(|_| it.changed), it.hold))
    }

    async fn refunds(
        &self,
        opening: &OpeningId,
        partition: Partition,
        filter: &RefundFilter,
        paging: Paging<RefundId>,
    ) -> Result<AsOf<Page<RefundView>>, ViewError> {
        let rows = self.fetch(ListQueries(opening, partition).refunds(filter, paging)).await?;
        decode_page(rows, paging, refund_from_row, |it| (paging.changed_from.map(|_| it.changed), it.refund))
    }

    async fn guests(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<BTreeMap<ShowingId, GuestCounts>>, ViewError> {
        let rows = self.fetch(ListQueries(opening, partition).guest_counts()).await?;
        decode_rows(rows, |rows| rows.iter().map(guest_counts_from_row).collect())
    }

    async fn changed_guests(
        &self,
        opening: &OpeningId,
        partition: Partition,
        from: Offset,
    ) -> Result<AsOf<BTreeMap<ShowingId, GuestCounts>>, ViewError> {
        let rows = self.fetch(ListQueries(opening, partition).changed_guest_counts(from)).await?;
        decode_rows(rows, |rows| rows.iter().map(guest_counts_from_row).collect())
    }

    async fn showing_stock(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: &[ShowingId],
    ) -> Result<AsOf<BTreeMap<ShowingId, ShowingStock>>, ViewError> {
        super::showing_stock::read(&self.checkpoints.pool, opening, partition, showings).await
    }

    async fn seat_steps(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
        seat: &SeatId,
    ) -> Result<AsOf<Vec<SeatHistoryEntry>>, ViewError> {
        // The condition is the expression of the index `seat_steps_by_seat`.
        let query = with_checkpoint!(
            "SELECT true AS found, json_agg(step::json ORDER BY at_offset, nth)::text AS steps FROM (
                 SELECT step, at_offset, nth FROM seat_steps
                 WHERE jsonb_set('{}', ARRAY[opening || ' ' || showing], seats)
                       @> jsonb_build_object($2 || ' ' || $3, ARRAY[$4])
                 ORDER BY at_offset DESC, nth DESC LIMIT $5
             ) AS newest HAVING count(*) > 0"
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(showing.as_str());
        let rows =
            self.fetch(query.bind(seat.as_str()).bind(to_bigint(MAX_SEAT_HISTORY_ENTRIES as u64))).await?;
        decode_rows(rows, |rows| {
            rows.first().map_or(Ok(Vec::new()), |row| decode_json(row.try_get("steps")?))
        })
    }

    async fn plan_of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
    ) -> Result<AsOf<Option<PlanName>>, ViewError> {
        let query =
            with_checkpoint!("SELECT true AS found, plan FROM showings WHERE opening = $2 AND showing = $3");
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(showing.as_str());
        decode_rows(self.fetch(query).await?, |rows| rows.first().map(plan_from_row).transpose())
    }

    async fn shown_names(
        &self,
        opening: &OpeningId,
        partition: Partition,
        before: Offset,
    ) -> Result<AsOf<ShownNames>, ViewError> {
        super::shown_names::read(&self.checkpoints.pool, opening, partition, before).await
    }

    async fn settlement(
        &self,
        opening: &OpeningId,
        partition: Partition,
        hold: HoldId,
        payment_reference: &PaymentReference,
    ) -> Result<AsOf<Option<SettlementView>>, ViewError> {
        let query = with_checkpoint!(
            "SELECT true AS found, booking, refund FROM settlements
             WHERE opening = $2 AND hold = $3 AND payment_reference = $4"
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(hold.0);
        let rows = self.fetch(query.bind(payment_reference.as_str())).await?;
        decode_rows(rows, |rows| {
            let Some(row) = rows.first() else { return Ok(None) };
            let refund = row.try_get::<Option<&str>, _>("refund")?.map(decode_json).transpose()?;
            Ok(Some(SettlementView { booking: BookingId(row.try_get("booking")?), refund }))
        })
    }

    async fn operated(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Vec<StaffAction>>, ViewError> {
        let query = with_checkpoint!(
            "SELECT true AS found, at_offset, at, by_whom, what, detail FROM operated
             WHERE opening = $2 ORDER BY at_offset DESC LIMIT $3"
        );
        let limit = i64::try_from(MAX_STAFF_ACTIONS).unwrap_or(i64::MAX);
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(limit);
        decode_rows(self.fetch(query).await?, |rows| {
            let to_action = |row: &PgRow| -> Result<StaffAction, sqlx::Error> {
                Ok(StaffAction {
                    at: Timestamp(row.try_get("at")?),
                    by: row.try_get("by_whom")?,
                    what: row.try_get("what")?,
                    detail: row.try_get("detail")?,
                })
            };
            sort_by_column(rows, "at_offset")?.iter().rev().map(to_action).collect()
        })
    }

    async fn confirmed_by_visitors(
        &self,
        opening: &OpeningId,
        partition: Partition,
        bookings: &[BookingId],
    ) -> Result<BTreeSet<BookingId>, ViewError> {
        let rows = self.fetch(ListQueries(opening, partition).confirmed_by_visitors(bookings)).await?;
        rows.value.iter().map(|row| row.try_get("booking").map(BookingId).map_err(view_error)).collect()
    }

    async fn reached(&self, partition: Partition) -> Result<Checkpoint, ViewError> {
        self.checkpoints.get(partition).await.map_err(view_error)
    }
}
