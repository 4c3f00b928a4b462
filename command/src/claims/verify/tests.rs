use jsonwebtoken::{EncodingKey, Header};
use serde_json::{Value, json};

use super::*;

const NOW: Timestamp = Timestamp(1_790_000_000_000);
const NOW_S: i64 = 1_790_000_000;
/// The bytes that precede an Ed25519 seed in PKCS #8.
const PKCS8_PREFIX: [u8; 16] =
    [0x30, 0x2e, 0x02, 0x01, 0x00, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x04, 0x22, 0x04, 0x20];

fn ed25519_key(seed: u8) -> EncodingKey {
    EncodingKey::from_ed_der(&[&PKCS8_PREFIX[..], &[seed; 32]].concat())
}

fn public_jwk(id: &str, key: &EncodingKey, algorithm: Algorithm) -> Value {
    let mut jwk =
        serde_json::to_value(jsonwebtoken::jwk::Jwk::from_encoding_key(key, algorithm).unwrap()).unwrap();
    jwk["kid"] = json!(id);
    jwk
}

/// An RSA key of 2,048 bits, the same one in all these tests.
fn rsa_key() -> EncodingKey {
    use aws_lc_rs::encoding::{AsDer, Pkcs8V1Der};
    use aws_lc_rs::rsa::{KeyPair, KeySize};

    /// The length of the PKCS #8 header before the RSA key, in bytes.
    const PKCS8_HEADER_BYTES: usize = 26;
    static KEY: std::sync::LazyLock<Vec<u8>> = std::sync::LazyLock::new(|| {
        let pair = KeyPair::generate(KeySize::Rsa2048).unwrap();
        let der: Pkcs8V1Der<'_> = pair.as_der().unwrap();
        der.as_ref()[PKCS8_HEADER_BYTES..].to_vec()
    });
    EncodingKey::from_rsa_der(&KEY)
}

/// A key on P-256, the same one in all these tests.
fn p256_key() -> EncodingKey {
    use aws_lc_rs::rand::SystemRandom;
    use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair};

    static KEY: std::sync::LazyLock<Vec<u8>> = std::sync::LazyLock::new(|| {
        let pair = EcdsaKeyPair::generate_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, &SystemRandom::new());
        pair.unwrap().as_ref().to_vec()
    });
    EncodingKey::from_ec_der(&KEY)
}

/// Creates the test issuer `shop`, with the keys `e` (Ed25519), `r` (RSA) and `c` (P-256).
async fn start_issuers(audience: &str) -> (Issuers, tempfile::TempDir) {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("jwks.json");
    let keys = [
        public_jwk("e", &ed25519_key(1), Algorithm::EdDSA),
        public_jwk("r", &rsa_key(), Algorithm::RS256),
        public_jwk("c", &p256_key(), Algorithm::ES256),
        json!({"kty": "oct", "kid": "h", "k": "c2hhcmVk"}),
    ];
    std::fs::write(&file, json!({ "keys": keys }).to_string()).unwrap();
    let jwks = file.to_str().unwrap().to_owned();
    let config = IssuerConfig { issuer: "shop".to_owned(), audience: audience.to_owned(), jwks };
    (Issuers::start(vec![config]).await.unwrap(), dir)
}

fn valid_claims() -> Value {
    json!({"iss": "shop", "aud": "concert", "sub": "kim@example.org", "exp": NOW_S + 60})
}

fn claims_with(name: &str, value: Value) -> Value {
    let mut claims = valid_claims();
    claims[name] = value;
    claims
}

fn claims_without(name: &str) -> Value {
    let mut claims = valid_claims();
    claims.as_object_mut().unwrap().remove(name);
    claims
}

fn signed_token(claims: &Value, algorithm: Algorithm, id: &str, key: &EncodingKey) -> String {
    let header = Header { kid: Some(id.to_owned()), ..Header::new(algorithm) };
    jsonwebtoken::encode(&header, claims, key).unwrap()
}

fn signed_with_ed25519(claims: &Value) -> String {
    signed_token(claims, Algorithm::EdDSA, "e", &ed25519_key(1))
}

async fn verify(issuers: &Issuers, claim: &str) -> Result<String, ClaimError> {
    let opening = OpeningId::new("concert").unwrap();
    issuers.verify(claim, &opening, NOW).await.map(|verified| verified.person.subject)
}

#[tokio::test]
async fn claims_signed_with_each_supported_algorithm_are_accepted() {
    let (issuers, _dir) = start_issuers("").await;
    assert_eq!(
        verify(&issuers, &signed_with_ed25519(&valid_claims())).await,
        Ok("kim@example.org".to_owned())
    );
    let by_rsa = signed_token(&valid_claims(), Algorithm::RS256, "r", &rsa_key());
    assert_eq!(verify(&issuers, &by_rsa).await, Ok("kim@example.org".to_owned()));
    let by_p256 = signed_token(&valid_claims(), Algorithm::ES256, "c", &p256_key());
    assert_eq!(verify(&issuers, &by_p256).await, Ok("kim@example.org".to_owned()));
    let by_its_newer_name = signed_with_header(&json!({"alg": "Ed25519", "kid": "e"}), &valid_claims());
    assert_eq!(verify(&issuers, &by_its_newer_name).await, Ok("kim@example.org".to_owned()));
    let several = claims_with("aud", json!(["play", "concert"]));
    assert!(verify(&issuers, &signed_with_ed25519(&several)).await.is_ok());
}

#[tokio::test]
async fn issuer_audience_subject_and_validity_period_are_checked() {
    let (issuers, _dir) = start_issuers("").await;
    let far = "x".repeat(257);
    for (claims, refused) in [
        (claims_with("iss", json!("another")), ClaimError::Issuer),
        (claims_with("iss", json!(["shop"])), ClaimError::Malformed),
        (claims_without("iss"), ClaimError::Malformed),
        (claims_with("aud", json!("play")), ClaimError::Audience),
        (claims_with("aud", json!([])), ClaimError::Audience),
        (claims_without("aud"), ClaimError::Audience),
        (claims_with("exp", json!(NOW_S - 30)), ClaimError::Expired),
        (claims_without("exp"), ClaimError::Malformed),
        (claims_with("exp", json!("tomorrow")), ClaimError::Malformed),
        (claims_with("nbf", json!(NOW_S + 31)), ClaimError::NotYetValid),
        (claims_with("nbf", json!("yesterday")), ClaimError::Malformed),
        (claims_with("sub", json!("")), ClaimError::Subject),
        (claims_with("sub", json!(far)), ClaimError::Subject),
        (claims_with("sub", json!(7)), ClaimError::Malformed),
        (claims_without("sub"), ClaimError::Malformed),
    ] {
        assert_eq!(verify(&issuers, &signed_with_ed25519(&claims)).await, Err(refused), "{claims}");
    }
    for claims in [
        claims_with("exp", json!(NOW_S - 29)),
        claims_with("exp", json!(1_790_000_000.5)),
        claims_with("nbf", json!(NOW_S)),
    ] {
        assert!(verify(&issuers, &signed_with_ed25519(&claims)).await.is_ok(), "{claims}");
    }
}

#[tokio::test]
async fn a_claim_must_name_the_configured_audience_instead_of_the_opening_id() {
    let (issuers, _dir) = start_issuers("tickets.example").await;
    assert_eq!(verify(&issuers, &signed_with_ed25519(&valid_claims())).await, Err(ClaimError::Audience));
    let claims = claims_with("aud", json!("tickets.example"));
    assert!(verify(&issuers, &signed_with_ed25519(&claims)).await.is_ok());
}

/// Builds a token with a custom `header`, signed with the issuer's Ed25519 key.
fn signed_with_header(header: &Value, claims: &Value) -> String {
    use base64::Engine;
    use base64::engine::general_purpose::URL_SAFE_NO_PAD;

    let text = |value: &Value| URL_SAFE_NO_PAD.encode(value.to_string());
    let message = format!("{}.{}", text(header), text(claims));
    let signature =
        jsonwebtoken::crypto::sign(message.as_bytes(), &ed25519_key(1), Algorithm::EdDSA).unwrap();
    format!("{message}.{signature}")
}

#[tokio::test]
async fn unsupported_algorithms_and_mismatched_keys_are_rejected() {
    let (issuers, _dir) = start_issuers("").await;
    let none = signed_with_header(&json!({"alg": "none", "kid": "e"}), &valid_claims());
    let (unsigned, _) = none.rsplit_once('.').unwrap();
    // Algorithm confusion: sign with HMAC, using a public key or a published symmetric key as the secret.
    let shared = EncodingKey::from_secret(b"shared").unwrap();
    let public = public_jwk("e", &ed25519_key(1), Algorithm::EdDSA)["x"].as_str().unwrap().to_owned();
    let public = EncodingKey::from_secret(public.as_bytes()).unwrap();
    for (claim, refused) in [
        (none.clone(), ClaimError::Algorithm),
        (format!("{unsigned}."), ClaimError::Algorithm),
        (signed_token(&valid_claims(), Algorithm::HS256, "h", &shared), ClaimError::Algorithm),
        (signed_token(&valid_claims(), Algorithm::HS256, "e", &public), ClaimError::Algorithm),
        (signed_token(&valid_claims(), Algorithm::RS512, "r", &rsa_key()), ClaimError::Algorithm),
        (signed_token(&valid_claims(), Algorithm::RS256, "e", &rsa_key()), ClaimError::Algorithm),
        (signed_token(&valid_claims(), Algorithm::EdDSA, "r", &ed25519_key(1)), ClaimError::Algorithm),
        (signed_token(&valid_claims(), Algorithm::EdDSA, "h", &ed25519_key(1)), ClaimError::UnknownKey),
        (signed_token(&valid_claims(), Algorithm::EdDSA, "z", &ed25519_key(1)), ClaimError::UnknownKey),
        (signed_with_header(&json!({"alg": "EdDSA"}), &valid_claims()), ClaimError::UnknownKey),
        (signed_token(&valid_claims(), Algorithm::EdDSA, "e", &ed25519_key(2)), ClaimError::Signature),
        (
            signed_with_header(&json!({"alg": "EdDSA", "kid": "e", "crit": ["b64"]}), &valid_claims()),
            ClaimError::Malformed,
        ),
    ] {
        assert_eq!(verify(&issuers, &claim).await, Err(refused), "{claim}");
    }
    assert!(
        verify(&issuers, &signed_with_header(&json!({"alg": "EdDSA", "kid": "e"}), &valid_claims()))
            .await
            .is_ok()
    );
}

#[tokio::test]
async fn malformed_or_oversized_claims_are_rejected() {
    let (issuers, _dir) = start_issuers("").await;
    let good = signed_with_ed25519(&valid_claims());
    let huge = signed_with_ed25519(&claims_with("name", json!("x".repeat(4_096))));
    for bad in ["", ".", "..", "a.b.c", &good[1..], &good.replace('.', ""), &format!("{good}.x")] {
        assert_eq!(verify(&issuers, bad).await, Err(ClaimError::Malformed), "{bad}");
    }
    assert_eq!(verify(&issuers, &huge).await, Err(ClaimError::TooLarge));
}

#[tokio::test]
async fn debug_output_omits_the_persons_subject() {
    let (issuers, _dir) = start_issuers("").await;
    let opening = OpeningId::new("concert").unwrap();
    let person = issuers.verify(&signed_with_ed25519(&valid_claims()), &opening, NOW).await.unwrap().person;
    assert!(!format!("{person:?}").contains("kim"));
}
