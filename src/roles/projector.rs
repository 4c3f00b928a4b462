//! The projector role, which updates the views in Redis and Postgres from the log.

mod rebuild;
mod sharing;

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use clap::ValueEnum;
use serde_json::json;
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};
use usher_config::Config;
use usher_export::schedule;
use usher_http::server::{ApiGate, Readiness};
use usher_log::Log;
use usher_log::kafka::{self, KafkaLog};
use usher_outbound::database::Database;
use usher_outbound::database::reservation::SplitPool;
use usher_projector::analytics::{PostgresAnalytics, PostgresOutcomes, PostgresSeatEvents};
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::dead_letter::{DeadLetter, DeadLetters};
use usher_projector::demand::PostgresDemand;
use usher_projector::directory::postgres::PostgresDirectory;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::lost_records::ProtectedTopic;
use usher_projector::projection::{self, Announcer, Projections};
use usher_projector::queue::redis;
use usher_projector::store::{Store, StoreError};
use usher_projector::till::PostgresTill;
use usher_projector::webhooks::MessageEnricher;
use usher_runtime::listener::ServerLayers;
use usher_runtime::shutdown::Shutdown;
use usher_runtime::{RoleError, connect, key_rings, listener, metrics};
use usher_stream::publisher::Publisher;
use usher_text::terminal;

use self::sharing::PartitionSharing;
use super::capabilities::{self, Service};
use super::lost_records::{self, LossMonitor};
use super::staff::StaffRoutes;
use super::webhooks::{Webhooks, start_outbox_upkeep};
use super::{health, servers, topic};
use crate::cli::{ProjectorAction, View};
use crate::logging;

/// How long view updates in progress may take at shutdown.
const STOP_TIMEOUT: Duration = Duration::from_secs(10);

/// Writes dead letters to their own Kafka topic.
struct DeadLetterTopic(kafka::DeadLetters);

#[async_trait]
impl DeadLetters for DeadLetterTopic {
    async fn put(&self, letter: &DeadLetter) -> Result<(), String> {
        let letter = kafka::DeadLetter {
            projection: letter.projection.to_owned(),
            partition: letter.partition,
            offset: letter.record.offset,
            reason: letter.reason.clone(),
            record: letter.record.record.clone(),
        };
        self.0.append(&letter).await.map(drop).map_err(|error| error.to_string())
    }
}

/// The view stores in Redis and Postgres.
struct Stores {
    queues: Arc<dyn Store>,
    bookings: Arc<dyn Store>,
    /// The Postgres database that holds every view except the queue view.
    database: Database,
    /// The health check's own connection. Stalled views can hold all others while Postgres is reachable.
    health_database: Database,
}

impl Stores {
    fn new(config: &Config) -> Result<Self, RoleError> {
        let SplitPool { shared: pool, reserved } = SplitPool::new(connect::postgres(config)?);
        let topic = ProtectedTopic::new(pool.clone(), &config.kafka.topic);
        Ok(Self {
            queues: Arc::new(connect::redis_queues(config)?.with_archive(pool.clone())),
            bookings: Arc::new(PostgresBookings::new(pool.clone()).protecting(topic)),
            database: pool,
            health_database: reserved,
        })
    }

    fn store(&self, view: View) -> Arc<dyn Store> {
        let pool = self.database.clone();
        match view {
            View::Queue => Arc::clone(&self.queues),
            View::Booking => Arc::clone(&self.bookings),
            View::History => Arc::new(PostgresHistory::new(pool)),
            View::Analytics => Arc::new(PostgresAnalytics::new(pool)),
            View::SeatEvents => Arc::new(PostgresSeatEvents::new(pool)),
            View::Outcomes => Arc::new(PostgresOutcomes::new(pool)),
            View::Till => Arc::new(PostgresTill::new(pool)),
            View::Directory => Arc::new(PostgresDirectory::new(pool)),
            View::Demand => Arc::new(PostgresDemand::new(pool)),
        }
    }

    fn into_all_stores(self) -> Vec<Arc<dyn Store>> {
        View::value_variants().iter().map(|view| self.store(*view)).collect()
    }
}

/// Returns the stores of all views, and the webhook outbox.
fn projection_stores(config: &Config) -> Result<Vec<Arc<dyn Store>>, RoleError> {
    let mut stores = Stores::new(config)?.into_all_stores();
    stores.extend(Webhooks::in_database(config)?.as_ref().map(Webhooks::projection_store));
    Ok(stores)
}

/// Runs the projector role until shutdown.
pub(crate) async fn run(config: Config, shutdown: Shutdown) -> Result<(), RoleError> {
    let config = Arc::new(config);
    let stop = shutdown.stop.clone();
    let kafka = connect::kafka(&config)?;
    let webhooks = Webhooks::in_database(&config)?;
    let stores = Stores::new(&config)?;
    let queues = connect::redis_queues(&config)?;
    let keys = key_rings::api_keys(&config, Vec::new())?;
    let staff = StaffRoutes::with_database(Some(stores.database.clone()), "projector", keys, &config)?;

    let listener = listener::listen(&config, 8083).await?;
    let metrics = metrics::start()?;
    logging::start_tracing(&config.trace, "projector")?;

    let readiness = Readiness::default();
    readiness.set("projections", Err("not reading the log yet".to_owned()));
    servers::watch_store("redis", Arc::clone(&stores.queues), readiness.clone(), stop.clone());
    let reserved = Arc::new(PostgresBookings::new(stores.health_database.clone()));
    let shared = Arc::clone(&stores.bookings);
    servers::watch_store_with_reserve("postgres", reserved, shared, readiness.clone(), stop.clone());
    servers::watch_redis(queues.clone(), readiness.clone(), stop.clone());
    servers::watch_pooler(stores.database.clone(), readiness.clone(), stop.clone());
    if let Some(webhooks) = &webhooks {
        start_outbox_upkeep(stores.database.clone(), webhooks, stop.clone());
    }

    if !config.export.dir.is_empty() {
        tokio::spawn(schedule::run_periodically(Arc::clone(&config), stop.clone()));
    }

    let monitoring = readiness.clone();
    let task_shutdown = shutdown.clone();
    let task_config = Arc::clone(&config);
    let enricher = MessageEnricher::new(
        Arc::new(PostgresBookings::new(stores.database.clone())),
        Arc::new(PostgresDirectory::new(stores.database.clone())),
        kafka.partitions,
    );
    let webhook_delivery = webhooks.map(|webhooks| (webhooks, Arc::new(enricher)));
    let mut projecting = tokio::spawn(async move {
        let projected = run_projections(
            &task_config,
            &kafka,
            stores,
            webhook_delivery,
            queues,
            &monitoring,
            &task_shutdown,
        )
        .await;
        task_shutdown.stop.cancel();
        projected
    });

    let layers = ServerLayers { readiness, gate: ApiGate::new(true), metrics };
    let (routes, openapi) = staff.router(&config, &layers, &stop).await?;
    capabilities::log_disabled(Service::Projector, &config);
    let served = listener::serve(&config, listener, routes, openapi, layers, shutdown).await;

    stop.cancel();
    match tokio::time::timeout(STOP_TIMEOUT, &mut projecting).await {
        Ok(projected) => projected.map_err(|error| RoleError::Other(error.to_string()))??,
        Err(_) => {
            projecting.abort();
            warn!(
                "abandoning a view update because its store is not responding; it is retried at the next \
                 start"
            );
        }
    }
    info!("stopped");
    served
}

/// Starts publishing the public events, if a topic is configured for them.
fn start_publisher(
    config: &Config,
    kafka: &kafka::KafkaConfig,
    readiness: &Readiness,
    stop: CancellationToken,
) -> Option<JoinHandle<()>> {
    let topic = Some(&config.kafka.events_topic).filter(|topic| !topic.is_empty())?;
    let publisher = Publisher {
        kafka: kafka.clone(),
        topic: topic.clone(),
        group: format!("{}{topic}", sharing::group_prefix(&config.kafka.group)),
        excluded_records: config.writer.pass_over.iter().map(|at| (at.partition, at.offset)).collect(),
        spill_dir: config.data.dir.clone(),
        readiness: readiness.clone(),
    };
    Some(publisher.spawn(stop))
}

async fn run_projections(
    config: &Config,
    kafka: &kafka::KafkaConfig,
    stores: Stores,
    webhooks: Option<(Webhooks, Arc<MessageEnricher>)>,
    queues: redis::RedisQueues,
    readiness: &Readiness,
    Shutdown { leaving, stop }: &Shutdown,
) -> Result<(), RoleError> {
    let Some(facts) = servers::wait_for_topic(kafka, readiness, stop).await? else { return Ok(()) };
    let other = |error: kafka::KafkaConfigError| RoleError::Other(error.to_string());
    let kafka_log = Arc::new(KafkaLog::new(kafka.clone()).map_err(other)?);
    let log = Arc::clone(&kafka_log) as Arc<dyn Log>;
    if !servers::check_partition_count(&*log, kafka.partitions, stop).await? {
        return Ok(());
    }

    servers::watch_log(Arc::clone(&log), kafka.partitions, readiness.clone(), stop.clone());
    // Nothing reads `risks` here, because a projector keeps updating the views even if the log is at risk of losing
    // data. The monitors only report the problem.
    let risks = watch::Sender::default();
    topic::spawn_monitor(kafka_log, &facts, Arc::default(), risks.clone(), readiness.clone(), stop.clone());
    let protected = ProtectedTopic::new(stores.database.clone(), &kafka.topic);
    let monitor = LossMonitor::new(protected, Arc::clone(&log), kafka.partitions, risks, readiness.clone());
    tokio::spawn(stop.clone().run_until_cancelled_owned(monitor.start(stop.clone())));

    let stores = stores.into_all_stores();
    let dead_letters: Arc<dyn DeadLetters> =
        Arc::new(DeadLetterTopic(kafka::DeadLetters::new(kafka.clone()).map_err(other)?));
    let storing = store_partition_count(queues.clone(), kafka.partitions);
    tokio::spawn(stop.clone().run_until_cancelled_owned(storing));
    let announcer = Announcer::default();
    let publishing = tokio::spawn(redis::publish(queues, announcer.clone()));
    let projections = Projections::start(&log, kafka.partitions, stores.clone(), &dead_letters, &announcer);

    let stop_publisher = stop.child_token();
    let publisher = start_publisher(config, kafka, readiness, stop_publisher.clone());

    let sharing = async {
        let group = sharing::group_name(config);
        let mut sharing = PartitionSharing::new(kafka, &projections, Arc::clone(&log), stores);
        // Leave the consumer group early and keep projecting, so that other instances take over without a
        // gap.
        stop.run_until_cancelled(leaving.run_until_cancelled(sharing.run(&group))).await;
        stop.cancelled().await;
        Ok(())
    };

    let webhook_delivery = async {
        match &webhooks {
            // Start webhooks separately, so that an unavailable outbox does not block the views.
            Some((webhooks, enricher)) if webhooks.register_receivers(stop).await => {
                projections.add(&webhooks.projection_store());
                webhooks.start_delivery(enricher, (&log, kafka.partitions), stop).map(Some)
            }
            _ => Ok(None),
        }
    };

    let webhook_delivery =
        tokio::try_join!(webhook_delivery, sharing, report_projection_health(&projections, readiness, stop));

    stop_publisher.cancel();
    projections.stop().await;
    if let Some(publisher) = publisher {
        publisher.await.map_err(|error| RoleError::Other(format!("the publisher of events: {error}")))?;
    }
    if let (Some(webhook_delivery), (), ()) = webhook_delivery? {
        webhook_delivery.wait().await;
    }
    publishing.abort();
    Ok(())
}

/// Stores the log's partition count with the views, retrying until Redis is available.
async fn store_partition_count(queues: redis::RedisQueues, partitions: u32) {
    while queues.set_partition_count(partitions).await.is_err() {
        tokio::time::sleep(health::CHECK_INTERVAL).await;
    }
}

/// Reports the projections' health to `readiness` until `stop` is cancelled. The instance is unready until
/// the views first catch up, because queries would read empty ones, and while a projection has stopped. It is
/// degraded while one is stalled.
async fn report_projection_health(
    projections: &Projections,
    readiness: &Readiness,
    stop: &CancellationToken,
) -> Result<(), RoleError> {
    let monitoring = async {
        let mut was_stalled = false;
        let mut caught_up = false;
        loop {
            // Taking over more partitions does not make an instance unready again.
            caught_up |= projections.caught_up();
            let stalled = health::stalled_projections(projections);
            match (health::stopped_projections(projections), &stalled) {
                (Some(why), _) => readiness.set("projections", Err(why)),
                (None, _) if !caught_up => {
                    let behind = projections.max_lag();
                    readiness.set("projections", Err(format!("reading the log: {behind} records to go")));
                }
                (None, Some(why)) => readiness.set_degraded("projections", why.clone()),
                (None, None) => readiness.set("projections", Ok(())),
            }

            match projections.deferred().join("; ") {
                none if none.is_empty() => readiness.set(health::DEFERRED_VIEWS_COMPONENT, Ok(())),
                deferred => readiness.set_degraded(health::DEFERRED_VIEWS_COMPONENT, deferred),
            }

            match &stalled {
                Some(why) if !was_stalled => warn!(why, "views are stalled"),
                None if was_stalled => {
                    info!("no view is stalled now; some may still be retrying or catching up")
                }
                _ => {}
            }
            was_stalled = stalled.is_some();
            tokio::time::sleep(health::CHECK_INTERVAL).await;
        }
    };

    stop.run_until_cancelled(monitoring).await;
    Ok(())
}

/// Runs a subcommand of `usher projector`.
pub(crate) async fn run_action(
    config: Config,
    act: ProjectorAction,
    interrupt: CancellationToken,
) -> Result<(), RoleError> {
    let failed = |error: StoreError| match error {
        StoreError::Refused => RoleError::Other("the projection has not stopped there".to_owned()),
        error => RoleError::Other(error.to_string()),
    };

    match act {
        ProjectorAction::Inspect => {
            for store in projection_stores(&config)? {
                for partition in 0..config.log.partitions {
                    let checkpoint = store.checkpoint(partition).await.map_err(failed)?;
                    let stop = store.stopped(partition).await.map_err(failed)?;
                    let line = json!({
                        "projection": store.projection(),
                        "partition": partition,
                        "position": checkpoint.position,
                        "stopped": stop.map(|stop| json!({
                            "offset": stop.offset, "reason": stop.reason, "since": stop.at.to_rfc3339(),
                        })),
                    });
                    terminal::show(&format!("{line}\n"));
                }
            }
            Ok(())
        }
        ProjectorAction::LostRecords { accept } => lost_records::list(&config, accept).await,
        ProjectorAction::Rebuild { projection, yes, follow } => {
            let start =
                if follow { rebuild::Start::Never } else { rebuild::Start::IfIdle { is_confirmed: yes } };
            rebuild::run(&config, projection, start, &interrupt).await
        }
        ProjectorAction::Resume { projection, partition, by } => {
            let store = find_store(&config, &projection)?;
            match projection::resume(&*store, partition, &by).await.map_err(failed)? {
                Some(stop) => terminal::show(&format!(
                    "{projection} of partition {partition} retries offset {}\n",
                    stop.offset
                )),
                None => terminal::show(&format!("{projection} of partition {partition} has not stopped\n")),
            }
            Ok(())
        }
        ProjectorAction::Skip { projection, partition, offset, by, reason } => {
            let store = find_store(&config, &projection)?;
            let kafka = connect::kafka(&config)?;
            let log = KafkaLog::new(kafka).map_err(|error| RoleError::Other(error.to_string()))?;
            projection::skip(&log, &*store, partition, offset, &by, &reason).await.map_err(failed)?;
            info!(projection, partition, offset, by, reason, "a record was skipped");
            terminal::show(&format!(
                "{projection} of partition {partition} continues after offset {offset}\n"
            ));
            Ok(())
        }
    }
}

fn find_store(config: &Config, projection: &str) -> Result<Arc<dyn Store>, RoleError> {
    let stores = projection_stores(config)?;
    let found = stores.iter().find(|store| store.projection() == projection);
    found.cloned().ok_or_else(|| {
        let known: Vec<_> = stores.iter().map(|store| store.projection()).collect();
        RoleError::Setting(format!("--projection: expected one of {}", known.join(", ")))
    })
}
