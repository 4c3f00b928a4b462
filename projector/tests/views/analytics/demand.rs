//! The demand for each venue: in memory, in Postgres, in the export, and in the guide's queries.

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use usher_events::demand::{Waiting, WaitingFans};
use usher_events::event::{Event, HallChanged, HouseSeatsReleased, Party, ShowingAdded, ShowingChanged};
use usher_events::ids::{Actor, Hash, OpeningId, Ticket};
use usher_events::metadata::Metadata;
use usher_events::plan::Showing;
use usher_events::venues::showings_in;
use usher_log::record::described::described_value;
use usher_log::record::{StoredRecord, encode};
use usher_opening::{Command, Joiner, Pseudonyms, ShowingPatch};
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::demand::{DemandReader, PostgresDemand};
use usher_projector::store::{Checkpoint, Store};
use usher_projector::validation::validate_records;
use usher_testing::seed_count;
use usher_testing::simulated_sale::{ScriptedSale, evening_showing, opening, rechain, seats, shop, staff};

use crate::analytics::numbers::{
    assert_export_matches_views, export_source, project_analytics, query_json_rows,
};
use crate::analytics::outcomes::{random_log, replace_analytics, run_documented_query};
use crate::support::history::records;
use crate::support::random_history::venue_waits::generate_waiting_history;
use crate::support::servers::PostgresDatabase;

fn state(stored: &mut StoredRecord, venue: &str) {
    let stated = Metadata::from_members([("venue", venue)]);
    stored.record.value = described_value(stored.record.event().unwrap(), &stated).unwrap();
}

/// Appends the two records that 0.9.0 wrote for a choice to wait.
fn wait_for(sale: &mut ScriptedSale, ticket: Ticket, venue: Option<&str>) {
    sale.submit(Actor::Visitor(ticket), Command::Decline { ticket });
    if let Some(venue) = venue {
        state(sale.log.last_mut().unwrap(), venue);
    }

    let indexes = vec![sale.opening.queue().index_of(&ticket).unwrap()];
    sale.submit(Actor::Timer("go-away"), Command::GoAway { indexes });
}

/// Gangnam sells out 40 seconds after the opening. Two fans wait for it, one waits without
/// stating a venue, and one gives up.
fn sale_with_waiting_fans() -> Vec<StoredRecord> {
    let mut sale = ScriptedSale::new(json!({"capacity": 5, "only_while_seats_last": true}));
    let scheduled = sale.log[1].record.event().unwrap();
    let evening = showings_in(&scheduled)[0].clone();
    let late = Showing { showing: "late".parse().unwrap(), venue: Some("Jeju".to_owned()), ..evening };
    sale.submit(staff(), Command::AddShowing { showing: late, start_offset_s: 0 });

    sale.advance_to(1);
    let [buyer, first, second, silent, quitter] = [1, 2, 3, 4, 5].map(|who| sale.join(who));
    sale.advance_to(5);
    for ticket in [buyer, first, quitter] {
        sale.enter(ticket);
        state(sale.log.last_mut().unwrap(), "Gangnam");
    }
    sale.submit(Actor::Visitor(quitter), Command::LeaveWindow { ticket: quitter });
    let holds = [sale.hold(buyer, "A1 A2"), sale.hold(Ticket::HOUSE, "A3 A4 A5")];
    wait_for(&mut sale, first, Some("Gangnam"));
    wait_for(&mut sale, second, Some("Gangnam"));
    wait_for(&mut sale, silent, None);

    sale.advance_to(40);
    sale.pay(holds[0], "p-1");
    sale.pay(holds[1], "p-2");

    sale.log.iter_mut().for_each(name_venues);
    rechain(&mut sale.log);
    sale.log
}

/// Joins as `person` with a new queue ticket. An earlier place of theirs moves to it.
fn join_as(sale: &mut ScriptedSale, person: u8) -> Ticket {
    let ticket = Ticket::from_secret(&[u8::try_from(sale.log.len()).unwrap(); 32]);
    let pseudonyms = Some(Pseudonyms { subject: Some(Hash([person; 32])), source: None });
    let joiner = Joiner { groups: Some(Vec::new()), pseudonyms };

    sale.submit(Actor::Visitor(ticket), Command::Join { ticket, joiner });
    ticket
}

/// Gangnam is sold out, and five fans wait for it. Two seats come back. The first fan declines, moves her place twice and
/// then wants three seats. The second holds a seat, the third misses her call, the fourth stops waiting, and the fifth is
/// being called.
fn sale_with_calls() -> Vec<StoredRecord> {
    let policy = json!({"capacity": 9, "only_while_seats_last": true, "join": "claim", "max_seats": 5});
    let mut sale = ScriptedSale::new(policy);
    let patch = ShowingPatch { venue: Some(Some("Gangnam".to_owned())), ..ShowingPatch::default() };
    sale.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
    let wait = |sale: &mut ScriptedSale, ticket, seats| {
        let party = Party { seats, wheelchair: false };
        sale.submit(
            Actor::Visitor(ticket),
            Command::WaitForVenue { ticket, venue: "Gangnam".to_owned(), party },
        );
    };

    sale.advance_to(1);
    let fans @ [choosy, buyer, _, quitter, _] = [1, 2, 3, 4, 5].map(|person| join_as(&mut sale, person));
    sale.advance_to(5);
    let hold = sale.hold(Ticket::HOUSE, "A1 A2 A3 A4 A5");
    let booking = sale.pay(hold, "p-1");
    fans.into_iter().for_each(|fan| wait(&mut sale, fan, 1));
    sale.submit(Actor::Visitor(quitter), Command::StopWaiting { ticket: quitter });

    for seat in seats("A1 A2") {
        sale.submit(shop(), Command::Cancel { booking, seat: Some(seat), as_visitor: false });
    }
    sale.advance_to(6);
    sale.submit(Actor::Visitor(choosy), Command::Decline { ticket: choosy });
    sale.advance_to(7);
    sale.enter(buyer);
    let hold = sale.hold(buyer, "A1");
    sale.advance_to(8);
    sale.pay(hold, "p-2");

    join_as(&mut sale, 1);
    let laptop = join_as(&mut sale, 1);
    wait(&mut sale, laptop, 3);
    sale.advance_to(320);
    sale.log
}

/// Puts the record's showing `evening` in Gangnam, and its other showings in Jeju.
fn name_venues(stored: &mut StoredRecord) {
    let mut event = (*stored.record.event().unwrap()).clone();
    let showings = if let Event::OpeningScheduled(event) = &mut event {
        &mut event.showings[..]
    } else if let Event::ShowingAdded(ShowingAdded { showing, .. })
    | Event::ShowingChanged(ShowingChanged { showing, .. })
    | Event::HallChanged(HallChanged { showing, .. })
    | Event::HouseSeatsReleased(HouseSeatsReleased { showing, .. }) = &mut event
    {
        std::slice::from_mut(showing)
    } else {
        return;
    };

    for showing in showings {
        showing.venue =
            Some(if showing.showing.as_str() == "evening" { "Gangnam" } else { "Jeju" }.to_owned());
    }
    stored.record.value = encode(&event).unwrap().into();
}

async fn waiting_fans_in_memory(log: &[StoredRecord], opening: &OpeningId) -> Option<WaitingFans> {
    let view = MemoryBookings::new(1);
    let batch = validate_records(0, Checkpoint::default(), log).batch;
    view.apply(&batch).await.unwrap();

    view.waiting_fans(opening, 0).await.unwrap().value
}

#[tokio::test]
async fn waiting_fans_are_counted_by_venue_however_the_log_is_split_into_batches() {
    let log = sale_with_waiting_fans();
    let one_seat_each = |fans| Waiting { fans, seats: fans };
    let expected =
        Some(WaitingFans::from([(None, one_seat_each(1)), (Some("gangnam".to_owned()), one_seat_each(2))]));
    let database = PostgresDatabase::new().await;
    let in_postgres = PostgresDemand::new(database.pool.clone());

    assert_eq!(in_postgres.waiting_fans(&opening(), 0).await.unwrap().value, None);
    assert_eq!(waiting_fans_in_memory(&log, &opening()).await, expected);
    for size in [1, 1_000] {
        replace_analytics(&database, &log, size).await;
        assert_eq!(in_postgres.waiting_fans(&opening(), 0).await.unwrap().value, expected);
        assert_export_matches_views(&database, export_source(&log).tables(), "").await;
    }
    database.remove().await;
}

#[tokio::test]
async fn waits_calls_and_wanted_seats_are_the_same_everywhere_however_the_log_is_split_into_batches() {
    let log = sale_with_calls();
    let expected = Some(WaitingFans::from([(Some("gangnam".to_owned()), Waiting { fans: 2, seats: 4 })]));
    let database = PostgresDatabase::new().await;
    let in_postgres = PostgresDemand::new(database.pool.clone());

    assert_eq!(waiting_fans_in_memory(&log, &opening()).await, expected);
    for size in [1, 3, 4, 1_000] {
        replace_analytics(&database, &log, size).await;
        assert_eq!(in_postgres.waiting_fans(&opening(), 0).await.unwrap().value, expected);
        assert_export_matches_views(&database, export_source(&log).tables(), &format!("batches of {size}"))
            .await;
    }

    assert_eq!(
        run_documented_query(&database, "-- What became of each venue's calls?", &["outcome", "calls"]).await,
        json!([["declined", 1], ["held", 1], ["missed", 1], [null, 1]])
    );
    database.remove().await;
}

#[tokio::test]
async fn in_random_sales_with_calls_the_views_of_visitors_and_waits_equal_the_export() {
    let database = PostgresDatabase::new().await;
    let mut call_count = 0;
    for seed in 0..seed_count(2, 40) {
        let mut random = StdRng::seed_from_u64(seed);
        let (history, _) = generate_waiting_history(&Vec::from_iter((0..200).map(|_| random.random())));
        let log = records(&history);
        replace_analytics(&database, &log, random.random_range(5..30)).await;

        let source = export_source(&log);
        let tables =
            source.tables().filter(|it| it.name.starts_with("visitor") || it.name.starts_with("venue"));
        let rows = assert_export_matches_views(&database, tables, &format!("seed {seed}")).await;
        call_count += rows.iter().filter(|row| row.get("called_at").is_some()).count();
    }

    assert!(call_count > 0, "the random sales must have calls");
    database.remove().await;
}

#[tokio::test]
async fn the_guide_does_not_count_a_waiting_fan_as_having_given_up() {
    let database = PostgresDatabase::new().await;
    project_analytics(&database, &sale_with_waiting_fans(), 3).await;
    let guide = async |comment, columns| run_documented_query(&database, comment, columns).await;

    assert_eq!(
        guide("-- Where did fans go without?", &["venue", "seats", "fans", "asked_to_wait"]).await,
        json!([["Gangnam", 5, 4, 2], [null, 0, 1, 1]])
    );
    assert_eq!(
        guide("-- Who gave up where?", &["stage", "status", "visitors"]).await,
        json!([["entered", "left", 1]])
    );
    assert_eq!(
        guide("-- How soon did each venue sell out?", &["venue", "after_s"]).await,
        json!([["Gangnam", 40]])
    );
    database.remove().await;
}

#[tokio::test]
async fn the_guide_gives_no_negative_time_to_a_showing_that_sells_out_in_the_minute_of_its_opening() {
    let database = PostgresDatabase::new().await;
    project_analytics(&database, &sale_with_waiting_fans(), 100).await;
    let later = "UPDATE analytics.changes SET at = at + 3000 WHERE what = 'OpeningOpened'";
    sqlx::query(later).execute(&database.pool).await.unwrap();

    let comment = "-- How soon did each showing sell out, apart from its house seats?";
    assert_eq!(
        run_documented_query(&database, comment, &["showing", "within_minutes"]).await,
        json!([["evening", 1]])
    );
    database.remove().await;
}

#[tokio::test]
async fn in_random_sales_the_views_equal_the_export_and_their_parts_add_up_to_the_visitors() {
    let database = PostgresDatabase::new().await;
    for seed in 0..seed_count(3, 20) {
        let mut random = StdRng::seed_from_u64(seed);
        let mut log = random_log(seed);
        log.iter_mut().for_each(name_venues);
        let events = Vec::from_iter(log.iter().map(|stored| stored.record.event().unwrap()));
        let venues =
            Vec::from_iter(events.iter().flat_map(|it| showings_in(it)).filter_map(|it| it.venue.clone()));
        assert!(!venues.is_empty(), "seed {seed} must have a venue");
        for (stored, event) in log.iter_mut().zip(&events) {
            if event.kind() == "VisitorEntered" && random.random_bool(0.7) {
                state(stored, &venues[random.random_range(0..venues.len())]);
            }
        }

        replace_analytics(&database, &log, random.random_range(1..20)).await;

        let source = export_source(&log);
        let tables =
            source.tables().filter(|table| ["venue_demand_v1", "visitor_venues_v1"].contains(&table.name));
        assert_export_matches_views(&database, tables, &format!("seed {seed}")).await;
        let totals = "SELECT joined, (SELECT sum(fans) FROM analytics.venue_demand_v1) AS fans FROM analytics.funnel_v1";
        let totals: Value = query_json_rows(&database, totals).await.remove(0);
        assert_eq!(totals["fans"], totals["joined"], "seed {seed}");
    }
    database.remove().await;
}
