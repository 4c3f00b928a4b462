//! Commands that a release accepted, which a client retries after the upgrade.
//!
//! The log stores each command's id and digest. If this build computed another digest, a retry would be refused as
//! `id-reused`, or be decided a second time.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use usher_testing::{ApiClient, OPERATOR_KEY, succeeds};
use uuid::Uuid;

use super::staff::api_request;

#[derive(Serialize, Deserialize)]
struct SentCommand {
    /// The method, and the path relative to the opening's URL.
    route: String,
    key: String,
    idempotency_key: Uuid,
    body: Option<Value>,
    /// Whether it was a payment that the release accepted with the problem `refund-due`.
    is_refund_due: bool,
}

impl SentCommand {
    async fn send(&self, api: &ApiClient) -> (u16, Value) {
        let route = self.route.replacen(' ', &format!(" /v1/openings/{}", api.opening), 1);
        let request = api_request(api, &route, &self.key, self.idempotency_key, self.body.as_ref());
        let response = request.send().await.unwrap();

        (response.status().as_u16(), response.json().await.unwrap())
    }
}

fn is_refund_due(response: &Value) -> bool {
    response["type"] == "urn:usher:problem:refund-due"
}

/// Sends commands to one opening, and keeps them.
pub(super) struct CommandRecorder<'a> {
    pub(super) api: &'a ApiClient,
    commands: Vec<SentCommand>,
}

impl<'a> CommandRecorder<'a> {
    pub(super) fn new(api: &'a ApiClient) -> Self {
        Self { api, commands: Vec::new() }
    }

    /// Sends a `route` like `PUT /holds/ID`, which must be accepted. A `body` of null is omitted.
    pub(super) async fn send(&mut self, route: &str, key: &str, body: Value) -> Value {
        let command = SentCommand {
            route: route.to_owned(),
            key: key.to_owned(),
            idempotency_key: Uuid::new_v4(),
            body: Some(body).filter(|body| !body.is_null()),
            is_refund_due: false,
        };
        let (status, response) = command.send(self.api).await;
        assert!(status < 300 || is_refund_due(&response), "{route}: {response}");

        self.commands.push(SentCommand { is_refund_due: is_refund_due(&response), ..command });
        response
    }

    pub(super) async fn send_as_operator(&mut self, route: &str, body: Value) -> Value {
        self.send(route, OPERATOR_KEY, body).await
    }

    /// No timer of the opening may be due before the year 2099, or its event would be taken for a retry's.
    pub(super) fn finish(self) -> RecordedCommands {
        RecordedCommands { opening: self.api.opening.clone(), commands: self.commands }
    }
}

/// The commands that the released build accepted in one opening.
#[derive(Serialize, Deserialize)]
pub(super) struct RecordedCommands {
    pub(super) opening: String,
    commands: Vec<SentCommand>,
}

impl RecordedCommands {
    /// Sends every command again. `log` is passed to `usher audit`.
    pub(super) async fn assert_retries_change_nothing(
        &self,
        api: &ApiClient,
        log: &str,
        settings: &[(String, String)],
    ) {
        // 0.9.0 recorded a wait for a venue only as a decline, so the first retry starts the wait.
        for command in self.commands.iter().filter(|command| command.route.contains("?away=true")) {
            command.send(api).await;
        }
        let events_before = self.count_events(log, settings).await;

        for command in &self.commands {
            let (status, response) = command.send(api).await;
            let is_recognised = if command.is_refund_due { is_refund_due(&response) } else { status == 200 };
            assert!(is_recognised, "`{}` must be recognised as a retry: {status} {response}", command.route);
        }

        let events_after = self.count_events(log, settings).await;
        assert_eq!(events_after, events_before, "retries must append no event to {}", self.opening);
    }

    async fn count_events(&self, log: &str, settings: &[(String, String)]) -> u64 {
        let file = tempfile::NamedTempFile::new().unwrap();
        let path = file.path().to_str().unwrap();
        succeeds(&["audit", "check", "--log", log, "--opening", &self.opening, "--json", path], settings)
            .await;

        let findings: Value = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
        findings["events"].as_u64().unwrap()
    }
}
