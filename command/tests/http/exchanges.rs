//! Tests of exchanges across openings that two instances own, also after an interruption between any two steps.

use serde_json::{Value, json};
use usher_command::writer::{Owner, Reply};
use usher_events::event::ExchangeLink;
use usher_events::ids::{Actor, BookingId, HoldId, OpeningId, PaymentReference};
use usher_events::time::Timestamp;
use usher_log::simulated::SimulatedLog;
use usher_opening::{Command, CommandResult, ExchangeRequest, Request};

use crate::http::fixtures::{opening_in_hall, timestamp_from_now};
use crate::http::forwarding::{ListeningInstance, start_listening_instance};
use crate::http::instance::{PARTITION_COUNT, POLLING_WAIT};
use crate::http::requests::{OPERATOR_KEY, TestRequest, delete, patch, post, put, test_id};

const OLD: u128 = 2;
const HOLD: u128 = 3;
const NEW: u128 = 4;

/// An opening and the instance that owns it.
struct Week {
    id: OpeningId,
    owner: ListeningInstance,
}

impl Week {
    fn path(&self, rest: &str) -> String {
        format!("/v1/openings/{}{rest}", self.id)
    }

    /// Schedules the opening, and holds G2 for `price`.
    async fn open(&self, price: u64, hold: u128) {
        let mut body = opening_in_hall(self.id.as_str(), -1);
        body["details"]["hall-1"]["category_prices"] = json!({"Prime": {"amount": price, "currency": "KRW"}});
        let hold = put(self.path(&format!("/holds/{}", test_id(hold))))
            .json(&json!({"showing": "evening", "seats": ["G2"]}));

        for request in [put(self.path("")).json(&body), hold] {
            self.owner.send(&request.bearer(OPERATOR_KEY)).await.expect_status(201);
        }
    }

    /// Runs one step of an exchange, as a server does before it is killed.
    async fn decide(&self, command: Command) -> CommandResult {
        let digest = command.digest(&self.id);
        let id = command.own_id(&digest).unwrap();
        let request =
            Request::new(id, digest, Actor::Operator("till-1".into()), Timestamp::default(), command);

        match self.owner.writers().decide(self.id.clone(), request).await {
            Ok(Reply::Done { resource, .. }) => *resource,
            other => panic!("{other:?}"),
        }
    }

    /// Undoing an exchange that never started changes nothing, and returns the booking.
    async fn booking(&self, booking: u128) -> Option<Value> {
        let path = self.path(&format!("/bookings/{}/exchanges/{}", test_id(booking), test_id(99)));
        let response = self.owner.send(&delete(path).bearer(OPERATOR_KEY)).await;
        (response.status != 404).then(|| response.expect_status(200))
    }
}

/// A guest has paid 12,000 won in the `old` week, and staff hold a seat for 9,000 in the `new` one.
struct Counter {
    old: Week,
    new: Week,
}

impl Counter {
    async fn new() -> Self {
        let log = SimulatedLog::new(PARTITION_COUNT);
        let old =
            Week { id: OpeningId::new("concert").unwrap(), owner: start_listening_instance(&log, 0).await };
        let writers = old.owner.writers();
        let mut ids = (0..).map(|n| OpeningId::new(&format!("week-{n}")).unwrap());
        let id = ids.find(|id| writers.partition_of(id) != writers.partition_of(&old.id)).unwrap();
        let new = Week { id, owner: start_listening_instance(&log, 1).await };

        let own = writers.partition_of(&new.id);
        new.owner.assign(&[own]);
        old.owner.assign(&Vec::from_iter((0..PARTITION_COUNT).filter(|partition| *partition != own)));
        for (week, other) in [(&old, &new), (&new, &old)] {
            let is_known = async || {
                week.owner.writers().owner(&week.id) == Owner::Me
                    && matches!(other.owner.writers().owner(&week.id), Owner::Other(_))
            };
            POLLING_WAIT.until("both instances to know the owner", is_known).await;
        }

        old.open(12_000, 1).await;
        new.open(9_000, HOLD).await;
        let sale = put(old.path(&format!("/bookings/{}", test_id(OLD)))).bearer(OPERATOR_KEY);
        old.owner
            .send(&sale.json(&json!({"hold": test_id(1), "payment_reference": "sale"})))
            .await
            .expect_status(201);
        Self { old, new }
    }

    /// The exchange was interrupted after its first step or, if `is_booked`, its second.
    async fn interrupted(is_booked: bool) -> Self {
        let counter = Self::new().await;
        let Self { old, new } = &counter;
        let exchange = Box::new(ExchangeRequest {
            new_booking: BookingId(test_id(NEW)),
            hold: Some(HoldId(test_id(HOLD))),
            keep: Vec::new(),
            ticket_types: Default::default(),
            paid: Default::default(),
            difference: None,
            payment_reference: PaymentReference::new("exchange").unwrap(),
        });
        let price = json!({"amount": 9_000, "currency": "KRW"});
        let quote = json!({"showing": "evening", "hold": test_id(HOLD), "seats": ["G2"], "fares": {}, "price": price});
        let quote = serde_json::from_value(quote).unwrap();

        let booking = BookingId(test_id(OLD));
        let started = old
            .decide(Command::StartExchange { booking, new_opening: new.id.clone(), exchange, quote })
            .await;
        let CommandResult::Booking { unfinished_exchange: Some(started), .. } = started else {
            panic!("{started:?}")
        };
        if is_booked {
            let link = Box::new(ExchangeLink { opening: old.id.clone(), booking, ..started.new.clone() });
            new.decide(Command::BookExchange {
                booking: started.new.booking,
                old: link,
                order: started.order.into(),
            })
            .await;
        }
        counter
    }

    fn path(&self) -> String {
        self.old.path(&format!("/bookings/{}/exchanges/{}", test_id(OLD), test_id(NEW)))
    }

    fn exchange(&self) -> TestRequest {
        put(self.path()).bearer(OPERATOR_KEY).json(&json!({"opening": self.new.id, "hold": test_id(HOLD)}))
    }

    fn undo(&self) -> TestRequest {
        delete(self.path()).bearer(OPERATOR_KEY)
    }

    async fn assert_exchanged(&self) {
        let old = self.old.booking(OLD).await.unwrap();
        assert_eq!(
            (&old["state"], &old["exchanged_for"]["booking"]),
            (&json!("cancelled"), &json!(test_id(NEW)))
        );

        let new = self.new.booking(NEW).await.unwrap();
        assert_eq!(
            (&new["state"], &new["exchanged_from"]["difference"]["amount"]),
            (&json!("booked"), &json!(-3_000))
        );
    }

    /// Only a valid booking without an unfinished exchange can be checked in.
    async fn assert_not_exchanged(&self) {
        assert_eq!(self.new.booking(NEW).await, None);

        let arrival =
            json!({"reference": self.old.booking(OLD).await.unwrap()["reference"], "showing": "evening"});
        let check_in =
            put(self.old.path(&format!("/check-ins/{}", test_id(9)))).bearer(OPERATOR_KEY).json(&arrival);
        self.old.owner.send(&check_in).await.expect_status(201);
    }
}

#[tokio::test]
async fn either_instance_runs_an_exchange_and_its_response_covers_both_openings() {
    let counter = Counter::new().await;
    let new = counter.new.owner.send(&counter.exchange()).await.expect_status(201);
    assert_eq!(new["as_of"].as_str().unwrap().split('_').count(), 2, "{new}");
    counter.assert_exchanged().await;

    assert_eq!(
        counter.old.owner.send(&counter.exchange()).await.expect_status(200)["reference"],
        new["reference"]
    );
    let even = json!({"amount": 0, "currency": "KRW"});
    for (hold, difference) in [(7, Value::Null), (HOLD, even)] {
        let other = json!({"opening": counter.new.id, "hold": test_id(hold), "difference": difference});
        counter.old.owner.send(&counter.exchange().json(&other)).await.expect_problem(422, "id-reused");
    }
}

#[tokio::test]
async fn an_interrupted_exchange_is_undone_if_an_offline_door_has_admitted_the_old_ticket() {
    let counter = Counter::interrupted(false).await;
    let Counter { old, new } = &counter;
    let upload =
        json!({"reference": old.booking(OLD).await.unwrap()["reference"], "at": timestamp_from_now(0)});
    let upload = put(old.path(&format!("/check-ins/{}", test_id(9)))).bearer(OPERATOR_KEY).json(&upload);
    old.owner.send(&upload).await.expect_status(201);

    old.owner.send(&counter.exchange()).await.expect_problem(409, "exchange-undone");
    assert_eq!(new.booking(NEW).await, None);
}

#[tokio::test]
async fn a_refused_exchange_leaves_the_old_booking_valid() {
    let counter = Counter::new().await;
    let even = json!({"opening": counter.new.id, "hold": test_id(HOLD), "difference": {"amount": 0, "currency": "KRW"}});
    let refused =
        counter.old.owner.send(&counter.exchange().json(&even)).await.expect_problem(409, "other-difference");
    assert_eq!(refused["difference"]["amount"], -3_000);

    counter.old.owner.send(&counter.exchange().json(&json!({}))).await.expect_problem(422, "invalid");
    counter.assert_not_exchanged().await;
}

#[tokio::test]
async fn an_interrupted_exchange_is_finished_by_repeating_the_request_or_by_an_empty_one() {
    for (is_booked, is_empty) in [(false, false), (false, true), (true, false), (true, true)] {
        let counter = Counter::interrupted(is_booked).await;
        let request = if is_empty { counter.exchange().json(&json!({})) } else { counter.exchange() };

        counter.old.owner.send(&request).await.expect_status(201);
        counter.assert_exchanged().await;
    }
}

#[tokio::test]
async fn an_undone_exchange_is_not_revived_by_a_late_retry() {
    let counter = Counter::interrupted(false).await;
    for _ in 0..2 {
        assert_eq!(counter.old.owner.send(&counter.undo()).await.expect_status(200)["state"], "booked");
    }

    counter.old.owner.send(&counter.exchange()).await.expect_problem(409, "hold-over");
    counter.assert_not_exchanged().await;
}

#[tokio::test]
async fn undoing_an_exchange_whose_new_booking_exists_finishes_it() {
    let counter = Counter::interrupted(true).await;
    let refused = counter.old.owner.send(&counter.undo()).await.expect_problem(409, "booking-cancelled");

    assert_eq!(refused["exchanged_for"]["booking"], json!(test_id(NEW)));
    counter.assert_exchanged().await;
}

#[tokio::test]
async fn an_interrupted_exchange_is_undone_if_its_hold_was_sold_or_changed_meanwhile() {
    let sold = Counter::interrupted(false).await;
    let sale = put(sold.new.path(&format!("/bookings/{}", test_id(8)))).bearer(OPERATOR_KEY);
    sold.new
        .owner
        .send(&sale.json(&json!({"hold": test_id(HOLD), "payment_reference": "sale"})))
        .await
        .expect_status(201);
    let undone = sold.old.owner.send(&sold.exchange()).await.expect_problem(409, "exchange-undone");
    assert_eq!(undone["difference"]["amount"], -3_000);
    sold.assert_not_exchanged().await;

    let changed = Counter::interrupted(false).await;
    let swap =
        patch(changed.new.path(&format!("/holds/{}", test_id(HOLD)))).bearer(OPERATOR_KEY).idempotency_key(8);
    changed.new.owner.send(&swap.json(&json!({"seats": ["G3", "G4"]}))).await.expect_status(200);
    changed.old.owner.send(&changed.exchange()).await.expect_problem(409, "exchange-undone");
    changed.assert_not_exchanged().await;
}

#[tokio::test]
async fn a_staff_key_cannot_send_a_step_with_a_credit_of_its_choice() {
    let counter = Counter::new().await;
    let step = post("/v1/exchange-steps").bearer(OPERATOR_KEY).json(&json!({}));

    let response =
        tower::ServiceExt::oneshot(counter.new.owner.router.clone(), step.to_http_request()).await.unwrap();
    assert_eq!(response.status(), 401);
}
