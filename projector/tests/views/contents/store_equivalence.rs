//! The same log produces the same query results in every store.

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
use usher_testing::seed_count;

use crate::support::fixtures::*;
use crate::support::history::{LogEntry, PARTITION, records, split_into_batches};
use crate::support::queries::{QuerySet, assert_same_results};
use crate::support::random_history::{Choice, generate_history, visitor};
use crate::support::servers::{PostgresDatabase, RedisFixture};

pub(crate) fn choices(max_len: usize) -> impl Strategy<Value = Vec<Choice>> {
    prop::collection::vec(any::<Choice>(), 0..max_len)
}

fn batch_size_strategy() -> impl Strategy<Value = Vec<usize>> {
    prop::collection::vec(1usize..40, 1..6)
}

pub(crate) fn test_runner(cases: u32) -> TestRunner {
    TestRunner::new(Config { cases, failure_persistence: None, ..Config::default() })
}

/// Returns a proptest runner with a fixed seed, for tests that assert a minimum coverage.
pub(crate) fn deterministic_runner(cases: u32) -> TestRunner {
    let config = Config { cases, failure_persistence: None, ..Config::default() };
    TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha))
}

pub(crate) fn runtime() -> tokio::runtime::Runtime {
    tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap()
}

pub(crate) async fn apply_in_batches(store: &dyn Store, facts: &[LogEntry], sizes: &[usize]) {
    for batch in split_into_batches(&records(facts), sizes) {
        store.apply(&batch).await.unwrap();
    }
}

/// Without this check, the other tests could pass on histories in which nothing happens.
#[test]
fn random_histories_cover_all_common_event_types() {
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
    test_runner(seed_count(100, 300)).run(&choices(250), case).unwrap();
    // Random histories rarely or never have these events; the `every_event` fixture covers them.
    let covered_by_fixture = [
        // `KeysChanged` belongs to no opening, so no view sees it.
        "KeysChanged",
        "SeatsBlocked",
        "ShowingChanged",
        "RefusalsCounted",
        "PaymentEnded",
        "HallChanged",
        "HouseSeatsReleased",
        "BookingMoved",
        "BookingPaid",
        "BookingExchanged",
        "ExchangeStarted",
        "ExchangeUndone",
        "CheckedIn",
        "CheckInUndone",
        "CodeReplaced",
        "RefundFailed",
        "RefundPaid",
        "VisitorWaitlisted",
        "SourceRuled",
        "GateChanged",
        "VisitorsRequeued",
        "TicketsAbandoned",
        // `venue_waits` has random histories with these.
        "VenueWaitStarted",
        "VenueWaitStopped",
        "VisitorsCalled",
        "CallsEnded",
    ];
    let kinds = Event::TYPES.iter().map(|(kind, _)| *kind).filter(|kind| !kind.starts_with("Writer"));
    let wanted = kinds.chain(["a lobby of several", "a takeover", "a void record"]);
    let missing: Vec<_> =
        wanted.filter(|kind| !covered_by_fixture.contains(kind) && !seen.borrow().contains(kind)).collect();
    assert!(missing.is_empty(), "{missing:?}");
}

#[test]
fn redis_queue_view_matches_memory_for_random_histories() {
    let runtime = runtime();
    let case = |(choices, sizes): (Vec<Choice>, Vec<usize>)| {
        runtime.block_on(async {
            assert_redis_matches_memory(&generate_history(&choices), &sizes).await;
        });
        Ok(())
    };
    test_runner(seed_count(12, 64)).run(&(choices(250), batch_size_strategy()), case).unwrap();
}

pub(crate) async fn assert_redis_matches_memory(facts: &[LogEntry], sizes: &[usize]) {
    let fixture = RedisFixture::new();
    let (memory, redis) = (MemoryQueues::new(1), fixture.queues());
    apply_in_batches(&memory, facts, &[7, 1]).await;
    apply_in_batches(&redis, facts, sizes).await;
    let questions = QuerySet::for_history(facts);
    let expected = questions.query_queue_view(&memory).await;
    assert_same_results("Redis", &questions.query_queue_view(&fixture.queues()).await, &expected);
}

fn moved_event(from: Ticket, to: Ticket, seconds: u32) -> Event {
    moved_event_with_number(None, from, to, seconds)
}

fn moved_event_with_number(number: Option<u32>, from: Ticket, to: Ticket, seconds: u32) -> Event {
    let (state, subject) = (TicketState::Lobby, Hash::default());
    TicketMoved { at: at(seconds), from, to, number, state, subject }.into()
}

/// Covers changes during the draw, and drawn numbers whose visitors are no longer waiting.
#[tokio::test]
async fn redis_matches_memory_when_visitors_leave_or_transfer_during_the_draw() {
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

/// The result must not depend on where the log is split into batches.
#[tokio::test]
async fn redis_matches_memory_for_repeated_ticket_transfers_during_the_draw() {
    let cohort = [ANN, CAT];
    let changes = [moved_event(ANN, BEN, 60), moved_event(BEN, ANN, 60), moved_event(ANN, BEN, 60)];
    let joins = [opening_scheduled(), joined(ANN, None), joined(CAT, None), lobby_closed(&cohort)];
    let events = to_history(joins.into_iter().chain(changes).chain([drawn(&cohort).1]));
    for first in 1..=events.len() {
        assert_redis_matches_memory(&events, &[first, 100]).await;
    }
}

#[tokio::test]
async fn redis_matches_memory_when_a_lobby_ticket_is_transferred_back() {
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

/// Joins are pipelined: the next group is sent before Redis responds to the previous group.
#[tokio::test]
async fn pipelined_joins_are_applied_after_a_group_with_a_duplicate_join() {
    let crowd = (0..5_000).map(|number| joined(visitor(number), None));
    let known_already = joined(visitor(0), None);
    let events = [opening_scheduled(), known_already].into_iter().chain(crowd);
    assert_redis_matches_memory(&to_history(events), &[3, 10_000]).await;
}

/// Concurrent reads are batched, at most 256 per script call.
#[tokio::test]
async fn concurrent_ticket_reads_each_return_the_requested_ticket() {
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
    apply_in_batches(&memory, &facts, &[1_000]).await;
    apply_in_batches(&redis, &facts, &[1_000]).await;
    // The last 100 tickets do not exist.
    let tickets: Vec<_> = (0..700).map(visitor).collect();
    let opening = opening();
    let results = join_all(tickets.iter().map(|ticket| redis.ticket(&opening, PARTITION, ticket))).await;
    for (ticket, result) in tickets.iter().zip(results) {
        assert_eq!(result.unwrap(), memory.ticket(&opening, PARTITION, ticket).await.unwrap(), "{ticket}");
    }
}

#[tokio::test]
async fn corrupt_ticket_in_redis_does_not_fail_other_ticket_reads() {
    let fixture = RedisFixture::new();
    let redis = fixture.queues();
    apply_in_batches(&redis, &to_history([opening_scheduled(), joined(ANN, None), joined(BEN, None)]), &[10])
        .await;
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
fn postgres_booking_view_matches_memory_for_random_histories() {
    let runtime = runtime();
    let case = |(choices, sizes): (Vec<Choice>, Vec<usize>)| {
        runtime.block_on(async {
            let fixture = PostgresDatabase::new().await;
            let facts = generate_history(&choices);
            let (memory, postgres) = (MemoryBookings::new(1), PostgresBookings::new(fixture.pool.clone()));
            apply_in_batches(&memory, &facts, &[7, 1]).await;
            apply_in_batches(&postgres, &facts, &sizes).await;
            let questions = QuerySet::for_history(&facts);
            let expected = questions.query_booking_view(&memory).await;
            assert_same_results("Postgres", &questions.query_booking_view(&postgres).await, &expected);
            let expected = questions.query_scoped_lists(&memory).await;
            assert_same_results("Postgres", &questions.query_scoped_lists(&postgres).await, &expected);
            fixture.remove().await;
        });
        Ok(())
    };
    test_runner(seed_count(8, 48)).run(&(choices(250), batch_size_strategy()), case).unwrap();
}

#[tokio::test]
async fn ticket_history_lists_its_own_events_and_opening_wide_events() {
    let fixture = PostgresDatabase::new().await;
    let history = PostgresHistory::new(fixture.pool.clone());
    let (facts, ticket) = crate::contents::every_event::every_event();
    apply_in_batches(&history, &facts, &[5]).await;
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
        "BookingPaid",
        "RefundFailed",
        "RefundPaid",
        "OpeningDrained",
        "OpeningClosed",
    ];
    assert_eq!(happened, expected);
    fixture.remove().await;
}
