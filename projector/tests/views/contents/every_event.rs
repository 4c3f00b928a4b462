//! Tests that all stores agree on a history that contains every event type.

use std::collections::BTreeMap;

use usher_events::event::*;
use usher_events::ids::{ExtensionId, Hash, HoldId, PaymentId, PlanName, Source, Ticket};
use usher_events::metadata::PaymentMethod;
use usher_events::plan::{OpensAt, Showing};
use usher_events::policy::Policy;
use usher_events::prices::PriceBasis;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::history::memory::LogBackedHistory;
use usher_projector::history::postgres::PostgresHistory;
use uuid::Uuid;

use crate::contents::many_showings::showings_changed;
use crate::contents::shown_names::renamed;
use crate::contents::staff;
use crate::contents::venue_waits::{call_ended, called, wait_started, wait_stopped};
use crate::storage::resumed::log_with_records;
use crate::support::fixtures::*;
use crate::support::history::{LogEntry, records};
use crate::support::queries::{QuerySet, assert_same_results};
use crate::support::random_history::{hall, showing, visitor};
use crate::support::servers::{PostgresDatabase, RedisFixture};

/// Returns a history with every type of event, and the ticket that most of them concern.
pub(crate) fn every_event() -> (Vec<LogEntry>, Ticket) {
    let cohort = [BEN, CAT];
    let release = |hold: u128, names: &[&str]| ReleasedHold {
        hold: hold_id(hold),
        showing: evening(),
        seats: seats(names),
    };
    let extra = PlanName::new("annex").unwrap();
    let mut annex = hall();
    annex.details.opens_at = BTreeMap::from([(seats(&["A4"]).remove(0), OpensAt(at(900)))]);
    let for_house = HoldExtended {
        at: at(111),
        hold: hold_id(9),
        ticket: Ticket::HOUSE,
        extension: ExtensionId(Uuid::from_u128(6)),
        expires_at: at(400),
        leave_by: at(400),
    };
    let (subject, payment_id) = (Hash::default(), PaymentId(Uuid::from_u128(7)));
    let mut events: Vec<Event> = vec![
        opening_scheduled(),
        OpeningRescheduled {
            titles: Default::default(),
            at: at(1),
            title: "New".to_owned(),
            opens_at: at(60),
            drains_at: None,
            closes_at: at(900),
            poster: None,
        }
        .into(),
        PolicyChanged { at: at(2), policy: Policy::default(), changed: Vec::new() }.into(),
        MessageChanged { at: at(3), message: Some("Hello".to_owned()) }.into(),
        GateChanged { at: at(3), bypass: true, rollover: false }.into(),
        PlanAdded { at: at(4), name: extra, plan: annex }.into(),
        ShowingAdded { at: at(5), showing: showing("extra", "annex") }.into(),
        ShowingChanged {
            at: at(5),
            showing: Showing {
                titles: BTreeMap::from([("ko".to_owned(), "시사회".to_owned())]),
                starts_at: at(99_000),
                time_zone: Some("Asia/Seoul".to_owned()),
                cancelled: true,
                film_code: Some("20361234".to_owned()),
                age_rating: Some("15+".to_owned()),
                distributor: Some("Lumen Pictures".to_owned()),
                price_basis: Some(PriceBasis::Band("Weekend".to_owned())),
                import_mark: Some("a mark".to_owned()),
                ..showing("extra", "annex")
            },
        }
        .into(),
        showings_changed(
            5,
            [(Showing { shares_hall: true, ..showing("late", "annex") }, Some(NewSeats::Added))],
        ),
        renamed(5, None, Some("Hall"), "Grand hall"),
        SeatsBlocked {
            at: at(6),
            showing: evening(),
            seats: seats(&["C4"]),
            reason: "x".to_owned(),
            until: None,
            kept: Vec::new(),
        }
        .into(),
        SeatsUnblocked { at: at(7), showing: evening(), seats: seats(&["C4"]), by_hand: true }.into(),
        joined(BEN, None),
        joined(CAT, None),
        joined(visitor(9), None),
        TicketsRemoved {
            at: at(8),
            visits: vec![EndedVisit { ticket: visitor(9), state: TicketState::Spent, released: Vec::new() }],
            source: Some(Source([5; 8])),
            reason: "script".to_owned(),
        }
        .into(),
        lobby_closed(&cohort),
        joined(ANN, Some(3)),
        drawn(&cohort).1,
        OpeningOpened { at: at(62) }.into(),
        OpeningPaused { at: at(63) }.into(),
        OpeningResumed { at: at(64) }.into(),
        VisitorsWentAway { at: at(65), tickets: vec![BEN] }.into(),
        VisitorsReturned { at: at(66), tickets: vec![BEN] }.into(),
        VisitorWaitlisted { at: at(66), ticket: BEN }.into(),
        SourceRuled { at: at(66), source: Source([5; 8]), rule: SourceRule::Blocked }.into(),
        joined(visitor(8), Some(4)),
        VisitorsWentAway { at: at(66), tickets: vec![visitor(8)] }.into(),
        TicketsAbandoned { at: at(66), source: Source([5; 8]), tickets: vec![visitor(8)] }.into(),
        TicketMoved {
            at: at(67),
            from: CAT,
            to: visitor(7),
            number: Some(if drawn(&cohort).0[0] == CAT { 1 } else { 2 }),
            state: TicketState::Waiting,
            subject,
        }
        .into(),
        VisitorsAdmitted {
            at: at(68),
            admission: None,
            admitted: vec![Admitted { ticket: BEN, number: 1 }, Admitted { ticket: ANN, number: 3 }],
            enter_by: at(88),
            serving_number: 3,
            next_admission_at: at(69),
            waitlist: false,
        }
        .into(),
        VisitorsRequeued { at: at(69), waiting: vec![], waitlisted: vec![BEN], skipped: true }.into(),
        wait_started(BEN, 1),
        called(BEN, 1),
        call_ended(BEN, 1, CallOutcome::Declined),
        wait_stopped(BEN, 1),
        VisitorsAdmitted {
            at: at(70),
            admission: None,
            admitted: vec![Admitted { ticket: BEN, number: 1 }],
            enter_by: at(88),
            serving_number: 3,
            next_admission_at: at(70),
            waitlist: false,
        }
        .into(),
        AdmissionsExpired { at: at(89), away: vec![BEN], spent: vec![] }.into(),
        entered(ANN),
        held(ANN, hold_id(1), &["A1", "A2"]),
        hold_swapped(&["A2", "A3"]),
        hold_extended(at(150)),
        PaymentStarted { at: at(92), hold: hold_id(1), ticket: ANN, payment: payment_id, pay_by: None }
            .into(),
        PaymentEnded { at: at(93), hold: hold_id(1), ticket: ANN, payment: payment_id, expires_at: None }
            .into(),
        held(visitor(7), hold_id(2), &["B1"]),
        HoldReleased { at: at(93), ticket: visitor(7), released: release(2, &["B1"]) }.into(),
        held(visitor(7), hold_id(3), &["B2"]),
        HoldsExpired {
            at: at(105),
            holds: vec![ExpiredHold { ticket: visitor(7), released: release(3, &["B2"]) }],
        }
        .into(),
        booking_confirmed(ANN, hold_id(1), &["A2", "A3"], true),
        held(Ticket::HOUSE, hold_id(9), &["C1"]),
        for_house.into(),
        RefundDue {
            at: at(111),
            booking: booking_id(2),
            hold: hold_id(1),
            ticket: ANN,
            payment_reference: parse_payment_reference("pay-2"),
            reason: RefundReason::AlreadyBooked,
            fares: Default::default(),
            seats: None,
        }
        .into(),
        BookingCancelled {
            at: at(112),
            booking: booking_id(1),
            ticket: ANN,
            payment_reference: parse_payment_reference("pay-1"),
            showing: evening(),
            freed: seats(&["A2"]),
            remaining: seats(&["A3"]),
            fares: Default::default(),
            unpaid: false,
            blocked: None,
            exchanged_for: None,
        }
        .into(),
        VisitsEnded {
            at: at(113),
            visits: vec![EndedVisit { ticket: visitor(7), state: TicketState::Spent, released: Vec::new() }],
        }
        .into(),
        VisitorLeft { at: at(114), ticket: BEN, state: TicketState::Left, released: Vec::new() }.into(),
        RefusalsCounted { at: at(115), since: at(55), by_reason: BTreeMap::new(), by_seat: Vec::new() }
            .into(),
        OpeningDrained { at: at(116) }.into(),
        OpeningClosed { at: at(117) }.into(),
    ];
    let before_the_end = events.len() - 2;
    events.splice(before_the_end..before_the_end, [staff::staff_events(), exchanges()].concat());
    (to_history(events), ANN)
}

/// Staff undo an exchange of the house's booking of C1 for one in another opening, and then exchange it for the same seat.
fn exchanges() -> Vec<Event> {
    let at = at(115);
    let ticket = Ticket::HOUSE;
    let booking = booking_id(9);
    let link = |opening: &str, booking| {
        let opening = opening.parse().unwrap();
        Box::new(ExchangeLink { opening, booking, showing: evening(), credit: None, difference: None })
    };

    let elsewhere = link("encore", booking_id(10));
    let order = Box::new(ExchangeOrder {
        hold: hold_id(10),
        seats: seats(&["A1"]),
        fares: Default::default(),
        payment_reference: parse_payment_reference("none"),
        method: Some(PaymentMethod::Cash),
    });

    let old = Box::new(BookingCancelled {
        at,
        booking,
        ticket,
        payment_reference: parse_payment_reference("none"),
        showing: evening(),
        freed: seats(&["C1"]),
        remaining: Vec::new(),
        fares: Default::default(),
        unpaid: true,
        blocked: None,
        exchanged_for: Some(link("premiere", booking_id(11))),
    });
    let new = Box::new(BookingConfirmed {
        at,
        booking: booking_id(11),
        hold: HoldId(booking_id(11).0),
        ticket,
        showing: evening(),
        seats: seats(&["C1"]),
        payment_reference: parse_payment_reference("none"),
        late: false,
        visit_ended: false,
        reference: None,
        fares: Default::default(),
        exchanged_from: Some(link("premiere", booking)),
    });

    vec![
        ExchangeStarted { at, booking, ticket, showing: evening(), new: elsewhere.clone(), order }.into(),
        ExchangeUndone { at, booking, ticket, showing: evening(), new: elsewhere }.into(),
        BookingExchanged { at, old, kept: seats(&["C1"]), new }.into(),
    ]
}

#[test]
fn fixture_history_contains_every_event_type() {
    let (facts, _) = every_event();
    let named: Vec<&str> = facts
        .iter()
        .filter_map(|fact| match fact {
            LogEntry::Event(_, event) => Some(event.kind()),
            _ => None,
        })
        .collect();
    let writer_events = ["WriterClaimed", "WriterAlive", "KeysChanged"];
    let missing: Vec<&str> = Event::TYPES.iter().map(|(kind, _)| *kind).collect();
    let missing: Vec<&str> =
        missing.into_iter().filter(|kind| !named.contains(kind) && !writer_events.contains(kind)).collect();
    assert!(missing.is_empty(), "{missing:?}");
}

#[tokio::test]
async fn redis_and_postgres_match_memory_for_every_event_type_and_batch_size() {
    let (facts, _) = every_event();
    let views = views_after_history(&facts).await;
    let questions = QuerySet::for_history(&facts);
    let (queue, booking) = (
        questions.query_queue_view(&views.queues).await,
        questions.query_booking_view(&views.bookings).await,
    );
    let history =
        LogBackedHistory { queues: views.queues.clone(), log: log_with_records(&records(&facts)).await };
    let history = questions.query_history(&history).await;
    for size in [1, 2, 3, 5, 8, 100] {
        let (redis, postgres) = (RedisFixture::new(), PostgresDatabase::new().await);
        apply_history(&redis.queues(), &facts, size).await;
        assert_same_results("Redis", &questions.query_queue_view(&redis.queues()).await, &queue);
        let bookings = PostgresBookings::new(postgres.pool.clone());
        apply_history(&bookings, &facts, size).await;
        assert_same_results("Postgres", &questions.query_booking_view(&bookings).await, &booking);
        assert_same_results(
            "Postgres",
            &staff::query_results(&bookings).await,
            &staff::query_results(&views.bookings).await,
        );
        let histories = PostgresHistory::new(postgres.pool.clone());
        apply_history(&histories, &facts, size).await;
        assert_same_results("Postgres", &questions.query_history(&histories).await, &history);
        postgres.remove().await;
    }
}
