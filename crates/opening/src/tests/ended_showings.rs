//! A showing that has ended, under a policy that would sell it for another day.

use usher_events::event::ShowingChanged;
use usher_events::ids::{Actor, Ticket};
use usher_events::plan::Showing;
use usher_events::policy::Policy;

use super::fixtures::*;
use super::{Refusal, Scenario, at, given};
use crate::{BestSeatsRequest, Command, Relaxation, Schedule};

const ENDS_AT_S: i64 = 100;

fn running_showing() -> Showing {
    Showing { starts_at: at(0), ends_at: Some(at(ENDS_AT_S)), ..showing(EVENING_SHOWING) }
}

/// Ann is inside and holds A1 and A2 of the only showing, and Ben waits.
fn sale_at(now_s: i64) -> Scenario {
    let policy = Policy { sold_until_s: 86_400, only_while_seats_last: true, ..policy() };
    let mut events =
        open_events_with_schedule(Schedule { policy, showings: vec![running_showing()], ..schedule() });
    events.extend([joined_event(ANN, 1), joined_event(BEN, 2), admitted_event(at(1), &[(ANN, 1)])]);
    events.extend([entered_event(ANN, at(1)), held_event(at(2), 1, ANN, &["A1", "A2"])]);

    given(events).at(at(now_s))
}

fn sale_over() -> Refusal {
    Refusal::SaleOver { showing: showing_id(EVENING_SHOWING), until: at(ENDS_AT_S) }
}

#[test]
fn a_visitor_takes_seats_until_the_showing_ends() {
    let best = Command::HoldBest {
        hold: hold_id(2),
        ticket: ANN,
        showing: showing_id(EVENING_SHOWING),
        best: BestSeatsRequest { count: 1, category: None, relax: Relaxation::Single, wheelchair: false },
        ticket_types: Default::default(),
    };

    for command in [hold(2, ANN, &["B1"]), best, swap(1, ANN, &["A2", "A3"])] {
        sale_at(ENDS_AT_S - 1).when(command.clone()).then_accepted();
        sale_at(ENDS_AT_S).when(command).then_refused(sale_over());
    }
}

#[test]
fn a_channel_cannot_sell_an_ended_showing_but_staff_can() {
    let ended = sale_at(ENDS_AT_S).and(left_event(at(ENDS_AT_S), BEN));
    let kiosk = Ticket::for_channel("kiosk-1").unwrap();

    ended.when(hold(2, kiosk, &["B1"])).then_refused(sale_over());
    ended.when_by(Actor::Operator("desk".into()), hold(2, Ticket::HOUSE, &["B1"])).then_accepted();
}

#[test]
fn a_payment_under_way_when_the_showing_ends_still_books() {
    let paid_at = at(ENDS_AT_S + 1);

    sale_at(ENDS_AT_S + 1).when(confirm(1, 1, "p-1")).then(booked_event(paid_at, 1, ANN, &["A1", "A2"]));
}

#[test]
fn the_seats_of_an_ended_showing_admit_nobody_until_its_end_is_postponed() {
    sale_at(ENDS_AT_S - 1).when(Command::AdmitNext).then_accepted();

    let ended = sale_at(ENDS_AT_S);
    ended.when(Command::AdmitNext).then_refused(Refusal::NotDue);
    assert_eq!(ended.opening.showings_for(&ANN, None, at(ENDS_AT_S)), Ok(Vec::new()));

    let showing = Showing { ends_at: Some(at(ENDS_AT_S + 60)), ..running_showing() };
    ended.and(ShowingChanged { at: at(ENDS_AT_S), showing }.into()).when(Command::AdmitNext).then_accepted();
}
