//! Projects visitor statuses, refunds, exchanges, check-ins and withheld seats for analysts.
//! `migrations/0023_outcomes.sql` defines the SQL views and explains why this is a separate projection.

use std::collections::HashMap;
use std::time::Duration;

use async_trait::async_trait;
use sha2::{Digest, Sha256};
use sqlx::PgConnection;
use usher_events::event::{Event, NewSeats, TicketState};
use usher_events::ids::{BookingId, OpeningId, RefundId, SeatId, Ticket};
use usher_events::ledger::{Cause, Entry, Scan};
use usher_events::plan::Showing;
use usher_events::{queue_events, sale_events, setup_events, writer_events};
use usher_outbound::database::Database;

use super::outcome_rows::{
    CheckInRow, ExchangeRow, PaidRefundRow, PlanAssignmentRow, RefundRow, StatusRow, UndoneCheckInRow,
    UnpaidBookingRow, VenuePaymentRow, WithheldSeatRow,
};
use crate::checkpoints::{Checkpoints, to_bigint};
use crate::json_rows::{execute_with_rows, insert_rows};
use crate::store::{Batch, PositionedEvent};
use crate::tables::{
    BUSY_REPORTING_BATCH_INTERVAL, REPORTING_BATCH_INTERVAL, TableWriteError, Tables, clear_before_replay,
};

const OUTCOME_TABLES: [&str; 8] = [
    "analytics.statuses",
    "analytics.refunds",
    "analytics.check_ins",
    "analytics.halls",
    "analytics.withheld",
    "analytics.unpaid_bookings",
    "analytics.venue_payments",
    "analytics.exchanges",
];

/// The analytics tables of visitor statuses, refunds, exchanges, check-ins, withheld seats and payments at the venue.
/// Cheap to clone.
#[derive(Debug, Clone)]
pub struct PostgresOutcomes {
    checkpoints: Checkpoints,
}

impl PostgresOutcomes {
    /// Uses the tables in the database of `pool`, which must already be migrated.
    pub fn new(pool: impl Into<Database>) -> Self {
        Self { checkpoints: Checkpoints::new(pool.into(), "outcomes") }
    }
}

fn status_label(state: TicketState) -> &'static str {
    match state {
        TicketState::Lobby | TicketState::Waiting => "waiting",
        TicketState::Away => "away",
        TicketState::Admitted => "admitted",
        TicketState::Inside => "inside",
        TicketState::Done => "finished",
        TicketState::Left => "left",
        TicketState::Spent => "timed_out",
    }
}

/// Returns the visitor statuses that an event sets. A join needs no row, because the view treats a missing
/// status as `waiting`.
fn status_changes(event: &Event) -> Vec<(Ticket, &'static str)> {
    let all = |tickets: &[Ticket], status| tickets.iter().map(|ticket| (*ticket, status)).collect::<Vec<_>>();
    match event {
        Event::TicketMoved(event) => vec![(event.to, status_label(event.state))],
        Event::VisitorsWentAway(event) => all(&event.tickets, "away"),
        Event::VisitorsReturned(event) => all(&event.tickets, "waiting"),
        Event::VisitorWaitlisted(event) => vec![(event.ticket, "waitlisted")],
        Event::VisitorsRequeued(event) => {
            [all(&event.waiting, "waiting"), all(&event.waitlisted, "waitlisted")].concat()
        }
        Event::TicketsAbandoned(event) => all(&event.tickets, "away"),
        Event::VisitorsAdmitted(event) => event.admitted.iter().map(|one| (one.ticket, "admitted")).collect(),
        Event::VenueWaitStarted(event) => vec![(event.ticket, "away")],
        Event::VenueWaitStopped(event) => vec![(event.ticket, "waiting")],
        Event::VisitorsCalled(event) => event.called.iter().map(|one| (one.ticket, "admitted")).collect(),
        Event::CallsEnded(event) => {
            let waiting_again = event.calls.iter().filter(|call| call.outcome.resumes_wait());
            waiting_again.map(|call| (call.ticket, "away")).collect()
        }
        Event::AdmissionsExpired(event) => [all(&event.away, "missed"), all(&event.spent, "missed")].concat(),
        Event::VisitorEntered(event) => vec![(event.ticket, "inside")],
        Event::VisitorLeft(event) => vec![(event.ticket, status_label(event.state))],
        Event::VisitsEnded(event) => {
            event.visits.iter().map(|it| (it.ticket, status_label(it.state))).collect()
        }
        Event::TicketsRemoved(event) => event.visits.iter().map(|visit| (visit.ticket, "removed")).collect(),
        Event::BookingConfirmed(event) if event.visit_ended => vec![(event.ticket, "finished")],
        setup_events!() | queue_events!() | sale_events!() | writer_events!() => Vec::new(),
    }
}

/// Returns the showings to which an event assigns a plan, and whether their seat states are reset.
fn plan_assignments(event: &Event) -> Vec<(&Showing, bool)> {
    match event {
        Event::OpeningScheduled(event) => event.showings.iter().map(|showing| (showing, true)).collect(),
        Event::ShowingAdded(event) => vec![(&event.showing, true)],
        Event::HallChanged(event) => vec![(&event.showing, event.fresh)],
        Event::ShowingsChanged(event) => {
            let seats = event.showings.iter().filter_map(|it| Some((it, *event.seats.get(&it.showing)?)));
            seats.map(|(showing, seats)| (showing, seats != NewSeats::Kept)).collect()
        }
        setup_events!() | queue_events!() | sale_events!() | writer_events!() => Vec::new(),
    }
}

/// A booking that moved from the `vacated` seats to the `taken` ones.
struct BookingMove<'a> {
    opening: &'a OpeningId,
    booking: BookingId,
    at_offset: i64,
    vacated: &'a [SeatId],
    taken: &'a [SeatId],
}

/// The rows that one batch adds, and its changes to earlier rows.
#[derive(Default)]
struct OutcomeRows<'a> {
    status_changes: HashMap<(&'a OpeningId, Ticket), StatusRow<'a>>,
    refunds: Vec<RefundRow<'a>>,
    exchanges: Vec<ExchangeRow<'a>>,
    check_ins: Vec<CheckInRow<'a>>,
    plan_assignments: Vec<PlanAssignmentRow<'a>>,
    withheld_seats: Vec<WithheldSeatRow<'a>>,
    unpaid_bookings: Vec<UnpaidBookingRow<'a>>,
    paid_bookings: Vec<VenuePaymentRow<'a>>,
    /// Each refund's last outcome, because one statement cannot update a row twice.
    paid_refunds: HashMap<(&'a OpeningId, RefundId), PaidRefundRow<'a>>,
    undone_check_ins: Vec<UndoneCheckInRow<'a>>,
    booking_moves: Vec<BookingMove<'a>>,
}

impl<'a> OutcomeRows<'a> {
    fn add(&mut self, located: &'a PositionedEvent) {
        let opening = &located.opening;
        let at_offset = to_bigint(located.offset);
        let at = located.event.at();

        for (ticket, status) in status_changes(&located.event) {
            let row = StatusRow { opening, ticket: format!("\\x{ticket}"), status, at };
            self.status_changes.insert((opening, ticket), row);
        }
        for (Showing { showing, plan, .. }, fresh) in plan_assignments(&located.event) {
            self.plan_assignments.push(PlanAssignmentRow { opening, showing, at_offset, plan, fresh });
        }
        if let Event::SeatsBlocked(event) = &*located.event {
            let showing = &event.showing;
            let withheld = event.seats.iter().filter(|_| event.until.is_some()).map(|seat| (seat, true));
            for (seat, withheld) in withheld.chain(event.kept.iter().map(|seat| (seat, false))) {
                self.withheld_seats.push(WithheldSeatRow { opening, showing, seat, at_offset, withheld });
            }
        }

        let mut vacated: &[SeatId] = &[];
        for entry in located.ledger() {
            self.add_entry(located, &entry, vacated);
            self.exchanges.extend(ExchangeRow::from_entry(opening, at, &entry));
            vacated = entry.seats;
        }
    }

    /// Adds the row of a ledger entry for a booking, payment, refund, check-in or move. For a move, `vacated` holds the
    /// seats that the booking left.
    fn add_entry(&mut self, located: &'a PositionedEvent, entry: &Entry<'a>, vacated: &'a [SeatId]) {
        let Entry { booking: Some(booking), hold, seats, fares, .. } = *entry else { return };
        let opening = &located.opening;
        let at_offset = to_bigint(located.offset);
        let at = located.event.at();
        let seats_left = entry.refund.map(|refund| refund.seats_left);
        let refund = |reason| {
            Some(RefundRow {
                opening,
                booking,
                seats_left: seats_left?,
                at_offset,
                at,
                hold,
                reason,
                seats,
                fares,
            })
        };

        match entry.cause {
            Cause::Booked { .. } if located.by_visitor => {
                self.unpaid_bookings.push(UnpaidBookingRow { opening, booking });
            }
            Cause::Paid(_) => {
                let at = located.metadata().money_moved_at(at);
                self.paid_bookings.push(VenuePaymentRow { opening, booking, at });
            }
            Cause::Cancelled => self.refunds.extend(refund(None)),
            Cause::Unbooked(reason) => self.refunds.extend(refund(Some(reason))),
            Cause::Refunded | Cause::RefundFailed { .. } => {
                let paid_at = (entry.cause == Cause::Refunded).then_some(at);
                let row =
                    |id: RefundId| PaidRefundRow { opening, booking, seats_left: id.seats_left, paid_at };
                self.paid_refunds.extend(entry.refund.map(|id| ((opening, id), row(id))));
            }
            Cause::CheckedIn(Scan { check_in, door, at: entered_at }) => {
                let door =
                    Vec::from_iter(Sha256::digest(door).iter().map(|byte| format!("{byte:02x}"))).concat();
                self.check_ins.push(CheckInRow {
                    opening,
                    booking,
                    at_offset,
                    at,
                    check_in,
                    door,
                    seats,
                    entered_at,
                });
            }
            Cause::CheckInUndone(Scan { check_in, .. }) => {
                self.undone_check_ins.push(UndoneCheckInRow {
                    opening,
                    booking,
                    check_in,
                    at_offset,
                    undone_at: at,
                });
            }
            Cause::MovedTo => {
                self.booking_moves.push(BookingMove { opening, booking, at_offset, vacated, taken: seats });
            }
            _ => {}
        }
    }

    async fn write(self, connection: &mut PgConnection, partition: i32) -> Result<(), sqlx::Error> {
        // Insert first, because the batch may also update the rows that it adds.
        let statuses = Vec::from_iter(self.status_changes.into_values());
        insert_rows(connection, partition, &statuses, REPLACE_STATUS).await?;
        insert_rows(connection, partition, &self.refunds, "DO NOTHING").await?;
        insert_rows(connection, partition, &self.exchanges, "DO NOTHING").await?;
        insert_rows(connection, partition, &self.check_ins, "DO NOTHING").await?;
        insert_rows(connection, partition, &self.plan_assignments, "DO NOTHING").await?;
        insert_rows(connection, partition, &self.withheld_seats, "DO NOTHING").await?;
        insert_rows(connection, partition, &self.unpaid_bookings, "DO NOTHING").await?;
        insert_rows(connection, partition, &self.paid_bookings, REPLACE_PAYMENT).await?;

        execute_with_rows(connection, &self.paid_bookings, MARK_BOOKINGS_PAID_SQL).await?;
        let paid_refunds = Vec::from_iter(self.paid_refunds.into_values());
        execute_with_rows(connection, &paid_refunds, MARK_REFUNDS_PAID_SQL).await?;
        execute_with_rows(connection, &self.undone_check_ins, UNDO_CHECK_INS_SQL).await?;

        // Apply moves one at a time, because a booking may move twice in a batch.
        for moved in self.booking_moves {
            let update = sqlx::query(MOVE_CHECK_INS_SQL)
                .bind(moved.opening.as_str())
                .bind(moved.booking.0)
                .bind(moved.at_offset)
                .bind(Vec::from_iter(moved.vacated.iter().map(SeatId::as_str)))
                .bind(Vec::from_iter(moved.taken.iter().map(SeatId::as_str)));
            update.execute(&mut *connection).await?;
        }
        Ok(())
    }
}

const REPLACE_STATUS: &str = "(opening, ticket) DO UPDATE SET status = excluded.status, at = excluded.at";

const REPLACE_PAYMENT: &str = "(opening, booking) DO UPDATE SET at = excluded.at";

const MARK_BOOKINGS_PAID_SQL: &str = "
    DELETE FROM analytics.unpaid_bookings known USING given
    WHERE (known.opening, known.booking) = (given.opening, given.booking)";

const MARK_REFUNDS_PAID_SQL: &str = "
    UPDATE analytics.refunds SET paid_at = given.paid_at FROM given
    WHERE (refunds.opening, refunds.booking, refunds.seats_left) = (given.opening, given.booking, given.seats_left)";

const UNDO_CHECK_INS_SQL: &str = "
    UPDATE analytics.check_ins known SET undone_at = given.undone_at FROM given
    WHERE (known.opening, known.booking, known.check_in) = (given.opening, given.booking, given.check_in)
          AND known.at_offset < given.at_offset AND known.undone_at IS NULL";

/// Transfers check-ins to the new seats when a booking is moved.
const MOVE_CHECK_INS_SQL: &str = "
    UPDATE analytics.check_ins
    SET seats = ARRAY(SELECT coalesce(($5::text[])[array_position($4::text[], seat)], seat) FROM unnest(seats) seat)
    WHERE opening = $1 AND booking = $2 AND at_offset < $3";

#[async_trait]
impl Tables for PostgresOutcomes {
    const STEP_INTERVAL: Duration = REPORTING_BATCH_INTERVAL;
    const BUSY_STEP_INTERVAL: Duration = BUSY_REPORTING_BATCH_INTERVAL;
    const IGNORED_EVENTS: &'static [&'static str] = &["VisitorJoined"];

    fn checkpoints(&self) -> &Checkpoints {
        &self.checkpoints
    }

    async fn write_in_transaction(
        &self,
        connection: &mut PgConnection,
        batch: &Batch,
    ) -> Result<(), TableWriteError> {
        let partition = batch.partition.cast_signed();
        clear_before_replay(connection, batch, &OUTCOME_TABLES).await?;

        let mut rows = OutcomeRows::default();
        batch.events.iter().for_each(|located| rows.add(located));
        rows.write(connection, partition).await?;

        let mark = "INSERT INTO analytics.outcome_marks (partition, position) VALUES ($1, $2)
                    ON CONFLICT (partition) DO UPDATE SET position = excluded.position";
        sqlx::query(mark).bind(partition).bind(to_bigint(batch.to.position)).execute(connection).await?;
        Ok(())
    }
}
