//! Starting and stopping `command` instances does not stop a sale, however long their replays take.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use futures::future::join_all;
use rdkafka::ClientConfig;
use rdkafka::consumer::{BaseConsumer, Consumer};
use reqwest::Method;
use usher_testing::{OPERATOR_KEY, Process, Visitor, until};

use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::sale::{Sale, fill_lobbies, latest_takeovers};
use crate::support::servers::Deployment;

const MAX_COMMAND_LATENCY: Duration = Duration::from_secs(2);
/// An upper bound on the time that the consumer group takes to assign partitions to a new member.
const MAX_REBALANCE_DURATION: Duration = Duration::from_secs(5);

/// Starts a `command` instance whose replay is slow, as with a long log: it reads about 2 kB of each
/// partition every `fetch_ms` milliseconds.
fn start_slow_reader(deployment: &Deployment, fetch_ms: u32) -> Process {
    let options = format!(
        r#"{{"fetch.message.max.bytes" = 2000, "fetch.min.bytes" = 1000000, "fetch.wait.max.ms" = {fetch_ms}}}"#
    );
    let mut deployment = deployment.clone();
    deployment.configure(&[("USHER_KAFKA__OPTIONS", options)]);
    Process::start(&["command"], &deployment.environment)
}

async fn owning_instances(roles: &RoleProcesses, deployment: &Deployment) -> BTreeSet<String> {
    latest_takeovers(roles, deployment).await.into_iter().map(|takeover| takeover.address).collect()
}

/// Waits until the partitions belong to `roles.commands`, and each of them has some.
async fn wait_until_partitions_balanced(roles: &RoleProcesses, deployment: &Deployment) {
    let instances: BTreeSet<String> = roles.commands.iter().map(Process::url).collect();
    until("every instance to own a partition", async || {
        owning_instances(roles, deployment).await == instances
    })
    .await;
}

fn consumer_group_size(deployment: &Deployment) -> usize {
    let client: BaseConsumer =
        ClientConfig::new().set("bootstrap.servers", &deployment.brokers).create().unwrap();
    let group = Some(deployment.setting("USHER_KAFKA__GROUP"));
    client.fetch_group_list(group, Duration::from_secs(60)).unwrap().groups()[0].members().len()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replaying_instance_takes_no_partition_and_delays_no_sale_or_event_format_upgrade() {
    let _permit = machine::light_permit().await;
    let deployment = Deployment::new().await;
    let roles = RoleProcesses::start(&deployment, 1).await;
    let lobbies = fill_lobbies(&roles, &deployment, 100).await;
    let replaying = start_slow_reader(&deployment, 4_000);
    until("the instance to listen", async || replaying.readiness().await.is_some()).await;

    let begun = Instant::now();
    while begun.elapsed() < MAX_REBALANCE_DURATION {
        for (doors, _) in &lobbies {
            let ticket = format!("/tickets/{}", Visitor::new().ticket);
            // Removing a ticket needs event format 3. The join and the removal must succeed without a retry.
            for (method, path, key, status) in [
                (Method::PUT, ticket.clone(), "", 201),
                (Method::DELETE, format!("{ticket}?reason=script"), OPERATOR_KEY, 200),
            ] {
                let response = doors.once(&doors.commands[0], method, &path, key, None).await.unwrap();
                assert_eq!(response.status, status, "{response:?}");
            }
        }
    }
    assert_eq!(consumer_group_size(&deployment), 1);
    assert_eq!(owning_instances(&roles, &deployment).await, [roles.commands[0].url()].into());
    assert_eq!(
        replaying.readiness().await.unwrap()["ready"],
        false,
        "the instance's replay must outlast the test"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_instance_is_ready_even_if_no_partition_is_left_for_it() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await;
    deployment.configure(&[("USHER_LOG__PARTITIONS", "1".to_owned())]);
    let roles = RoleProcesses::start(&deployment, 2).await;
    assert_eq!((consumer_group_size(&deployment), owning_instances(&roles, &deployment).await.len()), (2, 1));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: runs six instances with slow replays"]
async fn scaling_from_two_to_six_to_two_instances_delays_no_command_and_costs_nobody_a_turn() {
    let _permit = machine::exclusive_permit().await;
    let mut deployment = Deployment::new().await;
    deployment.configure(&[("USHER_LOG__PARTITIONS", "12".to_owned())]);
    let mut roles = RoleProcesses::start(&deployment, 2).await;
    wait_until_partitions_balanced(&roles, &deployment).await;
    // The replay is slow because the log is long. Its readers must stay much faster than the sale, which adds about
    // 15 records a second to each partition, or they never catch up.
    fill_lobbies(&roles, &deployment, 800).await;
    let sale = Sale::start(&roles, &deployment).await;
    sale.wait_for_bookings(2).await;

    // The load balancer uses each new instance as soon as it reports that it is ready.
    let begun = Instant::now();
    let mut starting: Vec<Process> = (0..4).map(|_| start_slow_reader(&deployment, 50)).collect();
    until("the new instances to be ready", async || {
        for instance in std::mem::take(&mut starting) {
            if instance.readiness().await.is_some_and(|readiness| readiness["ready"] == true) {
                assert!(begun.elapsed() > MAX_REBALANCE_DURATION, "the replay is too fast to prove anything");
                roles.commands.push(instance);
                sale.route_to(&roles.commands);
            } else {
                starting.push(instance);
            }
        }
        starting.is_empty()
    })
    .await;
    println!("the new instances were ready after {:.1?}", begun.elapsed());
    wait_until_partitions_balanced(&roles, &deployment).await;
    sale.wait_for_bookings(3).await;

    // Stop four instances at once, including the original two, so that every partition has changed owner by
    // the end.
    let mut stopping: Vec<Process> = roles.commands.drain(..4).collect();
    sale.route_to(&roles.commands);
    join_all(stopping.iter_mut().map(Process::stop)).await;
    wait_until_partitions_balanced(&roles, &deployment).await;
    sale.wait_for_bookings(2).await;

    let (longest, command) = sale.end(&roles, &deployment).await.slowest_command;
    assert!(longest <= MAX_COMMAND_LATENCY, "{command} was too slow: {longest:.2?}");
}
