//! Derives the public events about openings, showings and the queue. Only the names of places come from earlier records.

use usher_events::event::{
    Admitted, Called, EndedCall, EndedVisit, Event, HallChanged, ShowingChanged, TicketState, VisitorsCalled,
};
use usher_events::ids::{OpeningId, Ticket};
use usher_events::plan::Showing;
use usher_events::{sale_events, writer_events};

use super::sales::Sales;
use crate::vocabulary::{
    Admission, Arrival, CallResult, Cohort, Draw, GateChange, NewOpening, Payload, PolicyChange, Requeue,
    Schedule, ShowingDetails, StateChange, StoppedWait, TicketChange, Time, Transfer, VenueWait, Visit,
};

/// A public event's CloudEvents `subject`, and its payload.
pub(super) type Fact = (String, Payload);

/// Appends the public events that `event` produces, except for those that `Sales` derives from the seat ledger.
pub(super) fn add_queue_and_opening_facts(
    opening: &OpeningId,
    event: &Event,
    sales: &Sales,
    facts: &mut Vec<Fact>,
) {
    use TicketState::{Away, Done, Inside, Lobby, Spent, Waiting};

    let mut facts = Facts { opening, sales, list: facts };
    match event {
        Event::OpeningScheduled(event) => {
            let schedule = Schedule {
                title: event.title.clone(),
                titles: event.titles.clone(),
                opens_at: Time(event.opens_at),
                drains_at: event.drains_at.map(Time),
                closes_at: Time(event.closes_at),
            };
            let policy = Box::new(event.policy.clone());
            facts.opening(Payload::OpeningScheduled(NewOpening { schedule, policy }));
            for showing in &event.showings {
                facts.showing(showing, Payload::ShowingAdded);
            }
        }
        Event::OpeningRescheduled(event) => facts.opening(Payload::OpeningRescheduled(Schedule {
            title: event.title.clone(),
            titles: event.titles.clone(),
            opens_at: Time(event.opens_at),
            drains_at: event.drains_at.map(Time),
            closes_at: Time(event.closes_at),
        })),
        Event::PolicyChanged(event) => facts.opening(Payload::PolicyChanged(PolicyChange {
            policy: Box::new(event.policy.clone()),
            changed: event.changed.clone(),
        })),
        Event::GateChanged(event) => {
            facts
                .opening(Payload::GateChanged(GateChange { bypass: event.bypass, rollover: event.rollover }));
        }
        Event::OpeningOpened(_) => facts.opening(Payload::OpeningOpened(StateChange {})),
        Event::OpeningPaused(_) => facts.opening(Payload::OpeningPaused(StateChange {})),
        Event::OpeningResumed(_) => facts.opening(Payload::OpeningResumed(StateChange {})),
        Event::OpeningDrained(_) => facts.opening(Payload::OpeningDrained(StateChange {})),
        Event::OpeningClosed(_) => facts.opening(Payload::OpeningClosed(StateChange {})),
        Event::ShowingAdded(event) => facts.showing(&event.showing, Payload::ShowingAdded),
        Event::ShowingChanged(ShowingChanged { showing, .. })
        | Event::HallChanged(HallChanged { showing, .. }) => {
            facts.showing(showing, Payload::ShowingChanged);
        }
        Event::ShowingsChanged(_) => {
            event.parts().for_each(|part| add_queue_and_opening_facts(opening, &part, sales, facts.list));
        }
        Event::LobbyClosed(event) => {
            facts
                .opening(Payload::LobbyClosed(Cohort { count: event.count, cohort_root: event.cohort_root }));
        }
        Event::DrawHeld(event) => facts.opening(Payload::DrawHeld(Draw { order_root: event.order_root })),
        Event::VisitorJoined(event) => {
            let number = event.number;
            let state = if event.number.is_some() { Waiting } else { Lobby };
            facts.ticket(event.ticket, state, |change| Payload::VisitorJoined(Arrival { change, number }));
        }
        Event::TicketMoved(event) => facts.ticket(event.to, event.state, |change| {
            Payload::VisitorMoved(Transfer {
                arrival: Arrival { change, number: event.number },
                from: event.from,
            })
        }),
        Event::VisitorsWentAway(event) => facts.tickets(&event.tickets, Away, Payload::VisitorWentAway),
        Event::VisitorsReturned(event) => facts.tickets(&event.tickets, Waiting, Payload::VisitorReturned),
        Event::VisitorWaitlisted(event) => facts.ticket(event.ticket, Waiting, Payload::VisitorWaitlisted),
        Event::VisitorsAdmitted(event) => {
            let enter_by = Time(event.enter_by);
            let waitlist = event.waitlist;
            for &Admitted { ticket, number } in &event.admitted {
                facts.ticket(ticket, TicketState::Admitted, |change| {
                    Payload::VisitorAdmitted(Admission {
                        change,
                        number,
                        enter_by,
                        waitlist,
                        venue: None,
                        venue_name: None,
                        showing: None,
                        seats: None,
                    })
                });
            }
        }
        Event::VenueWaitStarted(event) => facts.ticket(event.ticket, Away, |change| {
            Payload::VenueWaitStarted(VenueWait {
                change,
                number: event.number,
                venue: event.venue.clone(),
                venue_name: sales.venue_name(Some(&event.venue)),
                seats: event.party.seats,
                wheelchair: event.party.wheelchair,
            })
        }),
        Event::VenueWaitStopped(event) => facts.ticket(event.ticket, Waiting, |change| {
            Payload::VenueWaitStopped(StoppedWait {
                change,
                number: event.number,
                venue: event.venue.clone(),
            })
        }),
        Event::VisitorsCalled(event) => facts.calls(event),
        Event::CallsEnded(event) => event.calls.iter().for_each(|call| facts.ended_call(call)),
        Event::AdmissionsExpired(event) => {
            facts.tickets(&event.away, Away, Payload::AdmissionExpired);
            facts.tickets(&event.spent, Spent, Payload::AdmissionExpired);
        }
        Event::VisitorEntered(event) => facts.ticket(event.ticket, Inside, |change| {
            Payload::VisitorEntered(Visit { change, leave_by: Time(event.leave_by) })
        }),
        Event::VisitorsRequeued(event) => {
            for (tickets, waitlist) in [(&event.waiting, false), (&event.waitlisted, true)] {
                facts.tickets(tickets, Waiting, |change| {
                    Payload::VisitorRequeued(Requeue { change, waitlist, skipped: event.skipped })
                });
            }
        }
        Event::VisitsEnded(event) => facts.visits(&event.visits, Payload::VisitEnded),
        Event::BookingConfirmed(event) if event.visit_ended => {
            facts.ticket(event.ticket, Done, Payload::VisitEnded);
        }
        Event::VisitorLeft(event) => facts.ticket(event.ticket, event.state, Payload::VisitorLeft),
        Event::TicketsAbandoned(event) => facts.tickets(&event.tickets, Spent, Payload::VisitorAbandoned),
        Event::TicketsRemoved(event) => facts.visits(&event.visits, Payload::VisitorRemoved),
        // These events are not published here. Plans, inventory, staff messages and rules about visitors' addresses are
        // not public, and `Sales` translates the sale events.
        Event::PlanAdded(_)
        | Event::HouseSeatsReleased(_)
        | Event::HallFactsStated(_)
        | Event::MessageChanged(_)
        | Event::SourceRuled(_)
        | sale_events!()
        | writer_events!() => {}
    }
}

/// Appends payloads together with their subjects.
struct Facts<'a> {
    opening: &'a OpeningId,
    sales: &'a Sales,
    list: &'a mut Vec<Fact>,
}

impl Facts<'_> {
    fn opening(&mut self, payload: Payload) {
        self.list.push((format!("openings/{}", self.opening), payload));
    }

    fn showing(&mut self, showing: &Showing, payload: fn(ShowingDetails) -> Payload) {
        let venue = showing.venue.as_deref();
        let details = ShowingDetails::new(
            showing,
            self.sales.venue_name(venue),
            self.sales.hall_name(venue, &showing.plan),
        );
        self.list.push((format!("showings/{}", showing.showing), payload(details)));
    }

    fn ticket(&mut self, ticket: Ticket, state: TicketState, payload: impl Fn(TicketChange) -> Payload) {
        self.list.push((format!("tickets/{ticket}"), payload(TicketChange { ticket, state })));
    }

    fn tickets(&mut self, tickets: &[Ticket], state: TicketState, payload: impl Fn(TicketChange) -> Payload) {
        tickets.iter().for_each(|ticket| self.ticket(*ticket, state, &payload));
    }

    fn calls(&mut self, event: &VisitorsCalled) {
        let venue_name = self.sales.venue_name(Some(&event.venue));

        for &Called { ticket, number, party } in &event.called {
            self.ticket(ticket, TicketState::Admitted, |change| {
                Payload::VisitorAdmitted(Admission {
                    change,
                    number,
                    enter_by: Time(event.enter_by),
                    waitlist: false,
                    venue: Some(event.venue.clone()),
                    venue_name: venue_name.clone(),
                    showing: Some(event.showing.clone()),
                    seats: Some(party.seats),
                })
            });
        }
    }

    fn ended_call(&mut self, call: &EndedCall) {
        let result = CallResult {
            ticket: call.ticket,
            state: call.outcome.resumes_wait().then_some(TicketState::Away),
            number: call.number,
            showing: call.showing.clone(),
            seats: call.party.seats,
            outcome: call.outcome,
        };
        self.list.push((format!("tickets/{}", call.ticket), Payload::CallEnded(result)));
    }

    fn visits(&mut self, visits: &[EndedVisit], payload: impl Fn(TicketChange) -> Payload) {
        visits.iter().for_each(|visit| self.ticket(visit.ticket, visit.state, &payload));
    }
}
