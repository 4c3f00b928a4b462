//! `usher audit watch`: checks every rule continuously during a sale.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use axum::Router;
use clap::Args;
use tracing::{error, info, warn};
use usher_audit::formatting::api_name;
use usher_audit::published_heads::ChainHead;
use usher_audit::rule_checker::{DoubleBooking, Rule, RuleChecker, ShowingRef};
use usher_audit::validation::LogValidator;
use usher_config::Config;
use usher_events::ids::SeatId;
use usher_http::server::{ApiGate, Readiness};
use usher_runtime::listener::ServerLayers;
use usher_runtime::shutdown::Shutdown;
use usher_runtime::{listener, metrics};

use super::checkpoints::CheckpointPublisher;
use super::reading::LogReader;
use super::{AuditError, EXIT_VIOLATION, LogOptions, receipt};

/// How often to poll for new records at the end of the log.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// How long to wait before retrying after the log could not be read.
const RETRY_DELAY: Duration = Duration::from_secs(5);
/// Maximum number of violations that are logged individually. All are counted in the metrics.
const MAX_LOGGED_VIOLATIONS: u64 = 100;
/// A search for duplicate showings covers every opening, so the next one waits this many times as long as it took.
const PAUSE_TO_SEARCH_RATIO: u32 = 50;

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    source: LogOptions,
    /// Also publish signed checkpoints of the log in this directory, so that later tampering can be detected.
    /// Requires a receipt key.
    #[arg(long, value_name = "DIR")]
    publish: Option<PathBuf>,
    /// Seconds between checkpoints. None is published if the log has not changed.
    #[arg(long, value_name = "SECONDS", default_value_t = 60, value_parser = clap::value_parser!(u64).range(1..=86_400), requires = "publish")]
    every: u64,
    /// Have a transparency log witness cosign the checkpoints (c2sp.org/tlog-witness).
    #[arg(long, value_name = "URL", requires = "publish")]
    witness: Option<String>,
}

/// Publishes checkpoints at a fixed interval.
struct PublishSchedule {
    publisher: CheckpointPublisher,
    interval: Duration,
    next_publish_at: Instant,
    /// Whether the last attempt to publish failed.
    last_attempt_failed: bool,
}

impl PublishSchedule {
    fn from_options(config: &Config, options: &Options) -> Result<Option<Self>, AuditError> {
        let Some(folder) = options.publish.clone() else { return Ok(None) };
        let keys = receipt::local_receipt_keys(config, &options.source)?;
        let Some((_, key)) = keys.first() else {
            return Err(AuditError::bad_request(
                "a checkpoint needs a key: `usher key receipt` makes one for receipt.keys",
            ));
        };
        let publisher = CheckpointPublisher::new(folder, &config.pass.issuer, key, options.witness.clone());
        let every = Duration::from_secs(options.every);
        let next = Instant::now();
        Ok(Some(Self {
            publisher: publisher.map_err(AuditError::bad_request)?,
            interval: every,
            next_publish_at: next,
            last_attempt_failed: false,
        }))
    }

    /// Publishes a checkpoint if the interval has passed. Call this only when the whole log has been read.
    async fn publish_if_due(&mut self, validator: &LogValidator) {
        if Instant::now() < self.next_publish_at {
            return;
        }
        self.next_publish_at = Instant::now() + self.interval;
        let published = self.publisher.publish(validator.heads()).await;
        if let Err(fault) = &published
            && !self.last_attempt_failed
        {
            warn!(%fault, "failed to publish or witness a checkpoint; retrying with the next one");
        }
        self.last_attempt_failed = published.is_err();
    }
}

/// Watches the log until shutdown. Exits with 1 if a rule was violated.
pub(super) async fn run(config: &Config, options: Options) -> Result<ExitCode, AuditError> {
    let source = &options.source;
    let shutdown =
        Shutdown::on_signal(Duration::from_secs(config.http.shutdown_delay_s)).map_err(AuditError::log)?;
    let stop = shutdown.stop.clone();

    let listener = listener::listen(config, 8084).await.map_err(AuditError::bad_request)?;
    let metrics = metrics::start().map_err(AuditError::bad_request)?;
    let readiness = Readiness::default();
    readiness.set("audit", Err("reading the log from its beginning".to_owned()));

    let mut publishing = PublishSchedule::from_options(config, &options)?;
    let published = publishing.iter().flat_map(|publishing| publishing.publisher.heads());
    let mut follower = LogFollower::open(config, source, published)?;
    info!(log = follower.reader.location, "monitoring all rules");
    for rule in Rule::ALL {
        metrics::record_rule_violations(api_name(&rule), 0);
    }

    let surroundings = ServerLayers { readiness: readiness.clone(), gate: ApiGate::new(true), metrics };
    let openapi = Default::default();
    let serving = listener::serve(config, listener, Router::new(), openapi, surroundings, shutdown);
    let watching = stop.run_until_cancelled(watch(&mut follower, &mut publishing, &readiness));
    let (served, watched) = tokio::join!(serving, async {
        let watched = watching.await.unwrap_or(Ok(()));
        stop.cancel();
        watched
    });

    served.map_err(AuditError::bad_request)?;
    watched?;
    Ok(if follower.has_violations { EXIT_VIOLATION.into() } else { ExitCode::SUCCESS })
}

/// Finds seats that were booked in two showings with one external id. They count as violations of the rule `seats`.
#[derive(Default)]
struct DuplicateSearch {
    next_search_at: Option<Instant>,
    /// What the last search found. Only a second finding counts, because the cancellation that separates two bookings may
    /// be in a partition that was read a moment too early.
    suspected: BTreeSet<(SeatId, [ShowingRef; 2])>,
    reported: BTreeSet<(SeatId, [ShowingRef; 2])>,
}

impl DuplicateSearch {
    /// Logs and counts new double bookings. Call this only when the whole log has been read.
    fn report_if_due(&mut self, checker: &RuleChecker) {
        let started = Instant::now();
        if self.next_search_at.is_some_and(|due| started < due) {
            return;
        }

        let suspected = std::mem::take(&mut self.suspected);
        let found = checker.duplicates().into_iter().flat_map(|duplicate| duplicate.double_bookings);
        for DoubleBooking { seat, showings, .. } in found {
            let finding = (seat, showings);
            if suspected.contains(&finding) && self.reported.insert(finding.clone()) {
                self.report(&finding);
            }
            self.suspected.insert(finding);
        }

        self.next_search_at = Some(started + started.elapsed() * PAUSE_TO_SEARCH_RATIO);
    }

    fn report(&self, (seat, [first, second]): &(SeatId, [ShowingRef; 2])) {
        let rule = api_name(&Rule::Seats);
        metrics::record_rule_violations(rule.clone(), 1);
        if self.reported.len() as u64 <= MAX_LOGGED_VIOLATIONS {
            let what =
                format!("seat {seat} was booked in both {first} and {second}, which share an external id");
            error!(opening = %second.opening, rule, what, "A RULE WAS BROKEN: `usher audit check` lists the seats");
        }
    }
}

/// Follows a log, validating new records as they arrive.
struct LogFollower<'a> {
    config: &'a Config,
    source: &'a LogOptions,
    reader: LogReader,
    /// Number of violations already reported, by rule.
    reported_violation_counts: BTreeMap<Rule, u64>,
    duplicates: DuplicateSearch,
    has_violations: bool,
}

impl<'a> LogFollower<'a> {
    /// Opens the log at its beginning. Validation requires it to contain the hash chain heads `heads`.
    fn open(
        config: &'a Config,
        source: &'a LogOptions,
        heads: impl Iterator<Item = ChainHead>,
    ) -> Result<Self, AuditError> {
        let mut opened = LogReader::new(config, source, None)?;
        heads.for_each(|head| opened.add_published_head(head));
        Ok(Self {
            config,
            source,
            reader: opened,
            reported_violation_counts: BTreeMap::new(),
            duplicates: DuplicateSearch::default(),
            has_violations: false,
        })
    }

    /// Validates the next records. Returns false if there are none.
    async fn validate_new_records(&mut self) -> Result<bool, AuditError> {
        let validated = self.reader.validate_next_batch(None, &mut |_| {}).await;
        if validated.is_err() && self.reader.source().has_diverged() {
            warn!("the log was replaced or shortened; checking it again against what was read before");
            let reopened = Self::open(self.config, self.source, self.reader.validator.heads())?;
            *self = Self { has_violations: self.has_violations, ..reopened };
            return Ok(true);
        }
        let has_more = validated?;
        if !has_more {
            // Every published hash chain head predates this read, so a head that the read did not reach is
            // missing from the log.
            self.reader.validator.finish();
            self.duplicates.report_if_due(&self.reader.validator.referee);
        }
        self.has_violations |=
            self.reader.validator.referee.violation_count() > 0 || !self.duplicates.reported.is_empty();
        let (read, all) = self.reader.progress();
        metrics::set_audit_lag(all.saturating_sub(read));
        report_new_violations(&self.reader, &mut self.reported_violation_counts);
        Ok(has_more)
    }
}

/// Follows the log and audits each new record, until an unrecoverable error occurs.
async fn watch(
    follower: &mut LogFollower<'_>,
    publishing: &mut Option<PublishSchedule>,
    readiness: &Readiness,
) -> Result<(), AuditError> {
    let mut is_unreadable = false;
    loop {
        let has_more = match follower.validate_new_records().await {
            Ok(has_more) => has_more,
            Err(AuditError::Log(why)) if follower.reader.is_retryable() => {
                if !std::mem::replace(&mut is_unreadable, true) {
                    warn!(why, "failed to read the log; retrying");
                }
                readiness.set("audit", Err(why));
                tokio::time::sleep(RETRY_DELAY).await;
                continue;
            }
            // The records after this error cannot be validated, so stop.
            Err(failure) => return Err(failure),
        };

        if std::mem::take(&mut is_unreadable) {
            info!("the log is readable again");
        }
        if !has_more {
            readiness.set("audit", Ok(()));
            if let Some(publishing) = publishing {
                publishing.publish_if_due(&follower.reader.validator).await;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
}

/// Logs and counts the violations found since the last call.
fn report_new_violations(opened: &LogReader, known: &mut BTreeMap<Rule, u64>) {
    let checker = &opened.validator.referee;
    let before: u64 = known.values().sum();
    if checker.violation_count() == before {
        return;
    }
    let new = checker.violations().iter().skip(usize::try_from(before).unwrap_or(usize::MAX));
    for violation in new.take(usize::try_from(MAX_LOGGED_VIOLATIONS.saturating_sub(before)).unwrap_or(0)) {
        let opening = &violation.opening;
        let offset = violation.offset;
        error!(
            %opening, offset, rule = api_name(&violation.broken.rule()), what = %violation.broken,
            "A RULE WAS BROKEN: `usher audit report` shows who was affected and how"
        );
    }
    for rule in Rule::ALL {
        let now = checker.violations_of_rule(rule);
        let reported_count = known.entry(rule).or_default();
        metrics::record_rule_violations(api_name(&rule), now - *reported_count);
        *reported_count = now;
    }
}
