//! Closed openings are evicted from memory without changing any query result.

use std::cell::Cell;

use proptest::prelude::*;
use usher_events::event::{Event, OpeningClosed};
use usher_projector::booking::BookingReader;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::queue::QueueReader;
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::Store;
use usher_spill::SpillFile;

use crate::contents::store_equivalence::{choices, deterministic_runner, runtime};
use crate::support::fixtures::*;
use crate::support::history::{LogEntry, PARTITION, records, split_into_batches};
use crate::support::queries::{QuerySet, assert_same_results};
use crate::support::random_history::{Choice, generate_history};

/// The inputs of one eviction test case:
/// * the choices that generate the history
/// * the index at which the openings close
/// * the batch sizes
/// * for each batch, the idle minutes that follow it and whether to query the views
type EvictionCase = (Vec<Choice>, usize, Vec<usize>, Vec<(usize, bool)>);

/// The number of eviction passes before a reloaded opening is evicted again.
const EVICTION_PASSES_PER_HOUR: usize = 60;

struct EvictionFixture {
    views: MemoryViews,
    spill_file: SpillFile,
    _directory: tempfile::TempDir,
}

impl EvictionFixture {
    fn new(views: MemoryViews) -> Self {
        let directory = tempfile::tempdir().unwrap();
        Self { views, spill_file: SpillFile::temporary(directory.path()).unwrap(), _directory: directory }
    }

    /// Simulates `minutes` idle minutes by running one eviction pass per minute.
    fn evict(&self, minutes: usize) {
        for _ in 0..minutes {
            self.views.queues.evict(&self.spill_file).unwrap();
            self.views.bookings.evict(&self.spill_file).unwrap();
        }
    }

    fn resident_counts(&self) -> (usize, usize) {
        (self.views.queues.resident_count(), self.views.bookings.resident_count())
    }
}

fn closed_event() -> Event {
    OpeningClosed { at: at(200) }.into()
}

/// Closes the openings early in the history. Later events, such as late payments and cancellations, must
/// still be applied.
pub(crate) fn close_openings_at(facts: &mut Vec<LogEntry>, at: usize) {
    let openings = ["premiere", "encore"].map(|name| usher_events::ids::OpeningId::new(name).unwrap());
    for opening in openings {
        let scheduled = |fact: &LogEntry| matches!(fact, LogEntry::Event(of, _) if *of == opening);
        if let Some(first) = facts.iter().position(scheduled) {
            let at = (first + 1).max(at.min(facts.len()));
            facts.insert(at, LogEntry::Event(opening, closed_event()));
        }
    }
}

#[test]
fn eviction_does_not_change_query_results_for_random_histories() {
    let (runtime, evictions) = (runtime(), Cell::new(0));
    let case = |(choices, closes, sizes, pauses): EvictionCase| {
        let mut facts = generate_history(&choices);
        close_openings_at(&mut facts, closes);
        runtime.block_on(async {
            let fixture = EvictionFixture::new(MemoryViews {
                queues: MemoryQueues::new(1),
                bookings: MemoryBookings::new(1),
            });
            let (queues, bookings) = (MemoryQueues::new(1), MemoryBookings::new(1));
            let questions = QuerySet::for_history(&facts);
            let pauses = pauses.iter().cycle();
            for (batch, (minutes, should_query)) in
                split_into_batches(&records(&facts), &sizes).iter().zip(pauses)
            {
                for store in
                    [&queues as &dyn Store, &bookings, &fixture.views.queues, &fixture.views.bookings]
                {
                    store.apply(batch).await.unwrap();
                }
                let before = fixture.resident_counts();
                fixture.evict(*minutes);
                evictions.set(evictions.get() + before.0 - fixture.resident_counts().0);
                if *should_query {
                    let expected = questions.query_queue_view(&queues).await;
                    assert_same_results(
                        "the evicted queue view",
                        &questions.query_queue_view(&fixture.views.queues).await,
                        &expected,
                    );
                    let expected = questions.query_booking_view(&bookings).await;
                    assert_same_results(
                        "the evicted booking view",
                        &questions.query_booking_view(&fixture.views.bookings).await,
                        &expected,
                    );
                }
            }
        });
        Ok(())
    };
    let sizes = prop::collection::vec(1usize..40, 1..6);
    let minutes = prop::sample::select(vec![0, 1, 2, 2 * EVICTION_PASSES_PER_HOUR]);
    let pauses = prop::collection::vec((minutes, any::<bool>()), 1..5);
    deterministic_runner(32).run(&(choices(200), 0usize..60, sizes, pauses), case).unwrap();
    assert!(evictions.get() > 40, "too few evictions to test anything: {}", evictions.get());
}

#[tokio::test]
async fn unclosed_opening_is_never_evicted() {
    let fixture = EvictionFixture::new(views_after_events(events_until_ann_holds()).await);
    fixture.evict(2 * EVICTION_PASSES_PER_HOUR);
    assert_eq!(fixture.resident_counts(), (1, 1));
}

#[tokio::test]
async fn lists_include_an_evicted_opening_without_reloading_it() {
    let events = events_until_ann_holds().into_iter().chain([closed_event()]);
    let (fixture, expected) =
        (EvictionFixture::new(views_after_events(events.clone()).await), views_after_events(events).await);
    fixture.evict(1);
    assert_eq!(fixture.resident_counts(), (1, 1), "a recently active opening must not be evicted");
    fixture.evict(1);
    assert_eq!(fixture.resident_counts(), (0, 0));
    let (views, opening) = (&fixture.views, opening());
    assert_eq!(views.status().await, expected.status().await);
    let halls = |views: &MemoryViews| (views.queues.clone(), views.bookings.clone());
    let [found, expected] = [halls(views), halls(&expected)];
    for since in [0, 5] {
        let changes = found.0.hall_changes(&opening, PARTITION, since).await;
        assert_eq!(changes, expected.0.hall_changes(&opening, PARTITION, since).await);
    }
    let counts = found.1.counts(&opening, PARTITION).await;
    assert_eq!(counts, expected.1.counts(&opening, PARTITION).await);
    let showings = found.1.showings(&opening, PARTITION).await;
    assert_eq!(showings, expected.1.showings(&opening, PARTITION).await);
    assert_eq!(fixture.resident_counts(), (0, 0));
}

#[tokio::test]
async fn reloaded_opening_stays_in_memory_for_an_hour() {
    let fixture = EvictionFixture::new(
        views_after_events(events_until_ann_holds().into_iter().chain([closed_event()])).await,
    );
    fixture.evict(2);
    let ann = fixture.views.ticket(ANN).await;
    assert_eq!(fixture.resident_counts(), (1, 0));
    fixture.evict(EVICTION_PASSES_PER_HOUR);
    assert_eq!(fixture.resident_counts(), (1, 0));
    fixture.evict(1);
    assert_eq!(fixture.resident_counts(), (0, 0));
    assert_eq!(fixture.views.ticket(ANN).await, ann);
}

#[tokio::test]
async fn openings_stay_in_memory_when_the_spill_directory_is_unwritable() {
    let views = views_after_events(events_until_ann_holds().into_iter().chain([closed_event()])).await;
    let directory = tempfile::tempdir().unwrap();
    let no_directory = directory.path().join("a file");
    std::fs::write(&no_directory, "").unwrap();
    let stop = tokio_util::sync::CancellationToken::new();
    tokio::time::pause();
    let (queues, bookings) = (views.queues.clone(), views.bookings.clone());
    let maintenance =
        usher_projector::memory_store::run_maintenance(queues, bookings, no_directory, stop.clone());
    let some_minutes = async {
        tokio::time::sleep(std::time::Duration::from_secs(600)).await;
        stop.cancel();
    };
    tokio::join!(maintenance, some_minutes);
    assert_eq!((views.queues.resident_count(), views.bookings.resident_count()), (1, 1));
    assert_eq!(views.ticket(ANN).await.number, Some(1));
}
