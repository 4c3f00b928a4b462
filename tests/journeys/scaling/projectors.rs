//! Several projectors divide the partitions, and take over from each other.

use std::collections::BTreeSet;

use serde_json::Value;
use usher_events::ids::OpeningId;
use usher_log::partition::partition_of;
use usher_testing::{ApiClient, OPERATOR_KEY, Process, Visitor, until};

use crate::support::machine;
use crate::support::roles::{PARTITIONS, RoleProcesses};
use crate::support::servers::Deployment;

/// Returns the sum of all series of the metric `name`, or `None` if the process reports none.
async fn metric_sum(process: &Process, name: &str) -> Option<u32> {
    let text = reqwest::get(format!("{}/metrics", process.url())).await.ok()?.text().await.ok()?;
    let series = text.lines().filter(|line| line.starts_with(name));
    series.map(|line| line.rsplit(' ').next().unwrap().parse::<u32>().unwrap()).reduce(|a, b| a + b)
}

/// Waits until the projectors have these numbers of partitions, in ascending order.
pub(crate) async fn wait_for_partition_counts(projectors: &[&Process], expected: &[u32]) {
    until(&format!("the projectors' partition counts to be {expected:?}"), async || {
        let mut counts = Vec::new();
        for projector in projectors {
            counts.extend(metric_sum(projector, "usher_projector_partitions").await);
        }
        counts.sort_unstable();
        counts == expected
    })
    .await;
}

/// Schedules one opening in each partition.
async fn schedule_opening_per_partition(roles: &RoleProcesses) -> Vec<ApiClient> {
    let mut openings = Vec::new();
    for partition in 0..PARTITIONS {
        let mut names = (0..1_000).map(|n| format!("opening-{n}"));
        let name = names.find(|name| partition_of(&OpeningId::new(name).unwrap(), PARTITIONS) == partition);
        let doors = roles.api_client(&name.unwrap());
        doors.schedule_in(1_000, 4, 1).await;
        openings.push(doors);
    }
    openings
}

/// Asserts that a new join reaches every view of each opening, according to `/views`.
async fn assert_joins_are_projected(openings: &[ApiClient]) {
    for doors in openings {
        let as_of = Visitor::new().join(doors).await.as_of();
        let position: u64 = as_of.split_once('.').unwrap().1.parse().unwrap();
        // The writer may append a record of its own after the join, so a view can be further than that.
        let has_join = |view: &Value| view["position"].as_u64() >= Some(position) && view["behind"] == 0;

        until(&format!("all views to reach {as_of}"), async || {
            let lag = doors.query("/views", OPERATOR_KEY).await;
            assert!(matches!(lag.status, 200 | 503), "{lag:?}");

            let views = lag.body["views"].as_object();
            views.is_some_and(|views| views.values().all(has_join)).then_some(()).ok_or(lag)
        })
        .await;
    }
}

/// Asserts that only a server can make the projector unready, and not for long. When the machine stalls, a server's
/// check times out, and readiness keeps that result until the next check, although the views have already resumed.
async fn assert_ready_while_servers_respond(projector: &Process) {
    let readiness = projector.readiness().await.unwrap();
    let has_failed_check = ["kafka", "redis", "postgres"].iter().any(|it| readiness["parts"][it].is_string());
    assert!(readiness["ready"] == true || has_failed_check, "{readiness}");

    projector.ready().await;
}

#[tokio::test]
async fn projectors_divide_the_partitions_and_take_over_from_one_that_hangs_or_dies() {
    let _permit = machine::light_permit().await;
    let deployment = Deployment::new().await;
    let mut roles = RoleProcesses::start(&deployment, 1).await;
    let mut other = Process::start(&["projector"], &deployment.environment);
    wait_for_partition_counts(&[&roles.projector, &other], &[2, 2]).await;
    let openings = schedule_opening_per_partition(&roles).await;
    assert_joins_are_projected(&openings).await;
    let conflicts = async || {
        let name = "usher_projection_refused_total";
        (metric_sum(&roles.projector, name).await, metric_sum(&other, name).await)
    };
    let before = conflicts().await;
    assert_joins_are_projected(&openings).await;
    assert_eq!(conflicts().await, before, "each record must be applied by only one projector");

    other.signal("STOP");
    assert_joins_are_projected(&openings).await;
    assert_ready_while_servers_respond(&roles.projector).await;
    other.signal("CONT");
    wait_for_partition_counts(&[&roles.projector, &other], &[2, 2]).await;
    assert_joins_are_projected(&openings).await;
    for projector in [&roles.projector, &other] {
        until("the lag to reach 0", async || metric_sum(projector, "usher_projection_lag").await == Some(0))
            .await;
    }

    roles.projector.kill();
    assert_joins_are_projected(&openings).await;
    other.stop().await;
}

#[tokio::test]
async fn a_spare_projector_is_ready_and_projectors_with_other_stores_form_their_own_group() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await;
    deployment.configure(&[("USHER_LOG__PARTITIONS", "1".to_owned())]);
    let roles = RoleProcesses::start(&deployment, 1).await;
    let mut rebuild = deployment.clone();
    rebuild
        .configure(&[("USHER_REDIS__PREFIX", format!("{}-new", deployment.setting("USHER_REDIS__PREFIX")))]);
    let start = |deployment: &Deployment| Process::start(&["projector"], &deployment.environment);
    let (spare, rebuilding) = (start(&deployment), [start(&rebuild), start(&rebuild)]);
    wait_for_partition_counts(&[&roles.projector, &spare, &rebuilding[0], &rebuilding[1]], &[0, 0, 1, 1])
        .await;
    for pair in [[&roles.projector, &spare], rebuilding.each_ref()] {
        wait_for_partition_counts(&pair, &[0, 1]).await;
        tokio::join!(pair[0].ready(), pair[1].ready());
    }
}

#[tokio::test]
async fn a_projector_that_cannot_write_to_its_store_gives_up_its_partitions() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await;
    let proxy = deployment.route_through_proxy("USHER_POSTGRES__URL");
    let roles = RoleProcesses::start(&deployment, 1).await;
    let url = format!("{}?application_name=unlucky", deployment.setting("USHER_POSTGRES__URL"));
    deployment.configure(&[("USHER_POSTGRES__URL", url)]);
    proxy.stall_on(Some("unlucky"));
    let cut_off = Process::start(&["projector"], &deployment.environment);
    until("the disconnected projector to report a stall", async || {
        cut_off.output().contains("a projection is stalled")
    })
    .await;
    assert_joins_are_projected(&schedule_opening_per_partition(&roles).await).await;

    proxy.stall_on(None);
    proxy.close_stalled();
    wait_for_partition_counts(&[&roles.projector, &cut_off], &[2, 2]).await;
}

/// The inodes of the process's sockets to `broker`.
fn broker_sockets(process: &Process, broker: &str) -> BTreeSet<String> {
    let port = format!(":{:04X}", broker.rsplit(':').next().unwrap().parse::<u16>().unwrap());
    let files = std::fs::read_dir(format!("/proc/{}/fd", process.id())).unwrap();
    let open: BTreeSet<_> =
        files.filter_map(|file| Some(file.ok()?.path().read_link().ok()?.display().to_string())).collect();
    let table = std::fs::read_to_string("/proc/net/tcp").unwrap();
    let rows = table.lines().map(|line| line.split_whitespace().collect::<Vec<_>>());
    let to_broker = rows.filter(|row| row[2].ends_with(&port)).map(|row| format!("socket:[{}]", row[9]));
    to_broker.filter(|socket| open.contains(socket)).collect()
}

#[tokio::test]
async fn a_projector_needs_under_fifty_threads_and_ten_connections() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await;
    // Fix the worker count, because the runtime otherwise starts one per core.
    deployment
        .configure(&[("USHER_LOG__PARTITIONS", "16".to_owned()), ("TOKIO_WORKER_THREADS", "4".to_owned())]);
    let roles = RoleProcesses::start(&deployment, 1).await;
    assert_joins_are_projected(&schedule_opening_per_partition(&roles).await).await;
    until("the projector's threads and broker sockets to be within their limits", async || {
        let threads = std::fs::read_dir(format!("/proc/{}/task", roles.projector.id())).unwrap().count();
        let sockets = broker_sockets(&roles.projector, &deployment.brokers).len();
        let is_within_limits = threads < 50 && (1..10).contains(&sockets);
        is_within_limits.then_some(()).ok_or(format!("{threads} threads and {sockets} sockets"))
    })
    .await;
}
