//! What the views show of visitors who wait for a venue, and of their calls.

use std::cell::RefCell;
use std::collections::BTreeSet;

use usher_events::event::*;
use usher_events::ids::{Hash, Ticket};
use usher_opening::Opening;
use usher_projector::booking::BookingReader;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::queue::QueueReader;
use usher_testing::seed_count;

use crate::contents::store_equivalence::{
    apply_in_batches, assert_redis_matches_memory, choices, deterministic_runner, runtime,
};
use crate::support::fixtures::*;
use crate::support::history::{LogEntry, PARTITION};
use crate::support::queries::{QuerySet, assert_same_results};
use crate::support::random_history::venue_waits::generate_waiting_history;
use crate::support::random_history::{Choice, visitor};
use crate::support::servers::PostgresDatabase;

const PAIR: Party = Party { seats: 2, wheelchair: false };

pub(crate) fn wait_started(ticket: Ticket, number: u32) -> Event {
    VenueWaitStarted { at: at(69), ticket, number, venue: "Gangnam".into(), party: PAIR }.into()
}

pub(crate) fn called(ticket: Ticket, number: u32) -> Event {
    let called = vec![Called { ticket, number, party: PAIR }];
    VisitorsCalled { at: at(69), venue: "Gangnam".into(), showing: evening(), called, enter_by: at(369) }
        .into()
}

pub(crate) fn call_ended(ticket: Ticket, number: u32, outcome: CallOutcome) -> Event {
    let calls = vec![EndedCall { ticket, number, showing: evening(), party: PAIR, outcome }];
    CallsEnded { at: at(69), calls }.into()
}

pub(crate) fn wait_stopped(ticket: Ticket, number: u32) -> Event {
    VenueWaitStopped { at: at(69), ticket, number, venue: "Gangnam".into() }.into()
}

fn moved(from: Ticket, to: Ticket, state: TicketState) -> Event {
    TicketMoved { at: at(69), from, to, number: Some(1), state, subject: Hash::default() }.into()
}

/// Ann, number 1, waits for Gangnam after her turn. Ben is behind her.
pub(crate) fn ann_waits_and(later: impl IntoIterator<Item = Event>) -> Vec<LogEntry> {
    let turn =
        [joined(ANN, Some(1)), joined(BEN, Some(2)), visitor_admitted(ANN, 1, 65), wait_started(ANN, 1)];
    to_history(open_queue_with(turn.into_iter().chain(later)))
}

/// Returns the views in memory, after checking that Redis has the same queue.
async fn views_of(history: &[LogEntry]) -> MemoryViews {
    for batch_size in [1, 100] {
        assert_redis_matches_memory(history, &[batch_size]).await;
    }
    views_after_history(history).await
}

async fn set_aside(views: &MemoryViews) -> u64 {
    views.bookings.counts(&opening(), PARTITION).await.unwrap().value[&evening()].set_aside
}

#[tokio::test]
async fn a_visitor_who_waits_for_a_venue_counts_as_away_and_is_ahead_of_nobody() {
    let views = views_of(&ann_waits_and([])).await;

    assert!(views.ticket(ANN).await.waits_for_venue);
    assert_eq!(views.ticket(BEN).await.ahead, Some(0));
    assert_eq!(views.status().await.counts, [(TicketState::Waiting, 1), (TicketState::Away, 1)].into());
}

#[tokio::test]
async fn a_visitor_who_stops_waiting_for_a_venue_is_back_at_their_place() {
    let views = views_of(&ann_waits_and([wait_stopped(ANN, 1)])).await;

    let ann = views.ticket(ANN).await;
    assert_eq!((ann.state, ann.waits_for_venue), (TicketState::Waiting, false));
    assert_eq!(views.ticket(BEN).await.ahead, Some(1));
}

#[tokio::test]
async fn a_call_admits_the_visitor_and_sets_seats_aside_without_moving_the_queue() {
    let before = views_after_history(&ann_waits_and([])).await.status().await;
    let views = views_of(&ann_waits_and([called(ANN, 1)])).await;

    let ann = views.ticket(ANN).await;
    assert_eq!((ann.state, ann.deadline.unwrap().at), (TicketState::Admitted, at(369)));
    assert_eq!(set_aside(&views).await, 2);

    let status = views.status().await;
    assert_eq!((status.called, status.totals.admitted), (1, 2));
    assert_eq!((status.serving_number, status.outflow), (before.serving_number, before.outflow));
}

#[tokio::test]
async fn a_declined_call_resumes_the_wait_and_a_missed_one_ends_it() {
    let expired = AdmissionsExpired { at: at(370), away: vec![ANN], spent: Vec::new() };
    let declined = vec![called(ANN, 1), call_ended(ANN, 1, CallOutcome::Declined)];
    let missed = vec![called(ANN, 1), expired.into(), call_ended(ANN, 1, CallOutcome::Missed)];

    for (events, still_waits) in [(declined, true), (missed, false)] {
        let views = views_of(&ann_waits_and(events)).await;

        let ann = views.ticket(ANN).await;
        assert_eq!((ann.state, ann.waits_for_venue), (TicketState::Away, still_waits));
        assert_eq!((views.status().await.called, set_aside(&views).await), (0, 0));
    }
}

#[tokio::test]
async fn a_wait_and_a_call_follow_the_place_to_another_ticket() {
    let mut events = vec![moved(ANN, CAT, TicketState::Away)];
    let views = views_of(&ann_waits_and(events.clone())).await;
    assert!(views.ticket(CAT).await.waits_for_venue);
    assert!(!views.ticket(ANN).await.waits_for_venue);

    events.extend([called(CAT, 1), moved(CAT, visitor(1), TicketState::Admitted)]);
    let views = views_of(&ann_waits_and(events.clone())).await;
    assert_eq!(views.ticket(visitor(1)).await.deadline.unwrap().at, at(369));
    assert_eq!(views.status().await.called, 1);

    events.push(entered(visitor(1)));
    let views = views_of(&ann_waits_and(events)).await;
    assert_eq!((views.status().await.called, set_aside(&views).await), (0, 2));
}

async fn assert_views_match_aggregate(history: &[LogEntry], aggregate: &Opening) {
    let views = views_after_history(history).await;
    let mut called = 0;
    let mut seats = 0;

    for ticket in history.iter().filter_map(new_ticket) {
        let (state, _) = aggregate.queue().ticket(&ticket).unwrap();
        let waits = state == TicketState::Waiting && aggregate.waits_for(&ticket).is_some();
        let state = if waits { TicketState::Away } else { state };
        let view = views.queues.ticket(&opening(), PARTITION, &ticket).await.unwrap().value.unwrap();
        assert_eq!((view.state, view.waits_for_venue), (state, waits), "{ticket}");

        if let Some(call) = aggregate.open_call(&ticket) {
            called += u32::from(state == TicketState::Admitted);
            seats += u64::from(call.seats);
        }
    }
    assert_eq!((views.status().await.called, set_aside(&views).await), (called, seats));
}

fn new_ticket(entry: &LogEntry) -> Option<Ticket> {
    match entry {
        LogEntry::Event(_, Event::VisitorJoined(event)) => Some(event.ticket),
        LogEntry::Event(_, Event::TicketMoved(event)) => Some(event.to),
        _ => None,
    }
}

#[test]
fn views_agree_with_the_writer_about_waits_and_calls_in_random_histories() {
    let runtime = runtime();
    let outcomes = RefCell::new(BTreeSet::new());
    let case = |choices: Vec<Choice>| {
        let (history, aggregate) = generate_waiting_history(&choices);
        for entry in &history {
            if let LogEntry::Event(_, Event::CallsEnded(event)) = entry {
                outcomes.borrow_mut().extend(event.calls.iter().map(|call| call.outcome));
            }
        }
        runtime.block_on(assert_views_match_aggregate(&history, &aggregate));
        Ok(())
    };

    deterministic_runner(seed_count(60, 400)).run(&choices(200), case).unwrap();
    assert_eq!(outcomes.borrow().len(), 7, "every outcome must occur: {outcomes:?}");
}

#[test]
fn redis_and_postgres_match_memory_for_random_waits_and_calls() {
    let runtime = runtime();
    let case = |(choices, batch_size): (Vec<Choice>, usize)| {
        let (history, _) = generate_waiting_history(&choices);
        runtime.block_on(async {
            assert_redis_matches_memory(&history, &[batch_size]).await;

            let database = PostgresDatabase::new().await;
            let postgres = PostgresBookings::new(database.pool.clone());
            apply_in_batches(&postgres, &history, &[batch_size]).await;
            let queries = QuerySet::for_history(&history);
            let expected = queries.query_booking_view(&views_after_history(&history).await.bookings).await;
            assert_same_results("Postgres", &queries.query_booking_view(&postgres).await, &expected);
            database.remove().await;
        });
        Ok(())
    };

    deterministic_runner(seed_count(4, 48)).run(&(choices(200), 1usize..40), case).unwrap();
}
