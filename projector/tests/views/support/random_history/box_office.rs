//! Random histories that continue after the sale, with prices, moves, check-ins, refunds and changed
//! showings.

use serde_json::json;
use usher_events::ids::{CheckInId, RefundId};
use usher_events::ledger;
use usher_events::plan::Money;
use usher_opening::{Arrival, ShowingPatch};

use super::*;

/// Whether a history has exchanges, which the SQL views of releases before 0.10.0 never met.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Exchanges {
    Some,
    None,
}

/// Returns the events that one opening produces for `choices`. Most choices create or change bookings.
pub(crate) fn generate_box_office_history(choices: &[Choice], exchanges: Exchanges) -> Vec<LogEntry> {
    let mut generator = HistoryGenerator::new(["premiere", "encore"]);
    for (name, amount) in [("cheap", 100), ("dear", 250)] {
        let mut plan = hall();
        plan.details.seat_prices =
            plan.seating.seats().map(|seat| (seat.seat_guid.clone(), money_in_krw(amount))).collect();
        generator
            .staff_command(Command::AddPlan { name: PlanName::new(name).unwrap(), plan: Box::new(plan) });
    }
    generator.change_showing(
        "evening",
        ShowingPatch { plan: PlanName::new("cheap").ok(), ..ShowingPatch::default() },
    );
    let patch = json!({"return_within_s": 900, "only_while_seats_last": true});
    generator.staff_command(Command::ChangePolicy { patch });
    for &(action, pick, variant, seconds) in choices {
        match action % 4 {
            0 => generator.apply_choice((action / 4, pick, variant % 200, seconds)),
            1 => generator.simulate_purchase(action / 4, pick, variant % 200),
            _ => drop(generator.box_office_command(action / 4, pick, variant)),
        }
        if exchanges == Exchanges::Some && seconds < 40 {
            generator.exchange_step(seconds, pick, variant);
        }
        generator.run_due_timers();
    }
    generator.history
}

fn money_in_krw(amount: u64) -> Money {
    Money { amount, currency: "KRW".to_owned() }
}

impl HistoryGenerator {
    pub(super) fn staff_command(&mut self, command: Command) {
        self.submit_command(0, Actor::Operator("op".into()), command);
    }

    fn change_showing(&mut self, showing: &str, patch: ShowingPatch) {
        self.staff_command(Command::ChangeShowing {
            showing: ShowingId::new(showing).unwrap(),
            patch,
            only_if_unsold: false,
        });
    }

    /// A visitor joins, enters and holds seats. Some start a payment, and half book.
    fn simulate_purchase(&mut self, action: u8, pick: u8, variant: u8) {
        let paying = (20, 0, 0);
        let booking = (22, 0, variant);
        let steps = [(0, pick, variant), (10, pick, variant), (16, pick, variant), paying, booking];
        for (action, pick, variant) in steps.into_iter().take([3, 4, 5, 5][usize::from(action % 4)]) {
            self.apply_choice((action, pick, variant, 1));
        }
    }

    /// Picks one of the three latest values that `find` extracts from ledger entries.
    pub(super) fn pick_recent<T>(
        &self,
        pick: u8,
        find: impl Fn(&ledger::Entry<'_>) -> Option<T>,
    ) -> Option<T> {
        let events = self.history.iter().rev().filter_map(|fact| match fact {
            LogEntry::Event(_, event) => Some(event),
            _ => None,
        });
        let entries = events.flat_map(|event| ledger::entries(event, None));
        entries.filter_map(|entry| find(&entry)).take(usize::from(pick % 3) + 1).last()
    }

    fn box_office_command(&mut self, action: u8, pick: u8, variant: u8) -> Option<()> {
        let name = if variant.is_multiple_of(2) { "evening" } else { "matinee" };
        let (showing, reason) = (ShowingId::new(name).unwrap(), "For Ms Kim".to_owned());
        let booked = self.pick_recent(pick, |entry| {
            let is_booked = entry.state() == Some(usher_events::states::SeatState::Booked);
            entry.booking.filter(|_| is_booked).map(|booking| (booking, entry.remaining.to_vec()))
        });
        let command = match action % 16 {
            0..=3 => {
                let (booking, seats) = booked?;
                let reference = |entry: &ledger::Entry<'_>| {
                    entry.reference.filter(|_| entry.booking == Some(booking)).map(ToOwned::to_owned)
                };
                let arrival = Arrival {
                    reference: self.pick_recent(0, reference)?,
                    showing: self.pick_recent(0, |entry| {
                        entry.showing.filter(|_| entry.booking == Some(booking)).cloned()
                    }),
                    door: format!("Kim's phone {}", variant % 3),
                    seats: seats.into_iter().take(usize::from(variant % 4).min(1)).collect(),
                    entered_at: variant.is_multiple_of(5).then_some(Timestamp(self.now.0 - 500)),
                    refuses_unpaid: false,
                };
                Command::CheckIn { check_in: CheckInId(self.next_id()), arrival }
            }
            4 => Command::UndoCheckIn {
                check_in: self.pick_recent(pick, |entry| match entry.cause {
                    ledger::Cause::CheckedIn(scan) => Some(scan.check_in),
                    _ => None,
                })?,
            },
            5..=7 => {
                let (booking, seats) = booked?;
                let other =
                    |nth: usize| self.pick_seats(variant.wrapping_add(nth as u8).wrapping_mul(5)).remove(0);
                let block_seats = seats.iter().take(usize::from(pick < 20)).cloned().collect();
                let seats = (0..seats.len()).map(other).collect();
                Command::Move { booking, seats, block: (pick < 40).then_some(reason), block_seats }
            }
            8 => {
                let (booking, seats) = booked?;
                Command::Cancel {
                    booking,
                    seat: seats.into_iter().next().filter(|_| variant < 180),
                    as_visitor: false,
                }
            }
            9 if pick < 60 => Command::CancelAndBlock { booking: booked?.0, seat: None, reason },
            9 => Command::PayBack {
                refund: self.pick_recent::<RefundId>(pick, |entry| entry.refund_due())?,
                take_over: true,
            },
            10 => Command::Confirm {
                booking: BookingId(self.next_id()),
                hold: self.pick_recent(pick, |entry| entry.hold)?,
                payment_reference: PaymentReference::new(&format!("pay-late-{variant}")).unwrap(),
                seats: (variant < 80).then(|| self.pick_seats(variant)),
                paid: Default::default(),
            },
            11 => Command::Hold {
                hold: HoldId(self.next_id()),
                ticket: Ticket::HOUSE,
                showing,
                seats: self.pick_seats(pick),
                wheelchair: false,
                ticket_types: Default::default(),
            },
            12 if pick < 128 => Command::BlockSeats { showing, seats: self.pick_seats(pick % 4 * 3), reason },
            12 => Command::UnblockSeats { showing, seats: self.pick_seats(pick % 4 * 3) },
            13 => {
                let prices =
                    json!({"seat_prices": {"A2": money_in_krw(u64::from(pick)), "C1": money_in_krw(7)}});
                let prices = serde_json::from_value(prices).ok();
                Command::ChangeShowing {
                    showing,
                    patch: ShowingPatch { prices, ..ShowingPatch::default() },
                    only_if_unsold: false,
                }
            }
            14 if pick < 16 => {
                let patch = ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() };
                Command::ChangeShowing { showing, patch, only_if_unsold: false }
            }
            14 => {
                let plan = PlanName::new(if pick.is_multiple_of(2) { "cheap" } else { "dear" }).ok();
                Command::ChangeShowing {
                    showing,
                    patch: ShowingPatch { plan, ..ShowingPatch::default() },
                    only_if_unsold: false,
                }
            }
            _ => Command::ReplaceCode { booking: booked?.0 },
        };
        self.staff_command(command);
        Some(())
    }
}
