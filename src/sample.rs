//! The sample opening: a concert film in two theatres with four halls.
//!
//! All names are fictional. The halls are generated here, in pretix's open seating-plan format.

use serde_json::{Value, json};
use tracing::info;
use usher_command::http::{CommandState, schedule_as};
use usher_events::ids::OpeningId;
use usher_events::policy::{Payment, Policy};
use usher_events::time::Timestamp;
use usher_http::problem::Problem;

use crate::default_policy::default_policy;

/// Seconds from creating the sample opening until it opens.
const OPENS_IN_S: u32 = 30;
/// How long the sample opening stays open, in seconds.
const SALE_DURATION_S: u32 = 4 * 3600;

/// How many days are tried for showings whose halls are in use.
const MAX_DAYS_LATER: u32 = 3_000;

/// The venues' time zone, and its offset from UTC, which is the same all year.
const TIME_ZONE: &str = "Asia/Seoul";
const UTC_OFFSET_MS: i64 = 9 * 3_600_000;
const DAY_MS: i64 = 24 * 3_600_000;

// Venues and halls have no translations, so their names are bilingual, like the signs in Seoul.
const GANGNAM: &str = "Gangnam (강남)";
const HONGDAE: &str = "Hongdae (홍대)";
const HALL_1: &str = "Hall 1 (1관)";
const HALL_2: &str = "Hall 2 (2관)";

/// A film, with its running time.
pub(crate) struct Film {
    pub(crate) title: &'static str,
    pub(crate) korean_title: &'static str,
    pub(crate) minutes: u32,
}

pub(crate) const CONCERT_FILM: Film =
    Film { title: "Northern Lights", korean_title: "노던 라이츠", minutes: 110 };

/// The layout from which a sample hall is generated.
pub(crate) struct HallPlan {
    /// The plan's name in the API.
    pub(crate) plan: &'static str,
    venue: &'static str,
    name: &'static str,
    /// The number of seat rows in the hall.
    row_count: u32,
    seats_per_block: &'static [u32],
    /// The number of wheelchair spaces, which are in the last row.
    wheelchair_spaces: u32,
}

pub(crate) const SAMPLE_HALLS: [HallPlan; 4] = [
    HallPlan {
        plan: "gangnam-1",
        venue: GANGNAM,
        name: HALL_1,
        row_count: 16,
        seats_per_block: &[4, 12, 4],
        wheelchair_spaces: 4,
    },
    HallPlan {
        plan: "gangnam-2",
        venue: GANGNAM,
        name: HALL_2,
        row_count: 12,
        seats_per_block: &[4, 8, 4],
        wheelchair_spaces: 2,
    },
    HallPlan {
        plan: "hongdae-1",
        venue: HONGDAE,
        name: HALL_1,
        row_count: 18,
        seats_per_block: &[5, 9, 5],
        wheelchair_spaces: 4,
    },
    HallPlan {
        plan: "hongdae-2",
        venue: HONGDAE,
        name: HALL_2,
        row_count: 10,
        seats_per_block: &[6, 6],
        wheelchair_spaces: 2,
    },
];

/// The distance between seats, rows and aisles, in plan units.
const SEAT_SPACING: u32 = 25;

/// The body of `PUT /v1/openings/{opening}` that `usher sample` prints at `now`. It cannot know which halls are free,
/// so its showings end before those of `--sample` and `--demo` begin.
pub(crate) fn printed_opening(now: Timestamp) -> Value {
    concert(now, 0, "matinee", 14)
}

/// The opening of `--sample`.
fn sample_opening(now: Timestamp, days_later: u32) -> Value {
    concert(now, days_later, "evening", 19)
}

fn concert(now: Timestamp, days_later: u32, time_of_day: &str, first_hour: u32) -> Value {
    let mut body = opening(now, SALE_DURATION_S, |closes_at| {
        let showing_in = |(i, hall): (u32, &HallPlan)| {
            let starts_at = venue_time(closes_at, 1 + days_later, first_hour, i * 30);
            showing(&format!("{}-{time_of_day}", hall.plan), hall, &CONCERT_FILM, starts_at)
        };
        (0..).zip(&SAMPLE_HALLS).map(showing_in).collect()
    });
    body["title"] = json!("Northern Lights: the concert film");
    body["titles"] = json!({"ko": "노던 라이츠: 콘서트 필름"});
    body
}

/// Returns the moment when the venues' clocks show `hour` and `minute`, `days` after the day of `from`.
pub(crate) fn venue_time(from: Timestamp, days: u32, hour: u32, minute: u32) -> Timestamp {
    let midnight = Timestamp(from.0 - (from.0 + UTC_OFFSET_MS).rem_euclid(DAY_MS));
    midnight.plus_s(((days * 24 + hour) * 60 + minute) * 60)
}

/// Builds one of an opening's `showings`.
pub(crate) fn showing(id: &str, hall: &HallPlan, film: &Film, starts_at: Timestamp) -> Value {
    json!({
        "showing": id,
        "title": film.title,
        "titles": {"ko": film.korean_title},
        "starts_at": starts_at.to_rfc3339(),
        "ends_at": starts_at.plus_s(film.minutes * 60).to_rfc3339(),
        "time_zone": TIME_ZONE,
        "venue": hall.venue,
        "plan": hall.plan,
    })
}

/// Builds an untitled opening that uses the sample's halls and sells for `open_for_s` seconds. `showings` builds the
/// showings from the time at which the sale closes.
pub(crate) fn opening(now: Timestamp, open_for_s: u32, showings: impl Fn(Timestamp) -> Vec<Value>) -> Value {
    let opens_at = now.plus_s(OPENS_IN_S);
    let closes_at = opens_at.plus_s(open_for_s);
    let mut plans = serde_json::Map::new();
    let mut details = serde_json::Map::new();
    for hall in &SAMPLE_HALLS {
        plans.insert(hall.plan.to_owned(), seating_json(hall));
        details.insert(hall.plan.to_owned(), hall_details(hall));
    }
    json!({
        "opens_at": opens_at.to_rfc3339(),
        "closes_at": closes_at.to_rfc3339(),
        "policy": Policy { booking_names_seats: true, cancel_until_s: Some(3_600), ..default_policy(Payment::None) },
        "plans": plans,
        "details": details,
        "showings": showings(closes_at),
    })
}

/// Like [`schedule_as`], but on the first days on which the halls are free: an earlier sample or demo keeps its halls,
/// even after its sale has closed. `body` builds the opening with its showings that many days later.
pub(crate) async fn schedule_on_free_days(
    actor: &'static str,
    state: &CommandState,
    opening: &OpeningId,
    body: fn(Timestamp, u32) -> Value,
) -> Result<bool, Problem> {
    let mut days_later = 0;
    loop {
        match schedule_as(actor, state, opening, &body(Timestamp::now(), days_later)).await {
            Err(problem) if problem.kind() == "hall-in-use" && days_later < MAX_DAYS_LATER => days_later += 1,
            outcome => return outcome,
        }
    }
}

/// Schedules the sample opening under the first free id.
pub(crate) async fn schedule_sample(state: &CommandState) -> Result<(), String> {
    for i in 1..=1_000 {
        let name = if i == 1 { "concert".to_owned() } else { format!("concert-{i}") };
        let opening = OpeningId::new(&name).map_err(|error| error.to_string())?;
        let scheduled = schedule_on_free_days("sample", state, &opening, sample_opening).await;
        if scheduled.map_err(|problem| format!("the sample opening: {problem:?}"))? {
            info!(%opening, "the sample opening opens in half a minute");
            return Ok(());
        }
    }
    Err("there are a thousand sample openings already".to_owned())
}

/// A row's letter: A is nearest to the screen.
fn row_letter(row: u32) -> char {
    char::from_u32('A' as u32 + row).unwrap_or('?')
}

/// Returns a row's price category: the first two rows are front, the middle rows are prime, and the rest are
/// standard.
fn price_category(hall: &HallPlan, row: u32) -> &'static str {
    match row {
        0 | 1 => "Front",
        _ if row >= hall.row_count / 3 && row < hall.row_count - hall.row_count / 4 => "Prime",
        _ => "Standard",
    }
}

fn seating_json(hall: &HallPlan) -> Value {
    let rows: Vec<Value> = (0..hall.row_count).map(|row| self::row_json(hall, row)).collect();
    let across: u32 = hall.seats_per_block.iter().sum::<u32>() + hall.seats_per_block.len() as u32;
    json!({
        "name": hall.name,
        "categories": [
            {"name": "Front", "color": "#6b7280"},
            {"name": "Standard", "color": "#2563eb"},
            {"name": "Prime", "color": "#b45309"},
        ],
        "zones": [{"position": {"x": SEAT_SPACING, "y": 3 * SEAT_SPACING}, "rows": rows}],
        "size": {"width": (across + 2) * SEAT_SPACING, "height": (hall.row_count + 5) * SEAT_SPACING},
    })
}

fn row_json(hall: &HallPlan, row: u32) -> Value {
    let mut seats = Vec::new();
    let mut number = 0;
    let mut x = 0;
    for block in hall.seats_per_block {
        for _ in 0..*block {
            number += 1;
            seats.push(json!({
                "seat_guid": format!("{}{number}", row_letter(row)),
                "seat_number": number.to_string(),
                "position": {"x": x * SEAT_SPACING, "y": 0},
                "category": price_category(hall, row),
            }));
            x += 1;
        }
        // Leave a gap for the aisle.
        x += 1;
    }
    json!({"row_number": row_letter(row).to_string(), "position": {"x": 0, "y": row * SEAT_SPACING}, "seats": seats})
}

/// Builds a hall's prices, ticket types and seat kinds. Wheelchair spaces are at the ends of the last row,
/// each next to a companion seat.
fn hall_details(hall: &HallPlan) -> Value {
    let back = row_letter(hall.row_count - 1);
    let last: u32 = hall.seats_per_block.iter().sum();
    let mut kinds = serde_json::Map::new();
    for place in 0..hall.wheelchair_spaces {
        let pair = place / 2;
        let (wheelchair, companion) = if place % 2 == 0 {
            (1 + 2 * pair, 2 + 2 * pair)
        } else {
            (last - 2 * pair, last - 1 - 2 * pair)
        };
        kinds.insert(format!("{back}{wheelchair}"), json!("wheelchair"));
        kinds.insert(format!("{back}{companion}"), json!("companion"));
    }

    let prices = |discount: u32| {
        let won = |amount: u32| json!({"amount": amount - discount, "currency": "KRW"});
        json!({"Front": won(13_000), "Standard": won(15_000), "Prime": won(17_000)})
    };
    json!({
        "kinds": kinds,
        "category_prices": prices(0),
        "ticket_types": [
            {"name": "Adult", "titles": {"ko": "성인"}},
            {"name": "Youth", "titles": {"ko": "청소년"}, "category_prices": prices(3_000)},
            {"name": "Senior", "titles": {"ko": "경로"}, "category_prices": prices(7_000)},
        ],
    })
}

#[cfg(test)]
mod tests {
    use usher_events::ids::SeatId;
    use usher_events::plan::{Plan, SeatDetails, SeatKind, Seating};

    use super::*;

    fn sample_plans() -> Vec<Plan> {
        let sample = sample_opening(Timestamp(0), 0);
        let plan = |hall: &HallPlan| Plan {
            seating: serde_json::from_value::<Seating>(sample["plans"][hall.plan].clone()).unwrap(),
            details: serde_json::from_value::<SeatDetails>(sample["details"][hall.plan].clone()).unwrap(),
        };
        SAMPLE_HALLS.iter().map(plan).collect()
    }

    #[test]
    fn showings_start_the_day_after_the_sale_closes_whenever_the_sample_is_created() {
        // In Seoul, these sales close at 23:59, 00:00 and 13:12.
        for (now, starts_at) in [
            ("2026-03-01T10:58:30Z", "2026-03-02T10:00:00Z"),
            ("2026-03-01T10:59:30Z", "2026-03-03T10:00:00Z"),
            ("2026-03-02T00:12:07Z", "2026-03-03T10:00:00Z"),
        ] {
            let sample = sample_opening(Timestamp::parse_rfc3339(now).unwrap(), 0);
            assert_eq!(sample["showings"][0]["starts_at"], starts_at, "{now}");
        }
    }

    #[test]
    fn every_hall_is_a_valid_plan_of_120_to_350_seats() {
        for plan in sample_plans() {
            assert_eq!(plan.check(), Ok(()));
            let seats = plan.seating.seats().count();
            assert!((120..=350).contains(&seats), "{}: {seats}", plan.seating.name);
        }
    }

    #[test]
    fn every_hall_has_seats_g7_and_g8_and_a_companion_seat_per_wheelchair_space() {
        for plan in sample_plans() {
            for seat in ["G7", "G8"] {
                assert!(plan.seating.seats().any(|known| known.seat_guid.as_str() == seat));
            }
            let of = |kind| plan.details.kinds.values().filter(|known| **known == kind).count();
            assert!(of(SeatKind::Wheelchair) >= 2);
            assert_eq!(of(SeatKind::Wheelchair), of(SeatKind::Companion));
            let back = SeatId::new(&format!("{}1", row_letter(plan.seating.zones[0].rows.len() as u32 - 1)))
                .unwrap();
            assert_eq!(plan.details.kinds.get(&back), Some(&SeatKind::Wheelchair));
        }
    }
}
