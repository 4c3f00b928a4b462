//! Decides whether a history could have happened: derives the commands that could have led to each event, runs
//! them on the real aggregate, and compares the result. It knows no rule of the sale, only which callers the HTTP
//! API accepts for a command.

mod callers;
pub(crate) mod exchanges;
mod showings;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde_json::{Value, json};
use usher_events::draw::merkle_root;
use usher_events::event::{BookingCancelled, Event, PolicyChanged};
use usher_events::ids::{
    Actor, BookingId, CommandId, Hash, HoldId, OpeningId, PaymentReference, SeatId, ShowingId, Ticket,
};
use usher_events::metadata::{Metadata, PaymentMethod};
use usher_events::plan::{Money, Showing};
use usher_events::policy::Policy;
use usher_events::prices::Fares;
use usher_events::reference::BookingReference;
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;
use usher_opening::{
    Arrival, Command, CommandResult, Decision, EventEnvelope, Joiner, Opening, Pseudonyms, Refusal, Request,
    Schedule, SeatRule,
};
use uuid::Uuid;

pub(crate) use self::callers::may_send;
use crate::history::HistoryStep;
use crate::venue;

#[derive(Debug, Clone, Default)]
pub(crate) struct Oracle {
    pub(crate) opening: Opening,
    /// Number of events that were possible only with the rule `no_single_seat` switched off.
    pub(crate) single_seat_exceptions: usize,
    /// The most recent seats of each hold, used to derive the commands behind an event.
    pub(crate) seats_by_hold: BTreeMap<HoldId, Vec<SeatId>>,
    pub(crate) showings: BTreeMap<ShowingId, Showing>,
    /// The bookings of other openings that one in this opening has replaced.
    replaced_bookings: BTreeSet<(OpeningId, BookingId)>,
    event_count: u128,
    last_event_at: Timestamp,
    taken_over_at: Timestamp,
}

/// What the writer passes in with a command, and the aggregate copies into an event.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct WriterInputs {
    pub(crate) random: u64,
    pub(crate) method: Option<PaymentMethod>,
}

impl WriterInputs {
    fn behind(event: &Event) -> Self {
        let (reference, method) = match event {
            Event::BookingConfirmed(event) => (event.reference.as_ref(), None),
            Event::BookingExchanged(event) => (event.new.reference.as_ref(), None),
            Event::CodeReplaced(event) => (Some(&event.reference), None),
            Event::ExchangeStarted(event) => (None, event.order.method),
            _ => (None, None),
        };
        Self { random: reference.map_or(0, |reference| number_of(reference)), method }
    }
}

/// The number that a well-formed reference is made from: its first six letters are digits to the base 23.
fn number_of(reference: &str) -> u64 {
    let letters = |text: &str| text.replace('-', "").into_bytes();
    let digit =
        |letter| (0..23).find(|it| letters(&BookingReference::from_number(*it).to_string())[5] == letter);
    letters(reference).into_iter().take(6).filter_map(digit).fold(0, |number, digit| number * 23 + digit)
}

impl Oracle {
    /// Builds a request, with the command's client-chosen id if it has one, and otherwise a new id.
    fn build_request(&self, actor: &Actor, command: &Command, now: Timestamp) -> Request {
        let digest = Hash(std::array::from_fn(|at| self.event_count.to_le_bytes()[at % 16]));
        let id = command.own_id(&digest).unwrap_or(CommandId(Uuid::from_u128(self.event_count)));
        Request::new(id, digest, actor.clone(), now, command.clone())
    }

    pub(crate) fn decide(
        &self,
        actor: &Actor,
        command: &Command,
        now: Timestamp,
        WriterInputs { random, method }: WriterInputs,
    ) -> Result<Option<Event>, Refusal> {
        let stated = Metadata { method, ..Metadata::default() };
        let request = Request { random, stated, ..self.build_request(actor, command, now) };
        Ok(match self.opening.decide(&request)? {
            Decision::Accepted(event) => Some(event),
            Decision::Repeated | Decision::Already => None,
        })
    }

    pub(crate) fn apply(&mut self, actor: &Actor, command: &Command, event: &Arc<Event>) {
        let Request { id: command_id, digest, .. } = self.build_request(actor, command, event.at());
        self.opening
            .fold(&EventEnvelope::new(command_id, digest, Arc::clone(event), &actor.header()))
            .unwrap();
        (self.event_count, self.last_event_at) = (self.event_count + 1, event.at());
        match &**event {
            Event::SeatsHeld(event) => drop(self.seats_by_hold.insert(event.hold, event.seats.clone())),
            Event::HoldSwapped(event) => drop(self.seats_by_hold.insert(event.hold, event.seats.clone())),
            Event::BookingExchanged(event) => {
                drop(self.seats_by_hold.insert(event.new.hold, event.new.seats.clone()))
            }
            Event::BookingConfirmed(event) => self
                .replaced_bookings
                .extend(event.exchanged_from.iter().map(|old| (old.opening.clone(), old.booking))),
            _ => {}
        }
        self.showings.extend(showings_in(event).iter().map(|it| (it.showing.clone(), it.clone())));
    }

    /// Returns whether some command of the step's actor leads to exactly its event, and applies the event if
    /// so.
    pub(crate) fn try_reproduce_step(&mut self, step: &HistoryStep) -> bool {
        let now = step.event.at();
        if step.is_takeover() {
            self.taken_over_at = self.taken_over_at.max(now);
            self.opening.apply_takeover(self.taken_over_at);
            return true;
        }
        // The writer's clock never goes back within an opening.
        let Some(actor) = self.parse_actor(step).filter(|_| now >= self.last_event_at) else { return false };
        let inputs = WriterInputs::behind(&step.event);
        for command in self.candidate_commands(&step.event).iter().filter(|command| may_send(&actor, command))
        {
            let mut decided = self.decide(&actor, command, now, inputs);
            let leaves_single =
                matches!(decided, Err(Refusal::PlaceRule { rule: SeatRule::NoSingleSeat, .. }));
            if leaves_single {
                let (mut relaxed, policy) = (self.clone(), self.opening.policy().clone());
                let policy = Policy { no_single_seat: false, ..policy };
                let change = PolicyChanged { at: now, policy, changed: Vec::new() };
                relaxed.apply(&actor, &Command::Pause, &Arc::new(change.into()));
                decided = relaxed.decide(&actor, command, now, inputs);
            }
            if decided.is_ok_and(|event| event.is_some_and(|event| is_same_event(event, &step.event))) {
                self.single_seat_exceptions += usize::from(leaves_single);
                self.apply(&actor, command, &step.event);
                return true;
            }
        }
        false
    }

    fn parse_actor(&self, step: &HistoryStep) -> Option<Actor> {
        match step.actor.split_once(':')? {
            ("operator", name) => Some(Actor::Operator(name.into())),
            ("merchant", name) => Some(Actor::Merchant(name.into())),
            ("channel", name) => Ticket::for_channel(name).map(Actor::Channel),
            ("timer", _) => Some(Actor::Timer("any")),
            _ => {
                let mut tickets = Vec::new();
                step.event.tickets(|ticket| tickets.push(*ticket));
                let tickets =
                    tickets.into_iter().chain(self.opening.queue().all_statuses().map(|it| it.ticket));
                tickets.map(Actor::Visitor).find(|visitor| visitor.header() == step.actor)
            }
        }
    }

    pub(crate) fn booking_reference(&self, booking: BookingId) -> Option<String> {
        let CommandResult::Booking { reference, .. } =
            self.opening.resource(&Command::ReplaceCode { booking })
        else {
            return None;
        };
        reference
    }

    /// The commands that could have led to an event.
    fn candidate_commands(&self, event: &Event) -> Vec<Command> {
        use Command as C;
        let queue = self.opening.queue();
        let indexes =
            |tickets: Vec<Ticket>| tickets.iter().filter_map(|ticket| queue.index_of(ticket)).collect();
        let join = |ticket, subject: Option<Hash>, source| {
            let pseudonyms = Some(Pseudonyms { subject, source });
            let groups = subject.map(|_| self.opening.policy().groups.clone());
            vec![C::Join { ticket, joiner: Joiner { groups, pseudonyms } }]
        };
        match event.clone() {
            Event::OpeningScheduled(e) => vec![C::Schedule(Box::new(Schedule {
                title: e.title,
                titles: e.titles,
                poster: e.poster,
                opens_at: e.opens_at,
                drains_at: e.drains_at,
                closes_at: e.closes_at,
                policy: e.policy,
                beacon: e.beacon,
                plans: e.plans,
                showings: e.showings,
                start_offsets_s: Default::default(),
                seed_commitment: e.seed_commitment,
                draw_key_id: e.draw_key_id,
                halls: e.halls,
                rehearsal: e.rehearsal,
            }))],
            Event::OpeningRescheduled(e) => vec![C::Reschedule {
                title: Some(e.title),
                titles: Some(e.titles),
                poster: Some(e.poster),
                opens_at: Some(e.opens_at),
                drains_at: Some(e.drains_at),
                closes_at: Some(e.closes_at),
            }],
            Event::PlanAdded(e) => vec![C::AddPlan { name: e.name, plan: Box::new(e.plan) }],
            Event::ShowingAdded(e) => vec![C::AddShowing { showing: e.showing, start_offset_s: 0 }],
            Event::ShowingChanged(e) => vec![showings::change_command(e.showing)],
            Event::HallChanged(e) => {
                vec![
                    showings::change_command(e.showing.clone()),
                    C::AddShowing { showing: e.showing, start_offset_s: 0 },
                ]
            }
            Event::ShowingsChanged(e) => showings::batch_commands(&e),
            Event::HallFactsStated(e) => self
                .inherit_commands(&e.facts)
                .chain([C::StateHallFacts { facts: Box::new(e.facts) }])
                .collect(),
            Event::HouseSeatsReleased(e) => {
                let before =
                    self.showings.get(&e.showing.showing).map(|it| it.released.clone()).unwrap_or_default();
                let more = e.showing.released.difference(&before).filter(|seat| !e.unblocked.contains(seat));
                let seats = e.unblocked.iter().chain(more).cloned().collect();
                vec![C::UnblockSeats { showing: e.showing.showing.clone(), seats }]
            }
            Event::SeatsBlocked(e) => match e.until {
                Some(until) => self.withhold_command(e.at, until).into_iter().collect(),
                None => vec![
                    C::BlockSeats { showing: e.showing, seats: [e.seats, e.kept].concat(), reason: e.reason },
                    C::ServiceSeats { step: 0 },
                ],
            },
            Event::SeatsUnblocked(e) => {
                vec![
                    C::UnblockSeats { showing: e.showing, seats: e.seats },
                    C::OpenSeats,
                    C::ServiceSeats { step: 0 },
                ]
            }
            Event::PolicyChanged(e) => {
                let mut patch = json!(e.policy);
                // Null would give these rules the API's defaults, instead of those of a stored policy.
                patch["sold_until_s"] = e.policy.sold_until_s.into();
                patch["only_while_seats_last"] = e.policy.only_while_seats_last.into();
                for field in json!(self.opening.policy()).as_object().unwrap().keys() {
                    patch.as_object_mut().unwrap().entry(field).or_insert(Value::Null);
                }
                vec![C::ChangePolicy { patch }, C::StartPhase]
            }
            Event::MessageChanged(e) => vec![C::SetMessage { message: e.message }],
            Event::GateChanged(e) => {
                vec![C::ChangeGate { bypass: Some(e.bypass), rollover: Some(e.rollover) }]
            }
            Event::OpeningOpened(_) => vec![C::Open],
            Event::OpeningPaused(_) => vec![C::Pause],
            Event::OpeningResumed(_) => vec![C::Resume],
            Event::OpeningDrained(_) => vec![C::Drain, C::DrainOnTime],
            Event::OpeningClosed(_) => vec![C::Close, C::CloseOnTime],
            Event::RefusalsCounted(e) => {
                vec![C::CountRefusals { since: e.since, by_reason: e.by_reason, by_seat: e.by_seat }]
            }
            Event::VisitorJoined(e) => join(e.ticket, e.subject, e.source),
            Event::TicketMoved(e) => join(e.to, Some(e.subject), None),
            Event::VisitorLeft(e) => vec![C::Leave { ticket: e.ticket }],
            Event::LobbyClosed(e) => {
                let mut cohort: Vec<_> =
                    queue.all_statuses().filter(|it| !it.state.is_final()).map(|it| it.ticket).collect();
                cohort.sort_unstable();
                vec![C::CloseLobby { cohort_root: merkle_root(&cohort), count: e.count }]
            }
            Event::DrawHeld(e) => {
                self.opening.draw_job(e.beacon).map(|job| job.run(Some(e.seed))).into_iter().collect()
            }
            Event::VisitorsAdmitted(e) => {
                let count = u32::try_from(e.admitted.len()).unwrap();
                vec![e.admission.map_or(C::AdmitNext, |admission| C::AdmitByHand { admission, count })]
            }
            Event::AdmissionsExpired(_) => vec![C::ExpireAdmissions],
            Event::VisitorsWentAway(e) => vec![C::GoAway { indexes: indexes(e.tickets) }],
            Event::VisitorsReturned(e) => vec![C::Return { indexes: indexes(e.tickets) }],
            Event::VisitorEntered(e) => vec![C::Enter { ticket: e.ticket }],
            Event::VisitsEnded(e) => e
                .visits
                .iter()
                .map(|visit| C::LeaveWindow { ticket: visit.ticket })
                .chain([C::EndVisits])
                .collect(),
            Event::VisitorWaitlisted(e) => vec![C::JoinWaitlist { ticket: e.ticket }],
            Event::VisitorsRequeued(e) => e
                .tickets()
                .flat_map(|&ticket| [C::Decline { ticket }, C::JoinWaitlist { ticket }])
                .chain([C::Requeue])
                .collect(),
            Event::VenueWaitStarted(e) => {
                vec![C::WaitForVenue { ticket: e.ticket, venue: e.venue, party: e.party }]
            }
            Event::VenueWaitStopped(e) => vec![C::StopWaiting { ticket: e.ticket }],
            Event::VisitorsCalled(_) => vec![C::CallVisitors],
            Event::CallsEnded(e) => {
                let declines = e.calls.iter().map(|call| C::Decline { ticket: call.ticket });
                declines.chain([C::WithdrawCalls, C::ReportCalls]).collect()
            }
            Event::TicketsAbandoned(e) => vec![C::EndAbandoned { source: e.source }],
            Event::TicketsRemoved(e) => match e.source {
                Some(source) => [false, true]
                    .map(|signed_in| C::RemoveSource { source, signed_in, reason: e.reason.clone() })
                    .into(),
                None => e
                    .visits
                    .iter()
                    .map(|it| C::Remove { ticket: it.ticket, reason: e.reason.clone() })
                    .collect(),
            },
            Event::SourceRuled(e) => vec![C::RuleSource { source: e.source, rule: e.rule }],
            Event::SeatsHeld(e) => {
                let (hold, ticket, ticket_types) = (e.hold, e.ticket, ticket_types_of(&e.fares, &e.seats));
                vec![C::Hold {
                    hold,
                    ticket,
                    showing: e.showing,
                    seats: e.seats,
                    wheelchair: true,
                    ticket_types,
                }]
            }
            Event::HoldSwapped(e) => {
                let ticket_types = ticket_types_of(&e.fares, &e.seats);
                vec![C::Swap {
                    hold: e.hold,
                    ticket: e.ticket,
                    seats: e.seats,
                    wheelchair: true,
                    ticket_types,
                }]
            }
            Event::HoldExtended(e) => vec![
                C::Extend { hold: e.hold, ticket: e.ticket, extension: e.extension },
                C::ExtendForPayment { hold: e.hold },
            ],
            Event::PaymentStarted(e) => {
                // Also try a very early `pay_by`, because one before the hold's deadline leaves that deadline
                // unchanged.
                let candidates = [e.pay_by, Some(Timestamp(e.at.0 + 1))];
                candidates.map(|pay_by| C::StartPayment { hold: e.hold, payment: e.payment, pay_by }).into()
            }
            Event::PaymentEnded(e) => vec![C::EndPayment { hold: e.hold, payment: e.payment }],
            Event::HoldReleased(e) => {
                [e.ticket, Ticket::HOUSE].map(|ticket| C::Release { hold: e.released.hold, ticket }).into()
            }
            Event::HoldsExpired(_) => vec![C::ExpireHolds],
            Event::BookingConfirmed(e) => match &e.exchanged_from {
                Some(old) => self.book_command(&e, old).into_iter().collect(),
                None => self.confirm_commands(e.booking, e.hold, &e.payment_reference, None, &e.fares),
            },
            Event::RefundDue(e) => {
                self.confirm_commands(e.booking, e.hold, &e.payment_reference, e.seats, &e.fares)
            }
            Event::BookingPaid(e) => vec![C::RecordPayment { booking: e.booking, amount: e.amount }],
            Event::BookingExchanged(e) => exchanges::exchange_commands(&e),
            Event::ExchangeStarted(e) => exchanges::start_command(&e).into_iter().collect(),
            Event::ExchangeUndone(e) => {
                vec![C::EndExchange { booking: e.booking, new_booking: e.new.booking, is_made: false }]
            }
            Event::BookingCancelled(BookingCancelled { booking, exchanged_for: Some(new), .. }) => {
                vec![C::EndExchange { booking, new_booking: new.booking, is_made: true }]
            }
            Event::BookingCancelled(e) => {
                let cancel = |seat| match e.blocked.clone() {
                    Some(reason) => C::CancelAndBlock { booking: e.booking, seat, reason },
                    None => C::Cancel { booking: e.booking, seat, as_visitor: false },
                };
                vec![cancel(None), cancel(e.freed.first().cloned()), C::CallOff { booking: e.booking }]
            }
            Event::BookingMoved(e) => vec![C::Move {
                booking: e.booking,
                seats: e.seats,
                block: e.blocked,
                block_seats: e.blocked_seats,
            }],
            Event::CheckedIn(e) => {
                // An offline door scanner may name a seat from before a move, so try every seat.
                let candidates =
                    [e.seats].into_iter().chain((0..venue::MAX_SEAT_COUNT).map(|at| vec![venue::seat(at)]));
                let arrival = |seats| {
                    let (reference, door) = (self.booking_reference(e.booking)?, e.door.clone());
                    Some(Arrival {
                        reference,
                        showing: None,
                        door,
                        seats,
                        entered_at: Some(e.entered_at),
                        refuses_unpaid: false,
                    })
                };
                candidates
                    .filter_map(arrival)
                    .map(|arrival| C::CheckIn { check_in: e.check_in, arrival })
                    .collect()
            }
            Event::CheckInUndone(e) => vec![C::UndoCheckIn { check_in: e.check_in }],
            Event::CodeReplaced(e) => vec![C::ReplaceCode { booking: e.booking }],
            Event::RefundPaid(e) => vec![C::PayBack { refund: e.refund, take_over: e.taken_over }],
            Event::RefundFailed(e) => vec![C::FailRefund { refund: e.refund }],
            Event::WriterClaimed(_) | Event::WriterAlive(_) | Event::KeysChanged(_) => Vec::new(),
        }
    }

    /// Finds by bisection the `WithholdSeats` command whose random value withholds seats until `until`.
    fn withhold_command(&self, now: Timestamp, until: Timestamp) -> Option<Command> {
        let (mut low, mut high) = (0, u32::MAX);
        while low < high {
            let random = low.midpoint(high);
            let decided = self.decide(
                &Actor::Timer("any"),
                &Command::WithholdSeats { random },
                now,
                WriterInputs::default(),
            );
            let Ok(Some(Event::SeatsBlocked(blocked))) = decided else { return None };
            (low, high) = if blocked.until < Some(until) { (random + 1, high) } else { (low, random) };
        }
        Some(Command::WithholdSeats { random: low })
    }

    /// Returns the possible `Confirm` commands for a payment: with or without seats, and with or without
    /// amounts.
    fn confirm_commands(
        &self,
        booking: BookingId,
        hold: HoldId,
        payment: &PaymentReference,
        seats: Option<Vec<SeatId>>,
        fares: &Fares,
    ) -> Vec<Command> {
        let seats = seats.or_else(|| self.seats_by_hold.get(&hold).cloned());
        let ways = [(None, BTreeMap::new()), (seats.clone(), BTreeMap::new()), (seats, amounts_of(fares))];
        ways.map(|(seats, paid)| Command::Confirm {
            booking,
            hold,
            payment_reference: payment.clone(),
            seats,
            paid,
        })
        .into()
    }
}

/// Compares two events, ignoring the order of a policy's changed fields and of showings, which follows the request.
fn is_same_event(decided: Event, recorded: &Event) -> bool {
    let sorted = |mut change: PolicyChanged| {
        change.changed.sort_unstable();
        change
    };
    match (decided, recorded) {
        (Event::PolicyChanged(one), Event::PolicyChanged(other)) => sorted(one) == sorted(other.clone()),
        (Event::ShowingsChanged(one), Event::ShowingsChanged(other)) => {
            (one.at, &one.seats, one.showings.len()) == (other.at, &other.seats, other.showings.len())
                && one.showings.iter().all(|showing| other.showings.contains(showing))
        }
        (decided, _) => decided == *recorded,
    }
}

fn amounts_of(fares: &Fares) -> BTreeMap<SeatId, Money> {
    fares.0.iter().filter_map(|(seat, fare)| Some((seat.clone(), fare.price.clone()?))).collect()
}

fn ticket_types_of(fares: &Fares, seats: &[SeatId]) -> BTreeMap<SeatId, String> {
    fares
        .restricted_to(seats)
        .0
        .into_iter()
        .filter_map(|(seat, fare)| Some((seat, fare.ticket_type?)))
        .collect()
}
