//! Tests that the rehearsal's verdict accepts valid logs and detects each kind of violation.

use std::collections::BTreeMap;

use serde_json::json;
use usher_events::draw::{commitment, merkle_root};
use usher_events::event::*;
use usher_events::ids::{Actor, BookingId, CommandId, Hash, PaymentReference, ShowingId};
use usher_events::reference::BookingReference;
use usher_log::record::{Headers, Record, chain, encode};
use usher_log::tenure::{FencingToken, tenure_id};
use uuid::Uuid;

use super::*;
use crate::ledger::Inconsistency;
use crate::report::Verdict;
use crate::{EXIT_NO_VERDICT, EXIT_VIOLATION, exit_code};

const NOW: Timestamp = Timestamp(1_800_000_000_000);
const TENURE_NONCE: u64 = 77;
const SEED: Hash = Hash([1; 32]);

fn opening() -> OpeningId {
    OpeningId::new("rehearsal-1").unwrap()
}

fn request_factory() -> RequestFactory {
    RequestFactory::new(opening(), vec!["evening".to_owned()], None, 0.0)
}

fn actor_of(event: &Event) -> Actor {
    if let Event::VisitorJoined(VisitorJoined { ticket, .. })
    | Event::VisitorEntered(VisitorEntered { ticket, .. })
    | Event::SeatsHeld(SeatsHeld { ticket, .. }) = event
    {
        return Actor::Visitor(*ticket);
    }
    match event.kind() {
        "OpeningScheduled" | "VisitorsAdmitted" => Actor::Operator("kim".into()),
        "BookingConfirmed" => Actor::Merchant("shop".into()),
        _ => Actor::Timer("test"),
    }
}

/// Builds a log with a single tenure that contains `events`.
fn log_of(events: Vec<Event>) -> Vec<StoredRecord> {
    let (address, version) = ("http://127.0.0.1:1".to_owned(), "0".to_owned());
    let takeover = WriterClaimed { at: NOW, address, version, partitions: 1, sales_paused: false };
    let takeover = Record::for_writer(FencingToken { tenure: TENURE_NONCE, n: 0 }, &takeover.into()).unwrap();
    let mut before = Hash::default();
    let event = |(n, event): (u64, Event)| {
        let value = encode(&event).unwrap();
        let (command_id, digest, actor) =
            (CommandId(Uuid::nil()), Hash::default(), actor_of(&event).header());
        let tenure = tenure_id(TENURE_NONCE, 0);
        let mut headers = Headers { tenure, n, seq: n, command_id, digest, actor, chain: before };
        headers.chain = chain(&before, &opening(), &value, &headers);
        before = headers.chain;
        Record { key: Some(opening()), value: value.into(), headers }
    };
    let records = std::iter::once(takeover).chain((1..).zip(events).map(event));
    let stored = |(offset, record)| StoredRecord { offset, appended_at: NOW, record };
    (0..).zip(records).map(stored).collect()
}

/// Returns the verdict on a log with three visitors, whose responses are recorded in `ledger`.
fn verdict_for(script: &RequestFactory, events: Vec<Event>, ledger: &ResponseLedger) -> Verdict {
    let mut verifier = LogVerifier::new(opening(), script, 3);
    log_of(events).iter().for_each(|record| verifier.apply(0, record).unwrap());
    Verdict::from_findings("a log".to_owned(), &verifier, verifier.findings(script, ledger), ledger)
}

/// Returns the number of violations of each violated rule.
fn violation_counts(verdict: &Verdict) -> BTreeMap<Rule, u64> {
    let rules = verdict.rules.iter().map(|rule| (rule.rule, rule.finding.broken));
    rules.filter(|(_, broken)| *broken > 0).collect()
}

/// Returns the event that schedules an opening with the given capacity and a hall of two seats.
fn scheduled_event(capacity: u32) -> Event {
    let seats = ["G7", "G8"].map(|seat| json!({"seat_guid": seat}));
    let hall = json!({"seating": {"name": "Hall", "zones": [{"rows": [{"seats": seats}]}]}});
    let showing = json!({"showing": "evening", "title": "Evening", "starts_at": NOW.0, "plan": "hall"});
    let event = json!({"at": NOW.0, "title": "Rehearsal", "opens_at": NOW.0, "drains_at": null, "closes_at": NOW.0 + 1,
        "policy": {"capacity": capacity}, "seed_commitment": commitment(&SEED), "draw_key_id": "a", "beacon": null,
        "plans": {"hall": hall}, "showings": [showing]});
    Event::OpeningScheduled(serde_json::from_value(event).unwrap())
}

fn joined_event(script: &RequestFactory, visitor: u32) -> Event {
    VisitorJoined {
        at: NOW,
        ticket: script.ticket(visitor),
        number: Some(visitor + 1),
        subject: None,
        source: None,
    }
    .into()
}

fn admitted_event(script: &RequestFactory, visitors: &[u32]) -> Event {
    let one = |visitor: &u32| Admitted { ticket: script.ticket(*visitor), number: visitor + 1 };
    let serving_number = visitors.last().unwrap() + 1;
    VisitorsAdmitted {
        at: NOW,
        admission: Some(usher_events::ids::AdmissionId(Uuid::from_u128(serving_number.into()))),
        admitted: visitors.iter().map(one).collect(),
        enter_by: NOW.plus_s(120),
        serving_number,
        next_admission_at: NOW,
        waitlist: false,
    }
    .into()
}

fn entered_event(script: &RequestFactory, visitor: u32) -> Event {
    VisitorEntered { at: NOW, ticket: script.ticket(visitor), leave_by: NOW.plus_s(600) }.into()
}

fn seats() -> Vec<SeatId> {
    ["G7", "G8"].iter().map(|seat| SeatId::new(seat).unwrap()).collect()
}

fn held_event(script: &RequestFactory, visitor: u32) -> Event {
    SeatsHeld {
        at: NOW,
        hold: HoldId(script.hold_id(visitor)),
        ticket: script.ticket(visitor),
        showing: ShowingId::new("evening").unwrap(),
        seats: seats(),
        expires_at: NOW.plus_s(300),
        leave_by: NOW.plus_s(600),
        fares: Default::default(),
    }
    .into()
}

fn booked_event(script: &RequestFactory, visitor: u32) -> Event {
    BookingConfirmed {
        at: NOW,
        booking: BookingId(script.booking_id(visitor)),
        hold: HoldId(script.hold_id(visitor)),
        ticket: script.ticket(visitor),
        showing: ShowingId::new("evening").unwrap(),
        seats: seats(),
        payment_reference: PaymentReference::new("p").unwrap(),
        late: false,
        visit_ended: true,
        reference: Some(BookingReference::from_number(0).to_string()),
        fares: Default::default(),
        exchanged_from: None,
    }
    .into()
}

/// Returns the events that open a sale with a capacity of two and queue all three visitors.
fn events_with_three_waiting(script: &RequestFactory) -> Vec<Event> {
    let empty_root = merkle_root(&[]);
    let open = vec![
        scheduled_event(2),
        LobbyClosed { at: NOW, cohort_root: empty_root, count: 0 }.into(),
        DrawHeld { at: NOW, seed: SEED, beacon: None, order_root: empty_root }.into(),
        OpeningOpened { at: NOW }.into(),
    ];
    followed_by(open, [0, 1, 2].map(|visitor| joined_event(script, visitor)))
}

/// Returns the events that bring the first two visitors into the seat window.
fn events_with_two_inside(script: &RequestFactory) -> Vec<Event> {
    vec![admitted_event(script, &[0, 1]), entered_event(script, 0), entered_event(script, 1)]
}

fn followed_by(mut history: Vec<Event>, more: impl IntoIterator<Item = Event>) -> Vec<Event> {
    history.extend(more);
    history
}

fn ledger_with(acknowledgements: impl IntoIterator<Item = (u32, Acknowledgement)>) -> ResponseLedger {
    ResponseLedger { acknowledgements: acknowledgements.into_iter().collect(), ..ResponseLedger::default() }
}

fn acknowledged_seats() -> Box<[Box<str>]> {
    // The seats are in a different order than in the log on purpose, because order must not matter.
    Box::from([Box::from("G8"), Box::from("G7")])
}

#[test]
fn a_valid_sale_violates_no_rule_and_exits_with_0() {
    let script = request_factory();
    let events = [
        admitted_event(&script, &[0, 1]),
        entered_event(&script, 0),
        held_event(&script, 0),
        booked_event(&script, 0),
        admitted_event(&script, &[2]),
    ];
    let ledger = ledger_with([
        (0, Acknowledgement::Joined),
        (0, Acknowledgement::NumberAssigned(1)),
        (0, Acknowledgement::Entered),
        (0, Acknowledgement::Held { seats: acknowledged_seats() }),
        (0, Acknowledgement::Booked { seats: acknowledged_seats() }),
        (2, Acknowledgement::Joined),
    ]);
    let verdict = verdict_for(&script, followed_by(events_with_three_waiting(&script), events), &ledger);
    assert_eq!(violation_counts(&verdict), BTreeMap::new());
    assert_eq!((verdict.held, exit_code(&verdict)), (Some(true), 0));
    assert_eq!((verdict.records, verdict.totals.booked), (13, 2));
}

#[test]
fn an_out_of_order_admission_exits_with_1() {
    let script = request_factory();
    let verdict = verdict_for(
        &script,
        followed_by(events_with_three_waiting(&script), [admitted_event(&script, &[1])]),
        &ResponseLedger::default(),
    );
    assert_eq!(violation_counts(&verdict), BTreeMap::from([(Rule::Order, 1)]));
    assert_eq!(exit_code(&verdict), EXIT_VIOLATION);
    let example = &verdict.rules[0].finding.examples[0];
    assert!(example.contains("number 2 was admitted before 1, who was present"), "{example}");
}

#[test]
fn excess_capacity_double_holds_and_unadmitted_entries_are_detected() {
    let script = request_factory();
    let more = [admitted_event(&script, &[0, 1, 2])];
    let found = |more: Vec<Event>| {
        violation_counts(&verdict_for(
            &script,
            followed_by(events_with_three_waiting(&script), more),
            &ResponseLedger::default(),
        ))
    };
    assert_eq!(found(more.to_vec()), BTreeMap::from([(Rule::Capacity, 1)]));
    let twice =
        followed_by(events_with_two_inside(&script), [held_event(&script, 0), held_event(&script, 1)]);
    assert_eq!(found(twice), BTreeMap::from([(Rule::Seats, 2)]), "each of the two seats must be reported");
    assert_eq!(found(vec![entered_event(&script, 0)]), BTreeMap::from([(Rule::Entry, 1)]));
}

#[test]
fn an_acknowledged_command_missing_from_the_log_is_detected() {
    let script = request_factory();
    let lost = ledger_with([
        (0, Acknowledgement::Joined),
        (0, Acknowledgement::Entered),
        (1, Acknowledgement::Left),
        (1, Acknowledgement::Held { seats: acknowledged_seats() }),
        (2, Acknowledgement::Booked { seats: acknowledged_seats() }),
        (2, Acknowledgement::Released),
    ]);
    let verdict = verdict_for(&script, vec![scheduled_event(2)], &lost);
    assert_eq!(violation_counts(&verdict), BTreeMap::from([(Rule::Durable, 6)]));
}

#[test]
fn logged_seats_that_differ_from_the_acknowledged_ones_are_detected() {
    let script = request_factory();
    let other = ledger_with([(0, Acknowledgement::Held { seats: Box::from([Box::from("G7")]) })]);
    let history = followed_by(
        followed_by(events_with_three_waiting(&script), events_with_two_inside(&script)),
        [held_event(&script, 0)],
    );
    assert_eq!(
        violation_counts(&verdict_for(&script, history, &other)),
        BTreeMap::from([(Rule::Durable, 1)])
    );
}

#[test]
fn an_acknowledged_join_whose_record_was_fenced_out_counts_as_lost() {
    let script = request_factory();
    let mut verifier = LogVerifier::new(opening(), &script, 3);
    let mut records = log_of(events_with_three_waiting(&script));
    records[1].record.headers.n = 9;
    records.iter().for_each(|record| verifier.apply(0, record).unwrap());
    let ledger = ledger_with([(0, Acknowledgement::Joined)]);
    let findings = verifier.findings(&script, &ledger);
    assert_eq!((verifier.validator.void, findings[&Rule::Durable].broken), (7, 1));
}

#[test]
fn a_duplicated_hold_and_a_mismatched_queue_number_are_detected() {
    let script = request_factory();
    let twice = followed_by(
        followed_by(events_with_three_waiting(&script), events_with_two_inside(&script)),
        [held_event(&script, 0), held_event(&script, 0)],
    );
    assert_eq!(
        violation_counts(&verdict_for(&script, twice, &ResponseLedger::default())),
        BTreeMap::from([(Rule::Durable, 1), (Rule::Once, 1)]),
        "the audit must also reject the reused id"
    );
    let other = ledger_with([(2, Acknowledgement::NumberAssigned(4))]);
    assert_eq!(
        violation_counts(&verdict_for(&script, events_with_three_waiting(&script), &other)),
        BTreeMap::from([(Rule::Kept, 1)])
    );
}

#[test]
fn inconsistent_responses_count_as_violations() {
    let mut ledger = ResponseLedger::default();
    ledger.record_inconsistency(0, Inconsistency::NumberChanged { before: 1, now: 2 });
    ledger.record_inconsistency(
        1,
        Inconsistency::DifferentResponse {
            kind: crate::request::RequestKind::Hold,
            answer: "201".to_owned(),
        },
    );
    let script = request_factory();
    let found = violation_counts(&verdict_for(&script, events_with_three_waiting(&script), &ledger));
    assert_eq!(found, BTreeMap::from([(Rule::Kept, 1), (Rule::Once, 1)]));
}

#[test]
fn violations_too_numerous_to_store_are_still_counted_under_the_right_rule() {
    let mut ledger = ResponseLedger::default();
    let kind = crate::request::RequestKind::Hold;
    for _ in 0..1_500 {
        ledger.record_inconsistency(1, Inconsistency::DifferentResponse { kind, answer: "201".to_owned() });
    }
    let script = request_factory();
    let mut events = events_with_three_waiting(&script);
    events.extend(std::iter::repeat_n(entered_event(&script, 0), 1_500));
    let found = violation_counts(&verdict_for(&script, events, &ledger));
    assert_eq!((found.get(&Rule::Once), found.get(&Rule::Order)), (Some(&1_500), None), "{found:?}");
    assert!(found[&Rule::Entry] >= 1_500, "{found:?}");
}

#[test]
fn an_unreadable_log_gives_no_verdict_and_its_own_exit_code() {
    let verdict = Verdict::unavailable("as it cannot be reached".to_owned(), &ResponseLedger::default());
    assert_eq!((verdict.held, exit_code(&verdict)), (None, EXIT_NO_VERDICT));
}
