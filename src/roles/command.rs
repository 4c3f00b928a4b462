//! Deciding commands, over Kafka.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, AtomicUsize, Ordering};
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
use usher_http::server::{Gate, Readiness};
use usher_keys::{Registrar, Writing};
use usher_log::Log;
use usher_log::kafka::{KafkaConfig, KafkaLog, Suggestions};
use usher_runtime::listener::Surroundings;
use usher_runtime::shutdown::Shutdown;
use usher_runtime::{RoleError, connect, key_rings, listener, metrics};

use super::capabilities::{self, Service};
use super::health::Ownerless;
use super::staff::{ExtractLog, Staff};
use super::{own_address, parts, servers, subjects, topic, versions};
use crate::{logging, sample};

/// How often to look whether all parts are well.
const LOOK_EVERY: Duration = Duration::from_millis(200);
/// How long others may take to own what this instance owned.
const HAND_OVER_WITHIN: Duration = Duration::from_secs(10);
/// How long what is in flight may take then.
const END_WITHIN: Duration = Duration::from_secs(20);

/// Runs until told to stop.
pub(crate) async fn run(config: Config, sample: bool, shutdown: Shutdown) -> Result<(), RoleError> {
    let stop = shutdown.stop.clone();
    let kafka = connect::kafka(&config)?;
    config.outcomes_come_in_time()?;
    let draw_keys = key_rings::draw_keys(&config, None)?;
    let passes = key_rings::passes(&config, None)?;
    let receipts = Some(key_rings::receipts(&config, None)?);
    let keys = key_rings::keys(&config, Vec::new())?;
    let listener = listener::listen(&config, 8081).await?;
    let reached_at = own_address::of(listener.local_addr()?, &config.kafka.brokers);
    let address = parts::reachable(&config, reached_at)?;
    let metrics = metrics::start()?;
    logging::follow(&config.trace, "command")?;
    let readiness = Readiness::default();
    readiness.set("writer", Err("not following the log yet".to_owned()));

    let log = Arc::new(KafkaLog::new(kafka.clone()).map_err(|error| RoleError::Other(error.to_string()))?);
    let writer_config = parts::writer_config(&config, address, Arc::clone(&draw_keys));
    let format = Arc::clone(&writer_config.format);
    let max_record_bytes = Arc::clone(&writer_config.max_record_bytes);
    // Until it is known who else is there.
    format.store(1, Ordering::Relaxed);
    let writers = Arc::new(WriterThreads::start(writer_config, Arc::clone(&log) as Arc<dyn Log>)?);
    let claims = claims(&config, writers.writers(), stop.clone()).await?;
    let join_rates = parts::join_rates(&config)?;
    parts::tell_of_proxies(&join_rates, readiness.clone());
    let has_database = !config.postgres.url.expose_secret().is_empty();
    let database = has_database.then(|| connect::postgres(&config)).transpose()?;
    let staff = Staff::over(database.clone(), "command", keys.clone(), &config)?;
    let state =
        CommandState { writers: writers.writers(), keys, draw_keys, passes, receipts, claims, join_rates };
    let writing = Writing { state: state.clone(), format: Arc::clone(&format), generated_pass_key: None };
    let registrar = Registrar::new(state.keys.clone(), database.into(), Some(writing));
    let extract_log = ExtractLog { log: Arc::clone(&log) as Arc<dyn Log>, receipts: state.receipts.clone() };
    let staff =
        Staff { registrar, join_rates: Some(Arc::clone(&state.join_rates)), log: Some(extract_log), ..staff };
    parts::look_after_beacons(&config, state.clone(), stop.clone())?;
    if sample {
        let adding = add_sample(state.clone(), config.log.partitions, Arc::clone(&format));
        tokio::spawn(stop.clone().run_until_cancelled_owned(adding));
    }
    let answered_within = Duration::from_millis(config.writer.patience_ms + 2_000);
    let forwarder = Forwarder::new(config.log.partitions, answered_within);
    let (routes, mut openapi) = usher_command::http::router(state.clone(), Some(forwarder.clone()));
    let routes = parts::with_gate(&config, &state, routes, Some(&forwarder), stop.clone());

    let gate = Gate::new(true);
    let owning = Owning {
        kafka,
        log,
        writers: Arc::clone(&writers),
        format,
        max_record_bytes,
        readiness: readiness.clone(),
        gate: gate.clone(),
    };
    let surroundings = Surroundings { readiness, gate, metrics };
    let (of_staff, described) = staff.router(&config, &surroundings, &stop).await?;
    usher_http::openapi::merge(&mut openapi, described);
    let routes = routes.merge(of_staff);
    // Who asks is answered until others own the partitions.
    let handed_over = CancellationToken::new();
    let ownership = owning.spawn(stop.clone(), handed_over.clone());
    let closing = Shutdown { stop: handed_over, ..shutdown };
    capabilities::log_disabled(Service::Command, &config);
    let served = listener::serve(&config, listener, routes, openapi, surroundings, closing).await;
    stop.cancel();
    let owned = ownership.await.map_err(|error| RoleError::Other(error.to_string()))?;
    let ended = tokio::task::spawn_blocking(move || match Arc::try_unwrap(writers) {
        Ok(writers) => writers.stop(),
        Err(_) => warn!("the writers are still in use; other instances will take their partitions over"),
    });
    if tokio::time::timeout(END_WITHIN, ended).await.is_err() {
        warn!(
            "in-flight records were not acknowledged in time; other instances will take the partitions over"
        );
    }
    owned.and(served)?;
    info!("stopped: every acknowledged command is in the log");
    Ok(())
}

/// Adds the sample opening once this instance owns everything, and knows that no
/// older one would have to read it.
async fn add_sample(state: CommandState, partitions: u32, format: Arc<AtomicU32>) {
    while state.writers.owned() < partitions as usize || format.load(Ordering::Relaxed) < formats::NEWEST {
        tokio::time::sleep(LOOK_EVERY).await;
    }
    if let Err(fault) = sample::add(&state).await {
        warn!(%fault, "there is no sample opening");
    }
}

/// What claims are checked with. Their subjects' keys are in the database; it
/// is needed only where claims are taken.
async fn claims(
    config: &Config,
    writers: Writers,
    stop: CancellationToken,
) -> Result<Arc<Claims>, RoleError> {
    if config.claims.issuers.is_empty() && config.postgres.url.expose_secret().is_empty() {
        return Ok(Arc::new(Claims::none()));
    }
    let store = connect::subject_keys(config)?;
    let claims = subjects::claims(config, &store).await?;
    subjects::watch(config, store, writers, stop);
    Ok(claims)
}

/// What it takes to own partitions.
struct Owning {
    kafka: KafkaConfig,
    log: Arc<KafkaLog>,
    writers: Arc<WriterThreads>,
    /// The newest that is written.
    format: Arc<AtomicU32>,
    max_record_bytes: Arc<AtomicUsize>,
    readiness: Readiness,
    gate: Gate,
}

impl Owning {
    /// Waits for the topic, then owns what the group suggests. Told to `stop`, it
    /// has others own it, and says when nothing keeps this instance any more.
    fn spawn(
        self,
        stop: CancellationToken,
        handed_over: CancellationToken,
    ) -> JoinHandle<Result<(), RoleError>> {
        tokio::spawn(async move {
            let owned = self.own(&stop).await;
            // What must not be served must not seem to be: the role ends.
            stop.cancel();
            handed_over.cancel();
            owned
        })
    }

    async fn own(&self, stop: &CancellationToken) -> Result<(), RoleError> {
        let Self { kafka, log, writers, readiness, .. } = self;
        let Some(facts) = servers::wait_for_topic(kafka, readiness, stop).await? else { return Ok(()) };
        if !servers::check_partition_count(&**log, kafka.partitions, stop).await? {
            return Ok(());
        }
        servers::watch_log(
            Arc::clone(log) as Arc<dyn Log>,
            kafka.partitions,
            readiness.clone(),
            stop.clone(),
        );
        let mut danger = topic::look_after(
            Arc::clone(log),
            &facts,
            Arc::clone(&self.max_record_bytes),
            readiness.clone(),
            stop.clone(),
        );
        let suggestions = Suggestions::join(kafka).map_err(|error| RoleError::Other(error.to_string()))?;
        let mut suggested = suggestions.watch();
        let (members, format, heeding) = (suggestions.members(), Arc::clone(&self.format), readiness.clone());
        tokio::spawn(stop.clone().run_until_cancelled_owned(async move {
            versions::heed(members, &format, &heeding).await;
        }));
        let (mut owned, mut all_had_one) = (Vec::new(), false);
        while !stop.is_cancelled() {
            let endangered = danger.borrow_and_update().is_some();
            let wanted: Vec<u32> = suggested.borrow_and_update().iter().copied().collect();
            self.want(if endangered { &[] } else { &wanted }, endangered);
            loop {
                let owns = writers.writers().owned_partitions();
                if owns != owned {
                    info!(partitions = ?owns, "this instance now owns these partitions");
                    owned = owns;
                }
                match writers.caught_up() {
                    true => {
                        let ownerless = Ownerless::of(&writers.writers(), kafka.partitions);
                        all_had_one |= !ownerless.wait();
                        ownerless.tell(readiness, all_had_one);
                    }
                    false => readiness.set("writer", Err("reading the log".to_owned())),
                }
                tokio::select! {
                    changed = suggested.changed() => {
                        if changed.is_err() {
                            return Err(RoleError::Other("the consumer group has stopped".to_owned()));
                        }
                        break;
                    }
                    Ok(()) = danger.changed() => break,
                    () = tokio::time::sleep(LOOK_EVERY) => {}
                    () = stop.cancelled() => break,
                }
            }
        }
        self.hand_over(suggestions).await;
        Ok(())
    }

    /// Leaves the group, and decides on until others own the partitions, so that
    /// nobody is refused meanwhile.
    async fn hand_over(&self, suggestions: Suggestions) {
        self.writers.retire();
        suggestions.leave();
        let (writers, mut others) = (self.writers.writers(), suggestions.members());
        let taken = async {
            while writers.owned() > 0 {
                tokio::time::sleep(LOOK_EVERY).await;
            }
        };
        tokio::select! {
            () = taken => {}
            Ok(_) = others.wait_for(|others| others.as_ref().is_some_and(|others| others.count == 0)) => {
                info!("there is no other instance to own the partitions");
            }
            () = tokio::time::sleep(HAND_OVER_WITHIN) => {
                warn!(partitions = ?writers.owned_partitions(), "these partitions have no new owner yet");
            }
        }
        // It may wait for a broker.
        tokio::task::spawn_blocking(move || drop(suggestions));
    }

    /// Owns these partitions. While the log is in danger it owns none, so that
    /// no timer decides anything either, and who sends a command is told so
    /// instead of being kept waiting for an owner.
    fn want(&self, partitions: &[u32], endangered: bool) {
        if endangered {
            self.gate.close("log-endangered", "refusing commands, because new records could be lost");
        }
        self.writers.want(partitions);
        if !endangered {
            self.gate.open();
        }
    }
}
