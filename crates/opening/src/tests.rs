//! Given/when/then tests of the aggregate: given past events, a command yields an event or a refusal.

mod admission;
mod availability;
mod beacon;
mod best;
mod channels;
mod claims;
mod digests;
mod door;
mod draw;
mod ended_showings;
mod exchanges;
mod fares;
mod fixtures;
mod framework;
mod hall_facts;
mod holds;
mod house;
mod ids;
mod joining;
mod lookups;
mod overlaps;
mod phases;
mod presence;
mod programmes;
mod rate;
mod refunds;
mod requeue;
mod returns;
mod schedule;
mod seat_limits;
mod seat_rules;
mod settlement;
mod showing_batches;
mod showing_details;
mod showings;
mod shown_names;
mod slow_payments;
mod sources;
mod staff;
mod states;
mod swapping;
mod time_zones;
mod timers;
mod unpriced_seats;
mod venue_keys;
mod venue_payments;
mod venue_waits;
mod visits;
mod wide_sale;

use fixtures::{OPENS_AT, command_for_event, just_before};
use usher_events::event::Event;
use usher_events::ids::{Actor, CommandId, Hash, OpeningId};
use usher_events::time::Timestamp;
use uuid::Uuid;

use super::{
    Command, CommandResult, Decision, DueTimer, EventEnvelope, Opening, Refusal, Request, schedule_id,
};

/// The moment `seconds` after the opening opens.
fn at(seconds: i64) -> Timestamp {
    at_ms(seconds * 1_000)
}

/// The moment `ms` milliseconds after the opening opens.
fn at_ms(ms: i64) -> Timestamp {
    Timestamp(OPENS_AT.0 + ms)
}

fn opening_id() -> OpeningId {
    OpeningId::new("premiere").unwrap()
}

/// An opening built from past events, with a test clock.
#[derive(Clone)]
struct Scenario {
    opening: Opening,
    now: Timestamp,
    applied_event_count: u128,
}

/// Builds an opening from `events`, and sets the clock to the last event's time.
fn given(events: impl IntoIterator<Item = Event>) -> Scenario {
    let nothing = Scenario { opening: Opening::default(), now: at(-3_600), applied_event_count: 0 };
    events.into_iter().fold(nothing, Scenario::and)
}

impl Scenario {
    /// Applies one more event.
    fn and(mut self, event: Event) -> Self {
        self.apply_event(event);
        self
    }

    fn apply_event(&mut self, event: Event) {
        self.applied_event_count += 1;
        self.now = self.now.max(event.at());
        let (id, digest) = match command_for_event(&event) {
            Some(command) => {
                let digest = command.digest(&opening_id());
                (command.own_id(&digest).unwrap_or_else(|| schedule_id(&opening_id())), digest)
            }
            None => (CommandId(Uuid::from_u128(self.applied_event_count << 64)), Hash::default()),
        };
        self.opening.fold(&EventEnvelope::new(id, digest, event.into(), "")).unwrap();
    }

    /// Sets the clock to `now`.
    fn at(mut self, now: Timestamp) -> Self {
        self.now = now;
        self
    }

    /// Simulates a writer takeover at the current time.
    fn after_takeover(mut self) -> Self {
        self.opening.apply_takeover(self.now);
        self
    }

    /// Decides `command`, sent by its default actor.
    fn when(&self, command: Command) -> Outcome {
        let actor = default_actor(&command);
        self.when_by(actor, command)
    }

    fn when_by(&self, actor: Actor, command: Command) -> Outcome {
        self.decide(self.request(actor, command))
    }

    /// Decides `command` with a client-chosen command id, such as an `Idempotency-Key`.
    fn when_with_id(&self, id: u128, command: Command) -> Outcome {
        let request = self.request(default_actor(&command), command);
        self.decide(Request { id: CommandId(Uuid::from_u128(id)), ..request })
    }

    fn decide(&self, request: Request) -> Outcome {
        let decision = self.opening.decide(&request);
        if matches!(&decision, Ok(Decision::Accepted(event)) if Command::needs_deduplication(event)) {
            let name = request.command.name();
            assert!(digests::is_pinned(&request.command), "pin the digest of `{name}` in `digests.rs`");
        }
        Outcome { request, decision }
    }

    fn request(&self, actor: Actor, command: Command) -> Request {
        let digest = command.digest(&opening_id());
        let id = match &command {
            Command::Schedule(_) => schedule_id(&opening_id()),
            command => command.own_id(&digest).unwrap_or(CommandId(Uuid::from_u128(1))),
        };
        Request { random: 0, ..Request::new(id, digest, actor, self.now, command) }
    }

    /// Decides `command`, which must be accepted, and applies its event.
    fn execute(&mut self, command: Command) -> Event {
        self.execute_as(default_actor(&command), command)
    }

    #[track_caller]
    fn execute_as(&mut self, actor: Actor, command: Command) -> Event {
        let Outcome { request, decision } = self.when_by(actor, command);
        match decision {
            Ok(Decision::Accepted(event)) => {
                let fact = EventEnvelope::new(
                    request.id,
                    request.digest,
                    event.clone().into(),
                    &request.actor.header(),
                );
                self.opening.fold(&fact).unwrap();
                event
            }
            other => panic!("{:?} must be accepted, got {other:?}", request.command),
        }
    }

    /// Runs all due timers and returns their events.
    fn run_due_timers(&mut self) -> Vec<Event> {
        let mut happened = Vec::new();
        while let Some(due) = self.opening.due(self.now) {
            let command = match due {
                DueTimer::Decide(command) => command,
                DueTimer::Random(command) => command(u32::MAX / 2),
                DueTimer::Hash(job) => {
                    let seed = job.needs_seed().map(|_| fixtures::DRAW_SEED);
                    job.run(seed)
                }
            };
            happened.push(self.execute(command));
            assert!(happened.len() < 1_000, "timers keep firing: {happened:?}");
        }
        happened
    }

    /// A ticket's current state and number.
    fn state_and_number(
        &self,
        ticket: usher_events::ids::Ticket,
    ) -> (usher_events::event::TicketState, Option<u32>) {
        self.opening.queue().ticket(&ticket).unwrap()
    }

    fn command_result(&self, command: &Command) -> CommandResult {
        self.opening.resource(command)
    }
}

/// A request with its decision, for assertions.
struct Outcome {
    request: Request,
    decision: Result<Decision, Refusal>,
}

impl Outcome {
    #[track_caller]
    fn then(self, event: impl Into<Event>) {
        assert_eq!(self.decision, Ok(Decision::Accepted(event.into())), "{:?}", self.request.command);
    }

    #[track_caller]
    fn then_refused(self, refusal: Refusal) {
        assert_eq!(self.decision, Err(refusal), "{:?}", self.request.command);
    }

    /// Asserts that the command was refused as invalid in the field `expected`.
    #[track_caller]
    fn then_invalid(self, expected: &str) {
        match self.decision {
            Err(Refusal::Invalid { field, .. }) => assert_eq!(field, expected),
            other => panic!("{:?} must be refused as invalid, got {other:?}", self.request.command),
        }
    }

    #[track_caller]
    fn then_repeated(self) {
        assert_eq!(self.decision, Ok(Decision::Repeated), "{:?}", self.request.command);
    }

    #[track_caller]
    fn then_already_applied(self) {
        assert_eq!(self.decision, Ok(Decision::Already), "{:?}", self.request.command);
    }

    /// Asserts that the command was accepted, and returns its event.
    #[track_caller]
    fn then_accepted(self) -> Event {
        match self.decision {
            Ok(Decision::Accepted(event)) => event,
            other => panic!("{:?} must be accepted, got {other:?}", self.request.command),
        }
    }
}

/// The kind of actor that normally sends `command`.
fn default_actor(command: &Command) -> Actor {
    match command {
        Command::Join { ticket, .. }
        | Command::JoinWaitlist { ticket }
        | Command::Decline { ticket }
        | Command::WaitForVenue { ticket, .. }
        | Command::StopWaiting { ticket }
        | Command::Leave { ticket }
        | Command::Enter { ticket }
        | Command::LeaveWindow { ticket }
        | Command::Hold { ticket, .. }
        | Command::HoldBest { ticket, .. }
        | Command::Swap { ticket, .. }
        | Command::Extend { ticket, .. }
        | Command::Release { ticket, .. } => {
            if ticket.is_channel() {
                Actor::Channel(*ticket)
            } else {
                Actor::Visitor(*ticket)
            }
        }
        Command::Confirm { .. } | Command::Cancel { .. } => Actor::Merchant("shop".into()),
        _ => Actor::Operator("desk".into()),
    }
}
