//! Contract tests that run against every subject key store.

use std::sync::Arc;

use sqlx::postgres::PgPool;
use usher_command::claims::{KeyFiles, PostgresKeys, StoredKey, SubjectKey, SubjectKeyStore};
use usher_events::ids::OpeningId;
use uuid::Uuid;

/// A function that opens the same key store again, as another instance or a restart would.
type StoreFactory = Arc<dyn Fn() -> Arc<dyn SubjectKeyStore> + Send + Sync>;

/// Returns an opening id that no other test uses.
fn unique_opening(name: &str) -> OpeningId {
    OpeningId::new(&format!("{name}-{}", Uuid::new_v4().simple())).unwrap()
}

async fn key_bytes(store: &dyn SubjectKeyStore, opening: &OpeningId) -> [u8; 32] {
    match store.key(opening).await.unwrap() {
        StoredKey::Key(key) => *key.bytes(),
        StoredKey::Destroyed => panic!("the key of {opening} was destroyed"),
    }
}

async fn is_destroyed(store: &dyn SubjectKeyStore, opening: &OpeningId) -> bool {
    matches!(store.key(opening).await.unwrap(), StoredKey::Destroyed)
}

async fn run_contract_tests(reopen: StoreFactory) {
    each_opening_has_its_own_persistent_key(&reopen).await;
    concurrent_callers_get_the_same_key(&reopen).await;
    a_destroyed_key_is_never_recreated(&reopen).await;
    destroying_a_missing_key_does_nothing(&reopen).await;
    imported_keys_are_stored_and_destroyed_keys_stay_destroyed(&reopen).await;
}

async fn each_opening_has_its_own_persistent_key(reopen: &StoreFactory) {
    let (a, b) = (unique_opening("a"), unique_opening("b"));
    let created = key_bytes(&*reopen(), &a).await;
    assert_eq!(key_bytes(&*reopen(), &a).await, created);
    assert_ne!(key_bytes(&*reopen(), &b).await, created);
    let known = reopen().openings().await.unwrap();
    assert!(known.contains(&a) && known.contains(&b), "{known:?}");
}

async fn imported_keys_are_stored_and_destroyed_keys_stay_destroyed(reopen: &StoreFactory) {
    let (retained, gone, store) = (unique_opening("kept"), unique_opening("gone"), reopen());
    let moved = SubjectKey::new([7; 32]);
    store.keep(&retained, &StoredKey::Key(moved.clone())).await.unwrap();
    store.keep(&gone, &StoredKey::Key(moved.clone())).await.unwrap();
    store.keep(&gone, &StoredKey::Destroyed).await.unwrap();
    store.keep(&gone, &StoredKey::Key(moved)).await.unwrap();
    assert_eq!(key_bytes(&*reopen(), &retained).await, [7; 32]);
    assert!(is_destroyed(&*reopen(), &gone).await);
    let destroyed = store.destroyed().await.unwrap();
    assert!(destroyed.contains(&gone) && !destroyed.contains(&retained), "{destroyed:?}");
}

async fn concurrent_callers_get_the_same_key(reopen: &StoreFactory) {
    let opening = unique_opening("rush");
    let tasks: Vec<_> = (0..16)
        .map(|_| {
            let (store, opening) = (reopen(), opening.clone());
            tokio::spawn(async move { key_bytes(&*store, &opening).await })
        })
        .collect();
    let first = key_bytes(&*reopen(), &opening).await;
    for task in tasks {
        assert_eq!(task.await.unwrap(), first);
    }
}

async fn a_destroyed_key_is_never_recreated(reopen: &StoreFactory) {
    let (gone, stays) = (unique_opening("gone"), unique_opening("stays"));
    let retained = key_bytes(&*reopen(), &stays).await;
    key_bytes(&*reopen(), &gone).await;
    assert!(reopen().destroy(&gone).await.unwrap());
    assert!(is_destroyed(&*reopen(), &gone).await);
    assert!(!reopen().destroy(&gone).await.unwrap(), "a second destroy must find no key");
    assert!(is_destroyed(&*reopen(), &gone).await, "a destroyed key must not be recreated");
    let known = reopen().openings().await.unwrap();
    assert!(!known.contains(&gone) && known.contains(&stays), "{known:?}");
    assert_eq!(key_bytes(&*reopen(), &stays).await, retained);
}

async fn destroying_a_missing_key_does_nothing(reopen: &StoreFactory) {
    let never = unique_opening("never");
    assert!(!reopen().destroy(&never).await.unwrap());
    assert!(!is_destroyed(&*reopen(), &never).await);
}

#[tokio::test]
async fn the_file_store_passes_the_contract_tests() {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("subjects");
    run_contract_tests(Arc::new(move || Arc::new(KeyFiles::new(path.clone())))).await;
}

#[tokio::test]
async fn the_postgres_store_passes_the_contract_tests() {
    let url = usher_testing::stack_env("USHER_POSTGRES__URL");
    let pool = PgPool::connect(&url).await.unwrap();
    let tables = include_str!("../../migrations/0003_subject_keys.sql");
    sqlx::raw_sql(tables).execute(&pool).await.unwrap();
    run_contract_tests(Arc::new(move || Arc::new(PostgresKeys::new(pool.clone())))).await;
}

#[tokio::test]
async fn key_files_are_private_and_destruction_leaves_only_an_empty_marker() {
    use std::os::unix::fs::PermissionsExt;

    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("subjects");
    let store = KeyFiles::new(path.clone());
    let concert = OpeningId::new("concert").unwrap();
    key_bytes(&store, &concert).await;
    let mode = |path: &std::path::Path| std::fs::metadata(path).unwrap().permissions().mode() & 0o777;
    assert_eq!((mode(&path), mode(&path.join("concert.key"))), (0o700, 0o600));
    store.destroy(&concert).await.unwrap();
    let left: Vec<_> = std::fs::read_dir(&path).unwrap().map(|entry| entry.unwrap().file_name()).collect();
    assert_eq!(left, ["concert.destroyed"]);
    assert_eq!(std::fs::read(path.join("concert.destroyed")).unwrap(), b"");
}

#[tokio::test]
async fn a_partly_destroyed_key_is_not_used_and_its_destruction_can_be_retried() {
    let dir = tempfile::tempdir().unwrap();
    let store = KeyFiles::new(dir.path().to_owned());
    let concert = OpeningId::new("concert").unwrap();
    key_bytes(&store, &concert).await;
    std::fs::write(dir.path().join("concert.destroyed"), "").unwrap();
    assert!(is_destroyed(&store, &concert).await);
    assert_eq!(
        store.openings().await.unwrap(),
        std::slice::from_ref(&concert),
        "a partly destroyed key must still be listed"
    );
    assert!(store.destroy(&concert).await.unwrap());
    assert!(store.openings().await.unwrap().is_empty());
}

#[tokio::test]
async fn an_invalid_key_file_is_an_error_and_is_not_replaced() {
    let dir = tempfile::tempdir().unwrap();
    let store = KeyFiles::new(dir.path().to_owned());
    std::fs::write(dir.path().join("concert.key"), "not a key").unwrap();
    let fault = store.key(&OpeningId::new("concert").unwrap()).await.unwrap_err();
    assert!(fault.to_string().contains("concert.key is not a valid key"), "{fault}");
    assert!(!fault.to_string().contains("not a key"));
}
