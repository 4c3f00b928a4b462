//! A line of the till as a row of `analytics.till` or `analytics.key_till`.

use serde::{Deserialize, Serialize};
use usher_events::calendar::BusinessDay;
use usher_events::ids::OpeningId;
use usher_events::plan::Money;
use usher_events::takings::PaymentPlace;
use usher_events::till::{TillByMethod, TillLine};

use crate::checkpoints::from_bigint;
use crate::json_rows::TableRow;

/// The part that is not stated has no columns. It is the rest, so the parts also add up in rows that were stored
/// before payment methods existed.
#[derive(Serialize, Deserialize)]
pub(crate) struct StoredLine {
    day: BusinessDay,
    /// Empty if the showing has no venue, because it is part of the primary key.
    venue: String,
    /// Postgres moves a name here that is too long for the primary key; see `migrations/0065_short_keys.sql`.
    #[serde(skip_serializing)]
    whole_venue: Option<String>,
    payment_place: PaymentPlace,
    currency: String,
    taken: i64,
    paid_out: i64,
    cash_taken: i64,
    cash_paid_out: i64,
    card_taken: i64,
    card_paid_out: i64,
    other_taken: i64,
    other_paid_out: i64,
}

/// Early releases accepted any amount. One that wrapped around to a negative number could overflow a sum.
fn saturating_bigint(amount: u64) -> i64 {
    i64::try_from(amount).unwrap_or(i64::MAX)
}

impl From<&TillLine> for StoredLine {
    fn from(line: &TillLine) -> Self {
        let [cash_taken, cash_paid_out, card_taken, card_paid_out, other_taken, other_paid_out, ..] =
            line.method_amounts().map(|money| money.map_or(0, |money| saturating_bigint(money.amount)));

        Self {
            day: line.day,
            venue: line.venue.clone().unwrap_or_default(),
            whole_venue: None,
            payment_place: line.payment_place,
            currency: line.taken.currency.clone(),
            taken: saturating_bigint(line.taken.amount),
            paid_out: saturating_bigint(line.paid_out.amount),
            cash_taken,
            cash_paid_out,
            card_taken,
            card_paid_out,
            other_taken,
            other_paid_out,
        }
    }
}

impl From<StoredLine> for TillLine {
    fn from(row: StoredLine) -> Self {
        let money = |amount| Money { amount: from_bigint(amount), currency: row.currency.clone() };
        let stated = [
            [row.cash_taken, row.cash_paid_out],
            [row.card_taken, row.card_paid_out],
            [row.other_taken, row.other_paid_out],
        ];

        let line = Self {
            day: row.day,
            payment_place: row.payment_place,
            taken: money(row.taken),
            paid_out: money(row.paid_out),
            venue: Some(row.whole_venue.unwrap_or(row.venue)).filter(|venue| !venue.is_empty()),
            by_method: None,
        };
        line.split(stated.map(|part| part.map(from_bigint)))
    }
}

#[derive(Serialize)]
pub(super) struct LineRow<'a> {
    opening: &'a OpeningId,
    #[serde(flatten)]
    line: StoredLine,
}

impl TableRow for LineRow<'_> {
    const TABLE: &'static str = "analytics.till";
}

impl<'a> LineRow<'a> {
    pub(super) fn new(opening: &'a OpeningId, line: &TillLine) -> Self {
        Self { opening, line: line.into() }
    }
}

/// The `ON CONFLICT` clause that adds a row's amounts to those in `table`, whose primary key ends in `more_keys`.
///
/// The sums saturate, because early releases accepted any amount, and an overflow would halt the projection.
pub(super) fn add_to_sums(table: &str, more_keys: &str) -> String {
    let stated = TillByMethod::COLUMNS.into_iter().filter(|column| !column.starts_with("not_stated"));
    let sums = ["taken", "paid_out"].into_iter().chain(stated).map(|column| {
        format!("{column} = least({table}.{column}::numeric + excluded.{column}, {})", i64::MAX)
    });

    format!(
        "(opening, day, venue, payment_place, currency{more_keys}) DO UPDATE SET {}",
        Vec::from_iter(sums).join(", ")
    )
}
