//! National onsales, in which fans wait for their sold-out venues.

mod books;
mod fans;
mod sale;

use usher_events::event::{CallOutcome, Event, TicketState};
use usher_events::ids::Ticket;
use usher_events::policy::Policy;
use usher_opening::{Command, Refusal};
use usher_testing::seed_count;

use self::fans::{Crowd, Scenario};
use self::sale::{Programme, Sale, showing_at, ticket_of};
use crate::steps::START_TIME;

#[test]
#[allow(clippy::print_stdout, reason = "the trials report these figures")]
fn every_seat_that_is_set_aside_goes_to_the_lowest_waiting_number_that_fits_and_answers() {
    for seed in 0..seed_count(2, 20) {
        let scenario = Scenario {
            programme: Programme { venues: 20, showings_per_venue: 2, seats_per_showing: 24 },
            policy: Policy {
                capacity: 40,
                return_within_s: (seed % 2 == 0).then_some(120),
                ..Policy::default()
            },
            popular_venues: 4,
            fans: 400,
            waiting_share: 0.9,
            sleeping_share: 0.3,
            cancelled_share: 0.3,
            is_eventful: true,
        };
        let outcome = Crowd::run(scenario, seed);
        println!("seed {seed}: {outcome:?}");

        let outcomes = Vec::from_iter(outcome.calls.keys().copied());
        assert_eq!(outcomes, [CallOutcome::Held, CallOutcome::Missed, CallOutcome::Declined], "seed {seed}");
        assert!(outcome.refused_fans > 0 && outcome.refused_kiosks > 0, "seed {seed}: {outcome:?}");
    }
}

/// The trials run this at its real size, and other runs with a tenth of the fans, seats and capacity.
#[test]
#[allow(clippy::print_stdout, reason = "the trials report these figures")]
fn fans_who_sleep_while_they_wait_for_a_sold_out_venue_do_not_hold_up_other_venues() {
    let scale = seed_count(1, 10);
    let onsale = |waiting_share| Scenario {
        programme: Programme { venues: 190, showings_per_venue: 4, seats_per_showing: 30 * scale as usize },
        policy: Policy { capacity: 100 * scale, ..Policy::default() },
        popular_venues: 1,
        fans: 5_000 * scale,
        waiting_share,
        sleeping_share: 1.0,
        cancelled_share: 0.1,
        is_eventful: false,
    };

    let without = Crowd::run(onsale(0.0), 1);
    let with = Crowd::run(onsale(0.6), 1);
    println!("nobody waits: {without:?}\nfans wait: {with:?}");

    assert!(with.waiting_fans > 1_000 * scale as usize && !with.calls.is_empty(), "{with:?}");
    assert!(with.other_venues_served_s <= without.other_venues_served_s, "{with:?}, {without:?}");
}

#[test]
fn with_5000_sleepers_a_returned_seat_is_on_general_sale_within_70_minutes_of_its_release() {
    const SLEEPERS: u32 = 5_000;
    let programme = Programme { venues: 2, showings_per_venue: 1, seats_per_showing: 200 };
    let mut sale = Sale::open(programme, Policy { return_within_s: Some(600), ..Policy::default() });
    let kiosk = Ticket::for_channel("kiosk").unwrap();
    let showing = showing_at(0, 0).showing;
    let seats = programme.seats();

    let mut buy = |seat| sale.hold(kiosk, &showing, seat).map(|hold| sale.pay(kiosk, hold)).unwrap();
    let bookings = Vec::from_iter(seats.chunks(1).map(&mut buy));
    for number in 1..=SLEEPERS {
        sale.send_as_fan(number, Command::join);
    }
    let mut second = 0;
    for number in 1..=SLEEPERS {
        if sale.state_of(&ticket_of(number)) != TicketState::Admitted {
            second += 1;
            sale.advance_to(second);
        }
        sale.wait_for(number, 0, 1);
    }

    sale.cancel(bookings[0]);
    let (_, cancelled) = sale.events_since(0);
    let mut newcomer = SLEEPERS;
    let sold_s = (second + 1..10_000).find(|second| {
        sale.advance_to(*second);
        if second.is_multiple_of(1_200) {
            sale.take_over();
        }
        if second.is_multiple_of(60) {
            newcomer += 1;
            sale.send_as_fan(newcomer, Command::join);
            assert_eq!(
                sale.state_of(&ticket_of(newcomer)),
                TicketState::Admitted,
                "a newcomer must not wait"
            );
            sale.send_as_fan(newcomer, |ticket| Command::Leave { ticket });
        }

        let held = sale.hold(kiosk, &showing, &seats[..1]);
        assert!(matches!(
            held,
            Ok(_) | Err(Refusal::SeatsTaken { .. } | Refusal::VisitorsFirst { reason: "set-aside" })
        ));
        held.is_ok()
    });

    let events = Vec::from_iter(sale.events_since(cancelled).0);
    let released_at = events.iter().find(|event| matches!(event, Event::SeatsUnblocked(_))).unwrap().at();
    let waited_s = START_TIME.plus_s(sold_s.unwrap()).ms_since(released_at) / 1_000;
    assert!((3_600..=70 * 60).contains(&waited_s), "the seat was set aside for {waited_s} s");
    assert_eq!(events.iter().filter(|event| matches!(event, Event::VisitorsCalled(_))).count(), 12);
}
