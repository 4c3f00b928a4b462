//! The thread that serves readers' requests from two consumers.
//!
//! One consumer is not enough, because it has one position per partition and one fetch in flight per broker.
//! A lagging reader would take the position from the readers at the end, and would wait for their long poll
//! at every step.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::mpsc::{self, TryRecvError};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use tokio::sync::oneshot;
use tracing::{error, warn};

use super::broker_watch::BrokerWatch;
use super::fetcher::Fetcher;
use crate::kafka::KafkaConfig;
use crate::kafka::health::BrokerHealth;
use crate::record::{Offset, StoredRecord};
use crate::{Partition, ReadError};

/// How often client events are handled and idle streams closed.
const MAINTENANCE_INTERVAL: Duration = Duration::from_millis(250);
/// How long a record that exists may take to arrive: longer than a fetch's own timeout. librdkafka waits for ever,
/// without an error, if a topic was replaced by one with a lower leader epoch.
const OVERDUE_TIMEOUT: Duration = Duration::from_secs(65);

/// The response to a read request: at least one record, or an error.
pub(super) type Response = Result<Vec<StoredRecord>, ReadError>;

/// A reader's request for the records from `offset` on.
pub(super) struct Request {
    pub(super) offset: Offset,
    /// When the reader was created. It gets no records fetched earlier, because a projection creates a new
    /// reader to detect that the topic was replaced.
    pub(super) reader_created_at: Instant,
    pub(super) reply: oneshot::Sender<Response>,
}

/// The running dispatcher. Dropping it waits for the thread to end.
#[derive(Default)]
pub(super) struct DispatcherHandle(Option<DispatcherThread>);

struct DispatcherThread {
    requests: mpsc::Sender<(Partition, Request)>,
    thread: JoinHandle<()>,
}

impl DispatcherHandle {
    pub(super) fn start(
        config: Arc<KafkaConfig>,
        contact: BrokerHealth,
        brokers: BrokerWatch,
    ) -> std::io::Result<Self> {
        let (requests, inbox) = mpsc::channel();
        let builder = std::thread::Builder::new().name("usher-reader".to_owned());
        let thread = builder.spawn(move || Dispatcher::new(config, contact).run(&inbox, &brokers))?;
        Ok(Self(Some(DispatcherThread { requests, thread })))
    }

    pub(super) fn send(&self, partition: Partition, request: Request) {
        if let Some(DispatcherThread { requests, thread }) = &self.0 {
            // If the dispatcher thread has ended, the reader notices because its reply channel closes.
            drop(requests.send((partition, request)));
            thread.thread().unpark();
        }
    }
}

impl Drop for DispatcherHandle {
    fn drop(&mut self) {
        let Some(DispatcherThread { requests, thread }) = self.0.take() else { return };
        drop(requests);
        thread.thread().unpark();
        if thread.join().is_err() {
            error!("the Kafka reader thread had panicked");
        }
    }
}

/// The unanswered requests for one partition, oldest first.
#[derive(Default)]
struct PendingRequests {
    requests: Vec<Request>,
    /// An offset that the partition is known to reach, so the consumer at its end will get there too.
    known_end_offset: Offset,
    /// Since when a request for a record that exists has waited, without any response for the partition.
    overdue_since: Option<Instant>,
}

impl PendingRequests {
    /// Returns true, once per [`OVERDUE_TIMEOUT`], if nothing has arrived although a reader waits for a record before `end`.
    fn is_stuck(&mut self, end: Offset, now: Instant) -> bool {
        let is_overdue = self.requests.iter().any(|request| request.offset < end);
        self.overdue_since = is_overdue.then(|| self.overdue_since.unwrap_or(now));
        self.overdue_since.take_if(|since| now - *since >= OVERDUE_TIMEOUT).is_some()
    }

    fn fail_matching(&mut self, concerns: impl Fn(Offset) -> bool, error: &ReadError) {
        for request in self.requests.extract_if(.., |request| concerns(request.offset)) {
            drop(request.reply.send(Err(error.clone())));
        }
    }

    /// Responds to requests from the fetcher's cache, first adding newly received records if `pull` is set.
    fn respond_from(&mut self, fetcher: &mut Fetcher, partition: Partition, pull: bool) {
        let pulled = if pull { fetcher.pull_records(partition) } else { Ok(()) };
        let Some(stream) = fetcher.stream(partition) else { return };
        let end = stream.window.end();
        let window = &mut stream.window;
        if self.requests.iter().any(|request| (window.start()..=end).contains(&request.offset)) {
            stream.last_used_at = Instant::now();
        }
        for request in
            self.requests.extract_if(.., |request| window.contains(request.offset, request.reader_created_at))
        {
            drop(request.reply.send(Ok(window.read(request.offset))));
            self.overdue_since = None;
        }
        window.evict_oldest();
        if let Err(failure) = pulled {
            self.fail_matching(
                |offset| offset == end,
                &fetcher.close_failed_stream(partition, end, &failure),
            );
        }
    }
}

struct Dispatcher {
    /// The consumer that long-polls the ends of partitions. It never waits for a slow reader.
    tail_fetcher: Fetcher,
    /// The consumer for lagging readers, which fetches from any offset. A partition's readers take turns.
    catch_up_fetcher: Fetcher,
}

impl Dispatcher {
    fn new(config: Arc<KafkaConfig>, contact: BrokerHealth) -> Self {
        let mut settings = super::config(&config);
        let tail = Fetcher::new(Arc::clone(&config), settings.clone(), contact.clone());
        settings
            .set("enable.partition.eof", "true")
            .set("fetch.wait.max.ms", "5")
            // Prefetch one response only: the next reader may want another offset.
            .set("queued.min.messages", "1");
        Self { tail_fetcher: tail, catch_up_fetcher: Fetcher::new(config, settings, contact) }
    }

    fn run(mut self, inbox: &mpsc::Receiver<(Partition, Request)>, brokers: &BrokerWatch) {
        let mut partitions = BTreeMap::<Partition, PendingRequests>::new();
        let mut maintained_at = Instant::now();
        let mut broker_generation = brokers.generation();
        loop {
            let generation = brokers.generation();
            if std::mem::replace(&mut broker_generation, generation) != generation {
                self.disconnect();
            }

            loop {
                match inbox.try_recv() {
                    Ok((partition, request)) => {
                        partitions.entry(partition).or_default().requests.push(request)
                    }
                    Err(TryRecvError::Empty) => break,
                    Err(TryRecvError::Disconnected) => return,
                }
            }

            for (partition, waiting) in &mut partitions {
                self.serve(*partition, waiting);
            }

            if maintained_at.elapsed() >= MAINTENANCE_INTERVAL {
                if let Err(error) = self.tail_fetcher.maintain().and(self.catch_up_fetcher.maintain()) {
                    partitions.values_mut().for_each(|waiting| waiting.fail_matching(|_| true, &error));
                }
                maintained_at = Instant::now();
                for (&partition, waiting) in &mut partitions {
                    if waiting.is_stuck(brokers.latest_end(partition), maintained_at) {
                        warn!(partition, "the partition's records do not arrive; reconnecting");
                        self.disconnect();
                    }
                }
            }

            std::thread::park_timeout(MAINTENANCE_INTERVAL.saturating_sub(maintained_at.elapsed()));
        }
    }

    fn disconnect(&mut self) {
        self.tail_fetcher.disconnect();
        self.catch_up_fetcher.disconnect();
    }

    fn serve(&mut self, partition: Partition, waiting: &mut PendingRequests) {
        waiting.requests.retain(|request| !request.reply.is_closed());
        waiting.respond_from(&mut self.tail_fetcher, partition, true);
        waiting.respond_from(&mut self.catch_up_fetcher, partition, false);
        while let Some(offset) = self.next_catch_up_offset(partition, waiting) {
            let stream =
                self.catch_up_fetcher.stream(partition).filter(|stream| stream.window.end() == offset);
            let moved = match stream {
                None => self.catch_up_fetcher.open_stream(partition, offset),
                Some(stream) if stream.is_at_end => self.move_readers_to_tail(partition, offset, waiting),
                Some(_) => {
                    waiting.respond_from(&mut self.catch_up_fetcher, partition, true);
                    let stream = self.catch_up_fetcher.stream(partition);
                    if stream.is_some_and(|stream| stream.window.end() == offset && !stream.is_at_end) {
                        return;
                    }
                    Ok(())
                }
            };
            if let Err(error) = moved {
                waiting.fail_matching(|requested| requested == offset, &error);
            }
        }
    }

    /// The offset of the oldest request that the consumer at the partition's end will not serve.
    fn next_catch_up_offset(&mut self, partition: Partition, waiting: &PendingRequests) -> Option<Offset> {
        let tail = self.tail_fetcher.stream(partition).map(|stream| stream.window.end());
        let is_coming =
            |offset: &Offset| tail.is_some_and(|at| (at..=at.max(waiting.known_end_offset)).contains(offset));
        waiting.requests.iter().map(|request| request.offset).find(|offset| !is_coming(offset))
    }

    /// Moves the readers that have caught up to `end` over to the consumer that follows new records.
    fn move_readers_to_tail(
        &mut self,
        partition: Partition,
        end: Offset,
        waiting: &mut PendingRequests,
    ) -> Result<(), ReadError> {
        self.catch_up_fetcher.close_stream(partition);
        if self.tail_fetcher.stream(partition).is_some_and(|stream| stream.window.end() <= end) {
            waiting.known_end_offset = end;
            return Ok(());
        }
        // Readers that were further ahead keep waiting for the restarted tail stream.
        waiting.known_end_offset =
            self.tail_fetcher.stream(partition).map_or(end, |stream| stream.window.end());
        self.tail_fetcher.open_stream(partition, end)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reader_is_stuck_only_if_a_record_that_exists_does_not_arrive() {
        let (start, (reply, _response)) = (Instant::now(), oneshot::channel());
        let requests = vec![Request { offset: 7, reader_created_at: start, reply }];
        let mut waiting = PendingRequests { requests, ..PendingRequests::default() };
        let checks = [(7, 0), (7, 500), (8, 501), (8, 565), (8, 566), (8, 567)];
        let stuck = checks.map(|(end, second)| waiting.is_stuck(end, start + Duration::from_secs(second)));
        assert_eq!(stuck, [false, false, false, false, true, false]);
    }
}
