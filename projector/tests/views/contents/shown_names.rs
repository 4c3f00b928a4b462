//! A renamed venue or hall keeps its id, and the views add the name that people see.

use serde_json::{Value, json};
use usher_events::event::*;
use usher_events::halls::{HallFacts, ShownName};
use usher_events::ids::OpeningId;
use usher_events::plan::Showing;
use usher_projector::booking::BookingReader;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::directory::postgres::PostgresDirectory;
use usher_projector::directory::{DirectoryReader, OpeningSelection};

use crate::analytics::numbers::{project_analytics, query_json_rows};
use crate::analytics::rehearsals::query_with_rehearsals;
use crate::support::fixtures::*;
use crate::support::history::{LogEntry, PARTITION, records};
use crate::support::random_history::showing;
use crate::support::servers::PostgresDatabase;

pub(crate) fn renamed(seconds: u32, venue: Option<&str>, hall: Option<&str>, name: &str) -> Event {
    let stated = ShownName { venue: venue.map(Into::into), hall: hall.map(Into::into), name: name.into() };
    HallFactsStated { at: at(seconds), facts: HallFacts { names: vec![stated], ..HallFacts::default() } }
        .into()
}

/// Schedules the evening at `venue`, and the matinee in Jeju.
fn scheduled_at(venue: &str) -> OpeningScheduled {
    let Event::OpeningScheduled(event) = opening_scheduled() else { unreachable!() };
    let at = |name, venue: &str| Showing { venue: Some(venue.into()), ..showing(name, "hall") };
    OpeningScheduled { showings: vec![at("evening", venue), at("matinee", "Jeju")], ..event }
}

fn in_encore(event: impl Into<Event>) -> LogEntry {
    LogEntry::Event(OpeningId::new("encore").unwrap(), event.into())
}

#[tokio::test]
async fn the_directory_has_the_latest_name_and_the_booking_view_also_earlier_ones() {
    let history = to_history([
        scheduled_at("Gangnam").into(),
        renamed(1, Some("Gangnam"), None, "Station"),
        renamed(2, Some("GANGNAM"), None, "Central"),
    ]);
    let database = PostgresDatabase::new().await;
    let bookings = PostgresBookings::new(database.pool.clone());
    let directory = PostgresDirectory::new(database.pool.clone());
    let memory = views_after_history(&history).await.bookings;
    apply_history(&bookings, &history, 1).await;
    apply_history(&directory, &history, 1).await;

    let stores: [(&dyn BookingReader, &dyn DirectoryReader); 2] =
        [(&memory, &memory), (&bookings, &directory)];
    for (bookings, directory) in stores {
        let entries = directory.entries(OpeningSelection::AtVenue("gangnam")).await.unwrap();
        assert_eq!(entries[&opening()].names.venue(Some("Gangnam")), Some("Central"));

        // The writer's claim has offset 0.
        for (before, expected) in [(2, None), (3, Some("Station")), (u64::MAX, Some("Central"))] {
            let names = bookings.shown_names(&opening(), PARTITION, before).await.unwrap().value;
            assert_eq!(names.venue(Some("Gangnam")), expected, "before {before}");
        }
    }
    database.remove().await;
}

#[tokio::test]
async fn analysts_see_the_latest_name_in_every_opening_whatever_its_spelling() {
    let mut events = events_until_ann_holds();
    events[0] = scheduled_at("Lumen Gangnam").into();
    events.extend([
        booking_confirmed(ANN, hold_id(1), &["A1", "A2"], true),
        renamed(200, Some("Lumen Gangnam"), None, "Station"),
    ]);
    let mut history = to_history(events);
    history.extend([
        in_encore(scheduled_at("LUMEN-GANGNAM")),
        in_encore(renamed(300, Some("LUMEN-GANGNAM"), None, "Central")),
        in_encore(renamed(300, Some("LUMEN-GANGNAM"), Some("hall"), "IMAX")),
    ]);
    let database = PostgresDatabase::new().await;
    project_analytics(&database, &records(&history), 100).await;

    let rows = async |columns: &str, view: &str| {
        let query = format!(
            "SELECT jsonb_build_array({columns}) AS row FROM analytics.{view}
             WHERE opening = 'premiere' AND venue IS NOT NULL ORDER BY venue"
        );
        Value::from_iter(query_json_rows(&database, &query).await.iter().map(|it| it["row"].clone()))
    };
    let in_gangnam = json!(["Lumen Gangnam", "Central", "Hall", "IMAX"]);
    let in_jeju = json!(["Jeju", "Jeju", "Hall", "Hall"]);
    assert_eq!(rows("venue, venue_name, hall, hall_name", "showings_v2").await, json!([in_jeju, in_gangnam]));
    assert_eq!(
        rows("venue, venue_name, hall, hall_name", "booked_seats_v3").await,
        json!([in_gangnam, in_gangnam])
    );
    assert_eq!(
        rows("venue, venue_name, seats_booked", "venue_demand_v1").await,
        json!([["Jeju", "Jeju", 0], ["Lumen Gangnam", "Central", 2]])
    );
    database.remove().await;
}

#[tokio::test]
async fn the_rehearsal_field_overrides_the_title() {
    let scheduled = |title: &str, rehearsal| OpeningScheduled {
        title: title.into(),
        rehearsal,
        ..scheduled_at("Gangnam")
    };
    let mut history = to_history([scheduled("A rehearsal", Some(false)).into()]);
    history.push(in_encore(scheduled("The encore", Some(true))));
    let database = PostgresDatabase::new().await;
    project_analytics(&database, &records(&history), 100).await;

    let rehearsals =
        query_with_rehearsals(&database, "SELECT opening FROM analytics.openings_v1 WHERE rehearsal").await;
    assert_eq!(rehearsals, [json!({"opening": "encore"})]);

    let directory = PostgresDirectory::new(database.pool.clone());
    let mut entries = directory.entries(OpeningSelection::AtVenue("gangnam")).await.unwrap();
    entries.retain(|_, entry| entry.is_rehearsal);
    assert_eq!(Vec::from_iter(entries.keys().map(OpeningId::as_str)), ["encore"]);
    database.remove().await;
}

#[tokio::test]
async fn postgres_keeps_the_names_that_a_venue_had_in_between() {
    let renames = ["Station", "Central", "Plaza"].map(|name| renamed(1, Some("Gangnam"), None, name));
    let history = to_history([scheduled_at("Gangnam").into()].into_iter().chain(renames));
    let database = PostgresDatabase::new().await;
    let postgres = PostgresBookings::new(database.pool.clone());
    apply_history(&postgres, &history, 2).await;

    let names = postgres.shown_names(&opening(), PARTITION, u64::MAX).await.unwrap().value;
    assert_eq!((names.venue(Some("Gangnam")), names.aliases().count()), (Some("Plaza"), 3));
    database.remove().await;
}
