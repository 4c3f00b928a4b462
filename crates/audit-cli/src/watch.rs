//! `usher audit watch`: every rule, judged while people buy.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use axum::Router;
use clap::Args;
use tracing::{error, info, warn};
use usher_audit::judge::Judge;
use usher_audit::referee::Rule;
use usher_audit::words::name;
use usher_config::Config;
use usher_http::server::{Gate, Readiness};
use usher_runtime::listener::Surroundings;
use usher_runtime::shutdown::Shutdown;
use usher_runtime::{listener, metrics};

use super::checkpoints::Publisher;
use super::reading::Opened;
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
    async fn look(&mut self, judge: &mut Judge) {
        if Instant::now() < self.next {
            return;
        }
        self.next = Instant::now() + self.every;
        judge.compare_told();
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
    let mut opened = Opened::new(config, source, None)?;
    let mut publishing = Publishing::of(config, &options)?;
    for head in publishing.iter().flat_map(|publishing| publishing.publisher.heads()) {
        opened.judge.told(head);
    }
    info!(log = opened.place, "monitoring all rules");
    for rule in Rule::ALL {
        metrics::broken(name(&rule), 0);
    }
    let surroundings = Surroundings { readiness: readiness.clone(), gate: Gate::new(true), metrics };
    let openapi = Default::default();
    let serving = listener::serve(config, listener, Router::new(), openapi, surroundings, shutdown);
    let watching = stop.run_until_cancelled(watch(&mut opened, &mut publishing, &readiness));
    let (served, watched) = tokio::join!(serving, async {
        let watched = watching.await.unwrap_or(Ok(()));
        stop.cancel();
        watched
    });
    served.map_err(Failure::asked)?;
    watched?;
    Ok(if opened.judge.referee.broken() > 0 { BROKEN.into() } else { ExitCode::SUCCESS })
}

/// Goes on for as long as records can be judged.
async fn watch(
    opened: &mut Opened,
    publishing: &mut Option<Publishing>,
    readiness: &Readiness,
) -> Result<(), Failure> {
    let (mut known, mut is_away): (BTreeMap<Rule, u64>, bool) = (BTreeMap::new(), false);
    loop {
        match opened.more(None, &mut |_| {}).await {
            Ok(true) => {}
            Ok(false) => {
                readiness.set("audit", Ok(()));
                if let Some(publishing) = publishing {
                    publishing.look(&mut opened.judge).await;
                }
                tokio::time::sleep(LOOKS_EVERY).await;
            }
            Err(Failure::Log(why)) if opened.may_come_back() => {
                if !std::mem::replace(&mut is_away, true) {
                    warn!(why, "failed to read the log; retrying");
                }
                readiness.set("audit", Err(why));
                tokio::time::sleep(TRIES_EVERY).await;
                continue;
            }
            // What comes after it cannot be judged.
            Err(failure) => return Err(failure),
        }
        if std::mem::take(&mut is_away) {
            info!("the log is readable again");
        }
        let (read, all) = opened.so_far();
        metrics::unchecked(all.saturating_sub(read));
        tell(opened, &mut known);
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
