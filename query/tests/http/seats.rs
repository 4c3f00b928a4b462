//! A showing's seat map, its changes, and seating plans.

use serde_json::{Value, json};
use usher_events::event::{HallChanged, SeatsBlocked, ShowingAdded};
use usher_events::ids::ShowingId;
use usher_events::plan::Showing;
use usher_testing::until;

use crate::fixtures::*;
use crate::requests::get;
use crate::staff::{get_as_operator, select_fields};
use crate::test_app::{PREMIERE_PATH, TestApp, partition};

const SEATS_PATH: &str = "/v1/openings/premiere/showings/evening/seats";

fn seat_states(response: &Value) -> Vec<(&str, &str)> {
    let seats = response["seats"].as_array().unwrap();
    seats.iter().map(|seat| (seat["seat"].as_str().unwrap(), seat["state"].as_str().unwrap())).collect()
}

#[tokio::test]
async fn seat_map_lists_every_seat_with_its_state() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let map = world.send(&get(SEATS_PATH)).await.expect_status(200);
    assert_eq!((&map["showing"], &map["version"]), (&json!("evening"), &json!(1)));
    assert_eq!(map["as_of"], format!("{}.8", partition("premiere")));
    assert!(map.get("since").is_none());
    let expected = [
        ("A1", "held"),
        ("A2", "held"),
        ("A3", "free"),
        ("A4", "free"),
        ("B1", "free"),
        ("B2", "free"),
        ("B3", "free"),
        ("B4", "blocked"),
    ];
    assert_eq!(seat_states(&map), expected);
    let other = world.send(&get(format!("{PREMIERE_PATH}/showings/matinee/seats"))).await.expect_status(200);
    assert_eq!((other["version"].as_u64(), seat_states(&other)[0]), (Some(0), ("A1", "free")));
}

#[tokio::test]
async fn applying_changes_since_a_version_gives_the_current_map() {
    let world = TestApp::new();
    let mut as_of = world.apply_events("premiere", events_until_hold(ANN)).await;
    let first = world.get_after(SEATS_PATH, &as_of).await;
    for event in [
        hold_released(ANN, hold_id(1), &["A1", "A2"]),
        held(ANN, hold_id(2), &["A2", "B1"]),
        booking_confirmed(ANN, hold_id(2), &["A2", "B1"]),
    ] {
        as_of = world.apply_events("premiere", [event]).await;
    }
    let changes = world.get_after(&format!("{SEATS_PATH}?since=1"), &as_of).await;
    assert_eq!((&changes["since"], &changes["version"]), (&json!(1), &json!(4)));
    assert_eq!(seat_states(&changes), [("A1", "free"), ("A2", "booked"), ("B1", "booked")]);
    let last = world.get_after(SEATS_PATH, &as_of).await;
    let mut patched: Vec<(&str, &str)> = seat_states(&first);
    for (seat, state) in seat_states(&changes) {
        patched.iter_mut().find(|(id, _)| *id == seat).unwrap().1 = state;
    }
    assert_eq!(patched, seat_states(&last));
    let two = world.get_after(&format!("{SEATS_PATH}?since=3"), &as_of).await;
    assert_eq!(seat_states(&two), [("A2", "booked"), ("B1", "booked")]);
    let none = world.get_after(&format!("{SEATS_PATH}?since=4"), &as_of).await;
    assert!(seat_states(&none).is_empty());
    let all = world.get_after(&format!("{SEATS_PATH}?since=0"), &as_of).await;
    assert_eq!(seat_states(&all), seat_states(&changes), "seats that never changed must be omitted");
}

#[tokio::test]
async fn a_compact_map_has_a_letter_for_each_seat_in_the_order_of_their_ids() {
    let world = TestApp::new();
    let mut as_of = world.apply_events("premiere", events_until_hold(ANN)).await;
    let map = world.get_after(&format!("{SEATS_PATH}?compact=true"), &as_of).await;
    assert_eq!((&map["version"], &map["states"]), (&json!(1), &json!("hhfffffx")));
    assert_eq!((&map["as_of"], map.get("seats")), (&json!(as_of), None));
    as_of = world.apply_events("premiere", [booking_confirmed(ANN, hold_id(1), &["A1", "A2"])]).await;
    let map = world.get_after(&format!("{SEATS_PATH}?compact=true"), &as_of).await;
    assert_eq!((&map["version"], &map["states"]), (&json!(2), &json!("bbfffffx")));
    let changes = world.get_after(&format!("{SEATS_PATH}?since=1"), &as_of).await;
    assert_eq!(
        seat_states(&changes),
        [("A1", "booked"), ("A2", "booked")],
        "a compact map's version must work as `since`"
    );
}

#[tokio::test]
async fn full_and_compact_maps_have_different_etags() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let compact = format!("{SEATS_PATH}?compact=true");
    let (whole, short) = (world.send(&get(SEATS_PATH)).await, world.send(&get(&compact)).await);
    let again = |tag: &str| get(&compact).header("if-none-match", tag);
    assert_eq!(world.send(&again(short.header("etag"))).await.status, 304);
    assert_eq!(world.send(&again(whole.header("etag"))).await.status, 200);
}

#[tokio::test]
async fn seat_request_with_both_since_and_compact_is_rejected() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let problem =
        world.send(&get(format!("{SEATS_PATH}?since=0&compact=true"))).await.expect_problem(422, "invalid");
    assert_eq!(problem["field"], "compact");
    world.send(&get(format!("{SEATS_PATH}?compact=perhaps"))).await.expect_problem(400, "malformed");
}

#[tokio::test]
async fn unknown_version_or_showing_returns_404() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    for path in [
        format!("{SEATS_PATH}?since=2"),
        format!("{PREMIERE_PATH}/showings/midnight/seats"),
        format!("{PREMIERE_PATH}/showings/midnight/seats?since=0"),
        "/v1/openings/encore/showings/evening/seats".to_owned(),
    ] {
        let problem = world.send(&get(path)).await.expect_problem(404, "not-found");
        assert!(problem["as_of"].is_string());
    }
}

#[tokio::test]
async fn plan_is_returned_as_it_was_added() {
    let world = TestApp::with_events([opening_scheduled().into()]).await;
    let hall = world.send(&get(format!("{PREMIERE_PATH}/plans/hall-1"))).await.expect_status(200);
    assert_eq!(hall["plan"], "hall-1");
    assert_eq!(hall["seating"]["zones"][0]["rows"][1]["seats"][2]["seat_guid"], "B3");
    assert_eq!(hall["details"]["blocked"]["B4"], "pillar");
    assert_eq!(
        (&hall["front"], &hall["stage_drawn"]),
        (&json!(null), &json!(false)),
        "a plan with only rows must have no front and no drawn stage"
    );
    world.send(&get(format!("{PREMIERE_PATH}/plans/hall-2"))).await.expect_problem(404, "not-found");
}

#[tokio::test]
async fn a_typed_reason_that_was_copied_into_the_next_weeks_plan_is_only_for_staff() {
    let reason = "kept for Guest Example, 010-0000-0000";
    let block = SeatsBlocked {
        at: at(1),
        showing: evening(),
        seats: seats(&["A2"]),
        reason: reason.to_owned(),
        until: None,
        kept: Vec::new(),
    };
    let mut next_week = opening_scheduled();
    for plan in next_week.plans.values_mut() {
        plan.details.blocked.insert(block.seats[0].clone(), reason.to_owned());
    }

    let world = TestApp::new();
    world.apply_operator_events("kim", "last-week", &[opening_scheduled().into(), block.into()]).await;
    world.apply_events("premiere", [next_week.into()]).await;

    let plan = world.send(&get(format!("{PREMIERE_PATH}/plans/hall-1"))).await.expect_status(200);
    assert_eq!(plan["details"]["blocked"], json!({"A2": "not for sale", "B4": "pillar"}));
    assert_eq!(get_as_operator(&world, "showings/evening/seats/A2").await["reason"], reason);
    assert_eq!(get_as_operator(&world, "halls").await["halls"][0]["blocks"][0]["reason"], reason);
}

#[tokio::test]
async fn added_showing_or_reset_hall_does_not_make_screens_reload_the_other_showings() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let seats_changed_after = async |events| {
        let as_of = world.apply_events("premiere", events).await;
        let sales = get_as_operator(&world, &format!("sales?after={as_of}")).await;
        select_fields(&sales["showings"], &["seats_changed"])
    };
    let before = seats_changed_after(Vec::new()).await;
    let matinee = opening_scheduled().showings.remove(1);

    let showing = Showing { showing: ShowingId::new("extra").unwrap(), ..matinee.clone() };
    let added = seats_changed_after(vec![ShowingAdded { at: at(200), showing }.into()]).await;
    assert_eq!([0, 1].map(|showing| added[showing] == before[showing]), [true, true]);

    let reset =
        seats_changed_after(vec![HallChanged { at: at(201), showing: matinee, fresh: true }.into()]).await;
    assert_eq!([0, 1, 2].map(|showing| reset[showing] == added[showing]), [true, false, true]);
}

#[tokio::test]
async fn seat_map_follows_the_booking_view_while_the_queue_view_is_stalled() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let version = async || world.send(&get(SEATS_PATH)).await.expect_status(200)["version"].clone();
    assert_eq!(version().await, 1);

    world.apply_to_booking_view("premiere", &[hold_released(ANN, hold_id(1), &["A1", "A2"])]).await;
    until("the released seats to show", async || version().await == 2).await;
}
