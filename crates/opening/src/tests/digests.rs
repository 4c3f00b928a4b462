//! The digests of the commands whose ids are stored.
//!
//! A retry is recognised by the digest in the log, which an earlier release may have written. If a digest changed, the
//! retry would be refused for reusing its id. So a line of `digests.txt` never changes: skip a new field while it has
//! its default, and add lines for a new command.

use std::collections::BTreeMap;

use serde_json::json;
use usher_events::event::Event;
use usher_events::ids::{CheckInId, PaymentId};
use usher_events::plan::{Money, Showing, Titles};
use uuid::Uuid;

use super::fixtures::*;
use super::{at, opening_id};
use crate::{
    Arrival, BestSeatsRequest, Command, Relaxation, Schedule, ShowingBatch, ShowingChange, ShowingPatch,
};

const PINNED: &str = include_str!("digests.txt");

/// Events whose policies, plans and showings use the fields of every version.
const EVENT_FIXTURES: [&str; 11] = [
    include_str!("../../../../events/fixtures/v1/OpeningScheduled.bare.json"),
    include_str!("../../../../events/fixtures/v1/OpeningScheduled.json"),
    include_str!("../../../../events/fixtures/v2/OpeningScheduled.json"),
    include_str!("../../../../events/fixtures/v3/OpeningScheduled.json"),
    include_str!("../../../../events/fixtures/v4/OpeningScheduled.json"),
    include_str!("../../../../events/fixtures/v5/OpeningScheduled.json"),
    include_str!("../../../../events/fixtures/v1/PlanAdded.json"),
    include_str!("../../../../events/fixtures/v4/PlanAdded.json"),
    include_str!("../../../../events/fixtures/v1/ShowingAdded.json"),
    include_str!("../../../../events/fixtures/v3/ShowingAdded.json"),
    include_str!("../../../../events/fixtures/v3/ShowingAdded.external-id.json"),
];

pub(super) fn is_pinned(command: &Command) -> bool {
    PINNED.lines().any(|line| line.split(' ').next() == Some(command.name()))
}

fn won(amount: u64) -> Money {
    serde_json::from_value(json!({"amount": amount, "currency": "KRW"})).unwrap()
}

fn command_behind(fixture: &str) -> Command {
    match serde_json::from_str(fixture).unwrap() {
        Event::OpeningScheduled(event) => Command::Schedule(Box::new(Schedule {
            title: event.title,
            titles: event.titles,
            poster: event.poster,
            opens_at: event.opens_at,
            drains_at: event.drains_at,
            closes_at: event.closes_at,
            policy: event.policy,
            beacon: event.beacon,
            plans: event.plans,
            showings: event.showings,
            start_offsets_s: [(showing_id(EVENING_SHOWING), 9 * 3_600)].into(),
            seed_commitment: event.seed_commitment,
            draw_key_id: event.draw_key_id,
            halls: Default::default(),
            rehearsal: None,
        })),
        Event::PlanAdded(event) => Command::AddPlan { name: event.name, plan: event.plan.into() },
        Event::ShowingAdded(event) => {
            Command::AddShowing { showing: event.showing, start_offset_s: 9 * 3_600 }
        }
        other => panic!("no command for {other:?}"),
    }
}

/// Each command without and with its optional fields.
fn staff_commands() -> Vec<Command> {
    let text = |text: &str| Some(text.to_owned());
    let titles: Titles = serde_json::from_value(json!({"ko": "시사회"})).unwrap();
    let showing = || showing_id(EVENING_SHOWING);
    let patch = ShowingPatch {
        title: text("Gala"),
        titles: Some(titles.clone()),
        starts_at: Some(at(1)),
        start_offset_s: 9 * 3_600,
        time_zone: Some(text("Asia/Seoul")),
        cancelled: Some(true),
        plan: Some(plan_name("hall")),
        ends_at: Some(Some(at(2))),
        venue: Some(text("Jeju")),
        region: Some(None),
        external_id: Some(text("0013")),
        prices: Some(serde_json::from_value(json!({"category_prices": {"Prime": won(9_000)}})).unwrap()),
        ..ShowingPatch::default()
    };

    vec![
        Command::Reschedule {
            title: None,
            titles: None,
            poster: None,
            opens_at: None,
            drains_at: None,
            closes_at: None,
        },
        Command::Reschedule {
            title: text("Gala"),
            titles: Some(titles),
            poster: Some(text("https://example.com/poster.jpg")),
            opens_at: Some(at(1)),
            drains_at: Some(Some(at(2))),
            closes_at: Some(at(3)),
        },
        Command::ChangeShowing { showing: showing(), patch: ShowingPatch::default(), only_if_unsold: false },
        Command::ChangeShowing { showing: showing(), patch, only_if_unsold: false },
        Command::BlockSeats { showing: showing(), seats: seats(&["A1"]), reason: "broken".to_owned() },
        Command::UnblockSeats { showing: showing(), seats: seats(&["A1"]) },
        change_policy(json!({"capacity": 3, "admissions_per_minute": null})),
        Command::SetMessage { message: None },
        Command::SetMessage { message: text("Back soon") },
        Command::ChangeGate { bypass: Some(true), rollover: None },
        Command::Pause,
        Command::Resume,
        Command::Drain,
        Command::Close,
        admit_manually_command(1, 50),
        Command::StartPhase,
        Command::DrainOnTime,
        Command::CloseOnTime,
    ]
}

fn hold_commands() -> Vec<Command> {
    let id = hold_id(1);
    let showing = || showing_id(EVENING_SHOWING);
    let youth = || BTreeMap::from([(seats(&["A1"]).remove(0), "Youth".to_owned())]);
    let any_two =
        BestSeatsRequest { count: 2, category: None, relax: Relaxation::Nothing, wheelchair: false };
    let category = Some("Prime".to_owned());
    let one_prime = BestSeatsRequest { count: 1, category, relax: Relaxation::Split, wheelchair: true };
    let best = |best, ticket_types| Command::HoldBest {
        hold: id,
        ticket: ANN,
        showing: showing(),
        best,
        ticket_types,
    };
    let start_payment =
        |pay_by| Command::StartPayment { hold: id, payment: PaymentId(Uuid::from_u128(7)), pay_by };

    vec![
        hold(1, ANN, &["A1", "A2"]),
        Command::Hold {
            hold: id,
            ticket: ANN,
            showing: showing(),
            seats: seats(&["A1"]),
            wheelchair: true,
            ticket_types: youth(),
        },
        best(any_two, Vec::new()),
        best(one_prime, vec!["Youth".to_owned()]),
        swap(1, ANN, &["A1", "A2"]),
        Command::Swap {
            hold: id,
            ticket: ANN,
            seats: seats(&["A1"]),
            wheelchair: true,
            ticket_types: youth(),
        },
        extend(1, ANN, 1),
        start_payment(None),
        start_payment(Some(at(600))),
    ]
}

fn booking_commands() -> Vec<Command> {
    let booking = booking_id(1);
    let seat = || seats(&["A1"]).remove(0);
    let check_in = CheckInId(Uuid::from_u128(9));
    let arrival = |showing, seats| Arrival {
        reference: "K7M-4QXA".to_owned(),
        showing,
        door: "North".to_owned(),
        seats,
        entered_at: None,
        refuses_unpaid: false,
    };

    vec![
        confirm(1, 1, "card"),
        Command::Confirm {
            booking,
            hold: hold_id(1),
            payment_reference: payment("card"),
            seats: Some(vec![seat()]),
            paid: [(seat(), won(9_000))].into(),
        },
        Command::RecordPayment { booking, amount: won(9_000) },
        cancel(1),
        cancel_seat(1, "A1"),
        Command::CancelAndBlock { booking, seat: None, reason: "broken".to_owned() },
        Command::CancelAndBlock { booking, seat: Some(seat()), reason: "broken".to_owned() },
        Command::Move { booking, seats: vec![seat()], block: None, block_seats: Vec::new() },
        Command::Move {
            booking,
            seats: vec![seat()],
            block: Some("broken".to_owned()),
            block_seats: Vec::new(),
        },
        Command::CheckIn { check_in, arrival: arrival(None, Vec::new()) },
        Command::CheckIn { check_in, arrival: arrival(Some(showing_id(EVENING_SHOWING)), vec![seat()]) },
        Command::UndoCheckIn { check_in },
        Command::ReplaceCode { booking },
        Command::CallOff { booking },
    ]
}

fn hall_commands() -> Vec<Command> {
    let stated = include_str!("../../../../events/fixtures/v1/HallFactsStated.json");
    let facts = serde_json::from_str::<Event>(stated).unwrap().hall_facts().unwrap().clone();
    let patch = ShowingPatch { shares_hall: Some(true), sale_ended: Some(true), ..ShowingPatch::default() };
    let change = vec![ShowingChange { showing: showing_id(EVENING_SHOWING), patch, only_if_unsold: true }];
    let add = vec![Showing { starts_at: at(1), ..showing("late") }];

    vec![
        Command::ChangeShowings(Box::new(ShowingBatch { add, change, ..ShowingBatch::default() })),
        Command::InheritNames { names: facts.names.clone() },
        Command::InheritSeats { facts: Box::new(facts.clone()) },
        Command::StateHallFacts { facts: Box::new(facts) },
        Command::ServiceSeats { step: 1 },
    ]
}

#[test]
fn stored_commands_keep_their_released_digests() {
    let commands = [
        EVENT_FIXTURES.map(command_behind).to_vec(),
        staff_commands(),
        hold_commands(),
        booking_commands(),
        super::exchanges::sample_commands(),
        hall_commands(),
    ];
    let line = |command: &Command| format!("{} {}\n", command.name(), command.digest(&opening_id()));

    let digests: String = commands.iter().flatten().map(line).collect();
    assert!(digests == PINNED, "the digests differ from `digests.txt`; they are now:\n{digests}");
}
