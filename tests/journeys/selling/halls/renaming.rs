//! A venue and its hall get new names in the middle of a sale.

use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Visitor, halls, send_validated, succeeds, until};
use uuid::Uuid;

use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

const OPENING: &str = "lights";
const VENUE: &str = "Lumen Jeju";
const NEW_NAME: &str = "Star Island";
const NEW_HALL_NAME: &str = "Dolby";
const PRICE: u32 = 10_000;

fn opening(venues: &[&str], day: u8) -> Value {
    let now = jiff::Timestamp::now();
    let showing = |(index, venue)| {
        json!({
            "showing": format!("s{index}"), "title": "Northern Lights", "plan": "hall", "venue": venue,
            "starts_at": format!("2099-01-0{day}T19:00:00Z"), "ends_at": format!("2099-01-0{day}T21:00:00Z"),
        })
    };

    // A fan can wait for a venue only while more seats are free than `capacity`.
    json!({
        "title": "Northern Lights", "opens_at": now.to_string(),
        "closes_at": (now + jiff::SignedDuration::from_hours(1)).to_string(),
        "policy": {"capacity": 3, "payment": "none", "only_while_seats_last": true},
        "plans": {"hall": halls::one_category("All", &halls::numbered("S", 0..10), 10)},
        "details": {"hall": {"category_prices": {"All": {"amount": PRICE, "currency": "KRW"}}}},
        "showings": Vec::from_iter(venues.iter().enumerate().map(showing)),
    })
}

async fn succeed(api: &ApiClient, method: Method, path: &str, key: &str, body: Value) -> Value {
    let response = api.command(method, path, key, Some(body).filter(|body| !body.is_null())).await;
    assert!(response.status < 300, "{path}: {response:?}");
    response.body
}

/// Creates a key for the venue, and waits until both roles know it.
async fn create_key(api: &ApiClient, role: &str) -> String {
    let wanted = json!({"name": role, "role": role, "prefixes": [format!("@{VENUE}")]});
    let request = api.client.post(format!("{}/v1/keys", api.commands[0])).bearer_auth(OPERATOR_KEY);
    let key = send_validated(request.json(&wanted)).await.1["key"].as_str().unwrap().to_owned();

    let bookings = async || api.query("/bookings?showing=s0", &key).await.status != 401;
    until("`query` to know the key", bookings).await;
    key
}

/// Sells a seat at the venue's box office, and returns the ticket's code.
async fn sell(api: &ApiClient, key: &str, seat: &str) -> Value {
    let hold = Uuid::new_v4();
    let booking = format!("/bookings/{}", Uuid::new_v4());

    succeed(api, Method::PUT, &format!("/holds/{hold}"), key, json!({"showing": "s0", "seats": [seat]}))
        .await;
    succeed(api, Method::PUT, &booking, key, json!({"hold": hold, "payment_reference": "cash"})).await;
    succeed(api, Method::POST, &format!("{booking}/code"), key, json!({})).await["code"].take()
}

/// A fan gives her turn back to wait for the venue. Returns her, with the log position.
async fn wait_for_venue(api: &ApiClient) -> (Visitor, String) {
    let fan = Visitor::new();
    fan.join(api).await;
    fan.enter(api).await;

    let path = format!("/tickets/{}/admission?away=true&venue={VENUE}", fan.ticket);
    let waiting = succeed(api, Method::DELETE, &path, &fan.secret, Value::Null).await;
    assert_eq!(waiting["waits_for"]["venue"], VENUE);
    (fan, waiting["as_of"].as_str().unwrap().to_owned())
}

/// Asserts that of `rows` exactly one is the venue's, under either name, and returns it.
fn only_row<'a>(source: &str, rows: &'a Value) -> &'a Value {
    let rows = rows.as_array().unwrap_or_else(|| panic!("{source} has no rows: {rows}"));
    let own = Vec::from_iter(rows.iter().filter(|row| row["venue"] == VENUE || row["venue"] == NEW_NAME));

    assert_eq!(own.len(), 1, "{source}: {rows:?}");
    assert_eq!([&own[0]["venue"], &own[0]["venue_name"]], [VENUE, NEW_NAME], "{source}");
    own[0]
}

fn assert_has_both_sales_and_both_fans(source: &str, rows: &Value) {
    let row = only_row(source, rows);
    assert_eq!([&row["seats_booked"], &row["asked_to_wait"]], [2, 2], "{source}");
}

async fn assert_api_has_one_row(api: &ApiClient, as_of: &str) {
    let read = async |path: &str| {
        let request = api.client.get(format!("{}/v1/{path}", api.query)).bearer_auth(OPERATOR_KEY);
        send_validated(request).await.1
    };

    // The till, the demand and the directory have their own projections, for which `after` does not wait.
    let sales = until("both waiting fans", async || {
        let sales = read(&format!("openings/{OPENING}/sales/venues?after={as_of}")).await;
        if sales["venues"][0]["asked_to_wait"] == 2 { Ok(sales) } else { Err(sales) }
    });
    assert_eq!(only_row("the Dashboard", &sales.await["venues"])["booked"], 2);

    for path in [&format!("openings/{OPENING}/report?after={as_of}"), "till"] {
        let report = until("both sales in the till", async || {
            let report = read(path).await;
            if report["till"][0]["taken"]["amount"] == 2 * PRICE { Ok(report) } else { Err(report) }
        });
        only_row(path, &report.await["till"]);
    }

    for path in [&format!("openings/{OPENING}/venues?after={as_of}"), "venues"] {
        let listed = until("the new name", async || {
            let listed = read(path).await;
            if listed.to_string().contains(NEW_NAME) { Ok(listed) } else { Err(listed) }
        });
        only_row(path, &listed.await["venues"]);
    }
}

async fn assert_download_has_one_row(api: &ApiClient, as_of: &str) {
    let url = format!("{}/v1/openings/{OPENING}/report?format=csv&by=showing&after={as_of}", api.query);
    let response = api.client.get(url).bearer_auth(OPERATOR_KEY).send().await.unwrap();
    let bytes = response.error_for_status().unwrap().bytes().await.unwrap();
    let units = Vec::from_iter(bytes.chunks(2).map(|pair| u16::from_le_bytes([pair[0], pair[1]])));
    let text = String::from_utf16(&units).unwrap();

    let rows = Vec::from_iter(text.lines().filter(|line| line.contains(NEW_NAME) || line.contains(VENUE)));
    assert!(matches!(rows[..], [row] if row.contains(NEW_NAME) && row.contains(NEW_HALL_NAME)), "{text}");
}

async fn assert_sql_has_one_row(deployment: &Deployment) {
    let pool = sqlx::PgPool::connect(deployment.setting("USHER_POSTGRES__URL")).await.unwrap();
    let query =
        "SELECT coalesce(jsonb_agg(rows), '[]') FROM analytics.venue_demand_v1 AS rows WHERE opening = $1";

    let rows = until("the SQL views to catch up", async || {
        let rows: Value = sqlx::query_scalar(query).bind(OPENING).fetch_one(&pool).await.unwrap();
        let is_current = |row: &Value| row["asked_to_wait"] == 2 && row["venue_name"] == NEW_NAME;
        if rows.as_array().unwrap().iter().any(is_current) { Ok(rows) } else { Err(rows) }
    });
    assert_has_both_sales_and_both_fans("SQL", &rows.await);
}

async fn assert_export_and_audit_have_one_row(deployment: &Deployment) {
    let dir = tempfile::tempdir().unwrap();
    let out = dir.path().to_str().unwrap();
    let report = format!("{out}/report.json");
    let environment = &deployment.environment;
    succeeds(&["export", "--opening", OPENING, "--format", "jsonl", "--out", out], environment).await;
    succeeds(&["audit", "report", "--opening", OPENING, "--json", &report], environment).await;

    let exported = std::fs::read_to_string(dir.path().join("venue_demand_v1.jsonl")).unwrap();
    let rows = exported.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
    assert_has_both_sales_and_both_fans("the export", &rows.collect());

    let report: Value = serde_json::from_slice(&std::fs::read(report).unwrap()).unwrap();
    assert_has_both_sales_and_both_fans("the audit report", &report["venues"]);
}

async fn assert_hall_stays_occupied(next: &ApiClient) {
    let publish =
        async |venue, day| next.command(Method::PUT, "", OPERATOR_KEY, Some(opening(&[venue], day))).await;

    let by_id = publish(VENUE, 1).await;
    assert_eq!(by_id.body["overlaps"][0]["other"]["opening"], OPENING, "{by_id:?}");
    let by_name = publish(NEW_NAME, 1).await;
    assert_eq!(by_name.body["type"], "urn:usher:problem:invalid", "the name must not become a second venue");

    let next_day = publish(VENUE, 2).await;
    assert_eq!(next_day.status, 201, "{next_day:?}");
    let listed = next.query(&format!("/showings?after={}", next_day.as_of()), "").await;
    assert_eq!(only_row("the next opening", &listed.body["showings"])["hall_name"], NEW_HALL_NAME);
}

#[tokio::test]
async fn a_renamed_venue_keeps_its_keys_tickets_fans_and_hall_and_has_one_row_in_every_report() {
    let _permit = machine::light_permit().await;
    let deployment = Deployment::new().await;
    let roles = RoleProcesses::start(&deployment, 1).await;
    let api = roles.api_client(OPENING);
    succeed(&api, Method::PUT, "", OPERATOR_KEY, opening(&[VENUE, "Lumen Seoul"], 1)).await;
    let box_office = create_key(&api, "box-office").await;
    let door = create_key(&api, "door").await;
    let earlier_code = sell(&api, &box_office, "S0").await;
    let (earlier_fan, _) = wait_for_venue(&api).await;

    let names =
        json!([{"venue": VENUE, "name": NEW_NAME}, {"venue": VENUE, "hall": "Hall", "name": NEW_HALL_NAME}]);
    let renamed = api.patch("/halls", OPERATOR_KEY, json!({"names": names})).await;
    assert_eq!(renamed.status, 200, "{renamed:?}");

    for code in [earlier_code, sell(&api, &box_office, "S1").await] {
        let check_in = format!("/check-ins/{}", Uuid::new_v4());
        succeed(&api, Method::PUT, &check_in, &door, json!({"code": code, "showing": "s0"})).await;
    }
    let (_, as_of) = wait_for_venue(&api).await;
    assert_hall_stays_occupied(&roles.api_client("next")).await;

    assert_api_has_one_row(&api, &as_of).await;
    assert_download_has_one_row(&api, &as_of).await;
    assert_sql_has_one_row(&deployment).await;
    assert_export_and_audit_have_one_row(&deployment).await;

    let presence = format!("/tickets/{}/presence", earlier_fan.ticket);
    succeed(&api, Method::POST, &presence, &earlier_fan.secret, json!({})).await;
}
