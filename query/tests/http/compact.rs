//! A status that stays small however many showings there are, and what it costs.

use metrics_exporter_prometheus::PrometheusBuilder;
use serde_json::{Value, json};
use usher_events::event::*;
use usher_events::ids::ShowingId;
use usher_events::plan::Showing;

use crate::calls::{Call, OPERATOR, get};
use crate::happenings::*;
use crate::listener::Listener;
use crate::world::{PREMIERE, World};

fn watching(showing: &str) -> Call {
    get(format!("{PREMIERE}/updates?compact=true&showing={showing}"))
}

fn late_show() -> Event {
    let [mut showing, ..] = <[Showing; 2]>::try_from(scheduled().showings).unwrap();
    showing.showing = ShowingId::new("late").unwrap();
    ShowingAdded { at: at(95), showing }.into()
}

/// What the listener is told first.
async fn begun(world: &World, call: &Call) -> (Listener, Value) {
    let mut listener = world.listen(call).await;
    let status = listener.expect("status").await.data;
    if call.path.contains("showing=") {
        listener.expect("seats").await;
    }
    (listener, status)
}

#[tokio::test]
async fn a_compact_status_names_the_list_of_showings_and_is_the_same_in_all_else() {
    let world = World::after(holds(ANN)).await;
    let mut whole = world.send(&get(PREMIERE)).await.expect(200);
    let mut compact = world.send(&get(format!("{PREMIERE}?compact=true"))).await.expect(200);
    let listed = world.send(&get(format!("{PREMIERE}/showings"))).await.expect(200);
    assert_eq!(whole["showings_version"], json!(null), "who asks as ever gets what there ever was");
    let fields = |status: &mut Value, name: &str| status.as_object_mut().unwrap().remove(name).unwrap();
    assert_eq!(fields(&mut whole, "showings"), listed["showings"]);
    assert_eq!(fields(&mut compact, "showings"), json!([]));
    assert_eq!(fields(&mut compact, "showings_version"), listed["showings_version"]);
    assert_eq!(whole, compact);
}

#[tokio::test]
async fn a_new_showing_makes_another_list_and_a_join_does_not() {
    let world = World::after(holds(ANN)).await;
    let version = async |as_of: &str| {
        let status = world.get_after(&format!("{PREMIERE}?compact=true"), as_of).await;
        let listed = world.get_after(&format!("{PREMIERE}/showings"), as_of).await;
        assert_eq!(status["showings_version"], listed["showings_version"]);
        (listed["showings"].as_array().unwrap().len(), status["showings_version"].clone())
    };
    let first = version(&world.happen("premiere", [joined(BEN, Some(2))]).await).await;
    assert_eq!(first, version(&world.happen("premiere", [joined(CAT, Some(3))]).await).await);
    let (count, other) = version(&world.happen("premiere", [late_show()]).await).await;
    assert_eq!(count, 3);
    assert_ne!(other, first.1);
}

#[tokio::test]
async fn the_showings_of_an_unknown_opening_are_404() {
    World::new().send(&get(format!("{PREMIERE}/showings"))).await.problem(404, "not-found");
}

#[tokio::test(start_paused = true)]
async fn everyone_hears_the_status_in_the_form_that_they_asked_for() {
    let world = World::after(holds(ANN)).await;
    let (mut old, first) = begun(&world, &get(format!("{PREMIERE}/updates?showing=evening"))).await;
    let (mut new, compact) = begun(&world, &watching("evening")).await;
    assert_eq!((first["showings"].as_array().unwrap().len(), &first["showings_version"]), (2, &json!(null)));
    assert_eq!((&compact["showings"], compact["showings_version"].is_string()), (&json!([]), true));
    world.happen("premiere", [late_show()]).await;
    assert_eq!(old.expect("status").await.data["showings"].as_array().unwrap().len(), 3);
    assert_ne!(new.expect("status").await.data["showings_version"], compact["showings_version"]);
}

/// How often the booking view was asked, by what for.
fn reads(told: &str) -> Vec<(String, u64)> {
    let lines = told.lines().filter_map(|line| line.strip_prefix("usher_booking_view_reads_total{of=\""));
    let read = |line: &str| {
        let (of, count) = line.split_once("\"} ").unwrap();
        (of.to_owned(), count.parse().unwrap())
    };
    let mut reads: Vec<_> = lines.map(read).collect();
    reads.sort();
    reads
}

#[tokio::test(start_paused = true)]
async fn a_join_reads_nothing_of_the_seats_and_a_hold_those_of_its_showing_alone() {
    let recorder = PrometheusBuilder::new().build_recorder();
    let (metrics, _local) = (recorder.handle(), metrics::set_default_local_recorder(&recorder));
    let world = World::after(holds(ANN)).await;
    let (mut evening, _) = begun(&world, &watching("evening")).await;
    let (mut matinee, _) = begun(&world, &watching("matinee")).await;
    let before = reads(&metrics.render());
    assert_eq!(before.len(), 4, "{before:?}");

    for (ticket, number) in [(BEN, 2), (CAT, 3)] {
        world.happen("premiere", [joined(ticket, Some(number))]).await;
        for listener in [&mut evening, &mut matinee] {
            assert_eq!(listener.expect("status").await.data["waiting"], number - 1);
        }
    }
    assert_eq!(reads(&metrics.render()), before);

    world.happen("premiere", [released(ANN, hold_id(1), &["A1", "A2"])]).await;
    assert_eq!(evening.expect("seats").await.data["version"], 2);
    for listener in [&mut evening, &mut matinee] {
        assert_eq!(listener.expect("status").await.data["seats"]["held"], 0);
    }
    let after = reads(&metrics.render());
    let more = |of: &str| {
        let count =
            |reads: &[(String, u64)]| reads.iter().find(|(name, _)| name == of).map_or(0, |(_, n)| *n);
        count(&after) - count(&before)
    };
    assert_eq!([more("changes"), more("counts"), more("seats"), more("showings")], [1, 1, 0, 0]);
}

#[tokio::test]
async fn a_status_lists_up_to_500_showings_and_is_compact_with_more() {
    let mut premiere = scheduled();
    let first = premiere.showings[0].clone();
    let numbered = |nth| Showing { showing: ShowingId::new(&format!("s-{nth}")).unwrap(), ..first.clone() };
    premiere.showings = (0..500).map(numbered).collect();
    let world = World::after([premiere.into()]).await;
    let count = |document: &Value| document["showings"].as_array().unwrap().len();
    assert_eq!(count(&world.send(&get(PREMIERE)).await.expect(200)), 500);

    let as_of = world.happen("premiere", [late_show()]).await;
    let status = world.get_after(PREMIERE, &as_of).await;
    let listed = world.get_after(&format!("{PREMIERE}/showings"), &as_of).await;
    assert_eq!((count(&status), count(&listed)), (0, 501));
    assert_eq!(status["showings_version"], listed["showings_version"]);
    let (_, pushed) = begun(&world, &get(format!("{PREMIERE}/updates"))).await;
    assert_eq!(count(&pushed), 0);
}

#[tokio::test]
async fn only_narrows_the_showings_and_leaves_the_total() {
    let world = World::after(holds(ANN)).await;
    let read = async |path: &str| world.send(&get(format!("{PREMIERE}/{path}")).by(OPERATOR)).await;
    for route in ["showings?", "showings?seats_left=true&", "sales?", "report?"] {
        let all = read(route.trim_end_matches(['?', '&'])).await.expect(200);
        let some = read(&format!("{route}only=matinee,unknown")).await.expect(200);
        assert_eq!(some["showings"], json!([all["showings"][1]]), "{route}");
        assert_eq!(some["total"], all["total"], "{route}");
        assert_eq!(some["seats_left"]["matinee"], all["seats_left"]["matinee"], "{route}");
        assert_eq!(some["seats_left"]["evening"], json!(null), "{route}");
    }
    read(&format!("sales?only={}", ["a"; 101].join(","))).await.problem(400, "malformed");
}

#[tokio::test]
async fn the_seats_of_a_status_add_up_the_showings_that_changed_and_those_that_did_not() {
    let world = World::after(holds(ANN)).await;
    let before = world.send(&get(PREMIERE)).await.expect(200)["seats"].clone();
    let as_of = world.happen("premiere", [released(ANN, hold_id(1), &["A1", "A2"])]).await;
    let free = before["free"].as_u64().unwrap() + 2;
    assert_eq!(
        world.get_after(PREMIERE, &as_of).await["seats"],
        json!({"free": free, "held": 0, "booked": 0})
    );
}

#[tokio::test]
async fn the_seats_of_a_cancelled_showing_are_not_free_until_its_sale_resumes() {
    let world = World::after(holds(ANN)).await;
    let before = world.send(&get(PREMIERE)).await.expect(200)["seats"]["free"].as_u64().unwrap();
    for cancelled in [true, false] {
        let showing = Showing { cancelled, ..scheduled().showings[1].clone() };
        let as_of = world.happen("premiere", [ShowingChanged { at: at(96), showing }.into()]).await;
        let free = world.get_after(PREMIERE, &as_of).await["seats"]["free"].clone();
        let sales =
            world.send(&get(format!("{PREMIERE}/sales?after={as_of}")).by(OPERATOR)).await.expect(200);
        assert_eq!(free, sales["total"]["free"]);
        assert_eq!(free == before, !cancelled);
    }
}
