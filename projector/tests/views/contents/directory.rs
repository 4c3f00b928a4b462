//! The directory in Postgres gives the same results as the one in memory, which the API's tests use.

use std::collections::{BTreeMap, BTreeSet};

use usher_events::calendar::BusinessDay;
use usher_events::halls::HallKey;
use usher_events::ids::OpeningId;
use usher_events::ledger;
use usher_events::till::KeyTill;
use usher_events::time::Timestamp;
use usher_log::record::StoredRecord;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::directory::postgres::PostgresDirectory;
use usher_projector::directory::{
    BookingSearch, DirectoryReader, KeyTillFilter, OpeningSelection, SlotFilter,
};
use usher_testing::seed_count;

use crate::analytics::outcomes::random_log;
use crate::analytics::till::catch_up;
use crate::analytics::till::cinema::Cinema;
use crate::support::servers::PostgresDatabase;

/// Returns every booking id, reference and payment reference in `log`, including replaced ones.
pub(crate) fn search_texts(log: &[StoredRecord]) -> BTreeSet<String> {
    let mut texts = BTreeSet::from(["unknown".to_owned()]);
    for stored in log {
        for entry in ledger::entries(&stored.record.event().unwrap(), None) {
            texts.extend(entry.booking.map(|it| it.to_string()));
            texts.extend(entry.reference.map(str::to_lowercase));
            texts.extend(entry.payment.map(|payment| payment.as_str().to_uppercase()));
        }
    }
    texts
}

async fn slot_filters(directory: &dyn DirectoryReader, openings: &[OpeningId]) -> Vec<SlotFilter> {
    let all = || SlotFilter {
        openings: openings.to_vec(),
        venue_keys: None,
        hall_key: None,
        external_ids: None,
        period: Timestamp(0)..=Timestamp(i64::MAX),
        limit: 100,
    };
    let mut filters = vec![
        all(),
        SlotFilter { venue_keys: Some(vec![String::new()]), ..all() },
        SlotFilter { hall_key: Some("hall1".into()), ..all() },
        SlotFilter { hall_key: Some("hall9".into()), ..all() },
        SlotFilter { external_ids: Some(["unknown".into()].into()), ..all() },
        SlotFilter { period: Timestamp(0)..=Timestamp(1), ..all() },
    ];

    let slots = directory.slots(&all()).await.unwrap();
    let halls = BTreeSet::from_iter(slots.iter().map(|slot| HallKey::new(slot.venue.as_deref(), &slot.hall)));
    for HallKey { venue, hall } in halls {
        filters.push(SlotFilter { venue_keys: Some(vec![venue]), hall_key: Some(hall), ..all() });
    }
    filters
}

pub(crate) async fn results(
    directory: &dyn DirectoryReader,
    openings: &[OpeningId],
    texts: &BTreeSet<String>,
) -> Vec<String> {
    let mut results = vec![format!("{:?}", directory.progress().await.unwrap())];

    let entries = directory.entries(OpeningSelection::Named(openings)).await.unwrap();
    let venues = BTreeMap::from_iter(entries.values().flat_map(|entry| entry.venues.clone()));
    let spellings = venues.values().map(|venue| venue.name.clone()).chain([String::new()]);
    let at_venues = KeyTillFilter::Venues(spellings.collect());
    let days = BusinessDay::MIN..=BusinessDay::MAX;
    let keys = directory.key_till_sources(&days, &at_venues).await.unwrap().into_iter().map(|(_, key)| key);
    let keys = BTreeSet::from_iter(keys);
    for filter in [
        at_venues,
        KeyTillFilter::Keys(keys.first().cloned().into_iter().collect()),
        KeyTillFilter::Keys(keys),
    ] {
        let lines = directory.key_till(&days, &filter).await.unwrap().into_iter().map(|(_, line)| line);
        let sources = directory.key_till_sources(&days, &filter).await.unwrap();
        results.push(format!("{sources:?} {:?}", KeyTill::from_iter(lines)));
    }

    let selections = [
        OpeningSelection::Named(openings),
        OpeningSelection::AtVenue("gangnam"),
        OpeningSelection::CurrentAt(Timestamp(0)),
        OpeningSelection::CurrentAt(Timestamp(i64::MAX)),
    ];
    for selection in selections.into_iter().chain(venues.keys().map(|key| OpeningSelection::AtVenue(key))) {
        results.push(format!("{selection:?} {:?}", directory.entries(selection).await.unwrap()));
    }
    for filter in slot_filters(directory, openings).await {
        let mut slots = directory.slots(&filter).await.unwrap();
        slots.sort_by_key(|slot| (slot.opening.clone(), slot.showing.clone()));
        results.push(format!("{filter:?} {slots:?}"));
    }
    for text in texts {
        results.push(format!(
            "{text} {:?}",
            directory.openings_with(openings, &BookingSearch::new(text)).await.unwrap()
        ));
    }
    results
}

async fn assert_stores_agree(log: &[StoredRecord], seed: u64) {
    let database = PostgresDatabase::new().await;
    let memory = MemoryBookings::new(1);
    let postgres = PostgresDirectory::new(database.pool.clone());
    let openings =
        Vec::from_iter(BTreeSet::from_iter(log.iter().filter_map(|stored| stored.record.key.clone())));
    let texts = search_texts(log);

    for fifths in 1..=5 {
        let prefix = &log[..log.len() * fifths / 5];
        catch_up(&memory, prefix).await;
        catch_up(&postgres, prefix).await;
        catch_up(&PostgresBookings::new(database.pool.clone()), prefix).await;

        let expected = results(&memory, &openings, &texts).await;
        for (found, expected) in results(&postgres, &openings, &texts).await.iter().zip(&expected) {
            assert_eq!(found, expected, "seed {seed}, {} records", prefix.len());
        }
    }
    database.remove().await;
}

#[tokio::test]
async fn both_directories_agree_on_random_histories() {
    for seed in 0..seed_count(2, 20) {
        let mut cinema = Cinema::new(seed);
        (0..100).for_each(|_| cinema.take_random_step());

        assert_stores_agree(&cinema.sale.log, seed).await;
        assert_stores_agree(&random_log(seed + 5), seed).await;
    }
}
