//! Reading booking views from Postgres.

use std::collections::BTreeMap;

use async_trait::async_trait;
use serde::de::DeserializeOwned;
use sqlx::Row;
use sqlx::postgres::PgRow;
use usher_events::event::RefundReason;
use usher_events::ids::{
    BookingId, HoldId, OpeningId, PaymentReference, PlanName, RefundId, SeatId, ShowingId,
};
use usher_events::plan::{Plan, Showing};
use usher_events::prices::Fares;
use usher_events::reference::BookingReference;
use usher_events::states::{BookingState, HoldState, SeatState};
use usher_events::time::Timestamp;
use usher_log::Partition;
use uuid::Uuid;

use super::super::counts::Counts;
use super::super::{
    BookingReader, BookingView, BookingsAsked, Guests, HoldView, HoldsAsked, RefundView, RefundsAsked,
    SEAT_STEPS_TOLD, STAFF_ACTIONS_SHOWN, SeatChanges, SeatCounts, SeatMap, SeatStep, SeatView,
    SettlementView, StaffAction,
};
use super::PostgresBookings;
use super::halls::stored;
use super::lists::{Lists, guests_of, refund_of};
use crate::answers::{Query, decoded, id, page, parsed, rows, ticket, with_checkpoint};
use crate::checkpoints::{signed, unreadable, unsigned};
use crate::page::{Page, Paging};
use crate::store::{AsOf, Checkpoint, Deadline, ViewError};

impl PostgresBookings {
    async fn rows(&self, query: Query<'_>) -> Result<AsOf<Vec<PgRow>>, ViewError> {
        rows(&self.checkpoints.pool, query).await
    }
}

fn plan_in(row: &PgRow) -> Result<PlanName, sqlx::Error> {
    id(PlanName::new(row.try_get("plan")?))
}

pub(super) fn former_plan(row: &PgRow) -> Result<Option<PlanName>, sqlx::Error> {
    id(row.try_get::<Option<&str>, _>("former_plan")?.map(PlanName::new).transpose())
}

/// A column of JSON that is null for the default.
pub(super) fn or_default<T: DeserializeOwned + Default>(row: &PgRow, column: &str) -> Result<T, sqlx::Error> {
    row.try_get::<Option<&str>, _>(column)?.map_or_else(|| Ok(T::default()), parsed)
}

fn hold_of(row: &PgRow) -> Result<HoldView, sqlx::Error> {
    Ok(HoldView {
        hold: HoldId(row.try_get("hold")?),
        ticket: ticket(row)?,
        showing: id(ShowingId::new(row.try_get("showing")?))?,
        seats: parsed(row.try_get("seats")?)?,
        state: hold_state(row.try_get("state")?)?,
        expires_at: Deadline {
            at: Timestamp(row.try_get("expires_at")?),
            given: unsigned(row.try_get("given")?),
        },
        booking: row.try_get::<Option<Uuid>, _>("booking")?.map(BookingId),
        former_plan: former_plan(row)?,
        fares: or_default(row, "fares")?,
        slow: row.try_get("slow")?,
    })
}

pub(super) fn booking_of(row: &PgRow) -> Result<BookingView, sqlx::Error> {
    let cancelled: bool = row.try_get("cancelled")?;
    Ok(BookingView {
        booking: BookingId(row.try_get("booking")?),
        ticket: ticket(row)?,
        hold: HoldId(row.try_get("hold")?),
        showing: id(ShowingId::new(row.try_get("showing")?))?,
        seats: parsed(row.try_get("seats")?)?,
        state: if cancelled { BookingState::Cancelled } else { BookingState::Booked },
        payment_reference: id(PaymentReference::new(row.try_get("payment_reference")?))?,
        reference: row.try_get("reference")?,
        late: row.try_get("late")?,
        booked_at: row.try_get::<Option<i64>, _>("booked_at")?.map(Timestamp),
        check_ins: parsed(row.try_get("check_ins")?)?,
        fares: or_default(row, "fares")?,
        former_references: or_default(row, "former_references")?,
    })
}

pub(super) fn seat_state(code: i16) -> Result<SeatState, sqlx::Error> {
    match code {
        0 => Ok(SeatState::Free),
        1 => Ok(SeatState::Held),
        2 => Ok(SeatState::Booked),
        3 => Ok(SeatState::Blocked),
        _ => Err(sqlx::Error::Decode("unknown state of a seat".into())),
    }
}

fn hold_state(code: i16) -> Result<HoldState, sqlx::Error> {
    match code {
        0 => Ok(HoldState::Live),
        1 => Ok(HoldState::Released),
        2 => Ok(HoldState::Expired),
        3 => Ok(HoldState::Booked),
        _ => Err(sqlx::Error::Decode("unknown state of a hold".into())),
    }
}

/// The seats that a row has in `changed`, each with its state and version.
pub(super) fn changed(row: &PgRow) -> Result<Vec<SeatView>, sqlx::Error> {
    // Null where there is none.
    let seats: Vec<String> = row.try_get::<Option<_>, _>("changed")?.unwrap_or_default();
    let states: Vec<i16> = row.try_get::<Option<_>, _>("states")?.unwrap_or_default();
    let versions: Vec<i64> = row.try_get::<Option<_>, _>("versions")?.unwrap_or_default();
    let view = |((seat, state), version): ((&String, i16), i64)| {
        let (seat, state) = (id(SeatId::new(seat))?, seat_state(state)?);
        Ok(SeatView { seat, state, version: unsigned(version) })
    };
    seats.iter().zip(states).zip(versions).map(view).collect()
}

fn counts(row: &PgRow) -> Result<(ShowingId, SeatCounts), sqlx::Error> {
    let count = |column| row.try_get(column).map(unsigned);
    let counts = Counts([count("free")?, count("held")?, count("booked")?, count("blocked")?]);
    Ok((id(ShowingId::new(row.try_get("showing")?))?, counts.told()))
}

#[async_trait]
impl BookingReader for PostgresBookings {
    async fn showings(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Vec<Showing>>, ViewError> {
        let query = with_checkpoint!(
            "SELECT true AS found, showing, title, titles::text AS titles, starts_at, time_zone, plan, cancelled, rank,
                    released::text AS released, ends_at, venue, region, external_id, prices::text AS prices
             FROM showings WHERE opening = $2"
        );
        let rows = self.rows(query.bind(partition.cast_signed()).bind(opening.as_str())).await?;
        decoded(rows, |mut rows| {
            rows.sort_by_key(|row| row.try_get::<i64, _>("rank").unwrap_or(i64::MAX));
            let showing = |row: &PgRow| -> Result<Showing, sqlx::Error> {
                Ok(Showing {
                    showing: id(ShowingId::new(row.try_get("showing")?))?,
                    title: row.try_get("title")?,
                    starts_at: Timestamp(row.try_get("starts_at")?),
                    titles: parsed(row.try_get("titles")?)?,
                    time_zone: row.try_get("time_zone")?,
                    cancelled: row.try_get("cancelled")?,
                    plan: plan_in(row)?,
                    released: parsed(row.try_get("released")?)?,
                    ends_at: row.try_get::<Option<i64>, _>("ends_at")?.map(Timestamp),
                    venue: row.try_get("venue")?,
                    region: row.try_get("region")?,
                    external_id: row.try_get("external_id")?,
                    prices: or_default(row, "prices")?,
                })
            };
            rows.iter().map(showing).collect()
        })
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
        let rows =
            self.rows(query.bind(partition.cast_signed()).bind(opening.as_str()).bind(plan.as_str())).await?;
        decoded(rows, |rows| {
            let Some(row) = rows.first() else { return Ok(None) };
            let plan = serde_json::from_str(row.try_get("body")?);
            plan.map(Some).map_err(|error| sqlx::Error::Decode(Box::new(error)))
        })
    }

    async fn seats(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
    ) -> Result<AsOf<Option<SeatMap>>, ViewError> {
        let query = with_checkpoint!(
            "SELECT true AS found, plan, showings.version, plans.seats, plans.first, changes.*
             FROM showings JOIN plans USING (opening, plan) CROSS JOIN (
                 SELECT array_agg(seat) AS changed, array_agg(state) AS states, array_agg(version) AS versions
                 FROM changed_seats WHERE opening = $2 AND showing = $3
             ) AS changes
             WHERE opening = $2 AND showing = $3"
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(showing.as_str());
        decoded(self.rows(query).await?, |rows| {
            let Some(row) = rows.first() else { return Ok(None) };
            let hall = stored(row)?;
            let mut seats = hall.views();
            for change in changed(row)? {
                if let Some(at) = hall.find(&change.seat) {
                    seats[at] = change;
                }
            }
            Ok(Some(SeatMap { plan: plan_in(row)?, version: unsigned(row.try_get("version")?), seats }))
        })
    }

    async fn changes(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
        since: u64,
    ) -> Result<AsOf<Option<SeatChanges>>, ViewError> {
        // Where nothing changed, the last condition spares a look at the seats.
        let query = with_checkpoint!(
            "SELECT true AS found, plan, showings.version, changes.*
             FROM showings CROSS JOIN LATERAL (
                 SELECT array_agg(seat) AS changed, array_agg(state) AS states, array_agg(version) AS versions
                 FROM changed_seats WHERE opening = $2 AND showing = $3 AND version > $4 AND showings.version > $4
             ) AS changes
             WHERE opening = $2 AND showing = $3 AND showings.version >= $4"
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(showing.as_str());
        decoded(self.rows(query.bind(signed(since))).await?, |rows| {
            let Some(row) = rows.first() else { return Ok(None) };
            let mut seats = changed(row)?;
            seats.sort_unstable_by(|a, b| a.seat.cmp(&b.seat));
            Ok(Some(SeatChanges { plan: plan_in(row)?, version: unsigned(row.try_get("version")?), seats }))
        })
    }

    async fn counts(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<BTreeMap<ShowingId, SeatCounts>>, ViewError> {
        let query = with_checkpoint!(
            "SELECT true AS found, showing, free, held, booked, blocked FROM showings WHERE opening = $2"
        );
        let rows = self.rows(query.bind(partition.cast_signed()).bind(opening.as_str())).await?;
        decoded(rows, |rows| rows.iter().map(counts).collect())
    }

    async fn counts_of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: &[ShowingId],
    ) -> Result<AsOf<BTreeMap<ShowingId, SeatCounts>>, ViewError> {
        // The limit makes Postgres look up each showing, even while it has no statistics of a new opening.
        let query = with_checkpoint!(
            "SELECT true AS found, counted.* FROM UNNEST($3::text[]) AS asked (id), LATERAL (
                 SELECT showing, free, held, booked, blocked FROM showings WHERE opening = $2 AND showing = id LIMIT 1
             ) AS counted"
        );
        let showings: Vec<&str> = showings.iter().map(ShowingId::as_str).collect();
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(showings);
        decoded(self.rows(query).await?, |rows| rows.iter().map(counts).collect())
    }

    async fn hold(
        &self,
        opening: &OpeningId,
        partition: Partition,
        hold: HoldId,
    ) -> Result<AsOf<Option<HoldView>>, ViewError> {
        let query = with_checkpoint!(
            "SELECT true AS found, ticket, showing, seats::text AS seats, state, expires_at, given, booking,
                    hold, former_plan, fares::text AS fares, slow
             FROM holds
             LEFT JOIN (SELECT opening, hold, booking FROM settlements WHERE refund IS NULL) AS booked
                       USING (opening, hold)
             WHERE opening = $2 AND hold = $3"
        );
        let rows = self.rows(query.bind(partition.cast_signed()).bind(opening.as_str()).bind(hold.0)).await?;
        decoded(rows, |rows| rows.first().map(hold_of).transpose())
    }

    async fn booking(
        &self,
        opening: &OpeningId,
        partition: Partition,
        booking: BookingId,
    ) -> Result<AsOf<Option<BookingView>>, ViewError> {
        let query = with_checkpoint!(
            "SELECT true AS found, booking, ticket, hold, showing, seats::text AS seats, cancelled,
                    payment_reference, reference, late, booked_at, check_ins::text AS check_ins, fares::text AS fares,
                    former_references::text AS former_references
             FROM bookings WHERE opening = $2 AND booking = $3"
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(booking.0);
        decoded(self.rows(query).await?, |rows| rows.first().map(booking_of).transpose())
    }

    async fn booking_called(
        &self,
        opening: &OpeningId,
        partition: Partition,
        reference: &BookingReference,
    ) -> Result<AsOf<Option<BookingView>>, ViewError> {
        let query = with_checkpoint!(
            "SELECT true AS found, booking, ticket, hold, showing, seats::text AS seats, cancelled,
                    payment_reference, reference, late, booked_at, check_ins::text AS check_ins, fares::text AS fares,
                    former_references::text AS former_references
             FROM bookings WHERE opening = $2 AND reference = $3"
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(reference.to_string());
        decoded(self.rows(query).await?, |rows| rows.first().map(booking_of).transpose())
    }

    async fn bookings(
        &self,
        opening: &OpeningId,
        partition: Partition,
        asked: &BookingsAsked,
        paging: Paging<BookingId>,
    ) -> Result<AsOf<Page<BookingView>>, ViewError> {
        let rows = self.rows(Lists(opening, partition).bookings(asked, paging)).await?;
        page(rows, paging, booking_of, |booking| booking.booking)
    }

    async fn holds(
        &self,
        opening: &OpeningId,
        partition: Partition,
        asked: &HoldsAsked,
        paging: Paging<HoldId>,
    ) -> Result<AsOf<Page<HoldView>>, ViewError> {
        let rows = self.rows(Lists(opening, partition).holds(asked, paging)).await?;
        page(rows, paging, hold_of, |hold| hold.hold)
    }

    async fn refunds(
        &self,
        opening: &OpeningId,
        partition: Partition,
        asked: &RefundsAsked,
        paging: Paging<RefundId>,
    ) -> Result<AsOf<Page<RefundView>>, ViewError> {
        let rows = self.rows(Lists(opening, partition).refunds(asked, paging)).await?;
        page(rows, paging, refund_of, |refund| refund.refund)
    }

    async fn guests(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<BTreeMap<ShowingId, Guests>>, ViewError> {
        let rows = self.rows(Lists(opening, partition).guests()).await?;
        decoded(rows, |rows| rows.iter().map(guests_of).collect())
    }

    async fn booked_fares(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
    ) -> Result<AsOf<Fares>, ViewError> {
        let query = with_checkpoint!(
            "SELECT true AS found, json_object_agg(seat, fare)::text AS fares
             FROM bookings, jsonb_each(fares) AS priced (seat, fare)
             WHERE opening = $2 AND showing = $3 AND fares IS NOT NULL"
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(showing.as_str());
        decoded(self.rows(query).await?, |rows| {
            rows.first().map_or(Ok(Fares::default()), |row| or_default(row, "fares"))
        })
    }

    async fn seat_steps(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
        seat: &SeatId,
    ) -> Result<AsOf<Vec<SeatStep>>, ViewError> {
        let query = with_checkpoint!(
            "SELECT true AS found, json_agg(step::json ORDER BY at_offset, nth)::text AS steps FROM (
                 SELECT * FROM seat_steps WHERE opening = $2 AND showing = $3 AND seats ? $4
                 ORDER BY at_offset DESC, nth DESC LIMIT $5
             ) AS newest HAVING count(*) > 0"
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(showing.as_str());
        let rows = self.rows(query.bind(seat.as_str()).bind(signed(SEAT_STEPS_TOLD as u64))).await?;
        decoded(rows, |rows| rows.first().map_or(Ok(Vec::new()), |row| parsed(row.try_get("steps")?)))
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
        decoded(self.rows(query).await?, |rows| rows.first().map(plan_in).transpose())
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
        let rows = self.rows(query.bind(payment_reference.as_str())).await?;
        decoded(rows, |rows| {
            let Some(row) = rows.first() else { return Ok(None) };
            let refund: Option<&str> = row.try_get("refund")?;
            let refund = refund.map(serde_json::from_str::<RefundReason>).transpose();
            let booking: Uuid = row.try_get("booking")?;
            Ok(Some(SettlementView {
                booking: BookingId(booking),
                refund: refund.map_err(|error| sqlx::Error::Decode(Box::new(error)))?,
            }))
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
        let shown = i64::try_from(STAFF_ACTIONS_SHOWN).unwrap_or(i64::MAX);
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(shown);
        decoded(self.rows(query).await?, |mut rows| {
            rows.sort_by_key(|row| std::cmp::Reverse(row.try_get::<i64, _>("at_offset").unwrap_or(0)));
            let act = |row: &PgRow| -> Result<StaffAction, sqlx::Error> {
                Ok(StaffAction {
                    at: Timestamp(row.try_get("at")?),
                    by: row.try_get("by_whom")?,
                    what: row.try_get("what")?,
                    detail: row.try_get("detail")?,
                })
            };
            rows.iter().map(act).collect()
        })
    }

    async fn reached(&self, partition: Partition) -> Result<Checkpoint, ViewError> {
        self.checkpoints.get(partition).await.map_err(unreadable)
    }
}
