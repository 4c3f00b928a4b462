//! Tests of an exchange across openings, on the events of both. A random history has only one of them.

use rand::SeedableRng;
use rand::rngs::StdRng;
use serde_json::json;
use usher_audit::rule_checker::{ExchangeMismatch, RecordedEvent, RuleChecker, ViolationKind};
use usher_events::event::{Event, ExchangeLink, ExchangeStarted};
use usher_events::ids::{BookingId, HoldId, OpeningId, PaymentReference, Ticket};
use usher_events::venues::VenueAccess;
use usher_log::Partition;
use usher_opening::{Command, ExchangeRequest, ShowingPatch};
use usher_testing::simulated_sale::{ScriptedSale, evening_showing, seats, staff};

use crate::history::HistoryStep;
use crate::mutate::Mutator;
use crate::oracle::exchanges::bare_request;

const OLD: &str = "week-1";
const NEW: &str = "week-2";

/// Two openings, and a booking of one seat at the first one's box office.
struct Exchange {
    old: ScriptedSale,
    new: ScriptedSale,
    booking: BookingId,
}

impl Exchange {
    fn prepare() -> Self {
        let [mut old, mut new] = [(); 2].map(|()| ScriptedSale::new(json!({})));
        old.advance_to(10);
        new.advance_to(10);
        let hold = old.hold(Ticket::HOUSE, "A1");
        let booking = old.pay(hold, "p-1");
        Self { old, new, booking }
    }

    /// Holds `names` in the new opening, and starts to exchange the booking for them.
    fn start(&mut self, names: &str) -> ExchangeStarted {
        let hold = self.new.hold(Ticket::HOUSE, names);
        let new_booking = BookingId(uuid::Uuid::from_u128(hold.0.as_u128() << 64));
        let request = bare_request(new_booking, PaymentReference::new("exchange").unwrap());
        let exchange = Box::new(ExchangeRequest { hold: Some(hold), ..request });
        let quote = Box::new(self.new.opening.quote_exchange(&VenueAccess::All, &exchange).unwrap());

        let new_opening = NEW.parse().unwrap();
        let start = Command::StartExchange { booking: self.booking, new_opening, exchange, quote };
        let Event::ExchangeStarted(started) = Event::clone(&self.old.submit(staff(), start)) else {
            panic!("the exchange must start");
        };
        started
    }

    fn book(&mut self, started: &ExchangeStarted) {
        let ExchangeStarted { booking, showing, new, order, .. } = started.clone();
        let old =
            Box::new(ExchangeLink { opening: OLD.parse().unwrap(), booking, showing, ..(*new).clone() });
        self.new.submit(staff(), Command::BookExchange { booking: new.booking, old, order });
    }

    fn end(&mut self, started: &ExchangeStarted, is_made: bool) {
        let new_booking = started.new.booking;
        self.old.submit(staff(), Command::EndExchange { booking: self.booking, new_booking, is_made });
    }

    fn release(&mut self, hold: HoldId) {
        self.new.submit(staff(), Command::Release { hold, ticket: Ticket::HOUSE });
    }

    fn cancellation(&self) -> Command {
        Command::Cancel { booking: self.booking, seat: None, as_visitor: false }
    }

    /// An exchange whose start is not in the old opening's events.
    fn booked_without_start() -> Self {
        let mut exchange = Self::prepare();
        let started = exchange.start("A2");
        exchange.book(&started);
        Self { new: exchange.new, ..Self::prepare() }
    }

    fn mismatches(&self) -> Vec<ExchangeMismatch> {
        let (old, new) = (steps_of(&self.old), steps_of(&self.new));
        let [old_first, new_first] = violations_in_either_order(&old, &new);
        assert_eq!(old_first, new_first, "the order of partitions must not matter");
        old_first.iter().map(mismatch_of).collect()
    }
}

fn mismatch_of(violation: &ViolationKind) -> ExchangeMismatch {
    let ViolationKind::Exchange { mismatch, .. } = violation else { panic!("unexpected: {violation}") };
    *mismatch
}

fn steps_of(sale: &ScriptedSale) -> Vec<HistoryStep> {
    let records = sale.log.iter().map(|stored| &stored.record).filter(|record| record.key.is_some());
    records.map(|it| HistoryStep::new(&it.headers.actor, Event::clone(&it.event().unwrap()))).collect()
}

/// Checks runs of events, and catches up after each of them as `usher audit watch` does.
fn violations(runs: &[(Partition, &str, &[HistoryStep])]) -> Vec<ViolationKind> {
    let mut checker = RuleChecker::default();
    for &(partition, opening, steps) in runs {
        let opening = &OpeningId::new(opening).unwrap();
        for (offset, HistoryStep { actor, event, .. }) in (0..).zip(steps) {
            checker.check_event(RecordedEvent { partition, offset, opening, actor, event });
        }
        checker.check_missing_exchange_steps();
    }
    checker.violations().iter().map(|violation| violation.broken.clone()).collect()
}

fn violations_in_either_order(old: &[HistoryStep], new: &[HistoryStep]) -> [Vec<ViolationKind>; 2] {
    [violations(&[(0, OLD, old), (1, NEW, new)]), violations(&[(1, NEW, new), (0, OLD, old)])]
}

/// An exchange that is undone, and a second one that is finished.
fn undone_and_then_finished() -> (Vec<HistoryStep>, Vec<HistoryStep>) {
    let mut exchange = Exchange::prepare();
    let undone = exchange.start("A2");
    exchange.release(undone.order.hold);
    exchange.end(&undone, false);

    let finished = exchange.start("A3 A4");
    exchange.book(&finished);
    exchange.end(&finished, true);
    (steps_of(&exchange.old), steps_of(&exchange.new))
}

#[test]
fn valid_exchanges_pass_wherever_the_partitions_are_cut_and_in_whichever_order_they_are_read() {
    let (old, new) = undone_and_then_finished();

    for (old_cut, new_cut) in (0..=old.len()).flat_map(|at| (0..=new.len()).map(move |other| (at, other))) {
        let (old, old_rest) = old.split_at(old_cut);
        let (new, new_rest) = new.split_at(new_cut);
        let old_first = [(0, OLD, old), (1, NEW, new), (0, OLD, old_rest), (1, NEW, new_rest)];
        let new_first = [(1, NEW, new), (0, OLD, old), (1, NEW, new_rest), (0, OLD, old_rest)];

        assert_eq!(violations(&old_first), [], "cut at {old_cut} and {new_cut}");
        assert_eq!(violations(&new_first), [], "cut at {old_cut} and {new_cut}");
    }
}

#[test]
fn changing_any_term_of_a_step_in_either_opening_is_a_violation() {
    let (old, new) = undone_and_then_finished();
    let mut mutator = Mutator::default();
    mutator.learn_from_history(&[&old[..], &new].concat());
    let mut rng = StdRng::seed_from_u64(0);

    // The last events are the start and the end in the old opening, and the booking in the new one.
    for (side, from_end) in [(0, 2), (0, 1), (1, 1)].into_iter().cycle().take(600) {
        let mut sides = [old.clone(), new.clone()];
        let at = sides[side].len() - from_end;
        let mutation = mutator.mutate_field(&mut rng, &mut sides[side][at]);

        // The log cannot prove the time, and the reference is random.
        let is_unprovable = ["changed at", "changed reference"].contains(&&*mutation);
        let found = violations_in_either_order(&sides[0], &sides[1]);
        assert!(is_unprovable || found.iter().all(|it| !it.is_empty()), "{mutation}: {}", sides[side][at]);
    }
}

#[test]
fn a_new_booking_under_another_key_than_the_start_is_a_violation() {
    let (old, mut new) = undone_and_then_finished();
    new.last_mut().unwrap().actor = "operator:lee".into();

    for found in violations_in_either_order(&old, &new) {
        assert_eq!(Vec::from_iter(found.iter().map(mismatch_of)), [ExchangeMismatch::OtherTerms]);
    }
}

#[test]
fn undoing_an_exchange_whose_new_booking_exists_is_a_violation() {
    let mut exchange = Exchange::prepare();
    let started = exchange.start("A2");
    exchange.book(&started);
    exchange.end(&started, false);

    assert_eq!(exchange.mismatches(), [ExchangeMismatch::UndoneButBooked]);
}

#[test]
fn finishing_without_the_new_booking_is_a_violation_once_its_hold_has_ended() {
    let mut exchange = Exchange::prepare();
    let started = exchange.start("A2");
    exchange.end(&started, true);
    assert_eq!(exchange.mismatches(), [], "the new opening may have been cut before the booking");

    exchange.release(started.order.hold);
    assert_eq!(exchange.mismatches(), [ExchangeMismatch::NotBooked]);
}

#[test]
fn a_credit_without_a_start_is_a_violation_once_the_old_booking_has_been_cancelled() {
    let mut exchange = Exchange::booked_without_start();
    assert_eq!(exchange.mismatches(), [], "the old opening may have been cut before the start");

    exchange.old.submit(staff(), exchange.cancellation());
    assert_eq!(exchange.mismatches(), [ExchangeMismatch::NotStarted]);
}

#[test]
fn a_credit_without_a_start_is_a_violation_once_the_old_opening_has_gone_on_for_over_an_hour() {
    let mut exchange = Exchange::booked_without_start();
    exchange.old.advance_to(3_610);
    exchange.old.submit(staff(), Command::Pause);
    assert_eq!(exchange.mismatches(), [], "the old opening's clock may be ahead");

    exchange.old.advance_to(3_611);
    exchange.old.submit(staff(), Command::Resume);
    assert_eq!(exchange.mismatches(), [ExchangeMismatch::NotStarted]);
}

#[test]
fn within_one_partition_the_steps_must_be_in_order() {
    let (old, new) = undone_and_then_finished();
    let mismatches = |runs: &[_]| Vec::from_iter(violations(runs).iter().map(mismatch_of));
    let (until_start, end) = old.split_at(old.len() - 1);
    let (until_hold, booking) = new.split_at(new.len() - 1);

    assert_eq!(mismatches(&[(0, OLD, until_start), (0, NEW, &new), (0, OLD, end)]), []);
    assert_eq!(
        mismatches(&[(0, OLD, &old[..old.len() - 2]), (0, NEW, &new)]),
        [ExchangeMismatch::NotStarted]
    );
    assert_eq!(
        mismatches(&[(0, NEW, until_hold), (0, OLD, &old), (0, NEW, booking)]),
        [ExchangeMismatch::NotBooked]
    );
}

#[test]
fn crediting_one_old_booking_twice_is_a_violation_even_without_its_opening() {
    let mut exchange = Exchange::booked_without_start();
    let again = exchange.start("A3");
    exchange.book(&again);

    let found = violations(&[(1, NEW, &steps_of(&exchange.new))]);
    assert_eq!(Vec::from_iter(found.iter().map(mismatch_of)), [ExchangeMismatch::ReplacedTwice]);
}

#[test]
fn cancelling_or_moving_a_booking_during_its_exchange_is_a_violation() {
    let mut exchange = Exchange::prepare();
    exchange.start("A2");
    let booking = exchange.booking;
    let moving = Command::Move { booking, seats: seats("A5"), block: None, block_seats: Vec::new() };

    for command in [exchange.cancellation(), moving] {
        let event = Exchange::prepare().old.submit(staff(), command);
        let mut steps = steps_of(&exchange.old);
        steps.push(HistoryStep::new("operator:kim", Event::clone(&event)));

        let requires = "a booking without an unfinished exchange";
        assert_eq!(
            violations(&[(0, OLD, &steps)]),
            [ViolationKind::Precondition { event: event.kind(), requires }]
        );
    }
}

#[test]
fn the_cancellation_of_a_showing_waits_for_an_exchange_and_is_due_once_that_is_undone() {
    let mut exchange = Exchange::prepare();
    let started = exchange.start("A2");
    let patch = ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() };
    let cancel = Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false };
    exchange.old.submit(staff(), cancel);
    exchange.old.advance_to(20);
    exchange.end(&started, false);
    assert_eq!(exchange.mismatches(), []);

    exchange.old.submit(staff(), Command::Pause);
    let skipped = ViolationKind::TimerSkipped { event: "OpeningPaused", missing: "BookingCancelled" };
    assert_eq!(violations(&[(0, OLD, &steps_of(&exchange.old))]), [skipped]);
}
