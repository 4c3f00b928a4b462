//! The same log gives the same answers, whatever the store.

use std::cell::RefCell;
use std::collections::BTreeSet;

use futures::future::join_all;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use usher_events::event::{Event, TicketMoved, TicketState, VisitorLeft, VisitorsReturned, VisitorsWentAway};
use usher_events::ids::{Hash, Ticket};
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::history::HistoryReader;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::queue::QueueReader;
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::Store;

use crate::support::fixtures::*;
use crate::support::history::{LogEntry, PARTITION, batches, records};
use crate::support::queries::{QuerySet, assert_same};
use crate::support::random_history::{Choice, generate_history, visitor};
use crate::support::servers::{PostgresFixture, RedisFixture};

pub(crate) fn choices(max_len: usize) -> impl Strategy<Value = Vec<Choice>> {
    prop::collection::vec(any::<Choice>(), 0..max_len)
}

fn batch_sizes() -> impl Strategy<Value = Vec<usize>> {
    prop::collection::vec(1usize..40, 1..6)
}

pub(crate) fn test_runner(cases: u32) -> TestRunner {
    TestRunner::new(Config { cases, failure_persistence: None, ..Config::default() })
}

/// The same each time: for tests that ask whether enough happened, too.
pub(crate) fn deterministic_runner(cases: u32) -> TestRunner {
    let config = Config { cases, failure_persistence: None, ..Config::default() };
    TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha))
}

pub(crate) fn runtime() -> tokio::runtime::Runtime {
    tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap()
}

pub(crate) async fn apply(store: &dyn Store, facts: &[LogEntry], sizes: &[usize]) {
    for batch in batches(&records(facts), sizes) {
        store.apply(&batch).await.unwrap();
    }
}

/// Without this, the other tests could agree about histories in which
/// nothing happens.
#[test]
fn random_histories_have_draws_moves_holds_bookings_refunds_and_ends() {
    let seen = RefCell::new(BTreeSet::new());
    let case = |choices: Vec<Choice>| {
        let facts = generate_history(&choices);
        let drawn = |fact: &LogEntry| matches!(fact, LogEntry::Event(_, Event::LobbyClosed(closed)) if closed.count > 2);
        if facts.iter().any(drawn) {
            seen.borrow_mut().insert("a lobby of several");
        }
        seen.borrow_mut().extend(facts.iter().map(|fact| match fact {
            LogEntry::Event(_, event) => event.kind(),
            LogEntry::Takeover(_) => "a takeover",
            LogEntry::Void(..) => "a void record",
            LogEntry::Garbage(_) => "garbage",
            LogEntry::UnknownEvent(_) => "newer",
        }));
        Ok(())
    };
    test_runner(300).run(&choices(250), case).unwrap();
    // These come seldom or never; the history with every event has them.
    let covered_by_fixture = [
        // Belongs to no opening, so no view sees it.
        "KeysChanged",
        "SeatsBlocked",
        "ShowingChanged",
        "RefusalsCounted",
        "PaymentEnded",
        "HallChanged",
        "HouseSeatsReleased",
        "BookingMoved",
        "CheckedIn",
        "CheckInUndone",
        "CodeReplaced",
        "RefundPaid",
        "VisitorWaitlisted",
        "SourceRuled",
    ];
    let kinds = Event::TYPES.iter().map(|(kind, _)| *kind).filter(|kind| !kind.starts_with("Writer"));
    let wanted = kinds.chain(["a lobby of several", "a takeover", "a void record"]);
    let missing: Vec<_> =
        wanted.filter(|kind| !covered_by_fixture.contains(kind) && !seen.borrow().contains(kind)).collect();
    assert!(missing.is_empty(), "{missing:?}");
}

#[test]
fn any_history_gives_the_same_answers_from_redis_as_from_memory() {
    let runtime = runtime();
    let case = |(choices, sizes): (Vec<Choice>, Vec<usize>)| {
        runtime.block_on(async {
            assert_redis_matches_memory(&generate_history(&choices), &sizes).await;
        });
        Ok(())
    };
    test_runner(64).run(&(choices(250), batch_sizes()), case).unwrap();
}

async fn assert_redis_matches_memory(facts: &[LogEntry], sizes: &[usize]) {
    let fixture = RedisFixture::new();
    let (memory, redis) = (MemoryQueues::new(1), fixture.queues());
    apply(&memory, facts, &[7, 1]).await;
    apply(&redis, facts, sizes).await;
    let questions = QuerySet::for_history(facts);
    let expected = questions.query_queue_view(&memory).await;
    assert_same("Redis", &questions.query_queue_view(&fixture.queues()).await, &expected);
}

fn moved_event(from: Ticket, to: Ticket, seconds: u32) -> Event {
    moved_event_with_number(None, from, to, seconds)
}

fn moved_event_with_number(number: Option<u32>, from: Ticket, to: Ticket, seconds: u32) -> Event {
    let (state, subject) = (TicketState::Lobby, Hash::default());
    TicketMoved { at: at(seconds), from, to, number, state, subject }.into()
}

/// While it is drawn, and of those whose numbers nobody waits with any more.
#[tokio::test]
async fn who_leaves_falls_silent_or_gives_their_place_away_after_the_lobby_closed_is_drawn_all_the_same() {
    let mut cohort: Vec<_> = [ANN, BEN, CAT].into_iter().chain((0..9).map(visitor)).collect();
    cohort.sort_unstable();
    let away = |ticket| -> Event { VisitorsWentAway { at: at(60), tickets: vec![ticket] }.into() };
    let back = |ticket| -> Event { VisitorsReturned { at: at(60), tickets: vec![ticket] }.into() };
    let left = |ticket, seconds| -> Event {
        VisitorLeft { at: at(seconds), ticket, state: TicketState::Left, released: Vec::new() }.into()
    };
    let drawing = [
        joined(visitor(20), Some(13)),
        left(visitor(0), 60),
        away(visitor(1)),
        away(visitor(2)),
        back(visitor(2)),
        moved_event(ANN, visitor(21), 60),
        moved_event(visitor(21), visitor(22), 60),
        moved_event(BEN, visitor(23), 60),
        left(visitor(23), 60),
        moved_event(CAT, visitor(24), 60),
        moved_event(visitor(24), CAT, 60),
        joined(visitor(25), Some(14)),
        moved_event_with_number(Some(14), visitor(25), visitor(26), 60),
    ];
    let after = [away(visitor(3)), left(visitor(22), 62), back(visitor(1)), left(CAT, 62)];
    let joins = cohort.iter().map(|ticket| joined(*ticket, None));
    let before = [opening_scheduled()].into_iter().chain(joins).chain([lobby_closed(&cohort)]);
    let until_drawn: Vec<_> = before.chain(drawing).chain([drawn(&cohort).1]).collect();
    for sizes in [1, 100] {
        assert_redis_matches_memory(&to_history(until_drawn.clone()), &[sizes]).await;
        assert_redis_matches_memory(&to_history(until_drawn.iter().cloned().chain(after.clone())), &[sizes])
            .await;
    }
}

/// However the log is cut into steps.
#[tokio::test]
async fn who_changes_devices_to_and_fro_during_the_draw_waits_with_the_last_one() {
    let cohort = [ANN, CAT];
    let changes = [moved_event(ANN, BEN, 60), moved_event(BEN, ANN, 60), moved_event(ANN, BEN, 60)];
    let joins = [opening_scheduled(), joined(ANN, None), joined(CAT, None), lobby_closed(&cohort)];
    let events = to_history(joins.into_iter().chain(changes).chain([drawn(&cohort).1]));
    for first in 1..=events.len() {
        assert_redis_matches_memory(&events, &[first, 100]).await;
    }
}

#[tokio::test]
async fn who_gets_their_place_back_in_the_lobby_is_drawn_with_the_ticket_that_they_had_first() {
    let cohort = [ANN, CAT];
    let events = [
        opening_scheduled(),
        joined(ANN, None),
        joined(CAT, None),
        moved_event(ANN, BEN, 10),
        moved_event(BEN, ANN, 20),
        lobby_closed(&cohort),
        drawn(&cohort).1,
    ];
    assert_redis_matches_memory(&to_history(events), &[1]).await;
}

/// Redis is sent the next joins before it has answered to the ones before.
#[tokio::test]
async fn joins_that_follow_some_which_redis_must_look_at_twice_are_applied_with_them() {
    let crowd = (0..5_000).map(|number| joined(visitor(number), None));
    let known_already = joined(visitor(0), None);
    let events = [opening_scheduled(), known_already].into_iter().chain(crowd);
    assert_redis_matches_memory(&to_history(events), &[3, 10_000]).await;
}

/// Those who ask at the same time are answered together, at most 256 of them.
#[tokio::test]
async fn each_of_a_crowd_that_asks_at_once_gets_their_own_place() {
    let cohort: Vec<_> = (0..600).map(visitor).collect();
    let joins = cohort.iter().map(|ticket| joined(*ticket, None));
    let events: Vec<_> = [opening_scheduled()]
        .into_iter()
        .chain(joins)
        .chain([lobby_closed(&cohort), drawn(&cohort).1])
        .collect();
    let fixture = RedisFixture::new();
    let (memory, redis) = (MemoryQueues::new(1), fixture.queues());
    let facts = to_history(events);
    apply(&memory, &facts, &[1_000]).await;
    apply(&redis, &facts, &[1_000]).await;
    // Some of them nobody knows.
    let tickets: Vec<_> = (0..700).map(visitor).collect();
    let opening = opening();
    let results = join_all(tickets.iter().map(|ticket| redis.ticket(&opening, PARTITION, ticket))).await;
    for (ticket, result) in tickets.iter().zip(results) {
        assert_eq!(result.unwrap(), memory.ticket(&opening, PARTITION, ticket).await.unwrap(), "{ticket}");
    }
}

#[tokio::test]
async fn a_ticket_that_is_broken_in_redis_keeps_nobody_else_from_an_answer() {
    let fixture = RedisFixture::new();
    let redis = fixture.queues();
    apply(&redis, &to_history([opening_scheduled(), joined(ANN, None), joined(BEN, None)]), &[10]).await;
    let mut connection = fixture.client().get_connection().unwrap();
    let keys = fixture.keys(&mut connection);
    let tickets = keys.iter().find(|key| key.ends_with(b":tickets")).unwrap();
    let broken = ::redis::cmd("HSET").arg(tickets).arg(&ANN.0[..]).arg("?0....").exec(&mut connection);
    broken.unwrap();
    let opening = opening();
    let ask = |ticket| redis.ticket(&opening, PARTITION, ticket);
    let (ann, ben) = tokio::join!(ask(&ANN), ask(&BEN));
    assert!(ann.is_err());
    assert!(ben.unwrap().value.is_some());
}

#[test]
fn any_history_gives_the_same_answers_from_postgres_as_from_memory() {
    let runtime = runtime();
    let case = |(choices, sizes): (Vec<Choice>, Vec<usize>)| {
        runtime.block_on(async {
            let fixture = PostgresFixture::new().await;
            let facts = generate_history(&choices);
            let (memory, postgres) = (MemoryBookings::new(1), PostgresBookings::new(fixture.pool.clone()));
            apply(&memory, &facts, &[7, 1]).await;
            apply(&postgres, &facts, &sizes).await;
            let questions = QuerySet::for_history(&facts);
            let expected = questions.query_booking_view(&memory).await;
            assert_same("Postgres", &questions.query_booking_view(&postgres).await, &expected);
            fixture.remove().await;
        });
        Ok(())
    };
    test_runner(48).run(&(choices(250), batch_sizes()), case).unwrap();
}

#[tokio::test]
async fn a_ticket_s_history_lists_what_happened_to_it_and_meanwhile_to_all() {
    let fixture = PostgresFixture::new().await;
    let history = PostgresHistory::new(fixture.pool.clone());
    let (facts, ticket) = crate::contents::every_event::every_event();
    apply(&history, &facts, &[5]).await;
    let opening = crate::support::fixtures::opening();
    let entries = history.of(&opening, PARTITION, &ticket).await.unwrap();
    let happened: Vec<String> = entries.value.into_iter().map(|happened| happened.what).collect();
    let expected = [
        "VisitorJoined",
        "DrawHeld",
        "OpeningOpened",
        "OpeningPaused",
        "OpeningResumed",
        "VisitorsAdmitted",
        "VisitorEntered",
        "SeatsHeld",
        "HoldSwapped",
        "HoldExtended",
        "PaymentStarted",
        "PaymentEnded",
        "BookingConfirmed",
        "RefundDue",
        "BookingCancelled",
        "BookingMoved",
        "CheckedIn",
        "CheckedIn",
        "CheckedIn",
        "CheckInUndone",
        "RefundPaid",
        "OpeningDrained",
        "OpeningClosed",
    ];
    assert_eq!(happened, expected);
    fixture.remove().await;
}
