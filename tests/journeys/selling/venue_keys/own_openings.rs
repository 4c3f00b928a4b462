//! A venue's key manages the openings whose showings it all reaches, whatever their ids.

use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Process};

use super::national::{National, OPENING, Request, opening_with};
use super::operations::{self, assert_other_venue};
use crate::selling::embedded::environment;
use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

const JEJU: Option<&str> = Some("Lumen Jeju");
const SEOUL: Option<&str> = Some("Lumen Seoul");

async fn start_empty(dir: &tempfile::TempDir) -> (Process, National) {
    let usher = Process::start(&["serve"], &environment(dir));
    usher.ready().await;

    let national = National::unscheduled(ApiClient::new(vec![usher.url()], usher.url(), OPENING));
    (usher, national)
}

fn added_showing(venue: Option<&str>) -> Value {
    json!({"title": "Encore", "starts_at": "2099-03-01T20:00:00Z", "plan": "jeju", "venue": venue})
}

async fn check_manages_until_shared(national: &National, prefixes: &[&str], urls: &[String]) {
    let key = national.create_key("jeju-manager", "operator", prefixes, urls).await;
    national.succeed(&key, "PUT ", opening_with(&[("jeju", "jeju", JEJU)])).await;

    let visitor = national.admitted_visitor().await;
    let history = format!("/tickets/{}/history", visitor.ticket);
    let search = format!("/v1/search?q={}", visitor.ticket);
    national.succeed(&key, "PUT /message", json!({"message": "Welcome"})).await;
    for path in ["/report", "/visitors", "/acts", "/sales/venues", &history, &search] {
        assert_eq!(national.read(&key, path).await, national.read(OPERATOR_KEY, path).await, "{path}");
    }
    assert_eq!(national.read(&key, &search).await["openings"][0]["has_visitor"], true);

    national.succeed(OPERATOR_KEY, "PUT /showings/guest", added_showing(SEOUL)).await;
    for path in ["/report", "/visitors", "/acts", &history] {
        let read = format!("GET {}", national.after_last_command(path));
        assert_other_venue(national, &key, &Request::new(&read, Value::Null)).await;
    }
    for route in ["POST /pause", "POST /extracts", "POST /source-reports"] {
        assert_other_venue(national, &key, &Request::new(route, json!({}))).await;
    }
    assert_eq!(national.read(&key, &search).await["openings"], json!([]));
    assert_eq!(national.read(&key, "/sales/venues").await["others_asked_to_wait"], Value::Null);

    national.succeed(OPERATOR_KEY, "PATCH /showings/guest", json!({"venue": JEJU})).await;
    operations::check_manages(national, &key).await;
}

#[tokio::test]
async fn a_key_with_only_a_venue_manages_an_opening_while_it_has_no_other_venue() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let (_usher, national) = start_empty(&dir).await;

    check_manages_until_shared(&national, &["@Lumen Jeju"], &[]).await;
}

#[tokio::test]
async fn on_the_roles_a_plain_prefix_gives_a_venues_key_no_other_venue() {
    let _permit = machine::light_permit().await;
    let deployment = Deployment::new().await.with_one_partition();
    let roles = RoleProcesses::start(&deployment, 2).await;
    let mut national = National::unscheduled(roles.api_client(OPENING));

    national.send_commands_to(roles.commands[1 - roles.owner_index(OPENING).await].url());
    let urls = Vec::from_iter(roles.commands.iter().chain([&roles.query]).map(Process::url));

    check_manages_until_shared(&national, &["national-", "festival-@Lumen Jeju"], &urls).await;
}

#[tokio::test]
async fn a_manager_cannot_put_a_showing_where_her_key_does_not_reach() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let (_usher, national) = start_empty(&dir).await;
    let key = national.create_key("venue", "operator", &["@Lumen Jeju"], &[]).await;
    national.succeed(&key, "PUT ", opening_with(&[("jeju", "jeju", JEJU)])).await;

    for (route, body) in [
        ("PUT /v1/openings/jeju-w1", opening_with(&[("seoul", "seoul", SEOUL)])),
        ("PUT /v1/openings/jeju-w1", opening_with(&[("nowhere", "nowhere", None)])),
        ("PUT /v1/openings/jeju-w1", opening_with(&[])),
        ("PUT /showings/guest", added_showing(SEOUL)),
        ("PATCH /showings/jeju", json!({"venue": SEOUL})),
        ("PATCH /showings", json!({"change": [{"showing": "jeju", "venue": SEOUL}]})),
    ] {
        assert_other_venue(&national, &key, &Request::new(route, body)).await;
    }
}

#[tokio::test]
async fn a_plain_prefix_gives_a_venues_key_the_openings_without_a_venue() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let (_usher, national) = start_empty(&dir).await;
    let with_prefix = national.create_key("prefix", "operator", &["jeju-", "@Lumen Jeju"], &[]).await;
    let without = national.create_key("venue", "operator", &["@Lumen Jeju"], &[]).await;

    for (opening, showings) in [("jeju-gate", &[][..]), ("jeju-w1", &[("nowhere", "nowhere", None)])] {
        let path = format!("/v1/openings/{opening}");
        national.succeed(&with_prefix, &format!("PUT {path}"), opening_with(showings)).await;
        let report = format!("GET {}", national.after_last_command(&format!("{path}/report")));

        for (route, body) in
            [(report, Value::Null), (format!("PUT {path}/message"), json!({"message": "Hi"}))]
        {
            assert_other_venue(&national, &without, &Request::new(&route, body.clone())).await;
            national.succeed(&with_prefix, &route, body).await;
        }
    }
}

#[tokio::test]
async fn a_venues_key_keeps_working_after_the_venue_is_renamed() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let (_usher, national) = start_empty(&dir).await;
    let key = national.create_key("jeju-manager", "operator", &["@Lumen Jeju"], &[]).await;
    national.succeed(&key, "PUT ", opening_with(&[("jeju", "jeju", JEJU)])).await;

    national.succeed(&key, "PATCH /halls", json!({"names": [{"venue": JEJU, "name": "Star Island"}]})).await;

    let (hold, [_]) = national.hold(&key, "jeju").await;
    national.confirm(&key, hold, "cash", "").await;
    national.succeed(&key, "PUT /showings/encore", added_showing(JEJU)).await;
    assert_eq!(national.read(&key, "/report").await["total"]["booked"], 1);
    assert_eq!(national.read(&key, "/sales/venues").await["venues"][0]["venue_name"], "Star Island");
}
