//! Every value that a writer accepts, or that an earlier release accepted, fits every view.

mod history;

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};

use serde_json::{Value, json};
use sqlx::AssertSqlSafe;
use usher_events::limits::MAX_TEXT_CHARS;
use usher_events::prices::MAX_AMOUNT;
use usher_events::time::Timestamp;
use usher_events::venues::name_key;
use usher_projector::analytics::{PostgresAnalytics, PostgresOutcomes, PostgresSeatEvents};
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::checkpoints::migrate;
use usher_projector::demand::{DemandReader, PostgresDemand};
use usher_projector::directory::postgres::PostgresDirectory;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::store::{Store, StoreError};
use usher_projector::till::PostgresTill;
use usher_projector::validation::validate_records;
use usher_projector::webhooks::{Outbox, PostgresOutbox};

use self::history::{JsonEvent, VENUE, complete_history, replace_numbers, replace_texts, to_entries};
use crate::analytics::numbers::{query_json_rows, view_names};
use crate::analytics::till::till_in_view;
use crate::analytics::upgrades::database_migrated_to;
use crate::contents::directory;
use crate::support::fixtures::{apply_history, apply_remaining, opening, views_after_history};
use crate::support::history::{LogEntry, PARTITION, records};
use crate::support::queries::{QuerySet, assert_same_results};
use crate::support::servers::{PostgresDatabase, RedisFixture};
use crate::webhooks::outbox::unreachable_receivers;

const LAST_MIGRATION_OF_0_9_0: i64 = 49;
/// The limits of text fields in characters, longest first: most texts, payment references and seat ids.
const TEXT_LIMITS: [usize; 3] = [MAX_TEXT_CHARS, 255, 190];

/// Returns `length` letters of four bytes, which depend only on `seed`, and which Postgres cannot compress.
fn widest_text(seed: &str, length: usize) -> String {
    let mut hasher = DefaultHasher::new();
    let ideograph = |_| {
        seed.hash(&mut hasher);
        char::from_u32(0x2_0000 + u32::try_from(hasher.finish() % 0xa000).unwrap()).unwrap()
    };
    (0..length).map(ideograph).collect()
}

fn history_with(replace: impl Fn(&Value) -> Value) -> Vec<LogEntry> {
    let replace = |(opening, event): JsonEvent| (opening, replace(&event));
    to_entries(complete_history().into_iter().map(replace).collect())
}

fn history_with_widest_texts() -> Vec<LogEntry> {
    history_with(|event| replace_texts(event, |text| TEXT_LIMITS.map(|it| widest_text(text, it)).into()))
}

/// Returns the number of entries up to the first wait for a venue.
fn length_until_a_fan_waits(history: &[LogEntry]) -> usize {
    let is_wait =
        |entry: &LogEntry| matches!(entry, LogEntry::Event(_, it) if it.kind() == "VenueWaitStarted");
    history.iter().position(is_wait).unwrap() + 1
}

/// Applies the rest of `history` to every projection in Postgres.
async fn project_all(database: &PostgresDatabase, history: &[LogEntry]) {
    let pool = || database.pool.clone();
    let outbox = PostgresOutbox::new(pool(), unreachable_receivers());
    let receiver =
        "INSERT INTO usher_webhooks.receivers (name, since) VALUES ('shop', 0) ON CONFLICT DO NOTHING";
    sqlx::query(receiver).execute(&database.pool).await.unwrap();
    outbox.know(&["shop".to_owned()]).await.unwrap();

    let stores: [&dyn Store; 9] = [
        &PostgresBookings::new(pool()),
        &PostgresHistory::new(pool()),
        &PostgresAnalytics::new(pool()),
        &PostgresSeatEvents::new(pool()),
        &PostgresOutcomes::new(pool()),
        &PostgresTill::new(pool()),
        &PostgresDirectory::new(pool()),
        &PostgresDemand::new(pool()),
        &outbox,
    ];
    for store in stores {
        apply_remaining(store, history).await;
    }
}

/// Asserts that every store applies `history`, that the API's views match those in memory, and that every SQL view can be
/// read.
async fn assert_every_view_takes(history: &[LogEntry]) -> PostgresDatabase {
    let database = PostgresDatabase::new().await;
    let redis = RedisFixture::new();
    project_all(&database, &history[..length_until_a_fan_waits(history)]).await;
    assert_same_waiting_fans(&database, &history[..length_until_a_fan_waits(history)]).await;
    project_all(&database, history).await;
    apply_history(&redis.queues(), history, 100).await;

    let memory = views_after_history(history).await;
    let queries = QuerySet::for_history(history);
    let expected = queries.query_queue_view(&memory.queues).await;
    assert_same_results("Redis", &queries.query_queue_view(&redis.queues()).await, &expected);

    let bookings = PostgresBookings::new(database.pool.clone());
    let expected = queries.query_booking_view(&memory.bookings).await;
    assert_same_results("Postgres", &queries.query_booking_view(&bookings).await, &expected);

    for view in view_names(&database).await {
        let rows = sqlx::query(AssertSqlSafe(format!("SELECT * FROM analytics.{view}")));
        rows.fetch_all(&database.pool).await.unwrap_or_else(|error| panic!("{view}: {error}"));
    }
    database
}

async fn assert_same_waiting_fans(database: &PostgresDatabase, history: &[LogEntry]) {
    let found = PostgresDemand::new(database.pool.clone()).waiting_fans(&opening(), PARTITION).await;
    let expected = views_after_history(history).await.bookings.waiting_fans(&opening(), PARTITION).await;
    assert_eq!(found.unwrap().value, expected.unwrap().value);
}

async fn assert_same_till_and_directory(database: &PostgresDatabase, history: &[LogEntry]) {
    let memory = views_after_history(history).await.bookings;
    let till = till_in_view(&PostgresTill::new(database.pool.clone()), opening()).await;
    assert_ne!(till, json!([]));
    assert_eq!(till, till_in_view(&memory, opening()).await);

    let log = records(history);
    let openings = Vec::from_iter(BTreeSet::from_iter(log.iter().filter_map(|it| it.record.key.clone())));
    let texts = directory::search_texts(&log);
    let found = directory::results(&PostgresDirectory::new(database.pool.clone()), &openings, &texts).await;
    assert_same_results("The directory", &found, &directory::results(&memory, &openings, &texts).await);
}

async fn distinct(database: &PostgresDatabase, column: &str, view: &str) -> Vec<Value> {
    let query =
        format!("SELECT DISTINCT {column} AS it FROM analytics.{view} WHERE opening = '{}'", opening());
    let values = query_json_rows(database, &query).await.into_iter().map(|row| row["it"].clone());
    values.filter(|value| !value.is_null()).collect()
}

#[tokio::test]
async fn every_text_at_its_limit_in_the_widest_characters_fits_every_view_and_is_read_whole() {
    let history = history_with_widest_texts();

    let database = assert_every_view_takes(&history).await;

    assert_same_till_and_directory(&database, &history).await;
    let whole = [json!(widest_text(VENUE, MAX_TEXT_CHARS))];
    for view in
        ["till_v1", "till_v2", "till_by_key_v2", "venue_demand_v1", "venue_waits_v1", "venue_calls_v1"]
    {
        assert_eq!(distinct(&database, "venue", view).await, whole, "{view}");
    }
    assert_eq!(distinct(&database, "distributor", "booked_seats_v3").await, whole);
    assert_eq!(distinct(&database, "film_key = film", "booked_seats_v3").await, [true]);
    assert_eq!(distinct(&database, "hall_name <> hall", "booked_seats_v3").await, [true]);
    database.remove().await;
}

#[tokio::test]
async fn a_nul_in_any_text_fits_every_view() {
    let history = history_with(|event| replace_texts(event, |text| vec![format!("{text}\0")]));

    let database = assert_every_view_takes(&history).await;

    assert_same_till_and_directory(&database, &history).await;
    database.remove().await;
}

/// The first releases accepted any time of RFC 3339, and any price in a plan.
#[tokio::test]
async fn the_most_extreme_times_prices_and_positions_fit_every_view() {
    let ordinary = complete_history();
    for (time, price, position) in
        [("9999-12-30T00:00:00.001Z", u64::MAX, 1e300), ("-009999-01-03T00:00:00Z", 1 << 63, -1e-300)]
    {
        let time = Timestamp::parse_rfc3339(time).unwrap();
        let extreme = |at: &str| match at.rsplit('/').next().unwrap() {
            "amount" if at.contains("/details/") => Some(json!(price)),
            "amount" => Some(json!(MAX_AMOUNT)),
            "x" | "y" => Some(json!(position)),
            name => (name.ends_with("_at") || name == "until").then(|| json!(time)),
        };

        let events = ordinary.iter().map(|(opening, event)| {
            // Without fares, the plan's prices apply.
            let mut event = replace_numbers(event, extreme);
            event.as_object_mut().unwrap().remove("fares");
            (opening.clone(), event)
        });
        let database = assert_every_view_takes(&to_entries(events.collect())).await;

        assert_eq!(distinct(&database, "taken >= 0", "till_v2").await, [true]);
        database.remove().await;
    }
}

/// A name that Postgres could compress is in the tables already. One that it could not has stalled a view.
#[tokio::test]
async fn an_upgrade_keeps_the_long_names_of_0_9_0_and_resumes_the_views_that_they_stalled() {
    let repetitive = "가".repeat(MAX_TEXT_CHARS);
    let history = history_with(|event| {
        let is_stored = event["type"] != "ShowingChanged";
        let long =
            |text: &str| if is_stored { repetitive.clone() } else { widest_text(text, MAX_TEXT_CHARS) };
        replace_texts(event, |text| Vec::from_iter((text == VENUE).then(|| long(text))))
    });
    let database = database_migrated_to(LAST_MIGRATION_OF_0_9_0).await;
    let till = PostgresTill::new(database.pool.clone());
    let directory = PostgresDirectory::new(database.pool.clone());
    let is_sale =
        |entry: &LogEntry| matches!(entry, LogEntry::Event(_, it) if it.kind() == "BookingConfirmed");
    apply_remaining(&till, &history[..=history.iter().position(is_sale).unwrap()]).await;
    let everything = validate_records(PARTITION, Default::default(), &records(&history)).batch;
    assert!(matches!(directory.apply(&everything).await, Err(StoreError::Poison { .. })));
    let waiting =
        "INSERT INTO analytics.demand_venues VALUES ('earlier', 1, $1, $1, NULL, NULL, 0, 0, 3, 0, 0)";
    sqlx::query(waiting).bind(name_key(&repetitive)).execute(&database.pool).await.unwrap();
    assert_eq!(distinct(&database, "venue", "till").await, [json!(repetitive)]);

    migrate(&database.pool).await.unwrap();
    project_all(&database, &history).await;

    assert_same_till_and_directory(&database, &history).await;
    assert_eq!(distinct(&database, "venue", "till").await.len(), 1, "a venue must keep one key");
    let again = format!("{waiting} ON CONFLICT (opening, venue_key) DO UPDATE SET asked_to_wait = 5");
    sqlx::query(AssertSqlSafe(again)).bind(name_key(&repetitive)).execute(&database.pool).await.unwrap();
    let earlier = "earlier".parse().unwrap();
    let fans =
        PostgresDemand::new(database.pool.clone()).waiting_fans(&earlier, 1).await.unwrap().value.unwrap();
    assert_eq!(Vec::from_iter(fans.into_iter().map(|(key, it)| (key, it.fans))), [(Some(repetitive), 5)]);
    database.remove().await;
}

/// The other tests cannot know what a later index will be filled with.
#[tokio::test]
async fn every_text_column_of_an_index_is_shortened_or_has_a_small_limit() {
    const SHORT_COLUMNS: &str = "opening showing plan seat ticket reference payment_reference key key_name currency \
        payment_place reason what side projection version part name receiver";
    let database = PostgresDatabase::new().await;

    let unshortened = "
        SELECT attrelid::regclass::text AS relation, attname AS name
        FROM pg_stat_user_indexes JOIN pg_index USING (indexrelid) JOIN pg_class ON pg_class.oid = indexrelid
        JOIN pg_attribute ON attrelid = indrelid AND attnum = ANY(indkey)
        WHERE atttypid IN ('text'::regtype, 'text[]'::regtype) AND relam <> (SELECT oid FROM pg_am WHERE amname = 'hash')
              AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = indrelid AND tgname = 'shorten_' || attname)";
    let mut columns = query_json_rows(&database, unshortened).await;
    columns.retain(|column| SHORT_COLUMNS.split_whitespace().all(|short| column["name"] != short));

    assert_eq!(columns, Vec::<Value>::new(), "see migrations/0065_short_keys.sql");
    database.remove().await;
}
