//! Tests that explanations name the real cause for each way in which a ticket, a hold or a booking can end.

use serde_json::{Value, json};
use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::why::Explainer;
use usher_events::ids::{
    Actor, AdmissionId, BookingId, CheckInId, ExtensionId, HoldId, PaymentId, RefundId, Ticket,
};
use usher_opening::{Arrival, Command, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, seats, shop, staff};

use crate::valid_history;

/// A sale whose seat window has room for one: at 20:00:10, visitor 1 holds seat A1 for a minute and visitor 2
/// waits.
struct Scenario {
    sale: ScriptedSale,
    first_ticket: Ticket,
    second_ticket: Ticket,
    hold: HoldId,
}

impl Scenario {
    fn new() -> Self {
        let mut sim = ScriptedSale::new(
            json!({"capacity": 1, "enter_within_s": 30, "stay_for_s": 120, "hold_for_s": 60,
            "max_seats": 2, "late_payment_grace_s": 20, "max_payment_s": 172_800}),
        );
        sim.advance_to(5);
        let (one, two) = (sim.join(1), sim.join(2));
        sim.advance_to(10);
        sim.enter(one);
        let hold = sim.hold(one, "A1");
        Self { sale: sim, first_ticket: one, second_ticket: two, hold }
    }

    fn advance_to(&mut self, seconds: i64) -> &mut Self {
        self.sale.advance_to(seconds);
        self
    }

    fn execute(&mut self, actor: Actor, command: Command) -> &mut Self {
        self.sale.submit(actor, command);
        self
    }

    fn pay(&mut self) -> BookingId {
        self.sale.pay(self.hold, "p-1")
    }

    fn change_policy(&mut self, patch: Value) -> &mut Self {
        self.execute(staff(), Command::ChangePolicy { patch })
    }

    fn cancel_showing(&mut self, cancelled: bool) -> &mut Self {
        let patch = ShowingPatch { cancelled: Some(cancelled), ..ShowingPatch::default() };
        self.execute(
            staff(),
            Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false },
        )
    }

    fn start_payment(&mut self, pay_by_s: Option<u32>) -> PaymentId {
        let (hold, payment) = (self.hold, PaymentId(self.sale.id()));
        self.execute(
            shop(),
            Command::StartPayment { hold, payment, pay_by: pay_by_s.map(|s| OPENS_AT.plus_s(s)) },
        );
        payment
    }

    fn swap_seats(&mut self, names: &str) -> &mut Self {
        let (hold, ticket, seats) = (self.hold, self.first_ticket, seats(names));
        let swap = Command::Swap { hold, ticket, seats, wheelchair: false, ticket_types: Default::default() };
        self.execute(Actor::Visitor(ticket), swap)
    }

    fn extend_hold(&mut self) -> &mut Self {
        let (hold, ticket, extension) = (self.hold, self.first_ticket, ExtensionId(self.sale.id()));
        self.execute(Actor::Visitor(ticket), Command::Extend { hold, ticket, extension })
    }

    /// Returns the explanations of both tickets, and of seat A1 with its state at 20:00:30.
    fn explanations(&self, language: Language) -> [String; 3] {
        let (history, clock) = (valid_history(&self.sale.log), TimeFormatter::new("Asia/Seoul").unwrap());
        let why =
            Explainer { history: &history, clock: &clock }.in_language(language).including_reasons(true);
        [
            why.ticket(&self.first_ticket),
            why.ticket(&self.second_ticket),
            why.seat("A1", Some(OPENS_AT.plus_s(30))),
        ]
        .map(|explanation| explanation.unwrap().text(&clock, 0))
    }
}

const FIRST_TICKET_EXPLANATION: &[usize] = &[0];
const SECOND_TICKET_EXPLANATION: &[usize] = &[1];
const SEAT_EXPLANATION: &[usize] = &[2];
const TICKET_AND_SEAT_EXPLANATIONS: &[usize] = &[0, 2];

/// Runs a scenario and asserts that the selected explanations contain each phrase, or lack it if it starts
/// with `!`.
#[track_caller]
fn assert_explained<T>(stories: &[usize], phrases: &[&str], play: impl FnOnce(&mut Scenario) -> T) {
    let mut scenario = Scenario::new();
    play(&mut scenario);
    let (english, korean) =
        (scenario.explanations(Language::English), scenario.explanations(Language::Korean));
    for explanation in stories.iter().map(|at| &english[*at]) {
        for phrase in phrases {
            let (text, is_wanted) = phrase.strip_prefix('!').map_or((*phrase, true), |text| (text, false));
            assert_eq!(explanation.contains(text), is_wanted, "{phrase}\n{explanation}");
        }
    }
    assert!(
        korean.iter().all(|explanation| !explanation.contains("he ") && !explanation.contains("why-")),
        "{korean:?}"
    );
}

#[test]
fn explanation_names_the_real_cause_of_a_holds_end() {
    assert_explained(TICKET_AND_SEAT_EXPLANATIONS, &["no booking was confirmed by 20:01:10"], |s| {
        s.sale.advance_to(80)
    });
    assert_explained(
        TICKET_AND_SEAT_EXPLANATIONS,
        &["The visitor extended the hold until 20:02:10", "confirmed by 20:02:10"],
        |s| {
            s.extend_hold().advance_to(140);
        },
    );
    assert_explained(
        TICKET_AND_SEAT_EXPLANATIONS,
        &["until 20:02:10 because a payment was in progress"],
        |s| {
            s.start_payment(None);
            s.advance_to(80);
        },
    );
    assert_explained(
        TICKET_AND_SEAT_EXPLANATIONS,
        &["due by 2026-12-16 20:00:00", "not confirmed by its deadline, 20:00:00"],
        |s| {
            s.start_payment(Some(86_400));
            s.advance_to(90_000);
        },
    );
    assert_explained(
        TICKET_AND_SEAT_EXPLANATIONS,
        &["ended together with its slow payment", "!expired"],
        |s| {
            let (payment, hold) = (s.start_payment(Some(86_400)), s.hold);
            s.advance_to(200).execute(shop(), Command::EndPayment { hold, payment }).advance_to(201);
        },
    );
    assert_explained(
        TICKET_AND_SEAT_EXPLANATIONS,
        &["Staff key `kim` released the hold. Reason: “no money”."],
        |s| {
            s.start_payment(Some(86_400));
            s.execute(
                staff().with_reason("no money"),
                Command::Release { hold: s.hold, ticket: Ticket::HOUSE },
            );
        },
    );
    assert_explained(TICKET_AND_SEAT_EXPLANATIONS, &["The visitor released the hold"], |s| {
        s.execute(Actor::Visitor(s.first_ticket), Command::Release { hold: s.hold, ticket: s.first_ticket });
    });
    assert_explained(
        TICKET_AND_SEAT_EXPLANATIONS,
        &["The visitor gave up the place. That ended the hold."],
        |s| {
            s.execute(Actor::Visitor(s.first_ticket), Command::Leave { ticket: s.first_ticket });
        },
    );
    assert_explained(
        TICKET_AND_SEAT_EXPLANATIONS,
        &["Shop key `shop` ended the visit", "!The visitor ended"],
        |s| {
            s.execute(shop(), Command::LeaveWindow { ticket: s.first_ticket });
        },
    );
    assert_explained(
        TICKET_AND_SEAT_EXPLANATIONS,
        &["Staff key `kim` removed the ticket from the queue. Reason: “bot”. That ended"],
        |s| {
            s.execute(staff(), Command::Remove { ticket: s.first_ticket, reason: "bot".to_owned() });
        },
    );
    assert_explained(
        TICKET_AND_SEAT_EXPLANATIONS,
        &["because the venue cancelled the showing", "!expired"],
        |s| {
            s.cancel_showing(true).advance_to(11);
        },
    );
    assert_explained(TICKET_AND_SEAT_EXPLANATIONS, &["no booking was confirmed by 20:01:10"], |s| {
        s.execute(staff(), Command::Close).sale.advance_to(80)
    });
    assert_explained(
        SEAT_EXPLANATION,
        &["gave up this seat. Number 1 had the seat for 5 s", "At 20:00:30.000 the seat was free."],
        |s| {
            s.advance_to(15).swap_seats("A2");
        },
    );
}

#[test]
fn explanation_names_the_real_cause_of_a_refund() {
    assert_explained(FIRST_TICKET_EXPLANATION, &["after the hold and the grace period"], |s| {
        s.advance_to(100).pay()
    });
    assert_explained(FIRST_TICKET_EXPLANATION, &["after the showing had ended", "!grace"], |s| {
        s.start_payment(Some(3_600));
        let (starts_at, ends_at) = (Some(OPENS_AT.plus_s(50)), Some(Some(OPENS_AT.plus_s(90))));
        let patch = ShowingPatch { starts_at, ends_at, ..ShowingPatch::default() };
        s.execute(
            staff(),
            Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false },
        )
        .advance_to(100)
        .pay()
    });
    assert_explained(FIRST_TICKET_EXPLANATION, &["The venue had cancelled the showing", "!grace"], |s| {
        s.cancel_showing(true).advance_to(11).pay()
    });
    assert_explained(FIRST_TICKET_EXPLANATION, &["The venue had cancelled the showing"], |s| {
        s.cancel_showing(true).advance_to(11).cancel_showing(false).advance_to(100).pay()
    });
    assert_explained(
        FIRST_TICKET_EXPLANATION,
        &["Held A1 (evening)", "moved the showing to another hall", "!grace"],
        |s| {
            let plan = valid_history(&s.sale.log).halls.showings[0].hall.plan.clone().unwrap();
            let patch = ShowingPatch { plan: "other".parse().ok(), ..ShowingPatch::default() };
            s.advance_to(75).execute(staff(), Command::AddPlan { name: "other".parse().unwrap(), plan });
            s.execute(
                staff(),
                Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false },
            )
            .pay()
        },
    );
    assert_explained(FIRST_TICKET_EXPLANATION, &["no longer available"], |s| {
        let block = Command::BlockSeats {
            showing: evening_showing(),
            seats: seats("A1"),
            reason: "camera".to_owned(),
        };
        s.advance_to(75).execute(staff(), block).pay()
    });
    assert_explained(
        FIRST_TICKET_EXPLANATION,
        &["Staff had removed the ticket", "Shop key `shop` recorded the refund as paid"],
        |s| {
            let booking = s
                .execute(staff(), Command::Remove { ticket: s.first_ticket, reason: "bot".to_owned() })
                .pay();
            s.execute(
                shop(),
                Command::PayBack { refund: RefundId { booking, seats_left: 0 }, take_over: false },
            );
        },
    );
}

#[test]
fn explanation_names_the_real_cause_of_a_bookings_end() {
    assert_explained(
        TICKET_AND_SEAT_EXPLANATIONS,
        &["ended because the venue cancelled the showing", "!cancelled the booking"],
        |s| {
            s.pay();
            s.cancel_showing(true).advance_to(11);
        },
    );
    assert_explained(
        SEAT_EXPLANATION,
        &["Staff key `kim` cancelled the showing", "not on sale, because the showing was cancelled"],
        |s| {
            s.cancel_showing(true).advance_to(11);
        },
    );
    assert_explained(TICKET_AND_SEAT_EXPLANATIONS, &["The visitor cancelled the booking of A1"], |s| {
        let booking = s.change_policy(json!({"cancel_until_s": 0})).pay();
        s.execute(Actor::Visitor(s.first_ticket), Command::Cancel { booking, seat: None, as_visitor: false });
    });
    assert_explained(
        SEAT_EXPLANATION,
        &["`kim` moved the booking to another seat", "off sale. Reason: “broken”", "was not on sale"],
        |s| {
            let booking = s.pay();
            s.execute(
                staff(),
                Command::Move {
                    booking,
                    seats: seats("A2"),
                    block: Some("broken".to_owned()),
                    block_seats: Vec::new(),
                },
            );
        },
    );
    assert_explained(
        FIRST_TICKET_EXPLANATION,
        &["Checked in at door `east`", "undid the check-in", "`kim` replaced the door code"],
        |s| {
            let (booking, check_in) = (s.pay(), CheckInId(s.sale.id()));
            let reference = valid_history(&s.sale.log).sales.bookings[0].reference.clone().unwrap();
            let arrival = Arrival {
                reference,
                showing: Some(evening_showing()),
                door: "east".to_owned(),
                seats: Vec::new(),
                entered_at: None,
                refuses_unpaid: false,
            };
            s.execute(staff(), Command::CheckIn { check_in, arrival })
                .execute(staff(), Command::UndoCheckIn { check_in });
            s.execute(staff(), Command::ReplaceCode { booking });
        },
    );
}

#[test]
fn explanation_names_why_a_wait_in_the_queue_ended() {
    assert_explained(SECOND_TICKET_EXPLANATION, &["Has not been admitted yet", "!never"], |_| ());
    assert_explained(SECOND_TICKET_EXPLANATION, &["Was never admitted. The visitor left at 20:00:10"], |s| {
        s.execute(Actor::Visitor(s.second_ticket), Command::Leave { ticket: s.second_ticket });
    });
    assert_explained(SECOND_TICKET_EXPLANATION, &["Was never admitted. The ticket was removed"], |s| {
        s.execute(staff(), Command::Remove { ticket: s.second_ticket, reason: "bot".to_owned() });
    });
    assert_explained(
        SECOND_TICKET_EXPLANATION,
        &["Was admitted", "not admitted again after returning. The sale closed", "!never"],
        |s| {
            s.pay();
            s.advance_to(50)
                .execute(staff(), Command::Pause)
                .sale
                .mark_returned(&[Ticket::from_secret(&[2; 32])]);
            s.advance_to(60).execute(staff(), Command::Close);
        },
    );
    assert_explained(
        SECOND_TICKET_EXPLANATION,
        &["lost the place after 2 missed admissions", "!never"],
        |s| {
            s.pay();
            s.advance_to(50).sale.mark_returned(&[Ticket::from_secret(&[2; 32])]);
            s.advance_to(100);
        },
    );
    assert_explained(
        SECOND_TICKET_EXPLANATION,
        &["The sale had closed before the time to enter ran out", "!Did not enter"],
        |s| {
            s.pay();
            s.advance_to(11).execute(staff(), Command::Close).advance_to(60);
        },
    );
    assert_explained(
        SECOND_TICKET_EXPLANATION,
        &["admitted manually by staff key `kim`", "paused automatic admissions for 10 s"],
        |s| {
            let admission = AdmissionId(s.sale.id());
            s.execute(staff(), Command::Pause).pay();
            s.advance_to(20).execute(staff(), Command::AdmitByHand { admission, count: 1 });
        },
    );
}

#[test]
fn seat_explanation_names_who_benefited_from_a_staff_action() {
    let phrases = [
        "Staff key `kim` took the seat off sale. Reason: “camera”.",
        "Staff key `kim` freed the seat at 20:00:20.000. After 2 s it went to number 1, and was booked.",
    ];
    assert_explained(SEAT_EXPLANATION, &phrases, |s| {
        let block = Command::BlockSeats {
            showing: evening_showing(),
            seats: seats("A1"),
            reason: "camera".to_owned(),
        };
        s.swap_seats("A2").execute(staff(), block).advance_to(20);
        s.execute(staff(), Command::UnblockSeats { showing: evening_showing(), seats: seats("A1") })
            .advance_to(22)
            .swap_seats("A1")
            .pay()
    });
    assert_explained(
        SEAT_EXPLANATION,
        &["`kim` held the seat for the box office, without queueing", "booked the seat for the box"],
        |s| {
            let hold = s.swap_seats("A2").sale.hold(Ticket::HOUSE, "A1");
            s.sale.pay(hold, "p-2")
        },
    );
    assert_explained(
        SEAT_EXPLANATION,
        &["Staff key `kim` moved the booking of number 1 to this seat"],
        |s| {
            let booking = s.swap_seats("A2").pay();
            s.execute(
                staff(),
                Command::Move { booking, seats: seats("A1"), block: None, block_seats: Vec::new() },
            );
        },
    );
    assert_explained(
        SEAT_EXPLANATION,
        &["freed the seat at 20:00:10.000. After 1 s it went to number 2"],
        |s| {
            let two = s
                .execute(staff(), Command::Remove { ticket: s.first_ticket, reason: "bot".to_owned() })
                .advance_to(11)
                .second_ticket;
            s.sale.enter(two);
            s.sale.hold(two, "A1")
        },
    );
}

#[test]
fn booking_explanation_names_only_the_relaxed_rules_it_relied_on() {
    let expected_text = "set “seat limit per person” to 10 at 20:00:10.000. At opening time it was 2. The change lasted 0 ms.";
    assert_explained(TICKET_AND_SEAT_EXPLANATIONS, &[expected_text], |s| {
        s.change_policy(json!({"max_seats": 10}))
            .swap_seats("A1 A2 A3")
            .change_policy(json!({"max_seats": 2}))
            .start_payment(None);
        s.pay()
    });
    assert_explained(TICKET_AND_SEAT_EXPLANATIONS, &["Booking reference", "!changed rule"], |s| {
        s.change_policy(json!({"max_seats": 10, "hold_for_s": 600, "max_extensions": 5}))
            .swap_seats("A1 A2")
            .extend_hold()
            .advance_to(100)
            .start_payment(None);
        s.pay()
    });
    assert_explained(SEAT_EXPLANATION, &["set “hold time” to 10 min"], |s| {
        s.change_policy(json!({"hold_for_s": 600})).extend_hold().advance_to(200).pay()
    });
    assert_explained(SEAT_EXPLANATION, &["set “hold extensions allowed” to 2"], |s| {
        s.change_policy(json!({"max_extensions": 2})).extend_hold().extend_hold().pay()
    });
    assert_explained(SEAT_EXPLANATION, &["set “grace period for late payments” to 1 min 39 s"], |s| {
        s.change_policy(json!({"late_payment_grace_s": 99})).advance_to(100).pay()
    });
    assert_explained(
        SEAT_EXPLANATION,
        &["set “time for a slow payment” to 11 days 13 h 46 min 39 s"],
        |s| {
            s.change_policy(json!({"max_payment_s": 999_999, "sold_until_s": 999_999}))
                .start_payment(Some(500_000));
            s.pay()
        },
    );
    assert_explained(FIRST_TICKET_EXPLANATION, &["set “booking again in one visit” to on"], |s| {
        s.change_policy(json!({"books_again": true})).pay();
        let hold = s.sale.hold(s.first_ticket, "A2");
        s.sale.pay(hold, "p-2")
    });
}

#[test]
fn a_takeover_counts_as_an_outage_only_if_visitors_could_be_affected() {
    // A new writer takes over at `second`, and the next event comes 5 s later. Returns the outages in
    // seconds.
    let outages = |sim: &mut ScriptedSale, second: i64| {
        sim.now.0 = OPENS_AT.0 + second * 1_000;
        sim.take_over();
        sim.advance_to(second + 5);
        sim.submit(staff(), Command::SetMessage { message: Some("hello".to_owned()) });
        let seconds = |at: usher_events::time::Timestamp| at.ms_since(OPENS_AT) / 1_000;
        Vec::from_iter(
            valid_history(&sim.log).outages.iter().map(|(from, to)| (seconds(*from), seconds(*to))),
        )
    };
    assert_eq!(
        outages(&mut Scenario::new().sale, 20),
        [(10, 25)],
        "a takeover while a visitor chooses seats is an outage"
    );
    assert_eq!(
        outages(&mut Scenario::new().execute(staff(), Command::Close).sale, 20),
        [(10, 25)],
        "a takeover while a visitor pays is an outage"
    );
    for stop in [Command::Close, Command::Pause] {
        let mut scenario = Scenario::new();
        scenario.start_payment(Some(86_400));
        assert_eq!(
            outages(&mut scenario.execute(staff(), stop).advance_to(200).sale, 3_000),
            [],
            "a pending slow payment alone must not make an outage"
        );
    }
    for (second, expected) in [(-2, vec![]), (40, vec![(0, 40)])] {
        let mut sim = ScriptedSale::new(json!({}));
        sim.join(1);
        assert_eq!(outages(&mut sim, second), expected, "with a visitor in the lobby");
    }
}
