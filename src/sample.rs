//! The sample opening: a concert film in two theatres with four halls.
//!
//! All names are fictional. The halls are generated here, in pretix's open seating-plan format.

use serde_json::{Value, json};
use tracing::info;
use usher_command::http::CommandState;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;

/// Seconds from creating the sample opening until it opens.
const OPENS_IN_S: u32 = 30;
/// How long the sample opening stays open, in seconds.
const SALE_DURATION_S: u32 = 4 * 3600;

/// The layout from which a sample hall is generated.
struct HallPlan {
    name: &'static str,
    title: &'static str,
    /// The number of seat rows in the hall.
    row_count: u32,
    seats_per_block: &'static [u32],
    /// The number of wheelchair spaces, which are in the last row.
    wheelchair_spaces: u32,
}

const SAMPLE_HALLS: [HallPlan; 4] = [
    HallPlan {
        name: "gangnam-1",
        title: "Lumen Gangnam, hall 1",
        row_count: 16,
        seats_per_block: &[4, 12, 4],
        wheelchair_spaces: 4,
    },
    HallPlan {
        name: "gangnam-2",
        title: "Lumen Gangnam, hall 2",
        row_count: 12,
        seats_per_block: &[4, 8, 4],
        wheelchair_spaces: 2,
    },
    HallPlan {
        name: "hongdae-1",
        title: "Lumen Hongdae, hall 1",
        row_count: 18,
        seats_per_block: &[5, 9, 5],
        wheelchair_spaces: 4,
    },
    HallPlan {
        name: "hongdae-2",
        title: "Lumen Hongdae, hall 2",
        row_count: 10,
        seats_per_block: &[6, 6],
        wheelchair_spaces: 2,
    },
];

/// The distance between seats, rows and aisles, in plan units.
const SEAT_SPACING: u32 = 25;

/// The body of `PUT /v1/openings/{opening}` for the sample, as of `now`.
pub(crate) fn sample_opening(now: Timestamp) -> Value {
    sample_with_sale_duration(now, SALE_DURATION_S)
}

/// Builds the sample with a sale of `open_for_s` seconds. Its showings start 20 hours after the sale closes.
pub(crate) fn sample_with_sale_duration(now: Timestamp, open_for_s: u32) -> Value {
    let opens_at = now.plus_s(OPENS_IN_S);
    let closes_at = opens_at.plus_s(open_for_s);
    let mut plans = serde_json::Map::new();
    let mut details = serde_json::Map::new();
    let mut showings = Vec::new();
    for (i, hall) in (0u32..).zip(&SAMPLE_HALLS) {
        plans.insert(hall.name.to_owned(), seating_json(hall));
        details.insert(hall.name.to_owned(), hall_details(hall));
        let starts_at = closes_at.plus_s(20 * 3600 + i * 1800);
        showings.push(json!({
            "showing": format!("{}-evening", hall.name),
            "title": hall.title,
            "starts_at": starts_at.to_rfc3339(),
            "time_zone": "Asia/Seoul",
            "plan": hall.name,
        }));
    }
    json!({
        "title": "Northern Lights: the concert film",
        "titles": {"ko": "노던 라이츠: 콘서트 필름"},
        "opens_at": opens_at.to_rfc3339(),
        "closes_at": closes_at.to_rfc3339(),
        "policy": {
            "capacity": 200, "max_seats": 4, "payment": "none", "booking_names_seats": true, "sold_until_s": 0,
            "only_while_seats_last": true, "cancel_until_s": 3_600,
            "max_per_source": 10, "max_per_source_after_draw": 100, "return_within_s": 600,
            "waitlist_enter_within_s": 1_800, "rejoin": true,
        },
        "plans": plans,
        "details": details,
        "showings": showings,
    })
}

/// Schedules the sample opening under the first free id.
pub(crate) async fn schedule_sample(state: &CommandState) -> Result<(), String> {
    let body = sample_opening(Timestamp::now());
    for i in 1..=1_000 {
        let name = if i == 1 { "concert".to_owned() } else { format!("concert-{i}") };
        let opening = OpeningId::new(&name).map_err(|error| error.to_string())?;
        let scheduled = usher_command::http::schedule_as("sample", state, &opening, &body).await;
        if scheduled.map_err(|problem| format!("the sample opening: {problem:?}"))? {
            let opens_at = body["opens_at"].as_str();
            info!(opening = name, opens_at, "the sample opening opens in half a minute");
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
        "name": hall.title,
        "categories": [
            {"name": "Front", "color": "#6b7280"},
            {"name": "Standard", "color": "#2563eb"},
            {"name": "Prime", "color": "#b45309"},
        ],
        "zones": [{"name": "Floor", "position": {"x": SEAT_SPACING, "y": 3 * SEAT_SPACING}, "rows": rows}],
        "size": {"width": (across + 2) * SEAT_SPACING, "height": (hall.row_count + 5) * SEAT_SPACING},
    })
}

fn row_json(hall: &HallPlan, row: u32) -> Value {
    let mut seats = Vec::new();
    let (mut number, mut x) = (0, 0);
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

/// Builds a hall's prices and seat kinds. Wheelchair spaces are at the ends of the last row, each next to a
/// companion seat.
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
    let won = |amount: u32| json!({"amount": amount, "currency": "KRW"});
    json!({
        "kinds": kinds,
        "category_prices": {"Front": won(18_000), "Standard": won(22_000), "Prime": won(27_000)},
    })
}

#[cfg(test)]
mod tests {
    use usher_events::ids::SeatId;
    use usher_events::plan::{Plan, SeatDetails, SeatKind, Seating};

    use super::*;

    fn sample_plans() -> Vec<Plan> {
        let sample = sample_opening(Timestamp(0));
        let plan = |hall: &HallPlan| Plan {
            seating: serde_json::from_value::<Seating>(sample["plans"][hall.name].clone()).unwrap(),
            details: serde_json::from_value::<SeatDetails>(sample["details"][hall.name].clone()).unwrap(),
        };
        SAMPLE_HALLS.iter().map(plan).collect()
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
