//! Tests of the rule checker, with event sequences that obey the rules or violate one.
//!
//! The events have placeholder fields, so violations of the catch-all `Rule::Events` are ignored.
//! `tests/mutants` covers those.

use serde_json::json;
use usher_events::draw::{commitment, drawn_order, merkle_root};
use usher_events::event::*;
use usher_events::ids::{Hash, OpeningId, Ticket};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use super::{AuditTotals, RecordedEvent, Rule, RuleChecker, Violation, ViolationKind};

mod seats;
mod showings;

const NOW: Timestamp = Timestamp(1_800_000_000_000);
const ANN: Ticket = Ticket([1; 32]);
const BEN: Ticket = Ticket([2; 32]);
const CAT: Ticket = Ticket([3; 32]);
const SEED: Hash = Hash([9; 32]);

/// Passes one event at `offset` to the rule checker.
fn check_event(checker: &mut RuleChecker, offset: u64, opening: &str, event: &Event) {
    let opening = OpeningId::new(opening).unwrap();
    let actor = if matches!(event, Event::PolicyChanged(_)) { "operator:kim" } else { "timer:test" };
    checker.check_event(RecordedEvent { partition: 0, offset, opening: &opening, actor, event });
}

/// Returns a rule checker that has checked `events`, after an event that schedules an opening with one row of
/// seats.
fn checker_after(events: impl IntoIterator<Item = Event>) -> RuleChecker {
    let mut checker = RuleChecker::default();
    check_event(&mut checker, 0, "concert", &scheduled_event());
    for (offset, event) in (1..).zip(events) {
        check_event(&mut checker, offset, "concert", &event);
    }
    checker
}

fn scheduled_event() -> Event {
    let seats: Vec<_> = (1..=9).map(|seat| json!({"seat_guid": format!("G{seat}")})).collect();
    let hall = json!({"seating": {"name": "Hall", "zones": [{"rows": [{"seats": seats}]}]}, "details": {"blocked": {"G9": "camera"}}});
    let showing = json!({"showing": "evening", "title": "Evening", "starts_at": NOW.0, "plan": "hall"});
    let event = json!({"at": NOW.0, "title": "Concert", "opens_at": NOW.0, "drains_at": null, "closes_at": NOW.0,
        "policy": {}, "seed_commitment": commitment(&SEED), "draw_key_id": "a", "beacon": null,
        "plans": {"hall": hall}, "showings": [showing]});
    Event::OpeningScheduled(serde_json::from_value(event).unwrap())
}

/// Checks `events`, and returns the offset and kind of each violation, except those of `Rule::Events`.
fn violations_in(events: impl IntoIterator<Item = Event>) -> Vec<(u64, ViolationKind)> {
    let checker = checker_after(events);
    assert_eq!(checker.violation_count(), checker.violations().len() as u64);
    named_violations(&checker).into_iter().map(|violation| (violation.offset, violation.broken)).collect()
}

fn named_violations(checker: &RuleChecker) -> Vec<Violation> {
    checker.violations().iter().filter(|violation| violation.broken.rule() != Rule::Events).cloned().collect()
}

fn capacity_changed_event(capacity: u32) -> Event {
    PolicyChanged { at: NOW, policy: Policy { capacity, ..Policy::default() }, changed: Vec::new() }.into()
}

fn joined_event(ticket: Ticket, number: u32) -> Event {
    VisitorJoined { at: NOW, ticket, number: (number > 0).then_some(number), subject: None, source: None }
        .into()
}

/// Events that set a capacity of two and queue Ann, Ben and Cat as numbers 1, 2 and 3.
fn three_waiting_visitors() -> Vec<Event> {
    vec![capacity_changed_event(2), joined_event(ANN, 1), joined_event(BEN, 2), joined_event(CAT, 3)]
}

fn admitted_event(visitors: &[(Ticket, u32)]) -> Event {
    let admitted = visitors.iter().map(|(ticket, number)| Admitted { ticket: *ticket, number: *number });
    VisitorsAdmitted {
        at: NOW,
        admission: None,
        admitted: admitted.collect(),
        enter_by: NOW,
        serving_number: 0,
        next_admission_at: NOW,
        waitlist: false,
    }
    .into()
}

fn went_away_event(ticket: Ticket) -> Event {
    VisitorsWentAway { at: NOW, tickets: vec![ticket] }.into()
}

fn returned_event(ticket: Ticket) -> Event {
    VisitorsReturned { at: NOW, tickets: vec![ticket] }.into()
}

fn entered_event(ticket: Ticket) -> Event {
    VisitorEntered { at: NOW, ticket, leave_by: NOW }.into()
}

fn left_event(ticket: Ticket) -> Event {
    VisitorLeft { at: NOW, ticket, state: TicketState::Left, released: vec![] }.into()
}

fn followed_by(mut history: Vec<Event>, more: impl IntoIterator<Item = Event>) -> Vec<Event> {
    history.extend(more);
    history
}

// Tests of the admission order.

#[test]
fn admitting_in_queue_order_violates_no_rule() {
    let checker = checker_after(followed_by(
        three_waiting_visitors(),
        [
            admitted_event(&[(ANN, 1), (BEN, 2)]),
            entered_event(ANN),
            AdmissionsExpired { at: NOW, away: vec![BEN], spent: vec![] }.into(),
            admitted_event(&[(CAT, 3)]),
            returned_event(BEN),
            left_event(ANN),
            admitted_event(&[(BEN, 2)]),
        ],
    ));
    assert_eq!(named_violations(&checker), []);
    let totals = AuditTotals {
        joined: 3,
        numbered: 3,
        admitted: 4,
        entered: 1,
        missed: 1,
        returned: 1,
        ended: 1,
        most_in_window: 2,
        ..AuditTotals::default()
    };
    assert_eq!(checker.totals(), totals);
}

#[test]
fn skipping_a_present_visitor_with_a_lower_number_is_a_violation() {
    let jumped = followed_by(three_waiting_visitors(), [admitted_event(&[(BEN, 2)])]);
    assert_eq!(violations_in(jumped), [(5, ViolationKind::Inversion { admitted: 2, first: 1 })]);
    let within_one = followed_by(three_waiting_visitors(), [admitted_event(&[(BEN, 2), (ANN, 1)])]);
    assert_eq!(violations_in(within_one), [(5, ViolationKind::Inversion { admitted: 2, first: 1 })]);
}

#[test]
fn an_away_visitor_may_be_skipped_until_they_return() {
    assert_eq!(
        violations_in(followed_by(
            three_waiting_visitors(),
            [went_away_event(ANN), admitted_event(&[(BEN, 2)])]
        )),
        []
    );
    let back = followed_by(
        three_waiting_visitors(),
        [went_away_event(ANN), returned_event(ANN), admitted_event(&[(BEN, 2)])],
    );
    assert_eq!(violations_in(back), [(7, ViolationKind::Inversion { admitted: 2, first: 1 })]);
}

#[test]
fn admitting_a_ticket_that_is_not_waiting_is_a_violation() {
    let not_waiting = |ticket, state| ViolationKind::NotInLine { ticket, state };
    let silent = followed_by(three_waiting_visitors(), [went_away_event(ANN), admitted_event(&[(ANN, 1)])]);
    assert_eq!(violations_in(silent), [(6, not_waiting(ANN, Some(TicketState::Away)))]);
    let twice =
        followed_by(three_waiting_visitors(), [admitted_event(&[(ANN, 1)]), admitted_event(&[(ANN, 1)])]);
    assert_eq!(violations_in(twice), [(6, not_waiting(ANN, Some(TicketState::Admitted)))]);
    let gone = followed_by(three_waiting_visitors(), [left_event(ANN), admitted_event(&[(ANN, 1)])]);
    assert_eq!(violations_in(gone), [(6, not_waiting(ANN, Some(TicketState::Left)))]);
    let stranger = vec![capacity_changed_event(2), admitted_event(&[(ANN, 1)])];
    assert_eq!(violations_in(stranger), [(2, not_waiting(ANN, None))]);
}

#[test]
fn a_duplicate_or_misreported_queue_number_is_a_violation() {
    let twice = vec![capacity_changed_event(2), joined_event(ANN, 1), joined_event(BEN, 1)];
    let numbering = ViolationKind::Numbering { ticket: BEN, number: 1, expected: 2 };
    assert_eq!(violations_in(twice), [(3, numbering)]);
    let wrong_number = followed_by(three_waiting_visitors(), [admitted_event(&[(ANN, 7)])]);
    assert_eq!(
        violations_in(wrong_number),
        [(5, ViolationKind::WrongNumber { ticket: ANN, told: 7, number: 1 })]
    );
}

#[test]
fn entering_without_an_admission_is_a_violation() {
    let unasked = followed_by(three_waiting_visitors(), [entered_event(ANN)]);
    let state = Some(TicketState::Waiting);
    assert_eq!(violations_in(unasked), [(5, ViolationKind::EnteredUnasked { ticket: ANN, state })]);
}

// Tests of the draw.

/// Returns the events of a drawn lobby with Ann, Ben (away) and Cat, and the drawn order.
fn drawn_lobby() -> (Vec<Event>, Vec<Ticket>) {
    let (seed, mut cohort) = (SEED, vec![ANN, BEN, CAT]);
    cohort.sort_unstable();
    let cohort_root = merkle_root(&cohort);
    let order = drawn_order(&seed, &cohort_root, None, &cohort);
    let history = vec![
        capacity_changed_event(2),
        joined_event(ANN, 0),
        joined_event(BEN, 0),
        joined_event(CAT, 0),
        went_away_event(BEN),
        LobbyClosed { at: NOW, cohort_root, count: 3 }.into(),
        DrawHeld { at: NOW, seed, beacon: None, order_root: merkle_root(&order) }.into(),
    ];
    (history, order)
}

#[test]
fn the_lobby_must_be_admitted_in_drawn_order_skipping_away_visitors() {
    let (history, order) = drawn_lobby();
    let numbered: Vec<(Ticket, u32)> = order.into_iter().zip(1..).collect();
    let present: Vec<(Ticket, u32)> = numbered.iter().filter(|(who, _)| *who != BEN).copied().collect();
    assert_eq!(violations_in(followed_by(history.clone(), [admitted_event(&present)])), []);
    let mut backwards = present;
    backwards.reverse();
    let (second, first) = (backwards[0].1, backwards[1].1);
    let inverted = followed_by(history, [admitted_event(&backwards)]);
    assert_eq!(violations_in(inverted), [(8, ViolationKind::Inversion { admitted: second, first })]);
}

#[test]
fn a_place_transferred_before_the_draw_gets_the_original_tickets_number() {
    let (mut history, order) = drawn_lobby();
    let mover = if order[0] == BEN { order[1] } else { order[0] };
    let number = if order[0] == BEN { 2 } else { 1 };
    let to = Ticket([8; 32]);
    let moved = TicketMoved {
        at: NOW,
        from: mover,
        to,
        number: None,
        state: TicketState::Lobby,
        subject: Hash([0; 32]),
    };
    let draw = history.pop().unwrap();
    let history = followed_by(history, [moved.into(), draw]);
    assert_eq!(violations_in(followed_by(history.clone(), [admitted_event(&[(to, number)])])), []);
    let state = Some(TicketState::Left);
    let former = followed_by(history, [admitted_event(&[(mover, number)])]);
    assert_eq!(violations_in(former)[0], (9, ViolationKind::NotInLine { ticket: mover, state }));
}

#[test]
fn circular_ticket_transfers_do_not_hang_the_checker() {
    let (mut history, _) = drawn_lobby();
    let subject = Hash([0; 32]);
    let moved =
        |from, to| TicketMoved { at: NOW, from, to, number: None, state: TicketState::Lobby, subject };
    let draw = history.pop().unwrap();
    violations_in(followed_by(history, [moved(ANN, CAT).into(), moved(CAT, ANN).into(), draw]));
}

// Tests of the seat window's capacity.

#[test]
fn exceeding_the_seat_window_capacity_is_a_violation() {
    let too_many = followed_by(three_waiting_visitors(), [admitted_event(&[(ANN, 1), (BEN, 2), (CAT, 3)])]);
    assert_eq!(violations_in(too_many), [(5, ViolationKind::OverCapacity { taken: 3, capacity: 2 })]);
    let one_inside = followed_by(
        three_waiting_visitors(),
        [admitted_event(&[(ANN, 1), (BEN, 2)]), entered_event(ANN), admitted_event(&[(CAT, 3)])],
    );
    assert_eq!(violations_in(one_inside), [(7, ViolationKind::OverCapacity { taken: 3, capacity: 2 })]);
}

#[test]
fn a_lowered_capacity_applies_from_the_next_admission() {
    let lowered = followed_by(
        three_waiting_visitors(),
        [admitted_event(&[(ANN, 1), (BEN, 2)]), capacity_changed_event(1)],
    );
    assert_eq!(violations_in(lowered.clone()), []);
    let admitted_anyway = followed_by(lowered, [left_event(ANN), admitted_event(&[(CAT, 3)])]);
    assert_eq!(violations_in(admitted_anyway), [(8, ViolationKind::OverCapacity { taken: 2, capacity: 1 })]);
}

#[test]
fn an_ended_visit_makes_room_for_another_admission() {
    let ended = |ticket| {
        let visits = vec![EndedVisit { ticket, state: TicketState::Done, released: vec![] }];
        VisitsEnded { at: NOW, visits }.into()
    };
    let history =
        [admitted_event(&[(ANN, 1), (BEN, 2)]), entered_event(ANN), ended(ANN), admitted_event(&[(CAT, 3)])];
    assert_eq!(violations_in(followed_by(three_waiting_visitors(), history)), []);
}

// Tests of how violations are reported.

#[test]
fn openings_are_checked_separately_and_violations_name_their_position() {
    let mut checker = checker_after([]);
    check_event(&mut checker, 1, "play", &scheduled_event());
    let house = |id| seats::held_by(Ticket::HOUSE, id, &["G7"]);
    check_event(&mut checker, 2, "concert", &house(1));
    check_event(&mut checker, 3, "play", &house(2));
    check_event(&mut checker, 4, "play", &house(3));
    let messages: Vec<String> = named_violations(&checker).iter().map(ToString::to_string).collect();
    assert_eq!(messages.len(), 1);
    assert!(messages[0].starts_with("offset 4, opening play: seat G7 of evening"), "{}", messages[0]);
}

#[test]
fn all_violations_are_counted_but_only_the_first_thousand_are_stored() {
    let checker = checker_after((1..=1_502).map(|id| seats::held_by(Ticket::HOUSE, id, &["G7"])));
    assert_eq!((checker.violations_of_rule(Rule::Seats), checker.violations().len()), (1_501, 1_000));
}
