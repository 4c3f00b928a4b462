//! The connection to Redis, which is left when its server is of no use.
//!
//! The client connects again when a connection breaks. After a failover it may
//! stay open: to a server that answers nothing any more, or that is a replica
//! now and takes no writes. The address leads to its successor by then.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

use ::redis::aio::{ConnectionLike, ConnectionManager, ConnectionManagerConfig};
use ::redis::{
    Client, Cmd, ErrorKind, Pipeline, RedisError, RedisFuture, RedisResult, ServerErrorKind, Value,
};
use futures::FutureExt;
use parking_lot::{Mutex, MutexGuard};
use tracing::warn;
use usher_reach::rotation::Rotating;

/// How long one answer may take.
const ANSWER_WITHIN: Duration = Duration::from_secs(5);
/// How long connecting may take.
const CONNECT_WITHIN: Duration = Duration::from_secs(2);
/// A connection is left after so many requests without any answer.
const SILENT_AFTER: u32 = 2;
/// A connection is kept for so long at least, however it answers.
const KEPT_FOR: Duration = Duration::from_secs(1);
/// How often it is said that one was left.
const SAID_EVERY: Duration = Duration::from_secs(60);

/// A connection that replaces itself. Cheap to clone.
#[derive(Clone)]
pub(super) struct Connection(Arc<Shared>);

struct Shared {
    server: Rotating<Client>,
    state: Mutex<State>,
}

struct State {
    current: Current,
    since: Instant,
    said: Option<Instant>,
}

/// The connection in use.
#[derive(Clone)]
struct Current {
    manager: ConnectionManager,
    /// How its server is reached.
    client: Arc<Client>,
    /// How many requests in a row got no answer.
    unanswered: Arc<AtomicU32>,
}

impl Current {
    fn new(client: Arc<Client>) -> RedisResult<Self> {
        let config = ConnectionManagerConfig::new()
            .set_response_timeout(Some(ANSWER_WITHIN))
            .set_connection_timeout(Some(CONNECT_WITHIN))
            .set_max_delay(Duration::from_secs(1));
        let manager = ConnectionManager::new_lazy_with_config((*client).clone(), config)?;
        Ok(Self { manager, client, unanswered: Arc::default() })
    }
}

/// Whether an error says that the server is not, or not yet, the one to ask.
fn is_elsewhere(kind: ServerErrorKind) -> bool {
    matches!(kind, ServerErrorKind::ReadOnly | ServerErrorKind::BusyLoading | ServerErrorKind::MasterDown)
}

/// The same of an answer that came, which may hold errors.
fn answers_elsewhere(value: &Value) -> bool {
    matches!(value, Value::ServerError(error) if error.kind().is_some_and(is_elsewhere))
}

impl Connection {
    /// Connects when it is needed.
    pub(super) fn new(server: Rotating<Client>) -> RedisResult<Self> {
        let state = State { current: Current::new(server.get())?, since: Instant::now(), said: None };
        Ok(Self(Arc::new(Shared { server, state: Mutex::new(state) })))
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.state.lock()
    }

    /// The connection in use; a new one where the server is reached otherwise now.
    fn current(&self) -> Current {
        let mut state = self.state();
        if self.0.server.is_old(&state.current.client) {
            match Current::new(self.0.server.get()) {
                Ok(new) => (state.current, state.since) = (new, Instant::now()),
                Err(fault) => warn!(%fault, "failed to reconnect to Redis"),
            }
        }
        state.current.clone()
    }

    /// Whether a request that was answered so was never carried out, and may be
    /// by a connection with another password.
    async fn may_ask_again<T>(&self, used: &Current, answer: &RedisResult<T>) -> bool {
        matches!(answer, Err(error) if is_refused(error)) && self.0.server.after(&used.client).await
    }

    /// Takes note of what a request over `used` came to.
    fn heard<T>(&self, used: &Current, answer: &RedisResult<T>, elsewhere: impl FnOnce(&T) -> bool) {
        match answer {
            Err(error) if error.is_timeout() => {
                if used.unanswered.fetch_add(1, Ordering::Relaxed) + 1 >= SILENT_AFTER {
                    self.leave(used, "its server is not responding");
                }
            }
            Err(error) if is_of_server(error) => self.leave(used, &error.to_string()),
            Ok(answer) if elsewhere(answer) => self.leave(used, "its server is no longer the primary"),
            Ok(_) | Err(_) => used.unanswered.store(0, Ordering::Relaxed),
        }
    }

    /// Takes a new connection in place of `used`, unless somebody has already.
    fn leave(&self, used: &Current, why: &str) {
        let mut state = self.state();
        let is_current = Arc::ptr_eq(&state.current.unanswered, &used.unanswered);
        if !is_current || state.since.elapsed() < KEPT_FOR {
            return;
        }
        match Current::new(self.0.server.get()) {
            Ok(new) => (state.current, state.since) = (new, Instant::now()),
            Err(fault) => return warn!(%fault, "failed to reconnect to Redis"),
        }
        if state.said.is_none_or(|said| said.elapsed() >= SAID_EVERY) {
            state.said = Some(Instant::now());
            drop(state);
            warn!(why, "replacing a Redis connection");
        }
    }
}

/// Whether the server does not take who we say that we are.
pub(super) fn is_refused(error: &RedisError) -> bool {
    error.kind() == ErrorKind::AuthenticationFailed || matches!(error.code(), Some("NOAUTH" | "WRONGPASS"))
}

/// Whether another connection may lead to a server that does better.
fn is_of_server(error: &RedisError) -> bool {
    match error.kind() {
        ErrorKind::Server(kind) => is_elsewhere(kind),
        // The client keeps a connection that could not be made for such a reason.
        ErrorKind::AuthenticationFailed => true,
        _ => false,
    }
}

impl ConnectionLike for Connection {
    fn req_packed_command<'a>(&'a mut self, cmd: &'a Cmd) -> RedisFuture<'a, Value> {
        async move {
            loop {
                let mut used = self.current();
                let answer = used.manager.req_packed_command(cmd).await;
                if !self.may_ask_again(&used, &answer).await {
                    self.heard(&used, &answer, answers_elsewhere);
                    return answer;
                }
            }
        }
        .boxed()
    }

    fn req_packed_commands<'a>(
        &'a mut self,
        pipeline: &'a Pipeline,
        offset: usize,
        count: usize,
    ) -> RedisFuture<'a, Vec<Value>> {
        async move {
            loop {
                let mut used = self.current();
                let answer = used.manager.req_packed_commands(pipeline, offset, count).await;
                if !self.may_ask_again(&used, &answer).await {
                    self.heard(&used, &answer, |answers| answers.iter().any(answers_elsewhere));
                    return answer;
                }
            }
        }
        .boxed()
    }

    fn get_db(&self) -> i64 {
        self.state().current.manager.get_db()
    }
}
