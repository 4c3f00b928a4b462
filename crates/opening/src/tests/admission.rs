//! Automatic, manual and missed admissions.

use usher_events::event::*;
use usher_events::ids::Ticket;
use usher_events::policy::Policy;
use usher_events::states::OpeningState;

use super::fixtures::*;
use super::{CommandResult, Refusal, at, at_ms, given};
use crate::{Command, MAX_MEMBERS};

fn admit_next_command() -> Command {
    Command::AdmitNext
}

#[test]
fn the_smallest_present_numbers_are_admitted_up_to_the_capacity() {
    given(four_queued())
        .at(at(1))
        .when(admit_next_command())
        .then(admitted_event(at(1), &[(ANN, 1), (BEN, 2)]));
}

#[test]
fn an_away_visitor_is_skipped_and_keeps_their_place() {
    let queue = given(four_queued()).and(went_away_event(at(1), &[ANN]));
    queue.when(admit_next_command()).then(admitted_event(at(1), &[(BEN, 2), (CAT, 3)]));
    let back = queue.and(admitted_event(at(2), &[(BEN, 2)])).and(returned_event(at(3), &[ANN]));
    let next = VisitorsAdmitted {
        serving_number: 2,
        ..expect_visitors_admitted(admitted_event(at(3), &[(ANN, 1)]))
    };
    back.when(admit_next_command()).then(next);
}

fn expect_visitors_admitted(event: Event) -> VisitorsAdmitted {
    match event {
        Event::VisitorsAdmitted(event) => event,
        other => panic!("expected `VisitorsAdmitted`, got {other:?}"),
    }
}

#[test]
fn admitted_and_inside_visitors_both_count_against_capacity() {
    let one_free = given(ann_inside()).at(at(2));
    one_free.when(admit_next_command()).then(admitted_event(at(2), &[(BEN, 2)]));
    let full = one_free.and(admitted_event(at(2), &[(BEN, 2)])).at(at(3));
    full.when(admit_next_command()).then_refused(Refusal::NotDue);
    let left_one = full.and(left_event(at(3), BEN));
    left_one.when(admit_next_command()).then(admitted_event(at(3), &[(CAT, 3)]));
}

#[test]
fn lowering_capacity_stops_admissions_but_ends_no_visit() {
    let policy = Policy { capacity: 1, ..policy() };
    let smaller =
        given(ann_and_ben_inside()).and(PolicyChanged { at: at(2), policy, changed: Vec::new() }.into());
    smaller.when(admit_next_command()).then_refused(Refusal::NotDue);
    let one_less = smaller.and(left_event(at(3), ANN));
    one_less.when(admit_next_command()).then_refused(Refusal::NotDue);
    one_less.and(left_event(at(4), BEN)).when(admit_next_command()).then(admitted_event(at(4), &[(CAT, 3)]));
}

#[test]
fn admitting_more_than_4096_visitors_takes_several_events() {
    let mut crowd = given(open_events_with_policy(Policy { capacity: 10_000, ..policy() }));
    for number in 1..=5_000 {
        crowd.apply_event(joined_event(visitor_ticket(number), number));
    }
    let sizes = |events: Vec<Event>| -> Vec<usize> {
        events.into_iter().map(|event| expect_visitors_admitted(event).admitted.len()).collect()
    };
    let first = sizes(crowd.run_due_timers());
    assert_eq!(first, [MAX_MEMBERS]);
    let mut later = crowd.at(at_ms(100));
    assert_eq!(sizes(later.run_due_timers()), [5_000 - MAX_MEMBERS]);
}

#[test]
fn nobody_is_admitted_while_the_opening_is_not_open() {
    let queue = || given(four_queued());
    queue().and(paused_event(at(1))).when(admit_next_command()).then_refused(Refusal::NotDue);
    queue().and(closed_event(at(1))).when(admit_next_command()).then_refused(Refusal::NotDue);
    let drawing = given([scheduled_event(), lobby_closed_event(&[]), joined_event(ANN, 1)]);
    drawing.when(admit_next_command()).then_refused(Refusal::NotDue);
}

#[test]
fn queued_visitors_are_still_admitted_while_draining() {
    let draining = given(four_queued()).and(drained_event(at(1)));
    draining.when(admit_next_command()).then(admitted_event(at(1), &[(ANN, 1), (BEN, 2)]));
}

#[test]
fn the_only_waiting_visitor_is_admitted_immediately() {
    let queue = given(open_events()).and(joined_event(ANN, 1)).at(at_ms(5));
    assert!(queue.opening.due(at_ms(5)).is_some());
}

// --- manual admissions ---

fn manual_admission_event(
    now: usher_events::time::Timestamp,
    visitors: &[(Ticket, u32)],
) -> VisitorsAdmitted {
    let next_admission_at = at(0);
    VisitorsAdmitted {
        admission: Some(admission_id(1)),
        next_admission_at,
        ..expect_visitors_admitted(admitted_event(now, visitors))
    }
}

#[test]
fn manual_admission_is_limited_by_capacity_and_by_waiting_visitors() {
    let queue = given(four_queued_with(Policy { capacity: 3, ..policy() })).at(at(1));
    queue.when(admit_manually_command(1, 1)).then(manual_admission_event(at(1), &[(ANN, 1)]));
    queue
        .when(admit_manually_command(1, 9))
        .then(manual_admission_event(at(1), &[(ANN, 1), (BEN, 2), (CAT, 3)]));
    let short = given(open_events()).and(joined_event(ANN, 1));
    short.when(admit_manually_command(1, 2)).then(manual_admission_event(at(0), &[(ANN, 1)]));
}

#[test]
fn manual_admission_ignores_pause_and_rate_and_does_not_consume_the_rate() {
    let slow = Policy { admissions_per_minute: Some(1), ..policy() };
    let queue = given(four_queued_with(slow)).and(paused_event(at(1)));
    queue.when(admit_manually_command(1, 2)).then(manual_admission_event(at(1), &[(ANN, 1), (BEN, 2)]));
}

#[test]
fn manual_admission_is_refused_if_nobody_can_be_admitted() {
    let full = given(ann_and_ben_inside());
    full.when(admit_manually_command(1, 1))
        .then_refused(Refusal::NothingToAdmit { free_slots: 0, present: 2 });
    let nobody = given(open_events());
    nobody
        .when(admit_manually_command(1, 1))
        .then_refused(Refusal::NothingToAdmit { free_slots: 2, present: 0 });
}

#[test]
fn manual_admission_needs_a_count_of_1_to_4096_and_an_open_opening() {
    let queue = given(four_queued());
    queue.when(admit_manually_command(1, 0)).then_invalid("count");
    queue.when(admit_manually_command(1, 4_097)).then_invalid("count");
    queue.when(admit_manually_command(1, 4_096)).then_accepted();
    let refusal = Refusal::WrongState { state: OpeningState::Closed };
    queue.and(closed_event(at(1))).when(admit_manually_command(1, 1)).then_refused(refusal);
    let refusal = Refusal::WrongState { state: OpeningState::Scheduled };
    given([scheduled_event(), joined_lobby_event(ANN)])
        .when(admit_manually_command(1, 1))
        .then_refused(refusal);
}

#[test]
fn retrying_a_manual_admission_admits_nobody_else() {
    let mut queue = given(four_queued()).at(at(1));
    queue.execute(admit_manually_command(1, 1));
    queue.when(admit_manually_command(1, 1)).then_repeated();
    let resource = CommandResult::Admission { admission: admission_id(1), count: 1, serving_number: 1 };
    assert_eq!(queue.command_result(&admit_manually_command(1, 1)), resource);
    queue.when(admit_manually_command(1, 2)).then_refused(Refusal::IdReused);
}

// --- missed admissions ---

fn expire_admissions_command() -> Command {
    Command::ExpireAdmissions
}

#[test]
fn an_expired_admission_marks_the_visitor_away_and_admits_the_next() {
    let mut queue =
        given(four_queued()).and(admitted_event(at(1), &[(ANN, 1), (BEN, 2)])).and(entered_event(BEN, at(2)));
    queue.now = super::just_before(at(121));
    queue.when(expire_admissions_command()).then_refused(Refusal::NotDue);
    assert_eq!(queue.run_due_timers(), []);
    queue.now = at(121);
    let missed = AdmissionsExpired { at: at(121), away: vec![ANN], spent: vec![] };
    assert_eq!(queue.run_due_timers(), [missed.into(), admitted_event(at(121), &[(CAT, 3)])]);
    assert_eq!(queue.state_and_number(ANN), (TicketState::Away, Some(1)));
}

#[test]
fn missing_more_admissions_than_allowed_spends_the_ticket() {
    let missed_once = |now| {
        let missed = AdmissionsExpired { at: now, away: vec![ANN], spent: vec![] };
        let queue = given(four_queued()).and(admitted_event(at(1), &[(ANN, 1)])).and(missed.into());
        queue.and(returned_event(now, &[ANN])).and(admitted_event(now, &[(ANN, 1)]))
    };
    let spent = AdmissionsExpired { at: at(241), away: vec![], spent: vec![ANN] };
    missed_once(at(121)).at(at(241)).when(expire_admissions_command()).then(spent.clone());
    let lenient =
        PolicyChanged { at: at(122), policy: Policy { misses: 2, ..policy() }, changed: Vec::new() };
    let again = AdmissionsExpired { at: at(241), away: vec![ANN], spent: vec![] };
    missed_once(at(121)).and(lenient.into()).at(at(241)).when(expire_admissions_command()).then(again);
    let spent = missed_once(at(121)).and(spent.into());
    spent.when(Command::Return { indexes: vec![0] }).then_refused(Refusal::NotDue);
}

#[test]
fn with_zero_misses_allowed_the_first_miss_spends_the_ticket() {
    let strict = four_queued_with(Policy { misses: 0, ..policy() });
    let queue = given(strict).and(admitted_event(at(1), &[(ANN, 1)])).at(at(121));
    queue.when(expire_admissions_command()).then(AdmissionsExpired {
        at: at(121),
        away: vec![],
        spent: vec![ANN],
    });
}

#[test]
fn a_policy_change_does_not_move_existing_admission_deadlines() {
    let policy = Policy { enter_within_s: 10, ..policy() };
    let queue = given(four_queued()).and(admitted_event(at(1), &[(ANN, 1)]));
    let mut queue = queue.and(PolicyChanged { at: at(2), policy, changed: Vec::new() }.into()).at(at(60));
    queue.run_due_timers();
    assert_eq!(queue.state_and_number(ANN).0, TicketState::Admitted);
}

#[test]
fn during_a_rollover_only_manual_admissions_are_made() {
    let flags = |bypass, rollover| GateChanged { at: at(0), bypass, rollover };
    let bypassed = given(four_queued()).and(flags(true, false).into());
    bypassed.when(Command::ChangeGate { bypass: None, rollover: Some(true) }).then(flags(true, true));
    let replacing = bypassed.and(flags(true, true).into());
    replacing.when(Command::AdmitNext).then_refused(Refusal::NotDue);
    replacing.when(admit_manually_command(1, 1)).then_accepted();
    replacing.and(flags(true, false).into()).when(Command::AdmitNext).then_accepted();
}
