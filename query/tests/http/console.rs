//! What operators see beside what everybody sees.

use serde_json::json;
use usher_events::event::*;
use usher_events::time::Timestamp;

use crate::calls::{MERCHANT, OPERATOR, OTHER_OPERATOR, get, visitor};
use crate::happenings::*;
use crate::world::{PREMIERE, World};

#[tokio::test]
async fn a_key_is_told_whose_it_is_and_what_it_may() {
    let world = World::new();
    let may = ["see", "guests", "sell", "check-in", "manage"];
    let told = json!({"name": "theatre", "role": "operator", "may": may, "prefixes": ["play-"]});
    assert_eq!(world.send(&get("/v1/console").by(OTHER_OPERATOR)).await.expect(200), told);
    world.send(&get("/v1/console")).await.problem(401, "unauthorized");
    world.send(&get("/v1/console").by(MERCHANT)).await.problem(403, "forbidden");
}

#[tokio::test]
async fn who_did_what_is_for_operators_of_the_opening_only() {
    let world = World::new();
    let message = MessageChanged { at: at(5), message: Some("Soon".to_owned()) };
    let as_of = world.happen_by("box-office", "premiere", &[scheduled().into(), message.into()]).await;
    let path = format!("{PREMIERE}/acts?after={as_of}");
    let acts = world.send(&get(&path).by(OPERATOR)).await.expect(200);
    let newest = &acts["acts"][0];
    assert_eq!((&newest["who"], &newest["what"]), (&json!("box-office"), &json!("MessageChanged")));
    assert_eq!((newest["at"].as_str(), acts["as_of"].as_str()), (Some(&*at(5).to_rfc3339()), Some(&*as_of)));
    world.send(&get(&path)).await.problem(401, "unauthorized");
    for other in [OTHER_OPERATOR, MERCHANT, &visitor('a').0] {
        world.send(&get(&path).by(other)).await.problem(403, "forbidden");
    }
}

#[tokio::test]
async fn each_view_is_as_far_behind_as_the_log_has_more() {
    let world = World::after([scheduled().into()]).await;
    world.happen_in_queue("premiere", &[joined(ANN, None), joined(BEN, None)]).await;
    world.log_grows("premiere", 5);
    let answer = world.send(&get(format!("{PREMIERE}/views")).by(OPERATOR)).await.expect(200);
    let behind = |view: &str| (&answer["views"][view]["position"], &answer["views"][view]["behind"]);
    assert_eq!(behind("queue"), (&json!(3), &json!(2)));
    assert_eq!(behind("booking"), (&json!(1), &json!(4)));
    assert!(answer["views"]["queue"]["seen_at"].as_str() <= answer["server_time"].as_str());
}

#[tokio::test]
async fn the_flow_has_who_ever_joined_was_admitted_entered_and_missed() {
    let entered = VisitorEntered { at: at(71), ticket: ANN, leave_by: at(600) };
    let missed = AdmissionsExpired { at: at(95), away: vec![BEN], spent: Vec::new() };
    let returned = VisitorsReturned { at: at(96), tickets: vec![BEN] };
    let world = World::after(three()).await;
    let rest =
        [admitted(ANN, 1, at(70)), admitted(BEN, 2, at(70)), entered.into(), missed.into(), returned.into()];
    let as_of = world.happen("premiere", rest.into_iter().chain([admitted(BEN, 2, at(97))])).await;
    let path = format!("{PREMIERE}/flow?after={as_of}");
    let flow = world.send(&get(&path).by(OPERATOR)).await.expect(200);
    let counts = ["joined", "admitted", "entered", "missed"].map(|name| flow[name].as_u64().unwrap());
    assert_eq!(counts, [3, 3, 1, 1], "who missed one and came back was admitted twice");
    world.send(&get(&path)).await.problem(401, "unauthorized");
    world.send(&get(&path).by(OTHER_OPERATOR)).await.problem(403, "forbidden");
    let elsewhere = get("/v1/openings/nowhere/flow").by(OPERATOR);
    world.send(&elsewhere).await.problem(404, "not-found");
}

#[tokio::test]
async fn the_flow_shows_the_last_minutes_to_who_comes_in_the_middle() {
    let ago = |seconds: i64| Timestamp(Timestamp::now().0 - seconds * 1_000);
    let join = |ticket, seconds| VisitorJoined {
        at: ago(seconds),
        ticket,
        number: None,
        subject: None,
        source: None,
    };
    let events = [join(ANN, 3_600), join(BEN, 120), join(CAT, 120)].map(Event::from);
    let world = World::after([scheduled().into()].into_iter().chain(events)).await;
    let flow = world.send(&get(format!("{PREMIERE}/flow")).by(OPERATOR)).await.expect(200);
    let buckets = flow["buckets"].as_array().unwrap();
    assert_eq!((buckets.len(), &flow["bucket_s"], &flow["joined"]), (30, &json!(10), &json!(3)));
    let of_minutes: u64 = buckets.iter().map(|bucket| bucket["joined"].as_u64().unwrap()).sum();
    assert_eq!(of_minutes, 2, "an hour ago is not shown");
}

#[tokio::test]
async fn somebody_in_line_is_watched_with_the_estimate_that_they_are_told() {
    let world = World::after(three()).await;
    let flow = world.send(&get(format!("{PREMIERE}/flow")).by(OPERATOR)).await.expect(200);
    // One a second is the limit, so that the last of three is next within a minute.
    let watched = &flow["watched"];
    assert_eq!((&watched["number"], &watched["ahead"]), (&json!(3), &json!(2)));
    assert!(watched["eta"]["expected"].is_string(), "{watched}");
    let as_of = world.happen("premiere", [OpeningPaused { at: at(70) }.into()]).await;
    let paused = world.send(&get(format!("{PREMIERE}/flow?after={as_of}")).by(OPERATOR)).await.expect(200);
    assert_eq!(paused["watched"], json!(null), "nobody knows while nobody is admitted");
}

#[tokio::test]
async fn every_rule_is_told_also_those_that_are_as_by_default() {
    let world = World::after([scheduled().into()]).await;
    let path = format!("{PREMIERE}/policy");
    let policy = world.send(&get(&path).by(OPERATOR)).await.expect(200)["policy"].clone();
    assert_eq!((&policy["capacity"], &policy["admissions_per_minute"]), (&json!(4), &json!(60)));
    assert_eq!((&policy["no_single_seat"], &policy["join"]), (&json!(false), &json!("anyone")));
    assert_eq!(policy["wheelchair_until_s"], json!(null));
    world.send(&get(&path)).await.problem(401, "unauthorized");
}

/// Three in line, of whom nobody is admitted yet.
fn three() -> Vec<Event> {
    in_line([(ANN, 1), (BEN, 2), (CAT, 3)].map(|(ticket, number)| joined(ticket, Some(number))))
}
