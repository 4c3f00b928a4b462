//! Server-sent events on separate roles: the query process streams what the projector process applied.

use std::time::Duration;

use serde_json::Value;
use usher_testing::{ApiClient, LONG_LOBBY_S, Visitor};
use uuid::Uuid;

use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

const EVENT_TIMEOUT: Duration = Duration::from_secs(60);

/// A client for server-sent events.
struct SseClient {
    response: reqwest::Response,
    buffer: String,
    last_event_id: String,
    /// The events that arrived during a wait for another. Statuses and seats are read separately, so either may be first.
    skipped: Vec<(String, Value)>,
}

impl SseClient {
    /// Subscribes with the parameters that the visitors' page uses.
    async fn new(client: &ApiClient, last_event_id: Option<&str>) -> Self {
        Self::with_query(client, "showing=evening&compact=true", last_event_id).await
    }

    async fn with_query(client: &ApiClient, query: &str, last_event_id: Option<&str>) -> Self {
        let url = format!("{}/v1/openings/{}/updates?{query}", client.query, client.opening);
        let mut request = reqwest::Client::new().get(url);
        if let Some(last_event_id) = last_event_id {
            request = request.header("last-event-id", last_event_id);
        }
        let response = request.send().await.expect("cannot open the update stream");
        assert_eq!(response.status(), 200);
        Self { response, buffer: String::new(), last_event_id: String::new(), skipped: Vec::new() }
    }

    /// Returns the name and data of the next event.
    async fn next_event(&mut self) -> (String, Value) {
        loop {
            while let Some((event, rest)) = self.buffer.split_once("\n\n") {
                let field = |name| event.lines().find_map(|line| line.strip_prefix(name)).map(str::to_owned);
                let (id, name, data) = (field("id: "), field("event: "), field("data: "));
                self.buffer = rest.to_owned();
                if let (Some(id), Some(name), Some(data)) = (id, name, data) {
                    self.last_event_id = id;
                    return (name, serde_json::from_str(&data).unwrap());
                }
            }
            let chunk = self.response.chunk().await.unwrap();
            self.buffer += std::str::from_utf8(&chunk.expect("the update stream ended early")).unwrap();
        }
    }

    /// Returns the data of the first event named `event_name` that meets `condition`. Fails on an earlier
    /// `reset`.
    async fn wait_for_event(&mut self, event_name: &str, condition: impl Fn(&Value) -> bool) -> Value {
        if let Some(at) = self.skipped.iter().position(|(name, data)| name == event_name && condition(data)) {
            return self.skipped.remove(at).1;
        }

        let waiting = async {
            loop {
                let (name, data) = self.next_event().await;
                if name == event_name && condition(&data) {
                    return data;
                }
                assert_ne!(name, "reset", "the stream was reset before the `{event_name}` event");
                self.skipped.push((name, data));
            }
        };
        tokio::time::timeout(EVENT_TIMEOUT, waiting)
            .await
            .unwrap_or_else(|_| panic!("timed out waiting for a matching `{event_name}` event"))
    }
}

fn has_seat_in_state(state: &str) -> impl Fn(&Value) -> bool {
    move |data| data["seats"].as_array().is_some_and(|seats| seats.iter().any(|seat| seat["state"] == state))
}

#[tokio::test]
async fn updates_stream_across_roles_and_resume_after_a_query_restart() {
    let _permit = machine::light_permit().await;
    let deployment = Deployment::new().await;
    let mut roles = RoleProcesses::start(&deployment, 1).await;
    let client = roles.api_client("journey");
    let scheduled = client.schedule_in(LONG_LOBBY_S, 40, 10).await;
    client.caught_up(&scheduled.as_of()).await;
    let mut listener = SseClient::new(&client, None).await;
    let first = listener.wait_for_event("status", |status| status["state"] == "scheduled").await;
    assert!(
        first["showings"].as_array().is_some_and(Vec::is_empty) && first["showings_version"].is_string(),
        "{first}"
    );
    // Simulate an older client, which does not ask for the compact form of status events.
    let mut older = SseClient::with_query(&client, "showing=evening", None).await;
    listener.wait_for_event("seats", |seats| seats["version"] == 0).await;

    let visitor = Visitor::new();
    visitor.join(&client).await;
    client.open_now().await;
    visitor.enter(&client).await;
    listener.wait_for_event("status", |status| status["inside"] == 1).await;
    let hold = Uuid::new_v4();
    visitor.hold(&client, hold, &["S7"]).await;
    let held = listener.wait_for_event("seats", has_seat_in_state("held")).await;
    assert_eq!((held["since"].as_u64(), held["version"].as_u64()), (Some(0), Some(1)));
    listener.wait_for_event("status", |status| status["seats"]["held"] == 1).await;
    older.wait_for_event("seats", has_seat_in_state("held")).await;
    let status = older.wait_for_event("status", |status| status["seats"]["held"] == 1).await;
    assert_eq!(status["showings"][0]["showing"], "evening");

    roles.query.kill_and_restart();
    roles.query.ready().await;
    let mut listener = SseClient::new(&client, Some(&listener.last_event_id)).await;
    visitor.book(&client, Uuid::new_v4(), hold).await;
    let booked = listener.wait_for_event("seats", has_seat_in_state("booked")).await;
    assert_eq!((booked["since"].as_u64(), booked["version"].as_u64()), (Some(1), Some(2)));
    listener.wait_for_event("status", |status| status["done"] == 1).await;

    roles.query.stop().await;
}
