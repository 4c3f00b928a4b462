//! `serve --demo`: the sample opening with a simulated crowd.

use std::convert::Infallible;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::Request;
use axum::http::Method;
use serde_json::{Value, json};
use tracing::warn;
use usher_backup::inventory::OPERATOR_HASH_FILE;
use usher_command::http::{CommandState, JoinRateLimits, schedule_as};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_rehearsal::demo::{self, ADMISSIONS_PER_MINUTE, Audience, Client};
use usher_runtime::{RoleError, other_error};
use usher_text::terminal::print;

use crate::sample;

/// The prefix of a demo opening's title, which labels it as simulated and distinguishes it from an operator's
/// own `demo`. It comes first because narrow screens truncate titles.
const TITLE_PREFIX: &str = "Simulated sale";
const SALE_DURATION_S: u32 = 30 * 24 * 3600;
const MAX_DEMO_OPENINGS: u32 = 1_000;
const SCHEDULE_RETRY_DELAY: Duration = Duration::from_secs(10);

/// Keeps one demo opening on sale and runs its simulated crowd.
pub(crate) struct Demo {
    state: CommandState,
    client: Client,
    audience: Audience,
    listen_address: SocketAddr,
    data_dir: PathBuf,
}

impl Demo {
    pub(crate) fn new(
        state: &CommandState,
        queries: Router,
        listen_address: SocketAddr,
        data: &Path,
    ) -> Self {
        // The crowd uses its own command routes, so that it does not count against real visitors' rate
        // limits.
        let state = CommandState { join_rates: Arc::new(JoinRateLimits::unlimited()), ..state.clone() };
        let (commands, _) = usher_command::http::router(state.clone(), None);
        let client = Client::new(commands.merge(queries));
        Self { state, client, audience: Audience::default(), listen_address, data_dir: data.to_owned() }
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
        let body = demo_opening(Timestamp::now());
        for number in 1..=MAX_DEMO_OPENINGS {
            let id = if number == 1 { "demo".to_owned() } else { format!("demo-{number}") };
            let opening = OpeningId::new(&id).map_err(other_error)?;
            let scheduled = schedule_as("demo", &self.state, &opening, &body).await;
            if scheduled.map_err(|problem| other_error(format!("cannot schedule `{id}`: {problem:?}")))? {
                return Ok(opening);
            }
            let status = self.client.status(&opening).await;
            if status.is_some_and(|status| status.title.starts_with(TITLE_PREFIX) && status.is_on_sale()) {
                return Ok(opening);
            }
        }
        Err(other_error("all ids for demo openings are taken: set another data.dir (USHER_DATA__DIR)"))
    }

    /// Simulates the crowd for `opening`, and starts a new opening whenever the current one ends.
    pub(crate) async fn run(&self, mut opening: OpeningId) -> Infallible {
        loop {
            print(&self.usage_instructions(&opening));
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

    fn usage_instructions(&self, opening: &OpeningId) -> String {
        let mut address = self.listen_address;
        if address.ip().is_unspecified() {
            address.set_ip(Ipv4Addr::LOCALHOST.into());
        }
        // Print absolute paths, because another terminal has a different working directory and none of the
        // settings.
        let program = shell_quote(&std::env::current_exe().unwrap_or_else(|_| "usher".into()));
        let data = std::path::absolute(&self.data_dir).unwrap_or_else(|_| self.data_dir.clone());
        let key_hash = data.join(OPERATOR_HASH_FILE);
        let lost_key = match key_hash.exists() {
            true => format!(
                "The console's key was printed on the first start. For a new one, delete {} and restart.\n",
                shell_quote(&key_hash)
            ),
            false => String::new(),
        };
        let data = shell_quote(&data);
        format!(
            "\nThe demo is running. Everyone in it but you is simulated.\n\n  \
             Buy a ticket  http://{address}/openings/{opening}\n  \
             Console       http://{address}/console\n  \
             API           http://{address}/docs\n\n\
             Then verify the draw and every sale, in another terminal:\n\n  \
             {program} audit check --log {data} --opening {opening}\n\n\
             {lost_key}Ctrl-C stops the demo.\n\n"
        )
    }
}

/// Whether a request counts as user activity. Page loads and commands do. Polling does not, or a forgotten
/// tab would keep the log growing.
fn is_user_activity(method: &Method, path: &str) -> bool {
    !method.is_safe() || matches!(path, "/" | "/console" | "/console/") || path.starts_with("/openings/")
}

/// Builds the demo's opening: the sample, labelled as simulated, with a queue and a long sale.
fn demo_opening(now: Timestamp) -> Value {
    let mut body = sample::sample_with_sale_duration(now, SALE_DURATION_S);
    body["title"] = json!(format!("{TITLE_PREFIX}: Northern Lights"));
    body["titles"] = json!({
        "de": "Simulierter Verkauf: Northern Lights",
        "es": "Venta simulada: Northern Lights",
        "ja": "模擬販売：ノーザン・ライツ",
        "ko": "모의 예매: 노던 라이츠",
        "zh": "模拟售票：北极光",
    });
    body["policy"]["admissions_per_minute"] = json!(ADMISSIONS_PER_MINUTE);
    // The simulated crowd frees seats by cancelling, so the sold-out and waitlist rules are not needed.
    body["policy"]["only_while_seats_last"] = json!(false);
    body["policy"]["return_within_s"] = Value::Null;
    body["policy"]["waitlist_enter_within_s"] = Value::Null;
    body
}

/// Quotes a path as a single shell word.
fn shell_quote(path: &Path) -> String {
    let text = path.display().to_string();
    let is_plain = text.chars().all(|letter| letter.is_alphanumeric() || "/._-".contains(letter));
    if is_plain { text } else { format!("'{}'", text.replace('\'', r"'\''")) }
}
