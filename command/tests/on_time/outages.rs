//! Tests that an opening follows its schedule across outages.

use usher_events::event::TicketState;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_opening::{Command, Refusal};

use crate::on_time::writer::{TestWriter, at, default_policy, visitor_ticket};

/// Schedules an opening that opens at time 0, drains after 10 minutes and closes after 20, with three
/// visitors in the lobby.
fn scheduled_with_lobby() -> TestWriter {
    let mut writer = TestWriter::with_opening(default_policy(), Some(at(600)), at(1_200));
    for n in 1..=3 {
        writer.submit_ok(Command::join(visitor_ticket(n)));
    }
    writer
}

/// Returns the opening's state transition events with their times.
fn state_transitions(writer: &TestWriter) -> Vec<(&'static str, Timestamp)> {
    let transition_kinds = ["LobbyClosed", "DrawHeld", "OpeningOpened", "OpeningDrained", "OpeningClosed"];
    let events = writer.events().into_iter();
    events.filter(|(_, e)| transition_kinds.contains(&e.kind())).map(|(_, e)| (e.kind(), e.at())).collect()
}

#[test]
fn an_opening_opens_drains_and_closes_on_schedule() {
    let mut writer = scheduled_with_lobby();
    writer.advance_to(at(2_000));
    let expected = [
        ("LobbyClosed", at(0)),
        ("DrawHeld", at(0)),
        ("OpeningOpened", at(0)),
        ("OpeningDrained", at(600)),
        ("OpeningClosed", at(1_200)),
    ];
    assert_eq!(state_transitions(&writer), expected);
    let timer_events = writer.events().into_iter().filter(|(actor, _)| actor.starts_with("timer:"));
    assert!(timer_events.count() >= expected.len());
}

#[test]
fn an_opening_opens_on_restart_if_its_opening_time_passed_during_an_outage() {
    let mut writer = scheduled_with_lobby();
    writer.advance_to(at(-10));
    writer.outage_until(at(45));
    let opened = [("LobbyClosed", at(45)), ("DrawHeld", at(45)), ("OpeningOpened", at(45))];
    assert_eq!(state_transitions(&writer), opened);
    assert_eq!(writer.admissions().len(), 1);
    assert_eq!(writer.admissions()[0].1, at(45));
    writer.advance_to(at(700));
    assert_eq!(state_transitions(&writer)[3..], [("OpeningDrained", at(600))]);
}

#[test]
fn an_opening_due_to_drain_during_an_outage_refuses_joins_on_restart() {
    let mut writer = scheduled_with_lobby();
    writer.advance_to(at(1));
    writer.outage_until(at(900));
    assert_eq!(state_transitions(&writer).last(), Some(&("OpeningDrained", at(900))));
    let late = writer.submit(Command::join(visitor_ticket(9)));
    assert!(matches!(late, Err(Refusal::WrongState { .. })), "{late:?}");
}

#[test]
fn an_opening_missed_entirely_by_an_outage_closes_without_admitting_anyone() {
    let mut writer = scheduled_with_lobby();
    writer.advance_to(at(-10));
    writer.outage_until(at(5_000));
    let kinds: Vec<&str> = state_transitions(&writer).into_iter().map(|(kind, _)| kind).collect();
    assert_eq!(kinds, ["LobbyClosed", "DrawHeld", "OpeningOpened", "OpeningDrained", "OpeningClosed"]);
    assert_eq!(writer.admissions(), []);
}

#[test]
fn overdue_timers_run_before_the_first_command_after_an_outage() {
    let mut writer = scheduled_with_lobby();
    writer.advance_to(at(-10));
    writer.stop();
    writer.now = at(45);
    writer.restart();
    // No timer has fired yet.
    assert_eq!(state_transitions(&writer), []);
    writer.submit_ok(Command::join(visitor_ticket(9)));
    assert_eq!(
        writer.ticket_state(visitor_ticket(9)),
        TicketState::Waiting,
        "the lobby must close before the late join is decided"
    );
}

#[test]
fn visitors_deadlines_are_extended_after_an_outage() {
    let rules = Policy { enter_within_s: 20, stay_for_s: 60, ..default_policy() };
    let mut admitted = TestWriter::with_open_queue(rules.clone(), 2);
    admitted.outage_until(at(300));
    assert_eq!(admitted.ticket_state(visitor_ticket(1)), TicketState::Admitted);
    admitted.advance_to(at(329));
    admitted.submit_ok(Command::Enter { ticket: visitor_ticket(1) });

    let mut inside = TestWriter::with_open_queue(rules, 2);
    inside.submit_ok(Command::Enter { ticket: visitor_ticket(1) });
    inside.outage_until(at(300));
    inside.advance_to(at(329));
    assert_eq!(inside.ticket_state(visitor_ticket(1)), TicketState::Inside);
    inside.advance_to(at(331));
    assert_eq!(inside.event_times("VisitsEnded"), [at(330)]);
    assert_eq!(inside.admissions()[1], (visitor_ticket(2), at(330)));
}

#[test]
fn admissions_do_not_burst_after_an_outage() {
    let slow = Policy { capacity: 100, admissions_per_minute: Some(60), ..default_policy() };
    let mut writer = TestWriter::with_open_queue(slow, 30);
    writer.advance_to(at(2));
    let before = writer.admissions().len();
    writer.outage_until(at(600));
    writer.advance_to(at(602));
    let after = writer.admissions().len() - before;
    assert!((2..=4).contains(&after), "{after} admissions in 2 s, at a rate of one a second");
}

#[test]
fn an_away_visitor_stays_away_across_an_outage() {
    let mut writer = TestWriter::with_open_queue(default_policy(), 3);
    writer.report_presence(Command::GoAway { indexes: vec![1] });
    writer.outage_until(at(30));
    assert_eq!(writer.ticket_state(visitor_ticket(2)), TicketState::Away);
    assert_eq!(writer.ticket_state(visitor_ticket(3)), TicketState::Waiting);
    writer.submit_ok(Command::Leave { ticket: visitor_ticket(1) });
    writer.advance_to(at(31));
    assert_eq!(writer.admissions()[1].0, visitor_ticket(3));
}
