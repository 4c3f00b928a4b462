//! A Redis connection that is replaced when its server becomes unusable.
//!
//! The client library reconnects when a connection breaks. After a failover, however, the connection may stay
//! open to a server that no longer responds, or that has become a read-only replica, while the address
//! already points to the new primary.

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
use usher_outbound::rotation::Rotating;
use usher_telemetry::LogThrottle;

const RESPONSE_TIMEOUT: Duration = Duration::from_secs(5);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);
/// A connection is replaced after this many consecutive requests have timed out.
const MAX_CONSECUTIVE_TIMEOUTS: u32 = 2;
/// A connection is never replaced sooner than this after it was created.
const MIN_CONNECTION_LIFETIME: Duration = Duration::from_secs(1);
/// Minimum time between warnings about replaced connections.
const WARNING_INTERVAL: Duration = Duration::from_secs(60);

/// A Redis connection that replaces itself after a failover. Cheap to clone.
#[derive(Clone)]
pub(super) struct Connection(Arc<SharedConnection>);

struct SharedConnection {
    server: Rotating<Client>,
    state: Mutex<ConnectionState>,
}

struct ConnectionState {
    active: ActiveConnection,
    connected_at: Instant,
    warning_throttle: LogThrottle<()>,
}

/// The connection in use.
#[derive(Clone)]
struct ActiveConnection {
    manager: ConnectionManager,
    /// The address and credentials that the connection was created with.
    client: Arc<Client>,
    /// The number of consecutive requests that timed out.
    consecutive_timeouts: Arc<AtomicU32>,
}

impl ActiveConnection {
    fn new(client: Arc<Client>) -> RedisResult<Self> {
        let config = ConnectionManagerConfig::new()
            .set_response_timeout(Some(RESPONSE_TIMEOUT))
            .set_connection_timeout(Some(CONNECT_TIMEOUT))
            .set_max_delay(Duration::from_secs(1));
        let manager = ConnectionManager::new_lazy_with_config((*client).clone(), config)?;
        Ok(Self { manager, client, consecutive_timeouts: Arc::default() })
    }
}

/// Whether an error means that the server is not a usable primary, or not yet.
fn is_not_primary(kind: ServerErrorKind) -> bool {
    matches!(kind, ServerErrorKind::ReadOnly | ServerErrorKind::BusyLoading | ServerErrorKind::MasterDown)
}

/// Whether a response value contains an error that means the server is not a usable primary.
fn is_not_primary_response(value: &Value) -> bool {
    matches!(value, Value::ServerError(error) if error.kind().is_some_and(is_not_primary))
}

impl Connection {
    /// Creates a connection that connects on first use.
    pub(super) fn new(server: Rotating<Client>) -> RedisResult<Self> {
        let state = ConnectionState {
            active: ActiveConnection::new(server.get())?,
            connected_at: Instant::now(),
            warning_throttle: LogThrottle::default(),
        };
        Ok(Self(Arc::new(SharedConnection { server, state: Mutex::new(state) })))
    }

    fn state(&self) -> MutexGuard<'_, ConnectionState> {
        self.0.state.lock()
    }

    /// Returns the active connection, first replacing it if the address or credentials have changed.
    fn active_connection(&self) -> ActiveConnection {
        let mut state = self.state();
        if self.0.server.is_stale(&state.active.client) {
            match ActiveConnection::new(self.0.server.get()) {
                Ok(new) => (state.active, state.connected_at) = (new, Instant::now()),
                Err(fault) => warn!(%fault, "failed to reconnect to Redis"),
            }
        }
        state.active.clone()
    }

    /// Whether the request was rejected for authentication and newer credentials are available, so that it is
    /// safe to retry.
    async fn should_retry_with_new_credentials<T>(
        &self,
        used: &ActiveConnection,
        response: &RedisResult<T>,
    ) -> bool {
        matches!(response, Err(error) if is_authentication_error(error))
            && self.0.server.wait_for_replacement(&used.client).await
    }

    /// Inspects the result of a request on `used`, and replaces the connection if its server is unusable.
    fn observe_response<T>(
        &self,
        used: &ActiveConnection,
        response: &RedisResult<T>,
        is_from_replica: impl FnOnce(&T) -> bool,
    ) {
        match response {
            Err(error) if error.is_timeout() => {
                if used.consecutive_timeouts.fetch_add(1, Ordering::Relaxed) + 1 >= MAX_CONSECUTIVE_TIMEOUTS {
                    self.replace_connection(used, "its server is not responding");
                }
            }
            Err(error) if requires_reconnect(error) => self.replace_connection(used, &error.to_string()),
            Ok(response) if is_from_replica(response) => {
                self.replace_connection(used, "its server is no longer the primary")
            }
            Ok(_) | Err(_) => used.consecutive_timeouts.store(0, Ordering::Relaxed),
        }
    }

    /// Replaces the connection `used`, unless another task already has.
    fn replace_connection(&self, used: &ActiveConnection, why: &str) {
        let mut state = self.state();
        let is_current = Arc::ptr_eq(&state.active.consecutive_timeouts, &used.consecutive_timeouts);
        if !is_current || state.connected_at.elapsed() < MIN_CONNECTION_LIFETIME {
            return;
        }
        match ActiveConnection::new(self.0.server.get()) {
            Ok(new) => (state.active, state.connected_at) = (new, Instant::now()),
            Err(fault) => return warn!(%fault, "failed to reconnect to Redis"),
        }
        if state.warning_throttle.admit((), WARNING_INTERVAL).is_some() {
            drop(state);
            warn!(why, "replacing a Redis connection");
        }
    }
}

/// Whether the server rejected the credentials.
pub(super) fn is_authentication_error(error: &RedisError) -> bool {
    error.kind() == ErrorKind::AuthenticationFailed || matches!(error.code(), Some("NOAUTH" | "WRONGPASS"))
}

/// Whether a new connection might avoid this error.
fn requires_reconnect(error: &RedisError) -> bool {
    match error.kind() {
        ErrorKind::Server(kind) => is_not_primary(kind),
        // The client library does not reconnect by itself after an authentication failure.
        ErrorKind::AuthenticationFailed => true,
        _ => false,
    }
}

impl ConnectionLike for Connection {
    fn req_packed_command<'a>(&'a mut self, cmd: &'a Cmd) -> RedisFuture<'a, Value> {
        async move {
            loop {
                let mut used = self.active_connection();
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
                let mut used = self.active_connection();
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
        self.state().active.manager.get_db()
    }
}
