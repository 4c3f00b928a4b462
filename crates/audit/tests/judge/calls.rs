//! Tests that the audit accepts waits and calls as the aggregate makes them, and names each way of cheating.

use serde_json::{Value, json};
use usher_audit::rule_checker::Rule;
use usher_events::event::{Event, MessageChanged, Party, RefundReason, TicketState};
use usher_events::ids::{Actor, HoldId, Ticket};
use usher_log::record::{StoredRecord, encode};
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, rechain, seats, staff};

use crate::channels::sell_through_channel;
use crate::faults::tamper_event;
use crate::{valid_history, violated_rules};

const VENUE: &str = "Lumen";

/// A sale whose five seats staff have blocked. Numbers 1 and up wait for `parties`, and the next visitor is inside.
struct SoldOutVenue {
    sale: ScriptedSale,
    waiting: Vec<Ticket>,
    newcomer: Ticket,
}

impl SoldOutVenue {
    fn with_parties(parties: &[u32]) -> Self {
        let mut sale =
            ScriptedSale::new(json!({"only_while_seats_last": true, "max_seats": 4, "stay_for_s": 3_600}));
        let patch = ShowingPatch { venue: Some(Some(VENUE.to_owned())), ..ShowingPatch::default() };
        sale.submit(
            staff(),
            Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false },
        );
        sale.advance_to(1);
        let waiting = Vec::from_iter((1..).zip(parties).map(|(visitor, _)| sale.join(visitor)));
        let newcomer = sale.join(99);
        sale.advance_to(5);
        sale.enter(newcomer);

        let mut venue = Self { sale, waiting, newcomer };
        venue.block("A1 A2 A3 A4 A5");
        for (ticket, seats) in venue.waiting.clone().into_iter().zip(parties) {
            let party = Party { seats: *seats, wheelchair: false };
            venue.submit(
                Actor::Visitor(ticket),
                Command::WaitForVenue { ticket, venue: VENUE.to_owned(), party },
            );
        }
        venue
    }

    /// Submits a command, and then runs the timers that are due, as the writer does.
    fn submit(&mut self, actor: Actor, command: Command) {
        self.sale.submit(actor, command);
        self.wait_s(0);
    }

    fn wait_s(&mut self, seconds: i64) {
        self.sale.advance_to(self.sale.now.ms_since(OPENS_AT) / 1_000 + seconds);
    }

    fn block(&mut self, names: &str) {
        let reason = "a school".to_owned();
        self.submit(staff(), Command::BlockSeats { showing: evening_showing(), seats: seats(names), reason });
    }

    fn unblock(&mut self, names: &str) {
        self.submit(staff(), Command::UnblockSeats { showing: evening_showing(), seats: seats(names) });
    }

    fn hold(&mut self, ticket: Ticket, names: &str) -> HoldId {
        let hold = self.sale.hold(ticket, names);
        self.wait_s(0);
        hold
    }

    fn audit(&self) -> (Vec<Rule>, String) {
        violated_rules(&self.sale.log)
    }

    fn audit_after(&self, kind: &str, edit: impl FnOnce(&mut Value)) -> (Vec<Rule>, String) {
        let mut log = self.sale.log.clone();
        tamper_event(&mut log, kind, 0, edit);
        rechain(&mut log);
        violated_rules(&log)
    }

    /// Audits the log after replacing its first event of type `kind` with a change of the message.
    fn audit_without(&self, kind: &str) -> (Vec<Rule>, String) {
        let mut log = self.sale.log.clone();
        let is_kind = |stored: &&mut StoredRecord| stored.record.event().unwrap().kind() == kind;
        let stored = log.iter_mut().find(is_kind).unwrap();
        let message = MessageChanged { at: stored.appended_at, message: Some("Welcome".to_owned()) };

        stored.record.value = encode(&message.into()).unwrap().into();
        stored.record.headers.actor = staff().header();
        rechain(&mut log);
        violated_rules(&log)
    }
}

#[track_caller]
fn assert_violates((rules, message): (Vec<Rule>, String), rule: Rule, text: &str) {
    assert!(rules.contains(&rule) && message.contains(text), "{rules:?}: {message}");
}

#[test]
fn calls_that_are_missed_declined_withdrawn_and_answered_violate_no_rule() {
    let mut venue = SoldOutVenue::with_parties(&[2, 2, 2]);
    let [_, second, third] = venue.waiting[..] else { panic!("three visitors wait") };
    venue.unblock("A1 A2");
    venue.wait_s(300);
    venue.submit(Actor::Visitor(second), Command::Decline { ticket: second });
    venue.block("A2");
    assert_eq!(venue.sale.state(&third), Some(TicketState::Waiting));

    venue.unblock("A2 A3 A4");
    venue.sale.enter(third);
    venue.hold(third, "A1 A2");

    assert_eq!(venue.audit(), (vec![], String::new()));
}

/// Audits a log whose second takeover begins a pause after a restore.
fn audit_with_sales_pause(venue: &SoldOutVenue) -> (Vec<Rule>, String) {
    let mut log = venue.sale.log.clone();
    tamper_event(&mut log, "WriterClaimed", 1, |event| {
        event["v"] = json!(2);
        event["sales_paused"] = json!(true);
    });
    violated_rules(&log)
}

#[test]
fn calls_are_due_only_after_the_pause_that_follows_a_restore() {
    let mut venue = SoldOutVenue::with_parties(&[2]);
    let paused_at = venue.sale.now;
    venue.sale.take_over();
    venue.sale.submit(Actor::Visitor(venue.newcomer), Command::Leave { ticket: venue.newcomer });
    venue.sale.submit(staff(), Command::UnblockSeats { showing: evening_showing(), seats: seats("A1 A2") });
    venue.sale.submit(staff(), Command::SetMessage { message: Some("Back soon".to_owned()) });

    venue.sale.now = paused_at.plus_s(3_700);
    venue.sale.take_over();
    venue.sale.opening.apply_sales_resumed(paused_at, venue.sale.now);
    venue.wait_s(0);

    assert_eq!(venue.sale.state(&venue.waiting[0]), Some(TicketState::Admitted));
    assert_eq!(audit_with_sales_pause(&venue), (vec![], String::new()));
    assert!(venue.audit().1.contains("VisitorsCalled"), "without the pause, the call is late");
}

#[test]
fn a_takeover_that_states_a_pause_excuses_neither_a_call_nor_a_visitors_hold() {
    let mut called = SoldOutVenue::with_parties(&[2]);
    called.sale.take_over();
    called.unblock("A1 A2");
    assert!(audit_with_sales_pause(&called).1.contains("outside a pause"));

    let mut held = SoldOutVenue::with_parties(&[2]);
    held.sale.take_over();
    held.unblock("A1");
    held.hold(held.newcomer, "A1");
    assert!(audit_with_sales_pause(&held).1.contains("sales that are not paused"));
}

#[test]
fn a_party_that_does_not_fit_may_be_passed_over() {
    let mut venue = SoldOutVenue::with_parties(&[3, 2]);
    venue.unblock("A1 A2");

    assert_eq!(venue.sale.state(&venue.waiting[1]), Some(TicketState::Admitted));
    assert_eq!(venue.audit(), (vec![], String::new()));
}

#[test]
fn calling_a_later_number_while_an_earlier_party_fits_violates_the_order() {
    let mut venue = SoldOutVenue::with_parties(&[2, 2]);
    venue.unblock("A1 A2");

    let found = venue.audit_after("VisitorsCalled", |event| {
        (event["called"][0]["ticket"], event["called"][0]["number"]) = (json!(venue.waiting[1]), json!(2));
    });
    assert_violates(found, Rule::Order, "number 2 was called before 1");
}

#[test]
fn calling_a_party_that_does_not_fit_violates_the_order() {
    let mut venue = SoldOutVenue::with_parties(&[3, 2]);
    venue.unblock("A1 A2");

    let first = json!({"ticket": venue.waiting[0], "number": 1, "party": {"seats": 3, "wheelchair": false}});
    let found = venue.audit_after("VisitorsCalled", |event| event["called"][0] = first);
    assert_violates(found, Rule::Order, "called for more seats than evening had");
}

#[test]
fn another_visitor_may_hold_only_the_seats_that_are_not_set_aside() {
    let mut venue = SoldOutVenue::with_parties(&[2]);
    venue.unblock("A1 A2 A3");
    venue.hold(venue.newcomer, "A3");
    assert_eq!(venue.audit(), (vec![], String::new()));

    let found = venue.audit_after("SeatsHeld", |event| event["seats"] = json!(["A2", "A3"]));
    assert_violates(found, Rule::Order, "took seats of evening that were set aside");
}

#[test]
fn a_swap_must_not_take_seats_that_are_set_aside() {
    let mut venue = SoldOutVenue::with_parties(&[2]);
    venue.unblock("A1 A2 A3");
    let ticket = venue.newcomer;
    let hold = venue.hold(ticket, "A3");
    let swap = Command::Swap {
        hold,
        ticket,
        seats: seats("A1"),
        wheelchair: false,
        ticket_types: Default::default(),
    };
    venue.submit(Actor::Visitor(ticket), swap);
    assert_eq!(venue.audit(), (vec![], String::new()));

    let found = venue.audit_after("HoldSwapped", |event| event["seats"] = json!(["A1", "A2"]));
    assert_violates(found, Rule::Order, "that were set aside");
}

#[test]
fn a_sales_channel_must_not_take_seats_that_are_set_aside() {
    let mut venue = SoldOutVenue::with_parties(&[2]);
    venue.submit(Actor::Visitor(venue.newcomer), Command::Leave { ticket: venue.newcomer });
    venue.unblock("A1 A2 A3");
    sell_through_channel(&mut venue.sale, "kiosk-1", "A3");
    assert_eq!(venue.audit(), (vec![], String::new()));

    let found = venue.audit_after("SeatsHeld", |event| event["seats"] = json!(["A2", "A3"]));
    assert_violates(found, Rule::Order, "that were set aside");
}

#[test]
fn a_late_payment_for_seats_that_are_set_aside_must_be_refunded() {
    let mut venue = SoldOutVenue::with_parties(&[2]);
    venue.unblock("A1");
    let hold = venue.hold(venue.newcomer, "A1");
    venue.unblock("A2");
    venue.wait_s(venue.sale.opening.policy().hold_for_s.into());
    venue.sale.pay(hold, "p-1");

    let refund = venue.sale.log.last().unwrap().record.event().unwrap();
    assert!(matches!(&*refund, Event::RefundDue(it) if it.reason == RefundReason::SeatsTaken), "{refund:?}");
    assert_eq!(venue.audit(), (vec![], String::new()));
}

#[test]
fn seats_that_are_freed_during_a_pause_are_set_aside_before_the_call() {
    let mut venue = SoldOutVenue::with_parties(&[2]);
    venue.submit(staff(), Command::Pause);
    venue.unblock("A1 A2 A3");
    venue.hold(venue.newcomer, "A3");
    assert_eq!(venue.audit(), (vec![], String::new()));

    let found = venue.audit_after("SeatsHeld", |event| event["seats"] = json!(["A2", "A3"]));
    assert_violates(found, Rule::Order, "that were set aside");
}

#[test]
fn the_box_office_may_take_seats_that_are_set_aside_if_the_call_is_withdrawn() {
    let mut venue = SoldOutVenue::with_parties(&[2]);
    venue.unblock("A1 A2");
    venue.hold(Ticket::HOUSE, "A1");

    assert_eq!(venue.audit(), (vec![], String::new()));
    assert_violates(venue.audit_without("CallsEnded"), Rule::Events, "without the CallsEnded");
}

#[test]
fn a_call_that_is_due_must_come_before_the_next_command() {
    let mut venue = SoldOutVenue::with_parties(&[2]);
    venue.unblock("A1 A2");

    assert_violates(venue.audit_without("VisitorsCalled"), Rule::Events, "without the VisitorsCalled");
}

#[test]
fn a_called_visitor_must_get_five_minutes_to_enter() {
    let mut venue = SoldOutVenue::with_parties(&[2]);
    venue.unblock("A1 A2");

    let enter_by = venue.sale.now.plus_s(299);
    let found = venue.audit_after("VisitorsCalled", |event| event["enter_by"] = json!(enter_by));
    assert_violates(found, Rule::Events, "`enter_by`");
}

#[test]
fn views_are_expected_to_show_a_visitor_who_waits_for_a_venue_as_waiting_and_to_count_them_as_away() {
    let history = valid_history(&SoldOutVenue::with_parties(&[1]).sale.log);

    assert_eq!(history.ticket_state_at(0, u64::MAX), Some(TicketState::Waiting));
    assert_eq!(history.queue_counts_at(u64::MAX)[&TicketState::Away], 1);
}
