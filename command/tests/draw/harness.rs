//! A test harness that drives partitions by hand over an in-memory log. Nothing happens until the test
//! triggers it.

use std::collections::VecDeque;
use std::sync::Arc;

use secrecy::SecretString;
use usher_command::draw_keys::DrawKeys;
use usher_command::writer::{HashRequest, Output, Partition, Reply, SubmittedCommand, WriterConfig};
use usher_events::event::{Beacon, BeaconValue, Event};
use usher_events::ids::{Actor, CommandId, Hash, OpeningId, Ticket};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_log::AppendReport;
use usher_log::record::{Record, StoredRecord};
use usher_opening::{Command, Request, Schedule, schedule_id};
use uuid::Uuid;

/// The time at which the drand quicknet beacon published round 1,000.
const BEACON_ROUND_AT: Timestamp = Timestamp(1_692_806_364_000);
const FIXED_RANDOM_INPUT: u64 = 0x5eed;

/// Returns the time `seconds` after the test's beacon round was published.
pub(crate) fn at(seconds: i64) -> Timestamp {
    Timestamp(BEACON_ROUND_AT.0 + seconds * 1_000)
}

/// The opening time: a minute before the beacon round.
pub(crate) const OPENS_AT_S: i64 = -60;

pub(crate) fn opening_id(name: &str) -> OpeningId {
    OpeningId::new(name).unwrap()
}

pub(crate) fn ticket(i: u8) -> Ticket {
    Ticket::from_secret(&[i; 32])
}

pub(crate) fn beacon() -> Beacon {
    Beacon { source: "drand-quicknet".to_owned(), round: 1_000, round_at: BEACON_ROUND_AT }
}

/// Returns the value of beacon round 1,000, as the HTTP layer passes it to the writer once verified.
pub(crate) fn beacon_value() -> BeaconValue {
    BeaconValue {
        source: "drand-quicknet".to_owned(),
        round: 1_000,
        randomness: "fe290beca10872ef2fb164d2aa4442de4566183ec51c56ff3cd603d930e54fdd".parse().unwrap(),
        signature:
            "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39"
                .to_owned(),
    }
}

/// Builds the command that submits the beacon round.
pub(crate) fn submit_beacon_command() -> Command {
    Command::BringBeacon { beacon: beacon_value(), drawn: None }
}

fn draw_keys() -> Arc<DrawKeys> {
    let key = SecretString::from("a-draw-key-of-at-least-32-characters");
    Arc::new(DrawKeys::new(vec![("test".to_owned(), key)]).unwrap())
}

/// An in-memory log shared by all test writers.
#[derive(Default)]
pub(crate) struct TestLog {
    records: Vec<Record>,
}

impl TestLog {
    /// Returns the logged events of `opening`.
    pub(crate) fn events(&self, opening: &OpeningId) -> Vec<Event> {
        let records = self.records.iter().filter(|record| record.key.as_ref() == Some(opening));
        records.map(|record| Arc::unwrap_or_clone(record.event().unwrap())).collect()
    }

    pub(crate) fn len(&self) -> usize {
        self.records.len()
    }
}

/// One instance's partition, with its outputs captured.
pub(crate) struct TestWriter {
    pub(crate) partition: Partition<u64>,
    draw_keys: Arc<DrawKeys>,
    /// Hash jobs that were requested but have not run.
    pub(crate) hash_requests: VecDeque<HashRequest>,
    /// Records that were sent but are not in the log yet.
    pub(crate) unappended_records: VecDeque<Record>,
    pub(crate) replies: Vec<(u64, Reply)>,
    /// The awaited beacon rounds that the partition last published.
    pub(crate) awaited_beacons: Vec<(OpeningId, Beacon)>,
    last_reply_token: u64,
}

impl TestWriter {
    /// Creates a writer that requests every hash job instead of running it inline.
    pub(crate) fn new() -> Self {
        let keys = draw_keys();
        let config = WriterConfig::new(1, "http://127.0.0.1:1".to_owned(), Arc::clone(&keys));
        let config = WriterConfig { hash_inline: 0, ..config };
        Self {
            partition: Partition::new(0, Arc::new(config)),
            draw_keys: keys,
            hash_requests: VecDeque::new(),
            unappended_records: VecDeque::new(),
            replies: Vec::new(),
            awaited_beacons: Vec::new(),
            last_reply_token: 0,
        }
    }

    /// Takes the partition over and catches up with the log.
    pub(crate) fn take_over(&mut self, log: &mut TestLog, now: Timestamp) {
        self.request_ownership(now);
        self.append_pending(log, now);
        self.read_log(log, now);
        assert!(self.partition.is_serving());
    }

    /// Asks the writer to take the partition over.
    pub(crate) fn request_ownership(&mut self, now: Timestamp) {
        self.partition.set_wanted(true, now, FIXED_RANDOM_INPUT ^ now.0.cast_unsigned());
        self.drain_outputs();
    }

    /// Feeds the writer the records that it has not folded.
    pub(crate) fn read_log(&mut self, log: &TestLog, now: Timestamp) {
        let from = usize::try_from(self.partition.state().position).unwrap();
        self.read_log_from(log, from, now);
    }

    /// Feeds the writer the records from offset `from`.
    pub(crate) fn read_log_from(&mut self, log: &TestLog, from: usize, now: Timestamp) {
        let stored = |(at, record): (usize, &Record)| StoredRecord {
            offset: at as u64,
            appended_at: now,
            record: record.clone(),
        };
        let new = log.records.iter().enumerate().skip(from).map(stored).collect();
        self.partition.on_records_read(new, now, FIXED_RANDOM_INPUT);
        self.drain_outputs();
    }

    /// Submits a command and returns the token that identifies its reply.
    pub(crate) fn send(&mut self, opening: &OpeningId, command: Command, now: Timestamp) -> u64 {
        self.last_reply_token += 1;
        let digest = command.digest(opening);
        let id = match &command {
            Command::Schedule(_) => schedule_id(opening),
            command => {
                command.own_id(&digest).unwrap_or(CommandId(Uuid::from_u128(self.last_reply_token.into())))
            }
        };
        let actor = Actor::Operator("desk".into());
        let request = Request::new(id, digest, actor, now, command);
        let patience_until = Timestamp(now.0 + 8_000);
        let submitted = SubmittedCommand {
            clearance: None,
            opening: opening.clone(),
            request,
            patience_until,
            reply_to: self.last_reply_token,
        };
        self.partition.submit(Box::new(submitted), now);
        self.drain_outputs();
        self.last_reply_token
    }

    pub(crate) fn tick(&mut self, now: Timestamp) {
        self.partition.tick(now, FIXED_RANDOM_INPUT);
        self.drain_outputs();
    }

    /// Appends all pending records to the log and reports their delivery.
    pub(crate) fn append_pending(&mut self, log: &mut TestLog, now: Timestamp) {
        while let Some(record) = self.unappended_records.pop_front() {
            let (tenure, n) = (record.headers.tenure, record.headers.n);
            let outcome = Ok(log.records.len() as u64);
            log.records.push(record);
            self.partition.on_delivery_reports(
                vec![AppendReport { partition: 0, tenure, n, outcome }],
                now,
                FIXED_RANDOM_INPUT,
            );
            self.drain_outputs();
        }
    }

    /// Runs the oldest requested hash job and delivers its result.
    pub(crate) fn run_next_hash_job(&mut self, now: Timestamp) {
        let HashRequest { purpose, opening, job, seed } =
            self.hash_requests.pop_front().expect("a hash job must be pending");
        self.partition.on_hash_result(purpose, &opening, job.run(seed), now, FIXED_RANDOM_INPUT);
        self.drain_outputs();
    }

    fn drain_outputs(&mut self) {
        loop {
            let outputs = self.partition.take_outputs();
            if outputs.is_empty() {
                return;
            }
            for output in outputs {
                match output {
                    Output::Append(records) => self.unappended_records.extend(records),
                    Output::Reply(token, reply) => self.replies.push((token, reply)),
                    Output::Hash(order) => self.hash_requests.push_back(*order),
                    Output::Beacons(awaited) => self.awaited_beacons = awaited,
                    Output::Follow(_) | Output::Unfollow | Output::Owner(_) => {}
                    Output::Fault(_) | Output::Changed(..) => {}
                }
            }
        }
    }

    /// Returns the reply to the command with `token`, if there is one yet.
    pub(crate) fn reply(&self, token: u64) -> Option<&Reply> {
        self.replies.iter().find(|(answered, _)| *answered == token).map(|(_, reply)| reply)
    }

    /// Builds the command that schedules an opening whose draw uses `beacon`.
    pub(crate) fn schedule_command(&self, name: &str, beacon: Option<Beacon>) -> Command {
        let opening = opening_id(name);
        let (draw_key_id, seed_commitment) = self.draw_keys.commit(&opening, schedule_id(&opening)).unwrap();
        Command::Schedule(Box::new(Schedule {
            titles: Default::default(),
            title: name.to_owned(),
            opens_at: at(OPENS_AT_S),
            drains_at: None,
            closes_at: at(36_000),
            policy: Policy::default(),
            beacon,
            plans: Default::default(),
            showings: Vec::new(),
            start_offsets_s: Default::default(),
            seed_commitment,
            draw_key_id,
            poster: None,
            halls: Default::default(),
            rehearsal: None,
        }))
    }

    pub(crate) fn draw_seed(&self, name: &str) -> Hash {
        let opening = opening_id(name);
        self.draw_keys.seed("test", &opening, schedule_id(&opening)).unwrap()
    }
}
