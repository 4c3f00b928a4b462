//! Verifies the published draw with an independent implementation.

use std::sync::atomic::Ordering;

use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use usher_events::event::*;
use usher_events::ids::{Hash, Ticket};

use crate::fixtures::*;
use crate::requests::{get, visitor_secret_and_ticket};
use crate::test_app::{PREMIERE_PATH, TestApp, partition};

fn sha256(parts: &[&[u8]]) -> [u8; 32] {
    parts.iter().fold(Sha256::new(), |hash, part| hash.chain_update(part)).finalize().into()
}

fn parse_hash(hex: &Value) -> [u8; 32] {
    hex.as_str().unwrap().parse::<Hash>().unwrap().0
}

/// Computes the root that an inclusion proof leads to, per RFC 9162, section 2.1.3.2.
fn root_from_proof(ticket: &[u8; 32], inclusion: &Value, count: u64) -> [u8; 32] {
    let (mut at, mut last) = (inclusion["index"].as_u64().unwrap(), count - 1);
    let mut root = sha256(&[&[0], ticket]);
    for sibling in inclusion["path"].as_array().unwrap().iter().map(parse_hash) {
        assert_ne!(last, 0, "the audit path is too long");
        if at % 2 == 1 || at == last {
            root = sha256(&[&[1], &sibling, &root]);
            while at % 2 == 0 && at != 0 {
                (at, last) = (at / 2, last / 2);
            }
        } else {
            root = sha256(&[&[1], &root, &sibling]);
        }
        (at, last) = (at / 2, last / 2);
    }
    assert_eq!(last, 0, "the audit path is too short");
    root
}

fn sample_cohort(count: usize) -> Vec<Ticket> {
    let mut tickets: Vec<Ticket> =
        ('A'..='Z').chain('a'..='z').map(|letter| visitor_secret_and_ticket(letter).1).take(count).collect();
    tickets.sort_unstable();
    tickets
}

async fn app_with_lobby(tickets: &[Ticket]) -> TestApp {
    let world = TestApp::with_events([opening_scheduled().into()]).await;
    world.apply_events("premiere", tickets.iter().map(|ticket| joined(*ticket, None))).await;
    world
}

#[tokio::test]
async fn draw_fields_are_null_until_they_are_known() {
    let world = app_with_lobby(&sample_cohort(3)).await;
    let draw = world.send(&get(format!("{PREMIERE_PATH}/draw"))).await.expect_status(200);
    let commitment = Hash(sha256(&[&SEED.0]));
    let expected = json!({
        "seed_commitment": commitment, "draw_key_id": "key-1", "seed": null, "beacon": null,
        "cohort_root": null, "order_root": null, "count": null, "as_of": format!("{}.4", partition("premiere")),
    });
    assert_eq!(draw, expected);
    world.send(&get(format!("{PREMIERE_PATH}/draw/cohort"))).await.expect_problem(404, "not-found");
    let proof = get(format!("{PREMIERE_PATH}/tickets/{}/proof", sample_cohort(3)[0]));
    world.send(&proof).await.expect_problem(404, "not-found");
}

#[tokio::test]
async fn draw_can_be_verified_from_published_data_alone() {
    let tickets = sample_cohort(37);
    let world = app_with_lobby(&tickets).await;
    let as_of = world.apply_events("premiere", [lobby_closed(&tickets), drawn(&tickets).1]).await;
    let draw = world.get_after(&format!("{PREMIERE_PATH}/draw"), &as_of).await;
    assert_eq!(sha256(&[&parse_hash(&draw["seed"])]), parse_hash(&draw["seed_commitment"]));

    let published = world.send(&get(format!("{PREMIERE_PATH}/draw/cohort"))).await;
    assert_eq!(published.header("content-type"), "application/octet-stream");
    assert_eq!(published.header("content-length"), (37 * 32).to_string());
    let raw: Vec<[u8; 32]> = published.raw_body.as_chunks::<32>().0.to_vec();
    assert!(raw.is_sorted() && raw.iter().eq(tickets.iter().map(|ticket| &ticket.0)));
    let mut order = raw.clone();
    order.sort_by_key(|ticket| {
        sha256(&[&parse_hash(&draw["seed"]), &parse_hash(&draw["cohort_root"]), ticket])
    });

    for ticket in &tickets {
        let proof =
            world.send(&get(format!("{PREMIERE_PATH}/tickets/{ticket}/proof"))).await.expect_status(200);
        assert_eq!((&proof["ticket"], &proof["count"]), (&json!(ticket), &json!(37)));
        assert_eq!(root_from_proof(&ticket.0, &proof["cohort"], 37), parse_hash(&draw["cohort_root"]));
        assert_eq!(root_from_proof(&ticket.0, &proof["order"], 37), parse_hash(&draw["order_root"]));
        let number = proof["order"]["index"].as_u64().unwrap() as usize + 1;
        assert_eq!(
            order[number - 1],
            ticket.0,
            "the number must match the ticket's position in the drawn order"
        );
        let ticket_view =
            world.send(&get(format!("{PREMIERE_PATH}/tickets/{ticket}"))).await.expect_status(200);
        assert_eq!(ticket_view["number"], number);
    }
    world.send(&get(format!("{PREMIERE_PATH}/tickets/{ANN}/proof"))).await.expect_problem(404, "not-found");
}

#[tokio::test]
async fn lobby_tickets_are_read_once_for_all_downloads_and_proofs() {
    let tickets = sample_cohort(5);
    let world = app_with_lobby(&tickets).await;
    world.apply_events("premiere", [lobby_closed(&tickets), drawn(&tickets).1]).await;
    let download = get(format!("{PREMIERE_PATH}/draw/cohort"));
    for published in futures::future::join_all((0..20).map(|_| world.send(&download))).await {
        assert_eq!(published.raw_body.len(), 5 * 32);
    }
    world.send(&get(format!("{PREMIERE_PATH}/tickets/{}/proof", tickets[0]))).await.expect_status(200);
    assert_eq!(world.cohort_read_count.load(Ordering::Relaxed), 1);
}

#[tokio::test]
async fn proof_has_no_drawn_position_between_lobby_close_and_draw() {
    let tickets = sample_cohort(5);
    let world = app_with_lobby(&tickets).await;
    let closed = world.apply_events("premiere", [lobby_closed(&tickets)]).await;
    let path = format!("{PREMIERE_PATH}/tickets/{}/proof", tickets[2]);
    let draw = world.get_after(&format!("{PREMIERE_PATH}/draw"), &closed).await;
    let proof = world.get_after(&path, &closed).await;
    assert_eq!(root_from_proof(&tickets[2].0, &proof["cohort"], 5), parse_hash(&draw["cohort_root"]));
    assert_eq!(proof["order"], json!(null));
    let held = world.apply_events("premiere", [drawn(&tickets).1]).await;
    assert!(world.get_after(&path, &held).await["order"]["index"].is_u64());
}

#[tokio::test]
async fn empty_lobby_gives_an_empty_draw_without_proofs() {
    let world = TestApp::with_events([opening_scheduled().into()]).await;
    let proof = format!("{PREMIERE_PATH}/tickets/{ANN}/proof");
    let empty_root = Hash(sha256(&[]));
    for (event, order_root) in [(lobby_closed(&[]), json!(null)), (drawn(&[]).1, json!(empty_root))] {
        let as_of = world.apply_events("premiere", [event]).await;
        let draw = world.get_after(&format!("{PREMIERE_PATH}/draw"), &as_of).await;
        assert_eq!((&draw["cohort_root"], &draw["order_root"]), (&json!(empty_root), &order_root));
        assert_eq!(draw["count"], 0);
        let published = world.send(&get(format!("{PREMIERE_PATH}/draw/cohort"))).await;
        assert_eq!((published.status, published.raw_body.len()), (200, 0));
        world.send(&get(&proof)).await.expect_problem(404, "not-found");
    }
    // A visitor who joins later is in the queue but not in the draw.
    let as_of = world.apply_events("premiere", [joined(ANN, Some(1))]).await;
    world.send(&get(format!("{proof}?after={as_of}"))).await.expect_problem(404, "not-found");
}

#[tokio::test]
async fn proof_for_a_transferred_place_uses_the_originally_drawn_ticket() {
    let tickets = sample_cohort(4);
    let world = app_with_lobby(&tickets).await;
    let moved = |from, to| -> Event {
        TicketMoved {
            at: at(70),
            from,
            to,
            number: None,
            state: TicketState::Lobby,
            subject: Hash::default(),
        }
        .into()
    };
    let events = [
        lobby_closed(&tickets),
        moved(tickets[1], ANN),
        moved(ANN, BEN),
        drawn(&tickets).1,
        joined(CAT, Some(5)),
    ];
    let as_of = world.apply_events("premiere", events).await;
    let proof = world.get_after(&format!("{PREMIERE_PATH}/tickets/{BEN}/proof"), &as_of).await;
    assert_eq!(proof["ticket"], json!(tickets[1]));
    let number =
        world.send(&get(format!("{PREMIERE_PATH}/tickets/{BEN}"))).await.expect_status(200)["number"]
            .as_u64();
    assert_eq!(number, proof["order"]["index"].as_u64().map(|index| index + 1));
    // A visitor who joined after the draw has no proof.
    world.send(&get(format!("{PREMIERE_PATH}/tickets/{CAT}/proof"))).await.expect_problem(404, "not-found");
}

#[tokio::test]
async fn draw_shows_the_beacons_randomness_once_it_is_held() {
    let beacon = Beacon { source: "drand-quicknet".to_owned(), round: 7, round_at: at(70) };
    let event = OpeningScheduled { beacon: Some(beacon), ..opening_scheduled() };
    let world = TestApp::with_events([event.into(), joined(ANN, None), lobby_closed(&[ANN])]).await;
    let path = format!("{PREMIERE_PATH}/draw");
    let shown = world.send(&get(&path)).await.expect_status(200)["beacon"].clone();
    let mut expected = json!({
        "source": "drand-quicknet", "round": 7, "round_at": at(70).to_rfc3339(),
        "signature": null, "randomness": null,
    });
    assert_eq!(shown, expected);
    let Event::DrawHeld(held) = drawn(&[ANN]).1 else { panic!() };
    let value = BeaconValue {
        source: "drand-quicknet".to_owned(),
        round: 7,
        randomness: Hash([8; 32]),
        signature: "abcd".to_owned(),
    };
    let as_of = world.apply_events("premiere", [DrawHeld { beacon: Some(value), ..held }.into()]).await;
    expected["signature"] = json!("abcd");
    expected["randomness"] = json!(Hash([8; 32]));
    assert_eq!(world.get_after(&path, &as_of).await["beacon"], expected);
}
