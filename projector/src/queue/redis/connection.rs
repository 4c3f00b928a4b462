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
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(5);
/// How long connecting may take.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);
/// A connection is left after so many requests without any answer.
const MAX_CONSECUTIVE_TIMEOUTS: u32 = 2;
/// A connection is kept for so long at least, however it answers.
const MIN_CONNECTION_LIFETIME: Duration = Duration::from_secs(1);
/// How often it is said that one was left.
const WARNING_INTERVAL: Duration = Duration::from_secs(60);

/// A connection that replaces itself. Cheap to clone.
#[derive(Clone)]
pub(super) struct Connection(Arc<SharedConnection>);

struct SharedConnection {
    server: Rotating<Client>,
    state: Mutex<ConnectionState>,
}

struct ConnectionState {
    current: ActiveConnection,
    connected_at: Instant,
    warned_at: Option<Instant>,
}

/// The connection in use.
#[derive(Clone)]
struct ActiveConnection {
    manager: ConnectionManager,
    /// How its server is reached.
    client: Arc<Client>,
    /// How many requests in a row got no answer.
    timeouts: Arc<AtomicU32>,
}

impl ActiveConnection {
    fn new(client: Arc<Client>) -> RedisResult<Self> {
        let config = ConnectionManagerConfig::new()
            .set_response_timeout(Some(RESPONSE_TIMEOUT))
            .set_connection_timeout(Some(CONNECT_TIMEOUT))
            .set_max_delay(Duration::from_secs(1));
        let manager = ConnectionManager::new_lazy_with_config((*client).clone(), config)?;
        Ok(Self { manager, client, timeouts: Arc::default() })
    }
}

/// Whether an error says that the server is not, or not yet, the one to ask.
fn is_not_primary(kind: ServerErrorKind) -> bool {
    matches!(kind, ServerErrorKind::ReadOnly | ServerErrorKind::BusyLoading | ServerErrorKind::MasterDown)
}

/// The same of an answer that came, which may hold errors.
fn is_not_primary_response(value: &Value) -> bool {
    matches!(value, Value::ServerError(error) if error.kind().is_some_and(is_not_primary))
}

impl Connection {
    /// Connects when it is needed.
    pub(super) fn new(server: Rotating<Client>) -> RedisResult<Self> {
        let state = ConnectionState {
            current: ActiveConnection::new(server.get())?,
            connected_at: Instant::now(),
            warned_at: None,
        };
        Ok(Self(Arc::new(SharedConnection { server, state: Mutex::new(state) })))
    }

    fn state(&self) -> MutexGuard<'_, ConnectionState> {
        self.0.state.lock()
    }

    /// The connection in use; a new one where the server is reached otherwise now.
    fn current(&self) -> ActiveConnection {
        let mut state = self.state();
        if self.0.server.is_stale(&state.current.client) {
            match ActiveConnection::new(self.0.server.get()) {
                Ok(new) => (state.current, state.connected_at) = (new, Instant::now()),
                Err(fault) => warn!(%fault, "failed to reconnect to Redis"),
            }
        }
        state.current.clone()
    }

    /// Whether a request that was answered so was never carried out, and may be
    /// by a connection with another password.
    async fn should_retry_with_new_credentials<T>(
        &self,
        used: &ActiveConnection,
        response: &RedisResult<T>,
    ) -> bool {
        matches!(response, Err(error) if is_authentication_error(error))
            && self.0.server.wait_for_replacement(&used.client).await
    }

    /// Takes note of what a request over `used` came to.
    fn observe_response<T>(
        &self,
        used: &ActiveConnection,
        response: &RedisResult<T>,
        is_from_replica: impl FnOnce(&T) -> bool,
    ) {
        match response {
            Err(error) if error.is_timeout() => {
                if used.timeouts.fetch_add(1, Ordering::Relaxed) + 1 >= MAX_CONSECUTIVE_TIMEOUTS {
                    self.replace_connection(used, "its server is not responding");
                }
            }
            Err(error) if requires_reconnect(error) => self.replace_connection(used, &error.to_string()),
            Ok(response) if is_from_replica(response) => {
                self.replace_connection(used, "its server is no longer the primary")
            }
            Ok(_) | Err(_) => used.timeouts.store(0, Ordering::Relaxed),
        }
    }

    /// Takes a new connection in place of `used`, unless somebody has already.
    fn replace_connection(&self, used: &ActiveConnection, why: &str) {
        let mut state = self.state();
        let is_current = Arc::ptr_eq(&state.current.timeouts, &used.timeouts);
        if !is_current || state.connected_at.elapsed() < MIN_CONNECTION_LIFETIME {
            return;
        }
        match ActiveConnection::new(self.0.server.get()) {
            Ok(new) => (state.current, state.connected_at) = (new, Instant::now()),
            Err(fault) => return warn!(%fault, "failed to reconnect to Redis"),
        }
        if state.warned_at.is_none_or(|warned_at| warned_at.elapsed() >= WARNING_INTERVAL) {
            state.warned_at = Some(Instant::now());
            drop(state);
            warn!(why, "replacing a Redis connection");
        }
    }
}

/// Whether the server does not take who we say that we are.
pub(super) fn is_authentication_error(error: &RedisError) -> bool {
    error.kind() == ErrorKind::AuthenticationFailed || matches!(error.code(), Some("NOAUTH" | "WRONGPASS"))
}

/// Whether another connection may lead to a server that does better.
fn requires_reconnect(error: &RedisError) -> bool {
    match error.kind() {
        ErrorKind::Server(kind) => is_not_primary(kind),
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
                let response = used.manager.req_packed_command(cmd).await;
                if !self.should_retry_with_new_credentials(&used, &response).await {
                    self.observe_response(&used, &response, is_not_primary_response);
                    return response;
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
                let response = used.manager.req_packed_commands(pipeline, offset, count).await;
                if !self.should_retry_with_new_credentials(&used, &response).await {
                    self.observe_response(&used, &response, |responses| {
                        responses.iter().any(is_not_primary_response)
                    });
                    return response;
                }
            }
        }
        .boxed()
    }

    fn get_db(&self) -> i64 {
        self.state().current.manager.get_db()
    }
}
