use serde_json::{Value, json};

use super::*;

const ANN: Ticket = Ticket([7; 32]);
const ANNS_LAPTOP: Ticket = Ticket([8; 32]);
const HOUR_MS: i64 = 3_600_000;
const STARTS_AT: i64 = 100 * HOUR_MS;
const ID: &str = "00000000-0000-0000-0000-000000000001";

/// An opening with two seats in Gangnam and in Jeju, and one visitor.
struct Sale {
    demand: Demand,
    offset: u64,
    now: i64,
}

fn plan(seats: &[&str], details: &Value) -> Value {
    let seats = Vec::from_iter(seats.iter().map(|seat| json!({"seat_guid": seat})));
    json!({"seating": {"name": "Hall", "zones": [{"rows": [{"seats": seats}]}]}, "details": details})
}

fn showing(id: &str, venue: &str, plan: &str) -> Value {
    json!({"showing": id, "title": "Lights", "starts_at": STARTS_AT, "plan": plan, "venue": venue})
}

impl Sale {
    fn new() -> Self {
        Self::with(&json!({}), &json!({}))
    }

    fn with(policy: &Value, details: &Value) -> Self {
        let mut sale = Self { demand: Demand::default(), offset: 0, now: 0 };
        sale.log(
            "OpeningScheduled",
            json!({
                "title": "Lights", "opens_at": 0, "closes_at": STARTS_AT, "policy": policy,
                "seed_commitment": "0".repeat(64), "draw_key_id": "a", "plans": {"two": plan(&["A1", "A2"], details)},
                "showings": [showing("gangnam", "Gangnam", "two"), showing("jeju", "Jeju", "two")],
            }),
        );
        sale.log("VisitorJoined", json!({"ticket": ANN, "number": 1}));
        sale
    }

    /// Applies an event of a visitor, a second after the last one.
    fn log(&mut self, kind: &str, body: Value) {
        self.now += 1_000;
        self.log_at_once(kind, body);
    }

    fn log_at_once(&mut self, kind: &str, body: Value) {
        let json = format!(r#"{{"type":"{kind}","v":1,"at":{},{}"#, self.now, &body.to_string()[1..]);
        let event = serde_json::from_str(&json).unwrap();
        let metadata = serde_json::from_value(body["metadata"].clone()).unwrap_or_default();

        self.offset += 1;
        self.demand.apply(&DemandRecord {
            offset: self.offset,
            event: &event,
            metadata: &metadata,
            by_visitor: true,
        });
    }

    fn enter(&mut self, venue: Option<&str>) {
        self.log("VisitorEntered", json!({"ticket": ANN, "leave_by": 0, "metadata": {"venue": venue}}));
    }

    fn decline(&mut self, venue: Option<&str>) {
        let body = json!({"waiting": [ANN], "waitlisted": [], "skipped": true, "metadata": {"venue": venue}});
        self.log("VisitorsRequeued", body);
    }

    /// Waits as in the logs of 0.9.0.
    fn wait(&mut self, venue: Option<&str>) {
        self.decline(venue);
        self.log_at_once("VisitorsWentAway", json!({"tickets": [ANN]}));
    }

    fn wait_with_party(&mut self, venue: &str, seats: u32) {
        let party = json!({"seats": seats, "wheelchair": false});
        self.log("VenueWaitStarted", json!({"ticket": ANN, "number": 1, "venue": venue, "party": party}));
    }

    /// Calls her to the venue's showing, for two seats.
    fn call(&mut self, venue: &str) {
        let called = [json!({"ticket": ANN, "number": 1, "party": {"seats": 2, "wheelchair": false}})];
        let showing = venue.to_lowercase();
        self.log(
            "VisitorsCalled",
            json!({"venue": venue, "showing": showing, "called": called, "enter_by": 0}),
        );
    }

    fn end_call(&mut self, ticket: Ticket, showing: &str, outcome: &str) {
        let call = json!({"ticket": ticket, "number": 1, "showing": showing, "outcome": outcome,
                          "party": {"seats": 2, "wheelchair": false}});
        self.log("CallsEnded", json!({"calls": [call]}));
    }

    /// The seats that are wanted in Gangnam and in Jeju.
    fn seats_wanted(&self) -> [i64; 2] {
        ["gangnam", "jeju"].map(|venue| self.demand.venues[&Some(venue.to_owned())].seats_wanted)
    }

    /// The outcomes of her waits, and those of her calls.
    fn outcomes(&self, ticket: Ticket) -> [Vec<&str>; 2] {
        let WaitHistory { waits, calls } = &self.demand.waits[&ticket];
        [
            waits.iter().map(|wait| wait.end.map_or("open", |(_, outcome)| outcome.name())).collect(),
            calls.iter().map(|call| call.end.map_or("open", |(_, outcome)| outcome.as_str())).collect(),
        ]
    }

    fn hold(&mut self, showing: &str, seats: &[&str]) {
        self.log(
            "SeatsHeld",
            json!({"hold": ID, "ticket": ANN, "showing": showing, "seats": seats, "expires_at": 0, "leave_by": 0}),
        );
    }

    fn book(&mut self, ticket: Ticket, showing: &str, seats: &[&str]) {
        let body = json!({"booking": ID, "hold": ID, "ticket": ticket, "showing": showing, "seats": seats,
                          "payment_reference": "p", "late": false, "visit_ended": false});
        self.log("BookingConfirmed", body);
    }

    /// The venue and the outcome under which the only visitor is counted.
    fn counted(&self) -> (Option<&str>, FanOutcome) {
        let parts =
            self.demand.venues.values().flat_map(|venue| FanOutcome::ALL.map(|outcome| (venue, outcome)));
        let used = Vec::from_iter(parts.filter(|(venue, outcome)| venue.fans(*outcome) != 0));

        let [(venue, outcome)] = used[..] else { panic!("she must be in exactly one part: {used:?}") };
        assert_eq!(venue.fans(outcome), 1);
        (venue.name.as_deref(), outcome)
    }

    fn gangnam_sold_out_at(&self) -> Option<i64> {
        self.demand.venues[&Some("gangnam".to_owned())].sold_out_at.map(|at| at.0)
    }
}

#[test]
fn a_fan_belongs_to_her_latest_wait_or_else_to_her_first_entry() {
    let mut sale = Sale::new();
    assert_eq!(sale.counted(), (None, FanOutcome::Queuing));

    sale.enter(Some("gang-nam"));
    sale.decline(Some("Jeju"));
    sale.enter(Some("Jeju"));
    assert_eq!(sale.counted(), (Some("Gangnam"), FanOutcome::Queuing));

    sale.wait(Some("Jeju"));
    assert_eq!(sale.counted(), (Some("Jeju"), FanOutcome::AskedToWait));

    sale.wait(None);
    assert_eq!(sale.counted(), (Some("Gangnam"), FanOutcome::AskedToWait));
}

#[test]
fn silence_after_a_plain_decline_is_not_a_choice_to_wait() {
    let mut later = Sale::new();
    later.decline(None);
    later.log("VisitorsWentAway", json!({"tickets": [ANN]}));

    let mut with_others = Sale::new();
    with_others.decline(None);
    with_others.log_at_once("VisitorsWentAway", json!({"tickets": [ANN, ANNS_LAPTOP]}));

    let mut after_another_record = Sale::new();
    after_another_record.decline(None);
    after_another_record.log_at_once("MessageChanged", json!({"message": null}));
    after_another_record.log_at_once("VisitorsWentAway", json!({"tickets": [ANN]}));

    for sale in [later, with_others, after_another_record] {
        assert_eq!(sale.counted(), (None, FanOutcome::Queuing));
    }
}

#[test]
fn a_fan_waits_until_she_holds_seats_and_then_counts_where_she_books() {
    let mut sale = Sale::new();
    sale.wait(Some("Gangnam"));
    sale.log("VisitorsReturned", json!({"tickets": [ANN]}));
    sale.enter(Some("Jeju"));
    assert_eq!(sale.counted(), (Some("Gangnam"), FanOutcome::AskedToWait));

    sale.hold("jeju", &["A1"]);
    assert_eq!(sale.counted(), (Some("Gangnam"), FanOutcome::Queuing));

    sale.book(ANN, "jeju", &["A1"]);
    assert_eq!(sale.counted(), (Some("Gangnam"), FanOutcome::BookedElsewhere));

    sale.book(ANN, "gangnam", &["A1"]);
    sale.log("VisitorLeft", json!({"ticket": ANN, "state": "done"}));
    assert_eq!(sale.counted(), (Some("Gangnam"), FanOutcome::BookedThere));
}

#[test]
fn a_wait_moves_to_her_new_queue_ticket_and_ends_with_it() {
    let mut sale = Sale::new();
    sale.wait(Some("Gangnam"));

    sale.log(
        "TicketMoved",
        json!({"from": ANN, "to": ANNS_LAPTOP, "state": "waiting", "subject": "0".repeat(64)}),
    );
    assert_eq!(sale.counted(), (Some("Gangnam"), FanOutcome::AskedToWait));

    sale.log("AdmissionsExpired", json!({"away": [], "spent": [ANNS_LAPTOP]}));
    assert_eq!(sale.counted(), (Some("Gangnam"), FanOutcome::Left));
}

#[test]
fn a_party_is_wanted_at_the_venue_of_her_latest_wait_until_she_holds_seats() {
    let mut sale = Sale::new();
    sale.wait_with_party("Gangnam", 4);
    assert_eq!(sale.seats_wanted(), [4, 0]);

    sale.wait_with_party("Jeju", 2);
    sale.call("Jeju");
    sale.end_call(ANN, "jeju", "declined");
    sale.call("Jeju");
    assert_eq!(sale.seats_wanted(), [0, 2]);
    assert_eq!(sale.counted(), (Some("Jeju"), FanOutcome::AskedToWait));

    sale.hold("jeju", &["A1", "A2"]);
    sale.end_call(ANN, "jeju", "held");
    assert_eq!(sale.seats_wanted(), [0, 0]);
    assert_eq!(sale.outcomes(ANN), [["changed", "held"], ["declined", "held"]]);
}

#[test]
fn a_fan_no_longer_waits_after_she_stops_misses_a_call_or_leaves() {
    for (kind, body, outcome, part) in [
        (
            "VenueWaitStopped",
            json!({"ticket": ANN, "number": 1, "venue": "Jeju"}),
            "stopped",
            FanOutcome::Queuing,
        ),
        ("AdmissionsExpired", json!({"away": [ANN], "spent": []}), "missed", FanOutcome::Queuing),
        ("AdmissionsExpired", json!({"away": [], "spent": [ANN]}), "missed", FanOutcome::Left),
        ("VisitorLeft", json!({"ticket": ANN, "state": "left"}), "left", FanOutcome::Left),
    ] {
        let mut sale = Sale::new();
        sale.wait_with_party("Jeju", 2);
        sale.log(kind, body);

        assert_eq!(sale.counted(), (Some("Jeju"), part));
        assert_eq!(sale.seats_wanted(), [0, 0]);
        assert_eq!(sale.outcomes(ANN)[0], [outcome]);
    }
}

#[test]
fn a_wait_of_an_old_log_is_for_one_seat_and_survives_a_missed_turn() {
    let mut sale = Sale::new();
    sale.wait(Some("Gangnam"));
    sale.log("AdmissionsExpired", json!({"away": [ANN], "spent": []}));

    assert_eq!(sale.seats_wanted(), [1, 0]);
}

#[test]
fn a_fan_whom_the_previous_release_stored_waits_for_one_seat() {
    let stored = r#"{"latest_wait": {"time": {"offset": 7, "at": 0}, "venue": "jeju"}, "is_waiting": true}"#;
    let fan: Fan = serde_json::from_str(stored).unwrap();

    assert_eq!((fan.venue().as_deref(), fan.seats_wanted()), (Some("jeju"), 1));
}

#[test]
fn her_waits_and_calls_follow_her_place_to_a_new_queue_ticket() {
    let mut sale = Sale::new();
    sale.wait_with_party("Gangnam", 2);
    sale.call("Gangnam");
    sale.wait_with_party("Jeju", 2);
    sale.end_call(ANN, "gangnam", "changed");
    sale.call("Jeju");
    sale.log(
        "TicketMoved",
        json!({"from": ANN, "to": ANNS_LAPTOP, "state": "admitted", "subject": "0".repeat(64)}),
    );
    sale.end_call(ANNS_LAPTOP, "jeju", "withdrawn");

    assert_eq!(sale.outcomes(ANNS_LAPTOP), [["changed", "open"], ["changed", "withdrawn"]]);
}

#[test]
fn a_venue_first_sells_out_with_its_last_booking_by_any_seller() {
    let mut sale = Sale::new();
    sale.log("ShowingAdded", json!({"showing": showing("late", "GANGNAM", "two")}));
    sale.book(Ticket::HOUSE, "gangnam", &["A1", "A2"]);
    sale.hold("late", &["A1", "A2"]);
    assert_eq!(sale.gangnam_sold_out_at(), None);

    sale.book(ANN, "late", &["A1", "A2"]);
    let first = sale.now;
    sale.log("ShowingAdded", json!({"showing": showing("extra", "Gangnam", "two")}));
    sale.book(Ticket::HOUSE, "extra", &["A1", "A2"]);

    assert_eq!(sale.gangnam_sold_out_at(), Some(first));
}

#[test]
fn seats_that_not_everybody_may_book_do_not_keep_a_venue_from_selling_out() {
    let reserving = json!({"wheelchair_until_s": 3_600});
    let wheelchair = json!({"kinds": {"A2": "wheelchair"}});

    for (policy, details, sells_out) in [
        (json!({}), json!({"kinds": {"A2": "house"}}), true),
        (json!({}), json!({"blocked": {"A2": "camera"}}), true),
        (reserving, wheelchair.clone(), true),
        (json!({}), wheelchair, false),
    ] {
        let mut sale = Sale::with(&policy, &details);
        sale.book(ANN, "gangnam", &["A1"]);
        assert_eq!(sale.gangnam_sold_out_at().is_some(), sells_out, "{policy} {details}");
    }
}

#[test]
fn a_released_house_seat_must_be_booked_too() {
    let mut sale = Sale::with(&json!({}), &json!({"kinds": {"A2": "house"}}));
    let mut released = showing("gangnam", "Gangnam", "two");
    released["released"] = json!(["A2"]);
    sale.log("HouseSeatsReleased", json!({"showing": released, "unblocked": []}));

    sale.book(ANN, "gangnam", &["A1"]);
    assert_eq!(sale.gangnam_sold_out_at(), None);

    sale.book(ANN, "gangnam", &["A2"]);
    assert_eq!(sale.gangnam_sold_out_at(), Some(sale.now));
}

#[test]
fn a_venue_whose_seats_are_all_blocked_has_not_sold_out() {
    let mut sale = Sale::new();

    sale.log("SeatsBlocked", json!({"showing": "gangnam", "seats": ["A1", "A2"], "reason": "flood"}));

    assert_eq!(sale.gangnam_sold_out_at(), None);
}

#[test]
fn a_larger_hall_keeps_the_bookings_and_adds_its_seats() {
    let mut sale = Sale::new();
    sale.book(ANN, "gangnam", &["A1"]);
    sale.log(
        "PlanAdded",
        json!({"name": "four", "plan": plan(&["A1", "A2", "A3", "A4"], &json!({"blocked": {"A4": "x"}}))}),
    );
    sale.log("HallChanged", json!({"showing": showing("gangnam", "Gangnam", "four"), "fresh": false}));

    sale.book(ANN, "gangnam", &["A2"]);
    assert_eq!(sale.gangnam_sold_out_at(), None);

    sale.book(ANN, "gangnam", &["A3"]);
    assert_eq!(sale.gangnam_sold_out_at(), Some(sale.now));
}

#[test]
fn a_booked_seat_that_becomes_a_house_seat_leaves_the_others_on_sale() {
    for (house_seat, last_seats) in [("A1", &["A0", "A2"][..]), ("A2", &["A0"])] {
        let mut sale = Sale::new();
        sale.book(ANN, "gangnam", &["A1"]);
        let three = plan(&["A0", "A1", "A2"], &json!({"kinds": {house_seat: "house"}}));
        sale.log("PlanAdded", json!({"name": "three", "plan": three}));
        sale.log("HallChanged", json!({"showing": showing("gangnam", "Gangnam", "three"), "fresh": false}));

        for seat in last_seats {
            assert_eq!(sale.gangnam_sold_out_at(), None, "{seat} is still on sale");
            sale.book(ANN, "gangnam", &[seat]);
        }
        assert_eq!(sale.gangnam_sold_out_at(), Some(sale.now));
    }
}
