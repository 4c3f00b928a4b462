//! Tests that timers are commands issued only by the partition's owner.

use usher_events::event::{Event, TicketState};
use usher_events::time::Timestamp;

use crate::writer::cluster::TestCluster;
use crate::writer::commands::{at, draw_keys, enter, hold, opening, schedule, ticket};

fn event_kinds(events: &[Event]) -> Vec<&'static str> {
    events.iter().map(Event::kind).collect()
}

#[test]
fn the_opening_opens_on_schedule_with_one_event_per_step() {
    let mut cluster = TestCluster::with_scheduled_opening();
    cluster.advance_to(Timestamp(at(0).0 - 1));
    assert_eq!(cluster.in_flight_count(0), 0);
    assert_eq!(cluster.partition(0).next_tick(), at(0));
    cluster.advance_to(at(0));
    cluster.append_and_report(0);
    assert_eq!(
        event_kinds(&cluster.events()),
        ["OpeningScheduled", "LobbyClosed", "DrawHeld", "OpeningOpened"]
    );
}

#[test]
fn no_timer_fires_before_the_takeover_completes() {
    let mut cluster = TestCluster::with_scheduled_opening();
    cluster.read_log(1);
    cluster.now = at(100);
    cluster.set_wanted(1, true);
    cluster.tick(1);
    assert_eq!(cluster.in_flight_count(1), 1, "only the takeover record may be in flight");
    cluster.append_next_records(1, 1);
    cluster.deliver_reports(1);
    cluster.tick(1);
    assert_eq!(cluster.in_flight_count(1), 0, "no timer may fire before the takeover is replayed");
    cluster.read_log(1);
    cluster.tick(1);
    cluster.append_and_report(1);
    assert_eq!(
        event_kinds(&cluster.events()),
        ["OpeningScheduled", "LobbyClosed", "DrawHeld", "OpeningOpened"]
    );
}

#[test]
fn due_timers_are_decided_before_a_command() {
    let mut cluster = TestCluster::with_scheduled_opening();
    // Move the clock past the opening time without running the timers.
    cluster.now = at(5);
    let token = cluster.send(0, crate::writer::commands::join(1));
    cluster.append_and_report(0);
    cluster.expect_done(token);
    let kinds = event_kinds(&cluster.events());
    assert_eq!(kinds[1..5], ["LobbyClosed", "DrawHeld", "OpeningOpened", "VisitorJoined"]);
}

#[test]
fn deadlines_that_pass_during_an_outage_are_extended() {
    // Visitors 1 and 2 are inside until 602 s, and visitor 1's hold lasts until 304 s. Visitor 3 is admitted
    // as soon as the seat window has room.
    let mut cluster = TestCluster::with_open_opening();
    cluster.advance_to(at(4));
    cluster.send_ok(0, hold(1, 1, &[0]));
    cluster.read_log(1);
    // No writer runs until 700 s.
    cluster.now = at(700);
    cluster.make_owner(1);
    for (second, inside) in [(729, true), (730, false)] {
        cluster.now = at(second);
        cluster.tick(1);
        cluster.append_and_report(1);
        let chained = &cluster.partition(1).state().openings[&opening()];
        let (state, _) = chained.opening.queue().ticket(&ticket(1)).unwrap();
        assert_eq!(state == TicketState::Inside, inside, "at {second} s");
    }
    let kinds = event_kinds(&cluster.events());
    assert!(kinds.ends_with(&["HoldsExpired", "VisitsEnded", "VisitorsAdmitted"]), "{kinds:?}");
}

#[test]
fn time_in_an_opening_never_runs_backwards() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.read_log(1);
    // The next owner's clock is a second behind.
    cluster.now = at(1);
    cluster.make_owner(1);
    cluster.send_ok(1, hold(1, 1, &[0]));
    let times: Vec<Timestamp> = cluster.events().iter().map(Event::at).collect();
    assert!(times.is_sorted(), "{times:?}");
    assert_eq!(*times.last().unwrap(), at(2));
}

#[test]
fn a_timer_event_has_the_same_command_id_on_any_owner() {
    let ids = |cluster: &TestCluster| {
        let records = cluster.log.records(0, 0, usize::MAX).into_iter();
        let own = records.filter(|stored| stored.record.key.is_some());
        own.skip(1).map(|stored| stored.record.headers.command_id).collect::<Vec<_>>()
    };
    let mut one = TestCluster::with_scheduled_opening();
    one.advance_to(at(0));
    one.append_and_report(0);
    let mut other = TestCluster::with_scheduled_opening();
    other.read_log(1);
    other.now = at(9);
    other.make_owner(1);
    other.tick(1);
    other.append_and_report(1);
    assert_eq!(ids(&one), ids(&other));
    assert_eq!(ids(&one).len(), 3);
}

#[test]
fn an_unscheduled_opening_has_no_timers() {
    let mut cluster = TestCluster::new(1);
    cluster.make_owner(0);
    let token = cluster.send(0, enter(1));
    cluster.append_and_report(0);
    cluster.expect_refused(token);
    cluster.advance_ms(600_000);
    assert_eq!(cluster.in_flight_count(0), 0);
    cluster.send_ok(0, schedule(&draw_keys("k")));
}
