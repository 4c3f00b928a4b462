//! Price lists, ticket types, and the fares recorded in holds and bookings.

use std::collections::BTreeMap;

use iso_currency::Currency;
use serde::{Deserialize, Serialize};

use crate::ids::SeatId;
use crate::plan::{Money, PlanError, SeatLabel, Titles};
use crate::text;

/// The largest amount for one seat, in minor units. An opening's total then fits into a signed 64-bit integer.
pub const MAX_AMOUNT: u64 = 100_000_000_000;
const MAX_TICKET_TYPES: usize = 20;
const MAX_TRANSLATIONS: usize = 20;
const MAX_NAME_CHARS: usize = 60;

/// A kind of admission ticket, such as adult, youth or senior.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct TicketType {
    /// The ticket type's name, which is used in requests and shown if there is no translation.
    #[cfg_attr(feature = "schema", schema(example = "Youth"))]
    pub name: String,
    /// Translations of the name, by BCP 47 language tag.
    #[serde(default, skip_serializing_if = "Titles::is_empty")]
    #[cfg_attr(feature = "schema", schema(value_type = BTreeMap<String, String>))]
    pub titles: Titles,
    /// The ticket type's price in each category where it is sold. Empty for the first type, which has the
    /// standard prices.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub category_prices: BTreeMap<String, Money>,
}

/// Prices of a showing. Each entry overrides the plan's.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct Prices {
    /// Standard prices by category.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub category_prices: BTreeMap<String, Money>,
    /// Prices of single seats, which apply to every ticket type.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    #[cfg_attr(feature = "schema", schema(value_type = BTreeMap<String, Money>))]
    pub seat_prices: BTreeMap<SeatId, Money>,
    /// Ticket types that replace the plan's, unless the list is empty. The first is the default.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub ticket_types: Vec<TicketType>,
}

/// Why a showing has its prices. A change of the standard prices or of a band goes by this, because amounts can coincide.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(example = "standard"))]
pub enum PriceBasis {
    /// They are its hall's standard prices.
    Standard,
    /// They were set for this showing alone.
    Own,
    /// They are those of the price band with this name.
    Band(String),
}

impl Prices {
    /// Whether there are no prices and no ticket types.
    pub fn is_empty(&self) -> bool {
        self.category_prices.is_empty() && self.seat_prices.is_empty() && self.ticket_types.is_empty()
    }

    /// Normalizes category and ticket type names to Unicode NFC, to match a plan's categories.
    pub fn normalized(mut self) -> Self {
        let compose = |prices: &mut BTreeMap<String, Money>| {
            let composed = std::mem::take(prices).into_iter().map(|(mut name, price)| {
                text::normalize(&mut name);
                (name, price)
            });
            *prices = composed.collect();
        };
        compose(&mut self.category_prices);
        for kind in &mut self.ticket_types {
            text::normalize(&mut kind.name);
            compose(&mut kind.category_prices);
        }
        self
    }

    /// Returns a seat's current fare; these prices override those of `plan`. Uses the default ticket type if
    /// none is given. Returns `None` if the ticket type is not sold for this seat.
    pub fn fare(
        &self,
        plan: &Self,
        seat: &SeatId,
        category: &str,
        ticket_type: Option<&str>,
    ) -> Option<Fare> {
        let types = self.effective_ticket_types(plan);
        let nth = match ticket_type {
            Some(name) => types.iter().position(|kind| text::eq_normalized(&kind.name, name))?,
            None => 0,
        };
        let category_price = match nth {
            0 => self.category_prices.get(category).or_else(|| plan.category_prices.get(category)),
            _ => Some(types[nth].category_prices.get(category)?),
        };
        let price = self.seat_prices.get(seat).or_else(|| plan.seat_prices.get(seat)).or(category_price);
        Some(Fare { ticket_type: types.get(nth).map(|kind| kind.name.clone()), price: price.cloned() })
    }

    fn effective_ticket_types<'a>(&'a self, plan: &'a Self) -> &'a [TicketType] {
        if self.ticket_types.is_empty() { &plan.ticket_types } else { &self.ticket_types }
    }

    /// Whether `ticket_type` is sold in `category`, when `self` overrides the prices of `plan`.
    pub fn sells(&self, plan: &Self, category: &str, ticket_type: &str) -> bool {
        let mut types = self.effective_ticket_types(plan).iter().enumerate();
        let found = types.find(|(_, kind)| text::eq_normalized(&kind.name, ticket_type));
        found.is_some_and(|(nth, kind)| nth == 0 || kind.category_prices.contains_key(category))
    }

    /// Returns the prices of `plan` with the overrides in `self` applied.
    pub fn merged_over(&self, plan: &Self) -> Self {
        let mut merged = Self { ticket_types: self.effective_ticket_types(plan).to_vec(), ..plan.clone() };
        merged.category_prices.extend(self.category_prices.clone());
        merged.seat_prices.extend(self.seat_prices.clone());
        merged
    }

    /// Returns the seat's label with its current standard price. The showing's prices override those of
    /// `plan`.
    pub fn with_standard_price(&self, plan: &Self, place: SeatLabel) -> SeatLabel {
        let price = self.fare(plan, &place.seat, &place.category, None).and_then(|fare| fare.price);
        SeatLabel { price, ..place }
    }

    /// Iterates over every price with its JSON field path, for error messages.
    fn prices_with_paths(&self) -> impl Iterator<Item = (String, &Money)> {
        let category_prices =
            self.category_prices_with_paths().map(|(path, name, price)| (format!("{path}.{name}"), price));
        category_prices
            .chain(self.seat_prices.iter().map(|(seat, price)| (format!("seat_prices.{seat}"), price)))
    }

    fn category_prices_with_paths(&self) -> impl Iterator<Item = (String, &String, &Money)> {
        let standard =
            self.category_prices.iter().map(|(name, price)| ("category_prices".to_owned(), name, price));
        let typed = self.ticket_types.iter().enumerate().flat_map(|(i, kind)| {
            let path = format!("ticket_types[{i}].category_prices");
            kind.category_prices.iter().map(move |(name, price)| (path.clone(), name, price))
        });
        standard.chain(typed)
    }

    /// The currency of the first price, if there is one.
    pub fn currency(&self) -> Option<&str> {
        self.prices_with_paths().next().map(|(_, price)| price.currency.as_str())
    }

    /// Validates these prices as overrides of the `plan` prices. Error paths are relative to this object.
    pub fn errors(
        &self,
        plan: &Self,
        has_seat: impl Fn(&SeatId) -> bool,
        has_category: impl Fn(&str) -> bool,
    ) -> Vec<PlanError> {
        let stray = self.seat_prices.keys().filter(|seat| !has_seat(seat));
        let mut errors: Vec<_> =
            stray.map(|seat| PlanError::new("seat_prices", format!("no seat `{seat}`"))).collect();
        let stray = self.category_prices_with_paths().filter(|(_, name, _)| !has_category(name));
        errors.extend(stray.map(|(path, name, _)| PlanError::new(path, format!("no category `{name}`"))));
        let currency = plan.currency().or(self.currency());
        errors.extend(
            self.prices_with_paths()
                .filter_map(|(path, price)| Some(price.validation_error(currency)?.within(&path))),
        );
        errors.extend(self.ticket_type_errors());
        errors
    }

    fn ticket_type_errors(&self) -> Vec<PlanError> {
        let types = &self.ticket_types;
        if types.len() > MAX_TICKET_TYPES {
            return vec![PlanError::new(
                "ticket_types",
                format!("expected at most {MAX_TICKET_TYPES} types"),
            )];
        }

        let is_name = |name: &String| {
            !name.trim().is_empty()
                && name.chars().count() <= MAX_NAME_CHARS
                && !name.contains(char::is_control)
        };
        let expected = format!("expected 1 to {MAX_NAME_CHARS} characters in one line");

        let fault = |(i, kind): (usize, &TicketType)| {
            let mut titles = kind.titles.keys().chain(kind.titles.values());
            let (field, problem) = if !is_name(&kind.name) {
                ("name", expected.clone())
            } else if types[..i].iter().any(|earlier| earlier.name == kind.name) {
                ("name", format!("duplicate ticket type `{}`", kind.name))
            } else if kind.titles.len() > MAX_TRANSLATIONS || !titles.all(is_name) {
                ("titles", format!("{expected}, in at most {MAX_TRANSLATIONS} languages"))
            } else if i == 0 && !kind.category_prices.is_empty() {
                let problem =
                    "the first type has the standard prices; move these to the outer `category_prices`";
                ("category_prices", problem.to_owned())
            } else if i > 0 && kind.category_prices.is_empty() {
                ("category_prices", "expected a price for at least one category".to_owned())
            } else {
                return None;
            };
            Some(PlanError::new(format!("ticket_types[{i}].{field}"), problem))
        };

        types.iter().enumerate().filter_map(fault).collect()
    }
}

impl Money {
    /// Whether `code` is an ISO 4217 currency with minor units, which excludes metals and test codes.
    pub fn is_currency(code: &str) -> bool {
        Currency::from_code(code).is_some_and(|currency| currency.exponent().is_some())
    }

    /// Validates the amount as input, including that its currency is the `expected` one. Stored amounts are
    /// never validated.
    pub fn validation_error(&self, expected: Option<&str>) -> Option<PlanError> {
        let Self { amount, currency } = self;
        if !Self::is_currency(currency) {
            let problem = format!("`{currency}` is not an ISO 4217 currency like `KRW` or `EUR`");
            return Some(PlanError::new("currency", problem));
        }
        if let Some(expected) =
            expected.filter(|expected| expected != currency && Self::is_currency(expected))
        {
            return Some(PlanError::new("currency", format!("expected {expected}, like the other amounts")));
        }
        (*amount > MAX_AMOUNT).then(|| PlanError::new("amount", format!("expected at most {MAX_AMOUNT}")))
    }
}

/// The ticket type and price of one held or booked seat.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fare {
    /// The ticket type, or `None` if the showing has no ticket types.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ticket_type: Option<String>,
    /// The price, or `None` if it is unknown.
    pub price: Option<Money>,
}

/// Fares by seat. A seat that is not listed has no ticket type and costs what its plan says. Plans are immutable,
/// so the price never changes afterwards, and a sale at the plan's prices needs no fares at all.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Fares(pub BTreeMap<SeatId, Fare>);

impl Fares {
    /// Whether all seats cost what their plan says.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns only the fares of `seats`.
    pub fn restricted_to(&self, seats: &[SeatId]) -> Self {
        Self(seats.iter().filter_map(|seat| Some((seat.clone(), self.0.get(seat)?.clone()))).collect())
    }

    /// Sets the fare of the seat `place`. A fare equal to the plan's price is not stored.
    pub fn set(&mut self, place: &SeatLabel, fare: Fare) {
        if fare.ticket_type.is_none() && fare.price == place.price {
            self.0.remove(&place.seat);
        } else {
            self.0.insert(place.seat.clone(), fare);
        }
    }

    /// Returns the fare of the seat `place`, or its price from the plan if no fare is stored.
    pub fn fare_for(&self, place: &SeatLabel) -> Fare {
        self.0
            .get(&place.seat)
            .cloned()
            .unwrap_or_else(|| Fare { ticket_type: None, price: place.price.clone() })
    }

    /// Fills in the ticket types and prices of the seat labels in `places`.
    pub fn priced(&self, mut places: Vec<SeatLabel>) -> Vec<SeatLabel> {
        for place in &mut places {
            if let Some(fare) = self.0.get(&place.seat) {
                (place.ticket_type, place.price) = (fare.ticket_type.clone(), fare.price.clone());
            }
        }
        places
    }

    /// Sums the prices of `seats`; `in_plan` supplies the plan's price for seats without a fare. Returns
    /// `None` if no seat has a price, or if a plan from before 0.3.0 mixes currencies.
    pub fn total(&self, seats: &[SeatId], in_plan: impl Fn(&SeatId) -> Option<Money>) -> Option<Money> {
        let price = |seat| self.0.get(seat).map_or_else(|| in_plan(seat), |fare| fare.price.clone());
        let mut prices = seats.iter().filter_map(price);
        let first = prices.next()?;
        prices.try_fold(first, |sum, price| {
            (sum.currency == price.currency)
                .then(|| Money { amount: sum.amount.saturating_add(price.amount), ..sum })
        })
    }
}
