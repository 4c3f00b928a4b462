//! Tests of joining with entry claims, which give each person one place.

use std::sync::Arc;

use jsonwebtoken::jwk::Jwk;
use jsonwebtoken::{Algorithm, EncodingKey, Header};
use serde_json::{Value, json};
use tempfile::TempDir;
use usher_command::claims::{Claims, IssuerConfig, KeyFiles, SubjectKeyStore, destroy_expired_keys};
use usher_command::writer::WriterConfig;
use usher_events::event::{Event, WriterClaimed};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::embedded::EmbeddedLog;
use usher_log::partition::partition_of;
use usher_log::record::Record;
use usher_log::tenure::FencingToken;
use usher_log::{Log, ReportSink};
use usher_testing::until;

use crate::http::fixtures::{
    CONCERT_PATH, admit, confirm_hold, enter, hold, join, leave, leave_window, opening, schedule,
};
use crate::http::instance::{Instance, PARTITION_COUNT, stop_presence_clock, writer_config};
use crate::http::presence::{AWAY_AFTER_S, LONG_SILENCE_S};
use crate::http::requests::{OPERATOR_KEY, TestRequest, Visitor, patch, put, test_id, visitor};

/// The bytes that precede an Ed25519 seed in PKCS #8.
const PKCS8_PREFIX: [u8; 16] =
    [0x30, 0x2e, 0x02, 0x01, 0x00, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x04, 0x22, 0x04, 0x20];

fn shop_signing_key() -> EncodingKey {
    EncodingKey::from_ed_der(&[&PKCS8_PREFIX[..], &[1; 32]].concat())
}

/// An instance that accepts claims from the issuer `shop`, with its subject key store.
pub(super) struct ClaimsFixture {
    pub(super) instance: Instance,
    pub(super) subject_key_store: Arc<dyn SubjectKeyStore>,
    _dir: TempDir,
}

impl ClaimsFixture {
    async fn new() -> Self {
        Self::with_config(|_| {}).await
    }

    async fn with_config(set: impl FnOnce(&mut WriterConfig)) -> Self {
        Self::start(false, set).await
    }

    pub(super) async fn with_member_tickets() -> Self {
        Self::start(true, |_| {}).await
    }

    async fn start(member_tickets: bool, set: impl FnOnce(&mut WriterConfig)) -> Self {
        let dir = TempDir::new().unwrap();
        let file = dir.path().join("jwks.json");
        let mut key =
            serde_json::to_value(Jwk::from_encoding_key(&shop_signing_key(), Algorithm::EdDSA).unwrap())
                .unwrap();
        key["kid"] = json!("a");
        std::fs::write(&file, json!({"keys": [key]}).to_string()).unwrap();
        let jwks = file.to_str().unwrap().to_owned();
        let issuer = IssuerConfig { issuer: "shop".to_owned(), audience: String::new(), jwks };
        let store: Arc<dyn SubjectKeyStore> = Arc::new(KeyFiles::new(dir.path().join("subjects")));
        let claims = Claims::start(vec![issuer], Arc::clone(&store), member_tickets).await.unwrap();
        Self { instance: Instance::with_claims(claims, set).await, subject_key_store: store, _dir: dir }
    }

    /// Creates the fixture with an open opening that requires claims.
    pub(super) async fn with_open_opening() -> Self {
        let shop = Self::new().await;
        shop.instance.open_with(with_claims_required(opening(-1))).await;
        shop
    }
}

fn with_claims_required(mut opening: Value) -> Value {
    opening["policy"]["join"] = json!("claim");
    opening
}

pub(super) fn claim_for(person: &str) -> String {
    sign_claims(&json!({"iss": "shop", "aud": "concert", "sub": person, "exp": unix_time_from_now(60)}))
}

pub(super) fn unix_time_from_now(seconds: i64) -> i64 {
    Timestamp::now().0 / 1_000 + seconds
}

pub(super) fn sign_claims(claims: &Value) -> String {
    let header = Header { kid: Some("a".to_owned()), ..Header::new(Algorithm::EdDSA) };
    jsonwebtoken::encode(&header, claims, &shop_signing_key()).unwrap()
}

pub(super) fn with_claim(call: TestRequest, claim: &str) -> TestRequest {
    call.json(&json!({ "claim": claim }))
}

pub(super) fn join_as(letter: char, person: &str) -> TestRequest {
    with_claim(join(&visitor(letter)), &claim_for(person))
}

#[tokio::test]
async fn rejoining_with_a_claim_moves_the_persons_queue_place_to_the_new_ticket() {
    let shop = ClaimsFixture::with_open_opening().await;
    let instance = &shop.instance;
    let kim = instance.send(&join_as('a', "kim")).await.expect_status(201);
    assert_eq!((&kim["state"], &kim["number"]), (&json!("waiting"), &json!(1)));
    assert_eq!(instance.send(&join_as('b', "lee")).await.expect_status(201)["number"], 2);
    let moved = instance.send(&join_as('c', "kim")).await.expect_status(201);
    assert_eq!((&moved["ticket"], &moved["number"]), (&json!(visitor('c').ticket), &json!(1)));
    // Joining again, as after a page reload, does not need the claim.
    assert_eq!(instance.send(&join(&visitor('c'))).await.expect_status(200)["number"], 1);
    assert_eq!(instance.send(&join(&visitor('a'))).await.expect_status(200)["state"], "left");
    instance.send_expecting_refusal(enter(&visitor('a'))).await.expect_problem(410, "gone");
    instance.send(&admit(1, 1)).await.expect_status(201);
    instance.send(&enter(&visitor('c'))).await.expect_status(201);
}

#[tokio::test]
async fn joining_without_a_claim_is_refused_if_claims_are_required() {
    let shop = ClaimsFixture::with_open_opening().await;
    shop.instance.send_expecting_refusal(join(&visitor('a'))).await.expect_problem(403, "claim-needed");
    shop.instance
        .send_expecting_refusal(join(&visitor('a')).json(&json!({"claim": null})))
        .await
        .expect_problem(403, "claim-needed");
}

#[tokio::test]
async fn a_rejected_claim_gets_a_reason_and_is_not_echoed() {
    let shop = ClaimsFixture::with_open_opening().await;
    let good = json!({"iss": "shop", "aud": "concert", "sub": "kim", "exp": unix_time_from_now(60)});
    let with = |name: &str, value: Value| {
        let mut claims = good.clone();
        claims[name] = value;
        sign_claims(&claims)
    };
    let huge = with("name", json!("x".repeat(5_000)));
    let (_, signature) =
        claim_for("lee").rsplit_once('.').map(|(a, b)| (a.to_owned(), b.to_owned())).unwrap();
    let swapped = format!("{}.{signature}", claim_for("kim").rsplit_once('.').unwrap().0);
    for (claim, reason) in [
        (with("aud", json!("play-1")), "audience"),
        (with("iss", json!("another")), "issuer"),
        (with("exp", json!(unix_time_from_now(-60))), "expired"),
        (with("nbf", json!(unix_time_from_now(60))), "not-yet-valid"),
        (with("sub", json!("")), "subject"),
        (swapped, "signature"),
        (huge, "too-large"),
        ("a.b.c".to_owned(), "malformed"),
    ] {
        let refused = shop.instance.send_expecting_refusal(with_claim(join(&visitor('a')), &claim)).await;
        let refused = refused.expect_problem(403, "claim-refused");
        assert_eq!(refused["reason"], reason);
        assert!(!refused.to_string().contains(&claim));
    }
    for wrong in [json!({"claim": 7}), json!({"claim": ["kim"]}), json!({"claims": "x"})] {
        shop.instance
            .send_expecting_refusal(join(&visitor('a')).json(&wrong))
            .await
            .expect_problem(422, "invalid");
    }
    assert!(
        shop.subject_key_store.openings().await.unwrap().is_empty(),
        "a rejected claim must not create a subject key"
    );
}

#[tokio::test]
async fn a_person_cannot_rejoin_while_inside_or_after_booking_but_can_after_leaving() {
    let shop = ClaimsFixture::with_open_opening().await;
    let instance = &shop.instance;
    for (n, letter, person) in [(1, 'a', "kim"), (2, 'b', "lee")] {
        instance.send(&join_as(letter, person)).await.expect_status(201);
        instance.send(&admit(n, 1)).await.expect_status(201);
        instance.send(&enter(&visitor(letter))).await.expect_status(201);
    }
    instance.send_expecting_refusal(join_as('c', "kim")).await.expect_problem(409, "inside-elsewhere");
    instance.send(&hold(3, &visitor('a'), &["G7"])).await.expect_status(201);
    instance.send(&confirm_hold(4, 3, "p-1")).await.expect_status(201);
    let served =
        instance.send_expecting_refusal(join_as('c', "kim")).await.expect_problem(409, "already-served");
    assert_eq!(served["state"], "done");
    instance.send(&leave_window(&visitor('b'))).await.expect_status(200);
    assert_eq!(instance.send(&join_as('d', "lee")).await.expect_status(201)["number"], 3);
}

#[tokio::test]
async fn an_optional_claim_is_verified_but_not_stored() {
    let shop = ClaimsFixture::new().await;
    shop.instance.open().await;
    shop.instance.send(&join_as('a', "kim")).await.expect_status(201);
    shop.instance.send(&join_as('b', "kim")).await.expect_status(201);
    let wrong = with_claim(join(&visitor('c')), "a.b.c");
    shop.instance.send_expecting_refusal(wrong).await.expect_problem(403, "claim-refused");
    assert!(shop.subject_key_store.openings().await.unwrap().is_empty());
}

async fn close_concert(instance: &Instance) {
    let close =
        crate::http::requests::post(format!("{CONCERT_PATH}/close")).bearer(OPERATOR_KEY).idempotency_key(1);
    instance.send(&close).await.expect_status(200);
}

#[tokio::test]
async fn no_subject_key_is_created_for_an_unknown_or_closed_opening() {
    let shop = ClaimsFixture::new().await;
    shop.instance.send_expecting_refusal(join_as('a', "kim")).await.expect_problem(404, "unknown-opening");
    shop.instance.open_with(with_claims_required(opening(-1))).await;
    close_concert(&shop.instance).await;
    shop.instance.send_expecting_refusal(join_as('a', "kim")).await.expect_problem(409, "wrong-state");
    assert!(shop.subject_key_store.openings().await.unwrap().is_empty());
}

#[tokio::test]
async fn a_destroyed_subject_key_is_not_recreated() {
    let shop = ClaimsFixture::new().await;
    let concert = OpeningId::new("concert").unwrap();
    shop.subject_key_store.key(&concert).await.unwrap();
    assert!(shop.subject_key_store.destroy(&concert).await.unwrap());
    shop.instance.open_with(with_claims_required(opening(-1))).await;
    shop.instance.send_expecting_refusal(join_as('a', "kim")).await.expect_problem(410, "subjects-destroyed");
    shop.instance.send_expecting_refusal(join_as('a', "kim")).await.expect_problem(410, "subjects-destroyed");
}

#[tokio::test]
async fn subject_keys_are_destroyed_only_after_the_close_and_the_retention_period() {
    let shop = ClaimsFixture::with_open_opening().await;
    shop.instance.send(&join_as('a', "kim")).await.expect_status(201);
    let concert = OpeningId::new("concert").unwrap();
    let writers = shop.instance.writers();
    // The retention period counts from the test showing, which starts 90,000 s from now.
    let days = |days: u32| Timestamp::now().plus_s(90_000 + days * 86_400);
    destroy_expired_keys(&*shop.subject_key_store, &writers, 30, days(31)).await;
    assert_eq!(
        shop.subject_key_store.openings().await.unwrap().len(),
        1,
        "an open sale can get more showings"
    );

    close_concert(&shop.instance).await;
    destroy_expired_keys(&*shop.subject_key_store, &writers, 30, days(29)).await;
    assert_eq!(shop.subject_key_store.openings().await.unwrap(), [concert]);
    destroy_expired_keys(&*shop.subject_key_store, &writers, 30, days(31)).await;
    assert!(shop.subject_key_store.openings().await.unwrap().is_empty());
}

/// Starts an instance on a log whose last record is `hours` old. Its opening `concert` is over within an hour.
async fn start_after_shutdown(dir: &TempDir, hours: i64) -> Instance {
    let log = Arc::new(EmbeddedLog::open(&dir.path().join("log.usher"), PARTITION_COUNT).unwrap());
    let partition = partition_of(&OpeningId::new("concert").unwrap(), PARTITION_COUNT);
    let takeover = Event::WriterClaimed(WriterClaimed {
        at: Timestamp(Timestamp::now().0 - hours * 3_600_000),
        address: "http://127.0.0.1:1".to_owned(),
        version: "0".to_owned(),
        partitions: PARTITION_COUNT,
        sales_paused: false,
    });
    let record = Record::for_writer(FencingToken { tenure: 5, n: 0 }, &takeover).unwrap();
    log.append(partition, vec![record], &(Arc::new(drop) as ReportSink));
    until("the old record", async || log.end(partition).await.unwrap() == 1).await;

    let instance = Instance::on_log(log, writer_config("http://127.0.0.1:1"), None);
    instance.own_all_partitions().await;
    let mut body = opening(-1);
    body["showings"] = json!([]);
    instance.send(&schedule(&body)).await.expect_status(201);
    close_concert(&instance).await;
    instance
}

#[tokio::test]
async fn expired_subject_keys_wait_for_a_day_after_a_jump_but_not_after_a_night() {
    for (hours_off, is_kept) in [(16, false), (25, true), (400 * 24, true)] {
        let dir = TempDir::new().unwrap();
        let instance = start_after_shutdown(&dir, hours_off).await;
        let store = KeyFiles::new(dir.path().join("subjects"));
        store.key(&OpeningId::new("concert").unwrap()).await.unwrap();
        let has_key_after = async |hours: u32| {
            destroy_expired_keys(&store, &instance.writers(), 0, Timestamp::now().plus_s(hours * 3_600))
                .await;
            !store.openings().await.unwrap().is_empty()
        };

        assert_eq!(has_key_after(23).await, is_kept, "after {hours_off} hours off");
        assert!(!has_key_after(25).await, "the key must be destroyed once the time has lasted a day");
    }
}

#[tokio::test]
async fn a_policy_cannot_require_claims_without_a_configured_issuer() {
    let instance = Instance::new().await;
    let refused = instance
        .send_expecting_refusal(schedule(&with_claims_required(opening(3_600))))
        .await
        .expect_problem(422, "invalid");
    assert_eq!(refused["field"], "policy.join");
    instance.open_lobby().await;
    let change = patch(format!("{CONCERT_PATH}/policy"))
        .bearer(OPERATOR_KEY)
        .idempotency_key(1)
        .json(&json!({"join": "claim"}));
    assert_eq!(
        instance.send_expecting_refusal(change).await.expect_problem(422, "invalid")["field"],
        "policy.join"
    );
    let refused =
        instance.send_expecting_refusal(join_as('a', "kim")).await.expect_problem(403, "claim-refused");
    assert_eq!(refused["reason"], "issuer");
}

#[tokio::test]
async fn the_claim_requirement_can_change_while_the_opening_is_open() {
    let shop = ClaimsFixture::new().await;
    shop.instance.open().await;
    shop.instance.send(&join(&visitor('a'))).await.expect_status(201);
    let change = |n, join: Value| {
        patch(format!("{CONCERT_PATH}/policy"))
            .bearer(OPERATOR_KEY)
            .idempotency_key(n)
            .json(&json!({ "join": join }))
    };
    let changed = shop.instance.send(&change(1, json!("claim"))).await.expect_status(200);
    assert_eq!(changed["policy"]["join"], "claim");
    shop.instance.send_expecting_refusal(join(&visitor('b'))).await.expect_problem(403, "claim-needed");
    shop.instance.send(&join_as('b', "kim")).await.expect_status(201);
    let changed = shop.instance.send(&change(2, json!(null))).await.expect_status(200);
    assert!(changed["policy"].get("join").is_none(), "null must remove the claim requirement");
    shop.instance.send(&join(&visitor('c'))).await.expect_status(201);
    shop.instance.send_expecting_refusal(change(3, json!("friends"))).await.expect_problem(422, "invalid");
}

#[tokio::test]
async fn a_transferred_place_cannot_be_left_or_used_with_the_old_secret() {
    let shop = ClaimsFixture::with_open_opening().await;
    let (a, c): (Visitor, Visitor) = (visitor('a'), visitor('c'));
    shop.instance.send(&join_as('a', "kim")).await.expect_status(201);
    shop.instance.send(&join_as('c', "kim")).await.expect_status(201);
    assert_eq!(shop.instance.send(&leave(&a)).await.expect_status(200)["state"], "left");
    assert_eq!(shop.instance.send(&join(&c)).await.expect_status(200)["state"], "waiting");
    let by_old = put(format!("{CONCERT_PATH}/holds/{}", test_id(1))).bearer(&a.secret);
    let by_old = by_old.json(&json!({"showing": "evening", "seats": ["G7"]}));
    shop.instance.send_expecting_refusal(by_old).await.expect_problem(410, "gone");
}

#[tokio::test]
async fn joining_with_another_visitors_ticket_does_not_count_as_their_heartbeat() {
    let shop = ClaimsFixture::with_config(stop_presence_clock).await;
    let mut body = with_claims_required(opening(-1));
    body["policy"]["away_after_s"] = json!(AWAY_AFTER_S);
    shop.instance.open_with(body).await;
    shop.instance.send(&join_as('a', "kim")).await.expect_status(201);
    shop.instance.pass_seconds(LONG_SILENCE_S);
    assert_eq!(shop.instance.send(&join(&visitor('a'))).await.expect_status(200)["state"], "away");

    // Tickets are public, so Lee can send Kim's ticket with a valid claim of their own.
    shop.instance.send(&join_as('a', "lee")).await;
    shop.instance.pass_seconds(1);
    assert_eq!(shop.instance.send(&join_as('a', "kim")).await.expect_status(200)["state"], "away");
}
