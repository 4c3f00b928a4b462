//! `usher migrate`: creates the Kafka topics and applies database migrations.

use secrecy::ExposeSecret;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};
use usher_backup::logs::{Location, logged_keys};
use usher_config::{Config, ConfigError};
use usher_keys::KeyStore;
use usher_log::kafka::{EventTopic, KafkaConfig, ensure_topics, repair_topic};
use usher_outbound::database::Database;
use usher_projector::analytics::{
    AnalystWriteAccess, RetiredView, analysts_without_temp_file_limit, grant_analyst_access,
    remaining_retired_views,
};
use usher_projector::checkpoints::migrate;
use usher_runtime::{RoleError, connect, other_error};

use super::servers;

/// Creates the topics if brokers are configured, migrates the tables if a database is, and sets up the
/// `analyst` role if requested. With `repair`, also corrects the log topic's settings. Safe to repeat.
pub(crate) async fn run(
    config: Config,
    repair: bool,
    analyst: Option<String>,
    interrupt: &CancellationToken,
) -> Result<(), RoleError> {
    let kafka = connect::kafka(&config);
    let has_database = !config.postgres.url.expose_secret().is_empty();

    match kafka {
        Ok(kafka) => {
            if repair {
                repair_topic_settings(&kafka).await?;
            }
            let facts = ensure_topics(&kafka).await.map_err(|error| RoleError::Other(error.to_string()))?;
            if !config.kafka.events_topic.is_empty() {
                EventTopic::create_if_missing(&kafka, &config.kafka.events_topic)
                    .await
                    .map_err(other_error)?;
            }
            info!(
                topic = kafka.topic,
                partitions = facts.partitions,
                replicas = facts.replicas,
                "the topics exist"
            );
        }
        Err(missing) if !has_database => return Err(missing),
        Err(_) => info!("kafka.brokers is not set; skipping the topics"),
    }

    if has_database {
        let pool = connect::postgres(&config)?;
        servers::refuse_shared_sessions(&pool).await?;
        let migrated = interrupt.run_until_cancelled(migrate(&pool)).await;
        let migrated =
            migrated.ok_or_else(|| other_error("interrupted: run this command again to continue"))?;
        migrated.map_err(|error| RoleError::Other(format!("the tables: {error}")))?;
        info!("the tables are up to date");
        warn_of_retired_views(&pool).await?;
        seed_database(&config, &pool).await?;

        if let Some(role) = analyst {
            let writes = grant_analyst_access(&pool, &role).await;
            let writes = writes.map_err(|error| RoleError::Other(error.to_string()))?;
            info!(role, "granted the role read access to the views in schema analytics");
            if writes == AnalystWriteAccess::LargeObjects {
                warn!(
                    role,
                    "the role can still create large objects: run this command as a superuser to revoke that from \
                     all roles"
                );
            }
        }

        for role in analysts_without_temp_file_limit(&pool).await.map_err(other_error)? {
            warn!(
                role,
                "the role's queries can fill the disk with temporary files: set temp_file_limit for the server, or \
                 run `usher migrate --analyst {role}` as a superuser"
            );
        }
    } else if analyst.is_some() {
        return Err(ConfigError::Missing("postgres.url", "POSTGRES__URL").into());
    } else {
        info!("postgres.url is not set; skipping database migrations");
    }
    Ok(())
}

async fn repair_topic_settings(kafka: &KafkaConfig) -> Result<(), RoleError> {
    let mended = repair_topic(kafka).await.map_err(|error| RoleError::Other(error.to_string()))?;
    for fault in &mended {
        info!(topic = kafka.topic, setting = %fault.setting, was = fault.actual, "mended");
    }
    if mended.is_empty() {
        info!(topic = kafka.topic, "the topic's settings need no repair");
    }
    Ok(())
}

async fn warn_of_retired_views(database: &Database) -> Result<(), RoleError> {
    let views = remaining_retired_views(database).await.map_err(other_error)?;
    for RetiredView { name, successor, dependents } in views {
        warn!(
            view = name,
            ?dependents,
            successor,
            "this view has wrong figures, and was kept only because other objects depended on it: change them to \
             read its successor, then run `DROP VIEW analytics.{name}`"
        );
    }
    Ok(())
}

/// Copies the key register from the log into a new database. Without a stored register, the roles that do not
/// read key events refuse all API keys.
async fn seed_database(config: &Config, database: &Database) -> Result<(), RoleError> {
    let store = KeyStore::Database(database.clone());
    if store.read().await.map_err(other_error)?.is_none() {
        match logged_keys(config, &Location::Kafka(None), u64::MAX).await {
            Ok(register) => store.merge(&register).await.map_err(other_error)?,
            Err(error) => {
                warn!(%error, "cannot read key revocations from the log: `query` refuses API keys until a `command` has stored them")
            }
        }
    }
    Ok(())
}
