//! Rolling upgrades from the previous release, and rollbacks to it, during a sale.

use std::collections::BTreeSet;
use std::process::Command;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{OPERATOR_KEY, Process, Visitor, binary, succeeds, until};

use crate::support::crowd::VisitorLoad;
use crate::support::roles::RoleProcesses;
use crate::support::sale::{STATED_VENUE, Sale, latest_takeovers, opening_per_partition};
use crate::support::servers::Deployment;
use crate::support::{log, machine};

const PREVIOUS_COMMIT: &str = "f6213c77";
const PREVIOUS_VERSION: &str = "0.9.0";
/// How long the simulated visitors may take to get their next batch of commands acknowledged.
const PROGRESS_TIMEOUT: Duration = Duration::from_secs(60);

/// Returns the path of the previous release's binary, which `.ci/released` builds on first use.
pub(crate) fn previous_binary() -> String {
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/.ci/released");
    let output = Command::new(script).args([PREVIOUS_COMMIT, "release"]).output().unwrap();
    assert!(
        output.status.success(),
        "cannot build {PREVIOUS_COMMIT}: {}",
        String::from_utf8_lossy(&output.stderr)
    );
    String::from_utf8(output.stdout).unwrap().trim().to_owned()
}

/// Follows "A rolling upgrade" and "Rolling back" in docs/operate/upgrade.md, and then upgrades again.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs the binary of the previous release"]
async fn upgrading_and_rolling_back_every_role_during_a_sale_loses_no_command() {
    let _permit = machine::exclusive_permit().await;
    let old = previous_binary();
    // The instances download the snapshots, which must not be left where other tests would find them.
    let data = tempfile::tempdir().unwrap();
    let mut deployment = Deployment::with_empty_database().await;
    deployment.configure(&[("USHER_DATA__DIR", data.path().display().to_string())]);
    let mut roles = RoleProcesses::start_binary(&old, &deployment, 2).await;
    let mut second_projector = Process::start_other(&old, &["projector"], &deployment.environment);
    second_projector.ready().await;

    let doors = roles.api_client("journey");
    doors.schedule(20_000, 200).await;
    let load = VisitorLoad::start(&doors, 8, 20_000);
    let sale_goes_on = async || {
        load.wait_for_progress(100, PROGRESS_TIMEOUT).await;
        doors.caught_up(&Visitor::new().join(&doors).await.as_of()).await;
    };
    sale_goes_on().await;

    for program in [binary(), &old, binary()] {
        for step in ["migrate", "snapshot"] {
            let mut task = Process::start_other(program, &[step], &deployment.environment);
            assert_eq!(task.exited().await, Some(0), "{}", task.output());
        }
        sale_goes_on().await;

        let mut processes = vec![&mut roles.projector, &mut second_projector, &mut roles.query];
        processes.extend(&mut roles.commands);
        if program == old {
            processes.reverse();
        }
        for process in processes {
            process.replace_with(program).await;
            process.ready().await;
            sale_goes_on().await;
        }
    }

    let acknowledged = load.stop().await;
    roles.assert_nothing_lost(&doors, &acknowledged).await;
    succeeds(&["audit", "check", "--log", "kafka"], &deployment.environment).await;
    println!("{} acknowledged, none lost: {:?}", acknowledged.len(), doors.stats());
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

fn extra_showing() -> Value {
    json!({"title": "Extra", "starts_at": "2030-01-02T20:00:00Z", "plan": "hall"})
}

/// Release 0.9.0 checks no halls, so the partitions of this build take no hall time while it runs.
async fn assert_hall_time_is_refused(roles: &RoleProcesses, deployment: &Deployment) {
    let owners = latest_takeovers(roles, deployment).await;
    let openings = opening_per_partition(roles, deployment, "sale").into_iter().zip(owners);

    for (api, owner) in openings.filter(|(_, owner)| owner.version != PREVIOUS_VERSION) {
        let showing = Some(extra_showing());
        let refused =
            api.once(&owner.address, Method::PUT, "/showings/extra", OPERATOR_KEY, showing).await.unwrap();
        assert_eq!(refused.status, 503, "{refused:?}");
        assert_eq!(refused.body["type"], "urn:usher:problem:older-instances");
    }
}

/// With a sale in every partition, old and new instances forward every kind of visitor command to each other.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs the binary of the previous release"]
async fn command_instances_of_both_releases_sell_side_by_side() {
    let _permit = machine::exclusive_permit().await;
    let old = previous_binary();
    let deployment = Deployment::with_empty_database().await;
    let mut roles = RoleProcesses::start_binary(&old, &deployment, 2).await;
    let sale = Sale::start(&roles, &deployment).await;
    add_venue(&roles, &deployment).await;
    sale.wait_for_bookings(2).await;

    succeeds(&["migrate"], &deployment.environment).await;
    roles.projector.replace_with(binary()).await;
    roles.projector.ready().await;
    let new_version = env!("CARGO_PKG_VERSION");
    let mut versions = [PREVIOUS_VERSION; 2];
    for (program, version) in [(binary(), new_version), (&old, PREVIOUS_VERSION), (binary(), new_version)] {
        for at in 0..2 {
            sale.route_to([&roles.commands[1 - at]]);
            roles.commands[at].replace_with(program).await;
            roles.commands[at].ready().await;
            sale.route_to(&roles.commands);
            versions[at] = version;
            // Partitions move one at a time. Until the last has, a request may be forwarded to the other release.
            until("each instance to own half of the partitions", async || {
                let owners = latest_takeovers(&roles, &deployment).await;
                roles.commands.iter().zip(versions).all(|(process, version)| {
                    let own = owners.iter().filter(|it| it.address == process.url() && it.version == version);
                    own.count() * 2 == owners.len()
                })
            })
            .await;
            if versions.contains(&PREVIOUS_VERSION) {
                assert_hall_time_is_refused(&roles, &deployment).await;
            }

            // Wait for three bookings: one was already in progress, and the next two send every kind of
            // command to both instances.
            sale.wait_for_bookings(3).await;
            for output in roles.commands.iter().map(Process::output) {
                assert!(!output.contains("takes no batches"), "{versions:?}: {output}");
            }
        }
    }
    roles.query.replace_with(binary()).await;
    roles.query.ready().await;
    for api in opening_per_partition(&roles, &deployment, "sale") {
        let added = api.command(Method::PUT, "/showings/extra", OPERATOR_KEY, Some(extra_showing())).await;
        assert_eq!(added.status, 201, "the refused request must succeed after the upgrade: {added:?}");
    }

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
