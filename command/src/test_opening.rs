//! A small opening, used as a fixture by this crate's unit tests.

use std::collections::BTreeMap;

use usher_events::event::{Event, OpeningOpened, SeatsHeld, VisitorEntered, VisitorJoined};
use usher_events::ids::{Actor, CommandId, Hash, HoldId, OpeningId, PlanName, SeatId, ShowingId, Ticket};
use usher_events::plan::{Plan, Showing};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_opening::{Command, Decision, EventEnvelope, Opening, Refusal, Request, Schedule};
use uuid::Uuid;

const NOW: Timestamp = Timestamp(1_800_000_000_000);

fn showing_id() -> ShowingId {
    ShowingId::new("evening").unwrap()
}

fn seat(number: usize) -> SeatId {
    SeatId::new(&format!("D{number}")).unwrap()
}

fn decide(opening: &Opening, command: Command) -> Result<Event, Refusal> {
    let digest = command.digest(&OpeningId::new("concert").unwrap());
    let id = CommandId(Uuid::new_v8(std::array::from_fn(|at| digest.0[at])));
    let request = Request::new(id, digest, Actor::Operator("ann".into()), NOW, command);
    match opening.decide(&request)? {
        Decision::Accepted(event) => Ok(event),
        other => panic!("{other:?}"),
    }
}

fn apply_event(opening: &mut Opening, event: impl Into<Event>) {
    let event = event.into().into();
    opening
        .fold(&EventEnvelope {
            command_id: CommandId(Uuid::nil()),
            digest: Hash::default(),
            event,
            numbering: None,
            by_visitor: false,
            by_channel: false,
            staff_key: None,
        })
        .unwrap();
}

/// Builds a scheduled opening with one row of `seats` seats, named D1, D2 and so on.
pub(crate) fn opening_with_seats(seats: usize) -> Opening {
    let row: Vec<_> = (1..=seats)
        .map(|number| serde_json::json!({ "seat_guid": seat(number), "position": { "x": number, "y": 0 } }))
        .collect();
    let plan = serde_json::json!({ "name": "Hall", "zones": [{ "rows": [{ "seats": row }] }] });
    let plan = Plan { seating: serde_json::from_value(plan).unwrap(), details: Default::default() };
    let hall = PlanName::new("hall").unwrap();

    let schedule = Schedule {
        titles: Default::default(),
        title: "The concert".to_owned(),
        opens_at: NOW.plus_s(60),
        drains_at: None,
        closes_at: NOW.plus_s(36_000),
        policy: Policy::default(),
        beacon: None,
        plans: BTreeMap::from([(hall.clone(), plan)]),
        showings: vec![Showing {
            cancelled: false,
            released: Default::default(),
            titles: Default::default(),
            showing: showing_id(),
            title: "The concert".to_owned(),
            starts_at: NOW.plus_s(86_400),
            time_zone: None,
            plan: hall,
            ends_at: None,
            prices: Default::default(),
            region: None,
            external_id: None,
            venue: None,
            shares_hall: false,
            sale_ended: false,
            film_code: None,
            age_rating: None,
            distributor: None,
            price_basis: None,
            import_mark: None,
        }],
        start_offsets_s: Default::default(),
        seed_commitment: Hash::default(),
        draw_key_id: "a".to_owned(),
        poster: None,
        halls: Default::default(),
        rehearsal: None,
    };

    let mut opening = Opening::default();
    let scheduled = decide(&opening, Command::Schedule(Box::new(schedule))).unwrap();
    apply_event(&mut opening, scheduled);
    opening
}

/// Builds an open opening in which `tickets` wait in this order, except that the last is inside the seat window.
pub(crate) fn opening_with_queue(tickets: &[Ticket]) -> Opening {
    let mut opening = opening_with_seats(1);
    apply_event(&mut opening, OpeningOpened { at: NOW });
    for (number, &ticket) in (1..).zip(tickets) {
        apply_event(
            &mut opening,
            VisitorJoined { at: NOW, ticket, number: Some(number), subject: None, source: None },
        );
    }
    let ticket = *tickets.last().unwrap();
    apply_event(&mut opening, VisitorEntered { at: NOW, ticket, leave_by: NOW.plus_s(600) });
    opening
}

/// Returns the refusal for a hold on seat D5, in a row of ten, when another visitor already holds it.
pub(crate) fn seat_d5_taken_refusal() -> Refusal {
    let mut opening = opening_with_seats(10);
    let leave_by = NOW.plus_s(600);
    apply_event(&mut opening, OpeningOpened { at: NOW });

    let [ann, ben] = [Ticket([1; 32]), Ticket([2; 32])];
    for (ticket, number) in [(ann, 1), (ben, 2)] {
        apply_event(
            &mut opening,
            VisitorJoined { at: NOW, ticket, number: Some(number), subject: None, source: None },
        );
        apply_event(&mut opening, VisitorEntered { at: NOW, ticket, leave_by });
    }

    let hold = HoldId(Uuid::from_u128(1));
    let showing = showing_id();
    let seats = vec![seat(5)];
    let held = SeatsHeld {
        at: NOW,
        hold,
        ticket: ben,
        showing,
        seats,
        expires_at: leave_by,
        leave_by,
        fares: Default::default(),
    };
    apply_event(&mut opening, held);

    let hold = HoldId(Uuid::from_u128(2));
    let showing = showing_id();
    let seats = vec![seat(5)];
    decide(
        &opening,
        Command::Hold {
            hold,
            ticket: ann,
            showing,
            seats,
            wheelchair: false,
            ticket_types: Default::default(),
        },
    )
    .unwrap_err()
}
