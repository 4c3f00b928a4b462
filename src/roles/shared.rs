//! Components that several roles share.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use tokio_util::sync::CancellationToken;
use tracing::warn;
use usher_command::draw_keys::DrawKeys;
use usher_command::http::gate::Gate;
use usher_command::http::{CommandState, Forwarder, JoinRateLimits};
use usher_command::writer::{Snapshots, WriterConfig};
use usher_config::Config;
use usher_http::peer::Proxies;
use usher_http::server::Readiness;
use usher_query::QueryConfig;
use usher_runtime::{RoleError, open_files};

use crate::beacons::BeaconFetcher;

/// Returns the URL that this instance advertises to others: `http.advertise`, or else its listen address.
pub(crate) fn advertised_url(config: &Config, listening: SocketAddr) -> String {
    match config.http.advertise.trim() {
        "" => format!("http://{listening}"),
        given => given.to_owned(),
    }
}

/// Returns the advertised URL for a role that other instances connect to, and fails if it is not a usable
/// URL.
pub(crate) fn validated_advertised_url(config: &Config, listening: SocketAddr) -> Result<String, RoleError> {
    if config.http.advertise.trim().is_empty() && listening.ip().is_unspecified() {
        return Err(advertise_error(&format!(
            "required, because other instances cannot reach this one at {listening}"
        )));
    }
    let address = advertised_url(config, listening);
    check_advertised_url(&address).map(|()| address)
}

/// Fails unless `address` is a plain HTTP origin.
pub(crate) fn check_advertised_url(address: &str) -> Result<(), RoleError> {
    let plain = address.parse::<axum::http::Uri>().is_ok_and(|uri| {
        uri.scheme_str() == Some("http")
            && uri.authority().is_some()
            && uri.path() == "/"
            && uri.query().is_none()
    });
    if plain {
        Ok(())
    } else {
        Err(advertise_error(&format!("`{address}` is not a URL like http://10.0.0.7:8081")))
    }
}

fn advertise_error(why: &str) -> RoleError {
    RoleError::Setting(format!("http.advertise (USHER_HTTP__ADVERTISE): {why}"))
}

/// Builds the join rate limits from the settings.
pub(crate) fn join_rate_limits(config: &Config) -> Result<Arc<JoinRateLimits>, RoleError> {
    let limits = &config.limits;
    let proxies = Proxies::new(&limits.trusted_proxies)
        .map_err(|error| RoleError::Setting(format!("limits.trusted_proxies: {error}")))?;
    let address = limits.joins_per_address_per_minute;
    let opening = limits.joins_per_opening_per_second;
    let exempt = Proxies::new(&limits.exempt_networks)
        .map_err(|error| RoleError::Setting(format!("limits.exempt_networks: {error}")))?;
    Ok(Arc::new(JoinRateLimits::new(address, opening, proxies).with_exempt_networks(exempt)))
}

const PROXY_CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// Reports to `readiness` any misconfigured proxy that breaks the per-address limits on joins.
pub(crate) fn report_proxies(rates: &Arc<JoinRateLimits>, readiness: Readiness) {
    report_unlisted_proxy(rates, readiness.clone());
    tokio::spawn(report_proxy_without_header(Arc::clone(rates), readiness));
}

/// Reports a proxy that sends no `X-Forwarded-For`, for as long as joins through it bypass `max_per_source`.
async fn report_proxy_without_header(rates: Arc<JoinRateLimits>, readiness: Readiness) {
    let mut reported = None;
    loop {
        tokio::time::sleep(PROXY_CHECK_INTERVAL).await;
        let proxy = rates.proxy_without_header();
        match proxy {
            Some(address) => readiness.set_degraded(
                "sources",
                format!(
                    "`max_per_source` does not apply to joins through {address}: if it is your proxy, configure it to \
                     send `X-Forwarded-For`"
                ),
            ),
            None if reported.is_some() => readiness.set("sources", Ok(())),
            None => {}
        }
        reported = proxy;
    }
}

/// Reports the first suspected proxy that is not in `limits.trusted_proxies`, because all its clients share one rate
/// limit.
fn report_unlisted_proxy(rates: &Arc<JoinRateLimits>, readiness: Readiness) {
    let rates = Arc::clone(rates);
    tokio::spawn(async move {
        let address = rates.unlisted_proxy().await;
        readiness.set_degraded(
            "limits",
            format!(
                "all joins through {address} share one rate limit: if it is your proxy, add it to \
                 `limits.trusted_proxies`"
            ),
        );
    });
}

/// The writers' snapshots in the data directory.
pub(crate) fn local_snapshots(config: &Config) -> Snapshots {
    Snapshots::in_directory(config.data.dir.join("snapshots"))
}

/// The writers' settings.
pub(crate) fn writer_config(config: &Config, address: String, draw_keys: Arc<DrawKeys>) -> WriterConfig {
    let snapshots = local_snapshots(config);
    let spill_file = snapshots.create_spill_file().inspect_err(|fault| {
        warn!(
            %fault, dir = %config.data.dir.join("snapshots").display(),
            "the directory is not writable; closed openings stay in memory"
        );
    });
    WriterConfig {
        max_in_flight: config.writer.max_in_flight,
        mailbox: config.writer.mailbox,
        patience: Duration::from_millis(config.writer.patience_ms),
        snapshots: Some(snapshots),
        spill_file: spill_file.ok(),
        pass_over: config.writer.pass_over.iter().copied().collect(),
        ..WriterConfig::new(config.log.partitions, address, draw_keys)
    }
}

/// Fetches beacon rounds for waiting draws in the background, until `stop` is cancelled.
pub(crate) fn spawn_beacon_fetcher(
    config: &Config,
    state: CommandState,
    stop: CancellationToken,
) -> Result<(), RoleError> {
    let beacons = BeaconFetcher::new(state, &config.draw.beacon_url)
        .map_err(|error| RoleError::Setting(format!("draw.beacon_url: {error}")))?;
    tokio::spawn(beacons.run(stop));
    Ok(())
}

/// Adds the gate's routes to the command API, and runs its background work until told to stop.
pub(crate) fn with_gate(
    config: &Config,
    state: &CommandState,
    api: Router,
    forwarder: Option<&Forwarder>,
    stop: CancellationToken,
) -> (Router, Gate) {
    let gate = Gate::new(&config.gate.room_url, &config.gate.sites, state, &api, forwarder);
    tokio::spawn(stop.run_until_cancelled_owned(gate.upkeep()));
    (api.merge(gate.router()), gate)
}

/// The query role's settings.
pub(crate) fn query_config(config: &Config) -> QueryConfig {
    QueryConfig {
        partitions: config.log.partitions,
        after_timeout: Duration::from_millis(config.query.after_timeout_ms),
        after_waiters: config.query.after_waiters,
        updates_connections: open_files::max_subscribers(config),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Loads the default settings, ignoring variables that other tests in this process may have set.
    fn default_config() -> Config {
        Config::load_without_environment(concat!(env!("CARGO_MANIFEST_DIR"), "/usher.default.toml").as_ref())
            .unwrap()
    }

    /// Returns the advertised URL for this `advertise` setting and listen address.
    fn advertised_url_for(advertise: &str, listening: &str) -> Result<String, String> {
        let mut config = default_config();
        config.http.advertise = advertise.to_owned();
        validated_advertised_url(&config, listening.parse().unwrap()).map_err(|error| error.to_string())
    }

    #[test]
    fn the_advertised_address_must_be_a_reachable_plain_http_url() {
        for (advertise, listening, address) in [
            ("", "10.0.0.7:8081", "http://10.0.0.7:8081"),
            (" ", "[fd00::7]:8081", "http://[fd00::7]:8081"),
            ("http://command-1:8081", "0.0.0.0:8081", "http://command-1:8081"),
            ("http://command-1:8081/", "10.0.0.7:8081", "http://command-1:8081/"),
        ] {
            assert_eq!(advertised_url_for(advertise, listening).as_deref(), Ok(address));
        }
        for (advertise, listening, why) in [
            ("", "0.0.0.0:8081", "cannot reach this one at 0.0.0.0:8081"),
            ("", "[::]:8081", "cannot reach this one at [::]:8081"),
            ("command-1:8081", "10.0.0.7:8081", "is not a URL like http://10.0.0.7:8081"),
            ("https://command-1", "10.0.0.7:8081", "is not a URL like"),
            ("http://command-1/usher", "10.0.0.7:8081", "is not a URL like"),
            ("http://command-1/?a=b", "10.0.0.7:8081", "is not a URL like"),
            ("nowhere at all", "10.0.0.7:8081", "is not a URL like"),
        ] {
            let message = advertised_url_for(advertise, listening).unwrap_err();
            assert!(message.contains("http.advertise") && message.contains(why), "{advertise}: {message}");
        }
    }
}
