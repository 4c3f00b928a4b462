//! Tests of the draw in the writer: off-thread hashing, with and without a beacon, and across a change of
//! owner.

mod harness;

use usher_command::writer::Reply;
use usher_events::draw::{drawn_order, merkle_root};
use usher_events::event::{DrawHeld, Event, TicketState};
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_opening::{Command, CommandResult, Refusal};

use harness::{
    OPENS_AT_S, TestLog, TestWriter, at, beacon, beacon_value, opening_id, submit_beacon_command, ticket,
};

const LOBBY_VISITORS: std::ops::RangeInclusive<u8> = 1..=20;

/// Schedules an opening whose lobby has twenty visitors and is about to close.
fn fill_lobby(
    writer: &mut TestWriter,
    log: &mut TestLog,
    beacon: Option<usher_events::event::Beacon>,
) -> OpeningId {
    let concert = opening_id("concert");
    let now = at(OPENS_AT_S - 60);
    writer.take_over(log, now);
    writer.send(&concert, writer.schedule_command("concert", beacon), now);
    for i in LOBBY_VISITORS {
        writer.send(&concert, Command::join(ticket(i)), now);
    }
    writer.append_pending(log, now);
    concert
}

/// Fills and closes a lobby, so that its draw waits for hashes or for the beacon.
fn fill_and_close_lobby(
    writer: &mut TestWriter,
    log: &mut TestLog,
    beacon: Option<usher_events::event::Beacon>,
) -> OpeningId {
    let concert = fill_lobby(writer, log, beacon);
    writer.tick(at(OPENS_AT_S));
    writer.run_next_hash_job(at(OPENS_AT_S));
    writer.append_pending(log, at(OPENS_AT_S));
    concert
}

fn queue_number(writer: &TestWriter, concert: &OpeningId, ticket: Ticket) -> Option<u32> {
    let chained = &writer.partition.state().openings[concert];
    chained.opening.queue().ticket(&ticket).and_then(|(_, number)| number)
}

fn draw_events(log: &TestLog, concert: &OpeningId) -> Vec<DrawHeld> {
    let held = |event| match event {
        Event::DrawHeld(held) => Some(held),
        _ => None,
    };
    log.events(concert).into_iter().filter_map(held).collect()
}

fn joined_number(reply: Option<&Reply>) -> Option<u32> {
    match reply {
        Some(Reply::Done { resource, .. }) => match **resource {
            CommandResult::Ticket { number, .. } => number,
            _ => panic!("expected a ticket, got {resource:?}"),
        },
        other => panic!("expected `Reply::Done`, got {other:?}"),
    }
}

fn is_success_reply(reply: Option<&Reply>) -> bool {
    matches!(reply, Some(Reply::Done { .. }))
}

fn expected_draw_order(writer: &TestWriter, beacon: bool) -> Vec<Ticket> {
    let mut cohort: Vec<Ticket> = LOBBY_VISITORS.map(ticket).collect();
    cohort.sort_unstable();
    let randomness = beacon_value().randomness;
    let root = merkle_root(&cohort);
    drawn_order(&writer.draw_seed("concert"), &root, beacon.then_some(&randomness), &cohort)
}

#[track_caller]
fn assert_numbered_in_order(writer: &TestWriter, concert: &OpeningId, order: &[Ticket]) {
    for (number, ticket) in (1..).zip(order) {
        assert_eq!(queue_number(writer, concert, *ticket), Some(number));
    }
}

#[test]
fn hashing_a_lobby_delays_only_the_commands_of_its_own_opening() {
    let (mut writer, mut log) = (TestWriter::new(), TestLog::default());
    let concert = fill_lobby(&mut writer, &mut log, None);
    let other = opening_id("other");
    writer.send(&other, writer.schedule_command("other", None), at(OPENS_AT_S - 1));
    let now = at(OPENS_AT_S);
    let late = writer.send(&concert, Command::join(ticket(99)), now);
    let left = writer.send(&concert, Command::Leave { ticket: ticket(1) }, now);
    let elsewhere = writer.send(&other, Command::join(ticket(99)), at(OPENS_AT_S - 1));
    writer.append_pending(&mut log, now);
    assert!(writer.reply(late).is_none() && writer.reply(left).is_none());
    assert!(is_success_reply(writer.reply(elsewhere)));
    writer.run_next_hash_job(now);
    writer.append_pending(&mut log, now);
    assert_eq!(joined_number(writer.reply(late)), Some(21), "a late join must be numbered after the lobby");
    assert!(is_success_reply(writer.reply(left)));
}

#[test]
fn joins_and_leaves_continue_while_the_draw_is_hashed() {
    let (mut writer, mut log) = (TestWriter::new(), TestLog::default());
    let concert = fill_and_close_lobby(&mut writer, &mut log, None);
    let now = at(OPENS_AT_S + 1);
    writer.tick(now);
    assert_eq!(writer.hash_requests.len(), 1, "a tick must not request the draw's hashes again");
    let joined = writer.send(&concert, Command::join(ticket(99)), now);
    let left = writer.send(&concert, Command::Leave { ticket: ticket(1) }, now);
    writer.append_pending(&mut log, now);
    assert_eq!(joined_number(writer.reply(joined)), Some(21));
    assert!(is_success_reply(writer.reply(left)));
    assert!(draw_events(&log, &concert).is_empty());
    writer.run_next_hash_job(now);
    writer.append_pending(&mut log, now);
    assert_numbered_in_order(&writer, &concert, &expected_draw_order(&writer, false));
    let queue = writer.partition.state().openings[&concert].opening.queue();
    assert_eq!(queue.ticket(&ticket(1)).map(|(state, _)| state), Some(TicketState::Left));
    assert_eq!(queue_number(&writer, &concert, ticket(99)), Some(21));
}

#[test]
fn an_opening_closed_while_its_draw_is_hashed_is_not_drawn() {
    let (mut writer, mut log) = (TestWriter::new(), TestLog::default());
    let concert = fill_and_close_lobby(&mut writer, &mut log, None);
    writer.tick(at(OPENS_AT_S));
    let closed = writer.send(&concert, Command::Close, at(OPENS_AT_S + 1));
    writer.run_next_hash_job(at(OPENS_AT_S + 2));
    writer.append_pending(&mut log, at(OPENS_AT_S + 2));
    assert!(is_success_reply(writer.reply(closed)));
    assert!(draw_events(&log, &concert).is_empty());
    assert!(matches!(log.events(&concert).last(), Some(Event::OpeningClosed(_))));
}

#[test]
fn joins_are_numbered_at_once_while_the_draw_waits_for_its_beacon_round() {
    let (mut writer, mut log) = (TestWriter::new(), TestLog::default());
    let concert = fill_and_close_lobby(&mut writer, &mut log, Some(beacon()));
    assert_eq!(
        writer.awaited_beacons,
        [(concert.clone(), beacon())],
        "the awaited beacon round must be announced"
    );
    writer.tick(at(600));
    assert!(writer.hash_requests.is_empty(), "the draw must wait for its beacon round");
    let joined = writer.send(&concert, Command::join(ticket(99)), at(600));
    writer.append_pending(&mut log, at(600));
    assert_eq!(joined_number(writer.reply(joined)), Some(21));
    let submission = writer.send(&concert, submit_beacon_command(), at(601));
    writer.run_next_hash_job(at(602));
    assert!(writer.reply(submission).is_none(), "the reply must wait until the draw is durable");
    writer.append_pending(&mut log, at(602));
    assert!(is_success_reply(writer.reply(submission)));
    let order = expected_draw_order(&writer, true);
    let [held] = &draw_events(&log, &concert)[..] else { panic!("expected exactly one draw event") };
    let expected = DrawHeld {
        at: at(602).max(held.at),
        seed: writer.draw_seed("concert"),
        beacon: Some(beacon_value()),
        order_root: merkle_root(&order),
    };
    assert_eq!(*held, DrawHeld { at: held.at, ..expected });
    assert_numbered_in_order(&writer, &concert, &order);
    assert!(writer.awaited_beacons.is_empty(), "no beacon round may be awaited after the draw");
    writer.tick(at(603));
    writer.append_pending(&mut log, at(603));
    assert!(log.events(&concert).iter().any(|event| matches!(event, Event::OpeningOpened(_))));
}

#[test]
fn concurrent_beacon_submissions_both_succeed_and_draw_once() {
    let (mut writer, mut log) = (TestWriter::new(), TestLog::default());
    let concert = fill_and_close_lobby(&mut writer, &mut log, Some(beacon()));
    let first = writer.send(&concert, submit_beacon_command(), at(1));
    let second = writer.send(&concert, submit_beacon_command(), at(1));
    assert_eq!(writer.hash_requests.len(), 1);
    writer.run_next_hash_job(at(2));
    writer.append_pending(&mut log, at(2));
    assert!(is_success_reply(writer.reply(first)) && is_success_reply(writer.reply(second)));
    let third = writer.send(&concert, submit_beacon_command(), at(3));
    writer.append_pending(&mut log, at(3));
    assert!(matches!(writer.reply(third), Some(Reply::Done { created: false, .. })));
    assert_eq!(draw_events(&log, &concert).len(), 1);
}

#[test]
fn a_beacon_round_is_refused_while_the_lobby_is_open() {
    let (mut writer, mut log) = (TestWriter::new(), TestLog::default());
    let concert = fill_lobby(&mut writer, &mut log, Some(beacon()));
    let early = writer.send(&concert, submit_beacon_command(), at(OPENS_AT_S - 1));
    writer.append_pending(&mut log, at(OPENS_AT_S - 1));
    let Some(Reply::Refused { refusal, .. }) = writer.reply(early) else {
        panic!("the early beacon round must be refused")
    };
    assert!(matches!(**refusal, Refusal::WrongState { .. }));
    // The beacon round can be submitted again at the opening time. It then waits until the lobby has been
    // hashed.
    let again = writer.send(&concert, submit_beacon_command(), at(OPENS_AT_S));
    writer.run_next_hash_job(at(OPENS_AT_S));
    writer.run_next_hash_job(at(OPENS_AT_S));
    writer.append_pending(&mut log, at(OPENS_AT_S));
    assert!(is_success_reply(writer.reply(again)));
}

#[test]
fn a_new_owner_awaits_the_same_beacon_round_and_draws_the_same_order() {
    let (mut first, mut second, mut log) = (TestWriter::new(), TestWriter::new(), TestLog::default());
    let concert = fill_and_close_lobby(&mut first, &mut log, Some(beacon()));
    second.take_over(&mut log, at(10));
    assert_eq!(second.awaited_beacons, [(concert.clone(), beacon())]);
    let submission = second.send(&concert, submit_beacon_command(), at(11));
    second.run_next_hash_job(at(11));
    second.append_pending(&mut log, at(11));
    assert!(is_success_reply(second.reply(submission)));
    assert_numbered_in_order(&second, &concert, &expected_draw_order(&second, true));
}

/// A follower derives the same numbers from the log alone, and folds later records once the draw is hashed.
#[test]
fn a_follower_hashes_a_large_draw_off_thread_and_loses_no_record() {
    let (mut owner, mut log) = (TestWriter::new(), TestLog::default());
    let concert = fill_and_close_lobby(&mut owner, &mut log, Some(beacon()));
    let mut follower = TestWriter::new();
    follower.read_log(&log, at(0));
    owner.send(&concert, submit_beacon_command(), at(1));
    owner.run_next_hash_job(at(1));
    owner.send(&concert, Command::join(ticket(99)), at(1));
    owner.append_pending(&mut log, at(1));
    follower.read_log(&log, at(2));
    let read = log.len();
    let waits_at = follower.partition.state().position;
    assert_eq!(follower.partition.pending_draw_offset(), Some(waits_at));
    assert_eq!(
        queue_number(&follower, &concert, ticket(99)),
        None,
        "records after the draw must not be applied before it is hashed"
    );
    owner.send(&concert, Command::join(ticket(98)), at(3));
    owner.append_pending(&mut log, at(3));
    follower.read_log_from(&log, read, at(3));
    follower.run_next_hash_job(at(4));
    assert_eq!(follower.partition.pending_draw_offset(), None);
    assert_eq!(follower.partition.state().position, log.len() as u64);
    assert_numbered_in_order(&follower, &concert, &expected_draw_order(&owner, true));
    assert_eq!(queue_number(&follower, &concert, ticket(98)), Some(22));
    // The follower can then take over.
    follower.take_over(&mut log, at(5));
}

/// A follower that is assigned the partition while it hashes a draw does not serve until the draw is folded.
#[test]
fn a_new_owner_does_not_serve_until_the_draw_is_folded() {
    let (mut owner, mut log) = (TestWriter::new(), TestLog::default());
    let concert = fill_and_close_lobby(&mut owner, &mut log, None);
    owner.tick(at(OPENS_AT_S + 1));
    owner.run_next_hash_job(at(OPENS_AT_S + 1));
    owner.append_pending(&mut log, at(OPENS_AT_S + 1));
    let mut second = TestWriter::new();
    second.read_log(&log, at(0));
    let read = log.len();
    // By this time the owner's takeover is old enough to be contested.
    second.request_ownership(at(10));
    second.append_pending(&mut log, at(10));
    let behind = usize::try_from(second.partition.state().position).unwrap();
    second.read_log_from(&log, read, at(10));
    assert!(!second.partition.is_serving() && behind < log.len());
    second.run_next_hash_job(at(11));
    assert!(second.partition.is_serving());
    assert_numbered_in_order(&second, &concert, &expected_draw_order(&second, false));
}

/// The tenure ends while the draw is being hashed or appended. The caller still gets a reply, based on hashes
/// recomputed in the new tenure.
#[test]
fn a_submitted_beacon_round_survives_the_end_of_the_tenure() {
    for was_decided in [false, true] {
        let (mut writer, mut log) = (TestWriter::new(), TestLog::default());
        let concert = fill_and_close_lobby(&mut writer, &mut log, Some(beacon()));
        let submission = writer.send(&concert, submit_beacon_command(), at(1));
        let before = log.len();
        if was_decided {
            // The draw is decided, but its record never reaches the log.
            writer.run_next_hash_job(at(1));
            writer.unappended_records.clear();
        }
        let stale = writer.hash_requests.pop_front();
        force_tenure_end(&mut writer, at(2));
        assert!(writer.awaited_beacons.is_empty(), "only the owner may await a beacon round");
        writer.take_over(&mut log, at(4));
        if let Some(order) = stale {
            let made = order.job.run(order.seed);
            writer.partition.on_hash_result(order.purpose, &order.opening, made, at(4), 7);
        }
        assert!(draw_events(&log, &concert).is_empty() && writer.reply(submission).is_none());
        writer.run_next_hash_job(at(5));
        writer.append_pending(&mut log, at(5));
        assert!(is_success_reply(writer.reply(submission)), "was_decided: {was_decided}");
        assert!(log.len() > before);
        assert_numbered_in_order(&writer, &concert, &expected_draw_order(&writer, true));
    }
}

fn force_tenure_end(writer: &mut TestWriter, now: Timestamp) {
    let end = writer.partition.state().position + 1_000;
    writer.partition.on_end_offset(end, now, 7);
    assert!(!writer.partition.is_serving());
    writer.tick(now);
    writer.unappended_records.retain(|record| record.key.is_none());
}
