//! Tests the runbook for a topic to which an administrator has added partitions.

use super::RECOVERY_DOC;
use super::site::{OperatorShell, shell_blocks};
use crate::failures::outages::wait_for_component_error;
use crate::failures::topic::TopicAdmin;
use crate::support::machine;
use crate::support::servers::Deployment;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn after_partitions_are_added_copying_the_log_to_a_new_topic_loses_no_sale() {
    let _permit = machine::heavy_permit().await;
    let [move_log] = shell_blocks(RECOVERY_DOC, "Partitions were added");
    let deployment = Deployment::new().await;
    let mut site = OperatorShell::for_deployment(&deployment);
    site.run("usher migrate");
    let roles = site.start_roles().await;
    TopicAdmin::new(&deployment).increase_partitions_to(20).await;
    let problem = wait_for_component_error(roles.command_process(), "topic").await;
    assert!(problem.contains("usher log copy"), "{problem}");
    site.verify_earlier_sales_and_sell(&roles).await;
    roles.stop().await;
    site.assert_refuses("usher migrate", "Partitions were added");

    assert!(!site.run(&move_log).contains("sales are paused"));
    let roles = site.start_roles().await;
    site.verify_earlier_sales_and_sell(&roles).await;
}
