//! Tests of scheduling and rescheduling an opening, and of changing its plans, showings, policy and
//! announcement.

use usher_events::event::*;
use usher_events::plan::{Plan, Showing};
use usher_events::policy::Policy;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_testing::halls;

use super::fixtures::*;
use super::{CommandResult, Refusal, Scenario, at, given};
use crate::{Command, Schedule};

fn unscheduled_opening() -> Scenario {
    given([])
}

fn schedule_command(change: impl FnOnce(&mut Schedule)) -> Command {
    let mut request = schedule();
    change(&mut request);
    Command::Schedule(Box::new(request))
}

#[test]
fn scheduling_records_every_field_of_the_request() {
    unscheduled_opening().when(schedule_command(|_| {})).then(scheduled_event());
}

#[test]
fn commands_to_an_unscheduled_opening_are_refused() {
    for command in
        [Command::Pause, Command::join(ANN), hold(1, ANN, &["A1"]), confirm(1, 1, "p-1"), Command::AdmitNext]
    {
        unscheduled_opening().when(command).then_refused(Refusal::UnknownOpening);
    }
}

#[test]
fn a_beacon_round_between_open_and_close_is_accepted() {
    let request = Schedule { beacon: Some(beacon_at(3)), ..schedule() };
    match unscheduled_opening().when(Command::Schedule(Box::new(request))).then_accepted() {
        Event::OpeningScheduled(event) => assert_eq!(event.beacon, Some(beacon_at(3))),
        other => panic!("{other:?}"),
    }
}

#[test]
fn an_invalid_schedule_is_refused_with_the_field() {
    let refused = |field: &str, change: fn(&mut Schedule)| {
        unscheduled_opening().when(schedule_command(change)).then_invalid(field);
    };
    refused("title", |request| request.title = " ".to_owned());
    refused("title", |request| request.title = "x".repeat(2_001));
    refused("showings[0].venue", |request| request.showings[0].venue = Some("관".repeat(301)));
    refused("closes_at", |request| request.closes_at = OPENS_AT);
    refused("closes_at", |request| {
        request.opens_at = at(-9_000);
        request.closes_at = at(-8_000);
    });
    refused("drains_at", |request| request.drains_at = Some(OPENS_AT));
    refused("drains_at", |request| request.drains_at = Some(at(36_001)));
    refused("policy.capacity", |request| request.policy.capacity = 0);
    refused("beacon.source", |request| {
        request.beacon = Some(Beacon { source: "drand-default".to_owned(), ..beacon_at(60) });
    });
    refused("beacon.round", |request| request.beacon = Some(Beacon { round: 0, ..beacon_at(60) }));
    refused("beacon.round", |request| request.beacon = Some(Beacon { round: u64::MAX, ..beacon_at(60) }));
    refused("beacon.round_at", |request| {
        request.beacon = Some(Beacon { round_at: at(61), ..beacon_at(60) });
    });
    refused("beacon.round_at", |request| request.beacon = Some(beacon_at(0)));
    refused("beacon.round_at", |request| request.beacon = Some(beacon_at(36_000)));
    refused("plans.hall.zones[0].rows[0].seats[1].seat_guid", |request| {
        let plan = request.plans.get_mut(&plan_name("hall")).unwrap();
        let row = &mut plan.seating.zones[0].rows[0].seats;
        row[1] = row[0].clone();
    });
    refused("details.hall.blocked", |request| {
        let plan = request.plans.get_mut(&plan_name("hall")).unwrap();
        plan.details.blocked.insert(seats(&["Z9"]).remove(0), "gone".to_owned());
    });
    refused("showings[1].plan", |request| request.showings[1].plan = plan_name("roof"));
    refused("showings[1].showing", |request| request.showings[1].showing = showing_id(EVENING_SHOWING));
    refused("showings[0].title", |request| request.showings[0].title = String::new());
}

#[test]
fn an_opening_may_have_no_showings_and_open_immediately() {
    let command = schedule_command(|request| {
        request.plans.clear();
        request.showings.clear();
        request.opens_at = at(-3_600);
    });
    unscheduled_opening().when(command).then_accepted();
}

// --- rescheduling -----------------------------------------------------------

fn reschedule_to(opens_at: Option<Timestamp>, closes_at: Option<Timestamp>) -> Command {
    Command::Reschedule {
        titles: Default::default(),
        title: None,
        opens_at,
        drains_at: None,
        closes_at,
        poster: None,
    }
}

fn unchanged_reschedule_event(now: Timestamp) -> OpeningRescheduled {
    let Schedule { title, opens_at, drains_at, closes_at, .. } = schedule();
    OpeningRescheduled {
        titles: Default::default(),
        at: now,
        title,
        opens_at,
        drains_at,
        closes_at,
        poster: None,
    }
}

#[test]
fn rescheduling_keeps_omitted_fields() {
    let lobby = given([scheduled_event()]);
    let event = OpeningRescheduled { opens_at: at(60), ..unchanged_reschedule_event(at(-3_600)) };
    lobby.when(reschedule_to(Some(at(60)), None)).then(event);
    let title = Some("Second night".to_owned());
    let command = Command::Reschedule {
        titles: Default::default(),
        title,
        opens_at: None,
        drains_at: Some(Some(at(50))),
        closes_at: None,
        poster: None,
    };
    let event = OpeningRescheduled {
        title: "Second night".to_owned(),
        drains_at: Some(at(50)),
        ..unchanged_reschedule_event(at(-3_600))
    };
    lobby.when(command).then(event.clone());
    let drains = lobby.and(event.into());
    let command = Command::Reschedule {
        titles: Default::default(),
        title: None,
        opens_at: None,
        drains_at: Some(None),
        closes_at: None,
        poster: None,
    };
    let Event::OpeningRescheduled(without) = drains.when(command).then_accepted() else {
        panic!("expected `OpeningRescheduled`");
    };
    assert_eq!(without.drains_at, None);
}

#[test]
fn rescheduling_to_the_same_times_is_a_no_op() {
    given([scheduled_event()]).when(reschedule_to(Some(OPENS_AT), None)).then_already_applied();
}

#[test]
fn the_time_of_opening_is_fixed_once_the_lobby_is_closed() {
    let drawing = given([scheduled_event(), lobby_closed_event(&[])]);
    drawing.when(reschedule_to(Some(at(60)), None)).then_refused(Refusal::LobbyClosed);
    drawing.when(reschedule_to(Some(OPENS_AT), Some(at(40_000)))).then_accepted();
}

#[test]
fn rescheduling_to_invalid_times_is_refused() {
    given([scheduled_event()]).when(reschedule_to(None, Some(at(-60)))).then_invalid("closes_at");
    given(open_events()).at(at(500)).when(reschedule_to(None, Some(at(400)))).then_invalid("closes_at");
    let waiting = given([scheduled_event_from(Schedule { beacon: Some(beacon_at(60)), ..schedule() })]);
    waiting.when(reschedule_to(Some(at(60)), None)).then_invalid("opens_at");
    waiting.when(reschedule_to(None, Some(at(60)))).then_invalid("closes_at");
    waiting.when(reschedule_to(Some(at(59)), Some(at(61)))).then_accepted();
}

#[test]
fn a_rescheduled_lobby_closes_at_the_new_time() {
    let later = OpeningRescheduled { opens_at: at(60), ..unchanged_reschedule_event(at(-60)) };
    let lobby = given([scheduled_event(), later.into()]);
    assert_eq!(lobby.opening.next_due(lobby.now), Some(at(60)));
}

// --- plans and showings -----------------------------------------------------

#[test]
fn plans_and_showings_are_added_while_open_and_their_seats_are_sold() {
    let mut inside = given(ann_inside());
    let (name, plan) = (plan_name("roof"), hall_plan());
    inside.when(Command::AddPlan { name: name.clone(), plan: Box::new(plan.clone()) }).then(PlanAdded {
        at: at(1),
        name: name.clone(),
        plan: plan.clone(),
    });
    inside.execute(Command::AddPlan { name: name.clone(), plan: Box::new(plan) });
    let showing = Showing { plan: name, ..showing("midnight") };
    inside
        .when(Command::AddShowing { showing: showing.clone(), start_offset_s: 0 })
        .then(ShowingAdded { at: at(1), showing: showing.clone() });
    inside.execute(Command::AddShowing { showing, start_offset_s: 0 });
    let showing = showing_id("midnight");
    inside
        .when(Command::Hold {
            hold: hold_id(1),
            ticket: ANN,
            showing,
            seats: seats(&["A1"]),
            wheelchair: false,
            ticket_types: Default::default(),
        })
        .then_accepted();
    inside.when(Command::Pause).then_accepted();
}

#[test]
fn reusing_a_plan_name_or_showing_id_for_other_content_is_refused() {
    let mut open = given(open_events());
    let add = || Command::AddPlan { name: plan_name("roof"), plan: Box::new(hall_plan()) };
    open.execute(add());
    open.when(add()).then_repeated();
    let Command::AddPlan { name, mut plan } = add() else { panic!("expected `Command::AddPlan`") };
    plan.seating.name = "Another".to_owned();
    open.when(Command::AddPlan { name, plan }).then_refused(Refusal::IdReused);
    let other = Showing { title: "Another".to_owned(), ..showing(EVENING_SHOWING) };
    open.when(Command::AddShowing { showing: other, start_offset_s: 0 }).then_refused(Refusal::IdReused);
}

#[test]
fn an_invalid_plan_or_showing_is_refused() {
    let open = given(open_events());
    let mut plan = hall_plan();
    plan.seating.zones.clear();
    open.when(Command::AddPlan { name: plan_name("roof"), plan: Box::new(plan) })
        .then_invalid("seating.zones");
    let nowhere = Showing { plan: plan_name("roof"), ..showing("midnight") };
    open.when(Command::AddShowing { showing: nowhere, start_offset_s: 0 }).then_refused(Refusal::UnknownPlan);
    for (named, is_known) in [("Asia/Seoul", true), ("Mars/Olympus", false), ("KST", false), ("", false)] {
        let there = Showing { time_zone: Some(named.to_owned()), ..showing("midnight") };
        let outcome = open.when(Command::AddShowing { showing: there, start_offset_s: 0 });
        if is_known { drop(outcome.then_accepted()) } else { outcome.then_invalid("time_zone") }
    }
    let untitled = Showing { title: String::new(), ..showing("midnight") };
    open.when(Command::AddShowing { showing: untitled, start_offset_s: 0 }).then_invalid("title");
}

/// A plan with `seats` seats in one row.
fn plan_with_seat_count(seats: usize) -> Plan {
    halls::one_row_plan(&halls::numbered("", 0..seats))
}

/// Schedules `halls` halls of `seats` seats with one showing each, plus `more` showings in the first hall.
fn schedule_with_halls(halls: usize, seats: usize, more: usize) -> Command {
    let (plan, name) = (plan_with_seat_count(seats), |i: usize| plan_name(&format!("hall-{i}")));
    schedule_command(|request| {
        request.plans = (0..halls).map(|i| (name(i), plan.clone())).collect();
        let shown = (0..halls).chain(std::iter::repeat_n(0, more)).zip(0..);
        let shown = shown.map(|(hall, i)| Showing {
            plan: name(hall),
            starts_at: at(86_400 * (1 + i)),
            ..showing(&format!("night-{i}"))
        });
        request.showings = shown.collect();
    })
}

#[track_caller]
fn assert_over_limit(given: &Scenario, command: Command, field: &str, problem: &str) {
    let way_out = "; put the rest into another opening";
    let problem = format!("the opening would have {problem}{way_out}");
    given.when(command).then_refused(Refusal::Invalid { field: field.to_owned(), problem });
}

#[test]
fn a_cinema_chain_and_a_stadium_season_fit_within_the_limits() {
    // A cinema chain with many different halls, and a season in a stadium.
    unscheduled_opening().when(schedule_with_halls(1_300, 200, 3_700)).then_accepted();
    unscheduled_opening().when(schedule_with_halls(1, 60_000, 80)).then_accepted();
}

#[test]
fn an_oversized_opening_is_refused_with_the_limit_and_a_remedy() {
    let refused =
        |command, field, problem| assert_over_limit(&unscheduled_opening(), command, field, problem);
    refused(schedule_with_halls(5_001, 1, 0), "plans", "5001 plans, but the limit is 5000");
    refused(schedule_with_halls(1, 1, 5_000), "showings", "5001 showings, but the limit is 5000");
    refused(
        schedule_with_halls(6, 90_000, 0),
        "plans",
        "540000 seats in all its plans, but the limit is 500000",
    );
    let problem = "10100000 seats in all its showings, but the limit is 10000000";
    refused(schedule_with_halls(1, 100_000, 100), "showings", problem);
}

#[test]
fn size_limits_include_existing_plans_and_showings() {
    let add_plan = |plan| Command::AddPlan { name: plan_name("roof"), plan: Box::new(plan) };
    let midnight = |plan| Command::AddShowing {
        showing: Showing { plan: plan_name(plan), ..showing("midnight") },
        start_offset_s: 0,
    };
    let scheduled = |command| {
        let mut given = unscheduled_opening();
        given.execute(command);
        given
    };
    let many = scheduled(schedule_with_halls(5_000, 1, 0));
    assert_over_limit(&many, add_plan(plan_with_seat_count(1)), "plan", "5001 plans, but the limit is 5000");
    assert_over_limit(&many, midnight("hall-0"), "showing", "5001 showings, but the limit is 5000");
    let large = scheduled(schedule_with_halls(5, 90_000, 106));
    large.when(add_plan(plan_with_seat_count(50_000))).then_accepted();
    let problem = "500001 seats in all its plans, but the limit is 500000";
    assert_over_limit(&large, add_plan(plan_with_seat_count(50_001)), "plan", problem);
    let problem = "10080000 seats in all its showings, but the limit is 10000000";
    assert_over_limit(&large, midnight("hall-0"), "showing", problem);
}

#[test]
fn an_existing_opening_over_the_size_limits_still_works() {
    let mut open = given(open_events());
    for i in 0..5_100 {
        let name = plan_name(&format!("hall-{i}"));
        open.apply_event(PlanAdded { at: at(1), name: name.clone(), plan: hall_plan() }.into());
        open.apply_event(
            ShowingAdded { at: at(1), showing: Showing { plan: name, ..showing(&format!("night-{i}")) } }
                .into(),
        );
    }
    open.when(Command::SetMessage { message: Some("Welcome".to_owned()) }).then_accepted();
    let last = Command::AddShowing {
        showing: Showing { plan: plan_name("hall-5099"), ..showing("night-5099") },
        start_offset_s: 0,
    };
    let CommandResult::Showing { seats, .. } = open.command_result(&last) else {
        panic!("expected `CommandResult::Showing`")
    };
    assert_eq!(seats, hall_plan().seating.seats().count());
}

// --- the policy and the message ---------------------------------------------

#[test]
fn a_policy_change_records_the_whole_policy_and_the_changed_fields() {
    let changed = PolicyChanged {
        at: at(0),
        policy: Policy { capacity: 9, ..policy() },
        changed: vec!["capacity".to_owned()],
    };
    let patch = serde_json::json!({"capacity": 9, "max_seats": policy().max_seats});
    given(open_events()).when(change_policy(patch)).then(changed);
}

#[test]
fn null_in_a_policy_patch_restores_the_default() {
    let limited = Policy { admissions_per_minute: Some(60), ..policy() };
    let patch = serde_json::json!({"admissions_per_minute": null, "capacity": null});
    let changed = vec!["admissions_per_minute".to_owned(), "capacity".to_owned()];
    let changed = PolicyChanged { at: at(0), policy: Policy::default(), changed };
    given(open_events_with_policy(limited)).when(change_policy(patch)).then(changed);
}

#[test]
fn an_invalid_policy_patch_is_refused() {
    let open = given(open_events());
    open.when(change_policy(serde_json::json!({"capacity": 0}))).then_invalid("policy.capacity");
    open.when(change_policy(serde_json::json!({"capacity": "many"}))).then_invalid("policy");
    open.when(change_policy(serde_json::json!({"capacitee": 3}))).then_invalid("policy");
    open.when(change_policy(serde_json::json!([1]))).then_invalid("policy");
}

#[test]
fn policy_values_outside_their_range_are_refused() {
    let open = given(open_events());
    for (field, min, max) in [
        ("capacity", 1_u64, 1_000_000_u64),
        ("admissions_per_minute", 1, 1_000_000),
        ("enter_within_s", 5, 3_600),
        ("stay_for_s", 10, 86_400),
        ("hold_for_s", 5, 86_400),
        ("max_extensions", 0, 10),
        ("max_seats", 1, 100),
        ("late_payment_grace_s", 0, 604_800),
        ("away_after_s", 10, 86_400),
        ("misses", 0, 100),
        ("max_tickets", 1, 15_000_000),
    ] {
        let set_field = |value: u64| open.when(change_policy(serde_json::json!({ field: value })));
        set_field(min).decision.unwrap();
        set_field(max).decision.unwrap();
        set_field(max + 1).then_invalid(&format!("policy.{field}"));
        if min > 0 {
            set_field(min - 1).then_invalid(&format!("policy.{field}"));
        }
    }
}

#[test]
fn a_policy_patch_that_changes_nothing_is_a_no_op() {
    given(open_events()).when(change_policy(serde_json::json!({"capacity": 2}))).then_already_applied();
}

#[test]
fn the_announcement_can_be_set_and_cleared() {
    let set_message = |message: Option<&str>| Command::SetMessage { message: message.map(str::to_owned) };
    let message = Some("Back in five minutes".to_owned());
    let open = given(open_events());
    let event = MessageChanged { at: at(0), message: message.clone() };
    open.when(set_message(Some("Back in five minutes"))).then(event.clone());
    open.when(set_message(None)).then_already_applied();
    open.when(set_message(Some(""))).then_invalid("message");
    let speaking = open.and(event.into());
    speaking.when(set_message(None)).then(MessageChanged { at: at(0), message: None });
    let CommandResult::Opening { message: shown, .. } = speaking.command_result(&set_message(None)) else {
        panic!("expected `CommandResult::Opening`");
    };
    assert_eq!(shown, message);
}

#[test]
fn a_closed_opening_refuses_setup_changes_except_for_its_message() {
    let over = given(open_events()).and(closed_event(at(1)));
    let refusal = || Refusal::WrongState { state: OpeningState::Closed };
    over.when(reschedule_to(None, Some(at(90_000)))).then_refused(refusal());
    over.when(change_policy(serde_json::json!({"capacity": 9}))).then_refused(refusal());
    let plan = Box::new(hall_plan());
    over.when(Command::AddPlan { name: plan_name("roof"), plan }).then_refused(refusal());
    over.when(Command::AddShowing { showing: showing("midnight"), start_offset_s: 0 })
        .then_refused(refusal());
    over.when(Command::SetMessage { message: Some("Thank you".to_owned()) }).then_accepted();
}

#[test]
fn a_title_in_too_many_languages_is_refused_with_the_limit_and_a_remedy() {
    let titles = ('a'..='u').map(|letter| (format!("a{letter}"), "Dune".to_owned())).collect();
    unscheduled_opening().when(schedule_command(|request| request.titles = titles)).then_refused(
        Refusal::invalid("titles", "21 languages, but the limit is 20; remove some translations"),
    );
}
