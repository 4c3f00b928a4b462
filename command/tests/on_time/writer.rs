//! A test writer with its log and a manual clock. Timers fire when due, and records are appended instantly.

use std::collections::HashMap;
use std::sync::Arc;

use secrecy::SecretString;
use usher_command::draw_keys::DrawKeys;
use usher_command::writer::{Output, Partition, Reply, SubmittedCommand, WriterConfig};
use usher_events::draw::commitment;
use usher_events::event::{Event, TicketState};
use usher_events::ids::{Actor, CommandId, OpeningId, PlanName, SeatId, ShowingId, Ticket};
use usher_events::plan::{Plan, SeatDetails};
use usher_events::policy::{Payment, Policy};
use usher_events::time::Timestamp;
use usher_log::AppendReport;
use usher_log::record::StoredRecord;
use usher_opening::{Command, CommandResult, Refusal, Request, Schedule, schedule_id};
use usher_testing::halls;
use uuid::Uuid;

/// The opening time of every test opening.
const OPENS_AT: Timestamp = Timestamp(1_800_000_000_000);

/// Returns the time `ms` milliseconds after the opening time.
pub(crate) fn at_ms(ms: i64) -> Timestamp {
    Timestamp(OPENS_AT.0 + ms)
}

/// Returns the time `seconds` after the opening time.
pub(crate) fn at(seconds: i64) -> Timestamp {
    at_ms(seconds * 1_000)
}

pub(crate) fn opening_id() -> OpeningId {
    OpeningId::new("concert").unwrap()
}

pub(crate) fn showing_id() -> ShowingId {
    ShowingId::new("evening").unwrap()
}

pub(crate) fn seat(name: &str) -> SeatId {
    SeatId::new(name).unwrap()
}

/// The default test policy: a seat window with capacity 1 and no payment.
pub(crate) fn default_policy() -> Policy {
    Policy { capacity: 1, payment: Payment::None, ..Policy::default() }
}

/// Returns the ticket of visitor number `n`.
pub(crate) fn visitor_ticket(n: u8) -> Ticket {
    Ticket([n; 32])
}

/// A simulated process that owns the only partition while it is running.
pub(crate) struct TestWriter {
    config: Arc<WriterConfig>,
    partition: Option<Partition<u64>>,
    pub(crate) log: Vec<StoredRecord>,
    pub(crate) now: Timestamp,
    replies: HashMap<u64, Reply>,
    last_reply_token: u64,
}

impl TestWriter {
    /// Starts a writer that has just taken over its partition, an hour before the opening time.
    pub(crate) fn start() -> Self {
        let key = SecretString::from("a-draw-key-of-at-least-32-characters");
        let draw_keys = Arc::new(DrawKeys::new(vec![("a".to_owned(), key)]).unwrap());
        let mut writer = Self {
            config: Arc::new(WriterConfig::new(1, "http://127.0.0.1:1".to_owned(), draw_keys)),
            partition: None,
            log: Vec::new(),
            now: at(-3_600),
            replies: HashMap::new(),
            last_reply_token: 0,
        };
        writer.restart();
        writer
    }

    /// Starts a writer and schedules an opening with the given policy, drain time and closing time.
    pub(crate) fn with_opening(policy: Policy, drains_at: Option<Timestamp>, closes_at: Timestamp) -> Self {
        let mut writer = Self::start();
        let seats = [serde_json::json!({"seat_guid": "G7"}), serde_json::json!({"seat_guid": "G8"})];
        let seating = serde_json::json!({"name": "Hall", "zones": [{"rows": [{"seats": seats}]}]});
        let seating = serde_json::from_value(seating).unwrap();
        let hall = PlanName::new("hall").unwrap();
        let seed = writer.config.draw_keys.seed("a", &opening_id(), schedule_id(&opening_id())).unwrap();
        let schedule = Schedule {
            titles: Default::default(),
            title: "Concert".to_owned(),
            opens_at: OPENS_AT,
            drains_at,
            closes_at,
            policy,
            beacon: None,
            plans: [(hall.clone(), Plan { seating, details: SeatDetails::default() })].into(),
            showings: vec![halls::showing(showing_id(), "Evening", at(90_000), hall)],
            start_offsets_s: Default::default(),
            seed_commitment: commitment(&seed),
            draw_key_id: "a".to_owned(),
            poster: None,
            halls: Default::default(),
            rehearsal: None,
        };
        writer.submit_ok(Command::Schedule(Box::new(schedule)));
        writer
    }

    /// Starts a writer with an open opening that `visitors` visitors have joined.
    pub(crate) fn with_open_queue(policy: Policy, visitors: u8) -> Self {
        let mut writer = Self::with_opening(policy, None, at(86_400));
        writer.advance_to(at(0));
        for n in 1..=visitors {
            writer.submit_ok(Command::join(visitor_ticket(n)));
        }
        writer
    }

    // Starting and stopping the simulated process.

    /// Starts the process and takes over the partition.
    pub(crate) fn restart(&mut self) {
        let mut partition = Partition::new(0, Arc::clone(&self.config));
        partition.catch_up_to(self.log.len() as u64);
        partition.on_records_read(self.log.clone(), self.now, 7);
        partition.set_wanted(true, self.now, 8);
        self.partition = Some(partition);
        self.drain_outputs();
        assert!(self.partition().is_serving());
    }

    /// Simulates a crash of the process.
    pub(crate) fn stop(&mut self) {
        self.partition = None;
    }

    /// Stops the process and restarts it at `then`.
    pub(crate) fn outage_until(&mut self, then: Timestamp) {
        self.stop();
        self.now = then;
        self.restart();
        self.advance_to(then);
    }

    fn partition(&mut self) -> &mut Partition<u64> {
        self.partition.as_mut().expect("the writer must be running")
    }

    /// Advances the clock to `then`, firing each timer when it is due.
    pub(crate) fn advance_to(&mut self, then: Timestamp) {
        while self.partition().next_tick() <= then {
            self.now = self.now.max(self.partition().next_tick());
            let now = self.now;
            self.partition().tick(now, 9);
            self.drain_outputs();
        }
        self.now = self.now.max(then);
    }

    /// Executes the partition's outputs until it produces no more.
    fn drain_outputs(&mut self) {
        loop {
            let (now, outputs) = (self.now, self.partition().take_outputs());
            if outputs.is_empty() {
                return;
            }
            for output in outputs {
                match output {
                    Output::Append(records) => {
                        let reports = records.into_iter().map(|record| self.append_record(record)).collect();
                        self.partition().on_delivery_reports(reports, now, 10);
                    }
                    Output::Reply(token, reply) => drop(self.replies.insert(token, reply)),
                    Output::Follow(from) => {
                        let records = self.log[usize::try_from(from).unwrap()..].to_vec();
                        self.partition().on_records_read(records, now, 11);
                    }
                    Output::Hash(order) => {
                        let command = order.job.run(order.seed);
                        self.partition().on_hash_result(order.purpose, &order.opening, command, now, 1);
                    }
                    Output::Unfollow | Output::Owner(_) | Output::Fault(_) => {}
                    Output::Beacons(_) | Output::Changed(..) => {}
                }
            }
            if self.partition().is_following() {
                let from = usize::try_from(self.partition().state().position).unwrap();
                let records = self.log[from..].to_vec();
                self.partition().on_records_read(records, now, 12);
            }
        }
    }

    fn append_record(&mut self, record: usher_log::record::Record) -> AppendReport {
        let offset = self.log.len() as u64;
        let (tenure, n) = (record.headers.tenure, record.headers.n);
        self.log.push(StoredRecord { offset, appended_at: self.now, record });
        AppendReport { partition: 0, tenure, n, outcome: Ok(offset) }
    }

    // Submitting commands.

    /// Submits a command and returns its result.
    pub(crate) fn submit(&mut self, command: Command) -> Result<CommandResult, Refusal> {
        self.last_reply_token += 1;
        let digest = command.digest(&opening_id());
        let id = match &command {
            Command::Schedule(_) => schedule_id(&opening_id()),
            command => {
                command.own_id(&digest).unwrap_or(CommandId(Uuid::from_u128(self.last_reply_token.into())))
            }
        };
        let actor = match &command {
            Command::Join { ticket, .. }
            | Command::Leave { ticket }
            | Command::Enter { ticket }
            | Command::LeaveWindow { ticket }
            | Command::Hold { ticket, .. } => Actor::Visitor(*ticket),
            Command::Confirm { .. } => Actor::Visitor(visitor_ticket(1)),
            _ => Actor::Operator("desk".into()),
        };
        let (now, token) = (self.now, self.last_reply_token);
        let request = Request::new(id, digest, actor, now, command);
        let patience_until = now.plus_s(5);
        let submitted = SubmittedCommand {
            clearance: None,
            opening: opening_id(),
            request,
            patience_until,
            reply_to: token,
        };
        self.partition().submit(Box::new(submitted), now);
        self.drain_outputs();
        match self.replies.remove(&token).expect("the test writer must reply to every command at once") {
            Reply::Done { resource, .. } => Ok(*resource),
            Reply::Refused { refusal, .. } => Err(*refusal),
            other => panic!("{other:?}"),
        }
    }

    /// Submits a command and panics if it is refused.
    #[track_caller]
    pub(crate) fn submit_ok(&mut self, command: Command) {
        let name = command.name();
        if let Err(refusal) = self.submit(command) {
            panic!("{name}: {refusal}");
        }
    }

    /// Delivers a presence command, which reports that visitors went away or returned.
    pub(crate) fn report_presence(&mut self, command: Command) {
        let now = self.now;
        self.partition().on_presence_notice(&opening_id(), command, now);
        self.drain_outputs();
    }

    // Inspecting the log.

    /// Returns the opening's events, each with its actor.
    pub(crate) fn events(&self) -> Vec<(String, Event)> {
        let of_opening = self.log.iter().filter(|stored| stored.record.key.is_some());
        let event = |stored: &StoredRecord| {
            (stored.record.headers.actor.to_string(), Arc::unwrap_or_clone(stored.record.event().unwrap()))
        };
        of_opening.map(event).collect()
    }

    /// Returns the times of all events of type `kind`.
    pub(crate) fn event_times(&self, kind: &str) -> Vec<Timestamp> {
        let events = self.events();
        events.iter().filter(|(_, event)| event.kind() == kind).map(|(_, event)| event.at()).collect()
    }

    /// Returns each admitted ticket with its admission time.
    pub(crate) fn admissions(&self) -> Vec<(Ticket, Timestamp)> {
        let mut admissions = Vec::new();
        for (_, event) in self.events() {
            if let Event::VisitorsAdmitted(event) = event {
                admissions.extend(event.admitted.iter().map(|admitted| (admitted.ticket, event.at)));
            }
        }
        admissions
    }

    pub(crate) fn ticket_state(&mut self, ticket: Ticket) -> TicketState {
        let state = self.partition().state();
        state.openings[&opening_id()].opening.queue().ticket(&ticket).unwrap().0
    }
}
