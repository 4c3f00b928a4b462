//! Parts that several roles are made of.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use metrics_exporter_prometheus::PrometheusHandle;
use secrecy::{ExposeSecret, SecretString};
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};
use usher_command::draw_keys::DrawKeys;
use usher_command::http::{CommandState, JoinRates};
use usher_command::writer::{Snapshots, WriterConfig};
use usher_http::auth::{KeyConfig, KeyKind, Keys};
use usher_http::key_ring::{self, KeyRingError};
use usher_http::origins::Origins;
use usher_http::pass::PassKeys;
use usher_http::peer::Proxies;
use usher_http::receipt::ReceiptKeys;
use usher_http::server::{self, Gate, Operations, Readiness};
use usher_query::QueryConfig;
use utoipa::openapi::{License, OpenApi};

use crate::beacons::Beacons;
use crate::config::{Config, SigningKey};
use crate::open_files;
use crate::roles::RoleError;
use crate::shutdown::Shutdown;

/// How long requests under way may take after the role was told to stop.
const DRAIN: Duration = Duration::from_secs(10);
/// How many connections may wait to be taken, if the system lets as many
/// (`net.core.somaxconn`). By itself it is 128: who is beyond that in a crowd
/// that comes at once is heard a second later.
const CROWD: i32 = 4_096;
/// A reader that takes nothing of what was sent for so long is gone: a phone
/// out of reach says no farewell, and the system itself waits for a quarter of
/// an hour.
const GONE_AFTER_MS: u32 = 60_000;

/// Where the role listens; the default differs by role.
pub(crate) async fn listen(config: &Config, default_port: u16) -> Result<TcpListener, RoleError> {
    let configured = config.http.listen.trim();
    let address =
        if configured.is_empty() { format!("127.0.0.1:{default_port}") } else { configured.to_owned() };
    let listener = TcpListener::bind(&address).await.and_then(|listener| {
        rustix::net::listen(&listener, CROWD)?;
        // Its connections have it from the listener.
        rustix::net::sockopt::set_tcp_user_timeout(&listener, GONE_AFTER_MS)?;
        Ok(listener)
    });
    listener.map_err(|error| RoleError::Setting(format!("http.listen: {address}: {error}")))
}

/// Where other instances reach this one, as far as is known.
pub(crate) fn advertised(config: &Config, listening: SocketAddr) -> String {
    match config.http.advertise.trim() {
        "" => format!("http://{listening}"),
        given => given.to_owned(),
    }
}

/// The same for a role that others do reach: it must be an address.
pub(crate) fn reachable(config: &Config, listening: SocketAddr) -> Result<String, RoleError> {
    let wrong =
        |why: String| Err(RoleError::Setting(format!("http.advertise (USHER_HTTP__ADVERTISE): {why}")));
    let address = advertised(config, listening);
    if config.http.advertise.trim().is_empty() && listening.ip().is_unspecified() {
        return wrong(format!("needed, since others cannot reach this instance at {listening}"));
    }
    let plain = address.parse::<axum::http::Uri>().is_ok_and(|uri| {
        uri.scheme_str() == Some("http")
            && uri.authority().is_some()
            && uri.path() == "/"
            && uri.query().is_none()
    });
    if plain { Ok(address) } else { wrong(format!("`{address}` is not like http://10.0.0.7:8081")) }
}

/// The configured API keys, those given in clear hashed; `more` are added. Where
/// they are renewed, so are these.
pub(crate) fn keys(config: &Config, more: Vec<KeyConfig>) -> Result<Keys, RoleError> {
    let keys = keys_of(config, more.clone())?;
    let renewing = keys.clone();
    config.renewal.follow(move |config| keys_of(config, more.clone()), move |keys| renewing.replace(&keys));
    Ok(keys)
}

fn keys_of(config: &Config, more: Vec<KeyConfig>) -> Result<Keys, RoleError> {
    let mut keys = config.auth.keys.clone();
    let given = [
        ("operator", KeyKind::Operator, &config.auth.operator_key),
        ("merchant", KeyKind::Merchant, &config.auth.merchant_key),
    ];
    for (name, kind, key) in given {
        if !key.expose_secret().is_empty() {
            keys.push(
                Keys::hashed(name, kind, key)
                    .map_err(|error| RoleError::Setting(format!("auth: {error}")))?,
            );
        }
    }
    keys.extend(more);
    Keys::new(keys).map_err(|error| RoleError::Setting(format!("auth: {error}")))
}

/// The draw's key ring: as configured, and then the one that was `made`. Where
/// it is renewed, so is this.
pub(crate) fn draw_keys(config: &Config, made: Option<SecretString>) -> Result<Arc<DrawKeys>, RoleError> {
    let ring = Arc::new(draw_keys_of(config, made.clone())?);
    let renewing = Arc::clone(&ring);
    config.renewal.follow(
        move |config| draw_keys_of(config, made.clone()),
        move |ring| {
            if let Err(error) = renewing.renew(&ring) {
                warn!(%error, "draw.keys: cannot use the new key ring; keeping the previous one");
            }
        },
    );
    Ok(ring)
}

fn draw_keys_of(config: &Config, made: Option<SecretString>) -> Result<DrawKeys, RoleError> {
    let configured = config.draw.keys.iter().map(|key| (key.id.clone(), key.secret.clone()));
    // The settings of a deployment that moved from `serve` have the generated key already.
    let is_configured = |made: &SecretString| {
        config
            .draw
            .keys
            .iter()
            .any(|key| key.id == "local" && key.secret.expose_secret() == made.expose_secret())
    };
    let made = made.filter(|made| !is_configured(made)).map(|secret| ("local".to_owned(), secret));
    let ring = DrawKeys::new(configured.chain(made).collect());
    ring.map_err(|error| RoleError::Setting(format!("draw.keys: {error}")))
}

/// The key ring of passes: as configured, and if none is, `made`. Where it is
/// renewed, so is this.
pub(crate) fn passes(config: &Config, made: Option<SecretString>) -> Result<Arc<PassKeys>, RoleError> {
    let ring = Arc::new(passes_of(config, made.clone())?);
    let renewing = Arc::clone(&ring);
    config.renewal.follow(move |config| passes_of(config, made.clone()), move |ring| renewing.replace(&ring));
    Ok(ring)
}

fn passes_of(config: &Config, made: Option<SecretString>) -> Result<PassKeys, RoleError> {
    let keys = ring_of(&config.pass.keys, made).and_then(|keys| PassKeys::new(&config.pass.issuer, keys));
    keys.map_err(|error| RoleError::Setting(format!("pass.keys: {error}")))
}

/// The keys as configured, and `made` behind them.
pub(crate) fn ring_of(
    configured: &[SigningKey],
    made: Option<SecretString>,
) -> Result<Vec<(String, SecretString)>, KeyRingError> {
    let mut keys: Vec<_> = configured.iter().map(|key| (key.id.clone(), key.secret.clone())).collect();
    if let Some(secret) = made {
        let id = key_ring::id_of(&secret)?;
        if keys.iter().all(|(configured, _)| *configured != id) {
            keys.push((id, secret));
        }
    }
    Ok(keys)
}

/// The key ring of receipts. Without a secret it still verifies with former keys.
pub(crate) fn receipts(config: &Config, made: Option<SecretString>) -> Result<Arc<ReceiptKeys>, RoleError> {
    let ring = Arc::new(receipts_of(config, made.clone())?);
    let renewing = Arc::clone(&ring);
    config
        .renewal
        .follow(move |config| receipts_of(config, made.clone()), move |ring| renewing.replace(&ring));
    Ok(ring)
}

pub(crate) fn receipt_ring(
    config: &Config,
    keys: Vec<(String, SecretString)>,
) -> Result<ReceiptKeys, KeyRingError> {
    let issuer = &config.pass.issuer;
    if keys.is_empty() { Ok(ReceiptKeys::without_secrets(issuer)) } else { ReceiptKeys::new(issuer, keys) }
}

fn receipts_of(config: &Config, made: Option<SecretString>) -> Result<ReceiptKeys, RoleError> {
    let keys = ring_of(&config.receipt.keys, made).and_then(|keys| receipt_ring(config, keys));
    keys.map_err(|error| RoleError::Setting(format!("receipt.keys: {error}")))
}

/// How many joins are taken.
pub(crate) fn join_rates(config: &Config) -> Result<Arc<JoinRates>, RoleError> {
    let limits = &config.limits;
    let proxies = Proxies::new(&limits.trusted_proxies)
        .map_err(|error| RoleError::Setting(format!("limits.trusted_proxies: {error}")))?;
    let (address, opening) = (limits.joins_per_address_per_minute, limits.joins_per_opening_per_second);
    Ok(Arc::new(JoinRates::new(address, opening, proxies)))
}

/// Says in `readiness`, once there is one, which proxy has all who come through
/// it share one limit.
pub(crate) fn tell_of_proxies(rates: &Arc<JoinRates>, readiness: Readiness) {
    let rates = Arc::clone(rates);
    tokio::spawn(async move {
        let address = rates.unlisted_proxy().await;
        readiness.set_in_part(
            "limits",
            format!("all who join through {address} share one limit: if it is your proxy, add it to `limits.trusted_proxies`"),
        );
    });
}

/// The writers' settings.
pub(crate) fn writer_config(config: &Config, address: String, draw_keys: Arc<DrawKeys>) -> WriterConfig {
    let snapshots = Snapshots::in_directory(config.data.dir.join("snapshots"));
    let shelf = snapshots.shelf().inspect_err(|fault| {
        warn!(
            %fault, dir = %config.data.dir.display(),
            "the directory is not writable; closed openings stay in memory"
        );
    });
    WriterConfig {
        max_in_flight: config.writer.max_in_flight,
        mailbox: config.writer.mailbox,
        patience: Duration::from_millis(config.writer.patience_ms),
        snapshots: Some(snapshots),
        shelf: shelf.ok(),
        pass_over: config.writer.pass_over.iter().copied().collect(),
        ..WriterConfig::new(config.log.partitions, address, draw_keys)
    }
}

/// Looks after draws that wait for a beacon's round, until told to stop.
pub(crate) fn look_after_beacons(
    config: &Config,
    state: CommandState,
    stop: CancellationToken,
) -> Result<(), RoleError> {
    let beacons = Beacons::new(state, &config.draw.beacon_url)
        .map_err(|error| RoleError::Setting(format!("draw.beacon_url: {error}")))?;
    tokio::spawn(beacons.run(stop));
    Ok(())
}

/// How queries are answered.
pub(crate) fn query_config(config: &Config) -> QueryConfig {
    QueryConfig {
        partitions: config.log.partitions,
        after_timeout: Duration::from_millis(config.query.after_timeout_ms),
        after_waiters: config.query.after_waiters,
        updates_connections: open_files::listeners(config),
    }
}

/// Everything around the role's own routes.
pub(crate) struct Surroundings {
    pub(crate) readiness: Readiness,
    pub(crate) gate: Gate,
    pub(crate) metrics: PrometheusHandle,
}

/// Serves the role's routes until it is told to stop. From when it is told to
/// leave it is not ready.
pub(crate) async fn serve(
    config: &Config,
    listener: TcpListener,
    routes: Router,
    openapi: OpenApi,
    surroundings: Surroundings,
    shutdown: Shutdown,
) -> Result<(), RoleError> {
    let openapi = describe(openapi).to_json().map_err(|error| RoleError::Other(error.to_string()))?;
    let Surroundings { readiness, gate, metrics } = surroundings;
    let operations = Operations { readiness: readiness.clone(), metrics, openapi: openapi.into() };
    let timeout = Duration::from_secs(config.http.timeout_s);
    let origins = Origins::new(&config.http.allowed_origins);
    let origins = origins.map_err(|error| RoleError::Setting(format!("http.allowed_origins: {error}")))?;
    let router = server::layered(routes.merge(server::operations(operations)), timeout, gate, &origins);
    info!(address = %listener.local_addr()?, "listening");
    let Shutdown { leaving, stop } = shutdown;
    let (left, stopped) = (readiness.clone(), stop.clone());
    tokio::spawn(async move {
        tokio::select! {
            () = leaving.cancelled() => {}
            () = stopped.cancelled() => {}
        }
        left.leave();
    });
    let draining = stop.clone().cancelled_owned();
    let serving = server::serve_within(open_files::room(config), readiness, listener, router, draining);
    tokio::select! {
        served = serving => Ok(served?),
        () = async { stop.cancelled().await; tokio::time::sleep(DRAIN).await } => {
            warn!(waited_s = DRAIN.as_secs(), "aborting requests that are still in flight");
            Ok(())
        }
    }
}

fn describe(mut openapi: OpenApi) -> OpenApi {
    openapi.info.title = "usher".to_owned();
    openapi.info.version = env!("CARGO_PKG_VERSION").to_owned();
    openapi.info.description = Some(
        "Queues and seats for ticket openings. Errors are RFC 9457 problem documents whose `type` is \
         `urn:usher:problem:` followed by the name listed with each route. Visitors authenticate with their secret, \
         and operators and merchants with an API key, both as `Authorization: Bearer`."
            .to_owned(),
    );
    // Else there are those of a dependency.
    openapi.info.contact = None;
    let mut license = License::new("Apache-2.0");
    license.identifier = Some("Apache-2.0".to_owned());
    openapi.info.license = Some(license);
    openapi
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Whatever other tests of this process have in the environment meanwhile.
    fn defaults() -> Config {
        Config::load_alone(concat!(env!("CARGO_MANIFEST_DIR"), "/usher.default.toml").as_ref()).unwrap()
    }

    /// What others are told when `advertise` is set so.
    fn told(advertise: &str, listening: &str) -> Result<String, String> {
        let mut config = defaults();
        config.http.advertise = advertise.to_owned();
        reachable(&config, listening.parse().unwrap()).map_err(|error| error.to_string())
    }

    #[tokio::test]
    async fn a_crowd_that_comes_at_once_is_heard_at_once() {
        let mut config = defaults();
        config.http.listen = "127.0.0.1:0".to_owned();
        let listener = listen(&config, 0).await.unwrap();
        let address = listener.local_addr().unwrap();
        // Nobody is taken yet. Who finds no place to wait in asks again after a second.
        let come = || std::net::TcpStream::connect_timeout(&address, Duration::from_millis(900));
        let crowd: Result<Vec<_>, _> = std::iter::repeat_with(come).take(300).collect();
        assert_eq!(crowd.unwrap().len(), 300);
    }

    #[tokio::test]
    async fn who_is_gone_without_a_farewell_is_not_waited_for_long() {
        let mut config = defaults();
        config.http.listen = "127.0.0.1:0".to_owned();
        let listener = listen(&config, 0).await.unwrap();
        let _caller = std::net::TcpStream::connect(listener.local_addr().unwrap()).unwrap();
        let (connection, _) = listener.accept().await.unwrap();
        assert_eq!(rustix::net::sockopt::tcp_user_timeout(&connection).unwrap(), GONE_AFTER_MS);
    }

    #[test]
    fn an_instance_tells_an_address_where_others_reach_it_or_does_not_start() {
        for (advertise, listening, address) in [
            ("", "10.0.0.7:8081", "http://10.0.0.7:8081"),
            (" ", "[fd00::7]:8081", "http://[fd00::7]:8081"),
            ("http://command-1:8081", "0.0.0.0:8081", "http://command-1:8081"),
            ("http://command-1:8081/", "10.0.0.7:8081", "http://command-1:8081/"),
        ] {
            assert_eq!(told(advertise, listening).as_deref(), Ok(address));
        }
        for (advertise, listening, why) in [
            ("", "0.0.0.0:8081", "others cannot reach this instance at 0.0.0.0:8081"),
            ("", "[::]:8081", "others cannot reach this instance at [::]:8081"),
            ("command-1:8081", "10.0.0.7:8081", "is not like http://10.0.0.7:8081"),
            ("https://command-1", "10.0.0.7:8081", "is not like"),
            ("http://command-1/usher", "10.0.0.7:8081", "is not like"),
            ("http://command-1/?a=b", "10.0.0.7:8081", "is not like"),
            ("nowhere at all", "10.0.0.7:8081", "is not like"),
        ] {
            let said = told(advertise, listening).unwrap_err();
            assert!(said.contains("http.advertise") && said.contains(why), "{advertise}: {said}");
        }
    }
}
