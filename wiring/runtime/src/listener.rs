//! Listens for HTTP requests, and drains them at shutdown.

use std::time::Duration;

use axum::Router;
use metrics_exporter_prometheus::PrometheusHandle;
use tokio::net::TcpListener;
use tracing::{info, warn};
use usher_config::Config;
use usher_http::cors::Cors;
use usher_http::server::{self, ApiGate, OperationsState, Readiness};
use utoipa::openapi::OpenApi;

use crate::shutdown::Shutdown;
use crate::{RoleError, clock, description, open_files, other_error};

/// How long requests in flight may take once the role has been told to stop.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(10);
/// The listen backlog, capped by `net.core.somaxconn`. With the default of 128, the excess connections of a
/// burst would be delayed by a second.
const LISTEN_BACKLOG: i32 = 4_096;
/// How long sent data may stay unacknowledged before the connection is dropped. A phone that loses its signal
/// does not close its connections, and the system's default is a quarter of an hour.
#[cfg(target_os = "linux")]
const TCP_USER_TIMEOUT_MS: u32 = 60_000;

/// Binds the configured listen address, or else the role's `default_port` on loopback.
pub async fn listen(config: &Config, default_port: u16) -> Result<TcpListener, RoleError> {
    // Refuse invalid origins before the role opens any file or connection.
    cors(config)?;
    let configured = config.http.listen.trim();
    let address =
        if configured.is_empty() { format!("127.0.0.1:{default_port}") } else { configured.to_owned() };
    let listener = TcpListener::bind(&address).await.and_then(|listener| {
        rustix::net::listen(&listener, LISTEN_BACKLOG)?;
        // Accepted connections inherit this option from the listener.
        #[cfg(target_os = "linux")]
        rustix::net::sockopt::set_tcp_user_timeout(&listener, TCP_USER_TIMEOUT_MS)?;
        Ok(listener)
    });
    listener.map_err(|error| RoleError::Setting(format!("http.listen: {address}: {error}")))
}

fn cors(config: &Config) -> Result<Cors, RoleError> {
    Cors::new(&config.http.allowed_origins)
        .map_err(|error| RoleError::Setting(format!("http.allowed_origins: {error}")))
}

/// The readiness, API gate and metrics that wrap a role's own routes.
pub struct ServerLayers {
    pub readiness: Readiness,
    pub gate: ApiGate,
    pub metrics: PrometheusHandle,
}

/// Serves the role's routes until shutdown. The role reports unready as soon as shutdown begins.
///
/// An error triggers the shutdown, so that the rest of the role does not keep running without its API.
pub async fn serve(
    config: &Config,
    listener: TcpListener,
    routes: Router,
    openapi: OpenApi,
    layers: ServerLayers,
    shutdown: Shutdown,
) -> Result<(), RoleError> {
    let _stop_on_return = shutdown.stop.clone().drop_guard();
    let (openapi, origins) = {
        let document = description::publish(&openapi).map_err(other_error)?;
        (document.to_string(), cors(config)?.with_public_routes(description::public_routes(&document)))
    };

    let ServerLayers { readiness, gate, metrics } = layers;
    tokio::spawn(clock::watch_steps(readiness.clone()));
    let operations = OperationsState { readiness: readiness.clone(), metrics, openapi: openapi.into() };
    let timeout = Duration::from_secs(config.http.timeout_s);
    let router =
        server::with_middleware(routes.merge(server::operations(operations)), timeout, gate, &origins);
    info!(address = %listener.local_addr()?, "listening");

    let Shutdown { leaving, stop } = shutdown;
    let shutdown_readiness = readiness.clone();
    let stopped = stop.clone();
    tokio::spawn(async move {
        tokio::select! {
            () = leaving.cancelled() => {}
            () = stopped.cancelled() => {}
        }
        shutdown_readiness.begin_shutdown();
    });

    let draining = stop.clone().cancelled_owned();
    let serving = server::serve_with_limits(
        open_files::connection_limit(config),
        readiness,
        listener,
        router,
        draining,
    );
    tokio::select! {
        served = serving => Ok(served?),
        () = async { stop.cancelled().await; tokio::time::sleep(DRAIN_TIMEOUT).await } => {
            warn!(waited_s = DRAIN_TIMEOUT.as_secs(), "aborting requests that are still in flight");
            Ok(())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn default_config() -> Config {
        Config::load_without_environment(
            concat!(env!("CARGO_MANIFEST_DIR"), "/../../usher.default.toml").as_ref(),
        )
        .unwrap()
    }

    #[tokio::test]
    async fn the_listen_backlog_holds_a_burst_of_connections() {
        let mut config = default_config();
        config.http.listen = "127.0.0.1:0".to_owned();
        let listener = listen(&config, 0).await.unwrap();
        let address = listener.local_addr().unwrap();
        // Nothing calls `accept`, so a connection beyond the backlog would retry only after a second.
        let connect = || std::net::TcpStream::connect_timeout(&address, Duration::from_millis(900));
        let connections: Result<Vec<_>, _> = std::iter::repeat_with(connect).take(300).collect();
        assert_eq!(connections.unwrap().len(), 300);
    }

    #[tokio::test]
    async fn a_role_whose_server_fails_is_told_to_stop() {
        let mut config = default_config();
        config.http.listen = "127.0.0.1:0".to_owned();
        let listener = listen(&config, 0).await.unwrap();
        config.http.allowed_origins = vec!["not an origin".to_owned()];
        let metrics = metrics_exporter_prometheus::PrometheusBuilder::new().build_recorder().handle();
        let layers = ServerLayers { readiness: Readiness::default(), gate: ApiGate::new(true), metrics };
        let shutdown = Shutdown { leaving: Default::default(), stop: Default::default() };
        let stop = shutdown.stop.clone();
        let served = serve(&config, listener, Router::new(), OpenApi::default(), layers, shutdown).await;
        assert!(served.is_err());
        assert!(stop.is_cancelled());
    }

    #[cfg(target_os = "linux")]
    #[tokio::test]
    async fn accepted_connections_inherit_the_tcp_user_timeout() {
        let mut config = default_config();
        config.http.listen = "127.0.0.1:0".to_owned();
        let listener = listen(&config, 0).await.unwrap();
        let _caller = std::net::TcpStream::connect(listener.local_addr().unwrap()).unwrap();
        let (connection, _) = listener.accept().await.unwrap();
        assert_eq!(rustix::net::sockopt::tcp_user_timeout(&connection).unwrap(), TCP_USER_TIMEOUT_MS);
    }
}
