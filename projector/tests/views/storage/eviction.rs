//! Openings that are over leave memory, and answer as if they had not.

use std::cell::Cell;

use proptest::prelude::*;
use usher_events::event::{Event, OpeningClosed};
use usher_projector::booking::BookingReader;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::queue::QueueReader;
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::Store;
use usher_shelf::Shelf;

use crate::contents::same_answers::{choices, runtime, same_cases};
use crate::support::answers::{Questions, assert_same};
use crate::support::history::{Fact, PARTITION, batches, records};
use crate::support::play::{Choice, play};
use crate::support::told::*;

/// What happens, how much of it before the end, how much at once, and when
/// somebody asks.
type Case = (Vec<Choice>, usize, Vec<usize>, Vec<(usize, bool)>);

/// So often it is looked before an opening rests again that was read back.
const AN_HOUR: usize = 60;

struct Evicting {
    views: Views,
    shelf: Shelf,
    _directory: tempfile::TempDir,
}

impl Evicting {
    fn new(views: Views) -> Self {
        let directory = tempfile::tempdir().unwrap();
        Self { views, shelf: Shelf::passing(directory.path()).unwrap(), _directory: directory }
    }

    /// Minutes pass.
    fn evict(&self, minutes: usize) {
        for _ in 0..minutes {
            self.views.queues.evict(&self.shelf).unwrap();
            self.views.bookings.evict(&self.shelf).unwrap();
        }
    }

    fn awake(&self) -> (usize, usize) {
        (self.views.queues.awake(), self.views.bookings.awake())
    }
}

fn closed() -> Event {
    OpeningClosed { at: at(200) }.into()
}

/// What happens after an opening is over happens to it all the same: payments
/// come late, bookings are cancelled.
pub(crate) fn over(facts: &mut Vec<Fact>, at: usize) {
    let openings = ["premiere", "encore"].map(|name| usher_events::ids::OpeningId::new(name).unwrap());
    for opening in openings {
        let scheduled = |fact: &Fact| matches!(fact, Fact::Happened(of, _) if *of == opening);
        if let Some(first) = facts.iter().position(scheduled) {
            let at = (first + 1).max(at.min(facts.len()));
            facts.insert(at, Fact::Happened(opening, closed()));
        }
    }
}

#[test]
fn whatever_is_asked_or_happens_after_an_opening_rested_is_answered_as_if_it_had_not() {
    let (runtime, rested) = (runtime(), Cell::new(0));
    let case = |(choices, closes, sizes, pauses): Case| {
        let mut facts = play(&choices);
        over(&mut facts, closes);
        runtime.block_on(async {
            let evicting =
                Evicting::new(Views { queues: MemoryQueues::new(1), bookings: MemoryBookings::new(1) });
            let (queues, bookings) = (MemoryQueues::new(1), MemoryBookings::new(1));
            let questions = Questions::about(&facts);
            let pauses = pauses.iter().cycle();
            for (batch, (minutes, asks)) in batches(&records(&facts), &sizes).iter().zip(pauses) {
                for store in
                    [&queues as &dyn Store, &bookings, &evicting.views.queues, &evicting.views.bookings]
                {
                    store.apply(batch).await.unwrap();
                }
                let before = evicting.awake();
                evicting.evict(*minutes);
                rested.set(rested.get() + before.0 - evicting.awake().0);
                if *asks {
                    let expected = questions.ask_queue(&queues).await;
                    assert_same("who rested", &questions.ask_queue(&evicting.views.queues).await, &expected);
                    let expected = questions.ask_booking(&bookings).await;
                    assert_same(
                        "who rested",
                        &questions.ask_booking(&evicting.views.bookings).await,
                        &expected,
                    );
                }
            }
        });
        Ok(())
    };
    let sizes = prop::collection::vec(1usize..40, 1..6);
    let minutes = prop::sample::select(vec![0, 1, 2, 2 * AN_HOUR]);
    let pauses = prop::collection::vec((minutes, any::<bool>()), 1..5);
    same_cases(32).run(&(choices(200), 0usize..60, sizes, pauses), case).unwrap();
    assert!(rested.get() > 40, "only {} openings rested", rested.get());
}

#[tokio::test]
async fn an_opening_that_is_on_stays_in_memory_however_quiet_it_is() {
    let evicting = Evicting::new(after(ann_holds()).await);
    evicting.evict(2 * AN_HOUR);
    assert_eq!(evicting.awake(), (1, 1));
}

#[tokio::test]
async fn lists_show_an_opening_that_rests_without_waking_it() {
    let events = ann_holds().into_iter().chain([closed()]);
    let (evicting, expected) = (Evicting::new(after(events.clone()).await), after(events).await);
    evicting.evict(1);
    assert_eq!(evicting.awake(), (1, 1), "something happened a minute ago");
    evicting.evict(1);
    assert_eq!(evicting.awake(), (0, 0));
    let (views, opening) = (&evicting.views, opening());
    assert_eq!(views.status().await, expected.status().await);
    let halls = |views: &Views| (views.queues.clone(), views.bookings.clone());
    let [found, expected] = [halls(views), halls(&expected)];
    for since in [0, 5] {
        let changes = found.0.hall_changes(&opening, PARTITION, since).await;
        assert_eq!(changes, expected.0.hall_changes(&opening, PARTITION, since).await);
    }
    let counts = found.1.counts(&opening, PARTITION).await;
    assert_eq!(counts, expected.1.counts(&opening, PARTITION).await);
    let showings = found.1.showings(&opening, PARTITION).await;
    assert_eq!(showings, expected.1.showings(&opening, PARTITION).await);
    assert_eq!(evicting.awake(), (0, 0));
}

#[tokio::test]
async fn an_opening_that_somebody_asked_for_stays_for_an_hour() {
    let evicting = Evicting::new(after(ann_holds().into_iter().chain([closed()])).await);
    evicting.evict(2);
    let ann = evicting.views.ticket(ANN).await;
    assert_eq!(evicting.awake(), (1, 0));
    evicting.evict(AN_HOUR);
    assert_eq!(evicting.awake(), (1, 0));
    evicting.evict(1);
    assert_eq!(evicting.awake(), (0, 0));
    assert_eq!(evicting.views.ticket(ANN).await, ann);
}

#[tokio::test]
async fn where_nothing_can_be_written_all_stays_in_memory() {
    let views = after(ann_holds().into_iter().chain([closed()])).await;
    let directory = tempfile::tempdir().unwrap();
    let no_directory = directory.path().join("a file");
    std::fs::write(&no_directory, "").unwrap();
    let stop = tokio_util::sync::CancellationToken::new();
    tokio::time::pause();
    let (queues, bookings) = (views.queues.clone(), views.bookings.clone());
    let looking = usher_projector::memory_store::look_after(queues, bookings, no_directory, stop.clone());
    let some_minutes = async {
        tokio::time::sleep(std::time::Duration::from_secs(600)).await;
        stop.cancel();
    };
    tokio::join!(looking, some_minutes);
    assert_eq!((views.queues.awake(), views.bookings.awake()), (1, 1));
    assert_eq!(views.ticket(ANN).await.number, Some(1));
}
