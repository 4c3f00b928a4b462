//! Shares the writers' snapshots through Postgres: in `command`, and as `usher snapshot`.

use std::sync::Arc;

use secrecy::ExposeSecret;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use tracing::info;
use usher_command::writer::{SharedSnapshots, WriterConfig, check_partition_count};
use usher_config::Config;
use usher_log::Log;
use usher_runtime::{RoleError, connect, other_error};

use super::shared;

/// Starts downloading the shared snapshots, if there is a database, and makes the writers of `writer_config`
/// wait until the returned task has finished. Then uploads new snapshots until `stop` is cancelled.
pub(super) fn start_sharing(
    config: &Config,
    writer_config: &mut WriterConfig,
    log: Arc<dyn Log>,
    stop: CancellationToken,
) -> Result<Option<JoinHandle<()>>, RoleError> {
    if config.postgres.url.expose_secret().is_empty() {
        return Ok(None);
    }
    let shared = connect_to_database(config, log)?;
    let (snapshots, deferral) = shared::local_snapshots(config).deferred();
    writer_config.snapshots = Some(snapshots);
    Ok(Some(tokio::spawn(async move {
        stop.run_until_cancelled(shared.download()).await;
        drop(deferral);
        tokio::spawn(stop.run_until_cancelled_owned(shared.keep_uploading()));
    })))
}

/// Runs `usher snapshot`.
pub(crate) async fn build(config: Config, stop: CancellationToken) -> Result<(), RoleError> {
    let log = connect::kafka_log(&config)?;
    let shared = connect_to_database(&config, Arc::clone(&log))?;
    let pass_over = config.writer.pass_over.iter().copied().collect();
    let building = async {
        check_partition_count(&*log, config.log.partitions).await?;
        shared.build(&pass_over).await.map_err(other_error)
    };
    let built = stop.run_until_cancelled(building).await;
    built.ok_or_else(|| other_error("interrupted; run it again to build the remaining partitions"))??;
    info!("the shared snapshots are up to date");
    Ok(())
}

fn connect_to_database(config: &Config, log: Arc<dyn Log>) -> Result<SharedSnapshots, RoleError> {
    Ok(SharedSnapshots::new(
        shared::local_snapshots(config),
        connect::postgres(config)?,
        log,
        config.log.partitions,
    ))
}
