//! Tests of mixed versions: no event is written in a format that a running older instance cannot read.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use usher_command::writer::WriterConfig;
use usher_events::event::{Event, Party};
use usher_events::formats;
use usher_events::ids::{HoldId, PaymentId};
use usher_opening::{Command, Refusal};
use uuid::Uuid;

use crate::writer::cluster::{TestCluster, config};
use crate::writer::commands::{draw_keys, hold, join, schedule};

/// Creates an owner that is limited to format 1, as if an older instance were running. The test can raise the
/// returned limit.
fn with_older_instance() -> (TestCluster, Arc<AtomicU32>) {
    let format = Arc::new(AtomicU32::new(1));
    let mut cluster = TestCluster::with_config(1, WriterConfig { format: Arc::clone(&format), ..config() });
    cluster.make_owner(0);
    (cluster, format)
}

fn schedule_needing_newer_format() -> Command {
    let Command::Schedule(mut scheduled) = schedule(&draw_keys("k")) else {
        panic!("expected `Command::Schedule`")
    };
    scheduled.policy.booking_names_seats = true;
    scheduled.showings.clear();
    Command::Schedule(scheduled)
}

#[test]
fn a_policy_rule_in_a_newer_format_is_refused_until_older_instances_are_gone() {
    let (mut cluster, format) = with_older_instance();
    let early = cluster.send(0, schedule_needing_newer_format());
    cluster.append_and_report(0);
    assert_eq!(*cluster.expect_refused(early).0, Refusal::OlderInstances);
    assert_eq!(cluster.events(), []);
    format.store(formats::NEWEST, Ordering::Relaxed);
    cluster.send_ok(0, schedule_needing_newer_format());
}

#[test]
fn max_tickets_over_two_million_is_refused_while_an_instance_reads_only_event_format_3() {
    let (mut cluster, format) = with_older_instance();
    format.store(3, Ordering::Relaxed);
    let Command::Schedule(mut large) = schedule(&draw_keys("k")) else {
        panic!("expected `Command::Schedule`")
    };
    large.policy.max_tickets = 2_000_001;
    large.showings.clear();
    let early = cluster.send(0, Command::Schedule(large.clone()));
    cluster.append_and_report(0);
    assert_eq!(*cluster.expect_refused(early).0, Refusal::OlderInstances);
    format.store(4, Ordering::Relaxed);
    cluster.send_ok(0, Command::Schedule(large));
}

#[test]
fn a_showing_is_refused_its_hall_while_an_instance_runs_that_would_not_ask_for_it() {
    let (mut cluster, format) = with_older_instance();
    format.store(formats::HALL_CHECKS - 1, Ordering::Relaxed);

    let early = cluster.send(0, schedule(&draw_keys("k")));
    cluster.append_and_report(0);
    assert_eq!(*cluster.expect_refused(early).0, Refusal::OlderInstances);
}

#[test]
fn other_commands_are_written_in_the_old_format_while_an_older_instance_runs() {
    let (mut cluster, format) = with_older_instance();
    format.store(formats::NEWEST, Ordering::Relaxed);
    cluster.send_ok(0, schedule(&draw_keys("k")));
    format.store(1, Ordering::Relaxed);
    cluster.advance_to(crate::writer::commands::at(1));
    cluster.send_ok(0, join(1));
    cluster.advance_to(crate::writer::commands::at(2));
    cluster.append_and_report(0);
    cluster.send_ok(0, crate::writer::commands::enter(1));
    cluster.send_ok(0, hold(1, 1, &[0]));
    let started = Command::StartPayment {
        hold: HoldId(Uuid::from_u128(1)),
        payment: PaymentId(Uuid::from_u128(7)),
        pay_by: None,
    };
    let refused = cluster.send(0, started);
    cluster.append_and_report(0);
    assert_eq!(*cluster.expect_refused(refused).0, Refusal::OlderInstances);
    assert!(cluster.events().iter().all(|event| event.format() == 1));
    assert!(cluster.events().iter().any(|event| matches!(event, Event::SeatsHeld(_))));
}

#[test]
fn a_wait_for_a_venue_is_a_plain_decline_while_an_older_instance_runs() {
    let (mut cluster, format) = with_older_instance();
    format.store(formats::NEWEST, Ordering::Relaxed);
    let Command::Schedule(mut sale) = schedule(&draw_keys("k")) else {
        panic!("expected `Command::Schedule`")
    };
    sale.policy.only_while_seats_last = true;
    sale.showings[0].venue = Some("Seoul".to_owned());
    cluster.send_ok(0, Command::Schedule(sale));
    cluster.advance_to(crate::writer::commands::at(1));
    cluster.send_ok(0, join(1));
    cluster.advance_to(crate::writer::commands::at(2));
    cluster.append_and_report(0);

    let Command::Join { ticket, .. } = join(1) else { panic!("expected `Command::Join`") };
    let party = Party { seats: 1, wheelchair: false };
    let wait = Command::WaitForVenue { ticket, venue: "Seoul".to_owned(), party };
    format.store(formats::VENUE_WAITS - 1, Ordering::Relaxed);
    cluster.send_ok(0, wait.clone());
    assert!(matches!(cluster.events().last(), Some(Event::VisitorsRequeued(_))));

    format.store(formats::VENUE_WAITS, Ordering::Relaxed);
    cluster.send_ok(0, wait);
    assert!(matches!(cluster.events().last(), Some(Event::VenueWaitStarted(_))));
}
