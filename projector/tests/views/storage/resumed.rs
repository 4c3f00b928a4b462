//! Views in memory that begin with a snapshot answer as if they had read all of
//! the log.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use proptest::prelude::*;
use usher_events::event::OpeningClosed;
use usher_log::Log;
use usher_log::record::{Offset, StoredRecord};
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::judge::judge;
use usher_projector::memory_store::VERSION;
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::Store;

use crate::contents::every_event::every_event;
use crate::contents::same_answers::{choices, runtime, same_cases};
use crate::storage::eviction::over;
use crate::support::answers::{Questions, assert_same};
use crate::support::history::{Fact, PARTITION, records};
use crate::support::play::{Choice, play, visitor};
use crate::support::stage::{Disk, StoredLetters, WAIT, start};
use crate::support::told::*;

/// Views of a log, with their snapshots in a directory.
struct Serving {
    log: Arc<Disk>,
    directory: PathBuf,
    views: Views,
}

impl Serving {
    /// Starts, and says how far the snapshots are.
    async fn start(log: &Arc<Disk>, directory: &Path) -> (Self, [Offset; 2]) {
        let queues = MemoryQueues::in_directory(1, directory.to_owned(), log.clone());
        let bookings = MemoryBookings::in_directory(1, directory.to_owned(), log.clone());
        let begun = [
            queues.recover(PARTITION).await.unwrap().position,
            bookings.recover(PARTITION).await.unwrap().position,
        ];
        let views = Views { queues, bookings };
        (Self { log: Arc::clone(log), directory: directory.to_owned(), views }, begun)
    }

    /// Reads these records, but for what it has.
    async fn read(&self, records: &[StoredRecord]) {
        for store in [&self.views.queues as &dyn Store, &self.views.bookings] {
            let checkpoint = store.checkpoint(PARTITION).await.unwrap();
            store.apply(&judge(PARTITION, checkpoint, records).batch).await.unwrap();
        }
    }

    async fn stop(self) -> (Arc<Disk>, PathBuf) {
        self.views.queues.end().await.unwrap();
        self.views.bookings.end().await.unwrap();
        (self.log, self.directory)
    }

    async fn answers_as_if_it_never_stopped(&self, facts: &[Fact]) {
        let (expected, questions) = (after_facts(facts).await, Questions::about(facts));
        let found = questions.ask_queue(&self.views.queues).await;
        assert_same("who started", &found, &questions.ask_queue(&expected.queues).await);
        let found = questions.ask_booking(&self.views.bookings).await;
        assert_same("who started", &found, &questions.ask_booking(&expected.bookings).await);
    }
}

pub(crate) async fn log_of(records: &[StoredRecord]) -> Arc<Disk> {
    let log = Arc::new(Disk::new());
    log.append(records).await;
    log
}

/// Ann's holds, in an opening that is over; what was written when it stopped.
async fn stopped() -> (Vec<Fact>, Arc<Disk>, tempfile::TempDir) {
    let facts = facts(ann_holds().into_iter().chain([OpeningClosed { at: at(200) }.into()]));
    let (records, directory) = (records(&facts), tempfile::tempdir().unwrap());
    let (serving, begun) = Serving::start(&log_of(&records).await, directory.path()).await;
    assert_eq!(begun, [0, 0]);
    serving.read(&records).await;
    let (log, _) = serving.stop().await;
    (facts, log, directory)
}

#[test]
fn whenever_it_is_stopped_a_view_goes_on_where_it_was_with_the_same_answers() {
    let runtime = runtime();
    let case = |(choices, closes, stops): (Vec<Choice>, usize, Vec<prop::sample::Index>)| {
        let mut facts = play(&choices);
        over(&mut facts, closes);
        let records = records(&facts);
        runtime.block_on(async {
            let directory = tempfile::tempdir().unwrap();
            let log = log_of(&records).await;
            let mut stops: Vec<usize> = stops.iter().map(|stop| stop.index(records.len() + 1)).collect();
            stops.sort_unstable();
            let mut stood = 0;
            for stop in stops.into_iter().chain([records.len()]) {
                let (serving, begun) = Serving::start(&log, directory.path()).await;
                assert_eq!(begun, [stood as Offset; 2]);
                serving.read(&records[..stop]).await;
                if stop == records.len() {
                    serving.answers_as_if_it_never_stopped(&facts).await;
                }
                serving.stop().await;
                stood = stop;
            }
        });
        Ok(())
    };
    let stops = prop::collection::vec(any::<prop::sample::Index>(), 1..4);
    same_cases(24).run(&(choices(200), 0usize..100, stops), case).unwrap();
}

#[tokio::test]
async fn an_opening_that_is_over_stays_in_the_file_until_somebody_asks() {
    let (facts, log, directory) = stopped().await;
    let (serving, begun) = Serving::start(&log, directory.path()).await;
    assert_eq!(begun, [records(&facts).len() as Offset; 2]);
    serving.views.status().await;
    assert_eq!((serving.views.queues.awake(), serving.views.bookings.awake()), (0, 0));
    serving.answers_as_if_it_never_stopped(&facts).await;
    assert_eq!((serving.views.queues.awake(), serving.views.bookings.awake()), (1, 1));
}

#[tokio::test]
async fn a_snapshot_that_is_torn_or_of_another_version_or_log_is_not_used() {
    let (facts, log, directory) = stopped().await;
    let files = ["queue-0.snapshot", "booking-0.snapshot"].map(|name| directory.path().join(name));
    let whole = files.each_ref().map(|file| fs::read(file).unwrap());
    let starts_anew = async |log: &Arc<Disk>, why: &str| {
        let (serving, begun) = Serving::start(log, directory.path()).await;
        assert_eq!(begun, [0, 0], "{why}");
        serving.read(&records(&facts)).await;
        serving.answers_as_if_it_never_stopped(&facts).await;
    };
    let write = |change: &dyn Fn(&mut Vec<u8>)| {
        for (file, whole) in files.iter().zip(&whole) {
            let mut bytes = whole.clone();
            change(&mut bytes);
            fs::write(file, bytes).unwrap();
        }
    };
    write(&|bytes| bytes.truncate(bytes.len() - 9));
    starts_anew(&log, "torn").await;
    write(&|bytes| {
        let end = bytes.iter().position(|byte| *byte == b'\n').unwrap();
        bytes[end - 1] += 1;
    });
    starts_anew(&log, "another version").await;
    write(&|_| {});
    let all = records(&facts);
    starts_anew(&log_of(&all[..all.len() - 1]).await, "ahead of the log").await;
    let mut others = all.clone();
    others.last_mut().unwrap().record.headers.tenure += 1;
    starts_anew(&log_of(&others).await, "another log").await;
    let (_, begun) = Serving::start(&log, directory.path()).await;
    assert_eq!(begun, [all.len() as Offset; 2], "nothing is wrong with it");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_snapshot_that_is_taken_while_a_crowd_comes_is_of_one_moment() {
    let crowd = (0..20_000).map(|number| joined(visitor(number), None));
    let facts = facts([scheduled()].into_iter().chain(crowd));
    let (records, directory) = (records(&facts), tempfile::tempdir().unwrap());
    let log = log_of(&records).await;
    let (serving, _) = Serving::start(&log, directory.path()).await;
    serving.read(&records[..5_000]).await;
    let coming = async {
        for come in (5_000..=records.len()).step_by(250) {
            serving.read(&records[come - 250..come]).await;
            tokio::task::yield_now().await;
        }
    };
    let (queues, bookings) = (serving.views.queues.clone(), serving.views.bookings.clone());
    let taking = tokio::spawn(async move { tokio::join!(queues.end(), bookings.end()) });
    coming.await;
    let (of_queues, of_bookings) = taking.await.unwrap();
    of_queues.and(of_bookings).unwrap();
    let (serving, begun) = Serving::start(&log, directory.path()).await;
    assert!(begun.iter().all(|begun| *begun >= 5_000), "{begun:?}");
    serving.read(&records).await;
    serving.answers_as_if_it_never_stopped(&facts).await;
}

#[tokio::test]
async fn who_was_killed_while_a_snapshot_was_written_leaves_nothing_for_long() {
    let (_, log, directory) = stopped().await;
    fs::write(directory.path().join("queue-0.4711"), "half a snapshot").unwrap();
    Serving::start(&log, directory.path()).await;
    assert_eq!(fs::read_dir(directory.path()).unwrap().count(), 2);
}

/// Nobody looked at it for months, and then it cannot be read.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_opening_that_is_damaged_in_its_file_is_made_anew_from_the_log() {
    let (facts, log, directory) = stopped().await;
    for name in ["queue-0.snapshot", "booking-0.snapshot"] {
        let file = directory.path().join(name);
        let mut bytes = fs::read(&file).unwrap();
        let first = bytes.iter().position(|byte| *byte == b'\n').unwrap() + 20;
        bytes[first] ^= 1;
        fs::write(file, bytes).unwrap();
    }
    let (serving, _) = Serving::start(&log, directory.path()).await;
    let Views { queues, bookings } = &serving.views;
    let stores: Vec<Arc<dyn Store>> = vec![Arc::new(queues.clone()), Arc::new(bookings.clone())];
    let read: Arc<dyn Log> = log.clone();
    let projections = start(&read, stores, &Arc::new(StoredLetters::default()));
    let ask = async || {
        use usher_projector::{booking::BookingReader, queue::QueueReader};
        let ann = queues.ticket(&opening(), PARTITION, &ANN).await;
        let hold = bookings.hold(&opening(), PARTITION, hold_id(1)).await;
        // Never as if nobody had been there.
        assert!(ann.as_ref().is_ok_and(|ann| ann.value.is_some()) || ann.is_err());
        assert!(hold.as_ref().is_ok_and(|hold| hold.value.is_some()) || hold.is_err());
        ann.is_ok() && hold.is_ok()
    };
    assert!(!ask().await);
    WAIT.until("both views", ask).await;
    projections.stop().await;
    serving.answers_as_if_it_never_stopped(&facts).await;
}

/// What this version makes of a log is kept in `kept/`. Should the views make
/// something else of it, or write it otherwise, `VERSION` goes up: else an
/// usher that was updated would go on with what the last one thought.
#[tokio::test]
async fn a_snapshot_of_this_version_is_what_this_version_makes_of_the_log() {
    let (facts, _) = every_event();
    let records = records(&facts);
    let log = log_of(&records).await;
    let kept = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/views/kept").join(VERSION.to_string());
    if !kept.exists() {
        let (serving, _) = Serving::start(&log, &kept).await;
        serving.read(&records).await;
        serving.stop().await;
        panic!("{} is new: commit it, and remove the last one", kept.display());
    }
    let (serving, begun) = Serving::start(&log, &kept).await;
    assert_eq!(
        begun,
        [records.len() as Offset; 2],
        "raise `VERSION` in projector/src/memory_store/snapshot.rs"
    );
    serving.answers_as_if_it_never_stopped(&facts).await;
}
