//! `usher rehearse`: load-tests an opening with simulated visitors before the real sale, and audits the
//! resulting log.
//!
//! Start with [`run`]. `visitor.rs` is one visitor's state machine, and `crowd.rs` drives them all. [`demo`]
//! queues the same visitors alongside real people, and [`load`] provides them to benchmarks.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod address;
mod browser;
mod connections;
mod crowd;
pub mod demo;
mod dial;
pub mod draft;
mod error;
mod identity;
mod ledger;
mod listen;
pub mod load;
mod local_server;
mod options;
mod page_event;
mod page_request;
mod plan;
mod progress;
mod rank;
mod report;
mod request;
mod request_factory;
mod seats;
mod sellout;
mod tally;
mod target_opening;
mod timings;
mod verdict;
mod visitor;

use std::path::Path;
use std::process::ExitCode;
use std::time::Instant;

use address::Address;
use browser::PageUrls;
use connections::ConnectionPool;
use crowd::{Crowd, CrowdResult, RunEnvironment};
use error::{LogError, RehearsalError};
use identity::{ClaimIssuer, GroupAssignment};
use local_server::{LocalServer, cpu_seconds, memory_mib};
pub use options::Options;
use options::Pace;
use progress::Progress;
use report::{
    EstimateAccuracy, GroupResults, PageStats, Report, RequestStats, ResourceUsage, RunParameters, Verdict,
};
use request_factory::RequestFactory;
use secrecy::{ExposeSecret, SecretString};
use target_opening::TargetOpening;
use tokio_util::sync::CancellationToken;
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::embedded::EmbeddedLog;
use usher_log::partition::partition_of;
use verdict::LogVerifier;

/// Exit code when a rule was violated.
const EXIT_VIOLATION: u8 = 1;
/// Exit code when the rehearsal could not run.
const EXIT_FAILED: u8 = 2;
/// Exit code when the rehearsal ran but its log could not be read.
const EXIT_NO_VERDICT: u8 = 3;

const SOURCE_LIMIT_DISABLED_NOTE: &str = "`max_per_source` was turned off, because this deployment does not tell the simulated \
    addresses apart. To rehearse it, connect from a private address or one in `limits.trusted_proxies`, through \
    no proxy that replaces `X-Forwarded-For`.";

/// Runs a rehearsal and writes its report. The exit code gives the verdict.
pub async fn run(config: Config, file: Option<&Path>, options: Options, stop: CancellationToken) -> ExitCode {
    let report = match rehearse(&config, file, &options, stop).await {
        Ok(report) => report,
        Err(error) => {
            let why = error.to_string();
            if options.json_lines {
                progress::print_json_line("failed", &why);
            }
            usher_text::terminal::note(&why);
            return EXIT_FAILED.into();
        }
    };
    if let Err(why) = write_report(&report, &options) {
        usher_text::terminal::note(&why.to_string());
        return EXIT_FAILED.into();
    }
    exit_code(&report.verdict).into()
}

fn exit_code(verdict: &Verdict) -> u8 {
    match verdict.held {
        Some(true) => 0,
        Some(false) => EXIT_VIOLATION,
        None => EXIT_NO_VERDICT,
    }
}

fn write_report(report: &Report, options: &Options) -> Result<(), RehearsalError> {
    if options.json_lines {
        progress::print_json_line("report", report);
        return Ok(());
    }
    let json = || serde_json::to_string_pretty(report);
    let write = |file: &Path, text: String| {
        std::fs::write(file, text).map_err(|error| RehearsalError::File(file.to_owned(), error))
    };
    let text = || report::render_text(report);
    let only_json = options.json.as_deref() == Some(Path::new("-"));
    usher_text::terminal::show(&if only_json { json()? + "\n" } else { text()? });
    if let Some(file) = options.json.as_deref().filter(|_| !only_json) {
        write(file, json()?)?;
    }
    match &options.html {
        Some(file) => write(file, report::render_html(report)),
        None => Ok(()),
    }
}

/// The usher instances that a rehearsal runs against, and their API keys.
struct TargetDeployment {
    local_server: Option<LocalServer>,
    command_addresses: Vec<Address>,
    query_addresses: Vec<Address>,
    operator_key: SecretString,
    merchant_key: Option<SecretString>,
}

impl TargetDeployment {
    async fn open(
        config: &Config,
        file: Option<&Path>,
        options: &Options,
        issuer: Option<&ClaimIssuer>,
    ) -> Result<Self, RehearsalError> {
        let parse =
            |all: &[String]| all.iter().map(|text| Address::parse(text)).collect::<Result<Vec<_>, _>>();
        let (commands, queries) = match &options.url {
            Some(url) => (vec![Address::parse(url)?], vec![Address::parse(url)?]),
            None => (parse(&options.commands)?, parse(&options.queries)?),
        };

        if commands.is_empty() {
            let host = LocalServer::start(file, issuer).await?;
            let at = vec![host.address.clone()];
            let operator = host.operator_key.clone();
            let merchant = Some(host.merchant_key.clone());
            return Ok(Self {
                local_server: Some(host),
                command_addresses: at.clone(),
                query_addresses: at,
                operator_key: operator,
                merchant_key: merchant,
            });
        }

        let set = |key: &SecretString| Some(key.clone()).filter(|key| !key.expose_secret().is_empty());
        let Some(operator) = set(&config.auth.operator_key) else {
            return Err(RehearsalError::NoOperatorKey);
        };
        Ok(Self {
            local_server: None,
            command_addresses: commands,
            query_addresses: queries,
            operator_key: operator,
            merchant_key: set(&config.auth.merchant_key),
        })
    }
}

async fn rehearse(
    config: &Config,
    file: Option<&Path>,
    options: &Options,
    stop: CancellationToken,
) -> Result<Report, RehearsalError> {
    let name = match &options.opening {
        Some(name) => name.clone(),
        None => format!("rehearsal-{}", Timestamp::now().0 / 1_000),
    };
    let opening = OpeningId::new(&name)?;
    if options.whole_visitors {
        browser::check_open_file_limit(options)?;
    }

    let mut progress = Progress::new(options.total_tickets() as usize, options.json_lines);
    let issuer = (options.signed_in > 0).then(ClaimIssuer::new);
    let mut deployment = TargetDeployment::open(config, file, options, issuer.as_ref()).await?;
    let target = TargetOpening::new(
        opening.clone(),
        deployment.command_addresses.clone(),
        deployment.query_addresses.clone(),
        deployment.operator_key.clone(),
    );
    let script = RequestFactory::new(
        opening.clone(),
        target_opening::showing_ids(options),
        deployment.merchant_key.as_ref(),
        options.mix.cut,
    )
    .with_venues(options.draft.as_ref().map(|draft| draft.venues.clone()).unwrap_or_default())
    .with_identities(options.needs_forwarded_addresses().then(|| GroupAssignment::new(options)), issuer);

    unless_stopped(&stop, target.schedule(options, deployment.merchant_key.is_some())).await?;
    let page_urls = match options.whole_visitors {
        true => Some(unless_stopped(&stop, find_page(&deployment, &target, &script)).await?),
        false => None,
    };

    let at = deployment.command_addresses.first().filter(|_| deployment.local_server.is_none());
    let at = at.map(|address| format!("at {}:{}", address.host, address.port));
    let mut rehearsed = RunParameters::from_options(options, name, at, deployment.merchant_key.is_some());
    // Check that an external deployment trusts the simulated IP addresses. An instance that the rehearsal
    // started itself always does.
    if deployment.local_server.is_none()
        && options.max_per_source().is_some()
        && !unless_stopped(&stop, target.trusts_forwarded_addresses(&script)).await?
    {
        unless_stopped(&stop, target.disable_source_limit()).await?;
        rehearsed.max_per_source = None;
        rehearsed.notes.push(SOURCE_LIMIT_DISABLED_NOTE.to_owned());
    }
    announce(&progress, &opening, options, &rehearsed);

    let crowd_run = run_crowd(options, &deployment, &script, page_urls, &mut progress, stop).await?;
    rehearsed.took_s = crowd_run.result.duration.as_secs_f64();
    progress.finish();
    if let Err(why) = target.close().await {
        progress.print_message(&format!("the opening was not closed: {why}"));
    }

    progress.print_message("reading the log");
    let mut verifier = LogVerifier::new(opening.clone(), &script, options.total_tickets());
    let read = read_log(config, &mut deployment, &mut verifier).await;
    build_report(options, rehearsed, crowd_run, &script, &verifier, read)
}

fn announce(progress: &Progress, opening: &OpeningId, options: &Options, rehearsed: &RunParameters) {
    for note in &rehearsed.notes {
        progress.print_message(note);
    }
    progress.print_message(&format!(
        "rehearsing `{opening}`: {} visitors, {} admissions a minute into {} places; this takes about {} s",
        options.visitors,
        options.rate(),
        options.capacity(),
        (options.expected_duration_ms() / 1_000 + 30).min(options.time_limit().as_secs()),
    ));
}

/// What was measured while the simulated visitors ran.
struct CrowdRun {
    result: CrowdResult,
    load: ResourceUsage,
    began_ms: i64,
}

async fn run_crowd(
    options: &Options,
    deployment: &TargetDeployment,
    script: &RequestFactory,
    page_urls: Option<PageUrls>,
    progress: &mut Progress,
    stop: CancellationToken,
) -> Result<CrowdRun, RehearsalError> {
    let began = Instant::now();
    let began_ms = Timestamp::now().0;
    let (connections, responses) = ConnectionPool::open(
        &deployment.command_addresses,
        &deployment.query_addresses,
        options.connections as usize,
    );
    let (mut crowd, page_events) = Crowd::new(script, crowd::visitors(options), connections, began)?;
    if let Some(urls) = page_urls {
        crowd = crowd.with_browsers(
            urls,
            options.connections as usize,
            options.benchmark == Some(Pace::NoPauses),
        );
    }

    let usher = deployment.local_server.as_ref().and_then(LocalServer::process_id);
    let memory = || usher.and_then(memory_mib).map(|(now, _)| now);
    let environment = RunEnvironment {
        max_duration: options.time_limit(),
        stop,
        progress: Some(progress),
        memory_mib: &memory,
    };
    let result = crowd.with_options(options).run(responses, page_events, environment).await;

    let load = resource_usage(&result, usher);
    Ok(CrowdRun { result, load, began_ms })
}

/// Compares what the visitors were told with the log. `read` is the result of [`read_log`].
fn build_report(
    options: &Options,
    rehearsed: RunParameters,
    crowd_run: CrowdRun,
    script: &RequestFactory,
    verifier: &LogVerifier,
    read: Result<String, LogError>,
) -> Result<Report, RehearsalError> {
    let CrowdRun { mut result, load, began_ms } = crowd_run;
    let verdict = match &read {
        Ok(source) => {
            let findings = verifier.findings(script, &result.ledger);
            Verdict::from_findings(source.clone(), verifier, findings, &result.ledger)
        }
        Err(why) => Verdict::unavailable(why.to_string(), &result.ledger),
    };
    let turns =
        read.is_ok().then(|| report::admission_delays(verifier, &result.ledger, began_ms)).transpose()?;

    Ok(Report {
        usher: env!("CARGO_PKG_VERSION"),
        rehearsed,
        verdict,
        ends: std::mem::take(&mut result.outcome_counts),
        unfinished: result.unfinished_count,
        shares: GroupResults::from_ledger(options, &result.ledger),
        requests: RequestStats::from_result(&result),
        pages: options.whole_visitors.then(|| PageStats::from_result(&result)),
        warnings: report::failure_warnings(&result.stats),
        admitted_to_known: turns.map(|(known, _)| known),
        admitted_to_entered: turns.map(|(_, entered)| entered),
        estimates: EstimateAccuracy::from_log(verifier, &result.ledger, began_ms),
        load,
        seconds: std::mem::take(&mut result.stats.stats_per_second),
    })
}

/// Finds the opening's page. Without one, it closes the opening, because the rehearsal ends here.
async fn find_page(
    deployment: &TargetDeployment,
    target: &TargetOpening,
    script: &RequestFactory,
) -> Result<PageUrls, RehearsalError> {
    let address = deployment.query_addresses.first().ok_or(RehearsalError::NoAddress)?;
    let urls = PageUrls::discover(address, &target.opening, &script.showings).await;
    if urls.is_err() {
        target.close().await?;
    }
    urls
}

/// Runs a set-up request, and aborts it if `stop` is cancelled. Otherwise its retries could delay stopping by a minute.
async fn unless_stopped<T>(
    stop: &CancellationToken,
    request: impl Future<Output = Result<T, RehearsalError>>,
) -> Result<T, RehearsalError> {
    stop.run_until_cancelled(request).await.ok_or(RehearsalError::Stopped)?
}

fn resource_usage(result: &CrowdResult, usher: Option<u32>) -> ResourceUsage {
    let own = std::process::id();
    ResourceUsage {
        waited_for_connection: result.stats.connection_waits.summary(),
        late: result.stats.wake_delays.summary(),
        own_memory_mib: memory_mib(own).map(|(_, peak)| peak),
        own_processor_s: cpu_seconds(own),
        usher_memory_mib: usher.and_then(memory_mib).map(|(_, peak)| peak),
        usher_processor_s: usher.and_then(cpu_seconds),
    }
}

/// Reads the opening's log into `verifier`: from the file of the instance that the rehearsal started, or from
/// the deployment's topic. Returns a description of the source, or why it could not be read.
async fn read_log(
    config: &Config,
    deployment: &mut TargetDeployment,
    verifier: &mut LogVerifier,
) -> Result<String, LogError> {
    let partitions = config.log.partitions;
    let partition = partition_of(verifier.opening(), partitions);
    if let Some(host) = &mut deployment.local_server {
        host.stop().await?;
        let log = EmbeddedLog::open(&host.log_path(), partitions)?;
        verifier.read(&log, partition).await?;
        return Ok("the log in its file".to_owned());
    }
    if config.kafka.brokers.is_empty() {
        return Err(LogError::NoBrokers);
    }
    let log = usher_runtime::connect::kafka_log(config)?;
    let topic = &config.kafka.topic;
    verifier.read(&*log, partition).await.map_err(|error| LogError::ReadTopic(Box::new(error)))?;
    if verifier.totals().joined == 0 {
        return Err(LogError::WrongTopic(topic.clone()));
    }
    Ok(format!("the topic `{topic}`"))
}
