//! The opening of a national onsale, driven as its writer does. The audit's rule checker sees every event.

use usher_events::draw::commitment;
use usher_events::event::{Event, TicketState};
use usher_events::ids::{Actor, PlanName, SeatId, ShowingId, Ticket};
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_opening::{Command, Decision, DueTimer, EventEnvelope, Opening, Request, Schedule, schedule_id};
use usher_testing::HistoryChecker;
use usher_testing::halls;

use crate::simulation::opening_id;
use crate::steps::{DRAW_SEED, START_TIME, audited_actor};

pub(super) const VENUE_COUNT: usize = 190;
const SHOWINGS_PER_VENUE: u32 = 4;

/// Two seats side by side, which is what every fan buys.
#[derive(Debug, Clone)]
pub(super) struct SeatPair {
    pub(super) showing: ShowingId,
    pub(super) seats: Vec<SeatId>,
}

pub(super) struct Sale {
    opening: Opening,
    checker: HistoryChecker,
    now: Timestamp,
    /// The free seats of each venue.
    pub(super) free_pairs: Vec<Vec<SeatPair>>,
}

impl Sale {
    pub(super) fn open(seats_per_venue: u32, capacity: u32) -> Self {
        let seats = halls::numbered("A", 1..=(seats_per_venue / SHOWINGS_PER_VENUE) as usize);
        let plan = PlanName::new("hall").unwrap();
        let mut showings = Vec::new();
        let mut free_pairs = vec![Vec::new(); VENUE_COUNT];

        for (venue, pairs) in free_pairs.iter_mut().enumerate() {
            for nth in 0..SHOWINGS_PER_VENUE {
                let id = ShowingId::new(&format!("venue-{venue}-{nth}")).unwrap();
                let showing = halls::showing(
                    id.clone(),
                    "Concert",
                    START_TIME.plus_s(864_000 + nth * 10_800),
                    plan.clone(),
                );
                showings.push(Showing { venue: Some(format!("Venue {venue}")), ..showing });
                pairs.extend(seats.chunks(2).map(|pair| SeatPair {
                    showing: id.clone(),
                    seats: pair.iter().map(|seat| SeatId::new(seat).unwrap()).collect(),
                }));
            }
        }

        let schedule = Schedule {
            title: "Concert".to_owned(),
            titles: Default::default(),
            poster: None,
            opens_at: START_TIME,
            drains_at: None,
            closes_at: START_TIME.plus_s(86_400),
            policy: Policy { capacity, only_while_seats_last: true, ..Policy::default() },
            beacon: None,
            plans: [(plan, halls::one_row_plan(&seats))].into(),
            showings,
            start_offsets_s: Default::default(),
            seed_commitment: commitment(&DRAW_SEED),
            draw_key_id: "key-1".to_owned(),
            halls: Default::default(),
            rehearsal: None,
        };

        let checker = HistoryChecker::new(opening_id());
        let mut sale = Self { opening: Opening::default(), checker, now: START_TIME, free_pairs };
        sale.send(Actor::Operator("head-office".into()), Command::Schedule(Box::new(schedule)));
        sale.advance_to(0);
        sale
    }

    pub(super) fn state_of(&self, ticket: &Ticket) -> TicketState {
        self.opening.queue().ticket(ticket).unwrap().0
    }

    pub(super) fn serving_number(&self) -> u32 {
        self.opening.presence_rules().serving_number
    }

    /// Runs the timers that are due `second`s after the opening time, and returns their events.
    pub(super) fn advance_to(&mut self, second: u32) -> Vec<Event> {
        self.now = START_TIME.plus_s(second);

        let mut events = Vec::new();
        while let Some(due) = self.opening.due(self.now) {
            let command = match due {
                DueTimer::Decide(command) => command,
                DueTimer::Random(command) => command(0),
                DueTimer::Hash(job) => job.run(Some(DRAW_SEED)),
            };
            events.push(self.run_timer(command));
        }
        events
    }

    pub(super) fn send(&mut self, actor: Actor, command: Command) {
        let request = self.request(actor, command);
        self.record(&request, self.opening.decide(&request).unwrap());
    }

    pub(super) fn decline_and_go_away(&mut self, ticket: Ticket) {
        let request = self.request(Actor::Visitor(ticket), Command::Decline { ticket, go_away: true });
        self.record(&request, self.opening.decide(&request).unwrap());
        self.run_timer(self.opening.follow_up(&request).expect("the sale must be wide"));
    }

    /// Returns an away visitor to their place, as a heartbeat does.
    pub(super) fn mark_returned(&mut self, ticket: &Ticket) {
        let index = self.opening.queue().index_of(ticket).unwrap();
        self.run_timer(Command::Return { indexes: vec![index] });
    }

    fn request(&self, actor: Actor, command: Command) -> Request {
        let digest = command.digest(&opening_id());
        let id = command.own_id(&digest).unwrap_or_else(|| schedule_id(&opening_id()));
        Request::new(id, digest, actor, self.now, command)
    }

    fn run_timer(&mut self, command: Command) -> Event {
        let due = self.opening.due_at(&command, self.now).unwrap_or(self.now);
        let request = Request::for_timer(&opening_id(), command, due, self.now);
        self.record(&request, self.opening.decide(&request).unwrap())
    }

    fn record(&mut self, request: &Request, decision: Decision) -> Event {
        let Decision::Accepted(event) = decision else {
            panic!("{} must be accepted, got {decision:?}", request.command.name());
        };
        self.checker.apply(&event, &audited_actor(request), false).unwrap();

        let envelope =
            EventEnvelope::new(request.id, request.digest, event.clone().into(), &request.actor.header());
        self.opening.fold(&envelope).unwrap();
        event
    }
}
