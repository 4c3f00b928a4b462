//! The documented procedure for skipping a record that cannot be applied.

use std::sync::Arc;

use serde_json::json;
use usher_log::kafka::{KafkaConfig, KafkaLog};
use usher_log::{Log, ReportSink};
use usher_testing::{ApiClient, Visitor, until};
use uuid::Uuid;

use super::TROUBLESHOOTING_DOC;
use super::site::{OperatorShell, shell_blocks};
use crate::support::machine;
use crate::support::servers::Deployment;

/// Appends a hold of a seat that does not exist, and returns its offset.
async fn append_bad_hold(deployment: &Deployment, visitor: &Visitor) -> u64 {
    let config = KafkaConfig {
        topic: deployment.topic.clone(),
        partitions: 1,
        ..KafkaConfig::new(&deployment.brokers)
    };
    let kafka = KafkaLog::new(config).unwrap();
    let offset = kafka.end(0).await.unwrap();
    let mut record = kafka.read(0, offset - 1).next().await.unwrap().remove(0).record;
    let at = record.event().unwrap().at();
    let fields = json!({
        "at": at, "hold": Uuid::new_v4(), "ticket": visitor.ticket, "showing": "evening", "seats": ["Z9"],
        "expires_at": at, "leave_by": at,
    });
    record.key = Some(usher_events::ids::OpeningId::new("gala").unwrap());
    record.value = format!(r#"{{"type":"SeatsHeld","v":1,{}"#, &fields.to_string()[1..]).into();
    record.headers.n += 1;
    record.headers.seq += 1;
    kafka.append(0, vec![record], &(Arc::new(drop) as ReportSink));
    until("the bad record to be appended", async || kafka.end(0).await.unwrap() > offset).await;
    offset
}

#[tokio::test]
async fn sale_continues_after_the_writer_and_projection_skip_a_bad_record() {
    let _permit = machine::light_permit().await;
    let (deployment, visitor) = (Deployment::new().await, Visitor::new());
    let mut site = OperatorShell::for_deployment(&deployment);
    site.run("export USHER_LOG__PARTITIONS=1; usher migrate");
    let roles = site.start_roles().await;
    roles.api_client("gala").schedule(4, 4).await;
    visitor.join(&roles.api_client("gala")).await;
    visitor.enter(&roles.api_client("gala")).await;
    roles.stop().await;
    let offset = append_bad_hold(&deployment, &visitor).await;

    let variables = format!("PROJECTION=booking PARTITION=0 OFFSET={offset} USER=ann");
    let [pass_over] = shell_blocks(TROUBLESHOOTING_DOC, "A record is inconsistent with earlier records");
    let [inspect, resume, skip] = shell_blocks(TROUBLESHOOTING_DOC, "A projection has stopped");
    site.run(&format!("{variables}\n{pass_over}"));
    let [command, _projector, query] =
        ["command", "projector", "query"].map(|role| site.spawn(&format!("usher {role}")));
    for remedy in [resume, skip] {
        let is_stopped = |line: &str| line.contains("booking") && line.contains("Z9");
        until("the projection to stop", async || site.run(&inspect).lines().any(is_stopped)).await;
        site.run(&format!("{variables}\n{remedy}"));
    }
    command.ready().await;
    query.ready().await;
    let (client, hold) = (ApiClient::new(vec![command.url()], query.url(), "gala"), Uuid::new_v4());
    let path = format!("/holds/{hold}?after={}", visitor.hold(&client, hold, &["S1"]).await.as_of());
    until("the hold to reach the booking view", async || {
        client.query(&path, &visitor.secret).await.status == 200
    })
    .await;
}
