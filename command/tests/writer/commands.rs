//! The test opening, and builders for its commands.

use std::sync::Arc;

use usher_command::draw_keys::DrawKeys;
use usher_events::ids::{
    Actor, BookingId, CommandId, HoldId, OpeningId, PaymentReference, PlanName, SeatId, ShowingId, Ticket,
};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_opening::{Command, Request, Schedule, schedule_id};
use usher_testing::halls;
use uuid::Uuid;

/// The opening time of the test opening.
pub(crate) const OPENS_AT: Timestamp = Timestamp(1_800_000_000_000);

/// Returns the time `seconds` after the opening time.
pub(crate) fn at(seconds: i64) -> Timestamp {
    Timestamp(OPENS_AT.0 + seconds * 1_000)
}

pub(crate) fn opening() -> OpeningId {
    OpeningId::new("concert").unwrap()
}

pub(crate) fn ticket(visitor: u8) -> Ticket {
    Ticket::from_secret(&[visitor; 32])
}

pub(crate) fn draw_keys(key: &str) -> Arc<DrawKeys> {
    Arc::new(DrawKeys::new(vec![("a".to_owned(), key.repeat(32).into())]).unwrap())
}

pub(crate) fn showing() -> ShowingId {
    ShowingId::new("evening").unwrap()
}

pub(crate) fn seat(i: usize) -> SeatId {
    SeatId::new(&format!("G{i}")).unwrap()
}

/// Builds the command that schedules an opening at [`OPENS_AT`], with six seats and a seat window for two
/// visitors.
pub(crate) fn schedule(keys: &DrawKeys) -> Command {
    schedule_at(keys, OPENS_AT)
}

pub(crate) fn schedule_at(keys: &DrawKeys, opens_at: Timestamp) -> Command {
    let (draw_key_id, seed_commitment) = keys.commit(&opening(), schedule_id(&opening())).unwrap();
    let plan = halls::one_row_plan(&Vec::from_iter((0..6).map(|i| seat(i).as_str().to_owned())));
    let hall = PlanName::new("hall").unwrap();
    let title = "The concert".to_owned();
    Command::Schedule(Box::new(Schedule {
        titles: Default::default(),
        title: title.clone(),
        opens_at,
        drains_at: None,
        closes_at: opens_at.plus_s(36_000),
        policy: Policy { capacity: 2, hold_for_s: 300, ..Policy::default() },
        beacon: None,
        plans: [(hall.clone(), plan)].into(),
        showings: vec![halls::showing(showing(), &title, at(86_400), hall)],
        start_offsets_s: Default::default(),
        seed_commitment,
        draw_key_id,
        poster: None,
        halls: Default::default(),
        rehearsal: None,
    }))
}

pub(crate) fn join(visitor: u8) -> Command {
    Command::join(ticket(visitor))
}

pub(crate) fn enter(visitor: u8) -> Command {
    Command::Enter { ticket: ticket(visitor) }
}

pub(crate) fn hold(id: u128, visitor: u8, seats: &[usize]) -> Command {
    Command::Hold {
        hold: HoldId(Uuid::from_u128(id)),
        ticket: ticket(visitor),
        showing: showing(),
        seats: seats.iter().copied().map(seat).collect(),
        wheelchair: false,
        ticket_types: Default::default(),
    }
}

/// Builds the command that confirms a hold's payment. The booking id is derived from the hold's.
pub(crate) fn confirm_hold(hold: u128, payment: &str) -> Command {
    Command::Confirm {
        booking: BookingId(Uuid::from_u128(hold + 100)),
        hold: HoldId(Uuid::from_u128(hold)),
        payment_reference: PaymentReference::new(payment).unwrap(),
        seats: None,
        paid: Default::default(),
    }
}

/// Builds the command that cancels a hold's booking, or one seat of it.
pub(crate) fn cancel_booking(hold: u128, seat_index: Option<usize>) -> Command {
    Command::Cancel {
        booking: BookingId(Uuid::from_u128(hold + 100)),
        seat: seat_index.map(seat),
        as_visitor: false,
    }
}

pub(crate) fn set_message_command(text: &str) -> Command {
    Command::SetMessage { message: Some(text.to_owned()) }
}

/// Wraps `command` in a request from a permitted actor. `key` is the id for commands that have none of their
/// own.
pub(crate) fn request(command: Command, key: u128) -> Request {
    let digest = command.digest(&opening());
    let id = match &command {
        Command::Schedule(_) => schedule_id(&opening()),
        command => command.own_id(&digest).unwrap_or(CommandId(Uuid::from_u128(key))),
    };
    let actor = match &command {
        Command::Join { ticket, .. } | Command::Enter { ticket } | Command::Hold { ticket, .. } => {
            Actor::Visitor(*ticket)
        }
        Command::Confirm { .. } | Command::Cancel { .. } => Actor::Merchant("shop".into()),
        _ => Actor::Operator("desk".into()),
    };
    Request::new(id, digest, actor, Timestamp(0), command)
}
