//! One protected site: its settings, its sessions and the state of its room.

use std::fmt::Display;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use axum::Router;
use axum::http::{HeaderMap, HeaderValue};
use parking_lot::Mutex;
use usher_events::ids::{Actor, CommandId, OpeningId};
use usher_events::time::Timestamp;
use usher_http::problem::Problem;
use usher_opening::{Command, CommandResult};

use super::activity::ActivityBuffer;
use super::config::{MOUNT_PATH, OnFailure, SiteConfig};
use super::origins::{Origin, Origins};
use super::room::{RoomStatus, WaitingRoom, successor_number};
use super::session::{Session, SessionKeys, cookie_values};
use crate::http::{CommandState, Forwarder, problems};
use crate::writer::Reply;

/// How long the waiting room may lack a reachable owner before `on_failure` applies. This covers an orderly
/// change of owner.
const OWNER_UNREACHABLE_TIMEOUT: Duration = Duration::from_secs(5);
/// The lifetime of the cookie that tests for cookie support. It only has to survive one redirect.
const PROBE_COOKIE_MAX_AGE_S: i64 = 120;

pub(super) struct Site {
    pub(super) config: SiteConfig,
    pub(super) origins: Origins,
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
    /// Whether the last known status had the bypass on. It stays in force while the room's partition has no owner.
    was_bypassed: AtomicBool,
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
            origins: Origins::new(&config),
            room_url: room_url.trim_end_matches('/').to_owned(),
            session_keys: SessionKeys::new(&config.name, state.passes.ring()),
            activity: ActivityBuffer::default(),
            session_cookie_name: format!("usher_{}", config.name),
            probe_cookie_name: format!("usher_{}_probe", config.name),
            last_status: Mutex::default(),
            was_bypassed: AtomicBool::new(false),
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
        cookie_values(headers, &self.session_cookie_name).any(|cookie| {
            self.verify_session_cookie(cookie)
                .is_some_and(|session| self.record_request(&session, cookie, is_done))
        })
    }

    /// Records a request of `session`, and returns false if its visit is known to have ended.
    pub(super) fn record_request(&self, session: &Session, cookie: &str, is_done: bool) -> bool {
        self.record_activity(session, is_done)
            .unwrap_or_else(|| self.activity.record(session, cookie, is_done))
    }

    /// The newest session among the request's authentic cookies, even if it has expired or ended.
    pub(super) fn latest_session(&self, headers: &HeaderMap) -> Option<Session> {
        let cookies = cookie_values(headers, &self.session_cookie_name);
        let sessions = cookies.filter_map(|cookie| self.session_keys.authenticate(cookie));
        sessions.filter(|session| self.has_opening(&session.opening)).max_by_key(|session| session.expires_at)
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

    /// Whether visitors need no session, given the room's `status`.
    pub(super) fn is_open_to_all(&self, status: Option<&RoomStatus>) -> bool {
        self.is_bypassed(status) || status.is_none() && self.config.on_failure == OnFailure::Open
    }

    /// Whether an operator lets everybody through, given the room's `status`.
    pub(super) fn is_bypassed(&self, status: Option<&RoomStatus>) -> bool {
        status.map_or_else(|| self.was_bypassed.load(Ordering::Relaxed), |status| status.is_bypassed)
    }

    /// Stores the outcome of an attempt to get the room's status.
    pub(super) fn store_status(&self, status: Option<RoomStatus>) {
        self.was_bypassed.store(self.is_bypassed(status.as_ref()), Ordering::Relaxed);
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
            Ok(Reply::Unknown | Reply::Elsewhere(_) | Reply::Reserved(_) | Reply::Answered(_)) | Err(_) => {
                Err(problems::outcome_unknown())
            }
        }
    }

    pub(super) fn probe_secret<'a>(&self, headers: &'a HeaderMap) -> Option<&'a str> {
        cookie_values(headers, &self.probe_cookie_name).next()
    }

    /// Builds the `Set-Cookie` value that tests whether the client stores cookies.
    pub(super) fn probe_cookie(&self, origin: &Origin, secret: &str) -> Result<HeaderValue, Problem> {
        let name = &self.probe_cookie_name;
        set_cookie(origin, format_args!("{name}={secret}; Path={MOUNT_PATH}"), PROBE_COOKIE_MAX_AGE_S)
    }

    /// Builds the session's `Set-Cookie` value. The browser keeps it beyond the visit, so that a visitor who
    /// is still active can be recognised and readmitted.
    pub(super) fn session_cookie(&self, origin: &Origin, session: &Session) -> Result<HeaderValue, Problem> {
        let name = &self.session_cookie_name;
        let value =
            self.session_keys.sign(session).ok_or_else(|| Problem::internal("`pass.keys` is empty"))?;
        let kept_until = session.expires_at.plus_s(self.config.idle_timeout_s);
        let max_age_s = kept_until.ms_since(Timestamp::now()) / 1_000 + 1;
        let domain =
            origin.cookie_domain.as_ref().map(|domain| format!("; Domain={domain}")).unwrap_or_default();
        set_cookie(origin, format_args!("{name}={value}; Path=/{domain}"), max_age_s)
    }
}

fn set_cookie(origin: &Origin, cookie: impl Display, max_age_s: i64) -> Result<HeaderValue, Problem> {
    let same_site = origin.same_site_attributes();
    format!("{cookie}; Max-Age={max_age_s}; HttpOnly; {same_site}").try_into().map_err(Problem::internal)
}
