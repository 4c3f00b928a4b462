//! Rate limits on requests for a member's tickets. They have their own quotas, so that signing in never uses up joins.

use std::hash::Hash;
use std::num::NonZeroU32;

use governor::Quota;
use governor::clock::DefaultClock;
use usher_events::ids::OpeningId;
use usher_http::problem::Problem;

use super::{ClientAddress, JoinRateLimits, RateLimit, address_key};
use crate::claims::Person;

/// Limits the signature checks for one address, and still lets a school of 2,000 sign in at once.
const LOOKUPS_PER_ADDRESS_PER_MINUTE: NonZeroU32 = NonZeroU32::new(2_000).unwrap();
/// The limit applies per opening. A lookup is costly, because it signs door codes and renders them as QR codes.
const LOOKUPS_PER_MEMBER_PER_MINUTE: NonZeroU32 = NonZeroU32::new(60).unwrap();

#[derive(Debug)]
pub(super) struct LookupLimits {
    by_address: RateLimit,
    by_member: RateLimit,
}

impl Default for LookupLimits {
    fn default() -> Self {
        let per_minute =
            |name, limit| RateLimit::new(name, Quota::per_minute(limit), 60, DefaultClock::default());
        Self {
            by_address: per_minute("address", LOOKUPS_PER_ADDRESS_PER_MINUTE),
            by_member: per_minute("member", LOOKUPS_PER_MEMBER_PER_MINUTE),
        }
    }
}

impl JoinRateLimits {
    /// Counts a lookup against its address, unless that is exempt or hidden by a proxy.
    pub(in crate::http) fn count_lookup_from(&self, client: Option<ClientAddress>) -> Result<(), Problem> {
        let address = client.and_then(|client| self.source_address(client));
        address.map_or(Ok(()), |address| count(&self.lookups.by_address, &address_key(address)))
    }

    pub(in crate::http) fn count_lookup_by(
        &self,
        opening: &OpeningId,
        person: &Person,
    ) -> Result<(), Problem> {
        count(&self.lookups.by_member, &(opening, person.identity()))
    }
}

fn count(rate: &RateLimit, key: &impl Hash) -> Result<(), Problem> {
    let Some(wait) = rate.take(key).retry_after else { return Ok(()) };
    Err(rate
        .refusal(wait)
        .detail(format!("too many requests for tickets from this {}; retry later", rate.name)))
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderMap;
    use usher_http::peer::Proxies;

    use super::*;

    #[test]
    fn an_address_that_exceeds_its_lookups_can_still_join_and_others_can_still_look() {
        let limits = JoinRateLimits::new(Some(1), 0, Proxies::default());
        let client = |address: &str| {
            Some(ClientAddress::from_request(
                &Proxies::default(),
                address.parse().unwrap(),
                &HeaderMap::new(),
            ))
        };
        let allowed =
            (0..4_000).take_while(|_| limits.count_lookup_from(client("192.0.2.1")).is_ok()).count();
        assert!((2_000..4_000).contains(&allowed), "{allowed}");
        assert!(limits.count_lookup_from(client("192.0.2.2")).is_ok());
        assert!(limits.count_join(client("192.0.2.1"), None).1.is_ok());
    }
}
