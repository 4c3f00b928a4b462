//! Tests of operators' changes to halls and bookings, and of their queries of the views.

use serde_json::json;
use usher_events::event::*;
use usher_events::ids::{CheckInId, PlanName, RefundId, ShowingId, Ticket};
use usher_events::plan::{Money, Showing};
use usher_events::states::{HoldState, SeatState};
use usher_projector::analytics::{PostgresAnalytics, PostgresSeatEvents};
use usher_projector::booking::{
    BookingFilter, BookingReader, CheckInFilter, CommonFilter, HallHistoryReader, HoldFilter, PaymentFilter,
    RefundFilter, RefundState, RefundView,
};
use usher_projector::history::memory::LogBackedHistory;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::history::{FunnelStage, HistoryReader};
use usher_projector::page::Paging;
use uuid::Uuid;

use crate::contents::every_event::every_event;
use crate::storage::resumed::log_with_records;
use crate::support::fixtures::*;
use crate::support::history::{PARTITION, records};
use crate::support::random_history::{Choice, generate_history, hall, showing};
use crate::support::servers::PostgresDatabase;

fn matinee_showing() -> ShowingId {
    ShowingId::new("matinee").unwrap()
}

/// Returns staff events that add row D to the evening showing, move Ann there and reset the matinee to two
/// rows. They assume that Ann has booked only seat A3 and the house holds C1.
pub(crate) fn staff_events() -> Vec<Event> {
    let (mut larger, mut smaller, at) = (hall(), hall(), at(115));
    let row =
        json!({"seats": [{"seat_guid": "D1", "category": "Box"}, {"seat_guid": "D2"}, {"seat_guid": "D3"}]});
    larger.seating.zones[0].rows.push(serde_json::from_value(row).unwrap());
    larger.details.blocked =
        serde_json::from_value(json!({"A1": "x", "A4": "x", "D2": "x", "D3": "x"})).unwrap();
    smaller.seating.zones[0].rows.pop();
    let (ticket, booking, house) = (ANN, booking_id(1), Ticket::HOUSE);
    let came = |n, door: &str| {
        let (check_in, door) = (CheckInId(Uuid::from_u128(n)), door.to_owned());
        CheckedIn {
            at,
            check_in,
            booking,
            ticket,
            showing: evening(),
            door,
            entered_at: at,
            seats: Vec::new(),
        }
        .into()
    };
    let block = |names| {
        SeatsBlocked {
            at,
            showing: matinee_showing(),
            seats: seats(names),
            reason: "x".into(),
            until: None,
            kept: Vec::new(),
        }
        .into()
    };
    let Event::SeatsHeld(early) = held(house, hold_id(8), &["C2"]) else { unreachable!() };
    let Event::BookingConfirmed(guest) = booking_confirmed(house, hold_id(9), &["C1"], false) else {
        unreachable!()
    };
    let released = ReleasedHold { hold: hold_id(8), showing: matinee_showing(), seats: seats(&["C2"]) };
    let for_all = Showing { released: seats(&["C3"]).into_iter().collect(), ..showing("evening", "larger") };
    vec![
        BookingConfirmed {
            booking: booking_id(9),
            payment_reference: parse_payment_reference("none"),
            reference: Some("leaked".into()),
            ..guest
        }
        .into(),
        CodeReplaced {
            at,
            booking: booking_id(9),
            ticket: house,
            payment_reference: parse_payment_reference("none"),
            showing: evening(),
            reference: "4K9-MQA4".into(),
        }
        .into(),
        PlanAdded { at, name: PlanName::new("larger").unwrap(), plan: larger }.into(),
        PlanAdded { at, name: PlanName::new("smaller").unwrap(), plan: smaller }.into(),
        HallChanged { at, showing: showing("evening", "larger"), fresh: false }.into(),
        HouseSeatsReleased { at, showing: for_all, unblocked: seats(&["D3"]) }.into(),
        BookingMoved {
            at,
            booking,
            ticket,
            payment_reference: parse_payment_reference("pay-1"),
            showing: evening(),
            left: seats(&["A3"]),
            taken: seats(&["D1"]),
            seats: seats(&["D1"]),
            blocked: Some("broken".into()),
            fares: Default::default(),
            blocked_seats: Vec::new(),
        }
        .into(),
        came(1, "north"),
        came(3, "by mistake"),
        came(2, "south"),
        CheckInUndone {
            at,
            check_in: CheckInId(Uuid::from_u128(3)),
            booking,
            ticket,
            showing: evening(),
            door: "by mistake".into(),
            entered_at: at,
        }
        .into(),
        BookingPaid {
            at,
            booking,
            ticket,
            payment_reference: parse_payment_reference("pay-1"),
            showing: evening(),
            amount: Money { amount: 9_000, currency: "KRW".to_owned() },
        }
        .into(),
        RefundFailed {
            at,
            refund: RefundId { booking, seats_left: 1 },
            ticket,
            payment_reference: parse_payment_reference("pay-1"),
            was_paid: false,
        }
        .into(),
        RefundPaid {
            at,
            refund: RefundId { booking, seats_left: 1 },
            ticket,
            payment_reference: parse_payment_reference("pay-1"),
            taken_over: false,
        }
        .into(),
        SeatsHeld { showing: matinee_showing(), ..early }.into(),
        HoldReleased { at, ticket: house, released }.into(),
        block(&["A1", "A2", "C1"]),
        HallChanged { at, showing: showing("matinee", "smaller"), fresh: true }.into(),
        block(&["A2"]),
    ]
}

/// Fetches all matching refunds, one per page.
pub(crate) async fn all_refunds(view: &dyn BookingReader, filter: &RefundFilter) -> Vec<RefundView> {
    let (mut all, mut paging) = (Vec::new(), Paging::first(1));
    while let Some(next) = view.refunds(&opening(), PARTITION, filter, paging).await.unwrap().value.rows.pop()
    {
        paging.behind = Some(next.refund);
        all.push(next);
    }
    all
}

fn payment_filters(payment: &str) -> [Option<PaymentFilter>; 3] {
    let in_capitals = || parse_payment_reference(&payment.to_uppercase());
    let exact = PaymentFilter::exact(parse_payment_reference(payment));
    [exact, PaymentFilter::exact(in_capitals()), PaymentFilter::in_any_case(in_capitals())].map(Some)
}

/// Runs every operator query with every filter, and returns each result as a line of text.
pub(crate) async fn query_results(view: &(impl BookingReader + HallHistoryReader)) -> Vec<String> {
    let (opening_id, seat) =
        (&opening(), |name| CommonFilter { seat: seats(&[name]).pop(), ..CommonFilter::default() });
    let mut lines = vec![format!("{:?}", view.guests(opening_id, PARTITION).await.unwrap())];
    for showings in [vec![], vec![matinee_showing()], vec![evening(), matinee_showing()]] {
        for (showing, mut stock) in view.showing_stock(opening_id, PARTITION, &showings).await.unwrap().value
        {
            stock.bookings.sort_by_key(|booking| booking.seats.clone());
            // The stores differ in which of the seats that have their initial state they list.
            if let Some(seats) = &mut stock.unbooked_changes {
                seats.retain(|seat| seat.state == usher_events::states::SeatState::Held);
                seats.sort_by_key(|seat| seat.seat.clone());
            }
            lines.push(format!("{showing} {stock:?}"));
        }
    }
    let common_filters = [
        CommonFilter::default(),
        CommonFilter { showing: Some(matinee_showing()), ..CommonFilter::default() },
        CommonFilter { ticket: Some(Ticket::HOUSE), ..CommonFilter::default() },
        seat("A3"),
        seat("D1"),
    ];
    let mut bookings =
        common_filters.clone().map(|about| BookingFilter { about, ..Default::default() }).to_vec();
    let check_in = [CheckInFilter::No, CheckInFilter::Yes, CheckInFilter::Twice].map(Some);
    bookings.extend(check_in.map(|checked_in| BookingFilter { checked_in, ..Default::default() }));
    bookings.extend(
        payment_filters("none")
            .map(|payment_reference| BookingFilter { payment_reference, ..Default::default() }),
    );
    bookings.push(BookingFilter { reference: "4K9-MQA4".parse().ok(), ..Default::default() });
    for filter in bookings {
        lines.push(format!(
            "{:?}",
            view.bookings(opening_id, PARTITION, &filter, Paging::first(1)).await.unwrap()
        ));
    }
    let expired = HoldFilter { state: Some(HoldState::Expired), ..Default::default() };
    for filter in
        common_filters.iter().cloned().map(|about| HoldFilter { about, state: None }).chain([expired])
    {
        for behind in [None, Some(hold_id(2))] {
            let page =
                view.holds(opening_id, PARTITION, &filter, Paging { behind, ..Paging::first(2) }).await;
            lines.push(format!("{:?}", page.unwrap()));
        }
    }
    let mut due = common_filters.map(|about| RefundFilter { about, ..Default::default() }).to_vec();
    due.push(RefundFilter { state: Some(RefundState::Paid), ..Default::default() });
    due.extend(
        payment_filters("pay-2")
            .map(|payment_reference| RefundFilter { payment_reference, ..Default::default() }),
    );
    for filter in due {
        lines.push(format!("{:?}", all_refunds(view, &filter).await));
    }
    lines.push(format!("{:?}", view.hall_history(opening_id, PARTITION).await.unwrap()));
    for showing in [evening(), matinee_showing()] {
        lines.push(format!("{:?}", view.plan_of(opening_id, PARTITION, &showing).await.unwrap()));
        for seat in seats(&["A2", "A3", "B2", "C1"]) {
            lines.push(format!(
                "{:?}",
                view.seat_steps(opening_id, PARTITION, &showing, &seat).await.unwrap()
            ));
        }
    }
    lines
}

#[tokio::test]
async fn analytics_seat_counts_are_correct_after_hall_changes_and_a_booking_move() {
    let (facts, _) = every_event();
    let counts =
        views_after_history(&facts).await.bookings.counts(&opening(), PARTITION).await.unwrap().value;
    // Blocked seats: B4, D2 and A3 of the evening showing's 15; B4 and A2 of the matinee's 8.
    let (free, booked, blocked) = (SeatState::Free, SeatState::Booked, SeatState::Blocked);
    assert_eq!(counts[&evening()].by_state, [(free, 10), (booked, 2), (blocked, 3)].into());
    assert_eq!(counts[&matinee_showing()].by_state, [(free, 6), (blocked, 2)].into());
    let database = PostgresDatabase::new().await;
    let query_numbers = async |query: &'static str| -> Vec<i64> {
        sqlx::query_scalar(query).fetch_all(&database.pool).await.unwrap()
    };
    for size in [1, 100] {
        apply_history(&PostgresAnalytics::new(database.pool.clone()), &facts, size).await;
        apply_history(&PostgresSeatEvents::new(database.pool.clone()), &facts, size).await;
        let by_minute = "SELECT for_sale FROM analytics.sell_through_v1 WHERE showing NOT IN ('extra', 'late') ORDER BY showing, minute";
        assert_eq!(query_numbers(by_minute).await, [11, 12, 11, 6]);
        let now = "SELECT capacity FROM analytics.showings_v2 WHERE showing NOT IN ('extra', 'late') ORDER BY showing";
        assert_eq!(query_numbers(now).await, [12, 6]);
        let sold = "SELECT count(booking) FROM analytics.seats_v1 seats
                    LEFT JOIN analytics.booked_seats_v3 booked ON (booked.showing, booked.seat) = (seats.showing, seats.seat)
                         AND cancelled_at IS NULL AND sold_by <> 'staff'
                    WHERE seats.showing = 'evening' GROUP BY seats.category ORDER BY seats.category";
        assert_eq!(query_numbers(sold).await, [0, 1]);
        query_numbers("DELETE FROM places RETURNING position").await;
    }
    database.remove().await;
}

#[tokio::test]
async fn in_memory_funnel_matches_the_analytics_tables() {
    let choice = |i: u32| {
        Choice::from(i.wrapping_mul(0x9e37_79b9).rotate_left(13).wrapping_mul(0x85eb_ca6b).to_be_bytes())
    };
    let by_reason = [("seats-taken".to_owned(), 3)].into();
    let refused =
        Event::from(RefusalsCounted { at: at(9_000), since: at(0), by_reason, by_seat: Vec::new() });
    // Exclude time jumps and operator actions, so that visitors get as far as booking.
    let mut history =
        generate_history(&(0..900).map(choice).filter(|(what, ..)| what % 32 < 27).collect::<Vec<_>>());
    history.extend(to_history([refused.clone(), refused]));
    let memory = LogBackedHistory {
        queues: views_after_history(&history).await.queues,
        log: log_with_records(&records(&history)).await,
    };
    let database = PostgresDatabase::new().await;
    apply_history(&PostgresAnalytics::new(database.pool.clone()), &history, 40).await;
    let (postgres, opening_id) = (PostgresHistory::new(database.pool.clone()), &opening());

    let funnel = memory.course(opening_id, PARTITION).await.unwrap();
    assert!(
        funnel.value.funnel[FunnelStage::Booked as usize] > 0,
        "the history must include a booking: {funnel:?}"
    );
    assert_eq!(postgres.course(opening_id, PARTITION).await.unwrap(), funnel);
    for reached in FunnelStage::ALL.map(Some).into_iter().chain([None]) {
        let mut paging = Paging::first(5);
        loop {
            let page = memory.visitors(opening_id, PARTITION, reached, paging).await.unwrap();
            assert_eq!(postgres.visitors(opening_id, PARTITION, reached, paging).await.unwrap(), page);
            let Some((last, _)) = page.value.rows.last() else { break };
            paging.behind = Some(*last);
        }
    }
    database.remove().await;
}
