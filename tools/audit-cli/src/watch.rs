//! `usher audit watch`: every rule, judged while people buy.

use std::collections::BTreeMap;
use std::os::unix::fs::MetadataExt;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use axum::Router;
use clap::Args;
use tracing::{error, info, warn};
use usher_audit::judge::Judge;
use usher_audit::published_heads::Head;
use usher_audit::referee::Rule;
use usher_audit::words::name;
use usher_backup::inventory;
use usher_backup::logs::Location;
use usher_config::Config;
use usher_http::server::{Gate, Readiness};
use usher_runtime::listener::Surroundings;
use usher_runtime::shutdown::Shutdown;
use usher_runtime::{listener, metrics};

use super::checkpoints::Publisher;
use super::reading::{self, Opened};
use super::{BROKEN, Failure, Source, receipt};

/// Whoever is at the log's end looks so often whether there is more.
const LOOKS_EVERY: Duration = Duration::from_millis(500);
/// After the log could not be read.
const TRIES_EVERY: Duration = Duration::from_secs(5);
/// So much of what broke is told in words; all is counted.
const TOLD: u64 = 100;

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    source: Source,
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

/// Checkpoints at a pace.
struct Publishing {
    publisher: Publisher,
    every: Duration,
    next: Instant,
    /// Whether the last one could not be published.
    failed: bool,
}

impl Publishing {
    fn of(config: &Config, options: &Options) -> Result<Option<Self>, Failure> {
        let Some(folder) = options.publish.clone() else { return Ok(None) };
        let keys = receipt::own_keys(config, &options.source)?;
        let Some((_, key)) = keys.first() else {
            return Err(Failure::asked(
                "a checkpoint needs a key: `usher key receipt` makes one for receipt.keys",
            ));
        };
        let publisher = Publisher::new(folder, &config.pass.issuer, key, options.witness.clone());
        let (every, next) = (Duration::from_secs(options.every), Instant::now());
        Ok(Some(Self { publisher: publisher.map_err(Failure::asked)?, every, next, failed: false }))
    }

    /// Publishes where the log stands, once all of it is read, if it is time.
    async fn look(&mut self, judge: &Judge) {
        if Instant::now() < self.next {
            return;
        }
        self.next = Instant::now() + self.every;
        let published = self.publisher.publish(judge.heads()).await;
        if let Err(fault) = &published
            && !self.failed
        {
            warn!(%fault, "failed to publish or witness a checkpoint; retrying with the next one");
        }
        self.failed = published.is_err();
    }
}

/// Watches until told to stop. Ends with 1 if a rule broke.
pub(super) async fn run(config: &Config, options: Options) -> Result<ExitCode, Failure> {
    let source = &options.source;
    let shutdown =
        Shutdown::on_signal(Duration::from_secs(config.http.shutdown_delay_s)).map_err(Failure::log)?;
    let stop = shutdown.stop.clone();
    let listener = listener::listen(config, 8084).await.map_err(Failure::asked)?;
    let metrics = metrics::start().map_err(Failure::asked)?;
    let readiness = Readiness::default();
    readiness.set("audit", Err("reading the log from its beginning".to_owned()));
    let mut publishing = Publishing::of(config, &options)?;
    let published = publishing.iter().flat_map(|publishing| publishing.publisher.heads());
    let mut followed = Followed::open(config, source, published)?;
    info!(log = followed.opened.place, "monitoring all rules");
    for rule in Rule::ALL {
        metrics::broken(name(&rule), 0);
    }
    let surroundings = Surroundings { readiness: readiness.clone(), gate: Gate::new(true), metrics };
    let openapi = Default::default();
    let serving = listener::serve(config, listener, Router::new(), openapi, surroundings, shutdown);
    let watching = stop.run_until_cancelled(watch(&mut followed, &mut publishing, &readiness));
    let (served, watched) = tokio::join!(serving, async {
        let watched = watching.await.unwrap_or(Ok(()));
        stop.cancel();
        watched
    });
    served.map_err(Failure::asked)?;
    watched?;
    Ok(if followed.was_broken { BROKEN.into() } else { ExitCode::SUCCESS })
}

/// The log that is being followed.
struct Followed<'a> {
    config: &'a Config,
    source: &'a Source,
    opened: Opened,
    /// The inode and path of the log's file, unless it is in Kafka.
    file: Option<(u64, PathBuf)>,
    /// How many reads in a row found nothing new.
    idle_reads: u32,
    /// Violations that were reported, by rule.
    known: BTreeMap<Rule, u64>,
    was_broken: bool,
}

impl<'a> Followed<'a> {
    /// Starts at the beginning of a log that must contain `heads`.
    fn open(
        config: &'a Config,
        source: &'a Source,
        heads: impl Iterator<Item = Head>,
    ) -> Result<Self, Failure> {
        let file = match reading::place_of(config, source) {
            Location::Directory(dir) => Some(dir.join(inventory::LOG)),
            Location::File(file) => Some(file),
            Location::Kafka(_) => None,
        };
        let file = file.and_then(|file| Some((file.metadata().ok()?.ino(), file)));
        let mut opened = Opened::new(config, source, None)?;
        heads.for_each(|head| opened.told(head));
        Ok(Self { config, source, opened, file, idle_reads: 0, known: BTreeMap::new(), was_broken: false })
    }

    /// Whether the log is now shorter than what was read, or is another file.
    fn is_replaced(&mut self) -> bool {
        let (read, all) = self.opened.so_far();
        match &self.file {
            Some((inode, file)) => file.metadata().is_ok_and(|now| now.ino() != *inode || now.len() < read),
            // Kafka's end offsets are fetched anew only by the second idle read.
            None => self.idle_reads > 1 && all < read,
        }
    }

    /// Checks the next records; false if there are none.
    async fn advance(&mut self) -> Result<bool, Failure> {
        if self.is_replaced() {
            warn!("the log was replaced or shortened; checking it again against what was read before");
            let reopened = Self::open(self.config, self.source, self.opened.judge.heads())?;
            *self = Self { was_broken: self.was_broken, ..reopened };
        }
        let has_more = self.opened.more(None, &mut |_| {}).await?;
        self.idle_reads = if has_more { 0 } else { self.idle_reads.saturating_add(1) };
        if !has_more {
            // Every head is older than the start of this read, so one that was not reached is missing.
            self.opened.judge.end();
        }
        self.was_broken |= self.opened.judge.referee.broken() > 0;
        let (read, all) = self.opened.so_far();
        metrics::unchecked(all.saturating_sub(read));
        tell(&self.opened, &mut self.known);
        Ok(has_more)
    }
}

/// Goes on for as long as records can be judged.
async fn watch(
    followed: &mut Followed<'_>,
    publishing: &mut Option<Publishing>,
    readiness: &Readiness,
) -> Result<(), Failure> {
    let mut is_away = false;
    loop {
        let has_more = match followed.advance().await {
            Ok(has_more) => has_more,
            Err(Failure::Log(why)) if followed.opened.may_come_back() => {
                if !std::mem::replace(&mut is_away, true) {
                    warn!(why, "failed to read the log; retrying");
                }
                readiness.set("audit", Err(why));
                tokio::time::sleep(TRIES_EVERY).await;
                continue;
            }
            // What comes after it cannot be judged.
            Err(failure) => return Err(failure),
        };
        if std::mem::take(&mut is_away) {
            info!("the log is readable again");
        }
        if !has_more {
            readiness.set("audit", Ok(()));
            if let Some(publishing) = publishing {
                publishing.look(&followed.opened.judge).await;
            }
            tokio::time::sleep(LOOKS_EVERY).await;
        }
    }
}

/// Says what broke since the last time.
fn tell(opened: &Opened, known: &mut BTreeMap<Rule, u64>) {
    let referee = &opened.judge.referee;
    let before: u64 = known.values().sum();
    if referee.broken() == before {
        return;
    }
    let new = referee.violations().iter().skip(usize::try_from(before).unwrap_or(usize::MAX));
    for violation in new.take(usize::try_from(TOLD.saturating_sub(before)).unwrap_or(0)) {
        let (opening, offset) = (&violation.opening, violation.offset);
        error!(
            %opening, offset, rule = name(&violation.broken.rule()), what = %violation.broken,
            "A RULE WAS BROKEN: `usher audit report` shows who was affected and how"
        );
    }
    for rule in Rule::ALL {
        let (now, told) = (referee.broken_of(rule), known.entry(rule).or_default());
        metrics::broken(name(&rule), now - *told);
        *told = now;
    }
}
