//! One event that changes many showings has the same effect on every view as its parts.

use std::borrow::Cow;
use std::collections::BTreeMap;

use serde_json::{Value, json};
use usher_events::event::*;
use usher_events::ids::{PlanName, ShowingId, Ticket};
use usher_events::limits::MAX_SHOWINGS;
use usher_events::plan::Showing;
use usher_events::states::SeatState;
use usher_projector::booking::BookingReader;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::queue::QueueReader;
use usher_testing::halls::plan_with_pillar;

use crate::analytics::numbers::{project_analytics, query_json_rows, view_names};
use crate::support::fixtures::*;
use crate::support::history::{LogEntry, PARTITION, records};
use crate::support::queries::{QuerySet, assert_same_results, assert_seat_counts_match_map};
use crate::support::random_history::showing;
use crate::support::servers::{PostgresDatabase, RedisFixture};

fn id(showing: &str) -> ShowingId {
    ShowingId::new(showing).unwrap()
}

pub(crate) fn showings_changed(
    seconds: u32,
    showings: impl IntoIterator<Item = (Showing, Option<NewSeats>)>,
) -> Event {
    let mut event = ShowingsChanged { at: at(seconds), showings: Vec::new(), seats: BTreeMap::new() };
    for (showing, seats) in showings {
        event.seats.extend(seats.map(|seats| (showing.showing.clone(), seats)));
        event.showings.push(showing);
    }
    event.into()
}

/// Adds the plan `larger`, which has another row, and blocks A4 instead of B4.
fn larger_plan() -> Event {
    let mut plan = plan_with_pillar(&["A", "B", "C", "D"]);
    plan.details.blocked = serde_json::from_value(json!({"A4": "camera"})).unwrap();
    PlanAdded { at: at(80), name: PlanName::new("larger").unwrap(), plan }.into()
}

fn blocked(showing: &str, seat: &str) -> Event {
    let reason = "broken".to_owned();
    SeatsBlocked {
        at: at(101),
        showing: id(showing),
        seats: seats(&[seat]),
        reason,
        until: None,
        kept: Vec::new(),
    }
    .into()
}

/// Two imports. The second has every kind of change at least twice, in mixed order, to showings with holds, bookings
/// and blocks.
fn two_imports() -> Vec<Event> {
    let added = |name| (showing(name, "hall"), Some(NewSeats::Added));
    let moved = |name, seats| (showing(name, "larger"), Some(seats));
    let Event::SeatsHeld(hold) = held(Ticket::HOUSE, hold_id(2), &["A1"]) else { unreachable!() };
    let released = ReleasedHold { hold: hold_id(2), showing: id("matinee"), seats: seats(&["A1"]) };

    let mut events = events_until_ann_holds();
    events.extend([
        booking_confirmed(ANN, hold_id(1), &["A1", "A2"], true),
        larger_plan(),
        showings_changed(100, ["noon", "night", "late", "dawn"].map(added)),
        SeatsHeld { showing: id("matinee"), ..hold }.into(),
        HoldReleased { at: at(101), ticket: Ticket::HOUSE, released }.into(),
    ]);
    events.extend(["evening", "matinee", "noon", "night"].map(|showing| blocked(showing, "C1")));
    events.push(showings_changed(
        102,
        [
            moved("evening", NewSeats::Kept),
            added("second"),
            (Showing { title: "Other film".into(), sale_ended: true, ..showing("late", "hall") }, None),
            moved("matinee", NewSeats::Fresh),
            (Showing { shares_hall: true, ..showing("first", "larger") }, Some(NewSeats::Added)),
            moved("noon", NewSeats::Kept),
            (Showing { cancelled: true, ..showing("dawn", "hall") }, None),
            moved("night", NewSeats::Fresh),
        ],
    ));
    events.extend([blocked("night", "D1"), blocked("noon", "A1")]);
    events
}

/// Returns the history as it is, and split into parts. The first is padded, so that both have the same offsets.
fn whole_and_split(events: &[Event]) -> [Vec<LogEntry>; 2] {
    let padded = events.iter().flat_map(|event| {
        let at = event.at();
        let padding = RefusalsCounted { at, since: at, by_reason: BTreeMap::new(), by_seat: Vec::new() };
        [vec![padding.into(); event.parts().count() - 1], vec![event.clone()]].concat()
    });
    [to_history(padded), to_history(events.iter().flat_map(Event::parts).map(Cow::into_owned))]
}

#[tokio::test]
async fn the_booking_views_are_the_same_as_after_one_event_for_each_showing() {
    let [whole, split] = whole_and_split(&two_imports());
    let queries = QuerySet::for_history(&split);
    let results = async |view: &dyn BookingReader| {
        let mut lines = queries.query_booking_view(view).await;
        lines.retain(|line| !line.contains("StaffAction"));
        lines
    };
    let expected = results(&views_after_history(&split).await.bookings).await;

    assert_same_results("Memory", &results(&views_after_history(&whole).await.bookings).await, &expected);
    for size in [1, 4, 100] {
        let database = PostgresDatabase::new().await;
        let postgres = PostgresBookings::new(database.pool.clone());
        apply_history(&postgres, &whole, size).await;

        assert_same_results("Postgres", &results(&postgres).await, &expected);
        assert_seat_counts_match_map(&postgres, &opening()).await;
        database.remove().await;
    }
}

async fn analytics_rows(history: &[LogEntry], size: usize) -> BTreeMap<String, Vec<Value>> {
    let database = PostgresDatabase::new().await;
    project_analytics(&database, &records(history), size).await;

    let mut views = BTreeMap::new();
    for view in view_names(&database).await {
        let mut rows = query_json_rows(&database, &format!("SELECT * FROM analytics.{view}")).await;
        rows.sort_by_key(Value::to_string);
        views.insert(view, rows);
    }
    database.remove().await;
    views
}

#[tokio::test]
async fn the_analytics_views_are_the_same_as_after_one_event_for_each_showing() {
    let [whole, split] = whole_and_split(&two_imports());
    let expected = analytics_rows(&split, 1).await;

    let describe = |row: &Value| {
        let key = row["showing"].as_str().unwrap().to_owned();
        (key, json!([row["total_seats"], row["blocked"], row["shares_hall"], row["sale_ended"]]))
    };
    assert_eq!(
        Value::from_iter(expected["showings_v2"].iter().map(describe)),
        json!({
            "evening": [16, 2, false, false], "noon": [16, 3, false, false], "matinee": [16, 1, false, false],
            "night": [16, 2, false, false], "first": [16, 1, true, false], "second": [12, 1, false, false],
            "late": [12, 1, false, true], "dawn": [12, 1, false, false],
        })
    );
    for size in [1, 100] {
        for (view, rows) in analytics_rows(&whole, size).await {
            assert_eq!(rows, expected[&view], "{view}");
        }
    }
}

#[tokio::test]
async fn an_import_is_one_staff_action_that_lists_its_first_showings() {
    let added = (1..=14).map(|nth| (showing(&format!("s{nth}"), "hall"), Some(NewSeats::Added)));
    let views = views_after_events([opening_scheduled(), showings_changed(1, added)]).await;

    let actions = views.bookings.operated(&opening(), PARTITION).await.unwrap().value;

    assert_eq!(
        Vec::from_iter(actions.iter().map(|it| it.what.as_str())),
        ["ShowingsChanged", "OpeningScheduled"]
    );
    assert_eq!(actions[0].detail, "s1; s2; s3; s4; s5; s6; s7; s8; s9; s10; s11; s12 and 2 more");
}

/// A store gives up a batch after 20 seconds, and would then never get past the event.
#[tokio::test]
async fn every_store_applies_the_largest_additions_changes_and_moves() {
    let count = MAX_SHOWINGS - 2;
    let all = |plan, seats| (0..count).map(move |nth| (showing(&format!("s{nth}"), plan), seats));
    let retitled = all("hall", None).map(|(it, seats)| (Showing { title: "Other film".into(), ..it }, seats));
    let history = to_history([
        opening_scheduled(),
        larger_plan(),
        showings_changed(81, all("hall", Some(NewSeats::Added))),
        showings_changed(82, retitled),
        showings_changed(83, all("larger", Some(NewSeats::Kept))),
        showings_changed(84, all("hall", Some(NewSeats::Fresh))),
    ]);
    let database = PostgresDatabase::new().await;
    let postgres = PostgresBookings::new(database.pool.clone());
    let redis = RedisFixture::new();

    let memory = views_after_history(&history).await;
    apply_history(&postgres, &history, 1).await;
    apply_history(&redis.queues(), &history, 1).await;
    project_analytics(&database, &records(&history), 1).await;

    let showings = postgres.showings(&opening(), PARTITION).await.unwrap();
    assert!(showings == memory.bookings.showings(&opening(), PARTITION).await.unwrap());
    let counts = postgres.counts(&opening(), PARTITION).await.unwrap().value;
    assert_eq!(
        counts.values().map(|counts| counts.by_state[&SeatState::Free]).sum::<u64>(),
        11 * MAX_SHOWINGS as u64
    );
    let status = redis.queues().status(&opening(), PARTITION).await.unwrap();
    assert!(status == memory.queues.status(&opening(), PARTITION).await.unwrap());
    let free = query_json_rows(&database, "SELECT sum(free) AS free FROM analytics.showings_v2").await;
    assert_eq!(free, [json!({"free": 11 * MAX_SHOWINGS})]);
    database.remove().await;
}
