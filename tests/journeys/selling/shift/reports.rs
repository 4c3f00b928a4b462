//! Compares what usher reports after a shift with the books.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};
use usher_testing::{OPERATOR_KEY, succeeds, until};
use uuid::Uuid;

use super::books::{Books, Compartment, Ticket};
use super::cinema::{Cinema, openings};

type Drawers = BTreeMap<Compartment, [i64; 2]>;

fn rows(list: &Value) -> &[Value] {
    list.as_array().unwrap_or_else(|| panic!("expected a list: {list}"))
}

/// The bookings that the rows of an opening's `list` name, in all openings.
async fn listed_bookings(cinema: &Cinema, list: &str, filter: &str) -> BTreeSet<Uuid> {
    let mut bookings = BTreeSet::new();
    for opening in openings() {
        let page = cinema.read(&format!("/v1/openings/{opening}/{list}?limit=500{filter}")).await;
        assert!(!page.to_string().contains("unfinished_exchange"), "{page}");
        bookings.extend(
            rows(&page[list]).iter().map(|row| row["booking"].as_str().unwrap().parse::<Uuid>().unwrap()),
        );
    }
    bookings
}

pub(super) async fn assert_one_valid_ticket_each(cinema: &Cinema, tickets: &[Ticket], books: &Books) {
    let valid = BTreeSet::from_iter(tickets.iter().map(|ticket| ticket.booking));
    assert_eq!(listed_bookings(cinema, "bookings", "&state=booked").await, valid);

    for (ticket, reference) in &books.issued {
        let route = format!("PUT /v1/openings/{}/check-ins/{}", ticket.opening, Uuid::new_v4());
        let (status, response) = cinema
            .send(OPERATOR_KEY, &route, json!({"reference": reference, "showing": ticket.showing}))
            .await;
        assert_eq!(status < 300, valid.contains(&ticket.booking), "{ticket:?}: {response}");
    }
}

/// Adds up lines of the till at the venue. Each opening has a venue of its own name. A line without `key_field` is for
/// both tills.
fn add_up(lines: &[Value], key_field: &str, amount: impl Fn(&Value, &str, &str) -> Value) -> Drawers {
    let mut sums = Drawers::new();
    for line in lines.iter().filter(|line| line["payment_place"] == "venue") {
        for method in ["cash", "card", "other", "not_stated"] {
            let amounts =
                ["taken", "paid_out"].map(|direction| amount(line, method, direction).as_i64().unwrap());
            let [key, venue] =
                [key_field, "venue"].map(|field| line[field].as_str().unwrap_or_default().to_owned());
            add(&mut sums, (key, venue, method.to_owned()), amounts);
        }
    }
    sums.retain(|_, amounts| *amounts != [0, 0]);
    sums
}

fn add(sums: &mut Drawers, compartment: Compartment, [taken, paid_out]: [i64; 2]) {
    let sum = sums.entry(compartment).or_default();
    *sum = [sum[0] + taken, sum[1] + paid_out];
}

fn in_json(line: &Value, method: &str, direction: &str) -> Value {
    line["by_method"][method][direction]["amount"].clone()
}

fn in_table(row: &Value, method: &str, direction: &str) -> Value {
    row[format!("{method}_{direction}")].clone()
}

pub(super) async fn assert_money_equals(cinema: &Cinema, books: &Books, environment: &[(String, String)]) {
    let mut both_tills = Drawers::new();
    for ((_, opening, method), amounts) in &books.drawers {
        add(&mut both_tills, (String::new(), opening.clone(), method.clone()), *amounts);
    }
    assert_eq!(listed_bookings(cinema, "refunds", "").await, books.refunded, "only real refunds are listed");

    let till = cinema.read("/v1/till").await;
    assert_eq!(add_up(rows(&till["by_key"]), "key", in_json), books.drawers, "Drawer");
    assert_eq!(add_up(rows(&till["till"]), "key", in_json), both_tills, "the till");

    let dir = tempfile::tempdir().unwrap();
    let report = dir.path().join("report.json");
    let mut reported = Vec::new();
    for opening in openings() {
        succeeds(&["audit", "report", "--opening", opening, "--json", report.to_str().unwrap()], environment)
            .await;
        let report: Value = serde_json::from_slice(&std::fs::read(&report).unwrap()).unwrap();
        reported.extend_from_slice(rows(&report["till"]));
    }
    assert_eq!(add_up(&reported, "key", in_json), both_tills, "the audit report");
    succeeds(&["audit", "check"], environment).await;

    succeeds(&["export", "--all", "--format", "jsonl", "--out", dir.path().to_str().unwrap()], environment)
        .await;
    let exported = |table: &str| -> Vec<Value> {
        let text = std::fs::read_to_string(dir.path().join(format!("{table}.jsonl"))).unwrap();
        text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
    };
    assert_eq!(add_up(&exported("till_by_key_v2"), "key_name", in_table), books.drawers, "the export");
    assert_eq!(exported("refunds_v1").len(), books.refunded.len());
    assert_eq!(exported("exchanges_v1").len(), 2 * books.exchanges);

    if let Some((_, url)) = environment.iter().find(|(name, _)| name == "USHER_POSTGRES__URL") {
        assert_sql_equals(url, books, &both_tills).await;
    }
}

/// The SQL views have their own checkpoints, so they may be behind the API.
async fn assert_sql_equals(url: &str, books: &Books, both_tills: &Drawers) {
    let pool = sqlx::PgPool::connect(url).await.unwrap();
    let view = async |name: &str| -> Vec<Value> {
        let query = format!("SELECT to_jsonb(rows) FROM analytics.{name} AS rows");
        sqlx::query_scalar(sqlx::AssertSqlSafe(query)).fetch_all(&pool).await.unwrap()
    };

    let expected = (books.drawers.clone(), both_tills.clone(), books.refunded.len(), 2 * books.exchanges);
    until(&format!("SQL to have {expected:?}"), async || {
        let found = (
            add_up(&view("till_by_key_v2").await, "key_name", in_table),
            add_up(&view("till_v2").await, "key_name", in_table),
            view("refunds_v1").await.len(),
            view("exchanges_v1").await.len(),
        );
        if found == expected { Ok(()) } else { Err(found) }
    })
    .await;
}
