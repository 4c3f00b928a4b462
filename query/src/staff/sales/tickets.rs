//! Booked seats and their value, by ticket type, by who sold them and by whether they are paid for.

use std::collections::BTreeMap;

use jiff::civil::Date;
use serde::Serialize;
use usher_events::calendar::business_day_at;
use usher_events::ids::Ticket;
use usher_events::plan::{Money, Showing, Titles};
use usher_events::takings::TakingsPart;
use usher_projector::booking::{BookedSeats, NamedHall};
use utoipa::ToSchema;

use super::figures::add_money;
use super::takings::{Payment, Takings};

/// A number of booked seats and their value. Cancelled seats do not count.
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
pub(crate) struct Subtotal {
    /// Number of booked seats, including those without a price.
    #[schema(example = 64)]
    pub(crate) tickets: u64,
    /// The seats' value by currency: the amounts reported as paid or, without those, the seats' prices.
    pub(crate) amount: Vec<Money>,
}

impl Subtotal {
    pub(super) fn add(&mut self, tickets: u64, amount: &[Money]) {
        self.tickets += tickets;
        add_money(&mut self.amount, amount);
    }

    pub(crate) fn add_subtotal(&mut self, other: &Self) {
        self.add(other.tickets, &other.amount);
    }
}

/// The seats that visitors, staff and sales channels have booked. `tickets` and `amount` include seats whose price was
/// never collected, which `takings.revenue` leaves out.
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
pub(crate) struct TicketFigures {
    #[serde(flatten)]
    pub(crate) all: Subtotal,
    /// The booked seats that staff and sales channels sold.
    pub(crate) box_office: Subtotal,
    /// The part of `box_office` that staff sold.
    pub(crate) house: Subtotal,
    /// The booked seats that are unpaid: `due` and `never_collected` in `takings`.
    pub(crate) unpaid: Subtotal,
    pub(crate) takings: Takings,
}

impl TicketFigures {
    fn add(&mut self, other: &Self) {
        self.all.add_subtotal(&other.all);
        self.box_office.add_subtotal(&other.box_office);
        self.house.add_subtotal(&other.house);
        self.unpaid.add_subtotal(&other.unpaid);
        self.takings.add(&other.takings);
    }
}

/// The booked seats of one ticket type.
#[derive(Debug, Clone, Serialize, ToSchema)]
pub(crate) struct TicketTypeSales {
    /// The ticket type's name; null for seats that were sold without one.
    #[schema(required = true, example = "Youth")]
    ticket_type: Option<String>,
    /// Translations of the name, if any.
    #[serde(skip_serializing_if = "Titles::is_empty")]
    #[schema(value_type = BTreeMap<String, String>, required = false, example = json!({"ko": "청소년"}))]
    titles: Titles,
    #[serde(flatten)]
    figures: TicketFigures,
}

/// A sales channel's bookings that have not been cancelled.
#[derive(Debug, Default, Serialize, ToSchema)]
pub(crate) struct ChannelSales {
    /// The name of the channel's API key.
    #[schema(example = "kiosk-1")]
    channel: String,
    #[schema(example = 31)]
    bookings: u64,
    /// The number of seats.
    #[schema(example = 64)]
    sold: u64,
    /// The bookings' total by currency. Bookings without an amount are left out.
    revenue: Vec<Money>,
}

impl ChannelSales {
    /// Returns each channel's sales in `showings`, ordered by name.
    pub(crate) fn of<'a>(showings: impl IntoIterator<Item = &'a ShowingTickets>) -> Vec<Self> {
        let mut by_name = BTreeMap::<_, Self>::new();
        for (name, sales) in showings.into_iter().flat_map(|showing| &showing.channels) {
            by_name.entry(name).or_default().add(sales.bookings, sales.sold, &sales.revenue);
        }
        by_name.into_iter().map(|(name, sales)| Self { channel: name.clone(), ..sales }).collect()
    }

    fn add(&mut self, bookings: u64, sold: u64, revenue: &[Money]) {
        self.bookings += bookings;
        self.sold += sold;
        add_money(&mut self.revenue, revenue);
    }
}

/// The key by which sold tickets are counted: a ticket type and a currency.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct TicketKind {
    pub(crate) ticket_type: Option<String>,
    /// `None` for seats without a price.
    pub(crate) currency: Option<String>,
}

/// One showing's booked seats.
#[derive(Debug, Default)]
pub(crate) struct ShowingTickets {
    by_kind: BTreeMap<TicketKind, TicketFigures>,
    /// The translations of each ticket type that has been sold.
    titles: BTreeMap<String, Titles>,
    channels: BTreeMap<String, ChannelSales>,
    /// What staff took at the venue, by the business day of the payment.
    pub(crate) collected_by_day: BTreeMap<Option<Date>, Subtotal>,
}

impl ShowingTickets {
    pub(super) fn count(showing: &Showing, hall: &NamedHall, bookings: &[(BookedSeats, Payment)]) -> Self {
        let mut counted = Self::default();
        bookings.iter().for_each(|(booking, payment)| counted.add_booking(showing, hall, booking, *payment));
        // Visit the showing's ticket types after the plan's, so that the showing's translations override the plan's.
        for it in hall.details.ticket_types.iter().chain(&showing.prices.ticket_types) {
            if counted.by_kind.keys().any(|kind| kind.ticket_type.as_ref() == Some(&it.name)) {
                counted.titles.entry(it.name.clone()).or_default().extend(it.titles.clone());
            }
        }
        counted
    }

    fn add_booking(&mut self, showing: &Showing, hall: &NamedHall, booking: &BookedSeats, payment: Payment) {
        let channel = booking.ticket.channel();
        let is_box_office = booking.ticket.is_reserved();
        let mut whole = Subtotal::default();
        for place in booking.seats.iter().filter_map(|seat| hall.label(seat)) {
            let fare = booking.fares.fare_for(&place);
            let currency = fare.price.as_ref().map(|price| price.currency.clone());
            let figures =
                self.by_kind.entry(TicketKind { ticket_type: fare.ticket_type, currency }).or_default();

            let price = fare.price.as_slice();
            whole.add(1, price);
            figures.all.add(1, price);
            if is_box_office {
                figures.box_office.add(1, price);
            }
            if booking.ticket == Ticket::HOUSE {
                figures.house.add(1, price);
            }

            figures.takings.add_seat(price.first(), payment);
            match payment.part {
                _ if price.iter().all(|price| price.amount == 0) => {}
                TakingsPart::PaidOnline => {}
                TakingsPart::Collected => {
                    let day = payment.at.map(|at| business_day_at(at, showing.time_zone.as_deref()));
                    self.collected_by_day.entry(day).or_default().add(1, price);
                }
                TakingsPart::Due | TakingsPart::NeverCollected => figures.unpaid.add(1, price),
            }
        }

        if let Some(name) = channel {
            self.channels.entry(name).or_default().add(1, whole.tickets, &whole.amount);
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.by_kind.is_empty()
    }

    /// Sums `showings` by ticket type and currency.
    pub(crate) fn sum_by_kind<'a>(
        showings: impl IntoIterator<Item = &'a Self>,
    ) -> BTreeMap<&'a TicketKind, TicketFigures> {
        let mut sums = BTreeMap::<_, TicketFigures>::new();
        for (kind, figures) in showings.into_iter().flat_map(|showing| &showing.by_kind) {
            sums.entry(kind).or_default().add(figures);
        }
        sums
    }
}

/// The booked seats of some showings, in total and by ticket type.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct TicketTotals {
    #[serde(flatten)]
    pub(crate) figures: TicketFigures,
    /// The booked seats by ticket type, ordered by the type's name.
    pub(crate) ticket_types: Vec<TicketTypeSales>,
}

impl TicketTotals {
    pub(crate) fn of<'a>(showings: impl IntoIterator<Item = &'a ShowingTickets>) -> Self {
        let mut figures = TicketFigures::default();
        let mut by_name = BTreeMap::<_, (Titles, TicketFigures)>::new();
        for showing in showings {
            for (TicketKind { ticket_type, .. }, more) in &showing.by_kind {
                let (titles, sum) = by_name.entry(ticket_type).or_default();
                if let Some(translations) = ticket_type.as_ref().and_then(|name| showing.titles.get(name)) {
                    add_missing_titles(titles, translations);
                }
                sum.add(more);
                figures.add(more);
            }
        }
        let ticket_types = by_name.into_iter().map(|(name, (titles, figures))| TicketTypeSales {
            ticket_type: name.clone(),
            titles,
            figures,
        });
        Self { figures, ticket_types: ticket_types.collect() }
    }
}

/// Adds the translations in `more` for the languages that `titles` lacks.
pub(crate) fn add_missing_titles(titles: &mut Titles, more: &Titles) {
    for (language, title) in more {
        if !titles.contains_key(language) {
            titles.insert(language.clone(), title.clone());
        }
    }
}
