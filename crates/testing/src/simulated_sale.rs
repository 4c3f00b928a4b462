//! Runs commands through the real aggregate on a simulated clock, and records the log that a writer would append.

use std::sync::Arc;

use serde_json::json;
use usher_events::draw::commitment;
use usher_events::event::{Event, TicketState, WriterClaimed};
use usher_events::ids::{
    Actor, BookingId, CommandId, Hash, HoldId, OpeningId, PaymentReference, SeatId, ShowingId, Ticket,
};
use usher_events::plan::Money;
use usher_events::time::Timestamp;
use usher_log::record::{Headers, Record, StoredRecord, chain, encode};
use usher_log::tenure::{FencingToken, tenure_id};
use usher_opening::{
    Command, Decision, DueTimer, EventEnvelope, Opening, Refusal, Request, Schedule, schedule_id,
};
use uuid::Uuid;

pub const SEED: Hash = Hash([9; 32]);
/// The opening time: 20:00 in Seoul.
pub const OPENS_AT: Timestamp = Timestamp(1_797_332_400_000);

pub fn opening() -> OpeningId {
    OpeningId::new("lights").unwrap()
}

pub fn evening_showing() -> ShowingId {
    ShowingId::new("evening").unwrap()
}

pub fn shop() -> Actor {
    Actor::Merchant("shop".into())
}

pub fn staff() -> Actor {
    Actor::Operator("kim".into())
}

pub fn seats(names: &str) -> Vec<SeatId> {
    names.split(' ').map(|name| SeatId::new(name).unwrap()).collect()
}

pub struct ScriptedSale {
    pub now: Timestamp,
    pub log: Vec<StoredRecord>,
    pub opening: Opening,
    tenure: u64,
    fencing_counter: u64,
    seq: u64,
    chain_head: Hash,
    issued_id_count: u128,
}

impl ScriptedSale {
    /// Schedules the opening, an hour before [`OPENS_AT`]. The hall has seats A1 to A6, and A6 is blocked.
    pub fn new(policy: serde_json::Value) -> Self {
        let mut sale = Self {
            now: Timestamp(OPENS_AT.0 - 3_600_000),
            log: Vec::new(),
            opening: Opening::default(),
            tenure: 0,
            fencing_counter: 0,
            seq: 0,
            chain_head: Hash::default(),
            issued_id_count: 0,
        };
        sale.take_over();

        let row: Vec<_> = (1..=6)
            .map(|seat| {
                json!({"seat_guid": format!("A{seat}"), "seat_number": seat.to_string(), "category": "Floor",
                       "position": {"x": seat * 25, "y": 0}})
            })
            .collect();
        let seating = json!({"name": "Hall 1", "categories": [{"name": "Floor"}],
            "zones": [{"rows": [{"row_number": "A", "seats": row}]}], "size": {"width": 175, "height": 50}});
        let details = json!({"blocked": {"A6": "camera"},
            "category_prices": {"Floor": {"amount": 11_000, "currency": "KRW"}}});
        let plan = serde_json::from_value(json!({"seating": seating, "details": details})).unwrap();

        let showing = json!({"showing": "evening", "title": "Evening", "starts_at": OPENS_AT.0 + 86_400_000,
                             "plan": "hall-1"});
        let schedule = Schedule {
            titles: Default::default(),
            title: "Northern Lights".to_owned(),
            opens_at: OPENS_AT,
            drains_at: None,
            closes_at: OPENS_AT.plus_s(7_200),
            policy: serde_json::from_value(policy).unwrap(),
            beacon: None,
            plans: [("hall-1".parse().unwrap(), plan)].into(),
            showings: vec![serde_json::from_value(showing).unwrap()],
            start_offsets_s: Default::default(),
            seed_commitment: commitment(&SEED),
            draw_key_id: "a".to_owned(),
            poster: None,
            halls: Default::default(),
            rehearsal: None,
        };

        sale.submit(staff(), Command::Schedule(Box::new(schedule)));
        sale
    }

    /// Returns the next sequential UUID, for a hold, booking or command.
    pub fn id(&mut self) -> Uuid {
        self.issued_id_count += 1;
        Uuid::from_u128(self.issued_id_count)
    }

    /// Appends a takeover by a writer of the current version.
    pub fn take_over(&mut self) {
        self.take_over_as(env!("CARGO_PKG_VERSION"));
    }

    /// Appends a takeover by a writer that reports `version`.
    pub fn take_over_as(&mut self, version: &str) {
        let offset = self.log.len() as u64;
        let nonce = 1_000 + offset;
        let address = "http://127.0.0.1:1".to_owned();
        let version = version.to_owned();
        let event = WriterClaimed { at: self.now, address, version, partitions: 1, sales_paused: false };
        let record = Record::for_writer(FencingToken { tenure: nonce, n: 0 }, &event.into()).unwrap();
        self.log.push(StoredRecord { offset, appended_at: self.now, record });
        (self.tenure, self.fencing_counter) = (tenure_id(nonce, offset), 0);
        self.opening.apply_takeover(self.now);
    }

    /// Submits a command that must be accepted.
    pub fn submit(&mut self, actor: Actor, command: Command) -> Arc<Event> {
        self.try_submit(actor, command)
            .unwrap_or_else(|refusal| panic!("the command was refused: {refusal:?}"))
    }

    pub fn try_submit(&mut self, actor: Actor, command: Command) -> Result<Arc<Event>, Refusal> {
        let digest = command.digest(&opening());
        let id = match &command {
            Command::Schedule(_) => schedule_id(&opening()),
            command => command.own_id(&digest).unwrap_or_else(|| CommandId(self.id())),
        };
        self.decide(Request::new(id, digest, actor, self.now, command))
    }

    fn decide(&mut self, request: Request) -> Result<Arc<Event>, Refusal> {
        match self.opening.decide(&request)? {
            Decision::Accepted(event) => Ok(self.append(&request, event)),
            other => panic!(
                "{} must be accepted or refused, but the decision was {other:?}",
                request.command.name()
            ),
        }
    }

    fn append(&mut self, request: &Request, event: Event) -> Arc<Event> {
        let command_id = request.id;
        let digest = request.digest;
        let event = Arc::new(event);
        let value = encode(&event).unwrap();

        (self.fencing_counter, self.seq) = (self.fencing_counter + 1, self.seq + 1);
        let tenure = self.tenure;
        let n = self.fencing_counter;
        let seq = self.seq;
        let actor = request.actor.header();
        let mut headers = Headers { tenure, n, seq, command_id, digest, actor, chain: Hash::default() };
        headers.chain = chain(&self.chain_head, &opening(), &value, &headers);
        self.chain_head = headers.chain;

        let record = Record { key: Some(opening()), value: value.into(), headers };
        self.log.push(StoredRecord { offset: self.log.len() as u64, appended_at: self.now, record });

        let envelope = EventEnvelope::new(command_id, digest, Arc::clone(&event), &request.actor.header());
        self.opening.fold(&envelope).unwrap();
        event
    }

    /// Advances the clock to `seconds` after [`OPENS_AT`], and fires each timer at its due time.
    pub fn advance_to(&mut self, seconds: i64) {
        let until = Timestamp(OPENS_AT.0 + seconds * 1_000);
        while let Some(due) = self.opening.next_due(self.now).filter(|due| *due <= until) {
            self.now = self.now.max(due);
            let command = match self.opening.due(self.now) {
                Some(DueTimer::Decide(command)) => command,
                Some(DueTimer::Random(command)) => command(u32::MAX / 2),
                Some(DueTimer::Hash(job)) => {
                    let seed = job.needs_seed().map(|_| SEED);
                    job.run(seed)
                }
                None => panic!("`next_due` announced a timer, but `due` returned none"),
            };
            let due = self.opening.due_at(&command, self.now).unwrap_or(self.now);
            self.decide(Request::for_timer(&opening(), command, due, self.now)).unwrap();
        }
        self.now = until;
    }

    pub fn number(&self, number: u32) -> Ticket {
        let mut all = self.opening.queue().all_statuses();
        all.find(|ticket| ticket.number == number).unwrap().ticket
    }

    pub fn state(&self, ticket: &Ticket) -> Option<TicketState> {
        self.opening.queue().ticket(ticket).map(|(state, _)| state)
    }

    /// The time of the ticket's latest admission.
    pub fn admitted_at(&self, ticket: &Ticket) -> Timestamp {
        let admission = self.log.iter().rev().find_map(|stored| match &*stored.record.event().unwrap() {
            Event::VisitorsAdmitted(event) => {
                event.admitted.iter().any(|admitted| admitted.ticket == *ticket).then_some(event.at)
            }
            _ => None,
        });
        admission.unwrap_or_default()
    }

    pub fn join(&mut self, visitor: u8) -> Ticket {
        let ticket = Ticket::from_secret(&[visitor; 32]);
        self.submit(Actor::Visitor(ticket), Command::join(ticket));
        ticket
    }

    pub fn enter(&mut self, ticket: Ticket) {
        self.submit(Actor::Visitor(ticket), Command::Enter { ticket });
    }

    pub fn hold(&mut self, ticket: Ticket, names: &str) -> HoldId {
        let hold = HoldId(self.id());
        let showing = evening_showing();
        let seats = seats(names);
        let actor = if ticket == Ticket::HOUSE { staff() } else { Actor::Visitor(ticket) };
        self.submit(
            actor,
            Command::Hold {
                hold,
                ticket,
                showing,
                seats,
                wheelchair: false,
                ticket_types: Default::default(),
            },
        );
        hold
    }

    pub fn pay(&mut self, hold: HoldId, payment: &str) -> BookingId {
        let booking = BookingId(self.id());
        let payment_reference = PaymentReference::new(payment).unwrap();
        self.submit(
            shop(),
            Command::Confirm { booking, hold, payment_reference, seats: None, paid: Default::default() },
        );
        booking
    }

    /// A visitor who is inside books `names` without paying, as the visitors' pages do under `payment: none`.
    pub fn book_unpaid(&mut self, visitor: Ticket, names: &str) -> BookingId {
        let hold = self.hold(visitor, names);
        let booking = BookingId(self.id());
        let payment_reference = PaymentReference::new(&format!("none-{hold}")).unwrap();
        self.submit(
            Actor::Visitor(visitor),
            Command::Confirm { booking, hold, payment_reference, seats: None, paid: Default::default() },
        );
        booking
    }

    pub fn pay_at_venue(&mut self, booking: BookingId, won: u64) {
        let amount = Money { amount: won, currency: "KRW".to_owned() };
        self.submit(staff(), Command::RecordPayment { booking, amount });
    }

    /// Repairs the hash chain after a test has edited the log, so that the sale can continue.
    pub fn rechain(&mut self) {
        rechain(&mut self.log);
        let last = self.log.iter().rfind(|stored| stored.record.key.is_some());
        self.chain_head = last.map_or(self.chain_head, |stored| stored.record.headers.chain);
    }

    /// Marks visitors who were away as present.
    pub fn mark_returned(&mut self, tickets: &[Ticket]) {
        let indexes = tickets.iter().filter_map(|ticket| self.opening.queue().index_of(ticket)).collect();
        self.submit(Actor::Timer("return"), Command::Return { indexes });
    }
}

/// Recomputes the sequence numbers and the hash chain, as a forger would after editing the log.
pub fn rechain(log: &mut [StoredRecord]) {
    let mut before = Hash::default();
    let mut seq = 0;
    for stored in log.iter_mut().filter(|stored| stored.record.key.is_some()) {
        let headers = &mut stored.record.headers;
        seq += 1;
        headers.seq = seq;
        headers.chain = chain(&before, &opening(), &stored.record.value, headers);
        before = headers.chain;
    }
}
