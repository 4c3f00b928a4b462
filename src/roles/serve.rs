//! `usher serve`: all roles in one process, with an embedded log and in-memory views.

mod operator_key;
mod permissions;

use std::convert::Infallible;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use futures::future::OptionFuture;
use secrecy::{ExposeSecret, SecretString};
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use tracing::{error, info, warn};
use usher_backup::extract;
use usher_backup::inventory::{DRAW_KEY_FILE, KeyFormat, LOG_FILE, PASS_KEY_FILE, RECEIPT_KEY_FILE};
use usher_command::claims::{Claims, SubjectKeyStore};
use usher_command::draw_keys::DrawKeys;
use usher_command::http::CommandState;
use usher_command::writer::{self, WriterThreads};
use usher_config::{Config, TraceFormat};
use usher_events::event::{KeyPurpose, KeysChanged};
use usher_http::auth::{self, Keys};
use usher_http::key_ring::{self, PublicKey};
use usher_http::pass::PassKeys;
use usher_http::receipt::ReceiptKeys;
use usher_http::server::{ApiGate, Readiness};
use usher_keys::{KeyStore, LogWriterContext, Registrar};
use usher_log::Log;
use usher_log::embedded::{EmbeddedLog, OpenError};
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::dead_letter::{DeadLetters, LoggingDeadLetters};
use usher_projector::history::memory::LogBackedHistory;
use usher_projector::memory_store;
use usher_projector::progress::InProcessProgress;
use usher_projector::projection::{Announcer, Projections};
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::Store;
use usher_projector::webhooks::MessageEnricher;
use usher_query::{QueryState, Readers};
use usher_runtime::listener::ServerLayers;
use usher_runtime::shutdown::Shutdown;
use usher_runtime::{RoleError, key_rings, listener, metrics, other_error};
use usher_text::{terminal, text_file};

use super::capabilities::{self, Service};
use super::health::{self, OwnerlessPartitions};
use super::staff::{ExtractLog, StaffRoutes};
use super::webhooks::Webhooks;
use super::{service_health, shared, subjects};
use crate::demo::Demo;
use crate::welcome::{KeySource, Welcome};
use crate::{logging, sample};

/// How often to check whether startup has finished replaying the log.
const STARTUP_POLL_INTERVAL: Duration = Duration::from_millis(50);

#[derive(Debug, clap::Args)]
pub(crate) struct ServeOptions {
    /// Address to listen on, e.g. 0.0.0.0:8080. Overrides `http.listen`, whose default is 127.0.0.1:8080.
    #[arg(long, value_name = "HOST:PORT", value_parser = parse_listen_address)]
    listen: Option<String>,
    /// Directory for the log and the keys. Overrides `data.dir`, whose default is ./data.
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// Add a sample opening that opens in 30 seconds.
    #[arg(long)]
    sample: bool,
    /// Run a demo opening in which simulated visitors queue and buy, and you can join them at any time.
    #[arg(long)]
    demo: bool,
}

fn parse_listen_address(text: &str) -> Result<String, &'static str> {
    match text.rsplit_once(':') {
        Some((host, port)) if !host.is_empty() && port.parse::<u16>().is_ok() => Ok(text.to_owned()),
        _ => Err("expected a host and a port, such as 0.0.0.0:8080"),
    }
}

/// Runs all roles until shutdown.
pub(crate) async fn run(
    mut config: Config,
    options: ServeOptions,
    shutdown: Shutdown,
) -> Result<(), RoleError> {
    config.http.listen = options.listen.unwrap_or(config.http.listen);
    config.data.dir = options.data.unwrap_or(config.data.dir);
    let stop = shutdown.stop.clone();
    let partitions = config.log.partitions;
    let dir = config.data.dir.clone();

    // Validate these first, so that a settings error is reported before any file is touched.
    key_rings::api_keys(&config, Vec::new())?;
    reject_scheduled_exports(&config)?;
    let join_rates = shared::join_rate_limits(&config)?;

    let listener = listener::listen(&config, 8080).await?;
    let metrics = metrics::start()?;
    logging::start_tracing(&config.trace, "serve")?;

    let file = open_log(&dir, partitions)?;
    let log: Arc<dyn Log> = file.clone();
    writer::check_partition_count(&*log, partitions).await?;
    writer::warn_of_clock_jump(&*log, partitions).await;
    let keys = load_or_generate_keys(&config, &dir).await?;
    let webhooks = Webhooks::in_directory(&config, &dir)?;

    let listening = listener.local_addr()?;
    let writers = start_writers(&config, listening, &keys.draw, &log)?;
    let views = Views::start(&config, &log, webhooks.as_ref(), &stop).await;

    let state = CommandState {
        writers: writers.writers(),
        keys: keys.api.clone(),
        draw_keys: keys.draw,
        passes: keys.passes,
        receipts: keys.receipts,
        claims: keys.claims,
        join_rates,
    };
    subjects::spawn_key_expiry(&config, keys.subjects, writers.writers(), stop.clone());
    shared::spawn_beacon_fetcher(&config, state.clone(), stop.clone())?;
    let bookings = Arc::new(views.bookings.clone());
    let enricher = Arc::new(MessageEnricher::new(bookings.clone(), bookings, partitions));
    let webhook_tasks = webhooks
        .as_ref()
        .map(|webhooks| webhooks.start_delivery(&enricher, (&log, partitions), &stop))
        .transpose()?;

    let writing = LogWriterContext { state: state.clone(), generated_pass_key: keys.generated_pass_key };
    let registrar = Registrar::new(keys.api.clone(), KeyStore::in_directory(&dir), Some(writing));
    let (commands, mut openapi) = usher_command::http::router(state.clone(), None);
    let command_api = Some(commands.clone());
    let (commands, site_gate) = shared::with_gate(&config, &state, commands, None, stop.clone());

    let maintenance = views.spawn_maintenance(&stop);
    let query_state = views.query_state(&config, &log, keys.api, &stop);
    let staff = StaffRoutes {
        role: "serve",
        registrar: Arc::clone(&registrar),
        outbox: webhooks.as_ref().map(Webhooks::outbox),
        views: Some(query_state.clone()),
        command_api,
        join_rates: Some(Arc::clone(&state.join_rates)),
        extract_log: Some(ExtractLog { log: Arc::clone(&log), receipts: Arc::clone(&state.receipts) }),
        gate: Some(site_gate),
    };
    let (queries, query_openapi) = usher_query::router(query_state);
    openapi.merge(query_openapi);
    let demo = options.demo.then(|| Demo::new(&state, queries.clone()));

    let start = Startup::begin(&config, &state, Welcome::new(listening, &dir, keys.operator_key_source));
    let layers = ServerLayers { readiness: start.readiness.clone(), gate: start.gate.clone(), metrics };
    let (staff_routes, staff_openapi) = staff.router(&config, &layers, &stop).await?;
    // The key register is loaded now, so the writers know whether sales are paused.
    writers.set_wanted_partitions(&(0..partitions).collect::<Vec<_>>());
    usher_http::openapi::merge(&mut openapi, staff_openapi);
    let routes = commands.merge(queries).merge(staff_routes).merge(crate::pages::router(&config.pages));
    let routes = match &demo {
        Some(demo) => demo.track_activity(routes),
        None => routes,
    };

    capabilities::log_disabled(Service::Serve, &config);
    let serving = listener::serve(&config, listener, routes, openapi, layers, shutdown);
    let check_health = || report_health(&writers, &views.projections, partitions, &start.readiness);
    let monitoring =
        start.finish_and_monitor(check_health, &registrar, &state, options.sample, demo.as_ref());
    let (served, supervised) = tokio::join!(serving, supervise(monitoring, &file, &dir, &stop));

    views.stop(maintenance).await?;
    if let Some(webhook_tasks) = webhook_tasks {
        webhook_tasks.wait().await;
    }
    tokio::task::spawn_blocking(move || writers.stop())
        .await
        .map_err(|error| RoleError::Other(error.to_string()))?;

    served.and(supervised)?;
    info!("stopped: every acknowledged command is in the log");
    Ok(())
}

/// An export can take a gigabyte and a core, which the process that sells must not risk.
pub(super) fn reject_scheduled_exports(config: &Config) -> Result<(), RoleError> {
    if config.export.dir.is_empty() {
        return Ok(());
    }
    let remedy = "remove the setting, and run `usher export --all` from a timer";
    Err(RoleError::Setting(format!("export.dir: only `projector` exports on a schedule: {remedy}")))
}

/// Starts the writers of all partitions.
fn start_writers(
    config: &Config,
    listening: SocketAddr,
    draw_keys: &Arc<DrawKeys>,
    log: &Arc<dyn Log>,
) -> Result<WriterThreads, RoleError> {
    let address = shared::advertised_url(config, listening);
    let writer_config = shared::writer_config(config, address, Arc::clone(draw_keys));

    Ok(WriterThreads::start(writer_config, Arc::clone(log))?)
}

/// The in-memory views and the projections that update them.
struct Views {
    projections: Projections,
    progress: Arc<InProcessProgress>,
    announcer: Announcer,
    bookings: MemoryBookings,
    queues: MemoryQueues,
    snapshot_dir: PathBuf,
}

impl Views {
    /// Starts projecting the log into the views, and into the webhook outbox if there is one.
    async fn start(
        config: &Config,
        log: &Arc<dyn Log>,
        webhooks: Option<&Webhooks>,
        stop: &CancellationToken,
    ) -> Self {
        let partitions = config.log.partitions;
        let snapshot_dir = config.data.dir.join("snapshots");
        let queues = MemoryQueues::in_directory(partitions, snapshot_dir.clone(), Arc::clone(log));
        let bookings = MemoryBookings::in_directory(partitions, snapshot_dir.clone(), Arc::clone(log));
        let announcer = Announcer::default();

        let mut stores: Vec<Arc<dyn Store>> = vec![Arc::new(queues.clone()), Arc::new(bookings.clone())];
        if let Some(webhooks) = webhooks {
            stores.push(webhooks.projection_store());
            webhooks.register_receivers(stop).await;
        }

        let progress = Arc::new(InProcessProgress { log: Arc::clone(log), stores: stores.clone() });
        let dead_letters: Arc<dyn DeadLetters> = Arc::new(LoggingDeadLetters);
        let projections = Projections::start(log, partitions, stores, &dead_letters, &announcer);
        Self { projections, progress, announcer, bookings, queues, snapshot_dir }
    }

    /// Spawns the task that evicts closed openings and takes snapshots.
    fn spawn_maintenance(&self, stop: &CancellationToken) -> JoinHandle<()> {
        tokio::spawn(memory_store::run_maintenance(
            self.queues.clone(),
            self.bookings.clone(),
            self.snapshot_dir.clone(),
            stop.clone(),
        ))
    }

    fn query_state(
        &self,
        config: &Config,
        log: &Arc<dyn Log>,
        keys: Keys,
        stop: &CancellationToken,
    ) -> QueryState {
        let readers = Readers {
            queues: Arc::new(self.queues.clone()),
            bookings: Arc::new(self.bookings.clone()),
            hall_histories: Arc::new(self.bookings.clone()),
            directory: Arc::new(self.bookings.clone()),
            till: Arc::new(self.bookings.clone()),
            demand: Arc::new(self.bookings.clone()),
            histories: Arc::new(LogBackedHistory { queues: self.queues.clone(), log: Arc::clone(log) }),
            progress: self.progress.clone(),
        };
        QueryState::new(readers, self.announcer.clone(), keys, shared::query_config(config), stop.clone())
    }

    /// Stops the projections, waits for the `maintenance` task and takes the final snapshots.
    async fn stop(self, maintenance: JoinHandle<()>) -> Result<(), RoleError> {
        self.projections.stop().await;
        maintenance.await.map_err(|error| RoleError::Other(error.to_string()))?;
        memory_store::take_final_snapshots(&self.queues, &self.bookings).await;
        Ok(())
    }
}

/// Updates `readiness`, and returns whether the log has been replayed as far as it can be.
fn report_health(
    writers: &WriterThreads,
    projections: &Projections,
    partitions: u32,
    readiness: &Readiness,
) -> bool {
    let ownerless = OwnerlessPartitions::from_writers(&writers.writers(), partitions);
    ownerless.report(readiness, false);

    match health::stopped_projections(projections).or_else(|| health::stalled_projections(projections)) {
        Some(why) => readiness.set_degraded("projections", why),
        None => readiness.set("projections", Ok(())),
    }

    !ownerless.has_waiting() && projections.caught_up()
}

/// Runs `monitoring` until it fails, the log's storage fails or shutdown begins. Then cancels `stop`.
async fn supervise(
    monitoring: impl Future<Output = Result<Infallible, RoleError>>,
    file: &EmbeddedLog,
    dir: &Path,
    stop: &CancellationToken,
) -> Result<(), RoleError> {
    let supervised = tokio::select! {
        Err(error) = monitoring => Err(error),
        fault = file.failed() => {
            // Alerts on the log must see this. The error that ends the process is not a log line.
            error!(%fault, "the log's storage failed; stopping");
            Err(other_error(format!("{}: {fault}", dir.join(LOG_FILE).display())))
        }
        () = stop.cancelled() => Ok(()),
    };

    // A process that cannot write must not appear healthy, so it exits and can be restarted.
    stop.cancel();
    supervised
}

/// Opens the embedded log in `dir`, creating both if necessary.
fn open_log(dir: &Path, partitions: u32) -> Result<Arc<EmbeddedLog>, RoleError> {
    if let Some(file) = [dir.to_owned(), dir.join(LOG_FILE)].iter().find(|file| extract::is_extract(file)) {
        return Err(RoleError::Other(extract::not_a_log_message(file)));
    }
    permissions::create_private_dir(dir).map_err(|error| {
        RoleError::Setting(format!("data.dir: {} cannot be created or read: {error}", dir.display()))
    })?;
    let opened = EmbeddedLog::open(&dir.join(LOG_FILE), partitions);
    let log = opened.map_err(|error| match error {
        OpenError::Locked(_) => RoleError::Log(error, "stop it, or set another data.dir (--data)"),
        _ => RoleError::Log(error, "nothing in it was changed"),
    })?;
    Ok(Arc::new(log))
}

/// The state of `serve`'s startup: the readiness status, the switch that keeps the API closed until the log has been
/// replayed, and the welcome text to print afterwards.
#[derive(Clone)]
struct Startup {
    readiness: Readiness,
    gate: ApiGate,
    welcome: Welcome,
    /// False if tracing output is JSON. The welcome text is then left out, because a collector expects JSON on every
    /// line.
    is_read_by_people: bool,
}

impl Startup {
    /// Begins with the API closed and the log reported as not ready.
    fn begin(config: &Config, state: &CommandState, welcome: Welcome) -> Self {
        let is_read_by_people = config.trace.format == TraceFormat::Text;
        let start =
            Self { readiness: Readiness::default(), gate: ApiGate::new(false), welcome, is_read_by_people };

        shared::report_proxies(&state.join_rates, start.readiness.clone());
        start.readiness.set("log", Err("is being read".to_owned()));
        start
    }

    /// Waits until `check_health` reports that the log is replayed as far as it can be, adds the sample and
    /// the demo if requested, and opens the API. Then keeps checking health.
    async fn finish_and_monitor(
        &self,
        check_health: impl Fn() -> bool,
        registrar: &Registrar,
        state: &CommandState,
        sample: bool,
        demo: Option<&Demo>,
    ) -> Result<Infallible, RoleError> {
        while !check_health() {
            tokio::time::sleep(STARTUP_POLL_INTERVAL).await;
        }

        if state.writers.owned_partitions().contains(&KeysChanged::PARTITION)
            && let Err(error) = registrar.flush().await
        {
            warn!(%error, "key changes will be logged later");
        }

        if sample {
            sample::schedule_sample(state).await.map_err(RoleError::Other)?;
        }
        let demo = match demo {
            Some(demo) => Some(demo.run(demo.find_or_schedule_opening().await?, &self.welcome)),
            None => None,
        };

        self.gate.open();
        self.readiness.set("log", Ok(()));
        info!("ready");
        if demo.is_none() && self.is_read_by_people {
            // Standard output may be a pipe that nobody reads.
            let welcome = self.welcome.for_server();
            tokio::task::spawn_blocking(move || terminal::show(&welcome));
        }

        let background_task = async {
            loop {
                tokio::time::sleep(health::CHECK_INTERVAL).await;
                check_health();
            }
        };
        tokio::select! {
            never = background_task => never,
            never = service_health::report(state.writers.clone(), None, self.readiness.clone()) => Ok(never),
            Some(never) = OptionFuture::from(demo) => never,
        }
    }
}

/// The keys from the settings and the data directory.
struct ServerKeys {
    api: Keys,
    operator_key_source: KeySource,
    claims: Arc<Claims>,
    subjects: Arc<dyn SubjectKeyStore>,
    receipts: Arc<ReceiptKeys>,
    passes: Arc<PassKeys>,
    generated_pass_key: Option<PublicKey>,
    draw: Arc<DrawKeys>,
}

async fn load_or_generate_keys(config: &Config, dir: &Path) -> Result<ServerKeys, RoleError> {
    // Keep using a generated draw key if there is one, because openings scheduled with it need it for their
    // draw.
    let generated =
        (config.draw.keys.is_empty() || dir.join(DRAW_KEY_FILE).exists()).then(|| generated_draw_key(dir));
    let draw = key_rings::draw_keys(config, generated.transpose()?)?;

    let generated =
        generated_signing_key(dir, PASS_KEY_FILE, KeyPurpose::Passes, config.pass.keys.is_empty()).await?;
    let generated_pass_key =
        generated.as_ref().map(key_ring::public_key_of).transpose().map_err(other_error)?;
    let passes = key_rings::pass_keys(config, generated)?;

    let generated =
        generated_signing_key(dir, RECEIPT_KEY_FILE, KeyPurpose::Receipts, config.receipt.keys.is_empty())
            .await?;
    let receipts = key_rings::receipt_keys(config, generated)?;

    let subject_keys = subjects::store_in_directory(dir);
    let claims = subjects::claim_verifier(config, &subject_keys).await?;

    let (api, operator_key_source) = operator_key::api_keys(config, dir).await?;
    Ok(ServerKeys {
        api,
        operator_key_source,
        claims,
        subjects: subject_keys,
        receipts,
        passes,
        generated_pass_key,
        draw,
    })
}

fn generated_draw_key(dir: &Path) -> Result<SecretString, RoleError> {
    let secret = load_or_generate_secret(dir, DRAW_KEY_FILE)?;
    if !KeyFormat::DrawKey.accepts(secret.expose_secret()) {
        return Err(other_error(format!(
            "{} is damaged: restore it, or delete it if every opening has been drawn",
            dir.join(DRAW_KEY_FILE).display()
        )));
    }
    Ok(secret)
}

/// Reads a secret from the data directory, generating it on the first start.
fn load_or_generate_secret(dir: &Path, name: &str) -> Result<SecretString, RoleError> {
    let file = dir.join(name);
    if !file.exists() {
        write_key_file(dir, name, &auth::generate_secret())?;
        info!(file = %file.display(), "generated a secret key");
    }
    Ok(SecretString::from(text_file::read(&file).map_err(RoleError::Other)?.trim().to_owned()))
}

fn write_key_file(dir: &Path, name: &str, text: &str) -> Result<(), RoleError> {
    text_file::replace(dir, name, text)
        .map_err(|error| other_error(format!("{}: {error}", dir.join(name).display())))
}

/// Loads or generates the signing key in the file `name`, and returns it if it `is_needed`.
///
/// An existing key's public half is registered either way, so that its signatures still verify after a
/// configured key has replaced it.
async fn generated_signing_key(
    dir: &Path,
    name: &str,
    purpose: KeyPurpose,
    is_needed: bool,
) -> Result<Option<SecretString>, RoleError> {
    let file = dir.join(name);
    if !is_needed && !file.exists() {
        return Ok(None);
    }

    let unusable =
        |_| other_error(format!("{} is damaged: restore it, or delete it to get a new key", file.display()));
    let secret = load_or_generate_secret(dir, name)?;
    let public = key_ring::public_key_of(&secret).map_err(unusable)?;

    let store = KeyStore::in_directory(dir);
    let mut register = store.read().await.map_err(other_error)?.unwrap_or_default();
    if is_needed && register.has_removed(&public) {
        return Err(other_error(format!(
            "{} has a key that was removed: delete it to get a new key",
            file.display()
        )));
    }
    if !register.verification_keys(purpose).contains(&public) {
        register.publish(purpose, public);
        store.merge(&register).await.map_err(other_error)?;
    }
    Ok(is_needed.then_some(secret))
}
