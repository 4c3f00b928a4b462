//! Tests of `usher export` with a choice of tables and a period.

use std::collections::BTreeMap;

use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Process, succeeds};
use uuid::Uuid;

use crate::selling::embedded::environment;
use crate::support::machine;

/// Adds a showing in Seoul, and sells one of its seats at the box office.
async fn sell_at(api: &ApiClient, showing: &str, starts_at: &str) {
    let put = async |path: String, body| {
        let response = api.command(Method::PUT, &path, OPERATOR_KEY, Some(body)).await;
        assert_eq!(response.status, 201, "{response:?}");
    };
    let hold = Uuid::new_v4();

    let details = json!({"title": "Film", "plan": "hall", "starts_at": starts_at, "time_zone": "Asia/Seoul"});
    put(format!("/showings/{showing}"), details).await;
    put(format!("/holds/{hold}"), json!({"showing": showing, "seats": ["S1"]})).await;
    put(format!("/bookings/{}", Uuid::new_v4()), json!({"hold": hold, "payment_reference": "cash"})).await;
}

#[tokio::test]
async fn a_months_export_has_only_the_chosen_tables_and_that_months_business_days() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let out = tempfile::tempdir().unwrap();
    let environment = environment(&dir);
    let usher = Process::start(&["serve"], &environment);
    usher.ready().await;

    let [spring, winter] =
        ["spring", "winter"].map(|name| ApiClient::new(vec![usher.url()], usher.url(), name));
    spring.schedule(5, 5).await;
    winter.schedule(5, 5).await;
    sell_at(&spring, "february-night", "2031-03-01T01:00:00+09:00").await;
    sell_at(&spring, "first", "2031-03-01T09:00:00+09:00").await;
    sell_at(&spring, "last-night", "2031-04-01T01:00:00+09:00").await;
    sell_at(&spring, "april", "2031-04-01T09:00:00+09:00").await;

    let export = format!("export --all --format jsonl --out {}", out.path().display());
    let march = format!(
        "{export} --from 2031-03-01 --to 2031-03-31 --table booked_seats_v3 --table bookings_v1 --table openings_v1"
    );
    succeeds(&Vec::from_iter(march.split_whitespace()), &environment).await;

    let files = std::fs::read_dir(out.path()).unwrap().map(|file| {
        let file = file.unwrap();
        let text = std::fs::read_to_string(file.path()).unwrap();
        let rows = text.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
        let names = rows.map(|row| row.get("showing").unwrap_or(&row["opening"]).clone());
        (file.file_name().into_string().unwrap(), Vec::from_iter(names))
    });
    assert_eq!(
        json!(BTreeMap::from_iter(files)),
        json!({
            "booked_seats_v3.jsonl": ["first", "last-night"],
            "bookings_v1.jsonl": ["first", "last-night"],
            "openings_v1.jsonl": ["spring"],
        })
    );

    for (flags, cause) in [
        ("--table booked_seats", "choose from booked_seats_v2"),
        ("--from 2031-03-01T10:00", "expected a day"),
        ("--from 2031-03-02 --to 2031-03-01", "is after --to"),
        ("--from 2031-04-01 --table bookings_v1", "not overwrite (booked_seats_v3.jsonl, openings_v1.jsonl)"),
    ] {
        let arguments = format!("{export} {flags}");
        let mut refused = Process::start(&Vec::from_iter(arguments.split_whitespace()), &environment);
        assert_ne!(refused.exited().await, Some(0));
        assert!(refused.output().contains(cause), "{}", refused.output());
    }
    let bookings = std::fs::read_to_string(out.path().join("bookings_v1.jsonl")).unwrap();
    assert!(bookings.contains("first"), "a refused export must change no file: {bookings}");

    // Tables in another format and the user's own files are no obstacle, and stay.
    let others = ["till_v2.csv", "budget_v2.jsonl"].map(|name| out.path().join(name));
    others.iter().for_each(|file| std::fs::write(file, "").unwrap());
    succeeds(&Vec::from_iter(march.split_whitespace()), &environment).await;
    assert!(others.iter().all(|file| file.exists()));

    std::fs::write(out.path().join("sales_v1.jsonl"), "").unwrap();
    let mut refused = Process::start(&Vec::from_iter(export.split_whitespace()), &environment);
    assert_eq!(refused.exited().await, Some(2), "an earlier release's table must be refused too");
    assert!(refused.output().contains("(sales_v1.jsonl)"), "{}", refused.output());
}
