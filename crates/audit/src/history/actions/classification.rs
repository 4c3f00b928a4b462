//! Determines the kinds of action that an event amounts to if an API key caused it.
//!
//! The matches over events and ledger causes are exhaustive, as are the tables in `settings.rs`. A new event, cause or
//! setting therefore does not compile until the report's first page counts it.

use std::collections::{BTreeMap, BTreeSet};

use usher_events::event::{EndedVisit, Event, HallChanged, ShowingChanged, TicketState};
use usher_events::halls::HallFacts;
use usher_events::ids::{SeatId, Ticket};
use usher_events::ledger::{Cause, Entry};
use usher_events::plan::Showing;
use usher_events::prices::Fares;
use usher_halls::HallRecord;

use super::{ActionKind as Kind, Audience, Effect, HallFact, Terms};
use crate::halls::ShowingState;
use crate::history::{EventTime, History};
use crate::settings::Settings;

impl Effect {
    fn on_queue(kind: Kind) -> Self {
        Self { audience: Audience::Queue, ..Self::on_seats(kind, 0) }
    }

    fn on_seats(kind: Kind, seat_count: usize) -> Self {
        Self {
            kind,
            seat_count,
            seats: None,
            audience: Audience::Visitors(Vec::new()),
            terms: None,
            fact: None,
        }
    }
}

impl From<HallFact> for Effect {
    fn from(fact: HallFact) -> Self {
        let effect = match &fact {
            HallFact::OutOfService(it) => Self::on_seats(Kind::Block, it.seats.len()),
            HallFact::InService(it) => Self::on_seats(Kind::Unblock, it.seats.len()),
            HallFact::Prices(_) => Self::on_seats(Kind::Price, 0),
            HallFact::Place(_) | HallFact::Name(_) => Self::on_seats(Kind::Notice, 0),
        };
        Self { fact: Some(Box::new(fact)), ..effect }
    }
}

fn fact_effects(facts: HallFacts) -> impl Iterator<Item = Effect> {
    let HallFacts { places, out_of_service, in_service, standard_prices, names } = facts;
    let facts = places.into_iter().map(HallFact::Place);
    let facts = facts.chain(out_of_service.into_iter().map(HallFact::OutOfService));
    let facts = facts.chain(in_service.into_iter().map(HallFact::InService));
    let facts = facts.chain(standard_prices.into_iter().map(HallFact::Prices));
    facts.chain(names.into_iter().map(HallFact::Name)).map(Effect::from)
}

/// Returns the kinds of the settings that differ.
fn changed_kinds<T: Settings>(before: Option<&T>, after: &T) -> BTreeSet<Kind> {
    before.into_iter().flat_map(|before| before.differences(after)).map(|it| it.setting.kind).collect()
}

/// Counts the seats whose price differs, or all of them if the ticket types do.
fn count_repriced_seats(before: &ShowingState, after: &ShowingState) -> usize {
    let price =
        |shown: &ShowingState, seat| Some(shown.hall.price(shown.hall.find(seat)?, &shown.showing.prices));
    let has_other_types = before.showing.prices.ticket_types != after.showing.prices.ticket_types;
    let seats = after.hall.seats.iter().filter_map(|seat| price(before, seat).zip(price(after, seat)));
    seats.filter(|(old, new)| has_other_types || old != new).count()
}

impl History {
    /// Returns at least one effect, and at most one of each kind or for each stated fact.
    pub(super) fn effects(
        &self,
        when: EventTime,
        event: &Event,
        entries: &[Entry<'_>],
        former: Option<&ShowingState>,
    ) -> Vec<Effect> {
        let on_queue = |kinds: BTreeSet<Kind>| kinds.into_iter().map(Effect::on_queue).collect();
        let effects = match event {
            Event::OpeningScheduled(event) => {
                // The first places and prices are part of the setup.
                let facts =
                    HallFacts { places: Vec::new(), standard_prices: Vec::new(), ..(*event.halls).clone() };
                self.new_halls(Kind::Setup, &event.showings).into_iter().chain(fact_effects(facts)).collect()
            }
            Event::HallFactsStated(event) => fact_effects(event.facts.clone()).collect(),
            Event::OpeningRescheduled(event) => {
                on_queue(changed_kinds(self.schedule_before(when).as_ref(), event))
            }
            Event::PolicyChanged(event) => on_queue(changed_kinds(self.policy_in_force(when), &event.policy)),
            Event::OpeningDrained(_) | Event::OpeningClosed(_) => vec![Effect::on_queue(Kind::Schedule)],
            Event::MessageChanged(_) => vec![Effect::on_queue(Kind::Notice)],
            Event::DrawHeld(_) => vec![Effect::on_queue(Kind::Beacon)],
            Event::OpeningPaused(_) | Event::OpeningResumed(_) => vec![Effect::on_queue(Kind::Pause)],
            Event::GateChanged(gate) => {
                let bypass = (gate.bypass != self.actions.is_bypassed).then_some(Kind::Bypass);
                let pause = (gate.rollover != self.actions.is_rolling_over).then_some(Kind::Pause);
                on_queue(bypass.into_iter().chain(pause).collect())
            }
            Event::SourceRuled(event) => {
                vec![Effect { audience: Audience::Source(event.source), ..Effect::on_queue(Kind::Source) }]
            }
            Event::VisitorsAdmitted(event) => {
                vec![self.on_visitors(Kind::Admission, 0, event.admitted.iter().map(|it| it.ticket))]
            }
            Event::VisitorEntered(event) => vec![self.on_visitors(Kind::Other, 0, [event.ticket])],
            Event::TicketsRemoved(event) => vec![self.on_visits(Kind::Removal, &event.visits)],
            Event::VisitsEnded(event) => {
                // An opening without showings only guards a site, whose gate or shop ends every visit.
                let is_exit = self.halls.showings.is_empty()
                    || event.visits.iter().all(|it| it.state == TicketState::Done && it.released.is_empty());
                vec![self.on_visits(if is_exit { Kind::Other } else { Kind::VisitEnd }, &event.visits)]
            }
            Event::PlanAdded(event) => {
                let is_price_change =
                    HallRecord::decode_price_change(event.name.as_str(), &event.plan).is_some();
                vec![Effect::on_seats(if is_price_change { Kind::Price } else { Kind::Plan }, 0)]
            }
            Event::ShowingAdded(event) => {
                self.new_halls(Kind::NewShowing, std::slice::from_ref(&event.showing))
            }
            Event::ShowingChanged(ShowingChanged { showing, .. })
            | Event::HallChanged(HallChanged { showing, .. }) => {
                former.and_then(|former| self.changed_showing(former, showing)).unwrap_or_default()
            }
            Event::HouseSeatsReleased(event) => {
                let new =
                    former.into_iter().flat_map(|it| event.showing.released.difference(&it.showing.released));
                vec![Effect::on_seats(Kind::Unblock, BTreeSet::from_iter(new.chain(&event.unblocked)).len())]
            }
            // The ledger leaves out withheld seats that stay blocked for good.
            Event::SeatsBlocked(event) => {
                vec![Effect::on_seats(Kind::Block, event.seats.len() + event.kept.len())]
            }
            Event::SeatsUnblocked(_)
            | Event::SeatsHeld(_)
            | Event::HoldSwapped(_)
            | Event::HoldExtended(_)
            | Event::HoldReleased(_)
            | Event::PaymentStarted(_)
            | Event::PaymentEnded(_)
            | Event::BookingConfirmed(_)
            | Event::BookingPaid(_)
            | Event::BookingCancelled(_)
            | Event::BookingMoved(_)
            | Event::CheckedIn(_)
            | Event::CheckInUndone(_)
            | Event::CodeReplaced(_)
            | Event::ExchangeStarted(_)
            | Event::ExchangeUndone(_)
            | Event::RefundDue(_)
            | Event::RefundFailed(_)
            | Event::RefundPaid(_) => entries.iter().flat_map(|entry| self.entry_effects(entry)).collect(),
            // Kept seats pass through a hold in the ledger, but nobody held them.
            Event::BookingExchanged(_) => {
                let of_bookings = entries.iter().filter(|entry| entry.booking.is_some());
                of_bookings.flat_map(|entry| self.entry_effects(entry)).collect()
            }
            // The history applies its parts instead.
            Event::ShowingsChanged(_) => Vec::new(),
            // In a valid log, only visitors, timers and the writer cause these.
            Event::OpeningOpened(_)
            | Event::VisitorJoined(_)
            | Event::TicketMoved(_)
            | Event::VisitorLeft(_)
            | Event::LobbyClosed(_)
            | Event::AdmissionsExpired(_)
            | Event::VisitorsWentAway(_)
            | Event::VisitorsReturned(_)
            | Event::VenueWaitStarted(_)
            | Event::VenueWaitStopped(_)
            | Event::VisitorsCalled(_)
            | Event::CallsEnded(_)
            | Event::VisitorWaitlisted(_)
            | Event::VisitorsRequeued(_)
            | Event::TicketsAbandoned(_)
            | Event::HoldsExpired(_)
            | Event::RefusalsCounted(_)
            | Event::WriterClaimed(_)
            | Event::WriterAlive(_)
            | Event::KeysChanged(_) => Vec::new(),
        };

        if effects.is_empty() { vec![Effect::on_seats(Kind::Other, 0)] } else { effects }
    }

    fn on_visitors(
        &self,
        kind: Kind,
        seat_count: usize,
        tickets: impl IntoIterator<Item = Ticket>,
    ) -> Effect {
        let visitors = tickets.into_iter().filter_map(|ticket| self.find(&ticket)).collect();
        Effect { audience: Audience::Visitors(visitors), ..Effect::on_seats(kind, seat_count) }
    }

    fn on_visits(&self, kind: Kind, visits: &[EndedVisit]) -> Effect {
        let seat_count = visits.iter().flat_map(|visit| &visit.released).map(|hold| hold.seats.len()).sum();
        self.on_visitors(kind, seat_count, visits.iter().map(|visit| visit.ticket))
    }

    /// Returns an effect on the held and booked seats of a showing, and on their visitors.
    fn on_customers(&self, kind: Kind, showing: u32) -> Effect {
        let sales = &self.sales;
        let held =
            sales.holds.iter().filter(|hold| hold.ended.is_none()).map(|hold| (hold, hold.seats().len()));
        let booked =
            sales.bookings.iter().map(|it| (sales.hold_by_index(it.hold), it.booked_seats().count()));
        let taken =
            Vec::from_iter(held.chain(booked).filter(|(hold, seats)| hold.showing == showing && *seats > 0));
        let visitors = BTreeSet::from_iter(taken.iter().filter_map(|(hold, _)| hold.visitor));
        Effect {
            audience: Audience::Visitors(Vec::from_iter(visitors)),
            ..Effect::on_seats(kind, taken.iter().map(|(_, seats)| seats).sum())
        }
    }

    /// Returns an effect on all seats of `showings`, and another on those that their plans keep off sale.
    fn new_halls(&self, kind: Kind, showings: &[Showing]) -> Vec<Effect> {
        let halls = || showings.iter().filter_map(|showing| Some((showing, self.halls.hall(&showing.plan)?)));
        let reserved = halls()
            .map(|(showing, hall)| {
                BTreeSet::from_iter(hall.house_seats(showing).chain(hall.blocked.clone())).len()
            })
            .sum();
        let mut effects = vec![Effect::on_seats(kind, halls().map(|(_, hall)| hall.seats.len()).sum())];
        effects.extend((reserved > 0).then(|| Effect::on_seats(Kind::Reserved, reserved)));
        effects
    }

    fn changed_showing(&self, before: &ShowingState, showing: &Showing) -> Option<Vec<Effect>> {
        let index = self.halls.find(&showing.showing)?;
        let after = self.halls.showing_at(index)?;
        let repriced = count_repriced_seats(before, after);
        let mut kinds = changed_kinds(Some(&before.showing), showing);
        // Another plan can bring other prices.
        kinds.extend((repriced > 0).then_some(Kind::Price));
        let effects = kinds.into_iter().flat_map(|kind| match kind {
            Kind::Price => vec![Effect::on_seats(kind, repriced)],
            Kind::Plan => self.new_halls(kind, std::slice::from_ref(showing)),
            Kind::ShowingCancellation if !showing.cancelled => {
                vec![Effect::on_seats(Kind::Reinstatement, after.hall.seats.len())]
            }
            _ => vec![self.on_customers(kind, index)],
        });
        Some(effects.collect())
    }

    fn entry_effects(&self, entry: &Entry<'_>) -> Vec<Effect> {
        let kinds = match entry.cause {
            Cause::Blocked(_) | Cause::MovedFrom { blocked: Some(_) } => vec![Kind::Block],
            Cause::Unblocked => vec![Kind::Unblock],
            Cause::Held | Cause::Swapped => vec![Kind::Hold],
            Cause::Extended => vec![Kind::Extension],
            // Only a slow payment moves the hold's deadline.
            Cause::PaymentStarted if entry.deadline.is_some() => vec![Kind::Extension],
            Cause::PaymentEnded if entry.deadline.is_some() => vec![Kind::Release],
            Cause::SwappedOut if entry.seats.is_empty() => Vec::new(),
            Cause::SwappedOut | Cause::Released | Cause::Expired => vec![Kind::Release],
            Cause::Booked { late } => {
                let sale = match entry.ticket {
                    _ if entry.is_house() => Kind::StaffSale,
                    Some(ticket) if ticket.is_channel() => Kind::ChannelSale,
                    _ => Kind::Payment,
                };
                // Within an opening, the end of the old booking counts as the exchange.
                let exchange =
                    entry.exchange.filter(|old| self.is_in_other_opening(old)).map(|_| Kind::Exchange);
                [sale].into_iter().chain(late.then_some(Kind::LatePayment)).chain(exchange).collect()
            }
            Cause::Unbooked(_) => vec![Kind::UnbookedPayment],
            Cause::Paid(_) => vec![Kind::Payment],
            Cause::MovedFrom { blocked: None } => Vec::new(),
            Cause::MovedTo => vec![Kind::Move],
            Cause::Cancelled if entry.exchange.is_some() => vec![Kind::Exchange],
            Cause::Cancelled => vec![Kind::Cancellation],
            Cause::CheckedIn(_) if self.owes_money(entry) => vec![Kind::UnpaidEntry],
            Cause::CheckInUndone(_) | Cause::CodeReplaced => vec![Kind::DoorCorrection],
            Cause::PaymentStarted
            | Cause::PaymentEnded
            | Cause::Refunded
            | Cause::RefundFailed { .. }
            | Cause::CheckedIn(_)
            | Cause::ExchangeStarted(_)
            | Cause::ExchangeUndone => {
                vec![Kind::Other]
            }
        };

        let seats = self.entry_seats(entry);
        let seat_count = seats.as_ref().map_or(0, |(_, seats)| seats.len());
        let terms = |kind| match entry.deadline {
            Some(at) if kind == Kind::Extension => Some(Terms::Deadline(at)),
            _ => entry.is_taken_over.then_some(Terms::TakenOver),
        };
        let mut effects = Vec::from_iter(kinds.into_iter().map(|kind| Effect {
            seats: seats.clone(),
            terms: terms(kind).map(Box::new),
            ..self.on_visitors(kind, seat_count, entry.ticket)
        }));

        if matches!(entry.cause, Cause::Booked { .. }) {
            effects.extend(self.price_effects(entry).unwrap_or_default());
        }
        effects
    }

    /// Returns the seats that an entry lists, or else those of its hold or booking.
    fn entry_seats(&self, entry: &Entry<'_>) -> Option<(u32, Vec<SeatId>)> {
        if let Some(showing) = entry.showing.filter(|_| !entry.seats.is_empty()) {
            return Some((self.halls.find(showing)?, entry.seats.to_vec()));
        }
        let (showing, seats) = match entry.hold {
            Some(hold) => self.sales.hold(&hold).map(|hold| (hold.showing, hold.seats().to_vec()))?,
            // A refund is for seats that the booking no longer has.
            None if entry.refund.is_some() => return None,
            None => {
                let booking = self.sales.booking(&entry.booking?)?;
                (self.sales.hold_by_index(booking.hold).showing, booking.booked_seats().collect())
            }
        };
        Some((showing, self.halls.seat_ids(showing, &seats).into_iter().cloned().collect()))
    }

    /// Compares a confirmation with its hold seat by seat, because each seat can be refunded on its own.
    fn price_effects(&self, confirmed: &Entry<'_>) -> Option<Vec<Effect>> {
        let index = self.halls.find(confirmed.showing?)?;
        let ShowingState { showing, hall } = self.halls.showing_at(index)?;
        let total = |fares: &Fares, seats: &[SeatId]| fares.total(seats, |seat| hall.plan_price(seat));
        let standard = Fares::default();
        let held = self.quoted_fares.of(confirmed.hold?).unwrap_or(&standard);
        let in_exchange = self.quote_exchange(confirmed, held);
        let quoted = in_exchange.as_ref().unwrap_or(held);
        let has_key_chosen = confirmed.ticket?.is_reserved();

        let mut seats_by_kind = BTreeMap::<_, Vec<SeatId>>::new();
        for seat in confirmed.seats.chunks(1) {
            let amount = |fares: &Fares| total(fares, seat).map(|it| it.amount);
            if let Some((paid, price)) = amount(confirmed.fares).zip(amount(quoted))
                && paid != price
            {
                let kind = if paid < price { Kind::Discount } else { Kind::Surcharge };
                seats_by_kind.entry(kind).or_default().extend_from_slice(seat);
            }

            let cost = |fares: &Fares| hall.cost(seat, fares, &showing.prices);
            if has_key_chosen && cost(quoted) < cost(&standard) {
                seats_by_kind.entry(Kind::TicketType).or_default().extend_from_slice(seat);
            }
        }

        let effects = seats_by_kind.into_iter().map(|(kind, seats)| {
            let amounts = total(confirmed.fares, &seats).zip(total(quoted, &seats));
            let terms = amounts
                .filter(|_| kind != Kind::TicketType)
                .map(|(paid, price)| Box::new(Terms::Paid { paid, price }));
            let effect = self.on_visitors(kind, seats.len(), confirmed.ticket);
            Effect { seats: Some((index, seats)), terms, ..effect }
        });
        Some(effects.collect())
    }

    fn owes_money(&self, entry: &Entry<'_>) -> bool {
        let unpaid =
            entry.booking.and_then(|id| self.sales.booking(&id)).filter(|it| self.sales.is_unpaid(it));
        let mut seats = unpaid.into_iter().flat_map(|booking| self.paid_per_seat(booking));
        seats.any(|(_, price)| price.is_some_and(|price| price.amount > 0))
    }
}
