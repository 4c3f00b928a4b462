//! Keys for one venue, in its own openings and in one that several venues share.

mod drawer;
mod national;
mod operations;
mod own_openings;

use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Process};
use uuid::Uuid;

use self::national::{National, OPENING, Request};
use self::operations::assert_other_venue;
use crate::selling::embedded::environment;
use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

/// The venue is spelt unlike either of its showings.
const JEJU: [&str; 2] = ["jeju-", "national-@lumen-jeju"];

async fn start_serve(dir: &tempfile::TempDir) -> (Process, National) {
    let usher = Process::start(&["serve"], &environment(dir));
    usher.ready().await;

    let national = National::schedule(ApiClient::new(vec![usher.url()], usher.url(), OPENING)).await;
    (usher, national)
}

/// Reads all pages of a list, two rows at a time.
async fn read_in_pages(national: &National, key: &str, list: &str, query: &str) -> Vec<Value> {
    let path = format!("/{list}?limit=2&{query}");
    let mut page = national.read(key, &path).await;
    let total = page["total"].clone();

    let mut rows = Vec::new();
    loop {
        rows.append(page[list].as_array_mut().unwrap());
        assert!(rows.len() as u64 <= total.as_u64().unwrap(), "{path} repeats rows");
        let Some(next) = page["next"].as_str() else { break };
        page = national.read(key, &format!("{path}&cursor={next}")).await;
    }

    assert_eq!(json!(rows.len()), total, "{path}");
    rows
}

async fn check_pages_and_totals(national: &National, jeju_key: &str) {
    for showing in ["jeju", "seoul", "jeju-late", "jeju", "jeju"] {
        national.things_in(showing).await;
    }
    let is_in_jeju = |row: &Value| row["showing"].as_str().unwrap().starts_with("jeju");

    for (list, query) in [
        ("bookings", "state=booked"),
        ("bookings", "order=newest"),
        ("bookings", "changed_after=start"),
        ("holds", "changed_after=start"),
        ("refunds", "changed_after=start"),
    ] {
        let path = format!("/{list}?{query}");
        let mut expected = national.read(OPERATOR_KEY, &path).await[list].as_array().unwrap().clone();
        expected.retain(is_in_jeju);

        assert_eq!(read_in_pages(national, jeju_key, list, query).await, expected, "{path}");
        assert_eq!(national.download(jeju_key, &path).await.len(), 1 + expected.len(), "{path}");
        assert_eq!(national.read(jeju_key, &format!("{path}&showing=seoul")).await["total"], 0, "{path}");
    }

    let newest = read_in_pages(national, OPERATOR_KEY, "bookings", "order=newest").await;
    let times =
        newest.iter().map(|row| row["booked_at"].as_str().unwrap().parse::<jiff::Timestamp>().unwrap());
    assert!(times.rev().is_sorted(), "{newest:#?}");

    let sales = national.read(jeju_key, "/sales").await;
    assert_eq!([&sales["total"]["bookings"], &sales["total"]["booked"], &sales["total"]["held"]], [5, 10, 5]);
    assert_eq!(sales["seats_left"], 2 * 400 - 15);

    let elsewhere = newest.iter().find(|row| !is_in_jeju(row)).unwrap()["reference"].as_str().unwrap();
    assert_eq!(national.read(jeju_key, &format!("/v1/search?q={elsewhere}")).await["openings"], json!([]));
}

async fn check_every_operation(national: &National, urls: &[String]) {
    let jeju_key = national.create_key("jeju-manager", "operator", &JEJU, urls).await;
    let whole_key = national.create_key("national", "operator", &["national-"], urls).await;

    operations::check_reads_and_refusals(national, &jeju_key, &whole_key).await;
    check_pages_and_totals(national, &jeju_key).await;
    operations::check_commands(national, &jeju_key).await;
}

#[tokio::test]
async fn a_venues_key_reaches_only_its_venue_through_every_staff_operation_of_serve() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let (_usher, national) = start_serve(&dir).await;

    check_every_operation(&national, &[]).await;
}

#[tokio::test]
async fn a_venues_key_reaches_only_its_venue_through_every_staff_operation_of_the_roles() {
    let _permit = machine::light_permit().await;
    let deployment = Deployment::new().await.with_one_partition();
    let roles = RoleProcesses::start(&deployment, 2).await;
    let mut national = National::schedule(roles.api_client(OPENING)).await;

    // The instance that does not own the opening forwards every command.
    national.send_commands_to(roles.commands[1 - roles.owner_index(OPENING).await].url());
    let urls = Vec::from_iter(roles.commands.iter().chain([&roles.query]).map(Process::url));

    check_every_operation(&national, &urls).await;
}

#[tokio::test]
async fn a_venues_key_follows_a_showings_current_venue_and_gains_nothing_from_mixed_ids() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let (_usher, national) = start_serve(&dir).await;
    let key = national.create_key("jeju-manager", "operator", &JEJU, &[]).await;
    let jeju = national.things_in("jeju").await;
    let seoul = national.things_in("seoul").await;
    let nowhere = national.things_in("nowhere").await;
    let check_in = format!("PUT /check-ins/{}", Uuid::new_v4());
    let code =
        national.succeed(OPERATOR_KEY, &format!("POST /bookings/{}/code", seoul.booking), json!({})).await;

    for (route, body) in [
        (format!("DELETE /bookings/{}", nowhere.booking), Value::Null),
        (format!("PUT /refunds/{}/payment", national.pay_twice(&seoul).await), Value::Null),
        (format!("PUT /holds/{}", seoul.hold), json!({"showing": "jeju", "seats": jeju.free_seats})),
        (format!("PUT /bookings/{}", seoul.booking), json!({"hold": jeju.hold, "payment_reference": "cash"})),
        (format!("PUT /check-ins/{}", seoul.check_in), json!({"reference": jeju.reference})),
        (check_in.clone(), json!({"code": code["code"], "showing": "jeju"})),
        (check_in, json!({"reference": seoul.reference, "at": jiff::Timestamp::now().to_string()})),
    ] {
        assert_other_venue(&national, &key, &Request::new(&route, body)).await;
    }
    national
        .succeed(&key, &format!("PUT /refunds/{}/payment", national.pay_twice(&jeju).await), Value::Null)
        .await;

    let unknown = Request::new(&format!("DELETE /bookings/{}", Uuid::new_v4()), Value::Null);
    assert_eq!(national.send(&key, &unknown).await.0, 404);

    national.succeed(OPERATOR_KEY, "PATCH /showings/jeju", json!({"venue": "Busan"})).await;
    national.succeed(OPERATOR_KEY, "PATCH /showings/seoul", json!({"venue": "Lumen Jeju"})).await;
    assert_other_venue(
        &national,
        &key,
        &Request::new(&format!("DELETE /bookings/{}", jeju.booking), Value::Null),
    )
    .await;
    national.succeed(&key, &format!("DELETE /bookings/{}", seoul.booking), Value::Null).await;
    assert_eq!(national.read(&key, "/bookings").await["bookings"][0]["booking"], json!(seoul.booking));
}

#[tokio::test]
async fn a_venue_entry_gives_no_more_than_the_role() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let (_usher, national) = start_serve(&dir).await;
    let jeju = national.things_in("jeju").await;
    let cancel = format!("DELETE /bookings/{}", jeju.booking);
    let undo = format!("DELETE /check-ins/{}", jeju.check_in);
    let routes = ["GET /bookings", "GET /holds", &cancel, &undo, "GET /v1/keys"];

    for (name, role, entry, statuses) in [
        ("reader", "reader", JEJU[1], [200, 200, 403, 403, 403]),
        ("door", "door", JEJU[1], [200, 403, 403, 200, 403]),
        ("cashier", "box-office", JEJU[1], [200, 200, 200, 403, 403]),
        ("everywhere", "operator", "@Lumen Jeju", [200, 200, 200, 200, 403]),
        ("elsewhere", "operator", "festival-@Lumen Jeju", [403; 5]),
    ] {
        let key = national.create_key(name, role, &[entry], &[]).await;
        for (route, status) in routes.into_iter().zip(statuses) {
            assert_eq!(
                national.send(&key, &Request::new(route, Value::Null)).await.0,
                status,
                "{name}: {route}"
            );
        }

        let own = national.succeed(&key, "GET /v1/console", Value::Null).await;
        assert_eq!(own["prefixes"], json!([entry]));
        assert_eq!(own["may"].to_string().contains("manage"), role == "operator", "{own}");
    }

    let too_long = format!("national-@{}", "제".repeat(700));
    for (role, entry, field) in [
        ("door", "national-@", "prefixes[0]"),
        ("door", "national-@ - ", "prefixes[0]"),
        ("door", "national-@Je\nju", "prefixes[0]"),
        ("door", "National@Jeju", "prefixes[0]"),
        ("merchant", JEJU[1], "prefixes[0]"),
        ("channel", JEJU[1], "prefixes[0]"),
        ("door", too_long.as_str(), "prefixes"),
    ] {
        let create = Request::new("POST /v1/keys", json!({"name": "new", "role": role, "prefixes": [entry]}));
        let (status, problem) = national.send(OPERATOR_KEY, &create).await;
        assert_eq!((status, &problem["field"]), (422, &json!(field)), "{role} {entry}: {problem}");
    }
}
