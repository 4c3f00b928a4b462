//! The rehearsal's visitors as an open-loop load, for benchmarks that schedule the opening and run the instances.

use std::time::{Duration, Instant};

use tokio_util::sync::CancellationToken;
use usher_events::ids::OpeningId;
use usher_log::{Log, Partition};
use uuid::Uuid;

use crate::address::Address;
use crate::browser::PageUrls;
use crate::connections::ConnectionPool;
use crate::crowd::{Crowd, CrowdResult, RunEnvironment};
use crate::error::RehearsalError;
use crate::ledger::{Acknowledgement, ResponseLedger};
use crate::plan::{SeededRng, VisitorPlan};
pub use crate::request::RequestKind;
use crate::request_factory::RequestFactory;
use crate::tally::RunStats;
pub use crate::timings::Timing;
use crate::timings::Timings;
use crate::verdict::LogVerifier;
use crate::visitor::{Visitor, VisitorSettings};

/// How long after the last arrival a load stops waiting for responses to joins.
const JOIN_TIMEOUT: Duration = Duration::from_secs(600);

/// An open-loop load: visitors arrive at an even rate, however slowly usher responds.
#[derive(Debug, Clone)]
pub struct Load {
    /// The opening to load. It must be scheduled already, and let visitors confirm their own bookings.
    pub opening: OpeningId,
    /// The ids of the opening's showings.
    pub showings: Vec<String>,
    /// URLs of `command` instances. Visitors are spread over them, and retry at the next.
    pub commands: Vec<String>,
    /// URL of a `query` instance.
    pub query: String,
    /// Maximum number of connections to each instance. Time spent waiting for one counts towards latency.
    pub connections: usize,
    /// How many visitors join.
    pub visitors: u32,
    /// Time from the first arrival to the last.
    pub arrive_over: Duration,
    /// How many of the visitors keep the page open, and buy when admitted. The others only join.
    pub open_pages: u32,
    /// The longest that a visitor takes to choose seats.
    pub choose_within: Duration,
    /// How long the load continues after the last join, unless all visitors have finished.
    pub linger: Duration,
}

/// The request timings and acknowledgements collected by a [`Load`].
pub struct LoadResult {
    /// The timing of every request.
    pub timings: Vec<Timing>,
    opening: OpeningId,
    visitor_count: u32,
    request_factory: RequestFactory,
    ledger: ResponseLedger,
}

/// What a load of whole visitors observed.
pub struct WholeVisitorResult {
    pub requests: LoadResult,
    pub mean_page_bytes: u64,
    /// The requests that got 429, 5xx or no response, not counting event streams.
    pub failed_requests: u64,
    pub peak_streams: usize,
}

/// How a load's visitors reach usher.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Transport {
    SharedConnections,
    Browsers,
}

impl Load {
    /// Sends the load. Fails if a URL is invalid.
    pub async fn run(&self) -> Result<LoadResult, String> {
        let sent = self.send_load(Transport::SharedConnections).await;
        sent.map(|(result, _)| result).map_err(|error| error.to_string())
    }

    /// Sends the load as `rehearse --whole-visitors` does, to the `query` URL. At most `connections` pages load at once.
    pub async fn run_whole_visitors(&self) -> Result<WholeVisitorResult, String> {
        let (requests, stats) =
            self.send_load(Transport::Browsers).await.map_err(|error| error.to_string())?;

        Ok(WholeVisitorResult {
            requests,
            mean_page_bytes: stats.mean_page_bytes(),
            failed_requests: stats.failure_count,
            peak_streams: stats.peak_listeners,
        })
    }

    async fn send_load(&self, transport: Transport) -> Result<(LoadResult, RunStats), RehearsalError> {
        let query = Address::parse(&self.query)?;
        let page_urls = match transport {
            Transport::SharedConnections => None,
            Transport::Browsers => Some(PageUrls::discover(&query, &self.opening, &self.showings).await?),
        };

        let commands = self.commands.iter().map(|url| Address::parse(url)).collect::<Result<Vec<_>, _>>()?;
        let connections = self.connections * (commands.len() + 1);
        let (lines, responses) = ConnectionPool::open(&commands, &[query], connections);
        let request_factory = RequestFactory::new(self.opening.clone(), self.showings.clone(), None, 0.0);
        let visitors = (0..self.visitors).map(|index| self.visitor(index)).collect();
        let mut timings = Timings::new(self.visitors);

        let stop = CancellationToken::new();
        let all_joined = timings.all_joined.clone();
        let stopping = stop.clone();
        let linger = self.linger;
        let timer = tokio::spawn(async move {
            all_joined.cancelled().await;
            tokio::time::sleep(linger).await;
            stopping.cancel();
        });

        let max_duration = self.arrive_over + self.linger + JOIN_TIMEOUT;
        let environment = RunEnvironment { max_duration, stop, progress: None, memory_mib: &|| None };
        let (mut crowd, events) = Crowd::new(&request_factory, visitors, lines, Instant::now())?;
        if let Some(urls) = page_urls {
            crowd = crowd.with_browsers(urls, self.connections, false);
        }
        let CrowdResult { ledger, stats, .. } =
            crowd.with_timings(&mut timings).run(responses, events, environment).await;
        timer.abort();

        let opening = self.opening.clone();
        let timings = timings.finish(Instant::now());
        Ok((LoadResult { timings, opening, visitor_count: self.visitors, request_factory, ledger }, stats))
    }

    fn visitor(&self, index: u32) -> Visitor {
        let ms = |duration: Duration| u64::try_from(duration.as_millis()).unwrap_or(u64::MAX);
        let mut rng = SeededRng::new(1, index);
        let arrives_ms = ms(self.arrive_over * index / self.visitors);
        // Exactly `open_pages` visitors, evenly spaced by index, stay after joining.
        let pages = u64::from(self.open_pages);
        let stays = u64::from(index) * pages % u64::from(self.visitors) < pages;
        let plan = VisitorPlan {
            only_joins: !stays,
            ..VisitorPlan::for_load(arrives_ms, ms(self.choose_within), &mut rng)
        };
        Visitor::new(index, plan, rng, VisitorSettings::NO_REPEATS_OR_ESTIMATES)
    }
}

impl LoadResult {
    /// The ids of the acknowledged bookings.
    pub fn bookings(&self) -> impl Iterator<Item = Uuid> {
        let is_booking = |(_, acknowledgement): &&(u32, Acknowledgement)| {
            matches!(acknowledgement, Acknowledgement::Booked { .. })
        };
        self.ledger
            .acknowledgements
            .iter()
            .filter(is_booking)
            .map(|(visitor, _)| self.request_factory.booking_id(*visitor))
    }

    /// Checks the opening's partition as a rehearsal does, and returns how many joins the opening has.
    ///
    /// Fails if an acknowledged command is missing from the log, or if a rule was violated.
    pub async fn verify(&self, log: &dyn Log, partition: Partition) -> Result<u64, String> {
        let mut verifier = LogVerifier::new(self.opening.clone(), &self.request_factory, self.visitor_count);
        verifier.read(log, partition).await.map_err(|error| error.to_string())?;
        let findings = verifier.findings(&self.request_factory, &self.ledger);
        match findings.into_iter().find(|(_, finding)| finding.broken > 0) {
            Some((rule, finding)) => {
                let examples = finding.examples.join("; ");
                Err(format!("{} violations of \"{}\": {examples}", finding.broken, rule.description()))
            }
            None => Ok(verifier.totals().joined),
        }
    }
}
