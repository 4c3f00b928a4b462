//! The staff list of bookings and their check-ins.

use std::cmp::Ordering;

use serde::{Deserialize, Serialize};
use usher_events::event::ExchangeLink;
use usher_events::halls::ShownNames;
use usher_events::ids::{BookingId, CheckInId, OpeningId, PaymentReference, SeatId, ShowingId, Ticket};
use usher_events::plan::Money;
use usher_events::reference::{BookingReference, InvalidReference};
use usher_events::states::BookingState;
use usher_events::time::{Timestamp, rfc3339};
use usher_http::auth::Right;
use usher_log::record::Offset;
use usher_projector::booking::{
    BookingFilter, BookingOrder, BookingView, CheckIn, CheckInFilter, CommonFilter, PaymentFilter,
};
use usher_projector::directory::BookingSearch;
use usher_projector::page::{Page, Paging};
use usher_projector::store::{AsOf, ViewError};
use utoipa::{IntoParams, ToSchema};

use super::seat_details::PricedSeats;
use super::settlement::BookingSettlement;
use super::{AddNames, Column, EXPORT_PAGE_SIZE, LastChange, ListedShowings, PageResult, StaffList, cursor};
use crate::staff::spreadsheet::{DecimalSeparator, format_amount, format_cell, format_time_cell};
use crate::state::QueryState;

/// Booking filters.
#[derive(Debug, Default, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct BookingList {
    /// Filter by showing
    #[param(value_type = Option<String>)]
    showing: Option<ShowingId>,
    /// Filter by queue ticket; all zeros selects the house
    #[param(value_type = Option<String>)]
    ticket: Option<Ticket>,
    /// Filter by seat id
    #[param(value_type = Option<String>)]
    seat: Option<SeatId>,
    /// Filter by state
    state: Option<BookingState>,
    /// Filter by payment reference
    #[param(value_type = Option<String>)]
    payment_reference: Option<PaymentReference>,
    /// Filter by booking reference, as typed by a user
    #[param(value_type = Option<String>)]
    reference: Option<ReferenceParam>,
    /// Filter by whether the booking was checked in: `yes`, `no` or `twice`
    #[param(value_type = Option<String>)]
    checked_in: Option<CheckInFilter>,
    /// If `true`, list only the bookings with an amount due at the venue
    unpaid: Option<bool>,
    /// The order of the rows: `id` (the default), or `newest` for the latest `booked_at` first. Not with `changed_after`
    #[serde(default)]
    #[param(value_type = Option<String>)]
    order: BookingOrder,
    /// Replaces `payment_reference` in a search.
    #[serde(skip)]
    #[param(ignore)]
    searched_payment: Option<PaymentFilter>,
}

/// A booking in a list.
#[derive(Serialize, ToSchema)]
pub(crate) struct ListedBooking {
    #[schema(value_type = uuid::Uuid)]
    booking: BookingId,
    /// Human-readable booking reference.
    #[schema(required = true, example = "K7M-4QXA")]
    reference: Option<String>,
    /// The booking's state.
    state: BookingState,
    #[serde(flatten)]
    seated: PricedSeats,
    #[schema(value_type = String, example = "payment-4711")]
    payment_reference: PaymentReference,
    /// The owner's queue ticket; all zeros for the house.
    #[schema(value_type = String, example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")]
    ticket: Ticket,
    /// The sales channel that made the sale. Omitted for other sales.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "kiosk-1")]
    channel: Option<String>,
    #[serde(skip)]
    changed: Offset,
    /// Whether the payment arrived after the hold expired.
    late: bool,
    /// When the booking was made. Null if an older release stored it without the time.
    #[serde(with = "rfc3339::option")]
    #[schema(value_type = Option<String>, format = DateTime, required = true, example = "2026-03-01T11:15:00Z")]
    booked_at: Option<Timestamp>,
    /// The amount to pay at the venue. Omitted if nothing is due.
    #[serde(skip_serializing_if = "Option::is_none")]
    due: Option<Money>,
    /// When staff took the payment at the venue. Omitted if they have not.
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, example = "2026-03-02T09:40:00Z")]
    paid_at: Option<Timestamp>,
    #[serde(flatten)]
    settlement: BookingSettlement,
    /// The booking's check-ins. A seat that appears in more than one was checked in twice.
    check_ins: Vec<CheckInDocument>,
    /// The booking's earlier references, if its door code was replaced. Doors must refuse them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false, example = json!(["C4R-7TWE"]))]
    former_references: Vec<String>,
}

impl ListedBooking {
    /// Returns the booking with the id of `search`, or its current or former reference, if it belongs to one of `showings`.
    pub(crate) async fn find(
        state: &QueryState,
        opening: &OpeningId,
        showings: ListedShowings<'_>,
        search: &BookingSearch,
    ) -> Result<Option<Self>, ViewError> {
        let partition = state.partition_of(opening);
        let read_page = || async {
            let found = match (search.booking, &search.reference) {
                (Some(booking), _) => state.bookings.booking(opening, partition, booking).await?,
                (None, Some(reference)) => {
                    state.bookings.booking_called(opening, partition, reference).await?
                }
                (None, None) => AsOf { position: 0, takeover: None, value: None },
            };
            let is_listed = |view: &BookingView| showings.is_none_or(|it| it.contains(&view.showing));
            Ok(found.map(|view| Page { rows: Vec::from_iter(view.filter(is_listed)), total: None }))
        };
        Ok(Self::with_seats(state, opening, None, read_page).await?.value.rows.pop())
    }

    async fn with_seats<Read: Future<Output = PageResult<BookingView>>>(
        state: &QueryState,
        opening: &OpeningId,
        only: Option<&ShowingId>,
        read_page: impl Fn() -> Read,
    ) -> PageResult<Self> {
        let row = |view, seated, _| Self::new(view, seated);
        state
            .with_priced_seats(
                opening,
                only,
                read_page,
                |view| (&view.showing, &view.seats, &view.fares, None),
                row,
            )
            .await
    }

    fn new(view: BookingView, seated: PricedSeats) -> Self {
        let due = view.amount_due(&seated.places);
        let settlement = BookingSettlement::new(&view);
        let BookingView { booking, reference, state, payment_reference, ticket, late, booked_at, .. } = view;
        let former_references = view.former_references;
        let check_ins = view.check_ins.into_iter().map(Into::into).collect();
        Self {
            booking,
            reference,
            state,
            seated,
            payment_reference,
            ticket,
            channel: ticket.channel(),
            changed: view.changed,
            late,
            booked_at,
            due,
            paid_at: view.paid_at,
            settlement,
            check_ins,
            former_references,
        }
    }

    /// Returns `reference` as tickets print it, if the booking had it before its ticket was reissued.
    pub(crate) fn former_reference(&self, reference: &BookingReference) -> Option<String> {
        Some(reference.to_string()).filter(|reference| self.former_references.contains(reference))
    }

    /// Formats the difference of the exchange that made the booking, if it has this `sign`. Each sign has its own column,
    /// because a cell that starts with a minus is escaped as a formula.
    fn difference_cell(&self, sign: Ordering, decimal: DecimalSeparator) -> String {
        let difference = self.settlement.exchanged_from.as_ref().and_then(|old| old.difference.as_ref());
        let difference = difference.filter(|difference| difference.amount.cmp(&0) == sign);
        difference.map(|difference| format_amount(&difference.magnitude(), decimal)).unwrap_or_default()
    }

    /// Returns the earliest check-in by time, since an offline door may report its check-ins late.
    fn first_check_in(&self) -> Option<&CheckInDocument> {
        self.check_ins.iter().min_by_key(|check_in| check_in.at)
    }
}

/// A check-in.
#[derive(Serialize, ToSchema)]
#[schema(as = CameInDocument)]
pub(crate) struct CheckInDocument {
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-02T09:41:07Z")]
    at: Timestamp,
    #[schema(example = "door-1")]
    door: String,
    /// The check-in's id, which is needed to undo it. Missing if an older release stored it without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<uuid::Uuid>)]
    check_in: Option<CheckInId>,
    /// The seats that were checked in; empty for the whole booking.
    #[schema(value_type = Vec<String>, example = json!(["G7"]))]
    seats: Vec<SeatId>,
}

impl From<CheckIn> for CheckInDocument {
    fn from(CheckIn { at, door, check_in, seats }: CheckIn) -> Self {
        Self { at, door, check_in, seats }
    }
}

/// A booking reference parsed from user input.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(try_from = "String")]
struct ReferenceParam(BookingReference);

impl TryFrom<String> for ReferenceParam {
    type Error = InvalidReference;

    fn try_from(text: String) -> Result<Self, InvalidReference> {
        text.parse().map(Self)
    }
}

impl BookingList {
    pub(crate) fn for_payment(payment: PaymentFilter) -> Self {
        Self { searched_payment: Some(payment), ..Self::default() }
    }

    /// Returns a filter for the booking that has this seat.
    pub(crate) fn for_seat(showing: &ShowingId, seat: &SeatId) -> Self {
        Self { showing: Some(showing.clone()), seat: Some(seat.clone()), ..Self::default() }
    }

    async fn read_view_page(
        &self,
        state: &QueryState,
        opening: &OpeningId,
        showings: ListedShowings<'_>,
        paging: Paging<BookingId>,
    ) -> PageResult<ListedBooking> {
        let about = CommonFilter {
            showing: self.showing.clone(),
            showings: showings.cloned(),
            ticket: self.ticket,
            seat: self.seat.clone(),
        };
        let filter = BookingFilter {
            about,
            state: self.state,
            payment_reference: self
                .payment_reference
                .clone()
                .map(PaymentFilter::exact)
                .or(self.searched_payment.clone()),
            reference: self.reference.map(|typed| typed.0),
            checked_in: self.checked_in,
            only_unpaid: self.unpaid == Some(true),
            order: self.order,
        };

        let partition = state.partition_of(opening);
        let read_page = || state.bookings.bookings(opening, partition, &filter, paging);
        ListedBooking::with_seats(state, opening, self.showing.as_ref(), read_page).await
    }

    /// Reads a page of bookings that have an amount due. The view has no prices, so its unpaid bookings include free
    /// ones, which are dropped here. Reading stops when the page is full, except for the first page, which reads all
    /// unpaid bookings to count the total.
    async fn read_page_with_amounts_due(
        &self,
        state: &QueryState,
        opening: &OpeningId,
        showings: ListedShowings<'_>,
        paging: Paging<BookingId>,
    ) -> PageResult<ListedBooking> {
        let mut page = Page { rows: Vec::new(), total: paging.behind.is_none().then_some(0) };
        let mut part = Paging { limit: EXPORT_PAGE_SIZE, ..paging };
        let mut first_read = self.read_view_page(state, opening, showings, part).await?;
        let mut read = Page { rows: std::mem::take(&mut first_read.value.rows), total: None };
        loop {
            let next = cursor::next::<Self>(&read, part);
            read.rows.retain(|row| row.due.is_some());
            page.total = page.total.map(|total| total + read.rows.len() as u64);
            read.rows.truncate(paging.limit - page.rows.len());
            page.rows.append(&mut read.rows);
            match next.filter(|_| page.total.is_some() || page.rows.len() < paging.limit) {
                Some(next) => part = next,
                None => return Ok(first_read.map(|_| page)),
            }
            read = self.read_view_page(state, opening, showings, part).await?.value;
        }
    }
}

fn link_cell(link: Option<&ExchangeLink>) -> String {
    link.map(|link| format!("{}/{}", link.opening, link.booking)).unwrap_or_default()
}

fn add_hall_name(ListedBooking { seated, .. }: &mut ListedBooking, names: &ShownNames) {
    seated.hall_name = names.hall(seated.venue.as_deref(), &seated.hall).map(str::to_owned);
}

impl StaffList for BookingList {
    type Id = BookingId;
    type Row = ListedBooking;
    const FILE_STEM: &'static str = "bookings";
    const COLUMNS: &'static [Column<ListedBooking>] = &[
        ("reference", |row, _| format_cell(&row.reference)),
        ("seats", |row, _| row.seated.seat_labels()),
        ("showing", |row, _| format_cell(&row.seated.showing)),
        ("title", |row, _| row.seated.title.clone()),
        ("state", |row, _| format_cell(&row.state)),
        ("payment_reference", |row, _| format_cell(&row.payment_reference)),
        ("booking", |row, _| format_cell(&row.booking)),
        ("amount", |row, decimal| row.seated.amount_cell(decimal)),
        ("currency", |row, _| row.seated.currency()),
        ("booked_at", |row, _| format_time_cell(row.booked_at)),
        ("check_ins", |row, _| format_cell(&row.check_ins.len())),
        ("checked_in_at", |row, _| format_time_cell(row.first_check_in().map(|first| first.at))),
        ("door", |row, _| format_cell(&row.first_check_in().map(|first| &first.door))),
        ("ticket_types", |row, _| row.seated.ticket_types()),
        ("channel", |row, _| format_cell(&row.channel)),
        ("due", |row, decimal| row.due.as_ref().map(|due| format_amount(due, decimal)).unwrap_or_default()),
        ("paid_at", |row, _| format_time_cell(row.paid_at)),
        ("hall", |row, _| row.seated.hall.clone()),
        ("method", |row, _| format_cell(&row.settlement.method)),
        ("exchanged_for", |row, _| link_cell(row.settlement.exchanged_for.as_deref())),
        ("credit", |row, decimal| {
            let credit = row.settlement.exchanged_for.as_ref().and_then(|new| new.credit.as_ref());
            credit.map(|credit| format_amount(credit, decimal)).unwrap_or_default()
        }),
        ("exchanged_from", |row, _| link_cell(row.settlement.exchanged_from.as_deref())),
        ("difference_taken", |row, decimal| row.difference_cell(Ordering::Greater, decimal)),
        ("difference_paid_out", |row, decimal| row.difference_cell(Ordering::Less, decimal)),
        ("hall_name", |row, _| row.seated.hall_name.as_ref().unwrap_or(&row.seated.hall).clone()),
    ];
    const ADD_NAMES: Option<AddNames<ListedBooking>> = Some(add_hall_name);
    const LAST_CHANGE: Option<LastChange<ListedBooking>> = Some(|row| row.changed);
    const RIGHT_BY_VENUE: Option<Right> = Some(Right::Guests);

    async fn read_page(
        &self,
        state: &QueryState,
        opening: &OpeningId,
        showings: ListedShowings<'_>,
        paging: Paging<BookingId>,
    ) -> PageResult<ListedBooking> {
        match self.unpaid {
            Some(true) => self.read_page_with_amounts_due(state, opening, showings, paging).await,
            Some(false) | None => self.read_view_page(state, opening, showings, paging).await,
        }
    }

    fn hide_staff_details(row: &mut ListedBooking) {
        row.settlement.hide_staff_details();
    }

    fn owner_filter(&mut self) -> Option<&mut Option<Ticket>> {
        Some(&mut self.ticket)
    }

    fn showing_filter(&self) -> Option<&ShowingId> {
        self.showing.as_ref()
    }

    fn is_lookup(&self) -> bool {
        self.reference.is_some() || self.payment_reference.is_some()
    }

    fn has_own_order(&self) -> bool {
        self.order != BookingOrder::Id
    }

    fn row_id(row: &ListedBooking) -> BookingId {
        row.booking
    }
}
