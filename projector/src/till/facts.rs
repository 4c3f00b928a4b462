//! What the till remembers of earlier events. It cannot ask the other views, which may be at any position in the log.

use std::cell::RefCell;
use std::collections::{HashMap, HashSet};
use std::marker::PhantomData;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::PgConnection;
use usher_events::event::Event;
use usher_events::ids::{BookingId, HoldId, OpeningId, PlanName, RefundId, SeatId, ShowingId};
use usher_events::internal::{PaymentPlace, SaleFacts, ShowingPayment, Venue};
use usher_events::ledger::{self, Cause, Entry};
use usher_events::plan::{Money, Names, Plan};
use usher_events::prices::Fares;

use super::{showings_in, write_rows};
use crate::tables::TableWriteError;

const LOAD_SQL: &str = "
    SELECT (SELECT value::text FROM analytics.till_facts WHERE opening = asked.opening AND key = asked.key)
    FROM UNNEST($1::text[], $2::text[]) WITH ORDINALITY AS asked (opening, key, nth) ORDER BY nth";

const SAVE_SQL: &str = "
    INSERT INTO analytics.till_facts (opening, partition, key, value)
    SELECT fact ->> 0, $2, fact ->> 1, (fact ->> 2)::jsonb FROM jsonb_array_elements($1) fact
    ON CONFLICT (opening, key) DO UPDATE SET value = excluded.value";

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

fn price_key(plan: &PlanName, seat: &SeatId) -> Key<Money> {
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
    loaded: HashMap<(OpeningId, String), Option<String>>,
    written: RefCell<HashMap<(OpeningId, String), String>>,
    missing: RefCell<HashSet<(OpeningId, String)>>,
    decode_error: RefCell<Option<serde_json::Error>>,
}

impl FactStore {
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
        let query = sqlx::query_scalar(LOAD_SQL).bind(openings).bind(keys).persistent(false);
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
        let written = self.written.into_inner().into_iter();
        let rows: Vec<_> = written.map(|((opening, key), value)| (opening, key, value)).collect();
        Ok(write_rows(connection, SAVE_SQL, partition, &rows).await?)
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
        if let Event::OpeningScheduled(event) = event {
            event.plans.iter().for_each(|(name, plan)| self.record_plan(name, plan));
        } else if let Event::PlanAdded(event) = event {
            self.record_plan(&event.name, &event.plan);
        }
        for showing in showings_in(event) {
            let fact = ShowingFact { plan: showing.plan.clone(), venue: showing.into() };
            self.set(showing_key(&showing.showing), &fact);
        }
    }

    fn record_plan(&self, name: &PlanName, plan: &Plan) {
        let names = Names::from_plan(plan);
        for (nth, seat) in plan.seating.seats().enumerate() {
            if let Some(price) = names.label(nth, seat.seat_guid.clone()).and_then(|label| label.price) {
                self.set(price_key(name, &seat.seat_guid), &price);
            }
        }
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
                let amount = fares.total(&seats, |seat| self.get(price_key(&hold.plan, seat)));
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
        fares.total(seats, |seat| self.get(price_key(&plan, seat)))
    }

    fn refunded_payment(&self, refund: RefundId) -> Option<ShowingPayment> {
        self.get(refund_key(refund))
    }
}
