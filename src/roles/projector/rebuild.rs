//! Runs `usher projector rebuild`.

use std::time::{Duration, Instant};

use secrecy::ExposeSecret;
use tokio::signal::unix::{SignalKind, signal};
use tokio_util::sync::CancellationToken;
use usher_command::writer;
use usher_config::Config;
use usher_projector::progress::StoredProgress;
use usher_projector::repair::POLL_INTERVAL;
use usher_projector::view_rebuild::{RebuildError, RebuildProgress, ViewRebuild};
use usher_runtime::{RoleError, connect, other_error};
use usher_text::terminal::show;

use super::Stores;
use crate::cli::View;

/// How long to wait for a sign of a running projector.
const PROJECTOR_TIMEOUT: Duration = Duration::from_secs(20);
/// How long all checks before a rebuild may take.
const CHECK_TIMEOUT: Duration = Duration::from_mins(2);
/// How long the replay may make no progress. The largest draw is one record, and takes minutes.
const STALL_TIMEOUT: Duration = Duration::from_mins(5);
const REPORT_INTERVAL: Duration = Duration::from_secs(5);

/// Whether the command may start a rebuild. It always continues one that is in progress.
#[derive(Debug, Clone, Copy)]
pub(super) enum Start {
    Never,
    IfIdle { is_confirmed: bool },
}

/// Why the command ended before the view was rebuilt.
#[derive(Debug, thiserror::Error)]
enum Unfinished {
    #[error(
        "postgres.url is not set: run this command with the settings of `projector`. To rebuild the views of `serve`, \
         stop it, delete `snapshots` in its data directory, and start it again"
    )]
    NoDatabase,
    #[error(
        "Kafka, Redis or Postgres does not respond. Nothing was changed: run this command again once they do"
    )]
    CheckTimedOut,
    #[error(
        "a sale may be running, and this rebuild would interrupt it. Nothing was changed: add --yes to confirm"
    )]
    Unconfirmed,
    #[error("interrupted. Nothing was changed")]
    Cancelled,
    #[error("interrupted. The projectors continue the rebuild: to follow it, run this command with --follow")]
    Detached,
    #[error(
        "the rebuild is not advancing: check the projectors' /health/ready, or restart them. Then run this command with \
         --follow"
    )]
    Stalled,
    #[error("{0}. The rebuild may be unfinished: run this command with --follow")]
    LostContact(String),
}

impl From<Unfinished> for RoleError {
    fn from(reason: Unfinished) -> Self {
        other_error(reason)
    }
}

/// The usual advice is to run the command again. Once a rebuild has begun, that could clear the view a second time.
fn error_during_rebuild(error: RebuildError) -> RoleError {
    match error {
        RebuildError::Store(cause) => Unfinished::LostContact(cause.to_string()).into(),
        RebuildError::View(cause) => Unfinished::LostContact(cause.to_string()).into(),
        other => other_error(other),
    }
}

impl View {
    fn is_needed_by_visitors(self) -> bool {
        match self {
            Self::Queue | Self::Booking => true,
            Self::History
            | Self::Analytics
            | Self::SeatEvents
            | Self::Outcomes
            | Self::Till
            | Self::Directory
            | Self::Demand => false,
        }
    }

    /// What users notice while the view is being rebuilt.
    fn effects(self) -> &'static [&'static str] {
        match self {
            Self::Queue => &[
                "unavailable: openings and their status, live updates, queue positions and draws",
                "unavailable: visitors' histories, the list of visitors, sales figures, reports and the till",
                "visitors may miss their turn, unless you pause the opening",
            ],
            Self::Booking => &[
                "unavailable: openings' status, live updates, seat maps, holds, bookings, refunds and door lists",
                "unavailable: sales figures, reports, the till, venues and search",
                "webhooks wait until the view is back",
                "visitors cannot choose seats, and may lose their turn",
            ],
            Self::History => &[
                "unavailable: visitors' histories, and search by queue ticket",
                "unavailable, also for a while afterwards: queue tickets and draws of closed openings",
            ],
            Self::Analytics => &[
                "unavailable: reports, and the list of visitors",
                "incomplete: the SQL views in the schema analytics",
            ],
            Self::SeatEvents | Self::Outcomes => &["incomplete: the SQL views in the schema analytics"],
            Self::Till => &[
                "unavailable: GET /v1/till, and the till in reports",
                "incomplete: the SQL views till_v1, till_v2, refunds_v2 and booked_seats_v3",
            ],
            Self::Directory => &[
                "unavailable: the public timetable, GET /v1/venues, /v1/showings, /v1/search and /v1/overlaps, and the till by key",
                "unavailable: GET /v1/openings with `venue` or `current`, and the start page's times",
                "incomplete: the SQL views till_by_key_v1 and till_by_key_v2",
                "webhooks wait until the view is back",
            ],
            Self::Demand => &[
                "unavailable: the Dashboard's counts of fans who asked to wait",
                "incomplete: the SQL views venue_demand_v1, visitor_venues_v1, venue_waits_v1 and venue_calls_v1",
            ],
        }
    }
}

pub(super) async fn run(
    config: &Config,
    view: View,
    start: Start,
    interrupt: &CancellationToken,
) -> Result<(), RoleError> {
    if config.postgres.url.expose_secret().is_empty() {
        return Err(Unfinished::NoDatabase.into());
    }
    let stores = Stores::new(config)?;
    let name = stores.store(view).projection();
    if !matches!(start, Start::Never) {
        show(&format!("While the {name} view is being rebuilt:\n  {}\n", view.effects().join("\n  ")));
    }

    let checks = tokio::time::timeout(CHECK_TIMEOUT, prepare(config, &stores, view));
    let checked = interrupt.run_until_cancelled(checks).await.ok_or(Unfinished::Cancelled)?;
    let rebuild = checked.map_err(|_| Unfinished::CheckTimedOut)??;

    // The projectors can finish a rebuild only once the view is cleared. So an interrupt waits for that, and a closed
    // terminal, as after a dropped SSH connection, does not end the command.
    let _hangups = signal(SignalKind::hangup()).map_err(other_error)?;

    if rebuild.is_in_progress().await.map_err(other_error)? {
        show("Continuing the rebuild that is in progress.\n");
    } else {
        let Start::IfIdle { is_confirmed } = start else {
            show(&format!("No rebuild of the {name} view is in progress.\n"));
            return Ok(());
        };
        if !is_confirmed && view.is_needed_by_visitors() && !rebuild.are_all_openings_closed().await {
            return Err(Unfinished::Unconfirmed.into());
        }
        rebuild.request().await.map_err(other_error)?;
        show("Clearing the view.\n");
    }
    rebuild.clear().await.map_err(error_during_rebuild)?;

    interrupt.run_until_cancelled(follow(&rebuild)).await.ok_or(Unfinished::Detached)??;
    show(&format!("The {name} view is rebuilt.\n"));
    Ok(())
}

async fn prepare(config: &Config, stores: &Stores, view: View) -> Result<ViewRebuild, RoleError> {
    let log = connect::kafka_log(config)?;
    let partitions = config.log.partitions;
    writer::check_partition_count(&*log, partitions).await?;

    let servers = StoredProgress { queues: connect::redis_queues(config)?, pool: stores.database.clone() };
    let rebuild =
        ViewRebuild::prepare(&*log, partitions, stores.store(view), servers).await.map_err(other_error)?;
    rebuild.wait_for_projector(PROJECTOR_TIMEOUT).await.map_err(other_error)?;
    Ok(rebuild)
}

/// Prints the replay's progress until the view is served again.
async fn follow(rebuild: &ViewRebuild) -> Result<(), RoleError> {
    let mut report_at = Instant::now();
    let mut advanced_at = Instant::now();
    let mut previous = 0;
    loop {
        let RebuildProgress { applied_records, total_records, is_complete } =
            rebuild.progress().await.map_err(error_during_rebuild)?;
        if is_complete || Instant::now() >= report_at {
            let percent = (applied_records * 100).checked_div(total_records).unwrap_or(100);
            show(&format!("Replayed {applied_records} of {total_records} records ({percent}%).\n"));
            report_at = Instant::now() + REPORT_INTERVAL;
        }

        // This pause also lets `query` notice that the view is complete before the command says so.
        tokio::time::sleep(POLL_INTERVAL * 2).await;
        if is_complete {
            return Ok(());
        }

        if std::mem::replace(&mut previous, applied_records) != applied_records {
            advanced_at = Instant::now();
        } else if advanced_at.elapsed() >= STALL_TIMEOUT {
            return Err(Unfinished::Stalled.into());
        }
    }
}
