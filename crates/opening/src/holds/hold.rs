//! One hold: its seats, prices and payments.

use serde::{Deserialize, Serialize};
use usher_events::calendar::showing_end;
use usher_events::event::{HoldSwapped, PaymentEnded, PaymentStarted, RefundReason, ReleasedHold, SeatsHeld};
use usher_events::ids::{Actor, ExtensionId, HoldId, PaymentId, SeatId, Ticket};
use usher_events::plan::{Money, SeatLabel};
use usher_events::policy::Policy;
use usher_events::prices::{Fare, Fares};
use usher_events::states::HoldState;
use usher_events::time::Timestamp;

use super::same_seats;
use super::slow_payments::SlowPayments;
use crate::indexes::{SeatIndex, ShowingIndex};
use crate::inventory::{Inventory, Reseating};
use crate::{CommandResult, Refusal};

/// One hold. It is retained after it ends, because a payment for it can still arrive.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Hold {
    ticket: Ticket,
    showing: ShowingIndex,
    seats: Vec<SeatIndex>,
    state: HoldState,
    expires_at: Timestamp,
    extensions: u32,
    /// The policy's seat limit per person at the time that the seats were chosen.
    max_seats: u32,
    /// The payments in progress.
    payments: Vec<PaymentId>,
    /// The total price when the shop last started a payment, or else when the hold began. `None` if there has been no
    /// swap since.
    price_before_swaps: Option<u64>,
    /// Whether a payment has ever begun.
    was_paying: bool,
    /// How seat swaps changed the total price since the first payment began or, without a payment, since the
    /// hold began.
    repriced: Repriced,
    fares: Fares,
    /// The hold's slow payments, such as bank transfers. Set while one is in progress, and kept if the hold ends
    /// meanwhile.
    slow: Option<Box<SlowPayments>>,
    /// The hold's seat labels, saved if the showing moved to another hall. `seats` is then empty.
    former_labels: Box<[SeatLabel]>,
}

/// How seat swaps changed a hold's total price. A payment that states no amounts may be for the earlier
/// price.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
enum Repriced {
    No,
    ByOtherSeats,
    /// A seat's ticket type changed, so even a payment's seat list does not determine its amount.
    ByTicketType,
}

impl Hold {
    pub(crate) fn ticket(&self) -> Ticket {
        self.ticket
    }

    pub(crate) fn showing(&self) -> ShowingIndex {
        self.showing
    }

    pub(crate) fn seats(&self) -> &[SeatIndex] {
        &self.seats
    }

    pub(crate) fn fares(&self) -> &Fares {
        &self.fares
    }

    pub(super) fn state(&self) -> HoldState {
        self.state
    }

    pub(crate) fn expires_at(&self) -> Timestamp {
        self.expires_at
    }

    pub(super) fn extensions(&self) -> u32 {
        self.extensions
    }

    /// Whether swaps have raised the total price since the shop last started a payment, or else since the hold began.
    pub(crate) fn has_risen_in_price(&self, inventory: &Inventory) -> bool {
        self.price_before_swaps.is_some_and(|before| self.price(inventory) > before)
    }

    /// The total price in minor units; 0 if the seats have none.
    fn price(&self, inventory: &Inventory) -> u64 {
        self.total_price(&self.payable_seats(inventory), &self.fares, inventory)
            .map_or(0, |total| total.amount)
    }

    pub(super) fn is_paying(&self) -> bool {
        !self.payments.is_empty()
    }

    pub(crate) fn has_slow_payment(&self) -> bool {
        self.slow.is_some()
    }

    pub(crate) fn seat_ids(&self, inventory: &Inventory) -> Vec<SeatId> {
        inventory.seat_ids(self.showing, &self.seats)
    }

    pub(crate) fn to_released(&self, id: HoldId, inventory: &Inventory) -> ReleasedHold {
        ReleasedHold {
            hold: id,
            showing: inventory.showing_id(self.showing),
            seats: self.seat_ids(inventory),
        }
    }

    /// The hold's seat labels with the plan's prices, even if the showing has moved to another plan.
    pub(crate) fn labels(&self, inventory: &Inventory) -> Vec<SeatLabel> {
        let hall = inventory.hall_of(self.showing).filter(|_| !self.seats.is_empty());
        hall.map_or_else(|| self.former_labels.to_vec(), |hall| hall.labels(self.seats.iter().copied()))
    }

    /// The hold's seat ids, even if the showing has moved to another hall.
    pub(crate) fn payable_seats(&self, inventory: &Inventory) -> Vec<SeatId> {
        self.labels(inventory).into_iter().map(|label| label.seat).collect()
    }

    /// The total price of `seats`, which may be any seats of the hold's showing.
    pub(crate) fn total_price(
        &self,
        seats: &[SeatId],
        fares: &Fares,
        inventory: &Inventory,
    ) -> Option<Money> {
        fares.total(seats, |seat| match self.former_labels.iter().find(|label| label.seat == *seat) {
            Some(former) => former.price.clone(),
            None => inventory.plan_price(self.showing, seat),
        })
    }

    /// Whether the hold's seats plus its owner's `booked` seats are within the limit per person. The limit at
    /// the time of selection applies if it is higher, so a stricter policy takes nothing from someone who is
    /// paying.
    pub(super) fn fits_seat_limit(&self, booked: u32, policy: &Policy) -> bool {
        let max_seats = self.max_seats.max(policy.max_seats);
        self.ticket == Ticket::HOUSE || booked as usize + self.seats.len() <= max_seats as usize
    }

    /// Returns the hold's new deadline for a slow payment that is due by `pay_by`: the later of `pay_by` and the
    /// current deadline. It is capped at the showing's end, after which the payment would be refunded.
    pub(super) fn slow_payment_deadline(
        &self,
        now: Timestamp,
        actor: &Actor,
        pay_by: Timestamp,
        inventory: &Inventory,
        policy: &Policy,
    ) -> Result<Timestamp, Refusal> {
        SlowPayments::check_deadline(self.slow.as_deref(), now, actor, pay_by, policy)?;
        let over_at = showing_end(inventory.showing(self.showing), policy);
        if over_at <= now {
            return Err(Refusal::invalid("pay_by", "the showing has ended"));
        }
        Ok(pay_by.max(self.expires_at).min(over_at))
    }

    /// Ends `payment`, if it is under way. After the last slow payment the ordinary deadline applies again, or the
    /// hold expires at once if the visit is over.
    pub(super) fn end_payment(
        &self,
        now: Timestamp,
        id: HoldId,
        payment: PaymentId,
        is_inside: bool,
    ) -> Option<PaymentEnded> {
        let can_keep_hold = is_inside || self.ticket.is_reserved();
        let ordinary = self.slow.as_ref().and_then(|slow| slow.restored_deadline_after(payment));
        let expires_at = ordinary.map(|deadline| if can_keep_hold { deadline.max(now) } else { now });
        let ended = PaymentEnded { at: now, hold: id, ticket: self.ticket, payment, expires_at };
        self.payments.contains(&payment).then_some(ended)
    }

    /// Decides whether a payment for the `paid` seats books this hold. Returns whether the booking is late,
    /// or the reason for a refund. Only the owner's `booked` seats count against the seat limit, not their
    /// other holds, so that a late payer keeps what they paid for.
    pub(crate) fn settle(
        &self,
        now: Timestamp,
        paid: Option<&[SeatId]>,
        booked: u32,
        inventory: &Inventory,
        policy: &Policy,
    ) -> Result<bool, RefundReason> {
        match self.state {
            HoldState::Booked => Err(RefundReason::AlreadyBooked),
            HoldState::Released => Err(RefundReason::HoldReleased),
            // A hold has no seats if its showing moved to another hall.
            _ if inventory.showing(self.showing).cancelled || self.seats.is_empty() => {
                Err(RefundReason::TooLate)
            }
            // Refund a slow payment that arrives after the showing is over. The deadline does not rule that out: the
            // grace period may outlast the showing, and the showing may have been moved to an earlier time.
            _ if self.has_slow_payment() && now >= showing_end(inventory.showing(self.showing), policy) => {
                Err(RefundReason::TooLate)
            }
            _ if paid.is_some_and(|paid| !same_seats(paid, &self.seat_ids(inventory))) => {
                Err(RefundReason::OtherSeats)
            }
            HoldState::Expired if inventory.showing(self.showing).sale_ended => Err(RefundReason::TooLate),
            HoldState::Expired if now > self.expires_at.plus_s(policy.late_payment_grace_s) => {
                Err(RefundReason::TooLate)
            }
            HoldState::Expired if !self.seats.iter().all(|seat| inventory.is_free(self.showing, *seat)) => {
                Err(RefundReason::SeatsTaken)
            }
            _ if !self.fits_seat_limit(booked, policy) => Err(RefundReason::TooManySeats),
            HoldState::Live => Ok(false),
            HoldState::Expired => Ok(true),
        }
    }

    /// The seats and fares to refund for a payment that did not become a booking. Uncertain amounts are left
    /// unknown, because a guess could exceed what was paid. The seats are `None` if they are the hold's own
    /// and can no longer change. `fares` is `None` if the payment may be for an earlier price.
    pub(crate) fn refund_details(
        &self,
        named: Option<Vec<SeatId>>,
        fares: Option<Fares>,
        has_amounts: bool,
        inventory: &Inventory,
    ) -> (Option<Vec<SeatId>>, Fares) {
        let held = self.payable_seats(inventory);
        let are_held = named.as_ref().is_none_or(|named| same_seats(named, &held));
        let harmless = if named.is_some() { Repriced::ByOtherSeats } else { Repriced::No };
        let is_certain = has_amounts || are_held && self.repriced <= harmless;
        let seats = named.filter(|_| !are_held).unwrap_or(held);
        let unknown = || Fares(seats.iter().map(|seat| (seat.clone(), Fare::default())).collect());
        let fares = fares.filter(|_| is_certain).map_or_else(unknown, |fares| fares.restricted_to(&seats));
        ((!are_held || self.state == HoldState::Live).then_some(seats), fares)
    }

    pub(super) fn command_result(
        &self,
        id: HoldId,
        extension: Option<ExtensionId>,
        extensions_left: Option<u32>,
        inventory: &Inventory,
    ) -> CommandResult {
        let is_live = self.state == HoldState::Live;
        CommandResult::Hold {
            hold: id,
            state: self.state,
            showing: inventory.showing_id(self.showing),
            seats: self.seat_ids(inventory),
            places: inventory.named_seats(self.showing, &self.seats, &self.fares),
            expires_at: self.expires_at,
            extensions_left,
            paying: is_live && self.is_paying(),
            pay_by: (is_live && self.has_slow_payment()).then_some(self.expires_at),
            extension,
        }
    }

    // --- applying events: only `Holds` has mutable access ---

    pub(super) fn new(
        event: &SeatsHeld,
        showing: ShowingIndex,
        seats: Vec<SeatIndex>,
        policy: &Policy,
    ) -> Self {
        Self {
            ticket: event.ticket,
            showing,
            seats,
            state: HoldState::Live,
            expires_at: event.expires_at,
            extensions: 0,
            max_seats: policy.max_seats,
            payments: Vec::new(),
            price_before_swaps: None,
            was_paying: false,
            repriced: Repriced::No,
            fares: event.fares.clone(),
            slow: None,
            former_labels: Box::default(),
        }
    }

    pub(super) fn swapped(
        &mut self,
        event: &HoldSwapped,
        seats: Vec<SeatIndex>,
        inventory: &Inventory,
        policy: &Policy,
    ) {
        self.repriced = self.repriced.max(self.repricing_by_swap(event, inventory));
        self.price_before_swaps = self.price_before_swaps.or_else(|| Some(self.price(inventory)));
        self.seats = seats;
        self.max_seats = policy.max_seats;
        self.fares = event.fares.restricted_to(&event.seats);
    }

    /// How applying `swap` would change the hold's total price.
    fn repricing_by_swap(&self, swap: &HoldSwapped, inventory: &Inventory) -> Repriced {
        let total = |seats: &[SeatId], fares: &Fares| self.total_price(seats, fares, inventory);
        let before = self.seat_ids(inventory);
        let retained: Vec<SeatId> = before.iter().filter(|seat| swap.seats.contains(seat)).cloned().collect();
        if total(&retained, &self.fares) != total(&retained, &swap.fares) {
            Repriced::ByTicketType
        } else if total(&before, &self.fares) != total(&swap.seats, &swap.fares) {
            Repriced::ByOtherSeats
        } else {
            Repriced::No
        }
    }

    /// Records a started payment. Call this before changing the hold's deadline, because a slow payment saves
    /// the previous deadline.
    pub(super) fn payment_started(&mut self, event: &PaymentStarted, by_visitor: bool) {
        self.payments.push(event.payment);
        if !self.was_paying {
            self.repriced = Repriced::No;
        }
        self.was_paying = true;
        if !by_visitor {
            self.price_before_swaps = None;
        }
        if event.pay_by.is_some() {
            let first = || Box::new(SlowPayments::new(event.at, self.expires_at));
            self.slow.get_or_insert_with(first).add(event.payment);
        }
    }

    pub(super) fn payment_ended(&mut self, event: &PaymentEnded) {
        self.payments.retain(|payment| *payment != event.payment);
        if event.expires_at.is_some() {
            self.slow = None;
        } else if let Some(slow) = &mut self.slow {
            slow.remove(event.payment);
        }
    }

    pub(super) fn extended(&mut self) {
        self.extensions += 1;
    }

    pub(super) fn set_deadline(&mut self, expires_at: Timestamp) {
        self.expires_at = expires_at;
    }

    pub(super) fn apply_ended(&mut self, state: HoldState) {
        self.state = state;
        self.payments = Vec::new();
    }

    pub(super) fn remap_seat_indexes(&mut self, reseating: &Reseating) {
        if let Some(labels) = reseating.dropped_labels(self.showing, &self.seats) {
            self.former_labels = labels.into();
        }
        reseating.apply(self.showing, &mut self.seats);
    }
}
