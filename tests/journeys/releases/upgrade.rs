//! Rolling upgrades and rollbacks during a sale.

use std::collections::BTreeSet;
use std::process::Command;
use std::time::Duration;

use reqwest::Method;
use serde_json::json;
use usher_testing::{
    ApiClient, OPERATOR_KEY, Process, Visitor, Wait, binary, send_validated, succeeds, until,
};
use uuid::Uuid;

use crate::failures::outages::wait_for_component_error;
use crate::selling::embedded::environment;
use crate::support::crowd::VisitorLoad;
use crate::support::roles::RoleProcesses;
use crate::support::sale::{STATED_VENUE, Sale, fill_lobbies, latest_takeovers, opening_per_partition};
use crate::support::servers::Deployment;
use crate::support::{log, machine};

/// How long the simulated visitors may take to get their next batch of commands acknowledged.
const PROGRESS_TIMEOUT: Duration = Duration::from_secs(60);

/// Returns the path of a release's binary. `arguments` are those of `.ci/released`, which builds it on first use.
pub(crate) fn released_binary(arguments: &[&str]) -> String {
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/.ci/released");
    let output = Command::new(script).args(arguments).output().unwrap();
    assert!(
        output.status.success(),
        "cannot build {arguments:?}: {}",
        String::from_utf8_lossy(&output.stderr)
    );
    String::from_utf8(output.stdout).unwrap().trim().to_owned()
}

/// Starts a payment for a hold, which release a9d1706 does not support. Returns the HTTP status and problem
/// type.
async fn try_start_payment(doors: &ApiClient) -> (u16, String) {
    let (visitor, hold) = (Visitor::new(), Uuid::new_v4());
    visitor.join(doors).await;
    visitor.enter(doors).await;
    let held = visitor.hold(doors, hold, &["S2999"]).await;
    assert_eq!(held.status, 201, "{held:?}");
    let path = format!("/holds/{hold}/payments/{}", Uuid::new_v4());
    let response =
        doors.once(&doors.commands[0], Method::PUT, &path, OPERATOR_KEY, Some(json!({}))).await.unwrap();
    let released = doors.command(Method::DELETE, &format!("/holds/{hold}"), &visitor.secret, None).await;
    assert_eq!(released.status, 200, "{released:?}");
    (response.status, response.body["type"].as_str().unwrap_or_default().to_owned())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs the binary of release a9d1706"]
async fn command_instances_upgrade_from_a9d1706_and_roll_back_during_a_sale() {
    let _permit = machine::exclusive_permit().await;
    let old = released_binary(&["a9d1706"]);
    let deployment = Deployment::with_empty_database().await;
    // Following CHANGELOG.md, upgrade the tables and projector first, while everything else is old.
    let mut roles = RoleProcesses::start(&deployment, 0).await;
    let start = |role: &str| Process::start_other(&old, &[role], &deployment.environment);
    roles.commands = vec![start("command"), start("command")];
    let mut older_query = start("query");
    for process in roles.commands.iter().chain([&older_query]) {
        process.ready().await;
    }
    roles.includes_older_release = true;
    let mut doors = roles.api_client("journey");
    doors.schedule(3_000, 200).await;
    let load = VisitorLoad::start(&doors, 8, 2_999);
    load.wait_for_progress(100, PROGRESS_TIMEOUT).await;

    for turn in ["the upgrade", "the same again after going back"] {
        roles.commands[0].replace_with(binary()).await;
        roles.commands[0].ready().await;
        let complaint = wait_for_component_error(&roles.commands[0], "versions").await;
        assert!(complaint.contains("an older usher runs at 127.0.0.1"), "{complaint}");
        load.wait_for_progress(100, PROGRESS_TIMEOUT).await;
        roles.commands[1].replace_with(binary()).await;
        for command in &roles.commands {
            command.ready().await;
        }
        load.wait_for_progress(100, PROGRESS_TIMEOUT).await;
        println!("{turn}: {:?}", doors.stats());
        if turn == "the upgrade" {
            for command in &mut roles.commands {
                command.replace_with(&old).await;
                command.ready().await;
                load.wait_for_progress(100, PROGRESS_TIMEOUT).await;
            }
        }
    }
    // Check that the old `query` instance can read the views that the new projector writes.
    let last = Visitor::new().join(&doors).await.as_of();
    doors.query = older_query.url();
    doors.caught_up(&last).await;
    older_query.stop().await;
    let acknowledged = load.stop().await;
    doors.query = roles.query.url();
    roles.assert_nothing_lost(&doors, &acknowledged).await;
    println!("{} acknowledged, none lost: {:?}", acknowledged.len(), doors.stats());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs the binary of release a9d1706"]
async fn new_event_types_are_refused_while_an_instance_of_release_a9d1706_runs() {
    let _permit = machine::exclusive_permit().await;
    let old = released_binary(&["a9d1706"]);
    let deployment = Deployment::with_empty_database().await;
    let mut roles = RoleProcesses::start(&deployment, 1).await;
    let mut older = Process::start_other(&old, &["command"], &deployment.environment);
    older.ready().await;
    wait_for_component_error(&roles.commands[0], "versions").await;
    roles.includes_older_release = true;
    let doors = roles.api_client("journey");
    doors.schedule(3_000, 200).await;
    // Accept a 404 too: the old instance may own the partition, and it has no payment route.
    let (status, problem) = try_start_payment(&doors).await;
    assert!(
        matches!((status, &*problem), (503, "urn:usher:problem:older-instances") | (404, _)),
        "{status} {problem}"
    );
    older.stop().await;
    Wait::DEFAULT
        .every_ms(200)
        .until("the newer instance to accept payments", async || try_start_payment(&doors).await.0 != 503)
        .await;
    assert_eq!(try_start_payment(&doors).await.0, 201);
}

/// Follows the steps of "A rolling upgrade" in docs/operate/upgrade.md, starting with every role on the old release.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs the binary of release 128acf0"]
async fn rolling_upgrade_from_release_128acf0_during_a_sale_loses_no_command() {
    let _permit = machine::exclusive_permit().await;
    let old = released_binary(&["128acf0"]);
    let deployment = Deployment::with_empty_database().await;
    let mut roles = RoleProcesses::start_binary(&old, &deployment, 2).await;
    let mut second_projector = Process::start_other(&old, &["projector"], &deployment.environment);
    second_projector.ready().await;
    let doors = roles.api_client("journey");
    doors.schedule(3_000, 200).await;
    let load = VisitorLoad::start(&doors, 8, 2_999);
    let sale_goes_on = async || {
        load.wait_for_progress(100, PROGRESS_TIMEOUT).await;
        doors.caught_up(&Visitor::new().join(&doors).await.as_of()).await;
    };
    let replace = async |process: &mut Process, program: &str| {
        process.replace_with(program).await;
        process.ready().await;
        sale_goes_on().await;
    };
    sale_goes_on().await;

    succeeds(&["migrate"], &deployment.environment).await;
    sale_goes_on().await;
    replace(&mut roles.projector, binary()).await;
    replace(&mut second_projector, binary()).await;
    // No API key was ever changed, so `command` can be rolled back even after the last old instance has
    // stopped.
    for program in [binary(), &old, binary()] {
        for command in &mut roles.commands {
            replace(command, program).await;
        }
    }
    replace(&mut roles.query, binary()).await;

    let acknowledged = load.stop().await;
    roles.assert_nothing_lost(&doors, &acknowledged).await;
    succeeds(&["audit", "check", "--log", "kafka"], &deployment.environment).await;
    println!("{} acknowledged, none lost: {:?}", acknowledged.len(), doors.stats());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs the binary of release 3b93b69"]
async fn sale_continues_during_an_upgrade_from_and_rollback_to_release_3b93b69() {
    let _permit = machine::exclusive_permit().await;
    upgrade_and_roll_back_during_a_sale(&released_binary(&["3b93b69"]), "0.3.0").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs the binary of release 0de062d"]
async fn sale_continues_during_an_upgrade_from_and_rollback_to_release_0de062d() {
    let _permit = machine::exclusive_permit().await;
    upgrade_and_roll_back_during_a_sale(&released_binary(&["0de062d"]), "0.4.0").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs the binary of release df24ca8a"]
async fn sale_continues_during_an_upgrade_from_and_rollback_to_release_df24ca8a() {
    let _permit = machine::exclusive_permit().await;
    upgrade_and_roll_back_during_a_sale(&released_binary(&["df24ca8a"]), "0.5.0").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs the binary of release d76d8a15"]
async fn sale_continues_during_an_upgrade_from_and_rollback_to_release_d76d8a15() {
    let _permit = machine::exclusive_permit().await;
    upgrade_and_roll_back_during_a_sale(&released_binary(&["d76d8a15"]), "0.6.0").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs the binary of release bf73471c"]
async fn sale_continues_during_an_upgrade_from_and_rollback_to_release_bf73471c() {
    let _permit = machine::exclusive_permit().await;
    upgrade_and_roll_back_during_a_sale(&released_binary(&["bf73471c"]), "0.7.0").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs the binary of release 96cd86d9"]
async fn sale_continues_during_an_upgrade_from_and_rollback_to_release_96cd86d9() {
    let _permit = machine::exclusive_permit().await;
    upgrade_and_roll_back_during_a_sale(&released_binary(&["96cd86d9", "release"]), "0.8.0").await;
}

/// The old release must also keep the entry when it rewrites the key register, or the key would lose its restriction.
#[tokio::test]
#[ignore = "trial: needs the binary of release 96cd86d9"]
async fn after_a_rollback_to_release_96cd86d9_a_venues_key_is_refused_in_a_shared_opening() {
    let _permit = machine::light_permit().await;
    let old = released_binary(&["96cd86d9", "release"]);
    let dir = tempfile::tempdir().unwrap();
    let mut usher = Process::start(&["serve"], &environment(&dir));
    usher.ready().await;
    let [own, shared] = ["jeju-w1", "national-lights"].map(|opening| ApiClient {
        calls_older_release: true,
        ..ApiClient::new(vec![usher.url()], usher.url(), opening)
    });

    for api in [&own, &shared] {
        api.schedule(5, 5).await;
        assert_eq!(api.patch("/showings/evening", OPERATOR_KEY, json!({"venue": "Jeju"})).await.status, 200);
    }
    let create_key = async |name: &str, prefixes: &[&str]| {
        let request = own.client.post(format!("{}/v1/keys", own.query)).bearer_auth(OPERATOR_KEY);
        let wanted = json!({"name": name, "role": "box-office", "prefixes": prefixes});
        send_validated(request.json(&wanted)).await.1["key"].as_str().unwrap().to_owned()
    };
    let key = create_key("jeju-box-office", &["jeju-", "national-@Jeju"]).await;

    for (name, program, in_shared) in [("old", old.as_str(), 403), ("new", binary(), 200)] {
        usher.replace_with(program).await;
        usher.ready().await;
        create_key(name, &[]).await;

        for (api, status) in [(&own, 200), (&shared, in_shared)] {
            let block = json!({"block": ["S1"], "reason": "broken"});
            assert_eq!(api.patch("/showings/evening/seats", &key, block).await.status, status, "{name}");
            assert_eq!(api.query("/bookings", &key).await.status, status, "{name}");
        }
        assert_eq!(shared.query("/report", &key).await.status, 403, "{name}");
    }
}

/// Gives each of the sale's openings a showing at the venue that its visitors state.
async fn add_venue(roles: &RoleProcesses, deployment: &Deployment) {
    let showing =
        json!({"title": "Late", "starts_at": "2030-01-01T23:00:00Z", "plan": "hall", "venue": STATED_VENUE});

    for api in opening_per_partition(roles, deployment, "sale") {
        let added = api.command(Method::PUT, "/showings/late", OPERATOR_KEY, Some(showing.clone())).await;
        assert!(added.status < 300, "{added:?}");
    }
}

/// With a sale in every partition, old and new instances forward every kind of visitor command to each other.
async fn upgrade_and_roll_back_during_a_sale(old: &str, old_version: &str) {
    let deployment = Deployment::with_empty_database().await.with_receipt_key();
    let mut roles = RoleProcesses::start_binary(old, &deployment, 2).await;
    // Fill the lobbies, because release 0.3.0 lets visitors pause their heartbeats in a lobby of 500 or more.
    let lobbies = fill_lobbies(&roles, &deployment, 510).await;
    let sale = Sale::start(&roles, &deployment).await;
    add_venue(&roles, &deployment).await;
    sale.wait_for_bookings(2).await;

    succeeds(&["migrate"], &deployment.environment).await;
    roles.projector.replace_with(binary()).await;
    roles.projector.ready().await;
    let new_version = env!("CARGO_PKG_VERSION");
    let mut versions = [old_version; 2];
    for (program, version) in [(binary(), new_version), (old, old_version), (binary(), new_version)] {
        for at in 0..2 {
            sale.route_to([&roles.commands[1 - at]]);
            roles.commands[at].replace_with(program).await;
            roles.commands[at].ready().await;
            sale.route_to(&roles.commands);
            versions[at] = version;
            let expected: BTreeSet<_> =
                roles.commands.iter().map(Process::url).zip(versions.map(str::to_owned)).collect();
            until("both instances to own partitions", async || {
                let owners = latest_takeovers(&roles, &deployment).await.into_iter();
                owners.map(|takeover| (takeover.address, takeover.version)).collect::<BTreeSet<_>>()
                    == expected
            })
            .await;
            // Wait for three bookings: one was already in progress, and the next two send every kind of
            // command to both instances.
            sale.wait_for_bookings(3).await;
            // Release 0.3.0 has no batches.
            if old_version != "0.3.0" {
                for output in roles.commands.iter().map(Process::output) {
                    assert!(!output.contains("takes no batches"), "{versions:?}: {output}");
                }
            }
            for ((doors, visitor), owner) in lobbies.iter().zip(latest_takeovers(&roles, &deployment).await) {
                for instance in &roles.commands {
                    let doors = ApiClient { commands: vec![instance.url()], ..doors.clone() };
                    let path = format!("/tickets/{}/presence?quiet=true", visitor.ticket);
                    let response = doors.command(Method::POST, &path, &visitor.secret, None).await;
                    assert_eq!(response.body["state"], "lobby", "{versions:?}: {response:?}");
                    let is_quiet = response.body.get("quiet").is_some();
                    assert!(!is_quiet || owner.version == "0.3.0", "{versions:?}: {response:?}");
                }
            }
        }
    }
    roles.query.replace_with(binary()).await;
    roles.query.ready().await;

    let outcome = sale.end(&roles, &deployment).await;
    for records in log::read_all(&roles.log, deployment.partitions()).await {
        let venues = BTreeSet::from_iter(records.iter().filter_map(|stored| stored.record.metadata().venue));
        assert_eq!(venues, [STATED_VENUE.to_owned()].into());
    }
    for doors in opening_per_partition(&roles, &deployment, "sale") {
        let last = Visitor::new().join(&doors).await.as_of();
        doors.caught_up(&last).await;
        let views =
            ["audit", "check", "--log", "kafka", "--opening", &doors.opening, "--views", &doors.query];
        succeeds(&views, &deployment.environment).await;
    }
    assert!(
        !outcome.retries_by_cause.keys().any(|cause| cause.contains("older-instances")),
        "{:?}",
        outcome.retries_by_cause
    );
}
