//! One request id finds a failed command in the log of every instance that handled it.

use std::collections::BTreeSet;

use futures::future::join_all;
use serde_json::{Value, json};
use usher_testing::{LONG_LOBBY_S, OPERATOR_KEY, Process, Visitor, until};
use uuid::Uuid;

use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::sale::latest_takeovers;
use crate::support::servers::Deployment;

const VISITOR_ADDRESS: &str = "203.0.113.77";

fn lines_with(process: &Process, field: &str, value: &str) -> Vec<Value> {
    let output = process.output();
    // The last line may be incomplete.
    let lines = output.split_inclusive('\n').filter(|line| line.ends_with('\n'));
    lines
        .map(|line| serde_json::from_str::<Value>(line).unwrap())
        .filter(|line| line[field] == value)
        .collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_request_id_finds_a_failed_forwarded_hold_in_the_logs_of_both_instances() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await;
    deployment.configure(&[
        ("USHER_TRACE__FORMAT", "json".to_owned()),
        ("USHER_TRACE__FILTER", "warn,usher_command::writer::partition=debug".to_owned()),
    ]);
    let roles = RoleProcesses::start(&deployment, 2).await;
    until("both instances to own partitions", async || {
        let takeovers = latest_takeovers(&roles, &deployment).await;
        let owned_by = |command: &Process| takeovers.iter().filter(|it| it.address == command.url()).count();
        roles.commands.iter().all(|command| owned_by(command) == takeovers.len() / 2)
    })
    .await;
    let api = roles.api_client("concert").behind_proxy(VISITOR_ADDRESS);
    api.schedule_in(LONG_LOBBY_S, 10, 2).await;
    let winner = Visitor::new();
    let loser = Visitor::new();
    tokio::join!(winner.join(&api), loser.join(&api));
    api.open_now().await;
    tokio::join!(winner.enter(&api), loser.enter(&api));
    assert_eq!(winner.hold(&api, Uuid::new_v4(), &["S1"]).await.body["state"], "live");
    let owner_index = roles.owner_index("concert").await;
    let owner = &roles.commands[owner_index];
    let forwarder = &roles.commands[1 - owner_index];

    let assert_logged = async |(credential, seat, problem): (&str, &str, &str)| {
        let url = format!("{}/v1/openings/concert/holds/{}", forwarder.url(), Uuid::new_v4());
        let body = json!({"showing": "evening", "seats": [seat]});
        let response = api.client.put(url).bearer_auth(credential).json(&body).send().await.unwrap();
        let id = response.headers()["x-request-id"].to_str().unwrap();
        for (instance, forwarded_to) in [(forwarder, Some(owner.url())), (owner, None)] {
            until("the line", async || !lines_with(instance, "request", id).is_empty()).await;
            let lines = lines_with(instance, "request", id);
            let [line] = &lines[..] else { panic!("expected one line for {id}: {}", instance.output()) };
            assert_eq!(
                json!([line["problem"], line["opening"], line["route"], line["owner"]]),
                json!([problem, "concert", "/v1/openings/{opening}/holds/{hold}", forwarded_to])
            );
        }
    };
    // Visitors' holds travel in batches, and an operator's singly.
    let holds = [
        (loser.secret.as_str(), "S1", "seats-taken"),
        (loser.secret.as_str(), "Z9", "unknown-seats"),
        (OPERATOR_KEY, "Z9", "unknown-seats"),
    ];
    join_all(holds.repeat(5).into_iter().map(&assert_logged)).await;

    let logs = owner.output() + &forwarder.output();
    for private in [loser.secret.as_str(), &loser.ticket.to_string(), OPERATOR_KEY, VISITOR_ADDRESS] {
        assert!(!logs.contains(private), "{private}: {logs}");
    }
    let tenures = |message| -> BTreeSet<_> {
        let lines = lines_with(owner, "message", message);
        lines
            .iter()
            .map(|line| (line["partition"].as_u64(), line["tenure"].as_str().unwrap().to_owned()))
            .collect()
    };
    let served = tenures("serving the partition");
    assert!(!served.is_empty() && served.is_subset(&tenures("took the partition over")), "{logs}");

    owner.signal("TERM");
    until("the owner to log its handover", async || {
        !tenures("handed the partition over as planned").is_empty()
    })
    .await;
}
