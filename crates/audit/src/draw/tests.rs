//! Tests that a valid draw passes, and that every kind of tampering is detected.
//!
//! The valid draw comes from the production draw code, which shares nothing with the checks.

use serde_json::{Value, json};
use usher_events::draw::{commitment, drawn_order, inclusion_proof, merkle_root};
use usher_events::ids::{Hash, Ticket};

use super::checks::{PublishedDraw, run_checks};

const BEACON_RANDOMNESS: &str = "fe290beca10872ef2fb164d2aa4442de4566183ec51c56ff3cd603d930e54fdd";
const SEED: Hash = Hash([7; 32]);

/// The published documents of a draw.
#[derive(Clone)]
struct DrawDocuments {
    draw: Value,
    sorted_tickets: Vec<u8>,
    proofs: Vec<Value>,
}

fn sorted_tickets(count: u32) -> Vec<Ticket> {
    let mut cohort: Vec<Ticket> = (0..count).map(|i| Ticket::from_secret(&[(i % 251) as u8; 32])).collect();
    cohort
        .iter_mut()
        .zip(0u32..)
        .for_each(|(ticket, i)| ticket.0[..4].copy_from_slice(&i.swap_bytes().to_be_bytes()));
    cohort.sort_unstable();
    cohort
}

/// Round 1,000 of the drand quicknet randomness beacon, as drand's relays return it.
fn beacon_round() -> Value {
    json!({
        "source": "drand-quicknet", "round": 1_000, "round_at": "2023-08-23T15:59:24Z",
        "signature": "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39",
        "randomness": BEACON_RANDOMNESS,
    })
}

fn valid_draw(count: u32, beacon: bool) -> DrawDocuments {
    let cohort = sorted_tickets(count);
    let randomness: Hash = BEACON_RANDOMNESS.parse().unwrap();
    let root = merkle_root(&cohort);
    let order = drawn_order(&SEED, &root, beacon.then_some(&randomness), &cohort);
    let inclusion = |tickets: &[Ticket], ticket: &Ticket| {
        let index = tickets.iter().position(|known| known == ticket).unwrap();
        json!({"index": index, "path": inclusion_proof(tickets, index).unwrap()})
    };
    let proof = |ticket: &Ticket| json!({"ticket": ticket, "count": count, "cohort": inclusion(&cohort, ticket), "order": inclusion(&order, ticket)});
    DrawDocuments {
        draw: json!({
            "seed_commitment": commitment(&SEED), "draw_key_id": "2026-a", "seed": SEED,
            "beacon": if beacon { beacon_round() } else { Value::Null },
            "cohort_root": root, "order_root": merkle_root(&order), "count": count, "as_of": "0.7",
        }),
        proofs: cohort.iter().step_by(7).map(proof).collect(),
        sorted_tickets: cohort.iter().flat_map(|ticket| ticket.0).collect(),
    }
}

/// Runs all checks and returns the descriptions of those that fail.
fn failed_checks(documents: &DrawDocuments) -> Vec<String> {
    let draw = serde_json::from_value(documents.draw.clone()).unwrap();
    let proofs: Vec<_> =
        documents.proofs.iter().map(|proof| serde_json::from_value(proof.clone()).unwrap()).collect();
    let checks =
        run_checks(&PublishedDraw { draw: &draw, cohort: &documents.sorted_tickets, proofs: &proofs });
    checks.into_iter().filter(|check| check.fault.is_some()).map(|check| check.what).collect()
}

#[track_caller]
fn assert_check_fails(check_name: &str, change: impl FnOnce(&mut DrawDocuments)) {
    let mut documents = valid_draw(100, true);
    change(&mut documents);
    let found = failed_checks(&documents);
    assert!(
        found.iter().any(|failed| failed.starts_with(check_name)),
        "expected `{check_name}`, found {found:?}"
    );
}

#[test]
fn an_unmodified_draw_passes_all_checks() {
    for count in [0, 1, 2, 3, 64, 100, 129] {
        for beacon in [false, true] {
            assert_eq!(
                failed_checks(&valid_draw(count, beacon)),
                [""; 0],
                "{count} tickets, beacon: {beacon}"
            );
        }
    }
}

#[test]
fn a_changed_seed_is_detected() {
    assert_check_fails("the seed opens the commitment", |draw| draw.draw["seed"] = json!(Hash([8; 32])));
    assert_check_fails("the order's root", |draw| draw.draw["seed"] = json!(Hash([8; 32])));
    // Forging the commitment too does not hide the changed seed, because the drawn order's Merkle root
    // differs.
    assert_check_fails("the order's root", |draw| {
        draw.draw["seed"] = json!(Hash([8; 32]));
        draw.draw["seed_commitment"] = json!(commitment(&Hash([8; 32])));
    });
}

#[test]
fn an_added_or_removed_ticket_is_detected() {
    let added = |draw: &mut DrawDocuments| draw.sorted_tickets.extend([0xff; 32]);
    assert_check_fails("the cohort has as many", added);
    assert_check_fails("the cohort's root", added);
    assert_check_fails("the order's root", added);
    let removed = |draw: &mut DrawDocuments| drop(draw.sorted_tickets.drain(32..64));
    assert_check_fails("the cohort has as many", removed);
    assert_check_fails("the cohort's root", removed);
    let replaced = |draw: &mut DrawDocuments| draw.sorted_tickets[99 * 32..].copy_from_slice(&[0xff; 32]);
    assert_check_fails("the cohort's root", replaced);
    assert_check_fails("the order's root", replaced);
}

#[test]
fn an_unsorted_duplicated_or_truncated_cohort_is_detected() {
    let twice = |draw: &mut DrawDocuments| draw.sorted_tickets.copy_within(0..32, 32);
    assert_check_fails("the cohort is ascending", twice);
    assert_check_fails("the cohort is ascending", |draw| draw.sorted_tickets[..64].rotate_left(32));
    assert_check_fails("the cohort is ascending", |draw| draw.sorted_tickets.truncate(100));
}

#[test]
fn a_wrong_order_root_is_detected() {
    assert_check_fails("the order's root", |draw| draw.draw["order_root"] = draw.draw["cohort_root"].clone());
    assert_check_fails("the order's root", |draw| draw.draw["order_root"] = Value::Null);
    assert_check_fails("the order's root", |draw| draw.draw["beacon"] = Value::Null);
}

#[test]
fn a_beacon_value_that_does_not_match_the_announced_round_is_detected() {
    let signed = "the beacon's value is";
    let next =
        "b33bf3667cbd5a82de3a24b4e0e9fe5513cc1a0e840368c6e31f5fcfa79bea03f73896b25883abf2853d10337fb8fa41";
    assert_check_fails(signed, |draw| draw.draw["beacon"]["signature"] = json!(next));
    assert_check_fails(signed, |draw| draw.draw["beacon"]["signature"] = json!("00".repeat(48)));
    assert_check_fails(signed, |draw| draw.draw["beacon"]["signature"] = json!("short"));
    assert_check_fails(signed, |draw| draw.draw["beacon"]["signature"] = Value::Null);
    assert_check_fails(signed, |draw| draw.draw["beacon"]["randomness"] = json!(SEED));
    assert_check_fails(signed, |draw| draw.draw["beacon"]["round"] = json!(999));
    let named = "the beacon is named";
    assert_check_fails(named, |draw| draw.draw["beacon"]["round"] = json!(999));
    assert_check_fails(named, |draw| draw.draw["beacon"]["round"] = json!(0));
    assert_check_fails(named, |draw| draw.draw["beacon"]["round_at"] = json!("2023-08-23T15:59:27Z"));
    assert_check_fails(named, |draw| draw.draw["beacon"]["source"] = json!("drand-default"));
}

#[test]
fn an_invalid_inclusion_proof_is_detected() {
    let proofs = "the proofs of ticket";
    assert_check_fails(proofs, |draw| draw.proofs[3]["cohort"]["path"][0] = json!(SEED));
    assert_check_fails(proofs, |draw| drop(draw.proofs[3]["order"]["path"].as_array_mut().unwrap().pop()));
    assert_check_fails(proofs, |draw| {
        draw.proofs[3]["order"]["path"].as_array_mut().unwrap().push(json!(SEED))
    });
    assert_check_fails(proofs, |draw| draw.proofs[3]["order"]["index"] = json!(0));
    assert_check_fails(proofs, |draw| draw.proofs[3]["cohort"]["index"] = json!(1_000));
    assert_check_fails(proofs, |draw| draw.proofs[3]["order"] = Value::Null);
    assert_check_fails(proofs, |draw| draw.proofs[3]["ticket"] = json!(Ticket([9; 32])));
    assert_check_fails(proofs, |draw| {
        let order = draw.proofs[2]["order"].clone();
        draw.proofs[3]["order"] = order;
    });
}

#[test]
fn verification_fails_before_the_draw_is_held() {
    assert_check_fails("the seed opens the commitment", |draw| {
        for field in ["seed", "order_root"] {
            draw.draw[field] = Value::Null;
        }
    });
    assert_check_fails("the cohort has as many", |draw| draw.draw["count"] = Value::Null);
}

#[test]
fn a_saved_copy_detects_a_draw_that_was_replaced_entirely() {
    let parsed = |draw: Value| serde_json::from_value(draw).unwrap();
    let honest = valid_draw(20, true).draw;
    let mut lobby = honest.clone();
    for later in ["seed", "order_root", "cohort_root", "count"] {
        lobby[later] = Value::Null;
    }
    lobby["beacon"]["signature"] = Value::Null;
    lobby["beacon"]["randomness"] = Value::Null;
    let kept = |saved: &Value, now: &Value| {
        super::check_unchanged("saved.json", &parsed(saved.clone()), &parsed(now.clone())).fault
    };
    assert_eq!(kept(&lobby, &honest), None);
    assert_eq!(kept(&honest, &honest), None);
    // This draw is valid on its own, but differs from the saved copy.
    let other = valid_draw(21, true).draw;
    assert!(kept(&honest, &other).unwrap().starts_with("`cohort_root` was"));
    let mut unnamed = honest.clone();
    unnamed["beacon"] = Value::Null;
    assert!(kept(&lobby, &unnamed).unwrap().starts_with("`beacon` was round 1000"));
    assert_eq!(
        kept(&honest, &lobby).unwrap().split(" was").next(),
        Some("`cohort_root`"),
        "a value that disappears from the draw must be detected"
    );
}
