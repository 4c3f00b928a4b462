//! Seat counts by state, and the value of the booked seats.

use std::collections::{BTreeMap, HashMap};

use serde::Serialize;
use usher_events::ids::{SeatId, Ticket};
use usher_events::plan::{Money, SeatKind, Showing};
use usher_events::states::SeatState;
use usher_projector::booking::{BookedSeats, GuestCounts, NamedHall, SeatView};
use utoipa::ToSchema;

use super::takings::{Payment, Takings};

/// Seat counts by state, and takings. Every seat is free, kept (reserved for the house), held, booked or
/// blocked.
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
pub(super) struct Figures {
    /// Number of free seats that are on sale.
    #[schema(example = 58)]
    pub(super) free: u64,
    /// Number of free seats that are reserved for the house.
    #[schema(example = 4)]
    kept: u64,
    #[schema(example = 22)]
    pub(super) held: u64,
    /// Number of seats booked by visitors or by the house.
    #[schema(example = 236)]
    pub(super) booked: u64,
    /// Number of blocked seats, including the otherwise free seats of showings that are cancelled or whose sale has ended
    /// for good.
    #[schema(example = 2)]
    blocked: u64,
    /// Number of seats booked by visitors and sales channels. Box office sales are in `house_booked`.
    #[schema(example = 234)]
    sold: u64,
    /// Number of seats booked by staff.
    #[schema(example = 2)]
    house_booked: u64,
    /// Total value of the seats booked by staff, by currency.
    house_value: Vec<Money>,
    takings: Takings,
}

/// Adds `amounts` to `sums`, which has one entry per currency, ordered by its code.
pub(super) fn add_money(sums: &mut Vec<Money>, amounts: &[Money]) {
    for more in amounts {
        match sums.binary_search_by(|sum| sum.currency.cmp(&more.currency)) {
            Ok(at) => sums[at].amount = sums[at].amount.saturating_add(more.amount),
            Err(at) => sums.insert(at, more.clone()),
        }
    }
}

impl Figures {
    pub(super) fn add_figures(mut self, other: &Self) -> Self {
        self.free += other.free;
        self.kept += other.kept;
        self.held += other.held;
        self.booked += other.booked;
        self.blocked += other.blocked;
        self.sold += other.sold;
        self.house_booked += other.house_booked;
        add_money(&mut self.house_value, &other.house_value);
        self.takings.add(&other.takings);
        self
    }

    pub(super) fn block_free_seats(&mut self) {
        self.blocked += std::mem::take(&mut self.free) + std::mem::take(&mut self.kept);
    }

    fn add_booked_seat(&mut self, price: Option<Money>, by_house: bool, payment: Payment) {
        self.takings.add_seat(price.as_ref(), payment);
        self.booked += 1;
        if by_house {
            self.house_booked += 1;
            add_money(&mut self.house_value, price.as_slice());
        } else {
            self.sold += 1;
        }
    }
}

/// The seats of one price category.
#[derive(Debug, Clone, Serialize, ToSchema)]
pub(super) struct CategoryFigures {
    /// The price category's name; empty for seats that have no category in the plan.
    #[schema(example = "Prime")]
    category: String,
    #[serde(flatten)]
    pub(super) figures: Figures,
}

/// Counts a showing's seats by category. Seats have their hall's initial state unless they are in `changed` or in one of
/// the `bookings`. Without `changed`, every seat is free or booked.
pub(super) fn count_by_category(
    showing: &Showing,
    hall: &NamedHall,
    changed: Option<&[SeatView]>,
    bookings: &[(BookedSeats, Payment)],
) -> Vec<CategoryFigures> {
    let is_reserved = |seat: &&SeatId| {
        hall.details.kinds.get(*seat) == Some(&SeatKind::House) && !showing.released.contains(*seat)
    };

    // Visit only the seats that are not simply free, because an opening may have millions of free ones.
    let reserved = hall.details.kinds.keys().filter(is_reserved).map(|seat| (seat, SeatState::Free));
    let mut states: HashMap<_, _> = reserved.collect();
    if let Some(changed) = changed {
        states.extend(hall.details.initially_blocked().into_iter().map(|seat| (seat, SeatState::Blocked)));
        states.extend(changed.iter().map(|view| (&view.seat, view.state)));
    }
    let booking_of: HashMap<_, _> =
        bookings.iter().flat_map(|sale| sale.0.seats.iter().map(move |seat| (seat, sale))).collect();
    states.extend(booking_of.keys().map(|seat| (*seat, SeatState::Booked)));

    let all_free =
        |(name, free): (&String, &u64)| (name.clone(), Figures { free: *free, ..Figures::default() });
    let mut all: BTreeMap<_, _> = hall.categories.iter().map(all_free).collect();
    for (seat, state) in states {
        let Some(place) = hall.label(seat) else { continue };
        let Some(figures) = all.get_mut(&place.category) else { continue };
        figures.free -= 1;
        match state {
            SeatState::Free if is_reserved(&seat) => figures.kept += 1,
            SeatState::Free => figures.free += 1,
            SeatState::Held => figures.held += 1,
            SeatState::Booked => {
                if let Some((booking, payment)) = booking_of.get(seat) {
                    let price = booking.fares.fare_for(&place).price;
                    figures.add_booked_seat(price, booking.ticket == Ticket::HOUSE, *payment);
                }
            }
            SeatState::Blocked => figures.blocked += 1,
        }
    }

    all.into_iter().map(|(category, figures)| CategoryFigures { category, figures }).collect()
}

/// Expected and actual attendance.
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
pub(super) struct DoorFigures {
    /// Number of bookings, excluding cancelled ones.
    #[schema(example = 104)]
    bookings: u64,
    /// Number of bookings with at least one seat checked in, excluding cancelled bookings.
    #[schema(example = 100)]
    checked_in: u64,
    /// Number of seats that are checked in.
    #[schema(example = 228)]
    guests_in: u64,
    /// Bookings with a seat that was checked in more than once.
    #[schema(example = 1)]
    twice: u64,
    /// Booked seats that are not checked in, for showings with at least one check-in; null if no showing has one.
    #[schema(required = true, example = 8)]
    no_shows: Option<u64>,
}

impl DoorFigures {
    pub(super) fn add_guest_counts(mut self, guests: &GuestCounts) -> Self {
        self.bookings += guests.bookings;
        self.checked_in += guests.checked_in;
        self.guests_in += guests.seats_in;
        self.twice += guests.twice;
        if guests.checked_in > 0 {
            *self.no_shows.get_or_insert(0) += guests.seats - guests.seats_in;
        }
        self
    }
}
