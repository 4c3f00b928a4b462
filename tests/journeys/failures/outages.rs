//! Servers that are down at startup or later: the roles report it clearly and recover.

use std::sync::OnceLock;
use std::time::{Duration, Instant};

use reqwest::Method;
use serde_json::json;
use tokio::sync::Mutex;
use usher_projector::queue::QueueReader;
use usher_projector::queue::redis::{self, RedisQueues};
use usher_testing::{ApiClient, Process, Stack, Visitor, Wait, succeeds};

use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::{Deployment, SharedFixture};
use crate::support::shop::WebhookReceiver;

/// How long a role may take to detect an outage or a recovery.
const DETECTION_TIMEOUT: Duration = Duration::from_secs(120);

/// The servers that these tests stop, one test at a time.
static SHARED_SERVERS: SharedFixture<Stack> = SharedFixture::new();
static SHARED_SERVERS_LOCK: Mutex<()> = Mutex::const_new(());

/// Starts the servers, including any that a failed test left stopped.
fn ensure_running(shared: &OnceLock<Stack>) -> &Stack {
    let stack = shared.get_or_init(|| Stack::up(1));
    stack.call(&["up"]);
    stack
}

/// Waits until the process's readiness reports `part` as healthy or unhealthy, as given.
pub(crate) async fn wait_for_component_health(process: &Process, part: &str, healthy: bool) {
    let check = async || {
        let ready = process.readiness().await;
        let state =
            ready.as_ref().map(|ready| ready["parts"][part].is_null() && ready["parts"].get(part).is_some());
        if state == Some(healthy) { Ok(()) } else { Err(ready) }
    };
    Wait::up_to(DETECTION_TIMEOUT)
        .every_ms(100)
        .until(&format!("{part} to report healthy = {healthy}"), check)
        .await;
}

/// Waits until the process's readiness reports an error for `part`, and returns it.
pub(crate) async fn wait_for_component_error(process: &Process, part: &str) -> String {
    let check = async || {
        let ready = process.readiness().await;
        ready.as_ref().and_then(|ready| ready["parts"][part].as_str()).map(str::to_owned).ok_or(ready)
    };
    Wait::up_to(DETECTION_TIMEOUT).every_ms(100).until(&format!("a problem with {part}"), check).await
}

#[tokio::test]
async fn roles_report_each_server_outage_and_recover_after_it() {
    let shared = SHARED_SERVERS.handle();
    let _stack_guard = SHARED_SERVERS_LOCK.lock().await;
    let _permit = machine::light_permit().await;
    let stack = ensure_running(&shared);
    let deployment = Deployment::on_servers(&stack.addresses()).await;
    let roles = RoleProcesses::start(&deployment, 1).await;
    let client = roles.api_client("journey");
    client.schedule(40, 10).await;

    stack.call(&["service", "stop", "redis"]);
    wait_for_component_health(&roles.query, "redis", false).await;
    wait_for_component_health(&roles.projector, "redis", false).await;
    let away = client.query("", "").await;
    assert_eq!((away.status, &away.body["type"]), (503, &"urn:usher:problem:view-unavailable".into()));
    let joined = Visitor::new().join(&client).await;
    assert_eq!(joined.status, 201, "joins must succeed while Redis is down");
    stack.call(&["service", "start", "redis"]);
    wait_for_component_health(&roles.query, "redis", true).await;

    stack.call(&["service", "stop", "postgres"]);
    wait_for_component_health(&roles.projector, "postgres", false).await;
    wait_for_component_health(&roles.query, "postgres", false).await;
    let mut new_command = Process::start(&["command"], &deployment.environment);
    let unchecked = wait_for_component_error(&new_command, "records").await;
    assert!(unchecked.starts_with("cannot check whether Kafka has lost records"), "{unchecked}");
    assert_eq!(new_command.readiness().await.unwrap()["ready"], false);
    assert_eq!(Visitor::new().join(&client).await.status, 201, "the running instance must keep selling");
    stack.call(&["service", "start", "postgres"]);
    wait_for_component_health(&new_command, "records", true).await;
    new_command.stop().await;
    wait_for_component_health(&roles.query, "postgres", true).await;
    let caught_up = client.query(&format!("?after={}", joined.as_of()), "").await;
    assert_eq!(caught_up.status, 200, "{caught_up:?}: {}", roles.projector.output());

    stack.call(&["service", "kill", "kafka-1"]);
    wait_for_component_health(&roles.commands[0], "kafka", false).await;
    let path = format!("/tickets/{}", Visitor::new().ticket);
    let refused = client.once(&client.commands[0], Method::PUT, &path, "", Some(json!({}))).await.unwrap();
    assert_eq!(refused.status, 503, "{refused:?}");
    assert_eq!(refused.retry_after, refused.body["retry_after_s"].as_u64());
    assert!(refused.body["retry_after_s"].as_u64().is_some_and(|seconds| seconds > 0), "{refused:?}");
    stack.call(&["service", "start", "kafka-1"]);
    wait_for_component_health(&roles.commands[0], "kafka", true).await;
    let visitor = Visitor::new();
    let joined = visitor.join(&client).await;
    assert_eq!(joined.status, 201);
    let started = Instant::now();
    loop {
        let response =
            client.query(&format!("/tickets/{}?after={}", visitor.ticket, joined.as_of()), "").await;
        if response.status == 200 {
            break;
        }
        assert!(started.elapsed() < DETECTION_TIMEOUT, "{response:?}: {}", roles.projector.output());
    }
    for log in [roles.commands[0].output(), new_command.output()] {
        assert!(
            !log.contains("ERROR") && !log.contains("set `kafka."),
            "a restart or a handover is routine: {log}"
        );
    }
    // Each outage is logged once per process, not by every partition or request.
    for (process, part) in
        [(&roles.query, "redis"), (&roles.query, "postgres"), (&roles.commands[0], "kafka")]
    {
        let log = process.output();
        let count_lines =
            |what: &str| log.lines().filter(|line| line.contains(what) && line.contains(part)).count();
        let (away, reached) = (count_lines("cannot be reached; retrying"), count_lines("is reachable part"));
        // On a loaded machine, a slow response may be logged as an extra outage.
        assert!((1..=3).contains(&away) && (2..=4).contains(&reached), "{part}: {log}");
    }
    for process in roles.commands.iter().chain([&roles.projector, &roles.query]) {
        let log = process.output();
        let warnings = log.lines().filter(|line| line.contains(" WARN ") || line.contains(" ERROR ")).count();
        assert!(warnings < 40, "three outages logged too many warnings ({warnings}): {log}");
    }
}

#[tokio::test]
async fn roles_that_start_before_their_servers_wait_for_them() {
    let shared = SHARED_SERVERS.handle();
    let _stack_guard = SHARED_SERVERS_LOCK.lock().await;
    let _permit = machine::light_permit().await;
    let stack = ensure_running(&shared);
    let deployment = Deployment::on_servers(&stack.addresses()).await;
    for server in ["redis", "postgres"] {
        stack.call(&["service", "stop", server]);
    }
    stack.call(&["service", "kill", "kafka-1"]);
    let start = |role: &str| Process::start(&[role], &deployment.environment);
    let (command, projector, query) = (start("command"), start("projector"), start("query"));
    wait_for_component_health(&command, "kafka", false).await;
    wait_for_component_health(&projector, "redis", false).await;
    wait_for_component_health(&query, "postgres", false).await;
    let client = ApiClient::new(vec![command.url()], query.url(), "journey");
    let path = format!("/tickets/{}", Visitor::new().ticket);
    let early = client.once(&command.url(), Method::PUT, &path, "", Some(json!({}))).await.unwrap();
    assert_eq!(early.status, 503, "{early:?}");
    assert!(early.retry_after.is_some_and(|seconds| seconds > 0), "{early:?}");
    for server in ["redis", "postgres", "kafka-1"] {
        stack.call(&["service", "start", server]);
    }
    succeeds(&["migrate"], &deployment.environment).await;
    for process in [&command, &projector, &query] {
        process.ready().await;
    }
}

#[tokio::test]
async fn queue_view_is_projected_while_the_webhook_database_is_down() {
    let _permit = machine::light_permit().await;
    let (stack, shop) = (Stack::postgres(), WebhookReceiver::start().await);
    let mut deployment = Deployment::on_servers(&stack.addresses()).await;
    deployment.environment.push(shop.receiver_setting());
    succeeds(&["migrate"], &deployment.environment).await;
    let start = |role: &str| Process::start(&[role], &deployment.environment);
    let command = start("command");
    command.ready().await;
    stack.call(&["service", "stop", "postgres"]);
    let projector = start("projector");
    let client = redis::client(deployment.setting("USHER_REDIS__URL")).unwrap();
    let views = RedisQueues::new(client, deployment.setting("USHER_REDIS__PREFIX")).unwrap();
    // Every partition starts with its owner's takeover record, so its position must advance.
    let projected = async || views.reached(0).await.unwrap().position > 0;
    Wait::up_to(DETECTION_TIMEOUT).until("the first projected record", projected).await;
    wait_for_component_health(&projector, "postgres", false).await;
    stack.call(&["service", "start", "postgres"]);
    projector.ready().await;
}
