//! The opening of a national onsale, driven as its writer does. The audit's rule checker sees every event.

use usher_events::draw::commitment;
use usher_events::event::{Event, Party, TicketState};
use usher_events::ids::{Actor, BookingId, HoldId, PaymentReference, PlanName, SeatId, ShowingId, Ticket};
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_opening::{
    Command, Decision, DueTimer, EventEnvelope, Opening, Refusal, Request, Schedule, schedule_id,
};
use usher_testing::HistoryChecker;
use usher_testing::halls;
use uuid::Uuid;

use crate::simulation::{HistoryEntry, opening_id};
use crate::steps::{DRAW_SEED, START_TIME, audited_actor, holding_actor};

/// The size of a sale. All halls have the same plan.
#[derive(Clone, Copy)]
pub(super) struct Programme {
    pub(super) venues: usize,
    pub(super) showings_per_venue: u32,
    pub(super) seats_per_showing: usize,
}

impl Programme {
    pub(super) fn seats(self) -> Vec<SeatId> {
        halls::numbered("A", 1..=self.seats_per_showing)
            .iter()
            .map(|seat| SeatId::new(seat).unwrap())
            .collect()
    }

    pub(super) fn showings_at(self, venue: usize) -> impl Iterator<Item = Showing> {
        (0..self.showings_per_venue).map(move |nth| showing_at(venue, nth))
    }
}

pub(super) fn venue_name(venue: usize) -> String {
    format!("Venue {venue}")
}

pub(super) fn showing_at(venue: usize, nth: u32) -> Showing {
    let id = ShowingId::new(&format!("venue-{venue}-{nth}")).unwrap();
    let starts_at = START_TIME.plus_s(864_000 + nth * 10_800);
    Showing { venue: Some(venue_name(venue)), ..halls::showing(id, "Concert", starts_at, plan_name()) }
}

fn plan_name() -> PlanName {
    PlanName::new("hall").unwrap()
}

/// The queue ticket of the fan who joins with `number`.
pub(super) fn ticket_of(number: u32) -> Ticket {
    let mut ticket = [0xee; 32];
    ticket[..4].copy_from_slice(&number.to_be_bytes());
    Ticket(ticket)
}

pub(super) fn number_of(ticket: &Ticket) -> u32 {
    u32::from_be_bytes(ticket.0[..4].try_into().unwrap())
}

pub(super) struct Sale {
    opening: Opening,
    checker: HistoryChecker,
    history: Vec<HistoryEntry>,
    now: Timestamp,
}

impl Sale {
    pub(super) fn open(programme: Programme, policy: Policy) -> Self {
        let seats = halls::numbered("A", 1..=programme.seats_per_showing);
        let schedule = Schedule {
            title: "Concert".to_owned(),
            titles: Default::default(),
            poster: None,
            opens_at: START_TIME,
            drains_at: None,
            closes_at: START_TIME.plus_s(86_400),
            policy: Policy { only_while_seats_last: true, ..policy },
            beacon: None,
            plans: [(plan_name(), halls::one_row_plan(&seats))].into(),
            showings: (0..programme.venues).flat_map(|venue| programme.showings_at(venue)).collect(),
            start_offsets_s: Default::default(),
            seed_commitment: commitment(&DRAW_SEED),
            draw_key_id: "key-1".to_owned(),
            halls: Default::default(),
            rehearsal: None,
        };

        let checker = HistoryChecker::new(opening_id());
        let mut sale = Self { opening: Opening::default(), checker, history: Vec::new(), now: START_TIME };
        sale.send(Actor::Operator("head-office".into()), Command::Schedule(Box::new(schedule)));
        sale.advance_to(0);
        sale
    }

    pub(super) fn state_of(&self, ticket: &Ticket) -> TicketState {
        self.opening.queue().ticket(ticket).unwrap().0
    }

    /// The events from the history's entry `first` on, and the entry that follows them.
    pub(super) fn events_since(&self, first: usize) -> (impl Iterator<Item = &Event>, usize) {
        let events = self.history[first..].iter().filter_map(|entry| match entry {
            HistoryEntry::Event(envelope) => Some(&*envelope.event),
            HistoryEntry::Takeover(_) => None,
        });
        (events, self.history.len())
    }

    /// Runs the timers that are due `second`s after the opening time.
    pub(super) fn advance_to(&mut self, second: u32) {
        self.now = START_TIME.plus_s(second);
        self.run_due_timers();
    }

    /// Hands the opening to a writer that has rebuilt it from the log.
    pub(super) fn take_over(&mut self) {
        self.history.push(HistoryEntry::Takeover(self.now));
        self.checker.taken_over(self.now);

        self.opening = Opening::default();
        for entry in &self.history {
            match entry {
                HistoryEntry::Event(envelope) => self.opening.fold(envelope).unwrap(),
                HistoryEntry::Takeover(at) => self.opening.apply_takeover(*at),
            }
        }
    }

    /// Sends the command for the queue ticket of the fan with `number`.
    #[track_caller]
    pub(super) fn send_as_fan(&mut self, number: u32, command: impl FnOnce(Ticket) -> Command) {
        let ticket = ticket_of(number);
        self.send(Actor::Visitor(ticket), command(ticket));
    }

    pub(super) fn wait_for(&mut self, number: u32, venue: usize, seats: u32) {
        let party = Party { seats, wheelchair: false };
        self.send_as_fan(number, |ticket| Command::WaitForVenue { ticket, venue: venue_name(venue), party });
    }

    pub(super) fn hold(
        &mut self,
        ticket: Ticket,
        showing: &ShowingId,
        seats: &[SeatId],
    ) -> Result<HoldId, Refusal> {
        let hold = HoldId(Uuid::from_u64_pair(1, self.history.len() as u64));
        let command = Command::Hold {
            hold,
            ticket,
            showing: showing.clone(),
            seats: seats.to_vec(),
            wheelchair: false,
            ticket_types: Default::default(),
        };
        self.try_send(holding_actor(ticket), command).map(|()| hold)
    }

    /// Books a hold of `ticket`, which is a fan's or a channel's.
    pub(super) fn pay(&mut self, ticket: Ticket, hold: HoldId) -> BookingId {
        let booking = BookingId(Uuid::from_u64_pair(2, hold.0.as_u64_pair().1));
        let payment_reference = PaymentReference::new("payment").unwrap();
        let actor = if ticket.is_channel() { Actor::Channel(ticket) } else { Actor::Merchant("shop".into()) };

        self.send(
            actor,
            Command::Confirm { booking, hold, payment_reference, seats: None, paid: Default::default() },
        );
        booking
    }

    pub(super) fn cancel(&mut self, booking: BookingId) {
        self.send(Actor::Merchant("shop".into()), Command::Cancel { booking, seat: None, as_visitor: false });
    }

    /// Returns an away visitor to their place, as a heartbeat does.
    pub(super) fn mark_returned(&mut self, ticket: &Ticket) {
        let index = self.opening.queue().index_of(ticket).unwrap();
        self.run_timer(Command::Return { indexes: vec![index] });
        self.run_due_timers();
    }

    #[track_caller]
    pub(super) fn send(&mut self, actor: Actor, command: Command) {
        self.try_send(actor, command).unwrap();
    }

    fn try_send(&mut self, actor: Actor, command: Command) -> Result<(), Refusal> {
        let digest = command.digest(&opening_id());
        let id = command.own_id(&digest).unwrap_or_else(|| schedule_id(&opening_id()));

        self.record(&Request::new(id, digest, actor, self.now, command))?;
        self.run_due_timers();
        Ok(())
    }

    fn run_due_timers(&mut self) {
        while let Some(due) = self.opening.due(self.now) {
            self.run_timer(match due {
                DueTimer::Decide(command) => command,
                DueTimer::Random(command) => command(u32::MAX / 2),
                DueTimer::Hash(job) => job.run(Some(DRAW_SEED)),
            });
        }
    }

    fn run_timer(&mut self, command: Command) {
        let due = self.opening.due_at(&command, self.now).unwrap_or(self.now);
        self.record(&Request::for_timer(&opening_id(), command, due, self.now)).unwrap();
    }

    fn record(&mut self, request: &Request) -> Result<(), Refusal> {
        let Decision::Accepted(event) = self.opening.decide(request)? else {
            panic!("{} must have an effect", request.command.name());
        };
        self.checker.apply(&event, &audited_actor(request), false).unwrap();

        let envelope = EventEnvelope::new(request.id, request.digest, event.into(), &request.actor.header());
        self.opening.fold(&envelope).unwrap();
        self.history.push(HistoryEntry::Event(envelope));
        Ok(())
    }
}
