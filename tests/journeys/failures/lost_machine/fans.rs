//! A queue of visitors whose pages stay open and keep sending heartbeats.

use std::time::Duration;

use reqwest::Method;
use tokio::task::JoinSet;
use usher_testing::{ApiClient, OPERATOR_KEY, Visitor};

const FAN_COUNT: usize = 15;
const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(3);

pub(super) struct Fans {
    api: ApiClient,
    in_order: Vec<Visitor>,
    pages: JoinSet<()>,
}

impl Fans {
    /// Schedules `opening` with room for one visitor, who enters. The others wait.
    pub(super) async fn arrive(api: &ApiClient, opening: &str) -> Self {
        let api = ApiClient { opening: opening.to_owned(), ..api.clone() };
        api.schedule_in(0, 10, 1).await;
        let changed = api.patch("/policy", OPERATOR_KEY, serde_json::json!({"stay_for_s": 3_600})).await;
        assert_eq!(changed.status, 200, "{changed:?}");
        let in_order: Vec<_> = std::iter::repeat_with(Visitor::new).take(FAN_COUNT).collect();
        let mut pages = JoinSet::new();
        for fan in &in_order {
            fan.join(&api).await;
            pages.spawn(send_heartbeats(
                api.clone(),
                format!("/tickets/{}/presence", fan.ticket),
                fan.secret.clone(),
            ));
        }
        in_order[0].enter(&api).await;
        Self { api, in_order, pages }
    }

    /// Lets them through one by one. Somebody who had jumped the queue would block it.
    pub(super) async fn finish(self) {
        for fan in &self.in_order {
            let entered = fan.enter(&self.api).await;
            assert!(entered.status < 300, "{entered:?}");
            self.api
                .command(Method::DELETE, &format!("/tickets/{}/entry", fan.ticket), &fan.secret, None)
                .await;
        }
        self.pages.join_all().await;
    }
}

async fn send_heartbeats(api: ApiClient, path: String, secret: String) {
    loop {
        match api.once(&api.commands[0], Method::POST, &path, &secret, None).await {
            Some(response) if response.status == 410 => return,
            Some(response) => {
                assert!(response.status != 404 && response.body["state"] != "away", "{response:?}")
            }
            None => {}
        }
        tokio::time::sleep(HEARTBEAT_INTERVAL).await;
    }
}
