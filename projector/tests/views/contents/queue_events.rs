//! What each event changes in a queue view.

use std::collections::BTreeMap;

use usher_events::draw::commitment;
use usher_events::event::*;
use usher_events::ids::Hash;
use usher_events::policy::Policy;
use usher_events::states::OpeningState;
use usher_projector::queue::{QueueReader, VisitorTotals};

use crate::support::fixtures::*;
use crate::support::history::{LogEntry, PARTITION};
use crate::support::random_history::{schedule, visitor};

#[tokio::test]
async fn scheduled_opening_shows_its_title_times_policy_and_seed_commitment() {
    let status = views_after_events([opening_scheduled()]).await.status().await;
    let expected = schedule();
    assert_eq!(
        (status.title, status.opens_at, status.policy),
        (expected.title, expected.opens_at, expected.policy)
    );
    assert_eq!(status.draw.seed_commitment, commitment(&SEED));
    assert_eq!(status.state, OpeningState::Scheduled);
}

#[tokio::test]
async fn a_join_before_the_opening_is_in_the_lobby_without_number_or_position() {
    let ann = views_after_events([opening_scheduled(), joined(ANN, None)]).await.ticket(ANN).await;
    assert_eq!((ann.state, ann.number, ann.ahead), (TicketState::Lobby, None, None));
}

#[tokio::test]
async fn positions_are_hidden_until_the_draw_assigns_numbers_in_drawn_order() {
    let cohort = [ANN, BEN, CAT];
    let (order, draw) = drawn(&cohort);
    let late = visitor(9);
    let lobby =
        [opening_scheduled(), joined(BEN, None), joined(CAT, None), joined(ANN, None), lobby_closed(&cohort)];
    let before = views_after_events(lobby.clone().into_iter().chain([joined(late, Some(4))])).await;
    assert_eq!(before.ticket(ANN).await.state, TicketState::Lobby);
    let late_view = before.ticket(late).await;
    assert_eq!((late_view.state, late_view.number, late_view.ahead), (TicketState::Waiting, Some(4), None));
    assert_eq!(before.status().await.state, OpeningState::Drawing);
    assert_eq!(*before.queues.cohort(&opening()).await.unwrap(), cohort);

    let views = views_after_events(lobby.into_iter().chain([joined(late, Some(4)), draw])).await;
    for (ahead, ticket) in (0..).zip(order.iter().chain([&late])) {
        let view = views.ticket(*ticket).await;
        let shown = (view.state, view.number, view.ahead);
        assert_eq!(shown, (TicketState::Waiting, Some(ahead + 1), Some(ahead)));
    }
    assert_eq!(*views.queues.order(&opening()).await.unwrap(), order);
}

#[tokio::test]
async fn visitor_who_is_away_in_the_lobby_gets_a_number_and_stays_away() {
    let cohort = [ANN, BEN];
    let silent = VisitorsWentAway { at: at(5), tickets: vec![ANN] };
    let events = [
        opening_scheduled(),
        joined(ANN, None),
        joined(BEN, None),
        silent.into(),
        lobby_closed(&cohort),
        drawn(&cohort).1,
    ];
    let views = views_after_events(events).await;
    let ann = views.ticket(ANN).await;
    assert_eq!(ann.state, TicketState::Away);
    assert!(ann.number.is_some());
    assert_eq!(views.ticket(BEN).await.ahead, Some(0));
}

#[tokio::test]
async fn ticket_transferred_during_the_draw_inherits_the_drawn_number() {
    let cohort = [ANN, BEN];
    let (order, draw) = drawn(&cohort);
    let moved = TicketMoved {
        at: at(60),
        from: ANN,
        to: CAT,
        number: None,
        state: TicketState::Lobby,
        subject: Hash::default(),
    };
    let events = [
        opening_scheduled(),
        joined(ANN, None),
        joined(BEN, None),
        lobby_closed(&cohort),
        moved.into(),
        draw,
    ];
    let views = views_after_events(events).await;
    let (ann, cat) = (views.ticket(ANN).await, views.ticket(CAT).await);
    let number = u32::try_from(order.iter().position(|ticket| *ticket == ANN).unwrap()).unwrap() + 1;
    assert_eq!((cat.state, cat.number, cat.moved_from), (TicketState::Waiting, Some(number), Some(ANN)));
    assert_eq!((ann.state, ann.ahead, ann.moved_to), (TicketState::Left, None, Some(CAT)));
    assert_eq!(views.status().await.count(TicketState::Waiting), 2);
}

#[tokio::test]
async fn ticket_transferred_while_admitted_keeps_its_deadline() {
    let moved = TicketMoved {
        at: at(75),
        from: ANN,
        to: CAT,
        number: Some(1),
        state: TicketState::Admitted,
        subject: Hash::default(),
    };
    let views = views_after_events(open_queue_with([
        joined(ANN, Some(1)),
        visitor_admitted(ANN, 1, 70),
        moved.into(),
    ]))
    .await;
    assert_eq!(views.ticket(CAT).await.deadline.unwrap().at, at(90));
}

#[tokio::test]
async fn positions_skip_away_visitors_who_keep_their_place() {
    let away = VisitorsWentAway { at: at(65), tickets: vec![ANN] };
    let back = VisitorsReturned { at: at(66), tickets: vec![ANN] };
    let queue_events =
        open_queue_with([joined(ANN, Some(1)), joined(BEN, Some(2)), joined(CAT, Some(3)), away.into()]);
    let views = views_after_events(queue_events.clone()).await;
    assert_eq!(views.ticket(CAT).await.ahead, Some(1));
    assert_eq!(views.ticket(ANN).await.ahead, Some(0));
    let views = views_after_events(queue_events.into_iter().chain([back.into()])).await;
    assert_eq!(views.ticket(CAT).await.ahead, Some(2));
}

#[tokio::test]
async fn admission_updates_serving_number_admission_rate_and_deadline() {
    let views = views_after_events(open_queue_with([
        joined(ANN, Some(1)),
        joined(BEN, Some(2)),
        visitor_admitted(ANN, 1, 70),
    ]))
    .await;
    let (ann, status) = (views.ticket(ANN).await, views.status().await);
    assert_eq!((ann.state, ann.ahead), (TicketState::Admitted, None));
    assert_eq!(ann.deadline.unwrap().at, at(90));
    assert_eq!((status.serving_number, status.outflow.values().sum::<u32>()), (1, 1));
    assert_eq!(views.ticket(BEN).await.ahead, Some(0));
}

#[tokio::test]
async fn admission_rate_buckets_expire_after_five_minutes() {
    let queue_events = [
        joined(ANN, Some(1)),
        joined(BEN, Some(2)),
        visitor_admitted(ANN, 1, 70),
        visitor_admitted(BEN, 2, 370),
    ];
    let status = views_after_events(open_queue_with(queue_events)).await.status().await;
    assert_eq!([670, 671].map(|second| status.recent_admissions(at(second))), [1, 0]);
    assert_eq!(status.outflow.into_iter().collect::<Vec<_>>(), [(at(370).0, 1)]);
}

#[tokio::test]
async fn join_rate_buckets_expire_after_five_minutes_but_the_total_remains() {
    let join = |ticket, seconds| VisitorJoined {
        at: at(seconds),
        ticket,
        number: None,
        subject: None,
        source: None,
    };
    let joins = [join(ANN, 1), join(BEN, 301), join(CAT, 309)].map(Event::from);
    let status = views_after_events([opening_scheduled()].into_iter().chain(joins)).await.status().await;
    assert_eq!(status.inflow.into_iter().collect::<Vec<_>>(), [(at(300).0, 2)]);
    assert_eq!(status.totals.joined, 3);
}

#[tokio::test]
async fn totals_count_joins_admissions_entries_and_misses_but_not_transfers() {
    let moved = TicketMoved {
        at: at(65),
        from: CAT,
        to: visitor(9),
        number: Some(3),
        state: TicketState::Waiting,
        subject: Hash::default(),
    };
    let queue_events = [joined(ANN, Some(1)), joined(BEN, Some(2)), joined(CAT, Some(3)), moved.into()];
    let admissions = [visitor_admitted(ANN, 1, 70), visitor_admitted(BEN, 2, 70)];
    let entered = VisitorEntered { at: at(71), ticket: ANN, leave_by: at(131) };
    let missed = AdmissionsExpired { at: at(95), away: vec![BEN], spent: Vec::new() };
    // A visit that ends without a booking makes the ticket spent, but is not a missed admission.
    let visit = EndedVisit { ticket: ANN, state: TicketState::Spent, released: Vec::new() };
    let ended = VisitsEnded { at: at(131), visits: vec![visit] };
    let rest = [entered.into(), missed.into(), ended.into()];
    let totals = views_after_events(open_queue_with(queue_events.into_iter().chain(admissions).chain(rest)))
        .await
        .status()
        .await
        .totals;
    assert_eq!(totals, VisitorTotals { joined: 3, admitted: 2, entered: 1, missed: 1 });
}

#[tokio::test]
async fn expired_admissions_mark_tickets_as_away_or_spent() {
    let missed = AdmissionsExpired { at: at(95), away: vec![ANN], spent: vec![BEN] };
    let queue_events = [
        joined(ANN, Some(1)),
        joined(BEN, Some(2)),
        visitor_admitted(ANN, 1, 70),
        visitor_admitted(BEN, 2, 70),
    ];
    let views = views_after_events(open_queue_with(queue_events.into_iter().chain([missed.into()]))).await;
    assert_eq!(views.ticket(ANN).await.state, TicketState::Away);
    assert_eq!(views.ticket(BEN).await.state, TicketState::Spent);
}

#[tokio::test]
async fn writer_takeover_extends_only_deadlines_set_before_it() {
    let mut before = to_history(open_queue_with([
        joined(ANN, Some(1)),
        joined(BEN, Some(2)),
        visitor_admitted(ANN, 1, 70),
    ]));
    before.push(LogEntry::Takeover(at(85)));
    before.extend(to_history([visitor_admitted(BEN, 2, 86)]));
    let views = views_after_history(&before).await;
    let found = views.queues.ticket(&opening(), PARTITION, &ANN).await.unwrap();
    assert_eq!(found.value.unwrap().deadline.unwrap().effective_at(found.takeover), at(115));
    let found = views.queues.ticket(&opening(), PARTITION, &BEN).await.unwrap();
    assert_eq!(found.value.unwrap().deadline.unwrap().effective_at(found.takeover), at(106));
}

#[tokio::test]
async fn status_reflects_rescheduling_policy_and_message_changes() {
    let policy = Policy { capacity: 9, ..Policy::default() };
    let events = [
        opening_scheduled(),
        OpeningRescheduled {
            titles: Default::default(),
            at: at(1),
            title: "New".to_owned(),
            opens_at: at(100),
            drains_at: Some(at(200)),
            closes_at: at(300),
            poster: None,
        }
        .into(),
        PolicyChanged { at: at(2), policy: policy.clone(), changed: Vec::new() }.into(),
        MessageChanged { at: at(3), message: Some("Hello".to_owned()) }.into(),
    ];
    let status = views_after_events(events).await.status().await;
    assert_eq!((status.title.as_str(), status.opens_at, status.drains_at), ("New", at(100), Some(at(200))));
    assert_eq!((status.policy, status.message), (policy, Some("Hello".to_owned())));
}

#[tokio::test]
async fn each_lifecycle_event_sets_the_opening_state() {
    let steps: [(Event, OpeningState); 5] = [
        (OpeningOpened { at: at(62) }.into(), OpeningState::Open),
        (OpeningPaused { at: at(63) }.into(), OpeningState::Paused),
        (OpeningResumed { at: at(64) }.into(), OpeningState::Open),
        (OpeningDrained { at: at(65) }.into(), OpeningState::Draining),
        (OpeningClosed { at: at(66) }.into(), OpeningState::Closed),
    ];
    let mut events = vec![opening_scheduled()];
    for (event, state) in steps {
        events.push(event);
        assert_eq!(views_after_events(events.clone()).await.status().await.state, state);
    }
    assert_eq!(
        views_after_events(events).await.status().await.admits_since,
        at(64),
        "admits_since must restart after a pause"
    );
}

#[tokio::test]
async fn status_counts_the_tickets_in_each_state() {
    let left = VisitorLeft { at: at(67), ticket: CAT, state: TicketState::Left, released: Vec::new() };
    let queue_events = [
        joined(ANN, Some(1)),
        joined(BEN, Some(2)),
        joined(CAT, Some(3)),
        visitor_admitted(ANN, 1, 66),
        left.into(),
    ];
    let counts = views_after_events(open_queue_with(queue_events)).await.status().await.counts;
    let expected =
        BTreeMap::from([(TicketState::Waiting, 1), (TicketState::Admitted, 1), (TicketState::Left, 1)]);
    assert_eq!(counts, expected);
}
