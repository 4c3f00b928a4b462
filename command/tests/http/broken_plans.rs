//! Tests that plans from pretix's editor load unmodified, and that deliberately broken plans are refused with
//! the path of the error.

use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use usher_events::plan::Plan;

use crate::http::fixtures::CONCERT_PATH;
use crate::http::instance::Instance;
use crate::http::requests::{OPERATOR_KEY, put};

const RANDOM_PLAN_COUNT: usize = 400;

/// Builds a row with every field that pretix's editor writes, including those that usher ignores.
fn editor_row(zone: &str, number: u32) -> Value {
    let seat = |seat: u32| {
        json!({
            "seat_number": seat.to_string(), "seat_guid": format!("{zone}-{number}-{seat}"),
            "uuid": format!("00000000-0000-4000-8000-{number:06}{seat:06}"),
            "position": {"x": f64::from(seat) * 25.0, "y": 0}, "category": "Parkett", "radius": 10,
        })
    };
    json!({
        "row_number": number.to_string(), "row_number_position": "both",
        "position": {"x": 20.5, "y": f64::from(number) * 30.0},
        "uuid": format!("00000000-0000-4000-9000-{number:012}"),
        "seats": (1..=6).map(seat).collect::<Vec<_>>(),
    })
}

fn editor_area(shape: &str) -> Value {
    json!({
        "shape": shape, "color": "#cccccc", "border_color": "#000000", "rotation": 0,
        "uuid": "00000000-0000-4000-a000-000000000001", "position": {"x": 0, "y": 0},
        "rectangle": {"width": 300, "height": 40}, "circle": {"radius": 4},
        "ellipse": {"radius": {"x": 1, "y": 2}}, "polygon": {"points": [{"x": 0, "y": 0}, {"x": 1, "y": 2}]},
        "text": {"position": {"x": 150, "y": 20}, "color": "#333333", "text": "Bühne / 무대"},
    })
}

/// Builds a seating plan as pretix's editor writes it.
fn editor_plan() -> Value {
    let zone = |zone: &str, y: u32| {
        json!({
            "name": zone, "zone_id": zone, "uuid": "00000000-0000-4000-b000-000000000001",
            "position": {"x": 0, "y": y}, "rows": [editor_row(zone, 1), editor_row(zone, 2)],
            "areas": [editor_area("rectangle"), editor_area("text")],
        })
    };
    json!({
        "name": "Großer Saal", "size": {"width": 600, "height": 400},
        "categories": [{"name": "Parkett", "color": "#33c"}, {"name": "Rang", "color": "#3c3"}],
        "zones": [zone("stalls", 0), zone("balcony", 200)],
    })
}

fn valid_plan() -> Value {
    json!({"seating": editor_plan(), "details": {
        "kinds": {"stalls-1-1": "wheelchair", "stalls-1-2": "companion"},
        "blocked": {"balcony-2-6": "Säule"},
        "category_prices": {"Parkett": {"amount": 27_000, "currency": "KRW"}},
        "seat_prices": {"stalls-2-3": {"amount": 30_000, "currency": "KRW"}},
    }})
}

/// Returns a plan with one random error, and the path of that error.
fn randomly_broken_plan(random: &mut StdRng) -> (Value, String) {
    let mut plan = valid_plan();
    let (z, r, s) = (random.random_range(0..2), random.random_range(0..2), random.random_range(1..6));
    let zone = format!("seating.zones[{z}]");
    let row = format!("{zone}.rows[{r}]");
    let seat = format!("{row}.seats[{s}]");
    let wrong =
        [json!(null), json!(7), json!(true), json!([]), json!({"x": []})].choose(random).unwrap().clone();
    let text_for_number = json!("12px");
    let name = |random: &mut StdRng| "x".repeat(random.random_range(101..2_000));
    let (path, value): (String, Value) = match random.random_range(0..22) {
        0 => (format!("{seat}.seat_guid"), wrong),
        1 => (format!("{seat}.seat_guid"), json!("")),
        2 => (format!("{seat}.seat_guid"), json!(name(random))),
        3 => (
            format!("{seat}.seat_guid"),
            plan["seating"]["zones"][z]["rows"][r]["seats"][0]["seat_guid"].clone(),
        ),
        4 => (format!("{seat}.seat_guid"), json!("a\u{7}b")),
        5 => (format!("{seat}.seat_number"), wrong),
        6 => (format!("{seat}.category"), json!("Loge")),
        7 => (format!("{seat}.category"), wrong),
        8 => (format!("{seat}.position.x"), text_for_number),
        9 => (format!("{seat}.position"), json!("left")),
        10 => (seat, json!("A1")),
        11 => (format!("{row}.seats"), json!("many")),
        12 => (format!("{row}.row_number"), json!({"of": 3})),
        13 => (row, json!(null)),
        14 => (format!("{zone}.rows"), json!({})),
        15 => (format!("{zone}.position.y"), json!(null)),
        16 => (zone, json!(12)),
        17 => ("seating.categories[1].name".to_owned(), json!("Parkett")),
        18 => ("seating.categories".to_owned(), json!("Parkett")),
        19 => ("seating.size.width".to_owned(), text_for_number),
        20 => ("details.kinds.stalls-1-1".to_owned(), json!("throne")),
        _ => ("details.category_prices.Parkett.amount".to_owned(), json!(-1)),
    };
    *value_at_path(&mut plan, &path) = value;
    (plan, path)
}

/// Returns the JSON value at a path like `zones[0].name`.
fn value_at_path<'a>(plan: &'a mut Value, path: &str) -> &'a mut Value {
    let pointer = path.replace('[', "/").replace(']', "").replace('.', "/");
    plan.pointer_mut(&format!("/{pointer}")).unwrap_or_else(|| panic!("the plan has no value at {path}"))
}

#[test]
fn a_plan_from_the_pretix_editor_loads_unmodified() {
    let plan = Plan::read(&editor_plan().to_string()).unwrap();
    assert_eq!(plan.seating.seats().count(), 24);
    assert_eq!(Plan::read(&valid_plan().to_string()).unwrap().seating, plan.seating);
}

#[test]
fn each_broken_plan_reports_the_path_of_its_error() {
    let mut random = StdRng::seed_from_u64(1);
    for i in 0..RANDOM_PLAN_COUNT {
        let (plan, path) = randomly_broken_plan(&mut random);
        let errors = Plan::read(&plan.to_string()).expect_err(&path);
        assert!(errors.iter().any(|fault| fault.path == path), "plan {i}, broken at {path}: {errors:?}");
        assert!(errors.iter().all(|fault| !fault.problem.is_empty()));
    }
}

#[test]
fn a_plan_with_random_bytes_removed_never_causes_a_panic() {
    let text = valid_plan().to_string();
    let mut random = StdRng::seed_from_u64(2);
    for _ in 0..RANDOM_PLAN_COUNT {
        let mut bytes = text.clone().into_bytes();
        let from = random.random_range(0..bytes.len());
        let to = (from + random.random_range(1..200)).min(bytes.len());
        bytes.drain(from..to);
        if let Err(errors) = Plan::read(&String::from_utf8_lossy(&bytes)) {
            assert!(errors.iter().all(|fault| !fault.path.is_empty()), "{errors:?}");
        }
    }
}

#[tokio::test]
async fn broken_plans_are_refused_over_http_naming_the_field_and_append_nothing() {
    let instance = Instance::new().await;
    instance.open().await;
    let mut random = StdRng::seed_from_u64(3);
    for _ in 0..RANDOM_PLAN_COUNT / 2 {
        let (plan, path) = randomly_broken_plan(&mut random);
        let call = put(format!("{CONCERT_PATH}/plans/hall-2")).bearer(OPERATOR_KEY).json(&plan);
        let problem = instance.send_expecting_refusal(call).await.expect_problem(422, "invalid");
        assert_eq!(problem["field"], path, "{problem}");
    }
    let call = put(format!("{CONCERT_PATH}/plans/hall-2")).bearer(OPERATOR_KEY).json(&valid_plan());
    assert_eq!(instance.send(&call).await.status, 201);
}
