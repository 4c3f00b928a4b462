//! Runs a chain with `usher schedule publish`, and one opening at a time with `usher schedule import --strict`.

mod blocks;
mod month;
mod national;
mod overlaps;
mod prices;
mod publishing;
mod renames;
mod repricing;

use std::ops::RangeInclusive;

use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY};
use uuid::Uuid;

use super::Cinema;
use crate::setup::readme::shell_blocks;

const PAGE: &str = "docs/run/chain.md";
/// `publish` imports a schedule into a draft and publishes that, and `amend` imports one into the published opening.
const SCRIPT: &str = r#"
publish() {
  printf '{"title": "%s", "opens_at": "2036-03-01T00:00:00Z", "closes_at": "2036-06-01T00:00:00Z"}' "$OPENING" > "$OPENING.json"
  usher schedule import "$OPENING.csv" --draft "$OPENING.json" --url "$URL" --time-zone Asia/Seoul --strict --apply "$@" &&
    curl -fsS -X PUT "$URL/v1/openings/$OPENING" -H "Authorization: Bearer $USHER_AUTH__OPERATOR_KEY" \
      -H "Content-Type: application/json" --data-binary "@$OPENING.json"
}
amend() {
  usher schedule import "$@" --url "$URL" --opening "$OPENING" --strict --apply
}"#;
const FIRST_WEEK: &str = "publish --hall 'Hall 1=hall.csv' --prices prices.csv --new-standard --region Korea";
const NATIONAL: &str = "publish --halls-from '*-w1' --prices prices.csv --new-standard";
const NEXT_WEEK: &str = "publish --from jeju-w1";

/// A line of a schedule. Days count from 1 April 2036.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Row {
    venue: &'static str,
    hall: &'static str,
    day: i8,
    hour: i8,
    band: &'static str,
}

/// A showing in Jeju's Hall 1 in the afternoon.
fn film(day: i8) -> Row {
    Row { venue: "Jeju", hall: "Hall 1", day, hour: 14, band: "" }
}

fn daily(days: RangeInclusive<i8>) -> Vec<Row> {
    days.map(film).collect()
}

fn evening(day: i8) -> Row {
    Row { hour: 20, ..film(day) }
}

fn schedule(rows: &[Row]) -> String {
    let lines = rows.iter().map(|Row { venue, hall, day, hour, band }| {
        format!("Paper Moons,{venue},{hall},2036-04-{day:02},{hour:02}:00,{hour:02}:55,{band}\n")
    });
    format!("Film,Venue,Hall,Date,Start,End,Band\n{}", String::from_iter(lines))
}

/// A price table whose youth price and bands never change.
fn table(standard: u64) -> String {
    format!(
        "Band,Category,Adult (KRW),Youth (KRW)\n,Standard,{standard},11000\nMorning,Standard,9000,7000\n\
         IMAX Morning,Standard,17000,10000\n"
    )
}

/// Returns the manual's block of commands in `section` that contains `text`.
fn documented(section: &str, text: &str) -> String {
    let found = shell_blocks(PAGE, section).into_iter().find(|block| block.contains(text));
    found.unwrap_or_else(|| panic!("`{section}` must have a command with `{text}`"))
}

/// What a command printed, or else why it stopped.
type Outcome = Result<String, String>;

struct Chain(Cinema);

impl Chain {
    async fn start() -> Self {
        let chain = Self(Cinema::start().await);
        chain.write("hall.csv", "Row,Seat\nA,1\nA,2\nA,3\n");
        chain.write("prices.csv", &table(14_000));
        chain
    }

    /// Starts with `jeju-w1`, in which Hall 1 plays daily at 14,000 won.
    async fn with_first_week() -> Self {
        let chain = Self::start().await;
        chain.publish("jeju-w1", &daily(1..=7), FIRST_WEEK).await.unwrap();
        chain
    }

    fn write(&self, name: &str, text: &str) {
        std::fs::write(self.0.files.path().join(name), text).unwrap();
    }

    fn api(&self, opening: &str) -> ApiClient {
        ApiClient::new(vec![self.0.usher.url()], self.0.usher.url(), opening)
    }

    fn run(&self, opening: &str, command: &str) -> Outcome {
        let output = self.0.run(&format!("OPENING={opening}{SCRIPT}\n{{ {command}\n}} 2>&1 || echo stopped"));
        if output.ends_with("stopped\n") { Err(output) } else { Ok(output) }
    }

    async fn wait_for(&self, opening: &str, as_of: &str) {
        for path in ["/halls", "/showings"] {
            let read = self.api(opening).query(&format!("{path}?after={as_of}"), OPERATOR_KEY).await;
            assert_eq!(read.status, 200, "{read:?}");
        }
    }

    async fn publish(&self, opening: &str, rows: &[Row], command: &str) -> Outcome {
        self.write(&format!("{opening}.csv"), &schedule(rows));
        let output = self.run(opening, command)?;

        let published: Value = serde_json::from_str(output.lines().last().unwrap()).unwrap();
        self.wait_for(opening, published["as_of"].as_str().unwrap()).await;
        Ok(output)
    }

    /// Imports `rows` into a published opening.
    fn amend(&self, opening: &str, rows: &[Row], flags: &str) -> Outcome {
        self.write("rows.csv", &schedule(rows));
        self.run(opening, &format!("amend rows.csv {flags}"))
    }

    async fn showing(&self, opening: &str, row: Row) -> (String, Value) {
        let start = jiff::civil::datetime(2036, 4, row.day, row.hour, 0, 0, 0).in_tz("Asia/Seoul").unwrap();
        let is_row = |it: &&Value| {
            it["venue"] == row.venue
                && it["hall"] == row.hall
                && it["starts_at"] == start.timestamp().to_string()
        };
        let listed = self.api(opening).query("/showings", "").await.body;
        let found = listed["showings"].as_array().unwrap().iter().find(is_row);
        let id = found.unwrap_or_else(|| panic!("{opening} must have {row:?}: {listed}"))["showing"].as_str();

        let path = format!("/showings/{}", id.unwrap());
        let showing = self.api(opening).query(&path, "").await.body;
        (path, showing)
    }

    async fn price(&self, opening: &str, row: Row) -> u64 {
        let (_, showing) = self.showing(opening, row).await;
        showing["effective_prices"]["category_prices"]["Standard"]["amount"].as_u64().unwrap()
    }

    async fn blocked(&self, opening: &str, row: Row) -> Vec<String> {
        let (path, _) = self.showing(opening, row).await;
        let map = self.api(opening).query(&format!("{path}/seats"), "").await.body;
        let blocked = map["seats"].as_array().unwrap().iter().filter(|it| it["state"] == "blocked");
        blocked.map(|it| it["seat"].as_str().unwrap().to_owned()).collect()
    }

    async fn patch(&self, opening: &str, rows: &[Row], part: &str, body: Value) {
        for row in rows {
            let path = self.showing(opening, *row).await.0 + part;
            let changed = self.api(opening).patch(&path, OPERATOR_KEY, body.clone()).await;
            assert_eq!(changed.status, 200, "{changed:?}");
            self.wait_for(opening, &changed.as_of()).await;
        }
    }

    async fn block(&self, opening: &str, rows: &[Row], seat: &str, reason: &str) {
        self.patch(opening, rows, "/seats", json!({"block": [seat], "reason": reason})).await;
    }

    async fn state(&self, opening: &str, facts: Value) {
        let stated = self.api(opening).patch("/halls", OPERATOR_KEY, facts).await;
        assert_eq!(stated.status, 200, "{stated:?}");
        self.wait_for(opening, &stated.as_of()).await;
    }

    /// Takes a seat of Hall 1 out of service.
    async fn break_seat(&self, opening: &str, seat: &str) {
        self.state(
            opening,
            json!({"out_of_service": [{"plan": "hall-1", "seats": [seat], "reason": "broken"}]}),
        )
        .await;
    }

    async fn hold(&self, opening: &str, row: Row, seat: &str) {
        let (_, showing) = self.showing(opening, row).await;
        let seats = json!({"showing": showing["showing"], "seats": [seat]});
        let path = format!("/holds/{}", Uuid::new_v4());
        let hold = self.api(opening).command(Method::PUT, &path, OPERATOR_KEY, Some(seats)).await;
        assert_eq!(hold.status, 201, "{hold:?}");
    }
}

/// Asserts that one `note` or `warning` in `output`, with its remedy, contains all `parts`.
#[track_caller]
fn assert_says(output: &str, kind: &str, parts: &[&str]) {
    // An error's further lines are indented.
    let (preview, error) = output.split_once("usher: nothing was changed").unwrap_or((output, ""));
    let joined = format!("{preview}{}", error.replace("\n  ", "\n")).replace("\n  ", " ");
    let is_wanted = |line: &str| line.starts_with(kind) && parts.iter().all(|part| line.contains(part));
    assert!(joined.lines().any(is_wanted), "expected a {kind} with {parts:?}:\n{output}");
}
