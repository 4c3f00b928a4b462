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
use crate::prices::{Prices, TicketType};
use crate::text;
use crate::time::{Timestamp, rfc3339};

#[allow(deprecated)]
pub use crate::deprecated::Place;
pub use areas::{Area, AreaText, Circle, Ellipse, Polygon};
pub use check::PlanError;
pub use front::Front;
pub use names::{Names, SeatLabel};

/// The most seats one plan may have.
pub const MAX_SEATS: usize = 100_000;

/// A seating plan as its editor writes it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Seating {
    /// The hall's name.
    pub name: String,
    /// Price categories, by name.
    #[serde(default)]
    pub categories: Vec<Category>,
    /// Areas of the hall, each with its rows.
    pub zones: Vec<Zone>,
    /// The extent of the drawing.
    #[serde(default)]
    pub size: Size,
}

/// A price category.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Category {
    /// What seats refer to.
    pub name: String,
    /// A CSS colour.
    #[serde(default)]
    pub color: String,
}

/// An area of the hall.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Zone {
    /// The area's name.
    #[serde(default)]
    pub name: String,
    /// Where it starts, in the drawing's units.
    #[serde(default)]
    pub position: Point,
    /// Its rows.
    pub rows: Vec<Row>,
    /// What is drawn there beside the seats: a stage, a bar, a text.
    #[serde(
        default,
        deserialize_with = "areas::deserialize_valid_areas",
        skip_serializing_if = "Vec::is_empty"
    )]
    pub areas: Vec<Area>,
}

/// A row of seats.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Row {
    /// The row's label.
    #[serde(default)]
    pub row_number: String,
    /// What people call it, where that is no row: `Table %s`, with its number in
    /// place of `%s`.
    #[serde(
        default,
        deserialize_with = "areas::deserialize_optional_text",
        skip_serializing_if = "Option::is_none"
    )]
    pub row_label: Option<String>,
    /// What people call its seats, likewise: `Chair %s`.
    #[serde(
        default,
        deserialize_with = "areas::deserialize_optional_text",
        skip_serializing_if = "Option::is_none"
    )]
    pub seat_label: Option<String>,
    /// Where it starts, relative to its zone.
    #[serde(default)]
    pub position: Point,
    /// Its seats, left to right.
    pub seats: Vec<Seat>,
}

/// One seat.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Seat {
    /// The seat's id, unique in its plan.
    pub seat_guid: SeatId,
    /// The seat's label in its row.
    #[serde(default)]
    pub seat_number: String,
    /// Where it stands, relative to its row.
    #[serde(default)]
    pub position: Point,
    /// Its price category's name.
    #[serde(default)]
    pub category: String,
}

/// A place in the drawing.
#[derive(Debug, Clone, Copy, PartialEq, Default, Serialize, Deserialize)]
pub struct Point {
    /// To the right.
    pub x: f64,
    /// Downwards.
    pub y: f64,
}

/// The drawing's extent.
#[derive(Debug, Clone, Copy, PartialEq, Default, Serialize, Deserialize)]
pub struct Size {
    /// Units across.
    pub width: f64,
    /// Units down.
    pub height: f64,
}

/// What a seat is for, where it is not for everybody.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SeatKind {
    /// A place for a wheelchair.
    Wheelchair,
    /// Beside a wheelchair place, for who comes along.
    Companion,
    /// The view is restricted.
    RestrictedView,
    /// Kept for the house: only an operator may hold it.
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
    /// ISO 4217 code.
    #[cfg_attr(feature = "schema", schema(example = "KRW"))]
    pub currency: String,
}

/// Currencies whose amounts have not two digits behind the point, by ISO 4217.
const CURRENCY_DECIMALS: [(&str, usize); 3] = [
    ("BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF", 0),
    ("BHD IQD JOD KWD LYD OMR TND", 3),
    ("CLF UYW", 4),
];

impl Money {
    /// How many digits of an amount are behind the point.
    pub fn digits(currency: &str) -> usize {
        let known = CURRENCY_DECIMALS.iter().find(|(codes, _)| codes.split(' ').any(|code| code == currency));
        known.map_or(2, |(_, digits)| *digits)
    }
}

/// As people read it: `19.50 EUR`.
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

/// What the seating format does not say, keyed by seat or category.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SeatDetails {
    /// Seats that are not for everybody.
    pub kinds: BTreeMap<SeatId, SeatKind>,
    /// Seats that are not sold, with the reason.
    pub blocked: BTreeMap<SeatId, String>,
    /// Prices by category.
    pub category_prices: BTreeMap<String, Money>,
    /// Prices of single seats, before their category's.
    pub seat_prices: BTreeMap<SeatId, Money>,
    /// The ticket types on sale. The first is the default.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub ticket_types: Vec<TicketType>,
    /// Seats that are not sold before a time.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub opens_at: BTreeMap<SeatId, OpensAt>,
    /// On which side of the seats the front is, where the plan draws no stage.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub front: Option<Front>,
}

/// From when on a seat is sold: RFC 3339 in the log, too, as people wrote it.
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

    /// The seats that are blocked when a showing is added: those that are not
    /// sold, and those that are not sold yet.
    pub fn initially_blocked(&self) -> HashSet<&SeatId> {
        self.blocked.keys().chain(self.opens_at.keys()).collect()
    }
}

/// A plan of an opening: seating and what comes beside it. Immutable.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Plan {
    /// The seats and where they stand.
    pub seating: Seating,
    /// Kinds, blocked seats, prices.
    #[serde(default)]
    pub details: SeatDetails,
}

/// A title in other languages, by their tags (BCP 47).
pub type Titles = BTreeMap<String, String>;

/// One screening in one hall at one time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Showing {
    /// Its id, unique in the opening.
    pub showing: ShowingId,
    /// What is shown, as people read it.
    pub title: String,
    /// The same in other languages, where it is known.
    #[serde(default, skip_serializing_if = "Titles::is_empty")]
    pub titles: Titles,
    /// When it starts.
    pub starts_at: Timestamp,
    /// The venue's time zone, e.g. `Asia/Seoul`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    /// Its hall's plan.
    pub plan: PlanName,
    /// Whether it was called off.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub cancelled: bool,
    /// Seats of the kind `house` that are on sale all the same.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub released: BTreeSet<SeatId>,
    /// When it ends.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<Timestamp>,
    /// The cinema or theatre.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub venue: Option<String>,
    /// The venue's city or region.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    /// Prices that override the plan's for new holds.
    #[serde(default, skip_serializing_if = "Prices::is_empty")]
    pub prices: Prices,
    /// Its id in the operator's own system. Showings of two openings with the same one are the same performance.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
}

impl Plan {
    /// A plan as people write it: names that read the same are the same, however
    /// their letters are put together, and each row lists its seats by position.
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

    /// Whether builds of the log's format 1 can read it, and lose nothing.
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
    fn amounts_have_as_many_digits_behind_the_point_as_their_currency() {
        let format_amount =
            |amount, currency: &str| Money { amount, currency: currency.to_owned() }.to_string();
        assert_eq!(format_amount(50, "EUR"), "0.50 EUR");
        assert_eq!(format_amount(27_000, "KRW"), "27000 KRW");
        assert_eq!(format_amount(500_000, "HUF"), "5000.00 HUF");
        assert_eq!(format_amount(1_005, "KWD"), "1.005 KWD");
    }
}
