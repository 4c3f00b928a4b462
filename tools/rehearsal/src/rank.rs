//! Estimates a ticket's rank from the published draw, as the waiting room page does.

use serde::Deserialize;
use sha2::{Digest, Sha256};
use usher_events::ids::{Hash, Ticket};

/// Standard deviations by which the rank estimate is lowered, so that no visitor near the front polls too
/// late.
const MARGIN_STD_DEVS: f64 = 6.0;

#[derive(Deserialize)]
struct Draw {
    seed: Hash,
    cohort_root: Hash,
    beacon: Option<Beacon>,
    count: u32,
}

#[derive(Deserialize)]
struct Beacon {
    randomness: Hash,
}

/// Returns the lowest plausible rank of `ticket`, or `None` if the document is not that of a completed draw.
pub(super) fn lowest_rank(document: &[u8], ticket: &Ticket) -> Option<u32> {
    let Draw { seed, cohort_root, beacon, count } = serde_json::from_slice(document).ok()?;
    let mut key = Sha256::new().chain_update(seed.0).chain_update(cohort_root.0);
    if let Some(beacon) = beacon {
        key.update(beacon.randomness.0);
    }
    let key: [u8; 32] = key.chain_update(ticket.0).finalize().into();
    let share = f64::from(u32::from_be_bytes(*key.first_chunk()?)) / 2f64.powi(32);
    let expected = share * f64::from(count);
    Some((expected - MARGIN_STD_DEVS * (expected * (1.0 - share)).sqrt()) as u32)
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use usher_events::draw::drawn_order;

    use super::*;

    #[test]
    fn the_estimated_rank_is_at_most_slightly_lower_than_the_drawn_rank() {
        let cohort: Vec<_> = (0..10_000u32).map(|n| Ticket(Sha256::digest(n.to_be_bytes()).into())).collect();
        let (seed, root, beacon) = (Hash([1; 32]), Hash([2; 32]), Hash([3; 32]));
        let draw =
            json!({"seed": seed, "cohort_root": root, "beacon": {"randomness": beacon}, "count": 10_000});
        for (rank, ticket) in (1..).zip(drawn_order(&seed, &root, Some(&beacon), &cohort)).step_by(97) {
            let lowest = lowest_rank(draw.to_string().as_bytes(), &ticket).unwrap();
            assert!((lowest..lowest + 600).contains(&rank), "rank {rank}, estimated from {lowest}");
        }
    }
}
