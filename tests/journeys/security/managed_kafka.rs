//! Running on managed Kafka, with ACLs and a message size limit.

use std::path::Path;
use std::process::Command;

use reqwest::Method;
use serde_json::json;
use usher_events::event::{Event, SeatsUnblocked};
use usher_events::ids::{SeatId, ShowingId};
use usher_events::time::Timestamp;
use usher_log::kafka::MIN_MESSAGE_BYTES;
use usher_opening::MAX_MEMBERS;
use usher_testing::{ApiClient, ApiResponse, OPERATOR_KEY, Process, Stack, Visitor, free_port, halls, until};

use crate::failures::outages::{wait_for_component_error, wait_for_component_health};
use crate::scaling::projectors::wait_for_partition_counts;
use crate::support::events::TOPIC_SETTING;
use crate::support::roles::{PARTITIONS, RoleProcesses};
use crate::support::servers::Deployment;
use crate::support::{log, machine};

/// A Kafka access rule: one row of the ACL table in docs/operate/kafka.md.
struct Acl {
    resource_type: &'static str,
    resource_name: &'static str,
    pattern_type: &'static str,
    operations: &'static str,
}

impl Acl {
    fn from_documentation() -> Vec<Self> {
        let (_, section) = include_str!("../../../docs/operate/kafka.md").split_once("## ACLs").unwrap();
        let table = section.lines().skip_while(|line| !line.starts_with('|'));
        let parse = |row: &'static str| {
            let cells: Vec<_> = row.split('|').map(|cell| cell.trim_matches([' ', '`'])).collect();
            Self {
                resource_type: cells[1],
                resource_name: cells[2],
                pattern_type: cells[3],
                operations: cells[4],
            }
        };
        table.take_while(|line| line.starts_with('|')).skip(2).map(parse).collect()
    }

    fn grant(&self, stack: &Stack) {
        let resource = format!("--{}", self.resource_type);
        let mut words = vec!["kafka", "AclCommand", "--add", "--allow-principal", "User:usher"];
        words.extend([&resource, self.resource_name, "--resource-pattern-type", self.pattern_type]);
        words.extend(self.operations.split(", ").flat_map(|operation| ["--operation", operation]));
        stack.call(&words);
    }
}

/// Starts a broker that denies everything by default. Returns it with a deployment that logs in and uses the
/// default topic and group names.
async fn start_deny_by_default_broker() -> (Stack, Deployment) {
    let port = free_port();
    // The broker itself and Kafka's tools use the listener without a login.
    let settings = format!(
        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n\
         super.users=User:ANONYMOUS\n\
         listeners=LOGIN://127.0.0.1:{port}\n\
         listener.security.protocol.map=LOGIN:SASL_PLAINTEXT\n\
         listener.name.login.sasl.enabled.mechanisms=PLAIN\n\
         listener.name.login.plain.sasl.jaas.config=\
         org.apache.kafka.common.security.plain.PlainLoginModule required user_usher=\"a-password\";\n"
    );
    let stack = Stack::with_kafka(&settings, "");
    let mut deployment = Deployment::on_servers(&stack.addresses()).await;
    deployment.environment.retain(|(name, _)| !name.starts_with("USHER_KAFKA__"));
    deployment.configure(&[
        ("USHER_KAFKA__BROKERS", format!("127.0.0.1:{port}")),
        ("USHER_KAFKA__MECHANISM", "PLAIN".to_owned()),
        ("USHER_KAFKA__USERNAME", "usher".to_owned()),
        ("USHER_KAFKA__PASSWORD", "a-password".to_owned()),
    ]);
    (stack, deployment)
}

/// Runs a subcommand to its end; returns its output.
async fn run_expecting_exit_code(deployment: &Deployment, words: &[&str], code: i32) -> String {
    let mut process = Process::start(words, &deployment.environment);
    assert_eq!(process.exited().await, Some(code), "{}", process.output());
    process.output()
}

fn assert_nothing_denied(output: &str) {
    assert!(!output.to_lowercase().contains("authori"), "{output}");
}

async fn assert_join_is_projected(doors: &ApiClient) {
    doors.caught_up(&Visitor::new().join(doors).await.as_of()).await;
}

async fn wait_until_published(projector: &Process) {
    until("an event to be published", async || {
        let metrics = reqwest::get(format!("{}/metrics", projector.url())).await.ok()?.text().await.ok()?;
        metrics.contains("usher_events_published_total").then_some(())
    })
    .await;
}

fn configure_topic(stack: &Stack, topic: &str, setting: &str) {
    stack.call(&["kafka", "ConfigCommand", "--alter", "--topic", topic, "--add-config", setting]);
}

#[tokio::test]
async fn usher_works_with_the_documented_kafka_acls_and_with_those_of_older_releases() {
    let _permit = machine::light_permit().await;
    let (stack, mut deployment) = start_deny_by_default_broker().await;
    let refused = run_expecting_exit_code(&deployment, &["migrate"], 1).await;
    assert!(refused.contains("not authorised for the topic `usher-log`"), "{refused}");

    let is_old = |acl: &Acl| acl.resource_type == "topic" || acl.resource_name == "usher-owners";
    let (old, new): (Vec<_>, Vec<_>) = Acl::from_documentation().into_iter().partition(is_old);
    old.iter().for_each(|acl| acl.grant(&stack));
    let mut roles = RoleProcesses::start(&deployment, 1).await;
    roles.api_client("gala").schedule_in(1_000, 4, 1).await;
    assert_join_is_projected(&roles.api_client("gala")).await;
    let remedy = "allow Read on groups with the prefix `usher-owners-projectors-`";
    until("the remedy to be logged", async || roles.projector.output().contains(remedy)).await;
    roles.commands[0].stop().await;

    new.iter().for_each(|acl| acl.grant(&stack));
    deployment.configure(&[(TOPIC_SETTING, "usher-events".to_owned())]);
    let mut fresh = RoleProcesses::start(&deployment, 1).await;
    wait_for_partition_counts(&[&roles.projector, &fresh.projector], &[2, 2]).await;
    assert_join_is_projected(&fresh.api_client("gala")).await;
    wait_until_published(&fresh.projector).await;
    // A restarted projector needs read access to the public topic, to find where to continue publishing.
    fresh.projector.stop_and_restart().await;
    assert_join_is_projected(&fresh.api_client("gala")).await;
    wait_until_published(&fresh.projector).await;
    assert_nothing_denied(&(fresh.commands[0].output() + &fresh.projector.output()));
    drop((roles, fresh));

    let dir = tempfile::tempdir().unwrap();
    let backup = dir.path().join("backup").display().to_string();
    assert_nothing_denied(
        &run_expecting_exit_code(&deployment, &["log", "copy", "--from", "kafka", "--to", &backup], 0).await,
    );
    stack.call(&["kafka", "TopicCommand", "--delete", "--topic", "usher-log"]);
    assert_nothing_denied(
        &run_expecting_exit_code(&deployment, &["log", "copy", "--from", &backup, "--to", "kafka"], 0).await,
    );
    assert_nothing_denied(&run_expecting_exit_code(&deployment, &["audit", "check"], 0).await);
    configure_topic(&stack, "usher-log", "retention.ms=604800000");
    assert_nothing_denied(&run_expecting_exit_code(&deployment, &["migrate", "--repair"], 0).await);
}

/// Starts a broker that refuses a `max.message.bytes` above 8 MiB. Compiles the Java class that enforces this
/// in `dir`.
fn broker_limited_to_8_mib(dir: &Path) -> Stack {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let installed = std::fs::read_dir(root.join("compose/.stack")).unwrap();
    let folders = installed.map(|entry| entry.unwrap().path()).filter(|path| path.is_dir());
    let libraries = folders.filter(|path| path.to_str().unwrap().contains("kafka-libs-")).max().unwrap();
    let class_path = format!("{}/*", libraries.display());
    let source = root.join("tests/journeys/security/MessageLimitPolicy.java");
    std::fs::write(dir.join("manifest"), "Premain-Class: MessageLimitPolicy\n").unwrap();
    // Debian's Java runtime includes the compiler and the jar tool, but no `javac` or `jar` command.
    let compile =
        ["-cp", &class_path, "com.sun.tools.javac.Main", "-proc:none", "-d", ".", source.to_str().unwrap()];
    let pack = ["sun.tools.jar.Main", "cfm", "policy.jar", "manifest", "MessageLimitPolicy.class"];
    for words in [&compile[..], &pack] {
        assert!(Command::new("java").args(words).current_dir(dir).status().unwrap().success(), "{words:?}");
    }
    let settings = "create.topic.policy.class.name=MessageLimitPolicy\nalter.config.policy.class.name=MessageLimitPolicy\n";
    Stack::with_java_options(settings, &format!("-javaagent:{}/policy.jar", dir.display()))
}

/// Uploads a seating plan with `rows` rows of a little over 16 KB each.
async fn add_plan(doors: &ApiClient, name: &str, rows: usize) -> ApiResponse {
    let seats: Vec<_> = (0..rows * 21).map(|n| format!("{n:05}{}", "🎫".repeat(185))).collect();
    let plan = halls::one_category("All", &seats, 21);
    doors.command(Method::PUT, &format!("/plans/{name}"), OPERATOR_KEY, Some(json!({"seating": plan}))).await
}

#[tokio::test]
#[ignore = "trial: beside other tests, a debug build cannot parse 9 MB within the request timeout"]
async fn a_plan_over_the_topics_limit_gets_413_and_changes_nothing() {
    let _permit = machine::exclusive_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let stack = broker_limited_to_8_mib(dir.path());
    let deployment = Deployment::on_servers(&stack.addresses()).await;
    let roles = RoleProcesses::start(&deployment, 1).await;
    let doors = roles.api_client("gala");
    doors.schedule_in(1_000, 4, 1).await;
    let takeovers = async || {
        let events = log::valid_events(&log::read_all(&roles.log, PARTITIONS).await);
        events.iter().filter(|event| matches!(event, Event::WriterClaimed(_))).count()
    };
    let before = takeovers().await;
    assert!(before > 0);

    let refused = add_plan(&doors, "arena", 550).await;
    assert_eq!((refused.status, &refused.body["max_bytes"]), (413, &json!(8_372_224)), "{refused:?}");
    assert!(refused.body["detail"].as_str().unwrap().contains("max.message.bytes"), "{refused:?}");
    assert_eq!(add_plan(&doors, "arena", 1).await.status, 201, "a refused plan must not use up its name");

    // The running roles notice when the topic's message size limit is lowered, and raised again.
    configure_topic(&stack, &deployment.topic, "max.message.bytes=1000000");
    assert!(
        wait_for_component_error(&roles.commands[0], "topic").await.contains("expected at least 4194304")
    );
    assert_eq!(add_plan(&doors, "stadium", 70).await.status, 413);
    run_expecting_exit_code(&deployment, &["migrate", "--repair"], 0).await;
    wait_for_component_health(&roles.commands[0], "topic", true).await;
    assert_eq!(add_plan(&doors, "stadium", 70).await.status, 201);
    assert_join_is_projected(&doors).await;
    assert_eq!(takeovers().await, before, "an oversized record must not cause a takeover");
}

/// An event caused by a timer lists a bounded number of items, and no item is larger than a seat id.
#[test]
fn the_largest_timer_event_fits_the_minimum_kafka_message_size() {
    let longest = (1..10_000).map_while(|length| SeatId::new(&"🎫".repeat(length)).ok()).last().unwrap();
    let showing = ShowingId::new(&"s".repeat(64)).unwrap();
    let event =
        SeatsUnblocked { at: Timestamp::now(), showing, seats: vec![longest; MAX_MEMBERS], by_hand: false };
    let bytes = serde_json::to_vec(&Event::from(event)).unwrap().len();
    assert!(bytes < MIN_MESSAGE_BYTES * 9 / 10, "{bytes}");
}
