//! Tests of replays through the stock `QueryReplay`, which has no error handler.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

use std::path::Path;
use std::sync::Arc;

use async_trait::async_trait;
use cqrs_es::persist::{PersistedEventRepository, QueryReplay};
use cqrs_es::{EventEnvelope, Query};
use parking_lot::Mutex;
use serde_json::json;
use tempfile::TempDir;
use usher_events::event::Event;
use usher_log::embedded::{Appended, EmbeddedLog};
use usher_log::record::{StoredRecord, encode};
use usher_opening::Command;
use usher_replay::{Config, Location, LogRepository, Opening};
use usher_testing::simulated_sale::{ScriptedSale, rechain, staff};
use usher_testing::small_sale::small_sale;

#[derive(Clone, Default)]
struct Recorder(Arc<Mutex<Vec<EventEnvelope<Opening>>>>);

#[async_trait]
impl Query<Opening> for Recorder {
    async fn dispatch(&self, _: &str, events: &[EventEnvelope<Opening>]) {
        self.0.lock().extend_from_slice(events);
    }
}

/// A data directory whose log has one partition.
struct DataDirectory(TempDir);

impl DataDirectory {
    fn with(records: &[StoredRecord]) -> Self {
        let directory = Self(tempfile::tempdir().unwrap());
        let log = EmbeddedLog::open(&directory.file(), 1).unwrap();
        let appends = records.iter().map(|stored| Appended { partition: 0, records: vec![stored.clone()] });
        log.restore(&Vec::from_iter(appends)).unwrap();
        log.trim().unwrap();
        directory
    }

    fn file(&self) -> std::path::PathBuf {
        self.0.path().join("log.usher")
    }

    fn repository(&self) -> LogRepository {
        self.repository_at(Location::Directory(self.0.path().into()), "")
    }

    fn repository_at(&self, location: Location, settings: &str) -> LogRepository {
        let file = self.0.path().join("usher.toml");
        std::fs::write(&file, settings).unwrap();
        LogRepository::new(Config::load_without_environment(&file).unwrap(), location)
    }
}

/// Replays an opening. On an error, asserts that the query got no event.
async fn replay(repository: LogRepository, opening: &str) -> Result<Vec<EventEnvelope<Opening>>, String> {
    let recorder = Recorder::default();
    let result = QueryReplay::new(repository, recorder.clone()).replay(opening).await;
    let events = std::mem::take(&mut *recorder.0.lock());
    assert!(result.is_ok() || events.is_empty());
    result.map(|()| events).map_err(|error| error.to_string())
}

async fn replay_error(repository: LogRepository) -> String {
    replay(repository, "lights").await.expect_err("the replay must fail")
}

fn payloads(events: &[EventEnvelope<Opening>]) -> Vec<Arc<Event>> {
    events.iter().map(|event| Arc::clone(&event.payload.event)).collect()
}

fn logged_events(log: &[StoredRecord]) -> Vec<Arc<Event>> {
    log.iter()
        .filter(|stored| stored.record.key.is_some())
        .map(|stored| stored.record.event().unwrap())
        .collect()
}

#[tokio::test]
async fn a_query_gets_every_event_in_order_with_its_sequence_actor_and_position() {
    let log = small_sale().log;
    let directory = DataDirectory::with(&log);
    let events = replay(directory.repository(), "lights").await.unwrap();
    assert_eq!(payloads(&events), logged_events(&log));
    assert!(events.iter().map(|event| event.sequence).eq(1..=41));
    assert_eq!(json!(events[0].metadata), json!({"actor": "operator:kim", "position": "0.1"}));
    assert_eq!([events[0].payload.by_visitor, events[1].payload.by_visitor], [false, true]);

    let all = Recorder::default();
    directory.repository().replay(None, all.clone()).await.unwrap();
    assert_eq!(payloads(&all.0.lock()), logged_events(&log));
}

#[tokio::test]
async fn a_fenced_writers_record_is_left_out() {
    let (mut sale, mut fenced) = (ScriptedSale::new(json!({})), ScriptedSale::new(json!({})));
    fenced.join(1);
    sale.take_over();
    sale.log.push(StoredRecord { offset: 3, ..fenced.log.pop().unwrap() });
    sale.take_over();
    let valid = sale.submit(staff(), Command::SetMessage { message: Some("hello".to_owned()) });
    let events = replay(DataDirectory::with(&sale.log).repository(), "lights").await.unwrap();
    assert_eq!(payloads(&events)[1..], [valid]);
}

#[tokio::test]
async fn an_unknown_event_fails_the_replay_unless_an_operator_excluded_it() {
    let mut log = small_sale().log;
    log[5].record.value = br#"{"type":"FromTheFuture","v":1}"#.to_vec().into();
    rechain(&mut log);
    let directory = DataDirectory::with(&log);
    let error = replay_error(directory.repository()).await;
    assert!(error.contains("record 0.5 cannot be decoded"), "{error}");

    let excluding =
        directory.repository_at(Location::File(directory.file()), "[writer]\npass_over = [\"0@5\"]");
    let events = replay(excluding, "lights").await.unwrap();
    assert!(events.iter().map(|event| event.sequence).eq((1..=41).filter(|sequence| *sequence != 5)));
}

#[tokio::test]
async fn an_altered_event_fails_the_replay() {
    let mut log = small_sale().log;
    log[3].record.value = encode(&log[2].record.event().unwrap()).unwrap().into();
    let error = replay_error(DataDirectory::with(&log).repository()).await;
    assert!(error.contains("record 0.3 breaks the hash chain of `lights`"), "{error}");
}

#[tokio::test]
async fn a_damaged_file_fails_the_replay() {
    let directory = DataDirectory::with(&small_sale().log);
    let mut bytes = std::fs::read(directory.file()).unwrap();
    let middle = bytes.len() / 2;
    bytes[middle] ^= 0xff;
    std::fs::write(directory.file(), bytes).unwrap();
    let error = replay_error(directory.repository()).await;
    assert!(error.contains("the log cannot be read"), "{error}");
}

#[tokio::test]
async fn a_partial_last_record_is_an_error_in_a_log_file_but_not_in_a_data_directory() {
    let directory = DataDirectory::with(&small_sale().log);
    let bytes = std::fs::read(directory.file()).unwrap();
    std::fs::write(directory.file(), &bytes[..bytes.len() - 10]).unwrap();
    let error = replay_error(directory.repository_at(Location::File(directory.file()), "")).await;
    assert!(error.contains("ends within a record"), "{error}");
    assert_eq!(replay(directory.repository(), "lights").await.unwrap().len(), 40);
}

#[tokio::test]
async fn an_unknown_opening_or_location_fails_the_replay() {
    let directory = DataDirectory::with(&small_sale().log);
    for id in ["other", "not an id"] {
        let error = replay(directory.repository(), id).await.unwrap_err();
        assert!(error.contains(&format!("no events of opening `{id}`")), "{error}");
    }
    let nowhere = directory.repository_at(Location::Directory(directory.0.path().join("nowhere")), "");
    assert!(replay_error(nowhere).await.contains("cannot open the log"));
}

#[tokio::test]
async fn the_repository_returns_the_events_after_a_sequence_and_refuses_to_write() {
    let directory = DataDirectory::with(&small_sale().log);
    let repository = directory.repository();
    let last = repository.get_last_events::<Opening>("lights", 40).await.unwrap();
    assert_eq!(Vec::from_iter(last.iter().map(|event| &event.event_type)), ["OpeningClosed"]);
    let error = repository.persist::<Opening>(&last, None).await.unwrap_err();
    assert!(error.to_string().contains("read-only"), "{error}");
    assert_eq!(repository.get_events::<Opening>("lights").await.unwrap().len(), 41);
}

#[tokio::test]
async fn every_released_log_replays_into_the_aggregate() {
    let releases = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/released");
    let archives =
        std::fs::read_dir(releases).unwrap().map(|release| release.unwrap().path().join("serve.tar.gz"));
    let archives = Vec::from_iter(archives);
    assert!(archives.len() >= 3);
    for archive in archives {
        let directory = DataDirectory(tempfile::tempdir().unwrap());
        let mut tar = std::process::Command::new("tar");
        tar.arg("-xzf").arg(&archive).arg("--strip-components=1").current_dir(directory.0.path());
        assert!(tar.status().unwrap().success());
        let (recorder, mut openings) = (Recorder::default(), std::collections::HashMap::<_, Opening>::new());
        directory.repository().replay(None, recorder.clone()).await.unwrap();
        for event in recorder.0.lock().iter() {
            openings.entry(event.aggregate_id.clone()).or_default().fold(&event.payload).unwrap();
        }
        assert!(openings.len() > 1, "{}", archive.display());
    }
}

#[test]
fn every_event_fixture_round_trips_through_the_json_values_of_cqrs_es() {
    let versions =
        std::fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../events/fixtures")).unwrap();
    let versions = versions.map(|entry| entry.unwrap().path()).filter(|path| path.is_dir());
    let mut kinds = std::collections::HashSet::new();
    for fixture in versions.flat_map(|version| std::fs::read_dir(version).unwrap()) {
        let event: Arc<Event> =
            serde_json::from_slice(&std::fs::read(fixture.unwrap().path()).unwrap()).unwrap();
        kinds.insert(event.kind());
        let (command_id, digest) = (usher_events::ids::CommandId(uuid::Uuid::nil()), Default::default());
        let envelope = usher_opening::EventEnvelope {
            command_id,
            digest,
            event,
            by_visitor: false,
            numbering: None,
            by_channel: false,
            staff_key: None,
        };
        assert_eq!(
            serde_json::from_value::<usher_opening::EventEnvelope>(json!(envelope)).unwrap(),
            envelope
        );
    }
    assert_eq!(kinds.len(), Event::TYPES.len());
}
