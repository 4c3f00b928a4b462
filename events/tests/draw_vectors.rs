//! Test vectors of valid and tampered draw proofs, with expected results, for the browser's verifier
//! (`web/waiting-room/verify.js`).
//!
//! Regenerate them with `USHER_STACK_WRITE=1 cargo test -p usher-events --test events draw_vectors`.

use std::path::PathBuf;

use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};
use usher_events::draw::{commitment, drawn_order, inclusion_proof, merkle_root};
use usher_events::ids::{Hash, Ticket};

fn vector_file_path(name: &str) -> PathBuf {
    PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/../web/tests/vectors")).join(name)
}

fn sorted_lobby_tickets(count: u32) -> Vec<Ticket> {
    let mut cohort: Vec<Ticket> =
        (0..count).map(|i| Ticket(Sha256::digest(i.to_be_bytes()).into())).collect();
    cohort.sort_unstable();
    cohort
}

struct DrawFixture {
    lobby_tickets: Vec<Ticket>,
    drawn_tickets: Vec<Ticket>,
    draw_json: Value,
}

impl DrawFixture {
    fn new(count: u32) -> Self {
        let cohort = sorted_lobby_tickets(count);
        let (seed, root) = (Hash([7; 32]), merkle_root(&cohort));
        let order = drawn_order(&seed, &root, None, &cohort);
        let draw = json!({
            "seed_commitment": commitment(&seed), "seed": seed, "beacon": null,
            "cohort_root": root, "order_root": merkle_root(&order), "count": count,
        });
        Self { lobby_tickets: cohort, drawn_tickets: order, draw_json: draw }
    }

    fn proof(&self, number: usize) -> Value {
        let ticket = self.drawn_tickets[number - 1];
        let inclusion = |tickets: &[Ticket]| {
            let index = tickets.iter().position(|known| *known == ticket).unwrap();
            json!({"index": index, "path": inclusion_proof(tickets, index).unwrap()})
        };
        let (cohort, order) = (inclusion(&self.lobby_tickets), inclusion(&self.drawn_tickets));
        json!({"ticket": ticket, "count": self.lobby_tickets.len(), "cohort": cohort, "order": order})
    }
}

/// Builds one test vector. `fails` lists the checks that must fail.
fn test_vector(what: &str, draw: &Value, proof: &Value, number: usize, fails: &[&str]) -> Value {
    json!({"what": what, "draw": draw, "proof": proof, "number": number, "fails": fails})
}

fn modified_copy(document: &Value, change: impl FnOnce(&mut Value)) -> Value {
    let mut document = document.clone();
    change(&mut document);
    document
}

fn valid_draws() -> Vec<Value> {
    let mut cases = Vec::new();
    for count in [1, 2, 3, 7, 8, 9, 100] {
        let drawn = DrawFixture::new(count);
        for number in [1, count.div_ceil(2) as usize, count as usize] {
            let what = format!("number {number} of {count}");
            cases.push(test_vector(&what, &drawn.draw_json, &drawn.proof(number), number, &[]));
        }
    }
    cases
}

fn tampered_draws() -> Vec<Value> {
    let drawn = DrawFixture::new(9);
    let (draw, proof, other) = (&drawn.draw_json, drawn.proof(5), drawn.proof(6));
    let wrong = json!(Hash([9; 32]));
    let with = |field: &str| modified_copy(draw, |draw| draw[field] = wrong.clone());
    let path = |part: &str, change: fn(&mut Vec<Value>)| {
        modified_copy(&proof, |proof| change(proof[part]["path"].as_array_mut().unwrap()))
    };
    vec![
        test_vector("another seed", &with("seed"), &proof, 5, &["seed"]),
        test_vector("another commitment", &with("seed_commitment"), &proof, 5, &["seed"]),
        test_vector("another cohort", &with("cohort_root"), &proof, 5, &["cohort"]),
        test_vector("another order", &with("order_root"), &proof, 5, &["order"]),
        test_vector("another number", draw, &proof, 6, &["number"]),
        test_vector("somebody else's proof", draw, &other, 5, &["number"]),
        test_vector(
            "another ticket",
            draw,
            &modified_copy(&proof, |proof| proof["ticket"] = other["ticket"].clone()),
            5,
            &["cohort", "order"],
        ),
        test_vector(
            "another place in the order",
            draw,
            &modified_copy(&proof, |proof| proof["order"]["index"] = json!(5)),
            6,
            &["order"],
        ),
        test_vector("a shorter path", draw, &path("cohort", |path| drop(path.pop())), 5, &["cohort"]),
        test_vector(
            "a longer path",
            draw,
            &path("order", |path| path.push(json!(Hash([9; 32])))),
            5,
            &["order"],
        ),
        test_vector("a path in another order", draw, &path("order", |path| path.swap(0, 1)), 5, &["order"]),
        test_vector(
            "an index beyond the cohort",
            draw,
            &modified_copy(&proof, |proof| proof["cohort"]["index"] = json!(9)),
            5,
            &["cohort"],
        ),
        test_vector(
            "a smaller cohort",
            &modified_copy(draw, |draw| draw["count"] = json!(4)),
            &proof,
            5,
            &["cohort", "order"],
        ),
        test_vector(
            "not drawn",
            draw,
            &modified_copy(&proof, |proof| proof["order"] = Value::Null),
            5,
            &["order", "number"],
        ),
    ]
}

#[test]
fn stored_draw_vectors_match_the_generated_ones() {
    for (name, cases) in [("true-draws.json", valid_draws()), ("changed-draws.json", tampered_draws())] {
        let text = serde_json::to_string_pretty(&cases).unwrap() + "\n";
        if std::env::var_os("USHER_STACK_WRITE").is_some() {
            std::fs::write(vector_file_path(name), &text).unwrap();
        }
        let stored = std::fs::read_to_string(vector_file_path(name)).expect("cannot read the stored vectors");
        assert!(stored == text, "{name} differs from the generated vectors");
    }
}
