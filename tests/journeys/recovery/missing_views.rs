//! While any view is empty, every GET in the API description answers as before, or with 503.

use std::collections::BTreeMap;
use std::sync::Arc;

use reqwest::Method;
use serde_json::{Value, json};
use usher_projector::analytics::{PostgresAnalytics, PostgresOutcomes, PostgresSeatEvents};
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::checkpoints;
use usher_projector::demand::PostgresDemand;
use usher_projector::directory::postgres::PostgresDirectory;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::progress::StoredProgress;
use usher_projector::queue::redis::{self, RedisQueues};
use usher_projector::store::Store;
use usher_projector::till::PostgresTill;
use usher_projector::view_rebuild::ViewRebuild;
use usher_testing::{
    ApiClient, LONG_LOBBY_S, OPERATOR_KEY, Visitor, api_description, send_validated, succeeds, until,
};
use uuid::Uuid;

use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

/// Routes whose responses cannot be compared, each with the reason.
const NOT_COMPARED: &[(&str, &str)] = &[
    ("/v1/vitals", "describes the process"),
    ("/v1/openings/{opening}/views", "reports the views' positions"),
    ("/v1/openings/{opening}/updates", "is a stream of the status, which is compared"),
];

/// Fields that say how fresh a response is, or that change with the time.
const TIME_FIELDS: [&str; 6] =
    ["as_of", "server_time", "seats_changed", "estimate", "buckets", "admitted_in_last_5_min"];

type Responses = BTreeMap<String, (u16, Value)>;

/// Sells seats after a draw and at the box office, and cancels one. Returns a path for each GET, and the position of the last event.
async fn sell(api: &ApiClient) -> (Vec<String>, String) {
    api.schedule_in(LONG_LOBBY_S, 10, 5).await;
    let starts_at = jiff::Timestamp::now() + jiff::SignedDuration::from_hours(48);
    let price = json!({"category_prices": {"All": {"amount": 9_000, "currency": "KRW"}}});
    let showing =
        json!({"venue": "Lumen", "region": "Seoul", "starts_at": starts_at.to_string(), "prices": price});
    assert!(api.patch("/showings/evening", OPERATOR_KEY, showing).await.status < 300);

    let visitor = Visitor::new();
    let [hold, booking] = [Uuid::new_v4(), Uuid::new_v4()];
    visitor.join(api).await;
    api.open_now().await;
    visitor.enter(api).await;
    let held = visitor.hold(api, hold, &["S1", "S2"]).await;
    assert_eq!(held.status, 201, "{held:?}");
    let put = async |path: String, body| {
        let response = api.command(Method::PUT, &path, OPERATOR_KEY, Some(body)).await;
        assert_eq!(response.status, 201, "{response:?}");
    };
    let booked = visitor.book(api, booking, hold).await.body;
    let reference = &booked["reference"];

    let [house_hold, cash_sale] = [Uuid::new_v4(), Uuid::new_v4()];
    put(format!("/holds/{house_hold}"), json!({"showing": "evening", "seats": ["S3", "S4"]})).await;
    put(format!("/bookings/{cash_sale}"), json!({"hold": house_hold, "payment_reference": "cash"})).await;
    let cancelled =
        api.command(Method::DELETE, &format!("/bookings/{cash_sale}/seats/S4"), OPERATOR_KEY, None).await;
    assert!(cancelled.status < 300, "{cancelled:?}");

    let ids = [
        ("{opening}", api.opening.clone()),
        ("{ticket}", visitor.ticket.to_string()),
        ("{hold}", hold.to_string()),
        ("{booking}", booking.to_string()),
        ("{refund}", format!("{cash_sale}.1")),
        ("{showing}", "evening".to_owned()),
        ("{plan}", "hall".to_owned()),
        ("{seat}", "S1".to_owned()),
    ];
    let is_compared =
        |path: &str| path.starts_with("/v1/") && NOT_COMPARED.iter().all(|(other, _)| *other != path);
    let templates = api_description()
        .operations()
        .into_iter()
        .filter(|(path, method, _)| *method == "get" && is_compared(path));
    let paths = templates.flat_map(|(template, ..)| {
        let path = ids.iter().fold(template.to_string(), |path, (name, id)| path.replace(name, id));
        match path.as_str() {
            "/v1/search" => vec![
                format!("{path}?q={}", reference.as_str().unwrap()),
                format!("{path}?q={}", visitor.ticket),
            ],
            "/v1/timetable" | "/v1/showings" => vec![format!("{path}?venue=Lumen")],
            "/v1/openings" => vec![format!("{path}?venue=Lumen&current=true"), path],
            _ => vec![path],
        }
    });
    (paths.collect(), cancelled.as_of())
}

fn remove_time_fields(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(remove_time_fields),
        Value::Object(fields) => {
            fields.retain(|name, _| !TIME_FIELDS.contains(&name.as_str()));
            fields.values_mut().for_each(remove_time_fields);
        }
        _ => {}
    }
}

async fn get_all(api: &ApiClient, paths: &[String]) -> Responses {
    let mut responses = Responses::new();
    for path in paths {
        let request = api.client.get(format!("{}{path}", api.query)).bearer_auth(OPERATOR_KEY);
        let (status, mut body) = send_validated(request).await;
        remove_time_fields(&mut body);
        responses.insert(path.clone(), (status, body));
    }
    responses
}

/// Clears the fields that the API description allows to be null while `view` is unavailable.
fn clear_fallback_fields(view: &str, path: &str, body: &mut Value) {
    match view {
        "till" if path.ends_with("/report") => body["till"] = Value::Null,
        "directory" if path == "/v1/till" => body["by_key"] = Value::Null,
        "demand" if path.ends_with("/sales/venues") => {
            body["others_asked_to_wait"] = Value::Null;
            for venue in body["venues"].as_array_mut().unwrap() {
                venue["asked_to_wait"] = Value::Null;
                venue["seats_wanted"] = Value::Null;
            }
        }
        _ => {}
    }
}

fn stores(servers: &StoredProgress) -> Vec<Arc<dyn Store>> {
    let pool = || servers.pool.clone();
    vec![
        Arc::new(servers.queues.clone().with_archive(pool())),
        Arc::new(PostgresBookings::new(pool())),
        Arc::new(PostgresHistory::new(pool())),
        Arc::new(PostgresAnalytics::new(pool())),
        Arc::new(PostgresSeatEvents::new(pool())),
        Arc::new(PostgresOutcomes::new(pool())),
        Arc::new(PostgresTill::new(pool())),
        Arc::new(PostgresDirectory::new(pool())),
        Arc::new(PostgresDemand::new(pool())),
    ]
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn while_a_view_is_rebuilt_every_get_is_right_or_unavailable_and_the_queue_keeps_working() {
    let _permit = machine::light_permit().await;
    let deployment = Deployment::new().await;
    let mut roles = RoleProcesses::start(&deployment, 1).await;
    let api = roles.api_client("gala");
    let (paths, last_event) = sell(&api).await;

    let client = redis::client(deployment.setting("USHER_REDIS__URL")).unwrap();
    let servers = || StoredProgress {
        queues: RedisQueues::new(client.clone(), deployment.setting("USHER_REDIS__PREFIX")).unwrap(),
        pool: checkpoints::pool(deployment.setting("USHER_POSTGRES__URL"), 4).unwrap(),
    };
    let position: u64 = last_event.split_once('.').unwrap().1.parse().unwrap();
    let partition = last_event.split_once('.').unwrap().0.parse().unwrap();
    for store in stores(&servers()) {
        until("the views to have the sale", async || store.position(partition).await.unwrap() >= position)
            .await;
    }
    for path in ["/report", "/showings/evening/seats", ""] {
        let path = format!("{path}?after={last_event}");
        until("the caches to have the sale", async || api.query(&path, OPERATOR_KEY).await.status == 200)
            .await;
    }

    let before = get_all(&api, &paths).await;
    let failed = Vec::from_iter(before.iter().filter(|(_, (status, _))| *status != 200));
    assert!(failed.is_empty(), "{failed:#?}");
    let queue_ticket = paths.iter().find(|path| path.rsplit('/').nth(1) == Some("tickets")).unwrap();

    for store in stores(&servers()) {
        let view = store.projection();
        // Without a projector, the view stays empty for as long as the test needs.
        roles.projector.stop().await;
        let rebuild =
            ViewRebuild::prepare(&roles.log, deployment.partitions(), store, servers()).await.unwrap();
        rebuild.request().await.unwrap();
        if !["seat_events", "outcomes"].contains(&view) {
            let url = format!("{}/health/ready", api.query);
            let readiness = async || api.client.get(&url).send().await.unwrap().text().await.unwrap();
            until("`query` to notice", async || readiness().await.contains(&format!("{view} of partition")))
                .await;
        }
        rebuild.clear().await.unwrap();

        let during = get_all(&api, &paths).await;
        for (path, response) in during.iter().filter(|(_, (status, _))| *status != 503) {
            let mut expected = before[path].clone();
            clear_fallback_fields(view, path, &mut expected.1);
            assert_eq!(*response, expected, "{path} without the {view} view");
        }
        assert_eq!(during[queue_ticket].0 == 200, view != "queue", "a queue ticket without the {view} view");

        roles.projector.start_again();
        succeeds(&["projector", "rebuild", "--follow", "--projection", view], &deployment.environment).await;
        until("the responses to be as before", async || get_all(&api, &paths).await == before).await;
    }
}
