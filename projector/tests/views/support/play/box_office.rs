//! Random histories that go on after the sale: prices, moves, check-ins, refunds and changed showings.

use serde_json::json;
use usher_events::ids::{CheckInId, RefundId};
use usher_events::ledger;
use usher_events::plan::Money;
use usher_opening::{Arrival, ShowingPatch};

use super::*;

/// What one opening decides on `choices`. Most of them lead to bookings, or change them.
pub(crate) fn play_box_office(choices: &[Choice]) -> Vec<Fact> {
    let mut world = World::new(["premiere", "encore"]);
    for (name, amount) in [("cheap", 100), ("dear", 250)] {
        let mut plan = hall();
        plan.details.seat_prices =
            plan.seating.seats().skip(1).map(|seat| (seat.seat_guid.clone(), won(amount))).collect();
        world.staff(Command::AddPlan { name: PlanName::new(name).unwrap(), plan: Box::new(plan) });
    }
    world.change("evening", ShowingPatch { plan: PlanName::new("cheap").ok(), ..ShowingPatch::default() });
    let patch = json!({"return_within_s": 900, "only_while_seats_last": true});
    world.staff(Command::ChangePolicy { patch });
    for &(what, who, which, seconds) in choices {
        match what % 4 {
            0 => world.step((what / 4, who, which % 200, seconds)),
            1 => world.shop(what / 4, who, which % 200),
            _ => drop(world.serve(what / 4, who, which)),
        }
        world.timers();
    }
    world.facts
}

fn won(amount: u64) -> Money {
    Money { amount, currency: "KRW".to_owned() }
}

impl World {
    fn staff(&mut self, command: Command) {
        self.command(0, Actor::Operator("op".into()), command);
    }

    fn change(&mut self, showing: &str, patch: ShowingPatch) {
        self.staff(Command::ChangeShowing { showing: ShowingId::new(showing).unwrap(), patch });
    }

    /// A visitor joins, enters and holds seats. Some begin to pay, and half book.
    fn shop(&mut self, what: u8, who: u8, which: u8) {
        let paying = (20, 0, 0);
        let booking = (22, 0, which);
        let steps = [(0, who, which), (10, who, which), (16, who, which), paying, booking];
        for (what, who, which) in steps.into_iter().take([3, 4, 5, 5][usize::from(what % 4)]) {
            self.step((what, who, which, 1));
        }
    }

    /// One of the latest three things that `find` finds in events.
    fn recent<T>(&self, who: u8, find: impl Fn(&ledger::Entry<'_>) -> Option<T>) -> Option<T> {
        let events = self.facts.iter().rev().filter_map(|fact| match fact {
            Fact::Happened(_, event) => Some(event),
            _ => None,
        });
        let entries = events.flat_map(|event| ledger::entries(event, None));
        entries.filter_map(|entry| find(&entry)).take(usize::from(who % 3) + 1).last()
    }

    fn serve(&mut self, what: u8, who: u8, which: u8) -> Option<()> {
        let name = if which.is_multiple_of(2) { "evening" } else { "matinee" };
        let (showing, reason) = (ShowingId::new(name).unwrap(), "For Ms Kim".to_owned());
        let booked = self.recent(who, |entry| {
            let is_booked = entry.state() == Some(usher_events::states::SeatState::Booked);
            entry.booking.filter(|_| is_booked).map(|booking| (booking, entry.remaining.to_vec()))
        });
        let command = match what % 16 {
            0..=3 => {
                let (booking, seats) = booked?;
                let reference = |entry: &ledger::Entry<'_>| {
                    entry.reference.filter(|_| entry.booking == Some(booking)).map(ToOwned::to_owned)
                };
                let arrival = Arrival {
                    reference: self.recent(0, reference)?,
                    showing: None,
                    door: format!("Kim's phone {}", which % 3),
                    seats: seats.into_iter().take(usize::from(which % 4).min(1)).collect(),
                    entered_at: which.is_multiple_of(5).then_some(Timestamp(self.now.0 - 500)),
                };
                Command::CheckIn { check_in: CheckInId(self.id()), arrival }
            }
            4 => Command::UndoCheckIn {
                check_in: self.recent(who, |entry| match entry.cause {
                    ledger::Cause::CheckedIn(scan) => Some(scan.check_in),
                    _ => None,
                })?,
            },
            5..=7 => {
                let (booking, seats) = booked?;
                let other = |nth: usize| self.seats(which.wrapping_add(nth as u8).wrapping_mul(5)).remove(0);
                let seats = (0..seats.len()).map(other).collect();
                Command::Move { booking, seats, block: (who < 40).then_some(reason) }
            }
            8 => {
                let (booking, seats) = booked?;
                Command::Cancel { booking, seat: seats.into_iter().next().filter(|_| which < 180) }
            }
            9 if who < 60 => Command::CancelAndBlock { booking: booked?.0, seat: None, reason },
            9 => Command::PayBack { refund: self.recent::<RefundId>(who, |entry| entry.owed())? },
            10 => Command::Confirm {
                booking: BookingId(self.id()),
                hold: self.recent(who, |entry| entry.hold)?,
                payment_reference: PaymentReference::new(&format!("pay-late-{which}")).unwrap(),
                seats: (which < 80).then(|| self.seats(which)),
                paid: Default::default(),
            },
            11 => Command::Hold {
                hold: HoldId(self.id()),
                ticket: Ticket::HOUSE,
                showing,
                seats: self.seats(who),
                wheelchair: false,
                ticket_types: Default::default(),
            },
            12 if who < 128 => Command::BlockSeats { showing, seats: self.seats(who % 4 * 3), reason },
            12 => Command::UnblockSeats { showing, seats: self.seats(who % 4 * 3) },
            13 => {
                let prices = json!({"seat_prices": {"A2": won(u64::from(who)), "C1": won(7)}});
                let prices = serde_json::from_value(prices).ok();
                Command::ChangeShowing { showing, patch: ShowingPatch { prices, ..ShowingPatch::default() } }
            }
            14 if who < 16 => {
                let patch = ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() };
                Command::ChangeShowing { showing, patch }
            }
            14 => {
                let plan = PlanName::new(if who.is_multiple_of(2) { "cheap" } else { "dear" }).ok();
                Command::ChangeShowing { showing, patch: ShowingPatch { plan, ..ShowingPatch::default() } }
            }
            _ => Command::ReplaceCode { booking: booked?.0 },
        };
        self.staff(command);
        Some(())
    }
}
