//! Instances of two ages beside each other: what the older one cannot read is
//! not written before it is gone.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use usher_command::writer::WriterConfig;
use usher_events::event::Event;
use usher_events::formats;
use usher_events::ids::{HoldId, PaymentId};
use usher_opening::{Command, Refusal};
use uuid::Uuid;

use crate::writer::asks::{hold, join, keys, schedule};
use crate::writer::bench::{Bench, config};

/// An instance beside which one runs that reads format 1, until the test says otherwise.
fn beside_an_older_one() -> (Bench, Arc<AtomicU32>) {
    let format = Arc::new(AtomicU32::new(1));
    let mut bench = Bench::with(1, WriterConfig { format: Arc::clone(&format), ..config() });
    bench.serve(0);
    (bench, format)
}

fn names_seats() -> Command {
    let Command::Schedule(mut scheduled) = schedule(&keys("k")) else { panic!("it schedules") };
    scheduled.policy.booking_names_seats = true;
    Command::Schedule(scheduled)
}

#[test]
fn an_opening_with_a_rule_that_an_older_instance_does_not_know_waits_until_that_is_gone() {
    let (mut bench, format) = beside_an_older_one();
    let early = bench.ask(0, names_seats());
    bench.land(0);
    assert_eq!(*bench.expect_refused(early).0, Refusal::OlderInstances);
    assert_eq!(bench.events(), []);
    format.store(formats::NEWEST, Ordering::Relaxed);
    bench.done(0, names_seats());
}

#[test]
fn all_else_goes_on_beside_an_older_instance_and_is_written_as_that_reads_it() {
    let (mut bench, _) = beside_an_older_one();
    bench.done(0, schedule(&keys("k")));
    bench.pass_to(crate::writer::asks::at(1));
    bench.done(0, join(1));
    bench.pass_to(crate::writer::asks::at(2));
    bench.land(0);
    bench.done(0, crate::writer::asks::enter(1));
    bench.done(0, hold(1, 1, &[0]));
    let started = Command::StartPayment {
        hold: HoldId(Uuid::from_u128(1)),
        payment: PaymentId(Uuid::from_u128(7)),
        pay_by: None,
    };
    let refused = bench.ask(0, started);
    bench.land(0);
    assert_eq!(*bench.expect_refused(refused).0, Refusal::OlderInstances);
    assert!(bench.events().iter().all(|event| event.format() == 1));
    assert!(bench.events().iter().any(|event| matches!(event, Event::SeatsHeld(_))));
}
