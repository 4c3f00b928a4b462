//! The IP addresses of simulated visitors, and the identity claims of those who are signed in.

use std::net::Ipv6Addr;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ed25519_dalek::{Signer, SigningKey};
use serde::Serialize;
use serde_json::{Value, json};
use usher_events::time::Timestamp;

use super::options::Options;

/// The issuer and the audience of the rehearsal's claims.
pub(super) const ISSUER: &str = "usher-rehearsal";
const CLAIM_LIFETIME_S: i64 = 3_600;

/// The groups of simulated visitors that the report distinguishes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum VisitorGroup {
    /// Anonymous fans, each with their own address.
    Fans,
    /// Fans who share one address and have identity claims.
    SignedInFans,
    /// A bot whose many tickets share one address.
    Script,
}

/// Assigns each simulated visitor to a [`VisitorGroup`] by index. The bot's tickets come last, so that adding
/// the bot changes no other visitor's behaviour.
#[derive(Debug, Clone, Copy)]
pub(super) struct GroupAssignment {
    signed_in_count: u32,
    fan_count: u32,
}

impl GroupAssignment {
    pub(super) fn new(options: &Options) -> Self {
        Self { signed_in_count: options.signed_in.min(options.visitors), fan_count: options.visitors }
    }

    pub(super) fn group_of(self, visitor: u32) -> VisitorGroup {
        if visitor < self.signed_in_count {
            VisitorGroup::SignedInFans
        } else if visitor < self.fan_count {
            VisitorGroup::Fans
        } else {
            VisitorGroup::Script
        }
    }

    pub(super) fn address(self, visitor: u32) -> Ipv6Addr {
        address(match self.group_of(visitor) {
            VisitorGroup::Fans => visitor,
            VisitorGroup::SignedInFans => 0,
            VisitorGroup::Script => self.fan_count,
        })
    }
}

/// Returns an IPv6 address in the `n`th /64 of 2001:db8::/32, which is reserved for documentation (RFC 3849).
/// Consecutive `n` are in different /48s, because usher limits the rate of joins per /48.
pub(super) fn address(n: u32) -> Ipv6Addr {
    Ipv6Addr::from_bits((0x2001_0db8 << 96) | (u128::from(n.rotate_left(16)) << 64) | 1)
}

/// Signs claims with a key that only the rehearsal's own instance trusts.
pub(super) struct ClaimIssuer(SigningKey);

impl ClaimIssuer {
    pub(super) fn new() -> Self {
        Self(SigningKey::from_bytes(&rand::random()))
    }

    pub(super) fn jwks(&self) -> Value {
        let x = URL_SAFE_NO_PAD.encode(self.0.verifying_key().as_bytes());
        json!({"keys": [{"kty": "OKP", "crv": "Ed25519", "alg": "EdDSA", "kid": ISSUER, "x": x}]})
    }

    pub(super) fn claim(&self, visitor: u32) -> String {
        let part = |value: Value| URL_SAFE_NO_PAD.encode(value.to_string());
        let exp = Timestamp::now().0 / 1_000 + CLAIM_LIFETIME_S;
        let header = part(json!({"alg": "EdDSA", "kid": ISSUER}));
        let payload = part(json!({"iss": ISSUER, "aud": ISSUER, "sub": visitor.to_string(), "exp": exp}));
        let signed = format!("{header}.{payload}");
        format!("{signed}.{}", URL_SAFE_NO_PAD.encode(self.0.sign(signed.as_bytes()).to_bytes()))
    }
}
