//! Tests of sharing snapshots between instances through a real Postgres.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use futures::future::{join_all, try_join_all};
use sqlx::{AssertSqlSafe, PgPool};
use tempfile::TempDir;
use usher_command::writer::{
    Owner, PartitionState, Reply, SharedSnapshots, Snapshots, WriterConfig, WriterThreads,
};
use usher_events::event::TicketState;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_log::Log;
use usher_log::simulated::SimulatedLog;
use usher_opening::{Command, schedule_id};
use usher_testing::{Wait, create_database, stack_env};
use uuid::Uuid;

use crate::writer::commands::{draw_keys, join, request, schedule_at};

const SNAPSHOTS_MIGRATION_SQL: &str = include_str!("../../../migrations/0025_snapshots.sql");

fn opening_id(name: &str) -> OpeningId {
    OpeningId::new(name).unwrap()
}

async fn execute_sql(database: &PgPool, sql: &str) {
    sqlx::raw_sql(AssertSqlSafe(sql.to_owned())).execute(database).await.unwrap();
}

async fn empty_database() -> PgPool {
    let name = format!("snapshots_{}", Uuid::new_v4().simple());
    PgPool::connect(&create_database(&stack_env("USHER_POSTGRES__URL"), &name).await).await.unwrap()
}

async fn migrated_database() -> PgPool {
    let database = empty_database().await;
    execute_sql(&database, SNAPSHOTS_MIGRATION_SQL).await;
    database
}

/// Returns each stored snapshot part with the id of the transaction that wrote it.
async fn stored_parts(database: &PgPool) -> BTreeMap<String, String> {
    let query = sqlx::query_as("SELECT part, xmin::text FROM usher_snapshots.chunks");
    query.fetch_all(database).await.unwrap().into_iter().collect()
}

/// Returns the openings whose stored snapshot parts have changed since the listing `before`.
async fn openings_uploaded_since(database: &PgPool, before: &BTreeMap<String, String>) -> Vec<String> {
    let new = stored_parts(database).await.into_iter().filter(|(part, by)| before.get(part) != Some(by));
    new.filter_map(|(part, _)| Some(part.strip_prefix("opening/")?.split_once('/')?.0.to_owned())).collect()
}

/// A log of one partition, and its owner.
struct LogFixture {
    log: Arc<dyn Log>,
    owner: WriterThreads,
}

impl LogFixture {
    /// Creates a log in which the openings `ballet` and `concert` are in their lobbies and `matinee` is
    /// closed.
    async fn new() -> Self {
        let log: Arc<dyn Log> = Arc::new(SimulatedLog::new(1).node(0));
        let fixture = Self { owner: take_over(&log, None).await, log };
        for name in ["ballet", "concert", "matinee"] {
            let mut command = schedule_at(&draw_keys("k"), Timestamp::now().plus_s(36_000));
            let Command::Schedule(schedule) = &mut command else { panic!("expected `Command::Schedule`") };
            schedule.seed_commitment =
                draw_keys("k").commit(&opening_id(name), schedule_id(&opening_id(name))).unwrap().1;
            schedule.showings[0].venue = Some(name.to_owned());
            fixture.send_ok(name, command).await;
            fixture.send_ok(name, join(1)).await;
        }
        fixture.send_ok("matinee", Command::Close).await;
        fixture
    }

    async fn send_ok(&self, opening: &str, command: Command) {
        let mut request = request(command, 1);
        if matches!(request.command, Command::Schedule(_)) {
            request.id = schedule_id(&opening_id(opening));
        }
        let reply = self.owner.writers().decide(opening_id(opening), request).await.unwrap();
        assert!(matches!(reply, Reply::Done { .. }), "{reply:?}");
    }

    async fn restart(self, snapshots: Option<Snapshots>) -> Self {
        let Self { log, owner } = self;
        tokio::task::spawn_blocking(move || owner.stop()).await.unwrap();
        Self { owner: take_over(&log, snapshots).await, log }
    }

    async fn replay_log(&self) -> PartitionState {
        let (mut state, end) = (PartitionState::default(), self.log.end(0).await.unwrap());
        let mut reader = self.log.read(0, 0);
        while state.position < end {
            for record in reader.next().await.unwrap() {
                state.fold(record).unwrap();
            }
        }
        state
    }

    /// Creates an instance with an empty snapshot directory.
    fn instance(&self, database: &PgPool) -> Instance {
        let disk = TempDir::new().unwrap();
        let local = Snapshots::in_directory(disk.path().join("snapshots")).min_new_records(1);
        let shared = SharedSnapshots::new(local.clone(), database.clone().into(), Arc::clone(&self.log), 1);
        Instance { local_snapshots: local, shared_snapshots: shared, _directory: disk }
    }

    /// Creates an instance that has replayed the log and written a local snapshot.
    async fn instance_with_snapshot(&self, database: &PgPool) -> Instance {
        let instance = self.instance(database);
        instance.local_snapshots.save(0, self.replay_log().await).unwrap();
        instance
    }

    async fn upload(&self, database: &PgPool) {
        self.instance_with_snapshot(database).await.shared_snapshots.upload(0).await.unwrap();
    }

    /// Returns the snapshot that a new instance would download.
    async fn download(&self, database: &PgPool) -> Option<PartitionState> {
        let instance = self.instance(database);
        instance.shared_snapshots.download().await;
        instance.local_snapshots.load(0)
    }

    async fn assert_shared_snapshot_equals_the_log(&self, database: &PgPool) {
        let mut state = self.download(database).await.expect("a shared snapshot must exist");
        assert!(
            state.restore_evicted(&opening_id("matinee")).unwrap(),
            "a closed opening must stay evicted until it is needed"
        );
        let replayed = self.replay_log().await;
        assert!(serde_json::to_value(state).unwrap() == serde_json::to_value(replayed).unwrap());
    }
}

struct Instance {
    local_snapshots: Snapshots,
    shared_snapshots: SharedSnapshots,
    _directory: TempDir,
}

async fn take_over(log: &Arc<dyn Log>, snapshots: Option<Snapshots>) -> WriterThreads {
    let config = WriterConfig { snapshots, ..WriterConfig::new(1, "http://one".to_owned(), draw_keys("k")) };
    let threads = WriterThreads::start(config, Arc::clone(log)).unwrap();
    threads.set_wanted_partitions(&[0]);
    let (writers, opening) = (threads.writers(), opening_id("concert"));
    while let owner @ (Owner::Nobody | Owner::Other(_)) = writers.owner(&opening) {
        writers.owner_changed(&opening, &owner).await;
    }
    threads
}

#[tokio::test(flavor = "multi_thread")]
async fn only_changed_openings_are_uploaded_and_their_old_parts_are_deleted() {
    let (fixture, database) = (LogFixture::new().await, migrated_database().await);
    fixture.upload(&database).await;
    let before = stored_parts(&database).await;
    fixture.send_ok("concert", join(2)).await;
    fixture.upload(&database).await;
    assert_eq!(openings_uploaded_since(&database, &before).await, ["concert"]);
    assert_eq!(stored_parts(&database).await.len(), before.len());
    fixture.assert_shared_snapshot_equals_the_log(&database).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn after_a_takeover_only_unclosed_openings_are_uploaded_again() {
    let (fixture, database) = (LogFixture::new().await, migrated_database().await);
    fixture.upload(&database).await;
    let before = stored_parts(&database).await;
    let fixture = fixture.restart(None).await;
    fixture.upload(&database).await;
    assert_eq!(openings_uploaded_since(&database, &before).await, ["ballet", "concert"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_large_opening_is_stored_in_several_chunks() {
    let (fixture, database) = (LogFixture::new().await, migrated_database().await);
    for _ in 0..8 {
        let join = || Command::join(Ticket::from_secret(&rand::random()));
        join_all((0..4_500).map(|_| fixture.send_ok("concert", join()))).await;
    }
    fixture.upload(&database).await;
    let last = sqlx::query_scalar::<_, i32>("SELECT max(n) FROM usher_snapshots.chunks");
    assert!(last.fetch_one(&database).await.unwrap() > 0);
    let state = fixture.download(&database).await.unwrap();
    assert_eq!(state.openings[&opening_id("concert")].opening.queue().count(TicketState::Lobby), 36_001);
}

#[tokio::test(flavor = "multi_thread")]
async fn concurrent_uploads_leave_the_newest_snapshot() {
    let (fixture, database) = (LogFixture::new().await, migrated_database().await);
    let mut instances = Vec::new();
    for visitor in 2..6 {
        fixture.send_ok("concert", join(visitor)).await;
        instances.push(fixture.instance_with_snapshot(&database).await);
    }
    try_join_all(instances.iter().map(|instance| instance.shared_snapshots.upload(0))).await.unwrap();
    instances[0].shared_snapshots.upload(0).await.unwrap();
    fixture.assert_shared_snapshot_equals_the_log(&database).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_damaged_snapshot_is_ignored_and_replaced_by_the_next_upload() {
    let (fixture, database) = (LogFixture::new().await, migrated_database().await);
    fixture.upload(&database).await;
    for damage in [
        "UPDATE usher_snapshots.chunks SET bytes = set_byte(bytes, 20, get_byte(bytes, 20) # 1)
         WHERE part LIKE 'opening/matinee/%'",
        "UPDATE usher_snapshots.chunks SET bytes = '' WHERE part = 'index'",
        "DELETE FROM usher_snapshots.chunks WHERE part LIKE 'hall/%'",
        "DELETE FROM usher_snapshots.chunks",
    ] {
        execute_sql(&database, damage).await;
        assert!(fixture.download(&database).await.is_none(), "{damage}");
        fixture.upload(&database).await;
        fixture.assert_shared_snapshot_equals_the_log(&database).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shared_snapshot_of_another_log_is_ignored_and_replaced() {
    let (shorter, longer, database) =
        (LogFixture::new().await, LogFixture::new().await, migrated_database().await);
    longer.send_ok("concert", join(2)).await;
    shorter.upload(&database).await;
    for fixture in [&longer, &shorter] {
        assert!(fixture.download(&database).await.is_none());
        fixture.upload(&database).await;
        fixture.assert_shared_snapshot_equals_the_log(&database).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_local_snapshot_of_another_log_is_not_uploaded_and_is_replaced_on_download() {
    let (fixture, other, database) =
        (LogFixture::new().await, LogFixture::new().await, migrated_database().await);
    other.send_ok("concert", join(2)).await;
    fixture.upload(&database).await;
    let instance = fixture.instance(&database);
    instance.local_snapshots.save(0, other.replay_log().await).unwrap();
    instance.shared_snapshots.upload(0).await.unwrap();
    instance.shared_snapshots.download().await;
    assert_eq!(instance.local_snapshots.load(0).unwrap().position, fixture.log.end(0).await.unwrap());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_local_snapshot_is_replaced_only_by_a_newer_one() {
    let (fixture, database) = (LogFixture::new().await, migrated_database().await);
    let behind = fixture.instance_with_snapshot(&database).await;
    fixture.send_ok("concert", join(2)).await;
    fixture.upload(&database).await;
    let shared = fixture.log.end(0).await.unwrap();
    fixture.send_ok("concert", join(3)).await;
    for (instance, position) in
        [(behind, shared), (fixture.instance_with_snapshot(&database).await, shared + 1)]
    {
        instance.shared_snapshots.download().await;
        assert_eq!(instance.local_snapshots.load(0).unwrap().position, position);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_snapshot_of_another_version_is_ignored_and_deleted_after_a_week_unused() {
    let (fixture, database) = (LogFixture::new().await, migrated_database().await);
    fixture.upload(&database).await;
    let relabel = "
        INSERT INTO usher_snapshots.heads SELECT 'other', partition, position, tenure, rank FROM usher_snapshots.heads;
        UPDATE usher_snapshots.chunks SET version = 'other';
        DELETE FROM usher_snapshots.heads WHERE version <> 'other'";
    execute_sql(&database, relabel).await;
    assert!(fixture.download(&database).await.is_none());
    for (days, expected) in [(6, 2), (8, 1)] {
        execute_sql(
            &database,
            &format!("UPDATE usher_snapshots.heads SET used_at = now() - interval '{days} days'"),
        )
        .await;
        fixture.instance(&database).shared_snapshots.build(&BTreeSet::new()).await.unwrap();
        let versions =
            sqlx::query_scalar::<_, i64>("SELECT count(DISTINCT version) FROM usher_snapshots.chunks");
        assert_eq!(versions.fetch_one(&database).await.unwrap(), expected, "after {days} days");
        fixture.assert_shared_snapshot_equals_the_log(&database).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn building_a_snapshot_uploads_only_what_changed_since_the_shared_one() {
    let (fixture, database) = (LogFixture::new().await, migrated_database().await);
    let build = async || fixture.instance(&database).shared_snapshots.build(&BTreeSet::new()).await.unwrap();
    build().await;
    let before = stored_parts(&database).await;
    build().await;
    assert_eq!(stored_parts(&database).await, before);
    fixture.send_ok("ballet", join(2)).await;
    build().await;
    assert_eq!(openings_uploaded_since(&database, &before).await, ["ballet"]);
    fixture.assert_shared_snapshot_equals_the_log(&database).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_running_instance_uploads_the_snapshots_of_its_writers() {
    let (fixture, database) = (LogFixture::new().await, migrated_database().await);
    let instance = fixture.instance(&database);
    tokio::spawn(instance.shared_snapshots.clone().keep_uploading());
    let fixture = fixture.restart(Some(instance.local_snapshots.clone())).await;
    let uploaded = async || fixture.download(&database).await.is_some();
    Wait::DEFAULT.every_ms(100).until("the upload", uploaded).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn only_the_database_role_that_writes_subject_keys_can_access_snapshots() {
    let (fixture, admin, suffix) = (LogFixture::new().await, empty_database().await, Uuid::new_v4().simple());
    execute_sql(&admin, include_str!("../../../migrations/0003_subject_keys.sql")).await;
    let mut logins = Vec::new();
    for (role, rights) in [(format!("writer_{suffix}"), "INSERT"), (format!("reader_{suffix}"), "SELECT")] {
        execute_sql(&admin, &format!("CREATE ROLE {role} LOGIN PASSWORD 'test'")).await;
        execute_sql(&admin, &format!("GRANT {rights} ON usher_subjects.keys TO {role}")).await;
        logins.push(PgPool::connect_lazy_with(
            (*admin.connect_options()).clone().username(&role).password("test"),
        ));
    }
    execute_sql(&admin, SNAPSHOTS_MIGRATION_SQL).await;
    fixture.upload(&logins[0]).await;
    fixture.assert_shared_snapshot_equals_the_log(&logins[0]).await;
    assert!(fixture.download(&logins[1]).await.is_none());
}
