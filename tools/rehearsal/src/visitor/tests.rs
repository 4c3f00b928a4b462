//! Step-by-step tests of the simulated visitor's state machine.

use serde_json::{Value, json};

use super::*;
use crate::plan::{Absence, VisitEnding};
use crate::request::NoResponse;

/// A plan to arrive at once, wait, enter, hold two seats and pay.
fn basic_plan() -> VisitorPlan {
    VisitorPlan {
        arrives_at_ms: 0,
        uses_event_stream: false,
        reloads_after_ms: None,
        absence: None,
        leaves_after_ms: None,
        no_show: false,
        no_show_returns_after_ms: None,
        only_joins: false,
        entry_delay_ms: 500,
        seat_choice_ms: 2_000,
        payment_delay_ms: 3_000,
        extends_hold: false,
        seat_count: 2,
        first_showing_index: 0,
        ending: VisitEnding::Pays,
        is_script: false,
        rejoins_at_ms: None,
    }
}

/// Drives one simulated visitor with a fake clock, and records the responses that they get.
struct VisitorHarness {
    visitor: Visitor,
    ledger: ResponseLedger,
    now: u64,
}

impl VisitorHarness {
    fn new(plan: VisitorPlan) -> Self {
        Self::with_repeat_percent(plan, 0.0)
    }

    fn with_repeat_percent(plan: VisitorPlan, repeat: f64) -> Self {
        let habits = VisitorSettings { repeat_percent: repeat, estimate_sample_step: 1 };
        let visitor = Visitor::new(0, plan, SeededRng::new(1, 0), habits);
        Self { visitor, ledger: ResponseLedger::default(), now: 0 }
    }

    fn next_action(&mut self) -> NextAction {
        self.visitor.step(self.now)
    }

    /// Advances the clock until the visitor sends a request, and returns its kind.
    fn next_request(&mut self) -> RequestKind {
        loop {
            match self.next_action() {
                NextAction::Send(kind) => return kind,
                NextAction::SleepUntil(at) => self.now = at,
                NextAction::Fetch(request) => panic!("only a whole visitor sends {request:?}"),
                NextAction::Finished => {
                    panic!("expected a request, but the visitor finished with {:?}", self.visitor.outcome())
                }
            }
        }
    }

    fn respond(&mut self, kind: RequestKind, status: u16, body: Value) -> &mut Self {
        let response = serde_json::from_value(body).unwrap();
        self.deliver(kind, RequestOutcome::Response { status, response })
    }

    fn deliver(&mut self, kind: RequestKind, outcome: RequestOutcome) -> &mut Self {
        assert_eq!(self.next_action(), NextAction::Send(kind));
        self.visitor.handle_outcome(self.now, kind, &outcome, &mut self.ledger);
        self
    }

    /// Returns a visitor who is queueing as number 7, with only the status and place requests scheduled.
    fn queueing(plan: VisitorPlan) -> Self {
        let mut harness = Self::new(plan);
        harness.respond(RequestKind::Join, 201, json!({"state": "waiting", "number": 7, "as_of": "0.5"}));
        harness.respond(
            RequestKind::Place,
            200,
            json!({"state": "waiting", "number": 7, "poll_after_ms": 100_000}),
        );
        for kind in [RequestKind::Presence, RequestKind::Draw, RequestKind::Receipt] {
            harness.visitor.page.cancel(kind);
        }
        harness.respond(RequestKind::Status, 200, open_status(0));
        harness
    }

    /// Returns a visitor who has joined the lobby and sent the page's first requests. No heartbeat is
    /// scheduled.
    fn in_lobby() -> Self {
        let mut harness = Self::new(basic_plan());
        harness.respond(RequestKind::Join, 201, json!({"state": "lobby", "as_of": "3.14"}));
        harness.respond(RequestKind::Presence, 200, json!({"state": "lobby", "next_in_s": 200}));
        harness.visitor.page.cancel(RequestKind::Presence);
        harness.respond(RequestKind::Status, 200, json!({"state": "scheduled", "poll_after_ms": 4_000}));
        assert_eq!(harness.next_request(), RequestKind::Draw);
        harness.respond(RequestKind::Draw, 200, json!({}));
        harness
    }

    /// Returns a lobby visitor who has fetched the draw and estimated a rank of at least `lowest_rank`.
    fn after_draw(lowest_rank: u32) -> Self {
        let mut harness = Self::in_lobby();
        assert_eq!(harness.next_request(), RequestKind::Status);
        harness.respond(RequestKind::Status, 200, open_status(0));
        let response = ResponseData { lowest_rank: Some(lowest_rank), ..ResponseData::default() };
        harness.deliver(RequestKind::Draw, RequestOutcome::Response { status: 200, response });
        harness
    }

    /// Responds to status polls until the visitor sends another kind of request, and returns that kind.
    fn next_request_besides_status(&mut self, serving_number: u32) -> RequestKind {
        while self.next_request() == RequestKind::Status {
            self.respond(RequestKind::Status, 200, open_status(serving_number));
        }
        self.next_request()
    }

    /// Returns a visitor who has entered the seat window.
    fn inside(plan: VisitorPlan) -> Self {
        let mut harness = Self::queueing(plan);
        harness.admit();
        assert_eq!(harness.next_request(), RequestKind::Entry);
        harness.respond(RequestKind::Entry, 201, json!({"state": "inside"}));
        harness
    }

    /// Advances the serving number to the visitor's, and responds to their place query with `admitted`.
    fn admit(&mut self) {
        assert_eq!(self.next_request(), RequestKind::Status);
        self.respond(RequestKind::Status, 200, open_status(7));
        self.respond(RequestKind::Place, 200, json!({"state": "admitted", "number": 7}));
    }

    fn holding(plan: VisitorPlan) -> Self {
        let mut harness = Self::inside(plan);
        assert_eq!(harness.next_request(), RequestKind::SeatMap);
        harness.choose_seats(&["G7", "G8"]);
        harness.respond(RequestKind::Hold, 201, json!({"state": "live"}));
        harness
    }

    fn choose_seats(&mut self, seats: &[&str]) {
        let chosen = seats.iter().map(|seat| Box::from(*seat)).collect();
        self.deliver(
            RequestKind::SeatMap,
            RequestOutcome::Response {
                status: 200,
                response: ResponseData { chosen, ..ResponseData::default() },
            },
        );
    }
}

fn open_status(serving_number: u32) -> Value {
    json!({"state": "open", "serving_number": serving_number, "poll_after_ms": 4_000, "poll_jitter": 0.0})
}

fn problem_document(kind: &str) -> Value {
    json!({"type": format!("urn:usher:problem:{kind}")})
}

#[test]
fn a_visitor_joins_on_schedule_and_queries_their_place_as_of_the_join() {
    let mut harness = VisitorHarness::new(VisitorPlan { arrives_at_ms: 900, ..basic_plan() });
    assert_eq!(harness.next_action(), NextAction::SleepUntil(900));
    assert_eq!(harness.next_request(), RequestKind::Join);
    harness.respond(RequestKind::Join, 201, json!({"state": "waiting", "number": 7, "as_of": "3.14"}));
    assert_eq!(
        (harness.next_action(), harness.visitor.min_log_position.as_deref()),
        (NextAction::Send(RequestKind::Place), Some("3.14"))
    );
    assert!(harness.ledger.acknowledgements.contains(&(0, Acknowledgement::Joined)));
}

#[test]
fn after_the_draw_front_visitors_fetch_their_number_at_once_and_others_later() {
    assert_eq!(VisitorHarness::after_draw(1_500).next_action(), NextAction::Send(RequestKind::Place));
    let mut back = VisitorHarness::after_draw(102_000);
    let drawn_at = back.now;
    assert_eq!((back.next_request_besides_status(0), back.now - drawn_at), (RequestKind::Place, 50_000));
}

#[test]
fn a_visitor_fetches_their_number_sooner_when_the_serving_number_gets_close() {
    let mut back = VisitorHarness::after_draw(102_000);
    let drawn_at = back.now;
    assert_eq!((back.next_request_besides_status(100_000), back.now - drawn_at), (RequestKind::Place, 4_000));
}

#[test]
fn a_visitor_fetches_one_proof_and_one_receipt_after_getting_a_drawn_number() {
    let mut harness = VisitorHarness::after_draw(0);
    harness.respond(
        RequestKind::Place,
        200,
        json!({"state": "waiting", "number": 900, "poll_after_ms": 300_000}),
    );
    let mut sent = Vec::new();
    while let kind @ (RequestKind::Proof | RequestKind::Receipt) = harness.next_request_besides_status(0) {
        sent.push(kind);
        harness.respond(kind, 200, json!({}));
    }
    sent.sort();
    assert_eq!(sent, [RequestKind::Proof, RequestKind::Receipt]);
}

#[test]
fn the_status_is_polled_at_the_interval_that_the_server_sets() {
    let mut harness = VisitorHarness::queueing(basic_plan());
    assert_eq!(harness.next_action(), NextAction::SleepUntil(4_000));
    harness.now = 4_000;
    let slower = json!({"state": "open", "serving_number": 0, "poll_after_ms": 9_000, "poll_jitter": 0.5});
    harness.respond(RequestKind::Status, 200, slower);
    let NextAction::SleepUntil(at) = harness.next_action() else {
        panic!("expected `NextAction::SleepUntil`")
    };
    assert!((13_000..17_500).contains(&at), "{at}");
}

#[test]
fn a_visitor_polls_their_place_periodically_and_when_their_number_is_served() {
    let mut harness = VisitorHarness::queueing(basic_plan());
    assert_eq!(harness.next_request_besides_status(3), RequestKind::Place);
    assert!((100_000..=125_000).contains(&harness.now), "{}", harness.now);
    harness.respond(
        RequestKind::Place,
        200,
        json!({"state": "waiting", "number": 7, "poll_after_ms": 100_000}),
    );
    assert_eq!(harness.next_request(), RequestKind::Status);
    harness.respond(RequestKind::Status, 200, open_status(7));
    assert_eq!(
        harness.next_action(),
        NextAction::Send(RequestKind::Place),
        "the visitor must check their place once their number is served"
    );
}

#[test]
fn a_visitor_with_an_event_stream_polls_rarely() {
    let mut harness = VisitorHarness::queueing(VisitorPlan { uses_event_stream: true, ..basic_plan() });
    assert!(harness.visitor.wants_event_stream());
    harness.visitor.receives_events = true;
    assert_eq!((harness.next_request(), harness.now), (RequestKind::Status, 4_000));
    harness.respond(RequestKind::Status, 200, open_status(0));
    assert!(matches!(harness.next_action(), NextAction::SleepUntil(44_000..=54_000)));
    harness.now = 5_000;
    harness.visitor.handle_status(5_000, &serde_json::from_value(open_status(7)).unwrap());
    assert_eq!(
        harness.next_action(),
        NextAction::Send(RequestKind::Place),
        "a status event that serves the number must trigger a check"
    );
}

#[test]
fn a_paying_visitor_joins_enters_holds_and_books() {
    let mut harness = VisitorHarness::holding(basic_plan());
    assert_eq!(harness.next_request(), RequestKind::Booking);
    harness.respond(RequestKind::Booking, 201, json!({"state": "booked"}));
    assert_eq!(
        (harness.next_action(), harness.visitor.outcome()),
        (NextAction::Finished, Some(VisitorOutcome::Booked))
    );
    let seats = || Box::from([Box::from("G7"), Box::from("G8")]);
    let told: Vec<Acknowledgement> =
        harness.ledger.acknowledgements.into_iter().map(|(_, what)| what).collect();
    let (held, booked) =
        (Acknowledgement::Held { seats: seats() }, Acknowledgement::Booked { seats: seats() });
    assert_eq!(
        told,
        [Acknowledgement::NumberAssigned(7), Acknowledgement::Joined, Acknowledgement::Entered, held, booked]
    );
}

#[test]
fn a_no_show_visitor_returns_only_if_planned() {
    let mut harness = VisitorHarness::queueing(VisitorPlan { no_show: true, ..basic_plan() });
    harness.admit();
    assert_eq!(
        (harness.next_action(), harness.visitor.outcome()),
        (NextAction::Finished, Some(VisitorOutcome::NoShow))
    );

    let mut harness = VisitorHarness::queueing(VisitorPlan {
        no_show: true,
        no_show_returns_after_ms: Some(30_000),
        ..basic_plan()
    });
    harness.admit();
    let silent_until = harness.now + 30_000;
    assert_eq!(harness.next_action(), NextAction::SleepUntil(silent_until));
    assert_eq!((harness.next_request(), harness.now), (RequestKind::Place, silent_until));
    harness.respond(RequestKind::Place, 200, json!({"state": "admitted", "number": 7}));
    assert_eq!(harness.next_request(), RequestKind::Entry, "the returning visitor must enter");
}

#[test]
fn an_away_visitor_sends_no_requests_until_they_return() {
    let away = Absence { starts_after_ms: 1_000, duration_ms: 60_000 };
    let mut harness = VisitorHarness::queueing(VisitorPlan {
        absence: Some(away),
        uses_event_stream: true,
        ..basic_plan()
    });
    harness.now = 1_000;
    assert_eq!(harness.next_action(), NextAction::SleepUntil(61_000));
    assert!(!harness.visitor.wants_event_stream());
    assert_eq!((harness.next_request(), harness.now), (RequestKind::Presence, 61_000));
}

#[test]
fn giving_up_sends_a_leave_and_reloading_queries_the_place() {
    let mut harness = VisitorHarness::queueing(VisitorPlan { leaves_after_ms: Some(2_000), ..basic_plan() });
    assert_eq!((harness.next_request(), harness.now), (RequestKind::Leave, 2_000));
    harness.respond(RequestKind::Leave, 200, json!({"state": "left"}));
    assert_eq!(harness.visitor.outcome(), Some(VisitorOutcome::LeftLine));
    assert!(harness.ledger.acknowledgements.contains(&(0, Acknowledgement::Left)));

    let mut harness = VisitorHarness::queueing(VisitorPlan { reloads_after_ms: Some(2_000), ..basic_plan() });
    assert_eq!((harness.next_request(), harness.now), (RequestKind::Place, 2_000));
}

#[test]
fn leaving_with_a_spent_ticket_records_no_acknowledgement() {
    let mut harness = VisitorHarness::queueing(VisitorPlan { leaves_after_ms: Some(2_000), ..basic_plan() });
    harness.now = 2_000;
    harness.respond(RequestKind::Leave, 200, json!({"state": "spent"}));
    assert_eq!(harness.visitor.outcome(), Some(VisitorOutcome::Spent));
    assert!(
        !harness.ledger.acknowledgements.contains(&(0, Acknowledgement::Left)),
        "leaving with a spent ticket must not be recorded as acknowledged"
    );
}

#[test]
fn a_command_with_an_unknown_outcome_is_retried_until_it_gets_a_response() {
    let mut harness = VisitorHarness::holding(basic_plan());
    assert_eq!(harness.next_request(), RequestKind::Booking);
    let begun = harness.now;
    harness.deliver(RequestKind::Booking, RequestOutcome::NoResponse(NoResponse::DroppedOnPurpose));
    assert_eq!(harness.next_request(), RequestKind::Booking);
    let unknown =
        RequestOutcome::RetryLater { status: 503, problem: "outcome-unknown".into(), retry_after_ms: 3_000 };
    let sent = harness.now;
    assert!(sent > begun, "the retry must be delayed");
    harness.deliver(RequestKind::Booking, unknown);
    assert_eq!(harness.next_request(), RequestKind::Booking);
    assert!(harness.now >= sent + 3_000, "the retry must honour Retry-After");
    harness.respond(RequestKind::Booking, 200, json!({"state": "booked"}));
    assert_eq!(harness.visitor.outcome(), Some(VisitorOutcome::Booked));
}

#[test]
fn a_visitor_retries_when_seats_are_taken_and_leaves_when_none_are_free() {
    let mut harness = VisitorHarness::inside(basic_plan());
    for _ in 1..MAX_SEAT_ATTEMPTS {
        assert_eq!(harness.next_request(), RequestKind::SeatMap);
        harness.choose_seats(&["G7"]);
        harness.respond(RequestKind::Hold, 409, problem_document("seats-taken"));
    }
    assert_eq!(harness.next_request(), RequestKind::SeatMap);
    for _ in 1..MAX_SHOWING_ATTEMPTS {
        harness.choose_seats(&[]);
        assert_eq!(harness.next_request(), RequestKind::SeatMap, "the visitor must try another showing");
    }
    harness.choose_seats(&[]);
    harness.respond(RequestKind::Leave, 200, json!({"state": "left"}));
    assert_eq!(harness.visitor.outcome(), Some(VisitorOutcome::SoldOut));
}

#[test]
fn a_visitor_who_does_not_pay_releases_the_hold_or_abandons_it() {
    let mut harness = VisitorHarness::holding(VisitorPlan { ending: VisitEnding::Releases, ..basic_plan() });
    assert_eq!(harness.next_request(), RequestKind::Release);
    harness.respond(RequestKind::Release, 200, json!({"state": "released"}));
    harness.respond(RequestKind::LeaveWindow, 200, json!({"state": "left"}));
    assert_eq!(harness.visitor.outcome(), Some(VisitorOutcome::GaveBack));

    let mut harness = VisitorHarness::holding(VisitorPlan {
        ending: VisitEnding::AbandonsHold,
        extends_hold: true,
        ..basic_plan()
    });
    assert_eq!(harness.next_request(), RequestKind::Extension);
    harness.respond(RequestKind::Extension, 201, json!({"state": "live"}));
    let NextAction::SleepUntil(until) = harness.next_action() else {
        panic!("expected `NextAction::SleepUntil`")
    };
    harness.now = until;
    assert_eq!(
        (harness.next_action(), harness.visitor.outcome()),
        (NextAction::Finished, Some(VisitorOutcome::Vanished))
    );
}

#[test]
fn a_repeated_command_that_does_not_return_200_is_an_inconsistency() {
    let mut harness = VisitorHarness::with_repeat_percent(basic_plan(), 100.0);
    harness.respond(RequestKind::Join, 201, json!({"state": "waiting", "number": 7}));
    assert_eq!(harness.next_request(), RequestKind::Join);
    harness.respond(RequestKind::Join, 200, json!({"state": "waiting", "number": 7}));
    assert_eq!((harness.ledger.inconsistencies.len(), harness.next_request()), (0, RequestKind::Place));

    let mut harness = VisitorHarness::with_repeat_percent(basic_plan(), 100.0);
    harness.respond(RequestKind::Join, 201, json!({"state": "waiting", "number": 7}));
    assert_eq!(harness.next_request(), RequestKind::Join);
    harness.respond(RequestKind::Join, 201, json!({"state": "waiting", "number": 8}));
    let answer = "201 no problem document".to_owned();
    assert_eq!(
        harness.ledger.inconsistencies,
        [(0, Inconsistency::DifferentResponse { kind: RequestKind::Join, answer })]
    );
}

#[test]
fn a_repeated_entry_may_return_410_after_an_outage() {
    let mut harness = VisitorHarness::with_repeat_percent(basic_plan(), 100.0);
    (harness.visitor.phase, harness.visitor.number) = (VisitorPhase::Admitted { enter_at: 0 }, Some(7));
    harness.respond(RequestKind::Entry, 200, json!({"state": "inside", "number": 7}));
    assert_eq!(harness.next_request(), RequestKind::Entry);
    harness.deliver(RequestKind::Entry, RequestOutcome::NoResponse(NoResponse::NoConnection));
    assert_eq!(harness.next_request(), RequestKind::Entry);
    harness.respond(RequestKind::Entry, 410, problem_document("gone"));
    assert_eq!((harness.ledger.inconsistencies.len(), harness.next_request()), (0, RequestKind::SeatMap));
}

#[test]
fn a_changed_number_and_a_forgotten_ticket_are_recorded_as_inconsistencies() {
    let mut harness = VisitorHarness::queueing(basic_plan());
    assert_eq!(harness.next_request(), RequestKind::Status);
    harness.respond(RequestKind::Status, 200, open_status(7));
    harness.respond(RequestKind::Place, 200, json!({"state": "waiting", "number": 8}));
    assert_eq!(harness.ledger.inconsistencies, [(0, Inconsistency::NumberChanged { before: 7, now: 8 })]);
    harness.visitor.page.schedule(RequestKind::Presence, harness.now);
    harness.respond(RequestKind::Presence, 404, problem_document("unknown-ticket"));
    assert_eq!(
        harness.ledger.inconsistencies[1],
        (0, Inconsistency::TicketForgotten { kind: RequestKind::Presence })
    );
    assert_eq!(harness.visitor.outcome(), Some(VisitorOutcome::Astray));
}

#[test]
fn wait_estimates_are_recorded_in_the_ledger() {
    let mut harness = VisitorHarness::new(basic_plan());
    harness.respond(RequestKind::Join, 201, json!({"state": "waiting", "number": 7}));
    let eta = json!({"expected": "2026-03-01T11:20:00Z", "early": "2026-03-01T11:18:30Z", "late": "2026-03-01T11:22:10Z"});
    harness.respond(
        RequestKind::Place,
        200,
        json!({"state": "waiting", "number": 7, "ahead": 6, "eta": eta}),
    );
    assert_eq!(harness.ledger.estimates.len(), 1);
    assert!(harness.ledger.estimates[0].earliest_at < harness.ledger.estimates[0].latest_at);
}
