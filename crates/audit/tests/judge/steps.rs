//! The steps from which the tests build their sales. Every seat costs 11,000 won.

use serde_json::{Value, json};
use usher_events::ids::{Actor, BookingId, CheckInId, HoldId, PaymentReference, Ticket};
use usher_events::plan::Money;
use usher_opening::{Arrival, Command, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, seats, staff};

use crate::valid_history;

pub(crate) trait Steps {
    /// Returns a sale that has just opened with an empty lobby.
    fn open(policy: Value) -> Self;
    fn wait(&mut self, seconds: i64);
    /// Joins, and enters a second later. `visitor` becomes the queue number if visitors arrive in order.
    fn arrive(&mut self, visitor: u8) -> Ticket;
    fn buy(&mut self, ticket: Ticket, names: &str) -> BookingId;
    /// Confirms a hold of one seat with the amount that was paid.
    fn confirm(&mut self, actor: Actor, hold: HoldId, seat: &str, won: u64);
    fn hold_in_kiosk(&mut self, names: &str) -> HoldId;
    fn set_policy(&mut self, patch: Value);
    fn patch_showing(&mut self, patch: ShowingPatch);
    /// Switches to a hall in which the seat A5 is of this kind.
    fn set_kind_of_a5(&mut self, kind: &str);
    fn block(&mut self, names: &str);
    fn unblock(&mut self, names: &str);
    fn cancel(&mut self, actor: Actor, booking: BookingId);
    fn check_in(&mut self, booking: BookingId, names: &str) -> CheckInId;
}

pub(crate) fn kiosk_ticket() -> Ticket {
    Ticket::for_channel("kiosk").unwrap()
}

pub(crate) fn kiosk() -> Actor {
    Actor::Channel(kiosk_ticket())
}

impl Steps for ScriptedSale {
    fn open(policy: Value) -> Self {
        let mut sale = Self::new(policy);
        sale.advance_to(1);
        sale
    }

    fn wait(&mut self, seconds: i64) {
        self.advance_to(self.now.ms_since(OPENS_AT) / 1_000 + seconds);
    }

    fn arrive(&mut self, visitor: u8) -> Ticket {
        let ticket = self.join(visitor);
        self.wait(1);
        self.enter(ticket);
        ticket
    }

    fn buy(&mut self, ticket: Ticket, names: &str) -> BookingId {
        let hold = self.hold(ticket, names);
        self.pay(hold, &hold.to_string())
    }

    fn confirm(&mut self, actor: Actor, hold: HoldId, seat: &str, won: u64) {
        let (booking, payment_reference) = (BookingId(self.id()), PaymentReference::new(seat).unwrap());
        let paid = [(seats(seat).remove(0), Money { amount: won, currency: "KRW".to_owned() })].into();
        self.submit(actor, Command::Confirm { booking, hold, payment_reference, seats: None, paid });
    }

    fn hold_in_kiosk(&mut self, names: &str) -> HoldId {
        let (hold, ticket, showing) = (HoldId(self.id()), kiosk_ticket(), evening_showing());
        let (seats, ticket_types) = (seats(names), Default::default());
        self.submit(kiosk(), Command::Hold { hold, ticket, showing, seats, wheelchair: false, ticket_types });
        hold
    }

    fn set_policy(&mut self, patch: Value) {
        self.submit(staff(), Command::ChangePolicy { patch });
    }

    fn patch_showing(&mut self, patch: ShowingPatch) {
        self.submit(
            staff(),
            Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false },
        );
    }

    fn set_kind_of_a5(&mut self, kind: &str) {
        let mut plan = valid_history(&self.log).halls.showings[0].hall.plan.clone().unwrap();
        plan.details.kinds = serde_json::from_value(json!({"A5": kind})).unwrap();
        self.submit(staff(), Command::AddPlan { name: kind.parse().unwrap(), plan });
        self.patch_showing(ShowingPatch { plan: kind.parse().ok(), ..Default::default() });
    }

    fn block(&mut self, names: &str) {
        let (showing, seats) = (evening_showing(), seats(names));
        self.submit(staff(), Command::BlockSeats { showing, seats, reason: "camera".to_owned() });
    }

    fn unblock(&mut self, names: &str) {
        self.submit(staff(), Command::UnblockSeats { showing: evening_showing(), seats: seats(names) });
    }

    fn cancel(&mut self, actor: Actor, booking: BookingId) {
        self.submit(actor, Command::Cancel { booking, seat: None, as_visitor: false });
    }

    fn check_in(&mut self, booking: BookingId, names: &str) -> CheckInId {
        let history = valid_history(&self.log);
        let reference = history.sales.bookings.iter().find(|it| it.id == booking).unwrap().reference.clone();
        let arrival = Arrival {
            reference: reference.unwrap_or_else(|| booking.to_string()),
            showing: Some(evening_showing()),
            door: "north".to_owned(),
            seats: if names.is_empty() { Vec::new() } else { seats(names) },
            entered_at: None,
            refuses_unpaid: false,
        };
        let check_in = CheckInId(self.id());
        self.submit(staff(), Command::CheckIn { check_in, arrival });
        check_in
    }
}
