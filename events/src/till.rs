//! The till: the money taken and paid out on each business day.
//!
//! A movement of money is added once, with the facts at the time of its event. No later event revisits it, so a day that
//! is over changes only when an offline door uploads a payment that it took on that day.

mod by_method;

use serde::{Deserialize, Serialize};

pub use self::by_method::{TillByMethod, TillPart};
use crate::calendar::{BusinessDay, business_day_at};
use crate::event::Difference;
use crate::ids::{RefundId, SeatId, ShowingId};
use crate::ledger::{Cause, Entry};
use crate::metadata::{Metadata, PaymentMethod};
use crate::plan::{Money, Showing};
use crate::prices::Fares;
use crate::takings::PaymentPlace;
use crate::time::Timestamp;

/// Where a showing takes place.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Venue {
    name: Option<String>,
    time_zone: Option<String>,
}

impl From<&Showing> for Venue {
    fn from(showing: &Showing) -> Self {
        Self {
            name: showing.venue.clone().filter(|name| !name.is_empty()),
            time_zone: showing.time_zone.clone(),
        }
    }
}

/// A payment for seats of one showing, or the part of one that a refund returns.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ShowingPayment {
    /// The showing that the seats belong to.
    pub showing: ShowingId,
    /// Where the payment was made.
    pub place: PaymentPlace,
    /// `None` if only the shop knows the amount.
    pub amount: Option<Money>,
}

/// What a ledger entry does not say, as of the end of its event.
pub trait SaleFacts {
    /// Returns the venue of `showing`.
    fn venue(&self, showing: &ShowingId) -> Option<Venue>;
    /// Returns the total of `seats` in the showing's plan; see [`Fares::total`].
    fn total(&self, showing: &ShowingId, seats: &[SeatId], fares: &Fares) -> Option<Money>;
    /// Returns what `refund` repays.
    fn refunded_payment(&self, refund: RefundId) -> Option<ShowingPayment>;
}

/// The money that moved on one day, for one venue, in one place and currency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct TillLine {
    /// The business day, from 05:00 to 05:00 in the time zone that the showing had when the money moved, or else in UTC.
    #[cfg_attr(feature = "schema", schema(value_type = String, format = Date, example = "2026-03-02"))]
    pub day: BusinessDay,
    /// The showing's venue when the money moved; null if it had none.
    #[cfg_attr(feature = "schema", schema(required = true, example = "Gangnam"))]
    pub venue: Option<String>,
    /// Where the payments were made.
    pub payment_place: PaymentPlace,
    /// The payments of that day, including those that were refunded later or booked nothing, and paid refunds that
    /// came back. Of an exchange, only the difference counts.
    pub taken: Money,
    /// The refunds that were marked as paid on that day, and the differences that exchanges gave back.
    pub paid_out: Money,
    /// `taken` and `paid_out` by the method that staff stated. Only for payments at the venue.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by_method: Option<Box<TillByMethod>>,
}

impl TillLine {
    /// Returns the money that `entry` moves, if any. `at` and `metadata` are its event's, and `by_visitor` says
    /// whether a visitor caused it.
    pub fn of(
        entry: &Entry<'_>,
        at: Timestamp,
        by_visitor: bool,
        metadata: &Metadata,
        facts: &impl SaleFacts,
    ) -> Option<Self> {
        let payment = moved_payment(entry, by_visitor, facts)?;
        let money = payment.amount.filter(|money| money.amount > 0)?;
        let money_if = |applies| Money { amount: if applies { money.amount } else { 0 }, ..money.clone() };
        let difference = entry.exchange.and_then(|exchange| exchange.difference.as_ref());
        let is_paid_out = entry.cause == Cause::Refunded || difference.is_some_and(|it| it.amount < 0);
        let venue = facts.venue(&payment.showing)?;

        let line = Self {
            day: business_day_at(metadata.money_moved_at(at), venue.time_zone.as_deref()),
            venue: venue.name,
            payment_place: payment.place,
            taken: money_if(!is_paid_out),
            paid_out: money_if(is_paid_out),
            by_method: None,
        };
        let amounts = [line.taken.amount, line.paid_out.amount];
        let stated = [PaymentMethod::Cash, PaymentMethod::Card, PaymentMethod::Other]
            .map(|part| if metadata.method == Some(part) { amounts } else { [0, 0] });

        Some(line.split(stated))
    }

    /// Sets `by_method` from what was taken and paid out in cash, by card and otherwise. The rest is not stated.
    pub fn split(self, stated: [[u64; 2]; 3]) -> Self {
        let is_at_venue = self.payment_place == PaymentPlace::Venue;
        let by_method = is_at_venue.then(|| Box::new(TillByMethod::new(&self, stated)));

        Self { by_method, ..self }
    }

    /// Returns a cell for each of [`TillByMethod::COLUMNS`]. They are empty for online payments.
    pub fn method_amounts(&self) -> [Option<&Money>; TillByMethod::COLUMNS.len()] {
        let mut amounts = self.by_method.iter().flat_map(|by_method| by_method.amounts());
        std::array::from_fn(|_| amounts.next())
    }

    /// Attributes the money to the staff key that caused `entry`, if one did.
    pub fn by_key(&self, entry: &Entry<'_>) -> Option<KeyTillLine> {
        Some(KeyTillLine { key: entry.actor?.staff_key()?.to_owned(), line: self.clone() })
    }
}

/// The part of a line of the till that one staff key moved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyTillLine {
    /// The key's name.
    pub key: String,
    /// The money.
    pub line: TillLine,
}

/// A line that a [`Till`] adds up.
pub(crate) trait Summable {
    /// Returns what the lines of one sum have in common, which also orders the sums.
    fn group(&self) -> impl Ord;
    /// Adds the amounts of `other`.
    fn add(&mut self, other: &Self);
}

impl Summable for TillLine {
    fn group(&self) -> impl Ord {
        (self.day, &self.venue, self.payment_place, &self.taken.currency)
    }

    fn add(&mut self, other: &Self) {
        self.taken.amount = self.taken.amount.saturating_add(other.taken.amount);
        self.paid_out.amount = self.paid_out.amount.saturating_add(other.paid_out.amount);
        if let Some((sum, more)) = self.by_method.as_mut().zip(other.by_method.as_ref()) {
            sum.add(more);
        }
    }
}

impl Summable for KeyTillLine {
    fn group(&self) -> impl Ord {
        (self.line.group(), &self.key)
    }

    fn add(&mut self, other: &Self) {
        self.line.add(&other.line);
    }
}

fn moved_payment(entry: &Entry<'_>, by_visitor: bool, facts: &impl SaleFacts) -> Option<ShowingPayment> {
    let payment = |place, amount| Some(ShowingPayment { showing: entry.showing?.clone(), place, amount });
    match entry.cause {
        // Visitors confirm without paying.
        Cause::Booked { .. } | Cause::Unbooked(_) if by_visitor => None,
        // The credit was counted when the old booking was paid for.
        Cause::Booked { .. } if entry.exchange.is_some() => {
            payment(PaymentPlace::Venue, entry.exchange?.difference.as_ref().map(Difference::magnitude))
        }
        Cause::Booked { .. } => payment(
            PaymentPlace::of(entry.is_house(), by_visitor),
            facts.total(entry.showing?, entry.seats, entry.fares),
        ),
        Cause::Paid(amount) => payment(PaymentPlace::Venue, Some(amount.clone())),
        Cause::Refunded if entry.is_taken_over => {
            Some(ShowingPayment { place: PaymentPlace::Venue, ..facts.refunded_payment(entry.refund?)? })
        }
        // A payment that booked nothing is in the till until its refund is paid.
        Cause::Unbooked(_) | Cause::Refunded | Cause::RefundFailed { was_paid: true } => {
            facts.refunded_payment(entry.refund?)
        }
        Cause::Blocked(_)
        | Cause::Unblocked
        | Cause::Held
        | Cause::SwappedOut
        | Cause::Swapped
        | Cause::Extended
        | Cause::PaymentStarted
        | Cause::PaymentEnded
        | Cause::Released
        | Cause::Expired
        | Cause::MovedFrom { .. }
        | Cause::MovedTo
        | Cause::Cancelled
        | Cause::RefundFailed { was_paid: false }
        | Cause::CheckedIn(_)
        | Cause::CheckInUndone(_)
        | Cause::CodeReplaced
        | Cause::ExchangeStarted(_)
        | Cause::ExchangeUndone => None,
    }
}

/// Movements of money, added up by day, venue, place and currency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Till<Line = TillLine>(Vec<Line>);

/// The money that staff moved, added up by key as well.
pub type KeyTill = Till<KeyTillLine>;

impl<Line> Till<Line> {
    /// Returns the totals, earliest day first.
    pub fn lines(&self) -> &[Line] {
        &self.0
    }
}

impl<Line> Default for Till<Line> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<Line: Summable> Extend<Line> for Till<Line> {
    fn extend<T: IntoIterator<Item = Line>>(&mut self, lines: T) {
        for line in lines {
            match self.0.binary_search_by(|sum| sum.group().cmp(&line.group())) {
                Ok(index) => self.0[index].add(&line),
                Err(index) => self.0.insert(index, line),
            }
        }
    }
}

impl<Line: Summable> FromIterator<Line> for Till<Line> {
    fn from_iter<T: IntoIterator<Item = Line>>(lines: T) -> Self {
        // Sorted lines are appended, instead of shifting the others.
        let mut lines: Vec<_> = lines.into_iter().collect();
        lines.sort_by(|one, other| one.group().cmp(&other.group()));

        let mut till = Self::default();
        till.extend(lines);
        till
    }
}
