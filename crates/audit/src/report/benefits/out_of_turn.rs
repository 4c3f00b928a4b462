//! Finds seats and admissions that were obtained out of turn.

use std::cell::OnceCell;
use std::collections::HashSet;

use usher_events::event::{BookingMoved, Event, OpeningRescheduled, SourceRule};
use usher_events::ids::ActorHeader;
use usher_events::policy::Join;
use usher_events::{queue_events, sale_events, setup_events, writer_events};
use usher_log::record::Offset;

use super::sale_index::SaleIndex;
use super::{BenefitCase, BenefitKind, Case, find_seats, name_if_few};
use crate::history::{Booking, EventTime, OpeningEvent, SeatCounts, TransitionCause};
use crate::report::MAX_NAMED_ITEMS;

/// Every visitor waits for a moment between joining and being admitted. That is not a queue.
const MOMENT_MS: i64 = 1_000;
/// An opening time that is brought forward with less notice than this is known only to those who were told.
const SHORT_NOTICE_MS: i64 = 3_600_000;

struct Search<'s, 'a> {
    sale: &'s SaleIndex<'a>,
    seat_counts: OnceCell<Vec<SeatCounts>>,
    /// The sorted offsets at which visitors' holds began, and at which they ended.
    hold_bounds: OnceCell<[Vec<Offset>; 2]>,
}

/// `handed_over` has the offsets at which seats were taken that had been freed for their buyer. A move into such seats is
/// a case.
pub(super) fn cases(sale: &SaleIndex<'_>, handed_over: &HashSet<Offset>) -> Vec<Case> {
    let history = sale.history;
    let search = Search { sale, seat_counts: OnceCell::new(), hold_bounds: OnceCell::new() };
    let mut cases = Vec::from_iter(history.sales.bookings.iter().filter_map(|it| search.staff_booking(it)));

    let mut is_bypassed = false;
    let mut is_rolling_over = false;
    for act in sale.staff_events() {
        let facts = BenefitCase::for_event(history, act.when, &act.actor);
        match &*act.event {
            Event::BookingMoved(event) => cases.extend(search.moved(act, event, handed_over)),
            Event::OpeningRescheduled(event) => cases.extend(search.early_opening(act, event)),
            // The removed visitors gained nothing, so they are counted but not named.
            Event::TicketsRemoved(event) => {
                let facts = BenefitCase { tickets: event.visits.len(), ..facts };
                cases.push(Case::new(BenefitKind::Removal, facts));
            }
            Event::VisitsEnded(event) => {
                cases.extend(search.had_queue(act.when).then(|| {
                    let facts = BenefitCase { tickets: event.visits.len(), ..facts.with_event(act) };
                    Case::new(BenefitKind::SeatAccess, facts)
                }));
            }
            // During a rollover, the gate admits everybody manually.
            Event::VisitorsAdmitted(_) if is_rolling_over && history.halls.showings.is_empty() => {}
            Event::VisitorsAdmitted(event) => {
                let visitors = event.admitted.iter().filter_map(|one| history.find(&one.ticket));
                let facts = facts.with_visitors(history, visitors);
                cases.push(Case::new(BenefitKind::Admission, facts));
            }
            Event::SourceRuled(event) if event.rule == SourceRule::Exempt => {
                let facts = BenefitCase { source: Some(event.source), ..facts };
                cases.push(Case::new(BenefitKind::Exemption, facts));
            }
            Event::GateChanged(gate) => {
                if gate.bypass && !is_bypassed {
                    cases.push(Case::new(BenefitKind::QueueAccess, facts.with_event(act)));
                }
                (is_bypassed, is_rolling_over) = (gate.bypass, gate.rollover);
            }
            setup_events!() | queue_events!() | sale_events!() | writer_events!() => {}
        }
    }

    cases
}

impl Search<'_, '_> {
    fn staff_booking(&self, booking: &Booking) -> Option<Case> {
        let history = self.sale.history;
        let hold = Some(history.sales.hold_by_index(booking.hold)).filter(|hold| hold.is_house())?;
        // House seats are set aside for staff to sell, so no visitor was ahead.
        let mut public = hold
            .spans
            .iter()
            .filter(|span| self.count_house_seats(hold.showing, &span.seats, span.from) < span.seats.len());
        if !public.any(|span| self.were_visitors_ahead(span.from)) {
            return None;
        }

        // Attribute the booking to whoever created the hold, because the shop may confirm a hold that an
        // operator made.
        let actor = history.act_at(hold.created_at().offset).map_or(&booking.actor, |act| &act.actor);
        let mut facts = BenefitCase::new(booking.when, actor).with_booking(history, booking);
        facts.reason = facts.reason.or_else(|| ActorHeader::parse(&booking.actor).reason.map(Into::into));
        Some(Case::new(BenefitKind::StaffBooking, facts))
    }

    fn moved(&self, act: &OpeningEvent, event: &BookingMoved, handed_over: &HashSet<Offset>) -> Option<Case> {
        let history = self.sale.history;
        let (showing, seats) = find_seats(history, &event.showing, &event.taken)?;
        let is_exclusive =
            handed_over.contains(&act.when.offset) || self.count_house_seats(showing, &seats, act.when) > 0;
        // A move that blocks the former seats only replaces unusable ones.
        let is_out_of_turn = is_exclusive || event.blocked.is_none() && self.were_visitors_ahead(act.when);
        if !is_out_of_turn {
            return None;
        }

        let facts = BenefitCase {
            former_seats: event.left.iter().take(MAX_NAMED_ITEMS).cloned().collect(),
            booked: true,
            channel: event.ticket.channel(),
            ..BenefitCase::new(act.when, &act.actor)
        };
        let facts =
            facts.with_seats(history, showing, &seats).with_visitors(history, history.find(&event.ticket));
        Some(Case::new(BenefitKind::Move, facts))
    }

    /// Finds the visitors who booked before the announced opening time, which staff brought forward at short notice.
    fn early_opening(&self, act: &OpeningEvent, after: &OpeningRescheduled) -> Vec<Case> {
        let history = self.sale.history;
        let announced = history.schedule_before(act.when).map_or(after.opens_at, |before| before.opens_at);
        if announced <= after.opens_at || after.opens_at.ms_since(act.when.at) >= SHORT_NOTICE_MS {
            return Vec::new();
        }
        let early = history.sales.bookings.iter().filter(|booking| {
            let hold = history.sales.hold_by_index(booking.hold);
            hold.visitor.is_some() && hold.created_at().at < announced
        });
        let case = |booking| {
            let facts = BenefitCase::new(act.when, &act.actor).with_event(act).with_booking(history, booking);
            Case::new(BenefitKind::QueueAccess, facts)
        };
        name_if_few(early.map(case).collect())
    }

    fn count_house_seats(&self, showing: u32, seats: &[u32], when: EventTime) -> usize {
        let found = self.sale.history.halls.showing_at(showing).zip(self.sale.showing(showing, when.offset));
        found.map_or(0, |(shown, version)| {
            shown.hall.house_seats(version).filter(|seat| seats.contains(seat)).count()
        })
    }

    /// Returns whether visitors came first when staff took seats at `when`. A sales channel would then have been
    /// refused, except that a pause without a queue keeps nobody out.
    fn were_visitors_ahead(&self, when: EventTime) -> bool {
        if when.offset < self.sale.opening {
            return true;
        }
        if when.at >= self.sale.history.closes_at() {
            return false;
        }

        let Some(policy) = self.sale.policy(when.offset) else { return false };
        let is_presale = policy.join == Join::Claim && !policy.phases.is_empty();
        is_presale || self.had_queue(when) || self.leaves_too_few_seats(when)
    }

    /// Returns whether there was a queue just before `when`.
    fn had_queue(&self, when: EventTime) -> bool {
        let counts = self.sale.queue(when.offset.saturating_sub(1));
        if counts.waiting == 0 {
            return false;
        }

        let Some(policy) = self.sale.policy(when.offset) else { return false };
        let is_full = i64::from(counts.active) >= i64::from(policy.capacity);
        let steps = self.sale.steps_after(when);
        let mut soon = steps.iter().take_while(|step| step.when.at.ms_since(when.at) < MOMENT_MS);
        let was_emptied = soon.any(|step| {
            let joined = self.sale.history.visitors[step.visitor as usize].joined;
            step.how == TransitionCause::Admitted
                && when.at.ms_since(joined.at) < MOMENT_MS
                && self.sale.queue(step.when.offset).waiting == 0
        });
        is_full || !was_emptied
    }

    /// Returns whether fewer seats were free after `when` than there were admitted visitors without a hold.
    fn leaves_too_few_seats(&self, when: EventTime) -> bool {
        let history = self.sale.history;
        let series = self.seat_counts.get_or_init(|| history.seat_counts(None));
        let seats = series[..series.partition_point(|counts| counts.when.offset <= when.offset)].last();
        let bounds = self.hold_bounds.get_or_init(|| {
            let holds = || history.sales.holds.iter().filter(|hold| hold.visitor.is_some());
            let mut ends = Vec::from_iter(holds().filter_map(|hold| Some(hold.ended?.0.offset)));
            ends.sort_unstable();
            [holds().map(|hold| hold.created_at().offset).collect(), ends]
        });
        let [began, ended] = bounds.each_ref().map(|all| all.partition_point(|at| *at <= when.offset) as i64);
        let choosing = i64::from(self.sale.queue(when.offset).active) - (began - ended);
        seats.is_some_and(|seats| seats.for_sale - seats.held - seats.sold < choosing)
    }
}
