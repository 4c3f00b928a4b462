//! Checks holds: who may create one, for which seats, and until when.

use std::collections::{BTreeMap, BTreeSet};

use hashbrown::HashMap;
use usher_events::event::{
    CallOutcome, HoldExtended, HoldReleased, HoldSwapped, HoldsExpired, ReleasedHold, SeatsHeld, TicketState,
};
use usher_events::ids::{ExtensionId, HoldId, PaymentId, Ticket};
use usher_events::plan::SeatLabel;
use usher_events::prices::Fares;
use usher_events::states::HoldState;
use usher_events::time::Timestamp;

use super::check::{ActorKind, EventCheck, take_batch};
use super::fares::RepricingCause;
use super::list::{Keyed, KeyedList};
use super::sale::SaleState;
use super::seats::FREE;
use super::tickets::BOX_OFFICE_INDEX;
use super::{DeadlineKind, ViolationKind};

/// Maximum number of holds, swaps and payment starts in one visit.
const MAX_CHOICES_PER_VISIT: u32 = 200;

/// The current or final state of a hold.
#[derive(Debug)]
pub(super) struct Hold {
    pub(super) id: HoldId,
    /// The index of the ticket that owns the hold.
    pub(super) owner: u32,
    pub(super) showing: u32,
    pub(super) seats: Box<[u32]>,
    pub(super) state: HoldState,
    pub(super) expires_at: Timestamp,
    /// The `max_seats` limit when the seats were chosen. A later, stricter limit does not apply to them.
    pub(super) max_seats: u32,
    /// The hash of the payment reference, once the hold is booked.
    pub(super) payment_reference_hash: u64,
    pub(super) extension_count: u16,
    /// Whether a slow payment is under way, or was when the hold ended.
    pub(super) has_slow_payment: bool,
    details: Option<Box<HoldDetails>>,
}

/// Hold data that is boxed separately, because most ended holds have none.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct HoldDetails {
    pub(super) fares: Fares,
    pub(super) repricing_cause: RepricingCause,
    /// How much swaps have raised the total price since anybody but the visitor last started a payment, or else since the
    /// hold began. Negative if they have lowered it.
    pub(super) price_rise: i64,
    pub(super) was_paying: bool,
    /// The hold's payments that have started and not yet ended.
    pub(super) payments: Vec<PaymentId>,
    pub(super) slow_payments: Option<SlowPayments>,
    /// The hold's seats, if the showing has since moved to another hall.
    pub(super) former_seats: Vec<SeatLabel>,
}

/// A hold's slow payments, such as bank transfers.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct SlowPayments {
    /// When the first slow payment began.
    pub(super) started_at: Timestamp,
    pub(super) ordinary_deadline: Timestamp,
    pub(super) payments: Vec<PaymentId>,
}

static EMPTY_DETAILS: HoldDetails = HoldDetails {
    fares: Fares(BTreeMap::new()),
    repricing_cause: RepricingCause::Unchanged,
    price_rise: 0,
    was_paying: false,
    payments: Vec::new(),
    slow_payments: None,
    former_seats: Vec::new(),
};

impl Hold {
    pub(super) fn details(&self) -> &HoldDetails {
        self.details.as_deref().unwrap_or(&EMPTY_DETAILS)
    }

    pub(super) fn details_mut(&mut self) -> &mut HoldDetails {
        self.details.get_or_insert_with(|| Box::new(EMPTY_DETAILS.clone()))
    }
}

impl Keyed for Hold {
    fn key(&self) -> &[u8; 16] {
        self.id.0.as_bytes()
    }
}

/// The live holds of one person.
#[derive(Debug, Default)]
pub(super) struct PersonHolds {
    /// Holds that end when the visit ends.
    pub(super) in_visit: Vec<u32>,
    /// Holds that are waiting for a slow payment, such as a bank transfer.
    pub(super) awaiting_slow_payment: Vec<u32>,
}

static NO_PERSON_HOLDS: PersonHolds = PersonHolds { in_visit: Vec::new(), awaiting_slow_payment: Vec::new() };

#[derive(Debug, Default)]
pub(super) struct Holds {
    pub(super) list: KeyedList<Hold>,
    /// The live holds, ordered by deadline.
    pub(super) by_deadline: BTreeSet<(Timestamp, HoldId, u32)>,
    by_person: HashMap<u32, PersonHolds>,
    /// Number of visitors who have a hold that ends with their visit.
    pub(super) visitors_with_holds: usize,
}

impl Holds {
    pub(super) fn live_holds_in_showing(&self, showing: u32) -> impl Iterator<Item = u32> {
        self.by_deadline
            .iter()
            .map(|(.., index)| *index)
            .filter(move |index| self.list[*index].showing == showing)
    }

    /// Moves the deadline of a live hold.
    pub(super) fn set_deadline(&mut self, index: u32, expires_at: Timestamp) {
        let hold = &mut self.list[index];
        self.by_deadline.remove(&(hold.expires_at, hold.id, index));
        self.by_deadline.insert((expires_at, hold.id, index));
        hold.expires_at = expires_at;
    }

    pub(super) fn raise_deadlines(&mut self, floor: Timestamp) {
        while let Some((.., index)) =
            self.by_deadline.first().copied().filter(|(deadline, ..)| *deadline < floor)
        {
            self.set_deadline(index, floor);
        }
    }
}

impl SaleState {
    pub(super) fn holds_of_person(&self, ticket: u32) -> &PersonHolds {
        self.holds.by_person.get(&self.tickets.list[ticket].first_ticket_index).unwrap_or(&NO_PERSON_HOLDS)
    }

    /// Updates the lists of a person's live holds after a hold changed: moves it to the end of the list for
    /// its kind, or removes it if it has ended.
    pub(super) fn update_person_holds(&mut self, index: u32) {
        let hold = &self.holds.list[index];
        let person = self.tickets.list[hold.owner].first_ticket_index;
        let held = self.holds.by_person.entry(person).or_default();
        let is_visitor = self.tickets.is_visitor(person);
        let is_holding = |held: &PersonHolds| usize::from(is_visitor && !held.in_visit.is_empty());
        self.holds.visitors_with_holds -= is_holding(held);
        held.in_visit.retain(|other| *other != index);
        held.awaiting_slow_payment.retain(|other| *other != index);
        if hold.state == HoldState::Live {
            if hold.details().slow_payments.is_some() {
                &mut held.awaiting_slow_payment
            } else {
                &mut held.in_visit
            }
            .push(index);
        }
        self.holds.visitors_with_holds += is_holding(held);
        if held.in_visit.is_empty() && held.awaiting_slow_payment.is_empty() {
            self.holds.by_person.remove(&person);
        }
    }

    /// Finds the live hold that an event names, and checks that `ticket` owns it.
    pub(super) fn live_hold(&self, check: &mut EventCheck<'_>, hold: HoldId, ticket: &Ticket) -> Option<u32> {
        let index = self.holds.list.find(hold.0.as_bytes());
        let index = check.require_some(
            index.filter(|index| self.holds.list[*index].state == HoldState::Live),
            "a live hold",
        )?;
        self.tickets.require_owner(check, self.holds.list[index].owner, ticket);
        Some(index)
    }

    /// Checks that `ticket` may choose seats, and returns its index. Visitors may do so while inside and
    /// until the opening closes, and the box office and channels at any time.
    fn check_seat_choice(&mut self, check: &mut EventCheck<'_>, ticket: Ticket) -> Option<u32> {
        check.require_actor(&[ActorKind::holder_of(&ticket)]);
        if ticket.is_channel() {
            return Some(self.tickets.channel_index(&ticket));
        }
        let owner = self.tickets.find_owner(&ticket);
        match owner.map(|index| self.tickets.list[index].state) {
            _ if owner == Some(BOX_OFFICE_INDEX) => {}
            Some(TicketState::Inside) if self.is_closed() => {
                check.report(ViolationKind::HeldAfterClose { ticket })
            }
            Some(TicketState::Inside) => {}
            state => check.report(ViolationKind::HeldOutside { ticket, state }),
        }
        self.count_seat_choice(check, owner?);
        owner
    }

    pub(super) fn count_seat_choice(&mut self, check: &mut EventCheck<'_>, owner: u32) {
        let has_choices =
            self.tickets.visit(owner).is_none_or(|visit| visit.seat_choice_count < MAX_CHOICES_PER_VISIT);
        check.require(has_choices, "a visit with fewer than 200 choices");
        self.tickets.count_choice(owner);
    }

    fn require_visit_time(&self, check: &mut EventCheck<'_>, owner: u32) {
        let has_time = self.tickets.visit(owner).is_none_or(|visit| check.at < visit.ends_at);
        check.require(has_time, "a visit whose own time has not ended");
    }

    /// Checks `max_seats` against all seats that a person holds or has booked, except those of the `swapped`
    /// hold. For a channel, the limit applies to each hold.
    pub(super) fn require_within_max_seats(
        &self,
        check: &mut EventCheck<'_>,
        owner: u32,
        added_seats: usize,
        swapped: Option<u32>,
    ) {
        if owner == BOX_OFFICE_INDEX {
            return;
        }
        let held = self.held_seats(owner, swapped);
        let booked =
            if self.ignores_earlier_tickets(check, owner) { 0 } else { self.tickets.booked_seats(owner) };
        check.require(
            held + booked as usize + added_seats <= self.policy.max_seats as usize,
            "room under `max_seats`",
        );
    }

    /// How many more seats `max_seats` allows the ticket's person.
    pub(super) fn seat_allowance(&self, ticket: u32) -> u32 {
        let held = u32::try_from(self.held_seats(ticket, None)).unwrap_or(u32::MAX);
        self.policy.max_seats.saturating_sub(held).saturating_sub(self.tickets.booked_seats(ticket))
    }

    fn held_seats(&self, owner: u32, swapped: Option<u32>) -> usize {
        let held =
            if self.tickets.list[owner].is_channel { &NO_PERSON_HOLDS } else { self.holds_of_person(owner) };
        let others =
            held.in_visit.iter().chain(&held.awaiting_slow_payment).filter(|index| Some(**index) != swapped);
        others.map(|index| self.holds.list[*index].seats.len()).sum()
    }

    fn require_on_sale(&self, check: &mut EventCheck<'_>, owner: u32, showing: u32) {
        let shown = self.seats.showing(showing);
        // Release 0.1.0 sold seats however long ago the showing had started.
        let is_sold = owner == BOX_OFFICE_INDEX
            || check.is_legacy_release
            || shown.is_on_sale(&self.policy, check.at, self.seats.ended);
        check.require(
            is_sold && !shown.showing.cancelled && !shown.showing.sale_ended,
            "a showing that is on sale",
        );
    }

    /// Checks the seats' restrictions. The log does not record whether a visitor asked for a wheelchair
    /// space, so the check assumes that they did.
    fn require_seats_allowed(&self, check: &mut EventCheck<'_>, owner: u32, showing: u32, seats: &[u32]) {
        let shown = self.seats.showing(showing);
        let is_allowed = |seat: &u32| shown.allows_seat(&self.policy, check.at, *seat, seats, true);
        let are_allowed = owner == BOX_OFFICE_INDEX || seats.iter().all(is_allowed);
        check.require(
            are_allowed,
            "seats that are not reserved for the house or for a wheelchair user's companion",
        );
    }

    pub(super) fn on_seats_held(&mut self, check: &mut EventCheck<'_>, event: &SeatsHeld) -> Option<()> {
        check.totals.held += event.seats.len() as u64;
        let owner = self.check_seat_choice(check, event.ticket)?;
        let showing = self.seats.find(check, &event.showing)?;
        self.require_unused_id(check, event.hold.0.as_bytes()).then_some(())?;

        let seats = self.seats.showing(showing).checked_indexes(check, &event.seats);
        check.require(!seats.is_empty(), "at least one seat");
        // Otherwise a forged takeover could excuse missing calls while others buy the seats.
        check.require(owner == BOX_OFFICE_INDEX || !check.are_sales_paused, "sales that are not paused");
        self.require_visit_time(check, owner);
        self.require_within_max_seats(check, owner, seats.len(), None);
        self.require_no_visitor_ahead(check, owner, seats.len());
        self.require_on_sale(check, owner, showing);
        self.require_seats_allowed(check, owner, showing, &seats);
        self.seats.showing(showing).require_priced(check, seats.iter().copied());
        if self.takes_set_aside_seats(check.at, owner, showing, &[], &seats) {
            check.report(ViolationKind::SetAsideTaken {
                ticket: event.ticket,
                showing: event.showing.clone(),
            });
        }

        check.expect_time("expires_at", event.expires_at, check.at.plus_s(self.policy.hold_for_s));
        check.expect_time("leave_by", event.leave_by, self.tickets.leave_by(owner, event.expires_at));
        check.expect_field(
            "fares",
            &event.fares,
            &self.seats.showing(showing).expected_fares(&seats, &event.fares, None),
        );

        let index = self.add_hold(event.hold, owner, showing, &seats, event.expires_at, &event.fares);
        self.assign_seats(check, index, &seats);
        self.tickets.set_deadline(owner, event.leave_by);

        let is_as_called = self.waits.call_of(owner).is_some_and(|call| call.showing == showing);
        self.end_wait(owner, if is_as_called { CallOutcome::Held } else { CallOutcome::HeldOther });
        Some(())
    }

    /// Adds a live hold, whose seats are yet to be assigned to it, and returns its index.
    pub(super) fn add_hold(
        &mut self,
        id: HoldId,
        owner: u32,
        showing: u32,
        seats: &[u32],
        expires_at: Timestamp,
        fares: &Fares,
    ) -> u32 {
        let index = self.holds.list.push(Hold {
            id,
            owner,
            showing,
            seats: seats.into(),
            state: HoldState::Live,
            expires_at,
            max_seats: self.policy.max_seats,
            payment_reference_hash: 0,
            extension_count: 0,
            has_slow_payment: false,
            details: None,
        });
        if !fares.is_empty() {
            self.holds.list[index].details_mut().fares = fares.clone();
        }

        self.holds.by_deadline.insert((expires_at, id, index));
        self.update_person_holds(index);
        index
    }

    pub(super) fn on_hold_swapped(&mut self, check: &mut EventCheck<'_>, event: &HoldSwapped) -> Option<()> {
        self.check_seat_choice(check, event.ticket);
        self.check_seats_belong_to(check, event.hold, &event.showing, &event.freed);
        let index = self.live_hold(check, event.hold, &event.ticket)?;

        let hold = &self.holds.list[index];
        let owner = hold.owner;
        let showing = hold.showing;
        let shown = self.seats.showing(hold.showing);

        check.expect_field("showing", &event.showing, shown.id());
        check.require(hold.details().payments.is_empty(), "that no payment is under way");
        check.expect_time("expires_at", event.expires_at, hold.expires_at);

        let seats = shown.checked_indexes(check, &event.seats);
        check.require(!seats.is_empty(), "at least one seat");
        self.require_within_max_seats(check, owner, seats.len(), Some(index));
        let freed: Vec<u32> = hold.seats.iter().copied().filter(|seat| !seats.contains(seat)).collect();
        check.expect_field("freed", &event.freed, &shown.hall.seat_ids(&freed));
        let held = Some((&*hold.seats, &hold.details().fares));
        check.expect_field("fares", &event.fares, &shown.expected_fares(&seats, &event.fares, held));

        let taken = seats.iter().copied().filter(|seat| !hold.seats.contains(seat));
        shown.require_priced(check, taken.clone());
        let taken = taken.count();
        if taken > 0 {
            self.require_no_visitor_ahead(check, owner, taken);
            self.require_on_sale(check, owner, showing);
            if self.policy.return_within_s.is_some() {
                self.require_visit_time(check, owner);
            }
        }
        if taken > 0 || !freed.is_empty() {
            self.require_seats_allowed(check, owner, showing, &seats);
            if self.takes_set_aside_seats(check.at, owner, showing, &hold.seats, &seats) {
                check.report(ViolationKind::SetAsideTaken {
                    ticket: event.ticket,
                    showing: shown.id().clone(),
                });
            }
        } else {
            check.require(event.fares != hold.details().fares, "a change");
        }

        self.vacate_seats(index, &freed, FREE);
        self.record_freed_seats(showing, &freed, owner == BOX_OFFICE_INDEX);
        self.assign_seats(check, index, &seats);
        self.change_selection(index, seats, &event.fares);
        Some(())
    }

    /// Gives a hold other seats or fares, and records how that changes its price.
    pub(super) fn change_selection(&mut self, index: u32, seats: Vec<u32>, fares: &Fares) {
        let hold = &mut self.holds.list[index];
        let shown = self.seats.showing(hold.showing);
        let seat_ids = shown.hall.seat_ids(&seats);
        let repriced = shown.repricing_cause(hold, &seat_ids, fares);
        let rise = shown.price_rise(hold, &seat_ids, fares);

        (hold.seats, hold.max_seats) = (seats.into(), self.policy.max_seats);
        let details = hold.details_mut();
        details.repricing_cause = details.repricing_cause.max(repriced);
        details.price_rise = details.price_rise.saturating_add(rise);
        details.fares = fares.restricted_to(&seat_ids);
    }

    /// Returns whether `max_extensions` allows another extension. A visitor's extensions are counted per visit, and a
    /// channel's per hold.
    fn can_extend(&self, hold: &Hold) -> bool {
        let of_channel = self.tickets.list[hold.owner].is_channel.then_some(hold.extension_count.into());
        let used = of_channel.or(self.tickets.visit(hold.owner).map(|visit| visit.extension_count));
        used.is_some_and(|used| used < self.policy.max_extensions)
    }

    /// Returns whether a timer extends the hold instead of expiring it, because a payment is in progress.
    fn is_auto_extended(&self, index: u32) -> bool {
        let hold = &self.holds.list[index];
        !hold.details().payments.is_empty()
            && hold.details().slow_payments.is_none()
            && !self.seats.showing(hold.showing).showing.cancelled
            && self.can_extend(hold)
    }

    fn holds_due(&self, now: Timestamp) -> impl Iterator<Item = u32> {
        self.holds
            .by_deadline
            .iter()
            .take_while(move |(deadline, ..)| *deadline <= now)
            .map(|(.., index)| *index)
    }

    pub(super) fn on_hold_extended(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &HoldExtended,
    ) -> Option<()> {
        let index = self.live_hold(check, event.hold, &event.ticket)?;
        if check.actor_kind == ActorKind::Timer {
            check.expect_field("extension", &event.extension, &ExtensionId::FOR_PAYMENT);
            let due = self.holds_due(check.at).find(|index| self.is_auto_extended(*index));
            check.require(due == Some(index), "a hold whose time ended during a payment");
        } else {
            check.require_actor(&[ActorKind::holder_of(&event.ticket), ActorKind::Merchant]);
        }

        if event.extension != ExtensionId::FOR_PAYMENT {
            self.mark_id_used(check, event.extension.0.as_bytes());
        }

        let hold = &self.holds.list[index];
        let owner = hold.owner;
        check.require(hold.details().slow_payments.is_none(), "a hold without a slow payment");
        check.require(owner == BOX_OFFICE_INDEX || self.can_extend(hold), "room under `max_extensions`");
        check.expect_time("expires_at", event.expires_at, hold.expires_at.plus_s(self.policy.hold_for_s));
        check.expect_time("leave_by", event.leave_by, self.tickets.leave_by(owner, event.expires_at));

        self.holds.set_deadline(index, event.expires_at);
        self.tickets.set_deadline(owner, event.leave_by);
        let hold = &mut self.holds.list[index];
        hold.extension_count = hold.extension_count.saturating_add(1);
        if let Some(visit) = self.tickets.window_places.get_mut(&owner) {
            visit.extension_count += 1;
        }
        Some(())
    }

    pub(super) fn on_hold_released(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &HoldReleased,
    ) -> Option<()> {
        if let Some(index) = self.live_hold(check, event.released.hold, &event.ticket) {
            let holder = ActorKind::holder_of(&event.ticket);
            match self.holds.list[index].details().slow_payments {
                Some(_) => check.require_actor(&[holder, ActorKind::Merchant, ActorKind::Operator]),
                None => check.require_actor(&[holder]),
            }
        }
        self.release_hold(check, &event.released, HoldState::Released)
    }

    pub(super) fn on_holds_expired(&mut self, check: &mut EventCheck<'_>, event: &HoldsExpired) {
        check.require_actor(&[ActorKind::Timer]);
        let due = self.holds_due(check.at).filter(|index| !self.is_auto_extended(*index));
        let due = take_batch(due.map(|index| &self.holds.list[index]), |hold| 1 + hold.seats.len());
        check.require(!due.is_empty(), "a hold whose time is over");
        let listed: Vec<HoldId> = event.holds.iter().map(|expired| expired.released.hold).collect();
        check.expect_field("holds", &listed, &due.iter().map(|hold| hold.id).collect());
        for expired in &event.holds {
            let index = self.live_hold(check, expired.released.hold, &expired.ticket);
            if let Some(until) =
                index.map(|index| self.holds.list[index].expires_at).filter(|until| *until > check.at)
            {
                check.report(ViolationKind::TooEarly {
                    ticket: expired.ticket,
                    time: DeadlineKind::Hold,
                    until,
                });
            }
            self.release_hold(check, &expired.released, HoldState::Expired);
        }
    }

    /// Checks and applies the end of a live hold without a booking.
    pub(super) fn release_hold(
        &mut self,
        check: &mut EventCheck<'_>,
        released: &ReleasedHold,
        state: HoldState,
    ) -> Option<()> {
        self.check_seats_belong_to(check, released.hold, &released.showing, &released.seats);
        let index = self.holds.list.find(released.hold.0.as_bytes());
        let index = index.filter(|index| self.holds.list[*index].state == HoldState::Live)?;
        let hold = &self.holds.list[index];
        let owner = hold.owner;
        let showing = hold.showing;
        let seats = hold.seats.clone();
        check.expect_field("seats", &released.seats, &self.seats.showing(showing).hall.seat_ids(&seats));
        self.vacate_seats(index, &seats, FREE);
        self.record_freed_seats(showing, &seats, owner == BOX_OFFICE_INDEX);
        self.end_hold(index, state);
        Some(())
    }

    pub(super) fn end_hold(&mut self, index: u32, state: HoldState) {
        let hold = &mut self.holds.list[index];
        hold.state = state;
        self.holds.by_deadline.remove(&(hold.expires_at, hold.id, index));
        if let Some(details) = &mut hold.details {
            (details.payments, details.slow_payments, details.was_paying) = (Vec::new(), None, false);
        }
        hold.details.take_if(|details| **details == EMPTY_DETAILS);
        self.update_person_holds(index);
    }
}
