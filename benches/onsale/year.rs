//! Writes a log that resembles one year of a cinema chain's sales, on a simulated clock.
//!
//! Openings start at even intervals and last a week. The newest are therefore open, about half of the others
//! are closed, and the rest are archived. Ids are random, so that snapshots compress no better than real
//! ones.

use std::time::Duration;

use serde_json::json;
use usher_events::ids::{
    Actor, BookingId, HoldId, OpeningId, PaymentReference, PlanName, SeatId, ShowingId, Ticket,
};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_log::kafka::KafkaLog;
use usher_opening::{Command, Schedule, schedule_id};
use uuid::Uuid;

use super::driver::WriterDriver;
use crate::shared::http_client::seat_id;
use crate::shared::servers::seating_plan;

const DAY_MS: i64 = 86_400_000;
const WEEK: Duration = Duration::from_secs(7 * 86_400);
const SEATS_PER_SHOWING: u32 = 200;
const SEATS_PER_BUYER: u32 = 2;
/// Number of buyers who are in the seat window at the same time.
const BUYERS_PER_BATCH: u32 = 500;

/// Writes `openings` openings with `buyers_each` bookings each, and returns the id of the newest.
pub(super) fn write_log(log: KafkaLog, openings: u32, buyers_each: u32) -> OpeningId {
    write_log_with_pause(log, openings, buyers_each, || {})
}

/// Like [`write_log`], but calls `before_newest` once everything before the newest opening is durable.
pub(super) fn write_log_with_pause(
    log: KafkaLog,
    openings: u32,
    buyers_each: u32,
    mut before_newest: impl FnMut(),
) -> OpeningId {
    let newest_at = Timestamp::now().0 - DAY_MS / 24;
    let interval_ms = 365 * DAY_MS / i64::from(openings);
    let starts_at = |index: u32| Timestamp(newest_at - i64::from(openings - 1 - index) * interval_ms);
    let mut driver = WriterDriver::new(log, starts_at(0));
    for index in 0..openings {
        driver.advance_to(starts_at(index));
        if index + 1 == openings {
            driver.flush();
            before_newest();
        }
        let opens_at = driver.now.plus_s(1);
        let policy = Policy { capacity: BUYERS_PER_BATCH, ..Policy::default() };
        schedule_opening(&mut driver, &opening_id(index), buyers_each, opens_at, policy);
        driver.advance_to(opens_at);
        for first in (0..buyers_each).step_by(BUYERS_PER_BATCH as usize) {
            sell_to_buyers(&mut driver, &opening_id(index), first..buyers_each.min(first + BUYERS_PER_BATCH));
        }
    }
    driver.flush();
    opening_id(openings - 1)
}

pub(super) fn opening_id(index: u32) -> OpeningId {
    OpeningId::new(&format!("week-{index}")).unwrap()
}

fn showing_id(index: u32) -> ShowingId {
    ShowingId::new(&format!("showing-{index}")).unwrap()
}

fn schedule_opening(
    driver: &mut WriterDriver,
    opening: &OpeningId,
    buyers: u32,
    opens_at: Timestamp,
    policy: Policy,
) {
    let closes_at = driver.now + WEEK;
    let (draw_key_id, seed_commitment) = driver.draw_keys.commit(opening, schedule_id(opening)).unwrap();
    let mut seating = seating_plan(SEATS_PER_SHOWING as usize);
    seating["name"] = opening.as_str().into();
    let plan = serde_json::from_value(json!({"seating": seating})).unwrap();
    let showings = (0..(buyers * SEATS_PER_BUYER).div_ceil(SEATS_PER_SHOWING)).map(|index| {
        // Time slots of a minute, so that the last showing is over soon after the sale.
        let starts_at = closes_at.plus_s(index * 60);
        let showing =
            json!({"showing": showing_id(index), "title": "A film", "starts_at": starts_at, "plan": "hall"});
        serde_json::from_value(showing).unwrap()
    });
    let schedule = Schedule {
        title: "A cinema's week".to_owned(),
        titles: Default::default(),
        poster: None,
        opens_at,
        drains_at: None,
        closes_at,
        policy,
        beacon: None,
        plans: [(PlanName::new("hall").unwrap(), plan)].into(),
        showings: showings.collect(),
        start_offsets_s: Default::default(),
        seed_commitment,
        draw_key_id,
        halls: Default::default(),
        rehearsal: None,
    };
    driver.submit(opening, Actor::Operator("bench".into()), Command::Schedule(Box::new(schedule)));
}

fn sell_to_buyers(driver: &mut WriterDriver, opening: &OpeningId, buyers: std::ops::Range<u32>) {
    let buyers: Vec<(u32, Ticket)> = buyers.map(|buyer| (buyer, Ticket(rand::random()))).collect();
    for &(_, ticket) in &buyers {
        driver.submit(opening, Actor::Visitor(ticket), Command::join(ticket));
    }
    driver.advance_to(driver.now.plus_s(1));
    for (buyer, ticket) in buyers {
        let first = buyer * SEATS_PER_BUYER;
        let hold = HoldId(Uuid::new_v4());
        let seat = |n: u32| SeatId::new(&seat_id((n % SEATS_PER_SHOWING) as usize)).unwrap();
        let holding = Command::Hold {
            hold,
            ticket,
            showing: showing_id(first / SEATS_PER_SHOWING),
            seats: (first..first + SEATS_PER_BUYER).map(seat).collect(),
            wheelchair: false,
            ticket_types: Default::default(),
        };
        let booking = Command::Confirm {
            booking: BookingId(Uuid::new_v4()),
            hold,
            payment_reference: PaymentReference::new(&Uuid::new_v4().to_string()).unwrap(),
            seats: None,
            paid: Default::default(),
        };
        driver.submit(opening, Actor::Visitor(ticket), Command::Enter { ticket });
        driver.submit(opening, Actor::Visitor(ticket), holding);
        driver.submit(opening, Actor::Merchant("shop".into()), booking);
    }
    driver.advance_to(driver.now.plus_s(1));
}
