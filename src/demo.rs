//! `serve --demo`: a cinema's programme in the sample's halls, with a simulated crowd.

mod programme;

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::Request;
use axum::http::Method;
use serde_json::{Value, json};
use tracing::warn;
use usher_command::http::{CommandState, JoinRateLimits};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_rehearsal::demo::{self, ADMISSIONS_PER_MINUTE, Audience, Client};
use usher_runtime::{RoleError, other_error};
use usher_text::terminal::show;

use crate::sample;
use crate::welcome::Welcome;

/// The prefix of a demo opening's title, which labels it as simulated and distinguishes it from an operator's
/// own `demo`. It comes first because narrow screens truncate titles.
const TITLE_PREFIX: &str = "Simulated sale";
/// More than a week, because the console warns during the last week of a sale that ends before its showings.
const SALE_DURATION_S: u32 = 14 * 24 * 3600;
const MAX_DEMO_OPENINGS: u32 = 1_000;
const SCHEDULE_RETRY_DELAY: Duration = Duration::from_secs(10);

/// Keeps one demo opening on sale and runs its simulated crowd.
pub(crate) struct Demo {
    state: CommandState,
    client: Client,
    audience: Audience,
}

impl Demo {
    pub(crate) fn new(state: &CommandState, queries: Router) -> Self {
        // The crowd uses its own command routes, so that it does not count against real visitors' rate
        // limits.
        let state = CommandState { join_rates: Arc::new(JoinRateLimits::unlimited()), ..state.clone() };
        let (commands, _) = usher_command::http::router(state.clone(), None);
        let client = Client::new(commands.merge(queries));
        Self { state, client, audience: Audience::default() }
    }

    /// Wraps the public `routes` so that a real user's activity wakes the simulated crowd.
    pub(crate) fn track_activity(&self, routes: Router) -> Router {
        let audience = self.audience.clone();
        routes.layer(axum::middleware::map_request(move |request: Request| {
            if is_user_activity(request.method(), request.uri().path()) {
                audience.note_activity();
            }
            std::future::ready(request)
        }))
    }

    /// Returns the demo opening that is still on sale, or else schedules a new one under the first free id.
    pub(crate) async fn find_or_schedule_opening(&self) -> Result<OpeningId, RoleError> {
        for number in 1..=MAX_DEMO_OPENINGS {
            let id = if number == 1 { "demo".to_owned() } else { format!("demo-{number}") };
            let opening = OpeningId::new(&id).map_err(other_error)?;
            let scheduled = sample::schedule_on_free_days("demo", &self.state, &opening, demo_opening).await;
            if scheduled.map_err(|problem| other_error(format!("cannot schedule `{id}`: {problem:?}")))? {
                return Ok(opening);
            }
            let status = self.client.status(&opening).await;
            if status.is_some_and(|status| status.title.starts_with(TITLE_PREFIX) && status.is_on_sale()) {
                return Ok(opening);
            }
        }
        Err(other_error("all ids for demo openings are taken: set another data.dir (--data)"))
    }

    /// Simulates the crowd for `opening`, and starts a new opening whenever the current one ends.
    pub(crate) async fn run(&self, mut opening: OpeningId, welcome: &Welcome) -> Infallible {
        loop {
            show(&welcome.for_demo(&opening));
            demo::play(&self.client, &opening, &self.audience).await;
            opening = loop {
                match self.find_or_schedule_opening().await {
                    Ok(next) => break next,
                    Err(error) => warn!(%error, "the demo has no opening; retrying"),
                }
                tokio::time::sleep(SCHEDULE_RETRY_DELAY).await;
            };
        }
    }
}

/// Whether a request counts as user activity. Page loads and commands do. Polling does not, or a forgotten
/// tab would keep the log growing.
fn is_user_activity(method: &Method, path: &str) -> bool {
    !method.is_safe() || matches!(path, "/" | "/console" | "/console/") || path.starts_with("/openings/")
}

/// Builds the demo's opening: the programme, labelled as simulated, with a queue and a long sale.
fn demo_opening(now: Timestamp, days_later: u32) -> Value {
    let mut body =
        sample::opening(now, SALE_DURATION_S, |closes_at| programme::showings(closes_at, days_later));
    body["title"] = json!(format!("{TITLE_PREFIX}: Lumen Cinemas"));
    body["titles"] = json!({
        "de": "Simulierter Verkauf: Lumen Kinos",
        "es": "Venta simulada: Cines Lumen",
        "ja": "模擬販売：ルーメン・シネマ",
        "ko": "모의 예매: 루멘 시네마",
        "zh": "模拟售票：流明影城",
    });
    body["policy"]["admissions_per_minute"] = json!(ADMISSIONS_PER_MINUTE);
    // The simulated crowd frees seats by cancelling, so the sold-out and waitlist rules are not needed.
    body["policy"]["only_while_seats_last"] = json!(false);
    body["policy"]["return_within_s"] = Value::Null;
    body["policy"]["waitlist_enter_within_s"] = Value::Null;
    body
}
