//! The simulated clients: visitors, a merchant and an operator. They mostly behave realistically, and
//! otherwise send random commands.

use std::sync::Arc;

use rand::RngExt;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use usher_command::draw_keys::DrawKeys;
use usher_command::writer::Reply;
use usher_events::draw::commitment;
use usher_events::event::{Party, TicketState};
use usher_events::ids::{
    Actor, AdmissionId, BookingId, CommandId, ExtensionId, HoldId, OpeningId, PaymentReference, PlanName,
    SeatId, ShowingId, Ticket,
};
use usher_events::plan::Showing;
use usher_events::policy::{Payment, Policy};
use usher_events::states::HoldState;
use usher_events::time::Timestamp;
use usher_events::venues::VenueAccess;
use usher_opening::{
    BestSeatsRequest, Command, CommandResult, Refusal, Relaxation, Request, Schedule, ShowingPatch,
    schedule_id,
};
use usher_testing::halls;
use uuid::Uuid;

/// The number of concurrent visitors.
const VISITOR_COUNT: u8 = 8;
/// The number of seats in the hall.
const SEAT_COUNT: usize = 12;
/// The prefix of every visitor's secret, which makes leaks easy to search for.
const SECRET_PREFIX: [u8; 16] = [0xc3; 16];
const DRAW_KEY: &str = "the draw key of the simulated keyring";

/// The id of the simulation's only opening.
pub(crate) fn opening() -> OpeningId {
    OpeningId::new("concert").unwrap()
}

/// The draw keys shared by all simulated writers.
pub(crate) fn draw_keys() -> Arc<DrawKeys> {
    Arc::new(DrawKeys::new(vec![("a".to_owned(), DRAW_KEY.into())]).unwrap())
}

/// The strings that would reveal a leaked secret in the log: the draw key, and the visitors' secret prefix in
/// hexadecimal and base64.
pub(crate) fn secret_encodings() -> [String; 3] {
    let hex = SECRET_PREFIX.map(|byte| format!("{byte:02x}")).concat();
    [DRAW_KEY.to_owned(), hex, "w8PDw8PDw8PDw8PD".to_owned()]
}

fn showing(name: &str) -> Showing {
    let plan = PlanName::new("hall").unwrap();
    let starts_at = Timestamp(1_700_086_400_000).plus_s(match name {
        "midnight" => 7_200,
        "morning" => 14_400,
        _ => 0,
    });
    let venue = if name == "evening" { "north" } else { "south" }.to_owned();
    Showing {
        venue: Some(venue),
        ..halls::showing(ShowingId::new(name).unwrap(), "The concert", starts_at, plan)
    }
}

/// Waits for the venue to which the operator adds showings.
pub(crate) fn wait_for_venue(ticket: Ticket) -> Command {
    Command::WaitForVenue { ticket, venue: "south".to_owned(), party: Party { seats: 3, wheelchair: false } }
}

fn seat(i: usize) -> SeatId {
    SeatId::new(&format!("G{i}")).unwrap()
}

/// The next step that a simulated visitor intends to take.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum VisitorGoal {
    Join,
    Enter,
    HoldSeats,
    /// Pay for the hold after sending this many other requests.
    Pay(HoldId, u8),
    Leave,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ClientRole {
    Operator,
    Visitor { ticket: Ticket, goal: VisitorGoal },
}

/// A client that sends one command at a time, and retries it until it gets a definite reply.
#[derive(Debug)]
struct Client {
    client_index: u8,
    /// How many visitors this client has simulated before the current one.
    generation: u8,
    role: ClientRole,
    /// The holds that the client has requested, whether or not they succeeded.
    holds: Vec<HoldId>,
    bookings: Vec<BookingId>,
    /// The client's last accepted request.
    last_accepted_request: Option<Request>,
}

/// All simulated clients.
#[derive(Debug)]
pub(crate) struct Crowd {
    clients: Vec<Client>,
    /// The hold ids that any client has requested.
    all_holds: Vec<HoldId>,
}

/// Builds the request that schedules the opening, with randomised settings.
pub(crate) fn schedule(now: Timestamp, random: &mut StdRng) -> Request {
    let plan = halls::one_row_plan(&Vec::from_iter((0..SEAT_COUNT).map(|i| seat(i).as_str().to_owned())));
    let id = schedule_id(&opening());
    let seed = draw_keys().seed("a", &opening(), id).unwrap();
    let schedule = Schedule {
        titles: Default::default(),
        title: "Concert".to_owned(),
        opens_at: now.plus_s(5),
        drains_at: random.random_bool(0.1).then(|| now.plus_s(300)),
        closes_at: now.plus_s(if random.random_bool(0.1) { 400 } else { 86_400 }),
        policy: Policy {
            capacity: 4,
            enter_within_s: if random.random_bool(0.5) { 20 } else { 5 },
            stay_for_s: 60,
            hold_for_s: 30,
            max_seats: 3,
            payment: if random.random_bool(0.2) { Payment::None } else { Payment::Merchant },
            late_payment_grace_s: 60,
            misses: 2,
            only_while_seats_last: random.random_bool(0.6),
            cancel_until_s: random.random_bool(0.5).then_some(0),
            ..Policy::default()
        },
        beacon: None,
        plans: [(showing("evening").plan, plan)].into(),
        showings: vec![showing("evening"), showing("matinee")],
        start_offsets_s: Default::default(),
        seed_commitment: commitment(&seed),
        draw_key_id: "a".to_owned(),
        poster: None,
        halls: Default::default(),
        rehearsal: None,
    };
    request(Actor::Operator("simulated".into()), Some(id), Command::Schedule(Box::new(schedule)))
}

fn request(actor: Actor, id: Option<CommandId>, command: Command) -> Request {
    let digest = command.digest(&opening());
    let id = id.or_else(|| command.own_id(&digest)).expect("a command must be given an id or derive its own");
    Request::new(id, digest, actor, Timestamp(0), command)
}

fn random_uuid(random: &mut StdRng) -> Uuid {
    Uuid::from_u128(random.random())
}

impl Crowd {
    /// Creates the clients: the operator first, then the visitors.
    pub(crate) fn new() -> Self {
        let clients = (0..=VISITOR_COUNT).map(|client_index| {
            let role =
                if client_index == 0 { ClientRole::Operator } else { new_visitor_role(client_index, 0) };
            Client {
                client_index,
                generation: 0,
                role,
                holds: vec![],
                bookings: vec![],
                last_accepted_request: None,
            }
        });
        Self { clients: clients.collect(), all_holds: Vec::new() }
    }

    pub(crate) fn len(&self) -> usize {
        self.clients.len()
    }

    /// The queue ticket of a random visitor, who may not have joined yet.
    pub(crate) fn any_ticket(&self, random: &mut StdRng) -> Ticket {
        match self.clients[1..].choose(random).unwrap().role {
            ClientRole::Visitor { ticket, .. } => ticket,
            ClientRole::Operator => unreachable!("only the first client is the operator"),
        }
    }

    /// Returns the next request of `client`.
    pub(crate) fn next_request(&mut self, client: usize, random: &mut StdRng) -> Request {
        let request = self.clients[client].next_request(&self.all_holds, random);
        if let Command::Hold { hold, .. } | Command::HoldBest { hold, .. } = &request.command {
            self.clients[client].holds.push(*hold);
            self.all_holds.push(*hold);
        }
        request
    }

    /// Updates a client's state with the reply to its request.
    pub(crate) fn on_reply(&mut self, client: usize, request: &Request, reply: &Reply, random: &mut StdRng) {
        let client = &mut self.clients[client];
        if let Reply::Done { created: true, .. } = reply {
            client.last_accepted_request = Some(request.clone());
        }
        let ClientRole::Visitor { ticket, goal } = client.role else { return };
        let goal = next_goal(goal, &request.command, reply, random);
        client.role = match goal {
            Some(goal) => ClientRole::Visitor { ticket, goal },
            // The ticket is finished, so the client continues as a new visitor.
            None => {
                client.generation += 1;
                new_visitor_role(client.client_index, client.generation)
            }
        };
    }
}

fn new_visitor_role(client_index: u8, generation: u8) -> ClientRole {
    let mut secret = [0; 32];
    secret[..16].copy_from_slice(&SECRET_PREFIX);
    secret[16..18].copy_from_slice(&[client_index, generation]);
    ClientRole::Visitor { ticket: Ticket::from_secret(&secret), goal: VisitorGoal::Join }
}

/// Returns a visitor's next goal after a reply, or `None` if the ticket is finished.
fn next_goal(
    goal: VisitorGoal,
    command: &Command,
    reply: &Reply,
    random: &mut StdRng,
) -> Option<VisitorGoal> {
    Some(match (command, reply) {
        (_, Reply::Done { resource, .. }) => match resource.as_ref() {
            CommandResult::Ticket { state, .. } | CommandResult::Entry { state, .. } if state.is_final() => {
                return None;
            }
            CommandResult::Entry { state: TicketState::Inside, .. } => match goal {
                VisitorGoal::Pay(..) => goal,
                _ => VisitorGoal::HoldSeats,
            },
            CommandResult::Hold { hold, state: HoldState::Live, .. } => {
                let patient = random.random_bool(0.7);
                VisitorGoal::Pay(*hold, if patient { 0 } else { random.random_range(1..8) })
            }
            CommandResult::Booking { .. } if random.random_bool(0.2) => VisitorGoal::Leave,
            _ => VisitorGoal::Enter,
        },
        (
            Command::Hold { .. } | Command::HoldBest { .. } | Command::Enter { .. },
            Reply::Refused { refusal, .. },
        ) => {
            match refusal.as_ref() {
                // A visitor whose visit has ended stops, unless they have an unpaid hold, which they then pay
                // late.
                Refusal::Gone { .. } if !matches!(goal, VisitorGoal::Pay(..)) => return None,
                Refusal::NotInside { .. } => VisitorGoal::Enter,
                Refusal::TooManySeats { .. } => VisitorGoal::Leave,
                _ => goal,
            }
        }
        _ => goal,
    })
}

impl Client {
    fn next_request(&mut self, all_holds: &[HoldId], random: &mut StdRng) -> Request {
        let (ticket, goal) = match self.role {
            ClientRole::Operator => return operator_request(random),
            ClientRole::Visitor { ticket, goal } => (ticket, goal),
        };
        match (random.random_range(0..100), self.last_accepted_request.clone()) {
            (0..5, Some(again)) => again,
            (5..8, Some(other)) => self.request_with_reused_id(other, ticket),
            (8..11, _) if !all_holds.is_empty() => {
                let hold = *all_holds.choose(random).unwrap();
                request(Actor::Visitor(ticket), None, self.hold_command(hold, ticket, random))
            }
            (11..30, _) => self.random_request(ticket, random),
            _ => self.pursue_goal(ticket, goal, random),
        }
    }

    /// Builds a request that reuses an accepted command's id with different content.
    fn request_with_reused_id(&self, other: Request, ticket: Ticket) -> Request {
        let command = match other.command.clone() {
            Command::Hold { hold, ticket, seats, .. } => Command::Hold {
                hold,
                ticket,
                seats,
                showing: showing("tomorrow").showing,
                wheelchair: false,
                ticket_types: Default::default(),
            },
            _ => return request(Actor::Visitor(ticket), None, Command::join(ticket)),
        };
        request(other.actor, Some(other.id), command)
    }

    fn pursue_goal(&mut self, ticket: Ticket, goal: VisitorGoal, random: &mut StdRng) -> Request {
        let visitor = Actor::Visitor(ticket);
        let command = match goal {
            VisitorGoal::Join => Command::join(ticket),
            VisitorGoal::Enter => Command::Enter { ticket },
            VisitorGoal::HoldSeats if random.random_bool(0.2) => {
                if random.random_bool(0.7) {
                    wait_for_venue(ticket)
                } else {
                    Command::Decline { ticket }
                }
            }
            VisitorGoal::HoldSeats => self.hold_command(HoldId(random_uuid(random)), ticket, random),
            VisitorGoal::Pay(hold, 0) => return self.payment_request(hold, ticket, random),
            VisitorGoal::Pay(hold, more) => {
                self.role = ClientRole::Visitor { ticket, goal: VisitorGoal::Pay(hold, more - 1) };
                Command::Enter { ticket }
            }
            VisitorGoal::Leave => Command::LeaveWindow { ticket },
        };
        request(visitor, None, command)
    }

    fn hold_command(&self, hold: HoldId, ticket: Ticket, random: &mut StdRng) -> Command {
        let first = random.random_range(0..SEAT_COUNT);
        let seats = (first..SEAT_COUNT.min(first + random.random_range(1..4))).map(seat).collect();
        let showing = showing(["evening", "matinee"].choose(random).unwrap()).showing;
        if random.random_bool(0.3) {
            let relax = *[Relaxation::Nothing, Relaxation::Single, Relaxation::Split].choose(random).unwrap();
            let (count, wheelchair) = (random.random_range(1..4), random.random_bool(0.1));
            let best = BestSeatsRequest { count, category: None, relax, wheelchair };
            return Command::HoldBest { hold, ticket, showing, best, ticket_types: Default::default() };
        }
        Command::Hold { hold, ticket, showing, seats, wheelchair: false, ticket_types: Default::default() }
    }

    fn random_request(&mut self, ticket: Ticket, random: &mut StdRng) -> Request {
        let hold = self.holds.choose(random).copied().unwrap_or(HoldId(Uuid::nil()));
        let command = match random.random_range(0..12) {
            0 => Command::join(ticket),
            1 => Command::Enter { ticket },
            2 | 3 => self.hold_command(HoldId(random_uuid(random)), ticket, random),
            4..7 => return self.payment_request(hold, ticket, random),
            7 => Command::Release { hold, ticket },
            8 => Command::Extend { hold, ticket, extension: ExtensionId(random_uuid(random)) },
            9 if random.random_bool(0.2) => Command::Leave { ticket },
            10 if random.random_bool(0.2) => Command::LeaveWindow { ticket },
            _ => Command::Enter { ticket },
        };
        request(Actor::Visitor(ticket), None, command)
    }

    /// Builds a request that settles a payment, sometimes repeating one under another booking id, or that
    /// cancels a booking.
    fn payment_request(&mut self, hold: HoldId, ticket: Ticket, random: &mut StdRng) -> Request {
        let merchant = Actor::Merchant("shop".into());
        if random.random_bool(0.6)
            && let Some(booking) = self.bookings.choose(random).copied()
        {
            let seat = random.random_bool(0.2).then(|| seat(random.random_range(0..SEAT_COUNT)));
            let cancel = Command::Cancel { booking, seat, as_visitor: random.random_bool(0.2) };
            if random.random_bool(0.2) {
                let venues = VenueAccess::Only(["north".to_owned()].into());
                return Request { venues, ..request(Actor::Operator("north".into()), None, cancel) };
            }
            return request(merchant, None, cancel);
        }
        let booking = BookingId(random_uuid(random));
        self.bookings.push(booking);
        let payment_reference = PaymentReference::new(&format!("p{}", random.random_range(0..3))).unwrap();
        let actor = if random.random_bool(0.1) { Actor::Visitor(ticket) } else { merchant };
        request(
            actor,
            None,
            Command::Confirm { booking, hold, payment_reference, seats: None, paid: Default::default() },
        )
    }
}

fn operator_request(random: &mut StdRng) -> Request {
    let actor = Actor::Operator("simulated".into());
    let key = Some(CommandId(random_uuid(random)));
    match random.random_range(0..600) {
        0..40 => request(actor, key, Command::Pause),
        40..240 => request(actor, key, Command::Resume),
        240..360 => {
            let admission = AdmissionId(random_uuid(random));
            request(actor, None, Command::AdmitByHand { admission, count: random.random_range(1..5) })
        }
        360..400 => {
            let name = ["evening", "matinee", "midnight", "morning"].choose(random).unwrap();
            request(actor, None, Command::AddShowing { showing: showing(name), start_offset_s: 0 })
        }
        400 => request(actor, key, Command::Drain),
        401 => request(actor, key, Command::Close),
        402..450 => {
            let message = random.random_bool(0.5).then(|| "Back soon".to_owned());
            request(actor, key, Command::SetMessage { message })
        }
        450..480 => {
            let patch = ShowingPatch {
                title: Some(format!("Part {}", random.random::<u8>())),
                ..ShowingPatch::default()
            };
            let showing = showing("matinee").showing;
            request(actor, key, Command::ChangeShowing { showing, patch, only_if_unsold: true })
        }
        _ => {
            let per_minute = random.random_bool(0.5).then_some(600);
            let patch = serde_json::json!({
                "capacity": random.random_range(2..7), "admissions_per_minute": per_minute
            });
            request(actor, key, Command::ChangePolicy { patch })
        }
    }
}
