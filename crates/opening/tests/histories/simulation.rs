//! Drives one opening as its writer does: due timers first, then the command.

use std::collections::HashMap;

use usher_events::event::{Event, TicketState};
use usher_events::ids::{
    Actor, BookingId, CommandId, ExtensionId, Hash, HoldId, OpeningId, PaymentReference, SeatId, ShowingId,
    Ticket,
};
use usher_events::time::Timestamp;
use usher_opening::{
    Command, CommandResult, Decision, DueTimer, EventEnvelope, Opening, Refusal, Request, schedule_id,
};
use usher_testing::{HistoryChecker, rule};
use uuid::Uuid;

use crate::command_ids::{has_client_chosen_id, id_owner, is_state_setting, reserves_its_id};
use crate::faults::CheckerInput;
use crate::members::joins_with_anothers_ticket;
use crate::steps::{DRAW_SEED, START_TIME, Step, audited_actor, holding_actor, join_command};

/// The maximum number of timers that may be due at once.
const MAX_DUE_TIMERS: usize = 200;

/// An input to an opening's state: an event or a writer takeover.
#[derive(Debug, Clone, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "nearly all entries are the large variant")]
pub(crate) enum HistoryEntry {
    Event(EventEnvelope),
    Takeover(Timestamp),
}

/// An opening with its full history and the rule checker's state.
#[derive(Debug)]
pub(crate) struct Simulation {
    /// The events that were passed to the rule checker, in order. Takeovers are not included.
    pub(crate) checker_inputs: Vec<CheckerInput>,
    pub(crate) opening: Opening,
    pub(crate) history: Vec<HistoryEntry>,
    pub(crate) now: Timestamp,
    rule_checker: HistoryChecker,
    accepted_requests: Vec<Request>,
    /// Reserved command ids, each with its request digest and owning visitor.
    reserved_ids: HashMap<CommandId, (Hash, Option<Ticket>)>,
}

/// The decision and the command result of one simulation step.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct StepOutcome {
    pub(crate) decision: Option<Result<Decision, Refusal>>,
    command_result: Option<CommandResult>,
}

pub(crate) fn opening_id() -> OpeningId {
    OpeningId::new("tonight").unwrap()
}

impl Simulation {
    pub(crate) fn new() -> Self {
        Self {
            opening: Opening::default(),
            history: Vec::new(),
            checker_inputs: Vec::new(),
            now: START_TIME,
            rule_checker: HistoryChecker::new(opening_id()),
            accepted_requests: Vec::new(),
            reserved_ids: HashMap::new(),
        }
    }

    /// Builds the request for `step` at the current time.
    pub(crate) fn request(&self, step: &Step) -> Option<Request> {
        let (actor, id, command) = match step {
            Step::AdvanceTime(_) | Step::Takeover | Step::PresenceChange(_) => return None,
            Step::NextAction { ticket, pick } => {
                let (actor, command) = self.next_action(*ticket, *pick)?;
                let key = || CommandId(self.fresh_id(4));
                (actor, command.own_id(&command.digest(&opening_id())).unwrap_or_else(key), command)
            }
            Step::ClaimPredictableId { ticket, other, seat } => {
                let foreseen = self.predictable_ids(*other);
                let hold = HoldId(foreseen.get(usize::from(*seat) % foreseen.len())?.0);
                let showing = ShowingId::new("evening").ok()?;
                let seats = SeatId::new(&format!("A{}", seat % 6 + 1)).into_iter().collect();
                (
                    Actor::Visitor(*ticket),
                    CommandId(hold.0),
                    Command::Hold {
                        hold,
                        ticket: *ticket,
                        showing,
                        seats,
                        wheelchair: false,
                        ticket_types: Default::default(),
                    },
                )
            }
            Step::SendCommand { actor, key, command } => {
                let digest = command.digest(&opening_id());
                let key = CommandId(Uuid::from_u128(0x1000 + u128::from(*key)));
                let id = match command {
                    Command::Schedule(_) => schedule_id(&opening_id()),
                    command => command.own_id(&digest).unwrap_or(key),
                };
                (sending_actor(actor, command), id, command.clone())
            }
            Step::Retry(_) | Step::ReuseId(..) if self.accepted_requests.is_empty() => return None,
            Step::Retry(index) => {
                let again = index.get(&self.accepted_requests);
                (again.actor.clone(), again.id, again.command.clone())
            }
            Step::ReuseId(index, actor, command) => {
                // A command that derives its own id cannot be sent with another one.
                let digest = command.digest(&opening_id());
                let names = !matches!(command, Command::Schedule(_)) && command.own_id(&digest).is_some();
                if names {
                    return None;
                }
                (sending_actor(actor, command), index.get(&self.accepted_requests).id, command.clone())
            }
        };
        let command = match self.opening.hashes_for(&command) {
            Some(job) => job.run(Some(DRAW_SEED)),
            None => command,
        };
        Some(Request::new(id, command.digest(&opening_id()), actor, self.now, command))
    }

    /// An id that has not been used before.
    fn fresh_id(&self, kind: u128) -> Uuid {
        Uuid::from_u128(kind << 16 | self.history.len() as u128)
    }

    /// The natural next command for a visitor, sent by them or by the merchant.
    fn next_action(&self, ticket: Ticket, pick: u8) -> Option<(Actor, Command)> {
        let state = self.opening.queue().ticket(&ticket).map(|(state, _)| state);
        let id = |kind| self.fresh_id(kind);
        let command = match state {
            None => join_command(ticket, pick),
            Some(TicketState::Waiting) if pick.is_multiple_of(2) => Command::JoinWaitlist { ticket },
            Some(TicketState::Inside) if pick % 5 < 2 => {
                let showing = ShowingId::new("evening").ok()?;
                let first = usize::from(pick % 5);
                let seats = (first..=first + usize::from(pick % 2))
                    .filter_map(|i| SeatId::new(&format!("A{}", i + 1)).ok());
                Command::Hold {
                    hold: HoldId(id(1)),
                    ticket,
                    showing,
                    seats: seats.collect(),
                    wheelchair: false,
                    ticket_types: Default::default(),
                }
            }
            Some(TicketState::Inside | TicketState::Spent | TicketState::Left) => {
                let mut holds =
                    self.accepted_requests.iter().rev().filter_map(|request| match request.command {
                        Command::Hold { hold, ticket: of, .. }
                        | Command::HoldBest { hold, ticket: of, .. }
                            if of == ticket =>
                        {
                            Some(hold)
                        }
                        _ => None,
                    });
                let (hold, booking) = (holds.next()?, BookingId(id(2)));
                let visitor = Actor::Visitor(ticket);
                match pick / 16 {
                    0 | 1 => return Some((visitor, Command::Release { hold, ticket })),
                    2..6 => {
                        let seats = SeatId::new(&format!("A{}", pick % 6 + 1)).into_iter().collect();
                        return Some((
                            visitor,
                            Command::Swap {
                                hold,
                                ticket,
                                seats,
                                wheelchair: false,
                                ticket_types: Default::default(),
                            },
                        ));
                    }
                    6..9 => {
                        let extension = ExtensionId(id(3));
                        return Some((visitor, Command::Extend { hold, ticket, extension }));
                    }
                    _ => {}
                }
                let payment_reference = PaymentReference::new("p-1").ok()?;
                let command = Command::Confirm {
                    booking,
                    hold,
                    payment_reference,
                    seats: None,
                    paid: Default::default(),
                };
                return Some((Actor::Merchant("shop".into()), command));
            }
            Some(TicketState::Done) => {
                let booking = self.accepted_requests.iter().rev().find_map(|request| match request.command {
                    Command::Confirm { booking, .. } => Some(booking),
                    _ => None,
                });
                if pick % 5 < 2 {
                    let seats = SeatId::new(&format!("A{}", pick % 6 + 1)).into_iter().collect();
                    let block = (pick > 200).then(|| "broken".to_owned());
                    return Some((
                        holding_actor(Ticket::HOUSE),
                        Command::Move { booking: booking?, seats, block, block_seats: Vec::new() },
                    ));
                }
                if pick > 220 {
                    let (booking, reason) = (booking?, "resold".to_owned());
                    return Some((
                        holding_actor(Ticket::HOUSE),
                        Command::CancelAndBlock { booking, seat: None, reason },
                    ));
                }
                let shop = Actor::Merchant("shop".into());
                let actor = if pick.is_multiple_of(2) { shop } else { Actor::Visitor(ticket) };
                return Some((actor, Command::Cancel { booking: booking?, seat: None, as_visitor: false }));
            }
            Some(_) => Command::Enter { ticket },
        };
        Some((Actor::Visitor(ticket), command))
    }

    /// The predictable ids of future commands from timers and from the visitor `ticket`.
    fn predictable_ids(&self, ticket: Ticket) -> Vec<CommandId> {
        use Command::*;
        let timers =
            [AdmitNext, ExpireAdmissions, EndVisits, ExpireHolds, DrainOnTime, CloseOnTime, StartPhase];
        let timers = timers.iter().filter_map(|timer| {
            self.opening.due_at(timer, self.now).map(|due| timer.timer_id(&opening_id(), due))
        });
        let others = [Command::join(ticket), Enter { ticket }, LeaveWindow { ticket }, Leave { ticket }];
        let others = others.iter().filter_map(|command| command.own_id(&command.digest(&opening_id())));
        timers.chain(others).collect()
    }

    /// Runs one step. Returns an error that describes any violated invariant.
    pub(crate) fn step(&mut self, step: &Step) -> Result<StepOutcome, String> {
        match step {
            Step::AdvanceTime(ms) => self.now = Timestamp(self.now.0 + ms),
            Step::Takeover => {
                self.opening.apply_takeover(self.now);
                self.rule_checker.taken_over(self.now);
                self.history.push(HistoryEntry::Takeover(self.now));
            }
            _ => {}
        }
        self.run_due_timers()?;
        if let Step::PresenceChange(command) = step {
            self.apply_presence_change(command)?;
        }
        match self.request(step) {
            Some(request) => {
                let again = matches!(step, Step::Retry(_));
                self.execute(request, again)
            }
            None => Ok(StepOutcome { decision: None, command_result: None }),
        }
    }

    /// Applies a presence change, which must yield an event or be refused as not due.
    fn apply_presence_change(&mut self, command: &Command) -> Result<(), String> {
        let digest = command.digest(&opening_id());
        let id = command.timer_id(&opening_id(), self.now);
        let actor = Actor::Timer(command.name());
        let request = Request::new(id, digest, actor, self.now, command.clone());
        match self.opening.decide(&request) {
            Ok(Decision::Accepted(event)) => self.apply_event(&request, event)?,
            Err(Refusal::NotDue | Refusal::UnknownOpening) => return Ok(()),
            other => return Err(format!("the presence notice {} was decided as {other:?}", command.name())),
        }
        let again = self.opening.decide(&request);
        rule!(again == Err(Refusal::NotDue), "a repeated presence notice must not be due, got {again:?}");
        Ok(())
    }

    fn run_due_timers(&mut self) -> Result<(), String> {
        for _ in 0..MAX_DUE_TIMERS {
            let command = match self.opening.due(self.now) {
                None => return Ok(()),
                Some(DueTimer::Decide(command)) => command,
                Some(DueTimer::Random(command)) => {
                    command([0, u32::MAX / 2, u32::MAX][self.history.len() % 3])
                }
                Some(DueTimer::Hash(job)) => {
                    let seed = job.needs_seed().map(|_| DRAW_SEED);
                    job.run(seed)
                }
            };
            let digest = command.digest(&opening_id());
            let at_once = matches!(
                command,
                Command::WithholdSeats { .. }
                    | Command::ServiceSeats { .. }
                    | Command::Requeue
                    | Command::CallVisitors
                    | Command::WithdrawCalls
                    | Command::ReportCalls
            )
            .then_some(self.now);
            let due =
                self.opening.due_at(&command, self.now).or(at_once).ok_or("a due timer has no deadline")?;
            let id = command.timer_id(&opening_id(), due);
            let actor = Actor::Timer(command.name());
            let request = Request::new(id, digest, actor, self.now, command);
            match self.opening.decide(&request) {
                Ok(Decision::Accepted(event)) => self.apply_event(&request, event)?,
                other => {
                    return Err(format!(
                        "the due timer {} must be accepted, got {other:?}",
                        request.command.name()
                    ));
                }
            }
        }
        Err("timers keep firing".to_owned())
    }

    fn apply_event(&mut self, request: &Request, event: Event) -> Result<(), String> {
        let wheelchair = match &request.command {
            Command::Hold { wheelchair, .. } | Command::Swap { wheelchair, .. } => *wheelchair,
            Command::HoldBest { best, .. } => best.wheelchair,
            _ => false,
        };
        // Events do not record a claim's groups, so check them here.
        if let (Event::VisitorJoined(_), Command::Join { joiner, .. }) = (&event, &request.command) {
            let required = &self.opening.policy().groups;
            let is_member = joiner.groups.iter().flatten().any(|group| required.contains(group));
            rule!(required.is_empty() || is_member, "{joiner:?} joined a presale for {required:?}");
        }
        let checked = CheckerInput {
            event: event.clone(),
            actor: audited_actor(request),
            has_wheelchair_user: wheelchair,
        };
        self.rule_checker.apply(&event, &checked.actor, wheelchair)?;
        self.checker_inputs.push(checked);
        // A requeued visitor may enter the seat window again, so forget their accepted `Enter` command: sending it
        // again is no longer a retry.
        if let Event::VisitorsRequeued(requeued) = &event {
            let entries: Vec<_> =
                requeued.tickets().map(|ticket| Command::Enter { ticket: *ticket }).collect();
            self.accepted_requests.retain(|request| !entries.contains(&request.command));
        }
        let numbering = request.command.drawn().map(|drawn| drawn.numbering.clone());
        let fact = EventEnvelope::new(request.id, request.digest, event.into(), &request.actor.header());
        let fact = EventEnvelope { numbering, ..fact };
        self.opening.fold(&fact).unwrap();
        self.history.push(HistoryEntry::Event(fact));
        Ok(())
    }

    fn execute(&mut self, request: Request, again: bool) -> Result<StepOutcome, String> {
        let decided = self.opening.decide(&request);
        rule!(
            decided == self.opening.decide(&request),
            "deciding the same request twice gave different results"
        );
        self.check_id_rules(&request, &decided)?;
        match &decided {
            Ok(Decision::Accepted(event)) => {
                rule!(!again, "a retry had a second effect: {event:?}");
                self.record_accepted(&request, event.clone())?;
            }
            Ok(Decision::Repeated | Decision::Already) => {}
            Err(refusal) => {
                let over = matches!(refusal, Refusal::Gone { .. } | Refusal::WrongState { .. });
                rule!(!again || over, "the retry of an accepted command was refused with {refusal:?}");
            }
        }
        let resource = decided.is_ok().then(|| self.opening.resource(&request.command));
        rule!(resource != Some(CommandResult::Nothing {}), "a successful command has an empty result");
        self.check_settlement(&request, resource.as_ref())?;
        Ok(StepOutcome { decision: Some(decided), command_result: resource })
    }

    /// Checks that a payment's result matches its recorded settlement, and that no valid payment is refused.
    fn check_settlement(&self, request: &Request, result: Option<&CommandResult>) -> Result<(), String> {
        let Command::Confirm { hold, payment_reference, .. } = &request.command else { return Ok(()) };
        let settled = self.rule_checker.settlement(*hold, payment_reference);
        match result {
            Some(CommandResult::Booking { .. }) => {
                rule!(settled == Some(true), "the result is a booking, but the settlement is {settled:?}")
            }
            Some(CommandResult::Refund { .. }) => {
                rule!(settled == Some(false), "the result is a refund, but the settlement is {settled:?}")
            }
            Some(other) => return Err(format!("a payment must end in a booking or a refund, got {other:?}")),
            None if matches!(request.actor, Actor::Merchant(_)) => {
                let known =
                    self.rule_checker.knows_hold(*hold) && !self.reserved_ids.contains_key(&request.id);
                rule!(!known, "a payment for a known hold was refused");
            }
            None => {}
        }
        Ok(())
    }

    fn record_accepted(&mut self, request: &Request, event: Event) -> Result<(), String> {
        let by = match &request.actor {
            Actor::Visitor(ticket) => Some(*ticket),
            _ => None,
        };
        if reserves_its_id(&event) {
            let owner = id_owner(&event);
            rule!(
                by.is_none() || owner.is_none() || by == owner,
                "{by:?} caused {}, which belongs to {owner:?}",
                event.kind()
            );
            self.reserved_ids.entry(request.id).or_insert((request.digest, owner));
        }
        self.apply_event(request, event)?;
        let resource = self.opening.resource(&request.command);
        let again = self.opening.decide(request);
        rule!(
            matches!(again, Ok(Decision::Repeated | Decision::Already)),
            "an immediate retry must have no effect, got {again:?}"
        );
        rule!(resource == self.opening.resource(&request.command), "an immediate retry changed the result");
        let is_requeued = matches!(resource, CommandResult::Entry { state: TicketState::Waiting, .. });
        if !is_state_setting(&request.command) && !is_requeued {
            self.accepted_requests.push(request.clone());
        }
        Ok(())
    }

    /// Checks that a reused command id with other content is refused.
    fn check_id_rules(&self, request: &Request, decided: &Result<Decision, Refusal>) -> Result<(), String> {
        if joins_with_anothers_ticket(&self.history, &request.command) {
            rule!(decided == &Err(Refusal::IdInUse), "a join with another person's ticket got {decided:?}");
            return Ok(());
        }
        let Some((digest, owner)) = self.reserved_ids.get(&request.id) else {
            rule!(decided != &Err(Refusal::IdInUse), "an unused id was refused as in use");
            return Ok(());
        };
        // Two cases are not refused as a reused id: another visitor's hold is reported as unknown, and a
        // settled payment is a retry under any booking id.
        let hidden = matches!(decided, Err(Refusal::UnknownHold));
        let settled =
            matches!((&request.command, decided), (Command::Confirm { .. }, Ok(Decision::Repeated)));
        if *digest == request.digest {
            rule!(
                hidden || decided == &Ok(Decision::Repeated),
                "a retry must be recognised as repeated, got {decided:?}"
            );
            return Ok(());
        }
        // A command with a derived id must not be blocked because someone else used that id first.
        if request.command.own_id(&request.digest) == Some(request.id)
            && !has_client_chosen_id(&request.command)
        {
            rule!(
                decided != &Err(Refusal::IdInUse),
                "a derived id was refused because another caller used it first"
            );
            return Ok(());
        }
        let expected = match &request.actor {
            Actor::Visitor(ticket) if *owner != Some(*ticket) => Refusal::IdInUse,
            _ => Refusal::IdReused,
        };
        let scheduled = matches!((&request.command, decided), (Command::Schedule(_), Err(Refusal::IdReused)));
        rule!(
            hidden || settled || scheduled || decided == &Err(expected.clone()),
            "an id reused with other content must be refused with {expected:?}, got {decided:?}"
        );
        Ok(())
    }
}

/// The actor that sends `command`. Visitor commands need that visitor's secret, so `actor` is ignored for
/// them.
fn sending_actor(actor: &Actor, command: &Command) -> Actor {
    match command {
        Command::Join { ticket, .. }
        | Command::JoinWaitlist { ticket }
        | Command::Decline { ticket }
        | Command::WaitForVenue { ticket, .. }
        | Command::StopWaiting { ticket }
        | Command::Leave { ticket }
        | Command::Enter { ticket }
        | Command::LeaveWindow { ticket } => Actor::Visitor(*ticket),
        Command::Hold { ticket, .. }
        | Command::HoldBest { ticket, .. }
        | Command::Swap { ticket, .. }
        | Command::Extend { ticket, .. }
        | Command::Release { ticket, .. } => holding_actor(*ticket),
        _ => actor.clone(),
    }
}
