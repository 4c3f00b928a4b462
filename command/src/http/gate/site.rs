//! One protected site: its settings, its sessions and the state of its room.

use std::time::{Duration, Instant};

use axum::Router;
use axum::http::{HeaderMap, HeaderValue};
use parking_lot::Mutex;
use usher_events::ids::{Actor, CommandId, OpeningId};
use usher_events::time::Timestamp;
use usher_http::problem::Problem;
use usher_opening::{Command, CommandResult};

use super::activity::ActivityBuffer;
use super::config::{MOUNT_PATH, SiteConfig};
use super::room::{RoomStatus, WaitingRoom, successor_number};
use super::session::{Session, SessionKeys, cookie_value};
use crate::http::{CommandState, Forwarder, problems};
use crate::writer::Reply;

/// How long the waiting room may lack a reachable owner before `on_failure` applies. This covers an orderly
/// change of owner.
const OWNER_UNREACHABLE_TIMEOUT: Duration = Duration::from_secs(5);
/// The lifetime of the cookie that tests for cookie support. It only has to survive one redirect.
const PROBE_COOKIE_MAX_AGE_S: i64 = 120;

pub(super) struct Site {
    pub(super) config: SiteConfig,
    pub(super) room_url: String,
    pub(super) state: CommandState,
    /// The public API, with its rate limits and forwarding.
    pub(super) api_router: Router,
    pub(super) forwarder: Option<Forwarder>,
    pub(super) session_keys: SessionKeys,
    pub(super) activity: ActivityBuffer,
    session_cookie_name: String,
    probe_cookie_name: String,
    last_status: Mutex<Option<(RoomStatus, Instant)>>,
}

impl Site {
    pub(super) fn new(
        config: SiteConfig,
        room_url: &str,
        state: CommandState,
        api: Router,
        forwarder: Option<Forwarder>,
    ) -> Self {
        Self {
            room_url: room_url.trim_end_matches('/').to_owned(),
            session_keys: SessionKeys::new(&config.name, state.passes.ring()),
            activity: ActivityBuffer::default(),
            session_cookie_name: format!("usher_{}", config.name),
            probe_cookie_name: format!("usher_{}_probe", config.name),
            last_status: Mutex::default(),
            config,
            state,
            api_router: api,
            forwarder,
        }
    }

    pub(super) fn has_opening(&self, opening: &OpeningId) -> bool {
        successor_number(&self.config.opening, opening).is_some()
    }

    pub(super) fn verify_session_cookie(&self, cookie: &str) -> Option<Session> {
        self.session_keys
            .verify(cookie, Timestamp::now())
            .filter(|session| self.has_opening(&session.opening))
    }

    /// Whether the request belongs to an active visit. If so, it is recorded as activity of that visit.
    pub(super) fn is_inside(&self, headers: &HeaderMap, is_done: bool) -> bool {
        let Some(cookie) = cookie_value(headers, &self.session_cookie_name) else { return false };
        let Some(session) = self.verify_session_cookie(cookie) else { return false };
        self.record_activity(&session, is_done)
            .unwrap_or_else(|| self.activity.record(&session, cookie, is_done))
    }

    /// Records a session's activity and returns whether the visit is live, or `None` if another instance owns
    /// the waiting room.
    pub(super) fn record_activity(&self, session: &Session, is_done: bool) -> Option<bool> {
        let writers = &self.state.writers;
        let partition = writers.partition_of(&self.config.opening);
        writers.presence().record_site_request(partition, &session.opening, &session.ticket, is_done)
    }

    pub(super) fn owned_room(&self) -> Option<WaitingRoom> {
        WaitingRoom::load_if_owned(&self.state.writers, &self.config.opening)
    }

    /// Returns the waiting room's status without contacting another instance. `None` means that `on_failure`
    /// applies.
    pub(super) fn known_status(&self) -> Option<RoomStatus> {
        self.owned_room().map(|room| room.status()).or_else(|| {
            let last = self.last_status.lock();
            last.as_ref().map(|(status, _)| RoomStatus { has_space: false, ..status.clone() })
        })
    }

    /// Stores the outcome of an attempt to get the room's status.
    pub(super) fn store_status(&self, status: Option<RoomStatus>) {
        let mut last = self.last_status.lock();
        *last = match status {
            Some(status) => Some((status, Instant::now())),
            None => last.take().filter(|(_, at)| at.elapsed() < OWNER_UNREACHABLE_TIMEOUT),
        };
    }

    /// Submits a command with the gate as its operator. The actor is not a timer, because the audit requires
    /// that timers act only at deadlines recorded in the log.
    pub(super) async fn submit_command(
        &self,
        opening: &OpeningId,
        id: Option<CommandId>,
        reason: &str,
        command: Command,
    ) -> Result<CommandResult, Problem> {
        let actor = Actor::Operator("gate".into()).with_reason(reason);
        match self.state.submit(opening, id, actor, command)?.await {
            Ok(Reply::Done { resource, .. }) => Ok(*resource),
            Ok(Reply::Refused { refusal, .. }) => Err(problems::from_refusal(&refusal)),
            Ok(Reply::Unknown | Reply::Elsewhere(_)) | Err(_) => Err(problems::outcome_unknown()),
        }
    }

    pub(super) fn probe_secret<'a>(&self, headers: &'a HeaderMap) -> Option<&'a str> {
        cookie_value(headers, &self.probe_cookie_name)
    }

    /// Builds the `Set-Cookie` value that tests whether the client stores cookies.
    pub(super) fn probe_cookie(&self, secret: &str) -> Result<HeaderValue, Problem> {
        self.set_cookie(&self.probe_cookie_name, secret, MOUNT_PATH, PROBE_COOKIE_MAX_AGE_S)
    }

    pub(super) fn session_cookie(&self, session: &Session) -> Result<HeaderValue, Problem> {
        let value =
            self.session_keys.sign(session).ok_or_else(|| Problem::internal("`pass.keys` is empty"))?;
        let max_age_s = session.expires_at.ms_since(Timestamp::now()) / 1_000 + 1;
        self.set_cookie(&self.session_cookie_name, &value, "/", max_age_s)
    }

    fn set_cookie(
        &self,
        name: &str,
        value: &str,
        path: &str,
        max_age_s: i64,
    ) -> Result<HeaderValue, Problem> {
        // Use `SameSite=None` where possible: payment providers send buyers back with a cross-site POST,
        // which carries no `Lax` cookie. Browsers accept `None` only with `Secure`.
        let scope =
            if self.config.url.starts_with("https:") { "Secure; SameSite=None" } else { "SameSite=Lax" };
        let cookie = format!("{name}={value}; Path={path}; Max-Age={max_age_s}; HttpOnly; {scope}");
        cookie.try_into().map_err(Problem::internal)
    }
}
