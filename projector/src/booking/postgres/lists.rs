//! SQL queries that list or count an opening's bookings, holds or refunds.

use sqlx::Row;
use sqlx::postgres::PgRow;
use usher_events::ids::{
    BookingId, HoldId, OpeningId, PaymentReference, RefundId, SeatId, ShowingId, Ticket,
};
use usher_events::ledger;
use usher_events::states::BookingState;
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::Offset;
use uuid::Uuid;

use super::super::{
    BookingFilter, BookingOrder, CommonFilter, GuestCounts, HoldFilter, PaymentFilter, RefundFilter,
    RefundState, RefundView, Repayment,
};
use super::bookings::booking_columns;
use super::read::{former_plan_from_row, json_or_default, method_from_row};
use super::write::hold_state_code;
use crate::checkpoints::{from_bigint, to_bigint};
use crate::page::Paging;
use crate::view_queries::{Query, decode_id, decode_json, decode_ticket, paged, with_checkpoint};

/// Builds a page's query, ordered by id or by the offset of the last change. These are separate SQL statements, so that
/// ordering by id can use the primary key.
macro_rules! paged_by_id_or_change {
    ($paging:expr, $id:literal > $id_behind:literal, $change:literal > $change_behind:literal, $all:expr) => {
        match $paging.changed_from {
            None => paged!("booking", $id > $id_behind, $all),
            Some(_) => paged!("booking", $change > $change_behind, $all),
        }
    };
}

/// The condition of a [`PaymentFilter`], whose reference is `$9`. It has the expression of the indexes by payment reference.
macro_rules! payment_matches {
    ($column:literal, $ignores_case:literal) => {
        concat!(
            "($9::text IS NULL OR lower(",
            $column,
            r#" COLLATE "C") = lower($9 COLLATE "C") AND ("#,
            $ignores_case,
            " OR ",
            $column,
            " = $9))"
        )
    };
}

/// The bookings that match a list's filters.
macro_rules! matching_bookings {
    () => {
        concat!(
            "SELECT ",
            booking_columns!(),
            " FROM bookings
             WHERE opening = $2 AND ($5 IS NULL OR showing = $5) AND ($6 IS NULL OR ticket = $6)
                   AND ($7 IS NULL OR seats ? $7) AND ($8 IS NULL OR cancelled = $8)
                   AND ($10 IS NULL OR reference = $10)
                   AND ($11 OR COALESCE(scans, jsonb_array_length(check_ins)) BETWEEN $12 AND $13)
                   AND ($14 IS NULL OR changed >= $14) AND (NOT $15 OR is_unpaid(bookings))
                   AND ($16 IS NULL OR showing = ANY($16)) AND ",
            payment_matches!("payment_reference", "$17")
        )
    };
}

/// The aggregates of [`GuestCounts`] over active bookings. `$3` is the house's queue ticket.
macro_rules! guest_columns {
    () => {
        "count(*) AS bookings, COALESCE(sum(jsonb_array_length(seats)), 0) AS seats,
         count(*) FILTER (WHERE COALESCE(scans, jsonb_array_length(check_ins)) > 0) AS checked_in,
         COALESCE(sum(COALESCE(seats_in, jsonb_array_length(seats))) FILTER (WHERE check_ins <> '[]'), 0) AS seats_in,
         count(*) FILTER (WHERE COALESCE(scans, jsonb_array_length(check_ins)) > 1) AS twice,
         count(*) FILTER (WHERE is_unpaid(bookings)) AS unpaid,
         jsonb_path_query_array(COALESCE(jsonb_agg(seats) FILTER (WHERE ticket = $3), '[]'), '$[*][*]')::text AS of_house"
    };
}
pub(super) use guest_columns;

/// Builds list queries for one opening and its partition.
pub(super) struct ListQueries<'a>(pub(super) &'a OpeningId, pub(super) Partition);

fn optional_text(value: &Option<impl ToString>) -> Option<String> {
    value.as_ref().map(ToString::to_string)
}

fn payment_text(filter: Option<&PaymentFilter>) -> Option<&str> {
    filter.map(|filter| filter.reference.as_str())
}

fn ignores_case(filter: Option<&PaymentFilter>) -> bool {
    filter.is_some_and(|filter| filter.ignores_case)
}

fn showing_texts(filter: &CommonFilter) -> Option<Vec<&str>> {
    filter.showings.as_ref().map(|showings| showings.iter().map(ShowingId::as_str).collect())
}

impl<'a> ListQueries<'a> {
    /// Binds the first seven parameters, which all list queries share.
    fn bind_common_params(
        self,
        query: Query<'a>,
        limit: usize,
        after_id: Option<Uuid>,
        common: &CommonFilter,
    ) -> Query<'a> {
        let query = query
            .bind(self.1.cast_signed())
            .bind(self.0.as_str())
            .bind(to_bigint(limit as u64))
            .bind(after_id);
        query
            .bind(optional_text(&common.showing))
            .bind(common.ticket.map(|ticket| ticket.0))
            .bind(optional_text(&common.seat))
    }

    pub(super) fn bookings(self, filter: &BookingFilter, paging: Paging<BookingId>) -> Query<'a> {
        let query = match (filter.order, paging.changed_from) {
            (BookingOrder::Id, _) | (BookingOrder::Newest, Some(_)) => paged_by_id_or_change!(
                paging,
                "booking" > "$4",
                "changed, booking" > "$14, $4",
                matching_bookings!()
            ),
            // The first expression is that of the index `bookings_newest_first`.
            (BookingOrder::Newest, None) => paged!(
                "booking",
                "-coalesce(booked_at, 0), booking"
                    > "SELECT -coalesce(booked_at, 0), booking FROM bookings WHERE opening = $2 AND booking = $4",
                matching_bookings!()
            ),
        };

        self.bind_common_params(query, paging.limit, paging.behind.map(|booking| booking.0), &filter.about)
            .bind(filter.state.map(|state| state == BookingState::Cancelled))
            .bind(payment_text(filter.payment_reference.as_ref()))
            .bind(optional_text(&filter.reference))
            .bind(filter.checked_in.is_none())
            .bind(i64::from(*filter.check_in_range().start()))
            .bind(i64::from(*filter.check_in_range().end()))
            .bind(paging.changed_from.map(to_bigint))
            .bind(filter.only_unpaid)
            .bind(showing_texts(&filter.about))
            .bind(ignores_case(filter.payment_reference.as_ref()))
    }

    pub(super) fn holds(self, filter: &HoldFilter, paging: Paging<HoldId>) -> Query<'a> {
        let query = paged_by_id_or_change!(
            paging, "hold" > "$4", "changed, hold" > "$9, $4",
            "SELECT hold, ticket, showing, seats::text AS seats, state, expires_at, given, former_plan,
                    fares::text AS fares, slow, changed,
                    (SELECT booking FROM settlements
                     WHERE opening = $2 AND hold = holds.hold AND refund IS NULL LIMIT 1) AS booking
             FROM holds
             WHERE opening = $2 AND ($5 IS NULL OR showing = $5) AND ($6 IS NULL OR ticket = $6)
                   AND ($7 IS NULL OR seats ? $7) AND ($8 IS NULL OR state = $8) AND ($9 IS NULL OR changed >= $9)
                   AND ($10 IS NULL OR showing = ANY($10))"
        );
        self.bind_common_params(query, paging.limit, paging.behind.map(|hold| hold.0), &filter.about)
            .bind(filter.state.map(hold_state_code))
            .bind(paging.changed_from.map(to_bigint))
            .bind(showing_texts(&filter.about))
    }

    pub(super) fn refunds(self, filter: &RefundFilter, paging: Paging<RefundId>) -> Query<'a> {
        let query = paged_by_id_or_change!(
            paging, "booking, seats_left" > "$4, $10", "changed, booking, seats_left" > "$11, $4, $10",
            concat!("SELECT due.booking, seats_left, due.payment_reference, due_at, paid_at, reference, holds.ticket,
                    holds.showing, former_plan, due.cancelled::text AS listed, holds.seats::text AS held,
                    due.fares::text AS fares, due.changed, showing_cancelled, due.method, taken_over, failed,
                    CASE WHEN due.hold IS NOT NULL THEN payment_method
                         WHEN exchanged_from -> 'credit' IS NULL THEN bookings.method END AS payment_method,
                    (SELECT refund FROM settlements
                     WHERE opening = $2 AND hold = due.hold AND payment_reference = due.payment_reference) AS reason
             FROM refunds AS due LEFT JOIN bookings USING (opening, booking)
             JOIN holds ON holds.opening = $2 AND holds.hold = COALESCE(due.hold, bookings.hold)
             WHERE due.opening = $2 AND ($5 IS NULL OR holds.showing = $5) AND ($6 IS NULL OR holds.ticket = $6)
                   AND ($7 IS NULL OR COALESCE(due.cancelled, holds.seats) ? $7)
                   AND ($8 IS NULL OR (paid_at IS NULL) = $8)
                   AND ($11 IS NULL OR due.changed >= $11) AND ($12 IS NULL OR (due.booking, seats_left) = ($12, $13))
                   AND ($14 IS NULL OR holds.showing = ANY($14)) AND ",
            payment_matches!("due.payment_reference", "$15"))
        );

        self.bind_common_params(
            query,
            paging.limit,
            paging.behind.map(|refund| refund.booking.0),
            &filter.about,
        )
        .bind(filter.state.map(|state| state == RefundState::Due))
        .bind(payment_text(filter.payment_reference.as_ref()))
        .bind(paging.behind.map(|refund| i64::from(refund.seats_left)))
        .bind(paging.changed_from.map(to_bigint))
        .bind(filter.refund.map(|refund| refund.booking.0))
        .bind(filter.refund.map(|refund| i64::from(refund.seats_left)))
        .bind(showing_texts(&filter.about))
        .bind(ignores_case(filter.payment_reference.as_ref()))
    }

    pub(super) fn confirmed_by_visitors(self, bookings: &[BookingId]) -> Query<'a> {
        let query = with_checkpoint!(
            "SELECT true AS found, booking FROM bookings
             WHERE opening = $2 AND booking = ANY($3) AND (collected_at IS NOT NULL OR is_unpaid(bookings))"
        );
        let bookings: Vec<Uuid> = bookings.iter().map(|booking| booking.0).collect();
        query.bind(self.1.cast_signed()).bind(self.0.as_str()).bind(bookings).persistent(false)
    }

    pub(super) fn guest_counts(self) -> Query<'a> {
        let query = with_checkpoint!(
            "booking",
            concat!(
                "SELECT true AS found, showing, ",
                guest_columns!(),
                " FROM bookings WHERE opening = $2 AND NOT cancelled GROUP BY showing"
            )
        );
        query.bind(self.1.cast_signed()).bind(self.0.as_str()).bind(Ticket::HOUSE.0)
    }

    pub(super) fn changed_guest_counts(self, from: Offset) -> Query<'a> {
        let query = with_checkpoint!(
            "booking",
            concat!(
                "SELECT true AS found, showing, guests.*
                 FROM (SELECT DISTINCT showing FROM bookings WHERE opening = $2 AND changed >= $4) AS touched,
                 LATERAL (SELECT ",
                guest_columns!(),
                " FROM bookings WHERE opening = $2 AND showing = touched.showing AND NOT cancelled) AS guests"
            )
        );
        // A generic plan would expect a third of the bookings to have changed, and scan them all.
        let query = query.bind(self.1.cast_signed()).bind(self.0.as_str()).bind(Ticket::HOUSE.0);
        query.bind(to_bigint(from)).persistent(false)
    }
}

pub(super) fn refund_from_row(row: &PgRow) -> Result<RefundView, sqlx::Error> {
    let time = |column| row.try_get(column).map(|at: Option<i64>| at.map(Timestamp));
    let seats_left = row.try_get::<i32, _>("seats_left")?.cast_unsigned();
    let reason = row.try_get::<Option<&str>, _>("reason")?.map(decode_json).transpose()?;
    let listed: Vec<SeatId> = json_or_default(row, "listed")?;
    let held: Vec<SeatId> = json_or_default(row, "held")?;
    let (seats, fares) = ledger::refunded(reason, &listed, &json_or_default(row, "fares")?, &held);

    let method = method_from_row(row, "method")?;
    let is_taken_over = row.try_get("taken_over")?;
    Ok(RefundView {
        refund: RefundId { booking: BookingId(row.try_get("booking")?), seats_left },
        reason,
        reference: row.try_get("reference")?,
        ticket: decode_ticket(row)?,
        payment_reference: decode_id(PaymentReference::new(row.try_get("payment_reference")?))?,
        showing: decode_id(ShowingId::new(row.try_get("showing")?))?,
        seats,
        fares,
        former_plan: former_plan_from_row(row)?,
        due_at: time("due_at")?,
        payment_method: method_from_row(row, "payment_method")?,
        repayment: time("paid_at")?.map(|at| Repayment { at, method, is_taken_over }),
        has_failed: row.try_get("failed")?,
        was_showing_cancelled: row.try_get("showing_cancelled")?,
        changed: from_bigint(row.try_get("changed")?),
    })
}

pub(super) fn guest_counts_from_row(row: &PgRow) -> Result<(ShowingId, GuestCounts), sqlx::Error> {
    let count = |column| row.try_get(column).map(from_bigint);
    let guests = GuestCounts {
        bookings: count("bookings")?,
        seats: count("seats")?,
        checked_in: count("checked_in")?,
        seats_in: count("seats_in")?,
        twice: count("twice")?,
        unpaid: count("unpaid")?,
        of_house: decode_json(row.try_get("of_house")?)?,
    };
    Ok((decode_id(ShowingId::new(row.try_get("showing")?))?, guests))
}
