//! Each way in which a ticket, a hold, a booking or a seat can end is explained with its true cause.

use serde_json::{Value, json};
use usher_audit::why::Explainer;
use usher_audit::words::{Clock, Language};
use usher_events::ids::{
    Actor, AdmissionId, BookingId, CheckInId, ExtensionId, HoldId, PaymentId, RefundId, Ticket,
};
use usher_opening::{Arrival, Command, ShowingPatch};
use usher_testing::sale::{OPENS, ScriptedSale, evening, seats, shop, staff};

use crate::history;

/// At 20:00:10, number 1 holds A1 for a minute. Number 2 waits for the only slot.
struct Scene {
    house: ScriptedSale,
    one: Ticket,
    two: Ticket,
    hold: HoldId,
}

impl Scene {
    fn new() -> Self {
        let mut house = ScriptedSale::new(
            json!({"capacity": 1, "enter_within_s": 30, "stay_for_s": 120, "hold_for_s": 60,
            "max_seats": 2, "late_payment_grace_s": 20, "max_payment_s": 172_800}),
        );
        house.advance_to(5);
        let (one, two) = (house.join(1), house.join(2));
        house.advance_to(10);
        house.enter(one);
        let hold = house.hold(one, "A1");
        Self { house, one, two, hold }
    }

    fn at(&mut self, seconds: i64) -> &mut Self {
        self.house.advance_to(seconds);
        self
    }

    fn ask(&mut self, actor: Actor, command: Command) -> &mut Self {
        self.house.submit(actor, command);
        self
    }

    fn pay(&mut self) -> BookingId {
        self.house.pay(self.hold, "p-1")
    }

    fn policy(&mut self, patch: Value) -> &mut Self {
        self.ask(staff(), Command::ChangePolicy { patch })
    }

    fn cancel_showing(&mut self, cancelled: bool) -> &mut Self {
        let patch = ShowingPatch { cancelled: Some(cancelled), ..ShowingPatch::default() };
        self.ask(staff(), Command::ChangeShowing { showing: evening(), patch })
    }

    fn start_payment(&mut self, pay_by_s: Option<u32>) -> PaymentId {
        let (hold, payment) = (self.hold, PaymentId(self.house.id()));
        self.ask(shop(), Command::StartPayment { hold, payment, pay_by: pay_by_s.map(|s| OPENS.plus_s(s)) });
        payment
    }

    fn swap(&mut self, names: &str) -> &mut Self {
        let (hold, ticket, seats) = (self.hold, self.one, seats(names));
        let swap = Command::Swap { hold, ticket, seats, wheelchair: false, ticket_types: Default::default() };
        self.ask(Actor::Visitor(ticket), swap)
    }

    fn extend(&mut self) -> &mut Self {
        let (hold, ticket, extension) = (self.hold, self.one, ExtensionId(self.house.id()));
        self.ask(Actor::Visitor(ticket), Command::Extend { hold, ticket, extension })
    }

    /// The stories of both tickets, and of A1 with its state at 20:00:30.
    fn stories(&self, language: Language) -> [String; 3] {
        let (history, clock) = (history(&self.house.log), Clock::new("Asia/Seoul").unwrap());
        let why = Explainer { history: &history, clock: &clock }.in_language(language);
        [why.ticket(&self.one), why.ticket(&self.two), why.seat("A1", Some(OPENS.plus_s(30)))]
            .map(|story| story.unwrap().text(&clock, 0))
    }
}

const ONE: &[usize] = &[0];
const TWO: &[usize] = &[1];
const SEAT: &[usize] = &[2];
const ONE_AND_SEAT: &[usize] = &[0, 2];

/// Plays a scene. Each phrase must be in the `stories`, or must not if it starts with `!`.
#[track_caller]
fn check<T>(stories: &[usize], phrases: &[&str], play: impl FnOnce(&mut Scene) -> T) {
    let mut scene = Scene::new();
    play(&mut scene);
    let (english, korean) = (scene.stories(Language::English), scene.stories(Language::Korean));
    for story in stories.iter().map(|at| &english[*at]) {
        for phrase in phrases {
            let (text, is_wanted) = phrase.strip_prefix('!').map_or((*phrase, true), |text| (text, false));
            assert_eq!(story.contains(text), is_wanted, "{phrase}\n{story}");
        }
    }
    assert!(korean.iter().all(|story| !story.contains("he ") && !story.contains("why-")), "{korean:?}");
}

#[test]
fn a_hold_ends_with_its_true_cause() {
    check(ONE_AND_SEAT, &["no booking was confirmed by 20:01:10"], |s| s.house.advance_to(80));
    check(ONE_AND_SEAT, &["The visitor extended the hold until 20:02:10", "confirmed by 20:02:10"], |s| {
        s.extend().at(140);
    });
    check(ONE_AND_SEAT, &["until 20:02:10 because a payment was in progress"], |s| {
        s.start_payment(None);
        s.at(80);
    });
    check(ONE_AND_SEAT, &["due by 2026-12-16 20:00:00", "not confirmed by its deadline, 20:00:00"], |s| {
        s.start_payment(Some(86_400));
        s.at(90_000);
    });
    check(ONE_AND_SEAT, &["ended together with its slow payment", "!expired"], |s| {
        let (payment, hold) = (s.start_payment(Some(86_400)), s.hold);
        s.at(200).ask(shop(), Command::EndPayment { hold, payment }).at(201);
    });
    check(ONE_AND_SEAT, &["Operator `kim` released the hold. Reason: “no money”."], |s| {
        s.start_payment(Some(86_400));
        s.ask(staff().because("no money"), Command::Release { hold: s.hold, ticket: Ticket::HOUSE });
    });
    check(ONE_AND_SEAT, &["The visitor released the hold"], |s| {
        s.ask(Actor::Visitor(s.one), Command::Release { hold: s.hold, ticket: s.one });
    });
    check(ONE_AND_SEAT, &["The visitor gave up the place. That ended the hold."], |s| {
        s.ask(Actor::Visitor(s.one), Command::Leave { ticket: s.one });
    });
    check(ONE_AND_SEAT, &["Shop `shop` ended the visit", "!The visitor ended"], |s| {
        s.ask(shop(), Command::LeaveWindow { ticket: s.one });
    });
    check(
        ONE_AND_SEAT,
        &["Operator `kim` removed the ticket from the queue. Reason: “bot”. That ended"],
        |s| {
            s.ask(staff(), Command::Remove { ticket: s.one, reason: "bot".to_owned() });
        },
    );
    check(ONE_AND_SEAT, &["because the venue cancelled the showing", "!expired"], |s| {
        s.cancel_showing(true).at(11);
    });
    check(ONE_AND_SEAT, &["no booking was confirmed by 20:01:10"], |s| {
        s.ask(staff(), Command::Close).house.advance_to(80)
    });
    check(
        SEAT,
        &["gave up this seat. Number 1 had the seat for 5 s", "At 20:00:30.000 the seat was free."],
        |s| {
            s.at(15).swap("A2");
        },
    );
}

#[test]
fn a_refund_names_its_true_cause() {
    check(ONE, &["after the hold and the grace period"], |s| s.at(100).pay());
    check(ONE, &["The venue had cancelled the showing", "!grace"], |s| s.cancel_showing(true).at(11).pay());
    check(ONE, &["The venue had cancelled the showing"], |s| {
        s.cancel_showing(true).at(11).cancel_showing(false).at(100).pay()
    });
    check(ONE, &["Held A1 (evening)", "moved the showing to another hall", "!grace"], |s| {
        let plan = history(&s.house.log).halls.showings[0].hall.plan.clone().unwrap();
        let patch = ShowingPatch { plan: "other".parse().ok(), ..ShowingPatch::default() };
        s.at(75).ask(staff(), Command::AddPlan { name: "other".parse().unwrap(), plan });
        s.ask(staff(), Command::ChangeShowing { showing: evening(), patch }).pay()
    });
    check(ONE, &["no longer available"], |s| {
        let block =
            Command::BlockSeats { showing: evening(), seats: seats("A1"), reason: "camera".to_owned() };
        s.at(75).ask(staff(), block).pay()
    });
    check(ONE, &["Staff had removed the ticket", "Shop `shop` recorded the refund as paid"], |s| {
        let booking = s.ask(staff(), Command::Remove { ticket: s.one, reason: "bot".to_owned() }).pay();
        s.ask(shop(), Command::PayBack { refund: RefundId { booking, seats_left: 0 } });
    });
}

#[test]
fn a_booking_ends_with_its_true_cause() {
    check(ONE_AND_SEAT, &["ended because the venue cancelled the showing", "!cancelled the booking"], |s| {
        s.pay();
        s.cancel_showing(true).at(11);
    });
    check(
        SEAT,
        &["Operator `kim` cancelled the showing", "not on sale, because the showing was cancelled"],
        |s| {
            s.cancel_showing(true).at(11);
        },
    );
    check(ONE_AND_SEAT, &["The visitor cancelled the booking of A1"], |s| {
        let booking = s.policy(json!({"cancel_until_s": 0})).pay();
        s.ask(Actor::Visitor(s.one), Command::Cancel { booking, seat: None });
    });
    check(
        SEAT,
        &["`kim` moved the booking to another seat", "off sale. Reason: “broken”", "was not on sale"],
        |s| {
            let booking = s.pay();
            s.ask(staff(), Command::Move { booking, seats: seats("A2"), block: Some("broken".to_owned()) });
        },
    );
    check(ONE, &["Checked in at door `east`", "undid the check-in", "`kim` replaced the door code"], |s| {
        let (booking, check_in) = (s.pay(), CheckInId(s.house.id()));
        let reference = history(&s.house.log).sales.bookings[0].reference.clone().unwrap();
        let arrival = Arrival {
            reference,
            showing: None,
            door: "east".to_owned(),
            seats: Vec::new(),
            entered_at: None,
        };
        s.ask(staff(), Command::CheckIn { check_in, arrival })
            .ask(staff(), Command::UndoCheckIn { check_in });
        s.ask(staff(), Command::ReplaceCode { booking });
    });
}

#[test]
fn a_wait_ends_with_its_true_cause() {
    check(TWO, &["Has not been admitted yet", "!never"], |_| ());
    check(TWO, &["Was never admitted. The visitor left at 20:00:10"], |s| {
        s.ask(Actor::Visitor(s.two), Command::Leave { ticket: s.two });
    });
    check(TWO, &["Was never admitted. The ticket was removed"], |s| {
        s.ask(staff(), Command::Remove { ticket: s.two, reason: "bot".to_owned() });
    });
    check(TWO, &["Was admitted", "not admitted again after returning. The sale closed", "!never"], |s| {
        s.pay();
        s.at(50).ask(staff(), Command::Pause).house.mark_returned(&[Ticket::of_secret(&[2; 32])]);
        s.at(60).ask(staff(), Command::Close);
    });
    check(TWO, &["lost the place after 2 missed admissions", "!never"], |s| {
        s.pay();
        s.at(50).house.mark_returned(&[Ticket::of_secret(&[2; 32])]);
        s.at(100);
    });
    check(TWO, &["The sale had closed before the time to enter ran out", "!Did not enter"], |s| {
        s.pay();
        s.at(11).ask(staff(), Command::Close).at(60);
    });
    check(TWO, &["admitted manually by operator `kim`", "paused automatic admissions for 10 s"], |s| {
        let admission = AdmissionId(s.house.id());
        s.ask(staff(), Command::Pause).pay();
        s.at(20).ask(staff(), Command::AdmitByHand { admission, count: 1 });
    });
}

#[test]
fn a_seat_names_who_benefited_from_staff() {
    let phrases = [
        "Operator `kim` took the seat off sale. Reason: “camera”.",
        "Operator `kim` freed the seat at 20:00:20.000. After 2 s it went to number 1, and was booked.",
    ];
    check(SEAT, &phrases, |s| {
        let block =
            Command::BlockSeats { showing: evening(), seats: seats("A1"), reason: "camera".to_owned() };
        s.swap("A2").ask(staff(), block).at(20);
        s.ask(staff(), Command::UnblockSeats { showing: evening(), seats: seats("A1") })
            .at(22)
            .swap("A1")
            .pay()
    });
    check(
        SEAT,
        &["`kim` held the seat for the box office, without queueing", "booked the seat for the box"],
        |s| {
            let hold = s.swap("A2").house.hold(Ticket::HOUSE, "A1");
            s.house.pay(hold, "p-2")
        },
    );
    check(SEAT, &["Operator `kim` moved the booking of number 1 to this seat"], |s| {
        let booking = s.swap("A2").pay();
        s.ask(staff(), Command::Move { booking, seats: seats("A1"), block: None });
    });
    check(SEAT, &["freed the seat at 20:00:10.000. After 1 s it went to number 2"], |s| {
        let two = s.ask(staff(), Command::Remove { ticket: s.one, reason: "bot".to_owned() }).at(11).two;
        s.house.enter(two);
        s.house.hold(two, "A1")
    });
}

#[test]
fn a_booking_names_only_the_changed_rules_that_it_needed() {
    let says = "set `max_seats` to 10 at 20:00:10.000, while the policy at opening time said 2. The change lasted 0 ms.";
    check(ONE_AND_SEAT, &[says], |s| {
        s.policy(json!({"max_seats": 10})).swap("A1 A2 A3").policy(json!({"max_seats": 2})).pay()
    });
    check(ONE_AND_SEAT, &["!changed rule"], |s| {
        s.policy(json!({"max_seats": 10, "hold_for_s": 600, "max_extensions": 5}))
            .swap("A1 A2")
            .extend()
            .at(100)
            .pay()
    });
    check(SEAT, &["set `hold_for_s` to 600"], |s| {
        s.policy(json!({"hold_for_s": 600})).extend().at(200).pay()
    });
    check(SEAT, &["set `max_extensions` to 2"], |s| {
        s.policy(json!({"max_extensions": 2})).extend().extend().pay()
    });
    check(SEAT, &["set `late_payment_grace_s` to 99"], |s| {
        s.policy(json!({"late_payment_grace_s": 99})).at(100).pay()
    });
    check(SEAT, &["set `max_payment_s` to 999999"], |s| {
        s.policy(json!({"max_payment_s": 999_999})).start_payment(Some(500_000));
        s.pay()
    });
    check(ONE, &["set `books_again` to true"], |s| {
        s.policy(json!({"books_again": true})).pay();
        let hold = s.house.hold(s.one, "A2");
        s.house.pay(hold, "p-2")
    });
}

#[test]
fn a_takeover_is_an_outage_only_while_somebody_could_be_affected() {
    // The writer changes at `second`, and the next event comes 5 s later. Returns the outages in seconds.
    let outages = |house: &mut ScriptedSale, second: i64| {
        house.now.0 = OPENS.0 + second * 1_000;
        house.take_over();
        house.advance_to(second + 5);
        house.submit(staff(), Command::SetMessage { message: Some("hello".to_owned()) });
        let seconds = |at: usher_events::time::Timestamp| at.ms_since(OPENS) / 1_000;
        Vec::from_iter(history(&house.log).outages.iter().map(|(from, to)| (seconds(*from), seconds(*to))))
    };
    assert_eq!(outages(&mut Scene::new().house, 20), [(10, 25)], "while choosing");
    assert_eq!(outages(&mut Scene::new().ask(staff(), Command::Close).house, 20), [(10, 25)], "while paying");
    for stop in [Command::Close, Command::Pause] {
        let mut scene = Scene::new();
        scene.start_payment(Some(86_400));
        assert_eq!(
            outages(&mut scene.ask(staff(), stop).at(200).house, 3_000),
            [],
            "only a slow payment is open"
        );
    }
    for (second, expected) in [(-2, vec![]), (40, vec![(0, 40)])] {
        let mut house = ScriptedSale::new(json!({}));
        house.join(1);
        assert_eq!(outages(&mut house, second), expected, "with a lobby");
    }
}
