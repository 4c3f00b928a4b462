//! Runs random sales that use every command, and checks that all data sources report the same figures: the
//! query API, the lists, SQL views, exports, webhooks, public events, the audit report, and the shop's own books.

mod changes;
mod figures;
mod history;
mod takings;

use std::collections::BTreeMap;

use serde_json::Value;
use sha2::{Digest, Sha256};
use usher_events::ids::Hash;
use usher_testing::{OPERATOR_KEY, Process, send_validated, succeeds, until};
use uuid::Uuid;

use self::figures::FigureSources;
use self::history::RandomSale;
use crate::selling::embedded::environment;
use crate::support::events::printed_events;
use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;
use crate::support::shop::WebhookReceiver;

const MERCHANT_KEY: &str = "merchant-key-merchant-key-merchant-key";
/// The names and keys of two sales channels.
const CHANNELS: [(&str, &str); 2] =
    [("kiosk-1", "a-key-of-the-first-kiosk-in-the-foyer"), ("app", "a-key-of-the-chains-own-app-server")];
const ANALYTICS_TABLES: [&str; 10] = [
    "holds_v2",
    "sell_through_v1",
    "funnel_v1",
    "visitors_v1",
    "bookings_v1",
    "refunds_v1",
    "check_ins_v1",
    "channels_v1",
    "showings_v2",
    "booked_seats_v3",
];

/// The HTTP API of one opening.
#[derive(Clone)]
struct OpeningApi {
    client: reqwest::Client,
    command_url: String,
    query_url: String,
    opening: String,
}

impl OpeningApi {
    /// Sends a `route` like `PUT /holds/1`, retrying after a 503.
    async fn send(&self, key: &str, route: &str, body: Value) -> (u16, Value) {
        let (method, path) = route.split_once(' ').unwrap();
        let base = if method == "GET" { &self.query_url } else { &self.command_url };
        let (url, id) = (format!("{base}/v1/openings/{}{path}", self.opening), Uuid::new_v4().to_string());
        until(route, async || {
            let request = self.client.request(method.parse().unwrap(), &url).header("idempotency-key", &id);
            let request = if body.is_null() { request } else { request.json(&body) };
            let (status, body) = send_validated(request.bearer_auth(key)).await;
            assert!(status < 500 || status == 503, "{route}: {body}");
            (status != 503).then_some((status, body))
        })
        .await
    }

    async fn get(&self, path: &str) -> Value {
        let (status, body) = self.send(OPERATOR_KEY, &format!("GET {path}"), Value::Null).await;
        assert_eq!(status, 200, "{path}: {body}");
        body
    }
}

async fn read_sql_views(url: &str, opening: &str, as_of: &str) -> Vec<Vec<Value>> {
    let pool = sqlx::PgPool::connect(url).await.unwrap();
    let (partition, position) = as_of.split_once('.').unwrap();
    let caught_up = format!(
        "SELECT count(*) = 3 FROM places
         WHERE projection IN ('analytics', 'seat_events', 'outcomes') AND partition = {partition} AND position >= {position}"
    );
    let is_there = async || {
        sqlx::query_scalar::<_, bool>(sqlx::AssertSqlSafe(caught_up.clone())).fetch_one(&pool).await.unwrap()
    };
    until("the SQL views to catch up", is_there).await;
    let mut tables = Vec::new();
    for table in ANALYTICS_TABLES {
        let query = format!("SELECT to_jsonb(rows) FROM analytics.{table} AS rows WHERE opening = $1");
        tables.push(
            sqlx::query_scalar(sqlx::AssertSqlSafe(query)).bind(opening).fetch_all(&pool).await.unwrap(),
        );
    }
    tables
}

/// Runs one random sale per seed, concurrently, and compares all data sources for each sale.
async fn assert_sources_agree(
    command: &Process,
    query: &Process,
    shop: &WebhookReceiver,
    environment: &[(String, String)],
    seeds: &[u64],
) {
    let histories = seeds.iter().map(|seed| {
        let opening = format!("seed-{seed}");
        RandomSale::run(
            OpeningApi {
                client: reqwest::Client::new(),
                command_url: command.url(),
                query_url: query.url(),
                opening,
            },
            *seed,
        )
    });
    let histories = futures::future::join_all(histories).await;
    shop.accept();
    let (mut disagreements, mut accepted) = (Vec::new(), std::collections::BTreeSet::new());
    for history in histories {
        let (api, dir) = (&history.api, tempfile::tempdir().unwrap());
        let (report, out) = (dir.path().join("report.json"), dir.path().to_str().unwrap());
        succeeds(
            &["audit", "report", "--opening", &api.opening, "--json", report.to_str().unwrap()],
            environment,
        )
        .await;
        succeeds(&["export", "--opening", &api.opening, "--format", "jsonl", "--out", out], environment)
            .await;
        let table = |name| {
            let text = std::fs::read_to_string(dir.path().join(format!("{name}.jsonl"))).unwrap();
            text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
        };
        let postgres = environment.iter().find(|(name, _)| name == "USHER_POSTGRES__URL");
        let get = async |path| api.get(&format!("/{path}?after={}", history.final_log_position)).await;
        let is_last = |(_, data): &(String, Value)| data["title"] == history::FINAL_SHOWING_TITLE;
        let sources = FigureSources {
            sales: get("sales").await,
            report: get("report").await,
            bookings: get("bookings").await,
            holds: get("holds").await,
            refunds: get("refunds").await,
            audit: serde_json::from_slice(&std::fs::read(&report).unwrap()).unwrap(),
            exports: ANALYTICS_TABLES.map(table).to_vec(),
            sql: match postgres {
                Some((_, url)) => Some(read_sql_views(url, &api.opening, &history.final_log_position).await),
                None => None,
            },
            webhooks: until("the last webhook", async || {
                Some(shop.received_payloads(&api.opening)).filter(|all| all.iter().any(is_last))
            })
            .await,
        };
        let stream = printed_events(&["--opening", &api.opening], environment).await;
        shop.assert_all_are_in(&stream, &api.opening);
        assert_stream_has_the_sales(&stream, &sources.sales["total"]);
        sources.assert_takings_agree(&stream);
        sources.assert_till_balances();
        disagreements.extend(
            sources.disagreements(&history).into_iter().map(|line| format!("{}: {line}", api.opening)),
        );
        history.synced_lists.assert_complete(api, &history.final_log_position).await;
        accepted.extend(history.accepted_commands);
    }
    assert!(disagreements.is_empty(), "{}", disagreements.join("\n"));
    let missing: Vec<_> =
        history::WEIGHTED_COMMANDS.iter().filter(|(name, _)| !accepted.contains(name)).collect();
    assert!(
        missing.is_empty(),
        "the histories must include each command, but these were never accepted: {missing:?}"
    );
}

/// Asserts that the seats and amounts in each booking's last public event add up to the API's `total`.
fn assert_stream_has_the_sales(stream: &[Value], total: &Value) {
    let bookings = stream.iter().map(|event| &event["data"]).filter(|data| data.get("total").is_some());
    let latest: BTreeMap<_, _> = bookings.map(|data| (data["booking"].as_str(), data)).collect();
    let sold_value = figures::value_of_sold_seats(total);
    let house_value = total["house_value"][0]["amount"].as_u64().unwrap_or(0);
    for (house, seats, value) in [(false, "sold", sold_value), (true, "house_booked", house_value)] {
        let booked = || latest.values().filter(|data| data["house"] == house);
        assert_eq!(total[seats], booked().map(|data| data["seats"].as_array().unwrap().len()).sum::<usize>());
        let amount: u64 = booked().filter_map(|data| data["total"]["amount"].as_u64()).sum();
        assert_eq!(value, amount, "value of {seats}");
    }
}

fn with_shop_settings(
    mut environment: Vec<(String, String)>,
    shop: &WebhookReceiver,
) -> Vec<(String, String)> {
    environment
        .extend([shop.receiver_setting(), ("USHER_AUTH__MERCHANT_KEY".to_owned(), MERCHANT_KEY.to_owned())]);
    let keys = CHANNELS.map(|(name, key)| {
        format!(r#"{{name = "{name}", kind = "channel", sha256 = "{}"}}"#, Hash(Sha256::digest(key).into()))
    });
    environment.push(("USHER_AUTH__KEYS".to_owned(), format!("[{}]", keys.join(", "))));
    environment
}

async fn assert_sources_agree_on_serve(seeds: &[u64]) {
    let (dir, shop) = (tempfile::tempdir().unwrap(), WebhookReceiver::start().await);
    let environment = with_shop_settings(environment(&dir), &shop);
    let usher = Process::start(&["serve"], &environment);
    usher.ready().await;
    // The shop is down during the sales, so every webhook is sent after all later changes to its showing.
    shop.refuse();
    assert_sources_agree(&usher, &usher, &shop, &environment, seeds).await;
}

async fn assert_sources_agree_on_postgres(seeds: &[u64]) {
    let (mut deployment, shop) = (Deployment::new().await, WebhookReceiver::start().await);
    deployment.environment = with_shop_settings(deployment.environment, &shop);
    let roles = RoleProcesses::start(&deployment, 1).await;
    assert_sources_agree(&roles.commands[0], &roles.query, &shop, &deployment.environment, seeds).await;
}

#[tokio::test]
async fn all_reports_agree_on_seats_and_money_in_a_single_process() {
    let _permit = machine::light_permit().await;
    assert_sources_agree_on_serve(&[0, 1, 2, 3]).await;
}

#[tokio::test]
async fn all_reports_agree_on_seats_and_money_with_postgres() {
    let _permit = machine::light_permit().await;
    assert_sources_agree_on_postgres(&[4, 5, 6, 7]).await;
}

#[tokio::test]
#[ignore = "trial: checks more random histories"]
async fn all_reports_agree_after_many_random_histories() {
    let _permit = machine::exclusive_permit().await;
    assert_sources_agree_on_postgres(&Vec::from_iter(100..124)).await;
}
