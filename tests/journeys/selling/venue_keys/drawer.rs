//! A venue's drawer, split by the payment methods that its staff state.

use serde_json::{Value, json};
use usher_testing::{OPERATOR_KEY, succeeds};

use super::national::{OPENING, PAYMENT, Request, won};
use super::{JEJU, start_serve};
use crate::selling::embedded::environment;
use crate::support::machine;

#[tokio::test]
async fn the_till_splits_a_drawer_by_the_first_method_that_staff_stated() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let (_usher, national) = start_serve(&dir).await;
    let key = national.create_key("cashier", "box-office", &JEJU, &[]).await;
    let shop = national.create_key("shop", "merchant", &[], &[]).await;

    // Four seats are paid for in cash. The retry says otherwise, and a second payment by card books nothing.
    let (hold, [_, _, _, returned]) = national.hold(&key, "jeju").await;
    let (booking, _) = national.confirm(&key, hold, PAYMENT, "?method=cash&reason=walk-in").await;
    national.confirm(&key, hold, PAYMENT, "?method=other").await;
    let (_, twice) = national.confirm(&key, hold, "twice", "?method=card").await;

    national.succeed(&key, &format!("DELETE /bookings/{booking}/seats/{returned}"), Value::Null).await;
    national.succeed(&key, &format!("PUT /refunds/{booking}.3/payment?method=cash"), Value::Null).await;

    let unpaid = national.book_unpaid("jeju", "?method=cash").await;
    national
        .succeed(&key, &format!("PUT /bookings/{unpaid}/payment?method=other"), json!({"amount": won(1)}))
        .await;

    // An unknown method does not count, and the shop cannot repay what the venue took.
    let (hold, [_, _]) = national.hold(&key, "jeju").await;
    national.confirm(&key, hold, PAYMENT, "?method=barter").await;
    let refund = twice["refund"].as_str().unwrap();
    let route = format!("PUT /refunds/{refund}/payment");
    assert_eq!(national.send(&shop, &Request::new(&route, Value::Null)).await.0, 409);
    national.succeed(OPERATOR_KEY, &route, Value::Null).await;

    for showing in ["seoul", "nowhere"] {
        let (hold, [_]) = national.hold(OPERATOR_KEY, showing).await;
        national.confirm(OPERATOR_KEY, hold, PAYMENT, "?method=cash").await;
    }

    // The sales may straddle the start of a business day, so every figure is summed over the rows.
    let columns = "taken paid_out cash_taken cash_paid_out card_taken card_paid_out other_taken other_paid_out \
                   not_stated_taken not_stated_paid_out";
    let columns = Vec::from_iter(columns.split(' '));
    let sums = |rows: &[Value], amount: &dyn Fn(&Value, &str) -> u64| {
        Vec::from_iter(
            columns.iter().map(|column| rows.iter().map(|row| amount(row, column)).sum::<u64>() / 10_000),
        )
    };
    let at_venue = [11, 5, 4, 1, 4, 0, 1, 0, 2, 4];
    let in_drawer = [11, 1, 4, 1, 4, 0, 1, 0, 2, 0];

    let till = national.read(&key, "/v1/till").await;
    let in_line = |line: &Value, column: &str| {
        let amount = if column.ends_with("taken") { "taken" } else { "paid_out" };
        let method = column.strip_suffix(amount).unwrap().strip_suffix('_');
        method.map_or(line, |method| &line["by_method"][method])[amount]["amount"].as_u64().unwrap()
    };
    assert_eq!(sums(till["till"].as_array().unwrap(), &in_line), at_venue);
    let drawer = till["by_key"].as_array().unwrap().iter().filter(|line| line["key"] == "cashier");
    assert_eq!(sums(&Vec::from_iter(drawer.cloned()), &in_line), in_drawer);

    let in_row = |row: &Value, column: &str| row[column].as_u64().unwrap();
    for by in ["venue", "key"] {
        let lines = national.download(&key, &format!("/v1/till?by={by}")).await;
        let rows = lines[1..].iter().map(|line| {
            let amounts = line.split('\t').map(|cell| cell.parse::<u64>().ok());
            Value::from_iter(lines[0].split('\t').zip(amounts))
        });
        assert_eq!(sums(&Vec::from_iter(rows), &in_row), at_venue, "the download by {by}");
    }

    let out = tempfile::tempdir().unwrap();
    let export = [
        "export",
        "--all",
        "--format",
        "jsonl",
        "--table",
        "till_by_key_v2",
        "--out",
        out.path().to_str().unwrap(),
    ];
    succeeds(&export, &environment(&dir)).await;
    let exported = std::fs::read_to_string(out.path().join("till_by_key_v2.jsonl")).unwrap();
    let rows = exported.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
    assert_eq!(sums(&Vec::from_iter(rows.filter(|row| row["key_name"] == "cashier")), &in_row), in_drawer);

    let page = out.path().join("report.html");
    let log = dir.path().to_str().unwrap();
    succeeds(
        &["audit", "report", "--log", log, "--opening", OPENING, "--html", page.to_str().unwrap()],
        &environment(&dir),
    )
    .await;
    let page = std::fs::read_to_string(page).unwrap();
    let cash = page.lines().find(|line| line.contains(">Cash<")).expect("the report must list the methods");
    assert!(cash.contains(">60,000") && cash.contains(">10,000"), "all venues' cash: {cash}");
}
