//! Generates random policies, plans and showings, small enough that visitors compete for seats.

use rand::RngExt;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use usher_events::draw::commitment;
use usher_events::event::{Beacon, BeaconValue};
use usher_events::ids::{Hash, SeatId};
use usher_events::plan::{Plan, Showing};
use usher_events::prices::Prices;
use usher_events::time::Timestamp;
use usher_opening::{Schedule, quicknet};

pub(crate) const DRAW_SEED: Hash = Hash([7; 32]);
pub(crate) const MAX_SEAT_COUNT: usize = 9;
pub(crate) const SHOWING_IDS: [&str; 3] = ["evening", "matinee", "midnight"];
pub(crate) const PLAN_NAMES: [&str; 3] = ["hall", "larger", "roof"];

/// Returns the time `seconds` after the start of a history, which is shortly before round 1,000 of drand's
/// quicknet.
pub(crate) fn time_at(seconds: i64) -> Timestamp {
    Timestamp(quicknet::time_of(1_000).unwrap().0 + (seconds - 25) * 1_000)
}

/// Returns round 1,000 of drand's quicknet randomness beacon, as its relays publish it.
pub(crate) fn beacon_round() -> BeaconValue {
    let signature =
        "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39";
    let bytes: Vec<u8> =
        (0..96).step_by(2).map(|at| u8::from_str_radix(&signature[at..at + 2], 16).unwrap()).collect();
    let randomness = Hash(Sha256::digest(bytes).into());
    BeaconValue {
        source: quicknet::SOURCE.to_owned(),
        round: 1_000,
        randomness,
        signature: signature.to_owned(),
    }
}

pub(crate) fn seat(index: usize) -> SeatId {
    SeatId::new(&format!("A{}", index + 1)).unwrap()
}

pub(crate) fn krw_price(amount: u64) -> Value {
    json!({"amount": amount, "currency": "KRW"})
}

fn maybe_in_range(rng: &mut StdRng, odds: f64, range: std::ops::Range<i64>) -> Option<i64> {
    rng.random_bool(odds).then(|| rng.random_range(range))
}

/// Returns a complete random policy whose phases start after `now`.
pub(crate) fn random_policy(rng: &mut StdRng, now: Timestamp) -> Value {
    let (last, per_source) = (rng.random_bool(0.6), maybe_in_range(rng, 0.5, 2..6));
    let (join, odds_if_last) = (["anyone", "anyone", "claim"], if last { 0.8 } else { 0.0 });
    let phase = json!({"starts_at": now.plus_s(rng.random_range(1..120)).to_rfc3339(),
        "join": join.choose(rng), "max_seats": maybe_in_range(rng, 0.5, 1..6)});
    json!({
        "capacity": rng.random_range(1..6), "admissions_per_minute": maybe_in_range(rng, 0.4, 5..300),
        "enter_within_s": rng.random_range(5..30), "stay_for_s": rng.random_range(15..90),
        "hold_for_s": rng.random_range(5..40), "max_extensions": rng.random_range(0..3),
        "max_seats": rng.random_range(2..6), "payment": (["merchant", "none"].choose(rng)),
        "late_payment_grace_s": rng.random_range(0..60), "misses": rng.random_range(0..3),
        "max_tickets": rng.random_range(5..30), "no_single_seat": rng.random_bool(0.2),
        "wheelchair_until_s": maybe_in_range(rng, 0.4, 700..1_000), "companion_with_wheelchair": rng.random_bool(0.4),
        "join": join.choose(rng), "booking_names_seats": rng.random_bool(0.2),
        "sold_until_s": maybe_in_range(rng, 0.15, -850..-600).unwrap_or(0), "only_while_seats_last": last,
        "books_again": rng.random_bool(0.5), "cancel_until_s": maybe_in_range(rng, 0.7, 0..900),
        "max_payment_s": maybe_in_range(rng, 0.7, 20..200), "max_per_source": per_source,
        "max_per_source_after_draw": per_source.and_then(|most| maybe_in_range(rng, 0.5, most..9)),
        "return_within_s": maybe_in_range(rng, odds_if_last, 1..30), "waitlist_enter_within_s": maybe_in_range(rng, odds_if_last, 5..60),
        "away_after_s": 10, "rejoin": rng.random_bool(0.5), "phases": if rng.random_bool(0.3) { vec![phase] } else { vec![] },
    })
}

fn youth_ticket_types() -> Value {
    json!([{"name": "Adult"}, {"name": "Youth", "category_prices": {"Floor": krw_price(5_000)}}])
}

/// Returns a plan with one row of `count` seats, possibly with an aisle. Seats after the seventh are in a
/// second category.
pub(crate) fn random_plan(rng: &mut StdRng, count: usize) -> Plan {
    let aisle = rng.random_range(1..12);
    let seats = (0..count).map(|at| {
        json!({"seat_guid": seat(at), "seat_number": (at + 1).to_string(), "category": if at < 7 { "Floor" } else { "Box" },
            "position": {"x": at * 10 + if at >= aisle { 20 } else { 0 }, "y": 0}})
    });
    let mut details = json!({"kinds": {"A5": "house"}, "blocked": {}, "opens_at": {}});
    for (odds, field, key, value) in [
        (0.5, "kinds", "A1", json!("wheelchair")),
        (0.5, "kinds", "A2", json!("companion")),
        (0.3, "blocked", "A5", json!("a pillar")),
        (0.5, "opens_at", "A4", json!(time_at(rng.random_range(0..200)).to_rfc3339())),
    ] {
        if rng.random_bool(odds) {
            details[field][key] = value;
        }
    }
    if rng.random_bool(0.8) {
        details["category_prices"] = json!({"Floor": krw_price(9_000), "Box": krw_price(0)});
        details["ticket_types"] = if rng.random_bool(0.5) { youth_ticket_types() } else { json!([]) };
    }
    let seating = json!({"name": "Hall", "categories": [{"name": "Floor"}, {"name": "Box"}],
        "zones": [{"rows": [{"row_number": "A", "seats": seats.collect::<Vec<_>>()}]}]});
    serde_json::from_value(json!({"seating": seating, "details": details})).unwrap()
}

pub(crate) fn random_prices(rng: &mut StdRng) -> Prices {
    let choices = [
        json!({}),
        json!({"category_prices": {"Floor": krw_price(12_000)}}),
        json!({"seat_prices": {"A3": krw_price(20_000)}, "ticket_types": youth_ticket_types()}),
    ];
    serde_json::from_value(choices.choose(rng).unwrap().clone()).unwrap()
}

pub(crate) fn random_showing(rng: &mut StdRng, id: &str, plan: &str) -> Showing {
    // Without an end, a showing lasts until the next one starts.
    let nth = (0..).zip(SHOWING_IDS).find(|(_, known)| *known == id).map_or(0, |(nth, _)| nth);
    let starts_s = 1_000 + 30 * nth;
    let mut showing =
        json!({"showing": id, "title": "Tonight", "starts_at": time_at(starts_s), "plan": plan});
    if rng.random_bool(0.3) {
        showing["prices"] = json!(random_prices(rng));
        (showing["time_zone"], showing["ends_at"]) = (json!("Asia/Seoul"), json!(time_at(starts_s + 30)));
        (showing["titles"], showing["venue"]) = (json!({"ko": "오늘 밤"}), json!("Lumière"));
        (showing["price_basis"], showing["import_mark"]) = (json!("own"), json!("imported"));
    }
    serde_json::from_value(showing).unwrap()
}

pub(crate) fn random_schedule(rng: &mut StdRng) -> Schedule {
    let larger = random_plan(rng, MAX_SEAT_COUNT);
    let mut hall = larger.clone();
    hall.seating.zones[0].rows[0].seats.truncate(rng.random_range(5..MAX_SEAT_COUNT));
    let beacon = Beacon { source: quicknet::SOURCE.to_owned(), round: 1_000, round_at: time_at(25) };
    let mut schedule = Schedule {
        title: "Tonight".to_owned(),
        titles: Default::default(),
        poster: rng.random_bool(0.3).then(|| "https://example.com/poster.jpg".to_owned()),
        opens_at: time_at(rng.random_range(0..20)),
        drains_at: maybe_in_range(rng, 0.3, 200..300).map(time_at),
        closes_at: time_at(rng.random_range(300..700)),
        policy: serde_json::from_value(random_policy(rng, time_at(0))).unwrap(),
        beacon: rng.random_bool(0.1).then_some(beacon),
        plans: [("hall".parse().unwrap(), hall), ("larger".parse().unwrap(), larger)].into(),
        showings: SHOWING_IDS[..rng.random_range(1..3)]
            .iter()
            .map(|id| random_showing(rng, id, "hall"))
            .collect(),
        start_offsets_s: Default::default(),
        seed_commitment: commitment(&DRAW_SEED),
        draw_key_id: "a".to_owned(),
        halls: Default::default(),
        rehearsal: None,
    };
    // A showing with prices must price every seat, also if its hall has none.
    if schedule.plans.values().all(|plan| plan.details.prices().is_empty()) {
        let all = json!({"Floor": krw_price(12_000), "Box": krw_price(0)});
        for showing in schedule.showings.iter_mut().filter(|showing| !showing.prices.is_empty()) {
            showing.prices.category_prices = serde_json::from_value(all.clone()).unwrap();
        }
    }
    if rng.random_bool(0.3) {
        let facts = json!({"out_of_service": [{"plan": "hall", "seats": ["A2"], "reason": "broken"}],
                           "places": [{"plan": "larger"}]});
        schedule.halls = serde_json::from_value(facts).unwrap();
    }
    // Some sales sell out at once, so that the waitlist fills and returned seats are withheld.
    if rng.random_bool(0.3) {
        schedule.showings.truncate(1);
        for plan in schedule.plans.values_mut() {
            plan.seating.zones[0].rows[0].seats.truncate(5);
            plan.details.blocked.insert(seat(2), "a camera".to_owned());
        }
        let policy = &mut schedule.policy;
        policy.only_while_seats_last = true;
        (policy.return_within_s, policy.waitlist_enter_within_s) = (Some(10), Some(40));
    }
    schedule
}
