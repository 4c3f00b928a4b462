//! Verifies rounds of the drand quicknet randomness beacon.

use blst::BLST_ERROR;
use blst::min_sig::{PublicKey, Signature};

use super::published::{Beacon, Bytes32, decode_hex};
use super::tree::sha256;

/// The quicknet chain's public key, as published by its operators.
const PUBLIC_KEY: &str = "83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d1064510d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ece45a";
/// When the beacon's first round was published, in seconds since the Unix epoch.
const GENESIS_UNIX_S: i64 = 1_692_803_367;
/// Time between two beacon rounds, in seconds.
const ROUND_PERIOD_S: i64 = 3;
const DOMAIN_SEPARATION_TAG: &[u8] = b"BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_";

/// Why a draw's beacon value is invalid.
#[derive(Debug, Clone, thiserror::Error)]
pub(crate) enum BeaconError {
    #[error("unsupported beacon source `{0}`")]
    UnsupportedSource(String),
    #[error("`{0}` is not a valid time")]
    InvalidTime(String),
    #[error("round {0} is not published at {1}")]
    WrongRoundTime(u64, String),
    #[error("its round is missing")]
    NoSignature,
    #[error("its signature is not 96 lower-case hexadecimal digits")]
    MalformedSignature,
    #[error("the public key is unreadable")]
    MalformedKey,
    #[error("the published randomness is not the SHA-256 of the signature")]
    WrongRandomness,
    #[error("the public key: {0:?}")]
    InvalidKey(BLST_ERROR),
    #[error("the signature is not that of round {0}")]
    WrongSignature(u64),
    #[error("round {} of {} was used, but round {} of {} was announced", .used.0, .used.1, .announced.0, .announced.1)]
    RoundMismatch { used: (u64, String), announced: (u64, String) },
    #[error("one was announced, but none was used")]
    AnnouncedButUnused,
    #[error("none was announced, but one was used")]
    UsedButUnannounced,
}

/// Checks that the beacon is quicknet and that `round_at` is the real publication time of its round.
pub(super) fn check_round_time(beacon: &Beacon) -> Result<(), BeaconError> {
    if beacon.source != "drand-quicknet" {
        return Err(BeaconError::UnsupportedSource(beacon.source.clone()));
    }
    let time: jiff::Timestamp =
        beacon.round_at.parse().map_err(|_| BeaconError::InvalidTime(beacon.round_at.clone()))?;
    let since_genesis =
        i64::try_from(beacon.round).ok().and_then(|round| (round - 1).checked_mul(ROUND_PERIOD_S));
    let published_at_s =
        since_genesis.filter(|since| *since >= 0).and_then(|since| GENESIS_UNIX_S.checked_add(since));
    match published_at_s {
        Some(second) if time == jiff::Timestamp::from_second(second).unwrap_or_default() => Ok(()),
        _ => Err(BeaconError::WrongRoundTime(beacon.round, beacon.round_at.clone())),
    }
}

/// Verifies the round's signature and returns the randomness derived from it.
pub(super) fn verify_randomness(beacon: &Beacon) -> Result<Bytes32, BeaconError> {
    let text = beacon.signature.as_deref().ok_or(BeaconError::NoSignature)?;
    let signature: [u8; 48] = decode_hex(text).ok_or(BeaconError::MalformedSignature)?;
    let key: [u8; 96] = decode_hex(PUBLIC_KEY).ok_or(BeaconError::MalformedKey)?;
    let key = PublicKey::key_validate(&key).map_err(BeaconError::InvalidKey)?;
    let point = Signature::sig_validate(&signature, true);
    let message = sha256(&[&beacon.round.to_be_bytes()]);
    let is_valid = point.is_ok_and(|point| {
        point.verify(true, &message.0, DOMAIN_SEPARATION_TAG, &[], &key, true) == BLST_ERROR::BLST_SUCCESS
    });
    if !is_valid {
        return Err(BeaconError::WrongSignature(beacon.round));
    }
    let randomness = sha256(&[&signature]);
    match beacon.randomness {
        Some(published) if published == randomness => Ok(randomness),
        _ => Err(BeaconError::WrongRandomness),
    }
}
