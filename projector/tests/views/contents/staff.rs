//! What staff do to halls and bookings, and what they ask of the views.

use serde_json::json;
use usher_events::event::*;
use usher_events::ids::{CheckInId, PlanName, RefundId, ShowingId, Ticket};
use usher_events::plan::Showing;
use usher_events::states::{HoldState, SeatState};
use usher_projector::analytics::{PostgresAnalytics, PostgresSeatEvents};
use usher_projector::booking::{
    About, BookingReader, BookingsAsked, CameIn, HoldsAsked, RefundState, RefundView, RefundsAsked,
};
use usher_projector::history::memory::LoggedHistory;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::history::{HistoryReader, Stage};
use usher_projector::page::Paging;
use uuid::Uuid;

use crate::contents::every_event::every_event;
use crate::storage::resumed::log_of;
use crate::support::history::{PARTITION, records};
use crate::support::play::{Choice, hall, play, showing};
use crate::support::servers::PostgresDatabase;
use crate::support::told::*;

fn matinee() -> ShowingId {
    ShowingId::new("matinee").unwrap()
}

/// After Ann is left with A3, and the house holds C1: the evening gets a row D, to which she moves,
/// and the matinee begins anew with two rows.
pub(crate) fn acts() -> Vec<Event> {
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
            showing: matinee(),
            seats: seats(names),
            reason: "x".into(),
            until: None,
            kept: Vec::new(),
        }
        .into()
    };
    let Event::SeatsHeld(early) = held(house, hold_id(8), &["C2"]) else { unreachable!() };
    let Event::BookingConfirmed(guest) = booked(house, hold_id(9), &["C1"], false) else { unreachable!() };
    let released = ReleasedHold { hold: hold_id(8), showing: matinee(), seats: seats(&["C2"]) };
    let for_all = Showing { released: seats(&["C3"]).into_iter().collect(), ..showing("evening", "larger") };
    vec![
        BookingConfirmed {
            booking: booking_id(9),
            payment_reference: payment("none"),
            reference: Some("leaked".into()),
            ..guest
        }
        .into(),
        CodeReplaced {
            at,
            booking: booking_id(9),
            ticket: house,
            payment_reference: payment("none"),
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
            payment_reference: payment("pay-1"),
            showing: evening(),
            left: seats(&["A3"]),
            taken: seats(&["D1"]),
            seats: seats(&["D1"]),
            blocked: Some("broken".into()),
            fares: Default::default(),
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
        RefundPaid {
            at,
            refund: RefundId { booking, seats_left: 1 },
            ticket,
            payment_reference: payment("pay-1"),
        }
        .into(),
        SeatsHeld { showing: matinee(), ..early }.into(),
        HoldReleased { at, ticket: house, released }.into(),
        block(&["A1", "A2", "C1"]),
        HallChanged { at, showing: showing("matinee", "smaller"), fresh: true }.into(),
        block(&["A2"]),
    ]
}

/// All refunds that are asked for, by pages of one.
pub(crate) async fn refunds(view: &dyn BookingReader, asked: &RefundsAsked) -> Vec<RefundView> {
    let (mut all, mut paging) = (Vec::new(), Paging::first(1));
    while let Some(next) = view.refunds(&opening(), PARTITION, asked, paging).await.unwrap().value.rows.pop()
    {
        paging.behind = Some(next.refund);
        all.push(next);
    }
    all
}

/// What staff may ask, with each filter; each answer as a line.
pub(crate) async fn ask(view: &dyn BookingReader) -> Vec<String> {
    let (of, seat) = (&opening(), |name| About { seat: seats(&[name]).pop(), ..About::default() });
    let mut lines = vec![format!("{:?}", view.guests(of, PARTITION).await.unwrap())];
    let abouts = [
        About::default(),
        About { showing: Some(matinee()), ..About::default() },
        About { ticket: Some(Ticket::HOUSE), ..About::default() },
        seat("A3"),
        seat("D1"),
    ];
    let mut bookings = abouts.clone().map(|about| BookingsAsked { about, ..Default::default() }).to_vec();
    let came = [CameIn::No, CameIn::Yes, CameIn::Twice].map(Some);
    bookings.extend(came.map(|checked_in| BookingsAsked { checked_in, ..Default::default() }));
    bookings.push(BookingsAsked { payment_reference: Some(payment("none")), ..Default::default() });
    bookings.push(BookingsAsked { reference: "4K9-MQA4".parse().ok(), ..Default::default() });
    for asked in bookings {
        lines.push(format!("{:?}", view.bookings(of, PARTITION, &asked, Paging::first(1)).await.unwrap()));
    }
    let expired = HoldsAsked { state: Some(HoldState::Expired), ..Default::default() };
    for asked in abouts.iter().cloned().map(|about| HoldsAsked { about, state: None }).chain([expired]) {
        for behind in [None, Some(hold_id(2))] {
            let page = view.holds(of, PARTITION, &asked, Paging { behind, limit: 2 }).await;
            lines.push(format!("{:?}", page.unwrap()));
        }
    }
    let mut due = abouts.map(|about| RefundsAsked { about, ..Default::default() }).to_vec();
    due.push(RefundsAsked { state: Some(RefundState::Paid), ..Default::default() });
    due.push(RefundsAsked { payment_reference: Some(payment("pay-2")), ..Default::default() });
    for asked in due {
        lines.push(format!("{:?}", refunds(view, &asked).await));
    }
    for showing in [evening(), matinee()] {
        lines.push(format!("{:?}", view.plan_of(of, PARTITION, &showing).await.unwrap()));
        for seat in seats(&["A2", "A3", "B2"]) {
            lines.push(format!("{:?}", view.seat_steps(of, PARTITION, &showing, &seat).await.unwrap()));
        }
    }
    lines
}

#[tokio::test]
async fn analysts_count_the_seats_that_are_there_after_halls_changed_and_a_booking_moved() {
    let (facts, _) = every_event();
    let counts = after_facts(&facts).await.bookings.counts(&opening(), PARTITION).await.unwrap().value;
    // Of 15 seats B4 stays blocked, D2 begins so, and A3 is broken; of 8 it is B4 and A2.
    let (free, booked, blocked) = (SeatState::Free, SeatState::Booked, SeatState::Blocked);
    assert_eq!(counts[&evening()], [(free, 10), (booked, 2), (blocked, 3)].into());
    assert_eq!(counts[&matinee()], [(free, 6), (blocked, 2)].into());
    let database = PostgresDatabase::new().await;
    let said = async |query: &'static str| -> Vec<i64> {
        sqlx::query_scalar(query).fetch_all(&database.pool).await.unwrap()
    };
    for size in [1, 100] {
        apply(&PostgresAnalytics::new(database.pool.clone()), &facts, size).await;
        apply(&PostgresSeatEvents::new(database.pool.clone()), &facts, size).await;
        let by_minute = "SELECT for_sale FROM analytics.sell_through_v1 WHERE showing <> 'extra' ORDER BY showing, minute";
        assert_eq!(said(by_minute).await, [11, 12, 11, 6]);
        let now = "SELECT seats FROM analytics.sales_v1 WHERE showing <> 'extra' ORDER BY showing, category";
        assert_eq!(said(now).await, [11, 1, 6]);
        let sold = "SELECT sold FROM analytics.sales_v1 WHERE showing = 'evening' ORDER BY category";
        assert_eq!(said(sold).await, [0, 1]);
        assert_eq!(said("SELECT sold FROM analytics.sell_through_v2 ORDER BY category").await, [0, 1]);
        said("DELETE FROM places RETURNING position").await;
    }
    database.remove().await;
}

#[tokio::test]
async fn a_report_without_a_database_says_what_the_analysts_tables_say() {
    let choice = |i: u32| {
        Choice::from(i.wrapping_mul(0x9e37_79b9).rotate_left(13).wrapping_mul(0x85eb_ca6b).to_be_bytes())
    };
    let by_reason = [("seats-taken".to_owned(), 3)].into();
    let refused =
        Event::from(RefusalsCounted { at: at(9_000), since: at(0), by_reason, by_seat: Vec::new() });
    // Without leaps in time and operators, so that people get as far as booking.
    let mut told = play(&(0..900).map(choice).filter(|(what, ..)| what % 32 < 27).collect::<Vec<_>>());
    told.extend(facts([refused.clone(), refused]));
    let memory =
        LoggedHistory { queues: after_facts(&told).await.queues, log: log_of(&records(&told)).await };
    let database = PostgresDatabase::new().await;
    apply(&PostgresAnalytics::new(database.pool.clone()), &told, 40).await;
    let (postgres, of) = (PostgresHistory::new(database.pool.clone()), &opening());

    let course = memory.course(of, PARTITION).await.unwrap();
    assert!(course.value.funnel[Stage::Booked as usize] > 0, "too little happened: {course:?}");
    assert_eq!(postgres.course(of, PARTITION).await.unwrap(), course);
    for reached in Stage::ALL.map(Some).into_iter().chain([None]) {
        let mut paging = Paging::first(5);
        loop {
            let page = memory.visitors(of, PARTITION, reached, paging).await.unwrap();
            assert_eq!(postgres.visitors(of, PARTITION, reached, paging).await.unwrap(), page);
            let Some((last, _)) = page.value.rows.last() else { break };
            paging.behind = Some(*last);
        }
    }
    database.remove().await;
}
