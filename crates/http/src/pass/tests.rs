use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ed25519_dalek::{Signature, Verifier, VerifyingKey};
use proptest::prelude::*;
use secrecy::ExposeSecret;
use serde_json::{Value, json};
use sha2::Sha256;

use super::*;
use crate::auth;
use crate::key_ring::derive_key_id;

const NOW: Timestamp = Timestamp(1_790_000_000_250);
const TICKET: Ticket = Ticket([7; 32]);

fn opening(id: &str) -> OpeningId {
    OpeningId::new(id).unwrap()
}

fn seed(byte: u8) -> SecretString {
    SecretString::from(URL_SAFE_NO_PAD.encode([byte; 32]))
}

fn ring(keys: &[(&str, u8)]) -> PassKeys {
    let keys = keys.iter().map(|(id, byte)| ((*id).to_owned(), seed(*byte)));
    PassKeys::new("usher", keys.collect()).unwrap()
}

fn sign_pass(ring: &PassKeys, leave_in_ms: i64) -> String {
    let leave_by = Timestamp(NOW.0 + leave_in_ms);
    let visit = Visit { opening: &opening("concert"), ticket: TICKET, leave_by, max_seats: 4 };
    ring.sign(visit, NOW).unwrap()
}

fn seconds_after_now(seconds: i64) -> Timestamp {
    Timestamp(NOW.0 + seconds * 1_000)
}

fn decode_jwt_part(text: &str) -> Vec<u8> {
    URL_SAFE_NO_PAD.decode(text).unwrap()
}

/// Verifies a pass as a third-party site would: with only the published keys, and a different library from
/// the one that signed it.
fn verify_as_third_party(published: &[u8], pass: &str) -> Option<(Value, Value)> {
    let published: Value = serde_json::from_slice(published).unwrap();
    let [header, claims, signature] = pass.split('.').collect::<Vec<_>>().try_into().unwrap();
    let header_json: Value = serde_json::from_slice(&decode_jwt_part(header)).unwrap();
    let key = published["keys"].as_array().unwrap().iter().find(|key| key["kid"] == header_json["kid"])?;
    let known = (&key["kty"], &key["crv"], &key["alg"], &key["use"]);
    assert_eq!(known, (&json!("OKP"), &json!("Ed25519"), &json!("EdDSA"), &json!("sig")));
    let key = decode_jwt_part(key["x"].as_str().unwrap()).try_into().unwrap();
    let key = VerifyingKey::from_bytes(&key).unwrap();
    let signature = Signature::from_slice(&decode_jwt_part(signature)).unwrap();
    key.verify(format!("{header}.{claims}").as_bytes(), &signature).ok()?;
    Some((header_json, serde_json::from_slice(&decode_jwt_part(claims)).unwrap()))
}

#[test]
fn a_third_party_can_verify_a_pass_with_only_the_published_keys() {
    let ring = ring(&[("b", 2), ("a", 1)]);
    let (header, claims) = verify_as_third_party(&ring.published(), &sign_pass(&ring, 600_000)).unwrap();
    assert_eq!(header, json!({"typ": "JWT", "alg": "EdDSA", "kid": "b"}));
    assert_eq!((&claims["iss"], &claims["aud"]), (&json!("usher"), &json!("concert")));
    assert_eq!((&claims["sub"], &claims["max_seats"]), (&json!(TICKET.to_string()), &json!(4)));
    assert_eq!((&claims["iat"], &claims["exp"]), (&json!(1_790_000_000), &json!(1_790_000_060)));
    assert!(claims["jti"].as_str().unwrap().parse::<Uuid>().is_ok());
}

#[test]
fn a_pass_with_altered_claims_fails_verification() {
    let ring = ring(&[("a", 1)]);
    let pass = sign_pass(&ring, 600_000);
    let [header, claims, signature] = pass.split('.').collect::<Vec<_>>().try_into().unwrap();
    let more =
        String::from_utf8(decode_jwt_part(claims)).unwrap().replace("\"max_seats\":4", "\"max_seats\":9");
    let more = format!("{header}.{}.{signature}", URL_SAFE_NO_PAD.encode(more));
    assert!(verify_as_third_party(&ring.published(), &more).is_none());
    assert_eq!(ring.verify(&more, &opening("concert"), NOW), Err(PassError::Signature));
}

#[test]
fn only_the_public_part_of_a_key_is_published_or_printed() {
    let ring = ring(&[("a", 1)]);
    let seed = seed(1);
    let shown = format!("{ring:?} {}", String::from_utf8(ring.published().to_vec()).unwrap());
    assert!(!shown.contains(seed.expose_secret()), "{shown}");
    assert!(!shown.contains("\"d\""), "{shown}");
}

#[test]
fn a_pass_lasts_a_minute_and_never_beyond_the_visit() {
    let ring = ring(&[("a", 1)]);
    let verify = |pass: &str, at| ring.verify(pass, &opening("concert"), at);
    let long = sign_pass(&ring, 600_000);
    assert_eq!(verify(&long, seconds_after_now(59)).unwrap().sub, TICKET);
    assert_eq!(verify(&long, seconds_after_now(60)), Err(PassError::Expired));
    let short = sign_pass(&ring, 10_000);
    assert!(verify(&short, seconds_after_now(9)).is_ok());
    assert_eq!(verify(&short, seconds_after_now(10)), Err(PassError::Expired));
    let over = sign_pass(&ring, -1);
    assert_eq!(verify(&over, NOW), Err(PassError::Expired));
}

#[test]
fn every_signed_pass_is_unique() {
    let ring = ring(&[("a", 1)]);
    assert_ne!(sign_pass(&ring, 600_000), sign_pass(&ring, 600_000));
}

#[test]
fn a_pass_is_for_its_opening_and_its_deployment_only() {
    let ring = ring(&[("a", 1)]);
    let pass = sign_pass(&ring, 600_000);
    assert_eq!(ring.verify(&pass, &opening("play"), NOW), Err(PassError::Audience));
    let elsewhere = PassKeys::new("another", vec![("a".to_owned(), seed(1))]).unwrap();
    assert_eq!(elsewhere.verify(&pass, &opening("concert"), NOW), Err(PassError::Issuer));
}

#[test]
fn passes_stay_valid_during_a_stepwise_key_rotation() {
    let [old, both, moved, new] =
        [&[("a", 1)][..], &[("a", 1), ("b", 2)], &[("b", 2), ("a", 1)], &[("b", 2)]].map(ring);
    let verify = |ring: &PassKeys, pass: &str| ring.verify(pass, &opening("concert"), NOW).map(|_| ());
    let (by_old, by_new) = (sign_pass(&both, 600_000), sign_pass(&moved, 600_000));
    for ring in [&old, &both, &moved] {
        assert_eq!(verify(ring, &by_old), Ok(()));
    }
    for ring in [&both, &moved, &new] {
        assert_eq!(verify(ring, &by_new), Ok(()));
    }
    assert_eq!(verify(&new, &by_old), Err(PassError::UnknownKey));
    // A different key with the same id does not verify the pass.
    assert_eq!(verify(&impostor_key_ring(), &by_old), Err(PassError::Signature));
}

fn impostor_key_ring() -> PassKeys {
    ring(&[("a", 9)])
}

/// Builds a pass with valid claims but a custom header and signature.
fn forged_pass(header: &Value, signature: impl Fn(&[u8]) -> Vec<u8>) -> String {
    let pass = sign_pass(&ring(&[("a", 1)]), 600_000);
    let claims = pass.split('.').nth(1).unwrap();
    let message = format!("{}.{claims}", URL_SAFE_NO_PAD.encode(header.to_string()));
    let signature = URL_SAFE_NO_PAD.encode(signature(message.as_bytes()));
    format!("{message}.{signature}")
}

#[test]
fn passes_with_other_algorithms_or_no_signature_are_rejected() {
    use hmac::{Hmac, KeyInit, Mac};

    let ring = ring(&[("a", 1)]);
    let verify = |pass: &str| ring.verify(pass, &opening("concert"), NOW).map(|_| ());
    let none = forged_pass(&json!({"typ": "JWT", "alg": "none", "kid": "a"}), |_| Vec::new());
    assert_eq!(verify(&none), Err(PassError::Malformed));
    // Algorithm confusion: sign with HMAC, using the public key as the secret.
    let published: Value = serde_json::from_slice(&ring.published()).unwrap();
    let public = decode_jwt_part(published["keys"][0]["x"].as_str().unwrap());
    let hs256 = forged_pass(&json!({"typ": "JWT", "alg": "HS256", "kid": "a"}), |message| {
        let mut mac = Hmac::<Sha256>::new_from_slice(&public).unwrap();
        mac.update(message);
        mac.finalize().into_bytes().to_vec()
    });
    assert_eq!(verify(&hs256), Err(PassError::Algorithm));
    let unsigned = forged_pass(&json!({"typ": "JWT", "alg": "EdDSA", "kid": "a"}), |_| Vec::new());
    assert_eq!(verify(&unsigned), Err(PassError::Signature));
    let nameless = forged_pass(&json!({"typ": "JWT", "alg": "EdDSA"}), |_| vec![0; 64]);
    assert_eq!(verify(&nameless), Err(PassError::UnknownKey));
}

#[test]
fn malformed_or_oversized_passes_are_rejected() {
    let ring = ring(&[("a", 1)]);
    let pass = sign_pass(&ring, 600_000);
    let huge = format!("{pass}{}", "A".repeat(MAX_PASS_BYTES));
    for bad in ["", "..", "a.b.c", &pass[1..], &pass.replace('.', "_"), &format!("{pass}.x"), &huge] {
        let refused = ring.verify(bad, &opening("concert"), NOW);
        assert_eq!(refused, Err(PassError::Malformed), "{bad}");
    }
}

proptest! {
    #[test]
    fn a_pass_with_any_character_changed_is_refused(at: prop::sample::Index, to in "[A-Za-z0-9_.-]") {
        let ring = ring(&[("a", 1)]);
        let pass = sign_pass(&ring, 600_000);
        let at = at.index(pass.len());
        let changed = format!("{}{to}{}", &pass[..at], &pass[at + 1..]);
        prop_assume!(changed != pass);
        prop_assert!(ring.verify(&changed, &opening("concert"), NOW).is_err());
    }
}

#[test]
fn an_invalid_key_ring_is_rejected_without_revealing_the_secret() {
    let build_ring = |keys: Vec<(&str, SecretString)>| {
        let keys = keys.into_iter().map(|(id, secret)| (id.to_owned(), secret)).collect();
        PassKeys::new("usher", keys).map(drop)
    };
    assert_eq!(build_ring(vec![]), Err(KeyRingError::Empty));
    assert_eq!(build_ring(vec![("a", seed(1)), ("a", seed(2))]), Err(KeyRingError::Twice("a".to_owned())));
    assert_eq!(build_ring(vec![("", seed(1))]), Err(KeyRingError::BadId));
    assert_eq!(build_ring(vec![("a b", seed(1))]), Err(KeyRingError::BadId));
    let error = build_ring(vec![("a", SecretString::from("hunter2"))]).unwrap_err();
    assert_eq!(error, KeyRingError::BadSecret("a".to_owned()));
    assert!(!error.to_string().contains("hunter2"));
}

#[test]
fn an_unnamed_key_gets_an_id_derived_from_its_public_key() {
    assert_eq!(derive_key_id(&seed(1)), derive_key_id(&seed(1)));
    assert_ne!(derive_key_id(&seed(1)), derive_key_id(&seed(2)));
    assert!(PassKeys::new("usher", vec![(derive_key_id(&seed(1)).unwrap(), seed(1))]).is_ok());
}

#[test]
fn a_secret_or_a_key_is_not_mistaken_for_a_pass() {
    assert!(looks_like_pass(&sign_pass(&ring(&[("a", 1)]), 600_000)));
    assert!(!looks_like_pass(&auth::generate_secret()));
}
