//! Generators of random steps: elapsed time, writer takeovers, and commands from every kind of actor.

use proptest::prelude::*;
use serde_json::json;
use usher_events::draw::commitment;
use usher_events::event::{Beacon, BeaconValue, SourceRule};
use usher_events::ids::{
    Actor, AdmissionId, BookingId, ExtensionId, Hash, HoldId, PaymentReference, PlanName, SeatId, ShowingId,
    Source, Ticket,
};
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_opening::quicknet;
use usher_opening::{
    BestSeatsRequest, Command, DrawResult, Joiner, Pseudonyms, Relaxation, Request, Schedule, ShowingPatch,
};
use usher_testing::halls;
use uuid::Uuid;

use crate::hall_steps::{any_seat_service, any_showing_batch};
use crate::plans::{any_plan, any_plan_name, any_plan_with_seat_count};
use crate::policies::{any_policy, any_policy_patch};

/// The start time of every history.
pub(crate) const START_TIME: Timestamp = Timestamp(1_692_806_304_000);
/// A real round of drand's quicknet, a minute after [`START_TIME`], because the audit verifies its signature.
const BEACON_ROUND: u64 = 1_000;
const BEACON_SIGNATURE: &str =
    "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39";
const BEACON_RANDOMNESS: &str = "fe290beca10872ef2fb164d2aa4442de4566183ec51c56ff3cd603d930e54fdd";
/// The seed of the draw.
pub(crate) const DRAW_SEED: Hash = Hash([7; 32]);

/// One step of a random history.
#[derive(Debug, Clone)]
pub(crate) enum Step {
    /// Time passes, in milliseconds.
    AdvanceTime(i64),
    /// Another writer takes over the partition.
    Takeover,
    /// An actor sends a command. `key` is the idempotency key for commands without an id of their own.
    SendCommand { actor: Actor, key: u8, command: Command },
    /// A visitor takes the natural next action for their state. `pick` selects the variant and the seats.
    NextAction { ticket: Ticket, pick: u8 },
    /// An accepted command is retried.
    Retry(prop::sample::Index),
    /// An accepted command's id is reused for another command.
    ReuseId(prop::sample::Index, Actor, Command),
    /// Presence tracking reports visitors as away or returned, possibly wrongly.
    PresenceChange(Command),
    /// A visitor creates a hold with a command id that a timer or another visitor will need later.
    ClaimPredictableId { ticket: Ticket, other: Ticket, seat: u8 },
}

/// Generates a history that schedules an opening and then has fewer than `max_steps` steps.
pub(crate) fn any_history(max_steps: usize) -> impl Strategy<Value = Vec<Step>> {
    (any_schedule(), prop::collection::vec(any_step(), 20..max_steps)).prop_map(|(schedule, mut steps)| {
        let command = Command::Schedule(Box::new(schedule));
        steps.insert(0, Step::SendCommand { actor: Actor::Operator("desk".into()), key: 0, command });
        steps
    })
}

fn any_step() -> impl Strategy<Value = Step> {
    prop_oneof![
        12 => (1..3_000_i64).prop_map(Step::AdvanceTime),
        4 => (3_000..40_000_i64).prop_map(Step::AdvanceTime),
        1 => (40_000..400_000_i64).prop_map(Step::AdvanceTime),
        1 => Just(Step::Takeover),
        30 => visitor_step(),
        40 => (any_ticket(), any::<u8>()).prop_map(|(ticket, pick)| Step::NextAction { ticket, pick }),
        8 => operator_step(),
        3 => any_moderation_command().prop_map(|command| send_command_step(Actor::Operator("desk".into()), command)),
        4 => any_hostile_step(),
        4 => any::<prop::sample::Index>().prop_map(Step::Retry),
        2 => (any::<prop::sample::Index>(), any_actor(), any_command())
            .prop_map(|(index, actor, command)| Step::ReuseId(index, actor, command)),
        10 => any_presence_change().prop_map(Step::PresenceChange),
        1 => any_beacon_value(0..1).prop_map(|beacon| {
            send_command_step(Actor::Operator("desk".into()), Command::BringBeacon { beacon, drawn: None })
        }),
        3 => (any_ticket(), any_ticket(), any::<u8>())
            .prop_map(|(ticket, other, seat)| Step::ClaimPredictableId { ticket, other, seat }),
    ]
}

/// Generates commands from visitors and the merchant.
fn visitor_step() -> impl Strategy<Value = Step> {
    let visitor = |command: fn(Ticket) -> Command| {
        (any_ticket(), Just(command))
            .prop_map(|(ticket, command)| send_command_step(Actor::Visitor(ticket), command(ticket)))
    };
    prop_oneof![
        2 => visitor(Command::join),
        4 => (any_ticket(), any::<u8>()).prop_map(|(ticket, pick)| send_command_step(Actor::Visitor(ticket), join_command(ticket, pick))),
        2 => visitor(|ticket| Command::JoinWaitlist { ticket }),
        10 => visitor(|ticket| Command::Enter { ticket }),
        1 => visitor(|ticket| Command::Leave { ticket }),
        1 => visitor(|ticket| Command::LeaveWindow { ticket }),
        8 => any_hold_command().prop_map(sent_by_holder),
        4 => any_hold_best_command().prop_map(sent_by_holder),
        3 => any_extend_command().prop_map(sent_by_holder),
        3 => any_swap_command().prop_map(sent_by_holder),
        2 => any_release_command().prop_map(sent_by_holder),
        10 => any_confirm_command().prop_map(|command| send_command_step(Actor::Merchant("shop".into()), command)),
        2 => any_confirm_command().prop_map(|command| send_command_step(Actor::Operator("desk".into()), command)),
        2 => any_cancel_command().prop_map(|command| send_command_step(Actor::Merchant("shop".into()), command)),
    ]
}

/// Builds a join command. `pick` selects one of two sources or none and, half of the time, a claim for one of
/// four people.
pub(crate) fn join_command(ticket: Ticket, pick: u8) -> Command {
    let subject = pick.is_multiple_of(2).then_some(Hash([100 + pick / 2 % 4; 32]));
    let groups = subject.map(|_| vec![if pick < 200 { "fans" } else { "press" }.to_owned()]);
    let source = (!pick.is_multiple_of(7)).then_some(Source([pick % 3 % 2; 8]));
    Command::Join { ticket, joiner: Joiner { groups, pseudonyms: Some(Pseudonyms { subject, source }) } }
}

/// Generates operator commands against bots and resellers.
fn any_moderation_command() -> impl Strategy<Value = Command> {
    let source = || (0..3_u8).prop_map(|source| Source([source; 8]));
    let reason = || prop_oneof![9 => Just("a script"), 1 => Just(" ")].prop_map(str::to_owned);
    let rule = prop_oneof![Just(SourceRule::Limited), Just(SourceRule::Exempt), Just(SourceRule::Blocked)];
    prop_oneof![
        2 => (any_holder_ticket(), reason()).prop_map(|(ticket, reason)| Command::Remove { ticket, reason }),
        2 => (source(), any::<bool>(), reason())
            .prop_map(|(source, signed_in, reason)| Command::RemoveSource { source, signed_in, reason }),
        3 => (source(), rule).prop_map(|(source, rule)| Command::RuleSource { source, rule }),
        1 => (any_colliding_id(), prop::option::of(any_seat()), reason())
            .prop_map(|(booking, seat, reason)| Command::CancelAndBlock { booking: BookingId(booking), seat, reason }),
    ]
}

/// Sends a hold command as the hold's owner.
fn sent_by_holder(command: Command) -> Step {
    let (Command::Hold { ticket, .. }
    | Command::HoldBest { ticket, .. }
    | Command::Swap { ticket, .. }
    | Command::Extend { ticket, .. }
    | Command::Release { ticket, .. }) = &command
    else {
        return send_command_step(Actor::Operator("desk".into()), command);
    };
    send_command_step(holding_actor(*ticket), command)
}

/// The actor for `ticket`'s holds: its visitor or channel, or an operator for the venue's own ticket.
pub(crate) fn holding_actor(ticket: Ticket) -> Actor {
    match ticket {
        Ticket::HOUSE => Actor::Operator("desk".into()),
        _ if ticket.is_channel() => Actor::Channel(ticket),
        _ => Actor::Visitor(ticket),
    }
}

/// The actor to report to the rule checker. Staff commands are attributed to an operator, because the HTTP
/// API, not the aggregate, keeps others from sending them.
pub(crate) fn audited_actor(request: &Request) -> String {
    use Command::*;
    let is_queueing = matches!(
        request.command,
        Join { .. } | JoinWaitlist { .. } | WaitForVenue { .. } | StopWaiting { .. }
    );
    let is_visiting =
        matches!(request.command, Enter { .. } | Decline { .. } | Leave { .. } | LeaveWindow { .. });
    let is_holding = matches!(
        request.command,
        Hold { .. } | HoldBest { .. } | Swap { .. } | Extend { .. } | Release { .. }
    );
    let is_paying =
        matches!(request.command, StartPayment { .. } | EndPayment { .. } | Confirm { .. } | Cancel { .. });
    let is_kept =
        is_queueing || is_visiting || is_holding || is_paying || matches!(request.actor, Actor::Timer(_));
    if is_kept { request.actor.to_string() } else { "operator:desk".to_owned() }
}

fn send_command_step(actor: Actor, command: Command) -> Step {
    Step::SendCommand { actor, key: 0, command }
}

/// Generates presence changes by ticket index, including indexes that do not exist.
fn any_presence_change() -> impl Strategy<Value = Command> {
    let indexes = || prop::collection::vec(0..10_u32, 1..5);
    prop_oneof![
        1 => indexes().prop_map(|indexes| Command::GoAway { indexes }),
        2 => indexes().prop_map(|indexes| Command::Return { indexes }),
    ]
}

/// Generates operator commands.
fn operator_step() -> impl Strategy<Value = Step> {
    (any::<u8>(), any_operator_command()).prop_map(|(key, command)| {
        let actor = Actor::Operator("desk".into());
        Step::SendCommand { actor, key, command }
    })
}

fn any_operator_command() -> impl Strategy<Value = Command> {
    prop_oneof![
        3 => Just(Command::Pause),
        6 => Just(Command::Resume),
        1 => Just(Command::Drain),
        1 => Just(Command::Close),
        6 => (any_colliding_id(), prop_oneof![0..6_u32, Just(4_096), Just(4_097), any::<u32>()])
            .prop_map(|(id, count)| Command::AdmitByHand { admission: AdmissionId(id), count }),
        6 => any_policy_patch().prop_map(|patch| Command::ChangePolicy { patch }),
        2 => prop::option::of("[a-c]{0,2}").prop_map(|message| Command::SetMessage { message }),
        3 => any_reschedule_command(),
        4 => (any_plan_name(), any_plan()).prop_map(|(name, plan)| Command::AddPlan { name, plan: Box::new(plan) }),
        4 => any_showing().prop_map(|showing| Command::AddShowing { showing, start_offset_s: 0 }),
        1 => any_showing_change(),
        2 => any_showing_batch(),
        4 => any_seat_service(),
        4 => (any_showing_id(), any_plan_name()).prop_map(|(showing, plan)| {
            Command::ChangeShowing { showing, patch: ShowingPatch { plan: Some(plan), ..ShowingPatch::default() }, only_if_unsold: false }
        }),
        1 => (any_showing_id(), prop::collection::vec(any_seat(), 0..4)).prop_map(|(showing, seats)| {
            Command::BlockSeats { showing, seats, reason: "a camera".to_owned() }
        }),
        2 => (any_showing_id(), prop::collection::vec(any_seat(), 0..4))
            .prop_map(|(showing, seats)| Command::UnblockSeats { showing, seats }),
    ]
}

/// Generates any command from any actor, including timer commands that are not due.
fn any_hostile_step() -> impl Strategy<Value = Step> {
    (any_actor(), any::<u8>(), any_command()).prop_map(|(actor, key, command)| Step::SendCommand {
        actor,
        key,
        command,
    })
}

fn any_command() -> impl Strategy<Value = Command> {
    prop_oneof![
        any_ticket().prop_map(Command::join),
        any_ticket().prop_map(|ticket| Command::Enter { ticket }),
        any_ticket().prop_map(|ticket| Command::LeaveWindow { ticket }),
        any_hold_command(),
        any_hold_best_command(),
        any_swap_command(),
        any_extend_command(),
        any_release_command(),
        any_confirm_command(),
        any_cancel_command(),
        any_operator_command(),
        any_moderation_command(),
        any_schedule().prop_map(|schedule| Command::Schedule(Box::new(schedule))),
        (0..9_u32).prop_map(|count| Command::CloseLobby { cohort_root: Hash([1; 32]), count: count + 1_000 }),
        Just(Command::HoldDraw(DrawResult {
            seed: Hash([8; 32]),
            order_root: Hash([1; 32]),
            numbering: Default::default(),
        })),
        any_beacon_value(0..3).prop_map(|beacon| Command::BringBeacon { beacon, drawn: None }),
        any::<u32>().prop_map(|random| Command::WithholdSeats { random }),
        Just(Command::StartPhase),
        Just(Command::Open),
        Just(Command::AdmitNext),
        Just(Command::ExpireAdmissions),
        Just(Command::EndVisits),
        Just(Command::ExpireHolds),
        Just(Command::DrainOnTime),
        Just(Command::CloseOnTime),
    ]
}

fn any_actor() -> impl Strategy<Value = Actor> {
    prop_oneof![
        any_ticket().prop_map(Actor::Visitor),
        Just(Actor::Merchant("shop".into())),
        Just(Actor::Operator("desk".into())),
    ]
}

fn any_hold_command() -> impl Strategy<Value = Command> {
    let seats = prop::collection::vec(any_seat(), 0..4);
    (any_colliding_id(), any_holder_ticket(), any_showing_id(), seats, any::<bool>()).prop_map(
        |(id, ticket, showing, seats, wheelchair)| Command::Hold {
            hold: HoldId(id),
            ticket,
            showing,
            seats,
            wheelchair,
            ticket_types: Default::default(),
        },
    )
}

fn any_hold_best_command() -> impl Strategy<Value = Command> {
    let relax = prop_oneof![Just(Relaxation::Nothing), Just(Relaxation::Single), Just(Relaxation::Split)];
    let best = (0u32..5, relax, any::<bool>());
    let best = best.prop_map(|(count, relax, wheelchair)| BestSeatsRequest {
        count,
        category: None,
        relax,
        wheelchair,
    });
    (any_colliding_id(), any_holder_ticket(), any_showing_id(), best).prop_map(
        |(id, ticket, showing, best)| Command::HoldBest {
            hold: HoldId(id),
            ticket,
            showing,
            best,
            ticket_types: Default::default(),
        },
    )
}

fn any_swap_command() -> impl Strategy<Value = Command> {
    let seats = prop::collection::vec(any_seat(), 0..4);
    (any_colliding_id(), any_holder_ticket(), seats, any::<bool>()).prop_map(
        |(hold, ticket, seats, wheelchair)| Command::Swap {
            hold: HoldId(hold),
            ticket,
            seats,
            wheelchair,
            ticket_types: Default::default(),
        },
    )
}

fn any_extend_command() -> impl Strategy<Value = Command> {
    (any_colliding_id(), any_holder_ticket(), any_colliding_id()).prop_map(|(hold, ticket, extension)| {
        Command::Extend { hold: HoldId(hold), ticket, extension: ExtensionId(extension) }
    })
}

fn any_release_command() -> impl Strategy<Value = Command> {
    (any_colliding_id(), any_holder_ticket())
        .prop_map(|(hold, ticket)| Command::Release { hold: HoldId(hold), ticket })
}

fn any_confirm_command() -> impl Strategy<Value = Command> {
    let paid = prop::option::weighted(0.2, prop::collection::vec(any_seat(), 1..3));
    (any_colliding_id(), any_colliding_id(), 0..2_u8, paid).prop_map(|(booking, hold, payment, seats)| {
        Command::Confirm {
            booking: BookingId(booking),
            hold: HoldId(hold),
            payment_reference: PaymentReference::new(&format!("p-{payment}")).unwrap(),
            seats,
            paid: Default::default(),
        }
    })
}

fn any_cancel_command() -> impl Strategy<Value = Command> {
    (any_colliding_id(), prop::option::of(any_seat())).prop_map(|(booking, seat)| Command::Cancel {
        booking: BookingId(booking),
        seat,
        as_visitor: false,
    })
}

fn any_reschedule_command() -> impl Strategy<Value = Command> {
    let time = || prop::option::weighted(0.3, (-60..3_000_i64).prop_map(time_at_s));
    (prop::option::of("[a-c]{0,2}"), time(), prop::option::weighted(0.3, time()), time()).prop_map(
        |(title, opens_at, drains_at, closes_at)| Command::Reschedule {
            titles: Default::default(),
            title,
            opens_at,
            drains_at,
            closes_at,
            poster: None,
        },
    )
}

/// Draws ids from a small range so that they collide, even across resource types.
fn any_colliding_id() -> impl Strategy<Value = Uuid> {
    prop_oneof![4 => 1..12_u128, 1 => 12..60_u128].prop_map(Uuid::from_u128)
}

fn any_ticket() -> impl Strategy<Value = Ticket> {
    prop_oneof![6 => 1..5_u8, 2 => 5..14_u8].prop_map(|visitor| Ticket([visitor; 32]))
}

/// Generates a visitor's ticket or the venue's own.
fn any_holder_ticket() -> impl Strategy<Value = Ticket> {
    prop_oneof![9 => any_ticket(), 1 => Just(Ticket::HOUSE)]
}

pub(crate) fn any_seat() -> impl Strategy<Value = SeatId> {
    let real = (1..=6_usize).prop_map(|i| format!("A{i}"));
    prop_oneof![20 => real, 1 => Just("Z9".to_owned())].prop_map(|seat| SeatId::new(&seat).unwrap())
}

pub(crate) fn any_showing_id() -> impl Strategy<Value = ShowingId> {
    prop_oneof![12 => Just("evening"), 4 => Just("matinee"), 2 => Just("midnight"), 1 => Just("dawn")]
        .prop_map(|name| ShowingId::new(name).unwrap())
}

pub(crate) fn any_showing() -> impl Strategy<Value = Showing> {
    (any_showing_id(), any_plan_name(), 0..8_i64).prop_map(|(showing, plan, slot)| {
        halls::showing(showing, "Tonight", time_at_s(9_000 + slot * 600), plan)
    })
}

/// Generates changes that reschedule, cancel or reinstate a showing.
fn any_showing_change() -> impl Strategy<Value = Command> {
    let starts_at = prop::option::weighted(0.3, (8_000..10_000_i64).prop_map(time_at_s));
    let cancelled = prop_oneof![4 => Just(None), 2 => Just(Some(false)), 1 => Just(Some(true))];
    (any_showing_id(), starts_at, cancelled).prop_map(|(showing, starts_at, cancelled)| {
        let patch = ShowingPatch { starts_at, cancelled, ..ShowingPatch::default() };
        Command::ChangeShowing { showing, patch, only_if_unsold: false }
    })
}

fn any_schedule() -> impl Strategy<Value = Schedule> {
    let beacon = prop::option::weighted(0.1, Just(announced_beacon()));
    let times = (-10..20_i64, prop::option::weighted(0.1, 100..900_i64), 0..3_000_i64);
    (times, any_policy(), beacon, any_plan_with_seat_count(Just(6))).prop_map(
        |((opens_at, drains_at, closes_at), policy, beacon, plan)| {
            let name = PlanName::new("hall").unwrap();
            let mut mirrored = plan.clone();
            mirrored.seating.zones[0].rows[0].seats.reverse();
            let showing = |showing, starts_s| {
                halls::showing(ShowingId::new(showing).unwrap(), "Tonight", time_at_s(starts_s), name.clone())
            };
            Schedule {
                titles: Default::default(),
                title: "Tonight".to_owned(),
                opens_at: time_at_s(opens_at),
                drains_at: drains_at.map(time_at_s),
                closes_at: time_at_s(600 + closes_at),
                policy,
                beacon,
                plans: [(name.clone(), plan), (PlanName::new("mirrored").unwrap(), mirrored)].into(),
                showings: vec![showing("evening", 9_000), showing("matinee", 8_400)],
                start_offsets_s: Default::default(),
                seed_commitment: commitment(&DRAW_SEED),
                draw_key_id: "key-1".to_owned(),
                poster: None,
                halls: Default::default(),
                rehearsal: None,
            }
        },
    )
}

/// The beacon round published a minute after the start time.
fn announced_beacon() -> Beacon {
    Beacon { source: quicknet::SOURCE.to_owned(), round: BEACON_ROUND, round_at: time_at_s(60) }
}

/// Generates a beacon value whose round is the announced one plus an offset in the range `off`.
fn any_beacon_value(off: std::ops::Range<u64>) -> impl Strategy<Value = BeaconValue> {
    off.prop_map(|off| BeaconValue {
        source: quicknet::SOURCE.to_owned(),
        round: announced_beacon().round + off,
        randomness: serde_json::from_value(json!(BEACON_RANDOMNESS)).unwrap(),
        signature: BEACON_SIGNATURE.to_owned(),
    })
}

/// The time `seconds` after the start time.
pub(crate) fn time_at_s(seconds: i64) -> Timestamp {
    Timestamp(START_TIME.0 + seconds * 1_000)
}
