//! Tests of receipts, a visitor's signed proof of their place in the queue.

use serde_json::{Value, json};
use usher_http::receipt::Receipt;

use crate::http::fixtures::{CONCERT_PATH, join};
use crate::http::instance::Instance;
use crate::http::requests::{TestRequest, get, post, visitor};

pub(crate) fn receipt_request(ticket: &str) -> TestRequest {
    post(format!("{CONCERT_PATH}/tickets/{ticket}/receipt")).json(&json!({}))
}

async fn fetch_receipt_keys(instance: &Instance) -> Value {
    let call = get("/.well-known/usher-receipts.json");
    instance.send(&call).await.expect_status(200)
}

/// Fetches the receipt of the visitor `letter` and verifies it with the published keys.
pub(crate) async fn fetch_verified_receipt(instance: &Instance, letter: char) -> Receipt {
    let visitor = visitor(letter);
    let body =
        instance.send(&receipt_request(&visitor.ticket).bearer(&visitor.secret)).await.expect_status(200);
    let keys = serde_json::from_value(fetch_receipt_keys(instance).await).unwrap();
    let read = Receipt::verify(body["receipt"].as_str().unwrap(), &keys).unwrap();
    assert_eq!(json!(read.as_of), body["as_of"]);
    read
}

#[tokio::test]
async fn a_receipt_contains_the_number_and_the_hash_chain_head() {
    let instance = Instance::new().await;
    instance.open().await;
    for letter in ['a', 'b'] {
        instance.send(&join(&visitor(letter))).await.expect_status(201);
    }
    let (ann, ben) =
        (fetch_verified_receipt(&instance, 'a').await, fetch_verified_receipt(&instance, 'b').await);
    assert_eq!((ann.ticket.to_string(), ann.number), (visitor('a').ticket, Some(1)));
    assert_eq!((ben.opening.as_str(), ben.number), ("concert", Some(2)));
    assert_eq!((ann.seq, ann.chain), (ben.seq, ben.chain), "both receipts must have the same chain head");
    instance.send(&join(&visitor('c'))).await.expect_status(201);
    let later = fetch_verified_receipt(&instance, 'a').await;
    assert_eq!(later.seq, ann.seq + 1);
    assert_ne!(later.chain, ann.chain);
}

#[tokio::test]
async fn a_receipt_requires_an_existing_ticket_and_its_own_secret() {
    let instance = Instance::new().await;
    instance.open().await;
    let (ann, ben) = (visitor('a'), visitor('b'));
    instance
        .send_expecting_refusal(receipt_request(&ann.ticket).bearer(&ann.secret))
        .await
        .expect_problem(404, "unknown-ticket");
    instance.send(&join(&ann)).await.expect_status(201);
    instance
        .send_expecting_refusal(receipt_request(&ann.ticket).bearer(&ben.secret))
        .await
        .expect_problem(403, "forbidden");
}

#[tokio::test]
async fn receipt_keys_differ_from_pass_keys() {
    let instance = Instance::new().await;
    let call = get("/.well-known/jwks.json");
    let passes = instance.send(&call).await.expect_status(200);
    assert_ne!(fetch_receipt_keys(&instance).await["keys"][0]["x"], passes["keys"][0]["x"]);
}
