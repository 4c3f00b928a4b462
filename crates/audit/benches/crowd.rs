//! Generates logs of openings with half a million visitors each, in batches.

use serde_json::json;
use usher_events::draw::{commitment, merkle_root};
use usher_events::event::*;
use usher_events::ids::{
    Actor, BookingId, CommandId, Hash, HoldId, OpeningId, PaymentReference, SeatId, ShowingId, Ticket,
};
use usher_events::reference::BookingReference;
use usher_events::time::Timestamp;
use usher_log::record::{Headers, Record, StoredRecord, chain, encode};
use usher_log::tenure::{FencingToken, tenure_id};
use usher_testing::halls;
use uuid::Uuid;

const START_TIME: Timestamp = Timestamp(1_800_000_000_000);
pub(crate) const VISITORS: u32 = 500_000;
const SEATS_PER_SHOWING: u32 = 20_000;
const TENURE_NONCE: u64 = 7;
const SEED: Hash = Hash([1; 32]);
/// Number of visitors admitted at a time. They all book before the next ones are admitted.
const SEAT_WINDOW_CAPACITY: u32 = 10;

/// Number of records generated before they are passed to the callback.
const RECORDS_PER_BATCH: usize = 10_000;

/// Generates a log and passes its records to a callback in batches.
pub(crate) struct LogGenerator<R> {
    on_batch: R,
    batch: Vec<StoredRecord>,
    pub(crate) offset: u64,
    opening: OpeningId,
    last_seq: u64,
    last_chain_hash: Hash,
}

impl<R: FnMut(&[StoredRecord])> LogGenerator<R> {
    /// Creates a generator whose log starts with a writer takeover.
    pub(crate) fn new(read: R) -> Self {
        let takeover = WriterClaimed {
            at: START_TIME,
            address: String::new(),
            version: String::new(),
            partitions: 1,
            sales_paused: false,
        };
        let takeover =
            Record::for_writer(FencingToken { tenure: TENURE_NONCE, n: 0 }, &takeover.into()).unwrap();
        let opening = OpeningId::new("none").unwrap();
        let mut log = Self {
            on_batch: read,
            batch: Vec::new(),
            offset: 0,
            opening,
            last_seq: 0,
            last_chain_hash: Hash::default(),
        };
        log.push_record(takeover);
        log
    }

    fn push_record(&mut self, record: Record) {
        self.batch.push(StoredRecord { offset: self.offset, appended_at: START_TIME, record });
        self.offset += 1;
        if self.batch.len() == RECORDS_PER_BATCH {
            self.flush();
        }
    }

    fn flush(&mut self) {
        (self.on_batch)(&self.batch);
        self.batch.clear();
    }

    fn append_event(&mut self, actor: &Actor, event: impl Into<Event>) {
        let value = encode(&event.into()).unwrap();
        self.last_seq += 1;
        let mut headers = Headers {
            tenure: tenure_id(TENURE_NONCE, 0),
            n: self.offset,
            seq: self.last_seq,
            command_id: CommandId(Uuid::from_u128(self.offset.into())),
            digest: Hash([3; 32]),
            actor: actor.header(),
            chain: Hash::default(),
        };
        headers.chain = chain(&self.last_chain_hash, &self.opening, &value, &headers);
        self.last_chain_hash = headers.chain;
        self.push_record(Record { key: Some(self.opening.clone()), value: value.into(), headers });
    }

    /// Generates a complete opening, in which `buyers` visitors are admitted, enter, hold two seats and pay.
    pub(crate) fn generate_opening(&mut self, nth: u32, buyers: u32) {
        (self.opening, self.last_seq, self.last_chain_hash) =
            (OpeningId::new(&format!("evening-{nth}")).unwrap(), 0, Hash::default());
        let hall = json!({"seating": halls::one_row(&halls::numbered("s", 0..SEATS_PER_SHOWING as usize))});
        let showings: Vec<_> = (0..(buyers * 2).div_ceil(SEATS_PER_SHOWING))
            .map(|show| {
                json!({"showing": format!("show-{show}"), "title": "Show", "venue": format!("Arena {nth}"),
                       "starts_at": START_TIME.plus_s(86_400 + show * 3_600), "plan": "arena"})
            })
            .collect();
        let scheduled = json!({"at": START_TIME.0, "title": "Show", "opens_at": START_TIME.0, "drains_at": null, "closes_at": START_TIME.plus_s(86_400),
            "policy": {"capacity": SEAT_WINDOW_CAPACITY}, "seed_commitment": commitment(&SEED), "draw_key_id": "a",
            "beacon": null, "plans": {"arena": hall}, "showings": showings});
        let staff = Actor::Operator("kim".into());
        let timer = Actor::Timer("admit");
        let empty_root = merkle_root(&[]);
        self.append_event(&staff, serde_json::from_value::<OpeningScheduled>(scheduled).unwrap());
        self.append_event(&timer, LobbyClosed { at: START_TIME, cohort_root: empty_root, count: 0 });
        self.append_event(
            &timer,
            DrawHeld { at: START_TIME, seed: SEED, beacon: None, order_root: empty_root },
        );
        self.append_event(&timer, OpeningOpened { at: START_TIME });
        let ticket = |visitor: u32| {
            let mut secret = [0; 32];
            secret[..4].copy_from_slice(&visitor.to_le_bytes());
            Ticket::from_secret(&secret)
        };
        for visitor in 0..VISITORS {
            let ticket = ticket(visitor);
            self.append_event(
                &Actor::Visitor(ticket),
                VisitorJoined {
                    at: START_TIME,
                    ticket,
                    number: Some(visitor + 1),
                    subject: None,
                    source: None,
                },
            );
        }
        let mut now = START_TIME;
        for first in (0..buyers).step_by(SEAT_WINDOW_CAPACITY as usize) {
            now = Timestamp(now.0 + 100);
            let admitted = (first..first + SEAT_WINDOW_CAPACITY)
                .map(|at| Admitted { ticket: ticket(at), number: at + 1 });
            self.append_event(
                &timer,
                VisitorsAdmitted {
                    at: now,
                    admission: None,
                    admitted: admitted.collect(),
                    enter_by: now.plus_s(120),
                    serving_number: first + SEAT_WINDOW_CAPACITY,
                    next_admission_at: now,
                    waitlist: false,
                },
            );
            for visitor in first..first + SEAT_WINDOW_CAPACITY {
                self.generate_visit(now, visitor, ticket(visitor));
            }
        }
        self.append_event(&staff, OpeningClosed { at: now });
        self.flush();
    }

    fn generate_visit(&mut self, at: Timestamp, visitor: u32, ticket: Ticket) {
        let id = Uuid::from_u128(u128::from(visitor) + 1);
        let seat = visitor * 2;
        let showing = ShowingId::new(&format!("show-{}", seat / SEATS_PER_SHOWING)).unwrap();
        let seats: Vec<SeatId> = [seat, seat + 1]
            .map(|seat| SeatId::new(&format!("s{}", seat % SEATS_PER_SHOWING)).unwrap())
            .into();
        let actor = Actor::Visitor(ticket);
        let leave_by = at.plus_s(600);
        self.append_event(&actor, VisitorEntered { at, ticket, leave_by });
        let hold = HoldId(id);
        let held = seats.clone();
        let hold_showing = showing.clone();
        self.append_event(
            &actor,
            SeatsHeld {
                at,
                hold,
                ticket,
                showing: hold_showing,
                seats: held,
                expires_at: at.plus_s(300),
                leave_by,
                fares: Default::default(),
            },
        );
        self.append_event(
            &Actor::Merchant("shop".into()),
            BookingConfirmed {
                at,
                booking: BookingId(Uuid::from_u128(!id.as_u128())),
                hold,
                ticket,
                showing,
                seats,
                payment_reference: PaymentReference::new(&format!("p-{visitor}")).unwrap(),
                late: false,
                visit_ended: true,
                reference: Some(BookingReference::from_number(visitor.into()).to_string()),
                fares: Default::default(),
                exchanged_from: None,
            },
        );
    }
}

/// Returns this process's peak resident memory.
pub(crate) fn peak_memory_mib() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap();
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).unwrap();
    peak.trim().trim_end_matches(" kB").parse::<u64>().unwrap() / 1_024
}
