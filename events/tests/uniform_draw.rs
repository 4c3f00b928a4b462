//! Chi-squared tests of the draw's uniformity, over many draws of a small lobby. Fixed seeds make them
//! deterministic. A fair shuffle exceeds the critical values once in a thousand runs.

use std::collections::HashMap;

use sha2::{Digest as _, Sha256};
use usher_events::draw::{drawn_order, merkle_root};
use usher_events::ids::{Hash, Ticket};

/// Critical chi-squared values at the 0.999 quantile, for 23 and 49 degrees of freedom.
const CHI_SQUARED_LIMIT_23_DF: f64 = 49.73;
const CHI_SQUARED_LIMIT_49_DF: f64 = 85.35;
const DRAW_COUNT: u32 = 24_000;

fn seed_for_draw(draw: u32) -> Hash {
    Hash(Sha256::new().chain_update(b"a seed of a test").chain_update(draw.to_be_bytes()).finalize().into())
}

/// Tickets that differ only in their last byte.
fn lobby_tickets(count: u8) -> Vec<Ticket> {
    (0..count)
        .map(|i| {
            let mut ticket = Ticket::default();
            ticket.0[31] = i;
            ticket
        })
        .collect()
}

/// Generates draws that vary the seed or, if `with_beacon` is set, only the beacon.
fn drawn_orders(lobby: &[Ticket], with_beacon: bool) -> impl Iterator<Item = Vec<Ticket>> {
    let root = merkle_root(lobby);
    (0..DRAW_COUNT).map(move |draw| match with_beacon {
        false => drawn_order(&seed_for_draw(draw), &root, None, lobby),
        true => drawn_order(&Hash([7; 32]), &root, Some(&seed_for_draw(draw)), lobby),
    })
}

/// The chi-squared statistic of (ticket, rank) counts over draws of eight tickets. Each draw is a
/// permutation, so there are 7 x 7 degrees of freedom and the sum is scaled by 7/8.
fn chi_squared_of_ranks(orders: impl Iterator<Item = Vec<Ticket>>) -> f64 {
    let mut counts = [[0u32; 8]; 8];
    let mut draws = 0;
    for order in orders {
        draws += 1;
        for (place, ticket) in order.iter().enumerate() {
            counts[usize::from(ticket.0[31])][place] += 1;
        }
    }
    let expected = f64::from(draws) / 8.0;
    let off = counts.iter().flatten().map(|count| (f64::from(*count) - expected).powi(2) / expected);
    off.sum::<f64>() * 7.0 / 8.0
}

/// The chi-squared statistic of the 24 permutations of four tickets, with 23 degrees of freedom.
fn chi_squared_of_orders(orders: impl Iterator<Item = Vec<Ticket>>) -> f64 {
    let mut counts: HashMap<Vec<Ticket>, u32> = HashMap::new();
    let mut draws = 0;
    for order in orders {
        draws += 1;
        *counts.entry(order).or_default() += 1;
    }
    let expected = f64::from(draws) / 24.0;
    let missing = (24 - counts.len()) as f64 * expected;
    counts.values().map(|count| (f64::from(*count) - expected).powi(2) / expected).sum::<f64>() + missing
}

#[test]
fn every_ticket_is_equally_likely_to_draw_each_number() {
    for with_beacon in [false, true] {
        let uneven = chi_squared_of_ranks(drawn_orders(&lobby_tickets(8), with_beacon));
        assert!(uneven < CHI_SQUARED_LIMIT_49_DF, "chi-squared {uneven:.1}, beacon: {with_beacon}");
    }
}

#[test]
fn every_drawn_order_is_equally_likely() {
    for with_beacon in [false, true] {
        let uneven = chi_squared_of_orders(drawn_orders(&lobby_tickets(4), with_beacon));
        assert!(uneven < CHI_SQUARED_LIMIT_23_DF, "chi-squared {uneven:.1}, beacon: {with_beacon}");
    }
}

/// Checks that the uniformity tests are sensitive enough.
#[test]
fn chi_squared_tests_detect_a_slightly_biased_draw() {
    // In one draw of twenty-five, ticket 3 is moved to the front.
    let favour = |(draw, mut order): (usize, Vec<Ticket>)| {
        if draw % 25 == 0 {
            order.sort_by_key(|ticket| ticket.0[31] != 3);
        }
        order
    };
    assert!(
        chi_squared_of_ranks(drawn_orders(&lobby_tickets(8), false).enumerate().map(favour))
            > CHI_SQUARED_LIMIT_49_DF
    );
    assert!(
        chi_squared_of_orders(drawn_orders(&lobby_tickets(4), false).enumerate().map(favour))
            > CHI_SQUARED_LIMIT_23_DF
    );
}
