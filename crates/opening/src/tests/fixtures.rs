//! Short constructors for the events and commands that the tests use.

use usher_events::draw::{commitment, drawn_order, merkle_root};
use usher_events::event::*;
use usher_events::ids::{
    AdmissionId, BookingId, ExtensionId, Hash, HoldId, PaymentReference, PlanName, ShowingId, Ticket,
};
use usher_events::plan::{Plan, Showing};
use usher_events::policy::Policy;
use usher_events::reference::BookingReference;
use usher_events::time::Timestamp;
pub(super) use usher_testing::events::seats;
use usher_testing::halls;
use uuid::Uuid;

use super::{Command, at, at_ms};
use crate::Schedule;

pub(super) const OPENS_AT: Timestamp = Timestamp(1_800_000_000_000);
pub(super) const DRAW_SEED: Hash = Hash([7; 32]);

pub(super) const ANN: Ticket = Ticket([1; 32]);
pub(super) const BEN: Ticket = Ticket([2; 32]);
pub(super) const CAT: Ticket = Ticket([3; 32]);
pub(super) const DAN: Ticket = Ticket([4; 32]);

pub(super) const EVENING_SHOWING: &str = "evening";

// --- ids ---

/// The ticket of a numbered visitor, distinct from Ann, Ben, Cat and Dan.
pub(super) fn visitor_ticket(number: u32) -> Ticket {
    let mut ticket = [0xee; 32];
    ticket[..4].copy_from_slice(&number.to_be_bytes());
    Ticket(ticket)
}

pub(super) fn hold_id(id: u8) -> HoldId {
    HoldId(Uuid::from_u128(0x1000 + u128::from(id)))
}

pub(super) fn extension_id(id: u8) -> ExtensionId {
    ExtensionId(Uuid::from_u128(0x2000 + u128::from(id)))
}

pub(super) fn booking_id(id: u8) -> BookingId {
    BookingId(Uuid::from_u128(0x3000 + u128::from(id)))
}

pub(super) fn admission_id(id: u8) -> AdmissionId {
    AdmissionId(Uuid::from_u128(0x4000 + u128::from(id)))
}

pub(super) fn showing_id(name: &str) -> ShowingId {
    ShowingId::new(name).unwrap()
}

pub(super) fn plan_name(name: &str) -> PlanName {
    PlanName::new(name).unwrap()
}

pub(super) fn payment(reference: &str) -> PaymentReference {
    PaymentReference::new(reference).unwrap()
}

// --- the opening ------------------------------------------------------------

/// Rows A and B of four seats; B4 is blocked.
pub(super) fn hall_plan() -> Plan {
    halls::plan_with_pillar(&["A", "B"])
}

/// The evening showing starts a day after the sale. The matinee is an hour earlier, and any other an hour later.
pub(super) fn showing(name: &str) -> Showing {
    let starts_s = match name {
        EVENING_SHOWING => 86_400,
        "matinee" => 82_800,
        _ => 90_000,
    };
    halls::showing(showing_id(name), "The premiere", at(starts_s), plan_name("hall"))
}

/// A capacity of two, with two minutes to enter, ten-minute visits and five-minute holds.
pub(super) fn policy() -> Policy {
    Policy { capacity: 2, ..Policy::default() }
}

pub(super) fn schedule() -> Schedule {
    Schedule {
        titles: Default::default(),
        title: "The premiere".to_owned(),
        opens_at: OPENS_AT,
        drains_at: None,
        closes_at: at(36_000),
        policy: policy(),
        beacon: None,
        plans: [(plan_name("hall"), hall_plan())].into(),
        showings: vec![showing(EVENING_SHOWING), showing("matinee")],
        start_offsets_s: Default::default(),
        seed_commitment: commitment(&DRAW_SEED),
        draw_key_id: "key-1".to_owned(),
        poster: None,
        halls: Default::default(),
        rehearsal: None,
    }
}

/// The round of the drand quicknet beacon that is published `seconds` after the opening opens. `seconds` must
/// be a multiple of three.
pub(super) fn beacon_at(seconds: i64) -> Beacon {
    let round = 35_732_212u64.saturating_add_signed(seconds / 3);
    Beacon { source: "drand-quicknet".to_owned(), round, round_at: at(seconds) }
}

pub(super) fn scheduled_event_from(schedule: Schedule) -> Event {
    OpeningScheduled {
        titles: Default::default(),
        at: at(-3_600),
        title: schedule.title,
        opens_at: schedule.opens_at,
        drains_at: schedule.drains_at,
        closes_at: schedule.closes_at,
        policy: schedule.policy,
        seed_commitment: schedule.seed_commitment,
        draw_key_id: schedule.draw_key_id,
        beacon: schedule.beacon,
        plans: schedule.plans,
        showings: schedule.showings,
        poster: None,
        halls: Default::default(),
        rehearsal: None,
    }
    .into()
}

pub(super) fn scheduled_event() -> Event {
    scheduled_event_from(schedule())
}

/// The events of an opening with `policy` that opened with an empty lobby, so joins are numbered from 1.
pub(super) fn open_events_with_policy(policy: Policy) -> Vec<Event> {
    open_events_with_schedule(Schedule { policy, ..schedule() })
}

pub(super) fn open_events_with_schedule(schedule: Schedule) -> Vec<Event> {
    vec![
        scheduled_event_from(schedule),
        lobby_closed_event(&[]),
        draw_event(&[]),
        OpeningOpened { at: at(0) }.into(),
    ]
}

pub(super) fn open_events() -> Vec<Event> {
    open_events_with_policy(policy())
}

/// An open opening with four queued visitors: Ann 1, Ben 2, Cat 3 and Dan 4.
pub(super) fn four_queued() -> Vec<Event> {
    four_queued_with(policy())
}

pub(super) fn four_queued_with(policy: Policy) -> Vec<Event> {
    let mut events = open_events_with_policy(policy);
    events.extend([joined_event(ANN, 1), joined_event(BEN, 2), joined_event(CAT, 3), joined_event(DAN, 4)]);
    events
}

/// Events after which Ann, number 1, is in the seat window from second 1 to second 601.
pub(super) fn ann_inside() -> Vec<Event> {
    ann_inside_with(policy())
}

pub(super) fn ann_inside_with(policy: Policy) -> Vec<Event> {
    let mut events = four_queued_with(policy);
    events.extend([admitted_event(at(1), &[(ANN, 1)]), entered_event(ANN, at(1))]);
    events
}

/// Events after which Ann and Ben have been in the seat window since second 1.
pub(super) fn ann_and_ben_inside() -> Vec<Event> {
    let mut events = four_queued();
    events.extend([
        admitted_event(at(1), &[(ANN, 1), (BEN, 2)]),
        entered_event(ANN, at(1)),
        entered_event(BEN, at(1)),
    ]);
    events
}

pub(super) fn paused_event(now: Timestamp) -> Event {
    OpeningPaused { at: now }.into()
}

pub(super) fn resumed_event(now: Timestamp) -> Event {
    OpeningResumed { at: now }.into()
}

pub(super) fn drained_event(now: Timestamp) -> Event {
    OpeningDrained { at: now }.into()
}

pub(super) fn closed_event(now: Timestamp) -> Event {
    OpeningClosed { at: now }.into()
}

// --- the waiting room -------------------------------------------------------

pub(super) fn joined_lobby_event(ticket: Ticket) -> Event {
    VisitorJoined { at: at(-60), ticket, number: None, subject: None, source: None }.into()
}

pub(super) fn joined_event(ticket: Ticket, number: u32) -> Event {
    VisitorJoined { at: at(0), ticket, number: Some(number), subject: None, source: None }.into()
}

pub(super) fn left_event(now: Timestamp, ticket: Ticket) -> Event {
    VisitorLeft { at: now, ticket, state: TicketState::Left, released: vec![] }.into()
}

pub(super) fn went_away_event(now: Timestamp, tickets: &[Ticket]) -> Event {
    VisitorsWentAway { at: now, tickets: tickets.to_vec() }.into()
}

pub(super) fn returned_event(now: Timestamp, tickets: &[Ticket]) -> Event {
    VisitorsReturned { at: now, tickets: tickets.to_vec() }.into()
}

pub(super) fn lobby_merkle_root(cohort: &[Ticket]) -> Hash {
    let mut cohort = cohort.to_vec();
    cohort.sort_unstable();
    merkle_root(&cohort)
}

pub(super) fn expected_order(cohort: &[Ticket]) -> Vec<Ticket> {
    drawn_order(&DRAW_SEED, &lobby_merkle_root(cohort), None, cohort)
}

pub(super) fn lobby_closed_event(cohort: &[Ticket]) -> Event {
    let count = u32::try_from(cohort.len()).unwrap();
    LobbyClosed { at: at(0), cohort_root: lobby_merkle_root(cohort), count }.into()
}

pub(super) fn draw_event(cohort: &[Ticket]) -> Event {
    let order_root = merkle_root(&expected_order(cohort));
    DrawHeld { at: at(0), seed: DRAW_SEED, beacon: None, order_root }.into()
}

/// An automatic admission with two minutes to enter and no rate limit.
pub(super) fn admitted_event(now: Timestamp, visitors: &[(Ticket, u32)]) -> Event {
    let admitted: Vec<_> = visitors.iter().map(|&(ticket, number)| Admitted { ticket, number }).collect();
    VisitorsAdmitted {
        at: now,
        admission: None,
        enter_by: now.plus_s(120),
        serving_number: visitors.iter().map(|(_, number)| *number).max().unwrap(),
        next_admission_at: now,
        admitted,
        waitlist: false,
    }
    .into()
}

pub(super) fn entered_event(ticket: Ticket, now: Timestamp) -> Event {
    VisitorEntered { at: now, ticket, leave_by: now.plus_s(600) }.into()
}

pub(super) fn visit_ended_event(now: Timestamp, ticket: Ticket, state: TicketState) -> Event {
    VisitsEnded { at: now, visits: vec![EndedVisit { ticket, state, released: vec![] }] }.into()
}

// --- seats ------------------------------------------------------------------

pub(super) fn released_hold(hold: u8, names: &[&str]) -> ReleasedHold {
    ReleasedHold { hold: hold_id(hold), showing: showing_id(EVENING_SHOWING), seats: seats(names) }
}

/// The event for a five-minute hold in the evening showing, during a visit that ends at second 601.
pub(super) fn held_event(now: Timestamp, hold: u8, ticket: Ticket, names: &[&str]) -> Event {
    SeatsHeld {
        at: now,
        hold: hold_id(hold),
        ticket,
        showing: showing_id(EVENING_SHOWING),
        seats: seats(names),
        expires_at: now.plus_s(300),
        leave_by: at(601).max(now.plus_s(300)),
        fares: Default::default(),
    }
    .into()
}

/// The event for a seat swap in a hold that expires at second 302.
pub(super) fn swapped_event(
    now: Timestamp,
    hold: u8,
    ticket: Ticket,
    freed: &[&str],
    names: &[&str],
) -> Event {
    HoldSwapped {
        at: now,
        hold: hold_id(hold),
        ticket,
        showing: showing_id(EVENING_SHOWING),
        freed: seats(freed),
        seats: seats(names),
        expires_at: at(302),
        fares: Default::default(),
    }
    .into()
}

pub(super) fn released_event(now: Timestamp, hold: u8, ticket: Ticket, names: &[&str]) -> Event {
    HoldReleased { at: now, ticket, released: released_hold(hold, names) }.into()
}

pub(super) fn hold_expired_event(now: Timestamp, hold: u8, ticket: Ticket, names: &[&str]) -> Event {
    HoldsExpired { at: now, holds: vec![ExpiredHold { ticket, released: released_hold(hold, names) }] }.into()
}

/// The event that fully cancels booking `id`, whose payment reference is `p-1`.
pub(super) fn cancelled_event(now: Timestamp, id: u8, ticket: Ticket, names: &[&str]) -> BookingCancelled {
    BookingCancelled {
        at: now,
        booking: booking_id(id),
        ticket,
        payment_reference: payment("p-1"),
        showing: showing_id(EVENING_SHOWING),
        freed: seats(names),
        remaining: vec![],
        fares: Default::default(),
        unpaid: false,
        blocked: None,
        exchanged_for: None,
    }
}

/// The event that turns hold `id` into booking `id`, with the payment reference `p-1`.
pub(super) fn booked_event(now: Timestamp, id: u8, ticket: Ticket, names: &[&str]) -> BookingConfirmed {
    BookingConfirmed {
        at: now,
        booking: booking_id(id),
        hold: hold_id(id),
        ticket,
        showing: showing_id(EVENING_SHOWING),
        seats: seats(names),
        payment_reference: payment("p-1"),
        late: false,
        visit_ended: true,
        reference: Some(nth_reference(0)),
        fares: Default::default(),
        exchanged_from: None,
    }
}

/// The reference of the opening's booking number `n`, from 0.
pub(super) fn nth_reference(n: u64) -> String {
    BookingReference::from_number(n).to_string()
}

pub(super) fn refund_due_event(now: Timestamp, id: u8, ticket: Ticket, reason: RefundReason) -> RefundDue {
    let (booking, hold) = (booking_id(id), hold_id(id));
    RefundDue {
        at: now,
        booking,
        hold,
        ticket,
        payment_reference: payment("p-1"),
        reason,
        fares: Default::default(),
        seats: None,
    }
}

pub(super) fn refund_due_for_seats(
    now: Timestamp,
    id: u8,
    ticket: Ticket,
    reason: RefundReason,
    paid: &[&str],
) -> RefundDue {
    RefundDue { seats: Some(seats(paid)), ..refund_due_event(now, id, ticket, reason) }
}

// --- commands ---------------------------------------------------------------

pub(super) fn hold(hold: u8, ticket: Ticket, names: &[&str]) -> Command {
    Command::Hold {
        hold: hold_id(hold),
        ticket,
        showing: showing_id(EVENING_SHOWING),
        seats: seats(names),
        wheelchair: false,
        ticket_types: Default::default(),
    }
}

pub(super) fn swap(hold: u8, ticket: Ticket, names: &[&str]) -> Command {
    Command::Swap {
        hold: hold_id(hold),
        ticket,
        seats: seats(names),
        wheelchair: false,
        ticket_types: Default::default(),
    }
}

pub(super) fn extend(hold: u8, ticket: Ticket, extension: u8) -> Command {
    Command::Extend { hold: hold_id(hold), ticket, extension: extension_id(extension) }
}

pub(super) fn release(hold: u8, ticket: Ticket) -> Command {
    Command::Release { hold: hold_id(hold), ticket }
}

pub(super) fn confirm(booking: u8, hold: u8, reference: &str) -> Command {
    let payment_reference = payment(reference);
    Command::Confirm {
        booking: booking_id(booking),
        hold: hold_id(hold),
        payment_reference,
        seats: None,
        paid: Default::default(),
    }
}

/// A confirmation that lists the seats that were paid for.
pub(super) fn confirm_with_seats(booking: u8, hold: u8, reference: &str, names: &[&str]) -> Command {
    let (booking, hold, payment_reference) = (booking_id(booking), hold_id(hold), payment(reference));
    Command::Confirm { booking, hold, payment_reference, seats: Some(seats(names)), paid: Default::default() }
}

pub(super) fn cancel(booking: u8) -> Command {
    Command::Cancel { booking: booking_id(booking), seat: None, as_visitor: false }
}

pub(super) fn cancel_seat(booking: u8, name: &str) -> Command {
    Command::Cancel { booking: booking_id(booking), seat: Some(seats(&[name]).remove(0)), as_visitor: false }
}

pub(super) fn admit_manually_command(admission: u8, count: u32) -> Command {
    Command::AdmitByHand { admission: admission_id(admission), count }
}

pub(super) fn change_policy(patch: serde_json::Value) -> Command {
    Command::ChangePolicy { patch }
}

/// The command that produces `event`, for events whose command ids are stored for deduplication.
pub(super) fn command_for_event(event: &Event) -> Option<Command> {
    Some(match event.clone() {
        Event::OpeningScheduled(_) => Command::Schedule(Box::new(schedule())),
        Event::SeatsHeld(SeatsHeld { hold, ticket, showing, seats, .. }) => Command::Hold {
            hold,
            ticket,
            showing,
            seats,
            wheelchair: false,
            ticket_types: Default::default(),
        },
        Event::HoldExtended(HoldExtended { hold, ticket, extension, .. }) => {
            Command::Extend { hold, ticket, extension }
        }
        Event::BookingConfirmed(BookingConfirmed { booking, hold, payment_reference, .. })
        | Event::RefundDue(RefundDue { booking, hold, payment_reference, .. }) => {
            Command::Confirm { booking, hold, payment_reference, seats: None, paid: Default::default() }
        }
        Event::BookingCancelled(BookingCancelled { booking, freed, remaining, .. }) => {
            let seat = freed.into_iter().next().filter(|_| !remaining.is_empty());
            Command::Cancel { booking, seat, as_visitor: false }
        }
        _ => return None,
    })
}

/// One millisecond before `time`.
pub(super) fn just_before(time: Timestamp) -> Timestamp {
    at_ms(time.0 - OPENS_AT.0 - 1)
}
