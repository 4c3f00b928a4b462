//! The command role, which decides commands and appends their events to Kafka.

mod ownership;

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use secrecy::ExposeSecret;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};
use usher_command::claims::Claims;
use usher_command::http::{CommandState, Forwarder};
use usher_command::writer::{WriterThreads, Writers};
use usher_config::Config;
use usher_events::formats;
use usher_http::server::{ApiGate, Readiness};
use usher_keys::{LogWriterContext, Registrar};
use usher_log::Log;
use usher_log::kafka::KafkaLog;
use usher_outbound::database::Database;
use usher_runtime::listener::ServerLayers;
use usher_runtime::shutdown::Shutdown;
use usher_runtime::{RoleError, connect, key_rings, listener, metrics, other_error};

use self::ownership::OwnershipTask;
use super::capabilities::{self, Service};
use super::staff::{ExtractLog, StaffRoutes};
use super::{own_address, shared, snapshots, subjects};
use crate::{logging, sample};

/// How often to check whether the sample opening can be scheduled.
const SAMPLE_POLL_INTERVAL: Duration = Duration::from_millis(200);
/// How long shutdown waits for in-flight log records after the partitions were handed over.
const WRITER_STOP_TIMEOUT: Duration = Duration::from_secs(20);

/// Runs the command role until shutdown.
pub(crate) async fn run(config: Config, sample: bool, shutdown: Shutdown) -> Result<(), RoleError> {
    let stop = shutdown.stop.clone();
    let kafka = connect::kafka(&config)?;
    config.check_timeouts()?;

    let draw_keys = key_rings::draw_keys(&config, None)?;
    let passes = key_rings::pass_keys(&config, None)?;
    let receipts = key_rings::receipt_keys(&config, None)?;
    let keys = key_rings::api_keys(&config, Vec::new())?;

    let listener = listener::listen(&config, 8081).await?;
    let own_socket_address = own_address::detect(listener.local_addr()?, &config.kafka.brokers);
    let address = shared::validated_advertised_url(&config, own_socket_address)?;
    let metrics = metrics::start()?;
    logging::start_tracing(&config.trace, "command")?;
    let readiness = Readiness::default();
    readiness.set("writer", Err("not following the log yet".to_owned()));

    let log = Arc::new(KafkaLog::new(kafka.clone()).map_err(|error| RoleError::Other(error.to_string()))?);
    let mut writer_config = shared::writer_config(&config, address, Arc::clone(&draw_keys));
    let download =
        snapshots::start_sharing(&config, &mut writer_config, Arc::clone(&log) as _, stop.clone())?;
    let format = Arc::clone(&writer_config.format);
    let max_record_bytes = Arc::clone(&writer_config.max_record_bytes);
    // Write only the oldest format until the other instances' versions are known.
    format.store(1, Ordering::Relaxed);
    let writers = Arc::new(WriterThreads::start(writer_config, Arc::clone(&log) as Arc<dyn Log>)?);

    let claims = claim_verifier(&config, writers.writers(), stop.clone()).await?;
    let join_rates = shared::join_rate_limits(&config)?;
    shared::report_proxies(&join_rates, readiness.clone());
    let has_database = !config.postgres.url.expose_secret().is_empty();
    let database = has_database.then(|| connect::postgres(&config)).transpose()?;
    let state =
        CommandState { writers: writers.writers(), keys, draw_keys, passes, receipts, claims, join_rates };
    let staff = staff_dependencies(&config, &state, database.clone(), &log)?;

    shared::spawn_beacon_fetcher(&config, state.clone(), stop.clone())?;
    if sample {
        let adding = add_sample(state.clone(), config.log.partitions, Arc::clone(&format));
        tokio::spawn(stop.clone().run_until_cancelled_owned(adding));
    }

    let forward_timeout = Duration::from_millis(config.writer.patience_ms + 2_000);
    let forwarder = Forwarder::new(config.log.partitions, forward_timeout);
    let (routes, mut openapi) = usher_command::http::router(state.clone(), Some(forwarder.clone()));
    let command_api = Some(routes.clone());
    let (routes, site_gate) = shared::with_gate(&config, &state, routes, Some(&forwarder), stop.clone());
    let staff = StaffRoutes { command_api, gate: Some(site_gate), ..staff };

    // While snapshots are downloading, commands are refused instead of waiting for Postgres.
    let gate = ApiGate::new(download.is_none());
    let ownership_task = OwnershipTask {
        forwarder,
        kafka,
        log,
        database,
        writers: Arc::clone(&writers),
        event_format: format,
        max_record_bytes,
        readiness: readiness.clone(),
        api_gate: gate.clone(),
    };

    let layers = ServerLayers { readiness, gate, metrics };
    let (staff_routes, staff_openapi) = staff.router(&config, &layers, &stop).await?;
    usher_http::openapi::merge(&mut openapi, staff_openapi);
    let routes = routes.merge(staff_routes);

    // Keep serving requests until other instances have taken over the partitions.
    let handed_over = CancellationToken::new();
    let ownership =
        tokio::spawn(own_after_download(download, ownership_task, stop.clone(), handed_over.clone()));
    let closing = Shutdown { stop: handed_over, ..shutdown };
    capabilities::log_disabled(Service::Command, &config);
    let served = listener::serve(&config, listener, routes, openapi, layers, closing).await;

    stop.cancel();
    let owned = ownership.await.map_err(|error| RoleError::Other(error.to_string()))?;
    stop_writers(writers).await;

    owned.and(served)?;
    info!("stopped: every acknowledged command is in the log");
    Ok(())
}

/// Builds the staff routes' dependencies, except for the command API and the gate.
fn staff_dependencies(
    config: &Config,
    state: &CommandState,
    database: Option<Database>,
    log: &Arc<KafkaLog>,
) -> Result<StaffRoutes, RoleError> {
    let staff = StaffRoutes::with_database(database.clone(), "command", state.keys.clone(), config)?;

    let writing = LogWriterContext { state: state.clone(), generated_pass_key: None };
    let registrar = Registrar::new(state.keys.clone(), database.into(), Some(writing));
    let extract_log =
        ExtractLog { log: Arc::clone(log) as Arc<dyn Log>, receipts: Arc::clone(&state.receipts) };
    Ok(StaffRoutes {
        registrar,
        join_rates: Some(Arc::clone(&state.join_rates)),
        extract_log: Some(extract_log),
        ..staff
    })
}

/// Stops the writers, waiting at most [`WRITER_STOP_TIMEOUT`] for their in-flight records.
async fn stop_writers(writers: Arc<WriterThreads>) {
    let ended = tokio::task::spawn_blocking(move || match Arc::try_unwrap(writers) {
        Ok(writers) => writers.stop(),
        Err(_) => warn!("the writers are still in use; other instances will take their partitions over"),
    });
    if tokio::time::timeout(WRITER_STOP_TIMEOUT, ended).await.is_err() {
        warn!(
            "in-flight records were not acknowledged in time; other instances will take the partitions over"
        );
    }
}

/// Starts owning partitions once the shared snapshot download has finished or failed.
async fn own_after_download(
    download: Option<JoinHandle<()>>,
    ownership_task: OwnershipTask,
    stop: CancellationToken,
    handed_over: CancellationToken,
) -> Result<(), RoleError> {
    if let Some(download) = download {
        ownership_task.readiness.set("writer", Err("downloading snapshots".to_owned()));
        if let Err(error) = download.await {
            warn!(%error, "ignoring the shared snapshots");
        }
        ownership_task.readiness.set("writer", Err("not following the log yet".to_owned()));
        ownership_task.api_gate.open();
    }
    ownership_task.spawn(stop, handed_over).await.map_err(other_error)?
}

/// Schedules the sample opening once this instance owns all partitions and no instance of an older release is
/// running.
async fn add_sample(state: CommandState, partitions: u32, format: Arc<AtomicU32>) {
    while state.writers.owned_count() < partitions as usize
        || format.load(Ordering::Relaxed) < formats::NEWEST
    {
        tokio::time::sleep(SAMPLE_POLL_INTERVAL).await;
    }
    if let Err(fault) = sample::schedule_sample(&state).await {
        warn!(%fault, "there is no sample opening");
    }
}

/// Builds the entry claim verifier. Its subject keys are in the database, which is required only if claim
/// issuers are configured.
async fn claim_verifier(
    config: &Config,
    writers: Writers,
    stop: CancellationToken,
) -> Result<Arc<Claims>, RoleError> {
    if config.claims.issuers.is_empty() && config.postgres.url.expose_secret().is_empty() {
        return Ok(Arc::new(Claims::none()));
    }
    let store = connect::subject_keys(config)?;
    let claims = subjects::claim_verifier(config, &store).await?;
    subjects::spawn_key_expiry(config, store, writers, stop);
    Ok(claims)
}
