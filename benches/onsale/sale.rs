//! Schedules an opening for a benchmark, generates visitor traffic for it, and checks that no command was
//! lost.

use std::time::{Duration, Instant};

use reqwest::RequestBuilder;
use serde_json::{Value, json};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::partition::partition_of;
use usher_rehearsal::load::{Load, LoadResult, RequestKind};
use usher_testing::OPERATOR_KEY;
use uuid::Uuid;

use super::deployment::{DEFAULT_WAIT, Deployment, new_ticket_path};
use super::figures::timings_of_kind;
use super::size_from_env;
use crate::shared::servers::{block_on, seating_plan, ticket_count};

pub(super) const DISTANT_OPENING_DELAY: Duration = Duration::from_secs(86_400);
const SHOWING_COUNT: usize = 16;
const SEATS_PER_SHOWING: usize = 1_000;

pub(super) struct Sale {
    pub(super) opening_id: OpeningId,
    pub(super) partition: u32,
    pub(super) opens_at: Instant,
}

fn showing_ids() -> impl Iterator<Item = String> {
    (0..SHOWING_COUNT).map(|index| format!("showing-{index}"))
}

/// Number of joins in a stampede, a burst in which all joins are due at once.
pub(super) fn stampede_size() -> u32 {
    size_from_env("USHER_BENCH_JOINS", 80_000)
}

/// Runs the simulated visitors of `load` on the current thread. Fails unless each gets a queue ticket.
pub(super) fn send_load(load: &Load) -> LoadResult {
    let observed = block_on(load.run()).unwrap();
    let joined = timings_of_kind(&observed, RequestKind::Join)
        .filter(|join| matches!(join.status, Some(200 | 201)))
        .count();
    assert_eq!(joined, load.visitors as usize, "some joins were refused or got no response");
    observed
}

/// Sends an unmeasured burst of joins to warm up the connection pools and the broker's JIT compiler, which
/// takes a fifth of both cores during a broker's first bursts.
pub(super) fn warm_up(deployment: &Deployment) {
    let sale = Sale::schedule(deployment, DISTANT_OPENING_DELAY, json!({}));
    send_load(&sale.join_load(deployment, stampede_size()));
    sale.wait_for_views(deployment);
}

impl Sale {
    /// Schedules an opening in which visitors book without payment. `policy` holds further overrides of the
    /// default policy.
    pub(super) fn schedule(deployment: &Deployment, opens_in: Duration, mut policy: Value) -> Self {
        let id = OpeningId::new(&format!("sale-{}", Uuid::new_v4().simple())).unwrap();
        let opens = Instant::now() + opens_in;
        let opens_at = Timestamp::now() + opens_in;
        let closes_at = opens_at + DISTANT_OPENING_DELAY;
        let mut hall = seating_plan(SEATS_PER_SHOWING);
        hall["name"] = id.as_str().into();
        let showings = (0..).zip(showing_ids()).map(|(hour, id)| {
            json!({"showing": id, "title": id, "starts_at": closes_at.plus_s(hour * 3_600).to_string(), "plan": "hall"})
        });

        policy["payment"] = "none".into();
        // The scenarios admit more visitors than there are seats.
        policy["only_while_seats_last"] = false.into();
        let body = json!({
            "title": "The premiere", "opens_at": opens_at.to_string(), "closes_at": closes_at.to_string(), "policy": policy,
            "plans": {"hall": hall}, "showings": Vec::from_iter(showings),
        });
        let control = &deployment.control_client;
        let url = format!("{}/v1/openings/{id}", deployment.commands[0].url());
        let scheduled = control.send(control.client.put(url).bearer_auth(OPERATOR_KEY).json(&body));
        let sale = Self {
            partition: partition_of(&id, deployment.namespace.partitions),
            opening_id: id,
            opens_at: opens,
        };
        control.send(sale.query_request(deployment, &after_query_string(&scheduled)));
        if opens_in.is_zero() {
            DEFAULT_WAIT.until_blocking("the opening to open", || {
                control.send(sale.query_request(deployment, ""))["state"] == "open"
            });
        }
        sale
    }

    pub(super) fn owner(&self, deployment: &Deployment) -> usize {
        deployment.owner_index(self.partition).expect("the opening's partition has no owner")
    }

    /// Returns a load of visitors who only join, all at once, through all instances.
    pub(super) fn join_load(&self, deployment: &Deployment, visitors: u32) -> Load {
        Load {
            opening: self.opening_id.clone(),
            showings: showing_ids().collect(),
            commands: deployment.commands.iter().map(|command| command.url()).collect(),
            query: deployment.query.url(),
            connections: 512,
            visitors,
            arrive_over: Duration::ZERO,
            open_pages: 0,
            choose_within: Duration::from_secs(4),
            linger: Duration::ZERO,
        }
    }

    pub(super) fn query_request(&self, deployment: &Deployment, rest: &str) -> RequestBuilder {
        deployment.control_client.client.get(format!(
            "{}/v1/openings/{}{rest}",
            deployment.query.url(),
            self.opening_id
        ))
    }

    pub(super) fn join_request(&self, deployment: &Deployment) -> RequestBuilder {
        deployment
            .control_client
            .client
            .put(deployment.commands[0].url() + &new_ticket_path(&self.opening_id))
    }

    /// Sends one more join and waits until every view has processed it. Returns the join's response.
    pub(super) fn wait_for_views(&self, deployment: &Deployment) -> Value {
        let last = deployment.control_client.send(self.join_request(deployment));
        let end: u64 = last["as_of"].as_str().unwrap().split_once('.').unwrap().1.parse().unwrap();
        DEFAULT_WAIT.until_blocking("the views to catch up", || {
            let lags = deployment
                .control_client
                .send(self.query_request(deployment, "/views").bearer_auth(OPERATOR_KEY));
            let views = lags["views"].as_object().unwrap();
            views.contains_key("history")
                && views.values().all(|view| view["position"].as_u64().unwrap() >= end)
        });
        last
    }

    /// Asserts that the log and the views contain every command that was acknowledged to these loads.
    pub(super) fn assert_nothing_lost(&self, deployment: &Deployment, loads: &[&LoadResult]) {
        let control = &deployment.control_client;
        let after = after_query_string(&self.wait_for_views(deployment));
        let in_view = ticket_count(&control.send(self.query_request(deployment, &after)));
        for observed in loads {
            let verified = async { observed.verify(&deployment.namespace.log(), self.partition).await };
            let in_log = control.runtime.block_on(verified).unwrap();
            assert_eq!(in_view, in_log, "the queue view and the log differ in their number of queue tickets");
            for id in observed.bookings() {
                let booking = self.query_request(deployment, &format!("/bookings/{id}{after}"));
                assert_eq!(control.send(booking.bearer_auth(OPERATOR_KEY))["state"], "booked");
            }
        }
    }
}

/// Returns the `?after=` query string that makes a read wait for the command that produced `response`.
fn after_query_string(response: &Value) -> String {
    format!("?after={}", response["as_of"].as_str().unwrap())
}
