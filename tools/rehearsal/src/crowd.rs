//! Drives all simulated visitors: wakes those who are due, sends their requests, and delivers the responses.
//! It uses one task and a timer heap, instead of a task for each of a hundred thousand visitors.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap, HashMap, HashSet};
use std::time::{Duration, Instant};

use tokio::sync::mpsc;
use tokio::task::AbortHandle;
use tokio_util::sync::CancellationToken;

use super::browser::{Browsers, PageUrls};
use super::connections::{CompletedRequest, ConnectionPool, PendingRequest};
use super::error::RehearsalError;
use super::ledger::ResponseLedger;
use super::listen::listen;
use super::options::Options;
use super::page_event::PageEvent;
use super::plan::VisitorPlan;
use super::progress::Progress;
use super::request::{RequestOutcome, ResponseData};
use super::request_factory::RequestFactory;
use super::sellout::{OpeningStatus, SelloutDetector};
use super::tally::RunStats;
use super::timings::Timings;
use super::visitor::{NextAction, Visitor, VisitorOutcome, VisitorSettings};

/// Approximate number of visitors whose wait estimates are recorded.
const ESTIMATE_SAMPLE_SIZE: u32 = 2_000;
/// Maximum number of page events waiting to be processed.
const EVENT_CHANNEL_CAPACITY: usize = 4_096;
/// Maximum number of responses processed in one batch.
const MAX_RESPONSE_BATCH: usize = 256;

/// The statistics and acknowledgements collected during a run.
#[derive(Debug)]
pub(super) struct CrowdResult {
    pub(super) stats: RunStats,
    pub(super) ledger: ResponseLedger,
    pub(super) outcome_counts: BTreeMap<VisitorOutcome, u64>,
    /// Number of visitors who had not finished when the time limit was reached.
    pub(super) unfinished_count: u64,
    pub(super) duration: Duration,
}

/// A run's time limit, stop signal, progress display and memory probe.
pub(super) struct RunEnvironment<'a> {
    pub(super) max_duration: Duration,
    pub(super) stop: CancellationToken,
    pub(super) progress: Option<&'a mut Progress>,
    /// Returns the memory use, in MiB, of the usher instance that the rehearsal started.
    pub(super) memory_mib: &'a dyn Fn() -> Option<f64>,
}

/// All simulated visitors of a run, with their timers and connections.
pub(super) struct Crowd<'a> {
    request_factory: &'a RequestFactory,
    started_at: Instant,
    visitors: Vec<Visitor>,
    /// When each visitor next wakes, or `NO_WAKE_TIME` if they are awaiting a response or have finished.
    wake_times: Vec<u64>,
    timers: BinaryHeap<Reverse<(u64, u32)>>,
    connections: ConnectionPool,
    /// The fans' own connections, if they are whole visitors. Otherwise they share `connections`.
    browsers: Option<Browsers>,
    listeners: HashMap<u32, AbortHandle>,
    /// The visitors whose event stream is connected.
    streaming_visitors: HashSet<u32>,
    max_listeners: usize,
    event_sender: mpsc::Sender<(u32, PageEvent)>,
    stats: RunStats,
    ledger: ResponseLedger,
    outcome_counts: BTreeMap<VisitorOutcome, u64>,
    finished_count: usize,
    sellout_detector: SelloutDetector,
    timings: Option<&'a mut Timings>,
}

/// The wake time of a visitor whom no timer should wake.
const NO_WAKE_TIME: u64 = u64::MAX;

/// Creates a rehearsal's visitors, followed by one simulated visitor for each ticket of the `--script` bot.
pub(super) fn visitors(options: &Options) -> Vec<Visitor> {
    let habits = VisitorSettings {
        repeat_percent: options.mix.repeat,
        estimate_sample_step: options.visitors / ESTIMATE_SAMPLE_SIZE + 1,
    };
    let visitor = |index| {
        if index >= options.visitors {
            let (plan, rng) = VisitorPlan::for_script(index, options);
            let mut ticket = Visitor::new(index, plan, rng, VisitorSettings::NO_REPEATS_OR_ESTIMATES);
            // The bot's tickets do not poll: they all share one status request per second.
            ticket.receives_events = true;
            return ticket;
        }
        let (plan, rng) = match options.benchmark {
            Some(pace) => VisitorPlan::for_benchmark(index, options, pace),
            None => VisitorPlan::from_options(index, options),
        };
        Visitor::new(index, plan, rng, habits)
    };
    (0..options.total_tickets()).map(visitor).collect()
}

impl<'a> Crowd<'a> {
    pub(super) fn new(
        request_factory: &'a RequestFactory,
        visitors: Vec<Visitor>,
        connections: ConnectionPool,
        started_at: Instant,
    ) -> Result<(Self, mpsc::Receiver<(u32, PageEvent)>), RehearsalError> {
        let (event_sender, page_events) = mpsc::channel(EVENT_CHANNEL_CAPACITY);
        let crowd = Self {
            request_factory,
            started_at,
            wake_times: vec![NO_WAKE_TIME; visitors.len()],
            timers: BinaryHeap::with_capacity(visitors.len() + visitors.len() / 4),
            visitors,
            connections,
            browsers: None,
            listeners: HashMap::new(),
            streaming_visitors: HashSet::new(),
            max_listeners: 0,
            event_sender,
            stats: RunStats::new()?,
            ledger: ResponseLedger::default(),
            outcome_counts: BTreeMap::new(),
            finished_count: 0,
            sellout_detector: SelloutDetector::default(),
            timings: None,
        };
        Ok((crowd, page_events))
    }

    /// Applies `options`: the limit on event streams, and the detection of a sell-out, after which visitors
    /// stop waiting.
    pub(super) fn with_options(self, options: &Options) -> Self {
        Self {
            max_listeners: if options.whole_visitors { 0 } else { options.listeners as usize },
            sellout_detector: SelloutDetector::new(options),
            ..self
        }
    }

    /// Makes the fans whole visitors of the page at `urls`.
    pub(super) fn with_browsers(self, urls: PageUrls, max_loading_pages: usize, skips_pauses: bool) -> Self {
        let responses = self.connections.response_sender();
        let browsers =
            Browsers::new(urls, max_loading_pages, skips_pauses, self.event_sender.clone(), responses);
        Self { browsers: Some(browsers), ..self }
    }

    /// Records every request in `timings`.
    pub(super) fn with_timings(self, timings: &'a mut Timings) -> Self {
        Self { timings: Some(timings), ..self }
    }

    fn elapsed_ms(&self) -> u64 {
        u64::try_from(self.started_at.elapsed().as_millis()).unwrap_or(NO_WAKE_TIME)
    }

    /// Runs until all visitors have finished, the time limit is reached, or the run is stopped.
    pub(super) async fn run(
        mut self,
        mut responses: mpsc::Receiver<CompletedRequest>,
        mut page_events: mpsc::Receiver<(u32, PageEvent)>,
        environment: RunEnvironment<'_>,
    ) -> CrowdResult {
        for index in 0..self.visitors.len() {
            self.wake_at(index, 0);
        }

        let RunEnvironment { max_duration, stop, mut progress, memory_mib } = environment;
        let mut second = 0;
        let deadline = self.started_at + max_duration;
        let mut batch = Vec::with_capacity(MAX_RESPONSE_BATCH);
        while self.finished_count < self.visitors.len() && !stop.is_cancelled() && Instant::now() < deadline {
            self.wake_all_due();

            let next_second = u64::from(second + 1) * 1_000;
            if self.elapsed_ms() >= next_second {
                second += 1;
                self.stats.finish_second(second, memory_mib());
                if let Some(progress) = &mut progress {
                    progress.show(second, &self.stats, self.finished_count);
                }
                self.connections.send(
                    PendingRequest {
                        visitor: None,
                        request: self.request_factory.status_request(),
                        due_at: Instant::now(),
                    },
                    0,
                );
                continue;
            }

            let next = self.timers.peek().map_or(next_second, |Reverse((at, _))| (*at).min(next_second));
            let wake = self.started_at + Duration::from_millis(next);
            tokio::select! {
                _ = responses.recv_many(&mut batch, MAX_RESPONSE_BATCH) => {
                    for done in batch.drain(..) { self.handle_response(done); }
                }
                Some((index, event)) = page_events.recv() => self.handle_page_event(index, event),
                () = tokio::time::sleep_until(wake.into()) => {}
                () = stop.cancelled() => {}
            }
        }

        self.listeners.values().for_each(AbortHandle::abort);
        for visitor in self.visitors.iter_mut().filter(|visitor| visitor.is_at_ticket()) {
            visitor.close_ticket();
            *self.outcome_counts.entry(VisitorOutcome::Booked).or_default() += 1;
        }
        let fans = self.visitors.iter().filter(|visitor| !visitor.is_script());
        CrowdResult {
            unfinished_count: fans.filter(|fan| fan.outcome().is_none()).count() as u64,
            stats: self.stats,
            ledger: self.ledger,
            outcome_counts: self.outcome_counts,
            duration: self.started_at.elapsed(),
        }
    }

    fn wake_all_due(&mut self) {
        let now = self.elapsed_ms();
        while let Some(Reverse((at, index))) = self.timers.peek().copied()
            && at <= now
        {
            self.timers.pop();
            let index = index as usize;
            // Skip stale timers: a visitor who was woken early by an event has since got a different wake
            // time.
            if self.wake_times[index] == at {
                self.stats.wake_delays.record(Duration::from_millis(now - at));
                self.wake_at(index, at);
            }
        }
    }

    /// Lets a visitor who is not awaiting a response take their next step.
    fn wake(&mut self, index: usize) {
        self.step_visitor(index, self.elapsed_ms(), Instant::now());
    }

    /// Wakes a visitor as of `due_ms`, so that the load generator's own delay counts towards the request's
    /// latency.
    fn wake_at(&mut self, index: usize, due_ms: u64) {
        self.step_visitor(index, due_ms, self.started_at + Duration::from_millis(due_ms));
    }

    fn step_visitor(&mut self, index: usize, now: u64, due: Instant) {
        let visitor = &mut self.visitors[index];
        if self.sellout_detector.is_final() {
            visitor.stop_waiting();
        }

        let skips_pauses = self.browsers.as_ref().is_some_and(Browsers::skips_pauses);
        match if skips_pauses { visitor.step_without_pause(now) } else { visitor.step(now) } {
            NextAction::Fetch(request) => {
                self.wake_times[index] = NO_WAKE_TIME;
                if let Some(browsers) = &self.browsers {
                    browsers.fetch(visitor, request, self.request_factory);
                }
            }
            NextAction::Send(kind) => {
                self.wake_times[index] = NO_WAKE_TIME;
                let mut browsers = self.browsers.as_mut().filter(|_| !visitor.is_script());
                if let Some(browsers) = browsers.take_if(|browsers| !browsers.is_open(visitor.index)) {
                    // The visitor is woken again when the page has loaded.
                    return browsers.open(visitor.index, due);
                }

                let request = self.request_factory.visitor_request(visitor, kind);
                let turn = index + visitor.failed_attempts as usize;
                if let Some(timings) = &mut self.timings {
                    timings.record_sent(visitor.index, kind, due);
                }
                let pending = PendingRequest { visitor: Some(visitor.index), request, due_at: due };
                match browsers {
                    Some(browsers) => browsers.send(pending),
                    None => self.connections.send(pending, turn),
                }
            }
            NextAction::SleepUntil(at) => {
                let at = at.max(now + 1);
                if std::mem::replace(&mut self.wake_times[index], at) != at {
                    self.timers.push(Reverse((at, visitor.index)));
                }
            }
            NextAction::Finished => {
                self.wake_times[index] = NO_WAKE_TIME;
                self.finished_count += 1;
                if let Some(browsers) = &mut self.browsers {
                    browsers.close(visitor.index);
                    self.streaming_visitors.remove(&visitor.index);
                }
                if let Some(end) = visitor.outcome().filter(|_| !visitor.is_script()) {
                    *self.outcome_counts.entry(end).or_default() += 1;
                }
            }
        }

        self.update_listener(index);
    }

    fn handle_response(&mut self, done: CompletedRequest) {
        self.connections.release(&done);
        let Some(index) = done.visitor else {
            match &done.outcome {
                RequestOutcome::Response { status: 200, response } => self.handle_status(response),
                _ => self.stats.failed_status_poll_count += 1,
            }
            return;
        };
        self.stats.record(&done);
        if let (Some(timings), RequestOutcome::Response { status, .. }) = (&mut self.timings, &done.outcome) {
            timings.record_response(index, done.kind, *status, Instant::now());
        }
        let now = self.elapsed_ms();
        let visitor = &mut self.visitors[index as usize];
        visitor.handle_outcome(now + visitor.skipped_ms(), done.kind, &done.outcome, &mut self.ledger);
        self.wake(index as usize);
    }

    /// Handles the opening status that is polled every second.
    fn handle_status(&mut self, response: &ResponseData) {
        let status =
            response.body.as_ref().and_then(|body| serde_json::from_slice::<OpeningStatus>(body).ok());
        let Some(status) = status else { return };
        let now = self.elapsed_ms();
        self.stats.gauges = status.gauges;
        self.sellout_detector.observe_status(now, status);
        let fans = self.visitors.partition_point(|visitor| !visitor.is_script());
        let first = if self.sellout_detector.is_final() { 0 } else { fans };
        for index in first..self.visitors.len() {
            if self.wake_times[index] != NO_WAKE_TIME {
                self.visitors[index].handle_status(now, response);
                self.wake(index);
            }
        }
    }

    /// Opens or closes a visitor's event stream, according to what the visitor needs.
    fn update_listener(&mut self, index: usize) {
        let visitor = &mut self.visitors[index];
        let listening = self.listeners.contains_key(&visitor.index);
        if visitor.wants_event_stream() && !listening && self.listeners.len() < self.max_listeners {
            let Some(address) = self.connections.query_address(index) else { return };
            let listening = listen(
                visitor.index,
                address.clone(),
                self.request_factory.updates_path(),
                self.event_sender.clone(),
            );
            self.listeners.insert(visitor.index, tokio::spawn(listening).abort_handle());
        } else if listening && !visitor.wants_event_stream() {
            visitor.receives_events = false;
            self.streaming_visitors.remove(&visitor.index);
            if let Some(listener) = self.listeners.remove(&visitor.index) {
                listener.abort();
            }
        }
    }

    fn handle_page_event(&mut self, index: u32, event: PageEvent) {
        // Ignore events that were in flight when the listener was stopped or the page was closed.
        let has_page = self.browsers.as_ref().is_some_and(|browsers| browsers.is_open(index));
        if !has_page && !self.listeners.contains_key(&index) {
            return;
        }

        let at = index as usize;
        let now = self.elapsed_ms();
        let visitor = &mut self.visitors[at];
        match event {
            PageEvent::Loaded(load) => {
                self.stats.record_page_load(load);
                if let Some(browsers) = &self.browsers {
                    let has_shop = self.request_factory.has_merchant();
                    visitor.open_page(now, browsers.urls(), load.seats_version, has_shop);
                }
                return self.wake(at);
            }
            PageEvent::Completed { seats_version } => {
                visitor.note_seats_version(seats_version);
                return self.wake(at);
            }
            PageEvent::Fetched(outcome) => return self.stats.record_outcome(&outcome),
            PageEvent::StreamRefused => self.stats.refused_stream_count += 1,
            PageEvent::StreamConnected => {
                visitor.receives_events = true;
                self.streaming_visitors.insert(index);
                self.stats.peak_listeners = self.stats.peak_listeners.max(self.streaming_visitors.len());
            }
            PageEvent::StreamDisconnected => {
                visitor.receives_events = false;
                self.streaming_visitors.remove(&index);
            }
            PageEvent::Status(response) => {
                self.stats.stream_event_count += 1;
                visitor.handle_status(now + visitor.skipped_ms(), &response);
            }
        }

        if self.wake_times[at] != NO_WAKE_TIME {
            self.wake(at);
        }
    }
}
