//! What the till remembers of earlier events. It cannot ask the other views, which may be at any position in the log.

use std::cell::RefCell;
use std::collections::{HashMap, HashSet};
use std::marker::PhantomData;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::{AssertSqlSafe, PgConnection};
use usher_events::event::Event;
use usher_events::ids::{BookingId, HoldId, OpeningId, PlanName, RefundId, SeatId, ShowingId};
use usher_events::ledger::{self, Cause, Entry};
use usher_events::plan::{Money, Names, Plan};
use usher_events::prices::Fares;
use usher_events::takings::PaymentPlace;
use usher_events::till::{SaleFacts, ShowingPayment, Venue};

use super::plans_in;
use crate::directory::showings_in;
use crate::json_rows::MAX_ROWS_PER_STATEMENT;
use crate::tables::TableWriteError;

/// The projection whose facts are meant. Each has its own, because it may be at any position in the log.
#[derive(Clone, Copy, Default)]
pub(super) enum FactTable {
    #[default]
    Till,
    Directory,
}

impl FactTable {
    fn name(self) -> &'static str {
        match self {
            Self::Till => "analytics.till_facts",
            Self::Directory => "directory_facts",
        }
    }

    fn load_sql(self) -> AssertSqlSafe<String> {
        AssertSqlSafe(format!(
            "SELECT (SELECT value::text FROM {} WHERE opening = asked.opening AND key = asked.key)
             FROM UNNEST($1::text[], $2::text[]) WITH ORDINALITY AS asked (opening, key, nth) ORDER BY nth",
            self.name()
        ))
    }

    fn save_sql(self) -> AssertSqlSafe<String> {
        AssertSqlSafe(format!(
            "INSERT INTO {} (opening, partition, key, value)
             SELECT opening, $4, key, value::jsonb FROM UNNEST($1::text[], $2::text[], $3::text[]) AS fact (opening, key, value)
             ON CONFLICT (opening, key) DO UPDATE SET value = excluded.value",
            self.name()
        ))
    }
}

#[derive(Serialize, Deserialize)]
struct ShowingFact {
    plan: PlanName,
    venue: Venue,
}

/// A hold keeps its plan, because a payment may arrive after its showing has moved to another hall.
#[derive(Serialize, Deserialize)]
struct HoldFact {
    showing: ShowingId,
    plan: PlanName,
    seats: Vec<SeatId>,
}

/// The stored name of a fact of type `T`.
struct Key<T>(String, PhantomData<T>);

fn usual_price_key(plan: &PlanName) -> Key<Money> {
    Key(format!("usual-price/{plan}"), PhantomData)
}

fn price_key(plan: &PlanName, seat: &SeatId) -> Key<Option<Money>> {
    Key(format!("price/{plan}/{seat}"), PhantomData)
}

fn showing_key(showing: &ShowingId) -> Key<ShowingFact> {
    Key(format!("showing/{showing}"), PhantomData)
}

fn hold_key(hold: HoldId) -> Key<HoldFact> {
    Key(format!("hold/{hold}"), PhantomData)
}

/// Stored only for the bookings that visitors confirmed.
fn by_visitor_key(booking: BookingId) -> Key<bool> {
    Key(format!("by-visitor/{booking}"), PhantomData)
}

/// The SQL view `refunds_v2` reads these too.
fn refund_key(refund: RefundId) -> Key<ShowingPayment> {
    Key(format!("refund/{refund}"), PhantomData)
}

/// The facts that one batch reads and writes, as JSON text by opening and key.
#[derive(Default)]
pub(super) struct FactStore {
    table: FactTable,
    loaded: HashMap<(OpeningId, String), Option<String>>,
    written: RefCell<HashMap<(OpeningId, String), String>>,
    missing: RefCell<HashSet<(OpeningId, String)>>,
    decode_error: RefCell<Option<serde_json::Error>>,
}

impl FactStore {
    pub(super) fn new(table: FactTable) -> Self {
        Self { table, ..Self::default() }
    }

    pub(super) fn of<'a>(&'a self, opening: &'a OpeningId) -> OpeningFacts<'a> {
        OpeningFacts { store: self, opening }
    }

    /// Loads the facts that were asked for in vain, and discards what was written without them. Returns whether there
    /// were any.
    pub(super) async fn load_missing(&mut self, connection: &mut PgConnection) -> Result<bool, sqlx::Error> {
        let missing: Vec<_> = self.missing.get_mut().drain().collect();
        if missing.is_empty() {
            return Ok(false);
        }
        let openings: Vec<&str> = missing.iter().map(|(opening, _)| opening.as_str()).collect();
        let keys: Vec<&str> = missing.iter().map(|(_, key)| key.as_str()).collect();
        // Plan the query each time, because a plan from when the table was empty would scan it for every key.
        let query = sqlx::query_scalar(self.table.load_sql()).bind(openings).bind(keys).persistent(false);
        let values: Vec<Option<String>> = query.fetch_all(connection).await?;
        self.loaded.extend(missing.into_iter().zip(values));
        self.written.get_mut().clear();
        Ok(true)
    }

    /// Stores what was written. Fails if a fact could not be decoded, because money would be missing.
    pub(super) async fn save(
        self,
        connection: &mut PgConnection,
        partition: i32,
    ) -> Result<(), TableWriteError> {
        self.decode_error.into_inner().map_or(Ok(()), Err)?;

        let facts = Vec::from_iter(self.written.into_inner());
        for chunk in facts.chunks(MAX_ROWS_PER_STATEMENT) {
            let insert = sqlx::query(self.table.save_sql())
                .bind(Vec::from_iter(chunk.iter().map(|((opening, _), _)| opening.as_str())))
                .bind(Vec::from_iter(chunk.iter().map(|((_, key), _)| key.as_str())))
                .bind(Vec::from_iter(chunk.iter().map(|(_, value)| value.as_str())));
            insert.bind(partition).execute(&mut *connection).await?;
        }
        Ok(())
    }
}

pub(super) struct OpeningFacts<'a> {
    store: &'a FactStore,
    opening: &'a OpeningId,
}

impl OpeningFacts<'_> {
    fn get<T: DeserializeOwned>(&self, Key(name, _): Key<T>) -> Option<T> {
        let id = (self.opening.clone(), name);
        let written = self.store.written.borrow();
        let text = match (written.get(&id), self.store.loaded.get(&id)) {
            (Some(text), _) => text,
            (None, Some(stored)) => stored.as_ref()?,
            (None, None) => {
                self.store.missing.borrow_mut().insert(id);
                return None;
            }
        };
        serde_json::from_str(text).map_err(|error| self.store.decode_error.replace(Some(error))).ok()
    }

    fn set<T: Serialize>(&self, Key(name, _): Key<T>, value: &T) {
        self.store.written.borrow_mut().insert((self.opening.clone(), name), json!(value).to_string());
    }

    pub(super) fn record_setup(&self, event: &Event) {
        plans_in(event).into_iter().for_each(|(name, plan)| self.record_plan(name, plan));
        for showing in showings_in(event) {
            let fact = ShowingFact { plan: showing.plan.clone(), venue: showing.into() };
            self.set(showing_key(&showing.showing), &fact);
        }
    }

    fn record_plan(&self, name: &PlanName, plan: &Plan) {
        let names = Names::from_plan(plan);
        let seats = plan.seating.seats().map(|seat| &seat.seat_guid).enumerate();
        let prices = Vec::from_iter(
            seats.map(|(nth, seat)| (seat, names.label(nth, seat.clone()).and_then(|it| it.price))),
        );

        // The middle seat's price is usually the most common one.
        let usual = prices.get(prices.len() / 2).and_then(|(_, price)| price.as_ref());
        if let Some(usual) = usual {
            self.set(usual_price_key(name), usual);
        }
        for (seat, price) in prices.iter().filter(|(_, price)| price.as_ref() != usual) {
            self.set(price_key(name, seat), price);
        }
    }

    fn price(&self, plan: &PlanName, seat: &SeatId) -> Option<Money> {
        self.get(price_key(plan, seat)).unwrap_or_else(|| self.get(usual_price_key(plan)))
    }

    pub(super) fn record_entry(&self, entry: &Entry<'_>, by_visitor: bool) -> Option<()> {
        match entry.cause {
            Cause::Held | Cause::Swapped => {
                let showing = entry.showing?.clone();
                let plan = self.get(showing_key(&showing))?.plan;
                self.set(hold_key(entry.hold?), &HoldFact { showing, plan, seats: entry.seats.to_vec() });
            }
            Cause::Booked { .. } if by_visitor => self.set(by_visitor_key(entry.booking?), &true),
            Cause::Cancelled => {
                let refund = entry.refund?;
                let showing = entry.showing?.clone();
                let place =
                    PaymentPlace::of(entry.is_house(), self.get(by_visitor_key(refund.booking)).is_some());
                let amount = self.total(&showing, entry.seats, entry.fares);
                self.set(refund_key(refund), &ShowingPayment { showing, place, amount });
            }
            Cause::Unbooked(reason) => {
                let hold = self.get(hold_key(entry.hold?))?;
                let (seats, fares) = ledger::refunded(Some(reason), entry.seats, entry.fares, &hold.seats);
                let place = PaymentPlace::of(entry.is_house(), false);
                let amount = fares.total(&seats, |seat| self.price(&hold.plan, seat));
                self.set(refund_key(entry.refund?), &ShowingPayment { showing: hold.showing, place, amount });
            }
            _ => {}
        }
        Some(())
    }
}

impl SaleFacts for OpeningFacts<'_> {
    fn venue(&self, showing: &ShowingId) -> Option<Venue> {
        Some(self.get(showing_key(showing))?.venue)
    }

    fn total(&self, showing: &ShowingId, seats: &[SeatId], fares: &Fares) -> Option<Money> {
        let plan = self.get(showing_key(showing))?.plan;
        fares.total(seats, |seat| self.price(&plan, seat))
    }

    fn refunded_payment(&self, refund: RefundId) -> Option<ShowingPayment> {
        self.get(refund_key(refund))
    }
}
