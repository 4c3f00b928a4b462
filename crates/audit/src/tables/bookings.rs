//! Builds the tables of bookings, refunds and check-ins.

use std::collections::{BTreeSet, HashMap};

use usher_events::ids::{BookingId, RefundId, SeatId};
use usher_events::plan::Money;
use usher_events::till::SaleFacts;
use usher_events::time::Timestamp;

use super::ColumnType::{List, Text, Time, Whole, Yes};
use super::ledger_details::{CheckIn, RefundCause};
use super::{Cell, Row, Table, TableSource};
use crate::formatting::api_name;
use crate::history::{Booking, History, Hold};

/// Returns the ticket of the visitor or sales channel that made `hold`, or NULL for the house.
pub(super) fn ticket_cell(history: &History, hold: &Hold) -> Cell {
    let visitor = hold.visitor.and_then(|at| history.visitors.get(at as usize));
    visitor.map(|visitor| &visitor.ticket).or(hold.channel.as_deref()).map(ToString::to_string).into()
}

pub(super) fn channels_table(history: &History) -> Table<'_> {
    let tickets: BTreeSet<_> =
        history.sales.holds.iter().filter_map(|hold| hold.channel.as_deref()).collect();
    let rows = tickets.into_iter().map(|ticket| vec![ticket.channel().into(), ticket.to_string().into()]);
    Table::new(history, "channels_v1", &[("channel", Text), ("ticket", Text)], rows)
}

/// Returns the cells for the columns `showing`, `hold` and `ticket`.
pub(super) fn hold_cells(history: &History, hold: &Hold) -> Row {
    vec![
        history.halls.showing_at(hold.showing).map(|shown| shown.showing.showing.as_str()).into(),
        hold.id.to_string().into(),
        ticket_cell(history, hold),
    ]
}

/// Returns the cells for the columns `currency` and `amount`.
fn money_cells(money: Option<Money>) -> [Cell; 2] {
    let amount = money.as_ref().map(|money| money.amount);
    [money.map(|money| money.currency).into(), amount.into()]
}

/// The numbers of booked and checked-in seats in one showing.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct GuestCounts {
    pub(super) sold: usize,
    pub(super) house_booked: usize,
    pub(super) checked_in: usize,
}

impl TableSource {
    /// Returns a booking's current seats, sorted by id.
    pub(super) fn booked_seat_ids(&self, booking: &Booking) -> Vec<SeatId> {
        let showing = self.history.sales.hold_by_index(booking.hold).showing;
        let seats = booking.booked_seats().filter_map(|seat| self.history.halls.seat(showing, seat));
        let mut seats: Vec<SeatId> = seats.cloned().collect();
        seats.sort_unstable();
        seats
    }

    fn valid_check_ins(&self, booking: &Booking) -> impl Iterator<Item = &CheckIn> {
        self.ledger_details.check_ins_of(&booking.id).iter().filter(|check_in| check_in.undone_at.is_none())
    }

    /// Returns the first check-in time of the guest in `seat`, which is one of the booking's current seats.
    pub(super) fn checked_in_at(&self, booking: &Booking, seat: &SeatId) -> Option<Timestamp> {
        let of_seat =
            self.valid_check_ins(booking).filter(|it| it.seats.is_empty() || it.seats.contains(seat));
        of_seat.map(|check_in| check_in.entered_at).min()
    }

    /// How many of a booking's `seats` are checked in.
    fn checked_in_count(&self, booking: &Booking, seats: &[SeatId]) -> usize {
        seats.iter().filter_map(|seat| self.checked_in_at(booking, seat)).count()
    }

    /// Returns the guest counts of each showing, by showing index.
    pub(super) fn guest_counts(&self) -> Vec<GuestCounts> {
        let mut all = vec![GuestCounts::default(); self.history.halls.showings.len()];
        for booking in &self.history.sales.bookings {
            let hold = self.history.sales.hold_by_index(booking.hold);
            let seats = self.booked_seat_ids(booking);
            let guests = &mut all[hold.showing as usize];
            *if hold.is_house() { &mut guests.house_booked } else { &mut guests.sold } += seats.len();
            guests.checked_in += self.checked_in_count(booking, &seats);
        }
        all
    }
}

pub(super) fn bookings_table(source: &TableSource) -> Table<'_> {
    let history = &source.history;
    let guests = source.guest_counts();
    let row = move |booking: &Booking| {
        let hold = history.sales.hold_by_index(booking.hold);
        let seats = source.booked_seat_ids(booking);
        let checked_in = source.checked_in_count(booking, &seats);
        let in_plan = |seat: &SeatId| history.halls.showing_at(hold.showing)?.hall.plan_price(seat);

        let mut row = hold_cells(history, hold);
        row.extend([
            booking.id.to_string().into(),
            booking.when.at.into(),
            booking.late.into(),
            Cell::List(seats.iter().map(ToString::to_string).collect()),
            seats.len().into(),
            booking.seats.len().saturating_sub(seats.len()).into(),
        ]);
        row.extend(money_cells(booking.fares.total(&seats, in_plan)));
        row.extend([
            checked_in.into(),
            source.valid_check_ins(booking).map(|check_in| check_in.entered_at).min().into(),
            (guests[hold.showing as usize].checked_in > 0).then(|| seats.len() - checked_in).into(),
        ]);
        row
    };

    let columns = &[
        ("showing", Text),
        ("hold", Text),
        ("ticket", Text),
        ("booking", Text),
        ("booked_at", Time),
        ("late", Yes),
        ("seats", List),
        ("booked", Whole),
        ("cancelled", Whole),
        ("currency", Text),
        ("amount", Whole),
        ("checked_in", Whole),
        ("checked_in_at", Time),
        ("no_shows", Whole),
    ];
    Table::new(history, "bookings_v1", columns, history.sales.bookings.iter().map(row))
}

pub(super) fn refunds_table(source: &TableSource) -> Table<'_> {
    let TableSource { history, ledger_details, .. } = source;
    let cancelled = history.sales.bookings.iter().filter(|booking| !booking.cancelled.is_empty());
    let holds: HashMap<BookingId, u32> = cancelled.map(|booking| (booking.id, booking.hold)).collect();

    let row = move |(refund, due_at, reason): &(RefundId, Timestamp, RefundCause)| {
        let booked = || holds.get(&refund.booking).map(|hold| history.sales.hold_by_index(*hold));
        let (hold, booking, reason) = match reason {
            RefundCause::Cancelled => (booked()?, Some(refund.booking), "cancelled".to_owned()),
            RefundCause::ShowingCancelled => {
                (booked()?, Some(refund.booking), "showing-cancelled".to_owned())
            }
            RefundCause::Unbooked(hold, reason) => (
                history.sales.hold(hold)?,
                None,
                reason.as_ref().map_or_else(|| "showing-cancelled".to_owned(), api_name),
            ),
        };

        let mut row = hold_cells(history, hold);
        row.extend([booking.map(|id| id.to_string()).into(), refund.to_string().into(), reason.into()]);
        row.extend(money_cells(history.sales.owed.get(refund).and_then(|owed| owed.amount.clone())));
        row.extend([(*due_at).into(), ledger_details.refund_paid_at.get(refund).copied().into()]);
        row.push(history.refunded_payment(*refund).map(|payment| api_name(&payment.place)).into());
        Some(row)
    };

    let columns = &[
        ("showing", Text),
        ("hold", Text),
        ("ticket", Text),
        ("booking", Text),
        ("refund", Text),
        ("reason", Text),
        ("currency", Text),
        ("amount", Whole),
        ("due_at", Time),
        ("paid_at", Time),
        ("payment_place", Text),
    ];
    Table::new(history, "refunds_v2", columns, ledger_details.refunds.iter().filter_map(row))
}

fn check_in_row(history: &History, booking: &Booking, check_in: &CheckIn) -> Row {
    let earlier = booking.cancelled.iter().filter(|it| it.when.offset < check_in.recorded_at.offset);
    let booked = booking.seats.len().saturating_sub(earlier.map(|cancelled| cancelled.seats.len()).sum());
    let mut row = hold_cells(history, history.sales.hold_by_index(booking.hold));
    row.extend([
        booking.id.to_string().into(),
        check_in.id.to_string().into(),
        check_in.door_number.into(),
        if check_in.seats.is_empty() { booked } else { check_in.seats.len() }.into(),
        check_in.entered_at.into(),
        check_in.recorded_at.at.into(),
        check_in.undone_at.into(),
    ]);
    row
}

pub(super) fn check_ins_table(source: &TableSource) -> Table<'_> {
    let TableSource { history, ledger_details, .. } = source;
    let rows = history.sales.bookings.iter().flat_map(move |booking| {
        ledger_details
            .check_ins_of(&booking.id)
            .iter()
            .map(move |known| check_in_row(history, booking, known))
    });
    let columns = &[
        ("showing", Text),
        ("hold", Text),
        ("ticket", Text),
        ("booking", Text),
        ("check_in", Text),
        ("door", Whole),
        ("guests", Whole),
        ("entered_at", Time),
        ("recorded_at", Time),
        ("undone_at", Time),
    ];
    Table::new(history, "check_ins_v1", columns, rows)
}
