//! A hall's seats, in the open seating-plan format of the pretix project.
//!
//! Only the fields that usher uses are kept; unknown extra fields are ignored.

mod areas;
mod check;
mod front;
mod names;
mod order;
mod read;

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::fmt;
use std::ops::Not;

use serde::{Deserialize, Serialize};

use crate::ids::{PlanName, SeatId, ShowingId};
use crate::prices::{PriceBasis, Prices, TicketType};
use crate::text;
use crate::time::{Timestamp, rfc3339};

pub use areas::{Area, AreaText, Circle, Ellipse, Polygon};
pub use check::PlanError;
pub use front::Front;
pub use names::{Names, SeatLabel};

/// The maximum number of seats in one plan.
pub const MAX_SEATS: usize = 100_000;

/// A seating layout, as exported by the pretix seating plan editor.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct Seating {
    /// The hall's name.
    #[cfg_attr(feature = "schema", schema(example = "Lumen Gangnam, hall 1"))]
    pub name: String,
    /// Price categories, by name.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub categories: Vec<Category>,
    /// Areas of the hall, each with its rows.
    pub zones: Vec<Zone>,
    /// The width and height of the drawing.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub size: Size,
}

/// A price category.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = PlanCategory))]
pub struct Category {
    /// The name by which seats refer to this category.
    #[cfg_attr(feature = "schema", schema(example = "Prime"))]
    pub name: String,
    /// The CSS colour in which the category's seats are drawn.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schema(required = true, example = "#3355aa"))]
    pub color: String,
}

/// A section of the hall.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = PlanZone))]
pub struct Zone {
    /// The zone's name.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schema(required = true, example = "Balcony"))]
    pub name: String,
    /// The zone's origin, in drawing units.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub position: Point,
    /// The zone's rows.
    pub rows: Vec<Row>,
    /// Shapes drawn in the zone other than seats, such as a stage, a bar or a text.
    #[serde(
        default,
        deserialize_with = "areas::deserialize_valid_areas",
        skip_serializing_if = "Vec::is_empty"
    )]
    pub areas: Vec<Area>,
}

/// A row of seats.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = PlanRow))]
pub struct Row {
    /// The row's label.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schema(required = true, example = "G"))]
    pub row_number: String,
    /// A label template for rows that are really tables or boxes, e.g. `Table %s`, where `%s` is the row
    /// number.
    #[serde(
        default,
        deserialize_with = "areas::deserialize_optional_text",
        skip_serializing_if = "Option::is_none"
    )]
    pub row_label: Option<String>,
    /// A label template for the row's seats, e.g. `Chair %s`, where `%s` is the seat number.
    #[serde(
        default,
        deserialize_with = "areas::deserialize_optional_text",
        skip_serializing_if = "Option::is_none"
    )]
    pub seat_label: Option<String>,
    /// The row's origin, relative to its zone.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub position: Point,
    /// The row's seats, left to right.
    pub seats: Vec<Seat>,
}

/// One seat.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = PlanSeat))]
pub struct Seat {
    /// The seat's id, unique in its plan.
    #[cfg_attr(feature = "schema", schema(value_type = String, example = "G7"))]
    pub seat_guid: SeatId,
    /// The seat's label in its row.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schema(required = true, example = "7"))]
    pub seat_number: String,
    /// The seat's position, relative to its row.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub position: Point,
    /// The name of the seat's price category.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schema(required = true, example = "Prime"))]
    pub category: String,
}

/// A point in the drawing.
#[derive(Debug, Clone, Copy, PartialEq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = PlanPoint))]
pub struct Point {
    /// The horizontal coordinate, increasing to the right.
    #[cfg_attr(feature = "schema", schema(example = 210.0))]
    pub x: f64,
    /// The vertical coordinate, increasing downwards.
    #[cfg_attr(feature = "schema", schema(example = 40.0))]
    pub y: f64,
}

/// A width and height in drawing units.
#[derive(Debug, Clone, Copy, PartialEq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = PlanSize))]
pub struct Size {
    /// The width in drawing units.
    #[cfg_attr(feature = "schema", schema(example = 600.0))]
    pub width: f64,
    /// The height in drawing units.
    #[cfg_attr(feature = "schema", schema(example = 500.0))]
    pub height: f64,
}

/// The kind of a special seat.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub enum SeatKind {
    /// A wheelchair space.
    Wheelchair,
    /// A companion's seat next to a wheelchair space.
    Companion,
    /// A seat with a restricted view.
    RestrictedView,
    /// A seat reserved for the venue. Only an operator may hold it.
    House,
}

/// An amount in a currency's minor units.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = Price))]
pub struct Money {
    /// Minor units as defined by ISO 4217: won for KRW, cents for EUR.
    #[cfg_attr(feature = "schema", schema(example = 19_000))]
    pub amount: u64,
    /// The ISO 4217 currency code.
    #[cfg_attr(feature = "schema", schema(example = "KRW"))]
    pub currency: String,
}

/// ISO 4217 currencies that do not have two decimal places, with the number that they have.
const CURRENCY_DECIMALS: [(&str, usize); 3] = [
    ("BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF", 0),
    ("BHD IQD JOD KWD LYD OMR TND", 3),
    ("CLF UYW", 4),
];

impl Money {
    /// The number of decimal places of `currency`.
    pub fn digits(currency: &str) -> usize {
        let known = CURRENCY_DECIMALS.iter().find(|(codes, _)| codes.split(' ').any(|code| code == currency));
        known.map_or(2, |(_, digits)| *digits)
    }
}

/// Formats the amount for display, e.g. `19.50 EUR`.
impl fmt::Display for Money {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { amount, currency } = self;
        match Self::digits(currency) {
            0 => write!(f, "{amount} {currency}"),
            digits => {
                let unit = 10_u64.pow(u32::try_from(digits).unwrap_or(0));
                write!(f, "{}.{:0digits$} {currency}", amount / unit, amount % unit)
            }
        }
    }
}

/// Seat and category data that the seating format cannot express.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(example = json!({
    "kinds": {"G8": "companion"}, "blocked": {"A1": "a pillar"},
    "category_prices": {"Prime": {"amount": 19_000, "currency": "KRW"}}, "seat_prices": {}
})))]
pub struct SeatDetails {
    /// The kinds of special seats.
    #[cfg_attr(feature = "schema", schema(required = true, value_type = BTreeMap<String, SeatKind>))]
    pub kinds: BTreeMap<SeatId, SeatKind>,
    /// Seats that are not sold, with the reason.
    #[cfg_attr(feature = "schema", schema(required = true, value_type = BTreeMap<String, String>))]
    pub blocked: BTreeMap<SeatId, String>,
    /// Prices by category.
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub category_prices: BTreeMap<String, Money>,
    /// Prices of individual seats, which override the category's price.
    #[cfg_attr(feature = "schema", schema(required = true, value_type = BTreeMap<String, Money>))]
    pub seat_prices: BTreeMap<SeatId, Money>,
    /// The ticket types on sale. The first is the default.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub ticket_types: Vec<TicketType>,
    /// Seats that go on sale later, with their start times in RFC 3339.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    #[cfg_attr(feature = "schema", schema(value_type = BTreeMap<String, String>))]
    pub opens_at: BTreeMap<SeatId, OpensAt>,
    /// The side of the drawing that the audience faces, for plans that draw no stage.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub front: Option<Front>,
}

/// The time at which a seat goes on sale. Unlike other times, it is stored in the log as RFC 3339.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct OpensAt(#[serde(with = "rfc3339")] pub Timestamp);

impl SeatDetails {
    /// The plan's prices.
    pub fn prices(&self) -> Prices {
        Prices {
            category_prices: self.category_prices.clone(),
            seat_prices: self.seat_prices.clone(),
            ticket_types: self.ticket_types.clone(),
        }
    }

    /// The seats that start out blocked in a new showing: permanently blocked ones and those that go on sale
    /// later.
    pub fn initially_blocked(&self) -> HashSet<&SeatId> {
        self.blocked.keys().chain(self.opens_at.keys()).collect()
    }
}

/// An immutable seating plan: the layout and its seat details.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Plan {
    /// The seats and their positions.
    pub seating: Seating,
    /// Seat kinds, blocked seats and prices.
    #[serde(default)]
    pub details: SeatDetails,
}

/// Translations of a title, by BCP 47 language tag.
pub type Titles = BTreeMap<String, String>;

/// One screening in one hall at one time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Showing {
    /// The showing's id, unique in the opening.
    pub showing: ShowingId,
    /// The display title.
    pub title: String,
    /// Translations of the title.
    #[serde(default, skip_serializing_if = "Titles::is_empty")]
    pub titles: Titles,
    /// When the showing starts.
    pub starts_at: Timestamp,
    /// The venue's time zone, e.g. `Asia/Seoul`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    /// The name of the hall's seating plan.
    pub plan: PlanName,
    /// Whether the showing was cancelled.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub cancelled: bool,
    /// Seats of kind `house` that were released for public sale.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub released: BTreeSet<SeatId>,
    /// When the showing ends.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<Timestamp>,
    /// The name of the cinema or theatre.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub venue: Option<String>,
    /// The venue's city or region.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    /// Prices that override the plan's for new holds.
    #[serde(default, skip_serializing_if = "Prices::is_empty")]
    pub prices: Prices,
    /// The showing's id in the operator's own system. Showings in different openings with the same id are the
    /// same performance.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
    /// Whether the showing occupies only the seats that its plan does not block, so that another can sell the rest at
    /// the same time.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub shares_hall: bool,
    /// Whether the sale has ended for good, also for staff. The showing occupies only its held and booked seats.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub sale_ended: bool,
    /// The film's code, such as KOBIS assigns.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub film_code: Option<String>,
    /// The film's age rating, as fans should read it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub age_rating: Option<String>,
    /// The film's distributor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub distributor: Option<String>,
    /// Why the showing has its prices. If nobody has stated that, only the amounts can tell.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub price_basis: Option<PriceBasis>,
    /// What the last import remembered of the showing, to tell a corrected row from a change by staff.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub import_mark: Option<String>,
}

impl Plan {
    /// Creates a plan from user input. Normalizes category and ticket type names to Unicode NFC, and orders
    /// each row's seats by position.
    pub fn new(mut seating: Seating, mut details: SeatDetails) -> Self {
        for category in &mut seating.categories {
            text::normalize(&mut category.name);
        }
        let rows = seating.zones.iter_mut().flat_map(|zone| &mut zone.rows);
        for row in rows {
            row.seats.iter_mut().for_each(|seat| text::normalize(&mut seat.category));
            order::sort_by_position(&mut row.seats);
        }
        Prices { category_prices: details.category_prices, ticket_types: details.ticket_types, .. } =
            details.prices().normalized();
        Self { seating, details }
    }

    /// Whether builds that support only log format 1 can read this plan without losing data.
    pub(crate) fn fits_format_1(&self) -> bool {
        let mut rows = self.seating.zones.iter().flat_map(|zone| &zone.rows);
        self.details.front.is_none()
            && self.seating.zones.iter().all(|zone| zone.areas.is_empty())
            && rows.all(|row| row.row_label.is_none() && row.seat_label.is_none())
            && self.seating.seats().all(|seat| seat.seat_guid.fits_format_1())
    }
}

impl Seating {
    /// Every seat, in the order of the plan.
    pub fn seats(&self) -> impl Iterator<Item = &Seat> {
        self.zones.iter().flat_map(|zone| &zone.rows).flat_map(|row| &row.seats)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_are_formatted_with_their_currencys_decimal_places() {
        let format_amount =
            |amount, currency: &str| Money { amount, currency: currency.to_owned() }.to_string();
        assert_eq!(format_amount(50, "EUR"), "0.50 EUR");
        assert_eq!(format_amount(27_000, "KRW"), "27000 KRW");
        assert_eq!(format_amount(500_000, "HUF"), "5000.00 HUF");
        assert_eq!(format_amount(1_005, "KWD"), "1.005 KWD");
    }
}
